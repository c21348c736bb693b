"""The commands ``serve``, ``page`` and ``mcp``."""

import os
from functools import partial
from pathlib import Path
from typing import Annotated

import typer

from formateur.cli.options import (
    Overlay,
    Place,
    Scheduler,
    Today,
    Workers,
    complete_place,
    is_interactive,
    job_runner,
    load_period,
    print_text,
    save_page,
)
from formateur.cli.signing import Sign, signing
from formateur.questions.arguments import reject_options, split_date, today


def serve(
    place: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[PLACE]",
            help="A country, a formation, a profile or your file. Default: the world map.",
            autocompletion=complete_place,
        ),
    ] = None,
    port: Annotated[
        int | None,
        typer.Option(
            min=0,
            max=65535,
            metavar="NUMBER",
            envvar="FORMATEUR_PORT",
            help="The port to listen on.",
        ),
    ] = None,
    no_browser: Annotated[
        bool, typer.Option("--no-browser", help="Only print the address.")
    ] = False,
    url: Annotated[
        str | None,
        typer.Option(
            metavar="ADDRESS",
            envvar="FORMATEUR_URL",
            help="Your public site, for links that are shared.",
        ),
    ] = None,
    host: Annotated[
        str | None,
        typer.Option(
            metavar="IP", envvar="FORMATEUR_HOST", help="Listen here, so that others can read."
        ),
    ] = None,
    address: Annotated[
        str | None,
        typer.Option(
            metavar="URL", envvar="FORMATEUR_ADDRESS", help="Where your desk reaches this server."
        ),
    ] = None,
    proxy: Annotated[
        list[str] | None,
        typer.Option(
            metavar="IP", envvar="FORMATEUR_PROXY", help="Answer only the proxy at this address."
        ),
    ] = None,
    user_header: Annotated[
        str | None,
        typer.Option(
            metavar="NAME",
            envvar="FORMATEUR_USER_HEADER",
            help="Where the proxy names the user. Default: Remote-User.",
        ),
    ] = None,
    editor: Annotated[
        list[str] | None,
        typer.Option(metavar="NAME", help="A user who may write. Default: FORMATEUR_EDITORS."),
    ] = None,
) -> None:
    """All pages in your browser, with scenarios and your own events."""
    from formateur.web.server.guards.access import SECRET_VARIABLE, Access
    from formateur.web.server.running.start import serve as run_server

    access = Access(
        host=host,
        address=address,
        proxies=_split_at_commas(proxy),
        secret=os.environ.get(SECRET_VARIABLE, ""),
        user_header=user_header,
        # Typer would split the variable at spaces, and so make "rita" an editor for "rita meyer".
        editors=_split_at_commas(editor or [os.environ.get("FORMATEUR_EDITORS", "")]),
    )

    def announce(address: str) -> None:
        if access.is_shared:
            editors = ", ".join(access.editors) or "none, so it is read-only"
            print_text(f"{address}\nThis server is shared. Editors: {editors}.")
            return
        print_text(
            f"{address}\nThe token in this address lets its holder read and write: do not share it."
            "\nLeave this window open; Ctrl+C ends it."
        )

    text = " ".join(place or ())
    words, day = split_date([text] if Path(text).is_file() else text.split())
    run_server(
        " ".join(words), day, announce, access, port=port, url=url, opens_browser=not no_browser
    )


def _split_at_commas(values: list[str] | None) -> tuple[str, ...]:
    return tuple(part.strip() for part in ",".join(values or ()).split(",") if part.strip())


