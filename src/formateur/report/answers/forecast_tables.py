"""The tables of a forecast: parties, cabinets, votes and seats, their trend, and majorities."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from fractions import Fraction
from itertools import combinations, islice

import numpy as np

from formateur.forecasting.cabinets import CabinetForecast, cabinet_index
from formateur.forecasting.features import cabinet_shares
from formateur.forecasting.opportunity import Bools, Contender, Opportunity, known_parties
from formateur.forecasting.poll_trend import earlier_averages, vote_quantiles
from formateur.forecasting.precedents import HALF, Floats
from formateur.forecasting.prediction import PollForecast
from formateur.forecasting.record_features import Statements
from formateur.record.polls import PollAverage
from formateur.record.situation import Situation
from formateur.report.document.messages import Name, join, phrase
from formateur.report.document.sections import Row, Table
from formateur.report.wording.chances import EDGE, chance_table
from formateur.report.wording.naming import Names, color_of
from formateur.scenarios.scenario import electoral_system_of

CABINETS, MAJORITIES = 5, 7  # how many are listed
SAMPLE_DRAWS = 100
INTERVAL = (0.1, 0.9)
LIKELY = 0.025  # the least chance of a cabinet that is printed as 5%


def contenders_in(opportunity: Opportunity, members: Bools) -> list[Contender]:
    """Return the contenders that are marked, the largest first."""
    return [opportunity.contenders[index] for index in np.flatnonzero(members)]


def name_contenders(opportunity: Opportunity, members: Bools) -> Name:
    """Return some contenders as a sentence names them."""
    situation = opportunity.situation
    parties = known_parties(situation)
    names = Names(replace(situation, parties=parties))  # a poll has parties without a seat
    return join(names.party(contender.id) for contender in contenders_in(opportunity, members))


def _identity(situation: Situation, actor: str) -> Row:
    """Return a party's or bloc's id, name and colour."""
    parties = known_parties(situation)
    first = parties[situation.parties_of([actor])[0]]
    name = Names(situation).label(actor) if actor in situation.blocs else first.label
    return {"id": actor, "party": name.split(" (")[0], "color": color_of(first)}


def _seats(opportunity: Opportunity, members: Bools) -> int:
    total = opportunity.situation.composition().whole.members
    return round(float(opportunity.shares[0] @ members) * total)


def party_table(forecast: CabinetForecast, title: str) -> Table:
    """Return each party's chance to lead the cabinet and to be in it, the likeliest first."""
    opportunity, rows = forecast.opportunity, []
    for index in np.argsort(-forecast.in_cabinet, kind="stable"):
        if (opportunity.shares[:, index] > 0).mean() < EDGE:
            continue  # the table of votes has said that it will hardly win a seat
        row = dict(_identity(opportunity.situation, opportunity.contenders[index].id))
        if opportunity.is_present_chamber:
            row["seats"] = _seats(opportunity, np.arange(len(opportunity.contenders)) == index)
        rows.append(
            row | {"leads": forecast.leads[index], "in_cabinet": forecast.in_cabinet[index]}
        )
    fields = ("party", "seats") if opportunity.is_present_chamber else ("party",)
    return chance_table("parties", title, rows, fields, ("leads", "in_cabinet"))


