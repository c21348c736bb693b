"""The votes in the menu of a page's builder: their ballots, the parties to move, and the words."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import NamedTuple

from formateur.analysis.counts.choices import Choice, Split, truth_under
from formateur.analysis.counts.formulas import Formula
from formateur.analysis.decision_votes import why_not_counted
from formateur.analysis.divisions import UNLISTED, Division, Start, divisions_of
from formateur.analysis.goals.candidates import Candidate
from formateur.analysis.goals.members import MemberRange
from formateur.analysis.goals.question import Goal
from formateur.analysis.goals.vote_menu import VOTE_KINDS, BallotKey, MenuVote, vote_menu
from formateur.analysis.whip import WhipCount
from formateur.constitution.step_text import group_label, replace_group_ids, step_label, verb_phrase
from formateur.constitution.steps import Motion, motion_key
from formateur.formatting import capitalize
from formateur.record.situation import Situation
from formateur.report.document.messages import as_heading, join, phrase, say_note
from formateur.report.document.sections import PartySeats, RouteItem
from formateur.report.lead.outlook import Outlook
from formateur.report.parts.counts import name_non_voting, party_seats
from formateur.report.parts.next_steps import describe_threshold
from formateur.report.polity.coalition_builder import Builder, Group, is_row_of
from formateur.report.wording.fact_evidence import rule_evidence
from formateur.voting.rules import MostVotes

BALLOT_CHOICES = (Choice.FOR, Choice.AGAINST, Choice.ABSTAINS, Choice.ABSENT, Choice.UNDECLARED)


@dataclass(frozen=True, eq=False)
class BallotBuilder(Builder):
    """One ballot whose outcome a reader can change party by party.

    Ballots with the same ``sheet`` have the same ``groups``, and share a reader's choices: the
    rounds of an election do, and two chambers do not.

    Examples
    --------
    Without the Socialists, the motion of censure is 25 votes short:

    >>> import formateur as fm
    >>> (ballot,) = create_votes(Outlook(fm.load("France").on("2026-11-14")))[0].ballots
    >>> choices = ballot.assignment({"soc": {Choice.ABSTAINS: 68}})
    >>> sum(seats.get("for", 0) for seats in choices), truth_under(ballot.division.needs, choices)
    (263, False)
    """

    division: Division = field(repr=False)
    sheet: str

    @property
    def id(self) -> str:
        """Its name in an address."""
        step, ballot = self.division.key
        return ".".join(filter(None, (step.removeprefix(motion_key("")), ballot)))

    @property
    def units(self) -> Sequence[MemberRange]:
        """All seated members."""
        return self.division.units

    @property
    def starts(self) -> Sequence[Choice]:
        """The choice of each of the `units` on the record."""
        return [start.choice for start in self.division.starts]

    @property
    def breaches(self) -> dict[str, Formula]:
        """For each commitment, by its id: true if it is broken."""
        return self.division.breaches

    @property
    def candidate(self) -> str | None:
        """The surname of whoever is voted for, if that is one named person."""
        division = self.division
        if division.model is None or division.is_against_government or division.turns_on_quorum:
            return None
        if division.model.effects.question.is_on_sitting_government:
            return None
        return self._surname(division.model.holders.values())

    @property
    def candidates(self) -> list[Candidate]:
        """Whoever would hold an office if it passed."""
        return list(self.division.model.holders.values()) if self.division.model else []

    @property
    def round(self) -> int | None:
        """Its place among the ballots of its step, from 1; None if it is the only one."""
        step = self.division.procedure.steps.get(self.division.key.step)
        rounds = [ballot.id for ballot in step.ballots] if step else []
        return rounds.index(str(self.division.key.ballot)) + 1 if len(rounds) > 1 else None

    @property
    def rule(self) -> str:
        """What it needs, with the article, and the quorum."""
        division, procedure = self.division, self.division.procedure
        evidence = rule_evidence(self.situation, division.key.step, division.rule.cite)
        return say_note(
            "page-ballot-rule",
            step=step_label(procedure, division.key.step),
            needs=describe_threshold(procedure, division.rule, division.composition),
            cite=division.rule.cite,
            quorum=division.attendance,
            is_unchecked=any(item.is_unchecked for item in evidence),
        ).text

    @property
    def remarks(self) -> Iterator[str]:
        """Yield what else the rule asks, and what the picture cannot show."""
        division, procedure = self.division, self.division.procedure
        element = procedure.elements[division.key.step]
        if not division.is_countable:
            yield phrase("page-ballot-uncountable")
            return
        if division.groups:
            text = replace_group_ids(division.rule.needs_text, procedure)
            yield phrase("page-ballot-groups", rule=text.removeprefix("(").removesuffix(")"))
        if division.chair:
            yield phrase("page-ballot-chair")
        if isinstance(element, Motion) and element.constructive:
            yield phrase("page-ballot-constructive")
        if isinstance(division.rule.needs, MostVotes):
            tie = division.rule.tie
            settled = tie if tie is None or tie.startswith("by ") else f"by the {tie}"
            yield phrase("page-ballot-plurality", tie=tie, settled=settled)
        if not division.rule.may_abstain:
            yield phrase("page-ballot-no-abstention")
        yield from map(str, name_non_voting(self.situation, division.composition))
        if division.composition.vacant:
            yield phrase("page-ballot-vacant", seats=division.composition.vacant)

    def preset(self, route: RouteItem) -> dict[str, Split] | None:
        """Return the settings that show a route; None if it is a route to something else."""
        division = self.division
        if not is_row_of(route, division.composition):
            return None
        if route.leader and self.candidate and route.leader not in self.candidates:
            return None
        settings = self._settings_for(route)
        assignment = self.assignment(settings)
        is_reached = truth_under(division.quorum, assignment)
        if not division.turns_on_quorum:
            is_carried = truth_under(division.needs, assignment)
            is_reached = not is_carried if division.is_against_government else is_carried
        return settings if is_reached or route.shortfall != 0 else None

    def _settings_for(self, route: RouteItem) -> dict[str, Split]:
        """Return the settings under which the parties of ``route`` do as it has them."""
        choice = Choice.AGAINST if self.division.is_against_government else Choice.FOR
        if route.bar and route.bar.seats("attends"):
            choice = Choice.ATTENDS
        wanted = {choice: Counter(route.supporters), Choice.ABSTAINS: Counter(route.tolerating)}
        settings: dict[str, Split] = {}
        for group in self.groups:
            start, moved = Counter(self.start_of(group)), Counter[Choice]()
            for choice, seats in wanted.items():
                moved[choice] = (seats & Counter(group.party.parties)).total()
            if moved <= start:
                continue
            others = [*(start - moved).elements()][: group.party.seats - moved.total()]
            settings[group.id] = moved + Counter(others)
        return settings


class PathToVote(NamedTuple):
    """A way to adopt a decision, with the ids of the ballots that must pass, and must fail.

    ``text`` says so in a sentence, and ``note`` what else the path needs or risks.
    """

    text: str
    note: str
    passes: tuple[str, ...]
    fails: tuple[str, ...]


@dataclass(frozen=True, eq=False)
class VoteBuilder:
    """An entry of the menu, with a builder for each of its ``ballots``."""

    situation: Situation = field(repr=False)
    vote: MenuVote
    ballots: tuple[BallotBuilder, ...] = field(repr=False)

    @property
    def label(self) -> str:
        """Its name in the menu."""
        if self.vote.id in VOTE_KINDS:
            return phrase("page-vote", kind=self.vote.id)
        return self._name_step(self.ballots[0])

    @cached_property
    def first(self) -> BallotBuilder:
        """The ballot to open at: the one that the brief counts, or else the first."""
        counted = next((ballot for ballot in self.ballots if ballot.division.is_awaited), None)
        if counted is None:
            return self.ballots[0]
        division = counted.division
        if division.whip is None or not division.turns_on_quorum:
            return counted
        # A boycott stops the next round already, unless it is only of a later one.
        due = BallotKey(division.key.step, division.whip.vote.ballots[0])
        for ballot in self.ballots:
            if ballot.division.key == due and ballot.starts == counted.starts:
                return ballot
        return counted

    @property
    def subject(self) -> str:
        """A key for what is voted on, by which a saved link notices that the vote has changed."""
        division = self.first.division
        holders = division.model.holders.values() if division.model else ()
        names = [holder for holder in holders if isinstance(holder, str)]
        mode = "motion" if division.is_against_government else "vote"
        return ".".join((mode, division.key.step, *names))

    def tab_of(self, ballot: BallotBuilder) -> str:
        """Return the shortest name that tells ``ballot`` from the others."""
        procedure, chamber = ballot.division.procedure, ballot.division.composition.chamber
        steps = {other.division.key.step: other.division for other in self.ballots}
        rivals = [other for other in steps.values() if other.composition.chamber == chamber]
        name = capitalize(procedure.chambers[chamber].name)
        if len(rivals) > 1:
            name = self._name_step(ballot).removeprefix("Vote of the ")
        if ballot.round is None:
            return name
        return phrase(
            "page-ballot-round", name=name if len(steps) > 1 else None, number=ballot.round
        )

    def title_of(self, ballot: BallotBuilder) -> str:
        """Return the matter, the chamber and the round of ``ballot``, for a chart that is saved."""
        chamber = ballot.division.procedure.chambers[ballot.division.composition.chamber].name
        tab = self.tab_of(ballot) if len(self.ballots) > 1 else capitalize(chamber)
        return phrase("page-ballot-title", vote=self.label, ballot=tab)

    def meaning_of(self, ballot: BallotBuilder) -> str:
        """Return the sentence that says what a vote in favour at ``ballot`` is for."""
        division, decision = ballot.division, self.vote.decision
        verb = verb_phrase(division.procedure, division.key.step, ballot.candidate)
        if self.vote.id == "confidence":
            verb = phrase("page-ballot-confidence")
        elif decision and not division.is_against_government:
            verb = decision.verb
        return phrase("page-ballot-meaning", verb=verb)

    @property
    def remarks(self) -> Iterator[str]:
        """Yield why the record has no positions, and the note of a decision by a single ballot."""
        kind, decision = Goal.parse(self.vote.id).decision, self.vote.decision
        reason = why_not_counted(self.situation, kind) if kind else None
        if reason and not self.first.division.model:
            yield phrase("page-ballot-no-positions", reason=reason)
        if decision and not self.paths:
            yield from dict.fromkeys(path.note for path in decision.paths if path.note)

    @cached_property
    def paths(self) -> list[PathToVote]:
        """The ways to adopt a decision; none if it takes a single ballot."""
        decision = self.vote.decision
        # The rules put a censure as the government's survival; any one of its motions is enough.
        if decision is None or len(self.ballots) == 1 or self.vote.id == "censure":
            return []
        paths = []
        for path in decision.paths:
            text = phrase(
                "page-path",
                name=path.name and capitalize(path.name),
                only_for=path.only_for,
                passes=self._name_motions(path.passes),
                fails=self._name_motions(path.survives),
            )
            paths.append(PathToVote(text, path.note or "", path.passes, path.survives))
        return paths

    def _name_motions(self, motions: Sequence[str]) -> str | None:
        procedure = self.situation.procedure
        return (
            join(step_label(procedure, motion_key(name)) for name in motions) if motions else None
        )

    @staticmethod
    def _name_step(ballot: BallotBuilder) -> str:
        label = step_label(ballot.division.procedure, ballot.division.key.step)
        return as_heading(label)


def create_votes(outlook: Outlook) -> list[VoteBuilder]:
    """Return every vote that the rules of a day have; none unless all seats are known."""
    situation, assessment = outlook.situation, outlook.assessment
    if situation.is_counting or not situation.composition().parties:
        return []
    whips = [assessment.binding_vote] if assessment.binding_vote else []
    if pending := assessment.pending:
        whips = [*(WhipCount(pending, count) for count in pending.counts), *whips]
    votes = []
    for vote in vote_menu(situation.procedure, [whip.vote.step for whip in whips]):
        ballots = _ballot_builders(situation, divisions_of(situation, vote, whips))
        votes.append(VoteBuilder(situation, vote, ballots))
    return votes


def _ballot_builders(
    situation: Situation, divisions: Sequence[Division]
) -> tuple[BallotBuilder, ...]:
    sheets: dict[object, list[Division]] = {}
    for division in divisions:
        key = division.composition.chamber, division.is_against_government, division.units
        sheets.setdefault(key, []).append(division)
    builders = {}
    for place, rounds in enumerate(sheets.values()):
        groups = tuple(_groups(situation, rounds))
        sheet = f"set{place + 1}" if place else "set"
        for division in rounds:
            builders[division] = BallotBuilder(situation, groups, division, sheet)
    return tuple(builders[division] for division in divisions)


def _groups(situation: Situation, rounds: Sequence[Division]) -> Iterator[Group]:
    """Yield the rows of some ballots of one sheet: a bloc has one only if its parties start alike.

    Where the rule counts within groups, a party has a row in each.
    """
    first, units_of = rounds[0], _units_by_party(rounds)
    by_round = [*zip(*(division.starts for division in rounds), strict=True)]
    alike: dict[tuple[str | None, frozenset[tuple[Start, ...]]], Counter[str]] = {}
    for (party, place), indices in units_of.items():
        starts = frozenset(by_round[index] for index in indices)
        seats = alike.setdefault((place, starts), Counter())
        seats[party] = sum(first.units[index].seats for index in indices)

    places = Counter(party for party, _ in units_of)
    for (place, _), seats in alike.items():
        for listed in _list_parties(situation, first, seats):
            units = tuple(index for party in listed.parties for index in units_of[party, place])
            if place and any(places[party] > 1 for party in listed.parties):
                name = f"{listed.name} ({group_label(first.procedure, place)})"
                yield Group(f"{listed.id}.{place}", listed, units, name)
            else:
                yield Group(str(listed.id), listed, units, listed.name)


def _units_by_party(rounds: Sequence[Division]) -> dict[tuple[str, str | None], list[int]]:
    """Return the indices of units by their party, and by their group if a rule counts within it."""
    counted = {group for division in rounds for group in (*division.groups, division.chair)}
    units: dict[tuple[str, str | None], list[int]] = {}
    for index, unit in enumerate(rounds[0].units):
        group = dict(unit.places)[0]
        units.setdefault((unit.party, group if group in counted else None), []).append(index)
    return units


def _list_parties(
    situation: Situation, division: Division, seats: Counter[str]
) -> Iterator[PartySeats]:
    listed = {party: number for party, number in seats.items() if party != UNLISTED}
    yield from party_seats(situation, division.composition, listed, division.positions, None)
    if rest := seats[UNLISTED]:
        yield PartySeats("unlisted", phrase("page-ballot-unlisted"), rest, {UNLISTED: rest})
