"""Write ``web/map.json``, the home page's outlines, from Natural Earth 4.1.0 (public domain).

    npm install world-atlas@2.0.2
    python tools/generators/world_map.py node_modules/world-atlas

The projection is Equal Earth (Šavrič, Patterson and Jenny, 2018), which keeps areas in proportion.
Crimea, Northern Cyprus and Somaliland go with the states to which the United Nations count them.
"""

import json
import sys
from collections.abc import Iterator
from itertools import accumulate, pairwise
from math import asin, cos, dist, radians, sin, sqrt
from pathlib import Path
from typing import Any

from formateur.record.catalog.countries import code_of, countries
from formateur.web.views.home_page import MAP

Point = tuple[float, float]
Ring = list[Point]

CENTRAL_MERIDIAN = 11  # degrees east: the map is cut in the Bering Strait
SCALE = 400
MIN_AREA = 120  # square units, about 30,000 km²: a smaller country is a dot
DOT_SPACING = 13  # units between two dots
CRIMEA = (34.4, 45.3)
MANUAL_DOTS = {
    "GB-NIR": (-6.7, 54.6),
    "GB-SCT": (-4.2, 57.0),
    "GB-WLS": (-3.8, 52.3),
    "KIR": (173.0, 1.4),
}
CODES = {
    "Antigua and Barb.": "ATG", "Bosnia and Herz.": "BIH", "Central African Rep.": "CAF",
    "Congo": "COG", "Dem. Rep. Congo": "COD", "Dominican Rep.": "DOM", "Eq. Guinea": "GNQ",
    "Macedonia": "MKD", "Marshall Is.": "MHL", "N. Cyprus": "CYP", "S. Sudan": "SSD",
    "Solomon Is.": "SLB", "Somaliland": "SOM", "St. Vin. and Gren.": "VCT",
}  # fmt: skip


def project(east: float, north: float) -> Point:
    """Return the map coordinates of a longitude and a latitude, given in degrees."""
    angle = asin(sqrt(3) / 2 * sin(radians(north)))
    terms = {1: 1.340264, 3: -0.081106, 7: 0.000893, 9: 0.003796}
    y = sum(factor * angle**power for power, factor in terms.items())
    slope = sum(power * factor * angle ** (power - 1) for power, factor in terms.items())
    x = radians((east - CENTRAL_MERIDIAN + 180) % 360 - 180) * cos(angle) / (sqrt(3) / 2 * slope)
    return SCALE * x, -SCALE * y


def arcs_of(topology: Any) -> Iterator[Ring]:
    """Yield the lines of a TopoJSON file, projected."""
    (x_scale, y_scale), (west, south) = (
        topology["transform"]["scale"],
        topology["transform"]["translate"],
    )
    for arc in topology["arcs"]:
        points = accumulate(arc, lambda point, step: (point[0] + step[0], point[1] + step[1]))
        yield [project(west + x * x_scale, south + y * y_scale) for x, y in points]


def rings_of(file: Path) -> dict[str, list[Ring]]:
    """Return the outlines of each country by its code, which is empty for land without a record."""
    topology = json.loads(file.read_text(encoding="utf-8"))
    arcs = list(arcs_of(topology))
    rings: dict[str, list[Ring]] = {}
    for geometry in topology["objects"]["countries"]["geometries"]:
        name = geometry["properties"]["name"]
        polygons = [geometry["arcs"]] if geometry["type"] == "Polygon" else geometry["arcs"]
        for numbers in (ring for polygon in polygons for ring in polygon if name != "Antarctica"):
            ring = [
                point
                for index in numbers
                for point in (arcs[index] if index >= 0 else arcs[~index][::-1])
            ]
            crimea = dist(center(ring), project(*CRIMEA)) < DOT_SPACING
            if all(dist(*step) < SCALE for step in pairwise(ring)):  # not an island on the cut
                rings.setdefault(
                    "UKR" if crimea else CODES.get(name) or code_of(name) or "", []
                ).append(ring)
    return rings


def area(ring: Ring) -> float:
    """Return the area of a ring, by the shoelace formula."""
    return abs(sum(x * v - u * y for (x, y), (u, v) in pairwise(ring))) / 2


def center(ring: Ring) -> Point:
    """Return the middle of the box around a ring."""
    xs, ys = zip(*ring, strict=True)
    return (min(xs) + max(xs)) / 2, (min(ys) + max(ys)) / 2


def svg_path(ring: Ring) -> str:
    """Return a ring as SVG path data, rounded to integers."""
    points = [(round(x), round(y)) for x, y in ring]
    steps = " ".join(f"{u - x} {v - y}" for (x, y), (u, v) in pairwise(points) if (x, y) != (u, v))
    return f"M{points[0][0]} {points[0][1]}l{steps}z".replace(" -", "-") if steps else ""


def separate_dots(dots: dict[str, Point]) -> dict[str, Point]:
    """Push dots away from each other until none covers another."""
    positions = {code: complex(*point) for code, point in dots.items()}
    for code in list(positions) * 50:
        gaps = [positions[code] - other for other in positions.values()]
        positions[code] += sum(gap / abs(gap) / 2 for gap in gaps if 0 < abs(gap) < DOT_SPACING)
    return {code: (round(point.real), round(point.imag)) for code, point in positions.items()}


def main(folder: Path) -> None:
    """Write the outlines, the dots of small countries, and who is on the closer map of Europe."""
    coarse, fine = rings_of(folder / "countries-110m.json"), rings_of(folder / "countries-10m.json")
    small = [code for code in countries() if sum(map(area, coarse.get(code, []))) < MIN_AREA]
    dots = {
        code: project(*MANUAL_DOTS[code])
        if code in MANUAL_DOTS
        else center(max(fine[code], key=area))
        for code in small
    }
    points = {code: [point for ring in rings for point in ring] for code, rings in coarse.items()}
    points |= {code: [dot] for code, dot in dots.items()}
    map_data = {
        "outlines": {code: "".join(map(svg_path, rings)) for code, rings in sorted(coarse.items())},
        "dots": separate_dots(dots),
        "europe": sorted(
            code
            for code, outline in points.items()
            if any(abs(x) < 175 and y < -225 for x, y in outline)
        ),
    }
    MAP.write_text(json.dumps(map_data, indent=0) + "\n", encoding="utf-8", newline="\n")


if __name__ == "__main__":
    main(Path(sys.argv[1]))
