"""The process that holds the port, and has a newly installed record taken up without a restart.

A process reads one record for life (``record/catalog/release.py``). So the requests are answered
by a child. When another record is installed a second child starts on the same socket, and once it
is ready the first finishes its requests and ends.
"""

import signal
from collections.abc import Callable
from contextlib import suppress
from multiprocessing.connection import Connection
from types import FrameType

from formateur.errors import FormateurError
from formateur.processes import WorkerContext
from formateur.record.catalog.library import releases_folder
from formateur.record.catalog.release import STATE_FILE

POLL_SECONDS = 0.25
# Answers requests. It sends a message when it is ready, and ends when the connection is closed.
Serving = Callable[[Connection], None]


class ServerProcess:
    """A child that serves the record which is ``installed`` when it starts."""

    def __init__(self, serving: Serving) -> None:
        context = WorkerContext()
        self.installed = _installed()
        self._connection, other_end = context.Pipe()
        self.process = context.Process(target=serving, args=[other_end])
        self.process.start()
        other_end.close()

    def wait_until_ready(self) -> None:
        """Return when it answers requests, or has ended."""
        with suppress(EOFError):
            self._connection.recv()

    def stop(self) -> None:
        """Let it finish its requests, and wait for its end."""
        self._connection.close()
        self.process.join()


def supervise(serving: Serving) -> None:
    """Serve until SIGTERM or Ctrl+C; raise `FormateurError` if the child ends by itself."""
    is_stopping = False

    def stop(_number: int, _frame: FrameType | None) -> None:
        nonlocal is_stopping
        is_stopping = True

    signal.signal(signal.SIGTERM, stop)
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a script's background job ignores it
    current = ServerProcess(serving)
    try:
        while current.process.is_alive() and not is_stopping:
            if current.installed != _installed():
                outdated, current = current, ServerProcess(serving)
                current.wait_until_ready()
                outdated.stop()
            current.process.join(POLL_SECONDS)
    finally:
        current.stop()
    if not is_stopping:
        raise FormateurError("the server has ended unexpectedly; start it again")


def _installed() -> bytes:
    try:
        return (releases_folder() / STATE_FILE).read_bytes()
    except OSError:
        return b""
