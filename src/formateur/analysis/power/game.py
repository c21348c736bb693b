"""A ballot as a weighted voting game, for the power indices and coalitions of `votegames`.

The players are parties, blocs or members, and their weights are their seats. On 21 November 2017
the election of a German chancellor needs 355 of 709 votes:

>>> import formateur as fm
>>> game = ballot_at(fm.load("Germany").on("2017-11-21"))
>>> game.simple_game
Game(quota=355, weights=(200, 153, 94, 80, 69, 67, 46))

The FDP's 80 seats turn a losing coalition into a winning one exactly as often as the Greens' 67:

>>> power = dict(zip(game.names, game.power("banzhaf")))
>>> power["fdp"], power["gruene"]
(Fraction(3, 31), Fraction(3, 31))

A rule can be more than one quota, so `rule_game` turns each of its thresholds into a `Criterion`:
a score for each seat that is in favour, abstains, is against or is absent, and a minimum sum. The
355 votes are the scores (1, 0, 0, 0) with the minimum 355; a quorum has the scores (1, 1, 1, 0).
The *simple game* consists of the coalitions that pass the vote whatever the others do.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from itertools import product
from typing import Any

from formateur.analysis.counts.effects import Effects
from formateur.analysis.counts.formulas import Atom, Formula, InCabinet, Wins, evaluate
from formateur.analysis.counts.grounding import ground
from formateur.analysis.goals.candidates import Candidate, party_of
from formateur.analysis.goals.pending_votes import MAJORITY, Vote, vote_at
from formateur.analysis.goals.question import (
    Question,
    build_question,
    decision_questions,
    majority_question,
)
from formateur.analysis.power.players import (
    Player,
    PlayerLevel,
    player_indices,
    players_of,
    unions_of,
    weights,
)
from formateur.constitution.decisions import DECISION_KINDS
from formateur.constitution.procedure import Procedure
from formateur.constitution.step_text import step_label
from formateur.constitution.steps import motion_key
from formateur.errors import FormateurError, UnknownNameError
from formateur.formatting import count, format_date
from formateur.record.descriptions import describe_chamber
from formateur.record.situation import Situation, require_situation
from formateur.record.state.chambers import UPPER
from formateur.spelling import fold_text
from formateur.voting.chamber import Composition
from formateur.voting.inequality import inequality
from formateur.voting.rules import (
    AllOf,
    AnyOf,
    Condition,
    MostVotes,
    NamedCondition,
    Rule,
    VoteThreshold,
)
from formateur.voting.tally import Action, Cell
from votegames import (
    IN_FAVOUR,
    INDICES,
    MEASURES,
    AnyGame,
    Ballot,
    Choice,
    CoalitionFilter,
    CompoundRule,
    Criterion,
    Game,
    Parliament,
    Scores,
    UndefinedError,
    Values,
    combine_games,
    conjunction,
    power,
)
from votegames import Rule as GameRule

Pair = tuple[str, str]

PLURALITY: Scores = (1, 0, -1, 0)  # for a seat in favour, abstaining, against, absent
PROCEDURE = "procedure"


@dataclass(frozen=True, eq=False)
class VotingGame:
    """One ballot, or all votes of a procedure, as a cooperative game; `ballot_at` returns it.

    Attributes
    ----------
    label
        ``STEP.BALLOT``, the key of a motion, or ``procedure``.
    rule_text, cite
        The rule in words, and its article.
    players
        The largest first. Identical ones, such as independents, share an entry with a ``count``.
    simple_game
        The coalitions that pass the vote whatever the others do; a bool if all or none do. Its
        players are those of `names`, in that order.
    ballot
        The game with four choices (for, against, abstain, absent); None for a procedure.
    notes
        Sentences on what the game leaves out or simplifies.
    positions
        The players' policy positions, by dimension and id.
    unions
        The blocs, as indices into `names`: the a priori unions of the Owen index.
    incompatible_pairs
        Pairs of player ids of which the first has ruled out governing with the second.
    """

    label: str
    rule_text: str
    cite: str | None
    players: tuple[Player, ...]
    simple_game: AnyGame | bool
    ballot: Ballot | None = None
    notes: tuple[str, ...] = ()
    positions: Mapping[str, Mapping[str, Fraction]] = field(default_factory=dict)
    unions: tuple[tuple[int, ...], ...] = ()
    incompatible_pairs: frozenset[Pair] = frozenset()

    @property
    def has_quorum(self) -> bool:
        """True if abstaining, voting against and staying away do not all have the same effect."""
        if self.ballot is None:
            return False
        return any(len(set(criterion.scores[1:])) > 1 for criterion in self.ballot.rule.criteria)

    @property
    def names(self) -> dict[str, str]:
        """The name of every single player, by id; identical players are numbered from 1."""
        names: dict[str, str] = {}
        for player in self.players:
            if player.count > 1:
                for index in range(1, player.count + 1):
                    names[f"{player.id}-{index}"] = f"{player.name} {index}"
            else:
                names[player.id] = player.name
        return names

    def parliament(self) -> Parliament:
        """Return the `votegames.Parliament`, the input of coalition theories.

        Raises
        ------
        FormateurError
            If the vote passes, or fails, whoever votes.
        """
        if isinstance(self.simple_game, bool):
            raise FormateurError(
                f"{self.label} passes or fails whoever votes, "
                "so no theory has anything to say of it"
            )
        seats = dict(zip(self.names, weights(self.players), strict=True))
        return Parliament(seats, self.simple_game, self.positions)

    def power(self, index: str) -> Values:
        """Return a power index or a measure of `votegames`.

        Parameters
        ----------
        index
            A key of ``votegames.INDICES``, such as ``"banzhaf"``, or of ``votegames.MEASURES``.

        Returns
        -------
        tuple
            A value for each of `players`, in that order; of identical players, that of one. A
            measure of the rule as a whole has a single value.

        Raises
        ------
        votegames.UnknownError
            If there is no such index.
        votegames.UndefinedError
            If it is not defined for this game, or needs blocs or positions that are not on record.
        """
        if index in MEASURES and self.ballot is None:
            raise UndefinedError(
                "it is measured at one ballot, not over a procedure or plain numbers"
            )
        if index in MEASURES:
            values = MEASURES[index].compute(self.ballot)
        elif isinstance(self.simple_game, bool):
            raise UndefinedError(
                "everybody can carry this ballot, or nobody can, whatever the others do"
            )
        else:
            values = power(self.simple_game, index, self._index_arguments(index))
        if len(values) == 1:
            return values
        return tuple(values[alike[0]] for alike in player_indices(self.players).values())

    def _index_arguments(self, index: str) -> Any:
        """Return what an index needs besides the rule."""
        if index not in INDICES or INDICES[index].extra_input is None:
            return None
        if index == "owen-shapley":
            if len(self.positions) != 2:
                raise UndefinedError(
                    f"it needs positions in two dimensions, and {len(self.positions)} are known"
                )
            return list(
                self.parliament().ideal_points(tuple(self.positions), require_all=True).values()
            )
        pairs_or_unions = self._pairs if index == "compatible" else self.unions
        if not pairs_or_unions:
            raise UndefinedError(
                "there are no blocs, or nobody refuses to govern with anybody, "
                "so that nothing is different"
            )
        return pairs_or_unions

    @property
    def _pairs(self) -> tuple[tuple[int, int], ...]:
        """The `incompatible_pairs`, as indices into `names`."""
        pairs: list[tuple[int, int]] = []
        for player, other in self.incompatible_pairs:
            pairs += product(self.indices_of(player), self.indices_of(other))
        return tuple(pairs)

    def coalition_filter(
        self, having: Sequence[str], without: Sequence[str], *, blocking: bool = False
    ) -> CoalitionFilter:
        """Return a filter for coalitions that include ``having`` and exclude ``without``.

        Coalitions that differ only in identical players pass once. Incompatible players are kept
        apart, unless the coalitions are ``blocking`` ones.
        """
        required = sum(1 << self.indices_of(name)[0] for name in set(having))
        excluded = sum(1 << index for name in set(without) for index in self.indices_of(name))
        # Each of some identical players may join only after the one before it.
        predecessors = []
        for player in self.players:
            for index in self.indices_of(player.id)[:-1]:
                predecessors.append((index + 1, index))
        incompatible = () if blocking else self._pairs
        return CoalitionFilter(required, excluded, incompatible, tuple(predecessors))

    def indices_of(self, name: str) -> range:
        """Return the indices into `names` of a player, given by id or name.

        Raises
        ------
        UnknownNameError
            If there is no such player.
        """
        known = player_indices(self.players)
        name = next(
            (player.id for player in self.players if fold_text(name) == fold_text(player.name)),
            name,
        )
        if name not in known:
            raise UnknownNameError("party or bloc here", name, known)
        return known[name]


def game_from_weights(game: Game, names: Sequence[str] = ()) -> VotingGame:
    """Wrap a game that is given as a quota and weights, and belongs to no polity."""
    ids = names or [str(number) for number in range(1, game.size + 1)]
    players = tuple(
        Player(player, player if names else f"player {player}", weight)
        for player, weight in zip(ids, game.weights, strict=True)
    )
    return VotingGame("vote", f"at least {game.quota} of {game.total}", None, players, game)


def ballot_at(
    situation: Situation, ballot: str | None = None, level: PlayerLevel | str = PlayerLevel.PARTIES
) -> VotingGame:
    """Return a ballot on a day as a weighted voting game, for power indices and coalitions.

    Parameters
    ----------
    situation
        It gives the seats and the rules.
    ballot
        ``STEP``, ``STEP.BALLOT``, ``motions.MOTION``, or ``procedure``: all votes that remain
        before a government. The default is the next ballot, or else the one on a new government.
        Where no vote makes or removes a government, or none is on record, the default and
        ``procedure`` are a majority of the first chamber's members.
    level
        Who the players are: ``"parties"``, ``"blocs"`` or ``"members"``.

    Returns
    -------
    VotingGame
        Its ``players`` are sorted by seats, the largest first; ``power`` follows that order.

    Raises
    ------
    FormateurError
        If the seats are not on record, or there is no such ballot or level.

    Examples
    --------
    >>> import formateur as fm
    >>> game = fm.ballot_at(fm.load("iraq-2021").on("2022-02-06"), "president.first")
    >>> power = game.power("shapley-shubik")
    >>> game.simple_game.quota, game.players[0].name, round(float(power[0]), 3)
    (220, 'Sadrists', 0.266)
    """
    require_situation(situation)
    if level not in tuple(PlayerLevel):
        raise UnknownNameError("level of players", level, [*map(str, PlayerLevel)])
    level = PlayerLevel(level)
    question = government_question(situation)
    if ballot is None:
        vote = (build_question(situation, "sitting") or question).votes[-1]
        if vote.step != MAJORITY:
            name = vote.ballots[0] if vote.step in situation.procedure.steps else None
            return _ballot_game(situation, vote.step, name, level)
    if ballot is None or ballot == PROCEDURE:
        return question_game(question, level)
    return _ballot_game(situation, *resolve_ballot(situation, ballot), level)


def _require_full_count(situation: Situation) -> None:
    """Raise `FormateurError` while the seats of the first chamber are being counted."""
    if not situation.is_counting:
        return
    reason = "no seats are on record yet; name a later day"
    if situation.not_called:
        reason = (
            f"{count(situation.not_called, 'seat')} may still go to any party; "
            "name a later day, or assume a full result"
        )
    raise FormateurError(f"counting is not finished on {format_date(situation.day)}, so {reason}")


def government_question(situation: Situation) -> Question:
    """Return the question of the government being formed, or else of a successor.

    Raises
    ------
    FormateurError
        If the seats are not on record.
    """
    _require_full_count(situation)
    if not situation.composition().parties:
        raise FormateurError(
            f"no seats of a parliament of {situation.procedure.country} are on record for "
            f"{format_date(situation.day)}; 'formateur brief' says who governs"
        )
    question = build_question(situation) or build_question(situation, "successor")
    return question or majority_question(situation)


def ballot_question(situation: Situation, ballot: str) -> Question:
    """Return the question of one step, ballot or motion, named as for `ballot_at`.

    Raises
    ------
    FormateurError
        If there is no such ballot, or it is none of the votes that lie ahead.
    """
    if ballot == PROCEDURE:
        return government_question(situation)
    step, name = resolve_ballot(situation, ballot)
    for question in _questions_ahead(situation, step):
        for vote in question.votes:
            if vote.step == step:
                # A step that is named without a ballot keeps all its ballots.
                ballots = (name,) if name and ballot != step else vote.ballots
                return replace(question, votes=(replace(vote, ballots=ballots),))
    raise FormateurError(
        f"{step_label(situation.procedure, step)} is none of the votes that lie ahead on that day; "
        "--theory minimal-winning counts it by seats alone"
    )


def _questions_ahead(situation: Situation, step: str) -> Iterator[Question]:
    """Yield the questions in which a step may be voted on, the narrowest first."""
    definition = situation.procedure.steps.get(step)
    if definition is None:
        for kind in DECISION_KINDS:
            yield from decision_questions(situation, kind)
    goals = ["sitting"]
    if definition and definition.fills:
        goals.append(definition.fills)
    goals += ["government", "successor"]
    for goal in goals:
        if question := build_question(situation, goal):
            yield question


def resolve_ballot(situation: Situation, ballot: str) -> tuple[str, str | None]:
    """Return the step that a text names, and its ballot: by default the one due; None for a motion.

    Raises
    ------
    UnknownNameError
        If the constitution has no such step, ballot or motion.
    """
    procedure = situation.procedure
    if ballot.startswith("motions."):
        if ballot not in procedure.elements:
            raise UnknownNameError("motion", ballot, [*map(motion_key, procedure.motions)])
        return ballot, None
    step, _, name = ballot.partition(".")
    voting = [key for key, definition in procedure.steps.items() if definition.ballots]
    if step not in voting:
        raise UnknownNameError("step with a ballot", step, [*voting, PROCEDURE])
    names = [definition.id for definition in procedure.steps[step].ballots]
    if name and name not in names:
        raise UnknownNameError(f"ballot of the step {step}", name, names)
    return step, name or vote_at(situation, procedure, step, leads=False).ballots[0]


def _ballot_game(
    situation: Situation, step: str, ballot: str | None, level: PlayerLevel
) -> VotingGame:
    rule = situation.procedure.rule(step, ballot)
    composition = situation.composition(step)
    players = _seated_players(situation, composition, level)
    needs = rule_game(rule, composition, players)
    choices = (choice for choice in Choice if rule.may_abstain or choice is not Choice.ABSTAINING)
    return VotingGame(
        f"{step}.{ballot}" if ballot else step,
        rule.describe(),
        rule.cite,
        players,
        needs.winning_game(),
        Ballot(needs, tuple(choices)),
        tuple(_notes(rule, composition, players)),
        _positions(situation, players),
        unions_of(situation, players),
    )


def question_game(question: Question, level: PlayerLevel) -> VotingGame:
    """Return the game in which a coalition must win every vote of a question.

    One game has one set of players, so only the votes of one chamber count: that of the last vote
    on a government, or of the first on a decision. The others are named in the notes.

    Raises
    ------
    FormateurError
        If the seats of that chamber are not on record, or too few of them for a majority.
    """
    situation, procedure = question.situation, question.procedure
    composition = question.compositions[0 if question.path else -1]
    players = _seated_players(situation, composition, level)
    votes, notes = [], []
    for vote, chamber in zip(question.votes, question.compositions, strict=True):
        if chamber.chamber == composition.chamber:
            votes.append(vote)
        else:
            notes.append(
                f"{step_label(procedure, vote.step)} is left out, as another chamber votes on it "
                f"(--ballot {vote.step})"
            )
    if votes[0].step == MAJORITY:
        if sum(weights(players)) < composition.majority:
            raise FormateurError("fewer than half of the seats are held by parties on record")
        rule = f"a majority of the members, {composition.majority} of {composition.whole.members}"
        simple_game: AnyGame | bool = Game(composition.majority, weights(players))
        notes.append("no vote of parliament that makes or removes the government is on record")
    else:
        rule = ", then ".join(_describe_vote(vote, procedure) for vote in votes)
        games = [_vote_game(vote, procedure, composition, players) for vote in votes]
        simple_game = combine_games(games, requires_all=True)
    return VotingGame(
        question.goal.decision if question.path and question.goal.decision else PROCEDURE,
        rule,
        None,
        players,
        simple_game,
        None,
        tuple(notes),
        _positions(situation, players),
        unions_of(situation, players),
        _incompatible_players(question, players),
    )


def _seated_players(
    situation: Situation, composition: Composition, level: PlayerLevel
) -> tuple[Player, ...]:
    if composition.chamber != UPPER:
        _require_full_count(situation)
    if not composition.parties:
        chamber = describe_chamber(composition.chamber, situation)
        raise FormateurError(f"the seats of {chamber} are not on record for that day")
    return players_of(situation, composition, level)


def _describe_vote(vote: Vote, procedure: Procedure) -> str:
    return f"{'survive' if vote.must_fail else 'carry'} {step_label(procedure, vote.step)}"


def _vote_game(
    vote: Vote, procedure: Procedure, composition: Composition, players: tuple[Player, ...]
) -> AnyGame | bool:
    """Return the simple game of winning any ballot of a vote, or of blocking a rejection."""
    games = []
    for ballot in vote.ballots:
        rule = vote.rule(procedure, ballot)
        if rule is None:
            continue
        needs = rule_game(rule, composition, players)
        is_rejection = rule.votes_on == "rejection"
        games.append(needs.blocking_game() if is_rejection else needs.winning_game())
    return combine_games(games, requires_all=False)


def _positions(situation: Situation, players: tuple[Player, ...]) -> dict[str, dict[str, Fraction]]:
    by_dimension: dict[str, dict[str, Fraction]] = {}
    for player in players:
        party = situation.parties.get(player.id)
        for dimension, position in (party.positions if party else {}).items():
            by_dimension.setdefault(dimension, {})[player.id] = Fraction(position.value)
    return by_dimension


def _incompatible_players(question: Question, players: tuple[Player, ...]) -> frozenset[Pair]:
    """Return the pairs of players of which one certainly supports no government of the other."""
    situation = question.situation
    player_of = {
        party: player.id for player in players for party in situation.members_of(player.id)
    }
    return frozenset(
        (player_of[party], player_of[other])
        for party, other in _incompatible_parties(ground(question))
        if player_of.keys() >= {party, other} and player_of[party] != player_of[other]
    )


def _incompatible_parties(effects: Effects) -> Iterator[Pair]:
    """Yield each party with each other that it will not sit with, rely on, or be led by.

    A refusal whose condition is still open does not count, nor does that of a few rebels.
    """
    question = effects.question
    if not question.chooses_cabinet:
        return
    for separation in effects.separations:
        if separation.in_force is True:
            parties = {members.party for members in separation.members}
            yield from product(parties, {members.party for members in separation.others})
    for (members, vote), refusals in effects.refusals.items():
        for refusal in refusals:
            commitment = question.commitment(refusal.source)
            is_whole = commitment is not None and not commitment.members
            if is_whole and question.votes[vote].leads and Action.FOR in refusal.actions:
                yield from (
                    (members.party, other) for other in _refused_parties(refusal.holds, question)
                )


def _refused_parties(formula: Formula, question: Question) -> Iterator[str]:
    """Yield the parties that trigger a refusal by joining the cabinet, or by leading it.

    ``formula`` says when the refusal holds. It is tried with one party in the cabinet, or one
    candidate as the winner, and with everything else left open.
    """
    office = question.leading or ""

    def holds(party: str | None, winner: Candidate | None) -> bool:
        def truth(atom: Atom) -> bool | None:
            if isinstance(atom, Wins) and atom.office == office:
                return atom.candidate == winner
            if isinstance(atom, InCabinet) and atom.party == party:
                return True
            return None

        return evaluate(formula, truth) is True

    # "Nobody but X" holds even if nobody wins. It is aimed at no party in particular.
    if holds(None, None):
        return
    for party in question.cabinet_parties:
        if holds(party, None):
            yield party
    for leader in question.candidates.get(office, ()):
        if holds(None, leader) and (own_party := party_of(question.situation, leader)):
            yield own_party


def rule_game(rule: Rule, composition: Composition, players: tuple[Player, ...]) -> GameRule:
    """Return a ballot's quorum and majority as a rule of `votegames`, with four choices."""
    needs = _condition(rule.needs, rule, composition, players)
    if rule.quorum is None:
        return needs
    return conjunction(_condition(rule.quorum, rule, composition, players), needs)


