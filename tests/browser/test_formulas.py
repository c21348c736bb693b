"""The builder's script against the model, on random choices.

The script evaluates exported formulas. The model's side uses none of them: a ballot is evaluated as a
recorded one is, and pledges by `broken_commitments` on a random way to settle what a choice leaves
open. Where the builder is meant to differ from that, a function below states the rule.
"""

import json
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from random import Random
from typing import Any

import pytest
from playwright.sync_api import Browser, Page

import formateur as fm
from formateur.analysis.counts.choices import (
    IN_FAVOR,
    Assignment,
    Choice,
    ChoiceModel,
    Split,
    truth_under,
)
from formateur.analysis.counts.effects import ActionEffect, Linkage
from formateur.analysis.counts.formulas import DecidedAt, evaluate
from formateur.analysis.counts.outcome import (
    Outcome,
    ProjectedBallot,
    VotingUnit,
    broken_commitments,
)
from formateur.analysis.divisions import REVERSED, Division
from formateur.analysis.goals.candidates import party_of
from formateur.analysis.goals.members import MemberRange
from formateur.history.succession import polities
from formateur.record.situation import Situation
from formateur.report.lead.outlook import Outlook
from formateur.report.parts.counts import chamber_count
from formateur.report.polity.ballot_builder import BALLOT_CHOICES, BallotBuilder, create_votes
from formateur.report.polity.coalition_builder import (
    CHOICES,
    Builder,
    CoalitionBuilder,
    create_builder,
)
from formateur.storage.files import load_period
from formateur.voting.evaluation import Truth, evaluate_ballot, evaluate_condition
from formateur.voting.rules import MostVotes
from formateur.voting.tally import Action, Cell, Tally
from formateur.web.addresses import published_days
from formateur.web.figures.builder_data import builder_data
from formateur.web.figures.seating import Seating
from formateur.web.render import STATIC
from helpers.formations import random_situation
from helpers.small import ALLIES_VETO

DAYS = (
    ("iraq-2021", "2022-02-06"),  # a quorum, with blocs and independents
    ("iraq-2010", "2010-12-16"),  # votes on conditions
    ALLIES_VETO,  # refusals to rely on a party
    ("israel-2021", "2021-06-12"),  # rebels
    ("sweden-2018", "2018-11-13"),  # negative parliamentarism
    ("sweden-2018", "2019-01-17"),
    ("spain-2016", "2016-08-30"),  # a majority of the members
    ("spain-2016", "2016-10-28"),  # more for than against
    ("northern-ireland-2022", "2022-05-29"),  # thresholds in groups
    ("thuringia-2019", "2020-02-19"),  # most votes win
    ("nepal-2026", "2026-03-12"),
    ("germany-2017", "2017-11-21"),
    ("netherlands-2021", "2021-04-02"),  # talks without a candidate
    ("sweden-2018", "2018-12-11"),
    ("bosnia-2018", "2018-11-12"),
    ("netherlands-2023", "2025-08-22"),
    ("germany", "2025-11-01"),
    ("britain", "2025-11-01"),
    ("india", "2025-11-01"),
    ("united-states", "2025-11-01"),
)
SCRIPT = """text => {
  const [count, given, lists] = JSON.parse(text), model = count === "ballot" ? Formulas.unpack(...given) : given;
  return JSON.stringify(lists.map(list => Formulas[count](model, new Map(list))));
}"""


@pytest.fixture(scope="module")
def page(browser: Browser) -> Iterator[Page]:
    with browser.new_page() as page:
        page.add_script_tag(path=STATIC / "formulas.js")
        yield page


# --- whether it passes ----------------------------------------------------------------------------


