"""Invented news in six polities of the past record, as a desk types it and a release has it."""

import json
import os
import re
import subprocess
import sys
from datetime import date, timedelta
from pathlib import Path
from shutil import copytree, ignore_patterns
from typing import Any

from formateur.record.catalog.library import HISTORY_FILE, POLITY_FILE, formation_files, read_data
from formateur.storage.formats.yaml_reader import parse_yaml, read_yaml
from formateur.storage.old_files import upgrade
from helpers.past_record import add_events, past_record, set_as_of

SOURCE = "https://example.org/report"
NEWS: dict[str, list[tuple[str, dict[str, Any]]]] = {
    "spain": [
        ("2023-07-23", {"kind": "election", "results": {"PP": 140, "PSOE": 120, "Vox": 60, "Frente Amplio": 30}}),
        ("2023-08-23", {"kind": "government", "head": "Feijóo", "cabinet": ["PP"], "support": ["Frente Amplio"]}),
    ],
    "sweden": [
        ("2019-01-18", {"kind": "vote", "candidate": "Löfven", "outcome": "failed", "in_favour": 173, "against": 176}),
        ("2019-02-05", {"kind": "government", "head": "Ulf Kristersson", "cabinet": ["Moderates"]}),
    ],
    "israel": [
        ("2020-04-15", {"kind": "mandate", "person": "Netanyahu"}),
        ("2020-04-17", {"kind": "position", "party": "Gesher", "position": "for", "candidate": "Netanyahu"}),
    ],
    "austria": [("2025-12-20", {"kind": "election", "results": {"FPÖ": 100, "Dawn": 85}, "members": 185})],
    "france": [
        ("2025-12-15", {"kind": "resigns", "person": "Lecornu"}),
        ("2025-12-21", {"kind": "government", "head": "Anne Exemple", "cabinet": ["MoDem"]}),
    ],
    "slovakia": [
        ("2025-12-10", {"kind": "seats", "party": "Smer", "to": "Progressive Slovakia", "seats": 2}),
        ("2025-12-12", {"kind": "cabinet", "party": "Hlas", "move": "leaves"}),
    ],
}  # fmt: skip
RIGHT = {
    "spain": "Feijóo.* 170 of 350",
    "sweden": "Kristersson.* 70 of 349",
    "israel": "Netanyahu.* 59 of",
    "austria": "FPÖ.* 100 of 185",
    "france": "Exemple.* 36 of 577",
    "slovakia": "Fico.* 52 of 150",
}
# Another coder's version, with other ids, names and days. FOLLOWED is the open formation's file.
RELEASE = """
spain:
  polity: {parties: {broad: {name: Broad Front}}, people: {feijoo: {name: Alberto Núñez Feijóo}}}
  history:
    - {date: 2023-07-23, election: {seats: {pp: 140, psoe: 120, vox: 60, broad: 30}}}
    - {date: 2023-08-22, government: {head: feijoo, cabinet: [pp], support: [broad]}}
sweden:
  FOLLOWED:
    - {2019-01-16: The speaker nominates Löfven as prime minister.}
    - {2019-01-18: Parliament rejects Löfven by 176 votes to 173.}
  history: [{date: 2019-02-04, government: {head: kristersson, cabinet: [m]}}]
israel:
  FOLLOWED:
    - {2020-04-16: The president charges Netanyahu.}
    - {2020-04-18: Gesher backs Netanyahu.}
austria:
  polity: {parties: {morgen: {name: Dawn}}}
  history: [{date: 2025-12-20, election: {members: 185, seats: {fpo: 100, morgen: 85}}}]
france:
  polity: {people: {exemple: {name: Anne Exemple}}}
  history:
    - {date: 2025-12-14, resigns: {who: lecornu}}
    - {date: 2025-12-21, government: {head: exemple, cabinet: [dem]}}
slovakia:
  history:
    - {date: 2025-12-11, seats: {smer: -2, ps: 2}}
    - {date: 2025-12-11, cabinet: {parties: [hlas], do: leave}}
"""


def command(home: Path, record: Path, *arguments: str) -> str:
    """What a new process prints, for the user with this folder and this record."""
    environment = {**os.environ, "FORMATEUR_HOME": str(home), "FORMATEUR_RECORD": str(record)}
    words = [sys.executable, "-m", "formateur", *arguments]
    return subprocess.check_output(words, encoding="utf-8", env=environment)  # noqa: S603


def newer_record(parent: Path) -> Path:
    """The folder of a release that has the same news."""
    # Without the drafts that other workers may be writing to the cache, whose names end in a digit.
    record = copytree(past_record(), parent / "newer", ignore=ignore_patterns("*[0-9]"))
    for name, news in parse_yaml(RELEASE).data.items():
        folder, ends = record / name, date.fromisoformat(NEWS[name][-1][0]) + timedelta(3)
        known = read_data(folder / POLITY_FILE)
        names = {k: v for k, v in news.get("polity", {}).items() if not v.keys() & known[k].keys()}
        add_events(folder / POLITY_FILE, **names)
        set_as_of(folder / POLITY_FILE, ends)
        add_events(folder / HISTORY_FILE, *news.get("history", ()))
        for path in formation_files(folder).values():
            if "until" not in read_data(path, before="events"):
                add_events(path, *news.get("FOLLOWED", ()))
                set_as_of(path, ends)
                path.write_text(upgrade(read_yaml(path)).text, "utf-8")
    return record


def assert_right_before_and_after_a_release(home: Path, scratch: Path) -> None:
    """All six briefs are right; then every event is paired, and they still are."""
    written = {path: path.read_bytes() for path in home.glob("records/*.yaml")}
    _assert_right(home, past_record())
    _assert_right(home, newer := newer_record(scratch))
    counts = re.findall(r"(\d+) kept, (\d+) paired", listing := command(home, newer, "check"))
    assert counts == [("0", str(len(NEWS[name]))) for name in sorted(NEWS)], listing
    assert "differences" not in listing
    assert written == {path: path.read_bytes() for path in written}


def _assert_right(home: Path, record: Path) -> None:
    for name, pattern in RIGHT.items():
        lead = json.loads(command(home, record, "brief", name, "--format", "json"))["sections"][0]
        text = " ".join(sentence["text"] for sentence in lead["sentences"])
        assert re.search(pattern, text), text
