format: 2
polity: philippines
name: the Philippines
code: PHL
aliases: [Filipinas, Philippinen, Filippine, Filipijnen, Filippinerna, Filippinerne, Filippinene, Filippiinit, Filipiny, Филиппины, Філіппіни, الفلبين, فیلیپین, הפיליפינים, Filipinler, फ़िलिपींस, 菲律宾, フィリピン, 필리핀, Filipina, Filipine, Fülöp-szigetek, Φιλιππίνες, Филипини, Ufilipino, ฟิลิปปินส์, فلپائن, ফিলিপাইন, ፊሊፒንስ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2022-06-29
chambers: {lower: House of Representatives}
term_years: 3
head_of_government: {title: President}
parties:
  independents: {name: Independents, short: independents, plural: true, independents: true}
  others: {name: Other parties and party-list groups, short: others, plural: true, independents: true}
  liberal: {name: Liberal Party, short: Liberals, article: the, plural: true, native: Partido Liberal ng Pilipinas, aliases: [Liberal]}
  nacionalista: {name: Nacionalista Party, article: the, native: Partido Nacionalista, aliases: [Nacionalista]}
  npc: {name: Nationalist People's Coalition, article: the, native: Nationalist People's Coalition, aliases: [NPC]}
  pfp: {name: Federal Party of the Philippines, short: Federal Party, article: the, native: Partido Federal ng Pilipinas, aliases: [PFP]}
  nup: {name: National Unity Party, article: the, native: Partido ng Pambansang Pagkakaisa, aliases: [NUP]}
  lakas: {name: Lakas–CMD, short: Lakas, native: Lakas–CMD}
people:
  manuel_roxas: {name: Manuel Roxas}
  elpidio_quirino: {name: Elpidio Quirino}
  ramon_magsaysay: {name: Ramon Magsaysay}
  carlos_p_garcia: {name: Carlos P. Garcia, surname: Carlos P. Garcia}
  diosdado_macapagal: {name: Diosdado Macapagal}
  ferdinand_marcos: {name: Ferdinand Marcos}
  corazon_aquino: {name: Corazon Aquino, pronoun: she}
  fidel_ramos: {name: Fidel Ramos}
  joseph_estrada: {name: Joseph Estrada}
  gloria_macapagal_arroyo: {name: Gloria Macapagal-Arroyo, pronoun: she}
  benigno_aquino_iii: {name: Benigno Aquino III, surname: Benigno Aquino III}
  rodrigo_duterte: {name: Rodrigo Duterte}
  marcos: {name: Ferdinand Marcos Jr., surname: Marcos, pronoun: he, party: pfp}
