"""Word files and whole HTML documents: what they say, how they are built, and how they are saved."""

import re
import shlex
import zipfile
from dataclasses import replace
from io import BytesIO
from pathlib import Path

import pytest
from bs4 import BeautifulSoup
from hypothesis import given
from hypothesis import strategies as st

from formateur.errors import FormateurError, UnknownNameError
from formateur.report.document.bar_drawing import draw_bar
from formateur.report.document.evidence import Citation, EvidenceItem
from formateur.report.document.house_style import FILL_COLORS
from formateur.report.document.layout import Typesetter
from formateur.report.document.messages import LOCALES, plain_note
from formateur.report.document.reports import FORMAT_OF_ENDING, Report
from formateur.report.document.sections import (
    Chronology,
    DatedLine,
    Lead,
    PartySeats,
    Passage,
    SeatCount,
    SeatRow,
    Sentence,
    Table,
    Tag,
    Threshold,
)
from helpers.command_line import run_command
from helpers.word_files import HINT, WordFile, assert_same_as_json
from report.document.test_renderers import chamber, example

ON_ALL_POLITIES = [
    "list --state minority",
    "list --date 2020-01-01 --region Europe",
    "list --table cabinets --since 2024 --limit 5",
    "list --coverage",
    "list --formations",
    "check --stale",
    "timeline --since 2025-09-01 --date 2025-11-01",
]
COMMANDS = [
    "briefing Iraq Israel France Sweden Germany Netherlands Japan Thailand Romania Kosovo Spain India --since 2026-11-15 --date 2026-11-29",
    "briefing Sweden --since 2019-01-10 --date 2019-01-16",
    "brief Iraq 2022-02-06",
    "brief Germany 2025-05-05 --full",
    "brief Netherlands 2023-11-22",
    "brief France 2025-11-01 --vote budget",
    "brief Germany 2025-11-15 --if 'SPD leaves the cabinet'",
    "why Iraq 2022-02-06 --full",
    "coalitions Iraq 2022-02-06",
    "coalitions Israel 2021-05-08 --limit 8",
    "coalitions Germany 2025-05-05 --power",
    "coalitions Netherlands 2023-11-22 --theory minimal-winning --limit 2",
    "coalitions --quota 12 --weights 4,4,4,2,2,1",
    "forecast Germany 2025-11-01",
    "forecast Israel 2021-05-08",
    "forecast Hungary 1960-01-01",
    "forecast Britain 2025-11-15",
    "forecast EU 2025-11-15",
    "forecast --track-record",
    "timeline germany-2025",
    "timeline Sweden",
    "timeline Israel Serbia --upcoming",
    "list Germany",
    "check Germany",
    "check germany-2025 --replay",
    "export germany-2025 --table cabinets",
    *(
        pytest.param(command, marks=pytest.mark.costly)
        for command in (
            *ON_ALL_POLITIES,
            "brief Maliki",
            "timeline Maliki",
            "brief germany/spd",
            "reform germany-2025 --rule 'the quorum is two thirds of the members'",
        )
    ),
]


