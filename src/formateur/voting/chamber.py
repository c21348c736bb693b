"""The composition of a chamber, and the tallies that are compatible with what is known.

A ballot has either been held and has reported figures (``RecordedTally``), or lies ahead and has a
projected action for each party (``ProjectedBallot`` in ``analysis/counts/outcome.py``). Both leave
the exact count in each cell uncertain. They share the interface ``PossibleTallies``, so that the
same code evaluates past and future ballots.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Protocol

from formateur.voting.tally import CELL_NAMES, Cell, CellCounts, Figure, Tally

# The coefficient of each cell in a weighted count; 0 for a cell that is left out.
Weights = Mapping[Cell, int]
Interval = tuple[int, int]  # lower and upper bound, both inclusive
# These cells are empty if the rule obliges every member present to vote for or against.
NEUTRAL_CELL_NAMES = ("abstaining", "blank", "invalid", "not_voting")


@dataclass(frozen=True, slots=True)
class Size:
    """The size of a chamber or of a group within it.

    Attributes
    ----------
    members
        The statutory number of seats, vacant ones included.
    seated
        The number of seats that are filled.
    """

    members: int
    seated: int


@dataclass(frozen=True, slots=True)
class Composition:
    """The distribution of seats in one chamber on one day.

    Attributes
    ----------
    chamber
        The chamber's id in the constitution.
    whole
        The size of the whole chamber.
    groups
        The size of each group that the constitution counts separately, such as the unionists and
        nationalists of Northern Ireland, or each chamber of a joint sitting.
    parties
        The seats of each party, by party id.
    non_voting
        The seats of those who never vote, by party id. They count for no majority, and so are
        neither among the ``parties`` nor among the seated.
    """

    chamber: str
    whole: Size
    groups: Mapping[str, Size] = field(default_factory=dict)
    parties: Mapping[str, int] = field(default_factory=dict)
    non_voting: Mapping[str, int] = field(default_factory=dict)

    @property
    def vacant(self) -> int:
        """The seats that nobody holds."""
        return self.whole.members - self.whole.seated - sum(self.non_voting.values())

    @property
    def majority(self) -> int:
        """The fewest members who are more than half of the chamber's seats."""
        return self.whole.members // 2 + 1

    def size(self, group: str | None) -> Size:
        """Return the size of a group, or of the whole chamber if ``group`` is None."""
        return self.whole if group is None else self.groups[group]

    def seats_of(self, party: str) -> int:
        """Return a party's seats, or 0 if it has none; ``"largest"`` means the largest party."""
        if party == "largest":
            return max(self.parties.values(), default=0)
        return self.parties.get(party, 0)


class PossibleTallies(Protocol):
    """The set of tallies that a ballot may have, from the side of one candidate or motion."""

    def count_range(self, weights: Weights, group: str | None = None) -> Interval:
        """Return the minimum and maximum of a weighted sum of cells over all possible tallies."""

    def margins(self) -> Iterable[Interval]:
        """Yield the minimum and maximum lead in votes over each rival; negative if behind."""


