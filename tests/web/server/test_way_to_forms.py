"""From a sentence that is not understood to a form, and from any form to a what-if."""

from collections.abc import Iterator
from urllib.parse import parse_qs, urlsplit

import pytest
from bs4 import BeautifulSoup
from httpx2 import Client
from server_load import as_user, shared

pytestmark = [pytest.mark.past_record, pytest.mark.costly]
TYPED = {
    "event": "The court strikes it down",
    "source": "https://example.org/a",
    "day": "2025-12-01",
}


@pytest.fixture(scope="module")
def address(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    with shared(tmp_path_factory.mktemp("home"), "anna") as (_, address):
        yield address


@pytest.fixture
def editor(address: str) -> Iterator[Client]:
    with as_user(address, "anna") as client:
        yield client


@pytest.fixture
def reader(address: str) -> Iterator[Client]:
    with as_user(address, "rita") as client:
        yield client


def page(client: Client, path: str, **query: object) -> BeautifulSoup:
    reply = client.get(path, params=query or None, follow_redirects=True)
    return BeautifulSoup(reply.text, "html.parser")


def link(soup: BeautifulSoup, text: str) -> str:
    return soup.find("a", string=text)["href"]


def inputs(soup: BeautifulSoup, form: str) -> dict[str, str]:
    """Return what the inputs of a ``form`` send; checkboxes only if they are ticked."""
    sent = {}
    for item in soup.select_one(form).select("input"):
        if item.get("type") != "checkbox" or item.has_attr("checked"):
            sent[item["name"]] = item["value"]
    return sent


def test_a_form_keeps_the_words_the_day_and_the_source_of_a_sentence(editor: Client) -> None:
    refused = page(editor, "germany.html", **TYPED)
    assert refused.select("#event-error")
    opened = page(editor, link(refused, "A ruling"))
    assert not opened.select("#event-error")
    assert TYPED["event"] in opened.select_one("#server-add form").text
    assert inputs(opened, "#server-add form").items() >= TYPED.items()
    other = page(editor, link(opened, "A vote"))
    fuller = page(editor, link(other, "A vote on ministers, or on several candidates"))
    assert inputs(fuller, "#server-add form").items() >= TYPED.items()


def test_a_refused_form_keeps_what_was_typed_and_names_the_field(editor: Client) -> None:
    rows = {"e-votes.0.key": "Ann Sample", "e-votes.0.value": "12", "e-votes.4.key": "Bo Muster"}
    typed = {"form": "event.ballot", "e-blank": "3", **rows, **TYPED}
    refused = page(editor, "germany.html", **typed)
    assert "“Votes for each of several candidates”" in refused.select_one("#event-error").text
    assert inputs(refused, "#server-add form").items() >= typed.items()
    assert not refused.select_one("[name=e-blank]").find_parent(class_="server-fold")


def test_a_note_leads_the_brief_only_if_it_is_said_to_matter(editor: Client) -> None:
    note = {"form": "event.incident", "e-text": "Soldiers surround parliament", **TYPED}
    for news, is_told in (("true", True), ("false", False)):
        preview = page(editor, "germany.html", **note, news=news)
        assert ("Soldiers" in preview.select(".server-answers dd")[-1].text) is is_told
        assert inputs(preview, "#server-add form").get("news", "false") == news


def test_a_reader_assumes_by_form_what_no_sentence_says(reader: Client) -> None:
    sentences = ["The SPD leaves the cabinet", "the AfD is banned and loses its seats"]
    refused = page(reader, "germany.html", **{"if": sentences})
    assert not refused.select("#server-edit")
    opened = page(reader, link(refused, "Seats fall vacant, or are filled"))
    assert sentences[1] in opened.select_one("#server-assume").text
    sent = inputs(opened, "#server-assume form")
    sent |= {"e-moves.0.key": "afd", "e-moves.0.value": "-150", "e-moves.1.key": "vacant"}

    uneven = page(reader, "germany.html", **sent | {"e-moves.1.value": "15"})
    assert "add up to 0" in uneven.select_one("#assume-error").text
    assert inputs(uneven, "#server-assume form")["e-moves.1.value"] == "15"

    reply = reader.get("germany.html", params=sent | {"e-moves.1.value": "150"})
    assert len(parse_qs(urlsplit(reply.headers["location"]).query)["if"]) == 2
    assumed = page(reader, reply.headers["location"]).select("#server-assumptions li span")
    assert [item.text for item in assumed] == [
        "The SPD leaves the cabinet.",
        "150 seats of the AfD fall vacant.",
    ]
