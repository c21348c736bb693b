"""The conditions of ``--where``. Each is true or false of a row, or None: it cannot be judged."""

import operator
import re
from calendar import monthrange
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from difflib import get_close_matches
from typing import Any

from formateur.errors import FormateurError, UnknownNameError
from formateur.formatting import join_list
from formateur.record.catalog.countries import code_of, country
from formateur.report.document.columns import Column
from formateur.report.world.polity_tables import TABLES, world_columns
from formateur.report.world.rows import NOT_APPLICABLE, Cells
from formateur.spelling import normalize_name

MAX_LENGTH = 1000
SYNTAX = re.compile(r"([\w -]+)(!=|>=|<=|==?|>|<|~)(.*)", re.DOTALL)
COMPARISONS: Mapping[str, Callable[[Any, Any], bool]] = {
    "=": operator.eq,
    ">": operator.gt,
    ">=": operator.ge,
    "<": operator.lt,
    "<=": operator.le,
}
TRUTHS = {"yes": True, "true": True, "1": True, "no": False, "false": False, "0": False}
UNKNOWN = "unknown"
TEXTS, DATES = ("string", "list"), ("date", "partial date")
PARTY_COLUMNS = (
    "parties",
    "support",
    "left_parties",
    "leader_party",
    "largest",
    "seated",
    "loser",
    "gainer",
    "far_right_parties",
    "far_left_parties",
    "populist_parties",
)
MAX_SUGGESTED, MAX_LISTED = 5, 20
Spellings = Mapping[str, Collection[str]]


@dataclass(frozen=True, slots=True)
class Condition:
    """A ``column``, a ``sign``, and the ``values`` of which any may match; ``text`` is as typed.

    Examples
    --------
    >>> since = Condition.parse("lost_vote>=2024", "cabinets")
    >>> [since.test({"lost_vote": day}) for day in ("2024-12-04", "1979-03-28", None)]
    [True, False, None]
    """

    column: Column
    sign: str
    values: tuple[Any, ...]
    text: str

    @classmethod
    def parse(cls, text: str, table: str) -> Condition:
        """Parse ``COLUMN=VALUE`` and the like; raise `FormateurError` if it does not fit."""
        if len(text) > MAX_LENGTH:
            raise FormateurError(
                f"--where: {text[:30]!r}… is too long; use {MAX_LENGTH} characters at most"
            )
        match = SYNTAX.fullmatch(text)
        if not (match and match[3].strip()):
            raise FormateurError(
                f"--where: {text!r} is no condition; write COLUMN=VALUE, or use != ~ > >= < <=. "
                "Put it in quotes if it has < or >: 'started>=2020'"
            )
        column, sign = find_column(match[1], table), match[2].replace("==", "=")
        signs = signs_of(column)
        if sign not in signs:
            raise FormateurError(
                f"--where: {column.name} takes {join_list(signs, 'or')}, not {sign}"
            )
        value = match[3].strip()
        if re.search("[<>=~]", value):
            raise FormateurError(
                f"--where: {text!r} has two signs; give one --where for each condition"
            )
        parts = value.split(",") if column.type in TEXTS else [value]
        values = [_parse_value(part.strip(), column) for part in parts]
        if sign == "~":  # "Korea" names one country, and is part of the name of two
            values += filter(None, map(normalize_name, parts))
        return cls(column, sign, tuple(dict.fromkeys(values)), value)

    def __str__(self) -> str:
        return f"{self.column.name}{self.sign}{self.text}"

    def test(self, cells: Cells, spellings: Spellings | None = None) -> bool | None:
        """Return whether a row meets it; ``spellings`` has the other names of its parties."""
        cell = cells[self.column.name]
        if cell in (None, UNKNOWN):
            return None
        if (
            cell == "uncounted"
            and cell not in self.values
            and {"majority", "minority"} & {*self.values}
        ):
            return None
        if cell == NOT_APPLICABLE:
            return False
        matches = self._matches(cell, spellings or {})
        return not matches if self.sign == "!=" and matches is not None else matches

    def _matches(self, cell: Any, spellings: Spellings) -> bool | None:
        if self.column.type in TEXTS:
            return self._matches_text(cell if isinstance(cell, list) else [cell], spellings)
        compare, (value,) = COMPARISONS[self.sign.removeprefix("!")], self.values
        if self.column.type not in DATES:
            return compare(cell, value)
        if len(cell) < len(value) and value.startswith(cell):
            return _compare_within(cell, self.sign, value)
        return compare(cell[: len(value)], value)

    def _matches_text(self, members: Sequence[str], spellings: Spellings) -> bool | None:
        names = {normalize_name(str(member)) for member in members} - {UNKNOWN}
        if self.sign == "~" and any(value in name for value in self.values for name in names):
            return True
        if self.column.name in PARTY_COLUMNS:
            names.update(*(spellings.get(member, ()) for member in members))
        if names.intersection((*self.values, " ".join(self.values))):  # a name may have a comma
            return True
        return None if UNKNOWN in members else False

    def require_known(self, known: Collection[str], aliases: Iterable[str] = ()) -> None:
        """Raise `UnknownNameError` if a whole value is none of those ``known``, nor an alias."""
        spelled = {*map(normalize_name, known), *aliases}
        if " ".join(self.values) in spelled:
            return
        for typed, value in zip(self.text.split(","), self.values, strict=True):
            if value not in spelled:
                hint = nearest_hint(value, known) or f"{self.column.name}~TEXT finds a part of one"
                raise UnknownNameError(f"value of {self.column.name} that is", typed, known, hint)


