"""Each answer on a passed date saves what its button says, and ends the question. News is invented."""

from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path
from random import Random

import pytest

import formateur as fm
from formateur.constitution.consequences import purpose_of
from formateur.editing.add import Proposal, propose_event
from formateur.editing.elections import elected_chamber, upper_house_size
from formateur.editing.open_matters import OpenMattersError, open_questions
from formateur.editing.outcomes import PossibleOutcome
from formateur.editing.typed_events import NothingElse, RecordEvent, TypedEvent
from formateur.errors import FormateurError, UnknownNameError
from formateur.formatting import format_date
from formateur.record.events import ConfidenceVote, HeldBallot
from formateur.report.listings.todo import InboxItem, todo_of
from formateur.storage.overlays.merge import merge
from formateur.web.server.forms.event_forms import form_for_outcome
from helpers.catching_up import release
from helpers.samples import FORMATIONS, POLITIES

SOURCE, NEWCOMER, LATER = {"url": "https://example.org/a"}, "Erika Muster", timedelta(days=9)
FAR_AHEAD = date(2040, 1, 1)
DAYS_OF_A_FORMATION, MAX_QUESTIONS = 2, 4
OTHER_NEWS = RecordEvent(kind="event", event={"minister": {"who": NEWCOMER, "title": "minister"}})


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


def propose(
    place: str, day: date, event: str | TypedEvent, previous: Proposal | None = None, **keys: str
) -> Proposal:
    given = {key: value or None for key, value in keys.items()}
    options = {"today": date.max, "previous": previous, "is_new": True}
    return propose_event(place, day, event, SOURCE, given, **options)


def what_only_news_tells(answer: PossibleOutcome, latest: fm.Situation) -> dict[str, list[str]]:
    """Return what an editor has to type into the form of an ``answer``: a day, a name, or seats."""
    later, values = [str(answer.day + LATER)], answer.values
    if answer.label == "Postponed":
        return {"due": later, "sitting": later}
    if answer.label == "Extended":
        return {"until": [values["until"] or str(answer.day + timedelta(days=2))]}
    if answer.form == "election":
        seats = {party: latest.lower_seats_of(party) for party in elected_chamber(latest).parties}
        groups = {*elected_chamber(latest).groups}  # a party in several needs a row for each
        seats = {key: n for key, n in seats.items() if n and len(groups & {*latest.seats[key]}) < 2}
        seats = seats or {"Dawn": 100}
        total = [str(sum(seats.values()))]
        return {"list": [*seats], "results": [*map(str, seats.values())], "members": total}
    if answer.form == "upper_house":
        return {"list": ["Dawn"], "results": [str(upper_house_size(latest) or 100)]}
    step = latest.procedure.steps.get(values.get("step", ""))
    is_on_person = step and step.chooses_person
    is_motion = answer.label in ("Survived", "Fell")
    fields = ["who", "head", *["whom"] * bool(is_on_person), *["candidate"] * (not is_motion)]
    if answer.form in ("event.calls", "event.confidence_vote"):
        return {}
    return {name: [NEWCOMER] for name in fields if not values.get(name)}


def enter(
    item: InboxItem, answer: PossibleOutcome, latest: fm.Situation, before: Proposal | None
) -> Proposal:
    form = form_for_outcome(answer, latest)
    form.values.update(what_only_news_tells(answer, latest))
    try:
        return propose(item.place, answer.day, form.event(), before, outcome_of=answer.outcome_of)
    except OpenMattersError as question:  # a missed deadline asks about a vote of the same day
        denial = NothingElse(kind="complete", did_not_happen=question.all_kinds)
        return propose(item.place, answer.day, denial, before)


def has_government_won(event: object, after: fm.Situation) -> bool:
    if isinstance(event, ConfidenceVote):
        return event.outcome == "won"
    assert isinstance(event, HeldBallot)
    return (event.outcome == "passed") != (purpose_of(after.procedure, event.step) == "censure")


def check_meaning(item: InboxItem, answer: PossibleOutcome, saved: Proposal, today: date) -> None:
    record, after = saved.draft.record, saved.situation_after
    event = max(record.added, key=lambda entry: entry.index)
    assert event.day == answer.day
    assert answer.form == "complete" or item.passed.kind == "oath" or answer.day == item.day
    questions = todo_of(record, today).questions
    assert item.id not in [question.id for question in questions]
    match answer.label:
        case "Survived" | "Passed" | "The government won":
            assert has_government_won(event.what, after)
        case "Fell" | "Failed" | "The government lost":
            assert not has_government_won(event.what, after)
        case "Postponed":
            moved = open_questions(record.on(record.ends), FAR_AHEAD + LATER)
            assert (item.day + LATER, item.passed.kind) in [matter[:2] for matter in moved]
        case "Extended":
            assert after.state.mandate
        case "Ran out" | "Returned":
            assert event.what.outcome == {"Ran out": "lapsed", "Returned": "returned"}[answer.label]
        case "A government was formed" | "It has taken office" | "A new government":
            assert after.name(after.government.head) == (answer.values.get("head") or NEWCOMER)
    if answer.label == "Passed" and after.last_vote.is_on_government and after.awaits_government:
        is_voting = any(after.procedure.steps[track.step].ballots for track in after.state.tracks)
        assert is_voting or {"oath", "deadline"} & {question.passed.kind for question in questions}


