"""Of a feed's address, only the host is shown or stored. All news is invented."""

import zipfile
from datetime import timedelta
from io import BytesIO
from pathlib import Path
from random import Random
from string import ascii_letters, ascii_uppercase, digits

import pytest

import formateur as fm
from formateur.editing.change_log import Author
from formateur.importers.feed_address import FeedAddress
from formateur.importers.news_feeds import make_report, read_feed
from formateur.storage.inbox import add_reports, newer_reports
from formateur.storage.publication import record_archive
from formateur.web.server.answering.inbox_page import InboxScreen
from formateur.web.server.request_models import InboxQuery, UpdateQuery
from formateur.web.server.updating import update_job
from formateur.web.server.updating.update_page import update_page
from helpers.command_line import run_command
from helpers.past_record import TODAY
from helpers.services import Answer, Service

pytestmark = [pytest.mark.past_record, pytest.mark.usefixtures("parser_in_process")]

KEY, TEXT = "k7Xq92Zr", "Slovak prime minister Robert Fico resigns."
NO_PAGES = Answer('{"query": {"pages": []}}')
ADDRESSES = {
    "user": "http://{key}@{host}/feed.xml",
    "password": "http://desk:{key}@{host}/feed.xml",
    "folder": "http://{host}/a/{key}/feed.xml",
    "file": "http://{host}/feed-{key}.xml",
    "parameter": "http://{host}/feed;s={key}",
    "value": "http://{host}/feed?u={key}",
    "name": "http://{host}/feed?{key}",
    "fragment": "http://{host}/feed#{key}",
}
MISTYPED = (
    "http://127.0.0.1:{key}/feed",
    "htps://{host}/{key}",
    "{host}/feed?u={key}",
    "desk:{key}@{host}",
    "http://desk:{key}/x@{host}/",
    "http://[{host}/{key}",
    "http:///{key}",
    "/feeds/{key}.xml",
    "{key}",
)


def feed(
    link: str, channel: str = "<title>Wire</title>", text: str = TEXT, base: str = ""
) -> Answer:
    item = f"<item><title>{text}</title><link>{link}</link></item>"
    return Answer(f'<rss version="2.0" xml:base="{base}"><channel>{channel}{item}</channel></rss>')


def good_answers(url: str) -> dict[str, list[Answer]]:
    return {
        "relative": [feed("story1")],
        "own link": [feed("story1", f"<link>{url}</link>")],
        "base": [feed("story1", base=url)],
        "query": [feed(f"https://wire.example/story1?id=7&amp;k={KEY}")],
        "path": [feed(f"https://wire.example/{KEY.lower()}/story1")],
        "text": [feed("story1", f"<title>For {url}</title><language>{KEY}</language>", f"{TEXT} {url}")],
        "redirect": [Answer(status=302, headers={"Location": f"/b/{KEY}/feed"}), feed("story1")],
    }  # fmt: skip


def failures(url: str) -> dict[str, list[Answer]]:
    return {
        "refusal": [Answer(f"{url} has expired", 403)],
        "retry": [Answer(f"{url} is busy", 503)],
        "private": [Answer(status=302, headers={"Location": f"http://[{KEY}"})],
        "packed": [Answer("", headers={"Content-Encoding": KEY})],
        "header": [Answer("", headers={f"{KEY} ": ""})],
        "no feed": [Answer(url)],
    }


