"""The page of a chamber as a poll would leave it. Its address carries the seats.

A static site cannot apportion seats, but it can show them: the page has the coalition builder for
every party that a poll may seat, and its script takes their seats from the address.
"""

from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any
from urllib.parse import quote_plus, urlencode

from formateur.analysis.goals.question import build_question
from formateur.polling.electoral_law import chamber_size, electoral_system_of
from formateur.record.model.schema import Party
from formateur.record.situation import Situation
from formateur.report.answers.assumptions import assume
from formateur.report.answers.forecast import Forecast, forecast
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import phrase, plain_note, say_note
from formateur.report.document.reports import Report
from formateur.report.document.sections import Lead, RecordNote, SeatCount
from formateur.report.parts.counts import chamber_count
from formateur.report.polity.ballot_builder import VoteBuilder
from formateur.report.polity.coalition_builder import CoalitionBuilder, majority_builder
from formateur.report.wording.naming import Names
from formateur.web.addresses import POLL_SUFFIX, place_of
from formateur.web.views.polity_page import PolityPage

SPARE_PARTIES = tuple(
    f"new_party_{number}" for number in range(1, 7)
)  # for names that a poll brings
REST = "unassigned"


def takes_polls(situation: Situation) -> bool:
    """True if seats follow from national shares of the vote, so that there is a poll page."""
    system, chamber = electoral_system_of(situation), situation.composition()
    is_proportional = system is not None and bool(system.method) and not system.uneven
    has_room = len(situation.parties) + len(SPARE_PARTIES) < chamber.whole.members
    is_contested = len(chamber.parties) > 1 and build_question(situation, "successor") is not None
    return is_proportional and has_room and is_contested


def poll_address(situation: Situation, poll: str) -> str:
    """Return the relative address of a typed poll, with the seats that it gives.

    Raises
    ------
    SentenceError
        If the poll is not understood, or does not add up.

    Examples
    --------
    >>> import formateur as fm
    >>> germany = fm.load("Germany").on("2025-11-01")
    >>> poll_address(germany, "SPD 50%, FDP 30%, Volt (new) 20%").partition("#")[2]
    'seats=spd:315,fdp:189,volt:126:Volt'
    """
    fragment = urlencode({"seats": _list_seats(situation, poll)}, safe=":,")
    return f"{place_of(situation.period)}{POLL_SUFFIX}.html?if={quote_plus(poll)}#{fragment}"


def _list_seats(situation: Situation, poll: str) -> str:
    """Return each party's id and seats, and its name too if the page does not know it."""
    after, rows = assume(situation, poll).after, _with_every_party(situation).composition().parties
    seats = sorted(after.composition().parties.items(), key=lambda pair: -pair[1])
    parts = []
    for party, number in seats:
        name = Names(after).label(party).replace(",", " ").replace(":", " ")
        parts.append(f"{party}:{number}" if party in rows else f"{party}:{number}:{name}")
    return ",".join(parts)


def poll_page(
    situation: Situation, poll: str | None = None, *, server: object = None, **context: Any
) -> str:
    """Render the page. With a ``poll``, which only the server has, it has that poll's forecast."""
    page = PollPage(situation, poll=poll)
    return page.html(in_site=True, server=server, **context)


@dataclass(frozen=True, eq=False)
class PollPage(PolityPage):
    """The builder for a chamber whose seats are placeholders, until the script replaces them."""

    poll: str | None = None
    TEMPLATE = "poll.html.j2"

    @cached_property
    def shown(self) -> Situation:
        """The situation with a seat for every party that a poll may seat."""
        return _with_every_party(self.situation)

    @cached_property
    def counts(self) -> list[SeatCount]:
        """The bare chamber."""
        return [*filter(None, [chamber_count(self.shown)])]

    @cached_property
    def builders(self) -> list[CoalitionBuilder]:
        """The builder for a majority, under the pledges of the day."""
        builder = majority_builder(self.shown, self.counts[0], knows_leader=False)
        return [builder] if builder else []

    @cached_property
    def held_vote(self) -> None:
        """None, since the present chamber's votes are not those of a poll's."""

    @cached_property
    def votes(self) -> list[VoteBuilder]:
        """None, since the seats are not known until the script has read them."""
        return []

    @cached_property
    def awaited_vote(self) -> None:
        """None, since the present chamber's vote is not that of a poll's."""

    @property
    def builder_data(self) -> dict[str, Any] | None:
        """What the builder's script reads, with the groups that are free for unknown parties."""
        seats = _list_seats(self.situation, self.poll) if self.poll else None
        return {
            **(super().builder_data or {}),
            "spare": SPARE_PARTIES,
            "rest": REST,
            "seats": seats,
        }

    @cached_property
    def forecast(self) -> Forecast:
        """The chances if the poll took the place of the average."""
        return forecast(self.situation, self.poll or "", with_context=False)

    @property
    def method(self) -> tuple[str, ...]:
        """How the poll was turned into seats."""
        return assume(self.situation, self.poll).notes if self.poll else ()

    @cached_property
    def report(self) -> Report:
        """A report with only a title, since the seats come from the address."""
        note = RecordNote((say_note("page-poll-seats"),))
        return Report("page", self.headline, (Lead((plain_note(self.headline),)), note))

    @cached_property
    def wait(self) -> None:
        """None, since the present chamber's wait is not that of a poll's."""

    @property
    def seat_sources(self) -> Evidence:
        """Empty, since the seats come from the reader's poll."""
        return ()

    @property
    def headline(self) -> str:
        """The title, which is the same for every poll."""
        return phrase("page-poll-title", chamber=Names(self.situation).chamber())

    @property
    def provenance(self) -> str:
        """Always a scenario."""
        return "scenario"


def _with_every_party(situation: Situation) -> Situation:
    """Seat today's parties, those that have lost their seats, and spare ones, in that order."""
    today, members = situation.composition(), chamber_size(situation, situation.day)
    if members != today.whole.members:  # a poll gives no overhang seats
        resized = situation.period.constitution.resized({today.chamber: members}, situation.day)
        situation = replace(situation, procedure=resized.on(situation.day))
    parties = {
        **{key: party for key, party in situation.parties.items() if not party.follows},
        **{
            key: Party(name=phrase("page-key-others"), independents=True)
            for key in (*SPARE_PARTIES, REST)
        },
    }
    room = members - 2 * len(parties)
    seats = {
        key: (1 if key in SPARE_PARTIES else 2)
        + max(room, 0) * today.seats_of(key) // today.whole.members
        for key in parties
    }
    seats = seats if room >= 0 else dict.fromkeys(parties, 1)
    seats[REST] += members - sum(seats.values())
    by_group = {key: {"": number} for key, number in seats.items()}
    return replace(situation, parties={**situation.parties, **parties}, seats=by_group, vacant={})
