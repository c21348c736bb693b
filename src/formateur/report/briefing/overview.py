"""The table on a briefing's first page. What follows a line break in a cell is secondary."""

import re
from collections.abc import Sequence
from datetime import date

from formateur.report.briefing.country_part import CountryPart
from formateur.report.briefing.standing_cells import Standing
from formateur.report.document.layout import ASSUMED, NO_BREAK
from formateur.report.document.messages import format_short_day, is_marked, phrase, without_mark
from formateur.report.document.sections import DatedLine, Row, Sentence, Table
from formateur.storage.briefings import Issue, SavedBriefing

UNVERIFIED = "°"
ARTICLES = re.compile(r" \((?:ss?|arts?|§§?)\.? .*\)")  # of law, for which a cell has no room
PARTICULARS = re.compile(r", with (?:a cabinet|outside support) .*")  # which its section has
MAX_CELL = 90  # characters, beyond which those go
COLUMNS = ("country", "governs", "seats", "changed", "next", "rating", "known")


def overview_table(
    parts: Sequence[CountryPart],
    calendar: Sequence[DatedLine],
    briefing: SavedBriefing,
    last: Issue | None,
    today: date,
) -> Table:
    """Return the table; it has a column of ratings only if the author gives any."""
    next_dates = {line.place: line for line in reversed(calendar)}
    rows, shown = list[Row](), list[Row]()
    for part in parts:
        due, rating = next_dates.get(part.name), briefing.rating_of(part.id)
        before = last.ratings.get(part.id) if last else None
        cells = {
            "country": part.name,
            "governs": _governs(part.standing),
            "seats": _seats(part.standing),
            "changed": describe_change(part, today),
            "next": _dated(due) if due else "\n" + phrase("briefing-no-date"),
            "rating": describe_rating(rating, before, briefing.scale),
            "known": _known(part.known_to, today),
        }
        shown.append(cells)
        rows.append(
            {
                "polity": part.id,
                "country": part.name,
                **part.standing._asdict(),
                "change": _kind_of_change(part, today),
                "changed": part.news.sentences[0].text if part.news else None,
                "next_date": str(due.date) if due else None,
                "next": due.sentences[0].text if due else None,
                "rating": rating,
                "previous_rating": before,
                "since": str(part.since),
                "known": str(part.known_to),
            }
        )
    columns = {name: phrase("briefing-column", column=name) for name in COLUMNS}
    columns["rating"] = briefing.rating_name
    if not any(row["rating"] for row in rows):
        del columns["rating"]
    return Table("", rows, columns, shown, "overview")


def describe_rating(rating: str | None, before: str | None, scale: Sequence[str]) -> str:
    r"""Return a ``rating``, with an arrow if it was another one of the ``scale`` ``before``.

    Examples
    --------
    >>> describe_rating("High", "Low", ["Low", "High"]).replace("\xa0", " ")
    'High ▲\nwas Low'
    """
    if rating is None or before == rating or before not in scale:
        return rating or ""
    arrow = "▲" if scale.index(rating) > scale.index(before) else "▼"
    return f"{rating}{NO_BREAK}{arrow}\n{phrase('briefing-was', rating=before)}"


def describe_change(part: CountryPart, today: date) -> str:
    """Return the cell on what has changed. Days that nobody has checked are never called quiet."""
    kind, asides = _kind_of_change(part, today), []
    if part.news:
        asides.append(part.news.when.replace("\n", ", "))
    if part.more_news:
        asides.append(phrase("briefing-more-changes", number=part.more_news))
    if part.correction and kind != "correction":
        asides.append(phrase("briefing-also-correction"))
    if part.unanswered:
        is_alone = kind == "unanswered"
        asides.append(phrase("briefing-due", date=part.unanswered.when, is_alone=is_alone))
    if kind == "quiet_so_far":
        asides.append(phrase("briefing-not-since"))
    known = format_short_day(part.known_to, today)
    main = phrase("briefing-change", kind=kind, date=known)
    if part.news:
        main = _short(part.news.sentences[0])
    elif part.correction and kind == "correction":
        main = _short(part.correction)
    if kind == "unchecked":
        return f"\n{main}"
    return f"{main}\n{'; '.join(asides)}" if asides else main


def _kind_of_change(part: CountryPart, today: date) -> str:
    if part.news:
        return "news"
    if part.unanswered:
        return "unanswered"
    if part.correction:
        return "correction"
    if part.is_unchecked:
        return "unchecked"
    return "quiet" if part.known_to == today else "quiet_so_far"


def _governs(standing: Standing) -> str:
    status = phrase("briefing-status", status=standing.status)
    if standing.leader is None:
        return "\n" + phrase("briefing-no-leader", status=standing.status)
    return f"{standing.leader}{UNVERIFIED * standing.is_leader_unchecked}\n{status}".strip()


def _seats(standing: Standing) -> str:
    if standing.seats is None:
        return "–"
    bound, mark = "≤" * standing.is_upper_bound, UNVERIFIED * standing.are_seats_unchecked
    seats, asides = standing.seats, []
    if standing.candidate:
        asides.append(phrase("briefing-seats-for", who=standing.candidate))
    if standing.outside_support and not seats:  # a cabinet of no party
        seats = standing.outside_support
        asides.append(phrase("briefing-seats-all-outside"))
    elif standing.outside_support:
        asides.append(phrase("briefing-seats-outside", seats=standing.outside_support))
    if standing.is_outgoing_chamber:
        asides.append(phrase("briefing-seats-outgoing"))
    return f"{bound}{seats}/{standing.members}{mark}\n{'; '.join(asides)}".strip()


def _dated(line: DatedLine) -> str:
    return f"{line.when.partition('\n')[0]}\n{_short(line.sentences[0])}"


def _known(day: date, today: date) -> str:
    age = phrase("briefing-age", days=(today - day).days).replace(" ", NO_BREAK)
    return f"{format_short_day(day, today)}\n{age}"


def _short(sentence: Sentence) -> str:
    """Return a ``sentence`` for a cell: with signs for its marks, and without a full stop."""
    text = ARTICLES.sub("", without_mark(sentence).text).removesuffix(".")
    if len(text) > MAX_CELL:
        text = PARTICULARS.sub("", text)
    return text + UNVERIFIED * is_marked(sentence) + ASSUMED * sentence.is_assumed
