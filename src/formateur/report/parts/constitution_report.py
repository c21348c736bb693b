"""A constitution described for readers: each ballot and motion, with seats and article."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from itertools import chain, groupby
from typing import Any

from formateur.analysis.findings.time_limits import TimeLimit
from formateur.analysis.formation_rules import has_formation_deadline, is_path_read
from formateur.analysis.goals.required_votes import (
    FormationPath,
    formation_path,
    full_composition,
    later_attempts,
    steps_of_all_attempts,
)
from formateur.constitution.consequences import Sanction, dissolution_at, sanction_of
from formateur.constitution.constitution import Constitution, PathError
from formateur.constitution.decisions import DECISION_KINDS, Decision, DissolutionPower, Prohibition
from formateur.constitution.procedure import Amendment, Procedure
from formateur.constitution.step_text import (
    acting_body,
    describe_eligibility,
    is_deputy_step,
    replace_group_ids,
    step_label,
)
from formateur.constitution.steps import (
    WITHOUT_LIMIT,
    ActAfterDeadline,
    Ballot,
    Consequence,
    Deadline,
    End,
    Mandate,
    Motion,
    Step,
    Transition,
    motion_key,
)
from formateur.formatting import capitalize, iso_date, sentence
from formateur.record.situation import Situation
from formateur.report.document.evidence import is_any_unchecked
from formateur.report.document.messages import as_heading, phrase, plain_note, say, say_note
from formateur.report.document.sections import Passage
from formateur.report.parts.next_steps import describe_threshold, power_arguments
from formateur.report.parts.upcoming import (
    ballot_label,
    describe_start,
    format_period,
    sanction_arguments,
)
from formateur.report.wording.fact_evidence import rule_evidence
from formateur.voting.chamber import Composition
from formateur.voting.evaluation import quotas_of
from formateur.voting.rules import (
    AllOf,
    AnyOf,
    Base,
    Condition,
    Rule,
    VoteThreshold,
    describe_quorum,
    expand_named_conditions,
    thresholds_of,
)

Provision = Step | Motion | Decision | Deadline | DissolutionPower | Prohibition | End
TRIGGERS = ("passed", "failed", "then", "not_moved", "exhausted", "choices")


def _ballots_of(procedure: Procedure) -> list[tuple[str, str | None]]:
    """Return every ballot as (step, ballot), and then the motions as (``motions.ID``, None)."""
    ballots = [
        (name, ballot.id) for name, step in procedure.steps.items() for ballot in step.ballots
    ]
    return [*ballots, *((motion_key(name), None) for name in procedure.formation_motions)]


def rule_rows(situation: Situation) -> list[dict[str, Any]]:
    """Return a row for each ballot and motion: its quorum and majority on a situation's day."""
    return [_row(situation, step, ballot) for step, ballot in _ballots_of(situation.procedure)]


def _row(situation: Situation, step: str, ballot: str | None) -> dict[str, Any]:
    rule, chamber = situation.procedure.rule(step, ballot), situation.composition(step)
    needed, origin = quotas_of(rule, chamber), _origin_of(situation, step, ballot)
    return {
        "step": step,
        "ballot": ballot,
        "quorum": rule.quorum_text or None,
        "needs": rule.needs_text,
        "seats_present": needed.present,
        "seats_in_favour": needed.in_favour,
        "seats_against_at_most": needed.against_at_most,
        "at_full_attendance": needed.at_full_attendance,
        "seats_in_groups": dict(needed.groups),
        "members": chamber.whole.members,
        "seated": chamber.whole.seated,
        "tie": rule.tie,
        "article": rule.cite,
        "amendment": origin.id if origin else None,
        "amendment_article": origin.cite if origin else None,
        "since": iso_date(origin.from_) if origin else None,
        "unchecked": is_any_unchecked(rule_evidence(situation, step)),
    }


def _origin_of(situation: Situation, step: str, ballot: str | None) -> Amendment | None:
    """Return the amendment that gave a rule its present form; None for the base text.

    An amendment counts if the rule would be another one without it; of several the latest.
    """
    now = _rule_signature(situation.procedure, step, ballot)
    for amendment in reversed(situation.rules_on(situation.day)):
        try:
            without = situation.procedure_on(situation.day, {amendment.id})
        except PathError:
            continue  # a later amendment builds on it, and is the one that counts
        if _rule_signature(without, step, ballot) != now:
            return amendment
    return None


