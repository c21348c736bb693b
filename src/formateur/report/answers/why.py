"""Why a goal can or cannot be reached: the cause, each obstacle, the routes, and the law."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from formateur.analysis.counts.counting import Side
from formateur.analysis.counts.positions import Basis, MemberPosition, Position
from formateur.analysis.goals.candidates import is_for_own_candidate, party_of
from formateur.analysis.goals.pending_votes import default_goal
from formateur.analysis.goals.question import Goal
from formateur.analysis.queries import analyze, next_election
from formateur.analysis.results import Analysis
from formateur.analysis.routing.routes import Route
from formateur.analysis.stability import Stability, assess_stability, leading_parties
from formateur.analysis.vote_arithmetic import (
    defections_to_defeat,
    is_open_race,
    rule_kind,
    turns_on_quorum,
)
from formateur.constitution.occasions import is_formality, last_chance_after
from formateur.constitution.step_text import acting_body, group_label, step_label, verb_phrase
from formateur.errors import SolverLimitError
from formateur.formatting import title_in_sentence
from formateur.record.bargaining import current_talks
from formateur.record.commitment_terms import Firmness
from formateur.record.commitments import NeverWith, NotRelyingOn
from formateur.record.descriptions import describe_commitment
from formateur.record.event import Subject
from formateur.record.party_sizes import largest_parties, merge_blocs
from formateur.record.situation import RecordedBallot, Situation, require_situation
from formateur.report.answers.decision_brief import decision_why
from formateur.report.document.messages import Name, join, phrase, say
from formateur.report.document.sections import Lead, Obstacles, Passage, Report, Routes, Sentence
from formateur.report.lead.lead_vote import VoteLead
from formateur.report.lead.outlook import Outlook, Story
from formateur.report.parts.next_steps import next_steps_section
from formateur.report.parts.route_list import ALL_ROUTES, routes_section
from formateur.report.wording.assemble import build_report, sources_of, warn_unchecked
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import describe_rule, list_obstacles
from formateur.voting.tally import Action

MAX_CONFLICT_SETS = 10
FEW_DEFECTORS = 0.15  # of the chamber: a revolt of more is not worth a sentence
NAMES_NOBODY = ("why-talks", "why-no-talks", "why-silent")  # messages
MAX_NAMED = 3  # parties in an answer of one sentence


def why(
    situation: Situation,
    goal: Goal | str | None = None,
    *,
    level: Firmness | str = "pledge",
    everything: bool = False,
) -> Report:
    """Explain why a goal can or cannot be reached: obstacles, routes, and what the law provides.

    For a government in office it says who could bring it down. On the day of a failed vote it
    explains that vote from the evening before, unless a ``goal`` is given.

    Parameters
    ----------
    situation
        A polity on a day, from `Polity.on`.
    goal
        As for `analyze`; by default what the brief is about.
    level
        Commitments less firm than this do not count: ``presumed``, ``preference``, ``pledge`` or
        ``red line``. By default pledges and red lines count.
    everything
        List up to 50 routes, implausible ones too, and the minimal conflict sets.

    Returns
    -------
    Report
        A `Lead` with the cause, the `Obstacles` with their dates and sources, the `Routes` with
        the least to give up first, and the next steps in law. ``answer.obstacles`` has the ids of
        the commitments in the way.

    Raises
    ------
    FormateurError
        If the goal or the level is not known.

    Examples
    --------
    >>> import formateur as fm
    >>> why(fm.load("iraq-2021").on("2022-02-06")).answer.obstacles
    ('sadrist-boycott', 'siyada-boycott', 'kdp-boycott')
    """
    require_situation(situation)
    level = Firmness.parse(level)
    goal = resolve_successor(situation, goal)
    target = Goal.parse(goal or default_goal(situation))
    if target.decision:
        return decision_why(situation, target.decision, level=level, everything=everything)
    if goal is None and (failure := failed_vote(situation, level)):
        return _explain_failure(situation, *failure, everything=everything)
    if goal is None and situation.state.government_since:
        # Under a sitting government a pending vote, as for a speaker, is not what was asked.
        target = Goal.parse("successor") if Outlook(situation).story is Story.GOVERNMENT else target
    if (
        level is Firmness.PLEDGE
        and target.kind != "successor"
        and (goal is None or target.kind == "sitting")
    ):
        analysis = analyze_as_brief(situation, goal)
    else:
        analysis = analyze(situation, target, level=level)
    target = analysis.question.goal if analysis else target
    is_in_office = situation.state.government_since or situation.state.dissolution
    is_decided = is_in_office or (goal is None and situation.track)  # only formal acts are left
    is_countable = analysis is not None and largest_parties(situation)
    if analysis is None or not is_countable or (target.kind == "successor" and is_decided):
        return _explain_government(
            situation, target, analysis, lists_alternatives=goal is not None, everything=everything
        )
    votes = analysis.question.votes
    hardest = votes[analysis.count.vote]  # of several on the government, the first is explained
    if is_formality(situation.procedure, hardest.step) and not analysis.is_blocked:
        hardest = next((vote for vote in votes if vote.leads), hardest)
    step = next(vote.step for vote in votes if vote is hardest or (vote.leads and hardest.leads))
    vote = VoteLead(analysis)
    is_open = everything or not (analysis.is_secured or vote.is_settled)
    needs_only_attendance = (
        analysis.question.is_decided_by_attendance(0) and not analysis.is_blocked
    )
    routes = analysis.routes if is_open and (everything or not needs_only_attendance) else ()
    obstacles = _obstacles(analysis, "secured" if analysis.is_secured else "obstacles", routes)
    lead = Lead(tuple(_describe_cause(analysis, vote)))
    is_unnamed = lead.sentences[0].key in NAMES_NOBODY
    sections = (
        lead,
        obstacles,
        _routes(analysis, obstacles, everything=everything, names_leader=is_unnamed)
        if is_open
        else None,
        _conflicts(analysis) if everything else None,
        next_steps_section(
            situation, step if target.kind != "successor" else None, is_safe=vote.is_safe
        ),
    )
    return build_report("why", situation, sections, analysis, is_counted=True)


def _routes(
    analysis: Analysis,
    obstacles: Obstacles | None = None,
    *,
    everything: bool,
    names_leader: bool = False,
) -> Routes:
    """Return the section of routes, without repeating the obstacles that are already quoted."""
    listed = analysis.find_routes(ALL_ROUTES, everything=True) if everything else None
    listing = obstacles.obstacles if obstacles and not everything else ()
    dated = [obstacle for obstacle in listing if obstacle.date]  # not those that are only counted
    quoted = [key for obstacle in dated for key in obstacle.commitments]
    routes = routes_section(analysis, listed, names_leader=names_leader, quoted=quoted)
    if everything:  # routes for several candidates read alike if only attendance counts
        distinct = {route.sentences: route for route in routes.routes}
        routes = replace(routes, routes=tuple(distinct.values()))
    # What follows otherwise belongs to the section on the law.
    notes = tuple(note for note in routes.otherwise if note.key != "routes-otherwise")
    return replace(routes, otherwise=notes)


def resolve_successor(situation: Situation, goal: Goal | str | None) -> Goal | str | None:
    """Return ``government`` for the goal ``successor`` while one is being formed; else the goal."""
    has_nominee = situation.track and situation.track.nominee
    is_forming = has_nominee and not situation.state.government_since
    is_successor = goal is not None and Goal.parse(goal).kind == "successor"
    return "government" if is_forming and is_successor else goal


def analyze_as_brief(situation: Situation, goal: Goal | str | None = None) -> Analysis | None:
    """Analyse a goal, by default the brief's, and for the candidate that the brief follows."""
    followed = Outlook(situation).analysis
    if followed and (goal is None or Goal.parse(goal) == followed.question.goal):
        return followed
    return analyze(situation, goal)


