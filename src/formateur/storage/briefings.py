"""Saved briefings: an author's countries, ratings, comments and dates, and the issues sent.

They are kept in the user's folder as ``briefings/NAME.yaml`` and ``briefings/NAME/DATE.json``.
They are no part of the record: nothing that builds an export, an archive or a site reads them.
"""

import datetime as dt
import ntpath
import re
from pathlib import Path
from typing import Annotated, Any, Literal

from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    Field,
    ValidationError,
    model_validator,
)

from formateur.dates import parse_day
from formateur.errors import FormateurError, Problem, RecordError, UnknownNameError
from formateur.formatting import quote_value
from formateur.record.catalog.library import user_folder
from formateur.record.model.event import Authorship
from formateur.storage.documents import validate_schema
from formateur.storage.formats.versions import check_format
from formateur.storage.formats.yaml_reader import CONTROL, read_yaml
from formateur.storage.lookup import find_polity
from formateur.voting.scalars import Day, FrozenModel, Int, Text, parse_text

NAME = re.compile(r"[^\W_][\w-]{0,59}")
ISSUE_FILE = re.compile(r"(?P<day>\d{4}-\d\d-\d\d)(?:-(?P<edition>\d+))?\.json")
LINE_BREAK = re.compile("\r\n|[\r\x0b\x0c\x85\u2028\u2029]")
MONTH_OR_YEAR = re.compile(r"\D*\d{4}(-\d\d?)?")
MAX_LABEL, MAX_LINE, MAX_COMMENT = 40, 200, 4000  # characters
MAX_RATINGS, MAX_DATES = 10, 100


def _polity_id(name: object) -> object:
    try:
        return find_polity(name) if isinstance(name, str) else name
    except FormateurError as error:
        raise ValueError(str(error)) from None


def _as_typed(text: object) -> object:
    """Read a day in any spelling that has one meaning; a month must not pass for its last day."""
    if not isinstance(text, str):
        return text
    has_day_and_year = re.search(r"\d{4}", text) and not MONTH_OR_YEAR.fullmatch(text.strip())
    if has_day_and_year and (day := parse_day(text, dt.date.max)):
        return day
    raise ValueError(f"{quote_value(text)} is no day; write 2027-03-17 or 17 March 2027")


def plain_text(text: str) -> str:
    r"""Return pasted ``text`` with ordinary line breaks, and spaces for what no file may hold.

    Examples
    --------
    >>> plain_text("One\x0bTwo\x00three ")
    'One\nTwo three'
    """
    return CONTROL.sub(" ", LINE_BREAK.sub("\n", text)).strip()


def _at_most(characters: int) -> AfterValidator:
    def check(text: str) -> str:
        if len(text) > characters:
            raise ValueError(f"has {len(text):,} characters; shorten it to {characters:,}")
        return parse_text(plain_text(text))

    return AfterValidator(check)


PolityId = Annotated[str, BeforeValidator(_polity_id)]
TypedDay = Annotated[Day, BeforeValidator(_as_typed)]
Label = Annotated[Text, _at_most(MAX_LABEL)]
OneLine = Annotated[Text, _at_most(MAX_LINE)]


class AuthorComment(FrozenModel):
    """The author's words on a country. The ``date`` tells it from an equal one that was sent."""

    text: Annotated[Text, _at_most(MAX_COMMENT)]
    date: TypedDay | None = None

    @model_validator(mode="before")
    @classmethod
    def _read_plain_text(cls, value: object) -> object:
        return {"text": value} if isinstance(value, str) else value


class PrivateDate(FrozenModel):
    """A date to come that only this briefing has."""

    date: TypedDay
    text: OneLine
    country: PolityId | None = None


class SavedBriefing(FrozenModel):
    """What an author keeps from one issue to the next; countries are the ids of polities.

    ``since`` is the evening after which the first issue's news begins. ``scale`` has the ratings
    from the lowest to the highest.
    """

    format: Int = 2
    title: OneLine = "Government briefing"
    subtitle: OneLine | None = None
    countries: Annotated[tuple[PolityId, ...], Field(min_length=1)]
    since: TypedDay | None = None
    rating_name: Label = "Our rating"
    scale: Annotated[tuple[Label, ...], Field(max_length=MAX_RATINGS)] = ("Low", "Moderate", "High")
    ratings: dict[PolityId, Label] = {}
    comments: dict[PolityId, AuthorComment] = {}
    dates: Annotated[tuple[PrivateDate, ...], Field(max_length=MAX_DATES)] = ()

    @model_validator(mode="before")
    @classmethod
    def _skip_empty_keys(cls, data: object) -> object:
        """Take ``ratings:`` or ``iraq:`` with nothing after it as not yet filled in."""
        if not isinstance(data, dict):
            return data
        filled = {key: value for key, value in data.items() if value is not None}
        for key in ("ratings", "comments"):
            if isinstance(filled.get(key), dict):
                filled[key] = {place: text for place, text in filled[key].items() if text}
        return filled

    def faults(self) -> dict[tuple[str, ...], str]:
        """Return what does not fit together, by the path of its key."""
        found: dict[tuple[str, ...], str] = {}
        if len({label.casefold() for label in self.scale}) < len(self.scale):
            found["scale",] = "has a rating twice; name each once, from the lowest to the highest"
        for place, rating in self.ratings.items():
            if self.rating_of(place) is None:
                remedy = f"choose from {', '.join(self.scale)}, or change the scale"
                found["ratings", place] = f"{quote_value(rating)} is not on the scale; {remedy}"
        return found

    def rating_of(self, place: str) -> str | None:
        """Return a country's rating as the scale spells it; None if it has none."""
        typed = self.ratings.get(place, "").casefold()
        return next((label for label in self.scale if label.casefold() == typed), None)


