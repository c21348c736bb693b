"""The tools: each returns a report as structured content, and the same report as Markdown.

The assistant reads free text and fills in typed values; Formateur counts. The docstrings of
`Assistant`'s methods are what it reads to choose a tool.
"""

import datetime as dt
import json
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Annotated, Any

from mcp.types import CallToolResult, TextContent
from pydantic import BaseModel, Field, TypeAdapter

import formateur as fm
from formateur.analysis.coalition_table import NUMBERED
from formateur.constitution.decisions import DecisionKind
from formateur.editing.field_types import event_models
from formateur.editing.template import read_json_schema
from formateur.editing.typed_events import DroppedCommitment, Figures
from formateur.errors import FormateurError, ModelError, UnknownNameError
from formateur.mcp.inputs import MAX_ASSUMPTIONS, Assumption, Assumptions, as_assumption
from formateur.polling.typed_poll import PartyFigures
from formateur.questions.arguments import (
    LibraryName,
    is_place_on,
    refusing_profiles,
    reject_options,
    situation_of,
    today,
)
from formateur.questions.day_questions import mark_if_assumed
from formateur.questions.profile_questions import find_profile, load_profile
from formateur.record.catalog.library import library_polities, polity_id_of
from formateur.record.model.commitments import NewTerms
from formateur.record.situation import Situation
from formateur.report.document.messages import phrase
from formateur.report.document.reports import Report
from formateur.report.document.sections import Quotations, Table, cite
from formateur.report.listings.newer_reports import with_newer_reports
from formateur.report.listings.stale import stale_report
from formateur.report.listings.todo import question_sections, todo_list, todo_report
from formateur.report.profiles.directory import Directory, find_entities
from formateur.report.profiles.latest_entries import entries_in_situation, entries_report
from formateur.report.profiles.listings import polity_listing, profile_address
from formateur.report.profiles.profile_report import SubjectProfile
from formateur.report.timeline.event_list import events_report
from formateur.scenarios.scenario import Scenario
from formateur.spelling import normalize_name
from formateur.storage.briefings import read_briefing
from formateur.storage.lookup import find_in_library
from formateur.web.addresses import day_page, page_address, place_of, published_days, year_address
from formateur.web.profile_links import is_published
from formateur.web.search import matching_entries
from formateur.web.search_actors import ActorEntries

MAX_LINES, MAX_ROWS = 10, 250


class ReportData(BaseModel):
    """A report. The resource formateur://report.schema.json describes every field."""

    # Only the outline: the whole schema with each tool would fill an assistant's context.
    warnings: list[str] = Field(description="Heed these, and tell the user.")
    link: str | None = None
    kind: str
    title: str
    place: str | None
    date: dt.date | None
    answer: dict[str, Any] | None = Field(description="The verdict and its numbers.")
    sections: list[dict[str, Any]] = Field(description="Each has a type: lead, seats, routes, …")
    sources: list[dict[str, Any]]
    findings: list[dict[str, Any]]
    record_date: dt.date


Result = Annotated[CallToolResult, ReportData]