def name_government(names: Names) -> Name:
    """Name the government by its head, if that is on record."""
    is_new = names.situation.is_formed_today
    return Name(phrase("why-new-government" if is_new else "why-government", who=names.head))


def describe_aim(analysis: Analysis) -> dict[str, str]:
    """Return the message arguments ``who`` (wants the goal) and ``aim`` (a verb phrase)."""
    question, names = analysis.question, Names(analysis.situation)
    vote, procedure = question.votes[analysis.count.vote], question.procedure
    person, party = (
        names.known_person(analysis.candidate),
        party_of(names.situation, analysis.candidate),
    )
    if question.goal.decision not in (None, "censure"):
        decision = procedure.decision(question.goal.decision)
        is_wanted = vote.government_side == "for"
        who = name_government(names) if is_wanted else acting_body(procedure, "")
        return {"who": who, "aim": decision.verb if decision else ""}
    if question.is_on_sitting_government and vote.leads:
        kind = "survival" if vote.must_fail else "confidence"
        return {"who": name_government(names), "aim": phrase("why-aim", kind=kind)}
    is_presence = question.is_sitting and turns_on_quorum(analysis)
    if is_presence or is_open_race(analysis) or not (person or question.chooses_cabinet):
        step = question.votes[0].step
        return {"who": acting_body(procedure, step), "aim": verb_phrase(procedure, step)}
    kind = "government" if question.chooses_cabinet else "office"
    if person and question.is_sitting and question.has_several_candidates(vote):
        kind = "office"
    elif person and person == names.head and not names.situation.government.acting:
        kind = "stay"  # appointed first, and voted on afterwards
    who = person or (names.party(party) if party else names.country)
    return {
        "who": who,
        "aim": phrase("why-aim", kind=kind, who=who, office=names.office(question.office)),
    }


