"""``formateur update`` for polls: from the two services, and from tables. All figures are invented."""

import json
from datetime import date, timedelta
from io import StringIO
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.formatting import format_date
from formateur.importers.polls.poll_fetching import polled_polities
from formateur.importers.polls.poll_reader import open_file, parse_polls, read_polls
from formateur.importers.polls.poll_table import PollChoices
from formateur.polling.list_names import ListNames
from formateur.polling.typed_poll import parse_poll
from formateur.questions.arguments import today
from formateur.record.catalog.library import library_polities, user_folder
from formateur.record.model.polls import Poll
from formateur.storage.poll_files import (
    DAWUM_CREDIT,
    SWEDISH_POLLS_CREDIT,
    WIKIPEDIA_CREDIT,
    user_polls,
)
from helpers.samples import sampled
from helpers.services import Answer, Service, article, revision

pytestmark = pytest.mark.usefixtures("parser_in_process")

Captured = pytest.CaptureFixture[str]
SWEDISH = """PublYearMonth,Company,M,L,C,KD,S,V,MP,SD,FI,Uncertain,n,PublDate,collectPeriodFrom,collectPeriodTo,approxPeriod,house
2020-maj,A,21,3,7,6,30,9,4,18,1,NA,900,2020-05-20,2020-05-10,2020-05-19,FALSE,Alpha
2020-maj,A,20,3,7,6,30,9,4,18,1,NA,900,2020-05-20,2020-05-01,2020-05-09,FALSE,Alpha
2002-okt,A,22,3,7,6,30,9,4,NA,NA,NA,NA,2002-09-01,2002-09-26,2002-09-26,FALSE,Alpha
1998-sep,A,23,3,7,6,30,9,4,NA,NA,NA,NA,1998-09-19,1999-09-07,1999-09-17,FALSE,Alpha
1996-K3,A,24,3,7,6,30,9,4,NA,NA,NA,NA,NA,NA,NA,FALSE,Alpha
1992-feb,A,25,3,7,6,30,9,NA,NA,NA,9,NA,NA,NA,NA,FALSE,Alpha
"""


@pytest.fixture(autouse=True)
def _own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "own"))
    monkeypatch.chdir(tmp_path)


def survey(
    parliament: int, results: dict[int, object], day: date | None = None
) -> dict[str, object]:
    return {
        "Date": str(day or today()),
        "Surveyed_Persons": "1200",
        "Parliament_ID": str(parliament),
        "Institute_ID": "18",
        "Results": results,
    }


def dawum(*surveys: dict[str, object]) -> Answer:
    institutes = {"18": {"Name": "UniversitÃ¤t\x1b Musterstadt"}}
    return Answer(json.dumps({"Institutes": institutes, "Surveys": dict(enumerate(surveys))}))


def update(service: Service, *arguments: str, source: str = "dawum") -> int:
    return run(["update", *arguments, "--from", source, "--service", service.address])


def table(text: str, encoding: str = "utf-8") -> Path:
    Path("polls.csv").write_bytes(text.encode(encoding))
    return Path("polls.csv")


def test_polls_are_shown_kept_only_if_accepted_and_only_once(
    service: Service, capsys: Captured
) -> None:
    service.answers = [
        Answer(status=503),
        dawum(survey(0, {1: 41, 2: 33.5, 12: 2, 0: 23.5}), survey(2, {102: 50})),
    ]
    assert update(service) == 1
    output = capsys.readouterr().out
    assert "Germany: 1 new poll" in output
    assert "It would be: CDU/CSU " in output
    assert DAWUM_CREDIT in output
    assert "opendatacommons.org" in output
    assert not (user_folder() / "polls").exists()

    assert update(service, "Germany", "--yes") == 0
    expected = Poll(
        today(), "Universität Musterstadt", {"cdu_csu": 41, "spd": 33.5}, 1200, DAWUM_CREDIT
    )
    assert (user_polls("germany"), user_polls("bavaria")) == ([expected], [])
    assert DAWUM_CREDIT in (user_folder() / "polls" / "LICENSE.txt").read_text("utf-8")
    capsys.readouterr()
    assert update(service, "Germany") == 0
    compared = f"Compared the polls of Germany on {format_date(today())}."
    assert capsys.readouterr().out.splitlines()[0] == f"{compared} No poll is new."


