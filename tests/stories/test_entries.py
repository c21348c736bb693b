"""What single entries are stored as, what they end, and what their preview asks. All are invented."""

import shutil
from datetime import date, timedelta
from pathlib import Path

import pytest
from desk import FIRST, SOURCE, Begin, latest
from story import lead_of

import formateur as fm
from formateur.cli import run
from formateur.editing.typed_events import (
    ElectionResult,
    NothingElse,
    RecordEvent,
    SignedDeal,
    VoteResult,
)
from formateur.editing.undo import delete_events, user_events
from formateur.editing.writing import FileDraft
from formateur.errors import SentenceError
from formateur.report.parts.next_steps import next_steps_section
from formateur.syntax.vocabulary import DRAFT_WORDS, INTERIM_WORDS
from formateur.web.server.forms.event_forms import EventForm
from helpers.samples import sampled

LATER = date(2026, 12, 20)
RESIGNS = "The prime minister resigns"
ASKED = (RESIGNS, "The president asks Ann Sample of Isamaa to form a government")
DEAL = "Isamaa, the Reform Party and the Social Democrats sign a coalition agreement"
TALKS = "Isamaa and the Reform Party begin coalition talks"
QUARREL = "Isamaa and the Centre Party disagree over schools"
VETO = "isamaa-never-with-reform"  # the library's, of March 2025


# --- stored as what it says


@pytest.mark.costly
def test_no_word_for_an_interim_head_is_dropped(begin: Begin) -> None:
    desk = begin("estonia", RESIGNS)
    wordings = [
        "Ann Sample becomes {} prime minister",
        "Ann Sample is appointed {} prime minister by the president",
        "Ann Sample becomes prime minister on a {} basis",
        "A {} government under Ann Sample is sworn in",
        "Ann Sample is elected {} prime minister",
        "Ann Sample is asked to form a {} government",
    ]
    for wording in wordings:
        for word, status in INTERIM_WORDS.items():
            try:
                proposal = desk.propose(LATER, wording.format(word))
            except SentenceError as question:
                proposal = desk.propose(LATER, question.choices[0])
            assert proposal.situation_after.cabinet.status == status, wording.format(word)


def test_somebodys_old_title_makes_no_interim_head(begin: Begin) -> None:
    sentence = "Caretaker prime minister Michal is sworn in as prime minister"
    assert not latest(begin("estonia", RESIGNS, sentence)).government.acting


@pytest.mark.costly
def test_a_draft_is_no_signed_deal(begin: Begin) -> None:
    desk = begin("estonia", RESIGNS)
    drafts = [f"a {word} coalition deal" for word in sorted(DRAFT_WORDS)]
    for draft in [*drafts, "a coalition deal in principle"]:
        after = desk.propose(LATER, f"Isamaa and the Reform Party reach {draft}").situation_after
        assert (after.entries[-1].event.kind, VETO in after.commitments) == ("talks", True)


def test_no_recognised_event_becomes_a_note(begin: Begin) -> None:
    desk = begin("pakistan", RESIGNS)
    for sentence in (
        "Ann Sample is asked to sound out the parties",
        "The PPP is asked to form a government",
        "Ann Sample is appointed finance minister",
    ):
        after = desk.propose(LATER, sentence).situation_after
        assert not after.entries[-1].is_note
        assert "20 December" in fm.brief(after).headline


@pytest.mark.costly
def test_where_being_asked_may_be_the_appointment_both_meanings_are_named(
    begin: Begin, capsys: pytest.CaptureFixture[str]
) -> None:
    desk, sentence = begin("india", RESIGNS), "Ann Sample of Congress is asked to form a government"
    text = FileDraft.open("india").text
    assert run(["add", "India", sentence, "--date", str(LATER), "--source", SOURCE, "--yes"])
    assert FileDraft.open("india").text == text
    with pytest.raises(SentenceError) as question:
        desk.propose(LATER, sentence)
    printed = " ".join(capsys.readouterr().err.split())
    assert all(choice in printed for choice in question.value.choices)
    asked, appointed = (
        desk.propose(LATER, item).situation_after for item in question.value.choices
    )
    assert asked.formateur == appointed.government.head != asked.government.head
    assert asked.period.people[asked.formateur].party


