"""Polls in Formateur's own CSV format: the shipped ones, the fetched ones, and a user's own.

A row has some fixed columns, and then a share in per cent for each list id; an empty cell means
that the party was not reported. Rows are in order of date, and each carries its credit.

Fetched polls and a user's own have a file each. Where both have a poll of one pollster and day, the
user's counts. A poll in the user's file is theirs even if it has a credit, since they may have
corrected its figures.
"""

import csv
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import lru_cache
from itertools import chain
from pathlib import Path

from formateur.errors import OpenQuestionError, Problem, RecordError, file_error
from formateur.record.catalog.library import LIBRARY, fetched_poll_file, user_poll_file
from formateur.record.model.polls import ElectoralList, Poll, PollAverage, list_members
from formateur.record.polity import Polity
from formateur.storage.files import load_polity
from formateur.storage.formats.atomic_write import save
from formateur.storage.formats.cell_values import (
    find_date_order,
    parse_count,
    parse_decimal,
    parse_last_day,
)
from formateur.storage.formats.csv_format import write_csv
from formateur.storage.formats.sheets import read_sheet
from formateur.storage.old_files import own_files

Notes = dict[str, str]  # the cells of a poll in columns of text that the user has added
SHIPPED_POLLS = LIBRARY / "polls"
POLL_COLUMNS = ("date", "pollster", "sample_size", "credit")
SHARE = re.compile(r"-?\d[\d.,e% -]*")  # a column without any such cell has the user's notes
AVERAGE_COLUMNS = ("date", "pollsters", "newest", "mean_age_days")
DAWUM_CREDIT = "Data from dawum.de, Open Database License"
SWEDISH_POLLS_CREDIT = "Data from SwedishPolls by Måns Magnusson, CC0"
WIKIPEDIA_CREDIT = "Data from Wikipedia's articles on opinion polling, CC BY-SA 4.0"
POLLSTERS_CREDIT = "Single polls as their pollsters published them"
FOLDER_NOTE = (
    "The files here are your own. Updates rewrite those in 'fetched', so correct nothing there.\n"
    "The column 'credit' says who compiled each poll.\n"
)
SOURCES = {DAWUM_CREDIT: "dawum", SWEDISH_POLLS_CREDIT: "swedishpolls"}
LICENCES = {
    POLLSTERS_CREDIT: "Name the pollster if you quote one.",
    WIKIPEDIA_CREDIT: "If you publish them, give this credit and share them under the same "
    "licence: https://creativecommons.org/licenses/by-sa/4.0/",
    DAWUM_CREDIT: "If you publish them, give this credit and share them under the same licence: "
    "https://opendatacommons.org/licenses/odbl/1-0/",
    SWEDISH_POLLS_CREDIT: "They are free for any use: "
    "https://creativecommons.org/publicdomain/zero/1.0/",
}


def shipped_polls(polity_id: str) -> list[Poll]:
    """Return the newest shipped poll of each pollster, oldest first.

    Examples
    --------
    >>> shipped_polls("germany")[-1].credit, shipped_polls("iraq")
    ('Data from dawum.de, Open Database License', [])
    """
    path = SHIPPED_POLLS / f"{polity_id}.newest.csv"
    if not path.is_file():
        return []
    return [poll for poll, _ in _parse_polls(path.read_bytes(), str(path), "utf-8")]


def public_source(polity: Polity) -> str | None:
    """Return ``dawum``, ``swedishpolls`` or ``wikipedia``; None if no source of polls is known.

    Examples
    --------
    >>> import formateur as fm
    >>> [public_source(fm.load(name)) for name in ("Berlin", "Estonia", "Iraq")]
    ['dawum', 'wikipedia', None]
    """
    if polity.file.poll_article:
        return "wikipedia"
    return next((SOURCES.get(poll.credit) for poll in shipped_polls(polity.id)), None)


def shipped_average(polity_id: str, day: date) -> PollAverage | None:
    """Return the last shipped weekly average up to a day, in per cent; None if there is none.

    Examples
    --------
    >>> str(shipped_average("germany", date(2025, 2, 21)).day)
    '2025-02-15'
    """
    return next(_read_averages(polity_id, date.min, day), None)


