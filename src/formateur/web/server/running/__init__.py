"""Starting the server, and the processes that hold its port and answer on it."""
