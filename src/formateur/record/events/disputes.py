"""What holds a formation up without binding anybody: disputes, and suspended sittings."""

from typing import TYPE_CHECKING, Literal

from formateur.errors import suggest
from formateur.record.descriptions import conjugate, with_reason
from formateur.record.model.dispute_terms import DisputeId, DisputeTerms
from formateur.record.model.event import Entry, EventBody, kind
from formateur.record.replay.builder import StateBuilder
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import DisputeSpan
from formateur.voting.scalars import Text

if TYPE_CHECKING:
    from formateur.record.replay.inspection import Inspection


@kind
class Dispute(DisputeTerms):
    """A quarrel becomes public. It explains a wait, and changes no verdict."""

    KEY = "dispute"
    CHANGES_NO_ANSWER = True

    def check(self, inspection: Inspection) -> None:
        if len({*self.between}) < len(self.between):
            inspection.add("between", message="names somebody twice; name each side once")
        if not inspection.entry.id:
            message = "has no 'id', so nothing can settle it; give the event one"
            inspection.add(message=message, key=True, warning=True)
        if self.replaces and (problem := _why_not_open(self.replaces, inspection)):
            inspection.add("replaces", message=problem)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.end_disputes(lambda span: span.entry.id == self.replaces)
        builder.disputes.append(DisputeSpan(self, entry))

    def describe(self, situation: Situation) -> str:
        if self.says:
            return self.says
        stance = stance_of(self.between, self.over)
        verb = "disagree over" if stance == "disagree" else stance
        return conjugate(self.between, f"{verb} {self.about}", situation)


def stance_of(sides: tuple[str, ...], over: str) -> Literal["disagree", "demand", "contest"]:
    """Return what the sides of a dispute do: several disagree, and one demands or contests."""
    if len(sides) > 1:
        return "disagree"
    return "demand" if over in ("post", "policy") else "contest"


@kind
class Settlement(EventBody):
    """A dispute is settled or dropped: the id of its event."""

    KEY, PLAIN = "settles", "dispute"
    CHANGES_NO_ANSWER = True

    dispute: DisputeId

    def check(self, inspection: Inspection) -> None:
        if problem := _why_not_open(self.dispute, inspection):
            inspection.add(message=problem)

    def apply(self, entry: Entry, builder: StateBuilder) -> None:
        builder.end_disputes(lambda span: span.entry.id == self.dispute)

    def subject_in(self, situation: Situation) -> str:
        """Return what the dispute was about."""
        subjects = {span.entry.id: span.dispute.about for span in situation.disputes}
        return subjects.get(self.dispute, self.dispute)

    def describe(self, situation: Situation) -> str:
        return f"the dispute over {self.subject_in(situation)} ends"


def _dispute_ended_by(event: EventBody) -> str | None:
    """Return the id of the dispute that an event settles or replaces; None if it does neither."""
    if isinstance(event, Settlement):
        return event.dispute
    return event.replaces if isinstance(event, Dispute) else None


def _why_not_open(name: str, inspection: Inspection) -> str | None:
    if name not in inspection.events:
        return None  # reported like any unknown name
    disputes = {
        key: entry for key, entry in inspection.events.items() if isinstance(entry.what, Dispute)
    }
    if name not in disputes:
        return f"no dispute has the id {name!r}; {suggest(name, disputes)}"
    if all(entry.id != name for entry in inspection.builder.applied):
        start = f"{disputes[name].day} ({inspection.place_of(disputes[name])})"
        return f"dispute {name!r} begins only on {start}; correct a date, or their order"
    for entry in inspection.builder.applied:
        # Another file may know an earlier end, which makes this one idle and not wrong.
        if _dispute_ended_by(entry.what) == name and entry.origin == inspection.entry.origin:
            end = f"{entry.day} ({inspection.place_of(entry)})"
            return f"dispute {name!r} has ended on {end}; if it broke out again, add a new one"
    return None


@kind
class Suspension(EventBody):
    """Parliament's sittings are suspended until further notice, or resume."""

    KEY = "sittings"
    CHANGES_NO_ANSWER = True

    do: Literal["suspend", "resume"]
    """suspend or resume."""
    why: Text | None = None
    """The reason, as it follows "because"."""

    def describe(self, situation: Situation) -> str:
        return with_reason(f"parliament {self.do}s its sittings", self.why)
