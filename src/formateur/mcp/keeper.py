"""The tools that keep the record. Only what was previewed can be saved, and it can be undone."""

import json
from dataclasses import dataclass, field
from datetime import date
from secrets import token_hex
from typing import Annotated

from pydantic import BaseModel, Field

from formateur.editing.add import Proposal, propose_event
from formateur.editing.change_log import Action, Author, StaleEditError
from formateur.editing.corrections import PossibleCorrectionError
from formateur.editing.elections import SeatTotalError
from formateur.editing.open_matters import OpenMattersError
from formateur.editing.typed_events import FreeSentence
from formateur.editing.undo import undo_change
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.formatting import join_list
from formateur.mcp.assistant import polity_named
from formateur.mcp.inputs import SourcedEvent
from formateur.questions.arguments import today
from formateur.report.answers.brief import brief
from formateur.report.document.messages import phrase
from formateur.syntax.normalization import extract_date
from formateur.web.server.answering.tools import describe_error

MAX_EVENTS, MAX_PREVIEWS = 20, 50
ASSISTANT = Author("assistant")


class InDoubt(BaseModel):
    """A pledge or dispute that the event of a `day` may have ended."""

    id: str
    day: date
    text: str


class EventsPreview(BaseModel):
    """How events were understood, and what the brief would say."""

    warnings: list[str] = []
    preview: str
    understood: list[str]
    notes: list[str]
    objections: list[str]
    in_doubt: list[InDoubt]
    brief: str
    next: str


@dataclass
class Keeper:
    """The MCP tools on the user's own record, with the drafts of one conversation by their ids."""

    allow_write: bool
    previewed: dict[str, tuple[FileDraft, list[str], Action]] = field(default_factory=dict)
    saved: dict[str, tuple[FileDraft, str]] = field(default_factory=dict)  # with the change's id

    def preview_events(
        self,
        place: str,
        events: Annotated[list[SourcedEvent], Field(min_length=1, max_length=MAX_EVENTS)],
    ) -> EventsPreview:
        """Check sourced news, and see the brief with it. Writes nothing.

        Give outcomes: steps may be left out, elections not. Names may be new.
        """
        proposals = _propose(polity_named(place), events)
        draft, key = proposals[-1].draft, token_hex(4)
        objections = [text for item in proposals for text in item.objections]
        originals = [item.original for item in proposals if item.original]
        self.previewed[key] = draft, objections, "corrected" if originals else "added"
        self.previewed = dict([*self.previewed.items()][-MAX_PREVIEWS:])
        notes = [f"It replaces the event of {original.describe()}" for original in originals]
        in_doubt = []
        for proposal in proposals:
            notes += [phrase("assistant-new-list", name=name) for name in proposal.unplaced]
            for doubt in proposal.in_doubt:
                in_doubt.append(
                    InDoubt(id=doubt.id, day=proposal.situation_after.day, text=doubt.text)
                )
        if in_doubt:
            notes.append(phrase("assistant-in-doubt"))
        return EventsPreview(
            preview=key,
            understood=[f"{item.situation_after.day}: {item.understood}" for item in proposals],
            notes=notes + [text for item in proposals for text in item.hints],
            objections=objections,
            in_doubt=in_doubt,
            brief=brief(draft.record.on(draft.record.ends), routes=False).render("md"),
            next=phrase("assistant-previewed", may_write=self.allow_write),
        )

    def save_events(self, preview: str, *, anyway: bool = False) -> str:
        """Save exactly the events of a preview in the user's own record, once the user agrees.

        anyway: the user has read its objections, and insists.
        """
        if preview not in self.previewed:
            raise FormateurError("there is no such preview, or it is saved; call preview_events")
        draft, objections, action = self.previewed[preview]
        if objections and not anyway:
            raise FormateurError(f"{' '.join(objections)} Ask the user; then give anyway: true.")
        try:
            self.saved[preview] = draft, draft.write_previewed(ASSISTANT, action)
        except StaleEditError as error:
            raise FormateurError(f"{error} Then call preview_events again.") from None
        del self.previewed[preview]
        return phrase("assistant-saved", path=str(draft.path), preview=preview)

    def undo_events(self, preview: str) -> str:
        """Take back the events that were saved from a preview in this conversation."""
        if preview not in self.saved:
            raise FormateurError(
                "nothing was saved from it; the user can take back any event in 'formateur serve'"
            )
        draft, change_id = self.saved[preview]
        undo_change(draft, change_id, ASSISTANT)
        del self.saved[preview]
        return phrase("assistant-undone", path=str(draft.path))


def _propose(polity_id: str, events: list[SourcedEvent]) -> list[Proposal]:
    """Propose events in the order of their days; raise `FormateurError` with all that fail."""
    proposals: list[Proposal] = []
    errors = []
    for number, item in sorted(enumerate(events, start=1), key=lambda pair: pair[1].day):
        source = {"url": item.source, "title": item.source_title}
        previous = proposals[-1] if proposals else None
        try:
            _require_same_day(item)
            proposals.append(
                propose_event(
                    polity_id,
                    item.day,
                    item.event,
                    source,
                    today=today(),
                    previous=previous,
                    replaces=item.replaces,
                    is_new=bool(item.is_new),
                    ends=item.ends or (),
                )
            )
        except PossibleCorrectionError as doubt:
            options = doubt.explain('"replaces": "{}"', '"is_new": true')
            errors.append(f"Event {number}, of {item.day}: {options}\nAsk the user.")
        except OpenMattersError as question:
            denial = json.dumps({"kind": "complete", "did_not_happen": question.all_kinds})
            remedy = f"Ask the user; if it did not happen, give the event {denial}."
            errors.append(f"Event {number}, of {item.day}: {question} {remedy}")
        except SeatTotalError as question:
            answers = join_list(question.answers, "or")
            remedy = f'Ask the user; then give the kind "election" with "rest": {answers}.'
            errors.append(f"Event {number}, of {item.day}: {question} {remedy}")
        except FormateurError as error:
            choices = getattr(error, "choices", ())
            errors.append(
                " ".join([f"Event {number}, of {item.day}:", describe_error(error), *choices])
            )
    if errors:
        raise FormateurError("\n".join(errors))
    return proposals


def _require_same_day(item: SourcedEvent) -> None:
    """Refuse a sentence that names another day than its event's."""
    if not isinstance(item.event, FreeSentence):
        return
    named, _ = extract_date(item.event.text, item.day)
    if named != item.day:
        raise FormateurError(
            f"its text is about {named}; give that as its day, and no date in the text"
        )
