"""Assuming a text: its sentences and clauses in turn, or a refusal with others that would work."""

import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import date, timedelta

from formateur.dates import parse_day
from formateur.errors import FormateurError, SentenceError
from formateur.formatting import format_date
from formateur.formatting import sentence as format_sentence
from formateur.polling.typed_poll import is_typed_poll
from formateur.record.events import Commit
from formateur.record.model.commitment_terms import Firmness
from formateur.record.model.event import Entry
from formateur.record.situation import Situation
from formateur.scenarios.assumed_elections import assume_election, assume_poll
from formateur.scenarios.assumed_events import assume_events
from formateur.scenarios.assumed_rules import assume_amended, assume_removed
from formateur.scenarios.past_events import is_about_past, refuse_undoing
from formateur.scenarios.scenario import WHAT_IF, Scenario, advance_to
from formateur.scenarios.suggestions import Suggestion, rank_suggestions
from formateur.syntax.grammar import Data
from formateur.syntax.normalization import (
    MAIN_CLAUSE_END,
    extract_date,
    split_clauses,
    strip_question,
)
from formateur.syntax.parser import (
    ASSUMPTION,
    ParsedSentence,
    build_assumption_error,
    complete_clause,
    parse_assumption,
)
from formateur.syntax.restatements import find_conceded, find_restated
from formateur.syntax.unread_words import QUALIFIED_REFUSAL

MAX_CLAUSES = 6
MAX_SUGGESTIONS, MAX_TRIED = 5, 20
# Where the parser's own advice begins in a message; suggestions take its place.
ADVICE = re.compile(
    r"; (?:did you mean|this would work|if it does|use a form|the nearest sentence|'formateur list)"
)
# A semicolon or full stop between sentences, but not the stops in "art. V" or "K. P. Oli".
SENTENCE_BOUNDARY = re.compile(
    r";(?! cabinet of)|(?<!\b[MD]r)(?<!\bMs)(?<!\bart)(?<!\. [A-Z])\. +"
    r"(?=[A-Z](?!\.)|\d+ [A-Za-z])"
)
DATE_PREFIX = re.compile(r"(\d{1,2} [A-Z][a-z]+ \d{4}): ")
# What only a report prints: source numbers, remarks on certainty, and the count of a route.
REPORT_MARKS = re.compile(
    r"\[(\d+|our reading|\w+ confidence|(partly )?unchecked)\]| would have \d+ votes"
)


def assume_text(scenario: Scenario, text: str, day: date) -> Scenario:
    """Return the scenario with each sentence of a ``text`` applied, by default on a ``day``.

    Raises
    ------
    SentenceError
        If any part is not understood, or is ambiguous, or contradicts the record.
    """
    for sentence in _split_sentences(_normalize(text, scenario.before.day), scenario.after):
        scenario = _assume_sentence(scenario, sentence, day)
    return scenario


def _normalize(text: str, today: date) -> str:
    """Return a text on one line, with a leading date in ISO form; refuse one that was pasted."""
    if REPORT_MARKS.search(text):
        remedy = "write 'route N', or a sentence without the marks in brackets"
        raise SentenceError(text, f"a line pasted from a report cannot be read; {remedy}")
    text = " ".join(text.split()).replace(" would have to ", " would ")
    prefix = DATE_PREFIX.match(text)
    if prefix and (day := parse_day(prefix[1], today)):
        return f"{day} {text[prefix.end() :]}"
    return text


def _split_sentences(text: str, situation: Situation) -> list[str]:
    """Split a text into sentences; a name, a note, a poll or a commitment in force is not split."""
    names = [person.name for person in situation.period.known_people.values()]
    parts, start = [], 0
    for stop in SENTENCE_BOUNDARY.finditer(text):
        if not any(_is_within(name, text, stop.start()) for name in names):  # "Philip J. Pierre"
            parts.append(text[start : stop.start()])
            start = stop.end()
    parts = [part.strip() for part in (*parts, text[start:]) if part.strip()]
    is_whole = parts[1:] and (
        text.startswith("Note") or is_typed_poll(text) or find_restated(text, situation)
    )
    return [text] if is_whole else parts


