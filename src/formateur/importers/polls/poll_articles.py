"""Polls from Wikipedia's articles on opinion polling.

Anybody can edit a page, so the newest revision by a registered editor is read.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import NamedTuple

from formateur.errors import FormateurError, RecordError
from formateur.history.succession import elections_of
from formateur.importers.mediawiki import SITE, Revision, Wiki
from formateur.importers.parsing import Parser
from formateur.importers.polls.poll_reader import WikitextPolls
from formateur.importers.polls.poll_sources import ImportedPolls
from formateur.importers.polls.poll_table import PollChoices
from formateur.importers.wikipedia import WikipediaImporter
from formateur.record.polity import Polity
from formateur.storage.polities import library_polity
from formateur.storage.poll_files import WIKIPEDIA_CREDIT


class PollArticle(NamedTuple):
    """A polity's article on polls; without a ``revision``, none has that ``title``."""

    polity_id: str
    title: str
    revision: Revision | None = None
    text: str = ""

    def polls(self, parser: Parser, today: date, choices: PollChoices) -> ImportedPolls:
        """Return its polls; raise `FormateurError` if it is missing, or as `read_poll_tables`."""
        revision = self.revision
        remedy = (
            f"nothing is changed for {library_polity(self.polity_id).name}; if its polls stand in "
            f"another article, run: formateur update {self.polity_id} --from WIKIPEDIA-ADDRESS"
        )
        if revision is None:
            raise FormateurError(f"Wikipedia gives no article {self.title!r}; {remedy}")
        choices = replace(choices, is_unattended=choices.ask is None)
        wikitext = WikitextPolls(self.text, self.title, self.polity_id, today, WIKIPEDIA_CREDIT)
        try:
            imported = wikitext.read(parser, choices)
        except RecordError as error:  # the user cannot mend this "file"
            problem = f"Wikipedia's article {self.title!r}: {error.problems[0].message}"
            raise FormateurError(f"{problem}; {remedy}") from None
        link = f"{SITE}/w/index.php?oldid={revision.id}"
        imported.notes.insert(0, f"Read: {revision.title}, as of {revision.day}, {link}")
        imported.is_fetched = True
        imported.is_unreviewed = revision.is_suspect
        return imported


def fetch_article(wiki: Wiki, polity_id: str, address: str) -> PollArticle:
    """Return the article at an ``address``; raise `FormateurError` if the wiki cannot be asked."""
    link = WikipediaImporter.from_url(address)
    revision = _trusted(wiki.history(link.title, link.revision))
    text = wiki.texts([revision])[revision] if revision else ""
    return PollArticle(polity_id, link.title, revision, text)


def fetch_articles(wiki: Wiki, polity_ids: Sequence[str], today: date) -> Iterator[PollArticle]:
    """Yield each polity's own article as it comes; raise `ServiceError` if the wiki fails."""
    titles = {name: article_titles(library_polity(name), today) for name in polity_ids}
    newest = wiki.newest_revisions([title for own in titles.values() for title in own])
    reviewed, suspect = {}, {}
    for polity_id, own in titles.items():
        found = [newest[title] for title in own if title in newest]
        # "… the next election" stays behind as a redirect when that election has been held.
        revision = min(found, key=partial(_is_on_past_election, polity_id, today), default=None)
        if revision is None:
            yield PollArticle(polity_id, own[-1])
        elif revision.is_suspect:
            suspect[polity_id] = revision
        else:
            reviewed[polity_id] = revision
    yield from _with_texts(wiki, reviewed)
    # These come last, since the API gives the history of only one article in a request.
    earlier = {name: _trusted(wiki.history(last.title)) or last for name, last in suspect.items()}
    yield from _with_texts(wiki, earlier)


def _with_texts(wiki: Wiki, revisions: Mapping[str, Revision]) -> Iterator[PollArticle]:
    for revision, text in wiki.cached_texts([*dict.fromkeys(revisions.values())]):
        for polity_id, own in revisions.items():
            if own == revision:
                yield PollArticle(polity_id, revision.title, revision, text)


def _trusted(history: Sequence[Revision]) -> Revision | None:
    """Return the newest revision in a ``history`` that is not suspect; if all are, the newest."""
    return min(history, key=lambda revision: revision.is_suspect, default=None)


def _election_years(polity: Polity) -> set[int]:
    return {entry.day.year for entry, _ in elections_of(polity)}


def _is_on_past_election(polity_id: str, today: date, article: Revision) -> bool:
    held = _election_years(library_polity(polity_id))
    years = map(int, re.findall(r"\b\d{4}\b", article.title))
    return any(year < today.year or year in held for year in years)


def article_titles(polity: Polity, today: date) -> list[str]:
    """Return the titles to try for a polity's polls: "next" becomes a year once the day is set.

    Examples
    --------
    >>> article_titles(library_polity("estonia"), date(2027, 1, 1))[-1]
    'Opinion polling for the next Estonian parliamentary election'
    """
    title = polity.file.poll_article or ""
    # Polls that stand in the article on the election itself may be split off from it at any time.
    own = re.sub("^Next ", "Opinion polling for the next ", title)
    years = [year for year in (today.year, today.year + 1) if year not in _election_years(polity)]
    dated = [own.replace(" next ", f" {year} ") for year in years]
    return [*dict.fromkeys([*dated, own, title])]
