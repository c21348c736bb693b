"""The plan of a brief's lead: which news and findings it tells, in which order, nothing twice.

The brief, the pages, the timeline and the feeds all take their first sentences from here.
"""

from collections.abc import Iterable, Iterator
from dataclasses import field, replace
from datetime import timedelta
from functools import cached_property
from itertools import filterfalse

from formateur.analysis.agenda import Phase, is_vote_called
from formateur.analysis.assessment import Assessment, assess
from formateur.analysis.findings.deadlock import (
    EndedMandate,
    EndedTalks,
    FailedSittings,
    find_sitting_on_vacancy,
    is_walkout,
    main_disputes,
)
from formateur.analysis.findings.defeats import AnnouncedBoycott, FallenGovernment
from formateur.analysis.findings.finding import RECENT_DAYS, Finding
from formateur.analysis.findings.government import (
    CabinetSupport,
    Crisis,
    Incumbent,
    NoSuccessor,
    has_countable_cabinet,
)
from formateur.analysis.findings.key_vote import KeyVote
from formateur.analysis.findings.negotiations import (
    Caretaker,
    CoalitionTalks,
    Formateur,
    LargestParty,
    PendingAct,
    is_election_fresh,
)
from formateur.analysis.findings.obstacles import (
    FrontRunners,
    UndeclaredParties,
)
from formateur.analysis.findings.reasons import repeats_veto
from formateur.analysis.findings.standings import VoteAhead
from formateur.analysis.stability import CabinetType
from formateur.frozen import frozen_dataclass
from formateur.record.derived.bargaining import current_talks
from formateur.record.derived.party_sizes import is_chamber_pending
from formateur.record.events import (
    Act,
    Agreement,
    Attempts,
    GovernmentChange,
    Notice,
    Talks,
)
from formateur.record.events.offices import Withdrawn
from formateur.record.model.event import Entry
from formateur.record.polity import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.messages import phrase
from formateur.report.document.sections import SeatCount, Sentence, Tag
from formateur.report.lead import lead_dates, lead_government, lead_talks
from formateur.report.lead.crisis_news import crisis_of_day, with_recent_crisis
from formateur.report.lead.lead_dates import Ahead
from formateur.report.lead.lead_deadlock import marked_news
from formateur.report.lead.lead_words import Words, word_finding
from formateur.report.parts.counts import (
    ballot_count,
    chamber_count,
    government_count,
    vote_count,
    with_boycott,
)
from formateur.report.parts.news import (
    LONG_WAIT,
    Development,
    News,
    Weight,
    days_to_last_step,
    select_news,
)
from formateur.report.wording.assemble import mark_if_own
from formateur.report.wording.count_evidence import days_evidence
from formateur.report.wording.drafts import Draft, compose, draft
from formateur.report.wording.fact_evidence import head_evidence

MAX_NEWS = 2
MAX_SENTENCES = 5  # beyond which a lead takes no second reason for a wait


