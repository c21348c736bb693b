"""Which routes are shown: the leaders that are tried, and the searches in their order."""

from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import islice

from formateur.analysis.counts.positions import MemberPosition, Position
from formateur.analysis.goals.candidates import Candidate, UnnamedCandidate, party_of
from formateur.analysis.goals.implied import own_parties
from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.goals.question import Question, build_question
from formateur.analysis.program.model import Constraints
from formateur.analysis.program.solver import Solver, Verdict
from formateur.analysis.routing.credibility import credible_routes
from formateur.analysis.routing.route_costs import Pricing, RouteCosts
from formateur.analysis.routing.routes import SHOWN, Route, RouteList, search_routes
from formateur.errors import UnknownNameError
from formateur.record.bargaining import collapsed_talks, current_talks, recent_leavers
from formateur.record.events import Act
from formateur.record.situation import Situation
from formateur.voting.tally import Action

LEADING_PARTIES = 3  # where no candidate is named, so many of the largest parties may lead


@dataclass(frozen=True, eq=False)
class RouteSearch:
    """The search for a question's routes; ``nearest`` is the most promising of ``candidates``.

    ``question`` is that of the day asked for; ``solver`` may be shared with an earlier one.
    """

    question: Question
    solver: Solver
    candidates: tuple[Candidate | None, ...]
    nearest: Candidate | None
    costs: RouteCosts

    @property
    def situation(self) -> Situation:
        """The situation that is analysed."""
        return self.question.situation

    def find(
        self, limit: int, everything: bool, having: tuple[str, ...], without: tuple[str, ...]
    ) -> RouteList:
        """Return the routes; the arguments are those of `Analysis.find_routes`."""
        leaders = self.candidates if everything else self._leaders(having)
        if self.question.is_decided_by_attendance(0) and not self.question.contest:
            leaders = (None,)
        model = self.costs.chances if self.question.chooses_cabinet else None
        chances = model(self.situation) if model else {}

        def search() -> RouteList:
            pricings = [
                Pricing(
                    self.solver.model,
                    self.situation,
                    leader,
                    self._positions_under(leader),
                    self.costs,
                    chances,
                )
                for leader in leaders
            ]
            given = self._bounds(having, without)
            if everything:
                return search_routes(pricings, given, limit=limit, everything=True)
            if having or not self._is_on_new_government:
                return self._default_routes(pricings, given, limit, is_open=not having)
            # Far-fetched routes are dropped after the search, so a short list needs a longer one.
            route_list = self._default_routes(pricings, given, max(limit, SHOWN), is_open=True)
            route_list = self._filter_credible(route_list, pricings, given, limit)
            is_complete = route_list.is_complete and len(route_list.routes) <= limit
            return RouteList(route_list.routes[:limit], is_complete)

        talks = (current_talks(self.situation)[1], *collapsed_talks(self.situation))
        politics = (self.costs, self.shunned_parties, recent_leavers(self.situation), *talks)
        odds = tuple((party, *row.items()) for party, row in chances.items())
        key = ("routes", leaders, politics, odds, limit, everything, having, without)
        return self.solver.cached(key, search)

    @property
    def _is_on_new_government(self) -> bool:
        return bool(self.question.leading) and not self.question.is_on_sitting_government

    def _filter_credible(
        self, route_list: RouteList, pricings: list[Pricing], given: Constraints, limit: int
    ) -> RouteList:
        """Leave out far-fetched routes, and put first that of the parties which are in talks."""
        routes = credible_routes(route_list.routes, self.situation) or route_list.routes[:1]
        _, talking = current_talks(self.situation)
        theirs = [
            pricing for pricing in pricings if party_of(self.situation, pricing.leader) in talking
        ]
        seated = {members.party for members in self.question.members}
        if theirs and seated.issuperset(talking):
            bounds = given + self._bounds(talking, ())
            first = search_routes(theirs, bounds, limit=1, is_plausible=False).routes
            if first and limit <= SHOWN:
                routes = first
            elif first:
                others = (route for route in routes if not route.parties <= first[0].parties)
                routes = (*first, *others)[:limit]
        return replace(route_list, routes=routes)

    def _default_routes(
        self, pricings: list[Pricing], given: Constraints, limit: int, *, is_open: bool
    ) -> RouteList:
        """Return the routes that are shown by default. ``is_open``: no party was asked for."""
        if is_open and self.question.replaces_government:
            return search_routes(pricings, given, limit=limit, is_wanted=self._is_new)
        shunned = self.shunned_parties if is_open else ()
        for size in range(len(shunned), 0, -1):  # do without as many of them as is possible
            route_list = self._cheapest_routes(
                pricings, given + self._bounds((), shunned[:size]), limit
            )
            if route_list.routes:
                return route_list
        return self._cheapest_routes(pricings, given, limit)

    def _cheapest_routes(
        self, pricings: list[Pricing], given: Constraints, limit: int
    ) -> RouteList:
        """Return the plausible routes or, if there are none, the others."""
        route_list = search_routes(pricings, given, limit=limit)
        if not route_list.routes:
            return search_routes(pricings, given, limit=limit, is_plausible=False)
        is_blocked = self.solver.verdict(self.nearest) is Verdict.CANNOT
        if is_blocked or not all(route.broken for route in route_list.routes):
            return route_list
        # An unlikely alliance that keeps every pledge is no more absurd than breaking them.
        keeping = given + self.solver.model.keep_all_except()
        clean = search_routes(pricings, keeping, limit=1, is_plausible=False).routes
        cheaper = [route for route in clean if route.cost < route_list.routes[0].cost]
        return replace(route_list, routes=(*cheaper, *route_list.routes)[:limit])

    def _leaders(self, having: tuple[str, ...]) -> tuple[Candidate | None, ...]:
        """Return the plausible leaders, and one of the parties asked for, however small."""
        wanted = self.situation.parties_of(having)
        theirs = (name for name in self.candidates if party_of(self.situation, name) in wanted)
        return tuple(dict.fromkeys((*self._plausible_leaders(), *islice(theirs, 1))))

    @cached_property
    def shunned_parties(self) -> tuple[str, ...]:
        """For a decision that the government wants, the parties that it will not rely on.

        Those that most of its parties have ruled out come first. Nobody can stop them from voting,
        so they change no verdict; but routes through them are not shown while another exists.
        """
        question, situation = self.question, self.situation
        is_wanted = question.path is not None and question.votes[0].government_side == "for"
        if not is_wanted or (successor := build_question(situation, "successor")) is None:
            return ()
        shunned = Counter[str]()
        for separation in Solver.of(successor).effects.separations:
            sides = {situation.side_of(members.party) for members in separation.members}
            if separation.in_force is True and "cabinet" in sides:
                shunned.update({members.party for members in separation.others})
        seated = dict.fromkeys(members.party for members in question.members)
        outside = (party for party in seated if shunned[party] and not situation.side_of(party))
        return tuple(sorted(outside, key=lambda party: -shunned[party]))

    def _positions_under(self, leader: Candidate | None) -> tuple[tuple[int, MemberPosition], ...]:
        counts = self.solver.counts(leader or self.nearest)
        return tuple((count.vote, position) for count in counts for position in count.positions)

    def _is_new(self, route: Route) -> bool:
        """True if a party from outside the government leads a route, or is won over in it."""
        parties = {members.party for members in route.won_over if not members.is_individual}
        parties.add(party_of(self.situation, route.leader) or "")
        return not all(map(self.situation.side_of, parties))

    def _bounds(self, having: Collection[str], without: Collection[str]) -> Constraints:
        model, situation = self.solver.model, self.situation
        seated = {members.party for members in self.question.members}
        for actor in (*having, *without):
            if seated.isdisjoint(situation.members_of(actor)):
                raise UnknownNameError("party or bloc with seats", actor, sorted(seated))
        wanted, unwanted = situation.parties_of(having), situation.parties_of(without)
        given: Constraints = []
        for members in self.question.members:
            for vote in members.votes:
                if members.party in wanted:
                    given.append(model.actions[members, vote, Action.FOR] >= members.seats)
                elif members.party in unwanted:
                    given.append(model.supporters(members, vote) <= 0)
        return given

    def _plausible_leaders(self) -> tuple[Candidate | None, ...]:
        """Leave out those who have failed or are disowned, and small parties if nobody is named."""
        situation, commitments = self.situation, self.question.commitments
        parties: set[str] = set()
        unnamed: list[Candidate] = []
        for candidate in self.candidates:
            if isinstance(candidate, UnnamedCandidate) and candidate.party not in parties:
                parties |= own_parties(situation, candidate, commitments)
                unnamed.append(candidate)
        unnamed = [candidate for candidate in unnamed if self._fits_custom(candidate)]
        failed = _failed_candidates(situation)
        failed = set() if failed.issuperset(self.candidates) else failed - {self._best_placed()}
        people = (person for person in self.candidates if isinstance(person, str))
        named = [
            person for person in people if person not in failed and not self._is_disowned(person)
        ]
        return (*named, *unnamed[:LEADING_PARTIES]) or self.candidates

    def _fits_custom(self, candidate: Candidate) -> bool:
        """False if custom gives the post to another community than that of a candidate's party."""
        party = self.situation.parties.get(party_of(self.situation, candidate) or "")
        customs = (custom.custom for custom in self.situation.formation.file.customs)
        wanted = {
            holding.community for holding in customs if holding.office == self.question.leading
        }
        return not (party and party.community and wanted - {None}) or party.community in wanted

    def _best_placed(self) -> Candidate | None:
        """Return the candidate with most votes promised: a defeat has not ended their chances."""

        def promised(candidate: Candidate | None) -> int:
            return self.solver.counts(candidate)[-1].seats(Position.FOR)

        return max(self.candidates, key=promised)

    def _is_disowned(self, candidate: str) -> bool:
        """True if a candidate's own party has said that it will not take part."""
        party, votes = party_of(self.situation, candidate), self.question.votes
        own = [
            position
            for vote, position in self._positions_under(candidate)
            if position.party == party and votes[vote].leads and not position.members.is_individual
        ]
        stays_out = self.solver.effects.stays_out(party or "")
        return stays_out or any(position.kind is Position.AGAINST for position in own)


def _failed_candidates(situation: Situation) -> set[str]:
    """Return who was voted down or gave up a mandate in this formation, and is not named again."""
    start = situation.state.formation_start or situation.formation.begins
    failed = {
        ballot.candidate
        for ballot in situation.ballots
        if ballot.candidate and ballot.day >= start and ballot.recorded == "failed"
    }
    mandated = None
    for entry in situation.valid_entries:
        if isinstance(entry.what, Act) and entry.day >= start:
            mandated = entry.what.whom or mandated
            if entry.what.ends_mandate(situation.procedure) and mandated:
                failed.add(mandated)
    called = called_vote(situation)
    current = {track.nominee for track in situation.state.tracks} | {called and called.candidate}
    return failed - current
