"""Sentence patterns for how parties or some of their members vote: rebels, absentees, motions."""

import re
from collections.abc import Iterator

from formateur.constitution.decisions import DecisionKind
from formateur.errors import ModelError
from formateur.record.situation import Situation
from formateur.syntax.commitment_patterns import TERMS, infer_office, interpret_commitment
from formateur.syntax.grammar import (
    Data,
    Interpretations,
    Match,
    TokenizedSentence,
    sentence_pattern,
    slot,
)
from formateur.syntax.step_slots import next_voting_steps
from formateur.syntax.vocabulary import stem

MOTIONS: dict[DecisionKind, str] = {
    "censure": "(<no confidence> | censure | no confidence) [(in | against) <government>]",
    "confidence": "(<confidence> | confidence) [in <government>]",
    "budget": "[{:head} | government] (budget [bill] | finance bill)",
    "bill": "[{:head} | government] (bill | law | legislation)",
    "amendment": "[constitutional] amendment [(of | to) constitution]",
    "veto": "[veto] override [of [president | presidential] veto]",
    "impeachment": "impeachment | conviction",
    "dissolution": "dissolution [of {:parliament}]",
}
# Verbs that name the motion and the vote at once.
VOTES_TO = (
    "override [president | presidential] veto {motion=veto} "
    "| (impeach | convict) [president | {:head}] {motion=impeachment} "
    "| dissolve {:parliament} {motion=dissolution} "
    "| amend constitution {motion=amendment} "
    "| (censure | topple | oust | bring down | withdraw confidence from) <government> "
    "{motion=censure}"
)
WILL = "<will> [no longer {how=lifts} | now]"
ABSENT = "(be absent | stay (away | home) | <not> (vote | turn up | show up) | walk out)"
# "Votes against" and its like at the end of a clause, with no object or with "the motion".
BARE_VOTE = re.compile(
    r"(?i)\b(votes?|voted) (?:(for|in favou?r(?: of)?|yes)|against|no)(?: the motion| it)?"
    r"(?= *(?:$|[.,;?]|(?:and|but)\b))"
)


def _motion_name(kind: DecisionKind) -> str:
    """Return the words by which a sentence refers to a kind of motion."""
    return "veto override" if kind == "veto" else kind


def complete_votes(text: str, kind: DecisionKind) -> str:
    """Return a text in which each vote without an object is a vote on one kind of motion.

    >>> complete_votes("The SPD votes no, and the Greens vote for Merz", "budget")
    'The SPD votes against budget, and the Greens vote for Merz'
    """
    return BARE_VOTE.sub(
        lambda vote: f"{vote[1]} {'for' if vote[2] else 'against'} {_motion_name(kind)}", text
    )


