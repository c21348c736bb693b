"""For what share of country-days since 2000 are the seats and the cabinet's parties on record?

Usage: python benchmarks/accuracy/population_coverage.py POPULATION.csv

The file is the World Bank's indicator SP.POP.TOTL with the columns ``Country Code``, ``Year`` and
``Value``, as at https://github.com/datasets/population. A country counts with its latest population
there, on the 15th of each month. One that the file lacks, such as Taiwan, is left out.
"""

import argparse
import csv
from datetime import date
from pathlib import Path

from formateur.history.succession import polities
from formateur.record.catalog.library import RECORD_DATE
from formateur.record.polity import Polity

SINCE_YEAR = 2000


def read_populations(path: Path) -> dict[str, float]:
    """Return the latest population by ISO code."""
    rows = sorted(csv.DictReader(path.read_text("utf-8").splitlines()), key=lambda row: row["Year"])
    return {row["Country Code"]: float(row["Value"]) for row in rows}


def is_covered(polity: Polity, day: date) -> bool:
    """True if the record has both the seats and the cabinet's parties of ``day``."""
    if day < polity.begins or polity.has_only_leader(day):
        return False
    situation = polity.on(day)
    return bool(situation.composition().parties and situation.cabinet.parties)


def main() -> None:
    """Print each country's share, and the mean by population."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("population", type=Path)
    populations = read_populations(parser.parse_args().population)
    days = []
    for year in range(SINCE_YEAR, RECORD_DATE.year + 1):
        days += [date(year, month, 15) for month in range(1, 13)]
    days = [day for day in days if day <= RECORD_DATE]
    covered = total = 0.0
    for polity in polities():
        if polity.id == "european-union" or polity.file.code not in populations:
            continue
        share = sum(is_covered(polity, day) for day in days) / len(days)
        covered += share * populations[polity.file.code]
        total += populations[polity.file.code]
        print(f"{polity.id}: {share:.0%}")
    print(f"by population: {covered / total:.1%}")


if __name__ == "__main__":
    main()
