"""An update never overrules an editor. All polls and people are invented."""

import json
import os
import sys
from collections.abc import Callable
from datetime import date
from io import StringIO
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, invariant, rule, run_state_machine_as_test

import formateur as fm
from formateur.editing.change_log import Author, read_history
from formateur.editing.undo import undo_change, user_events
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.importers import http
from formateur.importers.download import Download, Request
from formateur.importers.polls import poll_fetching
from formateur.record.catalog.library import fetched_poll_file, user_poll_file, user_record
from formateur.storage.poll_files import DAWUM_CREDIT, user_polls
from formateur.web.fingerprint import fingerprint
from formateur.web.server.request_models import Review
from formateur.web.server.updating import update_job
from formateur.web.server.updating.offers import Offer, read_offers, updates_folder
from formateur.web.server.updating.update_page import review_offers
from helpers.command_line import run_command
from helpers.past_record import TODAY
from helpers.services import sparql, statement

pytestmark = [pytest.mark.past_record, pytest.mark.usefixtures("parser_in_process")]

ANNA, BEN = Author("form", "anna"), Author("form", "ben")
SOURCES = {"germany": "dawum"}
INCUMBENT, MARIA, OTTO = "Christian Stocker", "Maria Muster", "Otto Probe"


class Sources:
    """What dawum and Wikidata say: the SPD's share by day of December, and Austria's chancellor."""

    def __init__(self) -> None:
        self.shares: dict[int, int] = {}
        self.head = INCUMBENT

    def download(self, request: Request) -> Download:
        if "dawum" not in request.url:
            since = "2025-03-03" if self.head == INCUMBENT else "2025-12-20"
            return Download(str(sparql(statement("AUT", self.head, since)).body).encode(), "")
        surveys = {}
        for day, share in self.shares.items():
            survey = {"Date": f"2025-12-{day:02}", "Results": {"1": 40, "7": 30, "2": share}}
            surveys[day] = {**survey, "Parliament_ID": "0", "Institute_ID": "1"}
        database = {"Institutes": {"1": {"Name": "Alpha"}}, "Surveys": surveys}
        return Download(json.dumps(database).encode(), "")


