"""A polity is one log: where its files are divided, and what is cached, changes no answer."""

import random
from collections.abc import Mapping
from dataclasses import fields, is_dataclass, replace
from datetime import date, timedelta
from itertools import pairwise
from pathlib import Path
from shutil import copytree
from typing import Any
from unittest.mock import patch

import pytest

import formateur as fm
from formateur.errors import BrokenFileWarning
from formateur.record.catalog import cache
from formateur.record.catalog.library import LIBRARY, formation_files
from formateur.record.model.event import Entry
from formateur.record.replay.builder import StateBuilder
from formateur.storage.formats.yaml_edit import to_flow_yaml
from formateur.storage.formats.yaml_reader import parse_yaml, read_yaml
from formateur.storage.polity_folder import PolityFolder, read_polity
from helpers.samples import sampled

ONE_DAY = timedelta(days=1)
# They list what has happened since a range began, and a range that opens with an election is new.
JOURNAL = {"entries", "votes", "lapses", "late_events", "forbidden", "commitment_versions"}


def plain(value: Any) -> Any:
    """Return a value with each event in place of its entry, which says where it is filed."""
    if isinstance(value, Entry):
        return value.event, value.annulled
    if isinstance(value, Mapping):
        return {key: plain(item) for key, item in value.items()}
    if isinstance(value, tuple | list):
        return [*map(plain, value)]
    if is_dataclass(value):
        return {field.name: plain(getattr(value, field.name)) for field in fields(value)}
    return value


def facts(situation: fm.Situation) -> dict[str, Any]:
    """Return all attributes of a situation but its range of days."""
    apart = {"period", "constitution", "commitment_versions"}
    names = [field.name for field in fields(situation) if field.name not in apart]
    found = {name: plain(getattr(situation, name)) for name in names}
    return found | {"commitment_versions": [*situation.commitment_versions.values()]}


def differences(first: fm.Situation, second: fm.Situation, apart: set[str]) -> list[str]:
    ours, theirs = facts(first), facts(second)
    return [name for name in ours if ours[name] != theirs[name] and name not in apart]


def event_days(period: fm.Formation) -> list[date]:
    days = {period.begins, *(day for item in period.entries for day in (item.day, item.known))}
    return sorted(day for day in days | {day + ONE_DAY for day in days} if day <= period.ends)


# --- wherever the files are divided ---------------------------------------------------------------

PARTIES = ["reds", "blues", "greens", "golds"]
PEOPLE = {"ann": "reds", "bo": "blues", "cy": "greens"}
FIRST_DAY, LAST_DAY = date(2030, 1, 6), date(2031, 6, 30)


def invented_pledge(rng: random.Random, name: str) -> dict[str, Any]:
    author, other = rng.sample(PARTIES, 2)
    candidacy = {"candidate": [rng.choice([*PEOPLE])]}
    terms = [
        *({kind: candidacy} for kind in ("backs", "refuses", "tolerates", "abstains")),
        *({kind: [other]} for kind in ("never_with", "only_with", "not_relying_on")),
        {"backs": candidacy | {"office": "speaker"}},
        {"opposition": "against"},
        {"votes": "for", "motion": "censure"},
    ]
    lasts = rng.choice([{}, {}, {"lasts": "standing"}, {"lasts": "next parliament"}])
    return {"id": name, "by": [author], **rng.choice(terms), **lasts}


def invented_event(rng: random.Random, number: int) -> dict[str, Any]:
    who, (first, second) = rng.choice([*PEOPLE]), rng.sample(PARTIES, 2)
    events = [
        *[{"commits": invented_pledge(rng, f"pledge-{number}")}] * 6,
        {"agreement": {"parties": [first, second], "under": who}},
        {"government": {"head": who, "cabinet": [first, second]}},
        {"talks": {"parties": [first, second], "do": rng.choice(["begin", "end"])}},
        {"nominates": {"candidate": who, "by": [first]}},
        {"office": {"speaker": who}},
        {"seats": {first: -1, second: 1}},
        {"bloc": {"forms": f"bloc_{number}", "members": [first, second]}},
        {"dispute": {"between": [first, second], "over": "policy", "about": "tolls"}},
        {"leader": {"party": PEOPLE[who], "who": who}},
        {"resigns": {"who": who}},
    ]
    return rng.choice(events)


