"""The short forms: a typed event's fields, with the polity's names to choose; and the list of all.

``full_forms.py`` has the forms for every other kind and field.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from typing import Any, NamedTuple

from pydantic import ValidationError

from formateur.constitution.step_text import step_label
from formateur.editing import typed_events as typed
from formateur.editing.elections import UNKNOWN, elected_chamber, has_upper_house, upper_house_size
from formateur.editing.field_types import unpack_event
from formateur.editing.outcomes import PossibleOutcome
from formateur.editing.reference_names import ReferenceNames, pledge_labels
from formateur.errors import FormateurError
from formateur.formatting import capitalize
from formateur.record.situation import Situation
from formateur.syntax.dispute_patterns import open_disputes
from formateur.syntax.step_slots import enterable_milestones, voting_steps_for_office
from formateur.voting.references import ReferenceKind
from formateur.voting.scalars import ID_PATTERN
from formateur.web.server.forms.controls import PREFIX, FormField, Values, ticked_first
from formateur.web.server.forms.full_forms import FULL, FullForm, form_labels, values_of

OVERDUE = "overdue"  # in place of a form's kind: the one for the outcome that is not on record
CORRECT = "correct"  # the same, for the list of events that can be corrected
NEW_PARTY_ROWS = 3
# Where a new list may be said to stand, from 0 to 10.
PLACES = {
    "1": "Far left",
    "2.5": "Left",
    "4": "Centre-left",
    "5": "Centre",
    "6": "Centre-right",
    "7.5": "Right",
    "9": "Far right",
    UNKNOWN: "Not known",
}


class FormKind(NamedTuple):
    """A form's name, its typed event, and the label of each field that it shows."""

    title: str
    model: type[typed.TypedEvent]
    labels: Mapping[str, str]


