"""List the answers that differ from those of a base commit, grouped by kind.

    make diff                      # a fixed sample, against the last commit
    make diff BASE=main ALL=1      # every day with an event, and a day between any two
    make diff PLACES="iraq japan"  # all those days of some polities

Every day gets ``brief``, ``why``, ``coalitions`` and two votes, with their tables. A sample of days
gets ``forecast``, and the last day of a formation its timeline and its exported tables.

A polity whose files differ from the base is compared in full. Both sides are asked through public
names only, so any commit since 1.0 can be the base. Its answers are kept in ``build/diff``.
"""

import argparse
import gc
import io
import json
import subprocess
import sys
import tempfile
from collections import defaultdict
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import redirect_stderr, redirect_stdout
from datetime import date
from functools import partial
from hashlib import sha256
from inspect import getsource
from itertools import pairwise
from pathlib import Path
from typing import Any, NamedTuple
from zipfile import ZipFile
from zlib import crc32

from checkouts import ROOT, Checkout, run_script

import formateur as fm
from formateur.cli import run

FOLDER = ROOT / "build" / "diff"
LIBRARY = "src/formateur/library"
ONE_IN_FOLLOWED, ONE_IN_OTHERS = 32, 80  # the sample, of days in formations and of other days
ONE_IN_FORECAST = 16  # of the days that are asked; a polity's last day always has a forecast
BATCH = 150  # days that one process answers
EXAMPLES = 8  # of each kind, in the terminal
VOTES = ("budget", "bill")
WHOLE = "other fields (checksum)"

Day = tuple[str, str]  # a polity's id and an ISO date
Answers = dict[str, dict[str, str]]  # by "polity date", then by kind, such as "brief: lead"


class Change(NamedTuple):
    """One answer, before and after."""

    day: str
    old: str
    new: str


