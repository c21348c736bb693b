"""Reports on the votes between elections: censure, confidence, budgets, bills, vetoes and so on."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from formateur.analysis.assessment import Assessment, assess
from formateur.analysis.decision_votes import (
    ChamberVote,
    DecisionOutlook,
    is_free_vote,
    path_of,
    short_votes,
    why_not_counted,
)
from formateur.analysis.findings.finding import MAX_NAMED, Finding
from formateur.analysis.findings.government import UncountedChambers
from formateur.analysis.findings.legislation import (
    CensureCount,
    DecisionCount,
    DefectorsNeeded,
    NoSupplier,
    OtherPath,
    Rescuers,
    ShunnedParties,
    Suppliers,
)
from formateur.analysis.findings.obstacles import NeededAllies
from formateur.analysis.results import Analysis
from formateur.constitution.decisions import DECISION_KINDS, DecisionKind
from formateur.constitution.step_text import step_label
from formateur.constitution.steps import Motion
from formateur.errors import FormateurError
from formateur.formatting import join_list
from formateur.record.derived.party_sizes import is_chamber_pending
from formateur.record.model.commitment_terms import Firmness
from formateur.record.model.event import Subject
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import as_heading, join, phrase, say, say_note, statement
from formateur.report.document.reports import Report
from formateur.report.document.sections import Lead, Passage, Section, Sentence, Table
from formateur.report.lead.lead_dates import missed_outcome
from formateur.report.parts.counts import vote_count
from formateur.report.parts.evidence_list import evidence_section
from formateur.report.parts.upcoming import format_period
from formateur.report.wording.assemble import build_report
from formateur.report.wording.count_evidence import vote_evidence
from formateur.report.wording.drafts import compose, draft
from formateur.report.wording.fact_evidence import (
    decision_evidence,
    dissolution_evidence,
    rule_evidence,
)
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import list_obstacles


def parse_decision_kind(text: str) -> DecisionKind:
    """Return the kind of decision that a text names, or raise `FormateurError` with all kinds."""
    for kind in DECISION_KINDS:
        if kind == text.strip().lower():
            return kind
    if text.strip().lower() == "investiture":
        raise FormateurError("the investiture is counted without naming a vote; leave that out")
    raise FormateurError(f"there is no vote {text!r}; choose {join_list(DECISION_KINDS, 'or')}")


def _name_government(situation: Situation) -> str:
    names = Names(situation)
    if names.head is None:
        return phrase("decision-government-unnamed", country=names.country)
    is_caretaker = situation.tenure.has_ended
    return phrase("decision-government", head=names.head, is_caretaker=is_caretaker)


def explain_no_count(situation: Situation, kind: DecisionKind) -> tuple[Sentence, ...]:
    """Say why a vote cannot be counted on a day; nothing if it can."""
    reason = why_not_counted(situation, kind)
    if reason is None:
        return ()
    procedure, names = situation.procedure, Names(situation)
    decision = procedure.decision(kind)
    if decision is None:
        topics = {name: phrase("decision-topic", kind=name) for name in DECISION_KINDS}
        known = [
            topics[name] for name in topics if (other := procedure.decision(name)) and other.paths
        ]
        others = [say_note("decision-other-rules", topics=join(known))] if known else []
        return say_note("decision-no-rules", topic=topics[kind], country=names.country), *others
    facts: dict[str, Any] = {"country": names.country, "topic": decision.name}
    if not decision.paths:
        rule = decision_evidence(situation, decision)
        absent = say(
            "decision-no-such-vote",
            rule,
            cite=decision.cite,
            is_read=not decision.unchecked,
            **facts,
        )
        return absent, *_note(decision.note, rule)
    key = f"decision-{reason}"
    facts |= {"government": _name_government(situation), "chamber": names.chamber()}
    sentence = say_note(key, **facts)
    if reason == "dissolved":
        sentence = say(key, dissolution_evidence(situation), **facts)
    if reason == "dissolved" and (missed := missed_outcome(situation)):
        return sentence, *compose(situation, [missed])
    return (sentence,)


def _note(text: str | None, rule: Evidence) -> tuple[Sentence, ...]:
    return (statement(text, "constitution", rule),) if text else ()


def decision_report(
    kind: str,
    assessment: Assessment,
    sections: Iterable[Section | None],
    method: Iterable[Sentence] = (),
    *,
    is_full: bool = False,
) -> Report:
    """Return a report of some sections, whose `Answer` has the same numbers as they do."""
    outlook = assessment.decision
    if outlook is None:
        return build_report(kind, assessment.situation, sections, assessment=assessment)
    best = outlook.best
    is_unknown = any(isinstance(item, UncountedChambers) for item in assessment.causes)
    report = build_report(
        kind,
        best.situation,
        sections,
        best,
        assessment=assessment,
        lists_sources=kind != "brief",
        method=method,
        is_full=is_full,
        is_conclusion=not is_unknown,
    )
    if report.answer and is_unknown:  # the text gives no verdict either
        return replace(report, answer=replace(report.answer, verdict=None))
    vote = ChamberVote(best, best.count)
    if report.answer is None or outlook.is_survival or vote.unknown_chambers:
        return report
    at_most = vote.count.free_seats()
    answer = replace(
        report.answer, counts="in_favour", required=vote.threshold.needed, at_most=at_most
    )
    return replace(report, answer=answer)


def describe_decision(
    outlook: DecisionOutlook, findings: Sequence[Finding], *, is_assumed: bool = False
) -> Iterator[Sentence]:
    """Word the findings on a decision; in the conditional if it ``is_assumed``."""
    decision, best = outlook.decision, outlook.best
    government = _name_government(best.situation)
    if decision.government == "against":
        government = phrase("decision-opposition", is_short=bool(short_votes(best)))
    count, *obstacles = findings
    key, facts = _word_count(count, best)
    evidence: Evidence = ()
    for vote in outlook.votes:
        evidence += vote_evidence(vote.analysis, count.evidence, vote.count)
    headline = say(
        key,
        evidence,
        would=is_assumed,
        government=government,
        verb=decision.verb,
        topic=decision.name,
        **facts,
    )
    yield replace(headline, is_assumed=is_assumed)
    for obstacle in obstacles:
        yield replace(_word_obstacle(obstacle, best, evidence), is_assumed=is_assumed)


def _word_count(count: Finding, best: Analysis) -> tuple[str, dict[str, Any]]:
    chamber = Names(best.situation).chamber
    match count:
        case UncountedChambers():
            return "decision-unknown", {"chambers": join(map(chamber, count.chambers))}
        case CensureCount():
            return f"decision-{count.outlook}", count.facts | {
                "chamber": chamber(count.chamber),
                "deserters": count.needed - count.others,
                "has_chambers": len(best.counts) > 1,
            }
        case DecisionCount():
            key = "decision-margin" if count.outlook == "has-votes" else "decision-gap"
            margins = join(
                phrase(key, votes=abs(votes), chamber=chamber(name))
                for name, votes in count.margins
            )
            return f"decision-{count.outlook}", count.facts | {
                "chamber": chamber(count.chamber),
                "votes": count.needed - count.seats,
                "members": best.situation.chamber(count.chamber).whole.members,
                "gaps": margins,
                "margins": margins,
                "path": path_of(best).name,
                "is_secured": best.is_secured,
            }
    raise NotImplementedError(count.kind)


def _word_obstacle(finding: Finding, best: Analysis, evidence: Evidence) -> Sentence:
    names = Names(best.situation)
    match finding:
        case Suppliers():
            return _word_suppliers(
                finding, names, evidence, names_chamber=len(short_votes(best)) > 1
            )
        case Rescuers():
            parties = names.parties(finding.alone, "or") or names.parties(finding.together)
            return say(
                "decision-rescuers",
                evidence,
                parties=parties,
                by_abstaining=finding.by_abstaining,
                is_several=not finding.alone,
            )
        case NoSupplier():
            return say(
                "decision-independents" if finding.independents_suffice else "decision-no-supplier",
                evidence,
            )
        case ShunnedParties():
            return say("decision-shunned", evidence, parties=names.parties(finding.parties, "or"))
        case NeededAllies():
            return say("decision-depends", evidence, parties=names.parties(finding.parties, "or"))
        case DefectorsNeeded():
            return say(
                "decision-defectors",
                evidence,
                parties=names.parties(finding.parties, "or", MAX_NAMED),
            )
        case OtherPath(needed=int()):
            return say("decision-easier-path", evidence, path=finding.name, needed=finding.needed)
        case OtherPath(only_for=None):
            return say("decision-without-vote", evidence, path=finding.name)
        case OtherPath():
            return say("decision-limited-path", evidence, scope=finding.only_for)
    raise NotImplementedError(finding.kind)


def _word_suppliers(
    suppliers: Suppliers, names: Names, evidence: Evidence, *, names_chamber: bool
) -> Sentence:
    chamber = names.chamber(suppliers.chamber) if names_chamber else None
    together = names.parties(suppliers.together) or None
    if not suppliers.alone:
        return say("decision-several", evidence, parties=together, chamber=chamber)
    return say(
        "decision-suppliers",
        evidence,
        parties=names.parties(suppliers.alone, "or"),
        votes=suppliers.votes,
        chamber=chamber,
        together=together,
    )


def _note_on_path(outlook: DecisionOutlook) -> tuple[Sentence, ...]:
    if len(outlook.paths) > 1:  # the note on one of several paths is not understood without them
        return ()
    text = outlook.decision.note if outlook.is_survival else path_of(outlook.best).note
    return _note(text, decision_evidence(outlook.best.situation, outlook.decision))


def _describe_elected_chamber(situation: Situation) -> Iterator[Sentence]:
    """Warn that another parliament has been elected than the one that is counted."""
    entry, names = situation.basis.get(Subject.ELECTION), Names(situation)
    sitting = getattr(entry.what, "first_sitting", None) if entry else None
    if entry and sitting and is_chamber_pending(situation):
        days = {"election": names.day(entry.day), "sitting": names.day(sitting)}
        yield from compose(situation, [draft("decision-outgoing", entry, **days)])


def decision_brief(situation: Situation, kind: DecisionKind | str) -> Report:
    """Report whether a vote between elections can be won, in each chamber that must agree.

    Parameters
    ----------
    kind
        ``censure`` (does the government survive it?), ``confidence``, ``budget``, ``bill``,
        ``amendment``, ``veto`` (can it be overridden?), ``impeachment`` or ``dissolution``.

    Raises
    ------
    FormateurError
        If there is no such kind of vote.

    Examples
    --------
    >>> import formateur as fm
    >>> answer = decision_brief(fm.load("Poland").on("2025-11-01"), "veto").answer
    >>> answer.promised, answer.shortfall
    (248, 28)
    """
    kind = parse_decision_kind(kind)
    assessment = assess(situation, kind)
    if (outlook := assessment.decision) is None:
        return decision_report("brief", assessment, [Lead(explain_no_count(situation, kind))])
    lead = (
        *describe_decision(outlook, assessment.causes),
        *_note_on_path(outlook),
        *_describe_elected_chamber(situation),
    )
    sections: list[Section] = [Lead(lead), *map(vote_count, outlook.votes)]
    return decision_report("brief", assessment, sections)


def decision_why(
    situation: Situation,
    kind: DecisionKind | str,
    *,
    level: Firmness = Firmness.PLEDGE,
    conflicts: Passage | None = None,
    full: bool = False,
) -> Report:
    """Report the rules of a vote between elections, path by path, and what stands in the way.

    ``kind`` is as for `decision_brief`; ``level`` and ``full`` are as for `why`, which may add
    ``conflicts``.

    Examples
    --------
    >>> import formateur as fm
    >>> decision_why(fm.load("Poland").on("2025-11-01"), "veto").find(Table)[0].rows[0]["cite"]
    'art. 122(5)'
    """
    kind = parse_decision_kind(kind)
    assessment = assess(situation, kind, level=level)
    if (outlook := assessment.decision) is None:
        return decision_report("why", assessment, [Lead(explain_no_count(situation, kind))])
    best = outlook.best
    sections: list[Section | None] = [Lead(tuple(_describe_requirements(outlook)))]
    for path in outlook.paths:
        rule = decision_evidence(situation, outlook.decision, path_of(path).cite)
        scope = (
            [say("decision-scope", rule, scope=scope)] if (scope := path_of(path).only_for) else []
        )
        sections += [
            _rule_table(path),
            Passage("path", "", (*scope, *_note(path_of(path).note, rule))),
        ]
    if outlook.lacks_votes:
        sections.append(list_obstacles(phrase("decision-obstacles"), best.obstacles, situation))
    side = "free" if is_free_vote(outlook.paths[0]) else outlook.decision.government
    presumption = say_note("decision-presumption", side=side)
    sections.append(conflicts)
    if full:
        counts = [vote_count(vote) for vote in outlook.votes]
        verdict = Lead(tuple(describe_decision(outlook, assessment.causes)))
        sections.append(evidence_section([*sections, verdict, *counts], situation))
    return decision_report("why", assessment, sections, [presumption], is_full=full)


def _describe_requirements(outlook: DecisionOutlook) -> Iterator[Sentence]:
    """Say how many votes the decision takes in each chamber, and by which texts."""
    ordinary, decision = outlook.paths[0], outlook.decision
    rule = decision_evidence(ordinary.situation, decision)
    needed: dict[str, int] = {}
    for vote in (ChamberVote(ordinary, count) for count in ordinary.counts):
        votes = vote.threshold.blocking if outlook.is_survival else vote.threshold.needed
        needed[vote.chamber] = max(votes, needed.get(vote.chamber, 0))
    requirements = (
        phrase(
            "decision-requirement", chamber=Names(ordinary.situation).chamber(name), needed=votes
        )
        for name, votes in needed.items()
    )
    yield say(
        "decision-takes-to-topple" if outlook.is_survival else "decision-takes",
        rule,
        requirements=join(requirements, "or" if outlook.is_survival else "and"),
        verb=decision.verb,
        government=_name_government(ordinary.situation),
    )
    yield from _describe_motion(ordinary)
    yield from _note(decision.note, rule)


def _describe_motion(analysis: Analysis) -> Iterator[Sentence]:
    """Say who may move the vote of ``analysis``, and when an election follows if it passes."""
    situation, step = analysis.situation, analysis.question.votes[0].step
    motion = situation.procedure.elements.get(step)
    if not isinstance(motion, Motion):
        return
    rule = rule_evidence(situation, step)
    if motion.moved_by:
        yield say("decision-moved-by", rule, movers=motion.moved_by)
    end = situation.procedure.ends.get(motion.passed or "")
    if end and end.end == "dissolution" and end.election_within:
        evidence = rule_evidence(situation, cite=end.cite)
        yield say("decision-election", evidence, period=format_period(end.election_within))


def _rule_table(analysis: Analysis) -> Table:
    """Return the votes of a path: rule, article, what it comes to, and what the side has."""
    question, rows = analysis.question, []
    for count in analysis.counts:
        vote, motion = ChamberVote(analysis, count), question.votes[count.vote]
        rule = question.procedure.rule(motion.step)
        rows.append(
            {
                "motion": motion.step,
                "chamber": count.composition.chamber,
                "cite": rule.cite,
                "vote": as_heading(step_label(question.procedure, motion.step)),
                "rule": phrase("decision-rule", rule=rule.needs_text, cite=rule.cite),
                "needed": vote.threshold.needed,
                "seats": None if vote.unknown_chambers else vote.seats,
                "shortfall": None if vote.unknown_chambers else vote.shortfall,
            }
        )
    selectors = {
        "side": "free" if is_free_vote(analysis) else question.votes[0].government_side,
        "is_survival": not path_of(analysis).passes,
    }
    shown = ("vote", "rule", "needed", "seats", "shortfall")
    columns = {name: phrase("decision-column", column=name, **selectors) for name in shown}
    return Table(
        phrase("decision-path-title", path=path_of(analysis).name), rows, columns, topic="rules"
    )
