"""The packaged record's date and licence, for ``make accept``; and a guard for other scripts."""

import json
from pathlib import Path
from textwrap import TextWrapper, fill

from formateur.record.catalog.datasets import datasets
from formateur.record.catalog.library import LIBRARY, POLITY_FILE, read_data
from formateur.record.catalog.release import (
    MANIFEST,
    OVERRIDE,
    PACKAGED,
    RECORD_FORMAT,
    read_release,
)
from formateur.report.document.codebook import AUTHORSHIP, MEANING_OF_CHECKED


def require_packaged() -> None:
    """Stop a script that writes into the checkout, if it would read another record."""
    if LIBRARY != PACKAGED:
        raise SystemExit(f"this works on the checkout's library; set {OVERRIDE}=packaged")


def manifest_text() -> str:
    """Return the manifest, its date moved on to the latest ``as_of`` or poll."""
    days = [str(read_release(PACKAGED).day)]
    for path in (*PACKAGED.glob(f"*/{POLITY_FILE}"), *PACKAGED.glob("*/[0-9]*.yaml")):
        days.append(read_data(path, before="events").get("as_of", ""))
    for path in PACKAGED.glob("polls/*.newest.csv"):
        days += (row.partition(",")[0] for row in path.read_text("utf-8").splitlines()[1:])
    return json.dumps({"format": RECORD_FORMAT, "date": max(days)}) + "\n"


def licence_text() -> str:
    """Return the terms of the data, which also travel with every archive."""
    wrapper = TextWrapper(120, "- ", "  ", break_long_words=False, break_on_hyphens=False)
    listed = "\n".join(wrapper.fill(dataset.describe()) for dataset in datasets())
    template = Path(__file__).with_name("licence_template.txt").read_text("utf-8")
    authorship = fill(f"{AUTHORSHIP} {MEANING_OF_CHECKED}", 120)
    return template.format(authorship=authorship, datasets=listed)


GENERATED = {
    PACKAGED / MANIFEST: manifest_text,
    PACKAGED / "LICENSE.txt": licence_text,
    PACKAGED.parents[2] / "LICENSE-DATA": licence_text,
}
