"""An editor pastes or uploads a result, with scripts turned off. All figures are invented."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import Browser, Page, expect
from server_load import running

from helpers.workbooks import workbook

pytestmark = [pytest.mark.browser, pytest.mark.past_record]
SOURCE, DAY = "https://example.org/count", "2025-12-14"
TABLE = """Count at midnight
Party;Votes;Won;Ahead
Freedom Party of Austria - FPÖ;1.900.000;60;10
ÖVP;1.500.000;50;5
Reds;1.200.000;40;5
Lizard League - LL;90.000;3;10
Beer Party;900;0;0
Total;4.690.900;153;30
"""


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("home")


@pytest.fixture(scope="module")
def site(home: Path) -> Iterator[str]:
    with running(home) as address:
        yield address


def press(page: Page, name: str) -> None:
    with page.expect_navigation():
        page.get_by_role("button", name=name).or_(page.get_by_role("link", name=name)).click()


def test_an_uploaded_count_is_confirmed_completed_and_kept(
    browser: Browser, site: str, home: Path
) -> None:
    with browser.new_page(java_script_enabled=False) as page:
        page.goto(f"{site}austria.html?form=election", timeout=60_000)
        press(page, "Paste a table of results")
        file = {"name": "count.csv", "mimeType": "text/csv", "buffer": TABLE.encode("cp1252")}
        page.get_by_label("Or choose a file").set_input_files(file)
        press(page, "Read the table")
        expect(page.locator("#result-total")).to_contain_text("153 seats, and the chamber has 183")
        assert page.locator(".server-doubted label").all_inner_texts() == [
            "Reds",
            "Lizard League - LL",
        ]

        page.get_by_label("Reds", exact=True).select_option("spo")
        page.get_by_label("Where you read it").fill(SOURCE)
        page.get_by_label("Day of the election").fill(DAY)
        page.get_by_label("Their seats are under").select_option(label="Ahead")
        press(page, "See the effect")  # other seats than were shown have to be seen first
        expect(page.locator("#result-total")).to_contain_text("30 seats")
        expect(page.get_by_label("Reds", exact=True)).to_have_value("spo")
        page.get_by_label("Their seats are under").select_option(label="Won")
        press(page, "Read it again")
        press(page, "See the effect")

        expect(page.locator("#event-error")).to_contain_text("Are the other 30 not yet called")
        press(page, "30 seats are not yet called")
        page.get_by_label("The result is provisional").check()
        press(page, "See the effect")
        assert page.locator("#server-add .server-wrong").all_inner_texts() == []
        press(page, "Keep it")
    record = (home / "records" / "austria.yaml").read_text("utf-8")
    seats = (
        "seats: {fpo: 60, ovp: 50, spo: 40, lizard_league: 3}, not_called: 30, provisional: true"
    )
    assert seats in record
    assert "Reds,spo" in (home / "party-names" / "austria.csv").read_text("utf-8")


def test_a_refused_table_stays_and_the_page_fits_a_phone(browser: Browser, site: str) -> None:
    with browser.new_page(viewport={"width": 360, "height": 740}) as page:
        page.goto(f"{site}result.html?page=australia", timeout=60_000)
        votes = "Party\tVotes\nLabor\t5,100,000\nLiberal\t4,200,000"
        page.get_by_label("Paste the table").fill(votes)
        press(page, "Read the table")
        expect(page.get_by_role("alert")).to_contain_text("has votes, but no seats")
        expect(page.get_by_label("Paste the table")).to_have_value(votes)

        page.get_by_label("Paste the table").fill("Labor 80\nLiberal 60\nIndependents 10")
        press(page, "Read the table")
        expect(page.locator("#result-total")).to_contain_text("150 seats, the whole chamber")
        assert Axe().run(page, context="#answer").violations_count == 0
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")


def test_a_sentence_that_lacks_seats_leads_to_its_answers(browser: Browser, site: str) -> None:
    with browser.new_page() as page:
        sentence = "Election: Labor 70, Liberal 50"
        page.goto(
            f"{site}australia.html?event={sentence}&source={SOURCE}&day={DAY}", timeout=60_000
        )
        press(page, "30 seats are vacant")
        expect(page.locator("#server-effect")).to_contain_text("Labor 70, Liberals 50")
        expect(page.get_by_role("spinbutton", name="Labor", exact=True)).to_have_value("70")


def test_open_rows_are_asked_for_and_columns_and_lists_chosen(browser: Browser, site: str) -> None:
    rows = ["A,PiS,200,0", "A,Dawn,260,0", "B,PiS,260,5", "B,Dawn,200,5"]
    with browser.new_page(java_script_enabled=False) as page:
        page.goto(f"{site}result.html?page=poland", timeout=60_000)
        page.get_by_label("Paste the table").fill("\n".join(["Case,Party,Seats,Extra", *rows]))
        for _ in range(2):  # pressing on is no answer
            press(page, "Read the table")
            expect(page.get_by_role("alert")).to_contain_text("“Case” is “B”, with PiS 260")
            expect(page.get_by_role("button", name="See the effect")).to_have_count(0)
        page.get_by_label("Rows that count").select_option(label="Case: B")
        page.get_by_label("Add the seats under").select_option(label="Extra")
        press(page, "Read the table")
        expect(page.locator("#result-total")).to_contain_text("470 seats")

        page.get_by_label("Add the seats under").select_option("")
        press(page, "Read it again")
        page.get_by_label("Dawn", exact=True).select_option("Third Way (new)")
        page.get_by_label("Where you read it").fill(SOURCE)
        page.get_by_label("Day of the election").fill(DAY)
        press(page, "See the effect")
        expect(page.locator("#server-effect")).to_contain_text("Third Way 200")


def upload(page: Page, site: str, content: bytes) -> None:
    page.goto(f"{site}result.html?page=austria", timeout=60_000)
    file = {"name": "count", "mimeType": "application/octet-stream", "buffer": content}
    page.get_by_label("Or choose a file").set_input_files(file)
    press(page, "Read the table")


def test_a_sheet_and_then_a_column_are_asked_for(browser: Browser, site: str) -> None:
    old = {"A1": "FPÖ", "B1": 100, "A2": "ÖVP", "B2": 83}
    new = {"A1": "Party", "B1": "Then", "C1": "Now", "A2": "FPÖ", "B2": 90, "C2": 40}
    with browser.new_page(java_script_enabled=False) as page:
        upload(page, site, workbook(old, new | {"A3": "ÖVP", "B3": 93, "C3": 30}))
        page.get_by_label("“S2”").check()
        for _ in range(2):  # no column is chosen beforehand
            press(page, "Read the table")
            expect(page.get_by_role("alert")).to_contain_text("“Now”, with FPÖ 40")
        page.get_by_label("Their seats are under").select_option(label="Now")
        press(page, "Read the table")
        expect(page.locator("#result-total")).to_contain_text("70 seats")


def test_a_spelling_and_then_a_block_are_asked_for(browser: Browser, site: str) -> None:
    table = "Party,Seats\nFPÖ,100\nÖVP,83\n\nParty,Seats\nFPÖ,40\nÖVP,30\nBürgerliste,5"
    with browser.new_page(viewport={"width": 360, "height": 740}) as page:
        upload(page, site, table.encode("mac-roman"))
        assert Axe().run(page, context="#answer").violations_count == 0
        assert page.evaluate("document.documentElement.scrollWidth <= innerWidth")
        page.get_by_label("Bürgerliste").check()
        press(page, "Read the table")
        page.get_by_label("Block 2").check()
        press(page, "Read the table")
        names = page.locator(".server-matches label").all_inner_texts()
        assert names == ["FPÖ", "ÖVP", "Bürgerliste"]
