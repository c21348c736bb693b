"""Two experiments on the library's formations: an outcome after a gap, and a library that catches up.

The simulated users copy the library's coding, so the scores are ceilings. To print them:
``PYTHONPATH=tests python -m helpers.catching_up``.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from itertools import pairwise
from random import Random
from typing import Any, NamedTuple
from zlib import crc32

import formateur as fm
from formateur.errors import FormateurError
from formateur.migrations.sentences import convert_overlay
from formateur.record.derived.completeness import set_after_gap
from formateur.record.events import Act, GovernmentChange, HeldBallot
from formateur.record.model.event import Entry, Event
from formateur.record.model.merged_events import MergeStatus
from formateur.record.model.ranges import ONE_DAY, DayRange
from formateur.record.model.schema import Patron
from formateur.record.model.yaml_document import Document
from formateur.record.replay.builder import StateBuilder
from formateur.storage.checks.validation import record_problems
from formateur.storage.files import load_period
from formateur.storage.formats.versions import sentence_keys
from formateur.storage.formats.yaml_edit import to_flow_yaml
from formateur.storage.formats.yaml_reader import parse_yaml
from formateur.storage.overlays.identities import Renaming
from formateur.storage.overlays.merge import merge
from formateur.storage.overlays.pairing import DETAILS, can_repeat
from formateur.syntax.parser import parse_sentence
from formateur.voting.tally import Tally

CLOSED = date(2026, 6, 30)
Data = dict[str, Any]
STEPS = {
    "act",
    "ballot",
    "lost_sitting",
    "office",
    "resigns",
    "dissolves",
    "election",
    "government",
}


def release(formation: fm.Formation, last_day: date, without: Sequence[Entry] = ()) -> fm.Polity:
    """A library that has one formation, up to a day."""
    entries = tuple(e for e in formation.entries if e.day <= last_day and e not in without)
    patrons = {key: Patron(name=patron.name) for key, patron in formation.patrons.items()}
    undated = {"patrons": patrons, "seating": ()}  # they may name a bloc that forms later
    header = formation.header.model_copy(update={"until": None, "as_of": last_day, **undated})
    shortened = replace(formation, header=header, entries=entries, read_snapshot=None)
    polity = replace(
        formation.polity,
        file=formation.polity.file.model_copy(update={"as_of": last_day}),
        history=tuple(entry for entry in entries if entry.is_history),
        ranges=(DayRange(formation.id, formation.begins, is_day_by_day=True),),
        read_period=lambda polity, _: replace(shortened, polity=polity),
    )
    polity.snapshots[formation.begins] = formation.state_before
    return polity


def with_own(library: fm.Polity, events: Iterable[Data], seen: date) -> fm.Polity:
    """A library merged with a user's file."""
    items = [{**event, "unchecked": "true", "seen": str(seen)} for event in events]
    data = {"format": "2", "overlay": "own", "polity": library.id, "events": items}
    document = Document("own.yaml", "", data)
    if sentence_keys(document):
        document = convert_overlay(parse_yaml(to_flow_yaml(data)), library, [])
    return merge(library, [document])


def as_written(event: Event, day: date, *, has_tally: bool = True) -> Data:
    """An event as a user has it: without the round's id, a pledge's firmness, or a quotation."""
    body = event.to_data()[event.kind]
    unknown = {
        "ballot": ["ballot", *(() if has_tally else Tally.model_fields)],
        "commits": ["firmness", "says"],
    }
    for key in unknown.get(event.kind, ()):
        body.pop(key, None)
    return {"date": str(day), event.kind: body}


def day_between(random: Random, first: date, last: date) -> date:
    """A day from the first to the eve of the last."""
    return first + timedelta(random.randrange(max(1, (last - first).days)))


def evening(record: fm.Polity, day: date) -> fm.Situation:
    """The situation on a day, also after the record ends."""
    return record.period_on(day).open_until(day).on(day, known=date.max)


def main_facts(situation: fm.Situation) -> Data:
    """Who governs, and how far the formation has come."""
    is_formed = bool(situation.state.government_since)
    return {
        "stage": "formed" if is_formed else situation.stage,
        "head": situation.government.head,
        "cabinet": {*situation.parties_of(situation.cabinet.parties)},
    }


# --- an outcome after a gap


class Outcome(NamedTuple):
    """A ballot, a mandate or a government, with its sentence if it has one, and the truth after it."""

    position: int
    event: Event
    sentence: str | None
    truth: fm.Situation


