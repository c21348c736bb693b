"""A folder of tables as a Data Package: CSV files, and a codebook for people and programs.

What a data set is called, how its tables hang together and what every column means stands in its
codebook in the library.
"""

import json
from collections.abc import Iterable, Iterator
from datetime import date
from pathlib import Path
from typing import Any

from formateur.errors import FormateurError
from formateur.record.catalog.datasets import OWN_LICENCE, datasets, licence_address
from formateur.record.catalog.library import RECORD_DATE, version_note
from formateur.report.document.codebook import AUTHORSHIP, MEANING_OF_CHECKED, Codebook, columns_of
from formateur.report.document.columns import STORAGE_TYPES
from formateur.storage.formats.atomic_write import save, working_files
from formateur.version import __version__
from formateur.voting.scalars import Source

CODEBOOK, PACKAGE = "codebook.md", "datapackage.json"
FILE_MANAGER_FILES = {".DS_Store", "Thumbs.db", "desktop.ini"}  # left by looking at a folder


def _fields(codebook: Codebook, table: str) -> Iterator[dict[str, str]]:
    """Yield name, type, description and any unit of every column of a table."""
    for name, kind, meaning, unit in columns_of(codebook, table).values():
        field = {"name": name, "type": STORAGE_TYPES[kind].package, "description": meaning}
        if unit:
            field["unit"] = unit
        yield field


def write_package(
    folder: Path, codebook: Codebook, tables: Iterable[tuple[str, str]], about: str = ""
) -> tuple[Path, ...]:
    """Write tables, as pairs of name and CSV text, with their codebook into a folder.

    Return the files written.

    Parameters
    ----------
    folder
        Made if it is not there. The files of an earlier export are replaced; a folder with others
        is refused.

    Notes
    -----
    Everything is worked out before the first file is written, and each file is written whole or not
    at all.
    """
    if folder.exists() and not folder.is_dir():
        raise FormateurError(f"{folder} is a file, not a folder; name a folder")
    own = [CODEBOOK, PACKAGE, *(f"{name}.csv" for name in codebook["tables"])]
    left_behind = [path.name for name in own for path in working_files(folder / name)]
    allowed = {*FILE_MANAGER_FILES, *own, *left_behind}
    others = sorted({path.name for path in folder.iterdir()} - allowed) if folder.is_dir() else []
    if others:
        raise FormateurError(
            f"the folder {folder} has other files in it, such as {others[0]}; name another"
        )
    files = {f"{name}.csv": text for name, text in tables}
    files[CODEBOOK] = render_codebook(codebook, about)
    files[PACKAGE] = json.dumps(_package(codebook), ensure_ascii=False, indent=2) + "\n"
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        save(folder / name, text)
    return tuple(folder / name for name in files)


def render_codebook(codebook: Codebook, about: str = "") -> str:
    """Return a codebook as Markdown: what every column of every table means."""
    blocks = [
        f"# {codebook['title']}",
        f"{description(codebook)}\nTo cite: {citation(codebook)}.",
        about,
    ]
    for name, table in codebook["tables"].items():
        lines = ["| column | type | meaning |", "|---|---|---|"]
        for column in columns_of(codebook, name).values():
            kind = f"{column.type} ({column.unit})" if column.unit else column.type
            lines.append(f"| {column.name} | {kind} | {column.meaning} |")
        blocks += [f"## {name}.csv", f"One row is {table['row']}.", "\n".join(lines)]
    blocks += ["## Licences", declare_licences(codebook)]
    return "\n\n".join(filter(None, blocks)) + "\n"


def _package(codebook: Codebook) -> dict[str, Any]:
    """Return the description that programs read: https://datapackage.org."""
    return {
        "name": codebook["name"],
        "title": codebook["title"],
        "description": description(codebook),
        "version": __version__,
        "record_date": str(RECORD_DATE),
        "created": f"{date.today()}T00:00:00Z",  # noqa: DTZ011 - with a time, by the standard
        "bibliographicCitation": citation(codebook),
        "licenses": [*_licences(codebook)],
        "sources": [*_origins(codebook)],
        "resources": [_resource(codebook, name) for name in codebook["tables"]],
    }


def _licences(codebook: Codebook) -> Iterator[dict[str, str]]:
    """Yield our licence and then the others that apply to the export, each with what it covers."""
    covered = {OWN_LICENCE: ["Formateur's selection, coding and wording"]}
    for dataset in datasets(codebook["export"]):
        if dataset.licence:
            covered.setdefault(dataset.licence, []).append(f"what comes from {dataset.title}")
    for name, parts in covered.items():
        yield {"name": name, "title": "For " + "; ".join(parts), "path": licence_address(name)}


def _origins(codebook: Codebook) -> Iterator[dict[str, str]]:
    yield {"title": "Laws, official results and reports", "path": "sources.csv"}
    for dataset in datasets(codebook["export"]):
        origin = {"title": dataset.title, "description": dataset.describe()}
        yield origin | {"path": dataset.url} if dataset.url else origin


def declare_licences(codebook: Codebook) -> str:
    """Say on which terms an export may be used, and list the data sets that it may draw on."""
    own = (
        "Formateur's selection, coding and wording are under Creative Commons Attribution 4.0 "
        "(CC BY 4.0). The table of sources says which facts come from these data sets:"
    )
    lines = [f"- {dataset.describe()}" for dataset in datasets(codebook["export"])]
    return "\n".join([own, "", *lines])


def source_cells(source: Source) -> dict[str, Any]:
    """Return a source as the cells of its row in an export."""
    via = source.via
    return {
        **source.model_dump(mode="json", include={"title", "publisher", "date"}),
        "url": source.address,
        "description": source.description,
        "via": via.kind if via else None,
        "via_name": via.place if via else None,
        "via_url": via.url if via else None,
        "unreliable": source.unreliable,
        "month_only": source.month_only,
    }


def description(codebook: Codebook) -> str:
    """Say what a data set holds, and who compiled it."""
    return f"{codebook['about']}\n{AUTHORSHIP}\n{MEANING_OF_CHECKED}\n"


def citation(codebook: Codebook) -> str:
    """Say how to cite a data set, with the version and the record's date."""
    return f"{codebook['cite']} {version_note()}"


def _resource(codebook: Codebook, name: str) -> dict[str, Any]:
    """Describe one table for ``datapackage.json``: its columns and keys."""
    table = codebook["tables"][name]
    schema = {"fields": [*_fields(codebook, name)], "missingValues": [""]}
    if "key" in table:
        schema["primaryKey"] = table["key"]
    if "refers" in table:
        schema["foreignKeys"] = [
            {"fields": [*keys], "reference": {"resource": other, "fields": [*keys.values()]}}
            for other, keys in table["refers"].items()
        ]
    return {
        "name": name,
        "path": f"{name}.csv",
        "profile": "tabular-data-resource",  # R reads no other
        "description": f"One row is {table['row']}.",
        "format": "csv",
        "mediatype": "text/csv",
        "encoding": "utf-8",
        "schema": schema,
    }
