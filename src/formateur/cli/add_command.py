"""``formateur add``: one event, with the questions that it raises and its preview."""

from collections.abc import Callable
from dataclasses import dataclass, field
from enum import StrEnum
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, cast

import typer

from formateur.cli.options import (
    choose,
    complete_sentence_argument,
    confirm,
    confirm_disputed,
    is_interactive,
    print_text,
    prompt,
    resolve_ambiguity,
)
from formateur.questions.arguments import parse_date_option, place_and_day, today

if TYPE_CHECKING:
    from formateur.editing.add import Proposal
    from formateur.editing.corrections import PossibleCorrectionError
    from formateur.editing.elections import Rest, SeatTotalError
    from formateur.editing.open_matters import OpenMattersError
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
    def rest(self) -> Rest:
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
    did_not_happen: bool = False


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
        str | None,
        typer.Option(
            "--source",
            metavar="URL",
            help=(
                "Its source: a web address, a headline, or the id of a source on record. "
                'Only "Nothing else has happened" needs none.'
            ),
        ),
    ] = None,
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
    did_not_happen: Annotated[
        bool,
        typer.Option(
            "--did-not-happen",
            help='With "Nothing else has happened": nothing came of any vote, election or mandate.',
        ),
    ] = False,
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
    details = {"title": title, "date": publication.isoformat() if publication else None}
    citation = {"url": source, **details} if source or title or published else None
    propose_text = partial(
        propose_event, name, day, source=citation, extra_keys=fields, today=today(), overlay=overlay
    )
    enter_event(
        propose_text,
        sentence,
        Answers(anyway, yes, replaces, rest, new_lists, ends or [], did_not_happen),
    )


def enter_event(
    propose: Callable[..., Proposal],
    event: str | TypedEvent,
    given: Answers,
    *,
    on_confirmation: Callable[[], None] | None = None,
) -> None:
    """Ask what is open about an ``event``, show its effect, and write it once that is confirmed.

    ``on_confirmation`` saves whatever goes with the event. It is called before the event is
    written, so that an interrupted command can be repeated.
    """
    from formateur.editing.change_log import StaleEditError
    from formateur.editing.elections import SeatTotalError
    from formateur.editing.match_list import parse_choices
    from formateur.editing.open_matters import OpenMattersError
    from formateur.editing.typed_events import NothingElse, with_rest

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
        except OpenMattersError as question:
            if not given.did_not_happen:
                _ask_for_outcomes(question, may_ask=may_ask)
            event = NothingElse(kind="complete", did_not_happen=question.all_kinds)
            continue
        _require_confirmation(proposal, anyway=given.anyway, yes=given.yes)
        if on_confirmation:
            on_confirmation()
        try:
            proposal.write()
        except StaleEditError as error:
            typer.echo(f"{error} Here is a new preview.", err=True)
        else:
            typer.echo(f"{proposal.draft.path} written", err=True)
            return


def _ask_for_rest(question: SeatTotalError, *, may_ask: bool) -> Rest:
    """Return the user's answer to a ``question``; if they cannot be asked, say how to give it."""
    from formateur.errors import FormateurError

    if not may_ask:
        raise FormateurError(f"{question} Answer with --rest {', '.join(RestChoice)}")
    return choose(str(question), question.answers)


def _ask_for_outcomes(question: OpenMattersError, *, may_ask: bool) -> None:
    """Return if the user says that none of a ``question``'s matters happened; else raise."""
    from formateur.errors import FormateurError

    if not may_ask:
        raise FormateurError(f"{question} If none of it happened, add --did-not-happen")
    for matter in question.matters:
        text = f"{matter.describe(question.situation)} Did anything come of it?"
        if typer.confirm(f"{text} (no: it did not happen)", default=None, err=True):
            raise FormateurError("nothing is written; add that outcome first, and then this again")


def _propose_or_ask(
    propose: Callable[..., Proposal],
    sentence: str | TypedEvent,
    replaces: str | None,
    *,
    is_new: bool,
    may_ask: bool,
) -> Proposal:
    """Return the proposal for ``sentence``; if it is like an event, ask if it replaces that."""
    from formateur.editing.corrections import PossibleCorrectionError

    def attempt(**options: object) -> Proposal:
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


def _require_confirmation(proposal: Proposal, *, anyway: bool, yes: bool) -> None:
    """Show ``proposal``, and exit with 1 unless the user confirms it."""
    _show_proposal(proposal)
    draft = proposal.draft
    if proposal.objections and not anyway:
        is_confirmed = confirm_disputed(draft.name)
    else:
        is_confirmed = confirm(f"Write {draft.path}?", yes=yes)
    if not is_confirmed:
        raise typer.Exit(1)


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


def _show_proposal(proposal: Proposal) -> None:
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
    propose: Callable[..., Proposal],
    answers: dict[str, str],
    sentence: str | TypedEvent,
    *,
    may_ask: bool,
    ends: list[str],
    **options: object,
) -> Proposal:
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


def _ask_which_is_corrected(doubt: PossibleCorrectionError) -> str | None:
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
