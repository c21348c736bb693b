"""A new election in place of a government: the rule, and precedents. No model has beaten these."""

from dataclasses import dataclass
from typing import Literal

from formateur.analysis.goals.pending_votes import dissolution_ahead
from formateur.history.waits import Wait, library_waits
from formateur.polling.electoral_law import reference_polity
from formateur.record.situation import Situation


@dataclass(frozen=True, slots=True)
class RepeatElections:
    """What is known on a day of whether a formation may end in an election.

    Attributes
    ----------
    rule
        ``follows`` if the procedure leads to a dissolution when it fails, ``forbidden`` if the
        constitution allows no early election, and ``unknown`` if the rules on record have neither.
    cite
        The article that says so.
    waits
        Those of the polity's hung parliaments that had ended by that day, oldest first.

    Examples
    --------
    >>> import formateur as fm
    >>> spain = RepeatElections.of(fm.load("Spain").on("2023-08-30"))
    >>> spain.rule, [wait.election.year for wait in spain.repeated]
    ('follows', [2015, 2019])
    """

    rule: Literal["follows", "forbidden", "unknown"]
    cite: str | None
    waits: tuple[Wait, ...]

    @classmethod
    def of(cls, situation: Situation) -> RepeatElections:
        """Read the rule and the precedents of a situation."""
        polity = reference_polity(situation)
        recorded = library_waits(polity.id) if polity.is_in_library else []
        waits = tuple(
            wait for wait in recorded if wait.is_precedent and wait.end_day <= situation.day
        )
        if end := dissolution_ahead(situation, situation.procedure, situation.stage):
            return cls("follows", end.cite, waits)
        if prohibition := situation.procedure.no_dissolution:
            return cls("forbidden", prohibition.cite, waits)
        return cls("unknown", None, waits)

    @property
    def repeated(self) -> list[Wait]:
        """The waits that ended in an election."""
        return [wait for wait in self.waits if not wait.is_governed]
