"""What an answer must tell, or must not deny: deadlines, crises, falls and results."""

import re
from datetime import timedelta

import formateur as fm
from formateur.analysis.findings.time_limits import is_worth_telling
from formateur.constitution.consequences import is_formality
from formateur.history.succession import elections_of
from formateur.history.waits import library_waits
from formateur.record.derived.bargaining import failed_candidates
from formateur.record.derived.party_sizes import (
    UNLISTED,
    electoral_alliances,
    has_every_majority,
    joint_groups,
)
from formateur.record.events import Act, GovernmentChange, TenureChange
from formateur.record.model.event import Entry
from formateur.record.model.fates import INVESTITURE_DAYS, Fate, Gravity
from formateur.report.document.sections import SeatCount, Sentence, walk
from formateur.report.lead.outlook import Outlook
from formateur.report.world.country_row import state_of
from sweep.answers import Answers
from sweep.invariants.registry import invariant

DEADLINE_KEYS = ("next-deadline", "next-overdue", "next-mandate", "next-undated", "next-late")
BRACKETS = re.compile(r" \((?:[^()]|\([^()]*\))*\)")  # each pair, with an article's own inside
DAY_OR_SANCTION = re.compile(
    r"\d+ [A-Z][a-z]+|new election|may dissolve|no penalty|without penalty|next step"
)
NOMINATION_DUE = re.compile(r"(time limit|deadline) for (nominating|naming) a prime minister is")
UNHARMED = re.compile(
    r"leads a m(aj|in)ority|(has|lacks) a majority|would (lose|keep) its|survives"
)


def sentences(report: fm.Report) -> list[Sentence]:
    return [part for part in walk(report.sections) if isinstance(part, Sentence)]


def deadlines_in(report: fm.Report) -> list[list[str]]:
    """Return the day and the consequence of each deadline that a report tells."""
    told = [item.text for item in sentences(report) if item.key in DEADLINE_KEYS]
    without_articles = [BRACKETS.sub("", text) for text in told]
    return [DAY_OR_SANCTION.findall(text) for text in without_articles]


@invariant()
def brief_and_why_tell_the_same_deadlines(answers: Answers) -> None:
    in_brief, in_why = deadlines_in(answers.brief), deadlines_in(answers.why)
    procedure, limits = answers.situation.procedure, fm.assess(answers.situation).time_limits
    left_to_why = [limit for limit in limits if not is_worth_telling(limit, procedure)]
    assert len(in_why) - len(in_brief) == len(left_to_why), (in_brief, in_why)
    assert all(deadline in in_why for deadline in in_brief), (in_brief, in_why)
    for deadline in in_why:  # what the brief leaves out has no penalty, or not even a day
        assert deadline in in_brief or not deadline or "penalty" in deadline[-1], deadline


@invariant()
def no_deadline_is_denied_unread(answers: Answers) -> None:
    situation = answers.situation
    if "law-no-deadline" in [sentence.key for sentence in sentences(answers.why)]:
        assert situation.procedure.is_complete_on(situation.day)
        assert deadlines_in(answers.why) == [] or situation.late_events, deadlines_in(answers.why)


@invariant()
def no_time_runs_for_a_nomination_that_was_made(answers: Answers) -> None:
    """Where steps are not followed, a mandate is all that the record has of the nomination."""
    situation = answers.situation
    if situation.period.is_day_by_day or not situation.formateur:
        return
    for sentence in sentences(answers.brief) + sentences(answers.why):
        assert not NOMINATION_DUE.search(sentence.text), sentence.text


@invariant()
def the_deal_of_a_majority_against_the_formateur_is_told_once(answers: Answers) -> None:
    situation, deal = answers.situation, answers.situation.incoming
    if not (situation.awaits_government and deal.agreed and deal.under):
        return
    if situation.formateur in (None, deal.under) or situation.state.dissolution:
        return
    is_partner = situation.party_of(situation.formateur) in deal.parties + deal.support
    if is_partner or deal.under in failed_candidates(situation):
        return
    chamber = situation.composition()
    seats = situation.seats_by_party(chamber, deal.parties + deal.support).total()
    if seats < chamber.majority:
        return
    lead = [sentence.text for sentence in answers.brief.lead]
    with_seats = [text for text in lead if re.search(rf"\b{seats} of ", text)]
    assert len(with_seats) == 1, lead


