"""Events as news sentences in the past tense, weighted, for the brief's lead and the timeline.

An event alone does not say whether it is news: that somebody heads the government is news only if
they did not the day before. So `EventReader` compares the event's day with the evening before,
chooses a message, and gives it a `Weight`. Ballots are worded by `ballot_news`.

On 6 May 2025 the German record has three commitments, two incidents, two ballots and a new
government. Friedrich Merz failed with 310 votes, was elected with 325, and took office.
`select_news` ignores the commitments and incidents, and lets the last ballot stand for both:

>>> import formateur as fm
>>> vote, government = select_news(fm.load("Germany").on("2025-05-06"))
>>> vote.weight.name, vote.draft.key, vote.draft.arguments["yes"], vote.draft.arguments["is_retry"]
('GOVERNMENT', 'news-passed', 325, True)
>>> government.weight.name, government.draft.key
('GOVERNMENT', 'news-government')

Which of these a lead tells is decided in ``report/lead/outlook.py``.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import Enum, IntEnum, auto
from functools import cached_property
from itertools import takewhile
from typing import NamedTuple

from formateur.analysis.findings.deadlock import OpenDispute
from formateur.analysis.findings.defeats import decisive_ballot
from formateur.analysis.findings.finding import RECENT_DAYS
from formateur.analysis.findings.negotiations import is_known_candidacy
from formateur.analysis.findings.pressure import PatronAim
from formateur.analysis.results import Analysis
from formateur.constitution.consequences import VotePurpose, is_formality, purpose_of
from formateur.constitution.step_text import acting_body, is_deputy_step, step_label, verb_phrase
from formateur.constitution.steps import Step
from formateur.formatting import past_tense, title_in_sentence, without_article
from formateur.record import events
from formateur.record.derived.bargaining import ends_proposal
from formateur.record.derived.party_sizes import sort_by_size
from formateur.record.derived.patron_acts import PatronAct
from formateur.record.events import ConfidenceVote, Resignation
from formateur.record.events.disputes import stance_of
from formateur.record.events.votes import Announcement
from formateur.record.model.dispute_terms import DisputeTerms
from formateur.record.model.event import Aspect, Entry, EventBody, find_named
from formateur.record.model.fates import Fate
from formateur.record.model.schema import split_of
from formateur.record.polity import Situation
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.messages import Argument, Name, join, phrase
from formateur.report.document.sections import Sentence, Tag
from formateur.report.parts.crises import describe_crisis
from formateur.report.wording.assemble import as_clause
from formateur.report.wording.drafts import Draft, compose, draft
from formateur.report.wording.fact_evidence import (
    amendment_evidence,
    event_evidence,
    rule_evidence,
    sourced_evidence,
)
from formateur.report.wording.naming import Names
from formateur.voting.evaluation import quotas_of
from formateur.voting.tally import Figure

LONG_WAIT = 60  # days after an election
MANY_SEATS = 5  # that fall vacant at once
MANY_PARTNERS = 12  # in one deal
FEW_SEATS = 0.02  # of a chamber: by-elections and single defectors
RULING_DAYS = 90


class Weight(IntEnum):
    """How much a piece of news matters. A lead takes those from ``MINOR`` to ``GOVERNMENT``."""

    BACKGROUND = 0  # an incident, in the record's own text
    PLEDGE = 1
    PROCEDURE = 2  # a vote is called, a candidate withdraws
    MINOR = 3  # a split, a merger; a minister or a speaker goes
    FORMALITY = 4  # a speaker is elected
    TALKS = 5
    MANDATE = 6
    OFFICE = 7  # that of the head of state
    VOTE = 8
    GOVERNMENT = 9  # it is voted on, resigns or takes office
    # A timeline gives these to the events by which a day changed who governs.
    ELECTION = 10
    FALL = 11
    FORMATION = 12


class Development(Enum):
    """What a news item says has happened, where its event alone does not tell."""

    ACTED = auto()
    DISSOLVED = auto()
    ELECTED = auto()
    RESIGNED = auto()
    TOOK_OFFICE = auto()


@dataclass(frozen=True)
class News:
    """A news sentence with its importance, and what it reports.

    That is a ``ballot`` or another ``event``, and perhaps a ``change`` that concerns a ``person``.
    """

    weight: Weight
    draft: Draft
    ballot: RecordedBallot | None = None
    event: EventBody | None = None
    change: Development | None = None
    person: str | None = None
    is_crisis: bool = False  # a government falls, or is in danger: that is news for a week

    @property
    def is_upheaval(self) -> bool:
        """True for a crisis, also one within the procedure, and for an interim head."""
        if isinstance(self.event, events.GovernmentChange):
            return self.event.status is not None
        has_fallen = self.change in (Development.RESIGNED, Development.DISSOLVED)
        is_defeat = self.ballot is not None and self.ballot.recorded == "failed"
        return self.is_crisis or (self.weight is Weight.GOVERNMENT and (has_fallen or is_defeat))

    def reporting(self, change: Development, person: str | None = None) -> "News":
        """Return it as the news of a change."""
        return replace(self, change=change, person=person)


def select_news(situation: Situation) -> list[News]:
    """Return the news of a day, the most important first, and of equals the latest.

    Examples
    --------
    >>> import formateur as fm
    >>> select_news(fm.load("Iraq").on("2022-02-07"))[0].weight.name
    'VOTE'
    """
    reader = EventReader(situation)
    news = []
    for entry in situation.valid_entries:
        if entry.day != situation.day:
            continue
        # An observed event may have happened long before. Only an act is sure to be recent.
        if entry.event.observed and entry.event.kind != "act":
            continue
        if isinstance(entry.what, events.PutForward) and is_known_candidacy(entry, situation):
            continue
        for read in reader.read(entry):
            item = _weigh_ruling(read, situation)
            if item.weight >= Weight.MINOR:
                # The lead goes on to say who is in a new government, and when an election is.
                message = item.draft.amend(cabinet=None, election=None)
                if isinstance(entry.what, events.GovernmentChange) and entry.what.how != "resumed":
                    message = message.taking(Aspect.START)
                news.append(replace(item, draft=message))
    if ballots := situation.ballots_today:
        news.append(ballot_news(decisive_ballot(ballots, situation.procedure), situation))
    # A nomination ends other candidacies, and is the greater news.
    news.sort(key=lambda item: isinstance(item.event, events.PutForward))
    return sorted(news, key=lambda item: item.weight)[::-1]


def _weigh_ruling(item: News, situation: Situation) -> News:
    """Return ``item`` with its weight in a lead, where every ruling is news on its day."""
    ruling = item.event
    if not isinstance(ruling, events.Ruling) or ruling.stays:  # a stay is told while it lasts
        return item
    paths = list(ruling.sets)
    for amendment in situation.procedure.amendments:
        if amendment.id == ruling.applies:
            paths += amendment.set
    if any(situation.stage in path.split(".") for path in paths):
        return replace(item, weight=Weight.OFFICE)  # it changes the very next step
    if ruling.applies or ruling.annuls or ruling.sets:
        return replace(item, weight=Weight.MANDATE)
    return replace(item, weight=max(item.weight, Weight.MINOR))


def recent_rulings(
    situation: Situation, analysis: Analysis | None, in_lead: Sequence[Entry], *, with_quorum: bool
) -> Iterator[Draft]:
    """Yield the court rulings that are the background of the vote of ``analysis``.

    If ``with_quorum`` is set and attendance decides, the first is the ruling that set the quorum.
    Then come the last week's rulings that the lead has not told, such as one that bars a candidate.
    """
    is_quorum_ahead = analysis and analysis.threshold and analysis.threshold.counts == "present"
    is_quorum_lost = any(ballot.recorded == "no_quorum" for ballot in situation.ballots_today)
    if with_quorum and (is_quorum_ahead or is_quorum_lost):
        for rule in reversed(situation.rules_on(situation.day)):
            is_recent = 0 < (situation.day - rule.from_).days <= RULING_DAYS
            sets_quorum = any("quorum" in path.split(".") for path in rule.set)
            if rule.kind == "ruling" and is_recent and sets_quorum:
                yield draft(
                    "news-quorum-ruling",
                    court=court_name(rule.by) if rule.by else None,
                    date=Names(situation).day(rule.from_),
                ).resting_on(amendment_evidence(situation, rule))
                break

    for entry in situation.valid_entries:
        if not isinstance(entry.what, events.Ruling) or entry in in_lead:
            continue
        if (situation.day - entry.day).days > RECENT_DAYS:
            continue
        for item in EventReader(situation).read(entry):
            if item.weight >= Weight.MINOR:
                yield item.draft


def court_name(court: str) -> Name:
    """Return the name of ``court``, with the short form that is used at a second mention."""
    return Name(without_article(court), short=phrase("news-court"))


def day_before(situation: Situation) -> Situation:
    """Return the evening before, also where it belongs to the formation before."""
    polity = situation.polity
    if polity.begins < situation.day <= situation.period.begins:
        return polity.on(situation.day - timedelta(days=1))
    return situation.eve


# --- votes ----------------------------------------------------------------------------------------


def vote_arguments(situation: Situation, step: str) -> dict[str, Argument]:
    """Return the message arguments that describe a vote: its body, purpose, office and task."""
    procedure = situation.procedure
    element = procedure.elements.get(step)
    chamber = procedure.chambers[procedure.chamber_of(element)] if element else None
    return {
        "body": chamber.plain if chamber else None,
        "purpose": purpose_of(procedure, step),
        "office": Names(situation).office(getattr(element, "fills", None)),
        "task": verb_phrase(procedure, step),
    }


def describe_ballot(ballot: RecordedBallot, situation: Situation) -> Sentence:
    """Say how one ballot or lost sitting ended, with its date and figures."""
    return compose(situation, [_ballot_draft(ballot, situation)])[0]


def ballot_news(ballot: RecordedBallot, situation: Situation) -> News:
    """Return the news item for a sitting's last ballot."""
    procedure = situation.procedure
    fills = getattr(procedure.elements.get(ballot.step), "fills", None)
    weight = Weight.GOVERNMENT if procedure.is_on_government(fills) else Weight.VOTE
    if is_formality(procedure, ballot.step) and ballot.recorded == "passed":
        weight = Weight.FORMALITY
    news = News(weight, _sitting_draft(ballot, situation), ballot)
    is_sitting = getattr(procedure.elements.get(ballot.step), "form", "sitting") == "sitting"
    is_on_government = purpose_of(procedure, ballot.step) in ("censure", "confidence")
    if ballot.recorded == "passed" and is_sitting and not is_on_government:
        return news.reporting(Development.ELECTED, ballot.elected or ballot.candidate)
    return replace(news, is_crisis=is_on_government and ballot.step not in procedure.steps)


