"""Frozen dataclasses that are quick to define.

``dataclass`` compiles six methods for each class, at every start: a fifth of the time of a brief.
Three of them are the same for all classes, and are written here once. A class that
is to be sorted uses ``dataclass`` itself.
"""

from collections.abc import Callable
from dataclasses import dataclass, field, fields
from operator import attrgetter
from reprlib import recursive_repr
from typing import Any, TypeVar, dataclass_transform

T = TypeVar("T")


@dataclass_transform(frozen_default=True, field_specifiers=(field,))
def frozen_dataclass(
    *, slots: bool = False, eq: bool = True, kw_only: bool = False
) -> Callable[[type[T]], type[T]]:
    """Return a decorator like ``dataclass(frozen=True)``; a class keeps the methods that it has.

    Examples
    --------
    >>> @frozen_dataclass(slots=True)
    ... class Seats:
    ...     number: int
    ...     note: str = field(default="", compare=False, repr=False)
    >>> {Seats(58), Seats(58, "present")}, Seats(58) == Seats(220), Seats(58) == 58
    ({Seats(number=58)}, False, False)
    """

    def decorate(plain: type[T]) -> type[T]:
        cls = dataclass(frozen=True, slots=slots, kw_only=kw_only, eq=False, repr=False)(plain)
        methods = {"__repr__": _represent, **(_comparisons(cls) if eq else {})}
        for name, method in methods.items():
            if vars(cls).get(name) is None:
                setattr(cls, name, method)
        return cls

    return decorate


@recursive_repr()
def _represent(self: Any) -> str:
    shown = (f"{part.name}={getattr(self, part.name)!r}" for part in fields(self) if part.repr)
    return f"{type(self).__qualname__}({', '.join(shown)})"


def _comparisons(cls: Any) -> dict[str, Callable[..., object]]:
    compared = [part.name for part in fields(cls) if part.compare]
    key = attrgetter(*compared or ["__class__"])  # without fields, all instances are equal

    def equals(self: object, other: object) -> object:
        return key(self) == key(other) if type(other) is type(self) else NotImplemented

    return {"__eq__": equals, "__hash__": lambda self: hash(key(self))}
