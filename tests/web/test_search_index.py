"""The search's index has everybody on record, and lists only what the pages have."""

import pytest

from formateur.analysis.goals.vote_menu import countable_votes
from formateur.record.catalog.library import RECORD_DATE
from formateur.storage.files import load_or_library
from formateur.storage.succession import polities
from formateur.web.search import main_entries, other_entries
from formateur.web.search_places import place_contents
from formateur.web.views.polity_page import PolityPage


def test_everybody_whom_the_record_defines_is_in_the_index() -> None:
    entries = (*main_entries(), *other_entries())
    indexed = {(entry.polity, name) for entry in entries for name in entry.names}
    for polity in polities():
        people = [*polity.file.people.values()]
        for formation in polity.formations():
            people += formation.people.values()
        assert {(polity.id, person.name) for person in people} - indexed == set()


@pytest.mark.parametrize("polity_id", ["britain", "iraq", "saudi-arabia", "switzerland"])
def test_the_listed_views_are_on_todays_page(polity_id: str) -> None:
    views = place_contents(polity_id, RECORD_DATE)["views"]
    html = PolityPage(load_or_library(polity_id).on(RECORD_DATE)).html(in_site=True)
    for view in ("forecast", "procedure", "history", "sources"):
        assert (view in views) == (f'id="{view}"' in html), view


def test_a_vote_is_listed_only_for_days_on_which_the_rules_had_it() -> None:
    slovakia = load_or_library("slovakia")  # its parliament elected the president until 1999
    for since, views in place_contents("slovakia", RECORD_DATE)["votes"]:
        period = slovakia.on(since).period
        for day in (period.begins, period.ends):
            assert {*views} <= {f"vote={kind}" for kind in countable_votes(slovakia.on(day))}
