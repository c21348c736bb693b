"""Sentence patterns for blocs: who forms, joins or leaves one, its claimed size, and dissent.

They are fallbacks, so that "leaves the Coalition" still means the cabinet where that is its name.
"""

from collections.abc import Iterator, Sequence
from typing import cast

from formateur.errors import ModelError
from formateur.formatting import join_list, make_id
from formateur.record.descriptions import describe_names
from formateur.record.model.commitments import Backs, StaysAway
from formateur.record.model.schema import Membership
from formateur.record.situation import Situation
from formateur.spelling import name_words
from formateur.syntax.grammar import (
    Data,
    Interpretations,
    Match,
    TokenizedSentence,
    sentence_pattern,
    slot,
)
from formateur.syntax.seat_patterns import interpret_split

LEAVE = (
    "(leave | quit | exit | abandon | desert | (pull | walk) out of | break with "
    "| (withdraw | split | break away | defect) from)"
)
JOIN = "(join | rejoin | enter | side with | (defect | switch | go over | return) to)"
CAMP = "(alliance | bloc | camp | coalition | side)"


@slot("bloc")
def match_bloc(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a bloc by its name, or as "Sadr's alliance"; the value is its id."""
    situation = sentence.situation
    for end, actors in sentence.match_slot("actors", position):
        if len(actors) == 1 and actors[0] in situation.blocs:
            yield end, actors[0]
    for end, slots in sentence.match(f"{{of:speakers}} [led] {CAMP}", position):
        own = set(situation.parties_of(slots["of"]))
        around = [key for key, bloc in situation.blocs.items() if own < bloc.members.keys()]
        if around and slots["of"][0] not in situation.blocs:
            yield end, max(around, key=situation.bloc_seats)


@slot("bloc_of_leaders")
def match_bloc_of_leaders(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match people, as in "sides with Amiri and Maliki"; the value is the bloc that they are in."""
    situation = sentence.situation
    for end, people in sentence.match_slot("people", position):
        if not set(people) <= situation.people.keys():
            continue
        parties = {situation.people[person].party for person in people}
        around = [key for key, bloc in situation.blocs.items() if parties <= bloc.members.keys()]
        if around:
            yield end, max(around, key=situation.bloc_seats)


def _members_of(actors: Sequence[str], situation: Situation) -> dict[str, int | None]:
    """Return the parties and independents of some parties and blocs."""
    members: dict[str, int | None] = {}
    for actor in actors:
        members |= situation.members_of(actor)
    return members


def _as_listed(members: Membership) -> list[str | Data]:
    """Return ``members`` as an event lists them."""
    return [party if number is None else {party: number} for party, number in members.items()]


def _departures(movers: Membership, target: Membership, situation: Situation) -> list[Data]:
    """Return the events by which ``movers`` leave their blocs, to be in one with ``target``.

    They stay in a bloc that moves with them, and in one that has the whole target in it.
    """
    events: list[Data] = []
    for bloc in situation.blocs.values():
        leavers = {party: number for party, number in movers.items() if party in bloc.members}
        seated = set(filter(situation.lower_seats_of, bloc.members))
        is_nested = seated <= target.keys() or target.keys() <= bloc.members.keys()
        if leavers and not is_nested:
            events.append({"bloc": {"leaves": bloc.id, "members": _as_listed(leavers)}})
    return events


@sentence_pattern(
    "The CSU leaves the CDU/CSU.",
    f"{{members:signers}} {LEAVE} {{leaves:bloc}} [((and | to) {JOIN} | for) {{joins:bloc}}]",
    f"{{members:signers}} {JOIN} ({{joins:bloc}} | {{joins:bloc_of_leaders}})",
    note="Or 'joins' a bloc, and so leaves any other. The bloc's pledges bind only its members.",
    fallback=True,
)
def interpret_bloc_move(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for parties that leave a bloc, join one, or both."""
    situation = sentence.situation
    movers = _members_of(slots["members"], situation)
    events: list[Data] = []
    if bloc := slots.get("leaves"):
        inside = situation.members_of(bloc)
        if movers.keys().isdisjoint(inside) or bloc in slots["members"]:
            raise _wrong_membership("does not have", slots["members"], bloc, situation)
        leavers = {party: number for party, number in movers.items() if party in inside}
        events.append({"bloc": {"leaves": bloc, "members": _as_listed(leavers)}})
    if bloc := slots.get("joins"):
        inside = situation.members_of(bloc)
        if movers.keys() <= inside.keys():
            raise _wrong_membership("already has", slots["members"], bloc, situation)
        departures = _departures(movers, {**inside, **movers}, situation)
        events += [event for event in departures if event not in events]
        events.append({"bloc": {"joins": bloc, "members": _as_listed(movers)}})
    yield events


@sentence_pattern(
    "3 members of the SPD join the CDU/CSU.",
    (
        "{members:number} ({party:actor} [<members>] | <members> (of | from) {party:actor}) "
        f"[(leave | quit | defect) [and | to]] {JOIN} {{joins:bloc}}"
    ),
    note="Independents join as they are; members of a party leave it.",
    fallback=True,
)
def _interpret_defection_to_bloc(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for some members who join a bloc, and none of its parties."""
    situation, bloc = sentence.situation, slots.pop("joins")
    party = situation.parties.get(slots["party"])
    if party and party.independents:
        already = situation.members_of(bloc).get(slots["party"]) or 0
        yield {"bloc": {"joins": bloc, "members": [{slots["party"]: already + slots["members"]}]}}
        return
    split = cast("Data", next(interpret_split(sentence, slots)))
    yield [split, {"bloc": {"joins": bloc, "members": [split["split"]["into"]]}}]


def _wrong_membership(
    verb: str, actors: Sequence[str], bloc: str, situation: Situation
) -> ModelError:
    seated = filter(situation.lower_seats_of, situation.members_of(bloc))
    members = join_list(map(situation.name_with_article, seated))
    name = situation.name_with_article(bloc)
    named = describe_names(actors, situation)
    return ModelError(f"the record {verb} {named} in {name}, whose members are {members}")


@sentence_pattern(
    "The SPD and the Greens form a bloc.",
    (
        "{members:signers} "
        "(form | create | announce | found | (unite | merge) (in | into | to form)) "
        "[new | joint | single | one | unified] [largest {is_largest=yes}] [parliamentary] "
        "(bloc | alliance) [together] [with {others:signers}] [[called | named] {name:new_name}]"
    ),
    "{members:signers} (ally | join forces | team up | unite | reunite) [with {others:signers}]",
    note="'called NAME' names it; with 'the largest bloc' it also claims that title.",
    fallback=True,
)
def interpret_new_bloc(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for parties and blocs that form a bloc, and so leave any other."""
    situation, actors = sentence.situation, [*slots["members"], *slots.get("others", ())]
    if len(set(actors)) < 2:
        raise ModelError("a bloc takes two; name all who form it")
    members = _members_of(actors, situation)
    for key, existing in situation.blocs.items():
        if existing.members == members:
            raise ModelError(f"they are a bloc already, {situation.name_with_article(key)}")
    name = slots.get("name") or "–".join(map(situation.name, actors)) + " bloc"
    if taken := situation.party_names.by_words.get(name_words(name)):
        other = situation.name_with_article(taken[0])
        raise ModelError(f"that is a name of {other} already; choose another, or say 'joins'")
    bloc = make_id(name)
    formed = {"forms": bloc, "name": name, "members": _as_listed(members)}
    if not slots.get("name"):
        formed["article"] = "the"
    events = [*_departures(members, members, situation), {"bloc": formed}]
    if slots.get("is_largest"):
        events.append({"bloc": {"registers": bloc}})
    yield events


@sentence_pattern(
    "The CDU/CSU breaks up.",
    "{ends:bloc} (break up | split up | fall apart | collapse | dissolve | disband | end)",
    note="Its pledges end with it.",
    fallback=True,
)
def _interpret_end_of_bloc(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for a bloc that ends, with its pledges."""
    events: list[Data] = []
    for key, active in sentence.situation.commitments.items():
        if active.commitment.by == (slots["ends"],):
            events.append({"lifts": {"id": key}})
    yield [*events, {"bloc": slots}]


@sentence_pattern(
    "The CDU/CSU claims 220 members.",
    "{declares:actor} claim [to] {claims:number} (<members> | seats)",
    note="The claim is shown beside its seats, and never added to them.",
    fallback=True,
)
def _interpret_claim(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a bloc or party that says how many members it has."""
    yield {"bloc": slots}


@sentence_pattern(
    "The CSU objects to Merz.",
    "{parties:signers} (dissent (from | on | over) | object to) {subject:candidacy}",
    "{parties:signers} break with {:bloc} (on | over) {subject:candidacy}",
    note="If its bloc backs him. It is then counted as undeclared, and not against.",
    fallback=True,
)
def _interpret_dissent(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the change by which a bloc's pledge for a candidate no longer binds some parties."""
    situation, candidates = sentence.situation, set(slots["subject"].get("candidate", ()))
    parties = situation.parties_of(slots["parties"])
    for key, active in situation.commitments.items():
        pledge = active.commitment
        if not (isinstance(pledge, Backs) and candidates.intersection(pledge.targets)):
            continue
        blocs = [actor for actor in pledge.by if actor in situation.blocs]
        if set(parties) < set(situation.parties_of(blocs)):
            dissent = list(dict.fromkeys([*pledge.dissent, *parties]))
            yield {"changes": {"id": key, "dissent": dissent}}
            return
    named = describe_names(slots["parties"], situation)
    raise ModelError(f"no bloc with {named} in it backs this candidate; say 'votes against'")


@sentence_pattern(
    "The SPD and the Greens agree on Merz.",
    (
        "{by:signers} ((agree | settle | compromise) on | (unite | rally) behind) "
        "{backs:candidacy} [as (compromise | consensus | joint) [candidate]]"
    ),
    note="Each votes for him, and ends any boycott of that vote.",
    fallback=True,
)
def _interpret_joint_candidate(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the pledges of parties that agree on a candidate."""
    situation = sentence.situation
    office = slots["backs"].get("office", situation.procedure.leading_office)
    events: list[Data] = []
    for actor in slots["by"]:
        events.append({"commits": {"by": [actor], "backs": slots["backs"], "depth": "vote"}})
        for step in _boycotted_steps(actor, situation):
            if situation.procedure.steps[step].fills == office:
                events.append({"commits": {"by": [actor], "attends": step}})
    yield events


def _boycotted_steps(actor: str, situation: Situation) -> list[str]:
    parties, steps = set(situation.members_of(actor)), []
    for active in situation.commitments.values():
        boycott = active.commitment
        if isinstance(boycott, StaysAway) and parties.intersection(
            situation.parties_of(boycott.by)
        ):
            steps.append(boycott.stays_away)
    return list(dict.fromkeys(steps))
