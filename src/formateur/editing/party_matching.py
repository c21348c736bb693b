"""Which of the record's parties the names in an imported table of seats mean.

What the user says now goes before what they said earlier, and that before the record's own names.
Whatever is only guessed becomes a question, or a doubt.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date

from formateur.editing.table_rows import VACANT, Imported, Row
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError, suggest
from formateur.formatting import join_list
from formateur.record.catalog.countries import normalize_name
from formateur.record.polity import Situation
from formateur.record.state.party_names import PartyNames
from formateur.storage.party_aliases import NEW_PARTY, alias_file, find_alias, read_aliases

ALL_UNKNOWN = "*"  # in place of a name: all that resemble no party on record
FILLERS = frozenset(("party", "movement", "the", "of", "and"))  # in a party's name
HOW_TO_CHOOSE = (
    f'To say which party a name means, add --party "NAME=PARTY" or --party "NAME={NEW_PARTY}"; '
    f'--party "{ALL_UNKNOWN}=PARTY" takes all other unknown names.'
)
Ask = Callable[[str, str | None], str]  # from a question and its default to the user's answer


@dataclass(frozen=True)
class Guess:
    """The likeliest party's id or `NEW_PARTY`, and why it may be wrong. None: several fit."""

    party_id: str | None
    doubt: str = ""


def parse_choices(options: Sequence[str], flag: str = "--party") -> dict[str, str]:
    """Return the parties by name from options ``NAME=PARTY``, or raise `FormateurError`.

    Examples
    --------
    >>> parse_choices(["Fidesz–KDNP = Fidesz", "Tisza=new"])
    {'Fidesz–KDNP': 'Fidesz', 'Tisza': 'new'}
    """
    choices: dict[str, str] = {}
    for option in options:
        name, _, party = map(str.strip, option.rpartition("="))
        if not (name and party):
            form = "NAME=ROLE" if flag == "--column" else "NAME=PARTY"
            raise FormateurError(f'{flag}: {option!r} is incomplete; write "{form}"')
        if name in choices or find_alias(choices, name):
            raise FormateurError(f"{flag}: {name!r} is given twice; keep one")
        choices[name] = party
    return choices


def match_parties(
    imported: Imported, choices: Mapping[str, str], today: date, ask: Ask | None = None
) -> Imported:
    """Return an import with the party of each row of seats, and one row for a party and chamber.

    Parameters
    ----------
    imported
        Its notes, doubts and aliases are extended. Nothing is written.
    choices
        The result of `parse_choices`.
    today
        The day whose parties are meant.
    ask
        Settles a guess, which otherwise becomes a doubt.

    Raises
    ------
    FormateurError
        If a choice has a name that the table lacks, or a party that the record lacks.
    """
    seats = [row for row in imported.rows if "seats" in row.cells]
    _require_names(choices, seats)
    result = replace(imported, rows=[row for row in imported.rows if "seats" not in row.cells])
    for polity_id in dict.fromkeys(row.polity for row in seats):
        rows = [row for row in seats if row.polity == polity_id]
        situation = FileDraft.open(polity_id).on(today)
        matcher = _PartyMatcher(situation, choices, read_aliases(polity_id), ask)
        result.rows += matcher.match(rows, may_guess=imported.has_foreign_names)
        result.notes = [*result.notes, *dict.fromkeys(matcher.notes)]
        if matcher.doubts:
            result.doubts = [*result.doubts, *dict.fromkeys(matcher.doubts), HOW_TO_CHOOSE]
        if matcher.answers:
            result.aliases = {**result.aliases, polity_id: matcher.answers}
    return result


def _require_names(choices: Mapping[str, str], rows: Sequence[Row]) -> None:
    if choices and not rows:
        raise FormateurError("--party goes with an election or a table of seats; leave it out")
    names = {name: name for row in rows for name in row.party_names}
    for name in choices:
        if name != ALL_UNKNOWN and not find_alias(names, name):
            raise FormateurError(f"--party: the table has no {name!r}; {suggest(name, names)}")


