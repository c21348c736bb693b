"""The next steps in law: the coming vote, its thresholds, deadlines, and what failure brings."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from fractions import Fraction
from itertools import chain, groupby
from typing import Any, NamedTuple

from formateur.analysis.assessment import assess
from formateur.analysis.findings.government import find_unconfirmed_government, powers_after_defeat
from formateur.analysis.findings.lasting import find_stayed_dissolution
from formateur.analysis.findings.stakes import find_dissolution_due, is_last_ballot, must_dissolve
from formateur.analysis.findings.time_limits import (
    are_deadlines_known,
    find_late_step,
    next_limits,
    running_deadlines,
)
from formateur.analysis.findings.waiting import find_chosen_leader
from formateur.analysis.formation_rules import FormationRules, is_path_read
from formateur.analysis.goals.pending_votes import (
    called_vote,
    next_vote,
    vote_at,
    votes_to_government,
)
from formateur.constitution.consequences import (
    Sanction,
    dissolution_at,
    first_dissolution,
    is_formality,
    last_chance_after,
    sanction_of,
)
from formateur.constitution.decisions import DissolutionPower
from formateur.constitution.procedure import Procedure
from formateur.constitution.step_text import acting_body, group_label, step_label, verb_phrase
from formateur.constitution.steps import WITHOUT_LIMIT, Motion, Step, motion_key
from formateur.record.derived.bargaining import is_only_fall_known
from formateur.record.model.fates import Fate
from formateur.record.situation import Situation
from formateur.report.document.messages import join, phrase, say, say_note
from formateur.report.document.sections import Passage, Sentence, Tag
from formateur.report.parts.upcoming import (
    describe_late_step,
    describe_limit,
    format_period,
    implied_dates,
)
from formateur.report.wording.drafts import compose_line
from formateur.report.wording.fact_evidence import decision_evidence, event_evidence, rule_evidence
from formateur.report.wording.naming import Names
from formateur.voting.chamber import Composition
from formateur.voting.evaluation import quotas_of
from formateur.voting.rules import AllOf, AnyOf, Base, MostVotes, Rule, VoteThreshold, thresholds_of

SHARES = {
    Fraction(1, 2): "half",
    Fraction(2, 3): "two-thirds",
    Fraction(3, 5): "three-fifths",
    Fraction(3, 4): "three-quarters",
}


def next_steps_section(
    situation: Situation, step: str | None = None, *, is_safe: bool = False
) -> Passage:
    """Say what the next vote needs, which deadlines run, and what failure brings.

    For a government in office it says how it can be voted out, and what follows.

    Parameters
    ----------
    step
        The vote to describe; by default the next.
    is_safe
        The vote is as good as won, so that what failure brings is left out.

    Examples
    --------
    >>> import formateur as fm
    >>> print(next_steps_section(fm.load("Israel").on("2020-03-17")).sentences[-1])
    The last resort is to dissolve parliament, with an election within 90 days (s. 11).
    """
    step = step or next_vote(situation)
    if step and not situation.awaits_government and is_formality(situation.procedure, step):
        step = None
    deadlines = list(_describe_deadlines(situation))
    rules = [_describe_power(situation, power) for power in powers_after_defeat(situation)]
    rules += _describe_stage(situation, step, is_safe=is_safe)
    attempts = _attempts_left(situation, step or "")
    is_last = is_last_ballot(assess(situation).stakes) or (attempts and attempts.number == 1)
    sentences = rules + deadlines if is_last else deadlines + rules
    return Passage("law", phrase("law-title"), tuple(dict.fromkeys(sentences)), is_list=True)


def _describe_stage(situation: Situation, step: str | None, *, is_safe: bool) -> Iterator[Sentence]:
    """Give the rules for where things stand: an election ahead, a formation, or a government."""
    procedure = situation.procedure
    if find_stayed_dissolution(situation):
        return  # what comes next is for the court to say
    if situation.state.dissolution:
        yield from _describe_early_election(situation)
    elif step in procedure.steps or (situation.track and situation.awaits_government):
        yield from _describe_formation(situation, step, is_safe=is_safe)
    elif chosen := find_chosen_leader(situation):
        who = Names(situation).person(chosen.person)
        yield say("law-appointment", event_evidence(situation, *chosen.evidence), who=who)
    elif situation.are_steps_unknown and situation.follows_election:
        yield from _describe_succession(situation, "election")
    elif situation.government.acting and procedure.motions_of_kind("censure"):
        yield from _describe_succession(situation, "fallen")
        yield from _describe_powers(situation)
    elif unconfirmed := find_unconfirmed_government(situation):
        yield from _describe_first_vote(situation, unconfirmed.step)
    elif step and step in procedure.motions_of_kind("confidence"):
        cite = procedure.elements[step].cite
        vote, needs = step_label(procedure, step), describe_needs(situation, step)
        rule = rule_evidence(situation, step)
        yield say("law-vote", rule, vote=vote, date=None, needs=needs, quorum=0, cite=cite)
    else:
        yield from _describe_removal(situation)


def _describe_early_election(situation: Situation) -> Iterator[Sentence]:
    for due in implied_dates(situation):
        if due.kind == "election" and due.day >= situation.day:
            yield compose_line(situation, due.draft).tagged(Tag.DATE)
    yield from _describe_succession(situation, "election")


def _describe_deadlines(situation: Situation) -> Iterator[Sentence]:
    """Tell the deadlines that the brief tells, with their articles."""
    if late := find_late_step(situation):
        yield compose_line(situation, describe_late_step(late, situation)).tagged(Tag.DATE)
    for limit in assess(situation).time_limits:
        yield compose_line(situation, describe_limit(limit, situation)).tagged(Tag.DATE)


def _describe_first_vote(situation: Situation, step: str) -> Iterator[Sentence]:
    """Say what a government that is sworn in needs at ``step``, and what follows a defeat."""
    yield _describe_vote(situation, step)
    following = _step_after_failure(situation, step)
    if after := situation.procedure.steps.get(following):
        yield from _describe_next_step(situation, following, after)
    yield from _describe_last_resort(situation, step, following)


def power_arguments(power: DissolutionPower) -> dict[str, Any]:
    """Return the arguments of the message ``law-dissolution``."""
    return {
        "by": power.by,
        "must": power.must,
        "when": power.when,
        "is_itself": power.by == "parliament",
        "is_convention": power.convention,
        "cite": power.cite,
    }


def _describe_power(situation: Situation, power: DissolutionPower) -> Sentence:
    evidence = rule_evidence(situation, cite=power.cite, is_unchecked=power.unchecked)
    return say("law-dissolution", evidence, **power_arguments(power))


def _describe_powers(situation: Situation) -> Iterator[Sentence]:
    """Say who can dissolve parliament if no government is formed, or at will after a fall."""
    for power in situation.procedure.dissolution.values():
        is_free = not (power.must or power.after_losing) and power.by != "parliament"
        if power.in_deadlock or (is_free and is_only_fall_known(situation)):
            yield _describe_power(situation, power)
            return


def describe_needs(situation: Situation, step: str, ballot: str | None = None) -> str:
    """Say what a ballot or a motion needs: *316 of 630 votes*, *more votes for than against*."""
    procedure = situation.procedure
    return describe_threshold(procedure, procedure.rule(step, ballot), situation.composition(step))


def _needs_where(situation: Situation, step: str, ballot: str | None = None) -> str:
    """Say what a ballot or a motion needs, and in which chamber."""
    chamber = Names(situation).chamber(situation.composition(step).chamber)
    return phrase("law-in-chamber", needs=describe_needs(situation, step, ballot), chamber=chamber)


def _needs(situation: Situation, step: str, ballot: str) -> str:
    """Say what a ballot needs; and where, if not in the chamber that the reader has in mind."""
    is_elsewhere = situation.composition(step).chamber != situation.composition().chamber
    return (_needs_where if is_elsewhere else describe_needs)(situation, step, ballot)


def describe_threshold(procedure: Procedure, rule: Rule, composition: Composition) -> str:
    """Say what a rule needs in a chamber; see `describe_needs`."""
    if not all(map(procedure.members, procedure.chambers[composition.chamber].joins)):
        return phrase("law-needs", kind="other", text=rule.needs_text)  # its size is not known
    thresholds = [*thresholds_of(rule.needs, rule.conditions)]
    groups = dict.fromkeys(line.group for line in thresholds if line.group)
    if any(_is_casting_vote(line, composition) for line in thresholds):
        rule = replace(rule, needs=thresholds[0].model_copy(update={"group": None}))
    elif groups:
        labels = join(group_label(procedure, group) for group in groups)
        return phrase("law-needs", kind="groups", groups=labels)
    return _describe_rule(rule, composition)


def _is_casting_vote(line: VoteThreshold, composition: Composition) -> bool:
    """True for a threshold on a group of one, or on one vote of a group that is not yet filled."""
    if line.group is None:
        return False
    members, bound = composition.groups[line.group].members, line.in_favour
    return members == 1 or (members == 0 and bound is not None and bound.amount == 1)


def _describe_rule(rule: Rule, composition: Composition) -> str:
    """Put a rule's threshold into words, with its number of votes where that is fixed."""
    needs, quotas = rule.needs, quotas_of(rule, composition)
    if isinstance(needs, AllOf | AnyOf):
        parts = needs.all_of if isinstance(needs, AllOf) else needs.any_of
        texts = (_describe_rule(replace(rule, needs=part), composition) for part in parts)
        return join(texts, "and" if isinstance(needs, AllOf) else "or")
    bound = needs.in_favour if isinstance(needs, VoteThreshold) else None
    if bound and not quotas.at_full_attendance:
        members = composition.whole.members
        return phrase("law-needs", kind="absolute", votes=quotas.in_favour, members=members)
    if bound and bound.base is Base.CAST and bound.amount == Fraction(1, 2):
        return phrase("law-needs", kind="majority" if "candidate" in rule.votes_on else "relative")
    if bound:
        share = phrase("law-share", share=SHARES.get(bound.amount), fraction=str(bound.amount))
        return phrase("law-needs", kind="share", share=share, base=str(bound.base))
    if quotas.against_at_most is not None:
        return phrase("law-needs", kind="negative", votes=quotas.against_at_most + 1)
    kind = "plurality" if isinstance(needs, MostVotes) else "other"
    return phrase("law-needs", kind=kind, text=rule.needs_text)


