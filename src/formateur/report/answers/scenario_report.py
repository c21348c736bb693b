"""Reports on scenarios: what an assumption or an event changes, and what it breaks."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from formateur.analysis.assessment import Assessment, assess, assess_coalitions
from formateur.analysis.coalition_table import smallest_majorities
from formateur.analysis.combinations import Origin, count_combination
from formateur.analysis.difference import Difference
from formateur.analysis.findings.election_lead import find_unfinished_count, judge_majority
from formateur.analysis.findings.key_vote import KeyVote
from formateur.analysis.findings.legislation import OtherPath, find_suppliers_by_seats
from formateur.analysis.findings.waiting import find_chosen_leader, find_election_ahead
from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.goals.question import Goal
from formateur.analysis.queries import analyze
from formateur.analysis.stability import assess_stability
from formateur.analysis.whip import VoteShift, find_shift
from formateur.constitution.decisions import DecisionKind
from formateur.constitution.step_text import step_label
from formateur.formatting import capitalize
from formateur.record.derived.party_sizes import (
    largest_groups,
    largest_parties,
    outnumbering_independents,
)
from formateur.record.events import Agreement, CabinetChange, ConfidenceVote, Notice, Talks
from formateur.record.events.disputes import Dispute
from formateur.record.model.event import EventBody
from formateur.record.model.fates import Gravity
from formateur.record.situation import Situation
from formateur.report.answers.assumptions import RouteScenario
from formateur.report.answers.decision_brief import (
    decision_report,
    describe_decision,
    explain_no_count,
)
from formateur.report.answers.scenario_blocs import describe_ally_changes, describe_bloc_changes
from formateur.report.answers.scenario_marks import list_assumptions
from formateur.report.answers.scenario_votes import (
    count_shift,
    describe_shift,
    describe_survival,
    is_constructive,
    majority_change,
    say_change,
    say_step,
)
from formateur.report.document.messages import Argument, Name, join, phrase, with_evidence
from formateur.report.document.reports import Report
from formateur.report.document.sections import (
    Comparison,
    Lead,
    Obstacles,
    Passage,
    Routes,
    SeatCount,
    Sentence,
    Tag,
)
from formateur.report.lead.lead_causes import name_government
from formateur.report.lead.outlook import outlook_of
from formateur.report.parts.combination_table import (
    combination_table,
    options_section,
    returns_section,
)
from formateur.report.parts.counts import chamber_count, government_count
from formateur.report.wording.assemble import as_clause, build_report
from formateur.report.wording.count_evidence import (
    majority_evidence,
    threshold_arguments,
    vote_evidence,
)
from formateur.report.wording.fact_evidence import event_evidence
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import list_obstacles, name_authors
from formateur.scenarios.breaches import breaches_of
from formateur.scenarios.scenario import Scenario
from formateur.syntax.parser import add_people
from formateur.syntax.rule_patterns import assumed_deadline

MAX_CHANGES = 3
MAX_MAJORITIES = 6


def what_if(scenario: Scenario, goal: Goal | str | None = None) -> Report:
    """Report what a scenario changes, which commitments it breaks, and the seats before and after.

    Parameters
    ----------
    scenario
        The result of `assume`.
    goal
        What the reader asked about, as for `analyze`. It comes first if it is a decision, such as
        ``budget``, whether it changes or not.

    Returns
    -------
    Report
        A `Lead` of at most three changes, each marked ``is_assumed``; the broken commitments as
        `Obstacles`; a `Comparison` of the vote that it touches, or else the seats;
        and the options if they differ, or the majorities of typed seats.
        ``answer`` is that of the situation after the scenario.

    Raises
    ------
    FormateurError
        If the goal is not known.

    Examples
    --------
    >>> import formateur as fm
    >>> day = fm.load("Germany").on("2025-05-06")
    >>> print(what_if(fm.assume(day, "SPD leaves the cabinet")).headline)  # doctest: +ELLIPSIS
    If the SPD left the cabinet, Friedrich Merz's newly formed government would lose its majority...
    """
    goal = assess(scenario.before, goal).asked
    if goal and goal.decision:
        return _decision_what_if(scenario, goal.decision)
    assessment = assess(scenario.after, goal)
    difference = _difference(scenario.before, scenario.after, goal)
    now, routes = difference.analyses[1], _combinations(difference)
    first, *others = difference.changes[:MAX_CHANGES]
    if difference.is_same and _line_ups(scenario.before) != _line_ups(scenario.after):
        first = say_change("scenario-other-routes")
    # Who could supply the missing seats matters only if the scenario changes the vote or cabinet.
    is_vote_changed = assessment.vote and any(
        shift.after.analysis is assessment.pending for shift in difference.shifts[:1]
    )
    is_count_changed = is_vote_changed or scenario.after.cabinet != scenario.before.cabinet
    has_room = len(difference.changes) < MAX_CHANGES
    if is_count_changed and has_room and not (difference.is_same or difference.is_election):
        others += _describe_suppliers(assessment)
    kind, parties = _premise(scenario, difference)
    assumed, broken = _describe_assumptions(scenario)
    is_mentioned = parties is not None and len(assumed.sentences) == 1  # by the headline
    headline = replace(
        first, text=phrase("scenario-headline", kind=kind, parties=parties, change=first.text)
    )
    evidence = added = event_evidence(scenario.after, *scenario.after.added_entries)
    if difference.shifts:
        touched = difference.shifts[0].after
        now = touched.analysis
        evidence += vote_evidence(now, count=touched.count)
    elif assessment.pending:
        evidence += vote_evidence(assessment.pending)
    elif assessment.stability:
        evidence += majority_evidence(scenario.after)
    changes = []
    for change in (headline, *map(_capitalized, others)):
        changes.append(with_evidence(change, added if change.tag is Tag.STEP else evidence))
    sections = (
        Lead(tuple(changes)),
        None if is_mentioned else assumed,
        broken,
        difference.comparison(),
        None if assessment.failed_vote else returns_section(assessment),
        routes,
    )
    return build_report(
        "scenario",
        scenario.after,
        sections,
        now,
        assessment=assessment,
        is_conclusion=headline.tag is not Tag.STEP,
    )


def _decision_what_if(scenario: Scenario, kind: DecisionKind) -> Report:
    """Report how a scenario changes a vote between elections, such as the budget."""
    assessment = assess(scenario.after, kind)
    before, after = assess(scenario.before, kind).decision, assessment.decision
    assumptions = _describe_assumptions(scenario)
    if after is None:
        reasons = explain_no_count(scenario.after, kind)
        # Reasons that hold only in the scenario would read as facts, so tell the change instead.
        if reasons != explain_no_count(scenario.before, kind):
            change = _difference(scenario.before, scenario.after).changes[0]
            text = phrase("scenario-headline", kind=None, parties=None, change=change.text)
            reasons = (replace(change, text=text), say_change("scenario-no-vote"))
        lead = Lead(reasons)
        return build_report("scenario", scenario.after, [lead, *assumptions])
    earlier = {vote.chamber: vote for vote in before.votes} if before else {}
    shifts = [VoteShift(earlier.get(vote.chamber), vote) for vote in after.votes]
    findings = [cause for cause in assessment.causes if not isinstance(cause, OtherPath)]
    headline, *others = describe_decision(after, findings, is_assumed=True)
    tallies, bars = [], []
    for shift in shifts:
        if shift.has_moved:
            for tally in describe_shift(shift, is_verdict_told=True):
                tallies.append(with_evidence(_capitalized(tally), headline.evidence))
        bars.append(_compare(*count_shift(shift)))
    lead = Lead((headline, *tallies, *others))
    return decision_report("scenario", assessment, [lead, *assumptions, *bars])


def _describe_assumptions(scenario: Scenario) -> tuple[Passage, Obstacles]:
    """Return what is assumed, and what that breaks."""
    stated = (active.commitment for active in breaches_of(scenario))
    broken = [commitment.id for commitment in stated if commitment.basis != "inferred"]
    broken += Difference(scenario.before, scenario.after).dropped_rules
    obstacles = list_obstacles(phrase("scenario-broken"), broken, scenario.before)
    return list_assumptions(scenario), obstacles


def _compare(before: SeatCount | None, after: SeatCount) -> Comparison | SeatCount:
    """Pair the seat counts before and after a scenario; only the latter if there was none."""

    def retitle(bar: SeatCount, side: str) -> SeatCount:
        return replace(bar, title=phrase("scenario-compared", side=side, title=bar.title))

    now = retitle(after, "after")
    return Comparison(retitle(before, "before"), now) if before else now


def describe_effect(before: Situation, after: Situation) -> str:
    """Say what some added events change: up to three sentences, one on each line."""
    changes = _difference(before, after).changes[:MAX_CHANGES]
    return "\n".join(_capitalized(change).text for change in changes)


def _difference(before: Situation, after: Situation, goal: Goal | None = None) -> WordedDifference:
    """Compare two situations. Whom only the later knows is added to both, to count their votes."""
    newcomers = {key: who for key, who in after.people.items() if key not in before.people}
    return WordedDifference(add_people(before, newcomers), after, goal)


def _capitalized(change: Sentence) -> Sentence:
    return replace(change, text=capitalize(change.text))


def _combinations(difference: Difference) -> Routes | None:
    """Return the majorities of an assumed election, or else the options if they have changed."""
    if difference.is_election and (analysis := difference.analyses[1]):
        rows = smallest_majorities(analysis, MAX_MAJORITIES)
        return combination_table("majorities", rows) if rows else None
    before, after = options_section(assess(difference.old)), options_section(assess(difference.new))
    return after if after and after.routes and after != before else None


def _line_ups(situation: Situation) -> list[object]:
    """Return what the options of a day come to, whatever events they rest on."""
    table = options_section(assess(situation))
    rows = table.routes if table else ()
    return [
        (row.leader, row.supporters, row.tolerating, row.status, len(row.sentences)) for row in rows
    ]


def _describe_suppliers(assessment: Assessment) -> Iterator[Sentence]:
    """Name each party that has the seats which the candidate or the government would lack."""
    if assessment.situation.state.is_dissolved:
        return
    if assessment.vote and assessment.vote.whip.partners:
        return  # the partners are the suppliers
    if found := find_suppliers_by_seats(assessment.vote, assessment.stability):
        parties = Names(assessment.situation).parties(found.alone, "or")
        yield say_change("scenario-suppliers", votes=found.votes, parties=parties)


def _seats_of_government(situation: Situation) -> SeatCount | None:
    return government_count(situation) or chamber_count(situation)


def _premise(scenario: Scenario, difference: WordedDifference) -> tuple[str | None, Name | None]:
    """Return the kind of assumption that the headline opens with, and whom it names."""
    names, commitments = difference.names, difference.commitments
    match difference.events:
        case [CabinetChange() as change]:
            return change.do, names.parties(change.parties)
    if not isinstance(scenario, RouteScenario):
        return None, None
    if not commitments:
        return "route", None
    all_abstain = all(commitment.kind in ("tolerates", "abstains") for commitment in commitments)
    return "abstain" if all_abstain else "route", name_authors(commitments, names)


class WordedDifference(Difference):
    """The sentences and the bars that tell a `Difference`."""

    @cached_property
    def names(self) -> Names:
        """The names after the change."""
        return Names(self.new)

    @cached_property
    def changes(self) -> list[Sentence]:
        """The sentences on what differs, most important first; else one that nothing does."""
        return self._changes or [say_change("scenario-same")]

    @property
    def is_same(self) -> bool:
        """True if nothing differs, and `_explain_no_change` has no reason to give for that."""
        return not self._changes

    @cached_property
    def _changes(self) -> list[Sentence]:
        changes = list(self._chamber_changes())
        if not self.is_election:
            changes += self._government_changes()
            changes += describe_ally_changes(self.old, self.new)
            changes += describe_bloc_changes(self.old, self.new)
            changes += self._coalition_changes()
            changes += ProcedureDifference(self.old, self.new, self.names).changes(self.events)
            votes = self._vote_changes()
            if votes:
                del changes[MAX_CHANGES - min(len(votes), 2) :]  # the vote always has its place
            changes += votes
            changes += self._survival_changes(is_first=not changes)
        if changes:
            return list(dict.fromkeys(changes))
        explanation = self._explain_no_change()
        return [explanation] if explanation else []

    def comparison(self) -> Comparison | SeatCount | None:
        """Return the bars before and after; one if they agree, or only the scenario has it."""
        before, after = self._bars()
        if after is None:
            return None
        if before and (before.rows, before.threshold) == (after.rows, after.threshold):
            return after
        return _compare(before, after)

    def _bars(self) -> tuple[SeatCount | None, SeatCount | None]:
        """Return the seats before and after: at the vote that is touched, or else of the day."""
        if self.shifts:
            return count_shift(self.shifts[0])
        if self.is_election or not assess(self.new).is_forming:
            return _seats_of_government(self.old), _seats_of_government(self.new)
        earlier = next(iter(outlook_of(self.old).counts), None)
        later = next(iter(outlook_of(self.new).counts), None)
        is_same_count = earlier and later and earlier.title == later.title
        return earlier if is_same_count else None, later

    def _explain_no_change(self) -> Sentence | None:
        """Say why nothing changes, if there is a particular reason."""
        for event in self.events:
            if isinstance(event, Dispute):
                return say_step("scenario-dispute", over=event.over)
            if isinstance(event, Notice):
                return say_step("scenario-notice")
            if isinstance(event, CabinetChange):
                parties = self.new.parties_of(event.parties)
                if not any(map(self.new.lower_seats_of, parties)):
                    return say_change(
                        "scenario-no-seats", parties=self.names.parties(event.parties)
                    )
        for motion in self.named_motions:
            kind = Goal.parse(motion).decision
            if kind and (reasons := explain_no_count(self.new, kind)):
                return say_change("scenario-uncounted", reason=as_clause(reasons[0].text))
        if self.commitments and self.new.state.is_dissolved:
            return say_step("scenario-no-parliament")
        return None

    # --- parliament and government ----------------------------------------------------------------

    def _chamber_changes(self) -> Iterator[Sentence]:
        """Say that parliament is dissolved, or what an assumed election changes."""
        new, names = self.new, self.names
        if (end := new.state.dissolution) and not self.old.state.dissolution:
            due = names.day(end.election_due) if end.election_due else None
            yield say_step("scenario-dissolved", day=names.day(end.since), date=due)
        elif (day := find_election_ahead(new).day) and day != find_election_ahead(self.old).day:
            yield say_step("scenario-election-called", date=names.day(day))
        if new.is_counting and new.not_called:
            yield from self._count_changes()
        if self.is_election:
            yield from self._support_changes()
            if largest := largest_groups(new):
                yield say_change(
                    "scenario-largest",
                    parties=names.parties(list(largest)),
                    number=len(largest),
                    independents=outnumbering_independents(new),
                    seats=max(largest.values()),
                    members=new.composition().whole.members,
                )

    def _count_changes(self) -> Iterator[Sentence]:
        """Give the seats so far of assumed partners, and of whoever leads on assumed seats."""
        for event in self.events:
            if isinstance(event, Talks) and event.do in ("end", "pause"):
                continue
            if isinstance(event, Agreement | Talks):
                yield self._describe_seats_so_far(event.parties + event.support)
        count = find_unfinished_count(self.new)
        if count and (self.is_election or self.new.seats != self.old.seats):
            for leader in count.leaders:
                yield self._describe_seats_so_far([leader])

    def _describe_seats_so_far(self, parties: Sequence[str]) -> Sentence:
        """Say how a majority would stand for some ``parties``, while seats are not yet called."""
        new, chamber = self.new, self.new.composition()
        seats = new.seats_by_party(chamber, parties).total()
        return say_change(
            "scenario-seats-so-far",
            parties=self.names.parties(parties),
            seats=seats,
            members=chamber.whole.members,
            not_called=new.not_called,
            majority=judge_majority(seats, new.not_called, chamber.whole.members).name.lower(),
        )

    def _government_changes(self) -> Iterator[Sentence]:
        """Say whether a government forms, falls or changes, and who gains an office."""
        old, new, names = self.old, self.new, self.names
        government = name_government(Names(old))
        if new.government.head != old.government.head and names.head and not new.government.acting:
            yield say_step("scenario-new-head", who=names.head, before=Names(old).head)
        elif new.government.head != old.government.head and names.head and new.cabinet.status:
            yield say_step("scenario-interim-head", who=names.head)
        elif (chosen := find_chosen_leader(new)) and chosen != find_chosen_leader(old):
            yield say_step(
                "scenario-chosen", who=names.person(chosen.person), office=names.office()
            )
        elif not new.awaits_government and old.awaits_government:
            yield say_step("scenario-formed", country=names.country, who=names.head)
        elif not old.awaits_government and new.awaits_government:
            yield say_step("scenario-falls", government=government)
        elif (gone := Names(old).head) and not new.government.head:
            yield say_step("scenario-no-head", who=gone)
        elif new.has_suffered(Gravity.FALLEN) and not old.has_suffered(Gravity.FALLEN):
            if not old.government.acting:  # else it has fallen already
                yield say_step("scenario-ends", government=government)
        elif new.cabinet != old.cabinet and not new.cabinet.parties:
            key = "scenario-no-party" if old.cabinet.parties else "scenario-no-cabinet"
            yield say_change(key, government=government)
        elif self.is_majority_shaken or (not new.awaits_government and not self.shifts):
            yield from self._support_changes()
        yield from self._office_changes()

    def _office_changes(self) -> Iterator[Sentence]:
        """Say who gains or leaves an office other than that of the head of government."""
        old, new, names = self.old, self.new, self.names
        for office, holder in new.state.holders.items():
            if office != new.procedure.leading_office and holder != old.state.holders.get(office):
                title, who = names.office(office), names.known_person(holder)
                yield say_step("scenario-holder", who=who, office=title, is_filled=bool(holder))

    def _coalition_changes(self) -> Iterator[Sentence]:
        """Say how many votes the parties of new talks or a deal have, unless they are in office."""
        new = self.new
        if new.cabinet != self.old.cabinet or new.state.is_dissolved or not largest_parties(new):
            return
        for event in self.events:
            if not isinstance(event, Agreement | Talks):
                continue
            if isinstance(event, Talks) and (self.shifts or event.do in ("end", "pause")):
                continue
            if (analysis := assess_coalitions(new).analysis) is None:
                continue
            row = count_combination(analysis, Origin("asked"), event.parties, event.support)
            chamber = row.count.composition
            if row.votes:
                yield say_change(
                    "scenario-coalition",
                    parties=self.names.parties(event.parties),
                    seats=row.votes_if_joined,
                    members=chamber.whole.members,
                    has_support=bool(event.support),
                    is_counted=bool(self.shifts),  # then the next sentence has the threshold
                    **threshold_arguments(row.threshold),
                )

    def _support_changes(self, name: str | None = None) -> Iterator[Sentence]:
        """Say how the government's seats change; ``name`` replaces that by its head."""
        was, now = assess_stability(self.old), assess_stability(self.new)
        if now is None or self.turns_on_new_lists(now):
            return
        common: dict[str, Argument] = {
            "government": name or name_government(self.names),
            "seats": now.supported,
            "has_support": now.supported > now.cabinet,
            "members": now.composition.whole.members,
            "majority": now.majority,
        }
        if self.new.state.is_dissolved:
            if was and was.supported != now.supported:
                yield say_change("scenario-support-dissolved", before=was.supported, **common)
        elif was is None or now.cabinet_type is None:
            yield say_change("scenario-support", change="unknown", **common)
        elif (was.supported, was.composition.whole.members) != (now.supported, common["members"]):
            change = majority_change(had=was.has_majority, has=now.has_majority)
            is_resized = was.composition.whole.members != now.composition.whole.members
            key = "scenario-resized" if is_resized else "scenario-support"
            yield say_change(key, change=change, before=was.supported, **common)
        elif was.cabinet != now.cabinet:
            yield say_change("scenario-cabinet", cabinet=now.cabinet, before=was.cabinet, **common)

    def _survival_changes(self, *, is_first: bool) -> Iterator[Sentence]:
        """Say how a vote of no confidence would go, if another cabinet or seats change that."""
        if self.new.awaits_government or called_vote(self.new) or self.new.state.is_dissolved:
            return
        if self.shifts or not self.is_majority_shaken:
            return
        was, now = analyze(self.old, "censure"), analyze(self.new, "censure")
        if was and now and was.verdict is not now.verdict:
            who = None if is_first else phrase("why-government", who=None)  # else it has been named
            yield describe_survival(find_shift(was, now), who)

    # --- the next vote ----------------------------------------------------------------------------

    def _vote_changes(self) -> list[Sentence]:
        """Say how each vote that is touched would stand."""
        changes = self._later_ballot_changes()
        for shift in self.shifts:
            is_won_later = (
                bool(changes)
                and shift is self.shifts[0]
                and shift.after.analysis is self.analyses[1]
            )
            changes += describe_shift(shift, is_verdict_told=is_won_later)
        if not self.shifts or self.new.awaits_government or self.is_majority_shaken:
            return changes
        # What becomes of the government's majority comes before the lesser figures. But where the
        # vote takes another number than a majority of the seats, that would be a second count.
        whip = self.shifts[0].after
        if whip.threshold.seats == whip.count.composition.majority:
            changes[2:2] = self._support_changes(phrase("why-government", who=None))
        return changes

    def _later_ballot_changes(self) -> list[Sentence]:
        """Say that a later ballot would be won, if that is new or is the route that was taken."""
        was, now = (KeyVote(item).later_win if item else None for item in self.analyses)
        # A route that assumes nothing leaves the situation as it is. Its later win is still told.
        if now is None or (was and self.new is not self.old):
            return []
        return [
            say_change(
                "scenario-later-win",
                who=self.names.person(now.candidate),
                ordinal=now.ordinal,
                votes=now.votes_for,
                against=now.votes_against,
            )
        ]


