"""The rows of "My countries". The home page loads them once a reader has chosen a country."""

from collections.abc import Iterable
from typing import Any

from formateur.report.document.messages import format_day, phrase
from formateur.web.render import script_call, typeset
from formateur.web.views.follow_page import links_to_feeds
from formateur.web.views.tiles import Item, Tile


def rows_script(tiles: Iterable[Tile]) -> str:
    """Return every polity's row by its id, as a script: a page on a disk reads no JSON."""
    return script_call("MyCountries.add", {tile.polity: country_row(tile) for tile in tiles})


def country_row(tile: Tile) -> dict[str, Any]:
    """Return what the table shows of a polity; ``mine.js`` sees which of its dates have passed.

    Examples
    --------
    >>> from formateur.web.views.tiles import latest_tile
    >>> country_row(latest_tile("france"))["votes"]["No confidence"]
    'france.html#vote=censure'
    """
    page, last_event = f"{tile.polity}.html", tile.last_event
    feeds = links_to_feeds(tile.polity, has_news=bool(last_event), has_dates=bool(tile.dates))
    standing = phrase("page-standing", state=tile.state, seats=tile.seats, members=tile.members)
    return {
        "name": typeset(tile.name),
        "asOf": {"day": tile.as_of.isoformat(), "when": format_day(tile.as_of)},
        "leader": tile.leader and typeset(tile.leader),
        "standing": standing,
        "isAssumed": tile.is_assumed,
        "lastEvent": last_event and _item(last_event),
        "dates": [_item(due) for due in tile.dates],
        "votes": {phrase("page-vote", kind=kind): f"{page}#vote={kind}" for kind in tile.votes},
        "feeds": {feed.title: feed.href for feed in feeds},
    }


def _item(item: Item) -> dict[str, Any]:
    return {
        "day": item.day.isoformat(),
        "when": item.when,
        "text": typeset(item.text),
        "isAssumed": item.is_assumed,
    }
