"""The report: an answer as typed sections, which text, Word, HTML and JSON all render."""

import datetime as dt
import json
import os
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, fields, is_dataclass, replace
from pathlib import Path
from typing import Any

from formateur.errors import FormateurError, UnknownNameError, suggest
from formateur.record.catalog.library import RECORD_DATE, version_note
from formateur.report.document.evidence import Citation, EvidenceItem
from formateur.report.document.sections import (
    Answer,
    Chronology,
    FindingItem,
    Lead,
    Marks,
    Row,
    Section,
    Sentence,
    Table,
    Tag,
    revise,
    sentences_in,
)

# Fields that JSON leaves out.
UNPUBLISHED = (
    "display_rows",
    "schema",
    "cells",
    "tag",
    "is_note",
    "added_by",
    "needed_sources",
    "role",
    "is_from_library",
    "subject",
    "omitted",
    "names_sources",
    "_distribution",
)
FORMAT_OF_ENDING = {
    ".docx": "docx",
    ".html": "html",
    ".md": "md",
    ".txt": "text",
    ".json": "json",
    ".csv": "csv",
}


@dataclass(frozen=True)
class Report:
    """The answer to one question.

    It is an immutable list of typed sections. ``print`` shows it as text, a notebook as HTML,
    `render` gives other formats and `save` writes a file; all have the same numbers.

    Attributes
    ----------
    kind
        The question, such as ``brief``, ``why``, ``scenario`` or ``forecast``.
    title
        The dateline: place and day.
    sections
        In reading order; mostly a `Lead` comes first and a `RecordNote` last.
    place
        The id of the polity; None for a report on several.
    date
        The day of the record that answers, as of its evening.
    answer
        Status, verdict and numbers of seats for programs; None for a report of tables.
    sources
        The sources that its sentences cite, in the order of their first use.
    lists_sources
        Whether text lists the sources with their addresses, or only names their publishers.
    findings
        The findings of `assess` as plain data; empty unless it answers a question on one day.
    marks
        What its marks stand for: events ``added`` by the user, ``assumed`` ones, or ``both``.
    omitted
        The sections, rows and sentences that text leaves to JSON: repeats, method, and what does
        not fit on a screen. See `printed`.

    Examples
    --------
    >>> import formateur as fm
    >>> report = fm.brief(fm.load("Iraq").on("2022-02-06"))
    >>> report.place, report.answer.required, report.answer.at_most
    ('iraq', 220, 175)
    """

    kind: str
    title: str
    sections: tuple[Section, ...] = field(default=(), repr=False)
    place: str | None = None
    date: dt.date | None = None
    answer: Answer | None = field(default=None, repr=False)
    sources: tuple[Citation, ...] = field(default=(), repr=False)
    lists_sources: bool = field(default=True, repr=False)
    findings: tuple[FindingItem, ...] = field(default=(), repr=False)
    marks: Marks = field(default="added", repr=False, kw_only=True)
    omitted: tuple[object, ...] = field(default=(), repr=False, kw_only=True)
    names_sources: bool = field(default=True, repr=False, kw_only=True)  # a long brief does not

    @property
    def printed(self) -> Report:
        """The report as text, Markdown and HTML have it: without its ``omitted`` parts."""
        if not self.omitted:
            return self
        kept = revise(self.sections, lambda part: None if part in self.omitted else part)
        return replace(self, sections=kept, omitted=())

    def find[SectionT](self, kind: type[SectionT]) -> list[SectionT]:
        """Return the sections of one type, in reading order; an empty list if there is none.

        Parameters
        ----------
        kind
            A class of ``formateur.report.document.sections``, such as `SeatCount` or `Routes`.

        Examples
        --------
        >>> sentence = Sentence("All is well.", "", (), is_note=True)
        >>> report = Report("brief", "Utopia", (Lead((sentence,)),))
        >>> len(report.find(Lead)), report.find(Table)
        (1, [])
        """
        return [section for section in self.sections if isinstance(section, kind)]

    @property
    def lead(self) -> tuple[Sentence, ...]:
        """The sentences of the opening paragraph; empty if the report has none."""
        return tuple(sentence for lead in self.find(Lead) for sentence in lead.sentences)

    @property
    def headline(self) -> str:
        """The text of the lead's first sentence; empty if the report has no lead."""
        return self.lead[0].text if self.lead else ""

    @property
    def sentences(self) -> list[Sentence]:
        """Every sentence of every section, in reading order."""
        return sentences_in(self.sections)

    def table(self, topic: str) -> Table:
        """Return the table on a topic.

        Parameters
        ----------
        topic
            The ``topic`` of one of the tables that ``find(Table)`` lists.

        Raises
        ------
        KeyError
            If the report has no such table.

        Examples
        --------
        >>> seats = Table("", [{"party": "Reds", "seats": 40}], {}, topic="parties")
        >>> Report("list", "Utopia", (seats,)).table("parties").rows[0]["seats"]
        40
        """
        tables = {table.topic: table for table in self.find(Table)}
        if topic not in tables:
            raise KeyError(f"this report has no table {topic!r}; {suggest(topic, tables)}")
        return tables[topic]

    def to_data(self) -> dict[str, Any]:
        """Return the report as dictionaries and lists, in the shape of ``report.schema.json``.

        Dates become ISO 8601 strings, and each section has its ``type`` as its first key. Many
        sentences share their evidence, so each gives its items as indices into ``evidence``.

        Examples
        --------
        >>> Report("brief", "Utopia", (Lead(()),)).to_data()["sections"]
        [{'type': 'lead', 'sentences': []}]
        """
        places: dict[EvidenceItem, int] = {}
        data: dict[str, Any] = plain_data(self, places)
        return data | {"evidence": plain_data([*places]), "record_date": str(RECORD_DATE)}

    def to_csv(self) -> str:
        """Return the report's first table as CSV, with a header row.

        Without a table the rows are its dated lines and routes or, failing those, its sentences.

        Examples
        --------
        >>> sentence = Sentence("All is well.", "", (), is_note=True)
        >>> Report("brief", "Utopia", (Lead((sentence,)),)).to_csv().splitlines()
        ['text,sources,is_assumed,is_unchecked', 'All is well.,,false,false']
        """
        return _render_csv(self)

    def render(
        self,
        format: str = "text",  # noqa: A002 - as the command line calls it
        width: int | None = None,
        *,
        color: bool = False,
        ascii_bars: bool = False,
    ) -> str:
        """Return the report as ``text``, ``md``, ``html``, ``json`` or ``csv``.

        Parameters
        ----------
        format
            HTML is a fragment without scripts; JSON is `to_data`, with the ``generator``'s version.
        width
            The columns at which text is wrapped; by default 88.
        color
            Write text with the escape codes of a terminal: bold, party colours and links.
        ascii_bars
            Draw bars and marks in ASCII, for a terminal that has no block characters.

        Raises
        ------
        UnknownNameError
            If there is no such format.

        Examples
        --------
        >>> sentence = Sentence("All is well.", "", (), is_note=True)
        >>> report = Report("brief", "Utopia, 1 May", (Lead((sentence,)),))
        >>> report.render().splitlines()
        ['Utopia, 1 May', '', 'All is well.']
        """
        match format:
            case "json":
                data = self.to_data() | {"generator": version_note()}
                return json.dumps(data, ensure_ascii=False, indent=2) + "\n"
            case "csv":
                return self.to_csv()
            case "md":
                from formateur.report.document import markdown

                return markdown.render_markdown(self.printed)
            case "html":
                from formateur.report.document import html

                return html.render_html(self.printed)
            case "text" | "txt":
                from formateur.report.document import terminal

                return terminal.render_text(self.printed, width, color=color, ascii_bars=ascii_bars)
            case "docx":
                raise FormateurError(
                    "a Word file is no text; use save('a.docx') or to_bytes('docx')"
                )
        raise UnknownNameError("format", format, ("text", "md", "html", "json", "csv"))

    def to_bytes(self, format: str) -> bytes:  # noqa: A002 - as the command line calls it
        """Return the content of a file: ``docx``, ``html``, ``md``, ``text``, ``json`` or ``csv``.

        Parameters
        ----------
        format
            ``docx`` is Word, and ``html`` a whole document to mail or print. Those for readers
            leave out the hints on what to type in a terminal. Text is in UTF-8.

        Raises
        ------
        UnknownNameError
            If there is no such format.

        Examples
        --------
        >>> Report("brief", "Utopia").to_bytes("html")[:15]
        b'<!doctype html>'
        """
        match format:
            case "docx":
                from formateur.report.document import word

                return word.render_word(self._without_hints())
            case "html":
                from formateur.report.document import html

                return html.render_html_document(self._without_hints()).encode()
            case "md" | "text" | "txt":
                return self._without_hints().render(format).encode()
            case "json":
                return self.render(format).encode(errors="replace")
            case "csv":
                # Without a byte-order mark, Excel on Windows reads it in the local code page.
                return self.to_csv().encode("utf-8-sig", errors="replace")
        raise UnknownNameError("format", format, FORMAT_OF_ENDING.values())

    def save(self, path: str | os.PathLike[str]) -> None:
        """Write the report to a file, as `to_bytes` gives it: completely, or not at all.

        Parameters
        ----------
        path
            Its ending chooses the format: ``.docx``, ``.html``, ``.md``, ``.txt``, ``.json`` or
            ``.csv``. A file that is there already is replaced.

        Raises
        ------
        FormateurError
            If the ending is another, or the folder does not exist.
        OSError
            If the file cannot be written.

        Examples
        --------
        >>> import tempfile
        >>> with tempfile.TemporaryDirectory() as folder:
        ...     Report("brief", "Utopia").save(f"{folder}/note.docx")
        """
        from formateur.storage.formats import atomic_write

        file = Path(path)
        atomic_write.save(file, self.to_bytes(format_of_file(file)))

    def _without_hints(self) -> Report:
        """Return what is `printed`, for a reader who has the document but not the program."""
        printed = self.printed
        kept = revise(printed.sections, lambda part: None if _is_hint(part) else part)
        return replace(printed, sections=kept)

    def __str__(self) -> str:
        return self.render()

    def _repr_html_(self) -> str:
        return self.render("html")


