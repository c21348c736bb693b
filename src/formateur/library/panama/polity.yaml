format: 2
polity: panama
name: Panama
code: PAN
aliases: [Панама, بنما, پاناما, פנמה, पनामा, 巴拿马, パナマ, 파나마, Παναμάς, ปานามา, پانامہ, পানামা, ፓናማ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2019-05-04
chambers: {lower: Asamblea Nacional}
term_years: 5
head_of_government: {title: President}
parties:
  independents: {name: Independents, short: independents, plural: true, independents: true}
  moca: {name: Another Way Movement, article: the, native: Movimiento Otro Camino, aliases: [MOCA], ids: {wikidata: Q112828175}}
  panamenista: {name: Panameñista Party, article: the, native: Partido Panameñista, aliases: [Panameñista], ids: {wikidata: Q628468}}
  vamos: {name: Vamos Coalition, short: Vamos, native: Coalición Vamos, ids: {wikidata: Q127386808}}
  indsup: {name: Independents who support the government, short: allied independents, plural: true, independents: true}
  pp: {name: People's Party, article: the, native: Partido Popular, aliases: [PP], ids: {wikidata: Q2732443}}
  molirena: {name: Nationalist Republican Liberal Movement, short: Molirena, native: Movimiento Liberal Republicano Nacionalista, ids: {wikidata: Q3326718}}
  cd: {name: Democratic Change, native: Cambio Democrático, aliases: [CD], ids: {wikidata: Q5255581}}
  prd: {name: Democratic Revolutionary Party, short: PRD, article: the, native: Partido Revolucionario Democrático, colour: "#D2232A", ids: {wikidata: Q1630365}}
  alianza: {name: Alliance Party, article: the, native: Partido Alianza, aliases: [Alianza], ids: {wikidata: Q50537343}}
  rm: {name: Realizing Goals, short: Realising Goals, native: Realizando Metas, aliases: [RM], colour: "#1F5AA6", ids: {wikidata: Q106319619}}
people:
  ricardo_adolfo_de_la_guardia: {name: Ricardo Adolfo de la Guardia, surname: Ricardo Adolfo de la Guardia}
  enrique_adolfo_jimenez: {name: Enrique Adolfo Jiménez, surname: Enrique Adolfo Jiménez}
  domingo_diaz_arosemena: {name: Domingo Díaz Arosemena, surname: Domingo Díaz Arosemena}
  daniel_chanis_pinzon: {name: Daniel Chanis Pinzón, surname: Daniel Chanis Pinzón}
  roberto_chiari: {name: Roberto Chiari}
  arnulfo_arias: {name: Arnulfo Arias}
  alcibiades_arosemena: {name: Alcibíades Arosemena}
  jose_antonio_remon_cantera: {name: José Antonio Remón Cantera, surname: José Antonio Remón Cantera}
  jose_ramon_guizado: {name: José Ramón Guizado, surname: José Ramón Guizado}
  ricardo_arias_espinosa: {name: Ricardo Arias Espinosa, surname: Ricardo Arias Espinosa}
  ernesto_de_la_guardia: {name: Ernesto de la Guardia, surname: Ernesto de la Guardia}
  marco_aurelio_robles: {name: Marco Aurelio Robles, surname: Marco Aurelio Robles}
  omar_torrijos: {name: Omar Torrijos}
  florencio_flores_aguilar: {name: Florencio Flores Aguilar, surname: Florencio Flores Aguilar}
  ruben_dario_paredes: {name: Rubén Darío Paredes, surname: Rubén Darío Paredes}
  manuel_noriega: {name: Manuel Noriega}
  guillermo_endara: {name: Guillermo Endara}
  ernesto_perez_balladares: {name: Ernesto Pérez Balladares, surname: Ernesto Pérez Balladares}
  mireya_moscoso: {name: Mireya Moscoso, pronoun: she}
  martin_torrijos: {name: Martín Torrijos}
  ricardo_martinelli: {name: Ricardo Martinelli}
  cortizo: {name: Laurentino Cortizo, pronoun: he, party: prd}
  mulino: {name: José Raúl Mulino, pronoun: he, party: rm}
  varela: {name: Juan Carlos Varela, pronoun: he}
