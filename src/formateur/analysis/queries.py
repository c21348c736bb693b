"""The entry points: a goal, its leaders, an election, a decision, and what a cabinet breaks."""

from collections.abc import Collection, Iterable
from dataclasses import replace

from formateur.analysis.counts.formulas import DecidedAt
from formateur.analysis.counts.grounding import ground
from formateur.analysis.counts.outcome import Outcome, broken_commitments
from formateur.analysis.election import ElectionOutlook, analyze_election
from formateur.analysis.goals.candidates import (
    Candidate,
    UnnamedCandidate,
    eligible_leaders,
    party_of,
)
from formateur.analysis.goals.members import MemberRange
from formateur.analysis.goals.pending_votes import default_goal
from formateur.analysis.goals.question import Goal, build_question, decision_questions
from formateur.analysis.results import Analysis
from formateur.analysis.routing.route_costs import DEFAULT_COSTS, RouteCosts
from formateur.constitution.decisions import DecisionKind
from formateur.record.model.commitment_terms import Firmness
from formateur.record.situation import Situation, require_situation
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.voting.tally import Action


def analyze(
    situation: Situation,
    goal: Goal | str | None = None,
    *,
    level: Firmness | str = "pledge",
    under: Candidate | None = None,
    costs: RouteCosts = DEFAULT_COSTS,
) -> Analysis | None:
    """Analyse whether a goal can be reached under the rules and commitments of a day, and how.

    Parameters
    ----------
    situation
        A day, from `Polity.on` or `Formation.on`, or the ``after`` of a `Scenario`.
    goal
        ``sitting`` (the next vote); ``government`` (the one being formed); ``successor`` (another
        one, in the present chamber); the id of an office; or ``censure`` (does the government
        survive it?), ``confidence``, ``budget``, ``bill``, ``amendment``, ``veto`` (is it
        overridden?), ``impeachment`` or ``dissolution``.
        The default is the next vote if it is called or on a
        nominee, else the government being formed, else a successor.
    level
        Commitments less firm than this do not count: ``presumed``, ``preference``, ``pledge`` or
        ``red line``. By default pledges and red lines count.
    under
        The id of the person who is to lead the government; ``UnnamedCandidate()`` for somebody
        not yet named. Default: anybody who can. It has no bearing on a decision.
    costs
        How routes are ranked.

    Returns
    -------
    Analysis or None
        Where the next vote is a choice between people, that of whoever wins or comes nearest. For
        a decision with several paths, that of the first path with the best verdict. None if nothing
        is left to decide, or if the rule or the seats are not on record.

    Raises
    ------
    UnknownNameError
        If the goal or the level is none of these, or ``under`` is nobody on record.
    SolverLimitError
        If the solver needs more than a minute. Results are computed at their first use, so the
        attributes of the `Analysis` may raise it too.

    Examples
    --------
    >>> import formateur as fm
    >>> analysis = fm.analyze(fm.load("Israel").on("2020-03-17"))
    >>> str(analysis.verdict), analysis.candidate, analysis.promised
    ('cannot', 'gantz', 61)
    """
    require_situation(situation)
    level = Firmness.parse(level)
    goal = Goal.parse(goal or default_goal(situation))
    if goal.decision:
        return best_path(analyze_paths(situation, goal.decision, level=level, costs=costs))
    question = build_question(situation, goal, level=level, under=under)
    if question is None or not question.has_seats or situation.is_counting:
        return None
    analysis = Analysis.of(question, costs)
    election = analyze_election(analysis) if question.is_sitting else None
    return election.analysis if election else analysis


def analyze_paths(
    situation: Situation,
    kind: DecisionKind,
    *,
    level: Firmness = Firmness.PLEDGE,
    costs: RouteCosts = DEFAULT_COSTS,
) -> tuple[Analysis, ...]:
    """Return the analysis of each path to a decision between elections, the ordinary one first.

    There is none if the constitution has no such vote, or if it is not on record. A path whose
    ``question.has_seats`` is false needs a chamber whose seats are not on record: its verdict means
    nothing.
    """
    questions = decision_questions(situation, kind, level=level)
    return tuple(Analysis.of(question, costs) for question in questions)


