"""Consistency checks for constitutions and records that have already passed their schema.

Every check collects its problems instead of raising, so that a user sees all of them at once.
"""

from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from typing import Any

from pydantic import ValidationError

from formateur.constitution.checks.soundness import check_constitution
from formateur.constitution.constitution import Constitution
from formateur.constitution.procedure import ExamplesFile, Procedure
from formateur.errors import Problem, RecordError
from formateur.record.catalog.countries import code_of
from formateur.record.events import Act, Call, HeldBallot, OfficeChange, PutForward
from formateur.record.events.statements import promises_named_candidate
from formateur.record.model.commitment_terms import Candidacy, Commitment, Holding
from formateur.record.model.event import Entry, earliest_source_date
from formateur.record.model.yaml_document import Document
from formateur.record.period import Period
from formateur.record.replay.contradictions import contradiction
from formateur.record.replay.inspection import Inspection, ProblemCollector
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment, RecordedBallot
from formateur.storage.checks.header_checks import check_header
from formateur.storage.checks.name_checks import check_names
from formateur.storage.formats.schema_errors import schema_violations
from formateur.voting.chamber import RecordedTally
from formateur.voting.evaluation import BallotOutcome
from formateur.voting.scalars import KeyPath
from formateur.voting.tally import CELL_NAMES, Figure, Tally


def constitution_problems(
    constitution: Constitution,
    document: Document,
    examples: ExamplesFile | None = None,
    examples_document: Document | None = None,
    *,
    strict: bool = False,
) -> list[Problem]:
    """Check a constitution's consistency, and return its errors and warnings sorted by position.

    Parameters
    ----------
    constitution, document
        The constitution, and the file that it was read from.
    examples, examples_document
        Its worked examples, and the file that they were read from.
    strict
        Make it an error, not a warning, if a rule lacks examples on both sides of its threshold.
    """
    problems = set()
    examples = examples or ExamplesFile()
    for finding in check_constitution(constitution, examples, _explain_schema_error, strict=strict):
        message = finding.message
        if finding.beside:
            message += f"; the other is at {document.describe_place(finding.beside)}"
        file = (
            examples_document
            if examples_document and finding.path[:1] in (("examples",), ("runs",))
            else document
        )
        problems.add(file.problem(finding.path, message, key=finding.key, warning=finding.warning))
    country = constitution.base.country
    if code_of(country) is None:  # only a warning: it may be fictional, as in the manual
        message = f"there is no country {country!r}; correct its name, unless you made it up"
        problems.add(document.problem(("country",), message, warning=True))
    return sorted(problems)


def _explain_schema_error(
    error: ValidationError, data: Mapping[str, Any]
) -> list[tuple[KeyPath, str]]:
    """Return (path, message) for each error from validating an amended procedure's data."""
    return [
        (violation.path, violation.message)
        for violation in schema_violations(error, Procedure, data)
    ]


def record_problems(record: Period, *, header: bool = True) -> list[Problem]:
    """Check a record's consistency, and return its errors and warnings sorted by position.

    Parameters
    ----------
    record
        A period with any overlays.
    header
        Whether to check the parties, seats, sources and so on as well as the events.

    Notes
    -----
    The events are replayed once.
    """
    collector = ProblemCollector(record)
    inspection = Inspection(record, collector, _explain_schema_error)
    if header:
        check_header(inspection)
    try:
        _check_events(inspection)
        final_situation = inspection.builder.apply_until(
            max(record.ends, record.begins)
        ).situation()
    except (LookupError, ValueError) as error:
        # An amendment has removed a step that is pending, or a mandate that is running.
        if not collector.has_errors:
            message = (
                f"cannot be followed to its end: an amendment takes away {error}, "
                "on which it still depends"
            )
            constitution_id = record.constitution.base.constitution
            collector.add(
                ("events",), f"{message}; look at the amendments of {constitution_id}", key=True
            )
        return sorted(set(collector.problems))
    if not collector.has_errors:
        _check_against_constitution(final_situation, collector)
        _check_ineffective_commitments(final_situation, collector)
    return sorted(set(collector.problems))


def _check_events(inspection: Inspection) -> None:
    """Replay the events, checking each before it applies, and commitments at each day's end."""
    same_day: list[Entry] = []
    for entry in inspection.entries():
        if same_day and same_day[-1].day != entry.day:
            _check_contradictions(same_day, inspection, same_day[-1].day)
            same_day = []
        _check_dates(inspection)
        _check_sources(inspection)
        mentioned = [
            reference._replace(path=("events", entry.index, *reference.path))
            for reference in entry.references
        ]
        inspection.are_names_valid = check_names(inspection, mentioned, entry.origin)
        entry.what.check(inspection)
        same_day.append(entry)
    if same_day:
        _check_contradictions(same_day, inspection, same_day[-1].day)


