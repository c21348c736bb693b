"""The pages of past days, in jobs that are as small as what can change together.

A range of days that is over is one job. In the range that reaches the present each day is one, so
that today's event leaves the earlier days as they are.
"""

from collections.abc import Callable, Iterator
from datetime import date
from typing import Any

from formateur.record.model.ranges import DayRange
from formateur.record.polity import Polity
from formateur.report.timeline.follow import evenings_between
from formateur.storage.files import load_or_library
from formateur.storage.polity_cache import cached_for_polity
from formateur.web.addresses import NEWS_PAGES_SINCE, day_page, published_days, released_days
from formateur.web.site.page_inputs import record_digest
from formateur.web.site.pages import Files, Page, PastRecord, day_file, formation_files
from formateur.web.views.follow_page import further_news_days
from formateur.web.views.polity_page import PolityPage


def day_pages(polity_id: str) -> Iterator[Page]:
    """Yield the jobs that write a polity's formations, and its other days with news.

    Examples
    --------
    >>> jobs = {page.name: page for page in day_pages("germany")}
    >>> str(jobs["germany-2017"].past.last_day)
    '2018-03-14'
    """
    for job, name, arguments, past in cached_for_polity("site-days", polity_id, _list_jobs):
        record = past and PastRecord(date.fromisoformat(past[0]), past[1])
        yield Page(name, polity_id, JOBS[job], *arguments, past=record)


def _list_jobs(polity: Polity) -> list[Any]:
    """Return the kind, the name, the arguments and any `PastRecord` of each job."""
    digest, jobs = record_digest(polity), list[Any]()
    for days in polity.ranges:
        if days.until and days.until < polity.file.as_of:
            past = PastRecord(days.until, digest.until(days.until))
            if days.is_day_by_day:
                jobs.append(("formation", days.id, [days.id, True], past))
            if days.until >= NEWS_PAGES_SINCE:
                jobs.append(("news", f"days-{days.id}", [polity.id, days.begins, days.until], past))
            continue
        period = polity.period(days.id)
        published = published_days(period)
        if days.is_day_by_day:
            jobs.append(("formation", days.id, [days.id, False], None))
        for day in sorted({*published, *_further_days_in(polity, days)}):
            # A page leads to the next, and says so if the record goes no further.
            following = next((later for later in published if later > day), None)
            past = PastRecord(day, f"{digest.until(day)} {following}")
            job = "day" if day in published else "news"
            arguments = [polity.id, day] if day in published else [polity.id, day, day]
            is_past = day < min(period.kept_until, period.ends)
            jobs.append((job, day_page(polity.id, day), arguments, past if is_past else None))
    return jobs


def _further_days_in(polity: Polity, days: DayRange) -> set[date]:
    first, last = max(days.begins, NEWS_PAGES_SINCE), days.until or date.max
    evenings = {evening.day for evening in evenings_between(polity, first, last)}
    return evenings | released_days(polity.id, first, last)


def _one_day(polity_id: str, day: str) -> Files:
    yield day_file(PolityPage(load_or_library(polity_id).on(day)))


def _news_days(polity_id: str, first: str, last: str) -> Files:
    """Yield the days to which the feeds lead, and which no formation has a page for."""
    polity = load_or_library(polity_id)
    for day in further_news_days(polity, date.fromisoformat(first), date.fromisoformat(last)):
        yield day_file(PolityPage(polity.on(day)))


JOBS: dict[str, Callable[..., Files]] = {
    "formation": formation_files,
    "day": _one_day,
    "news": _news_days,
}