def _compare_within(period: str, sign: str, value: str) -> bool | None:
    """Compare a month or year with a date inside it; only its very ends decide anything."""
    first, last = days_of(period)
    if sign in (">=", "<") and str(first).startswith(value):
        return sign == ">="
    if sign in ("<=", ">") and str(last).startswith(value):
        return sign == "<="
    return None


def days_of(period: str) -> tuple[date, date]:
    """Return the first and the last day of a year, month or day; raise ``ValueError`` for none.

    >>> [str(day) for day in days_of("2024-02")]
    ['2024-02-01', '2024-02-29']
    """
    if not re.fullmatch(r"\d{4}(-\d\d){0,2}", period):
        raise ValueError(period)
    first = date.fromisoformat(f"{period}-01-01"[:10])
    if period.isdigit():
        return first, first.replace(month=12, day=31)
    if period.count("-") == 1:
        return first, first.replace(day=monthrange(first.year, first.month)[1])
    return first, first


def signs_of(column: Column) -> tuple[str, ...]:
    """Return the signs that a condition on a column may have."""
    if column.type in TEXTS:
        return "=", "!=", "~"
    return ("=", "!=") if column.type == "boolean" else (*COMPARISONS, "!=")


def _parse_value(text: str, column: Column) -> Any:
    if text.lower() == UNKNOWN:
        raise FormateurError(
            f"--where: an unknown {column.name} matches nothing; "
            f"--sort {column.name} puts such rows last"
        )
    if column.type in TEXTS:
        if name := normalize_name(_spell_place(text, column)):
            return name
    elif column.type in DATES:
        with suppress(ValueError):
            days_of(text)
            return text
    elif column.type != "boolean" and re.fullmatch(r"[+-]?\d+(\.\d+)?", text):
        return float(text)
    elif text.lower() in TRUTHS and column.type == "boolean":
        return TRUTHS[text.lower()]
    wanted = dict.fromkeys(TEXTS, "a name") | dict.fromkeys(DATES, "2024, 2024-06 or 2024-06-30")
    remedy = "yes or no" if column.type == "boolean" else wanted.get(column.type, "a number")
    raise FormateurError(f"--where: {column.name} cannot be {text!r}; write {remedy}")


def _spell_place(text: str, column: Column) -> str:
    """Return a country as its column has it, from any of its names; any other text as it is."""
    code = code_of(text) if column.name in ("country", "name") else None
    if code is None:
        return text
    return code if column.name == "country" else country(code).name


def find_column(text: str, table: str) -> Column:
    """Return a table's column; raise `UnknownNameError` with the nearest, or its own table."""
    name, columns = re.sub(r"[ -]", "_", text.strip().lower()), world_columns(table)
    if name in columns:
        return columns[name]
    if table not in TABLES:  # only the HTTP API selects from the others
        raise UnknownNameError(f"column of {table} called", text.strip(), columns)
    hint = nearest_hint(name, columns)
    if others := [other for other in TABLES if name in world_columns(other)]:
        hint = f"it is in --table {join_list(others, 'and')}."
    hint = f"{hint} See them all: formateur list --table {table} --columns".strip()
    raise UnknownNameError(f"column of {table} called", text.strip(), columns, hint)


def nearest_hint(text: str, known: Collection[str]) -> str:
    """Name the values that contain a text or are spelled like it; failing that, all of a few."""
    wanted, by_spelling = (
        normalize_name(text),
        {normalize_name(name): name for name in sorted(known)},
    )
    near = [name for name in by_spelling if wanted in name]
    near += get_close_matches(wanted, by_spelling, MAX_SUGGESTED)
    if names := [repr(by_spelling[name]) for name in dict.fromkeys(near)][:MAX_SUGGESTED]:
        return f"did you mean {join_list(names, 'or')}?"
    return f"give one of: {', '.join(sorted(known))}." if 0 < len(known) <= MAX_LISTED else ""