def _rule_signature(procedure: Procedure, step: str, ballot: str | None) -> object:
    """Return a value that changes whenever a rule does; None if there is no such ballot."""
    if (step, ballot) not in _ballots_of(procedure):
        return None
    rule = procedure.rule(step, ballot)
    # Named conditions are written out, since an amendment may change one.
    conditions = [rule.needs, rule.quorum] if rule.quorum else [rule.needs]
    thresholds = [
        threshold for part in conditions for threshold in thresholds_of(part, procedure.conditions)
    ]
    return (
        rule.needs,
        rule.quorum,
        rule.votes_on,
        rule.quorum_at,
        rule.may_abstain,
        rule.tie,
        thresholds,
    )


def constitution_data(constitution: Constitution) -> dict[str, Any]:
    """Return what a page on a constitution shows: the law as amended, its history and sources."""
    base = constitution.base
    procedure = constitution.on(last_amendment_date(constitution), known=date.max)
    path = formation_path(procedure)
    amendments = sorted(base.amendments, key=lambda amendment: amendment.from_)
    shown = {"from_", "until", "kind", "by", "cite", "says"}
    return {
        "id": base.constitution,
        "title": base.title,
        "country": procedure.country,
        "grade": base.grade,
        "grade_why": base.grade_why,
        "summary": " ".join(summarize(procedure)),
        "path": [name for name in path.steps if not is_deputy_step(name, procedure)],
        "diagram": diagram_titles(procedure, path.steps),
        **formation_provisions(procedure),
        "decisions": decision_provisions(procedure),
        "amendments": [a.model_dump(mode="json", by_alias=True, include=shown) for a in amendments],
        "sources": [source.describe() for source in base.sources.values()],
    }


def formation_provisions(procedure: Procedure) -> dict[str, list[dict[str, Any]]]:
    """Return the ``steps``, ``deadlines``, ``motions`` and ``dissolution`` of a procedure.

    Each is a list of provisions, with an ``id``, a ``title``, ``lines`` of text and a ``cite``.
    """
    deadlines = []
    for name, deadline in procedure.deadlines.items():
        title = phrase("constitution-limit", task=step_label(procedure, name))
        deadlines.append(_provision(name, title, [_describe_deadline(procedure, name)], deadline))
    return {
        "steps": [
            _step_data(procedure, name, procedure.steps[name]) for name in _in_order(procedure)
        ],
        "deadlines": deadlines,
        "motions": [_motion_data(procedure, *item) for item in procedure.formation_motions.items()],
        "dissolution": list(_dissolution_data(procedure)),
    }


def _in_order(procedure: Procedure) -> list[str]:
    """Return the steps of a formation that succeeds, and then the others as the file has them."""
    names = []
    for name in formation_path(procedure).steps:
        names += [
            key for key, step in procedure.steps.items() if step.optional and step.then == name
        ]
        names.append(name)
    return list(dict.fromkeys([*names, *procedure.steps]))


def decision_provisions(procedure: Procedure) -> list[dict[str, Any]]:
    """Return the votes between elections, in the shape of `formation_provisions`."""
    return [
        _provision(kind, decision.name, _describe_decision(procedure, decision), decision)
        for kind in DECISION_KINDS
        if (decision := procedure.decisions.get(kind))
    ]


def _dissolution_data(procedure: Procedure) -> Iterator[dict[str, Any]]:
    """Yield who may dissolve parliament, or that nobody may; and when the election follows."""
    title = phrase("constitution-dissolution")
    if ban := procedure.no_dissolution:
        yield _provision("no_dissolution", title, [ban.note], ban)
    for name, power in procedure.dissolution.items():
        line = say_note("law-dissolution", **power_arguments(power) | {"cite": None}).text
        yield _provision(f"dissolution.{name}", title, [line], power)
    for name, end in procedure.ends.items():
        periods = {"dissolve": end.dissolve_within, "election": end.election_within}
        lines = [
            phrase("constitution-end-period", kind=kind, period=str(period))
            for kind, period in periods.items()
            if period
        ]
        if lines:
            yield _provision(name, phrase("constitution-new-election"), lines, end)