@invariant()
def why_opens_with_a_crisis_whenever_the_brief_does(answers: Answers) -> None:
    if crisis := Outlook(answers.situation).opening_crisis:
        told = {(entry.day, entry.event.kind) for item in crisis for entry in item.entries}
        opening = answers.why.lead[0]
        assert told & {(item.date, item.kind) for item in opening.evidence}, opening.text


def falls_in_force(answers: Answers) -> list[Entry]:
    """Return the events of the history by which the head has fallen, with no turn since."""
    head, falls = None, []
    for entry in answers.situation.polity.history:
        event = entry.what
        if entry.day > answers.day:
            break
        if isinstance(event, GovernmentChange | TenureChange):
            # A fall is news on its day, whatever follows it.
            falls = [fall for fall in falls if fall.day == answers.day]
        if isinstance(event, GovernmentChange):
            head = event.head
        if event.fate and event.fate.gravity >= Gravity.FALLEN and event.who == head:
            falls.append(entry)
    return falls


@invariant()
def a_fall_is_told_on_its_day(answers: Answers) -> None:
    for fall in falls_in_force(answers):
        if fall.day == answers.day:
            told = [entry.event for entry in Outlook(answers.situation).told_events]
            assert fall.event in told, answers.brief.headline


@invariant()
def no_cabinet_reads_as_unharmed_after_its_end(answers: Answers) -> None:
    history, falls = answers.situation.polity.history, falls_in_force(answers)
    if not falls or answers.situation.period.is_day_by_day:
        return
    for later in history[history.index(falls[-1]) + 1 :]:
        if later.day == answers.day and isinstance(later.what, GovernmentChange | TenureChange):
            return
    answer, lead = answers.brief.answer, answers.brief.lead
    text = " ".join(map(str, lead))
    # A defeat on a bill, or one that the law lets a government outlast, is no fall yet.
    fall = falls[-1].what
    may_stay = fall.fate is Fate.LOST_VOTE and (fall.matter or fall.motion == "confidence")
    assert may_stay or (answer.is_acting, answer.cabinet_type) == (True, None), text
    assert "government-tenure" not in [sentence.key for sentence in lead], text
    assert answer.phase != "government" or not UNHARMED.search(text), text


@invariant()
def no_answer_has_seats_before_they_were_reported(answers: Answers) -> None:
    situation = answers.situation
    for entry, election in elections_of(situation.polity):
        if entry.fully_known == entry.day or not election.seats:
            continue
        if answers.day == entry.fully_known:
            assert situation.composition().parties
        if answers.day != entry.fully_known - timedelta(days=1):
            continue
        assert situation.composition().parties == {}
        for report in (answers.brief, answers.why):
            assert any(item.key.endswith("-counting") for item in report.lead), report.headline
        assert "counting is not finished" in refusal_of_coalitions(answers)


def refusal_of_coalitions(answers: Answers) -> str:
    try:
        _ = answers.coalitions
    except fm.FormateurError as error:
        return str(error)
    return ""


@invariant()
def an_alliances_majority_is_told_throughout_the_wait(answers: Answers) -> None:
    situation = answers.situation
    if situation.formation or situation.state.government_since or situation.state.dissolution:
        return
    if not any(has_every_majority(situation, item) for item in electoral_alliances(situation)):
        return
    for wait in library_waits(situation.polity.id):
        if wait.is_hung and wait.election < answers.day < wait.end_day:
            keys = [sentence.key for sentence in answers.brief.sentences]
            assert "talks-alliance-won" in keys, answers.brief.headline


@invariant()
def no_party_is_first_without_a_word_on_more_independents(answers: Answers) -> None:
    situation = answers.situation
    seats = situation.composition().parties
    parties = [seats[key] for key in seats if not situation.parties[key].independents]
    if seats.get("independents", 0) > max(parties, default=0):
        text = " ".join(answers.brief.render().split())
        if "argest party" in text or "came first" in text or "led the parties" in text:
            assert "of no party" in text.lower(), text


