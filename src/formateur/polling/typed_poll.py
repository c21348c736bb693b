"""A poll that somebody types, such as ``CDU/CSU 30%, AfD 20%, …``, for a scenario or a forecast."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from formateur.errors import FormateurError, SentenceError
from formateur.formatting import join_list
from formateur.polling.electoral_law import chamber_size, reference_polity
from formateur.polling.list_names import ListNames, describe_shortened
from formateur.polling.poll_vocabulary import ColumnRole, PollFigure, match_role
from formateur.polling.vote_shares import PrintedPoll
from formateur.record.model.polls import MIN_TOTAL
from formateur.record.model.schema import Party
from formateur.record.situation import Situation
from formateur.spelling import normalize_name
from formateur.storage.party_aliases import read_aliases
from formateur.syntax.normalization import strip_question

PER_CENT = re.compile(r"%|per ?cent")
OPENING = re.compile(r"(?i)(?:an? |the )?(?:(?P<poll>poll)|election)\b:? ?")
ENTRY = re.compile(
    r"(?:and )?(?P<name>[^,;%<]{1,80}?)(?P<new> ?\(new\))?(?:[ :=]+|(?=<))"
    r"(?P<below>(?:<|under|below|less than) ?)?(?P<above>(?:>|over|above|more than) ?)?"
    r"(?P<number>[0-9]{1,4}(?:[.,][0-9]+)?)"
    r"(?: ?(?:(?P<percent>%|per ?cent)|(?P<seats>seats))[,;]?|[,;](?![0-9])|$|(?= and )) ?"
)
CHANGE = re.compile(r" ?\([-+−–±=] ?[0-9.,]*%?\)")  # since the last poll: (+2)
POLL_FORM = "write 'SPD 30%, Greens 20%, …', and give anything else an --if of its own"
NO_POLL = (
    "per cent are read only as a poll, and this names no party; the electoral law cannot be "
    "changed, but you can type the seats that another law would give: 'SPD 120, Greens 85, …'"
)


@dataclass(frozen=True)
class TypedPoll:
    """Per cent of the votes by list id, the parties marked ``(new)``, and what was changed."""

    shares: Mapping[str, float]
    new_parties: Mapping[str, Party]
    notes: tuple[str, ...]


@dataclass(frozen=True)
class PartyFigures:
    """Per cent in a poll, or else seats won, by the names that a program gives the parties.

    Examples
    --------
    >>> str(PartyFigures({"SPD": 60, "Greens": 39.5}, is_poll=True))
    'SPD 60%, Greens 39.5%'
    """

    figures: Mapping[str, float]
    is_poll: bool

    def __str__(self) -> str:
        unit = "%" if self.is_poll else ""
        return ", ".join(f"{name} {figure:g}{unit}" for name, figure in self.figures.items())


@dataclass(frozen=True)
class PollEntry:
    """One name of a poll with its figure, and what is said of them: "(new)", "%", "below"."""

    name: str
    value: float
    is_new: bool
    is_percent: bool
    is_seats: bool = False
    is_below: bool = False
    is_above: bool = False


def is_typed_poll(text: str) -> bool:
    """Return whether a text is a list of names with per cent, or one that is called a poll.

    Examples
    --------
    >>> [*map(is_typed_poll, ["A 60%, B 40%", "poll: A 70, B 50", "A 70, B 50"])]
    [True, True, False]
    """
    return len(_matches(text)) > 1


def looks_like_poll(text: str | PartyFigures) -> bool:
    """Return whether a text is meant as a poll, even if it cannot be read as one."""
    if isinstance(text, PartyFigures):
        return text.is_poll
    return is_typed_poll(text) or len(PER_CENT.findall(text)) > 1


def parse_poll(poll: str | PartyFigures, situation: Situation) -> TypedPoll:
    """Return the poll in a sentence or in figures. A party "below 5%" gets no share.

    Raises
    ------
    SentenceError
        If the sentence is more than a poll, or the shares do not add up, or an unknown party could
        win seats. Its ``choices`` then have the sentence that confirms that party.

    Examples
    --------
    >>> import formateur as fm
    >>> today = fm.load("Germany").on("2024-11-01")
    >>> parse_poll("SPD 40%, Union 32,4%, Dawn (new) 7.6%, undecided 20%", today).shares
    {'spd': 50.0, 'cdu_csu': 40.5, 'dawn': 9.5}
    """
    text = str(poll)
    if not (entries := _entries(poll)):
        raise SentenceError(text, f"this is not read as one poll; {POLL_FORM}")
    polity = reference_polity(situation)
    names = ListNames(situation, read_aliases(polity.id))
    try:
        printed, unknown = _read_entries(entries, names)
        shares, conversion = printed.vote_shares(
            names.system, chamber_size(situation, situation.day)
        )
    except FormateurError as error:
        raise SentenceError(text, str(error)) from None
    large = []
    for key, entry in unknown.items():
        if shares.pop(key) >= names.seat_winning_share or _may_be_seated(entry.name, situation):
            large.append(entry)
    if large or not shares:
        raise _unconfirmed(text, large or entries, names)
    notes = [f"The poll is {conversion}."] if conversion else []
    if conversion is None and not PER_CENT.search(text):
        notes.append("The figures are read as per cent; for seats, write 'seats' behind one.")
    notes += describe_shortened(names.shortened)
    if unknown:
        listed = join_list([entry.name for entry in unknown.values()])
        notes.append(f"Not on record, and too small for a seat, so counted as others: {listed}.")
    return TypedPoll(shares, names.new_parties, tuple(notes))


def _may_be_seated(name: str, situation: Situation) -> bool:
    """True if an unknown ``name`` is a part of that of a party with seats, which may keep them."""
    seated = (situation.parties[party].name for party in situation.composition().parties)
    return any(f" {normalize_name(name)} " in f" {normalize_name(full)} " for full in seated)


def _matches(text: str) -> list[re.Match[str]]:
    """Return each name with its figure; nothing unless the whole text is a poll."""
    text = " ".join(strip_question(CHANGE.sub("", text)).split()).rstrip(".…, ")
    opening = OPENING.match(text)
    if not (PER_CENT.search(text) or (opening and opening["poll"])):
        return []
    matches, position = [], opening.end() if opening else 0
    while match := ENTRY.match(text, position):
        matches.append(match)
        position = match.end()
    return matches if position == len(text) else []


def _entry(match: re.Match[str]) -> PollEntry:
    return PollEntry(
        match["name"].strip(),
        float(match["number"].replace(",", ".")),
        is_new=bool(match["new"]),
        is_percent=bool(match["percent"]),
        is_seats=bool(match["seats"]),
        is_below=bool(match["below"]),
        is_above=bool(match["above"]),
    )


def _entries(poll: str | PartyFigures) -> list[PollEntry]:
    if isinstance(poll, str):
        return [_entry(match) for match in _matches(poll)]
    entries = []
    for label, share in poll.figures.items():
        name = label.removesuffix("(new)").strip()
        entries.append(PollEntry(name, share, is_new=name != label, is_percent=True))
    return entries


def _read_entries(
    entries: Sequence[PollEntry], names: ListNames
) -> tuple[PrintedPoll, dict[str, PollEntry]]:
    """Return the figures, and the entries with unknown names under the keys that they got."""
    printed = PrintedPoll(is_in_seats=any(entry.is_seats for entry in entries))
    unknown: dict[str, PollEntry] = {}
    for entry in entries:
        value = entry.value
        meaning = _meaning(entry, names)
        if meaning is None:
            meaning = f"?{len(unknown)}"
            unknown[meaning] = entry
        if entry.is_above:
            raise FormateurError(f"more than {value:g} % cannot be counted; give the share")
        if entry.is_below and meaning is not ColumnRole.OTHERS and value > names.seat_winning_share:
            raise FormateurError(f"a party below {value:g} % may win seats here; give its share")
        figure = PollFigure(0 if entry.is_below else value, entry.is_percent)
        printed.add(meaning, figure, entry.name)
    if len(unknown) == len(entries) and sum(entry.value for entry in entries) < MIN_TOTAL:
        raise FormateurError(NO_POLL)
    return printed, unknown


def _meaning(entry: PollEntry, names: ListNames) -> str | None:
    """Return an entry's list id or `ColumnRole`; None if its name is not known."""
    name = entry.name
    if entry.is_new:
        return names.create(name)
    if (role := match_role(name)[0]) in (ColumnRole.OTHERS, ColumnRole.UNDECIDED):
        return role
    list_id = names.find(name)
    if list_id and names.is_independents(list_id):
        raise FormateurError(f"{name} are no party; count them as others")
    return list_id


def _unconfirmed(text: str, unknown: Sequence[PollEntry], names: ListNames) -> SentenceError:
    matches = [match for match in _matches(text) if _entry(match) in unknown]
    confirmed = matches[0].string if matches else text
    for match in reversed(matches):
        confirmed = f"{confirmed[: match.end('name')]} (new){confirmed[match.end('name') :]}"
    found = "; ".join(names.describe_unknown(entry.name) for entry in unknown)
    remedy = "Name an alliance by its members (A/B), or confirm a new party with (new):"
    return SentenceError(text, f"{found}. {remedy}", [confirmed])
