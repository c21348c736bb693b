"""The kinds of event: of votes, offices, the cabinet, seats, parties, commitments and courts.

Each class defines its keys, validation, effect and sentence; ``event.py`` finds it by its key. A
new module must be imported here. See docs/contributing/extend.md for what else a kind needs.
"""

# In the order in which a message lists the kinds.
# isort: off
from formateur.record.events.votes import Announcement, Attempts, Call, HeldBallot, LostSitting
from formateur.record.events.offices import Act, OfficeChange, PutForward, TermEnd, Withdrawn
from formateur.record.events.cabinet import (
    Agreement,
    CabinetChange,
    MinisterChange,
    ChamberDissolution,
    SideStated,
)
from formateur.record.events.seats import Election, SeatsHeld, SeatMove
from formateur.record.events.bloc_changes import BlocChange
from formateur.record.events.parties import Merger, NewLeader, PartyChange, Split
from formateur.record.events.statements import Change, Contact, Incident, Lift, Statement, Commit
from formateur.record.events.disputes import Dispute, Settlement, Suspension
from formateur.record.events.courts import LegalChallenge, DeadlineSet, MilestoneReached, Ruling
from formateur.record.events.governments import (
    CompleteRecord,
    ElectedToOffice,
    GovernmentChange,
    HeadOfStateChange,
    Scheduled,
    Talks,
)
from formateur.record.events.setbacks import (
    ConfidenceVote,
    Notice,
    Resignation,
    TenureChange,
    TenureEvent,
)

__all__ = [
    "Act",
    "Agreement",
    "Announcement",
    "Attempts",
    "BlocChange",
    "CabinetChange",
    "Call",
    "ChamberDissolution",
    "Change",
    "Commit",
    "CompleteRecord",
    "ConfidenceVote",
    "Contact",
    "DeadlineSet",
    "Dispute",
    "ElectedToOffice",
    "Election",
    "GovernmentChange",
    "HeadOfStateChange",
    "HeldBallot",
    "Incident",
    "LegalChallenge",
    "Lift",
    "LostSitting",
    "Merger",
    "MilestoneReached",
    "MinisterChange",
    "NewLeader",
    "Notice",
    "OfficeChange",
    "PartyChange",
    "PutForward",
    "Resignation",
    "Ruling",
    "Scheduled",
    "SeatMove",
    "SeatsHeld",
    "Settlement",
    "SideStated",
    "Split",
    "Statement",
    "Suspension",
    "Talks",
    "TenureChange",
    "TenureEvent",
    "TermEnd",
    "Withdrawn",
]
