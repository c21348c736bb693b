"""Whatever a source sends, an update stays within its memory, names it, and brings the rest."""

import gzip
import json
import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from functools import partial
from io import BytesIO
from pathlib import Path
from time import sleep
from zipfile import ZipFile

import pytest

import formateur as fm
from formateur.editing.change_log import Author
from formateur.errors import FormateurError
from formateur.importers import current_events, parsing
from formateur.importers.current_events import page_title
from formateur.importers.parsing import Limits, ParseError, Parser
from formateur.record.catalog.library import user_record
from formateur.storage.inbox import newer_reports
from formateur.storage.poll_files import user_polls
from formateur.web.server.updating import update_job
from formateur.web.server.updating.offers import read_offers
from helpers.command_line import run_command
from helpers.past_record import TODAY
from helpers.samples import sampled
from helpers.services import Answer, Binding, Service, article, revision, sparql, statement

pytestmark = [pytest.mark.past_record, pytest.mark.costly]
on_linux = pytest.mark.skipif(sys.platform != "linux", reason="only Linux limits memory")

MAX_RESIDENT_BYTES = 400_000_000
GENEROUS = Limits(seconds=30, result_bytes=10**6)
TEXT = "Slovak prime minister Robert Fico resigns."
TITLE = "Opinion polling for Austria"
POLLS = "Austria --from en.wikipedia.org/wiki/Opinion_polling_for_Austria --service {url}"
NO_PAGES = Answer('{"query": {"pages": []}}')
# Runs the program as a child, and prints the most memory that any of its processes has had.
MEASURED = """
import resource, subprocess, sys
code = subprocess.run([sys.executable, "-m", "formateur", *sys.argv[1:]]).returncode
print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss * 1024)
sys.exit(code)
"""


@pytest.fixture(autouse=True)
def _own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))


def packed(text: str | bytes) -> Answer:
    content = text if isinstance(text, bytes) else text.encode()
    return Answer(gzip.compress(content, 1), headers={"Content-Encoding": "gzip"})


def feed(items: int, base: str = "https://example.org/", prolog: str = "", text: str = TEXT) -> str:
    entries = (f"<item><title>{text} {n}</title><link>s{n}</link></item>" for n in range(items))
    return (
        f'{prolog}<rss version="2.0" xml:base="{base}"><channel>{"".join(entries)}</channel></rss>'
    )


def empty_objects() -> Answer:
    return packed("[" + "{}," * 6_000_000 + "{}]")


def many_members() -> Answer:
    buffer = BytesIO()
    with ZipFile(buffer, "w") as archive:
        archive.writestr("a", b"")
    content = buffer.getvalue()
    start, end = content.index(b"PK\x01\x02"), content.index(b"PK\x05\x06")
    directory = content[start:end] * 400_000
    closing = content[end : end + 12] + len(directory).to_bytes(4, "little") + content[end + 16 :]
    return packed(content[:start] + directory + closing)


