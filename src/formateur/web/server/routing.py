"""What stands at an address. Nothing here builds a page, so an unknown address costs nothing."""

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from functools import lru_cache

from formateur.errors import FormateurError, nearest
from formateur.questions.arguments import today
from formateur.record.catalog.countries import country, find_place
from formateur.record.catalog.library import library_formations, library_polities, polity_id_of
from formateur.storage.lookup import YEAR
from formateur.web.addresses import POLL_SUFFIX, WORLD_FEEDS, day_page, parse_day_page
from formateur.web.server.user_files import UserFile, UserFiles
from formateur.web.site.pages import Page, pages

FIRST_DAY, LAST_DAY = date(1000, 1, 1), date(2999, 12, 31)
MAX_NAME = 100  # characters
# The files of the site. The group that matches names the page that writes the file.
SITE_FILE = re.compile(
    r"(.+)\.(?:html|json)|(names)(?:-latin|-other)?\.js|(llms)\.txt|(follow-.*)\.(?:atom|ics)"
    r"|(compare)-[a-z]+\.js|(country-rows|country-names)\.js"
)
_page_table = lru_cache(maxsize=1)(pages)


@dataclass(frozen=True, slots=True)
class Target:
    """A page that shows a place on one day.

    Attributes
    ----------
    day, formation
        The day, or the library's formation whose last day is meant. With neither it is today, or
        the last day of the user's own formation.
    """

    name: str
    file: UserFile
    day: date | None = None
    formation: str = ""
    is_poll: bool = False


def find_target(name: str, files: UserFiles) -> Target | None:
    """Return what the page with a name shows; None if it is not the page of a place."""
    if file := files.find(name):
        return Target(name, file)
    if name in library_formations() and (file := files.find(polity_id_of(name))):
        return Target(name, file, formation=name)
    if file := files.find(name.removesuffix(POLL_SUFFIX)):
        return Target(name, file, is_poll=True)
    place, day = parse_day_page(name) or ("", date.min)
    if FIRST_DAY <= day <= LAST_DAY and (file := files.find(place)):
        return Target(name, file, day)
    return None


def page_of_file(file: str) -> str | None:
    """Return the name of the page that would write a file; None if no page writes such a file.

    Examples
    --------
    >>> page_of_file("follow-iraq.ics"), page_of_file("names-latin.js"), page_of_file("index.js")
    ('follow-iraq', 'names', None)
    """
    if file in ("follow.atom", "follow.ics"):
        return WORLD_FEEDS
    match = SITE_FILE.fullmatch(file)
    return "".join(match.groups("")) if match else None


def site_pages(url: str | None) -> Mapping[str, Page]:
    """Return today's table of pages."""
    return _page_table(today(), url, is_served=True)


def nearest_page(name: str) -> str | None:
    """Return the page of the place that was probably meant.

    Examples
    --------
    >>> nearest_page("Deutschland"), nearest_page("swedn"), nearest_page("Denmark 1976")
    ('germany', 'sweden', 'denmark-1976-12-31')
    """
    name = name[:MAX_NAME].lower()
    with suppress(FormateurError):  # several countries begin so
        if (place := find_place(YEAR.sub("", name))) and place.has_government:
            polity, year = country(place.code).slug, YEAR.search(name)
            return day_page(polity, date(int(year[0]), 12, 31)) if year else polity
    return nearest(re.sub(r"\W+", "-", name), (*library_polities(), *library_formations()))
