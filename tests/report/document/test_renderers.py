"""One report as text, Markdown, HTML, JSON and CSV: the same numbers, and a bar that never lies."""

import json
import re
from dataclasses import replace
from datetime import date

import pytest
from bs4 import BeautifulSoup
from hypothesis import given
from hypothesis import strategies as st
from jsonschema import Draft202012Validator
from markdown_it import MarkdownIt
from rich.text import Text
from schemas import FOLDER, file_name, report_schema, report_schema_text

from formateur.cli.options import print_report
from formateur.errors import UnknownNameError
from formateur.report.document.evidence import Citation, EvidenceItem
from formateur.report.document.layout import GLYPHS, bar_cells
from formateur.report.document.messages import plain_note
from formateur.report.document.reports import Report
from formateur.report.document.sections import (
    Chronology,
    Comparison,
    DatedLine,
    Lead,
    Obstacle,
    Obstacles,
    PartySeats,
    Passage,
    RecordNote,
    RouteItem,
    Routes,
    SeatCount,
    SeatRow,
    Sentence,
    Table,
    Threshold,
)

URL = "https://example.org/a_(b)"


def chamber(favour: int, against: int, members: int, threshold: Threshold) -> SeatCount:
    sides = {"for": favour, "undeclared": (members - favour - against) // 2, "against": against}
    rows = tuple(SeatRow(side, side, seats) for side, seats in sides.items())
    return SeatCount("", "lower", members, rows, threshold)


def example(name: str = "Reds") -> Report:
    """Return a report with every type of section, and ``name`` wherever text can stand."""
    daily = Citation("daily", name, "Daily", url=URL)
    evidence = (EvidenceItem(kind="statement", text=name, sources=(daily,)),)
    sentence = Sentence(f"{name} are 13 seats short of a majority, and say so.", "key", evidence)
    reds = PartySeats("reds", name, 40, color="#e3000f", is_inferred=True)
    greens = PartySeats("greens", "Greens", 8, color="#409a3c", is_assumed=True)
    rows = (
        SeatRow("for", "For", 48, (reds, greens)),
        SeatRow("abstains", "Will not oppose", 19, (PartySeats("joint", "Joint List", 19),)),
        SeatRow(
            "undeclared", "Undeclared", 7, (PartySeats("small", "Smalls", 7, color="#ffed00"),)
        ),
        SeatRow("against", "Against", 46, (PartySeats("blues", "Blues", 46, color="#0570c9"),)),
    )
    threshold = Threshold(61, "in_favour", "61 (fewer if some abstain)")
    count = SeatCount(
        f"{name}, 120 seats", "lower", 120, rows, threshold, (plain_note("* Inferred."),)
    )
    sections = (
        Lead((sentence, Sentence("The Greens leave.", "", (), is_assumed=True))),
        count,
        Comparison(count, count),
        Routes(name, (RouteItem((sentence,), count),), (sentence,)),
        Obstacles(name, (Obstacle(sentence),)),
        Chronology("dates", name, (DatedLine(date(2030, 5, 1), "1 May", (sentence,), name),)),
        Passage("notes", name, (sentence,), is_list=True),
        Table(name, [{"party": name, "seats": 40}], {"party": name, "seats": "Seats"}),
        RecordNote((plain_note("The record ends on 1 May."),)),
    )
    return Report("why", name, sections, sources=(daily,))


@given(st.data(), st.integers(4, 700), st.integers(20, 120), st.booleans())
@pytest.mark.costly
def test_a_side_reaches_the_line_exactly_if_it_has_the_seats(
    data: st.DataObject, members: int, width: int, is_negative: bool
) -> None:
    needed = data.draw(st.integers(1, members - 1))
    seats = needed + data.draw(st.integers(-1, 1))
    other = data.draw(st.integers(0, members - seats))
    threshold = Threshold(needed, "against" if is_negative else "in_favour", "")
    favour, against = (other, seats) if is_negative else (seats, other)
    before, after = bar_cells(chamber(favour, against, members, threshold), width)
    near, far = (after[0], before[-1]) if is_negative else (before[-1], after[0])
    glyph = GLYPHS["against" if is_negative else "for"]
    assert len(before + after) == width
    assert (near.text == glyph, far.text == glyph) == (seats >= needed, seats > needed)


@pytest.mark.parametrize("width", [40, 60, 88])
def test_text_keeps_to_its_width_and_colour_adds_no_character(width: int) -> None:
    report = replace(example(), lists_sources=False)
    plain, colored = report.render("text", width), report.render("text", width, color=True)
    assert max(map(len, plain.splitlines())) == width
    assert "\x1b" not in plain
    assert URL in colored
    assert Text.from_ansi(colored).plain.split() == plain.split()


def test_a_brief_names_publishers_and_other_reports_number_their_sources() -> None:
    listed, brief = example().render(), replace(example(), lists_sources=False).render()
    assert ("[1]" in listed, URL in listed) == (True, True)
    assert ("[1]" in brief, brief.endswith("Daily.\n")) == (False, True)


@pytest.mark.parametrize("output_format", ["text", "md", "html"])
def test_what_is_assumed_is_marked(output_format: str) -> None:
    assert "‡ Added by you" in example().render(output_format)
    text = replace(example(), marks="assumed").render(output_format)
    assert all(marked in text for marked in ("Greens‡", "leave.‡", "‡ Assumed"))


@pytest.mark.parametrize("color", [False, True])
def test_a_name_cannot_control_the_terminal(color: bool) -> None:
    text = example("A\x1b[2J\x07\x9b\u202eB").render(color=color)
    assert not re.search("\x1b\\[2J|[\x07\x9b\u202e]", text)


@pytest.mark.parametrize("output_format", ["md", "html"])
@pytest.mark.parametrize("name", ["<img src=x onerror=a()>", '"><img>', "![a](b)", "A | b", "&lt;"])
def test_a_name_is_never_markup(name: str, output_format: str) -> None:
    text = example(name).render(output_format)
    html = MarkdownIt().enable("table").render(text) if output_format == "md" else text
    page = BeautifulSoup(html, "html.parser")
    assert page.select("img") == []
    assert page.select("table")[-1].select_one("td").text == name
    assert len({link["href"] for link in page.select("a")}) == 1


def test_only_a_web_address_becomes_a_link() -> None:
    report = replace(
        example(),
        sources=(
            Citation("daily", "A", url="javascript:alert(1)", via="copy", via_url="javascript:a()"),
        ),
    )
    assert not any("javascript" in report.render(kind) for kind in ("text", "md", "html"))


def test_a_terminal_without_block_characters_gets_ascii(
    monkeypatch: pytest.MonkeyPatch, tmp_path
) -> None:
    with (tmp_path / "out").open("w", encoding="latin-1") as stream:
        monkeypatch.setattr("sys.stdout", stream)
        print_report(example(), "text")
    assert "####" in (tmp_path / "out").read_text(encoding="ascii")


def test_the_published_schema_is_current_and_describes_every_field() -> None:
    schema = report_schema()
    assert (FOLDER / file_name("report")).read_text(encoding="utf-8") == report_schema_text()
    assert [
        (name, key)
        for name, shape in {**schema["$defs"], "Report": schema}.items()
        for key, field in shape["properties"].items()
        if "description" not in field
    ] == []


def test_every_type_of_section_is_valid_json() -> None:
    Draft202012Validator(report_schema()).validate(json.loads(example().render("json")))


def test_an_unknown_format_is_refused() -> None:
    with pytest.raises(UnknownNameError, match="did you mean 'json'"):
        example().render("jsn")


def test_a_data_frame_keeps_booleans_that_csv_spells_out() -> None:
    table = Table("", [{"held": True}, {"held": False}], {})
    assert table.to_frame()["held"].tolist() == [True, False]
    assert table.to_csv().split() == ["held", "true", "false"]
