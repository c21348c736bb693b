"""Reading the result of an election from any table: pasted, CSV or Excel."""
