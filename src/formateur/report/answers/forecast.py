"""The forecast: who will govern, how long talks may take, and whether a cabinet will last."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import fields, replace
from datetime import date, timedelta
from itertools import chain
from statistics import median

from formateur.analysis.findings.government import is_leaving
from formateur.analysis.goals.candidates import party_of
from formateur.errors import FormateurError
from formateur.forecasting.cabinets import CabinetForecast, cabinet_index
from formateur.forecasting.opportunity import is_region, known_parties
from formateur.forecasting.precedents import HALF
from formateur.forecasting.prediction import PollForecast, Prediction, Unavailable
from formateur.forecasting.record_features import Statements, formateur
from formateur.forecasting.saved import YEAR
from formateur.forecasting.simulation import FITTED_UNTIL
from formateur.forecasting.survival import BANDS, band_of
from formateur.forecasting.talks import own_waits
from formateur.forecasting.track_record import track_record
from formateur.formatting import sentence
from formateur.record.bargaining import current_talks
from formateur.record.polls import Poll
from formateur.record.situation import Situation, require_situation
from formateur.report.answers import forecast_tables as tables
from formateur.report.answers.assumptions import assume
from formateur.report.answers.coalition_report import mark_as_scenario, mark_own_rows
from formateur.report.document.messages import Name, format_day, format_month, join, phrase, say
from formateur.report.document.sections import Lead, Passage, Report, Section, Sentence, Table, Tag
from formateur.report.lead.outlook import Outlook
from formateur.report.parts.route_list import explained_routes
from formateur.report.wording.assemble import build_report, dateline, has_own_events
from formateur.report.wording.chances import (
    EDGE,
    chance_table,
    format_chance,
    format_percent,
    name_chance,
)
from formateur.report.wording.drafts import Draft, compose, draft
from formateur.report.wording.naming import Names
from formateur.scenarios.scenario import Scenario, electoral_system_of
from formateur.scenarios.typed_poll import parse_poll
from formateur.storage.poll_files import public_source
from formateur.storage.waits import all_waits

CLEAR_FAVORITE = 0.325  # from here a cabinet is the headline; below, the party that may lead
NAMED = 0.225  # below this, to name the likeliest cabinet would make too much of it
OPEN = (0.125, 0.875)  # chances between which a question counts as open
OVERDUE = 0.9  # the chance that a wait would be over, beyond which its end is not dated
PER_CENT = re.compile(r"%|per ?cent")
WAIT = (0.1, 0.5, 0.9)
PARTNER = 0.475  # a chance that is printed as 50% or more


class Forecast(Report):
    """A `Report` of probabilities, as `forecast` returns it.

    Each property below is a `Table`, with ``rows`` and ``to_frame()``. Chances are from 0 to 1, to
    the nearest 0.05; what is printed as "under 5%" is 0.025, and "over 95%" is 0.975.

    Raises
    ------
    FormateurError
        On reading a table that this forecast lacks, such as ``votes`` without polls. The message
        gives the reason.

    Examples
    --------
    >>> import formateur as fm
    >>> chances = fm.forecast(fm.load("Germany").on("2025-02-24"))
    >>> chances.cabinets.rows[0]["cabinet"]
    'CDU/CSU, SPD'
    """

    @property
    def parties(self) -> Table:
        """Each party's chance to be in the cabinet (``in_cabinet``) and to lead it (``leads``).

        One row for each party, the likeliest member first; ``seats`` only for an elected chamber.
        """
        return self._required("parties")

    @property
    def cabinets(self) -> Table:
        """The five likeliest cabinets with their ``chance``, and a last row for all others.

        ``parties`` are ids, the likeliest leader first; ``ruled_out_by`` names who has refused it.
        """
        return self._required("cabinets")

    @property
    def votes(self) -> Table:
        """From polls: each party's ``average`` in per cent, and its chance of ``wins_seats``.

        ``votes_low`` to ``votes_high`` (per cent) and ``seats_low`` to ``seats_high`` are 80%
        intervals. Where polling errors were not tested, there is only one number of ``seats``.
        """
        return self._required("votes")

    @property
    def majorities(self) -> Table:
        """From polls: up to seven coalitions with their chance of a ``majority``, highest first.

        ``seats_low`` to ``seats_high`` is an 80% interval; ``required`` seats are a majority.
        """
        return self._required("majorities")

    @property
    def trend(self) -> Table:
        """From polls: each party's ``average`` in per cent, one row a week, oldest first.

        ``low`` to ``high`` is the 80% interval of the vote that the average implies.
        """
        return self._required("trend")

    def to_csv(self) -> str:
        """Return the rows of all tables as one CSV, each with its ``table`` and the caveats."""
        notes = (part for part in self.find(Passage) if part.topic == "track_record")
        note = " ".join(map(str, chain.from_iterable(part.sentences for part in notes)))
        rows = []
        for table in self.find(Table):
            rows += [{"table": table.topic, **row, "note": note} for row in table.rows]
        return Table("", rows, {}).to_csv() if rows else super().to_csv()

    def _required(self, topic: str) -> Table:
        try:
            return self.table(topic)
        except KeyError:
            reasons = " ".join(map(str, self.lead))
            raise FormateurError(f"this forecast has no table of {topic}: {reasons}") from None


def forecast(
    subject: Situation | Scenario, *assumptions: str, with_context: bool = True
) -> Forecast:
    """Forecast who will govern or, for a cabinet in office, whether it will last.

    Parameters
    ----------
    subject
        A situation, or the result of `assume`. In that, a poll has become an election's result.
    *assumptions
        Sentences, as for `assume`. A poll ("CDU/CSU 30%, AfD 20%, …") takes the place of the
        average, and gets a poll's error.
    with_context
        False is for a page that has the brief. It leaves out where things stand, the routes, and
        advice on the command line.

    Returns
    -------
    Forecast
        While a government is being formed, the chances of parties and cabinets. Otherwise the
        cabinet's chance to last and, where there are polls, the next election and what follows it.
        Where the models were not tested it has no number, but the reason and the routes.

    Raises
    ------
    FormateurError
        If an assumption is not understood; if a poll adds up to too much or has an unknown party;
        or if seats are won by districts, so that a national poll does not give them.

    References
    ----------
    The manual's pages on the forecast and on its track record.

    Examples
    --------
    >>> import formateur as fm
    >>> chances = fm.forecast(fm.load("Germany").on("2025-02-24"))
    >>> list(chances.parties.to_frame()["party"][:2])
    ['CDU/CSU', 'SPD']
    """
    if not isinstance(subject, Scenario):
        require_situation(subject)
    scenario, poll = _read_assumptions(subject, assumptions)
    situation = scenario.after
    prediction = Prediction(situation, poll)
    lead, *sections = _sections(prediction, with_context=with_context)
    if with_context and not (prediction.unavailable or scenario.assumptions):
        title = phrase("forecast-title", topic="summary")
        sections.insert(0, Passage("summary", title, Outlook(situation).lead))
    report = build_report(
        "forecast",
        situation,
        [lead, *sections],
        lists_sources=False,
        is_counted=not prediction.unavailable,
    )
    if scenario.assumptions:
        title = dateline(situation, is_scenario=True)
        report = replace(mark_as_scenario(report, scenario), title=title)
    if has_own_events(situation):
        report = mark_own_rows(report)
    return Forecast(**{part.name: getattr(report, part.name) for part in fields(report)})


def _read_assumptions(
    subject: Situation | Scenario, assumptions: Sequence[str]
) -> tuple[Scenario, Poll | None]:
    """Return the scenario of all sentences but a poll, and that poll."""
    scenario = subject if isinstance(subject, Scenario) else Scenario(subject, subject)
    polls = [text for text in assumptions if len(PER_CENT.findall(text)) > 1]
    if Prediction(scenario.after).unavailable:
        polls = []  # without a forecast, a poll is a scenario like any other
    if others := [text for text in assumptions if text not in polls]:
        further = assume(scenario.after, *others)
        scenario = Scenario(
            scenario.before,
            further.after,
            scenario.assumptions + further.assumptions,
            scenario.notes + further.notes,
            scenario.broken + further.broken,
        )
    if not polls:
        return scenario, None
    situation, prediction = scenario.after, Prediction(scenario.after)
    if len(polls) > 1:
        raise FormateurError("type one poll; to average several, import them: formateur update")
    if prediction.is_by_districts:
        raise FormateurError(
            compose(situation, [_describe_unavailable(Unavailable.DISTRICTS, prediction)])[0].text
        )
    poll = parse_poll(polls[0], situation, known_parties(situation), prediction.today)
    return replace(scenario, assumptions=(*scenario.assumptions, sentence(polls[0]))), poll


def _sections(prediction: Prediction, *, with_context: bool) -> Iterator[Section | None]:
    """Yield the sections of a forecast: of a formation, of a government, or why there is none."""
    if (reason := prediction.unavailable) and with_context:
        yield from _without_numbers(reason, prediction)
    elif reason:
        yield _lead(
            prediction.situation, [_describe_unavailable(reason, prediction, has_remedy=False)]
        )
    elif prediction.is_forming and not prediction.poll:
        yield from _formation_sections(prediction)
    else:
        yield from _government_sections(prediction, has_remedy=with_context)


def _lead(situation: Situation, drafts: Iterable[Draft | None]) -> Lead:
    return Lead(compose(situation, drafts))


def _caveat_section(sentences: Iterable[Sentence | None]) -> Passage:
    return Passage("track_record", "", tuple(filter(None, sentences)))


def _describe_unavailable(
    reason: Unavailable, prediction: Prediction, *, has_remedy: bool = True
) -> Draft:
    """Say why no forecast can be made."""
    situation, election = prediction.situation, prediction.next_election
    system, polity = electoral_system_of(situation), situation.formation.polity
    source = polity and not situation.is_past and public_source(polity.id)
    return draft(
        f"forecast-{reason.replace('_', '-')}",
        why=system.why_no_seats if system else None,
        source=source or None,
        has_remedy=has_remedy,
        date=format_day(election, situation.day) if election else None,
    )


def _without_numbers(reason: Unavailable, prediction: Prediction) -> Iterator[Section | None]:
    """Say why there is no forecast, and give the brief's summary and routes instead."""
    situation = prediction.situation
    outlook = Outlook(situation)
    drafts = [_describe_unavailable(reason, prediction)]
    if situation.formation.record.file.system == "supranational":
        drafts.append(draft("forecast-members"))
    yield Lead((*compose(situation, drafts), outlook.summary))
    yield explained_routes(outlook.assessment.open_routes, names_leader=True)


