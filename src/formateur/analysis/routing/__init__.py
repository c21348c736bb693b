"""Finding and ranking routes."""