def test_a_corrected_poll_replaces_the_first_and_others_stay(
    service: Service, capsys: Captured
) -> None:
    older = survey(7, {101: 29}, date(2024, 1, 1))
    service.answers = [dawum(older, survey(7, {101: 30})), dawum(survey(7, {101: 31}))]
    assert update(service, "--yes") == update(service, "--yes") == 0
    assert "1 in place of" in capsys.readouterr().out
    assert [poll.shares for poll in user_polls("hesse")] == [{"cdu": 29}, {"cdu": 31}]


def test_unusable_rows_of_a_service_are_counted(service: Service, capsys: Captured) -> None:
    rows = [
        survey(17, {1: 30}),
        survey(17, {1: 31}),
        survey(0, {1: 60, 2: 43}),
        survey(0, {1: "many"}),
    ]
    service.answers = [
        dawum(*rows, survey(0, {1: 30}, today() + timedelta(1)), survey(2, {102: 50}))
    ]
    assert update(service, "--yes") == 0
    errors = capsys.readouterr().err
    assert errors.count("skipped for Germany: 1 poll") == 3
    assert "skipped: 2 polls" in errors
    assert (user_polls("germany"), user_polls("bavaria")[0].shares) == ([], {"csu": 50})
    assert update(service, "Sweden") == 0
    assert "no polls for Sweden" in capsys.readouterr().err


@pytest.mark.parametrize(
    "body", ["", "<html>", "{", '{"Surveys": 3}', '{"Surveys": {}}', "date,pollster\n"]
)
def test_an_unexpected_response_changes_nothing(
    body: str, service: Service, capsys: Captured
) -> None:
    service.answers = [Answer(body)]
    assert update(service, "--yes") != 0
    assert "nothing is changed" in capsys.readouterr().err


def test_swedish_polls_are_never_dated_too_early(service: Service, capsys: Captured) -> None:
    service.answers = [Answer(SWEDISH)]
    assert update(service, "--yes", source="SwedishPolls") == 0
    output = capsys.readouterr()
    assert SWEDISH_POLLS_CREDIT in output.out
    assert output.err.count("skipped for Sweden: 1 poll") == 2
    polls = user_polls("sweden")
    assert {str(poll.published): poll.shares["m"] for poll in polls} == {
        "1992-02-29": 25,
        "1996-09-30": 24,
        "1998-09-19": 23,
        "2020-05-20": 21,
    }
    assert "mp" not in polls[0].shares


@pytest.mark.parametrize("text", [SWEDISH, dawum(survey(0, {1: 30})).body], ids=["csv", "json"])
def test_a_downloaded_copy_is_recognised_by_its_content(text: str) -> None:
    assert run(["update", "--from", str(table(text)), "--yes"]) == 0
    assert (user_polls("sweden") + user_polls("germany"))[0].credit


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "cp1252"])
def test_a_table_with_german_dates_and_decimal_commas_is_read(encoding: str) -> None:
    text = "Date;Institute;N;CDU;CSU;Grüne;Social Democrats;FDP;Sonstige\r\n1.2.2025;Alpha;1.002;24,1 %;6,2%;32;25.5;–;9\r\n"
    assert run(["update", "Germany", "--from", str(table(text, encoding)), "--yes"]) == 0
    expected = [Poll(date(2025, 2, 1), "Alpha", {"cdu_csu": 30.3, "gruene": 32, "spd": 25.5}, 1002)]
    assert user_polls("germany") == read_polls(Path("polls.csv"), "germany")["germany"] == expected


def test_a_table_may_name_its_polities() -> None:
    path = table(
        "parliament,date,pollster,Union,S\nDE,2025-01-01,A,80,\nBavaria,2025-01-01,A,90,\nSE,2025-01-01,A,,83\n"
    )
    assert {name: polls[0].shares for name, polls in read_polls(path).items()} == {
        "germany": {"cdu_csu": 80},
        "bavaria": {"csu": 90},
        "sweden": {"s": 83},
    }
    assert [*read_polls(path, "bavaria")] == ["bavaria"]


