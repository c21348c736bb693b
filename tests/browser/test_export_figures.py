"""Exporting figures from the site that `make browser` writes: as pictures, tables, citations and embeds."""

import csv
from collections.abc import Iterator
from io import BytesIO
from pathlib import Path
from subprocess import check_output
from xml.etree.ElementTree import fromstring

import pytest
from axe_playwright_python.sync_playwright import Axe
from PIL import Image, ImageChops, ImageStat
from playwright.sync_api import Browser, FrameLocator, Locator, Page, expect
from resvg_py import svg_to_bytes

import formateur as fm
from formateur.record.catalog.library import RECORD_DATE
from formateur.web.render import FONT, STATIC
from formateur.web.server.guards.security import POLICY
from formateur.web.views.polity_page import PolityPage

pytestmark = pytest.mark.browser

SITE = Path(__file__).parents[2] / "build/sample-site"
HOST, NEWS = "https://site.test/", "https://news.test/"
SCENARIO = "iraq-2022-02-06.html#set=siyada:attends"
ASSUMPTION = "An assumption, not the record. Siyada: Attend."
POLL = "germany-poll.html#seats=spd:315,fdp:189,volt:126:Volt"
SHARES = POLL.replace("#", "?if=SPD+50%25,+FDP+30%25,+Volt+20%25#")
STRICT = {"Content-Security-Policy": "; ".join(rule for rule in POLICY if "ancestors" not in rule)}


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    context, errors = browser.new_context(permissions=["clipboard-read", "clipboard-write"]), []
    context.route(
        f"{HOST}*",
        lambda route: route.fulfill(
            path=SITE / route.request.url.removeprefix(HOST).split("?")[0], headers=STRICT
        ),
    )
    page = context.new_page()
    page.on("pageerror", lambda error: errors.append(str(error)))
    page.on("console", lambda line: errors.append(line.text) if line.type == "error" else None)
    yield page
    context.close()
    assert errors == []


def visit(page: Page, address: str) -> None:
    page.goto(HOST + address)


def press(page: Page, figure: str, name: str) -> Locator:
    line = page.locator(f"figure#{figure} + .export")
    if view := line.evaluate("line => line.closest('.other-view')?.id"):
        page.locator(f".contents a[href='#{view}']").click()
    if line.get_attribute("open") is None:
        line.locator("summary").click()
    line.get_by_role("button", name=name).click()
    return line


def saved(page: Page, figure: str, form: str) -> bytes:
    page.wait_for_timeout(110)  # Chromium drops a page's eleventh download within a second
    with page.expect_download() as download:
        press(page, figure, form)
    return download.value.path().read_bytes()


def rows(page: Page, figure: str) -> list[dict[str, str]]:
    return list(csv.DictReader(saved(page, figure, "CSV").decode("utf-8-sig").splitlines()))


def text_of(svg: bytes) -> str:
    return " ".join(text.text or "" for text in fromstring(svg).findall(".//{*}text"))  # noqa: S314


def embedded(page: Page, address: str, figure: str, style: str = "") -> FrameLocator:
    visit(page, address)
    line = press(page, figure, "Embed").locator("samp").inner_text()
    article = f"<style>@font-face {{ font-family: Own; src: url(own) }} body {{ {style} }}</style><p>News</p>{line}"
    page.route(
        NEWS, lambda route: route.fulfill(body=article, content_type="text/html; charset=utf-8")
    )
    page.route(f"{NEWS}own", lambda route: route.fulfill(path=STATIC / FONT))
    page.goto(NEWS)
    return page.frame_locator("iframe")


@pytest.mark.parametrize(
    ("name", "figure", "expected"),
    [
        ("index", "map", "Minority"),
        ("formations", "formations", "1,045"),
        ("since-1945", "by-decade", "ParlGov"),
        ("law-iraq-2005", "steps", "How Iraq forms a government"),
        ("reading", "evenings", "Iraq, 7 February 2022"),
        ("germany", "governments", "Merkel"),
        ("germany", "forecast-trend", "CDU/CSU"),
        ("compare", "chart", "Northern Ireland 2017"),
    ],
)
def test_another_program_draws_the_svg_as_the_browser_does(
    page: Page, name: str, figure: str, expected: str
) -> None:
    visit(page, f"{name}.html")
    assert page.locator("figure").count() == page.locator(".export").count()
    assert len(rows(page, figure)) > 3
    svg, ours = saved(page, figure, "SVG"), Image.open(BytesIO(saved(page, figure, "PNG")))
    assert expected in text_of(svg)
    # Where there is no Arial, both must take the same font in its place.
    font = check_output(["fc-match", "-f", "%{family[0]}", "Arial"], encoding="utf-8")  # noqa: S607
    theirs = Image.open(BytesIO(svg_to_bytes(svg_string=svg.decode(), sans_serif_family=font)))
    difference = ImageChops.difference(ours.convert("L").reduce(16), theirs.convert("L").reduce(8))
    assert ImageStat.Stat(difference).mean[0] < 2


