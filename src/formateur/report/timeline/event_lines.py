"""One line for each event of a day that mattered, and what it changed in the count."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple

from formateur.analysis.findings.deadlock import find_ended_attempt
from formateur.analysis.goals.candidates import Candidate, is_for_own_candidate
from formateur.analysis.queries import analyze
from formateur.analysis.vote_arithmetic import candidate_at_vote
from formateur.analysis.whip import WhipCount
from formateur.constitution.step_text import is_deputy_step
from formateur.record import events
from formateur.record.derived.election_counts import is_result
from formateur.record.derived.party_sizes import merge_blocs
from formateur.record.model.commitment_terms import Commitment, Firmness
from formateur.record.model.event import ENDINGS, Entry, EventBody
from formateur.record.model.fates import Gravity
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import say
from formateur.report.document.sections import SeatCount, Sentence, Threshold
from formateur.report.events.items import Development, News, Weight
from formateur.report.events.patron_events import describe_visit
from formateur.report.events.pledge_events import describe_pledge_terms, describe_pledges
from formateur.report.events.selection import EventReader
from formateur.report.events.vote_events import ballot_news
from formateur.report.lead.lead_talks import past_result
from formateur.report.parts.counts import government_count, vote_count
from formateur.report.parts.deal_report import describe_deal
from formateur.report.parts.upcoming import describe_setting, scheduled_dates
from formateur.report.wording.assemble import date_conclusion
from formateur.report.wording.count_evidence import majority_evidence, vote_evidence
from formateur.report.wording.drafts import Draft, compose, compose_line, draft
from formateur.report.wording.fact_evidence import event_evidence


@dataclass(frozen=True, slots=True)
class EventLine:
    """An event, or several alike, in a sentence; others say what it changed or gave."""

    entry: Entry
    weight: Weight
    sentences: tuple[Sentence, ...]

    @property
    def is_on_timeline(self) -> bool:
        """False for the incidents of a formation: they are its editor's notes, often fragments."""
        return bool(self.weight or self.entry.overlay or self.entry.is_history)


class Shift(NamedTuple):
    """How a count has moved overnight, from ``then`` to ``now`` seats.

    ``kind`` is a key of `COUNTED_ROWS`. ``candidate`` is set if the vote is on a person.
    """

    kind: str
    then: int
    now: int
    threshold: Threshold
    candidate: Candidate | None


COMMITMENTS = (events.Commit, events.Change, events.Lift)
SEAT_CHANGES = (events.SeatMove, events.Split, events.Merger)
MOVING_THE_COUNT = (*COMMITMENTS, *SEAT_CHANGES, events.Agreement, events.CabinetChange)
# The kinds of commitment that raise (True) or lower (False) each count.
CAUSES: Mapping[str, Mapping[str, bool]] = {
    "quorum": {"stays_away": False},
    "for": {"backs": True},
    "against": {"refuses": True, "abstains": False, "tolerates": False, "backs": False},
    "government": {},
}
COUNTED_ROWS = {
    "quorum": ("attends", "undeclared"),
    "for": ("for",),
    "against": ("against", "against_if"),
    "government": ("government", "support"),
}


def event_lines(situation: Situation, entries: Sequence[Entry]) -> list[EventLine]:
    """Return the lines for the events that became known on the day of a situation.

    Statements, restatements, formalities and our own inferences are left out, but never an event
    of the user's own.

    Examples
    --------
    >>> import formateur as fm
    >>> day = fm.load("iraq-2021").on("2022-02-05")
    >>> line, *_ = event_lines(day, [entry for entry in day.entries if entry.day == day.day])
    >>> print(line.sentences[1])
    At most 257 could attend, down from 329; the quorum is 220.
    """
    return EventLineWriter(situation, entries).lines()


