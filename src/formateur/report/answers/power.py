"""Reports on voting power, and on minimal coalitions by seats alone."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from fractions import Fraction
from itertools import islice
from typing import Any

from formateur.analysis.goals.question import Goal
from formateur.analysis.power.game import PROCEDURE, VotingGame
from formateur.analysis.power.players import Player
from formateur.constitution.step_text import step_label
from formateur.formatting import format_decimal, format_exact, format_large, percent, sentence
from formateur.record.situation import Situation
from formateur.report.document.columns import Column
from formateur.report.document.messages import (
    join,
    phrase,
    plain_note,
    say,
    say_hint,
    say_note,
    sum_evidence,
    with_evidence,
)
from formateur.report.document.reports import Report
from formateur.report.document.sections import Row, Sentence, Table
from formateur.report.document.tables import build_table, table_report
from formateur.report.wording.assemble import date_conclusion, dateline
from formateur.report.wording.fact_evidence import rule_evidence, seat_evidence
from formateur.report.wording.naming import Names
from votegames import (
    INDICES,
    MEASURES,
    THEORIES,
    AnyGame,
    Coalition,
    CoalitionFilter,
    Game,
    Prediction,
    SizeError,
    UndefinedError,
    Values,
    blocking_quota,
    count_minimal_winning,
    count_winning,
    dictator,
    members,
    minimal_winning,
    veto_players,
)

SHORT_FRACTION = 7  # characters
MAX_COLUMNS = 4  # indices side by side; so many leave no room for fractions
USUAL = ("penrose-banzhaf", "banzhaf", "shapley-shubik")
OF_QUORUMS = ("passage", "decides", "no-show", "net-no-show")
KNOWN = {**INDICES, **MEASURES}


def _game_report(
    kind: str,
    game: VotingGame,
    situation: Situation | None,
    lead: Iterable[Sentence],
    tables: Iterable[Table],
    notes: Iterable[Sentence],
) -> Report:
    """Return a report on a vote, headed by where and when it is, with its rule among the notes."""
    rule = {"ballot": game.label, "rule": game.rule_text, "article": game.cite}
    remarks = [say_note("power-rule", rule=game.rule_text, cite=game.cite or None)]
    remarks += [plain_note(sentence(note)) for note in game.notes]
    sections = [*tables, build_table("rule", [rule])]
    vote = _name_vote(game.label, situation) if situation else None
    title = phrase("power-title", kind=kind, vote=vote)
    lead = [*lead, *_describe_quotas(game, situation)]
    if situation and lead:
        step = game.label.partition(".")[0]
        chamber = situation.composition(step if step in situation.procedure.elements else None)
        inputs = seat_evidence(situation, chamber.chamber) + rule_evidence(
            situation, step, game.cite
        )
        lead = [with_evidence(item, inputs) for item in lead]
        lead[0] = date_conclusion(lead[0], situation)
    report = table_report(kind, title, lead, sections, [*remarks, *notes])
    if situation is None:
        return report
    title = phrase("power-dateline", dateline=dateline(situation), title=title)
    place = situation.polity.id
    return replace(
        report,
        title=title,
        place=place,
        date=situation.day,
        lists_sources=False,
    )


def _name_players(vote: VotingGame, situation: Situation | None) -> VotingGame:
    """Return the game with its players named as a sentence names them."""
    if situation is None:
        return vote
    names, actors = Names(situation), {*situation.parties, *situation.blocs}
    players = (
        replace(player, name=names.party(player.id)) if player.id in actors else player
        for player in vote.players
    )
    return replace(vote, players=tuple(players))


def _name_vote(ballot: str, situation: Situation) -> str | None:
    """Return the name of a ballot or motion; None for the whole procedure."""
    step = ballot if ballot.startswith("motions.") else ballot.partition(".")[0]
    if (kind := Goal.parse(ballot).decision) and step not in situation.procedure.steps:
        return phrase("pledge-motion", motion=kind)
    return None if ballot == PROCEDURE else step_label(situation.procedure, step)


def _describe_quotas(vote: VotingGame, situation: Situation | None) -> Iterator[Sentence]:
    """Say how many carry a vote and how many stop it, and who decides alone."""
    game, names = vote.simple_game, list(_name_players(vote, situation).names.values())
    if isinstance(game, bool):
        yield say("power-settled", sum_evidence("evidence-game"), passes=game)
        return
    if isinstance(game, Game):
        yield say(
            "power-quota",
            sum_evidence("evidence-game"),
            quota=f"{game.quota:,}",
            total=f"{game.total:,}",
        )
    if blockers := blocking_quota(game):
        yield say("power-blocking", sum_evidence("evidence-game"), number=f"{blockers:,}")
    if (player := dictator(game)) is not None:
        yield say("power-dictator", sum_evidence("evidence-game"), who=names[player])
    elif needed := veto_players(game):
        yield say(
            "power-veto",
            sum_evidence("evidence-game"),
            who=join(names[player] for player in needed),
        )


def methods_report(kind: str, methods: Mapping[str, Any], attribute: str) -> Report:
    """List the ``indices`` or the ``theories``, each with an ``attribute`` and its source."""
    rows = [
        {"name": key, "description": getattr(method, attribute), "source": method.cite}
        for key, method in methods.items()
    ]
    table = build_table(kind, rows, ("name", "description", "source"))
    return table_report(kind, phrase("power-methods", kind=kind), (), [table])


# --- power ----------------------------------------------------------------------------------------


def power_report(vote: VotingGame, indices: Sequence[str], situation: Situation | None) -> Report:
    """Report each player's voting power, by the usual indices or by those asked for."""
    values: dict[str, Values] = {}
    left_out = []
    for key in indices or (*USUAL, *(OF_QUORUMS if vote.has_quorum else ())):
        try:
            values[key] = vote.power(key)
        except (UndefinedError, SizeError) as error:
            left_out.append({"index": key, "reason": str(error)})
    collective = {key: column[0] for key, column in values.items() if KNOWN[key].is_collective}
    tables = [
        *_player_tables(vote, {key: values[key] for key in values if key not in collective}),
        _measure_table(collective),
        build_table("left_out", left_out),
    ]
    notes = [say_note("power-a-priori")]
    for key in values:
        index = KNOWN[key]
        notes.append(
            say_note(
                "power-index", name=index.name, id=key, text=index.description, cite=index.cite
            )
        )
    notes += [
        say_note("power-left-out", index=row["index"], reason=row["reason"]) for row in left_out
    ]
    lead = _most_power(_name_players(vote, situation), values)
    return _game_report("power", vote, situation, lead, tables, notes)


