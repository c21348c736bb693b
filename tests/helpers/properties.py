"""Properties of every analysis: `PYTHONPATH=tests python -m helpers.properties` checks them on the whole library.

A property is a function whose docstring states it. It returns True if it holds for a situation and a
goal, False or a description if it is broken, and None if it does not apply.
"""

import argparse
import sys
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cached_property, partial
from random import Random
from typing import Any
from unittest.mock import patch

import formateur as fm
from formateur.analysis import integer_program
from formateur.analysis.combinations import Combination
from formateur.analysis.counts import positions
from formateur.analysis.counts.positions import Basis, Position
from formateur.analysis.election import SURE
from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.goals.question import build_question, decision_questions
from formateur.analysis.program.solver import Solver
from formateur.analysis.queries import next_election
from formateur.analysis.results import Analysis, Verdict
from formateur.analysis.routing.routes import Route
from formateur.record.events import Act, Election, HeldBallot
from formateur.record.model.commitments import commitment
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.report.parts.combination_table import CombinationRow
from formateur.storage.files import load_period
from helpers.formations import random_situation

WHILE_FORMING = ("government", "sitting")
IN_OFFICE = ("sitting", "successor", "censure", "budget", "bill", "veto")
SHOWN = 5  # breaches of each property that are printed


@dataclass(frozen=True, eq=False)
class Subject:
    """What a property is checked on; ``seed`` decides all that is left to chance."""

    situation: Situation
    goal: str
    seed: object

    @cached_property
    def analysis(self) -> Analysis | None:
        """The analysis that a reader gets."""
        return fm.analyze(self.situation, self.goal)

    def anew(self, situation: Situation | None = None) -> Analysis | None:
        """Analyse this situation or another, without any result that has been kept."""
        situation = situation or self.situation
        situation.period.answers.clear()
        return fm.analyze(situation, self.goal)

    def rng(self, prop: str) -> Random:
        """Return chance, the same for a property wherever it is checked."""
        return Random(f"{self.seed} {self.goal} {prop}")


Property = Callable[[Subject], bool | str | None]


def _analyze_any_candidate(situation: Situation, goal: str = "government") -> Analysis | None:
    """Analyse a goal; of an election, whether it elects anybody."""
    question = build_question(situation, goal)
    return Analysis.of(question) if question and question.has_seats else None


def _prospect(analysis: Analysis | None) -> int:
    return 2 if analysis is None or analysis.is_secured else 0 if analysis.is_blocked else 1


# --- nothing arbitrary ----------------------------------------------------------------------------


def order(subject: Subject) -> bool | str | None:
    """The order of the parties and of their commitments changes nothing."""
    if subject.analysis is None:
        return None
    situation = subject.situation
    expected = _figures(subject.analysis)
    turned = replace(
        situation,
        parties=_reversed(situation.parties),
        seats=_reversed(situation.seats),
        commitments=_reversed(situation.commitments),
    )
    return _difference(expected, _figures(subject.anew(turned)))


def solver(subject: Subject) -> bool | str | None:
    """The order of the variables, and the solver's seed and presolve, change nothing."""
    if subject.analysis is None:
        return None
    expected, rng = _figures(subject.analysis), subject.rng("solver")
    options = {"random_seed": rng.randrange(1, 1_000), "presolve": rng.choice(["on", "off"])}
    shuffled = partial(_solve_shuffled, integer_program._solve, rng)  # noqa: SLF001
    with (
        patch.dict(integer_program.HIGHS_OPTIONS, options),
        patch.object(integer_program, "_solve", shuffled),
    ):
        figures = _figures(subject.anew())
    subject.situation.period.answers.clear()
    return _difference(expected, figures)


def presumption(subject: Subject) -> bool | None:
    """Presumed opposition changes no verdict and no shortfall."""
    analysis = subject.analysis
    if analysis is None or all(held.basis is not Basis.PRESUMED for held in analysis.positions):
        return None
    expected = analysis.verdict, analysis.shortfall
    with patch.object(positions, "_tests_sitting_cabinet", return_value=False):
        plain = subject.anew()
        holds = plain is not None and (plain.verdict, plain.shortfall) == expected
    subject.situation.period.answers.clear()
    return holds


def time_limit(subject: Subject) -> bool | None:
    """A search that reaches its time limit is "not known", and never another verdict."""
    if subject.analysis is None:
        return None
    expected = subject.analysis.verdict
    with patch.object(integer_program, "TIME_LIMIT_SECONDS", 0.0):
        try:
            hurried = subject.anew()
            verdict = hurried and hurried.verdict
        except fm.SolverLimitError as error:
            return str(error).startswith("not known")
    return verdict is expected