# --- a government that is being formed ------------------------------------------------------------


def _formation_sections(prediction: Prediction) -> Iterator[Section | None]:
    situation, cabinets = prediction.situation, prediction.cabinets
    opportunity, who = cabinets.opportunity, Names(situation).known_person(formateur(situation))
    own = opportunity.mask_of([party_of(situation, formateur(situation))])
    is_open = who is not None and 0 < cabinets.leads[own].sum() < OPEN[1]
    given = cabinets.given_leader(own) if is_open else None
    if who and given:
        drafts = [*_describe_formateur(cabinets, given, who), _describe_favorite(cabinets)]
    elif who and not own.any():  # then no party's chance to lead is news
        drafts = [_describe_favorite(cabinets), draft("forecast-outsider", who=who)]
    else:
        drafts = _describe_cabinets(cabinets)
    if _is_deadlocked(cabinets):  # then the condition of all chances is the news
        drafts = [draft("forecast-deadlock"), drafts[0].amend(opens=True, when="if"), *drafts[1:]]
    drafts += filter(None, [_describe_talks(cabinets), _describe_minority(cabinets)])
    drafts += _describe_wait(prediction)
    yield _lead(situation, drafts)
    yield from _cabinet_tables(cabinets)
    yield _wait_table(prediction)
    if given:
        title = phrase("forecast-given-title", who=who)
        yield tables.cabinet_table(given, title, "cabinets_given_formateur")
    yield _caveat_section([
        say("forecast-condition"),
        _describe_pledges(cabinets),
        _describe_cabinet_record(cabinets),
        _describe_hindsight(prediction),
    ])  # fmt: skip