def procedure_section(situation: Situation, *, with_decisions: bool = False) -> Passage:
    """Return the whole procedure in force on a day, one sourced sentence for each provision.

    Examples
    --------
    >>> import formateur as fm
    >>> rules = procedure_section(fm.load("Spain").on("2024-01-01")).sentences
    >>> any("2 months from the first ballot" in rule.text for rule in rules)
    True
    """
    procedure, sentences, provisions = situation.procedure, [], []
    is_outline = situation.procedure.constitution == situation.polity.id
    if not (is_outline and "succession" in procedure.steps):  # that step is only a placeholder
        sentences.append(plain_note(" ".join(summarize(procedure, situation.day))))
        provisions = list(chain.from_iterable(formation_provisions(procedure).values()))
    if with_decisions:
        provisions += decision_provisions(procedure)
    for rule in provisions:
        text = " ".join(filter(None, rule["lines"])) or None
        is_unchecked = rule["is_unchecked"] or None
        article = rule_evidence(situation, rule["id"], rule["cite"], is_unchecked=is_unchecked)[:1]
        sentences.append(
            say("list-rule", article, title=rule["title"], cite=rule["cite"], text=text)
        )
    title = procedure.title if is_outline else phrase("list-rules", title=procedure.title)
    return Passage("rules", title, tuple(sentences), is_list=True)


def _provision(key: str, name: str, lines: Iterable[str], rule: Provision) -> dict[str, Any]:
    """Return a ``rule`` as a page lists it: title, lines and article."""
    lines = list(lines)
    if isinstance(rule, Step | Motion) and rule.convention:
        lines.append(phrase("law-convention"))
    return {
        "id": key,
        "title": capitalize(name),
        "lines": lines,
        "cite": rule.cite,
        "is_unchecked": not isinstance(rule, End | Prohibition) and rule.unchecked,
    }


def _step_data(procedure: Procedure, name: str, step: Step) -> dict[str, Any]:
    lines = (*_describe_action(procedure, name, step), *_describe_transitions(procedure, step))
    in_short = {"needs": describe_step(procedure, name), "short": step_title(procedure, name)}
    return _provision(name, step_label(procedure, name), lines, step) | in_short


def _motion_data(procedure: Procedure, name: str, motion: Motion) -> dict[str, Any]:
    """Say when a motion may be moved and by whom, what it needs, and what follows."""
    opening = phrase("constitution-open", when=motion.open, by=motion.moved_by)
    rule = sentence(describe_rule(procedure, motion_key(name)))
    label = motion.name or phrase("constitution-motion", name=name.replace("_", " "))
    lines = [opening, rule]
    if motion.constructive:
        lines.append(phrase("constitution-constructive"))
    else:
        lines += _describe_transitions(procedure, motion)
    return _provision(motion_key(name), label, lines, motion)


def last_amendment_date(constitution: Constitution) -> date:
    """Return the last day on which an amendment takes effect or an interim one ends."""
    changes = constitution.change_dates()
    return changes[-1] if changes else date.min


def describe_investiture(procedure: Procedure, path: FormationPath) -> str:
    """Say which vote a government needs."""
    kind = path.government_vote.kind.replace("none", "survives") if path.government_vote else None
    if kind in (None, "survives") and not is_path_read(procedure):
        kind = "unknown"
    return phrase("constitution-vote", kind=kind)


def describe_time(procedure: Procedure, path: FormationPath, day: date) -> str:
    """Say what follows if time runs out; that nothing does, only of rules complete on ``day``."""
    has_deadline = has_formation_deadline(procedure)
    if later_attempts(procedure, path.steps) and _can_end_in_dissolution(procedure, path):
        # The first deadline only opens the next attempt.
        late = "last_attempt" if path.sanction is Sanction.DISSOLUTION else "attempts"
    elif has_deadline and path.sanction and path.sanction >= Sanction.UNKNOWN:
        late = path.sanction.name.lower()
    elif not has_deadline and procedure.is_complete_on(day):
        late = "no_deadline"
    elif _can_end_in_dissolution(procedure, path):
        late = "attempts"
    elif not procedure.is_complete_on(day):
        late = "unread"
    else:
        late = "none"
    return phrase("constitution-late", late=late)


