"""Who heads governments and states now: Wikidata's statements, compared with the record."""

import re
from collections.abc import Mapping, Sequence
from datetime import date

from formateur.editing.table_rows import Imported, Row
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError
from formateur.formatting import format_date, join_list
from formateur.importers.http import Client, ServiceError
from formateur.importers.offer_decisions import (
    HOW_TO_RECONSIDER,
    OfferDecision,
    head_statements,
    standing_decisions,
)
from formateur.importers.updates import compare_rows
from formateur.importers.wikidata_query import QueryService, Statement
from formateur.record.catalog.countries import countries, country, name_polities
from formateur.record.model.event import Subject
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.record.state.person_names import is_same_person
from formateur.storage.confirmations import HeadCheck, read_checks, save_checks
from formateur.storage.files import load_or_library
from formateur.storage.polities import library_polity

MAX_NAMED = 30  # polities whose head is not confirmed
# The columns of a table of governments for the head of government, and for the head of state.
COLUMNS = {
    "P6": ("head", "party", "since"),
    "P35": ("president", "president_party", "president_since"),
}
UNKNOWN_VALUE = "/.well-known/genid/"  # in the address that stands for "unknown value"
ACTING = "/Q4676846"  # as the nature of a statement (P5102)
DAY_PRECISION = "11"  # a year or a month comes as its first day
BY_HAND = "use formateur add"


class WikidataImporter:
    """Reads the heads of government (P6) and of state (P35), from Wikidata or a ``mirror``.

    With ``offers_discarded``, it also returns a holder whom an editor has discarded.
    """

    is_one_table = False

    def __init__(self, mirror: str | None = None, *, offers_discarded: bool = False) -> None:
        self._offers_discarded = offers_discarded
        self._query_service = QueryService(mirror)

    @property
    def service(self) -> str:
        """The address that is asked next."""
        return self._query_service.address

    def read(self, codes: Sequence[str], today: date, client: Client) -> Imported:
        """Return a row for each office holder newer than the record; see `Importer.read`.

        Each batch's comparisons are saved at once, and the polities that have waited longest come
        first. So a run that fails midway has a result, and the next one goes on from there.
        """
        turns = {name: turn for turn, name in enumerate(read_checks())}
        wanted = [*dict.fromkeys(codes or countries())]
        wanted.sort(key=lambda code: turns.get(country(code).slug, -1))
        imported = Imported([])
        checks: dict[str, HeadCheck] = {}
        unread = wanted
        while unread:
            try:
                answer = self._query_service.ask(unread, today, client)
            except ServiceError as error:
                if len(unread) == len(wanted):
                    raise
                left = name_polities([country(code).slug for code in unread])
                kept = f"what came is used, and the next run begins with {left}"
                imported.failure = error.describe(f"{kept}, which this one did not reach")
                break
            for code in answer.codes:
                if code in answer.faults:
                    imported.skipped.append((code, f"{answer.faults[code]}; {BY_HAND}"))
                elif code not in answer.statements:
                    imported.skipped.append((code, f"Wikidata names nobody; {BY_HAND}"))
                elif check := self._compare(code, answer.statements[code], today, imported):
                    checks[country(code).slug] = check
            _end_turns([country(code).slug for code in answer.codes], checks, today)
            unread = unread[len(answer.codes) :]
        imported.asked = [country(code).slug for code in wanted]
        imported.compared = list(checks)
        imported.summary = _summarize(imported.asked, checks, today)
        return imported

    def _compare(
        self, code: str, statements: Sequence[Statement], today: date, imported: Imported
    ) -> HeadCheck | None:
        """Add to ``imported`` what a polity's ``statements`` have new; None if that fails."""
        confirmed = None
        try:
            for property_id in sorted(COLUMNS):
                holders = [item for item in statements if item["property"] == property_id]
                if holders and (office := _office(code, property_id)):
                    head = self._compare_office(office, holders, today, imported)
                    confirmed = confirmed or head
        except FormateurError as error:
            reason = str(error)
        except Exception as error:  # noqa: BLE001 - a stranger's text must not stop the others
            reason = f"Wikidata's statement cannot be used ({type(error).__name__}); {BY_HAND}"
        else:
            return HeadCheck(day=today, confirmed=confirmed)
        imported.rows = [row for row in imported.rows if row["country"] != code]
        imported.skipped.append((code, reason))
        return None

    def _compare_office(
        self, office: str, holders: Sequence[Statement], today: date, imported: Imported
    ) -> str | None:
        """Add a new holder's row, or why it is skipped; return the id of a confirmed head."""
        statement = max(holders, key=_start)
        code, row = statement["code"], _row(statement, holders, office)
        decisions = standing_decisions(row.polity, head_statements([row]))
        problem = next((problem.message for problem in row.problems(today)), None)
        if fault := _describe_gap(statement) or problem:
            imported.skipped.append((code, fault))
            return None
        rivals = _holder_names(statement, holders) - {statement["personLabel"]}
        confirmed = _same_head(row) if office == "P6" and not rivals else None
        if _is_on_record(row, office, library_polity(row.polity)):
            if difference := _describe_own_holder(row, office):
                imported.skipped.append((code, difference))
            if rivals:
                also = f"Wikidata also has {join_list(sorted(rivals))} in that office"
                imported.skipped.append((code, f"{also}; if it is true, {BY_HAND}"))
            return confirmed
        if fault := _describe_doubt(row, statement, holders):
            imported.skipped.append((code, f"{fault}; if it is true, {BY_HAND}"))
            return confirmed
        update = compare_rows([row], today, FileDraft.open(row.polity))
        imported.skipped += [(code, problem.message) for problem in update.problems]
        decision = None if self._offers_discarded else decisions.get(COLUMNS[office][0])
        if update.changes and decision:
            imported.skipped.append((code, _describe_decision(statement, decision)))
        elif update.changes:
            imported.rows.append(row)
        return confirmed


