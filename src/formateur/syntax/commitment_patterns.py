"""Sentence patterns for making, changing and lifting commitments.

There is one pattern for each kind of commitment, generated from the wordings that its class
declares in ``record.model.commitments``. The *subject* of a commitment is what it is about: a
candidate, a vote, other parties.
"""

import re
from collections.abc import Iterable, Iterator
from functools import partial
from itertools import chain
from typing import Any

from formateur.errors import ModelError
from formateur.formatting import format_date, join_list
from formateur.record.descriptions import describe_commitment, describe_names
from formateur.record.events import Lift
from formateur.record.model.commitment_terms import Candidacy, Commitment, Holding
from formateur.record.model.commitments import KINDS, Votes
from formateur.record.situation import Situation
from formateur.syntax.alliances import groups_of_independents
from formateur.syntax.grammar import (
    SENTENCE_PATTERNS,
    Data,
    Interpretations,
    Match,
    SentencePattern,
    TokenizedSentence,
    escape_pattern,
    slot,
)
from formateur.syntax.name_slots import match_list
from formateur.syntax.vocabulary import COLOUR_WORDS, PARTY_DESCRIPTORS
from formateur.voting.references import ReferenceKind

ORDINALS = ("first", "second", "third", "fourth", "fifth")
TERMS = (
    "[{sitting:day}] [until {until:day}] [<ballots>] "
    "[{except:number} of members excepted] [{dissent:actors} dissenting] <conditions> "
    "[preference {firmness=preference} | presumed {firmness=presumed}]"
)
CANDIDACY = (
    "([~ (candidacy | bid | nomination) of] {candidate:people} [candidacy | bid | investiture] "
    "| [any] [{office:office}] candidate of {of:actors} "
    "| {of:actors} [{office:office}] candidate "
    "| anybody | anyone) "
    "[(as | for | to be | to become) {office:office} | <to form>]"
)
LED_CABINET = (
    "<any cabinet> ((<led by> | under | with) {leader:would_be_head} "
    "| ((led | headed) by | under) {of:actors}) "
    "| [any] ({leader:would_be_head} [led] | {of:actors} led) <bare cabinet>"
)
MEMBERS = "(<members> | representatives | backbenchers | rebels | MKs | TDs | {chamber:senators})"
VOTERS = (
    f"({{members:number}} ([{{chamber:chamber}}] {{party:actor}} [{MEMBERS}] "
    f"| {MEMBERS} (of | from) {{party:actor}} | of {{party:actor}} [{MEMBERS}]) "
    f"| [all] ({{by:actors}} {MEMBERS} | {MEMBERS} of {{by:actors}}) "
    "| {chamber:chamber} {by:actors} "
    "| {by:speakers} {named=yes}) "
    "[in {chamber:chamber}]"
)
EXAMPLES = {
    "step_or_next": "the election of a chancellor",
    "candidacy": "Merz",
    "holding": "Scholz as chancellor",
    "actors": "the CDU",
    "together": "the SPD and the Greens",
    "nothing": "",
}


