"""Random formations: tiny chambers under varied rules, with commitments of every kind.

``random_formation`` gives that of a seed as plain data, ``random_situation`` as a situation.
"""

import json
from datetime import date
from functools import cache
from random import Random
from typing import Any

from formateur.constitution.constitution import Constitution
from formateur.record.situation import Situation
from helpers.small import constitution_from_data, formation_from_events
from oracle.record import Formation

Data = dict[str, Any]
TODAY, SITTING = "2020-02-01", "2020-02-10"
PEOPLE = {"ants": "Adler", "bees": "Baker", "cats": "Costa", "dogs": "Dumas"}
PRESIDENT: tuple[list[Data], ...] = (
    [
        {"id": "first", "needs": {"in_favour": "at least 2/3 of members"}},
        {"id": "second", "needs": "most votes"},
    ],
    [
        {"id": "first", "needs": {"in_favour": "at least 2/3 of members"}, "times": "3"},
        {"id": "second", "needs": {"in_favour": "more than 1/2 of members"}},
    ],
    [{"id": "first", "needs": "most votes"}],
    [{"id": "first", "needs": {"in_favour": "more than 1/2 of present"}}],
)
GOVERNMENT: tuple[list[Data], ...] = (
    [{"id": "vote", "needs": {"in_favour": "more than 1/2 of members"}}],
    [{"id": "vote", "needs": {"in_favour": "more than 1/2 of seated"}}],
    [{"id": "vote", "needs": {"in_favour": "more than 1/2 of cast"}}],
    [{"id": "vote", "needs": {"in_favour": "more than 1/2 of present"}}],
    [{"id": "vote", "needs": {"against": "at most 1/2 of members"}}],
    [
        {"id": "vote", "needs": {"in_favour": "more than 1/2 of members"}},
        {"id": "again", "needs": {"in_favour": "more than 1/2 of cast"}},
    ],
    [
        {"id": "vote", "needs": {"in_favour": "at least 2/3 of members"}, "times": "3"},
        {"id": "again", "needs": {"in_favour": "more than 1/2 of members"}},
    ],
    [
        {
            "id": "vote",
            "needs": {
                "any_of": [
                    {"in_favour": "at least 2/3 of members"},
                    {
                        "all_of": [
                            {"in_favour": "more than 1/2 of cast"},
                            {"present": "at least 3/4 of members"},
                        ]
                    },
                ]
            },
        }
    ],
)
ELECTION_OF_PREMIER: list[Data] = [
    {"id": "first", "needs": {"in_favour": "more than 1/2 of members"}},
    {"id": "second", "needs": "most votes"},
]
MOTION_RULES: tuple[Data, ...] = (
    {"in_favour": "more than 1/2 of members"},
    {"in_favour": "more than 1/2 of cast"},
    {"in_favour": "at least 3/5 of present"},
    {"all_of": [{"in_favour": "more than 1/2 of cast"}, {"in_favour": "at least 1/3 of members"}]},
)
MOTIONS = ("censure", "bill", "veto")
QUORUM: Data = {"quorum": {"present": "more than 1/2 of members"}}
ON_A_VOTE = ("backs", "second_choice", "refuses", "tolerates", "abstains", "attends", "stays_away")


def random_situation(seed: int) -> Situation:
    """A random situation, some days after some commitments were made."""
    return build_situation(random_formation(seed))


def build_situation(plain: Formation) -> Situation:
    """The situation that a formation as plain data describes."""
    header = {key: value for key, value in plain.file.items() if key != "events"}
    rules = _read(json.dumps(plain.constitution))
    return formation_from_events(rules, plain.file["events"], **header).on(plain.day.isoformat())


def goals(plain: Formation) -> tuple[str, ...]:
    """What can be asked of a formation: the motions if it has a government, or how it gets one."""
    has_government = any("cabinet" in event for event in plain.file["events"])
    return MOTIONS if has_government else ("sitting", "government")


@cache
def _read(text: str) -> Constitution:
    return constitution_from_data(json.loads(text))