@dataclass(frozen=True)
class Assistant:
    """The MCP tools, one for each public method.

    ``url`` is the base address of the pages. A site that ``is_static`` has only the published days,
    and answers no assumptions.
    """

    url: str
    is_static: bool = False

    def find(self, name: str) -> Result:
        """Find a place, party or person in any spelling."""
        query = normalize_name(name)
        actors = ActorEntries(is_served=not self.is_static, with_own=True)
        if not (query and (matches := matching_entries(query, actors))):
            raise FormateurError(
                f"no place, person, party or outside power in the {len(library_polities())} "
                f"records is called {name!r}; try a surname, or the name of the country"
            )
        rows = [
            {
                "name": entry.names[0],
                "what": entry.role or entry.kind,
                "on_record": entry.years or None,
                "place": entry.place,
                "profile": entry.profile or None,
                "day": entry.time if "-" in entry.time else None,
                "page": self.url + entry.address,
            }
            for entry in matches[:MAX_LINES]
        ]
        table = Table("", rows, {key: key for key in rows[0]}, topic="matches")
        return _result(Report("find", name, (table,)))

    def brief(
        self,
        place: str,
        day: dt.date | None = None,
        vote: DecisionKind | None = None,
        assumptions: Assumptions = (),
    ) -> Result:
        """Who governs and how firmly, or whether the next vote can pass.

        vote: count that vote instead; veto is its override, amendment is of the constitution.
        """
        if profile := _profile_named(place, day, vote=vote, assumptions=assumptions):
            return self._answer_on(profile, profile.brief())
        if assumptions:
            return self.what_if(place, [*assumptions], day, vote)
        situation = _load_situation(place, day)
        return self._answer(fm.brief(situation, vote=vote), situation)

    def why(
        self,
        place: str,
        day: dt.date | None = None,
        goal: str | None = None,
        assumptions: Assumptions = (),
    ) -> Result:
        """What blocks a vote or government, and the options; or who could topple it.

        goal: sitting, government, an office, or a vote such as budget.
        """
        scenario = _assume(_load_situation(place, day), assumptions, goal)
        report = fm.why(scenario, goal)
        # The brief has these two, and an assistant's context is short.
        kept = tuple(
            part
            for part in report.sections
            if getattr(part, "topic", "") not in ("profiles", "latest")
        )
        return self._answer_under(replace(report, sections=kept, sources=cite(kept)), scenario)

    def what_if(
        self,
        place: str,
        assumptions: Annotated[list[Assumption], Field(min_length=1, max_length=MAX_ASSUMPTIONS)],
        day: dt.date | None = None,
        vote: DecisionKind | None = None,
        goal: str | None = None,
    ) -> Result:
        """What would change, and which pledges would break. Names may be in any spelling."""
        if vote and goal:
            raise FormateurError("goal does not go with vote: give one of them")
        situation = _load_situation(place, day)
        scenario = _assume(situation, assumptions, vote or goal)
        # The link keeps a poll as it was given; ids and events have only their canonical wording.
        sentences = [str(item) for item in _texts_and_figures(assumptions)]
        is_complete = len(sentences) == len(assumptions)
        linked = sentences if is_complete else scenario.assumptions
        report = with_newer_reports(fm.what_if(scenario, vote or goal), situation)
        return self._answer(report, situation, () if goal else linked)

    def coalitions(
        self,
        place: str,
        day: dt.date | None = None,
        vote: DecisionKind | None = None,
        having: Sequence[str] = (),
        without: Sequence[str] = (),
        assumptions: Assumptions = (),
        limit: Annotated[int, Field(ge=0, le=NUMBERED)] = 0,
    ) -> Result:
        """The seats, and coalitions. limit, having and without (parties) add routes by cost."""
        scenario = _assume(_load_situation(place, day), assumptions, vote)
        report = fm.coalitions(
            scenario,
            vote=vote,
            limit=limit or None,
            having=having,
            without=without,
            with_seats=True,
        )
        return self._answer_under(report, scenario)

    def forecast(
        self,
        place: str,
        day: dt.date | None = None,
        poll: Figures | None = None,
        assumptions: Assumptions = (),
    ) -> Result:
        """Chances: who will govern, when, and whether a cabinet lasts. Quote its track record.

        poll: per cent by party, in place of the average.
        """
        situation = _load_situation(place, day)
        polls = [PartyFigures(poll, is_poll=True)] if poll else []
        dropped = [item for item in assumptions if isinstance(item, DroppedCommitment)]
        assumed = polls + [item for item in map(as_assumption, assumptions) if item is not None]
        report = fm.forecast(_assume(situation, dropped), *assumed, full=True)
        # Hundreds of rows of weekly averages and single polls would crowd out the answer.
        long = ("trend", "polls")
        kept = (section for section in report.sections if getattr(section, "topic", "") not in long)
        return self._answer(replace(report, sections=tuple(kept)), situation)

    def events(
        self,
        place: str,
        day: dt.date | None = None,
        about: str = "",
        assumptions: Assumptions = (),
        since: dt.date | None = None,
        limit: Annotated[int, Field(ge=1, le=MAX_ROWS)] = MAX_LINES,
    ) -> Result:
        """Votes, pledges and rulings of all years up to a day, and the ids of those in force.

        about: a person, party or words.
        """
        since = since or dt.date.min
        if profile := _profile_named(place, day, about=about, assumptions=assumptions):
            return self._answer_on(profile, entries_report(profile, since, limit))
        scenario = _assume(_load_situation(place, day), assumptions)
        # A profile has nothing that is only assumed.
        if not assumptions and (profile := _profile_within(scenario.after, about)):
            report = entries_in_situation(profile, scenario.after, about, since, limit)
        else:
            report = events_report(scenario.after, about, since, limit)
        return self._answer_under(mark_if_assumed(report, scenario), scenario)

    def compare(
        self,
        table: str = "countries",
        places: Sequence[str] = (),
        region: str = "",
        since: str = "",
        day: str = "",
        where: Sequence[str] = (),
        sort: str = "",
        limit: Annotated[int, Field(ge=1, le=MAX_ROWS)] = MAX_LINES,
        columns: bool = False,
    ) -> Result:
        """Count, filter, sort countries, leaders, cabinets, elections, patrons, pledges, ballots.

        Like since 2024, region EU, where type=minority, sort -margin. columns: list them.
        Or one place's formations.
        """
        for place in places:
            if not is_place_on(LibraryName(place), None) and find_entities(place):
                polity_named(place)  # refuses it, and names its country
        is_whole = columns or (table == "formations" and limit == MAX_LINES)
        report = fm.compare(
            *places,
            table=table or "countries",
            region=region or None,
            since=since or None,
            date=day or None,
            where=where,
            sort=sort or None,
            limit=None if is_whole else limit,
            columns=columns,
        )
        return _result(report)

    def briefing(self, places: Sequence[str], since: str = "", day: str = "") -> Result:
        """A note on countries, or a saved one by name. Never rate."""
        return _result(fm.briefing(*places, since=since or None, date=day or None))

    def overdue(self, place: str = "", briefing: str = "") -> Result:
        """The inbox of a place, a saved briefing or the world: reports, and questions."""
        if place and briefing:
            raise FormateurError("briefing does not go with place: give one of them")
        if briefing:
            saved = read_briefing(briefing)
            return _result(todo_report(saved.countries, today(), saved.title))
        names = [polity_named(place)] if place else library_polities()
        report = stale_report(names, today(), is_brief=not place)
        lead, *listed = report.sections
        answers = question_sections(todo_list(names, today()))
        return _result(replace(report, sections=(lead, *answers, *listed)))

    def event_schema(self, kind: str = "", place: str = "", day: dt.date | None = None) -> str:
        """The JSON schema of one kind of event for what_if; without a kind, all kinds.

        place: add the ids of its parties, people, offices and steps.
        """
        models = event_models()
        if kind and kind not in models:
            raise UnknownNameError("kind of event", kind, models, f"choose {', '.join(models)}")
        data: dict[str, Any] = {}
        if kind:
            data = {"key": kind.partition(".")[0], "fields": _fields_schema(models[kind])}
            data["names"] = "A name will do for any id; somebody new is 'Ann Sample (PARTY)'."
        else:
            data["kinds"] = {
                name: (model.__doc__ or "").split("\n")[0] for name, model in models.items()
            }
        if place:
            data["ids"] = _ids(_load_situation(place, day))
        return json.dumps(data, ensure_ascii=False, separators=(",", ":"))

    def _answer_on(self, profile: SubjectProfile, report: Report) -> CallToolResult:
        """Link to the page of a ``profile``, which has all days; a static site has only some."""
        who = profile.identity()
        page = profile_address(who["kind"], who["polity"], who["id"])
        address, is_same = f"{page}.html", profile.known == dt.date.max
        if self.is_static:
            shipped = Directory.of_library(with_own=False).find(page)
            if not (shipped and is_published(shipped[0])):
                address, is_same = f"{profile.ledgers[0].polity.id}.html#history", False
        warnings = [] if is_same else [phrase("assistant-nearest-profile")]
        return _result(report, warnings, link=self.url + address)

    def _answer_under(self, report: Report, scenario: Scenario) -> CallToolResult:
        return self._answer(report, scenario.before, scenario.assumptions)

    def _answer(
        self, report: Report, situation: Situation, assumptions: Sequence[str] = ()
    ) -> CallToolResult:
        address = _page_address(situation, assumptions)
        linked = _published_address(situation) if self.is_static else address
        warnings = [] if linked == address else [phrase("assistant-nearest-page")]
        return _result(report, warnings, link=self.url + linked)