def passes(model: ChoiceModel, assignment: Assignment) -> bool:
    """Return whether a ballot passes whatever the undeclared do."""
    question, ballot = model.effects.question, model.ballot
    vote = question.votes[ballot.vote]
    rule = vote.rule(question.procedure, ballot.ballot)
    assert rule
    must_fail = rule.votes_on == "rejection"
    yes, no = (Cell.AGAINST, Cell.IN_FAVOUR) if must_fail else (Cell.IN_FAVOUR, Cell.AGAINST)
    cells_of = {
        **dict.fromkeys(IN_FAVOR, frozenset({yes})),
        Choice.ABSTAINS: frozenset({Cell.ABSTAINING}),
        Choice.ATTENDS: frozenset({yes, no}),
        Choice.UNDECLARED: frozenset(Cell),
        Choice.AGAINST: frozenset({no}),
        Choice.ABSENT: frozenset({Cell.ABSENT}),
    }
    winner = model.holders.get(vote.fills or "")
    on_paper = question.rivals_at(vote, ballot.ballot, question.procedure)
    rivals = tuple(rival for rival in on_paper if rival is None or rival != winner)
    units = []
    for members, choices in zip(model.units, assignment, strict=True):
        # To refuse one candidate is no vote for a rival whom they have refused too.
        refused = {r for r in rivals if members not in model.effects.voters_for(r, ballot)}
        for choice, seats in choices.items():
            cells = cells_of[Choice(choice)]
            if rivals and refused == {*rivals}:
                cells = cells - {Cell.AGAINST} or frozenset({Cell.ABSTAINING})
            group = dict(members.places)[ballot.vote]
            units.append(VotingUnit(seats, cells, group, frozenset(refused)))
    checks = [(rule.quorum, Truth.TRUE)] if rule.quorum else []
    is_anybody_enough = isinstance(rule.needs, MostVotes) and question.accepts_any_winner(vote)
    if not is_anybody_enough:
        checks.append((rule.needs, Truth.FALSE if must_fail else Truth.TRUE))
    projected = ProjectedBallot(tuple(units), rivals or (None,))
    composition = question.compositions[ballot.vote]
    return all(
        evaluate_condition(condition, composition, projected, rule.conditions).truth is expected
        for condition, expected in checks
    )


def with_undeclared_in_favor(assignment: Assignment) -> Assignment:
    members = (Counter(choices).elements() for choices in assignment)
    return [Counter(Choice.FOR if c == Choice.UNDECLARED else c for c in unit) for unit in members]


# --- what it breaks -------------------------------------------------------------------------------


def overlap(members: MemberRange, other: MemberRange) -> bool:
    is_apart = members.last < other.first or other.last < members.first
    return members.party == other.party and not is_apart


def choices_by_range(model: ChoiceModel, assignment: Assignment) -> dict[MemberRange, Counter[str]]:
    """Return the choices of the model's own ranges, which may be cut otherwise than the units."""
    by_member: dict[str, dict[int, str]] = {}
    for unit, choices in zip(model.units, assignment, strict=True):
        listed = Counter(choices).elements()
        by_member.setdefault(unit.party, {}).update(enumerate(listed, unit.first))
    return {
        members: Counter(
            by_member[members.party][number] for number in range(members.first, members.last + 1)
        )
        for members in model.effects.question.members
        if members.is_counted(model.ballot.vote)
    }


def action_of(choice: str) -> Action | None:
    """Rule: a vote against is no help."""
    others = {"abstains": Action.ABSTAINS, "absent": Action.STAYS_AWAY, "attends": Action.ATTENDS}
    return Action.FOR if choice in IN_FAVOR else others.get(choice)


def settle(model: ChoiceModel, choices: Mapping[MemberRange, Counter[str]], rng: Random) -> Outcome:
    """Return an outcome with these choices, in which chance decides all that they leave open."""
    question, ballot = model.effects.question, model.ballot
    is_about_cabinet = question.votes[ballot.vote].leads
    may_join = {Choice.FOR, Choice.UNDECLARED} if model.holders else {Choice.FOR}
    cabinet, actions = set(), Counter[tuple[MemberRange, int, Action]]()
    for members, numbers in choices.items():
        is_open = not is_about_cabinet or not may_join.isdisjoint(numbers)
        if not members.is_individual and (
            numbers[Choice.CABINET] or (is_open and rng.random() < 0.5)
        ):
            cabinet.add(members.party)
        for choice, seats in numbers.items():
            if action := action_of(choice):
                actions[members, ballot.vote, action] += seats
    holders = {office: rng.choice(who) for office, who in question.candidates.items() if who}
    inside = [who for who in model.leaders if party_of(question.situation, who) in cabinet]
    if inside and question.leading:
        holders[question.leading] = inside[0]
    ballots = {
        DecidedAt(vote, rng.choice(conditions).ballot)
        for vote, conditions in enumerate(question.winning_conditions())
        if conditions and vote != ballot.vote
    }
    holders |= model.holders
    return Outcome(holders, frozenset(cabinet), frozenset({ballot, *ballots}), actions)


