"""Reports on the votes between elections: censure, confidence, budgets, bills, vetoes and so on."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from formateur.analysis.counts.counting import VoteCount
from formateur.analysis.counts.positions import MemberPosition, Position
from formateur.analysis.goals.candidates import party_of
from formateur.analysis.queries import analyze_paths, best_path
from formateur.analysis.results import Analysis
from formateur.analysis.routing.route_costs import DEFAULT_COSTS, spectrum
from formateur.analysis.stability import leading_parties
from formateur.constitution.decisions import DECISION_KINDS, Decision, DecisionKind, Path
from formateur.constitution.step_text import step_label
from formateur.errors import FormateurError
from formateur.formatting import join_list
from formateur.record.commitment_terms import Firmness
from formateur.record.event import Subject
from formateur.record.party_sizes import is_chamber_pending
from formateur.record.situation import Situation
from formateur.report.document.messages import Name, as_heading, join, phrase, say
from formateur.report.document.sections import (
    Lead,
    Passage,
    Report,
    SeatCount,
    Section,
    Sentence,
    Table,
)
from formateur.report.lead.lead_dates import missed_outcome
from formateur.report.parts.counts import build_threshold, vote_count
from formateur.report.parts.route_list import ALL_ROUTES, routes_section
from formateur.report.wording.assemble import build_report, cite_rules, warn_unchecked
from formateur.report.wording.drafts import compose, draft
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import list_obstacles
from formateur.voting.tally import Action

MAX_NAMED = 3


def parse_decision_kind(text: str) -> DecisionKind:
    """Return the kind of decision that a text names, or raise `FormateurError` with all kinds."""
    for kind in DECISION_KINDS:
        if kind == text.strip().lower():
            return kind
    raise FormateurError(f"there is no vote {text!r}; choose {join_list(DECISION_KINDS, 'or')}")


@dataclass(frozen=True, eq=False)
class ChamberVote:
    """One vote on a path, counted for the side that wants to win it.

    That side is the government with whoever has promised to vote with it. Where the government is
    against, it is everybody who is free to vote in favour; where it has no position, it is the
    government's parties, should they want to.
    """

    analysis: Analysis
    count: VoteCount

    @property
    def chamber(self) -> str:
        """The name of the chamber, with its article."""
        return Names(self.analysis.situation).chamber(self.count.composition.chamber)

    @cached_property
    def unknown_chambers(self) -> list[str]:
        """The chamber, or those parts of a joint sitting, whose seats are not on record."""
        situation, chamber = self.analysis.situation, self.count.composition.chamber
        parts = situation.procedure.chambers[chamber].joins or [chamber]
        return [part for part in parts if not situation.chamber(part).parties]

    def is_on_side(self, position: MemberPosition) -> bool:
        """True if these members are counted with the side that wants to win the vote."""
        situation = self.analysis.situation
        government_side = self.analysis.question.votes[self.count.vote].government_side
        if position.kind is not Position.UNDECLARED or government_side == "for":
            return position.kind is Position.FOR
        parties = situation.parties[position.party].follows or [position.party]
        return government_side == "against" or all(map(situation.side_of, parties))

    @cached_property
    def seats(self) -> int:
        """The seats of the side."""
        return sum(position.seats for position in self.count.positions if self.is_on_side(position))

    @property
    def outside_parties(self) -> set[str]:
        """The parties with members who are not on the side; no independents."""
        outside = (position for position in self.count.positions if not self.is_on_side(position))
        return {position.party for position in outside if not position.members.is_individual}

    @cached_property
    def voters(self) -> int:
        """How many members vote, if all do who have not said that they abstain or stay away."""
        composition = self.count.composition
        if self.unknown_chambers:
            return composition.whole.seated
        neutral = self.count.seats(Position.ABSTAINS, Position.BOYCOTTS)
        return sum(composition.parties.values()) - neutral

    @cached_property
    def needed(self) -> int:
        """The fewest of these votes with which the side wins."""
        requirements = self.count.condition.requirements
        # Where the chair is a group of its own, every rule is about a group.
        rules = [rule for rule in requirements if rule.group is None] or requirements
        neutral = {
            Action.ABSTAINS: self.count.seats(Position.ABSTAINS),
            Action.STAYS_AWAY: self.count.seats(Position.BOYCOTTS),
        }

        def wins(votes: int) -> bool:
            numbers = {Action.FOR: votes, Action.ATTENDS: max(self.voters - votes, 0), **neutral}
            return all(rule.is_met_by(numbers) for rule in rules)

        return next(filter(wins, range(self.count.composition.whole.members + 1)), self.voters + 1)

    @property
    def shortfall(self) -> int:
        """How many more members the side must win over."""
        return max(self.needed - self.seats, 0)

    @property
    def votes_to_defeat(self) -> int:
        """How many votes against the side defeat it."""
        return self.voters - self.needed + 1

    @property
    def bar(self) -> SeatCount:
        """The positions, against the number that the sentences give."""
        count = self.count
        if not count.seats(Position.BOYCOTTS):  # then a quorum is a formality
            votes = tuple(rule for rule in count.thresholds if rule.counts != "present")
            count = replace(count, thresholds=votes)
        bar = vote_count(self.analysis, count)
        if self.analysis.question.votes[count.vote].must_fail:
            threshold = build_threshold("negative", self.votes_to_defeat, is_censure=True)
            return replace(bar, threshold=threshold)
        line = bar.threshold
        if line and line.counts == "in_favour" and line.seats != self.needed:
            return replace(bar, threshold=build_threshold("absolute", self.needed))
        return bar


def _path(analysis: Analysis) -> Path:
    return analysis.question.path or Path()


def _hardest_votes(analysis: Analysis) -> list[ChamberVote]:
    """Return the hardest vote of each chamber whose seats are known, in the order of the path."""
    hardest: dict[str, ChamberVote] = {}
    for vote in (ChamberVote(analysis, count) for count in analysis.counts):
        known = hardest.get(vote.chamber)
        if not vote.unknown_chambers and (known is None or vote.needed > known.needed):
            hardest[vote.chamber] = vote
    return list(hardest.values())


def _short_votes(analysis: Analysis) -> list[ChamberVote]:
    """Return the votes, one for each chamber, at which the side lacks members."""
    return [vote for vote in _hardest_votes(analysis) if vote.shortfall]


def _unknown_chambers(analysis: Analysis) -> list[str]:
    votes = (ChamberVote(analysis, count) for count in analysis.counts)
    return list(dict.fromkeys(chamber for vote in votes for chamber in vote.unknown_chambers))


def _has_votes(analysis: Analysis) -> bool:
    """True if the side is known to have enough votes in every chamber."""
    return not _unknown_chambers(analysis) and not _short_votes(analysis)


def _name_government(situation: Situation) -> str:
    names = Names(situation)
    if names.head is None:
        return phrase("decision-government-unnamed", country=names.country)
    is_caretaker = situation.government.acting or not situation.state.government_since
    return phrase("decision-government", head=names.head, is_caretaker=is_caretaker)


def explain_no_count(situation: Situation, kind: DecisionKind) -> tuple[Sentence, ...]:
    """Say why a vote cannot be counted on a day; nothing if it can."""
    procedure, government, names = situation.procedure, situation.government, Names(situation)
    decision, seats = procedure.decision(kind), situation.composition().parties
    if decision is None:
        topics = {name: phrase("decision-topic", kind=name) for name in DECISION_KINDS}
        known = [
            topics[name] for name in topics if (rule := procedure.decision(name)) and rule.paths
        ]
        others = [say("decision-other-rules", topics=join(known))] if known else []
        return say("decision-no-rules", topic=topics[kind], country=names.country), *others
    facts: dict[str, Any] = {"country": names.country, "topic": decision.name}
    if not decision.paths:
        absent = say("decision-no-such-vote", cite=decision.cite, **facts)
        return absent, *_note(decision.note), *_caveat(situation, decision)
    is_caretaker = government.acting or not situation.state.government_since
    backers = situation.parties_of((*government.cabinet.parties, *government.cabinet.support))
    reasons = {
        "decision-dissolved": situation.state.dissolution,
        "decision-no-seats": not seats,
        "decision-no-government": is_caretaker
        and (kind in ("censure", "confidence") or not government.cabinet.parties),
        "decision-no-cabinet": seats.keys().isdisjoint(backers),
    }
    key = next((key for key, applies in reasons.items() if applies), None)
    if key is None:
        return ()
    facts |= {"government": _name_government(situation), "chamber": names.chamber()}
    if key == "decision-dissolved" and (missed := missed_outcome(situation)):
        return say(key, **facts), *compose(situation, [missed])
    return (say(key, **facts),)


def _caveat(situation: Situation, decision: Decision) -> tuple[Sentence, ...]:
    """Warn if the rules of a decision were not checked against their text."""
    return (warn_unchecked(situation),) if situation.procedure.is_unchecked(decision) else ()


def _note(text: str | None) -> tuple[Sentence, ...]:
    return (Sentence(text, "constitution"),) if text else ()


@dataclass(frozen=True, eq=False)
class DecisionOutlook:
    """How a decision stands on each of its ``paths``, the ordinary one first."""

    decision: Decision
    paths: Sequence[Analysis]

    @classmethod
    def of(
        cls, situation: Situation, kind: DecisionKind, level: Firmness = Firmness.PLEDGE
    ) -> "DecisionOutlook | None":
        """Analyse a kind of vote on a day; None if it cannot be counted (`explain_no_count`)."""
        decision = situation.procedure.decision(kind)
        if decision is None or explain_no_count(situation, kind):
            return None
        return cls(decision, analyze_paths(situation, kind, level=level))

    @cached_property
    def best(self) -> Analysis:
        """The path that comes nearest to success."""
        return best_path(self.paths) or self.paths[0]

    @property
    def votes(self) -> list[ChamberVote]:
        """The deciding vote of each chamber, even of one that the best path overrules."""
        votes = (*_short_votes(self.paths[0]), *_hardest_votes(self.best))
        by_chamber = {vote.count.composition.chamber: vote for vote in votes}
        return [
            by_chamber[key] for key in self.best.question.procedure.chambers if key in by_chamber
        ]

    @property
    def has_routes(self) -> bool:
        """True if votes are missing, and every chamber can be counted."""
        return bool(_short_votes(self.best)) and not _unknown_chambers(self.best)

    @property
    def is_survival(self) -> bool:
        """True if all that is asked is whether the government stays."""
        return not any(path.passes for path in self.decision.paths)

    def report(self, kind: str, sections: Iterable[Section | None]) -> Report:
        """Return a report of these sections, whose `Answer` has the same numbers as they do."""
        best = self.best
        report = build_report(kind, best.situation, sections, best, lists_sources=kind != "brief")
        vote = ChamberVote(best, best.count)
        if report.answer is None or self.is_survival or vote.unknown_chambers:
            return report
        at_most = vote.count.free_seats()
        answer = replace(report.answer, counts="in_favour", required=vote.needed, at_most=at_most)
        return replace(report, answer=answer)

    def headline(self, *, is_assumed: bool = False) -> Sentence:
        """Answer in one sentence; in the conditional if ``is_assumed``."""
        government = _name_government(self.best.situation)
        if self.decision.government == "against":
            government = phrase("decision-opposition", is_short=bool(_short_votes(self.best)))
        key, facts = self._choose_headline()
        return say(
            key,
            is_assumed=is_assumed,
            would=is_assumed,
            government=government,
            verb=self.decision.verb,
            topic=self.decision.name,
            **facts,
        )

    def _choose_headline(self) -> tuple[str, dict[str, Any]]:
        best, short = self.best, _short_votes(self.best)
        if not short and (unknown := _unknown_chambers(best)):
            return "decision-unknown", {
                "chambers": join(map(Names(best.situation).chamber, unknown))
            }
        vote = min(_hardest_votes(best), key=lambda vote: vote.seats - vote.needed)
        facts = {"chamber": vote.chamber, "seats": vote.seats, "needed": vote.needed}
        if self.is_survival:
            facts |= {"needed": vote.votes_to_defeat, "others": vote.voters - vote.seats}
            if vote.count.is_within_reach:
                return "decision-exposed" if short else "decision-survives", facts
            against = (
                position for position in vote.count.positions if position.kind is Position.AGAINST
            )
            pledged = sum(position.seats for position in against if not position.is_free)
            return "decision-falls", facts | {"against": pledged}
        if self.decision.government == "undeclared":
            return "decision-neutral", facts
        if short[1:]:
            return "decision-short-twice", {"gaps": _list_gaps(short)}
        if short:
            return "decision-short", facts | {"votes": vote.shortfall}
        if _path(best).name and (missed := _short_votes(self.paths[0])):
            return "decision-other-path", {"gaps": _list_gaps(missed), "path": _path(best).name}
        margins = (
            phrase("decision-margin", votes=vote.seats - vote.needed, chamber=vote.chamber)
            for vote in self.votes
        )
        return "decision-has-votes", {"margins": join(margins), "is_secured": best.is_secured}

    def describe_obstacle(self) -> Iterator[Sentence]:
        """Say who could supply the missing votes, or on whom the majority depends."""
        best, names, short = self.best, Names(self.best.situation), _short_votes(self.best)
        if _has_votes(best) and self.decision.government == "for":
            yield from _describe_dependence(_hardest_votes(best)[0])
        elif short and self.decision.government == "for":
            vote = max(short, key=lambda vote: vote.shortfall)
            yield _describe_suppliers(vote, names_chamber=len(short) > 1)
            if shunned := best.shunned_parties:
                yield say("decision-shunned", parties=names.parties(shunned, "or"))
        elif short and self.decision.government == "against":
            parties = [party for vote in short for party in vote.outside_parties]
            if parties:
                yield say("decision-defectors", parties=names.parties(parties, "or", MAX_NAMED))

    def describe_alternatives(self) -> Iterator[Sentence]:
        """Say what else the government can do, or what follows the vote."""
        others = (
            [] if _has_votes(self.best) else [path for path in self.paths if path is not self.best]
        )
        if limited := [path for path in map(_path, filter(_has_votes, others)) if path.only_for]:
            yield say("decision-limited-path", scope=limited[0].only_for)
        elif unopposed := [path for path in map(_path, others) if not path.passes]:
            yield say("decision-without-vote", path=unopposed[0].name)
        elif not self.paths[1:]:  # the note on one of several paths is not understood without them
            yield from _note(self.decision.note if self.is_survival else _path(self.best).note)


def _list_gaps(votes: Iterable[ChamberVote]) -> Name:
    """List how many votes are missing in each chamber."""
    return join(
        phrase("decision-gap", votes=vote.shortfall, chamber=vote.chamber) for vote in votes
    )


def _describe_suppliers(vote: ChamberVote, *, names_chamber: bool) -> Sentence:
    """Name the fewest parties that have the missing votes, the nearest to the government first."""
    situation, count = vote.analysis.situation, vote.count
    names, places = Names(situation), spectrum(situation)
    own = places.get(party_of(situation, situation.government.head) or "")
    bound = {position.party for position in count.positions if not position.is_free}
    free = vote.outside_parties - bound - {*vote.analysis.shunned_parties}

    def distance(party: str) -> float:
        is_placed = own is not None and party in places
        return abs(places[party] - (own or 0)) if is_placed else DEFAULT_COSTS.unknown_distance

    def nearest(parties: set[str], action: Action) -> list[tuple[str, ...]]:
        groups = count.smallest_groups(parties, action, passes=True)
        return sorted(groups, key=lambda group: sum(map(distance, group)))

    if not (groups := nearest(free, Action.FOR)):
        independents = {
            position.party for position in count.positions if position.members.is_individual
        }
        is_open = count.passes_if(free | independents - bound, Action.FOR)
        return say("decision-independents" if is_open else "decision-no-supplier")
    singles = [group[0] for group in groups if len(group) == 1]
    parties = names.parties(singles[:MAX_NAMED], "or") if singles else names.parties(groups[0])
    if vote.analysis.question.votes[count.vote].must_fail:
        return say(
            "decision-rescuers",
            parties=parties,
            by_abstaining=all(
                count.passes_if(group, Action.ABSTAINS) for group in groups[:MAX_NAMED]
            ),
        )
    chamber = vote.chamber if names_chamber else None
    if not singles:
        return say("decision-several", parties=parties, chamber=chamber)
    others = [] if singles[1:] else nearest(free - {*singles}, Action.FOR)
    together = names.parties(others[0]) if others else None
    return say(
        "decision-suppliers",
        parties=parties,
        votes=vote.shortfall,
        chamber=chamber,
        together=together,
    )


def _describe_dependence(vote: ChamberVote) -> Iterator[Sentence]:
    """Name the partners without whom the vote could be lost; never the leader's own party."""
    situation, count = vote.analysis.situation, vote.count
    positions = (position for position in count.positions if not position.members.is_individual)
    backing = [
        position for position in positions if position.kind in (Position.FOR, Position.ABSTAINS)
    ]
    allies = [*count.seats_by_party(backing)]
    own = leading_parties(situation, situation.government.head, backing) or allies[:1]
    partners = [
        party for party in {*allies} - {*own} if not count.passes_if([party], Action.NO_SUPPORT)
    ]
    if partners:
        yield say("decision-depends", parties=Names(situation).parties(partners, "or"))


