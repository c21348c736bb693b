"""Check what a new record changes, try it out, and so fill its cache.

Once installed, a record is read without checks. ``installation.py`` runs this module as a process
whose ``LIBRARY`` is the new record, and reads one JSON object from each line of its output.
Each step reads a stranger's files, so it runs within the limits of a `Parser`.
"""

import gc
import json
import sys
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from datetime import date
from functools import partial
from pathlib import Path
from typing import Literal

from formateur.errors import FormateurError
from formateur.importers.parsing import Limits, ParseError, Parser
from formateur.record.catalog.countries import (
    PLACES,
    countries,
    country_groups,
    eu_memberships,
    sovereign_of,
    world_regions,
)
from formateur.record.catalog.library import (
    LIBRARY,
    POLITY_FILE,
    constitution_files,
    library_formations,
    library_polities,
    read_data,
)
from formateur.record.model.polls import Poll, list_members
from formateur.releases.changes import describe_polity, describe_shared
from formateur.releases.prefill import fill_polity, fill_shared
from formateur.storage.archive import Archive
from formateur.storage.file_checks import check_file
from formateur.storage.files import load_period, load_polity
from formateur.storage.formats.yaml_reader import read_yaml
from formateur.storage.polities import library_polity
from formateur.storage.poll_files import LICENCES, shipped_averages, shipped_polls
from formateur.voting.scalars import FrozenModel, Text
from formateur.web.views.polity_page import PolityPage

STEP_LIMITS = Limits(seconds=300, result_bytes=1_000_000)
ANSWER_MEMORY_BYTES = 1_000_000_000  # the forecast of one page may take over 300 MB
SHARED = ""  # in the place of a polity's id
Step = tuple[str, Callable[[], Iterator[str] | None]]  # a name, and a function that finds problems


class Place(FrozenModel):
    """An entry of ``places.yaml``."""

    name: Text
    kind: Literal["former", "region"]
    note: Text | None = None
    code: str = ""
    aliases: tuple[Text, ...] = ()


def inspect(old: Path) -> None:
    """Print the problems of the record in use or, if it has none, how it differs from another."""
    changed = _changed_files(old)
    shared = changed.pop(SHARED, [])
    for name in list(changed):
        if (old / name).is_dir() and not (LIBRARY / name).exists():
            del changed[name]
            _send(polity=name, lines=[f"{name}: removed, with its whole record"])
    # Each stage relies on what those before it have checked.
    checks: list[list[Step]] = [
        [(name, partial(_check_syntax, name)) for name in shared if name.endswith(".yaml")],
        [(f"the files of {name}", partial(_polity_problems, name)) for name in changed],
        [("places and regions", _place_problems)],
        [(f"the polls of {name}", partial(_poll_problems, name)) for name in changed],
        [("what all countries share", _shared_problems)],
    ]
    answers: list[list[Step]] = [
        [(f"the answers for {name}", partial(_try, name, changed[name], old)) for name in changed],
        [(f"the tables of {name}", partial(fill_polity, name)) for name in library_polities()],
        [("the tables of the world", fill_shared)],
    ]
    if not _all_pass(checks, Parser()):
        return
    if _all_pass(answers, Parser(ANSWER_MEMORY_BYTES)) and shared:
        _send(polity=SHARED, lines=describe_shared(shared))


def _all_pass(stages: Sequence[Sequence[Step]], parser: Parser) -> bool:
    return all(_passes(steps, parser) for steps in stages)


def _passes(steps: Sequence[Step], parser: Parser) -> bool:
    problems: list[str] = []
    for number, (name, find_problems) in enumerate(steps, 1):
        _send(step=name, done=number / len(steps))
        try:
            problems += parser.run(partial(_problems_of, name, find_problems), STEP_LIMITS)
        except ParseError as error:
            problems.append(f"the check of {name} did not come to an end: {error}")
    for problem in problems:
        _send(problem=problem.replace(str(LIBRARY), "").lstrip("/\\"))
    return not problems


