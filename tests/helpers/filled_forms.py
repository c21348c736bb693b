"""For every form of the product, an entry that opens in it. It needs the past record.

Most are events of the library. For the other forms, an invented one is saved first.
"""

from datetime import date
from functools import cache
from typing import NamedTuple

from formateur.editing.corrections import find_original, situation_before
from formateur.editing.field_types import event_models
from formateur.editing.form_values import as_form, as_full_form
from formateur.editing.writing import FileDraft
from formateur.web.server.forms.controls import PREFIX, Values
from formateur.web.server.forms.event_forms import FORMS, filled_in
from formateur.web.server.forms.full_forms import FULL

ALL_FORMS = [*FORMS, *(FULL + kind for kind in event_models())]
PLACES = ("sweden", "israel", "germany", "belgium", "spain", "thuringia", "ireland", "iraq")
SOURCE, TODAY = "https://example.org/report", date(2025, 12, 20)
# For Germany, today.
INVENTED: dict[str, dict[str, str]] = {
    "acting": {"head": "Ann Sample", "party": "cdu", "status": "acting"},
    "resigns": {"person": "Friedrich Merz"},
    "seats": {"party": "spd", "to": "Greens", "seats": "2"},
    "bloc": {"parties": "gruene linke", "move": "form", "bloc": "Dawn"},
    "rename": {"party": "linke", "name": "Dawn"},
    "complete": {},
    "event.announces": {"step": "motions.confidence"},
    "event.attempts": {"step": "The election of a chancellor", "failed": "1"},
    "event.term": {"office": "speaker", "ends": "2027-03-18"},
    "event.minister": {"who": "Ann Sample", "title": "finance minister"},
    "event.split": {"party": "spd", "members": "3", "name": "Dawn"},
    "event.merger": {"parties": "gruene linke", "name": "Dawn"},
    "event.elected": {"who": "Ann Sample", "office": "chancellor"},
    "event.complete": {"is_complete": "true"},
    "event.commits.second_choice": {
        "by": "gruene",
        "second_choice.candidate.0.value": "Friedrich Merz",
    },
    "event.commits.votes": {"by": "gruene", "votes": "abstain", "motion": "confidence"},
}


class Example(NamedTuple):
    """A ``form`` with ``values`` that can be saved; if it ``replaces`` an event, as a correction."""

    form: str
    place: str
    day: date
    values: Values
    replaces: str = ""

    @property
    def query(self) -> dict[str, object]:
        """The parameters of the page that previews it."""
        sent = {"form": self.form, "day": self.day, "source": SOURCE, "replaces": self.replaces}
        return sent | {PREFIX + name: given for name, given in self.values.items()}


def example_of(form: str) -> Example:
    """Return the example of a form; a new form without one fails here."""
    if form in INVENTED:
        values = {}
        for name, text in INVENTED[form].items():
            values[name] = text.split() if name == "parties" else [text]
        return Example(form, "germany", TODAY, values)
    return next(_examples_in(place)[form] for place in PLACES if form in _examples_in(place))


@cache
def _examples_in(place: str) -> dict[str, Example]:
    draft, found = FileDraft.open(place), {}
    entries = [*draft.record.history[-30:]]
    for formation in draft.record.formations():
        entries += formation.entries
    for entry in {(item.event.kind, *item.what.given_keys): item for item in entries}.values():
        reference = entry.event.reference
        before = situation_before(draft, find_original(draft, reference), entry.day)
        for typed in (as_form(entry.what, before), as_full_form(entry.what, before)):
            query, values = filled_in(typed)
            found[query["form"]] = Example(query["form"], place, entry.day, values, reference)
    return found
