"""The forms in which an editor enters events."""
