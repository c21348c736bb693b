"""The tables of a forecast: parties, cabinets, votes and seats, their trend, and majorities."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import lru_cache
from itertools import combinations, islice
from typing import Any

import numpy as np
from numpy.typing import NDArray

from formateur.analysis.assessment import assess
from formateur.analysis.stability import organized_parties
from formateur.forecasting.cabinets import CabinetForecast, cabinet_index
from formateur.forecasting.features import cabinet_shares
from formateur.forecasting.opportunity import Bools, Contender, Opportunity
from formateur.forecasting.poll_trend import earlier_averages, single_polls, vote_quantiles
from formateur.forecasting.precedents import HALF, Floats
from formateur.forecasting.prediction import PollForecast
from formateur.forecasting.record_features import Statements
from formateur.forecasting.simulation import ElectionForecast, horizon, without_fringe
from formateur.polling.electoral_law import electoral_system_of, known_parties
from formateur.polling.list_names import list_label
from formateur.polling.poll_average import share_of
from formateur.record.model.commitments import NotRelyingOn
from formateur.record.model.polls import PollAverage, list_members
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.report.document.messages import Name, format_month, join, phrase
from formateur.report.document.sections import Row, Table
from formateur.report.wording.chances import EDGE, chance_table
from formateur.report.wording.naming import Names, color_of

CABINETS, MAJORITIES = 5, 7  # how many are listed
MAX_UNNAMED_PARTIES = 4  # in a printed majority that neither the record nor the odds vouch for
SAMPLE_DRAWS = 100
INTERVAL = (0.1, 0.9)
NAMED = 0.2  # below this chance no favourite is named, and the cabinets are not listed unasked
MAX_PLEDGES = 3  # that are named beside a cabinet
LIKELY = 0.025  # the least chance of a cabinet that is printed as 5%


def contenders_in(opportunity: Opportunity, members: Bools) -> list[Contender]:
    """Return the contenders that are marked, the largest first."""
    return [opportunity.contenders[index] for index in np.flatnonzero(members)]


def name_contenders(opportunity: Opportunity, members: Bools) -> Name:
    """Return some contenders as a sentence names them."""
    return name_lists(
        opportunity.situation, [item.id for item in contenders_in(opportunity, members)]
    )


def name_lists(situation: Situation, ids: Sequence[str]) -> Name:
    """Return some parties, blocs or alliances as a sentence names them."""
    parties = known_parties(situation)
    names = Names(replace(situation, parties=parties))  # a poll has parties without a seat
    return join(
        names.party(key) if list_members(key) == (key,) else Name(list_label(key, parties))
        for key in ids
    )


def _identity(situation: Situation, actor: str) -> Row:
    """Return a list's or bloc's id, name and colour."""
    parties = known_parties(situation)
    first = parties[situation.parties_of(list_members(actor))[0]]
    name = Names(situation).label(actor) if actor in situation.blocs else list_label(actor, parties)
    return {"id": actor, "party": name.split(" (")[0], "color": color_of(first)}


def _seats(opportunity: Opportunity, members: Bools) -> int:
    total = opportunity.situation.composition().whole.members
    return round(float(opportunity.shares[0] @ members) * total)


def seat_table(opportunity: Opportunity) -> Table:
    """Return the seats of each contender in an elected chamber."""
    rows = []
    for index, contender in enumerate(opportunity.contenders):
        seats = _seats(opportunity, np.arange(len(opportunity.contenders)) == index)
        rows.append({**_identity(opportunity.situation, contender.id), "seats": seats})
    return chance_table("seats", "", rows, ("party", "seats"), ())


def party_table(forecast: CabinetForecast, title: str) -> Table:
    """Return each party's chance to lead the cabinet and to be in it, the likeliest first."""
    opportunity, situation = forecast.opportunity, forecast.opportunity.situation
    rows, unseated = [], []
    for index in np.argsort(-forecast.in_cabinet, kind="stable"):
        if opportunity.is_left_out[index]:
            continue
        row = dict(_identity(situation, opportunity.contenders[index].id))
        row["parties"] = list(situation.parties_of(list_members(row["id"])))
        if opportunity.is_present_chamber:
            row["seats"] = _seats(opportunity, np.arange(len(opportunity.contenders)) == index)
        row["leads"] = min(float(forecast.leads[index]), 1.0)  # a sum of floats may exceed it
        row["in_cabinet"] = min(float(forecast.in_cabinet[index]), 1.0)
        row["withheld"] = None
        if (opportunity.shares[:, index] > 0).mean() < EDGE:
            unseated.append(row)  # readers know from the table of votes that it will hardly sit
        else:
            rows.append(row)
    fields = ("party", "seats") if opportunity.is_present_chamber else ("party",)
    table = chance_table("parties", title, rows, fields, ("leads", "in_cabinet"))
    return replace(table, rows=rows + unseated)