def _sitting_draft(ballot: RecordedBallot, situation: Situation) -> Draft:
    """Return one sentence for the whole sitting that ``ballot`` ended.

    If the quorum was lost after a failed ballot, it reports that ballot and the walkout. If several
    candidates were rejected in turn, it reports the strongest. Otherwise it reports ``ballot``, and
    says whether its candidate had failed earlier that day.
    """
    failed = [
        other
        for other in situation.ballots
        if (other.day, other.recorded) == (ballot.day, "failed")
    ]
    lost = [other for other in failed if other.step == ballot.step and other.held]
    chosen = _ballot_draft(ballot, situation)
    if ballot.recorded == "no_quorum" and lost:
        chosen = _ballot_draft(lost[0], situation)
        return replace(chosen, key="news-walkout", entries=(*chosen.entries, ballot.entry))
    if ballot.recorded == "failed" and len({other.candidate for other in lost} - {None}) > 1:
        best = max(lost, key=lambda other: _number(other.tally.in_favour) or 0)
        return replace(_ballot_draft(best, situation), key="news-all-rejected")
    rejected = {other.candidate for other in failed} - {None}
    return chosen.amend(is_retry=ballot.candidate in rejected or ballot.elected in rejected)


def _ballot_draft(ballot: RecordedBallot, situation: Situation) -> Draft:
    """Report one ballot: choose its message, and fill in the names and figures."""
    names, procedure = Names(situation), situation.procedure
    subject, rival = _contenders(ballot)
    if getattr(procedure.elements.get(ballot.step), "constructive", False):
        subject = None  # the ballot names the successor, and not whose government is at stake
    who = names.known_person(subject or _government_at(ballot, situation))
    purpose = purpose_of(procedure, ballot.step)
    arguments = {
        **vote_arguments(situation, ballot.step),
        **_ballot_figures(ballot, purpose, subject, rival),
        "date": names.date_of(ballot.entry),
        "who": who,
        "deed": past_tense(verb_phrase(procedure, ballot.step, who)),
        "rival": None,
        "is_retry": False,
    }
    is_contest = len(ballot.tally.votes) > 1 or who is None
    key = _ballot_key(ballot, purpose, is_contest=is_contest)
    form = getattr(procedure.elements.get(ballot.step), "form", "sitting")
    if ballot.recorded in ("no_quorum", "void"):
        arguments["who"] = None
    elif form != "sitting":  # parliament has not voted
        key = "news-consulted"
        arguments |= {"form": form, "is_passed": ballot.recorded == "passed"}
    elif ballot.recorded == "passed":
        arguments["rival"] = names.known_person(rival)
    evidence = event_evidence(situation, ballot.entry)
    gives_quorum = ballot.recorded == "no_quorum" and arguments["present"]
    if gives_quorum or (arguments["yes"] and arguments["needed"]):
        evidence += rule_evidence(situation, ballot.step, ballot.rule.cite)
    return Draft(key, arguments, (ballot.entry,), Tag.BALLOT, evidence=evidence)


