"""Whatever is changed after a preview, “Keep it” saves the new value or previews it."""

import re
from collections.abc import Iterator
from pathlib import Path
from shutil import rmtree
from typing import Any
from urllib.parse import urlencode

import pytest
from playwright.sync_api import Browser, Locator, Page, Route, expect
from server_load import running

from helpers.filled_forms import ALL_FORMS, SOURCE, TODAY, example_of
from helpers.samples import sampled

pytestmark = [pytest.mark.browser, pytest.mark.past_record]
FORM = "#server-add .server-form"
SENT_VALUES = "(form, name) => new FormData(form).getAll(name)"
READ_ANSWER = f"""([html, name]) => {{
    const answer = new DOMParser().parseFromString(html, "text/html");
    const boxes = answer.querySelectorAll("#server-saved, #server-changed, #event-error, #server-doubt");
    const values = new FormData(answer.querySelector("{FORM}")).getAll(name);
    return {{ boxes: [...boxes].map(box => box.id), values }};
}}"""
CONTROLS = f"{FORM} :is(input:not([type=hidden]), select)"
TEXTS = {"date": "2025-12-19", "text": "Bo Probe"}
OTHER_SOURCE = "https://example.org/other"
SENTENCE = {"event": "2 seats go from Smer to PS", "source": SOURCE, "day": TODAY}


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("home")


@pytest.fixture(scope="module")
def site(home: Path) -> Iterator[str]:
    with running(home) as address:
        yield address


@pytest.fixture
def page(browser: Browser, site: str, home: Path) -> Iterator[Page]:
    forget(home)
    with browser.new_page(base_url=site) as page:
        page.set_default_timeout(120_000)
        yield page


def forget(home: Path) -> None:
    for folder in ("records", "history"):
        rmtree(home / folder, ignore_errors=True)


def saved(home: Path) -> str:
    return "".join(path.read_text("utf-8") for path in home.glob("records/*.yaml"))


def keep(page: Page, name: str) -> dict[str, Any]:
    """Press the button, and read the answer with what its form has under a ``name``.

    The browser stays on its page, which halves the time.
    """
    answers = []

    def stay(route: Route) -> None:
        answers.append(route.fetch(timeout=120_000).text())
        route.fulfill(status=204)

    page.route("**/keep", stay, times=1)
    with page.expect_response("**/keep"):
        page.get_by_role("button", name="Keep it").click(no_wait_after=True)
    return page.evaluate(READ_ANSWER, [answers[0], name])


def change(control: Locator) -> str | None:
    """Give a ``control`` another value, and return that; None for a box that is unticked now."""
    kind, value, others = control.evaluate("""control => {
        for (let fold = control; fold = fold.parentElement.closest("details"); ) fold.open = true;
        const options = [...(control.options ?? [])].map(option => option.value);
        return [control.type, control.value, options.filter(other => other && other !== control.value)];
    }""")
    if kind == "checkbox":
        control.click()
        return value if control.is_checked() else None
    if kind == "select-one":
        return control.select_option(others[0] if others else "")[0]
    new = str(int(value or 0) + 1) if kind == "number" else TEXTS[kind]
    control.fill(OTHER_SOURCE if control.get_attribute("name") == "source" else new)
    return control.input_value()


def assert_no_change_is_lost(page: Page, home: Path, address: str) -> None:
    page.goto(address)
    if not page.locator("#server-effect").count():  # an example without values only opens its form
        with page.expect_navigation():
            page.get_by_role("button", name="See the effect").click()
    form = page.locator(FORM).first
    names = page.locator(CONTROLS).evaluate_all("all => all.map(control => control.name)")
    assert {"source", "day"} <= {*names}
    for name in dict.fromkeys(names):
        before = form.evaluate(SENT_VALUES, name)
        value = change(page.locator(CONTROLS).nth(names.index(name)))
        on_screen = form.evaluate(SENT_VALUES, name)
        # There may be no other choice, and the browser itself refuses some.
        if on_screen != before and form.evaluate("form => form.checkValidity()"):
            answer = keep(page, name)
            if answer["boxes"] == ["server-saved"]:
                assert name in ("source", "ends"), name  # no preview depends on these
                assert value in saved(home)
                forget(home)
            else:
                assert (saved(home), len(answer["boxes"])) == ("", 1), name
                assert {*answer["values"], ""} == {*on_screen, ""}, name
        form.evaluate("form => form.reset()")
    assert keep(page, "day")["boxes"] == ["server-saved"]


@pytest.mark.parametrize("form", sampled(ALL_FORMS, quick=["election", "seats", "event.incident"]))
def test_each_field_of_a_form_is_saved_or_previewed_again(
    page: Page, home: Path, form: str
) -> None:
    example = example_of(form)
    address = f"{example.place}-{example.day}.html?{urlencode(example.query, doseq=True)}"
    assert_no_change_is_lost(page, home, address)


def test_so_is_a_sentence(page: Page, home: Path) -> None:
    assert_no_change_is_lost(page, home, f"slovakia.html?{urlencode(SENTENCE)}")


def test_a_double_click_saves_once_and_the_next_entry_is_at_hand(page: Page, home: Path) -> None:
    page.goto(f"slovakia.html?{urlencode(SENTENCE)}")
    page.get_by_role("button", name="Keep it").dblclick(delay=80)
    expect(page.locator("#server-saved")).to_contain_text("2 seats")
    expect(page.locator("#server-saved")).to_be_in_viewport()
    assert saved(home).count("entered:") == 1
    page.wait_for_load_state()  # before its scripts have run, the link leaves a fragment
    page.get_by_role("link", name="Enter the next event").click()
    expect(page.get_by_label("What happened, in one sentence")).to_be_in_viewport()
    expect(page.locator("#server-edit")).to_be_focused()
    expect(page).to_have_url(re.compile(r"slovakia\.html$"))  # a bookmark does not say "Saved"
