"""An editor with an empty record, who enters news by sentence, by form and by assistant in turn."""

from collections.abc import Callable
from datetime import date
from tempfile import TemporaryDirectory
from typing import Any

import pytest

import formateur as fm
from formateur.editing.add import Proposal, propose_event
from formateur.editing.typed_events import TypedEvent
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.mcp.inputs import SourcedEvent
from formateur.mcp.keeper import Keeper
from formateur.web.server.forms.controls import PREFIX
from formateur.web.server.forms.event_forms import EventForm

SOURCE = "https://example.org/report"
FIRST = date(2026, 12, 1)  # the day on which the fixture `begin` enters its first sentence
CHANNELS = ("sentence", "form", "assistant")
ONLY_ASKED = "is asked to try to form a government"


class Desk:
    """The user's record of one ``place``. What a preview puts in doubt stays, unless ``over``."""

    def __init__(self, place: str) -> None:
        self.place, self.turn = place, 0
        self.over: set[str] = set()
        self.home, self.patch = TemporaryDirectory(), pytest.MonkeyPatch()
        self.patch.setenv("FORMATEUR_HOME", self.home.name)
        self.patch.setattr("formateur.mcp.keeper.today", lambda: date.max)

    def close(self) -> None:
        self.patch.undo()
        self.home.cleanup()

    @property
    def channel(self) -> str:
        return CHANNELS[self.turn % len(CHANNELS)]

    def propose(self, day: date, event: str | TypedEvent, **options: Any) -> Proposal:
        source = {"url": SOURCE}
        return propose_event(self.place, day, event, source, today=day, is_new=True, **options)

    def enter(self, day: date, sentence: str, fields: dict[str, Any]) -> None:
        """Enter one event. If asked whether a mandate is the appointment, say that it is not."""
        try:
            self._send(day, sentence, fields)
        except FormateurError as error:
            if fields["kind"] != "mandate" or ONLY_ASKED not in str(error):
                raise
            self._send(day, getattr(error, "choices", [""])[0], fields | {"change": "asked"})
        self.turn, self.over = self.turn + 1, set()

    def assume(self, day: date, event: str | dict[str, Any]) -> fm.Situation | None:
        """Return the record so far with an ``event`` assumed; None if a deadline lies between.

        A scenario keeps the deadlines that an addition hides, and so they would differ.
        """
        latest = fm.load(self.place).on(day)
        if any(item.is_running_on(day) and item.due < day for item in latest.deadlines):
            return None
        dated = f"{day}: {event}" if isinstance(event, str) else {"date": str(day), **event}
        try:
            return fm.assume(latest, dated).after
        except FormateurError as error:
            if ONLY_ASKED not in str(error):
                raise
            return fm.assume(latest, f"{day}: {getattr(error, 'choices', [''])[0]}").after

    def _send(self, day: date, sentence: str, fields: dict[str, Any]) -> None:
        if self.channel == "assistant":
            self._tell_assistant(SourcedEvent(day=day, event=fields, source=SOURCE, is_new=True))
            return
        event = sentence if self.channel == "sentence" else self._fill_in(day, fields)
        proposal = self.propose(day, event)
        if ends := [doubt.id for doubt in proposal.in_doubt if doubt.id in self.over]:
            proposal = self.propose(day, event, ends=ends)
        proposal.write()

    def _tell_assistant(self, event: SourcedEvent) -> None:
        keeper = Keeper(allow_write=True)
        shown = keeper.preview_events(self.place, [event])
        if ends := [doubt.id for doubt in shown.in_doubt if doubt.id in self.over]:
            shown = keeper.preview_events(self.place, [event.model_copy(update={"ends": ends})])
        keeper.save_events(shown.preview, anyway=True)

    def _fill_in(self, day: date, fields: dict[str, Any]) -> TypedEvent:
        """Open the form, and change only what its controls allow."""
        situation, values = FileDraft.open(self.place).on(day), {}
        for control in EventForm(fields["kind"], situation).fields():
            name = control.name.removeprefix(PREFIX)
            given = fields.get(name, list(control.values))
            if isinstance(given, dict):
                values["list"], given = list(given), list(given.values())
            values[name] = [*map(str, given)] if isinstance(given, list) else [str(given)]
            if control.widget in ("select", "checkboxes"):
                assert {*values[name]} <= {"", *control.choices}, f"{name} offers no {given}"
        assert fields.keys() <= {"kind", *values}, "the form lacks a field"
        return EventForm(fields["kind"], situation, values).event()


Begin = Callable[..., Desk]  # the type of the fixture `begin`


def latest(desk: Desk) -> fm.Situation:
    return fm.load(desk.place).on()
