"""What holds for every page: one count, presets that pass, and sources and links that lead on."""

import re
from collections import Counter
from collections.abc import Mapping
from datetime import date
from functools import cache

import pytest
from bs4 import BeautifulSoup

import formateur as fm
from formateur.analysis.counts.choices import IN_FAVOR, Choice, Split, truth_under
from formateur.analysis.stability import assess_stability
from formateur.record.catalog.library import RECORD_DATE
from formateur.record.polity import Situation
from formateur.report.document.sections import SeatCount
from formateur.report.lead.outlook import Outlook
from formateur.report.polity.coalition_builder import CoalitionBuilder, create_builder
from formateur.storage.files import load_period
from formateur.web.addresses import POLL_SUFFIX, day_page, place_of, published_days
from formateur.web.figures.seating import Seating
from formateur.web.site.pages import pages
from formateur.web.views.polity_page import PolityPage
from formateur.web.views.poll_page import takes_polls
from samples import POLITIES, sampled

TODAY = RECORD_DATE
SAMPLE = (
    *((place, TODAY) for place in ("india", "indonesia", "poland", "germany", "saudi-arabia")),
    ("israel", "2020-03-17"),
    ("sweden", "2026-09-27"),  # a speaker is to be elected on the way to a government
    ("iraq", "2022-02-06"),
    ("iraq", "2022-02-07"),
    ("france", "2025-01-15"),  # a route on which part of a group abstains
    ("spain", "2016-10-28"),
    ("sweden", "2019-01-17"),
    ("iraq", "2014-09-07"),  # brief and forecast both know the custom on ministries
)
SENTENCE_END = re.compile(r"(?<=\.)(?<!\bart\.) ")
MIN_WORDS = 6  # of a sentence that must not be repeated


# --- the numbers ----------------------------------------------------------------------------------


def assert_builder_starts_from_the_brief(builder: CoalitionBuilder, outlook: Outlook) -> None:
    count, units = outlook.counts[0], builder.model.units
    assert sorted(unit for group in builder.groups for unit in group.units) == [*range(len(units))]
    in_groups, in_rows = Counter[str](), Counter[str]()
    for group in builder.groups:
        assert sum(units[unit].seats for unit in group.units) == group.party.seats
        in_groups[builder.rows[group.id].key] += group.party.seats
    for row in count.rows:
        in_rows[row.key] += row.seats
    if count.topic == "chamber":  # whose rows may cut through a bloc
        assert in_groups.total() == in_rows.total()
    else:
        assert in_groups == in_rows
    assert len({group.id for group in builder.groups}) == len(builder.groups)


def assert_one_number(outlook: Outlook, seating: Seating) -> None:
    """Wherever the headline gives the government's seats, the hemicycle has the same."""
    view, (headline, *others) = seating.view, outlook.lead
    if outgoing := [sentence for sentence in others if sentence.key == "government-outgoing"]:
        headline = outgoing[0]  # the first sentence is on a chamber that does not sit yet
        assert "until the new one" in seating.count.title
    stated = re.search(r"([\d,]+) of (?:the )?([\d,]+) seats", headline.text)
    if stated and view.topic == "government":
        numbers = [int(number.replace(",", "")) for number in stated.groups()]
        assert [view.total, view.members] == numbers


def in_favor(builder: CoalitionBuilder, settings: Mapping[str, Split]) -> int:
    return sum(unit.get(choice, 0) for unit in builder.assignment(settings) for choice in IN_FAVOR)


@pytest.mark.parametrize("place", POLITIES)
def test_headline_hemicycle_and_builder_agree_with_the_model(
    place: str,
) -> None:
    situation = fm.load(place).on(TODAY)
    outlook = Outlook(situation)
    if not outlook.counts:
        return
    builder = create_builder(outlook)
    seating = Seating(outlook.counts[0], situation, builder)
    assert_one_number(outlook, seating)
    if builder:
        assert_builder_starts_from_the_brief(builder, outlook)
    if seating.view.topic != "government":
        return
    stability = assess_stability(situation)
    assert stability
    assert seating.view.total == stability.supported
    assert sum(part.seats for part in seating.view.slices) == stability.composition.whole.seated
    if not builder:
        return
    assert in_favor(builder, {}) == stability.supported
    whole = (g for g in builder.groups if g.party.parties == {g.id: situation.lower_seats_of(g.id)})
    outside = [
        g
        for g in whole
        if builder.choices[g.id] is Choice.AGAINST and not situation.parties[g.id].independents
    ]
    for group in outside[:1]:
        after = assess_stability(fm.assume(situation, f"{group.id} joins the cabinet").after)
        assert after
        assert in_favor(builder, {group.id: {Choice.CABINET: group.party.seats}}) == after.supported


def assert_ballots_start_from_the_whip_count(page: PolityPage) -> None:
    """A vote has one count: the menu starts with the figures of the brief."""
    for ballot in (ballot for vote in page.votes for ballot in vote.ballots):
        division, whip = ballot.division, ballot.division.whip
        assert sorted(u for group in ballot.groups for u in group.units) == [
            *range(len(ballot.units))
        ]
        assert len({group.id for group in ballot.groups}) == len(ballot.groups)
        if whip is None or not division.is_awaited:
            continue
        seats = sum(map(Counter, ballot.assignment({})), Counter[str]())
        assert seats["absent"] >= whip.tally.absent
        not_voting = whip.tally.absent + whip.tally.abstaining
        # The brief lists a rival's backers as such, even if they walk out (Hezbollah in 2023).
        for position in whip.rows.get("rival", []):
            if position.kind == "boycotts":
                not_voting += position.seats
        assert seats["absent"] + seats["abstains"] == not_voting
        if not division.turns_on_quorum:
            assert (
                seats["against" if division.is_against_government else "for"] == whip.tally.pledged
            )
    shows_vote = page.counts and page.counts[0].topic == "vote"  # none without seats by party
    if page.votes and shows_vote and not page.outlook.lost_ballot:
        assert page.builder or page.awaited_vote or len(page.shown.composition().parties) < 2


