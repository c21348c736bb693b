"""Worker processes: few at a time, each killed at a time limit or when its clients have left.

Requests for the same result share one job. Jobs wait in three queues, so that scenarios cannot take
every worker from the pages, and neither can keep a write waiting. On a shared server each user has
at most one job running from each queue, so one of the three reading workers is left to the others.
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
from mmap import PAGESIZE
from pathlib import Path
from typing import Any, Literal, TypeVar, cast
from weakref import WeakValueDictionary

from anyio import BrokenWorkerProcess, CapacityLimiter
from anyio.to_process import run_sync
from fastapi import HTTPException, Request, status

Result = TypeVar("Result")
Queue = Literal["page", "scenario", "write"]

MAX_WORKERS = 3  # for reading; one more writes
MAX_JOBS = {"page": 100, "scenario": 16, "write": 32}  # running or waiting
MAX_JOBS_PER_USER = 8  # in each queue
TIME_LIMIT_SECONDS, WAIT_LIMIT_SECONDS, RETRY_SECONDS = 120.0, 60.0, 5
WARM_UP_SECONDS = 60  # anyio ends a worker that has been idle for five minutes
MAX_CACHED = 200  # results
MAX_WORKER_BYTES = 200_000_000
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
    """

    queue: Queue
    user: str
    address: Hashable = None
    key: Hashable = None
    waiting: int = 0
    future: Task[Any] = field(init=False)


class Workers:
    """Runs functions in other processes."""

    def __init__(self, time_limit_seconds: float = TIME_LIMIT_SECONDS) -> None:
        self.time_limit_seconds = time_limit_seconds
        reading = Semaphore(MAX_WORKERS)
        self._slots = {
            "page": [reading],
            "scenario": [Semaphore(MAX_WORKERS - 1), reading],
            "write": [Semaphore(1)],
        }
        self._limiter = CapacityLimiter(MAX_WORKERS + 1)
        self._jobs: list[SharedJob] = []
        self._turns = WeakValueDictionary[tuple[str, Queue], Semaphore]()  # by user
        self._cache: OrderedDict[Hashable, object] = OrderedDict()

    async def run(self, request: Request, task: Callable[[], Result], queue: Queue) -> Result:
        """Return the result of a task, for a request whose body has been read.

        Raises
        ------
        HTTPException
            503 if too much is waiting; 422 if the time is up or the client has left; 502 if a write
            was cut off.
        """
        job = SharedJob(queue, _user_of(request))
        self._enqueue(job, partial(self._in_worker, task, is_repeatable=queue != "write"))
        return cast("Result", await self._result_of(job, request))

    async def cached(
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
            return cast("Result", self._cache[key])
        address = request.scope["path"], request.scope["query_string"], visitor.may_write
        for other in self._jobs:
            will_serve = other.key is None and other.address == address
            if other.key == key or (will_serve and not self._is_held_back(other, request)):
                return cast("Result", await self._result_of(other, request))
        job = SharedJob(queue, _user_of(request), address)

        async def work_out() -> Result:
            job.key = make_key()
            if job.key in self._cache:  # a colleague's job has overtaken this one
                return cast("Result", self._cache[job.key])
            result = await self._in_worker(task, is_repeatable=True)
            # If a file has changed meanwhile, the worker may have read either version.
            if make_key() == job.key and is_lasting(result):
                self._cache[job.key] = result
            if len(self._cache) > MAX_CACHED:
                self._cache.popitem(last=False)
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
            turns = [self._take_turn(work, "page", "") for _ in range(MAX_WORKERS)]
            await gather(*turns, return_exceptions=True)
            await sleep(WARM_UP_SECONDS)

    def _is_held_back(self, job: SharedJob, request: Request) -> bool:
        """Return whether a ``job`` waits for the turn of another user than that of ``request``."""
        if job.user in ("", _user_of(request)):
            return False
        earlier = self._jobs[: self._jobs.index(job)]
        return any((other.user, other.queue) == (job.user, job.queue) for other in earlier)

    def _enqueue(self, job: SharedJob, work: Callable[[], Awaitable[object]]) -> None:
        users = [other.user for other in self._jobs if other.queue == job.queue]
        is_greedy = job.user and users.count(job.user) >= MAX_JOBS_PER_USER
        if is_greedy or len(users) >= MAX_JOBS[job.queue]:
            raise _busy()
        job.future = create_task(self._take_turn(work, job.queue, job.user))
        self._jobs.append(job)

    async def _result_of(self, job: SharedJob, request: Request) -> object:
        """Await a ``job`` for a ``request``; the last request to leave cancels it."""
        watcher = create_task(_until_disconnect(request))
        job.waiting += 1
        try:
            await wait([job.future, watcher], return_when=FIRST_COMPLETED)
            if not job.future.done():
                raise HTTPException(status.HTTP_422_UNPROCESSABLE_CONTENT, "The client has left.")
            return job.future.result()
        finally:
            watcher.cancel()
            job.waiting -= 1
            if not job.waiting:
                job.future.cancel()
                self._jobs.remove(job)

    async def _take_turn(
        self, work: Callable[[], Awaitable[object]], queue: Queue, user: str
    ) -> object:
        needed = self._slots[queue]
        if user:  # their own turn comes first, so that their waiting jobs stand in nobody's way
            needed = [self._turns.setdefault((user, queue), Semaphore(1)), *needed]
        async with AsyncExitStack() as held:
            try:
                async with timeout(WAIT_LIMIT_SECONDS):
                    for slots in needed:
                        await held.enter_async_context(slots)
            except TimeoutError:
                raise _busy() from None
            with suppress(TimeoutError):
                async with timeout(self.time_limit_seconds):
                    return await work()
        if queue == "write":
            raise _perhaps_saved()
        raise HTTPException(
            status.HTTP_422_UNPROCESSABLE_CONTENT,
            f"The work was stopped after {self.time_limit_seconds:g} seconds. "
            "Try again with fewer assumptions, or ask on the command line, which has no limit.",
        )

    async def _in_worker(self, task: Callable[[], Result], *, is_repeatable: bool) -> Result:
        """Run a ``task``; one that ``is_repeatable`` goes to the next worker if its own ends."""
        attempts = MAX_WORKERS + 2 if is_repeatable else 1
        for attempt in range(1, attempts + 1):
            with suppress(BrokenWorkerProcess):
                may_retire = attempt < attempts
                return await run_sync(
                    _work, task, may_retire, cancellable=True, limiter=self._limiter
                )
        raise _busy() if is_repeatable else _perhaps_saved()


def _user_of(request: Request) -> str:
    visitor = request.state.visitor
    return str(visitor.name or visitor.address)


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


def _work(task: Callable[[], Result], may_retire: bool) -> Result:
    gc.set_threshold(50_000)  # a page makes many objects, and few cycles
    gc.collect(1)  # but the last page's polity is one, and holds all its answers
    # A worker keeps every polity that it has read, and only a new process gives that memory back.
    if next(_tasks_done) and may_retire and _resident_bytes() > MAX_WORKER_BYTES:
        os._exit(0)
    return task()


def _resident_bytes() -> int:
    """Return the memory that this process has; 0 on other systems than Linux."""
    with suppress(OSError):
        return int(Path("/proc/self/statm").read_bytes().split()[1]) * PAGESIZE
    return 0


async def _until_disconnect(request: Request) -> None:
    while (await request.receive())["type"] != "http.disconnect":
        pass
