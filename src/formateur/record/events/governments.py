"""Events that need no procedure: who governs, who heads the state, talks, and dates to come."""

import datetime as dt
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Annotated, Literal, Union

from pydantic import Discriminator, Tag, model_validator

from formateur.constitution import engine
from formateur.constitution.state import HeadOfGovernment
from formateur.formatting import format_date, join_list, title_in_sentence
from formateur.record.descriptions import (
    conjugate,
    describe_names,
    describe_office,
    describe_person,
    with_reason,
)
from formateur.record.events.cabinet import CabinetChange
from formateur.record.model.commitment_terms import Actors
from formateur.record.model.event import Entry, EventBody, Subject, kind
from formateur.record.model.fates import Gravity
from formateur.record.model.portfolios import Portfolios
from formateur.record.model.schema import INTERIM_STATUSES, CabinetStatus
from formateur.record.replay.builder import StateBuilder
from formateur.record.replay.lapses import parties_behind, signed_by, ties_of
from formateur.record.replay.skipping import require_election, skip_formation, skip_to_government
from formateur.record.situation import Situation
from formateur.record.state.held_votes import HeldVote, tally_of
from formateur.record.state.situation_parts import Cabinet, Setback
from formateur.record.state.tenure import Tenure
from formateur.voting.references import ActorId, OfficeId, PartyId, PersonId, SomebodyId
from formateur.voting.scalars import Bool, Day, FrozenModel, Id, Int, Text, TextValue, parse_date

if TYPE_CHECKING:
    from formateur.record.replay.inspection import Inspection

DayOrUnknown = Annotated[
    Union[Annotated[Literal["unknown"], Tag("word")], Annotated[Day, Tag("day")]],  # noqa: UP007
    Discriminator(lambda value: "word" if value == "unknown" else "day"),
]
# Users' files name a date by these in ``outcome_of``, so a change of one needs a migration.
SCHEDULED_LABELS = {
    "election": "the next election",
    "presidential election": "the presidential election",
    "upper house election": "the election of the upper house",
    "referendum": "a referendum",
    "first sitting": "the first sitting of the new parliament",
    "budget": "the vote on the budget",
    "confidence vote": "a vote of confidence",
    "handover": "the handover",
}


class InvestitureVote(FrozenModel):
    """The vote by which a government came, where the procedure is not followed step by step."""

    date: Day | None = None
    in_favour: Int | None = None
    against: Int | None = None
    """Votes against, or for other candidates."""
    abstaining: Int | None = None
    why: Text | None = None
    """Why the votes in favour are far from the government's seats, if they are."""

    def as_held(self, entry: Entry, government: GovernmentChange) -> HeldVote:
        """Return it as the vote that the ``government`` of ``entry`` has won."""
        return HeldVote(
            entry,
            self.date or entry.day,
            "office" if government.how == "elected" else "confidence",
            "passed",
            tally_of(self.in_favour, self.against, self.abstaining),
            person=government.head,
        )