def _problems_of(name: str, find_problems: Callable[[], Iterator[str] | None]) -> list[str]:
    gc.set_threshold(500_000)  # as the command line does
    try:
        return list(find_problems() or ())
    except FormateurError as error:
        return str(error).splitlines()
    except MemoryError:
        raise  # the parser tries again in a new process
    except Exception as error:  # noqa: BLE001 - it would stop a command in the same way
        return [f"{name} cannot be read ({type(error).__name__}: {error!s:.200})"]


def _send(**message: object) -> None:
    print(json.dumps(message), flush=True)  # noqa: T201 - to the parent process


def _changed_files(old: Path) -> dict[str, list[str]]:
    """Return the files that are new, changed or gone, by the id of their polity."""
    before, after = Archive.from_folder(old).files, Archive.from_folder(LIBRARY).files
    changed = defaultdict(list)
    for name in sorted({name for name, _ in before.items() ^ after.items()}):
        folder, _, file = name.rpartition("/")
        owner = file.partition(".")[0] if name.endswith(".csv") else folder
        changed[SHARED if owner == "polls" else owner].append(name)
    return dict(sorted(changed.items()))


def _check_syntax(name: str) -> None:
    if (LIBRARY / name).exists():
        read_yaml(LIBRARY / name)


def _polity_problems(polity_id: str) -> Iterator[str]:
    folder = LIBRARY / polity_id
    if polity_id not in library_polities():
        yield f"{polity_id} has files, but no {POLITY_FILE}"
        return
    for path in (*constitution_files(folder).values(), folder):
        yield from (str(problem) for problem in check_file(path) if not problem.warning)


def _place_problems() -> Iterator[str]:
    for place in read_data(PLACES)["places"]:
        Place.model_validate(place)
    codes = {place.slug: code for code, place in countries().items()}
    for polity_id in library_polities():
        polity = library_polity(polity_id)
        if (polity.id, polity.file.code) != (polity_id, codes.get(polity_id)):
            yield f"{polity_id}: its id and name must be its folder's, and its code its own"
        elif sovereign_of(polity.file.code) not in world_regions():
            yield f"{polity_id} is in no region of world-regions.yaml"


def _poll_problems(polity_id: str) -> Iterator[str]:
    where, polls = f"the polls of {polity_id}", shipped_polls(polity_id)
    if any(poll.credit not in LICENCES for poll in polls):
        yield f"{where} have a credit whose licence is not known"
    weeks = shipped_averages(polity_id, date.min, date.max)
    if weeks != sorted(weeks, key=lambda week: week.day):
        yield f"{where} are not in order of date"
    for week in weeks:
        is_dated = week.newest <= week.day and 0 <= week.mean_age_days < float("inf")
        if Poll(week.day, "", week.shares).faults() or week.pollsters < 1 or not is_dated:
            yield f"{where} have an impossible average on {week.day}"
    parties = set[str]().union(*(poll.shares for poll in polls), *(week.shares for week in weeks))
    for party in sorted({*list_members(*parties)} - library_polity(polity_id).file.parties.keys()):
        yield f"{where} name the unknown party {party!r}"


def _shared_problems() -> Iterator[str]:
    for read in (eu_memberships, country_groups):
        read()
    lead = read_yaml(LIBRARY / "front.yaml").data["lead"]
    if lead["formation"] not in library_formations():
        yield "front.yaml names a formation that the record does not have"
        return
    load_period(lead["formation"]).on(str(lead["date"]))


def _try(polity_id: str, files: Sequence[str], old: Path) -> None:
    """Work out a polity's page and brief for its last day, and say what has changed."""
    polity = library_polity(polity_id)
    situation = polity.on(polity.ends)
    PolityPage(situation).html()
    before = load_polity(old / polity_id, validate=False) if (old / polity_id).is_dir() else None
    _send(polity=polity_id, lines=describe_polity(polity, before, files))
    if before and polity.ends < before.ends:
        _send(moved_back=polity.name)


if __name__ == "__main__":
    if not LIBRARY.samefile(sys.argv[2]):
        sys.exit("the record to check is not the one in use")
    inspect(Path(sys.argv[1]))
