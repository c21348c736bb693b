"""A count of seats as one small bar, with its parties grouped by side."""

from typing import Any

from formateur.web.figures.colors import INK, NEUTRAL
from formateur.web.figures.seating import Seating

GAP, SIDE_GAP, MIN_WIDTH = 0.3, 1.6, 0.2  # per cent of the bar


def seat_bar(seating: Seating) -> list[dict[str, Any]]:
    """Return a part of the bar for each party, with ``x`` and ``width`` in per cent.

    The sides are the rows of the count, such as "For", "None on record" and "Against", and a wider
    gap ends each. The parties stand as in the hemicycle. ``side`` is the row's label, and empty in
    a chamber that has no sides. Small parties and individuals have no ``fill``. If nobody has one,
    there is no bar, since it would show nothing.
    """
    parts = []
    left = 0.0
    for sector in seating.view.sectors:
        for piece in sector.slices:
            share = 100 * piece.seats / seating.count.members
            ends_side = not seating.count.is_plain and piece is sector.slices[-1]
            part = {
                "x": round(left, 1),
                "width": round(max(share - (SIDE_GAP if ends_side else GAP), MIN_WIDTH), 1),
                "fill": None,
                "party": piece.name,
                "seats": piece.seats,
                "side": "" if seating.count.is_plain else sector.label,
            }
            if piece.color not in (NEUTRAL, INK):
                part |= {"fill": piece.color.light, "dark_fill": piece.color.dark}
            parts.append(part)
            left += share
    return parts if any(part["fill"] for part in parts) else []