@invariant()
def no_other_party_is_larger_than_the_largest(answers: Answers) -> None:
    """A joint group, such as the CDU/CSU, is one party in both rows of the bar."""
    for bar in answers.brief.find(SeatCount):
        rows = {row.key: row for row in bar.rows}
        if "largest" in rows and "other_parties" in rows:
            for other in rows["other_parties"].parties:
                is_party = other.id in (
                    *joint_groups(answers.situation),
                    *answers.situation.parties,
                )
                is_rest = other.id in (UNLISTED, "single_seats")
                assert other.seats <= rows["largest"].seats or is_rest or not is_party, other.name


@invariant()
def a_caretaker_after_a_fall_is_waiting(answers: Answers) -> None:
    """Status, phase and the state in ``list`` agree, however the fall was written."""
    answer, situation = answers.brief.answer, answers.situation
    if answer.is_acting and answer.fate != Fate.SUSPENDED:
        assert answer.status != "in office", answer.status
        assert answer.phase != "government", answer.phase
        assert state_of(situation) in ("forming", "election"), state_of(situation)


@invariant()
def a_fall_without_talks_has_no_candidate(answers: Answers) -> None:
    if fm.assess(answers.situation).is_about_fall:
        for report in (answers.brief, answers.why):
            assert report.answer.candidate is None, report.headline


@invariant()
def every_vote_is_listed_once(answers: Answers) -> None:
    situation = answers.situation
    listed = [vote.entry.key for vote in situation.votes]
    days = [vote.day for vote in situation.votes]
    assert len({*listed}) == len(listed)
    for entry in situation.entries:
        kind, investiture = entry.event.kind, getattr(entry.what, "vote", None)
        if kind == "ballot":
            assert entry.key in listed, entry.day
        elif kind == "confidence_vote" and entry.what.outcome:
            assert entry.day in days, entry.day
        elif investiture and (investiture.date or entry.day) <= situation.day:
            assert (investiture.date or entry.day) in days, entry.day


@invariant()
def a_cabinet_is_formed_only_as_a_government_begins(answers: Answers) -> None:
    situation = answers.situation
    for sentence in sentences(answers.brief):
        if sentence.key == "government-last-count" and " formed a " in sentence.text:
            starts = filter(None, (situation.government.since, situation.state.government_since))
            assert (situation.cabinet.since - max(starts)).days <= INVESTITURE_DAYS, sentence.text


def turns_of(situation: fm.Situation) -> list[Entry]:
    """Return a day's won ballots that are no formality, and its mandates that have ended."""
    procedure, turns = situation.procedure, []
    for ballot in situation.ballots_today:
        is_step = ballot.step in procedure.steps and not is_formality(procedure, ballot.step)
        if is_step and ballot.recorded == "passed":
            turns.append(ballot.entry)
    for entry in situation.valid_entries:
        act = entry.what
        if entry.day == situation.day and isinstance(act, Act) and act.outcome != "skipped":
            turns += [entry] if act.ends_mandate(procedure) else []
    return turns


@invariant()
def the_lead_tells_yesterdays_turn(answers: Answers) -> None:
    """That is a won ballot, or the government that came of it; or the end of a mandate."""
    situation, yesterday = answers.situation, answers.day - timedelta(days=1)
    if situation.requested_day or yesterday < situation.polity.begins:
        return
    has_own_turn = situation.ballots_today or turns_of(situation)
    if has_own_turn or answers.day == situation.state.election_day:
        return
    if not turns_of(situation.polity.on(yesterday)):
        return
    dated = f"{yesterday.day} {yesterday:%B}"
    for sentence in answers.brief.lead:
        kinds = {item.kind for item in sentence.evidence if item.date == yesterday}
        if kinds & {"ballot", "act", "government"} and dated in sentence.text:
            return
    assert answers.brief.lead[0].key == "news-government", answers.brief.headline  # of today
