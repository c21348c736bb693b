"""Each change is told in one issue: on real formations, entered late, withdrawn, or in other words."""

from collections import Counter
from datetime import date, timedelta
from random import Random

import pytest

import formateur as fm
from formateur.history.spans import news_day, whole_log
from formateur.report.briefing.briefing_report import BriefingDraft
from formateur.report.briefing.country_part import country_part
from formateur.report.briefing.since_last_issue import find_changes
from formateur.report.document.sections import Chronology
from formateur.storage.briefings import Issue, KnownRecord, SavedBriefing
from helpers.catching_up import as_written, release, with_own

WEEK = timedelta(days=7)
QUICK = ["sweden-2018", "germany-2025"]
SAMPLE = Random(138).sample(fm.library_formations(), 16)
FORMATIONS = [*QUICK, *(pytest.param(name, marks=pytest.mark.costly) for name in SAMPLE)]


def stored(polity: fm.Polity, since: date, day: date, known: KnownRecord | None) -> KnownRecord:
    """What an issue knows, after it has been through its file."""
    part = country_part(polity, since, day, known)
    draft = BriefingDraft(SavedBriefing(countries=[polity.id]), [part], day)
    assert draft.report().render()
    return Issue.model_validate_json(draft.issue().model_dump_json()).countries[polity.id]


@pytest.mark.parametrize("name", FORMATIONS)
def test_weekly_issues_have_each_event_once_and_nothing_to_correct(name):
    polity = fm.load(name)
    formation = polity.formation(name)
    start = formation.begins
    day, known, told = start, None, Counter()
    while day < min(formation.ends - WEEK, start + 12 * WEEK):
        changes = find_changes(polity, day, day + WEEK, known)
        assert changes.corrections == []
        assert all(day < event.day <= day + WEEK for event in changes.new)
        told.update(event.entry.key for event in changes.new)
        known, day = stored(polity, day, day + WEEK, known), day + WEEK
    happened = [
        entry for entry in whole_log(formation) if start < news_day(entry, formation) <= day
    ]
    assert told == Counter(entry.key for entry in happened)


@pytest.mark.parametrize("name", FORMATIONS)
def test_an_event_that_an_issue_lacked_is_late_and_one_that_goes_is_corrected(name):
    formation = fm.load(name).formation(name)
    day = min(formation.ends, formation.begins + 12 * WEEK)
    cut = release(formation, day)
    note = {"date": str(day - timedelta(2)), "incident": "A minister was seen abroad"}
    with_note = with_own(cut, [note], day)

    lacking = stored(cut, day - WEEK, day, None)
    part = country_part(with_note, day, day + WEEK, lacking)
    (changes,) = [item for item in part.body if isinstance(item, Chronology)]
    assert [(line.date, "added late" in line.when) for line in changes.lines] == [
        (day - timedelta(2), True)
    ]

    having = stored(with_note, day, day + WEEK, lacking)
    assert not country_part(with_note, day + WEEK, day + 2 * WEEK, having).news
    # The words in which it was told last through an issue that does not tell it.
    having = stored(with_note, day + WEEK, day + 2 * WEEK, having)
    part = country_part(cut, day + 2 * WEEK, day + 3 * WEEK, having)
    (corrections,) = [item for item in part.body if isinstance(item, Chronology)]
    assert (corrections.topic, part.news) == ("corrections", None)
    assert [str(line.sentences[0]) for line in corrections.lines] == [
        "Withdrawn: “A minister was seen abroad”."
    ]


@pytest.mark.parametrize("name", FORMATIONS)
def test_the_same_facts_in_a_newer_record_are_neither_news_nor_corrections(name):
    formation = fm.load(name).formation(name)
    day = min(formation.ends, formation.begins + 12 * WEEK)
    cut = formation.begins + (day - formation.begins) // 2
    later = [entry for entry in formation.entries if cut < entry.day <= entry.fully_known <= day]
    events = [as_written(entry.event, entry.day, has_tally=False) for entry in later]
    before = with_own(release(formation, cut), events, cut)
    counted = {later[event.position].key for event in before.merged if event.status.counts}

    known = stored(before, cut, day, None)
    changes = find_changes(with_own(release(formation, day), events, cut), day, day + WEEK, known)
    assert [event.text for event in changes.new if event.entry.key in counted] == []
    assert changes.corrections == []


def test_other_figures_are_one_correction_and_no_news():
    formation = fm.load("Sweden").formation("sweden-2018")
    day = date(2019, 1, 21)
    library = release(formation, date(2019, 1, 14))
    moves = [
        {"date": "2019-01-15", "seats": {"m": f"-{seats}", "sd": str(seats)}} for seats in (2, 3)
    ]
    known = stored(with_own(library, moves[:1], library.ends), day - WEEK, day, None)
    changes = find_changes(with_own(library, moves[1:], library.ends), day, day + WEEK, known)
    ((before, now),) = changes.corrections
    assert (changes.new, before.facts["seats"]["sd"], now.entry.what.moves["sd"]) == ([], 2, 3)


def test_a_doubt_names_its_date_and_is_only_about_what_is_printed():
    day = date(2025, 5, 6)
    titles = {"2025-06-01": "the near congress", "2026-03-01": "the far congress"}
    dates = [
        {"date": str(day), "scheduled": {"what": "other", "due": due, "title": title}}
        for due, title in titles.items()
    ]
    polity = with_own(release(fm.load("Germany").formation("germany-2025"), day), dates, day)
    doubts = country_part(polity, day - WEEK, day, None).doubts
    assert ("the date of the near congress" in doubts, "far congress" in doubts) == (True, False)
