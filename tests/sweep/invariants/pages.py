"""What holds for every page: one count, presets that pass, and sources and links that lead on."""

import re
from collections import Counter
from collections.abc import Mapping
from copy import copy
from functools import cache

from bs4 import BeautifulSoup

import formateur as fm
from formateur.analysis.counts.choices import IN_FAVOR, Choice, Split, truth_under
from formateur.analysis.stability import assess_stability
from formateur.record.catalog.library import RECORD_DATE, is_library_polity
from formateur.report.document.sections import SeatCount
from formateur.report.lead.outlook import Outlook
from formateur.report.polity.coalition_builder import CoalitionBuilder, create_builder
from formateur.web.addresses import POLL_SUFFIX, parse_day_page, published_days
from formateur.web.figures.seating import Seating
from formateur.web.site.pages import pages
from formateur.web.views.poll_page import takes_polls
from sweep.answers import Answers
from sweep.invariants.registry import invariant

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


@invariant("page")
def the_page_has_the_numbers_of_the_brief(answers: Answers) -> None:
    page, brief = answers.page, answers.brief
    assert page.headline == brief.headline, (page.headline, brief.headline)
    assert all(count == page.counts[0] for count in brief.find(SeatCount)[:1])
    if page.seating:
        assert_one_number(page.outlook, page.seating)
    if page.builder:
        assert_builder_starts_from_the_brief(page.builder, page.outlook)


@invariant("page")
def what_has_the_votes_passes_in_the_builder(answers: Answers) -> None:
    page = answers.page
    builder, answer = page.builder, page.report.answer
    if not builder:
        return
    if answer and answer.verdict == "will" and page.counts[0].topic == "vote":
        assert truth_under(builder.model.passes, builder.assignment({}))
    for route in (row for section in page.routes for row in section.routes):
        if settings := builder.preset(route):
            assignment = builder.assignment(settings)
            assert truth_under(builder.model.passes, assignment), route.supporters
            assert {*builder.broken(assignment)} <= {*route.breaks}, route.supporters
            assert route.bar, route.supporters
            assert in_favor(builder, settings) == route.bar.seats("for"), route.supporters


@invariant("page")
def todays_hemicycle_and_builder_agree_with_the_model(answers: Answers) -> None:
    situation, outlook = answers.situation, answers.page.outlook
    if answers.day < RECORD_DATE or not outlook.counts:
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


@invariant("page")
def ballots_start_from_the_whip_count(answers: Answers) -> None:
    """A vote has one count: the menu starts with the figures of the brief."""
    page = answers.page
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


# --- the text -------------------------------------------------------------------------------------


@cache
def is_in_site(name: str) -> bool:
    """Return whether the static site has a page of this ``name``, other than that of a poll."""
    if name in _page_table():
        return not name.startswith("follow-")
    place, day = parse_day_page(name) or ("", None)
    if not is_library_polity(place) or day < fm.load(place).begins:
        return False
    return day in published_days(fm.load(place).period_on(day))


@cache
def _page_table() -> frozenset[str]:
    return frozenset(pages(RECORD_DATE))


@invariant("page")
def every_link_leads_somewhere(answers: Answers) -> None:
    situation, html = answers.situation, answers.html
    ids = Counter(str(element["id"]) for element in html.select("[id]"))
    assert [name for name, number in ids.items() if number > 1] == [], ids.most_common(1)
    polls = {situation.polity.id + POLL_SUFFIX} if takes_polls(situation) else set()
    for link in html.select("a[href]:not(.preset, [href^='http'])"):
        file, _, anchor = str(link["href"]).partition("#")
        if name := file.removesuffix(".html"):
            assert name in polls or is_in_site(name), link
        else:
            assert anchor in ids, link


@invariant("page")
def every_mark_and_figure_has_its_source(answers: Answers) -> None:
    html = answers.html
    listed = [f"#{item['id']}" for item in html.select(".sources li")]
    assert listed == [f"#s{number + 1}" for number in range(len(listed))]
    panels = {panel["id"] for panel in html.select(".evidence")}
    for mark in html.select(".s button"):
        assert mark["popovertarget"] in panels
        assert mark.text == "i" or f"#s{mark.text}" in listed
    for figure in html.select("figure"):
        (line,) = figure.select(":scope > figcaption.source")
        assert line.text.strip().startswith("Source: "), figure["id"]


@invariant("page")
def the_page_says_nothing_twice(answers: Answers) -> None:
    repeated = repeated_sentences(answers.html)
    assert repeated == [], repeated


def repeated_sentences(html: BeautifulSoup) -> list[str]:
    """Return what is said twice. Each route, provision and day of the history stands by itself."""
    main = copy(html.main)  # other invariants read the whole page
    for part in main.select(
        ".s, .evidence, [hidden], figcaption, .routes .why, #history .story, #votes, #rules"
    ):
        part.extract()
    blocks = main.select("h1, h2, h3, p, .points li, .names, .why")
    texts = (" ".join(block.text.split()) for block in blocks)
    sentences = Counter(
        sentence.removesuffix(".") for text in texts for sentence in SENTENCE_END.split(text)
    )
    return [text for text, n in sentences.items() if n > 1 and len(text.split()) >= MIN_WORDS]
