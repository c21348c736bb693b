"""One matching of names, and the question on a total that does not fit. All news is invented."""

import io
import sys
from datetime import date
from pathlib import Path

import pytest

import formateur as fm
from formateur.cli import run
from formateur.editing.add import Proposal, propose_event
from formateur.editing.elections import SeatTotalError
from formateur.editing.form_values import as_form
from formateur.editing.match_list import MatchList
from formateur.editing.party_matching import PartyMatcher
from formateur.editing.typed_events import ElectionResult, TypedEvent
from formateur.errors import FormateurError
from formateur.mcp.inputs import SourcedEvent
from formateur.mcp.keeper import Keeper
from formateur.record.catalog.library import user_record
from formateur.record.events import Election
from formateur.report.answers.scenario_report import describe_effect
from formateur.report.parts.election_result import election_result
from formateur.storage.party_aliases import save_aliases

pytestmark = pytest.mark.past_record
URL, DAY = "https://example.org/report", date(2025, 12, 14)
UNFINISHED = "Election: Labor 70, Liberal 40, Nationals 10"


@pytest.fixture(autouse=True)
def _home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


def propose(place: str, event: str | TypedEvent, day: date = DAY) -> Proposal:
    return propose_event(place, day, event, {"url": URL}, today=date.max)


def election_in(proposal: Proposal) -> Election:
    return Election.model_validate(proposal.draft.written[0]["election"])


def add(sentence: str, *options: str) -> int:
    return run(["add", "Australia", sentence, "--date", str(DAY), "--source", URL, *options])


def test_sentence_and_form_agree_on_an_exact_name_and_on_a_remembered_one() -> None:
    save_aliases("india", {"Lotus Party": "bjp"})
    results = {"Lotus Party": 300, "Congress": 235, "Nationalist Congress Party": 8}
    sentence = "Election: " + ", ".join(f"{name} {seats}" for name, seats in results.items())
    for event in (sentence, ElectionResult(kind="election", results=results)):
        proposal = propose("india", event)
        assert election_in(proposal).seats == {"bjp": 300, "inc": 235, "ncp": 8}
        assert "Sharadchandra Pawar" in proposal.objections[0]


@pytest.mark.parametrize(
    "name", ["Undeclared", "not yet called", "Uncalled", "to be declared", "In doubt", "TBD"]
)
def test_seats_that_are_not_called_are_never_a_party(name: str) -> None:
    typed = ElectionResult(kind="election", results={"Labor": 70, "Liberal": 50, name: 30})
    for event in (f"{UNFINISHED}, {name} 30", typed):
        election = election_in(propose("australia", event))
        assert (election.members, election.not_called, sum(election.seats.values())) == (
            150,
            30,
            120,
        )
    with pytest.raises(FormateurError):
        fm.assume(fm.load("Australia").on(DAY), f"{UNFINISHED}, {name} 30")


@pytest.mark.parametrize(
    ("rest", "expected"),
    [("not-called", (150, 30, 0)), ("vacant", (150, 0, 30)), ("new-size", (120, 0, 0))],
)
def test_missing_seats_need_an_answer_and_not_insisting(
    rest: str, expected: tuple[int, int, int], capsys: pytest.CaptureFixture[str]
) -> None:
    assert add(UNFINISHED, "--yes", "--anyway") == 2
    assert "other 30 not yet called, or vacant, or is 120 its new size?" in capsys.readouterr().err
    assert not user_record("australia").exists()
    assert add(UNFINISHED, "--yes", "--rest", rest) == 0
    election = fm.load("Australia").added[-1].what
    assert (election.members, election.not_called, election.vacant) == expected


def test_a_terminal_asks_for_the_missing_seats(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "stdin", io.StringIO("1\ny\n"))
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
    assert add(UNFINISHED) == 0
    assert fm.load("Australia").added[-1].what.not_called == 30


def test_an_assistant_is_told_to_ask_for_the_missing_seats() -> None:
    event = {"kind": "election", "results": {"Labor": 70, "Liberal": 50}}
    keeper = Keeper(allow_write=False)
    with pytest.raises(
        FormateurError, match=r'Ask the user.*"rest": not_called, vacant or new_size'
    ):
        keeper.preview_events("Australia", [SourcedEvent(day=DAY, event=event, source=URL)])
    answered = SourcedEvent(day=DAY, event=event | {"rest": "not_called"}, source=URL)
    assert keeper.preview_events("Australia", [answered]).objections == []


@pytest.mark.parametrize(
    ("place", "results"), [("belgium", {"N-VA": 30, "MR": 20}), ("romania", {"PSD": 90, "AUR": 80})]
)
def test_seats_may_be_missing_where_the_rules_count_by_groups(
    place: str, results: dict[str, int]
) -> None:
    typed = ElectionResult(kind="election", results=results)
    with pytest.raises(SeatTotalError) as question:
        propose(place, typed)
    answered = propose(place, typed.model_copy(update={"rest": "not_called"}))
    assert election_in(answered).seats_not_called == question.value.members - sum(results.values())


