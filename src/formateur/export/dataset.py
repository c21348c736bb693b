"""The record as data: a table for each kind of thing, on a day or over time for a whole formation.

What every column means stands in ``library/codebook.yaml``.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from operator import itemgetter
from pathlib import Path
from typing import Any, NamedTuple

from formateur.constitution.step_text import describe_consequence, step_label
from formateur.errors import UnknownNameError
from formateur.export.data_package import source_cells, write_package
from formateur.formatting import iso_date, join_list
from formateur.record.catalog.countries import country_of
from formateur.record.derived.deals import portfolios_in
from formateur.record.derived.patron_acts import PatronAct, patron_acts
from formateur.record.descriptions import describe_authors, describe_event, describe_terms
from formateur.record.events import BlocChange, DeadlineSet
from formateur.record.model.commitment_terms import Commitment
from formateur.record.model.event import Entry
from formateur.record.model.ranges import ONE_DAY
from formateur.record.period import Period
from formateur.record.polity import Polity, named_period
from formateur.record.situation import Situation
from formateur.report.document.codebook import columns_of, load_codebook
from formateur.report.document.evidence import Evidence, is_any_unchecked
from formateur.report.document.markdown import escape_markdown
from formateur.report.document.reports import Report
from formateur.report.document.sections import Row, Table
from formateur.report.document.tables import build_table
from formateur.report.listings.formations import GOVERNMENT, formation_waits
from formateur.report.listings.replay import ballot_row
from formateur.report.parts.constitution_report import rule_rows
from formateur.report.parts.deal_report import deal_evidence
from formateur.report.parts.upcoming import deadline_evidence
from formateur.report.wording.assemble import dateline
from formateur.report.wording.fact_evidence import (
    custom_evidence,
    event_evidence,
    government_evidence,
    holder_evidence,
    seat_evidence,
    sourced_evidence,
)
from formateur.voting.scalars import FrozenModel

IDENTIFIERS = ("parlgov", "partyfacts", "wikidata")
# Keys whose values name parts of the law or of the record, never an actor.
NOT_ACTORS = frozenset(
    {"step", "ballot", "ballots", "office", "id", "applies", "annuls", "community", "sets"}
)
RULE_COLUMNS = (  # of a ballot
    "step", "ballot", "quorum", "computed", "recorded", "agrees", "documented_conflict",
    "arithmetic", "article",
)  # fmt: skip


def _strings_in(value: Any) -> Iterator[str]:
    """Yield every string in an event that may be the id of a party, bloc or person."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, FrozenModel):
        for name in value.model_fields_set - NOT_ACTORS:
            yield from _strings_in(getattr(value, name))
    elif isinstance(value, Mapping):
        yield from _strings_in(tuple(value.items()))
    elif isinstance(value, tuple):
        for part in value:
            yield from _strings_in(part)


def _provenance(entry: Entry | None) -> Row:
    """Return the columns on where a row comes from: confidence, sources, overlay and mark."""
    event = entry.event if entry else None
    return {
        "confidence": event.confidence if event else None,
        "sources": list(event.sources) if event else [],
        "overlay": entry.overlay if entry and entry.is_own else None,
        "unchecked": event is not None and event.is_unchecked,
    }


def _mark(evidence: Evidence) -> Row:
    """Return the column that says whether any ``evidence`` of a row is unchecked."""
    return {"unchecked": is_any_unchecked(evidence)}


# --- actors ---------------------------------------------------------------------------------------


def _parties(situation: Situation) -> Iterator[Row]:
    composition = situation.composition()
    seats, cabinet = seat_evidence(situation), government_evidence(situation)
    for name, party in situation.parties.items():
        by_group = situation.seats.get(name, {})
        yield {
            "party": name,
            "name": party.name,
            "short": party.short,
            "native": party.native,
            "leader": party.leader,
            "seats": situation.lower_seats_of(name),
            "in_chamber": composition.seats_of(name),
            "side": situation.side_of(name),
            "parts": [f"{group}={seats}" for group, seats in by_group.items() if group],
            "group": party.group,
            "community": party.community,
            "independents": party.independents,
            "blocs": [bloc.id for bloc in situation.blocs.values() if name in bloc.members],
            **{key: party.ids.get(key) for key in IDENTIFIERS},
            **_mark(seats + cabinet if situation.side_of(name) else seats),
        }


