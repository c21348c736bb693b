"""Compare the verdict on the eve of each past vote with its result, and write the page on accuracy.

``make accuracy`` writes ``docs/explanation/accuracy.md``, and the README's table.
An evening counts if the vote was called by then. The verdict is that of ``formateur brief``.

``trials.csv`` has the figures that this script does not compute, one row for each subject. A newer
trial or run replaces its row.
"""

import re
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import typer
from backtest.vote_scoring import past_votes
from betting_prices import compare_with_prices
from coverage_claims import COVERAGE_PAGE, with_coverage
from crisis_days import crisis_days, render_crises
from new_waits import name_evening, read_rows, render_first_score, render_first_score_claim

import formateur as fm
from formateur.analysis.queries import next_election
from formateur.analysis.results import Verdict
from formateur.cli.options import Scheduler, Workers, job_runner
from formateur.forecasting.track_record import track_record
from formateur.formatting import join_list
from formateur.record.catalog.library import RECORD_DATE
from formateur.record.period import Period
from formateur.report.document.sections import Table
from formateur.report.listings.coverage import coverage_report
from formateur.storage.files import load_formation

ROOT = Path(__file__).resolve().parents[2]
PAGE, README = ROOT / "docs" / "explanation" / "accuracy.md", ROOT / "README.md"
CLAIMS = re.compile(r"(?<=<!-- make accuracy -->\n).*?(?=<!-- end -->)", re.DOTALL)
HALF = 0.5
VERDICT_LABELS = {
    "cannot": "cannot succeed",
    "can": "can, but only with some who are undeclared",
    "will": "will, if every pledge is kept",
    "on paper": "has the numbers on paper (secret ballot)",
}


@dataclass(frozen=True)
class Evening:
    """An evening before a vote: the verdict, whether the vote succeeded, and who was elected."""

    formation: str
    day: str
    verdict: str
    needed: float  # the share of the undeclared
    won: bool
    winner_label: str | None = None  # what the winner had been called

    @property
    def is_miss(self) -> bool:
        """True if the opposite of the verdict happened."""
        return (
            self.won
            if self.verdict == "cannot"
            else not self.won and self.verdict in ("will", "on paper")
        )


def vote_eves(formation: Period) -> Iterator[Evening]:
    """Yield every evening before a vote that was called by then."""
    for vote, won, elected in past_votes(formation, days_before=1):
        analysis, situation = vote.key.analysis, vote.key.situation
        needed = 0
        if analysis.verdict is Verdict.CAN:
            needed = min(analysis.shortfall / (analysis.undeclared or 1), 1)
        yield Evening(
            formation.id,
            str(situation.day),
            str(analysis.verdict),
            needed,
            won,
            _winner_label(situation, elected),
        )


def _winner_label(situation: fm.Situation, winner: str | None) -> str | None:
    """Return what the ``winner`` had been called; None unless the candidates were known."""
    election = next_election(situation) if winner else None
    if election is None:
        return None
    if election.winner and election.winner.candidate == winner:
        return "the winner"
    for chance in election.best:
        if chance.candidate == winner:
            return "impossible" if chance.verdict is Verdict.CANNOT else "possible"
    return "not named"


def evening_rows(name: str) -> list[dict[str, Any]]:
    """Return the evenings of a formation as plain data. This is one job."""
    return [*map(vars, vote_eves(load_formation(name)))]


def render_page(evenings: list[Evening]) -> str:
    """Return the page as Markdown."""
    lines = [
        "# Accuracy",
        "",
        "This page says how often Formateur was right in tests. The forecast has its own",
        "{doc}`track record <track-record>`, and {doc}`limitations` lists what to be careful with.",
        "`make accuracy` writes this page.",
        "",
        "## The record",
        "",
        "Language models compiled {doc}`the record <record>`, and no person has checked it.",
        "*Unchecked* means that an entry was not confirmed by a source.",
        render_unchecked(),
        "",
        "## Will tomorrow's vote pass?",
        "",
        "On the evening before a vote, Formateur counts the pledges and gives a",
        "{doc}`verdict <answers>`. These tests compare it with the result, where the record",
        "follows a government's formation day by day. Only earlier statements count, but the",
        "models that recorded them knew the results. Dates are those of the evening before.",
        "",
        *render_first_score(),
        "",
        *render_votes(evenings),
        "",
        "## Independent trials",
        "",
        "In each trial a language model chose its cases, and then graded the results, so all these",
        "figures are model-labelled. Each is from the latest trial of its kind, before any fix.",
        "Many of the faults were fixed afterwards, but the effect of that is unmeasured.",
        "",
        *render_trials("trial"),
        "",
        "## Benchmarks",
        "",
        "Scripts score these against the record or against model-labelled cases.",
        "`benchmarks/README.md` has their commands and methods.",
        "",
        *render_trials("benchmark"),
        "",
        render_crises(crisis_days()),
    ]
    return "\n".join(lines) + "\n"


