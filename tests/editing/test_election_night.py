"""New lists, new names, the upper house, tallies and oaths. All news here is invented."""

import io
import sys
from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.editing.add import Proposal, propose_event
from formateur.editing.typed_events import NewGovernment, TypedEvent, UpperHouseResult
from formateur.report.document.sections import Tag
from formateur.report.listings.stale import passed_dates
from formateur.report.listings.todo import todo_of
from formateur.web.server.forms.event_forms import AnyForm, form_for_date

pytestmark = pytest.mark.past_record

Captured = pytest.CaptureFixture[str]
URL = "https://example.org/report"
RESULT = "Election: FPÖ 70, ÖVP 45, SPÖ 40, Dawn 28"  # the cabinet was of ÖVP, SPÖ and NEOS
DAY = "2025-12-14"


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    monkeypatch.chdir(tmp_path)


def propose(place: str, day: str, event: str | TypedEvent, **options: object) -> Proposal:
    when = date.fromisoformat(day)
    return propose_event(place, when, event, {"url": URL}, today=date.max, **options)


def add(place: str, day: str, event: str | TypedEvent, **options: object) -> fm.Situation:
    propose(place, day, event, **options).write()
    return fm.load(place).on(day)


def austrian(party: str) -> object:
    return fm.load("Austria").on("2025-11-01").parties[party]


def test_a_successor_inherits_position_colour_and_side() -> None:
    situation = add("austria", DAY, RESULT, new_lists={"Dawn": "NEOS"})
    dawn, neos = situation.parties["dawn"], austrian("neos")
    assert (dawn.left_right, dawn.colour) == (pytest.approx(neos.left_right, abs=0.01), neos.colour)
    assert (situation.side_of("dawn"), situation.side_of("neos")) == ("cabinet", None)


def test_a_list_beside_its_predecessor_gets_no_side() -> None:
    situation = add("austria", DAY, RESULT, new_lists={"Dawn": "SPÖ"})
    assert (situation.side_of("dawn"), situation.side_of("spo")) == (None, "cabinet")


@pytest.mark.parametrize(
    ("answers", "asked", "position"),
    [({}, ("Dawn",), None), ({"dawn": "unknown"}, (), None), ({"Dawn": "1.5"}, (), 1.5)],
)
def test_a_new_list_is_asked_about_until_it_is_answered(
    answers: dict[str, str], asked: tuple[str, ...], position: float | None
) -> None:
    proposal = propose("austria", DAY, RESULT, new_lists=answers)
    assert proposal.unplaced == asked
    assert proposal.situation_after.parties["dawn"].left_right == position


@pytest.mark.parametrize("answers", [{"Dawn": "11"}, {"Dawn": "Whigs"}, {"SPÖ": "3"}])
def test_an_answer_that_fits_nothing_is_refused(answers: dict[str, str]) -> None:
    with pytest.raises(fm.FormateurError, match=r"no party|no new list"):
        propose("austria", DAY, RESULT, new_lists=answers)


@pytest.mark.costly
def test_a_terminal_asks_and_a_correction_can_answer_anew(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "stdin", terminal := io.StringIO("9\ny\n"))
    terminal.isatty = lambda: True
    command = ["add", "Austria", RESULT, "--source", URL]
    assert run([*command, "--date", DAY]) == 0
    assert fm.load("Austria").on(DAY).parties["dawn"].left_right == 9
    assert run([*command, "--replaces", DAY, "--new-list", "Dawn=NEOS", "--yes"]) == 0
    assert fm.load("Austria").on(DAY).side_of("dawn") == "cabinet"


@pytest.mark.parametrize("first_answer", ["5", "2", "unknown"])
def test_a_newer_count_can_answer_about_a_new_list_again(first_answer: str) -> None:
    first = "Election: FPÖ 70, ÖVP 45, Dawn 28, Undeclared 40"
    propose("austria", DAY, first, new_lists={"Dawn": first_answer}).write()
    propose("austria", "2025-12-15", RESULT, new_lists={"Dawn": "5"}).write()
    counted = fm.load("Austria").on("2025-12-15")
    assert (counted.lower_seats_of("spo"), counted.parties["dawn"].left_right) == (40, 5)


