"""Compare the processor time of work without a cache against an older commit (Linux or macOS).

    python benchmarks/speed/cache_speed.py OLD

The aims are against 29b7125 (version 1.1). Each run has a fresh copy of the code, and both
versions run at once on one core.
"""

import compileall
import gc
import os
import shutil
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path
from statistics import median
from tempfile import TemporaryDirectory

from checkouts import Checkout, Task, checkouts_of, make_parser, run_script, use_one_core

POLITIES = ("Iraq", "Germany", "Israel", "Spain")
RUNS = 3


def fill_cache() -> float:
    """Do what building a wheel does; return the seconds of this process and its workers."""
    from formateur.releases.prefill import fill_all

    fill_all()
    return sum(os.times()[:4])


def load_polities() -> float:
    """Read each polity up to its last day; return the seconds, with the start and the imports."""
    gc.set_threshold(500_000)  # as the command line does
    import formateur as fm

    for name in POLITIES:
        polity = fm.load(name)
        polity.on(polity.ends)
    return sum(os.times()[:4])


def without_cache(checkout: Checkout, folder: Path) -> Checkout:
    for name in ("src", "packages/votegames/src"):
        derived = shutil.ignore_patterns("cached", "__pycache__")
        shutil.copytree(checkout.folder / name, folder / name, ignore=derived)
    compileall.compile_dir(folder, quiet=1)
    return replace(checkout, folder=folder)


def measure(task: Task, old: Checkout, new: Checkout) -> list[float]:
    with TemporaryDirectory() as folder, ThreadPoolExecutor(2) as pool:
        copies = without_cache(old, Path(folder, "old")), without_cache(new, Path(folder, "new"))
        return list(pool.map(lambda copy: copy.run_task(task), copies))


def main() -> None:
    checkouts = checkouts_of(make_parser(__doc__).parse_args())
    use_one_core()
    print(f"{'processor seconds':20}{'old':>8}{'new':>8}{'ratio':>8}{'aim':>6}")
    for task, aim in ((load_polities, 0.6), (fill_cache, 0.5)):
        runs = [measure(task, *checkouts) for _ in range(RUNS)]
        old, new = map(median, zip(*runs, strict=True))
        verdict = "met" if new / old <= aim else "MISSED"
        print(f"{task.__name__:20}{old:8.2f}{new:8.2f}{new / old:8.2f}{aim:6.1f}  {verdict}")


if __name__ == "__main__":
    run_script(main, fill_cache, load_polities)