def _describe_formation(
    situation: Situation, step: str | None, *, is_safe: bool
) -> Iterator[Sentence]:
    """Say what the next vote needs, whether no deadline runs, and what follows a failure."""
    if step in situation.procedure.steps:
        yield _describe_vote(situation, step or "")
    elif votes := votes_to_government(situation, situation.procedure):
        motion = situation.procedure.elements[votes[0].step]
        if isinstance(motion, Motion) and not FormationRules.of(situation.procedure).vote:
            needs = describe_needs(situation, votes[0].step)
            yield say(
                "law-no-investiture",
                rule_evidence(situation, votes[0].step),
                is_read=is_path_read(situation.procedure),
                needs=needs,
                cite=motion.cite,
            )
    if is_safe or find_dissolution_due(situation):
        if situation.setback and situation.setback.fate is Fate.LOST_VOTE:
            yield from _describe_powers(situation)
        return
    if not (running_deadlines(situation) or next_limits(situation) or called_vote(situation)):
        if are_deadlines_known(situation):
            yield say("law-no-deadline", rule_evidence(situation, is_unchecked=False))
        else:
            yield say_note("law-unknown-deadline")
    yield from _describe_failure(situation, step or "")
    if is_only_fall_known(situation):  # then an election is as likely as a successor
        yield from _describe_powers(situation)