def days_of(name: str, *, everything: bool) -> Iterator[Day]:
    """Yield a polity's days with events and the days midway between them, or a sample of these.

    A day is sampled by its own checksum, so that a new event does not change the other days.
    """
    polity = fm.load(name)
    for period in polity.periods():
        dated = {period.begins, period.ends, *(entry.day for entry in period.entries)}
        between = {first + (last - first) // 2 for first, last in pairwise(sorted(dated))}
        one_in = ONE_IN_FOLLOWED if period.is_day_by_day else ONE_IN_OTHERS
        for day in sorted(dated | between):
            is_last = day == polity.ends or (period.is_day_by_day and day == period.ends)
            if everything or is_last or crc32(f"{name} {day}".encode()) % one_in == 0:
                yield name, str(day)


def answer_days(days: list[Day]) -> Answers:
    """Ask every question on some days. This runs on the code of either side."""
    answers: Answers = defaultdict(dict)
    for name, day in days:
        for command, ask in questions(name, day).items():
            try:
                parts = ask()
            except Exception as error:  # noqa: BLE001 - a crash is a difference to report
                parts = {"error": f"{type(error).__name__}: {error}"}
            answers[f"{name} {day}"] |= {f"{command}: {part}": parts[part] for part in parts}
    return answers


def questions(name: str, day: str) -> dict[str, Callable[[], dict[str, str]]]:
    """Return the questions of a day by their command; none if this side has no such day."""
    try:
        polity = fm.load(name)
        situation = polity.on(day)
    except fm.FormateurError:
        return {}
    days, is_latest = polity.range_on(date.fromisoformat(day)), day == str(polity.ends)
    asked = {
        "brief": lambda: summarize(fm.brief(situation).to_data()),
        "why": lambda: summarize(fm.why(situation).to_data()),
    }
    for vote in VOTES:
        asked[vote] = lambda vote=vote: summarize(fm.brief(situation, vote=vote).to_data())
    if days.is_day_by_day or is_latest:
        asked["coalitions"] = lambda: summarize(run_command("coalitions", name, "--date", day))
    if is_latest or int(sha256(f"{name} {day}".encode()).hexdigest(), 16) % ONE_IN_FORECAST == 0:
        asked["forecast"] = lambda: summarize(fm.forecast(situation).to_data())
    if days.is_day_by_day and day == str(days.until or polity.ends):
        asked["timeline"] = lambda: summarize(run_command("timeline", days.id))
        asked["export"] = partial(export, polity.formation(days.id))
    return asked


def export(formation: fm.Formation) -> dict[str, str]:
    """Return the size and a checksum of each table that is exported of a formation."""
    parts = {}
    for name, table in fm.tables(formation).items():
        parts[name] = f"{len(table.rows)} rows, checksum {crc32(table.to_csv().encode()):08x}"
    return parts


def run_command(*arguments: str) -> dict[str, Any]:
    """Return the JSON of a command that has no Python name."""
    with redirect_stdout(io.StringIO()) as output, redirect_stderr(io.StringIO()) as errors:
        status = run([*arguments, "--format", "json"])
    if status:
        raise fm.FormateurError(errors.getvalue().strip())
    return json.loads(output.getvalue())


def summarize(report: dict[str, Any]) -> dict[str, str]:
    """Return the parts of a report's JSON that are compared."""
    lead, routes, others, tables = [], [], [], []
    for section in report["sections"]:
        texts = [sentence["text"] for sentence in section.get("sentences", ())]
        (lead if section["type"] == "lead" else others).extend(texts)
        others += [obstacle["sentence"]["text"] for obstacle in section.get("obstacles", ())]
        others += [sentence["text"] for sentence in section.get("otherwise", ())]
        if section["type"] == "seats":
            others += [f"{row['label']} {row['seats']}." for row in section["rows"]]
        if section["type"] == "table":
            tables.append(f"{section['topic']}: {json.dumps(section['rows'], ensure_ascii=False)}")
        for route in section.get("routes", ()):
            parties = " ".join([*route["supporters"], "/", *route["tolerating"]])
            leader = route["leader"] or route["leading_party"]
            routes.append(f"{leader}: {parties}, breaking {route['breaks']}")
    verdict = (str(report["answer"][field]) for field in ("goal", "candidate", "verdict"))
    whole = json.dumps(report | {"generator": None}, sort_keys=True, default=str)
    return {
        "lead": " ".join(lead),
        "verdict": " ".join(verdict),
        "first route": "".join(routes[:1]),
        "other routes": "; ".join(routes[1:]),
        "other sections": " ".join(others),
        "tables": " ".join(tables),
        WHOLE: f"{crc32(whole.encode()):08x}",
    }


def git(*arguments: str) -> bytes:
    """Return what git prints, or exit with its message."""
    process = subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, check=False)  # noqa: S603, S607
    if process.returncode:
        sys.exit(f"git {' '.join(arguments)}: {process.stderr.decode().strip()}")
    return process.stdout


def check_out(base: str) -> Checkout:
    """Unpack the code and data of a commit, unless that has been done."""
    folder = FOLDER / git("rev-parse", "--verify", f"{base}^{{commit}}").decode()[:12]
    if not folder.exists():
        FOLDER.mkdir(parents=True, exist_ok=True)
        unfinished = Path(tempfile.mkdtemp(dir=FOLDER))
        with ZipFile(io.BytesIO(git("archive", "--format=zip", base, "src", "packages"))) as files:
            files.extractall(unfinished)
        unfinished.rename(folder)
    return Checkout(folder)


def changed_polities(base: str) -> set[str]:
    """Return the folders of the library in which a file is new, or differs from the base."""
    paths = git("diff", "--name-only", base, "--", LIBRARY)
    paths += git("ls-files", "--others", "--exclude-standard", LIBRARY)
    return {Path(path).relative_to(LIBRARY).parts[0] for path in paths.decode().splitlines()}


