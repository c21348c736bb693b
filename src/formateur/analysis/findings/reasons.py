"""Why a wait goes on: the record's reasons and the count's, in the order of their weight.

The count comes first only if a vote is near or firmly blocked. On the eve of Iraq's sitting that is
the boycott. In Germany, two days after talks ended, no vote is in sight, and the record leads:

>>> import formateur as fm
>>> iraq = fm.load("Iraq").on("2022-02-06")
>>> germany = fm.load("Germany").on("2017-11-21")
>>> [fm.assess(day).reasons[0].kind for day in (iraq, germany)]
['boycott', 'ended_talks']
"""

import re
from dataclasses import dataclass
from functools import cached_property
from operator import attrgetter

from formateur.analysis.findings.causes import (
    BlockingCoalition,
    Gridlock,
    NeededVotes,
    NothingToCount,
    NotOnRecord,
    OpenRace,
    Turnout,
)
from formateur.analysis.findings.deadlock import (
    AppointedHead,
    EndedMandate,
    EndedTalks,
    FailedSittings,
    OpenDispute,
    RecordSilence,
    SuspendedSittings,
    find_added_pledge,
    find_appointed_head,
    find_awaited_step,
    find_candidate_change,
    find_disputes,
    find_ended_attempt,
    find_failed_sittings,
    find_latest_news,
    find_prerequisite,
    find_silence,
    find_suspension,
    has_given_up,
    main_disputes,
)
from formateur.analysis.findings.defeats import Defeat, find_absentees, find_fall
from formateur.analysis.findings.election_lead import find_election_lead, is_election_fresh
from formateur.analysis.findings.entitlements import find_rival_claims
from formateur.analysis.findings.finding import RECENT_DAYS, Finding, first_found
from formateur.analysis.findings.government import find_crisis
from formateur.analysis.findings.key_vote import KeyVote, LaterBallot
from formateur.analysis.findings.lasting import find_stayed_dissolution
from formateur.analysis.findings.negotiations import (
    CoalitionTalks,
    ProposedTalks,
    find_cordon,
    find_deal_of_day,
    find_largest_party,
    find_parallel_talks,
    find_proposal,
    find_talks,
)
from formateur.analysis.findings.obstacles import Boycott, UndeclaredParties, Veto
from formateur.analysis.findings.waiting import (
    ChosenLeader,
    find_chosen_leader,
    find_election_ahead,
    find_formateur,
    is_known_candidacy,
)
from formateur.analysis.goals.candidates import mandate_holders
from formateur.record.model.event import is_earlier
from formateur.record.situation import Situation, eve_of

# Causes that only say what the record or the count lacks.
ABSENCES = (NotOnRecord, NothingToCount, OpenRace)
IMPASSES = (OpenDispute, FailedSittings, SuspendedSittings)
# By priority.
PROGRESS_FINDERS = (find_appointed_head, find_chosen_leader, find_rival_claims, find_talks)


