"""Worker processes: few at a time, each killed at a time limit.

Requests for the same result share one job. Jobs wait in three queues, so that scenarios cannot take
every worker from the pages, and neither can keep a write waiting. On a shared server each user has
at most one job running from each queue, so one of the three reading workers is left to the others.
A job that many await goes first: after an edit, that is the page which the desk is reading.

A job that has begun is finished even if its reader has left, since everybody would pay for the
start of a new worker. ``turns.py`` limits how many jobs a user can have waiting.
"""

import gc
import os
from asyncio import FIRST_COMPLETED, Semaphore, Task, create_task, gather, sleep, timeout, wait
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Hashable
from contextlib import AsyncExitStack, suppress
from dataclasses import dataclass, field
from functools import partial
from itertools import count
from time import monotonic
from typing import Any, Literal, NamedTuple, cast
from weakref import WeakValueDictionary

from anyio import BrokenWorkerProcess, CapacityLimiter
from anyio.to_process import run_sync
from fastapi import HTTPException, Request, status

from formateur.processes import resident_bytes
from formateur.storage.polities import forget_polities
from formateur.web.server.guards.turns import RETRY_SECONDS
from formateur.web.server.slots import Slots

Queue = Literal["page", "scenario", "write"]

MAX_WORKERS = 3  # for reading; one more writes
TIME_LIMIT_SECONDS, WAIT_LIMIT_SECONDS = 120.0, 60.0
WARM_UP_SECONDS = 60  # anyio ends a worker that has been idle for five minutes
MAX_CACHED = 200  # results
MAX_WORKER_BYTES = 400_000_000  # four such workers and the server stay within 2 GB
TASKS_PER_COLLECTION = 16  # of old garbage, which takes a tenth of a second
_tasks_done = count()  # by this process, if it is a worker


@dataclass(eq=False)
class SharedJob:
    """A task that waits or runs.

    Attributes
    ----------
    user
        Who asked for it first; empty if users cannot be told apart.
    address, key
        For a result that is cached: what was asked for, and the key of the job's inputs when it
        started. Until then it will read the newest files, so it serves every such request.
    waiting
        How many requests await it.
    has_begun
        Whether it has been given a worker.
    """

    queue: Queue
    user: str
    address: Hashable = None
    key: Hashable = None
    waiting: int = 0
    has_begun: bool = False
    asked_at: float = field(default_factory=monotonic)
    future: Task[Any] = field(init=False)

    def urgency(self) -> float:
        """Return its age in seconds, times the requests that await it; so none waits for ever."""
        return (monotonic() - self.asked_at) * max(self.waiting, 1)


class KeptResult(NamedTuple):
    """A cached ``result``, and the ``address`` at which it was asked for."""

    address: Hashable
    result: object


