"""A site that is brought up to date equals a new one, and only what can change is written."""

import json
import os
import re
import subprocess
import sys
from datetime import date, timedelta
from pathlib import Path
from random import Random
from shutil import copytree

import pytest

from formateur.editing.add import propose_event
from formateur.record.catalog.library import (
    LIBRARY,
    RECORD_DATE,
    library_formations,
    library_polities,
    polity_id_of,
)
from formateur.storage.polities import library_polity
from formateur.web.addresses import day_page, published_days
from formateur.web.fingerprint import ALL, LIBRARY_ALONE
from formateur.web.site.build import write_pages
from formateur.web.site.day_files import day_pages
from formateur.web.site.manifest import MANIFEST
from formateur.web.site.page_inputs import SiteInputs
from formateur.web.views.follow_page import further_news_days
from formateur.web.views.polity_page import PolityPage
from helpers.samples import sampled

SOURCE = {"url": "https://example.org/a"}
TODAY = RECORD_DATE + timedelta(days=60)
LATEST = {polity_id_of(name) for name in library_formations() if str(RECORD_DATE.year) in name}
# Prints the fingerprints of some polities' jobs, after writing those that are named into a folder.
BUILD = f"""
import datetime, json, pathlib, sys
from formateur.web.site import build, page_inputs
folder, places, names = pathlib.Path(sys.argv[1]), sys.argv[2].split(), sys.argv[3].split()
build.library_polities = lambda: places
jobs = {{page.name: page for page in build.static_pages({TODAY!r})}}
build.write_pages(folder, [jobs[name] for name in names])
site = page_inputs.SiteInputs(None)
print(json.dumps({{name: [page.scope, site.fingerprint(page)] for name, page in jobs.items()}}))
"""


@pytest.fixture(autouse=True)
def own_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path / "home"))


def fingerprints(polity_id: str) -> dict[str, str]:
    inputs = SiteInputs(None)
    return {page.name: inputs.fingerprint(page) for page in day_pages(polity_id)}


def add(polity_id: str, day: date, sentence: str) -> None:
    propose_event(polity_id, day, sentence, SOURCE, today=TODAY).write()


def contents(folder: Path) -> dict[str, bytes]:
    return {path.name: path.read_bytes() for path in folder.iterdir() if path.name != MANIFEST}


