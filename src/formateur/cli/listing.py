"""The command ``list``."""

from typing import Annotated

import typer

import formateur as fm
from formateur.cli.options import Output, Places, TableFormat, print_report, progress_line
from formateur.questions.arguments import split_places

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
Where are the Greens in office?
  formateur list --where families=green

\b
The main columns (all tables have name, sovereign and leader):
  countries  state, caretaker, type, parties, margin, families, risk,
             days_in_office, days_waited, fragmentation, next_election,
             investiture, censure, constructive, dissolvable, threshold
  leaders    started, ended, days_in_office, leader_party, leader_family,
             woman, term, cause (coup, died, killed, resigned, deposed…)
  cabinets   started, ended, days_in_office, leader_party, cause, lost_vote,
             partner_left, parties, party_count, families, type, margin,
             largest_in; after 'update --from populist' also far_right,
             far_left, populist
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
            help="countries (the default), leaders, cabinets, elections; patrons (outside powers), "
            "pledges or ballots; formations, for one country's side by side.",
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
    output: Output = None,
) -> None:
    """Who governs where; compare leaders, cabinets and elections.

    A single country without any option gives its formations, and its rules in words.
    """
    with progress_line("reading") as progress:
        report = fm.compare(
            *split_places(places),
            table=table,
            since=since,
            date=date,
            where=where,
            sort=sort,
            limit=limit,
            columns=columns,
            state=state,
            region=region,
            formations=followed,
            coverage=coverage,
            sentences=sentences,
            progress=progress,
        )
    is_filtered = any((region, state, since, date, where, sort, limit))
    if output_format == "csv" and is_filtered:  # a table has no room for the caveats
        typer.echo(" ".join(map(str, report.lead)), err=True)
    print_report(report, output_format, output)
