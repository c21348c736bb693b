"""The one reading of commitments: what each of them promises and rules out in a question.

A commitment has clauses in general terms (``record/model/commitment_terms.py``). Here they are
*grounded*: tied to the members, votes and candidates of one question, with their conditions as
formulas.

"The Sadrists stay away from the election of a president" names no day and no number. For the
sitting of 7 February 2022 it becomes a refusal by 72 members at vote 0. Their deputy speaker is
excepted:

>>> import formateur as fm
>>> iraq = fm.load("Iraq").on("2022-02-06")
>>> refusals = ground(fm.analyze(iraq).question).refusals
>>> for (members, vote), effects in refusals.items():
...     if "sadrist-boycott" in {effect.source for effect in effects}:
...         print(members.party, members.seats, vote)
sadrists 72 0
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace

from formateur.analysis.counts.effects import (
    EVERY_ACTION,
    ActionEffect,
    Effects,
    Exclusion,
    Linkage,
    MembersAtVote,
)
from formateur.analysis.counts.formulas import (
    DecidedAt,
    Formula,
    InCabinet,
    Wins,
    all_of,
    any_of,
    negate,
)
from formateur.analysis.counts.precedence import apply_precedence
from formateur.analysis.goals.candidates import Candidate, party_of
from formateur.analysis.goals.implied import CABINET, OWN_CANDIDATE, incoming_parties, own_parties
from formateur.analysis.goals.members import MemberRange
from formateur.analysis.goals.pending_votes import Vote
from formateur.analysis.goals.question import Question
from formateur.record.model import commitment_terms as terms
from formateur.record.model.commitment_terms import Candidacy, Commitment, Fact, Holding
from formateur.record.model.commitments import StaysAway
from formateur.voting.tally import SUPPORTIVE_ACTIONS, Action

FOR, ABSTAINS, STAYS_AWAY, ATTENDS = SUPPORTIVE_ACTIONS
# What a stated vote promises, if "for" supports the goal. It rules out the other actions.
CAST_ACTIONS: Mapping[terms.Vote, frozenset[Action]] = {
    "for": EVERY_ACTION,
    "against": frozenset({ATTENDS}),
    "abstain": frozenset({ABSTAINS, ATTENDS}),
    "absent": frozenset({STAYS_AWAY}),
}
OPPOSITE: Mapping[terms.Vote, terms.Vote] = {"for": "against", "against": "for"}


def ground(question: Question) -> Effects:
    """Return the effects of all commitments in a question."""
    effects = Effects(question)
    for commitment in question.commitments:
        _Grounding(effects, commitment).add_clauses(commitment.clauses())
    for commitment in question.sitting_promises:
        promises = (clause for clause in commitment.clauses() if isinstance(clause, terms.Promise))
        _Grounding(effects, commitment).add_clauses(promises)
    if not question.is_on_sitting_government:
        _add_loyalties(effects)
    apply_precedence(effects)
    return effects


class _Grounding:
    """Adds the effects of one commitment."""

    def __init__(self, effects: Effects, commitment: Commitment) -> None:
        self.effects = effects
        self.question = question = effects.question
        self.commitment = commitment
        bound = question.bound[commitment.id]
        self.members = tuple(members for members in question.members if members.is_among(bound))
        # A condition that is only free text cannot be evaluated, so the commitment binds.
        when, unless = commitment.when, commitment.unless
        self.in_force = all_of(
            (
                self._fact(when) if isinstance(when, Fact) else True,
                negate(self._fact(unless)) if isinstance(unless, Fact) else True,
            )
        )

    def add_clauses(self, clauses: Iterable[terms.Clause]) -> None:
        subject = self.commitment.subject
        if self.in_force is False or (
            isinstance(subject, Holding) and self.question.is_void(subject)
        ):
            return
        for clause in clauses:
            self._add(clause)

    def _add(self, clause: terms.Clause) -> None:
        match clause:
            case terms.Promise():
                self._add_promise(clause)
            case terms.Refusal():
                self._add_refusal(clause)
            case terms.CastsVote():
                self._add_cast(clause)
            case terms.OpenToGovern():
                self._add_readiness(self._parties(self.commitment.authors), self.in_force)
            case terms.StaysOutOfCabinet():
                self._exclude_from_cabinet(clause.condition)
            case terms.WithholdsSupport():
                self._exclude_from_cabinet(clause.condition)
                self._add_refusal(
                    terms.Refusal(SUPPORTIVE_ACTIONS, terms.EVERY_VOTE, clause.condition, True)
                )
            case terms.ExcludesOutcome(terms.IfHeldByOther(wanted)) if (
                wanted.office in self._offices
            ):
                self._exclude(self._condition(clause.condition))
            case terms.ActTogether():
                self._add_unity(clause.names)
            case terms.RefusesReliance() if self.question.chooses_cabinet:
                self._add_separation(clause.names)

    # --- what it says -----------------------------------------------------------------------------

    def _add_promise(self, promise: terms.Promise) -> None:
        condition = promise.condition
        if isinstance(condition, terms.IfElected | terms.IfLeads) and self._is_choice(
            condition.candidacy
        ):
            return
        for vote in self._votes(promise.at):
            # Whoever may stay away to deny a quorum has not promised to come whoever wins.
            if promise.may_boycott and self.question.has_quorum(vote) and not self.question.contest:
                continue
            is_specific = promise.at not in (
                terms.FORMATION_VOTES,
                terms.GOVERNMENT,
                terms.EVERY_VOTE,
            )
            effect = self._effect(promise.actions, vote, promise.condition)
            self._store(self.effects.promises, vote, replace(effect, is_specific=is_specific))

    def _add_refusal(self, refusal: terms.Refusal) -> None:
        actions = frozenset(refusal.actions)
        # Nobody stays away while it is open who wins, and terms for a cabinet are no boycott.
        is_on_terms = refusal.at == terms.EVERY_VOTE and refusal.condition is not None
        is_on_winner = isinstance(refusal.condition, terms.IfElected)
        if self.question.is_sitting and (is_on_terms or is_on_winner):
            actions -= {ATTENDS}
        commitment = self.commitment
        may_boycott = (
            isinstance(commitment, StaysAway) or getattr(commitment, "depth", None) == "quorum"
        )
        is_plain = not (may_boycott or commitment.is_supportive)
        for vote in self._votes(refusal.at):
            # With several names on the paper, a refusal of one is no vote for another.
            has_choice = self.question.has_several_candidates(self.question.votes[vote])
            refused = {FOR} if is_plain and has_choice else actions
            effect = self._effect(refused, vote, refusal.condition)
            self._store(
                self.effects.refusals, vote, replace(effect, is_absolute=refusal.is_absolute)
            )

    def _add_cast(self, cast: terms.CastsVote) -> None:
        for index, vote in enumerate(self.question.votes):
            if cast.motion:
                is_meant, is_reversed = cast.motion == vote.topic, vote.must_fail
            else:
                is_meant = vote.government_side != "undeclared" or cast.vote not in OPPOSITE
                is_reversed = vote.government_side == "against"
            if not is_meant:
                continue
            direction = OPPOSITE.get(cast.vote, cast.vote) if is_reversed else cast.vote
            promised = CAST_ACTIONS[direction]
            self._store(self.effects.promises, index, self._effect(promised, index))
            refusal = self._effect(EVERY_ACTION - promised, index)
            self._store(self.effects.refusals, index, replace(refusal, is_absolute=True))

    def _effect(
        self, actions: Iterable[Action], vote: int, condition: terms.Precondition = None
    ) -> ActionEffect:
        at_ballot = self._binds_at_ballot(vote)
        applies = all_of((self._condition(condition, vote), at_ballot))
        source = self.commitment.id
        return ActionEffect(source, frozenset(actions), applies, self.in_force, at_ballot)

    def _store(
        self, table: dict[MembersAtVote, list[ActionEffect]], vote: int, effect: ActionEffect
    ) -> None:
        if effect.applies is not False and effect.actions:
            for members in self.members:
                if members.is_counted(vote):
                    table.setdefault((members, vote), []).append(effect)

    def _exclude(self, formula: Formula) -> None:
        if (excluded := all_of((formula, self.in_force))) is not False:
            self.effects.exclusions.append(Exclusion(self.commitment.id, excluded))

    def _exclude_from_cabinet(self, condition: terms.Precondition) -> None:
        if not self.commitment.members:
            joins = any_of(map(InCabinet, self._cabinet_parties(self.commitment.authors)))
            self._exclude(all_of((joins, self._condition(condition))))

    def _add_readiness(self, parties: Iterable[str], formula: Formula) -> None:
        for party in parties:
            self.effects.ready[party] = any_of((self.effects.ready.get(party, False), formula))

    def _add_unity(self, names: Collection[str]) -> None:
        parties = self._cabinet_parties(names)
        self.effects.unities.append(
            Linkage(self.commitment.id, self.in_force, self.members, parties)
        )
        if self.question.chooses_cabinet:
            has_leader = self._wins(self.question.leading or "", Candidacy(of=tuple(names)))
            self._add_readiness(self._parties(names), all_of((has_leader, self.in_force)))

    def _add_separation(self, names: Collection[str]) -> None:
        parties = self._parties(names)
        others = tuple(members for members in self.question.members if members.party in parties)
        if others:
            self.effects.separations.append(
                Linkage(
                    self.commitment.id,
                    self.in_force,
                    self.members,
                    self._cabinet_parties(names),
                    others,
                )
            )

    # --- at which votes and ballots ---------------------------------------------------------------

    def _votes(self, scope: terms.VoteScope) -> Iterator[int]:
        """Yield the indices of the votes that a clause is about."""
        question = self.question
        if isinstance(scope, Candidacy) and question.is_void(scope):
            return
        for index, vote in enumerate(question.votes):
            if isinstance(scope, Candidacy):
                if self._is_about(scope, vote) and self._office(scope, vote) in self._offices:
                    yield index
            elif scope in (vote.step, terms.EVERY_VOTE) or self._is_on_government(scope, vote):
                yield index

    def _is_on_government(self, scope: str, vote: Vote) -> bool:
        question = self.question
        if scope == terms.FORMATION_VOTES:
            return vote.leads or question.goal.kind == "government"
        if question.is_on_sitting_government:
            return scope == terms.GOVERNMENT and vote.government_side == "for"
        return scope == terms.GOVERNMENT and vote.leads and question.chooses_cabinet

    def _is_about(self, candidacy: Candidacy, vote: Vote) -> bool:
        """True if a commitment on somebody's election counts at a vote."""
        question = self.question
        if candidacy.office is None:
            candidates = question.candidates.get(vote.fills or "", ())
            names_one = any(person in candidates for person in candidacy.candidate)
            return vote.leads or names_one or not any(other.leads for other in question.votes)
        is_filled = any(other.fills == candidacy.office for other in question.votes)
        if candidacy.office == question.leading and (vote.is_nomination or not is_filled):
            return vote.leads
        return is_filled and vote.fills == candidacy.office

    def _office(self, candidacy: Candidacy, vote: Vote) -> str:
        return candidacy.office or vote.fills or self.question.leading or ""

    def _binds_at_ballot(self, index: int) -> Formula:
        """Return the formula that the deciding ballot is one that the commitment is about."""
        vote = self.question.votes[index]
        ballots = [name for name in vote.ballots if self._binds_at(vote, name)]
        if len(ballots) == len(vote.ballots):
            return True
        return any_of(DecidedAt(index, ballot) for ballot in ballots)

    def _binds_at(self, vote: Vote, ballot: str) -> bool:
        """True if the commitment is about a ballot; a second choice is not about the first."""
        commitment, step = self.commitment, self.question.procedure.steps.get(vote.step)
        if commitment.ballots and ballot not in commitment.ballots:
            return False
        is_first = step is None or (ballot == step.ballots[0].id and not vote.is_repeated)
        return not (is_first and commitment.SKIPS_FIRST_BALLOT)

    # --- conditions as formulas -------------------------------------------------------------------

    def _condition(self, condition: terms.Precondition, vote: int | None = None) -> Formula:
        question = self.question
        match condition:
            case terms.IfElected(candidacy, other) if vote is not None:
                wins = self._wins(self._office(candidacy, question.votes[vote]), candidacy)
                return negate(wins) if other else wins
            case terms.IfLeads(candidacy):
                office = question.leading or ""
                is_leading = office in self._offices and candidacy.office in (None, office)
                return is_leading and self._wins(office, candidacy)
            case terms.IfInCabinet(name, other):
                joins = self._joins(name)
                return question.chooses_cabinet and (negate(joins) if other else joins)
            case terms.IfHeldByOther(holding):
                return negate(self._goes_to(holding))
        return True

    def _fact(self, fact: Fact) -> Formula:
        if fact.cabinet:
            return (any_of if fact.either else all_of)(map(self._joins, fact.cabinet))
        office = fact.office or ""
        if office in self._offices:
            return self._wins(office, Candidacy(candidate=fact.in_, of=fact.in_))
        holder = self.question.situation.state.holders.get(office)
        return holder is not None and self._fits(holder, Holding(office=office, in_=fact.in_))

    def _joins(self, name: str) -> Formula:
        """Return the formula that a party, or one of a bloc, is in the cabinet."""
        if self.question.is_on_sitting_government:
            situation = self.question.situation
            return any(situation.side_of(party) == "cabinet" for party in self._parties([name]))
        return any_of(map(InCabinet, self._cabinet_parties([name])))

    def _wins(self, office: str, candidacy: Candidacy) -> Formula:
        """Return the formula that somebody whom a candidacy means wins an office."""
        if not (candidacy.candidate or candidacy.of):
            return True
        meant = (person for person in self._contenders(office) if self._is_meant(candidacy, person))
        return any_of(Wins(office, person) for person in meant)

    def _goes_to(self, holding: Holding) -> Formula:
        """Return the formula that an office goes to one of those demanded, or to nobody yet."""
        office, state = holding.office, self.question.situation.state
        if office in self._offices:
            fitting = (person for person in self._contenders(office) if self._fits(person, holding))
            return any_of(Wins(office, person) for person in fitting)
        if not self.question.chooses_cabinet or office not in state.filled:
            return True
        holder = state.holders.get(office)
        return holder is None or self._fits(holder, holding)

    # --- people and parties -----------------------------------------------------------------------

    @property
    def _offices(self) -> Collection[str]:
        return self.question.candidates.keys()

    def _contenders(self, office: str) -> Iterable[Candidate]:
        """Return the candidates for an office, with the rivals who are on the same paper."""
        question = self.question
        people: list[Candidate | None] = [*question.candidates.get(office, ())]
        for vote in question.votes:
            if (vote.fills or question.leading) == office:
                for ballot in vote.ballots:
                    people += question.rivals_at(vote, ballot, question.procedure)
        return dict.fromkeys(filter(None, people))

    def _is_meant(self, candidacy: Candidacy, person: Candidate) -> bool:
        party = party_of(self.question.situation, person)
        return person in candidacy.candidate or party in self._parties(candidacy.of)

    def _is_choice(self, candidacy: Candidacy) -> bool:
        """True if a candidacy covers several people on one ballot, and so promises nothing."""
        contest = self.question.contest
        names_nobody = not (candidacy.candidate or candidacy.of)
        paper = contest.candidates if contest else ()
        return sum(names_nobody or self._is_meant(candidacy, person) for person in paper) > 1

    def _fits(self, person: Candidate, holding: Holding) -> bool:
        situation = self.question.situation
        party = party_of(situation, person) or ""
        if not holding.community:
            return person in holding.in_ or party in self._parties(holding.in_)
        named = situation.people.get(person) if isinstance(person, str) else None
        definition = situation.parties.get(party)
        community = (named and named.community) or (definition and definition.community)
        return community in (None, holding.community)

    def _parties(self, names: Iterable[str]) -> frozenset[str]:
        return frozenset(self.question.situation.parties_of(names))

    def _cabinet_parties(self, names: Iterable[str]) -> tuple[str, ...]:
        parties = self._parties(names)
        return tuple(party for party in self.question.cabinet_parties if party in parties)


