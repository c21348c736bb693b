"""The pages on which a briefing is set up, written and sent."""
