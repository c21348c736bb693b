"""Consistency checks for the header of a formation file, which is everything but its events."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from typing import Any

from formateur.constitution.checks.examples import condition_uses
from formateur.constitution.procedure import Procedure
from formateur.errors import suggest
from formateur.record.model.commitments import POLITY
from formateur.record.model.event import names_in
from formateur.record.model.schema import membership_problems, split_of
from formateur.record.period import Period
from formateur.record.replay.inspection import Inspection, ProblemCollector
from formateur.record.state.chambers import (
    UPPER,
    describe_ungrouped_seats,
    first_chamber_seats,
    seat_keys,
    seat_problems,
)
from formateur.storage.checks.name_checks import check_names
from formateur.voting.references import Reference, ReferenceKind, find_references
from formateur.voting.rules import VoteThreshold, leaf_conditions
from formateur.voting.scalars import KeyPath

HEX_COLOR = re.compile(r"#[0-9a-fA-F]{6}")
MAX_PARTIES_WITHOUT_SEATING = 4  # so few are readable in a chart in any order
NOTES_SOURCE = "my-notes"  # a new file lists this source for its first event
RESERVED_IDS = {
    "vacant": "the empty seats",
    "largest": "the largest party, in a constitution",
    POLITY: "the author of customs",
}


def check_header(inspection: Inspection) -> None:
    """Report every problem outside a record's events to the inspection's collector.

    This covers dates, ids, parties, seat totals, blocs, patrons, customs and unused sources.
    """
    record, collector = inspection.period, inspection.collector
    begins, election = record.header.begins, record.header.election
    if begins and election and begins < election:
        place = collector.documents[""].describe_place(("election",))
        message = f"{begins} is before the election on {election} ({place}); correct a date"
        collector.add(("begins",), message)
    files = {"": record.header, **record.overlays}
    mentions_by_file = {overlay: list(find_references(file)) for overlay, file in files.items()}
    for overlay, file_mentions in mentions_by_file.items():
        check_names(
            inspection,
            [mention for mention in file_mentions if mention.path[0] != "events"],
            overlay,
        )
    _check_ids(record, collector)
    _check_parties(record, inspection.procedure, collector)
    _check_seats(record, inspection.procedure, collector)
    _check_seating(record, collector)
    _check_blocs(inspection)
    _check_patrons(record, collector)
    _check_customs(record, collector)
    _check_parties_in_constitution(record, collector)
    _check_sources(record, chain(*mentions_by_file.values()), collector)


def _sections_by_file(record: Period, section: str) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield (overlay id, section) for the formation's file, whose id is empty, and each overlay."""
    yield "", getattr(record.header, section)
    for name, file in record.overlays.items():
        yield name, getattr(file, section)


def _check_ids(record: Period, collector: ProblemCollector) -> None:
    """Report ids of parties, blocs and patrons that are reserved words or are used twice."""
    nouns = {"parties": "party", "blocs": "bloc", "patrons": "patron"}
    first_section: dict[str, str] = {}  # the section in which each id stood first
    for section in nouns:
        for name in getattr(record.header, section):
            if name in RESERVED_IDS:
                message = (
                    f"{name!r} is taken: it stands for {RESERVED_IDS[name]}; choose another id"
                )
                collector.add((section, name), message, key=True)
            if name in first_section:
                place = collector.documents[""].describe_place((first_section[name], name))
                message = (
                    f"{name!r} is a {nouns[first_section[name]]} too ({place}); "
                    "parties, blocs and patrons share their names, so choose another"
                )
                collector.add((section, name), message, key=True)
            first_section.setdefault(name, section)


def _check_parties(record: Period, procedure: Procedure, collector: ProblemCollector) -> None:
    """Report parties with an invalid colour, seats in no group, or an unknown party to follow."""
    for name, party in record.file.parties.items():
        path: KeyPath = ("parties", name)
        # An unknown group is reported by check_names.
        has_unknown_group = party.group and party.group not in seat_keys(procedure)
        if not has_unknown_group and (
            message := describe_ungrouped_seats(procedure, party, split_of(party.seats))
        ):
            collector.add(path, message, key=True)
        for index, followed in enumerate(party.follows):
            if followed not in (known := {*record.file.parties, *record.known_parties}):
                hint = suggest(followed, sorted(known))
                collector.add((*path, "follows", index), f"unknown party {followed!r}; {hint}")
        if party.colour is not None and not HEX_COLOR.fullmatch(party.colour):
            collector.add(
                (*path, "colour"), f'{party.colour!r} is not a colour; write it as "#0b6e4f"'
            )


