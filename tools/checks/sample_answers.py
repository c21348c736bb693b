"""Print 60 answers from a seed, with their sentences numbered, for an editor to label.

    python tools/checks/sample_answers.py SEED

They are 30 briefs of formations, 15 of countries today, 9 of ``why`` and 6 scenarios.
"""

import random
import sys
from collections.abc import Iterator
from datetime import date, timedelta

import formateur as fm
from formateur.report.document.sections import SeatCount, walk
from formateur.storage.files import load_period


def draw_day(generator: random.Random) -> fm.Situation:
    """Draw a formation, one of its events, and the evening of that day or one of the next two."""
    formation = load_period(generator.choice(fm.library_formations()))
    days = sorted({entry.day for entry in formation.entries if entry.day >= formation.begins})
    day = generator.choice(days) + timedelta(generator.randint(0, 2))
    return formation.on(min(day, formation.ends))


def draw_today(generator: random.Random) -> fm.Situation:
    """Draw a polity as it stands today."""
    return fm.load(generator.choice(fm.library_polities())).on(date.today())  # noqa: DTZ011


def draw_scenario(generator: random.Random) -> tuple[str, fm.Report]:
    """Let a partner leave a sitting government, or take the first route to a new one."""
    while True:
        situation = generator.choice((draw_day, draw_today))(generator)
        partners = situation.parties_of(situation.cabinet.parties)[1:]
        is_governed = situation.state.government_since and partners
        assumption = "route 1"
        if situation.state.government_since and not is_governed:
            continue
        if is_governed:
            assumption = f"{situation.name(generator.choice(partners))} leaves the cabinet"
        try:
            return f"--if {assumption!r}", fm.what_if(fm.assume(situation, assumption))
        except fm.SentenceError:  # that day has no route
            continue


def draw_answers(generator: random.Random) -> Iterator[tuple[str, fm.Report]]:
    """Yield each question with its answer."""
    for draw in [draw_day] * 30 + [draw_today] * 15:
        yield "brief", fm.brief(draw(generator))
    for draw in [draw_day] * 6 + [draw_today] * 3:
        yield "why", fm.why(draw(generator))
    for _ in range(6):
        yield draw_scenario(generator)


def main(seed: int) -> None:
    """Print the answers, each followed by its sentences without the keys to marks in tables."""
    print(f"seed {seed}")
    generator = random.Random(seed)  # noqa: S311 - a sample that others can draw again
    for number, (question, report) in enumerate(draw_answers(generator), 1):
        print(f"\n===== {number}: {question}\n{report.render()}")
        counts = (part for part in walk(report.sections) if isinstance(part, SeatCount))
        legends = {note for count in counts for note in count.notes}
        sentences = [sentence for sentence in report.sentences if sentence not in legends]
        for place, sentence in enumerate(sentences, 1):
            print(f"({number}.{place}) {sentence}")


if __name__ == "__main__":
    main(int(sys.argv[1]))