# --- the answer in a sentence ---------------------------------------------------------------------


def _describe_cause(analysis: Analysis, vote: VoteLead) -> Iterator[Sentence]:
    """Give the main reason why a goal is blocked, secured or open."""
    if later := vote.later_win:
        yield say("why-later-win", who=vote.who, ordinal=later.arguments["ordinal"])
    elif analysis.is_blocked:
        yield _describe_block(analysis)
    elif analysis.is_winner_undecided or is_open_race(analysis):
        yield say("why-winner-open", sources=(), is_assumed=False, **describe_aim(analysis))
    elif analysis.is_secured:
        yield from _describe_security(analysis, is_likely=bool(vote.presumed_allies))
    else:
        yield _describe_opening(analysis)


def _refusing(analysis: Analysis) -> list[MemberPosition]:
    """Return those who deny the deciding threshold what it counts."""
    threshold = analysis.threshold
    counted = [position for position, _ in threshold.weights] if threshold else []
    return [
        position
        for position in counted
        if threshold and threshold.side_of(position) is Side.REFUSED
    ]


def _name(positions: Iterable[MemberPosition], analysis: Analysis) -> Name:
    """Name the parties of some positions."""
    parties = (position.party for position in positions)
    return Names(analysis.situation).parties(parties, limit=MAX_NAMED + 1)


def _name_authors(keys: Iterable[str], analysis: Analysis) -> Name:
    """Name the authors of some commitments, given by id."""
    situation = analysis.situation
    recorded = filter(None, map(situation.commitments.get, keys))
    authors = (author for active in recorded for author in active.commitment.by)
    return Names(situation).parties(authors, limit=MAX_NAMED + 1)


def _describe_block(analysis: Analysis) -> Sentence:
    """Say what blocks a goal: a boycott, opponents, an ally's veto, or the rules."""
    aim, threshold, refusing = describe_aim(analysis), analysis.threshold, _refusing(analysis)
    who, goal, names = aim["who"], aim["aim"], Names(analysis.situation)
    if threshold and refusing and not analysis.count.is_within_reach:
        group, key = threshold.requirement.group, "why-opposed"
        parties, chamber = _name(refusing, analysis), analysis.count.composition.chamber
        if rule_kind(analysis.count) == "quorum" and threshold.missing > 0:
            key, parties = "why-boycott", _name_authors(analysis.obstacles, analysis) or parties
        elif group and threshold.counts == "in_favour":
            key = "why-group"
        procedure, seats = analysis.question.procedure, sum(position.seats for position in refusing)
        later = last_chance_after(procedure, analysis.question.votes[analysis.count.vote].step)
        return say(
            key,
            who=who,
            aim=goal,
            parties=parties,
            is_inferred=2 * sum(position.seats for position in refusing if position.is_inferred)
            > seats,
            is_person=who == names.known_person(analysis.candidate),
            missing=threshold.missing,
            required=threshold.required,
            group=group_label(procedure, group or ""),
            later=step_label(procedure, later) if later else None,
            seats=seats,
            members=analysis.count.composition.whole.members,
            chamber=names.chamber(chamber)
            if chamber != names.situation.composition().chamber
            else None,
        )
    if analysis.vetoes:
        vetoes = filter(None, map(analysis.question.commitment, analysis.vetoes))
        shunned = names.situation.parties_of(
            name for commitment in vetoes for name in commitment.targets
        )
        willing = {position.party for position in analysis.positions if position.kind in _WILLING}
        others = names.parties(party for party in shunned if party in willing)
        parties = _name_authors(analysis.vetoes, analysis)
        return say("why-vetoed", who=who, aim=goal, parties=parties, others=others)
    if _name_authors(analysis.obstacles, analysis):
        return say("why-excluded", who=who, aim=goal)
    return say("why-rules", who=who, aim=goal)