def polled_party_ids(polity_id: str, day: date) -> frozenset[str]:
    """Return the ids of the parties in the last shipped average up to a day; empty without one.

    Examples
    --------
    >>> "kd" in polled_party_ids("sweden", date(1970, 6, 1))
    True
    """
    average = shipped_average(polity_id, day)
    return frozenset(list_members(*average.shares) if average else ())


def shipped_averages(polity_id: str, first: date, last: date) -> list[PollAverage]:
    """Return the shipped weekly averages from ``first`` to ``last``, oldest first.

    Examples
    --------
    >>> len(shipped_averages("germany", date(2025, 2, 1), date(2025, 2, 21)))
    3
    """
    return [*_read_averages(polity_id, first, last)][::-1]


def user_polls(polity_id: str, first: date = date.min, last: date = date.max) -> list[Poll]:
    """Return the user's own and the fetched polls from ``first`` to ``last``, oldest first.

    Raises
    ------
    RecordError
        If a file is damaged, with every line that cannot be read.

    Examples
    --------
    >>> user_polls("iraq")
    []
    """
    own = own_polls(polity_id, first, last)
    taken = {poll.key for poll in own}
    fetched = _read_user_file(fetched_poll_file(polity_id), polity_id, first, last)
    polls = [*own, *(poll for poll in fetched if poll.key not in taken)]
    return sorted(polls, key=lambda poll: poll.key)


def own_polls(polity_id: str, first: date = date.min, last: date = date.max) -> list[Poll]:
    """Return those of the `user_polls` that a person has imported from a table of their own."""
    return _read_user_file(user_poll_file(polity_id), polity_id, first, last)


def _read_user_file(path: Path, polity_id: str, first: date, last: date) -> list[Poll]:
    polls = [poll for poll, _ in _read_polls(path) if first <= poll.published <= last]
    if not (polls and own_files(polity_id)):
        return polls
    ids = load_polity(polity_id).own_party_ids  # a newer record may have the user's new parties
    return [_with_party_ids(poll, ids) for poll in polls]


def _with_party_ids(poll: Poll, ids: Mapping[str, str]) -> Poll:
    def rename(list_id: str) -> str:
        _, mark, threshold = list_id.partition("@")
        return "+".join(ids.get(party, party) for party in list_members(list_id)) + mark + threshold

    return replace(poll, shares={rename(key): share for key, share in poll.shares.items()})


def add_user_polls(polity_id: str, polls: Iterable[Poll], *, are_fetched: bool = False) -> Path:
    """Add polls to the user's own or to the fetched ones, under a lock; return the file's path.

    A poll replaces that of the same pollster and day in its own file only. A note on the licences
    is written too.

    Raises
    ------
    RecordError
        If the file is damaged; it is then unchanged.
    """
    path = fetched_poll_file(polity_id) if are_fetched else user_poll_file(polity_id)
    new = {poll.key: poll for poll in polls}

    def merged_text() -> str:
        present = _read_polls(path)
        others = [poll for poll, _ in present if poll.key not in new]
        return format_polls([*others, *new.values()], {poll.key: notes for poll, notes in present})

    path.parent.mkdir(parents=True, exist_ok=True)
    terms = "".join(f"\n{credit}\n{licence}\n" for credit, licence in LICENCES.items())
    save(user_poll_file(polity_id).with_name("LICENSE.txt"), FOLDER_NOTE + terms)
    save(path, merged_text)
    return path


def format_polls(polls: Iterable[Poll], notes: Mapping[tuple[date, str], Notes] = {}) -> str:
    """Return polls as CSV, oldest first; each with any ``notes`` under its key.

    Examples
    --------
    >>> format_polls([Poll(date(2025, 2, 1), "Alpha", {"spd": 15.5})]).split()
    ['date,pollster,sample_size,credit,spd', '2025-02-01,Alpha,,,15.5']
    """
    added, rows = [*dict.fromkeys(chain(*notes.values()))], []
    for poll in sorted(polls, key=lambda poll: poll.key):
        cells = poll.published, poll.pollster, poll.sample_size, poll.credit
        rows.append(((*cells, *map(notes.get(poll.key, {}).get, added)), poll.shares))
    return _format_table((*POLL_COLUMNS, *added), rows, decimals=10)


