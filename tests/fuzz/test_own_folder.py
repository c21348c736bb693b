"""A damaged file that an update has written is refused or passed over, and spoils no other."""

import json
from collections.abc import Callable
from datetime import date
from pathlib import Path
from random import Random

import pytest
from careless_editor import Editor
from fuzzing import damage, damage_data, encode, seeds, survive

from formateur.editing.change_log import Author
from formateur.editing.table_rows import Row
from formateur.importers.offer_decisions import remember
from formateur.record.catalog.library import fetched_poll_file, user_folder, user_poll_file
from formateur.record.model.polls import Poll
from formateur.storage.briefings import briefing_file, issue_files
from formateur.storage.formats.atomic_write import save_with_folders
from formateur.storage.party_aliases import alias_file, save_aliases
from formateur.storage.poll_files import DAWUM_CREDIT, add_user_polls, own_polls
from formateur.web.server.updating.offers import Offer
from formateur.web.server.updating.update_job import UpdateRun
from helpers.services import Answer, Service, sparql, statement

pytestmark = pytest.mark.slow

ANNA = Author("form", "anna")
SHARES = {"cdu+csu": 30.0, "afd": 25.0, "spd": 20.5, "gruene": 15.0}
OWN = Poll(date(2026, 12, 1), "Alpha", SHARES, 1000)
SURVEY = {"Date": "2026-12-01", "Parliament_ID": "0", "Institute_ID": "1"}
DAWUM = {
    "Institutes": {"1": {"Name": "Alpha"}},
    "Surveys": {
        "1": {**SURVEY, "Results": {"1": 40, "7": 30, "2": 20}},
        "2": {**SURVEY, "Date": "2026-12-18", "Results": {"1": 40, "7": 30, "2": 21}},
    },
}
HEAD = {"country": "DEU", "head": "Ann Sample", "since": "2026-12-10", "party": "SPD"}
COUNT = """\
format: 2
overlay: mine
polity: germany
events:
  - {date: 2026-12-12, election: {seats: {cdu: 160, csu: 40, afd: 180}, not_called: 250}, unchecked: true}
  - {date: 2026-12-13, count: {seats: {cdu: 200, afd: 180, spd: 200}, not_called: 48, vacant: 2, as_elected: true}, unchecked: true}
"""


def fill_folder() -> list[Path]:
    """Write what updates leave in a user's folder, and return the paths that may be damaged."""
    fetched = [Poll(date(2026, 12, day), "Beta", SHARES, 900, DAWUM_CREDIT) for day in (2, 3, 4)]
    add_user_polls("germany", [OWN])
    add_user_polls("germany", fetched[:2], are_fetched=True)
    remember("germany", {"head": "0", "poll 2026-12-18 alpha": "1"}, ANNA, is_kept=False)
    save_aliases("germany", {"Union": "cdu+csu", "Reds": "spd", "Dawn": "new"})
    shown = {
        "place": "germany",
        "day": "2026-12-20",
        "changes": ["New"],
        "effect": [],
        "doubts": [],
    }
    Offer(kind="polls", polls=fetched[1:], **shown).save()
    Offer(kind="heads", rows=[Row(HEAD, "Wikidata", 1)], **shown).save()
    UpdateRun(places=["germany"], started=ANNA.now()).save()
    written = [*user_folder().glob("decisions/*.json"), *user_folder().glob("updates/**/*.json")]
    return [fetched_poll_file("germany"), alias_file("germany"), *sorted(written)]


def damage_file(path: Path, rng: Random) -> None:
    text = path.read_text("utf-8")
    if path.suffix == ".json" and rng.random() < 0.8:
        text = json.dumps(damage_data(json.loads(text), rng))
    else:
        text = damage(text, rng)
    print(path.name, ascii(text))  # noqa: T201 - the story of a failure
    path.write_bytes(encode(text))


@pytest.mark.usefixtures("parser_in_process")
@pytest.mark.parametrize("seed", seeds(120))
def test_at_the_command_line(seed: int, service: Service) -> None:
    rng = Random(seed)
    damage_file(rng.choice(fill_folder()[:3]), rng)
    Path("result.csv").write_text("Union,300\nReds,300\nDawn,30\n", "utf-8")
    options = ["Germany", "--yes", "--anyway"]
    survive(rng.choice(["forecast", "brief", "page"]), "Germany")
    service.answers = [Answer(json.dumps(DAWUM))]
    survive("update", *options, "--from", "dawum", "--service", service.address)
    service.answers = [sparql(statement("DEU", "Ann Sample", "2026-12-10"))]
    survive("update", *options, "--service", service.address)
    survive("update", *options, "--from", "result.csv", "--date", "2026-12-20")
    assert own_polls("germany") == [OWN]


@pytest.mark.parametrize("seed", seeds(150))
def test_in_the_browser(
    seed: int,
    new_editor: Callable[[str, Random], Editor],
    served_home: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    rng = Random(seed)
    editor = new_editor("germany", rng)
    monkeypatch.setenv("FORMATEUR_HOME", str(served_home))
    damage_file(rng.choice(fill_folder()), rng)
    own = user_poll_file("germany").read_bytes()
    offers = [str(box["value"]) for box in editor.open("update.html").select("[name=offer]")]
    editor.request("POST", "review", data={"offer": offers, "keep": rng.choice(["true", "false"])})
    editor.open("update.html")
    editor.request("GET", "germany.html")
    assert user_poll_file("germany").read_bytes() == own


@pytest.mark.parametrize("seed", seeds(100))
def test_an_unfinished_count_in_a_file(seed: int) -> None:
    rng, path = Random(seed), Path("mine.yaml")
    path.write_bytes(encode(damage(COUNT, rng)))
    survive("check", path.name)
    for day in ("2026-12-12", "2026-12-14"):
        question = rng.choice(["brief", "why", "coalitions", "forecast", "page"])
        survive(question, "Germany", "--date", day, "--overlay", path.name)


BRIEFING = """\
title: Weekly
countries: [Denmark, Slovakia]
scale: [Low, High]
ratings: {Denmark: Low}
comments: {Slovakia: {text: Watch Hlas., date: 2026-12-01}}
dates: [{date: 2027-03-17, country: Denmark, text: Local elections}]
"""


@pytest.mark.parametrize("seed", seeds(100))
def test_a_briefing_and_its_issue(seed: int) -> None:
    rng = Random(seed)
    save_with_folders(briefing_file("weekly"), BRIEFING)
    survive("briefing", "weekly", "--date", "2026-12-07", "--sent")
    damaged = rng.choice([briefing_file("weekly"), *issue_files("weekly")])
    damage_file(damaged, rng)
    content = damaged.read_bytes()
    survive("briefing", "weekly", "--date", "2026-12-14", "-o", "note.docx", "--sent")
    assert damaged.read_bytes() == content
