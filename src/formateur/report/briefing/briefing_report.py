"""A briefing as a report. Its first page stands alone; sections, a calendar and notes follow.

The countries with the weightiest news come first. Ratings, comments and private dates are the
author's, and are added here to what `country_part` has found in the record.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cached_property

from formateur.record.catalog.countries import name_polities
from formateur.record.model.ranges import ONE_DAY
from formateur.report.briefing.country_part import CALENDAR, PRINTED, CountryPart
from formateur.report.briefing.overview import UNVERIFIED, describe_rating, overview_table
from formateur.report.document.layout import ASSUMED
from formateur.report.document.messages import (
    as_heading,
    format_day,
    format_short_day,
    join,
    phrase,
    plain_note,
    say_note,
    unverified_mark,
)
from formateur.report.document.reports import Report
from formateur.report.document.sections import (
    Chronology,
    DatedLine,
    Passage,
    Section,
    Sentence,
    Table,
    cite,
    revise,
    sentences_in,
)
from formateur.report.wording.assemble import is_empty
from formateur.storage.briefings import Issue, SavedBriefing

# Of countries and of characters, so that a table of twelve still fits on the first page.
MAX_POINTS, POINTS_LENGTH = 6, 850
MAX_NAMED = 5
FEW = 3  # countries: they always get key sentences, and their sections begin on the first page
SOON = timedelta(days=90)


@dataclass(frozen=True)
class BriefingDraft:
    """The issue of a ``day`` as it would be sent now, after the ``last`` one."""

    briefing: SavedBriefing
    parts: Sequence[CountryPart]
    day: date
    last: Issue | None = None

    @cached_property
    def ranked(self) -> list[CountryPart]:
        """The countries: those in focus first, by the weight of their news and their next date."""

        def rank(part: CountryPart) -> tuple[object, ...]:
            if not part.is_in_focus:
                return 1, 0, date.max, part.name
            due = part.unanswered or next((item.line for item in part.dates), None)
            return 0, -part.weight, due.date if due else date.max, part.name

        return sorted(self.parts, key=rank)

    def comment_on(self, place: str) -> str | None:
        """Return the author's comment on a country, unless an earlier issue has printed it."""
        comment = self.briefing.comments.get(place)
        if comment is None or (self.last and self.last.has_printed(place, comment)):
            return None
        return comment.text

    def issue(self) -> Issue:
        """Return what must be kept if it is sent."""
        ratings = {part.id: self.briefing.rating_of(part.id) for part in self.parts}
        return Issue(
            day=self.day,
            ratings={place: rating for place, rating in ratings.items() if rating},
            comments=self.briefing.comments,
            countries={part.id: part.record for part in self.parts},
        )

    def report(self) -> Report:
        """Return the document."""
        calendar = self._calendar()
        dated = [line for line in calendar if line not in self._limits]
        overview = overview_table(self.ranked, dated, self.briefing, self.last, self.day)
        later: list[Section] = []
        for part in self.ranked:
            if part.is_in_focus:
                later += self._section(part)
        later += [self._others(), *self._calendar_sections(calendar), self._doubts()]
        later = revise(later, _with_sign)
        first_page: list[Section] = [
            Passage("subtitle", "", (plain_note(self._subtitle()),)),
            self._points(),
            Passage("warning", "", tuple(self._warnings())),
            overview,
        ]
        topic = "legend" if len(self.parts) > FEW else "short_legend"
        legend = Passage(topic, "", tuple(_legend(overview, [*first_page, *later])))
        sections = tuple(item for item in (*first_page, legend, *later) if not is_empty(item))
        return Report(
            "briefing", self.briefing.title, sections, date=self.day, sources=cite(sections)
        )

    @property
    def _since(self) -> date:
        return self.last.day if self.last else self.parts[0].since

    def _subtitle(self) -> str:
        first, last = format_day(self._since + ONE_DAY, self.day), format_day(self.day)
        if self._since + ONE_DAY < self.day:
            last = phrase("briefing-period", first=first, last=last)
        return " · ".join(filter(None, [last, self.briefing.subtitle]))

    def _points(self) -> Chronology:
        """Give the first countries in focus their key sentences, as far as the page has room."""
        lines, room = list[DatedLine](), POINTS_LENGTH
        for point in [part.point for part in self.ranked if part.point][:MAX_POINTS]:
            room -= sum(len(sentence.text) for sentence in point.sentences)
            if room >= 0 or len(lines) < FEW:
                lines.append(point)
        if not lines and not all(part.is_unchecked for part in self.parts):
            is_checked = all(part.known_to == self.day for part in self.parts)
            lines = [DatedLine(None, "", (say_note("briefing-quiet", is_checked=is_checked),))]
        return Chronology("points", "", tuple(lines))

    def _warnings(self) -> Iterator[Sentence]:
        """Say where silence means nothing, and whose news rests on no reliable source."""
        if unchecked := [part for part in self.ranked if part.is_unchecked]:
            is_named = len(unchecked) <= min(MAX_NAMED, len(self.parts) // 2 + 1)
            yield say_note(
                "briefing-unchecked",
                places=join(part.name_in_sentence for part in unchecked) if is_named else None,
                number=len(unchecked),
                total=len(self.parts),
                is_all=len(unchecked) == len(self.parts),
            )
        if weak := [part.name_in_sentence for part in self.ranked if _has_weak_news(part)]:
            yield say_note("briefing-unreliable", places=join(weak))

    def _section(self, part: CountryPart) -> Iterator[Section]:
        before = self.last.ratings.get(part.id) if self.last else None
        rating = describe_rating(self.briefing.rating_of(part.id), before, self.briefing.scale)
        dateline = [phrase("briefing-known", date=format_day(part.known_to, self.day))]
        if rating:
            head, value = self.briefing.rating_name, rating.replace("\n", ", ")
            dateline.insert(0, phrase("layout-cell", head=head, value=value))
        if self.last and part.id not in self.last.countries:
            dateline.append(phrase("briefing-added", date=format_day(part.since, self.day)))
        yield Passage("dateline", part.name, (plain_note(" · ".join(dateline)),))
        yield part.lead
        paragraphs = (self.comment_on(part.id) or "").splitlines()
        comment = tuple(_authors(text) for text in paragraphs if text.strip())
        yield Passage("comment", phrase("briefing-comment"), comment)
        yield from part.body

    def _others(self) -> Chronology:
        """Give each country without a section one line, under the day to which it is known."""
        lines = []
        for part in self.ranked:
            if part.is_in_focus:
                continue
            sentences = part.lead.sentences
            if comment := self.comment_on(part.id):
                label = phrase("layout-cell", head=phrase("briefing-comment"), value="")
                sentences += (_authors(f"{label} {' '.join(comment.split())}"),)
            when = format_short_day(part.known_to, self.day)
            lines.append(DatedLine(part.known_to, when, sentences, part.name))
        has_focus = len(lines) < len(self.parts)
        return Chronology("others", phrase("briefing-others", has_focus=has_focus), tuple(lines))

    @cached_property
    def _limits(self) -> list[DatedLine]:
        return [replace(line, place=part.name) for part in self.parts for line in part.limits]

    def _calendar(self) -> list[DatedLine]:
        """Return the dates of the record, the legal limits and the author's own, in order."""
        lines = list(self._limits)
        for part in self.parts:
            for _, line, is_new in part.dates:
                when = f"{line.when}\n{phrase('briefing-new')}" if is_new else line.when
                lines.append(replace(line, when=when, place=part.name))
        for item in self.briefing.dates:
            if self.day <= item.date <= self.day + CALENDAR:
                text = item.text if item.text[-1] in ".?!" else f"{item.text}."
                sentence = replace(_authors(" ".join(text.split())), is_assumed=True)
                place = item.country and as_heading(name_polities([item.country]))
                when = format_short_day(item.date, self.day)
                lines.append(DatedLine(item.date, when, (sentence,), place))
        return sorted(lines, key=lambda line: (line.date, line.place or ""))

    def _calendar_sections(self, calendar: Sequence[DatedLine]) -> Iterator[Chronology]:
        soon = [line for line in calendar if line.date and line.date <= self.day + SOON]
        yield Chronology("calendar", phrase("briefing-soon", days=SOON.days), tuple(soon))
        later = calendar[len(soon) :]
        later = [line for line in later if line.date and line.date <= self.day + PRINTED]
        yield Chronology("calendar", phrase("briefing-later"), tuple(later))

    def _doubts(self) -> Chronology:
        doubted = [part for part in self.ranked if part.doubts]
        lines = [DatedLine(None, "", (plain_note(f"{x.doubts}."),), x.name) for x in doubted]
        return Chronology("doubts", phrase("briefing-doubts"), tuple(lines))


def _authors(text: str) -> Sentence:
    """Return the author's own words, which are printed as they are."""
    return Sentence(text, "briefing-author", (), is_note=True)


def _with_sign(part: object) -> object:
    """Return a sentence with a sign in place of "(unverified)", which the first page explains."""
    if not (isinstance(part, Sentence) and part.is_unchecked):
        return part
    return replace(part, text=part.text.replace(f" {unverified_mark()}", UNVERIFIED))


def _has_weak_news(part: CountryPart) -> bool:
    """True if the first page tells something of which no source is reliable."""
    if part.point is None:
        return False
    for sentence in part.point.sentences:
        for item in sentence.evidence:
            is_recent = item.date is not None and item.date > part.since
            is_weak = item.sources and all(source.is_unreliable for source in item.sources)
            if is_weak and item.needed_sources and (is_recent or item in sentence.tells):
                return True
    return False


def _legend(overview: Table, sections: Sequence[Section]) -> Iterator[Sentence]:
    """Explain the ``overview``, and those signs that the document has."""
    yield say_note("briefing-legend-seats")
    if "rating" in overview.columns:
        yield say_note("briefing-legend-ratings")
    sentences = sentences_in(sections)
    cells = [cell for row in overview.display_rows or () for cell in row.values()]
    if any(UNVERIFIED in text for text in (*cells, *map(str, sentences))):
        yield say_note("briefing-legend-unverified", mark=UNVERIFIED)
    if any(item.is_assumed for item in sentences) or any(ASSUMED in cell for cell in cells):
        yield say_note("briefing-legend-own", mark=ASSUMED)