def _describe_vote(situation: Situation, step: str) -> Sentence:
    """Say what each remaining ballot of a step needs; equal ballots are mentioned once."""
    procedure, called = situation.procedure, called_vote(situation)
    definition = procedure.steps[step]
    to_come = vote_at(situation, procedure, step, leads=False).ballots
    stages, ordinal = [], 1
    for ballot in definition.ballots:
        if ballot.id in to_come:
            stages.append((_needs(situation, step, ballot.id), ordinal, ballot))
        ordinal += ballot.times if isinstance(ballot.times, int) else 1
    distinct = [next(alike) for _, alike in groupby(stages, key=lambda stage: stage[0])]
    needs = distinct[0][0]
    for place, (text, ordinal, ballot) in enumerate(distinct if distinct[1:] else ()):
        is_runoff, is_last = ballot.candidates == "top 2", place + 1 == len(distinct)
        stage = phrase(
            "law-at-ballot", needs=text, ordinal=ordinal, is_runoff=is_runoff, is_last=is_last
        )
        needs = phrase("law-then", first=needs, second=stage) if place else stage
    rule, composition = procedure.rule(step, to_come[0]), situation.composition(step)
    quotas = quotas_of(rule, composition)
    quorum, most_against = quotas.present or 0, quotas.against_at_most
    if definition.votes_on == "rejection":
        key, tag = "law-rejection", None
    elif most_against is not None and quotas.in_favour is None and not distinct[1:]:
        key, tag = "law-vote-negative", None
    else:
        key, tag = "law-vote", Tag.STEP
    evidence = rule_evidence(situation, step, rule.cite)
    if called and called.step == step:
        evidence += event_evidence(situation, called.entry)
    return say(
        key,
        evidence,
        votes=(most_against or 0) + 1,
        vote=step_label(procedure, step),
        date=Names(situation).day(called.day) if called and called.step == step else None,
        needs=needs,
        quorum=quorum if quorum > composition.majority else 0,  # an ordinary one is a formality
        cite=rule.cite,
    ).tagged(tag)


