"""The builder of a page: parties that a reader moves, and the pledges that this breaks.

A `CoalitionBuilder` starts from the first count of the brief, so that both give the same number
until a reader changes something. The ballots in the page's menu are in ``ballot_builder.py``.
"""

from abc import ABC, abstractmethod
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Literal

from formateur.analysis.counts.choices import (
    IN_FAVOR,
    Assignment,
    Choice,
    ChoiceModel,
    Split,
    distribute,
    truth_under,
)
from formateur.analysis.counts.formulas import DecidedAt, Formula
from formateur.analysis.counts.grounding import ground
from formateur.analysis.counts.positions import MemberPosition
from formateur.analysis.goals.candidates import Candidate, UnnamedCandidate, party_of
from formateur.analysis.goals.implied import incoming_parties
from formateur.analysis.goals.members import MemberRange
from formateur.analysis.goals.pending_votes import MAJORITY, MOTION, Vote
from formateur.analysis.goals.question import Question, build_question
from formateur.analysis.goals.winning_conditions import Requirement, WinningCondition
from formateur.analysis.stability import assess_stability
from formateur.analysis.vote_arithmetic import rule_kind
from formateur.analysis.whip import WhipCount
from formateur.constitution.step_text import step_label
from formateur.record.model.commitment_terms import Firmness
from formateur.record.situation import Situation
from formateur.report.document.messages import phrase, say_note
from formateur.report.document.sections import (
    NOT_CALLED_ROW,
    PartySeats,
    RouteItem,
    SeatCount,
    SeatRow,
    Sentence,
)
from formateur.report.lead.outlook import Outlook
from formateur.report.parts.counts import (
    chamber_count,
    formation_count,
    government_rows,
    party_seats,
)
from formateur.report.parts.next_steps import describe_threshold
from formateur.report.wording.assemble import date_count
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import list_obstacles
from formateur.voting.chamber import Composition

Mode = Literal["candidate", "talks", "majority"]
"""The vote on a named leader and their cabinet; that on a cabinet which has no leader yet; or a
majority of the members."""

CHOICES: Mapping[Mode, tuple[Choice, ...]] = {  # one tap gives the first, and another the last
    "candidate": (
        *(Choice.FOR, Choice.CABINET, Choice.SUPPORTS),
        *(Choice.ABSTAINS, Choice.ABSENT, Choice.AGAINST),
    ),
    "talks": (Choice.CABINET, Choice.SUPPORTS, Choice.ABSTAINS, Choice.ABSENT, Choice.AGAINST),
    "majority": (Choice.CABINET, Choice.SUPPORTS, Choice.AGAINST),
}
CHOICE_OF_ROW: Mapping[str, Choice] = {  # by the key of a row; all others are against
    "for": Choice.FOR,
    "for_if": Choice.FOR,
    "government": Choice.CABINET,
    "coalition": Choice.CABINET,
    "support": Choice.SUPPORTS,
    "abstains": Choice.ABSTAINS,
    "in_talks": Choice.UNDECLARED,  # a partner has pledged nothing yet
    "in_deal": Choice.UNDECLARED,
    "undeclared": Choice.UNDECLARED,
    "withholds": Choice.UNDECLARED,
    "unknown": Choice.UNDECLARED,
    "boycotts": Choice.ABSENT,
}


@dataclass(frozen=True, slots=True)
class Group:
    """Members whom a reader moves as one: a party or bloc, or the part of it that is in one row.

    ``units`` are indices of the builder's units.
    """

    id: str
    party: PartySeats
    units: tuple[int, ...]
    name: str


