format: 2
polity: guyana
name: Guyana
code: GUY
aliases: [Guiana, Gujana, Гайана, Гаяна, غيانا, گویان, גיאנה, गुयाना, 圭亚那, ガイアナ, 가이아나, Γουιάνα, Гвајана, กายอานา, گیانا, গায়ানা, ጉያና]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2020-08-01
chambers: {lower: National Assembly}
term_years: 5
head_of_government: {title: President}
electoral_system: {system: levelled, method: hare, law: Representation of the People Act, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
parties:
  fgm: {name: Forward Guyana Movement, short: Forward Guyana, native: Forward Guyana Movement, aliases: [FGM]}
  apnu: {name: People's National Congress Reform – A Partnership for National Unity, short: Partnership for National Unity, article: the, native: A Partnership for National Unity, aliases: [APNU], colour: "#088A3C", ids: {wikidata: Q647210}}
  win: {name: We Invest in Nationhood, native: We Invest in Nationhood, aliases: [WIN], colour: "#1F5AA6", ids: {wikidata: Q136327194}}
  pppc: {name: People's Progressive Party/Civic, short: People's Progressive Party, article: the, native: People's Progressive Party/Civic, aliases: [PPP/C, PPP], colour: "#D2232A", ids: {wikidata: Q1972521}}
people:
  forbes_burnham: {name: Forbes Burnham}
  desmond_hoyte: {name: Desmond Hoyte}
  cheddi_jagan: {name: Cheddi Jagan}
  samuel_hinds: {name: Samuel Hinds}
  janet_jagan: {name: Janet Jagan, pronoun: she}
  bharrat_jagdeo: {name: Bharrat Jagdeo}
  donald_ramotar: {name: Donald Ramotar}
  david_granger: {name: David Granger}
  ali: {name: Irfaan Ali, pronoun: he, party: pppc}