def _assume(situation: Situation, assumptions: Assumptions, goal: str | None = None) -> Scenario:
    if not assumptions:
        return Scenario(situation, situation)
    dropped = [item.id for item in assumptions if isinstance(item, DroppedCommitment)]
    assumed = [item for item in map(as_assumption, assumptions) if item is not None]
    return fm.assume(situation, *assumed, without=dropped, goal=goal)


def _texts_and_figures(assumptions: Assumptions) -> list[str | PartyFigures]:
    assumed = map(as_assumption, assumptions)
    return [item for item in assumed if isinstance(item, str | PartyFigures)]


def _result(report: Report, warnings: Sequence[str] = (), **link: str) -> CallToolResult:
    # An assistant cannot click on a publisher's name, so the text always lists the addresses.
    text = replace(report, lists_sources=True).render("md")
    if report.find(Quotations):
        warnings = [phrase("assistant-quotations"), *warnings]
    fields = {"warnings": list(warnings), **link, **report.to_data()}
    return CallToolResult(content=[TextContent(type="text", text=text)], structured_content=fields)


def _fields_schema(model: type[BaseModel]) -> dict[str, Any]:
    """Return the JSON schema of what stands under a kind's key, with what each field means."""
    if plain := getattr(model, "PLAIN", None):
        return TypeAdapter(model.model_fields[plain].rebuild_annotation()).json_schema()
    schema = model.model_json_schema()
    described = json.loads(read_json_schema("overlay"))["$defs"][model.__name__]["properties"]
    for name, field in schema["properties"].items():
        field.pop("title", None)
        # A change has the fields of all pledges, which their own kinds explain.
        if (description := described[name].get("description")) and model is not NewTerms:
            field["description"] = description
    return schema