def _contenders(ballot: RecordedBallot) -> tuple[str | None, str | None]:
    """Return whom a ballot was about, and their strongest rival."""
    votes = ballot.tally.votes
    ranked = sorted(votes, key=lambda person: -(votes[person].used or 0))
    subject = ballot.elected or ballot.candidate or next(iter(ranked), None)
    return subject, next((person for person in ranked if person != subject), None)


def _ballot_figures(
    ballot: RecordedBallot, purpose: VotePurpose, subject: str | None, rival: str | None
) -> dict[str, Argument]:
    """Return the message arguments for a ballot's votes and thresholds."""
    tally, quotas = ballot.tally, quotas_of(ballot.rule, ballot.composition)
    votes = _number(tally.votes.get(subject or "") or tally.in_favour)
    needed = None if quotas.at_full_attendance else quotas.in_favour
    against = _number(tally.votes[rival] if rival else tally.against) or None
    # A number that was reached does not explain a defeat: another threshold was missed.
    # It does give the margin of a censure at which only the votes in favour are counted.
    gives_margin = purpose == "censure" and ballot.recorded == "passed" and not against
    if needed and (votes or 0) >= needed and not gives_margin:
        needed = None
    return {
        "yes": votes,
        "no": against,
        "needed": needed or None,
        "present": _number(ballot.present),
        "quorum": ballot.quorum,
        "blocking": None if quotas.against_at_most is None else quotas.against_at_most + 1,
    }


def _ballot_key(ballot: RecordedBallot, purpose: VotePurpose, *, is_contest: bool) -> str:
    """Choose the message for a ballot by its outcome and by what it was about."""
    is_passed = ballot.recorded == "passed"
    if ballot.recorded in ("no_quorum", "void"):
        return "news-no-quorum" if ballot.recorded == "no_quorum" else "news-void"
    if purpose == "censure":
        return "news-toppled" if is_passed else "news-survived"
    if purpose == "confidence":
        return "news-confidence-won" if is_passed else "news-confidence-lost"
    if is_passed:
        return "news-passed"
    if purpose == "motion":
        return "news-motion-failed"
    return "news-nobody-elected" if is_contest else "news-rejected"


def _number(figure: Figure | None) -> int | None:
    return figure.used if figure else None


def _nominee_at(ballot: RecordedBallot, situation: Situation) -> str | None:
    """Return who had last been named to lead, if ``ballot`` was on that nominee."""
    procedure = situation.procedure
    step = procedure.steps.get(ballot.step)
    if step is None or step.votes_on != "nominee" or step.fills != procedure.leading_office:
        return None
    nominee = None
    for entry in takewhile(lambda entry: entry.key != ballot.entry.key, situation.valid_entries):
        if isinstance(entry.what, events.Act) and entry.what.gives_mandate(procedure):
            nominee = entry.what.whom
    return nominee


