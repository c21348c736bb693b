"""The one number that a count of seats is about, with its caption: what a chart prints large.

It is decided here, beside the lead that speaks of the same count, and never by a chart. In Iraq on
6 February 2022 nobody has promised to come, and 154 boycott:

>>> import formateur as fm
>>> total = fm.brief(fm.load("Iraq").on("2022-02-06")).find(SeatCount)[0].total
>>> total.status, total.seats, total.caption, total.margin
('Vote to come on 7 February', 175, 'can attend', '45 short')
"""

from dataclasses import replace

from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.whip import WhipCount
from formateur.record.derived.completeness import count_date, is_count_current
from formateur.record.situation import Situation
from formateur.record.state.chambers import UPPER
from formateur.report.document.messages import format_month, phrase
from formateur.report.document.sections import PARTNER_ROWS, SeatCount, SeatRow, Total
from formateur.report.wording.naming import Names

FIGURES = ("pledged", "against", "with_presumed", "attending", "available")  # of a `WhipTally`


def with_vote_total(count: SeatCount, whip: WhipCount, figure: str | None = None) -> SeatCount:
    """Return the ``count`` of a vote to come, with its total.

    ``figure`` is the one of the `FIGURES` that a lead gives, or ``unpledged`` for all who may still
    vote against. By default it is that which decides.
    """
    figure, status = figure or _deciding_figure(count, whip), _describe_vote_day(whip)
    if figure == "attending":
        return with_total(count, _rows(count, "attends"), "will_attend", "present", status)
    if figure == "available":
        rows = _rows(count, "attends", "undeclared")
        return with_total(count, rows, "can_attend", "present", status)
    if figure in ("against", "with_presumed", "unpledged"):
        return _with_opponents(count, figure, status)

    backers = _rows(count, "for", "conditional")
    pledged = [row for row in backers if row.key not in PARTNER_ROWS]
    if pledged == backers:
        return with_total(count, pledged, "in_favour", "in_favour", status)
    if pledged:
        count = with_total(count, pledged, "in_favour", "in_favour", status)
        seats = count.seats("for", "conditional")
        return with_margin(count, phrase("seats-partners", seats=seats))
    count = with_total(count, backers, "partners", "in_favour", status)
    return with_margin(count, phrase("seats-pledged", seats=0))


def _with_opponents(count: SeatCount, figure: str, status: str) -> SeatCount:
    """Count who has declared against; by ``figure``, also the presumed, or all who still may."""
    declared = rows = _rows(count, "against")
    if figure == "with_presumed":
        rows = declared + [row for row in count.rows if row.key == "presumed"]
    elif figure == "unpledged":
        rows = _rows(count, "against", "others", "undeclared")
    if rows == declared:
        return with_total(count, declared, "against", "against", status)
    count = with_total(count, rows, "at_most_against", "against", status)
    return with_margin(count, phrase("seats-pledged", seats=count.seats("against")))


def _deciding_figure(count: SeatCount, whip: WhipCount) -> str:
    threshold = whip.threshold
    if threshold.kind == "quorum":
        return "attending" if count.seats("attends") >= threshold.seats else "available"
    # Where abstentions move the line, a cabinet is built from the votes in favour.
    is_blockable = threshold.counts == "against" and (threshold.is_fixed or whip.vote.must_fail)
    return "against" if is_blockable and count.seats("against") else "pledged"


def with_government_total(count: SeatCount, situation: Situation) -> SeatCount:
    """Return the ``count`` of a government, with its seats; an old one has a date, not a margin."""
    rows = [row for row in count.rows if row.key in ("government", "support")]
    count = with_total(count, rows, "government", "in_favour")
    dated = count_date(situation)
    if dated is None or is_count_current(situation):
        return count
    is_first = count.chamber == situation.composition().chamber
    caption = phrase("seats-total-dated", month=format_month(dated.day) if is_first else None)
    return replace(count, total=Total(count.total.seats, caption))


def with_chamber_total(count: SeatCount, situation: Situation) -> SeatCount:
    """Return the ``count`` of a chamber, with the seats of a coalition, or else with its size."""
    coalition = [row for row in count.rows if row.key == "coalition"]
    if coalition:
        count = with_total(count, coalition, "in_favour", "in_favour")
        total = replace(count.total, caption=coalition[0].label.lower())
        if not total.is_short:  # seats to spare would read as a verdict
            total = replace(total, margin="")
        elif situation.is_counting:
            total = replace(total, margin=phrase("seats-so-far", margin=total.margin))
        return replace(count, total=total)
    upper = Names(situation).chamber(UPPER) if count.chamber == UPPER else None
    line = count.threshold.label if count.threshold else ""
    if count.threshold and (count.threshold.counts == "against" or not count.threshold.is_fixed):
        line = ""  # too long for its place, and the coalitions have it
    return replace(count, total=Total(count.members, phrase("seats-size", upper=upper), line))


def with_held_total(count: SeatCount, status: str, *, is_censure: bool) -> SeatCount:
    """Return the ``count`` of a vote that was held, with the figure that decided it."""
    counts = count.threshold.counts if count.threshold else "in_favour"
    if count.seats("attends"):
        return with_total(count, _rows(count, "attends"), "attended", "present", status)
    if count.seats("against") and (counts == "against" or not count.seats("for")):
        return with_total(count, _rows(count, "against"), "voted_against", "against", status)
    caption = "for_motion" if is_censure else "voted_for"
    return with_total(count, _rows(count, "for"), caption, "in_favour", status)


def _rows(count: SeatCount, *sides: str) -> list[SeatRow]:
    return [row for row in count.rows if row.side in sides]


def with_total(
    count: SeatCount, counted: list[SeatRow], caption: str, counts: str, status: str = ""
) -> SeatCount:
    """Return ``count`` with the sum of its ``counted`` rows as its total.

    ``caption`` is a case of the message ``seats-total``. The total has a margin only if the
    threshold ``counts`` the same thing.
    """
    seats, threshold = sum(row.seats for row in counted), count.threshold
    total = Total(seats, phrase("seats-total", kind=caption), status=status)
    if seats and threshold and threshold.counts == counts and not threshold.is_plurality:
        spare = seats - threshold.seats
        margin = phrase("seats-margin", counts=counts, is_short=spare < 0, seats=abs(spare))
        total = replace(total, margin=margin, is_short=spare < 0 and counts != "against")
    rows = tuple(replace(row, is_counted=row in counted) for row in count.rows)
    return replace(count, rows=rows, total=total)


def with_margin(count: SeatCount, margin: str) -> SeatCount:
    """Return ``count`` with other words under its total, which then is not short."""
    return replace(count, total=replace(count.total, margin=margin, is_short=False))


def _describe_vote_day(whip: WhipCount) -> str:
    """Say that the vote of ``whip`` is to come, and when; or that nobody has called it."""
    situation, question = whip.analysis.situation, whip.analysis.question
    called = called_vote(situation)
    if called and called.step == whip.vote.step:
        kind = "passed" if called.day < (situation.requested_day or situation.day) else "called"
        return phrase("seats-status", kind=kind, date=Names(situation).day(called.day))
    is_due = question.goal.kind != "successor" and whip.vote.step in situation.procedure.steps
    return phrase("seats-status", kind="due" if is_due else "uncalled", date=None)
