"""The outlook of a day: which question its brief answers, and the sentences that answer it.

The brief, the pages, the timeline and scenarios all take their first sentences from here.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from datetime import timedelta
from enum import StrEnum
from functools import cached_property

from formateur.analysis.counts.positions import Position
from formateur.analysis.findings.finding import RECENT_DAYS, Finding
from formateur.analysis.findings.government import find_dependency, find_government
from formateur.analysis.findings.negotiations import (
    find_election_ahead,
    find_provisional_count,
    find_talks_obstacle,
    find_turn,
    find_wait,
    is_election_fresh,
)
from formateur.analysis.goals.candidates import UnnamedCandidate
from formateur.analysis.goals.pending_votes import called_vote, default_goal, next_vote
from formateur.analysis.queries import analyze, next_election
from formateur.analysis.results import Analysis
from formateur.analysis.stability import assess_stability
from formateur.analysis.vote_arithmetic import turns_on_quorum
from formateur.constitution.occasions import is_formality
from formateur.record.bargaining import current_talks
from formateur.record.events import Talks
from formateur.record.party_sizes import has_majority, is_chamber_pending, largest_parties
from formateur.record.situation import RecordedBallot, Situation
from formateur.report.document.messages import phrase
from formateur.report.document.sections import SeatCount, Sentence
from formateur.report.lead import lead_dates, lead_government, lead_talks  # noqa: F401 - they register wordings
from formateur.report.lead.lead_vote import VoteLead
from formateur.report.lead.lead_words import Words, word_finding
from formateur.report.listings.wait_precedents import LONG_WAIT
from formateur.report.parts.counts import ballot_count, chamber_count, government_count, vote_count
from formateur.report.parts.news import News, Weight, days_waited, select_news
from formateur.report.wording.assemble import mark_if_own
from formateur.report.wording.drafts import Draft, compose, draft

MAX_NEWS = 2
LEADING_SHARE = 0.4  # of the largest party's seats


class Story(StrEnum):
    """What the brief of a day is about."""

    GOVERNMENT = "government"  # one in office
    VOTE = "vote"  # the next one, or a candidate
    TALKS = "talks"  # nobody is a candidate yet
    DISSOLUTION = "dissolution"


@dataclass(frozen=True)
class Outlook:
    """The lead and the bars of a situation; each is worked out at its first use.

    Examples
    --------
    >>> import formateur as fm
    >>> outlook = Outlook(fm.load("Israel").on("2026-11-27"))
    >>> [sentence.key for sentence in outlook.lead]
    ['candidate-blocked', 'obstacle-veto', 'next-mandate']
    """

    situation: Situation = field(repr=False)

    @cached_property
    def analysis(self) -> Analysis | None:
        """The analysis of the next vote, or of the government being formed; else None."""
        situation, step = self.situation, next_vote(self.situation)
        is_over = situation.day > situation.formation.ends and situation.state.government_since
        if not self._is_vote_called and (situation.state.is_dissolved or is_over):
            return None
        if step and is_formality(situation.procedure, step):
            sitting = analyze(situation, "sitting")
            if self._has_failed_at(step) or (sitting and sitting.is_blocked):
                return self._strongest(sitting)
            return self._strongest(analyze(situation, "government"))
        goal = "sitting" if called_vote(situation) else default_goal(situation)
        return None if goal == "successor" else self._strongest(analyze(situation, goal))

    @property
    def _is_vote_called(self) -> bool:
        """True if a day is set for a vote that is more than a formality."""
        called = called_vote(self.situation)
        return bool(called and not is_formality(self.situation.procedure, called.step))

    def _has_failed_at(self, step: str | None) -> bool:
        ballots = [ballot for ballot in self.situation.ballots if ballot.step == step]
        return bool(ballots) and ballots[-1].recorded != "passed"

    def _strongest(self, analysis: Analysis | None) -> Analysis | None:
        """Narrow an analysis to the mandate's holder or, in an open race, the front runner."""
        if analysis is None:
            return None
        nominee = self.situation.track.nominee if self.situation.track else None
        if nominee and nominee in analysis.candidates:
            own = replace(analysis, candidates=(nominee,))
            # A formateur may be building a government for somebody else to lead.
            return analyze(self.situation, "government") if VoteLead(own).is_disowned else own
        election = next_election(self.situation) if analysis.question.is_sitting else None
        if election is None or election.winner or turns_on_quorum(analysis):
            return analysis
        # Of a candidate's ballots the last is taken, at which the fewest votes win.
        return max(election.ballots[-1], key=lambda prospect: prospect.min_votes).analysis

    @cached_property
    def _vote(self) -> VoteLead | None:
        """The sentences on the pending vote; None if it has no serious candidate."""
        if self.analysis is None:
            return None
        lead, situation = VoteLead(self.analysis), self.situation
        if lead.is_toppled:
            return None
        if self.analysis.question.is_sitting:
            step = situation.procedure.steps.get(lead.step)
            is_vote = step is None or (step.form == "sitting" and called_vote(situation))
            is_leading = self.analysis.question.votes[0].leads
            return lead if lead.who or is_vote or not is_leading else None
        if lead.who is None or lead.is_stale:
            return None
        nominee = situation.track.nominee if situation.track else None
        backers = {position.party for position in lead.positions_with(Position.FOR)}

        is_serious = nominee == lead.candidate or len(backers) > 1 or self.analysis.is_secured

        is_leading = self.analysis.question.votes[lead.count.vote].leads
        return lead if is_serious and is_leading else None

    @cached_property
    def story(self) -> Story:
        """What the brief is about."""
        state = self.situation.state
        if state.is_dissolved and not self._is_vote_called:
            return Story.DISSOLUTION
        if self._vote and (self._is_vote_called or not state.government_since):
            return Story.VOTE
        is_head_of_state = self._vote and default_goal(self.situation) == "sitting"
        if state.government_since:
            return Story.VOTE if is_head_of_state and self._is_contested else Story.GOVERNMENT
        return Story.TALKS

    @property
    def _is_contested(self) -> bool:
        """True if the vote that is pending under a sitting government elects the head of state."""
        assert self._vote  # noqa: S101 - asked only then
        step = self.situation.procedure.steps.get(self._vote.step)
        office = self.situation.procedure.head_of_state_office
        return step is not None and office is not None and step.fills == office

    @property
    def open_analysis(self) -> Analysis | None:
        """The analysis if its goal is still to be reached, so that routes to it matter."""
        analysis, situation = self.analysis, self.situation
        if analysis is None or self.story not in (Story.VOTE, Story.TALKS):
            return None
        if self.story is Story.TALKS:
            government = analyze(situation, "government")
            is_hung = largest_parties(situation) and not has_majority(situation)
            if government is None or not (is_hung and government.question.chooses_cabinet):
                return None
            return government if _has_likely_leader(government) else None
        vote = self._vote
        is_aimless = vote and vote.who is None and vote.kind != "quorum"  # nobody stands yet
        return None if analysis.is_secured or is_aimless or (vote and vote.is_settled) else analysis

    @property
    def lead_covers_route(self) -> bool:
        """True if the lead already gives the first route: who is in talks, or could abstain."""
        obstacle = self._obstacle if not self.lost_ballot else None
        is_talks = obstacle is not None and obstacle.key in ("obstacle-talks", "talks-coalition")
        is_pivot = obstacle is not None and obstacle.key == "obstacle-pivot"
        return is_talks or bool(is_pivot and obstacle and obstacle.arguments["is_abstention"])

    @property
    def lead_mentions_new_election(self) -> bool:
        """True if the lead says when a new election would follow."""
        due = self._next_date
        return bool(
            due and (due.key == "next-tries" or due.arguments.get("consequence") == "election")
        )

    # --- sentences --------------------------------------------------------------------------------

    @cached_property
    def _summary(self) -> Draft:
        match self.story:
            case Story.VOTE if self._vote:
                return self._vote.summary
            case Story.GOVERNMENT:
                return word_finding(
                    find_government(self.situation, assess_stability(self.situation)),
                    Words(self.situation),
                )
            case Story.DISSOLUTION:
                return word_finding(find_election_ahead(self.situation), Words(self.situation))
        return word_finding(find_wait(self.situation), Words(self.situation))

    @cached_property
    def _obstacle(self) -> Draft | None:
        match self.story:
            case Story.VOTE if self._vote:
                return self._vote.obstacle
            case Story.GOVERNMENT if stability := assess_stability(self.situation):
                return self._word(find_dependency(stability))
            case Story.TALKS:
                return self._word(find_talks_obstacle(self.situation))
        return None

    def _word(self, finding: Finding | None) -> Draft | None:
        return word_finding(finding, Words(self.situation)) if finding else None

    @cached_property
    def _next_date(self) -> Draft | None:
        """The sentence on the next date that matters, unless another sentence gives it."""
        situation = self.situation
        is_forming = self.story in (Story.VOTE, Story.TALKS)
        vote = self._vote if self._vote and self._vote.when else None
        is_safe = bool(self._vote and self._vote.is_safe)
        message = lead_dates.missed_outcome(situation)
        message = message or lead_dates.next_date(situation, is_forming=is_forming, is_safe=is_safe)
        if message and message.key == "next-vote" and vote and not self.lost_ballot:
            return None  # the summary has its date
        news_keys = {item.draft.key for item in self._news}
        if message and message.key == "next-mandate" and "news-mandate-extended" in news_keys:
            return None
        if self.story is Story.GOVERNMENT and situation.track and situation.track.nominee:
            return self._word(find_turn(situation)) or message
        if message is None and self.story is Story.TALKS:
            news_keys |= {self._recent_news.key} if self._recent_news else set()
            is_mentioned = not news_keys.isdisjoint(("news-act", "news-passed"))
            return None if is_mentioned else self._word(find_turn(situation))
        return message

    @cached_property
    def _news(self) -> list[News]:
        """The news of the day; none if a later day was asked for, to which it is no news."""
        situation = self.situation
        if situation.requested_day and situation.state.government_since:
            return []
        news = select_news(situation)
        if self._is_vote_called:  # the vote matters more than how it came to be called
            news = [item for item in news if item.weight >= Weight.OFFICE]
        if news and news[0].weight is Weight.GOVERNMENT:  # the rest is how it came about
            votes = [item for item in news if item.ballot and item.weight is Weight.GOVERNMENT]
            notices = [item for item in news if item.draft.key == "news-notice"]
            # Who is elected and gives up on the same day has done both.
            winners = {
                item.draft.arguments.get("who") for item in votes if item.draft.key == "news-passed"
            }
            gone = [
                item
                for item in news
                if item.draft.key == "news-resigned" and item.draft.arguments["who"] in winners
            ]
            return [*notices, *votes, *gone] if votes else news[:1]
        if news and news[0].ballot:  # that its winner took office goes without saying
            news = [item for item in news if item.draft.key != "news-took-office"]
        return news[:1] + [item for item in news[1:MAX_NEWS] if item.weight >= Weight.TALKS]

    @cached_property
    def lost_ballot(self) -> RecordedBallot | None:
        """The vote that failed today, if that is the news and its goal is still to be reached."""
        ballot = self._news[0].ballot if self._news else None
        is_lost = ballot and ballot.recorded != "passed" and self.story in (Story.VOTE, Story.TALKS)
        is_later = self.situation.day > self.situation.formation.begins
        return ballot if is_lost and is_later else None

    @cached_property
    def _eve(self) -> VoteLead | None:
        """How the vote that failed today stood the evening before."""
        ballot = self.lost_ballot
        analysis = analyze(self.situation.eve, "sitting") if ballot else None
        lead = VoteLead(analysis) if analysis else None
        return lead if lead and ballot and lead.step == ballot.step else None

    def _drafts(self) -> Iterator[Draft | None]:
        """Yield the sentences of the lead in order: news, state of play, dates, pressure."""
        situation = self.situation
        yield from (item.draft for item in self._news)
        if self._news and self._news[0].ballot and (days_waited(situation) or 0) >= LONG_WAIT:
            yield draft("news-wait-ended", days=days_waited(situation))
        is_elected = situation.state.election_day == situation.day and self.story is not Story.TALKS
        if is_elected or is_chamber_pending(situation):
            yield from lead_talks.election_news(situation)
        if self.lost_ballot:
            yield self._eve.explain_defeat(self.lost_ballot) if self._eve else None
            yield self._vote.later_win if self._vote else None
        else:
            yield from self._state_of_play(is_elected=is_elected)
        yield self._word(find_provisional_count(situation))
        yield self._next_date
        if self.story is not Story.GOVERNMENT:
            yield lead_dates.other_election(situation)
        yield lead_dates.outside_pressure(situation)

    def _state_of_play(self, *, is_elected: bool) -> Iterator[Draft | None]:
        """Yield the summary, recent news and the obstacle, without repeating today's news."""
        if self.story is Story.GOVERNMENT:
            is_new = any(item.draft.key == "news-government" for item in self._news)
            is_mentioned = is_new and self._summary.key == "government-tenure"
            if is_mentioned or (is_elected and self._summary.key == "government-majority"):
                return
        recent = self._recent_news
        if self._summary.key == "vote-awaited" and recent and "task" in recent.arguments:
            yield recent  # that the vote failed says that it is still to come
        elif is_election_fresh(self.situation):
            yield from (self._summary, self._recent_news)
        else:
            yield from (self._recent_news, self._summary)
        news = [*(item.draft for item in self._news), recent]
        talking = {
            message.arguments["parties"]
            for message in news
            if message and message.key in ("news-talks", "news-agreement")
        }
        obstacle = self._obstacle
        if (
            obstacle
            and obstacle.key == "talks-coalition"
            and obstacle.arguments["parties"] in talking
        ):
            obstacle = obstacle.amend(stage="mentioned")
        yield obstacle

    @cached_property
    def _recent_news(self) -> Draft | None:
        """The main news of the last week, on a day without news or a candidate."""
        situation = self.situation
        is_quiet = self.story in (Story.TALKS, Story.DISSOLUTION)
        is_quiet = is_quiet or self._summary.key == "vote-awaited"
        if self._news or not (is_quiet or self.story is Story.VOTE):
            return None
        since = max(situation.day - timedelta(days=RECENT_DAYS), situation.formation.begins)
        recent = [entry for entry in situation.valid_entries if since <= entry.day]
        if not (is_quiet or any(isinstance(entry.what, Talks) for entry in recent)):
            return None
        days = {entry.day for entry in recent}
        for day in sorted(days - {situation.day}, reverse=True):
            news = select_news(situation.on(day, known=situation.known))
            if news and news[0].weight > Weight.MINOR:  # it has overtaken whatever came before
                if not is_quiet:  # with a candidate, only that their talks have collapsed
                    is_collapse = news[0].draft.key == "news-talks" and not self._is_vote_called
                    return (
                        news[0].draft
                        if is_collapse and news[0].draft.arguments["do"] == "end"
                        else None
                    )
                is_aside = news[0].weight is Weight.OFFICE and not news[0].ballot  # a new monarch
                return news[0].draft if news[0].weight >= Weight.TALKS and not is_aside else None
        return None

    @cached_property
    def lead(self) -> tuple[Sentence, ...]:
        """The opening paragraph: the news, the obstacle, the next date, outside pressure."""
        return compose(self.situation, self._drafts())

    @cached_property
    def summary(self) -> Sentence:
        """Who leads or is trying to, and by how much, without the news of the day."""
        return mark_if_own(compose(self.situation, [self._summary])[0], self.situation)

    @property
    def obstacle(self) -> Sentence | None:
        """The one obstacle or dependency, worded to follow `summary`."""
        return self._compose_after_summary(self._obstacle)

    @property
    def next_date(self) -> Sentence | None:
        """The next date and what failure brings, worded to follow `summary`."""
        return self._compose_after_summary(self._next_date)

    def compose_after_lead(self, drafts: Iterable[Draft]) -> tuple[Sentence, ...]:
        """Word a later paragraph: people named in the lead get their surname, but no pronoun."""
        later = [message.amend(follows=False) for message in drafts]
        return compose(self.situation, [*self._drafts(), *later])[len(self.lead) :]

    def _compose_after_summary(self, message: Draft | None) -> Sentence | None:
        return compose(self.situation, [self._summary, message])[1] if message else None

    # --- bars -------------------------------------------------------------------------------------

    @cached_property
    def counts(self) -> tuple[SeatCount, ...]:
        """The seat counts that go with the lead: one, or under a president one per chamber."""
        return tuple(filter(None, self._counts()))

    def _counts(self) -> Iterator[SeatCount | None]:
        situation = self.situation
        if self.lost_ballot:
            yield self._count_before_defeat(self.lost_ballot)
        elif self.story is Story.VOTE and self._vote and self._vote.has_positions:
            yield vote_count(self._vote.analysis)
        elif self.story in (Story.VOTE, Story.TALKS):
            yield chamber_count(situation, current_talks(situation)[1])
        elif situation.is_presidential:
            chambers = situation.procedure.chambers.items()
            names = [name for name, chamber in chambers if not chamber.joins]
            yield government_count(situation, names[0]) or chamber_count(situation)
            yield from (government_count(situation, name) for name in names[1:])
        else:
            is_partisan = not situation.cabinet.status
            yield (is_partisan and government_count(situation)) or chamber_count(situation)

    def _count_before_defeat(self, ballot: RecordedBallot) -> SeatCount | None:
        """Return the result or, if it is not on record, the positions of the evening before."""
        # Of several candidates who were rejected in turn, the lead reports the strongest.
        rivals = [other for other in self.situation.ballots_today if other.step == ballot.step]
        rivals = [other for other in rivals if other.candidate]
        strongest = max(rivals, key=_votes_for, default=ballot)
        result = ballot_count(strongest if ballot.candidate else ballot, self.situation)
        if result or self._eve is None:
            return result
        count = vote_count(self._eve.analysis)
        return replace(count, title=phrase("seats-title-eve", title=count.title))


def _has_likely_leader(analysis: Analysis) -> bool:
    """False if nobody is named, and the first route is led by a party far behind the largest."""
    leader = analysis.routes[0].leader if analysis.routes else None
    seats = analysis.situation.composition().parties
    if not (isinstance(leader, UnnamedCandidate) and leader.party):
        return True
    return seats.get(leader.party, 0) >= LEADING_SHARE * max(seats.values())


def _votes_for(ballot: RecordedBallot) -> int:
    return (ballot.tally.in_favour.used if ballot.tally.in_favour else None) or 0
