"""The interactive coalition builder of a page: its vote, the groups to move, and the pledges.

It starts from the first count of the brief, so that both give the same number until a reader
changes something.
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Literal

from formateur.analysis.counts.choices import IN_FAVOR, Assignment, Choice, ChoiceModel, truth_under
from formateur.analysis.counts.formulas import DecidedAt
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
from formateur.record.polity import Situation
from formateur.report.document.messages import phrase, say_note
from formateur.report.document.sections import PartySeats, RouteItem, SeatCount, SeatRow, Sentence
from formateur.report.lead.outlook import Outlook
from formateur.report.parts.counts import government_rows, party_seats
from formateur.report.parts.next_steps import describe_threshold
from formateur.report.wording.assemble import date_count
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import list_obstacles

Mode = Literal["candidate", "vote", "quorum", "talks", "majority"]
"""A vote on a named leader and their cabinet; any other vote; attendance; the vote on a cabinet
that has no leader yet; or a majority of the members."""

CHOICES: Mapping[Mode, tuple[Choice, ...]] = {  # one tap gives the first, and another the last
    "candidate": (
        *(Choice.FOR, Choice.CABINET, Choice.SUPPORTS),
        *(Choice.ABSTAINS, Choice.ABSENT, Choice.AGAINST),
    ),
    "vote": (Choice.FOR, Choice.ABSTAINS, Choice.ABSENT, Choice.AGAINST),
    "quorum": (Choice.ATTENDS, Choice.ABSENT),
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
    "attends": Choice.ATTENDS,
    "in_talks": Choice.UNDECLARED,  # a partner has pledged nothing yet
    "in_deal": Choice.UNDECLARED,
    "undeclared": Choice.UNDECLARED,
    "independents": Choice.UNDECLARED,
    "unknown": Choice.UNDECLARED,
    "boycotts": Choice.ABSENT,
}
Setting = tuple[Choice, int]
"""A group's choice, and how many of its members rebel against it."""


@dataclass(frozen=True, slots=True)
class Group:
    """Members whom a reader moves as one: a party or bloc, or the part of it that is in one row.

    ``units`` are indices of the model's units, and ``start`` is their choice on the record.
    """

    id: str
    row: SeatRow
    party: PartySeats
    units: tuple[int, ...]
    start: Choice