def _cabinet_tables(cabinets: CabinetForecast) -> Iterator[Table]:
    yield tables.party_table(cabinets, phrase("forecast-title", topic="parties"))
    yield tables.cabinet_table(cabinets, phrase("forecast-title", topic="cabinets"))
    chances = [{"question": "minority", "chance": cabinets.minority}]
    yield replace(chance_table("minority", "", chances, (), ("chance",)), columns={})


def _describe_cabinets(cabinets: CabinetForecast, when: str | None = None) -> list[Draft]:
    """Name the likeliest cabinet and the likeliest leader; a clear favourite comes first."""
    is_first = cabinets.leads == cabinets.leads.max()
    leading = draft(
        "forecast-leader",
        party=tables.name_contenders(cabinets.opportunity, is_first),
        chance=name_chance(cabinets.leads.max()),
        when=when,
    )
    favorite = _describe_favorite(cabinets, when)
    if cabinets.cabinets.max() < CLEAR_FAVORITE:
        return [leading, favorite]
    is_alone = cabinets.opportunity.members[cabinets.likeliest(1)[0]].sum() == 1
    return [favorite] if is_alone else [favorite, leading]


def _describe_favorite(cabinets: CabinetForecast, when: str | None = None) -> Draft:
    """Name the likeliest cabinet with its chance, or say that none stands out."""
    opportunity, favorite = cabinets.opportunity, cabinets.likeliest(1)[0]
    members, chance = opportunity.members[favorite], cabinets.cabinets[favorite]
    if chance < NAMED:
        return draft("forecast-open")
    refusing = tables.refusing_contenders(Statements.of(opportunity), cabinets, favorite)
    return draft(
        "forecast-cabinet" if chance >= CLEAR_FAVORITE else "forecast-no-favorite",
        parties=tables.name_contenders(opportunity, members),
        is_alone=int(members.sum()) == 1,
        is_minority=bool(2 * cabinets.minority_chances[favorite].sum() > chance),
        chance=name_chance(chance),
        when=when,
        refusing=tables.name_contenders(opportunity, refusing) or None,
    )


