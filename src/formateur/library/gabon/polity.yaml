format: 2
polity: gabon
name: Gabon
code: GAB
aliases: [Gabun, Gabão, Габон, الغابون, گابن, גבון, गैबॉन, 加蓬, ガボン, 가봉, Γκαμπόν, Goboni, กาบอง, گیبون, গ্যাবন, ጋቦን]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2016-09-26
chambers: {lower: National Assembly}
term_years: 5
head_of_government: {title: President}
parties:
  independents: {name: Independents, short: independents, plural: true, independents: true}
  others: {name: Other parties, short: smaller parties, plural: true, aliases: [Others], independents: true}
  psd: {name: Social Democratic Party, short: Social Democrats, article: the, plural: true, native: Parti social-démocrate, aliases: [PSD], colour: "#BA1A2E", ids: {wikidata: Q3366711}}
  un: {name: National Union, article: the, native: Union nationale, aliases: [UN], ids: {wikidata: Q22080862}}
  pdg: {name: Gabonese Democratic Party, short: Democratic Party, article: the, native: Parti démocratique gabonais, aliases: [PDG], colour: "#008800", ids: {wikidata: Q1762536}}
  udb: {name: Democratic Union of Builders, article: the, native: Union démocratique des bâtisseurs, aliases: [UDB], ids: {wikidata: Q134311805}}
people:
  leon_m_ba: {name: Léon M'ba}
  jean_hilaire_aubame: {name: Jean-Hilaire Aubame}
  omar_bongo: {name: Omar Bongo}
  rose_francine_rogombe: {name: Rose Francine Rogombé, pronoun: she, surname: Rose Francine Rogombé}
  bongo: {name: Ali Bongo, pronoun: he, party: pdg}
  nguema: {name: Brice Clotaire Oligui Nguema, surname: Oligui Nguema, pronoun: he, party: udb}
