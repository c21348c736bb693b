"""What a worker hands back to the server: a response as plain data."""

from dataclasses import dataclass
from http import HTTPStatus

from formateur.web.render import render


@dataclass(frozen=True, slots=True)
class Reply:
    """An HTTP response.

    Attributes
    ----------
    location
        Where a redirect leads, relative to the site.
    valid_text
        The text of the user's file, if it was read and is valid.
    """

    content: str | bytes = ""
    status: HTTPStatus = HTTPStatus.OK
    media_type: str = "text/html"
    location: str = ""
    valid_text: str | None = None
    headers: tuple[tuple[str, str], ...] = ()


def redirect(address: str) -> Reply:
    """Return a redirect (303) to an address of the site."""
    return Reply(status=HTTPStatus.SEE_OTHER, location=address)


def notice(status: HTTPStatus, title: str, text: str, **context: object) -> Reply:
    """Return a page that says why there is no answer; see ``notice.html.j2`` for the context."""
    in_site = status != HTTPStatus.UNAUTHORIZED  # none of its other files would load
    page = render("notice.html.j2", in_site=in_site, title=title, description=text, **context)
    return Reply(page, status)