@dataclass(frozen=True, eq=False)
class Builder(ABC):
    """A count that a reader can change group by group."""

    situation: Situation = field(repr=False)
    groups: tuple[Group, ...] = field(repr=False)

    @property
    @abstractmethod
    def units(self) -> Sequence[MemberRange]:
        """The members for whom choices are made; formulas refer to them by their index."""

    @property
    @abstractmethod
    def starts(self) -> Sequence[Choice]:
        """The choice of each of the `units` on the record."""

    @property
    @abstractmethod
    def breaches(self) -> dict[str, Formula]:
        """For each commitment that a choice could break, by its id: true if it is broken."""

    def start_of(self, group: Group) -> Split:
        """Return what the members of ``group`` do on the record."""
        split = Counter[Choice]()
        for unit in group.units:
            split[self.starts[unit]] += self.units[unit].seats
        return split

    def assignment(self, settings: Mapping[str, Split]) -> Assignment:
        """Return the choices of all units if some groups, by id, depart from the record."""
        shares: dict[int, Counter[str]] = {}
        for group in self.groups:
            units = [(self.starts[unit], self.units[unit].seats) for unit in group.units]
            split = settings.get(group.id) or self.start_of(group)
            shares |= dict(zip(group.units, distribute(split, units), strict=True))
        return [shares[unit] for unit in range(len(self.units))]

    @cached_property
    def pledges(self) -> dict[str, Sentence]:
        """The wording of those `breaches` that are commitments or customs on record, by id."""
        sentences = {}
        for key in self.breaches:
            if listed := list_obstacles("", [key], self.situation).obstacles:
                sentences[key] = listed[0].sentence
        return sentences

    def firmness(self, key: str) -> Literal["red_line", "pledge", "inferred"]:
        """Return how firm one of the `pledges` is; ``inferred`` if nobody has stated it."""
        active = self.situation.commitments.get(key)
        if active and active.commitment.basis == "inferred":
            return "inferred"
        return "red_line" if active and active.commitment.level is Firmness.RED_LINE else "pledge"

    def broken(self, assignment: Assignment) -> list[str]:
        """Return the ids of the `pledges` that an assignment breaks."""
        return [key for key in self.pledges if truth_under(self.breaches[key], assignment)]

    def _surname(self, holders: Iterable[Candidate]) -> str | None:
        people = filter(None, map(Names(self.situation).known_person, holders))
        return next((person.short for person in people), None)


