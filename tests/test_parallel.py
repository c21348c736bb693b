"""Every executor gives each result once, and the same bytes, even after crashes."""

import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
from contextlib import nullcontext
from multiprocessing import get_context, resource_tracker
from pathlib import Path
from shutil import copytree
from types import SimpleNamespace
from typing import Any
from unittest.mock import Mock

import pytest

import formateur as fm
import votegames
from formateur import parallel
from formateur.cli import run
from formateur.errors import WorkerError
from formateur.parallel import JobRunner
from formateur.processes import WorkerContext
from formateur.record.catalog.cache import CacheKey, cache_key
from formateur.record.catalog.library import LIBRARY, RECORD_DATE
from formateur.web.site.build import write_pages
from formateur.web.site.pages import pages

OVERLAY = """
overlay: mine
polity: germany-2025
events:
  - date: 2025-05-05
    commits: {id: csu-no, by: [csu], refuses: {candidate: [merz]}, depth: vote}
    sources: [mine]
sources:
  mine: {title: My notes, publisher: example.org, url: "https://example.org/notes"}
"""
KILLED = """
import os, sys, formateur as fm
from formateur.report.timeline.chronology import timeline_report
from formateur.parallel import JobRunner
runner = JobRunner(workers=2, checkpoints=sys.argv[1], progress=lambda _: os.kill(os.getpid(), 9))
timeline_report(fm.load("Spain").formation("spain-2016"), executor=runner)
"""
POWERS = [(number, 2) for number in range(5)]


def fatal_once(mark: Path, number: int) -> int:
    if number == 2 and not mark.exists():
        mark.write_text(str(os.getpid()), "utf-8")
        os.kill(os.getpid(), 9)  # SIGKILL, for which Windows has no name
    return number


def interrupt(progress: str) -> None:
    if progress == "3 of 5":
        raise KeyboardInterrupt


@pytest.fixture(scope="module")
def dask() -> Iterator[Any]:
    """Two processes of two threads, with a hash seed of their own."""
    from distributed import Client

    with Client(
        n_workers=2, threads_per_worker=2, dashboard_address=":0", set_as_default=False
    ) as client:
        yield client


@pytest.fixture
def interrupted(tmp_path: Path) -> Path:
    with pytest.raises(KeyboardInterrupt):
        JobRunner(checkpoints=tmp_path, progress=interrupt).map(pow, POWERS)
    return tmp_path


@pytest.mark.slow
@pytest.mark.parametrize(
    "arguments",
    [
        ["reform", "germany-2025", "--as", "Sweden"],
        ["timeline", "spain-2016"],
        ["timeline", "germany-2025", "--overlay", "mine.yaml"],
        ["check", "--replay", "germany-2025", "hungary-2024"],
        ["check", "--replay", "germany-2025", "--overlay", "mine.yaml"],
    ],
    ids=" ".join,
)
def test_a_command_prints_the_same_on_every_executor(
    arguments, dask, tmp_path, monkeypatch, capsys
) -> None:
    monkeypatch.chdir(tmp_path)  # where the cluster's workers are not
    monkeypatch.setenv("PYTHONHASHSEED", "1")
    Path("mine.yaml").write_text(OVERLAY, "utf-8")
    printed = []
    for options in ([], ["--workers", "2"], ["--scheduler", dask.scheduler.address]):
        assert run([*arguments, "--format", "json", *options]) == 0
        printed.append(capsys.readouterr().out)
    assert printed[0] == printed[1] == printed[2] != ""


@pytest.mark.slow
def test_a_cluster_makes_the_same_site(dask, tmp_path: Path) -> None:
    def written(folder: Path, runner: JobRunner) -> dict[str, bytes]:
        names = ("hungary-2024", "angola", "follow-angola")
        write_pages(
            folder,
            map(pages(RECORD_DATE).get, names),
            url="https://example.org/",
            executor=runner,
        )
        return {path.name: path.read_bytes() for path in folder.iterdir()}

    assert written(tmp_path / "here", JobRunner()) == written(
        tmp_path / "there", JobRunner(scheduler=dask.scheduler.address)
    )


@pytest.mark.slow
def test_any_executor_will_do(dask) -> None:
    with ThreadPoolExecutor(3) as threads, dask.get_executor() as cluster:
        for executor in (threads, cluster):
            assert JobRunner(executor).map(pow, POWERS) == [0, 1, 4, 9, 16]


