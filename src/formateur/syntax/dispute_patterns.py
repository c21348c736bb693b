"""Sentence patterns for what explains a wait: talks, disputes, suspended sittings and visits."""

from collections.abc import Collection, Iterator
from itertools import pairwise

from formateur.dates import find_dates
from formateur.errors import ModelError, SentenceError
from formateur.formatting import capitalize
from formateur.record.derived.bargaining import furthest_rounds
from formateur.record.descriptions import conjugate
from formateur.record.events import Contact
from formateur.record.events.disputes import stance_of
from formateur.record.situation import Situation
from formateur.record.state.person_names import is_same_person
from formateur.syntax.grammar import (
    SENTENCE_PATTERNS,
    Data,
    Interpretations,
    Match,
    TokenizedSentence,
    sentence_pattern,
    slot,
)
from formateur.syntax.name_slots import is_name_part
from formateur.syntax.vocabulary import FILLERS, tokenize, word_set

POSTS = word_set("""
    post posts ministry ministries minister ministers portfolio portfolios presidency premiership
    speakership chancellery president chancellor speaker
""")
# What a dispute is over, by a word of its subject; failing all, it is over a policy.
MATTERS = {
    "post": POSTS,
    "result": word_set("result results recount fraud"),
    "procedure": word_set("procedure quorum ballot sitting sittings dissolution election bloc"),
}
JOINTS = word_set(", ; and but so then while")  # after which other news may follow
CONDITIONS = word_set("after because if unless")