@pytest.mark.parametrize("before", [(), ASKED])
@pytest.mark.costly
def test_every_suggested_sentence_is_accepted(begin: Begin, before: tuple[str, ...]) -> None:
    desk, suggestions = begin("estonia", *before), set()
    sentences = [
        DEAL,
        TALKS,
        "Bo Quill of EKRE is sworn in as prime minister",
        "EKRE leaves the cabinet",
    ]
    for words in map(str.split, sentences):
        for place in range(1, len(words), 2):
            try:
                desk.propose(LATER, " ".join([*words[:place], "blorps", *words[place:]]))
            except fm.FormateurError as error:
                suggestions.update(getattr(error, "choices", ()))
    assert len(suggestions) > 2
    for suggestion in suggestions:
        desk.propose(LATER, suggestion)


def test_a_returning_party_may_be_given_its_politics(begin: Begin) -> None:
    results = {"Isamaa": 50, "Reform Party": 43, "Parempoolsed": 8}
    election = ElectionResult(kind="election", results=results, new_lists={"Parempoolsed": "7.5"})
    hints = begin("estonia").propose(LATER, election).hints
    assert any("The record knows Parempoolsed" in hint for hint in hints)


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"parties": ["Isamaa"]}, "needs two parties"),
        ({"parties": ["Isamaa", "EKRE"], "support": ["EKRE"]}, "named twice"),
    ],
)
def test_an_impossible_deal_is_refused(begin: Begin, fields: dict, message: str) -> None:
    with pytest.raises(fm.FormateurError, match=message):
        begin("estonia").propose(LATER, SignedDeal(kind="deal", **fields))


def test_a_stand_in_begins_no_formation_and_the_head_comes_back(begin: Begin) -> None:
    desk = begin("slovakia", "Ann Sample becomes acting prime minister")
    before = latest(desk).on(FIRST - timedelta(days=1)).government
    assert not fm.assess(latest(desk)).is_forming
    after = desk.propose(LATER, "Fico returns to work as prime minister").situation_after
    assert (after.government.since, after.cabinet.parties) == (before.since, before.cabinet.parties)
    assert "resumed" in fm.brief(after).headline
    assert "vote of confidence" not in lead_of(fm.brief(after))


@pytest.mark.parametrize("place", ["poland", "slovakia"])
@pytest.mark.costly
def test_an_oath_is_not_the_vote_that_must_follow_it(begin: Begin, place: str) -> None:
    desk = begin(place, RESIGNS, "Ann Sample is sworn in as prime minister")
    won = desk.propose(LATER, "The government wins a vote of confidence").situation_after
    for answer in (fm.brief, fm.why, fm.forecast):
        assert "that vote is not yet on record" in answer(latest(desk)).render("md")
        assert "that vote is not yet on record" not in answer(won).render("md")


def test_talks_with_both_sides_on_one_day_are_both_told(begin: Begin) -> None:
    desk = begin("estonia", RESIGNS)
    for partner in ("the Reform Party", "EKRE"):
        desk.propose(LATER, f"Isamaa and {partner} begin coalition talks").write()
    for answer in (fm.brief, fm.why):
        assert lead_of(answer(latest(desk))).count("of 101 seats") == 2


@pytest.mark.costly
def test_support_for_which_government_is_asked(begin: Begin) -> None:
    desk = begin("estonia", RESIGNS, "Isamaa nominates Ann Sample as prime minister")
    with pytest.raises(SentenceError) as question:
        desk.propose(LATER, "EKRE supports the government from outside")
    readings = [desk.propose(LATER, text).situation_after for text in question.value.choices]
    assert ["ekre" in after.cabinet.support for after in readings] == [False, True]


# --- what a later event ends


@pytest.mark.costly
def test_a_deal_breaks_a_pledge_that_can_still_be_dropped(begin: Begin) -> None:
    desk = begin("estonia", *ASKED, DEAL)
    brief = fm.brief(latest(desk))
    assert (brief.answer.promised, brief.answer.verdict) == (64, "will")
    assert "breaks a pledge of March 2025" in lead_of(brief)
    desk.propose(LATER, "Isamaa drops its pledge not to govern with the Reform Party").write()
    assert "Isamaa withdrew its pledge" in fm.brief(latest(desk)).render("md")


@pytest.mark.costly
def test_partners_with_rival_candidates_are_not_too_few(begin: Begin) -> None:
    rivals = ["Isamaa backs Ann Sample of Isamaa", "The Reform Party backs Michal"]
    desk = begin("estonia", RESIGNS, *rivals, DEAL)
    assert fm.brief(latest(desk)).answer.verdict != "cannot"
    after = desk.propose(LATER, "The president asks Sample to form a government").situation_after
    assert fm.brief(after).answer.promised == 64


