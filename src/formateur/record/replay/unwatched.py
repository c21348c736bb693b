"""What ends because nobody watches it. ``lapses.py`` has the rules for pledges.

A formation is followed day by day. Around it the record has only elections, seats and governments,
and for some early years only who led. It would not tell that a court had ruled or a speaker had
resigned, so an answer must not claim that neither happened.

These things end where the coverage changes, where other rules come into force, and at an election
outside the followed days (`Period.starts_afresh`). From one followed day to the next nothing does.

===================================  ===========================================================
what ends                            because the record would not show
===================================  ===========================================================
pending steps and their deadlines    the step being taken
candidates, sittings, deals to come  the vote on them
rulings, bars, challenges, disputes  the appeal or the settlement
offices, but for the two heads       their next holder
what a file says of a party, and of  a new leader; a custom being broken
customs and of a bloc's size
blocs, at an election or formation   that they have split, unless a pledge still names them
parties without seats, and people    that they have left politics, unless something names them
seats, cabinet and pledges, where    the next election
only leaders are recorded
===================================  ===========================================================
"""

from dataclasses import replace

from formateur.record.model.event import COMMITMENTS, Subject, names_in
from formateur.record.model.schema import split_of
from formateur.record.replay.deadline_watch import DeadlineWatch
from formateur.record.replay.overtaken import end_followed_pledges
from formateur.record.state.gaps import NO_GAP
from formateur.record.state.situation_parts import Cabinet
lazy from formateur.record.period import Period
lazy from formateur.record.replay.builder import StateBuilder


def end_before(following: Period, builder: StateBuilder) -> None:
    """End what does not outlast the last day of ``builder``, as the ``following`` range begins."""
    is_one_formation = following.is_day_by_day and not following.starts_afresh
    if following.opens_with_election or not is_one_formation:
        builder.begin_journal()
    builder.advance(following.begins)
    if following.starts_afresh or builder.gap.last_step is None:
        builder.gap = NO_GAP
    procedure = builder.procedure_on(builder.day)
    builder.sizes = {name: procedure.members(name) for name in procedure.chambers}
    if not following.starts_afresh:
        if following.opens_with_election:  # the sources of the last formation stay with its file
            _forget_sources(builder)
        return
    builder.sizes = {}
    if builder.period.is_day_by_day and not following.is_day_by_day:
        end_followed_pledges(builder)
    if Subject.HEAD_OF_STATE not in builder.basis:  # only a header has named them
        builder.head_of_state = None
    end_steps(builder)
    builder.state = replace(builder.state, holders={})
    builder.candidates, builder.withdrawn, builder.sittings = {}, {}, []
    builder.rulings, builder.barred, builder.suspended = [], {}, {}
    builder.contests, builder.disputes, builder.claims, builder.customs = [], [], {}, ()
    builder.incoming, builder.outgoing, builder.deal = Cabinet(), Cabinet(), None
    if builder.period.is_day_by_day and following.polity.has_only_leader(following.begins):
        _end_parliament(builder)
    _forget_people_and_sources(builder)


def end_steps(builder: StateBuilder) -> None:
    """End the pending steps and their deadlines; a government that is awaited still is."""
    builder.state, builder.deadline_watch = builder.state.without_steps(), DeadlineWatch()


def _end_parliament(builder: StateBuilder) -> None:
    """Keep only who leads, since the election that replaces the rest is not on record."""
    kept = (Subject.GOVERNMENT, Subject.HEAD_OF_STATE)
    builder.basis = {subject: entry for subject, entry in builder.basis.items() if subject in kept}
    builder.state = replace(builder.state, election_day=None, dissolution=None)
    builder.cabinet = replace(builder.cabinet, parties=(), support=())
    builder.seats, builder.vacant = {key: split_of(0) for key in builder.seats}, split_of(0)
    builder.leaders, builder.election_count = {}, None
    builder.commitments, builder.blocs = {}, {}


def forget_unnamed(builder: StateBuilder) -> None:
    """Keep the blocs, parties, people and sources that the state names, after a day's election."""
    period, situation, cabinet = builder.period, builder.situation(), builder.cabinet
    builder.commitments = dict(situation.commitments)  # without those whose last day has passed
    builder.cabinet = replace(
        cabinet,
        parties=situation.parties_of(cabinet.parties),
        support=situation.parties_of(cabinet.support),
        opposition=tuple(filter(situation.seats_of, cabinet.opposition)),
        unknown=tuple(filter(situation.seats_of, cabinet.unknown)),
    )
    if period.is_day_by_day or period.opens_with_election:
        entries = builder.standing_entries()
        named = names_in(item for item in entries if item.overlay or item.event.kind in COMMITMENTS)
        builder.blocs = {key: bloc for key, bloc in builder.blocs.items() if key in named}
    _forget_parties(builder)
    _forget_people_and_sources(builder)


def _forget_parties(builder: StateBuilder) -> None:
    """Keep the parties that have seats or are named, the largest first, as the polity has them."""
    situation, polity = builder.situation(), builder.period.polity
    entries, cabinet = builder.standing_entries(), builder.cabinet
    kept = names_in(item for item in entries if item.what.fate or item.event.kind in COMMITMENTS)
    kept.update(situation.parties_of((*cabinet.parties, *cabinet.support, *builder.blocs)))
    kept.update(builder.leaders)
    for key in filter(situation.seats_of, situation.parties):
        kept.update((key, *situation.parties[key].follows))
    if situation.is_counting:
        kept |= names_in(builder.period.opening_entries)
    renamed = {getattr(entry.what, "renames", None) for entry in polity.added}
    parties, builder.parties = builder.parties, {}
    for key in sorted(parties, key=lambda key: -situation.lower_seats_of(key)):
        party, recorded = parties[key], polity.file.parties.get(key)
        if recorded and key not in renamed:
            is_regrouped = party.group and not recorded.group
            party = recorded.model_copy(update={"group": party.group}) if is_regrouped else recorded
        if key in kept:
            builder.parties[key] = party


def _forget_people_and_sources(builder: StateBuilder) -> None:
    named = builder.standing_names()
    builder.named_people = {key: who for key, who in builder.named_people.items() if key in named}
    _forget_sources(builder)


def _forget_sources(builder: StateBuilder) -> None:
    named, cited = builder.standing_names(), builder.cited.items()
    named.update(name for custom in builder.customs for name in custom.sources)
    builder.cited = {key: source for key, source in cited if key.rpartition("/")[2] in named}
