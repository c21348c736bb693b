"""Load polities, formations and constitutions by name or by path, and apply overlays to them.

Loading has three stages: YAML syntax, schema, and consistency (``validation``). A ``RecordError``
lists all problems of the first stage that fails.
"""

import os
import warnings
from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from functools import lru_cache, partial
from pathlib import Path

from formateur.constitution.constitution import Constitution
from formateur.constitution.procedure import ExamplesFile, Procedure
from formateur.errors import (
    BrokenFileWarning,
    FormateurError,
    RecordError,
    UnknownNameError,
    nearest,
)
from formateur.record.catalog.cache import cached_for_user, digest
from formateur.record.catalog.library import (
    EXAMPLES,
    LIBRARY,
    POLITY_FILE,
    formation_files,
    library_constitutions,
    library_path,
    polity_id_of,
    published_files,
    user_record,
)
from formateur.record.model.ranges import DayRange
from formateur.record.model.schema import PeriodFile
from formateur.record.model.yaml_document import Document
from formateur.record.period import Formation, Period
from formateur.record.polity import Polity
from formateur.storage.documents import build_formation, validate_file, validate_schema
from formateur.storage.formats.yaml_reader import MAX_BYTES, read_yaml
from formateur.storage.lookup import (
    YAML_SUFFIXES,
    YEAR,
    as_path,
    find_period,
    find_polity,
    is_period_id,
)
from formateur.storage.old_files import own_files, read_own_record, upgrade
from formateur.storage.polities import library_polity
from formateur.storage.polity_folder import read_polity

Overlays = Iterable[str | Path | Document]


def load(name: str | Path, *, overlays: Overlays = ()) -> Polity:
    """Load and validate a polity, from the library or from files.

    Parameters
    ----------
    name
        A country in any spelling, also with a year; a formation's id such as ``"iraq-2021"``; or
        the path of a formation's file or of a polity's folder.
    overlays
        Files with your own or colleagues' events. They are merged with the library's and with those
        that ``add`` and ``update`` keep for you (see `Polity.merged`), and marked in every output.

    Returns
    -------
    Polity
        The whole record. Its ``on(day)`` gives the `Situation` that the analysis and the reports
        take. If ``name`` is a formation's, its last day is the default, and `timeline` and `tables`
        are about that formation.

    Raises
    ------
    UnknownNameError
        If there is no such polity or formation; the message suggests the most similar name.
    RecordError
        If a file has problems. It lists all those of the first stage that failed.

    Examples
    --------
    >>> load("Iraq"), load("germany-2017").on().day
    (<Polity iraq: on record from ...>, datetime.date(2018, 3, 14))
    """
    path = as_path(name)
    is_file = path.suffix in YAML_SUFFIXES or path.is_file()
    is_country = isinstance(name, str) and not (YEAR.search(name) or is_file)
    if is_country or (path / POLITY_FILE).is_file():
        return load_polity(name, overlays=overlays)
    period = load_period(name, overlays=overlays)
    day = find_period(name)[1] if isinstance(name, str) else None
    # The copy shares the periods of the original, and so their cached answers.
    read = partial(_read_shared, period.polity)
    return replace(period.polity, named_day=day or period.ends, read_period=read)


def _read_shared(original: Polity, _copy: Polity, days: DayRange) -> Period:
    return original.period(days.id)


def load_formation(formation_id: str) -> Formation:
    """Load one of the `library_formations`, with the user's events and the errors of `load`."""
    return load_polity(polity_id_of(formation_id)).formation(formation_id)


def load_polity(name: str | Path, *, overlays: Overlays = (), validate: bool = True) -> Polity:
    """Load a polity with the user's events; the arguments and errors are those of `load`.

    Without ``validate``, a folder's own files are checked only for syntax and schema.
    """
    files = list(overlays)
    if (as_path(name) / POLITY_FILE).is_file():
        from formateur.storage.polity_checks import read_checked_polity

        polity = (read_checked_polity if validate else read_polity)(Path(name))
        if published_files(Path(name)) and not files:
            from formateur.storage.overlays.merge import merge

            return merge(polity, ())
        if files or not validate:
            return _with_overlays(polity, files)
        return replace(polity, read_period=partial(_read_valid, polity))
    return _with_own_record(library_polity(find_polity(str(name))), files)


def _with_own_record(polity: Polity, overlays: Overlays) -> Polity:
    """Return a polity of the library with the files in the user's folder, and ``overlays``."""
    record, own = user_record(polity.id), own_files(polity.id)
    # An old file of that folder is a part of the record, and must not count beside it too.
    parts = {path.resolve() for path in own if path != record}
    files = [file for file in overlays if _path_of(file) not in parts]
    if own and record.resolve() not in map(_path_of, files):
        files.insert(0, record)
    paths = [as_path(file) for file in files if not isinstance(file, Document)]
    sources = [*own, *(path for path in paths if not own or path.resolve() != record.resolve())]
    if files and len(paths) == len(files) and all(map(_is_cacheable, sources)):
        return _with_cached_overlays(polity, tuple(paths), tuple(sources), digest(sources))
    return _with_overlays(polity, files)