def _government_at(ballot: RecordedBallot, situation: Situation) -> str | None:
    """Return whose government a vote was on, where the record names nobody with it."""
    purpose = purpose_of(situation.procedure, ballot.step)
    if purpose in ("office", "motion"):
        return _nominee_at(ballot, situation)
    eve = situation.on(max(ballot.day - timedelta(days=1), situation.period.begins))
    if purpose == "censure" or ballot.step not in situation.procedure.steps:
        return eve.government.head
    for entry in reversed(situation.valid_entries):
        event, step = entry.what, getattr(entry.what, "step", None)
        fills = getattr(situation.procedure.steps.get(step or ""), "fills", None)
        if entry.day > ballot.day or not situation.procedure.is_on_government(fills):
            continue
        if isinstance(event, events.Act) and event.whom:
            return event.whom
        if isinstance(event, events.HeldBallot) and (event.elected or event.candidate):
            return event.elected or event.candidate
    return eve.government.head


# --- other events ---------------------------------------------------------------------------------


def actor_name(situation: Situation, step: str) -> Name:
    """Return who acts at a step, without the country: *the president*, *parliament*."""
    procedure = situation.procedure
    office = (procedure.steps[step].by or "").split(",")[0]
    deputy = procedure.offices[office].until_filled if office in procedure.offices else None
    if deputy in procedure.offices and situation.is_vacant(office):
        return Name(phrase("lead-acting", office=Names(situation).office(office)))
    return Name(acting_body(procedure, step))


def days_to_last_step(situation: Situation) -> int | None:
    """Return the days since the election, if the first government after it was formed today."""
    state = situation.state
    is_first = state.formation_start is not None and state.formation_start == state.election_day
    return situation.days_since_election if is_first and situation.is_formed_today else None


def describe_visit(entry: Entry, situation: Situation) -> Draft | None:
    """Report a meeting with a patron's envoy; None for any other event, and for a rumour."""
    contact = entry.what
    if not isinstance(contact, events.Contact) or not contact.patron:
        return None
    if entry.event.confidence == "low":
        return None
    return _describe_contact(entry, contact, situation)


def describe_act(act: PatronAct, situation: Situation) -> Draft:
    """Report a visit or a claim for a list that has its day; a rumour is called one."""
    if act.entry and isinstance(act.entry.what, events.Contact):
        message = _describe_contact(act.entry, act.entry.what, situation).amend(date=None)
        return replace(message, key="next-rumour") if act.confidence == "low" else message
    assert act.leverage  # noqa: S101 - it is no visit
    names, outcome = Names(situation), act.outcome
    is_named = act.leverage.over in {*situation.blocs, *situation.parties, *situation.period.people}
    message = draft(
        "deadlock-aim",
        patron=situation.period.patrons[act.patron].name,
        party=names.party(act.leverage.over) if is_named else act.targets[0],
        kind=act.kind,
        wants=act.aim,
        source=act.according_to,
        is_rumour=act.confidence == "low",
        outcome=outcome.says if outcome else None,
        outcome_date=names.day(outcome.date) if outcome else None,
    )
    text = phrase(message.key, **message.arguments)
    sources = (*act.sources, *(outcome.sources if outcome else ()))
    return message.resting_on(sourced_evidence(situation, "pressure", text, sources, act.day))


def _describe_contact(entry: Entry, contact: events.Contact, situation: Situation) -> Draft:
    names = Names(situation)
    known = {*situation.parties, *situation.blocs, *situation.period.people}
    return draft(
        "next-pressure",
        entry,
        envoy=contact.who,
        patron=situation.period.patrons[contact.patron or ""].name,
        hosts=join(names.party(host) if host in known else host for host in contact.meets) or None,
        place=contact.place,
        by_phone=contact.by_phone,
        date=names.date_of(entry),
        is_reported=entry.event.confidence != "high",
    )


def describe_marked(entry: Entry, names: Names) -> Draft:
    """Report an incident or a statement in the record's own words."""
    text = as_clause(entry.what.describe(names.situation).removesuffix("."))
    day = names.date_of(entry)
    return draft("news-marked", entry, date=day, text=text, names_country=names.country in text)


def describe_pressure(aim: PatronAim, names: Names) -> Draft:
    """Report what a patron wanted, who says so, and what came of it."""
    message = draft(
        "deadlock-pressure",
        patron=names.situation.period.patrons[aim.patron].name,
        party=names.party(aim.party),
        wants=aim.wants,
        source=aim.according_to,
        date=names.day(aim.since),
        outcome=aim.outcome,
        outcome_date=names.day(aim.outcome_day) if aim.outcome_day else None,
    )
    text = phrase("deadlock-pressure", **message.amend(outcome=None).arguments)
    timely = [name for name in aim.sources if name not in aim.outcome_sources] or aim.sources
    evidence = sourced_evidence(names.situation, "pressure", text, timely, aim.since)
    if aim.outcome:
        evidence += sourced_evidence(
            names.situation, "pressure", aim.outcome, aim.outcome_sources, aim.outcome_day
        )
    return message.resting_on(evidence)


def dispute_arguments(dispute: DisputeTerms | OpenDispute, names: Names) -> dict[str, Argument]:
    """Return the message arguments that describe a dispute."""
    return {
        "says": dispute.says and dispute.says.removesuffix("."),
        "parties": None if dispute.says else join(map(names.party, dispute.between)),
        "stance": stance_of(dispute.between, dispute.over),
        "about": dispute.about,
    }


def _news(weight: Weight, key: str, /, **arguments: Argument) -> News:
    return News(weight, draft(f"news-{key}", **arguments))


