"""A report beside the record, in every form."""

import json
import re
from dataclasses import replace
from datetime import date
from html import unescape

import formateur as fm
from formateur.news.article import Article
from formateur.news.figures import FigureStatus
from formateur.news.reading import Reading, read_article
from formateur.storage.files import load_period
from formateur.web.views.report_page import report_page

GERMANY, DAY = load_period("germany-2025"), date(2025, 5, 6)
TEXT = "Merz was elected with 352 votes in the 630-seat Bundestag, and named 17 ministers."


def read(text: str, formation: fm.Formation = GERMANY) -> Reading:
    return read_article(Article(text), period=formation, day=DAY)


def test_both_ballots_of_the_day_are_given_in_full() -> None:
    reading = read(TEXT)
    _, second = reading.ballots
    rows = reading.report.table("counts").rows
    counts = {row["kind"]: row["value"] for row in rows if row["ballot"] == second.title}
    assert counts == {
        "in_favour": 325,
        "against": 289,
        "abstaining": 1,
        "invalid": 3,
        "needed": 316,
        "chamber_size": 630,
    }
    assert rows[0]["value"] == 310
    assert second.outcome.sources


def test_every_form_shows_the_same_ballot_and_figures() -> None:
    reading = read(TEXT)
    sections = json.loads(reading.report.render("json"))["sections"]
    (rows,) = (section["rows"] for section in sections if section.get("topic") == "figures")
    assert [(row["text"], row["status"], row["value"]) for row in rows] == [
        ("352", "differs", 325),
        ("630", "same value", 630),
        ("17", "not on record", None),
    ]
    forms = [reading.report.render(form, 4000) for form in ("text", "md")]
    for output in (*forms, unescape(report_page(reading, in_site=True))):
        shown = output.lower()
        assert shown.index("289") < shown.index(rows[0]["meaning"].lower())
        assert "seats in the bundestag" in shown
        assert "not on record" in shown


def test_swapped_counts_are_not_called_right() -> None:
    reading = read("Merz was elected: 289 voted for Merz, and 325 against.")
    assert [row.fact.kind for row in reading.figures] == ["against", "in_favour"]
    assert "not claims" in reading.summary
    assert not re.search("confirm|correct|holds|agrees|✓", reading.report.render("text"))


def test_a_ballot_that_is_not_on_record_is_said_first_and_nothing_differs() -> None:
    eve = date(2025, 5, 5)
    entries = tuple(entry for entry in GERMANY.entries if entry.day <= eve)
    header = GERMANY.header.model_copy(update={"as_of": eve, "until": None})
    reading = read(TEXT.replace("352", "325"), replace(GERMANY, entries=entries, header=header))
    assert reading.headline.startswith("Nothing is on record yet for 6 May 2025")
    assert [row.status for row in reading.figures] == [
        FigureStatus.NOT_ON_RECORD,
        FigureStatus.SAME_VALUE,
        FigureStatus.NOT_ON_RECORD,
    ]


def test_nothing_of_a_report_is_markup_or_drives_the_terminal() -> None:
    attack = "<img src=x> 352 \x1b[2J⟦1⟧ [a](b) |"
    article = Article(f"Merz {attack} votes.", attack, attack, DAY, "javascript:alert(1)")
    reading = read_article(article, period=GERMANY)
    html = report_page(reading, in_site=True)
    assert "&lt;img src=x&gt; <mark>352</mark>" in html
    assert "<img" not in html
    assert "javascript:" not in html
    assert not re.search(r"(?<!\\)(<img|\[a\])", reading.report.render("md"))
    assert "\x1b" not in reading.report.render("text")
    assert "352 [2J1 [a]" in reading.report.render("text", 4000)


def test_a_report_on_a_formation_that_is_named_may_be_later_than_its_last_event() -> None:
    iraq = load_period("iraq-2021")
    day = date(iraq.ends.year + 1, 1, 5)
    article = Article("The KDP said it would boycott the election of a president.")
    assert read_article(article, period=iraq, day=day).situation.day == day