# --- routes ---------------------------------------------------------------------------------------


def route_applied(subject: Subject) -> bool | str | None:
    """Every route and swap, once assumed, succeeds under its leader with the votes it promises."""
    routes = subject.analysis.routes if subject.analysis else ()
    routes += tuple(swap.route for route in routes for swap in route.swaps)
    return _check_routes(subject, routes, lambda route: fm.assume(subject.situation, route))


def route_as_data(subject: Subject) -> bool | str | None:
    """So do the sentences of its JSON, without the commitments that it lifts."""
    analysis, situation = subject.analysis, subject.situation
    if analysis is None:
        return None

    def scenario(route: Route) -> fm.Scenario:
        item = CombinationRow(Combination.of_route(route, analysis)).item()
        return fm.assume(situation, *item.assumes, without=item.lifts)

    return _check_routes(
        subject, [route for route in analysis.routes if route.assumptions], scenario
    )


def describe_route(route: Route, analysis: Analysis) -> str:
    """Return a route in one line."""
    return CombinationRow(Combination.of_route(route, analysis)).summary


def _check_routes(
    subject: Subject, routes: Iterable[Route], scenario: Callable[[Route], fm.Scenario]
) -> bool | str | None:
    holds = None
    for route in routes:
        after = _reanalyze(route, scenario(route).after)
        count = after and next(count for count in after.counts if count.vote == route.vote)
        is_on_votes = count and not count.condition.needs_only_presence
        votes = count.seats(Position.FOR) if count and is_on_votes else route.votes_for
        if after is None or not after.is_secured or votes < route.votes_for:
            line = describe_route(route, subject.analysis)
            return f"{after and after.verdict} with {votes} votes: {line}"
        holds = True
    return holds


def _reanalyze(route: Route, situation: Situation) -> Analysis | None:
    """Put the question of a route, under its leader, in another situation."""
    original = route.model.question
    if original.goal.decision:
        paths = decision_questions(situation, original.goal.decision)
        return Analysis.of(next(question for question in paths if question.path == original.path))
    under = route.leader if original.chooses_cabinet and not original.contest else None
    question = build_question(situation, original.goal, under=under)
    if question is None:
        return None
    analysis = Analysis.of(question.for_contest(original.contest) if original.contest else question)
    is_standing = route.leader in analysis.candidates
    return replace(analysis, candidates=(route.leader,)) if is_standing else analysis


# --- verdicts -------------------------------------------------------------------------------------


def one_winner(subject: Subject) -> bool | None:
    """Two candidates are never both sure to win a ballot, and no vote is promised twice."""
    election = next_election(subject.situation) if subject.goal == "sitting" else None
    if election is None or not election.best[0].analysis.question.listed_rivals:
        return None
    seated = sum(election.any_winner.count.composition.parties.values())
    return all(
        sum(prospect.verdict in SURE for prospect in ballot) <= 1
        and sum(prospect.min_votes for prospect in ballot if prospect.is_qualified) <= seated
        for ballot in election.ballots
    )


def refusal(subject: Subject) -> bool | None:
    """A refusal makes nothing easier, except the defeat of a rival."""
    before = _analyze_any_candidate(subject.situation, subject.goal)
    thresholds = (
        [threshold for count in before.counts for threshold in count.thresholds] if before else []
    )
    if before is None or any(threshold.requirement.rivals for threshold in thresholds):
        return None
    kinds = ("refuses", "never_with", "not_relying_on", "opposition")
    after = with_commitment(subject.situation, subject.rng("refusal"), kinds)
    return _prospect(_analyze_any_candidate(after, subject.goal)) <= _prospect(before)


def promise(subject: Subject) -> bool | None:
    """A promise makes nothing harder."""
    before = _analyze_any_candidate(subject.situation, subject.goal)
    if before is None:
        return None
    after = with_commitment(subject.situation, subject.rng("promise"), ("attends", "tolerates"))
    return _prospect(_analyze_any_candidate(after, subject.goal)) >= _prospect(before)


def acting_as_one(subject: Subject) -> bool | None:
    """Two parties that act as one can do what one party can."""
    before = _analyze_any_candidate(subject.situation, subject.goal)
    if before is None or subject.situation.state.government_since:
        return None
    halved = split_party(subject.situation, subject.rng("acting as one"))
    after = halved and _analyze_any_candidate(halved, subject.goal)
    return after and (before.is_blocked or not after.is_blocked)


