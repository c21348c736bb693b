"""What follows from a polity's log: its cabinets and leaders, how they ended, and the waits."""