FORMS = {
    "election": FormKind(
        "An election",
        typed.ElectionResult,
        {
            "results": "Seats won",
            "members": "Size of the chamber",
            "rest": "If the seats do not add up to that",
            "provisional": "The result is provisional",
        },
    ),
    "upper_house": FormKind(
        "The upper house",
        typed.UpperHouseResult,
        {"results": "Seats (the elected ones are enough)", "members": "Size of the house"},
    ),
    "vote": FormKind(
        "A vote",
        typed.VoteResult,
        {
            "on": "On what",
            "candidate": "Candidate, if any",
            "outcome": "Outcome",
            "in_favour": "Votes for",
            "against": "Votes against",
            "abstaining": "Abstentions",
            "present": "Present",
            "round": "Ballot, if this one vote has several",
        },
    ),
    "call": FormKind(
        "The day of a vote",
        typed.VoteCall,
        {"on": "On what", "candidate": "Candidate, if any", "sitting": "It is called for"},
    ),
    "candidate": FormKind(
        "A candidate",
        typed.CandidateInput,
        {
            "person": "Who",
            "party": "Their party, if they are new",
            "change": "What",
            "proposers": "Put forward by (optional)",
        },
    ),
    "mandate": FormKind(
        "A mandate",
        typed.MandateChange,
        {
            "person": "Who",
            "party": "Their party, if they are new",
            "change": "What",
            "until": "Until, if extended or not set by law",
            "because": "If it ends: because…",
        },
    ),
    "deal": FormKind(
        "A signed deal",
        typed.SignedDeal,
        {
            "parties": "To be in the cabinet",
            "support": "Support from outside",
            "head": "Who is to lead it, if that is agreed",
            "party": "Their party, if they are new",
        },
    ),
    "government": FormKind(
        "A new government",
        typed.NewGovernment,
        {
            "head": "Who leads it",
            "party": "Their party, if they are new",
            "status": "If it is no regular one",
            "cabinet": "In the cabinet",
            "support": "Support from outside",
        },
    ),
    "acting": FormKind(
        "An acting head",
        typed.ActingHead,
        {"head": "Who", "party": "Their party, if they are new", "status": "As"},
    ),
    "resigns": FormKind("A resignation", typed.ResignationInput, {"person": "Who resigns"}),
    "cabinet": FormKind(
        "A party joins, backs or leaves",
        typed.CabinetMove,
        {"party": "Party", "move": "What it does"},
    ),
    "position": FormKind(
        "A pledge",
        typed.PartyPosition,
        {
            "party": "Party",
            "position": "What it will do",
            "candidate": "On which candidate",
            "vote": "Or on which motion",
            "partner": "Or with which party",
        },
    ),
    "drop": FormKind("A pledge ends", typed.DroppedCommitment, {"id": "Which"}),
    "talks": FormKind(
        "Talks",
        typed.TalksInput,
        {
            "parties": "Between",
            "do": "The talks",
            "stage": "Their stage",
            "head": "Who is to lead the cabinet, if that is said",
            "others": "Earlier talks of other parties",
            "by": "If proposed: by which party or mediator",
            "nickname": "Nickname, such as Jamaica",
            "because": "If they pause or end: because…",
        },
    ),
    "dispute": FormKind(
        "A dispute",
        typed.DisputeInput,
        {
            "between": "Between",
            "over": "Its kind",
            "about": "Over what, such as “the interior ministry”",
            "says": "Who wants what, in one sentence (optional)",
        },
    ),
    "settles": FormKind("A dispute ends", typed.SettlementInput, {"dispute": "Which"}),
    "milestone": FormKind(
        "Results are ratified, parliament meets, or the like",
        typed.MilestoneInput,
        {"milestone": "What took place"},
    ),
    "dissolution": FormKind(
        "Parliament is dissolved", typed.DissolutionInput, {"election": "Polling day, if it is set"}
    ),
    "seats": FormKind(
        "A defection",
        typed.SeatTransfer,
        {"party": "From", "to": "To (empty: vacant)", "seats": "Seats"},
    ),
    "bloc": FormKind(
        "A bloc",
        typed.BlocMove,
        {
            "parties": "Parties",
            "move": "What",
            "bloc": "The bloc, or the name of a new one",
            "claims": "Members that it claims (optional)",
        },
    ),
    "rename": FormKind(
        "A new name", typed.PartyRenaming, {"party": "Party", "name": "Its new name"}
    ),
    "complete": FormKind(
        "Nothing else happened", typed.NothingElse, {"did_not_happen": "It did not happen"}
    ),
}
# The values of the typed events that do not speak for themselves.
CHOICE_LABELS = {
    "passed": "Passed, or elected",
    "failed": "Failed, or rejected",
    "given": "Is nominated, or gets the mandate",
    "asked": "Is asked informally to try",
    "continue": "Go on beside these",
    "stands": "Stands for head of government",
    "caretaker": "Caretaker, until a government is formed",
    "acting": "Acting, in the head’s place",
    "exploratory": "Is only asked to sound out the parties",
    "returned": "Returns the mandate",
    "completed": "Completes the task as planned",
    "lapsed": "Lets the mandate run out",
    "extended": "Gets more time",
    "stage.exploratory": "Exploratory",  # of talks, and not of a mandate
    "rest.not_called": "The others are not yet called",
    "rest.vacant": "The others are vacant",
    "rest.new_size": "The chamber has a new size",
    "propose": "Are proposed",
    "end": "End without a deal",
    "conclude": "Conclude with a draft deal",
    "joins": "Joins the cabinet",
    "leaves": "Leaves the cabinet",
    "join": "Join the bloc",
    "leave": "Leave the bloc",
    "form": "Form a new bloc",
    "supports": "Supports it from outside",
    "for": "Vote for",
    "against": "Vote against",
    "abstains": "Abstain",
    "tolerates": "Not vote against",
    "absent": "Be absent",
    "boycotts": "Boycott",
    "attends": "Attend",
    "rules_out": "Not govern with",
}
# By form, the fields that take a whole bloc as well as a party.
BLOC_FIELDS = {
    "candidate": ("proposers",),
    "deal": ("parties", "support"),
    "government": ("cabinet", "support"),
    "cabinet": ("party",),
    "position": ("party", "partner"),
    "talks": ("parties",),
    "dispute": ("between",),
}
PERSON_FIELDS = ("person", "head", "candidate")
TEXT_WIDGETS = dict.fromkeys((*PERSON_FIELDS, "to", "by", "bloc"), "name") | dict.fromkeys(
    ("about", "says", "because", "nickname", "name"), "text"
)
WIDGETS = {"integer": "number", "array": "checkboxes", "object": "seats", "boolean": "flag"}


