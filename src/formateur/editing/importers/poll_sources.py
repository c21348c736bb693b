"""The formats of two public collections of polls: dawum.de and SwedishPolls.

A row that cannot be used is skipped with its reason, because the user cannot mend it.
"""

from calendar import monthrange
from collections.abc import Callable, Iterable, Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from operator import attrgetter
from typing import Any

from formateur.editing.importers import printable
from formateur.record.polls import Poll
from formateur.storage.polities import library_polity
from formateur.storage.poll_files import DAWUM_CREDIT, SWEDISH_POLLS_CREDIT

# In the order of dawum's ids. The next id is that of the European election.
PARLIAMENTS = {
    "DE": "germany", "DE-BW": "baden-wurttemberg", "DE-BY": "bavaria", "DE-BE": "berlin",
    "DE-BB": "brandenburg", "DE-HB": "bremen", "DE-HH": "hamburg", "DE-HE": "hesse",
    "DE-MV": "mecklenburg-vorpommern", "DE-NI": "lower-saxony", "DE-NW": "north-rhine-westphalia",
    "DE-RP": "rhineland-palatinate", "DE-SL": "saarland", "DE-SN": "saxony",
    "DE-ST": "saxony-anhalt", "DE-SH": "schleswig-holstein", "DE-TH": "thuringia",
}  # fmt: skip
DAWUM_PARLIAMENTS = {str(number): name for number, name in enumerate(PARLIAMENTS.values())}
DAWUM_PARTIES = {
    "1": "union", "101": "union", "102": "union", "2": "spd", "3": "fdp", "4": "gruene",
    "5": "linke", "7": "afd", "8": "fw", "14": "fw", "10": "ssw", "16": "biw", "23": "bsw",
    "15": "tierschutz", "18": "volt", "21": "bunt_saar", "22": "bfth",
}  # fmt: skip
DAWUM_COLUMNS = ("id", "parliament", "date", "end", "pollster", "n", "union")
SWEDISH_COLUMNS = ("PublYearMonth", "PublDate", "house")
SWEDISH_PARTIES = ("M", "L", "C", "KD", "S", "V", "MP", "SD")
SWEDISH_MONTHS = (
    "jan", "feb", "mar", "apr", "maj", "jun", "jul", "aug", "sep", "okt", "nov", "dec",
)  # fmt: skip
MISTYPED_YEAR_DAYS = 300  # interviews that end so long after publication have the wrong year
RENAMED_POLLSTERS = {"Kantar (Emnid)": "Verian (Emnid)"}  # or it would count twice


@dataclass(frozen=True)
class ImportedPolls:
    """The polls of a source.

    Attributes
    ----------
    polls
        By polity id, oldest first.
    skipped
        The polity's id, or "" if it is not known, and the reason, for each row that is not used.
    """

    polls: dict[str, list[Poll]]
    skipped: tuple[tuple[str, str], ...] = ()


class _UnusableRowError(Exception):
    """A row is skipped; the message says why."""


def union_id(polity_id: str) -> str:
    """Return the id of the party that stands for the CDU and CSU in Germany or one of its states.

    Examples
    --------
    >>> union_id("germany"), union_id("bavaria"), union_id("hesse")
    ('cdu_csu', 'csu', 'cdu')
    """
    return {"germany": "cdu_csu", "bavaria": "csu"}.get(polity_id, "cdu")


def parse_dawum(database: Any, today: date) -> ImportedPolls:
    """Return the polls in the JSON of dawum's API. Parties are matched by id, not by name.

    Raises
    ------
    ValueError
        If it is not that database.
    """

    def parse(survey: Any) -> Poll:
        shares = {DAWUM_PARTIES.get(key, key): share for key, share in survey["Results"].items()}
        shares.pop("0", None)  # the others
        pollster = database["Institutes"][survey["Institute_ID"]]["Name"]
        with suppress(UnicodeError):  # some copies were decoded with the wrong code page
            pollster = pollster.encode("cp1252").decode()
        published = date.fromisoformat(survey["Date"])
        return _poll(published, pollster, shares, survey.get("Surveyed_Persons"), DAWUM_CREDIT)

    try:
        surveys = sorted(database["Surveys"].items(), key=lambda item: int(item[0]))
        rows = [(DAWUM_PARLIAMENTS.get(str(row["Parliament_ID"]), ""), row) for _, row in surveys]
    except (AttributeError, KeyError, TypeError) as error:
        raise ValueError("not the database of dawum.de") from error
    return _collect(rows, parse, today)


