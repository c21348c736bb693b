"""The integer program and its verdict."""
