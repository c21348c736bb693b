"""Write the library's weekly poll averages, and the newest poll of each pollster.

Usage: python tools/library/ship_polls.py

It ships the polls that `formateur update` has imported into FORMATEUR_HOME. Earlier weeks stay.
"""

import argparse
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, timedelta

from packaged_record import require_packaged

from formateur.polling.poll_average import average_polls, last_election, newest_polls
from formateur.record.catalog.library import library_polities
from formateur.record.model.polls import Poll, PollAverage, list_members
from formateur.record.polity import Polity
from formateur.storage import poll_files
from formateur.storage.formats.atomic_write import save
from formateur.storage.polities import library_polity
from formateur.storage.poll_files import (
    LICENCES,
    format_averages,
    format_polls,
    shipped_averages,
    shipped_polls,
    user_polls,
)

FIRST_DAY = date(1970, 1, 1)
SATURDAY = 5  # the eve of an election on a Sunday


def weekly_averages(polity: Polity, polls: Sequence[Poll]) -> Iterator[PollAverage]:
    """Yield the average on each Saturday that ends a week with a new poll, oldest first."""
    days = {poll.published for poll in polls if poll.published >= FIRST_DAY}
    for saturday in sorted({day + timedelta((SATURDAY - day.weekday()) % 7) for day in days}):
        if average := average_polls(polls, saturday, last_election(polity, saturday)):
            yield average


def ship(polls_by_polity: Mapping[str, Sequence[Poll]]) -> None:
    """Write two files for each polity; exit if a poll has no known licence, or an unknown party."""
    folder = poll_files.SHIPPED_POLLS
    for polity_id, new in sorted(polls_by_polity.items()):
        polity = library_polity(polity_id)
        if any(poll.credit not in LICENCES for poll in new):
            raise SystemExit(f"{polity_id}: only polls with one of these credits: {[*LICENCES]}")
        parties = list_members(*(key for poll in new for key in poll.shares))
        if unknown := {*parties} - {*polity.file.parties}:
            raise SystemExit(f"{polity_id}: first add {sorted(unknown)} to its polity.yaml")
        polls, first_day = [*shipped_polls(polity_id), *new], min(poll.published for poll in new)
        weeks = {week.day: week for week in shipped_averages(polity_id, date.min, date.max)}
        weeks |= {
            week.day: week for week in weekly_averages(polity, polls) if week.day >= first_day
        }
        last_day = max(poll.published for poll in polls)
        save(
            folder / f"{polity_id}.weekly.csv", format_averages(weeks[day] for day in sorted(weeks))
        )
        save(folder / f"{polity_id}.newest.csv", format_polls(newest_polls(polls, last_day)))
        print(f"{polity_id}: {len(weeks)} weeks, last poll on {last_day}")


if __name__ == "__main__":
    require_packaged()
    argparse.ArgumentParser(description=__doc__).parse_args()
    ship({name: polls for name in library_polities() if (polls := user_polls(name))})