@slot("voters")
def match_voters(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match who makes a commitment: "the SPD", "90 Labour MPs", "4 Republican senators".

    The value holds the commitment's ``by`` and, if they are given, ``members`` and ``chamber``.
    """
    # A name such as "Former FPM deputies" or "5 Stars" is read as a name.
    name_ends = {end for end, _ in sentence.match_slot("speakers", position)}
    for end, slots in sentence.match(VOTERS, position):
        if end in name_ends and slots.keys() != {"by", "named"}:
            continue
        terms = {key: slots[key] for key in ("by", "members", "chamber") if key in slots}
        if slots.get("members"):
            for party in _with_enough_members(slots["party"], slots["members"], sentence):
                yield end, {"by": [party], **terms}
        elif "by" in slots and not _is_faction(sentence, position, end):
            yield end, terms


def _with_enough_members(party: str, members: int, sentence: TokenizedSentence) -> list[str]:
    """Return ``party``; or, if it has too few independents, their other groups that have enough."""
    situation = sentence.situation
    groups = groups_of_independents(situation)
    if not sentence.is_assumption or party not in groups or situation.seats_of(party) >= members:
        return [party]
    return [group for group in groups if situation.seats_of(group) >= members] or [party]


def _is_faction(sentence: TokenizedSentence, start: int, end: int) -> bool:
    """Return whether words may mean only part of a party: "SPD rebels", "centrist Democrats"."""
    first = sentence.skip_fillers(start)
    words = sentence.words[first:end]
    if not words:  # a party's letter, such as Denmark's A, is also an article
        return False
    is_described = words[0] in PARTY_DESCRIPTORS | COLOUR_WORDS and not any(
        sentence.words[name_end] != "wing"
        for name_end, _ in sentence.match_slot("known_actor", first)
    )
    if end in dict(sentence.match_slot("speakers", start)):
        return sentence.is_assumption and is_described and first == start and words[-1][-1] == "s"
    return is_described or not {"rebels", "backbenchers"}.isdisjoint(words)


@slot("chamber")
def match_named_chamber(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match one chamber of a parliament that has several; the value is its id."""
    chambers = sentence.situation.procedure.chambers
    separate = [name for name, chamber in chambers.items() if not chamber.joins]
    generic_names = dict(zip(separate, ("lower", "upper"), strict=False)) if separate[1:] else {}
    for name, chamber in chambers.items():
        names = [escape_pattern(text) for text in (name, chamber.name, chamber.plain) if text]
        if chamber.name.startswith("House of "):  # "House Republicans", "the Lords"
            names.append("House" if name == separate[0] else chamber.name.split()[-1])
        if name in generic_names:
            names.append(f"{generic_names[name]} (house | chamber)")
        yield from ((end, name) for end in sentence.match_ends(" | ".join(names), position))


@slot("senators")
def match_senators(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match "senators" if the constitution has a senate; the value is that chamber's id."""
    for name, chamber in sentence.situation.procedure.chambers.items():
        if "senat" in f"{name} {chamber.name} {chamber.plain}".lower() and not chamber.joins:
            yield from ((end, name) for end in sentence.match_ends("senators", position))


@slot("candidacy")
def match_candidacy(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a candidate, any candidate of a party, or "anybody", with an optional office.

    The value holds the fields of a ``Candidacy``.
    """
    # The government that is in office or in question is supported from outside instead.
    in_question = sentence.match_ends("<cabinet>", position)
    for end, leadership in sentence.match_slot("led_cabinet", position):
        if end not in in_question:
            yield end, leadership
    for end, slots in sentence.match(CANDIDACY, position):
        if "office" in slots:
            yield end, slots
        elif sentence.is_assumption and _has_bare_new_name(slots.get("candidate", ()), sentence):
            continue  # it might as well be a party or a law
        elif slots:
            yield end, slots | infer_office(slots.get("candidate", ()), sentence.situation)


@slot("led_cabinet")
def match_led_cabinet(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match "a government led by Kickl" or "an FPÖ-led cabinet"; the value is a ``Candidacy``."""
    for end, slots in sentence.match(LED_CABINET, position):
        if "of" in slots:
            yield end, slots | infer_office((), sentence.situation)
        else:
            yield end, slots["leader"]


@slot("would_be_head")
def match_would_be_head(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match people as those who would lead a government; the value is a ``Candidacy``."""
    situation = sentence.situation
    for end, slots in sentence.match("{candidate:people} [as {office:office}]", position):
        is_head = slots.get("office") in (None, situation.procedure.leading_office)
        # After "with", an unknown name is as likely a party's.
        may_be_party = sentence.is_assumption or sentence.words[position - 1] == "with"
        is_unclear = may_be_party and _has_bare_new_name(slots["candidate"], sentence)
        if is_head and ("office" in slots or not is_unclear):
            yield end, infer_office((), situation) | slots


def _has_bare_new_name(people: Iterable[str], sentence: TokenizedSentence) -> bool:
    """Return whether one of these people is not on record, and is named without a party."""
    new_people = sentence.new_people or {}
    return any(person in new_people and not new_people[person].party for person in people)


def infer_office(people: Iterable[str], situation: Situation) -> Data:
    """Return ``{"office": id}`` for the one office that ``people`` stand for.

    That of the head of government goes without saying, unless another is to be filled first.
    """
    offices = {
        step.fills
        for name, step in situation.procedure.steps.items()
        if situation.candidates.get(name, {}).keys() & people
    }
    if len(offices) == 1 and offices - {None, situation.procedure.leading_office}:
        return {"office": offices.pop()}
    procedure = situation.procedure
    awaited = procedure.steps[situation.stage].fills if situation.stage else None
    if not procedure.leading_office or procedure.is_on_government(awaited):
        return {}
    stand_to_lead = bool(offices) and offices <= {None, procedure.leading_office}
    if stand_to_lead or _are_barred_by_custom(people, awaited, situation):
        return {"office": procedure.leading_office}
    return {}


def _are_barred_by_custom(people: Iterable[str], office: str | None, situation: Situation) -> bool:
    """Return whether a custom reserves ``office`` for a community that ``people`` are not of."""
    known, communities = situation.people, set()
    for person in filter(None, map(known.get, people)):
        party = situation.parties.get(person.party or "")
        communities.add(person.community or (party.community if party else None))
    for custom in situation.customs:
        reserved = custom.custom.community if isinstance(custom.custom, Holding) else None
        if reserved and custom.office == office:
            return bool(communities) and communities.isdisjoint({reserved, None})
    return False


@slot("holding")
def match_office_holders(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match "A or B as OFFICE"; the value holds the fields of a ``Holding``."""
    for end, holders in match_list(sentence, position, "holder"):
        for office_end, slots in sentence.match("as {office:office}", end):
            yield office_end, {**slots, "in": holders}


@slot("holder")
def match_holder(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a person or "somebody of PARTY"; the value is the id of the person or party."""
    for end, slots in sentence.match("{who:person} | somebody of {who:actor}", position):
        yield end, slots["who"]


@slot("condition")
def match_condition(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match the condition of a commitment, after "if" or "unless".

    The value is a dictionary if the model can evaluate the condition (who is in the cabinet, who
    holds an office), and otherwise its text.
    """
    structured = [
        *_match_cabinet_condition(sentence, position),
        *sentence.match("{in:anybodies} become {office:office}", position),
    ]
    free_text = [
        (end, text)
        for end, text in sentence.match_slot("text", position)
        if not re.search(r"\((preference|presumed)\)", text)
    ]
    yield from structured or free_text[-1:]


def _match_cabinet_condition(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match "A and B join the cabinet" or "A or B joins the cabinet"."""
    pattern = "[either] {cabinet:actors} (join | be in) <cabinet>"
    for end, slots in sentence.match(pattern, position):
        words = sentence.words[position:end]
        if "or" not in words:
            yield end, slots
            continue
        ands_in_names = sum(
            sentence.situation.name(actor).count(" and ") for actor in slots["cabinet"]
        )
        if words.count("and") <= ands_in_names:  # "A and B or C" is ambiguous and stays text
            yield end, {**slots, "either": "true"}


@slot("ballot")
def match_ballot(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a ballot of any step by its id or, failing that, its position; the value is its id."""
    steps = sentence.situation.procedure.steps.values()
    names = {ballot.id: ballot.id for step in steps for ballot in step.ballots}
    for step in (step for step in steps if len(step.ballots) > 1):
        for ordinal, ballot in zip(ORDINALS, step.ballots, strict=False):
            names.setdefault(ordinal, ballot.id)
            if ballot.times != 1:  # later positions are rounds of this one
                break
    for word, name in names.items():
        for end, _ in sentence.match(word, position):
            yield end, name


@slot("ballots")
def match_ballots(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a list of ballots, such as "first and second"; the value is the list of their ids."""
    return match_list(sentence, position, "ballot")


@slot("ballots_from")
def match_ballots_from(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a ballot; the value lists its id and the ids of the ballots that follow it."""
    for end, first in sentence.match_slot("ballot", position):
        ballots: list[str] = []
        for step in sentence.situation.procedure.steps.values():
            names = [ballot.id for ballot in step.ballots]
            ballots += names[names.index(first) :] if first in names else []
        yield end, [*dict.fromkeys(ballots)]


def interpret_commitment(kind: str, sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for a sentence that makes, changes or lifts a commitment of a given kind.

    ``slots`` holds the commitment's fields, the value of a ``voters`` slot, and ``how``, which is
    the kind of event if it is not ``commits``.
    """
    slots = {**slots.pop("voters", {}), **slots}
    if slots.pop("onward", None) and kind == "backs" and "second" in sentence.words:
        return  # "from the second ballot on" is a second choice
    event_kind = slots.pop("how", "commits")
    if event_kind == "lifts" and slots.keys() & {"when", "unless", "until", "sitting", "ballots"}:
        raise ModelError("a pledge ends whole and at once; say what is promised instead")
    if slots.get(kind) == "itself":
        slots[kind] = (
            [*sentence.situation.parties_of(slots["by"])] if kind == "together" else slots["by"]
        )
    subject, procedure = slots.get(kind), sentence.situation.procedure
    says_or = sentence.lenient and "or" in sentence.words
    if isinstance(subject, list) and says_or and ":or" not in KINDS[kind].PROMISE_TEMPLATE:
        raise ModelError("'or' is not allowed here; name everybody who is meant, with 'and'")
    if (
        isinstance(subject, str)
        and subject in procedure.elements
        and subject not in procedure.steps
    ):
        raise ModelError(
            "who comes is counted only at the votes that fill an office, not at a motion"
        )
    if event_kind == "lifts" and (narrowed := _narrowed_commitments(kind, slots, sentence)):
        yield narrowed
    elif (
        event_kind == "lifts"
        and slots["by"][1:]
        and not _commitments_of_kind(kind, slots, sentence)
    ):
        by_actor = (
            _commitments_to_lift(kind, {**slots, "by": [actor]}, sentence) for actor in slots["by"]
        )
        yield [{"lifts": {"id": commitment_id}} for commitment_id in chain.from_iterable(by_actor)]
    elif event_kind == "lifts":
        yield from (
            {"lifts": {"id": commitment_id}}
            for commitment_id in _commitments_to_lift(kind, slots, sentence)
        )
    elif kind not in slots:
        return
    elif event_kind == "changes" and (existing := _commitments_of_kind(kind, slots, sentence)):
        same_subject = [
            commitment_id
            for commitment_id in existing
            if _has_subject(commitment_id, slots[kind], sentence)
        ]
        terms = {key: value for key, value in slots.items() if key != "by"}
        yield from (
            {"changes": {"id": commitment_id, **terms}}
            for commitment_id in same_subject or existing
        )
    else:
        yield [{"commits": {**slots, "by": by}} for by in group_authors(kind, slots)]


def group_authors(kind: str, slots: Data) -> list[list[str]]:
    """Return the ``by`` list of each commitment to create: usually one for each actor named."""
    commitment = KINDS[kind].model_validate({**slots, "id": "new", "by": slots["by"][0]})
    if commitment.allows_several_authors:
        return [slots["by"]]
    if commitment.authors != commitment.by:
        return [slots["by"][:1]]
    return [[actor] for actor in slots["by"]]


def _withdrawable(situation: Situation) -> dict[str, Commitment]:
    """Return by id the commitments in force, and as they were those that a deal has broken.

    A party may sign first, and say only afterwards that it drops its pledge.
    """
    commitments = {name: active.commitment for name, active in situation.commitments.items()}
    lifted = {entry.what.id for entry in situation.entries if isinstance(entry.what, Lift)}
    for lapse in reversed(situation.lapses):
        if lapse.cause.event.kind != "commits" and lapse.part.id not in lifted:
            commitments[lapse.part.id] = lapse.was.commitment
    return commitments


def _commitments_of_kind(kind: str, slots: Data, sentence: TokenizedSentence) -> list[str]:
    """Return the ids of the voters' commitments of a kind, or the id given in the file's entry."""
    actors = slots["by"]
    if "id" in sentence.extra_keys:
        active = sentence.situation.commitments.get(str(sentence.extra_keys["id"]))
        return [active.commitment.id] if active and {*active.commitment.by} & {*actors} else []
    return [
        commitment.id
        for commitment in _withdrawable(sentence.situation).values()
        if commitment.kind == kind
        and {*actors} == {*commitment.by}
        and _has_same_scope(commitment, slots)
    ]


def _has_same_scope(commitment: Commitment, slots: Data) -> bool:
    """Return whether a commitment has the members, chamber and motion of a sentence."""
    keys = ("members", "chamber", "motion")
    return all(getattr(commitment, key, None) == slots.get(key) for key in keys)


def _has_subject(commitment_id: str, subject: Any, sentence: TokenizedSentence) -> bool:
    """Return whether a commitment is about this subject, which may be partly specified or None."""
    terms = _withdrawable(sentence.situation).get(commitment_id)
    if subject is None or terms is None:
        return True
    recorded = terms.model_dump(mode="json", by_alias=True)[terms.kind]
    if isinstance(subject, dict) and isinstance(recorded, dict):
        return all(
            recorded.get(key) in (value, None)
            or (key == "candidate" and {*value} <= {*recorded[key]})
            for key, value in subject.items()
        )
    return {*subject} == {*recorded} if isinstance(subject, list) else bool(subject == recorded)


def _narrowed_commitments(kind: str, slots: Data, sentence: TokenizedSentence) -> list[Data]:
    """Return the events that strike some parties, but not all, from those that a refusal names."""
    events: list[Data] = []
    if kind not in ("never_with", "not_relying_on") or "id" in sentence.extra_keys:
        return events
    known = _withdrawable(sentence.situation)
    for commitment_id in _commitments_of_kind(kind, slots, sentence):
        refused = known[commitment_id].subject
        if {*slots.get(kind, refused)} == {*refused}:
            return []
        if {*slots[kind]} < {*refused}:
            events.append({"lifts": {"id": commitment_id, "towards": slots[kind]}})
    return events


def _commitments_to_lift(kind: str, slots: Data, sentence: TokenizedSentence) -> list[str]:
    """Return the ids of the commitments that a sentence lifts; raise ``ModelError`` if none."""
    situation = sentence.situation
    existing = _commitments_of_kind(kind, slots, sentence)
    if matching := [
        commitment_id
        for commitment_id in existing
        if _has_subject(commitment_id, slots.get(kind), sentence)
    ]:
        return matching
    parties = {*situation.parties_of(slots["by"])}
    descriptions = [
        f"{describe_commitment(active.commitment, situation)} (since "
        f"{format_date(active.entry.day)})"
        for active in situation.commitments.values()
        if parties & {*situation.parties_of(active.commitment.by)}
    ]
    authors = describe_names(slots["by"], situation)
    raise ModelError(
        f"the record has no such commitment of {authors}; it has "
        f"{join_list(descriptions or ['none'])}"
    )


def _subject_slot(key: str, kind: type[Commitment]) -> str:
    """Return the name of the slot that matches the subject of a kind of commitment."""
    field = kind.model_fields[key]
    if field.annotation is Candidacy:
        return "candidacy"
    if field.annotation is Holding:
        return "holding"
    if ReferenceKind.STEP in field.metadata:
        return "step_or_next"
    return "actors" if ReferenceKind.ACTOR in field.metadata else "nothing"


def commitment_pattern(key: str, kind: type[Commitment]) -> SentencePattern:
    """Build the sentence pattern that makes, changes and lifts one kind of commitment.

    Parameters
    ----------
    key
        The kind's key in files, such as ``backs``.
    kind
        Its class. ``PROMISE_TEMPLATE`` and ``SYNONYM_PATTERNS`` give the verb phrases,
        ``OBSTACLE_TEMPLATE`` the noun phrase.
    """
    slot_name = _subject_slot(key, kind)
    placeholder, subject_slot = rf"\{{{key}(:or)?\}}", f"{{{key}:{slot_name}}}"
    verb_pattern = re.sub(
        placeholder, subject_slot, " | ".join((kind.PROMISE_TEMPLATE, *kind.SYNONYM_PATTERNS))
    )
    noun_pattern = re.sub(placeholder, subject_slot, kind.OBSTACLE_TEMPLATE)
    # A final "of …", "for …" or "on …" is optional: "ends its boycott".
    noun_pattern = re.sub(r" ((?:of|for|on) \{[^}]*\})$", r" [\1]", noun_pattern)
    patterns = (
        f"<will> [now {{how=changes}} | no longer {{how=lifts}}] ({verb_pattern}) {TERMS}"
        f" | {noun_pattern} end {{how=lifts}}"
        f" | (end | drop | lift | withdraw) {noun_pattern} {{how=lifts}}"
        " | (drop | withdraw | abandon | break | give up | go back on) (pledge | promise | vow) "
        f"[to] ({verb_pattern}) {{how=lifts}}"
    )
    # Other concessions, such as "come to", are commitments of their own.
    if kind.CONCESSION_TEMPLATE.startswith(("accept", "do without", "give up")):
        concession = re.sub(placeholder, subject_slot, kind.CONCESSION_TEMPLATE)
        patterns += f" | <will> {concession} {{how=lifts}}"
    example = (
        "The SPD will "
        f"{re.sub(placeholder, EXAMPLES.get(key, EXAMPLES[slot_name]), kind.PROMISE_TEMPLATE)}."
    )
    return SentencePattern(
        "commitment_patterns",
        example,
        f"{{voters:voters}} ({patterns})",
        partial(interpret_commitment, key),
        (kind.__doc__ or "").replace("``", "'"),
    )


SENTENCE_PATTERNS.extend(
    commitment_pattern(key, kind) for key, kind in KINDS.items() if kind is not Votes
)
