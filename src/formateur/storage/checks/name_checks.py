"""Check that every id mentioned in a record refers to something that exists on that day."""

from collections.abc import Collection, Iterable
from difflib import SequenceMatcher

from formateur.constitution.procedure import Procedure
from formateur.constitution.steps import MOTION_PREFIX, RESULTS
from formateur.errors import nearest, suggest
from formateur.record.descriptions import list_events_to_name
from formateur.record.model.event import find_named
from formateur.record.model.schema import LOWER
from formateur.record.period import Period
from formateur.record.replay.inspection import Inspection
from formateur.record.state.chambers import UPPER, seat_keys
from formateur.voting.references import Reference, ReferenceKind
from formateur.voting.scalars import ID_PATTERN

MISSPELLING_SIMILARITY = 0.8  # the least difflib ratio at which an id counts as misspelt
# These can form and dissolve.
ACTORS = (ReferenceKind.PARTY, ReferenceKind.BLOC, ReferenceKind.ACTOR, ReferenceKind.SEATED)
UNDATED_SECTIONS = ("seating", "people", "patrons")  # may name a party that forms later


def check_names(inspection: Inspection, mentions: Iterable[Reference], overlay: str = "") -> bool:
    """Report each mention of an unknown id to the inspection's collector.

    Parameters
    ----------
    inspection
        The state of the validation, at the day on which the ids are used.
    mentions
        The ids, each with its path and the kind of thing that it must refer to.
    overlay
        The file that they are in; see `Entry.origin`.

    Returns
    -------
    bool
        True if there were no errors; warnings do not count.
    """
    is_valid = True
    known_names: dict[tuple[ReferenceKind, str | int], Collection[str]] = {}  # by kind and section
    for mention in mentions:
        key = (mention.kind, mention.path[0])
        if key not in known_names:
            known_names[key] = _names_at(mention, inspection, overlay)
        message = _describe_problem(mention, inspection, known_names[key])
        if not message:
            continue
        is_warning = _is_warning_only(mention, inspection)
        if (
            is_warning
            and mention.kind is ReferenceKind.VOTED_FOR
            and mention.name in inspection.reported_names
        ):
            continue  # warn only once for each person
        if is_warning:
            inspection.reported_names.add(mention.name)
        inspection.collector.add_at(mention, message, overlay=overlay, warning=is_warning)
        is_valid = is_valid and is_warning
    return is_valid


def _describe_problem(
    mention: Reference, inspection: Inspection, valid_names: Collection[str]
) -> str | None:
    """Return the error message for a mentioned id, or None if it is valid."""
    name, kind = mention.name, mention.kind
    if kind in ACTORS and (
        message := _describe_anachronism(name, inspection)
        or _describe_party_bloc_mixup(mention, inspection)
    ):
        return message
    if name in valid_names or (kind is ReferenceKind.MET and not ID_PATTERN.fullmatch(name)):
        return None
    if kind is ReferenceKind.EVENT:
        return _describe_unknown_event(name, inspection)
    valid_names = dict.fromkeys(valid_names)  # a party may be listed for several reasons
    match kind:
        case ReferenceKind.PERSON | ReferenceKind.VOTED_FOR | ReferenceKind.HOLDER:
            return _describe_unknown_person(mention, valid_names)
        case ReferenceKind.VOTE if name in inspection.procedure.motions:
            return f"{name!r} is a motion; write step: {MOTION_PREFIX}{name}"
        case ReferenceKind.COMMUNITY:
            return (
                f"no party and no person is of the community {name!r}; {suggest(name, valid_names)}"
            )
        case ReferenceKind.SOURCE:
            return f"source {name!r} is not in sources; {suggest(name, valid_names)}"
    return f"unknown {kind.partition(', or')[0]} {name!r}; {suggest(name, valid_names)}"


def _names_at(mention: Reference, inspection: Inspection, overlay: str) -> Collection[str]:
    """Return the ids that are valid for this kind of mention on the day being inspected."""
    if mention.kind is ReferenceKind.EVENT:
        return inspection.events
    record, builder = inspection.period, inspection.builder
    future_parties = inspection.forming if mention.path[0] in UNDATED_SECTIONS else ()
    # A history or an overlay brings in a party by naming it.
    is_derived = overlay or mention.path[0] in ("earlier", "people")
    known_parties = record.known_parties if is_derived else ()
    parties = [*builder.parties, *future_parties, *known_parties]
    return valid_ids(mention.kind, record, inspection.procedure, parties, builder.blocs)


