# Versions: the text of 2013 was read, the amendments of 2014 and 2020 only in summaries; a guide of October 2026 gives the same mandates, and says that s. 13A lapses with the 26th Knesset, which is unchecked.
# Israel: Basic Law: The Government (2001), ss 7 to 14, 28 and 30,
# with Basic Law: The Knesset, ss 20, 34 and 35, and the Knesset's rules, s. 2.
# Sections 7, 8, 28 to 30 were read in a printed Hebrew text of the law, sections 9 to 11 in the notices that the
# President's office published in 2019, 2020 and 2022, section 13(d) in a quoted translation.
# Left out:
# - s. 13A (2020), the oath of a prime minister and an alternate prime minister who change places: it alters who leads
#   the government later, not how it comes into office; the office is added below;
# - the removal of a speaker by 90 members, which has never been used.
constitution: israel-2001
title: "Basic Law: The Government, 2001"
country: Israel
aliases: [Israeli, Israelis, Jerusalem, ישראל, Israël]
since: 2003-01-28   # the law of 2001 applied from the election of the 16th Knesset; read in the note to its translation
grade: A
grade_why: the sections on formation were read in the text or in the President's notices that set them out; the rule for the speaker rests on a guide of a research institute
chambers:
  knesset: {name: Knesset, members: 120}
offices:
  speaker: {name: Speaker of the Knesset, plain: speaker, term: chamber, until_filled: outgoing holder, cite: "Basic Law: The Knesset, s. 20"}
  prime_minister: {name: Prime Minister, plain: prime minister, term: chamber, until_filled: outgoing holder, cite: s. 30(b)}
starts: {election: [results, speaker], vacancy of prime_minister: assignment}
steps:
  speaker:
    # Held at any time between the oath of the new Knesset and its vote on a government. Until then the outgoing speaker
    # acts, if re-elected to the Knesset. With one candidate members vote for or against, with several each names one and
    # the strongest is elected; so far the strongest has always had more than half.
    fills: speaker
    votes_on: each candidate
    ballots:
      - {id: vote, needs: {in_favour: more than 1/2 of cast}, times: without limit}
    cite: "Basic Law: The Knesset, s. 20; Knesset rules, s. 2"
    passed: chair_filled
  results:
    plain: the publication of the results
    verb: publish the results
    act: publishes the results of the election
    by: Central Elections Committee
    deadline: {lasts: 8 days, from: election, late: nothing, cite: "Basic Law: The Knesset, s. 11"}
    cite: "Basic Law: The Knesset, s. 11"
    then: assignment
  assignment:
    verb_on: ask NAME to form a government
    # After consulting all the groups. The President is free in the choice; by custom it is whoever has most
    # recommendations or the better chance.
    act: assigns the task of forming a government to a member of the Knesset
    by: president
    mandates:
      - {whom: any member, within: 7 days, late: nothing, lasts: 28 days, extension: {by: President, up_to: 14 days}, cite: ss 7(a) and 8}
      - {whom: any member, within: 3 days, late: nothing, lasts: 28 days, may_skip: true, cite: s. 9}
    exhausted: notice
    cite: ss 7 to 9
    then: formed
  formed:
    plain: the coalition talks
    verb: report a government to the president
    act: tells the President that a government has been formed
    by: nominee
    cite: ss 9(a) and 13
    then: announced
  announced:
    plain: the announcement of the government
    verb: announce the government
    act: announces to the Knesset that a government has been formed
    by: speaker
    cite: s. 13
    then: confidence
  confidence:
    verb: confirm the government
    fills: prime_minister
    votes_on: nominee
    deadline: {lasts: 7 days, from: announced, restarts: true, late: nothing, cite: s. 13}
    ballots:
      # The government is constituted when the Knesset expresses confidence in it: no number of members is named.
      - {id: vote, needs: {in_favour: more than 1/2 of cast}}
    passed: in_office
    failed: assignment
    cite: s. 13(d)
  notice:
    plain: the handover of the search to parliament
    verb: hand the search for a prime minister to parliament
    # Within three days after a first or a second mandate ended, however it ended. The 21 days run from this act.
    act: tells the Speaker that no possibility of forming a government is seen
    by: president
    deadline: {lasts: 3 days, from: reached, late: nothing, cite: s. 9}
    cite: s. 9
    then: signatures
  signatures:
    plain: parliament's choice of somebody to form a government
    verb_on: choose NAME to form a government
    # A majority of the members asks in writing that one member, who agrees in writing, be charged.
    votes_on: candidates
    form: signatures
    deadline: {lasts: 21 days, from: notice, late: dissolved, cite: ss 10(a) and 11}
    ballots:
      - {id: request, needs: {in_favour: more than 1/2 of members}, times: without limit}
    passed: charge_on_request
    cite: s. 10(a)
  charge_on_request:
    plain: the mandate for parliament's choice
    verb: ask parliament's choice to form a government
    verb_on: ask NAME to form a government
    act: assigns the task to the member whom a majority asked for
    by: president
    mandates:
      - {whom: winner of signatures, within: 2 days, late: nothing, lasts: 14 days}
    exhausted: dissolved
    cite: s. 10(b) and (c)
    then: formed_on_request
  formed_on_request:
    plain: the last-chance coalition talks
    verb: report a government to the president
    act: tells the President that a government has been formed
    by: nominee
    cite: ss 10(c) and 13
    then: announced_on_request
  announced_on_request:
    plain: the announcement of a last-chance government
    verb: announce the government
    act: announces to the Knesset that a government has been formed
    by: speaker
    cite: s. 13
    then: confidence_on_request
  confidence_on_request:
    plain: the last-chance vote on a government
    verb: confirm the government
    fills: prime_minister
    votes_on: nominee
    deadline: {lasts: 7 days, from: announced_on_request, late: nothing, cite: s. 13}
    ballots:
      - {id: vote, needs: {in_favour: more than 1/2 of cast}}
    passed: in_office
    failed: dissolved
    cite: ss 11 and 13(d)
  charge_after_censure:
    plain: the mandate for the member named in the vote of no confidence
    verb: ask parliament's choice to form a government
    verb_on: ask NAME to form a government
    act: assigns the task to the member whom the motion named
    by: president
    mandates:
      - {whom: any member, plain: the member named in the motion, within: 2 days, late: nothing, lasts: 28 days, extension: {by: President, up_to: 14 days}}
    exhausted: dissolved
    cite: s. 28(c) to (f)
    then: formed_on_request
