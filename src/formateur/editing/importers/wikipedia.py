"""An election's result, from the results table of an article in the English Wikipedia.

The article's last revisions come from the MediaWiki Action API. Anybody can edit a page, so the
newest is compared with the last one that a registered editor left.
"""

import re
import signal
import sys
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from multiprocessing import TimeoutError as PoolTimeoutError
from typing import Any
from urllib.parse import parse_qs, unquote, urlencode, urlsplit

from formateur.editing.importers import Imported, printable
from formateur.editing.importers.http import get_json, unexpected_answer
from formateur.editing.importers.wikitext import ElectionArticle, PartyResult, ResultsTable
from formateur.editing.table_rows import Row
from formateur.errors import FormateurError, RecordError
from formateur.formatting import join_list
from formateur.processes import WorkerContext
from formateur.record.countries import code_of, country, normalize_name
from formateur.record.party_names import PartyNames
from formateur.record.situation import Situation
from formateur.storage.polities import library_polity

SITE = "https://en.wikipedia.org"
EXAMPLE = f"{SITE}/wiki/2025_German_federal_election"
REVISIONS = 10  # that are searched for a registered editor's
SUSPECT_TAGS = re.compile("reverted|vandal|blank", re.IGNORECASE)
MAX_RESIZE = 0.2  # of the seats; overhang seats have changed the Bundestag by less
MAX_BONUS = 0.4  # share of seats less share of votes; landslides in districts have reached a third
PARSE_SECONDS = 20.0
OWN_TABLE = "if the result is not in yet, try again later, or type it into a table of your own"
FILLERS = frozenset(("party", "the", "of", "and"))  # in a party's name


@dataclass(frozen=True)
class Revision:
    """One version of an article; ``is_suspect`` if tagged, or its editor is not registered."""

    id: int
    day: str
    text: str
    is_suspect: bool

    @classmethod
    def from_api(cls, data: dict[str, Any]) -> "Revision":
        """Read an entry of the API's list of revisions, in its format version 2."""
        # Temporary accounts, which have replaced bare IP addresses, begin with a tilde.
        is_registered = not data.get("anon") and not data.get("user", "~").startswith("~")
        is_tagged = any(map(SUSPECT_TAGS.search, data.get("tags", ())))
        text = str(data["slots"]["main"].get("content", ""))
        return cls(int(data["revid"]), data["timestamp"][:10], text, is_tagged or not is_registered)


@dataclass(frozen=True)
class WikipediaImporter:
    """Reads the seats won from the article with a ``title``, or from one ``revision`` of it."""

    title: str
    revision: str | None = None
    service: str = f"{SITE}/w/api.php"
    is_one_table = True

    @classmethod
    def from_url(cls, address: str, service: str | None = None) -> "WikipediaImporter":
        """Return the importer of an address or a permanent link, or raise `FormateurError`."""
        match = re.fullmatch(r"(?i)(?:https?://)?en\.(?:m\.)?wikipedia\.org(/w.*)", address)
        parts = urlsplit(match[1] if match else "")
        query = {key: values[0] for key, values in parse_qs(parts.query).items()}
        title = query.get("title") or unquote(parts.path.partition("/wiki/")[2])
        if not title or "|" in title:
            raise FormateurError(
                f"--from: {address!r} is no article of the English Wikipedia; give one such as "
                f"{EXAMPLE}, or a file, or wikidata"
            )
        return cls(title.replace("_", " "), query.get("oldid"), service or cls.service)

    def read(self, codes: Sequence[str], today: date) -> Imported:
        """Return a row for each party with seats; see `Importer.read`."""
        title, (newest, *older) = self._revisions()
        article = _parse(newest.text)
        code = self._country(article, codes)
        polity = library_polity(country(code).slug)
        latest = polity.on(polity.ends)
        # Where both chambers vote together, the article has a table for each.
        first_id, first = next(iter(latest.procedure.chambers.items()))
        former_size = latest.chamber((*first.joins, first_id)[0]).whole.members
        table = article.table_for(former_size)
        if article.day is None or table is None:
            lack = "table of seats by party" if article.day else "day of an election in its infobox"
            raise FormateurError(f"the article {title!r} has no {lack}; {OWN_TABLE}")
        if table.total != (members := article.size_of(table, former_size)):
            raise FormateurError(
                f"the parties in the article {title!r} have {table.total} seats, the chamber has "
                f"{members}; {OWN_TABLE}"
            )
        link = urlencode({"title": title.replace(" ", "_"), "oldid": newest.id})
        common = {
            "country": code,
            "election": str(article.day),
            "members": str(members),
            "source": f"{SITE}/w/index.php?{link}",
            "source_title": title,
            "source_publisher": "Wikipedia",
            "source_date": newest.day,
        }
        lines, doubts = _identify_parties(table, latest)
        rows = [Row(cells | common, title, line) for line, cells in enumerate(lines, 1)]
        if problems := [*rows[0].problems(today)]:
            raise RecordError(problems)
        doubts += _implausible_figures(table, former_size)
        if article.is_ongoing:
            doubts.append("The article says that the count is not finished.")
        if article.country and not code_of(article.country):
            doubts.append(f"The article is about {article.country!r}.")
        if newest.is_suspect:
            doubts += _unreviewed_changes(article, older, former_size)
        return Imported(rows, doubts=doubts)

    def _revisions(self) -> tuple[str, list[Revision]]:
        """Return the article's title after redirects, and its revisions, newest first."""
        parameters = {
            "action": "query",
            "format": "json",
            "formatversion": "2",
            "redirects": "1",
            "titles": self.title,
            "prop": "revisions",
            "rvprop": "ids|timestamp|user|tags|content",
            "rvslots": "main",
            "rvlimit": str(REVISIONS),
        }
        start = {"rvstartid": self.revision} if self.revision else {}
        answer = get_json(self.service, parameters | start)
        try:
            if "error" in answer:
                raise FormateurError(f"Wikipedia refuses: {answer['error']['info']!r}")
            page = answer["query"]["pages"][0]
            if not page.get("revisions"):
                raise FormateurError(f"Wikipedia has no article {self.title!r}; copy its address")
            return printable(page["title"]), [*map(Revision.from_api, page["revisions"])]
        except (KeyError, IndexError, TypeError, AttributeError, ValueError):
            raise unexpected_answer(self.service) from None

    def _country(self, article: ElectionArticle, codes: Sequence[str]) -> str:
        named = code_of(article.country)
        if named and codes and named not in codes:
            names = join_list([country(code).name for code in codes], "or")
            raise FormateurError(
                f"the article {self.title!r} is about {country(named).name}, not {names}"
            )
        if not named and len(codes) != 1:
            raise FormateurError(
                f"the article {self.title!r} names no country of the library; name one: "
                "formateur update COUNTRY --from ADDRESS"
            )
        return named or codes[0]


