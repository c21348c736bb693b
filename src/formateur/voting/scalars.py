"""Field types for the data files: numbers, ids, dates, durations and sources.

The parsers accept the text that the YAML reader produces and raise ``ValueError`` with a message
for the file's author. Models are immutable and reject unknown keys.
"""

import calendar
import re
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Annotated, Any, ClassVar, Literal, TypeVar, Union

from pydantic import (
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Discriminator,
    GetCoreSchemaHandler,
    GetJsonSchemaHandler,
    Tag,
    WithJsonSchema,
    model_validator,
)
from pydantic_core import CoreSchema, core_schema

from formateur.formatting import RESERVED_WORDS, quote_value

WEB_URL = re.compile(r"https?://[^\s/?#\x00-\x1f][^\s\x00-\x1f]*", re.IGNORECASE)
KeyPath = tuple[str | int, ...]  # the keys and indices from the root of a file to a value


class FrozenModel(BaseModel):
    """Base class for the contents of data files: immutable, and an unknown key is an error."""

    # defer_build shortens start-up: a command uses only a few of the models.
    model_config = ConfigDict(frozen=True, extra="forbid", populate_by_name=True, defer_build=True)

    def keys_of(self, field: str) -> KeyPath:
        """Return the path of a field within this model's YAML mapping: its alias, or its name."""
        return (type(self).model_fields[field].alias or field,)


Short = TypeVar("Short")
Long = TypeVar("Long")
# A field with a short form (a scalar) and a long form (a list or mapping).
ShortOrLong = Annotated[
    Union[Annotated[Short, Tag("short")], Annotated[Long, Tag("long")]],  # noqa: UP007
    Discriminator(
        lambda value: "long" if isinstance(value, list | tuple | dict | FrozenModel) else "short"
    ),
]


ID_PATTERN = re.compile(r"[a-z][a-z0-9_]*")
FILE_ID_PATTERN = re.compile(r"[a-z][a-z0-9_-]*")
EVENT_NAME_PATTERN = re.compile(r"(?:\d{4}-\d\d-\d\d-)?[a-z][a-z0-9_-]*")


def _parse_integer(value: object, pattern: str, expected: str) -> int:
    text = str(value)
    if (
        isinstance(value, bool)
        or not isinstance(value, int | str)
        or not re.fullmatch(pattern, text, re.ASCII)
    ):
        raise ValueError(f"expected {expected}, got {quote_value(value)}")
    return int(text)


def parse_int(value: object) -> int:
    """Parse a non-negative integer; raise ``ValueError`` for anything else."""
    number = _parse_integer(value, r"\s*-?\d{1,12}\s*", "a whole number")
    if number < 0:
        raise ValueError(f"must be 0 or more, got {number}")
    return number


def parse_signed(value: object) -> int:
    """Parse an integer with an optional sign; raise ``ValueError`` for anything else."""
    return _parse_integer(value, r"[+-]?\d{1,12}", "a whole number such as 11 or -73")


def parse_bool(value: object) -> bool:
    """Parse ``true`` or ``false``; raise ``ValueError`` for anything else, even ``yes``."""
    if isinstance(value, bool) or value in ("true", "false"):
        return value in (True, "true")
    raise ValueError(f"expected true or false, got {quote_value(value)}")


def parse_exact(value: object) -> str:
    """Validate an integer, decimal or fraction, and return it as text to avoid rounding."""
    text = str(value).strip()
    if isinstance(value, bool) or not re.fullmatch(r"-?\d{1,12}([./]\d{1,12})?", text, re.ASCII):
        raise ValueError(f"expected a number such as 5.81 or 17/3, got {quote_value(value)}")
    if re.fullmatch(r"-?\d+/0+", text):
        raise ValueError(f"{text} divides by 0")
    return text


def parse_text(value: object) -> str:
    """Return a string unchanged; raise ``ValueError`` if it is blank or not a string."""
    if not isinstance(value, str | None):
        raise ValueError(f"expected text, got {quote_value(value)}")  # noqa: TRY004 - a ValueError is reported with its place
    if value is None or not value.strip():
        raise ValueError("expected text, got nothing")
    return value