@pytest.mark.costly
def test_two_workers_print_the_same_as_one(capsys) -> None:
    printed = []
    for options in ([], ["--workers", "2"]):
        assert run(["check", "--replay", "germany-2025", "hungary-2024", *options]) == 0
        printed.append(capsys.readouterr().out)
    assert printed[0] == printed[1] != ""


def test_a_resumed_run_does_only_the_missing_jobs(interrupted: Path) -> None:
    (file,) = interrupted.iterdir()
    file.write_bytes(file.read_bytes()[:-1])  # killed in the middle of the third line
    messages = []
    assert JobRunner(checkpoints=interrupted, progress=messages.append, warn=messages.append).map(
        pow, POWERS
    ) == [
        0,
        1,
        4,
        9,
        16,
    ]
    assert messages == [
        "Going on where it stopped: 2 of 5 jobs are done.",
        "1 of 3",
        "2 of 3",
        "3 of 3",
    ]
    assert not file.exists()


@pytest.mark.slow
def test_a_killed_run_leaves_no_worker_and_goes_on_in_another_process(tmp_path: Path) -> None:
    for seed in "12":  # a worker that lived on would hold the output open
        arguments, settings = (
            [sys.executable, "-c", KILLED, tmp_path],
            {**os.environ, "PYTHONHASHSEED": seed},
        )
        done = subprocess.run(arguments, env=settings, capture_output=True, text=True, timeout=120)  # noqa: S603
    assert done.stderr.startswith("Going on where it stopped: 1 of")


def test_results_of_other_jobs_are_not_taken(interrupted: Path) -> None:
    assert JobRunner(checkpoints=interrupted).map(pow, POWERS[::-1]) == [16, 9, 4, 1, 0]
    assert JobRunner(checkpoints=interrupted).map(max, POWERS) == [2, 2, 2, 3, 4]


@pytest.mark.parametrize("part", CacheKey._fields)
def test_results_of_other_code_or_facts_are_not_taken(
    part: str, interrupted: Path, monkeypatch
) -> None:
    monkeypatch.setattr(parallel, "cache_key", lambda: cache_key()._replace(**{part: "other"}))
    messages = []
    JobRunner(checkpoints=interrupted, progress=messages.append).map(pow, POWERS)
    assert messages[-1] == "5 of 5"


@pytest.mark.parametrize(
    ("file", "mismatch"),
    [
        ("votegames/game.py", "another build"),
        pytest.param("formateur/library/front.yaml", "another library", marks=pytest.mark.slow),
    ],
)
@pytest.mark.costly
def test_a_worker_with_one_other_file_is_named(
    file: str, mismatch: str, tmp_path: Path, monkeypatch
) -> None:
    for folder in (LIBRARY.parent, Path(votegames.__file__).parent):
        copytree(folder, tmp_path / folder.name)
    (tmp_path / file).write_text("", "utf-8")
    monkeypatch.syspath_prepend(tmp_path)
    # As on a cluster: local workers would be handed this process's record.
    monkeypatch.setattr("formateur.parallel.same_record_in_workers", nullcontext)
    with pytest.raises(WorkerError, match=rf"the worker \d+ on \S+ has {mismatch}"):
        JobRunner(workers=2).map(pow, POWERS)


@pytest.mark.slow
def test_a_worker_with_another_version_is_named(dask, monkeypatch) -> None:
    monkeypatch.setattr(parallel, "cache_key", lambda: cache_key()._replace(version="99"))
    with pytest.raises(
        WorkerError, match=rf"the worker \d+ on \S+ has Formateur {fm.__version__}, not 99"
    ):
        JobRunner(scheduler=dask.scheduler.address).map(pow, POWERS)


@pytest.mark.slow
def test_a_worker_without_formateur_is_named(dask) -> None:
    dask.run(exec, "import sys; sys.modules['formateur.parallel'] = None")
    try:
        with pytest.raises(WorkerError, match=r"the worker tcp://\S+ has no Formateur"):
            JobRunner(scheduler=dask.scheduler.address).map(pow, POWERS[:1])
    finally:
        dask.run(exec, "import sys; del sys.modules['formateur.parallel']")


@pytest.mark.slow
def test_ones_own_facts_reach_workers_here_and_are_refused_elsewhere(
    dask, tmp_path: Path, monkeypatch
) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    (tmp_path / "records").mkdir()
    (tmp_path / "records" / "germany.yaml").write_text("overlay: mine\npolity: germany\n", "utf-8")
    assert JobRunner(workers=2).map(pow, POWERS) == [0, 1, 4, 9, 16]
    with pytest.raises(WorkerError, match="which do not travel"):
        JobRunner(scheduler=dask.scheduler.address).map(pow, POWERS)