def _describe_elected_chamber(situation: Situation) -> Iterator[Sentence]:
    """Warn that another parliament has been elected than the one that is counted."""
    entry, names = situation.basis.get(Subject.ELECTION), Names(situation)
    sitting = getattr(entry.what, "first_sitting", None) if entry else None
    if entry and sitting and is_chamber_pending(situation):
        days = {"election": names.day(entry.day), "sitting": names.day(sitting)}
        yield from compose(situation, [draft("decision-outgoing", entry, **days)])


def decision_brief(situation: Situation, kind: DecisionKind | str) -> Report:
    """Report whether a vote between elections can be won, in each chamber that must agree.

    Parameters
    ----------
    kind
        ``censure`` (does the government survive it?), ``confidence``, ``budget``, ``bill``,
        ``amendment``, ``veto`` (can it be overridden?) or ``impeachment``.

    Raises
    ------
    FormateurError
        If there is no such kind of vote.

    Examples
    --------
    >>> import formateur as fm
    >>> answer = decision_brief(fm.load("Poland").on("2026-11-01"), "veto").answer
    >>> answer.promised, answer.shortfall
    (243, 33)
    """
    kind = parse_decision_kind(kind)
    if (outlook := DecisionOutlook.of(situation, kind)) is None:
        return build_report("brief", situation, [Lead(explain_no_count(situation, kind))])
    lead = (
        outlook.headline(),
        *outlook.describe_obstacle(),
        *outlook.describe_alternatives(),
        *_describe_elected_chamber(situation),
        *_caveat(situation, outlook.decision),
    )
    routes = routes_section(outlook.best, brief=True) if outlook.has_routes else None
    sections = [Lead(lead), *(vote.bar for vote in outlook.votes), routes]
    return outlook.report("brief", sections)


