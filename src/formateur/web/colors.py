"""The colours of parties: each as near to its own as lets all in a house be told apart.

Seats are regrouped by side, so any two groups may meet, and each may meet the grey of the others.
Lightness, strength and hue are those of OKLCH (Björn Ottosson, "A perceptual color space for image
processing", 2020). What colour-blind readers see follows Machado, Oliveira and Fernandes, "A
physiologically-based model for simulation of color vision deficiency" (2009), at full severity.
ColorAide does the arithmetic.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import product
from math import dist, inf
from operator import truediv

from coloraide import Color

Triple = tuple[float, ...]

# The usual eye, then those of protanopia, deuteranopia and tritanopia.
EYES = (None, "protan", "deutan", "tritan")
# For each of these eyes: two colours so far apart need not move.
APART = (0.12, 0.075, 0.075, 0.075)

STRONGEST = 0.19
TURNS = (0, -18, 18)  # degrees of hue by which a colour may move
RED_TURNS = (0, -6, -12)  # the other way it would be orange, and faded it would be brown
LEMON = 100  # the hue beyond which a darkened yellow looks green
YELLOW = 0.72  # the lightness below which yellow is ochre
MAX_YELLOWS = 3  # more cannot be told apart
FADES = (1, 0.7)  # of its strength
STEPS = 12  # of lightness
CROWDING = 1.0  # what it costs to look alike, against moving away from one's own colour
BESIDE = 1.3  # times as far apart for those who follow each other in the list
ROUNDS = 4
CONTRAST = 3.0  # of a ring on the paper (WCAG 2.2, 1.4.11)
YELLOW_CONTRAST = 1.6  # a yellow with 3:1 on white is brown
SPARE = ("#3b6fb6", "#c2483f", "#2f8f5b", "#8a56ac", "#d9822b", "#1b95a3", "#c4508f", "#54307f")


@dataclass(frozen=True, slots=True)
class Ink:
    """A colour as it is printed on light and on dark paper."""

    light: str
    dark: str


@dataclass(frozen=True, slots=True)
class Background:
    """A ground, its grey, and the lightness of what is printed on it.

    ``lift`` is added to every colour's.
    """

    colour: str
    grey: str
    darkest: float
    lightest: float
    lift: float


@dataclass(frozen=True, slots=True, order=True)
class Shade:
    """A colour that a party could have, with the cost of moving to it from its own."""

    cost: float
    colour: str

    @property
    def seen(self) -> tuple[Triple, ...]:
        """Its OKLab coordinates for each of `EYES`; most shades are never compared."""
        return _perceived_colors(self.colour)


GREY_INK = Ink("#8f959e", "#adb3bd")
LIGHT = Background("#ffffff", GREY_INK.light, darkest=0.33, lightest=0.83, lift=0)
DARK = Background("#15171b", GREY_INK.dark, darkest=0.58, lightest=0.93, lift=0.07)


def inks(colours: Iterable[str | None]) -> tuple[Ink, ...]:
    """Return the inks of the groups of a house.

    A missing colour is chosen. So is another for a fourth yellow, or the same one a second time, as
    yellow has no darker shade.
    """
    return _inks(tuple(colours))


@lru_cache(1024)
def _inks(colours: tuple[str | None, ...]) -> tuple[Ink, ...]:
    own: list[str | None] = []
    yellows: list[str] = []
    for colour in colours:
        is_yellow = colour is not None and _yellow(colour)
        is_spare = is_yellow and (colour in yellows or len(yellows) == MAX_YELLOWS)
        own.append(None if is_spare else colour)
        yellows += [colour] if colour and is_yellow and not is_spare else []
    for at, colour in enumerate(own):
        own[at] = colour or _most_distinct_color(
            [_perceived_colors(chosen) for chosen in own if chosen]
        )
    known = [*filter(None, own)]
    return tuple(map(Ink, _spread(known, LIGHT), _spread(known, DARK)))


def _most_distinct_color(taken: Sequence[Sequence[Triple]]) -> str:
    """Choose the colour that is least like those which are taken."""
    return min(
        SPARE,
        key=lambda colour: sum(_similarity(_perceived_colors(colour), other) for other in taken),
    )


def _spread(colours: Sequence[str], paper: Background) -> list[str]:
    """Let one party after another take its best shade, given those of all others."""
    choices = [_shades(colour, paper) for colour in colours]
    chosen = [shades[0] for shades in choices]
    grey = Shade(0, paper.grey)
    for _ in range(ROUNDS):
        before = list(chosen)
        for at in reversed(range(len(choices))):
            others = []
            for place, shade in enumerate(chosen):
                if place != at:
                    others.append((shade, BESIDE if abs(place - at) == 1 else 1))
            # Grey gets a neighbour's room: OKLab overrates the distance between two near-greys.
            chosen[at] = _best(choices[at], [(grey, BESIDE), *others])
        if chosen == before:
            break
    return [shade.colour for shade in chosen]


def _best(shades: Sequence[Shade], others: Sequence[tuple[Shade, float]]) -> Shade:
    """Return the shade that costs least, in moving and in looking like others."""
    best, least = shades[0], inf
    for shade in shades:
        cost = shade.cost
        for other, room in others:
            if cost >= least:
                break
            cost += CROWDING * _similarity(shade.seen, other.seen, room)
        if cost < least:
            best, least = shade, cost
    return best


def _similarity(first: Sequence[Triple], second: Sequence[Triple], room: float = 1) -> float:
    """Return how alike two colours look to the eye that fares worst.

    It is 0 if they are far enough apart, and 1 if they are the same.
    """
    nearest: float = min(map(truediv, map(dist, first, second), APART))
    return max(1 - nearest / room, 0) ** 4


@lru_cache(1024)
def _shades(colour: str, paper: Background) -> tuple[Shade, ...]:
    """Return the shades of a colour that can be seen on a paper, the nearest first."""
    light, strength, hue = _oklch(colour)
    darkest, contrast = paper.darkest, CONTRAST
    if yellow := _yellow(colour):
        darkest, contrast = YELLOW, YELLOW_CONTRAST
        hue = min(hue, LEMON)
    light = min(max(light + paper.lift, darkest), paper.lightest)
    strength = min(strength, STRONGEST)
    own = Color("oklch", [light, strength, hue]).convert("oklab").coords()
    lights = [darkest + (paper.lightest - darkest) * at / STEPS for at in range(STEPS + 1)]
    is_red = 18 < hue < 35
    fades, turns = ((1,), RED_TURNS) if is_red else (FADES, TURNS)
    candidates = {
        _hex(lightness, strength * fade, hue + turn)
        for lightness, fade, turn in product([light, *lights], fades, turns)
    }
    if yellow:
        candidates = {shade for shade in candidates if _yellow(shade)}
    visible = (shade for shade in candidates if Color(shade).contrast(paper.colour) >= contrast)
    return tuple(sorted(Shade(dist(own, _oklab(shade)) ** 2, shade) for shade in visible))


def _yellow(colour: str) -> bool:
    light, strength, hue = _oklch(colour)
    return 75 < hue < 113 and light > YELLOW and strength > 0.06


@cache
def _oklch(colour: str) -> Triple:
    return tuple(Color(colour).convert("oklch").coords(nans=False))


@cache
def _oklab(colour: str, eye: str | None = None) -> Triple:
    seen = Color(colour).filter(eye, method="machado").clip() if eye else Color(colour)
    return tuple(seen.convert("oklab").coords())


@cache
def _perceived_colors(colour: str) -> tuple[Triple, ...]:
    """Return a colour in OKLab, as each of the eyes sees it."""
    return tuple(_oklab(colour, eye) for eye in EYES)


def _hex(light: float, strength: float, hue: float) -> str:
    """Write an OKLCH colour as ``#rrggbb``, with less chroma where a screen cannot show it."""
    colour = Color("oklch", [light, strength, hue]).convert("srgb")
    return colour.to_string(hex=True, fit={"method": "raytrace", "pspace": "oklch"})