def _blocs(situation: Situation) -> Iterator[Row]:
    for name, bloc in situation.blocs.items():
        yield {
            "bloc": name,
            "name": bloc.name,
            "members": [
                party if number is None else f"{party}={number}"
                for party, number in bloc.members.items()
            ],
            "seats": situation.bloc_seats(name),
            "claims": situation.claims[name].seats if name in situation.claims else None,
            "registered": iso_date(bloc.registered),
            **_provenance(bloc.entry),
        }


def _people(situation: Situation) -> Iterator[Row]:
    """Yield the people mentioned by that day; later names would be hindsight."""
    holders = situation.state.holders
    mentioned = {
        *situation.period.file.holders.values(),
        situation.period.opening.state.heads[-1].who,
    }
    mentioned.update(_strings_in(tuple(entry.what for entry in situation.entries)))
    for name, person in situation.people.items():
        if name in mentioned:
            party = situation.parties.get(person.party or "")
            steps = (step for step in situation.candidates if name in situation.candidates_at(step))
            yield {
                "person": name,
                "name": person.name,
                "native": person.native,
                "party": person.party,
                "community": person.community or (party.community if party else None),
                "holds": [office for office, holder in holders.items() if holder == name],
                "stands_at": list(steps),
            }


def _offices(situation: Situation) -> Iterator[Row]:
    for name, office in situation.procedure.offices.items():
        holder = situation.state.holders.get(name)
        state = "held over" if holder else "vacant"
        if situation.state.is_held(situation.procedure, name):
            state = "held"
        yield {
            "office": name,
            "name": office.name,
            "state": state,
            "holder": holder,
            "holder_name": situation.name(holder) if holder else None,
            "until_filled": office.until_filled,
            "article": office.cite,
            **_mark(holder_evidence(situation, holder) if holder else ()),
        }


def _candidates(situation: Situation) -> Iterator[Row]:
    barred = situation.barred
    for step, people in situation.candidates.items():
        office = getattr(situation.procedure.steps.get(step), "fills", None)
        for person, entry in people.items():
            ruling = barred.get((person, office or "")) or barred.get((person, ""))
            yield {
                "step": step or None,
                "office": office,
                "person": person,
                "name": situation.name(person),
                "by": list(getattr(entry.what, "by", ())),
                "barred_since": iso_date(ruling.day) if ruling else None,
                **_provenance(entry),
            }


# --- commitments and events -----------------------------------------------------------------------


def _seats(actors: Iterable[str], situation: Situation) -> int:
    """Add up the seats of parties and blocs."""
    return sum(
        situation.bloc_seats(actor) if actor in situation.blocs else situation.lower_seats_of(actor)
        for actor in actors
    )


def _commitments(situation: Situation) -> Iterator[Row]:
    in_force: list[tuple[Commitment, date | None, Row]] = [
        (active.commitment, active.entry.day, _provenance(active.latest))
        for active in situation.commitments.values()
    ]
    in_force += [
        (
            custom,
            custom.since,
            {
                **_provenance(None),
                "sources": list(custom.sources),
                **_mark(custom_evidence(situation, custom)),
            },
        )
        for custom in situation.customs
        if custom.since is None or custom.since <= situation.day
    ]
    known = {*situation.parties, *situation.blocs}
    for commitment, since, provenance in in_force:
        actors = [actor for actor in commitment.by if actor in known]
        seats = max(0, _seats(actors, situation) - commitment.except_) if actors else None
        yield {
            "commitment": commitment.id,
            "actors": list(commitment.by),
            "actor_names": describe_authors(commitment, situation),
            "kind": commitment.kind,
            "aimed_at": list(commitment.targets),
            "text": describe_terms(commitment, situation),
            "seats": commitment.members or seats,
            "since": iso_date(since),
            "sitting": iso_date(commitment.sitting),
            "ends": iso_date(commitment.until),
            "firmness": commitment.firmness,
            "basis": commitment.basis,
            "depth": getattr(commitment, "depth", None),
            "says": commitment.says,
            **provenance,
        }


