"""The report behind a polity's page."""
