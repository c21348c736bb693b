"""Slot matchers for the steps of a procedure and the bodies that take them; lookups of steps.

Steps and motions are identified by their ids in the constitution.
"""

from collections.abc import Iterable, Iterator

from formateur.constitution.procedure import Procedure, shortest_paths
from formateur.constitution.step_text import acting_body, is_deputy_step, step_label, verb_phrase
from formateur.constitution.steps import (
    CERTIFICATIONS,
    FIRST_SITTING,
    GOVERNMENT_VOTES,
    RESULTS,
    Motion,
)
from formateur.errors import ModelError
from formateur.formatting import format_date, join_list
from formateur.record.derived.first_vote import awaited_first_vote
from formateur.record.descriptions import describe_last_step
from formateur.record.events.votes import pending_motions
from formateur.record.situation import Situation
from formateur.spelling import name_words
from formateur.syntax.grammar import Match, TokenizedSentence, escape_pattern, slot
from formateur.syntax.name_slots import is_name_part, skip_country
from formateur.syntax.vocabulary import CHAMBER_PATTERN

SITTING = "(vote | election | ballot | sitting | session)"
COURT = "[federal] [supreme | constitutional | high | highest | top] court [of justice]"
HEAD_OF_STATE = (
    "president | king | queen | monarch | emperor | emir | governor general | head of state"
)


def earliest_steps(steps: Iterable[str], sentence: TokenizedSentence) -> list[str]:
    """Return those of the given steps that the procedure can reach in the fewest moves from now.

    This tells apart steps with the same wording, such as a first and a second attempt. A ``step``
    key in the sentence's entry overrides the choice.
    """
    situation = sentence.situation
    candidates = [*dict.fromkeys(steps)]
    if len(candidates) < 2:
        return candidates
    if (chosen := sentence.extra_keys.get("step")) in candidates:
        return [chosen]
    waiting = [track.step for track in situation.state.tracks]
    starts = waiting or situation.procedure.start_steps(
        f"vacancy of {situation.procedure.leading_office}"
    )
    route_to = shortest_paths(situation.procedure.successors, *starts)
    distances = {
        name: len(route_to.get(name, situation.procedure.formation_elements)) for name in candidates
    }
    return [name for name in candidates if distances[name] == min(distances.values())]


def require_pending(steps: Iterable[str], sentence: TokenizedSentence) -> list[str]:
    """Return the earliest of the given steps that can be taken now; motions always can.

    Raises
    ------
    ModelError
        If steps are given but none is pending. The message says what the procedure is waiting for.
    """
    situation, candidates = sentence.situation, [*steps]
    pending = [
        name
        for name in candidates
        if name not in situation.procedure.steps
        or situation.state.track_for(situation.procedure, name)
    ]
    if pending or not candidates:
        return earliest_steps(pending, sentence)
    if sentence.may_skip_steps:
        return earliest_steps(candidates, sentence)[:1]
    first = step_label(situation.procedure, earliest_steps(candidates, sentence)[0])
    message = f"it has not come to {first}: {describe_procedure_state(situation)}"
    is_added = sentence.lenient and not sentence.is_assumption
    quoted = describe_last_step(situation) if is_added else ""
    raise ModelError(f"{message}. {quoted}" if quoted else message)


def describe_procedure_state(situation: Situation) -> str:
    """Return a clause for error messages: which step is awaited, or who governs, and since when."""
    if situation.state.tracks:
        steps = (
            f"{step_label(situation.procedure, track.step)} since {format_date(track.since)}"
            for track in situation.state.tracks
        )
        return f"the record has been waiting for {join_list(steps)}"
    if dissolution := situation.state.dissolution:
        return f"parliament has been dissolved since {format_date(dissolution.since)}"
    government = situation.government
    head = situation.name(government.head) if government.head else "the government"
    since = f" since {format_date(government.since)}" if government.since else ""
    return f"{head} has been in office{since}; say first: '{head} resigns'"


def voting_steps(procedure: Procedure) -> list[str]:
    """Return the ids of the steps of a procedure at which a ballot is held."""
    return [name for name, step in procedure.steps.items() if step.ballots]


def next_voting_steps(sentence: TokenizedSentence) -> list[str]:
    """Return the steps of the next scheduled sitting, else the nearest vote of the procedure."""
    situation = sentence.situation
    if situation.sittings:
        first_day = min(sitting.day for sitting in situation.sittings)
        return earliest_steps(
            [sitting.step for sitting in situation.sittings if sitting.day == first_day], sentence
        )
    if not situation.state.tracks:
        return []
    # The election of a deputy is seldom reported, and so stays pending long after it was held.
    procedure = situation.procedure
    votes = [name for name in voting_steps(procedure) if not is_deputy_step(name, procedure)]
    return earliest_steps(votes, sentence)


