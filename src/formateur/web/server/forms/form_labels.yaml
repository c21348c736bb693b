# The words of the forms that are derived from the models in record/events (see full_forms.py).
# They are written for a journalist, and so never speak of files, keys or ids.

# Every form that is listed, by subject. `event.KIND` is a derived form, and any other a short one.
subjects:
  Elections and seats:
    [election, upper_house, milestone, dissolution, seats, event.seats,
     event.count, event.elected]
  Votes and sittings:
    [vote, event.ballot, event.confidence_vote, call, event.calls, event.announces,
     event.lost_sitting, event.attempts, event.sittings]
  Candidates and talks:
    [candidate, event.nominates, event.withdraws, mandate, event.act, talks, deal, dispute,
     settles, event.contact]
  The government:
    [government, acting, cabinet, event.side, event.minister, event.notice, resigns,
     event.tenure]
  Other offices:
    [event.head_of_state, event.office, event.term]
  Parties and blocs:
    [bloc, event.bloc, event.leader, event.split, event.merger, event.party, rename]
  Pledges:
    [position, event.commits.backs, event.commits.second_choice, event.commits.refuses,
     event.commits.tolerates, event.commits.abstains, event.commits.votes,
     event.commits.stays_away, event.commits.attends, event.commits.never_with,
     event.commits.only_with, event.commits.not_relying_on, event.commits.together,
     event.commits.demands, event.commits.opposition, event.changes, drop]
  Courts:
    [event.contests, event.ruling, event.deadline]
  Dates, and anything else:
    [event.scheduled, event.incident, event.statement, complete]

# What one row of a list or a table names, by its kind of reference.
rows:
  PARTY: Party
  ACTOR: Party or bloc
  SEATED: Party, or vacant seats
  PERSON: Person
  VOTED_FOR: Person
  SOMEBODY: Person, party or bloc
  HOLDER: Who takes it; or write “vacant”
  MET: Person, party or country
  OFFICE: Office
  GROUP: Group or house
  SOURCE: Source

# What opens the long way to give a condition, or a number of seats.
long:
  group: Or as a fact that can be checked
  map: Or by group or house

# Labels that hold in every form, unless it has its own: for a field, or for `parent.field`.
common:
  step: At which step
  candidate: Candidate
  office: For which office
  why: Because…
  until: Until
  support: Support from outside
  cabinet: In the cabinet
  in_favour: Votes for
  against: Votes against
  abstaining: Abstentions
  present: Present
  absent: Absent
  blank: Blank papers
  invalid: Invalid papers
  not_voting: Present, but not voting
  members: Size of the chamber, if it has changed
  seats: Seats
  vacant: Vacant seats
  not_called: Seats not yet called
  who: Who, if not the head of government
  title: Their office, such as President, if it is not the head of government’s
  state: The state that they serve, if it had another name
  offices: Offices that fall vacant and must be filled by the rules
  offices.value: Write “vacant”
  independents: They are independents, who each decide alone
  sources: Its sources
  # A figure that is disputed, or only a bound
  used: The figure to use
  others: Other figures that were reported
  value: Figure
  at_least: At least
  at_most: At most
  # Pledges
  by: Who says so
  of: Or any candidate of
  in: Held by
  community: Or by anybody of this community
  chamber: Only its members in this house or group
  ballots: Only at these ballots
  sitting: Only on this day
  lasts: Whether it outlasts an election
  except: Members not bound
  unless: It is void if…
  when: It holds only if…
  unless.cabinet: These are in the cabinet
  when.cabinet: These are in the cabinet
  either: Any one of them is enough
  unless.office: Or this office
  when.office: Or this office
  firmness: How firm it is
  basis: How we know
  says: Its own words, at most 25
  depth: How far it would go
  dissent: Parties of the bloc that object