def parse_dawum_table(rows: Iterable[Mapping[str, str]], today: date) -> ImportedPolls:
    """Return the polls in dawum's database as a table, which begins with ``DAWUM_COLUMNS``."""

    def parse(row: Mapping[str, str]) -> Poll:
        shares = {party: row.get(party) for party in DAWUM_PARTIES.values()}
        published = date.fromisoformat(row["date"])
        return _poll(published, row["pollster"], shares, row["n"], DAWUM_CREDIT)

    return _collect([(PARLIAMENTS.get(row["parliament"], ""), row) for row in rows], parse, today)


def parse_swedish_polls(rows: Iterable[Mapping[str, str]], today: date) -> ImportedPolls:
    """Return the polls in the table of SwedishPolls, which lists the newest first.

    A poll without a day of publication gets the last day of its month or quarter.
    """

    def parse(row: Mapping[str, str]) -> Poll:
        shares = {party.lower(): row[party] for party in SWEDISH_PARTIES}
        return _poll(_swedish_date(row), row["house"], shares, row["n"], SWEDISH_POLLS_CREDIT)

    return _collect([("sweden", row) for row in rows][::-1], parse, today)


def _swedish_date(row: Mapping[str, str]) -> date:
    """Return a day by which a poll was certainly published."""
    year, period = row["PublYearMonth"].split("-")
    month = 3 * int(period[1:]) if period.startswith("K") else SWEDISH_MONTHS.index(period) + 1
    month_end = date(int(year), month, monthrange(int(year), month)[1])
    published, collected = (
        None if _is_missing(row[column]) else date.fromisoformat(row[column])
        for column in ("PublDate", "collectPeriodTo")
    )
    if published and collected and (collected - published).days > MISTYPED_YEAR_DAYS:
        return published
    if published and collected and published < collected and row["approxPeriod"] != "TRUE":
        raise _UnusableRowError("published before its interviews ended")
    return max(published or month_end, collected or date.min)


def _is_missing(cell: object) -> bool:
    return cell in (None, "", "NA")


def _poll(
    published: date, pollster: str, shares: Mapping[str, Any], size: Any, credit: str
) -> Poll:
    figures = {party: float(share) for party, share in shares.items() if not _is_missing(share)}
    sample_size = None if _is_missing(size) else int(float(size)) or None
    name = printable(RENAMED_POLLSTERS.get(pollster, pollster))
    return Poll(published, name, figures, sample_size, credit)


def _collect(
    rows: Iterable[tuple[str, Any]], parse: Callable[[Any], Poll], today: date
) -> ImportedPolls:
    """Parse rows, each with its polity's id; a pollster's later row of a day replaces the first."""
    polls: dict[str, dict[tuple[date, str], Poll]] = {}
    skipped = []
    for polity_id, row in rows:
        try:
            poll = _for_polity(polity_id, parse(row), today)
        except _UnusableRowError as error:
            skipped.append((polity_id, str(error)))
        except (ArithmeticError, AttributeError, LookupError, TypeError, ValueError):
            skipped.append((polity_id, "not readable"))
        else:
            if poll.key in polls.setdefault(polity_id, {}):
                skipped.append((polity_id, "followed by another of that pollster on the same day"))
            polls[polity_id][poll.key] = poll
    ordered = {name: sorted(kept.values(), key=attrgetter("key")) for name, kept in polls.items()}
    return ImportedPolls(ordered, tuple(skipped))


def _for_polity(polity_id: str, poll: Poll, today: date) -> Poll:
    """Return a poll with only the parties that a polity has; the rest count as others."""
    if not polity_id:
        raise _UnusableRowError("of another election, such as the European one")
    if poll.published > today:
        raise _UnusableRowError("dated in the future")
    parties = library_polity(polity_id).file.parties
    shares = {party: share for party, share in poll.shares.items() if party in parties}
    if "union" in poll.shares:
        shares[union_id(polity_id)] = poll.shares["union"]
    known = replace(poll, shares=shares)
    if poll.faults() or known.faults():
        raise _UnusableRowError("with impossible figures")
    return known