@dataclass(frozen=True, eq=False)
class CoalitionBuilder(Builder):
    """A government whose parties a reader can change.

    By the id of each group, ``rows`` has its row in the ``count`` that it starts from, and
    ``choices`` its choice on the record. ``requirement`` is the one that the line in the picture
    stands for, if any.

    Examples
    --------
    One more member gives Gantz 62 votes, and two pledges are broken:

    >>> import formateur as fm
    >>> builder = create_builder(Outlook(fm.load("Israel").on("2020-03-17")))
    >>> choices = builder.assignment({"gesher": {Choice.FOR: 1}})
    >>> sum(seats.get("for", 0) + seats.get("cabinet", 0) for seats in choices)
    62
    >>> truth_under(builder.model.passes, choices), len(builder.broken(choices))
    (True, 2)
    """

    count: SeatCount = field(repr=False)
    rows: Mapping[str, SeatRow] = field(repr=False)
    choices: Mapping[str, Choice] = field(repr=False)
    mode: Mode
    model: ChoiceModel = field(repr=False)
    requirement: Requirement | None = field(repr=False)

    @property
    def units(self) -> Sequence[MemberRange]:
        """The members of the model."""
        return self.model.units

    @cached_property
    def starts(self) -> Sequence[Choice]:
        """The choice of each of the `units` on the record."""
        starts = {unit: self.choices[group.id] for group in self.groups for unit in group.units}
        return [starts[unit] for unit in range(len(self.units))]

    @cached_property
    def breaches(self) -> dict[str, Formula]:
        """Those of the model, but none that a government in office has broken already."""
        if self.mode != "majority":
            return self.model.breaches
        start, breaches = self.assignment({}), self.model.breaches.items()
        return {key: formula for key, formula in breaches if not truth_under(formula, start)}

    @property
    def id(self) -> str:
        """Its name in the menu and in an address."""
        return "with-candidate" if self.mode == "candidate" else "any-coalition"

    @property
    def label(self) -> str:
        """Its entry in the menu."""
        return phrase("page-builder", who=self.candidate if self.mode == "candidate" else None)

    @property
    def subject(self) -> str:
        """A key for what is voted on, by which a saved link notices that the vote has changed."""
        step = self.model.effects.question.votes[self.model.ballot.vote].step
        names = (holder for holder in self.model.holders.values() if isinstance(holder, str))
        return ".".join(filter(None, (self.mode, step, *names)))

    def opposite(self, choice: Choice) -> Choice:
        """Return the choice of those members who rebel against their group's ``choice``."""
        choices = CHOICES[self.mode]
        if choice in (*IN_FAVOR, Choice.ABSTAINS):
            return choices[-1]
        return Choice.SUPPORTS if Choice.SUPPORTS in choices else choices[0]

    @property
    def candidate(self) -> str | None:
        """The surname of whoever is voted on, if that is one named person."""
        return self._surname(self.model.holders.values())

    @property
    def rule(self) -> str:
        """The rule of the vote as a sentence."""
        question, ballot = self.model.effects.question, self.model.ballot
        step = question.votes[ballot.vote].step
        if step == MAJORITY:
            return phrase("page-rule-majority", **date_count(self.situation))
        is_motion = step not in question.procedure.steps
        rule = question.procedure.rule(step, None if is_motion else ballot.ballot)
        needs = describe_threshold(question.procedure, rule, question.compositions[ballot.vote])
        return say_note("page-rule", step=step_label(question.procedure, step), needs=needs).text

    def preset(self, route: RouteItem) -> dict[str, Split] | None:
        """Return the settings that show a route; None if it is a route to something else.

        That is so if it needs another candidate or chamber. Of its `_settings_for`, those that
        break no more than it does come first.
        """
        composition = self.model.effects.question.compositions[self.model.ballot.vote]
        leaders = self.model.holders.values()
        if not is_row_of(route, composition):
            return None
        if leaders and not self._may_lead(route):
            return None
        options = list(self._settings_for(route))
        for settings in options:
            if {*self.broken(self.assignment(settings))} <= {*route.breaks}:
                return settings
        return options[0]

    def _may_lead(self, route: RouteItem) -> bool:
        """True if ``route`` is the candidate's; without a leader, if their party is its largest."""
        leaders = self.model.holders.values()
        if route.leader:
            return route.leader in leaders
        largest = max(route.supporters, key=route.supporters.__getitem__, default=None)
        return largest in [party_of(self.situation, leader) for leader in leaders]

    def _settings_for(self, route: RouteItem) -> Iterator[dict[str, Split]]:
        """Yield the route with all its supporters in the cabinet, then with the leader's alone."""
        choices = CHOICES[self.mode]
        for partner in dict.fromkeys((choices[0], self.opposite(choices[-1]))):
            seats = {partner: Counter(route.supporters)}
            if Choice.ABSTAINS in choices:
                seats[Choice.ABSTAINS] = Counter(route.tolerating)
            settings: dict[str, Split] = {}
            # Of a divided party, those who are there already go first, then the undeclared.
            order = [*seats, Choice.UNDECLARED]
            for group in sorted(self.groups, key=lambda item: _rank(self.choices[item.id], order)):
                choice, number = self._take(group, seats)
                if choice in IN_FAVOR and route.leading_party in group.party.parties:
                    choice = Choice.CABINET
                split = +Counter(
                    {choice: number, self.opposite(choice): group.party.seats - number}
                )
                if split != self.start_of(group):
                    settings[group.id] = split
            yield settings

    def _take(self, group: Group, seats: Mapping[Choice, Counter[str]]) -> tuple[Choice, int]:
        """Return a group's choice in a route and how many make it; take them off ``seats``."""
        start = self.choices[group.id]
        for choice, left in seats.items():
            if taken := left & Counter(group.party.parties):
                left.subtract(taken)
                is_kept = self.mode == "candidate" and {choice, start} <= {*IN_FAVOR}
                return start if is_kept else choice, taken.total()
        return Choice.AGAINST if start in IN_FAVOR else start, group.party.seats


def is_row_of(route: RouteItem, chamber: Composition) -> bool:
    """Return whether ``route`` counts seats of ``chamber``; without a bar, whether it could."""
    if route.bar:
        return route.bar.chamber == chamber.chamber
    return Counter(route.supporters) <= Counter(chamber.parties)


def seats_by_party(row: SeatRow) -> Counter[str]:
    """Return the seats of each party in a ``row``, also of those that it lists as a bloc."""
    return sum((Counter(item.parties) for item in row.parties), Counter())


def _may_cut_through_groups(rows: Sequence[SeatRow]) -> bool:
    """True if the largest party stands apart from its bloc, or independents are in two rows."""
    parties = [party for row in rows for party in seats_by_party(row)]
    return rows[0].key == "largest" or len({*parties}) < len(parties)


def _rank(choice: Choice, order: Sequence[Choice]) -> int:
    return order.index(choice) if choice in order else len(order)


