"""What editors have decided on a source's offers, so that no update asks twice or overrules them.

A source makes a *statement* on a *subject*: Wikidata says "Di Example since 10 December" on
Ireland's head of government, and Wikipedia gives figures for Alpha's poll of that day. A decision
stands for as long as the source repeats that statement, and is forgotten when it makes another.

A head who was kept is remembered too. If the record later lacks that head, an editor has corrected
or undone the event, which is a decision against it.
"""

from collections.abc import Callable, Iterable, Mapping
from pathlib import Path

from pydantic import BaseModel, TypeAdapter, ValidationError

from formateur.editing.change_log import Author
from formateur.editing.table_rows import Row
from formateur.errors import FormateurError
from formateur.formatting import format_date
from formateur.record.catalog.library import user_folder
from formateur.record.model.event import Authorship
from formateur.record.model.polls import Poll
from formateur.storage.formats.atomic_write import save_with_folders
from formateur.storage.inbox import item_id

Statements = Mapping[str, str]  # a digest by subject
HOW_TO_RECONSIDER = "to be asked again, add --with-discarded"


class OfferDecision(BaseModel, frozen=True):
    """Who kept or discarded the ``statement`` with a digest, and when."""

    statement: str
    made: Authorship
    is_kept: bool

    def describe(self) -> str:
        """Return a phrase such as *anna discarded on 3 May 2026*."""
        verb = "kept" if self.is_kept else "discarded"
        return f"{self.made.by} {verb} on {format_date(self.made.at.date())}"


DECISIONS = TypeAdapter(dict[str, OfferDecision])


def head_statements(rows: Iterable[Row]) -> Statements:
    """Return what Wikidata's ``rows`` on one polity state; a new reference changes nothing."""
    statements = {}
    for row in rows:
        if row["head"]:
            statements["head"] = item_id(row["head"], row["since"], row["state"])
        if row["president"]:
            statements["president"] = item_id(row["president"], row["president_since"])
    return statements


def poll_subject(poll: Poll) -> str:
    """Return the subject of a poll: its day and its pollster."""
    published, pollster = poll.key
    return f"poll {published} {pollster}"


def poll_statements(polls: Iterable[Poll]) -> Statements:
    """Return what the ``polls`` of one polity state."""
    statements = {}
    for poll in polls:
        figures = [(key, float(share)) for key, share in sorted(poll.shares.items())]
        statements[poll_subject(poll)] = item_id(figures, poll.sample_size)
    return statements


def remember(polity_id: str, statements: Statements, author: Author, *, is_kept: bool) -> None:
    """Store an editor's decision on some ``statements``; errors as for `standing_decisions`."""
    made = author.now()

    def add(decisions: dict[str, OfferDecision]) -> None:
        for subject, statement in statements.items():
            decisions[subject] = OfferDecision(statement=statement, made=made, is_kept=is_kept)

    _change(polity_id, add)


def standing_decisions(polity_id: str, statements: Statements) -> dict[str, OfferDecision]:
    """Return by subject the decisions on what a source now states, and forget the outdated ones.

    Raises
    ------
    FormateurError
        If the file of decisions is damaged; it is then left as it is.

    Examples
    --------
    >>> standing_decisions("ireland", {"head": "19b44144d901"})
    {}
    """
    standing, outdated = {}, {}
    for subject, decision in _read(polity_id).items():
        if statements.get(subject) == decision.statement:
            standing[subject] = decision
        elif subject in statements:
            outdated[subject] = decision

    def forget(decisions: dict[str, OfferDecision]) -> None:
        for subject, decision in outdated.items():
            if decisions.get(subject) == decision:  # unless an editor has just made another
                del decisions[subject]

    if outdated:
        _change(polity_id, forget)
    return standing


def _path(polity_id: str) -> Path:
    return user_folder() / "decisions" / f"{polity_id}.json"


def _read(polity_id: str) -> dict[str, OfferDecision]:
    path = _path(polity_id)
    try:
        return DECISIONS.validate_json(path.read_bytes())
    except FileNotFoundError:
        return {}
    except OSError, ValidationError:
        raise FormateurError(
            f"the decisions in {path} cannot be read; restore that file, or delete it to be "
            "offered again what was discarded"
        ) from None


def _change(polity_id: str, change: Callable[[dict[str, OfferDecision]], None]) -> None:
    """Read a polity's decisions, ``change`` them and write them, under the file's lock."""

    def changed_text() -> str:
        decisions = _read(polity_id)
        change(decisions)
        return DECISIONS.dump_json(decisions, indent=1).decode() + "\n"

    save_with_folders(_path(polity_id), changed_text)