def _measure_table(measures: Mapping[str, Fraction | float]) -> Table:
    rows, shown = [], []
    for key, value in measures.items():
        row = {"measure": key, "value": format_exact(value), "description": KNOWN[key].description}
        rows.append(row)
        shown.append(row | {"value": format_decimal(value)})
    fields = ("measure", "value", "description")
    table = build_table("measures", rows, fields, phrase("power-measures"), shown)
    return replace(table, schema={"value": Column("value", "number", "the value of the measure")})


def _player_tables(vote: VotingGame, values: Mapping[str, Values]) -> Iterator[Table]:
    """Yield the players with all their values: each table shows a few of them."""
    rows, shown = [], []
    for place, player in enumerate(vote.players):
        row = {
            "id": player.id,
            "name": player.name,
            "weight": player.seats,
            "members": player.count,
        }
        rows.append(row | {key: format_exact(column[place]) for key, column in values.items()})
        shown.append(
            row | {key: _cell(column, place, len(values)) for key, column in values.items()}
        )
    schema = {key: Column(key, "number", KNOWN[key].description) for key in values}
    has_pools = any(player.count > 1 for player in vote.players)
    fields, keys = ("name", "weight", "members")[: 2 + has_pools], list(values)
    for start in range(0, len(keys) or 1, MAX_COLUMNS):
        table = build_table(f"players_{start}" if start else "players", rows, fields, "", shown)
        heads = {key: KNOWN[key].name for key in keys[start : start + MAX_COLUMNS]}
        yield replace(table, columns={**table.columns, **heads}, schema=schema)


def _cell(values: Values, place: int, columns: int) -> str:
    """Return a value, with its fraction if there is room and all of the column are short."""
    value = values[place]
    is_short = all(len(str(format_exact(other))) <= SHORT_FRACTION for other in values)
    if is_short and columns < MAX_COLUMNS and isinstance(value, Fraction):
        return str(value) if value.denominator == 1 else f"{format_decimal(value)} = {value}"
    return format_decimal(value)


def _most_power(vote: VotingGame, values: Mapping[str, Values]) -> Iterator[Sentence]:
    """Name the three players with most power; nobody if all have the same."""
    key = next((key for key in reversed(USUAL) if key in values), None)
    if key and len({*values[key]}) > 1:
        ranked = sorted(zip(vote.players, values[key], strict=True), key=lambda pair: -pair[1])[:3]
        shares = (f"{player.name} ({percent(value)})" for player, value in ranked if value)
        if listed := join(shares):
            yield say(
                "power-most", sum_evidence("evidence-game"), index=INDICES[key].name, players=listed
            )


# --- coalitions -----------------------------------------------------------------------------------