milestones:
  first_sitting: the first sitting of the new parliament
  dissolution_order: the publication of the prime minister's order of dissolution
  counter_request: a majority's request for another prime minister
  successor_charged: the mandate for the successor whom a majority asked for
  successor_ready: the successor's notice that a government has been formed
  death: the prime minister's death
deadlines:
  convening: {name: the first sitting (unless a holiday moves it), lasts: 14 days, from: election, until: first_sitting, late: nothing, cite: "Basic Law: The Knesset, s. 12"}
  order_takes_effect: {name: a majority's request for another prime minister, lasts: 21 days, from: dissolution_order, until: counter_request, late: dissolved, cite: "s. 29(a), (b) and (f)"}
  charging_successor: {name: giving the mandate after an order of dissolution, lasts: 2 days, from: counter_request, until: successor_charged, late: nothing, cite: s. 29(c)}
  successor_mandate: {name: forming a government after an order of dissolution, lasts: 28 days, from: successor_charged, extensions: {number: 1, each: 14 days, by: president}, until: successor_ready, late: dissolved, cite: s. 29(d) to (f)}
  # It takes the place of the seven days of the first mandate.
  after_death: {name: giving the first mandate if the prime minister has died, lasts: 14 days, from: death, until: assignment, late: nothing, cite: s. 7(a)}
motions:
  no_confidence:
    kind: censure
    name: motion of no confidence
    # It asks the President to charge a named member; the government is deemed to have resigned.
    open: while a government is in office
    needs: {in_favour: more than 1/2 of members}
    passed: charge_after_censure
    cite: s. 28
  dissolution_bill:
    kind: dissolution
    name: preliminary reading of a bill of dissolution
    verb: approve its dissolution in a preliminary vote
    # Preliminary reading, which only a member's bill has.
    open: always
    needs: {in_favour: more than 1/2 of cast}
    passed: nothing
    cite: "Basic Law: The Knesset, ss 25 and 34"
  dissolution_first:
    kind: dissolution
    name: first reading of a bill of dissolution
    verb: approve its dissolution at first reading
    open: always
    needs: {in_favour: more than 1/2 of cast}
    passed: nothing
    cite: "Basic Law: The Knesset, ss 25 and 34"
  dissolution:
    kind: dissolution
    name: last reading of a bill of dissolution
    verb: dissolve itself
    # Third reading: a law, and at least 61 members for it. It stops the forming of a government (s. 12).
    open: always
    needs: {in_favour: more than 1/2 of members}
    passed: dissolved_by_law
    cite: "Basic Law: The Knesset, s. 34; s. 12"
  knesset_vote:
    kind: decision
    name: vote of the Knesset
    needs: {in_favour: more than 1/2 of cast}
    cite: "Basic Law: The Knesset, s. 25"
  president_removal:
    kind: decision
    name: vote to remove the president
    needs: {in_favour: at least 3/4 of members}
    cite: "Basic Law: The President of the State, s. 20"
# The votes between elections. Read in the English text: Basic Laws on the Knesset (ss 4, 24, 25, 36A and 45), the President (ss 11
# and 20) and the State Economy (s. 3B).
decisions:
  confidence:
    name: a vote of confidence
    verb: win a vote of confidence
    cite: ss 13 and 28
    note: The Knesset votes its confidence only when a government takes office.
  budget:
    name: the budget
    verb: pass the budget
    government: for
    paths:
      - passes: [knesset_vote]
        cite: "Basic Law: The Knesset, ss 25 and 36A"
        note: The Knesset is dissolved if there is no budget three months into the year.
    cite: "Basic Law: The Knesset, ss 25 and 36A"
  bill:
    name: a bill
    verb: pass a bill
    government: for
    paths:
      - passes: [knesset_vote]
        cite: "Basic Law: The Knesset, s. 25"
    cite: "Basic Law: The Knesset, s. 25"
  amendment:
    name: an amendment of a Basic Law
    verb: amend a Basic Law
    government: for
    paths:
      - passes: [knesset_vote]
        cite: "Basic Law: The Knesset, s. 25"
        note: A Basic Law is amended like any other, except for entrenched provisions, which need 61 votes or, in a few cases, 80.
    cite: "Basic Law: The Knesset, s. 25"
  veto:
    name: the override of a veto
    verb: override a veto
    cite: "Basic Law: The President of the State, s. 11"
    note: The president signs every law and has no veto.
  impeachment:
    name: the removal of the president
    verb: remove the president
    government: undeclared
    paths:
      - passes: [president_removal]
        cite: "Basic Law: The President of the State, s. 20"
        note: Three-quarters of the House Committee must propose it first.
    cite: "Basic Law: The President of the State, s. 20"
dissolution:
  by_law: {by: parliament, when: by a law that a majority of all its members passes, cite: "Basic Law: The Knesset, s. 34"}
  by_order: {by: the prime minister, when: "with the president's consent if a majority opposes the government, unless a majority names a successor within 21 days, and not before a new Knesset has a government or after a censure or a resignation", cite: s. 29}
  no_government: {by: parliament, when: "if no majority names a candidate in its 21 days or that candidate fails; this happens by law, without a vote", must: true, cite: s. 11}
  no_budget: {by: parliament, when: "if it has passed no budget three months into the year, or later under a new government; this happens by law, without a vote", must: true, cite: "Basic Law: The Knesset, s. 36A"}
ends:
  chair_filled: {end: office filled}
  in_office: {end: government, survives: [no_confidence]}
  # The house sits on until the next one meets, but nobody is charged any more.
  dissolved: {end: dissolution, election_within: 90 days, next_chamber: [results, speaker], cite: s. 11}
  dissolved_by_law: {end: dissolution, election_within: 5 months, next_chamber: [results, speaker], cite: "Basic Law: The Knesset, ss 34 and 35"}
amendments:
  - id: constructive-2015
    from: 2015-03-31   # the first day of the 20th Knesset; the year of the law was read, this day is unchecked
    kind: reform
    by: Knesset
    cite: s. 28, as amended in 2014
    says: a vote of no confidence must at once install another government, named with its ministers
    set:
      motions.no_confidence.name: constructive motion of no confidence
      motions.no_confidence.constructive: true
      motions.no_confidence.passed: in_office
      charge_after_censure: null
    sources: [idi-38858]
  - id: alternation-2020
    from: 2020-05-07
    kind: reform
    by: Knesset
    cite: s. 13A, added on 7 May 2020
    says: two members may change places as prime minister, the second being alternate prime minister meanwhile; the one charged need not be the first
    set: {offices.alternate_prime_minister: {name: Alternate Prime Minister, plain: alternate prime minister, cite: s. 13A}}
    sources: [haaretz-2020-05-07, loc-2020, islamtimes-2021]
read_in:
  idi-38731: ["s. 28"]
  idi-46714: ["Basic Law: The Knesset, s. 20; Knesset rules"]
  loc-2020: ["s. 13A"]
  english-text: ["Basic Law", "ss", "s. 7", "s. 28(c)", "s. 9", "s. 10", "s. 11", "s. 13", "s. 29", "s. 30"]
sources:
  kotar-409: {description: "Basic Law: The Government (2001), ss 7 to 9, in Hebrew", publisher: "Kotar (Centre for Educational Technology)", url: "https://ar.school.kotar.cet.ac.il/KotarApp/Index/Page.aspx?nBookID=57956186&nPageID=58090030&nTocEntryID=58164750"}
  kotar-415: {description: "Basic Law: The Government (2001), ss 28 and 29, in Hebrew", publisher: "Kotar (Centre for Educational Technology)", url: "https://school.kotar.cet.ac.il/kotarapp/index/Page.aspx?nBookID=57956186&nPageID=58092194&nTocEntryID=58164750"}
  kotar-416: {description: "Basic Law: The Government (2001), ss 29 and 30, in Hebrew", publisher: "Kotar (Centre for Educational Technology)", url: "https://school.kotar.cet.ac.il/KotarApp/Index/Page.aspx?nBookID=57956186&nTocEntryID=58164750&nPageID=58092597"}
  nevo-contents: {description: "Basic Law: The Government, contents, in Hebrew", publisher: "Nevo", url: "https://www.nevo.co.il/law_html/law01/999_119.htm"}
  jewishpress-2019-11-21: {description: "The President's notice under s. 10, with the procedure that follows", publisher: "The Jewish Press", date: 2019-11-21, url: "https://www.jewishpress.com/news/israel/government-israel/first-time-in-history-rivlin-to-inform-knesset-speaker-no-candidate-able-to-form-government/2019/11/21/"}
  inn-2019-11-20: {description: "The 21 days, the two days for the President and the election 90 days on", publisher: "Israel National News", date: 2019-11-20, url: "https://www.israelnationalnews.com/news/272000"}
  inn-2020-03-03: {description: "The President's office on the timetable and s. 9", publisher: "Israel National News", date: 2020-03-03, url: "http://www.israelnationalnews.com/News/News.aspx/276776"}
  inn-2022-11-02: {description: "The President's office on the timetable: 8 days, 7 days, 28 days, 14 days", publisher: "Israel National News", date: 2022-11-02, url: "https://www.israelnationalnews.com/news/362143"}
  imra-2007: {description: "Sections 13(d), 28 and 29 quoted", publisher: "IMRA", date: 2007-03-08, url: "http://www.imra.org.il/story.php3?id=33391"}
  oknesset-2014: {description: "Second reading of amendment 3 of Basic Law: The Government, with its summary, in Hebrew", publisher: "Open Knesset", date: 2014-07-29, url: "https://oknesset.org/vote/7652/"}
  idi-39152: {description: "What majority a dissolution law needs on each reading, and the five months", publisher: "Israel Democracy Institute", url: "https://en.idi.org.il/articles/39152"}
  idi-46714: {description: "Questions and answers on the election of the Speaker, in Hebrew", publisher: "Israel Democracy Institute", url: "https://idi.org.il/articles/46714"}
  toi-2021-06-06: {description: "The Speaker's announcement and the week for the vote", publisher: "The Times of Israel", url: "https://www.timesofisrael.com/knesset-speaker-may-hold-vote-on-new-government-as-soon-as-wednesday/"}
  loc-2020: {description: "Israel: Scope and Duration of Amendments Regulating the Tenure and Operation of a Rotating Government (copy)", publisher: "Law Library of Congress", via: {kind: copy, url: "https://huggingface.co/datasets/MMDocIR/Evaluation_Dataset/blob/main/page_content/2020714994_page.jsonl"}}
  islamtimes-2021: {description: "Lapid's letter of 2 June 2021: a government under s. 13A with Bennett as first prime minister", publisher: "Islam Times", date: 2021-06-03, url: "https://www.islamtimes.org/en/news/936066/netanyahu-out-israeli-opposition-reach-coalition-deal-to-form-gov-t"}
  haaretz-2020-05-07: {description: "The Knesset passes the amendments, 72 to 36", publisher: "Haaretz", date: 2020-05-07, url: "https://www.haaretz.com/israel-news/elections/.premium-majority-of-knesset-members-formally-endorse-netanyahu-for-prime-minister-1.8828953"}
  english-text: {description: "Basic Laws of Israel, English text of 2013", publisher: "Comparative Constitutions Project", url: "https://www.constituteproject.org/constitution/Israel_2013"}
  idi-38731: {title: "Can a New Government be Put in Place? An Explainer", publisher: "Israel Democracy Institute", url: "https://en.idi.org.il/articles/38731"}
  commencement: {description: "Basic Law: The Government (2001), with a note on when it and the law of 1992 took effect", publisher: "docstalk.blogspot.com", url: "http://docstalk.blogspot.com/2009/02/trying-to-understand-israeli-election.html"}
  idi-38858: {description: "The motion of no confidence of 2001 and of 2014, in Hebrew", publisher: "Israel Democracy Institute", url: "https://www.idi.org.il/articles/38858"}