@pytest.mark.costly
def test_a_majoritys_deal_outlasts_the_oath_of_its_rival(begin: Begin) -> None:
    desk = begin("estonia", RESIGNS, DEAL, "Bo Quill of EKRE is sworn in as prime minister")
    assert latest(desk).cabinet.parties == ()
    assert "64 of 101" in lead_of(fm.why(latest(desk)))


def test_a_returned_mandate_ends_its_deadline_and_uses_an_attempt(begin: Begin) -> None:
    situation = latest(begin("estonia", *ASKED, "Sample returns the mandate"))
    running = [item for item in situation.deadlines if item.is_running_on(situation.day)]
    # Art. 89(4) gives the president seven days for another candidate.
    assert [(item.id, item.due) for item in running] == [("nomination.within", date(2026, 12, 10))]
    assert "One more mandate" in fm.why(situation).render("md")


def test_a_deadline_that_spans_attempts_runs_on(begin: Begin) -> None:
    attempts = ["The president asks Ann Sample to form a government", "Sample returns the mandate"]
    desk = begin("montenegro", RESIGNS, *attempts)
    second = desk.propose(LATER, "The president asks Bo Quill to form a government")
    for situation in (second.situation_before, second.situation_after):
        assert [deadline.due for deadline in situation.deadlines] == [date(2027, 3, 2)]


def test_a_dissolution_in_place_of_an_appointment_leaves_the_caretaker(begin: Begin) -> None:
    situation = latest(begin("france", RESIGNS, "Parliament is dissolved"))
    assert situation.government.head == situation.on(FIRST).government.head


# --- what the preview asks


@pytest.mark.costly
def test_a_tick_ends_only_the_part_in_doubt_and_is_undone_with_its_entry(begin: Begin) -> None:
    desk = begin("estonia", RESIGNS, "EKRE will not govern with Isamaa or the Centre Party")
    talks = "EKRE and Isamaa begin coalition talks"
    (doubt,) = desk.propose(LATER, talks).in_doubt
    desk.propose(LATER, talks, ends=[doubt.id]).write()
    assert latest(desk).commitments[doubt.id].commitment.targets == ("kesk",)
    assert "no longer" not in fm.brief(latest(desk)).render("md")  # nobody has reported that
    draft = FileDraft.open("estonia")
    delete_events(draft, user_events(draft)[-1].indices)
    assert latest(desk).commitments[doubt.id].commitment.targets == ("isamaa", "kesk")
    with pytest.raises(fm.FormateurError, match=doubt.id):
        desk.propose(LATER, talks, ends=[VETO])


@pytest.mark.parametrize(
    ("options", "answers", "kept"),
    [
        (["--yes"], [], {VETO, "schools"}),
        (["--yes", "--ends", "schools"], [], {VETO}),
        ([], [True, False, True], {"schools"}),
    ],
)
@pytest.mark.costly
def test_the_command_asks_about_each_doubt_or_lists_it(
    begin: Begin,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
    options: list[str],
    answers: list[bool],
    kept: set[str],
) -> None:
    desk, replies = begin("estonia", RESIGNS, QUARREL), iter(answers)
    for module in ("add_command", "options"):
        monkeypatch.setattr(f"formateur.cli.{module}.is_interactive", lambda: True)
    monkeypatch.setattr("typer.confirm", lambda *_, **__: next(replies))
    assert not run(["add", "Estonia", TALKS, "--date", str(LATER), "--source", SOURCE, *options])
    situation, printed = latest(desk), capsys.readouterr().err
    standing = {*situation.commitments, *(s.entry.id for s in situation.disputes if not s.until)}
    for name in (VETO, "schools"):
        assert (name in standing) == (f"--ends {name}" in printed) == (name in kept)


@pytest.mark.parametrize("place", ["denmark", "estonia"])
def test_a_file_of_version_2_0_keeps_every_event(begin: Begin, place: str) -> None:
    written = Path(__file__).parents[1] / "compatibility" / "written-by-2.0"
    shutil.copytree(written, begin(place).home.name, dirs_exist_ok=True)
    merged = fm.load(place).merged
    assert len(merged) > 5
    assert [event for event in merged if not event.status.counts] == []


