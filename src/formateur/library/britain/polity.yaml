format: 2
polity: britain
name: Britain
code: GBR
aliases: [United Kingdom, UK, Great Britain, England, Westminster, Royaume-Uni, Großbritannien, Reino Unido, Vereinigtes Königreich, Regno Unito, Verenigd Koninkrijk, Storbritannien, Storbritannia, Iso-Britannia, Wielka Brytania, Spojené království, Великобритания, Велика Британія, المملكة المتحدة, بریتانیا, בריטניה, Birleşik Krallık, यूनाइटेड किंगडम, 英国, イギリス, 영국, Inggris Raya, Regatul Unit, Egyesült Királyság, Ηνωμένο Βασίλειο, Уједињено Краљевство, Обединеното кралство, Ufalme wa Muungano, Vương quốc Anh, สหราชอาณาจักร, برطانیہ, যুক্তরাজ্য, ዩናይትድ ኪንግደም]
system: monarchy
as_of: 2026-11-13
leaders_only_until: 1945-07-04
chambers: {lower: House of Commons}
term_years: 5
head_of_government: {title: Prime Minister}
head_of_state: {title: King}
electoral_system: {system: single seats, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
poll_article: Opinion polling for the next United Kingdom general election
parties:
  lab: {name: Labour, native: Labour Party, aliases: [Lab], colour: "#E4003B", family: soc, positions: {left_right: {value: 4.36, source: surveys}}, ids: {parlgov: 1556, partyfacts: 1516, wikidata: Q9630, manifesto: 51320, ches: 1102}}
  con: {name: Conservatives, article: the, plural: true, native: Conservative and Unionist Party, aliases: [Con, Conservative Party, Tory, Tories], colour: "#0087DC", family: con, positions: {left_right: {value: 7.43, source: surveys}}, ids: {parlgov: 773, partyfacts: 1567, wikidata: Q9626, manifesto: 51620, ches: 1101}}
  ld: {name: Liberal Democrats, article: the, plural: true, native: Liberal Democrats, aliases: [Lib, LD], colour: "#FAA61A", family: lib, positions: {left_right: {value: 4.29, source: surveys}}, ids: {parlgov: 659, partyfacts: 540, wikidata: Q622441, manifesto: 51420, ches: 1104}, former_names: [{until: 1981-02-28, name: Liberals, article: the, plural: true}, {until: 1988-03-01, name: SDP-Liberal Alliance, article: the, native: SDP–Liberal Alliance}]}
  snp: {name: Scottish National Party, short: SNP, article: the, native: Scottish National Party, colour: "#FDF38E", family: soc, positions: {left_right: {value: 3.59, source: surveys}}, ids: {parlgov: 1284, partyfacts: 986, wikidata: Q10658, manifesto: 51902, ches: 1105}}
  sf: {name: Sinn Féin, native: Sinn Féin, aliases: [SF], non_voting: true, colour: "#326760", family: com, positions: {left_right: {value: 1.3, source: family}}, ids: {parlgov: 689, partyfacts: 963, wikidata: Q76382, manifesto: 51210, ches: 1150}}
  dup: {name: Democratic Unionist Party, short: DUP, article: the, native: Democratic Unionist Party, colour: "#D46A4C", family: con, positions: {left_right: {value: 7.4, source: family}}, ids: {parlgov: 319, partyfacts: 335, wikidata: Q215519, manifesto: 51903, ches: 1151}}
  reform: {name: Reform UK, native: Reform UK, aliases: [Reform, Ref], colour: "#12B6CF", positions: {left_right: {value: 9.24, source: Chapel Hill Expert Survey, year: 2024}}}
  green: {name: Greens, article: the, plural: true, native: Green Party of England and Wales, aliases: [EP, GP, GPEW, Green, Grn], colour: "#02A95B", family: eco, positions: {left_right: {value: 2.57, source: surveys}}, ids: {parlgov: 467, partyfacts: 1794, wikidata: Q9669, manifesto: 51110, ches: 1107}}
  plaid: {name: Plaid Cymru, native: Plaid Cymru, aliases: [Plaid, PC], colour: "#005B54", family: spec, positions: {left_right: {value: 3.12, source: surveys}}, ids: {parlgov: 311, partyfacts: 1002, wikidata: Q10691, manifesto: 51901, ches: 1106}}
  sdlp: {name: Social Democratic and Labour Party, short: SDLP, article: the, native: Social Democratic and Labour Party, colour: "#2AA82C", family: soc, positions: {left_right: {value: 3.3, source: family}}, ids: {parlgov: 1023, partyfacts: 762, wikidata: Q175443, manifesto: 51340}}
  alliance: {name: Alliance Party, article: the, native: Alliance Party of Northern Ireland, aliases: [APoNI, APNI], colour: "#F6CB2F", family: lib, positions: {left_right: {value: 6.0, source: family}}, ids: {parlgov: 2731}}
  tuv: {name: Traditional Unionist Voice, short: TUV, article: the, native: Traditional Unionist Voice, colour: "#0C3A6A"}
  uup: {name: Ulster Unionist Party, short: Ulster Unionists, article: the, plural: true, native: Ulster Unionist Party, aliases: [UUP], colour: "#48A5EE", family: con, positions: {left_right: {value: 8.3, source: family}}, ids: {parlgov: 1210, partyfacts: 1366, wikidata: Q841045, manifesto: 51621}}
  independents: {name: Independents, short: independents, plural: true, aliases: [Ind.], independents: true, ids: {parlgov: 1599}}
  speaker: {name: Speaker, short: speaker, article: the, non_voting: true}
  restore: {name: Restore Britain, native: Restore Britain, aliases: [RB]}
  yourparty: {name: Your Party, native: Your Party, aliases: [YP]}
  indalliance: {name: Independent Alliance, article: the, native: Independent Alliance, aliases: [IA]}
  alba: {name: Alba Party, short: Alba}
  ukip: {name: United Kingdom Independence Party, article: the, aliases: [UKIP], family: right, positions: {left_right: {value: 7.84, source: surveys}}, ids: {parlgov: 1272, partyfacts: 601, wikidata: Q10647, manifesto: 51951, ches: 1108}}
  r: {name: Respect, native: Respect – The Unity Coalition, aliases: [R], ids: {parlgov: 1057, partyfacts: 1082, wikidata: Q287031}}
  upup: {name: Ulster Popular Unionist Party, article: the, aliases: [UPUP], ids: {parlgov: 1566}}
  sdp: {name: Social Democratic Party, article: the, aliases: [SDP], family: soc, positions: {left_right: {value: 4.6, source: family}}, ids: {parlgov: 1547, partyfacts: 957, wikidata: Q40052, manifesto: 51330}}
  vupp: {name: Vanguard Unionist Progressive Party, article: the, aliases: [VUPP], family: right, positions: {left_right: {value: 8.8, source: family}}, ids: {parlgov: 646}}
  u: {name: Unity, aliases: [U], family: spec, ids: {parlgov: 349}}
  replp: {name: Republican Labour Party, article: the, aliases: [RepLP], ids: {parlgov: 1092}}
  single_seats: {name: parties with one seat, plural: true, independents: true, ids: {parlgov: 2296}}
  cpgb: {name: Communist Party of Great Britain, article: the, aliases: [CPGB], family: com, positions: {left_right: {value: 1.3, source: family}}, ids: {parlgov: 1276, partyfacts: 116, wikidata: Q592068}}
  p_n: {name: Nationalist Party, article: the, aliases: ["N"], family: soc, positions: {left_right: {value: 3.3, source: family}}, ids: {parlgov: 332, partyfacts: 1623, wikidata: Q6979788}}
  ilp: {name: Independent Labour Party, article: the, aliases: [ILP], family: com, positions: {left_right: {value: 1.3, source: family}}, ids: {parlgov: 1205, partyfacts: 234, wikidata: Q1507913}}
  nlp: {name: National Liberal Party, article: the, aliases: [NLP], family: lib, positions: {left_right: {value: 6.0, source: family}}, ids: {parlgov: 1017, partyfacts: 141, wikidata: Q1354368}}
  others: {name: others, plural: true, independents: true, ids: {parlgov: 453}}
people:
  attlee: {name: Clement Attlee, pronoun: he, party: lab}
  churchill: {name: Winston Churchill, pronoun: he, party: con}
  eden: {name: Anthony Eden, pronoun: he, party: con}
  macmillan: {name: Harold Macmillan, pronoun: he, party: con}
  douglas_home: {name: Alec Douglas-Home, pronoun: he, party: con}
  wilson: {name: Harold Wilson, pronoun: he, party: lab}
  heath: {name: Edward Heath, pronoun: he, party: con}
  callaghan: {name: James Callaghan, pronoun: he, party: lab}
  thatcher: {name: Margaret Thatcher, pronoun: she, party: con}
  major: {name: John Major, pronoun: he, party: con}
  blair: {name: Tony Blair, pronoun: he, party: lab}
  brown: {name: Gordon Brown, pronoun: he, party: lab}
  cameron: {name: David Cameron, pronoun: he, party: con}
  may: {name: Theresa May, pronoun: she, party: con}
  johnson: {name: Boris Johnson, pronoun: he, party: con}
  truss: {name: Liz Truss, pronoun: she, party: con}
  sunak: {name: Rishi Sunak, pronoun: he, party: con}
  starmer: {name: Keir Starmer, pronoun: he, party: lab}
  burnham: {name: Andy Burnham, pronoun: he, party: lab}
  charles_iii: {name: Charles III, surname: Charles III, pronoun: he}
  badenoch: {name: Kemi Badenoch, party: con}
  davey: {name: Ed Davey, party: ld}
