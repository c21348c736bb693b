"""Pledges as news: that some parties have made, changed or withdrawn one."""

from collections.abc import Sequence

from formateur.record import events
from formateur.record.descriptions import describe_conditions
from formateur.record.model.commitment_terms import Commitment
from formateur.record.model.event import Entry
from formateur.record.situation import Situation
from formateur.report.document.messages import join, phrase
from formateur.report.wording.drafts import Draft, draft
from formateur.report.wording.naming import Names
from formateur.report.wording.pledges import describe_subject, name_authors


def describe_pledges(entries: Sequence[Entry], situation: Situation) -> Draft:
    """Report the pledge of the first of ``entries``, with the authors of those that read alike."""
    first, names = entries[0], Names(situation)
    terms = describe_pledge_terms(first, names)
    told = [entry for entry in entries if describe_pledge_terms(entry, names) == terms]
    alike = [situation.commitment_versions[entry.key] for entry in told]
    message = describe_pledge_terms(first, names, alike).telling(*told)
    return message.amend(who=name_authors(alike, names), date=names.date_of(first))


def describe_pledge_terms(entry: Entry, names: Names, alike: Sequence[Commitment] = ()) -> Draft:
    """Return the message on the pledge of ``entry``, without its authors and its date."""
    situation = names.situation
    commitment, government = situation.commitment_versions[entry.key], situation.government
    subject = describe_subject(commitment, names, alike=alike) | {"first": None, "months": 0}
    if isinstance(entry.what, events.Lift):
        return draft("pledge-lifted", **subject)
    refuses_head = commitment.kind == "refuses" and commitment.targets == (government.head,)
    if refuses_head and not government.acting:
        subject["kind"] = "opposes"
    scope = phrase(
        "pledge-scope",
        ballots=join(ballot.replace("_", " ") for ballot in commitment.ballots) or None,
        date=names.day(commitment.sitting) if commitment.sitting else None,
    )
    conditions = describe_conditions(commitment.unless, commitment.when, situation)
    key = "pledge-reported" if commitment.basis == "reported" else "pledge-stated"
    return draft(key, conditions=f" {scope}".rstrip() + conditions, **subject)