@pytest.mark.parametrize(
    ("place", "party"), [("Germany", "afd"), ("Poland", "pis"), ("France", "rn")]
)
def test_an_assumed_vote_does_not_pass_for_a_statement(place: str, party: str) -> None:
    page = PolityPage(fm.load(place).on("2025-11-01"), [f"{party} votes for censure"])
    (ballot,) = next(vote for vote in page.votes if vote.vote.id == "censure").ballots
    starts = zip(ballot.units, ballot.division.starts, strict=True)
    assert {unit.party for unit, start in starts if start.basis == "own"} == {party}


def assert_numbers(page: PolityPage) -> None:
    builder, answer, brief = (
        page.builder,
        page.report.answer,
        fm.brief(page.situation, routes=False),
    )
    assert page.headline == brief.headline
    assert all(count == page.counts[0] for count in brief.find(SeatCount)[:1])
    if page.seating:
        assert_one_number(page.outlook, page.seating)
    assert_ballots_start_from_the_whip_count(page)
    if not builder:
        return
    assert_builder_starts_from_the_brief(builder, page.outlook)
    if answer and answer.verdict == "will" and page.counts[0].topic == "vote":
        assert truth_under(builder.model.passes, builder.assignment({}))
    for route in (row for section in page.routes for row in section.routes):
        if settings := builder.preset(route):
            assignment = builder.assignment(settings)
            assert truth_under(builder.model.passes, assignment)
            assert {*builder.broken(assignment)} <= {*route.breaks}
            assert route.bar
            assert in_favor(builder, settings) == route.bar.seats("for")


# --- the text -------------------------------------------------------------------------------------


@cache
def site_pages() -> frozenset[str]:
    """The names of the static site's pages, but for those of polls."""
    names = {name for name in pages(TODAY) if not name.startswith("follow-")}
    for formation in map(load_period, fm.library_formations()):
        names |= {day_page(place_of(formation), day) for day in published_days(formation)}
    return frozenset(names)


def assert_links(html: BeautifulSoup, situation: Situation) -> None:
    ids = Counter(str(element["id"]) for element in html.select("[id]"))
    assert [name for name, number in ids.items() if number > 1] == []
    polls = {place_of(situation.period) + POLL_SUFFIX} if takes_polls(situation) else set()
    for link in html.select("a[href]:not(.preset, [href^='http'])"):
        file, _, anchor = str(link["href"]).partition("#")
        assert file.removesuffix(".html") in site_pages() | polls if file else anchor in ids, link


def assert_sources(html: BeautifulSoup) -> None:
    listed = [f"#{item['id']}" for item in html.select(".sources li")]
    assert listed == [f"#s{number + 1}" for number in range(len(listed))]
    panels = {panel["id"] for panel in html.select(".evidence")}
    for mark in html.select(".s button"):
        assert mark["popovertarget"] in panels
        assert mark.text == "i" or f"#s{mark.text}" in listed
    for figure in html.select("figure"):
        (line,) = figure.select(":scope > figcaption.source")
        assert line.text.strip().startswith("Source: "), figure["id"]


def repeated_sentences(html: BeautifulSoup) -> list[str]:
    """Return what is said twice. Each route, provision and day of the history stands by itself."""
    for part in html.select(
        ".s, .evidence, [hidden], figcaption, .routes .why, #history .story, #votes, #rules"
    ):
        part.extract()
    blocks = html.select("main :is(h1, h2, h3, p, .points li, .names, .why)")
    texts = (" ".join(block.text.split()) for block in blocks)
    sentences = Counter(
        sentence.removesuffix(".") for text in texts for sentence in SENTENCE_END.split(text)
    )
    return [text for text, n in sentences.items() if n > 1 and len(text.split()) >= MIN_WORDS]


def assert_page(situation: Situation) -> None:
    page = PolityPage(situation)
    try:
        assert_numbers(page)
        html = BeautifulSoup(page.html(in_site=True), "html.parser")
        assert_links(html, situation)
        assert_sources(html)
        assert repeated_sentences(html) == []
    except AssertionError as error:
        error.add_note(f"{page.place}, {situation.day}")
        raise


@pytest.mark.parametrize(("place", "day"), sampled(SAMPLE, quick=(*SAMPLE[::2], SAMPLE[-1])))
@pytest.mark.costly
def test_a_page_is_consistent(place: str, day: str | date) -> None:
    assert_page(fm.load(place).on(day))


@pytest.mark.slow
@pytest.mark.parametrize("place", fm.library_polities())
def test_the_page_of_every_polity_is_consistent(place: str) -> None:
    assert_page(fm.load(place).on(TODAY))


@pytest.mark.slow
@pytest.mark.parametrize("name", fm.library_formations())
def test_the_page_of_every_published_day_is_consistent(name: str) -> None:
    formation = load_period(name)
    for day in published_days(formation):
        assert_page(formation.on(day))
