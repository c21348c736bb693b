"""Slow counts, coups, splits, and what ``check`` says of a history that would mislead."""

from collections.abc import Callable
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.history.succession import parties_by_id
from formateur.storage.polity_checks import polity_problems

Write = Callable[..., Path]
POLITY = """\
format: 2
polity: arcadia
name: Arcadia
code: ARC
as_of: 2020-12-31
head_of_government: {title: Prime Minister, former_titles: [{title: Premier, until: 2019-12-31}]}
parties:
  reds: {name: Reds}
  blues: {name: Blues}
  greens: {name: Greens}
  pinks: {name: Pinks}
  rebels: {name: Reds (Left)}
people:
  amber: {name: Ada Amber, party: reds}
  slate: {name: Sam Slate}
"""
OUTLINE = """\
format: 2
outline: arcadia
since: 1992-01-01
named_by: president
way: appointment
censure: more than 1/2 of cast
cite: art. 40
"""
ELECTION = "2018-03-04, election: {members: 100, seats: {reds: 45, blues: 40, greens: 15}}"
SLOW_COUNT = ELECTION.replace("election: {", "known: 2018-03-25, election: {provisional: true, ")
CABINET = "2018-05-01, government: {head: amber, cabinet: [reds, greens]}"
COUP = "2019-01-10, tenure: {change: coup}"
DISSOLUTION = "2019-01-10, dissolves: {}"
JUNTA = "2019-01-10, government: {head: slate, status: junta}"
FIRST_LINE = 4  # of the events in the history


@pytest.fixture
def write(tmp_path: Path) -> Write:
    def write_polity(*events: str) -> Path:
        folder = tmp_path / "arcadia"
        folder.mkdir()
        lines = "".join(f"  - {{date: {event}, unchecked: true}}\n" for event in events)
        (folder / "history.yaml").write_text(
            f"format: 2\nhistory: arcadia\nevents:\n{lines}", "utf-8"
        )
        (folder / "polity.yaml").write_text(POLITY, "utf-8")
        (folder / "constitution.yaml").write_text(OUTLINE, "utf-8")
        return folder

    return write_polity


def keys(report: fm.Report) -> list[str]:
    return [sentence.key for sentence in report.lead]


@pytest.mark.parametrize(
    "end", ["milestone: results", ELECTION.replace("2018-03-04, election", "count")]
)
def test_a_result_is_unknown_then_provisional_then_final(write: Write, end: str) -> None:
    polity = fm.load(write(SLOW_COUNT, f"2018-04-02, {end}", CABINET))
    nobody = "government-no-successor"
    assert keys(fm.brief(polity.on("2018-03-24"))) == ["talks-counting", nobody]
    assert polity.on("2018-03-24", known="2018-03-25").seats_of("reds") == 45
    for day in ("2018-03-25", "2018-04-01"):
        assert keys(fm.brief(polity.on(day))) == ["talks-hung", "talks-provisional", nobody]
    assert keys(fm.brief(polity.on("2018-04-02"))) == ["talks-hung", nobody]


def test_sadr_has_his_provisional_seats_two_days_after_the_election() -> None:
    brief = fm.brief("Iraq", date="2021-10-12")
    assert "73 of 329" in brief.lead[0].text
    assert "talks-provisional" in keys(brief)


@pytest.mark.parametrize(
    "events",
    [
        (COUP, DISSOLUTION, JUNTA),
        (DISSOLUTION, COUP, JUNTA),
        (COUP, JUNTA, "2019-03-01, dissolves: {}"),
        ("2019-01-10, dissolves: {abolished: true}",),
        ("2019-01-10, dissolves: {void_election: true}",),
    ],
)
def test_an_abolished_chamber_has_no_seats_and_no_election_ahead(
    write: Write, events: tuple[str, ...]
) -> None:
    polity = fm.load(write(ELECTION, CABINET, *events))
    for day in ("2019-06-01", "2020-06-01"):  # the head's new title begins another period
        situation = polity.on(day)
        assert (situation.composition().parties, situation.state.dissolution) == ({}, None)
        assert "government-no-parliament" in keys(fm.brief(situation))


@pytest.mark.parametrize("events", [(COUP, JUNTA), (DISSOLUTION,)])
def test_a_coup_or_a_dissolution_alone_leaves_the_seats(
    write: Write, events: tuple[str, ...]
) -> None:
    assert fm.load(write(ELECTION, CABINET, *events)).on("2019-02-01").seats_of("reds") == 45


@pytest.mark.parametrize(("party", "name"), [("pinks", ""), ("dawn", ", name: Dawn")])
def test_a_splinter_can_join_the_cabinet(write: Write, party: str, name: str) -> None:
    split = f"2019-01-10, split: {{party: blues, members: 7, into: {party}{name}}}"
    folder = write(
        ELECTION, CABINET, split, f"2020-02-01, cabinet: {{parties: [{party}], do: join}}"
    )
    assert polity_problems(folder) == []
    assert fm.assess(fm.load(folder).on()).stability.cabinet == 67
    assert party in parties_by_id(fm.load(folder))


def test_a_partner_without_seats_on_record_ends_the_count(write: Write) -> None:
    polity = fm.load(write(ELECTION, CABINET, "2019-01-10, cabinet: {group: Dawn, do: leave}"))
    assert keys(fm.why(polity.on("2019-03-01"))) == ["why-uncounted-exit"]