def _events(situation: Situation) -> Iterator[Row]:
    """Yield a row for every event, annulled ones too."""
    period = situation.period
    known = {*situation.parties, *situation.blocs, *period.people, *period.patrons}
    for number, entry in enumerate(situation.entries, 1):
        yield {
            "event": number,
            "date": iso_date(entry.day),
            "known": iso_date(entry.fully_known),
            "kind": entry.event.kind,
            "id": entry.id or None,
            "actors": sorted(known.intersection(_strings_in(entry.what))),
            "text": describe_event(entry, situation),
            "note": entry.event.note,
            **_provenance(entry),
        }


def _terms(situation: Situation) -> Iterator[Row]:
    for number, entry in enumerate(situation.entries, 1):
        for term in entry.event.terms:
            yield {
                "event": number,
                "date": iso_date(entry.day),
                "who": list(term.who),
                "gets": term.gets,
                **_own_provenance(entry, term.sources, situation),
            }


def _portfolios(situation: Situation) -> Iterator[Row]:
    for number, entry in enumerate(situation.entries, 1):
        if portfolios := portfolios_in(entry):
            provenance = _own_provenance(entry, portfolios.sources, situation)
            for row in portfolios.rows():
                yield {"event": number, "date": iso_date(entry.day), **row, **provenance}


def _own_provenance(entry: Entry, sources: tuple[str, ...], situation: Situation) -> Row:
    """Return the `_provenance` of a part of ``entry`` that may have ``sources`` of its own."""
    mark = _mark(deal_evidence(entry, entry.event.kind, sources, situation))
    return {**_provenance(entry), "sources": list(sources or entry.event.sources), **mark}


def _ballots(situation: Situation) -> Iterator[Row]:
    """Yield every recorded vote and inquorate sitting, with its outcome by that day's rule."""
    for number, vote in enumerate(situation.votes, 1):
        ballot = vote.ballot
        by_rule = ballot_row(ballot) if ballot else {"recorded": vote.outcome}
        cells = {name: cell for name, cell in vote.tally if name not in ("votes", "groups")}
        chamber = ballot.composition.whole if ballot else None
        yield {
            "number": number,
            "date": iso_date(vote.day),
            **{column: by_rule.get(column) for column in RULE_COLUMNS},
            **{name: cell.used if cell else None for name, cell in cells.items()},
            "held": ballot.held if ballot else True,
            "candidate": ballot.candidate if ballot else vote.person,
            "elected": ballot.elected if ballot else None,
            "members": chamber.members if chamber else None,
            "seated": chamber.seated if chamber else None,
            **_provenance(vote.entry),
        }


def _votes(situation: Situation) -> Iterator[Row]:
    """Yield the votes for each candidate at each contested ballot."""
    for number, vote in enumerate(situation.votes, 1):
        ballot = vote.ballot
        if ballot is None:
            continue
        for candidate, figure in ballot.tally.votes.items():
            yield {
                "number": number,
                "date": iso_date(ballot.day),
                "step": ballot.step,
                "ballot": ballot.ballot,
                "candidate": candidate,
                "votes": figure.used,
                "other_figures": [str(reading) for reading in figure.alternatives()],
                "unchecked": ballot.entry.event.is_unchecked,
            }


# --- the law, and what is due ---------------------------------------------------------------------