def cabinet_table(
    forecast: CabinetForecast,
    title: str,
    topic: str = "cabinets",
    *,
    full: bool,
    election: ElectionForecast | None = None,
) -> Table:
    """Return the five likeliest cabinets, each with its likeliest leader first, and all others.

    Without a favourite the table is only for programs, unless the ``full`` forecast is asked for.
    """
    opportunity, rows = forecast.opportunity, list[Row]()
    likeliest = [index for index in forecast.likeliest(CABINETS) if forecast.cabinets[index]]
    statements = sampled_statements(opportunity)
    for index in likeliest:
        members = opportunity.members[index]
        leader = opportunity.contenders[int(forecast.chances[index].argmax())]
        parties = sorted(contenders_in(opportunity, members), key=lambda party: party != leader)
        row = {
            "cabinet": ", ".join(party.name for party in parties),
            "parties": [party.id for party in parties],
            "color": _identity(opportunity.situation, leader.id)["color"],
            **_opposition(statements, forecast, index),
        }
        if opportunity.is_present_chamber:
            row["seats"] = _seats(opportunity, members)
        elif election:
            row["majority"] = election.majority(np.isin(election.parties, row["parties"]))
        rows.append(row | {"chance": float(forecast.cabinets[index]), "withheld": None})
    other: Row = {**dict.fromkeys(rows[0]), "cabinet": phrase("forecast-another"), "parties": []}
    rows.append({**other, "chance": float(np.delete(forecast.cabinets, likeliest).sum())})
    if election:
        table = chance_table(topic, title, rows, _fields(rows, "cabinet"), ("majority", "chance"))
    else:
        table = chance_table(topic, title, rows, _fields(rows, "cabinet", "seats"), ("chance",))
    return table if full or forecast.cabinets.max() >= NAMED else replace(table, columns={})


@lru_cache(maxsize=2)
def sampled_statements(opportunity: Opportunity) -> Statements:
    """Return the statements for a sample of the draws: who is outvoted is worked out for each."""
    sample = np.arange(min(len(opportunity.shares), SAMPLE_DRAWS))
    return Statements.of(opportunity.restrict(sample, np.arange(len(opportunity.contenders))))


def _refusal(statements: Statements, cabinet: int, leader: int) -> dict[str, Any]:
    """Return which of a cabinet's own parties have ruled it out, and their dated pledges."""
    opportunity = statements.opportunity
    refusing = contenders_in(opportunity, statements.breaches[cabinet, leader])
    return {
        "ruled_out_by": [contender.name for contender in refusing],
        "pledges": _date_pledges(opportunity.situation, statements.broken_by(cabinet, leader)),
    }


def _opposition(statements: Statements, forecast: CabinetForecast, cabinet: int) -> dict[str, Any]:
    """Return the `_refusal`; failing that, the pledges that deny the cabinet a majority."""
    leader = int(forecast.chances[cabinet].argmax())
    refusal = _refusal(statements, cabinet, leader)
    if refusal["ruled_out_by"] or statements.is_outvoted[:, cabinet, leader].mean() <= 1 / 2:
        return refusal
    pledges = _date_pledges(
        forecast.opportunity.situation, statements.denying_votes(cabinet, leader), is_outvoted=True
    )
    return {"ruled_out_by": [phrase("forecast-outvoted")], "pledges": pledges}


def pledge_month(active: ActiveCommitment) -> str:
    """Give the month of a pledge; with "or earlier" if it was only seen to be in force then."""
    entry = active.latest
    month = format_month(entry.day)
    return phrase("forecast-or-earlier", month=month) if entry.event.observed else month


def _date_pledges(
    situation: Situation, pledges: Sequence[ActiveCommitment], *, is_outvoted: bool = False
) -> list[str]:
    """Name each author once, the largest first, with the month in which they last said it."""
    by_date = sorted(pledges, key=lambda active: active.latest.day)
    latest = {author: active for active in by_date for author in active.commitment.by}
    authors = sorted(
        latest, key=lambda key: -sum(map(situation.lower_seats_of, situation.parties_of([key])))
    )
    named = [
        phrase(
            "forecast-pledge",
            author=Names(situation).label(author),
            is_reliance=is_outvoted and isinstance(latest[author].commitment, NotRelyingOn),
            month=pledge_month(latest[author]),
            is_inferred=latest[author].commitment.basis == "inferred",
        )
        for author in authors[:MAX_PLEDGES]
    ]
    others = len(authors) - len(named)
    return [*named, phrase("forecast-more", number=others)] if others else named