def create_builder(outlook: Outlook) -> CoalitionBuilder | None:
    """Return the builder for the first count of a brief.

    None if there is nobody to bargain with, or if that count is of a vote that makes no cabinet:
    see `counted_vote`.
    """
    situation, count = outlook.situation, next(iter(outlook.standing_counts), None)
    if count is None or len(situation.composition().parties) < 2:
        return None
    if whip := counted_vote(outlook):
        return _candidate_builder(whip, count)
    if situation.is_led_by_head_of_state:
        return None
    if count.topic == "chamber" and outlook.assessment.is_forming:
        return _talks_builder(outlook.assessment.binding_vote, count) or majority_builder(
            situation, count
        )
    return majority_builder(situation, count)


def create_builders(outlook: Outlook) -> list[CoalitionBuilder]:
    """Return the builder of `create_builder`; while a government is awaited, also one for any.

    So a row of ``coalitions`` has a builder whoever leads it, and whichever vote comes first.
    """
    situation, first = outlook.situation, create_builder(outlook)
    builders = [first] if first else []
    is_open = situation.awaits_government and not situation.is_led_by_head_of_state
    if not is_open or (first and first.mode != "candidate"):
        return builders
    chamber = chamber_count(situation)
    if chamber is None or len(situation.composition().parties) < 2:
        return builders
    whip, count, second = outlook.assessment.binding_vote, formation_count(outlook.assessment), None
    if whip and count and whip.vote.leads and whip.threshold.kind != "quorum":
        second = _talks_builder(whip, count)
    second = second or majority_builder(situation, chamber)
    return [*builders, second] if second else builders


def counted_vote(outlook: Outlook) -> WhipCount | None:
    """Return the vote that the first count of a brief is about; None if it shows a government."""
    assessment, count = outlook.assessment, next(iter(outlook.standing_counts), None)
    if count is None:
        return None
    if count.topic == "vote":
        return WhipCount.of(assessment.pending) if assessment.pending else None
    whip = assessment.binding_vote if count.topic == "chamber" else None
    if whip is None or whip.count.composition.chamber != count.chamber:
        return None
    return whip if not whip.vote.leads or whip.threshold.kind == "quorum" else None


def _candidate_builder(whip: WhipCount, count: SeatCount) -> CoalitionBuilder | None:
    """Return the builder for a vote on a leader and their cabinet; None for any other ``whip``."""
    tally, question, situation = whip.count, whip.analysis.question, whip.analysis.situation
    if rule_kind(tally) == "quorum" or not (question.chooses_cabinet and whip.vote.leads):
        return None
    ballot = DecidedAt(tally.vote, tally.condition.ballot)
    # Of several votes, this one decides only its own office.
    decided = (whip.vote.fills, question.leading)
    holders = {office: who for office, who in tally.holders.items() if office in decided}
    units = tuple(position.members for position in tally.positions)
    model = ChoiceModel(ground(question), ballot, units, _conditions_at(question, ballot), holders)
    groups, rows, choices = _groups(situation, count, units, whip.rows)
    if leader := holders.get(question.leading or ""):
        for group in groups:
            if choices[group.id] is Choice.FOR:
                choices[group.id] = _choice_of_backer(group, model, leader)
    requirement = tally.decisive.requirement if tally.decisive and count.threshold else None
    return CoalitionBuilder(
        situation, groups, count, rows, choices, "candidate", model, requirement
    )


def _choice_of_backer(group: Group, model: ChoiceModel, leader: Candidate) -> Choice:
    """Return the cabinet, or outside support, for a ``group`` that leads or has signed a deal."""
    situation, parties = model.effects.question.situation, group.party.parties.keys()
    own = model.effects.cabinet_party_of(leader)
    signed = incoming_parties(situation, leader)
    outside = situation.parties_of(situation.incoming.support or situation.cabinet.support)
    if parties.isdisjoint((own, *signed)):
        return Choice.FOR
    is_outside = own not in parties and parties <= {*outside}
    return Choice.SUPPORTS if is_outside else Choice.CABINET


def _talks_builder(whip: WhipCount | None, count: SeatCount) -> CoalitionBuilder | None:
    """Return the builder for the vote that binds while a government has no candidate."""
    if whip is None or whip.count.composition.chamber != count.chamber:
        return None
    question, decisive = whip.analysis.question, whip.count.decisive
    if question.goal.kind != "government" or not question.chooses_cabinet:
        return None
    if decisive is None or whip.threshold.kind == "plurality":
        return None
    ballot = DecidedAt(whip.count.vote, whip.count.condition.ballot)
    model = _model_with_any_leader(question, ballot, count)
    groups, rows, choices = _groups(question.situation, count, model.units, {})
    requirement = None if decisive.requirement.group else decisive.requirement
    return CoalitionBuilder(
        question.situation, groups, count, rows, choices, "talks", model, requirement
    )