def _limit_lifetime(seconds: float) -> None:
    """Have the system end this process if nobody else does; no thread runs beside the parser."""
    if sys.platform != "win32":
        signal.setitimer(signal.ITIMER_REAL, seconds)


def _parse(text: str) -> ElectionArticle:
    """Read an article in a process that can be ended: unclosed brackets take the parser hours."""
    with WorkerContext().Pool(1, _limit_lifetime, (PARSE_SECONDS + 5,)) as pool:
        try:
            return pool.apply_async(ElectionArticle.parse, (text,)).get(PARSE_SECONDS)
        except (PoolTimeoutError, RecursionError):
            raise FormateurError(
                "the article's markup is broken; give the permanent link of an earlier revision"
            ) from None


def _identify_parties(
    table: ResultsTable, latest: Situation
) -> tuple[list[dict[str, str]], list[str]]:
    """Return the cells of each party, under the record's id if it has one, and what is doubtful."""
    lines: dict[str, dict[str, str]] = {}
    doubts = []
    for party in table.parties:
        party_id, is_certain = identify_party(party, latest)
        key = party_id if party_id and party_id not in latest.blocs else party.label
        if not is_certain or key in lines:
            known = latest.formation.known_parties.get(key)
            doubts.append(f"{party.name!r} is counted as {known.name if known else key!r}.")
        line = lines.setdefault(key, {"party": key, "name": party.name, "seats": "0"})
        line["seats"] = str(int(line["seats"]) + party.seats)
    return [*lines.values()], doubts


def identify_party(party: PartyResult, latest: Situation) -> tuple[str | None, bool]:
    """Return the id of a table's party, if the record has it, and whether that is certain.

    It is not if label and title fit different parties, the party is of an earlier parliament, or
    the names differ by more than spelling, as the *Socialist Party* and that *of Albania*.
    """
    by_label, by_title = map(PartyNames(latest, strict=True).find, (party.label, party.name))
    if matches := [key for key in by_label if key in by_title] or by_label or by_title:
        if len(matches) > 1:
            return None, True  # refused later, with the choices
        is_present = matches[0] in {*latest.parties, *latest.blocs}
        return matches[0], is_present and matches[0] in (by_title or matches)
    ignored = FILLERS | {*normalize_name(latest.procedure.country).split()}

    def core(name: str) -> set[str]:
        return {*normalize_name(name).split()} - ignored

    similar = [
        key
        for key, known in latest.parties.items()
        if latest.seats_of(key) and core(party.name) in map(core, (known.name, *known.aliases))
    ]
    return (similar[0], False) if len(similar) == 1 else (None, True)


def _implausible_figures(table: ResultsTable, former_size: int) -> Iterator[str]:
    if former_size and abs(table.total - former_size) > MAX_RESIZE * former_size:
        yield (
            f"The table has {table.total} seats, and the chamber had {former_size}: "
            "it may be of another chamber, or of a partial election."
        )
    votes = sum(party.votes for party in table.parties)
    for party in table.parties:
        if party.votes and party.seats / table.total - party.votes / votes > MAX_BONUS:
            yield (
                f"{party.label} has {party.seats} of {table.total} seats "
                f"with {party.votes / votes:.0%} of the votes."
            )


def _unreviewed_changes(
    article: ElectionArticle, older: Sequence[Revision], former_size: int
) -> Iterator[str]:
    """Yield what an unregistered or tagged edit has changed in the result."""

    def figures(version: ElectionArticle) -> dict[str, object]:
        table = version.table_for(former_size)
        parties: Sequence[PartyResult] = table.parties if table else ()
        return {"the day": version.day, **{party.label: party.seats for party in parties}}

    trusted = next((revision for revision in older if not revision.is_suspect), None)
    old, new = figures(_parse(trusted.text if trusted else "")), figures(article)
    changes = [
        f"{name} from {old.get(name) or 'none'} to {new.get(name) or 'none'}"
        for name in old | new
        if old.get(name) != new.get(name)
    ]
    if changes:
        yield (
            "The page may be vandalised. An edit that is tagged, or by somebody who is not "
            f"registered, has changed {join_list(changes)}."
        )
