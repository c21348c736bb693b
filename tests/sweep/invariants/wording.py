"""Every question is answered, and with nothing that no editor would print."""

import re
from collections.abc import Iterator
from functools import lru_cache

import formateur as fm
from formateur.record.period import Period
from formateur.report.document.sections import Chronology, SeatRow, walk
from sweep.answers import Answers
from sweep.invariants.registry import invariant

LONGEST = 36  # words of a headline
SCREEN = 40  # lines of a brief
JARGON = re.compile(
    r"\b(were to|helps?|word|lock|holds it shut|somebody not yet named|who may be chosen|"
    r"enough would be|not wanted|election fixed|\d+ undeclared (members|lawmakers)|not without)\b",
    re.IGNORECASE,
)
AHEAD = re.compile(r"\b(is (heading|likely|set|due)|faces|goes into|has the numbers|could stop)\b")
WRONG = {
    "jargon": JARGON,
    "a brace": re.compile(r"[{}]"),
    "None": re.compile(r"\b(None|none)\b(?! of| on record| within)"),
    "a gap": re.compile(r"  |^ | $| [.,;:]"),
    "a wrong plural": re.compile(
        r"(?<![\d.,/-])1 (more |undeclared )*(votes|members|seats|days|ballots|lawmakers|sources|attempts|parties)\b"
    ),
    "all of one or two": re.compile(r"\ball (one|two)\b"),
    "a wrong article or (s)": re.compile(
        r"\(s\)|(?<![\w.])a [aeio]|(?<![\w.])an [^aeiouhAEIOUHFLMNRSX8]"
    ),
}


@lru_cache(maxsize=1)
def ids(period: Period) -> set[str]:
    """Names of the file that nobody reads as words: those with an underscore or a hyphen."""
    procedure, names = period.constitution.base, set[str]()
    for group in (
        procedure.steps,
        procedure.motions,
        procedure.ends,
        procedure.offices,
        procedure.deadlines,
        procedure.chambers,
        period.file.parties,
        period.people,
    ):
        names |= set(group)
    names |= {item.id for group in (procedure.amendments, period.file.customs) for item in group}
    names |= {entry.id for entry in period.entries} | {
        ballot.id for step in procedure.steps.values() for ballot in step.ballots
    }
    return {item for item in names if re.search("[_-]", item)} - {"no-confidence"}


def printed(report: fm.Report) -> Iterator[str]:
    """Yield every sentence, title and label."""
    yield report.title
    yield from map(str, report.sentences)
    for part in walk(report.sections):
        yield part.label if isinstance(part, SeatRow) else getattr(part, "title", "")


@invariant()
def no_line_has_jargon_an_id_or_a_gap(answers: Answers) -> None:
    names = ids(answers.situation.period)
    for line in (*printed(answers.brief), *printed(answers.why)):
        wrong = [what for what, form in WRONG.items() if form.search(line)]
        wrong += sorted(names & set(re.findall(r"[\w-]+", line)))
        assert not wrong, f"{', '.join(wrong)}: {line}"


@invariant()
def the_headline_is_short(answers: Answers) -> None:
    assert len(answers.brief.headline.split()) <= LONGEST, answers.brief.headline


@invariant()
def a_brief_fits_on_a_screen(answers: Answers) -> None:
    lines = len(answers.brief.render().splitlines())
    assert lines <= SCREEN, lines


@invariant()
def the_latest_events_are_few_and_recent(answers: Answers) -> None:
    for latest in answers.brief.find(Chronology):
        if latest.topic != "latest":
            continue
        days = [line.date for line in latest.lines]
        assert len(days) <= 3, days
        assert all(0 <= (answers.situation.day - day).days <= 14 for day in days), days


@invariant("budget")
def a_budget_and_a_bill_get_a_headline(answers: Answers) -> None:
    assert answers.budget.headline
    assert answers.bill.headline


@invariant("timeline")
def no_day_of_a_timeline_says_anything_twice(answers: Answers) -> None:
    said = []
    for section in answers.timeline["sections"]:
        if section["type"] == "chronology" and section["topic"] == "events":
            said += [(line["date"], line["sentences"][0]["text"]) for line in section["lines"]]
    assert len(set(said)) == len(said), [line for line in said if said.count(line) > 1]


@invariant("forecast")  # which is asked on the site's day too, long after a record may have ended
def a_day_that_has_passed_is_not_told_as_ahead(answers: Answers) -> None:
    lead = answers.brief.lead
    is_vote_past = any(sentence.key == "next-missed-vote" for sentence in lead)
    dissolution = answers.situation.state.dissolution
    is_election_past = dissolution and (dissolution.election_due or answers.day) < answers.day
    if answers.situation.requested_day and (is_vote_past or is_election_past):
        assert not AHEAD.search(answers.brief.headline), answers.brief.headline
