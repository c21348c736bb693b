"""The server's part of ``limits.py``: a greedy reader, a crowd, and a whole desk at work."""

import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from itertools import count
from pathlib import Path
from random import Random
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from time import monotonic, sleep

import psutil
from httpx2 import Client, TransportError
from server_load import as_user, shared

from formateur.record.catalog.library import library_formations, library_polities

AT_ONCE, READERS, SECONDS = 20, 50, 120
EDITORS = [f"editor{number}" for number in range(5)]
IN_THE_NEWS = ("germany", "spain", "sweden", "slovakia", "israel", "france")


def family(process_id: int) -> list[psutil.Process]:
    server = psutil.Process(process_id)
    return [server, *server.children(recursive=True)]


def processor_seconds(process_id: int) -> float:
    return sum(sum(process.cpu_times()[:4]) for process in family(process_id))


def memory_bytes(process_id: int) -> int:
    total = 0
    for process in family(process_id):
        with suppress(psutil.NoSuchProcess):
            total += process.memory_info().rss
    return total


def write_note(client: Client, place: str, text: str) -> int:
    day = date.today()  # noqa: DTZ011 - the server's day
    form = {"page": place, "event": f"Note: {text}", "source": "https://example.org/a", "day": day}
    return client.post("/keep", data=form).status_code


def greedy_reader(address: str) -> None:
    """Time uncached pages alone, and while a colleague has eight costly requests open."""
    with as_user(address, "rita") as rita, as_user(address, "ben") as ben:

        def page_seconds(day: int) -> list[float]:
            answers = [ben.get(f"/{place}-2024-03-0{day}.html") for place in IN_THE_NEWS[:3]]
            return [answer.raise_for_status().elapsed.total_seconds() for answer in answers]

        ben.get("/austria.html")
        sleep(5)  # until the server has started all its workers
        alone = page_seconds(1)
        with ThreadPoolExecutor(8) as pool:
            for day in range(1, 9):
                pool.submit(rita.get, f"/api/v1/polities/iraq/coalitions?date=2026-12-0{day}")
            sleep(0.5)
            beside = page_seconds(2)
    worst = max(after / before for before, after in zip(alone, beside, strict=True))
    print(f"a page beside eight costly requests: at most {worst:.1f} times as long (limit 3)")


def one_page(process_id: int, address: str) -> None:
    seconds: dict[int, list[float]] = {1: [], AT_ONCE: []}
    with as_user(address, EDITORS[0]) as client, ThreadPoolExecutor(AT_ONCE) as pool:
        client.get("/germany.html")
        for turn, number in enumerate([1, AT_ONCE] * 7):
            if write_note(client, "germany", f"turn {turn}") != 303:
                sys.exit("the write that empties the cache has failed")
            before = processor_seconds(process_id)
            for answer in pool.map(client.get, ["/germany.html"] * number):
                answer.raise_for_status()
            seconds[number].append(processor_seconds(process_id) - before)
    one, many = map(median, seconds.values())
    print(f"one request: {one:.2f} s; {AT_ONCE} at once: {many:.2f} s; ratio {many / one:.2f}")


@dataclass
class Desk:
    address: str
    statuses: list[int] = field(default_factory=list)
    waits: list[float] = field(default_factory=list)
    acknowledged: list[tuple[str, str]] = field(default_factory=list)

    def read(self, number: int) -> None:
        """Ask for a page about every other second: a fifth of them from anywhere in the library."""
        random = Random(number)  # noqa: S311 - a seeded draw
        anywhere = (*library_polities(), *library_formations())
        with as_user(self.address, f"reader{number}") as client, suppress(TransportError):
            while True:
                sleep(random.uniform(0, 4))
                pages = anywhere if random.random() < 0.2 else (*IN_THE_NEWS, "index")
                answer = client.get(f"/{random.choice(pages)}.html")
                self.statuses.append(answer.status_code)
                self.waits.append(answer.elapsed.total_seconds())

    def edit(self, name: str) -> None:
        random = Random(name)  # noqa: S311 - a seeded draw
        with as_user(self.address, name) as client, suppress(TransportError):
            for number in count():
                sleep(random.uniform(0, 4))
                place, text = random.choice(IN_THE_NEWS), f"{name} wrote {number} notes"
                self.statuses.append(status := write_note(client, place, text))
                if status == 303:
                    self.acknowledged.append((place, text))


def whole_desk(process_id: int, address: str, home: Path) -> None:
    desk, peak, end = Desk(address), 0, monotonic() + SECONDS
    with ThreadPoolExecutor(READERS + len(EDITORS)) as pool:
        users = [pool.submit(desk.read, number) for number in range(READERS)]
        users += [pool.submit(desk.edit, name) for name in EDITORS]
        while monotonic() < end:
            peak = max(peak, memory_bytes(process_id))
            sleep(0.25)
        dropped = sum(user.done() for user in users)
        for process in family(process_id):
            with suppress(psutil.NoSuchProcess):
                process.kill()
    lost = 0
    for place, text in desk.acknowledged:
        files = home / "records" / f"{place}.yaml", home / "history" / f"{place}.jsonl"
        lost += any(text not in file.read_text("utf-8") for file in files)
    print(f"statuses: {dict(Counter(desk.statuses))}; dropped connections: {dropped}")
    slow = quantiles(desk.waits, n=20)[-1]
    print(f"pages: median {median(desk.waits):.1f} s, 95th percentile {slow:.1f} s")
    print(f"memory of all processes: at most {peak / 1e6:.0f} MB")
    print(f"after the kill: {lost} of {len(desk.acknowledged)} acknowledged writes are lost")


def measure_desk() -> None:
    with TemporaryDirectory() as home, shared(Path(home), *EDITORS) as (server, address):
        greedy_reader(address)
        one_page(server.pid, address)
        whole_desk(server.pid, address, Path(home))