def _deadlines(situation: Situation) -> Iterator[Row]:
    set_by = {
        entry.what.target: entry
        for entry in situation.entries
        if isinstance(entry.what, DeadlineSet)
    }
    for deadline in situation.deadlines:
        yield {
            "deadline": deadline.id,
            "for": step_label(situation.procedure, deadline.id.split(".", maxsplit=1)[0]),
            "start": iso_date(deadline.start),
            "due": iso_date(deadline.due),
            "stopped": iso_date(deadline.stopped),
            "overrun_days": deadline.days_overdue(situation.day),
            "late": describe_consequence(deadline.id, deadline.late, situation.procedure),
            "article": deadline.cite,
            **_provenance(set_by.get(deadline.id)),
            **_mark(deadline_evidence(deadline, situation)),
        }


def _patrons(situation: Situation) -> Iterator[Row]:
    """Yield the outside powers' visits and aims that were known on the day, past ones too."""
    present = {*situation.parties, *situation.blocs, *situation.people}
    for entry in situation.entries:
        if isinstance(entry.what, BlocChange):
            present.add(entry.what.bloc)
    for recorded in patron_acts(situation.period):
        act = recorded.as_of(situation.day, situation.known)
        # A claim may be filed under a bloc that its targets formed only later.
        if act and (act.leverage is None or act.leverage.over in present):
            yield _patron_row(act, situation)


def _patron_row(act: PatronAct, situation: Situation) -> Row:
    name = situation.period.patrons[act.patron].name
    sources = (*act.sources, *(act.outcome.sources if act.outcome else ()))
    evidence = event_evidence(situation, act.entry) or sourced_evidence(
        situation, "pressure", name, act.sources
    )
    return {
        "patron": act.patron,
        "name": name,
        "kind": act.kind,
        "over": act.leverage.over if act.leverage else None,
        "over_name": join_list(act.targets) or None,
        "note": act.note,
        "confidence": act.confidence,
        "sources": list(dict.fromkeys(sources)),
        "wants": act.aim,
        "outcome": act.outcome.says if act.outcome else None,
        **_mark(evidence),
        "envoy": list(act.envoys),
        "date": iso_date(act.day),
        "ended": iso_date(act.until),
        "place": act.place,
        "according_to": act.according_to,
        "outcome_date": iso_date(act.outcome.date) if act.outcome else None,
    }


def _sources(situation: Situation) -> Iterator[Row]:
    for name, source in situation.sources.items():
        yield {"source": name} | source_cells(source)


class TableKind(NamedTuple):
    """One table of the export: its ``rows`` on a day, the columns ``shown`` in text, its ``key``.

    Columns are separated by spaces. Over time, a table with a ``key`` has a row for each span of
    days in which the thing with that key did not change. A table without one only ever gains rows,
    so that those of the last day are complete.
    """

    rows: Callable[[Situation], Iterable[Row]]
    shown: str
    key: str = ""


KINDS: Mapping[str, TableKind] = {
    "parties": TableKind(_parties, "party name seats side group community blocs", "party"),
    "blocs": TableKind(_blocs, "bloc name seats claims members confidence sources", "bloc"),
    "commitments": TableKind(
        _commitments, "commitment actors text since sitting firmness sources", "commitment"
    ),
    "rules": TableKind(
        rule_rows,
        "step ballot quorum seats_present needs seats_in_favour article amendment since",
        "step ballot",
    ),
    "offices": TableKind(_offices, "office name state holder_name article", "office"),
    "people": TableKind(_people, "person name party holds stands_at"),
    "candidates": TableKind(_candidates, "step person name by barred_since sources", "step person"),
    "deadlines": TableKind(
        _deadlines, "deadline for start due stopped overrun_days late article", "deadline start"
    ),
    "events": TableKind(_events, "date kind text confidence sources"),
    "terms": TableKind(_terms, "date who gets sources"),
    "portfolios": TableKind(_portfolios, "date party posts size ministries sources"),
    "ballots": TableKind(_ballots, "date step ballot present in_favour against recorded computed"),
    "votes_by_candidate": TableKind(_votes, "date step ballot candidate votes"),
    "patrons": TableKind(_patrons, "date name envoy kind over_name wants outcome sources"),
    "sources": TableKind(_sources, "source title description publisher date via"),
}


