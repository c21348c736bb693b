"""What must stand under a chart of seats that leaves its page: the doubts, and the source."""

from collections.abc import Iterable
from typing import NamedTuple

from formateur.record.derived.completeness import is_count_current
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence, citations_in, is_any_unchecked
from formateur.report.document.layout import short_citation
from formateur.report.document.messages import join, phrase
from formateur.report.document.sections import PartySeats, SeatCount, evidence_in
from formateur.report.polity.ballot_builder import BallotBuilder
from formateur.report.wording.assemble import date_count
from formateur.report.wording.fact_evidence import government_evidence, rule_evidence, seat_evidence

MAX_PUBLISHERS = 2


class ChartNotes(NamedTuple):
    """The sentences on ``doubts``, and who published the seats."""

    doubts: str
    publishers: tuple[str, ...]


def notes_on_count(situation: Situation, count: SeatCount) -> ChartNotes:
    """Return the notes for the chart of a brief.

    Examples
    --------
    >>> import formateur as fm
    >>> day = fm.load("Germany").on("2025-11-01")
    >>> notes_on_count(day, fm.brief(day).find(SeatCount)[0]).doubts
    'Seats as elected in February 2025.'
    """
    parties = [party for row in count.rows for party in row.parties]
    evidence = {"government": government_evidence(situation)} if count.topic == "government" else {}
    notes = _notes(situation, count.chamber, parties, evidence)
    if count.topic == "election":  # its notes are on the gains and losses
        return notes._replace(doubts=" ".join((*map(str, count.notes), notes.doubts)).strip())
    if count.topic == "vote" and any(party.is_inferred for party in parties):
        return notes._replace(doubts=f"{phrase('page-chart-presumed')} {notes.doubts}".strip())
    return notes


def notes_on_ballot(ballot: BallotBuilder) -> ChartNotes:
    """Return the notes for a ballot; whether a vote is presumed hangs on the reader's choices."""
    situation, division = ballot.situation, ballot.division
    evidence = {"rule": rule_evidence(situation, division.key.step, division.rule.cite)}
    if any(start.basis == "government" for start in division.starts):
        evidence["government"] = government_evidence(situation)
    parties = (group.party for group in ballot.groups)
    return _notes(situation, division.composition.chamber, parties, evidence)


def _notes(
    situation: Situation, chamber: str, parties: Iterable[PartySeats], more: dict[str, Evidence]
) -> ChartNotes:
    seats = seat_evidence(situation, chamber)
    evidence = {"seats": seats, **more, "positions": evidence_in(*parties)}
    doubted = [name for name, items in evidence.items() if is_any_unchecked(items)]
    sentences = []
    counted = date_count(situation)
    is_first = chamber == situation.composition().chamber
    if is_first and counted["counted"] and not is_count_current(situation):
        sentences.append(phrase("page-seats-dated", **counted))
    if doubted:
        what = join(phrase("page-chart-doubt", what=name) for name in doubted)
        sentences.append(phrase("page-chart-unverified", what=what))
    publishers = tuple(dict.fromkeys(map(short_citation, citations_in(seats).values())))
    return ChartNotes(" ".join(sentences), publishers[:MAX_PUBLISHERS])
