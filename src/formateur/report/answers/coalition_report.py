"""The list of coalitions: each route to a government or a vote, drawn against its threshold."""

from collections.abc import Iterator, Sequence
from dataclasses import asdict, replace

from formateur.analysis.power.game import ballot_question, government_question
from formateur.analysis.queries import analyze
from formateur.analysis.results import Analysis
from formateur.analysis.routing.routes import Route
from formateur.analysis.stability import assess_stability
from formateur.constitution.decisions import DecisionKind
from formateur.constitution.step_text import step_label
from formateur.errors import FormateurError
from formateur.record.situation import Situation
from formateur.report.answers.decision_brief import decision_brief, explain_no_count
from formateur.report.answers.scenario_report import list_assumptions
from formateur.report.document.messages import phrase, say
from formateur.report.document.sections import (
    Lead,
    Passage,
    Report,
    RouteItem,
    Row,
    Sentence,
    Table,
)
from formateur.report.parts.route_list import ALL_ROUTES, LISTED, RouteText, routes_section
from formateur.report.wording.assemble import build_report, dateline
from formateur.report.wording.naming import Names
from formateur.scenarios.scenario import Scenario


def routes_report(
    situation: Situation,
    *,
    vote: DecisionKind | None = None,
    ballot: str | None = None,
    limit: int | None = None,
    everything: bool = False,
    having: Sequence[str] = (),
    without: Sequence[str] = (),
) -> Report:
    """List the routes to the government being formed, or else to a successor of the one in office.

    Parameters
    ----------
    vote, ballot
        List those to a vote between elections, or to one step, ballot or motion, instead.
    limit
        The most routes to list; by default 10, or 50 with ``everything``.
    everything
        Absurd routes too.
    having, without
        Names of parties or blocs that must vote in favour, or must give no support.

    Raises
    ------
    FormateurError
        If the seats are not on record, or a ballot or party is unknown.

    Examples
    --------
    >>> import formateur as fm
    >>> report = routes_report(fm.load("Israel").on("2026-11-27"), limit=1)
    >>> [(route["leader"], route["votes_for"]) for route in report.table("routes").rows]
    [('eisenkot', 61)]
    """
    if vote is None:
        question = ballot_question(situation, ballot) if ballot else government_question(situation)
        analysis = Analysis.of(question)
    elif explain_no_count(situation, vote) or (best := analyze(situation, vote)) is None:
        return decision_brief(situation, vote)
    else:
        analysis = best
    names, limit = Names(situation), limit or (ALL_ROUTES if everything else LISTED)
    wanted, unwanted = ([*map(situation.resolve_name, given)] for given in (having, without))
    if both := [party for party in wanted if party in unwanted]:
        raise FormateurError(f"no route is both with and without {names.parties(both)}; drop one")
    listed = analysis.find_routes(limit, everything=everything, having=wanted, without=unwanted)
    routes = routes_section(analysis, listed, names_leader=True)
    if listed.routes:
        first = _describe_first(listed.routes[0], analysis, is_ballot=bool(ballot))
    elif having or without:
        parties = names.parties(wanted) or None, names.parties(unwanted, "or") or None
        first = say("coalitions-none", having=parties[0], without=parties[1])
    else:
        first = routes.otherwise[0]
    remarks = [say("coalitions-ranking")] if listed.routes else []
    remarks += [] if everything or listed.routes else [say("coalitions-more")]
    sections = (
        Lead((first, *_point_to_unbroken(listed.routes), *_describe_present(analysis))),
        routes if listed.routes else None,
        Table("", [*map(_row, routes.routes)], {}, topic="routes") if listed.routes else None,
        Passage("note", "", tuple(remarks)),
    )
    return build_report("coalitions", situation, sections, analysis)


def mark_as_scenario(report: Report, scenario: Scenario) -> Report:
    """Return a report on the situation after a scenario, so that it cannot pass for the record."""
    lead, *sections = report.sections
    if isinstance(lead, Lead):
        lead = Lead(tuple(replace(sentence, is_assumed=True) for sentence in lead.sentences))
    for index, section in enumerate(sections):
        if isinstance(section, Table):  # CSV has nothing but its rows
            rows = [{**row, "what_if": [*scenario.assumptions]} for row in section.rows]
            sections[index] = replace(section, rows=rows)
    title, marked = report.title, dateline(scenario.after, is_scenario=True)
    if dateline(scenario.after) != marked:  # only a rule has changed, which no dateline shows
        title = phrase("scenario-title", title=title)
    return replace(report, title=title, sections=(lead, list_assumptions(scenario), *sections))


def mark_own_rows(report: Report) -> Report:
    """Return a report whose tables say in each row that they rest on the user's own events."""
    sections = [*report.sections]
    for index, section in enumerate(sections):
        if isinstance(section, Table):
            rows = [{**row, "is_assumed": True} for row in section.rows]
            sections[index] = replace(section, rows=rows)
    return replace(report, sections=tuple(sections))


def _describe_first(route: Route, analysis: Analysis, *, is_ballot: bool) -> Sentence:
    """Word the headline of the list, on its first route."""
    question, names = analysis.question, Names(analysis.situation)
    decision = question.goal.decision and question.procedure.decision(question.goal.decision)
    goal, parties = "successor" if question.replaces_government else "government", route.parties
    cabinet = analysis.situation.parties_of(analysis.situation.cabinet.parties)
    if decision or is_ballot:
        goal = "vote"
    elif goal == "successor" and {*route.supporters} == {*cabinet}:
        return say("coalitions-same")
    if RouteText(route, analysis).is_about_presence:
        parties = frozenset(move.party for move in route.defections)
    return say(
        "coalitions-first",
        goal=goal,
        vote=decision.name if decision else step_label(question.procedure, question.votes[0].step),
        parties=names.parties(parties) or None,
        broken=len(route.broken),
    )


def _point_to_unbroken(routes: Sequence[Route]) -> Iterator[Sentence]:
    """Name the first route that breaks nothing, lest the headline suggest that there is none."""
    number = next((number for number, route in enumerate(routes, 1) if not route.broken), 1)
    if number > 1:
        yield say("coalitions-unbroken", number=number)


def _describe_present(analysis: Analysis) -> Iterator[Sentence]:
    """Say which government is in office, if the routes lead to its successor."""
    situation = analysis.situation
    if not analysis.question.replaces_government:
        return
    if (stability := assess_stability(situation)) is None:
        yield say("coalitions-no-cabinet")
        return
    inside = (
        position.party for position in stability.count.positions if stability.side_of(position)
    )
    yield say(
        "coalitions-in-office",
        parties=Names(situation).parties(inside),
        seats=stability.supported,
        members=stability.composition.whole.members,
    )


def _row(route: RouteItem) -> Row:
    """Return a route as a row for a spreadsheet."""
    fields = asdict(replace(route, sentences=(), bar=None))
    del fields["sentences"], fields["bar"]
    return {"text": " ".join(map(str, route.sentences)), **fields}
