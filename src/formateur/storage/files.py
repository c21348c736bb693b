"""Load polities, formations and constitutions by name or by path, and apply overlays to them.

Loading has three stages: YAML syntax, schema, and consistency (``validation``). A ``RecordError``
lists all problems of the first stage that fails.
"""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date
from pathlib import Path

from formateur.constitution.constitution import Constitution
from formateur.constitution.procedure import Example, ExamplesFile, Procedure
from formateur.errors import FormateurError, Problem, RecordError, UnknownNameError, nearest
from formateur.record.event import entries_of, sort_entries
from formateur.record.formation import Formation
from formateur.record.library import (
    EXAMPLES,
    LIBRARY,
    POLITY_FILE,
    formation_files,
    library_constitutions,
    library_path,
    polity_id_of,
    user_record,
)
from formateur.record.polity import DayRange, Polity
from formateur.record.schema import FormationFile, OverlayFile
from formateur.record.yaml_document import Document
from formateur.storage.documents import (
    build_formation,
    parse_formation,
    strip_sentences,
    validate_file,
    validate_schema,
)
from formateur.storage.formats.yaml_reader import read_yaml
from formateur.storage.lookup import (
    YAML_SUFFIXES,
    YEAR,
    as_path,
    find_formation,
    find_polity,
    is_formation_id,
)
from formateur.storage.polities import library_polity, read_polity

Overlays = Iterable[str | Path | Document]


def load(name: str | Path, *, overlays: Overlays = ()) -> Polity | Formation:
    """Load and validate a polity, or one of its formations, from the library or from files.

    Parameters
    ----------
    name
        For a `Polity`: a country in any spelling, or the path of a polity's folder. For a
        `Formation`: an id such as ``"iraq-2021"``, a country with a year, or the path of a file.
    overlays
        Files with your own events, applied on top of the record, after those that ``add`` and
        ``update`` keep for you. Their events are marked in every output.

    Returns
    -------
    Polity or Formation
        The whole record of a polity, or one named range of its days. On both, ``on(day)`` gives the
        `Situation` that the analysis and the reports take.

    Raises
    ------
    UnknownNameError
        If there is no such polity or formation; the message suggests the most similar name.
    RecordError
        If a file has problems. It lists all those of the first stage that failed.

    Examples
    --------
    >>> load("Iraq"), load("iraq-2021").begins
    (<Polity iraq: on record from ...>, datetime.date(2021, 10, 10))
    """
    path = as_path(name)
    is_file = path.suffix in YAML_SUFFIXES or path.is_file()
    is_country = isinstance(name, str) and not (YEAR.search(name) or is_file)
    if is_country or (path / POLITY_FILE).is_file():
        return load_polity(name, overlays=overlays)
    return load_formation(name, overlays=overlays)


def load_polity(name: str | Path, *, overlays: Overlays = (), validate: bool = True) -> Polity:
    """Load a polity with the user's events; the arguments and errors are those of `load`.

    Without ``validate``, only syntax and schema are checked, not consistency.
    """
    documents = [read_document(overlay) for overlay in overlays]
    if (as_path(name) / POLITY_FILE).is_file():
        from formateur.storage.polity_checks import read_checked_polity

        polity = (read_checked_polity if validate else read_polity)(Path(name))
    else:
        polity = library_polity(find_polity(str(name)))
        own = user_record(polity.id)
        if own.is_file() and all(own.resolve() != Path(doc.name).resolve() for doc in documents):
            documents.insert(0, read_yaml(own))
        if not documents:
            return polity
    reader = OverlayReader(polity, tuple(documents), validate)
    polity = replace(polity, read_formation=reader)
    for days in polity.ranges:  # a mistake is reported whichever day is asked for
        if any(reader.events_within(document, days).data["events"] for document in documents):
            polity.formation(days.id)
    return polity


@dataclass(frozen=True)
class OverlayReader:
    """Builds the formations of a polity with the events of overlays, each in its own range."""

    base: Polity
    overlays: tuple[Document, ...]
    validate: bool

    def __call__(self, polity: Polity, days: DayRange) -> Formation:
        """Return the formation of a range, with the overlays' events of its days."""
        formation = replace(self.base.formation(days.id), polity=polity)
        for document in self.overlays:
            formation = apply_overlay(formation, self.events_within(document, days))
        return _require_valid(formation) if self.validate else formation

    def events_within(self, document: Document, days: DayRange) -> Document:
        """Return an overlay with only the events of a range.

        The first range also gets those dated too early, and the last those without a valid date, so
        that validation reports them.
        """
        from formateur.storage.event_log import select_events

        read_overlay(document)
        first = date.min if days == self.base.ranges[0] else days.begins
        return select_events(document, first, days.until or date.max)


def load_formation(name: str | Path | Document, *, overlays: Overlays = ()) -> Formation:
    """Load and validate a formation; a country alone means its latest one. See `load`."""
    return _load_formation(name, overlays, validate=True)


def load_unchecked(name: str | Path | Document, *, overlays: Overlays = ()) -> Formation:
    """Load a formation like `load_formation`, but check only syntax and schema."""
    return _load_formation(name, overlays, validate=False)


