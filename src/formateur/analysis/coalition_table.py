"""The table of ``coalitions``: the rows that have a reason, then the routes by cost.

A row is the government in office or an option on record; ``forecasting/likely_cabinets.py`` adds
the forecast's cabinets. Routes are searched only when they are read. They are numbered after the
rows, and ``--if`` reads these numbers.

In Thailand on 18 April 2019 the record names one alliance. It is row 1, so "route 2" is the
cheapest route.
"""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import combinations, islice, zip_longest

from formateur.analysis.assessment import assess, assess_coalitions
from formateur.analysis.combinations import COMPUTED, Combination, Origin, count_combination
from formateur.analysis.counts.positions import Position, whole_parties_in
from formateur.analysis.findings.waiting import find_chosen_leader
from formateur.analysis.goals.candidates import UnnamedCandidate
from formateur.analysis.goals.question import majority_question
from formateur.analysis.later_ballots import analyze_later_ballot
from formateur.analysis.queries import analyze
from formateur.analysis.results import Analysis
from formateur.analysis.routing.route_search import (
    LISTED,
    RouteSearch,
    require_seats,
    undoes_assumption,
)
from formateur.analysis.routing.routes import MAJOR_PARTIES
from formateur.analysis.stability import CabinetType, Stability, governing_parties
from formateur.constitution.decisions import DecisionKind
from formateur.record.derived.bargaining import Round, RoundStatus, running_round
from formateur.record.derived.completeness import has_uncounted_exit, is_count_current
from formateur.record.derived.party_sizes import largest_parties, merge_blocs
from formateur.record.model.fates import Gravity
from formateur.record.situation import Situation

# Options on which nobody is working: they exist, or have only been suggested.
DORMANT = ("outgoing", "alliance", RoundStatus.PROPOSED, RoundStatus.PAUSED)
NUMBERED = 50  # rows; to look up a number takes all the solves before it
MAX_PARTIES_FOR_FULL_LOOKUP = 30  # with more, solves are slow: a filter looks up fewer numbers