def _add_loyalties(effects: Effects) -> None:
    """Let each candidate's own party, and the parties of their incoming cabinet, vote for them.

    Others who put them forward have promised nothing. Where somebody is elected as soon as enough
    come, a party with a candidate to lead the government comes whoever wins. That is not so for
    another office: there, staying away is a way to hold out for one's candidate.
    """
    question = effects.question
    for office, domain in question.candidates.items():
        for index, vote in enumerate(question.votes):
            leads = office == question.leading and (
                vote.leads or question.goal.kind == "government"
            )
            by_attendance = question.is_decided_by_attendance(index)
            if not (leads or vote.fills == office) or (by_attendance and not vote.leads):
                continue
            for candidate in (*domain, *question.listed_rivals):
                if by_attendance and not isinstance(candidate, str):
                    continue
                for members, source in _loyal_members(question, candidate, leads=leads):
                    if members.is_counted(index):
                        promises = effects.promises.setdefault((members, index), [])
                        promises.append(ActionEffect(source, EVERY_ACTION, Wins(office, candidate)))
                        if by_attendance:
                            promises.append(ActionEffect(source, frozenset({ATTENDS})))


def _loyal_members(
    question: Question, candidate: Candidate, *, leads: bool
) -> Iterator[tuple[MemberRange, str]]:
    situation = question.situation
    # With rivals on the paper, a party's own candidate is one of its commitments.
    has_rivals = question.contest is not None and bool(question.contest.rivals)
    own = () if has_rivals else own_parties(situation, candidate, question.commitments)
    # An agreement that names its leader binds by its own terms, which may have conditions.
    has_terms = situation.incoming.agreed and situation.incoming.under == candidate
    incoming = incoming_parties(situation, candidate) if leads and not has_terms else ()
    # Dissenters stay loyal except where they have said otherwise; excepted members never are.
    commitments = (*question.commitments, *question.sitting_promises)
    dissenters = [question.bound[commitment.id] for commitment in commitments if commitment.members]
    for members in question.members:
        is_dissenting = (
            any(map(members.is_among, dissenters))
            and not situation.parties[members.party].independents
        )
        is_bound = not members.is_individual or is_dissenting
        if is_bound and (members.party in own or members.party in incoming):
            yield members, OWN_CANDIDATE if members.party in own else CABINET
