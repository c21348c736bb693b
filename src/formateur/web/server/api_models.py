"""What the HTTP API takes and gives. A report is described by ``report.schema.json``."""

import datetime as dt
from typing import Annotated, Literal

from pydantic import BaseModel, ConfigDict, Field

from formateur.constitution.decisions import DecisionKind
from formateur.report.document.columns import ColumnType
from formateur.web.server.request_models import MAX_ASSUMPTIONS, MAX_SENTENCE, MAX_TICKED

Text = Annotated[str, Field(pattern=r"\S", max_length=MAX_SENTENCE)]
Texts = Annotated[list[Text], Field(max_length=MAX_ASSUMPTIONS)]


class NoQuery(BaseModel):
    """An unknown parameter is refused: to ignore it would answer another question."""

    model_config = ConfigDict(extra="forbid")


class DateQuery(NoQuery):
    """The fields of a question are the arguments of its Python function."""

    date: Text | None = Field(None, description="As of that evening.", examples=["2022-02-06"])


class AssumingQuery(DateQuery):
    """A question that may be about a scenario."""

    assume: Texts = Field([], alias="if", description="A sentence to assume; may be repeated.")


class VoteQuery(AssumingQuery):
    """A question that may be about a vote between elections."""

    vote: DecisionKind | None = Field(None, description="Count that vote instead.")


class BriefQuery(VoteQuery):
    """See `formateur.brief`."""

    full: bool = Field(False, description="Add every rule and source.")


class WhyQuery(VoteQuery):
    """See `formateur.why`."""

    full: bool = Field(False, description="Add the whole evidence.")
    goal: Text | None = Field(None, description="sitting, government, successor or an office.")


class CoalitionsQuery(VoteQuery):
    """See `formateur.coalitions`."""

    having: Texts = Field([], description="Only with this party.")
    without: Texts = Field([], description="Only without this party.")
    limit: int | None = Field(None, ge=1, le=50, description="The most rows, with routes by cost.")
    power: bool = Field(False, description="Give each party's voting power instead.")


class ForecastQuery(AssumingQuery):
    """See `formateur.forecast`."""

    distribution: bool = Field(False, description="Add all cabinets, and the draws of seats.")


class TimelineQuery(DateQuery):
    """See `formateur.chronology`."""

    since: Text | None = Field(None, description="Only the news after that day.")
    upcoming: bool = Field(False, description="List the dates to come instead.")


class BriefingQuery(DateQuery):
    """See `formateur.briefing`."""

    place: list[Text] = Field(
        min_length=1,
        max_length=MAX_TICKED,
        description="A country or a group; may be repeated. Or the name of a saved briefing.",
        examples=[["iraq", "israel"]],
    )
    since: Text | None = Field(None, description="The news after that day.")
    format: Literal["json", "docx", "html", "md"] = Field("json", description="docx is Word.")


class TableQuery(NoQuery):
    """The rows that are wanted of a table."""

    where: Texts = Field([], description="COLUMN=VALUE, or with != ~ > >= < <=; may be repeated.")
    sort: Text | None = Field(None, description="A column; after - the largest comes first.")
    limit: int = Field(100, ge=1, le=1000, description="The most rows of a page.")
    offset: int = Field(0, ge=0, le=10**9, description="The number of rows to skip.")


class PolitySummary(BaseModel):
    """A polity on the last day of its record; the table `countries` says more."""

    id: str = Field(description="Names it in an address.")
    country: str = Field(description="Its code in ISO 3166, by which the tables name it.")
    name: str
    region: str | None
    state: str
    leader: str | None
    begins: dt.date = Field(description="The first day of its record.")
    as_of: dt.date = Field(description="The day of which the row is true.")
    unchecked: bool = Field(description="Not all of it has been checked against a source.")
    is_assumed: bool = Field(description="It rests on events that you have added.")


class PolityList(BaseModel):
    """All polities of the library."""

    polities: list[PolitySummary]


class ColumnDescription(BaseModel):
    """A column, as the codebook declares it."""

    name: str
    type: ColumnType
    meaning: str
    unit: str | None


class TablePage(BaseModel):
    """Some rows of a table. A cell is null if it is not known or does not apply."""

    table: str
    total: int = Field(description="The rows that meet the conditions, on all pages.")
    unjudged: int = Field(description="Further rows that fail no condition, but lack a cell.")
    next: str | None = Field(description="The address of the next page; null on the last.")
    rows: list[dict[str, bool | int | float | str | list[str | int | float] | None]]
    columns: list[ColumnDescription]


class ProblemDetails(BaseModel):
    """Why there is no answer (RFC 9457)."""

    type: Literal["about:blank"] = "about:blank"
    title: str
    status: int
    detail: str = Field(description="What was found, and what to do.")
    suggestions: list[str] = Field(
        [], description="Places, addresses of profiles, or sentences that may have been meant."
    )