# Return the smallest type of an SVG in its own units, and the texts that leave it or cover each other.
MEASURE = """svg => {
  const holder = document.body.appendChild(document.createElement("div"));
  const own = holder.attachShadow({ mode: "open" });  // with ids of its own
  own.innerHTML = svg;
  const root = own.firstChild, paper = root.getBoundingClientRect(), texts = [...root.querySelectorAll("text")];
  const sizeOf = text => text.getAttribute("font-size") * Math.hypot(text.getScreenCTM().a, text.getScreenCTM().b);
  const boxes = texts.map(text => text.getBoundingClientRect());
  const covers = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2
    && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > Math.min(a.height, b.height) / 2;
  const straight = boxes.filter((_, index) => !texts[index].querySelector("textPath"));
  const isFaulty = box => box.left < paper.left - 1 || box.right > paper.right + 1 || box.bottom > paper.bottom + 1
    || straight.includes(box) && straight.some(other => other !== box && covers(box, other));
  const faults = texts.filter((_, index) => isFaulty(boxes[index])).map(text => text.textContent);
  const smallest = Math.min(...texts.map(sizeOf));
  holder.remove();
  return { smallest, faults };
}"""
# In pixels of the screen, of which three quarters are points.
SMALLEST_TYPE = {"desktop": 11, "phone": 11, "page": 7 / 0.75, "column": 7 / 0.75}
WITH_FIGURES = (
    *("index", "compare", "since-1945", "track-record", "law-iraq-2005", "reading"),
    *("germany", "denmark", "iraq-2022-02-07", "iraq-2021", "israel-2020"),
)
UNFOLD = """() => {
  for (const view of document.querySelectorAll(".other-view")) view.classList.remove("other-view");
  for (const fold of document.querySelectorAll("details:has(figure)")) fold.open = true;
}"""


@pytest.mark.parametrize("name", WITH_FIGURES)
def test_every_figure_is_legible_at_every_size(page: Page, name: str) -> None:
    visit(page, f"{name}.html")
    page.evaluate(UNFOLD)
    figures = page.locator("figure:visible:not(:has(~ #builder))")  # that one is drawn anew
    expect(figures.first).to_be_visible()
    for figure in [item.get_attribute("id") for item in figures.all()]:
        form = press(page, figure, "Cite")
        subtitle = form.get_by_label("Subtitle").input_value()
        assert len(form.get_by_label("Alt text").input_value()) > len(subtitle) + 40, figure
        expect(form.get_by_alt_text("Preview")).to_have_js_property("naturalWidth", 600)
        for size, smallest in SMALLEST_TYPE.items():
            form.get_by_label("Size").select_option(size)
            measured = page.evaluate(MEASURE, saved(page, figure, "SVG").decode())
            assert measured["faults"] == [], (figure, size)
            assert measured["smallest"] > smallest - 0.05, (figure, size)


def test_a_picture_is_the_same_on_any_screen_and_in_any_theme(page: Page) -> None:
    pictures = []
    for width, theme in ((1360, "light"), (390, "dark")):
        page.set_viewport_size({"width": width, "height": 800})
        page.emulate_media(color_scheme=theme)
        visit(page, "germany.html")
        pictures.append(saved(page, "forecast-trend", "SVG"))
    assert pictures[0] == pictures[1]


def test_a_traced_figure_obeys_every_field(page: Page) -> None:
    visit(page, "germany.html")
    form = press(page, "forecast-trend", "Cite")
    assert "Greens" in text_of(saved(page, "forecast-trend", "SVG"))
    form.get_by_label("Subtitle").fill("My subtitle")
    form.get_by_label("Alt text").fill("My description")
    form.get_by_label("Size").select_option(label="Print, 85 mm")
    form.get_by_label("Legend").uncheck()
    form.get_by_label("Black and white").check()
    svg = saved(page, "forecast-trend", "SVG")
    root = fromstring(svg)  # noqa: S314
    assert (root.get("width"), root.findtext("{*}desc")) == ("85mm", "My description")
    assert ("My subtitle" in text_of(svg), "Greens" in text_of(svg)) == (True, False)
    colors = {item.get(key, "") for item in root.iter() for key in ("fill", "stroke")}
    assert all(color[1:3] == color[3:5] == color[5:] for color in colors if color.startswith("#"))
    picture = Image.open(BytesIO(saved(page, "forecast-trend", "PNG")))
    assert (picture.width, round(picture.info["dpi"][0])) == (1004, 300)