def _end_turns(polity_ids: Sequence[str], checks: Mapping[str, HeadCheck], today: date) -> None:
    """Save the ``checks`` of a batch, and send all its polities to the back of the queue.

    One that could not be compared keeps its last check, since silence refutes nothing.
    """
    known = {**read_checks(), **checks}
    save_checks({name: known.get(name) or HeadCheck(day=today) for name in polity_ids})


def _describe_decision(statement: Statement, decision: OfferDecision) -> str:
    """Say why a ``statement`` is not offered, although the record lacks it."""
    text = f"Wikidata still has {statement['personLabel']}, which {decision.describe()}"
    if decision.is_kept:
        text += " and an editor has since corrected or undone"
    return f"{text}; {HOW_TO_RECONSIDER}"


def _same_head(row: Row) -> str | None:
    """Return the id of the head of government in the user's record, if a ``row`` has their name."""
    polity = load_or_library(row.polity)
    latest = polity.on(polity.ends)
    head = latest.government.head
    return head if head and is_same_person(row["head"], latest.name(head)) else None


def _summarize(asked: Sequence[str], checks: Mapping[str, HeadCheck], today: date) -> str:
    if not checks:
        return f"Nothing was compared for {name_polities(asked)}."
    confirmed = [name for name, check in checks.items() if check.confirmed]
    others = [name for name in asked if name not in confirmed]
    subject = f"only the heads of government and of state, in {name_polities(list(checks))}"
    sentences = [f"Compared with Wikidata on {format_date(today)}: {subject}."]
    if confirmed:
        sentences.append(f"It confirms the head of government in {name_polities(confirmed)}.")
    if others:
        sentences.append(f"Not confirmed: {name_polities(others, MAX_NAMED)}.")
    return " ".join(sentences)


def _start(statement: Statement) -> str:
    """Return a statement's first day in ISO format; empty if it has none, or an unknown value."""
    since = statement.get("since", "")
    return since[:10] if re.match(r"\d{4}-\d\d-\d\dT", since) else ""


def _describe_gap(statement: Statement) -> str | None:
    """Return why a statement is unusable (no name, or an unknown start date); None if usable."""
    item = statement["person"].rpartition("/")[2]
    if UNKNOWN_VALUE in statement["person"]:
        return "who holds the office is an unknown value"
    if statement.get("personLabel", item) == item:
        return f"{item} has no name in English"
    if "since" in statement and not _start(statement):
        return f"since when {statement['personLabel']} holds the office is an unknown value"
    return None