def decision_why(
    situation: Situation,
    kind: DecisionKind | str,
    *,
    level: Firmness = Firmness.PLEDGE,
    everything: bool = False,
) -> Report:
    """Report the rules of a vote between elections, path by path, and what stands in the way.

    ``kind`` is as for `decision_brief`; ``level`` and ``everything`` are as for `why`.

    Examples
    --------
    >>> import formateur as fm
    >>> decision_why(fm.load("Poland").on("2026-11-01"), "veto").find(Table)[0].rows[0]["cite"]
    'art. 122(5)'
    """
    kind = parse_decision_kind(kind)
    if (outlook := DecisionOutlook.of(situation, kind, level)) is None:
        return build_report("why", situation, [Lead(explain_no_count(situation, kind))])
    best = outlook.best
    sections: list[Section | None] = [Lead(tuple(_describe_requirements(outlook)))]
    for path in outlook.paths:
        scope = [say("decision-scope", scope=scope)] if (scope := _path(path).only_for) else []
        sections += [_rule_table(path), Passage("path", "", (*scope, *_note(_path(path).note)))]
    if outlook.has_routes:
        sections.append(list_obstacles(phrase("decision-obstacles"), best.obstacles, situation))
    if outlook.has_routes or (everything and not _unknown_chambers(best)):
        listed = best.find_routes(ALL_ROUTES, everything=True) if everything else None
        sections.append(routes_section(best, listed))
    return outlook.report("why", sections)


