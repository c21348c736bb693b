"""An update that an editor starts in the browser: heads, polls and news, in the background.

It may wait minutes for a service, so it has a process of its own and takes no worker. It writes its
progress into a file, which the page reads. It changes no fact: see ``offers.py``.
"""

from collections.abc import Sequence
from contextlib import suppress
from datetime import date
from logging import getLogger
from multiprocessing.process import BaseProcess

from pydantic import BaseModel, ValidationError

from formateur.errors import FormateurError
from formateur.importers.http import Client
from formateur.importers.news_fetching import NewsFetch
from formateur.importers.polls.poll_fetching import PollFetch, polled_polities
from formateur.importers.updates import find_updates
from formateur.importers.wikidata import WikidataImporter
from formateur.processes import WorkerContext
from formateur.record.catalog.countries import country, country_of, name_polities
from formateur.record.model.event import Authorship
from formateur.storage.formats.atomic_write import save_with_folders
from formateur.web.server.updating.offers import (
    Offer,
    OfferKind,
    PolityId,
    updates_folder,
    withdraw_offers,
)

RUN_FILE = "run.json"


class StepResult(BaseModel):
    """What one source gave: a ``summary``, what failed, and what was left out or converted."""

    summary: str = ""
    problems: list[str] = []
    notes: list[str] = []


class UpdateRun(BaseModel):
    """An update of some ``places``: its last line of ``progress``, and its ``results`` by step."""

    places: list[PolityId]
    started: Authorship
    with_discarded: bool = False
    progress: str = "starting …"
    results: dict[str, StepResult] = {}

    @classmethod
    def latest(cls) -> UpdateRun | None:
        """Return the running or the last one; None if there has been none."""
        with suppress(OSError, ValidationError):
            return cls.model_validate_json((updates_folder() / RUN_FILE).read_bytes())
        return None

    def save(self) -> None:
        """Make it the `latest`."""
        save_with_folders(updates_folder() / RUN_FILE, self.model_dump_json())

    def execute(self, contact: str, today: date) -> None:
        """Do each of the `STEPS`; one that fails does not stop the next."""
        client = Client(contact, self._show)
        for title, step in STEPS.items():
            try:
                self.results[title] = step(self, client, today)
            except (FormateurError, OSError) as error:
                self.results[title] = StepResult(problems=[str(error)])
            except Exception as error:
                getLogger(__name__).exception("The step %s of an update has failed", title)
                problem = f"this step has failed ({type(error).__name__}); please report that"
                self.results[title] = StepResult(problems=[problem])
            self.save()

    def _show(self, line: str) -> None:
        self.progress = line
        self.save()


def _update_heads(run: UpdateRun, client: Client, today: date) -> StepResult:
    importer = WikidataImporter(offers_discarded=run.with_discarded)
    imported = importer.read([country_of(place) for place in run.places], today, client)
    result = StepResult(summary=imported.summary)
    if imported.failure:
        result.problems.append(imported.failure)
    skipped, offers = list(imported.skipped), []
    for update in find_updates(imported.rows, today):
        skipped += [(update.rows[0]["country"], problem.message) for problem in update.problems]
        if update.changes:
            offers.append(Offer.of_heads(update))
    result.notes = [f"{country(code).name}: {reason}" for code, reason in dict.fromkeys(skipped)]
    _replace_offers(imported.compared, "heads", offers)
    return result


def _update_polls(run: UpdateRun, client: Client, today: date) -> StepResult:
    polled = polled_polities(run.places)
    fetch = PollFetch(client, today, offers_discarded=run.with_discarded)
    fetch.read_own_sources(polled)
    _replace_offers(fetch.compared, "polls", [Offer.of_polls(new, today) for new in fetch.updates])
    summary = fetch.summary()
    if others := [place for place in run.places if place not in polled]:
        summary += f" No source of polls is known for {name_polities(others)}."
    return StepResult(summary=summary, problems=list(map(str, fetch.errors)), notes=fetch.notes)


def _update_news(run: UpdateRun, client: Client, today: date) -> StepResult:
    fetch = NewsFetch(run.places, client, today)
    fetch.read()
    return StepResult(summary=fetch.summary(), problems=fetch.problems, notes=fetch.notes)


def _replace_offers(compared: Sequence[str], kind: OfferKind, offers: Sequence[Offer]) -> None:
    """Save ``offers``, and withdraw the earlier ones that a source no longer bears out."""
    for offer in offers:
        offer.save()
    withdraw_offers(set(compared) - {offer.place for offer in offers}, kind)


STEPS = {"Heads": _update_heads, "Polls": _update_polls, "News": _update_news}


class Updater:
    """Runs one update at a time, since a service's rate limit is the whole desk's."""

    def __init__(self) -> None:
        self._process: BaseProcess | None = None

    @property
    def is_running(self) -> bool:
        """Whether an update is under way."""
        return self._process is not None and self._process.is_alive()

    def start(self, run: UpdateRun, contact: str, today: date) -> None:
        """Begin a ``run``; raise `FormateurError` if another is under way."""
        if self.is_running:
            raise FormateurError("another update is under way; start yours when that has ended")
        run.save()
        self._process = WorkerContext().Process(target=run.execute, args=(contact, today))
        self._process.start()

    def stop(self) -> None:
        """End the update, if there is one. Each of its files is written whole or not at all."""
        if self._process is not None:
            self._process.kill()
            self._process.join()