@pytest.mark.costly
def test_a_merged_party_stands_between_its_parts_and_is_listed_after_an_election() -> None:
    merged = add("austria", "2025-12-01", "NEOS and the Greens merge into Dawn").parties["dawn"]
    places = austrian("neos").left_right, austrian("gruene").left_right
    assert merged.left_right == pytest.approx((18 * places[0] + 16 * places[1]) / 34, abs=0.01)
    assert add("austria", DAY, RESULT).parties["dawn"].left_right == merged.left_right
    assert fm.compare("Austria", table="elections", since=DAY).table("elections").rows


@pytest.mark.parametrize("sentence", ["NEOS is renamed Dawn", "Dawn is the successor of NEOS"])
@pytest.mark.costly
def test_a_renamed_party_stays_one_party_beyond_the_next_election(sentence: str) -> None:
    renamed = add("austria", "2025-12-01", sentence)
    assert (renamed.name("neos"), renamed.resolve_name("NEOS")) == ("Dawn", "neos")
    elected = add("austria", DAY, RESULT)
    assert (elected.name("neos"), elected.lower_seats_of("neos")) == ("Dawn", 28)
    assert fm.load("Austria").on("2025-11-30").name("neos") == "NEOS"


def first_form(situation: fm.Situation, today: date) -> AnyForm:
    return form_for_date(todo_of(situation.polity, today).questions[0].answers, situation)


def test_the_elected_senators_alone_settle_the_date_and_the_link_leads_to_their_form() -> None:
    today = date(2023, 7, 25)
    situation = add("spain", "2023-07-23", "PP 150, PSOE 140, Vox 60")
    assert first_form(situation, today).kind == "upper_house"
    senate = UpperHouseResult(kind="upper_house", results={"PP": 120, "PSOE": 88}, members=266)
    situation = add("spain", "2023-07-23", senate)
    assert situation.entries[-1].what.not_listed == 58
    assert list(passed_dates(situation, today)) == []


def test_no_majority_is_counted_in_a_house_that_is_known_in_part() -> None:
    whole = UpperHouseResult(kind="upper_house", results={"PD": 105, "League": 100})
    assert add("italy", "2025-12-01", whole).chamber("upper").parties
    assert not add("italy", DAY, "PD 60, League 40 in the Senate").chamber("upper").parties


@pytest.mark.parametrize(
    ("place", "sentence", "tally"),
    [
        ("france", "The government loses a vote of confidence by 364 votes to 194", (194, 364)),
        ("slovakia", "The government survives a vote of no confidence by 78 to 60", (60, 78)),
        ("slovakia", "The government loses a no-confidence vote by a vote of 76–60", (76, 60)),
    ],
)
@pytest.mark.costly
def test_a_tally_is_kept(place: str, sentence: str, tally: tuple[int, int]) -> None:
    kept = add(place, DAY, sentence).ballots[-1].tally
    assert (kept.in_favour.used, kept.against.used) == tally


def test_a_vote_settles_the_date_that_was_set_for_it() -> None:
    Path("records").mkdir()
    due = "{what: confidence vote, due: 2025-12-10}"
    scheduled = f"{{date: 2025-12-01, scheduled: {due}, unchecked: true}}"
    Path("records/slovakia.yaml").write_text(
        f"format: 2\noverlay: your-record\npolity: slovakia\nevents:\n  - {scheduled}\n"
    )
    assert "not on record" in str(fm.brief(fm.load("Slovakia").on(DAY)).lead)
    survived = add("slovakia", DAY, "The government survives a vote of no confidence")
    assert "not on record" not in str(fm.brief(survived).lead)


def test_a_tally_is_checked_and_one_with_two_readings_is_asked_about() -> None:
    with pytest.raises(fm.RecordError, match="76 needed"):
        propose("slovakia", DAY, "The government loses a vote of no confidence by 75 votes to 60")
    with pytest.raises(fm.SentenceError) as asked:
        propose("slovakia", DAY, "The government survives a vote of no confidence by 75 to 60")
    assert len(asked.value.choices) == 2


def test_a_negative_number_of_members_is_not_read_as_positive() -> None:
    with pytest.raises(fm.SentenceError):
        propose("slovakia", DAY, "-1 members leave Smer")


@pytest.mark.costly
def test_the_elected_takes_office_on_one_day_with_no_gap_before_it() -> None:
    elected = add("sweden", "2019-01-18", "Kristersson is elected prime minister")
    assert (elected.government.head, elected.state.government_since) == ("lofven", None)
    chances = {row["party"]: row["leads"] for row in fm.forecast(elected).parties.rows}
    assert chances["Moderates"] == pytest.approx(1)
    add("sweden", "2019-01-21", "Kristersson forms a government of the Moderates")
    assert fm.load("Sweden").on("2019-01-20").government.head == "lofven"
    old, new = fm.compare("Sweden", table="cabinets", sort="started").table("cabinets").rows[-2:]
    assert old["ended"] == new["started"] == "2019-01-21"