@dataclass(frozen=True)
class EventForm:
    """One of `FORMS`, with the names of a situation and the values that are filled in."""

    kind: str
    situation: Situation
    values: Values = field(default_factory=dict)
    day: date | None = None
    places = PLACES

    @property
    def title(self) -> str:
        """What the list of forms calls it."""
        return FORMS[self.kind].title

    def in_its_words(self, message: str) -> str:
        """Return the ``message`` of a refusal, in which a typed event has named no keys."""
        return message

    def fields(self) -> Iterator[FormField]:
        """Yield its controls, as the schema of its typed event gives them."""
        schema = FORMS[self.kind].model.model_json_schema()
        for name, label in FORMS[self.kind].labels.items():
            definition = schema["properties"][name]
            choices = _enum_choices(name, definition) or self._record_choices(name)
            widget = definition.get("format") or WIDGETS.get(definition["type"], "select")
            if name == "did_not_happen" and not choices:
                continue  # the preview asks, if anything is open
            default = self._default(name) or definition.get("default") or ""
            values = self.values.get(name, self._offered(name) or [default])
            yield FormField(
                PREFIX + name,
                label,
                TEXT_WIDGETS.get(name, widget),
                ticked_first(choices, values) if widget == "checkboxes" else choices,
                values,
                name in schema["required"] or bool(definition.get("default")),
            )

    def _offered(self, name: str) -> Sequence[str]:
        """Return what the user's own deal suggests for a field of a form that is still blank."""
        situation = self.situation
        deal = situation.incoming
        is_blank = not self.values or self.values == {"head": _named(deal.under, situation)}
        # The library's deal may be long dead. The preview adds its parties, if the head fits.
        if not is_blank or deal.since is None or deal.since not in situation.gap:
            return ()
        match self.kind, name:
            case "government", "cabinet":
                return situation.parties_of(deal.parties)
            case "government", "support":
                return situation.parties_of(deal.support)
            case "government", "head":
                return _named(situation.designated_head, situation)
        return ()

    def _default(self, name: str) -> str | None:
        situation = self.situation
        if name == "members" and self.kind == "upper_house":
            return str(upper_house_size(situation) or "")
        if name == "members" and elected_chamber(situation).parties:
            return str(elected_chamber(situation).whole.members)
        return "censure" if name == "on" and not situation.awaits_government else None

    def _record_choices(self, name: str) -> Mapping[str, str]:
        if name in PERSON_FIELDS:
            return {person: person for person in self._people()}
        if name == "to":
            return {party: party for party in (*self.parties.values(), "independents")}
        if name == "by":
            return {party: party for party in self.parties.values()}
        if name == "bloc":
            return {bloc.name: bloc.name for bloc in self.situation.blocs.values()}
        if name == "did_not_happen":
            return {kind: f"The {kind}" for kind in self.values.get(name, ())}
        if name == "dispute":
            return open_disputes(self.situation)
        if name == "id":
            return pledge_labels(self.situation)
        if name == "on":
            return self._votes()
        if name == "milestone":
            return self._step_labels(enterable_milestones(self.situation.procedure))
        # The event that is corrected may name a party without seats, or a bloc.
        situation, names = self.situation, ReferenceNames(self.situation)
        known = {*situation.parties, *situation.period.known_parties, *situation.blocs}
        filled = [key for key in self.values.get(name, ()) if key in known]
        if name in BLOC_FIELDS.get(self.kind, ()):
            filled += situation.blocs
        return self.parties | {key: names.label(ReferenceKind.ACTOR, key) for key in filled}

    @property
    def parties(self) -> dict[str, str]:
        """The names of the parties in the first chamber by id, the largest first."""
        seats = elected_chamber(self.situation).parties or dict.fromkeys(self.situation.parties, 0)
        return {key: self.situation.name(key) for key in sorted(seats, key=lambda key: -seats[key])}

    def _people(self) -> list[str]:
        names = {person.name for person in self.situation.people.values()}
        for key in self.parties:
            names.update(self.situation.parties[key].leaders)
        return sorted(names)

    def _step_labels(self, steps: Iterable[str]) -> dict[str, str]:
        return {step: capitalize(step_label(self.situation.procedure, step)) for step in steps}

    def _votes(self) -> dict[str, str]:
        procedure = self.situation.procedure
        votes = {
            "government": "A new government",
            "confidence": "Confidence in the government",
            "censure": "A motion of no confidence",
        }
        for key, office in procedure.offices.items():
            if key != procedure.leading_office and voting_steps_for_office(key, procedure):
                votes[key] = f"The election of the {office.name}"
        called = (step for step in self.values.get("on", ()) if step in procedure.elements)
        return self._step_labels(called) | votes

    @property
    def seat_rows(self) -> list[tuple[str, str]]:
        """The party and the seats in each row of an election that has either."""
        return [(party, seats) for party, seats, _ in self._rows() if party or seats]

    @property
    def new_party_rows(self) -> list[tuple[str, str, str]]:
        """The `seat_rows` of parties without seats so far, and some empty ones.

        Each also has whom the party succeeds, or where it stands.
        """
        rows = [row for row in self._rows() if any(row) and row[0] not in self.parties]
        return rows + [("", "", "")] * NEW_PARTY_ROWS

    def _rows(self) -> list[tuple[str, str, str]]:
        """Return each row's party, seats and politics; only the last rows have that field."""
        names, answers = self.values.get("list", ()), self.values.get("stands", ())
        padded = [*[""] * (len(names) - len(answers)), *answers]
        rows = zip(names, self.values.get("results", ()), padded, strict=False)
        return [(party.strip(), seats, answer) for party, seats, answer in rows]

    def event(self) -> typed.TypedEvent:
        """Return what was filled in; raise `FormateurError` with every field that is wrong."""
        data: dict[str, Any] = {"kind": self.kind}
        for control in self.fields():
            name, given = (
                control.name.removeprefix(PREFIX),
                [*filter(None, map(str.strip, control.values))],
            )
            if control.widget == "seats":
                data[name] = self._seats()
            elif given:
                data[name] = given if control.widget == "checkboxes" else given[0]
        new_lists = {party: answer for party, _, answer in self._rows() if answer}
        if self.kind == "election" and new_lists:
            data["new_lists"] = new_lists
        try:
            return FORMS[self.kind].model.model_validate(data)
        except ValidationError as error:
            labels = {"new_lists": "Another party", **FORMS[self.kind].labels}
            faults = (f"“{labels[str(item['loc'][0])]}”: {item['msg']}." for item in error.errors())
            raise FormateurError(" ".join(faults)) from None

    def _seats(self) -> dict[str, str]:
        rows = [(party, seats) for party, seats in self.seat_rows if seats]
        # The form gives the seated parties by their ids. Any other row has been typed.
        others = [row for row in self._rows() if any(row) and not ID_PATTERN.fullmatch(row[0])]
        is_half_filled = not all(party and seats for party, seats, _ in others)
        if not rows or is_half_filled or len(dict(rows)) < len(rows):
            raise FormateurError("name each party that has won seats once, with their number")
        return dict(rows)


