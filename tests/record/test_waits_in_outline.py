"""A wait under an outline, with its deal: variations of the contributors' example."""

import re
from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.errors import RecordError
from formateur.storage.polity_checks import polity_problems

PAGE = Path(__file__).parents[2] / "docs" / "contributing" / "add-a-polity.md"
FILES = dict(re.findall(r"(?s)file: arcadia/(\S+) -->\n```yaml\n(.*?)```", PAGE.read_text("utf-8")))
LAST_SOURCES = "sources:\n  gazette"


def write(tmp_path: Path, changes: dict[str, str] | None = None) -> Path:
    folder, texts = tmp_path / "arcadia", dict(FILES)
    folder.mkdir()
    for old, new in (changes or {}).items():
        (name,) = [name for name, text in texts.items() if old in text]
        texts[name] = texts[name].replace(old, new)
    for name, text in texts.items():
        (folder / name).write_text(text, encoding="utf-8")
    return folder


def with_history(*events: str) -> dict[str, str]:
    lines = "".join(f"  - {{{event}, sources: [gazette]}}\n" for event in events)
    return {LAST_SOURCES: lines + LAST_SOURCES}


def deal_sentences(report: fm.Report) -> list[str]:
    return [item.key for item in report.sentences if item.key.startswith("deal-")]


def test_an_explorer_is_no_candidate_and_the_vote_is_due_from_the_oath(tmp_path: Path) -> None:
    arcadia = fm.load(write(tmp_path))
    days = ("03-10", "04-20", "04-27", "05-24", "06-02", "06-06")
    stages = [arcadia.on(f"2018-{day}").stage for day in days]
    assert stages == ["nomination", "nomination", "nomination", "oath", "vote", None]
    assert fm.assess(arcadia.on("2018-04-20")).candidate is None
    assert not arcadia.on("2018-05-24").deadlines
    assert [item.due for item in arcadia.on("2018-06-02").deadlines] == [date(2018, 6, 11)]


def test_three_mistakes_are_reported_at_once_each_at_its_line(tmp_path: Path) -> None:
    mistakes = {
        "size: 12": "size: 11",
        "energy: greens": "energy: blues",
        "exploration, whom: slate}": "scout, whom: slate}",
    }
    found = [str(problem) for problem in polity_problems(write(tmp_path, mistakes))]
    for pattern in (
        r"history.yaml:10:.*cabinet has 11; correct",
        r"history.yaml:12:.*blues is not in this cabinet \(reds, greens\); add",
        r"2018.yaml:16:.*'scout'.*exploration",
    ):
        assert any(re.search(pattern, problem) for problem in found), found


def test_posts_may_fill_the_cabinet_exactly(tmp_path: Path) -> None:
    assert polity_problems(write(tmp_path)) == []


def test_new_rules_apply_from_their_day_and_not_from_the_next_election(tmp_path: Path) -> None:
    former = "former: [{outline: arcadia, until: 2017-06-30, way: appointment}]"
    changes = {"since: 1992-01-01": f"{former}\nsince: 2017-07-01"}
    changes["  - {date: 2018-03-04"] = (
        "  - {date: 2015-01-01, government: {head: amber}, unchecked: true}\n  - {date: 2018-03-04"
    )
    arcadia = fm.load(write(tmp_path, changes))
    assert "vote" not in arcadia.on("2017-06-30").procedure.steps
    assert "vote" in arcadia.on("2017-07-01").procedure.steps


def test_outlines_may_not_share_a_day(tmp_path: Path) -> None:
    former = "former: [{outline: arcadia, until: 1992-01-01}]\nnamed_by"
    with pytest.raises(RecordError, match="two outlines overlap"):
        fm.load(write(tmp_path, {"named_by": former}))


def test_the_seats_of_a_wait_do_not_outlast_it_where_only_leaders_are_known(tmp_path: Path) -> None:
    arcadia = fm.load(write(tmp_path, {"code: ARC": "code: ARC\nleaders_only_until: 2018-12-01"}))
    assert arcadia.on("2018-06-06").composition().parties["reds"] == 45
    for day in map(arcadia.on, ("2018-06-07", "2018-12-02")):
        assert (day.composition().parties, day.cabinet.parties) == ({}, ())
        assert day.government.head == "amber"


