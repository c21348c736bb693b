format: 2
polity: nicaragua
name: Nicaragua
code: NIC
aliases: [Nikaragua, Никарагуа, Нікарагуа, نيكاراغوا, نیکاراگوئه, ניקרגואה, निकारागुआ, 尼加拉瓜, ニカラグア, 니카라과, Νικαράγουα, Никарагва, Nikaragwa, นิการากัว, نکاراگووا, নিকারাগুয়া, ኒካራጓ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2007-01-09
chambers: {lower: Asamblea Nacional}
term_years: 6
head_of_government: {title: Co-President, former_titles: [{until: 2025-02-17, title: President}]}
parties:
  others: {name: Other parties, short: smaller parties, plural: true, aliases: [Others], independents: true}
  plc: {name: Constitutionalist Liberal Party, short: Liberals, article: the, plural: true, native: Partido Liberal Constitucionalista, aliases: [PLC], ids: {wikidata: Q1422066}}
  fsln: {name: Sandinista National Liberation Front, short: Sandinistas, article: the, native: Frente Sandinista de Liberación Nacional, aliases: [FSLN], colour: "#D2232A", ids: {wikidata: Q27389}}
people:
  anastasio_somoza_garcia: {name: Anastasio Somoza García, surname: Anastasio Somoza García}
  leonardo_arguello: {name: Leonardo Argüello}
  luis_somoza_debayle: {name: Luis Somoza Debayle, surname: Luis Somoza Debayle}
  rene_schick: {name: René Schick}
  lorenzo_guerrero: {name: Lorenzo Guerrero}
  anastasio_somoza_debayle: {name: Anastasio Somoza Debayle, surname: Anastasio Somoza Debayle}
  violeta_chamorro: {name: Violeta Chamorro, pronoun: she}
  arnoldo_aleman: {name: Arnoldo Alemán}
  enrique_bolanos: {name: Enrique Bolaños}
  ortega: {name: Daniel Ortega, pronoun: he, party: fsln}
