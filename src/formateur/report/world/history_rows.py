"""A polity's rows in the tables of leaders, cabinets and elections."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from datetime import date
from itertools import zip_longest
from typing import Any

from formateur.analysis.findings.election_lead import find_provisional_count
from formateur.forecasting.precedents import EARLY_YEARS, years_between
from formateur.history.endings import Ending, cabinet_endings, lost_votes
from formateur.history.succession import (
    CabinetSpell,
    ChamberSeats,
    LeaderTerm,
    elections_of,
    first_chamber_of,
    parties_by_id,
    source_ids,
    terms,
)
from formateur.history.waits import (
    Wait,
    days_to_confidence,
    days_to_first_cabinet,
    polity_waits,
    resulting_cabinets,
)
from formateur.record.events import CabinetChange, ChamberDissolution, Election, SeatsHeld
from formateur.record.model.event import Aspect, Subject
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.record.state.party_names import short_arabic_names
from formateur.report.world.cells import cabinet_cells, fragmentation, leader_cells, rule_cells
from formateur.report.world.rows import NOT_APPLICABLE, WITHOUT_GOVERNMENT, Cells, WorldRow
from formateur.spelling import normalize_name


def library_key(polity: Polity, name: object) -> str | None:
    """Return the id of a party, person, cabinet or source that is unique in the library."""
    return f"{polity.file.code}:{name}" if name else None


def cause_cells(ending: Ending | None) -> Cells:
    """Return what ended a cabinet, and when; nothing if that is not on record."""
    if ending is None:
        return {}
    return {
        "cause": str(ending.cause) if ending.is_explained else "unknown",
        "cause_date": ending.entry.day,
        "cause_unchecked": ending.entry.event.is_unchecked,
    }


def _tenure_cells(
    polity: Polity,
    first: CabinetSpell,
    started: date | None,
    successor: CabinetSpell | None,
    ending: Ending | None,
) -> Cells:
    """Return the cells that a term and a cabinet share: who, how long, and how it ended."""
    last_day = successor.began if successor else polity.ends
    ended = None if successor and _is_undated(polity, successor) else last_day
    lost = lost_votes(polity, first, last_day)[-1:]
    acts = [*lost, *([ending.entry] if ending else [])]
    cited = [*first.sources, *(name for act in acts for name in source_ids(polity, act))]
    has_own_end = bool(successor and successor.is_own) or any(act.is_own for act in acts)
    cells = leader_cells(polity, first) | {
        "person": library_key(polity, first.head),
        "started": started,
        "ended": ended,
        "days_in_office": started and ended and (ended - started).days,
        "in_office": successor is None,
        "how": first.how,
        "sources": [library_key(polity, name) for name in dict.fromkeys(cited)],
        "unchecked": first.is_unchecked,
        "is_assumed": first.is_own or has_own_end,
    }
    if successor is None:
        cells |= dict.fromkeys(("ended", "cause", "cause_date"), NOT_APPLICABLE)
    cells |= cause_cells(ending)
    if lost:
        cells["lost_vote"] = lost[-1].day
    elif cells.get("cause") not in (None, "unknown"):
        cells["lost_vote"] = NOT_APPLICABLE
    return cells


def _is_undated(polity: Polity, spell: CabinetSpell) -> bool:
    """True if it began on an unknown day. Lists of leaders do date the exit before a vacancy."""
    return spell.is_observed and not (spell.is_vacancy and polity.has_only_leader(spell.began))


def _next_day(successor: CabinetSpell | None) -> str:
    return str(successor.began if successor else date.max)


# --- leaders --------------------------------------------------------------------------------------


def leader_rows(polity: Polity) -> Iterator[WorldRow]:
    """Yield each unbroken term of a head of government, or of whoever led in their place."""
    endings, terms_served = cabinet_endings(polity), defaultdict[object, int](int)
    for term in terms(polity):
        first, successor = term.spells[0], term.successor
        terms_served[first.head] += 1
        started = first.head_since if first.is_observed else first.began
        cells = _tenure_cells(polity, first, started, successor, _end_of_term(endings, term))
        named = next((spell for spell in term.spells if spell.party or spell.lists_parties), first)
        cells |= leader_cells(polity, named) | {
            "title": first.title or polity.file.head_of_government.title_on(first.began),
            "state": first.state or NOT_APPLICABLE,
            "from": first.began,
            "until": successor.began if successor else NOT_APPLICABLE,
            "observed": first.is_observed,
            "unchecked": bool(Aspect.START.used(first.unchecked_fields)),
            "caretaker": all(spell.is_interim for spell in term.spells),
            "other_office": first.title is not None,
            "term": terms_served[first.head],
        }
        yield WorldRow(cells, str(first.began), _next_day(successor))


def _end_of_term(
    endings: Sequence[tuple[CabinetSpell, Ending | None]], term: LeaderTerm
) -> Ending | None:
    """Return the end of a leader's last cabinet with full powers, or else of their last."""
    days = {spell.began for spell in term.spells}
    own = [(cabinet, ending) for cabinet, ending in endings if cabinet.began in days]
    regular = [(cabinet, ending) for cabinet, ending in own if cabinet.status != "caretaker"]
    ending = (regular or own)[-1][1] if own else None
    return ending if term.successor or (ending and ending.is_fall) else None


