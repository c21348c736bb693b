"""What a reader can send: the query of a page and the forms that write, with their limits."""

import datetime as dt
from typing import Annotated, Any, Literal
from urllib.parse import urlencode

from fastapi import UploadFile
from pydantic import BaseModel, Field, field_validator, model_validator
from pydantic.json_schema import SkipJsonSchema

from formateur.editing.typed_events import MAX_LISTS
from formateur.report.answers.assumptions import is_typed
from formateur.web.server.forms.controls import PREFIX
from formateur.web.server.routing import FIRST_DAY, LAST_DAY, MAX_NAME

MAX_ASSUMPTIONS, MAX_SENTENCE, MAX_POLLED = 20, 500, 40
MAX_ENDED = 100  # pledges and disputes that end with one event
MAX_TICKED = 500  # countries, or changes that an update offers
MAX_TYPED = 2000  # characters; an election has dozens of parties

Name = Annotated[str, Field(max_length=MAX_NAME)]
PageName = Annotated[Name, Field(examples=["slovakia", "germany-2026-11-02"])]
Day = Annotated[dt.date, Field(ge=FIRST_DAY, le=LAST_DAY, examples=["2026-11-02"])]
Sentence = Annotated[str, Field(max_length=MAX_SENTENCE, examples=["Fico resigns"])]
Assumption = Annotated[str, Field(max_length=MAX_TYPED, examples=["Fico resigns"])]
SourceAddress = Annotated[str, Field(max_length=2000, examples=["https://example.org/report"])]
INBOX = "inbox.html"
# Only the inbox can be named, so that no link leads an editor to another site after saving.
WayBack = Annotated[
    str,
    Field(
        max_length=8000,
        pattern=r"^(inbox\.html(\?[A-Za-z0-9_=&%+.~-]+)?)?$",
        description="The screen of the inbox to return to.",
    ),
]


def with_query(address: str, **parameters: str | list[str]) -> str:
    """Return an ``address`` with those of some more ``parameters`` that are not empty.

    Examples
    --------
    >>> with_query("inbox.html?place=iraq", saved="3fa9", back="")
    'inbox.html?place=iraq&saved=3fa9'
    """
    query = urlencode({key: value for key, value in parameters.items() if value}, doseq=True)
    separator = "&" if "?" in address else "?"
    return address + separator + query if query else address


class ScenarioQuery(BaseModel):
    """What is assumed, in order: sentences, or typed events as JSON."""

    assumptions: list[Assumption] = Field([], alias="if", max_length=MAX_ASSUMPTIONS)

    @model_validator(mode="before")
    @classmethod
    def _drop_empty_assumptions(cls, data: Any) -> Any:
        return {**data, "if": [text for text in data.get("if", ()) if text.strip()]}

    @field_validator("assumptions")
    @classmethod
    def _check_sentences(cls, assumptions: list[str]) -> list[str]:
        if any(len(text) > MAX_SENTENCE and not is_typed(text) for text in assumptions):
            raise ValueError(f"a sentence should have at most {MAX_SENTENCE} characters")
        return assumptions


class EventEntry(BaseModel):
    """The form of an event, which is sent both to see its effect and to keep it."""

    event: Sentence = Field("", description="What happened, in one sentence.")
    form: Name = Field("", description="The kind of a typed event, whose fields begin with `e-`.")
    news: bool = Field(default=False, description="The note leads the brief of its day.")
    source: SourceAddress = ""
    day: Day | None = None
    replaces: Name = Field("", description="The event that it corrects.")
    is_new: bool = Field(default=False, description="It corrects no similar event.")
    follows: bool = Field(default=False, description="It is a newer count, or a later deal.")
    item: Name = Field("", description="The item of the inbox that it settles.")
    answer: Name = Field("", description="The label of the answer that was chosen for that item.")
    outcome_of: Sentence = Field("", description="What the date is called that it settles.")
    back: WayBack = ""
    ends: list[Name] = Field([], max_length=MAX_ENDED, description="What is in doubt, and over.")
    shown: Name = Field("", description="The digest of the event that the last preview showed.")


class PageQuery(ScenarioQuery, EventEntry):
    """What the forms of a page ask for. None of it writes."""

    on: Day | None = Field(None, description="Leads to the page of that day.")
    routes: bool = Field(default=False, description="Searches for routes to a government.")
    party: list[Name] = Field([], max_length=MAX_POLLED, description="The parties of a poll.")
    share: list[Name] = Field([], max_length=MAX_POLLED, description="The per cent of each.")
    assume: Literal["", "form", "now"] = Field(
        "", description="The typed event is a what-if: its form is shown, or it is assumed now."
    )
    saved: Name = Field("", description="The request that has just changed your file.")

    @property
    def is_scenario(self) -> bool:
        """True if it asks for more than the record's own page."""
        return bool(self.assumptions or self.assume or self.party or self.routes)

    @property
    def poll_rows(self) -> list[tuple[str, str]]:
        """The party and the share in each row of the poll form that has a share."""
        rows = zip(self.party, self.share, strict=False)
        return [(party.strip(), share) for party, share in rows if share]


