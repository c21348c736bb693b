"""Iraq's formation of 2021 to 2022, retold in 2027 as a desk enters it. The people are invented."""

from datetime import date
from typing import Any

import pytest
from desk import Begin, latest
from pydantic import TypeAdapter
from story import lead_of

import formateur as fm
from formateur.editing.typed_events import AnyEvent

Data = dict[str, Any]

RESULT = {
    "Reconstruction and Development": 73, "State of Law": 43, "Taqaddum": 37, "KDP": 31,
    "Sadiqoun": 27, "Badr": 20, "PUK": 18, "Azm": 14, "State Forces": 14, "independents": 52,
}  # fmt: skip
ALLIES = ["Reconstruction and Development", "Taqaddum", "KDP", "Azm"]
RIVALS = ["State of Law", "Sadiqoun", "Badr", "PUK", "State Forces"]
REFILLED = {"vacant": -73, "state_of_law": 30, "badr": 20, "sadiqoun": 13, "independents": 10}


def keys(**event: Any) -> Data:
    return {"kind": "event", "event": event}


def nomination(party: str, person: str) -> Data:
    return {"kind": "sentence", "text": f"The {party} nominates {person} ({party}) as president"}


# Each day, what is entered, and what its lead must say.
STORY: list[tuple[str, list[Data], list[str]]] = [
    (
        "02-07",
        [{"kind": "election", "results": RESULT}],
        ["Reconstruction and Development came first with 73 of 329"],
    ),
    ("03-01", [keys(act={"step": "ratification"})], ["ratified the results", "as caretaker"]),
    (
        "03-14",
        [{"kind": "vote", "on": "speaker", "outcome": "passed", "candidate": "Ann Sample"}],
        ["elected Ann Sample speaker", "13 April at the latest"],
    ),
    (
        "03-20",
        [nomination("KDP", "Bo Quill"), nomination("PUK", "Cleo Yarrow")],
        ["KDP put forward Bo Quill for president", "PUK put forward Cleo Yarrow for president"],
    ),
    (
        "03-23",
        [{"kind": "bloc", "parties": ALLIES, "move": "form", "bloc": "Homeland Alliance"}],
        ["the KDP and Azm formed a bloc"],
    ),
    (
        "03-25",
        [{"kind": "position", "party": party, "position": "boycotts"} for party in RIVALS],
        ["to elect a president: at most 207 lawmakers would attend, and the quorum is 220"],
    ),
    (
        "03-26",
        [{"kind": "vote", "on": "president", "outcome": "no_quorum", "present": 202}],
        ["202 lawmakers attended and 220 were needed", "a boycott by 122 lawmakers"],
    ),
    (
        "06-12",
        [{"kind": "seats", "party": ALLIES[0], "seats": 73}],
        ["73 seats held by Reconstruction and Development fell vacant"],
    ),
    ("06-23", [keys(seats=REFILLED)], ["73 vacant seats were filled", "at most 144"]),
    (
        "09-28",
        [{"kind": "deal", "parties": RIVALS + ALLIES[1:]}],
        ["State of Law, Badr, Sadiqoun", "reached a coalition agreement", "267 of 329"],
    ),
    (
        "10-13",
        [
            {"kind": "vote", "on": "president", "outcome": "passed", "candidate": "Cleo Yarrow"},
            {"kind": "mandate", "person": "Dag Oxen", "party": "State of Law"},
        ],
        ["elected Cleo Yarrow president", "asked Dag Oxen to form a government"],
    ),
    (
        "10-27",
        [keys(ballot={"step": "ministers", "outcome": "passed", "approved": 14, "proposed": 22})],
        ["14 of its 22 ministers approved", "Oxen leads a majority coalition, with 267"],
    ),
    (
        "11-20",
        [keys(ballot={"step": "ministers", "outcome": "failed"})],
        ["rejected further ministers", "14 of the 22 ministers", "Oxen leads a majority"],
    ),
    (
        "12-18",
        [keys(ballot={"step": "ministers", "outcome": "passed", "approved": 3})],
        ["three more ministers", "17 of 22", "Oxen leads a majority coalition, with 267"],
    ),
]


@pytest.mark.costly
def test_every_day_of_the_story_is_told_rightly(begin: Begin) -> None:
    desk, ended = begin("iraq"), []
    for month_and_day, entries, sayings in STORY:
        day = date.fromisoformat(f"2027-{month_and_day}")
        for entry in entries:
            event = TypeAdapter(AnyEvent).validate_python(entry)
            doubts = [doubt.id for doubt in desk.propose(day, event).in_doubt]
            ended += [(month_and_day, name) for name in doubts]
            desk.propose(day, event, ends=doubts).write()
        lead = lead_of(fm.brief(latest(desk)))
        assert [words for words in sayings if words not in lead] == [], lead
        assert "If nothing else has changed" not in lead
        assert ("boycott" in lead) == ("03-25" <= month_and_day < "09-28")
    assert [day for day, _ in ended] == ["09-28"] * len(RIVALS)
    government = latest(desk).government
    assert (government.head, government.since) == ("dag_oxen", date(2027, 10, 27))