def ways_to_enter(
    item: InboxItem, answer: PossibleOutcome, latest: fm.Situation, before: Proposal | None
) -> Iterator[Proposal]:
    """Yield an ``answer`` as its form saves it and, if it has one, as its sentence does."""
    yield enter(item, answer, latest, before)
    sentence = answer.sentence.replace("NAME", NEWCOMER)
    if sentence and "PARTY" not in sentence and answer.form != "complete":
        later = answer.day + (LATER if answer.label == "Postponed" else timedelta(days=2))
        sentence = sentence.replace("DAY", format_date(later))
        yield propose(item.place, answer.day, sentence, before, outcome_of=answer.outcome_of)


def faults(record: fm.Polity, today: date, before: Proposal | None = None) -> list[str]:
    """Try every answer to the question that the screen asks first; describe those that fail."""
    latest, found = record.on(record.ends), []
    item = todo_of(record, today).questions[0]
    for answer in item.answers:
        try:
            for saved in ways_to_enter(item, answer, latest, before):
                check_meaning(item, answer, saved, today)
        except (AssertionError, FormateurError) as error:
            asked = f"{item.place} {latest.day} {item.day} {item.passed.question}"
            found.append(f"{asked} {answer.label} {answer.form} {answer.values}: {error}")
    return found


@pytest.mark.parametrize("place", POLITIES)
def test_every_date_of_the_library_can_be_answered(place: str) -> None:
    record, before = fm.load(place), None
    for _ in range(MAX_QUESTIONS):
        if not (questions := todo_of(record, FAR_AHEAD).questions):
            break
        assert faults(record, FAR_AHEAD, before) == []
        item = questions[0]
        before = enter(item, item.answers[0], record.on(record.ends), before)
        record = before.draft.record


@pytest.mark.parametrize("name", FORMATIONS)
def test_dates_of_a_followed_formation_can_be_answered(
    name: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    formation = fm.load(name).period(name)
    days = sorted({entry.day for entry in formation.entries if entry.day < formation.ends})
    days = [day for day in days if open_questions(formation.on(day), FAR_AHEAD)]
    for day in Random(name).sample(days, min(DAYS_OF_A_FORMATION, len(days))):
        library = release(formation, day)
        monkeypatch.setattr("formateur.editing.writing.base_polity", lambda _, cut=library: cut)
        monkeypatch.setattr(
            "formateur.editing.writing.load_polity",
            lambda _, overlays, cut=library: merge(cut, overlays),
        )
        assert faults(library, FAR_AHEAD) == []


OWN_DATES = [
    {"scheduled": {"what": "other", "title": "the provincial elections", "due": "2025-12-10"}},
    {"scheduled": {"what": "budget", "due": "2025-12-10"}},
    {"scheduled": {"what": "referendum", "due": "2025-12-10"}},
    {"scheduled": {"what": "first sitting", "due": "2025-12-10"}},
    {"scheduled": {"what": "handover", "due": "2025-12-10"}},
    {"scheduled": {"what": "upper house election", "due": "2025-12-10"}},
    {"scheduled": {"what": "presidential election", "due": "2025-12-10"}},
    {"scheduled": {"what": "confidence vote", "due": "2025-12-10"}},
    {"scheduled": {"what": "confidence vote", "title": "the censure debate", "due": "2025-12-10"}},
    {"confidence_vote": {"matter": "the budget", "sitting": "2025-12-10"}},
    {"confidence_vote": {"motion": "censure", "sitting": "2025-12-10"}},
]


@pytest.mark.past_record
@pytest.mark.parametrize("place", ["slovakia", "australia"])
@pytest.mark.parametrize("event", OWN_DATES, ids=str)
def test_an_own_date_is_asked_for_whatever_other_news_is_entered(place: str, event: dict) -> None:
    today = date(2025, 12, 30)
    entered = propose(place, date(2025, 12, 1), RecordEvent(kind="event", event=event))
    assert faults(entered.draft.record, today, entered) == []
    other = propose(place, date(2025, 12, 20), OTHER_NEWS, entered)
    assert faults(other.draft.record, today, other) == []


@pytest.mark.past_record
@pytest.mark.parametrize(
    "news", ["The government survives a vote of no confidence", "Ann Sample becomes prime minister"]
)
def test_a_vote_or_a_new_government_settles_no_other_date(news: str) -> None:
    entered = propose("slovakia", date(2025, 12, 1), RecordEvent(kind="event", event=OWN_DATES[0]))
    other = propose("slovakia", date(2025, 12, 20), news, entered)
    (question,) = todo_of(other.draft.record, date(2025, 12, 30)).questions
    assert "provincial elections" in question.passed.question


@pytest.mark.past_record
def test_an_outcome_names_a_date_that_awaits_one() -> None:
    with pytest.raises(UnknownNameError, match="the provincial elections"):
        propose("slovakia", date(2025, 12, 20), "Note: rain", outcome_of="the provincial elections")