@kind
class GovernmentChange(EventBody):
    """A government takes office.

    If recorded steps have already made its head, only its cabinet and support are added.
    """

    KEY = "government"
    NEWS = True
    SUBJECTS = (Subject.GOVERNMENT, Subject.CABINET)

    head: PersonId | None = None
    """Who leads it; if not given, nobody does, or it is not on record."""
    title: Text | None = None
    """The head's title, if they lead the country from another office than today's; or Leader."""
    state: Text | None = None
    """The name of the state that they lead, if it is a predecessor: the Soviet Union."""
    party: PartyId | None = None
    """The head's party at that time."""
    cabinet: tuple[ActorId, ...] = ()
    """Parties in the cabinet; if not given, they are not on record."""
    support: tuple[ActorId, ...] = ()
    """Parties that support it from outside."""
    without_seats: tuple[PartyId, ...] = ()
    """Those of its parties that have no seats of their own in the chamber."""
    how: (
        Literal[
            "elected",
            "confidence",
            "appointed",
            "people",
            "acting",
            "coup",
            "succession",
            "resumed",
        ]
        | None
    ) = None
    """Elected by parliament, given its confidence, appointed, elected by the people, and so on."""
    status: CabinetStatus | None = None
    """acting (stands in), caretaker (also a non-partisan interim cabinet) or junta."""
    emergency: Bool = False
    """true if it has full powers only to handle an emergency, while the formation goes on."""
    experts: Bool = False
    """true if most of its ministers belong to no party, even if parties named some of them."""
    since: DayOrUnknown | None = None
    """The first day of the head's unbroken tenure, if it began before the record does."""
    vote: InvestitureVote | None = None
    """Parliament's vote on it."""
    portfolios: Portfolios | None = None
    """Its posts and main ministries by party, on its first day."""
    name: Text | None = None
    """The cabinet's conventional name, such as Merkel III."""
    ids: dict[Id, Text] = {}
    """Its ids in other data sets."""

    def check(self, inspection: Inspection) -> None:
        if isinstance(self.since, dt.date) and self.since > inspection.day:
            message = f"in office since {self.since}, after this event of {inspection.day}"
            inspection.add("since", message=f"{message}; correct a date")
        for party in {*self.cabinet} & {*self.support}:
            inspection.add("support", message=f"{party} is in the cabinet too; name it once")
        if self.portfolios:
            inside = list(self.cabinet)
            for actor in self.cabinet:
                if bloc := inspection.builder.blocs.get(actor):
                    inside += bloc.members
            for path, message in self.portfolios.problems(inside):
                inspection.add("portfolios", *path, message=message)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        if self._follows_fall(builder):
            builder.begin_formation()
        cabinet, deal = self._cabinet(entry, builder), self._standing_deal(builder)
        builder.setback = builder.setback and self._remainder_of(builder.setback, entry)
        if self._is_head_appointed(builder):
            if not self.cabinet:
                cabinet = replace(builder.cabinet, status=self.status)
            _date_by_oath(entry.day, builder)
        else:
            self._install_head(entry, builder)
        builder.outgoing, builder.cabinet, builder.incoming = builder.cabinet, cabinet, deal
        if self.vote:
            builder.record_vote(self.vote.as_held(entry, self))

    def apply_after_gap(self, entry: Entry, builder: StateBuilder) -> None:
        if self.status:  # an interim government or a junta comes by no steps, so none are skipped
            self.apply(entry, builder)
            return
        require_election(builder)
        if self._comes_without_steps(builder):
            skip_formation(builder)
        if builder.tenure.awaits_government:
            skip_to_government(builder)
        self.apply(entry, builder)
        if builder.tenure is Tenure.APPOINTED:  # steps were to follow the appointment of its head
            context = builder.context(entry.day)
            builder.state = engine.install_government(builder.state, context, self.head)

    def _comes_without_steps(self, builder: StateBuilder) -> bool:
        """True for a new head whom parliament must have had a hand in, if no step says so."""
        if self.head == builder.state.heads[-1].who or self.how == "resumed":
            return False
        if builder.state.tracks or builder.situation().head_elect:
            return False
        return _is_formed_in_parliament(builder)

    def _follows_fall(self, builder: StateBuilder) -> bool:
        """True for an interim head who shows that the government has ended.

        That is its own head as caretaker, or anybody once its end was in sight. Another may only
        stand in for one who is ill or on leave.
        """
        if self.status not in INTERIM_STATUSES or not _is_formed_in_parliament(builder):
            return False
        if builder.tenure is not Tenure.FULL_POWERS:
            return False
        if builder.setback and builder.setback.gravity >= Gravity.THREATENED:
            return True
        return self.status == "caretaker" and self.head == builder.state.heads[-1].who

    def _is_head_appointed(self, builder: StateBuilder) -> bool:
        """Return whether ``head`` has come into office in the latest formation."""
        state, incumbent = builder.state, builder.state.heads[-1]
        if self.head is None or incumbent.who != self.head or incumbent.acting:
            return False
        if incumbent.since is None or state.formation_start is None:
            return False
        is_pending = state.government_since or state.tracks
        return bool(is_pending) and incumbent.since >= state.formation_start

    def _install_head(self, entry: Entry, builder: StateBuilder) -> None:
        """Put ``head`` into office, which ends a formation unless the next is still awaited."""
        state, context = builder.state, builder.context(entry.day)
        if state.heads[-1].who != self.head and (self.since or entry.event.observed):
            # The head came before this day, so an earlier tenure precedes this government's.
            since = self.since if isinstance(self.since, dt.date) else None
            state = replace(state, heads=(*state.heads, HeadOfGovernment(self.head, since)))
        has_fallen = builder.setback is not None and builder.setback.needs_successor
        is_interim = has_fallen or self.status in INTERIM_STATUSES
        ends_wait = is_interim and not has_fallen and self._ends_wait(builder)
        builder.state = engine.install_government(state, context, self.head, acting=is_interim)
        if ends_wait:
            builder.state = engine.resume_government(builder.state, context, entry.day)

    def _ends_wait(self, builder: StateBuilder) -> bool:
        """True for an interim head after a fall, beside whom nobody is known to seek a government.

        That holds for the head of a new caretaker cabinet, such as Czechia's of 2009, and for
        whoever takes over from a president.
        """
        situation = builder.situation()
        if not situation.awaits_government or situation.follows_election:
            return False
        if situation.state.government_track(situation.procedure) or situation.incoming.parties:
            return False
        is_new_cabinet = self.status == "caretaker" and self.head != situation.state.heads[-1].who
        return is_new_cabinet or not _is_formed_in_parliament(builder)

    def _cabinet(self, entry: Entry, builder: StateBuilder) -> Cabinet:
        """Return its cabinet. Where it names no parties, those named beforehand are taken."""
        named = Cabinet() if self.status else self._named_cabinet(builder)
        parties = self.cabinet or named.parties
        support = self.support or tuple(party for party in named.support if party not in parties)
        return Cabinet(parties, support, self.head, self.status, entry.day)

    def _standing_deal(self, builder: StateBuilder) -> Cabinet:
        """Return the deal on the next government, if that outlasts this one's taking office.

        Any deal outlasts an interim head; a majority's also its rival, as in Poland in 2023.
        """
        if not builder.incoming.agreed or self.status == "junta":
            return Cabinet()
        if self.status:
            return builder.incoming
        deal = builder.coalition_of(builder.incoming)
        own = parties_behind([self.head or "", *self.cabinet, *self.support], deal.situation)
        is_rival = own and own.isdisjoint(deal.members) and deal.leader != self.head
        return builder.incoming if is_rival and deal.has_majority else Cabinet()

    def _named_cabinet(self, builder: StateBuilder) -> Cabinet:
        """Return the parties that were named for this government while it was being formed.

        That is the incoming cabinet under ``head``. A caretaker who succeeds themselves has none,
        but keeps the supporters that came during the formation. Otherwise the cabinet is empty.
        """
        state = builder.state
        if builder.incoming.parties and builder.incoming.under == self.head:
            return builder.incoming
        if not builder.tenure.awaits_government or state.heads[-1].who != self.head:
            return Cabinet()
        start = state.formation_start or dt.date.max
        offered: set[str] = set()
        for entry in builder.applied:
            if isinstance(entry.what, CabinetChange) and entry.day > start:
                offered.update(entry.what.parties)
        return Cabinet(
            support=tuple(party for party in builder.cabinet.support if party in offered)
        )

    def _remainder_of(self, setback: Setback, entry: Entry) -> Setback | None:
        """Return the last cabinet's ``setback`` if it still holds after ``entry``, this event.

        It does if that cabinet has no known successor, or if the same head merely stays on.
        """
        if not (self.head or self.cabinet or self.status):
            if setback.fate.gravity < Gravity.FALLEN:
                return None
            return setback._replace(gravity=setback.fate.gravity)  # it has outlasted no defeat
        is_same = self.head == setback.head and setback.gravity < Gravity.GONE
        stays_on = is_same and (self.status in INTERIM_STATUSES or entry.event.observed)
        return setback if stays_on else None

    def describe(self, situation: Situation) -> str:
        if not (self.head or self.cabinet):
            return "the record names no government from this day on"
        if self.head and self.how == "resumed":
            return f"{describe_person(self.head, situation)} resumes office"
        if self.head and self.title:
            head = describe_person(self.head, situation)
            return f"{head} becomes {title_in_sentence(self.title)}"
        kind_of_government = {
            "acting": "an acting government",
            "caretaker": "a caretaker or non-partisan government",
            "junta": "a military government",
            None: "a government",
        }[self.status]
        if self.cabinet:
            kind_of_government += f" of {describe_names(self.cabinet, situation)}"
        if self.head:
            verb = "leads" if self.status == "caretaker" else "forms"  # it may only be staying on
            text = f"{describe_person(self.head, situation)} {verb} {kind_of_government}"
        else:
            text = f"{kind_of_government} takes office"
        if self.support:
            text += f", supported by {describe_names(self.support, situation)}"
        return text


