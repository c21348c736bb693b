"""A count in which some seats are not yet called. All news here is invented."""

import csv
import json
import re
from datetime import date
from pathlib import Path
from typing import Any

import pytest

import formateur as fm
from formateur.cli import run
from formateur.editing.add import Proposal, propose_event
from formateur.editing.corrections import PossibleCorrectionError
from formateur.editing.elections import read_election
from formateur.editing.typed_events import ElectionResult, RecordEvent
from formateur.history.succession import elections_of
from formateur.record.events import Election
from formateur.report.lead.outlook import Outlook
from formateur.report.polity.ballot_builder import create_votes
from formateur.report.polity.coalition_builder import create_builders
from formateur.web.figures.seating import Seating

pytestmark = pytest.mark.past_record

Captured = pytest.CaptureFixture[str]
DAY, NEXT_DAY, LATER = "2025-12-13", "2025-12-14", "2025-12-16"
REST = "not yet called"
FIRST = {"Labor": 70, "Liberal": 40, "Nationals": 10, REST: 30}
FULL = {"Labor": 80, "Liberal": 55, "Nationals": 15}


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


def add(day: str, event: Any, place: str = "australia", **options: Any) -> Proposal:
    """Add a sentence, an event as a file has it, or a result by name."""
    if isinstance(event, dict) and any(isinstance(value, dict) for value in event.values()):
        event = RecordEvent(kind="event", event=event)
    elif isinstance(event, dict):
        event = ElectionResult(kind="election", results=event)
    source = {"url": "https://example.org/report"}
    proposal = propose_event(
        place, date.fromisoformat(day), event, source, today=date.max, **options
    )
    proposal.write()
    return proposal


def on(day: str, place: str = "australia") -> fm.Situation:
    return fm.load(place).on(day)


def headline(situation: fm.Situation) -> str:
    return fm.brief(situation).lead[0].text


def overlay(path: Path, place: str, seen: str, *events: dict[str, Any]) -> fm.Polity:
    dated = [{**event, "seen": seen, "unchecked": True} for event in events]
    data = {"format": 2, "overlay": "mine", "polity": place, "events": dated}
    (path / "mine.yaml").write_text(json.dumps(data), encoding="utf-8")
    return fm.load(place, overlays=[path / "mine.yaml"])


def test_seats_not_yet_called_are_no_party_and_keep_the_size_of_the_chamber() -> None:
    rows = [("Labor", 70), ("Liberal", 40), ("Not yet called", 40)]
    parsed = read_election(rows, None, fm.load("Australia").on("2025-09-01"))
    election = parsed.events[0]["election"]
    assert (election["members"], election["not_called"], len(election["seats"])) == (150, 40, 2)
    assert not parsed.parties
    assert not parsed.doubts


@pytest.mark.parametrize("not_called", [29, 31])
def test_seats_not_yet_called_count_in_the_total(not_called: int) -> None:
    with pytest.raises(ValueError, match=f"add up to {120 + not_called}"):
        Election(members=150, seats={"a": 120}, not_called=not_called)


@pytest.mark.parametrize(
    ("labor", "rest", "majority", "words"),
    [
        (76, 5, "won", "has won a majority"),
        (75, 5, "open", "it needs one of the five"),
        (75, 1, "open", "it needs the one seat"),
        (71, 5, "open", "it needs all of the five"),
        (70, 5, "out of reach", "out of reach for any one party"),
    ],
)
def test_a_majority_is_that_of_the_whole_chamber(
    labor: int, rest: int, majority: str, words: str
) -> None:
    add(DAY, {"Labor": labor, "Liberal": 60, "Nationals": 90 - labor - rest, REST: rest})
    answer = fm.brief(on(DAY)).answer
    assert (answer.leading, answer.majority, answer.not_called) == (("alp",), majority, rest)
    assert words in headline(on(DAY))


@pytest.mark.parametrize(("second", "is_certain"), [(54, True), (55, False), (56, False)])
def test_a_lead_is_safe_only_if_the_open_seats_cannot_level_it(
    second: int, *, is_certain: bool
) -> None:
    add(DAY, {"Labor": 60, "Liberal": second, "Nationals": 85 - second, REST: 5})
    assert ("no other can catch up" in headline(on(DAY))) == is_certain


def test_nobody_leads_in_a_tie_or_before_the_first_seat() -> None:
    add(DAY, {REST: 150})
    assert fm.brief(on(DAY)).answer.leading == ()
    assert "none of the 150 seats" in headline(on(DAY))
    add(DAY, {"Labor": 50, "Liberal": 50, REST: 50})
    assert set(fm.brief(on(DAY)).answer.leading) == {"alp", "lib"}
    assert "are level" in headline(on(DAY))


