"""Write the library's weekly poll averages, and the newest poll of each pollster.

Usage: python tools/ship_polls.py FILE...

The files are copies of dawum's database or of SwedishPolls. Where two have a poll of the same
pollster and day, the later file counts.
"""

import argparse
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from pathlib import Path

from packaged_record import require_packaged

from formateur.editing.importers.poll_reader import read_polls
from formateur.forecasting.poll_average import average_polls, last_election, newest_polls
from formateur.record.polity import Polity
from formateur.record.polls import Poll, PollAverage
from formateur.storage.formats.atomic_write import save
from formateur.storage.polities import library_polity
from formateur.storage.poll_files import LICENCES, SHIPPED_POLLS, format_averages, format_polls

FIRST_DAY = date(1970, 1, 1)
SATURDAY = 5  # the eve of an election on a Sunday


def weekly_averages(polity: Polity, polls: Sequence[Poll]) -> Iterator[PollAverage]:
    """Yield the average on each Saturday that ends a week with a new poll, oldest first."""
    days = {poll.published for poll in polls if poll.published >= FIRST_DAY}
    for saturday in sorted({day + timedelta((SATURDAY - day.weekday()) % 7) for day in days}):
        if average := average_polls(polls, saturday, last_election(polity, saturday)):
            yield average


def ship(paths: Sequence[Path], folder: Path = SHIPPED_POLLS) -> None:
    """Write two files for each polity that has polls; exit if any poll has no known licence."""
    polls_by_polity: dict[str, list[Poll]] = {}
    for path in paths:
        for polity_id, polls in read_polls(path).items():
            if any(poll.credit not in LICENCES for poll in polls):
                raise SystemExit(f"{path}: only polls of dawum.de and SwedishPolls may be shipped")
            polls_by_polity.setdefault(polity_id, []).extend(polls)
    for polity_id, polls in sorted(polls_by_polity.items()):
        averages = list(weekly_averages(library_polity(polity_id), polls))
        last_day = max(poll.published for poll in polls)
        save(folder / f"{polity_id}.weekly.csv", format_averages(averages))
        save(folder / f"{polity_id}.newest.csv", format_polls(newest_polls(polls, last_day)))
        print(f"{polity_id}: {len(averages)} weeks, last poll on {last_day}")


if __name__ == "__main__":
    require_packaged()
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("files", type=Path, nargs="+", metavar="FILE")
    ship(parser.parse_args().files)