_WILLING = (Position.FOR, Position.ABSTAINS)


def _has_statements(analysis: Analysis) -> bool:
    """True if any commitment that bears on the goal is on record, not merely implied."""
    question = analysis.question
    commitments = (*question.commitments, *question.sitting_promises)
    return any(commitment.id in analysis.situation.commitments for commitment in commitments)


def _undeclared(analysis: Analysis) -> list[MemberPosition]:
    return [position for position in analysis.positions if position.kind is Position.UNDECLARED]


def _describe_opening(analysis: Analysis) -> Sentence:
    """Say on whom a goal depends that nothing blocks."""
    question = analysis.question
    if analysis.situation.are_steps_unknown:
        return say("why-no-talks")
    _, talking = current_talks(analysis.situation)
    if question.leading and any(position.party in talking for position in _undeclared(analysis)):
        return say("why-talks", parties=Names(analysis.situation).parties(talking))
    if not _has_statements(analysis):
        return say("why-silent", is_vote=question.is_sitting and not question.chooses_cabinet)
    if analysis.threshold and question.is_sitting and turns_on_quorum(analysis):
        parties = _name_authors(_grounds(_refusing(analysis)), analysis)
        key, line = "why-boycott-short" if parties else "why-attendance", analysis.threshold
        vote = step_label(question.procedure, question.votes[0].step)
        return say(
            key, vote=vote, parties=parties, missing=1 - line.missing, required=line.required
        )
    if question.chooses_cabinet and not Names(analysis.situation).known_person(analysis.candidate):
        return say("why-no-leader")
    return _describe_dependence(analysis)


def _describe_dependence(analysis: Analysis) -> Sentence:
    """Name the parties without which it fails; if there are none, the largest undeclared."""
    names, aim, positions = Names(analysis.situation), describe_aim(analysis), analysis.positions
    free = [
        position for position in positions if position.is_free and position.kind is not Position.FOR
    ]
    if not free:
        is_quorum = rule_kind(analysis.count) == "quorum"
        return say("why-needs-no-votes", who=aim["who"], aim=aim["aim"], is_quorum=is_quorum)
    able = {position.party for position in free}
    bound = {
        position.party
        for position in positions
        if position not in free or position.members.is_individual
    }
    needed = [
        position
        for position in free
        if position.party not in bound and position.kind is not Position.ABSTAINS
        if not analysis.count.passes_if(able - {position.party}, Action.FOR)
    ]
    undeclared = [position for position in _undeclared(analysis) if position.party not in bound]
    if undeclared and not needed:
        nearest = VoteLead(analysis).nearest_parties(
            merge_blocs(names.situation, (position.party for position in undeclared))
        )
        examples = names.parties(nearest)
        return say("why-open", who=aim["who"], aim=aim["aim"], parties=examples)
    kinds = {
        Position.UNDECLARED if position.basis is Basis.PRESUMED else position.kind
        for position in needed or free
    }
    return say(
        "why-depends" if needed else "why-needs-some",
        who=aim["who"],
        aim=aim["aim"],
        parties=_name(needed or free, analysis),
        position=str(kinds.pop()) if len(kinds) == 1 else None,
    )


