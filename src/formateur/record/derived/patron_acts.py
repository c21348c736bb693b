"""What outside powers did in a formation: each aim that a source gives them, and each visit.

>>> import formateur as fm
>>> acts = patron_acts(fm.load("Iraq").formation("iraq-2021"))
>>> visit = next(act for act in acts if str(act.day) == "2022-02-06")
>>> visit.power, visit.envoys, visit.kind, visit.targets
('Iran', ('Esmail Qaani',), 'visit', ('Coordination Framework',))

An outcome is what followed. That the power brought it about is never implied.
"""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date

from formateur.record.catalog.countries import code_of, country
from formateur.record.events import BlocChange, Contact
from formateur.record.model.event import Entry, earliest_source_date
from formateur.record.model.schema import Leverage, PressureOutcome
from formateur.record.period import Period


@dataclass(frozen=True)
class PatronAct:
    """A claim of ``leverage``, or the ``entry`` of a visit or call; the other is None.

    Attributes
    ----------
    patron, power
        Its id in the file, and its name across formations: the country, if it is one.
    kind
        ``visit``, ``call``, or the kind of leverage.
    day, until
        The day of a visit, or the first and last of a claim; None if not on record.
    known
        The day on which it became public; None if no source has a date.
    targets
        The names of those who were met, or on whom the claim bears.
    """

    patron: str
    power: str
    kind: str
    envoys: tuple[str, ...]
    day: date | None
    known: date | None
    targets: tuple[str, ...]
    confidence: str
    note: str | None
    sources: tuple[str, ...]
    place: str | None = None
    until: date | None = None
    aim: str | None = None
    according_to: str | None = None
    outcome: PressureOutcome | None = None
    leverage: Leverage | None = None
    entry: Entry | None = None

    def as_of(self, day: date, known: date) -> PatronAct | None:
        """Return it as it stood on ``day``; None unless it had begun and was ``known`` by then."""
        if self.known is None or self.known > known or (self.day or day) > day:
            return None
        until = self.until if self.until and self.until <= day else None
        outcome = self.leverage.outcome_on(day) if self.leverage else None
        return replace(self, until=until, outcome=outcome)


def patron_acts(period: Period) -> list[PatronAct]:
    """Return all that is known today of the outside powers in ``period``, the oldest first."""
    if not period.patrons:
        return []
    names = _names_in(period)
    acts = [*_claims(period, names), *_visits(period, names)]
    return sorted(acts, key=lambda act: act.day or period.begins)


def _claims(period: Period, names: dict[str, str]) -> Iterator[PatronAct]:
    for key, patron in period.patrons.items():
        for claim in patron.leverage:
            published = earliest_source_date(claim.sources, period.sources)
            publishers = (period.sources[name].publisher for name in claim.sources)
            yield PatronAct(
                key,
                _power(key, period),
                claim.kind,
                _split(claim.envoy),
                claim.since or published,
                published,
                (names.get(claim.over, claim.over),),
                claim.confidence,
                claim.note,
                claim.sources,
                until=claim.until,
                aim=claim.wants,
                according_to=claim.according_to or next(filter(None, publishers), None),
                outcome=claim.outcome,
                leverage=claim,
            )


def _visits(period: Period, names: dict[str, str]) -> Iterator[PatronAct]:
    for entry in period.entries:
        contact, event = entry.what, entry.event
        if isinstance(contact, Contact) and contact.patron:
            yield PatronAct(
                contact.patron,
                _power(contact.patron, period),
                "call" if contact.by_phone else "visit",
                _split(contact.who),
                entry.day,
                entry.known,
                tuple(names.get(host, host) for host in contact.meets),
                event.confidence,
                event.note,
                event.all_sources,
                place=contact.place,
                entry=entry,
            )


def _power(key: str, period: Period) -> str:
    """Return one name for a patron that files call Iran, or Iran's Quds Force."""
    name = period.patrons[key].name
    if code := code_of(name) or code_of(name.partition("'s ")[0]):
        name = country(code).name
    return name.removeprefix("the ")


def _split(envoys: str | None) -> tuple[str, ...]:
    return tuple(envoys.replace(" and ", ", ").split(", ")) if envoys else ()


def _names_in(period: Period) -> dict[str, str]:
    """Return the name of each person, party and bloc by id, also of the blocs that have ended."""
    names = {key: person.name for key, person in period.people.items()}
    for key, party in {**period.known_parties, **period.opening.parties}.items():
        names[key] = party.on(period.begins).label
    names |= {key: bloc.name for key, bloc in period.opening.blocs.items()}
    for entry in period.entries:
        if isinstance(entry.what, BlocChange) and entry.what.forms and entry.what.name:
            names[entry.what.forms] = entry.what.name
    return names