def _is_deadlocked(cabinets: CabinetForecast) -> bool:
    """True if the chances are mostly those of cabinets that commitments stand in the way of."""
    statements = Statements.of(cabinets.opportunity)
    is_blocked = statements.breaches.any(axis=2) | statements.is_outvoted[0]
    return bool(cabinets.chances[is_blocked].sum() > 1 / 2)


def _describe_minority(cabinets: CabinetForecast) -> Draft:
    return draft("forecast-minority", chance=format_chance(cabinets.minority))


def _describe_pledges(cabinets: CabinetForecast) -> Sentence:
    """Say how many commitments count, since a record without any is a gap and no consent."""
    statements = Statements.of(cabinets.opportunity)
    return say("forecast-pledges", number=len(statements.commitments))


def _describe_talks(cabinets: CabinetForecast) -> Draft | None:
    """Give the chance of the parties in talks, unless they are the favourite, or have none."""
    opportunity = cabinets.opportunity
    entry, parties = current_talks(opportunity.situation)
    if not (talking := opportunity.mask_of(parties)).any():
        return None
    chance = cabinets.cabinets[cabinet_index(talking)]
    if chance < EDGE or chance >= max(NAMED, cabinets.cabinets.max()):
        return None
    names = tables.name_contenders(opportunity, talking)
    return draft("forecast-talks", entry, parties=names, chance=name_chance(chance))


def _describe_formateur(
    cabinets: CabinetForecast, given: CabinetForecast, who: Name
) -> list[Draft]:
    """Say how likely the formateur's party is to lead, beside its chief rival, and with whom."""
    opportunity, own = given.opportunity, given.leads > 0
    rivals = cabinets.leads * ~own
    partners = (given.in_cabinet >= PARTNER) & ~own
    return [
        draft(
            "forecast-formateur",
            who=who,
            party=tables.name_contenders(opportunity, own),
            chance=name_chance(cabinets.leads[own].sum()),
            when=None,
            rival=tables.name_contenders(opportunity, rivals == rivals.max()),
            rival_chance=format_chance(rivals.max()),
        ),
        draft(
            "forecast-given",
            who=who,
            partners=tables.name_contenders(opportunity, partners) or None,
        ),
    ]


def _is_end_in_sight(situation: Situation) -> bool:
    """True if a cabinet is agreed, or the vote on its head is called: that dates it better."""
    called = {sitting.candidate for sitting in situation.sittings if sitting.candidate}
    return bool(situation.incoming.parties) or formateur(situation) in called


def _wait_dates(prediction: Prediction) -> list[date]:
    """Return the day by which a government has come with each chance of `WAIT`; none if overdue."""
    wait, talks = prediction.wait, prediction.talks
    if not (wait and talks) or _is_end_in_sight(prediction.situation) or talks.passed > OVERDUE:
        return []
    return [wait.election + timedelta(talks.days(chance)) for chance in WAIT]