class EventReader:
    """Turns the events of a day into news, by comparing that day with the evening before."""

    def __init__(self, situation: Situation) -> None:
        self.situation, self.procedure = situation, situation.procedure
        self.names = Names(situation)

    @cached_property
    def eve(self) -> Situation:
        """The evening before, which is slow to work out."""
        return day_before(self.situation)

    def read(self, entry: Entry) -> Iterator[News]:
        """Yield the news in an event that is no ballot, election, commitment or date to come.

        There is none if it concerns a deputy, or only restates a fact whose day is not known.
        """
        event = entry.what
        subject = getattr(event, "step", None) or getattr(event, "office", None) or ""
        if not (self.only_restates(entry) or is_deputy_step(subject, self.procedure)):
            yield from self.tell(entry)

    def only_restates(self, entry: Entry) -> bool:
        """Return whether ``entry`` only notes a fact that may have been true for long.

        An ``observed`` event has no known day. It is still recent if it is in a formation's own
        file after the first day, because a formation is followed day by day.
        """
        is_followed = not entry.origin and entry.day > self.situation.period.begins
        return entry.event.observed and not is_followed

    def tell(self, entry: Entry) -> Iterator[News]:
        """Yield the sentences for an event, whether or not it is news."""
        event = entry.what
        if crisis := self._crisis(entry):
            yield crisis
            return
        if message := _describe_deadlock(entry, self.names):
            yield News(Weight.PROCEDURE, message, event=event)
            return
        # Only its note says that a head of state is acting, or has seized power.
        note = entry.event.note if isinstance(event, events.HeadOfStateChange) else None
        for read in (self._offices, self._candidates, self._cabinet, self._parties):
            for item in read(event):
                dated = item.draft.amend(date=self.names.date_of(entry), note=note)
                aspect = Aspect.WITH_NOTE if note else Aspect.WHOLE
                yield replace(
                    item, draft=replace(dated, entries=(entry,), aspect=aspect), event=event
                )

    def _crisis(self, entry: Entry) -> News | None:
        """Return the news of how a government or another leader fell, or survived."""
        event, weight = entry.what, Weight.GOVERNMENT
        match event:
            case events.CabinetChange() if event.fate and not self._changes_deal(event):
                weight = Weight.VOTE
            case ConfidenceVote(outcome=None):
                return None
            case Resignation() if event.offices.keys() - {self.procedure.leading_office}:
                return None
            case Resignation() if self._is_long_announced(entry):
                weight = Weight.MANDATE  # a successor is the greater news
            case events.Notice(title=None) if not event.concerns(self.eve.government.head):
                return None
            case events.TenureEvent():
                pass
            case _:
                return None
        news = News(weight, describe_crisis(entry, self.situation), event=event, is_crisis=True)
        if isinstance(event, Resignation):
            return news.reporting(Development.RESIGNED, event.who)
        return news

    def _is_long_announced(self, entry: Entry) -> bool:
        """Return whether the resignation ``entry`` was announced more than a week before."""
        setback = self.eve.setback
        if setback is None or setback.fate is not Fate.NOTICE:
            return False
        return (entry.day - setback.entry.day).days > RECENT_DAYS

    def _day(self, day: date | None) -> str | None:
        return self.names.day(day) if day else None

    def _offices(self, event: EventBody) -> Iterator[News]:
        """Yield the news in a change of office, an act, a ruling or a dissolution."""
        names = self.names
        match event:
            case events.OfficeChange():
                yield from self._change_of_office(event)
            case events.Act():
                yield from self._act(event)
            case events.Ruling():
                yield from self._ruling(event)
            case events.HeadOfStateChange() if self.eve.head_of_state != event.who:
                office = self.situation.period.file.head_of_state
                title = title_in_sentence(office.title) if office else phrase("news-head-of-state")
                yield _news(
                    Weight.OFFICE, "took-office", who=names.person(event.who), office=title
                ).reporting(Development.TOOK_OFFICE)
            case events.ElectedToOffice():
                winner, title = names.person(event.who), names.office(event.office)
                yield _news(Weight.OFFICE, "elected-only", who=winner, office=title)
            case events.Notice() if who := names.known_person(event.who):
                yield _news(Weight.PROCEDURE, "own-notice", who=who)
            case events.EarlyElection(void_election=True):
                news = _news(Weight.GOVERNMENT, "void-election").reporting(Development.DISSOLVED)
                yield replace(news, is_crisis=True)
            case events.EarlyElection():
                yield replace(
                    self._dissolution(event.election, sits_on=event.sits_on), is_crisis=True
                )

    def _dissolution(self, election: date | None = None, *, sits_on: bool = False) -> News:
        dissolution = self.situation.state.dissolution
        end = self.procedure.ends.get(dissolution.end) if dissolution else None
        sits_on, day = sits_on or bool(end and end.chamber_sits_on), self._day(election)
        return _news(Weight.GOVERNMENT, "dissolved", sits_on=sits_on, election=day).reporting(
            Development.DISSOLVED
        )

    def _change_of_office(self, change: events.OfficeChange) -> Iterator[News]:
        names, eve, procedure = self.names, self.eve, self.procedure
        for office, holder in change.offices.items():
            if is_deputy_step(office, procedure):
                continue
            weight, before = Weight.MINOR, eve.state.holders.get(office)
            if office == procedure.leading_office:
                weight, before = Weight.GOVERNMENT, eve.government.head
            elif office == procedure.head_of_state_office:
                weight, before = Weight.OFFICE, before or eve.head_of_state
            if hasattr(change, "who"):  # a resignation or dismissal names who leaves
                before = change.who
            elif holder == "vacant":  # somebody may be elected and leave on the same day
                before = self._elected_before(change, office) or before
            title = names.office(office)
            if holder == "vacant" and (who := names.known_person(before)):
                key = "ended" if weight is Weight.GOVERNMENT else "left-office"
                if isinstance(change, Resignation):
                    key = "resigned"
                why = getattr(change, "why", None)
                yield _news(weight, key, who=who, office=title, why=why).reporting(
                    Development.RESIGNED, before
                )
            elif holder in ("vacant", "expires"):
                yield _news(Weight.PROCEDURE, "post-open", office=title, change=holder)
            elif holder != before and (who := names.known_person(holder)):
                yield _news(weight, "took-office", who=who, office=title).reporting(
                    Development.TOOK_OFFICE
                )

    def _elected_before(self, change: events.OfficeChange, office: str) -> str | None:
        """Return who was elected to an office earlier on the day of a change to it."""
        entries = self.situation.valid_entries
        earlier = [*takewhile(lambda entry: entry.what is not change, entries)]
        for ballot in reversed(self.situation.ballots_today):
            is_won = ballot.recorded == "passed" and ballot.entry in earlier
            if is_won and getattr(self.procedure.steps.get(ballot.step), "fills", None) == office:
                return ballot.elected or ballot.candidate
        return None

    def _act(self, act: events.Act) -> Iterator[News]:
        """Yield the news in a procedural act, such as a mandate given or returned."""
        if self.situation.state.dissolution and not self.eve.state.dissolution:
            yield self._dissolution()
            if not _named_by(act, self.names):
                return
        if (act.role or act.step in self.procedure.steps) and act.outcome != "skipped":
            yield from ActReader(act, self.names, self.eve).read()

    def _ruling(self, ruling: events.Ruling) -> Iterator[News]:
        names, court = self.names, court_name(ruling.by)
        rules = {rule.id: rule.says for rule in self.procedure.amendments}
        annulled = find_named(ruling.annuls or "", self.situation.entries)
        if person := ruling.bars or ruling.suspends or ruling.restores:
            yield _news(
                Weight.PROCEDURE if ruling.restores else Weight.MANDATE,
                "barred",
                court=court,
                who=names.person(person),
                office=names.office(ruling.office),
                verb=next(
                    verb for verb in ("bars", "suspends", "restores") if getattr(ruling, verb)
                ),
                is_holder=self.eve.state.holders.get(ruling.office or "") == person,
            )
        elif ruling.dismisses:
            if " " in ruling.dismisses:  # words, and not the id of a suit
                yield _news(Weight.PROCEDURE, "dismissed", court=court, what=ruling.dismisses)
        elif ruling.stays:
            until = self._day(ruling.until)
            yield _news(Weight.PROCEDURE, "stay", court=court, what=ruling.stays, until=until)
        elif annulled and not ruling.says:
            day = names.day(annulled.day)
            what = "dissolves" if annulled.what.is_dissolution(self.procedure) else "other"
            yield _news(Weight.PROCEDURE, "annulment", court=court, day=day, what=what)
        elif says := rules.get(ruling.applies or "") or ruling.says:
            yield _news(Weight.PROCEDURE, "ruling", court=court, says=says.rstrip("."))

    def _candidates(self, event: EventBody) -> Iterator[News]:
        """Yield the news in a nomination, a withdrawal, or the calling of a vote."""
        names, procedure = self.names, self.procedure
        match event:
            case events.PutForward() if who := names.known_person(event.candidate):
                office = self._office_at(event.step)
                by = names.parties(event.by) or None
                weight = Weight.MINOR if self._is_in_race(event) else Weight.PLEDGE
                yield _news(weight, "nominated", who=who, by=by, office=office)
            case events.Withdrawn() if who := names.known_person(event.candidate):
                has_mandate = self.eve.nominee == event.candidate
                weight = Weight.MINOR if self._is_in_race(event) else Weight.PROCEDURE
                if has_mandate:
                    weight = Weight.MANDATE
                yield _news(
                    weight,
                    "withdrew",
                    who=who,
                    office=self._office_at(event.step),
                    has_mandate=has_mandate,
                    why=event.why,
                )
            case events.Call():
                vote, day = step_label(procedure, event.step), names.day(event.sitting)
                yield _news(Weight.PROCEDURE, "called", vote=vote, day=day, cancels=event.cancels)
            case Announcement(ends=str(ends)):
                vote = step_label(procedure, event.step)
                news = _news(Weight.GOVERNMENT, "motion-ended", vote=vote, ends=ends)
                yield replace(news, is_crisis=True)
            case events.Attempts():
                arguments = vote_arguments(self.situation, event.step)
                yield _news(Weight.PROCEDURE, "attempts", number=event.failed, **arguments)
            case Announcement():
                vote = step_label(procedure, event.step)
                yield _news(Weight.PROCEDURE, "called", vote=vote, day=None, cancels=False)
            case ConfidenceVote(outcome=None):
                vote, when = (
                    phrase("news-confidence-vote", motion=event.motion),
                    self._day(event.sitting),
                )
                yield _news(Weight.PROCEDURE, "called", vote=vote, day=when, cancels=False)

    def _changes_deal(self, change: events.CabinetChange) -> bool:
        """True if ``change`` concerns a coalition that is agreed, and not yet in office."""
        if not self.situation.incoming.agreed or change.group:
            return False
        then = self.eve if change.fate else self.situation
        return change.cabinet_in(then) is then.incoming

    def _office_at(self, step: str | None) -> str:
        return self.names.office(getattr(self.procedure.steps.get(step or ""), "fills", None))

    def _is_in_race(self, event: events.PutForward | events.Withdrawn) -> bool:
        """True if ``event`` is about who leads a government that is awaited."""
        return self.situation.awaits_government and event.is_for_government(self.procedure)

    def _cabinet(self, event: EventBody) -> Iterator[News]:
        """Yield the news in a change of government or cabinet, an agreement, or talks."""
        names = self.names
        match event:
            case events.GovernmentChange() if not _is_restated(event, self.situation, self.eve):
                is_same = (
                    event.head == self.eve.government.head and self.eve.day < self.situation.day
                )
                who = names.known_person(event.head)
                yield _news(
                    Weight.GOVERNMENT if who else Weight.PROCEDURE,
                    "government",
                    who=who,
                    office=names.office(),
                    status=_status_of(event) if who else "unnamed",
                    is_new=not is_same,
                    days=days_to_last_step(self.situation),
                    **_cabinet_arguments(names, event.cabinet, event.support),
                )
            case events.CabinetChange():
                weight = Weight.PROCEDURE if event.do == "form" else Weight.VOTE
                key = "cabinet-agreed" if self._changes_deal(event) else "cabinet"
                was_inside = all(self.eve.side_of(party) == "cabinet" for party in event.parties)
                if key == "cabinet" and event.do == "support" and was_inside:
                    key = "support-kept"
                yield _news(weight, key, parties=names.parties(event.parties), do=event.do)
            case events.Agreement():
                parties, support = _cabinet_arguments(names, event.parties, event.support).values()
                if len(event.parties + event.support) > MANY_PARTNERS:
                    support = None  # too long for a headline; `coalitions` lists them
                who = names.known_person(event.under)
                yield _news(Weight.MANDATE, "agreement", parties=parties, who=who, support=support)
            case events.Talks():
                yield _talks_news(event, names)
            case events.Departure() if who := names.known_person(event.who):
                yield _news(Weight.MINOR, "minister", who=who, title=event.title, how=event.change)

    def _parties(self, event: EventBody) -> Iterator[News]:
        """Yield the news in a split, a merger, a new leader, or a move of seats."""
        names = self.names
        match event:
            case events.Split():
                party = Names(self.eve).party(event.party)
                into = None if event.independents else names.party(event.into)
                is_new = not self.eve.seats_of(event.into)
                arguments = {"party": party, "into": into, "is_new": is_new}
                yield _news(Weight.MINOR, "split", members=event.members, **arguments)
            case events.Merger():
                parties = Names(self.eve).parties(event.parties)
                yield _news(Weight.MINOR, "merger", parties=parties, party=names.party(event.into))
            case events.PartyChange(renames=str(party)):
                old = Names(self.eve).party(party)
                yield _news(Weight.MINOR, "renamed", party=old, name=event.name)
            case events.NewLeader() if who := names.known_person(event.who):
                yield _news(Weight.PROCEDURE, "leader", who=who, party=names.party(event.party))
            case events.SeatMove():
                yield from self._seat_move(event)
            case events.BlocChange() if event.verb in ("forms", "joins", "leaves"):
                yield from self._bloc(event)

    def _is_many(self, seats: int) -> bool:
        """True if so many seats are a large enough share of the chamber to be news."""
        return seats >= FEW_SEATS * self.situation.composition().whole.members

    def _seat_move(self, move: events.SeatMove) -> Iterator[News]:
        transfer = NetSeatMove.of(move)
        seats, change = transfer.seats, transfer.vacancy
        party = Names(self.eve).party(transfer.origin) if transfer.origin else None
        if change == "vacated" and party and seats >= MANY_SEATS:
            yield _news(Weight.VOTE, "vacated", party=party, members=seats)
        elif any(map(self._is_named, move.moves)) and self._is_many(seats):
            into = None if change else self.names.parties(filter(self._is_named, transfer.winners))
            yield _news(
                Weight.PROCEDURE,
                "seats",
                seats=seats,
                change=change,
                party=party,
                into=into or None,
            )

    def _is_named(self, party: str) -> bool:
        return not getattr(self.situation.parties.get(party), "independents", False)

    def _bloc(self, event: events.BlocChange) -> Iterator[News]:
        situation, names = self.situation, self.names
        members = sort_by_size(situation, (item for item in event.members if isinstance(item, str)))
        if self._is_many(sum(map(situation.lower_seats_of, situation.parties_of(members)))):
            # "or" keeps them from being summed up as the bloc that they have just formed.
            parties, bloc = join(names.party_names(members, "or")), names.party(event.bloc)
            yield _news(Weight.PLEDGE, "bloc", parties=parties, bloc=bloc, verb=event.verb)


