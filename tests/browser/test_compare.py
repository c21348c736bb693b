"""The page "Compare" selects as `list` does, from a disk; the home page opens with its graphics."""

import csv
import json
import os
import re
from collections import Counter
from collections.abc import Iterator
from datetime import date
from pathlib import Path
from urllib.parse import parse_qs

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect

from formateur.record.catalog.library import RECORD_DATE
from formateur.report.world.query import Query, select

pytestmark = pytest.mark.browser

SITE = Path(__file__).parents[2] / os.environ.get("FORMATEUR_SITE", "build/sample-site")
COMPARED = {"name", "leader", "days_in_office", "margin", "cause", "day", "reported_outcome"}
VIEWS = (
    "table=countries&region=EU&sort=-risk",
    f"table=countries&where=next_election<={RECORD_DATE.year + 1}-06-15&sort=next_election",
    "table=countries&where=caretaker=no&where=families!=green&sort=leader",
    "table=leaders&region=EU&date=2020-01-31&sort=-days_in_office",
    "table=leaders&region=Africa&since=1990&date=2021&where=cause=coup,killed&sort=started",
    "table=cabinets&date=2019-09-05&where=type=minority&sort=margin",
    "table=cabinets&where=lost_vote>=2020&sort=-lost_vote",
    "table=cabinets&where=parties=CDU&where=parties~green&sort=name",
    "table=elections&region=EU&since=2000&where=hung=yes&sort=-days_waited",
    "table=cabinets&since=2015&date=2022&where=type=minority&where=sovereign=yes&sort=margin",
    "table=countries&where=state=minority&where=name=USA,Holland,China&sort=name",
    "table=elections&date=2011-01-01&sort=fragmentation",
    "table=patrons&date=2022-02-08&where=patron=Iran&sort=day",
    "table=pledges&since=2020&where=kind=stays_away&sort=-day",
    "table=ballots&where=present<=100&sort=day",
)


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    page, errors = browser.new_page(), []
    page.on("pageerror", lambda error: errors.append(str(error)))
    yield page
    page.close()
    assert errors == []


def visit(page: Page, address: str) -> None:
    page.goto(f"{SITE.as_uri()}/{address}")


@pytest.mark.parametrize("view", VIEWS)
def test_the_rows_and_the_gaps_are_those_of_the_command(page: Page, view: str) -> None:
    fields = parse_qs(view.replace("date=", "day="))
    where = fields.pop("where", [])
    query = Query.parse(where=where, **{name: value for name, (value,) in fields.items()})
    expected = select(query, date(2999, 1, 1))
    visit(page, f"compare.html#{view}")
    rows = saved_rows(page)
    assert rows
    for name in COMPARED & {*rows[0]}:
        cells = ["" if row[name] is None else str(row[name]) for row in expected.rows]
        assert [row[name] for row in rows] == cells
    gaps = " ".join(page.locator("#gaps summary").all_inner_texts()).split()
    for gap in (
        expected.unjudged,
        expected.missing,
        expected.late,
        expected.interrupted,
        expected.ruled,
    ):
        assert not gap or f"{len(gap):,}" in gaps


def saved_rows(page: Page) -> list[dict[str, str]]:
    with page.expect_download() as download:
        page.click("#csv")
    return [*csv.DictReader(download.value.path().read_text("utf-8-sig").splitlines())]


def test_the_file_and_the_filter_have_the_state_that_the_screen_has(page: Page) -> None:
    visit(page, "compare.html#table=countries&where=type=minority&sort=name")
    rows = saved_rows(page)
    shown = page.locator("#rows td.of-state").all_inner_texts()
    assert [row["state"].replace("election", "election called") for row in rows[:50]] == shown
    supported = {row["name"] for row in rows if row["state"] == "supported minority"}
    assert supported
    for state, is_kept in {"minority": True, "supported minority": True, "majority": False}.items():
        visit(page, f"compare.html#table=countries&where=state={state}")
        expect(page.locator("#count")).to_contain_text(f"is {state}")
        kept = supported & {row["name"] for row in saved_rows(page)}
        assert kept == (supported if is_kept else set()), state


def test_seats_that_are_not_plainly_the_parties_have_a_remark(page: Page) -> None:
    visit(page, "compare.html#table=cabinets&date=2020-02-01&where=name=Spain&sort=seat_share")
    expect(page.locator("#rows td.of-seats")).to_have_text("167/350 (12 of them from outside)")
    expect(page.locator(".chart small")).to_have_text("with outside support")
    visit(page, "compare.html#table=elections&date=2018&where=name=Pakistan")
    expect(page.locator("#rows td.of-largest_seats")).to_have_text("116/342 (provisional)")