def _describe_security(analysis: Analysis, *, is_likely: bool) -> Iterator[Sentence]:
    """Say on whom a secured vote rests, and who could upset it."""
    count, names, aim = analysis.count, Names(analysis.situation), describe_aim(analysis)
    willing = [position for position in count.positions if position.kind in _WILLING]
    backing = [position for position in willing if position.kind is Position.FOR]
    own, key = party_of(names.situation, analysis.candidate), "why-secured"
    if {position.party for position in willing} == {own}:
        key = "why-secured-alone"
    yield say(
        key if backing else "why-secured-by-rule",
        who=aim["who"],
        aim=aim["aim"],
        is_likely=is_likely,
        parties=_name(
            [position for position in backing if position.party != own] or backing, analysis
        ),
        tolerating=_name((position for position in willing if position not in backing), analysis)
        or None,
    )
    partners = {position.party for position in willing if not position.members.is_individual} - {
        own
    }
    groups = count.smallest_groups(partners, Action.NO_SUPPORT, passes=False)
    pivotal = [group[0] for group in groups if len(group) == 1 and len(willing) > 1]
    step = analysis.question.procedure.steps.get(analysis.question.votes[count.vote].step)
    if 0 < defections_to_defeat(count) <= count.composition.whole.members * FEW_DEFECTORS:
        yield say(
            "why-upset-by"
            if 0 < len(pivotal) <= MAX_NAMED and defections_to_defeat(count) > 1
            else "why-upset",
            who=aim["who"],
            parties=names.parties(pivotal, "or", MAX_NAMED),
            defections=defections_to_defeat(count),
            is_secret=analysis.is_secret,
            is_last=step is None or count.condition.ballot == step.ballots[-1].id,
        )


# --- who said what --------------------------------------------------------------------------------


def _grounds(positions: Iterable[MemberPosition]) -> list[str]:
    """Return the ids of the commitments behind some positions, the largest parties' first."""
    by_size = sorted(positions, key=lambda position: -position.seats)
    return [active.commitment.id for position in by_size for active in position.grounds]


def _obstacles(analysis: Analysis, title: str, routes: Sequence[Route]) -> Obstacles:
    """List what blocks a goal or narrows its routes; for one that is secured, what it rests on."""
    keys = [*analysis.obstacles]
    if analysis.is_secured:
        keys = _grounds(position for position in analysis.positions if position.kind in _WILLING)
    else:
        keys += [key for route in routes for key in route.broken]
        keys += [key for route in routes for key in route.circumvented]
    if not (analysis.is_secured or analysis.is_blocked):
        conditional = [
            position
            for position in analysis.positions
            if position.is_free and position.is_conditional
        ]
        keys[:0] = _grounds(
            position for position in conditional if position.kind is Position.AGAINST
        )
        keys += _grounds(_refusing(analysis))
        own = party_of(analysis.situation, analysis.candidate)
        keys += _vetoes(analysis, own) if analysis.question.chooses_cabinet else ()
    situation, broken = analysis.situation, {key for route in routes for key in route.broken}

    def goes_without_saying(key: str) -> bool:
        active = situation.commitments.get(key)
        if active is None or key in broken:
            return False
        commitment = active.commitment
        is_decisive = analysis.is_secured or (analysis.is_blocked and not commitment.is_supportive)
        is_presumed = commitment.basis == "inferred" and not is_decisive
        return is_presumed or (
            is_for_own_candidate(commitment, situation) and not analysis.is_blocked
        )

    keys = [key for key in keys if not goes_without_saying(key)]
    return list_obstacles(phrase("why-title", kind=title), keys, situation)


def _vetoes(analysis: Analysis, party: str | None = None) -> list[str]:
    """Return refusals to work together, of the largest authors first; or only those on a party."""
    situation, chamber = analysis.situation, analysis.situation.composition()

    def seats(actors: Iterable[str]) -> int:
        return sum(situation.seats_in(chamber, actor) for actor in actors)

    vetoes = [
        commitment
        for commitment in analysis.question.commitments
        if isinstance(commitment, NeverWith | NotRelyingOn)
        and seats(commitment.by)
        and seats(commitment.targets)
        if party is None or party in situation.parties_of((*commitment.by, *commitment.targets))
    ]
    return [
        commitment.id for commitment in sorted(vetoes, key=lambda commitment: -seats(commitment.by))
    ]


