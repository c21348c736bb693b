"""Starter files for ``formateur new``: formations, constitutions and overlays that pass ``check``.

A new formation has the real seats and government wherever the library has them.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import field
from datetime import date
from itertools import chain
from pathlib import Path
from typing import Any

from pydantic import TypeAdapter, ValidationError

from formateur.constitution.outline import Outline, complete_outline, expand_outline
from formateur.constitution.procedure import Procedure
from formateur.deprecation import Deprecation
from formateur.editing.starting_point import StartingPoint, find_starting_point
from formateur.errors import FormateurError, UnknownNameError
from formateur.formatting import capitalize, fold_text, format_date
from formateur.frozen import frozen_dataclass
from formateur.record.countries import find_place, nearest_country
from formateur.record.formation import Formation
from formateur.record.library import EXAMPLES, LIBRARY, constitution_files, library_constitutions
from formateur.record.release import PACKAGED
from formateur.record.schema import FORMAT
from formateur.storage.checks.header_checks import NOTES_SOURCE
from formateur.storage.files import load_constitution
from formateur.storage.formats.atomic_write import has_content, save_new
from formateur.storage.formats.yaml_edit import to_flow_yaml
from formateur.storage.lookup import YEAR, find_polity
from formateur.storage.polities import PolityFolder, library_polity
from formateur.voting.references import find_references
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
OUTLINE_HEADER = """\
# The rules of today in outline, not the whole constitution: compare them with its text.
# Where the outline is silent, a vote that is tied or lost is held again.
"""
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


@frozen_dataclass()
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
    """Return a starter file for a formation, filled in from the library where possible.

    Parameters
    ----------
    place_text
        A country or a region, optionally with a year, which stands for the last day of that year.
        One that the library lacks gets made-up seats and rules, to be replaced.
    today
        The current date.
    day
        The date whose state the file starts from; by default ``today``. A future date is taken as
        an election date.
    election
        Start instead from the parliament elected on this date.
    constitution
        An id or a path. The default is the first that exists of: a file ``COUNTRY-YEAR.yaml`` in
        the working directory, the library's constitution, an outline of the rules.

    Raises
    ------
    FormateurError
        If the dates conflict, or the place is spelt almost as one of the library.
    """
    day, election = _starting_days(place_text, today, day, election)
    place = YEAR.sub("", place_text).strip(" -")
    reference_day = election or day or today
    if own := constitution or _find_local_constitution(_slug(place)):
        procedure = load_constitution(own).on(reference_day)
        try:
            start = _starting_point(place, day, election)
        except FormateurError:
            return _fictional_template(
                _formation_id(place, reference_day), procedure, reference_day
            )
        return _own_rules_template(start, procedure, reference_day)
    known = find_place(place)
    if not (known and known.has_government):
        return _region_template(known.name if known else place, reference_day)
    start = _starting_point(place, day, election)
    name = _formation_id(start.polity.id, reference_day)
    if not election and _is_followed_wait(start):
        return copy_formation(name, start.situation.formation)
    return _library_rules_template(name, start)


def _starting_days(
    place_text: str, today: date, day: date | None, election: date | None
) -> tuple[date | None, date | None]:
    """Return the day or else the election that a file starts from; neither for the present."""
    if day and election:
        raise FormateurError("give a day or --election, not both: the file begins on one of them")
    if day and day > today:
        return None, day
    year = YEAR.search(place_text)
    if day or election or not year:
        return day, election
    if int(year[0]) > today.year:
        raise FormateurError(
            f"{year[0]} is still to come; give the day of its election: --election DATE"
        )
    return min(date(int(year[0]), 12, 31), today), None


def _starting_point(place: str, day: date | None, election: date | None) -> StartingPoint:
    start = find_starting_point(library_polity(find_polity(place)), day, election)
    Deprecation.COPIED_RECORD.warn()
    return start


def _is_followed_wait(start: StartingPoint) -> bool:
    return start.situation.formation.is_day_by_day and not start.situation.state.government_since


def _own_rules_template(start: StartingPoint, procedure: Procedure, day: date) -> Template:
    """Return a file under a user's rules: with the library's seats, if they fit."""
    name = _formation_id(start.polity.id, day)
    if start.fills_chambers(procedure):
        return _factual_template(name, start, procedure)
    return _fictional_template(name, procedure, day)


def _library_rules_template(name: str, start: StartingPoint) -> Template:
    """Return a file under the constitution of its time if the seats fit, else under an outline."""
    constitutions = constitution_files(LIBRARY / start.polity.id)
    if earlier := [key for key in constitutions if int(key[-4:]) < start.day.year]:
        procedure = load_constitution(earlier[-1]).on(start.day, known=date.max)
        if start.fills_chambers(procedure):
            return _factual_template(name, start, procedure)
    return _outline_template(name, start)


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


def _factual_template(name: str, start: StartingPoint, procedure: Procedure) -> Template:
    """Return a starter file with the real seats and government of a starting point."""
    caveats = [f"To be corrected: {caveat}." for caveat in start.caveats(procedure)]
    return Template(
        name,
        _format_formation({"formation": name, **start.header_data(procedure)}, start.day, caveats),
        caveats,
    )


def copy_formation(name: str, formation: Formation) -> Template:
    """Return a formation of the library as a self-contained file with a new id and all its events.

    While a government is being formed, the seats alone would not say which step is pending.
    """
    events = [entry.event for entry in formation.entries]
    header = formation.file.model_dump(mode="json", by_alias=True, exclude_defaults=True)
    # In the library, an election or a count brings in a party by naming it.
    references = chain(*map(find_references, (*formation.file.earlier, *events)))
    named = {reference.name for reference in references}
    formed = {getattr(event.what, "forms", None) for event in events}
    for party_id in sorted(
        named & formation.known_parties.keys() - formed - {*formation.file.blocs}
    ):
        party = formation.known_parties[party_id].model_dump(mode="json", exclude_defaults=True)
        header["parties"].setdefault(party_id, party)
    header |= {"formation": name, "earlier": [event.to_data() for event in formation.file.earlier]}
    header |= {"customs": formation.documents[""].data.get("customs")}
    header |= {"until": None, "as_of": formation.ends}
    header.pop("events", None)
    data = {key: value for key, value in {"format": FORMAT, **header}.items() if value}
    data["events"], data["sources"] = [event.to_data() for event in events], data.pop("sources")
    text = _format_yaml(data)
    note = (
        "The library follows this formation day by day: "
        f"this is a copy of {formation.id}, with all its events."
    )
    return Template(name, text, [note])


def _outline_template(name: str, start: StartingPoint) -> Template:
    """Return a starter file with a companion constitution generated from the country's outline."""
    polity, rules_id = start.polity, f"{name}-rules"
    outline = PolityFolder(LIBRARY / polity.id).outline(polity, date.max)
    office = polity.file.head_of_government.title_on(start.day)
    raw = expand_outline(outline, country=polity.name, chambers=polity.file.chambers, office=office)
    seats = start.seat_source
    raw["chambers"]["lower"]["members"] = seats.composition().whole.members
    upper = raw["chambers"].pop("upper", None)
    members = sum(split.get("upper", 0) for split in (*seats.seats.values(), seats.vacant))
    if upper and (members := members or int(upper["members"])):
        raw["chambers"]["upper"] = {**upper, "members": members}
    raw = {"format": FORMAT, **complete_outline(raw, outline.cite), "constitution": rules_id}
    raw = _drop_empty(raw)
    template = _factual_template(name, start, Procedure.model_validate(raw))
    note = "The rules are those of today, in outline: compare them with the constitution."
    return Template(
        name,
        template.text,
        [*template.notes, note],
        {f"{rules_id}.yaml": OUTLINE_HEADER + _format_yaml(raw)},
    )


