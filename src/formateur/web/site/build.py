"""The site of the whole library: plain files for any host, written anew only where they change."""

from collections.abc import Iterable
from concurrent.futures import Executor
from contextlib import closing
from dataclasses import dataclass
from datetime import date
from pathlib import Path

from formateur.parallel import JobRunner
from formateur.record.catalog.library import library_polities
from formateur.storage.polities import forget_polities
from formateur.web.addresses import site_address
from formateur.web.fingerprint import ALL, LIBRARY_ALONE
from formateur.web.redirects import redirect_files
from formateur.web.render import STATIC, minified
from formateur.web.site.day_files import day_pages
from formateur.web.site.manifest import Manifest
from formateur.web.site.page_inputs import SiteInputs
from formateur.web.site.pages import Page, archive_page, pages
from formateur.web.site.profile_files import profile_pages

STATIC_FILES = ""  # the entry in the manifest for styles, scripts and the font


@dataclass(frozen=True, slots=True)
class BuildCounts:
    """How many jobs, each of one page or of several, are new, and how many were kept."""

    new: int
    kept: int


def write_site(
    folder: Path,
    today: date,
    *,
    url: str | None = None,
    executor: Executor | JobRunner | None = None,
    with_own: bool = False,
) -> BuildCounts:
    """Write the site of the library into a folder, and delete the pages that it has no more.

    ``url`` is the address at which it will stand. Its archive may be ``with_own`` events.
    """
    url = site_address(url) if url else None
    selection = static_pages(today, url, with_own=with_own)
    site = write_pages(folder, selection, url=url, executor=executor)
    Manifest(folder).keep_only([STATIC_FILES, *(page.name for page in selection)])
    return site


def static_pages(today: date, url: str | None = None, *, with_own: bool = False) -> list[Page]:
    """Return all jobs of the static site, polity by polity.

    Those on the world come last, so that a build which is broken off announces no missing news.
    """
    table = pages(today, url) | {"record": archive_page(today, with_own=with_own)}
    for polity_id in library_polities():
        table |= {page.name: page for page in day_pages(polity_id)}
        name = f"redirects-{polity_id}"
        table[name] = Page(name, polity_id, redirect_files, polity_id, url)
        forget_polities()
    selection = [*table.values(), *profile_pages()]
    return sorted(selection, key=lambda page: (page.scope in (ALL, LIBRARY_ALONE), page.scope))


def write_pages(
    folder: Path,
    selection: Iterable[Page],
    *,
    url: str | None = None,
    executor: Executor | JobRunner | None = None,
) -> BuildCounts:
    """Render the pages that have changed; workers send their bytes, and need not see the folder."""
    folder.mkdir(parents=True, exist_ok=True)
    manifest, inputs = Manifest(folder), SiteInputs(url)
    outdated, current = [], []
    for page in selection:
        fingerprint = inputs.fingerprint(page)
        if manifest.is_current(page.name, fingerprint):
            current.append(page.name)
        else:
            outdated.append((page, fingerprint, inputs.own_files(page)))
    manifest.invalidate(page.name for page, *_ in outdated)  # before any file is replaced
    jobs = {number: (page, url) for number, (page, *_) in enumerate(outdated)}
    try:
        manifest.write(STATIC_FILES, "", _static_files())
        with closing(JobRunner.wrap(executor).map_unordered(_files, jobs)) as finished:
            for number, files in finished:
                page, fingerprint, own_files = outdated[number]
                # If the user has saved a file meanwhile, the page may rest on either version.
                is_sure = own_files == inputs.own_files(page)
                manifest.write(page.name, fingerprint if is_sure else "", files)
        for name in current:
            manifest.restamp(name)
    finally:  # what is done stays done if the work is broken off
        manifest.flush()
    return BuildCounts(len(outdated), len(current))


def _static_files() -> dict[str, bytes]:
    files = {path.name: path.read_bytes() for path in STATIC.iterdir()}
    for path in (*STATIC.glob("*.css"), *STATIC.glob("*.js")):
        files[path.name] = minified(path.name).encode()
    return files


def _files(page: Page, url: str | None) -> dict[str, bytes]:
    forget_polities()
    return dict(page.files(url))