def _enum_choices(name: str, definition: Mapping[str, Any]) -> dict[str, str]:
    """Return the label of each value that the schema of the field ``name`` lists, if any."""
    choices, values = {}, definition.get("enum", [])
    if "const" in definition:  # the schema's way to list one value
        values = [definition["const"]]
    for key in values:
        plain = capitalize(key.replace("_", " "))
        choices[key] = CHOICE_LABELS.get(f"{name}.{key}") or CHOICE_LABELS.get(key, plain)
    return choices


def filled_in(event: str | typed.TypedEvent) -> tuple[dict[str, str], Values]:
    """Return the parameters of the page's query that show an event, and the values of its form.

    Examples
    --------
    >>> filled_in(typed.ResignationInput(kind="resigns", person="Fico"))
    ({'form': 'resigns'}, {'person': ['Fico']})
    """
    if isinstance(event, typed.FreeSentence):
        event = event.text
    if isinstance(event, str):
        return {"form": "sentence", "event": event}, {}
    if isinstance(event, typed.RecordEvent):
        kind, fields = unpack_event(event.event) or ("incident", {})
        return {"form": FULL + kind}, values_of(kind, fields)
    data = event.model_dump(mode="json", exclude_none=True)
    query, values = {"form": data.pop("kind")}, {}
    if answers := data.pop("new_lists", None):
        values["stands"] = [answers.get(name, "") for name in data["results"]]
    for name, value in data.items():
        if name == "results":
            values["list"], values[name] = list(value), [f"{seats:g}" for seats in value.values()]
        else:
            values[name] = value if isinstance(value, list) else [str(value)]
    return query, values


