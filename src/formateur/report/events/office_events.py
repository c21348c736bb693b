"""Offices as news: who takes or leaves one, mandates, rulings and dissolutions."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from itertools import takewhile

from formateur.constitution.step_text import acting_body, is_deputy_step, verb_phrase
from formateur.constitution.steps import Step
from formateur.formatting import past_tense, title_in_sentence, without_article
from formateur.record import events
from formateur.record.derived.provenance import sits_until_election
from formateur.record.events import Resignation
from formateur.record.model.event import EventBody, find_named
from formateur.record.situation import Situation
from formateur.report.document.messages import Name, phrase
from formateur.report.events.cabinet_events import cabinet_arguments
from formateur.report.events.items import Development, EventDay, News, Weight, news_item
from formateur.report.wording.naming import Names


def actor_name(situation: Situation, step: str) -> Name:
    """Return who acts at a step, without the country: *the president*, *parliament*."""
    procedure = situation.procedure
    office = (procedure.steps[step].by or "").split(",")[0]
    deputy = procedure.offices[office].until_filled if office in procedure.offices else None
    if deputy in procedure.offices and situation.is_vacant(office):
        return Name(phrase("lead-acting", office=Names(situation).office(office)))
    return Name(acting_body(procedure, step))


def court_name(court: str) -> Name:
    """Return the name of ``court``, with the short form that is used at a second mention."""
    return Name(without_article(court), short=phrase("news-court"))


def office_news(today: EventDay, event: EventBody) -> Iterator[News]:
    """Yield the news in a change of office, an act, a ruling or a dissolution."""
    names = today.names
    match event:
        case events.OfficeChange():
            yield from _change_of_office(today, event)
        case events.Act():
            yield from _act_news(today, event)
        case events.Ruling():
            yield from _ruling_news(today, event)
        case events.HeadOfStateChange() if today.eve.head_of_state != event.who:
            office = today.situation.period.header.head_of_state
            title = title_in_sentence(office.title) if office else phrase("news-head-of-state")
            yield news_item(
                Weight.OFFICE, "took-office", who=names.person(event.who), office=title
            ).reporting(Development.TOOK_OFFICE)
        case events.ElectedToOffice():
            title = names.office(event.office) if event.office else "president"
            yield news_item(
                Weight.OFFICE, "elected-only", who=names.person(event.who), office=title
            )
        case events.Notice() if who := names.known_person(event.who):
            yield news_item(Weight.PROCEDURE, "own-notice", who=who)
        case events.ChamberDissolution(void_election=True):
            news = news_item(Weight.GOVERNMENT, "void-election").reporting(Development.DISSOLVED)
            yield replace(news, is_crisis=True)
        case events.ChamberDissolution():
            yield replace(_dissolution_news(today, event.election), is_crisis=True)


def _dissolution_news(today: EventDay, election: date | None = None) -> News:
    sits_on, day = sits_until_election(today.situation), today.format_day(election)
    return news_item(Weight.GOVERNMENT, "dissolved", sits_on=sits_on, election=day).reporting(
        Development.DISSOLVED
    )


def _change_of_office(today: EventDay, change: events.OfficeChange) -> Iterator[News]:
    names, eve, procedure = today.names, today.eve, today.procedure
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
            before = _elected_before(today, change, office) or before
        title = names.office(office)
        if holder == "vacant" and (who := names.known_person(before)):
            key = "ended" if weight is Weight.GOVERNMENT else "left-office"
            if isinstance(change, Resignation):
                key = "resigned"
            why = getattr(change, "why", None)
            yield news_item(weight, key, who=who, office=title, why=why).reporting(
                Development.RESIGNED, before
            )
        elif holder in ("vacant", "expires"):
            yield news_item(Weight.PROCEDURE, "post-open", office=title, change=holder)
        elif holder != before and (who := names.known_person(holder)):
            yield news_item(weight, "took-office", who=who, office=title).reporting(
                Development.TOOK_OFFICE
            )


def _elected_before(today: EventDay, change: events.OfficeChange, office: str) -> str | None:
    """Return who was elected to an office earlier on the day of a change to it."""
    entries = today.situation.valid_entries
    earlier = [*takewhile(lambda entry: entry.what is not change, entries)]
    for ballot in reversed(today.situation.ballots_today):
        is_won = ballot.recorded == "passed" and ballot.entry in earlier
        if is_won and getattr(today.procedure.steps.get(ballot.step), "fills", None) == office:
            return ballot.elected or ballot.candidate
    return None


def _act_news(today: EventDay, act: events.Act) -> Iterator[News]:
    """Yield the news in a procedural act, such as a mandate given or returned."""
    if today.situation.state.dissolution and not today.eve.state.dissolution:
        yield _dissolution_news(today)
        if not _named_by(act, today.names):
            return
    if (act.role or act.step in today.procedure.steps) and act.outcome != "skipped":
        yield from ActReader(act, today.names, today.eve).read()


def _ruling_news(today: EventDay, ruling: events.Ruling) -> Iterator[News]:
    names, court = today.names, court_name(ruling.by)
    rules = {rule.id: rule.says for rule in today.procedure.amendments}
    annulled = find_named(ruling.annuls or "", today.situation.entries)
    if person := ruling.bars or ruling.suspends or ruling.restores:
        holders = [
            day.state.holders.get(ruling.office or "") for day in (today.eve, today.situation)
        ]
        yield news_item(
            Weight.PROCEDURE if ruling.restores else Weight.MANDATE,
            "barred",
            court=court,
            who=names.person(person),
            office=names.office(ruling.office) if ruling.office else None,
            verb=next(verb for verb in ("bars", "suspends", "restores") if getattr(ruling, verb)),
            is_holder=person in holders,
        )
    elif ruling.dismisses:
        if " " in ruling.dismisses:  # words, and not the id of a suit
            yield news_item(Weight.PROCEDURE, "dismissed", court=court, what=ruling.dismisses)
    elif ruling.stays:
        until = today.format_day(ruling.until)
        yield news_item(Weight.PROCEDURE, "stay", court=court, what=ruling.stays, until=until)
    elif annulled and not ruling.says:
        day = names.day(annulled.day)
        what = "dissolves" if annulled.what.is_dissolution(today.procedure) else "other"
        yield news_item(Weight.PROCEDURE, "annulment", court=court, day=day, what=what)
    elif says := rules.get(ruling.applies or "") or ruling.says:
        yield news_item(Weight.PROCEDURE, "ruling", court=court, says=says.rstrip("."))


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
            yield news_item(
                self._weight,
                f"mandate-{act.ending}",
                who=self._holder,
                role=act.role,
                until=until,
                why=act.why,
            )
        elif role := act.plain_role(names.situation):
            until = names.day(act.until) if act.until else None
            news = news_item(Weight.MANDATE, "asked", who=self._who, role=role, until=until)
            yield news.reporting(Development.ACTED)
        elif act.choice == "resigns":
            news = news_item(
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
        return self._who or self._nominee

    @property
    def _doer(self) -> Name | None:
        """Who took a nominee's own step: Lapid in 2021, though Bennett was to lead the cabinet."""
        track = self.eve.track
        if track and track.step == self.act.step and self._nominee:
            return self._nominee
        return self._holder

    @property
    def _nominee(self) -> Name | None:
        """Who had the mandate on the eve."""
        track = self.eve.track
        return self.names.known_person(track.nominee if track else None)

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
        if not choice or choice in ("resigns", next(iter(self._step.choices), choice)):
            return False
        return bool(self._who) or self._step.by == "nominee"

    def _deed(self) -> News:
        act, who, situation = self.act, self._who, self.names.situation
        is_own = self._step.by == "nominee"
        weight, deed = self._weight, verb_phrase(situation.procedure, act.step, who)
        if is_own or not who:  # nobody is given anything
            weight, deed = Weight.PROCEDURE, act.choice or deed
        actor = (is_own and self._doer) or actor_name(situation, act.step)
        members = cabinet_arguments(self.names, act.cabinet, act.support)
        return news_item(weight, "act", actor=actor, deed=past_tense(deed), who=who, **members)


def _named_by(act: events.Act, names: Names) -> Name | None:
    """Return the person whom an act names, or else the party."""
    is_party = act.whom in names.situation.parties or act.whom in names.situation.blocs
    party = act.whom if is_party else act.of
    return names.known_person(act.whom) or (names.party(party) if party else None)
