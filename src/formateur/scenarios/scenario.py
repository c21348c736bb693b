"""Scenarios: the situation if something were said or done, or if the rules or seats were different.

A scenario is an addition that is not saved. Its events are applied and validated like those of a
user's file, so on or after the record's last day an outcome needs none of the steps before it.

On 5 May 2025 the CDU, the CSU and the SPD have agreed to act as one, and each has pledged to vote
for Merz. Suppose that the SPD does not:

>>> import formateur as fm
>>> scenario = assume(fm.load("Germany").on("2025-05-05"), "The SPD votes against Merz")
>>> sorted({active.commitment.kind for active in scenario.broken})
['backs', 'together']
>>> *_, rest, new = (active.commitment for active in scenario.after.commitments.values())
>>> rest.together, new.by, new.kind
(('cdu', 'csu'), ('spd',), 'refuses')

The sentence is parsed into one new commitment. `_assume_events` first lifts the commitments that it
contradicts, and restates them for those who keep them: the CDU and the CSU still act as one. Then
it adds all these events to a copy of the period, and replays that. Had only 10 members of the SPD
rebelled, the same commitments would be listed as broken, but none would be lifted.

There are two other kinds of assumption. A change of rules becomes an amendment of the constitution
(`_apply_assumption`), and a poll or a list of seats becomes an election on that day (`_elect`).
"""

import json
import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, timedelta
from fractions import Fraction
from itertools import chain
from typing import Any

from pydantic import ValidationError

from formateur.constitution.constitution import Constitution
from formateur.constitution.procedure import Procedure
from formateur.dates import parse_day
from formateur.errors import FormateurError, SentenceError, UnknownNameError, nearest
from formateur.formatting import count, format_date, join_list, make_id
from formateur.formatting import sentence as format_sentence
from formateur.polling.electoral_law import chamber_size, electoral_system_of, known_parties
from formateur.polling.seat_allocation import seats_from_poll
from formateur.polling.typed_poll import PartyFigures, is_typed_poll, parse_poll
from formateur.record.derived.dissent import unbound_parties
from formateur.record.descriptions import (
    describe_authors,
    describe_event,
    describe_skipped,
    describe_staying,
    describe_terms,
)
from formateur.record.events import Commit, Ruling
from formateur.record.model.commitment_terms import Commitment, Firmness
from formateur.record.model.commitments import Together
from formateur.record.model.event import Entry, sort_entries
from formateur.record.model.polls import list_members
from formateur.record.model.schema import Membership, Party
from formateur.record.model.yaml_document import Document
from formateur.record.polity import Period, Situation, parse_day_argument
from formateur.record.replay.contradictions import covers, is_breach
from formateur.record.state.chambers import UPPER
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.scenarios.past_events import is_about_past, refuse_undoing
from formateur.scenarios.suggestions import Suggestion, rank_suggestions
from formateur.storage.checks.validation import record_problems
from formateur.storage.event_data import add_event_defaults, checked_event_data, unique_name
from formateur.syntax.grammar import Data
from formateur.syntax.normalization import (
    MAIN_CLAUSE_END,
    extract_date,
    split_clauses,
    strip_question,
)
from formateur.syntax.oaths import complete_government, complete_tenure
from formateur.syntax.parser import (
    ASSUMPTION,
    ParsedSentence,
    add_people,
    build_assumption_error,
    build_event,
    complete_clause,
    parse_assumption,
)
from formateur.syntax.restatements import find_conceded, find_restated
from formateur.syntax.rule_patterns import describe_revocable_rules
from formateur.syntax.seat_patterns import find_contestant
from formateur.voting.scalars import Source
from votegames import allocate

