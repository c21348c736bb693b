"""Hand-written audits of published reports.

An audit lists a report's claims, each with a verdict and the recorded events that bear on it.
"""

from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import Literal

from pydantic import model_validator

from formateur.deprecation import Deprecation
from formateur.errors import Problem, RecordError, UnknownNameError, nearest, suggest
from formateur.record.event import Entry
from formateur.record.events import HeldBallot, LostSitting
from formateur.record.formation import Formation
from formateur.record.library import (
    LIBRARY,
)
from formateur.record.yaml_document import Document
from formateur.storage.documents import validate_file
from formateur.storage.files import (
    load_formation,
    read_document,
)
from formateur.voting.scalars import Day, FileId, FrozenModel, Id, Int, KeyPath, Source, Text

Verdict = Literal["agrees", "differs", "not on record"]


class ComputedFigure(FrozenModel):
    """A figure that the engine works out for a day.

    ``quota`` names a ballot (``STEP`` or ``STEP.BALLOT``), ``seats`` a party, ``sitting`` a step
    whose ballot or lost sitting of that day is evaluated, ``brief`` the whole formation.
    """

    on: Day
    quota: Text | None = None
    seats: Id | None = None
    sitting: Text | None = None
    brief: Literal["headline"] | None = None

    @model_validator(mode="after")
    def _require_one_kind(self) -> "ComputedFigure":
        kinds = (self.quota, self.seats, self.sitting, self.brief)
        if sum(kind is not None for kind in kinds) != 1:
            raise ValueError(
                "says one thing: quota, seats, sitting or brief; write two entries for two"
            )
        return self


class Claim(FrozenModel):
    """One statement of the report, or something that it leaves out (``omits``).

    ``events`` are ids of events or commitments of the formation, or a day with a kind:
    ``2022-02-07 lost_sitting``.
    """

    id: FileId
    says: Text | None = None
    omits: Text | None = None
    verdict: Verdict | None = None
    why: Text
    events: tuple[Text, ...] = ()
    shows: tuple[ComputedFigure, ...] = ()
    sources: tuple[FileId, ...] = ()

    @model_validator(mode="after")
    def _require_claim_or_omission(self) -> "Claim":
        if (self.says is None) == (self.omits is None):
            raise ValueError("give what the report 'says', or what it 'omits': one of them")
        if (self.says is None) != (self.verdict is None):
            raise ValueError("a claim has a verdict, an omission has none")
        return self


class AuditFile(FrozenModel):
    """A published report, compared claim by claim with the record of a formation."""

    format: Int = 2
    audit: FileId
    title: Text
    formation: FileId
    report: Source
    claims: tuple[Claim, ...]
    sources: dict[FileId, Source] = {}


def library_audits() -> tuple[str, ...]:
    """Return the ids of the audits in the library, sorted."""
    return tuple(sorted(path.stem for path in (LIBRARY / "audits").glob("*.yaml")))


def read_audit(name: str | Path) -> tuple[AuditFile, Formation]:
    """Read an audit by library id or by path, and return it with the formation that it refers to.

    Raises
    ------
    RecordError
        If the file is malformed, or refers to something that the formation does not have.
    """
    path = LIBRARY / "audits" / f"{name}.yaml" if name in library_audits() else name
    warn_of_own_audit(Path(path))
    file, formation, problems = check_audit(read_document(path))
    if problems:
        raise RecordError(problems)
    return file, formation


def warn_of_own_audit(path: Path) -> None:
    """Warn that audit files are deprecated, unless this one is the library's."""
    if not path.resolve().is_relative_to(LIBRARY.resolve()):
        Deprecation.AUDIT_FILE.warn()


def check_audit(document: Document) -> tuple[AuditFile, Formation, list[Problem]]:
    """Parse an audit; return it, its formation, and a problem for each reference that is invalid.

    Raises
    ------
    RecordError
        If the document violates the schema, or its formation does not exist.
    """
    file = validate_file(document, AuditFile, "audit")
    try:
        formation = load_formation(file.formation)
    except UnknownNameError as error:
        raise RecordError([document.problem(("formation",), str(error))]) from None
    problems = []
    for index, claim in enumerate(file.claims):
        for path, message in _claim_problems(claim, file, formation):
            problems.append(document.problem(("claims", index, *path), message))
    return file, formation, problems


def claimed_events(claim: Claim, formation: Formation) -> tuple[Entry, ...]:
    """Return the recorded events that a claim refers to, in the claim's order."""
    entries: list[Entry] = []
    for reference in claim.events:
        entries += [entry for entry in formation.entries if reference in _event_names(entry)]
    return tuple(entries)


def _event_names(entry: Entry) -> tuple[str, ...]:
    """Return the ways to refer to an event: its id, its commitment's id, and "DATE KIND"."""
    names = (entry.event.id, entry.what.ref, f"{entry.day} {entry.event.kind}")
    return tuple(name for name in names if name)


def _claim_problems(
    claim: Claim, file: AuditFile, formation: Formation
) -> Iterator[tuple[KeyPath, str]]:
    """Yield (path, message) for each event, source or figure of a claim that is not on record."""
    names = [name for entry in formation.entries for name in _event_names(entry)]
    for index, reference in enumerate(claim.events):
        if reference not in names:
            same_day = [name for name in names if name[:10] == reference[:10]]
            suggestion = nearest(reference, same_day or names)
            hint = f"did you mean {suggestion!r}? " if suggestion else ""
            advice = (
                "Write the id of an event or commitment, "
                "or a day and a kind such as '2022-02-07 ballot'"
            )
            yield ("events", index), f"no event {reference!r} in {formation.id}; {hint}{advice}"
    sources = {**file.sources, **formation.sources}
    for index, source in enumerate(claim.sources):
        if source not in sources:
            message = f"source {source!r} is not in sources; {suggest(source, sources)}"
            yield ("sources", index), message
    for index, figure in enumerate(claim.shows):
        for key, message in _figure_problems(figure, formation):
            yield ("shows", index, key), message


def _figure_problems(figure: ComputedFigure, formation: Formation) -> Iterator[tuple[str, str]]:
    """Yield (key, message) for each reason why a figure cannot be computed from the formation."""
    if figure.on < formation.begins:
        yield "on", f"{formation.id} begins on {formation.begins}; there is nothing to show before"
    if figure.seats and figure.seats not in formation.file.parties:
        yield (
            "seats",
            f"unknown party {figure.seats!r}; {suggest(figure.seats, formation.file.parties)}",
        )
    votes = []
    for name, step in formation.constitution.on(figure.on, known=date.max).steps.items():
        if step.ballots:
            votes += [name, *(f"{name}.{ballot.id}" for ballot in step.ballots)]
    if figure.quota and figure.quota not in votes:
        yield "quota", f"unknown ballot {figure.quota!r}; {suggest(figure.quota, votes)}"
    events_that_day = [entry.what for entry in formation.entries if entry.day == figure.on]
    steps_held = [
        event.step for event in events_that_day if isinstance(event, HeldBallot | LostSitting)
    ]
    if figure.sitting and figure.sitting not in steps_held:
        message = (
            f"no ballot or lost sitting for {figure.sitting!r} on {figure.on} in {formation.id}"
        )
        yield "sitting", message
