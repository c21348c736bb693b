"""``check PLACE``: what became of the user's events, and overruling that."""

from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

import typer

from formateur.cli.options import print_report
from formateur.questions.arguments import split_places

Records = dict[str, Sequence[Path]]  # by polity, the overlays beside the user's own record


def records_to_review(words: Sequence[str], overlays: Sequence[Path]) -> Records:
    """Return the places that are named, or all with events of the user's; none if a file is."""
    from formateur.record.catalog.library import polity_id_of
    from formateur.storage.lookup import as_path, find_period
    from formateur.storage.old_files import own_polities

    if any(as_path(word).suffix or Path(word).exists() for word in words):
        return {}
    named = [polity_id_of(find_period(place)[0]) for place in split_places(words)]
    return dict.fromkeys(named or own_polities(), overlays)


def review(
    records: Records, output_format: str, output: Path | None, *, keep: int | None, drop: int | None
) -> None:
    """Overrule if asked, and list the events; exit with 1 if a file or an event is invalid."""
    from formateur.errors import RecordError
    from formateur.report.listings.merge_report import merge_report
    from formateur.storage.files import load_polity

    if len(records) > 1 and (keep, drop, output_format) != (None, None, "text"):
        raise typer.BadParameter("name one place for --keep, --drop or --format")
    if len(records) > 1 and output:
        raise typer.BadParameter("name one place for -o")
    if None not in (keep, drop):
        raise typer.BadParameter("overrule one event at a time: give --keep or --drop")
    has_errors = False
    for name, overlays in records.items():
        if (number := drop if keep is None else keep) is not None:
            _overrule(name, overlays, number, keep=drop is None)
        try:
            polity = load_polity(name, overlays=overlays)
        except RecordError as error:
            typer.echo(str(error), err=True)
            has_errors = True
            continue
        print_report(merge_report(polity), output_format, output)
        has_errors = has_errors or any(event.problems for event in polity.merged)
    if has_errors:
        raise typer.Exit(1)


def _overrule(name: str, overlays: Sequence[Path], number: int, *, keep: bool) -> None:
    from formateur.editing.undo import overrule
    from formateur.editing.writing import FileDraft
    from formateur.storage.files import load_polity

    events = load_polity(name, overlays=overlays).merged
    if not 1 <= number <= len(events):
        raise typer.BadParameter(f"there is no event {number}; formateur check {name} lists them")
    event = events[number - 1]
    overrule(FileDraft.open(name, Path(event.file)), [event.position], keep=keep)
    typer.echo(f"{event.file} written", err=True)


def print_merge_of(path: Path) -> None:
    """Print each event of an overlay that is paired or set aside; nothing for another file."""
    from formateur.errors import FormateurError
    from formateur.formatting import quote_path
    from formateur.record.catalog.library import polity_id_of
    from formateur.storage.files import load_polity
    from formateur.storage.overlays.overlay import read_overlay

    with suppress(FormateurError):  # it is no overlay, or its problems have been printed
        name = polity_id_of(read_overlay(path).polity) if path.is_file() else ""
        events = [item for item in load_polity(name, overlays=[path]).merged if item.reason]
        for event in (event for event in events if not event.problems):
            typer.echo(f"{event.file}:{event.line}: {event.status}: {event.text} {event.reason}")
        if events:
            typer.echo(
                f"To overrule: formateur check {name} --overlay {quote_path(path)}", err=True
            )