def situation_report(situation: Situation, what: str = "all") -> Report:
    """Return the record as it stood on a day, as one table or ``all``.

    Nothing in them was unknown on that day.

    Examples
    --------
    >>> import formateur as fm
    >>> rows = situation_report(fm.load("iraq-2021").on("2022-02-06"), "blocs").table("blocs").rows
    >>> [(row["bloc"], row["seats"]) for row in rows if row["bloc"] == "siyada"]
    [('siyada', 51)]
    """
    if what != "all" and what not in KINDS:
        raise UnknownNameError("part of a situation", what, (*KINDS, "all"))
    wanted = KINDS if what == "all" else {what: KINDS[what]}
    sections = (_table(name, kind.rows(situation), kind.shown) for name, kind in wanted.items())
    place = situation.polity.id
    return Report("export", dateline(situation), tuple(sections), place, situation.day)


def _table(name: str, rows: Iterable[Row], shown: str) -> Table:
    columns, schema = shown.split(), columns_of(load_codebook("codebook"), name)
    if "unchecked" in schema:
        columns.append("unchecked")
    return replace(build_table(name, list(rows), columns, title=name), schema=schema)


# --- over time ------------------------------------------------------------------------------------


def tables(formation: Polity | Period) -> dict[str, Table]:
    """Return the whole record of a formation as tidy tables, by name.

    Unlike a situation this has hindsight: it is what is known today of every day.

    Parameters
    ----------
    formation
        A `Formation`, or a polity that was loaded by the id of one: ``load("iraq-2021")``.

    Returns
    -------
    dict of str to Table
        ``formations``, ``cabinets``, ``parties``, ``blocs``, ``commitments``, ``rules``,
        ``offices``, ``people``, ``candidates``, ``deadlines``, ``events``, ``ballots``,
        ``votes_by_candidate``, ``patrons`` and ``sources``. What changes over time has a row for
        each span, ``from`` and ``until`` inclusive; ``until`` is None if it still holds. Dates
        are ISO 8601 strings. ``library/codebook.yaml`` defines every column.

    Examples
    --------
    >>> import formateur as fm
    >>> frame = tables(fm.load("iraq-2021"))["ballots"].to_frame()
    >>> lost = frame[frame["recorded"] == "no_quorum"]
    >>> lost[["date", "quorum", "present"]].astype({"date": str}).values.tolist()
    [['2022-02-07', 220, 58], ['2022-03-26', 220, 202], ['2022-03-30', 220, 176]]
    """
    period = named_period(formation)
    days = _history(period)
    parts: dict[str, tuple[Iterable[Row], str]] = {
        "formations": ([_formation_row(period, days[-1])], "title begins ends governed days"),
        "cabinets": (_cabinets(days), "started days head_name parties seats"),
    }
    for name, kind in KINDS.items():
        parts[name] = _spans(days, kind) if kind.key else kind.rows(days[-1]), kind.shown
    # With hindsight, a claim counts even if its sources came later, or have no date.
    parts["patrons"] = (
        [_patron_row(act, days[-1]) for act in patron_acts(period)],
        KINDS["patrons"].shown,
    )
    by_name = {}
    for name, (rows, shown) in parts.items():
        by_name[name] = _table(
            name, ({"formation": period.id, **row} for row in rows), f"formation {shown}"
        )
    return by_name


def _history(period: Period) -> list[Situation]:
    """Return the situation on each day on which something changed, with hindsight."""
    days = {period.begins, *(entry.day for entry in period.entries)}
    for amendment in period.constitution.base.amendments:
        days.add(amendment.from_)
        if amendment.until:
            days.add(amendment.until + ONE_DAY)
    known = max(period.known, period.ends)
    return [
        period.on(day, known=known) for day in sorted(days) if period.begins <= day <= period.ends
    ]