def _load_formation(
    name: str | Path | Document, overlays: Overlays, *, validate: bool
) -> Formation:
    """Load a formation by id, file or document; a polity's name or folder means its latest."""
    if isinstance(name, str) and is_formation_id(name := find_formation(name)[0]):
        return load_polity(polity_id_of(name), overlays=overlays, validate=validate).formation(name)
    if not isinstance(name, Document):
        path = as_path(name)
        if (path / POLITY_FILE).is_file():
            return load_polity(path, overlays=overlays, validate=validate).formation_on(date.max)
        if (path.parent / POLITY_FILE).is_file() and path in formation_files(path.parent).values():
            polity = load_polity(path.parent, overlays=overlays, validate=validate)
            return polity.formation(f"{path.resolve().parent.name}-{path.stem}")
    formation = _read_formation(read_document(name))
    for overlay in overlays:
        formation = apply_overlay(formation, read_document(overlay))
    return _require_valid(formation) if validate else formation


def _require_valid(formation: Formation) -> Formation:
    """Return the formation, or raise if it is inconsistent; library files are trusted."""
    if not all(document.shipped for document in formation.documents.values()):
        from formateur.storage.checks.validation import raise_on_errors, record_problems

        raise_on_errors(record_problems(formation))
    return formation


def _read_formation(document: Document) -> Formation:
    """Return the formation of a self-contained document."""
    header = validate_file(strip_sentences(document), FormationFile, "formation")
    rules = _load_named_constitution(header, document)
    file, document = parse_formation(document, lambda file, _: build_formation(file, rules))
    return build_formation(file, rules, document)


def _load_named_constitution(file: FormationFile, document: Document) -> Constitution:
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


def apply_overlay(formation: Formation, document: Document) -> Formation:
    """Return a formation extended by an overlay's events, sources, people and patrons.

    Consistency is not checked.

    Raises
    ------
    RecordError
        If the overlay is malformed, is for another formation, has been applied already, or
        redefines an id of the record.
    """
    from formateur.storage.event_log import expand_sentences

    overlay = read_overlay(document)
    name = overlay.overlay
    if overlay.polity != formation.id and not (
        formation.polity and polity_id_of(overlay.polity) == formation.polity.id
    ):
        expected = formation.polity.id if formation.polity else formation.id
        message = f"this overlay is for {overlay.polity!r}, not for {expected!r}"
        raise RecordError([document.problem(("polity",), message)])
    if name in formation.overlays:
        message = f"the overlay {name!r} is applied twice; give each its own id"
        raise RecordError([document.problem(("overlay",), message)])
    if problems := list(_redefinitions(formation, overlay, document)):
        raise RecordError(problems)
    if strip_sentences(document) is not document:
        people, overlays = {**formation.people, **overlay.people}, {name: overlay}
        known = replace(formation, people=people, overlays={**formation.overlays, **overlays})
        document = expand_sentences(document, known, name)
        overlay = read_overlay(document)
    return replace(
        formation,
        entries=sort_entries([*formation.entries, *entries_of(overlay.events, name)]),
        sources={**formation.sources, **overlay.sources},
        people={**formation.people, **overlay.people},
        patrons={**formation.patrons, **overlay.patrons},
        documents={**formation.documents, name: document},
        overlays={**formation.overlays, name: overlay},
    )


def _redefinitions(
    formation: Formation, overlay: OverlayFile, document: Document
) -> Iterator[Problem]:
    """Yield a problem for each id of the record to which an overlay gives other content."""
    polity = formation.polity
    definitions: dict[str, list[Mapping[str, object]]] = {
        "parties": [formation.file.parties, formation.known_parties],
        "people": [formation.people, polity.file.people if polity else {}],
        "patrons": [formation.patrons],
        "sources": [formation.sources, polity.sources if polity else {}],
    }
    for section, tables in definitions.items():
        for key, definition in getattr(overlay, section).items():
            existing = [table[key] for table in tables if key in table]
            if existing and definition not in existing:
                message = "the record has this id with other content; delete it, or choose another"
                yield document.problem((section, key), message, key=True)


def read_overlay(file: Path | Document) -> OverlayFile:
    """Read an overlay without its formation; if it has sentences, its events are left out.

    Raises
    ------
    RecordError
        If the file is not an overlay or violates the schema.
    """
    document = read_yaml(file) if isinstance(file, Path) else file
    return validate_file(strip_sentences(document), OverlayFile, "overlay")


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


def read_examples(constitution: Document) -> tuple[tuple[Example, ...], Document | None]:
    """Return the worked examples that test a constitution, and the document that holds them.

    They are in ``NAME.examples.yaml`` beside ``NAME.yaml``. Returns ``((), None)`` if there is no
    such file.
    """
    folder = LIBRARY if constitution.shipped else Path()
    path = (folder / constitution.name).with_suffix(EXAMPLES)
    if not path.exists():
        return (), None
    document = read_yaml(path)
    return validate_schema(document, ExamplesFile).examples, document


def read_document(name: str | Path | Document) -> Document:
    """Read the YAML file or pipe at a path; a ``Document`` is returned as it is.

    Raises
    ------
    FormateurError
        If there is no such file.
    """
    if isinstance(name, Document):
        return name
    if not as_path(name).exists() or Path(name).is_dir():
        raise FormateurError(f"there is no file {str(name)!r}")
    return read_yaml(Path(name))


def _parent_folder(document: Document) -> Path | None:
    """Return the folder of the file that a document was read from, or None if there is none."""
    path = Path(document.name)
    return path.resolve().parent if path.is_file() else None
