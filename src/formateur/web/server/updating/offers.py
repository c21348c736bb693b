"""Changes that an update in the browser has found, and that await an editor's review.

Each is a file in the user's folder, so it outlasts an interrupted update and a restart.
"""

from collections.abc import Iterable
from contextlib import suppress
from datetime import date
from pathlib import Path
from typing import Annotated, Literal

from pydantic import AfterValidator, BaseModel, ValidationError

from formateur.editing.change_log import Author
from formateur.editing.table_rows import Row
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError, RecordError
from formateur.importers.offer_decisions import head_statements, poll_statements, remember
from formateur.importers.polls.poll_updates import PollUpdate, credit_lines
from formateur.importers.updates import Update, compare_rows
from formateur.record.catalog.library import is_library_polity, user_folder
from formateur.record.model.polls import Poll
from formateur.report.answers.brief import compare_briefs
from formateur.storage.formats.atomic_write import save_with_folders
from formateur.storage.inbox import item_id
from formateur.storage.poll_files import add_user_polls


def _require_polity(place: str) -> str:
    if not is_library_polity(place):
        raise ValueError(f"{place!r} is no polity")
    return place


PolityId = Annotated[str, AfterValidator(_require_polity)]
OfferKind = Literal["heads", "polls"]


class Offer(BaseModel):
    """New heads (``rows``) or new ``polls`` of the polity ``place``, as found on a ``day``.

    Attributes
    ----------
    changes, effect, doubts
        What the editor is shown: what is new, what it would do, and what speaks against it.
    """

    place: PolityId
    kind: OfferKind
    day: date
    changes: list[str]
    effect: list[str]
    doubts: list[str]
    rows: list[Row] = []
    polls: list[Poll] = []

    @classmethod
    def of_heads(cls, update: Update) -> Offer:
        """Return the offer of an ``update`` from Wikidata."""
        return cls(
            place=update.draft.name,
            kind="heads",
            day=update.today,
            changes=update.changes,
            effect=list(compare_briefs(*update.situations())),
            doubts=update.objections,
            rows=list(update.rows),
        )

    @classmethod
    def of_polls(cls, update: PollUpdate, today: date) -> Offer:
        """Return the offer of an ``update`` of polls."""
        summary, *effect = update.changes()
        return cls(
            place=update.polity.id,
            kind="polls",
            day=today,
            changes=[summary],
            effect=effect + credit_lines([update]),
            doubts=list(update.doubts),
            polls=list(update.polls),
        )

    @property
    def id(self) -> str:
        """A digest of it, so that an editor can keep only what they have seen."""
        return item_id(self.model_dump_json())

    def save(self) -> None:
        """Put it in the place of any earlier offer of its kind for its polity."""
        save_with_folders(_path(self.place, self.kind), self.model_dump_json())

    def keep(self, author: Author, today: date) -> None:
        """Write it into the user's files. Doing so twice adds nothing.

        Raises
        ------
        FormateurError
            If the record has changed so that it no longer fits, or is another change.
        """
        if self.kind == "polls":
            add_user_polls(self.place, self.polls, are_fetched=True)
            return
        update = compare_rows(self.rows, today, FileDraft.open(self.place))
        if update.problems and not update.changes:
            raise RecordError(update.problems)
        if update.changes:
            if (update.changes, update.objections) != (self.changes, self.doubts):
                Offer.of_heads(update).save()
                raise FormateurError("the record has changed since you saw it; review it again")
            update.write(author)
        remember(self.place, head_statements(self.rows), author, is_kept=True)

    def discard(self, author: Author) -> None:
        """See that it is not offered again until its source says something else."""
        statements = {**head_statements(self.rows), **poll_statements(self.polls)}
        remember(self.place, statements, author, is_kept=False)


def updates_folder() -> Path:
    """Return the folder of the last update's progress, and of the offers."""
    return user_folder() / "updates"


def read_offers() -> list[Offer]:
    """Return all offers, those of heads first."""
    offers = []
    for path in sorted(updates_folder().glob("offers/*.json")):
        with suppress(OSError, ValidationError):  # the next update finds it again
            offers.append(Offer.model_validate_json(path.read_bytes()))
    return offers


def withdraw_offers(places: Iterable[str], kind: OfferKind) -> None:
    """Delete the offers of one ``kind`` for some ``places``."""
    for place in places:
        _path(place, kind).unlink(missing_ok=True)


def _path(place: str, kind: OfferKind) -> Path:
    return updates_folder() / "offers" / f"{kind}-{place}.json"