def _formation_row(period: Period, end: Situation) -> Row:
    """Return a period's one row: its dates, grade, and days until a government."""
    ended = [
        wait for wait in formation_waits(period) if wait["waited_for"] == GOVERNMENT and wait["to"]
    ]
    return {
        "title": period.header.title,
        "country": country_of(period.header.constitution) or None,
        "constitution": period.header.constitution,
        "election": iso_date(period.file.election),
        "begins": iso_date(period.begins),
        "ends": iso_date(period.ends),
        "grade": period.header.grade,
        "governed": not end.awaits_government,
        "days": max((wait["days"] for wait in ended), default=None),
    }


def _cabinets(situations: Iterable[Situation]) -> Iterator[Row]:
    """Yield each government that took office during a formation, caretakers included."""
    first_days = (
        day
        for day in situations
        if day.is_formed_today or (day.government.acting and day.government.since == day.day)
    )
    for number, situation in enumerate(first_days, 1):
        cabinet = situation.government.cabinet
        # A first minister leads together with a deputy, and so is not the head on record.
        head = situation.government.head or situation.state.holders.get("first_minister")
        person = situation.people.get(head or "")
        yield {
            "number": number,
            "started": iso_date(situation.day),
            "days": situation.days_since_election,
            "caretaker": situation.government.acting,
            "head": head,
            "head_name": person.name if person else None,
            "head_party": person.party if person else None,
            "parties": list(cabinet.parties),
            "seats": _seats(cabinet.parties, situation) if cabinet.parties else None,
            "members": situation.composition().whole.members,
            **_mark(government_evidence(situation) + seat_evidence(situation)),
        }


def record_report(periods: Sequence[Period], what: str = "all") -> Report:
    """Return the whole record of some periods as tables, one or ``all``."""
    joined = _join_tables(periods)
    wanted = joined if what == "all" else {what: joined[what]}
    title = join_list(period.header.title for period in periods)
    return Report("export", title, tuple(wanted.values()))


def _join_tables(periods: Iterable[Period]) -> dict[str, Table]:
    """Return the tables of some periods, each as one."""
    each = [tables(period) for period in periods]
    joined = {}
    for name, first in each[0].items():
        joined[name] = replace(first, rows=[row for own in each for row in own[name].rows])
    return joined


def _spans(situations: list[Situation], kind: TableKind) -> Iterator[Row]:
    """Merge daily rows into spans with ``from`` and ``until``, grouped by the table's key."""
    by_key: dict[Any, list[dict[str, Any]]] = {}
    key_of = itemgetter(*kind.key.split())
    for situation in situations:
        rows = {key_of(row): row for row in kind.rows(situation)}
        for key in {**by_key, **rows}:
            spans, row = by_key.setdefault(key, []), rows.get(key)
            last = spans[-1] if spans and spans[-1]["until"] is None else None
            if last is not None and row is not None and row.items() <= last.items():
                continue  # nothing has changed, so the span goes on
            if last is not None:
                last["until"] = iso_date(situation.day - ONE_DAY)
            if row is not None:
                spans.append({**row, "from": iso_date(situation.day), "until": None})
    for spans in by_key.values():
        yield from spans


def export(periods: Sequence[Period], folder: Path) -> tuple[Path, ...]:
    """Write the tables of some periods with their codebook into a folder; return the files."""
    titles = (f"{item.id} ({escape_markdown(item.file.title)})" for item in periods)
    about = f"Formations: {'; '.join(titles)}."
    return write_package(folder, load_codebook("codebook"), _texts(periods), about)


def _texts(periods: Sequence[Period]) -> Iterator[tuple[str, str]]:
    """Yield each table's name and its CSV text."""
    for name, table in _join_tables(periods).items():
        yield name, table.to_csv()