def _is_within(name: str, text: str, position: int) -> bool:
    """True if the character of ``text`` at a ``position`` belongs to a mention of ``name``."""
    mentions = re.finditer(re.escape(name), text)
    return any(mention.start() <= position < mention.end() - 1 for mention in mentions)


def _assume_sentence(scenario: Scenario, text: str, today: date) -> Scenario:
    """Return the scenario with one more sentence applied on its day, or refuse it whole."""
    statement = strip_question(text)
    try:
        if restated := assume_restatement(scenario, statement):
            return restated
        event_day, sentence = _date_assumption(statement, today, scenario.before.requested_day)
        advanced = replace(scenario, after=advance_to(scenario.after, max(today, event_day)))
        return _assume_or_suggest(advanced, sentence)
    except SentenceError as error:
        error.text = text
        raise


def _assume_or_suggest(scenario: Scenario, text: str) -> Scenario:
    """Apply a sentence whole, or raise `SentenceError` with others that could be applied."""
    # "Had not boycotted" must not be read as a promise to attend the next sitting.
    if is_about_past(text):
        refuse_undoing(text, scenario.after)
    try:
        understood = _assume_clauses(scenario, text)
    except SentenceError as error:  # it is ambiguous, or contradicts the record
        if error.choices or is_typed_poll(text):
            raise
        refuse_undoing(text, scenario.after)
        close = rank_suggestions(text, scenario.after)
        # If its first clause is impossible, a later one may still be what is wanted.
        later = [Suggestion(clause, 1, 1) for clause in _later_clauses(text, scenario.after)]
        raise _with_suggestions(error, scenario, later + close) from None
    if understood:
        return understood
    refuse_undoing(text, scenario.after)
    refusal = _build_refusal(scenario, text)
    if re.search(QUALIFIED_REFUSAL, text):  # every suggestion would overstate one half of it
        raise SentenceError(text, f"{ADVICE.split(refusal.why)[0]}; use a form")
    ranked = rank_suggestions(text, scenario.after, refusal.choices)
    raise _with_suggestions(refusal, scenario, ranked)


def _later_clauses(text: str, situation: Situation) -> list[str]:
    """Return the last clause of ``text`` as a sentence, if it has the subject of the first."""
    for first, rest in split_clauses(text):
        return [format_sentence(clause) for clause in complete_clause(rest, first, situation)[1:]]
    return []


def _with_suggestions(
    error: SentenceError, scenario: Scenario, ranked: Sequence[Suggestion]
) -> SentenceError:
    """Return an ``error`` that offers the first of the ``ranked`` sentences which hold that day."""
    by_meaning: dict[tuple[str, ...], str] = {}
    for suggestion in ranked[:MAX_TRIED]:
        with suppress(FormateurError):
            tried = _assume_clauses(scenario, suggestion.text)
            if tried and tried.after is not scenario.after:  # else it only repeats the record
                by_meaning.setdefault(tried.assumptions, suggestion.text)
        if len(by_meaning) == MAX_SUGGESTIONS:
            break
    if not by_meaning:
        return error
    problem = ADVICE.split(error.why.partition("\n")[0])[0].rstrip(".")
    return SentenceError(error.text, f"{problem}; did you mean:", [*by_meaning.values()])


def _date_assumption(text: str, today: date, requested: date | None) -> tuple[date, str]:
    """Return the day of the sentence ``text``, by default ``today``, and the text without it.

    The user may have ``requested`` a day after the record's last. A date in ``text`` is then read
    as from that day.
    """
    if requested and requested > today:
        day, sentence = extract_date(text, requested)
        # If another default gives the same day, the text names that day itself.
        if day == extract_date(text, requested + timedelta(days=1))[0]:
            return day, sentence
    return extract_date(text, today)


