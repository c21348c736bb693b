"""Validation of a constitution."""
