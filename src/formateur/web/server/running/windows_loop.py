"""An event loop for Windows with which two processes can accept on one socket.

The usual loop ties the listening socket to its completion port for good, so the process that takes
over after a new record fails with ``WinError 87`` (uvicorn, issues 529 and 1317). The selector loop
has no such tie, but cannot start the workers. So this is the usual loop, with a plain ``accept``.
"""

import asyncio
import sys
from contextlib import suppress
from select import select
from socket import socket
from typing import Any

POLL_SECONDS = 0.25  # after which a waiting thread notices that the server has ended


async def _accept(listener: socket) -> tuple[socket, Any]:
    while True:
        with suppress(BlockingIOError, ConnectionError):  # nobody is there, or they have left
            return listener.accept()
        await asyncio.to_thread(select, [listener], [], [], POLL_SECONDS)


if sys.platform == "win32":

    class _SharingProactor(asyncio.IocpProactor):
        def accept(self, listener: socket) -> asyncio.Future[Any]:
            return asyncio.create_task(_accept(listener))

    def new_event_loop() -> asyncio.AbstractEventLoop:
        """Return such a loop; uvicorn calls this."""
        return asyncio.ProactorEventLoop(_SharingProactor())
