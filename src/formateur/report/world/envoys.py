"""The timeline of an outside power's envoy, across formations: their visits, calls and aims."""

import re
from collections import Counter
from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from formateur.errors import FormateurError
from formateur.formatting import join_list
from formateur.record.catalog.countries import code_of, country_in_sentence
from formateur.record.catalog.library import RECORD_DATE, polity_id_of
from formateur.record.derived.patron_acts import PatronAct, patron_acts
from formateur.record.period import Period
from formateur.report.document.messages import format_day, join, phrase, say, table_evidence
from formateur.report.document.reports import Report
from formateur.report.document.sections import Chronology, DatedLine, Lead, Section, Sentence, cite
from formateur.report.document.tables import build_table
from formateur.report.events.patron_events import describe_act
from formateur.report.wording.drafts import compose_line
from formateur.report.world.polity_tables import world_tables
from formateur.report.world.rows import ENVOY_NAMES, Cells, WorldRow, plain_cells
from formateur.spelling import normalize_name, starts_with_name
from formateur.storage.files import load_or_library


class Envoy(NamedTuple):
    """Somebody by their ``name`` in the table of patrons, with their ``rows``, the oldest first."""

    name: str
    rows: list[WorldRow]


def find_envoy(text: str) -> Envoy | None:
    """Return the envoy whose name or surname is ``text``, in any common spelling; else None.

    Raises
    ------
    FormateurError
        If it fits several envoys.

    Examples
    --------
    >>> find_envoy("Ghaani").name, find_envoy("سليماني").name, find_envoy("Atlantis")
    ('Esmail Qaani', 'Qassem Soleimani', None)
    """
    rows: dict[str, list[WorldRow]] = {}
    names: dict[str, set[str]] = {}
    for polity in world_tables():
        for row in polity.rows("patrons", RECORD_DATE):
            for envoy in row.cells["envoy"] or ():
                rows.setdefault(envoy, []).append(row)
                names.setdefault(envoy, {envoy}).update(
                    row.cells.get(ENVOY_NAMES, {}).get(envoy, ())
                )
    found = [envoy for envoy in rows if _is_called(names[envoy], text)]
    if len(found) > 1:
        raise FormateurError(f"{text!r} may be {join_list(found, 'or')}; which do you mean?")
    if not found:
        return None
    return Envoy(found[0], sorted(rows[found[0]], key=lambda row: row.first_day))


def _is_called(names: set[str], text: str) -> bool:
    """Return whether ``text`` spells one of somebody's ``names``, or its last words."""
    typed = _words(text)
    for name in names:
        if name[:1].islower():  # "leaders of Qatar"
            continue
        known = _words(name)
        for start in range(len(known)):
            if starts_with_name(typed, known[start:]) == len(typed) > 0:
                return True
    return False


def _words(name: str) -> list[str]:
    return normalize_name(re.sub(r"['’]", "", name)).split()  # Qa'ani is one word


def envoy_report(envoy: Envoy, since: date | None = None, until: date | None = None) -> Report:
    """Return what ``envoy`` did after the evening ``since``, as far as it was known by ``until``.

    Examples
    --------
    >>> envoy_report(find_envoy("Qaani"), until=date(2021, 12, 31)).headline  # doctest: +ELLIPSIS
    'Esmail Qaani, for Iran, has ... visits on record in Iraq, the latest on 7 November 2021.'
    """
    lines: dict[str, list[DatedLine]] = {}
    rows: list[Cells] = []
    for row, act, period in _acts(envoy, since, until):
        day = act.day or period.begins
        known = until or period.known
        situation = period.on(min(max(day, period.begins), period.ends), known=max(known, day))
        sentence = compose_line(situation, describe_act(act, situation))
        line = DatedLine(day, format_day(day), (sentence,))
        lines.setdefault(period.header.title, []).append(line)
        cells = plain_cells(row.cells_until(str(until or date.max)))
        rows.append({name: cell for name, cell in cells.items() if name != ENVOY_NAMES})
    sections: list[Section] = [Lead(tuple(_summarize(envoy.name, rows)))]
    sections += [Chronology("events", title, tuple(own)) for title, own in lines.items()]
    sections.append(build_table("patrons", rows))
    title = phrase("timeline-envoy-title", envoy=envoy.name)
    return Report("timeline", title, tuple(sections), sources=cite(tuple(sections)))


def _acts(
    envoy: Envoy, since: date | None, until: date | None
) -> Iterator[tuple[WorldRow, PatronAct, Period]]:
    """Yield each row of ``envoy`` within these days, with the act and period that it is of."""
    by_formation: dict[str, list[WorldRow]] = {}
    for row in envoy.rows:
        if since is None or row.first_day > str(since):
            by_formation.setdefault(row.cells["formation"], []).append(row)
    for formation, rows in by_formation.items():
        period = load_or_library(polity_id_of(formation)).period(formation)
        acts = patron_acts(period)
        for row in rows:
            recorded = acts[row.cells["number"] - 1]
            if act := recorded.as_of(until, until) if until else recorded:
                yield row, act, period


def _summarize(name: str, rows: list[Cells]) -> Iterator[Sentence]:
    kinds = Counter(row["kind"] for row in rows)
    visits = [row for row in rows if row["kind"] == "visit"]
    yield say(
        "timeline-envoy" if rows else "timeline-envoy-none",
        table_evidence(),
        envoy=name,
        powers=join(dict.fromkeys(_in_sentence(row["patron"]) for row in rows)),
        places=join(dict.fromkeys(country_in_sentence(row["country"]) for row in rows)),
        visits=kinds["visit"],
        calls=kinds["call"],
        date=format_day(date.fromisoformat(visits[-1]["day"])) if visits else None,
    )


def _in_sentence(power: str) -> str:
    code = code_of(power)
    return country_in_sentence(code) if code else power