@pytest.mark.parametrize("verb", ["hands back", "gives back", "gives up"])
@pytest.mark.costly
def test_a_returned_mandate_is_no_appointment(begin: Begin, verb: str) -> None:
    asked = "Ann Sample is asked to try to form a government"
    desk = begin("malta", RESIGNS, asked, f"Sample {verb} the mandate")
    assert latest(desk).formateur is None


# --- deadlines


def law_of(situation: fm.Situation) -> str:
    return " ".join(item.text for item in next_steps_section(situation).sentences)


def test_a_court_moves_the_limit_for_giving_a_mandate(begin: Begin) -> None:
    moved = {"deadline": {"step": "nomination", "due": "2027-01-10", "by": "the Supreme Court"}}
    event = RecordEvent(kind="event", event=moved)
    desk = begin("estonia", *ASKED, "Sample returns the mandate")
    after = desk.propose(FIRST + timedelta(3), event).situation_after
    assert [item.due for item in after.deadlines if not item.stopped] == [date(2027, 1, 10)]


def test_a_resignation_starts_the_presidents_14_days(begin: Begin) -> None:
    situation = latest(begin("estonia", RESIGNS))
    assert "15 December" in lead_of(fm.brief(situation))
    assert "15 December" in law_of(situation)


@pytest.mark.costly
@pytest.mark.parametrize("is_complete", [False, True])
def test_a_vote_after_the_mandate_has_lapsed_counts_and_is_late(
    begin: Begin, is_complete: bool
) -> None:
    desk = begin("estonia", *ASKED)
    if is_complete:
        lapsed = NothingElse(kind="complete", did_not_happen=["mandate"])
        desk.propose(LATER - timedelta(1), lapsed).write()
    desk.propose(LATER, "Sample is elected prime minister by 52 votes to 45").write()
    situation = latest(desk)
    assert not situation.gap.has_skipped_steps
    assert "16 December, was missed by four days" in lead_of(fm.brief(situation))


@pytest.mark.costly
def test_a_period_gets_its_day_once_its_start_is_entered(begin: Begin) -> None:
    desk = begin("poland", "Election: PiS 200, KO 200, PSL 60")
    assert "31 December" in law_of(latest(desk))  # for the first sitting
    sentence = desk.propose(FIRST + timedelta(9), "Parliament holds its first sitting")
    form = EventForm("milestone", latest(desk), {"milestone": ["first_sitting"]})
    assert form.event().interpret(latest(desk)).events == ({"milestone": "first_sitting"},)
    sentence.write()
    assert "24 December" in law_of(latest(desk))


@pytest.mark.costly
def test_a_lost_first_vote_opens_the_next_attempt(begin: Begin) -> None:
    desk = begin("poland", RESIGNS, "Ann Sample is sworn in as prime minister")
    assert "asking for a vote of confidence is 16 December" in law_of(latest(desk))
    desk.propose(FIRST + timedelta(4), "The government loses a vote of confidence").write()
    assert "the Sejm's own choice of a government is 19 December" in law_of(latest(desk))


@pytest.mark.parametrize("place", sampled(["romania", "slovakia", "moldova"], quick=["slovakia"]))
def test_a_deadline_whose_start_was_not_entered_is_not_denied(begin: Begin, place: str) -> None:
    desk = begin(place, RESIGNS, "Parliament rejects Ann Sample as prime minister")
    assert "the president may dissolve parliament" in law_of(latest(desk))


@pytest.mark.parametrize(
    "place", sampled(["fiji", "germany", "poland", "slovenia"], quick=["fiji"])
)
def test_a_constructive_motion_does_not_bring_down_its_winner(begin: Begin, place: str) -> None:
    before = fm.load(place).on()
    after = latest(begin(place, "Parliament replaces the government with Ann Sample"))
    assert f"brought down {before.name(before.government.head)}" in fm.brief(after).headline


# --- after a lost vote

CENSURE = "The government loses a vote of no confidence"
DEFEAT = "The government loses a vote of confidence"


@pytest.mark.parametrize(
    "place", sampled(["belgium", "germany", "ireland", "japan", "kosovo"], quick=["germany"])
)
def test_a_defeat_that_leaves_the_cabinet_in_office_is_told_once(begin: Begin, place: str) -> None:
    assert lead_of(fm.brief(latest(begin(place, DEFEAT)))).count("lost a confidence vote") == 1


@pytest.mark.parametrize(
    "place",
    sampled(["belgium", "kosovo", "lithuania", "luxembourg", "pakistan"], quick=["belgium"]),
)
def test_a_censure_opens_the_power_to_dissolve(begin: Begin, place: str) -> None:
    assert "may dissolve parliament" in law_of(latest(begin(place, CENSURE)))