@pytest.fixture
def sources(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Sources:
    sources = Sources()
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    monkeypatch.setenv("FORMATEUR_CONTACT", "desk@example.org")
    monkeypatch.setattr(http, "download", sources.download)
    monkeypatch.setattr(poll_fetching, "public_source", lambda polity: SOURCES.get(polity.id))
    monkeypatch.delitem(update_job.STEPS, "News")
    return sources


def update_in_browser(*, with_discarded: bool = False) -> str:
    """Run an update, and return all that its page would say of it."""
    places = ["austria", "germany"]
    run = update_job.UpdateRun(places=places, started=ANNA.now(), with_discarded=with_discarded)
    run.execute("desk@example.org", TODAY)
    return run.model_dump_json()


def update_by_timer() -> None:
    run_command(["update", "Germany", "--from", "polls", "--yes", "--anyway"])
    run_command(["update", "Austria", "--yes", "--anyway"])


def review(offers: list[Offer], editor: Author, *, keep: bool) -> bool:
    form = Review(offer=[offer.id for offer in offers], keep=keep)
    return bool(review_offers(form, editor, TODAY).location)


def import_own(day: int, share: int, pollster: str = "Alpha", credit: str = "") -> bool:
    path = Path(os.environ["FORMATEUR_HOME"], "mine.csv")
    row = f'2025-12-{day:02},{pollster},"{credit}",40,30,{share}'
    path.write_text(f"date,pollster,credit,CDU/CSU,AfD,SPD\n{row}\n", "utf-8")
    return run_command(["update", "Germany", "--from", str(path), "--yes", "--anyway"])[0] == 0


def shares() -> dict[int, float]:
    return {poll.published.day: poll.shares["spd"] for poll in user_polls("germany")}


def head() -> str:
    situation = fm.load("Austria").on(TODAY)
    return situation.name(situation.government.head or "")


def undo_last_change(editor: Author) -> bool:
    changes = [change for change in read_history(user_record("austria")) if change.is_saved]
    try:
        undo_change(FileDraft.open("austria"), changes[0].id, editor)
    except IndexError, FormateurError:
        return False
    return True


@pytest.mark.parametrize("pollster", ["Alpha", "ALPHA", "Alpha GmbH"])
@pytest.mark.parametrize("credit", ["", DAWUM_CREDIT])
def test_a_correction_stays_and_the_new_polls_come(
    sources: Sources, pollster: str, credit: str
) -> None:
    sources.shares = {10: 14}
    update_by_timer()
    assert import_own(10, 18, pollster, credit)
    own, page = user_poll_file("germany").read_bytes(), fingerprint("germany")
    sources.shares = {10: 15, 18: 16}
    assert "your own figures stay for Alpha of 10 December" in update_in_browser()
    assert review(read_offers(), BEN, keep=True)
    assert (shares(), user_poll_file("germany").read_bytes()) == ({10: 18, 18: 16}, own)
    assert fingerprint("germany") != page


def test_figures_entered_while_an_offer_waits_stay(sources: Sources) -> None:
    sources.shares = {18: 14}
    update_in_browser()
    assert import_own(18, 19)
    assert review(read_offers(), BEN, keep=True)
    assert shares() == {18: 19}


def test_a_source_corrects_its_own_poll(sources: Sources) -> None:
    for share in (14, 15):
        sources.shares = {10: share}
        update_by_timer()
    assert (shares(), user_poll_file("germany").exists()) == ({10: 15}, False)


def test_a_downloaded_database_is_its_sources_and_replaces_nobodys_figures(
    sources: Sources, tmp_path: Path
) -> None:
    import_own(10, 18)
    sources.shares = {10: 14, 11: 15}
    (tmp_path / "all.json").write_bytes(sources.download(Request("dawum", 1)).content)
    assert run_command(["update", "--from", str(tmp_path / "all.json"), "--yes"])[0] == 0
    assert shares() == {10: 18, 11: 15}


def test_all_of_a_file_of_version_2_1_is_the_users(sources: Sources) -> None:
    """Somebody may have corrected a credited row by hand, and two names may now be one."""
    path = user_poll_file("germany")
    path.parent.mkdir()
    rows = [f'2025-12-10,Alpha,,"{DAWUM_CREDIT}",30,40,18', "2025-12-09,Beta,,,30,40,11"]
    rows.append("2025-12-09,Beta GmbH,,,30,40,12")
    path.write_text("\n".join(["date,pollster,sample_size,credit,afd,cdu_csu,spd", *rows]), "utf-8")
    sources.shares = {10: 14}
    update_by_timer()
    import_own(12, 13)
    assert [poll.shares["spd"] for poll in user_polls("germany")] == [11, 12, 18, 13]
    assert not fetched_poll_file("germany").exists()


def test_an_offer_stays_discarded_until_its_source_says_something_else(sources: Sources) -> None:
    sources.shares, sources.head = {10: 14}, MARIA
    update_in_browser()
    assert review(read_offers(), ANNA, keep=False)
    assert update_in_browser().count("which anna discarded") == 2
    update_by_timer()
    assert (read_offers(), shares(), head()) == ([], {}, INCUMBENT)

    sources.shares[11] = 15
    update_in_browser()
    assert [[poll.published.day for poll in offer.polls] for offer in read_offers()] == [[11]]
    update_in_browser(with_discarded=True)
    assert [len(offer.polls or offer.rows) for offer in read_offers()] == [1, 2]

    for sources.shares[10], sources.head in ((13, INCUMBENT), (14, MARIA)):
        update_in_browser()
    update_by_timer()
    assert (shares(), head()) == ({10: 14, 11: 15}, MARIA)


def test_a_head_that_an_editor_has_undone_does_not_come_back(sources: Sources) -> None:
    sources.head = MARIA
    update_by_timer()
    assert "still has" not in update_in_browser()
    assert undo_last_change(BEN)
    update_by_timer()
    assert (head(), "corrected or undone" in update_in_browser()) == (INCUMBENT, True)


@pytest.mark.parametrize("source", [["Austria"], ["Germany", "--from", "polls"]])
def test_a_no_on_a_terminal_is_remembered_but_not_a_mere_preview(
    sources: Sources, source: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def is_kept() -> bool:
        return bool(shares()) or head() == MARIA

    sources.shares, sources.head = {10: 14}, MARIA
    assert "discarded" not in "".join(run_command(["update", *source])[2] for _ in range(2))
    with monkeypatch.context() as patch:
        patch.setattr("sys.stdin", StringIO("n\n"))
        patch.setattr(sys.stdin, "isatty", lambda: True)
        assert run_command(["update", *source])[0] == 1
    assert "--with-discarded" in run_command(["update", *source, "--yes"])[2]
    assert not is_kept()
    run_command(["update", *source, "--yes", "--with-discarded"])
    assert is_kept()


@pytest.mark.usefixtures("sources")
def test_of_several_heads_only_the_declined_one_stays_away(monkeypatch: pytest.MonkeyPatch) -> None:
    answer = sparql(statement("AUT", MARIA, "2025-12-20"), statement("IRL", OTTO, "2025-12-20"))
    monkeypatch.setattr(http, "download", lambda _: Download(str(answer.body).encode(), ""))
    update = ["update", "Austria", "Ireland", "--anyway"]
    with monkeypatch.context() as patch:
        patch.setattr("sys.stdin", StringIO("n\nn\ny\n"))
        patch.setattr(sys.stdin, "isatty", lambda: True)
        assert "Keep those of Ireland?" in run_command(update)[2]
    run_command([*update, "--yes"])
    assert (head(), OTTO in user_record("ireland").read_text("utf-8")) == (INCUMBENT, True)


@pytest.mark.parametrize(
    "table",
    ["date,pollster,CDU/CSU,AfD,SPD\n2025-12-10,A,40,30,20", "country,party,seats\nDEU,SPD,630"],
)
@pytest.mark.usefixtures("sources")
def test_nothing_is_offered_again_from_a_table_of_ones_own(table: str, tmp_path: Path) -> None:
    path = tmp_path / "mine.csv"
    path.write_text(table, "utf-8")
    code, _, error = run_command(["update", "Germany", "--from", str(path), "--with-discarded"])
    assert (code, "--with-discarded goes with Wikidata" in error) == (2, True)


# --- the state machine ----------------------------------------------------------------------------


def attempt(action: Callable[[], object], steps: int | None) -> bool | None:
    """Return whether an ``action`` has succeeded; None if it is killed after so many ``steps``.

    A step opens a file for writing, renames or removes one.
    """
    if steps is None:
        return action() is not False
    if child := os.fork():
        return {0: True, 1: False, 9: None}[os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])]
    taken, home, code = count(), os.environ["FORMATEUR_HOME"], 2

    def kill(event: str, details: tuple[Any, ...]) -> None:
        is_write = event == "open" and details[2] & (os.O_WRONLY | os.O_RDWR)
        is_step = is_write or event in ("os.rename", "os.remove")
        if is_step and str(details[0]).startswith(home) and next(taken) == steps:
            os._exit(9)

    try:
        sys.addaudithook(kill)
        code = int(action() is False)
    finally:
        os._exit(code)


