"""The evidence of a statement, and all that derives from it: its kind, sources and footnotes.

"At most 175 lawmakers would attend" has as its evidence the sum, the announced boycotts, the ruling
on the quorum and the seats. The sum makes it a calculation. Its sources are those of all these
items, and its footnotes the best source of each of the first three that have one.
"""

import datetime as dt
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any, Literal

MAX_FOOTNOTES = 3
SUM, MODEL = "sum", "model"  # the kinds of evidence that are Formateur's own work

StatementKind = Literal["fact", "calculation", "forecast", "note"]


@dataclass(frozen=True, slots=True)
class Citation:
    """A source that the report cites. ``is_later`` marks an account published after its day."""

    id: str
    title: str | None
    publisher: str | None = None
    date: dt.date | None = None
    url: str | None = None
    is_later: bool = False
    description: str | None = None
    via: Literal["cited", "copy", "unknown"] | None = None
    via_name: str | None = None
    via_url: str | None = None
    is_unreliable: bool = False
    is_month_only: bool = False

    @property
    def label(self) -> str:
        """The headline, or else the description in square brackets."""
        return self.title or f"[{self.description}]"


@dataclass(frozen=True, slots=True, kw_only=True)
class EvidenceItem:
    """One thing that a statement rests on: an event, a rule, a sum or a model."""

    kind: str
    text: str
    date: dt.date | None = None
    id: str | None = None
    basis: str | None = None
    sources: tuple[Citation, ...] = ()
    confidence: str = "high"
    is_unchecked: bool = False
    is_assumed: bool = False
    added_by: str | None = None  # the author of a desk's event, on a shared server only

    @classmethod
    def from_data(cls, data: Mapping[str, Any]) -> "EvidenceItem":
        """Rebuild it from its fields as JSON has them."""
        sources = tuple(Citation(**_with_parsed_date(source)) for source in data["sources"])
        return cls(**_with_parsed_date({**data, "sources": sources}))


Evidence = tuple[EvidenceItem, ...]  # the main items first


def _with_parsed_date(data: Mapping[str, Any]) -> dict[str, Any]:
    return {**data, "date": data["date"] and dt.date.fromisoformat(data["date"])}


def statement_kind(evidence: Evidence) -> StatementKind:
    """Return ``forecast`` for evidence with a model, ``calculation`` with a sum, else ``fact``."""
    kinds = {item.kind for item in evidence}
    if MODEL in kinds:
        return "forecast"
    return "calculation" if SUM in kinds else "fact"


def is_any_unchecked(evidence: Evidence) -> bool:
    """True if any item has not been checked against a source."""
    return any(item.is_unchecked for item in evidence)


def citations_in(evidence: Iterable[EvidenceItem]) -> dict[str, Citation]:
    """Return all sources of some evidence by their ids, in the order of their first use."""
    return {source.id: source for item in evidence for source in item.sources}


def footnotes_of(evidence: Evidence) -> tuple[str, ...]:
    """Return the ids of at most three sources: the best of each of the first items.

    A fact with one item gets that item's further reports too, since each may tell only a part.
    """
    cited = [item.sources[0] for item in evidence if item.sources]
    if len(evidence) == 1 and (happened := evidence[0].date):
        for source in evidence[0].sources[1:]:
            if source.date and source.date >= happened and not source.is_unreliable:
                cited.append(source)
    return tuple(dict.fromkeys(source.id for source in cited))[:MAX_FOOTNOTES]
