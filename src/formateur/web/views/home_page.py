"""The home page: what is open, what is due and what changed; then how every country stands."""

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import islice
from typing import Any

from formateur.formatting import capitalize, spell_number
from formateur.record.countries import country_of, sovereign_of
from formateur.report.document.messages import format_day
from formateur.report.listings.polity_row import name_leader, state_of
from formateur.report.parts.upcoming import UpcomingDate
from formateur.report.timeline.follow import FollowedCountry, describe_coverage, follow_all
from formateur.web.feeds import NewsItem, latest_news
from formateur.web.render import EXPORT_SCRIPTS, HERE, render

MAP = HERE / "map.json"  # written by tools/world_map.py
ONE_DAY = timedelta(days=1)
FRESH = timedelta(days=7)  # of an older record the headline speaks in the past
MAX_DATES, MAX_NEWS = 6, 5
STATES = {
    "forming": ("Forming", "A new government has yet to be formed."),
    "caretaker": ("Caretaker", "An acting or caretaker government is in office."),
    "election": ("Election called", "Parliament is dissolved, or is elected within six months."),
    "minority": (
        "Minority",
        "The government and its supporters have half the seats or fewer.",
    ),
    "majority": (
        "Majority support",
        (
            "A majority government, or a minority whose supporters give it a majority. "
            "That does not say it was freely elected."
        ),
    ),
    "uncounted": (
        "No count of seats",
        "A president, monarch, party or junta leads, or no count of the seats is on record.",
    ),
}


@dataclass(frozen=True, slots=True)
class Tile:
    """A country on the home page: its brief's ``headline``, and what was ``due`` at ``as_of``."""

    code: str
    slug: str
    name: str
    state: str
    headline: str
    leader: str
    due: UpcomingDate | None
    as_of: date

    @property
    def is_due_in_headline(self) -> bool:
        """True if the headline already names the day that is next."""
        return (
            self.due is not None and f" {format_day(self.due.day, self.due.day)}" in self.headline
        )


def tile_of(country: FollowedCountry) -> Tile:
    """Return a country's entry on the home page, as of the last day on record."""
    situation = country.latest.situation
    leader = name_leader(situation) or ""
    return Tile(
        code=country_of(country.id),
        slug=country.id,
        name=country.title,
        state=state_of(situation),
        headline=country.latest.outlook.lead[0].text,
        leader=f"{leader} (junta)" if situation.cabinet.status == "junta" else leader,
        due=next((due for due in country.dates if due.is_fixed or due.kind != "election"), None),
        as_of=country.last_covered_day,
    )


def headline(waiting: Sequence[Tile], today: date) -> str:
    """Return a sentence on how many countries wait for a government."""
    if not waiting:
        return "No country is on record as waiting for a government."
    who, is_, was = ("country", "is", "was") if len(waiting) == 1 else ("countries", "are", "were")
    if any(sovereign_of(tile.code) != tile.code for tile in waiting):
        who = "countries and regions" if waiting[1:] else "region"
    if all(today - tile.as_of <= FRESH for tile in waiting):
        return f"{capitalize(spell_number(len(waiting)))} {who} {is_} waiting for a government."
    return f"At the last count, {spell_number(len(waiting))} {who} {was} waiting for a government."


def home_data(today: date) -> list[dict[str, Any]]:
    """Return what the home page says of each country, as plain data."""
    return [
        {
            "country": tile.code,
            "name": tile.name,
            "page": f"{tile.slug}.html",
            "state": tile.state,
            "headline": tile.headline,
            "next": tile.due and {"date": tile.due.day.isoformat(), "what": tile.due.sentence.text},
            "as_of": tile.as_of.isoformat(),
        }
        for tile in map(tile_of, follow_all(today - ONE_DAY, today))
    ]


def next_dates(
    followed: Sequence[FollowedCountry], today: date
) -> list[tuple[FollowedCountry, UpcomingDate]]:
    """Return the dates of some countries that have not passed, the earliest first."""
    dates = [(country, due) for country in followed for due in country.dates]
    return sorted((pair for pair in dates if pair[1].day >= today), key=lambda pair: pair[1])


def _latest_of_each(followed: Sequence[FollowedCountry]) -> Iterator[NewsItem]:
    """Yield the latest news of each country, the newest first."""
    seen = set()
    for item in latest_news(followed):
        if item.country.id not in seen:
            seen.add(item.country.id)
            yield item


def home_page(today: date) -> str:
    """Render the home page."""
    followed = follow_all(today - ONE_DAY, today)
    tiles = [*map(tile_of, followed)]
    by_state: dict[str, list[Tile]] = {state: [] for state in STATES}
    for tile in tiles:
        by_state[tile.state].append(tile)
    waiting = sorted(by_state["forming"], key=lambda tile: tile.as_of, reverse=True)
    # An open formation has its news and its next date in its own row.
    waiting_ids = {tile.slug for tile in waiting}
    others = [country for country in followed if country.id not in waiting_ids]
    return render(
        "home.html.j2",
        *EXPORT_SCRIPTS,
        in_site=True,
        here="index.html",
        title=headline(waiting, today),
        description=(
            "Who governs in every country, how firmly, and where a government has yet to be formed."
        ),
        today=today,
        about="The world",
        as_of=today,
        coverage=" ".join(map(str, describe_coverage(followed))),
        waiting=waiting,
        dates=next_dates(others, today)[:MAX_DATES],
        news=list(islice(_latest_of_each(others), MAX_NEWS)),
        all_tiles=tiles,
        states=STATES,
        by_state=by_state,
        map=json.loads(MAP.read_text(encoding="utf-8")),
    )