def one_verdict(subject: Subject) -> bool | None:
    """Brief and why give one verdict on a sitting that is called, with the same numbers."""
    if subject.goal != "sitting" or called_vote(subject.situation) is None:
        return None
    answer = fm.brief(subject.situation).answer
    if answer.goal != "sitting":  # the vote is a formality, and the brief looks past it
        return None
    return answer == fm.why(subject.situation, "sitting").answer


def barred(subject: Subject) -> bool | None:
    """Nobody who is barred is the only candidate."""
    if subject.analysis is None or subject.goal != "government":
        return None
    # A bar keeps nobody out of what they have.
    chosen_already = set(subject.situation.state.holders.values())
    candidates = {
        who
        for nominees in subject.analysis.question.candidates.values()
        for who in nominees
        if isinstance(who, str)
    }
    open_candidates = sorted(candidates - chosen_already)
    if not open_candidates:
        return None
    who = subject.rng("barred").choice(open_candidates)
    ruled = replace(
        subject.situation,
        barred={**subject.situation.barred, (who, ""): subject.situation.entries[-1]},
    )
    analysis = _analyze_any_candidate(ruled)
    return analysis is None or (who,) not in analysis.question.candidates.values()


def invested(subject: Subject) -> bool | None:
    """The day after, the head of government is the one who was invested."""
    situation = subject.situation
    who = recorded_head(situation)
    if (
        subject.goal != "government"
        or who is None
        or situation.state.government_since != situation.day
    ):
        return None
    tomorrow: Situation = situation.on(situation.day + timedelta(days=1))
    return tomorrow.government.head == who


def known(subject: Subject) -> bool | None:
    """What happened is known on its day, unless the record says that it was secret."""
    situation = subject.situation
    today = [
        entry
        for entry in situation.period.entries
        if entry.day == situation.day and entry.event.known is None
    ]
    return (
        all(entry in situation.entries for entry in today)
        if today and subject.goal == "government"
        else None
    )


# --- conflicts and corrections --------------------------------------------------------------------


def dual(subject: Subject) -> bool | None:
    """Conflict sets and correction sets are each other's minimal hitting sets."""
    corrections, conflicts = _corrections_and_conflicts(subject)
    return (
        _are_minimal_hitting_sets(corrections, conflicts)
        and _are_minimal_hitting_sets(conflicts, corrections)
        if corrections
        else None
    )


def minimal(subject: Subject) -> bool | None:
    """A correction set opens the goal and a conflict set blocks it, and no proper subset does."""
    corrections, conflicts = _corrections_and_conflicts(subject)
    if subject.analysis is None or not corrections:
        return None
    rng, model = subject.rng("minimal"), Solver.of(subject.analysis.question).model
    correction, conflict = rng.choice(corrections), rng.choice(conflicts)
    smaller = [ids - {rng.choice(sorted(ids))} for ids in (correction, conflict)]
    leaders, everything = model.restrict_winner(subject.analysis.candidates), {*model.broken}
    is_feasible = [
        model.solve(0, model.keep_all_except(broken) + leaders) is not None
        for broken in (correction, everything - smaller[1], smaller[0], everything - conflict)
    ]
    return is_feasible == [True, True, False, False]


def no_obstacle(subject: Subject) -> bool | None:
    """A goal has a route that breaks nothing exactly if it is not blocked."""
    if (analysis := subject.analysis) is None:
        return None
    model = Solver.of(analysis.question).model
    solution = model.solve(0, model.keep_all_except() + model.restrict_winner(analysis.candidates))
    return (solution is None) == (analysis.verdict is Verdict.CANNOT)


def _corrections_and_conflicts(subject: Subject) -> tuple[list[frozenset[str]], ...]:
    with suppress(fm.SolverLimitError):  # there are too many to list
        if analysis := subject.analysis:
            return [*analysis.correction_sets], [*analysis.conflict_sets]
    return [], []


PROPERTIES: tuple[Property, ...] = (
    route_applied,
    route_as_data,
    one_winner,
    refusal,
    promise,
    acting_as_one,
    one_verdict,
    barred,
    invested,
    known,
    dual,
    minimal,
    no_obstacle,
    order,
    solver,
    presumption,
    time_limit,
)


# --- what the properties are checked with ---------------------------------------------------------