def random_formation(seed: int) -> Formation:
    """A random formation as plain data, as in the files of a constitution and a formation."""
    rng = Random(seed)
    names = ["ants", "bees", "cats", "dogs"][: rng.randint(2, 4)]
    header = _chamber(rng, names)
    seats = sum(int(party["seats"]) for party in header["parties"].values())
    has_government = rng.random() < 0.2
    who = "crown" if has_government else rng.choice(["crown", "elected first", "missing", "none"])
    constitution = _constitution(rng, seats + int(header.get("vacant", 0)), who)
    if "head" in constitution["offices"] and rng.random() < 0.15:
        custom = {"office": "head", "community": "x"}
        header["customs"] = [{"id": "custom", "by": "polity", "custom": custom}]
    people = list(header["people"])
    if has_government:
        events = _government(rng, constitution, names)
        return _formation(
            constitution,
            header,
            events + _commitments(rng, header, constitution, has_government=True),
        )
    events = [
        *_nominations(rng, constitution, people, names),
        *_early_events(rng, constitution, people),
    ]
    events += [
        *_agreement(rng, header, constitution, names),
        *_commitments(rng, header, constitution),
    ]
    charged = {event["act"]["whom"] for event in events if "act" in event}
    events += _disqualification(
        rng, constitution, [person for person in people if person not in charged]
    )
    taken = charged | {event["ruling"]["bars"] for event in events if "ruling" in event}
    events += _call_of_sitting(
        rng, constitution, events, [person for person in people if person not in taken]
    )
    return _formation(constitution, header, events)


def _formation(constitution: Data, header: Data, events: list[Data]) -> Formation:
    return Formation(constitution, {**header, "events": events}, date.fromisoformat(TODAY))


def _chamber(rng: Random, names: list[str]) -> Data:
    """Parties with a person each; perhaps independents, a bloc and a vacant seat."""
    parties: Data = {
        name: {"name": name.title(), "seats": str(rng.randint(1, 4))} for name in names
    }
    if rng.random() < 0.5:
        parties["free"] = {
            "name": "independents",
            "seats": str(rng.randint(1, 3)),
            "independents": "true",
        }
    if rng.random() < 0.3:
        for name in names:
            parties[name]["community"] = rng.choice("xz")
    people = {f"p_{name}": {"name": PEOPLE[name], "party": name} for name in names}
    people["outsider"] = {"name": "Olsen", "community": "x"}
    header: Data = {"parties": parties, "people": people}
    if rng.random() < 0.3:
        header["vacant"] = "1"
    if rng.random() < 0.4 and len(names) > 2:
        header["blocs"] = {"union": {"name": "Union", "members": names[:2]}}
    return header


# --- the constitution -----------------------------------------------------------------------------


def _constitution(rng: Random, members: int, who: str) -> Data:
    """A constitution by who gives the mandate: the crown, a head elected first or missing, or none."""
    steps: Data = {"confidence": _election_of_premier(rng)}
    if who != "none":
        charge = _charge(rng, "crown" if who == "crown" else "head")
        steps = {"charge": charge, "confidence": _confidence(rng)}
    first = next(iter(steps))
    offices: Data = {"premier": {"name": "Premier"}}
    starts = {"election": first, "vacancy of premier": first}
    ends: Data = {
        "in_office": {"end": "government", "cite": "art. 4"},
        "fallen": {"end": "vacancy", "next": first, "cite": "art. 6"},
    }
    rulings = []
    if who in ("elected first", "missing"):
        offices["head"] = {"name": "President"}
        steps["head"] = _election(rng, "charge" if who == "elected first" else "elected")
        starts |= {"election": "head"} if who == "elected first" else {"vacancy of head": "head"}
        if "quorum" in steps["head"] and rng.random() < 0.5:
            rulings.append(_raised_quorum())
    if who == "missing":
        ends["elected"] = {"end": "office filled", "cite": "art. 5"}
        if rng.random() < 0.4:
            offices["speaker"] = {"name": "Speaker"}
            offices["head"]["until_filled"] = "speaker"
    return {
        "constitution": "small",
        "title": "a small constitution",
        "country": "San Marino",
        "chambers": {"house": {"name": "House", "members": str(members)}},
        "offices": offices,
        "starts": starts,
        "steps": steps,
        "ends": ends,
        "amendments": rulings,
        "without_limit": "the law sets none",
        **_votes_between_elections(rng),
    }


def _votes_between_elections(rng: Random) -> Data:
    """A motion of no confidence, a bill of the government, and the override of its veto."""
    motions: Data = {
        name: {"kind": "decision", "needs": rng.choice(MOTION_RULES), **rng.choice([{}, QUORUM])}
        for name in MOTIONS
    }
    motions["censure"] |= {"kind": "censure", "passed": "fallen"}
    decisions = {
        name: {
            "name": f"the {name}",
            "verb": verb,
            "government": side,
            "paths": [{"passes": [name]}],
        }
        for name, verb, side in (("bill", "pass it", "for"), ("veto", "override it", "against"))
    }
    return {"motions": motions, "decisions": decisions}


