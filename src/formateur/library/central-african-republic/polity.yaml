format: 2
polity: central-african-republic
name: the Central African Republic
code: CAF
aliases: [République centrafricaine, República Centroafricana, Zentralafrikanische Republik, República Centro-Africana, Repubblica Centrafricana, Centraal-Afrikaanse Republiek, Centralafrikanska republiken, Den Centralafrikanske Republik, Den sentralafrikanske republikk, Keski-Afrikan tasavalta, Republika Środkowoafrykańska, Středoafrická republika, Центрально-Африканская Республика, Центральноафриканська Республіка, جمهورية أفريقيا الوسطى, جمهوری افریقای مرکزی, הרפובליקה המרכז-אפריקאית, Orta Afrika Cumhuriyeti, मध्य अफ़्रीकी गणराज्य, 中非共和国, 中央アフリカ共和国, 중앙 아프리카 공화국, Republik Afrika Tengah, Republica Centrafricană, Közép-afrikai Köztársaság, Κεντροαφρικανική Δημοκρατία, Централноафричка Република, Централноафриканска република, Jamhuri ya Afrika ya Kati, Cộng hòa Trung Phi, สาธารณรัฐแอฟริกากลาง, وسط افریقی جمہوریہ, মধ্য আফ্রিকান প্রজাতন্ত্র, ማዕከላዊ አፍሪካ ሪፑብሊክ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2022-02-06
chambers: {lower: National Assembly}
term_years: 7
head_of_government: {title: Prime Minister}
head_of_state: {title: President, leads: true}
note: The president decides who governs.
parties:
  independents: {name: Independents, short: independents, plural: true, independents: true}
  others: {name: Smaller parties, short: smaller parties, plural: true, aliases: [Others], independents: true}
  rdc: {name: Central African Democratic Rally, short: Democratic Rally, article: the, native: Rassemblement démocratique centrafricain, aliases: [RDC], ids: {wikidata: Q1582199}}
  mlpc: {name: Movement for the Liberation of the Central African People, short: MLPC, article: the, native: Mouvement pour la libération du peuple centrafricain, ids: {wikidata: Q3326601}}
  mouni: {name: National Movement of Independents, short: Movement of Independents, article: the, native: Mouvement national des indépendants, aliases: [MOUNI]}
  urca: {name: Union for Central African Renewal, short: URCA, article: the, native: Union pour le renouveau centrafricain, ids: {wikidata: Q23900268}}
  knk: {name: "National Convergence \"Kwa Na Kwa\"", short: Kwa Na Kwa, native: "Convergence nationale \"Kwa Na Kwa\"", aliases: [KNK], ids: {wikidata: Q1968085}}
  mcu: {name: United Hearts Movement, article: the, native: Mouvement Cœurs unis, aliases: [MCU], ids: {wikidata: Q104581386}}
people:
  david_dacko: {name: David Dacko}
  jean_bedel_bokassa: {name: Jean-Bédel Bokassa}
  andre_kolingba: {name: André Kolingba}
  ange_felix_patasse: {name: Ange-Félix Patassé}
  francois_bozize: {name: François Bozizé}
  michel_djotodia: {name: Michel Djotodia}
  alexandre_ferdinand_nguendet: {name: Alexandre-Ferdinand Nguendet}
  catherine_samba_panza: {name: Catherine Samba-Panza, pronoun: she}
  simplice_sarandji: {name: Simplice Sarandji}
  firmin_ngrebada: {name: Firmin Ngrébada}
  henri_marie_dondra: {name: Henri-Marie Dondra}
  moloua: {name: Félix Moloua, pronoun: he, party: mcu}
  touadera: {name: Faustin-Archange Touadéra, pronoun: he, party: mcu}