def _fields(rows: Sequence[Row], *fields: str) -> tuple[str, ...]:
    """Return some fields, and who has ruled a row out if anybody has."""
    return (*fields, "pledges") if any(row["pledges"] for row in rows) else fields


def _interval(name: str, draws: NDArray[Any]) -> Row:
    """Return the range of eight ``draws`` in ten: two of the draws, and as rounded text."""
    low, high = np.quantile(draws, INTERVAL, method="nearest").tolist()
    text = str(round(low))
    if round(low) < round(high):
        text = phrase("forecast-range", low=round(low), high=round(high))
    return {f"{name}_low": low, f"{name}_high": high, f"{name}_range": text}


def average_table(average: PollAverage, situation: Situation) -> Table:
    """Return each list's average, for a polity in which it gives no seats."""
    title = phrase("forecast-title", topic="average")
    return chance_table(
        "average", title, _average_rows(average, situation), ("party", "average"), ()
    )


def _average_rows(average: PollAverage, situation: Situation) -> list[dict[str, Any]]:
    return [
        {**_identity(situation, key), "average": share} for key, share in average.shares.items()
    ]


def vote_table(polls: PollForecast) -> Table:
    """Return each list's average, the range of its votes and seats, and its chance of seats."""
    election, situation = polls.election, polls.opportunity.situation
    rows, system = _average_rows(polls.average, situation), electoral_system_of(situation)
    for index, row in enumerate(rows):
        threshold = system.threshold_of(row["id"]) if system else 0
        row.update(
            **_interval("votes", 100 * election.votes[:, index]),
            **_interval("seats", election.seats[:, index]),
            seats=np.quantile(election.seats[:, index], 1 / 2, method="nearest").item(),
            wins_seats=float(election.wins_seats[index]),
            threshold=float(threshold) or None,
            members=election.members,
            election=polls.election_day and polls.election_day.isoformat(),
            is_day_set=polls.is_day_set,
            has_districts=bool(system and system.districts),
        )
    title = phrase("forecast-votes-title", members=election.members)
    fields = ("party", "average", "votes_range", "seats_range")
    return chance_table("votes", title, rows, fields, ("wins_seats",))


def trend_table(polls: PollForecast) -> Table | None:
    """Return the weekly averages up to that of `vote_table`; None if there is no earlier one.

    A week's 80% range is for an election as far from that week as the forecast's is from its day.
    """
    opportunity, latest = polls.opportunity, polls.average
    since = opportunity.situation.state.election_day
    days_ahead = (polls.election_day - latest.day).days if polls.election_day else 0
    rows: list[Row] = []
    for average in earlier_averages(opportunity.polity.id, latest.day, since):
        week = without_fringe(average, None)
        days = horizon(opportunity.polity, week, days_ahead)
        bounds = np.array([vote_quantiles(week, days, level) for level in INTERVAL])
        rows += _trend_rows(week, bounds)
    if not rows:
        return None
    bounds = np.quantile(polls.election.votes, INTERVAL, axis=0, method="nearest")
    rows += _trend_rows(latest, bounds)
    return Table("", rows, {}, topic="trend")


def single_poll_table(polls: PollForecast) -> Table | None:
    """Return a row for each single poll at hand and each list of the average that it reports."""
    opportunity, latest = polls.opportunity, polls.average
    since = opportunity.situation.state.election_day
    rows: list[Row] = []
    for poll in single_polls(opportunity.polity.id, latest.day, since):
        published = {"date": poll.published.isoformat(), "pollster": poll.pollster}
        for party in latest.shares:
            share = share_of(party, poll)
            if share is not None:
                rows.append({**published, "id": party, "share": share})
    if not rows:
        return None
    return Table("", rows, {}, topic="polls")


def _trend_rows(average: PollAverage, bounds: Floats) -> Iterator[Row]:
    """Yield a row for each party; ``bounds`` are shares of the shape (2, parties)."""
    dates = {"date": average.day.isoformat(), "newest_poll": average.newest.isoformat()}
    for index, (party, share) in enumerate(average.shares.items()):
        row = {**dates, "id": party, "average": share}
        row["low"], row["high"] = (100 * bounds[:, index]).tolist()
        yield row