@slot("rest")
def match_rest(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match all the words that are left, unless they go on to another event; the value is text."""
    if sentence.words[position] and not _has_further_event(sentence, position):
        start = sentence.tokens[position - 1].end
        yield len(sentence.tokens), sentence.text[start:].strip(" :,.")


def _has_further_event(sentence: TokenizedSentence, position: int) -> bool:
    """True if a later clause is a sentence of the syntax, alone or with the first one's subject."""
    last = len(sentence.tokens)
    joints = [index for index in range(position, last) if sentence.words[index] in JOINTS]
    subject_end = min(sentence.match_ends("{:anybody}", 0), default=0)
    subject = sentence.text_between(0, subject_end) if subject_end else ""
    for joint, end in pairwise([*joints, last]):
        clause = sentence.text_between(joint + 1, end) if joint + 1 < end else ""
        readings = clause, f"{subject} {clause.removeprefix('it ').removeprefix('they ')}"
        if clause and any(_is_event(text, sentence.situation) for text in readings):
            return True
    return False


def _is_event(text: str, situation: Situation) -> bool:
    clause = TokenizedSentence(text, situation, lenient=True, is_assumption=True)
    return any(
        len(clause.tokens) in clause.match_ends(pattern.patterns, 0)
        for pattern in SENTENCE_PATTERNS
        if pattern.required_stems and pattern.may_match({*clause.stems})
    )


@slot("subject")
def match_subject(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match the rest as what a dispute is about: a noun phrase without a date or a condition."""
    is_phrase = sentence.words[position] not in ("to", "for") and CONDITIONS.isdisjoint(
        sentence.words[position:]
    )
    for end, text in sentence.match_slot("rest", position):
        if is_phrase and all(mention.start > 0 for mention in find_dates(text)):
            yield end, text


@slot("either_office")
def match_either_office(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match a claim to one of two offices; the value is the text as written."""
    for end in sentence.match_ends("[somebody of] {:anybody} as {:office} or {:office}", position):
        yield end, sentence.text_between(position, end)


@sentence_pattern(
    "The CDU and the SPD begin coalition talks.",
    (
        "{parties:actors} [agree to] (begin | began | begun | start | open | enter | resume) "
        "<talks> {do=begin} [under {under:person}]"
    ),
    "{by:actor} invite {parties:actors} (to | for) <talks> {do=propose}",
    (
        "{parties:actors} (end | break off | quit | leave | (walk | pull) out of | withdraw from) "
        "<talks> {do=end} (<because> | over {about:subject})"
    ),
    "{parties:actors} conclude <talks> {do=conclude} [under {under:person}]",
    "{parties:actors} (pause | suspend) <talks> {do=pause} <because>",
    (
        "<talks> [(between | among | of) {parties:actors}] (collapse | fail | break down) "
        "{do=end} (<because> | over {about:subject})"
    ),
    note="Or 'conclude' them with a deal, or 'end the talks because …'. It binds nobody.",
)
def _interpret_talks(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for talks on a government that begin, or that some parties leave."""
    others = slots.pop("others", [])
    if "by" in slots:
        slots["parties"] = [slots["by"], *slots["parties"]]
    if "parties" not in slots:
        running = furthest_rounds(sentence.situation)
        if len(running) != 1 or others:
            raise ModelError("say whose talks they were: 'Talks between A and B collapse'")
        slots["parties"] = list(running[0].actors(sentence.situation))
    if "about" in slots:
        slots["why"] = f"of a dispute over {slots.pop('about')}"
    if "minority" in sentence.words and "why" not in slots:
        slots["minority"] = True
    if slots["do"] != "end":
        slots["parties"] = [*dict.fromkeys([*slots["parties"], *others])]
    yield {"talks": slots}


@sentence_pattern(
    "The CDU and the SPD disagree over the finance ministry.",
    "{between:anybodies} <disagree> [with {others:anybodies}] (over | about | on) {about:subject}",
    "{between:actors} (demand | insist on) {about:subject} {verb=demand}",
    "{between:actors} (contest | dispute) {about:subject} {verb=contest} {only=result}",
    "{between:anybodies} [each | both] claim {about:subject} {only=post}",
    "{between:actors} want {about:subject} {verb=demand} {only=post}",
    # A commitment can demand only one office.
    "{between:actors} <will> take part in government only with {about:either_office} {verb=demand}",
    fallback=True,
    note="Or 'The SPD demands …'. It explains a wait, and changes no count.",
)
def _interpret_dispute(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield a dispute; its subject tells whether it is over a post, a policy or something else."""
    between = [*dict.fromkeys([*slots["between"], *slots.get("others", ())])]
    matter = matter_of(slots["about"], sentence.situation)
    if slots.get("only", matter) != matter:
        return  # "claims victory", "contests the election"
    if sentence.new_people and sentence.new_people.keys() & between:
        return  # an unknown name is likelier a misspelt party
    dispute = {"between": between, "over": matter, "about": slots["about"]}
    verb = slots.get("verb")
    if verb not in (None, stance_of(tuple(between), matter)):  # as when several demand one thing
        dispute["says"] = conjugate(between, f"{verb} {slots['about']}", sentence.situation)
    if "over" in sentence.extra_keys:
        del dispute["over"]
    yield {"dispute": dispute}


def matter_of(about: str, situation: Situation) -> str:
    """Return what kind of thing a dispute is over, as far as its words tell."""
    subject = TokenizedSentence(about, situation)
    for matter, words in MATTERS.items():
        if not words.isdisjoint(subject.words):
            return matter
    return "person" if subject.match_slot("known_person", 0) else "policy"


@sentence_pattern(
    "The dispute over the finance ministry is settled.",
    "<dispute> [(over | about) {about:text}] (be (settled | resolved | dropped) | end)",
    "{sides:anybodies} (settle | resolve | end) <dispute> [(over | about) {about:subject}]",
    "{sides:actors} (drop | give up) demand for {about:subject}",
    fallback=True,
    note="A word or two of its subject is enough.",
)
def _interpret_settlement(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the end of each open dispute that the words fit."""
    for name in find_open_disputes(
        slots.get("about", ""), sentence.situation, slots.get("sides", ())
    ):
        yield {"settles": name}


def open_disputes(situation: Situation) -> dict[str, str]:
    """Return what each open dispute is about, by its id."""
    return {
        span.entry.id: span.dispute.about
        for span in situation.disputes
        if span.entry.id and not span.until
    }


def find_open_disputes(text: str, situation: Situation, sides: Collection[str] = ()) -> list[str]:
    """Return the ids of the open disputes of some ``sides`` that an id or some words fit.

    Raises
    ------
    ModelError
        If none does.
    """
    subjects, parties = open_disputes(situation), {*situation.parties_of(sides)}
    disputes = {
        span.entry.id: span.dispute
        for span in situation.disputes
        if span.entry.id in subjects and parties <= {*situation.parties_of(span.dispute.between)}
    }
    if exact := [name for name in disputes if text in (name, subjects[name])]:
        return exact
    wordings = {name: f"{item.about} {item.says or ''}" for name, item in disputes.items()}
    for texts in (subjects, wordings):
        if found := [name for name in disputes if _stems(text) <= _stems(texts[name])]:
            return found
    listed = "; ".join(subjects.values()) or "none"
    raise ModelError(f"no such dispute is open on that day; open: {listed}")


def _stems(text: str) -> set[str]:
    return {token.stem for token in tokenize(text) if token.folded not in FILLERS}


@sentence_pattern(
    "Parliament suspends its sittings.",
    (
        "({:parliament} | speaker) (suspend {do=suspend} | resume {do=resume}) "
        "(sittings | sessions) [indefinitely | until further notice] <because>"
    ),
    note="Or 'resumes'; 'because …' gives the reason. It changes no count.",
)
def _interpret_suspension(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield the event for sittings that are suspended until further notice, or resume."""
    yield {"sittings": slots}


@slot("proper_name")
def match_proper_name(sentence: TokenizedSentence, position: int) -> Iterator[Match]:
    """Match the name of an envoy or a place; the value is the text as written."""
    if {"visit", "meet"}.isdisjoint(sentence.stems):
        return  # or a misspelt party would pass for a name, and get no suggestion
    end = position = sentence.skip_fillers(position)
    while sentence.words[end] and is_name_part(sentence, end):
        end += 1
    if end > position:
        yield end, sentence.text_between(position, end)


@sentence_pattern(
    "Tom Barrack visits Berlin.",
    "<envoy> (visit | pay visit (to | in)) {place:proper_name}",
    "<envoy> meet [with] {meets:anybodies} [in {place:proper_name}]",
    fallback=True,
    note="Or 'meets the SPD in Berlin'. An envoy who has come before keeps their patron.",
)
def _interpret_contact(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Yield a visit or a meeting, with the envoy's full name and patron if the record has them."""
    period = sentence.situation.period
    if sentence.match_slot("known_actor", sentence.skip_fillers(0)):
        return  # parties that meet have talks
    for entry in reversed(period.entries):
        if isinstance(entry.what, Contact) and is_same_person(slots["who"], entry.what.who):
            slots |= {"who": entry.what.who, "patron": entry.what.patron}
            break
    yield {"contact": slots}


@sentence_pattern(
    "The SPD suspends its participation in the government.",
    "{parties:actors} (suspend | freeze | froze) (participation | membership) (in | of) <cabinet>",
    note="You are asked whether it has left the cabinet, or that is only news.",
)
def _interpret_half_exit(sentence: TokenizedSentence, slots: Data) -> Interpretations:
    """Refuse to guess whether a party that suspends its part in a government has left it."""
    leaves = conjugate(slots["parties"], "leave the cabinet", sentence.situation)
    choices = [f"Note: {sentence.text}", f"{capitalize(leaves)}."]
    raise SentenceError(sentence.text, "this may mean more than one thing; say which:", choices)
