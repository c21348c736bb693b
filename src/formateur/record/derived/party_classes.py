"""Whether a party is far right, far left or populist, by a published classification.

The library's is that of Rooduijn and others (2024), *The PopuList*, British Journal of Political
Science 54(3). ParlGov's families do not say this: GERB's is ``right``, and Fidesz's ``con``.
"""

from datetime import date
from enum import StrEnum
from functools import cache, lru_cache
from typing import Annotated, Literal

from pydantic import StringConstraints

from formateur.record.catalog.cache import cached
from formateur.record.catalog.countries import sovereign_of
from formateur.record.catalog.library import LIBRARY, read_data
from formateur.record.polity import Polity
from formateur.voting.scalars import Day, FrozenModel, Source

CLASSES = ("far_right", "far_left", "populist")
ClassKey = Annotated[str, StringConstraints(pattern=f"^({'|'.join(CLASSES)})(_borderline)?$")]
Years = Annotated[str, StringConstraints(pattern=r"^\d{4}-(\d{4})?$")]


class Judgement(StrEnum):
    """Whether a party belongs to a class."""

    YES = "yes"
    BORDERLINE = "borderline"
    NO = "no"


class Classification(FrozenModel):
    """The file ``party-classes.yaml``: by polity and party, the years in each class."""

    source: Source
    since: Day
    until: Day
    countries: tuple[str, ...]
    parties: dict[str, dict[str, dict[ClassKey, Years] | Literal["unjudged"]]]


@cache
def classification() -> Classification | None:
    """Return the library's classification of parties; None if a distributor has left it out."""
    path = LIBRARY / "party-classes.yaml"
    if not path.exists():
        return None
    return Classification.model_validate(cached(path.stem, [path], lambda: read_data(path)))


def classify(polity: Polity, party: str, party_class: str, day: date) -> Judgement | None:
    """Return whether a party is in one of the `CLASSES` on a day; None if it was not judged.

    After the classification ends, a party keeps its last class.

    Examples
    --------
    >>> import formateur as fm
    >>> hungary, days = fm.load("Hungary"), [date(year, 6, 1) for year in (1988, 1998, 2010)]
    >>> [str(classify(hungary, "fidesz", "far_right", day)) for day in days]
    ['None', 'no', 'yes']
    """
    known = classification()
    if known is None or day < known.since or sovereign_of(polity.file.code) not in known.countries:
        return None
    classes = known.parties.get(polity.id, {}).get(party)
    if classes is None:
        return Judgement.NO if party in _examined_parties(polity, known.until) else None
    if classes == "unjudged":
        return None
    if _includes(classes.get(party_class), day):
        return Judgement.YES
    is_borderline = _includes(classes.get(f"{party_class}_borderline"), day)
    return Judgement.BORDERLINE if is_borderline else Judgement.NO


def modelled_family(polity: Polity, party: str, family: str | None, day: date) -> str | None:
    """Return a party's family for forecasts and routes, in which ``right`` means radical.

    The classification overrules ParlGov's ``family`` wherever it is clear. This is never printed.

    Examples
    --------
    >>> import formateur as fm
    >>> modelled_family(fm.load("Bulgaria"), "gerb", "right", date(2025, 1, 1))
    'con'
    """
    judgement = classify(polity, party, "far_right", day)
    if judgement is Judgement.YES:
        return "right"
    return "con" if judgement is Judgement.NO and family == "right" else family


def _includes(years: str | None, day: date) -> bool:
    if years is None:
        return False
    first, last = years.split("-")
    return int(first) <= day.year <= int(last or day.year)


@lru_cache(maxsize=64)
def _examined_parties(polity: Polity, until: date) -> frozenset[str]:
    """Return the parties that had seats or ministers by ``until``, when the classification ends."""
    parties: set[str] = set()
    for entry in polity.corrected_history:
        if entry.day <= until:
            parties.update(getattr(entry.what, "seats", ()), getattr(entry.what, "cabinet", ()))
    return frozenset(parties)
