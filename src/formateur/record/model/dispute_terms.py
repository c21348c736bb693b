"""The terms of a dispute, which its event states and a situation keeps."""

from typing import Annotated, Literal

from pydantic import Field

from formateur.record.model.event import EventBody
from formateur.voting.references import OfficeId, ReferenceKind, SomebodyId
from formateur.voting.scalars import Bool, FileId, Text

DisputeId = Annotated[FileId, ReferenceKind.EVENT]
Matter = Literal["post", "policy", "person", "result", "procedure"]


class DisputeTerms(EventBody):
    """Who quarrels over what, and which office that holds up."""

    between: Annotated[tuple[SomebodyId, ...], Field(min_length=1)]
    """Parties, blocs or people; one alone if it is not known who resists its demand."""
    over: Matter
    """post, policy, person, result (of the election) or procedure."""
    about: Text
    """What is disputed, as it follows "over": the interior ministry."""
    says: Text | None = None
    """Who wants what: one sentence in the present tense, which answers print as it is."""
    office: OfficeId | None = None
    """The office that it holds up, and with whose filling it ends; by default the government."""
    replaces: DisputeId | None = None
    """The id of an earlier dispute that has turned into this one."""
    secondary: Bool = False
    """true for a side issue, which is listed but leads only if no other is open."""
