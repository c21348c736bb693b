"""An election or a count may change the size of a chamber, within bounds."""

from pathlib import Path

import pytest

import formateur as fm
from formateur.record.situation import Situation

pytestmark = pytest.mark.past_record

JOINT = "seats: {psd: {deputies: 300, senate: 100}}"


def after(event: str, polity: str, folder: Path) -> Situation:
    path = folder / "mine.yaml"
    header = f"format: 2\noverlay: mine\npolity: {polity}\nsources: {{a: {{title: A}}}}\n"
    path.write_text(f"{header}events:\n  - {{date: 2025-12-20, sources: [a], {event}}}\n")
    return fm.load(polity, overlays=[path]).on("2025-12-20")


@pytest.mark.parametrize(
    ("polity", "seats"), [("romania", JOINT), ("israel", "seats: {likud: 400}")]
)
def test_an_election_gives_the_chamber_its_size(polity: str, seats: str, tmp_path: Path) -> None:
    situation = after(f"election: {{members: 400, {seats}}}", polity, tmp_path)
    assert situation.composition().whole.members == 400


@pytest.mark.parametrize(
    ("event", "message"),
    [
        (f"election: {{members: 401, {JOINT}}}", "add up to 400"),
        (f"election: {{{JOINT}}}", "add 'members: 400'"),
        ("count: {members: 9000000000, seats: {psd: 9000000000}}", "no chamber has more than"),
        ("count: {seats: {psd: 10001}}", "no chamber has more than"),
    ],
)
def test_a_wrong_size_is_blamed_on_its_line(event: str, message: str, tmp_path: Path) -> None:
    with pytest.raises(fm.RecordError, match=rf"mine\.yaml:6:.*{message}"):
        after(event, "romania", tmp_path)
