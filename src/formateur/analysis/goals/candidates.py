"""The candidates for each office: the domain of the model's office variables.

A candidate is anybody whom the record names for the office: nominated, given a mandate, proposed,
named when a sitting was called, or backed or demanded in a commitment. Those who have withdrawn,
are barred, or have used up their attempts are excluded. If nobody is left, an `UnnamedCandidate`
takes their place.

Nobody had a mandate in Germany on 21 November 2017, but Angela Merkel's party backed her:

>>> import formateur as fm
>>> fm.analyze(fm.load("Germany").on("2017-11-21")).question.candidates["chancellor"]
('merkel',)
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from formateur.analysis.goals.pending_votes import Vote, called_vote
from formateur.constitution.procedure import Procedure
from formateur.constitution.steps import GOVERNMENT_VOTES, Step
from formateur.record.derived.bargaining import failed_candidates
from formateur.record.derived.party_sizes import sort_by_size
from formateur.record.events import Act
from formateur.record.model.commitment_terms import Candidacy, Commitment, Holding
from formateur.record.model.event import is_earlier
from formateur.record.situation import Situation


@dataclass(frozen=True, slots=True, order=True)
class UnnamedCandidate:
    """A placeholder for a candidate not yet named: of ``party``, or of any party if None."""

    party: str | None = None


Candidate = str | UnnamedCandidate


def party_of(situation: Situation, candidate: Candidate | None) -> str | None:
    """Return the party of a candidate; None if they have none, or it is not on record."""
    if isinstance(candidate, UnnamedCandidate):
        return candidate.party
    return situation.party_of(candidate)


def sitting_candidates(
    situation: Situation,
    procedure: Procedure,
    vote: Vote,
    office: str,
    leading: str | None,
    commitments: Sequence[Commitment],
) -> tuple[Candidate, ...]:
    """Return who can win ``office`` at one sitting, where a nominee shuts out everybody else.

    ``leading`` is the office that leads the government, if ``vote`` decides on that.
    """
    if vote.must_fail:  # whoever governs must survive
        return (_holder(situation, office),)
    nominee = _sole_nominee(situation, procedure, vote)
    if nominee and situation.withdrawn.keys().isdisjoint({(nominee, vote.step), (nominee, None)}):
        return (nominee,)

    named: list[str] = []
    if vote.step in procedure.steps:
        named += situation.nominees_at(vote.step)
        if not named and office == leading:
            named += _nominated_leaders(situation, procedure, (vote,))
        if office == leading:
            named = _without_failed_mandates(named, situation)
    named += _backed_people(commitments, office, leading)
    eligible = _eligible(situation, office, named)
    return eligible or unnamed_candidates(situation, procedure, office, leading, commitments)


def path_candidates(
    situation: Situation,
    procedure: Procedure,
    votes: tuple[Vote, ...],
    office: str,
    leading: str | None,
    commitments: Sequence[Commitment],
) -> tuple[Candidate, ...]:
    """Return who can win ``office`` in the course of ``votes``; see `sitting_candidates`.

    That somebody has a mandate, or is about to be voted on, shuts nobody out: they may fail.
    """
    steps = [vote.step for vote in votes if vote.fills == office]
    is_head = office == procedure.leading_office
    if is_head and not steps and office in situation.state.filled:
        return (_holder(situation, office),)  # only the ministers are still to be voted on

    named: list[str] = []
    if steps:
        named += situation.nominees_at(steps[0])
    for sitting in situation.sittings:
        if sitting.candidate and _is_vote_for_office(procedure, sitting.step, office):
            named.append(sitting.candidate)
    if is_head:
        named += _nominated_leaders(situation, procedure, votes)
        named = _without_failed_mandates(named, situation)
        named += mandate_holders(situation)
    named += _backed_people(commitments, office, leading)

    eligible = _eligible(situation, office, named)
    if not eligible:
        return unnamed_candidates(situation, procedure, office, leading, commitments)
    if office == leading:
        return eligible + _unnamed_leader_of_deal(situation, eligible)
    return eligible


def eligible_leaders(
    situation: Situation, procedure: Procedure, leading: str, commitments: Iterable[Commitment]
) -> tuple[str, ...]:
    """Return everybody whom the record names and who can still win the ``leading`` office."""
    nominated = list(_nominated_leaders(situation, procedure, ()))
    for name, step in procedure.steps.items():
        if step.fills == leading:
            nominated += situation.nominees_at(name)
    named = [*mandate_holders(situation), *_without_failed_mandates(nominated, situation)]
    named += _backed_people(commitments, leading, leading)
    return _eligible(situation, leading, named)


def _without_failed_mandates(named: Iterable[str], situation: Situation) -> list[str]:
    """Return those ``named`` who have not given up a mandate since they were last put forward.

    They are not out of the race, and so are a candidate for as long as a party backs them.
    """
    failed = failed_candidates(situation)
    given_up = {who: entry for who, entry in failed.items() if isinstance(entry.what, Act)}
    for people in situation.candidates.values():
        for person, entry in people.items():
            if person in given_up and is_earlier(given_up[person], entry, situation.entries):
                del given_up[person]
    return [person for person in named if person not in given_up]


def _holder(situation: Situation, office: str) -> Candidate:
    return situation.state.holders.get(office) or UnnamedCandidate()


def _eligible(situation: Situation, office: str, people: Iterable[str]) -> tuple[str, ...]:
    """Return those of ``people`` who may still win ``office``, each once and in their order."""
    distinct = dict.fromkeys(people)
    return tuple(person for person in distinct if is_still_eligible(situation, office, person))


def is_still_eligible(situation: Situation, office: str | None, person: str) -> bool:
    """True if somebody is not barred, withdrawn, or voted on as often as the law allows."""
    return person in situation.people and situation.disqualifying_entry(person, office) is None


def _is_vote_for_office(procedure: Procedure, step: str, office: str | None) -> bool:
    """True if a vote is on somebody for an office."""
    fills = procedure.steps[step].fills if step in procedure.steps else None
    return fills == office or (fills is None and office == procedure.leading_office)


# --- whom the record names ------------------------------------------------------------------------


def _sole_nominee(situation: Situation, procedure: Procedure, vote: Vote) -> Candidate | None:
    """Return the one person whom ``vote`` is on; None if several may stand."""
    called = None
    sitting = called_vote(situation)
    if sitting and sitting.step == vote.step:
        called = sitting.candidate

    step = procedure.steps.get(vote.step)
    if step and step.votes_on == "candidates":
        return called
    track = situation.state.track_at(vote.step)
    if track and track.nominee:
        return track.nominee
    return called or _presumed_leader(situation, procedure, vote)


def _presumed_leader(situation: Situation, procedure: Procedure, vote: Vote) -> Candidate | None:
    """Return who has the mandate; if nobody has, a vote on a government is on the sitting one."""
    if not vote.leads:
        return None
    if situation.formateur:
        return situation.formateur
    step = procedure.steps.get(vote.step)
    if vote.fills or (step and step.votes_on not in GOVERNMENT_VOTES):
        return None
    if not situation.state.heads:
        return None
    # After an election Sweden first votes on whether the outgoing prime minister may stay.
    is_on_holder = step is not None and step.needs_holder_of(procedure.leading_office)
    if situation.government.acting and not is_on_holder:
        return None
    return situation.state.heads[-1].who


def mandate_holders(situation: Situation) -> tuple[str, ...]:
    """Return `Situation.formateur` as a tuple of one or none."""
    return (situation.formateur,) if situation.formateur else ()


def _nominated_leaders(
    situation: Situation, procedure: Procedure, votes: tuple[Vote, ...]
) -> tuple[str, ...]:
    """Return who has been nominated, or given a mandate, to lead the cabinet in this formation.

    That includes those who have returned their mandate.
    """
    steps = [name for name, step in procedure.steps.items() if step.kind == "act"]
    steps += [vote.step for vote in votes if vote.is_nomination]
    named: list[str] = []
    for name in steps:
        named += situation.nominees_at(name)

    start = situation.state.formation_start or situation.period.begins
    for entry in situation.valid_entries:
        act = entry.what
        if entry.day < start or not isinstance(act, Act) or not act.whom:
            continue
        step = procedure.steps.get(act.step)
        if step and step.chooses_person and not procedure.is_before_mandate(step.then):
            named.append(act.whom)
    return tuple(named)


def _backed_people(
    commitments: Iterable[Commitment], office: str, leading: str | None
) -> list[str]:
    """Return whom ``commitments`` back or demand for ``office``.

    A backing that names no office is for the ``leading`` one.
    """
    people: list[str] = []
    for commitment in commitments:
        subject = commitment.subject
        if isinstance(subject, Candidacy) and commitment.is_supportive:
            if (subject.office or leading) == office:
                people += subject.candidate
        elif isinstance(subject, Holding) and subject.office == office:
            people += subject.in_
    return people


# --- somebody not yet named -----------------------------------------------------------------------


def unnamed_candidates(
    situation: Situation,
    procedure: Procedure,
    office: str,
    leading: str | None,
    commitments: Iterable[Commitment],
) -> tuple[Candidate, ...]:
    """Return an `UnnamedCandidate` for each party that may get an office, or is backed for it."""
    if office != leading:
        demanded = situation.parties_of(_demanded_holders(office, commitments))
        parties = sorted(situation.parties.keys() & demanded)
        return (UnnamedCandidate(), *map(UnnamedCandidate, parties))

    seats = situation.composition().parties
    parties = [party for party in seats if not situation.parties[party].independents]
    for step in procedure.steps.values():
        if _is_reserved_for_largest(step):
            parties = _parties_of_largest(situation, step, parties)
    if not parties:
        return (UnnamedCandidate(),)
    parties.sort(key=lambda party: (-seats[party], party))
    return tuple(map(UnnamedCandidate, parties))


def _unnamed_leader_of_deal(
    situation: Situation, named: tuple[Candidate, ...]
) -> tuple[Candidate, ...]:
    """Return somebody of a signed coalition's largest party, if none of the ``named`` leads it."""
    deal = situation.incoming
    if not deal.agreed or deal.under in named or situation.candidate_of(deal.parties) in named:
        return ()
    parties = sort_by_size(situation, situation.parties_of(deal.parties))
    return tuple(map(UnnamedCandidate, parties[:1]))


