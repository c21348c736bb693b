"""One index of party names: it takes what reports print, knows the day, and never guesses."""

from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.editing.party_matching import PartyMatcher
from formateur.importers.polls.poll_reader import read_polls
from formateur.polling.typed_poll import parse_poll
from formateur.report.wording.naming import Names
from formateur.spelling import name_words
from helpers.samples import POLITIES


@pytest.mark.parametrize("polity", POLITIES)
def test_every_name_that_reports_print_is_accepted(polity: str) -> None:
    for formation in fm.load(polity).periods():
        for situation in map(formation.on, (formation.begins, formation.ends)):
            names = Names(situation)
            seated = filter(situation.seats_of, situation.parties)
            for actor in (*seated, *filter(situation.bloc_seats, situation.blocs)):
                assert situation.resolve_name(situation.name_with_article(actor)) == actor
                for name in (names.party(actor), names.label(actor)):
                    assert situation.party_names.find(name) == [actor], (situation, name)


@pytest.mark.parametrize("polity", POLITIES)
def test_an_exact_name_is_its_party_or_a_question(polity: str) -> None:
    record = fm.load(polity)
    for situation in (period.on(period.ends) for period in record.periods()):
        matcher, is_latest = PartyMatcher(situation), situation.day >= record.ends
        for key, party in matcher.parties.items():
            if not (is_latest or situation.seats_of(key)):
                continue
            match = matcher.match(party.name)
            if match.holder == key or match.doubt or match.holder in ("vacant", "not_called"):
                continue
            # Else a party in parliament is called just the same, and this one has left it.
            other = situation.parties[match.holder]
            assert (situation.seats_of(key), situation.seats_of(match.holder) > 0) == (0, True)
            assert name_words(party.name) in map(name_words, (other.name, other.label))


def test_a_party_that_is_polled_exists_long_before_its_first_seats(tmp_path: Path) -> None:
    path = tmp_path / "polls.csv"
    path.write_text("date,pollster,S,M,KD\n1970-06-01,Sifo,50,45,2\n", "utf-8")
    assert read_polls(path, "sweden", today=date(2024, 1, 1))["sweden"][0].shares["kd"] == 2


@pytest.mark.parametrize("options", [[], ["--theory", "minimal-winning"]])
@pytest.mark.costly
def test_an_option_takes_a_name_with_its_article(options: list[str]) -> None:
    command = ["coalitions", "Germany", "--date", "2021-09-27", "--having", "the Greens"]
    assert run([*command, *options]) == 0


@pytest.mark.parametrize(
    ("polity", "day", "name", "ids"),
    [
        ("Estonia", "2000-01-01", "I", ["i"]),
        ("Estonia", "2023-06-01", "I", ["isamaa"]),
        ("Sweden", "1988-09-17", "NyD", []),
        ("Sweden", "1988-09-18", "NyD", ["nyd"]),
        ("Sweden", "2004-12-31", "NyD", ["nyd"]),
        ("Sweden", "2005-01-01", "NyD", []),
        ("Sweden", "2005-01-01", "New Democracy", ["nyd"]),
        ("Germany", "1990-01-01", "AfD", []),
        ("Germany", "2015-01-01", "FDP", ["fdp"]),
        ("Iraq", "2018-09-01", "Sadrists", ["sairoon"]),
        ("Israel", "2022-12-01", "new_hope", ["new_hope"]),
        ("Germany", "2015-01-01", "?", []),
    ],
)
def test_a_name_means_the_party_of_the_day(
    polity: str, day: str, name: str, ids: list[str]
) -> None:
    assert fm.load(polity).on(day).party_names.find(name) == ids


def test_a_table_of_polls_is_read_by_the_day_of_each(tmp_path: Path) -> None:
    path, today = tmp_path / "polls.csv", date(2024, 1, 1)
    path.write_text("date,pollster,R,SDE\n1993-06-01,Emor,50,45\n", "utf-8")
    assert read_polls(path, "estonia", today=today)["estonia"][0].shares == {"r": 50, "sde": 45}
    path.write_text("date,pollster,R,SDE\n2023-06-01,Emor,50,45\n", "utf-8")
    assert read_polls(path, "estonia", today=today)["estonia"][0].shares == {
        "reform": 50,
        "sde": 45,
    }


def test_a_typed_poll_does_not_revive_a_party() -> None:
    situation = fm.load("Sweden").on("2023-06-01")
    with pytest.raises(fm.SentenceError, match=r"New Democracy.*another time"):
        parse_poll("NyD 50%, S 45%", situation)


def test_a_name_of_two_parties_is_refused_with_both() -> None:
    situation = fm.load("Germany").on("2014-06-01")
    reds = {
        party: situation.parties[party].model_copy(update={"name": "Reds"})
        for party in ("spd", "linke")
    }
    situation = replace(situation, parties={**situation.parties, **reds})
    both = r"Reds \(spd\) or Reds \(linke\)"
    with pytest.raises(fm.ModelError, match=both):
        situation.resolve_name("the Reds")
    with pytest.raises(fm.SentenceError, match=both):
        fm.assume(situation, "Reds 50%, Greens 45%")
    with pytest.raises(fm.SentenceError, match=r"(?s)SPD.*Left|spd.*linke"):
        fm.assume(situation, "The Reds vote against the budget")
    assert situation.resolve_name("Reds (linke)") == situation.resolve_name("linke") == "linke"


def test_a_move_of_seats_keeps_the_hyphen_in_a_name() -> None:
    move = {"seats": {"hadash_taal": -1, "likud": -1, "shas": 2}}
    (told,) = fm.assume(fm.load("Israel").on("2024-01-01"), move).assumptions
    assert "Hadash-Ta'al \N{MINUS SIGN}1" in told