def base_answers(base: Checkout, days: list[Day]) -> Answers:
    """Return the answers of the base, from a file if it has been asked the same before."""
    asked = [
        days,
        VOTES,
        ONE_IN_FORECAST,
        *map(getsource, (answer_days, questions, summarize, export)),
    ]
    path = base.folder / f"{sha256(json.dumps(asked).encode()).hexdigest()[:16]}.json"
    if not path.exists():
        path.write_text(json.dumps(base.run_task(answer_days, days)), encoding="utf-8")
    return json.loads(path.read_text(encoding="utf-8"))


def collect(
    ask: Callable[[list[Day]], Answers], days: list[Day], side: str, workers: int
) -> Answers:
    """Ask one side in batches, and say on stderr how far it is."""
    batches = [days[start : start + BATCH] for start in range(0, len(days), BATCH)]
    answers: Answers = {}
    with ThreadPoolExecutor(workers) as pool:
        for batch in pool.map(ask, batches):
            answers |= batch
            print(f"\r{side}: {len(answers)} of {len(days)} days", end="", file=sys.stderr)
    print(file=sys.stderr)
    return answers


def compare(old: Answers, new: Answers) -> dict[str, list[Change]]:
    """Return the answers that differ, by their kind."""
    changes = defaultdict(list)
    for day in sorted(old.keys() | new.keys()):
        before, after = old.get(day, {}), new.get(day, {})
        differing = {}
        for kind in before.keys() | after.keys():
            change = Change(day, before.get(kind, ""), after.get(kind, ""))
            if change.old != change.new:
                differing[kind] = change
        commands = [kind.partition(":")[0] for kind in differing]
        for kind, change in differing.items():
            # The checksum of the whole JSON is news only if no readable part differs.
            if not kind.endswith(WHOLE) or commands.count(kind.partition(":")[0]) == 1:
                changes[kind].append(change)
    return dict(sorted(changes.items()))


def render(changes: dict[str, list[Change]], days: int, limit: int | None = None) -> str:
    """Return the changes as Markdown: a table of their kinds, then up to ``limit`` of each."""
    if not changes:
        return f"No answer differs on {days} days.\n"
    table = [f"| of {days} days, these differ | days | polities |", "|---|---:|---:|"]
    details = []
    for kind, listed in changes.items():
        polities = {change.day.split()[0] for change in listed}
        table.append(f"| {kind} | {len(listed)} | {len(polities)} |")
        details += ["", f"## {kind}", "", "```diff"]
        step = max(len(listed) // limit, 1) if limit else 1  # examples from all over the alphabet
        for day, old, new in listed[::step][:limit]:
            details += [day, f"- {old or '(none)'}", f"+ {new or '(none)'}"]
        details.append("```")
    return "\n".join([*table, *details, ""])


def main() -> None:
    """Print examples of each kind of difference, and write all of them into a file."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("places", nargs="*", help="ids of polities; by default all")
    parser.add_argument("--base", default="HEAD")
    parser.add_argument("--all", action="store_true", help="every day, and not a sample")
    parser.add_argument("--workers", type=int, default=2)
    options = parser.parse_args()
    if unknown := sorted({*options.places} - {*fm.library_polities()}):
        parser.error(f"no polity has the id {', '.join(unknown)}; the ids are folders of {LIBRARY}")
    base, in_full = check_out(options.base), changed_polities(options.base) | {*options.places}
    days: list[Day] = []
    for name in options.places or fm.library_polities():
        days += dict.fromkeys(days_of(name, everything=options.all or name in in_full))
    old = collect(partial(base_answers, base), days, options.base, options.workers)
    new = collect(partial(Checkout(ROOT).run_task, answer_days), days, "now", options.workers)
    changes = compare(old, new)
    (FOLDER / "changes.md").write_text(render(changes, len(days)), encoding="utf-8")
    print(render(changes, len(days), EXAMPLES), end="")
    if changes:
        print("\nEvery difference is in build/diff/changes.md.")


if __name__ == "__main__":
    gc.set_threshold(100_000)  # as the program does: the search for cycles only costs time
    run_script(main, answer_days)
