"""Changing a saved briefing, and marking an issue as sent. Each change has its author in a history.

An editor's page may be old, so only what they changed on it is applied. Anna and Ben both open a
briefing. Anna rates Iraq and saves; Ben then saves a comment on Spain, and Anna's rating stays. Had
he rated Iraq otherwise, he would be asked:

>>> seen = SavedBriefing(countries=["iraq", "spain"])
>>> annas = with_values(seen, ratings={"iraq": "High"})
>>> bens = with_values(seen, comments={"spain": "Close."})
>>> merged, conflicts = merge_edit(seen, bens, annas)
>>> merged.ratings, merged.comments["spain"].text, conflicts
({'iraq': 'High'}, 'Close.', [])
>>> merge_edit(seen, with_values(seen, ratings={"iraq": "Low"}), annas)[1]
[('ratings', 'iraq')]
"""

from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

import yaml
from pydantic import BaseModel, ValidationError

from formateur.editing.change_log import Author, StaleEditError, append_change, history_file
from formateur.errors import FormateurError
from formateur.formatting import format_date, join_list, quote_value
from formateur.record.catalog.countries import name_polities
from formateur.record.model.event import Authorship
from formateur.storage.briefings import (
    Issue,
    SavedBriefing,
    briefing_file,
    issue_files,
    read_briefing,
    read_issue,
)
from formateur.storage.formats.atomic_write import save, save_with_folders

# A setting such as ("title",), or an item of one: ("ratings", "iraq").
Field = tuple[str, ...]
HEADER = """\
# A briefing of Formateur. Change it here, or in the browser. For example:
#   ratings: {Israel: High}
#   comments: {Israel: "We expect the mandate to be extended."}
#   dates: [{date: 2027-03-17, country: Netherlands, text: Provincial elections}]
"""
BY_COUNTRY = {"ratings": "the rating of", "comments": "the comment on"}
SETTINGS = {
    "title": "the title",
    "subtitle": "the line under the title",
    "countries": "the countries",
    "since": "the start of the first issue",
    "rating_name": "the name of the ratings",
    "scale": "the scale of ratings",
    "dates": "the private dates",
}


class BriefingChange(BaseModel):
    """A line of a briefing's history: what was done, and the text of the file that it replaced."""

    entered: Authorship
    what: str
    before: str = ""


class BriefingConflictError(StaleEditError):
    """A colleague has changed the same ``fields`` otherwise; ``current`` is what is saved."""

    def __init__(self, fields: list[Field], current: SavedBriefing) -> None:
        self.fields, self.current = fields, current
        super().__init__(f"somebody has meanwhile changed {describe_fields(fields)}")


def with_values(briefing: SavedBriefing | None, **values: object) -> SavedBriefing:
    """Return a ``briefing``, or a new one, with typed ``values``; or raise `FormateurError`."""
    try:
        return SavedBriefing.model_validate((briefing.model_dump() if briefing else {}) | values)
    except ValidationError as error:
        first = error.errors()[0]
        field = describe_fields([tuple(map(str, first["loc"][:2]))])
        raise FormateurError(f"{field}: {first['msg'].removeprefix('Value error, ')}") from None


def create_briefing(name: str, briefing: SavedBriefing, author: Author) -> None:
    """Save a new ``briefing``; raise `FormateurError` if its ``name`` is taken or is a path."""
    path = briefing_file(name)

    def text() -> str:
        if path.exists():
            raise FormateurError(
                f"there is a briefing {quote_value(name)} already; choose another name, or "
                f"change {path}"
            )
        append_change(path, BriefingChange(entered=author.now(), what="Created it"))
        return _as_yaml(briefing)

    save_with_folders(path, text)


def edit_briefing(name: str, seen: SavedBriefing, typed: SavedBriefing, author: Author) -> None:
    """Apply to a briefing what differs between what an editor has ``seen`` and ``typed``.

    Raises
    ------
    BriefingConflictError
        If a colleague has changed one of the same fields otherwise.
    FormateurError
        If the result does not fit together, or the file is damaged. It is then left as it is.
    """
    path = briefing_file(name)

    def text() -> str:
        current = read_briefing(name)
        merged, conflicts = merge_edit(seen, typed, current)
        if conflicts:
            raise BriefingConflictError(conflicts, current)
        for field, fault in merged.faults().items():
            raise FormateurError(f"{describe_fields([field])}: {fault}")
        before = path.read_bytes().decode()
        if merged == current:
            return before
        what = f"Changed {describe_fields(changed_fields(current, merged))}"
        append_change(path, BriefingChange(entered=author.now(), what=what, before=before))
        return _as_yaml(merged)

    save(path, text)


