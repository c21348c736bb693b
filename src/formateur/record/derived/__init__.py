"""What follows from a situation: talks, contradictions, and how the next period opens."""