@dataclass(frozen=True, eq=False)
class CoalitionBuilder:
    """A vote whose outcome a reader can change party by party.

    ``requirement`` is the one that the line in the picture stands for, if there is a line.

    Examples
    --------
    Two more parties give Eisenkot 67 votes, and break two red lines:

    >>> import formateur as fm
    >>> builder = create_builder(Outlook(fm.load("Israel").on("2020-03-17")))
    >>> choices = builder.assignment({"gesher": (Choice.FOR, 0)})
    >>> sum(seats.get("for", 0) + seats.get("cabinet", 0) for seats in choices)
    62
    >>> truth_under(builder.model.passes, choices), len(builder.broken(choices))
    (True, 2)
    """

    situation: Situation = field(repr=False)
    mode: Mode
    model: ChoiceModel = field(repr=False)
    groups: tuple[Group, ...] = field(repr=False)
    requirement: Requirement | None = field(repr=False)

    @property
    def subject(self) -> str:
        """A key for what is voted on, by which a saved link notices that the vote has changed."""
        step = self.model.effects.question.votes[self.model.ballot.vote].step
        names = (holder for holder in self.model.holders.values() if isinstance(holder, str))
        return ".".join(filter(None, (self.mode, step, *names)))

    def opposite(self, choice: Choice) -> Choice:
        """Return the choice of those members who rebel against their group's ``choice``."""
        choices = CHOICES[self.mode]
        if choice in (*IN_FAVOR, Choice.ATTENDS, Choice.ABSTAINS):
            return choices[-1]
        return Choice.SUPPORTS if Choice.SUPPORTS in choices else choices[0]

    def assignment(self, settings: Mapping[str, Setting]) -> Assignment:
        """Return the choices of all units if some groups, by id, depart from the record.

        Rebels are taken from a group's last unit first.
        """
        assignment = [Counter[str]() for _ in self.model.units]
        for group in self.groups:
            choice, rebels = settings.get(group.id, (group.start, 0))
            for unit in reversed(group.units):
                seats = self.model.units[unit].seats
                leaving = min(rebels, seats)
                assignment[unit].update({choice: seats - leaving, self.opposite(choice): leaving})
                rebels -= leaving
        return assignment

    @cached_property
    def pledges(self) -> dict[str, Sentence]:
        """The commitments and customs that a choice could break, by id.

        Those that a government in office has broken already are left out.
        """
        start, sentences = self.assignment({}), {}
        for key, formula in self.model.breaches.items():
            is_history = self.mode == "majority" and truth_under(formula, start)
            if not is_history and (listed := list_obstacles("", [key], self.situation).obstacles):
                sentences[key] = listed[0].sentence
        return sentences

    def firmness(self, key: str) -> Literal["red_line", "pledge", "inferred"]:
        """Return how firm one of the `pledges` is; ``inferred`` if nobody has stated it."""
        active = self.situation.commitments.get(key)
        if active and active.commitment.basis == "inferred":
            return "inferred"
        return "red_line" if active and active.commitment.level is Firmness.RED_LINE else "pledge"

    @property
    def candidate(self) -> str | None:
        """The surname of whoever is voted on, if that is one named person."""
        people = [
            *filter(None, map(Names(self.situation).known_person, self.model.holders.values()))
        ]
        is_on_person = self.mode != "quorum" and people
        return people[0].short if is_on_person else None

    @property
    def rule(self) -> str:
        """The rule of the vote as a sentence; empty for a quorum, which needs no explaining."""
        question, ballot = self.model.effects.question, self.model.ballot
        step = question.votes[ballot.vote].step
        if step == MAJORITY:
            return phrase("page-rule-majority", **date_count(self.situation))
        if self.mode == "quorum":
            return ""
        is_motion = step not in question.procedure.steps
        rule = question.procedure.rule(step, None if is_motion else ballot.ballot)
        needs = describe_threshold(question.procedure, rule, question.compositions[ballot.vote])
        return say_note("page-rule", step=step_label(question.procedure, step), needs=needs).text

    def broken(self, assignment: Assignment) -> list[str]:
        """Return the ids of the `pledges` that an assignment breaks."""
        return [key for key in self.pledges if truth_under(self.model.breaches[key], assignment)]

    def preset(self, route: RouteItem) -> dict[str, Setting] | None:
        """Return the settings that show a route; None if it is a route to something else.

        That is so if it needs another candidate, chamber or rule: the choice would then not pass,
        or would break more than the route does.
        """
        composition = self.model.effects.question.compositions[self.model.ballot.vote]
        leaders = self.model.holders.values()
        is_other_leader = self.mode != "quorum" and route.leader and leaders
        if route.bar is None or route.bar.chamber != composition.chamber:
            return None
        if is_other_leader and route.leader not in leaders:
            return None
        for settings in self._settings_for(route, route.bar):
            assignment = self.assignment(settings)
            passes = truth_under(self.model.passes, assignment)
            if passes and {*self.broken(assignment)} <= {*route.breaks}:
                return settings
        return None

    def _settings_for(self, route: RouteItem, bar: SeatCount) -> Iterator[dict[str, Setting]]:
        """Yield the route with all its supporters in the cabinet, then with the leader's alone."""
        choices = CHOICES[self.mode]
        for partner in dict.fromkeys((choices[0], self.opposite(choices[-1]))):
            choice_of_side = {"for": partner, "attends": choices[0], "abstains": Choice.ABSTAINS}
            rows = (row for row in bar.rows if choice_of_side.get(row.side) in choices)
            seats = {choice_of_side[row.side]: _seats_by_party(row) for row in rows}
            settings = {}
            # Of a divided party, those who are there already go first, then the undeclared.
            order = [*seats, Choice.UNDECLARED]
            for group in sorted(self.groups, key=lambda group: _rank(group.start, order)):
                choice, rebels = self._take(group, seats)
                if choice in IN_FAVOR and route.leading_party in group.party.parties:
                    choice = Choice.CABINET if Choice.CABINET in choices else choice
                if (choice, rebels) != (group.start, 0):
                    settings[group.id] = choice, rebels
            yield settings

    def _take(self, group: Group, seats: Mapping[Choice, Counter[str]]) -> Setting:
        """Return what a group does in a route, and take its members off the route's ``seats``."""
        for choice, left in seats.items():
            if taken := left & Counter(group.party.parties):
                left.subtract(taken)
                is_kept = self.mode == "candidate" and {choice, group.start} <= {*IN_FAVOR}
                return group.start if is_kept else choice, group.party.seats - taken.total()
        is_left_out = group.start in (*IN_FAVOR, Choice.ATTENDS)
        return CHOICES[self.mode][-1] if is_left_out else group.start, 0


def _seats_by_party(row: SeatRow) -> Counter[str]:
    return sum((Counter(item.parties) for item in row.parties), Counter())


def _may_cut_through_groups(rows: Sequence[SeatRow]) -> bool:
    """True if the largest party stands apart from its bloc, or independents are in two rows."""
    parties = [party for row in rows for party in _seats_by_party(row)]
    return rows[0].key == "largest" or len({*parties}) < len(parties)


def _rank(choice: Choice, order: Sequence[Choice]) -> int:
    return order.index(choice) if choice in order else len(order)


def create_builder(outlook: Outlook) -> CoalitionBuilder | None:
    """Return the builder for the first count of a brief.

    None if that is the result of a vote, or if there is nobody to bargain with.
    """
    situation, count = outlook.situation, next(iter(outlook.counts), None)
    if count is None or outlook.lost_ballot or len(situation.composition().parties) < 2:
        return None
    if count.topic == "vote" and outlook.assessment.pending:
        return _vote_builder(WhipCount.of(outlook.assessment.pending), count)
    if situation.is_led_by_head_of_state:
        return None
    if count.topic == "chamber" and outlook.assessment.is_forming:
        return _talks_builder(outlook.assessment.binding_vote, count) or majority_builder(
            situation, count
        )
    return majority_builder(situation, count)