def format_of_file(path: Path) -> str:
    """Return the format that a file's ending stands for.

    Raises
    ------
    FormateurError
        If it stands for none.
    """
    ending = path.suffix.lower()
    if ending == ".pdf":
        raise FormateurError(
            f"{path}: for a PDF, write {path.stem}.html, open it in a browser and print it"
        )
    if ending not in FORMAT_OF_ENDING:
        raise FormateurError(
            f"{path}: the ending of a file chooses its format; "
            "write .docx for Word, or .html, .md, .txt, .json or .csv"
        )
    return FORMAT_OF_ENDING[ending]


def _is_hint(part: object) -> bool:
    return isinstance(part, Sentence) and part.tag is Tag.COMMAND


def plain_data(value: Any, places: dict[EvidenceItem, int] | None = None) -> Any:
    """Convert dataclasses, tuples and dates recursively to what JSON can hold.

    With ``places``, items of evidence are collected there, and replaced by their indices.
    """
    if isinstance(value, list | tuple):
        return [plain_data(item, places) for item in value]
    if isinstance(value, Mapping):
        return {key: plain_data(item, places) for key, item in value.items()}
    if isinstance(value, EvidenceItem) and places is not None:
        return places.setdefault(value, len(places))
    if isinstance(value, FindingItem):
        places = None  # a finding has its evidence in full, so that it can be read alone
    if is_dataclass(value):
        names = sorted((part.name for part in fields(value)), key=lambda name: name != "type")
        published = (name for name in names if name not in UNPUBLISHED)
        return {name: plain_data(getattr(value, name), places) for name in published}
    return value.isoformat() if isinstance(value, dt.date) else value


def _render_csv(report: Report) -> str:
    """Return a report's first table; without one, its dated lines, or its sentences."""
    if tables := report.find(Table):
        return tables[0].to_csv()
    rows = list(_listed_rows(report)) or [_sentence_row([item]) for item in report.sentences]
    return Table("", rows, {"text": ""}).to_csv()


def _listed_rows(report: Report) -> Iterator[Row]:
    for chronology in report.find(Chronology):
        if chronology.topic == "latest":  # an aside, which must not stand for the whole report
            continue
        for line in chronology.lines:
            cells = {"date": line.date, "when": line.when, "place": line.place}
            yield cells | _sentence_row(line.sentences)


def _sentence_row(sentences: Sequence[Sentence]) -> dict[str, Any]:
    return {
        "text": " ".join(sentence.text for sentence in sentences),
        "sources": [source for sentence in sentences for source in sentence.sources],
        "is_assumed": any(sentence.is_assumed for sentence in sentences),
        "is_unchecked": any(sentence.is_unchecked for sentence in sentences),
    }