def _describe_requirements(outlook: DecisionOutlook) -> Iterator[Sentence]:
    """Say how many votes the decision takes in each chamber, and by which texts."""
    ordinary, decision = outlook.paths[0], outlook.decision
    needed: dict[str, int] = {}
    for vote in (ChamberVote(ordinary, count) for count in ordinary.counts):
        votes = vote.votes_to_defeat if outlook.is_survival else vote.needed
        needed[vote.chamber] = max(votes, needed.get(vote.chamber, 0))
    requirements = (
        phrase("decision-requirement", chamber=name, needed=votes) for name, votes in needed.items()
    )
    yield say(
        "decision-takes-to-topple" if outlook.is_survival else "decision-takes",
        requirements=join(requirements, "or" if outlook.is_survival else "and"),
        verb=decision.verb,
        government=_name_government(ordinary.situation),
    )
    yield from _note(decision.note)
    yield say("decision-presumption", side=decision.government)
    yield from _caveat(ordinary.situation, decision)
    yield from cite_rules(ordinary.situation)


def _rule_table(analysis: Analysis) -> Table:
    """Return the votes of a path: rule, article, what it comes to, and what the side has."""
    question, rows = analysis.question, []
    for count in analysis.counts:
        vote, motion = ChamberVote(analysis, count), question.votes[count.vote]
        rule = question.procedure.rule(motion.step)
        rows.append(
            {
                "motion": motion.step,
                "chamber": count.composition.chamber,
                "cite": rule.cite,
                "vote": as_heading(step_label(question.procedure, motion.step)),
                "rule": phrase("decision-rule", rule=rule.needs_text, cite=rule.cite),
                "needed": vote.needed,
                "seats": None if vote.unknown_chambers else vote.seats,
                "shortfall": None if vote.unknown_chambers else vote.shortfall,
            }
        )
    selectors = {
        "side": question.votes[0].government_side,
        "is_survival": not _path(analysis).passes,
    }
    shown = ("vote", "rule", "needed", "seats", "shortfall")
    columns = {name: phrase("decision-column", column=name, **selectors) for name in shown}
    return Table(
        phrase("decision-path-title", path=_path(analysis).name), rows, columns, topic="rules"
    )
