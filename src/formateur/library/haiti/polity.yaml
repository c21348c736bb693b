format: 2
polity: haiti
name: Haiti
code: HTI
aliases: [Гаити, Гаїті, هايتي, هائیتی, האיטי, हैती, 海地, ハイチ, 아이티, Αϊτή, Хаити, เฮติ, ہیٹی, হাইতি, ሀይቲ]
system: transitional
as_of: 2026-11-13
leaders_only_until: 2021-07-19
chambers: {lower: Chambre des Députés, upper: Sénat}
term_years: 4
head_of_government: {title: Prime Minister}
head_of_state: {title: President}
note: Haiti has had no working parliament since January 2020 and no president since July 2021; the last election was in 2015 and 2016.
people:
  elie_lescot: {name: Élie Lescot}
  franck_lavaud: {name: Franck Lavaud}
  dumarsais_estime: {name: Dumarsais Estimé}
  paul_magloire: {name: Paul Magloire}
  joseph_nemours_pierre_louis: {name: Joseph Nemours Pierre-Louis, surname: Joseph Nemours Pierre-Louis}
  franck_sylvain: {name: Franck Sylvain}
  leon_cantave: {name: Léon Cantave}
  daniel_fignole: {name: Daniel Fignolé}
  antonio_kebreau: {name: Antonio Kébreau}
  francois_duvalier: {name: François Duvalier}
  jean_claude_duvalier: {name: Jean-Claude Duvalier}
  henri_namphy: {name: Henri Namphy}
  leslie_manigat: {name: Leslie Manigat}
  prosper_avril: {name: Prosper Avril}
  herard_abraham: {name: Hérard Abraham}
  ertha_pascal_trouillot: {name: Ertha Pascal-Trouillot, pronoun: she}
  jean_bertrand_aristide: {name: Jean-Bertrand Aristide}
  raoul_cedras: {name: Raoul Cédras}
  rene_preval: {name: René Préval}
  boniface_alexandre: {name: Boniface Alexandre}
  michel_martelly: {name: Michel Martelly}
  evans_paul: {name: Evans Paul}
  jocelerme_privert: {name: Jocelerme Privert}
  jovenel_moise: {name: Jovenel Moïse}
  claude_joseph: {name: Claude Joseph}
  henry: {name: Ariel Henry, pronoun: he}
  boisvert: {name: Michel Patrick Boisvert, pronoun: he}
  conille: {name: Garry Conille, pronoun: he}
  fils_aime: {name: Alix Didier Fils-Aimé, pronoun: he}
  rosny_smarth: {name: Rosny Smarth}
  jacques_edouard_alexis: {name: Jacques-Édouard Alexis}
  michele_pierre_louis: {name: Michèle Pierre-Louis}
  laurent_lamothe: {name: Laurent Lamothe}
  jack_guy_lafontant: {name: Jack Guy Lafontant}
  jean_henry_ceant: {name: Jean-Henry Céant}
