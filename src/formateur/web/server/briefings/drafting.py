"""Drafting an issue on the server, one country at a time.

So no worker is held for long, an edit costs only its own country, and a page can show its progress.
"""

from collections import OrderedDict
from collections.abc import Awaitable, Callable
from functools import partial
from math import inf
from time import monotonic

from fastapi import Request
from fastapi.concurrency import run_in_threadpool

from formateur.errors import FormateurError, RecordError
from formateur.questions.briefing_questions import CountryJob, IssuePlan
from formateur.report.briefing.briefing_report import BriefingDraft
from formateur.report.briefing.country_part import CountryPart
from formateur.web.fingerprint import fingerprint
from formateur.web.server.answering.views import describe_problems

MAX_PARTS = 600  # enough for a briefing on every polity, and the desk's others
PATIENCE_SECONDS = 4.0  # after which a page says how far the work is
_parts: OrderedDict[str, CountryPart] = OrderedDict()  # by the fingerprint of all their inputs


class StillDraftingError(Exception):
    """The issue takes longer; ``done`` of its ``total`` countries are kept for the next request."""

    def __init__(self, done: int, total: int) -> None:
        super().__init__(done, total)
        self.done, self.total = done, total


def naming_lines[Result](task: Callable[[], Result]) -> Result:
    """Run a ``task``; of a damaged file say the name and the line, but not the server's folder."""
    try:
        return task()
    except RecordError as error:
        raise FormateurError(" ".join(describe_problems(error))) from None
    except OSError as error:
        raise FormateurError(f"a file cannot be used: {error.strerror}") from None


def in_thread[Result](task: Callable[[], Result]) -> Awaitable[Result]:
    """Run a short ``task`` that reads the user's files, with the errors of `naming_lines`."""
    return run_in_threadpool(naming_lines, task)


async def draft_issue(request: Request, plan: IssuePlan, patience: float = inf) -> BriefingDraft:
    """Return the issue of a ``plan``; raise `StillDraftingError` after ``patience`` seconds."""
    began, parts = monotonic(), list[CountryPart]()
    for job in plan.jobs:
        key = _key_of(job)
        if key in _parts:
            _parts.move_to_end(key)
            parts.append(_parts[key])
            continue
        if monotonic() - began > patience:
            raise StillDraftingError(len(parts), len(plan.jobs))
        workers = request.app.state.server.workers
        parts.append(await workers.run(request, partial(naming_lines, job.run), "scenario"))
        if _key_of(job) == key:  # else the worker may have read either version of a file
            _parts[key] = parts[-1]
        if len(_parts) > MAX_PARTS:
            _parts.popitem(last=False)
    return plan.draft(parts)


def _key_of(job: CountryJob) -> str:
    return fingerprint(job.place, job)