def write_story(folder: Path, seed: int, cuts: list[date]) -> fm.Polity:
    """Write an invented polity whose followed days are divided into files at the ``cuts``."""
    rng = random.Random(seed)
    days = sorted(FIRST_DAY + timedelta(rng.randrange(540)) for _ in range(70))
    events = [
        {"date": day, "unchecked": True, **invented_event(rng, number)}
        for number, day in enumerate(days)
    ]
    seats = [dict(zip(PARTIES, rng.sample([270, 190, 100, 70], 4), strict=True)) for _ in "ab"]
    history = [
        {"date": day, "unchecked": True, "election": {"members": 630, "seats": result}}
        for day, result in zip((FIRST_DAY, date(2030, 11, 3)), seats, strict=True)
    ]
    files = {
        "polity": {"polity": "nowhere", "name": "Nowhere", "code": "XXX", "as_of": LAST_DAY}
        | {"system": "parliamentary", "parties": {key: {"name": key.title()} for key in PARTIES}},
        "history": {"history": "nowhere", "events": history},
    }
    for begins, following in pairwise([FIRST_DAY, *cuts, LAST_DAY + ONE_DAY]):
        own = [event for event in events if begins <= event["date"] < following]
        file = {"formation": f"nowhere-{begins}", "title": "A story", "begins": begins}
        file |= {"constitution": "nowhere-1949", "until": following - ONE_DAY, "events": own}
        if begins == FIRST_DAY:  # what a file defines applies from then on
            file["people"] = {key: {"name": key.title(), "party": p} for key, p in PEOPLE.items()}
            file["blocs"] = {"left": {"name": "Left", "members": ["reds", "greens"]}}
            file["customs"] = [{"id": "c", "custom": {"office": "speaker", "in": ["reds"]}}]
            file["holders"] = {"chancellor": "cy"}
        files[str(begins)] = file
    folder = folder / "nowhere"
    folder.mkdir(parents=True)
    for name, data in files.items():
        (folder / f"{name}.yaml").write_text(to_flow_yaml({"format": 2, **data}), "utf-8")
    rules = (LIBRARY / "germany" / "constitution-1949.yaml").read_text("utf-8")
    (folder / "constitution-1949.yaml").write_text(rules, "utf-8")
    return read_polity(folder)  # unchecked, so that an event that is not allowed counts too


@pytest.mark.parametrize("seed", sampled(range(60), quick=range(6)))
def test_a_generated_story_is_the_same_wherever_its_files_are_divided(
    tmp_path: Path, seed: int
) -> None:
    rng, election = random.Random(f"cuts {seed}"), date(2030, 11, 3)
    cuts = {FIRST_DAY + timedelta(days) for days in rng.sample(range(1, 540), 6)}
    cuts |= {election} if seed % 2 else set()
    whole = write_story(tmp_path / "whole", seed, [])
    divided = write_story(tmp_path / "divided", seed, sorted(cuts))
    assert len([*divided.formations()]) == len(cuts) + 1
    story = next(whole.formations())
    assert any(whole.on(day).lapses for day in event_days(story))
    for day in sorted({*event_days(story), *cuts}):
        apart = JOURNAL | {"disputes"} if election in cuts and day >= election else set()
        assert differences(whole.on(day), divided.on(day), apart) == [], day


def divide(folder: Path, formation: fm.Formation, cut: date) -> None:
    """Divide the file of a ``formation`` in two, of which the second begins on the ``cut``."""
    path = formation_files(folder)[formation.id]
    data = dict(read_yaml(path).data)
    # These sections are undated, and may name a bloc of the other half.
    data.pop("seating", None)
    data["patrons"] = {key: {"name": patron.name} for key, patron in formation.patrons.items()}
    days = [event.day for event in formation.header.events]
    before = [event for event, day in zip(data["events"], days, strict=True) if day < cut]
    after = [event for event, day in zip(data["events"], days, strict=True) if day >= cut]
    kept = ("format", "title", "constitution", "until", "as_of", "patrons", "sources")
    second = {key: data[key] for key in kept if key in data}
    second |= {"formation": f"{folder.name}-{cut}", "begins": cut, "events": after}
    first = data | {"until": cut - ONE_DAY, "events": before}
    path.write_text(to_flow_yaml(first), "utf-8")
    (folder / f"{cut}.yaml").write_text(to_flow_yaml(second), "utf-8")


