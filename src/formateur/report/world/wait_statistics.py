"""How long parliaments have waited for a government since 1945, by decade, vote and country."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from statistics import median

from formateur.formatting import capitalize
from formateur.history.waits import Wait
from formateur.record.catalog.countries import country_in_sentence
from formateur.record.catalog.library import polity_id_of
from formateur.report.document.messages import join, phrase, say, say_hint, say_note, table_evidence
from formateur.report.document.reports import Report
from formateur.report.document.sections import Row, Sentence
from formateur.report.document.tables import build_table, table_report
from formateur.report.listings.wait_precedents import comparable_parliaments
from formateur.report.world.polity_tables import polity_tables

FEWEST = 5  # parliaments below which a group says nothing
RECENT_DECADES = 2  # the last is incomplete, and too small to stand alone
MANY, SOME = 7, 5  # parties
VOTES = ("vote", "negative", "appointment")
GROUPINGS = ("decade", "vote", "parties", "country")


@dataclass(frozen=True, slots=True)
class WaitGroup:
    """Parliaments that have something in common, and how long each waited."""

    by: str
    name: str
    waits: tuple[Wait, ...]

    @property
    def median_days(self) -> float:
        """The number of days that half of them waited at most."""
        return median(wait.days for wait in self.waits)

    @property
    def longest(self) -> Wait:
        """The one that waited longest."""
        return max(self.waits, key=lambda wait: wait.days)


@cache
def wait_groups() -> tuple[WaitGroup, ...]:
    """Return the parliaments by decade, vote and number of parties, then by country.

    Countries are sorted by their median wait, the longest first.
    """
    countries = _group_waits("country", lambda wait: capitalize(country_in_sentence(wait.country)))
    return (
        *_group_waits("decade", _decade),
        *_group_waits("vote", _investiture),
        *_group_waits("parties", _party_count),
        *sorted(countries, key=lambda group: (-group.median_days, group.name)),
    )


def _group_waits(by: str, classify: Callable[[Wait], str | None]) -> Iterator[WaitGroup]:
    """Group the waits by ``classify``, leaving out groups that are too small."""
    names = {wait: classify(wait) for wait in comparable_parliaments()}
    votes = [phrase("waits-vote", kind=kind) for kind in VOTES]
    order = votes if by == "vote" else sorted({*filter(None, names.values())})
    for name in order:
        members = tuple(wait for wait in names if names[wait] == name)
        if len(members) >= FEWEST:
            yield WaitGroup(by, name, members)


def _decade(wait: Wait) -> str:
    return phrase("waits-decade", decade=f"{wait.election.year // 10}0")


def _investiture(wait: Wait) -> str | None:
    """Return the kind of investiture vote in force at an election; None if it is not known."""
    kind = _investitures(polity_id_of(wait.formation))[str(wait.election)]
    return phrase("waits-vote", kind=kind) if kind else None


@cache
def _investitures(polity_id: str) -> dict[str, str | None]:
    """Return the column ``investiture`` of a polity's elections, by their days."""
    rows = polity_tables(polity_id, with_own=False).rows("elections", date.max)
    return {row.cells["election"]: row.cells["investiture"] for row in rows}


def _party_count(wait: Wait) -> str:
    size = ("few", "some", "many")[(wait.party_count >= SOME) + (wait.party_count >= MANY)]
    return phrase("waits-parties", size=size)


def describe_trend() -> tuple[str, tuple[Sentence, Sentence]]:
    """Return a title and two sentences that set the recent waits beside all earlier ones.

    The line between them is drawn by the calendar, and no wait is left out: against its quickest
    decade alone, any series seems to have grown.
    """
    decades = [group for group in wait_groups() if group.by == "decade"]
    earlier, recent = decades[:-RECENT_DECADES], decades[-RECENT_DECADES:]
    year = str(recent[0].waits[0].election.year // 10 * 10)
    title = phrase("waits-trend-title", before=_median(earlier), since=_median(recent), year=year)

    parliaments = comparable_parliaments()
    countries = {wait.country for wait in parliaments}
    sample = say(
        "waits-trend",
        table_evidence(),
        before=_median(earlier),
        since=_median(recent),
        year=year,
        number=len(parliaments),
        countries=len(countries),
    )
    medians = [round(group.median_days) for group in earlier]
    by_decade = say(
        "waits-decades",
        table_evidence(),
        least=min(medians),
        most=max(medians),
        recent=join(
            phrase("waits-in-decade", days=round(group.median_days), decade=group.name)
            for group in recent
        ),
    )
    return title, (sample, by_decade)


def _median(groups: Sequence[WaitGroup]) -> int:
    """Return the median of all waits in some ``groups``, in whole days."""
    return round(median(wait.days for group in groups for wait in group.waits))


def wait_statistics_report() -> Report:
    """Report how long hung parliaments since 1945 waited for a government, by group."""
    parliaments = comparable_parliaments()
    longest = max(parliaments, key=lambda wait: wait.days)
    slowest = next(group for group in wait_groups() if group.by == "country")
    slow, record = (country_in_sentence(wait.country) for wait in (slowest.longest, longest))
    year, number = str(longest.election.year), len(parliaments)
    lead = (
        *describe_trend()[1],
        say("waits-slowest", table_evidence(), country=slow, days=round(slowest.median_days)),
        say(
            "waits-longest",
            table_evidence(),
            number=number,
            days=longest.days,
            country=record,
            year=year,
        ),
    )
    fields, tables = ("group", "parliaments", "median_days", "longest_days", "where"), []
    for by in GROUPINGS:
        rows = [_row(group) for group in wait_groups() if group.by == by]
        tables.append(build_table(by, rows, fields, phrase("waits-by", by=by)))
    notes = [say_note(f"waits-note-{key}") for key in ("sample", "groups", "source")]
    notes.append(say_hint("waits-hint"))
    return table_report("waits", phrase("waits-title"), lead, tables, notes)


def _row(group: WaitGroup) -> Row:
    longest = group.longest
    return {
        "group": group.name,
        "parliaments": len(group.waits),
        "median_days": group.median_days,
        "longest_days": longest.days,
        "where": f"{capitalize(country_in_sentence(longest.country))} {longest.election.year}",
    }