def load_own_polity(polity_id: str) -> Polity:
    """Load a polity of the library with the user's record; raise `RecordError` for a fault."""
    return _with_own_record(library_polity(polity_id), ())


def load_or_library(polity_id: str) -> Polity:
    """Load a polity for an answer on many; warn of what is left out of the user's file."""
    polity, fault = load_tolerantly(polity_id)
    if fault:
        warnings.warn(fault, BrokenFileWarning, stacklevel=2)
    return polity


def load_tolerantly(polity_id: str) -> tuple[Polity, str | None]:
    """Return a polity, without the user's file if that is broken, and what is left out."""
    polity = library_polity(find_polity(polity_id))
    try:
        polity = _with_own_record(polity, ())
    except RecordError as error:
        return polity, _describe_left_out(polity, error)
    if any(event.problems for event in polity.merged):
        return (
            polity,
            f"an event of yours on {polity.name} is set aside: formateur check {polity.id}",
        )
    return polity, None


def load_despite(error: RecordError, period_id: str, day: date, overlays: Overlays) -> Period:
    """Load a period without the user's broken record, and warn, for a ``day`` of the library.

    Raises
    ------
    RecordError
        The ``error`` itself, if it is in another file, or if the library ends before that day.
    """
    polity_id = polity_id_of(period_id)
    if any(Path(problem.file) != user_record(polity_id) for problem in error.problems):
        raise error
    polity = library_polity(polity_id)
    if day > polity.ends:
        raise error
    warnings.warn(_describe_left_out(polity, error), BrokenFileWarning, stacklevel=2)
    return _period_by_id(_with_overlays(polity, overlays), period_id)


def _describe_left_out(polity: Polity, error: RecordError) -> str:
    return f"your events on {polity.name} are left out: {error.problems[0]}"


def _path_of(file: str | Path | Document) -> Path:
    return as_path(file.name if isinstance(file, Document) else file).resolve()


def _is_cacheable(path: Path) -> bool:
    """False for a pipe, which can be read only once, and for what reading would refuse."""
    return path.is_file() and os.access(path, os.R_OK) and path.stat().st_size <= MAX_BYTES


def _with_overlays(polity: Polity, overlays: Overlays) -> Polity:
    files = {_path_of(file): file for file in overlays}  # a file that is named twice counts once
    if not files:
        return polity
    from formateur.storage.overlays.merge import merge

    documents = []
    for path, file in files.items():
        is_record = not isinstance(file, Document) and path == user_record(polity.id).resolve()
        if is_record and own_files(polity.id):
            documents.append(read_own_record(polity.id).document)
        else:
            documents.append(upgrade(_read_as_written(file), files, polity))
    return merge(polity, documents)


@lru_cache(maxsize=1)  # each holds its answers
def _with_cached_overlays(
    polity: Polity, paths: tuple[Path, ...], sources: tuple[Path, ...], _digest: str
) -> Polity:
    """Return a polity with some files; the same one as long as the ``sources`` of these are."""
    from formateur.storage.overlays.log import dump_merged, restore_merged

    data = cached_for_user(polity.id, sources, lambda: dump_merged(_with_overlays(polity, paths)))
    return restore_merged(polity, data)


def _read_valid(base: Polity, polity: Polity, days: DayRange) -> Period:
    return _require_valid(replace(base.period(days.id), polity=polity))


def load_period(name: str | Path | Document, *, overlays: Overlays = ()) -> Period:
    """Load and validate a period; a country alone means its latest one. See `load`."""
    return _load_period(name, overlays, validate=True)


def load_library_period(period_id: str, overlays: Overlays = ()) -> Period:
    """Load a period of the library with the user's events, whatever the working folder holds."""
    polity = _with_own_record(library_polity(polity_id_of(period_id)), overlays)
    return _period_by_id(polity, period_id)


def _period_by_id(polity: Polity, name: str) -> Period:
    # The library's last range reaches the present, also past an election that a user added.
    is_latest = name == library_polity(polity.id).ranges[-1].id
    return polity.latest if is_latest else polity.period(name)


def load_unchecked(name: str | Path | Document, *, overlays: Overlays = ()) -> Period:
    """Load a period like `load_period`, but check only syntax and schema."""
    return _load_period(name, overlays, validate=False)


def _load_period(name: str | Path | Document, overlays: Overlays, *, validate: bool) -> Period:
    """Load a period by id, file or document; a polity's name or folder means its latest."""
    if isinstance(name, str) and is_period_id(name := find_period(name)[0]):
        polity = load_polity(polity_id_of(name), overlays=overlays, validate=validate)
        return _period_by_id(polity, name)
    if not isinstance(name, Document):
        path = as_path(name)
        if (path / POLITY_FILE).is_file():
            return load_polity(path, overlays=overlays, validate=validate).latest
        if (path.parent / POLITY_FILE).is_file() and path in formation_files(path.parent).values():
            polity = load_polity(path.parent, overlays=overlays, validate=validate)
            return polity.period(f"{path.resolve().parent.name}-{path.stem}")
    period: Period = _read_formation(read_document(name))
    period = _require_valid(period) if validate else period
    return _with_overlays(period.polity, overlays).period(period.id)


