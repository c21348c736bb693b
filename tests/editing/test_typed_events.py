"""A form or an assistant builds the event that the sentence means, without the parser."""

from typing import Any

import pytest
from pydantic import TypeAdapter

import formateur as fm
from formateur.editing.typed_events import AnyEvent
from formateur.mcp.inputs import as_assumption

GOVERNED, FORMING = ("Germany", "2025-11-15"), ("Germany", "2025-05-05")
LEFT = {"kind": "position", "party": "Left"}


@pytest.mark.parametrize(
    ("place", "fields", "sentence"),
    [
        (GOVERNED, {"kind": "cabinet", "party": "SPD", "move": "leaves"}, "SPD leaves the cabinet"),
        (GOVERNED, {"kind": "resigns", "person": "Chancellor Merz"}, "Merz resigns"),
        (GOVERNED, {"kind": "resigns", "person": "the government"}, "Merz resigns"),
        (GOVERNED, {"kind": "seats", "party": "SPD", "seats": 2}, "2 seats of the SPD fall vacant"),
        (GOVERNED, {**LEFT, "position": "against", "members": 5}, "5 Left members rebel"),
        (GOVERNED, {**LEFT, "position": "for", "vote": "budget"}, "The Left votes for the budget"),
        (GOVERNED, {"kind": "poll", "results": {"Union": 60, "Dawn (new)": 40}}, "Union 60%, Dawn (new) 40%"),
        (GOVERNED, {"kind": "election", "results": {"CDU/CSU": 190, "SPD": 110}}, "CDU/CSU 190, SPD 110"),
        (FORMING, {**LEFT, "position": "boycotts"}, "The Left stays away"),
        (FORMING, {**LEFT, "position": "for", "candidate": "Ann Other (SPD)"}, "The Left backs Ann Other (SPD)"),
        (FORMING, {**LEFT, "position": "rules_out", "partner": "CSU"}, "The Left will take no part in a government with the CSU"),
        (("Sweden", "2019-01-14"), {"kind": "cabinet", "party": "M and SD", "move": "supports"}, "M and SD support the government from outside"),
    ],
)  # fmt: skip
def test_a_typed_event_means_what_its_sentence_does(
    place: tuple[str, str], fields: dict[str, Any], sentence: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    situation = fm.load(place[0]).on(place[1])
    expected = fm.assume(situation, sentence).after.entries
    monkeypatch.delattr("formateur.syntax.parser._find_interpretations")
    monkeypatch.delattr("formateur.polling.typed_poll._matches")
    event = TypeAdapter(AnyEvent).validate_python(fields)
    assert fm.assume(situation, as_assumption(event)).after.entries == expected


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({**LEFT, "position": "for", "candidate": "Friedrich Mertzz Jr"}, "Mertzz"),
        ({**LEFT, "position": "tolerates"}, "name a candidate"),
        ({**LEFT, "position": "for", "vote": "censure"}, "no government is in office"),
        ({"kind": "seats", "party": "SPD", "seats": 2, "to": "Gerens"}, "did you mean 'Greens'"),
    ],
)
def test_what_does_not_fit_is_refused(fields: dict[str, Any], message: str) -> None:
    event = TypeAdapter(AnyEvent).validate_python(fields)
    with pytest.raises(fm.FormateurError, match=message):
        fm.assume(fm.load(FORMING[0]).on(FORMING[1]), as_assumption(event))


@pytest.mark.parametrize("name", ["No", "Yes", "Null", "Y", "Vacant", "Largest", "Ж" * 90])
def test_a_bloc_of_any_name_gets_an_id(name: str) -> None:
    situation = fm.load(GOVERNED[0]).on(GOVERNED[1])
    form = {"kind": "bloc", "parties": ["Greens", "Left"], "move": "form", "bloc": name}
    after = fm.assume(situation, as_assumption(TypeAdapter(AnyEvent).validate_python(form))).after
    assert name in map(after.name, after.blocs)
