"""Options and routes as rows: the parties, their votes, their status, and what is against them."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import zip_longest

from formateur.analysis.assessment import Assessment, assess
from formateur.analysis.combinations import Combination
from formateur.analysis.counts.positions import Position, seats_in
from formateur.analysis.findings.finding import events_of, on_record, statements_of
from formateur.analysis.findings.key_vote import has_refusals
from formateur.analysis.findings.pledge_strength import Weakness
from formateur.analysis.goals.candidates import party_of
from formateur.analysis.goals.implied import is_implied
from formateur.analysis.hurdles import BindingThreshold
from formateur.analysis.named_options import QuorumReturns
from formateur.analysis.routing.patrons import pressure_on
from formateur.analysis.routing.routes import Route, swaps_of
from formateur.analysis.vote_arithmetic import has_groups
from formateur.analysis.whip import ClaimedCount
from formateur.constitution.step_text import verb_phrase
from formateur.formatting import capitalize, sentence
from formateur.record import events
from formateur.record.derived.bargaining import RoundStatus
from formateur.record.derived.completeness import is_count_current
from formateur.record.derived.dissent import dissenters
from formateur.record.descriptions import describe_authors, describe_conditions, describe_terms
from formateur.record.model.commitment_terms import Commitment, Firmness
from formateur.record.model.commitments import Custom
from formateur.record.model.event import Entry
from formateur.record.state.situation_parts import RecordedBallot
from formateur.report.document.evidence import Evidence, Role, in_role
from formateur.report.document.messages import Argument, join, phrase, plain_note, say, sum_evidence
from formateur.report.document.sections import (
    RouteItem,
    Routes,
    Row,
    SeatCount,
    SeatRow,
    Sentence,
    Side,
    Threshold,
    evidence_in,
)
from formateur.report.parts.counts import party_seats, threshold_line
from formateur.report.parts.totals import with_total
from formateur.report.wording.chances import MOST_LIKELY, format_chance, model_evidence
from formateur.report.wording.count_evidence import (
    held_arguments,
    majority_evidence,
    pledge_evidence,
    threshold_arguments,
    vote_evidence,
    vote_inputs,
    write_sum,
)
from formateur.report.wording.fact_evidence import (
    amendment_evidence,
    custom_evidence,
    event_evidence,
    holder_evidence,
    rule_evidence,
    told_evidence,
)
from formateur.report.wording.hedges import describe_hedge, describe_hedged_seats
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import (
    claim_arguments,
    describe_rule,
    describe_subject,
    name_authors,
)

MAX_OPTIONS, MAX_OVER = 4, 2  # in a table; and among them, those that came to nothing
MAX_PARTIES = 8
MAX_PLEDGES = 3


def options_section(assessment: Assessment, limit: int = MAX_OPTIONS) -> Routes | None:
    """Return a table of at most ``limit`` options: the combinations that the record names.

    None if it names none.

    Examples
    --------
    >>> import formateur as fm
    >>> section = options_section(fm.assess(fm.load("Germany").on("2017-11-21")))
    >>> section.title, [row.votes_for for row in section.routes]
    ('On the table (355 needed)', [393, 399])
    """
    over = [option for option in assessment.options if option.is_over]
    shown = [option for option in assessment.options if option not in over[MAX_OVER:]]
    if not shown:
        return None
    return combination_table("options", shown[:limit], hurdle=assessment.hurdle)


def combination_table(
    topic: str,
    combinations: Sequence[Combination],
    numbers: Sequence[int | None] = (),
    hurdle: BindingThreshold | None = None,
) -> Routes:
    """Return one or more combinations as a table; the rule for most of them is in its title.

    So is a ``hurdle`` at an earlier vote, and that routes rest on no refusals.
    """
    last = combinations[-1]
    steps = {item.analysis.question.votes[item.count.vote].step for item in combinations}
    if hurdle and (hurdle.reason == "second_chamber" or steps == {hurdle.step}):
        hurdle = None  # it is the rule of these rows
    if not last.analysis.situation.awaits_government:
        hurdle = None  # a successor need not wait for it
    usual_rule = _usual_rule(combinations)
    routes = [item.route for item in combinations if item.route]
    items = []
    for combination, number in zip_longest(combinations, numbers):
        row = CombinationRow(combination, usual_rule, hurdle if numbers else None)
        cells = {"number": number, **row.cells}
        items.append(replace(row.item(routes), number=number, cells=cells))
    if hurdle:
        task = verb_phrase(last.analysis.situation.procedure, hurdle.step)
        usual_rule = phrase("routes-hurdle", rule=usual_rule, task=task, **hurdle.facts)
    is_arithmetic = bool(routes) and not has_refusals(last.analysis)
    title = phrase("routes-title", topic="arithmetic" if is_arithmetic else topic, rule=usual_rule)
    if last.analysis.situation.state.is_dissolved and last.is_government:
        title = phrase("routes-title", topic="dissolved", rule=None)
    return Routes(
        title,
        tuple(items),
        goal=str(last.analysis.question.goal),
        topic=topic,
    )


def _usual_rule(combinations: Sequence[Combination]) -> str:
    """Return the rule for a table's title: that of most rows, if nobody abstains.

    But a table of options has that of its first row if abstentions lower it, as the lead does.
    """
    first = combinations[0]
    if first.threshold.lowered_by and not any(item.route for item in combinations):
        return CombinationRow(first).rule
    unlowered = [item for item in combinations if not item.threshold.lowered_by]
    rules = Counter(CombinationRow(item).rule for item in unlowered or combinations)
    return rules.most_common(1)[0][0]


def returns_section(assessment: Assessment) -> Routes | None:
    """Return whose return from a boycott would make the quorum; None if that is not the question.

    The section's sentences name those parties, and any ruling without which the quorum would be
    lower. Its rows, one for each party, are for a page to draw.
    """
    found = assessment.returns
    if found is None:
        return None
    situation, names = found.analysis.situation, Names(assessment.situation)
    if assessment.failed_vote:  # the eve's rows would count members who did not come
        rows, sentences = [], _describe_lost_sitting(found, assessment.failed_vote.ballot, names)
    else:
        rows = [CombinationRow(item).item() for item in found.returns.values()]
        present = {party: item.votes for party, item in found.returns.items()}
        returns = _list_returns(present, names)
        evidence = vote_evidence(found.analysis)
        sentences = [say("routes-returns", evidence, shortfall=found.shortfall, returns=returns)]
    for rule in found.analysis.question.rules:
        if rule.id in found.rulings:
            evidence = in_role(amendment_evidence(situation, rule), Role.TOLD)
            evidence += rule_evidence(situation, found.analysis.vote.step)
            name = phrase("pledge-rule-name", **describe_rule(rule, names))
            sentences.append(
                say(
                    "routes-ruling",
                    evidence,
                    rule=name,
                    quorum=found.quorum,
                    lower=found.rulings[rule.id],
                )
            )
    return Routes("", tuple(rows), tuple(sentences), topic="quorum")


def _list_returns(present: Mapping[str, int], names: Names) -> str | None:
    """List some parties, each with how many would be ``present`` if it came."""
    returns = []
    for party, members in present.items():
        returns.append(phrase("routes-return", party=names.party(party), present=members))
    return join(returns, "or") or None


def _describe_lost_sitting(
    found: QuorumReturns, ballot: RecordedBallot, names: Names
) -> list[Sentence]:
    """Say whose return would have made the quorum, beside those who did come."""
    attended = ballot.present.used if ballot.present else None
    evidence = vote_evidence(found.analysis)
    if ballot.recorded != "no_quorum" or attended is None:
        return [say("routes-returns-eve", evidence, shortfall=found.shortfall)]
    evidence = event_evidence(names.situation, ballot.entry) + evidence
    returns, shortfall = _list_returns(found.beside(attended), names), found.quorum - attended
    return [say("routes-returns-held", evidence, shortfall=shortfall, returns=returns)]


@dataclass(frozen=True)
class CombinationRow:
    """The cells, the bar and the data of one combination."""

    combination: Combination
    usual_rule: str | None = None  # that of the table's title
    hurdle: BindingThreshold | None = None  # at an earlier vote

    @cached_property
    def names(self) -> Names:
        """The names of its day."""
        return Names(self.combination.analysis.situation)

    @property
    def cells(self) -> Row:
        """What a reader sees, by column."""
        return {
            "parties": self.label,
            "tolerating": self._if_joined,
            "votes": self._votes,
            "status": self._status,
            "against": self.objections,
        }

    @property
    def summary(self) -> str:
        """The parties and their votes, in one line."""
        tolerating = self._tolerating or None
        return phrase(
            "routes-summary", parties=self.label, tolerating=tolerating, votes=self._votes
        )

    def item(self, others: Iterable[Route] = ()) -> RouteItem:
        """Return it as data; among ``others`` are the routes that differ from it in one party."""
        row, situation = self.combination, self.names.situation
        # The row of their talks may have the same parties, and never has those who only abstain.
        tolerating = self._tolerating if row.is_of_backers else None
        title = phrase("routes-line-up", parties=self.label, tolerating=tolerating or None)
        item = RouteItem(
            (plain_note(title), self._status, *self.objections),
            self._bar,
            leader=row.leader if isinstance(row.leader, str) else None,
            leading_party=party_of(situation, row.leader),
            supporters=row.supporters,
            tolerating=row.tolerating,
            votes_for=row.votes,
            votes_against=row.others,
            present=row.votes,
            breaks=row.broken,
            later_ballot=row.later_ballot,
            status=row.origin.status,
            shortfall=row.shortfall,
            votes_if_joined=row.votes_if_joined,
            votes_claimed=row.claimed.claimed if row.claimed else None,
            is_minority=row.origin.is_minority,
            margin=row.margin,
            chance=row.origin.chance,
        )
        if (route := row.route) is None:
            return item
        assumed = []
        for promise in route.assumptions:  # in the sentence syntax, which is never translated
            authors = describe_authors(promise, situation)
            assumed.append(sentence(f"{authors} will {describe_terms(promise, situation)}"))
        return replace(
            item,
            supporters=route.supporters,
            votes_for=route.votes_for,
            votes_against=route.votes_against,
            present=route.present,
            cost=route.cost,
            swaps=tuple((swap.replaced, swap.replacement) for swap in swaps_of(route, others)),
            patrons=tuple(dict(pressure_on(route, situation))),
            lifts=route.lifted,
            assumes=tuple(assumed),
        )

    # --- who, and how many ------------------------------------------------------------------------

    @cached_property
    def label(self) -> str:
        """Its leader if it has one, its parties, and its nickname."""
        row, names, origin = self.combination, self.names, self.combination.origin
        if origin.name and origin.status in ("alliance", "return"):
            return origin.name
        inside = {key: seats for key, seats in row.supporters.items() if key not in row.outside}
        outside = {key: seats for key, seats in row.supporters.items() if key in row.outside}
        leader = names.known_person(row.leader)
        if party_of(names.situation, row.leader) not in (None, next(iter(row.supporters), None)):
            leader = names.candidate(row.leader)  # a smaller party leads
        question = row.analysis.question
        if names.situation.is_presidential and question.replaces_government:
            leader = None  # a majority there chooses no head of government
        text = phrase(
            "routes-parties",
            leader=None if question.is_on_sitting_government else leader,
            office=None if question.leading else names.office(question.office),
            parties=self._list(inside),
            outside=self._list(outside) or None,
            nickname=None if origin.name == self._list(inside) else origin.name,
        )
        return capitalize(text) if leader else text

    def _list(self, seats: Mapping[str, int]) -> str:
        """Name the parties with some ``seats``; one that is there only in part, with its number."""
        chamber, labels = self.combination.count.composition, []
        limit = None if self.combination.route else MAX_PARTIES  # routes differ in small parties
        for group in party_seats(self.names.situation, chamber, seats, limit=limit):
            whole = sum(chamber.seats_of(party) for party in group.parties)
            if group.id and group.seats < whole:
                labels.append(phrase("routes-part", party=group.name, seats=group.seats, of=whole))
            else:
                labels.append(group.name)
        return ", ".join(labels)

    @property
    def _tolerating(self) -> str:
        """Who lets it pass; they stay away where an abstention would count against it."""
        row = self.combination
        parties = self._list(row.tolerating)
        if parties and row.threshold.by_absence:
            return phrase("routes-absent", parties=parties)
        return parties

    @property
    def _if_joined(self) -> str:
        """Who lets it pass, with its total if they voted in favour."""
        row = self.combination
        if not row.tolerating:
            return ""
        return phrase("routes-if-joined", parties=self._tolerating, votes=row.votes_if_joined)

    @property
    def _votes(self) -> str:
        """Its number of votes as text; for a decision of several chambers, the number in each."""
        parts = [str(self.combination.votes)]
        for chamber, votes, joining in self.combination.other_chambers():
            name, parties = self.names.chamber(chamber), self.names.parties(joining) or None
            parts.append(phrase("routes-votes-in", votes=votes, chamber=name, parties=parties))
        return "; ".join(parts)

    @cached_property
    def _threshold(self) -> Threshold:
        count, question = self.combination.count, self.combination.analysis.question
        is_censure = question.votes[count.vote].must_fail and question.is_on_sitting_government
        return threshold_line(self.combination.threshold, is_censure=is_censure)

    @cached_property
    def rule(self) -> str:
        """What it takes to win, with the chamber, ballot and quorum where these are not plain."""
        row = self.combination
        count, question = row.count, row.analysis.question
        chamber, quorum = count.composition, count.condition.quorum
        step = question.procedure.steps.get(question.votes[count.vote].step)
        ordinal = None
        if step and any(ballot.needs != step.ballots[0].needs for ballot in step.ballots):
            ordinal = "first" if count.condition.ballot == step.ballots[0].id else "later"
        # A quorum is worth a mention only if it exceeds both a majority and the votes needed.
        is_high = quorum > max(chamber.majority, self._threshold.seats)
        chambers = {
            item.chamber for item in (*question.compositions, self.names.situation.composition())
        }
        return phrase(
            "routes-rule",
            **threshold_arguments(row.threshold),
            chamber=self.names.chamber(chamber.chamber) if len(chambers) > 1 else None,
            ordinal=row.later_ballot or ordinal,
            quorum=quorum if is_high else None,
            has_groups=has_groups(count),
        )

    @cached_property
    def _bar(self) -> SeatCount:
        row, chamber = self.combination, self.combination.count.composition
        sides: dict[Side, Mapping[str, int]] = {
            "attends" if self._threshold.counts == "present" else "for": row.supporters,
            "abstains": row.tolerating,
            "against" if row.route else "others": row.others_by_party,
        }
        rows = []
        for side, seats in sides.items():
            if seats:
                parties = party_seats(self.names.situation, chamber, seats)
                label = phrase("routes-row", side=side)
                rows.append(SeatRow(side, label, sum(seats.values()), parties))
        bar = SeatCount("", chamber.chamber, chamber.whole.members, tuple(rows), self._threshold)
        counted = [item for item in rows if item.side in ("for", "attends")]
        if self._threshold.counts == "present":
            return with_total(bar, counted, "can_attend", "present")
        return with_total(bar, counted, "in_favour", "in_favour")

    @cached_property
    def _status(self) -> Sentence:
        """How far it has come, and what it lacks; with the evidence for that and for its votes."""
        row, names, origin = self.combination, self.names, self.combination.origin
        first = origin.evidence[0] if origin.evidence else None
        proposer = first.what.by if first and isinstance(first.what, events.Talks) else None
        backers = row.count.positions_of(Position.FOR) if row.is_of_backers else []
        held = row.held_ballot
        status = say(
            "routes-status",
            self.evidence,
            status=origin.status,
            date=names.date_of(first) if first else None,
            by=names.party(proposer) if proposer else None,
            is_minority=origin.is_minority,
            chance=self._chance,
            **self._margin_arguments,
            rule=None if self.usual_rule in (None, self.rule) else self.rule,
            without=names.parties(origin.without) or None,
            dissent=names.parties(dissenters(names.situation, row.leader)) or None,
            claim=self._describe_claim(row.relevant_claim) if row.relevant_claim else None,
            shortfall=row.votes_to_find,
            kind=row.threshold.kind,
            boycotting=row.boycotting,
            others=row.others,
            then=row.seats_at_end,
            hurdle=self.hurdle.needed if self.hurdle else None,
            reason=self.hurdle.reason if self.hurdle else None,
            below_hurdle=row.votes_below(self.hurdle.needed) if self.hurdle else 0,
            total=row.votes_with_backers,
            weak=describe_hedged_seats(backers, names.situation, follows_total=False),
            **(held_arguments(held, str(row.leader), names) if held else {"votes": None}),
        )
        # The forecast reads the whole situation, and so all that a user has added or assumed.
        if row.is_forecast and any(entry.is_own for entry in names.situation.added_entries):
            return replace(status, is_assumed=True)
        return status

    @property
    def _chance(self) -> str | None:
        """The chance of its cabinet, rounded as ``forecast`` prints it."""
        chance = self.combination.origin.chance
        return None if chance is None else format_chance(min(chance, MOST_LIKELY))

    @property
    def _margin_arguments(self) -> dict[str, Argument]:
        """The message arguments for a government's margin, and for what leaves it in doubt."""
        row, situation = self.combination, self.names.situation
        arguments: dict[str, Argument] = {
            "margin": row.margin if row.is_enough else None,
            "is_margin_known": row.is_margin_known,
            "is_dissolved": situation.state.is_dissolved,
            "is_count_old": False,
            "unplaced": 0,
        }
        if row.margin is not None and (stability := assess(situation).stability):
            arguments["is_count_old"] = not is_count_current(situation)
            arguments["unplaced"] = seats_in(stability.unplaced)
        return arguments

    def _describe_claim(self, count: ClaimedCount) -> str:
        """Word a claim briefly; if the row turns on it, `objections` says whose it is."""
        arguments = claim_arguments(count, self.names)
        return phrase("routes-claim", turns_on_claim=self.combination.turns_on_claim, **arguments)

    @cached_property
    def evidence(self) -> Evidence:
        """Its sum, the events that name it, and the seats and the rule."""
        row, situation, sides = self.combination, self.names.situation, []
        if row.is_government and not row.origin.without:
            return majority_evidence(situation)
        for side in self._bar.rows:
            if side.side != "others":
                terms = [(party.name, party.seats) for party in side.parties]
                sides.append(f"{side.label}: {write_sum(terms)}.")
        total = sum_evidence("evidence-route", sides=" ".join(sides), threshold=self.rule)
        named = event_evidence(situation, *row.origin.evidence)
        if row.origin.status in (*RoundStatus, "failed"):  # then the status gives its date
            named = told_evidence(situation, *row.origin.evidence[:1]) + named
        if row.relevant_claim:
            named += event_evidence(situation, row.relevant_claim.claim.entry)
        if row.origin.status == "mandate":
            named = holder_evidence(situation, str(row.leader)) + named
        if row.is_forecast:
            named += model_evidence("cabinets")
        counted = row.count
        if not (row.leader or row.route or row.origin.status == "return"):
            counted = replace(counted, positions=())  # no pledge went into the sum
        return total + named + vote_inputs(row.analysis, count=counted)

    # --- what stands against it -------------------------------------------------------------------

    @cached_property
    def objections(self) -> tuple[Sentence, ...]:
        """Why it ended; or else the pledges, rules, opponents and events against it."""
        row, situation = self.combination, self.names.situation
        if row.is_over and isinstance(talks := row.origin.evidence[0].what, events.Talks):
            evidence = event_evidence(situation, *row.origin.evidence)
            ended_by = set(situation.parties_of(talks.parties + talks.support))
            if row.supporters.keys() > ended_by:  # only some of its parties walked out
                parties = self.names.parties(talks.parties)
                return (say("routes-walkout", evidence, parties=parties, why=talks.why),)
            if talks.why:
                return (say("routes-reason", evidence, why=talks.why.removeprefix("of ")),)
        found = list(self.describe_pledges((*row.broken, *row.exclusions, *row.reluctance)))
        if len(found) > MAX_PLEDGES + 1:
            evidence = evidence_in(*found[MAX_PLEDGES:])
            found[MAX_PLEDGES:] = [say("routes-more", evidence, number=len(found) - MAX_PLEDGES)]
        if row.relevant_claim and row.turns_on_claim:
            evidence = event_evidence(situation, row.relevant_claim.claim.entry) or self.evidence
            arguments = claim_arguments(row.relevant_claim, self.names)
            found.append(say("routes-disputed", evidence, **arguments))
        if row.is_widely_opposed:
            evidence = vote_evidence(row.analysis, statements_of(row.opponents), row.count)
            seats, hedge = seats_in(row.opponents), describe_hedged_seats(row.opponents, situation)
            found.append(say("routes-opponents", evidence, seats=seats, hedge=hedge))
        found += [self.describe_setback(entry) for entry in row.setbacks]
        return tuple(dict.fromkeys(found))

    def describe_pledges(self, keys: Iterable[str]) -> Iterator[Sentence]:
        """Yield the rules and pledges with the ids ``keys``; those that read alike share one."""
        row, names, situation = self.combination, self.names, self.names.situation
        groups: dict[str, list[Commitment]] = {}
        for key in dict.fromkeys(keys):
            active = situation.commitments.get(key)
            commitment = active.commitment if active else row.analysis.question.commitment(key)
            if rule := row.analysis.question.rule(key):
                name = phrase("pledge-rule-name", **describe_rule(rule, names))
                yield say("routes-reason", amendment_evidence(situation, rule), why=name)
            elif isinstance(commitment, Custom):
                evidence = custom_evidence(situation, commitment)
                yield say("pledge-custom", evidence, **describe_subject(commitment, names))
            elif commitment:
                groups.setdefault(self._terms(commitment), []).append(commitment)
        for alike in groups.values():
            keys = [commitment.id for commitment in alike]
            evidence = pledge_evidence(situation, keys)
            entries = events_of(on_record(situation, keys))
            yield say(
                "routes-pledge",
                in_role(evidence, Role.TOLD) or self.evidence,
                who=name_authors(alike, names),
                terms=self._terms(alike[0], alike),
                is_hedged=True,  # the terms say "probably"
                hedge=describe_hedge(entries, names, told=set(Weakness) - {Weakness.CAMPAIGN}),
                is_stated=bool(evidence)
                and alike[0].basis == "stated"
                and not evidence[0].is_assumed,
            )

    def _terms(self, commitment: Commitment, alike: Sequence[Commitment] = ()) -> str:
        """Return the words for ``commitment`` that follow the names of its authors.

        Of several parties or people at whom it is aimed, only those in this combination are named.
        """
        row, situation = self.combination, self.names.situation
        subject = describe_subject(
            commitment, self.names, {*row.supporters, *row.tolerating}, alike
        )
        if commitment.kind in ("refuses", "abstains") and row.leader in commitment.targets:
            subject["whom"] = self.names.candidate(row.leader).short  # of several, this one
        basis = "inferred" if is_implied(commitment.id, situation) else commitment.basis
        conditions = describe_conditions(commitment.unless, commitment.when, situation)
        if commitment.level is Firmness.PREFERENCE:
            return phrase("pledge-preference", basis=basis, **subject) + conditions
        return phrase("pledge-position", basis=basis, **subject) + conditions

    def describe_setback(self, entry: Entry) -> Sentence:
        """Tell one of the `Combination.setbacks`."""
        event, names = entry.what, self.names
        evidence, day = told_evidence(names.situation, entry), names.date_of(entry)
        if isinstance(event, events.Dispute):
            return say("routes-dispute", evidence, about=event.about)
        if isinstance(event, events.Talks | events.CabinetChange):
            parties = names.parties(event.parties)
            return say("routes-rupture", evidence, parties=parties, do=event.do, date=day)
        if self.combination.leader is None:
            return say("routes-fall", evidence, date=day)
        who = names.candidate(self.combination.leader).short
        return say("routes-failure", evidence, who=who, date=day)