def cabinet_table(forecast: CabinetForecast, title: str, topic: str = "cabinets") -> Table:
    """Return the five likeliest cabinets, each with its likeliest leader first, and all others."""
    opportunity, rows = forecast.opportunity, list[Row]()
    likeliest = [index for index in forecast.likeliest(CABINETS) if forecast.cabinets[index]]
    # Who is outvoted is worked out for every draw and outcome, so a sample must do.
    sample = np.arange(min(len(opportunity.shares), SAMPLE_DRAWS))
    statements = Statements.of(opportunity.restrict(sample, np.arange(len(opportunity.contenders))))
    for index in likeliest:
        members = opportunity.members[index]
        leader = opportunity.contenders[int(forecast.chances[index].argmax())]
        parties = sorted(contenders_in(opportunity, members), key=lambda party: party != leader)
        row = {
            "cabinet": ", ".join(party.name for party in parties),
            "parties": [party.id for party in parties],
            "color": _identity(opportunity.situation, leader.id)["color"],
            "ruled_out_by": _opponents(statements, forecast, index),
        }
        if opportunity.is_present_chamber:
            row["seats"] = _seats(opportunity, members)
        elif len(opportunity.shares) > 1:
            row["majority"] = (opportunity.shares @ members > HALF).mean()
        rows.append(row | {"chance": forecast.cabinets[index]})
    other: Row = {**dict.fromkeys(rows[0]), "cabinet": phrase("forecast-another"), "parties": []}
    rows.append({**other, "chance": 1 - forecast.cabinets[likeliest].sum()})
    if opportunity.is_present_chamber:
        return chance_table(topic, title, rows, _fields(rows, "cabinet", "seats"), ("chance",))
    chances = ("majority", "chance") if len(opportunity.shares) > 1 else ("chance",)
    return chance_table(topic, title, rows, _fields(rows, "cabinet"), chances)


def refusing_contenders(statements: Statements, forecast: CabinetForecast, cabinet: int) -> Bools:
    """Return who would break a commitment by sitting in a cabinet under its likeliest leader."""
    return np.asarray(statements.breaches[cabinet, forecast.chances[cabinet].argmax()])


def _opponents(statements: Statements, forecast: CabinetForecast, cabinet: int) -> list[str]:
    """Name a cabinet's parties that have ruled it out; failing those, a majority that has."""
    names = _names(forecast.opportunity, refusing_contenders(statements, forecast, cabinet))
    is_outvoted = statements.is_outvoted[:, cabinet, forecast.chances[cabinet].argmax()]
    return [phrase("forecast-outvoted")] if is_outvoted.mean() > 1 / 2 and not names else names


def _names(opportunity: Opportunity, members: Bools) -> list[str]:
    return [contender.name for contender in contenders_in(opportunity, members)]


def _fields(rows: Sequence[Row], *fields: str) -> tuple[str, ...]:
    """Return some fields, and who has ruled a row out if anybody has."""
    return (*fields, "ruled_out_by") if any(row["ruled_out_by"] for row in rows) else fields


def _interval(name: str, draws: Floats) -> Row:
    """Return the range of eight draws in ten, as two whole numbers and as text."""
    low, high = (round(float(value)) for value in np.quantile(draws, INTERVAL))
    text = phrase("forecast-range", low=low, high=high) if low < high else str(low)
    return {f"{name}_low": low, f"{name}_high": high, f"{name}_range": text}


def vote_table(polls: PollForecast) -> Table:
    """Return each party's average, the range of its votes and seats, and its chance of seats."""
    election, situation, rows = polls.election, polls.cabinets.opportunity.situation, []
    for index, party in enumerate(election.parties):
        row = {**_identity(situation, party), "average": round(polls.average.shares[party], 1)}
        if polls.is_exact:
            row["seats"] = int(election.seats[0, index])
        else:
            row |= _interval("votes", 100 * election.votes[:, index])
            row |= _interval("seats", election.seats[:, index].astype(float))
            row["wins_seats"] = election.wins_seats[index]
        row |= {"threshold": _threshold(situation, party), "members": election.members}
        rows.append(row | {"election": polls.election_day and polls.election_day.isoformat()})
    title = phrase("forecast-votes-title", members=election.members, is_exact=polls.is_exact)
    if polls.is_exact:
        return chance_table("votes", title, rows, ("party", "average", "seats"), ())
    fields = ("party", "average", "votes_range", "seats_range")
    return chance_table("votes", title, rows, fields, ("wins_seats",))


def _threshold(situation: Situation, party: str) -> float | None:
    """Return the share of the vote that a party needs, in per cent; None if it needs none."""
    system = electoral_system_of(situation)
    if not (system and system.hurdle) or party in system.exempt:
        return None
    return round(float(Fraction(system.hurdle)), 2)


