"""Users' events: merged with the library's and with each other's, and joined to the log."""
