"""Counterfactuals: what another rule would have done in the formations on record.

`Reform` changes the rules of one day's situation and leaves its events as they were.
`evaluate_reform` applies it to every day under a constitution and compares the answers.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import Executor
from dataclasses import dataclass, replace
from datetime import date, timedelta
from functools import cache, lru_cache
from itertools import groupby, pairwise
from operator import itemgetter
from typing import Any

from formateur.analysis.goals.pending_votes import next_vote, votes_to_government
from formateur.analysis.goals.required_votes import required_vote, steps_to_government
from formateur.analysis.queries import analyze
from formateur.analysis.routing.route_search import obstacles_without
from formateur.constitution.procedure import NO_QUORUM, Amendment, Procedure
from formateur.constitution.state import Track
from formateur.constitution.step_text import is_deputy_step, step_label
from formateur.constitution.steps import Motion, Step
from formateur.errors import FormateurError, SentenceError, UnknownNameError
from formateur.formatting import capitalize, join_list
from formateur.parallel import JobRunner
from formateur.record.catalog.countries import code_of, countries
from formateur.record.catalog.library import LIBRARY, constitution_files, library_constitutions
from formateur.record.descriptions import describe_commitment
from formateur.record.polity import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.messages import format_day, phrase, say, say_note, table_evidence
from formateur.report.document.reports import Report
from formateur.report.document.sections import Passage, Sentence, Table, Tag
from formateur.report.document.tables import build_table, table_report
from formateur.storage.files import load_formation, load_period
from formateur.storage.lookup import find_constitution, find_polity, formation_headers
from formateur.syntax.parser import ASSUMPTION, parse_sentence
from formateur.syntax.rule_patterns import EVERYWHERE, RUN_OFF, assumed_deadline
from formateur.voting.evaluation import BallotOutcome
from formateur.voting.rules import thresholds_of

BORROWED = "borrowed"  # the id, or its prefix, of a step or motion taken from another country
VOTE_FIELDS = {"ballots", "needs", "quorum", "quorum_at", "may_abstain", "secret", "votes_on"}
EXAMPLES = (
    "a rule is like 'the quorum is half of the members', "
    "'a president is elected by three fifths of the members', "
    "'a president is elected in a run-off', 'the vote of no confidence is constructive', "
    "or 'parliament is dissolved after 90 days without a government'"
)

NEARLY_ALL = 0.8  # of the undeclared members


@dataclass(frozen=True)
class Reform:
    """A change of rules: sentences as ``--if`` takes them, or the votes of the country ``like``."""

    rules: tuple[str, ...] = ()
    like: str | None = None

    def describe(self, situation: Situation) -> list[str]:
        """Return the reform as it was understood, one clause for each distinct rule."""
        if self.like:
            country = _current_procedure(self.like).country
            return [f"a government needs the votes that it needs in {country}, and no others"]
        clauses = [assumption["description"] for _, assumption in self._parse_rules(situation)]
        return list(dict.fromkeys(clauses))

    def apply(self, situation: Situation) -> Situation:
        """Return the situation under the reformed rules.

        Raises
        ------
        FormateurError
            If a sentence sets no rule, or two set the same rule differently.
        """
        if self.like:
            return _with_foreign_votes(situation, _current_procedure(self.like))
        # A sentence may imply further changes, such as the end of a quorum that a court had read
        # out of the old rule. What another sentence sets explicitly overrides these.
        implied: dict[str, Any] = {}
        explicit: dict[str, Any] = {}
        set_by: dict[str, str] = {}
        for text, assumption in self._parse_rules(situation):
            for path, value in assumption["rules"].items():
                if explicit.setdefault(path, value) != value:
                    raise FormateurError(
                        f"--rule: “{set_by[path]}” and “{text}” both set {path}; keep one of them"
                    )
                set_by[path] = text
            implied |= assumption.get("implied", {})
        # sorted, so that a list of ballots is set before one of them
        return _with_rules(situation, implied | dict(sorted(explicit.items())))

    def _parse_rules(self, situation: Situation) -> Iterator[tuple[str, Mapping[str, Any]]]:
        for number, text in enumerate(self.rules, 1):
            try:
                events = parse_sentence(text, situation, {EVERYWHERE: True}).events
            except SentenceError as error:
                raise FormateurError(f"--rule {number}, {error}\n{EXAMPLES}") from None
            assumptions = [item.get(ASSUMPTION, {}) for item in events]
            if not all("rules" in item for item in assumptions):
                raise FormateurError(f"--rule {number}, “{text}”: that sets no rule; {EXAMPLES}")
            yield from ((text, item) for item in assumptions)


def _with_rules(situation: Situation, rules: Mapping[str, Any]) -> Situation:
    """Return the situation with ``rules`` overriding all others, as a ruling would."""
    reform = {
        "id": "assumed-reform",
        "from": situation.period.begins,
        "kind": "reform",
        "cite": "as assumed",
        "set": rules,
    }
    amended = replace(situation, rulings=(*situation.rulings, Amendment.model_validate(reform)))
    return replace(amended, procedure=amended.procedure_on(situation.day))


# --- another country's procedure ------------------------------------------------------------------


@cache
def _current_procedure(country: str) -> Procedure:
    """Return a country's current procedure, if its votes can be held in another chamber."""
    period = load_period(find_polity(country))
    procedure = period.constitution.on(period.ends, known=date.max)
    if not (_formation_votes(procedure) or _censure_motions(procedure)):
        raise FormateurError(
            f"--as: no vote of parliament makes the government of {procedure.country}; "
            "name another country"
        )
    if any(
        _counts_groups(procedure, name)
        for name in (*_formation_votes(procedure), *_censure_motions(procedure))
    ):
        raise FormateurError(
            f"--as: {procedure.country} votes by communities of its own; name another country"
        )
    return procedure


