"""A bloc of parties and independents, as it stands on one day."""

from dataclasses import dataclass
from datetime import date

from formateur.record.model.event import Entry
from formateur.record.model.schema import Membership, Profile
from formateur.voting.tally import Figure


@dataclass(frozen=True, slots=True)
class Bloc:
    """A bloc on one day; ``members`` maps whole parties to None, and independents to a number."""

    id: str
    name: str
    members: Membership
    article: str | None = None
    since: date | None = None
    claims: Figure | None = None
    registered: date | None = None
    entry: Entry | None = None
    aliases: tuple[str, ...] = ()
    profile: Profile | None = None

    @property
    def whole(self) -> list[str]:
        """The parties that are in it with all their members."""
        return [party for party, number in self.members.items() if number is None]