@dataclass(frozen=True)
class WaitReasons:
    """What explains a wait; ``vote`` is the hardest on the way, if one can be counted."""

    situation: Situation
    vote: KeyVote | None

    @cached_property
    def disputes(self) -> tuple[OpenDispute, ...]:
        """The main disputes that are current, oldest first."""
        current = [dispute for dispute in self._main_disputes if dispute.is_current]
        return tuple(sorted(current, key=attrgetter("since")))

    @cached_property
    def dated_disputes(self) -> tuple[OpenDispute, ...]:
        """The other main ones that are still given as a reason, after all newer reasons.

        After a deal, or with the votes for a called vote, only one over the result or the
        procedure can still hold it up.
        """
        dated = [dispute for dispute in self._main_disputes if not dispute.is_current]
        talks = find_talks(self.situation)
        has_deal = talks is not None and talks.has_deal and 2 * talks.seats > talks.members
        attempt = self.last_attempt
        if attempt and getattr(attempt, "outcome", None) != "completed":
            has_deal = False  # it has failed since, and the dispute may be why
        is_in_sight = self.situation.incoming.parties or (self.vote and self.vote.day)
        if has_deal or (self._has_votes and is_in_sight):
            return tuple(dispute for dispute in dated if dispute.over in ("result", "procedure"))
        return tuple(dated)

    @property
    def earlier_disputes(self) -> tuple[OpenDispute, ...]:
        """The main disputes that a deal may have overtaken, though no end is on record."""
        given = (*self.disputes, *self.dated_disputes)
        return tuple(dispute for dispute in self._main_disputes if dispute not in given)

    @cached_property
    def _main_disputes(self) -> tuple[OpenDispute, ...]:
        return main_disputes(find_disputes(self.situation))

    @cached_property
    def suspension(self) -> SuspendedSittings | None:
        """That parliament does not sit."""
        return find_suspension(self.situation)

    @property
    def suspended_voting(self) -> FailedSittings | None:
        """The failed votes before a `suspension`, without which it makes no sense."""
        attempt = self.last_attempt
        return attempt if self.suspension and isinstance(attempt, FailedSittings) else None

    @cached_property
    def last_attempt(self) -> Finding | None:
        """The latest failed sitting, ended mandate or ended talks; with the votes, only today's."""
        ended = find_ended_attempt(self.situation)
        if self._has_votes:
            return ended if ended and ended.day == self.situation.day else None
        found = (ended, find_failed_sittings(self.situation))
        return max(filter(None, found), key=lambda item: item.evidence[-1].day, default=None)

    @property
    def _has_votes(self) -> bool:
        if self.vote is None or not self.vote.is_settled:
            return False
        return not has_given_up(self.vote.person, self.situation)

    @property
    def _is_vote_near(self) -> bool:
        day = self.vote.day if self.vote else None
        return day is not None and (day - self.situation.day).days <= RECENT_DAYS

    @property
    def _recent_fall(self) -> Finding | None:
        """The government's end within the last week, while nobody is trying to form the next."""
        situation = self.situation
        fall = find_fall(situation) or find_crisis(situation)
        if fall is None or (situation.day - fall.day).days > RECENT_DAYS:
            return None
        if self._is_vote_near or self._has_votes or not situation.awaits_government:
            return None
        holders = mandate_holders(situation)
        return fall if all(has_given_up(holder, situation) for holder in holders) else None

    def explain(self, causes: tuple[Finding, ...]) -> tuple[Finding, ...]:
        """Merge the reasons on record with the ``causes`` of the count's verdict."""
        situation, cause = self.situation, causes[0]
        if isinstance(cause, Defeat):
            return self._explain_defeat(cause)
        is_dissolved = situation.state.dissolution and not find_stayed_dissolution(situation)
        if is_dissolved and not self._is_vote_near:  # the chamber sits on
            return _found(find_election_ahead(situation), find_ended_attempt(situation))
        if situation.is_counting:
            count = find_election_lead(situation)
            return _found(count, *self.disputes, find_latest_news(situation))
        if situation.head_elect and (chosen := find_chosen_leader(situation)):
            return _found(chosen, find_talks(situation))  # no vote is left to count
        recorded = self._recorded(cause)
        if fall := self._recent_fall:
            reasons = self._with_candidate_change(_in_order(fall, recorded))
            return _found(*reasons, *self.dated_disputes, find_formateur(situation))
        if recorded or self._is_vote_near or not self._is_empty(cause):
            reasons = self._with_candidate_change(self._arrange(causes, recorded))
        else:
            reasons = self._with_candidate_change(())
            if not self.dated_disputes:
                return self._admit(cause, reasons)
        reasons = self._with_news(self._with_dated_disputes(reasons))
        first, *others = reasons
        silence = find_silence(situation, has_reason=True)
        return _found(first, self._fall_before(first), *others, self._way_on(reasons), silence)

    def _with_dated_disputes(self, reasons: tuple[Finding, ...]) -> tuple[Finding, ...]:
        """Add the `dated_disputes` after the ``reasons``, but before talks that are older still."""
        dated = self.dated_disputes
        if dated and len(reasons) > 1 and isinstance(talks := reasons[-1], CoalitionTalks):
            is_older = talks.evidence[0].day < dated[0].since
            if is_older:
                return *reasons[:-1], *dated, talks
        return reasons + dated

    def _with_candidate_change(self, reasons: tuple[Finding, ...]) -> tuple[Finding, ...]:
        """Put first who was named or withdrew today, unless one of the ``reasons`` is as new.

        For want of any reason that is told for a week, and for longer before a dated dispute.
        """
        situation, change = self.situation, find_candidate_change(self.situation)
        if change is None or not situation.awaits_government or self._is_vote_near:
            return reasons
        entry = change.evidence[0]
        if is_known_candidacy(entry, situation):
            return reasons
        if entry.day < situation.day and reasons:
            return reasons
        if (situation.day - entry.day).days > RECENT_DAYS and not self.dated_disputes:
            return reasons
        for reason in _found(*reasons, find_latest_news(situation)):
            if not all(is_earlier(told, entry, situation.entries) for told in reason.evidence):
                return reasons
        return change, *reasons

    def _fall_before(self, reason: Finding) -> Finding | None:
        """Return the fall, within the last week, of the government that a new head replaces."""
        appointed = self.situation.government.appointed
        if not isinstance(reason, AppointedHead) or appointed is None:
            return None
        eve = eve_of(appointed, self.situation)
        fall = find_fall(eve)
        return fall if fall and (self.situation.day - fall.day).days <= RECENT_DAYS else None

    def _recorded(self, cause: Finding) -> tuple[Finding, ...]:
        """Return what last failed, what is disputed, and how far the parties have come."""
        block = cause if self._is_firm_block(cause) else None
        disputes = [dispute for dispute in self.disputes if not repeats_veto(dispute, block)]
        attempt = self.suspension or self.last_attempt
        stuck = _found(attempt, self.suspended_voting, *disputes)
        if isinstance(attempt, EndedTalks | EndedMandate) and disputes:
            has_moved_on = (disputes[-1].since - attempt.day).days > RECENT_DAYS
            if has_moved_on:
                stuck = _found(*disputes, attempt)
        if not self.situation.awaits_government:
            return stuck
        if self._is_vote_near:
            return _found(*stuck, find_deal_of_day(self.situation))
        if self._has_votes:
            return _found(*stuck, self._talks_since(cause))
        progress = first_found(PROGRESS_FINDERS, self.situation)
        found = _found(*stuck, progress, find_parallel_talks(self.situation))
        has_candidate = self.vote is not None and self.vote.person is not None
        return found if found or has_candidate else _found(find_cordon(self.situation))

    def _talks_since(self, pledges: Finding) -> CoalitionTalks | None:
        """Return a recent deal, or talks that began with or after the pledges and are none yet."""
        talks = find_talks(self.situation)
        if talks and _is_deal(talks):
            is_recent = (self.situation.day - talks.evidence[0].day).days <= RECENT_DAYS
            return talks if is_recent else None
        if talks is None or talks.has_deal:
            return None
        is_newer = all(entry.day <= talks.evidence[0].day for entry in pledges.evidence)
        return talks if is_newer else None

    def _with_news(self, reasons: tuple[Finding, ...]) -> tuple[Finding, ...]:
        """Add the latest news, if it is newer than all that the reasons rest on."""
        news = find_latest_news(self.situation) or find_added_pledge(self.situation)
        days = (entry.day for reason in reasons for entry in reason.evidence)
        return (*reasons, news) if news and all(day < news.day for day in days) else reasons

    def _explain_defeat(self, defeat: Defeat) -> tuple[Finding, ...]:
        situation = self.situation
        absent = find_absentees(situation.ballots_today[-1], situation)
        unannounced = None if defeat.cause == "boycott" else absent
        ended = None if isinstance(self.last_attempt, FailedSittings) else self.last_attempt
        step = find_awaited_step(situation)
        return _found(
            defeat,
            unannounced,
            ended,
            *self.disputes,
            *self.dated_disputes,
            step if step and (step.day or step.is_retry) else None,
        )

    def _arrange(
        self, causes: tuple[Finding, ...], recorded: tuple[Finding, ...]
    ) -> tuple[Finding, ...]:
        """Put the count first if it decides, and leave it out if the record says more."""
        cause = causes[0]
        if not recorded:
            return causes
        if self._is_empty(cause):
            return recorded
        if self._is_firm_block(cause) and recorded[0] == find_deal_of_day(self.situation):
            return recorded + causes  # the rivals of the mandate's holder have signed
        if self._is_vote_near or self._is_firm_block(cause):
            return causes + recorded
        if self.disputes:  # even enough pledges are then no deal
            return recorded
        if self._has_votes and all(map(_is_deal, recorded)):
            return recorded + causes
        if self._has_votes or all(isinstance(item, FailedSittings) for item in recorded):
            return *recorded, cause  # how thin a margin is explains no wait
        return recorded

    def _is_firm_block(self, cause: Finding) -> bool:
        """True unless the count is open, or is for a sitting or a candidate only supposed."""
        if self.vote is None or not self.vote.analysis.is_blocked:
            return False
        if has_given_up(self.vote.person, self.situation) or self.vote.fuller_ballot:
            return False
        if isinstance(cause, Boycott):
            return self.vote.day is not None
        holders = mandate_holders(self.situation)
        return isinstance(cause, Veto | LaterBallot) or self.vote.person in holders

    def _is_empty(self, cause: Finding) -> bool:
        """True for a cause that is outdated, holds of nearly every count, or is about nobody."""
        if self.vote and self.vote.fuller_ballot and not isinstance(cause, LaterBallot):
            return True
        if isinstance(cause, NeededVotes):
            return not (cause.needs_each and self._is_vote_near)
        if isinstance(cause, Gridlock | BlockingCoalition) and self.vote:
            return self.vote.person is None and self.vote.analysis.question.chooses_cabinet
        return isinstance(cause, (*ABSENCES, UndeclaredParties, Turnout))

    def _way_on(self, reasons: tuple[Finding, ...]) -> Finding | None:
        """Return the step awaited after a deal or before a vote, or else the office to fill."""
        is_stuck = any(isinstance(item, IMPASSES) for item in reasons)
        is_eve = self._is_vote_near and isinstance(reasons[0], IMPASSES)  # and no count tells it
        has_failed = isinstance(reasons[0], EndedMandate) and reasons[0].outcome != "completed"
        is_thwarted = has_failed or self._is_firm_block(reasons[0])
        has_deal = any(map(_is_deal, reasons)) and not is_thwarted
        if self._has_votes or has_deal or is_eve:
            return find_awaited_step(self.situation)
        return find_prerequisite(self.situation) if is_stuck and not self._is_vote_near else None

    def _admit(self, cause: Finding, change: tuple[Finding, ...]) -> tuple[Finding, ...]:
        """Say what is known and, unless a ``change`` is news, that the record has no reason."""
        situation = self.situation
        change = _found(find_added_pledge(situation), *change)
        if cause == NotOnRecord("talks") and not change and situation.day not in situation.gap:
            seats = find_largest_party(situation) or find_election_lead(situation)
            return _found(seats, cause, find_latest_news(situation))
        is_news = situation.day in situation.gap or situation.day in situation.period.result_days
        if not change and is_election_fresh(situation) and is_news:
            change = _found(find_election_lead(situation))
        if change:
            count = cause if isinstance(cause, NeededVotes | UndeclaredParties) else None
            return _found(*change, count, find_latest_news(situation))
        news, silence = find_latest_news(situation), find_silence(situation, has_reason=False)
        is_void = isinstance(cause, NotOnRecord | OpenRace | Gridlock | BlockingCoalition)
        is_void |= isinstance(cause, NothingToCount) and situation.is_presidential
        if is_void and not situation.are_steps_unknown:
            latest = news or find_proposal(situation)
            return _found(latest, silence, find_formateur(situation))
        return _found(cause, news, silence)