def _condition(
    condition: Condition, rule: Rule, composition: Composition, players: tuple[Player, ...]
) -> GameRule:
    match condition:
        case VoteThreshold():
            return _threshold_criterion(condition, composition, players)
        case AllOf():
            return conjunction(
                *(_condition(part, rule, composition, players) for part in condition.all_of)
            )
        case AnyOf():
            return CompoundRule(
                tuple(_condition(part, rule, composition, players) for part in condition.any_of),
                requires_all=False,
            )
        case NamedCondition():
            return _condition(rule.conditions[condition.name], rule, composition, players)
        case MostVotes():
            return Criterion(weights(players), PLURALITY, 1)


def _threshold_criterion(
    threshold: VoteThreshold, composition: Composition, players: tuple[Player, ...]
) -> GameRule:
    """Return ``threshold`` as scores for the seats of ``players``, and the sum that they need."""
    on_cells = inequality(threshold, composition)
    seats = weights(players, threshold.group)
    scores = (
        on_cells.weights[Cell.IN_FAVOUR],
        on_cells.weights[Cell.ABSTAINING],
        on_cells.weights[Cell.AGAINST],
        on_cells.weights[Cell.ABSENT],
    )
    if threshold.party:  # a bound on a party's seats is met or not, however anybody votes
        return Criterion((0,) * len(seats), IN_FAVOUR, on_cells.minimum)
    unattributed = composition.size(threshold.group).seated - sum(seats)  # they count as absent
    return Criterion(seats, scores, on_cells.minimum - unattributed * on_cells.weights[Cell.ABSENT])


def _notes(rule: Rule, composition: Composition, players: tuple[Player, ...]) -> Iterator[str]:
    if isinstance(rule.needs, MostVotes):
        yield "most votes is measured as more for than against: between two candidates"
    if rule.votes_on == "rejection":
        yield "the motion is against the government: who carries it brings it down"
    if rule.votes_on == "candidates":
        yield "a vote for another candidate counts here as one against"
    members = composition.whole.members
    if non_voting := sum(composition.non_voting.values()):
        yield f"{non_voting} of {members} seats are held by members who do not vote"
    if missing := members - non_voting - sum(weights(players)):
        yield f"{missing} of {members} seats are vacant or held by nobody on record"
