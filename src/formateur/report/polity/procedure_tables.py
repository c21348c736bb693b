"""The procedure in two tables: the steps to a government, and the votes between elections."""

from collections.abc import Iterator
from typing import Literal

from formateur.analysis.decision_votes import ChamberVote, why_not_counted
from formateur.analysis.formation_rules import is_path_read
from formateur.analysis.goals.question import decision_questions
from formateur.analysis.goals.required_votes import formation_path, steps_to_government
from formateur.analysis.results import Analysis
from formateur.constitution.consequences import Sanction
from formateur.constitution.decisions import DECISION_KINDS, DecisionKind
from formateur.constitution.procedure import Procedure
from formateur.constitution.steps import Motion
from formateur.formatting import capitalize
from formateur.record.catalog.library import LIBRARY, library_constitutions
from formateur.record.derived.completeness import is_count_current
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import decides_on
from formateur.report.document.messages import format_day, phrase
from formateur.report.document.sections import Row, Table
from formateur.report.parts.constitution_report import (
    describe_investiture,
    describe_step,
    describe_time,
    diagram_titles,
    step_title,
)
from formateur.report.parts.next_steps import describe_needs
from formateur.report.wording.naming import Names
from formateur.storage.polity_folder import PolityFolder

State = Literal["done", "here", "ahead", "rule"]


def step_table(situation: Situation) -> Table | None:
    """Return the steps to a government: their progress in a formation, else the general rule.

    Each row has a ``step``, a ``note`` (its day, or what it asks for), an ``article`` and a
    ``state``: ``done``, ``here``, ``ahead``, or ``rule`` for the general case. None if the rules
    are not on record.

    Examples
    --------
    >>> import formateur as fm
    >>> rows = step_table(fm.load("Israel").on("2020-03-17")).rows
    >>> [row["step"] for row in rows if row["state"] == "here"]
    ['Coalition talks']
    """
    procedure = situation.procedure
    if situation.has_only_leader or situation.is_counting or not situation.composition().parties:
        return None
    if situation.track and situation.awaits_government:
        heading, rows = phrase("page-title", topic="steps"), [*_progress(situation)]
    else:
        heading, rows = _describe_kind(procedure), [*_rules(situation)]
    rows = [{**row, "is_unchecked": row["is_unchecked"] or procedure.grade == "C"} for row in rows]
    columns = {key: phrase("page-column", column=key) for key in ("step", "note", "article")}
    return Table(heading, rows, columns, topic="steps") if rows else None


def _row(step: str, note: str, state: State) -> Row:
    return {"step": step, "note": note, "article": None, "state": state, "is_unchecked": False}


def _step_row(situation: Situation, step: str, title: str, state: State) -> Row:
    procedure, rule = situation.procedure, situation.procedure.steps[step]
    chamber = situation.composition(step) if rule.ballots else None
    note = describe_step(procedure, step, chamber if chamber and chamber.parties else None)
    row = _row(title, note, state)
    return {**row, "article": rule.cite, "is_unchecked": rule.unchecked}


def _progress(situation: Situation) -> Iterator[Row]:
    """Yield the steps of the current formation as done, here or ahead."""
    procedure, state = situation.procedure, situation.state
    done, here = dict(state.completed), situation.stage
    first = steps_to_government(procedure)
    titles = diagram_titles(procedure, first)
    taken, ahead = {*done, *state.left}, procedure.reachable_steps(here or "")
    steps = list(titles)
    if here and here not in steps and procedure.leads_to_government.get(here):
        behind = [steps.index(step) for step in taken if step in steps]
        steps.insert(max(behind, default=-1) + 1, here)
    reached = steps.index(here) if here and here in steps else 0
    for index, step in enumerate(steps):
        is_of_other_attempt = step not in first or (here in titles and here not in first)
        if is_of_other_attempt and step not in taken and step not in ahead:
            continue  # it was never reached, and no longer can be
        title = titles.get(step) or step_title(procedure, step)
        if index < reached or (step in done and step != here):
            day = done.get(step) or state.left.get(step)
            yield _row(title, format_day(day) if day else "", "done")
        else:
            yield _step_row(situation, step, title, "here" if step == here else "ahead")


def _describe_kind(procedure: Procedure) -> str:
    """Say how a government comes to office: by the people, by a vote, or by appointment."""
    if procedure.has_direct_election:
        return phrase("page-law-direct")
    path = formation_path(procedure)
    if path.government_vote or not is_path_read(procedure):
        return describe_investiture(procedure, path)
    return phrase("page-law-appointed")


def _rules(situation: Situation) -> Iterator[Row]:
    """Yield the general rules of formation: election, each attempt, and what a deadlock brings."""
    procedure, polity = situation.procedure, situation.polity
    is_whole = situation.period.is_day_by_day or procedure.constitution in library_constitutions()
    folder = PolityFolder(LIBRARY / polity.id, is_cached=True)
    outline = folder.outline(polity, situation.day)
    if not (is_whole or outline.way):
        return
    if years := polity.file.term_years:
        yield _row(phrase("page-law-election"), phrase("page-law-term", years=years), "rule")
    first = _first_attempt(procedure)
    titles = diagram_titles(procedure, first)
    later = [step for step in titles if step not in first]
    main = _main_steps(procedure, first, later)
    for step, title in titles.items():
        if step in main or step in later:
            yield _step_row(situation, step, title, "rule" if step in main else "ahead")
    path, deadlock = formation_path(procedure), outline.says
    if later and path.sanction is Sanction.DISSOLUTION:
        deadlock = phrase("page-law-new-election")
    elif is_whole or procedure.is_complete_on(situation.day):
        deadlock = None
        if later or path.sanction is not Sanction.NEXT_STEP:
            deadlock = describe_time(procedure, path, situation.day)
    if not deadlock and outline.then == "dissolved":
        deadlock = phrase("page-law-new-election")
    if deadlock:
        yield _row(phrase("page-law-deadlock"), deadlock, "ahead")