# --- cabinets -------------------------------------------------------------------------------------


def cabinet_rows(polity: Polity, days: Sequence[Situation]) -> Iterator[WorldRow]:
    """Yield each cabinet, from the polity's `eventful_days`; none while only leaders are known."""
    endings = cabinet_endings(polity)
    ends = [cabinet for cabinet, _ in endings]
    ends += filter(None, (term.successor for term in terms(polity)))
    ends.sort(key=lambda spell: spell.began)
    for cabinet, ending in endings:
        successor = next((spell for spell in ends if spell.began > cabinet.began), None)
        next_day = successor.began if successor else date.max
        own = [
            day for day in days if cabinet.began <= day.day < next_day and not day.has_only_leader
        ]
        if cabinet.is_vacancy or not own:
            continue
        changes = tuple(_changes(cabinet, own if successor else [*own, polity.on(polity.ends)]))
        started = None if cabinet.is_observed else cabinet.began
        cells: dict[str, Any] = _tenure_cells(polity, cabinet, started, successor, ending) | {
            "formation": library_key(polity, cabinet.began),
            "cabinet": cabinet.name,
            "caretaker": cabinet.is_interim,
            "emergency": cabinet.is_emergency,
            "election": cabinet.election,
            "first_after_election": cabinet.election and cabinet.is_first,
        }
        if own[0].day == cabinet.began:
            cells |= rule_cells(own[0])
        cells |= _exit_cells(_left_parties(cabinet, next_day, days), cells.get("cause"))
        cells["is_assumed"] |= any(
            entry.is_own and str(entry.day) in dict(changes) for entry in polity.added
        )
        cells |= changes[0][1] if successor else _last_counted(changes)
        yield WorldRow(cells, str(cabinet.began), str(next_day), changes if changes[1:] else ())


def _last_counted(changes: Sequence[tuple[str, Cells]]) -> Cells:
    """Return the latest make-up that has seats; an outgoing cabinet has none in the new chamber."""
    counted = (makeup for _, makeup in reversed(changes) if makeup.get("seats"))
    return next(counted, changes[-1][1])


def _exit_cells(left: list[str], cause: str | None) -> Cells:
    """Say whether a partner left; that is open if nothing explains the cabinet's end."""
    if not left and cause in (None, "unknown"):
        return {"left_parties": left}
    return {"left_parties": left, "partner_left": bool(left)}


def _is_reappointed(cabinet: CabinetSpell, situation: Situation) -> bool:
    """True if its head has been appointed anew, so that the parties are the next cabinet's."""
    start, government = situation.state.formation_start, situation.government
    if start is None or government.appointed is None or government.acting:
        return False
    return cabinet.began < start <= government.appointed


def _left_parties(cabinet: CabinetSpell, last_day: date, days: Sequence[Situation]) -> list[str]:
    """Return the parties and groups that are on record as leaving a cabinet."""
    names: list[str] = []
    for situation in (day for day in days if cabinet.began < day.day <= last_day):
        for event in (
            entry.what for entry in situation.valid_entries if entry.day == situation.day
        ):
            if isinstance(event, CabinetChange) and event.do == "leave":
                names += [event.group] if event.group else map(situation.name, event.parties)
    return names


def _changes(cabinet: CabinetSpell, days: Sequence[Situation]) -> Iterator[tuple[str, Cells]]:
    """Yield a cabinet's parties and seats on its first day, and whenever they differ after it."""
    before = None
    for situation in days:
        if _is_reappointed(cabinet, situation):
            return
        cells = cabinet_cells(situation, is_non_partisan=cabinet.lists_parties)
        if cells != before:
            yield str(situation.day), cells | {"as_of": situation.day}
        before = cells


# --- elections ------------------------------------------------------------------------------------