def _is_formed_in_parliament(builder: StateBuilder) -> bool:
    """False where a leader who goes has a successor by law, or by the will of a ruler."""
    if builder.situation().is_led_by_head_of_state:
        return False
    is_parliamentary = builder.period.polity.file.system in ("parliamentary", "semi-presidential")
    return is_parliamentary or bool(builder.procedure_on(builder.day).formation_motions)


def _date_by_oath(day: dt.date, builder: StateBuilder) -> None:
    """Let a government begin on the ``day`` of its oath, if only a user's ballot has dated it."""
    state, head = builder.state, builder.state.heads[-1]
    if Subject.GOVERNMENT in builder.basis or state.government_since != head.since:
        return
    if any(held.entry.overlay and held.day == head.since for held in builder.ballots):
        heads = (*state.heads[:-1], replace(head, since=day))
        builder.state = replace(state, heads=heads, government_since=day)


@kind
class ElectedToOffice(EventBody):
    """Somebody wins an election to an office, which they take only by a later event."""

    KEY = "elected"
    NEWS = CHANGES_NO_ANSWER = True

    who: PersonId
    """Who has won."""
    office: OfficeId | None = None
    """The office; leave it out for a president whom the procedure does not list."""

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        procedure = builder.procedure_on(entry.day)
        if self.office is None or "president" in procedure.offices[self.office].name.lower():
            builder.settle_dates("presidential election", entry.day)

    def describe(self, situation: Situation) -> str:
        office = describe_office(self.office, situation) if self.office else "president"
        return f"{describe_person(self.who, situation)} is elected {office}"


