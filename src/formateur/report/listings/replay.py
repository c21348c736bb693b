"""Replaying the record: each recorded vote evaluated under the rules of its day."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from operator import itemgetter
from typing import Any

from formateur.formatting import iso_date
from formateur.parallel import JobRunner
from formateur.record.period import Period
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.messages import phrase, say, say_note, table_evidence
from formateur.report.document.reports import Report
from formateur.report.document.sections import Row, Sentence
from formateur.report.document.tables import build_table, table_report
from formateur.storage.files import load_period
from formateur.voting.tally import Figure

COUNTS = ("ballots", "determined", "undetermined", "conflicts", "differ", "refused")


@dataclass(frozen=True)
class Replay:
    """The record of a formation run through its constitution.

    ``summary`` names the formation, its constitution and grade, and the outcome. ``rows`` are its
    ballots and lost sittings, evaluated; ``forbidden_events`` those that the law does not allow.
    """

    title: str
    constitution_grade: str | None
    summary: Row
    rows: Sequence[Row] = field(repr=False)
    forbidden_events: Sequence[str]

    @property
    def faults(self) -> list[str]:
        """The ballots whose computed outcome differs from the record, and forbidden events."""
        differing = (row for row in self.rows if not row["agrees"])
        ballots = (f"{row['date']} {row['step']}: {row['arithmetic']}" for row in differing)
        return [*ballots, *self.forbidden_events]

    @property
    def counts(self) -> dict[str, int]:
        """How many ballots were determined, undetermined, or differ from the record."""
        undetermined = sum(row["computed"] == "undetermined" for row in self.rows)
        return {
            "ballots": len(self.rows),
            "determined": len(self.rows) - undetermined,
            "undetermined": undetermined,
            "conflicts": sum(row["documented_conflict"] for row in self.rows),
            "differ": sum(not row["agrees"] for row in self.rows),
            "refused": len(self.forbidden_events),
        }


def final_situation(period: Period) -> Situation:
    """Return the situation at the end of a period, with all that is known of it today."""
    return period.on(period.ends, known=max(period.known, period.ends))


def replay(period: Period | str) -> Replay:
    """Step a period, or the library's by its id, through its constitution with hindsight.

    Examples
    --------
    >>> replay("iraq-2021").faults
    []
    """
    period = load_period(period) if isinstance(period, str) else period
    file, end = period.file, final_situation(period)
    line = {"formation": file.formation, "constitution": file.constitution, "grade": file.grade}
    return Replay(
        file.title,
        period.constitution.base.grade,
        line | {"outcome": _describe_end(end)},
        [ballot_row(ballot) for ballot in end.ballots],
        [f"{item.entry.day} {item.entry.event.kind}: {item.message}" for item in end.forbidden],
    )


def replay_all(periods: Iterable[Period | str], runner: JobRunner) -> list[Replay]:
    """Replay some periods in parallel."""
    jobs = [(period,) for period in periods]
    return [Replay(**data) for data in runner.map(_replay_data, jobs)]


def _replay_data(period: Period | str) -> dict[str, Any]:
    return asdict(replay(period))  # a worker answers in JSON


def _describe_end(end: Situation) -> str:
    """Say where the last event leaves the procedure."""
    since = end.state.government_since
    outcomes = {"government": since, "dissolved": end.state.dissolution, "pending": end.stage}
    outcome = next((name for name, applies in outcomes.items() if applies), None)
    return phrase("replay-outcome", outcome=outcome, since=str(since), step=end.stage)


def ballot_row(ballot: RecordedBallot) -> dict[str, Any]:
    """Return a recorded ballot or inquorate sitting, with its recorded and computed outcome."""
    return {
        "date": iso_date(ballot.day),
        "step": ballot.step,
        "ballot": ballot.ballot,
        "present": _present(ballot),
        "quorum": ballot.quorum,
        "tally": _plain(ballot.tally),
        "computed": ballot.computed.value,
        "recorded": ballot.recorded,
        "agrees": ballot.agrees,
        "documented_conflict": ballot.has_source_conflict,
        "arithmetic": _arithmetic_of(ballot),
        "article": ballot.cite,
        "sources": list(ballot.entry.event.sources),
    }


def _present(ballot: RecordedBallot) -> int | str | None:
    """Return how many came: the number, or what is known of it."""
    if ballot.present is None:
        return None
    return str(ballot.present) if ballot.present.used is None else ballot.present.used


def _plain(value: Any) -> Any:
    """Return a tally as recorded: for each cell a number, or what is known of it."""
    if isinstance(value, Figure):
        if value.used is not None and not value.others:
            return value.used
        return value.model_dump(exclude_defaults=True, mode="json")
    return {name: _plain(cell) for name, cell in dict(value).items() if cell not in (None, {})}


def _arithmetic_of(ballot: RecordedBallot) -> str:
    """Return a ballot's arithmetic, what is not recorded, and what other figures would change."""
    if ballot.evaluation is None:
        return "not judged: recorded as void"
    text = ballot.evaluation.arithmetic
    if ballot.evaluation.unknown:
        text += f"; not recorded: {', '.join(ballot.evaluation.unknown)}"
    for what, outcome in ballot.evaluation.conflicts:
        text += f"; with {what} it would be {outcome.value.replace('_', ' ')}"
    return text