def _election_of_premier(rng: Random) -> Data:
    """The chamber chooses between candidates, at last by most votes."""
    ballots = rng.choice([ELECTION_OF_PREMIER, ELECTION_OF_PREMIER[1:], GOVERNMENT[2]])
    vote = {"fills": "premier", "votes_on": "candidates", "ballots": ballots}
    return {**vote, "passed": "in_office", "cite": "art. 3", **rng.choice([{}, QUORUM])}


def _charge(rng: Random, by: str) -> Data:
    """An act by which somebody is charged with forming a government."""
    whom = rng.choice(["anyone", "anyone", "nominee of the largest party"])
    return {"act": "charges", "by": by, "whom": whom, "then": "confidence", "cite": "art. 2"}


def _confidence(rng: Random) -> Data:
    """A vote on the government, or on its head, or on a motion to reject it."""
    if rng.random() < 0.1:
        needs = {"in_favour": rng.choice(["more than 1/2 of members", "more than 1/2 of cast"])}
        return {
            "votes_on": "rejection",
            "ballots": [{"id": "vote", "needs": needs}],
            "passed": "charge",
            "failed": "in_office",
            "cite": "art. 3",
        }
    subject = rng.choice([{"votes_on": "government"}, {"votes_on": "nominee", "fills": "premier"}])
    tries = {"tries": {"per_candidate": "1"}} if rng.random() < 0.5 else {}
    return {
        **subject,
        **tries,
        "ballots": rng.choice(GOVERNMENT),
        "passed": "in_office",
        "failed": "charge",
        "cite": "art. 3",
    }


def _election(rng: Random, passed: str) -> Data:
    """The election of a head of state."""
    quorum = {"quorum": {"present": "more than 1/2 of members"}} if rng.random() < 0.6 else {}
    tries = {"tries": {"per_candidate": "1"}} if rng.random() < 0.3 else {}
    return {
        "fills": "head",
        "votes_on": "candidates",
        "ballots": rng.choice(PRESIDENT),
        "passed": passed,
        "cite": "art. 1",
        **quorum,
        **tries,
    }


def _raised_quorum() -> Data:
    """A ruling that more must be present."""
    return {
        "id": "raised-quorum",
        "from": "2019-01-01",
        "kind": "ruling",
        "by": "court",
        "cite": "1/2019",
        "changed_by": "court",
        "set": {"head.quorum": {"present": "at least 2/3 of members"}},
    }


# --- what has happened ----------------------------------------------------------------------------


def _nominations(
    rng: Random, constitution: Data, people: list[str], parties: list[str]
) -> list[Data]:
    """Up to three who stand for each office, of whom one may have withdrawn."""
    events: list[Data] = []
    for step in ("head", "charge" if "charge" in constitution["steps"] else "confidence"):
        if step in constitution["steps"] and rng.random() < 0.8:
            standing = rng.sample(people, rng.randint(1, 3))
            for person in standing:
                by = rng.choice([{}, {"by": [rng.choice(parties)]}])
                nomination = {"candidate": person, "step": step, **by}
                events.append({"date": "2020-01-05", "nominates": nomination})
            if rng.random() < 0.1:
                withdrawal = {"candidate": standing[0], "step": step}
                events.append({"date": "2020-01-06", "withdraws": withdrawal})
    return events


def _government(rng: Random, constitution: Data, parties: list[str]) -> list[Data]:
    """A government that has taken office, perhaps with a support party."""
    first, *others = rng.sample(parties, rng.randint(1, len(parties)))
    support = others[:1] if rng.random() < 0.4 else []
    outcome = (
        "failed" if constitution["steps"]["confidence"]["votes_on"] == "rejection" else "passed"
    )
    events = [
        {"act": {"step": "charge", "whom": f"p_{first}"}},
        {"ballot": {"step": "confidence", "outcome": outcome}},
        {"cabinet": {"parties": [first, *others[len(support) :]], "do": "form"}},
        *({"cabinet": {"parties": [party], "do": "support"}} for party in support),
    ]
    return [{"date": "2020-01-12", **event} for event in events]


