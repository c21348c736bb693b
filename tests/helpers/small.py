"""Small constitutions and formations, for tests of one construct at a time."""

from dataclasses import fields, replace
from datetime import date
from itertools import chain
from pathlib import Path
from textwrap import dedent
from typing import Any

import formateur as fm
from formateur.constitution.constitution import Constitution
from formateur.constitution.procedure import Procedure
from formateur.record.model.event import Subject
from formateur.record.model.schema import FORMAT, DeclaredBloc, Dissolved, InOffice, PeriodFile
from formateur.record.period import Period
from formateur.record.situation import Situation
from formateur.storage.documents import build_formation
from formateur.storage.files import load_period
from formateur.storage.formats.yaml_edit import append_events, to_flow_yaml, to_yaml_line
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.storage.old_files import upgrade
from formateur.voting.references import find_references

INVENTED = Path(__file__).parents[1] / "data" / "invented"
# Made-up formations, each with its last day.
ALLIES_VETO = str(INVENTED / "allies-veto.yaml"), "2024-11-27"
SEATS_BY_ENTITY = str(INVENTED / "seats-by-entity.yaml"), "2024-11-27"
SHUNNED_WINNER = str(INVENTED / "shunned-winner.yaml"), "2024-11-27"
VETOED_PIVOT = str(INVENTED / "vetoed-pivot.yaml"), "2024-11-27"

CONSTITUTION_HEADER = """
constitution: small
title: a small constitution
country: San Marino
chambers: {house: {name: House, members: 10}}
sources: {text: {description: its text, url: "https://example.org/law"}}
"""
FORMATION_HEADER = {
    "formation": "small-2020",
    "title": "a small case",
    "constitution": "small",
    "election": "2020-01-01",
    "parties": {"reds": {"name": "Reds", "seats": "6"}, "blues": {"name": "Blues", "seats": "4"}},
    "sources": {"daily": {"title": "a daily", "url": "https://example.org/daily"}},
}
SPANISH = """\
formation: arcadia
title: Arcadia
constitution: spain-1978
election: 2024-03-03
parties: {reds: {name: Reds, seats: 280}, greens: {name: Greens, seats: 70}}
sources: {gazette-2024-03-03: {title: Gazette, date: 2024-03-03}}
events:
"""
IN_FAVOUR = "more than 1/2 of members"


def small_constitution(text: str) -> Constitution:
    """A constitution of one chamber of ten; ``text`` has its starts, steps, ends and whatever else it needs."""
    header = parse_yaml(CONSTITUTION_HEADER).data
    return constitution_from_data({**header, **parse_yaml(dedent(text)).data})


def constitution_from_data(data: dict[str, Any]) -> Constitution:
    """A constitution from plain data."""
    return Constitution(data, Procedure.model_validate(data))


def small_formation(constitution: Constitution, log: str = "[]", **header: Any) -> fm.Formation:
    """A formation with six Reds and four Blues; ``log`` has its events in YAML, without sources."""
    events = parse_yaml("events:\n" + dedent(log) if log != "[]" else "events: []").data["events"]
    return formation_from_events(constitution, events, **header)


def formation_from_events(
    constitution: Constitution, events: list[dict[str, Any]], **header: Any
) -> fm.Formation:
    """A formation from events as plain data."""
    sourced = [{"sources": ["daily"], **event} for event in events]
    return build_formation(
        PeriodFile.model_validate({**FORMATION_HEADER, **header, "events": sourced}),
        constitution,
    )


def situation_on(day: str, constitution: Constitution, log: str = "[]", **header: Any) -> Situation:
    """The situation on a day."""
    return small_formation(constitution, log, **header).on(day)


def pending_steps(situation: Situation) -> list[str]:
    """The steps that are pending, one for each track."""
    return [track.step for track in situation.state.tracks]


def rejections(situation: Situation) -> list[str]:
    """The messages about events that the procedure does not allow."""
    return [problem.message for problem in situation.forbidden]


def load_text(text: str, name: str = "(text)") -> Period:
    """Load and validate a formation from YAML text, as if it were the file ``name``."""
    return load_period(parse_yaml(text, name))