@kind
class HeadOfStateChange(EventBody):
    """Somebody becomes head of state."""

    KEY, PLAIN = "head_of_state", "who"
    SUBJECTS = (Subject.HEAD_OF_STATE,)
    IS_CARRIED_OVER = True

    who: PersonId

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.head_of_state = self.who
        procedure = builder.procedure_on(entry.day)
        if office := procedure.head_of_state_office:
            builder.state = builder.state.with_holder(office, self.who)

    def describe(self, situation: Situation) -> str:
        return f"{describe_person(self.who, situation)} becomes head of state"


TalksAction = Literal["propose", "begin", "pause", "conclude", "end"]
TalksStage = Literal["exploratory", "formal"]


@kind
class Talks(EventBody):
    """Talks on a government are proposed, begin, pause or end."""

    KEY = "talks"
    NEWS = True

    parties: Actors
    """Parties or blocs. Of talks that end: all of them, or those that leave."""
    do: TalksAction
    """propose; begin, also anew; pause; conclude, with a draft deal; or end, without one."""
    stage: TalksStage | None = None
    """exploratory or formal, if it is known."""
    by: SomebodyId | None = None
    """The party or the mediator that proposes them."""
    nickname: Text | None = None
    """What the combination is called, such as Jamaica."""
    support: Actors = ()
    """Who is to support the cabinet from outside."""
    under: PersonId | None = None
    """Who is to lead it, if the parties or a report of the time say so."""
    minority: Bool = False
    """true: they have chosen to govern without a majority."""
    parallel: Bool = False
    """true: other talks go on beside these; otherwise these take their place."""
    why: Text | None = None
    """Why they pause or end, as it follows "because"."""

    def check(self, inspection: Inspection) -> None:
        # Elsewhere a user's file brings in a party by naming it; talks give it no seats.
        present = [*inspection.builder.parties, *inspection.builder.blocs]
        for party in (*self.parties, *self.support):
            if party not in present and inspection.entry.overlay and inspection.are_names_valid:
                problem = f"{party!r} is no party of this parliament on {inspection.day}"
                inspection.add("parties", message=f"{problem}; choose from {', '.join(present)}")
        if self.why and self.do not in ("pause", "end"):
            message = "only talks that pause or end have a reason; write it as a note"
            inspection.add("why", message=message)
        if self.by and self.do != "propose":
            message = "only a proposal has an author; leave it out, or say do: propose"
            inspection.add("by", message=message)
        if set(self.parties) & set(self.support):
            inspection.add("support", message="names one of the 'parties'; name each party once")

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.seek_government()
        if self.do == "end":
            self._end_backing(entry, builder)
            self._end_deal(entry, builder)

    def _end_backing(self, entry: Entry, builder: StateBuilder) -> None:
        """End the votes that the parties had promised, in a draft deal, to its leader."""
        situation = builder.situation()
        leaving = set(situation.parties_of(self.parties))
        for earlier in builder.applied:
            talks = earlier.what
            if not isinstance(talks, Talks) or talks.do != "conclude" or not talks.under:
                continue
            partners = leaving - parties_behind([talks.under], situation)
            of_deal = [
                item for item in builder.commitments.values() if item.latest.day == earlier.day
            ]
            builder.end_pledges(ties_of(partners, talks.under, of_deal, situation), entry)

    def _end_deal(self, entry: Entry, builder: StateBuilder) -> None:
        """End the deal on the next government, if it is its own parties that break off."""
        if not builder.incoming.agreed:
            return
        deal = builder.coalition_of(builder.incoming)
        leaving = set(deal.situation.parties_of(self.parties))
        if not leaving <= deal.members or leaving.isdisjoint(deal.inside):
            return
        builder.incoming = Cabinet()
        builder.end_pledges(signed_by(deal), entry)

    def describe(self, situation: Situation) -> str:
        talks = f"{self.stage} talks" if self.stage else "talks"
        talks += " on a minority government" if self.minority else " on a government"
        if self.nickname:
            talks += f' ("{self.nickname}")'
        parties = describe_names(self.parties, situation)
        if self.do != "propose":
            text = conjugate(self.parties, f"{self.do} {talks}", situation)
        elif self.by:
            text = conjugate((self.by,), f"propose {talks} of {parties}", situation)
        else:
            text = f"{talks} of {parties} are proposed"
        if self.under:
            text += f" under {describe_person(self.under, situation)}"
        if self.support:
            text += f", supported by {describe_names(self.support, situation)}"
        return with_reason(text, self.why)


