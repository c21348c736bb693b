"""What is asked: votes, members, candidates."""
