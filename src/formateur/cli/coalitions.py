"""The command ``coalitions``: routes, minimal winning and blocking coalitions, and voting power."""

import re
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from formateur.cli.options import (
    Assumptions,
    Date,
    Overlay,
    TableFormat,
    Vote,
    complete_party,
    complete_place,
    load_situation,
    print_report,
    progress_line,
    reject_options,
    resolve_ambiguity,
)
from formateur.frozen import frozen_dataclass

if TYPE_CHECKING:
    from fractions import Fraction

    from formateur.analysis.power.game import VotingGame
    from formateur.constitution.decisions import DecisionKind
    from formateur.record.polity import Situation
    from formateur.report.document.reports import Report
    from votegames import Prediction

DEFAULT_LIMIT = 20
NUMBER = re.compile(r"(?ai)[+-]?\d{1,60}(\.\d{1,60})?(/\d{1,60})?(e[+-]?\d{1,2})?")
# These need a graph or recognition probabilities, which a command line cannot give.
PYTHON_ONLY_INDICES = ("myerson", "baron-ferejohn")


def coalitions(
    place: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[PLACE]",
            help="A country or a formation. Leave it out with --quota and --weights.",
            autocompletion=complete_place,
        ),
    ] = None,
    date: Date = None,
    vote: Vote = None,
    ballot: Annotated[
        str | None,
        typer.Option(
            "--ballot",
            metavar="BALLOT",
            help="A step, such as president. Default: all steps; with --power, the next vote.",
        ),
    ] = None,
    having: Annotated[
        list[str] | None,
        typer.Option(
            "--having", metavar="PARTY", help="Only with this party.", autocompletion=complete_party
        ),
    ] = None,
    without: Annotated[
        list[str] | None,
        typer.Option(
            "--without",
            metavar="PARTY",
            help="Only without this party.",
            autocompletion=complete_party,
        ),
    ] = None,
    assumptions: Assumptions = None,
    blocking: Annotated[
        bool, typer.Option("--blocking", help="List blocking coalitions instead.")
    ] = False,
    theory: Annotated[
        str | None,
        typer.Option(
            "--theory",
            metavar="NAME,…",
            help="Coalition theories, such as minimal-winning; 'all'; or 'list' to name them.",
        ),
    ] = None,
    limit: Annotated[
        int | None,
        typer.Option(
            "--limit",
            metavar="N",
            min=1,
            help="List at most N. Default: the options and 10 routes, or 20 coalitions by seats.",
        ),
    ] = None,
    power: Annotated[
        bool, typer.Option("--power", help="Show each party's voting power instead.")
    ] = False,
    index: Annotated[
        str | None,
        typer.Option(
            "--index",
            metavar="NAME,…",
            help="Power indices, such as banzhaf; 'all'; or 'list' to name them.",
        ),
    ] = None,
    players: Annotated[
        Literal["parties", "blocs", "members"] | None,
        typer.Option("--players", help="Count by seats alone, with these as the players."),
    ] = None,
    quota: Annotated[
        str | None,
        typer.Option("--quota", metavar="N", help="Without a place: the votes needed to win."),
    ] = None,
    weights: Annotated[
        str | None,
        typer.Option("--weights", metavar="A=N,…", help="Without a place: each player's votes."),
    ] = None,
    output_format: TableFormat = "text",
    overlay: Overlay = None,
) -> None:
    """The options and routes to a majority; --power for voting power."""
    query = CoalitionOptions(
        ballot=ballot,
        having=having,
        without=without,
        blocking=blocking,
        theory=theory,
        limit=limit,
        power=power or index is not None,
        players=players,
    )
    query.reject_unused()
    if vote is not None:
        reject_options({"--ballot": ballot}, "does not go with --vote: give one of them")
    if "list" in (index, theory):
        print_report(_list_methods(power=query.power), output_format)
        return
    query = replace(query, indices=_parse_indices(index))
    if situation := _load_situation(place, date, overlay, quota, weights):
        report = _report_on_place(query, situation, vote, assumptions)
    else:
        of_vote = {"--vote": vote, "--ballot": ballot, "--players": players}
        of_record = {"--if": assumptions, "--date": date, "--overlay": overlay}
        reject_options({**of_vote, **of_record}, "needs a country or a formation")
        report = query.report_on_game(_parse_game(quota, weights), None)
    print_report(report, output_format)


@frozen_dataclass(kw_only=True)
class CoalitionOptions:
    """The options that say what to list: routes, coalitions by seats, or voting power."""

    ballot: str | None
    having: list[str] | None
    without: list[str] | None
    blocking: bool
    theory: str | None
    limit: int | None
    power: bool
    players: str | None
    indices: tuple[str, ...] = ()

    @property
    def is_by_seats(self) -> bool:
        """True if they ask about a voting game, and not for routes."""
        return bool(self.power or self.blocking or self.theory or self.players)

    def reject_unused(self) -> None:
        """Raise at an option that would have no effect."""
        if self.power:
            filters = {"--having": self.having, "--without": self.without}
            lists = {"--blocking": self.blocking, "--theory": self.theory, "--limit": self.limit}
            reject_options(
                {**filters, **lists},
                "goes with the list of coalitions, not with --power or --index",
            )

    def report_on_day(self, situation: "Situation", vote: "DecisionKind | None") -> "Report":
        """Answer for a parliament."""
        from formateur.report.answers.coalition_report import routes_report

        if not self.is_by_seats:
            with progress_line("computing") as progress:
                progress("routes")
                return routes_report(
                    situation,
                    vote=vote,
                    ballot=self.ballot,
                    limit=self.limit,
                    having=self.having or (),
                    without=self.without or (),
                )
        if self.power:
            game = _build_game(situation, vote, self.ballot, self.players or "parties")
        else:
            game = _build_game(situation, vote, self.ballot or "procedure", self.players or "blocs")
        return self.report_on_game(game, situation)

    def report_on_game(self, game: "VotingGame", situation: "Situation | None") -> "Report":
        """Answer for a voting game: that of a parliament, or one given in numbers."""
        from formateur.report.answers.power import coalitions_report, power_report

        if self.power:
            return power_report(game, self.indices, situation)
        required = [_player_of(name, game, situation) for name in self.having or ()]
        excluded = [_player_of(name, game, situation) for name in self.without or ()]
        if self.theory:  # theories know nothing of what the parties have said
            game = replace(game, incompatible_pairs=frozenset())
        query = game.coalition_filter(required, excluded, blocking=self.blocking)
        predictions, limit = _apply_theories(game, self.theory), self.limit or DEFAULT_LIMIT
        return coalitions_report(
            game, query, predictions, situation, blocking=self.blocking, limit=limit
        )


