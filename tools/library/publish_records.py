"""Move the events of your own records into the library, so that they can go into a pull request.

``formateur update`` and ``formateur add`` write to your own folder. This adds what they wrote to
each polity's ``history.yaml`` and ``polity.yaml``, checks the folder, and renames your file to
``NAME.published``. A polity whose folder would then have an error is left as it was; a
warning, as of a source that is never used, is printed.
"""

import re
import sys
from collections.abc import Mapping, Sequence
from datetime import date
from pathlib import Path
from typing import Any

from packaged_record import require_packaged

from formateur.errors import FormateurError, RecordError
from formateur.record.catalog.library import (
    HISTORY_FILE,
    LIBRARY,
    POLITY_FILE,
    formation_files,
    user_folder,
)
from formateur.storage.files import load_polity
from formateur.storage.formats.atomic_write import save
from formateur.storage.formats.yaml_edit import append_events, to_flow_yaml
from formateur.storage.formats.yaml_reader import read_yaml
from formateur.storage.polities import library_polity
from formateur.storage.polity_checks import polity_problems
from formateur.voting.references import find_references

Data = dict[str, Any]


def add_to_library(polity_id: str, events: Sequence[Data], sources: Data, **names: Data) -> None:
    """Write events and their sources into a history, and ``people`` and ``parties`` beside it."""
    history, polity = LIBRARY / polity_id / HISTORY_FILE, LIBRARY / polity_id / POLITY_FILE
    text = history.read_text("utf-8")
    for event in events:
        text = _insert_event(text, event)
    save(history, append_events(text, history.name, (), sources=sources))
    save(polity, append_events(polity.read_text("utf-8"), polity.name, (), **names))


def _insert_event(text: str, event: Mapping[str, Any]) -> str:
    """Return a history's text with an event after all others up to its day."""
    lines = "\n    ".join(f"{key}: {to_flow_yaml(value)}" for key, value in event.items())
    starts = re.finditer(r"^  - date: (\S+)", text, re.MULTILINE)
    later = (match.start() for match in starts if match[1] > str(event["date"]))
    place = next(later, text.index("\nsources:") + 1)
    return f"{text[:place]}  - {lines}\n{text[place:]}"


def set_day(polity_id: str, file_name: str, key: str, day: date) -> None:
    """Set a top-level key of one of a polity's files; a new one goes after ``as_of``."""
    path = LIBRARY / polity_id / file_name
    text, count = re.subn(rf"(?m)^{key}: \S+", f"{key}: {day}", path.read_text("utf-8"))
    save(path, text if count else re.sub(r"(?m)^as_of: .*\n", rf"\g<0>{key}: {day}\n", text))


def publish(path: Path) -> int:
    """Add one polity's own record to the library, and return the number of its events.

    Raises
    ------
    FormateurError
        If the record does not fit, or the polity's folder then has an error.
    """
    shipped, own = library_polity(path.stem), load_polity(path.stem)
    events, sources, people = [], {}, {}
    if any(event.status.needs_review for event in own.merged):
        raise FormateurError(
            f"some events are in dispute; decide on them: formateur check {own.id}"
        )
    if own.replaced:
        raise FormateurError("it corrects an event of the library; make that change in its file")
    formation = own.period_on(date.max)
    defined = read_yaml(path).data.get("parties") or {}
    new_parties = formation.known_parties.keys() - shipped.file.parties.keys()
    parties = {key: party for key, party in defined.items() if key in new_parties}
    for event in (entry.event for entry in own.added if entry.event.kind != "complete"):
        data = {
            key: value
            for key, value in event.to_data().items()
            if key not in ("seen", "keep", "entered")
        }
        events.append({**data, "date": event.day})
        for name in (reference.name for reference in find_references(event)):
            if name in event.sources and name not in shipped.sources:
                sources[name] = formation.sources[name].model_dump(exclude_none=True)
            elif name in formation.people and name not in shipped.file.people:
                people[name] = formation.people[name].model_dump(exclude_defaults=True, mode="json")
    add_to_library(shipped.id, events, sources, people=people, parties=parties)
    last_day = max([own.ends, *(event["date"] for event in events)])
    set_day(shipped.id, POLITY_FILE, "as_of", max(last_day, shipped.file.as_of))
    if (days := shipped.ranges[-1]).is_day_by_day:
        set_day(shipped.id, formation_files(LIBRARY / shipped.id)[days.id].name, "as_of", last_day)
    problems = polity_problems(LIBRARY / shipped.id)
    if any(not problem.warning for problem in problems):
        raise RecordError(problems)
    for warning in problems:
        print(f"to mend before merging: {warning}", file=sys.stderr)
    return len(events)


def main() -> int:
    """Publish every record of the user's folder; return 1 if one was refused."""
    status = 0
    for path in sorted(user_folder().glob("records/*.yaml")):
        originals = {file: file.read_bytes() for file in (LIBRARY / path.stem).glob("*.yaml")}
        try:
            print(f"{path.stem}: {publish(path)} added")
            path.replace(path.with_suffix(".published"))
        except FormateurError as error:
            for file, content in originals.items():
                file.write_bytes(content)
            print(f"{path.stem}: nothing added\n{error}", file=sys.stderr)
            status = 1
    return status


if __name__ == "__main__":
    require_packaged()
    sys.exit(main())