@dataclass(frozen=True, slots=True)
class DueDate(TextValue):
    """A day, a month or a year, as precise as it is known.

    Examples
    --------
    >>> due = DueDate.parse("2030-05")
    >>> due.precision, str(due.last_day), due.describe()
    ('month', '2030-05-31', 'May 2030')
    """

    PATTERN = r"^\d{4}(-\d\d){0,2}$"
    EXAMPLES = ("2030-05-15", "2030-05", "2030")

    last_day: dt.date
    precision: Literal["day", "month", "year"]

    @property
    def first_day(self) -> dt.date:
        """The earliest day that it can mean."""
        if self.precision == "year":
            return self.last_day.replace(month=1, day=1)
        return self.last_day.replace(day=1) if self.precision == "month" else self.last_day

    @classmethod
    def parse(cls, text: str) -> DueDate:
        """Parse ``2030-05-15``, ``2030-05`` or ``2030``; raise ``ValueError`` for anything else."""
        if text.isdigit():
            return cls(parse_date(f"{text}-12"), "year")
        return cls(parse_date(text), "month" if text.count("-") == 1 else "day")

    def __str__(self) -> str:
        return self.last_day.isoformat()[: {"day": 10, "month": 7, "year": 4}[self.precision]]

    def describe(self) -> str:
        """Return the date as a reader writes it."""
        words = format_date(self.last_day).split()
        return " ".join(words[("day", "month", "year").index(self.precision) :])