class EventLineWriter(EventReader):
    """Chooses among the events of one day, and weighs them by what the day changed."""

    def __init__(self, situation: Situation, entries: Sequence[Entry]) -> None:
        super().__init__(situation)
        self.entries = entries
        self.ballots = {ballot.entry.key: ballot for ballot in situation.ballots}

    @property
    def before(self) -> Situation | None:
        """The evening before; None if the record begins on this day."""
        return self.eve if self.eve.day < self.situation.day else None

    @property
    def _has_fallen(self) -> bool:
        return bool(not self.eve.awaits_government and self.situation.awaits_government)

    def lines(self) -> list[EventLine]:
        """Return the lines in the order of their events, with what they changed in the count."""
        lines = self._write(self.entries, is_dated=True)
        # An incident is shown only where nothing else is, unless it is the user's own.
        shown = [line for line in lines if line.weight > Weight.BACKGROUND or line.entry.overlay]
        return self._add_deals(self._add_effect(shown or lines[-1:]))

    def _add_deals(self, lines: list[EventLine]) -> list[EventLine]:
        """Say who got what, after the line of each deal or government, or else the day's last."""
        for entry in self.entries:
            sentences = compose(self.situation, describe_deal(entry, self.situation))
            if not sentences:
                continue
            lines = lines or [EventLine(entry, Weight.PLEDGE, ())]
            index = next((place for place, line in enumerate(lines) if line.entry is entry), -1)
            line = lines[index]
            weight = max(line.weight, Weight.PLEDGE)  # a mere incident is left off the timeline
            lines[index] = EventLine(line.entry, weight, line.sentences + sentences)
        return lines

    def plain_lines(self, entries: Sequence[Entry]) -> list[EventLine]:
        """Return the lines for some of the day's events, without dates; the weightiest first."""
        lines = self._write(entries, is_dated=False)
        lines.sort(key=lambda line: -line.weight)
        if any(isinstance(entry.what, events.PutForward) for entry in self.entries):
            # That a nomination ends the other candidacies goes without saying.
            lines.sort(key=lambda line: isinstance(line.entry.what, events.Withdrawn))
        return lines

    def _write(self, entries: Sequence[Entry], *, is_dated: bool) -> list[EventLine]:
        """Return a line for each of ``entries`` that is news; those that read alike share one."""
        groups: dict[object, tuple[News, list[Entry]]] = {}
        for entry in entries:
            if entry.event.kind in ENDINGS and entry.event.basis == "inferred":
                continue  # the news is the event from which this ending was inferred
            is_news = not (self.only_restates(entry) or self._is_superseded(entry))
            news = [*self._read_any(entry)] if is_news else []
            is_quoted = is_news and type(entry.what) is events.Incident
            if not news and (entry.overlay or is_quoted):
                text = entry.what.describe(self.situation).rstrip(".")
                news = [News(Weight.BACKGROUND, draft("news-recorded", text=text))]
            for item in news:
                provenance = entry.overlay, entry.event.is_unchecked, self.names.date_of(entry)
                key = replace(item.draft, entries=()), provenance
                groups.setdefault(key, (item, []))[1].append(entry)
        lines = [self._line(item, alike, is_dated=is_dated) for item, alike in groups.values()]
        return list({line.sentences[0].text: line for line in lines}.values())

    def _read_any(self, entry: Entry) -> Iterator[News]:
        """Yield the news in an event of any kind, ballots, elections and commitments too."""
        situation, event = self.situation, entry.what
        if ballot := self.ballots.get(entry.key):
            if not is_deputy_step(ballot.step, self.procedure) and self._ends_sitting(ballot):
                yield ballot_news(ballot, situation)
        elif is_result(event) and (result := past_result(situation)):
            yield News(Weight.ELECTION, result)
        elif isinstance(event, COMMITMENTS) and (pledge := self._commitment_draft(entry)):
            yield News(Weight.PLEDGE, pledge)
        elif isinstance(event, events.Scheduled) and self._is_new_date(entry, event):
            if setting := describe_setting(entry, situation):
                yield News(Weight.PROCEDURE, setting)
        elif visit := describe_visit(entry, situation):
            yield News(Weight.PLEDGE, visit)
        else:
            yield from self.read(entry)

    def _ends_sitting(self, ballot: RecordedBallot) -> bool:
        """True for a motion, and for a day's last ballot at a step, which stands for the others."""
        alike = [
            other
            for other in self.ballots.values()
            if (other.step, other.day) == (ballot.step, ballot.day)
        ]
        return ballot.step not in self.procedure.steps or ballot is alike[-1]

    def _is_new_date(self, entry: Entry, event: events.Scheduled) -> bool:
        """Return whether the date in ``event`` was set on this day, and so is news.

        A polity's history often enters a date long after it was set. There it is news only if it
        replaces another date.
        """
        if event.latest:  # only the last day that the law allows
            return False
        if not entry.is_history:
            return True
        if self.before is None:
            return False
        for due in scheduled_dates(self.before):
            is_same_subject = (due.kind, due.subject) == (event.what, event.title or "")
            if is_same_subject and due.day != event.due.last_day:
                return True
        return False

    def _is_superseded(self, entry: Entry) -> bool:
        """True if another event of the day says more about the same thing."""
        event, others = entry.what, [other.what for other in self.entries if other is not entry]
        match event:
            case events.Act():
                return _is_act_fulfilled(event, others, self.situation.ballots_today)
            case events.OfficeChange():
                return not _appointees(others).isdisjoint(event.offices.values())
            case events.Withdrawn() if self.eve.nominee == event.candidate:
                return any(map(_returns_mandate, others))
            case events.Settlement():  # it went down with the attempt, and nobody settled it
                return bool(find_ended_attempt(self.situation) or self.situation.state.dissolution)
            case events.Call(cancels=False):
                return _has_earlier_sitting(event, others)
        return False

    def _line(self, news: News, entries: Sequence[Entry], *, is_dated: bool) -> EventLine:
        """Word a line; it has a date of its own if it became known later, or has no exact day."""
        entry = entries[0]
        has_own_date = entry.known > entry.day or entry.event.observed
        told_on = self.situation.known
        when = self.names.date_of(entry, told_on) if is_dated and has_own_date else None
        message = replace(news.draft, entries=(*entries, *news.draft.entries)).amend(date=when)
        if isinstance(entry.what, COMMITMENTS) and news.weight is Weight.PLEDGE:
            message = describe_pledges(entries, self.situation).amend(date=when)
        return EventLine(entry, self._weigh(news, entry), (compose_line(self.situation, message),))

    def _weigh(self, news: News, entry: Entry) -> Weight:
        """Return the weight of ``news``; more than its own if a government came or fell by it."""
        situation, before, event = self.situation, self.before, entry.what
        head = situation.government.head
        is_new_head = head and before and before.government.head != head
        if isinstance(news.event, events.GovernmentChange):
            is_interim = news.event.status == "caretaker" and self.names.head and not is_new_head
            return Weight.MANDATE if is_interim else Weight.FORMATION
        holders = event.offices.values() if isinstance(event, events.OfficeChange) else ()
        named = (getattr(event, "whom", None), getattr(event, "elected", None), *holders)
        if is_new_head and head in named and news.change is not Development.DISSOLVED:
            return Weight.FORMATION
        if self._has_fallen and isinstance(event, events.OfficeChange | events.HeldBallot):
            return Weight.FALL
        if news.is_crisis and self._brings_down_head(event):
            return Weight.FALL
        return news.weight

    def _brings_down_head(self, event: EventBody) -> bool:
        """True if the event is the fall of whoever headed the government the day before."""
        if event.fate is None or event.fate.gravity < Gravity.FALLEN:
            return False
        return getattr(event, "who", None) in (None, self.eve.government.head)

    # --- what parties say -------------------------------------------------------------------------

    def _commitment_draft(self, entry: Entry) -> Draft | None:
        """Word a commitment that is made, changed or lifted; None if it is no news."""
        commitment = self._commitment_at(entry)
        if commitment is None or not (entry.overlay or self._is_newsworthy(entry, commitment)):
            return None
        return describe_pledge_terms(entry, self.names)

    def _commitment_at(self, entry: Entry) -> Commitment | None:
        """Return the commitment as an event left it; None for other events."""
        return self.situation.commitment_versions.get(entry.key)

    def _is_newsworthy(self, entry: Entry, commitment: Commitment) -> bool:
        """True for a firm commitment of a party with seats, unless it repeats or is replaced."""
        is_seated = any(map(self.situation.seats_of, self.situation.parties_of(commitment.by)))
        if not (_is_firm(commitment) and is_seated) or self._is_nomination(commitment):
            return False
        kind = commitment.kind
        if kind in ("backs", "tolerates") and not commitment.subject.candidate:
            return False  # it names nobody
        if kind == "together" and len(merge_blocs(self.situation, commitment.authors)) == 1:
            return False  # they are one bloc already
        if is_for_own_candidate(commitment, self.situation):
            return False
        if isinstance(entry.what, events.Lift):
            return not self._has_lapsed(commitment)
        earlier = [*self.before.commitments.values()] if self.before else []
        if formation := self.situation.formation:  # its timeline does not show what came before
            earlier = [active for active in earlier if active.latest.day >= formation.begins]
        return not any(_repeats(commitment, active.commitment, entry.day) for active in earlier)

    def _has_lapsed(self, commitment: Commitment) -> bool:
        """True if a lifted commitment was not broken, but replaced or overtaken by events."""
        state, eve = self.situation.state, self.eve.state
        is_over = bool(state.dissolution and not eve.dissolution) or self._has_fallen
        is_lost = any(ballot.recorded != "passed" for ballot in self.situation.ballots_today[-1:])
        if commitment.kind in ("backs", "refuses") and (is_over or is_lost):
            return True
        for entry in self.entries:
            event, new = entry.what, self._commitment_at(entry)
            if isinstance(event, events.Commit) and new and _is_firm(new):
                has_same_authors = set(commitment.by) <= set(new.by)
                if has_same_authors and new.targets == commitment.targets:
                    return True
            if _who_drops_out(event) in commitment.targets:
                return True
        return self._is_kept_by_member(commitment)

    def _is_kept_by_member(self, commitment: Commitment) -> bool:
        """True if a bloc's pledge is lifted because it divides: one of its parties keeps it."""
        blocs = [actor for actor in commitment.by if actor in self.situation.blocs]
        members = set(self.situation.parties_of(blocs))
        for active in self.situation.commitments.values():
            kept = active.commitment
            is_alike = (kept.kind, kept.targets) == (commitment.kind, commitment.targets)
            if is_alike and members.issuperset(kept.by):
                return True
        return False

    def _is_nomination(self, commitment: Commitment) -> bool:
        """True if parties back somebody whom they put forward on the same day."""
        return commitment.kind == "backs" and any(
            entry.what.candidate in commitment.targets and {*commitment.by} <= {*entry.what.by}
            for entry in self.entries
            if isinstance(entry.what, events.PutForward)
        )

    # --- what it changed --------------------------------------------------------------------------

    def _add_effect(self, lines: list[EventLine]) -> list[EventLine]:
        """Say what the day changed, after the weightiest event that can have changed it."""
        may_move = any(isinstance(line.entry.what, MOVING_THE_COUNT) for line in lines)
        shift = self._shift() if may_move else None
        causes = [line for line in lines if shift and self._can_cause(line.entry, shift)]
        if shift and causes:
            cause = max(reversed(causes), key=lambda line: line.weight)
            effect = say(
                f"timeline-count-{shift.kind}",
                self._count_evidence(shift, [line.entry for line in causes]),
                who=self.names.known_person(shift.candidate),
                now=shift.now,
                then=shift.then,
                is_up=shift.now > shift.then,
                needed=shift.threshold.seats,
                is_fixed=shift.threshold.is_fixed,
            )
            effect = date_conclusion(effect, self.situation)
            weight = max(cause.weight, Weight.VOTE)
            lines[lines.index(cause)] = EventLine(cause.entry, weight, (*cause.sentences, effect))
        return lines

    def _count_evidence(self, shift: Shift, causes: list[Entry]) -> Evidence:
        """Return the count after a ``shift``, with the events that are its ``causes`` first."""
        if shift.kind != "government" and (analysis := analyze(self.situation, "sitting")):
            return vote_evidence(analysis, causes)
        return event_evidence(self.situation, *causes) + majority_evidence(self.situation)

    def _can_cause(self, entry: Entry, shift: Shift) -> bool:
        """Return whether ``entry`` could have moved the count in the direction of ``shift``."""
        event, has_risen = entry.what, shift.now > shift.then
        if isinstance(event, events.Agreement):
            if shift.candidate is None or shift.candidate != event.under:
                return False
            # An agreement raises the votes for its leader, and lowers those against.
            return has_risen if shift.kind == "for" else not has_risen
        commitment = self._commitment_at(entry)
        if commitment is None:
            return isinstance(event, MOVING_THE_COUNT)
        if shift.candidate is not None and shift.candidate not in commitment.targets:
            return False
        raises = CAUSES[shift.kind].get(commitment.kind)
        if raises is None:
            return False
        if isinstance(event, events.Lift):  # lifting a commitment has the opposite effect
            raises = not raises
        return raises == has_risen

    def _shift(self) -> Shift | None:
        """Return how the count that matters has moved since the evening before.

        That is the government's seats if one is in office, and else the count for the next vote.
        The result is None if it has not moved, or if the two days cannot be compared.
        """
        before, after = self.before, self.situation
        if before is None or after.ballots_today or after.state.election_day == after.day:
            return None
        if not before.awaits_government and not after.awaits_government:
            return _compare("government", government_count(before), government_count(after))
        then, now = analyze(before, "sitting"), analyze(after, "sitting")
        if not (then and now) or then.question.votes != now.question.votes:
            return None
        if now.candidate not in then.candidates:
            return None
        earlier, whip = WhipCount.of(replace(then, candidates=(now.candidate,))), WhipCount.of(now)
        counts = vote_count(earlier), vote_count(whip)
        if (kind := whip.threshold.kind) == "quorum":
            return _compare("quorum", *counts)
        if not self.names.known_person(holder := candidate_at_vote(now, now.count)):
            return None
        return _compare("against" if kind == "negative" else "for", *counts, holder)


