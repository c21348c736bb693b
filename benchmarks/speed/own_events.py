"""Compare the processor time of a repeated ``brief`` with 200 events of one's own, and without.

    python benchmarks/speed/own_events.py

Each event has a source of its own. The ratio is the median of the pairs. It needs Linux or macOS.
"""

import os
import statistics
import subprocess
import sys
import tempfile
from datetime import timedelta
from itertools import cycle, islice
from pathlib import Path

from formateur.storage.polities import library_polity

EVENTS, PAIRS, AIM = 200, 15, 1.3
PARTIES = {"slovakia": ("Smer", "PS"), "germany": ("SPD", "AfD"), "israel": ("Likud", "Yashar")}
SENTENCES = (
    "1 seat goes from {0} to {1}",
    "{0} will take no part in a government with {1}",
    "1 seat goes from {1} to {0}",
    "Note: talks go on",
)


def write_record(home: Path, polity: str) -> None:
    """Write defections, pledges and notes, eight on each day after the record ends."""
    events, sources = [], []
    for index, sentence in enumerate(islice(cycle(SENTENCES), EVENTS)):
        day = library_polity(polity).ends + timedelta(days=1 + index // 8)
        events.append(f"  - {{{day}: '{sentence.format(*PARTIES[polity])}', sources: [s{index}]}}")
        sources.append(f"  s{index}: {{title: Report, url: 'https://example.org/{index}'}}")
    lines = ["overlay: your-record", f"polity: {polity}", "events:", *events, "sources:", *sources]
    (home / "records").mkdir(exist_ok=True)
    (home / "records" / f"{polity}.yaml").write_text("\n".join(lines), encoding="utf-8")


def seconds(home: str, *arguments: str) -> float:
    """Run a command in a fresh process, and return its processor time."""
    start = sum(os.times()[2:4])
    command, environment = (
        [sys.executable, "-m", "formateur"],
        {**os.environ, "FORMATEUR_HOME": home},
    )
    subprocess.run([*command, *arguments], env=environment, capture_output=True, check=True)
    return sum(os.times()[2:4]) - start


def main() -> None:
    print(f"{'':10}{'first':>7}{'ratio':>7}{'aim':>6}")
    for polity in PARTIES:
        with tempfile.TemporaryDirectory() as empty, tempfile.TemporaryDirectory() as own:
            write_record(Path(own), polity)
            seconds(own, "check", "--fix")
            first, *ratios = [
                seconds(own, "brief", polity) / seconds(empty, "brief", polity)
                for _ in range(1 + PAIRS)
            ]
            seconds(own, "check", polity)  # fails if an event is invalid
        ratio = statistics.median(ratios)
        print(
            f"{polity:10}{first:7.2f}{ratio:7.2f}{AIM:6.1f}  {'met' if ratio <= AIM else 'MISSED'}"
        )


if __name__ == "__main__":
    main()