class NewEvent(EventEntry):
    """What happened, where it was read, and on which day."""

    page: PageName
    typed: str = Field("", description="In place of a sentence: a typed event, as JSON.")
    day: Day
    objections: int = Field(0, description="How many objections the preview showed.")
    version: Name = Field("", description="That of your file, when the preview was shown.")
    filled: SkipJsonSchema[dict[str, list[str]]] = {}  # the values of the `form`, by field

    @model_validator(mode="before")
    @classmethod
    def _collect_fields(cls, data: Any) -> Any:
        filled = {}
        for key, value in data.items():
            if key.startswith(PREFIX):
                filled[key.removeprefix(PREFIX)] = value if isinstance(value, list) else [value]
        return {**data, "filled": filled}


class ResultQuery(BaseModel):
    """For which page a table of results is entered."""

    page: PageName
    replaces: Name = Field("", description="The election that it corrects.")
    item: Name = Field("", description="The item of the inbox that it settles.")
    back: WayBack = ""
    source: SourceAddress = ""
    day: Day | None = None

    @field_validator("day", mode="before")
    @classmethod
    def _allow_no_day(cls, day: Any) -> Any:
        return day or None


class PastedResult(ResultQuery):
    """A table of results as `text` or as a `file`, and what the editor has said of it so far."""

    text: str = ""
    file: UploadFile | None = None
    party: int = Field(0, ge=0, description="The column of the parties, counted from 0.")
    seats: Name = Field("", description="That of their seats; or `rows`, if each is a seat.")
    more_seats: Name = Field("", description="A second column of seats, to be added.")
    only: str = Field("", description="`COLUMN=VALUE`, if only such rows count.")
    layout: Name = Field("", description="The digest of the headings that these four refer to.")
    name: list[str] = Field([], max_length=MAX_LISTS, description="The names in the table.")
    holder: list[str] = Field([], max_length=MAX_LISTS, description="The party of each.")
    shown: Name = Field("", description="The digest of the list that the page showed.")
    is_confirmed: bool = Field(default=False, description="That list is right.")


class Undo(BaseModel):
    """An event by its places in the user's file, in the `version` that the page showed."""

    page: PageName
    version: Name
    index: list[Annotated[int, Field(ge=0)]] = Field(min_length=1, max_length=100)
    keep: bool | None = Field(None, description="If given, it is not deleted but counted, or not.")


class Revert(BaseModel):
    """A change in the history of the user's file for a page."""

    page: PageName
    change: Name
    back: WayBack = ""


class Dismissal(BaseModel):
    """An item of the inbox, by the page of its place and its id."""

    page: PageName
    item: Name
    restore: bool = Field(default=False, description="It is not taken out, but brought back.")
    back: WayBack = ""


class InboxQuery(BaseModel):
    """Which countries the inbox shows: some, those of a saved briefing, or else all."""

    place: list[Name] = Field([], max_length=MAX_TICKED, description="Countries, by id or name.")
    briefing: Name = Field("", description="The name of a saved briefing.")
    saved: Name = Field("", description="The request that has just changed your files.")

    @property
    def address(self) -> str:
        """The address of that screen."""
        return with_query(INBOX, briefing=self.briefing, place=self.place)


class DailyCheck(BaseModel):
    """The polities in which nothing else has happened until today, by their ids."""

    place: list[Name] = Field([], max_length=MAX_TICKED)
    back: WayBack = ""


class UpdateQuery(BaseModel):
    """What the page of updates opens with. It starts nothing."""

    place: list[Name] = Field([], max_length=MAX_TICKED, description="The countries to tick.")
    kept: int | None = Field(None, ge=0, description="How many changes a review has just kept.")
    discarded: int | None = Field(None, ge=0, description="How many it has discarded.")
    back: WayBack = ""


class UpdateRequest(BaseModel):
    """The polities to update, by their ids."""

    place: list[Name] = Field([], max_length=MAX_TICKED)
    everywhere: bool = Field(default=False, description="Update all of them.")
    with_discarded: bool = Field(default=False, description="Offer again what was discarded.")
    contact: str = Field(
        "", max_length=200, description="An address for Wikimedia, if none is kept."
    )
    back: WayBack = ""


class Review(BaseModel):
    """Changes that an update offers, by their ids, and whether to `keep` or to discard them."""

    offer: list[Name] = Field([], max_length=MAX_TICKED)
    keep: bool
    back: WayBack = ""
