"""How a government ended, or survived. These events need no constitution.

They change its standing until the next cabinet, and after a fall that cabinet is awaited. Only one
that names the ``offices`` that fall vacant also opens the steps to fill them.
"""

from typing import TYPE_CHECKING, Annotated, Literal, Self

from pydantic import model_validator

from formateur.constitution import engine
from formateur.constitution.ballots import after_defeat
from formateur.formatting import format_date, join_list, title_in_sentence
from formateur.record.descriptions import describe_office, describe_person
from formateur.record.events.governments import GovernmentChange
from formateur.record.events.offices import OfficeChange
from formateur.record.model.event import Entry, EventBody, Subject, kind
from formateur.record.model.fates import Fate, Gravity
from formateur.record.replay.builder import StateBuilder
from formateur.record.situation import Situation
from formateur.record.state.held_votes import HeldVote, tally_of
from formateur.voting.references import OfficeId, PersonId, ReferenceKind, SelfChecked
from formateur.voting.scalars import Bool, Day, Int, Text

if TYPE_CHECKING:
    from formateur.record.replay.inspection import Inspection

RECOVERIES = ("stays", "acquitted", "reinstated")
TENURE_VERBS = {
    "deposed": "is deposed as party leader",
    "impeached": "is impeached",
    "suspended": "is suspended from office",
    "dismissed": "is dismissed",
    "removed": "is removed from office",
    "coup": "is overthrown in a coup",
    "overthrown": "is overthrown",
    "died": "dies",
    "killed": "is killed",
    "ended": "leaves office",
    "stays": "stays in office",
    "acquitted": "is acquitted",
    "reinstated": "is reinstated",
}


class TenureEvent(EventBody):
    """Something that befalls the head of government or, with a ``title``, another leader."""

    NEWS = True

    who: PersonId | None = None
    """Whom it concerns; if not given, the head of government."""
    title: Text | None = None
    """Their office, if they are not the head of government on record: President."""
    state: Text | None = None
    """The state that they serve, if it is not that head's: Serbia, within Yugoslavia."""

    @model_validator(mode="after")
    def _check_named(self) -> Self:
        if self.title and not self.who:
            raise ValueError(f"missing 'who'; say who the {self.title} is")
        return self

    def concerns(self, head: str | None) -> bool:
        """True if it is about the government that somebody heads."""
        return self.who in (None, head)

    def check(self, inspection: Inspection) -> None:
        head = inspection.builder.state.heads[-1].who
        if self.title or self.concerns(head) or not inspection.are_names_valid:
            return
        if inspection.entry.replaced and inspection.builder.state.heads[-1].since == inspection.day:
            return  # a period that begins with a government has it before the day's other events
        fault = f"on {inspection.day} the head of government is {head or 'not on record'}"
        if start := self._next_start(inspection):
            fault += f", and {self.who} takes office only on {start.day}"
        remedy = "correct the date or the name, or give the title of another office"
        inspection.add("who", message=f"{fault}; {remedy}")

    def _next_start(self, inspection: Inspection) -> Entry | None:
        period = inspection.period
        for entry in (*period.polity.corrected_history, *period.entries):
            is_theirs = isinstance(entry.what, GovernmentChange) and entry.what.head == self.who
            if is_theirs and entry.day >= inspection.day:
                return entry
        return None

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.concerns(builder.state.heads[-1].who):
            builder.record_setback(entry)
            if self.fate and self.fate.gravity >= Gravity.FALLEN:
                builder.cancel_votes_on_government()
        is_out = self.fate and (self.fate is Fate.RESIGNED or self.fate.gravity is Gravity.GONE)
        if is_out and self.title and self.who == builder.head_of_state:
            builder.head_of_state = None
            builder.basis.pop(Subject.HEAD_OF_STATE, None)

    def _subject(self, situation: Situation) -> str:
        return describe_person(self.who, situation) if self.who else "the government"


@kind
class Notice(TenureEvent):
    """A resignation is announced or offered; the office is not vacant yet."""

    KEY = "notice"
    CHANGES_NO_ANSWER = True

    final: Bool = False
    """true: they say that they will go; otherwise it is an offer, which may be refused."""

    @property
    def fate(self) -> Fate:
        """That its end is announced."""
        return Fate.NOTICE

    def check(self, inspection: Inspection) -> None:
        if inspection.entry.is_history:  # in a formation anybody may give notice, such as a speaker
            super().check(inspection)

    def describe(self, situation: Situation) -> str:
        return f"{self._subject(situation)} {'will' if self.final else 'offers to'} resign"


