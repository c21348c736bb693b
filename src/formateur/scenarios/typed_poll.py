"""A poll that somebody types, such as ``CDU/CSU 30%, AfD 20%, …``, for a forecast."""

from collections.abc import Mapping
from datetime import date

from formateur.errors import FormateurError, SentenceError, nearest
from formateur.record.party_names import PartyNames
from formateur.record.polls import MIN_TOTAL, Poll
from formateur.record.schema import Party
from formateur.record.situation import Situation
from formateur.scenarios.scenario import Results, check_poll, electoral_system_of
from formateur.storage.poll_files import polled_party_ids
from formateur.syntax.grammar import Data
from formateur.syntax.normalization import strip_question
from formateur.syntax.parser import ASSUMPTION, parse_assumption


def parse_poll(text: str, situation: Situation, parties: Mapping[str, Party], day: date) -> Poll:
    """Return the poll in a sentence, as published on a day.

    Unlike a scenario, it takes no name that is not among ``parties`` for a new party: a forecast
    needs a party's past. A party that is given as "below 5%" gets no share.

    Raises
    ------
    SentenceError
        If the sentence is more than a poll, the shares do not add up, or a party is unknown.

    Examples
    --------
    >>> import formateur as fm
    >>> today = fm.load("Germany").on("2026-11-01")
    >>> parse_poll("SPD 40%, CDU 34%, CSU 6%", today, today.parties, today.day).shares
    {'spd': 40.0, 'cdu_csu': 40.0}
    """
    parsed = parse_assumption(strip_question(text), situation)
    if not (results := parsed and parsed.events[0].get(ASSUMPTION, {}).get("poll")):
        remedy = "write 'SPD 30%, Greens 20%, …', and give anything else an --if of its own"
        raise SentenceError(text, f"this is not read as one poll; {remedy}")
    try:
        check_poll(results, situation)
        return Poll(day, "", _shares(results, situation, parties))
    except FormateurError as error:
        raise SentenceError(text, str(error)) from None


def _shares(
    results: Results, situation: Situation, parties: Mapping[str, Party]
) -> dict[str, float]:
    shares: dict[str, float] = {}
    for contestant, share in results:
        if "others" in contestant:
            continue
        party = _party_of(contestant, situation, parties)
        if party in shares:
            raise FormateurError(f"{parties[party].label} stands twice; name each party once")
        if parties[party].independents:
            raise FormateurError(f"{parties[party].label} are no party; count them as others")
        shares[party] = 0 if "below" in contestant else float(share)
    if (total := sum(shares.values())) < MIN_TOTAL:
        raise FormateurError(f"the parties have {total:g} % together; name all that may win seats")
    system = electoral_system_of(situation)
    return system.merge_polled_together(shares) if system else shares


def _party_of(contestant: Data, situation: Situation, parties: Mapping[str, Party]) -> str:
    """Return the id of the party that one figure of a poll is for."""
    if "name" in contestant:
        polity = situation.formation.polity
        polled = polled_party_ids(polity.id, situation.day) if polity else frozenset()
        party = PartyNames(situation, polled=polled).find_one(contestant["name"])
        if party is None or party not in parties:
            raise FormateurError(_describe_unknown(contestant["name"], situation, parties))
        return party
    first, *others = situation.parties_of(contestant["parties"])
    if not others:
        return first
    system = electoral_system_of(situation)
    polled_together = system.polled_together if system else {}
    for joint, members in polled_together.items():
        if {*members} == {first, *others}:
            return joint
    names = " and ".join(map(situation.name, (first, *others)))
    raise FormateurError(f"{names} have one figure together; give each its own")


def _describe_unknown(name: str, situation: Situation, parties: Mapping[str, Party]) -> str:
    if anachronism := situation.party_names.explain_anachronism(name):
        return anachronism
    similar = nearest(name, (party.label for party in parties.values()))
    remedy = f"did you mean {similar}? Otherwise count" if similar else "count"
    return (
        f"the record has no party {name!r}; {remedy} it among the others, or add it with an overlay"
    )
