"""The command ``export``."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal, get_args

import typer

from formateur.cli.options import (
    Overlay,
    Places,
    TableFormat,
    load_period,
    load_situation,
    print_report,
    progress_line,
)
from formateur.cli.signing import Sign, signing
from formateur.questions.arguments import formation_ids, reject_options, today

if TYPE_CHECKING:
    from formateur.record.polity import Period

TableName = Literal[
    "formations",
    "cabinets",
    "parties",
    "blocs",
    "commitments",
    "rules",
    "offices",
    "people",
    "candidates",
    "deadlines",
    "events",
    "terms",
    "portfolios",
    "ballots",
    "votes_by_candidate",
    "patrons",
    "sources",
    "all",
]


def export(
    places: Places = None,
    table: Annotated[TableName, typer.Option("--table", help="Export only this table.")] = "all",
    date: Annotated[
        str | None,
        typer.Option("--date", metavar="DATE", help="The situation at the end of that day."),
    ] = None,
    output: Annotated[
        Path | None,
        typer.Option(
            "--output",
            "-o",
            metavar="DIR|FILE",
            help="Write all tables into a folder, or what is printed into a file.",
        ),
    ] = None,
    world: Annotated[
        bool,
        typer.Option(
            "--world",
            help="With -o FOLDER or -o FILE.sqlite: the governments, seats and parties of all.",
        ),
    ] = False,
    with_own: Annotated[
        bool, typer.Option("--with-own", help="With --world: take in your own events.")
    ] = False,
    record: Annotated[
        bool,
        typer.Option(
            "--record", help="With -o FILE.zip: the record with your events, for others to install."
        ),
    ] = False,
    sign: Sign = None,
    output_format: TableFormat = "text",
    overlay: Overlay = None,
) -> None:
    """The record as tables, printed or written into a folder."""
    from formateur.errors import FormateurError
    from formateur.export.dataset import record_report, situation_report

    unused = {"a place": places, "--table": table != "all", "--date": date}
    if record:
        unused |= {
            "--world": world,
            "--overlay": bool(overlay),
            "--format": output_format != "text",
        }
        reject_options(unused, "does not go with --record, which writes your whole record")
        _export_record(output, sign)
        return
    reject_options({"--sign": sign}, "goes with --record")
    if world:
        reject_options(unused, "does not go with --world, which writes all tables of all polities")
        _export_world(output, overlay or [], with_own=with_own)
        return
    reject_options({"--with-own": with_own}, "goes with --world; other tables have your events")
    is_csv = output_format == "csv" or (output is not None and output.suffix == ".csv")
    if is_csv and table == "all":
        names = ", ".join(get_args(TableName)[:-1])
        raise FormateurError(f"--format csv holds one table; add --table, one of: {names}")
    if date and output:
        raise FormateurError("--output writes the whole record; leave out --date")
    if date:
        print_report(situation_report(load_situation(places, date, overlay), table), output_format)
        return
    periods = [load_period([name], None, overlay)[0] for name in formation_ids(places)]
    if output:
        _export_periods(periods, table, output)
        return
    print_report(record_report(periods, table), output_format)
    if table == "all":
        typer.echo(
            "\nAs files: add --output FOLDER. For Excel: --table NAME --output FILE.csv", err=True
        )


def _export_periods(periods: list["Period"], table: TableName, output: Path) -> None:
    """Write the tables of ``periods`` into a file or, if ``output`` has no suffix, a folder."""
    from formateur.errors import FormateurError
    from formateur.export.dataset import export as write_tables
    from formateur.export.dataset import record_report
    from formateur.storage.formats.atomic_write import save

    if output.suffix:
        if output.suffix not in (".csv", ".json", ".md", ".txt"):
            raise FormateurError(
                f"{output}: write .csv, which Excel opens, or .json, .md or .txt; "
                ".sqlite goes with --world"
            )
        text = record_report(periods, table).render(output.suffix[1:])
        # Without a byte-order mark, Excel on Windows reads a CSV file in the local code page.
        save(output, text.encode("utf-8-sig" if output.suffix == ".csv" else "utf-8"))
        typer.echo(f"{output} written", err=True)
        return
    files = write_tables(periods, output)
    typer.echo(f"{len(files)} files written to {output}", err=True)


def _export_record(output: Path | None, key_file: Path | None) -> None:
    from formateur.errors import FormateurError
    from formateur.storage.formats.atomic_write import save
    from formateur.storage.publication import record_archive

    if not output or output.suffix.lower() != ".zip":
        raise FormateurError("--record writes one archive: formateur export --record -o FILE.zip")
    with signing(output, key_file):
        save(output, record_archive(today(), with_own=True).to_bytes())
        typer.echo(f"{output} written", err=True)


def _export_world(output: Path | None, overlays: list[Path], *, with_own: bool) -> None:
    from formateur.errors import FormateurError
    from formateur.export import world
    from formateur.export.sqlite import SUFFIXES
    from formateur.record.catalog.library import library_polities, user_record
    from formateur.report.world.polity_tables import world_tables

    if not output:
        raise FormateurError(
            "--world needs a folder or a file: formateur export --world -o FOLDER or FILE.sqlite"
        )
    with progress_line("reading") as progress:
        world_tables(progress=progress, with_own=False)  # the long part, if the cache is empty
    extended = world.polities_with_own(overlays) if with_own else []
    if output.suffix.lower() in SUFFIXES:
        world.export_database(output, extended)
        typer.echo(f"{output} written", err=True)
    else:
        typer.echo(f"{len(world.export(output, extended))} files written to {output}", err=True)
    own = [*filter(Path.is_file, map(user_record, library_polities())), *overlays]
    if own and not with_own:
        typer.echo(f"Your own events are left out: {', '.join(map(str, own))}", err=True)
        typer.echo("To take them in, add --with-own", err=True)
