# What `formateur export` writes: the data set, and what every column means. A column without words means the same in
# every table; one that is no text has its type before its meaning, and a number may have a `unit`.
# `refers` names the columns that lead to another table.
name: formateur
title: How governments were formed
about: |
  One CSV file for each table, in UTF-8, with a comma between fields and one row for each observation. Dates are
  year-month-day; lists have ';' between their entries. An empty field means not known or not applicable, never zero.
  Where a table has `from` and `until`, a row holds from the first to the last of these days; without `until` to the end
  of the record. All of it is what the record says today, with hindsight: an event counts from the day it happened.
cite: The Formateur developers, How governments were formed.
export: formations   # its name in datasets.yaml
everywhere:
  formation: "the formation, see the table of formations"
  from: {date: the first day on which the row holds}
  until: {date: "the last day on which it holds; empty: it holds to the end of the record"}
  name: what it is called
  native: its name in its own script
  confidence: "how sure the entry is: high, medium or low"
  unchecked: {boolean: true if all or part of it has not been checked against a source}
  sources: {list: "ids of the sources, see the table of sources"}
  overlay: "the user's own file that added the row; empty: the formation itself"
  article: article and paragraph of the constitution
  step: step of the constitution, or motions.ID for a motion
  ballot: ballot of the step; empty for a motion
  date: {date: the day it happened}
  members: {integer: members by law, unit: seats}
  seated: {integer: seats filled, unit: seats}
  note: what a reader should know about the entry