def majority_builder(
    situation: Situation, count: SeatCount, *, knows_leader: bool = True
) -> CoalitionBuilder | None:
    """Return the builder for a majority of a chamber, with the pledges that outlast a formation.

    ``knows_leader`` is False if the seats are placeholders, so that no party is the largest.
    """
    question = build_question(situation, "successor")
    if question is None:
        return None
    question = replace(question, votes=(Vote(MAJORITY, leads=True, chamber=count.chamber),))
    model = _model_with_any_leader(question, DecidedAt(0, MOTION), count)
    model = model if knows_leader else replace(model, leaders=())
    positions = {}
    if count.topic == "government":
        stability = assess_stability(
            situation, count.chamber if situation.is_presidential else None
        )
        assert stability  # noqa: S101 - the count was made from it
        positions = government_rows(stability)
        model = replace(
            model, units=tuple(position.members for position in stability.count.positions)
        )
    groups, rows, choices = _groups(situation, count, model.units, positions)
    requirement = model.conditions[0].requirements[0]
    return CoalitionBuilder(situation, groups, count, rows, choices, "majority", model, requirement)


def _model_with_any_leader(question: Question, ballot: DecidedAt, count: SeatCount) -> ChoiceModel:
    """Return a vote's model in which the incumbent's party leads a cabinet, else the largest."""
    situation, office = question.situation, question.leading or ""
    seats = question.compositions[ballot.vote].parties
    head = party_of(situation, situation.government.head) if count.topic == "government" else None
    parties = [party for party in seats if not situation.parties[party].independents]
    parties.sort(key=lambda party: (party != head, -seats[party], party))
    named = {
        party_of(situation, person): person
        for person in reversed(question.candidates.get(office, ()))
        if isinstance(person, str)
    }
    leaders = tuple(named.get(party, UnnamedCandidate(party)) for party in parties)
    question = replace(question, candidates={**question.candidates, office: leaders})
    units = tuple(members for members in question.members if members.is_counted(ballot.vote))
    conditions = _conditions_at(question, ballot)
    return ChoiceModel(ground(question), ballot, units, conditions, leaders=leaders)


def _conditions_at(question: Question, ballot: DecidedAt) -> tuple[WinningCondition, ...]:
    conditions = question.winning_conditions()[ballot.vote]
    return tuple(condition for condition in conditions if condition.ballot == ballot.ballot)


def _groups(
    situation: Situation,
    count: SeatCount,
    units: Sequence[MemberRange],
    positions: Mapping[str, Sequence[MemberPosition]],
) -> tuple[tuple[Group, ...], dict[str, SeatRow], dict[str, Choice]]:
    """Return the parties of a count's rows, the smallest too, with the row and choice of each.

    Without ``positions`` they are whole parties.
    """
    entries, rows = [], tuple(row for row in count.rows if row.key != NOT_CALLED_ROW)
    if count.topic == "chamber" and _may_cut_through_groups(rows):
        rows = (replace(rows[-1], parties=tuple(item for row in rows for item in row.parties)),)
    for row in rows:
        seats = seats_by_party(row)
        in_row = {position.members for position in positions.get(row.key, ())} or {*units}
        listed = party_seats(
            situation, situation.chamber(count.chamber), seats, positions.get(row.key, ()), None
        )
        for party in listed:
            own = (unit for unit in in_row if unit.party in party.parties)
            entries.append((row, party, tuple(sorted(map(units.index, own)))))
    others = Choice.AGAINST if positions else Choice.UNDECLARED
    starts = dict(CHOICE_OF_ROW)
    if count.threshold and count.threshold.counts == "against":
        starts["presumed"] = Choice.UNDECLARED  # or a presumption would bring a government down
    groups: list[Group] = []
    row_of: dict[str, SeatRow] = {}
    for row, party, indices in sorted(entries, key=lambda entry: -entry[1].seats):
        key = f"{party.id}.{row.key}" if party.id in row_of else str(party.id)
        groups.append(Group(key, party, indices, party.name))
        row_of[key] = row
    return tuple(groups), row_of, {key: starts.get(row.key, others) for key, row in row_of.items()}
