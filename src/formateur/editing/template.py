"""Templates for ``formateur new``: made-up formations, constitutions and overlays."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path
from typing import Any

from pydantic import TypeAdapter, ValidationError

from formateur.constitution.outline import Outline, complete_outline, expand_outline
from formateur.constitution.procedure import Procedure
from formateur.errors import FormateurError, UnknownNameError
from formateur.formatting import capitalize, format_date
from formateur.record.catalog.countries import find_place, nearest_country
from formateur.record.catalog.library import EXAMPLES, library_constitutions
from formateur.record.catalog.release import PACKAGED
from formateur.record.model.schema import FORMAT
from formateur.record.period import Period
from formateur.spelling import fold_text
from formateur.storage.checks.header_checks import NOTES_SOURCE
from formateur.storage.files import load_constitution
from formateur.storage.formats.atomic_write import has_content, save_new
from formateur.storage.formats.yaml_edit import to_flow_yaml
from formateur.storage.lookup import YEAR, find_polity
from formateur.voting.scalars import FileId

FICTIONAL_NOTE = "All in it is made up: put your facts in."
FICTIONAL_MEMBERS = 101
# How most regional parliaments choose and remove a government.
USUAL_RULES: dict[str, Any] = {
    "way": "election",
    "needs": ("more than 1/2 of members", "most votes"),
    "censure": "more than 1/2 of members",
}
MISSPELLING_SIMILARITY = 0.85  # difflib ratio: Germny is Germany, and Tasmania is not Tanzania
# How many levels under each top-level key are written in block style, one key to a line.
BLOCK_DEPTHS = {
    "parties": 1,
    "people": 1,
    "sources": 1,
    "chambers": 1,
    "offices": 1,
    "ends": 1,
    "steps": 2,
    "motions": 2,
    "decisions": 2,
}


@dataclass(frozen=True)
class Template:
    """A new file that has not been written yet.

    Attributes
    ----------
    name
        Its id; the file is ``NAME.yaml``.
    text
        Its content.
    notes
        What the user should check or replace.
    extra_files
        The content of companion files, by file name.
    """

    name: str
    text: str
    notes: Sequence[str] = (FICTIONAL_NOTE,)
    extra_files: Mapping[str, str] = field(default_factory=dict)

    def write(self) -> list[str]:
        """Write the files into the working directory, and return their names.

        Raises
        ------
        FormateurError
            If one of them exists; nothing is then written.
        """
        # The main file comes last, so that a run that was interrupted can be repeated.
        companions = self.extra_files.items()
        files = {name: text for name, text in companions if not has_content(Path(name), text)}
        files[f"{self.name}.yaml"] = self.text
        for name in sorted(files, key=lambda name: not Path(name).exists()):
            save_new(Path(name), files[name])
        return [f"{self.name}.yaml", *self.extra_files]


def new_formation(
    place_text: str,
    today: date,
    day: date | None = None,
    *,
    election: date | None = None,
    constitution: str | None = None,
) -> Template:
    """Return a formation's file with made-up parties, for a place or rules of one's own.

    Parameters
    ----------
    place_text
        The place, optionally with a year, which stands for the last day of that year.
    today
        The current date.
    day, election
        The day of the election, given in either way; by default ``today``.
    constitution
        An id or a path. The default is a file ``PLACE-YEAR.yaml`` in the working directory, and
        else a companion file with made-up rules.

    Raises
    ------
    FormateurError
        If the dates conflict; or if there is no such constitution and the library has the place,
        or one that is spelt almost alike.
    """
    if day and election:
        raise FormateurError("give a day or --election, not both: the file begins on one of them")
    place = YEAR.sub("", place_text).strip(" -")
    rules = constitution or _find_local_constitution(_slug(place))
    known = find_place(place)
    if known and known.has_government and not rules:
        name = find_polity(place)
        raise FormateurError(
            f"{capitalize(known.name)} is on record, and 'new' no longer copies a record. "
            f'Add what it lacks: formateur add {name} "what happened" --source URL; '
            f"or begin a file to pass on: formateur new overlay {name}"
        )
    first_day = election or day or _day_named_in(place_text, today)
    if rules:
        procedure = load_constitution(rules).on(first_day)
        return _fictional_template(_formation_id(place, first_day), procedure, first_day)
    return _region_template(known.name if known else place, first_day)


def _day_named_in(place_text: str, today: date) -> date:
    """Return the last day so far of the year in ``place_text``; ``today`` if it has none."""
    year = YEAR.search(place_text)
    if not year:
        return today
    if int(year[0]) > today.year:
        raise FormateurError(
            f"{year[0]} is still to come; give the day of its election: --election DATE"
        )
    return min(date(int(year[0]), 12, 31), today)


def _slug(text: str) -> str:
    """Return a name in lower case without accents, with hyphens for spaces."""
    return "-".join(fold_text(text).split())


def _formation_id(place: str, day: date) -> str:
    """Return the id ``PLACE-YEAR``, with the month added if a constitution has that id."""
    name = _validate_id(f"{_slug(place)}-{day.year}")
    is_taken = (
        name in library_constitutions() or _find_local_constitution(_slug(place)) == f"{name}.yaml"
    )
    return f"{name}-{day:%m}" if is_taken else name


def _find_local_constitution(place: str) -> str | None:
    """Return the path of a constitution ``PLACE-YEAR.yaml`` in the working directory, or None."""
    for path in sorted(Path().glob("*-[0-9][0-9][0-9][0-9].yaml")):
        if path.stem[:-5] == place and path.is_file() and b"\nchambers:" in path.read_bytes():
            return str(path)
    return None


def _region_template(place: str, day: date) -> Template:
    """Return a starter file for a place that the library lacks, with rules to be replaced."""
    if not place:
        raise FormateurError("name a place before the year: formateur new Catalonia 2020")
    if not re.match("[a-z]", _slug(place)):
        raise FormateurError(f"{place!r} is no place of the library; name it in Latin letters")
    if not find_place(place) and (similar := nearest_country(place, cutoff=MISSPELLING_SIMILARITY)):
        own = f"formateur new constitution {_slug(place)}-YEAR"
        raise FormateurError(
            f"there is no country {place!r}; did you mean {similar!r}? If not, begin with: {own}"
        )
    name = _formation_id(" ".join(re.findall(r"\w+", place.removeprefix("the "))), day)
    outline = Outline(outline=f"{name}-rules", **USUAL_RULES)
    country = place.title() if place.islower() else place
    raw = expand_outline(outline, country=country, chambers={}, office="Premier")
    raw["chambers"]["lower"]["members"] = FICTIONAL_MEMBERS
    raw = _drop_empty({"format": FORMAT, **complete_outline(raw)})
    del raw["ends"]["dissolved"]  # nothing leads there
    template = _fictional_template(name, Procedure.model_validate(raw), day)
    note = (
        f"The library has nothing on {country}. The seats and the rules are made up: put in the "
        f"parties, and the chamber's size and majorities in {outline.outline}.yaml."
    )
    rules = {f"{outline.outline}.yaml": f"# {FICTIONAL_NOTE}\n{_format_yaml(raw)}"}
    return Template(name, template.text, [note], rules)


def _fictional_template(name: str, procedure: Procedure, day: date) -> Template:
    """Return a starter file in which two invented parties split every chamber or group evenly."""
    sizes: dict[str, int] = {}
    for chamber_id, chamber in procedure.chambers.items():
        sizes |= procedure.groups(chamber_id) or {
            next(iter(chamber.groups), chamber_id): procedure.members(chamber_id)
        }
    parties = {}
    for party, rounding in (("reds", 1), ("blues", 0)):
        seats = {part: (size + rounding) // 2 for part, size in sizes.items()}
        is_unicameral = [*seats] == [*procedure.chambers][:1]
        parties[party] = {
            "name": party.title(),
            "article": "the",
            "seats": sum(seats.values()) if is_unicameral else seats,
        }
    data = {
        "formation": name,
        "title": f"{capitalize(procedure.country)} after the election of {format_date(day)}",
        "constitution": procedure.constitution,
        "election": day,
        "parties": parties,
        "people": {"amber": {"name": "Ada Amber", "party": "reds"}},
    }
    return Template(name, _format_formation(data, day))


def new_constitution(title: str) -> Template:
    """Return a valid fictional constitution with explanatory comments, and its file of examples.

    ``title`` has the form ``COUNTRY-YEAR`` and becomes its id.
    """
    name = _validate_id(_slug(title))
    place = re.sub(r"-\d{4}$", "", name)
    text = (
        _read_template("constitution")
        .replace("arcadia-2000", name)
        .replace("Arcadia", place.replace("-", " ").title())
        .replace(", 2000", name.removeprefix(place).replace("-", ", "))
    )
    return Template(
        name, text, extra_files={f"{name}{EXAMPLES}": _read_template("constitution.examples")}
    )


def new_overlay(period: Period) -> Template:
    """Return a starter overlay for a period, with one sample event on its last day."""
    name = period.polity.id
    text = (
        _read_template("overlay").replace("POLITY", name).replace("DATE", period.ends.isoformat())
    )
    return Template(f"my-{name}", text)


def read_json_schema(kind: str) -> str:
    """Return the text of the JSON Schema for a kind of file, for validation in editors.

    Raises
    ------
    UnknownNameError
        If there is no such kind.
    """
    kinds = [path.name.partition(".")[0] for path in (PACKAGED / "schema").iterdir()]
    if kind not in kinds:
        raise UnknownNameError("schema", kind, sorted(kinds))
    return (PACKAGED / "schema" / f"{kind}.schema.json").read_text(encoding="utf-8")


def _read_template(kind: str) -> str:
    """Return the text of one of the library's template files."""
    return (PACKAGED / "templates" / f"{kind}.yaml").read_text(encoding="utf-8")


