"""The command ``list``."""

import re
from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from formateur.cli.options import (
    Places,
    TableFormat,
    formation_ids,
    parse_date_option,
    print_report,
    progress_line,
    reject_options,
    split_places,
    today,
)

if TYPE_CHECKING:
    from formateur.report.document.reports import Report

# A paragraph that begins with a backspace is not wrapped.
EXAMPLES = """\b
How many prime ministers has France had since 2022?
  formateur list France --table leaders --since 2022
Which governments lost a vote of confidence?
  formateur list --table cabinets --where 'lost_vote>=2024'
What was Sweden's longest wait for a government?
  formateur list Sweden --table elections --sort=-days_waited
Which EU countries had a minority cabinet when 2025 began?
  formateur list --table cabinets --region EU --date 2025-01-01 \\
    --where type=minority
Where is the far right in office?
  formateur list --where far_right=yes

\b
The main columns (all tables have name, sovereign and leader):
  countries  state, caretaker, type, parties, margin, far_right, risk,
             days_in_office, days_waited, fragmentation, next_election,
             investiture, censure, constructive, dissolvable, threshold
  leaders    started, ended, days_in_office, leader_party, leader_family,
             woman, term, cause (coup, died, killed, resigned, deposed…)
  cabinets   started, ended, days_in_office, leader_party, cause, lost_vote,
             partner_left, parties, party_count, families, type, margin,
             largest_in, far_right, far_left, populist
  elections  election, early, largest, largest_share, hung, fragmentation,
             seated (=PARTY shows the seats), seats_lost, seats_gained,
             outcome, days_waited, largest_in, largest_leads, new_leader
"""


def list_library(
    places: Places = None,
    table: Annotated[
        str | None,
        typer.Option(
            "--table",
            metavar="TABLE",
            help="countries (the default), leaders, cabinets or elections.",
        ),
    ] = None,
    since: Annotated[
        str | None,
        typer.Option("--since", metavar="DATE", help="In office, or held, since that year or day."),
    ] = None,
    date: Annotated[
        str | None,
        typer.Option(
            "--date", metavar="DATE", help="On that day, or in that year; with --since, until then."
        ),
    ] = None,
    where: Annotated[
        list[str] | None,
        typer.Option(
            "--where",
            metavar="CONDITION",
            help="COLUMN=VALUE (a whole value, or one of a list; A,B is either), ~ (contains), "
            "!=, >, >=, <, <=. May be repeated.",
        ),
    ] = None,
    sort: Annotated[
        str | None,
        typer.Option(
            "--sort",
            metavar="COLUMN",
            help="Sort, with means and sums; --sort=-COLUMN puts the largest first.",
        ),
    ] = None,
    limit: Annotated[
        int | None, typer.Option("--limit", min=1, metavar="N", help="Show only the first rows.")
    ] = None,
    columns: Annotated[
        bool, typer.Option("--columns", help="List a table's columns, and what they mean.")
    ] = False,
    state: Annotated[
        str | None,
        typer.Option(
            "--state",
            metavar="STATE",
            help="Filter: forming, caretaker, election, minority, majority or uncounted.",
        ),
    ] = None,
    region: Annotated[
        str | None,
        typer.Option(
            "--region", metavar="REGION", help="EU, G7, Nordics, Europe, 'Western Asia' and so on."
        ),
    ] = None,
    followed: Annotated[
        bool, typer.Option("--formations", help="List the formations that are followed day by day.")
    ] = False,
    coverage: Annotated[
        bool,
        typer.Option("--coverage", help="List the start, detail and age of each record."),
    ] = False,
    sentences: Annotated[
        bool,
        typer.Option("--sentences", help="List the sentences that files, add and --if understand."),
    ] = False,
    output_format: TableFormat = "text",
) -> None:
    """Who governs where; compare leaders, cabinets and elections.

    A country without any option gives its formations, and its rules in words.
    """
    options = {"--region": region, "--state": state, "--since": since, "--date": date}
    filters = {**options, "--where": where, "--sort": sort, "--limit": limit}
    of_tables = {"--table": table, "--columns": columns, **filters}
    if coverage:
        from formateur.report.listings.coverage import coverage_report

        others = {"a place": places, "--formations": followed, "--sentences": sentences}
        reject_options(
            {**others, **of_tables}, "does not go with --coverage: it lists all polities"
        )
        report = coverage_report(today())
    elif sentences:
        from formateur.report.listings.sentence_list import sentence_list

        reject_options(
            {"a place": places, "--formations": followed, **of_tables},
            "does not go with --sentences: they are the same for all",
        )
        report = sentence_list()
    elif followed or (places and not any(of_tables.values())):
        reject_options(of_tables, "does not go with --formations")
        report = _formations(places, only_followed=followed)
    else:
        from formateur.report.world.list_report import columns_report, list_report
        from formateur.report.world.query import Query

        query = Query.parse(
            table or "countries",
            places=[*split_places(places)] if places else (),
            region=region,
            state=state,
            since=_as_iso(since, "--since"),
            day=_as_iso(date, "--date"),
            where=where or (),
            sort=sort,
        )
        if columns:
            reject_options({"a place": places, **filters}, "does not go with --columns")
            report = columns_report(query.table)
        else:
            with progress_line("reading") as progress:
                report = list_report(query, today(), limit, progress)
        if output_format == "csv" and any(filters.values()):  # a table has no room for the caveats
            typer.echo(" ".join(map(str, report.lead)), err=True)
    print_report(report, output_format)


def _as_iso(text: str | None, option: str) -> str | None:
    """Keep a year or a month as it is; read a day in any way that people write it."""
    text = text and text.strip()
    if text is None or re.fullmatch(r"\d{4}(-\d\d)?", text):
        return text
    day = str(parse_date_option(text, option))
    is_month = re.fullmatch(r"[^\W\d]+\.? \d{4}", text)
    return day[:7] if is_month else day


def _formations(places: Sequence[str] | None, *, only_followed: bool) -> "Report":
    from formateur.report.listings.formations import formations_report
    from formateur.storage.files import load_period

    formations = [load_period(name) for name in formation_ids(places)]
    polities = {item.polity.id: item.polity for item in formations}.values()
    if not only_followed:
        formations = [item for polity in polities for item in polity.periods()]
    return formations_report(formations)
