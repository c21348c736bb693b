"""The list of a table's names with the party of each, which the user confirms or corrects."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from formateur.editing.party_matching import LEFT_OUT, NEW_MARK, NO_PARTY, PartyMatch, PartyMatcher
from formateur.errors import FormateurError, suggest
from formateur.storage.party_aliases import NEW_PARTY, alias_file, find_alias

ALL_UNKNOWN = "*"  # in place of a name: all that resemble no party on record
HOW_TO_CHOOSE = (
    f'To say which party a name means, add --party "NAME=PARTY" or --party "NAME={NEW_PARTY}"; '
    f'--party "{ALL_UNKNOWN}=PARTY" takes all other unknown names.'
)
QUESTION = (
    "Press Enter if all are right, or correct one as NUMBER=PARTY "
    f"(or {NEW_PARTY}, independents, vacant, not yet called, {LEFT_OUT})"
)
Ask = Callable[[str, str | None], str]  # from a question and its default to the user's answer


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


def require_names(choices: Mapping[str, str], names: Sequence[str]) -> None:
    """Raise `FormateurError` if one of the ``choices`` is about none of a table's ``names``."""
    if choices and not names:
        raise FormateurError("--party goes with an election or a table of seats; leave it out")
    for name in choices:
        if name != ALL_UNKNOWN and not find_alias({known: known for known in names}, name):
            raise FormateurError(f"--party: the table has no {name!r}; {suggest(name, names)}")


@dataclass
class ListedName:
    """The ``names`` of one party in a table, the fullest first; ``is_stated`` by the user."""

    names: tuple[str, ...]
    seats: int
    match: PartyMatch
    is_stated: bool = False

    @property
    def name(self) -> str:
        """The fullest of its names."""
        return self.names[0]