def raise_on_errors(problems: Iterable[Problem]) -> None:
    """Raise if any of the problems is an error; warnings are ignored.

    Raises
    ------
    RecordError
        With all the errors.
    """
    errors = [problem for problem in problems if not problem.warning]
    if errors:
        raise RecordError(errors)


# --- dates ----------------------------------------------------------------------------------------


def _check_dates(inspection: Inspection) -> None:
    """Report an event dated before the record begins, or known before its date or its sources."""
    entry, record = inspection.entry, inspection.period
    path = ("events", entry.index)
    if entry.day < record.begins:
        key = "begins" if record.header.begins else "election"
        start = "the formation begins" if record.header.begins else "the election"
        place = inspection.collector.documents[""].describe_place((key,))
        message = f"{entry.day} is before {start} on {record.begins} ({place}); correct the date"
        if record.polity.history:  # its file need not have that key
            message = (
                f"{entry.day} is before {record.id} begins on {record.begins}; correct the date"
            )
        inspection.collector.add((*path, "date"), message, overlay=entry.origin)
    if entry.event.known is None:
        return
    published = earliest_source_date(entry.event.sources, record.sources)
    known = entry.event.known
    if known < entry.day:
        message = f"known on {known}, before it happened on {entry.day}; correct a date"
    elif entry.event.kind == "election":
        return  # its figures are often read in a source that is later than the first count
    elif published is not None and known < published and entry.event.known_why is None:
        message = (
            f"known on {known}, but its earliest source is of {published}; "
            "say how it was known: known_why"
        )
    else:
        return
    inspection.collector.add((*path, "known"), message, overlay=entry.origin)


def _check_sources(inspection: Inspection) -> None:
    """Report an event that passes for checked, although none of its sources can vouch for it."""
    entry = inspection.entry
    sources = [*filter(None, map(inspection.period.sources.get, entry.event.all_sources))]
    if entry.event.unchecked is True or not sources:
        return
    path = ("events", entry.index, "sources")
    is_too_early = entry.event.postdates(source.date for source in sources)
    if all(source.unreliable for source in sources):
        message = "all its sources are unreliable; add another, or write unchecked: true"
        inspection.collector.add(path, message, overlay=entry.origin)
    elif is_too_early and "date" not in entry.event.unchecked_fields:
        message = (
            f"all its sources were published before {entry.day}, so none can report it; add one "
            "that does, correct a date, or write observed: true if it had happened by then"
        )
        inspection.collector.add(path, message, overlay=entry.origin, warning=True)


# --- events against the constitution --------------------------------------------------------------


def _check_against_constitution(final_situation: Situation, collector: ProblemCollector) -> None:
    """Report events that the constitution forbids, and impossible ballot figures or outcomes."""
    for violation in final_situation.forbidden:
        message = f"{violation.message}; correct this event, or add what is missing before it"
        _report(violation.entry, message, collector)
    for ballot in final_situation.ballots:
        if messages := list(_tally_problems(ballot)):
            for problem in messages:  # no outcome can be derived from inconsistent figures
                _report(ballot.entry, problem, collector)
        elif mismatch := _describe_outcome_mismatch(ballot):
            _report(ballot.entry, f"{mismatch}; correct a figure or the outcome", collector)


def _report(
    entry: Entry, message: str, collector: ProblemCollector, *, warning: bool = False
) -> None:
    """Add an error or warning to the collector, at the position of an event in its file."""
    if entry.formation not in ("", collector.period.id):
        return  # it is reported with its own file
    path = ("events", entry.index, entry.event.kind)
    collector.add(path, message, overlay=entry.origin, key=True, warning=warning)


def _tally_problems(ballot: RecordedBallot) -> Iterator[str]:
    """Yield a message for each total of a ballot that is wrong, unless a figure is disputed."""
    if not ballot.held or ballot.recorded == "void":
        return
    if any(figure.others for figure in _tally_figures(ballot.tally)):
        return
    recorded = RecordedTally(ballot.composition, ballot.tally, may_abstain=ballot.rule.may_abstain)
    if message := recorded.describe_inconsistency():
        yield message
        return
    for group in ballot.tally.groups:
        if message := recorded.describe_inconsistency(group):
            yield f"group {group}: {message}"


def _tally_figures(tally: Tally) -> list[Figure]:
    """Return all reported figures of a tally: its totals, its groups' and its candidates'."""
    cells = (getattr(part, name) for part in (tally, *tally.groups.values()) for name in CELL_NAMES)
    return [
        figure for figure in (*cells, *tally.votes.values(), tally.scattered) if figure is not None
    ]


