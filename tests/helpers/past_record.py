"""A small record that no news can change: some polities of the library, each cut at a past day.

A test that is marked ``past_record`` has it for its library, and `TODAY` for the date. The programs
that it starts have the same record, but the real date. ``data/past_record.yaml`` lists the polities.
"""

import json
import os
import re
import shutil
import sys
from collections.abc import Mapping
from contextlib import suppress
from datetime import date
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import yaml

from formateur.questions import arguments
from formateur.record.catalog import library
from formateur.record.catalog.cache import digest, files_in
from formateur.record.catalog.library import HISTORY_FILE, POLITY_FILE, formation_files, read_data
from formateur.record.catalog.release import (
    MANIFEST,
    OVERRIDE,
    PACKAGED,
    RECORD_FORMAT,
    read_release,
)
from formateur.record.model.polls import Poll
from formateur.storage.formats.yaml_edit import append_events
from formateur.storage.poll_files import POLLSTERS_CREDIT, format_polls

ENDS, TODAY = date(2025, 11, 15), date(2025, 12, 27)
SOURCE = "made-up"
CONTENTS = Path(__file__).parents[1] / "data" / "past_record.yaml"
BUILD = Path(__file__).parents[2] / "build" / "past-record"
EVENT = re.compile(r"(?m)^  - .*?(?P<day>\d{4}(-\d\d){0,2}).*\n(?:    .*\n)*")
STOOD = re.compile(r"(?m)^    - \{elections: \[(?P<day>[\d-]+)\].*\n")
# What these remember is the same for every record, and slow to work out again.
UNAFFECTED = ("syntax", "voting", "report.document.messages", "web.figures")
real_today = arguments.today


@cache
def past_record() -> Path:
    """Return its folder, which is written once for each state of the library."""
    folder = BUILD / digest([Path(__file__), CONTENTS, *files_in(PACKAGED)])[:12]
    if not folder.exists():
        BUILD.mkdir(parents=True, exist_ok=True)
        with TemporaryDirectory(dir=BUILD) as scratch:
            _write_record(draft := Path(scratch, "record"))
            with suppress(OSError):  # another worker was quicker
                draft.rename(folder)
    return folder


def _write_record(folder: Path) -> None:
    (folder / "polls").mkdir(parents=True)
    for path in PACKAGED.glob("*.*"):
        shutil.copy(path, folder)
    (folder / MANIFEST).write_text(json.dumps({"format": RECORD_FORMAT, "date": str(ENDS)}))
    for name, contents in yaml.safe_load(CONTENTS.read_bytes()).items():
        ends = contents.get("ends", ENDS)
        followed = [*formation_files(cut_polity(name, ends, folder)).values()]
        for path in followed[:-1]:  # they would take most of the time to read
            path.unlink()
        add_events(folder / name / HISTORY_FILE, *contents.get("events", ()))
        _write_polls(name, ends, contents.get("polls", {}), folder / "polls")


def cut_polity(polity_id: str, ends: date, parent: Path) -> Path:
    """Copy a polity of the library into a folder, as if its record ended on a day."""
    folder = shutil.copytree(PACKAGED / polity_id, parent / polity_id)
    set_as_of(folder / POLITY_FILE, ends)
    _drop_later_events(folder / HISTORY_FILE, ends)
    if (profiles := folder / library.PROFILES_FILE).exists():
        _replace(profiles, STOOD, lambda row: row[0] if row["day"] <= str(ends) else "")
        _replace(profiles, r"(?m)^  \w+:\n(?!    )", "")  # a party that has no row left
    for path in formation_files(folder).values():
        header = read_data(path, before="events")
        if header["begins"] > str(ends):
            path.unlink()
        elif header.get("until", str(date.max)) >= str(ends):
            _drop_later_events(path, ends)
            # The seating is undated, and may name a bloc that forms later.
            _replace(path, r"(?m)^(until|seating):.*\n(?:  .*\n)*", "")
            set_as_of(path, ends)
    return folder


def set_as_of(path: Path, day: date) -> None:
    """Say in the file of a polity or a formation up to which day it is kept."""
    _replace(path, r"(?m)^as_of: .*\n", "")
    _replace(path, r"(?m)^format: .*\n", rf"\g<0>as_of: {day}\n")


def add_events(path: Path, *events: Mapping[Any, Any], **sections: Mapping[str, Any]) -> None:
    """Append events with a made-up source to a file, or entries to its other sections."""
    if cited := [{**event, "sources": [SOURCE]} for event in events]:
        is_listed = f"\n  {SOURCE}:" in path.read_text("utf-8")
        sections["sources"] = (
            {}
            if is_listed
            else {SOURCE: {"title": "Made up for tests", "url": "https://example.org"}}
        )
    path.write_text(append_events(path.read_text("utf-8"), path.name, cited, **sections), "utf-8")


def _drop_later_events(path: Path, ends: date) -> None:
    _replace(path, EVENT, lambda event: event[0] if event["day"] <= str(ends) else "")


def _replace(path: Path, pattern: str | re.Pattern[str], replacement: Any) -> None:
    path.write_text(re.sub(pattern, replacement, path.read_text("utf-8")), "utf-8")


def _write_polls(name: str, ends: date, newest: Mapping[date, Any], folder: Path) -> None:
    if (weekly := PACKAGED / "polls" / f"{name}.weekly.csv").exists():
        header, *rows = weekly.read_text("utf-8").splitlines(keepends=True)
        earlier = (row for row in rows if row[:10] <= str(ends))
        (folder / weekly.name).write_text("".join([header, *earlier]), "utf-8")
    if newest:
        polls = (
            Poll(day, "Alpha", shares, 1000, POLLSTERS_CREDIT) for day, shares in newest.items()
        )
        (folder / f"{name}.newest.csv").write_text(format_polls(polls), "utf-8")


def use_record(folder: Path) -> None:
    """Make this process, and those that it starts, read the record in a folder.

    The program chooses its record once, on starting. To spare each test a process of its own, this
    changes what the modules have noted of that choice, and empties their caches.
    """
    if folder == library.LIBRARY:
        return
    os.environ[OVERRIDE] = "" if folder == PACKAGED else str(folder)
    noted = {
        "LIBRARY": folder,
        "PLACES": folder / "places.yaml",
        "SHIPPED_POLLS": folder / "polls",
        "RECORD_DATE": read_release(folder).day,
        "today": real_today if folder == PACKAGED else lambda: TODAY,
    }
    for name, module in list(sys.modules.items()):
        package, _, rest = name.partition(".")
        if package != "formateur" or rest.startswith(UNAFFECTED):
            continue
        names = vars(module)
        names.update({key: noted[key] for key in noted.keys() & names.keys()})
        for value in names.values():
            if hasattr(value, "cache_clear") and value.__module__ == name:
                value.cache_clear()