@pytest.mark.parametrize(
    "name",
    sampled(  # Pakistan's is divided on the day of a censure, whose headline names who fell
        fm.library_formations(),
        quick=["kenya-2007", "malaysia-2020", "germany-2017", "pakistan-2022"],
    ),
)
def test_a_real_formation_is_the_same_in_two_files(tmp_path: Path, name: str) -> None:
    formation = fm.load(name).formation(name)
    # An event annuls only those of its own file, and a list of seats opens a range unlisted.
    annulments = [entry.day for entry in formation.entries if entry.what.annulled_id]
    counts = {entry.day for entry in formation.entries if entry.is_first_of_day}
    days = [day for day in event_days(formation)[1:] if day > max(annulments, default=date.min)]
    if not (days := [day for day in days if day not in counts]):
        pytest.skip("it has no day on which to divide it")
    cut = random.Random(name).choice(days)
    folder = copytree(LIBRARY / formation.polity.id, tmp_path / formation.polity.id)
    divide(folder, formation, cut)
    divided = fm.load(folder)
    for day in event_days(formation):
        # A file names beforehand the people and sources of the history of its own days.
        assert differences(formation.on(day), divided.on(day), {"people", "sources"}) == [], day
    assert fm.brief(divided.on(cut)).headline == fm.brief(formation.on(cut)).headline


def test_a_pledge_keeps_its_source_when_a_later_file_reuses_the_id(tmp_path: Path) -> None:
    folder = copytree(LIBRARY / "germany", tmp_path / "germany")
    formation, cut = fm.load("Germany").formation("germany-2025"), date(2025, 4, 1)
    divide(folder, formation, cut)
    later = dict(read_yaml(folder / f"{cut}.yaml").data)
    pledge = formation.on(cut).commitments["cdu-not-relying-on-afd"].latest
    name = pledge.event.sources[0]
    later["sources"] = later["sources"] | {name: {"url": "https://example.org/b", "title": "Other"}}
    (folder / f"{cut}.yaml").write_text(to_flow_yaml(later), "utf-8")
    situation = fm.load(folder).on(cut)
    found = situation.sources_of(situation.commitments["cdu-not-relying-on-afd"].latest)
    assert found[f"germany-2025/{name}"] == formation.sources[name] != situation.sources[name]


# --- a snapshot is only a cache -------------------------------------------------------------------


def without_snapshots(polity: fm.Polity) -> fm.Polity:
    """Return a polity that replays its whole log, and stores no state as data."""

    def read(copy: fm.Polity, days: Any) -> fm.Formation:
        return replace(polity.read_period(copy, days), read_snapshot=None)

    return replace(polity, read_period=read)


@pytest.mark.parametrize(
    "place", sampled(fm.library_polities(), quick=["iraq", "lebanon", "malaysia", "kenya"])
)
def test_answers_are_equal_with_and_without_snapshots(place: str) -> None:
    cached = fm.load(place)
    replayed = without_snapshots(cached)
    for days in cached.ranges:
        for day in (days.begins, days.until or cached.ends):
            assert differences(cached.on(day), replayed.on(day), set()) == [], day
    assert fm.why(cached.on()).to_data() == fm.why(replayed.on()).to_data()


def test_a_users_early_event_reaches_the_latest_day_with_and_without_snapshots() -> None:
    pledge = "{id: mine, by: [spd], never_with: [fdp], lasts: standing}"
    text = "format: 2\noverlay: mine\npolity: germany\nevents:\n"
    text += f"- {{date: 2025-01-10, unchecked: true, commits: {pledge}}}\n"
    merged = fm.load("Germany", overlays=[parse_yaml(text, "mine.yaml")])
    assert "mine" in merged.on().commitments
    assert differences(merged.on(), without_snapshots(merged).on(), set()) == []


@pytest.mark.parametrize("damage", [lambda text: text[:-40], lambda text: text.replace("9", "8")])
def test_a_damaged_snapshot_is_computed_again(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, damage: Any
) -> None:
    monkeypatch.setattr(cache, "CACHE_FOLDER", tmp_path)

    def latest() -> fm.Situation:
        return PolityFolder(LIBRARY / "malta", is_cached=True).polity().on()

    whole = latest()
    path = tmp_path / f"malta.{whole.period.id}.eve.json"
    text = path.read_text("utf-8")
    path.write_text(damage(text), "utf-8")
    assert differences(latest(), whole, set()) == []
    assert path.read_text("utf-8") == text