def _region_template(place: str, day: date) -> Template:
    """Return a starter file for a place that the library lacks, with rules to be replaced."""
    if not place:
        raise FormateurError("name a place before the year: formateur new Italy 2020")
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
    raw = _drop_empty({"format": FORMAT, **complete_outline(raw, None)})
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
    return Template(name, _format_formation(data, day, [FICTIONAL_NOTE]))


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


def new_overlay(formation: Formation) -> Template:
    """Return a starter overlay for a formation, with one sample event on its last day."""
    name = formation.record.id
    text = (
        _read_template("overlay")
        .replace("POLITY", name)
        .replace("DATE", formation.ends.isoformat())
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


def _format_formation(data: Mapping[str, Any], day: date, caveats: Sequence[str]) -> str:
    """Return a formation file's YAML text, ending with commented-out sample events."""
    header = _drop_empty({"format": FORMAT, **data})
    header["sources"] = {**header.get("sources", {}), NOTES_SOURCE: {"title": "My notes"}}
    comments = "".join(f"# {caveat}\n" for caveat in caveats)
    lines = [
        _format_yaml(header).replace("\nparties:", f"\n{comments}parties:"),
        "# What happens: a day and a sentence, as in these made-up ones.",
        "# Where you read it goes on the next line, and into the sources above.",
        "# Then 'formateur check --fix FILE' converts the sentences to keys.",
        "events:",
    ]
    for sentence in _sample_sentences(header):
        entry = to_flow_yaml({day: capitalize(sentence)})[1:-1]
        lines += [f"  # - {entry}", f"  #   sources: [{NOTES_SOURCE}]"]
    return "\n".join(lines) + "\n"


def _sample_sentences(header: Mapping[str, Any]) -> Iterator[str]:
    """Yield example event sentences that use the parties and people of a new formation file."""
    parties = {
        party_id: party
        for party_id, party in header["parties"].items()
        if not party.get("independents")
    }
    names = {
        party_id: f"{party.get('article', '')} {party.get('short', party['name'])}".strip()
        for party_id, party in parties.items()
    }
    cabinet = [
        party_id
        for party_id in names
        if party_id in header.get("government", {}).get("cabinet", ())
    ]
    if cabinet:
        yield f"{names[cabinet[:2][-1]]} leaves the cabinet."
    if "holders" in header:
        yield f"{next(iter(header['people'].values()))['name']} resigns."
    if len(names) > 1:
        first, second, *_ = names.values()
        yield f"{first} will take no part in a government with {second}."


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
    elif key in ("ballots", "earlier", "events", "customs"):
        yield f"{key}:"
        yield from (f"  - {to_flow_yaml(entry)}" for entry in value)
    else:
        yield to_flow_yaml({key: value})[1:-1]
