"""The report behind a polity's page: the brief, options, procedure and history, each said once."""

from collections.abc import Iterator
from dataclasses import replace

from formateur.analysis.agenda import Phase
from formateur.analysis.decision_votes import DecisionOutlook
from formateur.analysis.whip import WhipCount
from formateur.record.derived.deals import standing_deals
from formateur.record.situation import Situation
from formateur.report.answers.brief import background_sentences
from formateur.report.answers.wait_background import context_section
from formateur.report.answers.why import why
from formateur.report.document.messages import phrase, say
from formateur.report.document.reports import Report
from formateur.report.document.sections import (
    Chronology,
    Lead,
    Obstacles,
    Passage,
    Routes,
    SeatCount,
    Section,
    Sentence,
    Tag,
)
from formateur.report.lead.outlook import Outlook
from formateur.report.parts.constitution_report import procedure_section
from formateur.report.parts.counts import government_count, vote_count
from formateur.report.parts.deal_report import deal_section
from formateur.report.parts.upcoming import upcoming_dates
from formateur.report.polity.polity_history import history_sections
from formateur.report.polity.procedure_tables import step_table, threshold_table
from formateur.report.timeline.latest import latest_section
from formateur.report.wording.assemble import build_report
from formateur.report.wording.fact_evidence import holder_evidence
from formateur.report.wording.naming import Names
from formateur.report.wording.profiles import who_is_who

MAX_DATES = 4
TAGS_OF_TABLES = {"steps": Tag.STEP, "thresholds": Tag.THRESHOLD}  # what each tells of the law


def polity_report(outlook: Outlook) -> Report:
    """Write everything that a page says of a polity on a day, but for the forecast.

    Returns
    -------
    Report
        The brief's `Lead`; the count of its headline, its own counts, and one of each other
        chamber; `Obstacles` and `Routes`; and sections with the topics ``background``, ``context``,
        ``steps``, ``law``, ``dates``, ``thresholds``, ``rules``, and those of `history_sections`,
        as far as they are on record.

    Examples
    --------
    >>> import formateur as fm
    >>> report = polity_report(Outlook(fm.load("Germany").on("2025-11-01")))
    >>> [count.chamber for count in report.find(SeatCount)]
    ['bundestag', 'upper']
    >>> print(report.table("thresholds").rows[0]["needs"])
    316 of 630 votes in the Bundestag, for a successor
    """
    situation = outlook.situation
    explanation = why(
        situation, "successor" if outlook.assessment.phase is Phase.GOVERNMENT else None
    )
    sections = [
        Lead(outlook.lead),
        *_counts(outlook),
        *_other_chambers(outlook),
        Passage("background", "", (*background_sentences(outlook), *_head_of_state(situation))),
        deal_section(situation, standing_deals(situation)),
        *explanation.find(Routes),
        *explanation.find(Obstacles),
        *_procedure(outlook, explanation),
    ]
    sections.append(who_is_who(situation, sections))
    sections.append(latest_section(situation, sections))
    sections.append(context_section(outlook.assessment, said=tuple(filter(None, sections))))
    sections += history_sections(situation)
    if not situation.is_past:  # the site has a page for each day of the past
        sections.append(procedure_section(situation))
    return build_report(
        "page", situation, sections, outlook.assessment.pending, assessment=outlook.assessment
    )


def _counts(outlook: Outlook) -> list[SeatCount]:
    """Return the count of the headline, and those of the brief; a result replaces the first."""
    chart, counts = outlook.headline_chart, list(outlook.counts)
    if chart is None or chart in counts:
        return counts
    if chart.topic == "election":
        counts = [count for count in counts if count.chamber != chart.chamber]
    # A bare chamber would be an empty bar.
    return [chart, *(count for count in counts if not count.is_plain)]


def _other_chambers(outlook: Outlook) -> Iterator[SeatCount]:
    """Yield each further chamber that votes on the government, or on its bills."""
    situation = outlook.situation
    shown = {count.chamber for count in outlook.counts}
    chambers = situation.procedure.chambers
    missing = [
        name
        for name, chamber in chambers.items()
        if name not in shown and not chamber.joins and situation.chamber(name).parties
    ]
    if not missing:
        return
    counts = _chamber_counts(outlook, missing)
    for name in missing:
        yield from [count for count in counts if count.chamber == name][:1]


def _chamber_counts(outlook: Outlook, chambers: list[str]) -> list[SeatCount]:
    """Return the counts that could show some chambers, the most fitting first."""
    phase, analysis = outlook.assessment.phase, outlook.assessment.pending
    if outlook.assessment.is_about_government:
        return _government_counts(outlook.situation, chambers)
    if analysis and phase is Phase.VOTE and not outlook.lost_ballot:
        return [vote_count(WhipCount(analysis, count)) for count in analysis.counts]
    return []


def _government_counts(situation: Situation, chambers: list[str]) -> list[SeatCount]:
    counts = [government_count(situation, name) for name in chambers]
    if not all(counts) and (bill := DecisionOutlook.of(situation, "bill")):
        bars = map(vote_count, bill.votes)  # delegations are in no cabinet
        counts += [replace(bar, title=phrase("page-on-bill", title=bar.title)) for bar in bars]
    return [*filter(None, counts)]


def _head_of_state(situation: Situation) -> Iterator[Sentence]:
    """Name the head of state, unless the lead does."""
    office = situation.period.header.head_of_state
    who = Names(situation).known_person(situation.head_of_state)
    is_mentioned = (
        situation.is_led_by_head_of_state or situation.head_of_state == situation.government.head
    )
    if office and who and not is_mentioned:
        yield say(
            "page-head-of-state",
            holder_evidence(situation, situation.head_of_state),
            who=who,
            title=None if "title" not in office.model_fields_set else office.title,
        )


def _procedure(outlook: Outlook, explanation: Report) -> Iterator[Section]:
    """Yield the sections on procedure: steps, thresholds, other rules, and the next dates."""
    situation = outlook.situation
    # In a formation that is over, nobody asks what a budget would have needed.
    is_relevant = not situation.awaits_government or not situation.is_past
    thresholds = threshold_table(situation) if is_relevant else None
    tables = [table for table in (step_table(situation), thresholds) if table]
    # The lead gives the day of a vote that is called, and the next date besides.
    is_dated = any(item.kind != "vote" for item in outlook.ahead)
    upcoming = upcoming_dates(situation)
    others = [due for due in upcoming if due.kind != "vote"][1 if is_dated else 0 :]
    votes = [due for due in upcoming if due.kind == "vote"][1:]
    dates = [due.to_line(situation.day) for due in sorted((*others, *votes))]
    rules = next((part.sentences for part in explanation.find(Passage) if part.topic == "law"), ())
    told = {Tag.DATE, *(TAGS_OF_TABLES[table.topic] for table in tables)}
    remaining = [sentence for sentence in rules if sentence.tag not in told]
    yield from tables
    yield Passage("law", phrase("law-title"), tuple(remaining), is_list=True)
    yield Chronology("dates", phrase("page-title", topic="dates"), tuple(dates[:MAX_DATES]))