def _early_events(rng: Random, constitution: Data, people: list[str]) -> list[Data]:
    """A head of state missed, voted on in vain or elected; somebody charged, and perhaps voted down."""
    events: list[Data] = []
    if "vacancy of head" in constitution["starts"]:
        events.append({"date": "2020-01-07", "office": {"head": "vacant"}})
    if "head" in constitution["steps"]:
        votes, spent = constitution["steps"]["head"]["ballots"], rng.choice([0, 0, 0, 1, 2])
        if votes[0]["needs"] != "most votes":
            failed = {"step": "head", "candidate": rng.choice(people), "outcome": "failed"}
            spent = min(spent, int(votes[0].get("times", 1)))
            events += [
                {"date": f"2020-01-{8 + number:02}", "ballot": failed} for number in range(spent)
            ]
        if rng.random() < 0.6:
            return events
        others = [
            who
            for who in people
            if not events or who != events[-1].get("ballot", {}).get("candidate")
        ]
        chosen = {"step": "head", "elected": rng.choice(others), "outcome": "passed"}
        events.append({"date": "2020-01-11", "ballot": chosen})
    return events + _mandate_events(rng, constitution, people)


def _mandate_events(rng: Random, constitution: Data, people: list[str]) -> list[Data]:
    """Somebody charged with forming a government, and perhaps voted down."""
    if "charge" not in constitution["steps"] or rng.random() < 0.6:
        return []
    events: list[Data] = [
        {"date": "2020-01-12", "act": {"step": "charge", "whom": rng.choice(people)}}
    ]
    vote = constitution["steps"]["confidence"]
    rounds = sum(int(ballot.get("times", 1)) for ballot in vote["ballots"])
    outcome = "passed" if vote["votes_on"] == "rejection" else "failed"
    lost = {"date": "2020-01-13", "ballot": {"step": "confidence", "outcome": outcome}}
    return events + [lost] * rng.choice([0, 1, rounds, rounds])


def _disqualification(rng: Random, constitution: Data, people: list[str]) -> list[Data]:
    """Somebody barred from an office."""
    if rng.random() < 0.8:
        return []
    office = rng.choice([name for name in constitution["offices"] if name != "speaker"])
    return [
        {
            "date": "2020-01-25",
            "ruling": {"by": "court", "bars": rng.choice(people), "office": office},
        }
    ]


def _call_of_sitting(
    rng: Random, constitution: Data, events: list[Data], people: list[str]
) -> list[Data]:
    """A sitting for the next vote, perhaps on somebody."""
    if rng.random() < 0.3:
        return []
    step = _next_vote(constitution, events)
    is_on_one = constitution["steps"][step]["votes_on"] != "candidates"
    subject = {"candidate": rng.choice(people)} if is_on_one and rng.random() < 0.5 else {}
    return [{"date": "2020-01-28", "calls": {"step": step, "sitting": SITTING, **subject}}]


def _next_vote(constitution: Data, events: list[Data]) -> str:
    """The vote on a head of state where there is to be one and none has been elected, else the one on the government."""
    elected = any("elected" in event.get("ballot", {}) for event in events)
    return "head" if "head" in constitution["steps"] and not elected else "confidence"


# --- commitments ----------------------------------------------------------------------------------


def _agreement(rng: Random, header: Data, constitution: Data, parties: list[str]) -> list[Data]:
    """Perhaps a coalition agreement of two parties, with a leader, support or a condition."""
    if rng.random() < 0.8:
        return []
    first, second, *others = rng.sample(parties, len(parties))
    terms: Data = {"parties": [first, second]}
    if others and rng.random() < 0.4:
        terms["support"] = others[:1]
    if rng.random() < 0.6:
        terms["under"] = f"p_{first}"
        if rng.random() < 0.3:
            terms[rng.choice(["when", "unless"])] = _fact(rng, header, constitution)
    return [{"date": "2020-01-18", "agreement": terms}]


def _commitments(
    rng: Random, header: Data, constitution: Data, *, has_government: bool = False
) -> list[Data]:
    """One to six commitments, with what qualifies them."""
    events: list[Data] = []
    for number in range(rng.randint(1, 6)):
        author = rng.choice([*header["parties"], *header.get("blocs", {})])
        kinds = _kinds(rng, author, header, constitution)
        kind = "votes" if has_government and rng.random() < 0.5 else rng.choice(list(kinds))
        terms = {"id": f"c{number}", "by": author, **kinds[kind]}
        if kind == "votes" and rng.random() < (0.6 if has_government else 0.2):
            terms["motion"] = rng.choice(MOTIONS)
        if kind != "together":
            terms |= _some_members(rng, terms, header, [event["commits"] for event in events])
        terms |= _qualifiers(rng, header, constitution, is_on_vote=kind in (*ON_A_VOTE, "votes"))
        events.append({"date": "2020-01-20", "commits": terms})
    return events