def _ballot_ids(vote: Step | Motion) -> list[str]:
    """Return the ids of the ballots of a step; a motion has none."""
    return [ballot.id for ballot in vote.ballots] if isinstance(vote, Step) else []


def _counts_groups(procedure: Procedure, name: str) -> bool:
    """Return whether a vote or its quorum counts a group or a party separately."""
    rules = [procedure.rule(name, ballot) for ballot in _ballot_ids(procedure.elements[name])]
    for rule in rules or [procedure.rule(name)]:
        for condition in (rule.needs, rule.quorum):
            if condition and any(
                threshold.group or threshold.party
                for threshold in thresholds_of(condition, procedure.conditions)
            ):
                return True
    return False


def _formation_votes(procedure: Procedure) -> list[str]:
    """Return the steps at which parliament votes on the way to a government.

    First come the elections to other offices, such as a speaker's, that follow a general election.
    Then come the votes on the government itself, as they are held when its head's office is vacant.
    """
    after_election = steps_to_government(procedure)
    vacancy = procedure.start_steps(f"vacancy of {procedure.leading_office}")
    after_vacancy = procedure.path_to_government(next(iter(vacancy), None)) or after_election
    offices = [
        name
        for name in _voting_steps(procedure, after_election)
        if not _is_government_vote(procedure, name)
    ]
    return offices + [
        name
        for name in _voting_steps(procedure, after_vacancy)
        if _is_government_vote(procedure, name)
    ]


def _voting_steps(procedure: Procedure, names: tuple[str, ...]) -> Iterator[str]:
    """Yield the steps at which a chamber sits and votes, except elections of a deputy."""
    for name in dict.fromkeys(names):
        step = procedure.steps.get(name)
        if step and step.ballots and step.form == "sitting" and not is_deputy_step(name, procedure):
            yield name


def _is_government_vote(procedure: Procedure, step: str) -> bool:
    return procedure.is_on_government(procedure.steps[step].fills)


def _censure_motions(procedure: Procedure) -> list[str]:
    """Return the key of the first motion of no confidence as a list; empty if there is none."""
    return [name for name in procedure.elements if procedure.is_censure_motion(name)][:1]


