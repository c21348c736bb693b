"""Measure how often the first route out of a deadlock is the one that history took.

    python benchmarks/accuracy/score_routes.py [FORMATION ...]

For each formation and goal, up to four evenings with the verdict "cannot" are picked, evenly spread
over those that differ. A set of commitments counts as *taken* if the outcome contradicts every one
of them; that is judged here, without ``analysis``. Only evenings on which some but not all minimal
correction sets were taken can tell a good ranking from a bad one, so only these are scored. The
costs of routes were chosen with these evenings in view: the figures are not out of sample.
The 38 evenings of ``scored_cases.csv`` are fixed; any others are reported apart.

``benchmarks/accuracy/formation_outcomes.csv`` has the outcomes, which are model-labelled:

formation, day
    The formation, and the day on which it was decided.
office, winner
    Who won which office; no office means the head of government. No winner means that the attempt
    ended without one, usually in a new election.
cabinet, for, abstained, attended
    The parties or blocs that joined the cabinet, voted for it or supported it from outside, let it
    through, or only helped to make the quorum. A party that split stands where most of it did.
sources
    The ids of the record's sources that the row rests on.
unchecked
    The columns or parties that these sources do not confirm.
"""

import argparse
import csv
from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import islice
from pathlib import Path

import numpy as np
from scored_cases import Case, fixed_cases

import formateur as fm
from formateur.analysis.coalition_table import CoalitionTable
from formateur.analysis.timeline import timeline_days
from formateur.record.model.commitment_terms import Candidacy, Commitment, Fact, Holding
from formateur.storage.files import load_formation

OUTCOMES = Path(__file__).parent / "formation_outcomes.csv"
GOALS = ("government", "sitting")
EVENINGS_PER_GOAL = 4
RESAMPLES = 4000


@dataclass(frozen=True)
class Outcome:
    """One row of the table of outcomes, with blocs replaced by their parties on that day."""

    day: date
    office: str | None
    winner: str | None
    winner_party: str | None
    cabinet: frozenset[str]
    in_favour: frozenset[str]  # includes the cabinet
    helping: frozenset[str]  # also includes those who abstained
    present: frozenset[str]  # also includes those who only attended
    seated: frozenset[str]


@dataclass(frozen=True)
class RankedRoute:
    """The ids of the commitments that a route breaks, and who would win by it, if that is known."""

    broken: frozenset[str]
    leader: object  # a person's id, an unnamed candidate with a ``party``, or None


@dataclass(frozen=True)
class Evening:
    """A blocked evening on which history took some but not all of the minimal correction sets."""

    situation: fm.Situation
    goal: str
    outcome: Outcome
    broken: frozenset[str]
    routes: tuple[RankedRoute, ...]

    @property
    def case(self) -> Case:
        """Its formation, day and goal."""
        return Case(self.situation.period.id, str(self.situation.day), self.goal)

    def rank(self, *, same_leader: bool = False) -> int | None:
        """Return the place, from 1, of the first route that history took; None if it took none."""
        for place, route in enumerate(self.routes, 1):
            is_taken = route.broken and route.broken <= self.broken
            if is_taken and (not same_leader or self.is_winner(route.leader)):
                return place
        return None

    def is_winner(self, leader: object) -> bool:
        """Return whether a route's leader, a person or a party's unnamed candidate, won."""
        if leader is None or isinstance(leader, str):
            return leader == self.outcome.winner
        return leader.party == self.outcome.winner_party


def ranked_routes(situation: fm.Situation, goal: str) -> tuple[RankedRoute, ...]:
    """Return the first three computed routes of the table, options aside."""
    rows = islice(CoalitionTable(fm.assess(situation, goal).analysis).routes(), 3)
    return tuple(RankedRoute(frozenset(row.broken), row.leader) for row in rows)


def read_outcomes(path: Path = OUTCOMES) -> dict[str, list[dict[str, str]]]:
    """Return the rows of the table of outcomes by formation, earliest first."""
    rows = defaultdict(list)
    with path.open(encoding="utf-8", newline="") as file:
        for row in sorted(csv.DictReader(file), key=lambda row: (row["formation"], row["day"])):
            rows[row["formation"]].append(row)
    return dict(rows)


def parse_outcome(formation: fm.Formation, row: dict[str, str]) -> Outcome:
    """Return the outcome that a row states; raise ``ValueError`` for an unknown id."""
    day = date.fromisoformat(row["day"])
    situation = formation.on(min(day, formation.ends))
    columns = [row[name].split() for name in ("cabinet", "for", "abstained", "attended")]
    unknown = set().union(*columns) - {*situation.parties, *situation.blocs}
    unknown |= {row["winner"]} - {"", *formation.known_people}
    if unknown:
        raise ValueError(f"{formation.id} on {day} does not know {', '.join(sorted(unknown))}")
    cabinet, outside, abstained, attended = (
        frozenset(situation.parties_of(names)) for names in columns
    )
    return Outcome(
        day=day,
        office=row["office"] or None,
        winner=row["winner"] or None,
        winner_party=formation.known_people[row["winner"]].party if row["winner"] else None,
        cabinet=cabinet,
        in_favour=cabinet | outside,
        helping=cabinet | outside | abstained,
        present=cabinet | outside | abstained | attended,
        seated=frozenset(filter(situation.seats_of, situation.parties)),
    )


