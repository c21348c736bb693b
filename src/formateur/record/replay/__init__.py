"""Applying a period's events in order, and validating each against the state before it."""
