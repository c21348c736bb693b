"""The child of ``supervisor.py``: uvicorn, on the socket that it is handed."""

import asyncio
import logging
import os
import signal
import socket
import sys
from contextlib import suppress
from multiprocessing.connection import Connection
from threading import Thread
from types import FrameType

import uvicorn

from formateur.record.catalog.library import SHARED_SERVER, same_record_in_workers
from formateur.web.addresses import FEED_KEY
from formateur.web.server.app import application
from formateur.web.server.guards.access import Access
from formateur.web.server.guards.security import ACCESS_LOG
from formateur.web.server.user_files import UserFile, UserFiles

GRACE_SECONDS = 20  # for the requests under way; after Ctrl+C they get one second
HANDOVER_SECONDS = 0.25
WINDOWS_LOOP = "formateur.web.server.running.windows_loop:new_event_loop"


class HandingOverServer(uvicorn.Server):
    """Ends without dropping a connection that it has accepted, but not read from yet."""

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        """Stop accepting a moment before the idle connections are closed."""
        for listener in self.servers:
            listener.close()
        await asyncio.sleep(HANDOVER_SECONDS)
        await super().shutdown(sockets)

    def handle_exit(self, sig: int, frame: FrameType | None) -> None:
        """Do not keep somebody waiting who has pressed Ctrl+C."""
        if sig == signal.SIGINT:
            self.config.timeout_graceful_shutdown = 1
        super().handle_exit(sig, frame)


def answer_requests(
    listener: socket.socket,
    file: UserFile | None,
    url: str | None,
    access: Access,
    supervisor: Connection,
) -> None:
    """Run the application until the connection to the ``supervisor`` is closed."""
    config = uvicorn.Config(
        application(UserFiles(file), url, access),
        loop=WINDOWS_LOOP if sys.platform == "win32" else "auto",
        log_level="warning",
        proxy_headers=False,
        lifespan="on",
        ws="none",
        timeout_graceful_shutdown=GRACE_SECONDS,
    )
    server = HandingOverServer(config)
    logging.getLogger("asyncio").setLevel(logging.ERROR)  # it warns of each worker that retires
    logging.getLogger("uvicorn.error").addFilter(_is_worth_logging)
    if access.is_shared:
        os.environ[SHARED_SERVER] = "1"
        logging.basicConfig(format="%(asctime)s %(message)s", datefmt="%Y-%m-%dT%H:%M:%S%z")
        ACCESS_LOG.setLevel(logging.INFO)
    else:
        os.environ[FEED_KEY] = access.login.feed_key

    def end_when_told() -> None:
        with suppress(EOFError, OSError):
            supervisor.send("ready")
            supervisor.recv()
        server.should_exit = True

    Thread(target=end_when_told, daemon=True).start()
    with same_record_in_workers():
        server.run([listener])


def _is_worth_logging(record: logging.LogRecord) -> bool:
    """False for the traceback of a request that was cut off at the end; one line counts those."""
    return not (record.exc_info and record.exc_info[0] is asyncio.CancelledError)
