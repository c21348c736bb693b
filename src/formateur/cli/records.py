"""The commands that keep the record: ``new``, ``add``, ``update`` and ``check``."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, cast

import typer

from formateur.cli.options import (
    Overlay,
    Scheduler,
    TableFormat,
    Workers,
    complete_place,
    complete_sentence_argument,
    confirm,
    confirm_disputed,
    is_interactive,
    job_runner,
    load_period,
    print_data,
    print_report,
    print_text,
    prompt,
    resolve_ambiguity,
)
from formateur.cli.review import print_merge_of, records_to_review, review
from formateur.cli.update_release import Trust, is_release, update_release
from formateur.questions.arguments import (
    formation_ids,
    is_place,
    parse_date_option,
    place_and_day,
    reject_options,
    split_date,
    today,
)

if TYPE_CHECKING:
    from formateur.editing.add import Proposal
    from formateur.editing.corrections import PossibleCorrectionError
    from formateur.editing.elections import Rest, SeatTotalError
    from formateur.editing.match_list import MatchList
    from formateur.editing.typed_events import TypedEvent

NEW_LIST_QUESTION = (
    "Which party does {} succeed, or where does it stand, from 0 (left) to 10 (right)?"
)
Anyway = Annotated[
    bool,
    typer.Option("--anyway", help="Write it although it repeats or contradicts the record."),
]
Replaces = Annotated[
    str | None,
    typer.Option(
        "--replaces",
        metavar="EVENT",
        help="Correct an event, yours or the library's: its day, as 2026-11-29, or its name.",
    ),
]
NewLists = Annotated[
    list[str] | None,
    typer.Option(
        "--new-list",
        metavar="NAME=PARTY",
        help=(
            "Whom an election's new list succeeds (also A+B); or where it stands, from 0 "
            "(left) to 10 (right); or unknown."
        ),
    ),
]


class RestChoice(StrEnum):
    """A `Rest`, as the command line spells it."""

    NOT_CALLED = "not-called"
    VACANT = "vacant"
    NEW_SIZE = "new-size"

    @property
    def rest(self) -> "Rest":
        """The same as an election takes it."""
        return cast("Rest", self.name.lower())


RestOption = Annotated[
    RestChoice | None,
    typer.Option("--rest", help="Why an election's seats are not those of the whole chamber."),
]


@dataclass(frozen=True)
class Answers:
    """What the options say beforehand to the questions that an event may raise."""

    anyway: bool
    yes: bool
    replaces: str | None
    rest: RestChoice | None
    new_lists: list[str] | None
    ends: list[str] = field(default_factory=list)


def new(
    words: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="PLACE [DAY]",
            help=(
                "A place that the library lacks: Catalonia. Other files: constitution PLACE-YEAR, "
                "overlay PLACE, schema KIND."
            ),
            autocompletion=complete_place,
        ),
    ] = None,
    constitution: Annotated[
        str | None,
        typer.Option(
            "--constitution", metavar="FILE", help="Use this constitution for the formation."
        ),
    ] = None,
    election: Annotated[
        str | None,
        typer.Option(
            "--election", metavar="DATE", help="The day on which its parliament was elected."
        ),
    ] = None,
) -> None:
    """Write a template for a place, rules or events of your own."""
    from formateur.editing.template import (
        new_constitution,
        new_formation,
        new_overlay,
        read_json_schema,
    )
    from formateur.errors import FormateurError
    from formateur.formatting import join_list, quote_path

    arguments = " ".join(words or ()).split()
    if arguments[:1] in (["schema"], ["constitution"], ["overlay"]):
        unused = {"--constitution": constitution, "--election": election}
        reject_options(unused, f"goes with a new formation, not with 'new {arguments[0]}'")
    match arguments:
        case [] | ["formation"]:
            raise FormateurError(
                "name a place: formateur new Catalonia; "
                "or begin with rules: formateur new constitution"
            )
        case ["schema", *name]:
            print_data(read_json_schema(" ".join(name) or "formation"))
            return
        case ["constitution"]:
            print_data(new_constitution("arcadia-2000").text)
            return
        case ["constitution", *name]:
            template = new_constitution(" ".join(name))
        case ["overlay", *name]:
            template = new_overlay(load_period(name)[0])
        case ["formation", *name] | [*name]:
            place, day = split_date(name)
            election_day = parse_date_option(election, "--election")
            template = new_formation(
                " ".join(place), today(), day, election=election_day, constitution=constitution
            )
    files = template.write()
    written = f"{join_list(files)} {'are' if template.extra_files else 'is'} written."
    print_text(
        "\n".join(
            [
                written,
                *template.notes,
                f"After each change: formateur check --fix {quote_path(files[0])}",
            ]
        )
    )


def add(
    words: Annotated[
        list[str],
        typer.Argument(
            metavar="PLACE SENTENCE",
            help='A country, a formation or your file; then the event: Slovakia "Fico resigns".',
            autocompletion=complete_sentence_argument,
        ),
    ],
    source: Annotated[
        str,
        typer.Option(
            "--source",
            metavar="URL",
            help="Its source: a web address, or the id of a source on record.",
        ),
    ],
    date: Annotated[
        str | None,
        typer.Option("--date", metavar="DATE", help="The day of the event. Default: today."),
    ] = None,
    title: Annotated[str | None, typer.Option("--title", help="Title of the source.")] = None,
    published: Annotated[
        str | None,
        typer.Option("--published", metavar="DATE", help="Day on which the source appeared."),
    ] = None,
    settings: Annotated[
        list[str] | None,
        typer.Option(
            "--set",
            metavar="KEY=VALUE",
            help=(
                "Set a field: note, confidence or id; for a commitment also says, firmness, "
                "basis or depth."
            ),
        ),
    ] = None,
    overlay: Annotated[
        Path | None,
        typer.Option(
            "--overlay", metavar="FILE", help="Write to this file, not to your own record."
        ),
    ] = None,
    replaces: Replaces = None,
    new_lists: NewLists = None,
    rest: RestOption = None,
    ends: Annotated[
        list[str] | None,
        typer.Option(
            "--ends", metavar="ID", help="Also end a pledge or dispute that it puts in doubt."
        ),
    ] = None,
    anyway: Anyway = False,
    yes: Annotated[bool, typer.Option("--yes", help="Write without asking.")] = False,
) -> None:
    """Add an event to your own file, after seeing what it changes."""
    from formateur.editing.add import propose_event
    from formateur.errors import FormateurError
    from formateur.storage.lookup import find_period
    from formateur.syntax.normalization import extract_date

    *place, text = words
    if not place or " " not in text.strip():
        raise FormateurError(
            'say where, then in quotes what happened: formateur add Slovakia "Fico resigns"'
        )
    default_day = parse_date_option(replaces and replaces[:10], "--replaces") or today()
    place_name, given_day = place_and_day(" ".join(place), date)
    day, sentence = extract_date(text, given_day or default_day)
    if given_day and day != given_day:
        typer.echo(f"warning: it is dated {day}, as the sentence says, not {given_day}", err=True)
    name = find_period(place_name, day)[0]
    fields = _parse_settings(settings or [])
    publication = parse_date_option(published, "--published")
    citation = {
        "url": source,
        "title": title,
        "date": publication.isoformat() if publication else None,
    }
    propose_text = partial(
        propose_event, name, day, source=citation, extra_keys=fields, today=today(), overlay=overlay
    )
    _enter(propose_text, sentence, Answers(anyway, yes, replaces, rest, new_lists, ends or []))


def _enter(propose: "Callable[..., Proposal]", event: "str | TypedEvent", given: Answers) -> None:
    """Ask what is open about an ``event``, show its effect, and write it once that is confirmed."""
    from formateur.editing.change_log import StaleEditError
    from formateur.editing.elections import SeatTotalError
    from formateur.editing.match_list import parse_choices
    from formateur.editing.typed_events import with_rest

    new_lists = parse_choices(given.new_lists or (), "--new-list")
    may_ask = is_interactive() and not given.yes
    propose = partial(_propose_asking, propose, new_lists, may_ask=may_ask, ends=given.ends)
    while True:  # until the file is still as it was previewed
        try:
            proposal = _propose_or_ask(
                propose, event, given.replaces, is_new=given.anyway, may_ask=may_ask
            )
        except SeatTotalError as question:
            rest = given.rest.rest if given.rest else _ask_for_rest(question, may_ask=may_ask)
            event = with_rest(event, question, rest)
            continue
        try:
            _confirm_and_write(proposal, anyway=given.anyway, yes=given.yes)
        except StaleEditError as error:
            typer.echo(f"{error} Here is a new preview.", err=True)
        else:
            return


def _ask_for_rest(question: "SeatTotalError", *, may_ask: bool) -> "Rest":
    """Return the user's answer to a ``question``; if they cannot be asked, say how to give it."""
    from formateur.errors import FormateurError

    if not may_ask:
        raise FormateurError(f"{question} Answer with --rest {', '.join(RestChoice)}")
    typer.echo(str(question), err=True)
    rests = dict(enumerate(question.answers, 1))
    for number, rest in rests.items():
        typer.echo(f"  {number}. {question.answers[rest]}", err=True)
    number = typer.prompt("Which (0: none)", default=0, err=True)
    if number not in rests:
        raise typer.Exit(1)
    return rests[number]