def render_votes(evenings: list[Evening]) -> list[str]:
    """Return the lines on how today's verdicts compare with all votes on record."""
    counts = Counter((evening.verdict, evening.won) for evening in evenings)
    formations = {evening.formation for evening in evenings}
    lines = [
        f"The next table has today's verdicts on all {len(evenings)} votes of {len(formations)}",
        "formations. They were in view during development, so expect worse on new ones.",
        "",
        "| The verdict was that the vote … | it passed | it failed |",
        "|---|---:|---:|",
    ]
    for verdict, label in VERDICT_LABELS.items():
        lines.append(f"| {label} | {counts[verdict, True]} | {counts[verdict, False]} |")

    blocked = Counter(evening.formation for evening in evenings if evening.verdict == "cannot")
    in_deadlocks = sum(number for _, number in blocked.most_common(2))
    lines += [
        "",
        f"The first row flatters: {in_deadlocks} of its votes are from two deadlocks.",
    ]
    misses = [name_evening(item.formation, item.day) for item in evenings if item.is_miss]
    if misses:
        lines.append(f"The verdict was wrong in {join_list(misses)}.")
    return [*lines, _describe_open_votes(evenings), "", _describe_winners(evenings)]


def _describe_open_votes(evenings: list[Evening]) -> str:
    """Say how the verdict "can" depends on the share of the undeclared that is needed."""
    undecided = [evening for evening in evenings if evening.verdict == "can"]
    few = [evening.won for evening in undecided if evening.needed <= HALF]
    many = [evening.won for evening in undecided if evening.needed > HALF]
    return (
        f"Where at most half of the undeclared members were needed, {sum(few)} of {len(few)} "
        f"votes passed; where more were needed, {sum(many)} of {len(many)}."
    )


def _describe_winners(evenings: list[Evening]) -> str:
    """Say what the winners of elections had been called on the evening before."""
    labels = Counter(evening.winner_label for evening in evenings if evening.winner_label)
    return (
        f"In {labels.total()} of the votes, somebody was elected and the candidates were known. "
        f"Formateur had named the winner in {labels['the winner']}. It had called their win "
        f"possible in {labels['possible']} and impossible in {labels['impossible']}, and had not "
        f"listed them in {labels['not named']}."
    )


def render_trials(kind: str) -> list[str]:
    """Return the table of the rows of ``trials.csv`` that are a ``trial``, or a ``benchmark``."""
    lines = ["| subject | result |", "|---|---|"]
    for row in read_rows("trials.csv"):
        if row["kind"] == kind:
            lines.append(f"| {row['subject']} | {_result(row)} |")
    return lines


def _result(row: dict[str, str]) -> str:
    return " ".join(filter(None, (row["result"], row["detail"])))


def render_claims() -> str:
    """Return the README's table of headline figures."""
    trials = {row["subject"]: row["result"] for row in read_rows("trials.csv")}
    cabinets = track_record()["cabinets"]["since_2000"]
    model, incumbents = cabinets["scores"]["model"], cabinets["scores"]["incumbents"]
    betting = compare_with_prices()
    rows = {
        "Questions of a foreign desk (model-labelled)": trials["Questions of a foreign desk"],
        "Briefs and reasons (model-labelled)": trials["Briefs and reasons"],
        "Entries in the browser (model-labelled)": trials["Entries in the browser"],
        "The next day's vote, in followed formations": render_first_score_claim(),
        "The next cabinet": (
            f"Its favourite took office in {model['first']:.0%} of {cabinets['n']} formations, "
            "with a model fitted on earlier years. Guessing that the old cabinet stays was "
            f"right in {incumbents['first']:.0%}. "
            f"**Betting prices beat it**: their Brier score is {betting.prices:.2f} against its "
            f"{betting.model:.2f} (lower is better), on {len(betting.answers)} questions that were "
            "no random sample."
        ),
    }
    lines = ["| trial | result |", "|---|---|"]
    lines += [f"| {trial} | {result} |" for trial, result in rows.items()]
    return "\n".join(lines) + "\n"


def render_unchecked() -> str:
    """Return the line on how much of the record is unchecked."""
    rows = coverage_report(RECORD_DATE).find(Table)[0].rows
    events = sum(row["events"] for row in rows)
    unchecked = events - sum(row["sourced"] for row in rows)
    latest = fm.world_table("countries").rows
    return (
        f"Of the record's {events:,} events, {unchecked / events:.0%} are wholly or partly "
        "unchecked, or have no source. In "
        f"{sum(row['unchecked'] for row in latest)} of its {len(latest)} countries and regions, "
        "an unchecked fact is among the latest leader, cabinet parties and seats."
    )


def main(workers: Workers = None, scheduler: Scheduler = None) -> None:
    """Write the page and the README's figures, and say on stderr how far it is."""
    with job_runner("formation", workers, scheduler) as runner:
        results = runner.map(evening_rows, [(name,) for name in fm.library_formations()])
    evenings = [Evening(**row) for rows in results for row in rows]
    claims = f"{render_claims()}\n{render_unchecked()}\n"
    readme = CLAIMS.sub(claims, README.read_text(encoding="utf-8"))
    README.write_text(with_coverage(readme), encoding="utf-8", newline="\n")
    coverage = with_coverage(COVERAGE_PAGE.read_text(encoding="utf-8"))
    COVERAGE_PAGE.write_text(coverage, encoding="utf-8", newline="\n")
    PAGE.write_text(render_page(evenings), encoding="utf-8", newline="\n")


if __name__ == "__main__":
    try:
        typer.run(main)
    except fm.FormateurError as error:
        sys.exit(str(error))