def _vote_builder(whip: WhipCount, count: SeatCount) -> CoalitionBuilder | None:
    """Return the builder for the vote of ``whip``, starting from the rows of ``count``."""
    if rule_kind(whip.count) == "quorum" and not whip.has_quorum:
        return None  # the rows are of attendance, which does not decide by itself
    tally, question, situation = whip.count, whip.analysis.question, whip.analysis.situation
    vote, ballot = question.votes[tally.vote], DecidedAt(tally.vote, tally.condition.ballot)
    requirement = tally.decisive.requirement if tally.decisive else None
    mode: Mode = "candidate" if question.chooses_cabinet and vote.leads else "vote"
    conditions = _conditions_at(question, ballot)
    if requirement and rule_kind(tally) == "quorum":
        mode, conditions = "quorum", (WinningCondition(ballot.ballot, (requirement,)),)
    # Of several votes, this one decides only its own office.
    decided = (vote.fills, question.leading if vote.leads else None)
    holders = {office: who for office, who in tally.holders.items() if office in decided}
    units = tuple(position.members for position in tally.positions)
    model = ChoiceModel(
        ground(question), ballot, units, conditions, holders, counts_attendance=mode == "quorum"
    )
    groups = _starting_groups(whip, count, model, mode)
    return CoalitionBuilder(
        situation, mode, model, groups, requirement if count.threshold else None
    )


def _starting_groups(
    whip: WhipCount, count: SeatCount, model: ChoiceModel, mode: Mode
) -> tuple[Group, ...]:
    """Return the groups of a vote's builder, each with the choice that the record gives it."""
    rows = whip.rows if count.topic == "vote" else {}
    groups = _groups(whip.analysis.situation, count, model.units, rows)
    if count.topic == "chamber":  # parties in talks start as present, or in favour
        groups = tuple(_outside_cabinet(group, CHOICES[mode][0]) for group in groups)
    leader = model.holders.get(whip.analysis.question.leading or "")
    if mode == "candidate" and leader:
        groups = tuple(_with_cabinet(group, model, leader) for group in groups)
    return groups


def _outside_cabinet(group: Group, choice: Choice) -> Group:
    return replace(group, start=choice) if group.start is Choice.CABINET else group


def _with_cabinet(group: Group, model: ChoiceModel, leader: Candidate) -> Group:
    """Move a group into the cabinet, or outside support, if it leads or has signed a deal."""
    situation, parties = model.effects.question.situation, group.party.parties.keys()
    own = model.effects.cabinet_party_of(leader)
    signed = incoming_parties(situation, leader)
    outside = situation.parties_of(situation.incoming.support or situation.cabinet.support)
    if group.start is not Choice.FOR or parties.isdisjoint((own, *signed)):
        return group
    is_outside = own not in parties and parties <= {*outside}
    return replace(group, start=Choice.SUPPORTS if is_outside else Choice.CABINET)


def _talks_builder(whip: WhipCount | None, count: SeatCount) -> CoalitionBuilder | None:
    """Return the builder for the vote that binds while a government has no candidate."""
    if whip is None or whip.count.composition.chamber != count.chamber:
        return None
    if not whip.vote.leads or whip.threshold.kind == "quorum":
        return _vote_builder(whip, count)
    question, decisive = whip.analysis.question, whip.count.decisive
    if question.goal.kind != "government" or not question.chooses_cabinet:
        return None
    if decisive is None or whip.threshold.kind == "plurality":
        return None
    ballot = DecidedAt(whip.count.vote, whip.count.condition.ballot)
    model = _model_with_any_leader(question, ballot, count)
    groups = _groups(question.situation, count, model.units, {})
    requirement = None if decisive.requirement.group else decisive.requirement
    return CoalitionBuilder(question.situation, "talks", model, groups, requirement)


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
    rows = {}
    if count.topic == "government":
        stability = assess_stability(
            situation, count.chamber if situation.is_presidential else None
        )
        assert stability  # noqa: S101 - the count was made from it
        rows = government_rows(stability)
        model = replace(
            model, units=tuple(position.members for position in stability.count.positions)
        )
    groups = _groups(situation, count, model.units, rows)
    return CoalitionBuilder(
        situation, "majority", model, groups, model.conditions[0].requirements[0]
    )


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
) -> tuple[Group, ...]:
    """Return the parties of a count's rows, the smallest too; without positions, whole parties."""
    entries, rows = [], count.rows
    if count.topic == "chamber" and _may_cut_through_groups(rows):
        rows = (replace(rows[-1], parties=tuple(item for row in rows for item in row.parties)),)
    for row in rows:
        seats = _seats_by_party(row)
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
    groups: dict[str, Group] = {}
    for row, party, indices in sorted(entries, key=lambda entry: -entry[1].seats):
        key = f"{party.id}.{row.key}" if party.id in groups else str(party.id)
        groups[key] = Group(key, row, party, indices, starts.get(row.key, others))
    return tuple(groups.values())