@kind
class ConfidenceVote(TenureEvent):
    """A vote on the government's survival, under rules that need not be on record."""

    KEY = "confidence_vote"

    outcome: Literal["won", "lost"] | None = None
    """won or lost, by the government; if not given, it is only announced."""
    sitting: Day | None = None
    """The day for which it is called."""
    motion: Literal["confidence", "censure"] = "confidence"
    """confidence, or censure for a motion of no confidence."""
    matter: Text | None = None
    """What was voted on, if it was no such motion: the budget."""
    chamber: Literal["lower", "upper", "both"] | None = None
    """lower, which is also the only one, upper, or both in a joint sitting."""
    for_government: Int | None = None
    """The votes on the government's side, however the motion was worded."""
    against_government: Int | None = None
    """The votes against it."""
    abstaining: Int | None = None
    """How many abstained."""

    @model_validator(mode="after")
    def _check_direction(self) -> Self:
        ayes, noes = self.for_government, self.against_government
        if self.outcome is None and (ayes or noes):
            raise ValueError("missing 'outcome'; say whether the government won or lost")
        if ayes is None or noes is None:
            return self
        # A motion can fail with most votes, for want of an absolute majority, but not pass without.
        is_reversed = {("censure", "lost"): ayes > noes, ("confidence", "won"): noes > ayes}
        if is_reversed.get((self.motion, self.outcome or "")):
            raise ValueError(
                f"the government cannot have {self.outcome} with {ayes} votes for it and {noes} "
                "against; exchange the figures, or correct the outcome or the 'motion'"
            )
        return self

    @property
    def fate(self) -> Fate | None:
        """Its fall, if it lost."""
        return Fate.LOST_VOTE if self.outcome == "lost" else None

    def leaves_powers(self, builder: StateBuilder) -> bool:
        """True if the same defeat as a ``ballot`` would be no fall: on a bill, or in Germany."""
        if self.matter:
            return True
        after = after_defeat(builder.state, builder.context(builder.day), self.motion)
        return self.motion == "confidence" and bool(after and after.government_since)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.outcome:
            is_on_government = self.concerns(builder.state.heads[-1].who)
            builder.record_vote(self._as_held(entry, is_on_government=is_on_government))
            builder.settle_dates("confidence vote", entry.day)
            builder.end_votes_on(self._motions_decided(), entry)
        super().apply(entry, builder)

    def _motions_decided(self) -> tuple[str, ...]:
        if self.matter is None:
            return (self.motion,)
        return ("confidence", "budget" if "budget" in self.matter else "bill")

    def _as_held(self, entry: Entry, *, is_on_government: bool) -> HeldVote:
        """Return it as a vote on its motion, as a ballot is."""
        in_favour, against = self.for_government, self.against_government
        has_passed = self.outcome == "won"
        if self.motion == "censure":
            in_favour, against, has_passed = against, in_favour, not has_passed
        return HeldVote(
            entry,
            entry.day,
            self.motion,
            "passed" if has_passed else "failed",
            tally_of(in_favour, against, self.abstaining),
            person=self.who if self.motion == "confidence" else None,
            matter=self.matter,
            chamber=self.chamber,
            is_on_government=is_on_government,
        )

    def check(self, inspection: Inspection) -> None:
        super().check(inspection)
        votes = (self.for_government or 0) + (self.against_government or 0) + (self.abstaining or 0)
        members = self._chamber_size(inspection.builder.situation())
        if members and votes > members:
            message = f"{votes} votes, and the chamber has {members} members; correct a figure"
            inspection.add(message=message, key=True)

    def _chamber_size(self, situation: Situation) -> int | None:
        """Return how many members could vote; None if the chamber's seats are not on record."""
        chambers = situation.procedure.chambers
        houses = [situation.chamber(name) for name in chambers if not chambers[name].joins]
        lower, upper, *_ = [house.whole.members if house.parties else 0 for house in houses] + [0]
        sizes = {"upper": upper, "both": lower and upper and lower + upper}
        return sizes.get(self.chamber or "", lower) or None

    def describe(self, situation: Situation) -> str:
        vote = "a vote of no confidence" if self.motion == "censure" else "a vote of confidence"
        vote = f"a vote on {self.matter}" if self.matter else vote
        if self.outcome:
            verb = "wins" if self.outcome == "won" else "loses"
            subject = self._subject(situation) if self.title else "the government"
            return f"{subject} {verb} {vote}{self._describe_tally()}"
        if self.sitting:
            return f"{vote} is called for {format_date(self.sitting)}"
        return f"{vote} is announced"

    def _describe_tally(self) -> str:
        """Give the votes on the motion, as those of any ballot are given."""
        votes = [self.for_government, self.against_government]
        if self.motion == "censure":
            votes.reverse()
        pairs = zip([*votes, self.abstaining], ("in favour", "against", "abstaining"), strict=True)
        parts = [f"{number} {side}" for number, side in pairs if number is not None]
        return f" ({', '.join(parts)})" if parts else ""


