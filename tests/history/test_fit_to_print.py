"""What no editor would print, in any report of the library: jargon, ids, gaps and wrong plurals."""

import re
from collections.abc import Iterator
from datetime import date
from random import Random

import pytest

import formateur as fm
from formateur.record.descriptions import describe_event
from formateur.report.document.messages import LOCALES
from formateur.report.document.sections import SeatCount, SeatRow, walk
from formateur.storage.files import load_period
from properties import event_days
from samples import FORMATIONS, POLITIES

LONGEST = 36  # words of a headline
SCREEN = 42  # lines of a brief
JARGON = re.compile(
    r"\b(were to|helps?|word|lock|holds it shut|somebody not yet named|who may be chosen|"
    r"enough would be|not wanted|election fixed|\d+ undeclared (members|lawmakers)|not without)\b",
    re.IGNORECASE,
)
WRONG = {
    "jargon": JARGON,
    "a brace": re.compile(r"[{}]"),
    "None": re.compile(r"\b(None|none)\b(?! of)"),
    "a gap": re.compile(r"  |^ | $| [.,;:]"),
    "a wrong plural": re.compile(
        r"(?<![\d.,/-])1 (more |undeclared )*(votes|members|seats|days|ballots|lawmakers|sources|attempts|parties)\b"
    ),
    "a wrong article or (s)": re.compile(
        r"\(s\)|(?<![\w.])a [aeio]|(?<![\w.])an [^aeiouhAEIOUHFLMNRSX8]"
    ),
}


def ids(formation: fm.Formation) -> set[str]:
    """Names of the file that nobody reads as words: those with an underscore or a hyphen."""
    procedure, names = formation.constitution.base, set[str]()
    for group in (
        procedure.steps,
        procedure.motions,
        procedure.ends,
        procedure.offices,
        procedure.deadlines,
        procedure.chambers,
        formation.file.parties,
        formation.people,
    ):
        names |= set(group)
    names |= {item.id for group in (procedure.amendments, formation.file.customs) for item in group}
    names |= {entry.id for entry in formation.entries} | {
        ballot.id for step in procedure.steps.values() for ballot in step.ballots
    }
    return {item for item in names if re.search("[_-]", item)} - {"no-confidence"}


def printed(report: fm.Report) -> Iterator[str]:
    """Yield every sentence, title and label."""
    yield report.title
    yield from map(str, report.sentences)
    for part in walk(report.sections):
        yield part.label if isinstance(part, SeatRow) else getattr(part, "title", "")


def faults(situation: fm.Situation) -> Iterator[str]:
    """Yield what is wrong with the brief of a day, and with why."""
    brief, names = fm.brief(situation), ids(situation.period)
    where = f"{situation.period.id} {situation.day}"
    if len(brief.headline.split()) > LONGEST:
        yield f"{where}, too long: {brief.headline}"
    if len(brief.render().splitlines()) > SCREEN:
        yield f"{where}: more than a screen"
    yield from (f"{where}, {fault}" for fault in miscounts(brief))
    for line in (*printed(brief), *printed(fm.why(situation))):
        wrong = [what for what, form in WRONG.items() if form.search(line)]
        wrong += sorted(names & set(re.findall(r"[\w-]+", line)))
        if wrong:
            yield f"{where}, {', '.join(wrong)}: {line}"


def miscounts(brief: fm.Report) -> Iterator[str]:
    """Yield where the lead, the table and the answer for programs have two numbers for one thing."""
    for count in brief.find(SeatCount)[:1]:
        partners = sum(row.seats for row in count.rows if row.key in ("in_talks", "in_deal"))
        backing = count.seats("for", "conditional") - partners  # these have pledged nothing
        if count.topic == "government":
            backing = sum(row.seats for row in count.rows if row.key in ("government", "support"))
        for sentence in brief.lead:
            is_counted = re.fullmatch(
                r"candidate-(open|blocked|secured)|government-(m\w+ity|supported)", sentence.key
            )
            if is_counted and str(backing) not in re.findall(r"\d+", sentence.text):
                yield f"the table has {backing}: {sentence}"
        is_in_favour = count.topic == "vote" and brief.answer.counts == "in_favour"
        if is_in_favour and count.threshold and brief.answer.required != count.threshold.seats:
            yield f"the bar needs {count.threshold.seats}, the answer {brief.answer.required}"


def test_no_message_has_jargon() -> None:
    texts = (path.read_text(encoding="utf-8") for path in LOCALES.glob("en/*.ftl"))
    lines = (line for text in texts for line in text.splitlines() if not line.startswith("#"))
    assert [line for line in lines if JARGON.search(line)] == []


@pytest.mark.parametrize("name", FORMATIONS)
def test_a_day_of_each_formation_is_fit_to_print(name: str) -> None:
    formation = load_period(name)
    assert list(faults(formation.on(Random(name).choice(event_days(formation))))) == []


@pytest.mark.parametrize("name", POLITIES)
def test_each_polity_today_is_fit_to_print(name: str) -> None:
    polity = fm.load(name)
    assert list(faults(polity.on(polity.ends))) == []


@pytest.mark.slow
@pytest.mark.parametrize("name", fm.library_formations())
def test_every_day_of_a_formation_is_fit_to_print(name: str) -> None:
    formation = load_period(name)
    assert [fault for day in event_days(formation) for fault in faults(formation.on(day))] == []


@pytest.mark.parametrize("name", FORMATIONS)
@pytest.mark.costly
def test_no_event_is_described_with_jargon(name: str) -> None:
    formation = load_period(name)
    for entry in formation.entries:
        evening = formation.on(max(entry.day, formation.begins), known=date.max)
        terms = getattr(entry.what, "terms", None)
        text = f"{describe_event(entry, evening)} {getattr(terms, 'says', '')}"
        assert not JARGON.search(text), text