@dataclass(frozen=True, eq=False)
class CoalitionTable:
    """The combinations for the goal of an analysis, with ``having`` and without ``without``.

    ``named`` are the rows that come before the routes.

    Examples
    --------
    >>> import formateur as fm
    >>> table = coalition_table(fm.load("Germany").on("2017-11-21"))
    >>> [(number, row.origin.status) for number, row in table.numbered(3)]
    [(1, 'ended'), (2, 'outgoing'), (3, 'computed')]
    """

    analysis: Analysis
    named: tuple[Combination, ...] = ()
    having: tuple[str, ...] = ()
    without: tuple[str, ...] = ()
    is_for_government: bool = False  # and not for one vote or ballot

    @property
    def government(self) -> Combination | None:
        """The row of the government in office, if it has one."""
        return next((row for row in self.named if row.is_government), None)

    @property
    def has_live_majority(self) -> bool:
        """True if an option for a government is alive, has the votes, and breaks no commitment."""
        for option in self.named:
            if option.is_over or option.is_government or option.origin.status in DORMANT:
                continue
            if option.analysis.question.leading and option.is_enough and not option.broken:
                return True
        return False

    @property
    def is_filtered(self) -> bool:
        """True if some parties must, or must not, take part."""
        return bool(self.having or self.without)

    def without_chances(self) -> CoalitionTable:
        """Return it with the same rows in the same order, but none of the forecast's chances."""
        rows = [replace(row, origin=row.origin._replace(chance=None)) for row in self.named]
        return replace(self, named=tuple(rows))

    def named_rows(self) -> list[Combination]:
        """Return the ``named`` rows and the sum that was asked for, each line-up once."""
        require_seats(self.analysis.question, self.having + self.without)
        counted: list[Combination] = []
        for row in (*self._matching_options(), *self._sums()):
            if not any(row.has_line_up_of(other) for other in counted):
                counted.append(row)
        return counted

    def rows(self) -> Iterator[Combination]:
        """Yield the `named_rows`, and then the routes that differ from them."""
        counted = self.named_rows()
        yield from counted
        for row in self.routes():
            if not any(row.has_line_up_of(other) for other in counted):
                yield row

    def numbered(self, limit: int) -> list[tuple[int | None, Combination]]:
        """Return the first rows, each with its number in the unfiltered table, if it has one."""
        rows = list(islice(self.rows(), limit))
        if not self.is_filtered:
            return list(zip_longest(range(1, min(len(rows), NUMBERED) + 1), rows))
        numbers: dict[Combination, int] = {}
        whole = CoalitionTable(self.analysis, self.named)
        depth = NUMBERED
        if len(self.analysis.count.composition.parties) > MAX_PARTIES_FOR_FULL_LOOKUP:
            depth = LISTED
        for number, other in enumerate(islice(whole.rows(), depth), 1):
            for row in filter(other.has_line_up_of, rows):
                numbers.setdefault(row, number)
            if len(numbers) == len(rows):
                break
        return [(numbers.get(row), row) for row in rows]

    def routes(self) -> Iterator[Combination]:
        """Yield the routes of every candidate by cost; if they have none, those of anybody."""
        question = self.analysis.question
        later, is_found = self._later_route(), False
        for row in self._search(Analysis.of(question, self.analysis.costs)):
            if later and later.route and row.route and later.route.cost < row.route.cost:
                if not later.has_line_up_of(row):
                    yield later
                later = None
            elif later and later.has_line_up_of(row):
                later = None
            is_found = True
            yield row
        if is_found or question.goal.kind != "government":
            return
        if anybody := analyze(question.situation, question.goal, under=UnnamedCandidate()):
            yield from self._search(anybody)

    def _search(self, analysis: Analysis) -> Iterator[Combination]:
        search = RouteSearch(
            analysis.question, analysis.candidates, analysis.costs, self.having, self.without
        )
        for route in search.routes():
            yield Combination.of_route(route, analysis)

    def _later_route(self) -> Combination | None:
        """Return the cheapest route at a later ballot, where fewer votes are enough."""
        later = analyze_later_ballot(self.analysis)
        if later and (row := next(self._search(later.analysis), None)):
            return replace(row, later_ballot=later.ordinal)
        return None

    def _matching_options(self) -> Iterator[Combination]:
        """Yield the options with the parties that are wanted, less any partner that is not."""
        situation = self.analysis.situation
        wanted, unwanted = situation.parties_of(self.having), situation.parties_of(self.without)
        for option in self.named:
            if not option.supporters:  # a likely cabinet may have no seats in the other house
                continue
            if undoes_assumption(self.analysis.question, option.supporters, option.broken):
                continue
            largest = next(iter(option.supporters))
            if largest in unwanted or not option.supporters.keys() >= set(wanted):
                continue
            gone = [
                party for party in (*option.supporters, *option.tolerating) if party in unwanted
            ]
            if not gone:
                yield option
            elif not option.is_over and option.origin.status != "forecast":
                yield _count_without(option, gone)

    def _sums(self) -> Iterator[Combination]:
        """Yield the parties that are wanted by themselves, and all but the largest party."""
        analysis, situation = self.analysis, self.analysis.situation
        unwanted = situation.parties_of(self.without)
        others = [party for party in analysis.count.composition.parties if party not in unwanted]
        actors = list(self.having)
        if actors and analysis.question.is_on_sitting_government:
            backers = whole_parties_in(analysis.count.positions_of(Position.FOR))
            actors += [party for party in backers if party in others]
        if len(actors) > 1:
            yield count_combination(analysis, Origin("asked"), actors)
        if unwanted and others:
            rest = count_combination(analysis, Origin("others"), others)
            if not rest.is_enough or set(largest_parties(situation)) <= set(unwanted):
                yield rest


def _count_without(row: Combination, gone: list[str]) -> Combination:
    """Count ``row`` again without the parties that are ``gone``."""
    origin = row.origin._replace(without=tuple(gone), chance=None)
    rest = [party for party in row.supporters if party not in gone]
    counted = count_combination(row.analysis, origin, rest, set(row.outside) - set(gone))
    return replace(counted, is_margin_known=row.is_margin_known)


