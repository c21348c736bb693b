"""From the figures that a pollster prints to shares of the valid vote."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import date
from enum import StrEnum

from formateur.errors import FormateurError
from formateur.polling.poll_vocabulary import ColumnRole, PollFigure
from formateur.record.model.electoral_systems import ElectoralSystem
from formateur.record.model.polls import MAX_TOTAL, MIN_TOTAL, Poll, list_members

SEAT_TOLERANCE = 0.02  # of the chamber, by which the seats of a poll may miss its size
SUBTOTAL_TOLERANCE = 1.5  # points
MIN_DECIDED = 20  # per cent of those asked


class UnusablePollError(FormateurError):
    """A poll's figures cannot be. ``reason`` names the kind, and completes "3 polls …"."""

    def __init__(self, reason: str, detail: str = "") -> None:
        super().__init__(detail or reason)
        self.reason, self.detail = reason, detail


class Conversion(StrEnum):
    """How figures were changed; each completes "3 polls …"."""

    SEATS = "in seats, turned into shares that would win about as many"
    DECIDED = "rescaled to those who name a party"
    FRACTIONS = "in fractions of 1, turned into per cent"


@dataclass
class PrintedPoll:
    """A poll's figures as its source has them.

    Attributes
    ----------
    lists
        By list id, or by name for a list that is not on record.
    is_in_seats
        True if the source says so; otherwise the total tells.

    Examples
    --------
    >>> poll = PrintedPoll({"a": PollFigure(44), "b": PollFigure(36)}, undecided=[20])
    >>> poll.vote_shares(None, 100)[0]
    {'a': 55.0, 'b': 45.0}
    """

    lists: dict[str, PollFigure] = field(default_factory=dict)
    others: list[PollFigure] = field(default_factory=list)
    undecided: list[float] = field(default_factory=list)
    is_in_seats: bool = False

    @property
    def has_whole_numbers(self) -> bool:
        """True if its figures could be seats."""
        seats = self._seat_figures()
        return bool(seats) and not any(number % 1 for number in seats)

    def add(self, meaning: str, figure: PollFigure, name: str) -> None:
        """Add the figure of a list or `ColumnRole`; raise `UnusablePollError` if it has one."""
        if meaning is ColumnRole.UNDECIDED:
            self.undecided.append(figure.value)
        elif meaning is ColumnRole.OTHERS:
            self.others.append(figure)
        elif meaning not in self.lists or not self.lists[meaning].value:
            self.lists[meaning] = figure
        elif figure.value:
            detail = f"{name} stands twice; name each party once"
            raise UnusablePollError("with a party twice", detail)

    def vote_shares(
        self, system: ElectoralSystem | None, members: int
    ) -> tuple[dict[str, float], Conversion | None]:
        """Return per cent of the valid votes by list, and how the figures were changed for that.

        Raises
        ------
        UnusablePollError
            If they add up to too much or too little, or have a party twice.
        """
        self._drop_subtotals(system)
        conversion: Conversion | None
        if self.is_in_seats or self._fills_chamber(system, members):
            shares, conversion = self._from_seats(system, members), Conversion.SEATS
        else:
            shares, conversion = self._from_percentages()
        if (total := sum(shares.values())) < MIN_TOTAL:
            detail = f"the parties have {total:.3g} % together; name all that may win seats"
            raise UnusablePollError("with too few parties", detail)
        return {key: round(share, 4) for key, share in shares.items()}, conversion

    def _drop_subtotals(self, system: ElectoralSystem | None) -> None:
        """Drop a joint figure that only adds up others; no party may be counted twice."""
        sisters = system.polled_together if system else {}
        parties = {key: {*sisters.get(key, list_members(key))} for key in self.lists}
        for key in sorted(parties, key=lambda key: -len(parties[key])):
            parts = [
                other for other in self.lists if other != key and parties[other] & parties[key]
            ]
            if not parts:
                continue
            joint = self.lists.pop(key).value
            gap = joint - sum(self.lists[part].value for part in parts)
            if joint and (abs(gap) > SUBTOTAL_TOLERANCE or len(parts) == 1):
                detail = f"it has {parts[0]!r} both together and apart; delete one"
                raise UnusablePollError("with a party twice", detail)

    def _seat_figures(self) -> list[float]:
        return [item.value for item in (*self.lists.values(), *self.others) if not item.is_percent]

    def _fills_chamber(self, system: ElectoralSystem | None, members: int) -> bool:
        """True for whole numbers that add up to the chamber, if shares could not."""
        seats = self._seat_figures()
        if not self.has_whole_numbers:
            return False
        if not self.is_in_seats and (self.undecided or MIN_TOTAL <= sum(seats) <= MAX_TOTAL):
            return False
        slack = int(SEAT_TOLERANCE * members)
        return members - (system.outside if system else 0) - slack <= sum(seats) <= members + slack

    def _from_seats(self, system: ElectoralSystem | None, members: int) -> dict[str, float]:
        """Undo the count. A list without a seat is put halfway to the threshold."""
        if not system or not system.method or system.bonus:
            detail = "seats do not tell the votes under this electoral law; give shares"
            raise UnusablePollError("in seats", detail)
        if not self._fills_chamber(system, members):
            detail = f"these are {sum(self._seat_figures()):g} seats, and the chamber has {members}"
            raise UnusablePollError("whose seats do not add up", detail)
        shares, weights = {}, {}
        for key, figure in self.lists.items():
            if figure.is_percent:
                shares[key] = figure.value
            elif figure.value:
                weights[key] = figure.value + system.rounding_loss * (key not in system.regional)
            else:
                shares[key] = system.threshold_of(key) / 2
        other_seats = sum(figure.value for figure in self.others if not figure.is_percent)
        scale = max(100 - sum(shares.values()), 0) / (sum(weights.values()) + other_seats)
        for key, weight in weights.items():
            shares[key] = max(weight * scale, system.threshold_of(key))
        if faults := Poll(date.min, "", shares).faults():
            raise UnusablePollError("with impossible figures", faults[0])
        return shares

    def _from_percentages(self) -> tuple[dict[str, float], Conversion | None]:
        figures = [*self.lists.values(), *self.others]
        total = round(sum(figure.value for figure in figures), 6)
        is_fraction = total <= MAX_TOTAL / 100 and not any(item.is_percent for item in figures)
        scale, conversion = (100.0, Conversion.FRACTIONS) if is_fraction else (1.0, None)
        if total > MAX_TOTAL:
            detail = f"the shares add up to {total:g} %; give 100 % at most"
            raise UnusablePollError("with impossible figures", detail)
        total *= scale
        if undecided := _included([scale * share for share in self.undecided], total):
            scale *= 100 / max(100 - undecided, total, MIN_DECIDED)
            conversion = Conversion.DECIDED
        return {key: figure.value * scale for key, figure in self.lists.items()}, conversion


def _included(undecided: Sequence[float], total: float) -> float:
    """Return the undecided who are a part of the hundred; many pollsters give them beside it."""
    sums = {0.0}
    for share in undecided:
        sums |= {round(part + share, 2) for part in sums if total + part + share <= MAX_TOTAL}
    return min(sorted(sums), key=lambda part: abs(total + part - 100))