@slot("motion")
def match_motion(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match what is voted on, such as "the budget"; the value is a ``DecisionKind``.

    "The motion" is the motion of censure or confidence for which a sitting has been called.
    """
    situation = sentence.situation
    called = {sitting.step for sitting in situation.sittings}
    for kind, pattern in MOTIONS.items():
        ends = sentence.match_ends(f"[vote on] ({pattern}) [vote]", position)
        if kind in ("censure", "confidence"):
            is_called = not called.isdisjoint(situation.procedure.motions_of_kind(kind))
            ends |= sentence.match_ends("motion", position) if is_called else set()
        yield from ((end, kind) for end in ends)


@sentence_pattern(
    "5 SPD members rebel.",
    (
        f"{{voters:voters}} {WILL} "
        "(((rebel | revolt) [against <government>] | break ranks | defy whip "
        "| vote (against <government> | with opposition)) {votes=against} "
        "| vote (with | for) <cabinet> {votes=for} "
        "| abstain (in | on) every vote {votes=abstain} "
        f"| be absent [from every vote] {{votes=absent}}) {TERMS}"
    ),
    f"{{voters:voters}} {WILL} {ABSENT} {{votes=absent}} {{if_no_vote=yes}}",
    fallback=True,
    note="Or 'abstain', 'are absent', 'vote with the government'. They keep their seats.",
)
def _interpret_general_vote(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the commitment to vote in one way on whatever is in question."""
    if not (slots.pop("if_no_vote", None) and "absent" in sentence.words):
        yield from interpret_commitment("votes", sentence, dict(slots))
    voters, situation = slots["voters"], sentence.situation
    if sentence.lenient and stem("walk") in sentence.stems and voters.keys() == {"by"}:
        parties = {*situation.parties_of(voters["by"])}
        if parties <= {*situation.parties_of(situation.cabinet.parties)}:
            yield {"cabinet": {"parties": voters["by"], "do": "leave"}}


@sentence_pattern(
    "The Left votes for censure.",
    (
        f"{{voters:voters}} {WILL} "
        "(((vote (for | in favour of | yes (to | on)) | back | support | join) {votes=for} "
        "| (vote (against | down | no (to | on)) | oppose | reject "
        "| (rebel | revolt) (against | on | over)) {votes=against} "
        "| abstain (on | in | from) {votes=abstain} "
        "| ((be absent | stay away) from | miss | skip | boycott) {votes=absent}) {motion:motion} "
        "| <not> (vote for | back | support) {motion:motion} ({votes=against} | {votes=abstain}) "
        f"| ({VOTES_TO}) {{votes=for}} {{is_verb=yes}}) [in {{chamber:chamber}}] {TERMS}"
    ),
    note=(
        "Or 'votes against the budget', 'abstains on the bill'; also the motion of confidence, the "
        "veto override, the constitutional amendment, impeachment, dissolution."
    ),
)
def _interpret_vote_on_motion(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the commitment to vote in one way on a motion."""
    if slots.pop("is_verb", None) and _tells_deed(sentence):
        return
    motion = motion_in_question(slots["motion"], sentence)
    # A boycott of the investiture has a commitment of its own.
    if motion or slots["votes"] != "absent" or {"absent", "miss"} & {*sentence.stems}:
        yield from interpret_commitment("votes", sentence, {**slots, "motion": motion})


def _tells_deed(sentence: TokenizedSentence) -> bool:
    """Return whether "dissolves" or "topples" is somebody's own act, and not a party's vote."""
    if stem("vote") in sentence.stems:
        return False
    is_named = bool(sentence.match_slot("person", 0))
    if stem("dissolve") not in sentence.stems:  # in a scenario a leader stands for the party
        return is_named and not (sentence.is_assumption or sentence.match_slot("actors", 0))
    is_person = is_named and (sentence.leaders_stand_in or not sentence.match_slot("actors", 0))
    return is_person or not {"dissolves", "dissolved"}.isdisjoint(sentence.words)


def motion_in_question(motion: DecisionKind, sentence: TokenizedSentence) -> DecisionKind | None:
    """Return ``motion``, or None if a vote of confidence means the investiture on that day.

    Raises
    ------
    ModelError
        If there can be no such vote.
    """
    situation = sentence.situation
    is_forming = situation.awaits_government
    if is_forming and motion == "censure":
        raise ModelError("no government is in office that could be censured")
    if is_forming and motion == "confidence" and next_voting_steps(sentence):
        return None
    decision = situation.procedure.decision(motion)
    if decision and not decision.paths:
        reason = (decision.note or "the constitution knows no such vote").removesuffix(".")
        raise ModelError(f"{reason} ({decision.cite})")
    return motion


@sentence_pattern(
    "The Left abstains.",
    (
        "{voters:voters} <will> "
        "((abstain | stay neutral) {kind=abstains} "
        "| vote (against | no) {kind=refuses} "
        "| vote (in favour | yes) {kind=backs}) "
        "[(in | at) {step:step}] [<ballots>]"
    ),
    fallback=True,
    note="Also 'votes against' and 'votes in favour': on whoever is put to the vote.",
)
def _interpret_vote_on_nominee(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the commitment for "PARTY abstains" or "votes no", about whoever is up for the vote."""
    situation, kind, step = sentence.situation, slots.pop("kind"), slots.pop("step", None)
    nominees = situation.nominees_in_question(step)
    is_governed = not situation.awaits_government
    is_general = "members" in slots["voters"] or (is_governed and not nominees)
    if kind == "abstains" and is_general and not step:
        yield from interpret_commitment("votes", sentence, {**slots, "votes": "abstain"})
        return
    if not nominees:
        raise ModelError(_describe_missing_question(situation))
    for nominee in nominees:
        subject = {"candidate": [nominee], **infer_office([nominee], situation)}
        yield from interpret_commitment(kind, sentence, {**slots, kind: subject})


def _describe_missing_question(situation: Situation) -> str:
    if not situation.awaits_government:
        return "say on what: 'votes against the government', 'votes for censure', 'for the budget'"
    return (
        "nobody has been put to the vote yet; say on whom: 'abstains on NAME', 'votes against NAME'"
    )