@frozen_dataclass()
class Outlook:
    """The lead and the bars of a situation; each is worked out at its first use.

    Examples
    --------
    >>> import formateur as fm
    >>> print(Outlook(fm.load("Iraq").on("2022-02-06")).lead[1])
    The Sadrists, Siyada and the KDP are behind the boycott.
    """

    situation: Situation = field(repr=False)

    @cached_property
    def assessment(self) -> Assessment:
        """What is so on that day."""
        return assess(self.situation)

    @cached_property
    def lead(self) -> tuple[Sentence, ...]:
        """The opening paragraph: the news, the obstacle, the next date, outside pressure."""
        return compose(self.situation, self._drafts)

    @cached_property
    def summary(self) -> Sentence:
        """Who leads or is trying to, and by how much, without the news of the day."""
        return mark_if_own(compose(self.situation, [self._summary])[0], self.situation)

    def compose_after_lead(self, drafts: Iterable[Draft]) -> tuple[Sentence, ...]:
        """Word a later paragraph: people named in the lead get their surname, but no pronoun."""
        later = [message.amend(follows=False) for message in drafts]
        return compose(self.situation, [*self._drafts, *later])[len(self.lead) :]

    @property
    def told_events(self) -> list[Entry]:
        """The events that the sentences of the lead rest on."""
        return [entry for message in self._drafts for entry in message.entries]

    # --- the order of the sentences ---------------------------------------------------------------

    @cached_property
    def _drafts(self) -> list[Draft]:
        """The sentences of the lead: news, state of play, dates, pressure."""
        situation, phase = self.situation, self.assessment.phase
        last_count = self.assessment.last_count
        leading, following = self._marked_news()
        opening = [
            *self._opening(leading),
            self._word(last_count) if last_count else None,
            *map(self._word, filterfalse(self._is_in_news, self.assessment.circumstances)),
            *following,
        ]
        closing = [
            *(item.draft for item in self.ahead),
            None if phase is Phase.GOVERNMENT else lead_dates.other_election(situation),
            lead_dates.outside_pressure(situation),
        ]
        others = [*filter(None, (*opening, *closing))]
        reasons = self._reasons(others)
        told = [entry for item in others for entry in item.entries]
        for fact in self.assessment.lasting:
            entry = fact.evidence[0]
            if entry not in told:
                leads = entry.is_news and entry.day == situation.day and not (self._news or leading)
                opening.insert(0 if leads else len(opening), self._word(fact))
        return [*filter(None, (*opening, *reasons, *closing))]

    def _opening(self, marked: list[Draft]) -> list[Draft | None]:
        """Put today's marked news after the day's other news, and before all that is older."""
        if self.lost_ballot:
            return [*self._news_drafts(), *self._defeat(), *marked]
        if self._news and self._news[0].draft.entries[0].day < self.situation.day:
            return [*marked, *self._news_drafts(), *self._state_of_play()]
        return [*self._news_drafts(), *marked, *self._state_of_play()]

    def _marked_news(self) -> tuple[list[Draft], list[Draft]]:
        """Split the marked news: today's lead, except on election day or the eve of a vote."""
        situation, vote, news = self.situation, self.assessment.vote, marked_news(self.situation)
        is_eve = vote is not None and vote.day is not None and (vote.day - situation.day).days <= 1
        is_todays = any(item.entries[0].known == situation.day for item in news)
        if not is_todays and self._news:
            return [], []
        if is_eve or not is_todays or situation.state.election_day == situation.day:
            return [], news[:1]
        return news, []

    def _reasons(self, others: list[Draft]) -> list[Draft]:
        """Word the reasons for a wait that the other sentences leave untold, and room for."""
        wait, told = self.assessment.wait, [entry for item in others for entry in item.entries]
        disputes, obstacle = main_disputes(self.assessment.disputes), self.assessment.obstacle
        reasons: list[Finding] = [item for item in disputes if not repeats_veto(item, obstacle)]
        attempt = wait and (wait.suspension or wait.last_attempt)
        if isinstance(attempt, FailedSittings) and len(others) + len(reasons) >= MAX_SENTENCES:
            attempt = None  # a dispute says more, and the background has the count
        if attempt and not self._is_in_news(attempt) and attempt.evidence[0] not in told:
            reasons.insert(0, attempt)
        if not wait and (sitting := find_sitting_on_vacancy(self.situation)):
            reasons.append(sitting)
        return [*map(self._word, reasons[: max(1, MAX_SENTENCES - len(others))])]

    @cached_property
    def failed_sittings(self) -> FailedSittings | None:
        """The run of failures, if the lead tells it in place of a vote that has no day."""
        standing, wait = self.assessment.standing, self.assessment.wait
        if not (isinstance(standing, VoteAhead) and standing.day is None) or self.lost_ballot:
            return None
        attempt = wait.last_attempt if wait and not wait.suspension else None
        return attempt if isinstance(attempt, FailedSittings) else None

    def _needs_own_sentence(self, failed: FailedSittings) -> bool:
        """True for a defeat of the last week or a reported count; others are background."""
        if self.failed_sittings or self.lost_ballot:
            return False
        if self._recent_news and self._recent_news.ballot:
            return False
        is_recent = (self.situation.day - failed.last).days <= RECENT_DAYS
        return is_recent or isinstance(failed.evidence[0].what, Attempts)

    @property
    def tells_failures(self) -> bool:
        """True if the lead says how often the pending vote has failed."""
        attempt = self.assessment.wait.last_attempt if self.assessment.wait else None
        if not isinstance(attempt, FailedSittings):
            return False
        return self.failed_sittings is not None or self._word(attempt) in self._drafts

    def _word(self, finding: Finding) -> Draft:
        return word_finding(finding, Words(self.situation, self.assessment.vote))

    @cached_property
    def _summary(self) -> Draft:
        return replace(self._word(self.assessment.standing), is_standing=True)

    def _news_drafts(self) -> Iterator[Draft | None]:
        situation = self.situation
        yield from (item.draft for item in self._news)
        if self._news and self._news[0].ballot and (days_to_last_step(situation) or 0) >= LONG_WAIT:
            yield draft("news-wait-ended", days=days_to_last_step(situation)).resting_on(
                days_evidence(
                    situation, situation.state.election_day or situation.day, situation.day
                )
                + head_evidence(situation)
            )
        is_elected = situation.state.election_day == situation.day
        if (is_elected and self.assessment.phase is not Phase.TALKS) or is_chamber_pending(
            situation
        ):
            yield from lead_talks.election_news(situation)

    def _defeat(self) -> Iterator[Draft]:
        """Say what had been declared before a vote that failed, and if a later ballot is won."""
        eve, vote = self._eve, self.assessment.vote
        if eve and (declared := self.assessment.declarations):
            yield word_finding(declared, Words(eve.situation, eve))
        if vote and vote.later_win:
            yield self._word(vote.later_win)

    def _state_of_play(self) -> Iterator[Draft | None]:
        """Yield the summary, recent news and the obstacle, without repeating today's news."""
        standing, obstacle = self.assessment.standing, self.assessment.obstacle
        recent = self._recent_news.draft if self._recent_news else None
        if self._is_in_news(standing) and self.assessment.phase is Phase.GOVERNMENT:
            if isinstance(standing, Crisis) and obstacle and not self._is_in_news(obstacle):
                yield self._word(obstacle)
            return
        if self.failed_sittings:
            yield None if self._is_in_news(standing) else recent
            yield replace(self._word(self.failed_sittings), is_standing=True)
        elif self._is_in_news(standing):
            yield recent
        elif is_election_fresh(self.situation):
            yield from (self._summary, recent)
        else:
            yield from (recent, self._summary)
        if isinstance(obstacle, CoalitionTalks) and self._is_in_news(obstacle):
            yield self._word(obstacle).amend(stage="mentioned")
        elif obstacle and not self._gives_way_to_dispute(obstacle):
            yield self._word(obstacle)

    def _gives_way_to_dispute(self, obstacle: Finding) -> bool:
        """True for what a lead says only for want of a reason."""
        is_filler = isinstance(obstacle, LargestParty | FrontRunners | UndeclaredParties)
        return is_filler and bool(self.assessment.disputes) and not is_vote_called(self.situation)

    def _is_in_news(self, finding: Finding) -> bool:
        """True if the news of the lead has as good as told a finding."""
        situation, told = self.situation, [*filter(None, (*self._news, self._recent_news))]
        match finding:
            case CabinetSupport(cabinet_type=CabinetType.MAJORITY):
                is_elected = situation.state.election_day == situation.day
                return is_elected and lead_government.is_told_by_type(situation)
            case VoteAhead(day=None):  # that the vote failed says that it is still to come
                return bool(self._recent_news and self._recent_news.ballot)
            case FailedSittings():
                return not self._needs_own_sentence(finding)
            case FallenGovernment() if finding.day == situation.day:
                return True
        return any(_tells(item, finding, situation) for item in told)

    @cached_property
    def ahead(self) -> list[Ahead]:
        """What the lead says is to come: a date, the stakes, or else whose turn it is."""
        turn, selected = self.assessment.turn, lead_dates.select_ahead(self.assessment)
        if turn and self.assessment.phase is Phase.GOVERNMENT:
            return [Ahead(self._word(turn))]
        if turn and not (selected or self._is_in_news(turn)):
            return [Ahead(self._word(turn))]
        return [*filterfalse(self._is_date_told, selected)]

    def _is_date_told(self, ahead: Ahead) -> bool:
        vote = self.assessment.vote
        if ahead.kind == "vote":
            return bool(vote and vote.day) and self.lost_ballot is None  # by the summary
        if ahead.draft.tag is Tag.UNREPORTED:
            return False
        acts = (item.event for item in self._news if isinstance(item.event, Act))
        return ahead.kind == "mandate" and any(act.outcome == "extended" for act in acts)

    # --- which news -------------------------------------------------------------------------------

    @cached_property
    def _news(self) -> list[News]:
        """The news of the day, and a crisis of the last week; none if a later day was asked for."""
        situation = self.situation
        votes = [ballot.entry for ballot in situation.ballots_today]
        votes += [entry for entry in situation.entries if entry.event.kind == "elected"]
        has_own_vote = any(entry.overlay for entry in votes)
        if situation.requested_day and situation.state.government_since and not has_own_vote:
            return []
        today = select_news(situation)
        main = _main_news(today, situation)
        if self.assessment.is_forming and not situation.are_steps_unknown:
            is_successor = main and isinstance(main[0].event, GovernmentChange)
            if is_successor:
                return crisis_of_day(today)
            return main + [
                item for item in today if item.event and item.event.fate and item not in main
            ]
        return with_recent_crisis(main, situation)

    @cached_property
    def _recent_news(self) -> News | None:
        """The main news of the last week, on a day without news or a candidate."""
        standing = self.assessment.standing
        if self._news or self.assessment.phase is Phase.GOVERNMENT:
            return None
        if self.assessment.vote and not (isinstance(standing, VoteAhead) and standing.day is None):
            return _recent_collapse(self.situation)
        news = _news_of_week(self.situation)
        if news is None or news.weight < Weight.TALKS:
            return None
        return None if news.weight is Weight.OFFICE else news  # a new monarch is an aside

    @cached_property
    def lost_ballot(self) -> RecordedBallot | None:
        """The vote that failed today, if that is the news and its goal is still to be reached."""
        if not self.assessment.is_forming or self.situation.day <= self.situation.period.begins:
            return None
        ballot = self._news[0].ballot if self._news else None
        return ballot if ballot and ballot.recorded != "passed" else None

    @cached_property
    def _eve(self) -> KeyVote | None:
        return self.assessment.lost_vote.eve if self.assessment.lost_vote else None

    # --- bars -------------------------------------------------------------------------------------

    @cached_property
    def counts(self) -> tuple[SeatCount, ...]:
        """The seat counts that go with the lead: one, or under a president one per chamber."""
        return tuple(filter(None, self._counts()))

    def _counts(self) -> Iterator[SeatCount | None]:
        situation, vote = self.situation, self.assessment.vote
        if self.lost_ballot:
            yield self._count_before_defeat(self.lost_ballot)
        elif vote and vote.has_positions and not vote.is_between_sittings:
            yield vote_count(vote.analysis)
        elif self.assessment.is_forming:
            yield chamber_count(situation, current_talks(situation)[1])
        elif situation.is_presidential:
            chambers = situation.procedure.chambers.items()
            names = [name for name, chamber in chambers if not chamber.joins]
            yield government_count(situation, names[0]) or chamber_count(situation)
            yield from (government_count(situation, name) for name in names[1:])
        else:
            is_partisan = has_countable_cabinet(situation)
            yield (is_partisan and government_count(situation)) or chamber_count(situation)

    def _count_before_defeat(self, ballot: RecordedBallot) -> SeatCount | None:
        """Return the result or, if it is not on record, the positions of the evening before."""
        # Of several candidates who were rejected in turn, the lead reports the strongest.
        rivals = [other for other in self.situation.ballots_today if other.step == ballot.step]
        rivals = [other for other in rivals if other.candidate]
        strongest = max(rivals, key=_votes_for, default=ballot)
        result = ballot_count(strongest if ballot.candidate else ballot, self.situation)
        if result is None and is_walkout(ballot, self.situation):
            held = (other for other in self.situation.ballots_today if other.step == ballot.step)
            result = ballot_count(next(held), self.situation)
        if result and isinstance(self.assessment.declarations, AnnouncedBoycott) and self._eve:
            return with_boycott(result, self._eve.boycotting, self._eve.situation)
        if result or self._eve is None:
            return result
        count = vote_count(self._eve.analysis)
        return replace(count, title=phrase("seats-title-eve", title=count.title))