def voting_steps_for_office(office: str | None, procedure: Procedure) -> list[str]:
    """Return the steps whose vote fills an office.

    If no vote elects the head of government, the investiture votes are returned for that office.
    """
    electing = [name for name in voting_steps(procedure) if procedure.steps[name].fills == office]
    investitures = [
        name
        for name in voting_steps(procedure)
        if procedure.steps[name].votes_on in ("nominee", *GOVERNMENT_VOTES)
        and procedure.steps[name].fills is None
    ]
    return electing or (investitures if office == procedure.leading_office else [])


def ballot_steps_for(office: str | None, sentence: TokenizedSentence) -> list[str]:
    """Return the steps that a reported vote for an office can mean.

    Where a user may skip steps, that includes a vote on the nominee or the ministers beside the one
    that fills the office, so that each of two votes in a row is taken for the one that is due.
    """
    procedure = sentence.situation.procedure
    steps = voting_steps_for_office(office, procedure)
    if office != procedure.leading_office or not sentence.may_skip_steps:
        return steps
    for name in voting_steps(procedure):
        step = procedure.steps[name]
        is_pending = sentence.situation.state.track_at(name) and step.form == "sitting"
        # A nominee may also be chosen outside parliament, as by Bosnia's presidency.
        is_here = procedure.chamber_of(step) == next(iter(procedure.chambers))
        is_on_head = step.votes_on in GOVERNMENT_VOTES or (step.votes_on == "nominee" and is_here)
        if is_pending and is_on_head and not step.fills:
            return [name]
    return steps


def no_confidence_motions(procedure: Procedure) -> list[str]:
    """Return a list of the first motion that can bring down a government, or an empty list."""
    return procedure.motions_of_kind("censure")[:1]


def censure_without_successor(procedure: Procedure) -> list[str]:
    """Return `no_confidence_motions`; of Belgium's two kinds, the one that names no successor."""
    for key in procedure.motions_of_kind("censure"):
        motion = procedure.elements[key]
        if isinstance(motion, Motion) and not motion.constructive:
            return [key]
    return no_confidence_motions(procedure)


def confidence_votes(sentence: TokenizedSentence) -> list[str]:
    """Return the steps or motions that "vote of confidence" can mean on the sentence's day.

    That is the investiture vote while no government is in office or confirmed, and otherwise the
    confidence motion that a sitting government can ask for.
    """
    procedure = sentence.situation.procedure
    if sentence.may_skip_steps and (first := awaited_first_vote(sentence.situation)):
        return [first]
    if sentence.situation.awaits_government and (
        investitures := voting_steps_for_office(procedure.leading_office, procedure)
    ):
        return earliest_steps(investitures, sentence)
    return procedure.motions_of_kind("confidence")


def motions_awaiting_vote(sentence: TokenizedSentence) -> list[str]:
    """Return the undecided motions that a loose wording may mean; in a file it means none."""
    situation = sentence.situation
    is_loose = sentence.lenient and not situation.awaits_government
    return [*pending_motions(situation)] if is_loose else []


