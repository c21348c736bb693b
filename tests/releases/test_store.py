"""Which release counts, and that nothing leaves a mixture of two."""

import subprocess
import sys
from datetime import timedelta
from pathlib import Path

import pytest

from formateur.errors import FormateurError
from formateur.record.catalog.library import RECORD_DATE, same_record_in_workers
from formateur.record.catalog.release import PACKAGED, Release, choose_release, open_release
from formateur.releases.store import Store, open_store
from formateur.storage.archive import Archive

# Each child is killed one call of the operating system later than the one before.
KILLED_INSTALLATIONS = """
import io, itertools, os, pathlib, shutil, signal, sys
from formateur.releases.store import open_store
from formateur.storage.archive import parse_archive

root = pathlib.Path(sys.argv[1])
archive = parse_archive((root / "new.zip").read_bytes())
for limit in itertools.count():
    folder, calls = shutil.copytree(root / "store", root / f"killed-{limit:04}"), itertools.count()

    def kill(frame, event, function):
        if event != "c_call" or function is os.fspath:
            return
        is_file = isinstance(function.__self__, io.IOBase)
        if (is_file or function.__module__ in ("posix", "io", "_io", "fcntl")) and next(calls) == limit:
            os.kill(os.getpid(), signal.SIGKILL)

    if not os.fork():
        sys.setprofile(kill)
        with open_store(folder) as store:
            store.switch(store.unpack(archive), address="new")
        os._exit(0)
    if not os.WIFSIGNALED(os.wait()[1]):
        break
"""
READER = "from formateur.record.catalog.library import LIBRARY; input('ready\\n'); print((LIBRARY / 'iraq/polity.yaml').read_text())"


def archive(days: int) -> Archive:
    """Return a small record that is some days newer than the packaged one."""
    files = dict.fromkeys(("iraq/polity.yaml", "places.yaml"), str(days).encode())
    return Archive(RECORD_DATE + timedelta(days), files)


def install(folder: Path, days: int) -> Release:
    with open_store(folder) as store:
        store.switch(release := store.unpack(archive(days)))
    return release


@pytest.mark.parametrize(("days", "counts"), [(-1, False), (0, True), (1, True)])
def test_the_newer_record_counts(tmp_path: Path, days: int, counts: bool) -> None:
    release = install(tmp_path, days)
    assert choose_release(tmp_path).folder == (release.folder if counts else PACKAGED)


def test_a_later_program_wins_a_tie(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    install(tmp_path, 0)
    monkeypatch.setattr("formateur.record.catalog.release.__version__", "99")
    assert choose_release(tmp_path).folder == PACKAGED


def test_going_back_holds_until_the_next_update(tmp_path: Path) -> None:
    older = install(tmp_path, -1)
    with open_store(tmp_path) as store:
        store.switch(store.previous(), is_pinned=True)
    assert choose_release(tmp_path) == older
    assert install(tmp_path, 1) == choose_release(tmp_path)
    assert not store.state().is_pinned


@pytest.mark.parametrize(
    "name", ["iraq/polity.yaml", "iraq/2021 (copy).yaml", "record.json", "../state.json"]
)
def test_a_damaged_record_gives_way_with_a_notice(
    tmp_path: Path, name: str, caplog: pytest.LogCaptureFixture
) -> None:
    (install(tmp_path, 1).folder / name).write_bytes(b"7")
    assert open_release(tmp_path).folder == PACKAGED
    assert "damaged" in caplog.text
    assert install(tmp_path, 1) == choose_release(tmp_path)


def test_a_second_installer_is_refused_and_disturbs_nothing(tmp_path: Path) -> None:
    with open_store(tmp_path) as store:
        release = store.unpack(archive(1))
        with pytest.raises(FormateurError, match="another update"):
            install(tmp_path, 2)
        store.switch(release)
    assert choose_release(tmp_path) == release


def test_a_running_process_keeps_its_record(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    first = install(folder := tmp_path / "releases", 1)
    command, pipe = [sys.executable, "-c", READER], subprocess.PIPE
    with subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True) as reader:  # noqa: S603
        reader.stdout.readline()
        for days in (2, 3, 4):
            install(folder, days)
        assert reader.communicate("\n")[0] == "1\n"
    install(folder, 5)
    assert not first.folder.exists()


def test_a_later_worker_has_the_record_of_its_parent(tmp_path: Path) -> None:
    with same_record_in_workers():
        release = install(tmp_path, 1)
        assert open_release(tmp_path).folder == PACKAGED
    assert open_release(tmp_path) == release


@pytest.mark.skipif(sys.platform == "win32", reason="it forks")
@pytest.mark.costly
def test_a_kill_at_any_file_operation_leaves_the_old_record_or_the_new(tmp_path: Path) -> None:
    for days in (1, 2):
        install(tmp_path / "store", days)
    (tmp_path / "new.zip").write_bytes(archive(3).to_bytes())
    subprocess.run([sys.executable, "-c", KILLED_INSTALLATIONS, tmp_path], check=True)  # noqa: S603
    outcomes = []
    for folder in sorted(tmp_path.glob("killed-*")):
        outcomes.append(days := 3 if Store(folder).state().address else 2)
        assert Archive.from_folder(choose_release(folder).folder) == archive(days)
        assert Archive.from_folder(Store(folder).previous().folder) == archive(days - 1)
        assert install(folder, 4) == choose_release(folder)
        assert len([*folder.glob("2*")]) == 2
    assert outcomes == sorted(outcomes)
    assert min(outcomes.count(2), outcomes.count(3)) > 10


@pytest.mark.parametrize("days", [-1, 1])
def test_a_record_that_version_1_installed_gives_way_with_a_notice(
    days: int, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    with open_store(tmp_path) as store:
        store.switch(release := store.unpack(archive(days)))
    manifest = release.folder / "record.json"
    manifest.write_text(manifest.read_text("utf-8").replace('"format": 3', '"format": 2'), "utf-8")
    assert open_release(tmp_path).folder == PACKAGED
    with open_store(tmp_path) as store:
        store.switch(store.in_use(), is_pinned=True)  # as the notice advises
    open_release(tmp_path)
    (notice,) = caplog.messages
    assert "was made for Formateur 1, so the packaged record" in notice