def _describe_outcome_mismatch(ballot: RecordedBallot) -> str | None:
    """Return a message if a ballot's recorded outcome or winner is not what its rule gives."""
    evaluation = ballot.evaluation
    if evaluation is None:
        return None  # void
    if (
        ballot.computed is BallotOutcome.TIE
        and ballot.recorded == BallotOutcome.PASSED
        and ballot.elected
    ):
        return None  # decided by lot, by age or by an officeholder
    rule = ballot.cite or ballot.step
    if not ballot.agrees:
        return (
            f"recorded {ballot.recorded}, but {rule} gives {ballot.computed}: "
            f"{evaluation.arithmetic}"
        )
    if (
        ballot.elected
        and evaluation.elected
        and ballot.recorded == ballot.computed == BallotOutcome.PASSED
    ):
        is_disputed = any(figure.others for figure in ballot.tally.votes.values())
        if ballot.elected != evaluation.elected and not is_disputed:
            return (
                f"recorded elected {ballot.elected}, but {rule} gives {evaluation.elected}: "
                f"{evaluation.arithmetic}"
            )
    return None


# --- commitments without effect -------------------------------------------------------------------


def _check_ineffective_commitments(final_situation: Situation, collector: ProblemCollector) -> None:
    """Warn of commitments to tolerate a candidate whom nobody has nominated or backed."""
    contenders = {
        *final_situation.period.file.holders.values(),
        *_holders_and_candidates(final_situation),
    }
    for entry in final_situation.entries:
        terms = final_situation.commitment_versions.get(entry.key)
        if terms is None or entry.event.kind == "lifts":
            continue
        if (
            promises_named_candidate(terms)
            and not terms.is_supportive
            and not contenders & {*terms.subject.candidate}
        ):
            names = " or ".join(terms.subject.candidate)
            message = (
                f"nobody in this file wants {names} in an office, so {terms.id} has no effect; "
                "add who does (nominates:, or commits: with backs or demands), or leave it out"
            )
            _report(entry, message, collector, warning=True)


def _holders_and_candidates(final_situation: Situation) -> Iterator[str | None]:
    """Yield everybody in a record who holds an office, or is nominated or backed for one."""
    for entry in final_situation.period.entries:
        match entry.what:
            case PutForward(candidate=candidate) | Call(candidate=candidate):
                yield candidate
            case Act() as act:
                yield from (act.whom, *act.names.values())
            case HeldBallot() as ballot:
                yield from (ballot.candidate, ballot.elected, *ballot.votes)
            case OfficeChange(offices=offices):
                yield from offices.values()
    for terms in final_situation.commitment_versions.values():
        if isinstance(terms.subject, Holding):
            yield from terms.subject.in_
        elif isinstance(terms.subject, Candidacy) and terms.is_supportive:
            yield from terms.subject.candidate


# --- contradictory commitments --------------------------------------------------------------------


def _check_contradictions(entries: Iterable[Entry], inspection: Inspection, day: date) -> None:
    """Warn if a commitment made on a day contradicts another one in force of the same actor."""
    in_force = inspection.builder.commitments
    new_entries = {}
    for entry in entries:
        terms = inspection.builder.commitment_versions.get(entry.key)
        if terms and terms.id in in_force:
            new_entries[terms.id] = entry
    reported: set[frozenset[str]] = set()
    for commitment_id, entry in new_entries.items():
        commitment = in_force[commitment_id].commitment
        for other in in_force.values():
            pair = frozenset({commitment_id, other.commitment.id})
            if len(pair) < 2 or pair in reported or not _have_common_scope(commitment, other, day):
                continue
            if reason := contradiction(commitment, other.commitment, inspection.procedure):
                reported.add(pair)
                other_place = f"{other.commitment.id} ({inspection.place_of(other.entry)})"
                message = (
                    f"{commitment_id} and {other_place} cannot both be kept: {reason}; lift or "
                    "change one of them"
                )
                _report(entry, message, inspection.collector, warning=True)


def _have_common_scope(commitment: Commitment, active: ActiveCommitment, day: date) -> bool:
    """Return whether two commitments are unconditional and bind one actor at the same ballots."""
    other = active.commitment
    if not set(commitment.by) & set(other.by) or commitment.sitting != other.sitting:
        return False
    if any(
        last_day is not None and last_day < day
        for last_day in (commitment.until, other.until, commitment.sitting)
    ):
        return False
    if commitment.ballots and other.ballots and not set(commitment.ballots) & set(other.ballots):
        return False
    return not (commitment.when or other.when or commitment.unless or other.unless)