def _office(code: str, property_id: str) -> str | None:
    """Return which office of the record a property fills; None if the record does not follow it."""
    polity = library_polity(country(code).slug).file
    if polity.head_of_state is not None:
        return property_id
    # Where the record follows one person, as a president, Wikidata may have a premier too.
    is_state = "-" not in code and polity.system != "supranational"
    followed = "P35" if is_state else "P6"
    return "P6" if property_id == followed else None


def _holder(situation: Situation, office: str) -> str | None:
    return situation.government.head if office == "P6" else situation.head_of_state


def _describe_own_holder(row: Row, office: str) -> str | None:
    """Say that the user's record has somebody else than the library and a ``row``; else None."""
    own = load_or_library(row.polity)
    if _is_on_record(row, office, own):
        return None
    latest = own.on(own.ends)
    holder = _holder(latest, office)
    institution = "government" if office == "P6" else "state"
    return (
        f"Wikidata has {row[COLUMNS[office][0]]} as head of {institution}, but your own record has "
        f"{latest.name(holder) if holder else 'nobody'}; if Wikidata is right, correct your event"
    )


def _is_on_record(row: Row, office: str, polity: Polity) -> bool:
    """Return whether a row has a ``polity``'s holder: by name, or in any spelling by first day."""
    latest = polity.on(polity.ends)
    name, _, since = COLUMNS[office]
    holder = _holder(latest, office)
    entry = latest.basis.get(Subject.GOVERNMENT if office == "P6" else Subject.HEAD_OF_STATE)
    first_days = (entry and entry.day, latest.government.since if office == "P6" else None)
    is_namesake = bool(holder) and is_same_person(row[name], latest.name(holder or ""))
    return is_namesake or bool(row[since] and row.day(since) in first_days)


def _describe_doubt(row: Row, statement: Statement, statements: Sequence[Statement]) -> str | None:
    """Return why a holder who differs from the record's is not trusted; None if they are."""
    name, since = statement["personLabel"], row.day("since") or row.day("president_since")
    read_until = library_polity(row.polity).ends
    if since is None:
        return f"Wikidata has {name}, without a date"
    if since < read_until:
        return (
            f"Wikidata has {name} since {format_date(since)}, which is older than the record "
            f"of {format_date(read_until)}"
        )
    if statement.get("precision", DAY_PRECISION) != DAY_PRECISION:
        return f"Wikidata has {name} since {since.year}, without a day"
    holders = _holder_names(statement, statements)
    if len(holders) > 1:
        return f"Wikidata has several holders, {join_list(sorted(holders))}"
    return None


def _holder_names(newest: Statement, statements: Sequence[Statement]) -> set[str]:
    """Return who is named by the ``newest`` statement, or by one that may be as current."""
    names = set()
    for other in statements:
        may_be_later = not _start(other) and not _is_preferred(newest)
        if _start(other) == _start(newest) or _is_preferred(other) or may_be_later:
            names.add(other.get("personLabel", other["person"].rpartition("/")[2]))
    return names


def _is_preferred(statement: Statement) -> bool:
    return "Preferred" in statement.get("rank", "")


def _party(person: str, statements: Sequence[Statement]) -> str:
    """Return the item of a ``person``'s party; empty if they have none, or it is not clear."""
    parties = {item.get("party", "") for item in statements if item["person"] == person} - {""}
    if len(parties) != 1 or UNKNOWN_VALUE in (party := parties.pop()):
        return ""
    return party.rpartition("/")[2]


def _row(statement: Statement, statements: Sequence[Statement], office: str) -> Row:
    """Return one of the ``statements`` on an ``office`` as a row of a table of governments."""
    item, party = statement["person"].rpartition("/")[2], _party(statement["person"], statements)
    name = statement.get("personLabel", item)
    cells = dict(zip(COLUMNS[office], (name, party, _start(statement)), strict=True))
    if office == "P6" and statement.get("nature", "").endswith(ACTING):
        cells["state"] = "acting"
    source = {"source": statement.get("reference", UNKNOWN_VALUE)}
    if UNKNOWN_VALUE in source["source"]:
        source = {
            "source": f"https://www.wikidata.org/wiki/{item}",
            "source_title": name,
            "source_publisher": "Wikidata",
        }
    return Row({"country": statement["code"], **cells, **source}, "Wikidata")