def page(
    place: Place = None,
    date: Today = None,
    output: Annotated[
        Path | None,
        typer.Option(
            "--output",
            "-o",
            metavar="PATH",
            help="An .html file, or .svg for the picture alone. With --all: a folder.",
        ),
    ] = None,
    overlay: Overlay = None,
    for_print: Annotated[
        bool, typer.Option("--print", help="With -o FILE.svg: in greyscale, at a journal's width.")
    ] = False,
    whole_site: Annotated[
        bool, typer.Option("--all", help="The whole library as a site: plain files for any host.")
    ] = False,
    url: Annotated[
        str | None,
        typer.Option(metavar="ADDRESS", help="With --all: its address, for feeds and previews."),
    ] = None,
    with_own: Annotated[
        bool, typer.Option("--with-own", help="With --all: put your events into its archive.")
    ] = False,
    sign: Sign = None,
    workers: Workers = None,
    scheduler: Scheduler = None,
) -> None:
    """One page as a file to forward, or --all as a static site."""
    if whole_site:
        unused = {"a place": place, "--date": date, "--overlay": overlay, "--print": for_print}
        reject_options(unused, "does not go with --all, which writes every page into -o FOLDER")
        _write_site(output or Path("site"), url, workers, scheduler, sign, with_own=with_own)
    else:
        reject_options({"--with-own": with_own, "--sign": sign}, "goes with --all")
        reject_options(
            {"--url": url, "--workers": workers, "--scheduler": scheduler}, "goes with --all"
        )
        _write_page(place, date, output, overlay, for_print=for_print)


def _write_page(
    place: list[str] | None,
    date: str | None,
    output: Path | None,
    overlay: list[Path] | None,
    *,
    for_print: bool,
) -> None:
    from formateur.errors import FormateurError
    from formateur.storage.formats.atomic_write import save
    from formateur.web.figures.pictures import picture
    from formateur.web.views.polity_page import PolityPage
    from formateur.web.views.profile_page import find_profile_page

    if profile := find_profile_page(" ".join(place or ()), date, overlay):
        name, html, draw = profile.name, profile.html, profile.picture
    else:
        period, day = load_period(place, date, overlay)
        situation = period.on(day or today())
        content = PolityPage(situation)
        name, html = f"{content.place}-{situation.day}", content.html
        draw = partial(picture, situation)
    if output and output.suffix == ".svg":
        save(output, draw(for_print=for_print))
        print_text(output.resolve().as_uri())
        return
    if for_print:
        raise FormateurError("--print goes with a picture; add -o seats.svg")
    if output and output.suffix not in ("", ".html", ".htm"):
        raise FormateurError(f"{output}: a page is written as .html, and the picture alone as .svg")
    save_page(output or Path(f"{name}.html"), html())


def _write_site(
    folder: Path,
    url: str | None,
    workers: int | None,
    scheduler: str | None,
    key_file: Path | None,
    *,
    with_own: bool,
) -> None:
    from formateur.parallel import cpu_count
    from formateur.storage.archive import ARCHIVE_NAME
    from formateur.web.site.build import write_site

    if workers is None and not scheduler:
        workers = cpu_count()
    with (
        signing(folder / ARCHIVE_NAME, key_file),
        job_runner("writing", workers, scheduler) as runner,
    ):
        site = write_site(folder, today(), url=url, executor=runner, with_own=with_own)
    print_text(
        f"{(folder / 'index.html').resolve().as_uri()}\n"
        f"{site.new} groups of pages are new, {site.kept} are as they were."
    )


def mcp(
    url: Annotated[
        str | None,
        typer.Option(
            metavar="ADDRESS", help="The site that answers link to. Default: 'formateur serve'."
        ),
    ] = None,
    allow_write: Annotated[
        bool, typer.Option("--allow-write", help="Let it save events that it has previewed.")
    ] = False,
) -> None:
    """A server for AI assistants (Model Context Protocol)."""
    import sys

    from formateur.extras import requires_extra

    with requires_extra("mcp"):
        from formateur.mcp import build_server

    if is_interactive():
        keys = "Ctrl+Z and Enter" if sys.platform == "win32" else "Ctrl+D"
        typer.echo(
            f"This command is for your assistant to start, and now waits for it. {keys} ends it.",
            err=True,
        )
    build_server(url, allow_write=allow_write).run()
