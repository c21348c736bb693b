format: 2
history: new-zealand
events:
  - date: 1940-04-01
    government: {head: fraser}
    sources: [archigos]
    unchecked: [date]
  - date: 1946-11-27
    election: {members: 80, seats: {lab: 42, nat: 38}}
    sources: [parlgov]
  - date: 1946-12-20
    government: {head: fraser, party: lab, cabinet: [lab], since: 1940-04-01, name: Frazer III, ids: {parlgov: 474}}
    sources: [parlgov, archigos]
  - date: 1949-11-30
    election: {members: 80, seats: {nat: 46, lab: 34}}
    sources: [parlgov]
  - date: 1949-12-13
    government: {head: holland, party: nat, cabinet: [nat], name: Holland I, ids: {parlgov: 717}}
    sources: [parlgov, wikipedia]
    read_in: {wikipedia: [date, head]}
  - date: 1951-09-01
    election: {members: 80, seats: {nat: 50, lab: 30}}
    sources: [parlgov]
  - date: 1951-09-01
    government: {head: holland, party: nat, cabinet: [nat], name: Holland II, ids: {parlgov: 66}}
    sources: [parlgov]
  - date: 1954-11-13
    election: {members: 80, seats: {nat: 45, lab: 35}}
    sources: [parlgov]
  - date: 1954-11-26
    government: {head: holland, party: nat, cabinet: [nat], name: Holland III, ids: {parlgov: 410}}
    sources: [parlgov]
  - date: 1957-09-20
    resigns: {who: holland}
    sources: [archigos]
    unchecked: true
  - date: 1957-09-20
    government: {head: holyoake, party: nat, cabinet: [nat], name: Holyoake I, ids: {parlgov: 629}}
    sources: [parlgov, wikidata-leaders]
    read_in: {parlgov: [head, party, cabinet, name, ids], wikidata-leaders: [date, head, party]}
  - date: 1957-11-30
    election: {members: 80, seats: {lab: 41, nat: 39}}
    sources: [parlgov]
  - date: 1957-12-11
    government: {head: nash, party: lab, cabinet: [lab], name: Nash, ids: {parlgov: 869}}
    sources: [parlgov]
  - date: 1960-11-26
    election: {members: 80, seats: {nat: 46, lab: 34}}
    sources: [parlgov]
  - date: 1960-12-12
    government: {head: holyoake, party: nat, cabinet: [nat], name: Holyoake II, ids: {parlgov: 701}}
    sources: [parlgov]
  - date: 1963-11-30
    election: {members: 80, seats: {nat: 45, lab: 35}}
    sources: [parlgov]
  - date: 1963-12-20
    government: {head: holyoake, party: nat, cabinet: [nat], name: Holyoake III, ids: {parlgov: 668}}
    sources: [parlgov]
  - date: 1966-11-26
    election: {members: 80, seats: {nat: 44, lab: 35, dp: 1}}
    sources: [parlgov]
  - date: 1966-11-26
    government: {head: holyoake, party: nat, cabinet: [nat], name: Holyoake IV, ids: {parlgov: 44}}
    sources: [parlgov]
  - date: 1969-11-29
    election: {members: 84, seats: {nat: 45, lab: 39}}
    sources: [parlgov]
  - date: 1969-12-22
    government: {head: holyoake, party: nat, cabinet: [nat], name: Holyoake V, ids: {parlgov: 344}}
    sources: [parlgov]
  - date: 1972-02-02
    notice: {who: holyoake, final: true}
    unchecked: true
  - date: 1972-02-07
    resigns: {who: holyoake}
    sources: [parlgov]
    unchecked: true
  - date: 1972-02-07
    government: {head: marshall, party: nat, cabinet: [nat], name: Marshall, ids: {parlgov: 569}}
    sources: [parlgov]
  - date: 1972-11-25
    election: {members: 87, seats: {lab: 55, nat: 32}}
    sources: [parlgov]
  - date: 1972-12-08
    government: {head: kirk, party: lab, cabinet: [lab], name: Kirk, ids: {parlgov: 97}}
    sources: [parlgov]
  - date: 1974-08-31
    tenure: {who: kirk, change: died}
    sources: [archigos, wikipedia-august-31]
  - date: 1974-09-06
    government: {head: rowling, party: lab, cabinet: [lab], name: Rowling, ids: {parlgov: 413}}
    sources: [parlgov]
  - date: 1975-11-29
    election: {members: 87, seats: {nat: 55, lab: 32}}
    sources: [parlgov]
  - date: 1975-12-12
    government: {head: muldoon, party: nat, cabinet: [nat], name: Muldoon I, ids: {parlgov: 285}}
    sources: [parlgov]
  - date: 1978-11-25
    election: {members: 92, seats: {nat: 51, lab: 40, dp: 1}}
    sources: [parlgov]
  - date: 1978-12-12
    government: {head: muldoon, party: nat, cabinet: [nat], name: Muldoon II, ids: {parlgov: 669}}
    sources: [parlgov]
  - date: 1981-11-28
    election: {members: 92, seats: {nat: 47, lab: 43, dp: 2}}
    sources: [parlgov]
  - date: 1981-12-11
    government: {head: muldoon, party: nat, cabinet: [nat], name: Muldoon III, ids: {parlgov: 259}}
    sources: [parlgov]
  - date: 1984-06-15
    dissolves: {election: 1984-07-14}
    unchecked: true
  - date: 1984-07-14
    election: {members: 95, seats: {lab: 56, nat: 37, dp: 2}}
    sources: [parlgov]
  - date: 1984-07-26
    government: {head: lange, party: lab, cabinet: [lab], name: Lange I, ids: {parlgov: 121}}
    sources: [parlgov]
  - date: 1987-08-15
    election: {members: 97, seats: {lab: 58, nat: 39}}
    sources: [parlgov]
  - date: 1987-08-19
    government: {head: lange, party: lab, cabinet: [lab], name: Lange II, ids: {parlgov: 611}}
    sources: [parlgov]
  - date: 1989-08-07
    notice: {who: lange, final: true}
    unchecked: true
  - date: 1989-08-08
    count: {members: 97, seats: {lab: 56, nat: 40, nlp: 1}}
    sources: [parlgov]
  - date: 1989-08-08
    resigns: {who: lange}
    unchecked: true
  - date: 1989-08-08
    government: {head: palmer, party: lab, cabinet: [lab], name: Palmer, ids: {parlgov: 307}}
    sources: [parlgov]
  - date: 1990-09-04
    resigns: {who: palmer}
    sources: [parlgov]
    unchecked: true
  - date: 1990-09-04
    government: {head: moore, party: lab, cabinet: [lab], name: Moore, ids: {parlgov: 571}}
    sources: [parlgov]
  - date: 1990-10-27
    election: {members: 97, seats: {nat: 67, lab: 29, nlp: 1}}
    sources: [parlgov]
  - date: 1990-11-02
    government: {head: bolger, party: nat, cabinet: [nat], name: Bolger I, ids: {parlgov: 473}}
    sources: [parlgov]
  - date: 1993-11-06
    election: {members: 99, seats: {nat: 50, lab: 45, nzf: 2, a: 2}}
    sources: [parlgov]
  - date: 1993-11-28
    government: {head: bolger, party: nat, cabinet: [nat], name: Bolger II, ids: {parlgov: 514}}
    sources: [parlgov]
  - date: 1996-03-01
    count: {members: 99, seats: {lab: 45, nat: 40, unz: 7, nzf: 2, independents: 2, a: 2, cd_fnz: 1}}
    sources: [parlgov]
  - date: 1996-03-01
    government: {head: bolger, party: nat, cabinet: [nat, unz], name: Bolger III, ids: {parlgov: 830}}
    sources: [parlgov]
  - date: 1996-10-12
    election: {members: 120, seats: {nat: 44, lab: 37, nzf: 17, a: 13, act: 8, unz: 1}}
    sources: [parlgov]
  - date: 1996-12-16
    government: {head: bolger, party: nat, cabinet: [nat, nzf], name: Bolger IV, ids: {parlgov: 620}}
    sources: [parlgov]
  - date: 1997-11-03
    notice: {who: bolger, final: true}
    unchecked: true
  - date: 1997-12-08
    resigns: {who: bolger}
    sources: [parlgov]
    unchecked: true
  - date: 1997-12-08
    government: {head: shipley, party: nat, cabinet: [nat, nzf], name: Shipley I, ids: {parlgov: 341}}
    sources: [parlgov]
  - date: 1998-08-14
    minister: {who: peters, title: deputy prime minister, dismissed: true}
    unchecked: true
  - date: 1998-08-18
    count: {members: 120, seats: {nat: 44, lab: 37, a: 13, nzf: 10, act: 8, independents: 7, unz: 1}}
    sources: [parlgov]
    unchecked: true
  - date: 1998-08-18
    cabinet: {parties: [nzf], do: leave}
    sources: [parlgov]
    unchecked: true
  - date: 1998-08-18
    government: {head: shipley, party: nat, cabinet: [nat], name: Shipley II, ids: {parlgov: 388}}
    sources: [parlgov]
    read_in: {parlgov: [head, party, cabinet, name, ids]}
    unchecked: [date]
  - date: 1998-09-08
    confidence_vote: {who: shipley, outcome: won, chamber: lower}
    unchecked: true
  - date: 1999-11-27
    election: {members: 120, seats: {lab: 49, nat: 39, a: 10, act: 9, grn: 7, nzf: 5, unz: 1}}
    sources: [parlgov]
  - date: 1999-12-09
    government: {head: clark, party: lab, cabinet: [lab, a], support: [grn], name: Clark I, ids: {parlgov: 212}}
    sources: [parlgov, wikipedia-fifth-labour]
    read_in: {parlgov: [date, head, party, cabinet, name, ids], wikipedia-fifth-labour: [cabinet, support]}
  - date: 2002-07-27
    election: {members: 120, seats: {lab: 52, nat: 27, nzf: 13, act: 9, grn: 9, ufnz: 8, pp: 2}}
    sources: [parlgov]
  - date: 2002-08-15
    government: {head: clark, party: lab, cabinet: [lab, pp], support: [ufnz], name: Clark II, ids: {parlgov: 845}}
    sources: [parlgov, nzherald-deal-2002]
    read_in: {parlgov: [date, head, party, cabinet, name, ids], nzherald-deal-2002: [cabinet, support]}
  - date: 2005-09-17
    election: {members: 121, seats: {lab: 50, nat: 48, nzf: 7, grn: 6, tpm: 4, ufnz: 3, act: 2, pp: 1}}
    sources: [parlgov]
  - date: 2005-10-17
    government: {head: clark, party: lab, cabinet: [lab, pp], support: [nzf, ufnz], name: Clark III, ids: {parlgov: 427}}
    sources: [parlgov, nzherald-deal-2005]
    read_in: {parlgov: [date, head, party, cabinet, name, ids], nzherald-deal-2005: [cabinet, support]}
  - date: 2008-11-08
    election: {members: 122, seats: {nat: 58, lab: 43, grn: 9, tpm: 5, act: 5, pp: 1, ufnz: 1}}
    sources: [parlgov]
  - date: 2008-11-19
    government: {head: key, party: nat, cabinet: [nat], support: [act, tpm, ufnz], name: Key I, ids: {parlgov: 251}}
    sources: [parlgov]
    read_in: {parlgov: [date, head, party, cabinet, name, ids]}
    unchecked: [support]
  - date: 2011-11-26
    election: {members: 121, seats: {nat: 59, lab: 34, grn: 14, nzf: 8, tpm: 3, act: 1, ufnz: 1, mana: 1}}
    sources: [parlgov]
  - date: 2011-12-14
    government: {head: key, party: nat, cabinet: [nat], support: [act, tpm, ufnz], name: Key II, ids: {parlgov: 986}}
    sources: [parlgov, wikidata-leaders]
    read_in: {wikidata-leaders: [head, party]}
    unchecked: [date, cabinet, support]
  - date: 2014-09-20
    election: {members: 121, seats: {nat: 60, lab: 32, grn: 14, nzf: 11, tpm: 2, act: 1, ufnz: 1}}
    sources: [parlgov]
  - date: 2014-10-08
    government: {head: key, party: nat, cabinet: [nat], support: [act, tpm, ufnz], name: Key III, ids: {parlgov: 1151}}
    sources: [parlgov, cia-world-factbook-2015-10-28, wikidata-leaders]
    read_in: {cia-world-factbook-2015-10-28: [head], wikidata-leaders: [head, party]}
    unchecked: [date, cabinet, support]
  - date: 2016-12-05
    notice: {who: key, final: true}
    sources: [parlgov, wikipedia-events-2016-12-05]
  - date: 2016-12-12
    resigns: {who: key}
    sources: [parlgov]
  - date: 2016-12-12
    government: {head: english, party: nat, cabinet: [nat], support: [act, tpm, ufnz], name: English, ids: {parlgov: 1499}}
    sources: [parlgov, cia-world-factbook-2017-03-29, wikidata-leaders]
    read_in: {cia-world-factbook-2017-03-29: [date, head], wikidata-leaders: [date, head, party]}
    unchecked: [cabinet, support]
  - date: 2017-09-23
    election: {members: 120, seats: {nat: 58, lab: 45, nzf: 9, grn: 7, act: 1}, provisional: true}
    sources: [nbr-2017-09, newsroom-2017-09-23]
  - date: 2017-09-23
    id: partners-2017
    dispute:
      between: [nat, lab]
      over: post
      about: who should lead the government
      says: National and Labour are both courting NZ First, which holds the balance of power and has not chosen between them
    sources: [newsroom-2017-09-23, nbr-2017-09]
  - date: 2017-09-24
    commits: {id: grn-never-with-nat-2017-09, by: [grn], never_with: [nat], basis: reported}
    note: James Shaw is reported to rule it out, though he would listen if Bill English called.
    confidence: medium
    sources: [tvnz-2017-09-24]
  - date: 2017-10-05
    incident: NZ First held preliminary talks with National and then with Labour, and put off negotiations until the final count
    news: true
    sources: [nbr-2017-10-05, tvnz-2017-10-05]
  - date: 2017-10-07
    count: {members: 120, seats: {nat: 56, lab: 46, nzf: 9, grn: 8, act: 1}, as_elected: true}
    note: The final count, with the special votes.
    sources: [parlgov, rnz-2017-10-07]
  - date: 2017-10-19
    settles: partners-2017
    sources: [rnz-2017-10-19]
  - date: 2017-10-19
    agreement: {parties: [lab, nzf], support: [grn], under: ardern}
    sources: [rnz-2017-10-19]
  - date: 2017-10-26
    government: {head: ardern, party: lab, cabinet: [lab, nzf], support: [grn], name: Ardern I, ids: {parlgov: 1518}}
    sources: [parlgov, cia-world-factbook-2020-11-27, wikidata-leaders]
    read_in: {cia-world-factbook-2020-11-27: [date, head], wikidata-leaders: [date, head, party]}
    unchecked: [cabinet, support]
  - date: 2020-10-17
    election: {members: 120, seats: {lab: 64, nat: 35, act: 10, grn: 10, tpm: 1}, provisional: true}
    note: The count of election night, without the special votes.
    sources: [rnz-2020-11-06]
    known_why: the count was public that night; the report read is later
  - date: 2020-11-06
    count: {members: 120, seats: {lab: 65, nat: 33, act: 10, grn: 10, tpm: 2}, as_elected: true}
    sources: [rnz-2020-11-06, parlgov]
  - date: 2020-11-06
    government: {head: ardern, party: lab, cabinet: [lab], name: Ardern II, ids: {parlgov: 1638}}
    sources: [stuff-2020-11-06, parlgov]
    read_in: {stuff-2020-11-06: [date, head], parlgov: [head, party, cabinet, name, ids]}
  - date: 2022-09-08
    head_of_state: charles_iii
    sources: [cia-world-factbook-2026]
  - date: 2023-01-19
    notice: {who: ardern, final: true}
    sources: [wikipedia-events-2023-01-19]
  - date: 2023-01-19
    scheduled: {what: election, due: 2023-10-14}
    sources: [smh-2023-01-19, newshub-2023-01-19]
  - date: 2023-01-25
    resigns: {who: ardern}
    unchecked: true
  - date: 2023-01-25
    government: {head: hipkins, party: lab, cabinet: [lab], name: Hipkins, ids: {parlgov: 1687}}
    sources: [parlgov]
  - date: 2023-10-14
    election: {members: 121, seats: {nat: 50, lab: 34, grn: 14, act: 11, nzf: 8, tpm: 4}, provisional: true}
    note: The count of election night, without the special votes.
    sources: [newshub-2023-11-03, ians-2023-11-03]
    known_why: the count was public that night; the reports read are later
  - date: 2023-11-03
    count: {members: 122, seats: {nat: 48, lab: 34, grn: 15, act: 11, nzf: 8, tpm: 6}, as_elected: true}
    note: The seat of Port Waikato was still to be filled at a by-election.
    sources: [newshub-2023-11-03, ians-2023-11-03, cia-world-factbook-2023-11-30]
  - date: 2023-11-03
    incident: the final count cost National and ACT their majority, so that they need NZ First
    news: true
    sources: [newshub-2023-11-03, ians-2023-11-03]
  - date: 2023-11-24
    agreement: {parties: [nat, act, nzf], under: luxon}
    unchecked: true
  - date: 2023-11-25
    count: {members: 123, seats: {nat: 49, lab: 34, grn: 15, act: 11, nzf: 8, tpm: 6}}
    note: National won the by-election in Port Waikato.
    unchecked: true
  - date: 2023-11-27
    government: {head: luxon, party: nat, cabinet: [nat, act, nzf], how: appointed}
    sources: [cia-world-factbook-2026, cia-world-factbook-2023-11-30, wikidata-leaders]
    read_in: {cia-world-factbook-2023-11-30: [date, head], wikidata-leaders: [date, head, party]}
    unchecked: [cabinet, how]
  - date: 2024-07-25
    leader: {party: nat, who: luxon}
    observed: true
    sources: [cia-world-factbook-2024-07-25, world-elections-2026-10-26]
  - date: 2024-07-25
    leader: {party: lab, who: hipkins}
    observed: true
    sources: [cia-world-factbook-2024-07-25, world-elections-2026-10-26]
  - date: 2024-07-25
    leader: {party: act, who: seymour}
    observed: true
    sources: [cia-world-factbook-2024-07-25, world-elections-2026-10-26]
  - date: 2024-07-25
    leader: {party: nzf, who: peters}
    observed: true
    sources: [cia-world-factbook-2024-07-25, world-elections-2026-10-26]
  - date: 2026-01-21
    scheduled: {what: election, due: 2026-11-07}
    sources: [devdiscourse-2026-01-21]
  - date: 2026-10-26
    leader: {party: grn, who: davidson, co_leaders: [swarbrick]}
    observed: true
    sources: [nzherald-green-leaders, world-elections-2026-10-26]
  - date: 2026-10-26
    leader: {party: opportunity, who: wong}
    observed: true
    sources: [democracy-project-2026-02-27, world-elections-2026-10-26]
  - date: 2026-11-07
    election: {seats: {nat: 42, lab: 36, grn: 16, act: 13, nzf: 12, opportunity: 7, tpm: 5}, provisional: true}
    sources: [results-preliminary-2026, npr-2026-11-08]
  - date: 2026-11-27
    count: {seats: {nat: 40, lab: 36, grn: 17, act: 13, nzf: 12, opportunity: 7, tpm: 5}, as_elected: true}
    note: "the official results: National 40, the Greens 17; the House has 130 members and not 131"
    sources: [results-2026, abc-2026-11-27]
    unchecked: true