def _can_end_in_dissolution(procedure: Procedure, path: FormationPath) -> bool:
    for name in procedure.reachable_steps(path.steps[0] if path.steps else ""):
        if any(dissolution_at(procedure, target) for target in procedure.successors(name)):
            return True
    return False


def summarize(procedure: Procedure, day: date = date.max) -> Iterator[str]:
    """Summarise the path to a government: the vote, its quota, and how many can block it."""
    path = formation_path(procedure)
    vote, late = describe_investiture(procedure, path), describe_time(procedure, path, day)
    govern, highest = path.government_vote, path.hardest_vote
    yield phrase("constitution-summary", vote=vote, late=late)
    if not path.members:
        return  # an outline whose chamber is not on record
    if govern:
        yield phrase("constitution-quota", quota=govern.quota, members=path.members)
    if highest and govern and highest.members_needed > govern.quota:
        step = step_label(procedure, highest.step)
        yield phrase(
            "constitution-highest", needed=highest.members_needed, step=step, cite=highest.cite
        )
    if path.blocking_size:
        is_negative = govern is not None and govern.kind in ("none", "negative")
        yield phrase("constitution-blocking", number=path.blocking_size, is_negative=is_negative)


# --- a step in a few words ------------------------------------------------------------------------


def step_title(procedure: Procedure, step: str) -> str:
    """Name a step by the office that it fills, else by what is done there."""
    office = procedure.offices.get(procedure.steps[step].fills or "")
    return capitalize((office and office.plain) or step_label(procedure, step).removeprefix("the "))


def diagram_titles(procedure: Procedure, first: Sequence[str]) -> dict[str, str]:
    """Name the steps of a diagram by their ids, in order: the ``first``, and every later attempt.

    Of a later attempt it has the votes and the choices of a person, and no formality.

    Examples
    --------
    >>> import formateur as fm
    >>> finland = fm.load("Finland").on("2023-06-01").procedure
    >>> diagram_titles(finland, ["nomination", "vote"])["open_vote"]
    'Failing that, the third ballot for prime minister'
    """
    in_order = steps_of_all_attempts(procedure, first)
    titles = {}
    for index, name in enumerate(in_order):
        if name not in first or is_deputy_step(name, procedure):
            continue
        if index == first.index(name):
            titles[name] = step_title(procedure, name)
        else:  # after a later attempt, the name of the office would read as yet another
            titles[name] = as_heading(step_label(procedure, name))
    for attempt in later_attempts(procedure, first):
        decisive = []
        for name in attempt:
            if procedure.steps[name].ballots or procedure.steps[name].chooses_person:
                decisive.append(name)
        opening, *others = decisive or attempt[:1]
        titles[opening] = phrase("constitution-attempt", step=step_label(procedure, opening))
        for name in others:
            titles[name] = as_heading(step_label(procedure, name))
    return {name: titles[name] for name in in_order if name in titles}


def describe_step(procedure: Procedure, step: str, chamber: Composition | None = None) -> str:
    """Say briefly what a step requires, in ``chamber`` or else with every seat filled."""
    spec = procedure.steps[step]
    lasts = str(spec.deadline.lasts) if spec.deadline else None
    if spec.mandates and spec.mandates[0].within:
        lasts = str(spec.mandates[0].within)
    if spec.kind == "ballots":
        needs = _describe_rounds(procedure, step, chamber)
    else:
        who = acting_body(procedure, step) if spec.by else phrase("constitution-parties")
        needs = phrase("constitution-by", who=who, is_convention=spec.convention)
    attempts = spec.tries.at_most if spec.tries else _count_times(spec.mandates)
    return phrase("constitution-step", needs=needs, lasts=lasts, attempts=attempts or 1)


def _count_times(rounds: Sequence[Ballot | Mandate]) -> int | None:
    """Return how many ballots or mandates there can be in all; None if there is no limit."""
    total = 0
    for item in rounds:
        if isinstance(item.times, str):
            return None
        total += item.times
    return total


