"""Bringing the record up to date from the browser: the job, its offers, and its page."""