def format_averages(averages: Iterable[PollAverage]) -> str:
    """Return averages as CSV, with shares and ages to one decimal.

    Examples
    --------
    >>> average = PollAverage(date(2025, 2, 1), {"spd": 15.54}, 3, date(2025, 1, 31), 2.26)
    >>> format_averages([average]).split()
    ['date,pollsters,newest,mean_age_days,spd', '2025-02-01,3,2025-01-31,2.3,15.5']
    """
    rows = [
        ((week.day, week.pollsters, week.newest, round(week.mean_age_days, 1)), week.shares)
        for week in averages
    ]
    return _format_table(AVERAGE_COLUMNS, rows, decimals=1)


def _format_table(
    columns: Sequence[str],
    rows: Sequence[tuple[Sequence[object], Mapping[str, float]]],
    decimals: int,
) -> str:
    parties = sorted({party for _, shares in rows for party in shares})
    table: list[list[object]] = [[*columns, *parties]]
    for cells, shares in rows:
        figures = {party: f"{round(share, decimals):.12g}" for party, share in shares.items()}
        table.append([*cells, *map(figures.get, parties)])
    return write_csv(table)


def _read_averages(polity_id: str, first: date, last: date) -> Iterator[PollAverage]:
    """Yield the shipped weekly averages between two days, the latest first."""
    path = SHIPPED_POLLS / f"{polity_id}.weekly.csv"
    if not path.is_file():
        return
    header, *rows = csv.reader(path.read_text("utf-8").splitlines())
    poll_credits = tuple(sorted({poll.credit for poll in shipped_polls(polity_id)}))
    first_day, last_day = first.isoformat(), last.isoformat()
    for saturday, pollsters, newest, mean_age_days, *cells in reversed(rows):
        if first_day <= saturday <= last_day:
            shares = _parse_shares(zip(header[len(AVERAGE_COLUMNS) :], cells, strict=True))
            yield PollAverage(
                day=date.fromisoformat(saturday),
                shares=dict(sorted(shares.items(), key=lambda item: -item[1])),
                pollsters=int(pollsters),
                newest=date.fromisoformat(newest),
                mean_age_days=float(mean_age_days),
                credits=poll_credits,
            )


def _read_polls(path: Path) -> Sequence[tuple[Poll, Notes]]:
    """Return the polls in a file of the user's folder, which a spreadsheet may have saved anew."""
    if not path.is_file():
        return []
    try:
        return _parse_polls(path.read_bytes(), str(path))
    except OpenQuestionError as error:
        raise file_error(path, f"{error.question} Write its dates as 2025-02-22") from None


@lru_cache(maxsize=4)  # one forecast asks for a polity's polls a hundred times
def _parse_polls(
    content: bytes, source: str, encoding: str | None = None
) -> Sequence[tuple[Poll, Notes]]:
    rows = read_sheet(content, source, encoding).records(POLL_COLUMNS)
    order = find_date_order(row["date"] for row in rows.values())
    parties, polls, problems = set[str](), [], []
    for row in rows.values():
        parties.update(column for column in row.keys() - parties if SHARE.fullmatch(row[column]))
    parties -= {*POLL_COLUMNS, ""}
    for line, row in rows.items():
        notes = {key: row[key] for key in row if not (key in parties or key in POLL_COLUMNS)}
        try:
            polls.append((_parse_poll(row, parties, order), notes))
        except ValueError as error:
            message = f"{error}; mend it, or delete the file and import again"
            problems.append(Problem(source, line, 1, "row", message))
    if problems:
        raise RecordError(problems)
    return polls


def _parse_poll(row: Mapping[str, str], parties: Collection[str], order: str) -> Poll:
    day, size = parse_last_day(row["date"], order, needs_day=True), row["sample_size"]
    if day is None:
        raise ValueError(f"{row['date']!r} is no day")
    if size and parse_count(size) is None:
        raise ValueError(f"{size!r} is no whole number")
    shares = _parse_shares((key, cell) for key, cell in row.items() if key in parties)
    shares = {ElectoralList.from_id(key).id: share for key, share in shares.items()}
    poll = Poll(day, row["pollster"], shares, parse_count(size), row["credit"])
    if faults := poll.faults():
        raise ValueError(faults[0])
    return poll


def _parse_shares(cells: Iterable[tuple[str, str]]) -> dict[str, float]:
    return {party: parse_decimal(cell) for party, cell in cells if cell}
