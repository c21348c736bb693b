"""What the server answers to a request for a page, or to a form that is sent."""
