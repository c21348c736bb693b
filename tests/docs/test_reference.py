"""The reference is complete, and the version is the same everywhere."""

import re
from pathlib import Path

from generated import fill

import formateur as fm
from formateur.extras import EXTRAS
from formateur.record.model.commitments import KINDS as COMMITMENTS
from formateur.record.model.event import KINDS as EVENTS
from formateur.syntax.grammar import SENTENCE_PATTERNS

ROOT = Path(__file__).parents[2]


def text_of(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def test_every_kind_of_event_and_commitment_has_its_key_explained() -> None:
    page = fill("<!-- generated: keys formation -->")
    assert [key for key in (*EVENTS, *COMMITMENTS) if f"\n| `{key}` | " not in page] == []


def test_every_kind_of_commitment_has_its_meaning_explained() -> None:
    page = text_of("docs/explanation/answers.md")
    assert [key for key in COMMITMENTS if f"\n| `{key}` " not in page] == []


def test_every_sentence_pattern_is_listed() -> None:
    page = fill("<!-- generated: sentences -->").replace("\\", "")
    examples = [pattern.example for pattern in SENTENCE_PATTERNS]
    assert [example for example in examples if f"| {example} |" not in page] == []


def test_every_public_name_is_listed() -> None:
    listed = re.findall(r"`(\w+)`", text_of("docs/reference/api.md").partition("```")[0])
    assert set(listed) == set(fm.__all__) - {"__version__"}


def test_every_extra_is_listed() -> None:
    listed = re.findall(r"^\| `(\w+)` \|", text_of("docs/how-to/install.md"), re.MULTILINE)
    assert set(listed) == {*EXTRAS, "all"}


def test_the_version_is_the_same_everywhere() -> None:
    assert f"\n## {fm.__version__} " in text_of("CHANGELOG.md")
    assert f"\nversion: {fm.__version__}\n" in text_of("CITATION.cff")
    release = fm.__version__.partition(".dev")[0]  # R allows only numbers
    assert f"\nVersion: {release}\n" in text_of("r/DESCRIPTION")
