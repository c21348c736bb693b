"""Pages and revisions from the MediaWiki Action API, in few requests.

The polls of 33 countries may stand under 99 titles. Two requests say which of them exist, and how
large each newest revision is. The texts then come in batches of a few megabytes. A revision never
changes, so its text is cached, and an interrupted run does not ask for it again.

See https://www.mediawiki.org/wiki/API:Revisions.
"""

import os
import re
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from formateur.importers import printable
from formateur.importers.http import Client, ServiceError, unexpected_answer
from formateur.record.catalog.cache import read_download, store_download

SITE = "https://en.wikipedia.org"
MAX_TITLES = 50  # or revisions, in one request
BATCH_BYTES = 4_000_000  # of text in one request; the API cuts an answer at about twice that
SUSPECT_TAGS = re.compile("reverted|vandal|blank", re.IGNORECASE)
QUERY = {"action": "query", "prop": "revisions", "format": "json", "formatversion": "2"}
METADATA = {"rvprop": "ids|timestamp|user|tags|size", "redirects": "1"}
CONTENT = {"rvprop": "ids|content", "rvslots": "main"}


def wikipedia_api(mirror: str | None = None) -> str:
    """Return the API's address: a ``mirror``, that in the environment, or Wikipedia's own."""
    return mirror or os.environ.get("FORMATEUR_WIKIPEDIA_API") or f"{SITE}/w/api.php"


@dataclass(frozen=True)
class Revision:
    """One version of an article; ``is_suspect`` if tagged, or its editor is not registered."""

    title: str
    id: int
    day: str
    size_bytes: int
    is_suspect: bool

    @classmethod
    def from_api(cls, title: str, data: dict[str, Any]) -> "Revision":
        """Read an entry of the API's list of revisions, in its format version 2."""
        # Temporary accounts, which have replaced bare IP addresses, begin with a tilde.
        is_registered = not data.get("anon") and not data.get("user", "~").startswith("~")
        is_tagged = any(map(SUSPECT_TAGS.search, data.get("tags", ())))
        return cls(
            printable(title),
            int(data["revid"]),
            printable(data["timestamp"][:10]),
            int(data.get("size", 0)),
            is_suspect=is_tagged or not is_registered,
        )


@dataclass(frozen=True)
class Wiki:
    """The API at the address ``service``. Each method raises `ServiceError` if that fails."""

    client: Client
    service: str

    def newest_revisions(self, titles: Sequence[str]) -> dict[str, Revision]:
        """Return the newest revision for each of the ``titles`` that leads to an article."""
        found = {}
        for start in range(0, len(titles), MAX_TITLES):
            batch = titles[start : start + MAX_TITLES]
            answer = self._ask({**METADATA, "titles": "|".join(batch)})
            with self._reading():
                pages = {page["title"]: page for page in answer["query"]["pages"]}
                for title in batch:
                    page = pages.get(_final_title(title, answer["query"]), {})
                    if page.get("revisions"):
                        found[title] = Revision.from_api(page["title"], page["revisions"][0])
        return found

    def history(self, title: str, newest_id: str | None = None) -> list[Revision]:
        """Return an article's last revisions, newest first; none if there is no such article."""
        parameters = {**METADATA, "titles": title, "rvlimit": str(MAX_TITLES)}
        if newest_id:
            parameters["rvstartid"] = newest_id
        answer = self._ask(parameters)
        with self._reading():
            page = answer["query"]["pages"][0]
            return [Revision.from_api(page["title"], data) for data in page.get("revisions", ())]

    def page_texts(self, titles: Sequence[str]) -> dict[str, str]:
        """Return by title the wikitext of those of at most `MAX_TITLES` pages that exist."""
        return {title: text for title, _, text in self._contents({"titles": "|".join(titles)})}

    def texts(self, revisions: Sequence[Revision]) -> dict[Revision, str]:
        """Return the wikitext of at most `MAX_TITLES` ``revisions``."""
        ids = "|".join(str(revision.id) for revision in revisions)
        by_id = {number: text for _, number, text in self._contents({"revids": ids})}
        with self._reading():
            return {revision: by_id[revision.id] for revision in revisions}

    def cached_texts(self, revisions: Sequence[Revision]) -> Iterator[tuple[Revision, str]]:
        """Yield each of the ``revisions`` with its wikitext: first the cached, then in batches."""
        missing = []
        for revision in revisions:
            text = read_download(f"{self.service} {revision.title}", str(revision.id))
            if text is None:
                missing.append(revision)
            else:
                yield revision, text
        for batch in _batches(missing):
            texts = self.texts(batch)
            for revision, text in texts.items():
                store_download(f"{self.service} {revision.title}", str(revision.id), text)
            yield from texts.items()

    def _contents(self, selection: Mapping[str, str]) -> list[tuple[str, int, str]]:
        """Return title, revision id and text for a ``selection``; a long answer comes in parts."""
        contents = []
        continuation: dict[str, str] = {}
        for _ in range(MAX_TITLES):
            answer = self._ask({**continuation, **CONTENT, **selection})
            with self._reading():
                for page in answer["query"]["pages"]:
                    for data in page.get("revisions", ()):
                        text = str(data["slots"]["main"].get("content", ""))  # unless it is hidden
                        contents.append((str(page["title"]), int(data["revid"]), text))
                continuation = dict(answer.get("continue", {}))
            if not continuation:
                return contents
        raise unexpected_answer(self.service)

    def _ask(self, parameters: Mapping[str, str]) -> Any:
        answer = self.client.ask_wikimedia(self.service, {**parameters, **QUERY})
        with self._reading():
            if "error" not in answer:
                return answer
            said = str(answer["error"]["info"])[:200]
        raise ServiceError(f"Wikipedia refuses: {said!r}", "check the address, or try again later")

    @contextmanager
    def _reading(self) -> Iterator[None]:
        """Report an answer of another shape than the block expects."""
        try:
            yield
        except (LookupError, TypeError, AttributeError, ValueError, OverflowError):
            raise unexpected_answer(self.service) from None


def _final_title(title: str, query: dict[str, Any]) -> str:
    """Return the page to which a ``title`` leads, by the steps that the answer ``query`` lists."""
    steps = [*query.get("normalized", ()), *query.get("redirects", ())]
    targets = {step["from"]: step["to"] for step in steps}
    while title in targets:
        title = targets.pop(title)
    return title


def _batches(revisions: Sequence[Revision]) -> Iterator[list[Revision]]:
    batch: list[Revision] = []
    for revision in revisions:
        size_bytes = revision.size_bytes + sum(other.size_bytes for other in batch)
        if batch and (size_bytes > BATCH_BYTES or len(batch) == MAX_TITLES):
            yield batch
            batch = []
        batch.append(revision)
    if batch:
        yield batch
