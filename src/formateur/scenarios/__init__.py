"""Hypothetical events, rules and polls."""
