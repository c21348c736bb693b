"""From commitments to positions and counts."""