class OfficeExit(TenureEvent, OfficeChange):
    """Somebody may leave an office by it."""

    PLAIN = None

    offices: dict[OfficeId, Annotated[Text, SelfChecked(ReferenceKind.HOLDER)]] = {}
    """{OFFICE: vacant}, if the procedure to fill it is to be followed."""

    def check(self, inspection: Inspection) -> None:
        if not self.offices:
            super().check(inspection)
        if not (inspection.entry.is_added and self.who):
            return
        holders = inspection.builder.state.holders
        for office in self.offices:
            if holders.get(office, self.who) != self.who:
                situation = inspection.builder.situation()
                holder = situation.name(holders[office] or "nobody")
                fault = f"on {inspection.day} {holder} is {describe_office(office, situation)}"
                inspection.add("who", message=f"{fault}; correct the date or the name")

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if not self.offices or builder.procedure_on(entry.day).leading_office in self.offices:
            TenureEvent.apply(self, entry, builder)
        OfficeChange.apply(self, entry, builder)


@kind
class Resignation(OfficeExit):
    """Somebody resigns. A head of government may stay on as caretaker."""

    KEY = "resigns"

    why: Text | None = None
    """The reason, as it follows "because"."""

    @property
    def fate(self) -> Fate:
        """That they have resigned."""
        return Fate.RESIGNED

    def describe(self, situation: Situation) -> str:
        offices = join_list(describe_office(office, situation) for office in self.offices)
        title = title_in_sentence(self.title) if self.title else offices
        if self.offices and not (self.who or situation.procedure.leading_office in self.offices):
            return f"the {offices} resigns"
        text = f"{self._subject(situation)} resigns"
        return f"{text} as {title}" if self.title or self.offices else text


@kind
class TenureChange(OfficeExit):
    """A leader is dismissed, impeached or overthrown, dies, or stays in office after all."""

    KEY = "tenure"

    change: Literal[
        "deposed",
        "impeached",
        "suspended",
        "dismissed",
        "removed",
        "coup",
        "overthrown",
        "died",
        "killed",
        "ended",
        "stays",
        "acquitted",
        "reinstated",
    ]
    """deposed is by their own party, and ended for an unknown cause. The last three restore."""
    by: Text | None = None
    """Who did it, as a sentence names them: the Constitutional Court."""

    @property
    def fate(self) -> Fate | None:
        """The change, unless it is for the better."""
        return None if self.change in RECOVERIES else Fate(self.change)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self.fate is None and self.concerns(builder.state.heads[-1].who):
            _restore_government(builder)
        who = self.who or builder.state.heads[-1].who
        if who and self.fate in (Fate.DIED, Fate.KILLED):
            builder.withdraw(who, None, entry)
        super().apply(entry, builder)

    def describe(self, situation: Situation) -> str:
        who = self._subject(situation) if self.who else "the head of government"
        text = f"{who} {TENURE_VERBS[self.change]}"
        return f"{text} by {self.by}" if self.by else text


def _restore_government(builder: StateBuilder) -> None:
    """Undo the cabinet's setback, and end the wait that began with it."""
    setback, builder.setback = builder.setback, None
    if setback and setback.needs_successor and not builder.situation().follows_election:
        since = builder.cabinet.since or builder.opened
        builder.state = engine.resume_government(builder.state, builder.context(builder.day), since)