def trend_table(polls: PollForecast) -> Table | None:
    """Return the weekly averages up to that of `vote_table`; None if there is no earlier one.

    A week's 80% range is for an election as far from that week as the forecast's is from its day.
    """
    opportunity, latest = polls.cabinets.opportunity, polls.average
    since = opportunity.situation.state.election_day
    days_ahead = (polls.election_day - latest.day).days if polls.election_day else 0
    rows: list[Row] = []
    for week in earlier_averages(opportunity.polity.id, latest.day, since):
        bounds = np.array([vote_quantiles(week, days_ahead, level) for level in INTERVAL])
        rows += _trend_rows(week, None if polls.is_exact else bounds)
    if not rows:
        return None
    bounds = np.quantile(polls.election.votes, INTERVAL, axis=0)
    rows += _trend_rows(latest, None if polls.is_exact else bounds)
    return Table("", rows, {}, topic="trend")


def _trend_rows(average: PollAverage, bounds: Floats | None) -> Iterator[Row]:
    """Yield a row for each party; ``bounds`` are shares of the shape (2, parties)."""
    dates = {"date": average.day.isoformat(), "newest_poll": average.newest.isoformat()}
    for index, (party, share) in enumerate(average.shares.items()):
        row = {**dates, "id": party, "average": round(share, 1)}
        if bounds is not None:
            row["low"], row["high"] = (round(100 * float(bound), 1) for bound in bounds[:, index])
        yield row


def majority_table(polls: PollForecast) -> Table:
    """Return some coalitions' seats and chance of a majority, with who has ruled each out."""
    opportunity, rows = polls.cabinets.opportunity, []
    shares, statements = cabinet_shares(opportunity), Statements.of(opportunity)
    has_majority, size = shares > HALF, polls.election.members
    listed = dict.fromkeys(_coalitions_to_watch(polls.cabinets, has_majority))
    for index in islice(listed, MAJORITIES):
        members = opportunity.members[index]
        parties = contenders_in(opportunity, members)
        refusing = refusing_contenders(statements, polls.cabinets, index)
        rows.append({
            "coalition": ", ".join(party.name for party in parties),
            "parties": [party.id for party in parties],
            "color": _identity(opportunity.situation, parties[0].id)["color"],
            "ruled_out_by": _names(opportunity, refusing),
            **_interval("seats", np.rint(size * shares[:, index])),
            "required": size // 2 + 1,
            "majority": has_majority[:, index].mean(),
        })  # fmt: skip
    rows.sort(key=lambda row: -row["majority"])
    fields = _fields(rows, "coalition", "seats_range")
    title = phrase("forecast-title", topic="majorities")
    return chance_table("majorities", title, rows, fields, ("majority",))


def _coalitions_to_watch(forecast: CabinetForecast, has_majority: Bools) -> Iterator[int]:
    """Yield the government with its support, then those that may win with no party to spare.

    Of these come first the likely cabinets, and then the blocs: neighbours from left to right, as
    in Axelrod (1970), *Conflict of Interest*, which need not be a cabinet to decide who governs.
    """
    opportunity = forecast.opportunity
    governing = opportunity.incumbents | opportunity.mask_of(opportunity.situation.cabinet.support)
    if governing.any():
        yield cabinet_index(governing)

    def is_minimal(index: int) -> bool:
        parties = np.flatnonzero(opportunity.members[index])
        smaller = [index - (1 << party) for party in parties if len(parties) > 1]
        minimal = has_majority[:, index] & ~has_majority[:, smaller].any(axis=1)
        return bool(minimal.mean() >= max(INTERVAL[0], has_majority[:, index].mean() / 3))

    yield from filter(is_minimal, forecast.likeliest(int((forecast.cabinets >= LIKELY).sum())))
    is_seated = (opportunity.shares > 0).mean(axis=0) >= 1 / 2
    order = [party for party in np.argsort(opportunity.left_right) if is_seated[party]]
    runs = (order[start:end] for start, end in combinations(range(len(order) + 1), 2))
    blocs = [cabinet_index(np.isin(np.arange(len(is_seated)), run)) for run in runs]
    yield from filter(is_minimal, sorted(blocs, key=lambda index: -forecast.cabinets[index]))