def outcomes(formation: fm.Formation) -> Iterator[Outcome]:
    """What a user would hear of."""
    builder = StateBuilder(formation, date.max)
    for position in range(len(builder.entries)):
        entry = builder.advance_to_next()
        before = builder.situation()
        builder.apply(entry)
        if what := _with_person(entry, before):
            event = entry.event.model_copy(update={"what": what})
            yield Outcome(position, event, _sentence(what, before), builder.situation())
        if builder.state.government_since and not before.state.government_since:
            yield from _oath(position, entry, formation.on(entry.day, known=date.max))


def _with_person(entry: Entry, before: fm.Situation) -> Act | HeldBallot | None:
    what = entry.what
    track = before.state.track_at(getattr(what, "step", ""))
    if track and isinstance(what, HeldBallot):
        is_named = what.candidate or what.votes or what.elected
        if is_named or track.nominee not in before.period.people:
            return what
        return what.model_copy(update={"candidate": track.nominee})
    if track and isinstance(what, Act) and what.whom and not what.outcome:
        return what if before.procedure.steps[what.step].chooses_person else None
    return None


def _sentence(what: Act | HeldBallot, before: fm.Situation) -> str | None:
    """Its wording, if that is understood where nothing is missing."""
    try:
        events = parse_sentence(text := what.describe(before), before).events
    except FormateurError:
        return None
    return (
        text if [event.get(what.KEY, {}).get("step") for event in events] == [what.step] else None
    )


def _oath(position: int, entry: Entry, truth: fm.Situation) -> Iterator[Outcome]:
    head, parties = truth.government.head, truth.parties_of(truth.cabinet.parties)
    if head and truth.state.government_since:
        event = entry.event.model_copy(
            update={"what": GovernmentChange(head=head, cabinet=parties)}
        )
        office = truth.name(truth.procedure.leading_office or "prime minister")
        cabinet = f", cabinet of {' and '.join(map(truth.name, parties))}" if parties else ""
        yield Outcome(
            position, event, f"{truth.name(head)} is sworn in as {office}{cabinet}", truth
        )


def gap_scores(name: str, seed: int = 2, cuts: int = 12) -> Counter[str]:
    """Cut a formation, and add one outcome that skips steps but no election, in both forms."""
    formation, random, scores = load_period(name), Random(f"{name} {seed}"), Counter[str]()
    found = [outcome for outcome in outcomes(formation) if outcome.event.day > formation.begins]
    tried = set()
    for _ in range(cuts * bool(found)):
        cut = day_between(random, formation.begins, found[-1].event.day)
        outcome = random.choice([outcome for outcome in found if outcome.event.day > cut])
        skipped = [e.event.kind for e in formation.entries[: outcome.position] if e.day > cut]
        case = len(skipped), outcome.position, outcome.event.kind
        if case in tried or "election" in skipped or STEPS.isdisjoint(skipped):
            continue
        tried.add(case)
        day, library = outcome.event.day, release(formation, cut)
        forms = {"keys": as_written(outcome.event, day)}
        # Sentences are converted here as in an old file, where a winner takes office at once.
        # `add` makes them await the oath, and the stories test that.
        if outcome.sentence and not getattr(outcome.event.what, "awaits_oath", False):
            forms["sentence"] = {str(day): outcome.sentence}
        for form, event in forms.items():
            try:
                record = with_own(library, [event], cut)
            except fm.RecordError:  # the sentence is refused
                scores[f"{form} tried"] += 1
            else:
                scores.update(f"{form} {key}" for key in _judge(record, outcome))
    return scores


def _judge(record: fm.Polity, outcome: Outcome) -> Iterator[str]:
    yield "tried"
    situation, truth = evening(record, outcome.event.day), outcome.truth
    known = evening(record, situation.gap.after + ONE_DAY)
    if _missed(situation) - _missed(known) - _missed(truth):
        yield "falsely missed"
    if not all(event.status.counts for event in record.merged):
        return
    yield "accepted"
    said, true = main_facts(situation), main_facts(truth)
    told = [fact for fact in set_after_gap(situation) if said.get(fact) and true[fact]]
    # The library may have in two events what a user enters as one: an oath, and then the office.
    by_evening = main_facts(truth.period.on(truth.day, known=date.max))
    if any(said[fact] not in (true[fact], by_evening.get(fact)) for fact in told):
        yield "false"


def _missed(situation: fm.Situation) -> set[str]:
    overdue = (due for due in situation.deadlines if due.days_overdue(situation.day))
    return {*situation.state.fired_deadlines, *(f"{due.id}@{due.due}" for due in overdue)}


# --- a library that catches up


def upgrade_scores(name: str, seed: int = 2, jitter: int = 2, runs: int = 4) -> Counter[str]:
    """Merge files whose dates are off by up to ``jitter`` days with a library that has caught up.

    Each has half of the library's new events, and two pledges and a defection that it lacks.
    """
    formation, random, scores = load_period(name), Random(f"{name} {seed}"), Counter[str]()
    for _ in range(runs):
        cut = day_between(random, formation.begins, formation.entries[-1].day)
        later = [entry for entry in formation.entries if entry.day > cut and not entry.what.IS_NOTE]
        if later:
            scores.update(_upgrade(formation, cut, later, random, jitter))
    return scores


