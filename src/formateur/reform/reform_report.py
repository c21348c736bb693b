"""The report on a reform: its lead, its tables and its passages."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from itertools import groupby
from operator import itemgetter

from formateur.analysis.goals.pending_votes import votes_to_government
from formateur.analysis.goals.required_votes import required_vote
from formateur.constitution.step_text import step_label
from formateur.formatting import capitalize
from formateur.record.model.ranges import ONE_DAY
from formateur.record.situation import Situation
from formateur.reform.reformed_days import (
    DEADLOCKED,
    DISSOLVED,
    NARROW,
    OPEN,
    Row,
    formation_totals,
    load_cached,
    status_spans,
)
from formateur.reform.reformed_rules import Reform
from formateur.report.document.messages import (
    format_day,
    phrase,
    say,
    say_hint,
    say_note,
    table_evidence,
)
from formateur.report.document.reports import Report
from formateur.report.document.sections import Passage, Sentence, Table
from formateur.report.document.tables import build_table, table_report

MAX_LINES = 12


def reform_report(
    reform: Reform, names: Sequence[str], daily: Sequence[Row], votes: Sequence[Row]
) -> Report:
    """Return the report on a ``reform`` in some formations, from the rows of `evaluate_days`."""
    latest = load_cached(names[-1])
    last = compared = latest.on(latest.ends)
    if reform.like and daily:  # the last day on which a vote was pending
        compared = load_cached(daily[-1]["formation"]).on(daily[-1]["day"])
    totals = [formation_totals(name, daily, votes) for name in names]
    quotas = list(_describe_quota_changes(compared, reform))
    country = last.procedure.country
    lead = [*_summarize(country, totals)]
    # Days of deadlock hide a sitting that would have been held, as all pledges stand.
    held = [row for row in votes if row["would"] == "open"]
    if held and len(names) == 1:
        day = _format_iso_date(held[0]["day"])
        sitting = say(
            "reform-held", table_evidence(), date=day, vote=held[0]["vote"], country=country
        )
        lead.insert(0, sitting)
    lead += [say_note("reform-assumption", rule=rule) for rule in reform.describe(last)]
    if votes:
        lead.append(say("reform-votes", table_evidence(), number=len(votes)))
    notes = [say_note("reform-caution"), say_note("reform-terms")]
    if reform.like:
        notes.append(say_note("reform-only-votes"))
    title = capitalize(phrase("reform-title", country=country))
    return table_report("reform", title, lead, _sections(totals, daily, votes, quotas), notes)


def _sections(
    totals: Sequence[Row], daily: Sequence[Row], votes: Sequence[Row], quotas: list[Sentence]
) -> list[Table | Passage]:
    """Return a reform's tables, and those of its passages that have something to say."""
    spans, caution = list(status_spans(daily)), say_note("reform-caution")
    sections = (
        _days_table([{**row, "caution": caution.text} for row in totals]),
        _passage("dissolved", _dissolutions(spans)),
        _passage("ended", _describe_periods(spans, {DEADLOCKED}, {NARROW, OPEN})),
        _passage("begun", _describe_periods(spans, {NARROW, OPEN}, {DEADLOCKED})),
        _remaining_deadlocks(spans),
        _passage("votes", [*map(_describe_vote, votes)]),
        _passage("arithmetic", quotas or [say("reform-same-quotas", table_evidence())]),
        build_table("spans", spans),
        build_table("votes", votes),
    )
    return [section for section in sections if isinstance(section, Table) or section.sentences]


def _describe_quota_changes(last: Situation, reform: Reform) -> Iterator[Sentence]:
    """Yield, for each vote that the reform changes, how many members win it and block it."""
    if reform.like:
        first = last.on(last.state.formation_start or last.period.begins, known=last.known)
        before, after = _highest_quota(first), _highest_quota(reform.apply(first))
        if before and after:
            label = phrase("reform-hardest")
            yield _describe_quota_change(label, before, after, last.composition().whole.members)
        return
    procedure = reform.apply(last).procedure
    for name, vote in procedure.formation_elements.items():
        if vote == last.procedure.elements.get(name):
            continue
        before = required_vote(last.procedure, name).members_needed
        after = required_vote(procedure, name).members_needed
        if before != after:
            yield _describe_quota_change(
                step_label(procedure, name), before, after, last.composition(name).whole.members
            )


def _highest_quota(situation: Situation) -> int:
    """Return the most members that any vote on the way to a government takes."""
    votes = votes_to_government(situation, situation.procedure)
    hurdles = [
        required_vote(situation.procedure, vote.step, must_fail=vote.must_fail) for vote in votes
    ]
    return max((hurdle.members_needed for hurdle in hurdles), default=0)


