"""What the forms of a briefing send, as a `SavedBriefing`.

Each form carries the briefing as its editor saw it, so that only their own changes are saved.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import count, zip_longest

from pydantic import ValidationError

from formateur.editing.briefing_edits import with_values
from formateur.errors import FormateurError
from formateur.questions.briefing_questions import MAX_DAYS, is_place_name
from formateur.spelling import fold_text
from formateur.storage.briefings import (
    Issue,
    SavedBriefing,
    is_briefing_name,
    is_saved_briefing,
    plain_text,
    read_briefing,
)

MAX_NAME_LENGTH = 40


@dataclass(frozen=True)
class TypedForm:
    """The ``values`` of a form by the names of its controls, as they were typed."""

    values: Mapping[str, Sequence[str]]

    def all(self, control: str) -> list[str]:
        """Return each value of a ``control`` as text, without the characters that are none."""
        return list(map(plain_text, self.values.get(control, ())))

    def __getitem__(self, control: str) -> str:
        return next(iter(self.all(control)), "")

    @property
    def seen(self) -> SavedBriefing:
        """The briefing as the page had it."""
        try:
            return SavedBriefing.model_validate_json(self["seen"])
        except ValidationError:
            raise FormateurError("the form is incomplete; open its page again") from None

    @property
    def date_rows(self) -> list[tuple[str, ...]]:
        """The day, the country and the text of each private date that is filled in."""
        columns = (self.all(name) for name in ("date-day", "date-country", "date-text"))
        return [row for row in zip_longest(*columns, fillvalue="") if row[2] or row[0]]


def with_settings(form: TypedForm, seen: SavedBriefing | None, today: date) -> SavedBriefing:
    """Return what was ``seen``, or a new briefing, with the settings of a ``form``."""
    if not form.all("place"):
        raise FormateurError("tick at least one country")
    places = dict.fromkeys(form.all("place"))
    kept = [place for place in seen.countries if place in places] if seen else []
    values: dict[str, object] = {key: form[key] or None for key in ("title", "subtitle", "since")}
    values["countries"] = list(dict.fromkeys([*kept, *places]))
    values["rating_name"] = form["rating_name"] or None
    values["scale"] = [label.strip() for label in re.split("[,;]", form["scale"]) if label.strip()]
    typed = with_values(seen, **values)
    is_new_start = seen is None or typed.since != seen.since
    if is_new_start and typed.since and not 0 < (today - typed.since).days <= MAX_DAYS:
        raise FormateurError("for the first issue, give a day of the past year, before today")
    return typed


def with_notes(form: TypedForm, last: Issue | None, today: date) -> SavedBriefing:
    """Return the briefing with a ``form``'s ratings, comments and dates, after a ``last`` issue."""
    seen = form.seen
    ratings, comments = dict(seen.ratings), dict[str, object](seen.comments)
    for place in seen.countries:
        if form[f"rating-{place}"] != (seen.rating_of(place) or ""):
            ratings[place] = form[f"rating-{place}"]
        text, old = form[f"comment-{place}"], seen.comments.get(place)
        if old and last and last.has_printed(place, old):  # it was offered, and not in the box
            again = old.text if form[f"again-{place}"] else ""
            if text or again:
                comments[place] = {"text": f"{again}\n{text}".strip(), "date": today}
        elif text != (old.text if old else ""):
            comments[place] = text and {"text": text, "date": today}
    dates = [item.model_dump() for item in seen.dates if item.date < today]
    for day, place, text in form.date_rows:
        if text and not day:
            raise FormateurError(f"give the day of “{text}”")
        if text:  # to empty it is to delete the date
            dates.append({"date": day, "country": place or None, "text": text})
    typed = with_values(seen, ratings=ratings, comments=comments, dates=dates)
    for item in typed.dates:
        if item.date < today and item not in seen.dates:
            raise FormateurError(f"the day of “{item.text}” has passed; give a date to come")
    return typed


def name_for(briefing: SavedBriefing) -> str:
    """Return a free name from a new ``briefing``'s title; after a double click, its twin's.

    Examples
    --------
    >>> name_for(SavedBriefing(title="Europe", countries=["france"]))
    'europe-briefing'
    """
    stem = re.sub(r"[^a-z0-9]+", "-", fold_text(briefing.title))[:MAX_NAME_LENGTH].strip("-")
    if not is_briefing_name(stem) or is_place_name(stem):
        stem = f"{stem}-briefing".lstrip("-")
    names = (stem if number == 1 else f"{stem}-{number}" for number in count(1))
    return next(name for name in names if not is_saved_briefing(name) or _is_twin(name, briefing))


def _is_twin(name: str, briefing: SavedBriefing) -> bool:
    try:
        return read_briefing(name) == briefing
    except FormateurError:
        return False
