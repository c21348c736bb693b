"""The page that a host sends for an address which it does not have."""

from formateur.web.render import render


def missing_page() -> str:
    """Render the page; its script offers the nearest pages."""
    return render(
        "missing.html.j2",
        "missing.js",
        in_site=True,
        title="There is no page at this address.",
        description="It may have moved, or be spelled another way.",
    )
