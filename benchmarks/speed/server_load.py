"""Time `formateur serve`: the first request for a page, and fifty readers at once."""

import os
import signal
import socket
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from secrets import token_hex
from statistics import median, quantiles
from tempfile import TemporaryDirectory
from time import perf_counter
from urllib.parse import urlsplit

from httpx2 import Client

PROXY_SECRET = token_hex(16)
READERS, ROUNDS = 50, 10
PAGES = ("index", "germany", "sweden", "denmark-1975-06-01", "law-iraq-2005", "iraq-2021")


@contextmanager
def started(home: Path, *arguments: str, **variables: str) -> Iterator[subprocess.Popen]:
    """Start the command in a folder of its own, yield its process, and end it as a user does."""
    command = [sys.executable, "-m", "formateur", "serve", "--no-browser", *arguments]
    settings = {**os.environ, "FORMATEUR_HOME": str(home), "FORMATEUR_PORT": "0", **variables}
    with subprocess.Popen(command, env=settings, stdout=subprocess.PIPE, text=True) as server:
        try:
            yield server
        finally:
            # Windows cannot send Ctrl+C to a single process.
            server.send_signal(signal.SIGTERM if sys.platform == "win32" else signal.SIGINT)


@contextmanager
def running(home: Path, *arguments: str) -> Iterator[str]:
    """Like `started`, but yield its address."""
    with started(home, *arguments) as server:
        yield server.stdout.readline().strip()


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


@contextmanager
def shared(home: Path, *editors: str) -> Iterator[tuple[subprocess.Popen, str]]:
    """Start a desk's server, whose proxy the caller plays; yield its process and its address."""
    port = free_port()
    options = f"--port={port}", f"--address=http://127.0.0.1:{port}", "--proxy=127.0.0.1"
    variables = {"FORMATEUR_EDITORS": ",".join(editors), "FORMATEUR_PROXY_SECRET": PROXY_SECRET}
    with started(home, *options, **variables) as server:
        yield server, server.stdout.readline().strip("/\n")


def as_user(address: str, name: str) -> Client:
    """Return a client that sends what the proxy would for a user."""
    headers = {"Remote-User": name, "Formateur-Proxy-Secret": PROXY_SECRET, "Origin": address}
    headers["Connection"] = "close"
    return Client(base_url=address, headers=headers, timeout=120, trust_env=False)


def get(address: str, path: str) -> bytes:
    with closing(HTTPConnection(urlsplit(address).netloc)) as connection:
        connection.request("GET", path)
        answer = connection.getresponse()
        if answer.status != 200:
            sys.exit(f"{path}: {answer.status}")
        return answer.read()


def wait(address: str, page: str) -> float:
    start = perf_counter()
    get(address, f"/{page}.html")
    return perf_counter() - start


def main() -> None:
    with TemporaryDirectory() as home, running(Path(home)) as address:
        for page in PAGES:
            print(f"{page}, the first time: {wait(address, page):.1f} s")
        with ThreadPoolExecutor(READERS) as readers:
            waits = [
                *readers.map(lambda page: 1000 * wait(address, page), PAGES * READERS * ROUNDS)
            ]
        print(
            f"{READERS} readers: median {median(waits):.0f} ms, "
            f"95th percentile {quantiles(waits, n=20)[-1]:.0f} ms"
        )


if __name__ == "__main__":
    main()
