"""``formateur update``: its options, and which ``update_*`` module serves the source."""

import re
from pathlib import Path
from typing import Annotated, Literal

import typer

from formateur.cli.add_command import Answers, Anyway, NewLists, Replaces, RestOption
from formateur.cli.options import complete_place
from formateur.cli.update_release import Trust, is_release, update_release
from formateur.questions.arguments import parse_date_option, reject_options

SERVICE = re.compile(r"(?i)^(news|wikidata|wikipedia)$|://|wikipedia\.org/")  # and no file


def update(
    places: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="[COUNTRY…]",
            help="The countries to update. Default: all.",
            autocompletion=complete_place,
        ),
    ] = None,
    source: Annotated[
        str,
        typer.Option(
            "--from",
            metavar="SOURCE",
            help=(
                "wikidata (who governs), an election's address in Wikipedia, "
                "polls (each country's source; or dawum, swedishpolls). "
                "A table of a result, of polls or of governments, as .csv or from Excel. "
                "populist (The PopuList's far-right and populist parties, for list), or its file. "
                "news puts newer reports into the inbox, and changes no fact. "
                "A whole record: a site's address, its .zip, or record (the last address); "
                "to go back, previous or packaged."
            ),
        ),
    ] = "wikidata",
    service: Annotated[
        str | None,
        typer.Option("--service", metavar="URL", help="Fetch from this mirror of the source."),
    ] = None,
    feeds: Annotated[
        list[str] | None,
        typer.Option(
            "--feed",
            metavar="URL",
            help="With news: also read this RSS or Atom feed. Default: those in FORMATEUR_FEEDS.",
        ),
    ] = None,
    parties: Annotated[
        list[str] | None,
        typer.Option(
            "--party",
            metavar="NAME=PARTY",
            help="Say which party a name means, or NAME=new; in polls also A+B. It is remembered.",
        ),
    ] = None,
    columns: Annotated[
        list[str] | None,
        typer.Option(
            "--column",
            metavar="NAME=ROLE",
            help=(
                "Say what a column of polls holds: date, pollster, sample, party, share, seats, "
                "others, undecided or ignore. It is remembered. "
                "Of a result: party, seats, 'more seats', ignore, or 'only VALUE'. "
                "Of governments: head, since or another of their columns."
            ),
        ),
    ] = None,
    sheet: Annotated[
        str | None, typer.Option("--sheet", metavar="NAME", help="The workbook's sheet to read.")
    ] = None,
    block: Annotated[
        str | None,
        typer.Option("--block", metavar="NUMBER", help="Which table of a sheet to read, or all."),
    ] = None,
    dates: Annotated[
        Literal["day-first", "month-first"] | None,
        typer.Option("--dates", help="How a table writes dates such as 03/12/2026."),
    ] = None,
    encoding: Annotated[
        str | None,
        typer.Option("--encoding", metavar="NAME", help="That of a table, such as cp1257."),
    ] = None,
    pollster: Annotated[
        str | None,
        typer.Option("--pollster", metavar="NAME", help="Who made the polls that name nobody."),
    ] = None,
    date: Annotated[
        str | None,
        typer.Option("--date", metavar="DATE", help="The day of the result in a table."),
    ] = None,
    address: Annotated[
        str | None,
        typer.Option("--source", metavar="URL", help="Where that table is from."),
    ] = None,
    provisional: Annotated[
        bool, typer.Option("--provisional", help="That result is not final.")
    ] = False,
    rest: RestOption = None,
    replaces: Replaces = None,
    new_lists: NewLists = None,
    key: Annotated[
        str | None,
        typer.Option(
            "--key",
            metavar="KEY",
            help="The public key of an archive's publisher. It is remembered.",
        ),
    ] = None,
    unsigned: Annotated[
        bool, typer.Option("--unsigned", help="Install an archive that has no signature.")
    ] = False,
    with_discarded: Annotated[
        bool,
        typer.Option("--with-discarded", help="Offer again the heads or polls that were declined."),
    ] = False,
    anyway: Anyway = False,
    yes: Annotated[bool, typer.Option("--yes", help="Accept every change without asking.")] = False,
) -> None:
    """Fetch newer facts, see what they change, keep what you accept."""
    from formateur.cli.update_common import Consent, TableAnswers
    from formateur.cli.update_file import update_from_file
    from formateur.cli.update_polls import update_polls
    from formateur.cli.update_populist import is_populist_source, update_populist
    from formateur.cli.update_record import update_record
    from formateur.cli.update_result import ResultOptions
    from formateur.editing.match_list import parse_choices
    from formateur.importers import choose_importer
    from formateur.importers.polls.poll_reader import is_poll_service

    countries = tuple(places or ())
    fact_options = {
        "--party": parties,
        "--column": columns,
        "--pollster": pollster,
        "--with-discarded": with_discarded,
    }
    trust_options = {"--key": key, "--unsigned": unsigned, "--anyway": anyway}
    consent = Consent(anyway=anyway, with_discarded=with_discarded, yes=yes)
    roles, named = parse_choices(columns or (), "--column"), parse_choices(parties or ())
    given = TableAnswers(roles, named, pollster or "", sheet, block, dates, encoding)
    answers = Answers(anyway, yes, replaces, rest, new_lists)
    result = ResultOptions(parse_date_option(date, "--date"), address, provisional, answers)
    is_service = is_poll_service(source) or SERVICE.search(source)
    if not (is_service or is_populist_source(source) or is_release(source)):
        fetching = {"--service": service, "--feed": feeds, "--key": key, "--unsigned": unsigned}
        reject_options(fetching, "does not go with a file; leave one of them out")
        update_from_file(Path(source), countries, given, result, consent)
        return
    result.reject()
    reject_options(
        {"--sheet": sheet, "--block": block, "--encoding": encoding}, "goes with a table"
    )
    if source.lower() == "news":
        from formateur.cli.update_news import update_news

        reject_options({**fact_options, **trust_options}, "does not go with news; leave it out")
        update_news(countries, feeds or (), service, yes=yes)
        return
    reject_options({"--feed": feeds}, "goes with --from news")
    if is_populist_source(source):
        others = {"a country": countries, **fact_options, **trust_options}
        reject_options(others, "does not go with The PopuList; leave it out")
        update_populist(source, service, yes=yes)
        return
    if is_release(source):
        unused = {"a country": countries, "--service": service, **fact_options}
        reject_options(unused, "does not go with a whole record; leave it out")
        update_release(source, Trust(key, unsigned, anyway), yes=yes)
        return
    reject_options({"--key": key, "--unsigned": unsigned}, "goes with the archive of a record")
    if is_poll_service(source):
        update_polls(countries, source, service, given.for_polls(consent), consent)
        return
    reject_options(
        {"--column": columns, "--pollster": pollster, "--dates": dates}, "goes with a table"
    )
    importer = choose_importer(source, service, offers_discarded=with_discarded)
    update_record(countries, importer, named, consent)
