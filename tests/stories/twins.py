"""An event that is assumed must give the same situation as one that is added."""

from typing import Any

import formateur as fm


def facts_of(situation: fm.Situation) -> dict[str, Any]:
    """Return what a scenario and an addition must agree on; people by name, as ids may differ."""
    government, name = situation.government, situation.name
    return {
        "head": government.head and name(government.head),
        "is_acting": government.acting,
        "cabinet": sorted(map(name, situation.parties_of(situation.cabinet.parties))),
        "support": sorted(map(name, situation.parties_of(situation.cabinet.support))),
        "incoming": sorted(map(name, situation.incoming.parties)),
        "is_governed": bool(situation.state.government_since),
        "stage": situation.stage,
        "nominee": situation.nominee and name(situation.nominee),
        "fate": situation.setback and str(situation.setback.fate),
        "is_dissolved": bool(situation.state.dissolution),
        "sittings": [(sitting.step, sitting.day) for sitting in situation.sittings],
        "seats": sorted(situation.composition().parties.values()),
        "pledges": len(situation.commitments),
    }


def differences(added: fm.Situation, assumed: fm.Situation) -> dict[str, tuple[Any, Any]]:
    """Return each fact on which they differ, as it is when added and when assumed."""
    ours, theirs = facts_of(added), facts_of(assumed)
    return {key: (ours[key], theirs[key]) for key in ours if ours[key] != theirs[key]}