def is_relied_on(separation: Linkage, model: ChoiceModel, assignment: Assignment) -> bool:
    """Rule: a government relies on a party that is in it, or without whose help it would fail."""
    is_other = [any(overlap(unit, other) for other in separation.others) for unit in model.units]
    pairs = list(zip(is_other, assignment, strict=True))
    theirs = {choice for is_theirs, choices in pairs if is_theirs for choice in choices}
    without = [{Choice.UNDECLARED: sum(c.values())} if is_theirs else c for is_theirs, c in pairs]
    helps = not theirs.isdisjoint(IN_FAVOR) or passes(model, assignment)
    return Choice.CABINET in theirs or (helps and not passes(model, without))


def is_honored(promise: ActionEffect, choice: str) -> bool:
    """Rule: a promise is broken by doing less than the most that it promised."""
    actions = promise.actions
    if choice in (*IN_FAVOR, Choice.ATTENDS, Choice.UNDECLARED) or actions == {Action.STAYS_AWAY}:
        return True
    if Action.FOR in actions:
        return False
    if choice == Choice.ABSENT:
        return Action.STAYS_AWAY in actions
    return choice == Choice.ABSTAINS or Action.ABSTAINS not in actions


def broken_besides(
    model: ChoiceModel, choices: Mapping[MemberRange, Counter[str]], outcome: Outcome
) -> Iterator[str]:
    """Yield what only the builder counts: promises not honoured, and boycotters who vote against."""
    for members, numbers in choices.items():
        promises, refusals = (
            [
                e
                for e in table.get((members, model.ballot.vote), ())
                if evaluate(e.holds, outcome.truth)
            ]
            for table in (model.effects.promises, model.effects.refusals)
        )
        for promise in promises:
            is_excused = any(promise.actions & refusal.actions for refusal in refusals)
            if not is_excused and not all(is_honored(promise, c) for c in numbers):
                yield promise.source
        for refusal in refusals:
            is_boycott = refusal.actions & {Action.ATTENDS, Action.STAYS_AWAY} == {Action.ATTENDS}
            if is_boycott and numbers[Choice.AGAINST]:
                yield refusal.source


def at_stake_elsewhere(model: ChoiceModel, outcome: Outcome) -> set[str]:
    """Rule: what binds members at another vote is never shown as kept."""
    return {
        effect.source
        for table in (model.effects.promises, model.effects.refusals)
        for (_, vote), effects in table.items()
        for effect in effects
        if vote != model.ballot.vote and evaluate(effect.holds, outcome.truth)
    }


def compare_pledges(
    builder: Builder, model: ChoiceModel, result: Any, assignment: Assignment, rng: Random
) -> None:
    """What the script calls broken is so in any outcome, and what it calls kept in none."""
    choices = choices_by_range(model, assignment)
    outcome = settle(model, choices, rng)
    relying = [s for s in model.effects.separations if is_relied_on(s, model, assignment)]
    broken = {*broken_commitments(replace(model.effects, separations=relying), outcome)}
    broken.update(broken_besides(model, choices, outcome))
    kept = builder.pledges.keys() - {*result["broken"], *result["undecided"]}
    assert {*result["broken"]} - broken == set()
    assert kept & (broken | at_stake_elsewhere(model, outcome)) == set()
    on_record = broken & builder.situation.commitments.keys()
    assert on_record - model.breaches.keys() == set()


# --- the comparison -------------------------------------------------------------------------------


