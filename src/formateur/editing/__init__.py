"""Changing a user's record."""
