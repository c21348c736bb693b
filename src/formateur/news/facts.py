"""The figures that the record has on a day: counts, quotas, seats, dates and durations."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import IntEnum
from fractions import Fraction
from functools import partial

from formateur.analysis.goals.pending_votes import next_vote
from formateur.constitution.deadlines import StartedDeadline
from formateur.constitution.step_text import step_label
from formateur.news.quantities import Unit
from formateur.record.descriptions import describe_event
from formateur.record.events import ChamberDissolution, Commit, Contact
from formateur.record.model.schema import total_of
from formateur.record.situation import Situation
from formateur.record.state.chambers import build_composition
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.messages import Argument, format_day, join, phrase
from formateur.report.parts.upcoming import deadline_task
from formateur.report.wording.naming import Names
from formateur.voting.chamber import Composition
from formateur.voting.evaluation import quotas_of
from formateur.voting.references import find_references
from formateur.voting.rules import Rule, thresholds_of
from formateur.voting.tally import Figure

RECENT = timedelta(days=3)  # a report tells of such a ballot without giving its date
CANDIDATE_KINDS = ("in_favour", "against", "margin")
CELLS = (
    "in_favour",
    "against",
    "abstaining",
    "blank",
    "invalid",
    "not_voting",
    "absent",
    "present",
)


class Relevance(IntEnum):
    """How readily a number in a news report is taken to mean a figure, without other clues.

    A report cites a ``CURRENT`` figure, such as yesterday's tally, without saying whose it is or of
    when. It would introduce a ``BACKGROUND`` figure, such as the tally of an old ballot.
    """

    BACKGROUND = 0
    IN_FORCE = 1
    CURRENT = 2


@dataclass(frozen=True, slots=True, eq=False)
class RecordedFigure:
    """One figure on record.

    Attributes
    ----------
    kind
        One of ``CELLS``, or ``votes_cast``, ``needed``, ``quorum``, ``margin``, ``round``,
        ``share``, ``chamber_size``, ``seats``, ``days``, ``election``, ``sitting``, ``deadline``,
        ``event`` or ``report``.
    label, context
        Its meaning for a reader: what it counts, and at which vote.
    owners
        Ids of the candidates or parties whose figure it is.
    sources, article
        Ids of its sources, and the article of law that it follows from.
    is_primary
        False for a figure that is derived or disputed. It can confirm a number in a report, but a
        number that is merely close to it is not flagged as differing from the record.
    visitor
        For the day of a visit, the envoy's surname.
    proviso
        What a reader must know besides: that fewer votes win a later ballot.
    """

    kind: str
    value: int | Fraction | date
    label: str
    relevance: Relevance = Relevance.BACKGROUND
    context: str | None = None
    owners: frozenset[str] = frozenset()
    ballot: RecordedBallot | None = None
    sources: tuple[str, ...] = ()
    article: str | None = None
    is_primary: bool = True
    visitor: str = ""
    proviso: str | None = None

    @property
    def unit(self) -> Unit:
        """What the value measures."""
        if isinstance(self.value, date):
            return Unit.DATE
        units = {"round": Unit.ORDINAL, "share": Unit.SHARE, "days": Unit.DAYS}
        return units.get(self.kind, Unit.COUNT)

    @property
    def meaning(self) -> str:
        """The label with its context and article."""
        text = phrase("reading-meaning", label=self.label, context=self.context, cite=self.article)
        return phrase("reading-proviso", text=text, proviso=self.proviso)


def list_facts(situation: Situation, day: date) -> list[RecordedFigure]:
    """Return the figures on record for a report of ``day``, those of the latest ballot first.

    >>> import formateur as fm
    >>> monday = date(2022, 2, 7)
    >>> fact = list_facts(fm.load("iraq-2021").on(monday), monday)[0]
    >>> fact.value, fact.meaning
    (58, 'members present in the first ballot of the election of a president, 7 February 2022')
    """
    facts: list[RecordedFigure] = []
    current_steps = {situation.stage, next_vote(situation)}
    for ballot in reversed(situation.ballots):
        relevance = Relevance.BACKGROUND
        if day - ballot.day <= RECENT:
            relevance = Relevance.CURRENT
            current_steps.add(ballot.step)
        elif ballot.day == situation.ballots[-1].day:
            relevance = Relevance.IN_FORCE
        for fact in (*ballot_facts(ballot, situation), *_ballot_position(ballot, situation)):
            # If all members voted, a report that gives their number means the size of the chamber.
            if fact.kind == "in_favour" or fact.value != ballot.composition.whole.members:
                facts.append(replace(fact, relevance=relevance))
    facts += _chamber_facts(situation)
    facts += _procedure_facts(situation, current_steps)
    facts += _seat_facts(situation)
    facts += _calendar_facts(situation, day)
    return facts


def _label(key: str, /, **arguments: Argument) -> str:
    return phrase(f"reading-fact-{key}", **arguments)


def name_held_ballot(ballot: RecordedBallot, situation: Situation) -> str:
    """Return the name of a ballot on record, with its day."""
    vote = _name_ballot(situation, ballot.step, ballot.ballot)
    return phrase("reading-dated", vote=vote, date=format_day(ballot.day))


def deadline_arguments(deadline: StartedDeadline, situation: Situation) -> dict[str, Argument]:
    """Return what a deadline limits, as arguments of messages: whose mandate, or which task."""
    mandate = situation.state.mandate if deadline.mandate_step else None
    who = Names(situation).known_person(mandate.nominee) if mandate else None
    return {"who": who, "task": deadline_task(deadline.id, situation.procedure)}


def _name_ballot(situation: Situation, step: str, ballot_id: str | None) -> str:
    """Return the name of a vote, with its ballot if the law provides for several."""
    name = step_label(situation.procedure, step)
    if ballot_id and len(getattr(situation.procedure.elements.get(step), "ballots", ())) > 1:
        which = ballot_id.removesuffix("_ballot").replace("_", " ")
        return phrase("reading-ballot", ballot=which, vote=name)
    return name


def ballot_facts(ballot: RecordedBallot, situation: Situation) -> Iterator[RecordedFigure]:
    """Yield every count of a ballot or lost sitting, then what it took to pass."""
    context = name_held_ballot(ballot, situation)
    candidate = frozenset(filter(None, [ballot.candidate or ballot.elected]))
    counts = [*_tally_facts(ballot, situation)]
    for fact in (*counts, *_derived_facts(ballot, counts)):
        owners = fact.owners or (candidate if fact.kind in CANDIDATE_KINDS else frozenset())
        sources = fact.sources or ballot.entry.event.sources
        yield replace(fact, context=context, ballot=ballot, owners=owners, sources=sources)
    for fact in _rule_facts(ballot.rule, ballot.composition, _needed_in_favour(ballot)):
        proviso = _later_rule(fact, situation, ballot.step, ballot.ballot)
        yield replace(fact, context=context, ballot=ballot, proviso=proviso)


def _later_rule(
    fact: RecordedFigure, situation: Situation, step: str, ballot_id: str | None
) -> str | None:
    """Return a proviso on how many votes win the last ballot of ``step``, or None.

    There is one if ``fact`` is a share that ``ballot_id`` needs, and the last has another rule.
    """
    procedure = situation.procedure
    ballots = procedure.steps[step].ballots if step in procedure.steps else ()
    if fact.kind != "share" or len(ballots) < 2:
        return None
    rule, last = procedure.rule(step, ballot_id), procedure.rule(step, ballots[-1].id)
    if rule.needs == last.needs:
        return None
    return _label("later", needed=quotas_of(last, situation.composition(step)).in_favour)


def _tally_facts(ballot: RecordedBallot, situation: Situation) -> Iterator[RecordedFigure]:
    tally, label = ballot.tally, partial(phrase, "reading-cell", group=None)
    for person, figure in tally.votes.items():
        votes_for = label(kind="in_favour", subject="candidate", who=situation.name(person))
        for fact in _figure_facts("in_favour", figure, votes_for):
            yield replace(fact, owners=frozenset({person}))
    yield from _figure_facts("scattered", tally.scattered, label(kind="scattered"))
    who = ballot.candidate and situation.name(ballot.candidate)
    subject = "candidate" if who else None
    if getattr(situation.procedure.elements.get(ballot.step), "votes_on", None) == "rejection":
        subject = "rejection"
    groups = {_name_group(situation, group): cells for group, cells in tally.groups.items()}
    for group, cells in ((None, tally), *groups.items()):
        for kind in CELLS:
            text = label(kind=kind, subject=subject, who=who, group=group)
            yield from _figure_facts(kind, getattr(cells, kind), text)


def _figure_facts(kind: str, figure: Figure | None, label: str) -> Iterator[RecordedFigure]:
    if figure is None:
        return
    if figure.used is not None:
        yield RecordedFigure(kind, figure.used, label)
    for other in figure.others:
        if other.value is not None:
            disputed = _label("disputed", label=label)
            yield RecordedFigure(
                kind, other.value, disputed, sources=other.sources, is_primary=False
            )


def _used(figure: Figure | None) -> int:
    return (figure.used or 0) if figure else 0


def _leading_votes(ballot: RecordedBallot) -> list[int]:
    """Return the votes of the candidates in descending order, or those for and against."""
    tally = ballot.tally
    votes = sorted(map(_used, tally.votes.values()), reverse=True)
    return votes or [_used(tally.in_favour), _used(tally.against)]


def _votes_cast(ballot: RecordedBallot) -> int:
    """Return the votes cast, abstentions and spoilt papers included; 0 if unknown."""
    tally = ballot.tally
    sides: list[Figure | None] = [*tally.votes.values()]
    sides = sides or [tally.in_favour, tally.against]
    if not all(figure and figure.used is not None for figure in sides):
        return 0
    others = [tally.scattered, tally.abstaining, tally.blank, tally.invalid]
    return sum(map(_used, sides + others)) + (_used(tally.against) if tally.votes else 0)


def _needed_in_favour(ballot: RecordedBallot) -> int | None:
    """Return the votes that it took, where that depends on how many voted."""
    if not quotas_of(ballot.rule, ballot.composition).at_full_attendance or not _votes_cast(ballot):
        return None
    tally, voting = ballot.tally, _votes_cast(ballot)
    spoilt = sum(map(_used, (tally.abstaining, tally.blank, tally.invalid)))
    bases = {"cast": voting - spoilt, "voting": voting, "present": _used(tally.present)}
    thresholds = [*thresholds_of(ballot.rule.needs, ballot.rule.conditions)]
    if len(thresholds) != 1 or not (base := bases.get(thresholds[0].bound.base or "")):
        return None
    return thresholds[0].bound.quota(base)


def _derived_facts(
    ballot: RecordedBallot, counts: list[RecordedFigure]
) -> Iterator[RecordedFigure]:
    derive = partial(RecordedFigure, is_primary=False)
    cast, present = _votes_cast(ballot), _used(ballot.tally.present)
    if cast:
        yield RecordedFigure("votes_cast", cast, _label("cast"))
    if (present or cast) and not any(fact.kind == "absent" for fact in counts):
        label = _label("absent", is_counted=bool(present))
        yield derive("absent", ballot.composition.whole.seated - (present or cast), label)
    quota = quotas_of(ballot.rule, ballot.composition)
    needed = _needed_in_favour(ballot) if quota.at_full_attendance else quota.in_favour
    first, *rest = _leading_votes(ballot)
    if first and needed and first != needed:
        label = _label("short" if first < needed else "spare")
        yield RecordedFigure("margin", abs(first - needed), label, is_primary=first < needed)
    if rest and rest[0] and first != rest[0]:
        yield derive("margin", abs(first - rest[0]), _label("lead"))
    if present and quota.present and present < quota.present:
        yield derive("margin", quota.present - present, _label("short-of-quorum"))


def step_purpose(situation: Situation, step: str) -> str:
    """Return the office that a step fills, or else the step: an election may have several."""
    return getattr(situation.procedure.elements.get(step), "fills", None) or step


def _ballot_position(ballot: RecordedBallot, situation: Situation) -> Iterator[RecordedFigure]:
    """Yield the date of ``ballot``, and its number among those for the same office or step.

    Reports count either ballots or sittings, so both are given where they differ.
    """
    name = step_label(situation.procedure, ballot.step)
    fact = partial(RecordedFigure, ballot=ballot, sources=ballot.entry.event.sources)
    yield fact("sitting", ballot.day, _label("sitting", vote=name))
    so_far = [
        other
        for other in situation.ballots[: situation.ballots.index(ballot) + 1]
        if step_purpose(situation, other.step) == step_purpose(situation, ballot.step)
    ]
    date_text = format_day(ballot.day)
    sittings = len({other.day for other in so_far})
    if 1 < sittings < len(so_far):
        yield fact("round", sittings, _label("sitting-number", date=date_text, vote=name))
    label = _label("ballot-number", date=date_text, vote=name)
    yield fact("round", len(so_far), label, is_primary=sittings == len(so_far))


def _rule_facts(
    rule: Rule, chamber: Composition, needed: int | None = None
) -> Iterator[RecordedFigure]:
    """Yield the quotas of a rule; ``needed`` replaces one that assumes full attendance."""
    fact = partial(RecordedFigure, article=rule.cite)
    quota = quotas_of(rule, chamber)
    if needed:
        yield fact("needed", needed, _label("needed-at-turnout"))
    if quota.in_favour and quota.in_favour != needed:
        label = _label("needed-of-all" if quota.at_full_attendance else "needed")
        yield fact("needed", quota.in_favour, label, is_primary=not needed)
    if quota.against_at_most is not None:
        yield fact("needed", quota.against_at_most + 1, _label("needed-against"))
    if quota.present:
        yield RecordedFigure("quorum", quota.present, _label("quorum"))
    for condition, key in ((rule.needs, "share"), (rule.quorum, "quorum-share")):
        if condition is None:
            continue
        for threshold in thresholds_of(condition, rule.conditions):
            if threshold.bound.base:
                yield fact("share", threshold.bound.amount, _label(key))


def _procedure_facts(
    situation: Situation, current_steps: set[str | None]
) -> Iterator[RecordedFigure]:
    """Yield what each vote of the constitution takes, whether or not it has been held."""
    for step, element in situation.procedure.formation_elements.items():
        relevance = Relevance.CURRENT if step in current_steps else Relevance.BACKGROUND
        ballots = getattr(element, "ballots", None)
        ballot_ids = [None] if ballots is None else [ballot.id for ballot in ballots]
        for number, ballot_id in enumerate(ballot_ids, 1):
            context = _name_ballot(situation, step, ballot_id)
            for fact in _rule_facts(
                situation.procedure.rule(step, ballot_id), situation.composition(step)
            ):
                proviso = _later_rule(fact, situation, step, ballot_id)
                yield replace(fact, relevance=relevance, context=context, proviso=proviso)
            if len(ballot_ids) > 1:
                label = _label("round", vote=step_label(situation.procedure, step))
                yield RecordedFigure("round", number, label, relevance, is_primary=False)


def _name_group(situation: Situation, group: str) -> str:
    chamber = situation.procedure.chambers.get(group)
    return chamber.name if chamber else group.replace("_", " ")


def _chamber_facts(situation: Situation) -> Iterator[RecordedFigure]:
    fact = partial(RecordedFigure, relevance=Relevance.CURRENT)
    for chamber_id in situation.procedure.chambers:
        composition = build_composition(
            situation.procedure, chamber_id, situation.parties, situation.seats, situation.vacant
        )
        name, size = Names(situation).chamber(chamber_id), composition.whole
        yield fact("chamber_size", size.members, _label("members", chamber=name))
        if composition.vacant:
            filled = size.members - composition.vacant
            yield fact("chamber_size", filled, _label("seated", chamber=name))
        label = _label("majority", chamber=name)
        yield RecordedFigure("needed", size.members // 2 + 1, label, Relevance.IN_FORCE)


def seats_together(situation: Situation, actors: Iterable[str], label: str = "") -> RecordedFigure:
    """Return the seats that some parties and blocs hold together, each seat counted once."""
    actors = [*actors]
    seats: dict[str, int] = {}
    for actor in actors:
        for party, part in situation.members_of(actor).items():
            held = situation.lower_seats_of(party)
            seats[party] = min(held, seats.get(party, 0) + (held if part is None else part))
    label = label or _label("seats", parties=join(map(situation.name_with_article, actors)))
    return RecordedFigure("seats", sum(seats.values()), label, owners=frozenset({*actors, *seats}))


def _seat_facts(situation: Situation) -> Iterator[RecordedFigure]:
    """Yield the seats of each party and bloc, other figures for them, and the cabinet's seats."""
    file = situation.period.file
    for actor in (*situation.parties, *situation.blocs):
        held = seats_together(situation, [actor])
        held = replace(held, sources=file.based_on, owners=frozenset({actor}))
        yield held

        # A report may instead give its seats in one group, as elected, or before the election.
        name = situation.name_with_article(actor)
        variant = partial(replace, held, is_primary=False)
        for group, seats in situation.seats.get(actor, {}).items():
            if seats != held.value:
                label = _label("seats-in-group", party=name, group=_name_group(situation, group))
                yield variant(value=seats, label=label)
        if party := file.parties.get(actor):
            won = total_of(party.seats)
            if won != held.value:
                yield variant(value=won, label=_label("seats-won", party=name))
            if party.before:
                yield variant(value=party.before, label=_label("seats-before", party=name))
    for fact in _cabinet_facts(situation):
        yield replace(fact, sources=file.based_on, relevance=Relevance.IN_FORCE)