def test_a_president_elect_is_news_but_does_not_govern() -> None:
    situation = add("united-states", "2022-12-20", "Ann Example is elected president")
    assert situation.name(situation.government.head) == "Joe Biden"
    assert fm.brief(situation).headline.startswith("Ann Example was elected president")


@pytest.mark.parametrize(
    "event",
    [
        "Macron reappoints Lecornu as prime minister",
        NewGovernment(kind="government", head="Lecornu"),
    ],
)
@pytest.mark.costly
def test_a_reappointed_head_keeps_the_cabinet(event: str | TypedEvent) -> None:
    before = add("france", "2025-12-10", "Lecornu resigns").cabinet.parties
    assert len(before) > 1
    assert add("france", DAY, event).cabinet.parties == before


@pytest.mark.costly
def test_a_new_head_inherits_no_cabinet() -> None:
    successor = NewGovernment(kind="government", head="Anne Exemple")
    assert add("france", DAY, successor).cabinet.parties == ()


@pytest.mark.costly
@pytest.mark.parametrize("period", ["14 days", "two weeks"])
@pytest.mark.parametrize(
    "words", ["The president extends Gantz's mandate", "Gantz's mandate is extended"]
)
def test_a_mandate_is_extended_by_days_and_its_new_end_is_missed_in_turn(
    words: str, period: str
) -> None:
    add("israel", "2020-04-13", f"{words} by {period}")
    later = fm.load("Israel").on("2020-04-30")
    assert later.entries[-1].what.until == date(2020, 4, 27)
    assert Tag.UNREPORTED in [sentence.tag for sentence in fm.brief(later).lead]


def test_a_table_and_a_form_doubt_a_name_as_a_sentence_does(capsys: Captured) -> None:
    Path("heads.csv").write_text("country,head\nAustria,Christan Stocker\n")
    assert run(["update", "--from", "heads.csv", "--yes"]) == 1
    assert "not for Christian Stocker" in capsys.readouterr().err
    form = NewGovernment(kind="government", head="Christan Stocker")
    assert "not for Christian Stocker" in propose("austria", DAY, form).objections[0]


@pytest.mark.parametrize(
    ("rows", "doubt"),
    [
        (["A,1.5,40,30,20"], "which holds 57 of 183 seats"),
        (["A,30,25,25,15", "A/TV,30,25,25,15"], "A/TV of"),
        (["A,30,25,25,15", "B,31,24,25,15"], None),
    ],
)
def test_a_lone_or_repeated_poll_is_doubted(
    rows: list[str], doubt: str | None, capsys: Captured
) -> None:
    lines = ["date,pollster,FPÖ,ÖVP,SPÖ,NEOS", *(f"{DAY},{row}" for row in rows)]
    Path("polls.csv").write_text("\n".join(lines), encoding="utf-8")
    run(["update", "Austria", "--from", "polls.csv", "--yes"])
    doubts = [line for line in capsys.readouterr().err.splitlines() if line.startswith("doubted")]
    assert [doubt in line for line in doubts] == [True] * bool(doubt)


@pytest.mark.costly
def test_a_new_list_in_a_correction_of_the_library_succeeds_its_party() -> None:
    result = "Election: FPÖ 57, Dawn 51, SPÖ 41, NEOS 18, Greens 16"
    command = ["add", "Austria", result, "--source", URL, "--replaces", "2024-09-29-election"]
    assert run([*command, "--new-list", "Dawn=ÖVP", "--yes", "--anyway"]) == 0
    assert fm.load("Austria").on("2024-09-30").side_of("dawn") == "cabinet"


@pytest.mark.costly
@pytest.mark.parametrize(
    "seats", ["Dawn 300, Dusk 100", "Forza Italia 300, Five Star Movement 100"]
)
def test_a_winner_without_seats_in_the_house_that_is_counted_has_no_row_there(seats: str) -> None:
    senate = UpperHouseResult(kind="upper_house", results={"PD": 105, "League": 100})
    add("italy", "2025-12-01", senate)
    situation = add("italy", DAY, f"Election: {seats}")
    assert [option.supporters for option in fm.assess(situation).options] == []
    assert fm.coalitions(situation).headline
