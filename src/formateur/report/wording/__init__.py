"""Names, sources and sentences."""
