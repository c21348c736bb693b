"""The first answers on the world after `pip install .`, against `brief Germany` (Linux only).

python benchmarks/speed/first_use.py

It installs this checkout into a new environment. Each run has an empty user folder, and fails if
it has to add to the installed cache. The server is measured together with its workers.
"""

import os
import re
import subprocess
import sys
import time
from datetime import timedelta
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory, mkdtemp
from urllib.request import urlopen

from formateur.record.catalog.library import RECORD_DATE

ROOT = Path(__file__).resolve().parents[2]
RUNS = 5
MONTH_AGO = RECORD_DATE - timedelta(days=31)
AIMS = {"brief Germany": 1, "list": 2, f"timeline --since {MONTH_AGO}": 4, "serve": 4}


def measure(folder: Path, command: str) -> tuple[float, float]:
    """Return a command's processor seconds and peak megabytes; for serve, until its home page."""
    environment = os.environ | {"FORMATEUR_HOME": mkdtemp(dir=folder), "BROWSER": "true"}
    with subprocess.Popen(
        [folder / "bin/formateur", *command.split()],
        env=environment,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    ) as process:
        if command != "serve":
            output = process.stdout.read()
            _, status, usage = os.wait4(process.pid, 0)
            if status:
                sys.exit(output)
            return usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024
        try:
            addresses = (re.search(r"http://[\d.:]+/", line) for line in process.stdout)
            urlopen(next(filter(None, addresses))[0]).read()  # noqa: S310 - our own server
            return usage_with_children(str(process.pid))
        finally:
            process.terminate()


def usage_with_children(pid: str) -> tuple[float, float]:
    folder = Path("/proc", pid)
    ticks = (folder / "stat").read_text().rpartition(")")[2].split()[11:15]
    seconds = sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")
    megabytes = int(re.search(r"VmHWM:\s*(\d+)", (folder / "status").read_text())[1]) / 1024
    for children in folder.glob("task/*/children"):
        for more_seconds, more_megabytes in map(usage_with_children, children.read_text().split()):
            seconds, megabytes = seconds + more_seconds, megabytes + more_megabytes
    return seconds, megabytes


def main() -> None:
    with TemporaryDirectory() as name:
        folder, start = Path(name), time.time()
        subprocess.run([sys.executable, "-m", "venv", folder], check=True)
        pip = [folder / "bin/pip", "install", "-qq", "-c", ROOT / "constraints.txt", ROOT]
        subprocess.run(pip, check=True)
        installed = time.time()
        print(f"installing: {installed - start:.0f} seconds on {os.cpu_count()} cores")
        runs = {command: [] for command in AIMS}
        for command in [*AIMS] * RUNS:
            runs[command].append(measure(folder, command))
        entries = folder.glob("lib/*/site-packages/formateur/cached/*")
        if late := [path.name for path in entries if path.stat().st_mtime > installed]:
            sys.exit(f"the installed cache lacked {len(late)} entries, such as {late[0]}")
    base = median(seconds for seconds, _ in runs["brief Germany"])
    for command, aim in AIMS.items():
        seconds, megabytes = map(median, zip(*runs[command], strict=True))
        print(
            f"{command:30}{seconds:5.2f} s {seconds / base:5.2f} times (aim {aim}) "
            f"{megabytes:5.0f} MB"
        )


if __name__ == "__main__":
    main()
