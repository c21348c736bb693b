"""The words that keep a sentence from being stronger than the pledges on which it rests.

A pledge may be inferred, only reported, conditional, or older than the election. A sentence that
names parties says for whom that is so, and a count says for how many members:

>>> import formateur as fm
>>> spain = fm.assess(fm.load("Spain").on("2023-11-04"))
>>> describe_hedge(spain.causes[0].evidence, Names(spain.situation))
'inferred for Vox; conditional for Junts'
>>> maliki = fm.assess(fm.load("Iraq").on("2010-11-01"), "government").goal_vote
>>> describe_hedged_seats(maliki.backers, maliki.situation)
'43 of them only reported'
"""

from collections.abc import Collection, Iterable

from formateur.analysis.counts.positions import MemberPosition
from formateur.analysis.findings.finding import MAX_NAMED
from formateur.analysis.findings.pledge_strength import (
    Weakness,
    seats_by_weakness,
    strength_by_author,
)
from formateur.record.model.event import Entry
from formateur.record.situation import Situation
from formateur.report.document.messages import phrase
from formateur.report.wording.naming import Names


def describe_hedge(
    entries: Iterable[Entry], names: Names, told: Collection[Weakness] = ()
) -> str | None:
    """Say whose pledges among ``entries`` are weak in a way not yet ``told``; None if none is."""
    by_author = strength_by_author(entries, names.situation)
    clauses: dict[tuple[str, ...], list[str]] = {}  # by the authors of whom they are true
    named = set[str]()
    for weakness in Weakness:
        weak = tuple(author for author, item in by_author.items() if weakness in item.weaknesses)
        is_all = len(weak) == len(by_author)
        if not is_all and weakness is not Weakness.CAMPAIGN:  # one doubt about a party will do
            weak = tuple(author for author in weak if author not in named)
            named.update(weak)
        if weak and weakness not in told:
            who = None if is_all or weak in clauses else names.parties(weak, limit=MAX_NAMED - 1)
            day = names.day(max(by_author[author].said for author in weak))
            part = phrase("pledge-weak", weakness=str(weakness), who=who, date=day)
            clauses.setdefault(weak, []).append(part)
    return "; ".join(map(", ".join, clauses.values())) or None


def describe_hedged_seats(
    positions: Iterable[MemberPosition], situation: Situation, *, follows_total: bool = True
) -> str | None:
    """Say how many members of some ``positions`` have only a weak pledge; None if none has."""
    seats = seats_by_weakness(positions, situation)
    parts: list[str] = []
    for weakness in filter(seats.__getitem__, Weakness):
        part = phrase(
            "pledge-weak-seats",
            weakness=str(weakness),
            seats=seats[weakness],
            is_all=seats[weakness] == seats.total(),
            opens=follows_total and not parts,
        )
        parts.append(part)
    return ", ".join(parts) or None
