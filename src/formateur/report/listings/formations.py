"""The formations of the library: the list of them, and how long each waited."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date

from formateur.constitution.procedure import Procedure
from formateur.formatting import iso_date
from formateur.history.succession import cabinets
from formateur.record.catalog.library import polity_id_of
from formateur.record.events import OfficeChange
from formateur.record.period import Period
from formateur.record.replay.builder import StateBuilder
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.messages import format_day, phrase, say, table_evidence
from formateur.report.document.reports import Report
from formateur.report.document.sections import Passage, Row, Section
from formateur.report.document.tables import build_table, table_report
from formateur.report.parts.constitution_report import procedure_section
from formateur.report.wording.fact_evidence import event_evidence

GOVERNMENT = "government"


def formations_report(periods: Sequence[Period]) -> Report:
    """Return a row for each period and, if all are of one polity, its latest rules and leaders."""
    rows = [
        {
            "formation": period.id,
            **period.file.model_dump(include={"title", "grade", "constitution"}),
            "begins": period.begins.isoformat(),
            "ends": period.ends.isoformat(),
            "is_day_by_day": period.is_day_by_day,
            "parties": len(period.file.parties),
            "events": len(period.entries),
            "sources": len(period.sources),
        }
        for period in periods
    ]
    shown = [
        row | {"coverage": phrase("list-coverage", is_day_by_day=row["is_day_by_day"])}
        for row in rows
    ]
    names = ("formation", "begins", "ends", "coverage", "title")
    followed = [period for period in periods if period.is_day_by_day]
    is_all = len(followed) == len(rows)
    lead = say(
        "list-formations", table_evidence(), number=len(rows), followed=len(followed), is_all=is_all
    )
    sections: list[Section] = [build_table("formations", rows, names, "", shown)]
    if len({polity_id_of(period.id) for period in periods}) == 1:
        latest = periods[-1].on(periods[-1].ends)
        passages = procedure_section(latest, with_decisions=True), _leaders(latest)
        sections += [passage for passage in passages if passage.sentences]
    return table_report("formations", phrase("list-formations-title"), [lead], sections)


def _leaders(situation: Situation) -> Passage:
    """Say who leads each party, with the day and the source."""
    sentences = []
    for party in sorted(situation.leaders, key=lambda key: -situation.lower_seats_of(key)):
        entry = situation.leaders[party]
        sentences.append(
            say(
                "list-party-leader",
                event_evidence(situation, entry),
                party=situation.parties[party].label,
                who=situation.parties[party].leader,
                date=format_day(entry.day),
                is_observed=entry.event.observed,
            )
        )
    return Passage("leaders", phrase("list-party-leaders"), tuple(sentences), is_list=True)


# --- how long it took -----------------------------------------------------------------------------


def longest_wait_row(rows: Sequence[Row]) -> Row | None:
    """Return the longest of `formation_waits`; on a tie, the wait for a government."""
    return max(rows, key=lambda row: (row["days"], row["waited_for"] == GOVERNMENT), default=None)


def formation_waits(period: Period) -> list[Row]:
    """Return every wait for a government or an office, in the order in which they began.

    ``to`` is None if it goes on. ``ballots`` were held meanwhile, ``failed`` of them without
    success, and ``lost`` are sittings that found no quorum; for an office only those at the steps
    that fill it count.
    """
    builder = StateBuilder(period, period.known)
    spans: list[tuple[date, str, date | None]] = []  # its first day, what is awaited, its end
    running: dict[str, date] = {}  # the first day of each wait that has not ended
    days = {max(entry.day, period.begins) for entry in period.entries} | {period.begins}
    for day in sorted(days):
        state = builder.apply_until(day).state

        filled = set(state.filled).union(_filled_offices(period, builder, day))
        for office, began in list(running.items()):
            if office in filled and began < day:
                spans.append((began, office, day))
                del running[office]
        for office in _vacated_offices(period, day):
            if office not in filled:
                running.setdefault(office, day)

        formed = state.government_since
        if formed and GOVERNMENT in running and not _is_emergency(period, formed):
            spans.append((running.pop(GOVERNMENT), GOVERNMENT, formed))
        if state.formation_start and not formed:
            running.setdefault(GOVERNMENT, day)

    procedure = period.constitution.base
    for waited_for, began in running.items():
        # An office with which a government fell is filled with the next one, not on its own.
        if waited_for == GOVERNMENT or not _leads_to_government(procedure, waited_for):
            spans.append((began, waited_for, None))
    spans.sort(key=lambda span: span[:2])
    ballots = builder.situation().ballots
    return [_wait(period, ballots, began, waited_for, ended) for began, waited_for, ended in spans]


def _is_emergency(period: Period, day: date) -> bool:
    """True if an emergency cabinet is in office, which ends no wait."""
    begun = [cabinet for cabinet in cabinets(period.polity) if cabinet.began <= day]
    return bool(begun) and begun[-1].is_emergency


def _vacated_offices(period: Period, day: date) -> Iterator[str]:
    for entry in period.entries:
        if entry.day == day and isinstance(entry.what, OfficeChange):
            changes = entry.what.offices.items()
            yield from (office for office, holder in changes if holder in ("vacant", "expires"))


def _filled_offices(period: Period, builder: StateBuilder, day: date) -> Iterator[str]:
    """Yield the offices that a vote of this day filled, even if it opens a new period."""
    for ballot in builder.ballots:
        if ballot.day == day and ballot.recorded == "passed":
            step = period.constitution.on(day, known=date.max).steps.get(ballot.step)
            if step and step.fills:
                yield step.fills


def _leads_to_government(procedure: Procedure, office: str) -> bool:
    """True if the law sends a vacancy of the office to a step on the way to a government."""
    starts = procedure.start_steps(f"vacancy of {office}")
    return any(
        procedure.leads_to_government.get(s) and procedure.steps[s].fills != office for s in starts
    )


def _wait(
    period: Period,
    recorded: Sequence[RecordedBallot],
    began: date,
    waited_for: str,
    ended: date | None,
) -> Row:
    """Return one wait as a row: its days, and the ballots and lost sittings within it."""
    until = ended or period.ends
    steps = {
        name for name, step in period.constitution.base.steps.items() if step.fills == waited_for
    }
    outcomes = Counter(
        ballot.recorded
        for ballot in recorded
        if began <= ballot.day <= until and (waited_for == GOVERNMENT or ballot.step in steps)
    )
    ballots = outcomes.total() - outcomes["no_quorum"] - outcomes["void"]
    return {
        "waited_for": waited_for,
        "from": began.isoformat(),
        "to": iso_date(ended),
        "days": (until - began).days,
        "ballots": ballots,
        "failed": ballots - outcomes["passed"],
        "lost": outcomes["no_quorum"],
    }
