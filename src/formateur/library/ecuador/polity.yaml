format: 2
polity: ecuador
name: Ecuador
code: ECU
aliases: [Équateur, Equador, Ekwador, Ekvádor, Эквадор, Еквадор, الإكوادور, اکوادور, אקוודור, इक्वाडोर, 厄瓜多尔, エクアドル, 에콰도르, Ekuador, Ισημερινός, Ekwado, เอกวาดอร์, ایکواڈور, ইকুয়েডর, ኢኳዶር]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2021-02-06
chambers: {lower: Asamblea Nacional}
term_years: 4
head_of_government: {title: President}
parties:
  rc: {name: Citizen Revolution, native: Revolución Ciudadana, aliases: [RC], colour: "#00A3DA", ids: {wikidata: Q55407092}}
  construye: {name: Construye, native: Movimiento Construye}
  adn: {name: National Democratic Action, native: Acción Democrática Nacional, aliases: [ADN], colour: "#6C2C91", ids: {wikidata: Q120971997}}
  psc: {name: Social Christian Party, short: Social Christians, article: the, plural: true, native: Partido Social Cristiano, aliases: [PSC], colour: "#D2232A", ids: {wikidata: Q499377}}
  actuemos: {name: Actuemos, native: Actuemos}
  pk: {name: Pachakutik, native: Movimiento de Unidad Plurinacional Pachakutik, ids: {wikidata: Q1972741}}
  others: {name: Others, short: others, plural: true, independents: true}
  independents: {name: Independents, short: independents, plural: true, independents: true}
  prov: {name: Provincial movement, short: a provincial party, aliases: [Provincial], independents: true}
  reto: {name: RETO Movement, short: RETO, native: Movimiento RETO, ids: {wikidata: Q109313311}}
  indgov: {name: Independents on the government side, short: allied independents, plural: true, independents: true}
  provgov: {name: Provincial movements on the government side, short: provincial allies, plural: true, independents: true}
  psp: {name: Patriotic Society Party, short: Patriotic Society, native: Partido Sociedad Patriótica, aliases: [PSP], ids: {wikidata: Q570082}}
  creo: {name: CREO}
people:
  jose_maria_velasco_ibarra: {name: José María Velasco Ibarra, surname: José María Velasco Ibarra}
  carlos_mancheno: {name: Carlos Mancheno}
  mariano_suarez: {name: Mariano Suárez}
  carlos_arosemena_tola: {name: Carlos Arosemena Tola, surname: Carlos Arosemena Tola}
  galo_plaza: {name: Galo Plaza}
  camilo_ponce_enriquez: {name: Camilo Ponce Enríquez, surname: Camilo Ponce Enríquez}
  carlos_julio_arosemena_monroy: {name: Carlos Julio Arosemena Monroy, surname: Carlos Julio Arosemena Monroy}
  ramon_castro_jijon: {name: Ramón Castro Jijón, surname: Ramón Castro Jijón}
  clemente_yerovi: {name: Clemente Yerovi}
  otto_arosemena: {name: Otto Arosemena}
  guillermo_rodriguez_lara: {name: Guillermo Rodríguez Lara, surname: Guillermo Rodríguez Lara}
  alfredo_poveda: {name: Alfredo Poveda}
  jaime_roldos: {name: Jaime Roldós}
  osvaldo_hurtado: {name: Osvaldo Hurtado}
  leon_febres_cordero: {name: León Febres-Cordero}
  rodrigo_borja: {name: Rodrigo Borja}
  sixto_duran_ballen: {name: Sixto Durán Ballén, surname: Sixto Durán Ballén}
  abdala_bucaram: {name: Abdalá Bucaram}
  fabian_alarcon: {name: Fabián Alarcón}
  rosalia_arteaga: {name: Rosalía Arteaga, pronoun: she}
  jamil_mahuad: {name: Jamil Mahuad}
  gustavo_noboa: {name: Gustavo Noboa}
  lucio_gutierrez: {name: Lucio Gutiérrez}
  alfredo_palacio: {name: Alfredo Palacio}
  rafael_correa: {name: Rafael Correa}
  lasso: {name: Guillermo Lasso, pronoun: he, party: creo}
  noboa: {name: Daniel Noboa, pronoun: he, party: adn}
  moreno: {name: Lenín Moreno, pronoun: he}