def _describe_failure(situation: Situation, step: str) -> Iterator[Sentence]:
    """Say what follows a failed vote: further attempts, the next step, or a dissolution."""
    procedure, following = situation.procedure, _step_after_failure(situation, step)
    if attempts := _attempts_left(situation, step):
        yield say(
            "law-attempts",
            rule_evidence(situation, step, attempts.cite),
            left=attempts.number,
            at_most=situation.gap.has_begun_by(situation.day),
            is_dissolved=attempts.are_final,
            may_dissolve=attempts.may_dissolve,
            cite=attempts.cite,
        ).tagged(Tag.ATTEMPTS)
        if attempts.are_final:
            return
    yield from _describe_mandates_left(situation)
    if following != step and (after := procedure.steps.get(following)):
        if last_chance := last_chance_after(procedure, step):
            yield from _describe_next_step(situation, following, after)
            needs = _needs(situation, last_chance, procedure.steps[last_chance].ballots[0].id)
            yield say(
                "law-last-chance",
                rule_evidence(situation, last_chance),
                step=step_label(procedure, last_chance),
                needs=needs,
            )
            return
        if called_vote(situation) or situation.nominee:
            yield from _describe_next_step(situation, following, after)
    yield from _describe_last_resort(situation, step, following)


def _describe_mandates_left(situation: Situation) -> Iterator[Sentence]:
    """After a failed mandate, say how many of a limited number remain, and what follows them."""
    procedure, name = situation.procedure, situation.stage or ""
    step, used = procedure.steps.get(name), sum(situation.state.mandates_used(procedure, name))
    if not (step and step.exhausted and used):
        return
    times = [mandate.times for mandate in step.mandates]
    if WITHOUT_LIMIT not in times:
        yield say(
            "law-mandates",
            rule_evidence(situation, name),
            left=sum(map(int, times)) - used,
            at_most=situation.gap.has_begun_by(situation.day),
            following=step_label(procedure, step.exhausted),
            cite=step.cite,
        )