def test_an_alliance_leads_as_one() -> None:
    add(DAY, {"Labor": 60, "Liberal": 50, "Nationals": 15, REST: 25})
    bloc = {"forms": "front", "name": "Front", "members": ["lib", "nat"], "electoral": True}
    add(DAY, {"bloc": bloc})
    add(NEXT_DAY, {"Labor": 68, "Liberal": 58, "Nationals": 17, REST: 7})
    answer = fm.brief(on(NEXT_DAY)).answer
    assert (answer.leading, answer.majority) == (("front",), "open")


def test_no_answer_concludes_from_a_part_of_the_seats() -> None:
    add(DAY, FIRST)
    situation = on(DAY)
    assert fm.analyze(situation) is None
    assert not fm.coalitions(situation).table("routes").rows
    assert "is not complete" in fm.forecast(situation).lead[0].text
    assert "not finished" in fm.brief(situation, vote="budget").lead[0].text
    assert not create_votes(Outlook(situation))
    with pytest.raises(fm.FormateurError, match="30 seats may still go"):
        fm.coalitions(situation, power=True)


def test_the_table_of_elections_has_only_the_full_result(capsys: Captured) -> None:
    def last_row() -> dict[str, Any]:
        run(["list", "Australia", "--table", "elections", "--since", DAY, "--format", "csv"])
        head, row = capsys.readouterr().out.splitlines()
        return next(csv.DictReader([head, row]))

    add(DAY, FIRST)
    assert (last_row()["hung"], last_row()["largest_seats"]) == ("", "")
    add(NEXT_DAY, FULL)
    assert (last_row()["election"], last_row()["largest_seats"]) == (DAY, "80")


def test_the_chart_and_its_builder_leave_the_open_seats_empty() -> None:
    add(DAY, FIRST)
    outlook = Outlook(on(DAY))
    for count in (outlook.headline_chart, *outlook.counts):
        empty = Seating(count, outlook.situation).view.sectors[-1]
        assert (empty.label, empty.slices[0].seats) == ("Not yet called", 30)
        assert (count.members, count.threshold.seats) == (150, 76)
    (builder,) = create_builders(outlook)
    assert sum(unit.seats for unit in builder.units) == 120


@pytest.mark.parametrize(
    ("assumption", "words"),
    [
        ("Labor and the Nationals sign a coalition agreement", "80 of 150 .* won"),
        ("The Liberals and the Nationals sign a coalition agreement", "50 of 150 .* open"),
        ("6 seats go from the Liberals to Labor", "76 of 150 .* won"),
    ],
)
def test_a_what_if_counts_the_seats_so_far(assumption: str, words: str) -> None:
    add(DAY, FIRST)
    assert re.search(words, fm.brief(on(DAY), assume=assumption).lead[0].text)


def test_under_a_president_the_government_gets_no_share_of_an_unfinished_count() -> None:
    add(DAY, {"Republicans": 200, "Democrats": 210, REST: 25}, "united-states")
    situation = on(DAY, "united-states")
    assert fm.brief(situation).answer.cabinet_type is None
    assert "still open" in fm.why(situation).lead[0].text
    with pytest.raises(fm.FormateurError, match="not finished"):
        fm.coalitions(situation, power=True, vote="bill")


def test_a_newer_count_leaves_the_outgoing_chamber_alone() -> None:
    figures = {"members": 150, "seats": {"alp": 70}, "not_called": 80}
    before = on(DAY).composition()
    add(DAY, {"election": {**figures, "continues": True, "first_sitting": LATER}})
    add(NEXT_DAY, {"Labor": 78, "Liberal": 62, REST: 10})
    assert on(NEXT_DAY).composition() == before
    assert "78 of 150" in headline(on(NEXT_DAY))
    add(LATER, "The Nationals rule out a coalition with Labor")
    assert (on(LATER).composition().seats_of("alp"), on(LATER).is_counting) == (78, True)


@pytest.mark.parametrize("day", [DAY, NEXT_DAY, "2026-02-01"])
def test_a_newer_count_is_no_second_election_and_keeps_the_pledges(day: str) -> None:
    add(DAY, FIRST)
    add(DAY, "The Nationals rule out a coalition with Labor")
    assert not add(day, FULL).objections
    situation = on(day)
    assert (situation.not_called, situation.lower_seats_of("alp")) == (0, 80)
    assert str(situation.state.election_day) == DAY
    assert "nat-never-with-alp" in situation.commitments
    assert on(DAY).lower_seats_of("alp") == (80 if day == DAY else 70)
    assert "won a majority" in headline(situation)


