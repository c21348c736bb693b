"""Compare the processor time of sorting news, and of a brief beside stored reports, with a brief's.

    python benchmarks/speed/news_speed.py

A month is 500 invented items, of which every fifteenth is political, as in Wikipedia's Current
events. It is read from a feed and sorted by the whole command, in a fresh process. Each ratio is
the median of the pairs. It needs Linux or macOS.
"""

import json
import os
import statistics
import tempfile
from datetime import date, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from threading import Thread
from urllib.parse import parse_qs, urlsplit

from checkouts import use_one_core
from own_events import seconds

from formateur.record.catalog.countries import known_names
from formateur.storage.inbox import NewsReport, add_reports
from formateur.storage.polities import library_polity

ITEMS, REPORTS, PAIRS = 500, 1000, 21
POLITICAL = "The prime minister of {} resigns after losing a vote of confidence in parliament."
OTHER = (
    "At least {1} people are injured when a bus leaves a mountain road near the capital of {0}, "
    "according to the regional authorities, who open an investigation into its cause."
)
PAGE = "{{Current events|content=\n*A ferry runs aground. [https://example.org/ferry (AP)]\n}}"


class CurrentEvents(BaseHTTPRequestHandler):
    """Gives every day a page with one item."""

    def do_GET(self) -> None:
        titles = parse_qs(urlsplit(self.path).query)["titles"][0].split("|")
        revisions = [{"slots": {"main": {"content": PAGE}}}]
        pages = [{"title": title, "revisions": revisions} for title in titles]
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({"query": {"pages": pages}}).encode())

    def log_message(self, *_: object) -> None:
        pass


def month_of_news() -> str:
    places, items = list(known_names()), []
    for index in range(ITEMS):
        text = (OTHER if index % 15 else POLITICAL).format(places[index % len(places)], index)
        items.append(f"<item><title>{text}</title><link>https://example.org/{index}</link></item>")
    return f'<rss version="2.0"><channel><title>News</title>{"".join(items)}</channel></rss>'


def store_reports(home: str, first_day: date) -> None:
    reports = []
    for index in range(REPORTS):
        day, text = first_day + timedelta(days=index % 20), OTHER.format("Germany", index)
        url = f"https://example.org/{index}"
        reports.append(NewsReport(id=str(index), day=day, text=text, url=url, publisher="News"))
    os.environ["FORMATEUR_HOME"] = home
    add_reports("germany", reports)


def main() -> None:
    use_one_core()
    service = HTTPServer(("127.0.0.1", 0), CurrentEvents)
    Thread(target=service.serve_forever, daemon=True).start()
    with tempfile.TemporaryDirectory() as empty, tempfile.TemporaryDirectory() as full:
        feed = Path(empty, "month.rss")
        feed.write_text(month_of_news(), encoding="utf-8")
        store_reports(full, library_polity("germany").ends + timedelta(days=1))
        options = f"--feed={feed}", f"--service=http://127.0.0.1:{service.server_port}"
        sorting, reading = [], []
        for _ in range(PAIRS):
            with tempfile.TemporaryDirectory() as home:
                update = seconds(home, "update", "--from=news", *options)
            brief = seconds(empty, "brief", "Germany")
            sorting.append(update / brief)
            reading.append(seconds(full, "brief", "Germany") / brief)
    print(f"sorting {ITEMS} items, in briefs (aim 5): {statistics.median(sorting):.2f}")
    print(f"a brief beside {REPORTS} reports (aim 1.05): {statistics.median(reading):.2f}")


if __name__ == "__main__":
    main()