def ballots_report(run: Replay) -> Report:
    """Return the votes of one formation, with a sentence on how the replay came out."""
    fields = ("date", "step", "ballot", "recorded", "computed", "agrees", "arithmetic")
    headline = say(
        "replay-formation", table_evidence(), faults=len(run.faults), ballots=len(run.rows)
    )
    table = build_table("ballots", run.rows, fields)
    return table_report("replay", run.title, [headline, *_describe_counts(run.counts)], [table])


def library_report(runs: Sequence[Replay]) -> Report:
    """Report the replay of many formations: a row for each constitution and each formation."""
    by_constitution = []
    for name, grade in {
        run.summary["constitution"]: run.constitution_grade for run in runs
    }.items():
        under = [run for run in runs if run.summary["constitution"] == name]
        by_constitution.append(
            {"constitution": name, "grade": grade, "formations": len(under), **_sum(under)}
        )
    checked = [
        run.summary for run in runs if "C" not in (run.summary["grade"], run.constitution_grade)
    ]
    constitutions = len({line["constitution"] for line in checked})
    totals = _sum(runs) | {"constitutions": constitutions, "formations": len(checked)}
    lines = [{**run.summary, **run.counts} for run in runs]
    fields = ("formation", "grade", *COUNTS, "outcome")
    ballots = [{"formation": run.summary["formation"], **row} for run in runs for row in run.rows]
    tables = (
        build_table(
            "constitutions", by_constitution, by_constitution[0], phrase("replay-by-constitution")
        ),
        build_table("formations", lines, fields, phrase("replay-by-formation")),
        build_table("totals", [totals]),
        build_table("ballots", ballots),
    )
    faults = totals["differ"] + totals["refused"]
    headline = say(
        "replay-library",
        table_evidence(),
        faults=faults,
        formations=len(checked),
        constitutions=constitutions,
    )
    lead = [headline, *_describe_counts(totals)]
    notes = (say_note(f"replay-note-{key}") for key in ("determined", "conflicts", "grades"))
    return table_report("replay", phrase("replay-title"), lead, tables, notes)


def _sum(runs: Sequence[Replay]) -> dict[str, int]:
    counts = [run.counts for run in runs]
    return {name: sum(map(itemgetter(name), counts)) for name in COUNTS}


def _describe_counts(counts: Mapping[str, int]) -> Iterator[Sentence]:
    ballots, determined = counts["ballots"], counts["determined"]
    yield say(
        "replay-counts",
        table_evidence(),
        ballots=ballots,
        determined=determined,
        differ=counts["differ"],
    )
    for key in ("conflicts", "refused"):
        if counts[key]:
            yield say(f"replay-{key}", table_evidence(), number=counts[key])
