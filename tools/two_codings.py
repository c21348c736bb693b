"""Measure inter-coder agreement on the formations that were coded twice.

The second coder had the sources and the constitution, and did not see the first coding; the files
are in ``tools/codings``. Entries are matched one to one. Of those that either coder made, the share
that both made is the agreement (Jaccard 1901).

``python tools/two_codings.py [FORMATION]…``; without a name, all.
"""

import sys
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from typing import Any

import formateur as fm
from formateur.record.descriptions import describe_authors, describe_terms
from formateur.record.event import Entry
from formateur.record.events import Commit
from formateur.report.document.tables import build_table, table_report
from formateur.report.listings.replay import final_situation

FOLDER = Path(__file__).parent / "codings"
MAX_DAYS_APART = 31  # days within which two coders may date the same statement
SEATS = "seats of a party"


@dataclass(frozen=True)
class KindAgreement:
    """Entries of one kind: how many each coder made, and how many both made."""

    kind: str
    first: int
    second: int
    both: int

    @property
    def agreement(self) -> str:
        """Of the entries that either coder made, the share that both made."""
        either = self.first + self.second - self.both
        return f"{round(100 * self.both / either)} %" if either else ""


def agreement_by_kind(first: fm.Formation, second: fm.Formation) -> Iterator[KindAgreement]:
    """Yield the parties' seats and every kind of event, with how many entries both coders made."""
    first_seats, second_seats = (
        {(name, str(party.seats)) for name, party in formation.file.parties.items()}
        for formation in (first, second)
    )
    yield KindAgreement(SEATS, len(first_seats), len(second_seats), len(first_seats & second_seats))
    both = match_entries(first, second)
    first_kinds, second_kinds = (
        [entry.event.kind for entry in formation.entries] for formation in (first, second)
    )
    for kind in dict.fromkeys((*first_kinds, *second_kinds)):
        yield KindAgreement(
            kind,
            first_kinds.count(kind),
            second_kinds.count(kind),
            sum(entry.event.kind == kind for entry, _ in both),
        )


def match_entries(first: fm.Formation, second: fm.Formation) -> list[tuple[Entry, Entry]]:
    """Match the entries of two coders one to one, the nearest in time first."""
    pairs = [
        (ours, theirs)
        for ours in first.entries
        for theirs in second.entries
        if _is_same_event(ours, theirs, first, second)
    ]
    pairs.sort(key=lambda pair: abs((pair[0].day - pair[1].day).days))
    matches: dict[int, tuple[Entry, Entry]] = {}
    taken = set[int]()
    for ours, theirs in pairs:
        if ours.index not in matches and theirs.index not in taken:
            matches[ours.index] = ours, theirs
            taken.add(theirs.index)
    return list(matches.values())


def _is_same_event(ours: Entry, theirs: Entry, first: fm.Formation, second: fm.Formation) -> bool:
    """Return whether two entries record the same event.

    Events need the same day and step. Commitments may be dated from different reports, so they
    need only be near in time and share an author and a subject.
    """
    if ours.event.kind != theirs.event.kind:
        return False
    if not isinstance(ours.what, Commit) or not isinstance(theirs.what, Commit):
        return ours.day == theirs.day and getattr(ours.what, "step", None) == getattr(
            theirs.what, "step", None
        )
    our_terms, their_terms = ours.what.terms, theirs.what.terms
    if (
        our_terms.kind != their_terms.kind
        or abs((ours.day - theirs.day).days) > MAX_DAYS_APART
        or not {*our_terms.by} & {*their_terms.by}
    ):
        return False
    our_subjects, their_subjects = {*_subjects(our_terms, first)}, {*_subjects(their_terms, second)}
    return not our_subjects or not their_subjects or bool(our_subjects & their_subjects)


def _subjects(commitment: Any, formation: fm.Formation) -> Iterator[str]:
    """Yield whom and what a commitment is about.

    People by name, since each coder chooses their own ids.
    """
    terms = getattr(commitment, commitment.kind)
    parts: Iterable[Any] = (
        terms.model_dump(exclude_none=True).values() if hasattr(terms, "model_dump") else [terms]
    )
    for part in parts:
        for name in part if isinstance(part, list | tuple) else [part]:
            yield formation.people[name].name.casefold() if name in formation.people else str(name)


def verdicts(formation: fm.Formation, day: date) -> dict[str, str]:
    """Return the verdict on a day for each goal."""
    answers = {goal: fm.analyze(formation.on(day), goal) for goal in ("sitting", "government")}
    return {
        goal: str(analysis.verdict) if analysis else "no vote ahead"
        for goal, analysis in answers.items()
    }


def differing_verdicts(first: fm.Formation, second: fm.Formation) -> Iterator[dict[str, Any]]:
    """Yield every day with an event on which the two codings give different verdicts."""
    for day in sorted({entry.day for formation in (first, second) for entry in formation.entries}):
        if day >= max(first.begins, second.begins):
            ours, theirs = verdicts(first, day), verdicts(second, day)
            for goal in ours:
                if ours[goal] != theirs[goal]:
                    yield {
                        "formation": first.id,
                        "date": day,
                        "about": goal,
                        "first": ours[goal],
                        "second": theirs[goal],
                    }


def unmatched_commitments(first: fm.Formation, second: fm.Formation) -> Iterator[dict[str, Any]]:
    """Yield the commitments that one coder made and the other did not."""
    pairs = match_entries(first, second)
    for coder, formation, both in (
        ("first", first, {ours.index for ours, _ in pairs}),
        ("second", second, {theirs.index for _, theirs in pairs}),
    ):
        end = final_situation(formation)
        for entry in formation.entries:
            if isinstance(entry.what, Commit) and entry.index not in both:
                by, description = (
                    describe_authors(entry.what.terms, end),
                    describe_terms(entry.what.terms, end),
                )
                yield {
                    "formation": formation.id,
                    "coder": coder,
                    "date": entry.day,
                    "by": by,
                    "commitment": description,
                }


def main(names: list[str]) -> None:
    """Print the agreement by kind of entry, the verdicts that change, and what only one has."""
    ids = names or sorted(path.stem for path in FOLDER.glob("*.yaml"))
    pairs = [(fm.load(name), fm.load(FOLDER / f"{name}.yaml")) for name in ids]
    agreements = [kind for pair in pairs for kind in agreement_by_kind(*pair)]
    rows = []
    for name in dict.fromkeys(kind.kind for kind in agreements):
        parts = [kind for kind in agreements if kind.kind == name]
        total = KindAgreement(
            name,
            *(sum(getattr(part, key) for part in parts) for key in ("first", "second", "both")),
        )
        rows.append({**vars(total), "agreement": total.agreement})
    tables = [
        build_table(
            "agreement", rows, ("kind", "first", "second", "both", "agreement"), "Agreement"
        )
    ]
    for title, find_rows in (
        ("Verdicts that change", differing_verdicts),
        ("Commitments of one coder only", unmatched_commitments),
    ):
        rows = [row for pair in pairs for row in find_rows(*pair)]
        tables.append(build_table(find_rows.__name__, rows, rows[0] if rows else (), title))
    print(table_report("codings", "Coded twice", (), tables).render())


if __name__ == "__main__":
    main(sys.argv[1:])
