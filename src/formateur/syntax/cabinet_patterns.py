"""Sentence patterns for changes of government: cabinet parties, resignations, confidence votes."""

from formateur.constitution.step_text import step_label
from formateur.errors import ModelError, SentenceError
from formateur.formatting import capitalize, format_date
from formateur.record.descriptions import conjugate, describe_office
from formateur.record.events import CabinetChange, Call
from formateur.record.model.commitments import Backs
from formateur.record.model.event import Subject
from formateur.record.situation import Situation
from formateur.record.state.chambers import UPPER
from formateur.spelling import name_words
from formateur.syntax.commitment_patterns import infer_office, interpret_commitment
from formateur.syntax.grammar import Data, Interpretations, TokenizedSentence, sentence_pattern
from formateur.syntax.name_slots import HEAD_OF_STATE, person_name
from formateur.syntax.oaths import EXITS
from formateur.syntax.step_slots import (
    censure_without_successor,
    confidence_votes,
    motions_awaiting_vote,
    no_confidence_motions,
    require_pending,
)
from formateur.syntax.vocabulary import DRAFT_WORDS, PORTFOLIOS, stem
from formateur.voting.evaluation import quotas_of

SETTING_WORDS = ("call", "set", "schedule", "announce", "date")


@sentence_pattern(
    "The SPD leaves the cabinet.",
    "{parties:actors} <decides to> (leave | quit | exit)",
    (
        "{parties:speakers} <decides to> [be] "
        "(leave | quit | exit [from] | (pull | walk) [party | ministers] out of) <cabinet> "
        "[with {others:actors}]"
    ),
    (
        "{parties:speakers} <decides to> (withdraw | resign | pull) [party | ministers] "
        "from <cabinet> [with {others:actors}]"
    ),
    (
        "{parties:actors} "
        "(announce (exit | withdrawal | departure) | [be] (expelled | ejected)) from <cabinet> "
        "[with {others:actors}]"
    ),
    (
        "{:anybody} (pull | withdraw | take | kick | throw | expel | remove) {parties:actors} "
        "(out of | from) <cabinet>"
    ),
    "[all] ministers of {parties:actors} resign",
    note="Its members keep their seats. What it had promised to this government ends.",
)
def _interpret_cabinet_exit(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for parties leaving the cabinet."""
    if sentence.words[sentence.skip_fillers(0)] == "minister":  # a single minister is not the party
        return
    others = slots.pop("others", ())
    if _may_mean_resignation(sentence):
        yield from interpret_resignation(sentence, {})
    yield {"cabinet": {**slots, "do": "leave"}}
    # "The coalition with the CDU" names who stays, but "the cabinet with the CDU" may not.
    if others and sentence.is_assumption and "coalition" not in sentence.words:
        yield {"cabinet": {"parties": [*slots["parties"], *others], "do": "leave"}}


def _may_mean_resignation(sentence: TokenizedSentence) -> bool:
    """True if the head of government is said to leave it, with no word of their party."""
    situation = sentence.situation
    head = situation.state.holders.get(situation.procedure.leading_office or "")
    pattern = (
        "{who:person} <decides to> [be] "
        "(leave | quit | exit | (pull | walk) out of | (withdraw | resign) from)"
    )
    return any(slots["who"] == head for _, slots in sentence.match(pattern, 0))


@sentence_pattern(
    "The Greens join the cabinet.",
    (
        "{parties:speakers} <decides to> (join | rejoin | enter | return to | participate in) "
        "<cabinet> {do=join}"
    ),
    "{parties:actors} <decides to> (join | rejoin | enter) [it] {do=join}",
    "{parties:actors} form cabinet {do=form}",
    note="Refusals to sit together end with that. For all of it: 'A and B form the cabinet'.",
)
def _interpret_cabinet_entry(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for parties joining or forming the cabinet."""
    situation = sentence.situation
    named = {
        person
        for position in range(len(sentence.tokens))
        for _, person in sentence.match_slot("known_person", position)
    }
    nominees = named.intersection(situation.nominees_in_question())
    # The government of a nominee who has named no cabinet is not the outgoing one.
    is_awaited = situation.awaits_government and not situation.incoming.parties
    if sentence.is_assumption and is_awaited and slots["do"] == "join" and nominees:
        yield from _interpret_change_of_sides(
            sentence, {"parties": slots["parties"], "who": min(nominees)}
        )
    elif sentence.is_assumption and slots["do"] == "form" and _excludes_head(sentence, slots):
        yield {"agreement": {"parties": slots["parties"]}}  # not a reshuffle, but an alternative
    else:
        yield {"cabinet": slots}


def _excludes_head(sentence: TokenizedSentence, slots: Data) -> bool:
    """Return whether the head of government's party is known, and not among the parties named."""
    situation = sentence.situation
    head = situation.people.get(situation.government.head or "")
    return bool(head and head.party and head.party not in situation.parties_of(slots["parties"]))


@sentence_pattern(
    "The Greens join Merz.",
    "{parties:speakers} <decides to> (join | side with | (go over | switch | defect) to) "
    "{who:person}",
    note="They enter the cabinet of a head of government in office, and vote for anybody else.",
)
def _interpret_change_of_sides(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for parties that go over to a head of government or to a candidate."""
    situation, person = sentence.situation, slots["who"]
    if person not in situation.people:
        return
    if not situation.awaits_government and person == situation.government.head:
        yield {"cabinet": {"parties": slots["parties"], "do": "join"}}
    else:
        candidacy = {"candidate": [person], **infer_office([person], situation)}
        terms = {"by": slots["parties"], "backs": candidacy}
        yield from interpret_commitment("backs", sentence, terms)


@sentence_pattern(
    "The Greens replace the SPD in the cabinet.",
    "{joining:actors} <decides to> (replace | take place of) {leaving:actors} [in <cabinet>]",
    "{leaving:actors} <decides to> be replaced [in <cabinet>] (by | with) {joining:actors} [in "
    "<cabinet>]",
    "{joining:actors} <decides to> (join | enter) [<cabinet>] (in place | instead) of "
    "{leaving:actors}",
    note="One leaves and the other joins. Who replaces a supporter becomes a supporter.",
)
def _interpret_replacement(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for parties that take the place of others in or behind the cabinet."""
    situation = sentence.situation
    cabinet = situation.cabinet_for(slots["leaving"])
    leaving = {*situation.parties_of(slots["leaving"])}
    if leaving <= {*situation.parties_of(cabinet.support)}:
        out, into = "withdraw", "support"
    elif leaving == {*situation.parties_of(cabinet.parties)}:
        out, into = "leave", "form"
    else:
        out, into = "leave", "join"
    yield [
        {"cabinet": {"parties": slots["leaving"], "do": out}},
        {"cabinet": {"parties": slots["joining"], "do": into}},
    ]


@sentence_pattern(
    "The SPD leaves the cabinet but keeps voting with it.",
    (
        "{parties:speakers} <decides to> (leave | quit | exit | (pull | walk) out of) <cabinet> "
        "(but | and | while) [will] [still | keep [on] | continue [to] | go on] "
        "(vote with | support | back | tolerate) (it | <government>) [from outside]"
    ),
    note="It gives up its ministers, and its seats still count for the government.",
)
def _interpret_exit_with_support(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for parties that leave the cabinet and support it from outside."""
    yield [{"cabinet": {**slots, "do": action}} for action in ("leave", "support")]


@sentence_pattern(
    "The Left supports the government from outside.",
    "{parties:actors} <will> (support | back | tolerate | prop up) <cabinet> [from outside]",
    (
        "{parties:actors} <will> (give | offer | pledge | promise | extend) (outside | external) "
        "support (to | for) <government>"
    ),
    note="Its seats count for the government, without ministers.",
)
def _interpret_outside_support(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for parties supporting the government without joining the cabinet."""
    situation = sentence.situation
    if "outside" not in sentence.words:
        supporters = {*situation.parties_of(slots["parties"])}
        cabinet = CabinetChange(parties=slots["parties"], do="support").cabinet_in(situation)
        if supporters & {*situation.parties_of(cabinet.parties)}:
            raise ModelError(
                "it is in the cabinet; if it leaves and goes on supporting it, add 'from outside'"
            )
    if sentence.lenient and {"outgoing", "caretaker"}.isdisjoint(sentence.words):
        if not sentence.is_assumption:
            ask_which_government(slots["parties"], sentence)
        yield outside_support(slots["parties"], situation)
    else:
        yield {"cabinet": {**slots, "do": "support"}}


def ask_which_government(parties: list[str], sentence: TokenizedSentence) -> None:
    """Raise `SentenceError` if support may be for the outgoing government, or for a candidate's."""
    situation = sentence.situation
    if not situation.awaits_government or situation.incoming.parties or situation.formateur:
        return
    rival = situation.candidate_of(situation.parties)
    if rival is None or rival == situation.government.head:
        return
    verbs = [f"back {situation.name(rival)}", "support the outgoing government from outside"]
    choices = [f"{capitalize(conjugate(parties, verb, situation))}." for verb in verbs]
    raise SentenceError(sentence.text, "this may mean more than one thing; say which:", choices)


def outside_support(parties: list[str], situation: Situation) -> list[Data]:
    """Return the events by which parties support the government, and its head's bid to stay."""
    head, formateur = situation.government.head, situation.formateur
    is_named = bool(situation.incoming.parties)
    if (
        formateur not in (None, head) and not is_named
    ):  # it is not the outgoing cabinet that is meant
        return [
            {"commits": {"by": [party], "backs": {"candidate": [formateur]}}} for party in parties
        ]
    events: list[Data] = [{"cabinet": {"parties": parties, "do": "support"}}]
    if head and not is_named and _seeks_new_term(head, situation):
        # The count that matters then is the one on the next government.
        candidacy = {"candidate": [head], **infer_office([head], situation)}
        for party in parties:
            events.append({"commits": {"by": [party], "backs": candidacy}})
    return events


def _seeks_new_term(head: str, situation: Situation) -> bool:
    """True if the outgoing head of government is backed for the next, and no rival is nominated."""
    if not situation.awaits_government or {*situation.nominees_in_question()} - {head}:
        return False
    pledges = (active.commitment for active in situation.commitments.values())
    return any(isinstance(terms, Backs) and head in terms.backs.candidate for terms in pledges)


@sentence_pattern(
    "The SPD withdraws support from the government.",
    (
        "{parties:speakers} <decides to> (withdraw | pull | end) (support | backing) "
        "[(from | for | to) <government>]"
    ),
    "{parties:speakers} <will> (no longer (support | back) | break with) <cabinet>",
    fallback=True,
    note="If it is in the cabinet, it leaves that too.",
)
def _interpret_support_withdrawal(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for parties withdrawing their support from the government."""
    yield {"cabinet": {**slots, "do": "withdraw"}}


@sentence_pattern(
    "Finance minister Lars Klingbeil resigns.",
    (
        "{ministers:ministers} [all] "
        "(<resign> [[from] <cabinet>] | announce resignation | be <dismiss> {dismissed=true})"
    ),
    (
        "{who:person} "
        "(<resign> | (announce | offer) resignation | [be] <dismiss> <by> {dismissed=true}) "
        "as {title:minister} [(of | for) {:country}]"
    ),
    (
        "({:head} | {:authority}) (<dismiss> {dismissed=true} | (accept | approve) resignation of) "
        "({ministers:ministers} | {who:person} as {title:minister}) [from <cabinet>]"
    ),
    "{who:person} (leave | quit | resign from) (cabinet | government) {untitled=yes}",
    note="Or 'is dismissed'. No seat moves.",
)
def _interpret_minister_exit(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the events for ministers who resign or are dismissed, if they hold no other office."""
    if slots.pop("untitled", None) and slots["who"] not in sentence.situation.people:
        return  # an unknown name may as well be a party
    listed = slots.pop("ministers", [{}])  # without a list, the other slots describe one minister
    ministers = [{**minister, **slots} for minister in listed]
    is_identified = "who" in ministers[0] or _has_portfolio(ministers[0]["title"])
    holders = sentence.situation.state.holders.values()
    if is_identified and all(minister.get("who", "") not in holders for minister in ministers):
        yield [{"minister": minister} for minister in ministers]


def _has_portfolio(title: str) -> bool:
    """Return whether a title names a portfolio: "health minister", but not "French minister"."""
    return title.startswith("minister ") or title.split()[0] in PORTFOLIOS


@sentence_pattern(
    "Merz resigns.",
    (
        "({who:person} [and [all | entirety] [of] <cabinet>] <resign> [as {office:any_office}] "
        "| {office:any_office} [{who:person}] <resign> "
        "| <cabinet> <resign>) [<stays on>]"
    ),
    (
        "{:authority} (accept | approve) "
        "(resignation [request] of ({who:person} | <cabinet>) "
        "| ({who:person} | <cabinet>) resignation)"
    ),
    "{who:person} (submit | tender | hand in) (<cabinet> resignation | resignation of <cabinet>)",
    fallback=True,
    note="Or 'the government', 'the president'. The office is vacant, and is to be filled.",
)
def interpret_resignation(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for the resignation of an office holder or of the whole government."""
    situation = sentence.situation
    holders = situation.state.holders
    leading_office = situation.procedure.leading_office or ""
    if slots.pop("stays", None) and not _is_left_as_caretaker(situation, slots):
        return
    if ruler := _head_of_state_meant(situation, slots):
        office = situation.procedure.head_of_state_office
        # Without an office of the rules, `oaths.complete_tenure` adds their title.
        yield {"resigns": {"who": ruler, "offices": {office: "vacant"} if office else None}}
        return
    if slots.get("office") == HEAD_OF_STATE:
        return
    if person_id := slots.get("who"):
        offices = [office for office, holder in holders.items() if holder == person_id]
    else:
        offices = [slots.get("office", leading_office)]
    matching = [office for office in offices if slots.get("office", office) == office]
    occupied = [office for office in matching if office and not situation.is_vacant(office)]
    if not occupied:
        raise ModelError(_describe_missing_holder(sentence, slots))
    yield from _resignations_from(occupied, situation)


def _resignations_from(offices: list[str], situation: Situation) -> Interpretations:
    """Yield the event by which the holder of each of some ``offices`` resigns."""
    holders = situation.state.holders
    waiting = [track.step for track in situation.state.tracks]
    deciding_steps = [
        step for step in waiting if "resigns" in situation.procedure.steps[step].choices
    ]
    for office in offices:
        if office == situation.procedure.leading_office and deciding_steps:
            yield {"act": {"step": deciding_steps[0], "choice": "resigns"}}
        elif (holders.get(office) or "") in situation.people:
            yield {"resigns": {"who": holders[office], "offices": {office: "vacant"}}}
        else:
            yield {"office": {office: "vacant"}}


def _is_left_as_caretaker(situation: Situation, slots: Data) -> bool:
    """Return whether ``slots`` name a head of government who stays on after a resignation."""
    procedure, head = situation.procedure, situation.government.head
    office = procedure.leading_office
    if not office or office == procedure.head_of_state_office:
        return False
    is_head = slots.get("who", head) == head and slots.get("office", office) == office
    return is_head and procedure.offices[office].until_filled not in situation.state.holders


def _head_of_state_meant(situation: Situation, slots: Data) -> str | None:
    """Return the head of state if ``slots`` name them, and no step of the rules has them."""
    ruler = situation.head_of_state
    if ruler in (*situation.state.holders.values(), situation.government.head):
        return None
    titles = (HEAD_OF_STATE, situation.procedure.head_of_state_office)
    is_their_office = "office" not in slots or slots["office"] in titles
    return ruler if slots and is_their_office and slots.get("who", ruler) == ruler else None


def _describe_missing_holder(sentence: TokenizedSentence, slots: Data) -> str:
    """Return the error message for a resignation from an office that the person does not hold."""
    situation = sentence.situation
    office = slots.get("office", situation.procedure.leading_office) or ""
    if not office:
        return "the rules have no single head of government; name the office, or write 'Note: …'"
    title = describe_office(office, situation)
    holder = situation.state.holders.get(office)
    if holder is None:
        since = situation.state.latest_milestones.get(f"vacancy of {office}")
        return (
            f"the record has had no {title} since {format_date(since or situation.period.begins)}"
        )
    actual = f"the {title} is {situation.name(holder)}"
    if office == situation.procedure.leading_office and situation.government.since:
        actual += f", since {format_date(situation.government.since)}"
        if (entry := situation.basis.get(Subject.GOVERNMENT)) and entry.event.sources:
            actual += f" ({next(iter(situation.sources_of(entry).values())).describe()})"
    name = person_name(slots["who"], sentence)
    advice = f"of a minister say '{name} resigns as minister'"
    return f"{name} holds no such office on record: {actual}; {advice}"


@sentence_pattern(
    "The president dismisses Merz.",
    "({:authority} | {:court}) <dismiss> <government> [as {:office} | from office]",
    "{:head} (be <dismiss> [from office] | <dismiss> from office) {change=dismissed}",
    "{:head} be <dismiss> [from office] by {by:doer} {change=dismissed}",
    "(<cabinet> (fall | collapse) | {:head} leave office) {change=ended}",
    "{:head} ((dies | died) {change=died} | be (killed | assassinated) {change=killed})",
    fallback=True,
    note="Or 'the government falls', 'Merz dies'. The same follows as from a resignation.",
)
def _interpret_dismissal(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the vacancy that follows when the head of government is dismissed, falls or dies."""
    if "coalition" in sentence.words and sentence.stems[-2] in map(stem, ("fall", "collapse")):
        raise ModelError("a coalition can end and its head stay; say who leaves, or who resigns")
    new_people = (sentence.new_people or {}).values()
    subject_is_new = sentence.words[0] in {name_words(person.name)[0] for person in new_people}
    is_active_voice = not slots  # only "… dismisses the government" captures nothing
    if is_active_voice and (subject_is_new or sentence.match_slot("head", 0)):
        return  # a head of government who dismisses the cabinet stays in office
    office = sentence.situation.procedure.leading_office
    if not office:
        raise ModelError(_describe_missing_holder(sentence, {}))
    change = "removed" if stem("remove") in sentence.stems else slots.get("change", "dismissed")
    tenure = {**slots, **_name_head(sentence), "change": change}
    # A caretaker who has resigned can still die, but the office does not fall vacant again.
    is_vacant = sentence.situation.state.holders.get(office, "") is None
    if not (is_vacant and "who" in tenure and change in EXITS):
        tenure["offices"] = {office: "vacant"}
    yield {"tenure": tenure}


def _name_head(sentence: TokenizedSentence) -> Data:
    head = sentence.situation.government.head
    return {"who": head} if head else {}


@sentence_pattern(
    "Merz is overthrown in a coup.",
    (
        "<government> be (overthrown | ousted | deposed | toppled) in [military] coup "
        "[by {by:doer}] {change=coup}"
    ),
    (
        "{:head} be (overthrown {change=overthrown} | impeached {change=impeached} "
        "| suspended from office {change=suspended} | acquitted {change=acquitted} "
        "| (deposed | ousted) as party leader {change=deposed}) "
        "[by {by:doer}]"
    ),
    "{who:known_person} be reinstated [by {by:doer}] {change=reinstated}",
    "{:head} (stay in office | withdraw resignation) {change=stays}",
    fallback=True,
    note=(
        "Or 'is impeached', 'is suspended from office', 'is reinstated', 'stays in office'. "
        "No procedure begins."
    ),
)
def _interpret_tenure_change(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield a change in the standing of the head of government that no rule provides for."""
    yield {"tenure": {**_name_head(sentence), **slots}}


@sentence_pattern(
    "The side of the SSW is unknown.",
    "side of {parties:actors} be (unknown {stands=unknown} | opposition {stands=opposition})",
    note="Or 'is the opposition'. An unknown side never by itself makes a minority government.",
)
def _interpret_side(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event that states the side of parties outside the government."""
    yield {"side": slots}


@sentence_pattern(
    "Merz offers to resign.",
    (
        "({who:head} | {who:ruler} | <cabinet>) "
        "(<to resign> | will (submit | tender) <cabinet> resignation) "
        "[as {:any_office}] [{:day}]"
    ),
    note="Or 'will resign'. That is news; the office is not vacant until it is done.",
)
def _interpret_resignation_notice(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for a resignation that is offered or announced but not yet effective."""
    is_offer = stem("offer") in sentence.stems
    yield {"notice": slots if is_offer else {**slots, "final": True}}


@sentence_pattern(
    (
        "The CDU, the CSU and the SPD sign a deal to govern under Merz, "
        "unless the AfD joins the government."
    ),
    (
        "[leaders of] {parties:signers} "
        "((sign | reach | strike | seal | conclude | agree [on | to]) "
        "[<draft>] (~ (coalition | government) (deal | agreement | pact | treaty) "
        "| ~ (deal | agreement) (to govern | <to form> | on <cabinet>) "
        "| deal) "
        "| agree [in principle] (to form | on) <cabinet> "
        "| form ~ [minority | majority] (coalition [government] | government) {forms=yes}) "
        "[in principle] [with {others:actors}] "
        "[(under | (led | headed) by) {under:person} | with {under:person} as {:office}] "
        "[<supported by> {support:actors} [from outside]] [until {until:day}] <conditions>"
    ),
    note=(
        "They act as one, vote for who is to lead, and form the cabinet. Also 'supported by', "
        "'until', 'if'."
    ),
)
def _interpret_coalition_agreement(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for parties signing an agreement to govern together."""
    parties = [*slots["parties"], *slots.pop("others", ())]
    governs_alone = slots.pop("forms", False) and sentence.is_assumption
    has_terms = not slots.keys().isdisjoint({"until", "when", "unless"})
    if DRAFT_WORDS.intersection(sentence.words) and not has_terms:
        yield {"talks": {**slots, "parties": parties, "do": "conclude"}}
    elif len(sentence.situation.parties_of(parties)) > 1 or "support" in slots or governs_alone:
        yield {"agreement": {**slots, "parties": parties}}


@sentence_pattern(
    "The government loses a vote of confidence.",
    (
        "<government> ((win | gain | survive | secure | pass) {stands=yes} | lose | fail [to win]) "
        "(<confidence> | {:parliament} (confidence | support) | <no confidence> {against=yes}) "
        "<figures>"
    ),
    (
        "<government> "
        "([be] (ousted | toppled | removed | dissolved | brought down) | fall | collapse) "
        "(in | by | following | after [losing | approval of]) "
        "(<confidence> | <no confidence> {against=yes}) [against <government>] <figures>"
    ),
    (
        "{:parliament} (oust | topple | bring down) <government> (in | with) "
        "(<confidence> | <no confidence> {against=yes}) <figures>"
    ),
    (
        "({:parliament} (pass | approve | (reject | vote down) {stands=yes}) <no confidence> "
        "[(in | against) <government>] "
        "| <no confidence> [(in | against) <government>] "
        "(pass | (fail | be defeated) {stands=yes})) "
        "{against=yes} <figures>"
    ),
    fallback=True,
    note="Or 'wins' it; 'survives' or 'loses a vote of no confidence'. The rules say what follows.",
)
def _interpret_confidence_result(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the ballot for a government winning or losing a vote of confidence or no confidence."""
    procedure = sentence.situation.procedure
    survives, is_censure = "stands" in slots, "against" in slots
    # "By 281 votes" may be a margin. "With 281 votes" are the ayes of a motion that has passed
    # or "fails"; a government that "survives" with them may have had them itself.
    has_passed = survives != is_censure
    has_failed = is_censure and stem("fail") in sentence.stems
    if (has_passed or has_failed) and "with" in slots and "noes" not in slots:
        slots = dict(slots)
        slots["counts"] = {"in_favour": slots.pop("ayes")}
    steps = no_confidence_motions(procedure) if is_censure else confidence_votes(sentence)
    if is_censure and not survives:
        steps = censure_without_successor(procedure)
    steps = _with_pending_motion(require_pending(steps, sentence), sentence, slots)
    if not steps:
        for counts in _tallies(slots, None, passed=has_passed):
            yield {"confidence_vote": vote_without_rule({**slots, "counts": counts})}
    for step in steps:
        is_against_government = (
            procedure.is_censure_motion(step) or procedure.elements[step].votes_on == "rejection"
        )
        passed = not survives if is_against_government else survives
        if passed and getattr(procedure.elements[step], "constructive", False):
            raise ModelError(
                "a government falls here only if a successor is elected; say: "
                "'Parliament replaces the government with NAME'"
            )
        outcome = "passed" if passed else "failed"
        quotas = quotas_of(procedure.rule(step), sentence.situation.composition(step))
        needed = None if quotas.at_full_attendance else quotas.in_favour
        for counts in _tallies(slots, needed, passed=passed):
            yield {"ballot": {"step": step, **counts, "outcome": outcome}}


def _with_pending_motion(named: list[str], sentence: TokenizedSentence, slots: Data) -> list[str]:
    """Return the votes that a report can mean, since it may call either motion by either name.

    That is the motion which is called for the day; or any that is pending, and the one ``named``.
    """
    situation, procedure = sentence.situation, sentence.situation.procedure
    on_government = procedure.motions_of_kind("censure") + procedure.motions_of_kind("confidence")
    pending = [step for step in motions_awaiting_vote(sentence) if step in on_government]
    if not pending or {*named} & {*pending}:
        return named
    if "counts" in slots:  # "in favour" may be of the government, or of the motion against it
        raise ModelError(
            f"{step_label(procedure, pending[0])} is pending; "
            "call it that and give the votes on it, or use a form for another vote"
        )
    calls = [entry.what for entry in situation.valid_entries if isinstance(entry.what, Call)]
    days = {call.step: call.sitting for call in calls if not call.cancels}
    today = situation.requested_day or situation.day
    return [step for step in pending if days.get(step) == today] or named + pending


def _tallies(slots: Data, needed: int | None, *, passed: bool) -> list[Data]:
    """Return each tally on a motion that the figures in the ``slots`` of a sentence can mean.

    In "by 238 votes to 205" the larger figure is the winners'. But where a motion has a fixed
    number of votes ``needed``, it can fail with more for it than against it, so both readings hold.
    """
    if "ayes" not in slots:
        return [slots.get("counts", {})]
    if "noes" not in slots:
        raise ModelError("that may be a margin or a count; write '310 in favour, 307 against'")
    fewer, more = sorted((slots["ayes"], slots["noes"]))
    won, lost = {"in_favour": more, "against": fewer}, {"in_favour": fewer, "against": more}
    if passed:
        return [won]
    return [lost, won] if needed and fewer < more < needed else [lost]


def vote_without_rule(slots: Data) -> Data:
    """Return a vote on the government, with the tally of the motion turned to its side."""
    vote: Data = {"outcome": "won" if "stands" in slots else "lost"}
    sides = {"in_favour": "for_government", "against": "against_government"}
    if "against" in slots:
        vote["motion"] = "censure"
        sides = {"in_favour": "against_government", "against": "for_government"}
    sides["abstaining"] = "abstaining"
    counts = slots.get("counts", {})
    if counts.keys() - sides.keys():
        raise ModelError(
            "the rules on record have no such vote; give only the votes and the abstentions"
        )
    return vote | {sides[cell]: number for cell, number in counts.items()}


@sentence_pattern(
    "Merz announces a vote of confidence.",
    (
        "(<government> <will> (announce | call | seek | face) <confidence> "
        "| <confidence> be (announced | called)) "
        "[[for] {sitting:day}]"
    ),
    fallback=True,
    note="Where the rules on record have no such vote, it is news and no more.",
)
def _interpret_informal_confidence_vote(
    sentence: TokenizedSentence, slots: Data
) -> Interpretations:
    """Yield the announcement of a confidence vote for which the constitution has no rule."""
    if not confidence_votes(sentence):
        yield {"confidence_vote": slots}


@sentence_pattern(
    "Parliament replaces the government with Scholz.",
    "{:parliament} replace <government> with {elected:person} [{counts:counts}]",
    note="A constructive vote of no confidence.",
)
def _interpret_constructive_vote(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the ballot for a constructive vote of no confidence that elects a successor."""
    procedure = sentence.situation.procedure
    for step in no_confidence_motions(procedure):
        if not getattr(procedure.elements[step], "constructive", False):
            raise ModelError(
                "no successor is elected here; say: 'The government loses a vote of no confidence'"
            )
        yield {"ballot": {"step": step, **slots.pop("counts", {}), "outcome": "passed", **slots}}


@sentence_pattern(
    "Parliament is dissolved for an election on 28 September.",
    (
        "({:parliament} ([be] dissolved | [vote to] dissolve [itself]) "
        "| ({:authority} | <government>) dissolve {:parliament}) "
        "[(for | [and] (call [for] | set | schedule)) "
        "<election> [[for] {election:day}]]"
    ),
    "{:parliament} be dissolved and <election> [be] (called | set) for {election:day}",
    fallback=True,
    note=(
        "The government stays until a new one comes. Whether whoever did it had the right is not "
        "checked."
    ),
)
def _interpret_dissolution(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the dissolution of parliament, as a step of the procedure if one is due."""
    situation = sentence.situation
    for position in range(len(sentence.tokens)):
        if any(chamber == UPPER for _, chamber in sentence.match_slot("chamber", position)):
            raise ModelError("only the first chamber's dissolution is recorded; begin with 'Note:'")
    dissolution_ends = {
        name for name, end in situation.procedure.ends.items() if end.end == "dissolution"
    }
    provided_acts: list[Data] = [
        {"step": obligation.target}
        for obligation in situation.state.owed
        if obligation.target in dissolution_ends
    ]
    for track in situation.state.tracks:
        step = situation.procedure.steps[track.step]
        for choice, target in step.choices.items():
            if target in dissolution_ends:
                provided_acts.append({"step": track.step, "choice": choice})
        if not step.choices and not step.chooses_person and step.then in dissolution_ends:
            provided_acts.append({"step": track.step})
    is_after_coup = situation.setback and situation.setback.entry.what.is_coup
    if provided_acts and not (slots or is_after_coup):
        yield {"act": provided_acts[0]}
    else:
        yield {"dissolves": slots}


@sentence_pattern(
    "An early election is called for 28 September.",
    (
        "[there be | ({:authority} | <government>) (call | set | announce)] <election> "
        "[[be] (called | set | scheduled | announced) | [will] be held] [[for] {election:day}]"
    ),
    "date of [next] <election> be {election:day}",
    fallback=True,
    note="That sets its day, and dissolves nothing.",
)
def _interpret_election_call(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the day of an election; without one, ask whether parliament is dissolved."""
    is_early = not {"early", "snap", "new", "fresh"}.isdisjoint(sentence.words)
    is_set = any(stem(word) in sentence.stems for word in SETTING_WORDS)
    if "election" in slots and (is_early or is_set):
        yield {"scheduled": {"what": "election", "due": str(slots["election"])}}
    elif is_early and sentence.is_assumption and not is_set:  # "What if there is a snap election?"
        yield from _interpret_dissolution(sentence, slots)
    elif is_early:
        choices = ["Parliament is dissolved.", f"Note: {sentence.text}"]
        question = "give the day for which it is called, or say whether parliament is dissolved:"
        raise SentenceError(sentence.text, question, choices)