@pytest.mark.slow
@pytest.mark.parametrize("cluster", [False, True], ids=["machine", "cluster"])
def test_a_dead_worker_is_reported_and_nothing_is_lost_or_doubled(
    cluster: bool, dask, tmp_path: Path
) -> None:
    messages, mark = [], tmp_path / "died"
    addresses = {str(pid): address for address, pid in dask.run(os.getpid).items()}
    runner = (
        JobRunner(scheduler=dask.scheduler.address, warn=messages.append)
        if cluster
        else JobRunner(workers=2, warn=messages.append)
    )
    done = runner.map_unordered(fatal_once, {number: (mark, number) for number in range(6)})
    assert sorted(done) == [(number, number) for number in range(6)]
    worker = f"The worker {addresses[mark.read_text('utf-8')]}" if cluster else "A worker"
    assert [line.partition(" has died")[0] for line in messages] == [worker]


@pytest.mark.slow
def test_a_job_that_kills_every_worker_ends_the_run() -> None:
    with pytest.raises(WorkerError, match="workers have died 3 times in a row"):
        JobRunner(workers=2).map(os._exit, [(1,), (1,)])
    with (
        ProcessPoolExecutor(1, get_context("spawn")) as pool,
        pytest.raises(WorkerError, match="has died"),
    ):
        JobRunner(pool).map(os._exit, [(1,)])


@pytest.mark.slow
def test_a_workers_error_keeps_its_message(dask) -> None:
    with pytest.raises(fm.FormateurError, match=r"^there is no constitution 'atlantis'"):
        JobRunner(scheduler=dask.scheduler.address).map(fm.load_constitution, [("atlantis",)])


@pytest.mark.costly
def test_a_scheduler_that_does_not_answer_is_reported(monkeypatch, capsys) -> None:
    monkeypatch.setattr("formateur.parallel.SCHEDULER_TIMEOUT_SECONDS", 0.2)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        for address in (
            f"tcp://127.0.0.1:{silent.getsockname()[1]}",
            "nowhere",
            "http://127.0.0.1:8787",
        ):
            assert run(["check", "--replay", "germany-2025", "--scheduler", address]) == 2
            assert capsys.readouterr().err.startswith(f"no scheduler answers at {address};")


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ("--workers 0", "0 workers"),
        ("--workers 2 --scheduler a:1", "either"),
        ("--scheduler a:1", "[cluster,frames,mcp,"),
    ],
)
def test_invalid_worker_options_are_refused(
    options: str, message: str, monkeypatch, capsys
) -> None:
    monkeypatch.setitem(sys.modules, "distributed", None)
    assert run(["check", "--replay", "germany-2025", *options.split()]) == 2
    assert message in capsys.readouterr().err


def test_windows_gets_no_more_processes_than_it_allows(monkeypatch) -> None:
    sizes = []

    def pool(workers: int, *_: object) -> ThreadPoolExecutor:
        sizes.append(workers)
        return ThreadPoolExecutor(1)

    monkeypatch.setattr(parallel, "ProcessPoolExecutor", pool)
    monkeypatch.setattr(parallel, "sys", SimpleNamespace(platform="win32"))
    assert JobRunner(workers=64).map(abs, [(-1,)] * 64) == [1] * 64
    assert sizes == [61]


def test_a_checkpoint_that_cannot_be_deleted_loses_no_result(tmp_path: Path, monkeypatch) -> None:
    with monkeypatch.context() as patch:
        patch.setattr(Path, "unlink", Mock(side_effect=PermissionError))
        assert JobRunner(checkpoints=tmp_path).map(pow, POWERS) == [0, 1, 4, 9, 16]


@pytest.mark.skipif(sys.platform == "win32", reason="it cannot hold a signal back")
def test_a_worker_that_is_interrupted_as_it_starts_ends_quietly(
    capfd: pytest.CaptureFixture[str],
) -> None:
    resource_tracker.ensure_running()  # as every pool does before it starts a worker
    worker = WorkerContext().Process(target=time.sleep, args=(60,))
    worker.start()
    time.sleep(0.1)
    os.kill(worker.pid or 0, signal.SIGINT)
    worker.join()
    assert (worker.exitcode, capfd.readouterr().err) == (-signal.SIGINT, "")
