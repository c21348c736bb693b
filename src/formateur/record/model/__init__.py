"""What files hold, as validated values: parties, people, events and commitments."""
