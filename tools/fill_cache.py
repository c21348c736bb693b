"""Fill the cache for a wheel to carry: every range of every polity, and every timeline."""

import sys
from concurrent.futures import ProcessPoolExecutor
from datetime import date
from shutil import rmtree

from packaged_record import require_packaged

from formateur.record.cache import CACHE_FOLDER
from formateur.record.countries import places
from formateur.record.library import library_polities
from formateur.report.listings.coverage import coverage_report
from formateur.report.listings.overview import overview_rows
from formateur.report.listings.wait_precedents import hung_parliament_waits
from formateur.report.timeline.chronology import timeline_report
from formateur.storage.lookup import actor_names, formation_headers
from formateur.storage.polities import library_polity


def fill_polity(polity_id: str) -> str:
    """Cache what is derived from one polity, and return its id."""
    for formation in library_polity(polity_id).formations():
        if formation.is_day_by_day:
            timeline_report(formation, use_cache=True)
    return polity_id


def main() -> None:
    """Fill the cache anew."""
    rmtree(CACHE_FOLDER, ignore_errors=True)
    with ProcessPoolExecutor() as pool:
        for polity_id in pool.map(fill_polity, library_polities()):
            print(polity_id, file=sys.stderr)
    for fill in (places, actor_names, formation_headers, hung_parliament_waits, overview_rows):
        fill()
    coverage_report(date.today())  # noqa: DTZ011 - only its rows are kept


if __name__ == "__main__":
    require_packaged()
    main()