def _votes_for(ballot: RecordedBallot) -> int:
    return (ballot.tally.in_favour.used if ballot.tally.in_favour else None) or 0


def _tells(news: News, finding: Finding, situation: Situation) -> bool:
    """True if one news item has as good as told a finding."""
    match finding, news.event:
        case Incumbent() | Caretaker(), GovernmentChange():
            return True
        case NoSuccessor(is_vacant=False), _:  # so soon, that goes without saying
            return news.is_crisis
        case Crisis(), event:
            return event == finding.evidence[0].what
        case CoalitionTalks(parties=parties), Talks(parties=talking) | Agreement(parties=talking):
            return {*parties} == {*situation.parties_of(talking)}
        case EndedMandate(day=day) | EndedTalks(day=day), Act() | Withdrawn() | Talks():
            return news.draft.entries[0].day == day
        case FallenGovernment(), _:
            return news.ballot is not None
        case Formateur() | PendingAct(), _:
            return news.change in (Development.ACTED, Development.ELECTED)
    return False


def _main_news(news: list[News], situation: Situation) -> list[News]:
    if is_vote_called(situation):  # the vote matters more than how it came to be called
        news = [item for item in news if item.weight >= Weight.OFFICE]
    if not news:
        return []
    if news[0].weight is Weight.GOVERNMENT:
        return _news_of_government(news)
    if news[0].ballot:  # that its winner took office goes without saying
        news = [item for item in news if item.change is not Development.TOOK_OFFICE]
    news = _without_returned_mandate(news, situation)
    return news[:1] + [item for item in news[1:MAX_NEWS] if item.weight >= Weight.TALKS]