def _conflicts(analysis: Analysis) -> Passage:
    """List the minimal sets of commitments and rules that cannot all hold."""
    question, names = analysis.question, Names(analysis.situation)

    def name(key: str) -> str:
        if rule := question.rule(key):
            return phrase("pledge-rule-name", **describe_rule(rule, names))
        commitment = question.commitment(key)
        return describe_commitment(commitment, names.situation) if commitment else key

    try:
        conflicts = analysis.conflict_sets
    except SolverLimitError:
        sentences = [say("why-conflicts-too-many")]
    else:
        shown = conflicts[:MAX_CONFLICT_SETS]
        sentences = [
            say("why-conflict", commitments=join(map(name, sorted(keys)))) for keys in shown
        ]
        if more := len(conflicts) - len(shown):
            sentences.append(say("why-conflicts-more", number=more))
    return Passage("conflicts", phrase("why-title-conflicts"), tuple(sentences), is_list=True)


# --- a vote that failed ---------------------------------------------------------------------------


def failed_vote(
    situation: Situation, level: Firmness = Firmness.PLEDGE
) -> tuple[RecordedBallot, Analysis] | None:
    """Return a vote that failed on this day, with its analysis of the evening before.

    A motion against the government that fails is no such vote, nor is a first ballot that only
    thins the field for the next.
    """
    ballots = situation.ballots_today
    failed = next((ballot for ballot in ballots if ballot.recorded != "passed"), None)
    if failed is None or situation.day == situation.formation.begins:
        return None
    if not failed.candidate and any(
        ballot.recorded == "passed" and ballot.step == failed.step for ballot in ballots
    ):
        return None
    analysis = analyze(situation.eve, "sitting", level=level)
    if analysis and failed.candidate and analysis.candidate != failed.candidate:
        election = next_election(situation.eve, level=level)
        prospects = election.best if election else ()
        own = (rival.analysis for rival in prospects if rival.candidate == failed.candidate)
        analysis = next(own, analysis if failed.recorded == "no_quorum" else None)
    if analysis is None or analysis.question.votes[0].step != failed.step:
        return None
    is_attack = analysis.question.votes[0].must_fail or failed.rule.votes_on == "rejection"
    return None if is_attack else (failed, analysis)


def _explain_failure(
    situation: Situation, ballot: RecordedBallot, eve: Analysis, *, everything: bool
) -> Report:
    """Explain a vote that failed today from the analysis of the evening before."""
    threshold, parties = eve.threshold, _name_authors(eve.obstacles, eve)
    is_boycott = eve.is_blocked and rule_kind(eve.count) == "quorum"
    if ballot.recorded == "no_quorum":
        cause = "boycott" if is_boycott and parties else "quorum"
    elif eve.is_secured and not eve.is_winner_undecided:
        cause = "upset"
    elif eve.is_blocked and parties:
        cause = "blocked"
    else:
        parties = _name(_undeclared(eve), eve)
        cause = "open" if parties and _has_statements(eve) else "silent"
    vote = step_label(situation.procedure, ballot.step)
    if ballot.recorded != "no_quorum" and (
        person := Names(situation).known_person(ballot.candidate)
    ):
        vote = phrase("why-vote-on", who=person)
    lead = [
        say(
            f"why-failed-{cause}",
            vote=vote,
            parties=parties,
            missing=threshold.missing if threshold else 0,
            required=threshold.required if threshold else 0,
            is_secret=eve.is_secret,
        )
    ]
    is_over = situation.ballots_today[-1].recorded == "passed"
    if is_over:
        lead.append(say("why-later-success"))
    is_open = not (eve.is_secured or is_over or VoteLead(eve).is_settled)
    obstacles, routes = _obstacles(eve, "eve", eve.routes if is_open else ()), None
    if is_open or everything:
        routes = _routes(eve, obstacles, everything=everything)
        routes = replace(routes, title=phrase("why-title-eve"), otherwise=())
    next_steps = None if is_over else next_steps_section(situation)
    sections = (Lead(tuple(lead)), obstacles, routes, next_steps)
    return build_report("why", situation, sections, eve)


# --- a government in office -----------------------------------------------------------------------


