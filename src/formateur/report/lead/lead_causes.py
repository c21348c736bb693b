"""The wording of findings as the reasons that `why` opens with."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from functools import singledispatch

from formateur.analysis.findings.causes import (
    BlockingCoalition,
    Gridlock,
    NeededVotes,
    NothingToCount,
    NotOnRecord,
    OfficeNotAtStake,
    OpenRace,
    ThinMargin,
    Threat,
    Turnout,
    WinningCoalition,
)
from formateur.analysis.findings.defeats import Defeat
from formateur.analysis.findings.finding import MAX_NAMED, Finding
from formateur.analysis.findings.key_vote import LaterBallot
from formateur.analysis.findings.negotiations import CoalitionTalks
from formateur.analysis.findings.obstacles import Boycott, GroupVeto, UndeclaredParties, Veto
from formateur.analysis.findings.waiting import ChosenLeader
from formateur.analysis.goals.candidates import named_person, party_of
from formateur.analysis.results import Analysis
from formateur.analysis.vote_arithmetic import is_open_race, turns_on_quorum
from formateur.constitution.step_text import acting_body, group_label, step_label, verb_phrase
from formateur.formatting import title_in_sentence
from formateur.record.model.event import Subject
from formateur.record.situation import Situation
from formateur.report.document.evidence import Evidence
from formateur.report.document.messages import Argument, Name, phrase, say, say_note
from formateur.report.document.sections import Sentence
from formateur.report.lead.lead_words import Words, word_finding
from formateur.report.wording.assemble import as_clause
from formateur.report.wording.count_evidence import majority_evidence, party_evidence, vote_evidence
from formateur.report.wording.drafts import compose, draft
from formateur.report.wording.fact_evidence import (
    dissolution_evidence,
    event_evidence,
    head_evidence,
    holder_evidence,
    rule_evidence,
    step_evidence,
    told_evidence,
)
from formateur.report.wording.naming import Names

SILENCE_MESSAGES = {
    "positions": "why-silent",
    "boycott": "why-attendance",
    "candidate": "why-no-leader",
}
MAX_IN_REASON = MAX_NAMED + 1  # parties that are named
WITH_OUTCOME = (  # the messages that also have a form with the reason alone
    "why-boycott",
    "why-boycott-short",
    "why-plurality",
    "why-vetoed",
    "why-opposed",
    "why-secured",
    "why-secured-alone",
    "why-failed-boycott",
    "why-failed-quorum",
    "why-failed-blocked",
    "why-failed-upset",
    "why-failed-silent",
)
THREAT_MESSAGES = {  # by its source, and whether it names parties
    ("opposition", True): "why-exposed-needs",
    ("opposition", False): "why-exposed",
    ("tolerating", True): "why-safe-tolerated",
    ("tolerating", False): "why-safe-rule",
    ("partner", True): "why-safe-partners",
    ("group", True): "why-safe-pair",
    ("rebels", False): "why-safe-own",
}


def name_government(names: Names) -> Name:
    """Name the government by its head, if that is on record."""
    is_new = names.situation.is_formed_today
    return Name(phrase("why-new-government" if is_new else "why-government", who=names.head))


def describe_aim(analysis: Analysis, winner: str | None = None) -> dict[str, str]:
    """Return the message arguments ``who`` (wants the goal) and ``aim`` (a verb phrase).

    A vote that turns on attendance is the chamber's aim, unless its ``winner`` is given.
    """
    question, names, procedure = (
        analysis.question,
        Names(analysis.situation),
        analysis.question.procedure,
    )
    if question.goal.decision not in (None, "censure"):
        decision = procedure.decision(question.goal.decision)
        is_wanted = analysis.vote.government_side == "for"
        who = name_government(names) if is_wanted else acting_body(procedure, "")
        return {"who": who, "aim": decision.verb if decision else ""}
    is_censure = (
        question.is_sitting
        and analysis.vote.step not in procedure.steps
        and analysis.vote.must_fail
    )
    if (question.is_on_sitting_government or is_censure) and analysis.vote.leads:
        kind = "survival" if analysis.vote.must_fail else "confidence"
        return {"who": name_government(names), "aim": phrase("why-aim", kind=kind)}
    if winner is None and is_aim_of_chamber(analysis):
        step = question.votes[0].step
        return {"who": acting_body(procedure, step), "aim": verb_phrase(procedure, step)}
    party = party_of(analysis.situation, analysis.candidate)
    who = names.known_person(analysis.candidate) or (names.party(party) if party else names.country)
    office = names.office(question.office)
    return {
        "who": who,
        "aim": phrase("why-aim", kind=_aim_of_candidate(analysis), who=who, office=office),
    }


def is_aim_of_chamber(analysis: Analysis) -> bool:
    """True if a sentence on the goal has the chamber for its subject, and no candidate."""
    if is_open_race(analysis) or (analysis.question.is_sitting and turns_on_quorum(analysis)):
        return True
    return not (
        analysis.question.chooses_cabinet or named_person(analysis.situation, analysis.candidate)
    )


def _aim_of_candidate(analysis: Analysis) -> str:
    question, government = analysis.question, analysis.situation.government
    person = named_person(analysis.situation, analysis.candidate)
    if person and question.is_sitting and question.has_several_candidates(analysis.vote):
        return "office"
    if person and person == government.head and not government.acting:
        return "stay"  # appointed first, and voted on afterwards
    return "government" if question.chooses_cabinet else "office"


@dataclass(frozen=True)
class CauseWords(Words):
    """The names of a day, and the vote whose verdict is explained."""

    opens: bool = True  # True for the first sentence, which names the country
    is_outcome_told: bool = False  # by an earlier sentence, so that only the reason is left to give

    def message(self, key: str) -> str:
        """Return the ``key`` of a message, or that of its form without the outcome."""
        return f"{key}-reason" if self.is_outcome_told and key in WITH_OUTCOME else key

    def several(self, parties: Iterable[str]) -> Name:
        """Name the largest of some parties, one more than a brief does."""
        return self.parties(parties, limit=MAX_IN_REASON)

    def on_goal(self, finding: Finding, key: str, /, **arguments: Argument) -> Sentence:
        """Return a message on a finding, with the count and the arguments for the goal."""
        assert self.vote  # noqa: S101 - only findings on a vote ask for them
        analysis, question = self.vote.analysis, self.vote.analysis.question
        aim = describe_aim(analysis, self.vote.winner)
        word, evidence, hedge = say, self.counted(finding), None
        if isinstance(finding, NotOnRecord):
            word, evidence = say_note, ()
        elif isinstance(finding, Veto):  # it names pledges, and gives no number
            evidence = told_evidence(self.situation, *finding.evidence) + evidence
            hedge = self.hedge(finding)
        elif isinstance(finding, Boycott | BlockingCoalition | GroupVeto | WinningCoalition):
            evidence += told_evidence(self.situation, *finding.evidence)
            hedge = self.hedge(finding)
        return word(
            self.message(key),
            evidence,
            hedge=hedge,
            is_person=aim["who"] == self.known_person(analysis.candidate),
            is_chamber=self.vote.winner is None and is_aim_of_chamber(analysis),
            is_vote=question.is_sitting and not question.chooses_cabinet,
            vote=step_label(question.procedure, question.votes[0].step),
            **aim | arguments,
        )


@singledispatch
def word_cause(finding: Finding, words: CauseWords) -> Sentence:
    """Return the sentence that gives a finding as a reason; by default that of the brief."""
    return compose(words.situation, [word_finding(finding, words).amend(opens=words.opens)])[0]


# --- it is blocked --------------------------------------------------------------------------------


@word_cause.register
def _later_ballot(ballot: LaterBallot, words: CauseWords) -> Sentence:
    return say(
        "why-later-count" if ballot.tolerating or ballot.is_doubtful else "why-later-win",
        words.counted(ballot),
        who=words.person(ballot.candidate),
        ordinal=ballot.ordinal,
        votes=ballot.votes_for,
        against=ballot.votes_against,
        parties=words.several(ballot.tolerating) or None,
        is_doubtful=ballot.is_doubtful,
        is_promised=ballot.is_promised,
    )


@word_cause.register
def _boycott(boycott: Boycott, words: CauseWords) -> Sentence:
    is_enough = boycott.shortfall > 0
    return words.on_goal(
        boycott,
        "why-boycott" if is_enough else "why-boycott-short",
        parties=words.authors(boycott.authors, boycott, MAX_IN_REASON),
        missing=boycott.shortfall if is_enough else 1 - boycott.shortfall,
        required=boycott.quorum,
    )


@word_cause.register
def _group_veto(veto: GroupVeto, words: CauseWords) -> Sentence:
    group, parties = group_label(words.situation.procedure, veto.group), words.several(veto.parties)
    return words.on_goal(veto, "why-group", group=group, parties=parties, required=veto.required)


@word_cause.register
def _blocking(blocking: BlockingCoalition, words: CauseWords) -> Sentence:
    situation, later = words.situation, blocking.last_chance
    is_elsewhere = blocking.chamber != situation.composition().chamber
    return words.on_goal(
        blocking,
        "why-opposed",
        parties=words.authors(blocking.parties, blocking, MAX_IN_REASON),
        later=step_label(situation.procedure, later) if later else None,
        seats=blocking.seats,
        members=blocking.members,
        chamber=words.chamber(blocking.chamber) if is_elsewhere else None,
    )


@word_cause.register
def _veto(veto: Veto, words: CauseWords) -> Sentence:
    allies, others = words.several(veto.allies), words.parties(veto.parties)
    return words.on_goal(veto, "why-vetoed", parties=allies, others=others)


@word_cause.register
def _gridlock(gridlock: Gridlock, words: CauseWords) -> Sentence:
    return words.on_goal(gridlock, "why-excluded" if gridlock.is_by_commitments else "why-rules")


# --- it is open, or secured -----------------------------------------------------------------------


@word_cause.register
def _open_race(race: OpenRace, words: CauseWords) -> Sentence:
    return words.on_goal(race, "why-winner-open")


@word_cause.register
def _silence(silence: NotOnRecord, words: CauseWords) -> Sentence:
    if silence.subject == "talks":  # there may be no vote to count
        return say_note(words.message("why-no-talks"), ())
    return words.on_goal(silence, SILENCE_MESSAGES[silence.subject])


@word_cause.register
def _talks(talks: CoalitionTalks, words: CauseWords) -> Sentence:
    message = draft(
        "why-talks",
        *talks.evidence,
        parties=words.parties(talks.parties),
        stage=talks.stage,
        is_minority=talks.is_minority,
        is_renewed=talks.is_renewed,
        support=words.parties(talks.support) or None,
        why=talks.why,
        under=words.known_person(getattr(talks.evidence[0].what, "under", None)),
        seats=talks.seats,
        members=talks.members,
        date=words.date_of(talks.evidence[0]),
    ).resting_on(party_evidence(words.situation, talks.parties + talks.support, talks.evidence))
    return compose(words.situation, [message])[0]


@word_cause.register
def _chosen(chosen: ChosenLeader, words: CauseWords) -> Sentence:
    # Unlike in the brief, no sentence before it has told of the vote.
    return compose(words.situation, [word_finding(chosen, words)])[0]


@word_cause.register
def _turnout(turnout: Turnout, words: CauseWords) -> Sentence:
    return words.on_goal(turnout, "why-needs-no-votes", is_quorum=turnout.is_quorum)


@word_cause.register
def _undeclared(undeclared: UndeclaredParties, words: CauseWords) -> Sentence:
    parties = words.several(undeclared.parties)
    return words.on_goal(undeclared, "why-open", seats=undeclared.seats, parties=parties)


@word_cause.register
def _needed(needed: NeededVotes, words: CauseWords) -> Sentence:
    return words.on_goal(
        needed,
        "why-depends" if needed.needs_each else "why-needs-some",
        parties=words.several(needed.parties),
        position=str(needed.position or "") or None,
    )


@word_cause.register
def _winning(winning: WinningCoalition, words: CauseWords) -> Sentence:
    if not winning.parties:
        return words.on_goal(winning, "why-secured-by-rule")
    if winning.is_plurality:
        return words.on_goal(
            winning,
            "why-plurality",
            is_likely=winning.is_presumed,
            parties=words.authors(winning.parties, winning, MAX_IN_REASON),
        )
    return words.on_goal(
        winning,
        "why-secured-alone" if winning.is_alone else "why-secured",
        is_likely=winning.is_presumed,
        parties=words.authors(winning.parties, winning, MAX_IN_REASON),
        tolerating=words.several(winning.tolerating) or None,
    )


@word_cause.register
def _thin_margin(margin: ThinMargin, words: CauseWords) -> Sentence:
    names_parties = 0 < len(margin.parties) <= MAX_NAMED and margin.defections > 1
    return words.on_goal(
        margin,
        "why-upset-by" if names_parties else "why-upset",
        parties=words.parties(margin.parties, "or", MAX_NAMED),
        defections=margin.defections,
        is_secret=margin.is_secret,
        is_last=margin.is_last_ballot,
    )


# --- a vote that failed, and a government in office -----------------------------------------------


@word_cause.register
def _defeat(defeat: Defeat, words: CauseWords) -> Sentence:
    vote = step_label(words.situation.procedure, defeat.step)
    if person := words.known_person(defeat.candidate):
        vote = phrase("why-vote-on", who=person)
    if (
        not (words.opens or words.is_outcome_told)
        and words.situation.ballots_today[-1].recorded == "passed"
    ):
        vote = phrase("why-earlier", vote=vote)
    evidence = told_evidence(words.situation, *defeat.evidence)
    if words.vote:
        evidence += vote_evidence(words.vote.analysis)
    return say(
        words.message(f"why-failed-{defeat.cause}"),
        evidence,
        vote=vote,
        parties=CauseWords(words.situation.eve).authors(defeat.parties, defeat, MAX_IN_REASON),
        missing=defeat.shortfall,
        required=defeat.required,
        is_secret=defeat.is_secret,
        hedge=words.hedge(defeat) if defeat.parties else None,
    )


@word_cause.register
def _office(office: OfficeNotAtStake, words: CauseWords) -> Sentence:
    key = "why-office-filled" if office.is_filled else "why-office-unelected"
    evidence = rule_evidence(words.situation)
    if office.is_filled:
        evidence = holder_evidence(words.situation, office.holder)
    return say(
        key, evidence, office=words.office(office.office), holder=words.known_person(office.holder)
    )


@word_cause.register
def _nothing(nothing: NothingToCount, words: CauseWords) -> Sentence:
    situation, ruler = words.situation, words.situation.period.header.head_of_state
    evidence = _why_nothing_counts(nothing.reason, situation)
    word = say if evidence else say_note
    return word(
        f"why-{nothing.reason}",
        evidence,
        government=name_government(words),
        who=words.head,
        country=words.country,
        collegium=situation.collegium,
        title=title_in_sentence(ruler.title) if ruler else None,
        step=step_label(situation.procedure, situation.stage) if situation.stage else None,
    )


def _why_nothing_counts(reason: str, situation: Situation) -> Evidence:
    """Return the evidence for a ``reason`` of `NothingToCount`; none for a gap in the record."""
    match reason:
        case "dissolved":
            return dissolution_evidence(situation)
        case "abolished" | "counting":
            return event_evidence(situation, situation.basis[Subject.SEATS])
        case "no-vote":
            return step_evidence(situation, situation.stage)
        case "collegial" | "one-party" | "ruled":
            return rule_evidence(situation)
        case "no-censure":  # this one names the head
            return rule_evidence(situation) + head_evidence(situation)
    return ()


@word_cause.register
def _threat(threat: Threat, words: CauseWords) -> Sentence:
    parties = words.parties(threat.parties)
    if threat.source == "partner":
        parties = words.parties(threat.parties, "or", MAX_NAMED + 1)
    sentence = say(
        THREAT_MESSAGES[threat.source, bool(parties)],
        majority_evidence(words.situation, threat.chamber, with_rule=True),
        government=name_government(words),
        parties=parties,
        number=len(threat.parties),
        defections=threat.defections,
    )
    if threat.chamber is None:
        return sentence
    text = phrase(
        "why-in-chamber", chamber=words.chamber(threat.chamber), text=as_clause(sentence.text)
    )
    return replace(sentence, text=text)