def vouched_for(place: str, day: str) -> fm.Situation:
    """Return a day of closed history as if it were followed, so that its count is current."""
    period = fm.load(place).on(day).period
    parts = {part.name: getattr(period, part.name) for part in fields(period)}
    return fm.Formation(**parts | {"rules": period.constitution}).on(day)


def allies_veto() -> fm.Situation:
    """Return the day on which a made-up formateur is blocked by her own allies."""
    path, day = ALLIES_VETO
    return fm.load(path).on(day)


def self_contained(formation: Period) -> PeriodFile:
    """Return the file of a library's period with the header that a user would have to write."""
    opening = formation.opening.situation()
    cabinet, dissolution = opening.cabinet, opening.state.dissolution
    government = InOffice(
        head=opening.government.head,
        since=opening.government.since,
        formed=cabinet.since,
        cabinet=cabinet.parties,
        support=cabinet.support,
        opposition=cabinet.opposition,
        unknown=cabinet.unknown,
        status=cabinet.status,
        outgoing=opening.awaits_government,
        outgoing_since=opening.state.formation_start,
    )
    is_elected = opening.follows_election and opening.state.election_day == formation.begins
    seats = opening.basis.get(Subject.SEATS)
    blocs = {
        key: DeclaredBloc(name=bloc.name, members=tuple(bloc.members), article=bloc.article)
        for key, bloc in opening.blocs.items()
    }
    update = {
        "begins": None if is_elected else formation.begins,
        "based_on": seats.event.sources if seats else (),
        "vacant": {key or "lower": n for key, n in opening.vacant.items() if key and n}
        or opening.vacant.get("", 0),
        "blocs": blocs | formation.header.blocs,
        "government": government,
        "dissolved": dissolution
        and Dissolved(since=dissolution.since, election=dissolution.election_due),
        "earlier": tuple(entry.event for entry in formation.earlier),
    }
    return formation.file.model_copy(update=update)


def as_own_file(name: str, formation: Period) -> str:
    """Return a formation of the library as the text of a self-contained file with the id ``name``."""
    events = [entry.event for entry in formation.entries]
    file = self_contained(formation)
    header = file.model_dump(mode="json", by_alias=True, exclude_defaults=True)
    # In the library, an election or a count brings in a party by naming it.
    references = chain(*map(find_references, (*file.earlier, *events)))
    named = {reference.name for reference in references}
    formed = {getattr(event.what, "forms", None) for event in events}
    for party_id in sorted(named & formation.known_parties.keys() - formed - {*file.blocs}):
        party = formation.known_parties[party_id].model_dump(mode="json", exclude_defaults=True)
        header["parties"].setdefault(party_id, party)
    header |= {"formation": name, "earlier": [event.to_data() for event in file.earlier]}
    header |= {"customs": formation.documents[""].data.get("customs")}
    header |= {"until": None, "as_of": formation.ends}
    header.pop("events", None)
    data = {key: value for key, value in {"format": FORMAT, **header}.items() if value}
    data["events"], data["sources"] = [event.to_data() for event in events], data.pop("sources")
    entries, sources = data.pop("events"), data.pop("sources")
    text = "".join(
        f"{to_yaml_line(key, value)}\n"
        for key, value in data.items()
        if key not in ("parties", "people")
    )
    text = append_events(text, name, (), parties=data["parties"], people=data["people"])
    return append_events(text, name, entries, sources=sources)


def with_keys(text: str, name: str = "(text)") -> str:
    """Return the text of the file ``name`` as `check --fix` would leave it."""
    return upgrade(parse_yaml(text, name)).text


def write_own_file(place: str, day: str) -> Path:
    """Write a country as it stood on a day into the working directory, with its rules."""
    formation = fm.load(place).on(day).period
    entries = tuple(entry for entry in formation.entries if str(entry.day) <= day)
    update = {"constitution": "my-rules", "until": date.fromisoformat(day)}
    own = replace(formation, entries=entries, header=formation.header.model_copy(update=update))
    rules = {**formation.constitution.raw, "constitution": "my-rules"}
    Path("my-rules.yaml").write_text(to_flow_yaml(rules), "utf-8")
    Path("mine.yaml").write_text(as_own_file("mine", own), "utf-8")
    return Path("mine.yaml")
