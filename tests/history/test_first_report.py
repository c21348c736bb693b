"""The facts of Iraq on 7 February 2022, the day of the README's first answer."""

from datetime import date

import formateur as fm
from formateur.report.parts.constitution_report import describe_rule

IRAQ = fm.load("Iraq")
DAY = IRAQ.on("2022-02-07")
# By id, or by day and kind.
EVENTS = {
    "2022-02-06 contact",
    "2022-02-08 contact",
    "2022-01-16 contact",
    "2022-01-25 contact",
    "2022-01-30 contact",
    "sadrist-boycott",
    "siyada-boycott",
    "kdp-boycott",
    "2022-02-07 lost_sitting",
    "2022-03-26 lost_sitting",
    "ruling-quorum",
    "2022-10-13 ballot",
    "suit-results",
    "court-zebari",
    "puk-salih-only",
    "kdp-own-president",
}


def test_the_events_that_the_verdicts_rest_on_are_on_record() -> None:
    names = set()
    for entry in IRAQ.formation("iraq-2021").entries:
        names |= {entry.event.id, entry.what.ref, f"{entry.day} {entry.event.kind}"}
    assert EVENTS - names == set()


def test_the_answers_of_its_day_have_what_it_got_right() -> None:
    text = " ".join(map(str, (*fm.brief(DAY, full=True).sentences, *fm.why(DAY).sentences)))
    told = [
        "Baghdad on 6 February",
        "a Shia alliance close to Iran",
        "reportedly met the KDP in Erbil",
        "had announced a boycott",
        "No date is on record",
        "the largest bloc, which names the prime minister",
        "won by the Sadrists",
        "speed up a new government",
        "a fraud",
    ]
    assert [words for words in told if words not in text] == []


def test_two_thirds_is_the_rule_of_attendance_and_of_the_first_ballot_only() -> None:
    rules = [describe_rule(DAY.procedure, "president", ballot) for ballot in ("first", "second")]
    assert [rule.count("220 of 329") for rule in rules] == [2, 1]
    last = [ballot for ballot in IRAQ.on("2022-10-13").ballots if ballot.step == "president"][-1]
    assert last.tally.votes[last.elected].used == 162


def test_before_the_ruling_165_would_have_been_enough() -> None:
    assert "165 of 329" in describe_rule(IRAQ.on("2022-02-02").procedure, "president", "first")
    assert "165 of 329" not in describe_rule(DAY.procedure, "president", "first")


def test_at_most_175_could_come_and_58_did() -> None:
    threshold = fm.analyze(DAY.eve, "sitting").threshold
    assert (threshold.at_best, threshold.required, DAY.ballots[-1].present.used) == (175, 220, 58)


def test_the_sadrists_had_most_seats_and_fatah_had_fallen_to_17() -> None:
    assert max(DAY.parties, key=DAY.lower_seats_of) == "sadrists"
    elected = IRAQ.on("2021-12-27")
    assert (IRAQ.on("2021-10-09").seats_of("fatah"), elected.seats_of("fatah")) == (48, 17)


def test_the_visit_to_sadr_came_after_the_report() -> None:
    visits = [entry.day for entry in DAY.entries if entry.event.kind == "contact"]
    assert visits[-1] == date(2022, 2, 6)