@dataclass(frozen=True, slots=True)
class RecordedTally:
    """The tallies that are compatible with the reported figures of a ballot.

    Each cell has a lower and an upper bound, and the cells add up to the seated members. A weighted
    sum is therefore minimised greedily, by assigning the members who are unaccounted for to the
    cells of lowest weight first.

    Attributes
    ----------
    composition
        The chamber that voted.
    tally
        The reported figures.
    candidate
        The candidate whose votes count as votes in favour. None stands for the motion or sole
        nominee or, if the tally lists candidates, for a person whom it does not list.
    may_abstain
        False if every member present must vote for or against.
    """

    composition: Composition
    tally: Tally
    candidate: str | None = None
    may_abstain: bool = True

    def cell_ranges(self, group: str | None = None) -> dict[Cell, Interval]:
        """Return the lower and upper bound on the members in each cell, for the chamber or a group.

        The bounds are not yet tightened by the requirement that the cells add up. A group's count
        is at least the chamber's count less what the other groups can supply, and at most the
        chamber's count.
        """
        chamber_ranges = self._reported_ranges(self.tally, self.composition.whole.seated)
        if group is None:
            return chamber_ranges
        chamber_ranges, other_groups = (
            _tighten_by_total(chamber_ranges, self.composition.whole.seated),
            self._ranges_by_group(),
        )
        group_ranges = {}
        for cell, (low, high) in other_groups.pop(group).items():
            max_in_other_groups = sum(ranges[cell][1] for ranges in other_groups.values())
            group_ranges[cell] = (
                max(low, chamber_ranges[cell][0] - max_in_other_groups),
                min(high, chamber_ranges[cell][1]),
            )
        return group_ranges

    def _reported_ranges(self, counts: CellCounts, seated: int) -> dict[Cell, Interval]:
        """Return the bounds on each cell that follow from one set of figures alone."""

        def reported_range(name: str) -> Interval:
            # A reported figure overrides the rule that members may not abstain.
            is_ruled_out = (
                not self.may_abstain
                and name in NEUTRAL_CELL_NAMES
                and getattr(counts, name) is None
            )
            return (0, 0) if is_ruled_out else _figure_range(getattr(counts, name), seated)

        ranges = {cell: reported_range(cell) for cell in Cell}
        (low, high), blank = ranges[Cell.ABSTAINING], reported_range("blank")
        ranges[Cell.ABSTAINING] = (low + blank[0], high + blank[1])
        if isinstance(counts, Tally) and (counts.votes or counts.scattered):
            ranges[Cell.IN_FAVOUR], ranges[Cell.AGAINST] = self._vote_ranges(counts, seated)
        if counts.present:
            low, high = counts.present.range(seated)
            absent = ranges[Cell.ABSENT]
            ranges[Cell.ABSENT] = (max(absent[0], seated - high), min(absent[1], seated - low))
        return ranges

    def _vote_ranges(self, tally: Tally, seated: int) -> tuple[Interval, Interval]:
        """Return the bounds on the votes for this candidate, and on those for all others."""
        ranges = {name: figure.range(seated) for name, figure in tally.votes.items()}
        scattered = _figure_range(tally.scattered, seated)
        if self.candidate is None:
            own_votes, other_votes = scattered, list(ranges.values())
        else:
            own_votes = ranges.pop(self.candidate, (0, 0))
            other_votes = [*ranges.values(), scattered]
        return own_votes, (
            sum(low for low, _ in other_votes),
            min(seated, sum(high for _, high in other_votes)),
        )

    def _ranges_by_group(self) -> dict[str, dict[Cell, Interval]]:
        """Return the bounds on each group's cells from its own figures, capped at its size."""
        ranges_by_group = {}
        for group, size in self.composition.groups.items():
            reported = self._reported_ranges(
                self.tally.groups.get(group, CellCounts()), size.seated
            )
            ranges_by_group[group] = {
                cell: (low, min(size.seated, high)) for cell, (low, high) in reported.items()
            }
        return ranges_by_group

    def count_range(self, weights: Weights, group: str | None = None) -> Interval:
        """Return the minimum and maximum of a weighted sum of cells over all possible tallies.

        The bounds are tight if the tally has no figures by group. Takes O(cells log cells) time.

        Parameters
        ----------
        weights
            The coefficient of each cell; 0 for a cell that is left out.
        group
            The group whose members are counted; None for the whole chamber.
        """
        ranges, seated = self.cell_ranges(group), self.composition.size(group).seated
        if group is None and self.tally.groups:
            ranges = self._tighten_by_groups(ranges)
        minimum = _minimize_weighted_sum(ranges, seated, weights, sign=1)
        return minimum, -_minimize_weighted_sum(ranges, seated, weights, sign=-1)

    def _tighten_by_groups(self, ranges: Mapping[Cell, Interval]) -> dict[Cell, Interval]:
        """Tighten the chamber's bounds by the sums of its groups' bounds."""
        groups = self._ranges_by_group().values()
        members_in_groups = sum(size.seated for size in self.composition.groups.values())
        tightened = {}
        for cell, (low, high) in ranges.items():
            group_low = sum(group_ranges[cell][0] for group_ranges in groups)
            group_high = (
                sum(group_ranges[cell][1] for group_ranges in groups)
                + self.composition.whole.seated
                - members_in_groups
            )
            tightened[cell] = max(low, group_low), min(high, group_high)
        return tightened

    def margins(self) -> Iterable[Interval]:
        """Yield the minimum and maximum lead in votes over each listed rival; negative if behind.

        Scattered votes are ignored, since they go to people who are not on the ballot.
        """
        seated = self.composition.whole.seated
        if not self.tally.votes:
            yield -seated, seated  # the candidates are not on record
        own_votes = (
            self.tally.votes[self.candidate].range(seated)
            if self.candidate in self.tally.votes
            else (0, 0)
        )
        for rival, figure in self.tally.votes.items():
            if rival != self.candidate:
                low, high = figure.range(seated)
                yield own_votes[0] - high, own_votes[1] - low

    def describe_inconsistency(self, group: str | None = None) -> str | None:
        """Return an error message if the figures cannot add up to the seated members, else None."""
        seated, ranges = self.composition.size(group).seated, self.cell_ranges(group).values()
        can_add_up = sum(low for low, _ in ranges) <= seated <= sum(high for _, high in ranges)
        if can_add_up and all(low <= high for low, high in ranges):
            return None
        return _describe_wrong_sum(
            self.tally if group is None else self.tally.groups[group], seated
        )