@dataclass(frozen=True)
class ProcedureDifference:
    """The part of a `WordedDifference` that no count shows: rules, steps and candidates."""

    old: Situation
    new: Situation
    names: Names

    def changes(self, events: list[EventBody]) -> Iterator[Sentence]:
        """Yield the sentences on what differs after some added events, most important first."""
        yield from self._rule_changes()
        yield from self._confidence_changes(events)
        yield from self._ballot_changes()
        yield from self._step_changes()
        yield from self._candidate_changes()

    def _confidence_changes(self, events: list[EventBody]) -> Iterator[Sentence]:
        if any(isinstance(event, ConfidenceVote) and not event.outcome for event in events):
            yield say_change("scenario-no-confidence-rule")

    def _ballot_changes(self) -> Iterator[Sentence]:
        """Say that a vote would leave the government in office, or be held again."""
        old, new, procedure = self.old, self.new, self.new.procedure
        is_unmoved = new.government == old.government and not (new.track or new.state.dissolution)
        for vote in new.votes[len(old.votes) :]:
            ballot = vote.ballot
            is_motion = ballot is None or ballot.step not in procedure.steps
            if is_unmoved and is_motion and not new.awaits_government:
                yield say_change("scenario-stays", government=name_government(self.names))
            elif ballot and vote.outcome != "passed" and new.stage and new.stage == old.stage:
                yield say_step("scenario-repeated", vote=step_label(procedure, ballot.step))

    def _step_changes(self) -> Iterator[Sentence]:
        """Say who would have the mandate or which step is next, unless a new head is in office."""
        old, new = self.old, self.new
        has_new_head = new.government.head != old.government.head and not new.government.acting
        if has_new_head:
            return
        if old.state.dissolution and new.awaits_government and not old.awaits_government:
            election = find_election_ahead(new)
            yield say_step(
                "scenario-election-next",
                is_next=new.track is None,
                date=self.names.day(election.day) if election.day else None,
                is_past=election.is_past,
            )
        if new.track is None:
            return
        nominee = self.names.known_person(new.track.nominee)
        # A ballot may be the first that the record hears of its candidate; it is no mandate.
        voted_on = [
            ballot.candidate
            for ballot in new.ballots[len(old.ballots) :]
            if ballot.recorded != "passed"
        ]
        if nominee and new.track.nominee not in (old.nominee, *voted_on):
            yield say_step("scenario-mandate", who=nominee)
        elif new.stage and new.stage != old.stage:
            yield say_step("scenario-next", step=step_label(new.procedure, new.stage))

    def _rule_changes(self) -> Iterator[Sentence]:
        """Say what a rule would change that no count shows."""
        new = self.new
        if (last := assumed_deadline(new)) and not new.state.dissolution:
            yield say_step("scenario-deadline", date=self.names.day(last), is_past=last < new.day)
        if is_constructive(new) and not is_constructive(self.old) and not new.awaits_government:
            yield say_step("scenario-constructive", government=name_government(self.names))

    def _candidate_changes(self) -> Iterator[Sentence]:
        """Say who enters or leaves the race."""
        old, new, person = self.old, self.new, self.names.person
        for step in new.candidates:
            if old.state.track_at(step) == new.state.track_at(step):
                was, now = old.candidates_at(step), new.candidates_at(step)
                if gone := [person(who) for who in was if who not in now]:
                    yield say_step(
                        "scenario-out", who=join(gone), rest=join(map(person, now)) or None
                    )
                if entered := [person(who) for who in now if who not in was]:
                    yield say_step("scenario-in", who=join(entered))