def election_rows(polity: Polity, days: Sequence[Situation]) -> Iterator[WorldRow]:
    """Yield each election of the first chamber, with the government that came of it."""
    elections = elections_of(polity)
    previous: tuple[date, ChamberSeats] | None = None
    governments = resulting_cabinets(polity)
    waits = {wait.election: wait for wait in polity_waits(polity)}
    first_cabinets = days_to_first_cabinet(polity)
    situations = {situation.day: situation for situation in days}
    for (entry, result), following in zip_longest(elections, elections[1:]):
        chamber = _elected_chamber(polity, result, entry.day)
        result_cells = _result_cells(polity, chamber, entry.day)
        if result.seats_not_called:  # only a majority settles who is the largest
            final = () if chamber.is_hung else ("largest", "members")
            result_cells = {key: cell for key, cell in result_cells.items() if key in final}
            chamber = ChamberSeats.of({}, chamber.members, {})
        cells = {
            "election": entry.day,
            "latest": following is None,
            "sources": [library_key(polity, name) for name in source_ids(polity, entry)],
            "unchecked": entry.event.is_unchecked,
            "is_assumed": entry.is_own,
            "provisional": False,
            **result_cells,
        }
        if result.provisional:
            formed = governments[entry.day].began if entry.day in governments else date.max
            last_day = min(formed, following[0].day if following else date.max)
            cells["provisional"] = _stays_provisional(polity, result, entry.day, last_day, days)
        if entry.day in situations:
            cells |= rule_cells(situations[entry.day])
        if previous:
            cells |= _interval_cells(polity, previous[0], entry.day)
            cells |= _swing_cells(polity, previous[1], chamber, entry.day)
        wait, cabinet = waits.get(entry.day), governments.get(entry.day)
        if cabinet and not result.continues:
            waited = wait.days if wait else None
            cells |= _government_cells(polity, cabinet, chamber) | {
                "is_assumed": cells["is_assumed"] or cabinet.is_own,
                "days_waited": waited,
                "days_to_form": waited,
                "days_to_confidence": days_to_confidence(cabinet, days),
                "new_leader": _is_new_leader(cabinet, entry.day, days),
            }
        else:
            cells |= _ungoverned_cells(polity, entry.day, result, wait)
        if entry.day in first_cabinets and not result.continues:
            cells["days_to_first_cabinet"] = first_cabinets[entry.day]
        yield WorldRow(cells, str(entry.day), str(following[0].day if following else date.max))
        previous = entry.day, chamber


def _stays_provisional(
    polity: Polity, result: Election, day: date, last_day: date, days: Sequence[Situation]
) -> bool:
    """True if a provisional ``result`` is not yet final, or a count by ``last_day`` differs."""
    for situation in days:
        count = situation.basis.get(Subject.SEATS)
        if count and day < count.day <= last_day and isinstance(count.what, SeatsHeld):
            return count.what.seats != result.seats
    return last_day == date.max and find_provisional_count(polity.on(polity.ends)) is not None


def _interval_cells(polity: Polity, previous: date, day: date) -> Cells:
    """Say whether an election was early. Terms have changed, so a short one alone does not tell."""
    cells: Cells = {"days_since_previous": (day - previous).days}
    if (term := polity.file.term_years) is None:
        return cells
    years = years_between(previous, day)
    if years >= term - EARLY_YEARS:
        return cells | {"early": False}
    between = (entry.what for entry in polity.log if previous < entry.day <= day)
    if years < term / 2 or any(isinstance(event, ChamberDissolution) for event in between):
        return cells | {"early": True}
    return cells


def _swing_cells(polity: Polity, before: ChamberSeats, after: ChamberSeats, day: date) -> Cells:
    """Name who lost and gained most, unless it is a party that is in only one of the chambers.

    That one may as well have changed its name or joined an alliance.
    """
    parties, cells = parties_by_id(polity), dict[str, object]()
    swings = (("loser", "seats_lost", before, after), ("gainer", "seats_gained", after, before))
    for who, how_many, more, fewer in swings:
        changes = (
            (seats - fewer.seats.get(party, 0), party)
            for party, seats in more.seats.items()
            if not parties[party].independents
        )
        seats, party = max(changes, default=(0, ""))
        if seats > 0 and party in fewer.seats:
            cells |= {who: parties[party].on(day).label, how_many: seats}
    return cells


def _joint_lists(period: Period) -> dict[str, str]:
    """Return each party's permanent bloc, if that is one party in other years: CDU/CSU."""
    parties = period.polity.file.parties
    ids = {party.label: name for name, party in parties.items() if not party.follows}
    lists: dict[str, str] = {}
    for bloc in period.opening.blocs.values():
        if "/" in bloc.name and bloc.name in ids:
            lists |= dict.fromkeys(bloc.members, ids[bloc.name])
    return lists


