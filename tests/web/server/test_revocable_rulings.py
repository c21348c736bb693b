"""The rulings that a served page offers to switch off."""

import pytest

import formateur as fm
from formateur.storage.files import load_period
from formateur.web.server.answering.tools import revocable_rulings


@pytest.mark.parametrize("name", ["iraq-2021", "lebanon-2022", "bosnia-2018"])
@pytest.mark.costly
def test_every_ruling_that_is_offered_can_be_switched_off(name: str) -> None:
    formation = load_period(name)
    situation = formation.on(formation.ends)
    rulings = revocable_rulings(situation)
    assert rulings
    for sentence, _ in rulings:
        assert len(revocable_rulings(fm.assume(situation, sentence).after)) == len(rulings) - 1
