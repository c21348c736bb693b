"""Waiting for a government since 1945, drawn.

There is a dot for each parliament, in rows by what sets them apart.
"""

from collections.abc import Iterator
from itertools import groupby
from math import sqrt
from typing import Any

from formateur.formatting import capitalize, count
from formateur.history.waits import Wait, all_waits
from formateur.record.catalog.countries import country, country_in_sentence
from formateur.record.catalog.library import library_formations
from formateur.report.document.messages import phrase
from formateur.report.listings.wait_precedents import comparable_parliaments
from formateur.report.world.wait_statistics import WaitGroup, describe_trend, wait_groups
from formateur.web.addresses import year_address
from formateur.web.render import EXPORT_SCRIPTS, render

MARKS = ((7, "a week"), (30, "a month"), (90, "3 months"), (180, "6 months"), (365, "a year"))


def _position(days: float) -> float:
    """Return a wait's horizontal position in per cent, on a square-root scale."""
    return round(100 * sqrt(days / max(wait.days for wait in comparable_parliaments())), 2)


def _row(group: WaitGroup) -> dict[str, Any]:
    """Return a group as a row of dots, the longest wait with its name."""
    longest = group.longest
    where = country_in_sentence(longest.country).removeprefix("the ")
    return {
        "name": group.name,
        "median_days": f"{group.median_days:.0f}",
        "median_x": _position(group.median_days),
        "dots": [
            {"x": _position(wait.days), "label": _describe_wait(wait)} for wait in group.waits
        ],
        "longest": f"{where} {longest.election.year}, {longest.days:,}",
        "parliaments": len(group.waits),
    }


def _describe_wait(wait: Wait) -> str:
    return (
        f"{capitalize(country_in_sentence(wait.country))} {wait.election.year}: "
        f"{count(wait.days, 'day')}, {_describe_end(wait)}"
    )


def _describe_end(wait: Wait) -> str:
    return wait.leader or phrase("waits-end", outcome=wait.outcome.replace(" ", "_"))


def _data() -> dict[str, Any]:
    kinds = {
        by: [*map(_row, members)]
        for by, members in groupby(wait_groups(), key=lambda group: group.by)
    }
    marks = [{"x": _position(days), "label": label} for days, label in MARKS]
    title, sentences = describe_trend()
    headings = {by: phrase("waits-by", by=by) for by in kinds}
    return {
        "title": title,
        "description": " ".join(sentence.text for sentence in sentences),
        "kinds": kinds,
        "marks": marks,
        "headings": headings,
    }


def waits_page() -> str:
    """Render the page of the site: the waits, and every parliament by country."""
    head = {"here": "since-1945.html", "about": "Parliaments from 1945 to June 2023"}
    return render(
        "waits.html.j2",
        *EXPORT_SCRIPTS,
        in_site=True,
        **head,
        **_data(),
        countries=list(_countries()),
    )


def _countries() -> Iterator[dict[str, Any]]:
    """Yield every country of ParlGov with its waits, hung parliament or not."""
    by_country = groupby(all_waits(), key=lambda wait: country_in_sentence(wait.country))
    countries = {name: [*waits] for name, waits in by_country}
    for name, waits in countries.items():
        if any(wait.is_in_parlgov for wait in waits):
            rows = [(wait, _address(wait), _describe_end(wait)) for wait in waits]
            yield {"name": capitalize(name), "waits": rows}


def _address(wait: Wait) -> str:
    """Return the page of a wait's formation, or else its polity's governments when it ended."""
    if wait.formation in library_formations():
        return f"{wait.formation}.html"
    return year_address(country(wait.country).slug, wait.end_day.year)