def exports(page: Page, figure: str) -> list[str]:
    """Return the text of a figure as a picture, as a citation, and as the last row of a table."""
    citation = press(page, figure, "Cite").locator("samp").inner_text()
    texts = text_of(saved(page, figure, "SVG")), citation, " ".join(rows(page, figure)[-1].values())
    return [" ".join(text.split()) for text in texts]


def test_an_assumption_says_so_in_every_form(page: Page) -> None:
    visit(page, SCENARIO)
    picture, citation, row = exports(page, "seats")
    assert f"Record of {RECORD_DATE}." in citation
    for text in (picture, citation):
        assert all(part in text for part in ("169 of", "Iraq, 6 February 2022", "CC BY 4.0"))
    for text in (picture, citation, row):
        assert ASSUMPTION in text
        assert "Source: Formateur, from" in text
    assert HOST + SCENARIO.replace("#", "#vote=president&") in page.evaluate(
        "navigator.clipboard.readText()"
    )
    siyada = next(row for row in rows(page, "seats") if row["name"] == "Siyada")
    assert [siyada[key] for key in ("seats", "position", "is assumed")] == ["51", "Attend", "true"]
    expect(press(page, "seats", "Copy the picture")).to_contain_text("is copied")
    assert page.evaluate("navigator.clipboard.read().then(items => items[0].types)") == [
        "image/png"
    ]
    assert Axe().run(page, context=".export").response["violations"] == []


@pytest.mark.parametrize(
    ("address", "figure", "is_assumed"),
    [
        ("germany.html", "seats", False),
        ("germany.html", "governments", False),
        ("germany.html#set=spd:against", "thresholds", False),
        ("germany.html#beside=spd:against", "scenarios", True),
        (POLL, "seats", True),
    ],
)
def test_every_form_has_the_source_line_and_only_an_assumption_is_marked(
    page: Page, address: str, figure: str, *, is_assumed: bool
) -> None:
    visit(page, address)
    for text in exports(page, figure):
        assert "Source: Formateur" in text
        assert ("An assumption, not the record." in text) == is_assumed


def test_any_figure_takes_a_title_and_names_only_its_first_sources(page: Page) -> None:
    visit(page, "germany.html")
    citation = press(page, "governments", "Cite").locator("samp").inner_text()
    last = page.locator("#governments .further-sources .publisher").last.inner_text()
    page.get_by_label("Title", exact=True).fill("Who <ruled>")
    picture = text_of(saved(page, "governments", "SVG"))
    assert "Who <ruled>" in picture
    assert (last in citation, last in picture) == (True, False)


def test_a_page_of_a_typed_scenario_marks_every_figure(page: Page, tmp_path: Path) -> None:
    scenario = PolityPage(fm.load("Germany").on("2025-11-01"), ["SPD leaves the cabinet"])
    (tmp_path / "page.html").write_text(scenario.html(), encoding="utf-8")
    page.goto((tmp_path / "page.html").as_uri())
    for figure in ("seats", "chambers"):
        for text in exports(page, figure):
            assert "An assumption, not the record. The SPD leaves the cabinet" in text


def test_a_poll_is_embedded_with_its_seats(page: Page) -> None:
    frame = embedded(page, POLL, "seats")
    expect(frame.locator(".key li:visible .n")).to_have_text(["315", "189", "126"])
    expect(frame.locator(".assumption")).to_contain_text("An assumption, not the record.")
    expect(frame.locator(".source:visible")).to_contain_text("Source: Formateur")


@pytest.mark.parametrize(
    ("address", "figure", "ending", "words"),
    [
        (
            "germany.html#set=spd:against,afd:supports",
            "seats",
            "coalition-assumed-cdu-csu-afd",
            "Scenario. In the cabinet: CDU/CSU. Outside support: AfD.",
        ),
        (SHARES, "seats", "poll-assumed-spd-50-fdp-30-volt-20", "SPD 50%, FDP 30%, Volt 20%"),
        (f"{SHARES}&set=fdp:cabinet", "seats", "poll-coalition-assumed-fdp", "The poll: SPD 50%"),
        (
            f"{SHARES}&beside=fdp:cabinet",
            "scenarios",
            "pair-assumed-spd-50-fdp-30-volt-20",
            "Volt 126",
        ),
        ("germany.html#beside=spd:against", "scenarios", "assumed-cdu-csu-spd", "CDU/CSU 208"),
        (SCENARIO, "seats", "president-assumed-siyada", "Siyada: Attend."),
    ],
)
def test_a_saved_picture_names_its_parties_and_its_poll(
    page: Page, address: str, figure: str, ending: str, words: str
) -> None:
    visit(page, address)
    with page.expect_download() as download:
        press(page, figure, "SVG")
    assert download.value.suggested_filename.endswith(f"-{ending}.svg")
    assert words in " ".join(text_of(download.value.path().read_bytes()).split())


