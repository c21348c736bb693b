"""The question ``coalitions``: routes, winning and blocking coalitions, and voting power."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import TYPE_CHECKING

from formateur.analysis.goals.question import build_question
from formateur.constitution.decisions import DecisionKind
from formateur.errors import FormateurError, UnknownNameError
from formateur.questions.arguments import (
    DateArgument,
    OverlayPaths,
    Texts,
    as_tuple,
    reject_options,
    require_positive,
    situation_of,
)
from formateur.questions.day_questions import mark_if_assumed, scenario_of
from formateur.record.situation import Situation
from formateur.report.answers.assumptions import assume_at_ballot
from formateur.report.answers.decision_brief import explain_no_count, parse_decision_kind
from formateur.report.answers.scenario_marks import mark_own_rows
from formateur.report.document.reports import Report
from formateur.report.listings.newer_reports import with_newer_reports
from formateur.report.wording.assemble import has_own_events
from formateur.scenarios.scenario import Scenario

if TYPE_CHECKING:
    from formateur.analysis.power.game import VotingGame
    from votegames import Prediction

PLAYERS = ("parties", "blocs", "members")
DEFAULT_LIMIT = 20
NUMBER = re.compile(r"(?ai)[+-]?\d{1,60}(\.\d{1,60})?(/\d{1,60})?(e[+-]?\d{1,2})?")
# These need a graph or recognition probabilities, which a command line cannot give.
PYTHON_ONLY_INDICES = ("myerson", "baron-ferejohn")


def coalitions(
    situation: Situation | Scenario | str | None = None,
    *,
    date: DateArgument = None,
    vote: str | None = None,
    ballot: str | None = None,
    having: Texts = None,
    without: Texts = None,
    assume: Texts = None,
    blocking: bool = False,
    theory: Texts = None,
    limit: int | None = None,
    power: bool = False,
    index: Texts = None,
    players: str | None = None,
    quota: str | int | None = None,
    weights: str | Sequence[int] | Mapping[str, int] | None = None,
    with_seats: bool = False,
    overlays: OverlayPaths = None,
) -> Report:
    """List the coalitions that have a reason, routes by cost, coalitions by seats, or voting power.

    The rows are the government in office, the options on record and the forecast's cabinets. For up
    to two camps, a list says who could supply the rest. Routes by cost, the least that would have
    to be given up, come only with ``limit``, ``having``, ``without``, ``vote`` or ``ballot``.

    Parameters
    ----------
    situation, date, vote, assume, overlays
        As for `why`.
    ballot
        One step, such as ``president``; by default all, and for power the next vote.
    having, without
        Parties that must, or must not, take part.
    blocking, theory, players
        Count by seats alone: the blocking coalitions; those that theories such as
        ``minimal-winning`` expect; or those of ``parties``, ``blocs`` or ``members``.
    limit
        The most rows and routes together; by default all rows and, for a search, 10 routes; or
        20 coalitions by seats.
    power, index
        Give voting power instead, by indices such as ``banzhaf``. Like ``theory``, ``index``
        also takes ``all``, and ``list`` to name them.
    quota, weights
        Without a place: the votes needed to win, and those of each player.
    with_seats
        Add the chamber's seats to the options and routes.

    Returns
    -------
    Report
        With the tables ``routes`` and ``partners``; by seats alone ``coalitions``; for power
        ``players``.

    Raises
    ------
    FormateurError
        If a name is unknown, the seats are not on record, or options do not go together.

    Examples
    --------
    >>> routes = coalitions("Germany", date="2017-11-21", limit=2).table("routes")
    >>> routes.to_frame()["votes_for"].tolist()
    [393, 399]
    """
    theory, index = ",".join(as_tuple(theory)) or None, ",".join(as_tuple(index)) or None
    query = CoalitionOptions(
        ballot=ballot,
        having=as_tuple(having),
        without=as_tuple(without),
        blocking=blocking,
        theory=theory,
        limit=limit,
        power=power or index is not None,
        players=players,
        with_seats=with_seats,
    )
    query.check()
    if vote is not None:
        reject_options({"--ballot": ballot}, "does not go with --vote: give one of them")
    if "list" in (index, theory):
        return _list_methods(power=query.power)
    query, sentences = replace(query, indices=_parse_indices(index)), as_tuple(assume)
    if situation is None:
        of_vote = {"--vote": vote, "--ballot": ballot, "--players": players}
        of_record = {"--if": sentences, "--date": date, "--overlay": overlays}
        reject_options({**of_vote, **of_record}, "needs a country or a formation")
        return query.report_on_game(_parse_game(quota, weights), None)
    if quota or weights:
        raise FormateurError(
            "--quota and --weights go without a place, which has its own seats and rules"
        )

    day = situation_of(getattr(situation, "after", situation), date, overlays)
    kind, scenario = None if vote is None else parse_decision_kind(vote), scenario_of(situation)
    if sentences:
        reject_options({"a Scenario": scenario}, "does not go with assume: give one of them")
        scenario = assume_at_ballot(ballot, day, *sentences, goal=kind)
        day = scenario.after
    report = query.report_on_day(day, kind, scenario)
    report = mark_if_assumed(mark_own_rows(report) if has_own_events(day) else report, scenario)
    return with_newer_reports(report, scenario.before if scenario else day)


@dataclass(frozen=True, kw_only=True)
class CoalitionOptions:
    """The options that say what to list: routes, coalitions by seats, or voting power."""

    ballot: str | None
    having: tuple[str, ...]
    without: tuple[str, ...]
    blocking: bool
    theory: str | None
    limit: int | None
    power: bool
    players: str | None
    with_seats: bool
    indices: tuple[str, ...] = ()

    @property
    def is_by_seats(self) -> bool:
        """True if they ask about a voting game, and not for routes."""
        return bool(self.power or self.blocking or self.theory or self.players)

    def check(self) -> None:
        """Raise at an option that is invalid, or would have no effect."""
        require_positive(self.limit)
        if self.players and self.players not in PLAYERS:
            raise UnknownNameError("kind of players", self.players, PLAYERS)
        if self.power:
            filters = {"--having": self.having, "--without": self.without}
            lists = {"--blocking": self.blocking, "--theory": self.theory, "--limit": self.limit}
            reject_options(
                {**filters, **lists},
                "goes with the list of coalitions, not with --power or --index",
            )

    def report_on_day(
        self, situation: Situation, vote: DecisionKind | None, scenario: Scenario | None
    ) -> Report:
        """Answer for a parliament, which is that after a ``scenario`` if there is one."""
        from formateur.report.answers.coalition_report import routes_report

        if not self.is_by_seats:
            return routes_report(
                situation,
                vote=vote,
                ballot=self.ballot,
                limit=self.limit,
                having=self.having,
                without=self.without,
                with_seats=self.with_seats,
                has_changed_rules=scenario is not None and scenario.has_changed_rules,
            )
        if self.power:
            game = _build_game(situation, vote, self.ballot, self.players or "parties")
        else:
            game = _build_game(situation, vote, self.ballot or "procedure", self.players or "blocs")
        return self.report_on_game(game, situation)

    def report_on_game(self, game: VotingGame, situation: Situation | None) -> Report:
        """Answer for a voting game: that of a parliament, or one given in numbers."""
        from formateur.report.answers.power import coalitions_report, power_report

        if self.power:
            return power_report(game, self.indices, situation)
        required = [_player_of(name, game, situation) for name in self.having]
        excluded = [_player_of(name, game, situation) for name in self.without]
        if self.theory:  # theories know nothing of what the parties have said
            game = replace(game, incompatible_pairs=frozenset())
        query = game.coalition_filter(required, excluded, blocking=self.blocking)
        predictions, limit = _apply_theories(game, self.theory), self.limit or DEFAULT_LIMIT
        return coalitions_report(
            game, query, predictions, situation, blocking=self.blocking, limit=limit
        )


def _apply_theories(game: VotingGame, theory: str | None) -> list[Prediction]:
    from votegames import THEORIES, predict

    theories = tuple(THEORIES) if theory == "all" else _split_commas(theory or "")
    if not (theories and (parliament := game.parliament())):
        return []
    first_dimension = list(parliament.positions)[:1]
    return [predict(parliament, name, *first_dimension) for name in theories]


def _list_methods(*, power: bool) -> Report:
    from formateur.report.answers.power import methods_report
    from votegames import THEORIES

    if power:
        return methods_report("indices", _available_indices(), "description")
    return methods_report("theories", THEORIES, "assumes")


def _available_indices() -> dict[str, object]:
    from votegames import INDICES, MEASURES

    indices = {**INDICES, **MEASURES}
    return {name: index for name, index in indices.items() if name not in PYTHON_ONLY_INDICES}


def _parse_indices(text: str | None) -> tuple[str, ...]:

    if text is None:
        return ()
    available = _available_indices()
    names = tuple(available) if text == "all" else _split_commas(text)
    for name in names:
        if name not in available:
            raise UnknownNameError("index", name, available)
    return names


def _build_game(
    situation: Situation, vote: DecisionKind | None, ballot: str | None, players: str
) -> VotingGame:
    from formateur.analysis.power.game import ballot_at, question_game
    from formateur.analysis.power.players import PlayerLevel

    if vote is None:
        return ballot_at(situation, ballot, PlayerLevel(players))
    question = build_question(situation, vote)
    if question is None:
        raise FormateurError(" ".join(map(str, explain_no_count(situation, vote))))
    return question_game(question, PlayerLevel(players))


def _player_of(name: str, game: VotingGame, situation: Situation | None) -> str:
    """Return the player that votes for a party: the party itself, or its bloc."""
    if situation is None:
        return name
    party = situation.resolve_name(name)
    blocs = (player.id for player in game.players if party in situation.members_of(player.id))
    return next(blocs, party)


def _parse_game(
    quota: str | int | None, weights: str | Sequence[int] | Mapping[str, int] | None
) -> VotingGame:
    """Return the weighted voting game of ``--quota`` and ``--weights``."""
    from formateur.analysis.power.game import game_from_weights
    from votegames import Game

    if not quota or not weights:
        raise FormateurError(
            "name a country or a formation, or give numbers: --quota 12 --weights 4,4,4,2,2,1"
        )
    given: Sequence[object] | Mapping[str, object] = weights
    if isinstance(weights, str):
        given = _parse_pairs(weights) if "=" in weights else _split_commas(weights)
    names: tuple[str, ...] = ()
    if isinstance(given, Mapping):
        names, given = tuple(given), list(given.values())
    numbers = [_parse_number(str(weight)) for weight in given]
    return game_from_weights(Game(_parse_number(str(quota)), numbers), names)


def _split_commas(text: str) -> tuple[str, ...]:
    return tuple(part.strip() for part in text.split(",") if part.strip())


def _parse_pairs(text: str) -> dict[str, str]:
    """Parse ``a=1,b=340,000``: a comma separates pairs only where a name follows."""
    pairs: dict[str, str] = {}
    for pair in re.split(r",(?=[^,=]*=)", text):
        name, equals, value = (piece.strip() for piece in pair.partition("="))
        if not equals:
            raise FormateurError(f"whose is {pair!r}? Name each: a=53000,b=24000")
        if not name or not value or name in pairs:
            raise FormateurError(
                f"{pair!r} cannot be read, or is given twice; name each once: a=53000,b=24000"
            )
        pairs[name] = value
    return pairs


def _parse_number(text: str) -> Fraction:
    """Parse a whole number, a decimal, a fraction or a percentage, exactly."""
    text = re.sub(r"\s*(?:%|per ?cent)$", "%", text.strip())
    if re.fullmatch(r"\d{1,3}(,\d{3})+", text):
        text = text.replace(",", "")
    digits = text.removesuffix("%")
    if not NUMBER.fullmatch(digits) or re.search(r"/0+(e|$)|\..*/|/.*e", digits, re.IGNORECASE):
        raise FormateurError(
            f"{digits[:60]!r} is not a number; write whole numbers or fractions, 12 or 1/3"
        )
    return Fraction(digits) / (100 if text.endswith("%") else 1)
