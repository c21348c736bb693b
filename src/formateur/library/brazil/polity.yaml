format: 2
polity: brazil
name: Brazil
code: BRA
aliases: [Brésil, Brasil, Brasilien, Brasile, Brazilië, Brasilia, Brazylia, Бразилия, Бразилія, البرازيل, برزیل, ברזיל, Brezilya, ब्राज़ील, 巴西, ブラジル, 브라질, Brazilia, Βραζιλία, Бразил, Brazili, บราซิล, برازیل, ব্রাজিল, ብራዚል]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2022-12-31
chambers: {lower: Câmara dos Deputados, upper: Senado Federal}
term_years: 4
head_of_government: {title: President}
electoral_system: {system: districts, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
parties:
  others: {name: Smaller parties and one senator without a party, short: others, plural: true, independents: true}
  pl: {name: Liberal Party, article: the, native: Partido Liberal, aliases: [PL], colour: "#1F5AA6", ids: {wikidata: Q2731720}}
  republicanos: {name: Republicans, article: the, plural: true, native: Republicanos, ids: {wikidata: Q926973}}
  pp: {name: Progressives, article: the, plural: true, native: Progressistas, aliases: [PP], ids: {wikidata: Q732852}}
  psb: {name: Brazilian Socialist Party, short: Socialist Party, article: the, native: Partido Socialista Brasileiro, aliases: [PSB], ids: {wikidata: Q2054789}}
  mdb: {name: Brazilian Democratic Movement, short: MDB, article: the, native: Movimento Democrático Brasileiro, ids: {wikidata: Q1322751}}
  psd: {name: Social Democratic Party, short: PSD, article: the, native: Partido Social Democrático, colour: "#F08A00", ids: {wikidata: Q2054750}}
  pt: {name: Brazil of Hope federation, short: Workers' Party federation, article: the, native: "Federação Brasil da Esperança (PT, PCdoB, PV)", aliases: [Workers' Party, PT federation, Brazil of Hope], colour: "#E20E28", ids: {wikidata: Q111659795}}
  missao: {name: Mission Party, article: the, native: Partido Missão, aliases: [Missão], colour: "#E8A900", ids: {wikidata: Q134984491}}
  dcr: {name: Christian Democracy, native: Democracia Cristã, aliases: [DC], ids: {wikidata: Q2653287}}
  cidadania: {name: Citizenship, short: Cidadania, native: Cidadania}
  prd: {name: Democratic Renewal Party, article: the, native: Partido Renovação Democrática, aliases: [PRD]}
  novo: {name: New Party, short: Novo, native: Partido Novo, colour: "#F3701B", ids: {wikidata: Q18552710}}
  psdb: {name: Brazilian Social Democracy Party, short: PSDB, article: the, native: Partido da Social Democracia Brasileira, ids: {wikidata: Q1322897}}
  podemos: {name: Podemos, native: Podemos, ids: {wikidata: Q3181274}}
  sd: {name: Solidarity, native: Solidariedade}
  avante: {name: Avante, native: Avante, colour: "#088F8F", ids: {wikidata: Q3366792}}
  rede: {name: Sustainability Network, short: Rede, native: Rede Sustentabilidade}
  psol: {name: Socialism and Liberty Party, short: PSOL, native: Partido Socialismo e Liberdade}
  uniao: {name: Brazil Union, short: União Brasil, native: União Brasil, aliases: [União], ids: {wikidata: Q108837483}}
  pdt: {name: Democratic Labour Party, article: the, native: Partido Democrático Trabalhista, aliases: [PDT], ids: {wikidata: Q1414708}}
people:
  getulio_vargas: {name: Getúlio Vargas}
  jose_linhares: {name: José Linhares}
  eurico_gaspar_dutra: {name: Eurico Gaspar Dutra, surname: Eurico Gaspar Dutra}
  joao_cafe_filho: {name: João Café Filho, surname: João Café Filho}
  carlos_luz: {name: Carlos Luz}
  nereu_ramos: {name: Nereu Ramos}
  juscelino_kubitschek: {name: Juscelino Kubitschek}
  janio_quadros: {name: Jânio Quadros}
  ranieri_mazzilli: {name: Ranieri Mazzilli}
  joao_goulart: {name: João Goulart}
  humberto_castelo_branco: {name: Humberto Castelo Branco, surname: Humberto Castelo Branco}
  artur_da_costa_e_silva: {name: Artur da Costa e Silva, surname: Artur da Costa e Silva}
  emilio_garrastazu_medici: {name: Emílio Garrastazu Médici, surname: Emílio Garrastazu Médici}
  ernesto_geisel: {name: Ernesto Geisel}
  joao_figueiredo: {name: João Figueiredo}
  jose_sarney: {name: José Sarney}
  fernando_collor_de_mello: {name: Fernando Collor de Mello, surname: Fernando Collor de Mello}
  itamar_franco: {name: Itamar Franco}
  fernando_henrique_cardoso: {name: Fernando Henrique Cardoso, surname: Fernando Henrique Cardoso}
  dilma_rousseff: {name: Dilma Rousseff, pronoun: she}
  michel_temer: {name: Michel Temer}
  jair_bolsonaro: {name: Jair Bolsonaro}
  da_silva: {name: Luiz Inácio Lula da Silva, surname: Lula, pronoun: he, party: pt}
