"""The page of a constitution, and a page that lists others."""

from collections.abc import Iterable, Mapping
from typing import Any

from formateur.formatting import capitalize
from formateur.record.catalog.countries import countries, country_of
from formateur.report.document.messages import phrase
from formateur.web.render import EXPORT_SCRIPTS, render


def constitution_page(data: Mapping[str, Any], formations: Mapping[str, str]) -> str:
    """Render the page of a constitution from its ``constitution_data``.

    ``formations`` are the titles of those under it, by their ids.
    """
    steps = {step["id"]: step for step in data["steps"]}
    return render(
        "constitution.html.j2",
        *EXPORT_SCRIPTS,
        in_site=True,
        title=f"How {data['country']} forms a government",
        description=data["summary"],
        slug=countries()[country_of(data["id"])].slug,
        about=capitalize(data["country"]),
        constitution=data,
        unchecked=phrase("law-unchecked"),
        sources=[*map(_split_citation, data["sources"])],
        ladder=[steps[name] | {"short": title} for name, title in data["diagram"].items()],
        formations=formations,
    )


def _split_citation(citation: str) -> tuple[str, str | None]:
    """Return a source's title, and its address if it ends in one."""
    title, _, address = citation.rpartition(", ")
    return (title, address) if address.startswith(("https://", "http://")) else (citation, None)


def list_page(title: str, text: str, rows: Iterable[tuple[str, str, str]]) -> str:
    """Render a list of pages; each row is a link, its name and a sentence."""
    return render("list.html.j2", in_site=True, title=title, description=text, rows=list(rows))
