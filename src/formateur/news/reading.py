"""A news report beside the record. Start here.

A reading gives the latest ballot, the record's meaning for each figure of the report, what the
report leaves out, and where things stood. It never says that a report is right.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property
from typing import Any

from formateur.analysis.findings.defeats import decisive_ballot
from formateur.formatting import capitalize
from formateur.news.article import Article, remove_controls
from formateur.news.background import NEWS_AGE, Omission, find_omissions
from formateur.news.facts import RecordedFigure, ballot_facts, name_held_ballot, step_purpose
from formateur.news.figures import FigureComparison, FigureStatus, compare_figures
from formateur.news.language import detect_language
from formateur.news.subject import ArticleSubject, find_subject
from formateur.news.text import ParsedText, parse_text
from formateur.record.catalog.countries import country_in_sentence, country_of
from formateur.record.period import Period
from formateur.record.situation import Situation
from formateur.report.answers.brief import brief
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import format_day, phrase, say, say_note, table_evidence
from formateur.report.document.reports import Report
from formateur.report.document.sections import (
    Lead,
    Passage,
    RecordNote,
    Section,
    Sentence,
    Table,
    cite,
    walk,
)
from formateur.report.events.vote_events import describe_ballot
from formateur.report.wording.fact_evidence import sourced_evidence
from formateur.voting.scalars import WEB_URL, Source

MAX_TITLE_CHARACTERS = 90
FIGURE_COLUMNS = ("text", "context", "description")


def read_article(
    article: Article,
    *,
    period: Period | None = None,
    day: date | None = None,
    today: date | None = None,
) -> Reading:
    """Set a report beside the record of the period that it is about.

    Parameters
    ----------
    period, day
        What it is about and when it was written. By default both are found from the text.
    today
        The day of a report that has no date and fits no day on record.

    Raises
    ------
    NoFormationError
        If no record covers it.
    """
    text = remove_controls(article.text)
    language = detect_language(text)
    subject = find_subject(text, language, day=day or article.day, period=period, today=today)
    url = _one_line(article.url) or ""
    source = Source(
        title=_one_line(article.heading(MAX_TITLE_CHARACTERS)) or phrase("reading-untitled"),
        publisher=_one_line(article.publisher),
        date=subject.day,
        url=url if WEB_URL.fullmatch(url) else None,
    )
    parsed = parse_text(text, language, subject.period)
    # A report of the days just after a formation is read beside it, not beside what followed.
    period = subject.period
    period = period.extend_to(subject.day) if period.header.until else period
    return Reading(source, period.on(subject.day), subject, parsed, language)


def _one_line(text: str | None) -> str | None:
    return " ".join(remove_controls(text or "").split()) or None


@dataclass(frozen=True, slots=True)
class BallotSummary:
    """One ballot in full: its name and day, its outcome in a sentence, and all its counts."""

    title: str
    outcome: Sentence
    counts: tuple[RecordedFigure, ...]


@dataclass(frozen=True, eq=False)
class Reading:
    """A news report (``source``) beside the ``situation`` of the day on which it was written."""

    source: Source
    situation: Situation
    subject: ArticleSubject
    text: ParsedText
    language: str

    @property
    def day(self) -> date:
        """The day of the report, which may be after the record has ended."""
        return self.source.date or self.situation.day

    @property
    def headline(self) -> str:
        """The first sentence of the answer."""
        return self.lead[0].text

    @property
    def summary(self) -> str:
        """The sentences under the headline."""
        return " ".join(sentence.text for sentence in self.lead[1:])

    @cached_property
    def brief(self) -> Report:
        """The brief of that day."""
        return brief(self.situation)

    @property
    def situation_summary(self) -> Passage:
        """Where things stood: the lead of the brief."""
        title = phrase("reading-situation", date=format_day(self.situation.day))
        return Passage("situation", title, self.brief.lead)

    def describe_figure(self, row: FigureComparison) -> Sentence:
        """Return what the record has for a figure of the report, as a note with its sources."""
        evidence: Evidence = ()
        if row.fact and row.fact.sources:
            evidence = sourced_evidence(self.situation, "figure", row.description, row.fact.sources)
        return Sentence(row.description, "", evidence, is_note=True)

    @cached_property
    def report(self) -> Report:
        """The answer, with the ``answer`` of that day's brief and its note on the record."""
        period = self.situation.period
        about = {
            "formation": period.id,
            "date": self.day.isoformat(),
            "is_date_guessed": self.is_day_guessed,
            "language": self.language,
        }
        findings = tuple(self._sections())
        told = {item.tag for item in walk(findings) if isinstance(item, Sentence)} - {None}
        unused = tuple(sentence for sentence in self.brief.lead if sentence.tag not in told)
        sections = (
            Lead(self.lead),
            *findings,
            Table("", [self.source.model_dump(mode="json") | about], {}, topic="report"),
            replace(self.situation_summary, sentences=unused),
            *self.brief.find(RecordNote),
        )
        return replace(
            self.brief,
            kind="read",
            title=phrase(
                "reading-dateline", formation=period.header.title, date=format_day(self.day)
            ),
            sections=sections,
            sources=cite(sections),
            lists_sources=True,
        )

    @property
    def is_day_guessed(self) -> bool:
        """True if neither the user nor a dateline gave the day."""
        return self.subject.certainty != "certain"

    @property
    def has_only_outcomes(self) -> bool:
        """True if the library has only the country's governments and parliaments for that day."""
        return not self.situation.period.is_day_by_day

    @property
    def is_record_behind(self) -> bool:
        """True if the report may tell of a ballot that the record does not have yet."""
        period, situation = self.subject.period, self.situation
        if not situation.awaits_government and not (period.header.as_of or situation.sittings):
            return self.day > period.ends + NEWS_AGE  # the formation is over
        return self.day > period.ends

    @cached_property
    def ballots(self) -> list[BallotSummary]:
        """The latest ballot on record, after any others of the same day and election."""
        situation = self.situation
        if not situation.ballots:
            return []
        latest = [b for b in situation.ballots if b.day == situation.ballots[-1].day]
        purpose = step_purpose(situation, decisive_ballot(latest, situation.procedure).step)
        summaries = []
        for ballot in (b for b in latest if step_purpose(situation, b.step) == purpose):
            title = capitalize(name_held_ballot(ballot, situation))
            outcome = describe_ballot(ballot, situation.on(ballot.day, known=situation.known))
            counts = [
                fact
                for fact in ballot_facts(ballot, situation)
                if fact.kind not in ("share", "margin", "votes_cast")
                and (fact.is_primary or fact.kind not in ("absent", "needed"))
            ]
            members = ballot.composition.whole.members
            counts.append(RecordedFigure("chamber_size", members, phrase("reading-fact-size")))
            summaries.append(BallotSummary(title, outcome, tuple(counts)))
        return summaries

    @cached_property
    def figures(self) -> list[FigureComparison]:
        """Every number and date of the report, beside the record."""
        is_complete = not (self.is_record_behind or self.has_only_outcomes)
        return compare_figures(self.text, self.situation, self.day, suggest_near=is_complete)

    @cached_property
    def omissions(self) -> list[Omission]:
        """What the report leaves out."""
        return [] if self.has_only_outcomes else find_omissions(self.text, self.situation, self.day)

    @property
    def omissions_title(self) -> str:
        """The heading over the omissions, which rest partly on English words."""
        return phrase("reading-title", topic="omissions" if self.language == "en" else "background")

    @property
    def lead(self) -> tuple[Sentence, ...]:
        """What limits the comparison or how many figures differ, and how the day is known."""
        sentences = [*self._describe_comparison()]
        if self.is_day_guessed:
            day = format_day(self.subject.day)
            sentences.append(say_note("reading-day", certainty=self.subject.certainty, date=day))
        return (*sentences, say_note("reading-caveat")) if self.figures else tuple(sentences)

    def _describe_comparison(self) -> Iterator[Sentence]:
        period = self.situation.period
        if self.has_only_outcomes:
            country = country_in_sentence(country_of(period.id))
            yield say_note("reading-no-formation")
            yield say_note("reading-only-outcomes", country=country)
        elif self.is_record_behind:
            days = (self.day - period.ends).days
            yield say_note("reading-record-behind", date=format_day(self.day))
            yield say_note("reading-record-ends", date=format_day(period.ends), days=days)
        elif number := sum(row.status is FigureStatus.DIFFERS for row in self.figures):
            yield say("reading-differing", table_evidence(), number=number)
        else:
            yield say("reading-figures", table_evidence(), number=len(self.figures))

    def _sections(self) -> Iterator[Section]:
        for place, ballot in enumerate(self.ballots):
            counts = (
                phrase("reading-count", label=f.label, value=str(f.value)) for f in ballot.counts
            )
            sentences = (
                ballot.outcome,
                say("reading-counts", ballot.outcome.evidence, counts="; ".join(counts)),
            )
            yield Passage("ballot", "" if place else _title("ballot"), sentences)
        yield self._figure_table()
        if omissions := tuple(omission.sentence for omission in self.omissions):
            yield Passage("omissions", self.omissions_title, omissions, is_list=True)
        yield from (Table("", rows, {}, topic=topic) for topic, rows in self._rows().items())

    def _figure_table(self) -> Table:
        rows = [self._figure_row(comparison) for comparison in self.figures]
        shown = [
            row | {"description": self.describe_figure(figure)}
            for row, figure in zip(rows, self.figures, strict=True)
        ]
        columns = {name: phrase("reading-column", column=name) for name in FIGURE_COLUMNS}
        return Table(_title("figures"), rows, columns, shown, "figures")

    def _figure_row(self, row: FigureComparison) -> dict[str, Any]:
        fact = row.fact
        return {
            "text": row.snippet[1],
            "context": "".join(row.snippet),
            "span": [row.quantity.start, row.quantity.end],
            "status": str(row.status),
            "kind": fact and fact.kind,
            "value": fact and (fact.value if isinstance(fact.value, int) else str(fact.value)),
            "meaning": fact and fact.meaning,
            "description": row.description,
            "sources": self.describe_figure(row).footnotes,
        }

    def _rows(self) -> dict[str, list[dict[str, Any]]]:
        """Return the tables that are only for programs, by topic."""
        return {
            "counts": [
                {"ballot": ballot.title, "kind": f.kind, "label": f.label, "value": f.value}
                for ballot in self.ballots
                for f in ballot.counts
            ],
            "omissions": [
                {
                    "topic": o.topic,
                    "text": o.sentence.text,
                    "sources": o.sentence.footnotes,
                }
                for o in self.omissions
            ],
        }


def _title(topic: str) -> str:
    return phrase("reading-title", topic=topic)