@kind
class Scheduled(EventBody):
    """A date to come. It replaces an earlier one with the same ``what`` and ``title``."""

    KEY = "scheduled"
    CHANGES_NO_ANSWER = IS_CARRIED_OVER = True

    what: Literal[
        "election",
        "presidential election",
        "upper house election",
        "referendum",
        "first sitting",
        "budget",
        "confidence vote",
        "handover",
        "other",
    ]
    """What is due; election is that of the first chamber."""
    due: DueDate
    """A day, a month or a year, as precise as it is known."""
    latest: Bool = False
    """true: the last date that the law allows, not one that is set."""
    title: Text | None = None
    """What a sentence calls it, such as: the regional elections."""

    @model_validator(mode="after")
    def _check_title(self) -> Scheduled:
        if self.what == "other" and self.title is None:
            raise ValueError("missing 'title'; say what is to come, such as: the party congress")
        return self

    @property
    def label(self) -> str:
        """What a sentence calls it."""
        return self.title or SCHEDULED_LABELS[self.what]

    @property
    def is_diary_date(self) -> bool:
        return self.what != "election"  # calling one is news of its day

    @property
    def polling_day(self) -> dt.date | None:
        return self.due.last_day if self.what == "election" and not self.latest else None

    @property
    def when(self) -> str:
        """The date with its preposition: ``on 15 May 2030``, ``due by May 2030``, ``in 2030``."""
        preposition = "on" if self.due.precision == "day" else "in"
        return f"{'due by' if self.latest else preposition} {self.due.describe()}"

    def check(self, inspection: Inspection) -> None:
        if self.due.last_day < inspection.day:
            message = (
                f"{self.due} is over on {inspection.day}; record what happened, or correct a date"
            )
            inspection.add("due", message=message)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.schedule[self.what, self.title] = entry
        dissolution = builder.state.dissolution
        is_time_limit = self.what == "election" and self.latest
        if is_time_limit and dissolution and dissolution.since == entry.day:
            # The time limit may depend on why parliament was dissolved, which no rule here tells.
            dissolution = replace(dissolution, election_due=self.due.last_day)
            builder.state = replace(builder.state, dissolution=dissolution)

    def describe(self, situation: Situation) -> str:
        noun = "latest date" if self.latest else "date"
        return f"the {noun} of {self.label} is {self.due.describe()}"


MatterKind = Literal[
    "vote",
    "confidence vote",
    "mandate",
    "election",
    "upper house election",
    "presidential election",
]


class Denial(FrozenModel):
    """What was due by the day, and came to nothing."""

    did_not_happen: tuple[MatterKind, ...]
    """The kinds of what was due, such as a vote that was not held or a mandate that ran out."""


@kind
class CompleteRecord(EventBody):
    """Nothing else happened until this day, so deadlines that have passed were missed."""

    KEY, PLAIN = "complete", "is_complete"

    is_complete: Annotated[
        Union[Annotated[Bool, Tag("word")], Annotated[Denial, Tag("denial")]],  # noqa: UP007
        Discriminator(lambda value: "denial" if isinstance(value, dict | Denial) else "word"),
    ]

    @model_validator(mode="after")
    def _check_true(self) -> CompleteRecord:
        if not self.is_complete:
            raise ValueError("can only be true; if something is missing, leave this event out")
        return self

    @property
    def did_not_happen(self) -> tuple[MatterKind, ...]:
        """The kinds of vote, election or mandate of which the user has said so."""
        return self.is_complete.did_not_happen if isinstance(self.is_complete, Denial) else ()

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        for what in self.did_not_happen:
            builder.settle_dates(what, entry.day)
        if "election" not in self.did_not_happen:
            require_election(builder)
        builder.gap = builder.gap.closed_on(entry.day)

    def describe(self, situation: Situation) -> str:
        if denied := [f"the {what}" for what in self.did_not_happen]:
            return f"nothing else has happened, and nothing came of {join_list(denied)}"
        return "nothing else has happened"