def parse_web_url(value: object) -> str:
    """Return an http or https address unchanged; raise ``ValueError`` for anything else.

    Pages link to their sources, and a link with another scheme could run a script.

    Examples
    --------
    >>> parse_web_url("javascript:alert(1)")  # doctest: +ELLIPSIS
    Traceback (most recent call last):
    ValueError: 'javascript:alert(1)' is not a web address; ...
    """
    url = parse_text(value)
    if not WEB_URL.fullmatch(url):
        remedy = "a source begins with https:// or http://, and has no spaces"
        raise ValueError(f"{quote_value(url)} is not a web address; {remedy}")
    return url


def _id_parser(pattern: re.Pattern[str], allowed_punctuation: str) -> BeforeValidator:
    """Return the validator of ids that match a ``pattern``."""

    def parse(value: object) -> str:
        if not isinstance(value, str) or not pattern.fullmatch(value):
            hint = f"an id is lower-case letters, digits and {allowed_punctuation}, a letter first"
            raise ValueError(f"{quote_value(value)} is not an id; {hint}")
        if value in RESERVED_WORDS:
            raise ValueError(
                f"{value!r} cannot be an id: YAML 1.1 reads it as a boolean or null; "
                "choose another word"
            )
        return value

    return BeforeValidator(parse)


def _id_schema(pattern: re.Pattern[str]) -> WithJsonSchema:
    reserved = "|".join(sorted(RESERVED_WORDS))
    return WithJsonSchema({"type": "string", "pattern": f"^(?!(?:{reserved})$){pattern.pattern}$"})


# The JSON Schemas are for editors, which type YAML scalars themselves: ``title: 1984`` is a number
# to them, and a date is a string.
Int = Annotated[int, BeforeValidator(parse_int), WithJsonSchema({"type": "integer", "minimum": 0})]
SignedInt = Annotated[int, BeforeValidator(parse_signed), WithJsonSchema({"type": "integer"})]
Bool = Annotated[bool, BeforeValidator(parse_bool), WithJsonSchema({"type": "boolean"})]
ExactNumber = Annotated[
    str,
    BeforeValidator(parse_exact),
    WithJsonSchema({"type": ["string", "number"], "pattern": r"^-?\d+([./]\d+)?$"}),
]
WebUrl = Annotated[
    str,
    BeforeValidator(parse_web_url),
    WithJsonSchema({"type": "string", "pattern": r"^[Hh][Tt][Tt][Pp][Ss]?://\S+$"}),
]
Text = Annotated[
    str,
    BeforeValidator(parse_text),
    WithJsonSchema({"type": ["string", "number"], "pattern": r"\S"}),
]
Id = Annotated[str, _id_parser(ID_PATTERN, "'_'"), _id_schema(ID_PATTERN)]
FileId = Annotated[str, _id_parser(FILE_ID_PATTERN, "'_' or '-'"), _id_schema(FILE_ID_PATTERN)]
# An event's id, or its day and kind: 2022-04-03-dissolves.
EventName = Annotated[
    str, _id_parser(EVENT_NAME_PATTERN, "'_' or '-'"), _id_schema(EVENT_NAME_PATTERN)
]


# Wide enough for modern parliaments, and narrow enough that date arithmetic cannot overflow.
YEARS = range(1700, 2201)
_DATE_PATTERN = re.compile(r"(\d{4})-(\d{2})(?:-(\d{2}))?", re.ASCII)


def parse_date(value: object) -> date:
    """Parse ``YYYY-MM-DD``, or ``YYYY-MM``, which stands for the last day of that month.

    Raises
    ------
    ValueError
        If the text is malformed, the day does not exist, or the year is outside ``YEARS``.

    Examples
    --------
    >>> parse_date("2022-02-07"), parse_date("2015-03")
    (datetime.date(2022, 2, 7), datetime.date(2015, 3, 31))
    """
    if isinstance(value, date):
        return date(value.year, value.month, value.day)  # a datetime loses its time
    match = _DATE_PATTERN.fullmatch(value) if isinstance(value, str) else None
    if match is None:
        raise ValueError(
            f"expected a date such as 2022-02-07 (or a month, 2022-02), got {quote_value(value)}"
        )
    year, month, day = int(match[1]), int(match[2]), match[3]
    if year not in YEARS:
        raise ValueError(
            f"the year of {value!r} is not between {YEARS[0]} and {YEARS[-1]}; correct the date"
        )
    if not 1 <= month <= 12 or (day and not 1 <= int(day) <= calendar.monthrange(year, month)[1]):
        raise ValueError(f"there is no day {value!r} in the calendar; correct the date")
    return date(year, month, int(day) if day else calendar.monthrange(year, month)[1])