def _new_heads(day: Sequence[EventBody]) -> set[str | None]:
    return {event.head for event in day if isinstance(event, events.GovernmentChange)}


def _appointees(day: Sequence[EventBody]) -> set[str | None]:
    return _new_heads(day) | {event.whom for event in day if isinstance(event, events.Act)}


def _returns_mandate(event: EventBody) -> bool:
    return isinstance(event, events.Act) and event.outcome == "returned"


def _is_act_fulfilled(
    act: events.Act, day: Sequence[EventBody], ballots: Sequence[RecordedBallot]
) -> bool:
    """True if the person or cabinet that an act names is elected or takes office that day."""
    heads = _new_heads(day)
    if heads and act.cabinet:
        return True
    elected = {item.elected or item.candidate for item in ballots if item.recorded == "passed"}
    return act.whom is not None and act.whom in heads | elected


def _has_earlier_sitting(call: events.Call, day: Sequence[EventBody]) -> bool:
    calls = (other for other in day if isinstance(other, events.Call) and not other.cancels)
    return any(other.step == call.step and other.sitting < call.sitting for other in calls)


def _who_drops_out(event: EventBody) -> str | None:
    """Return who by ``event`` withdraws, is barred, or ends a mandate without a government."""
    match event:
        case events.Withdrawn():
            return event.candidate
        case events.Ruling():
            return event.bars
        case events.Act(outcome="returned" | "lapsed") if event.result != "completed":
            return event.whom
    return None


