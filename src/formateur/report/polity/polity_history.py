"""A polity's history up to a day: its events, the votes, the governments and the waits."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from itertools import zip_longest

from formateur.analysis.goals.candidates import party_of
from formateur.formatting import capitalize, title_in_sentence
from formateur.history.endings import Ending, cabinet_endings
from formateur.history.succession import CabinetSpell, person_of, source_ids
from formateur.history.waits import days_to_first_cabinet, resulting_cabinets
from formateur.record.descriptions import describe_vote
from formateur.record.model.event import Aspect, all_published_before
from formateur.record.model.fates import Fate
from formateur.record.model.schema import Person
from formateur.record.situation import Situation
from formateur.record.state.held_votes import HeldVote
from formateur.report.document.messages import (
    as_heading,
    format_day,
    format_month,
    phrase,
    statement,
)
from formateur.report.document.sections import Chronology, DatedLine, Row, Section, Sentence, Table
from formateur.report.parts.counts import ballot_count
from formateur.report.timeline.follow import evenings_until
from formateur.report.wording.fact_evidence import event_evidence, sourced_evidence, tenure_evidence
from formateur.report.wording.naming import Names, color_of

NO_END: Row = {"cause": None, "end": None, "has_fallen": False}
END_OF_WAR = date(1945, 9, 2)


def history_sections(situation: Situation) -> Iterator[Section]:
    """Yield the past as it was known on a day, the latest first.

    The topics are ``events``, ``ballots``, ``seat_changes`` and ``governments``.
    """
    yield Chronology("events", phrase("page-title", topic="events"), tuple(_events(situation)))
    ballots = [_vote(vote, situation) for vote in reversed(situation.votes)]
    tables = (
        ("ballots", ballots, ("vote", "result")),
        ("seat_changes", [*_seat_changes(situation)], ("party", "before", "seats", "change")),
        ("governments", governments(situation)[::-1], ("since", "head", "parties", "end", "wait")),
    )
    for topic, rows, keys in tables:
        if rows:
            filled = [key for key in keys if _has_values(rows, key)]
            columns = {key: phrase("page-column", column=key) for key in filled}
            plain = [*map(_plain, rows)]
            yield Table(phrase("page-title", topic=topic), plain, columns, rows, topic)


def _has_values(rows: Sequence[Row], key: str) -> bool:
    return any(row[key] not in (None, "") for row in rows)


def _plain(row: Row) -> Row:
    """Return a row with its sentences as plain text."""
    return {key: cell.text if isinstance(cell, Sentence) else cell for key, cell in row.items()}


def _events(situation: Situation) -> Iterator[DatedLine]:
    """Return the line of every event of the period so far, the latest first."""
    lines = []
    for evening in evenings_until(situation):  # oldest first, so that each resumes the last
        for line in evening.lines:
            lines.append(DatedLine(evening.day, format_day(evening.day), line.sentences))
    return reversed(lines)


def _vote(held: HeldVote, situation: Situation) -> Row:
    """Return a vote with the number that decided it: those present, against, or in favour."""
    count = ballot_count(held.ballot, situation) if held.ballot else None
    threshold = count.threshold if count else None
    counts = "present" if held.outcome == "no_quorum" else "in_favour"
    counts = threshold.counts if threshold else counts
    number = None
    if count:
        side = {"in_favour": "for", "present": "attends", "against": "against"}[counts]
        number = next((row.seats for row in count.rows if row.side == side), None)
    elif held.ballot is None and held.tally.in_favour:
        number = held.tally.in_favour.used
    vote = phrase(
        "page-ballot",
        date=format_day(held.day),
        vote=as_heading(describe_vote(held, situation)),
        who=situation.name(held.person) if held.person else None,
    )
    result = phrase("page-result", outcome=held.outcome, number=number, counts=counts)
    return {
        "date": held.day,
        "vote": vote,
        "outcome": held.outcome,
        "number": number,
        "counts": counts,
        "line": threshold.seats if threshold else None,
        "members": held.ballot.composition.whole.members if held.ballot else None,
        "result": statement(result, "page-result", event_evidence(situation, held.entry)),
    }


def _seat_changes(situation: Situation) -> Iterator[Row]:
    """Yield each list's seats before the election and now, where both are on record."""
    parties = situation.period.file.parties
    for key in sorted(parties, key=lambda key: -situation.lower_seats_of(key)):
        before, seats = parties[key].before, situation.lower_seats_of(key)
        if before is not None:
            change = f"{seats - before:+}".replace("-", "−") if seats != before else "±0"
            yield {"party": parties[key].label, "before": before, "seats": seats, "change": change}


