"""Commitments that exclude each other, and earlier ones that a new commitment supersedes.

A party that has refused Ann now backs her, and its newer word counts. If only five of its members
back her, the refusal stays:

>>> import formateur as fm
>>> rules, ann = fm.load_constitution("spain-1978").base, Candidacy(candidate=("ann",))
>>> old = Refuses(id="old", by=("reds",), refuses=ann)
>>> supersedes(Backs(id="new", by=("reds",), backs=ann), old, rules)
True
>>> supersedes(Backs(id="five", by=("reds",), backs=ann, members=5), old, rules)
False
"""

from collections.abc import Iterator

from formateur.constitution.procedure import Procedure
from formateur.record.model.commitment_terms import Candidacy, Commitment, Firmness
from formateur.record.model.commitments import (
    Abstains,
    Attends,
    Backs,
    NeverWith,
    NotRelyingOn,
    OnlyWith,
    Opposition,
    Refuses,
    SecondChoice,
    StaysAway,
    Together,
    Tolerates,
    Votes,
)
from formateur.record.situation import Situation

# With one of these keys a commitment does not always bind.
QUALIFIERS = ("when", "unless", "sitting", "ballots")


def supersedes(new: Commitment, old: Commitment, procedure: Procedure) -> bool:
    """Return whether a ``new`` commitment takes the place of its authors' ``old`` one."""
    if not ({*old.by} <= {*new.by} and covers(new, old)):
        return False
    if isinstance(new, Attends) and isinstance(old.subject, Candidacy):
        return False  # a party that attends after all still votes as it said
    if isinstance(old, Attends) and isinstance(new.subject, Candidacy):
        return False
    if new.basis == "inferred" and old.basis != "inferred":
        return False  # our reading takes back nobody's word
    return bool(contradiction(new, old, procedure)) or _is_newer_word(new, old, procedure)


def _is_newer_word(new: Commitment, old: Commitment, procedure: Procedure) -> bool:
    """True if ``new`` takes another position on every candidate, or the motion, of ``old``."""
    if isinstance(new, Votes) and isinstance(old, Votes):
        return _withholds_every_vote(new, old)
    kinds = (Backs, Refuses, Tolerates, Abstains)
    if not (isinstance(new, kinds) and isinstance(old, kinds)) or new.kind == old.kind:
        return False
    is_on_same = bool(old.targets) and {*old.targets} <= {*new.targets}
    return is_on_same and _is_same_office(new.subject, old.subject, procedure)


def _withholds_every_vote(new: Votes, old: Votes) -> bool:
    """True if ``new`` casts no vote on anything, and so not the one that ``old`` promises."""
    return new.motion is None and new.votes in ("abstain", "absent") and old.votes != new.votes


def is_breach(new: Commitment, old: Commitment, situation: Situation) -> bool:
    """Return whether members bound by an old commitment break it by keeping a new one.

    The authors, and whether the new commitment ``covers`` the old one, are not compared.
    """
    unlimited = {"members": None, "chamber": None} | ({"ballots": ()} if new.ballots else {})
    new, old = new.model_copy(update=unlimited), old.model_copy(update=unlimited)
    if isinstance(new, Votes) and not isinstance(old, Votes):
        return any(
            is_breach(terms, old, situation) for terms in _as_candidate_votes(new, situation)
        )
    if isinstance(old, Votes) and not isinstance(new, Votes):
        return any(
            is_breach(new, terms, situation) for terms in _as_candidate_votes(old, situation)
        )
    if isinstance(new, Backs | Tolerates | Abstains) and _is_forbidden_help(new, old, situation):
        return True
    match new, old:
        case Votes(), Votes() if _withholds_every_vote(new, old):
            return True
        case Refuses() | StaysAway(), Together():
            return not {*situation.parties_of(old.together)} <= {*situation.parties_of(new.by)}
        case Attends(), Backs() | Refuses():  # attending does not change how a party votes
            return False
    return contradiction(new, old, situation.procedure) is not None


def _is_forbidden_help(new: Commitment, old: Commitment, situation: Situation) -> bool:
    """True if an old commitment rules out the vote or abstention that a new one gives somebody."""
    candidates, procedure = {*new.subject.candidate}, situation.procedure
    is_for_government = procedure.is_on_government(new.subject.office)
    match old:
        case Backs() if not isinstance(new, Backs) and old.depth != "support":
            is_rival = candidates and old.backs.candidate and not _shared_names(new, old)
            return bool(is_rival) and _is_same_office(new.subject, old.backs, procedure)
        case NotRelyingOn() if isinstance(new, Backs):
            shunned = situation.parties_of(old.not_relying_on)
            return not _supporters_of(candidates, situation).isdisjoint(shunned)
        case Opposition() if is_for_government:
            return old.opposition == "against"
        case NeverWith() if is_for_government and not old.cabinet_only:
            excluded = situation.parties_of(old.never_with)
            return not _parties_of_people(candidates, situation).isdisjoint(excluded)
    return False


def _parties_of_people(people: set[str], situation: Situation) -> set[str | None]:
    return set(map(situation.party_of, people))


def _supporters_of(candidates: set[str], situation: Situation) -> set[str | None]:
    """Return the candidates' own parties, and those that have promised to let one of them in."""
    supporters = _parties_of_people(candidates, situation)
    for active in situation.commitments.values():
        terms = active.commitment
        if isinstance(terms, Backs | Tolerates | Abstains) and candidates & {
            *terms.subject.candidate
        }:
            supporters.update(situation.parties_of(terms.by))
    return supporters


