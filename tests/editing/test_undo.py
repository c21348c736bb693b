"""Deleting an event leaves a user's file as it was before the event was added."""

from datetime import date
from pathlib import Path

import pytest

from formateur.editing.add import propose_event
from formateur.editing.undo import UserEvent, delete_events, user_events
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.record.catalog.library import LIBRARY

pytestmark = pytest.mark.past_record

DAY = date(2025, 12, 1)
HEADER = "# mine\nformat: 2\noverlay: mine\npolity: germany  # why not\n"
SOURCE = "  a: {title: A, publisher: B, url: 'https://example.org/a'}"
BY_HAND = f"""{HEADER}
sources:
{SOURCE}  # read twice

events:
  # the first
  - date: 2025-11-30
    incident: "a walk # in the park"
    sources: [a]
    # about the walk

# the end
"""


def add(path: Path, sentence: str, url: str = "https://example.org/b", day: date = DAY) -> None:
    polity = "israel" if "israel" in path.read_text(encoding="utf-8") else "germany"
    propose_event(polity, day, sentence, {"url": url}, today=day, overlay=path).write()


def open_events(path: Path, polity: str = "germany") -> tuple[FileDraft, list[UserEvent]]:
    draft = FileDraft.open(polity, path)
    return draft, user_events(draft)


@pytest.fixture
def path(tmp_path: Path) -> Path:
    (tmp_path / "mine.yaml").write_bytes(HEADER.encode())
    return tmp_path / "mine.yaml"


@pytest.mark.parametrize("url", ["https://example.org/a", "https://example.org/b"])
@pytest.mark.parametrize("text", [HEADER, BY_HAND, BY_HAND.replace("\n", "\r\n")])
def test_the_file_is_restored_byte_for_byte(path: Path, text: str, url: str) -> None:
    path.write_bytes(text.encode())
    add(path, "SPD leaves the cabinet", url)
    draft, events = open_events(path)
    assert (events[-1].text, events[-1].sources[0].url) == ("The SPD leaves the cabinet.", url)
    delete_events(draft, events[-1].indices)
    assert path.read_bytes() == text.encode()


def test_a_commitment_goes_with_the_end_of_the_one_that_it_replaced(path: Path) -> None:
    text = HEADER.replace("germany", "israel")
    path.write_bytes(text.encode())
    add(path, "Shas backs Gantz", day=date(2020, 3, 20))
    draft, (event,) = open_events(path, "israel")
    lapses = draft.on(date(2020, 3, 20)).lapses
    assert ("shas",) in [lapse.part.by for lapse in lapses if lapse.cause.is_own]
    delete_events(draft, event.indices)
    assert path.read_bytes() == text.encode()


@pytest.mark.costly
def test_events_are_found_in_every_range_and_in_any_order(path: Path) -> None:
    days = [DAY, date(1990, 1, 5), date(2025, 3, 5)]
    for day in days:
        add(path, f"Note: a walk in {day.year}", day=day)
    draft, events = open_events(path)
    assert [(event.indices, event.day) for event in events] == [((i,), days[i]) for i in range(3)]
    delete_events(draft, [1])
    assert [event.day for event in open_events(path)[1]] == days[::2]


def test_comments_stay_even_on_the_lines_that_go(path: Path) -> None:
    path.write_bytes(BY_HAND.encode())
    delete_events(open_events(path)[0], [0])
    rest = "\n  # read twice\n\n  # the first\n    # about the walk\n\n# the end\n"
    assert path.read_bytes() == (HEADER + rest).encode()


def test_an_event_on_which_a_later_one_depends_stays(path: Path) -> None:
    add(path, "The Greens join the cabinet")
    add(path, "The Greens leave the cabinet", day=date(2025, 12, 2))
    before = path.read_bytes()
    with pytest.raises(FormateurError, match=r"first: The Greens leave .*2 December 2025\)$"):
        delete_events(open_events(path)[0], [0])
    assert path.read_bytes() == before


def test_nothing_is_deleted_from_a_file_that_has_changed_or_from_the_library(path: Path) -> None:
    add(path, "Note: a walk")
    draft, _ = open_events(path)
    with pytest.raises(FormateurError, match="no such event"):
        delete_events(draft, [1])
    add(path, "Note: a talk")
    with pytest.raises(FormateurError, match="has changed"):
        delete_events(draft, [0])
    with pytest.raises(FormateurError, match="never changed"):
        FileDraft.open("germany", LIBRARY / "germany" / "2025.yaml")
