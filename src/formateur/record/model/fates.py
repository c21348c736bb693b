"""What can befall a government, and how gravely it changes its standing."""

from datetime import timedelta
from enum import IntEnum, StrEnum

COUP_DAYS = 7  # a cabinet or a parliament that ends so soon after a coup fell by it
CAMPAIGN = timedelta(days=120)  # a pledge or a dissolution this near to an election is for it
INVESTITURE_DAYS = 45  # in which a government that is sworn in may still await its vote
VACANCY_DAYS = 365  # a longer time with nobody in office is a gap in the record


class Gravity(IntEnum):
    """How a government stands after a `Fate`, until the next cabinet."""

    WEAKENED = 1  # a partner is gone
    THREATENED = 2  # it has its powers, and its end is in sight
    FALLEN = 3  # at most it stays on as caretaker
    GONE = 4  # its head is out of office


class Fate(StrEnum):
    """What has befallen a government or its head."""

    PARTNER_LEFT = "partner left"
    NOTICE = "gave notice"
    DEPOSED = "deposed"  # by their own party
    IMPEACHED = "impeached"
    LOST_VOTE = "lost vote"
    RESIGNED = "resigned"
    DISMISSED = "dismissed"
    SUSPENDED = "suspended"
    ENDED = "ended"  # for a cause that is not on record
    REMOVED = "removed"
    COUP = "coup"
    OVERTHROWN = "overthrown"
    DIED = "died"
    KILLED = "killed"

    @property
    def gravity(self) -> Gravity:
        """How the government stands afterwards."""
        match self:
            case Fate.PARTNER_LEFT:
                return Gravity.WEAKENED
            case Fate.NOTICE | Fate.DEPOSED | Fate.IMPEACHED:
                return Gravity.THREATENED
            case Fate.LOST_VOTE | Fate.RESIGNED | Fate.DISMISSED | Fate.SUSPENDED | Fate.ENDED:
                return Gravity.FALLEN
        return Gravity.GONE
