"""English names of parties, people and offices, and descriptions of commitments and events.

The templates of a commitment are defined with its kind in ``commitments.py``, and filled in here.
"""

import re
from collections.abc import Iterable, Sequence

from formateur.constitution.step_text import step_label
from formateur.formatting import (
    capitalize,
    count,
    format_date,
    join_list,
    possessive,
    sentence,
    third_person,
    with_article,
)
from formateur.record.model.commitment_terms import Candidacy, Commitment, Fact, Holding
from formateur.record.model.commitments import POLITY, Backs
from formateur.record.model.event import Entry, entries_by_name
from formateur.record.model.fates import Gravity
from formateur.record.situation import Situation
from formateur.record.state.held_votes import HeldVote

MAX_EVENTS_LISTED = 10

# The Greens, independents, former members of Azm; not Shas.
PLURAL = re.compile(r"^[a-z](?:(?! of | for ).)*[^sA-Z]s$|^former members |^individuals with ")


class NameList(tuple[str, ...]):
    """Names in a template: ``{key}`` lists them with *and*, ``{key:or}`` with *or*."""

    __slots__ = ()

    def __format__(self, last: str) -> str:
        return join_list(self, last or "and")


def describe_actor(actor: str, situation: Situation) -> str:
    """Return the name of a party, bloc or person with its article, without any parenthesis."""
    if actor == POLITY:
        return "everybody who keeps the custom"
    if actor in situation.blocs or actor in situation.parties:
        return situation.name_with_article(actor).split(" (")[0]
    if actor in situation.people:
        return describe_person(actor, situation)
    return f"the {actor.removeprefix('the ')}"


def describe_person(person: str, situation: Situation) -> str:
    """Return a person's name, without any parenthesis."""
    return situation.name(person).split(" (")[0]


def describe_office(office: str, situation: Situation) -> str:
    """Return the plain name of an office: *president*."""
    definition = situation.procedure.offices.get(office)
    return (definition.plain or definition.name) if definition else office.replace("_", " ")


# --- what somebody has said -----------------------------------------------------------------------


def describe_end(terms: Commitment) -> str:
    """Return the words for the last day of a commitment, after a space; empty if it has none."""
    return f" until {format_date(terms.until)}" if terms.until else ""


def describe_terms(terms: Commitment, situation: Situation) -> str:
    """Return a commitment as a verb phrase that follows *will*, with its dates and conditions."""
    text = fill_template(terms.promise_template, terms, situation)
    if terms.sitting:
        text += f" on {format_date(terms.sitting)}"
    text += describe_end(terms)
    if terms.ballots:
        text += f", at the {join_list(terms.ballots)} ballot"
    if terms.except_:
        text += f" ({terms.except_} of its members excepted)"
    if isinstance(terms, Backs) and terms.dissent:
        text += f" ({describe_names(terms.dissent, situation)} dissenting)"
    return text + describe_conditions(terms.unless, terms.when, situation)


def describe_conditions(
    unless: str | Fact | None, when: str | Fact | None, situation: Situation
) -> str:
    """Return the clauses ", unless ..." and ", if ..." of a commitment; empty if it has none."""
    return "".join(
        f", {conjunction} {_describe_condition(condition, situation)}"
        for conjunction, condition in (("unless", unless), ("if", when))
        if condition
    )


def describe_commitment(terms: Commitment, situation: Situation) -> str:
    """Return a commitment as a noun phrase: *Siyada's boycott of the election of a president*."""
    phrase = fill_template(terms.obstacle_template, terms, situation)
    if terms.by == (POLITY,):
        return f"the {phrase}"
    return f"{possessive(describe_authors(terms, situation))} {phrase}"


def describe_authors(terms: Commitment, situation: Situation) -> str:
    """Return whom a commitment binds: *the SPD*, *4 of the Republicans in the Senate*."""
    authors = join_list(describe_actor(actor, situation) for actor in terms.by)
    if terms.members:
        authors = describe_part(terms.members, authors)
    if terms.chamber:
        authors += f" in {describe_chamber(terms.chamber, situation)}"
    return authors