def random_settings(builder: Builder, offered: tuple[Choice, ...], rng: Random) -> dict[str, Split]:
    """Move a few groups or nearly all, and split some; half the time towards a majority."""
    share = rng.choice((0.15, 0.5, 0.95))
    offered += offered[:1] * rng.choice((0, len(offered)))
    settings: dict[str, Split] = {}
    for group in builder.groups:
        if rng.random() < share:
            seats, choices = group.party.seats, (*offered, *builder.start_of(group))
            split = Counter({rng.choice(choices): rng.randint(0, seats) * (rng.random() < 0.15)})
            split[rng.choice(choices)] += seats - split.total()
            settings[group.id] = +split
    return settings


def run_script(page: Page, count: str, model: object, samples: list[dict[str, Split]]) -> Any:
    lists = [[*settings.items()] for settings in samples]
    return json.loads(page.evaluate(SCRIPT, json.dumps([count, model, lists])))


def compare(page: Page, situation: Situation, number: int) -> Iterator[str]:
    """Compare ``number`` settings of a day's builder, and yield a label for each feature met."""
    outlook, rng = Outlook(situation), Random(f"{situation.period.id} {situation.day}")
    if not (builder := create_builder(outlook)):
        return
    model, offered = builder.model, CHOICES[builder.mode]
    data = builder_data(Seating(builder.count, situation, builder), [builder], [])["coalitions"][0]
    samples = [{}, *(random_settings(builder, offered, rng) for _ in range(number - 1))]
    results = run_script(page, "coalition", data, samples)
    for settings, result in zip(samples, results, strict=True):
        assignment = [+Counter(choices) for choices in result["assignment"]]
        try:
            assert assignment == [+Counter(choices) for choices in builder.assignment(settings)]
            assert [choices.total() for choices in assignment] == [u.seats for u in model.units]
            assert (result["verdict"] == "passes") == passes(model, assignment)
            if result["verdict"] in ("open", "fails"):
                can_pass = passes(model, with_undeclared_in_favor(assignment))
                assert (result["verdict"] == "open") == can_pass
            if result["verdict"] == "unmet":  # the line is reached, and yet it does not pass
                assert builder.requirement is not None
                assert truth_under(model.inequality(builder.requirement), assignment)
            assert result["broken"] == builder.broken(assignment)
            compare_pledges(builder, model, result, assignment, rng)
        except AssertionError as error:
            error.add_note(f"{situation.period.id}, {situation.day}, {builder.mode}: {settings}")
            raise
        yield from ("settings", builder.mode, result["verdict"], *features(builder))
        yield from ["broken"] * len(result["broken"]) + ["undecided"] * len(result["undecided"])
        yield from ["kept"] * (len(builder.pledges) - len(result["broken"] + result["undecided"]))
        yield from ["split"] * any(len(split) > 1 for split in settings.values())


def features(builder: CoalitionBuilder) -> Iterator[str]:
    rules = [rule for condition in builder.model.conditions for rule in condition.requirements]
    present = {
        "negative": any(rule.counts == "against" for rule in rules),
        "contest": any(rule.rivals for rule in rules),
        "group threshold": any(rule.group for rule in rules),
        "bloc": any(len(group.party.parties) > 1 for group in builder.groups),
        "independents": any(unit.is_individual for unit in builder.model.units),
        "separation": bool(builder.model.effects.separations),
        "unity": bool(builder.model.effects.unities),
    }
    return (name for name, is_present in present.items() if is_present)


def compare_all(page: Page, situations: Iterable[Situation], number: int) -> Counter[str]:
    return Counter(label for situation in situations for label in compare(page, situation, number))


@pytest.mark.browser
def test_script_and_model_agree_on_thousands_of_random_choices(page: Page) -> None:
    counts = compare_all(page, (fm.load(name).on(day) for name, day in DAYS), 120)
    # In the last two, an attendance is needed for only one of two ways to win.
    counts += compare_all(page, map(random_situation, (*range(125), 218, 279)), 25)
    expected = (
        *CHOICES,
        *("passes", "open", "fails", "broken", "undecided", "kept", "split"),
        *("negative", "contest", "group threshold", "bloc", "independents", "separation", "unity"),
    )
    assert counts["settings"] >= 5000
    assert [label for label in expected if counts[label] < 100] == []
    assert counts["unmet"] > 0  # rare: it takes a quorum or a group that fails by itself
    assert counts["undecided"] < counts["broken"] + counts["kept"]


