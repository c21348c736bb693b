"""The analysis of a question: verdict, positions, shortfall, obstacles, routes and exits.

The definitions are in the manual ("The model"). Each figure is computed at its first use.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import islice

from formateur.analysis.counts.counting import Side, ThresholdCount, VoteCount
from formateur.analysis.counts.effects import Effects
from formateur.analysis.counts.formulas import evaluate
from formateur.analysis.counts.positions import MemberPosition, Position, grounds_of
from formateur.analysis.goals.candidates import Candidate, eligible_leaders
from formateur.analysis.goals.pending_votes import Vote, dissolution_ahead
from formateur.analysis.goals.question import Question, build_question
from formateur.analysis.program.conflicts import conflict_sets, correction_sets, one_conflict_set
from formateur.analysis.program.solver import Solver, Verdict
from formateur.analysis.routing.route_costs import DEFAULT_COSTS, RouteCosts
from formateur.analysis.routing.route_search import RouteSearch
from formateur.analysis.routing.routes import SHOWN, Route, RouteList, swaps_of
from formateur.constitution.decisions import Prohibition
from formateur.constitution.steps import End
from formateur.record.model.commitment_terms import Commitment
from formateur.record.situation import Situation

__all__ = ["Analysis", "Exits", "Verdict"]


@dataclass(frozen=True, slots=True)
class Exits:
    """The two ways in which a deadlock can end without any route being taken.

    Attributes
    ----------
    candidates
        Other people on record who can still win; somebody not yet named always can.
    dissolution
        The end of the procedure at which the chamber is dissolved if every attempt fails, if any.
    no_dissolution
        The article that forbids an early election, if one does.
    """

    candidates: tuple[str, ...]
    dissolution: End | None
    no_dissolution: Prohibition | None


@dataclass(frozen=True, eq=False)
class Analysis:
    """Whether a goal can be reached on a day, what blocks it, and by which routes.

    `analyze` returns it. Start with `verdict`, `shortfall`, `obstacles` and `routes`. Parties,
    people and commitments are given by their ids, and numbers in seats. Each result is computed at
    its first use, and may then raise `SolverLimitError`. The manual's page "The model" has the
    definitions.

    Attributes
    ----------
    question
        The goal, with the votes that must pass and the commitments in force.
    candidates
        The candidates who are considered; ``(None,)`` where nobody is voted on. The positions and
        counts are those for `candidate`, the most promising of them.
    costs
        How routes are ranked.

    Examples
    --------
    The evening before 7 February 2022 in Iraq: too few members will come.

    >>> import formateur as fm
    >>> analysis = fm.analyze(fm.load("iraq-2021").on("2022-02-06"))
    >>> str(analysis.verdict), analysis.threshold.required, analysis.threshold.at_best
    ('cannot', 220, 175)
    >>> analysis.obstacles
    ('sadrist-boycott', 'siyada-boycott', 'kdp-boycott')
    >>> [route.broken for route in analysis.routes]
    [('siyada-boycott',), ('sadrist-boycott',), ('quorum-220',)]
    """

    question: Question
    candidates: tuple[Candidate | None, ...]
    costs: RouteCosts = field(default=DEFAULT_COSTS, repr=False)

    @classmethod
    def of(cls, question: Question, costs: RouteCosts = DEFAULT_COSTS) -> Analysis:
        """Return the analysis of a question under any of its candidates."""
        return cls(question, question.candidates.get(question.office or "", (None,)), costs)

    @property
    def situation(self) -> Situation:
        """The situation that is analysed."""
        return self.question.situation

    @cached_property
    def _solver(self) -> Solver:
        return Solver.of(self.question)

    # --- the verdict ------------------------------------------------------------------------------

    @cached_property
    def candidate(self) -> Candidate | None:
        """The candidate with the best verdict, then the smallest shortfall; the first of equals.

        It is a person's id, an `UnnamedCandidate` of some party, or None where nobody is voted on.
        """
        return _most_promising(self._solver, self.candidates)

    @cached_property
    def verdict(self) -> Verdict:
        """Whether the goal is reached if every commitment is kept; it compares equal to its text.

        ``"cannot"``: the commitments and the rules exclude it. ``"can"``: it needs members who are
        undeclared. ``"will"``: the promises are enough. ``"on paper"``: they are, but the ballot
        is secret.
        """
        verdict = self._solver.verdict(self.candidate)
        is_hidden = verdict is Verdict.WILL and self.is_secret and not self._needs_only_presence
        return Verdict.ON_PAPER if is_hidden else verdict

    @property
    def is_blocked(self) -> bool:
        """True if the goal cannot be reached while every commitment is kept."""
        return self.verdict is Verdict.CANNOT

    @property
    def is_secured(self) -> bool:
        """True if the goal is reached when every commitment is kept, whatever the others do."""
        return self.verdict in (Verdict.WILL, Verdict.ON_PAPER)

    @property
    def is_secret(self) -> bool:
        """True if the goal is the next sitting, and its ballot is secret."""
        element = self.question.procedure.elements.get(self.question.votes[0].step)
        return self.question.is_sitting and element is not None and element.secret

    @property
    def is_winner_undecided(self) -> bool:
        """True if the sitting is sure to elect somebody by plurality, but it is open whom."""
        return self.is_secured and self._needs_only_presence

    @property
    def _needs_only_presence(self) -> bool:
        return self.question.is_sitting and self.count.condition.needs_only_presence

    # --- the count --------------------------------------------------------------------------------

    @property
    def counts(self) -> tuple[VoteCount, ...]:
        """The count of each vote in ``question.votes``, at the ballot that is easiest to win."""
        return self._solver.counts(self.candidate)

    @cached_property
    def count(self) -> VoteCount:
        """The count of the *hardest* vote, that furthest from passing; the last of equals."""
        return max(reversed(self.counts), key=lambda count: count.difficulty)

    @property
    def vote(self) -> Vote:
        """The hardest vote: its step, its ballots, and the office that it fills."""
        return self.question.votes[self.count.vote]

    @property
    def threshold(self) -> ThresholdCount | None:
        """The quorum or majority that decides the hardest vote; None if it has neither."""
        return self.count.decisive

    @property
    def positions(self) -> tuple[MemberPosition, ...]:
        """The position of all members at the hardest vote, sorted by party id.

        A party has several entries if different commitments bind its members.
        """
        return self.count.positions

    @property
    def shortfall(self) -> int | None:
        """The fewest further members whose vote or presence passes the hardest vote.

        It is counted from what is promised, with the undeclared doing their worst; equation (5) of
        the manual. Whether these members can be won is for `verdict` to say. None if not even all
        members could pass it.
        """
        return self.count.shortfall

    @property
    def promised(self) -> int:
        """How many members have promised what `threshold` counts: their vote, or their presence."""
        threshold = self.threshold
        return threshold.seats_on(Side.PROMISED) if threshold else self.count.seats(Position.FOR)

    @property
    def undeclared(self) -> int:
        """How many members are undeclared; for a quorum, how many may or may not attend."""
        threshold = self.threshold
        if threshold and threshold.counts in ("present", "voting", "cast"):
            return threshold.seats_on(Side.UNDECLARED)
        group = threshold.requirement.group if threshold else None
        return self.count.seats(Position.UNDECLARED, group=group)

    # --- what blocks it ---------------------------------------------------------------------------

    @cached_property
    def obstacles(self) -> tuple[str, ...]:
        """The ids of the commitments that block the goal; none unless it is blocked.

        If too few members are free, these are the refusals and boycotts, of the largest parties
        first. If willing parties are kept apart, they are the allies' refusals to rely on them.
        Otherwise they are one minimal set that cannot all be kept if `candidate` is to win.
        """
        if not self.is_blocked:
            return ()
        if self.threshold and not self.count.is_within_reach:
            grounds = grounds_of(self.count.refusing)
            return tuple(dict.fromkeys(active.commitment.id for active in grounds))
        if self.vetoes:
            return self.vetoes
        model = self._solver.model
        return self._solver.cached(
            ("conflict", self.candidate),
            lambda: one_conflict_set(model, model.restrict_winner([self.candidate])),
        )

    @cached_property
    def vetoes(self) -> tuple[str, ...]:
        """The ids of supporters' refusals to rely on a party that would vote for it or abstain."""
        return _find_vetoes(self._solver.effects, self.count)

    @cached_property
    def correction_sets(self) -> tuple[frozenset[str], ...]:
        """Every minimal set of commitments, customs and rules whose removal unblocks the goal.

        They are sets of ids, sorted by size and then alphabetically; none unless it is blocked.

        Raises
        ------
        SolverLimitError
            If there are more than 500.

        References
        ----------
        Liffiton and Sakallah (2008), J. Automated Reasoning 40(1); equation (16) of the manual.
        """
        if not self.is_blocked:
            return ()
        model = self._solver.model
        return self._solver.cached(
            ("corrections", self.candidates),
            lambda: correction_sets(model, model.restrict_winner(self.candidates)),
        )

    @cached_property
    def conflict_sets(self) -> tuple[frozenset[str], ...]:
        """Every minimal set of commitments, customs and rules that together block the goal.

        They are the minimal hitting sets of `correction_sets`, and are sorted in the same way.

        Raises
        ------
        SolverLimitError
            If there are more than 2,000, or too many correction sets.

        References
        ----------
        Reiter (1987), Artificial Intelligence 32(1).
        """
        return conflict_sets(self.correction_sets)

    @cached_property
    def inferred_authors(self) -> tuple[str, ...]:
        """The authors of inferred (not stated) commitments, if the verdict depends on these."""
        inferred = _decisive_inferences(self)
        return tuple(dict.fromkeys(author for commitment in inferred for author in commitment.by))

    # --- what would reach it ----------------------------------------------------------------------

    @cached_property
    def routes(self) -> tuple[Route, ...]:
        """Up to three routes to the goal, the cheapest first; `find_routes` gives more."""
        return self.find_routes().routes

    def find_routes(
        self,
        limit: int = SHOWN,
        *,
        having: Collection[str] = (),
        without: Collection[str] = (),
    ) -> RouteList:
        """Return the routes to the goal, the cheapest first.

        Those that cost far more than the first are left out; see `RouteCosts`.

        Parameters
        ----------
        limit
            The most routes to return.
        having, without
            Lists of ids of parties or blocs that must vote in favour, or must give no support.

        Returns
        -------
        RouteList
            Its ``routes``, and ``is_complete``, which is False if the search stopped at its limit.

        Raises
        ------
        UnknownNameError
            If a party or bloc has no seat at the votes.
        SolverLimitError
            If HiGHS reaches its time limit.

        Examples
        --------
        >>> import formateur as fm
        >>> analysis = fm.analyze(fm.load("Germany").on("2025-02-24"))
        >>> analysis.find_routes(having=["gruene"]).routes[0].supporters
        {'cdu': 164, 'spd': 120, 'gruene': 85, 'csu': 44}
        """
        search = RouteSearch(
            self.question, self.candidates, self.costs, tuple(having), tuple(without)
        )
        found: list[Route] = []
        for route in islice(search.routes(), limit + 1):
            first = found[0] if found else route
            margin = self.costs.margin if first.broken else self.costs.free_margin
            is_new_person = isinstance(route.leader, str) and route.leader != first.leader
            if route.cost <= first.cost + margin or is_new_person:
                found.append(route)
        routes = [replace(route, swaps=swaps_of(route, found)) for route in found[:limit]]
        return RouteList(tuple(routes), is_complete=len(found) <= limit)

    @property
    def shunned_parties(self) -> tuple[str, ...]:
        """For a decision that the government wants, the parties that it will not rely on."""
        refusals = refusals_to_rely(self.question)
        return tuple(sorted(refusals, key=lambda party: (-len(refusals[party]), party)))

    @cached_property
    def exits(self) -> Exits:
        """How a deadlock could end without any route: by another candidate, or a new election."""
        return _find_exits(self.question, self.routes)