def best_path(paths: Iterable[Analysis]) -> Analysis | None:
    """Return the first path with the best verdict; None if none can be counted.

    A path that is open only to some matters does not answer for the decision, and is left out.
    """
    counted = (
        analysis
        for analysis in paths
        if analysis.question.has_seats
        and not (analysis.question.path and analysis.question.path.only_for)
    )
    return min(counted, key=lambda path: (path.is_blocked, not path.is_secured), default=None)


def next_election(
    situation: Situation, *, level: Firmness = Firmness.PLEDGE
) -> ElectionOutlook | None:
    """Return who can win the next vote, ballot after ballot; None if it is no choice of a person.

    Examples
    --------
    Greece elected its president at the fourth ballot, where 151 votes were enough:

    >>> import formateur as fm
    >>> first = next_election(fm.load("greece-2025").on("2025-02-11")).best[0]
    >>> first.candidate, first.min_votes, str(first.verdict)
    ('tasoulas', 160, 'will')
    """
    question = build_question(situation, "sitting", level=level)
    return analyze_election(Analysis.of(question)) if question else None


def analyses_by_leader(situation: Situation) -> dict[Candidate, Analysis]:
    """Return the analysis of a government under each eligible leader, the most promising first.

    A defeated candidate who may stand again is included. If all of them are blocked, the analysis
    for an `UnnamedCandidate` is added.
    """
    question = build_question(situation)
    if question is None or question.leading is None or not question.chooses_cabinet:
        return {}
    anybody = Analysis.of(question)

    def under(leader: Candidate) -> Analysis:
        if leader in anybody.candidates:  # the same model, with other bounds
            return replace(anybody, candidates=(leader,))
        return Analysis.of(build_question(situation, under=leader) or question)

    people = eligible_leaders(situation, question.procedure, question.leading, question.commitments)
    analyses: dict[Candidate, Analysis] = {person: under(person) for person in people}
    order = sorted(
        analyses, key=lambda name: (analyses[name].is_blocked, analyses[name].count.difficulty[:2])
    )
    analyses = {leader: analyses[leader] for leader in order}
    if all(analysis.is_blocked for analysis in analyses.values()):
        analyses[UnnamedCandidate()] = under(UnnamedCandidate())
    return analyses


def violations(
    situation: Situation, cabinet: Collection[str], support: Collection[str] = ()
) -> tuple[ActiveCommitment, ...]:
    """Return the commitments in force that a government of some parties or blocs would break.

    It is led by the party of the present head of government if that is in it, and else by its
    largest party. Commitments about a person or a single vote are not judged.

    Examples
    --------
    >>> import formateur as fm
    >>> broken = violations(fm.load("Germany").on("2025-11-01"), ["cdu", "csu", "afd"])
    >>> sorted({active.commitment.kind for active in broken})
    ['not_relying_on']
    """
    inside = situation.parties_of(cabinet)
    if not inside:
        return ()
    head = party_of(situation, situation.government.head)
    leader = UnnamedCandidate(
        head if head in inside else max(inside, key=situation.composition().seats_of)
    )
    question = build_question(situation, "successor", under=leader)
    if question is None:
        return ()
    voting = {*inside, *situation.parties_of(support)}
    actions: dict[tuple[MemberRange, int, Action], int] = {}
    for members in question.members:
        if members.party in voting:
            actions |= {(members, vote, Action.FOR): members.seats for vote in members.votes}
    outcome = Outcome(
        holders={question.leading or "": leader},
        cabinet=frozenset(inside),
        ballots=frozenset(
            DecidedAt(index, vote.ballots[0]) for index, vote in enumerate(question.votes)
        ),
        actions=actions,
    )
    broken = broken_commitments(ground(question), outcome)
    return tuple(active for key, active in situation.commitments.items() if key in broken)