def _wait_table(prediction: Prediction) -> Table | None:
    """Return `_wait_dates` as a table for programs."""
    dated = zip(WAIT, _wait_dates(prediction), strict=False)
    rows = [{"chance": chance, "government_by": day.isoformat()} for chance, day in dated]
    return Table("", rows, {}, topic="talks") if rows else None


def _describe_wait(prediction: Prediction) -> Iterator[Draft]:
    """Say by when a government is expected, and how long this polity took before."""
    wait, situation = prediction.wait, prediction.situation
    if wait is None or _is_end_in_sight(situation):
        return
    if days := _wait_dates(prediction):
        is_one_year = {day.year for day in days} == {situation.day.year}
        first, middle, last = (format_day(day, days[0] if is_one_year else None) for day in days)
        as_of = Names(situation).day(situation.day) if situation.requested_day else None
        yield draft("forecast-wait", first=first, middle=middle, last=last, as_of=as_of)
    else:
        yield draft("forecast-overdue", days=wait.days)
    own = [past.days for past in own_waits(all_waits(), wait)]
    if len(own) > 1:
        yield draft(
            "forecast-own-waits",
            number=len(own),
            least=min(own),
            most=max(own),
            typical=round(median(own)),
        )


def _describe_cabinet_record(cabinets: CabinetForecast) -> Sentence:
    """Give the model's track record in formations of this kind."""
    situation, opportunity = cabinets.opportunity.situation, cabinets.opportunity
    is_under_way = formateur(situation) or current_talks(situation)[0]
    sample = "regions" if is_region(opportunity.polity) else "since_2000"
    if opportunity.is_present_chamber and (is_under_way or not opportunity.is_after_election):
        sample = "during_talks"
    record = track_record()["cabinets"][sample]
    scores = record["scores"]["model"]
    return say(
        "forecast-record-cabinets",
        sample=sample,
        number=record["formations"],
        first=format_percent(scores["first"]),
        five=format_percent(scores["top_five"]),
    )


def _describe_hindsight(prediction: Prediction) -> Sentence:
    """Say of which year the weights are, and whether that is after the day forecast."""
    year = str(prediction.weights.year)
    return say("forecast-weights", year=year, has_hindsight=prediction.has_hindsight)


def forecast_for_brief(situation: Situation) -> list[Draft]:
    """Return the brief's sentence of forecast; none unless a hung parliament has a favourite."""
    prediction = Prediction(situation)
    if prediction.unavailable or prediction.has_hindsight or not prediction.is_forming:
        return []
    cabinets = prediction.cabinets
    if situation.incoming.parties or cabinets.opportunity.shares.max() > HALF:
        return []
    is_clear = cabinets.cabinets.max() >= CLEAR_FAVORITE and not _is_deadlocked(cabinets)
    return [replace(_describe_favorite(cabinets), key="forecast-in-brief")] if is_clear else []


# --- a government in office, and the next election ------------------------------------------------


def _government_sections(prediction: Prediction, *, has_remedy: bool) -> Iterator[Section | None]:
    situation, polls = prediction.situation, prediction.polls
    survival, record = _describe_survival(prediction)
    if isinstance(polls, Unavailable):
        reason = _describe_unavailable(polls, prediction, has_remedy=has_remedy)
        if record:
            yield from (_lead(situation, survival), _survival_table(prediction))
            yield _caveat_section(
                [record, _describe_hindsight(prediction), *compose(situation, [reason])]
            )
        else:
            yield _lead(
                situation, [reason] if polls is prediction.survival else [reason, *survival]
            )
        return
    drafts = _describe_election(polls, situation)
    if polls.election_day or prediction.poll or not record:
        record = None
        yield _lead(situation, drafts)
    else:
        yield _lead(situation, survival)
        yield _survival_table(prediction)
        title = phrase("forecast-title", topic="today")
        yield Passage("election", title, compose(situation, [*survival, *drafts])[len(survival) :])
    yield tables.vote_table(polls)
    yield None if prediction.poll else tables.trend_table(polls)
    yield None if polls.is_exact else tables.majority_table(polls)
    yield from _cabinet_tables(polls.cabinets)
    yield _caveat_section(
        [record, *_describe_polls(prediction, polls), _describe_hindsight(prediction)]
    )