# Labels of the values to choose from, as `field.value`; any other is shown as it is.
choices:
  outcome.passed: Passed, or elected
  outcome.failed: Failed, or rejected
  outcome.void: Declared void
  outcome.returned: They return it
  outcome.lapsed: It runs out
  outcome.skipped: The step is skipped
  outcome.extended: They get more time
  outcome.won: The government wins
  outcome.lost: The government loses
  result.failed: Without success
  result.completed: With its task done
  role.formateur: To try to form a government
  role.informateur: To sound out the parties
  ends.withdrawn: Withdrawn by its movers
  ends.dismissed: Dismissed by the chair or a court
  do.form: Form the cabinet
  do.join: Join the cabinet
  do.leave: Leave the cabinet
  do.support: Support it from outside
  do.withdraw: Withdraw their support
  do.propose: Are proposed
  do.conclude: Conclude with a draft deal
  do.end: End without a deal
  do.suspend: Are suspended
  stands.opposition: In opposition
  stands.unknown: Their side is not known
  chamber.lower: The lower house, or the only one
  chamber.upper: The upper house
  chamber.both: Both houses together
  motion.censure: No confidence
  motion.amendment: An amendment of the constitution
  motion.veto: Overriding a veto
  what.result: The result of the election
  what.ballot: A vote in parliament
  what.act: An official act
  what.election: A general election
  what.budget: A vote on the budget
  what.other: Anything else, such as provincial elections
  how.elected: Elected by parliament
  how.confidence: Given parliament’s confidence
  how.people: Elected by the people
  how.acting: As a stand-in
  how.coup: By a coup
  how.succession: By succession
  how.resumed: Back in office after an absence
  change.deposed: Is deposed by their own party
  change.impeached: Is impeached
  change.suspended: Is suspended
  change.dismissed: Is dismissed
  change.removed: Is removed, by a court or parliament
  change.coup: Is ousted in a coup
  change.overthrown: Is overthrown by a revolt
  change.died: Dies
  change.killed: Is killed
  change.ended: Leaves for an unknown cause
  change.stays: Stays in office after all
  change.acquitted: Is acquitted
  change.reinstated: Is reinstated
  lasts.this parliament: No, it is for this parliament
  lasts.next parliament: It was made for the next parliament
  lasts.standing: It is a resolution without an end
  firmness.presumed: Only presumed
  firmness.preference: A preference
  firmness.pledge: A pledge
  firmness.red line: A red line
  basis.stated: They said it
  basis.reported: Somebody else says so
  basis.inferred: It is our reading
  depth.vote: It will come and vote
  depth.support: It may abstain
  depth.quorum: It may stay away to deny a quorum
  outside.nothing: They help no government that they are not in
  opposition.against: And votes against it
  opposition.free: But votes as it likes
  votes.for: Vote for
  votes.against: Vote against
  votes.absent: Be absent

