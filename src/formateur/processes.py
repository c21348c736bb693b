"""Worker processes that end with the command, and without a traceback."""

import os
import signal
import sys
from collections.abc import Callable
from multiprocessing import TimeoutError as PoolTimeoutError
from multiprocessing import parent_process
from multiprocessing.context import SpawnContext, SpawnProcess
from threading import Thread
from typing import TypeVar

Result = TypeVar("Result")


class _Worker(SpawnProcess):
    """A process that ends without a traceback on Ctrl-C, and when its parent is killed."""

    def start(self) -> None:
        """Start it with Ctrl-C held back, which it inherits until it has imported its modules."""
        _hold_interrupts(held=True)
        try:
            super().start()
        finally:
            _hold_interrupts(held=False)

    def run(self) -> None:
        """Do the work, in the new process."""
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        _hold_interrupts(held=False)
        Thread(target=_exit_with_parent, daemon=True).start()
        super().run()


class WorkerContext(SpawnContext):
    """A ``multiprocessing`` context whose processes end quietly with the command."""

    Process = _Worker


def call_with_timeout(task: Callable[[], Result], seconds: float) -> Result:
    """Run a parser of untrusted text in a process; raise ``TimeoutError`` after ``seconds``."""
    with WorkerContext().Pool(1, _limit_lifetime, (seconds + 5,)) as pool:
        try:
            return pool.apply_async(task).get(seconds)
        except PoolTimeoutError:
            raise TimeoutError from None


def _limit_lifetime(seconds: float) -> None:
    """Have the system end this process if nobody else does; no thread runs beside the parser."""
    if sys.platform != "win32":
        signal.setitimer(signal.ITIMER_REAL, seconds)


def _hold_interrupts(*, held: bool) -> None:
    if sys.platform != "win32":
        signal.pthread_sigmask(signal.SIG_BLOCK if held else signal.SIG_UNBLOCK, {signal.SIGINT})


def _exit_with_parent() -> None:
    """End this worker when its parent is killed; a pool's workers would wait for ever."""
    if parent := parent_process():
        parent.join()
        os._exit(1)