def _describe_quota_change(vote: str, before: int, after: int, members: int) -> Sentence:
    return say(
        "reform-quota",
        table_evidence(),
        vote=vote,
        is_same=before == after,
        before=before,
        after=after,
        members=members,
        stop=members - after + 1,
        stop_before=members - before + 1,
    )


def _summarize(country: str, formations: Sequence[Row]) -> Iterator[Sentence]:
    if number := sum(bool(row["after_dissolution"]) for row in formations):
        yield say(
            "reform-new-election",
            table_evidence(),
            country=country,
            number=number,
            formations=len(formations),
        )
        return
    actual, days, was_narrow, narrow = (
        sum(map(itemgetter(key), formations))
        for key in (DEADLOCKED, "deadlocked_reformed", NARROW, "narrow_reformed")
    )
    key = "reform-deadlocked" if actual or days else "reform-never"
    yield say(
        key, table_evidence(), country=country, days=days, actual=actual, is_same=days == actual
    )
    if narrow and narrow != was_narrow:
        yield say("reform-narrow", table_evidence(), days=narrow, actual=was_narrow)


def _days_table(formations: Sequence[Row]) -> Table:
    """Return the table of days; its text shows both rules in one cell, its data in two."""
    display_rows = []
    for row in formations:
        deadlocked = f"{row[DEADLOCKED]} → {row['deadlocked_reformed']}"
        narrow = f"{row[NARROW]} → {row['narrow_reformed']}"
        display_rows.append({**row, DEADLOCKED: deadlocked, NARROW: narrow})
    fields = ["formation", "days", DEADLOCKED, NARROW]
    fields += [
        key
        for key in ("after_dissolution", "quorums_gained")
        if any(map(itemgetter(key), formations))
    ]
    title = phrase("reform-heading", topic="formations")
    return build_table("formations", formations, fields, title, display_rows)


def _dissolutions(spans: Sequence[Row]) -> list[Sentence]:
    """Say for each formation on which day parliament would have been dissolved."""
    sentences = []
    dissolved = [span for span in spans if span["reformed"] == DISSOLVED]
    for _, run in groupby(dissolved, itemgetter("formation")):
        periods = list(run)
        days = sum(span["days"] for span in periods)
        sentences.append(
            say(
                "reform-dissolved",
                table_evidence(),
                date=_format_iso_date(periods[0]["from"]),
                days=days,
            )
        )
    return sentences


def _remaining_deadlocks(spans: Sequence[Row]) -> Passage:
    passage = _passage("kept", _describe_periods(spans, {DEADLOCKED}, {DEADLOCKED}))
    deadlocked = [span for span in spans if span["actual"] == span["reformed"] == DEADLOCKED]
    if not deadlocked:
        return passage
    longest = max(deadlocked, key=itemgetter("days"))
    hint = say_hint("reform-why", formation=longest["formation"], date=longest["from"])
    return replace(passage, sentences=(*passage.sentences, hint))


def _describe_periods(spans: Sequence[Row], actual: set[str], reformed: set[str]) -> list[Sentence]:
    """Describe the periods with a status in ``actual`` that would have been in ``reformed``."""
    periods: list[tuple[date, date]] = []
    for span in spans:
        if span["actual"] in actual and span["reformed"] in reformed:
            first, last = date.fromisoformat(span["from"]), date.fromisoformat(span["to"])
            if periods and periods[-1][1] + ONE_DAY == first:
                first, _ = periods.pop()
            periods.append((first, last))
    return [
        say(
            "reform-period",
            table_evidence(),
            first=format_day(first),
            last=format_day(last),
            days=(last - first).days + 1,
        )
        for first, last in periods
    ]


def _describe_vote(row: Row) -> Sentence:
    day, would = _format_iso_date(row["day"]), row["would"].replace(" ", "_")
    return say(
        "reform-vote",
        table_evidence(),
        date=day,
        vote=row["vote"],
        would=would,
        why=row["why"].rstrip("."),
    )


def _passage(topic: str, sentences: Sequence[Sentence]) -> Passage:
    shown = list(sentences[:MAX_LINES])
    if len(sentences) > MAX_LINES:
        shown.append(say_note("reform-more", number=len(sentences) - MAX_LINES))
    return Passage(topic, phrase("reform-heading", topic=topic), tuple(shown), is_list=True)


def _format_iso_date(text: str) -> str:
    return format_day(date.fromisoformat(text))