def _upgrade(
    formation: fm.Formation, cut: date, later: list[Entry], random: Random, jitter: int
) -> Counter[str]:
    pledges = [entry.what.ref for entry in later if entry.what.ref]
    secret = random.sample(pledges, min(2, len(pledges)))
    private = [e for e in later if (e.what.ref or getattr(e.what, "commitment_id", "")) in secret]
    private += _defection(formation, cut, random)
    shared = [entry for entry in later if entry not in private and random.random() < 0.5]
    shifted = (entry.day + timedelta(random.randint(-jitter, jitter)) for entry in shared)
    days = [*sorted(max(day, cut + ONE_DAY) for day in shifted), *(entry.day for entry in private)]
    own_ids = Renaming(events={name: f"my-{name}" for name in pledges})
    file = [
        as_written(own_ids.apply(entry).event, day, has_tally=random.random() < 0.5)
        for entry, day in zip(shared + private, days, strict=True)
    ]
    before = with_own(release(formation, cut), file, cut)
    valid = sorted(event.position for event in before.merged if event.status.counts)
    library = release(formation, formation.ends, without=private)
    truth = with_own(library, [file[i] | {"keep": "true"} for i in valid if i >= len(shared)], cut)
    merged = with_own(library, [file[i] for i in valid], cut)
    noticed = {event.position for event in merged.merged if event.reason}
    accounted = noticed | {entry.index for entry in merged.added}
    compared = sorted({*days, *(entry.day for entry in later)})
    is_equal = [*_states(merged, compared)] == [*_states(truth, compared)]
    return Counter(runs=1, equal=is_equal, events=len(valid), unnoticed=len(valid) - len(accounted))


def _defection(formation: fm.Formation, cut: date, random: Random) -> list[Entry]:
    """A real move of seats that the library can do without, or else a made-up one."""
    moves = [e for e in formation.entries if e.day > cut and e.event.kind == "seats"]
    for entry in random.sample(moves, len(moves)):
        rest = release(formation, formation.ends, [entry]).period(formation.id)
        if "vacant" not in entry.what.moves and all(p.warning for p in record_problems(rest)):
            return [entry]
    day = day_between(random, cut + ONE_DAY, formation.entries[-1].day)
    situation = formation.on(day)
    large = [p for p, seats in situation.seats.items() if seats.get("", 0) > 5]
    large = [party for party in large if not situation.parties[party].group]
    if len(large) < 2:
        return []
    move = dict(zip(random.sample(large, 2), (-1, 1), strict=True))
    return [Entry(-1, Event.model_validate({"date": day, "unchecked": True, "seats": move}), day)]


def _states(record: fm.Polity, days: Iterable[date]) -> Iterator[object]:
    builder = StateBuilder(record.period_on(date.max), date.max)
    for day in days:
        situation = builder.apply_until(day).situation()
        pledges = {
            a.commitment.model_dump_json(exclude=DETAILS) for a in situation.commitments.values()
        }
        yield (
            main_facts(situation),
            situation.state.holders,
            situation.seats,
            len(situation.ballots),
            pledges,
        )


def repeat_scores(name: str) -> Counter[str]:
    """The library ends with a failed ballot, and the user has only the next, without its tally."""
    formation, scores = load_period(name), Counter[str]()
    failed = [entry for entry in formation.entries if can_repeat(entry.what)]
    for first, second in pairwise(failed):
        if 0 < (second.day - first.day).days <= 7:
            event = as_written(second.event, second.day, has_tally=False)
            (merged,) = with_own(release(formation, first.day), [event], formation.begins).merged
            scores.update(
                repeats=1,
                paired=merged.status is MergeStatus.PAIRED,
                asked=merged.status is MergeStatus.IN_DOUBT,
            )
    return scores


def total(experiment: Any, every: int = 1, **options: int) -> Counter[str]:
    """The scores of an experiment over one in ``every`` formations that had ended by `CLOSED`.

    They are chosen by their ids, so that adding a formation does not change which others are.
    """
    chosen = [name for name in fm.library_formations() if crc32(name.encode()) % every == 0]
    ended = [name for name in chosen if load_period(name).ends <= CLOSED]
    return sum((experiment(name, **options) for name in ended), Counter[str]())


if __name__ == "__main__":
    print(total(gap_scores), total(repeat_scores), sep="\n")  # noqa: T201
    for days in (2, 5, 10):
        print(f"jitter {days}:", total(upgrade_scores, jitter=days))  # noqa: T201