def describe_part(members: int, name: str) -> str:
    """Return so many ``members`` of a party: *4 of the Greens*, *1 member of the SPD*."""
    if PLURAL.search(name):
        return f"{members} of the {name.removeprefix('the ')}"
    return f"{count(members, 'member')} of {name}"


def describe_chamber(chamber: str, situation: Situation) -> str:
    """Return a chamber's name with its article: *the Senate*."""
    definition = situation.procedure.chambers.get(chamber)
    return f"the {(definition.name if definition else chamber).removeprefix('the ')}"


def fill_template(template: str, terms: Commitment, situation: Situation) -> str:
    """Return one of a commitment's templates with the description of its subject filled in."""
    return template.format(**{terms.kind: _describe_subject(terms, situation)})


def _describe_subject(terms: Commitment, situation: Situation) -> object:
    match terms.subject:
        case Candidacy() as candidacy:
            return _describe_candidacy(candidacy, situation)
        case Holding() as holding:
            return _describe_holding(holding, situation)
        case tuple() as names:
            return NameList(describe_actor(name, situation) for name in names)
        case step:
            return step_label(situation.procedure, str(step))


def _describe_candidacy(candidacy: Candidacy, situation: Situation) -> str:
    people = [describe_person(person, situation) for person in candidacy.candidate]
    parties = [describe_actor(party, situation) for party in candidacy.of]
    if people:
        who = join_list(people, "or")
    elif parties:
        who = f"any candidate of {join_list(parties, 'or')}"
    else:
        who = "anybody"
    return f"{who} as {describe_office(candidacy.office, situation)}" if candidacy.office else who


def _describe_holding(holding: Holding, situation: Situation) -> str:
    office = describe_office(holding.office, situation)
    if not holding.in_:
        return (
            f"{with_article((holding.community or 'member').replace('_', ' ').capitalize())}"
            f" as {office}"
        )
    who = (
        describe_person(holder, situation)
        if holder in situation.people
        else f"somebody of {describe_actor(holder, situation)}"
        for holder in holding.in_
    )
    return f"{join_list(who, 'or')} as {office}"


def _describe_condition(condition: str | Fact, situation: Situation) -> str:
    if isinstance(condition, str):
        return condition
    if condition.office:
        who = join_list((describe_actor(actor, situation) for actor in condition.in_), "or")
        return f"{who} becomes {describe_office(condition.office, situation)}"
    if condition.either:
        others = ", ".join(describe_actor(actor, situation) for actor in condition.cabinet[:-1])
        last = conjugate(condition.cabinet[-1:], "join the government", situation)
        return f"{others} or {last}" if others else last
    return conjugate(condition.cabinet, "join the government", situation)


# --- what happened --------------------------------------------------------------------------------


def describe_names(names: Iterable[str], situation: Situation) -> str:
    """Join the names of parties, blocs and people by commas and *and*; other text is kept."""
    known = {*situation.parties, *situation.blocs, *situation.people}
    return join_list(describe_actor(name, situation) if name in known else name for name in names)


def conjugate(actors: Sequence[str], verb_phrase: str, situation: Situation) -> str:
    """Return actors with a verb that agrees in number: *the SPD leaves*, *the Greens leave*."""
    who = describe_names(actors, situation)
    party = situation.parties.get(actors[0]) if actors else None
    is_plural = party.plural if party and party.plural is not None else PLURAL.search(who)
    several = len(actors) > 1 or is_plural
    return f"{who} {verb_phrase if several else third_person(verb_phrase)}"


def confidence_mark(entry: Entry) -> str:
    """Return a bracketed suffix for an event that is unchecked, uncertain or the user's."""
    marks = [f"{entry.event.confidence} confidence"] if entry.event.confidence != "high" else []
    if entry.event.basis == "inferred":
        marks.append("our reading")
    if entry.event.is_unchecked:
        marks.append("partly unchecked" if entry.event.sources else "unchecked")
    if entry.is_own:
        marks.append(f"from the overlay {entry.overlay}")
    return f" [{', '.join(marks)}]" if marks else ""


