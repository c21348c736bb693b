"""Warnings about a history that replays without an error, but would give misleading answers.

They arise when seats are added to years that had only leaders. With the seats of 2005 and no
second government, Thaksin would have "no new government 103 days after the election".
"""

from collections.abc import Iterator
from itertools import combinations, filterfalse

from formateur.errors import Problem
from formateur.formatting import join_list
from formateur.record.events import CabinetChange, Election, GovernmentChange, Split
from formateur.record.model.event import Entry
from formateur.record.model.yaml_document import Document
from formateur.record.polity import Polity
from formateur.record.situation import Situation

MAX_UNFOLLOWED_WAIT_DAYS = 240  # the library's longer waits are all followed day by day
MAX_HANDOVER_DAYS = 90  # from a first election until a ruler gives way to a cabinet
MAX_VOTE_GAP = 0.15  # of the chamber; absences and independents account for less


def history_warnings(polity: Polity, document: Document) -> Iterator[Problem]:
    """Yield a warning, at its place in the history's ``document``, for each doubtful event."""
    for entry in polity.history:
        if entry.day < polity.begins or polity.has_only_leader(entry.day):
            continue
        period = polity.period_on(entry.day)
        situation = period.on(entry.day, known=period.known)
        if not situation.composition().parties:
            continue
        path = ("events", entry.index, entry.event.kind)
        for message in _doubts(entry, situation):
            yield document.problem(path, message, key=True, warning=True)


def _doubts(entry: Entry, situation: Situation) -> Iterator[str]:
    match event := entry.what:
        case Election():
            yield from _parties_of_one_name(situation)
            if not event.continues and not situation.formation:
                yield from _missing_government(situation)
        case Split():
            yield from _parties_of_one_name(situation)
        case GovernmentChange():
            yield from _head_from_another_office(situation)
            yield from _parties_without_seats(event, situation)
            yield from _gap_to_investiture(event, situation)
        case CabinetChange(do="form" | "join" | "support") if not entry.event.note:
            for party in filterfalse(situation.seats_of, situation.parties_of(event.parties)):
                remedy = "name the list that has them, add a split, or explain it in a note"
                yield f"no seats on {entry.day} for {party}; {remedy}"
        case CabinetChange(group=str(group)):
            seated = [*filter(situation.lower_seats_of, situation.party_names.find(group))]
            if seated:
                yield f"{group} has seats; write parties: [{seated[0]}], so that they are counted"


def _parties_of_one_name(situation: Situation) -> Iterator[str]:
    for party, other in combinations(situation.composition().parties, 2):
        name = situation.name(party)
        if name.partition(" (")[0] == situation.name(other).partition(" (")[0]:
            yield f"{party} and {other} are printed alike; give one a 'short' without brackets"


def _missing_government(situation: Situation) -> Iterator[str]:
    if not situation.awaits_government:
        return
    polity = situation.polity
    ends = [days.begins for days in polity.ranges if days.is_day_by_day]
    for entry in polity.history:
        if entry.event.kind in ("government", "election", "dissolves"):
            ends.append(entry.day)
    end = min((day for day in ends if day > situation.day), default=polity.file.as_of)
    wait_days = (end - situation.day).days
    if situation.leader_title and wait_days > MAX_HANDOVER_DAYS:
        yield from _head_from_another_office(situation)
    if wait_days > MAX_UNFOLLOWED_WAIT_DAYS:
        yield (
            f"no government follows for {wait_days} days; add it even if its head stayed, "
            "or write continues: true"
        )


def _head_from_another_office(situation: Situation) -> Iterator[str]:
    office = situation.polity.file.head_of_government.title_on(situation.day)
    if situation.leader_title in (None, office) or situation.cabinet.status or situation.formation:
        return
    yield (
        f"{situation.government.head} leads as {situation.leader_title}, but with seats on record "
        f"the head must be the {office}; add their governments, or move leaders_only_until"
    )


def _parties_without_seats(government: GovernmentChange, situation: Situation) -> Iterator[str]:
    if "parlgov" in government.ids:
        return  # it names the members of a joint list, whose seats it gives to the list
    parties = situation.parties_of(government.cabinet + government.support)
    unseated = [party for party in parties if not situation.seats_of(party)]
    if not set(unseated) <= set(government.without_seats):
        yield (
            f"no seats on {situation.day} for {join_list(unseated)}; name the list that has them, "
            f"add a split, or write without_seats: [{', '.join(unseated)}]"
        )


def _gap_to_investiture(government: GovernmentChange, situation: Situation) -> Iterator[str]:
    vote, chamber = government.vote, situation.composition()
    if vote is None or vote.in_favour is None or vote.why or not government.cabinet:
        return
    if vote.in_favour + (vote.against or 0) > chamber.whole.members:
        return  # a second chamber voted too
    parties = situation.parties_of(government.cabinet + government.support)
    seats = sum(map(chamber.seats_of, parties))
    if abs(seats - vote.in_favour) > MAX_VOTE_GAP * chamber.whole.members:
        yield (
            f"its parties have {seats} seats, but {vote.in_favour} members voted for it; correct "
            "its parties and support, add the defections, or explain it in the vote's 'why'"
        )