@pytest.mark.parametrize("polity_id", sampled(library_polities(), quick=["japan", "sweden"]))
@pytest.mark.costly
def test_the_jobs_write_every_day_that_has_a_page(
    polity_id: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(PolityPage, "html", lambda *_, **__: "")
    polity = library_polity(polity_id)
    days = {*further_news_days(polity)}
    days.update(*map(published_days, polity.formations()))
    expected = {day_page(polity_id, day) for day in days} | {
        item.id for item in polity.formations()
    }
    written = {name for page in day_pages(polity_id) for name, _ in page.files()}
    assert {name.removesuffix(".html") for name in written if name.endswith(".html")} == expected


@pytest.mark.costly
def test_an_event_leaves_the_days_before_it_and_renews_those_after() -> None:
    before = fingerprints("germany")
    add("germany", date(2021, 10, 20), "Note: the talks go on.")
    after = fingerprints("germany")
    kept = {name for name in before if before[name] == after[name]}
    assert {"germany-2017", "germany-2021"} & kept == {"germany-2017"}
    assert not [name for name in kept if "2025" in name]


@pytest.mark.costly
@pytest.mark.parametrize(
    "polity_id", sampled([*sorted(LATEST | {"japan", "france", "finland"})], quick=["finland"])
)
def test_after_own_events_the_days_that_are_kept_are_as_a_new_site_has_them(
    polity_id: str, tmp_path: Path
) -> None:
    """Each round adds an event at or near the end of the record, as a desk does."""
    random, ends = Random(polity_id), library_polity(polity_id).ends
    situation = library_polity(polity_id).on(ends)
    first, second = map(situation.name, random.sample(sorted(situation.composition().parties), 2))
    crisis = "Parliament is dissolved."
    if polity_id in ("bosnia", "spain"):  # one's chamber cannot be, and the other's already is
        crisis = "The government resigns."
    events = [
        (ends + timedelta(1), "Note: a quiet day."),
        (ends + timedelta(3), f"{first} will not govern with {second}."),
        (ends + timedelta(9), crisis),
        (ends - timedelta(random.randrange(1, 20)), "Note: a late report."),
    ]

    def build(folder: Path) -> int:
        recent = [page for page in day_pages(polity_id) if page.past][-4:]
        folder.mkdir(exist_ok=True)
        return write_pages(folder, recent).kept

    kept = build(tmp_path / "site")
    for number, (day, sentence) in enumerate(events):
        add(polity_id, day, sentence)
        kept += build(tmp_path / "site")
        build(new := tmp_path / f"new-{number}")
        assert contents(new).items() <= contents(tmp_path / "site").items(), sentence
    assert kept > 0


def build_with(record: Path, folder: Path, places: str, names: str = "") -> dict[str, list[str]]:
    command = [sys.executable, "-c", BUILD, str(folder), places, names]
    environment = os.environ | {"FORMATEUR_RECORD": str(record)}
    return json.loads(subprocess.check_output(command, env=environment))  # noqa: S603 - our own


def edited_record(folder: Path, edits: dict[str, tuple[str, str]]) -> Path:
    copytree(LIBRARY, folder)
    for name, (pattern, new) in edits.items():
        text, count = re.subn(pattern, new, (folder / name).read_text("utf-8"), count=1)
        assert count == 1, name
        (folder / name).write_text(text, "utf-8")
    return folder


def renewed(tmp_path: Path, places: str, edits: dict[str, tuple[str, str]]) -> set[str]:
    """Return the jobs on single polities that are due after some ``edits`` of the library."""
    record = edited_record(tmp_path / "record", edits)
    before, after = (build_with(item, tmp_path / "site", places) for item in (LIBRARY, record))
    for name, (scope, fingerprint) in before.items():
        if scope in (ALL, LIBRARY_ALONE):
            assert after.pop(name)[1] != fingerprint, name
    return {name for name in after if after[name] != before.get(name)}


@pytest.mark.costly
def test_a_comment_in_a_history_renews_no_other_country_and_no_past_day(tmp_path: Path) -> None:
    names = renewed(tmp_path, "malta germany", {"malta/history.yaml": (r"\A", "# A comment\n")})
    names.discard(f"malta-{library_polity('malta').ends}")  # the last day, if it has a page
    assert names == {"malta", "follow-malta", "profiles-malta", "redirects-malta"}


@pytest.mark.slow
def test_a_wait_renews_the_later_days_of_all_countries(tmp_path: Path) -> None:
    edits = {"austria/history.yaml": ("date: 2013-12-16", "date: 2013-12-15")}
    names = renewed(tmp_path, "belgium", edits)
    assert {"belgium-2010", "belgium-2014", "belgium"} & names == {"belgium-2014", "belgium"}


@pytest.mark.slow
def test_a_country_renews_its_regions(tmp_path: Path) -> None:
    names = renewed(tmp_path, "", {"germany/history.yaml": (r"\A", "# A comment\n")})
    assert {"bavaria", "austria"} & names == {"bavaria"}


@pytest.mark.costly
def test_a_newer_record_is_stamped_on_the_pages_that_it_leaves(tmp_path: Path) -> None:
    later = RECORD_DATE + timedelta(days=7)
    edits = {
        "record.json": (str(RECORD_DATE), str(later)),
        "finland/polity.yaml": (r"as_of: \S+", f"as_of: {later}"),
    }
    record, job = edited_record(tmp_path / "record", edits), "finland-2023"
    before = build_with(LIBRARY, tmp_path / "site", "finland", job)
    after = build_with(record, tmp_path / "site", "finland", job)
    build_with(record, tmp_path / "new", "finland", job)
    assert (before[job], before["finland"] == after["finland"]) == (after[job], False)
    assert contents(tmp_path / "site") == contents(tmp_path / "new")
    assert f"record of {later}".encode() in contents(tmp_path / "site")[f"{job}.html"]