def merge_edit(
    seen: SavedBriefing, typed: SavedBriefing, current: SavedBriefing
) -> tuple[SavedBriefing, list[Field]]:
    """Return ``current`` with the changes from ``seen`` to ``typed``, and the fields in conflict.

    Those have the ``typed`` value.
    """
    values, mine = current.model_dump(), typed.model_dump()
    theirs, differing = changed_fields(seen, current), changed_fields(typed, current)
    conflicts = []
    for field in changed_fields(seen, typed):
        if field == ("dates",):  # each date stands alone, so two editors can both add one
            removed = [item for item in seen.dates if item not in typed.dates]
            added = [item for item in typed.dates if item not in seen.dates]
            kept = [item for item in current.dates if item not in removed]
            values["dates"] = sorted(dict.fromkeys(kept + added), key=lambda item: item.date)
            continue
        if field in theirs and field in differing:
            conflicts.append(field)
        key, *item = field
        if not item:
            values[key] = mine[key]
        else:
            values[key][item[0]] = mine[key].get(item[0])
    return SavedBriefing.model_validate(values), conflicts


def changed_fields(before: SavedBriefing, after: SavedBriefing) -> list[Field]:
    """Return the settings, ratings and comments that differ ``before`` and ``after`` an edit."""
    fields: list[Field] = []
    for key in SETTINGS:
        if getattr(before, key) != getattr(after, key):
            fields.append((key,))
    for key in BY_COUNTRY:
        old, new = getattr(before, key), getattr(after, key)
        fields += [(key, place) for place in old | new if old.get(place) != new.get(place)]
    return fields


def describe_fields(fields: list[Field]) -> str:
    """Name some ``fields`` as their editor knows them: *the title and the rating of Iraq*."""
    names = [SETTINGS[field[0]] for field in fields if field[0] in SETTINGS]
    for key, words in BY_COUNTRY.items():
        if places := [field[1] for field in fields if field[0] == key]:
            names.append(f"{words} {name_polities(places)}")
    return join_list(names)


def delete_briefing(name: str, author: Author) -> Path:
    """Move a briefing and its issues to a folder of deleted ones, and return that."""
    path, entered = briefing_file(name), author.now()
    aside = path.parent / "deleted.d" / f"{path.stem}-{entered.at:%Y-%m-%d-%H%M%S-%f}"
    append_change(path, BriefingChange(entered=entered, what="Deleted it"))
    aside.mkdir(parents=True)
    for part in (path, path.with_suffix("")):
        if part.exists():
            part.rename(aside / part.name)
    return aside


def mark_as_sent(name: str, issue: Issue, document: Callable[[], bytes], author: Author) -> Path:
    """Store an ``issue`` with the Word ``document`` beside it, and return the issue's file.

    Another issue of the same day is a second edition; an equal one, as by a double click, is none.

    Raises
    ------
    FormateurError
        If an issue of a later day was sent.
    """
    path = briefing_file(name)

    def store() -> None:
        sent = issue_files(name)
        last = read_issue(sent[-1]) if sent else None
        if last and last.day > issue.day:
            raise FormateurError(
                f"the issue of {format_date(last.day)} was sent, so an earlier one cannot follow it"
            )
        if last and last.model_copy(update={"sent": None}) == issue:
            return
        file, edition = path.with_suffix("") / f"{issue.day}.json", 1
        while file.exists():
            edition += 1
            file = file.with_name(f"{issue.day}-{edition}.json")
        entered = author.now()
        what = f"Marked the issue of {format_date(issue.day)} as sent"
        save_with_folders(file.with_suffix(".docx"), document())
        append_change(path, BriefingChange(entered=entered, what=what))
        save(file, issue.model_copy(update={"sent": entered}).model_dump_json(indent=1) + "\n")

    _while_locked(path, store)
    return issue_files(name)[-1]


def take_back_issue(name: str, stem: str, author: Author) -> None:
    """Undo `mark_as_sent` of the last issue, whose file has that ``stem``.

    Raises
    ------
    StaleEditError
        If that is not the last issue.
    """
    path = briefing_file(name)

    def take_back() -> None:
        sent = issue_files(name)
        if not sent or sent[-1].stem != stem:
            raise StaleEditError("only the last issue can be taken back, and that is another now")
        what = f"Took back the issue of {format_date(read_issue(sent[-1]).day)}"
        before = sent[-1].read_bytes().decode()
        append_change(path, BriefingChange(entered=author.now(), what=what, before=before))
        sent[-1].unlink()
        sent[-1].with_suffix(".docx").unlink(missing_ok=True)

    _while_locked(path, take_back)


def _while_locked(path: Path, change: Callable[[], None]) -> None:
    """Make a ``change`` to a briefing's issues under the lock of its file, which stays as it is."""

    def same_text() -> str:
        change()
        return path.read_bytes().decode()

    save(path, same_text)


def briefing_history(name: str) -> list[BriefingChange]:
    """Return the changes to a briefing, the newest first, without any line that was broken off."""
    log, changes = history_file(briefing_file(name)), []
    if not log.is_file():
        return []
    for line in log.read_bytes().splitlines():
        with suppress(ValidationError):
            changes.append(BriefingChange.model_validate_json(line))
    return changes[::-1]


def _as_yaml(briefing: SavedBriefing) -> str:
    """Return a ``briefing`` with every setting, so that its author sees what can be filled in."""
    data: dict[str, Any] = briefing.model_dump(mode="json", exclude_none=True)
    text: str = yaml.safe_dump(data, allow_unicode=True, sort_keys=False, width=100)
    return HEADER + text
