format: 2
polity: finland
name: Finland
code: FIN
aliases: [Finlande, Finlandia, Finnland, Suomi, Finsko, Финляндия, Фінляндія, فنلندا, فنلاند, פינלנד, Finlandiya, फ़िनलैंड, 芬兰, フィンランド, 핀란드, Finlanda, Finnország, Φινλανδία, Финска, Финландия, Ufini, Phần Lan, ฟินแลนด์, فن لینڈ, ফিনল্যান্ড, ፊንላንድ]
system: parliamentary
as_of: 2026-11-15
leaders_only_until: 1945-03-17
chambers: {lower: Eduskunta}
term_years: 4
head_of_government: {title: Prime Minister}
head_of_state: {title: President}
electoral_system: {system: districts, method: dhondt, districts: [37, 23, 20, 18, 17, 16, 15, 15, 14, 10, 8, 6], regional: [rkp], outside: 1, note: "the Swedish People's Party gets seats in proportion to its votes, and the seat of Åland lies outside the poll", tested_on: 2023-04-02, seats_wrong: 3, law: "Election Act 714/1998, section 89", confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
poll_article: Opinion polling for the next Finnish parliamentary election
parties:
  aland: {name: For Åland, short: member for Åland, article: the, native: För Åland, aliases: [AS, Aland Coalition], colour: "#D7DB50", family: spec, ids: {parlgov: 66, partyfacts: 1062}}
  liik: {name: Movement Now, native: Liike Nyt, aliases: [LN, LIIK], colour: "#AE2375", family: lib, positions: {left_right: {value: 6.0, source: family}}, ids: {parlgov: 2801, partyfacts: 8639, wikidata: Q52157683}}
  kd: {name: Christian Democrats, article: the, plural: true, native: Kristillisdemokraatit, aliases: [SKL, KD, Finninsh Christian Democrats], colour: "#2B67C9", family: chr, positions: {left_right: {value: 7.19, source: surveys}}, ids: {parlgov: 1463, partyfacts: 703, wikidata: Q1138982, manifesto: 14520, ches: 1409}, former_names: [{until: 2001-05-31, name: Finnish Christian League, article: the, native: Suomen Kristillinen Liitto – Finlands Kristliga Förbund}]}
  rkp: {name: Swedish People's Party, article: the, native: Svenska folkpartiet i Finland, aliases: [RKP-SFP, RKP, Swedish People's Party of Finland, SFP], colour: "#E8C547", family: lib, positions: {left_right: {value: 6.39, source: surveys}}, ids: {parlgov: 585, partyfacts: 1229, wikidata: Q845537, manifesto: 14901, ches: 1406}}
  vas: {name: Left Alliance, article: the, native: Vasemmistoliitto, aliases: [SKP, SKDL, VAS, DL, Finish Peoples Democratic Union], colour: "#F00A64", family: com, positions: {left_right: {value: 2.18, source: surveys}}, ids: {parlgov: 1292, partyfacts: 1096, wikidata: Q585735, manifesto: 14221, ches: 1404}, former_names: [{until: 1990-04-28, name: Finnish People's Democratic League, article: the, native: Suomen Kansan Demokraattinen Liitto – Demokratiska Förbundet för Finlands Folk}]}
  vihr: {name: Green League, short: Greens, article: the, plural: true, native: Vihreä liitto, aliases: [VIHR], colour: "#006845", family: eco, positions: {left_right: {value: 3.65, source: surveys}}, ids: {parlgov: 1062, partyfacts: 479, wikidata: Q196695, manifesto: 14110, ches: 1408}, former_names: [{until: 1987-02-27, name: Greens, article: the, plural: true, native: Vihreät – Gröna}]}
  kesk: {name: Centre Party, article: the, native: Suomen Keskusta, aliases: [Maal, KESK, Finnish Centre], colour: "#3AAD2E", family: agr, positions: {left_right: {value: 5.8, source: surveys}}, ids: {parlgov: 94, partyfacts: 901, wikidata: Q506591, manifesto: 14810, ches: 1403}, former_names: [{until: 1965-06-30, name: Agrarian Union, article: the, native: Maalaisliitto – Agrarförbundet}, {until: 1988-06-30, name: Centre Party, article: the, native: Keskustapuolue – Centerpartiet}]}
  sdp: {name: Social Democratic Party, short: Social Democrats, article: the, plural: true, native: Suomen Sosialidemokraattinen Puolue, aliases: [SSDP, SDP, Social Democratic Party of Finland], colour: "#F54B4B", family: soc, positions: {left_right: {value: 3.56, source: surveys}}, ids: {parlgov: 395, partyfacts: 1303, wikidata: Q499029, manifesto: 14320, ches: 1401}}
  ps: {name: Finns Party, article: the, native: Perussuomalaiset, aliases: [SPP, SMP, Ps, SP, P], colour: "#FFDE55", family: agr, positions: {left_right: {value: 6.63, source: surveys}}, ids: {parlgov: 200, partyfacts: 1689, wikidata: Q634277, manifesto: 14820, ches: 1405}, former_names: [{until: 1966-06-30, name: Finnish Smallholder Party, article: the, native: Suomen Pientalonpoiken Puolue}, {until: 1995-10-12, name: Finnish Rural Party, article: the, native: Soumen Maaseudun Puolue}, {until: 2011-08-20, name: True Finns, article: the, plural: true, native: Perussuomalaiset – Sannfinländarna}]}
  kok: {name: National Coalition Party, short: National Coalition, article: the, native: Kansallinen Kokoomus, aliases: [KOK, Kokoomus], colour: "#006288", family: con, positions: {left_right: {value: 7.25, source: surveys}}, ids: {parlgov: 1118, partyfacts: 495, wikidata: Q304191, manifesto: 14620, ches: 1402}}
  sin: {name: Blue Reform, native: Sininen tulevaisuus – Blå framtid, aliases: [UV, SIN], family: right, positions: {left_right: {value: 8.8, source: family}}, ids: {parlgov: 2645, partyfacts: 5859, wikidata: Q30337076}, former_names: [{until: 2017-11-14, name: New Alternative, native: Uusi vaihtoehto – Nytt alternativ}]}
  single_seats: {name: parties with one seat, plural: true, independents: true, ids: {parlgov: 2413}}
  independents: {name: independents, plural: true, independents: true, ids: {parlgov: 1119}}
  rt: {name: Reform Group, article: the, native: Remonttiryhmä, aliases: [Rt], family: spec, positions: {left_right: {value: 6.6, source: family}}, ids: {parlgov: 638, partyfacts: 250, wikidata: Q15117358, ches: 1412}}
  eko: {name: Ecological Party, article: the, native: Ekologinen puolue – Ekologiska partiet, aliases: [Eko], family: eco, positions: {left_right: {value: 4.75, source: surveys}}, ids: {parlgov: 1105, ches: 1413}}
  nsp: {name: Young Finns, article: the, plural: true, native: Nuorsuomalaiset – Ungfinnarna, aliases: [NSP], family: lib, positions: {left_right: {value: 6.0, source: family}}, ids: {parlgov: 1009, partyfacts: 856, wikidata: Q8058120, manifesto: 14430}}
  deva: {name: Democratic Alternative, native: Demokraattinen Vaihtoehto – Demokratiskt Alternativs, aliases: [Deva], family: com, positions: {left_right: {value: 1.3, source: family}}, ids: {parlgov: 229, partyfacts: 166, wikidata: Q540982, manifesto: 14222}}
  pop: {name: Constitutional People's Party, article: the, native: Perustuslaillinen Oikeistopuolue – Konstitutionella högerpartiet, aliases: [POP], family: con, positions: {left_right: {value: 7.4, source: family}}, ids: {parlgov: 1389, partyfacts: 414, wikidata: Q5164311}}
  skyp: {name: Finnish People's Unity Party, article: the, native: Suomen kansan yhtenäisyyden puolueen – Finlands folks enhetsparti, aliases: [SKYP], family: con, positions: {left_right: {value: 7.4, source: family}}, ids: {parlgov: 139, partyfacts: 372, wikidata: Q5450807}}
  vl: {name: Liberal League, article: the, native: Vapaamielisten Liitto – De Frisinnades Förbund, aliases: [VL], family: lib, positions: {left_right: {value: 6.0, source: family}}, ids: {parlgov: 1109, partyfacts: 488, wikidata: Q914375}}
  tpsl: {name: Social Democratic League of Workers and Smallholders, article: the, native: Tyäväen ja Pienviljelijäin Sosialdemokraattinen Liitto – Arbetarnas och Småbrukarnas Socialdemokratiska Förbund, aliases: [SD-o, TPSL], family: soc, positions: {left_right: {value: 3.3, source: family}}, ids: {parlgov: 1108, partyfacts: 1164, wikidata: Q1813319, manifesto: 14310}, former_names: [{until: 1959-05-05, name: Social Democratic Opposition, native: Sosialidemokraattisen opposition}]}
  sv: {name: Swedish Left, article: the, native: Ruotsalainen vasemmisto – Svensk vänster, aliases: [SV], family: com, positions: {left_right: {value: 1.3, source: family}}, ids: {parlgov: 1565}}
  slk: {name: Liberal People's Party, article: the, native: Liberaalinen Kansanpuolue, aliases: [KE, SK, LKP, SLK], family: lib, positions: {left_right: {value: 5.72, source: surveys}}, ids: {parlgov: 1219, partyfacts: 249, wikidata: Q613849, manifesto: 14420}, former_names: [{until: 1951-06-30, name: National Progressive Party, article: the, native: Kansallinen Edistyspuolue}, {until: 1965-12-28, name: Finnish People's Party, article: the, native: Suomen Kansanpuolue}]}
  others: {name: others, plural: true, independents: true}
people:
  carl_gustaf_emil_mannerheim: {name: Carl Gustaf Emil Mannerheim, surname: Carl Gustaf Emil Mannerheim}
  paasikivi: {name: Juho Kusti Paasikivi, pronoun: he}
  pekkala: {name: Mauno Pekkala, pronoun: he, party: vas}
  fagerholm: {name: Karl-August Fagerholm, pronoun: he, party: sdp}
  kekkonen: {name: Urho Kekkonen, pronoun: he, party: kesk}
  tuomioja: {name: Sakari Tuomioja, pronoun: he, party: slk}
  torngren: {name: Ralf Törngren, pronoun: he, party: rkp}
  sukselainen: {name: V. J. Sukselainen, pronoun: he, party: kesk}
  von_fieandt: {name: Rainer von Fieandt, surname: von Fieandt, pronoun: he}
  kuuskoski: {name: Reino Kuuskoski, pronoun: he}
  miettunen: {name: Martti Miettunen, pronoun: he, party: kesk}
  karjalainen: {name: Ahti Karjalainen, pronoun: he, party: kesk}
  lehto: {name: Reino Ragnar Lehto, pronoun: he}
  virolainen: {name: Johannes Virolainen, pronoun: he, party: kesk}
  paasio: {name: Rafael Paasio, pronoun: he, party: sdp}
  koivisto: {name: Mauno Koivisto, pronoun: he, party: sdp}
  aura: {name: Teuvo Aura, pronoun: he}
  sorsa: {name: Kalevi Sorsa, pronoun: he, party: sdp}
  liinamaa: {name: Keijo Liinamaa, pronoun: he}
  holkeri: {name: Harri Holkeri, pronoun: he, party: sdp}
  aho: {name: Esko Aho, pronoun: he, party: kesk}
  lipponen: {name: Paavo Lipponen, pronoun: he, party: sdp}
  jaatteenmaki: {name: Anneli Jäätteenmäki, pronoun: she, party: kesk}
  vanhanen: {name: Matti Vanhanen, pronoun: he, party: kesk}
  kiviniemi: {name: Mari Kiviniemi, pronoun: she, party: kesk}
  katainen: {name: Jyrki Katainen, pronoun: he, party: kok}
  stubb: {name: Alexander Stubb, pronoun: he, party: kok}
  sipila: {name: Juha Sipilä, pronoun: he, party: kesk}
  rinne: {name: Antti Rinne, pronoun: he, party: sdp}
  marin: {name: Sanna Marin, pronoun: she, party: sdp}
  orpo: {name: Petteri Orpo, pronoun: he, party: kok}
  adlercreutz: {name: Anders Adlercreutz, party: rkp}
  koskela: {name: Minja Koskela, party: vas}
  virta: {name: Sofia Virta, party: vihr}
  kaikkonen: {name: Antti Kaikkonen, party: kesk}
  lindtman: {name: Antti Lindtman, party: sdp}
  purra: {name: Riikka Purra, party: ps}