@pytest.mark.parametrize(
    ("government", "still_bound"),
    [
        ("cabinet: [reds, blues]", ["greens"]),
        ("cabinet: [reds, blues, greens]", []),
        ("cabinet: [reds, greens], status: caretaker", ["blues", "greens"]),
    ],
)
def test_opposition_ends_for_whoever_enters_a_cabinet(
    tmp_path: Path, government: str, still_bound: list[str]
) -> None:
    history = with_history(
        "date: 2018-07-01, commits: {id: blues, by: [blues], opposition: against}",
        "date: 2018-07-01, commits: {id: greens, by: [greens], opposition: free}",
        f"date: 2018-08-01, government: {{head: amber, {government}}}",
    )
    pledges = fm.load(write(tmp_path, history)).on("2018-08-01").commitments
    assert list(pledges) == still_bound


def test_a_deal_is_told_on_its_day_and_when_its_government_begins(tmp_path: Path) -> None:
    arcadia = fm.load(write(tmp_path))
    days = ("05-17", "05-18", "05-19", "06-01")
    told = [deal_sentences(fm.brief(arcadia.on(f"2018-{day}"))) for day in days]
    terms = ["deal-terms"] * 2
    assert told == [[], terms, [], terms + ["deal-portfolios"] * 2]
    tables = fm.tables(arcadia.formation("arcadia-2018"))
    assert [row["who"] for row in tables["terms"].rows] == [["greens"], []]
    shares = [(row["posts"], row["ministries"]) for row in tables["portfolios"].rows]
    assert shares == [(8, ["finance"]), (4, ["energy"])]


def test_a_later_cabinet_does_not_inherit_the_portfolios(tmp_path: Path) -> None:
    history = with_history("date: 2018-08-01, government: {head: amber, cabinet: [reds, blues]}")
    arcadia = fm.load(write(tmp_path, history))
    assert deal_sentences(fm.brief(arcadia.on("2018-07-31"), full=True))
    assert not deal_sentences(fm.brief(arcadia.on("2018-08-01"), full=True))


def test_posts_are_forecast_only_during_talks_and_without_hindsight(tmp_path: Path) -> None:
    arcadia = fm.load(write(tmp_path))
    rows = fm.forecast(arcadia.on("2018-05-03")).posts.rows
    assert [(row["id"], row["posts"], row["size"]) for row in rows] == [
        ("reds", 14, 20),
        ("greens", 6, 20),
    ]
    for day in ("2018-05-01", "2018-06-06"):
        assert not deal_sentences(fm.forecast(arcadia.on(day)))


def test_soundings_get_no_posts(tmp_path: Path) -> None:
    arcadia = fm.load(write(tmp_path, {"stage: formal": "stage: exploratory"}))
    assert not deal_sentences(fm.forecast(arcadia.on("2018-05-03")))


def test_a_sentence_in_the_history_is_called_one(tmp_path: Path) -> None:
    with pytest.raises(RecordError, match=r"history\.yaml:14:.*is a sentence"):
        polity_problems(write(tmp_path, with_history("2018-07-01: Ada Amber resigns.")))


def test_an_oath_that_names_nobody_is_the_nominees(tmp_path: Path) -> None:
    changes = {"step: oath, whom: amber": "step: oath", "2018-06-01, act": "2018-05-30, act"}
    assert fm.load(write(tmp_path, changes)).on("2018-05-30").government.head == "amber"


def test_a_wait_before_its_outline_is_told_so(tmp_path: Path) -> None:
    with pytest.raises(RecordError, match=r"2018\.yaml:4:.*no outline.* 2018-03-04"):
        fm.load(write(tmp_path, {"since: 1992-01-01": "since: 2018-03-05"}))


def test_a_followed_wait_needs_the_seats_of_an_upper_house_that_votes(tmp_path: Path) -> None:
    senate = (
        "chambers: {upper: {name: Senate, members: 9}}\n"
        "motions: {censure: {kind: censure, chamber: upper, passed: fallen, open: always,"
        " cite: art. 45, needs: {in_favour: more than 1/2 of cast}}}\nnamed_by"
    )
    (problem,) = polity_problems(write(tmp_path, {"named_by": senate}))
    assert re.search(r"2018\.yaml.*no party has a seat in upper", str(problem))