def is_broken(commitment: Commitment, situation: fm.Situation, outcome: Outcome) -> bool:
    """Return whether an outcome contradicts a commitment that is in force in a situation.

    A bloc does what the parties with most of its seats do.
    """
    authors = frozenset(situation.parties_of(commitment.authors))
    subject, kind, condition = commitment.subject, commitment.kind, commitment.when

    def is_author_among(parties: frozenset[str]) -> bool:
        # The number of parties decides between equal seats, and for a party without any.
        inside, outside = (
            (sum(map(situation.seats_of, side)), len(side))
            for side in (authors & parties, authors - parties)
        )
        return inside > outside

    def is_won_by(names: Collection[str]) -> bool:
        return outcome.winner in names or outcome.winner_party in situation.parties_of(names)

    def in_cabinet(names: Iterable[str]) -> list[bool]:
        return [not outcome.cabinet.isdisjoint(situation.parties_of([name])) for name in names]

    def holds(fact: Fact) -> bool:
        if fact.office:
            return is_won_by(fact.in_)
        return (any if fact.either else all)(in_cabinet(fact.cabinet))

    if kind == "custom" or (isinstance(condition, Fact) and not holds(condition)):
        return False
    helps = is_author_among(outcome.helping)
    if isinstance(subject, Candidacy):
        names = (*subject.candidate, *subject.of)
        may_abstain = kind == "abstains" or getattr(commitment, "depth", None) == "support"
        is_about_winner = not names or is_won_by(names)
        is_refusal = kind in ("refuses", "abstains")
        acts = is_author_among(outcome.in_favour) if may_abstain else helps
        return acts and is_about_winner == is_refusal
    if isinstance(subject, Holding):
        return helps and not is_won_by(subject.in_)
    joins = is_author_among(outcome.cabinet)
    tests = {
        "stays_away": lambda: is_author_among(outcome.present),
        # The table says nothing of motions, nor of single members.
        "votes": lambda: (
            not (commitment.motion or commitment.members)
            and (helps if subject == "against" else is_author_among(outcome.in_favour))
            and subject != "for"
        ),
        "opposition": lambda: helps if subject == "against" else joins,
        "never_with": lambda: (
            any(in_cabinet(subject)) and (joins if commitment.cabinet_only else helps)
        ),
        "only_with": lambda: helps and not all(in_cabinet(subject)),
        "not_relying_on": lambda: helps and outcome.helping & {*situation.parties_of(subject)},
        "together": lambda: (
            authors & outcome.helping
            and (
                (authors & outcome.seated) - outcome.helping
                or (commitment.outside and not authors & outcome.cabinet)
            )
        ),
    }
    return bool(tests[kind]())


def next_outcome(
    outcomes: Sequence[Outcome], situation: fm.Situation, office: str | None
) -> Outcome | None:
    """Return how the contest for an office ended after a day; None is the head of government."""
    head = situation.procedure.leading_office
    for outcome in outcomes:
        ends_all_contests = not outcome.winner and not outcome.office
        is_same_office = (outcome.office or head) == (office or head)
        if outcome.day > situation.day and (is_same_office or ends_all_contests):
            return outcome
    return None


def goal_outcome(analysis: fm.Analysis, outcomes: Sequence[Outcome]) -> Outcome | None:
    """Return the outcome by which the goal was reached, or None if it never was."""
    question, situation = analysis.question, analysis.situation
    vote = question.votes[0]
    outcome = None if question.is_sitting else next_outcome(outcomes, situation, None)
    outcome = outcome or next_outcome(outcomes, situation, vote.fills)
    if outcome is None or outcome.winner is None:
        return None
    if question.is_sitting:
        candidates = question.candidates.get(vote.fills or situation.procedure.leading_office, ())
        has_one_nominee = len(candidates) == 1 and isinstance(candidates[0], str)
        is_motion = vote.must_fail or vote.step.startswith("motions")
        if is_motion or (has_one_nominee and candidates[0] != outcome.winner):
            return None
    return outcome


def broken_commitments(
    analysis: fm.Analysis, outcomes: Sequence[Outcome], final: Outcome
) -> frozenset[str]:
    """Return the ids of the commitments that were broken on the way to the ``final`` outcome.

    On the way to a government, a commitment about another office is judged by who won that office.
    """
    question, situation = analysis.question, analysis.situation
    broken = set()
    for commitment in question.commitments:
        outcome = final
        if not question.is_sitting:
            is_boycott = commitment.kind == "stays_away"
            step = situation.procedure.steps.get(commitment.subject) if is_boycott else None
            office = step.fills if step else getattr(commitment.subject, "office", None)
            outcome = next_outcome(outcomes, situation, office) or final
        can_be_broken = outcome.winner and not commitment.is_promise_only
        if can_be_broken and is_broken(commitment, situation, outcome):
            broken.add(commitment.id)
    return frozenset(broken)


