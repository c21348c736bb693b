"""Common wordings of a fall are flagged, also in a bare headline. All are invented."""

from datetime import date
from itertools import product

import pytest

from formateur.news.keywords import kind_of_news
from formateur.news.triage import polity_of_news

DAY = date(2026, 1, 1)
PLACES = {
    "slovakia": ("Slovakia", "Slovak"),
    "niger": ("Niger", "Niger's"),
    "peru": ("Peru", "Peruvian"),
}
FALLS = (
    "{its} government resigns",
    "{its} cabinet quits after protests",
    "{its} government falls over asylum row",
    "{its} coalition has collapsed",
    "The government of {name} steps down",
    "After weeks of protests, {its} government resigns",
    "{its} lawmakers topple government",
    "Army seizes power in {name} and detains the president",
    "Soldiers in {name} say they have taken power",
    "Coup in {name}: borders closed",
    "{its} military takes control of the country",
    "{its} leader overthrown in a coup",
    "{its} president dies at 82",
    "{its} prime minister Ann Sample, 61, has died",
    "{its} president assassinated at home",
    "{its} president killed in helicopter crash",
    "{its} court removes prime minister",
    "{its} president ousted by Congress",
    "{its} president fires PM",
    "{its} prime minister is suspended",
    "{its} president dissolves government",
    "{its} parliament is dissolved",
    "{its} parliament votes to dissolve itself",
    "{its} king orders dissolution of the lower house",
    "Protests force {its} government to resign",
    "Gunmen kill {its} president",
    "{its} president passes away",
    "{name} coup: soldiers say they have taken over",
    "{its} military says it is taking power",
    "{its} cabinet tenders its resignation",
    "{its} president disbands parliament",
    "Junta takes over in {name}",
)
HEADS = ("Slovak premier", "Slovakia's leader", "Slovakia's Fico", "Robert Fico", "Fico")
FATES = (
    "{} resigns", "{} steps aside", "{} hands in resignation", "{} voted out", "{} is ousted",
    "MPs vote out {}", "Top court removes {}", "{} dies", "{} shot dead", "{} dissolves assembly",
    "Army says it has deposed {}", "{} detained by soldiers",
)  # fmt: skip
FRAMES = ("{}", "BREAKING: {}", "{} after budget row", "Amid protests, {}", "{}, state TV says")
NO_FALLS = (
    "President says he will not resign",
    "The husband of Queen Ann dies",
    "India removes government subsidies",
    "Government spokesman is fired",
    "Support for the government falls to a record low",
    "Collapse of government bonds",
    "In a coup for Ireland, a new plant opens",
    "Former president dies at 91",
    "Deputy prime minister is sacked",
    "Protesters demand that the government resign",
    "Government falls short of its climate target",
    "President says hostage has died",
    "Flights resume for the first time since the fall of the government",
    "General sentenced for trying to overthrow the government",
)


@pytest.mark.parametrize("headline", FALLS)
def test_a_fall_is_flagged_for_its_country(headline: str) -> None:
    found = [
        polity_of_news(headline.format(name=name, its=its), DAY) for name, its in PLACES.values()
    ]
    assert found == list(PLACES)


@pytest.mark.parametrize("headline", NO_FALLS)
def test_a_demand_a_lesser_office_or_the_background_has_no_keyword(headline: str) -> None:
    assert kind_of_news(headline) is None


def test_every_name_of_a_head_goes_with_every_fate() -> None:
    headlines = [
        frame.format(fate.format(head)) for head, fate, frame in product(HEADS, FATES, FRAMES)
    ]
    assert [text for text in headlines if polity_of_news(text, DAY) != "slovakia"] == []


@pytest.mark.parametrize(
    ("headline", "polity"),
    [
        ("Macron dissolves National Assembly after EU vote", "france"),
        ("Top Court Removes Fico", "slovakia"),
        ("Merkel resigns", None),  # no longer in office
        ("Roberto Fico resigns", None),
        ("Ann Fico dies", None),
        ("Italy's Fico resigns", None),
        ("Fico opens a bridge", None),
        ("Parliament is dissolved on Friday", None),  # also the name of St Vincent's head
    ],
)
def test_a_surname_stands_only_for_a_sitting_head(headline: str, polity: str | None) -> None:
    assert polity_of_news(headline, DAY) == polity