# --- the ballots of the menu ----------------------------------------------------------------------

DECIDED = (Choice.FOR, Choice.AGAINST, Choice.ABSTAINS, Choice.ABSENT)


def engine_outcome(division: Division, assignment: Assignment, undeclared: Choice) -> str:
    """Evaluate a division as a recorded ballot, in which all the ``undeclared`` do the same."""
    seats: dict[str | None, Counter[str]] = {None: Counter()}
    seats |= {group: Counter() for group in division.composition.groups}
    neutral = "abstaining" if division.rule.may_abstain else "not_voting"
    cells = {"for": "in_favour", "against": "against", "abstains": neutral, "absent": "absent"}
    cells["undeclared"] = cells[undeclared]
    cells["attends"] = cells[Choice.AGAINST if undeclared is Choice.ABSENT else undeclared]
    for unit, choices in zip(division.units, assignment, strict=True):
        for group in {None, unit.places[0][1]}:
            for choice, number in choices.items():
                seats[group][cells[choice]] += number
    names = ("in_favour", "against", "abstaining", "invalid", "not_voting", "absent")
    figures = {group: {name: seats[group][name] for name in names} for group in seats}
    whole: dict[str, Any] = figures.pop(None)
    if isinstance(division.rule.needs, MostVotes):
        whole["votes"] = {"own": whole.pop("in_favour"), "rival": whole.pop("against")}
    counted = {group: figures[group] for group in figures if division.groups or division.chair}
    tally = Tally.model_validate({**whole, "groups": counted})
    # The flag only forbids a report of abstentions, which the page counts as not voting.
    rule = replace(division.rule, may_abstain=True)
    result = evaluate_ballot(rule, tally, division.composition, held=False)
    return "failed" if result.elected == "rival" else str(result.outcome)


def engine_verdict(division: Division, assignment: Assignment) -> str:
    is_open = any({"undeclared", "attends"} & {*choices} for choices in assignment)
    outcomes = {engine_outcome(division, assignment, c) for c in DECIDED[: 4 if is_open else 1]}
    if "passed" in outcomes:
        return "passes" if outcomes == {"passed"} else "open"
    return outcomes.pop().replace("failed", "fails") if len(outcomes) == 1 else "fails"


def division_with(
    ballot: BallotBuilder, numbers: Mapping[Choice, int], rng: Random
) -> dict[str, Split]:
    """Return settings in which random members make each choice; all others are absent."""
    members = [*Counter(numbers).elements()]
    members += [Choice.ABSENT] * (ballot.division.composition.whole.seated - len(members))
    rng.shuffle(members)
    return {g.id: Counter(members.pop() for _ in range(g.party.seats)) for g in ballot.groups}


def random_divisions(ballot: BallotBuilder, number: int, rng: Random) -> list[dict[str, Split]]:
    """Return the record, two ties, a walkout, and ``number`` random settings."""
    seated = ballot.division.composition.whole.seated
    half, some = seated // 2, rng.randint(0, seated // 2)
    return [
        {},
        division_with(ballot, {Choice.FOR: half, Choice.AGAINST: half}, rng),
        division_with(ballot, {Choice.FOR: some, Choice.AGAINST: some}, rng),
        division_with(ballot, {Choice.FOR: some, Choice.UNDECLARED: rng.randint(0, half)}, rng),
        *(random_settings(ballot, BALLOT_CHOICES, rng) for _ in range(number)),
    ]


def assert_line_decides(division: Division, result: Any) -> None:
    """With as many as the line says, and all other voters opposed, it is decided; not with fewer."""
    tally, line = result["tally"], result["line"]
    voters = result["seated"] - tally["abstains"] - tally["absent"]
    if line is None or division.chair or not 0 < line <= voters:
        return
    counted, others = ("against", "for") if division.is_negative else ("for", "against")
    unbound = replace(division, model=None, whip=None)
    vars(unbound)["rule"] = replace(division.rule, quorum=None)
    vars(unbound)["units"] = (MemberRange("", 1, result["seated"], True, ((0, None),)),)
    for number in (line, line - 1):
        seats = {**tally, "undeclared": 0, "attends": 0, counted: number, others: voters - number}
        has_passed = engine_outcome(unbound, [seats], Choice.FOR) == "passed"
        assert has_passed == ((number == line) != division.is_negative)