def _cabinet_facts(situation: Situation) -> Iterator[RecordedFigure]:
    for cabinet, is_planned in ((situation.cabinet, False), (situation.incoming, True)):
        for support in ((), cabinet.support):
            actors = situation.parties.keys() | situation.blocs
            known = [actor for actor in (*cabinet.parties, *support) if actor in actors]
            if len(situation.parties_of(known)) > 1:
                label = _label("cabinet", is_planned=is_planned, has_support=bool(support))
                yield seats_together(situation, known, label)


def _calendar_facts(situation: Situation, day: date) -> Iterator[RecordedFigure]:
    fact = partial(RecordedFigure, relevance=Relevance.CURRENT)
    election = situation.state.election_day
    if election:
        yield fact("election", election, _label("election"))
        yield fact("days", (day - election).days, _label("days"))
    if (first := situation.period.file.election) and first != election:
        yield RecordedFigure("election", first, _label("previous-election"))
    yield RecordedFigure("report", day, _label("report"), is_primary=False)
    for entry in sorted(situation.valid_entries, key=lambda entry: isinstance(entry.what, Commit)):
        sources = entry.event.sources
        actors = frozenset(reference.name for reference in find_references(entry.what))
        label = _label("event", event=describe_event(entry, situation))
        visitor = entry.what.who.split()[-1] if isinstance(entry.what, Contact) else ""
        yield RecordedFigure(
            "event",
            entry.day,
            label,
            owners=actors,
            sources=sources,
            is_primary=False,
            visitor=visitor,
        )
        if isinstance(entry.what, ChamberDissolution) and entry.what.election:
            label = _label("next-election")
            yield fact("election", entry.what.election, label, sources=sources)
    for sitting in situation.sittings:
        label = _label("called", vote=step_label(situation.procedure, sitting.step))
        yield fact("sitting", sitting.day, label, sources=sitting.entry.event.sources)
    for deadline in situation.deadlines:
        relevance = Relevance.CURRENT if deadline.is_running_on(day) else Relevance.IN_FORCE
        limit = partial(RecordedFigure, relevance=relevance, article=deadline.cite)
        subject = deadline_arguments(deadline, situation)
        yield limit("deadline", deadline.due, _label("last-day", **subject))
        yield limit("days", (deadline.due - deadline.start).days, _label("days-allowed", **subject))
