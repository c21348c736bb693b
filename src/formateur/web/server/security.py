"""Who may ask, and what the pages may load.

A browser may ask only on behalf of this server's pages; ``access.py`` says who its user is.
"""

from dataclasses import dataclass
from logging import getLogger
from time import monotonic
from urllib.parse import quote

from fastapi import Request, status
from fastapi.responses import PlainTextResponse
from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from formateur.web.server import LOOPBACK
from formateur.web.server.access import Access

MAX_ADDRESS = 16_000  # bytes of path and query
HEALTH = "/healthz"
UNLOGGED = (HEALTH, "/api/version")  # asked every few seconds
MAX_LOGGED = 300  # characters of an address
ACCESS_LOG = getLogger("formateur.access")
POLICY = (
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self'",
    "style-src-attr 'unsafe-inline'",  # the colours of parties, and the lengths of bars
    "img-src 'self' data: blob:",
    "font-src 'self' data:",
    "connect-src 'self'",
    "frame-src 'self'",
    "frame-ancestors 'self'",
    "form-action 'self'",
    "base-uri 'none'",
)
HEADERS = {
    "Content-Security-Policy": "; ".join(POLICY),
    "Cross-Origin-Resource-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
    "Referrer-Policy": "same-origin",
    "Cache-Control": "no-cache",
}


@dataclass(frozen=True)
class Guard:
    """Middleware that refuses other sites, notes the `Visitor`, sets strict headers, and logs."""

    app: ASGIApp
    access: Access

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer a request."""
        if scope["type"] == "lifespan":
            await self.app(scope, receive, send)
            return
        request, start = Request(scope), monotonic()
        request.state.visitor = self.access.identify(request)

        async def send_with_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                MutableHeaders(scope=message).update(HEADERS)
                _log(request, message["status"], monotonic() - start)
            await send(message)

        app = self._refusal(request) or self.app
        await app(scope, receive, send_with_headers)

    def _refusal(self, request: Request) -> PlainTextResponse | None:
        scope = request.scope
        if scope["path"] == HEALTH:  # a monitor asks it directly, and learns nothing else
            return None
        if request.state.visitor is None or self._is_foreign(request):
            where = self.access.origin or ("its IP address" if self.access.host else LOOPBACK)
            text = f"Formateur answers only its own pages, at {where}."
            return PlainTextResponse(text, status.HTTP_403_FORBIDDEN)
        if len(scope["raw_path"]) + len(scope["query_string"]) > MAX_ADDRESS:
            text = f"An address may have {MAX_ADDRESS:,} characters at most."
            return PlainTextResponse(text, status.HTTP_414_URI_TOO_LONG)
        return None

    def _is_foreign(self, request: Request) -> bool:
        """True if another name was made to point here, or another site does more than link."""
        headers = request.headers
        own_origin, origin = self.access.origin_for(headers.get("host", "")), headers.get("origin")
        if own_origin is None or origin not in (None, own_origin):
            return True
        if self.access.is_shared and request.method == "POST" and origin is None:
            return True  # a browser adds its user's login to any site's post
        is_linked = request.method == "GET" and headers.get("sec-fetch-dest") == "document"
        return not is_linked and headers.get("sec-fetch-site") not in (None, "none", "same-origin")


def _log(request: Request, code: int, seconds: float) -> None:
    """Write a line of the access log. It has no query, which may be a reader's private guess."""
    path, visitor = request.scope["path"], request.state.visitor
    if path in UNLOGGED and code == status.HTTP_200_OK:
        return
    peer = request.client.host if request.client else "-"
    name = quote(visitor.name, "@") if visitor and visitor.name else "-"
    asked = f"{request.method} {quote(path)}"[:MAX_LOGGED]
    ACCESS_LOG.info('%s %s "%s" %d %.3fs', peer, name, asked, code, seconds)
