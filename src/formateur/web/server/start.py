"""Starting the server, on this machine alone."""

import socket
from collections.abc import Callable
from datetime import date
from pathlib import Path

import uvicorn

from formateur.errors import FormateurError
from formateur.record.catalog.library import (
    library_formations,
    polity_id_of,
    same_record_in_workers,
)
from formateur.storage.lookup import find_period, is_period_id
from formateur.storage.polities import library_polity
from formateur.web.addresses import day_page
from formateur.web.server import LOOPBACK, PORT
from formateur.web.server.app import application
from formateur.web.server.user_files import UserFile, UserFiles
from formateur.web.site.build import site_address


def serve(
    place: str,
    day: date | None,
    announce: Callable[[str], None],
    *,
    port: int | None = None,
    url: str | None = None,
) -> None:
    """Run the local web server until it is interrupted.

    Parameters
    ----------
    place, day
        What the first page shows: a country, a formation or a file; if empty, the home page.
    announce
        Called with the address of that page, once the server listens.
    port
        By default the usual one, or any if that is taken.
    url
        The address of the public site, to which shared links lead.

    Raises
    ------
    FormateurError
        If there is no such place, the port is taken, or ``url`` is not the address of a site.
    """
    url = site_address(url) if url else None
    name, file = first_page(place, day) if place else ("", None)
    config = uvicorn.Config(
        application(UserFiles(file), url),
        log_level="warning",
        proxy_headers=False,
        lifespan="off",
        ws="none",
        timeout_graceful_shutdown=1,
    )
    with _listen(port) as listener, same_record_in_workers():
        listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        path = f"{name}.html" if name else ""
        announce(f"http://{LOOPBACK}:{listener.getsockname()[1]}/{path}")
        uvicorn.Server(config).run([listener])


def first_page(place: str, day: date | None) -> tuple[str, UserFile | None]:
    """Return the name of the page that shows a place on a day, and the file if it is one.

    Examples
    --------
    >>> first_page("Iraq", date(2022, 2, 6))
    ('iraq-2022-02-06', None)
    >>> [first_page(place, None)[0] for place in ("Israel", "iraq-2021", "Denmark 1975")]
    ['israel', 'iraq-2021', 'denmark-1975-12-31']
    """
    name, day = find_period(place, day)
    file = None if is_period_id(name) else UserFile.at(Path(name))
    page = file.place if file else polity_id_of(name)
    if not (day or file) and name == place:  # a range of days, named by its id
        if name in library_formations():
            return name, None
        day = next(days.until for days in library_polity(page).ranges if days.id == name)
    return day_page(page, day) if day else page, file


def _listen(port: int | None) -> socket.socket:
    """Listen at a port; by default at the usual one, so that bookmarks hold, else at any."""
    try:
        return socket.create_server((LOOPBACK, PORT if port is None else port))
    except OSError:
        if port is not None:
            raise FormateurError(
                f"--port: {port} is not free; name another, or leave the option out"
            ) from None
        return socket.create_server((LOOPBACK, 0))