def describe_event(entry: Entry, situation: Situation) -> str:
    """Return an event as one full sentence, noting an annulment or an inexact date."""
    text = entry.what.describe(situation)
    if entry.event.observed:
        text += " (exact day not on record)"
    return sentence(
        f"{text} (annulled on {format_date(entry.annulled)})" if entry.annulled else text
    )


def describe_entry(entry: Entry, situation: Situation) -> str:
    """Return a recorded event as a sentence for messages, with its date and its first source."""
    source = next(iter(situation.sources_of(entry).values()), None)
    what, cited = (
        capitalize(entry.what.describe(situation)),
        source.describe() if source else "unchecked",
    )
    return f"On record for {format_date(entry.day)}: {what} ({cited})."


def describe_vote(vote: HeldVote, situation: Situation) -> str:
    """Return what a ``vote`` was on, such as "the motion of no confidence"."""
    if vote.ballot:
        return step_label(situation.procedure_on(vote.day), vote.ballot.step)
    if vote.matter:
        label = f"the vote on {vote.matter}"
    elif vote.purpose == "office":
        label = "the election of the head of government"
    elif vote.purpose == "censure":
        label = "the motion of no confidence"
    else:
        label = "the vote of confidence"
    places = {"upper": " in the upper house", "both": " in a joint sitting"}
    return label + places.get(vote.chamber or "", "")


def describe_skipped(before: Situation, after: Situation) -> list[str]:
    """Say what some added or assumed events have passed over; nothing if they skipped no step.

    ``before`` and ``after`` are the situations without and with them.
    """
    steps = dict.fromkeys(after.gap.skipped[len(before.gap.skipped) :])
    skipped = [step_label(after.procedure, step) for step in steps]
    has_ended = after.awaits_government or after.government.head != before.government.head
    has_moved = bool(steps) or after.gap.last_step == after.day
    is_unexplained = has_moved and after.setback in (None, before.setback)
    was_in_sight = before.awaits_government or before.has_suffered(Gravity.THREATENED)
    if has_ended and is_unexplained and not was_in_sight:
        skipped.insert(0, "the end of the government in office")
    elif before.formateur not in (None, after.formateur, after.government.head) and after.formateur:
        skipped.insert(0, f"the end of {possessive(before.name(before.formateur))} attempt")
    return [f"This passes over {join_list(skipped)}."] if skipped else []


def describe_staying(before: Situation, after: Situation) -> list[str]:
    """Say who has left the bloc of the head of government, but not the government with it.

    ``before`` and ``after`` are the situations without and with some added or assumed events.
    """
    own = after.party_of(after.government.head)
    staying = []
    for name, bloc in before.blocs.items():
        if own not in bloc.members or name not in after.blocs or after.awaits_government:
            continue
        for party in bloc.members:
            if party not in after.blocs[name].members and party != own and after.side_of(party):
                staying.append(party)
    if not staying:
        return []
    names = describe_names(list(dict.fromkeys(staying)), after)
    remark = f"Leaving a bloc is not leaving the government, whose side still includes {names}."
    return [f"{remark} If that changes too, say so as well."]


def list_events_to_name(situation: Situation) -> str:
    """List the latest events that another can refer to, each after its name, for an error."""
    entries = [entry for entry in situation.valid_entries if not entry.is_note]
    named = list(entries_by_name(entries).items())[-MAX_EVENTS_LISTED:]
    if not named:
        return "since the last election or formation there is none to refer to"
    lines = [f"{name}  {describe_event(entry, situation)}" for name, entry in reversed(named)]
    return "\n  ".join(["name one by its id, or its day and kind, such as the latest:", *lines])


def describe_last_step(situation: Situation) -> str:
    """Return `describe_entry` for the latest step, government or election; empty without one."""
    kinds = ("act", "ballot", "lost_sitting", "government", "election", "dissolves")
    entries = (*situation.period.earlier, *situation.valid_entries)
    steps = [entry for entry in entries if entry.event.kind in kinds]
    return describe_entry(steps[-1], situation) if steps else ""


def with_reason(text: str, why: str | None) -> str:
    """Return a description, and after "because" its reason if one is on record."""
    return f"{text} because {why}" if why else text
