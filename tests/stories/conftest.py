"""The fixture with which a test opens a desk."""

from collections.abc import Iterator
from datetime import timedelta

import pytest
from desk import FIRST, Begin, Desk


@pytest.fixture
def begin() -> Iterator[Begin]:
    """Open a desk, and enter one sentence a day."""
    desks = []

    def enter(place: str, *sentences: str) -> Desk:
        desks.append(desk := Desk(place))
        for days, sentence in enumerate(sentences):
            desk.propose(FIRST + timedelta(days), sentence).write()
        return desk

    yield enter
    for desk in reversed(desks):
        desk.close()