class KnownEvent(BaseModel, frozen=True, defer_build=True):
    """An event that an issue knew.

    Attributes
    ----------
    facts
        Its ``date`` and its kind's keys, as a file has them; without its sources and its author.
    text
        What it says, with names in place of ids.
    told
        The words in which an issue told it; empty if none told it or rested on it.
    """

    reference: str
    day: Day
    facts: dict[str, Any]
    text: str
    told: str = ""


class KnownRecord(BaseModel, frozen=True, defer_build=True):
    """All ``events`` of a country that an issue knew, from the ``first_day`` to its own."""

    first_day: Day
    events: tuple[KnownEvent, ...]


class Issue(BaseModel, frozen=True, defer_build=True):
    """What an issue knew and said. ``comments`` also has those that an earlier issue printed."""

    format: Literal[2] = 2
    day: Day
    ratings: dict[str, str]
    comments: dict[str, AuthorComment]
    countries: dict[str, KnownRecord]
    sent: Authorship | None = None

    def has_printed(self, place: str, comment: AuthorComment) -> bool:
        """Return whether this or an earlier issue had a ``comment`` on the country ``place``."""
        return self.comments.get(place) == comment


def briefings_folder() -> Path:
    """Return the folder of the user's briefings, if it exists."""
    return user_folder() / "briefings"


def is_briefing_name(name: str) -> bool:
    """Return whether a ``name`` can be that of a file and a folder on every system.

    Examples
    --------
    >>> [is_briefing_name(name) for name in ("weekly", "../weekly", "weekly.yaml", "nul")]
    [True, False, False, False]
    """
    return bool(NAME.fullmatch(name)) and not ntpath.isreserved(name)


def briefing_file(name: str) -> Path:
    """Return the path of a briefing, if it exists; raise `FormateurError` for no such name."""
    if not is_briefing_name(name):
        raise FormateurError(
            f"{quote_value(name)} cannot be a briefing's name; use letters, digits and '-', "
            "as in weekly-note"
        )
    return briefings_folder() / f"{name.lower()}.yaml"


def briefing_names() -> list[str]:
    """Return the names of the user's briefings in alphabetical order."""
    stems = (path.stem for path in briefings_folder().glob("*.yaml"))
    return sorted(stem for stem in stems if is_saved_briefing(stem))


def is_saved_briefing(name: str) -> bool:
    """Return whether the user has a briefing of that ``name``."""
    return is_briefing_name(name) and briefing_file(name).is_file()


def read_briefing(name: str) -> SavedBriefing:
    """Return a saved briefing.

    Raises
    ------
    UnknownNameError
        If there is none of that ``name``.
    RecordError
        If its file is damaged, with the line of each problem.
    """
    if not is_saved_briefing(name):
        raise UnknownNameError("briefing", name, briefing_names())
    document = read_yaml(briefing_file(name))
    check_format(document)
    briefing = validate_schema(document, SavedBriefing)
    if faults := briefing.faults():
        raise RecordError([document.problem(path, text) for path, text in faults.items()])
    return briefing.model_copy(update={"countries": tuple(dict.fromkeys(briefing.countries))})


def issue_files(name: str) -> list[Path]:
    """Return the files of a briefing's sent issues, the oldest first.

    The first of a day is ``2027-01-04.json``, and a second edition ``2027-01-04-2.json``.
    """
    by_order = {}
    for path in briefing_file(name).with_suffix("").glob("*.json"):
        if parts := ISSUE_FILE.fullmatch(path.name):
            by_order[parts["day"], int(parts["edition"] or 1)] = path
    return [by_order[key] for key in sorted(by_order)]


def last_issue(name: str, before: dt.date = dt.date.max) -> Issue | None:
    """Return the last issue that was sent ``before`` a day; errors as for `read_issue`."""
    earlier = [path for path in issue_files(name) if path.name[:10] < str(before)]
    return read_issue(earlier[-1]) if earlier else None


def read_issue(path: Path) -> Issue:
    """Return the issue in a file; raise `RecordError` if that is damaged."""
    try:
        return Issue.model_validate_json(path.read_bytes())
    except ValidationError as error:
        first = error.errors()[0]
        line = re.search(r"at line (\d+)", first["msg"])
        key = ".".join(map(str, first["loc"])) or "(file)"
        remedy = "restore this issue from a backup, or delete it: its news is then told again"
        problem = Problem(str(path), int(line[1]) if line else 1, 1, key, f"is damaged; {remedy}")
        raise RecordError([problem]) from None
