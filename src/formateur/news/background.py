"""What a report leaves out: the rule of its vote, who blocks it, what follows, the last time.

All of it was known on the day of the report. What the text already gives, by its figures, dates or
names, is not repeated.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date, timedelta
from itertools import pairwise

from formateur.analysis.findings.defeats import decisive_ballot
from formateur.analysis.findings.time_limits import time_limit
from formateur.analysis.goals.members import bound_members
from formateur.analysis.goals.pending_votes import called_vote
from formateur.analysis.queries import analyze
from formateur.analysis.results import Analysis, Verdict
from formateur.constitution.consequences import purpose_of
from formateur.constitution.procedure import Amendment
from formateur.constitution.step_text import acting_body, step_label, verb_phrase
from formateur.news.facts import CELLS, ballot_facts, deadline_arguments
from formateur.news.text import ParsedText
from formateur.record.descriptions import confidence_mark, describe_conditions
from formateur.record.model.commitment_terms import Commitment
from formateur.record.situation import Situation, eve_of
from formateur.record.state.situation_parts import ActiveCommitment, RecordedBallot
from formateur.report.document.messages import Name, format_day, join, phrase, say
from formateur.report.document.sections import Sentence, Tag
from formateur.report.events.vote_events import describe_ballot
from formateur.report.parts.next_steps import describe_needs, next_steps_section
from formateur.report.parts.upcoming import deadline_evidence
from formateur.report.wording.count_evidence import vote_evidence
from formateur.report.wording.fact_evidence import amendment_evidence, event_evidence, rule_evidence
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import describe_subject, name_authors
from formateur.voting.evaluation import quotas_of
from formateur.voting.rules import Rule

NEWS_AGE = timedelta(days=2)
MAX_REFUSALS = 3
GOVERNMENT_ENDS = re.compile(r"resign|\bfall|\bfell|dissol|oust|toppl")
BOYCOTT = re.compile(r"boycott|stay\w* (?:away|home)|not attend")
SIMPLE_MAJORITY = re.compile(r"simple majority|more yes")


@dataclass(frozen=True, slots=True)
class Omission:
    """Something that a reader needs and a report does not say; ``topic`` is such as ``quorum``."""

    topic: str
    sentence: Sentence

    @property
    def title(self) -> str:
        """The topic, for a reader."""
        return phrase("reading-topic", topic=self.topic)


def find_omissions(text: ParsedText, situation: Situation, day: date) -> list[Omission]:
    """Return what a report of ``day`` leaves out about the vote just held, or the next one.

    >>> import formateur as fm
    >>> from formateur.news.text import parse_text
    >>> iraq, monday = fm.load("Iraq").formation("iraq-2021"), date(2022, 2, 7)
    >>> text = parse_text("Iraq failed to elect a president.", "en", iraq)
    >>> find_omissions(text, iraq.on(monday), monday)[0].sentence.text
    'At least 220 of the 329 members must attend ..., so 110 can block it by staying away.'
    """
    deadline = [*_next_deadline(text, situation, day)]
    vote = _find_vote(text, situation, day)
    if vote is None:
        return deadline
    omissions = [*vote.quorum(), *vote.quorum_ruling(), *vote.majority()]
    # Long after the record ends, commitments and attempts may have been overtaken.
    if vote.ballot or day <= situation.period.ends + NEWS_AGE:
        omissions += [*vote.refusals(), *vote.shortfall(), *vote.consequences()]
    return [*omissions, *deadline, *vote.precedent(day)]


def _find_vote(text: ParsedText, situation: Situation, day: date) -> _Vote | None:
    recent = [ballot for ballot in situation.ballots if day - ballot.day < NEWS_AGE]
    if recent:
        latest = [ballot for ballot in recent if ballot.day == recent[-1].day]
        ballot = decisive_ballot(latest, situation.procedure)
        analysis = analyze(eve_of(ballot.day, situation), "sitting")
        if analysis and analysis.question.votes[0].step != ballot.step:
            analysis = None
        return _Vote(text, situation, ballot.step, ballot.rule, ballot, analysis)
    analysis = analyze(situation, "sitting")
    if analysis and (called_vote(situation) or situation.awaits_government):
        vote = analysis.question.votes[0]
        rule = analysis.question.procedure.rule(vote.step, vote.ballots[0])
        return _Vote(text, situation, vote.step, rule, None, analysis)
    return None


class _Vote:
    """The vote that a report is about: its ``ballot``, if held, and the prior ``analysis``."""

    def __init__(
        self,
        text: ParsedText,
        situation: Situation,
        step: str,
        rule: Rule,
        ballot: RecordedBallot | None,
        analysis: Analysis | None,
    ) -> None:
        self.text, self.situation = text, situation
        self.step, self.rule = step, rule
        self.ballot, self.analysis = ballot, analysis
        self.procedure = situation.procedure
        self.composition = ballot.composition if ballot else situation.composition(step)
        self.quota = quotas_of(rule, self.composition)
        self.outcome = ballot.recorded if ballot else None
        self.law = rule_evidence(situation, step, rule.cite)
        self.element = self.procedure.elements[step]
        self.ballots = {planned.id: planned for planned in getattr(self.element, "ballots", ())}
        self.ballot_id = ballot.ballot if ballot else None
        if analysis and not ballot:
            self.ballot_id = analysis.question.votes[0].ballots[0]

    @property
    def is_quorum_an_issue(self) -> bool:
        """True if too few came, or more than a majority must; any other quorum is no news."""
        majority = self.composition.majority
        return (self.quota.present or 0) > majority or self.outcome == "no_quorum"

    def quorum(self) -> Iterator[Omission]:
        """Yield how many must be present."""
        quorum, size = self.quota.present, self.composition.whole
        if quorum and self.is_quorum_an_issue and quorum not in self.text.counts:
            sentence = say(
                "reading-quorum",
                self.law[::-1],
                quorum=quorum,
                members=size.members,
                vote=step_label(self.procedure, self.step),
                blocking=size.seated - quorum + 1,
            )
            yield Omission("quorum", sentence)

    def quorum_ruling(self) -> Iterator[Omission]:
        """Yield the ruling that set the quorum."""
        origin = self._quorum_origin() if self.is_quorum_an_issue else None
        if (
            origin
            and origin.kind == "ruling"
            and origin.says
            and not self.text.has_date(origin.from_)
        ):
            sentence = say(
                "reading-ruling",
                amendment_evidence(self.situation, origin),
                date=format_day(origin.from_),
                court=origin.by,
                says=origin.says,
                cite=origin.cite,
            )
            yield Omission("ruling", sentence)

    def _quorum_origin(self) -> Amendment | None:
        """Return the amendment that set the quorum, if one did."""
        procedure, place = self.procedure, self.step
        if procedure.inherits_quorum(self.element):
            place = f"chambers.{procedure.chamber_of(self.element)}"
        for rule in reversed(self.situation.rules_on(self.situation.day)):
            if any(path.removeprefix("steps.").startswith(f"{place}.quorum") for path in rule.set):
                return rule
        return None

    def majority(self) -> Iterator[Omission]:
        """Yield how many must vote in favour, unless it did not come to a vote."""
        number = self._decisive_votes(self.rule)
        if number is None and self.outcome == "passed":
            return  # that more were for it than against is no news
        if number in self.text.counts or self.outcome == "no_quorum":
            return
        which = "this" if self.ballot else "next"
        is_negative = self.quota.against_at_most is not None and self.quota.in_favour is None
        sentence = say(
            "reading-majority-negative" if is_negative else "reading-majority",
            self.law,
            votes=number,
            task=verb_phrase(self.procedure, self.step),
            ballot=which if len(self.ballots) > 1 else None,
            needs=describe_needs(self.situation, self.step, self.ballot_id),
            cite=self.rule.cite,
        )
        yield Omission("majority", sentence)

    def _decisive_votes(self, rule: Rule) -> int | None:
        """Return the number of votes that decides, if it is fixed."""
        quota = quotas_of(rule, self.composition)
        if quota.against_at_most is not None:
            return quota.against_at_most + 1
        return None if quota.at_full_attendance or quota.groups else quota.in_favour

    def refusals(self) -> Iterator[Omission]:
        """Yield the largest parties that had refused, of those that the report does not name."""
        if self.analysis is None or self.outcome == "passed":
            return
        eve = self.analysis.situation
        refusals = sorted(self._find_refusals(self.analysis), key=lambda r: -_seats_bound(r, eve))
        groups: dict[tuple[str, str], list[ActiveCommitment]] = {}
        for refusal in refusals[:MAX_REFUSALS]:
            commitment = refusal.commitment
            wording = phrase("pledge-terms", **describe_subject(commitment, Names(eve)))
            conditions = describe_conditions(commitment.unless, commitment.when, eve)
            groups.setdefault((wording, conditions), []).append(refusal)
        for (wording, conditions), group in groups.items():
            sentence = say(
                "reading-refusal",
                event_evidence(eve, *(refusal.latest for refusal in group)),
                who=join(_name_with_seats(refusal, eve) for refusal in group),
                is_reported=any(confidence_mark(refusal.latest) for refusal in group),
                terms=wording,
                conditions=conditions,
            )
            yield Omission("refusals", sentence)

    def _find_refusals(self, analysis: Analysis) -> Iterator[ActiveCommitment]:
        eve = analysis.situation
        refusing = {position.party for position in analysis.positions if not position.is_free}
        nominee = eve.nominee
        candidates = {*eve.candidates_at(self.step), nominee or eve.government.head}
        for active in eve.commitments.values():
            commitment = active.commitment
            if commitment.kind not in ("stays_away", "refuses") or commitment.basis == "inferred":
                continue
            matters = _bears_on_vote(commitment, analysis) and refusing & {
                *eve.parties_of(commitment.by)
            }
            reported = self.text.ids if commitment.kind == "refuses" else self._reported_boycotts()
            targets = {*getattr(commitment.subject, "candidate", ())}
            if (
                matters
                and (not targets or targets & candidates)
                and not reported >= {*commitment.by}
            ):
                yield active

    def _reported_boycotts(self) -> frozenset[str]:
        sentences = self.text.sentences
        paragraphs = {sentence.paragraph for sentence in sentences if BOYCOTT.search(sentence.text)}
        return frozenset().union(*(s.ids for s in sentences if s.paragraph in paragraphs))

    def shortfall(self) -> Iterator[Omission]:
        """Yield by how many the vote was out of reach before it was held."""
        if (
            self.outcome == "passed"
            or not self.analysis
            or self.analysis.verdict is not Verdict.CANNOT
        ):
            return
        count = self.analysis.threshold
        if count is None or count.counts not in ("present", "in_favour") or count.requirement.group:
            return
        if count.missing <= 0 or count.at_best in self.text.counts:
            return
        sentence = say(
            "reading-shortfall",
            vote_evidence(self.analysis),
            is_past=bool(self.ballot),
            most=count.at_best,
            counts=count.counts,
            missing=count.missing,
            required=count.required,
        )
        yield Omission("shortfall", sentence)

    def consequences(self) -> Iterator[Omission]:
        """Yield what the law provides after a failure: another ballot, a fall, a last attempt."""
        if self.outcome != "passed":
            next_steps = next_steps_section(self.situation, self.step).sentences
            attempts = [sentence for sentence in next_steps if sentence.tag is Tag.ATTEMPTS]
            for sentence in (*self._after_failure(), *attempts):
                yield Omission("next" if self.ballot else "failure", sentence)

    def _after_failure(self) -> Iterator[Sentence]:
        if self.outcome not in (None, "failed"):
            return
        is_vote_to_oust = purpose_of(self.procedure, self.step) == "censure"
        if following := dict(pairwise(self.ballots)).get(self.ballot_id):
            rule = self.procedure.rule(self.step, following)
            number = self._decisive_votes(rule)
            is_spelled_out = not number and SIMPLE_MAJORITY.search(self.text.text)
            if number not in self.text.counts and not is_spelled_out:
                yield say(
                    "reading-further-ballot",
                    self.law,
                    is_past=bool(self.ballot),
                    field=str(self.ballots[following].candidates).replace(" ", "_"),
                    needs=describe_needs(self.situation, self.step, following),
                    cite=rule.cite,
                )
        elif isinstance(self.element.failed, str) and not is_vote_to_oust:
            yield from self._describe_next_step(self.element.failed)

    def _describe_next_step(self, name: str) -> Iterator[Sentence]:
        procedure = self.procedure
        end = procedure.ends.get(name)
        if end and end.end in ("vacancy", "dissolution"):
            if not GOVERNMENT_ENDS.search(self.text.text):
                yield say("reading-ending", self.law, is_past=bool(self.ballot), end=end.end)
            return
        step = procedure.steps.get(name)
        if step is None or self.ballot or step.only_if or getattr(self.element, "tries", None):
            return
        if step.ballots:
            needs = describe_needs(self.situation, name, step.ballots[0].id)
            yield say(
                "reading-next-vote",
                rule_evidence(self.situation, name),
                needs=needs,
                cite=step.cite,
            )
        else:
            who, action = acting_body(procedure, name), verb_phrase(procedure, name)
            yield say(
                "reading-next-step",
                rule_evidence(self.situation, name),
                who=who,
                action=action,
                cite=step.cite,
            )

    def precedent(self, day: date) -> Iterator[Omission]:
        """Yield how the same vote went the last time that it is on record."""
        before = self.ballot.day if self.ballot else day
        for earlier in _formations_so_far(self.situation):
            ballots = [b for b in earlier.ballots if b.step == self.step and b.day < before]
            if not ballots:
                continue
            ballot = ballots[-1]
            counts = {f.value for f in ballot_facts(ballot, earlier) if f.kind in CELLS}
            if not self.text.has_date(ballot.day) and len(counts & self.text.counts) < 2:
                outcome = describe_ballot(ballot, earlier.on(ballot.day, known=earlier.known))
                text = phrase(
                    "reading-precedent",
                    year=str(ballot.day.year) if ballot.day.year < day.year else None,
                    outcome=outcome.text,
                )
                yield Omission("precedent", replace(outcome, text=text, key="reading-precedent"))
            return


def _bears_on_vote(commitment: Commitment, analysis: Analysis) -> bool:
    """True if a commitment counts, and is about the vote or the office that it fills."""
    question, vote = analysis.question, analysis.question.votes[0]
    is_counted = any(other.id == commitment.id for other in question.commitments)
    if not is_counted or commitment.sitting not in (None, question.day):
        return False
    if isinstance(commitment.subject, str):
        return commitment.subject == vote.step
    office = getattr(commitment.subject, "office", "")
    return office == vote.fills or (vote.leads and office in (None, question.leading))


def _name_with_seats(refusal: ActiveCommitment, situation: Situation) -> Name:
    authors = name_authors([refusal.commitment], Names(situation))
    if refusal.commitment.members:  # their name has their number
        return authors
    seats, excepted = _seats_bound(refusal, situation), refusal.commitment.except_
    held = seats + excepted if excepted else None
    text = phrase("reading-party-seats", party=authors, seats=seats, held=held)
    return Name(text, is_plural=authors.is_plural)


def _next_deadline(text: ParsedText, situation: Situation, day: date) -> Iterator[Omission]:
    running = [d for d in situation.deadlines if d.is_running_on(situation.day) and d.due >= day]
    if running and not text.has_date((deadline := running[0]).due):
        sanction = time_limit(deadline, situation).sanction
        arguments = deadline_arguments(deadline, situation) | {"late": sanction.name.lower()}
        arguments |= {"date": format_day(deadline.due), "cite": deadline.cite}
        yield Omission(
            "deadline", say("reading-deadline", deadline_evidence(deadline, situation), **arguments)
        )


def _formations_so_far(situation: Situation) -> Iterator[Situation]:
    """Yield a situation, then the ends of earlier formations under the same constitution."""
    yield situation
    current = situation.period
    polity = current.polity
    for days in reversed(polity.ranges):
        if days.is_day_by_day and days.begins < current.begins:
            period = polity.period(days.id)
            if period.header.constitution == current.header.constitution:
                yield period.on(min(period.ends, situation.day), known=situation.day)


def _seats_bound(active: ActiveCommitment, situation: Situation) -> int:
    bound = bound_members(situation, [active.commitment])[active.commitment.id]
    return sum(
        len(numbers & situation.members_in(party, situation.composition()))
        for party, numbers in bound.items()
    )