# --- going through days ---------------------------------------------------------------------------


@pytest.mark.parametrize(
    "name", sampled(fm.library_formations(), quick=["pakistan-2022", "iraq-2021", "india-1996"])
)
def test_a_resumed_replay_equals_a_new_one_in_any_order(name: str) -> None:
    formation, rng = replace(fm.load(name).formation(name)), random.Random(name)
    days = event_days(formation)
    for day in rng.sample(days, min(len(days), 40)):
        known = rng.choice([day, day, day + timedelta(rng.randrange(-9, 30)), date.max])
        anew = StateBuilder(formation, known).apply_until(day).situation()
        assert differences(formation.on(day, known=known), anew, set()) == [], (day, known)


@pytest.mark.parametrize(("step", "times"), [(1, 2), (-1, 10)])
def test_going_through_days_applies_each_event_a_few_times(step: int, times: int) -> None:
    formation = replace(fm.load("Iraq").formation("iraq-2021"))
    with patch.object(StateBuilder, "apply", autospec=True, side_effect=StateBuilder.apply) as spy:
        for day in event_days(formation)[::step]:
            formation.on(day)
    assert len(formation.entries) <= spy.call_count <= times * len(formation.entries)


def test_what_was_known_later_stays_out_of_the_next_range() -> None:
    pledge = "{id: late, by: [linke], never_with: [fdp, afd]}"
    text = "format: 2\noverlay: mine\npolity: germany\nevents:\n"
    text += f"- {{date: 2025-05-06, known: 2025-05-20, unchecked: true, commits: {pledge}}}\n"
    germany = fm.load("Germany", overlays=[parse_yaml(text, "mine.yaml")])
    days = ("2025-05-19", "2025-05-20", "2025-05-07", "2026-01-01")
    assert ["late" in germany.on(day).commitments for day in days] == [False, True, False, True]
    assert germany.on("2025-06-01", known="2025-05-01").government.head == "scholz"


# --- an error in a user's event -------------------------------------------------------------------


def write_own_record(home: Path, event: str) -> Path:
    path = home / "records" / "iraq.yaml"
    path.parent.mkdir()
    note = "- {date: 2022-02-06, unchecked: true, incident: A note of mine, news: true}"
    text = f"format: 2\noverlay: your-record\npolity: iraq\nevents:\n{note}\n- {{{event}}}\n"
    path.write_text(text, "utf-8")
    return path


def test_an_impossible_event_leaves_every_day_answerable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    library = fm.load("Iraq")
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    path = write_own_record(
        tmp_path, "date: 2023-01-10, unchecked: true, seats: {kdp: -99, puk: 99}"
    )
    iraq = fm.load("Iraq")
    (problem,) = iraq.merged[1].problems
    assert (problem.file, problem.line) == (str(path), 6)
    for day in ("2022-02-06", "2023-01-10", "2026-01-01"):
        assert iraq.on(day).seats == library.on(day).seats


@pytest.mark.parametrize(
    "fault",
    [
        "date: 2023-01-10, comits: {id: x}",
        "date: 2023-01-10, seats: 5",
        "date: 2023-01-10, commits: {id: x, by: [kdp]}",
        "date: 2023-31-31, statement: A note",
        "date: 2023-01-10, statement: [A note",
    ],
)
def test_a_malformed_event_leaves_the_librarys_days_answerable(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, fault: str
) -> None:
    last_day = fm.load("Iraq").ends
    library = {day: str(fm.brief("Iraq", date=day)) for day in ("2022-02-06", last_day)}
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    write_own_record(tmp_path, f"unchecked: true, {fault}")
    for day, answer in library.items():
        with pytest.warns(BrokenFileWarning, match=r"on Iraq are left out: .*iraq\.yaml:6:"):
            assert str(fm.brief("Iraq", date=day)) == answer
    for day in (last_day + timedelta(days=1), None):  # only the user's events could tell
        with pytest.raises(fm.RecordError, match=r"iraq\.yaml:6:"):
            fm.brief("Iraq", date=day)


@pytest.mark.parametrize("day", ["2005-07-17", "2005-07-18"])  # the coverage changes between them
def test_an_alliances_victory_is_told_until_the_wait_ends(day: str) -> None:
    assert "talks-alliance-won" in [sentence.key for sentence in fm.brief("Lebanon", date=day).lead]