def _is_firm(commitment: Commitment) -> bool:
    """True for a pledge or red line that was stated, not inferred."""
    return commitment.level >= Firmness.PLEDGE and commitment.basis != "inferred"


def _repeats(commitment: Commitment, earlier: Commitment, day: date) -> bool:
    """True if a commitment only confirms one that was known; each boycott is news of its own."""
    if commitment.kind in ("stays_away", "attends") and commitment.sitting != earlier.sitting:
        return False
    essentials = ("kind", "subject", "members", "ballots", "unless", "when")
    is_same = all(getattr(commitment, name) == getattr(earlier, name) for name in essentials)
    is_in_force = _is_firm(earlier) and (earlier.until or day) >= day
    return is_same and is_in_force and set(commitment.by) <= set(earlier.by)


def _compare(
    count: str,
    before: SeatCount | None,
    after: SeatCount | None,
    candidate: Candidate | None = None,
) -> Shift | None:
    """Return how a count moved between two days; None if it did not."""
    if not (before and after and after.threshold):
        return None
    then, now = (_add_rows(seats, COUNTED_ROWS[count]) for seats in (before, after))
    return Shift(count, then, now, after.threshold, candidate) if then != now else None


def _add_rows(seats: SeatCount, keys: Sequence[str]) -> int:
    return sum(row.seats for row in seats.rows if row.key in keys)