def _propose_or_ask(
    propose: "Callable[..., Proposal]",
    sentence: "str | TypedEvent",
    replaces: str | None,
    *,
    is_new: bool,
    may_ask: bool,
) -> "Proposal":
    """Return the proposal for ``sentence``; if it is like an event, ask if it replaces that."""
    from formateur.editing.corrections import PossibleCorrectionError

    def attempt(**options: object) -> "Proposal":
        if isinstance(sentence, str):
            return resolve_ambiguity([sentence], partial(propose, **options))
        return propose(sentence, **options)

    try:
        return attempt(replaces=replaces, is_new=is_new)
    except PossibleCorrectionError as doubt:
        if not may_ask:
            raise
        replaces = _ask_which_is_corrected(doubt)
    return attempt(replaces=replaces, is_new=True)


def _confirm_and_write(proposal: "Proposal", *, anyway: bool, yes: bool) -> None:
    """Show ``proposal``, and write it once that is confirmed; otherwise exit with 1."""
    _show_proposal(proposal)
    draft = proposal.draft
    if proposal.objections and not anyway:
        is_confirmed = confirm_disputed(draft.name)
    else:
        is_confirmed = confirm(f"Write {draft.path}?", yes=yes)
    if not is_confirmed:
        raise typer.Exit(1)
    proposal.write()
    typer.echo(f"{draft.path} written", err=True)