MAX_CLAUSES = 6
MAX_SUGGESTIONS, MAX_TRIED = 5, 20
# Where the parser's own advice begins in a message; suggestions take its place.
ADVICE = re.compile(r"; (?:did you mean|this would work|the nearest sentence|'formateur list)")
# The kinds of event by which parties go back on a commitment.
COMMITMENT_BREAKERS = frozenset({"commits", "changes", "lifts", "cabinet"})
# The keys of a commitment that do not pass to its single parties.
OF_WHOLE = {"id", "dissent", "claims"}
WHAT_IF = "what-if"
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
Interpreter = Callable[[Situation], ParsedSentence]  # gives a typed event its meaning on a day
SeatsByList = dict[tuple[str, ...], int]  # seats by electoral list, a tuple of party ids
Results = Sequence[tuple[Data, Fraction]]


@dataclass(frozen=True)
class Scenario:
    """A situation with and without some assumptions, as `assume` returns it.

    Attributes
    ----------
    before, after
        The actual situation, and the situation under the assumptions.
    assumptions
        Each assumption as it was understood, in its canonical wording.
    notes
        Caveats, such as which steps were passed over, or how a poll was turned into seats.
    broken
        The commitments on record that the assumptions give up or contradict. Those that only some
        rebels break stay in force for the other members.

    Examples
    --------
    >>> import formateur as fm
    >>> scenario = fm.assume(fm.load("Germany").on("2025-11-01"), "SPD quits the coalition")
    >>> scenario.assumptions
    ('The SPD leaves the cabinet.',)
    >>> scenario.before.cabinet.parties, scenario.after.cabinet.parties
    (('cdu', 'csu', 'spd'), ('cdu', 'csu'))
    """

    before: Situation
    after: Situation
    assumptions: tuple[str, ...] = ()
    notes: tuple[str, ...] = ()
    broken: tuple[ActiveCommitment, ...] = ()

    @property
    def has_changed_rules(self) -> bool:
        """True if it assumes another constitution."""
        return self.after.procedure != self.before.procedure


def assume(
    situation: Situation,
    *assumptions: str | Commitment | Mapping[str, Any] | Interpreter | PartyFigures,
    without: Sequence[str] = (),
) -> Scenario:
    """Apply hypothetical events or rule changes to a situation, in order.

    Commitments that an assumption contradicts are lifted, and listed in ``Scenario.broken``. A
    sentence may be a question ("What if …?"), and may have several clauses.

    Parameters
    ----------
    situation
        The starting point.
    *assumptions
        Sentences in the sentence syntax, new commitments, or events as a file has them, without
        date and sources: ``{"cabinet": {"parties": ["spd"], "do": "leave"}}``. One string may hold
        several sentences. A commitment keeps its id unless that is taken.
    without
        Ids of commitments, customs and rules to remove first, as conflict and correction sets give
        them.

    Raises
    ------
    SentenceError
        If any part of a sentence is not understood, or it is ambiguous, or contradicts the record.
    UnknownNameError
        If an id in ``without`` is not in force.
    FormateurError
        If nothing is assumed.

    Examples
    --------
    Without the ruling of 3 February 2022 the sitting of the 7th could have been held:

    >>> import formateur as fm
    >>> eve = fm.load("iraq-2021").on("2022-02-06")
    >>> scenario = assume(eve, "The ruling 16/federal/2022 falls")
    >>> [str(fm.analyze(side, "sitting").verdict) for side in (scenario.before, scenario.after)]
    ['cannot', 'can']
    """
    opened = situation.open_for_assumptions()
    scenario = Scenario(situation, opened)
    for rule_id in without:
        rule = describe_revocable_rules(situation).get(rule_id, rule_id)
        scenario = _assume_removed(scenario, rule_id, format_sentence(f"{rule} falls"))
    # Stay on the record's last day while a step or sitting is pending: deadlines may have passed.
    is_idle = not situation.state.tracks and not situation.sittings
    day = situation.requested_day if situation.requested_day and is_idle else situation.day
    commitments: list[Commitment] = []  # consecutive ones are assumed together
    for assumption in assumptions:
        if isinstance(assumption, Commitment):
            commitments.append(assumption)
            continue
        scenario = _assume_commitments(scenario, commitments)
        commitments = []
        if isinstance(assumption, str):
            for text in _split_sentences(_normalize(assumption, situation.day), scenario.after):
                scenario = _assume_sentence(scenario, text, day)
        else:
            scenario = _assume_event(scenario, assumption, day)
    scenario = _assume_commitments(scenario, commitments)
    if not scenario.assumptions:
        raise FormateurError("say what to assume, such as 'SPD leaves the cabinet'")
    return replace(scenario, after=situation) if scenario.after is opened else scenario