def count_government(situation: Situation) -> Combination | None:
    """Count the government in office against a majority of the members.

    None for a caretaker, for one that has fallen, and if its parties are not on record.

    Examples
    --------
    >>> import formateur as fm
    >>> government = count_government(fm.load("Germany").on("2025-06-01"))
    >>> government.supporters, government.margin
    ({'cdu': 164, 'spd': 120, 'csu': 44}, 12)
    """
    stability = assess(situation).stability
    if stability is None or situation.awaits_government or situation.government.acting:
        return None
    if situation.cabinet.status or situation.has_suffered(Gravity.GONE):
        return None
    analysis = Analysis.of(majority_question(situation, stability.composition.chamber))
    seats = stability.count.seats_by_party(filter(stability.side_of, stability.count.positions))
    governing = situation.parties_of(governing_parties(situation))
    cabinet_type = _type_at_last_count(stability)
    is_minority = cabinet_type is CabinetType.SUPPORTED
    if cabinet_type is CabinetType.MINORITY:
        is_minority = not stability.has_sitting_majority  # or else only vacancies keep it short
    return Combination(
        analysis,
        analysis.counts[0],
        Origin("government", is_minority=is_minority and not situation.is_presidential),
        dict(Counter(seats).most_common()),
        outside=tuple(party for party in seats if party not in governing),
        is_enough=stability.has_majority,
        is_margin_known=cabinet_type is not None and not situation.state.is_dissolved,
    )


def _type_at_last_count(stability: Stability) -> CabinetType | None:
    """Return the cabinet's type; None if an old count may lack members that would change it."""
    situation = stability.situation
    if has_uncounted_exit(situation):
        return None
    if stability.has_majority or is_count_current(situation):
        return stability.known_type
    at_most = stability.supported + stability.independents_outside
    return stability.known_type if at_most < stability.majority else None


def _count_incoming(situation: Situation, talks: Round) -> Combination:
    """Count the ``talks`` of a leader who is elected against a majority, since that vote is won."""
    analysis = Analysis.of(majority_question(situation))
    origin = Origin(str(talks.status), (talks.entry,), talks.nickname, talks.is_minority)
    return count_combination(analysis, origin, talks.actors(situation), talks.supporters(situation))


def coalition_table(
    situation: Situation, vote: DecisionKind | None = None, ballot: str | None = None
) -> CoalitionTable | None:
    """Return the table for a government, or else for a ``vote`` or a ``ballot``.

    None if the vote cannot be counted. Raises `FormateurError` if the seats are not on record.
    """
    # Imported here: the voting games are slow to load, and most scenarios take no route.
    from formateur.analysis.power.game import PROCEDURE, ballot_question, government_question

    analysis = assess_coalitions(situation, vote).analysis
    if vote:
        return CoalitionTable(analysis) if analysis else None
    if ballot and ballot != PROCEDURE:
        return CoalitionTable(Analysis.of(ballot_question(situation, ballot)))
    if analysis is None or not largest_parties(situation):
        analysis = Analysis.of(government_question(situation))
    rows = assess(situation).options
    if government := count_government(situation):
        rows = (government, *rows)
    elif not rows and find_chosen_leader(situation) and (talks := running_round(situation)):
        rows = (_count_incoming(situation, talks),)
    return CoalitionTable(analysis, rows, is_for_government=True)


def smallest_majorities(analysis: Analysis, limit: int) -> list[Combination]:
    """Return minimal winning coalitions by seats alone: the fewest parties, then seats, first.

    Half of the places are kept for those against which no commitment stands.
    """
    situation, chamber = analysis.situation, analysis.situation.composition()
    parties = [party for party in chamber.parties if not situation.parties[party].independents]
    actors = merge_blocs(situation, parties)[:MAJOR_PARTIES]
    seats = {actor: situation.seats_in(chamber, actor) for actor in actors}
    found = []
    for size in range(1, len(actors) + 1):
        rows = []
        for group in combinations(actors, size):
            sizes = [seats[actor] for actor in group]
            if sum(sizes) - min(sizes) < chamber.majority <= sum(sizes):
                rows.append(count_combination(analysis, COMPUTED, group))
        found += sorted(rows, key=lambda row: row.votes)
    free = [row for row in found if not row.broken][: limit // 2]
    others = [row for row in found if row not in free][: limit - len(free)]
    return [row for row in found if row in free or row in others]
