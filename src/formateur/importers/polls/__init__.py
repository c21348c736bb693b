"""Importers of polls: from a source's tables to polls, and what those would change."""