def _without_returned_mandate(news: list[News], situation: Situation) -> list[News]:
    """Leave out the grant of a mandate whose end leads: told second, it reads as a new one."""
    first = news[0]
    if not (isinstance(first.event, Act) and first.event.ends_mandate(situation.procedure)):
        return news
    earlier = situation.entries[: situation.entries.index(first.draft.entries[0])]
    acts = [entry for entry in earlier if isinstance(entry.what, Act)]
    return [item for item in news if item.draft.entries[0] not in acts]


def _news_of_government(news: list[News]) -> list[News]:
    """Select the vote on a government, or else the first item: the rest is how it came about."""
    vote = next((item for item in news if item.ballot and item.weight is Weight.GOVERNMENT), None)
    if vote is None:
        return news[:1]
    notices = [item for item in news if isinstance(item.event, Notice)]
    # Who is elected and gives up on the same day has done both.
    gone = [
        item for item in news if item.change is Development.RESIGNED and item.person == vote.person
    ]
    return [*notices, vote, *gone]


def _entries_of_week(situation: Situation) -> list[Entry]:
    since = max(situation.day - timedelta(days=RECENT_DAYS), situation.period.begins)
    return [entry for entry in situation.valid_entries if since <= entry.day != situation.day]


def _news_of_week(situation: Situation) -> News | None:
    """Return the latest news that was more than minor: it has overtaken whatever came before."""
    for day in sorted({entry.day for entry in _entries_of_week(situation)}, reverse=True):
        news = select_news(situation.on(day, known=situation.known))
        if news and news[0].weight > Weight.MINOR:
            is_caretaker = getattr(news[0].event, "status", None) == "caretaker"
            return crisis_of_day(news)[0] if is_caretaker else news[0]
    return None


def _recent_collapse(situation: Situation) -> News | None:
    """Return that talks have just ended: no other older news is told beside a candidate."""
    has_talks = any(isinstance(entry.what, Talks) for entry in _entries_of_week(situation))
    if not has_talks or is_vote_called(situation):
        return None
    news = _news_of_week(situation)
    return news if news and isinstance(news.event, Talks) and news.event.do == "end" else None
