"""The opening paragraph."""