@pytest.mark.parametrize(
    ("places", "text", "remedy"),
    [
        ([], "date,pollster,SPD\n2025-01-01,A,20\n", "name one place"),
        (["Hesse", "Berlin"], "date,pollster,SPD\n2025-01-01,A,20\n", "name one place"),
        (["Hesse"], "date,SPD\n2025-01-01,20\n", "found: date, SPD. Add --column"),
        (["Hesse"], "date,pollster,SPD,spd\n2025-01-01,A,20,21\n", "stands twice"),
        (["Hesse"], "date,pollster,CDU,Union\n2025-01-01,A,20,21\n", "stands twice"),
        (["Hesse"], "date,pollster,others\n2025-01-01,A,20\n", "name all that may win seats"),
        (["Hesse"], "date,pollster,Greenes\n2025-01-01,A,80\n", "did you mean Greens"),
        ([], '{"Surveys": {"1"', "polls are read from CSV"),
        (["Hesse"], 'date,pollster,SPD\n2025-01-01,"A,80\n2025-01-02,B,80\n', "mark in line 2"),
    ],
)
def test_a_wrong_file_gets_a_remedy(
    places: list[str], text: str, remedy: str, capsys: Captured
) -> None:
    assert run(["update", *places, "--from", str(table(text)), "--yes"]) != 0
    assert remedy in capsys.readouterr().err
    assert not (user_folder() / "polls").exists()


def test_each_bad_row_is_skipped_with_its_line_and_the_others_are_kept() -> None:
    rows = [
        "date,pollster,CDU,SPD,Tiny",
        "2025-01-01,A,60,42,",
        "2025-01-02,A,60,42.1,",
        "2025-01-03,A,80,-2,",
        "2025-02-30,A,50,30,",
        "2025-06-02,A,50,30,",
        "2025-06-01,A,50,30,3",
        "2025-01-01,a,50,30,",
        "2025-01-04,,50,30,",
        "2025-01-05,A,30,20,",
        "2025-01-06,A,50,9,5,",
        "1004-01-06,A,50,30,",
        "2025-01-07,A,50,30,9",
        "2025-01-08,A,50,30",
    ]
    (sheet,) = open_file(table("\n".join(rows)))
    imported = parse_polls(sheet, "polls.csv", "hesse", date(2025, 6, 1), PollChoices())
    assert sorted(row.line for row in imported.skipped) == [3, 4, 5, 6, *range(8, 15)]
    assert [poll.shares["cdu"] for poll in imported.polls["hesse"]] == [60, 50]
    assert "counted as others: Tiny" in imported.notes[-1]


def keep(place: str, text: str, *options: str) -> int:
    return run(["update", place, "--from", str(table(text)), "--yes", *options])


def test_a_large_new_party_is_created_only_if_confirmed_and_wins_seats(capsys: Captured) -> None:
    text = "date,pollster,Isamaa,Kesk,SDE,Koit\n2024-05-01,A,35,30,25,10\n"
    assert keep("Estonia", text) == 1
    error = capsys.readouterr().err
    assert ("'Koit'" in error, "others" in error, len(error.splitlines())) == (True, False, 2)
    assert not [*user_folder().rglob("estonia.*")]
    assert keep("Estonia", text, "--party", "Koit=new") == 0
    report = fm.forecast(fm.load("Estonia").on("2024-05-02"))
    assert (report.votes.rows[-1]["id"], report.votes.rows[-1]["seats_low"] > 0) == ("koit", True)
    assert "Koit has no left-right position" in " ".join(map(str, report.sentences))
    assert keep("Estonia", text.replace("05-01", "05-08")) == 0


