"""The server: the pages of the site for any day, with scenarios and the user's own events.

The server's own process only routes (``app.py``, ``routing.py``). Whatever needs the engine
(``answering``) runs in a worker process that can be killed (``workers.py``).
"""

LOOPBACK, PORT = "127.0.0.1", 8642
