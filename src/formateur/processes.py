"""Worker processes that end with the command and without a traceback, and limits for them."""

import os
import signal
import sys
from contextlib import suppress
from mmap import PAGESIZE
from multiprocessing import parent_process
from multiprocessing.context import SpawnContext, SpawnProcess
from pathlib import Path
from threading import Thread
from types import ModuleType


class _Worker(SpawnProcess):
    """A process that ends without a traceback on Ctrl-C, and when its parent is killed."""

    def start(self) -> None:
        """Start it with Ctrl-C held back, which it inherits until it has imported its modules."""
        # Spawning looks this up, and a server's worker may have deleted it.
        sys.modules.setdefault("__main__", ModuleType("__main__"))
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


def resident_bytes() -> int:
    """Return the memory that this process has; 0 on other systems than Linux."""
    with suppress(OSError):
        return int(Path("/proc/self/statm").read_bytes().split()[1]) * PAGESIZE
    return 0


def limit_memory(max_bytes: int) -> None:
    """Have this process get a ``MemoryError`` beyond ``max_bytes``; only Linux enforces that."""
    if sys.platform != "linux":
        return
    import resource

    _, hard = resource.getrlimit(resource.RLIMIT_DATA)
    if hard == resource.RLIM_INFINITY or hard > max_bytes:
        resource.setrlimit(resource.RLIMIT_DATA, (max_bytes, max_bytes))


def limit_processor_time(seconds: float) -> None:
    """Have the system end this process after it has computed for ``seconds``; 0 lifts the limit.

    That works even while a parser keeps every other thread waiting, but not on Windows.
    """
    if sys.platform != "win32":
        signal.setitimer(signal.ITIMER_PROF, seconds)


def _hold_interrupts(*, held: bool) -> None:
    if sys.platform != "win32":
        signal.pthread_sigmask(signal.SIG_BLOCK if held else signal.SIG_UNBLOCK, {signal.SIGINT})


def _exit_with_parent() -> None:
    """End this worker when its parent is killed; a pool's workers would wait for ever."""
    if parent := parent_process():
        parent.join()
        os._exit(1)
