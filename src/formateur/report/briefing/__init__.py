"""A briefing: what has changed in several countries since the last issue, as one document."""