def _with_foreign_votes(situation: Situation, other: Procedure) -> Situation:
    """Return ``situation`` with the votes of ``other`` in place of those that are pending.

    Offices that are filled stay filled. If no vote is pending, ``situation`` itself is returned.
    """
    procedure, state = situation.procedure, situation.state
    if not (situation.awaits_government and situation.track):
        return situation
    if not votes_to_government(situation, procedure):
        return situation
    votes = dict(_map_foreign_votes(situation, other))
    rules = _foreign_rules(votes, procedure, other)

    # The formation goes on at the first foreign vote. Its nominee is kept, unless a step that was
    # still to come would have chosen somebody afresh.
    nominee = situation.track.nominee
    for name in procedure.path_to_government(situation.stage):
        if name in procedure.steps and procedure.steps[name].chooses_person:
            nominee = None
    first_step = next(iter(votes), BORROWED)
    track = state.track_at(first_step)  # ballots that were held there stay held
    if track is None:
        track = Track(first_step, situation.track.since, nominee=nominee)
    sittings = tuple(sitting for sitting in situation.sittings if sitting.step in votes)
    return replace(
        _with_rules(situation, rules), state=replace(state, tracks=(track,)), sittings=sittings
    )


def _foreign_rules(
    votes: Mapping[str, dict[str, Any]], procedure: Procedure, other: Procedure
) -> dict[str, Any]:
    """Return the rules, by path, that put the ``votes`` of ``other`` into the local ``procedure``.

    Each vote leads to the next, and the last to a new step at which the head takes office. The
    government must then survive the motion of no confidence of ``other``, if there is one.
    """
    rules: dict[str, Any] = {
        f"steps.{BORROWED}": {
            "act": "takes office",
            "fills": procedure.leading_office,
            "then": "governs",
        }
    }
    for name, next_step in pairwise([*votes, BORROWED]):
        rules[f"steps.{name}"] = {**votes[name], "passed": next_step}
    offices = {vote["fills"] for vote in votes.values()} - {None, *procedure.offices}
    for name in sorted(offices):
        rules[f"offices.{name}"] = {"name": other.offices[name].name}
    survives = []
    for name in _censure_motions(other):
        motion = {
            "kind": "censure",
            "name": "motion of no confidence",
            "open": "always",
            "passed": "nothing",
        }
        rules[f"motions.{BORROWED}"] = {**_scaled_rules(other.elements[name], other), **motion}
        survives.append(BORROWED)
    rules["ends.governs"] = {"end": "government", "survives": survives}
    return rules