@pytest.fixture(autouse=True)
def _folders(service: Service, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("FORMATEUR_HOME", str(tmp_path))
    monkeypatch.setenv("FORMATEUR_WIKIPEDIA_API", service.address)
    monkeypatch.setattr("formateur.cli.update_news.today", lambda: TODAY)


def address(pattern: str, service: Service) -> str:
    return pattern.format(key=KEY, host=service.address.removeprefix("http://"))


def update(url: str, service: Service, answers: list[Answer]) -> str:
    service.answers = [NO_PAGES, *answers]
    return "".join(run_command(["update", "Slovakia", "--from", "news", "--feed", url])[1:])


def has_key(home: Path, *outputs: str) -> bool:
    files = [path.read_text("latin-1") for path in home.rglob("*") if path.is_file()]
    return KEY.lower() in "".join([*files, *outputs]).lower()


@pytest.mark.parametrize("pattern", ADDRESSES.values(), ids=list(ADDRESSES))
@pytest.mark.parametrize("answer", good_answers(""))
def test_a_report_arrives_without_the_key(
    pattern: str, answer: str, service: Service, tmp_path: Path
) -> None:
    url = address(pattern, service)
    output = update(url, service, good_answers(url)[answer])
    assert (len(newer_reports(fm.load("Slovakia"))), has_key(tmp_path, output)) == (1, False)
    assert answer != "path" or "cut to the host" in output


@pytest.mark.parametrize("pattern", ADDRESSES.values(), ids=list(ADDRESSES))
@pytest.mark.parametrize("answer", failures(""))
def test_a_feed_that_fails_is_named_by_its_host(
    pattern: str, answer: str, service: Service, tmp_path: Path
) -> None:
    url = address(pattern, service)
    output = update(url, service, failures(url)[answer])
    assert ("\n127.0.0.1: " in output, has_key(tmp_path, output)) == (True, False)


@pytest.mark.parametrize("pattern", MISTYPED)
def test_a_mistyped_address_is_not_shown_either(
    pattern: str, service: Service, tmp_path: Path
) -> None:
    assert not has_key(tmp_path, update(address(pattern, service), service, [Answer(status=404)]))


@pytest.mark.costly
def test_no_page_record_or_archive_has_the_key(
    service: Service, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    urls = [address(ADDRESSES[part], service) for part in ("folder", "value")]
    monkeypatch.setenv("FORMATEUR_FEEDS", " ".join(urls))
    monkeypatch.setattr(update_job, "STEPS", {"News": update_job.STEPS["News"]})
    service.answers = [NO_PAGES, feed("story1"), Answer(urls[1], 403)]
    update_job.UpdateRun(places=["slovakia"], started=Author().now()).execute("", TODAY)
    pages = [
        InboxScreen(InboxQuery(), TODAY, may_write=True).html(),
        fm.brief("Slovakia").render("html"),
    ]
    pages.append(update_page(UpdateQuery(), TODAY, may_write=True, is_running=False))
    assert "127.0.0.1 (feed 2): " in pages[-1]
    (report,) = newer_reports(fm.load("Slovakia"))
    add = ["add", "Slovakia", "Fico resigns", "--date", str(TODAY), "--source", report.url, "--yes"]
    assert run_command(add)[0] == 0
    with zipfile.ZipFile(BytesIO(record_archive(TODAY, with_own=True).to_bytes())) as archive:
        published = "".join(archive.read(name).decode() for name in archive.namelist())
    assert (report.url in published, has_key(tmp_path, published, *pages)) == (True, False)


def test_a_key_that_version_2_1_has_stored_is_removed(service: Service, tmp_path: Path) -> None:
    url = address(ADDRESSES["folder"], service)
    day = TODAY - timedelta(days=1)
    add_reports("slovakia", [make_report(day, TEXT, url.replace("feed.xml", "story1"), "Wire")])
    output = update(url, service, [Answer(status=404)])
    assert (len(newer_reports(fm.load("Slovakia"))), has_key(tmp_path, output)) == (1, False)


@pytest.mark.parametrize(
    ("url", "link", "site", "expected"),
    [
        ("https://a.org/tok/word/feed", "story", "", "https://a.org/story"),
        ("https://a.org:8443/plain/feed", "/n/1", "https://a.org/plain/feed", "https://a.org/n/1"),
        ("https://feeds.a.org/1", "story", "https://a.org/news/", "https://a.org/news/story"),
        ("feed.xml", "story", "https://a.org/news/", "https://a.org/news/story"),
        ("https://a.org/world/rss", "https://a.org/world/1?p=2#c", "", "https://a.org/world/1?p=2#c"),
        ("https://a.org/rss?key=abc", "https://a.org/abcd?k=abc&p=2", "", "https://a.org/abcd?p=2"),
        ("https://a.org/rss?api_key=word", "https://desk:pw@a.org/1?u=word", "", "https://a.org/1"),
        ("https://a.org/turkey/politics/rss?view=a", "/politics/1?view=a", "", "https://a.org/politics/1?view=a"),
    ],
)  # fmt: skip
def test_a_link_loses_only_what_may_be_secret(
    url: str, link: str, site: str, expected: str
) -> None:
    assert FeedAddress(url).public_link(link, site) == expected


PUBLIC_FEEDS = {
    "https://rss.example/services/xml/rss/nyt/MiddleEast.xml": ("/2027/01/08/world/middleeast/iraq.html", "MiddleEast"),
    "https://rss.example/rss/RSSWorldNews.xml": ("/articles/1?mod=RSSWorldNews", "World"),
    "https://rss.example/search?q=SPÖ+OR+NATO2026+OR+G20Summit&hl=en-US": ("/G20Summit/1", "NATO2026 G20Summit"),
    "https://rss.example/search?q=Babi%C5%A1%20McConnell": ("/babiš-mcconnell", "Babiš McConnell"),
    "https://rss.example/thema/koalitionsverhandlungen/rss": ("/koalitionsverhandlungen/1", "Koalitionsverhandlungen"),
    "https://rss.example/Bundestagswahl2025/feed": ("/Bundestagswahl2025/1", "Bundestagswahl2025"),
    "https://rss.example/mecklenburgvorpommern/index~rss2.xml": ("/mecklenburgvorpommern/1", "Schwerin"),
    "https://rss.example/?s=Bundestagswahlkampf&feed=rss2": ("/bundestagswahlkampf", "Bundestagswahlkampf"),
    "https://rss.example/iraq-news-2026-cop28/rss": ("/iraq-news-2026-cop28/1", "Iraq"),
    "https://rss.example/POLITICS/feed": ("/POLITICS/1", "Politics"),
    "https://rss.example/tag/john-key/rss": ("/john-key/1?from=rss", "John Key"),
    "https://rss.example/AlJazeeraEnglish": ("/AlJazeeraEnglish/1", "AlJazeeraEnglish"),
    "https://rss.example/rssfeeds/296589292.cms": ("/articleshow/1296589292.cms", "Iraq"),
    "https://rss.example/feed?token=iraq": ("/Iraq/iraqi-vote", "Iraq and Iraqis"),
}  # fmt: skip


@pytest.mark.parametrize("url", PUBLIC_FEEDS)
def test_the_links_and_headlines_of_a_public_feed_stay_whole(url: str) -> None:
    path, words = PUBLIC_FEEDS[url]
    link, headline = f"https://news.example{path}", f"Talks on {words} fail"
    fetched = read_feed(feed(link, text=headline).body.encode(), TODAY, FeedAddress(url))
    assert ([(item.report.url, item.report.text) for item in fetched.items], fetched.notes) == (
        [(link, headline)],
        [],
    )


@pytest.mark.parametrize(
    "alphabet",
    [
        ascii_letters + digits,
        digits + "abcdef",
        ascii_uppercase + "234567",
        digits,
        ascii_letters + digits + "-_",
    ],
)
@pytest.mark.parametrize("length", [24, 32, 40])
def test_a_random_key_is_removed_wherever_it_stands(alphabet: str, length: int) -> None:
    rng = Random(length)
    for pattern in [*ADDRESSES.values()] * 25:
        key = "".join(rng.choices(alphabet, k=length))
        feed_address = FeedAddress(pattern.format(key=key, host="wire.example"))
        links = (f"https://wire.example/{key}/1", f"https://wire.example/1?k={key}")
        shown = [*map(feed_address.public_link, links), feed_address.redact(f"For {key}.")]
        assert key not in "".join(shown), feed_address.url


@pytest.mark.parametrize(
    "name",
    ["key", "apiKey", "api_key", "access-token", "auth", "sig", "x_secret", "clientSecret", "code"],
)
def test_the_value_of_a_key_like_parameter_is_removed_even_if_it_is_a_word(name: str) -> None:
    feed_address = FeedAddress(f"https://wire.example/feed?q=Iraq&{name}=apple")
    assert feed_address.public_link("/1?q=Iraq&u=apple") == "https://wire.example/1?q=Iraq"


@pytest.mark.parametrize("key", ["qhzvkwpxjd", "xkqbyvzh", "ab3d-9xk2-77qp-z1m4"])
def test_a_short_or_grouped_key_that_no_word_resembles_is_removed(key: str) -> None:
    assert FeedAddress(f"https://wire.example/f/{key}/rss").redact(f"For {key}") == "For …"
