"""Processor time of a brief on a new day: by a running server, and by the command."""

import resource
from pathlib import Path
from tempfile import TemporaryDirectory

import psutil
from checkouts import ROOT, Checkout
from server_load import get, running

AIM = 0.25
# The first day of each polity only loads it.
DAYS = {
    "germany": ("2025-11-01", "2025-03-10", "2017-11-21", "2010-01-01", "1983-01-15", "2025-09-01"),
    "iraq": ("2022-01-10", "2022-02-06", "2022-03-26", "2022-07-01", "2010-08-01", "2024-01-01"),
    "spain": ("2024-01-01", "2023-09-26", "2019-11-11", "2016-03-01", "2005-01-01", "2025-06-01"),
}


def server_seconds() -> float:
    """Return the time used so far by the server and its workers."""
    times = [child.cpu_times() for child in psutil.Process().children(recursive=True)]
    return sum(used.user + used.system for used in times)


def command_seconds(place: str, day: str) -> float:
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    Checkout(ROOT).run_python("-m", "formateur", "brief", place, day, "--format=json")
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def main() -> None:
    with TemporaryDirectory() as home, running(Path(home)) as address:
        for place, days in DAYS.items():
            for day in days:
                command_seconds(place, day)  # fills the cache on the disk, for both
            command = sum(command_seconds(place, day) for day in days[1:])
            get(address, f"/api/v1/polities/{place}/brief?date={days[0]}")
            before = server_seconds()
            for day in days[1:]:
                get(address, f"/api/v1/polities/{place}/brief?date={day}")
            server = server_seconds() - before
            print(
                f"{place}: {server:.2f} s of {command:.2f} s = {server / command:.2f} (aim {AIM})"
            )


if __name__ == "__main__":
    main()