def _parse_settings(settings: list[str]) -> dict[str, str]:
    """Return the fields that ``settings`` of the form KEY=VALUE give, or raise `FormateurError`."""
    from formateur.errors import FormateurError

    fields = {}
    for setting in settings:
        key, separator, value = setting.partition("=")
        if not (key and separator):
            raise FormateurError(f'--set: {setting!r} is incomplete; write "KEY=VALUE"')
        if key in fields:
            raise FormateurError(f"--set: {key!r} is given twice; keep one")
        fields[key] = value
    return fields


def _show_proposal(proposal: "Proposal") -> None:
    """Print what ``proposal`` would change, and on stderr its doubts and open questions."""
    from formateur.report.answers.scenario_report import describe_effect

    lines = [describe_effect(proposal.situation_before, proposal.situation_after)]
    lines.append(f"Understood as: {proposal.understood}")
    if proposal.original:
        lines.append(f"It replaces the event of {proposal.original.describe()}")
    print_text("\n".join([*lines, "", proposal.draft.diff]))
    for hint in (*proposal.hints, *proposal.objections):
        typer.echo(hint, err=True)
    for doubt in proposal.in_doubt:
        typer.echo(f"In doubt, and kept: {doubt.text}. To end it: --ends {doubt.id}", err=True)
    for new_list in proposal.unplaced:
        option = f'--new-list "{new_list}=…"'
        remedy = f"Answer with {option}, now or when you correct the election."
        typer.echo(f"{NEW_LIST_QUESTION.format(new_list)} {remedy}", err=True)


