"""The page that a host sends for an address which it does not have."""

from collections import defaultdict

from formateur.record.catalog.library import library_formations
from formateur.storage.files import load_formation
from formateur.web.addresses import place_of, published_days
from formateur.web.render import render


def missing_page() -> str:
    """Render the page; it lists the published days, so that its script can offer the nearest."""
    days_by_polity = defaultdict(list)
    for formation in map(load_formation, library_formations()):
        days_by_polity[place_of(formation)].append([*map(str, published_days(formation))])
    return render(
        "missing.html.j2",
        "missing.js",
        in_site=True,
        title="There is no page at this address.",
        description="It may have moved, or be spelled another way.",
        published_days=days_by_polity,
    )
