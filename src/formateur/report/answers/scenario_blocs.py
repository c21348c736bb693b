"""What a move between blocs does to the government, and to which bloc is the largest."""

from collections.abc import Iterator

from formateur.analysis.findings.entitlements import BlocShift, find_bloc_shift
from formateur.analysis.stability import assess_stability
from formateur.record.model.commitments import Backs
from formateur.record.situation import Situation
from formateur.report.answers.scenario_votes import majority_change, say_change
from formateur.report.document.messages import join, phrase
from formateur.report.document.sections import Sentence
from formateur.report.lead.lead_causes import name_government
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import describe_claim


def describe_bloc_changes(old: Situation, new: Situation) -> Iterator[Sentence]:
    """Yield a sentence on the blocs that grow or shrink from ``old`` to ``new``, if any do."""
    shift = find_bloc_shift(old, new)
    if shift is None:
        return
    names = Names(new)
    yield say_change(
        "scenario-blocs",
        largest=names.party(shift.largest),
        seats=shift.seats[shift.largest],
        before=shift.earlier_seats.get(shift.largest),
        claim=describe_claim(shift.claimed, names) if shift.claimed else None,
        was_largest=shift.was_largest,
        is_unmoved=shift.was_largest and shift.largest not in shift.earlier_seats,
        is_tied=shift.is_tied,
        counts_blocs=shift.counts_blocs,
        office=names.office() if shift.names_head else None,
        others=join(_describe_others(shift, names)) or None,
    )


def describe_ally_changes(old: Situation, new: Situation) -> Iterator[Sentence]:
    """Say what the government would have if those who desert or join its head also changed sides.

    That is what "the TDP leaves the NDA" asks, or "the SD no longer backs Kristersson", although
    neither sentence assumes it.
    """
    if new.government.head != old.government.head:
        return
    stability, own = assess_stability(new), new.party_of(new.government.head)
    if stability is None or new.awaits_government or new.state.is_dissolved:
        return
    was, now = _allies(old, own), _allies(new, own)
    loyal = stability.count.seats_by_party(filter(stability.side_of, stability.count.positions))
    leaving = ((was - now) | (_backers(old) - _backers(new))) & loyal.keys()
    joining = {party for party in now - was if not new.side_of(party)}
    if leaving:
        seats = stability.supported - sum(loyal[party] for party in leaving)
    else:
        seats = stability.supported + sum(map(stability.composition.seats_of, joining))
    if seats == stability.supported:
        return
    yield say_change(
        "scenario-allies",
        government=name_government(Names(new)),
        parties=Names(new).parties(sorted(leaving or joining)),
        is_leaving=bool(leaving),
        change=majority_change(had=stability.has_majority, has=seats >= stability.majority),
        seats=seats,
        before=stability.supported,
        members=stability.composition.whole.members,
        has_support=stability.supported > stability.cabinet,
        majority=stability.majority,
    )


def _allies(situation: Situation, party: str | None) -> set[str]:
    """Return the other parties that are wholly in a bloc with a ``party``."""
    allies = set[str]()
    for bloc in situation.blocs.values():
        if party in bloc.members:
            allies.update(bloc.whole)
    return {ally for ally in allies if ally != party}


def _backers(situation: Situation) -> set[str]:
    """Return the parties that have pledged all their votes to the head of government."""
    backers = set[str]()
    for active in situation.commitments.values():
        pledge = active.commitment
        is_for_head = isinstance(pledge, Backs) and situation.government.head in pledge.targets
        if is_for_head and not pledge.members:
            backers.update(situation.parties_of(pledge.by))
    return backers


def _describe_others(shift: BlocShift, names: Names) -> Iterator[str]:
    for actor, seats in shift.seats.items():
        if actor != shift.largest:
            before = shift.earlier_seats.get(actor)
            yield phrase("scenario-bloc", bloc=names.party(actor), seats=seats, before=before)
