"""The token of a private server, without which other accounts of the machine could use it.

A program sends the token with each request. A browser is given it once, in an address, and gets a
cookie in exchange. The cookie and the key of the feeds are derived from the token, so a new token
ends both, and neither gives the token away.
"""

import hmac
import os
import re
import sys
from dataclasses import dataclass, field
from http import HTTPStatus
from secrets import token_urlsafe
from urllib.parse import unquote_plus

from starlette.requests import Request
from starlette.responses import RedirectResponse

from formateur.errors import FormateurError
from formateur.record.catalog.library import user_folder
from formateur.storage.formats.atomic_write import save

TOKEN_VARIABLE, TOKEN_FILE = "FORMATEUR_TOKEN", "token"
COOKIE_SECONDS = 400 * 24 * 3600  # the most that browsers allow; each start renews it
FEED = re.compile(r"/follow(-[a-z0-9-]+)?\.(atom|ics)")
GROUP_AND_OTHERS = 0o077
WHERE_TO_FIND = (
    "Open the address that “formateur serve” printed when it started: it ends with the token. "
    "This browser will then remember it. A program sends the header “Authorization: Bearer TOKEN”. "
    f"The token is {TOKEN_VARIABLE} if that is set, and else in the file “{TOKEN_FILE}” of your "
    "Formateur folder."
)


@dataclass(frozen=True)
class Login:
    """What opens a private server; by default a ``token`` that nobody knows."""

    token: str = field(default_factory=token_urlsafe, repr=False)

    @property
    def feed_key(self) -> str:
        """What opens the feeds and calendars, and nothing else."""
        return self._derive("feeds")

    def admits(self, request: Request) -> bool:
        """Return whether a request has the token or the cookie, or asks for a feed with the key."""
        scheme, _, bearer = request.headers.get("authorization", "").partition(" ")
        offers = [(request.cookies.get(_cookie_name(request), ""), self._derive("cookie"))]
        offers += [(token, self.token) for token in request.query_params.getlist("token")]
        if scheme.lower() == "bearer":
            offers.append((bearer.strip(), self.token))
        if FEED.fullmatch(request.scope["path"]):
            offers.append((request.query_params.get("key", ""), self.feed_key))
        return any(hmac.compare_digest(sent.encode(), own.encode()) for sent, own in offers)

    def welcome(self, request: Request) -> RedirectResponse | None:
        """Lead a browser that was admitted with ``?token=`` to the same address without it.

        Returns None for any other request. A program may follow no redirect and keep no cookie.
        """
        headers, path = request.headers, request.scope["raw_path"].decode("latin-1")
        wants_page = "text/html" in headers.get("accept", "") and not path.startswith("/api/")
        is_browser = wants_page or headers.get("sec-fetch-dest") == "document"
        tokens = request.query_params.getlist("token")
        if not (is_browser and request.method == "GET" and tokens):
            return None
        query = query_without_secrets(request).decode("latin-1")
        address = f"http://{headers['host']}{path}?{query}".removesuffix("?")
        response = RedirectResponse(address, HTTPStatus.SEE_OTHER)
        if any(hmac.compare_digest(sent.encode(), self.token.encode()) for sent in tokens):
            # "Strict" would withhold it from the redirect file, and from an assistant's links.
            name, value = _cookie_name(request), self._derive("cookie")
            response.set_cookie(name, value, COOKIE_SECONDS, httponly=True, samesite="lax")
        return response

    def _derive(self, purpose: str) -> str:
        return hmac.new(self.token.encode(), purpose.encode(), "sha256").hexdigest()[:32]


def own_login() -> Login:
    """Return the login of ``FORMATEUR_TOKEN``, or of the user's token file, made if need be.

    Raises
    ------
    FormateurError
        If the file can be neither read nor written.
    """
    if token := os.environ.get(TOKEN_VARIABLE, "").strip():
        return Login(token)
    path = user_folder() / TOKEN_FILE

    def stored() -> str:
        return path.read_text("utf-8", "replace").strip() if path.exists() else ""

    mask = os.umask(GROUP_AND_OTHERS)  # so that not even the temporary file is open to others
    try:
        path.parent.mkdir(parents=True, exist_ok=True)
        if sys.platform != "win32" and path.is_file() and path.stat().st_mode & GROUP_AND_OTHERS:
            path.unlink()  # somebody may have read it
        if not stored():
            save(path, lambda: f"{stored() or Login().token}\n")
        return Login(stored())
    except OSError as error:
        raise FormateurError(
            f"the server's token cannot be kept in {path} ({error.strerror}); set {TOKEN_VARIABLE}"
        ) from None
    finally:
        os.umask(mask)


def query_without_secrets(request: Request) -> bytes:
    """Return the query of a request without the token and a feed's key, and else as it was sent."""
    secrets = ("token", "key") if FEED.fullmatch(request.scope["path"]) else ("token",)
    parts = request.scope["query_string"].decode("latin-1").split("&")
    kept = [part for part in parts if unquote_plus(part.partition("=")[0]) not in secrets]
    return "&".join(kept).encode("latin-1")


def _cookie_name(request: Request) -> str:
    """Name the cookie by port, since a browser sends a host's cookies to all its ports."""
    _, _, port = request.headers.get("host", "").rpartition("]")[2].partition(":")
    return f"formateur-{port or 80}"