DAYS, SHARES, EDITORS = st.integers(10, 11), st.integers(14, 16), st.sampled_from([ANNA, BEN])
KILLS = st.none() | st.integers(0, 12) | st.integers(0, 60)
HEAD = "head"  # the subject beside the days of polls


class Desk(RuleBasedStateMachine):
    """Two editors and a timer. Each acts through what a browser or a terminal would call."""

    def __init__(self, sources: Sources) -> None:
        super().__init__()
        self.home = TemporaryDirectory()
        os.environ["FORMATEUR_HOME"] = self.home.name
        self.sources = sources
        sources.shares, sources.head = {10: 14, 11: 14}, MARIA
        self.own: dict[int, int] = {}
        # By subject, the statement that an editor has turned down, and has been told so.
        self.refused: dict[object, object] = {}
        self.perhaps_refused: set[object] = set()
        self.kept_head = ""  # as acknowledged, and for as long as Wikidata has named nobody else
        update_in_browser()
        self.seen = dict.fromkeys((ANNA, BEN), read_offers())

    def teardown(self) -> None:
        self.home.cleanup()

    @rule(day=DAYS, share=SHARES)
    def dawum_publishes(self, day: int, share: int) -> None:
        self.sources.shares[day] = share

    @rule(name=st.sampled_from([INCUMBENT, MARIA, OTTO]))
    def wikidata_names(self, name: str) -> None:
        self.sources.head = name

    @rule(update=st.sampled_from([update_in_browser, update_by_timer]), kill=KILLS)
    def update(self, update: Callable[[], object], kill: int | None) -> None:
        stated = {**self.sources.shares, HEAD: self.sources.head}
        self.refused = dict(self.refused.items() & stated.items())
        if self.kept_head != self.sources.head:
            self.kept_head = ""
        before, events = self._state(), self._events()
        is_done = attempt(update, kill)
        after = self._state()
        assert self._events()[: len(events)] == events
        for subject in self.refused:
            assert after.get(subject) == before.get(subject)
        if is_done and update is update_in_browser:
            assert after == before
            assert not self.refused.keys() & self._statements(read_offers()).keys()
        if is_done and after[HEAD] != before[HEAD]:
            self.kept_head = self.sources.head
        if is_done and update is update_by_timer:
            for day in self.sources.shares.keys() - self.own.keys() - self.perhaps_refused:
                assert after[day] == self.sources.shares[day]

    @rule(editor=EDITORS, keep=st.booleans(), has_reloaded=st.booleans(), kill=KILLS)
    def review(self, editor: Author, *, keep: bool, has_reloaded: bool, kill: int | None) -> None:
        if has_reloaded:
            self.seen[editor] = read_offers()
        offers = self.seen[editor]
        statements = self._statements(offers)
        is_done = attempt(lambda: review(offers, editor, keep=keep), kill)
        for subject in statements:
            self.refused.pop(subject, None)
        if HEAD in statements:
            self.kept_head = str(statements[HEAD]) if is_done and keep else ""
        if not keep:
            self.perhaps_refused.update(statements)
        if is_done and not keep:
            self.refused.update(statements)

    @rule(day=DAYS, share=SHARES, pollster=st.sampled_from(["Alpha", "Alpha GmbH"]), kill=KILLS)
    def import_or_correct_a_poll(
        self, day: int, share: int, pollster: str, kill: int | None
    ) -> None:
        is_done = attempt(lambda: import_own(day, share, pollster), kill)
        assert is_done is not False
        path = user_poll_file("germany")
        row = f"2025-12-{day},{pollster},,,30,40,{share}"
        if is_done or (path.exists() and row in path.read_text("utf-8")):
            self.own[day] = share

    @rule(day=st.integers(21, 26), kill=KILLS)
    def enter_an_event(self, day: int, kill: int | None) -> None:
        event = ["Note: a walk", "--date", str(date(2025, 12, day))]
        source = ["--source", "https://example.org/a"]
        attempt(lambda: run_command(["add", "Austria", *event, *source, "--yes"]), kill)

    @rule(editor=EDITORS, kill=KILLS)
    def undo(self, editor: Author, kill: int | None) -> None:
        was = head()
        attempt(lambda: undo_last_change(editor), kill)
        if was == self.kept_head != head():
            self.refused[HEAD] = was

    @invariant()
    def no_figure_of_a_persons_is_lost_or_changed(self) -> None:
        assert self.own.items() <= shares().items()
        assert len(user_polls("germany")) == len(shares())

    def _state(self) -> dict[object, object]:
        return {**shares(), HEAD: head()}

    def _events(self) -> list[tuple[date, str]]:
        return [(event.day, event.text) for event in user_events(FileDraft.open("austria"))]

    def _statements(self, offers: list[Offer]) -> dict[object, object]:
        statements: dict[object, object] = {}
        for offer in offers:
            statements |= {poll.published.day: poll.shares["spd"] for poll in offer.polls}
            for row in offer.rows:
                statements[HEAD] = row["head"]
        return statements


@pytest.mark.skipif(sys.platform != "linux", reason="a kill needs a fork of this process")
@pytest.mark.filterwarnings("ignore:.*use of fork:DeprecationWarning")
@pytest.mark.costly
def test_whatever_two_editors_and_a_timer_do_and_wherever_they_are_killed(sources: Sources) -> None:
    run_state_machine_as_test(lambda: Desk(sources), settings=settings(stateful_step_count=20))


@pytest.mark.parametrize("place", ["atlantis", "../austria"])
def test_a_damaged_place_in_an_offer_or_a_run_is_passed_over(sources: Sources, place: str) -> None:
    sources.head = MARIA
    update_in_browser()
    for path in updates_folder().rglob("*.json"):
        path.write_text(path.read_text("utf-8").replace('"austria"', f'"{place}"'), "utf-8")
    assert (read_offers(), update_job.UpdateRun.latest()) == ([], None)
