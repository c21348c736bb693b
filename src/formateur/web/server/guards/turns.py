"""Each user's share of the server's main process, from the moment at which a request arrives.

That process parses, routes and compresses for everybody. So one user's requests take turns in it,
and while more of them wait, each rests for as long as the last has worked: a colleague finds the
process idle half of the time. A request gives up its turn whenever it waits, for its client or for
a worker, so a slow page holds up none of its reader's other tabs.
"""

from asyncio import Lock, sleep
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from http import HTTPStatus
from time import monotonic

from fastapi import HTTPException, Request
from python_multipart.multipart import parse_options_header
from starlette.types import Message, Receive

from formateur.importers.table_files import MAX_TABLE_BYTES
from formateur.news.article import MAX_BYTES as MAX_REPORT_BYTES

MAX_FORM_BYTES = 64_000
# By address: the most that a body may have, and what its sender is told.
FORM_LIMIT = MAX_FORM_BYTES, f"A form may hold {MAX_FORM_BYTES // 1000} kB. Go back and shorten it."
BRIEFING_LIMIT = 2_000_000, "A briefing may hold 2 MB. Go back and shorten its comments."
BODY_LIMITS = {
    "/read.html": (
        MAX_REPORT_BYTES,
        f"A report may have {MAX_REPORT_BYTES // 10**6} MB. Go back and paste only its text.",
    ),
    "/briefing.html": BRIEFING_LIMIT,
    "/briefing-settings.html": BRIEFING_LIMIT,
    "/result.html": (
        3 * MAX_TABLE_BYTES,  # so that the page itself refuses most that are too large
        f"A table may have {MAX_TABLE_BYTES // 10**6} MB. Go back and give only the result's rows.",
    ),
}
MAX_OPEN_REQUESTS = 300  # a browser has at most 256 open on its one connection to the proxy
MAX_OPEN_BYTES = 100_000_000  # in the bodies of those requests
MAX_PARAMETERS = 600  # in a query or a form; one form ticks every country
MAX_REST_SECONDS = 0.25
RETRY_SECONDS = 5


@dataclass
class UserLoad:
    """What one user has open, and whose turn it is among those requests."""

    requests: int = 0
    body_bytes: int = 0
    lock: Lock = field(default_factory=Lock)
    rests_until: float = 0


class Turn:
    """One request's claim on the main process. It counts towards its user's load until `close`."""

    def __init__(self, load: UserLoad, request: Request, receive: Receive) -> None:
        if load.requests >= MAX_OPEN_REQUESTS:
            raise _too_many(f"You have {MAX_OPEN_REQUESTS} requests open.")
        load.requests += 1
        self._load, self._request, self._receive = load, request, receive
        self._taken_at: float | None = None
        self._body_bytes = self._separators = 0

    async def take(self) -> None:
        """Wait for the user's earlier requests, and for the rest after them."""
        await self._load.lock.acquire()
        try:
            await sleep(self._load.rests_until - monotonic())
        except BaseException:
            self._load.lock.release()
            raise
        self._taken_at = monotonic()

    def give_up(self) -> None:
        """Let the user's next request go on, if this one has the turn."""
        if self._taken_at is None:
            return
        now = monotonic()
        self._load.rests_until = now + min(now - self._taken_at, MAX_REST_SECONDS)
        self._taken_at = None
        self._load.lock.release()

    def close(self) -> None:
        """End the request."""
        self.give_up()
        self._load.requests -= 1
        self._load.body_bytes -= self._body_bytes

    @asynccontextmanager
    async def paused(self) -> AsyncIterator[None]:
        """Give up the turn for a block that only waits, and take another afterwards."""
        if self._taken_at is None:  # the response has begun
            yield
            return
        self.give_up()
        yield
        await self.take()

    async def receive(self) -> Message:
        """Return the next piece of the body; raise `HTTPException` if that exceeds a limit."""
        self._require_small_body(int(self._request.headers.get("content-length", 0)))
        async with self.paused():
            message = await self._receive()
        piece = message.get("body", b"")
        self._body_bytes += len(piece)
        self._load.body_bytes += len(piece)
        self._require_small_body(self._body_bytes)
        if self._load.body_bytes > MAX_OPEN_BYTES:
            raise _too_many(f"Your open requests have more than {MAX_OPEN_BYTES // 10**6} MB.")
        self._separators += piece.count(_field_separator(self._request))
        require_few_parameters(self._separators)
        return message

    def _require_small_body(self, size_bytes: int) -> None:
        """Do as Starlette's ``max_body_size``, whose answer is bare and cannot be replaced."""
        limit_bytes, text = BODY_LIMITS.get(self._request.scope["path"], FORM_LIMIT)
        if size_bytes > limit_bytes:
            raise HTTPException(HTTPStatus.REQUEST_ENTITY_TOO_LARGE, text)

    async def until_disconnect(self) -> None:
        """Return when the client has left."""
        while (await self._receive())["type"] != "http.disconnect":
            pass


def require_few_parameters(separators: int) -> None:
    """Raise `HTTPException` if a query or a form with so many ``separators`` has too many."""
    if separators >= MAX_PARAMETERS:
        raise HTTPException(
            HTTPStatus.UNPROCESSABLE_ENTITY,
            f"A request may have {MAX_PARAMETERS} parameters at most. Send fewer.",
        )


def _field_separator(request: Request) -> bytes:
    """Return what stands between the fields in the body of a ``request``."""
    media_type, options = parse_options_header(request.headers.get("content-type"))
    if media_type == b"multipart/form-data":
        return b"--" + options.get(b"boundary", b"")
    return b"&"


def _too_many(reason: str) -> HTTPException:
    return HTTPException(
        HTTPStatus.TOO_MANY_REQUESTS,
        f"{reason} Try again when those have been answered.",
        {"Retry-After": str(RETRY_SECONDS)},
    )