@dataclass(frozen=True)
class ActReader:
    """Turns an act at a step of the procedure into news."""

    act: events.Act
    names: Names
    eve: Situation

    def read(self) -> Iterator[News]:
        """Yield how a mandate ended, a resignation, or what was done; nothing for a formality."""
        act, names = self.act, self.names
        if act.outcome or self._is_turned_away:
            until = names.day(act.until) if act.until else None
            yield _news(
                self._weight, f"mandate-{act.ending}", who=self._holder, until=until, why=act.why
            )
        elif role := act.plain_role(names.situation):
            until = names.day(act.until) if act.until else None
            news = _news(Weight.MANDATE, "asked", who=self._who, role=role, until=until)
            yield news.reporting(Development.ACTED)
        elif act.choice == "resigns":
            news = _news(
                Weight.GOVERNMENT,
                "resigned",
                who=Names(self.eve).head,
                office=names.office(),
                why=None,
            )
            yield news.reporting(Development.RESIGNED, self.eve.government.head)
        elif self._step.by and (self._who or self._shapes_government):
            yield self._deed().reporting(Development.ACTED)

    @property
    def _step(self) -> Step:
        return self.names.situation.procedure.steps[self.act.step]

    @property
    def _who(self) -> Name | None:
        return _named_by(self.act, self.names)

    @property
    def _holder(self) -> Name | None:
        """Whose mandate it concerns."""
        track = self.eve.track
        return self._who or self.names.known_person(track.nominee if track else None)

    @property
    def _weight(self) -> Weight:
        is_leading = self.act.is_towards_government(self.names.situation.procedure)
        return Weight.MANDATE if is_leading else Weight.PROCEDURE

    @property
    def _shapes_government(self) -> bool:
        return self._weight is Weight.MANDATE and bool(self.act.choice or self.act.cabinet)

    @property
    def _is_turned_away(self) -> bool:
        """True if the act's choice ends the attempt of the person whom it concerns.

        A step lists first the choice that goes on with that person. Any other choice, except a
        resignation, means that they were refused or have declined.
        """
        choice = self.act.choice
        if not choice or choice in ("resigns", next(iter(self._step.choices))):
            return False
        return bool(self._who) or self._step.by == "nominee"

    def _deed(self) -> News:
        act, who, situation = self.act, self._who, self.names.situation
        is_own = self._step.by == "nominee"
        weight, deed = self._weight, verb_phrase(situation.procedure, act.step, who)
        if is_own or not who:  # nobody is given anything
            weight, deed = Weight.PROCEDURE, act.choice or deed
        actor = (is_own and self._holder) or actor_name(situation, act.step)
        members = _cabinet_arguments(self.names, act.cabinet, act.support)
        return _news(weight, "act", actor=actor, deed=past_tense(deed), who=who, **members)