@dataclass
class MatchList:
    """The names of a table, each with the party that is proposed for it or that the user states.

    Examples
    --------
    >>> import formateur as fm
    >>> matches = MatchList(PartyMatcher(fm.load("Austria").on("2020-06-01")))
    >>> known, unknown = matches.add(("Social Democrats",), 100), matches.add(("Reds",), 83)
    >>> matches.state(unknown, "SPÖ")
    >>> matches.results(), matches.aliases()
    ({'spo': 183}, {'Reds': 'spo'})
    """

    matcher: PartyMatcher
    items: list[ListedName] = field(default_factory=list)

    def add(self, names: tuple[str, ...], seats: int) -> ListedName:
        """Add a party of the table, with the match that is proposed for it."""
        self.items.append(ListedName(names, seats, self.matcher.propose(*names)))
        return self.items[-1]

    def state(self, item: ListedName, answer: str) -> None:
        """Take the user's word for a name; raise as `PartyMatcher.choose`."""
        item.match, item.is_stated = self.matcher.choose(item.name, answer), True

    def apply_choices(self, choices: Mapping[str, str]) -> None:
        """Take the result of `parse_choices`; raise `FormateurError` at a party not on record."""
        for item in self.items:
            answer = find_alias(choices, *item.names)
            if answer is None and self._resembles_nothing(item.match):
                answer = choices.get(ALL_UNKNOWN)
            if answer is None:
                continue
            try:
                self.state(item, answer)
            except FormateurError as error:
                raise FormateurError(f"--party {item.name!r}: {error}") from None

    def _resembles_nothing(self, match: PartyMatch) -> bool:
        is_unknown = match.holder == NEW_PARTY and bool(match.doubt) and not match.partners
        return is_unknown and not self.matcher.doubt_new_name(match.name)

    def confirm(self, ask: Ask) -> None:
        """Show the list until the user agrees to it, which settles every doubt."""
        question = f"{self.describe()}\n{QUESTION}"
        while (answer := ask(question, "")) or self.unmatched:
            try:
                self._correct(answer)
                question = f"{self.describe()}\n{QUESTION}"
            except FormateurError as error:
                question = f"{error}\n{QUESTION}"
        self.settle()

    def settle(self) -> None:
        """Take each doubtful match as stated, since the user has confirmed the list."""
        for item in self.items:
            if item.match.doubt:
                item.match, item.is_stated = replace(item.match, doubt=""), True

    def _correct(self, answer: str) -> None:
        if not answer:
            raise FormateurError(f"{self.unmatched[0].match.doubt}; say which")
        number, _, party = map(str.strip, answer.partition("="))
        by_number = {str(line): item for line, item in enumerate(self.items, 1)}
        if number not in by_number or not party:
            raise FormateurError(f"{answer!r} names no line of the list")
        self.state(by_number[number], party)

    @property
    def unmatched(self) -> list[ListedName]:
        """The names that fit several parties."""
        return [item for item in self.items if item.match.holder is None]

    def describe(self) -> str:
        """Return a numbered line for each name; a doubtful one is marked, with the reason."""
        lines = []
        for number, item in enumerate(self.items, 1):
            mark = "?" if item.match.doubt else " "
            party = self.matcher.describe(item.match)
            lines.append(f"{mark} {number:>2}. {item.name} ({item.seats}): {party}")
            if item.match.doubt:
                lines.append(f"      {item.match.doubt}")
        return "\n".join(lines)

    def doubts(self) -> list[str]:
        """Return a sentence for each doubt, with what becomes of the name."""
        doubts = []
        for item in self.items:
            match = item.match
            if match.holder == NEW_PARTY and match.doubt:
                doubts.append(f"{match.doubt}; it would be added.")
            elif match.holder and match.doubt:
                doubts.append(f"{match.doubt}; it is counted as {self.matcher.describe(match)}.")
        return [*dict.fromkeys(doubts)]

    def notes(self) -> list[str]:
        """Say which matches come from the user's earlier answers, and which of those are void."""
        path, notes = alias_file(self.matcher.situation.polity.id), []
        for item in self.items:
            alias = find_alias(self.matcher.aliases, *item.names)
            if item.is_stated or not alias:
                continue
            if self.matcher.recall(*item.names):
                party = self.matcher.describe(item.match)
                notes += [f"Remembered in {path}:", f"  {item.name} = {party}"]
            else:
                notes.append(f"{path}: {item.name!r} is ignored, as no party has the id {alias!r}.")
        return [*dict.fromkeys(notes)]

    def aliases(self) -> dict[str, str]:
        """Return the names that the user has settled, as `save_aliases` takes them."""
        aliases = {}
        for item in self.items:
            holder = item.match.holder
            if self.matcher.joint_list_of(item.match.partners):
                holder = "+".join(item.match.partners)  # as a list is remembered for polls
            if item.is_stated and holder and holder not in NO_PARTY:
                aliases[item.name] = holder
        return aliases

    def results(self) -> dict[str, int]:
        """Return the seats under names that need no matching; those of one party are added up.

        Raises
        ------
        FormateurError
            If a name still fits several parties.
        """
        if self.unmatched:
            doubts = "; ".join(item.match.doubt for item in self.unmatched)
            raise FormateurError(f"{doubts}; say which")
        results: dict[str, int] = {}
        for item in self.items:
            if item.match.holder != LEFT_OUT:
                name = self._certain_name(item.match)
                results[name] = results.get(name, 0) + item.seats
        return results

    def _certain_name(self, match: PartyMatch) -> str:
        """Return the most readable name that means a ``match`` beyond doubt."""
        holder = match.holder or ""
        if holder in NO_PARTY:
            return NO_PARTY[holder]
        if holder == NEW_PARTY:
            plain = self.matcher.match(match.name)
            is_clear = (plain.holder, plain.doubt, plain.name) == (NEW_PARTY, "", match.name)
            return match.name if is_clear else match.name + NEW_MARK
        name = self.matcher.parties[holder].name
        is_clear = self.matcher.match(name) == PartyMatch(holder)
        return name if is_clear and not self.matcher.situation.lower_seats_of(holder) else holder