def _describe_survival(prediction: Prediction) -> tuple[list[Draft], Sentence | None]:
    """Return the sentences on whether the cabinet lasts, and any track record of theirs."""
    situation, chance = prediction.situation, prediction.survival
    who = Names(situation).head
    if is_leaving(situation):
        return [draft("forecast-leaving", who=who)], None
    if isinstance(chance, Unavailable):
        return [_describe_unavailable(chance, prediction)], None
    band = band_of(chance)
    low, high = (round(100 * bound) for bound in BANDS)
    until = format_month(situation.day + YEAR)
    drafts = [
        draft("forecast-survival", who=who, band=band, low=low, high=high, until=until),
        draft("forecast-unchanged", office=Names(situation).office()),
    ]
    record = track_record()["survival"]["bands"][band]
    share = format_percent(record["observed"])
    return drafts, say("forecast-record-survival", number=record["n"], share=share)


def _survival_table(prediction: Prediction) -> Table | None:
    """Return the range of the cabinet's chance to last a year, as a table for programs."""
    if isinstance(prediction.survival, Unavailable) or is_leaving(prediction.situation):
        return None
    band, bounds = band_of(prediction.survival), (0, *BANDS, 1)
    row = {"question": "unchanged_in_a_year", "low": bounds[band], "high": bounds[band + 1]}
    return Table("", [row], {}, topic="survival")


def _describe_election(polls: PollForecast, situation: Situation) -> list[Draft]:
    """Say who would govern by the polls, who is ahead, and who may miss the threshold."""
    when = format_day(polls.election_day, situation.day) if polls.election_day else "today"
    first, *others = _describe_cabinets(polls.cabinets, "exact" if polls.is_exact else when)
    opportunity = polls.cabinets.opportunity
    party, share = next(iter(polls.average.shares.items()))
    ahead = tables.name_contenders(opportunity, opportunity.mask_of([party]))
    drafts = [first.amend(opens=True), *others]
    if share > max([*polls.average.shares.values()][1:], default=0):
        drafts.append(draft("forecast-ahead", party=ahead, share=round(share)))
    drafts.append(_describe_minority(polls.cabinets))
    chances = (opportunity.shares > 0).mean(axis=0)
    is_open = (OPEN[0] <= chances) & (chances < OPEN[1])
    if is_open.any():
        parties = tables.name_contenders(opportunity, is_open)
        drafts.append(draft("forecast-threshold", parties=parties))
    return drafts


def _describe_polls(prediction: Prediction, polls: PollForecast) -> Iterator[Sentence]:
    """Yield the age and credit of the polls, what the count leaves out, and the track record."""
    average, system = polls.average, electoral_system_of(prediction.situation)
    if prediction.poll:
        rest = round(100 - sum(average.shares.values()))
        yield say("forecast-typed", rest=max(rest, 0), is_exact=polls.is_exact).tagged(
            Tag.TYPED_POLL
        )
    else:
        yield say(
            "forecast-polls",
            number=average.pollsters,
            newest=format_day(average.newest, average.day),
            days=round(average.mean_age_days),
            day=format_day(average.day, average.day),
            is_assumed=average.is_own,
        )
        if average.credits:
            yield say("forecast-credit", credits=join(average.credits)).tagged(Tag.CREDIT)
    yield _describe_pledges(polls.cabinets)
    if system and system.note:
        yield say("forecast-count", note=system.note)
    if polls.is_exact:
        yield say("forecast-record-exact")
        yield _describe_cabinet_record(polls.cabinets)
    elif polls.election_day is None:
        yield say("forecast-record-today")
    else:
        days, record = (polls.election_day - prediction.today).days, track_record()["polls"]
        horizon = min(record["horizons"], key=lambda scores: abs(scores["days"] - days))
        forward = (row for row in record["chain"] if row["since"] == FITTED_UNTIL)
        whole = next(row for row in forward if row["days"] == horizon["days"])
        yield say(
            "forecast-record-polls",
            number=horizon["n"],
            days=horizon["days"],
            share=format_percent(horizon["model"]["in_80"]),
            elections=whole["n"],
            is_better=whole["brier"] < whole["incumbents_brier"],
        )
    if not polls.is_exact and prediction.today.year < FITTED_UNTIL:
        yield say("forecast-poll-hindsight", year=str(FITTED_UNTIL))