def _as_candidate_votes(terms: Votes, situation: Situation) -> Iterator[Commitment]:
    """Yield what a vote amounts to for each nominee, or for the head of a sitting government."""
    if terms.motion not in (None, "censure", "confidence"):
        return
    head = situation.government.head if situation.state.government_since else None
    for person in situation.nominees_in_question() or filter(None, [head]):
        candidacy = Candidacy(candidate=(person,))
        if terms.votes in ("abstain", "absent"):
            yield Abstains(id=terms.id, by=terms.by[:1], abstains=candidacy)
        elif (terms.votes == "for") != (terms.motion == "censure"):
            yield Backs(id=terms.id, by=terms.by[:1], backs=candidacy)
        else:
            yield Refuses(id=terms.id, by=terms.by[:1], refuses=candidacy)


def covers(new: Commitment, old: Commitment) -> bool:
    """Return whether a new commitment is at least a pledge and binds wherever an old one does.

    Only then can it replace the old one. A promise to attend one sitting ends an open boycott.
    """
    if new.members or old.members or new.chamber not in (None, old.chamber):
        return False  # each binds other members
    limits = (
        {*QUALIFIERS} - {"sitting"}
        if isinstance(new, Attends) and not old.sitting
        else {*QUALIFIERS}
    )
    same = (getattr(new, key) == getattr(old, key) for key in limits if getattr(new, key))
    return new.level >= Firmness.PLEDGE and all(same)


def contradiction(first: Commitment, other: Commitment, procedure: Procedure) -> str | None:
    """Return a message on how two commitments exclude each other, or None if they do not."""
    if first.members or other.members or len({first.chamber, other.chamber} - {None}) > 1:
        return None  # they bind different members
    if isinstance(first, Votes) and isinstance(other, Votes):
        reason = _vote_contradiction(first, other)
    else:
        reason = _contradiction_between(first, other, procedure) or _contradiction_between(
            other, first, procedure
        )
    return f"{_join_names({*first.by} & {*other.by})} {reason}" if reason else None


def _vote_contradiction(first: Votes, other: Votes) -> str | None:
    if first.motion != other.motion or first.votes == other.votes:
        return None
    return f"will {first.promise_template}, and will {other.promise_template}"


def _contradiction_between(
    first: Commitment, other: Commitment, procedure: Procedure
) -> str | None:
    match first, other:
        case NeverWith(), OnlyWith() | Together():
            if both := {*first.never_with} & {*other.subject}:
                return f"takes part in no government with {_join_names(both)}, and in none without"
        case Attends(), StaysAway() if first.attends == other.stays_away:
            return f"comes to {first.attends}, and stays away from it; the boycott counts"
        case Attends(), Backs() | Refuses() if other.depth == "quorum":
            if _fills_office(procedure, first.attends, other.subject):
                return (
                    f"comes to {first.attends}, and may stay away from it (depth: quorum); "
                    "the promise to come counts"
                )
        case Backs(), _ if isinstance(other.subject, Candidacy):
            if _is_same_office(first.backs, other.subject, procedure):
                return _office_contradiction(first, other)
        case SecondChoice(), Refuses() | Abstains() if _outlasts_first_ballot(other, procedure):
            if _is_same_office(first.subject, other.subject, procedure):
                return _office_contradiction(first, other)
        case Tolerates() | Abstains(), Refuses() if other.depth != "support":
            if both := _shared_names(first, other):
                return (
                    f"does not vote against {_join_names(both)} ({first.kind}:), and does "
                    "(refuses:); "
                    "the first counts"
                )
    return None


def _is_same_office(first: Candidacy, other: Candidacy, procedure: Procedure) -> bool:
    """True if both are about one office; where none is named, that is the head of government."""
    return (first.office or procedure.leading_office) == (other.office or procedure.leading_office)


def _outlasts_first_ballot(commitment: Commitment, procedure: Procedure) -> bool:
    """True unless a commitment holds only for a first ballot."""
    first = {step.ballots[0].id for step in procedure.steps.values() if step.ballots}
    return not commitment.ballots or not first.issuperset(commitment.ballots)


def _office_contradiction(first: Commitment, other: Commitment) -> str | None:
    backed, others = {*first.subject.candidate}, {*other.subject.candidate}
    are_disjoint = backed and others and not backed & others
    if isinstance(other, Backs) and are_disjoint and {*first.ballots} == {*other.ballots}:
        return f"votes only for {_join_names(backed)}, and only for {_join_names(others)}"
    if isinstance(other, Refuses | Abstains) and backed and backed <= others:
        return f"votes for {_join_names(backed)}, and does not ({other.kind}:)"
    return None


def _shared_names(first: Commitment, other: Commitment) -> set[str]:
    return {*first.subject.candidate, *first.subject.of} & {
        *other.subject.candidate,
        *other.subject.of,
    }


def _fills_office(procedure: Procedure, step: str, candidacy: Candidacy) -> bool:
    return (
        candidacy.office is not None
        and step in procedure.steps
        and procedure.steps[step].fills == candidacy.office
    )


def _join_names(names: set[str]) -> str:
    return " and ".join(sorted(names))
