"""Whatever is sent with a form gets a preview or a message, and never an error of the server."""

from collections.abc import Iterator
from random import Random

import httpx
import pytest
from fuzzing import NUMBERS, SCRAPS, seeds
from server_load import running

import formateur as fm
from formateur.editing.field_types import event_models
from formateur.web.server.controls import FormField, all_controls
from formateur.web.server.event_forms import FORMS, open_form
from formateur.web.server.full_forms import FULL

pytestmark = pytest.mark.slow

PLACES = ("estonia", "sweden", "iraq", "italy", "kenya", "northern-ireland")
DAY = "2026-12-20"


@pytest.fixture(scope="module")
def client(tmp_path_factory: pytest.TempPathFactory) -> Iterator[httpx.Client]:
    with (
        running(tmp_path_factory.mktemp("home")) as site,
        httpx.Client(base_url=site, timeout=120, trust_env=False) as client,
    ):
        yield client


def fill(control: FormField, rng: Random) -> list[str]:
    """Return mostly what the control offers, so that the checks behind the form are reached."""
    if rng.random() < 0.15:
        return [rng.choice(NUMBERS + SCRAPS).encode(errors="replace").decode()]
    if control.widget == "checkboxes":
        return [choice for choice in control.choices if rng.random() < 0.4]
    if control.name == "e-results":
        return [str(rng.randrange(60)) for _ in range(3)]
    usual = {"flag": ["true"], "date": ["2026-12-28"], "number": ["1", "40"]}.get(
        control.widget, ["Ann Sample"]
    )
    return [rng.choice([*control.values, *(control.choices or usual)])]


@pytest.mark.parametrize("kind", [*FORMS, *(FULL + kind for kind in event_models())])
def test_a_form(kind: str, client: httpx.Client) -> None:
    for seed in seeds(18):
        rng, place = Random(f"{kind}{seed}"), PLACES[seed % len(PLACES)]
        form = open_form(kind, fm.load(place).on(DAY), {})
        query = {}
        for control in all_controls(form.fields()):
            is_used = control.is_required or kind in FORMS or rng.random() < 0.25
            if is_used and not control.children:
                query[control.name] = fill(control, rng)
        if "e-results" in query:
            query["e-list"] = [*list(form.parties)[:2], "Dawn"]
        query |= {"form": kind, "day": DAY, "source": "https://example.org/a"}
        if seed % 3 == 0:
            query["assume"] = "now"
        reply = client.get(f"{place}.html", params=query)
        assert reply.status_code < 500, (place, query)