def _normalize(text: str, today: date) -> str:
    """Return a text on one line, with a leading date in ISO form; refuse one that was pasted."""
    if REPORT_MARKS.search(text):
        remedy = "write 'route N', or a sentence without the marks in brackets"
        raise SentenceError(text, f"a line pasted from a report is no longer read; {remedy}")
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


def _assume_commitments(scenario: Scenario, commitments: Sequence[Commitment]) -> Scenario:
    """Return the scenario with more commitments in force; equal promises share a sentence."""
    if not commitments:
        return scenario
    situation, earlier = scenario.after, scenario.assumptions
    used_ids = {*situation.commitments, *(entry.id for entry in situation.entries)}
    events: list[Data] = []
    authors: dict[tuple[str, int], list[str]] = {}
    for commitment in commitments:
        terms = commitment.model_dump(mode="json", by_alias=True, exclude_unset=True)
        events.append({"commits": {**terms, "id": unique_name(commitment.id, used_ids)}})
        used_ids.add(events[-1]["commits"]["id"])
        # Some members of a party get a sentence of their own, so that it can be read back.
        sentence_key = len(events) if commitment.members or commitment.chamber else 0
        promise = describe_terms(commitment, situation)
        authors.setdefault((promise, sentence_key), []).append(
            describe_authors(commitment, situation)
        )
    wordings = [
        format_sentence(f"{join_list(dict.fromkeys(names))} will {promise}")
        for (promise, _), names in authors.items()
    ]
    scenario = _assume_events(scenario, ParsedSentence(tuple(events)), " ".join(wordings))
    return replace(scenario, assumptions=(*earlier, *wordings))


def _assume_event(
    scenario: Scenario, event: Mapping[str, Any] | Interpreter | PartyFigures, day: date
) -> Scenario:
    """Return the scenario with one more event, given as plain data or by an interpreter."""
    if isinstance(event, Mapping) and "date" in event:
        day = max(day, parse_day_argument(event["date"]))
    scenario = replace(scenario, after=_advance_to(scenario.after, day))
    if isinstance(event, PartyFigures):
        return _assume_figures(scenario, event)
    if isinstance(event, Mapping):
        parsed = ParsedSentence((checked_event_data(event, scenario.after),))
        return _assume_events(scenario, parsed, json.dumps(event, ensure_ascii=False, default=str))
    parsed = event(scenario.after)
    scenario = replace(scenario, after=_with_parties(scenario.after, parsed.parties))
    text = parsed.describe(scenario.after)
    return _assume_restatement(scenario, text, parsed) or _assume_events(scenario, parsed, text)


def _with_parties(situation: Situation, parties: Mapping[str, Party]) -> Situation:
    """Return a ``situation`` whose period also defines some new ``parties``, without seats."""
    if not parties:
        return situation
    file = situation.period.file
    file = file.model_copy(update={"parties": {**file.parties, **parties}})
    extended = replace(situation, period=replace(situation.period, file=file))
    return _apply_events(extended, ())  # replays the period from its new header


def _assume_sentence(scenario: Scenario, text: str, today: date) -> Scenario:
    """Return the scenario with one more sentence applied on its day, or refuse it whole."""
    statement = strip_question(text)
    try:
        if restated := _assume_restatement(scenario, statement):
            return restated
        event_day, sentence = _date_assumption(statement, today, scenario.before.requested_day)
        advanced = replace(scenario, after=_advance_to(scenario.after, max(today, event_day)))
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