def with_commitment(situation: Situation, rng: Random, kinds: tuple[str, ...]) -> Situation:
    """The same situation once somebody has made one more commitment."""
    parties = [key for key in situation.parties if situation.seats_of(key)]
    votes = [name for name, step in situation.procedure.steps.items() if step.kind == "ballots"]
    author, other = rng.choice([*parties, *situation.blocs]), rng.choice(parties)
    person = rng.choice(list(situation.period.people) or ["nobody"])
    offices = [{}, *({"office": office} for office in situation.procedure.offices)]
    kind = rng.choice([key for key in kinds if votes or key != "attends"])
    about: Mapping[str, Any] = {
        "refuses": {"of": other, **rng.choice(offices)},
        "tolerates": {"candidate": person, **rng.choice(offices)},
        "never_with": other,
        "not_relying_on": other,
        "opposition": rng.choice(["against", "free"]),
        "attends": rng.choice(votes or [""]),
    }
    depth = {"depth": rng.choice(["vote", "support", "quorum"])} if kind == "refuses" else {}
    return _add_commitment(situation, {"id": "new", "by": author, kind: about[kind], **depth})


def _add_commitment(situation: Situation, terms: Mapping[str, Any]) -> Situation:
    added = commitment(terms)
    return replace(
        situation,
        commitments={
            **situation.commitments,
            added.id: ActiveCommitment(added, situation.period.entries[0]),
        },
    )


def split_party(situation: Situation, rng: Random) -> Situation | None:
    """Cut a party in two that act as one, and have both said what it has said; None if no party can be cut plainly."""
    commitments = {ref: active.commitment for ref, active in situation.commitments.items()}
    plain = not situation.blocs and not any(
        active.except_ or active.members or active.kind == "together"
        for active in commitments.values()
    )
    in_cabinet = {
        terms
        for entry in situation.entries
        if isinstance(entry.what, Act)
        for terms in entry.what.cabinet
    }
    able = [
        party
        for party, spec in situation.parties.items()
        if party not in in_cabinet
        and not spec.independents
        and list(situation.seats.get(party, {})) == [""]
        and situation.seats_of(party) > 1
    ]
    if not plain or not able or _asks_for_the_largest(situation):
        return None
    old = rng.choice(able)
    both = {
        f"{ref}-half": replace(
            situation.commitments[ref],
            commitment=terms.model_copy(update={"id": f"{ref}-half", "by": ("half",)}),
        )
        for ref, terms in commitments.items()
        if old in terms.by
    }
    halved = replace(
        situation,
        parties={**situation.parties, "half": situation.parties[old]},
        seats={**situation.seats, old: {"": situation.seats_of(old) - 1}, "half": {"": 1}},
        commitments={**situation.commitments, **both},
    )
    return _add_commitment(
        halved, {"id": "as-one", "by": old, "together": [old, "half"], "firmness": "red line"}
    )


def _asks_for_the_largest(situation: Situation) -> bool:
    """True if the law counts the size of parties: there two are not one."""
    acts = [step for step in situation.procedure.steps.values() if step.kind == "act"]
    return any("largest" in str(mandate.whom) for act in acts for mandate in (act, *act.mandates))


def recorded_head(situation: Situation) -> str | None:
    """Whom the record itself has as the new head of government: the last who was charged, proposed or elected."""
    head, leading = None, situation.procedure.leading_office
    for entry in situation.entries:
        what = entry.what
        if isinstance(what, Election):
            head = None
        if isinstance(what, Act) and what.whom:
            head = what.whom
        if isinstance(what, HeldBallot) and what.outcome == "passed" and not entry.annulled:
            step = situation.procedure.steps.get(what.step)
            if step and step.fills in (None, leading):
                head = what.elected or what.candidate or head
    return head


def _are_minimal_hitting_sets(sets: list[frozenset[str]], others: list[frozenset[str]]) -> bool:
    """True if each set meets all the others, and would not without any one of its elements."""
    return all(
        all(ids & other for other in others)
        and all(any(not (ids - {ref}) & other for other in others) for ref in ids)
        for ids in sets
    )


def _reversed(mapping: Mapping[str, Any]) -> dict[str, Any]:
    return dict(reversed(mapping.items()))


def _figures(analysis: Analysis | None) -> dict[str, object]:
    """Return all that a reader sees."""
    if analysis is None:
        return {}
    rows = [CombinationRow(Combination.of_route(route, analysis)) for route in analysis.routes]
    return {
        "verdict": analysis.verdict,
        "candidate": analysis.candidate,
        "figures": (analysis.shortfall, analysis.promised, analysis.undeclared),
        "positions": {(held.party, held.seats, held.kind) for held in analysis.positions},
        "obstacles": analysis.obstacles,
        "routes": [[*map(str, row.item().sentences)] for row in rows],
        "votes": [(route.broken, route.supporters, route.tolerating) for route in analysis.routes],
    }


