format: 2
polity: chile
name: Chile
code: CHL
aliases: [Chili, Cile, Чили, Чилі, تشيلي, شیلی, צ׳ילה, Şili, चिली, 智利, チリ, 칠레, Χιλή, Чиле, ชิลี, چلی, চিলি, ቺሊ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2021-11-20
chambers: {lower: Cámara de Diputadas y Diputados, upper: Senado}
term_years: 4
head_of_government: {title: President}
electoral_system: {system: districts, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
parties:
  independents: {name: Independents, short: independents, plural: true, independents: true}
  frvs: {name: Social Green Regionalist Federation, short: Green Regionalists, article: the, plural: true, native: Federación Regionalista Verde Social, aliases: [FRVS], ids: {wikidata: Q28868044}}
  pliberal: {name: Liberal Party, short: Liberals, article: the, plural: true, native: Partido Liberal, aliases: [PL]}
  fa: {name: Broad Front, article: the, native: Frente Amplio, aliases: [FA], ids: {wikidata: Q126899719}}
  pdc: {name: Christian Democratic Party, short: Christian Democrats, article: the, plural: true, native: Partido Demócrata Cristiano, aliases: [DC], ids: {wikidata: Q1395049}}
  pc: {name: Communist Party, short: Communists, article: the, plural: true, native: Partido Comunista, aliases: [PC], colour: "#D2232A"}
  ppd: {name: Party for Democracy, article: the, native: Partido por la Democracia, aliases: [PPD], ids: {wikidata: Q1759292}}
  ps: {name: Socialist Party, short: Socialists, article: the, plural: true, native: Partido Socialista, aliases: [PS], colour: "#E1251B", ids: {wikidata: Q823648}}
  psc: {name: Social Christian Party, short: Social Christians, article: the, plural: true, native: Partido Social Cristiano, aliases: [PSC]}
  pnl: {name: National Libertarian Party, short: National Libertarians, article: the, plural: true, native: Partido Nacional Libertario, aliases: [PNL], ids: {wikidata: Q126425000}}
  democratas: {name: Democrats, article: the, plural: true, native: Demócratas}
  evopoli: {name: Political Evolution, short: Evópoli, native: Evolución Política}
  udi: {name: Independent Democratic Union, article: the, native: Unión Demócrata Independiente, aliases: [UDI], colour: "#1F5AA6", ids: {wikidata: Q602131}}
  rn: {name: National Renewal, native: Renovación Nacional, aliases: [RN], colour: "#005BBB", ids: {wikidata: Q1422826}}
  rep: {name: Republican Party, short: Republicans, article: the, plural: true, native: Partido Republicano, aliases: [Republicanos], colour: "#1B2A6B", ids: {wikidata: Q64539214}}
  pr: {name: Radical Party, short: Radicals, article: the, plural: true, native: Partido Radical, aliases: [PR]}
  pdg: {name: Party of the People, article: the, native: Partido de la Gente, aliases: [PDG], ids: {wikidata: Q107012458}}
  indgov: {name: Independents on the government side, short: allied independents, plural: true, aliases: [Independents], independents: true}
people:
  juan_antonio_rios: {name: Juan Antonio Ríos, surname: Juan Antonio Ríos}
  alfredo_duhalde: {name: Alfredo Duhalde}
  vicente_merino_bielich: {name: Vicente Merino Bielich, surname: Vicente Merino Bielich}
  juan_antonio_iribarren: {name: Juan Antonio Iribarren, surname: Juan Antonio Iribarren}
  gabriel_gonzalez_videla: {name: Gabriel González Videla, surname: Gabriel González Videla}
  carlos_ibanez_del_campo: {name: Carlos Ibáñez del Campo, surname: Carlos Ibáñez del Campo}
  jorge_alessandri: {name: Jorge Alessandri}
  eduardo_frei_montalva: {name: Eduardo Frei Montalva, surname: Eduardo Frei Montalva}
  salvador_allende: {name: Salvador Allende}
  augusto_pinochet: {name: Augusto Pinochet}
  patricio_aylwin: {name: Patricio Aylwin}
  eduardo_frei_ruiz_tagle: {name: Eduardo Frei Ruiz-Tagle, surname: Eduardo Frei Ruiz-Tagle}
  ricardo_lagos: {name: Ricardo Lagos}
  michelle_bachelet: {name: Michelle Bachelet, pronoun: she}
  boric: {name: Gabriel Boric, pronoun: he, party: fa}
  kast: {name: José Antonio Kast, pronoun: he, party: rep}
  pinera: {name: Sebastián Piñera, pronoun: he}
