"""Who got what: the terms of deals, the parties' posts and ministries, and the order of picks."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from formateur.analysis.pick_order import PickOrder
from formateur.record.derived.deals import portfolios_in
from formateur.record.model.event import DealTerm, Entry
from formateur.record.model.portfolios import Portfolios
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import join, phrase, sum_evidence
from formateur.report.document.sections import Passage
from formateur.report.wording.drafts import Draft, compose, draft
from formateur.report.wording.fact_evidence import (
    event_evidence,
    rule_evidence,
    seat_evidence,
    sourced_evidence,
)
from formateur.report.wording.naming import Names


def deal_section(situation: Situation, deals: Iterable[Entry]) -> Passage | None:
    """Tell the terms and the portfolios of some events, with their dates unless that is today."""
    drafts: list[Draft] = []
    for entry in deals:
        drafts += describe_deal(entry, situation)
    if not drafts:
        return None
    return Passage("deal", phrase("deal-title"), compose(situation, drafts))


def describe_deal(entry: Entry, situation: Situation) -> Iterator[Draft]:
    """Yield a sentence for each side's terms in an event, and for each party's portfolios.

    Examples
    --------
    >>> import formateur as fm
    >>> day = fm.load("Spain").on("2023-11-09")
    >>> deal = [entry for entry in day.entries if entry.event.terms][-1]
    >>> next(describe_deal(deal, day)).arguments["who"]
    'Junts'
    """
    names = Names(situation)
    when = None if entry.day == situation.day else names.date_of(entry)
    by_side: dict[tuple[str, ...], list[DealTerm]] = {}
    for term in entry.event.terms:
        by_side.setdefault(term.who, []).append(term)
    for index, (side, terms) in enumerate(by_side.items()):
        message = draft(
            "deal-terms",
            who=join(map(names.party, side)) or None,
            terms=_list_terms([term.gets for term in terms]),
            date=when,
            is_first=index == 0,
            is_rumored=entry.event.confidence == "low",
        )
        for term in terms:
            message = message.resting_on(deal_evidence(entry, term.gets, term.sources, situation))
        yield message
    if portfolios := portfolios_in(entry):
        yield from _describe_portfolios(entry, portfolios, names, when)


def _list_terms(terms: list[str]) -> str:
    """Join ``terms``; with semicolons, if one of them is a list itself."""
    if len(terms) > 1 and any(", " in term or " and " in term for term in terms[:-1]):
        return phrase("deal-list", first="; ".join(terms[:-1]), last=terms[-1])
    return str(join(terms))


def _describe_portfolios(
    entry: Entry, portfolios: Portfolios, names: Names, when: str | None
) -> Iterator[Draft]:
    evidence = deal_evidence(entry, phrase("deal-evidence"), portfolios.sources, names.situation)
    for index, party in enumerate(portfolios.parties):
        ministries = portfolios.ministries_of(party)
        yield draft(
            "deal-portfolios",
            party=names.party(party),
            posts=portfolios.posts.get(party),
            size=portfolios.size if index == 0 else None,
            date=when if index == 0 else None,
            ministries=join(ministries) or None,
        ).resting_on(evidence)


def deal_evidence(
    entry: Entry, text: str, sources: tuple[str, ...], situation: Situation
) -> Evidence:
    """Return a part of ``entry`` as evidence: by its own ``sources``, or else by the event's."""
    if not sources:
        return event_evidence(situation, entry)
    (item,) = sourced_evidence(situation, "deal", text, sources, entry.day)
    return (replace(item, is_assumed=entry.is_own),)


def describe_picks(order: PickOrder, situation: Situation) -> Draft:
    """Say in which order the parties pick their ministries, and on what premise."""
    names = Names(situation)
    premises = [
        phrase("deal-holds", party=party and names.party(party), office=names.office(office))
        for office, party in order.held.items()
    ]
    premises.append(phrase("deal-declines", parties=names.parties(order.declining) or None))
    message = draft(
        "deal-picks",
        *order.declining.values(),
        premises=join(premises),
        number=order.number,
        picks=", ".join(map(names.label, order.picks)) or None,
        is_tied=len(order.picks) < order.number,
    )
    rule = rule_evidence(situation, order.step)
    return message.resting_on(sum_evidence("deal-quotients") + rule + seat_evidence(situation))