@pytest.mark.parametrize(("vacant", "kind"), [(10, "minority"), (11, "sitting-majority")])
def test_most_of_the_filled_seats_are_no_minority(write: Write, vacant: int, kind: str) -> None:
    move = f"2020-12-01, seats: {{blues: -{vacant}, vacant: {vacant}}}"
    brief = fm.brief(fm.load(write(ELECTION, CABINET.replace(", greens", ""), move)).on())
    assert keys(brief)[0] == f"government-{kind}"
    assert "government-vacant" in keys(brief)


@pytest.mark.parametrize(
    ("day", "key"), [("2018-03-04", "talks-alliance-won"), ("2018-03-05", "talks-hung")]
)
def test_only_an_alliance_of_polling_day_wins_an_election(write: Write, day: str, key: str) -> None:
    bloc = f"{day}, bloc: {{forms: front, name: Front, members: [blues, greens]}}"
    assert key in keys(fm.brief(fm.load(write(ELECTION, bloc, CABINET)).on("2018-03-06")))


def test_a_history_takes_a_called_vote_its_loss_and_a_mandate(write: Write) -> None:
    folder = write(
        ELECTION,
        CABINET,
        "2019-01-01, confidence_vote: {sitting: 2019-01-20}",
        "2019-01-20, confidence_vote: {outcome: lost}",
        "2019-01-25, act: {role: formateur, whom: slate}",
    )
    assert polity_problems(folder) == []
    assert "news-called" in keys(fm.brief(fm.load(folder).on("2019-01-19")))
    assert fm.load(folder).on("2019-01-25").formateur == "slate"


def with_keys(text: str) -> str:
    return CABINET.replace("]}", f"], {text}}}")


@pytest.mark.parametrize(
    ("events", "warning"),
    [
        ([], "no government follows"),
        ([with_keys("title: President")], "leads as President"),
        ([with_keys("vote: {in_favour: 76}")], "60 seats, but 76"),
        ([with_keys("vote: {in_favour: 44}")], "60 seats, but 44"),
        ([with_keys("vote: {in_favour: 75}")], None),
        ([with_keys("vote: {in_favour: 100, why: a war}")], None),
        ([with_keys("support: [pinks]")], "without_seats: [pinks]"),
        ([with_keys("support: [pinks], without_seats: [pinks]")], None),
        ([CABINET, "2019-01-10, cabinet: {parties: [pinks], do: join}"], "no seats"),
        ([CABINET, "2019-01-10, cabinet: {group: the Greens, do: leave}"], "parties: [greens]"),
        ([CABINET, "2019-01-10, split: {party: reds, members: 5, into: rebels}"], "printed alike"),
    ],
)
def test_check_warns_of_what_would_mislead(
    write: Write, events: list[str], warning: str | None
) -> None:
    problems = polity_problems(write(ELECTION, *events))
    expected = [(FIRST_LINE + len(events), True)] if warning else []
    assert [(problem.line, problem.warning) for problem in problems] == expected
    assert all(warning in problem.message for problem in problems)


def test_three_mistakes_are_reported_at_once(
    write: Write, capsys: pytest.CaptureFixture[str]
) -> None:
    folder = write(
        ELECTION.replace("45", "46"),
        CABINET.replace("greens", "pinks"),
        "2019-01-10, split: {party: reds, members: 5, into: pincs}",
    )
    assert run(["check", str(folder)]) != 0
    lines = "".join(capsys.readouterr()).splitlines()
    for line, remedy in enumerate(("correct a party's", "add a split", "'pinks'"), FIRST_LINE):
        assert any(f"history.yaml:{line}:" in text and remedy in text for text in lines)


@pytest.mark.parametrize(
    ("ask", "place", "day", "told", "untold"),
    [
        (fm.brief, "India", "1996-05-28", "Deve Gowda", "confidence vote"),
        (fm.brief, "India", "1998-03-18", "264", "256"),
        (fm.brief, "India", "1999-04-15", "261 lawmakers from Congress", "set to"),
        (fm.brief, "India", "2024-06-09", "293", "resigned"),
        (fm.brief, "Brussels", "2025-11-22", "nine of the 17", "has the votes"),
        (fm.brief, "Catalonia", "2018-04-08", "Sànchez", "Turull can"),
        (fm.brief, "Kosovo", "2019-08-22", "6 October", "1 October"),
        (fm.brief, "Ukraine", "2014-11-26", "288", "more votes"),
        (fm.brief, "Ukraine", "2014-11-27", "elected Arseniy Yatsenyuk", "elected a"),
        (fm.brief, "Thailand", "2008-12-02", "dissolved for electoral fraud", "new election"),
        (fm.brief, "Iraq", "2014-05-19", "State of Law", "Alliance won"),
        (fm.why, "Sri Lanka", "2018-11-16", "Sirisena", "new election"),
    ],
)
def test_days_that_were_told_wrongly_when_first_recorded(
    ask: Callable[..., fm.Report], place: str, day: str, told: str, untold: str
) -> None:
    lead = " ".join(sentence.text for sentence in ask(place, date=day).lead)
    assert told in lead
    assert untold not in lead
