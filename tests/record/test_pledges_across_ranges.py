"""How long a pledge lasts, past the end of a formation's file and past an election."""

from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.storage.formats.yaml_reader import parse_yaml
from helpers.command_line import printed

RESULT = "{seats: {afd: 200, cdu: 110, csu: 30, spd: 100, gruene: 110, linke: 79, ssw: 1}}"
ELECTION = ("2029-03-25", f"election: {RESULT}")
NEXT_GOVERNMENT = ("2029-05-02", "government: {head: merz, cabinet: [cdu, csu, spd, gruene]}")


def germany_with(*events: tuple[str, str]) -> fm.Polity:
    text = "format: 2\noverlay: mine\npolity: germany\nevents:\n"
    text += "".join(f"- {{date: {day}, unchecked: true, {what}}}\n" for day, what in events)
    return fm.load("Germany", overlays=[parse_yaml(text, "mine.yaml")])


def pledge(day: str, terms: str) -> tuple[str, str]:
    return day, f"commits: {{id: mine, by: [ssw], {terms}}}"


def lasts_until(polity: fm.Polity, *days: str) -> list[bool]:
    return ["mine" in polity.on(day).commitments for day in days]


@pytest.mark.parametrize("day", ["2025-05-06", "2025-05-07"])
def test_a_toleration_lasts_whichever_day_it_is_entered_for(
    day: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    printed(f'add Germany "The Greens tolerate Merz" --date {day} --source https://a.org/r --yes')
    assert "413" in printed("brief Germany 2025-05-07 --vote censure")


@pytest.mark.parametrize("day", ["2025-05-05", "2025-05-06", "2026-03-01"])
def test_a_toleration_ends_with_its_government(day: str) -> None:
    toleration = pledge(day, "tolerates: {candidate: [merz]}")
    germany = germany_with(toleration, ("2027-02-01", "resigns: {who: merz}"))
    assert lasts_until(germany, "2027-01-31", "2027-02-01") == [True, False]


def test_a_refusal_of_a_candidate_ends_no_standing_refusal_of_their_party() -> None:
    standing = pledge("2027-01-05", "never_with: [cdu], lasts: standing")
    newer = ("2029-04-01", "commits: {id: newer, by: [ssw], refuses: {candidate: [merz]}}")
    assert lasts_until(germany_with(standing, ELECTION, newer), "2029-04-01") == [True]


@pytest.mark.parametrize(
    ("terms", "lasts"),
    [
        ("backs: {candidate: [scholz]}", False),
        ("only_with: [linke]", False),
        ("never_with: [afd], unless: it changes its leader", False),
        ("never_with: [afd]", True),
        ("refuses: {candidate: [merz]}", True),
    ],
)
def test_a_pledge_about_a_formation_ends_with_it(terms: str, *, lasts: bool) -> None:
    germany = germany_with(pledge("2025-05-05", terms))
    assert lasts_until(germany, "2025-05-06", "2025-05-07", "2026-10-01") == [True, lasts, lasts]


def test_no_pledge_of_a_formation_vanishes_without_a_lapse() -> None:
    eve, morning = map(fm.load("Germany").on, ("2025-05-06", "2025-05-07"))
    gone = eve.commitments.keys() - morning.commitments.keys()
    assert len(gone) > 3
    assert {lapse.part.id for lapse in morning.lapses} == gone


@pytest.mark.parametrize(
    ("day", "lasts", "expected"),
    [
        ("2027-01-05", "", [True, False, False]),
        ("2029-02-01", "", [True, True, True]),  # in the campaign
        ("2029-02-01", ", lasts: this parliament", [True, False, False]),
        ("2027-01-05", ", lasts: next parliament", [True, True, True]),
        ("2027-01-05", ", lasts: standing", [True, True, True]),
    ],
)
def test_an_election_keeps_only_what_was_made_for_it(day: str, lasts: str, expected: list) -> None:
    germany = germany_with(pledge(day, f"never_with: [linke]{lasts}"), ELECTION, NEXT_GOVERNMENT)
    assert lasts_until(germany, "2029-03-24", "2029-03-25", "2029-05-02") == expected


@pytest.mark.parametrize(("lasts", "expected"), [("next parliament", False), ("standing", True)])
def test_only_a_standing_pledge_outlasts_two_elections(lasts: str, *, expected: bool) -> None:
    refusal = pledge("2027-01-05", f"never_with: [linke], lasts: {lasts}")
    germany = germany_with(refusal, ELECTION, NEXT_GOVERNMENT, ("2033-03-20", ELECTION[1]))
    assert lasts_until(germany, "2033-03-19", "2033-03-20") == [True, expected]


def test_a_party_that_leaves_parliament_takes_its_pledges_along() -> None:
    out = (ELECTION[0], ELECTION[1].replace("linke: 79, ssw: 1", "linke: 80"))
    germany = germany_with(pledge("2027-01-05", "never_with: [afd], lasts: standing"), out)
    assert lasts_until(germany, "2029-03-24", "2029-03-25") == [True, False]


def test_a_pledge_on_an_office_holds_through_the_day_on_which_it_is_filled() -> None:
    days = map(fm.load("Germany").on, ("2017-10-24", "2017-10-25"))
    assert ["spd-backs-schaeuble" in day.commitments for day in days] == [True, False]


def test_a_government_without_a_majority_ends_no_pledge_to_its_rivals_at_once() -> None:
    assert "spd-backs-ramelow" in fm.load("Thuringia").on("2020-02-07").commitments


def test_the_record_has_no_pledge_of_an_earlier_parliament_on_its_latest_days() -> None:
    for place in fm.library_polities():
        polity = fm.load(place)
        latest = polity.on(min(polity.ends, date(2026, 11, 30)))
        elected = latest.state.election_day or date.min
        old = [key for key, item in latest.commitments.items() if item.latest.day < elected]
        assert old == [], place


def test_a_formations_timeline_tells_a_pledge_that_repeats_one_from_before_it() -> None:
    text = " ".join(printed("timeline israel-2020").split())
    assert "Blue and White, the Joint List and Labor would not back Benjamin Netanyahu" in text


def test_a_party_is_not_said_to_break_the_pledge_of_its_predecessor() -> None:
    thailand = fm.load("Thailand").on("2025-09-03")
    assert "mfp-never-with-generals" in {lapse.part.id for lapse in thailand.lapses}
    assert "breaks a pledge" not in str(fm.brief(thailand))
