"""The controls of a form, as ``event-form.html.j2`` draws them."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from zlib import crc32

PREFIX = "e-"  # of an event's fields in the query of a page
Values = Mapping[str, Sequence[str]]  # what is filled in, by the field's name without that


@dataclass(frozen=True)
class FormField:
    """A control, or several that belong together.

    Attributes
    ----------
    widget
        ``select``, ``checkboxes``, ``flag``, ``seats``, ``name``, or an input's type. Those with
        ``children`` are ``group``, ``rows`` with a ``row`` each, and the fold ``more``.
    choices
        The labels by value; for a ``name``, only suggestions.
    """

    name: str
    label: str
    widget: str
    choices: Mapping[str, str] = field(default_factory=dict)
    values: Sequence[str] = ("",)
    is_required: bool = False
    children: Sequence[FormField] = ()

    @property
    def suggestions_id(self) -> str:
        """The id of its list of suggestions, which all controls with the same ones share."""
        return f"names-{crc32(repr(self.choices).encode()):x}"


def all_controls(fields: Iterable[FormField]) -> list[FormField]:
    """Return some ``fields`` with all those inside them, in the order of the page."""
    controls = []
    for item in fields:
        controls += [item, *all_controls(item.children)]
    return controls


def ticked_first(choices: Mapping[str, str], ticked: Sequence[str]) -> dict[str, str]:
    """Return the ``choices`` of checkboxes so that a browser keeps the order of the ``ticked``."""
    return {key: choices[key] for key in ticked if key in choices} | dict(choices)
