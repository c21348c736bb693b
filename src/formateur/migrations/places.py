"""Let an upgraded document report its problems at the lines that the user has written."""

from collections.abc import Callable
from dataclasses import replace

from formateur.record.model.yaml_document import Document
from formateur.voting.scalars import KeyPath


def with_places_of(
    old: Document, new: Document, old_path: Callable[[KeyPath], KeyPath]
) -> Document:
    """Return ``new`` with the lines and columns of ``old``; ``old_path`` says where each was."""
    keys = {path: old.place(old_path(path), key=True) for path in new.key_places}
    values = {path: old.place(old_path(path)) for path in new.value_places}
    return replace(new, key_places=keys, value_places=values, shipped=old.shipped)
