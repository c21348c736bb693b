"""What imported polls would change, for ``formateur update``."""

from bisect import bisect_left
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from math import sqrt
from pathlib import Path
from statistics import median

from formateur.editing.writing import Addition, FileDraft
from formateur.formatting import capitalize, count, format_date
from formateur.importers.polls.poll_sources import ImportedPolls
from formateur.polling.list_names import list_label
from formateur.polling.poll_average import average_with, last_election
from formateur.record.model.polls import Poll, PollAverage, list_members
from formateur.record.model.schema import Party
from formateur.record.polity import Polity
from formateur.storage.files import load_polity
from formateur.storage.party_aliases import save_aliases
from formateur.storage.poll_files import (
    LICENCES,
    add_user_polls,
    own_polls,
    shipped_polls,
    user_polls,
)

NEIGHBOURS, FEWEST_NEIGHBOURS, NEIGHBOURHOOD = 6, 2, timedelta(days=90)
# A share is doubted this many points from its neighbours', or this factor times their square root.
MIN_GAP, GAP_FACTOR = 6, 1.7
COLLAPSE = 5  # without neighbours, a share is doubted if that of the seats is so many times larger


@dataclass(frozen=True, slots=True)
class PollUpdate:
    """The polls of one polity that the user does not have yet.

    Attributes
    ----------
    polls
        Oldest first.
    replaced
        How many of them take the place of a poll of the same pollster and day.
    before, after
        Today's average without them and with them.
    aliases, new_parties
        What the user has said of the source's names.
    is_fetched
        True if they are a public source's, and not from a table of the user's.
    doubts
        What may be wrong with them.
    """

    polity: Polity
    polls: tuple[Poll, ...]
    replaced: int
    before: PollAverage | None
    after: PollAverage | None
    aliases: Mapping[str, str]
    new_parties: Mapping[str, Party]
    is_fetched: bool
    doubts: Sequence[str] = ()

    def changes(self) -> list[str]:
        """Return the lines that show the user what is new, and its effect on the average."""
        latest = format_date(self.polls[-1].published)
        summary = f"{count(len(self.polls), 'new poll')}, the latest of {latest}"
        if self.replaced:
            summary += f"; {self.replaced} in place of a poll of the same pollster and day"
        before, after = self._describe(self.before), self._describe(self.after)
        effect = [f"  The average is: {before}", f"  It would be: {after}"]
        if before == after:
            effect = [f"  The average stays: {after}"]
        if names := [party.name for party in self.new_parties.values()]:
            effect.append(f"  New to your record, with no position: {', '.join(names)}")
        newest = f"  {self.polls[-1].pollster}: {self._list(self.polls[-1].shares)}"
        return [f"{capitalize(self.polity.name)}: {summary}", newest, *effect]

    def write(self) -> Path:
        """Keep the new parties, the names and the polls; return the path of the last."""
        parties = {
            key: party.model_dump(exclude_unset=True) for key, party in self.new_parties.items()
        }
        if parties:
            FileDraft.open(self.polity.id).write(lambda draft: draft.add(Addition(parties=parties)))
        if self.aliases:
            save_aliases(self.polity.id, self.aliases)
        return add_user_polls(self.polity.id, self.polls, are_fetched=self.is_fetched)

    def _describe(self, average: PollAverage | None) -> str:
        if average is None:
            return "none, for want of a poll within a year and since the last election"
        basis = f"{count(average.pollsters, 'pollster')}, to {format_date(average.newest)}"
        return f"{self._list(average.shares)} ({basis})"

    def _list(self, shares: Mapping[str, float]) -> str:
        parties = _parties_of(self.polity) | dict(self.new_parties)
        largest = sorted(filter(shares.get, shares), key=lambda key: -shares[key])
        return ", ".join(f"{list_label(key, parties)} {shares[key]:.1f}" for key in largest)


def _parties_of(polity: Polity) -> dict[str, Party]:
    return dict(polity.period_on(polity.ends).known_parties)


def find_poll_updates(
    imported: ImportedPolls, polity_ids: Sequence[str], today: date
) -> list[PollUpdate]:
    """Compare imported polls with the user's, for some polities or, if none is named, for all.

    Returns
    -------
    list of PollUpdate
        One for each polity with a poll that is new or differs.

    Raises
    ------
    RecordError
        If one of the user's files of polls is damaged.

    Examples
    --------
    >>> imported = ImportedPolls({"ireland": [Poll(date(2025, 2, 1), "Alpha", {"ff": 22})]})
    >>> find_poll_updates(imported, [], date(2025, 2, 2))[0].changes()[0]
    'Ireland: 1 new poll, the latest of 1 February 2025'
    """
    updates = []
    for polity_id in polity_ids or sorted(imported.polls):
        present = user_polls(polity_id)
        # A person's figures become their own even where a source has the same: that may change.
        comparable = present if imported.is_fetched else own_polls(polity_id)
        kept = {poll.key: poll for poll in comparable}
        new = [poll for poll in imported.polls.get(polity_id, ()) if kept.get(poll.key) != poll]
        if not new:
            continue
        polity = load_polity(polity_id)
        election = last_election(polity, today)
        update = PollUpdate(
            polity,
            tuple(new),
            replaced=len({poll.key for poll in new} & {poll.key for poll in present}),
            before=average_with(polity_id, present, today, election),
            after=average_with(polity_id, [*present, *new], today, election),
            aliases=imported.aliases.get(polity_id, {}),
            new_parties=imported.new_parties.get(polity_id, {}),
            is_fetched=imported.is_fetched,
            doubts=imported.doubts,
        )
        updates.append(update)
    return updates


