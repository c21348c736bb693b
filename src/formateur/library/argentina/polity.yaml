format: 2
polity: argentina
name: Argentina
code: ARG
aliases: [Argentine, Argentinien, Argentinië, Argentiina, Argentyna, Аргентина, الأرجنتين, آرژانتین, ארגנטינה, Arjantin, अर्जेंटीना, 阿根廷, アルゼンチン, 아르헨티나, Αργεντινή, Аржентина, Ajentina, อาร์เจนตินา, ارجنٹینا, আর্জেন্টিনা, አርጀንቲና]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2019-10-26
chambers: {lower: Cámara de Diputados, upper: Senado}
term_years: 4
head_of_government: {title: President}
electoral_system: {system: districts, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
note: Half of the Chamber and a third of the Senate are elected every two years.
parties:
  fp: {name: Homeland Force / Union for the Homeland, short: Peronists, article: the, plural: true, native: Unión por la Patria (Fuerza Patria), aliases: [UxP, Homeland Force], colour: "#36B3ED", ids: {wikidata: Q119499537}}
  psc: {name: For Santa Cruz, native: Por Santa Cruz, ids: {wikidata: Q110097833}}
  cf: {name: Federal Conviction, native: Convicción Federal}
  pu: {name: United Provinces, native: Provincias Unidas, ids: {wikidata: Q136756659}}
  if: {name: Federal Innovation, native: Innovación Federal, ids: {wikidata: Q5440334}}
  ucr: {name: Radical Civic Union, short: Radicals, article: the, plural: true, native: Unión Cívica Radical, aliases: [UCR], colour: "#E10019", ids: {wikidata: Q123585}}
  ind: {name: Independence, short: Independencia, native: Independencia, ids: {wikidata: Q124539631}}
  pro: {name: Republican Proposal, short: PRO, article: the, native: Propuesta Republicana, colour: "#E6B800", ids: {wikidata: Q1507720}}
  lla: {name: Freedom Advances, short: La Libertad Avanza, native: La Libertad Avanza, aliases: [LLA], colour: "#6C4C99", ids: {wikidata: Q108454548}}
  fit: {name: Workers' Left Front, short: Left Front, article: the, native: Frente de Izquierda y de Trabajadores – Unidad, aliases: [FIT-U, FIT], colour: "#C0392B", ids: {wikidata: Q598744}}
  sl: {name: San Luis First, short: Primero San Luis, native: Primero San Luis, ids: {wikidata: Q5668474}}
  nqn: {name: La Neuquinidad, native: La Neuquinidad}
  dc: {name: Let's Defend Córdoba, short: Defendamos Córdoba, native: Defendamos Córdoba}
  ef: {name: Federal Encounter, native: Encuentro Federal}
  cc: {name: Civic Coalition ARI, short: Civic Coalition, article: the, native: Coalición Cívica ARI, aliases: [CC-ARI, ARI], ids: {wikidata: Q1104292}}
  pf: {name: Federal Country, short: País Federal, native: País Federal}
  ec: {name: I Choose Catamarca, short: Elijo Catamarca, native: Elijo Catamarca}
  aba: {name: Forward Buenos Aires, native: Adelante Buenos Aires, aliases: [Adelante BA]}
  pyt: {name: Production and Labour, native: Producción y Trabajo, aliases: [PyT], ids: {wikidata: Q4732307}}
  mid: {name: Integration and Development Movement, short: MID, article: the, native: Movimiento de Integración y Desarrollo, ids: {wikidata: Q6043223}}
  af: {name: Federal Argentina, short: Argentina Federal, native: Argentina Federal}
  coherencia: {name: Coherence, short: Coherencia, native: Coherencia}
people:
  edelmiro_farrell: {name: Edelmiro Farrell}
  juan_peron: {name: Juan Perón}
  eduardo_lonardi: {name: Eduardo Lonardi}
  pedro_eugenio_aramburu: {name: Pedro Eugenio Aramburu, surname: Pedro Eugenio Aramburu}
  arturo_frondizi: {name: Arturo Frondizi}
  jose_maria_guido: {name: José María Guido, surname: José María Guido}
  arturo_illia: {name: Arturo Illia}
  juan_carlos_ongania: {name: Juan Carlos Onganía, surname: Juan Carlos Onganía}
  alejandro_agustin_lanusse: {name: Alejandro Agustín Lanusse, surname: Alejandro Agustín Lanusse}
  roberto_marcelo_levingston: {name: Roberto Marcelo Levingston, surname: Roberto Marcelo Levingston}
  hector_campora: {name: Héctor Cámpora}
  raul_lastiri: {name: Raúl Lastiri}
  isabel_peron: {name: Isabel Perón, pronoun: she}
  jorge_rafael_videla: {name: Jorge Rafael Videla, surname: Jorge Rafael Videla}
  roberto_eduardo_viola: {name: Roberto Eduardo Viola, surname: Roberto Eduardo Viola}
  horacio_liendo: {name: Horacio Liendo}
  leopoldo_galtieri: {name: Leopoldo Galtieri}
  alfredo_saint_jean: {name: Alfredo Saint-Jean}
  reynaldo_bignone: {name: Reynaldo Bignone}
  raul_alfonsin: {name: Raúl Alfonsín}
  carlos_menem: {name: Carlos Menem}
  fernando_de_la_rua: {name: Fernando de la Rúa, surname: Fernando de la Rúa}
  ramon_puerta: {name: Ramón Puerta}
  adolfo_rodriguez_saa: {name: Adolfo Rodríguez Saá, surname: Adolfo Rodríguez Saá}
  eduardo_duhalde: {name: Eduardo Duhalde}
  nestor_kirchner: {name: Néstor Kirchner}
  cristina_fernandez_de_kirchner: {name: Cristina Fernández de Kirchner, pronoun: she, surname: Cristina Fernández de Kirchner}
  fernandez: {name: Alberto Fernández, pronoun: he, party: fp}
  milei: {name: Javier Milei, pronoun: he, party: lla}
  macri: {name: Mauricio Macri, pronoun: he}
