"""The eve of 7 February 2022, perturbed: a few lines of arithmetic that share nothing with the engine must agree."""

import random
from typing import Any

import pytest

import formateur as fm
from formateur.constitution.constitution import Constitution
from formateur.constitution.procedure import Procedure
from formateur.record.catalog.library import LIBRARY
from formateur.record.model.schema import PeriodFile
from formateur.storage.documents import build_formation
from formateur.storage.files import load_period
from formateur.storage.formats.yaml_reader import parse_yaml, read_yaml
from helpers.samples import sampled
from helpers.small import as_own_file

FORMATION = parse_yaml(as_own_file("iraq-2021", load_period("iraq-2021")), "iraq-2021.yaml").data
CONSTITUTION = read_yaml(LIBRARY / "iraq" / "constitution-2005.yaml").data
EVE = "2022-02-06"
BOYCOTTS = ("sadrist-boycott", "siyada-boycott", "kdp-boycott")


def perturb(rng: random.Random) -> tuple[dict[str, Any], dict[str, Any], int]:
    """A copy of the formation with seats redrawn to the same total, another exception and another quorum."""
    parties = {name: dict(party) for name, party in FORMATION["parties"].items()}
    names = list(parties)
    cuts = sorted(rng.sample(range(1, 329), len(names) - 1))
    for name, low, high in zip(names, [0, *cuts], [*cuts, 329], strict=True):
        parties[name]["seats"] = str(high - low)
    exempt = rng.randint(0, int(parties["sadrists"]["seats"]))
    events = []
    for event in FORMATION["events"]:
        if "seats" in event and str(event["date"]) < "2022-02-07":
            continue  # the one move before the eve would not fit the redrawn seats
        terms = event.get("commits")
        if terms and terms["id"] == "sadrist-boycott":
            event = {**event, "commits": {**terms, "except": str(exempt)}}
        events.append(event)
    quorum = rng.randint(1, 329)
    amendments = [
        {**amendment, "set": {"president.quorum": {"present": f"at least {quorum}"}}}
        if amendment["id"] == "quorum-220"
        else amendment
        for amendment in CONSTITUTION["amendments"]
    ]
    return (
        {**FORMATION, "parties": parties, "events": events},
        {**CONSTITUTION, "amendments": amendments},
        quorum,
    )


def rename_party(formation: dict[str, Any], old: str, new: str) -> dict[str, Any]:
    """The same data with one party called otherwise, wherever it stands as a word of its own."""

    def walk(value: Any) -> Any:
        if isinstance(value, dict):
            return {walk(key): walk(inner) for key, inner in value.items()}
        if isinstance(value, list):
            return [walk(inner) for inner in value]
        return new if value == old else value

    return walk(formation)


def count_by_hand(formation: dict[str, Any], quorum: int) -> tuple[int, int, str]:
    """How many must come, how many can, and the verdict: seats less those whom the three boycotts bind."""
    seats = {name: int(spec["seats"]) for name, spec in formation["parties"].items()}
    siyada = next(
        event["bloc"]["members"]
        for event in formation["events"]
        if event.get("bloc", {}).get("forms") == "siyada"
    )
    away = 0
    for event in formation["events"]:
        terms = event.get("commits")
        if terms and terms["id"] in BOYCOTTS:
            parties = siyada if terms["by"] == ["siyada"] else terms["by"]
            away += sum(seats[party] for party in parties) - int(terms.get("except", 0))
    can_come = 329 - away
    return quorum, can_come, "cannot" if can_come < quorum else "can"


@pytest.mark.parametrize("seed", sampled(range(40), quick=range(8)))
def test_the_numbers_and_the_verdict_agree_with_arithmetic_by_hand(seed: int) -> None:
    rng = random.Random(seed)
    formation, constitution, quorum = perturb(rng)
    formation = rename_party(
        formation, rng.choice(["kdp", "taqaddum", "azm", "puk"]), f"list_{seed}"
    )
    built = build_formation(
        PeriodFile.model_validate(formation),
        Constitution(constitution, Procedure.model_validate(constitution)),
    )
    analysis = fm.analyze(built.on(EVE), "sitting")
    assert analysis is not None
    assert analysis.threshold is not None
    assert (
        analysis.threshold.required,
        analysis.threshold.at_best,
        str(analysis.verdict),
    ) == count_by_hand(formation, quorum)
