"""``formateur check``: validating, converting and replaying files, and listing what is stale."""

from collections.abc import Sequence
from pathlib import Path
from typing import Annotated

import typer

from formateur.cli.options import (
    Output,
    Overlay,
    Scheduler,
    TableFormat,
    Workers,
    job_runner,
    load_period,
    print_report,
    print_text,
    progress_line,
)
from formateur.cli.review import print_merge_of, records_to_review, review
from formateur.questions.arguments import formation_ids, is_place, reject_options, today


def check(
    files: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="FILE…",
            help="Formation, constitution or overlay files; or places, for your events on them.",
        ),
    ] = None,
    library: Annotated[
        bool,
        typer.Option("--library", help="Check the whole library; warnings count as errors."),
    ] = False,
    fix: Annotated[
        bool,
        typer.Option(
            "--fix",
            help="Convert old files and sentences now, with a backup. Default: your own folder.",
        ),
    ] = False,
    replay: Annotated[
        bool,
        typer.Option(
            "--replay", help="Compare each recorded ballot with the outcome by the rules."
        ),
    ] = False,
    stale: Annotated[
        bool, typer.Option("--stale", help="List past dates with no outcome, and old seat counts.")
    ] = False,
    keep: Annotated[
        int | None,
        typer.Option("--keep", metavar="NUMBER", help="Count this event of yours after all."),
    ] = None,
    drop: Annotated[
        int | None, typer.Option("--drop", metavar="NUMBER", help="Leave out this event of yours.")
    ] = None,
    output_format: TableFormat = "text",
    output: Output = None,
    overlay: Overlay = None,
    workers: Workers = None,
    scheduler: Scheduler = None,
) -> None:
    """Find every problem in your files; --replay the recorded ballots."""
    is_review = not (stale or replay or library or fix)
    if is_review and (reviewed := records_to_review(files or (), overlay or ())):
        reject_options({"--workers": workers, "--scheduler": scheduler}, "goes with --replay")
        review(reviewed, output_format, output, keep=keep, drop=drop)
        return
    decisions = {"--keep": keep is not None, "--drop": drop is not None}
    reject_options(decisions, "goes with a place: formateur check Spain --keep 2")
    if stale:
        others = {"--library": library, "--fix": fix, "--replay": replay, "--overlay": overlay}
        reject_options(
            others | {"--workers": workers, "--scheduler": scheduler}, "does not go with --stale"
        )
        _list_stale(files or (), output_format, output)
        return
    if replay:
        reject_options({"--library": library}, "is not needed: --replay alone replays the library")
        reject_options({"--fix": fix}, "does not go with --replay; convert the files first")
        _replay(files, output_format, output, overlay, workers, scheduler)
        return
    unused = {
        "-o": output,
        "--format": output_format != "text" and not output,
        "--overlay": overlay,
    }
    reject_options({**unused, "--workers": workers, "--scheduler": scheduler}, "goes with --replay")
    paths = [Path(file) for file in files or ()]
    if fix:
        _fix(paths, library=library)
    else:
        _validate(paths, library=library)


def _list_stale(places: Sequence[str], output_format: str, output: Path | None) -> None:
    """Print what is overdue or old in some polities, or in all, with the user's own events."""
    from formateur.record.catalog.library import library_polities, polity_id_of
    from formateur.report.listings.stale import stale_report
    from formateur.storage.lookup import find_polity

    polity_ids = [find_polity(polity_id_of(place)) for place in places] or library_polities()
    with progress_line("reading") as progress:

        def shown(polity_id: str) -> str:
            progress(polity_id)
            return polity_id

        report = stale_report(map(shown, polity_ids), today())
    print_report(report, output_format, output)


def _fix(named: list[Path], *, library: bool) -> None:
    """Convert files, then check those that were converted; exit with 1 if any has an error.

    ``named`` are files, or places that stand for the user's events on them. If there are none, the
    user's whole folder is converted.
    """
    from formateur.record.catalog.library import polity_id_of
    from formateur.storage.lookup import find_period
    from formateur.storage.old_files import own_files

    paths = []
    for path in named:
        if path.exists() or not is_place(str(path)):
            paths.append(path)
        elif own := own_files(polity_id_of(find_period(str(path))[0])):
            paths += own
        else:
            print_text(f"You have no events on {path}, so there is nothing to convert.")
    existing = [path for path in paths if path.exists()]
    unconverted = _convert(paths) if paths or not named else []
    moved = [path for path in existing if not path.exists()]  # into the user's records
    checked = [path for path in paths if path not in (*unconverted, *moved)]
    if checked or library:
        _validate(checked, library=library)
    if unconverted:
        raise typer.Exit(1)


def _convert(paths: list[Path]) -> list[Path]:
    """Convert old files, or those in the user's folder; return the files that failed."""
    from formateur.errors import RecordError
    from formateur.migrations.rewriting import convert_file, files_to_convert
    from formateur.record.catalog.library import user_folder

    files = files_to_convert(paths)
    if not (files or paths):
        print_text(f"{user_folder()} has nothing to convert.")
    unconverted = []
    for path in files:
        try:
            if description := convert_file(path, paths):
                print_text(description)
        except RecordError as error:
            print_text(f"{error}\n{path} is unchanged; correct that, and run this again.")
            unconverted.append(path)
    return unconverted


def _validate(files: list[Path], *, library: bool) -> None:
    """Print the problems of files; exit with 1 if any is an error."""
    from formateur.storage.file_checks import check_file, library_files

    paths = [*files, *(library_files() if library else ())]
    if not paths:
        raise typer.BadParameter("name at least one file, or --library")
    if places := [path for path in files if not (path.suffix or path.exists())]:
        raise typer.BadParameter(f"there is no file '{places[0]}'; name either files or places")
    has_errors = False
    for path in paths:
        problems = check_file(path, strict=library, other_files=paths)
        for problem in problems:
            typer.echo(str(problem))
        print_merge_of(path)
        if any(not problem.warning for problem in problems):
            has_errors = True
        else:
            verdict = "no errors" if problems else "no problems"
            typer.echo(f"{path.name if library else path}: {verdict}", err=bool(problems))
    if has_errors:
        raise typer.Exit(1)


def _replay(
    places: list[str] | None,
    output_format: str,
    output: Path | None,
    overlay: list[Path] | None,
    workers: int | None,
    scheduler: str | None,
) -> None:
    """Print each recorded ballot with its computed outcome; exit with 1 if they disagree."""
    from formateur.record.catalog.library import library_formations
    from formateur.record.period import Period
    from formateur.report.listings.replay import ballots_report, library_report, replay_all

    # Workers load the library's formations themselves; any other is loaded here and sent to them.
    shipped = () if overlay else library_formations()
    periods: list[str | Period] = []
    for name in formation_ids(places):
        if name in shipped:
            periods.append(name)
            continue
        period = load_period([name], None, overlay)[0]
        followed = list(period.polity.formations()) if Path(name).is_dir() else []
        periods += followed or [period]
    with job_runner("replaying", workers, scheduler) as runner:
        replayed = replay_all(periods, runner)
    report = ballots_report(replayed[0]) if len(replayed) == 1 else library_report(replayed)
    print_report(report, output_format, output)
    faults = [f"{run.summary['formation']}: {fault}" for run in replayed for fault in run.faults]
    if faults:
        typer.echo("\n".join(faults), err=True)
        raise typer.Exit(1)