@pytest.mark.parametrize("command", COMMANDS)
def test_every_kind_of_report_has_the_figures_and_sources_of_its_json_and_no_hint(
    command: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    reports, to_bytes = [], Report.to_bytes
    monkeypatch.setattr(
        Report, "to_bytes", lambda *given: reports.append(given[0]) or to_bytes(*given)
    )
    file = tmp_path / "answer.docx"
    assert run_command([*shlex.split(command), "-o", str(file)]) == (0, "", f"{file} written\n")
    report = reports[0]
    word = assert_same_as_json(report)
    assert WordFile(file.read_bytes()).text == word.text
    page = BeautifulSoup(report.to_bytes("html"), "html.parser").body
    for text in (
        word.text,
        page.get_text(" "),
        report.to_bytes("md").decode(),
        report.to_bytes("text").decode(),
    ):
        assert HINT.findall(text) == []
    assert set(word.links(word.document.element)) == {link["href"] for link in page.select("a")}


def test_a_message_that_names_an_option_is_only_ever_said_as_a_hint() -> None:
    code = "".join(path.read_text(encoding="utf-8") for path in LOCALES.parent.parent.rglob("*.py"))
    said_as_hints = set(re.findall(r'say_hint\(\s*"([\w-]+)"', code))
    not_in_reports = {"routes-unknown-more", "assistant-previewed"}  # an error, and for a model
    untagged = []
    for path in (LOCALES / "en").glob("*.ftl"):
        text = re.sub(r"(?m)^#.*", "", path.read_text(encoding="utf-8"))
        for entry in re.split(r"(?m)^(?=[\w-]+ *=)", text):
            key = entry.partition("=")[0].strip()
            is_drafted = re.fullmatch(r"forecast-.*-hint", key)  # and tagged as a draft
            if HINT.search(entry) and not is_drafted and key not in said_as_hints | not_in_reports:
                untagged.append(key)
    assert untagged == []


def test_a_hint_stays_on_the_terminal_and_in_json() -> None:
    hint = plain_note("Add --limit 12.").tagged(Tag.COMMAND)
    report = Report("why", "Utopia", (Passage("request", "More", (hint,)),))
    assert "--limit" in report.render()
    assert b"--limit" in report.to_bytes("json")
    assert WordFile(report.to_bytes("docx")).paragraphs == ["Utopia"]


# --- a briefing -----------------------------------------------------------------------------------


def briefing(countries: int = 1) -> Report:
    """Return a report with the sections of a briefing, and one source for each country."""
    sources, points, rows, details = [], [], [], []
    for number in range(countries):
        name = f"Land {number}"
        sources.append(
            Citation(name, f"News of {name}", "Daily", url=f"https://example.org/{number}")
        )
        evidence = (EvidenceItem(kind="statement", text=name, sources=(sources[-1],)),)
        news = Sentence(f"The cabinet of {name} fell.", "key", evidence)
        points.append(DatedLine(None, "", (news,), name))
        rows.append(
            {"country": name, "governs": "Ada Amber\ncaretaker", "changed": "\nNot checked"}
        )
        details += [
            Passage("dateline", name, (plain_note("Known to 3 May"),)),
            Lead((news,)),
            Passage("comment", "Comment", (plain_note("First."), plain_note("Second."))),
            replace(chamber(40, 50, 100, Threshold(51, "in_favour", "51")), title="Diet"),
            Chronology("changes", "What changed", (DatedLine(None, "1 May\nadded late", (news,)),)),
            Passage("limits", "Legal limits", (plain_note("An election follows."),)),
        ]
    columns = {"country": "Country", "governs": "Who governs", "changed": "Change"}
    first_page = (
        Chronology("points", "", tuple(points)),
        Table("", rows, columns, topic="overview"),
        Passage("legend", "", (plain_note("° Not verified."),)),
    )
    return Report("briefing", "Watch", (*first_page, *details), sources=tuple(sources))


def test_word_has_real_headings_lists_and_tables() -> None:
    word = assert_same_as_json(briefing())
    assert word.styled("Heading 1") == ["Land 0", "Sources"]
    assert word.styled("Caption") == ["Diet", "What changed"]
    assert word.styled("List Bullet") == ["Land 0: The cabinet of Land 0 fell.⟦1⟧"]
    assert word.styled("Comment") == ["Comment. First.", "Second."]
    assert word.tables() == [
        [["Country", "Who governs", "Change"], ["Land 0", "Ada Amber caretaker", "Not checked"]]
    ]
    body, styles = word.document.element, word.document.styles
    assert body.xpath("//w:p[w:pPr/w:pageBreakBefore]//w:t/text()") == ["Land 0"]
    assert body.xpath("//w:tblDescription/@w:val") == ["for 40; undeclared 5; against 50; 51"]
    assert styles["Heading 1"].element.xpath(".//w:outlineLvl/@w:val") == ["0"]
    assert styles["List Bullet"].element.xpath(".//w:numId")
    assert word.links(body) == ["https://example.org/0"] * 4


def test_word_has_its_language_and_page_numbers_and_names_no_author() -> None:
    content = briefing().to_bytes("docx")
    document, package = WordFile(content).document, zipfile.ZipFile(BytesIO(content))
    properties = document.core_properties
    assert (properties.title, properties.author, properties.last_modified_by) == ("Watch", "", "")
    assert document.styles.element.xpath("//w:lang/@w:val") == ["en-GB"]
    assert b'w:instr="PAGE"' in package.read("word/footer1.xml")
    assert not any(b"python-docx" in package.read(name) for name in package.namelist())


def test_a_document_is_in_the_language_of_its_messages(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "pt_BR").mkdir()
    monkeypatch.setenv("FORMATEUR_LANGUAGE", str(tmp_path / "pt_BR"))
    assert WordFile(briefing().to_bytes("docx")).document.core_properties.language == "pt-BR"
    assert b'<html lang="pt-BR">' in briefing().to_bytes("html")


def test_html_needs_no_other_file() -> None:
    page = BeautifulSoup(briefing().to_bytes("html"), "html.parser")
    assert page.select("script, img, svg, link, [src]") == []
    assert [heading.text for heading in page.select("h1, h2")] == ["Watch", "Land 0", "Sources"]
    assert page.select_one("[role=img]")["aria-label"] == "for 40; undeclared 5; against 50; 51"
    assert BeautifulSoup(briefing().render("html"), "html.parser").select("html, style") == []


def test_text_and_markdown_show_second_lines_and_run_in_titles() -> None:
    text, markdown = briefing().render(), briefing().render("md")
    assert "Land 0   Ada Amber    Not checked\n         caretaker\n" in text
    for expected in (
        "- Land 0: The",
        "Land 0\n------\n",
        "Comment. First.\n\nSecond.",
        "1 May  (added late) The",
    ):
        assert expected in text
    for expected in (
        "| Ada Amber (caretaker) | Not checked |",
        "## Land 0",
        "### What changed",
        "- 1 May (added late) – ",
        "**Comment.** First.\n\nSecond.",
    ):
        assert expected in markdown


def test_the_sources_are_numbered_once_however_many_sentences_cite_them(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    reads, listed = [], Typesetter._listed.fget  # noqa: SLF001
    monkeypatch.setattr(
        Typesetter, "_listed", property(lambda self: reads.append(1) or listed(self))
    )
    word = WordFile(briefing(220).to_bytes("docx"))
    assert (len(word.styled("Source")), len(reads)) == (220, 2)


# --- bars and tables ------------------------------------------------------------------------------


@given(st.data(), st.integers(4, 3000), st.booleans())
def test_a_side_reaches_the_line_of_a_drawn_bar_exactly_if_it_has_the_seats(
    data: st.DataObject, members: int, is_negative: bool
) -> None:
    needed = data.draw(st.integers(1, members - 1))
    seats = needed + data.draw(st.integers(-1, 1))
    other = data.draw(st.integers(0, members - seats))
    threshold = Threshold(needed, "against" if is_negative else "in_favour", "line")
    favour, against = (other, seats) if is_negative else (seats, other)
    bar = draw_bar(chamber(favour, against, members, threshold), members)
    near, far = (bar.after[0], bar.before[-1]) if is_negative else (bar.before[-1], bar.after[0])
    color = FILL_COLORS["against" if is_negative else "for"]
    assert (near.color == color, far.color == color) == (seats >= needed, seats > needed)
    assert sum(bar.widths) == pytest.approx(1)


@pytest.mark.parametrize("parties", [0, 50, 200])
def test_no_table_has_more_columns_than_word_opens(parties: int) -> None:
    singles = tuple(PartySeats(f"p{number}", "P", 1) for number in range(parties))
    count = SeatCount("Diet", "lower", parties, (SeatRow("for", "For", parties, singles),))
    columns = {f"c{number}": f"Head {number}" for number in range(70)}
    wide = Table("", [dict.fromkeys(columns, "value")], columns)
    word = WordFile(Report("list", "Utopia", (count, wide)).to_bytes("docx"))
    assert all(len(table.columns) <= 63 for table in word.document.tables)
    assert "Head 69: value" in word.text


# --- other people's text --------------------------------------------------------------------------


@pytest.mark.parametrize(
    "name", ["<w:br/></w:t>", '"><img src=x>', "=SUM(A1)", "{ PAGE }", "&lt;", "]]>", "{0} %s \\1"]
)
def test_markup_and_formulas_stay_text(name: str) -> None:
    word = assert_same_as_json(example(name))
    assert word.document.core_properties.title == name
    assert word.tables()[-1] == [[name, "Seats"], [name, "40"]]
    page = BeautifulSoup(example(name).to_bytes("html"), "html.parser")
    assert (page.title.text, page.h1.text, page.select("img")) == (name, name, [])


@pytest.mark.parametrize("character", "\x00\x0b\x1b\x85\u202e\u2066\ud800\uffff", ids=ascii)
def test_a_control_character_reaches_no_document(character: str) -> None:
    report = example(f"A{character}B" * 100)
    report = replace(
        report, sources=(replace(report.sources[0], url=f"https://example.org/{character}"),)
    )
    assert character not in WordFile(report.to_bytes("docx")).text
    for name in ("html", "md", "text"):
        assert character not in report.to_bytes(name).decode()
    assert all(report.to_bytes(name) for name in ("json", "csv"))


@pytest.mark.parametrize("url", ["javascript:alert(1)", "file:///notes.txt", "\\\\desk\\notes"])
def test_only_a_web_address_becomes_a_link_in_a_document(url: str) -> None:
    report = replace(example(), sources=(Citation("daily", "A", url=url, via="copy", via_url=url),))
    word = WordFile(report.to_bytes("docx"))
    assert word.links(word.document.element) == []
    assert b"href" not in report.to_bytes("html")


# --- saving ---------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("ending", "start"),
    [
        (".docx", b"PK"),
        (".HTML", b"<!doctype"),
        (".md", b"# Reds"),
        (".txt", b"Reds"),
        (".json", b"{"),
        (".csv", b"\xef\xbb\xbfparty"),
    ],
)
def test_the_ending_chooses_the_format(ending: str, start: bytes, tmp_path: Path) -> None:
    example().save(str(tmp_path / f"a{ending}"))
    assert [path.read_bytes()[: len(start)] for path in tmp_path.iterdir()] == [start]


@pytest.mark.parametrize(
    ("name", "remedy"),
    [
        ("a.doc", ".docx for Word"),
        ("a", ".docx for Word"),
        ("a.pdf", "print it"),
        ("b/a.md", "no folder"),
    ],
)
def test_a_file_that_cannot_be_written_gets_its_remedy(
    name: str, remedy: str, tmp_path: Path
) -> None:
    with pytest.raises(FormateurError, match=remedy):
        example().save(tmp_path / name)
    assert list(tmp_path.iterdir()) == []


def test_a_format_that_is_unknown_or_no_text_is_refused() -> None:
    assert all(map(example().to_bytes, FORMAT_OF_ENDING.values()))
    with pytest.raises(UnknownNameError, match="did you mean 'docx'"):
        example().to_bytes("doc")
    with pytest.raises(FormateurError, match="to_bytes"):
        example().render("docx")
