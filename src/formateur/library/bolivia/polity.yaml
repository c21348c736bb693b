format: 2
polity: bolivia
name: Bolivia
code: BOL
aliases: [Bolivie, Bolivien, Boliwia, Боливия, Болівія, بوليفيا, بولیوی, בוליביה, Bolivya, बोलीविया, 玻利维亚, ボリビア, 볼리비아, Βολιβία, Боливија, โบลิเวีย, بولیویا, বলিভিয়া, ቦሊቪያ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2020-10-17
chambers: {lower: Cámara de Diputados, upper: Cámara de Senadores}
term_years: 5
head_of_government: {title: President}
parties:
  libre: {name: Free Alliance, short: Libre, native: Alianza Libre, ids: {wikidata: Q134398739}}
  unidad: {name: Unity Bloc, short: Unity Alliance, article: the, native: Alianza Unidad, aliases: [Unidad], ids: {wikidata: Q134267313}}
  sumate: {name: Autonomy for Bolivia – Súmate, short: Súmate, native: Autonomía para Bolivia Súmate, aliases: [APB Súmate], ids: {wikidata: Q131629757}}
  pdc: {name: Christian Democratic Party, short: Christian Democrats, article: the, plural: true, native: Partido Demócrata Cristiano, aliases: [PDC], colour: "#00755E", ids: {wikidata: Q2605787}}
  yuqui: {name: Yuqui indigenous council, short: Yuqui council, article: the, native: Consejo Indígena Yuqui Bia Recuate, aliases: [Bia Yuqui]}
  mas: {name: Movement for Socialism, article: the, native: Movimiento al Socialismo, aliases: [MAS-IPSP, MAS, IPSP], colour: "#1F3A93", ids: {wikidata: Q1142239}}
  ap: {name: Popular Alliance, article: the, native: Alianza Popular, aliases: [AP], ids: {wikidata: Q135559560}}
  cc: {name: Civic Community}
  creemos: {name: Creemos}
people:
  gualberto_villarroel: {name: Gualberto Villarroel}
  nestor_guillen: {name: Néstor Guillén}
  tomas_monje: {name: Tomás Monje}
  enrique_hertzog: {name: Enrique Hertzog}
  mamerto_urriolagoitia: {name: Mamerto Urriolagoitia}
  hugo_ballivian: {name: Hugo Ballivián}
  hernan_siles_zuazo: {name: Hernán Siles Zuazo, surname: Hernán Siles Zuazo}
  victor_paz_estenssoro: {name: Víctor Paz Estenssoro, surname: Víctor Paz Estenssoro}
  rene_barrientos: {name: René Barrientos}
  alfredo_ovando_candia: {name: Alfredo Ovando Candía, surname: Alfredo Ovando Candía}
  luis_adolfo_siles_salinas: {name: Luis Adolfo Siles Salinas, surname: Luis Adolfo Siles Salinas}
  juan_jose_torres: {name: Juan José Torres, surname: Juan José Torres}
  hugo_banzer: {name: Hugo Banzer}
  juan_pereda: {name: Juan Pereda}
  david_padilla: {name: David Padilla}
  walter_guevara: {name: Wálter Guevara}
  alberto_natusch: {name: Alberto Natusch}
  lidia_gueiler: {name: Lidia Gueiler, pronoun: she}
  luis_garcia_meza: {name: Luis García Meza, surname: Luis García Meza}
  celso_torrelio: {name: Celso Torrelio}
  guido_vildoso: {name: Guido Vildoso}
  jaime_paz_zamora: {name: Jaime Paz Zamora, surname: Jaime Paz Zamora}
  gonzalo_sanchez_de_lozada: {name: Gonzalo Sánchez de Lozada, surname: Gonzalo Sánchez de Lozada}
  jorge_quiroga: {name: Jorge Quiroga}
  carlos_mesa: {name: Carlos Mesa}
  eduardo_rodriguez_veltze: {name: Eduardo Rodríguez Veltzé, surname: Eduardo Rodríguez Veltzé}
  evo_morales: {name: Evo Morales}
  arce: {name: Luis Arce, pronoun: he, party: mas}
  paz: {name: Rodrigo Paz, pronoun: he, party: pdc}
  anez: {name: Jeanine Áñez, pronoun: she}
