"""The pages beside those of polities: past formations, constitutions, and lists."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from operator import itemgetter
from statistics import median
from typing import Any

from formateur.constitution.step_text import country_label
from formateur.formatting import capitalize, format_date, spell_number
from formateur.record.countries import countries, country_of
from formateur.record.formation import Formation
from formateur.report.listings.formations import GOVERNMENT, formation_waits, longest_wait_row
from formateur.report.wording.naming import color_of
from formateur.web.addresses import day_address
from formateur.web.figures.colors import assign_colors
from formateur.web.figures.hemicycle import BOX
from formateur.web.render import EXPORT_SCRIPTS, render
from formateur.web.views.polity_page import PolityPage

MAX_PARTIES = 10
DAYS_PER_MONTH = 30.44
ALMOST_ALL = 99  # per cent: what is left has no room for a bar


def formation_row(formation: Formation) -> dict[str, Any] | None:
    """Return a formation as a row: its longest wait, the votes that failed, the parties by size."""
    wait = longest_wait_row(formation_waits(formation))
    if wait is None:
        return None
    office = ""
    if wait["waited_for"] != GOVERNMENT:
        office = f", for a {formation.constitution.base.offices[wait['waited_for']].plain}"
    failures = []
    if wait["lost"]:
        failures.append(f"{wait['lost']} without quorum")
    if wait["failed"]:
        failures.append(f"{wait['failed']} lost")
    began = date.fromisoformat(wait["from"])
    name = country_label(formation.constitution.base)
    return {
        "id": formation.id,
        "country": name,
        "when": f"{began:%b %Y}{office}",
        "name": f"{name} {began.year}{office}".lower(),
        "from": wait["from"],
        "to": wait["to"] or formation.ends.isoformat(),
        "days": wait["days"],
        "ended": wait["to"] is not None,
        "open": wait["to"] is None and formation.file.as_of is not None,
        "votes": ", ".join(failures),
        "seats": list(_seats(formation)),
    }


def formations_page(formations: Sequence[Mapping[str, Any]], lead: PolityPage, today: date) -> str:
    """Render "Past formations" from their rows; ``lead`` is the day drawn in full."""
    rows = sorted(formations, key=lambda row: -int(row["days"]))
    median_months = round(median(row["days"] for row in rows) / DAYS_PER_MONTH)
    last = max((row for row in rows if row["ended"]), key=itemgetter("to"))
    open_now = [row for row in rows if row["open"]]
    state = "Still open: none."
    if open_now:
        last_day = date.fromisoformat(max(row["to"] for row in open_now))
        names = ", ".join(sorted(row["country"] for row in open_now))
        state = f"Still open on {format_date(last_day)}: {names}."
    ended = format_date(date.fromisoformat(last["to"]))
    duration = "a month" if median_months <= 1 else f"{spell_number(median_months)} months"
    return render(
        "formations.html.j2",
        "formations.js",
        *EXPORT_SCRIPTS,
        in_site=True,
        title=f"Half of these {len(rows)} formations took more than {duration}",
        description=(
            "For any day: whether the next vote can succeed, who stands in the way, "
            "and what would change it."
        ),
        here="formations.html",
        about="Past formations",
        as_of=today,
        lead=lead,
        lead_address=day_address(lead.situation.formation, lead.situation.day),
        where=f"{country_label(lead.situation.procedure)}, {format_date(lead.situation.day)}",
        box=BOX,
        picture=lead.hemicycle,
        state=state,
        latest=f"The latest to end was {last['country']}, on {ended}.",
        today=today.isoformat(),
        first=min(row["from"] for row in rows),
        longest=rows[0]["days"],
        rows=rows,
    )


def _seats(formation: Formation) -> Iterator[dict[str, Any]]:
    """Yield the parties by size as parts of a bar; small ones and individuals are its grey rest."""
    chamber = formation.on(formation.begins).composition()
    parties = formation.file.parties
    sizes = [
        (seats, party)
        for party, seats in chamber.parties.items()
        if not parties[party].independents
    ]
    largest = sorted(sizes, reverse=True)[:MAX_PARTIES]
    colors = assign_colors(color_of(parties[party]) for _, party in largest)
    left = 0.0
    for (seats, _), color in zip(largest, colors, strict=True):
        share = 100 * seats / chamber.whole.members
        yield {"x": round(left, 1), "width": round(max(share - 0.7, 0.3), 1), "fill": color.light}
        left += share
    if left < ALMOST_ALL:
        yield {"x": round(left, 1), "width": round(100 - left, 1), "fill": None}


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
        sources=[*map(_split_citation, data["sources"])],
        ladder=[steps[name] for name in data["path"]],
        formations=formations,
    )


def _split_citation(citation: str) -> tuple[str, str | None]:
    """Return a source's title, and its address if it ends in one."""
    title, _, address = citation.rpartition(", ")
    return (title, address) if address.startswith(("https://", "http://")) else (citation, None)


def list_page(
    title: str, text: str, rows: Iterable[tuple[str, str, str]], here: str | None = None
) -> str:
    """Render a list of pages; each row is a link, its name and a sentence."""
    return render(
        "list.html.j2", in_site=True, title=title, description=text, here=here, rows=list(rows)
    )