class NetSeatMove(NamedTuple):
    """A move of seats in sum. ``origin`` is the party that lost them, if only one did."""

    seats: int
    origin: str | None
    winners: list[str]
    vacancy: str | None  # "vacated" or "filled", if that is true of them all

    @classmethod
    def of(cls, move: events.SeatMove) -> "NetSeatMove":
        """Sum up a move over all groups and chambers."""
        totals = {party: sum(split_of(seats).values()) for party, seats in move.moves.items()}
        losers = [party for party, change in totals.items() if change < 0]
        winners = [party for party, change in totals.items() if change > 0]
        seats = sum(totals[party] for party in winners)
        vacancy = None
        if totals.get("vacant", 0) == -seats:
            vacancy = "filled"
        elif totals.get("vacant", 0) == seats:
            vacancy = "vacated"
        origin = losers[0] if len(losers) == 1 and vacancy != "filled" else None
        return cls(seats, origin, winners, vacancy)


def _named_by(act: events.Act, names: Names) -> Name | None:
    """Return the person whom an act names, or else the party."""
    is_party = act.whom in names.situation.parties or act.whom in names.situation.blocs
    party = act.whom if is_party else act.of
    return names.known_person(act.whom) or (names.party(party) if party else None)


def _status_of(government: events.GovernmentChange) -> str | None:
    return "resumed" if government.how == "resumed" else government.status


