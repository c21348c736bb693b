"""What a run has found, grouped by kind: the broken invariants, and the answers that differ."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import takewhile
from pathlib import Path
from typing import NamedTuple

Parts = dict[str, list[str]]  # the lines of an answer, by the name of their part
# These end the names of parts that would only repeat the news, if a more telling part differs too.
DETAIL, CHECKSUM = "(detail)", "(checksum)"
KNOWN_FAULTS = Path(__file__).with_name("known_faults.txt")
EXAMPLES, LINES, WIDTH = 3, 3, 240  # of each kind, of each side of an example, of each line
CONTEXT = 60  # characters that stay before the first difference of two long lines


class Example(NamedTuple):
    """One case of a kind of change or fault: where it was found, and the lines that show it."""

    place: str
    day: str
    question: str
    lines: list[str]


Kinds = dict[str, list[Example]]


def differences(old: Parts, new: Parts) -> Iterator[tuple[str, list[str], list[str]]]:
    """Yield each kind of difference between two answers, with the lines that went and came.

    A detail is news only if no main part differs, and a checksum only if nothing else does.

    >>> list(differences({"headline": ["A"], "x (checksum)": ["1"]}, {"headline": ["B"]}))
    [('headline changed', ['A'], ['B'])]
    """
    names = [name for name in sorted(old.keys() | new.keys()) if old.get(name) != new.get(name)]
    if "error" in names:  # all its other parts are missing on one side, which says nothing more
        names = ["error"]
    readable = [name for name in names if not name.endswith(CHECKSUM)]
    main = [name for name in readable if not name.endswith(DETAIL)]
    for name in main or readable or names:
        before, after = old.get(name, []), new.get(name, [])
        gone = list((Counter(before) - Counter(after)).elements())
        come = list((Counter(after) - Counter(before)).elements())
        if gone and come:
            yield f"{name} changed", gone, come
        elif gone:
            yield f"{name} removed", gone, come
        elif come:
            yield f"{name} added", gone, come
        else:
            yield f"{name} reordered", before, after


def compare(
    place: str, day: str, old: Mapping[str, Parts], new: Mapping[str, Parts]
) -> Iterator[tuple[str, Example]]:
    """Yield each change in the answers of a day, with its kind; both are keyed by question."""
    for question in new:
        for kind, gone, come in differences(old[question], new[question]):
            lines = [*(f"- {line}" for line in gone), *(f"+ {line}" for line in come)]
            yield kind, Example(place, day, question, lines)


def known_faults() -> set[tuple[str, str, str]]:
    """Return the invariant, the polity and the day of each fault that is known and not yet mended."""
    known = set()
    for line in KNOWN_FAULTS.read_text(encoding="utf-8").splitlines():
        if words := line.partition("#")[0].split():
            invariant, place, *days = words
            known.update((invariant, place, day) for day in days)
    return known


def unexpected_faults(
    place: str, day: str, faults: Mapping[str, str], known: set[tuple[str, str, str]]
) -> Iterator[tuple[str, Example]]:
    """Yield the ``faults`` of a day that are not ``known``, and the known ones that are mended."""
    for invariant, message in faults.items():
        if (invariant, place, day) not in known:
            yield invariant, Example(place, day, "", message.splitlines())
    for invariant, *where in sorted(item for item in known if item[1:] == (place, day)):
        if invariant not in faults:
            advice = f"It holds now: delete this day from {KNOWN_FAULTS.name}."
            yield f"{invariant} is mended", Example(*where, "", [advice])


def group(found: Iterable[tuple[str, Example]]) -> Kinds:
    """Return examples by their kind, the commonest kind first."""
    kinds = defaultdict(list)
    for kind, example in found:
        kinds[kind].append(example)
    return dict(sorted(kinds.items(), key=lambda item: (-len(item[1]), item[0])))


def render(title: str, kinds: Kinds, *, is_whole: bool = False) -> str:
    """Return Markdown: a table of the ``kinds``, then three examples of each, or all."""
    lines = [f"# {title}", "", "| kind | days | polities | in |", "|---|---:|---:|---|"]
    for kind, examples in kinds.items():
        days = {(example.place, example.day) for example in examples}
        places = {example.place for example in examples}
        questions = ", ".join(sorted({example.question for example in examples}))
        lines.append(f"| {kind} | {len(days)} | {len(places)} | {questions} |")
    for kind, examples in kinds.items():
        lines += ["", f"## {kind}", "", "```diff"]
        for example in examples if is_whole else _spread(examples):
            lines.append(f"{example.place} {example.day} {example.question}".strip())
            lines += example.lines if is_whole else _shorten(example.lines)
        lines.append("```")
    return "\n".join([*lines, "", ""])


def _spread(examples: Sequence[Example]) -> Sequence[Example]:
    """Return ``EXAMPLES`` of them from all over the alphabet, of different polities if possible."""
    of_places = list({example.place: example for example in examples}.values())
    if len(of_places) >= EXAMPLES:
        examples = of_places
    return examples[:: max(len(examples) // EXAMPLES, 1)][:EXAMPLES]


def _shorten(lines: Sequence[str]) -> Iterator[str]:
    """Yield the first lines of each side; long ones begin near their first difference."""
    start = 0
    if len(lines) > 1 and max(map(len, lines)) > WIDTH:
        columns = zip(*(line[2:] for line in lines), strict=False)
        shared = list(takewhile(lambda letters: len(set(letters)) == 1, columns))
        start = max(len(shared) - CONTEXT, 0)
    shown = Counter[str]()
    for line in lines:
        sign = line[:2]
        shown[sign] += 1
        if shown[sign] > LINES:
            continue
        text = f"{sign}…{line[2 + start :]}" if start else line
        yield text if len(text) <= WIDTH else f"{text[:WIDTH]}…"
    if left_out := sum(max(number - LINES, 0) for number in shown.values()):
        yield f"  and {left_out} more lines"