@pytest.mark.parametrize("event", sampled([DEFEAT, CENSURE, RESIGNS], quick=[CENSURE]))
def test_only_the_vote_that_the_law_names_opens_that_power(begin: Begin, event: str) -> None:
    after = latest(begin("croatia", event))
    assert ("may dissolve parliament" in law_of(after)) == (event == DEFEAT)


@pytest.mark.parametrize("place", sampled(["iraq", "poland", "thailand"], quick=["poland"]))
def test_the_form_offers_the_first_sitting_as_step_or_milestone(place: str) -> None:
    situation = fm.load(place).on()
    (field,) = EventForm("milestone", situation).fields()
    assert "first sitting" in field.choices["first_sitting"]
    with pytest.raises(fm.FormateurError, match="first_sitting"):
        EventForm("milestone", situation, {"milestone": ["frist_sitting"]}).event().interpret(
            situation
        )


# --- what an entry leaves unsaid


def test_a_vote_without_a_name_is_on_the_nominee(begin: Begin) -> None:
    vote = VoteResult(kind="vote", outcome="failed", in_favour=45, against=56)
    desk = begin("estonia", *ASKED)
    desk.propose(FIRST + timedelta(5), vote).write()
    assert latest(desk).ballots[-1].candidate == "ann_sample"


def test_a_new_leader_belongs_to_the_party(begin: Begin) -> None:
    desk = begin("japan", "Taro Reiji becomes leader of the LDP")
    assert latest(desk).party_of("taro_reiji") == "ldp"


def test_with_gives_the_votes_for_a_motion_and_by_may_give_a_margin(begin: Begin) -> None:
    desk, lost = begin("romania"), "The government loses a vote of no confidence"
    with pytest.raises(SentenceError, match="margin"):
        desk.propose(LATER, f"{lost} by 281 votes")
    desk.propose(LATER, f"{lost} with 281 votes").write()
    assert latest(desk).ballots[-1].tally.in_favour.used == 281


def test_two_names_of_one_party_are_named(begin: Begin) -> None:
    with pytest.raises(fm.FormateurError, match="PSC"):
        begin("spain", "Election: PP 150, PSOE 89, PSC 19, Vox 92")


def test_a_majority_wins_at_the_first_ballot(begin: Begin) -> None:
    election = "Election: PP 140, PSOE 155, Vox 55"
    asked = "The king asks Feijóo to form a government"
    desk = begin("spain", election, asked, "PP and Vox sign a coalition agreement")
    assert "later ballot" not in fm.coalitions(latest(desk)).render()


def test_a_candidate_stands_at_the_chambers_own_choice_once_that_is_due(begin: Begin) -> None:
    asked = "Ann Sample of PiS is asked to form a government"
    lost = "Parliament rejects Ann Sample as prime minister"
    desk = begin("poland", RESIGNS, asked, lost, "Bo Example of PSL stands for prime minister")
    assert "bo_example" in latest(desk).candidates["sejm_vote"]


@pytest.mark.costly
@pytest.mark.parametrize("place", ["slovakia", "estonia", "czechia"])
def test_a_polling_day_that_is_set_is_told_while_a_government_is_awaited(
    begin: Begin, place: str
) -> None:
    desk = begin(place, "The government resigns")
    polling = RecordEvent(
        kind="event", event={"scheduled": {"what": "election", "due": "2027-09-04"}}
    )
    desk.propose(FIRST + timedelta(3), polling).write()
    assert not latest(desk).state.dissolution
    assert "4 September" in lead_of(fm.brief(latest(desk)))
    mandate = {"act": {"role": "formateur", "whom": "Ann Sample"}}
    desk.propose(FIRST + timedelta(20), RecordEvent(kind="event", event=mandate)).write()
    assert "4 September" in lead_of(fm.brief(latest(desk)))


def test_a_whole_bloc_can_be_ticked_for_a_cabinet() -> None:
    situation = fm.load("Iraq").on("2022-10-01")
    fields = {field.name: field for field in EventForm("government", situation).fields()}
    assert {*situation.blocs} <= {*fields["e-cabinet"].choices}
    assert {*situation.blocs}.isdisjoint(fields["e-party"].choices)
    event = EventForm("government", situation, {"head": ["Ann Sample"], "cabinet": ["framework"]})
    assert event.event().interpret(situation).events[0]["government"]["cabinet"] == ["framework"]