def _figure_range(figure: Figure | None, cap: int) -> Interval:
    return (0, cap) if figure is None else figure.range(cap)


def _tighten_by_total(ranges: dict[Cell, Interval], seated: int) -> dict[Cell, Interval]:
    """Tighten each cell's bounds, given that the cells add up to ``seated``."""
    total_low, total_high = (
        sum(interval[0] for interval in ranges.values()),
        sum(interval[1] for interval in ranges.values()),
    )
    return {
        cell: (
            max(interval[0], seated - (total_high - interval[1])),
            min(interval[1], seated - (total_low - interval[0])),
        )
        for cell, interval in ranges.items()
    }


def _minimize_weighted_sum(
    ranges: Mapping[Cell, Interval], seated: int, weights: Weights, sign: int
) -> int:
    """Return the minimum of ``sign`` times the weighted sum, filling the cheapest cells first."""
    total = sum(sign * weights.get(cell, 0) * interval[0] for cell, interval in ranges.items())
    unassigned = seated - sum(interval[0] for interval in ranges.values())
    for cell, interval in sorted(ranges.items(), key=lambda entry: sign * weights.get(entry[0], 0)):
        assigned = max(0, min(unassigned, interval[1] - interval[0]))
        total += sign * weights.get(cell, 0) * assigned
        unassigned -= assigned
    return total


def _describe_wrong_sum(counts: CellCounts, seated: int) -> str:
    """Write out the wrong sum, e.g. ``178 + 107 + 22 = 307 votes but 306 present``."""
    names = [
        name
        for name in CELL_NAMES
        if name != "present" and not (name == "absent" and counts.present)
    ]
    figures = [getattr(counts, name) for name in names]
    if isinstance(counts, Tally):
        figures = [*counts.votes.values(), counts.scattered, *figures]
    numbers = [figure.used for figure in figures if figure and figure.used is not None]
    addition = " + ".join(str(number) for number in numbers)
    if counts.present and counts.present.used is not None and sum(numbers) != counts.present.used:
        return (
            f"{addition} = {sum(numbers)} votes but {counts.present.used} present; "
            "one of the figures is wrong"
        )
    return (
        f"{addition} = {sum(numbers)} members but {seated} are seated; one of the figures is wrong"
    )