class Workers:
    """Runs functions in other processes."""

    def __init__(self, time_limit_seconds: float = TIME_LIMIT_SECONDS) -> None:
        self.time_limit_seconds = time_limit_seconds
        reading = Slots(MAX_WORKERS)
        self._slots = {
            "page": [reading],
            "scenario": [Slots(MAX_WORKERS - 1), reading],
            "write": [Slots(1)],
        }
        self._limiter = CapacityLimiter(MAX_WORKERS + 1)
        self._jobs: list[SharedJob] = []
        self._turns = WeakValueDictionary[tuple[str, Queue], Semaphore]()  # by user
        self._cache: OrderedDict[Hashable, KeptResult] = OrderedDict()

    async def run[Result](
        self, request: Request, task: Callable[[], Result], queue: Queue
    ) -> Result:
        """Return the result of a task, for a request whose body has been read.

        Raises
        ------
        HTTPException
            503 if no worker becomes free; 422 if the time is up or the client has left; 502 if a
            write was cut off.
        """
        job = SharedJob(queue, request.state.visitor.user)
        self._enqueue(job, partial(self._in_worker, task, is_repeatable=queue != "write"))
        return cast("Result", await self._result_of(job, request))

    async def cached[Result](
        self,
        request: Request,
        make_key: Callable[[], Hashable],
        task: Callable[[], Result],
        queue: Queue = "page",
        is_lasting: Callable[[Result], bool] = lambda _: True,
    ) -> Result:
        """Like `run`, but share the job, and keep a result that ``is_lasting``.

        ``make_key`` returns a digest of all the task's inputs as they are at that moment.
        """
        key, visitor = make_key(), request.state.visitor
        if key in self._cache:
            self._cache.move_to_end(key)
            return cast("Result", self._cache[key].result)
        address = request.scope["path"], request.scope["query_string"], visitor.may_write
        for other in self._jobs:
            will_serve = other.key is None and other.address == address
            if other.key == key or (will_serve and not self._is_held_back(other, request)):
                return cast("Result", await self._result_of(other, request))
        job = SharedJob(queue, request.state.visitor.user, address)

        async def work_out() -> Result:
            job.key = make_key()
            if job.key in self._cache:  # a colleague's job has overtaken this one
                return cast("Result", self._cache[job.key].result)
            result = await self._in_worker(task, is_repeatable=True)
            # If a file has changed meanwhile, the worker may have read either version.
            if make_key() == job.key and is_lasting(result):
                self._keep(job.key, KeptResult(address, result))
            return result

        self._enqueue(job, work_out)
        return cast("Result", await self._result_of(job, request))

    async def keep_warm(self, warm_up: Callable[[], object]) -> None:
        """Have every idle reading worker run ``warm_up``, again and again until this is cancelled.

        Starting a worker takes several times as long as a page. Without this, whoever comes while
        a colleague keeps the only started worker busy would wait for that.
        """
        work = partial(self._in_worker, warm_up, is_repeatable=True)
        while True:
            turns = [self._take_turn(SharedJob("page", ""), work) for _ in range(MAX_WORKERS)]
            await gather(*turns, return_exceptions=True)
            await sleep(WARM_UP_SECONDS)

    def _keep(self, key: Hashable, new: KeptResult) -> None:
        """Cache a result in place of its earlier versions, which would crowd out other pages."""
        for old_key, old in list(self._cache.items()):
            if old.address == new.address:
                del self._cache[old_key]
        self._cache[key] = new
        if len(self._cache) > MAX_CACHED:
            self._cache.popitem(last=False)

    def _is_held_back(self, job: SharedJob, request: Request) -> bool:
        """Return whether a ``job`` waits for the turn of another user than that of ``request``."""
        if job.user in ("", request.state.visitor.user):
            return False
        earlier = self._jobs[: self._jobs.index(job)]
        return any((other.user, other.queue) == (job.user, job.queue) for other in earlier)

    def _enqueue(self, job: SharedJob, work: Callable[[], Awaitable[object]]) -> None:
        job.future = create_task(self._take_turn(job, work))
        job.future.add_done_callback(lambda _: self._forget(job))
        self._jobs.append(job)

    def _forget(self, job: SharedJob) -> None:
        if job in self._jobs:
            self._jobs.remove(job)
        if job.future.done() and not job.future.cancelled():
            job.future.exception()  # or asyncio would report an error for which nobody has waited

    async def _result_of(self, job: SharedJob, request: Request) -> object:
        """Await a ``job`` for a ``request``; the last to leave cancels it, unless it has begun."""
        turn = request.state.turn
        watcher = create_task(turn.until_disconnect())
        job.waiting += 1
        async with turn.paused():
            try:
                await wait([job.future, watcher], return_when=FIRST_COMPLETED)
            finally:
                watcher.cancel()
                job.waiting -= 1
                if not job.waiting and not job.has_begun:
                    job.future.cancel()
                    self._forget(job)  # at once, so that no other request joins it
            has_left = not job.future.done()
        if has_left:
            raise HTTPException(status.HTTP_422_UNPROCESSABLE_CONTENT, "The client has left.")
        return job.future.result()

    async def _take_turn(self, job: SharedJob, work: Callable[[], Awaitable[object]]) -> object:
        async with AsyncExitStack() as held:
            if job.user:
                # Their own turn comes first, so that their waiting jobs stand in nobody's way.
                # It has no time limit: the last of many tabs waits long, but only for its reader.
                own_turn = self._turns.setdefault((job.user, job.queue), Semaphore(1))
                await held.enter_async_context(own_turn)
            try:
                async with timeout(WAIT_LIMIT_SECONDS):
                    for slots in self._slots[job.queue]:
                        await held.enter_async_context(slots.held(job.urgency))
            except TimeoutError:
                raise _busy() from None
            job.has_begun = True
            with suppress(TimeoutError):
                async with timeout(self.time_limit_seconds):
                    return await work()
        if job.queue == "write":
            raise _perhaps_saved()
        raise HTTPException(
            status.HTTP_422_UNPROCESSABLE_CONTENT,
            f"The work was stopped after {self.time_limit_seconds:g} seconds. "
            "Try again with fewer assumptions, or ask on the command line, which has no limit.",
        )

    async def _in_worker[Result](
        self, task: Callable[[], Result], *, is_repeatable: bool
    ) -> Result:
        """Run a ``task``; one that ``is_repeatable`` goes to the next worker if its own ends."""
        attempts = MAX_WORKERS + 2 if is_repeatable else 1
        for attempt in range(1, attempts + 1):
            with suppress(BrokenWorkerProcess):
                may_retire = attempt < attempts
                return await run_sync(
                    _work, task, may_retire, cancellable=True, limiter=self._limiter
                )
        raise _busy() if is_repeatable else _perhaps_saved()


def _perhaps_saved() -> HTTPException:
    return HTTPException(
        status.HTTP_502_BAD_GATEWAY,
        "The writing was cut off, and the change may have been saved. "
        "Look under “Who changed what” before you try again.",
    )


def _busy() -> HTTPException:
    return HTTPException(
        status.HTTP_503_SERVICE_UNAVAILABLE,
        "The server is too busy. Try again in a few seconds.",
        {"Retry-After": str(RETRY_SECONDS)},
    )


def _work[Result](task: Callable[[], Result], may_retire: bool) -> Result:
    gc.set_threshold(50_000)  # a page makes many objects, and few cycles
    done = next(_tasks_done)
    # An edit leaves the old polity, with all its answers, in a cycle of references. It has reached
    # the oldest generation by then, so only a full collection frees it.
    gc.collect(1 if done % TASKS_PER_COLLECTION else 2)
    if done == 1:
        gc.freeze()  # the code and the templates stay, and need not be searched again
    forget_polities()
    # Only a new process gives back what an extreme question has taken.
    if done and may_retire and resident_bytes() > MAX_WORKER_BYTES:
        os._exit(0)
    return task()
