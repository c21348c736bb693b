"""Events over time."""