def test_columns_and_an_alliance_with_its_threshold_are_remembered() -> None:
    text = "kiedy,kto,KO,PiS,Blok\n2024-05-01,A,48,45,7\n"
    names = "--column", "kiedy=date", "--column", "kto=pollster", "--party", "Blok=PSL+Razem@5"
    assert keep("Poland", text, *names) == keep("Poland", text.replace("05-01", "05-08")) == 0
    assert [poll.shares["psl+razem@5"] for poll in user_polls("poland")] == [7, 7]
    assert fm.forecast(fm.load("Poland").on("2024-05-09")).votes.rows[-1]["threshold"] == 5


def test_a_poll_far_from_its_neighbours_is_kept_only_on_insisting(capsys: Captured) -> None:
    text = "date,pollster,CDU,SPD\n2024-05-01,A,60,30\n2024-05-02,B,30,60\n2024-05-03,C,61,31\n"
    assert keep("Hesse", text) == 0
    assert "doubted: B of 2 May 2024" in capsys.readouterr().err
    assert [poll.pollster for poll in user_polls("hesse")] == ["A", "C"]
    assert (keep("Hesse", text), keep("Hesse", text, "--anyway")) == (1, 0)
    assert len(user_polls("hesse")) == 3


@pytest.mark.costly
def test_a_countrys_own_article_is_found_read_as_last_trusted_and_credited(
    service: Service, capsys: Captured
) -> None:
    def edit(user: str, share: int) -> dict[str, object]:
        text = f"{{|\n!Firm!!Date!!Isamaa!!Kesk!!SDE\n|-\n|A||1 May 2024||{share}||30||20\n|}}"
        slots = {"main": {"content": text}}
        return {"revid": share, "timestamp": "2024-05-02", "user": user, "slots": slots}

    title = "Opinion polling for the next Estonian parliamentary election"
    service.answers = [article(title, edit("~2024-1", 49), edit("Ed", 45))]
    assert update(service, "Estonia", "--yes", source="polls") == 0
    assert "oldid=45" in capsys.readouterr().err
    (poll,) = user_polls("estonia")
    assert (poll.shares["isamaa"], poll.credit) == (45, WIKIPEDIA_CREDIT)


@pytest.mark.costly
def test_polls_that_no_registered_editor_has_seen_need_anyway(service: Service) -> None:
    text = "{|\n!Firm!!Date!!Isamaa!!Kesk!!SDE\n|-\n|A||1 May 2024||45||30||20\n|}"
    title = "Opinion polling for the next Estonian parliamentary election"
    service.answers = [article(title, revision(text, "~2024-1"))]
    assert update(service, "Estonia", "--yes", source="polls") == 1
    assert not user_polls("estonia")
    assert update(service, "Estonia", "--yes", "--anyway", source="polls") == 0
    assert len(user_polls("estonia")) == 1


@pytest.mark.costly
def test_each_seated_party_is_known_by_its_full_name_as_a_heading() -> None:
    unknown = []
    for polity_id in polled_polities(library_polities()):
        polity = fm.load(polity_id)
        situation = polity.on(polity.ends)
        names = ListNames(situation)
        for key, party in situation.parties.items():
            if situation.lower_seats_of(key) and not names.find(party.name):
                unknown.append(party.name)
    assert unknown == []


def test_a_place_without_a_source_of_polls_is_told_what_to_give(capsys: Captured) -> None:
    assert run(["update", "Iraq", "--from", "polls"]) == 2
    assert "a CSV file" in capsys.readouterr().err


@pytest.mark.parametrize(("share", "kept"), [(5, ["B", "A"]), (6, ["B", "A"]), (7, ["B"])])
@pytest.mark.costly
def test_an_unknown_party_does_not_stop_an_unattended_run(
    share: int, kept: list[str], service: Service, capsys: Captured
) -> None:
    rows = f"|A||8 May 2024||40||30||20||{share}\n|-\n|B||1 May 2024||42||31||22||2"
    text = f"{{|\n!Firm!!Date!!Isamaa!!Kesk!!SDE!!Dawn\n|-\n{rows}\n|}}"
    title = "Opinion polling for the next Estonian parliamentary election"
    service.answers = [article(title, revision(text))]
    assert update(service, "Estonia", "--yes", source="polls") == 0
    assert [poll.pollster for poll in user_polls("estonia")] == kept
    assert "Dawn" in capsys.readouterr().out.partition("In doubt:")[2]


