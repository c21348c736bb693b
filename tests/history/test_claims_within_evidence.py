"""Days on which an answer once claimed more than the record knows."""

from pathlib import Path

import pytest

import formateur as fm
from helpers.command_line import printed
from helpers.small import ALLIES_VETO, load_text


@pytest.mark.parametrize(
    ("command", "told", "untold"),
    [
        ("brief Turkey 2019-03-01", "Turkey's president", "president since 9 July 2018"),
        ("brief Syria 2025-06-01", "Syria's president", "president since 29 March"),
        ("brief Pakistan 2024-02-21", "now seated", "a minority"),  # 70 seats were unfilled
        ("brief Pakistan 2022-04-10", "removed from office", "Khan stays on"),
        ("brief Pakistan 2002-10-14", "smaller parties 51", "members of no party"),
        ("brief 'South Africa' 2024-06-09", "Exploratory talks between", "A government of"),
        ("timeline 'South Africa' --since 2024-06-01", "proposed exploratory", "DA proposed a gov"),
        ("coalitions 'South Africa' 2024-06-09", "proposed exploratory", "DA proposed a gov"),
        ("brief Thailand 2023-07-19", "barred Pita", "what its rules mean"),
        ("brief Thailand 2023-07-23", "barred Pita", "what its rules mean"),
        ("brief Thailand 2023-08-10", "374 of the 748", "374 of the 750"),
        ("why Thailand 2019-05-10", "both chambers", "That vote"),
        ("why Catalonia 2018-03-10", "reported for Ciudadanos, the PSC", "Ciudadanos, Junts"),
        ("brief Spain 2016-05-10", "until a new government is formed", "until then"),
        ("brief Norway 2021-10-10", "has a deal", "bid"),
        ("brief Bulgaria 2021-04-28", "ended in failure", "asked Antoaneta"),
        ("brief Israel 2019-11-09", "Gantz", "forecast"),  # whose favourite lacks his party
        ("brief Czechia 2018-06-01", "ČSSD", "forecast"),
        ("brief Italy 2012-06-01", "Italy's prime minister", "interim"),
        ("brief Netherlands 2025-10-28", "on 29 October", "is heading for"),
        ("brief Thuringia 2020-02-04", ". Ramelow plans", "Bodo Ramelow plans"),
        ("why Britain 2022-10-21", "2022 Liz Truss announced", "2022 On the seats"),
        ("why Britain 2022-10-21", "On the seats of July 2022, Truss", "] Truss's government"),
        ("why Ireland 2024-12-12", "majority of the votes cast", "the chair"),  # not yet elected
        ("why Spain 2023-07-20", "176 of 350 votes at the first ballot", "350 votes."),
        (
            "coalitions Israel 2019-05-29 --format md",
            ", unless the conscription bill",
            "relying on UTJ.",
        ),
        ("brief Sweden 2018-11-06", "at least 100 lawmakers against", "with 100"),
        (
            "brief Iraq 2022-01-13 --if 'The Sadrists, State of Law, the PUK and Fatah back Zebari'",
            "at a later ballot",
            "president if",
        ),
        (
            "coalitions Thailand 2023-08-15 --limit 12 --format md",
            "senators (137 of",
            ", senators |",
        ),
        ("brief Sweden 2018-09-24", "205 lawmakers are against", "no pledges"),
        ("why Germany 2024-11-07", "Lindner", "no reason"),
        (
            "timeline Germany --since 2024-12-10 --date 2024-12-31",
            "early election",
            "whether to dissolve",
        ),
    ],
)
def test_an_answer_keeps_to_its_evidence(command: str, told: str, untold: str) -> None:
    text = " ".join(printed(command).split())
    assert told in text
    assert untold not in text


def test_silence_is_not_told_as_no_lawmakers_against() -> None:
    eve = fm.load("Sweden").on("2018-09-24")
    refusals = [name for name in eve.commitments if name.endswith("refuses-lofven")]
    headline = fm.brief(fm.assume(eve, without=refusals).after).headline
    assert "no pledges against on record" in headline


@pytest.mark.parametrize("is_marked", [True, False])
def test_a_headline_on_an_unchecked_event_is_marked(*, is_marked: bool) -> None:
    path, day = ALLIES_VETO
    pledge = "    commits: {id: reds-backs-amber,"
    doubted = f"    unchecked: {str(is_marked).lower()}\n{pledge}"
    formation = load_text(Path(path).read_text("utf-8").replace(pledge, doubted))
    assert ("(unverified)" in str(fm.brief(formation.on(day)).headline)) == is_marked


def test_a_candidate_without_partners_is_told_with_the_proposal_and_the_refusal() -> None:
    _, proposal, refusal, _ = fm.brief("Germany", date="2025-02-24").lead
    assert "328 of 630" in proposal.text
    assert "rule out governing with the AfD (only reported for the SPD" in refusal.text
    with_partners = fm.brief("Norway", date="2021-10-08").lead
    assert "talks-vetoes" not in [sentence.key for sentence in with_partners]


@pytest.mark.parametrize(
    ("place", "day", "months"),
    [
        ("Belgium", "2019-11-21", None),  # 179 days
        ("Belgium", "2019-11-22", "six"),
        ("Belgium", "2020-08-22", "15"),  # beside an emergency cabinet
        ("Belgium", "2020-10-20", None),
        ("Lebanon", "2021-07-20", "11"),  # after a resignation
        ("Spain", "2019-11-01", None),  # parliament is dissolved
    ],
)
def test_why_says_how_long_a_long_formation_has_lasted(
    place: str, day: str, months: str | None
) -> None:
    told = [item.text for item in fm.why(place, date=day).lead if item.key == "why-long-formation"]
    assert [f"{months} months" in text for text in told] == ([True] if months else [])