def test_a_correction_opens_with_the_unfinished_provisional_count() -> None:
    election = Election(members=150, seats={"alp": 70}, not_called=80, provisional=True)
    typed = as_form(election, fm.load("Australia").on(DAY))
    assert (typed.rest, typed.provisional) == ("not_called", True)


def test_a_name_with_a_comma_is_quoted_and_never_dropped() -> None:
    quoted = propose("slovakia", 'Election: Smer 60, PS 60, "Law, Order and Justice" 30')
    assert [*election_in(quoted).seats.values()] == [60, 60, 30]
    assert "Law, Order and Justice 30" in quoted.understood
    with pytest.raises(FormateurError) as refusal:
        propose("slovakia", "Election: Smer 60, PS 60, while a list of mayors has 30")
    assert not isinstance(refusal.value, SeatTotalError)


OTHERS = "Socialists 86, Left Bloc 19, PCP 17, Chega 5, PAN 1"


@pytest.mark.parametrize(
    ("lists", "news"),
    [
        ("Democratic Alliance 102", "Democratic Alliance came first with 102"),
        ("Democratic Alliance 102, PSD 84, CDS 18", ": the Democratic Alliance took 102"),
        ("AD 102", "AD came first with 102"),
        ("PSD/CDS 102", "PSD/CDS came first with 102"),
    ],
)
def test_a_joint_list_comes_first_as_it_stood(lists: str, news: str) -> None:
    proposal = propose("portugal", f"Election: {lists}, {OTHERS}", date(2026, 12, 6))
    assert (proposal.objections, proposal.unplaced) == ((), ())
    assert news in fm.brief(proposal.situation_after).render("md")


def test_the_parties_of_a_former_joint_list_raise_a_question() -> None:
    proposal = propose("portugal", f"Election: PSD 84, CDS 18, {OTHERS}", date(2026, 12, 6))
    assert "Did they stand as one list?" in proposal.objections[0]


def test_a_standing_joint_group_outlasts_a_users_election() -> None:
    result = "Election: AfD 180, CDU 160, CSU 45, SPD 100, Greens 75, Left 70"
    assert "CDU/CSU came first" in fm.brief(propose("germany", result).situation_after).render("md")


LATER = date(2026, 12, 6)


@pytest.mark.parametrize(
    ("place", "name", "party"),
    [
        ("Poland", "Nowa Lewica", "Left"),
        ("Poland", "Konfederacja Wolność i Niepodległość", "Confederation"),
        ("Poland", "Trzecia Droga Polska 2050 - PSL", "a joint list of Poland 2050 and Polish"),
        ("Poland", "Lewica i Konfederacja", "a new party"),
        ("Slovakia", "OĽANO A PRIATELIA", "Slovakia Movement"),
        ("Slovakia", "Smer (Mayors)", "a new party"),
    ],
)
def test_a_longer_name_is_proposed_with_its_doubt(place: str, name: str, party: str) -> None:
    matcher = PartyMatcher(fm.load(place).on(LATER))
    match = matcher.propose(name)
    assert matcher.describe(match).startswith(party)
    assert match.doubt


def test_a_chosen_joint_list_is_remembered_and_keeps_its_parties_in_government() -> None:
    before = fm.load("Poland").on(LATER)
    matches = MatchList(PartyMatcher(before))
    matches.state(matches.add(("Committee 3",), 65), "Third Way (new)")
    save_aliases("poland", matches.aliases())
    result = "Election: PiS 190, KO 157, {} 69, Left 26, Confederation 18"

    def effect(name: str) -> str:
        event = result.format(f'"{name}"')
        return describe_effect(before, propose("poland", event, LATER).situation_after)

    assert "keep its majority, with 252" in effect("Committee 3")
    assert effect("Third Way") == effect("Committee 3")  # and not its senators
    assert "majority" not in effect("Dawn")  # nobody has said yet whom it succeeds


def test_a_party_with_seats_under_a_joint_list_has_no_gain_or_loss() -> None:
    lists = "SPÖ/Greens 80, SPÖ 5, FPÖ 98"
    count = election_result(propose("austria", f"Election: {lists}", LATER).situation_after)
    assert count is not None
    before = {party.id: party.before for party in count.rows[0].parties}
    assert (before["spo"], before["fpo"]) == (None, 57)


def test_a_bloc_in_the_cabinet_keeps_the_seats_of_its_joint_list() -> None:
    propose("germany", "Ann Sample forms a government of the CDU/CSU and the Greens").write()
    lists = "CDU/CSU 260, AfD 150, SPD 100, Greens 70, Left 50"
    after = propose("germany", f"Election: {lists}", LATER).situation_after
    assert after.seats_by_party(after.composition(), after.cabinet.parties).total() == 330
