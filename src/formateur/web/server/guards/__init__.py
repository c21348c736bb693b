"""Who may read and write, and how much each user may ask."""