sources:
  results-2026: {description: "2026 general election: official results", publisher: "Electoral Commission", date: 2026-11-27, via: unknown}
  abc-2026-11-27: {description: "New Zealand's government fails to secure a majority", publisher: "ABC News (Australia)", date: 2026-11-27, via: unknown}
  nzherald-green-leaders: {description: "The Greens' two leaders address their annual meeting", publisher: "NZ Herald", url: "https://www.nzherald.co.nz/nz/politics/greens-want-to-lead-government-chris-hipkins-not-interested-in-arguing-with-them/2IJ6HKQIVNFYNHUXDF46V6O4EE"}
  democracy-project-2026-02-27: {description: "Opportunity under Qiulae Wong", publisher: "The Democracy Project", date: 2026-02-27, url: "https://www.democracyproject.org.nz/p/democracy-briefing-a-circuit-breaker"}
  parlgov: {description: "Parliaments and governments database (ParlGov), development version", publisher: "Döring, Quaas, Hesse and Manow", url: "https://www.parlgov.org"}
  archigos: {description: "Archigos 4.1, a data set of political leaders", publisher: "Goemans, Gleditsch and Chiozza (2009)", url: "http://www.ksgleditsch.com/archigos.html"}
  cia-world-factbook-2026: {description: "New Zealand: Government", publisher: "CIA World Factbook", date: 2026-01-21, url: "https://github.com/factbook/factbook.json/blob/1d943e73e6/australia-oceania/nz.json"}
  cia-world-factbook-2023-11-30: {description: "New Zealand: Government", publisher: "CIA World Factbook", date: 2023-11-30, url: "https://github.com/factbook/factbook.json/blob/300bde2a34/australia-oceania/nz.json"}
  results-preliminary-2026: {description: "2026 general election: preliminary results", publisher: "Electoral Commission", url: "https://elections.nz/media-and-news/2026/2026-general-election-preliminary-results", via: unknown}
  npr-2026-11-08: {description: "No clear winner in New Zealand election, as leaders prepare for weeks of talks", publisher: "NPR in OPB", date: 2026-11-08, url: "https://www.opb.org/article/2026/11/08/no-clear-winner-in-new-zealand-election-as-leaders-prepare-for-weeks-of-talks/", via: {kind: cited, name: "Archivus", url: "https://github.com/3GO-47/archivus"}}
  wikipedia-august-31: {title: "August 31", publisher: "Wikipedia", url: "https://en.wikipedia.org/wiki/August_31"}
  wikipedia-events-2016-12-05: {description: "Current events, 5 December 2016", publisher: "Wikipedia", date: 2016-12-05, url: "https://en.wikipedia.org/wiki/Portal:Current_events/2016_December_5"}
  wikipedia-events-2023-01-19: {description: "Current events, 19 January 2023", publisher: "Wikipedia", date: 2023-01-19, url: "https://en.wikipedia.org/wiki/Portal:Current_events/2023_January_19"}
  smh-2023-01-19: {description: "Ardern will resign, and sets the election for 14 October", publisher: "The Sydney Morning Herald", date: 2023-01-19, url: "https://www.smh.com.au/world/oceania/jacinda-ardern-to-resign-20230119-p5cdtz.html"}
  newshub-2023-01-19: {title: "Prime Minister Jacinda Ardern resigning by February 7, announces election 2023 will be held on October 14", publisher: "Newshub", date: 2023-01-19, url: "https://www.newshub.co.nz/home/politics/2023/01/prime-minister-jacinda-ardern-announces-election-2023-will-be-held-on-october-14.html"}
  nbr-2017-09: {title: "Election 2017: English delivers for National — but not over the line yet", publisher: "National Business Review", url: "https://www.nbr.co.nz/election-2017"}
  newsroom-2017-09-23: {title: "Election Live: Winston in the Kingmaker position", publisher: "Newsroom", date: 2017-09-23, url: "https://www.newsroom.co.nz/2017/09/23/49642/election-live-winston-in-the-kingmaker-position"}
  tvnz-2017-09-24: {title: "'Why would I do that?' - Greens leader James Shaw uninterested in forming coalition with National", publisher: "1 News", date: 2017-09-24, url: "https://www.tvnz.co.nz/one-news/new-zealand/why-would-do-greens-leader-james-shaw-uninterested-in-forming-coalition-national"}
  nbr-2017-10-05: {title: "Winston Peters concludes first preliminary coalition talks with National and Labour", publisher: "National Business Review", date: 2017-10-05, url: "https://www.nbr.co.nz/winston-peters-concludes-first-preliminary-coalition-talks-with-national-and-labour/"}
  tvnz-2017-10-05: {title: "NZ First set for 'preliminary discussions' today with National and Labour about coalitions", publisher: "1 News", url: "https://www.tvnz.co.nz/one-news/new-zealand/nz-first-set-preliminary-discussions-today-national-and-labour-coalitions"}
  rnz-2017-10-07: {title: "National drops 2 seats, Greens/Labour pick up 2", publisher: "RNZ", date: 2017-10-07, url: "https://www.rnz.co.nz/news/political/341053/national-drops-2-seats-greens-labour-pick-up-2"}
  rnz-2017-10-19: {title: "Party leaders in the dark too on govt announcement", publisher: "RNZ", date: 2017-10-19, url: "https://www.rnz.co.nz/news/political/341970/party-leaders-in-the-dark-too-on-govt-announcement"}
  wikipedia: {title: "Sidney Holland", publisher: "Wikipedia", via: {kind: copy, name: "the-uncensored-wiki.com", url: "http://the-uncensored-wiki.com:20082/articles/s/i/d/Sidney_Holland_581f.html"}}
  wikidata-leaders: {description: "Heads of state and of government, with their terms and parties", publisher: "Wikidata", date: 2025-10-03, url: "https://www.wikidata.org", via: {kind: copy, name: "GitHub", url: "https://github.com/cfmessias/geografia/blob/2e1e3b9cf6/data/leaders_history.csv"}}
  cia-world-factbook-2015-10-28: {description: "New Zealand: Government", publisher: "CIA World Factbook", date: 2015-10-28, url: "https://github.com/factbook/factbook.json/blob/94e5e10a01/australia-oceania/nz.json"}
  cia-world-factbook-2017-03-29: {description: "New Zealand: Government", publisher: "CIA World Factbook", date: 2017-03-29, url: "https://github.com/factbook/factbook.json/blob/1c4de10e5c/australia-oceania/nz.json"}
  cia-world-factbook-2020-11-27: {description: "New Zealand: Government", publisher: "CIA World Factbook", date: 2020-11-27, url: "https://github.com/factbook/factbook.json/blob/24b4d8dbbd/australia-oceania/nz.json"}
  cia-world-factbook-2024-07-25: {description: "Political parties and leaders", publisher: "CIA World Factbook", date: 2024-07-25, url: "https://github.com/factbook/factbook.json/blob/0cb3145aa3/australia-oceania/nz.json"}
  world-elections-2026-10-26: {description: "The parties and their leaders, in a private election calendar", publisher: "World Elections", date: 2026-10-26, url: "https://github.com/magnusmangs/world-elections/blob/0205ae68c8/data/countries/NZL.json", unreliable: true}
  wikipedia-fifth-labour: {title: "Fifth Labour Government of New Zealand", publisher: "Wikipedia", via: {kind: copy, name: "WikiMili", url: "https://wikimili.com/en/Fifth_Labour_Government_of_New_Zealand"}}
  nzherald-deal-2002: {description: "Clark signs a coalition with the Progressives, and a deal on support with United Future", publisher: "NZ Herald", url: "https://nzherald.co.nz/nz/clark-gives-little-away-to-seal-deal/ZLK5E5DA2LXLSL2GAPVVR3DSYI"}
  nzherald-deal-2005: {title: "Clark cobbles together her third Government", publisher: "NZ Herald", url: "http://www.nzherald.co.nz/nz/news/article.cfm?c_id=1&objectid=10350712"}
  rnz-2020-11-06: {title: "Special votes: National loses two MPs, one each to Labour, Māori Party", publisher: "RNZ", date: 2020-11-06, url: "https://www.rnz.co.nz/news/political/430006/special-votes-national-loses-two-mps-one-each-to-labour-maori-party"}
  stuff-2020-11-06: {description: "The final count, hours after Ardern was sworn in", publisher: "Stuff", date: 2020-11-06, url: "https://www.stuff.co.nz/national/politics/123322030/election-2020-labour-and-mori-party-claim-seats-national-loses-two-mps-in-final-vote-tally"}
  newshub-2023-11-03: {description: "The official results, beside those of election night", publisher: "Newshub", date: 2023-11-03, url: "https://newshub.co.nz/home/politics/2023/11/election-2023-bombshell-final-election-results-cause-big-upset-for-national-act-and-force-major-change-to-parliament-numbers.html"}
  ians-2023-11-03: {description: "The official results, beside those of election night", publisher: "IANS", date: 2023-11-03, via: {kind: copy, name: "Daijiworld", url: "https://daijiworld.com/news/newsDisplay?newsID=1136436"}}
  devdiscourse-2026-01-21: {description: "Luxon sets the election for 7 November", publisher: "Devdiscourse", date: 2026-01-21, url: "https://www.devdiscourse.com/article/politics/3776969-new-zealands-election-day-announced-by-prime-minister-luxon"}
