"""Sentence patterns for forming a government: nominations, mandates, sittings, ballots, rulings."""

from collections.abc import Iterator
from datetime import date, timedelta
from itertools import pairwise

from formateur.constitution.outline import HEAD_OF_GOVERNMENT
from formateur.constitution.step_text import verb_phrase
from formateur.constitution.steps import CERTIFICATIONS, GOVERNMENT_VOTES, RESULTS, Step
from formateur.errors import ModelError, SentenceError
from formateur.formatting import format_date
from formateur.record.descriptions import describe_office
from formateur.record.events import Act
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import steps_deciding_on
from formateur.record.state.tenure import Tenure
from formateur.syntax.commitment_patterns import infer_office
from formateur.syntax.grammar import Data, Interpretations, TokenizedSentence, sentence_pattern
from formateur.syntax.name_slots import HEAD_OF_STATE, name_with_party, person_name
from formateur.syntax.step_slots import (
    ballot_steps_for,
    confidence_votes,
    describe_procedure_state,
    earliest_steps,
    enterable_milestones,
    next_voting_steps,
    require_pending,
    voting_steps,
    voting_steps_for_office,
)
from formateur.syntax.vocabulary import INTERIM_WORDS, stem
from formateur.voting.evaluation import quotas_of


@sentence_pattern(
    "The SPD nominates Scholz as chancellor.",
    (
        "{by:actors} (nominate | propose | put forward | pick | name | choose) {candidate:person} "
        "[(as [candidate for] | for) {office:office} [candidate] | for {step:step}]"
    ),
    "{candidate:person} be put forward [by {by:anybodies}] [for {step:step}]",
    "{candidate:person} (stand | run) for {office:office}",
    note="Somebody stands.",
)
def interpret_nomination(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a candidate being nominated or standing for an office."""
    procedure = sentence.situation.procedure
    if slots.get("office") and _interim_status(sentence):
        raise ModelError("an interim head is recorded once in office: 'NAME becomes acting …'")
    if office := slots.pop("office", None):
        steps = [
            name
            for name in voting_steps_for_office(office, procedure)
            if procedure.steps[name].votes_on not in GOVERNMENT_VOTES
        ]
        if not steps and office == procedure.leading_office:
            steps = _pending_contests(sentence) or _nomination_steps(sentence)
        for step in earliest_steps(steps, sentence):
            yield {"nominates": {**slots, "step": step}}
    else:
        yield {"nominates": slots}


@sentence_pattern(
    "Merz no longer stands.",
    (
        "{candidate:person} (no longer stand | withdraw [candidacy | from ~ race] | drop out) "
        "<because>"
    ),
    note="A candidate withdraws.",
)
def interpret_candidate_withdrawal(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a candidate withdrawing."""
    candidate = slots["candidate"]
    if candidate not in sentence.situation.people:
        return
    track = sentence.situation.track
    if track and track.nominee == candidate and sentence.may_skip_steps:  # so the mandate ends too
        ending = {"whom": candidate, "outcome": "returned", "why": slots.get("why")}
        yield from interpret_mandate_outcome(sentence, ending)
        return
    steps = [
        step
        for step, people in sentence.situation.candidates.items()
        if step and candidate in people
    ]
    if len(steps) == 1 and "step" not in sentence.extra_keys:
        yield {"withdraws": {**slots, "step": steps[0]}}
    else:
        yield {"withdraws": slots}


@sentence_pattern(
    "The president nominates Merz as chancellor.",
    "({:authority} | {subject:person}) {action:verb_phrase} <with cabinet>",
    note="Any step, in the answer's words: 'waits for the president to nominate a chancellor'.",
)
def _interpret_step_action(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a pending step without a ballot, worded as in the constitution."""
    situation, procedure = sentence.situation, sentence.situation.procedure
    steps, whom, choice = slots.pop("action")
    if whom and (status := _interim_status(sentence)):
        # Where the law provides for an interim head, as in Bulgaria, that step is taken too.
        for step in filter(situation.state.track_at, steps):
            if not procedure.leads_to_government[step]:
                interim = {"head": whom, "status": status, **slots}
                yield [{"act": {"step": step, "whom": whom}}, {"government": interim}]
        return
    if subject := slots.pop("subject", None):
        nominees = [track.nominee for track in situation.state.tracks]
        if whom or subject not in (situation.government.head, *nominees):
            return
    elif choice == "resigns" and sentence.match_slot("person", 0):
        return  # the person who resigns is not the head of government
    acts = [name for name in steps if name in procedure.steps and not procedure.steps[name].ballots]
    if choice and not whom and sentence.may_skip_steps:
        # "Resigns" and "dissolves" have a meaning of their own, unless this very choice is due.
        acts = [*filter(situation.state.track_at, acts)]
    for step in require_pending(acts, sentence):
        yield {"act": {"step": step, "whom": whom, "choice": choice, **slots}}


def _pending_contests(sentence: TokenizedSentence) -> list[str]:
    """Return the pending votes between candidates whose winner takes office at a later step."""
    state, procedure = sentence.situation.state, sentence.situation.procedure
    return [
        name
        for name in steps_deciding_on(procedure, procedure.leading_office)
        if procedure.steps[name].votes_on == "candidates" and state.track_at(name)
    ]


def _nomination_steps(sentence: TokenizedSentence) -> list[str]:
    """Return the steps at which somebody is named to form or lead a government."""
    procedure = sentence.situation.procedure
    acts = {
        name: step for name, step in procedure.steps.items() if step.act and step.by != "nominee"
    }
    return [
        name
        for name, step in acts.items()
        if step.chooses_person or "NAME" in verb_phrase(procedure, name, "NAME")
    ]


def _mandate_steps(sentence: TokenizedSentence) -> list[str]:
    """Return those of the `_nomination_steps` that choose a person, and not just confirm one."""
    steps = sentence.situation.procedure.steps
    return [name for name in _nomination_steps(sentence) if steps[name].chooses_person]


def _is_direct_succession(sentence: TokenizedSentence) -> bool:
    """Return whether a new head of government takes office at once, as the record has no steps."""
    situation = sentence.situation
    is_sparse = (
        situation.cabinet.status == "acting"
        or situation.procedure.leading_office == HEAD_OF_GOVERNMENT
        or situation.are_steps_unknown
    )
    return is_sparse and not situation.state.tracks


def _nomination_events(
    steps: list[str], sentence: TokenizedSentence, slots: Data
) -> Interpretations:
    """Yield an event that names a person for each of the given steps that is pending."""
    procedure = sentence.situation.procedure
    for step in require_pending(steps, sentence):
        choice = next(iter(procedure.steps[step].choices), None)
        yield {"act": {"step": step, "choice": choice, **slots}}


@sentence_pattern(
    "The president charges Merz.",
    (
        "{:authority} "
        "(charge | task | mandate | entrust | designate | nominate | propose "
        "| pick | select | tap) "
        "{whom:person} [<as>] [<to form> | with <mandate>]"
    ),
    (
        "{:authority} (ask | invite | choose | name | appoint | reappoint) {whom:anybody} "
        "(<to form> | <to explore> | [as] (formateur | informateur | scout))"
    ),
    (
        "{:authority} (give | hand [over] | grant | present) "
        "({whom:anybody} <mandate> | <mandate> to {whom:anybody})"
    ),
    "{whom:person} [be] (designated | nominated | proposed) <by> <as> [<to form>]",
    "{whom:person} [be] (appointed | named) [as] (formateur | informateur | scout)",
    (
        "{whom:anybody} "
        "([be] (asked | charged | tasked | invited | tapped) <by> (<to form> | <to explore>) "
        "| (get | receive | [be] (given | handed)) <mandate>)"
    ),
    fallback=True,
    note="Or 'asks Merz to sound out the parties'. A mandate puts nobody in office.",
)
def interpret_mandate_grant(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a person or party being asked to form a government."""
    for verb_stem, particle in pairwise(sentence.stems):
        if verb_stem in ("hand", "giv") and particle in ("back", "up"):
            return  # the mandate is returned, not granted
    procedure = sentence.situation.procedure
    if slots.pop("office", procedure.leading_office) != procedure.leading_office:
        return
    if _interim_status(sentence):
        _refuse_interim_mandate(sentence, slots["whom"])
    is_only_asked = slots.pop("is_only_asked", False) or bool({"try", "seek"} & {*sentence.stems})
    role = slots.pop("role", None) or _role_in(sentence)
    steps = _steps_for_role(role, sentence)
    if steps and (sentence.may_skip_steps or not sentence.situation.are_steps_unknown):
        yield from _nomination_events(steps, sentence, slots)
        return
    if role == "formateur" and not is_only_asked:
        _ask_if_appointed(sentence, slots["whom"])
    yield {"act": {"role": role, **slots}}


def _role_in(sentence: TokenizedSentence) -> str:
    """Return whether a sentence is about a ``formateur``, or an ``informateur`` who explores."""
    if {"informateur", "scout", "sound", "explore"}.intersection(sentence.words):
        return "informateur"
    # In Greece and Bulgaria, the very mandate to form a government is called exploratory.
    steps = sentence.situation.procedure.steps
    has_mandates = any(steps[name].mandates for name in _steps_for_role("formateur", sentence))
    return "informateur" if "exploratory" in sentence.words and not has_mandates else "formateur"


def _steps_for_role(role: str, sentence: TokenizedSentence) -> list[str]:
    """Return the steps that give a formateur or an informateur a mandate, and no office."""
    procedure, state = sentence.situation.procedure, sentence.situation.state
    asking, exploring = [], []
    for name in _mandate_steps(sentence):
        step = procedure.steps[name]
        if step.fills or verb_phrase(procedure, name, "NAME").startswith("appoint"):
            continue
        is_spent = step.mandates and state.next_mandate(procedure, name) is None
        if is_spent and sentence.may_skip_steps and sentence.situation.awaits_government:
            continue  # whoever is asked now holds none of the law's mandates
        asking.append(name)
        if (step.optional or step.mandates) and procedure.is_before_mandate(step.then):
            exploring.append(name)
    if role == "informateur":
        return exploring
    forming = [name for name in asking if name not in exploring]
    return forming if forming and sentence.may_skip_steps else asking


def _ask_if_appointed(sentence: TokenizedSentence, whom: str) -> None:
    """Raise `SentenceError` with both meanings, where to be asked may be the appointment itself."""
    situation, procedure = sentence.situation, sentence.situation.procedure
    first = procedure.steps[procedure.first_step_after_fall]
    is_appointment = first.act and (first.fills or first.then in procedure.ends)
    if not is_appointment or whom in situation.parties or whom in situation.blocs:
        return
    who, title = (
        _introduce(whom, sentence),
        describe_office(procedure.leading_office or "", situation),
    )
    raise SentenceError(
        sentence.text,
        "here, being asked to form a government can be the appointment itself; say which is meant:",
        [f"{who} is asked to try to form a government.", f"{who} is appointed {title}."],
    )


def _refuse_interim_mandate(sentence: TokenizedSentence, whom: str) -> None:
    """Raise `SentenceError`: who is named to lead an interim government may be in office or not."""
    situation = sentence.situation
    title = describe_office(situation.procedure.leading_office or "", situation)
    who, status = _introduce(whom, sentence), _interim_status(sentence)
    choices = [f"{who} becomes {status} {title}.", f"Note: {sentence.text}"]
    raise SentenceError(sentence.text, "say whether they have taken office:", choices)


def _introduce(whom: str, sentence: TokenizedSentence) -> str:
    person = (sentence.new_people or {}).get(whom)
    return name_with_party(person, sentence.situation) if person else sentence.situation.name(whom)


def _interim_status(sentence: TokenizedSentence) -> str | None:
    """Return ``acting`` or ``caretaker`` if such a word stands before the last office or cabinet.

    An earlier one is somebody's old title: "Caretaker premier Rutte is sworn in as prime minister".
    """
    if "temporarily" in sentence.words:
        return "acting"
    noun = "{:office} | government | cabinet | administration | capacity | basis | role"
    for position, word in enumerate(sentence.words):
        ends = sentence.match_ends(f"~ ({noun})", position + 1) if word in INTERIM_WORDS else ()
        if not ends:
            continue
        # In "as acting premier by the president", the last office is not the one that is given.
        last = (*sentence.words, "by").index("by", max(ends))
        rest = range(max(ends), min(last, len(sentence.tokens)))
        if not any(sentence.match("<as> | <to form> | <mandate>", later) for later in rest):
            return INTERIM_WORDS[word]
    return None


@sentence_pattern(
    "The president appoints Merz chancellor.",
    (
        "{:authority} ([re] appoint | reappoint | name | swear in {oath=yes}) {whom:person} <as> "
        "[<for now>] <with cabinet>"
    ),
    (
        "{whom:person} "
        "([be] ([re] appointed | reappointed | named) <by> "
        "| ([be] sworn [in] | take (office | over | oath)) {oath=yes}) "
        "<as> <by> [<for now>] <with cabinet>"
    ),
    "{whom:person} [temporarily] become {office:office} {oath=yes} [<for now>] <with cabinet>",
    "{whom:head} [~ (cabinet | government)] be sworn in {oath=yes} <with cabinet>",
    (
        "({whom:person} ~ (cabinet | government) "
        "| ~ (cabinet | government) (of | under | (led | headed) by) {whom:person}) "
        "(be sworn in | take office) {oath=untitled} <with cabinet>"
    ),
    "new (cabinet | government) (be sworn in | take office) {oath=untitled} <with cabinet>",
    "{whom:head} (stay [on] | remain) <as> {oath=interim}",
    "{whom:person} be sworn in {oath=untitled} <with cabinet>",
    fallback=True,
    note="Or 'is sworn in as', 'becomes'. It may end in 'cabinet of A and B, supported by C'.",
)
def _interpret_appointment(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for a person being appointed or sworn in, and for their cabinet if named."""
    situation, procedure = sentence.situation, sentence.situation.procedure
    whom = slots.setdefault("whom", situation.designated_head)
    if whom is None:
        raise ModelError("nobody is named to lead it; say: 'NAME is sworn in as prime minister'")
    sworn = slots.pop("oath", None)
    is_awaited = situation.awaits_government or situation.state.dissolution
    status = _interim_status(sentence)
    if sworn == "interim" and not status:
        return
    if sentence.stems[-2] == stem("designate") and not sworn:  # "is named prime minister-designate"
        yield from interpret_mandate_grant(sentence, {**slots, "is_only_asked": True})
        return
    if sworn == "untitled" and not (is_awaited or status):
        raise ModelError("no government is awaited; say as what they are sworn in")
    office = slots.pop("office", procedure.leading_office)
    if office != procedure.leading_office and status:
        title = f"{status} {describe_office(office, situation)}"
        yield {
            "minister": {"who": whom, "title": title, "appointed": True}
        }  # the office stays open
    elif office != procedure.leading_office:
        yield _office_events(office, sentence, slots)
    elif status:
        yield {"government": {"head": slots.pop("whom"), "status": status, **slots}}
    else:
        yield from _regular_appointment(sentence, slots, is_sworn=bool(sworn))


def _regular_appointment(
    sentence: TokenizedSentence, slots: Data, *, is_sworn: bool
) -> Interpretations:
    """Yield the events for the appointment or the oath of a head of government with full powers."""
    situation, procedure = sentence.situation, sentence.situation.procedure
    whom, office = slots["whom"], procedure.leading_office or ""
    sides = {key: slots[key] for key in ("cabinet", "support") if key in slots}
    is_final = is_sworn or whom == situation.head_elect
    if is_final and _skips_to_office(whom, sentence):
        yield {"government": {"head": whom, **sides}}
        return
    steps = _nomination_steps(sentence)
    if is_sworn and not situation.are_steps_unknown:  # an oath is no mere nomination
        steps = [
            name for name in steps if verb_phrase(procedure, name, "NAME").startswith("appoint")
        ]
    # In some countries the nominee is sworn in before the vote, and no step provides for that.
    awaits_vote = is_sworn and not steps and situation.nominee == whom
    is_in_office = not situation.awaits_government and situation.government.head == whom
    if not (awaits_vote or is_in_office or _is_direct_succession(sentence)):
        require_pending(steps or voting_steps_for_office(office, procedure), sentence)
        yield from _nomination_events(steps, sentence, slots)
    elif situation.are_steps_unknown:
        yield {"government": {"head": whom, **sides}}
    else:
        yield _office_events(office, sentence, slots)


def _office_events(office: str, sentence: TokenizedSentence, slots: Data) -> list[Data]:
    """Return the events that give ``office`` to the person in ``slots``, outside any step."""
    situation, whom = sentence.situation, slots["whom"]
    events: list[Data] = []
    if not situation.awaits_government and situation.state.holders.get(office) == whom:
        # They hold the office already, so this is news and no more.
        title = describe_office(office, situation)
        events.append({"minister": {"who": whom, "title": title, "appointed": True}})
    else:
        events.append({"office": {office: whom}})
    for key, action in (("cabinet", "form"), ("support", "support")):
        if key in slots:
            events.append({"cabinet": {"parties": slots[key], "do": action}})
    return events


def _skips_to_office(person: str, sentence: TokenizedSentence) -> bool:
    """Return whether the oath of ``person`` installs a government, whatever steps are on record.

    It does where steps may be skipped, unless they already lead a regular government.
    """
    situation = sentence.situation
    is_in_office = situation.tenure is Tenure.FULL_POWERS and not situation.cabinet.status
    return sentence.may_skip_steps and not (is_in_office and situation.government.head == person)


@sentence_pattern(
    "Merz forms a government of the CDU and the CSU.",
    (
        "{head:person} form [new] "
        "[acting {status=acting} | (caretaker | interim) {status=caretaker}] "
        "(government | cabinet) [of {cabinet:actors}] [<supported by> {support:actors}]"
    ),
    (
        "{head:person} lead caretaker [or non partisan] government {status=caretaker} "
        "[of {cabinet:actors}] [<supported by> {support:actors}]"
    ),
    note="It takes office, whichever steps before that are on record.",
)
def _interpret_new_government(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a government that takes office."""
    yield {"government": slots}


@sentence_pattern(
    "Merz resumes office.",
    "{head:person} (resume | return to) (office | duties | work) [<as>]",
    note="After somebody has stood in: 'Klingbeil becomes acting chancellor'.",
)
def _interpret_resumption(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event by which a head of government takes over again from a stand-in."""
    situation, office = sentence.situation, sentence.situation.procedure.leading_office
    has_led = any(head.who == slots["head"] for head in situation.state.heads[-2:])
    if has_led and slots.pop("office", office) == office and not situation.government.acting:
        yield {"government": {**slots, "how": "resumed"}}


@sentence_pattern(
    "The president appoints Klingbeil finance minister.",
    (
        "({:authority} | {:head}) (appoint | name) {who:person} [as | to be] [new] "
        "{title:minister} [of {:country}]"
    ),
    (
        "{who:person} be (appointed | named | sworn in) <by> [as] [new] {title:minister} "
        "[of {:country}]"
    ),
    note="That is news, and changes no answer.",
)
def _interpret_minister_appointment(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield a minister's appointment, which moves no seat."""
    procedure = sentence.situation.procedure
    office = procedure.offices.get(procedure.leading_office or "")
    if office and str(slots.get("title")).lower() == office.name.lower():
        return  # San Marino's government is led by a secretary of state
    yield {"minister": {**slots, "appointed": True}}


@sentence_pattern(
    "Merz returns the mandate.",
    (
        "({whom:person} | {party:actor}) "
        "((return | hand back | give back | give up) [to {:authority}] <mandate> "
        "| (give | hand) <mandate> back "
        "| (fail | be unable | (give up | abandon) [attempt | bid | effort]) <to form>) "
        "{outcome=returned} <because>"
    ),
    "{whom:person} give up {outcome=returned} <because>",
    (
        "{:authority} extend [{whom:person}] <mandate> {outcome=extended} "
        "(until {until:day} | by {days:number} days | by {weeks:number} weeks)"
    ),
    "{whom:person} complete <mandate> {outcome=returned} {result=completed} <because>",
    (
        "[{whom:person}] <mandate> "
        "(be returned {outcome=returned} "
        "| (run out | expire | lapse) {outcome=lapsed} "
        "| be extended [until {until:day} | by {days:number} days | by {weeks:number} weeks] "
        "{outcome=extended}) <because>"
    ),
    fallback=True,
    note="Or 'the mandate runs out', or 'is extended until' a day; 'because …' says why.",
)
def interpret_mandate_outcome(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a mandate to form a government being returned, expiring or extended."""
    situation = sentence.situation
    if "weeks" in slots:
        slots["days"] = 7 * slots.pop("weeks")
    if act := _informal_mandate(slots.get("whom"), situation):
        yield from _end_informal_mandate(act, slots, situation)
        return
    track = situation.state.mandate or situation.track
    holder = track.nominee if track else None
    step = _granting_step(holder, situation)
    names_other = slots.get("whom", holder) != holder
    is_unrecorded = "whom" in slots and (names_other or step is None)
    if is_unrecorded and slots["outcome"] != "extended" and sentence.may_skip_steps:
        # A user may report the end of a mandate without having reported that it was given.
        steps = earliest_steps(_steps_for_role("formateur", sentence), sentence)
        for name in steps:
            yield {"act": {"step": name, **slots}}
        if not steps:
            yield {"act": {"role": "formateur", **slots}}
        return
    if track is None or step is None:
        raise ModelError(f"nobody holds a mandate: {describe_procedure_state(situation)}")
    person = situation.people.get(holder or "")
    party = person.party if person else None
    if "party" in slots and slots.pop("party") not in (holder, party):
        return
    if person and names_other:
        actual = f"{situation.name(holder or '')} has had it since {format_date(track.since)}"
        raise ModelError(f"{person_name(slots['whom'], sentence)} holds no mandate: {actual}")
    if "days" in slots:
        slots["until"] = _end_of_mandate(situation) + timedelta(days=slots.pop("days"))
    yield {"act": {"step": step, **slots}}


def _informal_mandate(person: str | None, situation: Situation) -> Act | None:
    """Return the latest act, on a ``person`` if one is given, if it is a mandate by no step."""
    for entry in reversed(situation.valid_entries):
        act = entry.what
        if isinstance(act, Act) and person in (None, act.whom):
            return act if act.role and not act.ends_mandate(situation.procedure) else None
    return None


def _end_informal_mandate(act: Act, slots: Data, situation: Situation) -> Interpretations:
    """Yield the outcome in ``slots`` of the mandate that ``act`` gave by no step."""
    if "days" in slots:
        raise ModelError("the mandate has no last day on record; say 'is extended until' a day")
    holder = situation.people.get(act.whom or "")
    if slots.pop("party", act.whom) in (act.whom, holder and holder.party):
        yield {"act": {"role": act.role, "whom": act.whom, **slots}}


def _granting_step(holder: str | None, situation: Situation) -> str | None:
    """Return the step of the running mandate, or else of the last act that named ``holder``."""
    if situation.state.mandate:
        return situation.state.mandate.step
    for entry in reversed(situation.valid_entries):
        if holder and isinstance(entry.what, Act) and entry.what.whom == holder:
            return entry.what.step
    return None


def _end_of_mandate(situation: Situation) -> date:
    """Return the last day of the running mandate; raise `ModelError` if the record has none."""
    for deadline in situation.deadlines:
        if deadline.mandate_step:
            return deadline.due
    raise ModelError("the mandate has no last day on record; say 'is extended until' a day")


@sentence_pattern(
    "Parliament holds its first sitting.",
    (
        "[new] {:parliament} (hold (first | inaugural | opening | constituent) (sitting | session) "
        "| (convene | meet | sit) for first time) {name=first_sitting}"
    ),
    "(final | official) [election] results be (published | certified | declared) {name=results}",
    "{name:milestone} take place",
    fallback=True,
    note="Or 'the final results are published'. The deadlines that count from it begin to run.",
)
def interpret_milestone(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for an occurrence from which deadlines run, be it a step or a milestone."""
    name, procedure = slots["name"], sentence.situation.procedure
    known = enterable_milestones(procedure)
    if name == RESULTS:  # the rules may call it a ratification
        name = next(other for other in known if other in CERTIFICATIONS)
    if name in procedure.milestones:
        yield {"milestone": name}
    elif name in known and name in procedure.steps:
        for step in require_pending([name], sentence):
            yield {"act": {"step": step}}
    elif name == RESULTS:
        yield {"milestone": name}
    else:
        raise ModelError("no deadline on record counts from that; write it as 'Note: …'")


@sentence_pattern(
    "The nomination of a chancellor is passed over.",
    "{step:step} be passed over",
    note="Where the constitution lets a mandate or a vote be left out.",
)
def _interpret_skipped_step(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for an optional step of the procedure being skipped."""
    yield {"act": {**slots, "outcome": "skipped"}}


@sentence_pattern(
    "A vote of confidence is called for 30 June.",
    (
        "{step:step} "
        "([be] (called | set | announced | scheduled) for {sitting:day} "
        "| {sitting:day} be (called off | cancelled) {cancels=true}) "
        "[with {candidate:person} as candidate]"
    ),
    (
        "({:head} | <cabinet> | {:authority}) [will | to] "
        "(call | announce | set | schedule | face | seek | hold) {step:step} [for] {sitting:day}"
    ),
    "{:parliament} (will | [be] [set | due] to) vote on {step:step} {sitting:day}",
    note="Any vote; or 'the vote on 30 June is called off'.",
)
def _interpret_scheduled_vote(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a vote being scheduled for a date, or cancelled."""
    situation = sentence.situation
    steps = voting_steps_for_office(situation.procedure.leading_office, situation.procedure)
    # "The vote on Merz" is read as the name of a step, and also says who is put to it.
    if slots["step"] in steps and not slots.get("cancels") and _names_nominee(sentence):
        slots = {"candidate": situation.nominee, **slots}
    yield {"calls": slots}


def _names_nominee(sentence: TokenizedSentence) -> bool:
    """True if a sentence has the name of the person whom the pending step is about."""
    for position in range(len(sentence.tokens)):
        for _, person in sentence.match_slot("person", position):
            if person == sentence.situation.nominee:
                return True
    return False


@sentence_pattern(
    "Parliament will vote on Merz on 30 June.",
    (
        "({:parliament} (will | [be] [set | due] to) vote on <nominee> "
        "| [investiture | confidence] vote on <nominee> "
        "([be] (called | set | scheduled) for | will be held | will take place)) {sitting:day}"
    ),
    fallback=True,
    note="The vote by which they would come to lead the government.",
)
def _interpret_vote_on_candidate(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the call of the vote on a candidate, or on a head of government in office."""
    situation, person = sentence.situation, slots["candidate"]
    office = slots.pop("office", None) or infer_office([person], situation).get("office")
    is_head = not situation.awaits_government and person == situation.government.head
    steps = confidence_votes(sentence) if is_head and not office else []
    steps = steps or ballot_steps_for(office or situation.procedure.leading_office, sentence)
    if is_head and not (steps or office):
        yield {"confidence_vote": {"sitting": slots["sitting"]}}
    elif not steps:
        raise ModelError("the rules on record have no such vote; for a motion, name the motion")
    for step in earliest_steps(steps, sentence)[:1]:
        yield {"calls": {"step": step, **slots}}


@sentence_pattern(
    "A vote of no confidence is announced.",
    "{step:step} be (announced | moved | tabled | filed | submitted) [by <movers>]",
    "<government> [will | to] (announce | call [for] | seek | ask for | face) {step:step}",
    (
        "<movers> (file | submit | table | move | launch | present) {step:step} "
        "[[and | with] vote [be] (called | set | scheduled) for {sitting:day}]"
    ),
    fallback=True,
    note="Or 'is tabled by' parties. That is news; votes are counted once it has a day.",
)
def _interpret_announced_vote(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the announcement of a motion or confidence vote, and its call if it has a day."""
    if day := slots.pop("sitting", None):
        yield [{"announces": slots}, {"calls": {"step": slots["step"], "sitting": day}}]
    elif slots["step"] not in sentence.situation.procedure.steps or "confidence" in sentence.words:
        yield {"announces": slots}


@sentence_pattern(
    "58 of 630 came.",
    (
        "[only] {present:number} [[out] of {members:number}] [<members>] "
        "(came | attended | showed up | turned up | be present) [[to] {step:step}]"
    ),
    (
        "{:parliament} could not {action:verb_phrase} "
        "(only {present:number} | too few) members came "
        "[it became {turned_into:clause}] [put off to {postponed_to:day}]"
    ),
    (
        "({:parliament} (fail to ({action:verb_phrase} | meet | convene) "
        "| (postpone | adjourn) {step:step}) "
        "| {step:step} [be] (fail | postponed | adjourned)) "
        "(for | due to | over | amid | because of) lack of quorum"
    ),
    "{:parliament} (fail to reach | lack) ~ quorum [to {action:verb_phrase} | for {step:step}]",
    note="Too few came, and no ballot was held.",
)
def _interpret_failed_quorum(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a sitting at which no ballot was held for lack of a quorum."""
    situation = sentence.situation
    members = slots.pop("members", None)
    if "action" in slots:
        steps = slots.pop("action")[0]
    elif "step" in slots:
        steps = [slots.pop("step")]
    else:
        steps = next_voting_steps(sentence)
    if not steps:
        raise ModelError(f"no vote is pending: {describe_procedure_state(situation)}")
    for step in require_pending(steps, sentence):
        composition = situation.composition(step)
        if members not in (None, composition.whole.members, composition.whole.seated):
            raise ModelError(f"the chamber has {composition.whole.members} members, not {members}")
        quorum = None
        if step in voting_steps(situation.procedure):
            quorum = quotas_of(situation.procedure.rule(step), composition).present
        if quorum and "could" not in sentence.words and slots.get("present", 0) >= quorum:
            raise ModelError(f"that is a quorum, since {quorum} are enough; say how the vote went")
        yield {"lost_sitting": {"step": step, **slots}}


@sentence_pattern(
    "Parliament fails to elect Merz chancellor (310 in favour, 307 against).",
    "{:parliament} [fail to {outcome=failed}] {action:verb_phrase} <figures>",
    note=(
        "Or 'elects'; any vote, in the words that the answer has for it. Between several: "
        "'(Ishiba 221, Noda 160)'."
    ),
)
def _interpret_ballot(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a vote in parliament, worded as in the constitution."""
    procedure = sentence.situation.procedure
    steps, candidate, _ = slots["action"]
    if _interim_status(sentence):
        return
    voting = [
        name for name in steps if name not in procedure.steps or procedure.steps[name].ballots
    ]
    # If a step without a ballot has the same wording, only figures or a failure indicate the vote.
    has_figures_or_failure = slots.keys() != {"action"}
    if voting == steps or has_figures_or_failure:
        yield from ballot_events(voting, candidate, sentence, slots)


@sentence_pattern(
    "Merz is elected chancellor with 325 votes.",
    (
        "{who:person} [be] "
        "([re] elected | reelected | confirmed | approved | voted in | rejected {outcome=failed}) "
        "<as> [by {:parliament}] <figures>"
    ),
    (
        "{:parliament} "
        "([re] elect | reelect | confirm | approve "
        "| vote in [favour of] | choose | select "
        "| (reject | vote down) {outcome=failed}) "
        "([nomination of] {who:person} [nomination | bid] [<as>] "
        "| [{who:person}] ~ (government | cabinet) [(of | led by) {who:person}]) "
        "<figures>"
    ),
    "{who:head} be (re elected | reelected)",
    "{who:person} [be] ([re] elected | reelected) [as] {office:any_office}",
    "{who:person} (win | lose {outcome=failed}) investiture vote <figures>",
    "{:parliament} fail to (elect | choose) {office:office} {outcome=failed}",
    (
        "{who:person} "
        "((fail | lose) [in] ~ (bid | attempt | vote) "
        "| fail to (secure | win | get) ~ (majority | votes | support) [in {:parliament} [vote]]) "
        "<as> {outcome=failed}"
    ),
    fallback=True,
    note="Or 'parliament rejects Merz'.",
)
def _interpret_election_to_office(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a person being elected to an office, confirmed or rejected."""
    procedure = sentence.situation.procedure
    who, office = slots.get("who"), slots.get("office")
    if office == HEAD_OF_STATE:
        if "president" in sentence.words and not _interim_status(sentence):
            yield {"elected": {"who": who}}
        return
    if who and office == procedure.leading_office and _interim_status(sentence):
        _refuse_interim_mandate(sentence, who)
    if "who" not in slots:
        office = office or procedure.leading_office
    elif "outcome" not in slots and _is_won_without_ballot(office, sentence, slots):
        yield from _election_without_ballot(slots["who"], office, sentence)
        return
    steps = ballot_steps_for(office, sentence) if office else next_voting_steps(sentence)
    if not (steps or office) and sentence.may_skip_steps:
        steps = voting_steps_for_office(procedure.leading_office, procedure)
    elections = [
        name for name in steps if procedure.elements[name].votes_on not in ("rejection", "motion")
    ]
    yield from ballot_events(elections, who, sentence, slots)


def _is_won_without_ballot(office: str | None, sentence: TokenizedSentence, slots: Data) -> bool:
    """Return whether the record has no step at which to enter an election to ``office``."""
    situation, procedure = sentence.situation, sentence.situation.procedure
    if office == procedure.leading_office:
        if sentence.may_skip_steps and voting_steps_for_office(office, procedure):
            return False
        return _is_direct_succession(sentence)
    if not office or situation.period.is_day_by_day or situation.state.tracks:
        return False
    if not sentence.may_skip_steps:
        return True
    is_new_speaker = situation.follows_election and office != procedure.head_of_state_office
    if is_new_speaker and voting_steps_for_office(office, procedure):
        return False  # it is a step of this formation, and starts the next
    has_tally = "ayes" in slots or "counts" in slots  # which only a ballot can keep
    return not has_tally


def _election_without_ballot(
    who: str, office: str | None, sentence: TokenizedSentence
) -> Interpretations:
    """Yield the event by which ``who`` wins ``office`` outside the steps of the procedure.

    A head of state or government takes office only by a later event, except in a scenario.
    """
    procedure = sentence.situation.procedure
    is_head = office in (procedure.leading_office, procedure.head_of_state_office)
    if is_head and not sentence.is_assumption:
        yield {"elected": {"who": who, "office": office}}
    elif office == procedure.leading_office:
        yield from _interpret_appointment(sentence, {"whom": who})
    else:
        yield {"office": {office: who}}


def ballot_events(
    steps: list[str], candidate: str | None, sentence: TokenizedSentence, slots: Data
) -> Iterator[Data]:
    """Yield a ballot event, with outcome and counts, for each given step that is pending."""
    outcome = slots.get("outcome", "passed")
    if outcome == "failed" and "ayes" in slots:
        if "noes" not in slots:
            return  # "rejected by 200 votes" and "failed by 6 votes" count different things
        # Whoever rejects "by 176 votes to 173" names the winning side first.
        if stem("fail") not in sentence.stems and slots["ayes"] > slots["noes"]:
            slots = {**slots, "ayes": slots["noes"], "noes": slots["ayes"]}
    counts = slots.get("counts") or {"in_favour": slots.get("ayes"), "against": slots.get("noes")}
    is_contested = "votes" in counts  # several candidates
    for step in require_pending(steps, sentence):
        element = sentence.situation.procedure.elements[step]
        elects = (
            outcome == "passed" and isinstance(element, Step) and (element.fills or is_contested)
        )
        people = {
            "candidate": None if is_contested else candidate,
            "elected": candidate if elects else None,
        }
        yield {"ballot": {"step": step, **people, **counts, "outcome": outcome}}


@sentence_pattern(
    "The office of speaker falls vacant.",
    (
        "office of {office:office} "
        "(fall vacant {who=vacant} "
        "| (come to end of term | be to be filled for time after {:day}) {who=expires} "
        "| go to {who:anybody})"
    ),
    note="Or 'goes to' somebody, or 'comes to the end of its term'.",
)
def _interpret_office_change(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for an office falling vacant, ending its term or changing hands."""
    yield {"office": {slots["office"]: slots["who"]}}


@sentence_pattern(
    "The court bars Merz.",
    (
        "{by:court} "
        "((bar | disqualify | ban) {bars:person} "
        "| suspend {suspends:person} "
        "| (restore | reinstate) {restores:person}) "
        "[(as | from (running | standing) for) {office:office} "
        "| from (running | office | duty | ~ race | presidency)] "
        "[{cite:bracket}]"
    ),
    note="Or 'suspends', or 'restores'; 'as president' if it is about one office.",
)
def _interpret_court_ruling(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a court barring, suspending or reinstating a person."""
    yield {"ruling": slots}


@sentence_pattern(
    "Nothing else has happened.",
    "nothing [else] [has] happened [until {until:day}]",
    note="Or 'happened until 20 December'. Deadlines that have passed by then were missed.",
)
def _interpret_completeness(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event by which a user vouches for the days since the record ends."""
    if slots.get("until", sentence.situation.day) != sentence.situation.day:
        raise ModelError(f"it is dated {sentence.situation.day}, and names another day; give one")
    yield {"complete": True}


@sentence_pattern(
    "Note: talks are broken off.",
    "note {text:text}",
    note="Anything else, in your own words. It changes no answer.",
)
def _interpret_note(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the free text after "Note:" as an incident, which is recorded but changes no answer."""
    yield {"incident": sentence.text[sentence.tokens[0].end :].lstrip(": ").removesuffix(".")}