def test_it_opens_on_the_waits_with_a_dot_for_each_at_its_time(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    visit(page, "compare.html")
    expect(page.locator(".over-time")).to_be_in_viewport(ratio=1)
    rows = select(Query.parse(table="elections"), date(2999, 1, 1)).rows
    expect(page.locator(".wait")).to_have_count(
        sum(type(row["days_waited"]) is int for row in rows)
    )
    earlier, later = (
        page.locator(f'.wait[title^="{name}"]').bounding_box()
        for name in ("Netherlands 1977: 208", "Belgium 2010: 541")
    )
    assert earlier["x"] < later["x"]
    assert earlier["y"] > later["y"]


def test_several_countries_are_searched_for_with_commas(page: Page) -> None:
    visit(page, "compare.html")
    page.fill("#view [name=q]", "Belgium, holland")
    query = Query.parse(table="elections", where=["name=Belgium,Netherlands"])
    rows = select(query, date(2999, 1, 1)).rows
    expect(page.locator("main")).to_contain_text(f"Belgium, Netherlands: {len(rows)} elections")


@pytest.mark.parametrize(
    ("search", "title"),
    [("Netherlands", "Netherlands"), ("holland", "Netherlands"), ("Ireland", "Ireland")],
)
def test_one_country_has_its_name_its_own_notes_and_a_bar_for_each_wait(
    page: Page, search: str, title: str
) -> None:
    visit(page, "compare.html")
    page.fill("#view [name=q]", search)
    page.locator(".export summary").click()
    expect(page.get_by_label("Title", exact=True)).to_have_value(re.compile(f"^{title}: "))
    assert not re.search("world|polit|row", page.get_by_label("Alt text").input_value())
    query = Query.parse(table="elections", where=[f"name={title}"], sort="election")
    waits = [row["days_waited"] for row in select(query, date(2999, 1, 1)).rows]
    expect(page.locator(".chart b")).to_have_text([*map(str, waits)])
    widths = [bar.bounding_box()["width"] for bar in page.locator(".chart i").all()]
    scale = max(widths) / max(waits)
    assert widths == pytest.approx([days * scale for days in waits], abs=1)


def test_a_decade_with_few_elections_has_no_median(page: Page) -> None:
    visit(page, "compare.html#table=elections&where=name=Hungary,Czechia")
    expect(page.locator(".wait").first).to_be_visible()
    decades = Counter(
        json.loads(dot.get_attribute("data-row"))["date"][:3] for dot in page.locator(".wait").all()
    )
    large = sum(number >= 5 for number in decades.values())
    assert 0 < large < len(decades)
    expect(page.locator(".median")).to_have_count(large)


def test_a_dozen_named_columns_come_first_and_a_phone_shows_the_sorted_one(page: Page) -> None:
    page.set_viewport_size({"width": 390, "height": 844})
    visit(page, "compare.html#table=countries&sort=margin")
    expect(page.locator("[name=sort] > option")).to_have_count(12)
    expect(page.locator("[name=sort] [label=More] [value=eu]")).to_have_text("EU member")
    head = page.locator("#rows [aria-sort]")
    expect(head).to_have_text("Seats to spare")
    page.evaluate("scrollBy(0, document.querySelector('#rows').getBoundingClientRect().top - 100)")
    expect(head).to_be_in_viewport(ratio=0.99)


def test_an_address_without_a_table_is_of_the_opening_one(page: Page) -> None:
    visit(page, "compare.html#region=EU&where=hung=yes")
    expect(page.locator("#count")).to_contain_text("elections")


@pytest.mark.parametrize(
    "view", ["table=countries&where=far_right=yes", "table=cabinets&sort=populist"]
)
def test_a_site_says_why_it_lacks_the_classes_and_shows_no_empty_list(
    page: Page, view: str
) -> None:
    visit(page, f"compare.html#{view}")
    expect(page.locator("#problem")).to_contain_text("may not be passed on")
    expect(page.locator("#result")).to_be_hidden()


def test_the_address_keeps_what_the_controls_have_set(page: Page) -> None:
    visit(page, "compare.html")
    page.get_by_role("button", name="Countries").click()
    expect(page.locator("#count")).to_contain_text("polities")
    page.fill("[name=date]", "2025-01-01")  # which only the cabinets have
    expect(page.locator("#count")).to_contain_text("cabinets")
    page.select_option("[name=region]", "EU")
    page.select_option("[name=column]", "name")
    page.fill("[name=value]", "France,Portugal")
    page.click("text=Add filter")
    page.click("#rows button[value=seats]")
    page.reload()
    expect(page.locator(".chart b")).to_have_text(["210", "80"])
    page.fill("#view [name=q]", "luis")
    expect(page.locator("#rows tbody a")).to_have_text(["Portugal"])
    page.go_back()
    expect(page.locator("#rows tbody a")).to_have_count(2)


@pytest.mark.parametrize(
    ("view", "nearest"),
    [
        ("table=cabinet", "cabinets"),
        ("table=countries&sort=margn", "margin"),
        ("table=countries&where=type=minorty", "minority"),
        ("region=Eurpe", "Europe"),
    ],
)
def test_a_wrong_address_gets_the_nearest_and_no_rows(page: Page, view: str, nearest: str) -> None:
    visit(page, f"compare.html#{view}")
    expect(page.locator("#problem")).to_contain_text(f"The nearest: {nearest}")
    expect(page.locator("#rows")).to_be_hidden()


@pytest.mark.parametrize("width", [1280, 390])
def test_both_pages_fit_and_the_graphics_are_on_the_first_screen(page: Page, width: int) -> None:
    page.set_viewport_size({"width": width, "height": 800})
    visit(page, "index.html")
    for graphic in (".world", ".waiting .seat-bar"):
        expect(page.locator(graphic).first).to_be_in_viewport(ratio=1)
    visit(page, f"compare.html#{VIEWS[5]}")
    expect(page.locator("#rows")).to_be_visible()
    assert page.evaluate("document.documentElement.scrollWidth") == width
    assert Axe().run(page).response["violations"] == []
