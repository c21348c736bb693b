"""A poll that somebody types, such as ``CDU/CSU 30%, AfD 20%, …``, for a scenario or a forecast."""

import re
from collections.abc import Mapping, Sequence

from formateur.errors import FormateurError, SentenceError
from formateur.formatting import join_list
from formateur.frozen import frozen_dataclass
from formateur.polling.electoral_law import chamber_size, polity_of
from formateur.polling.list_names import ListNames
from formateur.polling.poll_vocabulary import ColumnRole, PollFigure, match_role
from formateur.polling.vote_shares import PrintedPoll
from formateur.record.schema import Party
from formateur.record.situation import Situation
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


@frozen_dataclass()
class TypedPoll:
    """Per cent of the votes by list id, the parties marked ``(new)``, and what was changed."""

    shares: Mapping[str, float]
    new_parties: Mapping[str, Party]
    notes: tuple[str, ...]


def is_typed_poll(text: str) -> bool:
    """Return whether a text is a list of names with per cent, or one that is called a poll.

    Examples
    --------
    >>> [*map(is_typed_poll, ["A 60%, B 40%", "poll: A 70, B 50", "A 70, B 50"])]
    [True, True, False]
    """
    return len(_entries(text)) > 1


def looks_like_poll(text: str) -> bool:
    """Return whether a text is meant as a poll, even if it cannot be read as one."""
    return is_typed_poll(text) or len(PER_CENT.findall(text)) > 1


def parse_poll(text: str, situation: Situation) -> TypedPoll:
    """Return the poll in a sentence. A party that is given as "below 5%" gets no share.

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
    if not (entries := _entries(text)):
        raise SentenceError(text, f"this is not read as one poll; {POLL_FORM}")
    polity = polity_of(situation)
    names = ListNames(situation, read_aliases(polity.id) if polity else {})
    try:
        printed, unknown = _read_entries(entries, names)
        shares, conversion = printed.vote_shares(
            names.system, chamber_size(situation, situation.day)
        )
    except FormateurError as error:
        raise SentenceError(text, str(error)) from None
    large = [entry for key, entry in unknown.items() if shares.pop(key) >= names.seat_winning_share]
    if large or not shares:
        raise _unconfirmed(text, large or entries, names)
    notes = [f"The poll is {conversion}."] if conversion else []
    if conversion is None and not PER_CENT.search(text):
        notes.append("The figures are read as per cent; for seats, write 'seats' behind one.")
    if unknown:
        listed = join_list([entry["name"] for entry in unknown.values()])
        notes.append(f"Not on record, and too small for a seat, so counted as others: {listed}.")
    return TypedPoll(shares, names.new_parties, tuple(notes))


def _entries(text: str) -> list[re.Match[str]]:
    """Return each name with its figure; nothing unless the whole text is a poll."""
    text = " ".join(strip_question(CHANGE.sub("", text)).split()).rstrip(".…, ")
    opening = OPENING.match(text)
    if not (PER_CENT.search(text) or (opening and opening["poll"])):
        return []
    entries, position = [], opening.end() if opening else 0
    while entry := ENTRY.match(text, position):
        entries.append(entry)
        position = entry.end()
    return entries if position == len(text) else []


def _read_entries(
    entries: Sequence[re.Match[str]], names: ListNames
) -> tuple[PrintedPoll, dict[str, re.Match[str]]]:
    """Return the figures, and the entries with unknown names under the keys that they got."""
    printed = PrintedPoll(is_in_seats=any(entry["seats"] for entry in entries))
    unknown: dict[str, re.Match[str]] = {}
    for entry in entries:
        value = float(entry["number"].replace(",", "."))
        meaning = _meaning(entry, names)
        if meaning is None:
            meaning = f"?{len(unknown)}"
            unknown[meaning] = entry
        if entry["above"]:
            raise FormateurError(f"more than {value:g} % cannot be counted; give the share")
        if entry["below"] and meaning is not ColumnRole.OTHERS and value > names.seat_winning_share:
            raise FormateurError(f"a party below {value:g} % may win seats here; give its share")
        figure = PollFigure(0 if entry["below"] else value, bool(entry["percent"]))
        printed.add(meaning, figure, entry["name"])
    return printed, unknown


def _meaning(entry: re.Match[str], names: ListNames) -> str | None:
    """Return an entry's list id or `ColumnRole`; None if its name is not known."""
    name = entry["name"].strip()
    if entry["new"]:
        return names.create(name)
    if (role := match_role(name)[0]) in (ColumnRole.OTHERS, ColumnRole.UNDECIDED):
        return role
    list_id = names.find(name)
    if list_id and names.is_independents(list_id):
        raise FormateurError(f"{name} are no party; count them as others")
    return list_id


def _unconfirmed(text: str, unknown: Sequence[re.Match[str]], names: ListNames) -> SentenceError:
    confirmed = unknown[0].string
    for entry in reversed(unknown):
        confirmed = f"{confirmed[: entry.end('name')]} (new){confirmed[entry.end('name') :]}"
    found = "; ".join(names.describe_unknown(entry["name"]) for entry in unknown)
    remedy = "Name an alliance by its members (A/B), or confirm a new party with (new):"
    return SentenceError(text, f"{found}. {remedy}", [confirmed])