def _describe_rounds(procedure: Procedure, step: str, chamber: Composition | None) -> str:
    """Say what each ballot of a ``step`` requires; those that are alike are told together."""
    spec = procedure.steps[step]
    composition = chamber or full_composition(procedure, procedure.chamber_of(spec))

    def requirement(ballot: Ballot) -> str:
        return _requirement(procedure, procedure.rule(step, ballot.id), composition)

    rounds = []
    for needs, ballots in groupby(spec.ballots, requirement):
        times = _count_times(list(ballots)) or 1
        rounds.append(phrase("constitution-round", needs=needs, times=times))
    text, *later = rounds
    for following in later:
        text = phrase("constitution-then", first=text, next=following)
    return text


def _requirement(procedure: Procedure, rule: Rule, chamber: Composition) -> str:
    """Say what is hardest at a ballot: an unusual quorum, or else the votes."""
    needed, members = quotas_of(rule, chamber), chamber.whole.members
    if needed.present and needed.present >= max(needed.in_favour or 0, members // 2 + 2):
        return phrase("constitution-quorum", number=needed.present, members=members)
    return describe_threshold(procedure, rule, chamber)


# --- a step in full -------------------------------------------------------------------------------


def _describe_action(procedure: Procedure, name: str, step: Step) -> Iterator[str]:
    """Say what happens at a step, and by which rule."""
    if condition := step.only_if:
        yield phrase(
            "constitution-only-if",
            state="seats" if condition.seats else condition.state,
            party=condition.party,
            seats=condition.seats.describe() if condition.seats else None,
            office=_office(procedure, condition.office),
            target=_target(procedure, step.otherwise or ""),
        )
    if step.act and step.by:
        yield phrase("constitution-actor", who=acting_body(procedure, name))
    if step.whom not in (None, "anyone"):
        yield phrase("constitution-eligible", whom=describe_eligibility(procedure, step.whom))
    yield from _describe_ballots(procedure, name, step)
    yield from _describe_mandates(procedure, name, step)
    for nomination in step.nominations:
        yield phrase(
            "constitution-nomination",
            office=_office(procedure, nomination.office),
            by=nomination.by,
        )
    if shared := step.allocates:
        yield phrase(
            "constitution-allocation",
            office=_office(procedure, shared.office),
            method=shared.method,
        )
    if step.tries and step.tries.at_most:
        target = step.tries.then and _target(procedure, step.tries.then)
        yield phrase(
            "constitution-tries",
            number=step.tries.at_most,
            target=target,
            within=format_period(step.tries.within),
            not_before=format_period(step.tries.not_before),
        )
    if step.deadline:
        yield phrase(
            "constitution-time",
            task=step.deadline.name,
            deadline=_describe_deadline(procedure, name),
        )


def _describe_ballots(procedure: Procedure, name: str, step: Step) -> Iterator[str]:
    for ballot in step.ballots:
        which = ballot_label(step, ballot.id) if len(step.ballots) > 1 else None
        times = ballot.times if isinstance(ballot.times, int) and ballot.times > 1 else None
        rule = describe_rule(procedure, name, ballot.id)
        yield say_note("constitution-ballot", ballot=which, rule=rule, times=times).text
        for kind, period in ballot.gap or ():
            if period:
                yield phrase("constitution-gap", kind=kind, period=str(period))


def _describe_mandates(procedure: Procedure, name: str, step: Step) -> Iterator[str]:
    for number, mandate in enumerate(step.mandates, 1):
        yield phrase(
            "constitution-mandate",
            number=number,
            whom=mandate.plain or describe_eligibility(procedure, mandate.whom),
            lasts=str(mandate.lasts) if mandate.lasts else None,
            extension=str(mandate.extension.up_to) if mandate.extension else None,
            times=0 if mandate.times == WITHOUT_LIMIT else mandate.times,
        )
        if mandate.within:
            late = _describe_late(procedure, name, mandate.late)
            yield phrase("constitution-within", within=str(mandate.within), late=late)


def _describe_transitions(procedure: Procedure, step: Step | Motion) -> Iterator[str]:
    """Say where each outcome of a step or motion leads."""
    for transition in step.transitions():
        if transition.trigger in TRIGGERS:
            yield phrase(
                "constitution-transition",
                trigger=transition.trigger,
                choice=capitalize(str(transition.path[-1])),
                proviso=_describe_proviso(procedure, step, transition),
                target=_target(procedure, transition.target),
            )


def _describe_proviso(
    procedure: Procedure, step: Step | Motion, transition: Transition
) -> str | None:
    """Say which tally an exit depends on, where one outcome leads to several places."""
    branches = (
        getattr(step, transition.trigger) if transition.trigger in ("passed", "failed") else ""
    )
    if isinstance(branches, str):
        return None
    condition, members = (
        branches[int(transition.path[1])].condition,
        procedure.members(procedure.chamber_of(step)),
    )
    return _add_seat_count(condition, members) if condition else "otherwise"


def _describe_decision(procedure: Procedure, decision: Decision) -> Iterator[str]:
    """Say for each path which chambers vote and what they need, with the notes."""
    for path in decision.paths:
        texts = [say_note("constitution-path", name=path.name, cite=path.cite).text]
        for name in (*path.passes, *path.survives):
            chamber = procedure.chambers[procedure.chamber_of(procedure.motions[name])].name
            rule, must_fail = describe_rule(procedure, motion_key(name)), name in path.survives
            texts.append(
                phrase("constitution-path-vote", chamber=chamber, rule=rule, must_fail=must_fail)
            )
        scope = path.only_for and phrase("constitution-path-scope", scope=path.only_for)
        yield " ".join(filter(None, (*texts, scope, path.note)))
    if decision.note:
        yield decision.note


def describe_rule(procedure: Procedure, step: str, ballot: str | None = None) -> str:
    """Say what a ballot or motion needs, in words and in seats."""
    rule, members = (
        procedure.rule(step, ballot),
        procedure.members(procedure.chamber_of(procedure.elements[step])),
    )

    def describe(condition: Condition) -> str:
        return _add_seat_count(expand_named_conditions(condition, rule.conditions), members)

    quorum = describe_quorum(describe(rule.quorum)) if rule.quorum else None
    return phrase(
        "constitution-rule", quorum=quorum, needs=replace_group_ids(describe(rule.needs), procedure)
    )


def _add_seat_count(condition: Condition, members: int) -> str:
    """Add the seats to a single threshold of the whole chamber, unless they depend on turnout."""
    if not isinstance(condition, VoteThreshold):
        return str(condition)[1:-1] if isinstance(condition, AllOf | AnyOf) else str(condition)
    if (
        not members
        or condition.group
        or condition.bound.base in (Base.PRESENT, Base.VOTING, Base.CAST)
    ):
        return str(condition)
    quota = condition.bound.quota(members)
    return phrase("constitution-seats", condition=str(condition), quota=quota, members=members)


def _describe_deadline(procedure: Procedure, name: str) -> str:
    """Say how long the deadline ``name`` runs, from when, and what follows when it is missed."""
    deadline = procedure.all_deadlines[name]
    extensions = deadline.extensions
    return phrase(
        "constitution-deadline",
        lasts=str(deadline.lasts),
        is_before=not deadline.from_,
        moment=describe_start(procedure, deadline),
        extensions=extensions.number if extensions else 0,
        each=str(extensions.each) if extensions else None,
        cite=deadline.cite if name in procedure.steps else None,
        late=_describe_late(procedure, name, deadline.late),
    )


def _describe_late(procedure: Procedure, deadline: str, late: Consequence) -> str:
    """Say, as a sentence, what follows if the ``deadline`` with this id is missed."""
    sanction = sanction_of(procedure, deadline, late)
    arguments = sanction_arguments(TimeLimit(deadline, late, sanction), procedure)
    if isinstance(late, ActAfterDeadline):
        return phrase("constitution-late-act", target=_target(procedure, late.go), **arguments)
    return phrase("constitution-missed", target=_target(procedure, late), **arguments)


def _target(procedure: Procedure, target: str) -> str:
    """Name the step or end that a transition leads to."""
    if (end := procedure.ends.get(target)) is None:
        return step_label(procedure, target)
    following, name = end.next and _target(procedure, end.next), target.replace("_", " ")
    return phrase("constitution-end", end=end.end.replace(" ", "_"), next=following, name=name)


def _office(procedure: Procedure, name: str | None) -> str:
    return (
        procedure.offices[name].name
        if name in procedure.offices
        else (name or "").replace("_", " ")
    )