def _require_valid(period: Period) -> Period:
    """Return the period, or raise if it is inconsistent; library files are trusted."""
    if not all(document.shipped for document in period.documents.values()):
        from formateur.storage.checks.validation import raise_on_errors, record_problems

        raise_on_errors(record_problems(period))
    return period


def _read_formation(document: Document) -> Formation:
    """Return the formation of a self-contained document."""
    file = validate_file(document, PeriodFile, "formation")
    return build_formation(file, _load_named_constitution(file, document), document)


def _load_named_constitution(file: PeriodFile, document: Document) -> Constitution:
    """Load the constitution that a formation file names, from its folder or the library."""
    try:
        return load_constitution(file.constitution, folder=_parent_folder(document))
    except UnknownNameError as error:
        raise missing_file_error(
            document, "constitution", error, f"put {error.name}.yaml beside it"
        ) from None


def missing_file_error(
    document: Document, key: str, error: UnknownNameError, advice: str
) -> RecordError:
    """Return the error for a document whose ``key`` names a file that cannot be found.

    The message suggests a similar id of the library, and gives ``advice`` in case the file is the
    user's own.
    """
    suggestion = nearest(error.name, error.known)
    message = f"there is no {key} {error.name!r} in the library or beside this file"
    hint = f"did you mean {suggestion!r}? If" if suggestion else "if"
    return RecordError([document.problem((key,), f"{message}; {hint} it is your own, {advice}")])


def load_constitution(name: str | Path, *, folder: Path | None = None) -> Constitution:
    """Load and validate a constitution from the library or from a file.

    Parameters
    ----------
    name
        An id such as ``"iraq-2005"``, or a path to a YAML file.
    folder
        Look for ``NAME.yaml`` here, and in ``../constitutions``, before looking in the library.

    Returns
    -------
    Constitution
        The text with its dated amendments; ``on(day)`` gives the procedure in force on a day.

    Raises
    ------
    UnknownNameError
        If there is no such constitution.
    RecordError
        If the file has problems.

    Examples
    --------
    >>> from datetime import date
    >>> load_constitution("iraq-2005").on(date(2022, 2, 6)).country
    'Iraq'
    """
    constitution, document = read_constitution(name, folder=folder)
    if not document.shipped:
        from formateur.storage.checks.validation import constitution_problems, raise_on_errors

        raise_on_errors(constitution_problems(constitution, document))
    return constitution


def read_constitution(
    name: str | Path | Document, *, folder: Path | None = None
) -> tuple[Constitution, Document]:
    """Return a constitution and its document, checking only syntax and schema, not consistency.

    The arguments are those of ``load_constitution``.
    """
    if folder:
        candidates = (folder / f"{name}.yaml", folder.parent / "constitutions" / f"{name}.yaml")
        name = next((path for path in candidates if as_path(path).is_file()), name)
    if isinstance(name, Document) or as_path(name).suffix or Path(name).parent.name:
        document = read_document(name)
    elif str(name) in library_constitutions() and (path := library_path(str(name))):
        document = replace(read_yaml(path, path.relative_to(LIBRARY).as_posix()), shipped=True)
    elif Path(name).is_file():
        document = read_document(name)
    else:
        raise UnknownNameError("constitution", str(name), library_constitutions())
    return Constitution(document.data, validate_file(document, Procedure, "constitution")), document


def read_examples(constitution: Document) -> tuple[ExamplesFile, Document | None]:
    """Return the worked examples that test a constitution, and the document that holds them.

    They are in ``NAME.examples.yaml`` beside ``NAME.yaml``. Without such a file there are no
    examples, and the document is None.
    """
    folder = LIBRARY if constitution.shipped else Path()
    path = (folder / constitution.name).with_suffix(EXAMPLES)
    if not path.exists():
        return ExamplesFile(), None
    document = upgrade(read_yaml(path))
    return validate_schema(document, ExamplesFile), document


def read_document(name: str | Path | Document) -> Document:
    """Read the YAML file or pipe at a path, or take a ``Document``, in the current format.

    Raises
    ------
    FormateurError
        If there is no such file, or it is damaged.
    """
    return upgrade(_read_as_written(name))


def _read_as_written(name: str | Path | Document) -> Document:
    if isinstance(name, Document):
        return name
    if not as_path(name).exists() or Path(name).is_dir():
        raise FormateurError(f"there is no file {str(name)!r}")
    return read_yaml(Path(name))


def _parent_folder(document: Document) -> Path | None:
    """Return the folder of the file that a document was read from, or None if there is none."""
    path = Path(document.name)
    return path.resolve().parent if path.is_file() else None
