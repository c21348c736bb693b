"""Fill the cache, so that the first answers are quick: for a wheel, or after a newer record."""

import gc
import os
from concurrent.futures import ProcessPoolExecutor
from datetime import date

from formateur.history.waits import all_waits
from formateur.news.sitting_heads import library_heads
from formateur.news.topic import leaders_by_name
from formateur.record.catalog.countries import places
from formateur.record.catalog.library import RECORD_DATE, library_polities
from formateur.record.model.ranges import ONE_DAY
from formateur.report.listings.coverage import coverage_report
from formateur.report.listings.stale import first_overdue, record_age
from formateur.report.listings.todo import known_and_due
from formateur.report.profiles.listings import polity_listing
from formateur.report.profiles.powers_abroad import powers_abroad
from formateur.report.timeline.calendar_entries import last_calendar_entries
from formateur.report.timeline.chronology import cached_calendar, timeline_report
from formateur.report.timeline.follow import follow_all, news_index
from formateur.report.world.polity_tables import formation_tables, polity_tables
from formateur.storage.lookup import formation_headers
from formateur.storage.polities import base_polity, library_polity
from formateur.web.news_items import MAX_WORLD_ENTRIES, world_news
from formateur.web.search_names import polity_names
from formateur.web.search_places import fill_contents
from formateur.web.views.formation_list import formations_of_polity
from formateur.web.views.tiles import latest_tile

MAX_WORKERS = 8


def fill_polity(polity_id: str) -> None:
    """Cache a polity's periods, and its part of every answer on the world."""
    for fill in (
        polity_tables,
        formation_tables,
        news_index,
        cached_calendar,
        last_calendar_entries,
        latest_tile,
        polity_listing,
        known_and_due,
        first_overdue,
        record_age,
        formations_of_polity,
    ):
        fill(polity_id, with_own=False)
    library_heads(polity_id, base_polity)
    polity_names(polity_id)
    fill_contents(polity_id)


def fill_shared() -> None:
    """Cache what is derived from all polities."""
    for fill in (places, formation_headers, all_waits, leaders_by_name, powers_abroad):
        fill()
    coverage_report(RECORD_DATE)
    world_news(follow_all(RECORD_DATE - ONE_DAY, RECORD_DATE), MAX_WORLD_ENTRIES)


def _fill_with_timeline(polity_id: str) -> None:
    gc.set_threshold(500_000)  # as the command line does
    fill_polity(polity_id)
    # The timeline of a closed formation is worked out, and cached, when it is first asked for.
    if formation := library_polity(polity_id).formation_on(date.max):
        timeline_report(formation, use_cache=True)


def fill_all() -> None:
    """Fill the whole cache, with a process for each core."""
    with ProcessPoolExecutor(min(os.process_cpu_count() or 1, MAX_WORKERS)) as pool:
        list(pool.map(_fill_with_timeline, library_polities()))
    gc.set_threshold(500_000)
    fill_shared()


if __name__ == "__main__":
    fill_all()
