"""The named ranges into which a polity's days are divided."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta

from formateur.record.model.event import Entry
from formateur.record.model.polity_files import PolityFile

ONE_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class DayRange:
    """The name and the days of a period.

    Attributes
    ----------
    id
        Such as ``iraq-2021``.
    begins, until
        The first and the last day; ``until`` is None for the range that reaches the present.
    is_day_by_day
        True if a file follows its commitments, ballots and rulings.
    """

    id: str
    begins: date
    until: date | None = None
    is_day_by_day: bool = False

    def __contains__(self, day: date) -> bool:
        return self.begins <= day <= (self.until or date.max)

    def overlaps(self, first: date, last: date) -> bool:
        """Return whether it has a day from ``first`` to ``last``."""
        return self.begins <= last and first <= (self.until or date.max)

    def opens_with(self, entry: Entry) -> bool:
        """Return whether an event is an election or a count of the seats on its first day.

        :meta private:
        """
        is_own_election = bool(entry.overlay) and entry.event.kind == "election"
        opens = entry.is_first_of_day or (is_own_election and not self.is_day_by_day)
        return opens and entry.day == self.begins


def cut_into_ranges(
    polity: PolityFile,
    history: Iterable[Entry],
    followed: Iterable[DayRange],
    reserved_ids: Iterable[str] = (),
    reforms: Iterable[date] = (),
) -> tuple[DayRange, ...]:
    """Divide a polity's days into consecutive ranges.

    Besides the ``followed`` ranges, one begins with the first election or government, at every
    election outside them, on the day after each ends or after ``leaders_only_until``, and where the
    polity's name or its head of government's title changes or new rules apply (``reforms``).

    A range that begins with an election is called after its year,
    or its month if that id is taken, and any other after its first day.

    Returns
    -------
    tuple of DayRange
        Oldest first, without gaps or overlaps.
    """
    followed = tuple(followed)
    days_by_kind: dict[str, list[date]] = {"election": [], "government": []}
    for entry in history:
        days_by_kind.get(entry.event.kind, []).append(entry.day)
    elections = days_by_kind["election"]
    first_days = [days.begins for days in followed]
    candidates = {
        min([*elections, *days_by_kind["government"], *first_days], default=polity.as_of),
        *elections,
        *(days.until + ONE_DAY for days in followed if days.until),
        *(former.until + ONE_DAY for former in polity.head_of_government.former_titles),
        *(former.until + ONE_DAY for former in polity.former_names),
    }
    if polity.leaders_only_until:
        candidates.add(polity.leaders_only_until + ONE_DAY)
    first_with_rules = polity.leaders_only_until or min(candidates)
    candidates.update(day for day in reforms if day > first_with_rules)
    cuts = {day: day in elections for day in candidates if day <= polity.as_of}
    return split_ranges(polity.polity, followed, cuts, reserved_ids)


def split_ranges(
    polity_id: str,
    ranges: Iterable[DayRange],
    cuts: Mapping[date, bool],
    reserved_ids: Iterable[str] = (),
) -> tuple[DayRange, ...]:
    """Begin a range on each day of ``cuts`` that is not followed; True there means an election."""
    starts = {days.begins: days for days in ranges}
    taken = {*reserved_ids, *(days.id for days in starts.values())}
    for day in sorted(cuts):
        is_followed = any(days.is_day_by_day and day in days for days in starts.values())
        if is_followed or day in starts:
            continue
        lengths = (4, 7, 10) if cuts[day] else (10,)
        names = [f"{polity_id}-{day.isoformat()[:length]}" for length in lengths]
        name = next((name for name in names if name not in taken), names[-1])
        taken.add(name)
        starts[day] = DayRange(name, day)
    first_days = sorted(starts)
    last_days = [*(day - ONE_DAY for day in first_days[1:]), None]
    return tuple(
        DayRange(starts[first].id, first, last, starts[first].is_day_by_day)
        for first, last in zip(first_days, last_days, strict=True)
    )