def credit_lines(updates: Sequence[PollUpdate]) -> list[str]:
    """Return each credit of the new polls, with the terms of its licence if they are known."""
    sources = {poll.credit for update in updates for poll in update.polls} - {""}
    return [f"{credit}. {LICENCES.get(credit, '')}".strip() for credit in sorted(sources)]


def find_doubts(imported: ImportedPolls, polity_id: str) -> dict[tuple[date, str], str]:
    """Return by `Poll.key` why a new poll is doubted.

    A share is far from those of the nearest polls or, without any, from the party's seats; or the
    poll repeats another under a longer name, or comes from an unreviewed article.

    Examples
    --------
    >>> polls = [Poll(date(2015, 2, day), "A", {"ff": 22}) for day in (1, 2, 3)]
    >>> polls.append(Poll(date(2015, 2, 4), "B", {"ff": 2}))
    >>> print(*find_doubts(ImportedPolls({"ireland": polls}), "ireland").values())
    B of 4 February 2015 has Fianna Fáil at 2, and its neighbours at 22
    """
    if imported.is_curated:
        return {}
    polls = imported.polls.get(polity_id, [])
    kept = {poll.key: poll for poll in (*shipped_polls(polity_id), *user_polls(polity_id))}
    pool = kept | {poll.key: poll for poll in polls}
    polity = load_polity(polity_id)
    keys, parties, doubts = sorted(pool), _parties_of(polity), {}
    for poll in (poll for poll in polls if kept.get(poll.key) != poll):
        if imported.is_unreviewed:
            doubts[poll.key] = (
                f"{poll.pollster} of {format_date(poll.published)} is from an article of which no "
                "recent revision is a registered editor's"
            )
        place = bisect_left(keys, poll.key)
        around = [pool[key] for key in keys[max(place - NEIGHBOURS, 0) : place + NEIGHBOURS + 1]]
        for list_id, usual in _outlying_shares(poll, around):
            name = list_label(list_id, parties)
            doubts[poll.key] = (
                f"{poll.pollster} of {format_date(poll.published)} has {name}"
                f" at {poll.shares[list_id]:.3g}, and its neighbours at {usual:.3g}"
            )
        if doubt := _doubt_by_election(poll, around, polity) or _doubt_repeat(poll, around):
            doubts[poll.key] = doubt
    return doubts


def _doubt_by_election(poll: Poll, around: Sequence[Poll], polity: Polity) -> str | None:
    """Doubt a ``poll`` with too few others ``around`` it, if a large party has all but vanished."""
    near = [other for other in around if abs(other.published - poll.published) <= NEIGHBOURHOOD]
    if len(near) > FEWEST_NEIGHBOURS or poll.published < polity.begins:
        return None
    chamber = polity.on(poll.published).composition()
    for list_id, share in poll.shares.items():
        seats = sum(map(chamber.seats_of, list_members(list_id)))
        held = 100 * seats / max(chamber.whole.members, 1)
        is_alone = all(
            other.shares.get(list_id, held) > 2 * share for other in near if other != poll
        )
        if held - share > MIN_GAP and share < held / COLLAPSE and is_alone:
            name = list_label(list_id, _parties_of(polity))
            return (
                f"{poll.pollster} of {format_date(poll.published)} has {name} at {share:.3g}, "
                f"which holds {seats} of {chamber.whole.members} seats"
            )
    return None


def _doubt_repeat(poll: Poll, around: Sequence[Poll]) -> str | None:
    """Doubt a ``poll`` that has the day and the figures of one under a shorter name."""
    for other in around:
        is_alike = other.published == poll.published and other.shares == poll.shares
        if is_alike and (len(other.pollster), other.key) < (len(poll.pollster), poll.key):
            day = format_date(poll.published)
            return f"{poll.pollster} of {day} has the very figures of {other.pollster}"
    return None


def _outlying_shares(poll: Poll, around: Sequence[Poll]) -> Iterator[tuple[str, float]]:
    """Yield each list whose share is far from the median of the nearest polls, with that median."""

    def distance(other: Poll) -> timedelta:
        return abs(other.published - poll.published)

    near = [other for other in sorted(around, key=distance) if distance(other) <= NEIGHBOURHOOD]
    for list_id, share in poll.shares.items():
        # The poll itself is among them, so that one bad neighbour of two casts no doubt on it.
        shares = [
            other.shares[list_id] for other in near[: NEIGHBOURS + 1] if list_id in other.shares
        ]
        usual = median(shares or [share])
        if len(shares) > FEWEST_NEIGHBOURS and abs(share - usual) > max(
            MIN_GAP, GAP_FACTOR * sqrt(usual)
        ):
            yield list_id, usual