class AttemptsLeft(NamedTuple):
    """How often a vote may still be tried; if these ``are_final``, a dissolution follows."""

    number: int
    are_final: bool
    may_dissolve: bool
    cite: str | None


def _attempts_left(situation: Situation, name: str) -> AttemptsLeft | None:
    """Return the attempts left at a step, if some are spent or a dissolution follows them."""
    step = situation.procedure.steps.get(name)
    if not (step and step.tries and step.tries.at_most):
        return None
    spent = len(situation.state.counted_attempts(step, name))
    are_final = must_dissolve(situation.procedure, step.tries.then)
    if spent >= step.tries.at_most or not (spent or are_final):
        return None
    sanction = sanction_of(situation.procedure, name, step.tries.then or name)
    may_dissolve = sanction is Sanction.MAY_DISSOLVE
    return AttemptsLeft(
        step.tries.at_most - spent, are_final, may_dissolve, step.tries.cite or step.cite
    )


def _step_after_failure(situation: Situation, name: str) -> str:
    """Return where a defeat at a step leads; the step itself if the procedure does not say."""
    step = situation.procedure.steps.get(name)
    if step is None:
        return name
    trigger = "passed" if step.votes_on == "rejection" else "failed"
    targets = (edge.target for edge in step.transitions() if edge.trigger == trigger)
    return situation.state.past_spent_mandates(situation.procedure, next(targets, name))


def _describe_last_resort(situation: Situation, name: str, following: str) -> Iterator[Sentence]:
    """Say that failure at a step may end in a dissolution, or that the law allows none."""
    procedure = situation.procedure
    step = procedure.steps.get(name)
    is_other_office = step and not procedure.is_on_government(step.fills)
    if (
        step
        and is_other_office
        and not first_dissolution(procedure, (edge.target for edge in step.transitions()))
    ):
        return
    start = name if step else situation.stage or ""
    later = map(procedure.successors, sorted(procedure.reachable_steps(start)))
    if end := first_dissolution(procedure, chain([following], *later)):
        is_next = dissolution_at(procedure, following) is not None
        period = format_period(end.election_within)
        yield say(
            "law-last-resort",
            rule_evidence(situation, cite=end.cite),
            is_next=is_next,
            period=period,
            cite=end.cite,
        )
    elif procedure.no_dissolution and not is_other_office:
        yield say(
            "law-no-dissolution",
            rule_evidence(situation, cite=procedure.no_dissolution.cite),
            cite=procedure.no_dissolution.cite,
        )
    elif not is_other_office:
        yield from _describe_powers(situation)


def _describe_next_step(situation: Situation, name: str, step: Step) -> Iterator[Sentence]:
    """Say who acts, or what is needed, at the step that follows a failed vote."""
    procedure = situation.procedure
    if step.ballots:
        needs = _needs(situation, name, step.ballots[0].id)
        yield say(
            "law-after-failure-vote",
            rule_evidence(situation, name),
            step=step_label(procedure, name),
            needs=needs,
        )
    elif step.by and step.by != "nominee":
        who, action = acting_body(procedure, name), verb_phrase(procedure, name)
        yield say("law-after-failure", rule_evidence(situation, name), who=who, action=action)


# --- a government in office -----------------------------------------------------------------------


