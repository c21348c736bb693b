"""The outer legal limits of a formation in words: always conditional, and never as the record."""

from datetime import date

from formateur.analysis.outer_limits import OuterLimit, outer_limits
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import (
    format_day,
    format_month,
    format_short_day,
    phrase,
    sum_evidence,
)
from formateur.report.document.sections import DatedLine, Sentence
from formateur.report.parts.upcoming import deadline_evidence
from formateur.report.wording.drafts import Draft, compose, compose_line, draft
from formateur.report.wording.fact_evidence import rule_evidence
from formateur.report.wording.naming import Names


def describe_limits(situation: Situation, today: date) -> tuple[Sentence, ...]:
    """Return a paragraph on the `outer_limits` that have not passed by ``today``; empty if none.

    Examples
    --------
    >>> import formateur as fm
    >>> israel = fm.load("Israel").on("2019-09-25")
    >>> print(describe_limits(israel, israel.day)[0])
    With the longest extension, Benjamin Netanyahu's mandate would end on 6 November.
    """
    limits = {limit.kind: limit for limit in _limits_to_come(situation, today)}
    drafts = []
    if extension := limits.pop("extension", None):
        message = _draft("next-limit-extension", extension, situation)
        drafts.append(message.amend(date=format_day(extension.day, today)))
    if limits:
        days = dict.fromkeys(("dissolution", "election"), "none")
        for kind, limit in limits.items():
            days[kind] = _format_roughly(limit.day)
        last = limits.get("election") or limits["dissolution"]
        drafts.append(_draft("next-limits", last, situation).amend(**days))
    return compose(situation, drafts)


def limit_lines(situation: Situation, today: date) -> list[DatedLine]:
    """Return the `outer_limits` that have not passed by ``today``, as lines of a calendar.

    Examples
    --------
    >>> import formateur as fm
    >>> israel = fm.load("Israel").on("2019-09-25")
    >>> [line.when for line in limit_lines(israel, israel.day)]
    ['6 Nov', 'early Jan 2020', 'early Apr 2020']
    """
    lines = []
    for limit in _limits_to_come(situation, today):
        if limit.kind == "extension":
            when = format_short_day(limit.day, today)
        else:
            when = _format_roughly(limit.day, is_short=True)
        message = _draft("next-limit-line", limit, situation)
        lines.append(DatedLine(limit.day, when, (compose_line(situation, message),)))
    return lines


def _limits_to_come(situation: Situation, today: date) -> list[OuterLimit]:
    return [limit for limit in outer_limits(situation) if limit.day >= today]


def _format_roughly(day: date, *, is_short: bool = False) -> str:
    """Return the third of the month in which a ``day`` lies: *mid-February 2027*."""
    third = min((day.day - 1) // 10, 2)
    return phrase("next-roughly", third=third, month=format_month(day, is_short=is_short))


def _draft(key: str, limit: OuterLimit, situation: Situation) -> Draft:
    mandate = situation.state.mandate
    who = None
    if mandate and limit.kind == "extension":
        who = Names(situation).known_person(mandate.nominee)
    return draft(key, kind=limit.kind, who=who).resting_on(_evidence(limit, situation))


def _evidence(limit: OuterLimit, situation: Situation) -> Evidence:
    """Return that a ``limit`` is projected, each period with its article, and the events before."""
    evidence = sum_evidence("next-projection", date=format_day(limit.day))
    for deadline in limit.deadlines:
        evidence += deadline_evidence(deadline, situation)
    if limit.end:
        evidence += rule_evidence(situation, cite=situation.procedure.ends[limit.end].cite)
    return evidence