def test_every_row_of_an_embed_has_its_position(page: Page) -> None:
    frame = embedded(page, "germany.html#vote=censure&set=spd:74-against:46-for", "seats")
    expect(frame.locator("[data-party=spd] .chosen:visible")).to_have_text("74 against, 46 for")
    assert all(frame.locator("#ballot li:visible .chosen").all_inner_texts())


def test_a_forecast_is_embedded_with_its_source_line(page: Page) -> None:
    frame = embedded(page, "germany.html", "forecast-majorities")
    expect(frame.locator("figure:visible")).to_have_id("forecast-majorities")
    expect(frame.locator(".source:visible")).to_contain_text("Source: ")


def test_a_table_has_nothing_later_than_its_day(page: Page) -> None:
    visit(page, "formations.html#date=2022-02-06&q=iraq 202")
    assert [(row["label"], row["value"]) for row in rows(page, "formations")] == [
        ("Iraq 2021", "119")
    ]


def test_a_name_is_neither_markup_nor_formula(page: Page) -> None:
    visit(page, 'germany-poll.html#seats=a:630:=A"<b>')
    assert rows(page, "seats")[0]["name"] == "'=A\"<b>"
    assert '=A"<b>' in text_of(saved(page, "seats", "SVG"))


def test_a_single_file_has_all_but_the_embed_and_never_tells_where_it_lies(
    page: Page, tmp_path: Path
) -> None:
    file = tmp_path / "page.html"
    file.write_text(PolityPage(fm.load("Denmark").on("1975-06-01")).html(), encoding="utf-8")
    page.goto(file.as_uri())
    assert saved(page, "seats", "PNG").startswith(b"\x89PNG")
    line = press(page, "seats", "Cite")
    assert line.locator("samp").inner_text().endswith("CC BY 4.0.")
    assert not {"Embed", "Link"} & {*line.get_by_role("button").all_inner_texts()}
    assert "Governments since 1945" in text_of(saved(page, "governments", "SVG"))


@pytest.mark.parametrize(
    ("width", "system", "ink", "paper", "green"),
    [
        (320, "dark", "rgb(51, 48, 46)", "rgb(255, 241, 229)", "rgb(11, 107, 93)"),
        (600, "light", "rgb(230, 230, 240)", "rgb(10, 20, 40)", "rgb(98, 201, 181)"),
    ],
)
def test_an_embed_fits_the_page_around_it(
    page: Page, width: int, system: str, ink: str, paper: str, green: str
) -> None:
    page.emulate_media(color_scheme=system)
    frame = embedded(
        page,
        SCENARIO,
        "seats",
        f"width: {width}px; color: {ink}; background: {paper}; font-family: Own",
    )
    expect(frame.get_by_role("heading")).to_contain_text("169 of the undeclared")
    expect(frame.locator(".assumption")).to_have_text(ASSUMPTION)
    expect(frame.locator(".assumption")).to_have_css("color", green)
    expect(frame.locator(".source:visible")).to_contain_text("Source: Formateur, from")
    expect(frame.locator(".framing .dateline")).to_have_text("Iraq, 6 February 2022")
    for name, value in {"color": ink, "background-color": paper, "font-family": "Own"}.items():
        expect(frame.locator("body")).to_have_css(name, value)
    inside = page.frames[1]
    inside.wait_for_function(
        "() => [...document.fonts].some(face => face.family == 'Own' && face.status == 'loaded')"
    )
    inside.wait_for_function(
        "() => Math.abs(innerHeight - document.documentElement.offsetHeight) < 2"
    )
    assert inside.evaluate("document.documentElement.scrollWidth") == width
    assert Axe().run(inside).response["violations"] == []


def test_an_embed_whose_figure_is_gone_leads_to_the_page(page: Page) -> None:
    visit(page, "germany.html?embed=gone")
    assert (
        page.locator("body").inner_text().strip()
        == "The record no longer has this figure. See the page at Formateur"
    )


def test_a_single_file_runs_its_own_scripts_and_no_other(browser: Browser, tmp_path: Path) -> None:
    html = PolityPage(fm.load("Hungary").on("2024-02-26")).html()
    planted = "<img src=x onerror='window.attacked = 1'><script>window.attacked = 1</script>"
    (tmp_path / "page.html").write_text(html.replace("<main", f"{planted}<main"), encoding="utf-8")
    with browser.new_page() as page:
        page.goto((tmp_path / "page.html").as_uri())
        page.wait_for_selector("html.js")
        assert page.evaluate("window.attacked") is None