def coalitions_report(
    vote: VotingGame,
    wanted: CoalitionFilter,
    predictions: Sequence[Prediction],
    situation: Situation | None,
    *,
    blocking: bool,
    limit: int,
) -> Report:
    """Report the minimal winning or blocking coalitions, and what coalition theories predict."""
    fields = ("coalition", "seats", "parties")
    if isinstance(vote.simple_game, bool):
        tables = [build_table("coalitions", [], fields)]
        return _game_report("seats", vote, situation, (), tables, [say_note("power-arithmetic")])
    games = {"winning": vote.simple_game, "blocking": vote.simple_game.dual()}
    game = games["blocking" if blocking else "winning"]
    listed = list(islice(minimal_winning(game, wanted), limit + 1))
    coalitions = [_members_of(coalition, vote) for coalition in listed[:limit]]
    rows = [_coalition_row(players) for players in coalitions]
    shown = [_coalition_row(item) | {"coalition": ", ".join(_labels(item))} for item in coalitions]
    keeps_refusals = bool(vote.incompatible_pairs) and not blocking
    title = phrase("power-coalitions", blocking=blocking, keeps_refusals=keeps_refusals)
    tables = [build_table("coalitions", rows, fields, title, shown), _count_table(games)]
    if predictions:
        tables.append(_theory_table(predictions, vote))
    lead = (
        [say("power-all-refused", sum_evidence("evidence-game"))]
        if keeps_refusals and not rows
        else []
    )
    for coalition in listed[:1]:
        players = _members_of(coalition, _name_players(vote, situation))
        goal = "government" if vote.label == PROCEDURE else "vote"
        who, goal = join(_labels(players)), "block" if blocking else goal
        lead.append(
            say(
                "power-first",
                sum_evidence("evidence-game"),
                who=who,
                number=len(players),
                goal=goal,
            )
        )
    notes = []
    if len(listed) > limit:
        notes += [say_note("power-cut", limit=limit), say_hint("coalitions-more")]
    notes.append(_describe_refusals(vote) if keeps_refusals else say_note("power-arithmetic"))
    notes += _describe_unplaced(predictions, vote)
    return _game_report("seats", vote, situation, lead, tables, notes)


def _members_of(coalition: Coalition, vote: VotingGame) -> list[Player]:
    owners = [player for player in vote.players for _ in range(player.count)]
    players = (owners[place] for place in members(coalition))
    return sorted(players, key=lambda player: (-player.seats, player.id))


def _coalition_row(players: Sequence[Player]) -> dict[str, Any]:
    ids, seats = [player.id for player in players], sum(player.seats for player in players)
    return {"coalition": ids, "seats": seats, "parties": len(players)}


def _labels(players: Iterable[Player]) -> list[str]:
    numbers = Counter(player.name for player in players)
    return [name if number == 1 else f"{name} x{number}" for name, number in numbers.items()]


def _count_table(games: Mapping[str, AnyGame]) -> Table:
    """Return how many coalitions win or block, and how many of them are minimal."""
    numbers: dict[str, int | None] = dict.fromkeys([*games, *(f"minimal_{name}" for name in games)])
    for name, game in games.items():
        with suppress(SizeError):
            numbers[name] = int(count_winning(game))
        with suppress(SizeError):
            numbers[f"minimal_{name}"] = int(sum(count_minimal_winning(game)))
    rows = [{"kind": kind, "number": number} for kind, number in numbers.items()]
    shown = [
        {
            "kind": phrase("power-kind", kind=kind),
            "number": phrase("power-uncounted") if number is None else format_large(number),
        }
        for kind, number in numbers.items()
    ]
    return build_table("counts", rows, ("kind", "number"), phrase("power-counts"), shown)


def _theory_table(predictions: Sequence[Prediction], vote: VotingGame) -> Table:
    keys = ("theory", "coalitions", "count", "parties", "cabinets", "why_not", "unplaced")
    rows: list[Row] = []
    shown = []
    for prediction in predictions:
        rows.append({key: getattr(prediction, key) for key in keys})
        name = THEORIES[prediction.theory].name + " *" * bool(prediction.unplaced)
        expects = replace(prediction, unplaced=()).describe(vote.names)
        shown.append({"theory": name, "expects": expects})
    return build_table("theories", rows, ("theory", "expects"), phrase("power-theories"), shown)


def _describe_unplaced(predictions: Sequence[Prediction], vote: VotingGame) -> Iterator[Sentence]:
    """Say which parties the theories had to leave out for lack of a position."""
    if missing := {party for prediction in predictions for party in prediction.unplaced}:
        seats = {
            party: number for party, number in vote.parliament().seats.items() if party in missing
        }
        single = [party for party, number in seats.items() if number == 1]
        names = [vote.names[party] for party in seats if party not in single or len(single) == 1]
        names += [phrase("power-single", number=len(single))] if len(single) > 1 else []
        yield say_note("power-unplaced", who=join(names), seats=sum(seats.values()))
    if predictions:
        yield say_hint("power-theory-list")


def _describe_refusals(vote: VotingGame) -> Sentence:
    """List the pairs of parties that refuse to sit together."""
    pairs = set()
    for pair in vote.incompatible_pairs:
        pairs.add(str(join(sorted(vote.names.get(player, player) for player in pair))))
    return say_note("power-refusals", pairs="; ".join(sorted(pairs)))