def _propose_asking(
    propose: "Callable[..., Proposal]",
    answers: dict[str, str],
    sentence: "str | TypedEvent",
    *,
    may_ask: bool,
    ends: list[str],
    **options: object,
) -> "Proposal":
    """Return the proposal for ``sentence``, after asking about new lists and doubts.

    What is said of a list is added to ``answers``, so that a second attempt does not ask again.
    """
    proposal = propose(sentence, new_lists=answers, ends=ends, **options)
    if not (may_ask and (proposal.unplaced or proposal.in_doubt)):
        return proposal
    for name in proposal.unplaced:
        answers[name] = prompt(NEW_LIST_QUESTION.format(name), "unknown")
    ended = list(ends)
    for doubt in proposal.in_doubt:
        if typer.confirm(f"In doubt: {doubt.text}. Is it over?", default=False, err=True):
            ended.append(doubt.id)
    return propose(sentence, new_lists=answers, ends=ended, **options)


def _ask_which_is_corrected(doubt: "PossibleCorrectionError") -> str | None:
    """Return the reference of the event that a new one corrects; None if it is a further one."""
    question = "Does this correct it?"
    if doubt.is_deal:
        question = "Does this replace it? If not, it stands beside it."
    elif not doubt.may_be_new:
        question = "Does this replace it, as a newer count or a correction?"
    for original in doubt.originals:
        if typer.confirm(f"{original.describe()}\n{question}", default=None, err=True):
            return original.reference
    return None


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
                "polls (each country's source; or dawum, swedishpolls), or your own .csv. "
                "Any table of an election's result, as .csv or from Excel. "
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
                "Of a result: party, seats, 'more seats', ignore, or 'only VALUE'."
            ),
        ),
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
    from formateur.cli.update_common import Consent
    from formateur.cli.update_polls import update_polls
    from formateur.cli.update_populist import is_populist_source, update_populist
    from formateur.cli.update_record import update_record
    from formateur.cli.update_result import confirm_result, is_result_file, result_day
    from formateur.editing.match_list import parse_choices
    from formateur.importers.polls.poll_reader import is_poll_source
    from formateur.importers.polls.poll_table import PollChoices

    countries = tuple(places or ())
    fact_options = {
        "--party": parties,
        "--column": columns,
        "--pollster": pollster,
        "--with-discarded": with_discarded,
    }
    trust_options = {"--key": key, "--unsigned": unsigned, "--anyway": anyway}
    consent = Consent(anyway=anyway, with_discarded=with_discarded, yes=yes)
    named_parties, roles = parse_choices(parties or ()), parse_choices(columns or (), "--column")
    is_table = source.lower() != "news" and not (is_populist_source(source) or is_release(source))
    if is_table and not pollster and is_result_file(source, countries, roles):
        fetching = {"--service": service, "--feed": feeds, "--key": key, "--unsigned": unsigned}
        reject_options(fetching, "does not go with a table of results; leave it out")
        consent.reject_with_discarded()
        situation = result_day(countries, date, consent.ask)
        matches = confirm_result(Path(source), situation, roles, named_parties, consent)
        citation = {"url": address, "file": Path(source).name}
        answers = Answers(anyway, yes, replaces, rest, new_lists)
        _enter_result(matches, citation, answers, provisional=provisional)
        return
    result_options = {"--date": date, "--source": address, "--provisional": provisional}
    reject_options(
        {**result_options, "--rest": rest, "--replaces": replaces, "--new-list": new_lists},
        "goes with one country and a table of its result",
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
    if columns or pollster or is_poll_source(source, countries):
        choices = PollChoices(named_parties, roles, pollster or "", consent.ask)
        update_polls(countries, source, service, choices, consent)
    else:
        update_record(countries, source, service, named_parties, consent)


def _enter_result(
    matches: "MatchList", citation: dict[str, str | None], given: Answers, *, provisional: bool
) -> None:
    """Enter the election of some ``matches``; once it is kept, remember those that were stated."""
    from formateur.editing.add import propose_event
    from formateur.importers.results.result_entry import election_of
    from formateur.storage.party_aliases import save_aliases

    situation = matches.matcher.situation
    answers = {"provisional": provisional or None, "rest": given.rest and given.rest.rest}
    polity_id, day = situation.polity.id, situation.requested_day or situation.day
    propose = partial(propose_event, polity_id, day, source=citation, today=today())
    _enter(propose, election_of(matches).model_copy(update=answers), given)
    if aliases := matches.aliases():
        save_aliases(polity_id, aliases)


def check(
    files: Annotated[
        list[str] | None,
        typer.Argument(
            metavar="FILE…",
            help="Formation, constitution or overlay files; or places, for your events on them.",
        ),
    ] = None,
    library: Annotated[
        bool,
        typer.Option("--library", help="Check the whole library; warnings count as errors."),
    ] = False,
    fix: Annotated[
        bool,
        typer.Option(
            "--fix",
            help="First convert sentences to keys, with a backup. Without FILE: your own folder.",
        ),
    ] = False,
    replay: Annotated[
        bool,
        typer.Option(
            "--replay", help="Compare each recorded ballot with the outcome by the rules."
        ),
    ] = False,
    stale: Annotated[
        bool, typer.Option("--stale", help="List past dates with no outcome, and old seat counts.")
    ] = False,
    keep: Annotated[
        int | None,
        typer.Option("--keep", metavar="NUMBER", help="Count this event of yours after all."),
    ] = None,
    drop: Annotated[
        int | None, typer.Option("--drop", metavar="NUMBER", help="Leave out this event of yours.")
    ] = None,
    output_format: TableFormat = "text",
    overlay: Overlay = None,
    workers: Workers = None,
    scheduler: Scheduler = None,
) -> None:
    """Find every problem in your files; --replay the recorded ballots."""
    is_review = not (stale or replay or library or fix)
    if is_review and (reviewed := records_to_review(files or (), overlay or ())):
        reject_options({"--workers": workers, "--scheduler": scheduler}, "goes with --replay")
        review(reviewed, output_format, keep=keep, drop=drop)
        return
    decisions = {"--keep": keep is not None, "--drop": drop is not None}
    reject_options(decisions, "goes with a place: formateur check Spain --keep 2")
    if stale:
        others = {"--library": library, "--fix": fix, "--replay": replay, "--overlay": overlay}
        reject_options(
            others | {"--workers": workers, "--scheduler": scheduler}, "does not go with --stale"
        )
        _list_stale(files or (), output_format)
        return
    if replay:
        reject_options({"--library": library}, "is not needed: --replay alone replays the library")
        reject_options({"--fix": fix}, "does not go with --replay; convert the files first")
        _replay(files, output_format, overlay, workers, scheduler)
        return
    unused = {"--format": output_format != "text", "--overlay": overlay, "--workers": workers}
    reject_options({**unused, "--scheduler": scheduler}, "goes with --replay")
    paths = [Path(file) for file in files or ()]
    if fix:
        _fix(paths, library=library)
    else:
        _validate(paths, library=library)


def _list_stale(places: Sequence[str], output_format: str) -> None:
    """Print what is overdue or old in some polities, or in all, with the user's own events."""
    from formateur.record.catalog.library import library_polities, polity_id_of
    from formateur.report.listings.stale import stale_report
    from formateur.storage.files import load_or_library
    from formateur.storage.lookup import find_polity

    polity_ids = [find_polity(polity_id_of(place)) for place in places] or library_polities()
    print_report(
        stale_report(map(load_or_library, dict.fromkeys(polity_ids)), today()), output_format
    )


def _fix(named: list[Path], *, library: bool) -> None:
    """Convert files, then check those that were converted; exit with 1 if any has an error.

    ``named`` are files, or places that stand for the user's events on them. If there are none, the
    user's whole folder is converted.
    """
    from formateur.record.catalog.library import polity_id_of, user_record
    from formateur.storage.lookup import find_period

    paths = []
    for path in named:
        if path.exists() or not is_place(str(path)):
            paths.append(path)
        elif (own := user_record(polity_id_of(find_period(str(path))[0]))).exists():
            paths.append(own)
        else:
            print_text(f"You have no events on {path}, so there is nothing to convert.")
    unconverted = _convert(paths) if paths or not named else []
    checked = [path for path in paths if path not in unconverted]
    if checked or library:
        _validate(checked, library=library)
    if unconverted:
        raise typer.Exit(1)


def _convert(paths: list[Path]) -> list[Path]:
    """Convert the sentences in files, or in the user's folder; return the files that failed."""
    from formateur.editing.conversion import convert_file, files_with_sentences
    from formateur.errors import RecordError
    from formateur.record.catalog.library import user_folder

    files = files_with_sentences(paths)
    if not (files or paths):
        print_text(f"{user_folder()} has no sentences to convert.")
    unconverted = []
    for path in files:
        try:
            backup = convert_file(path, paths)
        except RecordError as error:
            print_text(f"{error}\n{path} is unchanged; correct that, and run this again.")
            unconverted.append(path)
        else:
            print_text(f"{path}: its sentences are now keys; the old file is {backup.name}")
    return unconverted


def _validate(files: list[Path], *, library: bool) -> None:
    """Print the problems of files; exit with 1 if any is an error."""
    from formateur.storage.file_checks import check_file, library_files

    paths = [*files, *(library_files() if library else ())]
    if not paths:
        raise typer.BadParameter("name at least one file, or --library")
    if places := [path for path in files if not (path.suffix or path.exists())]:
        raise typer.BadParameter(f"there is no file '{places[0]}'; name either files or places")
    has_errors = False
    for path in paths:
        problems = check_file(path, strict=library, other_files=paths)
        for problem in problems:
            typer.echo(str(problem))
        print_merge_of(path)
        if any(not problem.warning for problem in problems):
            has_errors = True
        else:
            verdict = "no errors" if problems else "no problems"
            typer.echo(f"{path.name if library else path}: {verdict}", err=bool(problems))
    if has_errors:
        raise typer.Exit(1)


def _replay(
    places: list[str] | None,
    output_format: str,
    overlay: list[Path] | None,
    workers: int | None,
    scheduler: str | None,
) -> None:
    """Print each recorded ballot with its computed outcome; exit with 1 if they disagree."""
    from formateur.record.catalog.library import library_formations
    from formateur.record.polity import Period
    from formateur.report.listings.replay import ballots_report, library_report, replay_all

    # Workers load the library's formations themselves; any other is loaded here and sent to them.
    shipped = () if overlay else library_formations()
    periods: list[str | Period] = []
    for name in formation_ids(places):
        if name in shipped:
            periods.append(name)
            continue
        period = load_period([name], None, overlay)[0]
        followed = list(period.polity.formations()) if Path(name).is_dir() else []
        periods += followed or [period]
    with job_runner("replaying", workers, scheduler) as runner:
        replayed = replay_all(periods, runner)
    report = ballots_report(replayed[0]) if len(replayed) == 1 else library_report(replayed)
    print_report(report, output_format)
    faults = [f"{run.summary['formation']}: {fault}" for run in replayed for fault in run.faults]
    if faults:
        typer.echo("\n".join(faults), err=True)
        raise typer.Exit(1)