def governments(situation: Situation) -> list[Row]:
    """Return the governments since 1945 that had begun by a day, the oldest first.

    A row has the ``first_day`` and the ``last_day`` (None for the last government), the ``head``,
    the ``parties``, the ``color`` of the head's party, and the ``wait`` in days for the first
    government after an election. If the first day is not on record, it is that of the first report.
    ``end`` says how it ended, as far as that was known on the day, and ``cause`` names its kind.

    Examples
    --------
    >>> import formateur as fm
    >>> last = governments(fm.load("Germany").on("2022-01-01"))[-1]
    >>> str(last["head"]), last["parties"], last["wait"], last["last_day"]
    ('Olaf Scholz', 'SPD, Greens, FDP', 73, None)
    """
    polity = situation.polity
    endings = cabinet_endings(polity, situation.day) if polity.history else []
    cabinets = [cabinet for cabinet, _ in endings]
    results = resulting_cabinets(polity, cabinets)
    uninterrupted = days_to_first_cabinet(polity)
    rows: list[Row] = []
    for cabinet, end in endings:
        is_first = cabinet.is_first and cabinet.election in uninterrupted
        is_result = is_first or results.get(cabinet.election) is cabinet
        rows.append(
            {**_government(cabinet, situation, is_result=is_result), **_end(end, situation)}
        )
    if cabinets and cabinets[-1].head != situation.government.head:
        rows += _unlisted_government(situation, cabinets[-1].began)
    return [
        {**row, "last_day": successor and successor["first_day"]}
        for row, successor in zip_longest(rows, rows[1:])
        if successor is None or successor["first_day"] > END_OF_WAR
        if row["surname"] or row["parties"]  # else all that is known is that the last one ended
    ]


def _government(cabinet: CabinetSpell, situation: Situation, *, is_result: bool) -> Row:
    """Return a cabinet as a row of `governments`; it ``is_result`` if it ended the wait."""
    period = situation.period
    parties, person = period.known_parties, person_of(period.polity, cabinet)
    party = parties.get(cabinet.party or (person and person.party) or "")
    labels = (parties[key].on(cabinet.began).label for key in cabinet.parties if key in parties)
    return {
        "first_day": cabinet.began,
        "since": _describe_beginning(cabinet),
        "head": _describe_head(cabinet, person, situation),
        "surname": person and (person.surname or person.name.split(" (")[0].split()[-1]),
        "parties": ", ".join(labels),
        "color": party and color_of(party),
        "wait": cabinet.days_since_election if is_result else None,
    }


def _describe_beginning(cabinet: CabinetSpell) -> str:
    if cabinet.is_observed:
        return phrase("page-by", month=format_month(cabinet.began))
    return format_day(cabinet.began)


def _describe_head(cabinet: CabinetSpell, person: Person | None, situation: Situation) -> Sentence:
    text = phrase(
        "page-head",
        who=person.name.split(" (")[0] if person else None,
        title=cabinet.title and title_in_sentence(cabinet.title),
        status=cabinet.status,
    )
    cited = _local_ids(cabinet.sources, situation)
    (item,) = sourced_evidence(situation, "government", text, cited, cabinet.began)
    doubted = Aspect.START.used(cabinet.unchecked_fields)
    item = replace(item, is_unchecked=bool(doubted), is_assumed=cabinet.is_own)
    is_too_early = all_published_before(cabinet.began, (source.date for source in item.sources))
    if is_too_early and doubted and not cabinet.is_observed:
        item = replace(item, sources=())  # they cannot have reported that it took office
    return statement(text, "page-head", (item,))


def _local_ids(sources: Sequence[str], situation: Situation) -> list[str]:
    """Return the ids of ``sources`` as the rest of the page of a ``situation`` has them."""
    return [name.removeprefix(f"{situation.period.id}/") for name in sources]


def _end(ending: Ending | None, situation: Situation) -> Row:
    """Return how a cabinet ended, as cells of its row."""
    if ending is None:
        return NO_END
    event = ending.entry.event
    text = phrase("page-end", cause=ending.cause.replace(" ", "_"), date=format_day(event.day))
    cited = _local_ids(source_ids(situation.polity, ending.entry), situation)
    (item,) = sourced_evidence(situation, event.kind, text, cited, event.day)
    if event.postdates(source.date for source in item.sources):
        item = replace(item, sources=())
    item = replace(item, is_unchecked=event.is_unchecked, is_assumed=ending.entry.is_own)
    end = statement(capitalize(text), "page-end", (item,))
    return {"cause": str(ending.cause), "end": end, "has_fallen": isinstance(ending.cause, Fate)}


def _unlisted_government(situation: Situation, after: date) -> Iterator[Row]:
    """Yield the government in office if only a formation's file, or the user's, records it."""
    government, names = situation.government, Names(situation)
    since = government.since
    if names.head and since and since > after:
        party = situation.parties.get(party_of(situation, government.head) or "")
        status = "acting" if government.acting else None
        head = phrase("page-head", who=names.head, title=None, status=status)
        yield {
            "first_day": since,
            "since": format_day(since),
            "head": statement(head, "page-head", tenure_evidence(situation)),
            "surname": names.head.shortened,
            "parties": "",
            "color": party and color_of(party),
            "wait": None,
            **NO_END,
        }
