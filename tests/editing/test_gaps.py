"""Events after the record ends: outcomes skip steps, and silence is not taken for calm."""

from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.editing.add import Proposal, propose_event
from formateur.editing.elections import read_election
from formateur.editing.typed_events import NothingElse
from formateur.record.derived.bargaining import running_round

pytestmark = pytest.mark.past_record

# The month after a polity's record ends, where that is not December 2025.
MONTHS = {
    "israel": (2020, 4),
    "sweden": (2019, 1),
    "spain": (2023, 8),
    "portugal": (2025, 6),
    "netherlands": (2020, 12),
    "united-states": (2022, 12),
}
ELECTION = "PP 140, PSOE 120, Vox 60, Frente Amplio 30"


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


def day_in(place: str, day: int) -> date:
    return date(*MONTHS.get(place, (2025, 12)), day)


def propose(place: str, day: int, sentence: str | NothingElse) -> Proposal:
    source = {"url": "https://example.org"}
    return propose_event(place, day_in(place, day), sentence, source, today=date.max)


def add(place: str, day: int, sentence: str | NothingElse) -> fm.Situation:
    propose(place, day, sentence).write()
    return fm.load(place).on(day_in(place, 27))


@pytest.mark.costly
def test_a_note_does_not_move_the_dateline() -> None:
    before = str(fm.brief(fm.load("Israel").on("2020-04-27")))
    assert str(fm.brief(add("israel", 27, "Note: parliament is in recess"))) == before


@pytest.mark.costly
def test_a_deadline_is_missed_only_once_nothing_else_is_said_to_have_happened() -> None:
    unknown = add("israel", 14, "Gesher backs Netanyahu")
    assert unknown.state.mandate.nominee == "gantz"
    assert fm.brief(unknown).lead[0].text.startswith("If nothing else has changed since 17 Mar")
    known = add("israel", 15, NothingElse(kind="complete", did_not_happen=["mandate"]))
    assert (known.day.day, known.state.mandate, fm.brief(known).answer.complete_until) == (
        15,
        None,
        None,
    )


@pytest.mark.parametrize("place", ["israel", "sweden", "czechia", "portugal"])
@pytest.mark.costly
def test_an_oath_needs_no_earlier_step(place: str) -> None:
    answer = fm.brief(add(place, 20, "Ann Example is sworn in")).answer
    assert (answer.head, answer.is_acting, answer.cabinet) == ("ann_example", False, ())
    assert "seats" not in answer.set_after_gap


def test_a_rejection_keeps_its_count() -> None:
    tally = add("sweden", 19, "Parliament rejects Löfven by 176 votes to 173").ballots[-1].tally
    assert (tally.in_favour.used, tally.against.used) == (173, 176)


@pytest.mark.costly
def test_a_called_vote_stays_overdue_after_other_news() -> None:
    report = fm.brief(add("sweden", 23, "The Centre Party will vote against Löfven"))
    assert "next-missed-vote" in [sentence.key for sentence in report.lead]


@pytest.mark.costly
def test_a_step_asks_for_the_election_which_may_bring_a_party() -> None:
    with pytest.raises(fm.RecordError, match="election that was due by 23 July"):
        add("spain", 20, "Feijóo is sworn in")
    assert add("spain", 1, ELECTION).seats_of("frente_amplio") == 30
    assert add("spain", 20, "Feijóo is sworn in").government.head == "feijoo"


@pytest.mark.parametrize(
    ("old", "new", "doubt"), [("30", "31", "size"), ("PSOE", "PSOEE", "not for PSOE")]
)
def test_a_likely_slip_in_an_election_is_doubted(old: str, new: str, doubt: str) -> None:
    (objection,) = propose("spain", 1, ELECTION.replace(old, new)).objections
    assert doubt in objection


@pytest.mark.costly
def test_naming_the_cabinet_ends_a_formation_that_needs_no_vote() -> None:
    add("france", 21, "Macron names Anne Exemple prime minister")
    assert add("france", 23, "MoDem forms the cabinet").state.government_since == date(2025, 12, 23)


def test_a_vote_after_the_oath_begins_no_new_formation() -> None:
    add("italy", 10, "Anna Esempio is sworn in as prime minister")
    situation = add("italy", 14, "Parliament approves Esempio's government")
    assert (situation.stage, situation.government.since) == (None, date(2025, 12, 10))


def test_outside_support_gives_one_number() -> None:
    assert fm.brief(add("portugal", 11, "IL supports the government")).answer.promised == 100
    sworn = add("portugal", 14, "Montenegro is sworn in, cabinet of PSD and CDS")
    assert "100 of 230" in fm.brief(sworn).lead[0].text


def test_a_partner_that_walks_out_may_be_leaving() -> None:
    with pytest.raises(fm.SentenceError) as assumed:
        fm.assume(fm.load("Slovakia").on("2025-11-15"), "SNS walks out")
    with pytest.raises(fm.SentenceError) as added:
        propose("slovakia", 1, "SNS walks out")
    assert assumed.value.choices == added.value.choices
    assert "SNS leaves the cabinet." in added.value.choices


def test_no_step_is_skipped_where_the_record_is_complete() -> None:
    source = {"url": "https://example.org"}
    with pytest.raises(fm.SentenceError, match=r"On record for 23 February 2025: .*https://"):
        propose_event("germany", date(2025, 3, 10), "Merz is sworn in", source, today=date.max)


def test_an_election_by_groups_asks_only_for_what_would_be_a_guess() -> None:
    assert add("ireland", 1, "Fianna Fáil 100, Dawn 74").seats["dawn"] == {"deputies": 74}
    belgium = fm.load("Belgium").on("2025-11-01")
    with pytest.raises(fm.FormateurError, match=r"Dawn \(dutch\)"):
        read_election([("N-VA", 80), ("Dawn", 70)], None, belgium)
    (event,) = read_election([("Dawn (Dutch)", 80), ("Dawn (French)", 70)], None, belgium).events
    assert event["election"]["seats"] == {"dawn": {"dutch": 80, "french": 70}}


@pytest.mark.costly
def test_what_held_before_a_change_is_not_told_after_it() -> None:
    dissolved = add("netherlands", 18, "Early election called for 17 March 2021")
    assert "2024" not in str(fm.brief(dissolved))
    assert "Fico" not in str(fm.brief(add("slovakia", 1, "Jana Vzorova forms a government of PS")))
    add("portugal", 14, "Montenegro is sworn in, cabinet of PSD and CDS")
    assert "his bid" not in " ".join(
        map(str, fm.brief(add("portugal", 18, "Montenegro resigns")).lead)
    )


def test_a_child_is_not_taken_for_the_parent() -> None:
    situation = add("united-states", 20, "Joe Biden Jr. becomes president")
    assert situation.name(situation.government.head).startswith("Joe Biden Jr")


@pytest.mark.costly
def test_the_day_of_taking_office_is_the_one_given_and_not_the_votes() -> None:
    add("sweden", 18, "Kristersson is elected prime minister")
    assert (
        add("sweden", 21, "Kristersson forms a government of the Greens").government.since.day == 21
    )


def test_talks_from_before_the_gap_do_not_outlast_a_rivals_mandate() -> None:
    day = fm.load("Sweden").on(day_in("sweden", 14))
    assert running_round(day)
    assert running_round(add("sweden", 20, "Kristersson gets the mandate")) is None