def _validate_id(name: str) -> str:
    """Return the name if it is a valid file id; raise ``FormateurError`` if not."""
    try:
        return TypeAdapter(FileId).validate_python(name)
    except ValidationError as error:
        raise FormateurError(f"NAME: {error.errors()[0]['ctx']['error']}") from None


# --- as text --------------------------------------------------------------------------------------


def _format_formation(data: Mapping[str, Any], day: date) -> str:
    """Return a formation file's YAML text, ending with a sample event in a comment."""
    header = _drop_empty({"format": FORMAT, **data})
    header["sources"] = {NOTES_SOURCE: {"description": "My notes"}}
    lines = [
        _format_yaml(header).replace("\nparties:", f"\n# {FICTIONAL_NOTE}\nparties:"),
        '# What happens: formateur add FILE "SENTENCE" --date DAY --source URL',
        "# Or write the keys, as in this made-up event, and put its source among those above.",
        "events:",
        f"  # - date: {day}",
        "  #   commits: {id: reds-never-with-blues, by: [reds], never_with: [blues]}",
        f"  #   sources: [{NOTES_SOURCE}]",
    ]
    return "\n".join(lines) + "\n"


def _drop_empty(data: Any) -> Any:
    """Return nested dictionaries without the keys whose value is empty, zero, false or None."""
    if isinstance(data, dict):
        return {key: cleaned for key, value in data.items() if (cleaned := _drop_empty(value))}
    return data


def _format_yaml(data: Mapping[str, Any]) -> str:
    """Serialise a file's data as YAML, in block style down to the depths in ``BLOCK_DEPTHS``."""
    return "".join(
        f"{line}\n"
        for key, value in data.items()
        for line in _format_lines(key, value, BLOCK_DEPTHS.get(key, 0))
    )


def _format_lines(key: str, value: Any, depth: int) -> Iterator[str]:
    """Yield the YAML lines of a key and its value: block style for ``depth`` levels, then flow."""
    if depth:
        yield f"{key}:"
        for child_key, child in value.items():
            yield from (f"  {line}" for line in _format_lines(child_key, child, depth - 1))
    elif key == "ballots":
        yield f"{key}:"
        yield from (f"  - {to_flow_yaml(entry)}" for entry in value)
    else:
        yield to_flow_yaml({key: value})[1:-1]
