"""One run of the sweep, from the choice of days to the report."""

import argparse
import re
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from pathlib import Path

from checkouts import ROOT

from sweep.changes import (
    KNOWN_FAULTS,
    Example,
    compare,
    group,
    known_faults,
    render,
    unexpected_faults,
)
from sweep.versions import (
    FOLDER,
    LIBRARY,
    Job,
    SweepError,
    Version,
    commit_files,
    folder_files,
    git,
)

README_COMMAND = re.compile(r"(?m)^\$ formateur (.+?)(?: +#.*)?$")
BROKEN, UNFINISHED = 1, 2  # exit statuses


@dataclass(frozen=True)
class Sweep:
    """A run on the working ``tree``, perhaps against a ``base``.

    It asks all swept days of the ``places`` if it ``is_whole``, and else their sample.
    """

    tree: Version
    base: Version | None
    places: Sequence[str]
    is_whole: bool
    seed: int = 0
    workers: int = 2

    def run(self, report: Path) -> int:
        """Print the kinds of fault and change, write all into ``report``, and return the status."""
        days = self.choose_days()
        examples = [] if len(self.places) < len(self.tree.places) else _readme_examples()
        asking, checks = [], [job._replace(task="check") for job in days]
        for answer, check in zip(days, checks, strict=True):
            asking += [answer, check]
        self.tree.do(asking, "days", self.workers)
        changes = {}
        if self.base:
            self.base.do(days, "days", self.workers)
            for version in (self.tree, self.base) if examples else ():
                version.do(examples, "the README's commands", self.workers)
            changes = group(self._changes(self.base, [*days, *examples]))
        faults = group(self._faults(checks))

        summary = self._summarize(checks, is_broken=bool(faults), has_changes=bool(changes))
        short, whole = summary, summary
        for title, kinds in (("Changes", changes), ("Broken invariants", faults)):
            if kinds:
                short += render(title, kinds)
                whole += render(title, kinds, is_whole=True)
        report.write_text(whole, encoding="utf-8")
        if changes or faults:
            short += f"{summary}Every case is in {_shown(report)}.\n"
        print(short.strip())  # noqa: T201
        return BROKEN if faults else 0

    def choose_days(self) -> list[Job]:
        """Return a job for the answers of each day that this run asks."""
        choices = [Job("choose", place, (self.seed,)) for place in self.places]
        self.tree.do(choices, "choosing the days of polities", self.workers)
        changed, jobs = self._changed_days(), []
        for choice in choices:
            chosen = self.tree.result(choice)
            swept = chosen["days"]
            asked = swept if self.is_whole else chosen["sample"]
            for day in changed.get(choice.place, ()):
                if min(swept) <= day <= max(swept):
                    # A day that has lost its event may no longer be swept.
                    asked[day] = swept.get(day, ["brief", "why"])
            jobs += [Job("answer", choice.place, item) for item in sorted(asked.items())]
        return jobs

    def _changed_days(self) -> dict[str, set[str]]:
        """Return by polity the days whose events differ from the base's, and the mornings after."""
        tree, base = self.tree, self.base
        if base is None:
            return {}
        edited = [place for place in self.places if tree.files_of(place) != base.files_of(place)]
        jobs, changed = [Job("events", place) for place in edited], {}
        for version in (tree, base) if jobs else ():
            version.do(jobs, "reading the edited polities", self.workers)
        for job in jobs:
            days = {day for day, _ in tree.result(job).items() ^ base.result(job).items()}
            mornings = {str(date.fromisoformat(day) + timedelta(days=1)) for day in days}
            changed[job.place] = days | mornings
            if not self.is_whole:
                _say(
                    f"The files of {job.place} differ, and the events of {len(days)} days. "
                    f"PLACES={job.place} asks all its days."
                )
        return changed

    def _changes(self, base: Version, jobs: Sequence[Job]) -> Iterator[tuple[str, Example]]:
        for job in jobs:
            yield from compare(job.place, job.arguments[0], base.result(job), self.tree.result(job))

    def _faults(self, checks: Sequence[Job]) -> Iterator[tuple[str, Example]]:
        known = known_faults()
        for job in checks:
            yield from unexpected_faults(job.place, job.arguments[0], self.tree.result(job), known)

    def _summarize(self, checks: Sequence[Job], *, is_broken: bool, has_changes: bool) -> str:
        asked = {(job.place, job.arguments[0]) for job in checks}
        known = sum((place, day) in asked for _, place, day in known_faults())
        sentences = [f"{len(asked):,} days were asked."]
        if self.base:
            verdict = "Some answers differ" if has_changes else "No answer differs"
            sentences.append(f"{verdict} from {self.base.name}.")
        if is_broken:
            sentences.append("Invariants are broken.")
        elif known:
            sentences.append(f"The invariants hold, apart from {known} in {KNOWN_FAULTS.name}.")
        else:
            sentences.append("The invariants hold.")
        return " ".join(sentences) + "\n\n"


def _readme_examples() -> list[Job]:
    commands = README_COMMAND.findall((ROOT / "README.md").read_text(encoding="utf-8"))
    today = str(date.today())  # noqa: DTZ011 - as the commands read it
    return [Job("example", "README", (today, command)) for command in commands]


def _shown(path: Path) -> Path:
    return path.relative_to(ROOT) if path.is_relative_to(ROOT) else path


def _say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)  # noqa: T201


def _base(revision: str, tree: Version) -> Version:
    """Return the version of a commit; say which it is, and warn if it is the working ``tree``."""
    commit = git("rev-parse", "--verify", "--short", f"{revision}^{{commit}}").decode().strip()
    title = git("log", "-1", "--format=%s", commit).decode().strip()
    base = Version.of(commit, commit_files(commit))
    _say(f"The base is {revision}: {commit}, “{title}”.")
    if base.folder == tree.folder:
        _say(
            "Warning: the base has the same code and record as the working tree, so no answer can "
            "differ. Name the commit before your change: make diff BASE=…"
        )
    return base


def _parser(description: str) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(
        "python -m sweep",
        description=description,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    parser.add_argument("places", nargs="*", help="ids of polities, which are swept whole")
    parser.add_argument("--base", help="the commit to compare with; by default none")
    parser.add_argument("--all", action="store_true", help="all swept days, and not a sample")
    parser.add_argument("--seed", type=int, default=0, help="draws the days without an event")
    parser.add_argument("--workers", type=int, default=2)
    return parser


def main(description: str) -> int:
    """Run the sweep that the command line asks for, and return the exit status."""
    options, report = _parser(description).parse_args(), FOLDER / "report.md"
    report.unlink(missing_ok=True)  # nobody may take an earlier run's for that of this one
    try:
        tree = Version.of("working tree", folder_files(ROOT))
        if unknown := sorted({*options.places} - {*tree.places}):
            _say(f"No polity has the id {', '.join(unknown)}; the ids are folders of {LIBRARY}.")
            return UNFINISHED
        base = _base(options.base, tree) if options.base else None
        places, is_whole = sorted({*options.places}), options.all or bool(options.places)
        sweep = Sweep(tree, base, places or tree.places, is_whole, options.seed, options.workers)
        return sweep.run(report)
    except SweepError as error:
        _say(str(error))
    except KeyboardInterrupt:
        _say("Interrupted.")
    _say("The run did not end, so it has no result. Run it again to resume.")
    return UNFINISHED