def blocked_analyses(formation: fm.Formation, goal: str) -> list[fm.Analysis]:
    """Return up to four analyses that say "cannot", evenly spread over those that differ."""
    distinct = {}
    for day in timeline_days(formation):
        analysis = fm.analyze(formation.on(day), goal)
        if analysis and analysis.verdict == "cannot":
            question = analysis.question
            obstacles = tuple(
                commitment.id
                for commitment in question.commitments
                if not commitment.is_promise_only
            )
            steps = tuple(vote.step for vote in question.votes)
            distinct.setdefault((obstacles, steps, tuple(question.candidates.items())), analysis)
    analyses = list(distinct.values())
    places = np.linspace(0, len(analyses) - 1, EVENINGS_PER_GOAL if analyses else 0)
    return [analyses[index] for index in sorted({round(place) for place in places})]


def scored_evenings(formation: fm.Formation, outcomes: Sequence[Outcome]) -> Iterator[Evening]:
    """Yield the evenings to score. Of several with the same correction sets, only the first."""
    seen = set()
    for goal in GOALS:
        for analysis in blocked_analyses(formation, goal):
            outcome = goal_outcome(analysis, outcomes)
            broken = broken_commitments(analysis, outcomes, outcome) if outcome else frozenset()
            if not broken:
                continue
            corrections = frozenset(analysis.correction_sets)
            taken = frozenset(correction for correction in corrections if correction <= broken)
            if taken and taken != corrections and (corrections, taken) not in seen:
                seen.add((corrections, taken))
                yield Evening(
                    analysis.situation,
                    goal,
                    outcome,
                    broken,
                    ranked_routes(analysis.situation, goal),
                )


def fixed_evening(case: Case) -> Evening:
    """Return one of the fixed cases, with the routes that are computed for its goal."""
    formation = load_formation(case.formation)
    outcomes = [parse_outcome(formation, row) for row in read_outcomes()[case.formation]]
    situation = formation.on(case.day)
    analysis = fm.analyze(situation, case.goal)
    outcome = goal_outcome(analysis, outcomes)
    broken = broken_commitments(analysis, outcomes, outcome)
    return Evening(situation, case.goal, outcome, broken, ranked_routes(situation, case.goal))


def share_interval(hits: Sequence[bool], countries: Sequence[str]) -> tuple[float, float]:
    """Return a 95 % percentile interval for the share of hits, by resampling whole countries."""
    membership = np.array(sorted(set(countries)))[:, None] == np.array(countries)
    draws = np.random.default_rng(0).integers(len(membership), size=(RESAMPLES, len(membership)))
    weights = membership[draws].sum(axis=1)
    low, high = np.quantile(weights @ np.array(hits) / weights.sum(axis=1), [0.025, 0.975])
    return float(low), float(high)


def report(evenings: Sequence[Evening]) -> None:
    """Print the evenings on which the first route was not taken, then the shares."""
    for evening in evenings:
        if evening.rank(same_leader=True) == 1:
            continue
        print(
            f"{evening.situation.period.id} {evening.situation.day} {evening.goal}: "
            f"place {evening.rank()} of {len(evening.routes)}, "
            f"with {evening.outcome.winner} as leader {evening.rank(same_leader=True)}"
        )
        for route in evening.routes[:1]:
            print(f"    first: {route.leader}, breaks {' '.join(sorted(route.broken))}")
        if evening.rank() != 1:
            print(f"    history broke {' '.join(sorted(evening.broken))}")
    formations = [evening.situation.period.id for evening in evenings]
    countries = [name.rstrip("0123456789-") for name in formations]
    print(
        f"\n{len(evenings)} evenings, {len(set(formations))} formations, "
        f"{len(set(countries))} countries; 95 % intervals from resampling countries"
    )
    for same_leader, title in ((False, "history's route"), (True, "history's route and winner")):
        ranks = [evening.rank(same_leader=same_leader) for evening in evenings]
        for top, place in ((1, "first"), (3, "among the first three")):
            hits = [rank is not None and rank <= top for rank in ranks]
            low, high = share_interval(hits, countries)
            print(f"{title} {place}: {sum(hits)}, {np.mean(hits):.0%} ({low:.0%} to {high:.0%})")


def main() -> None:
    """Score the formations on the command line, or all that have an outcome."""
    rows = read_outcomes()
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("formations", nargs="*", metavar="FORMATION")
    names = parser.parse_args().formations or rows
    if unknown := [name for name in names if name not in rows]:
        parser.error(f"no outcome is coded for {', '.join(unknown)}")
    evenings: list[Evening] = []
    for name in names:
        if any(row["winner"] for row in rows[name]):
            formation = load_formation(name)
            outcomes = [parse_outcome(formation, row) for row in rows[name]]
            evenings += scored_evenings(formation, outcomes)
    cases = [case for case in fixed_cases("route") if case.formation in names]
    later = [evening for evening in evenings if evening.case not in cases]
    if not (cases or later):
        parser.exit(1, "There is no evening to score.\n")
    if cases:
        report([*map(fixed_evening, cases)])
    if later:
        print("\nEvenings outside the fixed sample:")
        report(later)


if __name__ == "__main__":
    main()