@dataclass
class _PartyMatcher:
    """Matches the rows of one polity, and collects what to tell the user and what to remember."""

    situation: Situation
    choices: Mapping[str, str]
    remembered: Mapping[str, str]
    ask: Ask | None
    answers: dict[str, str] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    doubts: list[str] = field(default_factory=list)

    def match(self, rows: Sequence[Row], *, may_guess: bool) -> list[Row]:
        """Return the rows with their parties, those of one party and chamber added up."""
        groups: dict[object, list[Row]] = {}
        for row in rows:
            party_id = self._chosen(row) or self._recalled(row) or self._guessed(row, may_guess)
            party = row.party_names[0] if party_id == NEW_PARTY else party_id or row.line
            key = (party, row["chamber"], row["election"], row["as_of"])
            groups.setdefault(key, []).append(replace(row, party_id=party_id))
        return [row for group in groups.values() for row in self._merge(group, may_guess)]

    def _merge(self, rows: list[Row], may_guess: bool) -> list[Row]:
        stated = {**self.remembered, **self.answers}
        unstated = [repr(row["party"]) for row in rows if not find_alias(stated, *row.party_names)]
        if not may_guess and (len(unstated) > 1 or len({row["party"] for row in rows}) < len(rows)):
            return rows  # a row stands twice, which is refused with its line
        if len(unstated) > 1:
            self.doubts.append(f"{join_list(unstated)} are added up as one party.")
        seats = sum(int(row["seats"]) for row in rows)
        return [replace(rows[0], cells={**rows[0].cells, "seats": str(seats)})]

    def _chosen(self, row: Row) -> str | None:
        answer = find_alias(self.choices, *row.party_names)
        return self._accept_option(row, answer) if answer else self.answers.get(row.party_names[0])

    def _recalled(self, row: Row) -> str | None:
        if not (party := find_alias(self.remembered, *row.party_names)):
            return None
        name, path = row.party_names[0], alias_file(row.polity)
        if party not in _labels(self.situation):
            self.notes.append(f"{path}: {name!r} is ignored, as no party has the id {party!r}.")
            return None
        self.notes += [f"Remembered in {path}:", f"  {name} = {_labels(self.situation)[party]}"]
        return party

    def _guessed(self, row: Row, may_guess: bool) -> str | None:
        guess = guess_party(row, self.situation)
        if guess.party_id == NEW_PARTY and ALL_UNKNOWN in self.choices:
            self.notes.append(f"{row.party_names[0]!r} is taken as {self.choices[ALL_UNKNOWN]}.")
            return self._accept_option(row, self.choices[ALL_UNKNOWN])
        if not may_guess:
            return None if guess.doubt else guess.party_id
        if guess.doubt and self.ask:
            return self._asked(row, guess, self.ask)
        if guess.doubt and guess.party_id:
            label = _labels(self.situation).get(guess.party_id)
            outcome = f"it is counted as {label}" if label else "it would be added"
            self.doubts.append(f"{guess.doubt}; {outcome}.")
        return guess.party_id

    def _asked(self, row: Row, guess: Guess, ask: Ask) -> str:
        reason = f"{guess.doubt}."
        while True:
            answer = ask(f"{reason}\nWhich party is it (a name, or {NEW_PARTY})", guess.party_id)
            try:
                return self._accept(row, answer)
            except FormateurError as error:
                reason = str(error)

    def _accept_option(self, row: Row, answer: str) -> str:
        try:
            return self._accept(row, answer)
        except FormateurError as error:
            raise FormateurError(f"--party {row.party_names[0]!r}: {error}") from None

    def _accept(self, row: Row, answer: str) -> str:
        """Return the party that the user names for a row, and keep it among the answers."""
        labels = _labels(self.situation)
        is_id = answer == NEW_PARTY or answer in labels
        party_id = answer if is_id else PartyNames(self.situation).find_one(answer)
        if party_id is None or party_id in self.situation.blocs:
            raise FormateurError(
                f"the record has no single party {answer!r}; {suggest(answer, labels.values())}"
            )
        self.answers[row.party_names[0]] = party_id
        return party_id


def guess_party(row: Row, situation: Situation) -> Guess:
    """Return the party that a row of seats most likely means, by the record's names alone.

    A joint list that the record does not have is taken for its largest partner.
    """
    name, labels = row.party_names[0], _labels(situation)
    if VACANT in (row["party"].lower(), row["side"]):
        return Guess(VACANT)
    names = PartyNames(situation, strict=True)
    by_label = names.find(row["party"])
    by_title = names.find(row["wikidata"]) or names.find(name) or names.find(row["short"])
    if matches := [key for key in by_label if key in by_title] or by_label or by_title:
        return _judge_matches(row, matches, by_title, situation)
    if len(similar := [*_similar_parties(name, situation)]) == 1:
        return Guess(similar[0], f"{name!r} only resembles a name on record")
    found = {
        key
        for part in row.partners
        for key in names.find(part) or _similar_parties(part, situation)
    }
    partners = [key for key in situation.parties if key in found]
    if not partners:
        return Guess(NEW_PARTY, f"The record has no party {name!r}")
    listed = join_list([labels[key] for key in partners])
    return Guess(max(partners, key=situation.seats_of), f"{name!r} is a joint list with {listed}")


def _judge_matches(
    row: Row, matches: Sequence[str], by_title: Sequence[str], situation: Situation
) -> Guess:
    """Return the guess for a row whose label or title is on record."""
    name, labels, match = row.party_names[0], _labels(situation), matches[0]
    if len(matches) > 1 or match in situation.blocs:
        parties = matches if len(matches) > 1 else situation.parties_of(matches)
        choices = join_list([f"{labels.get(key, key)} ({key})" for key in parties], "or")
        return Guess(None, f"{name!r} may be {choices}")
    if by_title and match not in by_title:
        return Guess(match, f"{row['party']!r} links to another party, {name!r}")
    if match not in situation.parties:
        return Guess(match, f"{name!r} has no seats in the last parliament, and may be a namesake")
    return Guess(match)


def _similar_parties(name: str, situation: Situation) -> Iterator[str]:
    """Yield the seated parties whose name differs only by fillers or the country's name."""
    ignored = FILLERS | {*normalize_name(situation.procedure.country).split()}

    def core(text: str) -> set[str]:
        return {word.removesuffix("s") for word in {*normalize_name(text).split()} - ignored}

    for key, party in situation.parties.items():
        if situation.seats_of(key) and core(name) in map(core, (party.name, *party.aliases)):
            yield key


def _labels(situation: Situation) -> dict[str, str]:
    """Return the label of every party on record by its id, the present ones first."""
    parties = {**situation.parties, **situation.period.known_parties, **situation.parties}
    return {key: party.label for key, party in parties.items()} | {VACANT: VACANT}