def _ids(situation: Situation) -> dict[str, Any]:
    procedure = situation.procedure
    return {
        "parties": {actor: situation.name(actor) for actor in (*situation.seats, *situation.blocs)},
        "people": list(situation.people),
        "offices": list(procedure.offices),
        "steps": list(procedure.elements),
    }


def _profile_named(name: str, day: dt.date | None, **unused: object) -> SubjectProfile | None:
    """Return the profile of a ``name`` that is no place; it refuses the ``unused`` arguments."""
    profile = find_profile([LibraryName(name)], day)
    if profile:
        given = {argument: value or None for argument, value in unused.items()}
        reject_options(given, "goes with a country, and not with a profile")
    return profile


def _profile_within(situation: Situation, name: str) -> SubjectProfile | None:
    """Return the profile in a situation's polity that a ``name`` means; None unless it is one."""
    if not name.strip():
        return None
    polity = situation.polity
    found = Directory([polity_listing(polity.id)]).find(name, polity.id)
    if len(found) > 1:  # Germany has had two parties called Greens
        with suppress(ModelError):
            found = [entity for entity in found if entity.home.id == situation.resolve_name(name)]
    return load_profile(found[0], situation.known, polity) if len(found) == 1 else None


def _load_situation(place: str, day: dt.date | None) -> Situation:
    return situation_of(LibraryName(place), day, None, defaults_to_today=True)


def polity_named(place: str) -> str:
    """Return the id of a polity of the library; raise `FormateurError` for anything else."""
    with refusing_profiles(place):
        return polity_id_of(find_in_library(place)[0])


def _page_address(situation: Situation, assumptions: Sequence[str] = ()) -> str:
    """Return the address at which ``formateur serve`` shows a day under some assumptions."""
    place = place_of(situation.period)
    page = place if _is_latest(situation) else day_page(place, situation.day)
    return page_address(page, assumptions)


def _published_address(situation: Situation) -> str:
    """Return the nearest page that a static site has for a day."""
    if _is_latest(situation):
        return _page_address(situation)
    place = place_of(situation.period)
    if days := [day for day in published_days(situation.period) if day <= situation.day]:
        return f"{day_page(place, days[-1])}.html"
    return year_address(place, situation.day.year)


def _is_latest(situation: Situation) -> bool:
    period = situation.period
    return not period.header.until and situation.day >= period.ends
