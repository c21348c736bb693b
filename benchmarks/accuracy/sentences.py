"""Print how sentences from the news are parsed, on the evening before each became true.

    python benchmarks/accuracy/sentences.py FILE.yaml

The file is a list with ``country``, ``day``, ``text`` and ``means``. Whether a reading is right is
for a person to say, so both are printed. Sentences of others are not kept in this repository.
"""

import sys
from datetime import date, timedelta
from pathlib import Path

import yaml

import formateur as fm
from formateur.storage.lookup import find_period
from formateur.syntax.parser import parse_free_text


def main() -> None:
    items, understood = yaml.safe_load(Path(sys.argv[1]).read_text(encoding="utf-8")), 0
    for item in items:
        eve = date.fromisoformat(str(item["day"])) - timedelta(days=1)
        situation = fm.load(find_period(item["country"], eve)[0]).on(eve)
        try:
            result = f"read: {parse_free_text(item['text'], situation).describe(situation)}"
            understood += 1
        except fm.SentenceError as error:
            label = "ASKED" if error.choices else "REFUSED"
            result = f"{label}: {' '.join(error.choices) or error.why}"
        print(f"{item['text']}\n    {result} | meant: {item['means']}")
    print(f"{understood} of {len(items)} are read")


if __name__ == "__main__":
    main()