tables:
  formations:
    row: a formation
    key: [formation]
    columns:
      formation: the formation
      title: what it is called
      country: "ISO 3166: three letters, or GB-NIR for Northern Ireland; empty for a country without a formation in the library"
      constitution: the constitution
      election: {date: the day on which the chamber was elected that sat when the formation begins}
      begins: {date: the first day of the record}
      ends: {date: the last day of the record}
      grade: "how well the formation is known: A, B or C"
      governed: {boolean: whether a government with full powers is in office on the last day}
      days: {integer: "how long a government was waited for, the longest time if there were several; empty: none came. It runs to the last step, as `days_to_confidence` in the world's table of elections; `days_to_form` there ends on taking office. In a period that is not followed day by day it ends with the first cabinet", unit: days}
  cabinets:
    row: a government that came into office in a formation, or that was to stay until the next
    key: [formation, number]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      number: {integer: "its place among the governments of the formation, from 1"}
      started: {date: "the vote or act by which it is in office, often some days after it was named"}
      days: {integer: days since the election, unit: days}
      caretaker: {boolean: whether it was only to stay until the next}
      head: who leads it
      head_name: the name of who leads it
      head_party: the party of who leads it
      parties: {list: "the parties in the cabinet; empty: not on record"}
      seats: {integer: the seats of these parties, unit: seats}
      members:
      unchecked:
  parties:
    row: a party (or a group of independents) over a time in which its seats and its side stay the same
    key: [formation, party, from]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      party: the party
      name:
      short: what to call it in a sentence, if that is shorter
      native:
      leader: its leader
      seats: {integer: "its seats, in all chambers of the formation", unit: seats}
      in_chamber: {integer: those of them that are in the first chamber, unit: seats}
      side: "cabinet if it is in the government in office, support if it helps it from outside; empty if it does neither, or if the cabinet is not on record"
      parts: {list: "seats in each group or chamber, as part=seats, where the formation gives them"}
      group: its group in the chamber
      community: its community
      independents: {boolean: true for individuals who each decide alone}
      blocs: {list: "the blocs that it is in"}
      parlgov: its number in ParlGov
      partyfacts: its number in Party Facts, which leads to many other data sets
      wikidata: its item in Wikidata
      unchecked:
      from:
      until:
  blocs:
    row: a bloc over a time in which its members and seats stay the same
    key: [formation, bloc, from]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      bloc: the bloc
      name:
      members: {list: "parties in it; ID=N for N members of a group of independents"}
      seats: {integer: certified seats of its members, unit: seats}
      claims: {integer: "the size that it claims, never added to seats", unit: seats}
      registered: {date: the day on which it was registered as one bloc}
      confidence:
      sources:
      overlay:
      unchecked:
      from:
      until:
  commitments:
    row: a commitment over a time in which its terms stay the same
    key: [formation, commitment, from]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      commitment: the commitment
      actors: {list: "who made it; polity for a custom"}
      actor_names: their names
      kind: what kind of commitment, see the language reference
      aimed_at: {list: "parties, blocs and people that it is about"}
      text: what it binds them to
      seats: {integer: "how many seats they have, less the members who are free", unit: seats}
      since: {date: the day on which it was made}
      sitting: {date: "the one sitting it binds; empty: it stands"}
      ends: {date: "the last day on which it binds, if it has one"}
      firmness: presumed, preference, pledge or red line
      basis: "stated (they said it), reported (somebody says so) or inferred"
      depth: "how deep a refusal goes: vote, support or quorum"
      says: the operative words
      confidence:
      sources:
      overlay:
      unchecked:
      from:
      until:
  rules:
    row: the rule of a ballot or motion over a time in which it stays the same
    refers: {formations: {formation: formation}}
    columns:
      formation:
      step:
      ballot:
      quorum: "what must hold of those present; empty: nothing"
      needs: what must hold for it to pass
      seats_present: {integer: the quorum in seats, unit: seats}
      seats_in_favour: {integer: votes in favour needed, unit: seats}
      seats_against_at_most: {integer: votes against that it survives, unit: seats}
      at_full_attendance: {boolean: whether the votes needed are those needed if all come}
      seats_in_groups: votes needed in each group, as a JSON object
      members:
      seated:
      tie: what decides a tie of most votes
      article:
      amendment: "what gave it its present form; empty: the base text"
      amendment_article: where that is to be read
      since: {date: the day from which that is in force}
      unchecked:
      from:
      until:
  offices:
    row: an office over a time in which it is held, held over or vacant
    key: [formation, office, from]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      office: the office
      name:
      state: held, held over (its holder only stays on) or vacant
      holder: who holds it
      holder_name: the holder's name
      until_filled: who acts meanwhile
      article:
      unchecked:
      from:
      until:
  people:
    row: a person who has come into the record
    key: [formation, person]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      person: the person
      name:
      native:
      party: the person's party
      community: the person's community, by default that of the party
      holds: {list: "offices held at the end"}
      stands_at: {list: "steps at which the person stands at the end"}
  candidates:
    row: somebody put forward at a step, as long as that holds
    refers: {formations: {formation: formation}, people: {formation: formation, person: person}}
    columns:
      formation:
      step: the step, if it is for one in particular
      office: the office that is filled there
      person: the person
      name:
      by: {list: "who put the person forward"}
      barred_since: {date: the day from which a court has barred the person}
      confidence:
      sources:
      overlay:
      unchecked:
      from:
      until:
  deadlines:
    row: a time limit that has begun to run, as long as it stands the same
    key: [formation, deadline, start, from]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      deadline: the step it is set for, or the deadline's own id
      for: what it is set for
      start: {date: the day it counts from}
      due: {date: the last day in time}
      stopped: {date: the day on which what it waits for was done}
      overrun_days: {integer: by how many days it is missed, unit: days}
      late: what follows if it is missed
      article:
      confidence:
      sources:
      overlay:
      unchecked:
      from:
      until:
  events:
    row: an event
    key: [formation, event]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      event: {integer: "its place in the record, from 1"}
      date:
      known: {date: the day it was public}
      kind: what kind of event, see the language reference
      id: its name, if it has one; that of the commitment it makes
      actors: {list: "parties, blocs, people and patrons named in it"}
      text: what happened, in a sentence
      note:
      confidence:
      sources:
      overlay:
      unchecked:
  terms:
    row: one of the main terms of a deal
    refers: {events: {formation: formation, event: event}}
    columns:
      formation:
      event: {integer: the number of the event that records it}
      date: {date: the day of the deal}
      who: {list: "the parties, blocs or people that got it; none if it favours no side"}
      gets: what was granted or agreed
      confidence:
      sources:
      overlay:
      unchecked:
  portfolios:
    row: a party's share of a cabinet on its first day; reshuffles are not followed
    refers: {events: {formation: formation, event: event}}
    columns:
      formation:
      event: {integer: the number of the event that records it}
      date: {date: the cabinet's first day}
      party: the party or bloc
      posts: {integer: "the members of the cabinet that it nominated, the head included", unit: posts}
      size: {integer: "all members of the cabinet, with its head and without junior ministers", unit: posts}
      ministries: {list: "the main policy areas that it took, as far as they are on record"}
      confidence:
      sources:
      overlay:
      unchecked:
  ballots:
    row: a ballot that was held, or a sitting at which none was; the columns on its step and rule are empty where those are not on record
    key: [formation, number]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      number: {integer: "its place among the ballots of the formation, from 1"}
      date:
      step:
      ballot:
      quorum: {integer: "members who had to be present; empty: no quorum, or one with several conditions", unit: members}
      computed: what the rule of that day makes of the figures
      recorded: "how it ended: passed, failed, no_quorum, tie or void"
      agrees: {boolean: "whether the two agree, or the figures do not suffice"}
      documented_conflict: {boolean: whether they agree only with a figure that another source gives}
      arithmetic: why the rule says so
      article:
      in_favour: {integer: "members in favour; of all counts the figure used where sources differ; empty: not on record", unit: votes}
      against: {integer: members against, unit: votes}
      abstaining: {integer: members abstaining, unit: members}
      blank: {integer: blank papers, unit: votes}
      invalid: {integer: invalid papers, unit: votes}
      not_voting: {integer: members in the room who took no part, unit: members}
      absent: {integer: members absent, unit: members}
      present: {integer: members present, unit: members}
      scattered: {integer: votes for candidates who are not listed, unit: votes}
      held: {boolean: false for a sitting at which no ballot was held}
      candidate: who was put to the vote, where it was one person
      elected: who was elected
      members:
      seated:
      confidence:
      sources:
      overlay:
      unchecked:
  votes_by_candidate:
    row: a candidate at a ballot between candidates
    key: [formation, number, candidate]
    refers: {formations: {formation: formation}, ballots: {formation: formation, number: number}, people: {formation: formation, candidate: person}}
    columns:
      formation:
      number: {integer: "the ballot: its number in the table of ballots"}
      date:
      step:
      ballot:
      candidate: the candidate
      votes: {integer: "votes for the candidate, the figure used where sources differ", unit: votes}
      other_figures: {list: "figures that other sources give"}
      unchecked:
  patrons:
    row: "a relation of somebody outside the chamber to a party or bloc, as a source claims it, also one that has ended; or an envoy's visit or call"
    refers: {formations: {formation: formation}}
    columns:
      formation:
      patron: the patron
      name:
      kind: "what is claimed: sponsors, aligned, presses, coerces or brokers; or visit, or call"
      over: the party, bloc or person; empty for a visit or call
      over_name: its name, or whom the envoy met
      note:
      confidence:
      sources:
      wants: what the patron is said to want of it
      outcome: what had followed by the day; that the patron caused it is not implied
      unchecked:
      envoy: {list: who acted for the patron}
      date: {date: "the day of the visit, or the first of the claim; where only a month is known, its last day"}
      ended: {date: "the last day of the claim, if that has come"}
      place: where the envoy was
      according_to: who makes the claim
      outcome_date: {date: the day of the outcome}
  sources:
    row: a source
    key: [formation, source]
    refers: {formations: {formation: formation}}
    columns:
      formation:
      source: the source
      title: the publisher's own headline; empty if that is not known
      publisher: who published it
      date: {date: the day of publication}
      url: where it can be read
      description: what it is about, in our words
      via: "how it was read, if not on its publisher's page: cited (by somebody else), copy or unknown"
      via_name: who cites or copies it
      via_url: the address of what was really read
      unreliable: {boolean: true for machine-written text and the notes of a game}
      month_only: {boolean: true if only the month of publication is known; the date is then its last day}