def explain_crisis(situation: Situation) -> tuple[Finding, ...]:
    """Return a cabinet's setback of the last week, and any news that goes with it."""
    crisis = find_crisis(situation)
    if crisis is None or (situation.day - crisis.day).days > RECENT_DAYS:
        return ()
    return _found(crisis, find_latest_news(situation))


def find_search_for_successor(situation: Situation) -> tuple[Finding, ...]:
    """Return how a formation stands that goes on beside a government with full powers."""
    if situation.awaits_government or not situation.state.government_track(situation.procedure):
        return ()
    return _found(find_formateur(situation), find_talks(situation), find_ended_attempt(situation))


def with_lasting_facts(
    reasons: tuple[Finding, ...], lasting: tuple[Finding, ...]
) -> tuple[Finding, ...]:
    """Add the ``lasting`` facts that the ``reasons`` leave untold; first, if there is no reason."""
    told = [entry for reason in reasons for entry in reason.evidence]
    untold = tuple(fact for fact in lasting if fact.evidence[0] not in told)
    if untold and isinstance(reasons[0], RecordSilence | ProposedTalks):
        return untold + tuple(item for item in reasons if not isinstance(item, RecordSilence))
    return reasons + untold


def repeats_veto(dispute: OpenDispute, obstacle: Finding | None) -> bool:
    """True if a dispute is between the very parties of an ally's veto, which says it already."""
    if not isinstance(obstacle, Veto) or dispute.over != "procedure":
        return False
    return {*dispute.between} <= {*obstacle.allies, *obstacle.parties}


def repeats_ending(reason: Finding, attempt: Finding | None) -> bool:
    """True if ``reason`` is an older dispute about the very thing that has ended an ``attempt``."""
    if not isinstance(reason, OpenDispute) or not isinstance(attempt, EndedTalks | EndedMandate):
        return False
    subject = re.sub(r"^(an?|the) ", "", reason.about)
    return not reason.is_current and subject in (attempt.why or "")


def _in_order(fall: Finding, recorded: tuple[Finding, ...]) -> tuple[Finding, ...]:
    """Put a ``fall`` before the ``recorded`` reasons, unless the first of these is newer."""
    days = [entry.day for reason in recorded[:1] for entry in reason.evidence]
    is_overtaken = any(day > fall.evidence[0].day for day in days)
    return (*recorded, fall) if is_overtaken else (fall, *recorded)


def _is_deal(finding: Finding) -> bool:
    if isinstance(finding, CoalitionTalks):
        return finding.stage == "agreed"
    return isinstance(finding, AppointedHead | ChosenLeader)


def _found(*findings: Finding | None) -> tuple[Finding, ...]:
    return tuple(filter(None, findings))