def _difference(expected: Mapping[str, object], figures: Mapping[str, object]) -> bool | str:
    differing = (key for key in expected if figures.get(key) != expected[key])
    return next((f"{expected[key]} or {figures.get(key)}" for key in differing), True)


def _solve_shuffled(
    solve: Callable[..., Any], rng: Random, *program: Any, is_relaxed: bool
) -> list[float] | None:
    """Solve a program with its variables in a random order."""
    *columns, rows = program
    old_indices = rng.sample(range(len(columns[0])), len(columns[0]))
    new_index = {old: new for new, old in enumerate(old_indices)}
    solution = solve(
        *([column[old] for old in old_indices] for column in columns),
        replace(rows, indices=[new_index[old] for old in rows.indices]),
        is_relaxed=is_relaxed,
    )
    return solution and [solution[new_index[old]] for old in range(len(old_indices))]


# --- what they are checked on ---------------------------------------------------------------------

Results = list[tuple[str, str | None]]  # for each property that applied, its name and any breach


def check(situation: Situation, seed: str, properties: Iterable[Property] = PROPERTIES) -> Results:
    """Check some properties on every goal of a situation."""
    results: Results = []
    for goal in IN_OFFICE if situation.state.government_since else WHILE_FORMING:
        subject = Subject(situation, goal, seed)
        for prop in properties:
            try:
                holds = prop(subject)
            except Exception as error:  # noqa: BLE001 - whatever it is, the property does not hold
                holds = f"{type(error).__name__}: {error}"
            if holds is not None:
                breach = None if holds is True else f"{prop.__name__}, {seed}, {goal}: {holds}"
                results.append((prop.__name__, breach))
    return results


def event_days(formation: fm.Formation) -> list[date]:
    """Return the days of a formation on which something happened."""
    return sorted({entry.day for entry in formation.entries if entry.day >= formation.begins})


def check_library(properties: list[Property], limit: int | None, name: str) -> Results:
    """Check properties on the days of a formation of the library: all, or a sample."""
    formation = load_period(name)
    sample = Random(name).sample(event_days(formation), len(event_days(formation)))[:limit]
    return [
        result for day in sample for result in check(formation.on(day), f"{name} {day}", properties)
    ]


def check_random(properties: list[Property], seed: int) -> Results:
    """Check properties on a random formation."""
    return check(random_situation(seed), f"formation {seed}", properties)


def report(source: str, batches: Iterator[Results]) -> int:
    """Print how often each property was checked and broken, and return the number of breaches."""
    checked, broken = Counter[str](), defaultdict[str, list[str]](list)
    for prop, breach in (result for results in batches for result in results):
        checked[prop] += 1
        broken[prop] += [breach] if breach else []
    for prop in (prop for prop in PROPERTIES if checked[prop.__name__]):
        breaches = broken[prop.__name__]
        line = f"{source}: {len(breaches)} of {checked[prop.__name__]} broken: {prop.__doc__}"
        print(line, *breaches[:SHOWN], sep="\n    ", flush=True)  # noqa: T201
    return sum(map(len, broken.values()))


def main() -> int:
    """Check the properties on every day of the library, and on random formations."""
    parser = argparse.ArgumentParser(description=main.__doc__)
    parser.add_argument(
        "--library", nargs="*", default=fm.library_formations(), help="default: all"
    )
    parser.add_argument("--days", type=int, help="at most so many of each; default: all")
    parser.add_argument("--formations", type=int, default=5_000, help="how many; default 5,000")
    parser.add_argument("--first", type=int, default=0, help="the first seed; default 0")
    parser.add_argument("--properties", nargs="*", default=[""], help="those whose names begin so")
    parser.add_argument("--processes", type=int, help="default: one for each processor")
    options = parser.parse_args()
    properties = [
        prop for prop in PROPERTIES if prop.__name__.startswith(tuple(options.properties))
    ]
    seeds = range(options.first, options.first + options.formations)
    with ProcessPoolExecutor(options.processes) as pool:
        in_library = pool.map(partial(check_library, properties, options.days), options.library)
        at_random = pool.map(partial(check_random, properties), seeds, chunksize=20)
        return 1 if report("library", in_library) + report("random", at_random) else 0


if __name__ == "__main__":
    sys.exit(main())