@pytest.mark.parametrize(
    ("place", "name", "party"),
    [
        ("denmark", "C", "k"),
        ("denmark", "K", "krf"),
        ("spain", "Bloque Nacionalista Galego–Nós", "bng"),
        ("spain", "Republican Left of Catalonia–Sovereigntists", "erc"),
        ("spain", "PP–Dawn", None),
        ("greece", "S\N{GREEK CAPITAL LETTER UPSILON}RIZA", "syriza"),
    ],
)
def test_a_pollsters_name_for_a_list(place: str, name: str, party: str | None) -> None:
    assert ListNames(fm.load(place).on("2021-07-04")).find(name) == party


@pytest.mark.parametrize("place", sampled(library_polities(), quick=["greece"]))
def test_a_stray_greek_letter_or_a_suffix_hides_no_seated_party(place: str) -> None:
    situation = fm.load(place).on()
    names, greek = ListNames(situation), str.maketrans("AEPT", "\u0391\u0395\u03a1\u03a4")
    for party in map(situation.parties.get, situation.composition().parties):
        if party.name.isascii() and len(party.name.split()) > 2 and not party.independents:
            found = names.find(party.name)
            assert names.find(party.name.translate(greek)) == found
            assert names.find(f"{party.name}–Zzyzx") == found


def test_a_poll_that_is_published_before_its_interviews_is_skipped() -> None:
    header = "published,fieldwork end,pollster,S,M,SD,Others / None\n"
    rows = "2019-12-21,2020-12-19,A,40,25,25,10\n2020-12-21,2020-12-19,B,40,25,25,10\n"
    assert run(["update", "Sweden", "--from", str(table(header + rows)), "--yes", "--anyway"]) == 0
    assert [poll.pollster for poll in user_polls("sweden")] == ["B"]


def test_a_list_that_counts_for_its_first_party_is_named(capsys: Captured) -> None:
    name = "Bloque Nacionalista Galego–Dawn"
    note = f"{name!r} is counted as Bloque Nacionalista Galego alone."
    polls = table(f"date,pollster,PP,PSOE,Vox,{name}\n2024-05-01,A,42,38,19,1\n")
    assert run(["update", "Spain", "--from", str(polls), "--yes", "--anyway"]) == 0
    assert note in " ".join("".join(capsys.readouterr()).split())
    typed = parse_poll(f"PP 42%, PSOE 38%, Vox 19%, {name} 1%", fm.load("Spain").on("2024-05-01"))
    assert note in typed.notes


@pytest.mark.parametrize(("heading", "code"), [("answer", 0), ("who", 1)])
def test_a_row_for_each_party_is_one_poll_or_gets_a_hint(
    heading: str, code: int, capsys: Captured
) -> None:
    rows = [f"2020-01-05,Alpha,{cells}" for cells in ("CDU/CSU,40", "SPD,30", "AfD,25")]
    table("\n".join([f"date,pollster,{heading},pct", *rows]))
    assert run(["update", "Germany", "--from", "polls.csv", "--yes"]) == code
    assert len(user_polls("germany")) == 1 or '--column "HEADING=party"' in capsys.readouterr().err


@pytest.mark.costly
def test_a_terminal_is_asked_about_an_articles_unknown_party(
    service: Service, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = "{|\n!Firm!!Date!!Isamaa!!Kesk!!SDE!!Dawn\n|-\n|A||8 May 2024||40||30||20||9\n|}"
    title = "Opinion polling for the next Estonian parliamentary election"
    service.answers = [article(title, revision(text))]
    monkeypatch.setenv("FORMATEUR_CONTACT", "desk@example.org")
    monkeypatch.setattr("sys.stdin", StringIO("Nobody\nnew\ny\n"))
    monkeypatch.setattr("sys.stdin.isatty", lambda: True)
    assert update(service, "Estonia", source="polls") == 0
    assert user_polls("estonia")[0].shares["dawn"] == 9