def _some_members(rng: Random, terms: Data, header: Data, earlier: list[Data]) -> Data:
    """Perhaps ``except`` or ``members``, where it is clear which members are meant."""
    own = [other for other in earlier if other["by"] == terms["by"]]
    rebels = [other for other in own if "members" in other]
    seats = int(header["parties"].get(terms["by"], {}).get("seats", 0))
    left = seats - 1 - sum(int(other["members"]) for other in rebels)
    chance = rng.random()
    if left > 0 and chance < 0.12 and not rebels:
        return {"except": "1"}
    is_clear = not rebels or all("votes" in other for other in (terms, *rebels))
    is_on_vote = terms.keys() & {*ON_A_VOTE, "votes"} and not any(
        "except" in previous for previous in own
    )
    if left > 0 and chance > 0.7 and is_clear and is_on_vote:
        return {"members": str(rng.randint(1, left))}
    return {}


def _qualifiers(rng: Random, header: Data, constitution: Data, *, is_on_vote: bool) -> Data:
    """Perhaps a condition, some ballots, a last day, a sitting or another firmness."""
    terms: Data = {}
    if rng.random() < 0.15:
        terms[rng.choice(["when", "unless"])] = _fact(rng, header, constitution)
    if is_on_vote and rng.random() < 0.15:
        ids = {
            ballot["id"]
            for step in constitution["steps"].values()
            for ballot in step.get("ballots", [])
        }
        terms["ballots"] = [rng.choice(sorted(ids))]
    if rng.random() < 0.1:
        terms["until"] = rng.choice(["2020-01-31", "2020-02-05", SITTING])
    if is_on_vote and rng.random() < 0.1:
        terms["sitting"] = rng.choice([SITTING, SITTING, "2020-02-05"])
    if rng.random() < 0.08:
        terms["firmness"] = rng.choice(["preference", "red line"])
    return terms


def _kinds(rng: Random, author: str, header: Data, constitution: Data) -> dict[str, Data]:
    """One commitment of each kind that an author may make."""
    others = [name for name in header["parties"] if name != author]
    whole = [name for name in others if name != "free"]
    offices = [key for key in constitution["offices"] if key != "speaker"]
    person, another = (
        rng.choice([key for key in header["people"] if key != "outsider"]) for _ in range(2)
    )
    candidacy = {"office": rng.choice(offices), "candidate": person}
    of = {"office": rng.choice(offices), "of": [rng.choice(whole)]}
    depth = {"depth": rng.choice(["vote", "support", "quorum"])}
    step = rng.choice([key for key in constitution["steps"] if key != "charge"])
    outside = {"outside": "nothing"} if rng.random() < 0.5 else {}
    allies = (
        header["blocs"][author]["members"]
        if author in header.get("blocs", {})
        else [author, rng.choice(others)]
    )
    return {
        "stays_away": {"stays_away": step},
        "attends": {"attends": step},
        "backs": {"backs": rng.choice([candidacy, candidacy, of]), **depth},
        "second_choice": {"second_choice": rng.choice([candidacy, candidacy, of])},
        "votes": {"votes": rng.choice(["for", "against", "abstain", "absent"])},
        "refuses": {"refuses": rng.choice([candidacy, of]), **depth},
        "tolerates": {"tolerates": rng.choice([candidacy, {"candidate": person}])},
        "abstains": {"abstains": rng.choice([candidacy, {"candidate": person}])},
        "never_with": {
            "never_with": [rng.choice(whole)],
            **rng.choice([{}, {"cabinet_only": "true"}]),
        },
        "only_with": {"only_with": [rng.choice(whole)]},
        "not_relying_on": {"not_relying_on": [rng.choice(others)]},
        "opposition": {"opposition": rng.choice(["against", "free"])},
        "demands": {
            "demands": {
                "office": rng.choice(offices),
                "in": rng.choice([[person], [person, another]]),
            }
        },
        "together": {"together": allies, **outside},
    }


def _fact(rng: Random, header: Data, constitution: Data) -> Data | str:
    """A fact on which a commitment depends, or a phrase."""
    party = rng.choice([name for name in header["parties"] if name != "free"])
    office = rng.choice([key for key in constitution["offices"] if key != "speaker"])
    return rng.choice(
        [{"cabinet": [party]}, {"office": office, "in": [f"p_{party}"]}, "the paper is signed"]
    )