AnyForm = EventForm | FullForm


def open_form(name: str, situation: Situation, values: Values) -> AnyForm | None:
    """Return the short or derived form of that ``name``; None if there is none."""
    if name in FORMS:
        return EventForm(name, situation, values)
    if name.startswith(FULL) and name.removeprefix(FULL) in form_labels()["forms"]:
        return FullForm(name, situation, values)
    return None


def form_title(name: str) -> str:
    """Return the title of a short or derived form."""
    if name in FORMS:
        return FORMS[name].title
    return str(form_labels()["forms"][name.removeprefix(FULL)]["title"])


def forms_by_subject(situation: Situation) -> dict[str, dict[str, str]]:
    """Return by subject the titles of the forms that fit a polity, by their names."""
    unfit = () if has_upper_house(situation) else ("upper_house",)
    subjects = {}
    for subject, names in form_labels()["subjects"].items():
        subjects[subject] = {name: form_title(name) for name in names if name not in unfit}
    return subjects


def fuller_form(name: str) -> str | None:
    """Return the derived form that has the fields which the short form ``name`` lacks, if any."""
    for kind, words in form_labels()["forms"].items():
        if name in words.get("short", ()):
            return FULL + str(kind)
    return None


def overdue_form(situation: Situation) -> AnyForm:
    """Return the form for what is awaited where no date has passed: an election or a government."""
    return EventForm("election" if situation.state.dissolution else "government", situation)


def form_for_outcome(outcome: PossibleOutcome, situation: Situation) -> AnyForm:
    """Return the form for an ``outcome``, filled in as far as is known."""
    values = {name: [value] for name, value in outcome.values.items() if value}
    form_type = FullForm if outcome.form.startswith(FULL) else EventForm
    return form_type(outcome.form, situation, values, outcome.day)


def form_for_date(answers: Sequence[PossibleOutcome], situation: Situation) -> AnyForm:
    """Return the form of the usual one of some ``answers``, without what tells it from the next."""
    usual = answers[0]
    values = {name: [value] for name, value in usual.values.items()}
    for other in answers:
        if other.form == usual.form:
            values |= {
                name: [""] for name in values if other.values.get(name) != usual.values[name]
            }
    return replace(form_for_outcome(usual, situation), values=values)


def _named(person: str | None, situation: Situation) -> list[str]:
    return [situation.name(person) if person else ""]