def _map_foreign_votes(
    situation: Situation, other: Procedure
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield a step id and the rules for each vote of ``other`` that would still have to be held.

    A vote takes the id of its local equivalent, so that boycotts of that step carry over. Votes on
    the government are paired in order, and other elections by the office that they fill.
    """
    procedure = situation.procedure
    local_votes = [
        name for name in _formation_votes(procedure) if _is_government_vote(procedure, name)
    ]
    is_new_chamber = situation.state.formation_start == situation.state.election_day
    for name in _formation_votes(other):
        step = other.steps[name]
        if _is_government_vote(other, name):
            local_name = local_votes.pop(0) if local_votes else f"{BORROWED}_{name}"
            fills = procedure.leading_office if step.fills else None
        elif step.fills not in situation.state.filled and (
            is_new_chamber or situation.is_vacant(step.fills or "")
        ):
            equivalents = (
                key
                for key, local_step in procedure.steps.items()
                if local_step.ballots and local_step.fills == step.fills
            )
            local_name, fills = next(equivalents, f"{BORROWED}_{name}"), step.fills
        else:
            continue
        yield local_name, {**_scaled_rules(step, other), "fills": fills}


def _scaled_rules(vote: Step | Motion, other: Procedure) -> dict[str, Any]:
    """Return a vote's rules as plain data, with numbers of members turned into shares."""
    members = other.members(other.chamber_of(vote))

    def scaled(value: Any) -> Any:
        if isinstance(value, dict):
            return {key: scaled(item) for key, item in value.items() if key != "cite"}
        if isinstance(value, list):
            return [*map(scaled, value)]
        is_a_number = isinstance(value, str) and re.fullmatch(r"(at \w+|\w+ than) \d+", value)
        return f"{value}/{members} of members" if is_a_number else value

    fields = vote.model_dump(
        mode="json", by_alias=True, exclude_unset=True, exclude_none=True, include=VOTE_FIELDS
    )
    return {"quorum": NO_QUORUM, **scaled(fields)}


# --- each day and each vote, under both rules -----------------------------------------------------

BATCH_DAYS = 45  # within one job, most days reuse the previous day's answer
ONE_DAY = timedelta(days=1)
DEADLOCKED, NARROW, OPEN, DISSOLVED = "deadlocked", "narrow", "open", "dissolved"
Row = dict[str, Any]
_load_cached = lru_cache(maxsize=8)(load_formation)


def _batch_starts(name: str) -> Iterator[date]:
    """Yield the first day of each batch of a formation."""
    formation = _load_cached(name)
    days = (formation.ends - formation.begins).days + 1
    return (formation.begins + ONE_DAY * offset for offset in range(0, days, BATCH_DAYS))


def evaluate_batch(name: str, first: date, reform: Reform) -> dict[str, list[Row]]:
    """Evaluate a reform on up to `BATCH_DAYS` days of the formation ``name``, from ``first``.

    Returns
    -------
    dict
        ``days`` has the status under both rules for each day with a pending step, and ``votes``
        the recorded ballots whose outcome would differ.
    """
    formation = _load_cached(name)
    daily: list[Row] = []
    votes: list[Row] = []
    for offset in range(min(BATCH_DAYS, (formation.ends - first).days + 1)):
        day = first + ONE_DAY * offset
        situation = formation.on(day)
        key = {"formation": name, "day": day.isoformat()}
        if situation.state.tracks:
            statuses = {
                "actual": deadlock_status(situation),
                "reformed": deadlock_status(reform.apply(situation)),
            }
            daily.append(key | statuses)
        for actual in situation.ballots:
            if actual.day != day:
                continue
            eve = formation.on(max(day - ONE_DAY, formation.begins))
            if result := _counterfactual_result(actual, eve, reform):
                vote = {
                    "vote": step_label(situation.procedure, actual.step),
                    "was": actual.recorded,
                }
                votes.append({**key, **vote, **result})
    return {"days": daily, "votes": votes}


def deadlock_status(situation: Situation) -> str:
    """Classify a day by the feasibility of its next vote and of any government.

    The result is `DISSOLVED` after an assumed deadline, `DEADLOCKED` if either is infeasible,
    `NARROW` if either needs nearly all undeclared members, and `OPEN` otherwise.
    """
    if (deadline := assumed_deadline(situation)) and situation.day > deadline:
        return DISSOLVED
    goals = ["government"]
    if next_vote(situation) in situation.procedure.steps:
        goals.insert(0, "sitting")
    is_narrow = False
    for goal in goals:
        analysis = analyze(situation, goal)
        if analysis is None:
            continue
        if analysis.is_blocked:
            return DEADLOCKED
        is_narrow = is_narrow or (analysis.shortfall or 0) > NEARLY_ALL * analysis.undeclared
    return NARROW if is_narrow else OPEN


def _counterfactual_result(actual: RecordedBallot, eve: Situation, reform: Reform) -> Row | None:
    """Evaluate a recorded tally under the reform; None if no change is known."""
    reformed = reform.apply(eve)
    if reformed is eve or actual.recorded == "void" or actual.step not in eve.procedure.elements:
        return None
    if reform.like and not _is_required_vote(actual.step, reformed):
        if _is_required_vote(actual.step, eve) and actual.recorded != "passed":
            return {"would": "not be needed", "why": "a government does not wait for it"}
        return None
    old, new = eve.procedure.elements[actual.step], reformed.procedure.elements[actual.step]
    if _is_constructive(new) and not _is_constructive(old) and actual.recorded == "passed":
        return {"would": "need a successor", "why": _describe_successors(eve)}
    if old == new or (old.votes_on == "rejection") != (new.votes_on == "rejection"):
        return None
    ballots = _ballot_ids(new)
    ballot = _corresponding_ballot(actual.ballot, _ballot_ids(old), ballots)
    reevaluated = actual.with_rule(reformed.procedure.rule(actual.step, ballot))
    return _compare_outcomes(actual, reevaluated, run_off=RUN_OFF in ballots)


def _is_required_vote(step: str, situation: Situation) -> bool:
    return any(vote.step == step for vote in votes_to_government(situation, situation.procedure))


def _is_constructive(vote: Step | Motion) -> bool:
    return isinstance(vote, Motion) and vote.constructive


def _corresponding_ballot(ballot: str | None, old: list[str], new: list[str]) -> str | None:
    """Return the ballot of the new rule at the same position; a last ballot stays the last."""
    if not new:
        return None
    index = old.index(ballot) if ballot in old else 0
    was_last = index > 0 and index == len(old) - 1
    return new[-1] if was_last or index >= len(new) else new[index]


def _compare_outcomes(
    actual: RecordedBallot, reevaluated: RecordedBallot, *, run_off: bool
) -> Row | None:
    """Return what ``would`` have happened at the ``actual`` ballot, and ``why``; None if the same.

    ``reevaluated`` is that ballot under the new rule, and ``run_off`` says if that rule has one.
    """
    present = actual.present.range(cap=actual.composition.whole.members)[0] if actual.present else 0
    if actual.recorded == "no_quorum":
        is_quorate = reevaluated.rule.quorum is None or (
            reevaluated.quorum is not None and present >= reevaluated.quorum
        )
        if not is_quorate or reevaluated.rule.quorum == actual.rule.quorum:
            return None
        why = (
            f"{present} came, {reevaluated.quorum} would do"
            if reevaluated.quorum
            else "no quorum is needed"
        )
        return {"would": "open", "why": why}
    outcomes = {
        BallotOutcome.PASSED: "pass",
        BallotOutcome.FAILED: "fail",
        BallotOutcome.NO_QUORUM: "not open",
    }
    would = outcomes.get(reevaluated.computed)
    if (
        would
        and reevaluated.computed.value != actual.recorded
        and reevaluated.computed != actual.computed
    ):
        return {"would": would, "why": _describe_tally(reevaluated)}
    if run_off and actual.recorded == "failed" and len(actual.tally.votes) > 1:
        return {"would": "go to a run-off", "why": "there most votes win"}
    return None


def _describe_tally(actual: RecordedBallot) -> str:
    """Name the ballot and give its counts."""
    tally = actual.tally
    best = max(tally.votes.values(), key=lambda figure: figure.used or 0, default=tally.in_favour)
    counts = {
        "for the leader" if tally.votes else "in favour": best,
        "against": tally.against,
        "present": actual.present,
    }
    text = ", ".join(
        f"{figure} {label}" for label, figure in counts.items() if figure and figure.is_known
    )
    if actual.ballot in ("first", "second", "third", "fourth"):
        return f"{actual.ballot} ballot: {text}"
    return text


def _describe_successors(eve: Situation) -> str:
    """Say if a majority exists without the head's party, and which pledges stand against it."""
    party = getattr(eve.period.people.get(eve.government.head or ""), "party", None)
    leading_parties = {party} if party else {*eve.parties_of(eve.cabinet.parties)}
    analysis = analyze(eve, "successor")
    seated = leading_parties & eve.composition().parties.keys()
    keys = obstacles_without(analysis.question, seated) if analysis else None
    if analysis is None or keys is None:
        return "no majority is possible without the party that leads the government"
    text = "a majority exists without the party that leads the government"
    commitments = filter(None, map(analysis.question.commitment, keys))
    pledges = [describe_commitment(commitment, eve) for commitment in commitments]
    if not pledges:
        return f"{text}, and no pledge on record rules it out"
    return f"{text}, but not without breaking {join_list(pledges, 'or')}"


# --- all formations -------------------------------------------------------------------------------

MAX_LINES = 12


def evaluate_reform(
    constitution: str,
    *rules: str,
    like: str | None = None,
    executor: Executor | JobRunner | None = None,
) -> Report:
    """Compare the actual and the reformed rules on every day of a constitution's formations.

    Commitments, attendance and votes stay as recorded, although under other rules the parties would
    have acted otherwise. Each day is ``deadlocked`` (the next vote, or any government, is
    infeasible), ``narrow`` (it takes over four in five of the undeclared members), ``open``, or
    ``dissolved`` (after an assumed deadline).

    Parameters
    ----------
    constitution
        The id of a constitution or of one formation, or the name of a country.
    *rules
        Sentences that each set a rule.
    like
        Instead of ``rules``: a country whose votes on the way to a government replace the local
        ones.
    executor
        Any `concurrent.futures.Executor`, to evaluate days in parallel; the result is the same.

    Returns
    -------
    Report
        With three tables. ``formations`` has the ``days`` of waiting in each, and how many of them
        were ``deadlocked`` or ``narrow``, and would have been (``deadlocked_reformed``,
        ``narrow_reformed``). ``spans`` has the periods (``from``, ``to``) with one ``actual`` and
        one ``reformed`` status. ``votes`` has the ballots on record that ``would`` have ended
        otherwise, and ``why``.

    Raises
    ------
    FormateurError
        Unless exactly one of ``rules`` and ``like`` is given, or if a rule or name is not valid.

    Examples
    --------
    >>> import formateur as fm
    >>> rule = "the investiture needs two thirds of the members"
    >>> print(fm.evaluate_reform("spain-2016", rule).table("votes").rows[0]["would"])
    fail
    """
    if bool(rules) == bool(like):
        raise FormateurError(f"give either --rule or --as COUNTRY; {EXAMPLES}")
    names = _formation_ids(constitution)
    reform = Reform(rules, like)
    for formation in map(_load_cached, names):  # a wrong rule is refused before anything runs
        reform.apply(formation.on(formation.begins))
        last = formation.on(formation.ends)
        reform.apply(last)
    daily, votes = _evaluate_days(names, reform, JobRunner.wrap(executor))
    compared = last
    if like and daily:  # the last day on which a vote was pending
        compared = _load_cached(daily[-1]["formation"]).on(daily[-1]["day"])
    totals = [_formation_totals(name, daily, votes) for name in names]
    quotas = list(_describe_quota_changes(compared, reform))
    lead = [*_summarize(last.procedure.country, totals)]
    # Days of deadlock hide a sitting that would have been held, as all pledges stand.
    held = [row for row in votes if row["would"] == "open"]
    if held and len(names) == 1:
        day, country = _format_iso_date(held[0]["day"]), last.procedure.country
        sitting = say(
            "reform-held", table_evidence(), date=day, vote=held[0]["vote"], country=country
        )
        lead.insert(0, sitting)
    lead += [say_note("reform-assumption", rule=rule) for rule in reform.describe(last)]
    if votes:
        lead.append(say("reform-votes", table_evidence(), number=len(votes)))
    notes = [say_note("reform-caution"), say_note("reform-terms")]
    if like:
        notes.append(say_note("reform-only-votes"))
    title = capitalize(phrase("reform-title", country=last.procedure.country))
    return table_report("reform", title, lead, _sections(totals, daily, votes, quotas), notes)


def _evaluate_days(
    names: Sequence[str], reform: Reform, runner: JobRunner
) -> tuple[list[Row], list[Row]]:
    """Return a row for each day of waiting, and one for each vote that would end otherwise."""
    jobs = [(name, first, reform) for name in names for first in _batch_starts(name)]
    daily, votes = [], []
    for batch in runner.map(evaluate_batch, jobs):
        daily += batch["days"]
        votes += batch["votes"]
    return daily, votes


def _sections(
    totals: Sequence[Row], daily: Sequence[Row], votes: Sequence[Row], quotas: list[Sentence]
) -> list[Table | Passage]:
    """Return a reform's tables, and those of its passages that have something to say."""
    spans, caution = list(_spans(daily)), say_note("reform-caution")
    sections = (
        _days_table([{**row, "caution": caution.text} for row in totals]),
        _passage("dissolved", _dissolutions(spans)),
        _passage("ended", _describe_periods(spans, {DEADLOCKED}, {NARROW, OPEN})),
        _passage("begun", _describe_periods(spans, {NARROW, OPEN}, {DEADLOCKED})),
        _remaining_deadlocks(spans),
        _passage("votes", [*map(_describe_vote, votes)]),
        _passage("arithmetic", quotas or [say("reform-same-quotas", table_evidence())]),
        build_table("spans", spans),
        build_table("votes", votes),
    )
    return [section for section in sections if isinstance(section, Table) or section.sentences]


def _formation_ids(name: str) -> list[str]:
    """Return the ids of the formations that ``name`` means: one, or all under a constitution."""
    headers = formation_headers()
    if name in headers:
        return [name]
    # A country without a full constitution has its formations under the country's own id.
    code = code_of(name)
    constitution = countries()[code].slug if code else ""
    is_in_use = any(head["constitution"] == constitution for head in headers.values())
    if not is_in_use or constitution_files(LIBRARY / constitution):
        constitution = find_constitution(name)
    ids = [key for key, head in headers.items() if head["constitution"] == constitution]
    if ids:
        return ids
    raise UnknownNameError("constitution with formations on record", name, library_constitutions())


def _formation_totals(name: str, daily: Sequence[Row], votes: Sequence[Row]) -> Row:
    statuses = [(row["actual"], row["reformed"]) for row in daily if row["formation"] == name]
    return {
        "formation": name,
        "days": len(statuses),
        "deadlocked": sum(actual == DEADLOCKED for actual, _ in statuses),
        "deadlocked_reformed": sum(reformed == DEADLOCKED for _, reformed in statuses),
        "narrow": sum(actual == NARROW for actual, _ in statuses),
        "narrow_reformed": sum(reformed == NARROW for _, reformed in statuses),
        "deadlock_avoided": sum(
            actual == DEADLOCKED and reformed not in (DEADLOCKED, DISSOLVED)
            for actual, reformed in statuses
        ),
        "deadlock_added": sum(
            actual != DEADLOCKED and reformed == DEADLOCKED for actual, reformed in statuses
        ),
        "after_dissolution": sum(reformed == DISSOLVED for _, reformed in statuses),
        "quorums_gained": sum(row["formation"] == name and row["would"] == "open" for row in votes),
    }


def _spans(daily: Sequence[Row]) -> Iterator[Row]:
    """Yield the runs of consecutive days with the same pair of statuses."""

    def run_key(numbered: tuple[int, Row]) -> object:
        index, row = numbered
        unbroken = date.fromisoformat(row["day"]).toordinal() - index  # the same for days in a row
        return row["formation"], row["actual"], row["reformed"], unbroken

    for _, run in groupby(enumerate(daily), run_key):
        rows = [row for _, row in run]
        shared = {key: value for key, value in rows[0].items() if key != "day"}
        yield {**shared, "from": rows[0]["day"], "to": rows[-1]["day"], "days": len(rows)}


def _describe_quota_changes(last: Situation, reform: Reform) -> Iterator[Sentence]:
    """Yield, for each vote that the reform changes, how many members win it and block it."""
    if reform.like:
        first = last.on(last.state.formation_start or last.period.begins, known=last.known)
        before, after = _highest_quota(first), _highest_quota(reform.apply(first))
        if before and after:
            label = phrase("reform-hardest")
            yield _describe_quota_change(label, before, after, last.composition().whole.members)
        return
    procedure = reform.apply(last).procedure
    for name, vote in procedure.formation_elements.items():
        if vote == last.procedure.elements.get(name):
            continue
        before = required_vote(last.procedure, name).members_needed
        after = required_vote(procedure, name).members_needed
        if before != after:
            yield _describe_quota_change(
                step_label(procedure, name), before, after, last.composition(name).whole.members
            )


def _highest_quota(situation: Situation) -> int:
    """Return the most members that any vote on the way to a government takes."""
    votes = votes_to_government(situation, situation.procedure)
    hurdles = [
        required_vote(situation.procedure, vote.step, must_fail=vote.must_fail) for vote in votes
    ]
    return max((hurdle.members_needed for hurdle in hurdles), default=0)


def _describe_quota_change(vote: str, before: int, after: int, members: int) -> Sentence:
    return say(
        "reform-quota",
        table_evidence(),
        vote=vote,
        is_same=before == after,
        before=before,
        after=after,
        members=members,
        stop=members - after + 1,
        stop_before=members - before + 1,
    )


# --- the report -----------------------------------------------------------------------------------


def _summarize(country: str, formations: Sequence[Row]) -> Iterator[Sentence]:
    if number := sum(bool(row["after_dissolution"]) for row in formations):
        yield say(
            "reform-new-election",
            table_evidence(),
            country=country,
            number=number,
            formations=len(formations),
        )
        return
    actual, days, was_narrow, narrow = (
        sum(map(itemgetter(key), formations))
        for key in (DEADLOCKED, "deadlocked_reformed", NARROW, "narrow_reformed")
    )
    key = "reform-deadlocked" if actual or days else "reform-never"
    yield say(
        key, table_evidence(), country=country, days=days, actual=actual, is_same=days == actual
    )
    if narrow and narrow != was_narrow:
        yield say("reform-narrow", table_evidence(), days=narrow, actual=was_narrow)


def _days_table(formations: Sequence[Row]) -> Table:
    """Return the table of days; its text shows both rules in one cell, its data in two."""
    display_rows = []
    for row in formations:
        deadlocked = f"{row[DEADLOCKED]} → {row['deadlocked_reformed']}"
        narrow = f"{row[NARROW]} → {row['narrow_reformed']}"
        display_rows.append({**row, DEADLOCKED: deadlocked, NARROW: narrow})
    fields = ["formation", "days", DEADLOCKED, NARROW]
    fields += [
        key
        for key in ("after_dissolution", "quorums_gained")
        if any(map(itemgetter(key), formations))
    ]
    title = phrase("reform-heading", topic="formations")
    return build_table("formations", formations, fields, title, display_rows)


def _dissolutions(spans: Sequence[Row]) -> list[Sentence]:
    """Say for each formation on which day parliament would have been dissolved."""
    sentences = []
    dissolved = [span for span in spans if span["reformed"] == DISSOLVED]
    for _, run in groupby(dissolved, itemgetter("formation")):
        periods = list(run)
        days = sum(span["days"] for span in periods)
        sentences.append(
            say(
                "reform-dissolved",
                table_evidence(),
                date=_format_iso_date(periods[0]["from"]),
                days=days,
            )
        )
    return sentences


def _remaining_deadlocks(spans: Sequence[Row]) -> Passage:
    passage = _passage("kept", _describe_periods(spans, {DEADLOCKED}, {DEADLOCKED}))
    deadlocked = [span for span in spans if span["actual"] == span["reformed"] == DEADLOCKED]
    if not deadlocked:
        return passage
    longest = max(deadlocked, key=itemgetter("days"))
    hint = say_note("reform-why", formation=longest["formation"], date=longest["from"])
    return replace(passage, sentences=(*passage.sentences, hint.tagged(Tag.COMMAND)))


def _describe_periods(spans: Sequence[Row], actual: set[str], reformed: set[str]) -> list[Sentence]:
    """Describe the periods with a status in ``actual`` that would have been in ``reformed``."""
    periods: list[tuple[date, date]] = []
    for span in spans:
        if span["actual"] in actual and span["reformed"] in reformed:
            first, last = date.fromisoformat(span["from"]), date.fromisoformat(span["to"])
            if periods and periods[-1][1] + ONE_DAY == first:
                first, _ = periods.pop()
            periods.append((first, last))
    return [
        say(
            "reform-period",
            table_evidence(),
            first=format_day(first),
            last=format_day(last),
            days=(last - first).days + 1,
        )
        for first, last in periods
    ]


def _describe_vote(row: Row) -> Sentence:
    day, would = _format_iso_date(row["day"]), row["would"].replace(" ", "_")
    return say(
        "reform-vote",
        table_evidence(),
        date=day,
        vote=row["vote"],
        would=would,
        why=row["why"].rstrip("."),
    )


def _passage(topic: str, sentences: Sequence[Sentence]) -> Passage:
    shown = list(sentences[:MAX_LINES])
    if len(sentences) > MAX_LINES:
        shown.append(say_note("reform-more", number=len(sentences) - MAX_LINES))
    return Passage(topic, phrase("reform-heading", topic=topic), tuple(shown), is_list=True)


def _format_iso_date(text: str) -> str:
    return format_day(date.fromisoformat(text))
