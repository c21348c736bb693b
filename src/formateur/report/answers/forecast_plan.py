"""The plan of a forecast, and the sentences that every kind of forecast may have."""

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace

from formateur.analysis.assessment import assess
from formateur.analysis.findings.finding import authors_of
from formateur.forecasting.cabinets import CabinetForecast
from formateur.forecasting.opportunity import Opportunity
from formateur.forecasting.prediction import Prediction, Unavailable, Withheld
from formateur.forecasting.record_features import Statements, formateur
from formateur.forecasting.simulation import ElectionForecast
from formateur.polling.electoral_law import electoral_system_of, known_parties
from formateur.record.model.polls import list_members
from formateur.record.model.schema import FORMAT
from formateur.record.situation import Situation
from formateur.report.answers import forecast_tables as tables
from formateur.report.answers.forecast_distribution import Distribution
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import format_day, join, phrase, say_hint, say_note
from formateur.report.document.sections import Row, Section, Sentence, Table, Tag
from formateur.report.wording.chances import EDGE, MOST_LIKELY, format_chance, name_chance
from formateur.report.wording.count_evidence import vote_evidence
from formateur.report.wording.drafts import Draft, draft, draft_note
from formateur.report.wording.naming import Names
from formateur.storage.poll_files import public_source

ODDS = ("parties", "cabinets", "cabinets_given_formateur", "minority")  # topics of tables
CLEAR_FAVORITE = 0.325  # from here a cabinet is the headline; below, the party that may lead
REMEDIABLE = (
    Unavailable.NO_SEATS,
    Unavailable.ELECTION_PASSED,
    Unavailable.DISTRICTS,
    Unavailable.NO_POLLS,
)


@dataclass
class ForecastPlan:
    """What a forecast has to say, before it is worded.

    Attributes
    ----------
    news
        The most important first; the lead takes the first three.
    election
        On an election that is still far off.
    opening
        What the count says of a scenario; it comes before the news.
    """

    news: list[Draft] = field(default_factory=list)
    election: list[Draft] = field(default_factory=list)
    tables: list[Section | None] = field(default_factory=list)
    caveats: list[Sentence] = field(default_factory=list)
    scores: list[Sentence] = field(default_factory=list)  # and the method, printed only in full
    examples: list[str] = field(default_factory=list)  # the topics of passages, likewise
    distribution: Distribution = field(default_factory=Distribution)
    opening: tuple[Sentence, ...] = ()

    @property
    def has_odds(self) -> bool:
        """True if it prints chances of office."""
        shown = [table for table in self.tables if isinstance(table, Table) and table.columns]
        return any(table.topic in ODDS for table in shown)

    def add_cabinets(
        self, cabinets: CabinetForecast, *, full: bool, election: ElectionForecast | None = None
    ) -> None:
        """Add the tables of parties and cabinets."""
        title = phrase("forecast-title", topic="cabinets")
        self.distribution = Distribution(cabinets, election)
        minority = [{"question": "minority", "chance": cabinets.minority, "withheld": None}]
        self.tables += [
            tables.party_table(cabinets, phrase("forecast-title", topic="parties")),
            tables.cabinet_table(cabinets, title, full=full, election=election),
            Table("", minority, {}, topic="minority"),
        ]

    def withhold(self, reason: Withheld) -> None:
        """Keep the chances of office for programs only, with ``reason`` in each of their rows."""
        self.distribution = replace(self.distribution, withheld=reason.value)
        for index, table in enumerate(self.tables):
            if isinstance(table, Table) and table.topic in ODDS:
                self.tables[index] = Table("", _flagged(table, reason), {}, topic=table.topic)

    def withhold_leads(self) -> None:
        """Keep the chances to lead for programs only, since somebody of no party is to lead."""
        for index, table in enumerate(self.tables):
            if isinstance(table, Table) and table.topic == "parties":
                columns = {name: head for name, head in table.columns.items() if name != "leads"}
                rows = _flagged(table, Withheld.OUTSIDER)
                self.tables[index] = replace(table, rows=rows, columns=columns)

    def ask_for_positions(self, opportunity: Opportunity, *, has_remedy: bool) -> Draft:
        """Add how to supply the positions that are needed; return the sentence that names them."""
        situation, parties = opportunity.situation, {}
        known = known_parties(situation) | dict(situation.period.known_parties)
        for contender in tables.contenders_in(opportunity, opportunity.needs_position):
            for key in situation.parties_of(list_members(contender.id)):
                position = {"left_right": {"value": "N", "source": "mine"}}
                parties[key] = {"name": known[key].name, "positions": position}
        overlay = {"format": FORMAT, "overlay": "positions", "polity": situation.polity.id}
        text = json.dumps(overlay | {"parties": parties}, ensure_ascii=False)
        hint = say_hint("forecast-supply-hint", file=text)
        self.caveats.append(hint if has_remedy else say_note("forecast-supply"))
        names = tables.name_contenders(opportunity, opportunity.needs_position)
        return draft_note("forecast-unplaced", parties=names)


def _flagged(table: Table, reason: Withheld) -> list[Row]:
    return [{**row, "withheld": reason.value} for row in table.rows]