def _describe_removal(situation: Situation) -> Iterator[Sentence]:
    """Say by which vote the government can be removed, and what follows."""
    procedure = situation.procedure
    for key in procedure.motions_of_kind("censure")[:1]:
        motion, votes = procedure.elements[key], describe_needs(situation, key)
        is_constructive = isinstance(motion, Motion) and motion.constructive
        yield say(
            "law-censure",
            rule_evidence(situation, key),
            needs=votes,
            is_constructive=is_constructive,
            cite=motion.cite,
        ).tagged(Tag.THRESHOLD)
        if end := dissolution_at(procedure, motion.passed):
            yield say("law-fall-dissolves", rule_evidence(situation, cite=end.cite), cite=end.cite)
        elif not is_constructive:
            yield from _describe_succession(situation, "fall")
            choices = (
                procedure.successors(str(motion.passed)) if motion.passed in procedure.steps else ()
            )
            if end := first_dissolution(procedure, choices):
                yield say(
                    "law-fall-may-dissolve", rule_evidence(situation, cite=end.cite), cite=end.cite
                )
        return
    decision = procedure.decision("impeachment")
    if decision and decision.paths:
        path = decision.paths[0]
        needs = (_needs_where(situation, key) for key in map(motion_key, path.passes))
        yield say(
            "law-impeachment",
            decision_evidence(situation, decision, path.cite),
            needs=join(needs),
            cite=path.cite,
        ).tagged(Tag.THRESHOLD)


def _describe_succession(situation: Situation, trigger: str) -> Iterator[Sentence]:
    """Say who moves first and what the vote needs: after an election, a fall, or once fallen."""
    procedure = situation.procedure
    if procedure.grade == "C":
        return  # an outline has the usual order of steps, which need not be this country's
    milestone = "election" if trigger == "election" else f"vacancy of {procedure.leading_office}"
    steps = _steps_to_government(procedure, milestone)
    vote, act, order = _first_investiture(procedure, steps), _first_choice(steps), [*steps]
    needs = _needs_at_first(situation, vote) if vote else None
    if vote and (act is None or order.index(vote) < order.index(act)):
        label, cite = step_label(procedure, vote), steps[vote].cite
        yield say(
            "law-succession-vote",
            rule_evidence(situation, vote),
            trigger=trigger,
            step=label,
            needs=needs,
            cite=cite,
        ).tagged(Tag.STEP)
    elif act:
        who, action = acting_body(procedure, act), verb_phrase(procedure, act)
        evidence = rule_evidence(situation, act)
        if vote:
            evidence += rule_evidence(situation, vote)
        yield say(
            "law-succession",
            evidence,
            trigger=trigger,
            who=who,
            action=action,
            needs=needs,
            is_convention=steps[act].convention,
        ).tagged(Tag.STEP)


def _needs_at_first(situation: Situation, step: str) -> str:
    """Say what a step's first ballot needs; and that it is the first, if a later one differs."""
    ballots = situation.procedure.steps[step].ballots
    first, *later = (describe_needs(situation, step, ballot.id) for ballot in ballots)
    if {*later} <= {first}:
        return first
    return phrase("law-at-ballot", needs=first, ordinal=1, is_runoff=False, is_last=False)


def _steps_to_government(procedure: Procedure, milestone: str) -> dict[str, Step]:
    paths = filter(None, map(procedure.path_to_government, procedure.start_steps(milestone)))
    return {name: procedure.steps[name] for name in next(paths, ()) if name in procedure.steps}


def _first_investiture(procedure: Procedure, steps: Mapping[str, Step]) -> str | None:
    """Return the first step at which a government must win a vote, and not a consultation."""
    for name, step in steps.items():
        is_on_government = step.ballots and procedure.is_on_government(step.fills)
        if is_on_government and step.form == "sitting" and step.votes_on != "rejection":
            return name
    return None


def _first_choice(steps: Mapping[str, Step]) -> str | None:
    """Return the first step at which somebody names or appoints a person."""
    acts = (name for name, step in steps.items() if step.by and (step.chooses_person or step.fills))
    return next(acts, None)