def _elected_chamber(polity: Polity, result: Election, day: date) -> ChamberSeats:
    """Return an election's seats by list, so that they compare with those of other years."""
    chamber, seats = first_chamber_of(polity, result), Counter[str]()
    lists = _joint_lists(polity.period_on(day))
    for party, number in chamber.seats.items():
        seats[lists.get(party, party)] += number
    return ChamberSeats.of(seats, chamber.members, parties_by_id(polity))


def _largest(polity: Polity, chamber: ChamberSeats) -> list[str]:
    parties = parties_by_id(polity)
    seats = {party: n for party, n in chamber.seats.items() if not parties[party].independents}
    return [party for party, number in seats.items() if number == max(seats.values())]


def _result_cells(polity: Polity, chamber: ChamberSeats, day: date) -> Cells:
    parties, largest = parties_by_id(polity), _largest(polity, chamber)
    if not largest:
        return {}
    seats = chamber.seats[largest[0]]
    by_size = sorted(chamber.seats, key=lambda party: -chamber.seats[party])
    labels = {party: parties[party].on(day).label for party in by_size}
    return {
        "seated": [*labels.values()],
        "result": [f"{labels[party]} {chamber.seats[party]}" for party in by_size],
        "largest": [labels[party] for party in largest],
        "largest_seats": seats,
        "largest_share": 100 * seats / chamber.members,
        "members": chamber.members,
        "hung": chamber.is_hung,
        "seated_parties": sum(not parties[party].independents for party in chamber.seats),
        "fragmentation": fragmentation(chamber.seats, parties),
    }


def _ungoverned_cells(polity: Polity, day: date, result: Election, wait: Wait | None) -> Cells:
    cells = WITHOUT_GOVERNMENT
    if result.continues and polity.file.system == "presidential":
        return cells | {"outcome": "no formation", "days_waited": NOT_APPLICABLE}
    if result.continues:
        return {}  # the government may have gone on, or its successor may not be on record
    if wait is None:
        return cells | {"outcome": "open", "days_waited": (polity.ends - day).days}
    return cells | {"outcome": wait.outcome, "days_waited": wait.days}


def _is_new_leader(cabinet: CabinetSpell, election: date, days: Sequence[Situation]) -> bool | None:
    before = next((day.government.head for day in reversed(days) if day.day < election), None)
    return before != cabinet.head if before and cabinet.head else None


def _government_cells(polity: Polity, cabinet: CabinetSpell, chamber: ChamberSeats) -> Cells:
    leader, largest = leader_cells(polity, cabinet), _largest(polity, chamber)
    lists = _joint_lists(polity.period_on(cabinet.began))
    largest += [party for party, joint in lists.items() if joint in largest]
    cells = {
        "outcome": "government",
        "formed": None if cabinet.is_observed else cabinet.began,
        "leader": leader["leader"],
    }
    if cabinet.parties:
        cells["parties"] = [*map(polity.on(cabinet.began).name, cabinet.parties)]
    # A list may have dissolved into parties by then, and then says nothing of who governs.
    if cabinet.chamber and cabinet.chamber.seats.keys() & largest:
        cells["largest_in"] = bool({*cabinet.parties} & {*largest}) if cabinet.parties else None
        cells["largest_leads"] = cabinet.party in largest if "leader_party" in leader else None
    return cells


# --- names ----------------------------------------------------------------------------------------


def party_spellings(polity: Polity) -> dict[str, list[str]]:
    """Return, for each label that a party has had, all names by which a user may ask for it.

    A joint list also goes by the names of its parties, and sister parties by their joint label.
    """
    spellings = defaultdict[str, set[str]](set)
    for party in (party for party in parties_by_id(polity).values() if not party.follows):
        versions = [party, *(party.on(name.until) for name in party.former_names)]
        names = (party.name, party.label, party.native, *versions[-1].aliases)
        names += tuple(short_arabic_names("", party))
        for version in versions:
            spellings[version.label].update(map(normalize_name, filter(None, names)))
    joined = {label: {*names} for label, names in spellings.items()}
    for label in spellings:
        for part in spellings.keys() & re.split(r"\s*[/+–-]\s*", label):
            joined[label] |= spellings[part]
    parties = polity.file.parties
    for lists in map(_joint_lists, polity.periods()):
        for member, joint in lists.items():
            joined[parties[member].label].add(normalize_name(parties[joint].label))
    return {label: sorted(names) for label, names in joined.items()}