def valid_ids(
    kind: ReferenceKind,
    record: Period,
    procedure: Procedure,
    parties: Collection[str],
    blocs: Collection[str],
) -> Collection[str]:
    """Return the ids that a ``kind`` of reference may have, unless it names an event or a pledge.

    Checks and forms both read this, so that a form offers what is accepted.
    """
    people = record.people
    actors = [*parties, *blocs]
    ballots = [ballot.id for step in procedure.steps.values() for ballot in step.ballots]
    names_by_kind: dict[ReferenceKind, Collection[str]] = {
        ReferenceKind.PARTY: parties,
        ReferenceKind.BLOC: blocs,
        ReferenceKind.ACTOR: actors,
        ReferenceKind.SEATED: [*parties, "vacant"],
        ReferenceKind.PERSON: people,
        ReferenceKind.VOTED_FOR: people,
        ReferenceKind.SOMEBODY: [*people, *actors],
        ReferenceKind.HOLDER: [*people, *parties, "vacant", "expires"],
        ReferenceKind.PATRON: record.patrons,
        ReferenceKind.MET: [*people, *actors, *record.patrons],
        ReferenceKind.COMMUNITY: record.communities,
        ReferenceKind.OFFICE: procedure.offices,
        ReferenceKind.STEP: procedure.steps,
        ReferenceKind.ACT: [*procedure.steps, *procedure.ends],
        ReferenceKind.VOTE: procedure.elements,
        ReferenceKind.BALLOT: ballots,
        ReferenceKind.GROUP: [
            *seat_keys(procedure),
            *([LOWER] if UPPER in procedure.chambers else []),
        ],
        ReferenceKind.DEADLINE: procedure.deadlines,
        ReferenceKind.AMENDMENT: [
            amendment.id for amendment in record.constitution.base.amendments
        ],
        ReferenceKind.MILESTONE: [RESULTS, *procedure.milestones],
        ReferenceKind.SOURCE: record.sources,
    }
    return names_by_kind[kind]


def _describe_unknown_event(name: str, inspection: Inspection) -> str | None:
    """Return an error message unless a ``name`` that is no id is the day and kind of one event."""
    if find_named(name, inspection.period.entries):
        return None
    if similar := nearest(name, inspection.events):
        return f"unknown event {name!r}; did you mean {similar!r}?"
    return f"unknown event {name!r}; {list_events_to_name(inspection.builder.situation())}"


def _describe_anachronism(name: str, inspection: Inspection) -> str | None:
    """Return an error message if a party or bloc has ended, or is not yet formed or known of."""
    if not inspection.has_begun:
        return None
    if ending := inspection.ended.get(name):
        return (
            f"{name!r} ended on {ending.day} ({inspection.place_of(ending)}); correct a date or "
            "the name"
        )
    forming = inspection.forming.get(name)
    if (
        forming is None
        or name in inspection.period.opening.parties
        or name in inspection.builder.blocs
    ):
        return None
    place = inspection.place_of(forming)
    if name not in inspection.builder.parties:
        return f"{name!r} is formed only on {forming.day} ({place}); correct a date or the name"
    if inspection.entry.known < forming.known:
        return (
            f"known on {inspection.entry.known}, but that {name!r} was formed "
            f"only on {forming.known} ({place}); correct a date"
        )
    return None


def _describe_party_bloc_mixup(mention: Reference, inspection: Inspection) -> str | None:
    """Return an error message if a bloc is named where a party is required, or the reverse."""
    name = mention.name
    blocs = inspection.builder.blocs
    if mention.kind is ReferenceKind.BLOC and name in inspection.builder.parties:
        return f"{name!r} is a party, not a bloc; blocs: {', '.join(blocs) or 'none'}"
    if (
        mention.kind in (ReferenceKind.PARTY, ReferenceKind.SEATED)
        and name in blocs.keys() - inspection.builder.parties.keys()
    ):
        return f"{name!r} is a bloc; name the parties in it: {', '.join(blocs[name].members)}"
    return None


def _describe_unknown_person(mention: Reference, valid_names: Collection[str]) -> str:
    """Return the error message for a person who is not listed, suggesting a similar id if any."""
    suggestion = (
        _find_intended_name(mention.name, valid_names)
        if mention.kind is ReferenceKind.VOTED_FOR
        else nearest(mention.name, valid_names)
    )
    advice = f"add it to people, such as {mention.name}: {{name: …}}"
    if suggestion:
        advice = f"did you mean {suggestion!r}? If it is somebody else, add it to people"
    return f"unknown person {mention.name!r}; {advice}"


def _is_warning_only(mention: Reference, inspection: Inspection) -> bool:
    """Return whether an unknown id may be right: a community, or a new name on a ballot paper."""
    if mention.kind is ReferenceKind.VOTED_FOR:
        return not _find_intended_name(mention.name, inspection.period.people)
    return mention.kind is ReferenceKind.COMMUNITY


def _find_intended_name(name: str, valid_names: Collection[str]) -> str | None:
    """Return the valid id of which ``name`` is almost certainly a misspelling, or None."""
    closest = nearest(name, valid_names)
    return (
        closest
        if closest and SequenceMatcher(None, name, closest).ratio() >= MISSPELLING_SIMILARITY
        else None
    )
