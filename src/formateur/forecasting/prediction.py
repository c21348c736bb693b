"""Which forecasts a situation gets, and why it gets no other. All numbers here are unrounded."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from datetime import date, timedelta
from enum import StrEnum
from functools import cached_property

from formateur.analysis.assessment import assess
from formateur.analysis.goals.candidates import party_of
from formateur.analysis.stability import CabinetType, assess_stability
from formateur.errors import FormateurError
from formateur.forecasting.cabinets import (
    MIN_DRAWS,
    CabinetForecast,
    forecast_cabinets,
    opportunity_after,
)
from formateur.forecasting.next_vote import NextVote, given_next_vote
from formateur.forecasting.opportunity import Opportunity
from formateur.forecasting.poll_average import average_on, average_polls
from formateur.forecasting.precedents import HALF, years_between
from formateur.forecasting.record_features import formateur
from formateur.forecasting.simulation import (
    CALIBRATED_DAYS,
    ElectionForecast,
    forecast_election,
    horizon,
    without_fringe,
)
from formateur.forecasting.survival import BANDS, LAST_STRETCH_YEARS, Tenure
from formateur.forecasting.talks import TalksForecast
from formateur.forecasting.track_record import track_record
from formateur.forecasting.weights import Weights, weights_on
from formateur.polling.electoral_law import (
    chamber_size,
    electoral_system_of,
    known_parties,
    reference_polity,
)
from formateur.record.derived.bargaining import rounds_of_talks, running_round
from formateur.record.derived.completeness import is_count_current
from formateur.record.events import Scheduled
from formateur.record.model.polls import MIN_TOTAL, Poll, PollAverage, list_members
from formateur.record.polity import Situation
from formateur.storage.waits import SMALL_PARTY, Wait, all_waits

IMMINENT_DAYS = 90  # so shortly before an election, it decides who governs next
TYPED_POLL_AGE = timedelta(days=7)  # a single poll errs no less than an average of the usual age


class Unavailable(StrEnum):
    """The reason why a forecast is not given."""

    UNTESTED = "untested"  # the coalition model was not scored in this polity
    PRESIDENTIAL = "presidential"
    NO_SEATS = "no_seats"
    NO_CABINET = "no_cabinet"  # none of parties with full powers
    UNSUPPORTED = "unsupported"  # a minority at a count that is out of date
    UNPLACED_PARTNER = "unplaced_partner"  # the range of the cabinet is unknown
    ELECTION_NEAR = "election_near"
    ELECTION_PASSED = "election_passed"  # its result is not on record
    DISTRICTS = "districts"
    NO_POLLS = "no_polls"  # no full one of the last year, and since the last election


@dataclass(frozen=True, eq=False)
class PollForecast:
    """The chain from a poll average to seats to cabinets.

    Attributes
    ----------
    election_day
        None if the election is more than `CALIBRATED_DAYS` away, or has no date: the result is
        then that of a vote on the day of the average.
    cabinets
        None if a party `Opportunity.needs_position`.
    is_day_set
        False if ``election_day`` is only the last day on which it may be held.
    """

    average: PollAverage
    election_day: date | None
    election: ElectionForecast
    opportunity: Opportunity
    cabinets: CabinetForecast | None
    is_day_set: bool


@dataclass(frozen=True, eq=False)
class Prediction:
    """The forecasts for a situation; each is worked out at its first use.

    A ``poll`` takes the place of the average.

    Examples
    --------
    >>> import formateur as fm
    >>> Prediction(fm.load("Iraq").on("2022-02-06")).unavailable
    <Unavailable.UNTESTED: 'untested'>
    >>> str(Prediction(fm.load("Germany").on("2025-02-22")).polls.election_day)
    '2025-02-23'
    """

    situation: Situation = field(repr=False)
    poll: Poll | None = None

    @cached_property
    def unavailable(self) -> Unavailable | None:
        """Why cabinets are not forecast; only `next_vote` and `average` then mean anything."""
        situation, polity = self.situation, reference_polity(self.situation)
        if situation.is_presidential:
            return Unavailable.PRESIDENTIAL
        if not polity.history or polity.id not in track_record()["polities"]:
            return Unavailable.UNTESTED
        seated = situation.composition().parties
        has_parties = not all(situation.parties[party].independents for party in seated)
        return None if has_parties and not situation.has_only_leader else Unavailable.NO_SEATS

    @property
    def weights(self) -> Weights:
        """The vintage that is used."""
        return weights_on(self.situation.day)

    @property
    def has_hindsight(self) -> bool:
        """True if even the oldest weights were fitted on later years too."""
        return self.situation.day.year < self.weights.year

    @property
    def today(self) -> date:
        """The day that was asked about, which may lie after the record's last."""
        return self.situation.requested_day or self.situation.day

    @property
    def is_forming(self) -> bool:
        """True if the present chamber is still to get a government."""
        state, election = self.situation.state, self.next_election
        is_imminent = election and (election - self.situation.day).days <= IMMINENT_DAYS
        # After the last failed mandate only a caretaker and an election are left.
        leads = self.situation.procedure.leads_to_government
        is_over = state.tracks and not any(leads.get(track.step, True) for track in state.tracks)
        return not (state.government_since or state.is_dissolved or is_imminent or is_over)

    @property
    def is_by_districts(self) -> bool:
        """True unless seats are known to follow from the national shares of the vote."""
        system = electoral_system_of(self.situation)
        return system is None or not system.method or system.uneven

    @cached_property
    def next_election(self) -> date | None:
        """The day of the next election, or the last on which it may be; None if not on record."""
        days = [event.due.last_day for event in self._scheduled("election")]
        if (dissolution := self.situation.state.dissolution) and dissolution.election_due:
            days.append(dissolution.election_due)
        return min(days, default=None)

    @cached_property
    def opportunity(self) -> Opportunity:
        """The contenders in the present chamber."""
        return Opportunity.of(self.situation)

    @cached_property
    def cabinets(self) -> CabinetForecast:
        """The chances of this chamber's next cabinet; meaningless if a party needs a position."""
        forecast = forecast_cabinets(self.opportunity, self.weights)
        elected = self.opportunity.mask_of([party_of(self.situation, self.situation.head_elect)])
        if forecast.leads[elected].sum():
            return forecast.given(elected)
        return given_next_vote(forecast, self.next_vote)

    @property
    def is_favorite_blocked(self) -> bool:
        """True if the model favours the party of a formateur who, by the exact count, must lose."""
        vote = assess(self.situation).vote
        if not (vote and vote.person and vote.analysis.is_blocked) or vote.later_win:
            return False
        own = self.opportunity.mask_of([vote.party])
        return vote.person == formateur(self.situation) and self.cabinets.leads[own].sum() > 1 / 2

    @property
    def is_favorite_contradicted(self) -> bool:
        """True if the model gives over half to a cabinet against which the record speaks.

        That is one which has just lost its vote of confidence, or one that nobody is discussing
        while others are. On 22 such days of talks it gave 67% on average, and 36% came.
        """
        situation, opportunity = self.situation, self.opportunity
        if self.cabinets.cabinets.max() <= 1 / 2:
            return False
        favorite = opportunity.members[self.cabinets.likeliest(1)[0]]

        def is_favorite(parties: Iterable[str]) -> bool:
            return bool((opportunity.mask_of(parties) == favorite).all())

        if _is_voted_down(situation):
            return is_favorite(situation.incoming.parties or situation.cabinet.parties)
        discussed = [talks.parties for talks in rounds_of_talks(situation) if not talks.is_over]
        if situation.incoming.parties:
            discussed.append(situation.incoming.parties)
        return bool(discussed) and not any(map(is_favorite, discussed))

    @property
    def are_odds_unreliable(self) -> bool:
        """True if no chance of office is quoted: the favourite is blocked, or contradicted."""
        return self.is_favorite_blocked or self.is_favorite_contradicted

    @cached_property
    def wait(self) -> Wait | None:
        """The wait so far for the first government after an election; None for any other."""
        opportunity, election = self.opportunity, self.situation.state.election_day
        if election is None or not opportunity.is_after_election:
            return None
        shares = opportunity.shares[0]
        return Wait(
            opportunity.polity.file.code,
            election,
            self.situation.days_since_election,
            is_governed=False,
            is_hung=bool(shares.max() < HALF),
            party_count=int((shares >= SMALL_PARTY).sum()),
        )

    @cached_property
    def talks(self) -> TalksForecast | None:
        """The forecast of the length of `wait`; None if there is no such wait."""
        wait = self.wait
        return TalksForecast.of(all_waits(), wait, self.weights["talks"]) if wait else None

    @cached_property
    def survival(self) -> float | Unavailable:
        """The chance that the cabinet is unchanged in a year."""
        situation, election = self.situation, self.next_election
        if election and election < self.today:
            return Unavailable.ELECTION_PASSED
        is_near = election and years_between(situation.day, election) < LAST_STRETCH_YEARS
        if is_near or situation.state.is_dissolved:
            return Unavailable.ELECTION_NEAR
        if (tenure := Tenure.of(situation)) is None:
            return Unavailable.NO_CABINET
        if tenure.remaining_years < LAST_STRETCH_YEARS:
            return Unavailable.ELECTION_NEAR
        governing = self.opportunity.mask_of(situation.cabinet.parties)
        if governing.sum() > 1 and self.opportunity.needs_position[governing].any():
            return Unavailable.UNPLACED_PARTNER
        chance = tenure.chance_to_last(self.weights["survival"])
        if chance < BANDS[0] or is_count_current(situation):
            return chance
        # Old seats may warn of a minority's end, but cannot vouch for its survival.
        stability = assess_stability(situation)
        is_minority = stability and stability.cabinet_type is CabinetType.MINORITY
        return Unavailable.UNSUPPORTED if is_minority else chance

    @property
    def is_president_due(self) -> bool:
        """True if a president who has a hand in the cabinet is to be elected within a year."""
        if self.situation.polity.file.system != "semi-presidential":
            return False
        days = (event.due.last_day for event in self._scheduled("presidential election"))
        return any(0 <= years_between(self.situation.day, day) <= 1 for day in days)

    @cached_property
    def next_vote(self) -> NextVote | None:
        """The vote that is called within a week, in any polity; a poll is about another chamber."""
        return None if self.poll else NextVote.of(self.situation)

    @cached_property
    def average(self) -> PollAverage | None:
        """The poll average, whether or not it gives seats; None without a full poll."""
        situation, polity = self.situation, reference_polity(self.situation)
        if self.poll:
            average = average_polls([self.poll], self.poll.published + TYPED_POLL_AGE)
        else:
            average = average_on(polity, self.today, situation.state.election_day)
        if average is None or sum(average.shares.values()) < MIN_TOTAL:
            return None
        if unknown := {*list_members(*average.shares)} - {*known_parties(situation)}:
            raise FormateurError(
                f"your polls name {min(unknown)!r}, which this record lacks; add it under "
                "'parties', or import them again with formateur update"
            )
        return without_fringe(average, electoral_system_of(situation))

    @cached_property
    def polls(self) -> PollForecast | Unavailable:
        """The forecast of the next election and the cabinet after it, or why there is none."""
        situation, system = self.situation, electoral_system_of(self.situation)
        polity = reference_polity(situation)
        if self.next_election and self.next_election < self.today and not self.poll:
            return Unavailable.ELECTION_PASSED
        if system is None or self.is_by_districts:
            return Unavailable.DISTRICTS
        if (average := self.average) is None:
            return Unavailable.NO_POLLS
        days = (self.next_election - self.today).days if self.next_election else -1
        day = self.next_election if 0 <= days <= CALIBRATED_DAYS else None
        election = forecast_election(
            average,
            system.on(day or self.today),
            chamber_size(situation, day or self.today),
            horizon(polity, average, days if day else 0),
        )
        if not election.seats[:MIN_DRAWS].any():
            return Unavailable.NO_POLLS
        opportunity, cabinets = opportunity_after(election, situation), None
        if not opportunity.needs_position.any():
            cabinets = forecast_cabinets(opportunity, self.weights)
        return PollForecast(average, day, election, opportunity, cabinets, self._is_day_set)

    @property
    def _is_day_set(self) -> bool:
        return any(
            not event.latest
            and (event.due.precision, event.due.last_day) == ("day", self.next_election)
            for event in self._scheduled("election")
        )

    def _scheduled(self, what: str) -> list[Scheduled]:
        events = (entry.what for entry in self.situation.schedule)
        return [item for item in events if isinstance(item, Scheduled) and item.what == what]


def _is_voted_down(situation: Situation) -> bool:
    """True if a government has lost the latest ballot for good, and no talks run."""
    if not situation.ballots or running_round(situation):
        return False
    last = situation.ballots[-1]
    if any(track.step == last.step for track in situation.state.tracks):  # another ballot follows
        return False
    return last.entry.what.is_lost_vote(situation.procedure)