def _explain_government(
    situation: Situation,
    goal: Goal,
    successor: Analysis | None,
    *,
    lists_alternatives: bool,
    everything: bool,
) -> Report:
    """Say who could bring the government down; or why there is nothing to count."""
    next_steps = next_steps_section(situation)
    stability = assess_stability(situation)
    if reason := _describe_nothing_to_count(situation, goal, stability):
        routes = _routes(successor, everything=True) if successor and everything else None
        is_relevant = goal.office is None and not situation.is_led_by_head_of_state
        is_outline = reason.key == "why-no-censure" and situation.procedure.grade == "C"
        caveat = [warn_unchecked(situation)] if is_outline and not next_steps.sentences else []
        censure = situation.procedure.decision("censure")
        if reason.key in ("why-no-censure", "why-no-rules") and censure and censure.note:
            caveat.insert(0, say("record-quote", text=censure.note))
        sections = (Lead((reason, *caveat)), routes, next_steps if is_relevant else None)
        return build_report("why", situation, sections, successor)
    assert stability  # noqa: S101 - without it there is nothing to count
    outside = (
        position for position in stability.count.positions if not stability.side_of(position)
    )
    keys = _grounds(position for position in outside if position.kind in _WILLING)
    protection = list_obstacles(phrase("why-title", kind="protect"), keys, situation)
    routes = limits = None
    if successor and (lists_alternatives or everything):
        limits = list_obstacles(phrase("why-title", kind="limit"), _vetoes(successor), situation)
        routes = _routes(successor, everything=everything)
        routes = replace(routes, title=phrase("why-title-successors")) if routes.routes else None
    basis = filter(None, map(situation.basis.get, (Subject.SEATS, Subject.CABINET)))
    lead = Lead((replace(_describe_threat(stability), sources=sources_of(situation, *basis)),))
    return build_report(
        "why", situation, (lead, protection, limits, routes, next_steps), successor, is_counted=True
    )


def _describe_nothing_to_count(
    situation: Situation, goal: Goal, stability: Stability | None
) -> Sentence | None:
    """Say why no vote on the government can be counted; None if one can."""
    names, procedure, state = Names(situation), situation.procedure, situation.state
    government, ruler = name_government(names), situation.formation.file.head_of_state
    if goal.office and goal.office != procedure.leading_office:
        key = "why-office-filled" if goal.office in state.filled else "why-office-unelected"
        holder = names.known_person(state.holders.get(goal.office))
        return say(key, office=names.office(goal.office), holder=holder)
    is_presidential = "the_people" in procedure.steps or procedure.decision("impeachment")
    reasons = {
        "why-leader-only": situation.has_only_leader,
        "why-dissolved": state.dissolution,
        "why-ruled": situation.is_led_by_head_of_state,
        "why-no-censure" if is_presidential else "why-no-rules": (
            state.government_since and not procedure.motions_of_kind("censure")
        ),
        "why-no-seats": not largest_parties(situation),
        "why-no-vote": not state.government_since,
        "why-no-cabinet": stability is None or stability.motion is None,
    }
    key = next((key for key, applies in reasons.items() if applies), "")
    step = step_label(procedure, situation.stage) if situation.stage else None
    title = title_in_sentence(ruler.title) if ruler else None
    return (
        say(
            key,
            government=government,
            who=names.head,
            country=names.country,
            title=title,
            step=step,
        )
        if key
        else None
    )


def _describe_threat(stability: Stability) -> Sentence:
    """Say who could bring a government down: never the party of its own head."""
    names, groups = Names(stability.situation), stability.pivotal_parties
    government, single = name_government(names), [group[0] for group in groups if len(group) == 1]
    if not stability.survives:
        return say(
            "why-exposed-needs" if single else "why-exposed",
            government=government,
            parties=names.parties(single),
            number=len(single),
        )
    willing = [position for position in stability.count.positions if position.kind in _WILLING]
    own = leading_parties(names.situation, names.situation.government.head, willing)
    partners = [party for party in single if party not in own]
    key, parties = "why-safe-own", names.parties(partners, "or", MAX_NAMED + 1)
    if stability.supported < stability.majority:
        parties = names.parties(
            position.party for position in willing if not stability.side_of(position)
        )
        key = "why-safe-tolerated" if parties else "why-safe-rule"
    elif partners:
        key = "why-safe-partners"
    elif groups and not single:
        key, parties = "why-safe-pair", names.parties(groups[0])
    return say(
        key,
        government=government,
        parties=parties,
        defections=defections_to_defeat(stability.count),
    )
