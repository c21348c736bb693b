"""Validate a YAML document's version and schema, and build a period from it."""

from functools import partial

from pydantic import ValidationError

import formateur.record.events  # noqa: F401 - registers the kinds of event
from formateur.constitution.constitution import Constitution
from formateur.constitution.step_text import country_label
from formateur.errors import Problem, RecordError
from formateur.formatting import with_article
from formateur.record.model.event import entries_of, sort_entries
from formateur.record.model.polity_files import PolityFile
from formateur.record.model.ranges import DayRange
from formateur.record.model.schema import PeriodFile
from formateur.record.model.yaml_document import Document
from formateur.record.period import Formation, Period
from formateur.record.polity import Polity
from formateur.storage.formats.versions import check_format
from formateur.voting.scalars import FrozenModel


def build_formation(
    file: PeriodFile, constitution: Constitution, document: Document | None = None
) -> Formation:
    """Construct a self-contained `Formation`, the only range of its polity, checking nothing.

    ``document`` provides the line numbers for later error messages.
    """
    identity = PolityFile.model_construct(
        polity=file.formation,
        name=country_label(constitution.base),
        code="",
        system="parliamentary",  # each of its elections is followed by a formation
        chambers={"lower": next(iter(constitution.base.chambers.values())).name},
        as_of=file.until or file.as_of or file.first_day,
    )
    days = DayRange(file.formation, file.first_day, is_day_by_day=True)
    read = partial(assemble_period, file, constitution, document)
    polity = Polity(identity, (), {}, (days,), read_period=read)
    return polity.formation(days.id)


def assemble_period(
    header: PeriodFile,
    rules: Constitution,
    document: Document | None,
    polity: Polity,
    days: DayRange,
) -> Period:
    """Construct the period of a polity's range, with the events of its file and the history."""
    entries, opening = entries_of(header.events, header.sources, formation=days.id), []
    for entry in polity.history:
        is_before_record = days == polity.ranges[0] and entry.day < days.begins
        if is_before_record or days.opens_with(entry):
            opening.append(entry)
        elif entry.day in days:
            entries.append(entry)
    kind = Formation if days.is_day_by_day else Period
    documents = {"": document} if document else {}
    return kind(
        header, rules, sort_entries(entries), documents, polity=polity, opening_entries=(*opening,)
    )


def validate_file[File: FrozenModel](document: Document, model: type[File], kind: str) -> File:
    """Check a document's format version, kind and schema, and return it as a ``model``.

    ``kind`` is the top-level key that marks this kind of file, such as ``"overlay"``.

    Raises
    ------
    RecordError
        If the version or the kind is wrong, or with every violation of the schema.
    """
    check_format(document)
    if kind not in document.data:
        kinds = ("overlay", "formation", "constitution")
        problem = "names neither a formation, a constitution nor an overlay"
        if present := [key for key in kinds if key in document.data]:
            problem = f"is {with_article(present[0])} file"
        message = f"{problem}; expected a key '{kind}: ID'"
        raise RecordError([Problem(document.name, 1, 1, "(file)", message)])
    return validate_schema(document, model)


def validate_schema[File: FrozenModel](document: Document, model: type[File]) -> File:
    """Return a document as an instance of a model; raise ``RecordError`` with all violations."""
    try:
        return model.model_validate(document.data)
    except ValidationError as error:
        from formateur.storage.formats.schema_errors import schema_problems

        raise RecordError(schema_problems(error, model, document)) from None