def _report_on_place(
    query: CoalitionOptions, situation: "Situation", vote: str | None, assumptions: list[str] | None
) -> "Report":
    """Answer under any assumptions, and mark what is not the library's."""
    from formateur.report.answers import scenario_marks
    from formateur.report.answers.assumptions import assume_at_ballot
    from formateur.report.answers.decision_brief import parse_decision_kind
    from formateur.report.wording.assemble import has_own_events

    kind = None if vote is None else parse_decision_kind(vote)
    scenario = None
    if assumptions:
        scenario = resolve_ambiguity(
            assumptions, partial(assume_at_ballot, query.ballot, situation, goal=kind)
        )
        situation = scenario.after
    report = query.report_on_day(situation, kind)
    if has_own_events(situation):
        report = scenario_marks.mark_own_rows(report)
    return scenario_marks.mark_as_scenario(report, scenario) if scenario else report


def _apply_theories(game: "VotingGame", theory: str | None) -> "list[Prediction]":
    from votegames import THEORIES, predict

    theories = tuple(THEORIES) if theory == "all" else _split_commas(theory or "")
    if not (theories and (parliament := game.parliament())):
        return []
    first_dimension = list(parliament.positions)[:1]
    return [predict(parliament, name, *first_dimension) for name in theories]


def _list_methods(*, power: bool) -> "Report":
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
    from formateur.errors import UnknownNameError

    if text is None:
        return ()
    available = _available_indices()
    names = tuple(available) if text == "all" else _split_commas(text)
    for name in names:
        if name not in available:
            raise UnknownNameError("index", name, available)
    return names


def _load_situation(
    place: list[str] | None,
    date: str | None,
    overlay: list[Path] | None,
    quota: str | None,
    weights: str | None,
) -> "Situation | None":
    """Return the situation of the place named; None if the game is given in numbers."""
    from formateur.errors import FormateurError

    if not place:
        return None
    if quota or weights:
        raise FormateurError(
            "--quota and --weights go without a place, which has its own seats and rules"
        )
    return load_situation(place, date, overlay)


def _build_game(
    situation: "Situation", vote: "DecisionKind | None", ballot: str | None, players: str
) -> "VotingGame":
    from formateur.analysis.goals.question import build_question
    from formateur.analysis.power.game import ballot_at, question_game
    from formateur.analysis.power.players import PlayerLevel
    from formateur.errors import FormateurError
    from formateur.report.answers.decision_brief import explain_no_count

    if vote is None:
        return ballot_at(situation, ballot, PlayerLevel(players))
    question = build_question(situation, vote)
    if question is None:
        raise FormateurError(" ".join(map(str, explain_no_count(situation, vote))))
    return question_game(question, PlayerLevel(players))


def _player_of(name: str, game: "VotingGame", situation: "Situation | None") -> str:
    """Return the player that votes for a party: the party itself, or its bloc."""
    if situation is None:
        return name
    party = situation.resolve_name(name)
    blocs = (player.id for player in game.players if party in situation.members_of(player.id))
    return next(blocs, party)


def _parse_game(quota: str | None, weights: str | None) -> "VotingGame":
    """Return the weighted voting game of ``--quota`` and ``--weights``."""
    from formateur.analysis.power.game import game_from_weights
    from formateur.errors import FormateurError
    from votegames import Game

    if not quota or not weights:
        raise FormateurError(
            "name a country or a formation, or give numbers: --quota 12 --weights 4,4,4,2,2,1"
        )
    by_name = _parse_pairs(weights) if "=" in weights else {}
    numbers = [_parse_number(text) for text in by_name.values() or _split_commas(weights)]
    return game_from_weights(Game(_parse_number(quota), numbers), tuple(by_name))


def _split_commas(text: str) -> tuple[str, ...]:
    return tuple(part.strip() for part in text.split(",") if part.strip())


def _parse_pairs(text: str) -> dict[str, str]:
    """Parse ``a=1,b=340,000``: a comma separates pairs only where a name follows."""
    from formateur.errors import FormateurError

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


def _parse_number(text: str) -> "Fraction":
    """Parse a whole number, a decimal, a fraction or a percentage, exactly."""
    from fractions import Fraction

    from formateur.errors import FormateurError

    text = re.sub(r"\s*(?:%|per ?cent)$", "%", text.strip())
    if re.fullmatch(r"\d{1,3}(,\d{3})+", text):
        text = text.replace(",", "")
    digits = text.removesuffix("%")
    if not NUMBER.fullmatch(digits) or re.search(r"/0+(e|$)|\..*/|/.*e", digits, re.IGNORECASE):
        raise FormateurError(
            f"{digits[:60]!r} is not a number; write whole numbers or fractions, 12 or 1/3"
        )
    return Fraction(digits) / (100 if text.endswith("%") else 1)