# By kind: its title, the short forms that lead to it, the fields that come `first`, and labels for
# those that are folded away. A field whose label is empty is never shown, only carried along.
forms:
  ballot:
    title: A vote on ministers, or on several candidates
    short: [vote]
    first:
      step: On what
      outcome: Outcome
      candidate: Candidate, if there was one
      in_favour: Votes for
      against: Votes against
      abstaining: Abstentions
      present: Present
      approved: Ministers approved
      proposed: Ministers proposed
      votes: Votes for each of several candidates
      elected: Who was elected
    more:
      votes.value: Votes
      ballot: Which ballot, if this vote has several
      scattered: Votes for others, who are not named
      groups: Figures by group or house
      awaits_oath: The winner takes office only later
  calls:
    title: A sitting is called, or called off
    short: [call]
    first:
      step: For what
      sitting: It is called for
      candidate: Candidate, if any
      cancels: The sitting of that day is called off
  announces:
    title: A motion is tabled, or dropped
    first:
      step: The vote, which has no day yet
      by: Who tables it
      ends: If it ends without a vote
  attempts:
    title: The number of failed attempts
    first:
      step: At what
      failed: Attempts that have failed, with this day’s
  lost_sitting:
    title: A sitting without a vote
    first:
      step: It was called for
      present: Present
      postponed_to: Put off to
      stayed_away: Who stayed away
    more:
      turned_into: What was done instead
  act:
    title: An appointment, or another official step
    short: [mandate]
    first:
      step: What is done
      whom: Who is named, if anybody
      of: Their party or bloc
    more:
      role: In place of a step, somebody is asked
      choice: Which choice was made, if the law gives one
      names: Who gets which office
      takes: How many offices each party takes
      takes.value: Offices
      declines: Parties that decline the offices due to them
      outcome: If a mandate ends, or is extended
      until: Its last day
      result: If it ends
  nominates:
    title: A candidate for president or speaker
    short: [candidate]
    first:
      candidate: Who
      step: For which vote
      by: Put forward by
  withdraws:
    title: A candidate withdraws
    first:
      candidate: Who
      step: From which vote
    more:
      by: Withdrawn by
  office:
    title: An office falls vacant, or is taken
    first:
      offices: Offices
    more:
      offices.value: Who takes it; or “vacant”; or “expires” if its term ends
  term:
    title: The day on which a term ends
    first:
      office: Office
      ends: The term ends on
  cabinet:
    title: Several parties join, back or leave
    short: [cabinet]
    first:
      parties: Parties
      do: What they do
    more:
      group: Or a partner whose seats are not on record
  side:
    title: A party’s side
    first:
      parties: Parties
      stands: Where they stand
  minister:
    title: A minister goes, or comes
    first:
      who: Who
      title: Their post, such as finance minister
      dismissed: They are dismissed, and do not resign
      appointed: They do not go, but take up the post
  agreement:
    title: A deal with conditions
    short: [deal]
    first:
      parties: To be in the cabinet
      support: Support from outside
      under: Who is to lead it
      until: It binds until
    more:
      parallel: An earlier deal of some of them stands beside it
  dissolves:
    title: A parliament is closed, or its election annulled
    short: [dissolution]
    first:
      election: Polling day, if it is set
      abolished: It is closed by force or decree, and its seats end
      void_election: A court has annulled its election
      sits_on: It sits on, because the law knows no dissolution
  seats:
    title: Seats fall vacant, or are filled
    short: [seats]
    first:
      moves: Seats gained, and with a minus those lost. They add up to 0, so give the vacant seats too
    more:
      moves.value: Gain or loss
      moves.value.value: Gain or loss
  election:
    title: An election, in full
    short: [election]
    first:
      seats: Seats won
      not_called: Seats not yet called
      provisional: The result is not final yet
      first_sitting: The new chamber first sits on
    more:
      seats.value: Seats
      seats.value.value: Seats
      continues: No formation follows, and the old chamber counts until the new one sits
      presidential:
  count:
    title: The seats as they stand
    short: [upper_house]
    first:
      chamber: Of which house
      seats: Every party with its seats
      vacant: Vacant seats
      members: Size of the chamber
    more:
      seats.value: Seats
      seats.value.value: Seats
      as_elected: It is a newer count of the last election
      provisional: That count is still not final
      not_listed: Further seats of an upper house, such as appointed ones
      remainder: The party whose figure is only what the others leave
  bloc:
    title: A bloc ends, or claims to be the largest
    short: [bloc]
    first:
      ends: The bloc that ends
      registers: Or who claims to be the largest bloc
      declares: Or who only says how many members it has
      claims: Members that it claims
    more:
      forms:
      name: Or the name of a bloc that forms
      joins: Or the bloc that is joined
      leaves: Or the bloc that is left
      members: The parties that form, join or leave it
      members.value: Members, if only some
      aliases: What else reports call it
      article: Its name takes the article
      profile: Who it is
      profile.text: In a few neutral words
      electoral: It is an alliance for one election
  party:
    title: A party is founded, or ends
    short: [rename]
    first:
      name: The name of a new party
      ends: Or the party that ends, once its seats have moved
    more:
      forms:
      renames: Or the party that takes this name
      short: Its short name
      group: Its group in the chamber
      community: Its community
  split:
    title: A party splits
    first:
      party: The party that members leave
      members: How many
      into: The party that they join
      name: Or the name of a new one
      independents: They sit as independents, who each decide alone
  merger:
    title: Parties merge
    first:
      parties: The parties that end
      into: The party that they join
      name: Or the name of a new one
  leader:
    title: A new party leader
    first:
      party: Party
      who: Who leads it
    more:
      co_leaders: Together with
      acting: As a stand-in
  changes:
    title: A pledge changes
    first:
      id: Which pledge
      until: It now binds until
      firmness: How firm it now is
      says: Its new words, at most 25
    clears: [until, sitting, when, unless, members]
    more:
      clears: What no longer limits it
      members: It now binds only so many members
      backs: It now votes for
      second_choice: It now votes, from the second ballot on, for
      refuses: It now opposes
      tolerates: It now does not vote against
      abstains: It now abstains on
      attends: It now attends
      stays_away: It now boycotts
      claims: Boycotters that it claims
      never_with: It now will not govern with
      cabinet_only: It may still help from outside
      only_with: It now governs only with
      demands: It now demands
      together: These now act as one
      outside: Outside a government
      not_relying_on: It now will not rely on
      opposition: It now joins no cabinet
      votes: It will now
      motion: On which motion
  lifts:
    title: A pledge ends in part
    short: [drop]
    first:
      id: Which pledge
      towards: Only as to these, of those that it names
  contact:
    title: An envoy or mediator meets somebody
    first:
      who: Who, such as “the UN envoy”
      patron: For which outside power
      meets: Whom they meet
      place: Where
      by_phone: By telephone
  incident:
    title: Something else happened
    first:
      text: What happened, in one sentence. It changes no count
  statement:
    title: Something was said
    first:
      text: Who said what, in one sentence. It commits nobody
  dispute:
    title: A dispute, in full
    short: [dispute]
    first:
      between: Between
      over: Its kind
      about: Over what, such as “the interior ministry”
      says: Who wants what, in one sentence
      office: The office that it holds up, if not the government
      replaces: The earlier dispute that has turned into this one
      secondary: It is a side issue
  settles:
    title: A dispute ends
    first:
      dispute: Which
  sittings:
    title: Sittings are suspended, or resume
    first:
      do: Parliament’s sittings
      why: Because…
  contests:
    title: A legal challenge
    first:
      who: Who brings it
      before: Before which court
      what: Against what
      claim: What they claim
  ruling:
    title: A ruling
    first:
      by: The court
      says: It rules that…
      annuls: It annuls
      dismisses: Or it dismisses
      bars: Or it bars
      office: From which office, if not from all
    more:
      cite: The number of the case
      suspends: Or it suspends
      restores: Or it restores
      stays: Or it stays, until judgment, such as “the decree dissolving parliament”
      event: The event that is stayed
      until: The last day of the stay
      applies: Or it brings this rule into force
      sets: Or it changes the rules, as the constitution’s data spell them
      sets.key: Rule, such as president.quorum
      sets.value: New value
  deadline:
    title: A deadline is set
    first:
      by: Who sets it
      due: Its last day
      step: For which step
      id: Or for which of the constitution’s limits
    more:
      extendable_by: Who may extend it
  milestone:
    title: A step that starts a deadline
    short: [milestone]
    first:
      id: What took place
  government:
    title: A new government, in full
    short: [government, acting]
    first:
      head: Who leads it
      party: Their party
      how: How it came to power
      status: If it is no regular one
      cabinet: In the cabinet
      support: Support from outside
    more:
      title: The head’s title, if it is not the usual one
      state: The state that they lead, if it had another name
      without_seats: Its parties that have no seats of their own
      emergency: It governs only to handle an emergency, while the formation goes on
      experts: Most of its ministers belong to no party
      since: The head has been in office since (a day such as 2024-05-31, or “unknown”)
      vote: Parliament’s vote on it
      vote.date: Held on
      vote.why: The votes are far from its seats because…
      portfolios: Its posts
      portfolios.size: Members of the cabinet, with its head
      portfolios.posts: Posts by party
      portfolios.posts.value: Posts
      portfolios.ministries: Ministries by party
      portfolios.ministries.key: Ministry
      name: What it is called, such as Merkel III
      ids: Its numbers in other data sets
      ids.key: Data set
      ids.value: Number
  elected:
    title: A president is elected by the people
    first:
      who: Who has won
      office: The office, if it is listed
  head_of_state:
    title: A new head of state
    first:
      who: Who takes office
  talks:
    title: Talks, in full
    short: [talks]
    first:
      parties: Between
      do: The talks
      stage: Their stage
      under: Who is to lead the cabinet
      support: Support from outside
      minority: They have chosen to govern without a majority
    more:
      by: Proposed by which party or mediator
      nickname: Nickname, such as Jamaica
      parallel: Other talks go on beside these
  scheduled:
    title: An election, or any date to come
    first:
      what: What
      due: When (2030-05-12, 2030-05 or 2030)
      latest: That is only the last date that the law allows
      title: What to call it, such as “the provincial elections”
  complete:
    title: Nothing else happened
    first:
      is_complete: Nothing is missing up to this day
    more:
      is_complete.did_not_happen: It was due, and did not happen
  notice:
    title: A resignation is announced
    first:
      who: Who, if not the head of government
      final: They will go; it is no mere offer
  confidence_vote:
    title: A vote on the budget, or another test of the government
    first:
      motion: The motion
      matter: Or what was voted on, such as “the budget”
      outcome: Outcome, if it has been held
      sitting: Or it is called for
      for_government: Votes for the government
      against_government: Votes against the government
      abstaining: Abstentions
    more:
      chamber: In which house
  resigns:
    title: A resignation, in full
    short: [resigns]
    first:
      who: Who, if not the head of government
      why: Because…
  tenure:
    title: A leader is impeached, ousted or reinstated, or dies
    first:
      who: Who, if not the head of government
      change: What happens
      by: By whom, such as “the Constitutional Court”
      title: Their office, such as President, if it is not the head of government’s
  commits.backs:
    title: To back a candidate
    first: {by: Who says so, backs: It will vote for, until: Until}
  commits.second_choice:
    title: To back one in a later ballot
    first: {by: Who says so, second_choice: From the second ballot on it will vote for}
  commits.refuses:
    title: To oppose a candidate
    first: {by: Who says so, refuses: It will not vote for, depth: How far it would go}
  commits.tolerates:
    title: To tolerate a candidate
    first: {by: Who says so, tolerates: It will not vote against}
  commits.abstains:
    title: To abstain on a candidate
    first: {by: Who says so, abstains: It will abstain on}
  commits.attends:
    title: To attend
    first: {by: Who says so, attends: It will attend, sitting: Only on this day}
  commits.stays_away:
    title: To boycott
    first: {by: Who says so, stays_away: It will stay away from, sitting: Only on this day}
    more: {claims: Boycotters that it claims}
  commits.never_with:
    title: Not to govern with a party
    first: {by: Who says so, never_with: It will not govern with, cabinet_only: It may still help from outside}
  commits.only_with:
    title: To govern only with a party
    first: {by: Who says so, only_with: It will govern only with}
  commits.demands:
    title: To demand an office
    first: {by: Who says so, demands: It takes part only if}
    more: {demands.office: This office}
  commits.together:
    title: To act as one
    first: {by: Who says so, together: These go in together or not at all}
    more: {outside: Outside a government}
  commits.not_relying_on:
    title: Not to rely on a party
    first: {by: Who says so, not_relying_on: It supports no government that depends on}
  commits.opposition:
    title: To go into opposition
    first: {by: Who says so, opposition: It joins no cabinet}
  commits.votes:
    title: On a motion, also by rebels
    first:
      by: Who says so
      votes: What it will do
      motion: On which motion; if none, on the government
      members: Only so many members

# These hold in the form of every pledge.
pledges:
  id:
  members: Only so many members
