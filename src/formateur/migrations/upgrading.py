"""Upgrade one YAML file in memory: first from format 1, then its sentences."""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import Path

from formateur.errors import FormateurError, RecordError
from formateur.migrations.format_1 import upgrade_keys
from formateur.migrations.format_1_ids import translate_ids
from formateur.migrations.sentences import convert_formation, convert_overlay, with_placeholders
from formateur.record.catalog.library import is_library_polity, polity_id_of
from formateur.record.model.yaml_document import Document
from formateur.record.polity import Polity
from formateur.storage.file_checks import base_of_overlay, find_own_record
from formateur.storage.formats.versions import has_format_1, is_outdated
from formateur.storage.formats.yaml_reader import read_yaml
from formateur.storage.old_files import is_own_file, own_files, read_own_record
from formateur.storage.overlays.log import without_overlays
from formateur.storage.overlays.merge import merge
from formateur.storage.overlays.overlay import read_overlay
from formateur.storage.polities import base_polity


def upgrade_document(
    document: Document, other_files: Iterable[Path] = (), base: Polity | None = None
) -> Document:
    """Return an outdated document in the current format; see `storage.old_files.upgrade`.

    Examples
    --------
    >>> from formateur.storage.formats.yaml_reader import parse_yaml
    >>> text = '''overlay: mine
    ... case: germany-2025-05-06
    ... chronicle:
    ...   - 2025-11-03: The SPD leaves the cabinet.
    ...     unchecked: true'''
    >>> print(upgrade_document(parse_yaml(text)).text)
    format: 2
    overlay: mine
    polity: germany
    events:
      - date: 2025-11-03
        cabinet: {parties: [spd], do: leave}
        unchecked: true
    """
    if "overlay" not in document.data:
        document = _with_current_keys(document)
        return convert_formation(document) if is_outdated(document) else document
    other_files = [*other_files]
    base = without_overlays(base or _find_base(document, other_files))
    own_record = _own_record_beneath(document, base)
    try:
        return upgrade_overlay(document, base, own_record)
    except RecordError:  # a sentence may follow up an event of a colleague's file
        if others := _other_overlays(document, other_files, base):
            return upgrade_overlay(document, base, own_record, others)
        raise


def upgrade_overlay(
    overlay: Document, base: Polity, beneath: Sequence[Document], beside: Sequence[Document] = ()
) -> Document:
    """Return an ``overlay`` on ``base`` in the current format.

    It builds on the overlays ``beneath`` it, which have that format, and on those ``beside`` it,
    which may still have sentences.
    """
    if not has_format_1(overlay):
        return convert_overlay(overlay, base, [*beneath, *beside])
    overlay = upgrade_keys(overlay)
    record_id = read_overlay(with_placeholders(overlay)).polity
    if base.is_single_file or polity_id_of(record_id) != base.id:
        return convert_overlay(overlay, base, [*beneath, *beside])
    polity = merge(base, beneath) if beneath else base
    overlay = translate_ids(overlay, polity, record_id)
    overlay = convert_overlay(overlay, base, [*beneath, *beside])
    return translate_ids(overlay, polity, record_id)  # now also in the keys beside a sentence


def _with_current_keys(document: Document) -> Document:
    return upgrade_keys(document) if has_format_1(document) else document


def _find_base(overlay: Document, other_files: Sequence[Path]) -> Polity:
    """Return the polity or the user's formation that an ``overlay`` names."""
    readable = with_placeholders(_with_current_keys(overlay))
    polity_id = polity_id_of(read_overlay(readable).polity)
    is_own = find_own_record(readable, other_files) is not None
    if has_format_1(overlay) and is_library_polity(polity_id) and not is_own:
        return base_polity(polity_id)  # it may name a record that is no range of today's library
    return base_of_overlay(readable, other_files)


def _own_record_beneath(overlay: Document, base: Polity) -> list[Document]:
    """Return the user's record of ``base``, if it is readable and is not that ``overlay``."""
    if not (base.is_in_library and own_files(base.id)) or is_own_file(Path(overlay.name), base.id):
        return []
    with suppress(FormateurError):  # loading the record reports that
        record = read_own_record(base.id).document
        read_overlay(record)
        return [record]
    return []


def _other_overlays(overlay: Document, paths: Iterable[Path], base: Polity) -> list[Document]:
    """Return the readable overlays on ``base`` among ``paths``, apart from ``overlay``."""
    others = []
    for path in dict.fromkeys(path.resolve() for path in paths):
        if not path.is_file() or path == Path(overlay.name).resolve() or is_own_file(path, base.id):
            continue
        with suppress(RecordError):
            other = _with_current_keys(read_yaml(path))
            name = read_overlay(with_placeholders(other)).polity
            if base.id in (name, polity_id_of(name)):
                others.append(other)
    return others
