"""Whether a table has polls, rows in Formateur's own columns, or else somebody else's result."""

from collections.abc import Mapping
from enum import StrEnum

from formateur.importers.polls.poll_layout import DATE_ROLES, ROLE_PREFIX, heading_role
from formateur.importers.record_table import COLUMNS, RecordTable
from formateur.polling.poll_vocabulary import ColumnRole
from formateur.storage.formats.sheets import Sheet

SHARED_ROLES = {ColumnRole.PARTY, ColumnRole.SEATS, ColumnRole.IGNORE}  # of results too


class SheetKind(StrEnum):
    """What a table holds, in a message's words."""

    POLLS = "polls"
    RECORD = "governments or seats by country"
    RESULT = "a result"


def kind_of(
    sheet: Sheet, roles: Mapping[str, str], aliases: Mapping[str, str], pollster: str = ""
) -> SheetKind:
    """Return the kind of a sheet by its headings, and by what the user says or has said of them."""
    stated = {*roles.values()} - SHARED_ROLES
    if pollster or not stated.isdisjoint(ColumnRole):
        return SheetKind.POLLS
    known = {**aliases, **{name: ROLE_PREFIX + role for name, role in roles.items()}}
    headings = sheet.rows[sheet.find_headings(lambda cell: heading_role(cell, known))]
    found = {heading_role(heading, known) for heading in headings}
    has_date, has_pollster = not found.isdisjoint(DATE_ROLES), ColumnRole.POLLSTER in found
    if has_date and has_pollster:
        return SheetKind.POLLS
    if not stated.isdisjoint(COLUMNS) or RecordTable(sheet, roles).has_own_layout():
        return SheetKind.RECORD
    # A list of members may have a day or a "house" too. Polls have both, or figures for a party.
    has_members = ColumnRole.PARTY in found and ColumnRole.SHARE not in found
    if has_members or ColumnRole.SEATS in found or not (has_date or has_pollster):
        return SheetKind.RESULT
    return SheetKind.POLLS