def refusals_to_rely(question: Question) -> dict[str, list[str]]:
    """Return, for a decision that the cabinet wants, the ids of its refusals to rely on each party.

    Nobody can stop a party from voting, so they change no verdict.
    """
    situation = question.situation
    is_wanted = question.is_on_sitting_government and question.votes[0].government_side == "for"
    if not is_wanted or (successor := build_question(situation, "successor")) is None:
        return {}
    refusals: dict[str, list[str]] = {}
    for separation in Solver.of(successor).effects.separations:
        sides = {situation.side_of(members.party) for members in separation.members}
        if separation.in_force is True and "cabinet" in sides:
            for party in dict.fromkeys(members.party for members in separation.others):
                if not situation.side_of(party):
                    refusals.setdefault(party, []).append(separation.source)
    return refusals


def _most_promising(solver: Solver, candidates: Sequence[Candidate | None]) -> Candidate | None:
    if len(candidates) == 1:
        return candidates[0]

    def difficulty(candidate: Candidate | None) -> tuple[float, ...]:
        return max(count.difficulty for count in solver.counts(candidate))

    nearest_first = sorted(candidates, key=difficulty)
    feasible: list[Candidate | None] = []
    for candidate in nearest_first:
        is_short = any(count.shortfall != 0 for count in solver.counts(candidate))
        if feasible and is_short:
            break
        if solver.verdict(candidate) is Verdict.WILL:
            return candidate
        if solver.verdict(candidate) is Verdict.CAN:
            feasible.append(candidate)
    return (feasible or nearest_first)[0]


