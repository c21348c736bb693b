"""Why a goal can or cannot be reached: the cause, each obstacle, the options, and the law."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from formateur.analysis.assessment import Assessment, assess
from formateur.analysis.findings.causes import (
    NothingToCount,
    Threat,
    commitment_ids,
    exclusions,
    relevant_commitments,
)
from formateur.analysis.findings.defeats import FailedVote
from formateur.analysis.findings.key_vote import WILLING, KeyVote
from formateur.analysis.findings.negotiations import CoalitionTalks
from formateur.analysis.goals.question import Goal
from formateur.analysis.results import Analysis
from formateur.analysis.stability import Stability
from formateur.constitution.consequences import is_formality
from formateur.errors import SolverLimitError
from formateur.record.descriptions import describe_commitment
from formateur.record.model.commitment_terms import Firmness
from formateur.record.situation import Situation
from formateur.report.answers.decision_brief import decision_why
from formateur.report.answers.wait_background import context_section, earlier_section
from formateur.report.document.messages import join, phrase, say, say_note, sum_evidence
from formateur.report.document.reports import Report
from formateur.report.document.sections import Lead, Obstacles, Passage, Section, Sentence, Tag
from formateur.report.lead.why_lead import WhyLead
from formateur.report.parts.combination_table import options_section, returns_section
from formateur.report.parts.evidence_list import evidence_section
from formateur.report.parts.next_steps import next_steps_section
from formateur.report.timeline.latest import latest_section
from formateur.report.wording.assemble import build_report
from formateur.report.wording.count_evidence import pledge_evidence, vote_inputs
from formateur.report.wording.fact_evidence import decision_evidence, event_evidence
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import describe_rule, list_obstacles
from formateur.report.wording.profiles import who_is_who

MAX_CONFLICT_SETS = 10
MAX_OPTIONS = 6


def why(
    situation: Situation,
    goal: Goal | str | None = None,
    *,
    level: Firmness | str = "pledge",
    everything: bool = False,
    full: bool = False,
) -> Report:
    """Explain why a goal can or cannot be reached; `formateur.why` describes the arguments."""
    assessment = assess(situation, goal, level=level)
    conflicts = None
    analysis = (
        assessment.failed_vote.eve.analysis if assessment.failed_vote else assessment.analysis
    )
    if everything and analysis:
        conflicts = _conflicts(analysis)
    if decision := Goal.parse(assessment.goal).decision:
        return decision_why(
            situation, decision, level=assessment.level, conflicts=conflicts, full=full
        )
    if assessment.failed_vote:
        explanation = _explain_failure(assessment, assessment.failed_vote)
    elif assessment.goal_vote:
        explanation = _explain_vote(assessment, assessment.goal_vote)
    elif assessment.stability and isinstance(assessment.causes[0], Threat):
        explanation = _explain_government(assessment, assessment.stability)
    else:
        explanation = _explain_no_count(assessment)

    options = options_section(assessment, limit=MAX_OPTIONS)
    sections: list[Section | None] = [
        explanation.lead,
        returns_section(assessment),
        options,
        *explanation.pledges,
    ]
    earlier, told = earlier_section(assessment), (*assessment.reasons, assessment.disputed_seats)
    context = context_section(assessment, told=told, said=(explanation.lead, earlier))
    profiles, latest = who_is_who(situation, sections), latest_section(situation, sections)
    sections += [conflicts, latest, earlier, explanation.law, context, profiles]
    return build_report(
        "why",
        situation,
        [*sections, evidence_section(sections, situation) if full else None],
        analysis,
        assessment=assessment,
        is_counted=explanation.is_counted,
        is_conclusion=WhyLead(assessment).opens_with_count,
        is_full=full,
    )


class Explanation(NamedTuple):
    """The sections that depend on what is explained; it ``is_counted`` if they give seats."""

    lead: Lead
    pledges: Sequence[Obstacles]
    law: Section | None
    is_counted: bool = False


def _lead(assessment: Assessment, *more: Sentence) -> Lead:
    return Lead((*WhyLead(assessment).sentences(), *more))


def _obstacles(assessment: Assessment, vote: KeyVote, title: str) -> Obstacles:
    """List the pledges on the candidate of ``vote``, and those against an option that is alive."""
    keys = relevant_commitments(vote)
    if assessment.returns:
        keys += assessment.returns.rulings
    if not (assessment.failed_vote or vote.analysis.is_secured):
        for option in assessment.options[:MAX_OPTIONS]:
            keys += () if option.is_over else option.broken
    return list_obstacles(phrase("why-title", kind=title), keys, vote.situation)


# --- a vote to come -------------------------------------------------------------------------------


def _explain_vote(assessment: Assessment, vote: KeyVote) -> Explanation:
    cause = assessment.causes[0]
    title = "secured" if vote.analysis.is_secured else "obstacles"
    if cause not in assessment.reasons or isinstance(cause, CoalitionTalks):
        title = "pledges"  # which need not be what holds it up
    law = next_steps_section(vote.situation, _step_to_explain(vote.analysis), is_safe=vote.is_safe)
    return Explanation(
        _lead(assessment), [_obstacles(assessment, vote, title)], law, is_counted=True
    )


def _step_to_explain(analysis: Analysis) -> str | None:
    """Return the hardest vote; for one on the government, or a formality, the first on that."""
    if analysis.question.goal.kind == "successor":
        return None
    hardest = analysis.vote
    is_routine = (
        is_formality(analysis.situation.procedure, hardest.step) and not analysis.is_blocked
    )
    if hardest.leads or is_routine:
        return next((vote.step for vote in analysis.question.votes if vote.leads), hardest.step)
    return hardest.step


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
        sentences = [say_note("why-conflicts-too-many")]
    else:
        shown = conflicts[:MAX_CONFLICT_SETS]
        sentences = [
            say(
                "why-conflict",
                sum_evidence("evidence-search")
                + pledge_evidence(names.situation, sorted(keys))
                + vote_inputs(analysis),
                commitments=join(map(name, sorted(keys))),
            )
            for keys in shown
        ]
        if more := len(conflicts) - len(shown):
            sentences.append(say_note("why-conflicts-more", number=more))
    return Passage("conflicts", phrase("why-title-conflicts"), tuple(sentences), is_list=True)


# --- a vote that failed ---------------------------------------------------------------------------


def _explain_failure(assessment: Assessment, failed: FailedVote) -> Explanation:
    """Explain a vote that failed today from the analysis of the evening before."""
    situation, pledges = assessment.situation, [_obstacles(assessment, failed.eve, "eve")]
    if failed.is_overcome:
        success = event_evidence(situation, situation.ballots_today[-1].entry)
        law = next_steps_section(situation) if assessment.time_limits else None
        lead = _lead(assessment)
        if lead.sentences[0].tag is not Tag.BALLOT:  # or else that success is the news
            lead = Lead((*lead.sentences, say("why-later-success", success)))
        return Explanation(lead, pledges, law)
    return Explanation(_lead(assessment), pledges, next_steps_section(situation))


# --- a government in office -----------------------------------------------------------------------


def _explain_government(assessment: Assessment, stability: Stability) -> Explanation:
    """Say who could bring the government down and, if asked, what limits its successors."""
    situation, successor = assessment.situation, assessment.analysis
    protecting = commitment_ids(stability.outsiders(*WILLING))
    pledges = [list_obstacles(phrase("why-title", kind="protect"), protecting, situation)]
    if successor and assessment.asked:
        pledges.append(
            list_obstacles(phrase("why-title", kind="limit"), exclusions(successor), situation)
        )
    return Explanation(_lead(assessment), pledges, next_steps_section(situation), is_counted=True)


def _explain_no_count(assessment: Assessment) -> Explanation:
    situation, law = assessment.situation, None
    is_other_matter = Goal.parse(assessment.goal).office or situation.is_led_by_head_of_state
    if assessment.time_limits or not is_other_matter:
        law = next_steps_section(situation)
    return Explanation(_lead(assessment, *_caveats(assessment)), (), law)


def _caveats(assessment: Assessment) -> Iterator[Sentence]:
    """Yield what the record notes on a government that no vote of censure can remove."""
    cause, procedure = assessment.causes[0], assessment.situation.procedure
    if not isinstance(cause, NothingToCount) or cause.reason not in ("no-censure", "no-rules"):
        return
    if (censure := procedure.decision("censure")) and censure.note:
        yield say(
            "record-quote", decision_evidence(assessment.situation, censure), text=censure.note
        )