def test_other_figures_for_a_full_result_are_asked_about_once() -> None:
    add(DAY, FULL)
    other = {**FULL, "Labor": 79, "Liberal": 56}
    with pytest.raises(PossibleCorrectionError):
        add(NEXT_DAY, other)
    add(NEXT_DAY, other, replaces=DAY)
    add(LATER, {**FULL, "Labor": 78, "Liberal": 57})
    assert [on(day).lower_seats_of("alp") for day in (DAY, NEXT_DAY, LATER)] == [80, 79, 78]


def test_a_newer_count_can_be_corrected() -> None:
    add(DAY, FIRST)
    add(NEXT_DAY, FULL)
    add(NEXT_DAY, {**FULL, "Labor": 79, "Liberal": 56}, replaces=NEXT_DAY)
    assert [entry.event.kind for entry in fm.load("australia").added] == ["election", "count"]
    assert on(NEXT_DAY).lower_seats_of("alp") == 79


def test_a_provisional_result_with_all_seats_is_complete() -> None:
    add(DAY, FIRST)
    add(NEXT_DAY, {"election": {"seats": {"alp": 80, "lib": 70}, "provisional": True}})
    assert "provisional" in " ".join(map(str, fm.brief(on(NEXT_DAY)).lead))
    assert fm.forecast(on(NEXT_DAY)).cabinets.rows


def test_a_count_of_an_election_needs_the_election() -> None:
    with pytest.raises(fm.FormateurError, match="enter the election first"):
        add(DAY, {"count": {"seats": {"alp": 100}, "not_called": 50}})


@pytest.mark.parametrize("place", ["austria", "australia"])
def test_an_election_without_seats_is_the_headline_until_they_come(place: str) -> None:
    chamber = on(DAY, place).composition()
    add(DAY, {"election": {}}, place)
    assert "held a parliamentary election" in headline(on(DAY, place))
    add(NEXT_DAY, {next(iter(chamber.parties)): chamber.whole.members}, place)
    assert "13 December" in headline(on(NEXT_DAY, place))


def test_a_table_gives_a_newer_count(tmp_path: Path) -> None:
    add(DAY, FIRST)
    rows = [f"Australia,{name},{seats},150,{DAY},{LATER}" for name, seats in FULL.items()]
    table = tmp_path / "result.csv"
    table.write_text("\n".join(["country,party,seats,members,election,as_of", *rows]), "utf-8")
    for _ in range(2):
        assert run(["update", "--from", str(table), "--yes"]) == 0
    assert [entry.event.kind for entry in fm.load("australia").added] == ["election", "count"]
    assert [on(day).not_called for day in (NEXT_DAY, LATER)] == [30, 0]


@pytest.mark.parametrize(("labor", "last"), [(94, "paired"), (93, "differs")])
def test_counts_give_way_to_the_librarys_result(labor: int, last: str, tmp_path: Path) -> None:
    entry, result = elections_of(fm.load("australia"))[-1]
    full = {**result.seats, "alp": labor, "lib": result.seats["lib"] + 94 - labor}
    polity = overlay(
        tmp_path,
        "australia",
        "2025-04-01",
        {"date": "2025-05-03", "election": {"seats": {"alp": 70}, "not_called": 80}},
        {"date": "2025-05-04", "count": {"seats": {"alp": 85}, "not_called": 65}},
        {"date": "2025-05-30", "count": {"seats": full, "as_elected": True}},
    )
    assert [str(event.status) for event in polity.merged] == ["paired", "paired", last]
    assert polity.on(entry.day).lower_seats_of("alp") == 94
    assert not polity.on("2025-05-05").not_called


def test_a_joint_group_leads_as_one_also_before_each_part_has_a_seat() -> None:
    add(DAY, {"CDU": 160, "AfD": 180, REST: 290}, "germany")
    add(NEXT_DAY, {"CDU": 160, "CSU": 40, "AfD": 180, REST: 250}, "germany")
    assert fm.brief(on(NEXT_DAY, "germany")).answer.leading == ("union",)
    add(LATER, {"CDU": 160, "CSU": 40, "AfD": 180, "SPD": 150, "Greens": 100}, "germany")
    assert "the CDU/CSU came first" in headline(on(LATER, "germany"))