def _restate(scenario: Scenario, text: str, entry: Entry) -> Scenario:
    """Return the scenario unchanged, but for the remark that an assumption is already a fact."""
    note = f"That is already on record ({format_date(entry.day)})."
    return replace(
        scenario,
        assumptions=(*scenario.assumptions, format_sentence(text)),
        notes=(*scenario.notes, note),
    )


def assume_restatement(
    scenario: Scenario, text: str, parsed: ParsedSentence | None = None
) -> Scenario | None:
    """Apply a sentence that repeats or gives up a commitment in force; None if it does neither.

    ``parsed`` is the meaning of ``text``, if that is known already.
    """
    situation = scenario.after
    active, conceded = find_restated(text, situation), find_conceded(text, situation)
    if not (active or conceded):
        return None
    parsed = parsed or parse_assumption(text, situation)
    if parsed is None:
        return None
    if active and active.entry.overlay != WHAT_IF:
        terms = active.commitment
        if terms.level >= Firmness.PLEDGE or f"({terms.firmness})" in text:
            return _restate(scenario, Commit(terms=terms).describe(situation), active.latest)
        # Assuming a mere preference raises it to a pledge, so that it counts.
        firmer = ParsedSentence(({"changes": {"id": terms.id, "firmness": "pledge"}},))
        return replace(assume_events(scenario, firmer, text), broken=scenario.broken)
    if not conceded:
        return None
    events: list[Data] = [{"lifts": {"id": commitment_id}} for commitment_id in conceded]
    # "Would vote for" or "would come" says more than that an abstention or a boycott ends.
    if parsed.commitments:
        return assume_events(scenario, replace(parsed, events=(*events, *parsed.events)), text)
    return assume_events(scenario, ParsedSentence(tuple(events)), text)


def _assume_clauses(
    scenario: Scenario, text: str, clauses_left: int = MAX_CLAUSES
) -> Scenario | None:
    """Apply a sentence, clause by clause if need be; None unless every clause is understood."""
    if whole := _assume_clause(scenario, text):
        return whole
    if clauses_left == 1:
        return None
    for first, rest in split_clauses(text):
        if started := _assume_clause(scenario, first):
            for clause in complete_clause(rest, first, scenario.after):
                if finished := _assume_clauses(started, clause, clauses_left - 1):
                    return finished
            return None
    return None


def _assume_clause(scenario: Scenario, text: str) -> Scenario | None:
    """Apply one clause; None if it matches no pattern."""
    if restated := assume_restatement(scenario, text):
        return restated
    if is_typed_poll(text):
        return assume_poll(scenario, text)
    parsed = parse_assumption(text, scenario.after)
    if parsed is None:
        return None
    if ASSUMPTION not in parsed.events[0]:
        return assume_events(scenario, parsed, text)
    try:
        return _apply_assumption(scenario, parsed)
    except FormateurError as error:
        raise SentenceError(text, str(error)) from None


def _build_refusal(scenario: Scenario, text: str) -> SentenceError:
    """Return the error for a sentence that is not understood whole, with the parts that are."""
    for first, rest in split_clauses(text):
        if re.search(MAIN_CLAUSE_END, rest):
            continue  # the conjunction may be part of a name, and the sentence ends later
        for understood, unread in ((first, rest), (rest, first)):
            with suppress(SentenceError):
                if partial := _assume_clauses(scenario, understood):
                    wording = " ".join(partial.assumptions[len(scenario.assumptions) :])
                    problem = f"“{unread}” is not understood, so nothing is assumed"
                    return SentenceError(text, f"{problem}; this would work:", [wording])
    return build_assumption_error(text, scenario.after)


def _apply_assumption(scenario: Scenario, parsed: ParsedSentence) -> Scenario:
    """Return the scenario with a rule changed or removed, or with the seats of a result."""
    situation = scenario.after
    assumption = parsed.events[0][ASSUMPTION]
    if "without" in assumption:
        return assume_removed(scenario, assumption["without"], parsed.describe(situation))
    if "rules" in assumption:
        return assume_amended(scenario, assumption, parsed.describe(situation))
    return assume_election(scenario, assumption["seats"])
