"""Compare the processor time of writing pages with that of an older checkout.

    git worktree add ../old 970b265
    python benchmarks/speed/page_speed.py ../old

Both checkouts are measured at once on one core, each in a fresh process, after a run of the
same pages that fills their caches. The site has no address, so there are no previews.

the sample
    All pages of 20 random polities that both libraries have: every entry of the checkout's table
    of pages that is made from their facts. These are a polity's own page, its formations and past
    governments, its feeds and its constitutions. Its share of the redirects is added.
Iraq 2021
    That formation with all its days.

Reading the files is included. Starting Python and making the table of pages are apart.
"""

import gc
import random
import time
from concurrent.futures import ThreadPoolExecutor
from datetime import date
from importlib import import_module
from importlib.util import find_spec
from typing import Any

from checkouts import HEADER, Checkout, checkouts_of, make_parser, run_script, show, use_one_core

TODAY = date(2026, 12, 26)
FORMATION = "iraq-2021"
SEED = 39

# Up to main, these run in a child process, which imports formateur from one of the checkouts.


def table_of_pages() -> dict[str, Any]:
    package = "formateur.web.site" if find_spec("formateur.web.site") else "formateur.web"  # in 1.0
    return import_module(f"{package}.pages").pages(TODAY)


def list_polities() -> list[str]:
    """Return the names of the polities' own pages, which are those that have a feed."""
    table = table_of_pages()
    return [name for name in table if f"follow-{name}" in table]


def list_pages(polities: list[str]) -> list[str]:
    """Return the names of all pages that are made from the facts of some polities."""
    table = table_of_pages()
    return [name for name, page in table.items() if page.scope in polities]


def time_pages(names: list[str]) -> dict[str, Any]:
    """Return the processor seconds of the set-up and of each page, and the bytes of each file."""
    gc.set_threshold(500_000)  # as the command line of either version does
    table = table_of_pages()
    set_up, seconds, sizes = time.process_time(), {}, []
    for name in names:
        start = time.process_time()
        sizes += [len(content) for _, content in table[name].files()]
        seconds[name] = time.process_time() - start
    return {"set_up": set_up, "seconds": seconds, "sizes": sizes}


def time_redirects(polities: list[str]) -> float:
    """Return some polities' share of the processor seconds of all redirects, by their number."""
    from formateur.web.redirects import Redirects, redirects

    table_of_pages()
    start = time.process_time()
    total = len(list(Redirects().files()))
    seconds = time.process_time() - start
    own = sum(target.partition(".html")[0] in polities for target in redirects().values())
    return seconds * own / total


def show_pages(title: str, results: list[dict[str, Any]], redirects: list[float]) -> None:
    totals = (sum(result["seconds"].values()) for result in results)
    show(title, *map(sum, zip(totals, redirects, strict=True)))
    show("  set-up, not included above", *(result["set_up"] for result in results))
    for label, result in zip(("old", "new"), results, strict=True):
        seconds, sizes = result["seconds"], result["sizes"]
        slowest = sorted(seconds, key=seconds.get, reverse=True)[:3]
        print(
            f"  {label}: {len(sizes)} files, {sum(sizes) / 1e6:.1f} MB; slowest:",
            "; ".join(f"{name} {seconds[name]:.2f}" for name in slowest),
            flush=True,
        )


def time_side_by_side(samples: dict[Checkout, list[str]]) -> list[dict[str, Any]]:
    """Time the checkouts' pages at once, so that whatever slows the machine slows both."""
    with ThreadPoolExecutor() as pool:
        return [*pool.map(lambda side: side.run_task(time_pages, samples[side]), samples)]


def main() -> None:
    parser = make_parser(__doc__)
    parser.add_argument("--polities", type=int, default=20, help="size of the sample (20)")
    parser.add_argument("--skip-iraq", action="store_true", help=f"leave out {FORMATION}")
    arguments = parser.parse_args()
    checkouts = checkouts_of(arguments)
    shared = set.intersection(*(set(checkout.run_task(list_polities)) for checkout in checkouts))
    if not 1 <= arguments.polities <= len(shared):
        parser.error(f"--polities must be from 1 to {len(shared)}")
    generator = random.Random(SEED)  # noqa: S311 - a sample that others can draw again
    polities = generator.sample(sorted(shared), arguments.polities)
    print("the sample:", ", ".join(sorted(polities)), flush=True)
    samples = {checkout: checkout.run_task(list_pages, polities) for checkout in checkouts}
    formations = [] if arguments.skip_iraq else [FORMATION]
    for checkout, names in samples.items():
        checkout.run_task(time_pages, sorted({*names, *formations}))
        checkout.run_task(time_redirects, polities)

    print(HEADER)
    use_one_core()
    results = time_side_by_side(samples)
    redirects = [checkout.run_task(time_redirects, polities) for checkout in checkouts]
    show_pages(f"all pages of {len(polities)} polities", results, redirects)
    if formations:
        results = time_side_by_side(dict.fromkeys(checkouts, formations))
        show_pages(f"{FORMATION} with all its days", results, [0, 0])


if __name__ == "__main__":
    run_script(main, list_polities, list_pages, time_pages, time_redirects)
