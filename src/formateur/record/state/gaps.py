"""The gap: the days after the library's record ends, of which only a user's events are known."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Self

from formateur.constitution.deadlines import StartedDeadline


@dataclass(frozen=True, slots=True)
class RecordGap:
    """Days on which steps may have been taken that are not on record; by default there are none.

    Attributes
    ----------
    after, until
        The last day up to which the record is complete, and the last day of the gap.
    last_step
        The day of the latest step that a user has added, or that a history has by itself.
    has_skipped_steps
        True if one of these was not the step that was pending.
    earlier
        Other such stretches, each as its ``after`` and ``until``.
    assumed_from
        The first day of a scenario that goes on from the record. It may skip steps too, but
        nothing happens in it unseen, so it hides no deadline.
    skipped
        The ids of the steps that were passed over, in order.

    Examples
    --------
    >>> gap = RecordGap(date(2020, 1, 1), date(2020, 1, 20))
    >>> date(2020, 1, 1) in gap, date(2020, 1, 20) in gap
    (False, True)
    """

    after: date = date.max
    until: date = date.min
    last_step: date | None = None
    has_skipped_steps: bool = False
    earlier: tuple[tuple[date, date], ...] = ()
    assumed_from: date = date.max
    skipped: tuple[str, ...] = ()

    def __contains__(self, day: date) -> bool:
        return self.after < day <= self.until

    def follows_record(self, day: date) -> bool:
        """True if an event of ``day`` is added or assumed after all that the record has."""
        return day in self or day >= self.assumed_from

    def has_begun_by(self, day: date) -> bool:
        """True if the record is incomplete on a day."""
        return self.after < min(day, self.until)

    def hides(self, deadline: StartedDeadline) -> bool:
        """True if a deadline fell on a day on which it may have been met or extended unseen."""
        last_day = deadline.effective_date - timedelta(days=1)
        stretches = (*self.earlier, (self.after, self.until))
        # A step that is reached only after its deadline may have had a later start.
        return any(after < last_day <= until and deadline.due < until for after, until in stretches)

    def with_step(self, day: date, *, is_skipping: bool) -> Self:
        """Return the gap after a user's step; before the gap, what follows it is unseen too."""
        unfollowed = () if self.follows_record(day) else ((day - timedelta(days=1), date.max),)
        return replace(
            self,
            last_step=day,
            has_skipped_steps=self.has_skipped_steps or is_skipping,
            earlier=self.earlier + unfollowed,
        )

    def with_skipped(self, steps: Iterable[str]) -> Self:
        """Return the gap after some more ``steps`` were passed over."""
        return replace(self, skipped=(*self.skipped, *steps))

    def after_wait(self, day: date) -> Self:
        """Return the gap without the steps of a wait that was over before a day."""
        eve = day - timedelta(days=1)
        earlier = tuple((after, min(until, eve)) for after, until in self.earlier)
        return replace(self, last_step=None, has_skipped_steps=False, earlier=earlier, skipped=())

    def continued_as(self, gap: Self) -> Self:
        """Return the ``gap`` of the next range of days, with the steps of a wait that goes on."""
        if self.last_step is None:
            return gap
        return replace(self, after=gap.after, until=gap.until, assumed_from=gap.assumed_from)

    def closed_on(self, day: date) -> Self:
        """Return the gap once a user has said that nothing else happened until a day.

        What was due before their last step stays unknown: that step has overtaken it.
        """
        last_step = self.last_step or date.min
        stretches = (*self.earlier, (self.after, day))
        earlier = tuple((after, min(until, last_step)) for after, until in stretches)
        return replace(self, after=max(self.after, day), earlier=earlier)


NO_GAP = RecordGap()
