"""``formateur update`` for polls: from the two services, and from tables. All figures are invented."""

import json
from datetime import date, timedelta
from pathlib import Path

import pytest

from formateur.cli import run
from formateur.cli.options import today
from formateur.editing.importers.poll_reader import read_polls
from formateur.errors import RecordError
from formateur.record.library import user_folder
from formateur.record.polls import Poll
from formateur.storage.poll_files import DAWUM_CREDIT, SWEDISH_POLLS_CREDIT, user_polls
from services import Answer, Service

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
    assert capsys.readouterr().out == "No poll is new.\n"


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
        (["Hesse"], "date,SPD\n2025-01-01,20\n", "pollster: this column is missing"),
        (["Hesse"], "date,pollster,SPD,spd\n2025-01-01,A,20,21\n", "stands twice"),
        (["Hesse"], "date,pollster,CDU,Union\n2025-01-01,A,20,21\n", "second column"),
        (["Hesse"], "date,pollster,others\n2025-01-01,A,20\n", "give all that may win seats"),
        (["Hesse"], "date,pollster,Greenes\n2025-01-01,A,20\n", "did you mean 'greens'"),
        ([], '{"Surveys": {"1"', "download it again"),
    ],
)
def test_a_wrong_file_gets_a_remedy(
    places: list[str], text: str, remedy: str, capsys: Captured
) -> None:
    assert run(["update", *places, "--from", str(table(text)), "--yes"]) != 0
    assert remedy in capsys.readouterr().err
    assert not (user_folder() / "polls").exists()


def test_all_problems_of_a_table_come_at_once_with_their_lines() -> None:
    rows = [
        "date,pollster,n,CDU,SPD,Pirates",
        "2025-01-01,A,1000,60,42,",
        "2025-01-02,A,1000,60,42.1,",
        "2025-01-03,A,1000,30,-2,",
        "2025-02-30,A,1000,30,20,",
        "2025-06-02,A,1000,30,20,",
        "2025-06-01,A,1000,30,20,3",
        "2025-01-01,a,1000,30,20,",
        "2025-01-04,,many,30,nan,",
        "2025-01-05,A,1000,0.3,0.2,",
        "2025-01-06,A,0,30,20,",
    ]
    with pytest.raises(RecordError) as error:
        read_polls(table("\n".join(rows)), "hesse", today=date(2025, 6, 1))
    assert [(problem.line, problem.where) for problem in error.value.problems] == [
        (1, "pirates"),
        (3, "row"),
        (4, "spd"),
        (5, "date"),
        (6, "date"),
        (8, "row"),
        (9, "pollster"),
        (9, "n"),
        (9, "spd"),
        (10, "row"),
        (11, "row"),
    ]