def _assume_restatement(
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
        return replace(_assume_events(scenario, firmer, text), broken=scenario.broken)
    if not conceded:
        return None
    events: list[Data] = [{"lifts": {"id": commitment_id}} for commitment_id in conceded]
    # "Would vote for" or "would come" says more than that an abstention or a boycott ends.
    if parsed.commitments:
        return _assume_events(scenario, replace(parsed, events=(*events, *parsed.events)), text)
    return _assume_events(scenario, ParsedSentence(tuple(events)), text)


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
    if restated := _assume_restatement(scenario, text):
        return restated
    if is_typed_poll(text):
        return _assume_poll(scenario, text)
    parsed = parse_assumption(text, scenario.after)
    if parsed is None:
        return None
    if ASSUMPTION not in parsed.events[0]:
        return _assume_events(scenario, parsed, text)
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


def _assume_events(scenario: Scenario, parsed: ParsedSentence, text: str) -> Scenario:
    """Return ``scenario`` with the events of ``parsed``, lifting the commitments that they break.

    ``text`` is the sentence to quote if the events are impossible.
    """
    situation = _advance_to_vote(parsed, scenario.after)
    if situation.may_skip_steps and not situation.is_past:
        parsed = complete_tenure(complete_government(parsed, situation), situation)
    events = _make_way_for(parsed, situation) + list(parsed.events)
    try:
        after = _apply_events(add_people(situation, parsed.people), events)
    except ValidationError as error:  # a ruling has set rules that cannot be
        raise SentenceError(text, f"the rules cannot be so: {error.errors()[0]['msg']}") from None
    _require_valid_events(text, situation, after)
    broken = list(_defied_commitments(parsed.commitments, situation))
    # Commitments also end when their vote has been held, and those are not broken.
    if all(COMMITMENT_BREAKERS & event.keys() for event in parsed.events):
        broken += _ended_commitments(situation, after)
    notes = [
        *parsed.notes,
        *describe_skipped(situation, after),
        *describe_staying(situation, after),
        *_note_vacancies(situation, after),
    ]
    return replace(
        scenario,
        after=after,
        assumptions=(*scenario.assumptions, parsed.describe(situation)),
        notes=(*scenario.notes, *notes),
        broken=_add_broken(scenario, broken),
    )


def _note_vacancies(before: Situation, after: Situation) -> Iterator[str]:
    """Warn that seats which fall vacant will not stay so."""
    is_same_chamber = before.state.election_day == after.state.election_day
    if is_same_chamber and sum(after.vacant.values()) > sum(before.vacant.values()):
        yield (
            "The seats are counted as vacant. Runners-up, the next on a list or the winners of "
            "by-elections would take them, as the electoral law says, and may be of other parties."
        )


def _ended_commitments(situation: Situation, after: Situation) -> Iterator[str]:
    """Yield the ids of the commitments that are no longer in force, or are with other terms."""
    for commitment_id, active in situation.commitments.items():
        remaining = after.commitments.get(commitment_id)
        if remaining is None or remaining.commitment != active.commitment:
            yield commitment_id


def _add_broken(scenario: Scenario, ids: Iterable[str]) -> tuple[ActiveCommitment, ...]:
    """Return a scenario's broken commitments with some more; assumed ones do not count."""
    recorded = scenario.before.commitments
    known = [active.commitment.id for active in scenario.broken]
    return tuple(
        recorded[commitment_id]
        for commitment_id in dict.fromkeys([*known, *ids])
        if commitment_id in recorded
    )


def _advance_to_vote(parsed: ParsedSentence, situation: Situation) -> Situation:
    """Advance a situation to a vote's scheduled date, if the sentence gives that vote's outcome."""
    steps = set()
    for kind in ("ballot", "lost_sitting"):
        steps |= {event[kind]["step"] for event in parsed.events if kind in event}
    days = [sitting.day for sitting in situation.sittings if sitting.step in steps]
    return _advance_to(situation, min(days, default=situation.day))


def _advance_to(situation: Situation, day: date) -> Situation:
    """Return the situation on a later day, assuming that no event happens in between."""
    if day <= situation.day:
        return situation
    period = _apply_events(situation, ()).period  # without the record's later events
    advanced: Situation = period.extend_to(day).on(day)
    return advanced


def _make_way_for(parsed: ParsedSentence, situation: Situation) -> list[Data]:
    """Return the events that must precede the new commitments in ``parsed``.

    They lift each commitment of ``situation`` that is replaced. Then they restate it for the
    parties that keep it, and for the ballots of which the new commitment says nothing.
    """
    new_commitments = parsed.commitments
    lifted: list[str] = []
    restated: list[Data] = []
    for commitment_id, active in situation.commitments.items():
        old = active.commitment
        breaking = [new for new in new_commitments if _replaces(new, old, situation)]
        loyal, leaving = _split_authors(old, breaking, situation)
        if not leaving or any(members or old.except_ for members in loyal.values()):
            continue  # a commitment of only some members cannot be restated for each party
        lifted.append(commitment_id)
        restated += _bind_only(old, list(loyal))
        ballots = _other_ballots(breaking[0], old, situation)
        if ballots and not isinstance(old, Together):
            restated += [{**terms, "ballots": ballots} for terms in _bind_only(old, leaving)]
    given_up = {event["lifts"]["id"] for event in parsed.events if "lifts" in event}
    events: list[Data] = []
    for commitment_id in dict.fromkeys(lifted):
        if commitment_id not in given_up:
            events.append({"lifts": {"id": commitment_id}})
    return events + [{"commits": terms} for terms in restated]


def _replaces(new: Commitment, old: Commitment, situation: Situation) -> bool:
    """Return whether ``new`` breaks ``old`` at a shared ballot, and binds wherever else it does."""
    is_covered = covers(new.model_copy(update={"ballots": ()}), old)
    return is_covered and _has_shared_ballot(new, old) and is_breach(new, old, situation)


def _split_authors(
    old: Commitment, breaking: Sequence[Commitment], situation: Situation
) -> tuple[Membership, list[str]]:
    """Return the authors of ``old`` who keep it, and those who make a ``breaking`` commitment."""
    defectors = {party for new in breaking for party in situation.parties_of(new.by)}
    bound = {
        party: members
        for actor in old.authors
        for party, members in situation.members_of(actor).items()
    }
    for party in unbound_parties(situation, old):
        del bound[party]
    loyal = {party: members for party, members in bound.items() if party not in defectors}
    return loyal, [party for party in bound if party in defectors]


def _bind_only(old: Commitment, parties: list[str]) -> list[Data]:
    """Return the fields of the commitments that bind just ``parties`` to the terms of ``old``."""
    terms = old.model_dump(mode="json", by_alias=True, exclude_unset=True, exclude=OF_WHOLE)
    if isinstance(old, Together):
        return [{**terms, "by": parties[:1], "together": parties}] if parties[1:] else []
    return [{**terms, "by": [party]} for party in parties]


def _has_shared_ballot(new: Commitment, old: Commitment) -> bool:
    return not (new.ballots and old.ballots) or not {*new.ballots}.isdisjoint(old.ballots)


def _other_ballots(new: Commitment, old: Commitment, situation: Situation) -> list[str]:
    """Return the ids of the ballots at which ``old`` binds and ``new`` does not."""
    if not new.ballots:  # a commitment that names no ballots binds at all
        return []
    steps = situation.procedure.steps.values()
    every_ballot = dict.fromkeys(ballot.id for step in steps for ballot in step.ballots)
    return [ballot for ballot in old.ballots or every_ballot if ballot not in new.ballots]


def _defied_commitments(
    new_commitments: Sequence[Commitment], situation: Situation
) -> Iterator[str]:
    """Yield the ids of the commitments in ``situation`` that ``new_commitments`` go against.

    This includes those that only some rebels break, and that therefore stay in force.
    """
    for new in new_commitments:
        if new.level < Firmness.PLEDGE:
            continue
        parties = set(situation.parties_of(new.by))
        for commitment_id, active in situation.commitments.items():
            old = active.commitment
            is_other_chamber = new.chamber and old.chamber and new.chamber != old.chamber
            if old.members or is_other_chamber:
                continue
            binds_them = not parties.isdisjoint(situation.parties_of(old.authors))
            if binds_them and _has_shared_ballot(new, old) and is_breach(new, old, situation):
                yield commitment_id


def _apply_events(situation: Situation, events: Iterable[Data]) -> Situation:
    """Return the situation with hypothetical events added on its day, and later events dropped."""
    period = situation.period.extend_to(situation.day)
    entries = [entry for entry in period.entries if entry.known <= situation.day]
    used_ids = {entry.id for entry in entries}
    for data in events:
        event = build_event(add_event_defaults(data, used_ids), situation.day, WHAT_IF)
        entries.append(Entry(len(entries), event, situation.day, WHAT_IF))
    sources = {**period.sources, WHAT_IF: Source(description="an assumption")}
    documents = {**period.documents, WHAT_IF: Document(WHAT_IF, "", {})}
    period = replace(period, entries=sort_entries(entries), sources=sources, documents=documents)
    updated: Situation = period.on(situation.day)
    return updated


def _require_valid_events(text: str, situation: Situation, after: Situation) -> None:
    """Raise ``SentenceError`` if the events added between two situations fail validation."""
    new_paths = tuple(f"events[{entry.index}]" for entry in after.entries[len(situation.entries) :])
    messages = [violation.message for violation in after.forbidden[len(situation.forbidden) :]]
    problems = record_problems(after.period, header=False)
    messages += [
        problem.message
        for problem in problems
        if problem.file == WHAT_IF and problem.where.startswith(new_paths) and not problem.warning
    ]
    if messages:
        raise SentenceError(text, messages[0])


# --- rule changes ---------------------------------------------------------------------------------


def _apply_assumption(scenario: Scenario, parsed: ParsedSentence) -> Scenario:
    """Return the scenario with a rule changed or removed, or with the seats of a result."""
    situation = scenario.after
    assumption = parsed.events[0][ASSUMPTION]
    if "without" in assumption:
        return _assume_removed(scenario, assumption["without"], parsed.describe(situation))
    if "rules" in assumption:
        amendments = situation.period.constitution.raw.get("amendments", ())
        period = _replace_amendments(
            situation.period, [*amendments, _build_reform(situation, assumption)]
        )
        return replace(
            scenario,
            after=period.on(situation.day),
            assumptions=(*scenario.assumptions, parsed.describe(situation)),
        )
    return _assume_election(scenario, assumption["seats"])


def _build_reform(situation: Situation, assumption: Mapping[str, Any]) -> Data:
    """Return assumed rule changes as the data of a constitutional amendment in force from today."""
    rules = {**assumption.get("implied", {}), **assumption["rules"]}
    name = f"{WHAT_IF}-{len(situation.period.constitution.base.amendments)}"
    return {
        "id": name,
        "from": situation.day.isoformat(),
        "kind": "reform",
        "cite": "as assumed",
        "set": rules,
    }


def _replace_amendments(record: Period, amendments: list[Any]) -> Period:
    """Return a copy of a record whose constitution has this list of amendments."""
    raw = {**record.constitution.raw, "amendments": amendments}
    return replace(record, constitution=Constitution(raw, Procedure.model_validate(raw)))


def _assume_removed(scenario: Scenario, rule_id: str, description: str) -> Scenario:
    """Return the scenario without the commitment, custom, ruling or amendment of a given id."""
    situation = scenario.after
    period = situation.period
    if rule_id in situation.commitments:
        after = _apply_events(situation, [{"lifts": {"id": rule_id}}])
        description = describe_event(after.entries[-1], after)
        return replace(
            scenario,
            after=after,
            assumptions=(*scenario.assumptions, description),
            broken=_add_broken(scenario, [rule_id]),
        )
    rules = (
        *period.file.customs,
        *period.constitution.base.amendments,
        *situation.barred.values(),
        *situation.rulings,
    )
    rule_ids = [getattr(rule, "id", "") for rule in rules]
    if rule_id not in rule_ids:
        kinds = "commitment, custom, ruling or rule in force"
        raise UnknownNameError(kinds, rule_id, [*situation.commitments, *rule_ids])
    amendments = [
        amendment
        for amendment in period.constitution.raw.get("amendments", ())
        if amendment["id"] != rule_id
    ]
    customs = tuple(custom for custom in period.file.customs if custom.id != rule_id)
    period = replace(
        _replace_amendments(period, amendments),
        file=period.file.model_copy(update={"customs": customs}),
        entries=tuple(entry for entry in period.entries if not _is_ruling_for(entry, rule_id)),
    )
    return replace(
        scenario,
        after=period.on(situation.day),
        assumptions=(*scenario.assumptions, description),
    )


def _is_ruling_for(entry: Entry, rule_id: str) -> bool:
    """Return whether an entry is a court ruling that creates or applies the given rule."""
    event = entry.what
    return isinstance(event, Ruling) and rule_id in (event.rule_id(entry), event.applies)


# --- elections, polls -----------------------------------------------------------------------------


def _assume_figures(scenario: Scenario, given: PartyFigures) -> Scenario:
    """Return the scenario after an election held today, which ends as the figures say."""
    if given.is_poll:
        return _assume_poll(scenario, given)
    results = []
    for name, seats in given.figures.items():
        if seats % 1:
            raise FormateurError(f"{name}: seats are whole numbers; for per cent, give a poll")
        results.append((find_contestant(name, scenario.after), Fraction(seats)))
    if not any("parties" in contestant for contestant, _ in results):
        known = map(scenario.after.name, scenario.after.parties)
        raise UnknownNameError("party", next(iter(given.figures)), [*known])
    return _assume_election(scenario, results)


def _assume_poll(scenario: Scenario, text: str | PartyFigures) -> Scenario:
    """Return the scenario after an election held today, which ends as a typed poll says."""
    situation = scenario.after
    poll, system = parse_poll(text, situation), electoral_system_of(situation)
    members = chamber_size(situation, situation.day)
    try:
        seats, method = seats_from_poll(
            system and system.on(situation.day), situation.procedure.country, poll.shares, members
        )
    except FormateurError as error:
        raise SentenceError(str(text), str(error)) from None
    seats_by_list = {_parties_on_list(key, situation): won for key, won in seats.items()}
    parties = known_parties(situation) | dict(poll.new_parties)
    recorded = {*situation.parties, *situation.period.known_parties}
    new_parties = {key: parties[key].name for key in chain(*seats_by_list) if key not in recorded}
    notes = [*poll.notes, method]
    notes += [f"{party.name} has no position on record." for party in poll.new_parties.values()]
    return _elect(scenario, seats_by_list, new_parties, notes, members)


def _parties_on_list(list_id: str, situation: Situation) -> tuple[str, ...]:
    """Return the members of a list; sister parties apart, if that is how they sit."""
    system = electoral_system_of(situation)
    if system and list_id in system.polled_together and not situation.lower_seats_of(list_id):
        return system.polled_together[list_id]
    return list_members(list_id)


def _assume_election(scenario: Scenario, results: Results) -> Scenario:
    """Return the scenario after an election held today, from the seats of some parties."""
    situation = scenario.after
    new_parties = {
        make_id(contestant["name"]): contestant["name"]
        for contestant, _ in results
        if "name" in contestant
    }
    figures = [
        (situation.parties_of(contestant.get("parties") or [make_id(contestant["name"])]), figure)
        for contestant, figure in results
        if "others" not in contestant
    ]
    named_parties = [party for parties, _ in figures for party in parties]
    if duplicates := [party for party in named_parties if named_parties.count(party) > 1]:
        party = duplicates[0]
        raise FormateurError(situation.party_names.describe_duplicate(party, situation.name(party)))
    seats, method = _complete_seats(
        dict(figures), situation, share_rest=len(figures) == len(results)
    )
    notes = [method] if method else []
    notes += [
        _describe_new_party(name, situation) for key, name in new_parties.items() if seats[key,]
    ]
    return _elect(scenario, seats, new_parties, notes, situation.composition().whole.members)


def _elect(
    scenario: Scenario,
    seats_by_list: SeatsByList,
    new_parties: Mapping[str, str],
    notes: Sequence[str],
    members: int,
) -> Scenario:
    """Return the scenario with a new chamber. A list's parties share its seats as they do now."""
    situation = scenario.after
    seats: dict[str, int] = {}
    for parties, list_seats in seats_by_list.items():
        seats |= _apportion(
            list_seats, {party: situation.lower_seats_of(party) or 1 for party in parties}
        )
    events: list[Data] = [
        {"party": {"forms": party_id, "name": name}} for party_id, name in new_parties.items()
    ]
    if unassigned := members - sum(seats.values()):
        events.append({"party": {"forms": "others", "name": "others", "independents": True}})
        seats["others"] = seats.get("others", 0) + unassigned
    election: Data = {"seats": _split_by_group(seats, situation)}
    if members != situation.composition().whole.members:
        election["members"] = members
    after = _apply_events(situation, [*events, {"election": election}])
    assumptions = (*scenario.assumptions, describe_event(after.entries[-1], after))
    return replace(scenario, after=after, assumptions=assumptions, notes=(*scenario.notes, *notes))


def _describe_new_party(name: str, situation: Situation) -> str:
    """Return the note that an unknown name in a result was taken to be a new party."""
    similar = nearest(name, map(situation.name, situation.parties))
    contrast = f", and not for {similar}" if similar else ""
    return f"{name} is taken for a new party{contrast}."


def _complete_seats(
    seats: Mapping[tuple[str, ...], Fraction], situation: Situation, *, share_rest: bool
) -> tuple[SeatsByList, str]:
    """Validate seat counts and return them with a note; unnamed parties may share the rest."""
    composition = situation.composition()
    seats_by_list = {parties: int(number) for parties, number in seats.items()}
    unassigned = composition.whole.members - sum(seats_by_list.values())
    if unassigned < 0:
        raise FormateurError(
            f"these are {sum(seats_by_list.values())} seats, and the chamber has "
            f"{composition.whole.members}"
        )
    named = set().union(*seats_by_list)
    others = tuple(party for party in composition.parties if party not in named)
    if not (unassigned and others and share_rest):
        return seats_by_list, ""
    current_seats = sum(composition.parties[party] for party in others)
    # So large a gain for the unnamed parties suggests that the figures were meant as per cent.
    if unassigned > 2 * current_seats + composition.whole.members // 10:
        raise FormateurError(
            f"that leaves {unassigned} seats to parties that have {current_seats}; "
            "name more, or write % for a poll"
        )
    method_note = (
        f"The other parties share {count(unassigned, 'seat')} in proportion to those they have."
    )
    return {**seats_by_list, others: unassigned}, method_note


def _apportion(seats: int, weights: Mapping[str, int]) -> dict[str, int]:
    """Divide seats in proportion to weights by the Sainte-Laguë method."""
    # The earlier name wins a tie.
    priority = {name: len(weights) - index for index, name in enumerate(weights)}
    return dict(
        allocate(weights, seats, "sainte-lague", ties="larger vote", tiebreak=priority).seats
    )


def _split_by_group(seats: Mapping[str, int], situation: Situation) -> Data:
    """Return the new ``seats`` of each party as an election event has them.

    Where seats are held by group or by chamber, a party's new ones are spread over the groups of
    the elected chamber as in ``situation``, and it keeps those in other chambers.
    """
    composition = situation.composition()
    elected = (composition.chamber, *composition.groups)
    new_seats: dict[str, Any] = {}
    for party in {**seats, **situation.seats}:
        won, split = seats.get(party, 0), situation.seats.get(party, {})
        current = {key: number for key, number in split.items() if key not in ("", UPPER)}
        if not current:
            new_seats[party] = won
            continue
        weights = {key: number or 1 for key, number in current.items() if key in elected}
        new_seats[party] = current | _apportion(won, weights or {composition.chamber: 1})
    return new_seats
