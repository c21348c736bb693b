"""A ballot as a voting game."""