def compare_ballot(ballot: BallotBuilder, result: Any, settings: Any, rng: Random) -> None:
    division = ballot.division
    assignment = [Counter(choices) for choices in result["assignment"]]
    assert assignment == ballot.assignment(settings)
    assert [choices.total() for choices in assignment] == [unit.seats for unit in ballot.units]
    assert result["verdict"] == engine_verdict(division, assignment)
    assert_line_decides(division, result)
    assert result["broken"] == ballot.broken(assignment)
    if division.model and ballot.pledges:
        turn = REVERSED if division.is_against_government else {}
        listed = assignment[: len(division.model.units)]
        on_goal = [{turn.get(Choice(c), c): n for c, n in unit.items()} for unit in listed]
        compare_pledges(ballot, division.model, result, on_goal, rng)


def compare_ballots(page: Page, situations: Iterable[Situation], number: int) -> Counter[str]:
    """Compare each distinct ballot of some days, and count the verdicts and the kinds of rule."""
    counts, compared = Counter[str](), set()
    for situation in situations:
        votes, chamber = create_votes(Outlook(situation)), chamber_count(situation)
        if not votes or chamber is None:
            continue
        data = builder_data(Seating(chamber, situation), [], votes)
        rng = Random(f"{situation.period.id} {situation.day}")
        ballots = [ballot for vote in votes for ballot in vote.ballots]
        models = [model for vote in data["votes"] for model in vote["ballots"]]
        counts["ballots"] += len(ballots)
        for ballot, model in zip(ballots, models, strict=True):
            division = ballot.division
            # Apart from its words, a ballot is often that of the day before, and a bill the budget.
            groups, units, pledges, _sources, rule, _words = (data["shared"][i] for i in model)
            key = repr((groups, units, pledges, rule, division.key, division.rule))
            if key in compared:
                continue
            compared.add(key)
            if not division.is_countable:
                counts["uncountable"] += 1
                continue
            samples = random_divisions(ballot, number, rng)
            results = run_script(page, "ballot", [model, data["shared"]], samples)
            for settings, result in zip(samples, results, strict=True):
                try:
                    compare_ballot(ballot, result, settings, rng)
                except AssertionError as error:
                    error.add_note(
                        f"{situation.period.id}, {situation.day}, {ballot.id}: {settings}"
                    )
                    raise
                counts.update(
                    ["divisions", result["verdict"], *["broken"] * bool(result["broken"])]
                )
            kinds = {
                "negative": division.is_negative,
                "chair": division.chair,
                "groups": division.groups,
            }
            counts.update(filter(kinds.get, kinds))
    return counts


@pytest.mark.browser
def test_script_and_engine_agree_on_random_divisions_of_every_vote(page: Page) -> None:
    latest = (polity.on(polity.ends) for polity in polities())
    counts = compare_ballots(page, latest, 4)
    counts += compare_ballots(page, (fm.load(name).on(day) for name, day in DAYS), 4)
    assert counts["ballots"] > 900
    verdicts = ("passes", "open", "fails", "tie", "no_quorum", "broken")
    assert [label for label in verdicts if counts[label] < 50] == []
    assert [label for label in ("negative", "chair", "groups") if counts[label] < 3] == []


@pytest.mark.browser
def test_a_ballot_that_two_days_share_is_compared_once(page: Page) -> None:
    days = [fm.load("Germany").on(day) for day in ("2025-08-01", "2025-08-02")]
    one, both = compare_ballots(page, days[:1], 1), compare_ballots(page, days, 1)
    assert both["ballots"] == 2 * one["ballots"]
    assert both["divisions"] == one["divisions"] > 0


@pytest.mark.slow
@pytest.mark.parametrize("name", fm.library_formations())
def test_they_agree_on_every_published_day(page: Page, name: str) -> None:
    record = load_period(name)
    days = [record.on(day) for day in published_days(record)]
    compare_all(page, days, 20)
    compare_ballots(page, days, 6)