def majority_table(
    opportunity: Opportunity, polls: PollForecast | None = None, *, has_odds: bool = False
) -> Table:
    """Return some coalitions' seats, who has ruled each out and, from polls, their chance.

    Unless the forecast ``has_odds`` on cabinets, a coalition of many parties is a mere sum, and is
    printed only if the record names it. Those that are ruled out are printed last.
    """
    governing = opportunity.incumbents | opportunity.mask_of(opportunity.situation.cabinet.support)
    named = [cabinet_index(governing)] if governing.any() else []
    found = _coalitions_to_watch(opportunity, polls.cabinets if polls else None)
    listed = [*dict.fromkeys([*named, *found] if polls else found)][:MAJORITIES]
    if not has_odds:
        named += _named_coalitions(opportunity)
    rows = {index: _majority_row(opportunity, polls, index) for index in (*named, *listed)}
    ranked = sorted(rows, key=lambda index: -rows[index]["majority"])

    printed = []
    for index in ranked:
        if has_odds or index in named or opportunity.sizes[index] <= MAX_UNNAMED_PARTIES:
            printed.append(rows[index])
    printed.sort(key=lambda row: bool(row["ruled_out_by"]))
    fields = _fields(printed, "coalition", "seats_range")
    title = phrase("forecast-title", topic="majorities" if polls else "sums")
    table = chance_table("majorities", title, printed, fields, ("majority",) if polls else ())
    table = replace(table, rows=[rows[index] for index in ranked])
    return table if printed else replace(table, columns={})


def _majority_row(opportunity: Opportunity, polls: PollForecast | None, index: int) -> Row:
    """Return the row of `majority_table` for the coalition with an ``index``."""
    members = opportunity.members[index]
    parties = contenders_in(opportunity, members)
    size = opportunity.situation.composition().whole.members
    seats, leader = np.array([_seats(opportunity, members)]), members.argmax()
    if polls:
        coalition = np.isin(polls.election.parties, [party.id for party in parties])
        size, seats = polls.election.members, polls.election.seats @ coalition.astype(int)
    if polls and polls.cabinets:
        leader = polls.cabinets.chances[index].argmax()
    return {
        "coalition": ", ".join(party.name for party in parties),
        "parties": [party.id for party in parties],
        "color": _identity(opportunity.situation, parties[0].id)["color"],
        **_refusal(sampled_statements(opportunity), index, int(leader)),
        **_interval("seats", seats),
        "required": size // 2 + 1,
        "majority": float((2 * seats > size).mean()),
    }


def _named_coalitions(opportunity: Opportunity) -> Iterator[int]:
    """Yield the live options for a government that the record names, if they can be counted."""
    situation = opportunity.situation
    for option in assess(situation).options:
        if option.is_over or not option.analysis.question.leading:
            continue
        # Without one of its parties, it would be a coalition that nobody has named.
        parties = organized_parties(situation, option.supporters)
        if parties and all(opportunity.mask_of([party]).any() for party in parties):
            yield cabinet_index(opportunity.mask_of(parties))


def _coalitions_to_watch(
    opportunity: Opportunity, forecast: CabinetForecast | None
) -> Iterator[int]:
    """Yield the coalitions that may win with no party to spare.

    Of these come first the likely cabinets, and then the blocs: neighbours from left to right, as
    in Axelrod (1970), *Conflict of Interest*, which need not be a cabinet to decide who governs.
    Without a ``forecast``, there are only the few with the fewest parties.
    """
    has_majority = cabinet_shares(opportunity) > HALF

    def is_minimal(index: int) -> bool:
        parties = np.flatnonzero(opportunity.members[index])
        smaller = [index - (1 << party) for party in parties if len(parties) > 1]
        minimal = has_majority[:, index] & ~has_majority[:, smaller].any(axis=1)
        return bool(minimal.mean() >= max(INTERVAL[0], has_majority[:, index].mean() / 3))

    if forecast is None:
        by_size = np.argsort(opportunity.sizes, kind="stable").tolist()
        yield from islice(filter(is_minimal, by_size), MAJORITIES)
        return
    yield from filter(is_minimal, forecast.likeliest(int((forecast.cabinets >= LIKELY).sum())))
    is_seated = ((opportunity.shares > 0).mean(axis=0) >= 1 / 2) & ~np.isnan(opportunity.left_right)
    order = [party for party in np.argsort(opportunity.left_right) if is_seated[party]]
    runs = (order[start:end] for start, end in combinations(range(len(order) + 1), 2))
    blocs = [cabinet_index(np.isin(np.arange(len(is_seated)), run)) for run in runs]
    yield from filter(is_minimal, sorted(blocs, key=lambda index: -forecast.cabinets[index]))
