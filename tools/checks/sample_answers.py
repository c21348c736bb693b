"""Print 90 answers from a seed, for an editor to grade.

    python tools/checks/sample_answers.py SEED

A third each are on formations that are followed day by day, on latest days, and on the wait after
a hung election that is not followed.
"""

import random
import sys
from collections.abc import Iterator
from datetime import timedelta

import formateur as fm
from formateur.cli import run
from formateur.history.waits import all_waits
from formateur.storage.files import load_period

COMMANDS = ["brief"] * 14 + ["why"] * 8 + ["coalitions"] * 4 + ["forecast"] * 4


def draw_followed(generator: random.Random) -> list[str]:
    """Draw a formation, one of its events, and the evening of that day or one of the next two."""
    formation = load_period(generator.choice(fm.library_formations()))
    days = sorted({entry.day for entry in formation.entries if entry.day >= formation.begins})
    day = generator.choice(days) + timedelta(generator.randint(0, 2))
    return [formation.polity.id, str(min(day, formation.ends))]


def draw_latest(generator: random.Random) -> list[str]:
    """Draw a polity, and no day."""
    return [generator.choice(fm.library_polities())]


def draw_unfollowed(generator: random.Random) -> list[str]:
    """Draw a hung election that is not followed, and a day of the wait after it."""
    followed = set(fm.library_formations())
    waits = [wait for wait in all_waits() if wait.is_hung and wait.formation not in followed]
    wait = generator.choice([wait for wait in waits if wait.days])
    day = wait.election + timedelta(generator.randrange(wait.days))
    return [load_period(wait.formation).polity.id, str(day)]


def draw_commands(seed: int) -> Iterator[list[str]]:
    """Yield the arguments of each command."""
    generator = random.Random(seed)  # noqa: S311 - a sample that others can draw again
    for draw in (draw_followed, draw_latest, draw_unfollowed):
        for command in COMMANDS:
            yield [command, *draw(generator)]


if __name__ == "__main__":
    for number, arguments in enumerate(draw_commands(int(sys.argv[1])), 1):
        print(f"\n===== {number}: formateur {' '.join(arguments)}", flush=True)
        run(arguments)
