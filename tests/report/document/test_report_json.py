"""Every command prints JSON of the published schema, with the numbers that its text shows."""

import json
import re
import shlex

import pytest
from jsonschema import Draft202012Validator
from schemas import report_schema

from formateur.cli import run

COMMANDS = [
    "brief Iraq 6 Feb 2022",
    "brief Iraq 7 Feb 2022 --full",
    "brief Sweden 14 Jan 2019",
    "brief Germany",
    "brief France 1 Nov 2025 --vote censure",
    "why Israel 17 Mar 2020",
    "brief Germany 1 Nov 2025 --if 'SPD leaves the cabinet'",
    "coalitions Israel 17 Mar 2020 --limit 2",
    "coalitions Sweden 1 Oct 2018 --theory all",
    "coalitions Sweden 1 Oct 2018 --power",
    "timeline germany-2025",
    "timeline Israel Spain --since 2020-03-01 --date 2020-03-17",
    "timeline Israel Spain --upcoming --date 2020-03-17",
    "list Germany",
    "check --replay germany-2025",
    "export germany-2025 --table ballots",
]


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.costly
def test_json_is_valid_and_has_the_numbers_of_the_text(
    command: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert run([*shlex.split(command), "--format", "json"]) == 0
    report = json.loads(capsys.readouterr().out)
    Draft202012Validator(report_schema()).validate(report)
    assert run(shlex.split(command)) == 0
    text = " ".join(re.sub(r"[*†‡]| (\[\d+\])+", "", capsys.readouterr().out).split())
    sections = [section.get("after", section) for section in report["sections"]]
    for count in (section for section in sections if section["type"] == "seats"):
        for row in count["rows"]:
            parties = ", ".join(f"{party['name']} {party['seats']}" for party in row["parties"])
            assert f"{row['label']} {row['seats']} {parties}".strip() in text
            assert sum(party["seats"] for party in row["parties"]) in (0, row["seats"])
        if threshold := count["threshold"]:
            assert str(threshold["seats"]) in threshold["label"]
            assert threshold["label"] in text