def _find_vetoes(effects: Effects, count: VoteCount) -> tuple[str, ...]:
    valuation = effects.valuation(count.holders)
    kinds = {position.members: position.kind for position in count.positions}
    return tuple(
        separation.source
        for separation in effects.separations
        if evaluate(separation.in_force, valuation)
        and Position.FOR in map(kinds.get, separation.members)
        and {Position.FOR, Position.ABSTAINS} & {*map(kinds.get, separation.others)}
    )


def _decisive_inferences(analysis: Analysis) -> list[Commitment]:
    """Return the inferred commitments, if the verdict would be another without them."""
    inferred = [item for item in analysis.question.commitments if item.basis == "inferred"]
    if not inferred:
        return []
    stated = replace(analysis, question=analysis.question.without(inferred))
    return [] if stated.verdict is analysis.verdict else inferred


def _find_exits(question: Question, routes: Iterable[Route]) -> Exits:
    situation = question.situation
    procedure, office = question.procedure, question.office or ""
    leaders = {route.leader for route in routes}
    people: Iterable[Candidate] = question.candidates.get(office, ())
    if question.chooses_cabinet and question.goal.kind != "successor":
        people = eligible_leaders(situation, procedure, office, question.commitments)
    return Exits(
        tuple(person for person in people if isinstance(person, str) and person not in leaders),
        dissolution_ahead(situation, procedure, situation.stage or question.votes[0].step),
        procedure.no_dissolution,
    )
