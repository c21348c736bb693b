"""The parts of a day's state: chambers, blocs, the cabinet, and who a name means."""
