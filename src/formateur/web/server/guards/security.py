"""Who may ask and how much, and what the pages may load.

A browser may ask only on behalf of this server's pages; ``access.py`` says who its user is.
"""

from collections.abc import Awaitable, Callable
from contextlib import closing
from dataclasses import dataclass, field
from logging import getLogger
from time import monotonic
from urllib.parse import quote
from weakref import WeakValueDictionary

from fastapi import HTTPException, Request, Response, status
from fastapi.responses import PlainTextResponse
from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from formateur.web.render import security_policy
from formateur.web.server import LOOPBACK
from formateur.web.server.guards.access import Access
from formateur.web.server.guards.login import WHERE_TO_FIND, query_without_secrets
from formateur.web.server.guards.turns import Turn, UserLoad, require_few_parameters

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
# Without the token no style sheet loads, so the page that asks for it has its style written in.
LOGIN_HEADERS = HEADERS | {
    "Content-Security-Policy": f"{security_policy(in_site=False)}; frame-ancestors 'none'",
    "WWW-Authenticate": "Bearer",
}


@dataclass(frozen=True)
class Guard:
    """Middleware that refuses strangers, notes the `Visitor`, sets strict headers, and logs.

    Nothing else happens to a request before it has its `Turn`. ``refuse`` words an error.
    """

    app: ASGIApp
    access: Access
    refuse: Callable[[Request, Exception], Awaitable[Response]]
    _loads: WeakValueDictionary[str | None, UserLoad] = field(default_factory=WeakValueDictionary)

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Answer a request."""
        if scope["type"] == "lifespan":
            await self.app(scope, receive, send)
            return
        request, start = Request(scope), monotonic()
        request.state.visitor = self.access.identify(request)

        async def send_with_headers(message: Message) -> None:
            if message["type"] == "http.response.start":
                needs_token = message["status"] == status.HTTP_401_UNAUTHORIZED
                headers, strict = MutableHeaders(scope=message), HEADERS
                if needs_token:
                    strict = LOGIN_HEADERS
                elif policy := headers.get("Content-Security-Policy"):  # of a document to send
                    strict = HEADERS | {"Content-Security-Policy": policy}
                headers.update(strict)
                _log(request, message["status"], monotonic() - start)
            await send(message)

        try:
            if early := self._refusal(request) or self._log_in(request):
                await early(scope, receive, send_with_headers)
            else:
                await self._answer_in_turn(request, receive, send_with_headers)
        except HTTPException as error:  # of the token or a limit; the application answers its own
            response = await self.refuse(request, error)
            await response(scope, receive, send_with_headers)

    def _log_in(self, request: Request) -> Response | None:
        """Require a private server's token, and hide it from the routes; redirect a browser."""
        if self.access.is_shared or request.scope["path"] == HEALTH:
            return None
        if not self.access.login.admits(request):
            raise HTTPException(status.HTTP_401_UNAUTHORIZED, WHERE_TO_FIND)
        welcome = self.access.login.welcome(request)
        request.scope["query_string"] = query_without_secrets(request)
        return welcome

    async def _answer_in_turn(self, request: Request, receive: Receive, send: Send) -> None:
        require_few_parameters(request.scope["query_string"].count(b"&"))
        visitor = request.state.visitor  # None for a monitor
        load = self._loads.setdefault(visitor and visitor.user, UserLoad())
        with closing(Turn(load, request, receive)) as turn:
            request.state.turn = turn

            async def send_out_of_turn(message: Message) -> None:
                turn.give_up()  # the response is ready, and its client may be slow to read it
                await send(message)

            await turn.take()
            await self.app(request.scope, turn.receive, send_out_of_turn)

    def _refusal(self, request: Request) -> PlainTextResponse | None:
        scope = request.scope
        is_monitor = scope["path"] == HEALTH  # it asks directly, and learns nothing else
        if not is_monitor and (request.state.visitor is None or self._is_foreign(request)):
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
