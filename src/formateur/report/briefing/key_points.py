"""A country's sentences on a briefing's first page: its main news, and where that leaves it."""

from dataclasses import replace
from datetime import date

from formateur.formatting import capitalize
from formateur.record.situation import Situation
from formateur.report.briefing.change_lines import ChangeLine
from formateur.report.document.messages import as_heading, format_day, phrase
from formateur.report.document.sections import DatedLine, Lead, Sentence, Tag, is_told, told_in
from formateur.report.events.items import Weight
from formateur.report.wording.drafts import with_surnames
from formateur.report.wording.naming import Names

MOVING_SEATS = ("cabinet", "seats", "split", "count")  # kinds of event


def news_point(main: ChangeLine, lead: Lead, situation: Situation, today: date) -> DatedLine:
    """Return the ``main`` news under its day; then the state of play, if that bears on it."""
    news, headline, entry = main.sentences[0], lead.sentences[0], main.event.entry
    if is_told(news, told_in(headline)):
        return _point((headline, *_unreported(lead)), situation)
    sentences = [news]
    is_turn = main.weight >= Weight.GOVERNMENT or entry.event.kind in MOVING_SEATS
    if is_turn or situation.awaits_government:
        people = map(Names(situation).person, situation.people)
        text = with_surnames(headline.text, {name for name in people if name in news.text})
        sentences.append(replace(headline, text=capitalize(text)))
    place = as_heading(situation.polity.name)
    day = format_day(main.event.day, today)
    label = phrase("briefing-on", place=place, date=day, is_late=main.is_late)
    return DatedLine(main.event.day, "", (*sentences, *_unreported(lead)), label)


def quiet_point(
    lead: Lead, situation: Situation, aside: Sentence | None, as_of: str | None
) -> DatedLine:
    """Return the state of play and what is unanswered; ``as_of`` a day, if it may well be over.

    Where a government is in office, only the ``aside`` that puts it in focus is told: a correction,
    or a date that is near.
    """
    sentences = (*filter(None, [aside]), *_unreported(lead))
    if situation.awaits_government or situation.state.dissolution or not sentences:
        sentences = (lead.sentences[0], *_unreported(lead))
    return _point(sentences, situation, as_of)


def _point(
    sentences: tuple[Sentence, ...], situation: Situation, as_of: str | None = None
) -> DatedLine:
    place = as_heading(situation.polity.name)
    label = phrase("briefing-as-of", place=place, date=as_of) if as_of else place
    return DatedLine(situation.day, "", sentences, label)


def _unreported(lead: Lead) -> list[Sentence]:
    return [item for item in lead.sentences[1:] if item.tag is Tag.UNREPORTED][:1]
