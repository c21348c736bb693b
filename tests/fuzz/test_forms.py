"""Whatever is sent with a form gets a preview or a message, and never an error of the server."""

from collections.abc import Callable
from random import Random

import httpx2
import pytest
from bs4 import Tag
from careless_editor import DAY, Editor
from fuzzing import NUMBERS, SCRAPS, seeds

import formateur as fm
from formateur.editing.field_types import event_models
from formateur.storage.files import load_formation
from formateur.web.server.forms.controls import FormField, all_controls
from formateur.web.server.forms.event_forms import FORMS, open_form
from formateur.web.server.forms.full_forms import FULL

pytestmark = pytest.mark.slow

PLACES = ("estonia", "sweden", "iraq", "italy", "kenya", "northern-ireland")
KINDS = [*FORMS, *(FULL + kind for kind in event_models())]
NewEditor = Callable[[str, Random], Editor]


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


@pytest.mark.parametrize("kind", KINDS)
def test_a_form(kind: str, client: httpx2.Client) -> None:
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


@pytest.mark.parametrize("kind", KINDS)
def test_a_form_is_saved_corrected_and_undone(kind: str, new_editor: NewEditor) -> None:
    for seed in seeds(6):
        rng = Random(f"{kind}{seed}")
        editor = new_editor(rng.choice(PLACES), rng)
        blank = editor.open(f"{editor.place}.html", {"form": [kind]})
        for _ in range(3):
            changed, wrong = rng.choice([0.1, 0.3, 0.6]), rng.choice([0, 0, 0.05])
            if editor.keep(editor.send(blank, changed, wrong, day=[DAY])):
                correct(editor, editor.open(f"{editor.place}.html"))
                break


def correct(editor: Editor, page: Tag) -> None:
    """Correct one of the events of a page, and undo that."""
    links, before = page.select("a[href*='?replaces=']"), editor.events()
    if not links:
        return
    form = editor.open(str(editor.rng.choice(links)["href"]))
    changed, wrong = editor.rng.choice([(0, 0), (0.1, 0), (0.3, 0), (0, 0.1)])
    if editor.keep(editor.send(form, changed, wrong)):
        editor.undo(before)


@pytest.mark.parametrize("seed", seeds(120))
def test_a_correction_of_the_library(seed: int, new_editor: NewEditor) -> None:
    rng = Random(seed)
    name = rng.choice(fm.library_formations() if seed % 2 else fm.library_polities())
    polity = fm.load(name)
    day = rng.choice(polity.formation(name).entries if seed % 2 else polity.history).day
    editor = new_editor(polity.id, rng)
    correct(editor, editor.open(f"{editor.place}-{day}.html", {"form": ["correct"]}))


@pytest.mark.parametrize("seed", seeds(80))
def test_forms_are_assumed_one_on_top_of_another(seed: int, new_editor: NewEditor) -> None:
    rng = Random(seed)
    formation = load_formation(rng.choice(fm.library_formations()))
    situation = formation.on(rng.choice(formation.entries).day)
    editor = new_editor(situation.polity.id, rng)
    address = rng.choice([f"{editor.place}.html", f"{editor.place}-{situation.day}.html"])
    assumed: list[str] = []
    for kind in rng.sample(KINDS, 4):
        page = editor.open(address, {"if": assumed, "form": [kind], "assume": ["form"]})
        for form in page.select("form:has([name=assume][value=now])"):
            values = editor.fill(form, rng.choice([0.1, 0.4]), wrong=0.02)
            reply = editor.request("GET", address, params=values | {"assume": ["now"]})
            if reply.is_redirect:
                editor.page_of(reply)
                assumed = httpx2.URL(reply.headers["location"]).params.get_list("if")
    if assumed:
        editor.open(address, {"if": [*assumed[:-1], editor.nonsense(assumed[-1])]})
        editor.request("GET", address.replace(".html", ".json"), params={"if": assumed})
    assert editor.events() == []
