"""What imported polls would change, for ``formateur update``."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from pathlib import Path

from formateur.editing.importers.poll_sources import ImportedPolls
from formateur.forecasting.poll_average import average_with, last_election
from formateur.formatting import capitalize, count, format_date
from formateur.record.polity import Polity
from formateur.record.polls import Poll, PollAverage
from formateur.storage.polities import library_polity
from formateur.storage.poll_files import LICENCES, add_user_polls, user_polls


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
    """

    polity: Polity
    polls: tuple[Poll, ...]
    replaced: int
    before: PollAverage | None
    after: PollAverage | None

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
        return [f"{capitalize(self.polity.name)}: {summary}", *effect]

    def write(self) -> Path:
        """Add the polls to the user's file, and return its path."""
        return add_user_polls(self.polity.id, self.polls)

    def _describe(self, average: PollAverage | None) -> str:
        if average is None:
            return "none, for want of a poll within a year and since the last election"
        labels = {party_id: party.label for party_id, party in self.polity.file.parties.items()}
        shares = [
            f"{labels.get(party, party)} {share:.1f}" for party, share in average.shares.items()
        ]
        basis = f"{count(average.pollsters, 'pollster')}, to {format_date(average.newest)}"
        return f"{', '.join(shares)} ({basis})"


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
        kept = {poll.key: poll for poll in user_polls(polity_id)}
        new = [poll for poll in imported.polls.get(polity_id, ()) if kept.get(poll.key) != poll]
        if not new:
            continue
        polity = library_polity(polity_id)
        election = last_election(polity, today)
        before = average_with(polity_id, kept.values(), today, election)
        after = average_with(polity_id, [*kept.values(), *new], today, election)
        replaced = sum(poll.key in kept for poll in new)
        updates.append(PollUpdate(polity, tuple(new), replaced, before, after))
    return updates


def omissions(imported: ImportedPolls, polity_ids: Sequence[str]) -> Iterator[str]:
    """Yield a line for each named polity without polls, and for each reason for skipping rows.

    Examples
    --------
    >>> list(omissions(ImportedPolls({}, (("sweden", "not readable"),) * 2), []))
    ['skipped for Sweden: 2 polls not readable']
    """
    for polity_id in polity_ids:
        if polity_id not in imported.polls:
            yield f"this source has no polls for {library_polity(polity_id).name}"
    for (polity_id, reason), rows in sorted(Counter(imported.skipped).items()):
        if not polity_ids or polity_id in polity_ids:
            place = f" for {library_polity(polity_id).name}" if polity_id else ""
            yield f"skipped{place}: {count(rows, 'poll')} {reason}"


def credit_lines(updates: Sequence[PollUpdate]) -> list[str]:
    """Return each credit of the new polls, with the terms of its licence if they are known."""
    sources = {poll.credit for update in updates for poll in update.polls} - {""}
    return [f"{credit}. {LICENCES.get(credit, '')}".strip() for credit in sorted(sources)]