@slot("step")
def match_step(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a step or motion, such as "the election of a president"; the value is its id."""
    procedure = sentence.situation.procedure
    steps_by_end: dict[int, list[str]] = {}
    for name in procedure.formation_elements:
        for end, _ in sentence.match(escape_pattern(step_label(procedure, name)), position):
            steps_by_end.setdefault(end, []).append(name)
    may_continue = not steps_by_end or sentence.words[max(steps_by_end)] in ("in", "against")
    if may_continue or sentence.lenient:
        for end, names in _match_step_synonyms(sentence, position):
            if names:
                steps_by_end.setdefault(end, names)
    for end, names in steps_by_end.items():
        for name in earliest_steps(names, sentence):
            yield end, name


def _match_step_synonyms(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a step by a generic wording or by its id; the value is a list of the steps meant."""
    procedure = sentence.situation.procedure
    if not sentence.words[sentence.skip_fillers(position)]:
        return
    sitting = f"[next | parliament | parliamentary | {{:day}}] {SITTING}"
    office_vote = (
        f"{sitting} (of | for | on | to elect) {{office:office}} "
        f"| {{office:office}} {SITTING} "
        f"| presidential {SITTING} [session]"
    )
    for end, slots in sentence.match(office_vote, position):
        yield end, voting_steps_for_office(slots.get("office", "president"), procedure)
    for end, _ in sentence.match(
        "[vote on] <no confidence> [(in | against) <government>]", position
    ):
        yield end, no_confidence_motions(procedure)
    confidence = (
        "(<confidence> | investiture [vote]) [(in | on) <government>] | vote on <government>"
    )
    for end, _ in sentence.match(confidence, position):
        yield end, confidence_votes(sentence)
    for end in sentence.match_ends("[vote on] motion", position):
        yield end, motions_awaiting_vote(sentence)
    for end in sentence.match_ends(sitting.replace("election | ", ""), position):
        undated = [] if sentence.situation.sittings else motions_awaiting_vote(sentence)
        yield end, undated or next_voting_steps(sentence)
        if sentence.lenient:
            return  # "the vote" is not whichever step has that id
    for name in procedure.formation_elements:  # a step may also be named by its id
        end = position + len(name_words(name))
        if end <= len(sentence.tokens) and sentence.text_between(position, end) == name:
            yield end, [name]


@slot("step_or_next")
def match_step_or_next_vote(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a step, or match nothing and default to the next vote; the value is the step's id."""
    yield from sentence.match_slot("step", position)
    if not sentence.match_slot("step", position):
        yield from ((position, name) for name in next_voting_steps(sentence))


@slot("verb_phrase")
def match_step_action(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match the action of a step in the constitution's wording, such as "elect NAME president".

    The value is a tuple: the ids of the steps with that wording, the id of the person named or
    None, and the option chosen or None.
    """
    procedure = sentence.situation.procedure
    steps_by_match: dict[tuple[int, str | None, str | None], list[str]] = {}
    for name, element in procedure.formation_elements.items():
        choices = getattr(element, "choices", {})
        wordings = {
            verb_phrase(procedure, name): None,
            verb_phrase(procedure, name, "NAME"): next(iter(choices), None),
        }
        for wording, choice in [*wordings.items(), *((option, option) for option in choices)]:
            if choices and wording == verb_phrase(procedure, name) and wording != choice:
                continue  # "decide whether to resign" does not say which
            pattern = (
                escape_pattern(wording)
                .replace(" a ", " [new] ")
                .replace("NAME", "{who:person} [as]")
            )
            for end, slots in sentence.match(pattern, position):
                steps_by_match.setdefault((end, slots.get("who"), choice), []).append(name)
    for (end, person_id, choice), names in steps_by_match.items():
        yield end, (names, person_id, choice)


@slot("parliament")
def match_parliament(sentence: TokenizedSentence, position: int) -> Iterable[Match]:
    """Match parliament or one of its chambers by any name; there is no value."""
    names = []
    for chamber in sentence.situation.procedure.chambers.values():
        names += [escape_pattern(name) for name in (chamber.name, chamber.plain) if name]
    alternatives = " | ".join([*names, CHAMBER_PATTERN])
    pattern = (
        "[([{:number}] <members> | lower house) of] "
        f"[{{:country}}] [federal] ~ ({alternatives}) [(of | in) {{:country}}]"
    )
    return [(end, None) for end in sentence.match_ends(pattern, position)]


@slot("authority")
def match_authority(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a body that acts in the procedure, such as the head of state or parliament.

    A title, a name or both are accepted. There is no value.
    """
    situation = sentence.situation
    titles = [
        escape_pattern(acting_body(situation.procedure, name))
        for name, step in situation.procedure.steps.items()
        if step.act
    ]
    alternatives = " | ".join([HEAD_OF_STATE, *dict.fromkeys(titles)])
    ends = sentence.match_ends(f"~ [{{:country}}] ({alternatives}) [of {{:country}}]", position)
    ends |= {
        name_end for end in ends for name_end in _name_ends(sentence, sentence.skip_fillers(end))
    }
    for end, person_id in sentence.match_slot("person", position):  # "Macron appoints"
        person = {**situation.people, **(sentence.new_people or {})}[person_id]
        if not person.party or person_id in (*situation.state.holders.values(), "president"):
            ends.add(end)
    ends |= sentence.match_ends("{:parliament}", position)
    # "Social Democrats" are a party, and not a Mr Democrats.
    for end in ends - sentence.match_ends("{:known_actor}", sentence.skip_fillers(position)):
        yield end, None


def _name_ends(sentence: TokenizedSentence, position: int) -> Iterator[int]:
    """Yield each position at which a person's name that starts here could end."""
    while sentence.words[position] and is_name_part(sentence, position):
        position += 1
        yield position


@slot("court")
def match_court(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a court, such as "Iraq's Federal Supreme Court"; the value is its name as written."""
    start = skip_country(sentence, position)
    for end, _ in sentence.match(COURT, start):
        for country_end, _ in sentence.match("[of {:country}]", end):
            yield country_end, sentence.text_between(start, end)


def enterable_milestones(procedure: Procedure) -> list[str]:
    """Return the ids of the milestones, with the results and first sitting where these are acts.

    Under any rules the results can become final.
    """
    acts = [name for name, step in procedure.steps.items() if step.act]
    names = [name for name in (*CERTIFICATIONS, FIRST_SITTING) if name in acts]
    names += procedure.milestones
    return names if any(name in CERTIFICATIONS for name in names) else [RESULTS, *names]


@slot("milestone")
def match_milestone(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match one of the constitution's milestones by its name; the value is its id."""
    for name, label in sentence.situation.procedure.milestones.items():
        for end in sentence.match_ends(escape_pattern(label), position):
            yield end, name