def many_polls() -> Answer:
    surveys = {}
    for number in range(120_000):
        day = TODAY - timedelta(days=number // 10)
        survey = {"Date": str(day), "Parliament_ID": 0, "Institute_ID": str(number % 10)}
        surveys[number] = {**survey, "Results": {"1": 40, "2": 30}}
    institutes = {number: {"Name": f"Firm {number}"} for number in range(10)}
    return packed(json.dumps({"Institutes": institutes, "Surveys": surveys}))


def wide_table() -> Answer:
    rows = "|-\n|colspan=999|1||colspan=999|1\n" * 60_000
    return article(TITLE, revision("{|\n!Firm!!Date!!Isamaa!!Kesk!!SDE\n" + rows + "|}"))


@dataclass
class Attack:
    arguments: str
    answer: Callable[[], Answer]
    name: str = "127.0.0.1"


NEWS = "Slovakia --from news --service {url} --feed {url}"
ENTITY = f'<?xml version="1.0"?>\n<!DOCTYPE rss [\n<!ENTITY a "{"a" * 500_000}">\n]>'
ATTACKS = {
    "long base": Attack(NEWS, lambda: packed(feed(700, "https://example.org/" + "a" * 10**6 + "/"))),
    "entities": Attack(NEWS, lambda: packed(feed(1, prolog=ENTITY, text="&a;" * 2000))),
    "empty lines": Attack(NEWS, lambda: packed(feed(1, prolog='<?xml version="1.0"?>' + "\n" * 10**6))),
    "many items": Attack(NEWS, lambda: packed(feed(30_000))),
    "wikidata": Attack("France --service {url}", empty_objects),
    "mediawiki": Attack(POLLS, empty_objects),
    "dawum": Attack("--from dawum --service {url}", empty_objects),
    "many polls": Attack("--from dawum --service {url}", many_polls),
    "wide table": Attack(POLLS, wide_table, TITLE),
    "populist": Attack("--from populist --service {url}", lambda: packed("a,b\n" * 200_000), "download"),
    "archive": Attack("--from {url}/record.zip --unsigned", many_members, "archive"),
}  # fmt: skip


@on_linux
@pytest.mark.parametrize("kind", sampled(list(ATTACKS), quick=["long base", "wikidata"]))
def test_a_hostile_source_is_refused_by_name_within_400_mb(
    kind: str, service: Service, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    attack = ATTACKS[kind]
    service.answers = [attack.answer()]
    if attack.arguments == NEWS:  # the program's own today is long after the past record
        service.answers = [Answer(status=404), *service.answers]
    if kind == "archive":
        monkeypatch.setenv("FORMATEUR_RECORD", "")
        service.answers.append(Answer(status=404))
    arguments = attack.arguments.format(url=service.address).split()
    command = [sys.executable, "-c", MEASURED, "update", *arguments, "--yes"]
    ended = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 - our own program
    assert (ended.returncode, "Traceback" in ended.stderr) == (2, False), ended.stderr
    assert attack.name in ended.stderr.strip().split("…\n")[-1]
    assert int(ended.stdout.split()[-1]) < MAX_RESIDENT_BYTES
    assert [path for path in tmp_path.rglob("[!.]*") if path.suffix] == []


def update_news(service: Service, *options: str) -> str:
    arguments = ["update", "Slovakia", "--from", "news", "--service", service.address, *options]
    return run_command(arguments)[2]


def test_a_long_feed_is_read_after_a_hostile_one(
    service: Service, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("formateur.cli.update_news.today", lambda: TODAY)
    service.answers = [NO_PAGES, ATTACKS["long base"].answer(), Answer(feed(700))]
    errors = update_news(service, f"--feed={service.address}/1", f"--feed={service.address}/2")
    assert ("(feed 1): it" in errors, len(newer_reports(fm.load("Slovakia")))) == (True, 700)


def day_page(*bullets: str) -> dict[str, object]:
    return revision("\n".join(["{{Current events|content=", *bullets, "}}"]))


BAD_DAYS = {
    "slow": [day_page(*["*" + "<a " * 1000] * 66)],
    "many items": [day_page(*["*A. [https://a.org/1 (B)]"] * 201)],
    "long": [day_page("a" * 2_000_000)],
    "no text": [{"slots": {}}],
    "no revision": [None],
}


@pytest.mark.parametrize("kind", BAD_DAYS)
def test_a_bad_day_is_skipped_and_named(
    kind: str, service: Service, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("formateur.cli.update_news.today", lambda: TODAY)
    monkeypatch.setattr(current_events, "DAY_LIMITS", Limits(0.5, 200_000))
    bad, good = (page_title(TODAY - timedelta(days=age)) for age in (2, 3))
    pages = [
        {"title": bad, "revisions": BAD_DAYS[kind]},
        {"title": good, "revisions": [day_page(f"*{TEXT} [https://example.org/1 (Sme)]")]},
    ]
    service.answers = [Answer(json.dumps({"query": {"pages": pages}}))]
    assert f"“{bad}”" in update_news(service)
    assert [report.text for report in newer_reports(fm.load("Slovakia"))] == [TEXT]


@pytest.mark.parametrize("bad", [None, {}, {"Parliament_ID": []}, {"Institute_ID": "2"}])
@pytest.mark.usefixtures("parser_in_process")
def test_a_bad_poll_is_skipped(bad: object, service: Service) -> None:
    good = {"Date": str(TODAY), "Parliament_ID": 0, "Institute_ID": "1", "Results": {"1": 40}}
    institutes = {"1": {"Name": "Alpha"}, "2": {"Name": "A" * 200_000}}
    surveys = {"1": good, "x": good | bad if isinstance(bad, dict) and bad else bad}
    service.answers = [Answer(json.dumps({"Institutes": institutes, "Surveys": surveys}))]
    errors = run_command(["update", "--from", "dawum", "--service", service.address, "--yes"])[2]
    assert ("skipped" in errors, len(user_polls("germany"))) == (True, 1)


def czech_head(name: str = "Eva Nová", **cells: str) -> list[Binding]:
    return [statement("CZE", name, "2025-12-20", **cells)]


BAD_COUNTRIES = {
    "long name": czech_head("A" * 3000),
    "long reference": czech_head(reference="https://example.org/" + "a" * 3000),
    "long host": czech_head(reference=f"https://{'a' * 1500}.org/"),
    "no person": [{key: cell for key, cell in czech_head()[0].items() if key != "person"}],
    "many holders": czech_head() * 10_000,
    "damaged record": czech_head(),
}


@pytest.mark.parametrize("kind", BAD_COUNTRIES)
@pytest.mark.filterwarnings("ignore::formateur.errors.BrokenFileWarning")
def test_a_bad_country_is_skipped_and_named(
    kind: str, service: Service, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("FORMATEUR_WIKIDATA_API", service.address)
    monkeypatch.setattr(update_job, "STEPS", {"Heads": update_job.STEPS["Heads"]})
    if kind == "damaged record":
        user_record("czechia").parent.mkdir()
        user_record("czechia").write_text("events: [")
    service.answers = [sparql(*BAD_COUNTRIES[kind], statement("AUT", "Maria Muster", "2025-12-20"))]
    run = update_job.UpdateRun(places=["czechia", "austria"], started=Author().now())
    run.execute("", TODAY)
    assert [offer.place for offer in read_offers()] == ["austria"]
    assert [note.partition(":")[0] for note in run.results["Heads"].notes] == ["Czechia"]


def test_a_step_that_fails_in_any_way_does_not_stop_the_next(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    steps = {"Heads": lambda *_: 1 / 0, "Polls": lambda *_: update_job.StepResult(summary="Read.")}
    monkeypatch.setattr(update_job, "STEPS", steps)
    run = update_job.UpdateRun(places=[], started=Author().now())
    run.execute("", TODAY)
    assert (len(run.results["Heads"].problems), run.results["Polls"].summary) == (1, "Read.")


@pytest.mark.parametrize(
    ("task", "limits", "reason"),
    [
        pytest.param(partial(bytearray, 310_000_000), GENEROUS, "within 300 MB", marks=on_linux),
        (partial(pow, 9, 9**9), Limits(0.2, 100), "not read after 0.2 seconds"),
        (partial(bytes, 2000), Limits(30, 1000), "holds more than"),
        (partial(int, "x"), GENEROUS, r"malformed \(ValueError\)"),
        (partial(os._exit, 1), GENEROUS, "crash"),
    ],
)
def test_a_parser_goes_on_after_a_task_beyond_its_limits(
    task: Callable[[], object], limits: Limits, reason: str
) -> None:
    parser = Parser()
    with pytest.raises(ParseError, match=reason):
        parser.run(task, limits)
    assert parser.run(os.getpid, GENEROUS) == parser.run(os.getpid, GENEROUS) != os.getpid()
    with pytest.raises(FormateurError, match="Atlantis"):
        parser.run(partial(fm.load, "Atlantis"), GENEROUS)


def test_a_task_that_only_waits_is_ended_too(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(parsing, "START_SECONDS", 0)
    with pytest.raises(ParseError, match="not read after"):
        Parser().run(partial(sleep, 600), Limits(0.2, 100))


@pytest.mark.slow
def test_news_is_sorted_within_the_limit_even_without_a_cache(tmp_path: Path) -> None:
    package = Path(fm.__file__).parent
    shutil.copytree(package, tmp_path / "formateur", ignore=shutil.ignore_patterns("cached"))
    code = (
        "from formateur.importers.news_fetching import *; from formateur.importers.parsing import *;"
        "Parser().run(load_triage, LOADING_LIMITS)"
    )
    environment = os.environ | {"FORMATEUR_RECORD": "packaged"}
    subprocess.run([sys.executable, "-c", code], cwd=tmp_path, env=environment, check=True)  # noqa: S603 - our own code