def _demanded_holders(office: str, commitments: Iterable[Commitment]) -> Iterator[str]:
    """Yield the names of those for whom an office is demanded, or whose candidate is backed."""
    for commitment in commitments:
        subject = commitment.subject
        if isinstance(subject, Holding) and subject.office == office:
            yield from subject.in_
        elif (
            isinstance(subject, Candidacy) and subject.office == office and commitment.is_supportive
        ):
            yield from subject.of


def _is_reserved_for_largest(step: Step) -> bool:
    """Return whether ``step`` gives its only mandate to the largest party or bloc."""
    if step.kind != "act" or len(step.mandates) > 1:
        return False
    whom = step.whom
    if not whom and step.mandates:
        whom = step.mandates[0].whom
    return str(whom).startswith(("nominee of the largest", "leader of the largest"))


def _parties_of_largest(situation: Situation, step: Step, parties: list[str]) -> list[str]:
    """Return the largest of ``parties``, or those of the largest bloc if ``step`` counts blocs.

    In a tie, all that are tied are returned.
    """
    sizes = {}
    if step.sizes and "blocs" in step.sizes.of:
        sizes = {bloc: situation.bloc_seats(bloc) for bloc in situation.blocs}
    for party in parties:
        sizes[party] = situation.lower_seats_of(party)
    most = max(sizes.values(), default=0)
    largest = situation.parties_of(actor for actor, size in sizes.items() if size == most)
    return [party for party in parties if party in largest]


def named_person(situation: Situation, candidate: Candidate | None) -> str | None:
    """Return a candidate's id if the record has their name; None for a placeholder."""
    people = situation.period.known_people
    if not isinstance(candidate, str) or candidate not in people:
        return None
    name = people[candidate].name
    return None if name[0].islower() or "(not named)" in name else candidate


def is_for_own_candidate(commitment: Commitment, situation: Situation) -> bool:
    """True if a commitment is a party's backing for its own candidate."""
    parties = {party_of(situation, target) or target for target in commitment.targets}
    return commitment.kind == "backs" and parties == {*commitment.by}