def _check_seats(record: Period, procedure: Procedure, collector: ProblemCollector) -> None:
    """Report chambers and groups whose seats do not add up to their size."""
    seats = {name: split_of(party.seats) for name, party in record.file.parties.items()}
    if set().union(*seats.values()) - {"", *seat_keys(procedure)}:
        return  # check_names reports the unknown chamber or group; the sums would only mislead
    file = record.file
    vacant = Counter(record.opening.vacant)
    vacant.update(record.opening.seats_not_called())
    if not record.is_day_by_day and not first_chamber_seats(procedure, seats.values()):
        return  # they are not on record
    unknown = () if record.is_day_by_day else (UPPER,)  # a history may lack that count
    for message in seat_problems(
        procedure, record.begins, file.parties, seats, vacant, may_be_unknown=unknown
    ):
        collector.add(("parties",), message, key=True)


def _check_seating(record: Period, collector: ProblemCollector) -> None:
    """Warn if there is neither a seating order nor left-right positions to draw the chamber by."""
    parties = record.file.parties.values()
    has_positions = any("left_right" in party.positions for party in parties)
    is_large = record.is_day_by_day and len(parties) > MAX_PARTIES_WITHOUT_SEATING
    if is_large and not record.header.seating and not has_positions:
        message = (
            "nothing says who sits beside whom; "
            "add seating: [ID, …], parties and blocs from left to right"
        )
        collector.add(("parties",), message, key=True, warning=True)


def _check_blocs(inspection: Inspection) -> None:
    """Report blocs whose membership is inconsistent with the parties and their seats."""
    for name, bloc in inspection.period.header.blocs.items():
        problems = membership_problems(
            bloc.members, inspection.builder.parties, inspection.seats_of
        )
        for path, message in problems:
            inspection.collector.add(("blocs", name, "members", *path), message)
        if problem := inspection.claim_problem(bloc.claims.used if bloc.claims else None):
            inspection.collector.add(("blocs", name, "claims"), problem)


def _check_patrons(record: Period, collector: ProblemCollector) -> None:
    """Report a patron's leverage that ends before it begins."""
    for overlay, patrons in _sections_by_file(record, "patrons"):
        for name, patron in patrons.items():
            for index, claim in enumerate(patron.leverage):
                if claim.since and claim.until and claim.until < claim.since:
                    path = ("patrons", name, "leverage", index, "until")
                    message = f"ends on {claim.until}, before it begins on {claim.since}"
                    collector.add(path, message, overlay=overlay)


def _check_customs(record: Period, collector: ProblemCollector) -> None:
    """Report customs whose author is not ``polity``."""
    for index, custom in enumerate(record.header.customs):
        if custom.by != (POLITY,):
            message = f"a custom is of the polity, not of {', '.join(custom.by)}; write by: polity"
            collector.add(("customs", index, "by"), message)


def _check_parties_in_constitution(record: Period, collector: ProblemCollector) -> None:
    """Report parties that the constitution's rules name but the period does not list."""
    procedure = record.constitution.base
    required_parties = []
    for use in condition_uses(procedure):
        for _, leaf in leaf_conditions(use.condition, procedure.conditions):
            if isinstance(leaf, VoteThreshold) and leaf.party:
                required_parties.append(leaf.party)
    thresholds = [step.only_if for step in procedure.steps.values() if step.only_if]
    required_parties += [threshold.party for threshold in thresholds if threshold.party]
    for party in dict.fromkeys(required_parties):
        if party != "largest" and party not in record.file.parties:
            message = (
                f"{procedure.constitution} asks for the seats of the party {party!r}, "
                "which is not in this formation"
            )
            collector.add(("constitution",), f"{message}; {suggest(party, record.file.parties)}")


def _check_sources(
    record: Period, all_mentions: Iterable[Reference], collector: ProblemCollector
) -> None:
    """Warn of sources that are listed but never cited."""
    used = {mention.name for mention in all_mentions if mention.kind is ReferenceKind.SOURCE}
    used |= names_in(entry for entry in record.entries if entry.is_history)
    used |= record.opening.standing_names()
    for party in record.file.parties.values():
        used |= {position.source for position in party.positions.values()}
    for overlay, sources in _sections_by_file(record, "sources"):
        for name in sources:
            if name not in used and name != NOTES_SOURCE:
                message = "this source is never used; delete it, or name it where it belongs"
                collector.add(("sources", name), message, overlay=overlay, key=True, warning=True)
