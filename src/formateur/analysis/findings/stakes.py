"""Findings on what follows if the next vote fails."""

from formateur.analysis.findings.finding import Finding
from formateur.analysis.goals.pending_votes import called_vote, next_vote
from formateur.constitution.consequences import dissolution_at, is_formality
from formateur.constitution.procedure import Procedure
from formateur.constitution.steps import WITHOUT_LIMIT, Ballot
from formateur.record.situation import Situation
from formateur.voting.evaluation import quotas_of

FEW_TRIES = 3


class FurtherBallot(Finding):
    """A later ballot has a lower threshold: ``needed`` votes, or None for a simple majority."""

    needed: int | None
    is_next: bool


class DissolutionAtStake(Finding):
    """So many more ``defeats``, counting the next, would force a new election."""

    step: str
    defeats: int


class DissolutionDue(Finding):
    """The last ballot allowed at ``failed_step`` is lost, so ``step`` dissolves parliament."""

    RESTS_ON = ()

    step: str
    failed_step: str


def find_dissolution_due(situation: Situation) -> DissolutionDue | None:
    """Return that a lost vote has left nothing to do but to dissolve parliament."""
    lost = [ballot for ballot in situation.ballots if ballot.recorded != "passed"]
    if not lost or situation.state.dissolution:
        return None
    for track in situation.state.tracks:
        if must_dissolve(situation.procedure, track.step):
            return DissolutionDue(track.step, lost[-1].step, evidence=(lost[-1].entry,))
    return None


class PowerToDissolve(Finding):
    """The next defeat leads to a ``step`` at which somebody can dissolve parliament."""

    step: str


class RetryPeriod(Finding):
    """Parliament may try again at another step, within its deadline."""

    step: str


def find_stakes(situation: Situation) -> Finding | None:
    """Return what the next vote's failure brings; until it is called, only if that dissolves."""
    procedure, called = situation.procedure, called_vote(situation)
    name = next_vote(situation) or ""
    step = procedure.steps.get(name)
    if step is None or not (called or situation.state.track_at(name)):
        return None
    if dissolution := _find_dissolution(situation, name):
        return None if is_procedure_disputed(situation, name) else dissolution
    if called is None or is_formality(procedure, name):
        return None
    current, *later = _ballots_ahead(situation, name)
    if any(ballot.gap for ballot in later):
        return _find_further_ballot(situation, name, current, later)
    retry = procedure.steps.get(str(step.failed))
    if retry and retry is not step and retry.ballots and retry.deadline:
        return RetryPeriod(str(step.failed))
    return None


def is_last_ballot(stakes: Finding | None) -> bool:
    """True if by these ``stakes`` one more defeat forces, or allows, a dissolution."""
    is_forced = isinstance(stakes, DissolutionAtStake) and stakes.defeats == 1
    return is_forced or isinstance(stakes, PowerToDissolve)


def is_procedure_disputed(situation: Situation, name: str) -> bool:
    """True during a dispute over the rules for the office that the step ``name`` fills.

    A lead then promises no new election if the vote fails or its deadline passes.
    """
    step = situation.procedure.steps.get(name)
    if step is None or step.fills is None:
        return False
    running = [span.dispute for span in situation.disputes if span.until is None]
    return any(dispute.over == "procedure" and dispute.office == step.fills for dispute in running)


def _ballots_ahead(situation: Situation, name: str) -> tuple[Ballot, ...]:
    ballots, track = situation.procedure.steps[name].ballots, situation.state.track_at(name)
    return ballots[min(track.ballot if track else 0, len(ballots) - 1) :]


def _find_dissolution(situation: Situation, name: str) -> Finding | None:
    procedure, step = situation.procedure, situation.procedure.steps[name]
    if any(ballot.gap for ballot in _ballots_ahead(situation, name)[1:]):
        return None
    trigger = "passed" if step.votes_on == "rejection" else "failed"
    targets = [edge.target for edge in step.transitions() if edge.trigger == trigger]
    if targets and all(dissolution_at(procedure, target) for target in targets):
        defeats = _ballots_left(situation, name)
    elif step.tries and step.tries.at_most and must_dissolve(procedure, step.tries.then):
        defeats = step.tries.at_most - len(situation.state.counted_attempts(step, name))
    elif len(targets) == 1 and _ballots_left(situation, name) == 1:
        return _find_power_to_dissolve(situation, targets[0])
    else:
        return None
    return DissolutionAtStake(name, defeats) if 0 < defeats <= FEW_TRIES else None


def must_dissolve(procedure: Procedure, target: str | None) -> bool:
    """True if ``target`` is a dissolution, or an act that has no other outcome."""
    step = procedure.steps.get(target or "")
    if step and not (step.choices or step.ballots):
        return dissolution_at(procedure, step.then) is not None
    return dissolution_at(procedure, target) is not None


def _find_power_to_dissolve(situation: Situation, name: str) -> PowerToDissolve | None:
    step = situation.procedure.steps.get(name)
    outcomes = (step.then, *step.choices.values()) if step and step.by else ()
    if any(dissolution_at(situation.procedure, outcome) for outcome in outcomes):
        return PowerToDissolve(name)
    return None


def _ballots_left(situation: Situation, name: str) -> int:
    """Return 1 if the next sitting ends a step, else the ballots left; 0 if there is no end."""
    times = [ballot.times for ballot in _ballots_ahead(situation, name)]
    if WITHOUT_LIMIT in times:
        return 0
    track = situation.state.track_at(name)
    left = sum(map(int, times)) - (track.times_held if track else 0)
    return 1 if left <= len(times) else left


def _find_further_ballot(
    situation: Situation, name: str, current: Ballot, later: list[Ballot]
) -> FurtherBallot | None:
    chamber = situation.composition(name)
    first = quotas_of(situation.procedure.rule(name, current.id), chamber)
    last = quotas_of(situation.procedure.rule(name, later[-1].id), chamber)
    if first == last:
        return None
    postponed = [ballot for ballot in later if ballot.gap]
    return FurtherBallot(None if last.at_full_attendance else last.in_favour, len(postponed) == 1)
