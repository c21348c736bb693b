"""The lead on a vote or a candidate: where it stands, and the one obstacle.

The order in which obstacles are tried is explained in the manual ("What an answer says").
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cached_property

from formateur.analysis.counts.counting import VoteCount
from formateur.analysis.counts.positions import Basis, MemberPosition, Position
from formateur.analysis.election import ElectionOutlook
from formateur.analysis.findings.finding import RECENT_DAYS, STALE_DAYS
from formateur.analysis.goals.candidates import Candidate, party_of
from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.queries import analyze, next_election
from formateur.analysis.results import Analysis
from formateur.analysis.routing.route_costs import CORDON, spectrum
from formateur.analysis.routing.routes import Route
from formateur.analysis.stability import leading_parties
from formateur.analysis.vote_arithmetic import (
    RuleKind,
    candidate_at_vote,
    rival_backers,
    rule_kind,
    threshold_group,
    votes_needed,
)
from formateur.constitution.occasions import occasion_of
from formateur.constitution.step_text import group_label
from formateur.record.bargaining import current_talks
from formateur.record.descriptions import describe_conditions
from formateur.record.event import Entry
from formateur.record.party_sizes import merge_blocs, sort_by_size
from formateur.record.situation import ActiveCommitment, RecordedBallot, Situation
from formateur.report.document.messages import Argument, Name, format_month, join
from formateur.report.parts.news import vote_arguments
from formateur.report.wording.drafts import Draft, draft
from formateur.report.wording.naming import Names
from formateur.voting.evaluation import quotas_of
from formateur.voting.tally import Action

MAX_NAMED = 3
MAX_PIVOTS = 2
NEAR = 0.2  # of the chamber, from left to right
CLEAR_LEAD = 1.5  # in the costs of routes
EXCLUSIONS = frozenset({"never_with", "not_relying_on"})
GROUP_SHARE = 3  # a third of a group is enough to withhold its consent
ABSENT = frozenset({Action.STAYS_AWAY, Action.NO_SUPPORT})


@dataclass(frozen=True)
class VoteLead:
    """Chooses the sentences of a brief's lead on the hardest vote of an analysis."""

    analysis: Analysis

    @property
    def situation(self) -> Situation:
        """The situation that is analysed."""
        return self.analysis.situation

    @cached_property
    def names(self) -> Names:
        """The names of parties and people on that day."""
        return Names(self.situation)

    @property
    def count(self) -> VoteCount:
        """The count that the bar shows too."""
        return self.analysis.count

    @cached_property
    def kind(self) -> RuleKind:
        """How the vote is decided."""
        return rule_kind(self.count)

    @cached_property
    def candidate(self) -> Candidate | None:
        """The candidate whom the vote is about, if any."""
        return candidate_at_vote(self.analysis, self.count)

    @cached_property
    def who(self) -> Name | None:
        """The candidate's name; None if the record has none."""
        return self.names.known_person(self.candidate)

    @cached_property
    def election(self) -> ElectionOutlook | None:
        """The prospects of all candidates, if the vote is a choice between people."""
        return next_election(self.situation) if self.analysis.question.is_sitting else None

    @property
    def step(self) -> str:
        """The step or motion that is voted on."""
        return self.analysis.question.votes[self.count.vote].step

    @cached_property
    def when(self) -> str | None:
        """The day for which the vote is called."""
        called = called_vote(self.situation)
        return self.names.day(called.day) if called and called.step == self.step else None

    def positions_with(self, *kinds: Position) -> list[MemberPosition]:
        """Return the positions at the vote that are of some kinds, such as for or against."""
        return [position for position in self.count.positions if position.kind in kinds]

    @property
    def is_stale(self) -> bool:
        """True if most of the support was pledged more than a year ago."""
        limit = self.situation.day - timedelta(days=STALE_DAYS)
        stated = [position for position in self.positions_with(Position.FOR) if position.grounds]
        old = [position for position in stated if _last_spoken([position]) < limit]
        return 2 * _seats(old) > self.count.seats(Position.FOR)

    @property
    def is_safe(self) -> bool:
        """True if pledges win an open ballot, so that what failure would bring is left out."""
        is_open = not self.analysis.is_secret and self.kind != "quorum"
        return (self.analysis.is_secured and is_open) or self.later_win is not None

    @cached_property
    def later_win(self) -> Draft | None:
        """A sentence that the candidate's backers are enough at a later ballot; else None."""
        question, situation = self.analysis.question, self.situation
        step = question.procedure.steps.get(self.step)
        is_short = self.who and question.is_sitting and not self.analysis.is_secured
        if not (is_short and step and step.fills and len(step.ballots) > 1):
            return None
        office = analyze(situation, step.fills)
        if not (office and office.is_secured and office.candidate == self.candidate):
            return None
        ids = [ballot.id for ballot in step.ballots]
        backing, members = office.count.seats(Position.FOR), office.count.composition.whole.members
        rules = ((key, question.procedure.rule(self.step, key)) for key in ids)
        for key, rule in rules:  # the first at which they are enough, not the easiest
            needed = quotas_of(rule, office.count.composition).in_favour or members
            if key == office.count.condition.ballot or backing >= needed:
                return draft("obstacle-later-win", who=self.who, ordinal=ids.index(key) + 1)
        return None

    @property
    def is_settled(self) -> bool:
        """True if no route is worth showing: a later ballot wins, or a motion has the votes."""
        is_censure = self._arguments["occasion"] == "censure" and self.when is not None
        return self.later_win is not None or (is_censure and self.analysis.is_blocked)

    @property
    def is_disowned(self) -> bool:
        """True if the candidate's own party is against them, and no vote on them is called."""
        own = party_of(self.situation, self.candidate)
        refusing = (
            position
            for position in self.positions_with(Position.AGAINST)
            if not position.members.is_individual
        )
        return self.when is None and any(position.party == own for position in refusing)

    @property
    def is_toppled(self) -> bool:
        """True if the last vote brought this candidate down, and nobody has named them again."""
        situation, government = self.situation, self.situation.government
        last = situation.ballots[-1] if situation.ballots else None
        if last is None or self.when or not government.acting or government.head != self.candidate:
            return False
        occasion = occasion_of(situation.procedure, last.step)
        is_lost = (occasion, last.recorded) in (("censure", "passed"), ("confidence", "failed"))
        return is_lost and (situation.day - last.day).days <= RECENT_DAYS

    @property
    def is_minor(self) -> bool:
        """True if one of several candidates has so few pledges that they are no news."""
        is_far = 3 * self.count.seats(Position.FOR) < votes_needed(self.count)
        contest = self.analysis.question.contest
        return is_far and bool(contest and contest.rivals) and not self.analysis.is_secured

    @cached_property
    def presumed_allies(self) -> list[MemberPosition]:
        """The allies who secure the vote only by our inference, not by anything they said."""
        inferred = self.analysis.inferred_authors if self.analysis.is_secured else ()
        own = leading_parties(self.situation, self.candidate, self.positions_with(Position.FOR))
        parties = {*self.situation.parties_of(inferred)} - {*own}
        return [
            position
            for position in self.positions_with(Position.FOR, Position.ABSTAINS)
            if position.party in parties
        ]

    @property
    def has_positions(self) -> bool:
        """True if anybody has a position that a bar could show."""
        is_declared = self.count.seats(Position.UNDECLARED) < self.count.composition.whole.seated
        return bool(_statements(self.count.positions)) or is_declared

    @cached_property
    def _arguments(self) -> dict[str, Argument]:
        """The arguments that all messages on this vote share."""
        count = self.count
        is_small = count.composition.whole.members < self.situation.composition().whole.members
        return vote_arguments(self.situation, self.step) | {
            "who": self.who,
            "date": self.when,
            "rule": self.kind,
            "needed": votes_needed(count),
            "members": count.composition.whole.members,
            "backing": count.seats(Position.FOR),
            "conditional": count.conditional_seats(Position.FOR),
            "against": _seats(self._opponents),
            "against_conditional": count.conditional_seats(Position.AGAINST),
            "shortfall": count.shortfall,
            "small_body": self.names.chamber(count.composition.chamber) if is_small else None,
            "is_inferred": any(
                position.is_inferred for position in self.positions_with(Position.FOR)
            ),
            "is_likely": bool(self.presumed_allies),
        }

    @property
    def _opponents(self) -> list[MemberPosition]:
        """Those against; while the vote is open, not those who are only presumed to be."""
        opposed = self.positions_with(Position.AGAINST)
        declared = [position for position in opposed if position.basis is not Basis.PRESUMED]
        return opposed if self.analysis.is_blocked else declared

    def _draft(self, key: str, positions: Iterable[MemberPosition] = (), **more: Argument) -> Draft:
        return draft(key, *_statements(positions), **(self._arguments | more))

    def _parties(self, positions: Iterable[MemberPosition]) -> Name:
        return self.names.parties({position.party for position in positions}, limit=MAX_NAMED)

    # --- where it stands --------------------------------------------------------------------------

    @property
    def summary(self) -> Draft:
        """The main sentence on the vote: who stands, and how many votes they have or lack."""
        occasion = self._arguments["occasion"]
        if self.kind == "quorum":
            return self._attendance()
        if self.when is None:
            return self._undated()
        if occasion == "censure":
            return self._draft(
                f"vote-censure-{self._outlook}", self.positions_with(Position.AGAINST)
            )
        if occasion != "confidence" and (self.who is None or self.is_stale or self.is_minor):
            return self._draft("vote-due", who=None)
        backers, rivals = self.positions_with(Position.FOR), rival_backers(self.analysis)
        is_minority = self.count.seats(Position.FOR) < self.count.composition.majority
        is_race = (self.kind == "plurality" and is_minority) or not self.analysis.is_secured
        if rivals and is_race and self.kind != "negative":
            rival, members = next(iter(rivals.items()))
            votes = sum(part.seats for part in members)
            key = "vote-race-won" if self.analysis.is_secured else "vote-race"
            return self._draft(key, backers, rival=self.names.candidate(rival), rival_votes=votes)
        ballots = self.election.ballots if self.election else ()
        is_later = bool(ballots) and self.count.condition.ballot != ballots[0][0].ballot
        is_open = self.analysis.is_blocked and self.count.is_within_reach  # if an ally gives way
        outlook = "open" if is_open else self._outlook
        return self._draft(f"vote-{outlook}", backers, is_later=is_later)

    @property
    def _outlook(self) -> str:
        """``secured``, ``blocked`` or ``open``, as the keys of messages have it."""
        if self.analysis.is_secured:
            return "secured"
        return "blocked" if self.analysis.is_blocked else "open"

    def _attendance(self) -> Draft:
        """Say whether the quorum can be reached."""
        threshold, boycotting, outlook = self.count.decisive, self._boycotting, self._outlook
        assert threshold  # noqa: S101 - it is a quorum
        if (outlook == "open" and not self._is_quorum_at_risk) or self._old_boycott:
            return self._draft("vote-due" if self.when else "vote-awaited", who=None)
        return self._draft(
            f"vote-quorum-{outlook}",
            boycotting,
            who=None,
            at_most=threshold.at_best,
            promised=threshold.promised,
            away=_seats(boycotting),
            denying=self.count.composition.whole.seated - threshold.required + 1,
        )

    def _undated(self) -> Draft:
        """Say where a candidate stands while no vote is called."""
        situation, outlook = self.situation, self._outlook
        if self.who is None or self.is_stale or self.is_minor:
            return self._draft("vote-awaited", who=None)
        track, government = situation.track, situation.government
        is_appointed = government.head == self.candidate and not government.acting
        is_leading = self.analysis.question.votes[self.count.vote].leads
        role = "mandated" if track and track.nominee == self.candidate and is_leading else "named"
        role = "appointed" if is_appointed and is_leading else role
        is_alone = self._own_party_name or not self.has_positions
        if is_alone and outlook == "open":
            outlook = "unknown"
        if outlook != "unknown" and not self.count.seats(Position.FOR):
            outlook = "unbacked"
        is_tolerated = self.count.seats(Position.FOR) < self.count.composition.majority
        return self._draft(
            f"candidate-{outlook}",
            self.positions_with(Position.FOR),
            role=role,
            is_leading=is_leading,
            is_tolerated=is_tolerated,
            party=self._own_party_name,
        )

    @property
    def _own_party_name(self) -> Name | None:
        """The candidate's party if its seats are all the support there is; else None."""
        party = party_of(self.situation, self.candidate)
        is_seated = party and self.count.composition.seats_of(party) == self.count.seats(
            Position.FOR
        )
        return self.names.party(party) if party and is_seated else None

    # --- the obstacle -----------------------------------------------------------------------------

    @property
    def obstacle(self) -> Draft | None:
        """The one obstacle or dependency, with parties by name."""
        return next(self._obstacles(), None)

    def explain_defeat(self, ballot: RecordedBallot) -> Draft | None:
        """Explain a failed ballot by the boycotts and refusals of the evening before."""
        boycotting, opposed = self._boycotting, self.positions_with(Position.AGAINST)
        if ballot.recorded == "no_quorum" and boycotting:
            absent = self.situation.parties_of(getattr(ballot.entry.what, "stayed_away", ()))
            others = {*absent} - {position.party for position in boycotting}
            return draft(
                "obstacle-boycott-was",
                *_statements(boycotting),
                parties=self._parties(boycotting),
                seats=_seats(boycotting),
                others=self.names.parties(others, limit=MAX_NAMED) if others else None,
            )
        if (
            self.who is None
            or len(ballot.tally.votes) > 1
            or not ballot.has_candidate(str(self.candidate))
        ):
            return None
        if self.analysis.is_secured and self.analysis.is_secret:
            return self._draft("obstacle-secret-was", self.positions_with(Position.FOR))
        if stated := [position for position in opposed if position.grounds]:
            return self._draft("obstacle-opposed-was", stated, parties=self._parties(stated))
        return None

    def _obstacles(self) -> Iterator[Draft]:
        """Yield the sentences on obstacles, the most telling first; only the first is used."""
        yield from self._group_rule()
        if self.kind == "quorum":
            yield from self._quorum_obstacles()
        elif self.analysis.is_secured:
            yield from self._dependencies()
        elif self._arguments["occasion"] == "censure" and self.when:
            yield from self._censure_obstacles()
        elif self.is_stale:
            newest = _last_spoken(self.positions_with(Position.FOR))
            yield draft("obstacle-stale", month=format_month(newest))
        elif self.who and not self.is_minor:
            yield from filter(None, [self.later_win])
            yield from self._vetoes()
            yield from self._talks()
            yield from self._conditions()
            yield from self._pivots()
            yield from self._exclusions()
            yield from self._missing_votes()
        yield from self._field()

    def _group_rule(self) -> Iterator[Draft]:
        """Say which parties deny a majority that is needed within a group of members."""
        missed = (part for part in self.count.thresholds if part.margin < 0)
        for group in filter(
            None, (threshold_group(part, self.count.composition) for part in missed)
        ):
            refusing = self.positions_with(Position.AGAINST, Position.BOYCOTTS)
            refusing = [
                position
                for position in refusing
                if position.members.is_counted(self.count.vote, group)
            ]
            if GROUP_SHARE * _seats(refusing) > self.count.composition.groups[group].members:
                label = group_label(self.analysis.question.procedure, group)
                parties = self._parties(refusing)
                yield self._draft("obstacle-group", refusing, group=label, parties=parties)

    @property
    def _boycotting(self) -> list[MemberPosition]:
        return [position for position in self.count.positions if position.allowed <= ABSENT]

    @property
    def _is_quorum_at_risk(self) -> bool:
        """True if a boycott has at least half of the absences that would deny the quorum."""
        spare = self.count.composition.whole.seated - votes_needed(self.count)
        return 2 * _seats(self._boycotting) > spare

    @property
    def _old_boycott(self) -> date | None:
        """The last day on which a boycott was announced or seen, if that is over a year ago."""
        situation = self.situation
        days = [entry.day for entry in _statements(self._boycotting)]
        lost = [ballot.day for ballot in situation.ballots if ballot.recorded == "no_quorum"]
        last = max(days + lost) if days else situation.day
        return last if (situation.day - last).days > STALE_DAYS else None

    def _quorum_obstacles(self) -> Iterator[Draft]:
        """Say who is boycotting the vote."""
        if day := self._old_boycott:
            parties, entries = self._parties(self._boycotting), _statements(self._boycotting)
            yield draft("obstacle-old-boycott", *entries, parties=parties, month=format_month(day))
        if boycotting := self._boycotting:
            parties = self._parties(boycotting)
            yield self._draft(
                "obstacle-boycott",
                boycotting,
                parties=parties,
                who=None,
                is_mentioned=self._is_quorum_at_risk,
            )

    def _vetoes(self) -> Iterator[Draft]:
        """Say that allies refuse support that is on offer."""
        recorded = self.situation.commitments
        vetoes = [recorded[key] for key in self.analysis.vetoes if key in recorded]
        if not vetoes:
            return
        named = {actor for veto in vetoes for actor in _subjects(veto.commitment.subject)}
        shunned = {*self.situation.parties_of(named)}
        willing = [
            position
            for position in self.positions_with(Position.FOR, Position.ABSTAINS)
            if position.party in shunned
        ]
        allies = self.names.parties(author for veto in vetoes for author in veto.commitment.by)
        is_backing = all(position.kind is Position.FOR for position in willing)
        arguments: dict[str, Argument] = {"allies": allies, "is_backing": is_backing}
        arguments["parties"] = self._parties(willing)
        entries = (*_statements(willing), *(veto.latest for veto in vetoes))
        yield draft("obstacle-veto", *entries, **(self._arguments | arguments))

    def _talks(self) -> Iterator[Draft]:
        """Say that the candidate's party is in talks with parties that have not yet promised."""
        entry, talking = current_talks(self.situation)
        backers = self.positions_with(Position.FOR)
        partners = {*talking} - {position.party for position in backers}
        if partners and party_of(self.situation, self.candidate) in talking:
            seats = _seats(backers) + sum(map(self.count.composition.seats_of, partners))
            is_majority = seats >= self.count.composition.majority
            arguments: dict[str, Argument] = {"seats": seats, "is_majority": is_majority}
            parties = self.names.parties(partners)
            yield draft("obstacle-talks", entry, who=self.who, parties=parties, **arguments)

    def _conditions(self) -> Iterator[Draft]:
        """Name a party whose conditional opposition would decide the vote."""
        opposed = self.positions_with(Position.AGAINST)
        for position in sorted(opposed, key=lambda position: -position.seats):
            if position.is_conditional and self.count.passes_if([position.party], Action.ABSTAINS):
                commitment = position.grounds[0].commitment
                condition = describe_conditions(commitment.unless, commitment.when, self.situation)
                parties, condition = self._parties([position]), condition.removeprefix(",")
                yield self._draft(
                    "obstacle-conditional", [position], parties=parties, condition=condition
                )

    def _dependencies(self) -> Iterator[Draft]:
        """Say on which allies, abstentions or secret votes a secured vote rests."""
        count, threshold = self.count, self.count.decisive
        if threshold is None or self.who is None:
            return
        if self.presumed_allies:
            yield self._draft("obstacle-presumed", parties=self._parties(self.presumed_allies))
        if self.analysis.is_secret and self.kind == "absolute":
            yield self._draft("obstacle-secret", defections=threshold.margin + 1)
        own = leading_parties(self.situation, self.candidate, self.positions_with(Position.FOR))
        for kind, key in (
            (Position.ABSTAINS, "obstacle-toleration"),
            (Position.FOR, "obstacle-allies"),
        ):
            needed = [
                position
                for position in self.positions_with(kind)
                if position.party not in own
                and not position.members.is_individual
                and not count.passes_if([position.party], Action.NO_SUPPORT)
            ]
            if needed:
                parties = self.names.parties({position.party for position in needed})
                number = len({position.party for position in needed})
                is_many = number > MAX_NAMED + 1
                yield self._draft(key, needed, parties=parties, number=number, is_many=is_many)

    def _censure_obstacles(self) -> Iterator[Draft]:
        """Say whom a motion of censure still needs, and who backs it."""
        undeclared = self._undeclared_parties
        if not self.analysis.is_blocked:
            groups = self.count.smallest_groups(undeclared, Action.STAYS_AWAY, passes=True)
            if needed := [group[0] for group in groups if len(group) == 1]:
                yield self._draft("obstacle-motion-needs", parties=self.names.parties(needed))
        if against := [
            position for position in self.positions_with(Position.AGAINST) if position.grounds
        ]:
            yield self._draft("obstacle-motion-backers", against, parties=self._parties(against))

    @property
    def _undeclared_parties(self) -> list[str]:
        parties = (
            position
            for position in self.positions_with(Position.UNDECLARED)
            if not position.members.is_individual
        )
        return list(self.count.seats_by_party(parties))

    @cached_property
    def _route(self) -> Route | None:
        """The route with least to give up, if it is one of this candidate."""
        routes = self.analysis.routes
        return routes[0] if routes and routes[0].leader == self.candidate else None

    def _broken(self, keys: Iterable[str]) -> list[ActiveCommitment]:
        """Return the recorded commitments with some ids."""
        recorded = self.situation.commitments
        return [recorded[key] for key in keys if key in recorded]

    def _pivots(self) -> Iterator[Draft]:
        """Name one or two politically near parties that would be enough for the first route."""
        route = self._route
        moves = [move for move in route.moves if move.vote == self.count.vote] if route else []
        parties = {move.party for move in moves if not move.members.is_individual}
        is_few = 0 < len(merge_blocs(self.names.situation, parties)) <= MAX_PIVOTS
        if route is None or not is_few or any(move.party not in parties for move in moves):
            return
        is_clear = all(other.cost >= route.cost + CLEAR_LEAD for other in self.analysis.routes[1:])
        is_near = max(map(self._distance, parties)) <= NEAR
        if not (is_near or is_clear):
            return
        broken = self._broken((*route.broken, *route.circumvented))
        authors = {author for active in broken for author in active.commitment.by}
        by = {*self.situation.parties_of(authors)}
        backing = {position.party for position in self.positions_with(Position.FOR)}
        targets = (name for active in broken for name in _subjects(active.commitment.subject))
        shunned = {*self.situation.parties_of(targets)}
        kinds = {active.commitment.kind for active in broken}
        arguments: dict[str, Argument] = {"parties": self.names.parties(parties)}
        if not broken and parties <= {*self._undeclared_parties}:
            key = "obstacle-pivot"
            arguments["is_abstention"] = all(move.action is not Action.FOR for move in moves)
        elif kinds <= EXCLUSIONS and by <= backing and parties <= shunned:
            key = "obstacle-vetoed-pivot"
            arguments |= {"allies": self.names.parties(authors), "is_cabinet": not route.broken}
        elif broken and route.broken and by <= parties and is_near:
            key = "obstacle-refusing-pivot"
            arguments["is_refusal"] = kinds <= {"refuses", "opposition"}
        else:
            return
        yield draft(key, *(active.latest for active in broken), **self._arguments | arguments)

    def _distance(self, actor: str) -> float:
        """Return how far a party or bloc sits from the candidate's party, from 0 to 1."""
        places, own = spectrum(self.situation), party_of(self.situation, self.candidate) or ""
        known = [party for party in self.situation.members_of(actor) if party in places]
        if own not in places or not known:
            return 1
        return min(abs(places[party] - places[own]) for party in known)

    def _exclusions(self) -> Iterator[Draft]:
        """Say that enough parties are free, but one of them will not work with another."""
        if not (self.analysis.is_blocked and self.count.is_within_reach):
            return
        routes = [route for route in self.analysis.routes if route.leader == self.candidate]
        needed = {party for route in routes for party in (*route.supporters, *route.tolerating)}
        for active in self._broken(key for route in routes for key in route.broken):
            commitment = active.commitment
            shunned = needed & {*self.situation.parties_of(_subjects(commitment.subject))}
            if commitment.kind in EXCLUSIONS and shunned and not commitment.members:
                parties, others = self.names.parties(commitment.by), self.names.parties(shunned)
                arguments: dict[str, Argument] = {
                    "who": self.who,
                    "parties": parties,
                    "others": others,
                }
                arguments["is_reliance"] = commitment.kind == "not_relying_on"
                yield draft("obstacle-exclusion", active.latest, **arguments)

    def nearest_parties(self, actors: list[str]) -> list[str]:
        """Choose up to three parties to court: those on the first route, else the nearest."""
        situation, courted = self.situation, self._route.parties if self._route else frozenset()
        on_route = [actor for actor in actors if courted & {*situation.members_of(actor)}]
        pools = courted & {position.party for position in self.positions_with(Position.UNDECLARED)}
        excluded = Counter[str]()
        for active in situation.commitments.values():
            if active.commitment.kind in EXCLUSIONS:
                excluded.update(_subjects(active.commitment.subject))
        others = sorted((actor for actor in actors if excluded[actor] < CORDON), key=self._distance)
        return sort_by_size(
            self.names.situation, (on_route or sorted(pools) or others or actors)[:MAX_NAMED]
        )

    def _missing_votes(self) -> Iterator[Draft]:
        """Name the undeclared parties that could supply the votes, or else the opponents."""
        undeclared, opposed = (
            self._undeclared_parties,
            self.positions_with(Position.AGAINST, Position.BOYCOTTS),
        )
        is_refused = self.analysis.is_blocked or bool(self._route and self._route.broken)
        is_open = self.count.is_within_reach and not (is_refused and opposed)
        if is_open and undeclared and _statements(self.count.positions):
            largest = merge_blocs(self.names.situation, undeclared)
            near = self.nearest_parties(largest)
            # Abstentions lower what is missing; that number would not add up to the bar's.
            missing = votes_needed(self.count) - self.count.seats(Position.FOR)
            is_exact = missing == self.count.shortfall
            parties = join(map(self.names.party, near[:MAX_NAMED]))
            yield self._draft(
                "obstacle-undeclared", parties=parties, is_all=near == largest, is_exact=is_exact
            )
        if opposed and not self.positions_with(Position.AGAINST) and not self.count.is_within_reach:
            yield self._draft("obstacle-absent", opposed, parties=self._parties(opposed))
        if opposed := self._opponents:
            largest = merge_blocs(self.names.situation, (position.party for position in opposed))[
                :MAX_NAMED
            ]
            parties = join(map(self.names.party, largest))
            is_all = {*self.situation.parties_of(largest)} >= {
                position.party for position in opposed
            }

            yield self._draft("obstacle-opposed", opposed, parties=parties, is_all=is_all)

    def _field(self) -> Iterator[Draft]:
        """Say who the two strongest candidates are, and who backs them."""
        prospects = self.election.ballots[0] if self.election and self.election.ballots else ()
        strongest = sorted(prospects, key=lambda prospect: -prospect.min_votes)[:2]
        leads = [VoteLead(prospect.analysis) for prospect in strongest if prospect.min_votes]
        leads = [lead for lead in leads if lead.who and not lead.is_stale]
        if len(leads) == 2 or (leads and self.kind == "quorum"):
            first, second = leads[0], leads[-1]
            backers = [*first.positions_with(Position.FOR), *second.positions_with(Position.FOR)]
            yield draft(
                "obstacle-field",
                *_statements(backers),
                who=first.who,
                parties=self._parties(first.positions_with(Position.FOR)),
                rival=second.who if second is not first else None,
                rival_parties=self._parties(second.positions_with(Position.FOR)),
            )


def _seats(positions: Iterable[MemberPosition]) -> int:
    return sum(position.seats for position in positions)


def _statements(positions: Iterable[MemberPosition]) -> list[Entry]:
    """Return the events in which some positions were stated, the largest parties' first."""
    largest = sorted(positions, key=lambda position: -position.seats)
    return [active.latest for position in largest for active in position.grounds]


def _last_spoken(positions: Iterable[MemberPosition]) -> date:
    """Return the day of the latest statement behind some positions."""
    return max(entry.day for entry in _statements(positions))


def _subjects(subject: object) -> tuple[str, ...]:
    """Return the parties that a commitment is about; none if its subject is anything else."""
    return subject if isinstance(subject, tuple) else ()