def _first_attempt(procedure: Procedure) -> list[str]:
    """Return the steps to a government in a hung parliament, if none of them fails."""
    steps = steps_to_government(procedure)
    if "the_people" in procedure.steps:
        return list(steps)
    # From a vacancy, because after an election the incumbent may just stay.
    after_vacancy = steps_to_government(procedure, f"vacancy of {procedure.leading_office}")
    head_of_state = procedure.head_of_state_office
    if head_of_state in (None, procedure.leading_office):
        return list(after_vacancy or steps)
    # Where each new parliament first elects the head of state, that comes before all else.
    first = [name for name in steps if procedure.steps[name].fills == head_of_state]
    return list(dict.fromkeys([*first[:1], *(after_vacancy or steps)]))


def _main_steps(procedure: Procedure, steps: list[str], later: list[str]) -> list[str]:
    """Return who names somebody to govern, and the vote on them; without a vote, the last step.

    Another vote counts too if it elects the head of state, or if its failure opens ``later`` steps.
    """
    office, known = procedure.leading_office, procedure.steps
    namings = [name for name in steps if known[name].whom or known[name].mandates]
    own = [name for name in steps if decides_on(procedure, known[name], office)]
    votes = [name for name in own if known[name].ballots]
    main = namings[:1] + (votes or steps)[-1:]
    if head_of_state := procedure.head_of_state_office:
        main += [name for name in steps if known[name].fills == head_of_state][:1]
    return main + [name for name in steps if known[name].failed in later]


def threshold_table(situation: Situation) -> Table | None:
    """Return what each vote between elections needs, in each chamber on its ordinary path.

    A row has the ``vote``, what it ``needs`` and the ``article``. Under a government in office,
    ``seats`` are those of the ``side`` that wants it to pass. None if no such vote is on record.
    """
    alike: dict[tuple[object, ...], list[tuple[DecisionKind, list[Row]]]] = {}
    for kind in DECISION_KINDS:
        if votes := _thresholds(situation, kind):
            key = tuple((row["needs"], row["has"]) for row in votes)
            alike.setdefault(key, []).append((kind, votes))
    rows = []
    for decisions in alike.values():
        names = capitalize(", ".join(phrase("page-decision", kind=kind) for kind, _ in decisions))
        for same in zip(*(votes for _, votes in decisions), strict=True):
            articles = dict.fromkeys(filter(None, (row["article"] for row in same)))
            merged = {"article": "; ".join(articles)}
            is_unchecked = any(row["is_unchecked"] for row in same)
            rows.append({"vote": names, **same[0], **merged, "is_unchecked": is_unchecked})
    keys = ["vote", "needs", *["has"] * any(row["has"] for row in rows), "article"]
    columns = {key: phrase("page-column", column=key) for key in keys}
    if "has" in columns and not is_count_current(situation):
        columns["has"] = phrase("page-column", column="had")
    heading = phrase("page-title", topic="thresholds")
    return Table(heading, rows, columns, topic="thresholds") if rows else None


def _thresholds(situation: Situation, kind: DecisionKind) -> list[Row]:
    """Return a row for each chamber on a decision's ordinary path: its hardest vote there."""
    procedure, questions = situation.procedure, decision_questions(situation, kind)
    if not questions:
        return []
    analysis, path = Analysis.of(questions[0]), questions[0].path
    is_counted = not situation.awaits_government and not why_not_counted(situation, kind)
    votes = sorted((ChamberVote(analysis, count) for count in analysis.counts), key=_hardness)
    rows: dict[str, Row] = {}
    for vote in votes:
        step = analysis.question.votes[vote.count.vote].step
        if isinstance(motion := procedure.elements.get(step), Motion):
            needs = describe_needs(situation, step)
            rows[vote.chamber] = {
                "needs": phrase(
                    "page-needs",
                    needs=needs,
                    chamber=Names(situation).chamber(vote.chamber),
                    is_constructive=motion.constructive,
                ),
                **_seats_of_side(vote if is_counted else None),
                "article": (path and path.cite) or motion.cite,
                "is_unchecked": procedure.grade == "C" or motion.unchecked,
            }
    return [*rows.values()]


def _hardness(vote: ChamberVote) -> tuple[int, int]:
    """Return a key that sorts votes by chamber, and then by the votes needed."""
    chambers = [*vote.analysis.situation.procedure.chambers]
    return chambers.index(vote.count.composition.chamber), vote.threshold.needed


def _seats_of_side(vote: ChamberVote | None) -> Row:
    """Return who wants a vote to pass, and their seats; nothing for a chamber not on record."""
    if vote is None or vote.unknown_chambers:
        return {"side": None, "seats": None, "has": None}
    motion = vote.analysis.question.votes[vote.count.vote]
    side = "others" if motion.must_fail or motion.government_side == "against" else "government"
    seats = vote.threshold.voters - vote.seats if motion.must_fail else vote.seats
    return {"side": side, "seats": seats, "has": phrase("page-has", side=side, seats=seats)}
