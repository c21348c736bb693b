"""Every vote that the rules of a day have, with its rounds and chambers."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Literal, NamedTuple, get_args

from formateur.constitution.decisions import DECISION_KINDS, Decision, DecisionKind
from formateur.constitution.procedure import Procedure
from formateur.constitution.steps import Step, motion_key
from formateur.record.situation import Situation

VoteKind = Literal["investiture", "president", DecisionKind]
VOTE_KINDS: tuple[VoteKind, ...] = get_args(VoteKind)


class BallotKey(NamedTuple):
    """A key of ``Procedure.elements``, and the id of a step's ballot; None for a motion."""

    step: str
    ballot: str | None = None


@dataclass(frozen=True, slots=True)
class MenuVote:
    """One matter on which parliament votes, and all the ``ballots`` that it may take.

    ``id`` is a `VoteKind`, or else the id of the office, step or motion. ``decision`` has the paths
    of a vote between elections.
    """

    id: str
    ballots: tuple[BallotKey, ...]
    decision: Decision | None = None


def vote_menu(procedure: Procedure, awaited: Collection[str] = ()) -> list[MenuVote]:
    """Return the votes of a procedure: those of a `VoteKind` in that order, then all others.

    A motion that only repeats a vote of its kind is left out, unless it is among the steps that
    are ``awaited``.

    Examples
    --------
    >>> import formateur as fm
    >>> investiture, *others = vote_menu(fm.load("Spain").on("2023-08-22").procedure)
    >>> investiture.id, len(investiture.ballots), others[0].id
    ('investiture', 2, 'censure')
    """
    rounds: dict[str, list[BallotKey]] = {}
    for name, step in procedure.steps.items():
        for ballot in step.ballots:
            rounds.setdefault(_matter_of(procedure, name, step), []).append(
                BallotKey(name, ballot.id)
            )
    votes = [MenuVote(matter, tuple(ballots)) for matter, ballots in rounds.items()]
    votes.extend(_decisions(procedure))
    for name in procedure.formation_motions:
        key = BallotKey(motion_key(name))
        if any(key in vote.ballots for vote in votes):
            continue
        if key.step in awaited or not any(_repeats(procedure, name, vote) for vote in votes):
            is_taken = any(vote.id == name for vote in votes) or name in VOTE_KINDS
            votes.append(MenuVote(key.step if is_taken else name, (key,)))
    return sorted(votes, key=_place_in_menu)


def countable_votes(situation: Situation) -> list[VoteKind]:
    """Return the kinds of vote that the page of a day lets a reader count; none without seats.

    Examples
    --------
    >>> import formateur as fm
    >>> countable_votes(fm.load("France").on("2025-11-01"))[:3]
    ['censure', 'confidence', 'budget']
    """
    if situation.is_counting or not situation.composition().parties:
        return []
    ids = {vote.id for vote in vote_menu(situation.procedure)}
    return [kind for kind in VOTE_KINDS if kind in ids]


def _matter_of(procedure: Procedure, name: str, step: Step) -> str:
    if step.fills is None:
        return "investiture" if procedure.path_to_government(name) else name
    return "investiture" if step.fills == procedure.leading_office else step.fills


def _decisions(procedure: Procedure) -> Iterator[MenuVote]:
    for kind in DECISION_KINDS:
        decision = procedure.decision(kind)
        if decision is None:
            continue
        motions = (name for path in decision.paths for name in (*path.passes, *path.survives))
        ballots = tuple(BallotKey(motion_key(name)) for name in dict.fromkeys(motions))
        if ballots:
            yield MenuVote(kind, ballots, decision)


def _repeats(procedure: Procedure, name: str, vote: MenuVote) -> bool:
    """Return whether the motion ``name`` is of the kind of ``vote``, and needs the same."""
    motion = procedure.motions[name]
    needs = [procedure.rule(*key).needs for key in vote.ballots]
    return vote.id == motion.kind and motion.needs in needs


def _place_in_menu(vote: MenuVote) -> int:
    return next(
        (place for place, kind in enumerate(VOTE_KINDS) if kind == vote.id), len(VOTE_KINDS)
    )