Day = Annotated[
    date,
    BeforeValidator(parse_date),
    WithJsonSchema(
        {
            "type": "string",
            "pattern": r"^(1[789]\d\d|2[01]\d\d|2200)-(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01]))?$",
            "description": "A day, or a month where only the month is known.",
            "examples": ["2022-02-07", "2015-03"],
        },
    ),
]

MAX_DURATION_YEARS = 100


class TextValue:
    """Mixin for values that a file writes as a phrase, and that print as the same phrase.

    ``PATTERN``, ``EXAMPLES`` and the first line of a subclass's docstring form its JSON Schema.
    """

    __slots__ = ()
    PATTERN: ClassVar[str]
    EXAMPLES: ClassVar[tuple[str, ...]]

    @classmethod
    def parse(cls, text: str) -> Any:
        """Parse the phrase; raise ``ValueError`` with the reason if it is malformed."""
        raise NotImplementedError

    @classmethod
    def _validate(cls, value: object) -> Any:
        if isinstance(value, cls):
            return value
        return cls.parse(value if isinstance(value, str) else quote_value(value))

    @classmethod
    def __get_pydantic_core_schema__(cls, source: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
        return core_schema.no_info_plain_validator_function(
            cls._validate,
            serialization=core_schema.plain_serializer_function_ser_schema(str, when_used="always"),
        )

    @classmethod
    def __get_pydantic_json_schema__(
        cls, schema: CoreSchema, handler: GetJsonSchemaHandler
    ) -> dict[str, Any]:
        description = (cls.__doc__ or "").splitlines()[0]
        return {
            "type": "string",
            "pattern": cls.PATTERN,
            "description": description,
            "examples": list(cls.EXAMPLES),
        }


@dataclass(frozen=True, slots=True)
class Duration(TextValue):
    """A legal period: ``4 days``, ``2 weeks``, ``2 months``, ``48 hours``, ``1 year``.

    Months are calendar months, clipped to the last day of a shorter month. Hours are rounded up to
    whole days, since the record has no time of day. ``working days`` are Monday to Friday; public
    holidays are not known.

    Examples
    --------
    >>> Duration.parse("2 months").after(date(2016, 3, 2))
    datetime.date(2016, 5, 2)
    >>> Duration.parse("30 days").after(date(2022, 1, 9))
    datetime.date(2022, 2, 8)
    """

    PATTERN: ClassVar[str] = r"^(?!0+ )\d{1,4} (hours?|days?|working days?|weeks?|months?|years?)$"
    EXAMPLES: ClassVar[tuple[str, ...]] = ("15 days", "2 months", "48 hours")

    amount: int
    unit: str

    @classmethod
    def parse(cls, text: str) -> Duration:
        """Parse a positive number and a unit, such as ``15 days``; raise ``ValueError`` if not."""
        match = re.fullmatch(
            r"(\d{1,4}) (hours?|days?|working days?|weeks?|months?|years?)", text, re.ASCII
        )
        if not match or int(match[1]) == 0:
            hint = "write a number and a unit, such as '15 days' or '2 months'"
            raise ValueError(f"cannot read the duration {text!r}; {hint}")
        if match[2].startswith("year") and int(match[1]) > MAX_DURATION_YEARS:
            raise ValueError(
                f"{text!r} is longer than {MAX_DURATION_YEARS} years; correct the duration"
            )
        return cls(int(match[1]), match[2])

    def after(self, start: date, sign: int = 1) -> date:
        """Return the date that lies this long after ``start`` (before it if ``sign`` is -1).

        ``start`` itself is not counted, so the result is the last day of the period.
        """
        if self.unit.startswith("hour"):
            return start + timedelta(days=sign * -(-self.amount // 24))
        if self.unit.startswith("working"):
            day = start
            for _ in range(self.amount):
                day += timedelta(days=sign)
                while day.weekday() >= calendar.SATURDAY:
                    day += timedelta(days=sign)
            return day
        if self.unit.startswith(("day", "week")):
            return start + timedelta(
                days=sign * self.amount * (7 if self.unit.startswith("week") else 1)
            )
        months = self.amount * (12 if self.unit.startswith("year") else 1)
        year, month = divmod(start.year * 12 + start.month - 1 + sign * months, 12)
        return date(year, month + 1, min(start.day, calendar.monthrange(year, month + 1)[1]))

    def before(self, end: date) -> date:
        """Return the date that lies this long before ``end``."""
        return self.after(end, -1)

    def __str__(self) -> str:
        return f"{self.amount} {self.unit}"


# The quality of the evidence for a constitution or formation. A: the text in force or the official
# record. B: good secondary sources. C: general knowledge; listed, but excluded from the library's
# statistics.
Grade = Literal["A", "B", "C"]


class Via(FrozenModel):
    """Where a report was really read, if that was not its publisher's own page.

    In a file, an address alone stands for ``{url: ADDRESS}``, and ``unknown`` for
    ``{kind: unknown}``.
    """

    kind: Literal["cited", "copy", "unknown"] = "cited"
    name: Text | None = None
    url: WebUrl | None = None

    @model_validator(mode="after")
    def _check_named(self) -> Via:
        if self.kind != "unknown" and not (self.name or self.url):
            raise ValueError("does not say where; give a 'url' or a 'name', or write via: unknown")
        return self

    @property
    def place(self) -> str | None:
        """Its name, or else the host of its address; None if it has neither."""
        if self.name or not self.url:
            return self.name
        return self.url.split("/")[2].removeprefix("www.")

    def describe(self) -> str:
        """Say where the report was read: *as cited by Omni*."""
        if self.kind == "unknown":
            return "at second hand"
        return f"copy at {self.place}" if self.kind == "copy" else f"as cited by {self.place}"


def _expand_via(value: object) -> object:
    """Return the map that a short ``value`` of ``via`` stands for."""
    if value == "unknown":
        return {"kind": "unknown"}
    if isinstance(value, str):
        return {"url": parse_web_url(value)}
    return value


class Source(FrozenModel):
    """A published source: its headline or our description, its publisher, date and address.

    ``date`` is the date of publication. A source without one cannot establish when a fact became
    known.
    """

    title: Text | None = None
    description: Text | None = None
    publisher: Text | None = None
    date: Day | None = None
    url: WebUrl | None = None
    via: Annotated[
        Via | None,
        BeforeValidator(
            _expand_via, json_schema_input_type=Via | Literal["unknown"] | WebUrl | None
        ),
    ] = None
    unreliable: Bool = False
    month_only: Bool = False

    @model_validator(mode="before")
    @classmethod
    def _keep_precision(cls, data: Any) -> Any:
        # A month is read as its last day, which must not be cited as the day of publication.
        if isinstance(data, dict) and re.fullmatch(r"\d{4}-\d\d", str(data.get("date"))):
            return {**data, "month_only": True}
        return data

    @model_validator(mode="after")
    def _check_described(self) -> Source:
        if not (self.title or self.description):
            raise ValueError(
                "has neither 'title' nor 'description'; give the publisher's own headline as "
                "title, or your own words as description"
            )
        return self

    @property
    def label(self) -> str:
        """The headline, or else the description in square brackets."""
        return self.title or f"[{self.description}]"

    @property
    def address(self) -> str | None:
        """Where it can be read: at its publisher's, or else where it was read."""
        if self.url or not self.via:
            return self.url
        return self.via.url

    @property
    def is_identifiable(self) -> bool:
        """True if a reader can find it: by an address, or by its headline with a date."""
        return bool(self.address or (self.title and self.date))

    def describe(self) -> str:
        """Return a one-line citation: publisher, title, date and URL, as far as they are given."""
        pattern = "%Y-%m" if self.month_only else "%Y-%m-%d"
        day = self.date.strftime(pattern) if self.date else None
        hand = self.via.describe() if self.via else None
        return ", ".join(filter(None, (self.publisher, self.label, day, hand, self.address)))