def _talks_news(talks: events.Talks, names: Names) -> News:
    is_proposal = talks.do == "propose" or ends_proposal(talks, names.situation)
    names_support = not is_proposal and (talks.do == "end" or len(talks.parties) == 1)
    return _news(
        Weight.PROCEDURE if is_proposal else Weight.TALKS,
        "talks-proposed" if is_proposal else "talks",
        parties=names.parties(talks.parties + talks.support if names_support else talks.parties),
        support=names.parties(talks.support) or None,
        by=names.party(talks.by) if talks.by else None,
        do=talks.do,
        stage=talks.stage,
        is_minority=talks.minority,
        why=talks.why,
    )


def _cabinet_arguments(
    names: Names, cabinet: Sequence[str], support: Sequence[str]
) -> dict[str, Argument]:
    """Return the message arguments that name a cabinet's parties and supporters."""
    return {"cabinet": names.parties(cabinet) or None, "support": names.parties(support) or None}


def _describe_deadlock(entry: Entry, names: Names) -> Draft | None:
    """Report marked news, a dispute, suspended sittings, or a claim to be the largest bloc."""
    day = names.date_of(entry)
    match event := entry.what:
        case events.Incident() if entry.event.news:
            return describe_marked(entry, names)
        case events.Dispute():
            return draft(
                "deadlock-dispute-began", entry, date=day, **dispute_arguments(event, names)
            )
        case events.Settlement():
            return draft(
                "deadlock-dispute-ended",
                entry,
                date=day,
                about=event.subject_in(names.situation),
            )
        case events.Suspension():
            return draft("deadlock-sittings", entry, date=day, do=event.do, why=event.why)
        case events.BlocChange() if event.registers:
            bloc, claimed = names.party(event.bloc), _number(event.claims)
            return draft(
                "deadlock-claim",
                entry,
                date=day,
                bloc=bloc,
                claimed=claimed,
                office=names.office(),
            )
    return None


def _is_restated(event: events.GovernmentChange, situation: Situation, eve: Situation) -> bool:
    """Return whether ``event`` only repeats who governed on the ``eve`` of ``situation``.

    The record has such events where one source takes over from another. They are no news.
    """
    if not (event.head or event.cabinet):
        return True
    if eve.day == situation.day:  # the record begins today, so there is nothing to repeat
        return False
    if event.how or event.vote:  # it tells how a government came to office
        return False

    # A government with full powers is new after a fall or a wait, even with the same people.
    today = [entry.what for entry in situation.valid_entries if entry.day == situation.day]
    if not event.status:
        has_resigned = any(isinstance(other, Resignation) for other in today)
        if has_resigned or eve.awaits_government or eve.government.acting:
            return False
    if eve.state.formation_start and not eve.cabinet.since:  # no dated cabinet precedes it
        return False

    if (event.head, event.status) != (eve.government.head, eve.cabinet.status):
        return False
    remaining = set(eve.cabinet.parties)
    for other in today:
        if isinstance(other, events.CabinetChange) and other.fate:
            remaining -= set(other.parties)
    return not event.cabinet or set(event.cabinet) == remaining