def describe_withheld(reason: Withheld, prediction: Prediction) -> Iterator[Draft]:
    """Say why no chances are printed; a formateur who lacks the votes is news, and comes first."""
    if reason is Withheld.UNSEEN:
        return  # one sentence says that for all the chances
    situation, names = prediction.situation, Names(prediction.situation)
    note = draft_note("forecast-withheld", reason=reason.value, who=None, chamber=None)
    if reason is Withheld.BLOCKED and (analysis := assess(situation).analysis):
        who = names.known_person(formateur(situation))
        yield draft("forecast-blocked", who=who).resting_on(vote_evidence(analysis))
    elif reason is Withheld.UNKNOWN_LEADER:
        note = note.amend(who=names.known_person(prediction.outsider))
    elif reason is Withheld.SECOND_CHAMBER and prediction.differing_chamber:
        note = note.amend(chamber=names.chamber(prediction.differing_chamber))
    yield note


def describe_gaps(opportunity: Opportunity) -> Iterator[Sentence]:
    """Say what the model does not know of the parties."""
    # A record without any pledge is a gap, and no consent.
    yield say_note("forecast-pledges", number=len(Statements(opportunity).in_force))
    is_left_out = opportunity.is_left_out & ((opportunity.shares > 0).mean(axis=0) >= EDGE)
    if is_left_out.any():
        yield say_note(
            "forecast-left-out", parties=tables.name_contenders(opportunity, is_left_out)
        )


def describe_unavailable(reason: Unavailable, prediction: Prediction) -> Draft:
    """Say why no forecast can be made."""
    situation, election = prediction.situation, prediction.next_election
    system = electoral_system_of(situation)
    return draft_note(
        f"forecast-{reason.replace('_', '-')}",
        why=system.why_no_seats if system and not situation.is_past else None,
        date=format_day(election, situation.day) if election else None,
    )


def describe_remedy(reason: Unavailable, situation: Situation) -> list[Draft]:
    """Say what to type to get a forecast all the same, if anything helps."""
    if reason not in REMEDIABLE:
        return []
    key = f"forecast-{reason.replace('_', '-')}-hint"
    hint = draft_note(key, place=polled_place(situation), id=situation.polity.id)
    return [hint.tagged(Tag.COMMAND)]


def polled_place(situation: Situation) -> str | None:
    """Return the polity's id if ``update --from polls`` could fetch polls for this day."""
    polity = situation.polity
    return polity.id if not situation.is_past and public_source(polity) else None


def describe_cabinets(cabinets: CabinetForecast, when: str | None = None) -> list[Draft]:
    """Name the likeliest cabinet and the likeliest leader; a clear favourite comes first."""
    is_first = cabinets.leads == cabinets.leads.max()
    leading = draft(
        "forecast-leader",
        party=tables.name_contenders(cabinets.opportunity, is_first),
        chance=name_chance(min(float(cabinets.leads.max()), MOST_LIKELY)),
        when=when,
    )
    favorite = describe_favorite(cabinets, when)
    if cabinets.leads.max() < tables.NAMED:
        return [favorite]
    if cabinets.cabinets.max() < CLEAR_FAVORITE:
        return [leading, favorite]
    is_alone = cabinets.opportunity.members[cabinets.likeliest(1)[0]].sum() == 1
    return [favorite] if is_alone else [favorite, leading]


def describe_minority(cabinets: CabinetForecast) -> Draft:
    """Give the chance that the cabinet has no majority of its own."""
    return draft("forecast-minority", chance=format_chance(cabinets.minority))


def describe_weights(prediction: Prediction) -> Sentence:
    """Say of which year the weights are."""
    return say_note("forecast-weights", year=str(prediction.weights.year))


def describe_favorite(cabinets: CabinetForecast, when: str | None = None) -> Draft:
    """Name the likeliest cabinet with its chance, or say that none stands out."""
    opportunity, favorite = cabinets.opportunity, cabinets.likeliest(1)[0]
    members, chance = opportunity.members[favorite], cabinets.cabinets[favorite]
    if chance < tables.NAMED:
        return draft("forecast-open")
    leader = int(cabinets.chances[favorite].argmax())
    broken = tables.sampled_statements(opportunity).broken_by(favorite, leader)
    authors = authors_of(broken)
    newest = max(broken, key=lambda active: active.latest.day, default=None)
    return draft(
        "forecast-cabinet" if chance >= CLEAR_FAVORITE else "forecast-no-favorite",
        parties=tables.name_contenders(opportunity, members),
        is_alone=int(members.sum()) == 1,
        is_minority=bool(2 * cabinets.minority_chances[favorite].sum() > chance),
        chance=name_chance(min(chance, MOST_LIKELY)),
        when=when,
        refusing=join(map(Names(opportunity.situation).party, authors)) or None,
        pledges=len(broken),
        month=tables.pledge_month(newest) if newest else None,
    )


def by_model(drafts: Iterable[Draft | None], model: Evidence) -> list[Draft]:
    """Return some sentences as the forecasts of a model, but for notes and calculations."""
    credited = []
    for message in filter(None, drafts):
        is_chance = not (message.is_note or message.evidence)
        credited.append(message.resting_on(model) if is_chance else message)
    return credited
