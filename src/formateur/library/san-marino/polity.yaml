format: 2
polity: san-marino
name: San Marino
code: SMR
aliases: [Saint-Marin, Сан-Марино, سان مارينو, سان‌مارینو, סן מרינו, सैन मेरीनो, 圣马力诺, サンマリノ, 산마리노, Άγιος Μαρίνος, ซานมาริโน, সান মারিনো, ሳን ማሪኖ]
system: parliamentary
as_of: 2026-11-13
leaders_only_until: 2020-01-07
chambers: {lower: Grand and General Council}
head_of_government: {title: Secretary of State for Foreign and Political Affairs}
head_of_state: {title: Captains Regent}
electoral_system: {system: nationwide, note: a run-off may give the winner a majority, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
note: The foreign minister leads the government; two captains regent, who change every six months, head the state.
parties:
  rete: {name: RETE Movement, short: Rete, native: Movimento RETE}
  ar: {name: Reformist Alliance, article: the, native: Alleanza Riformista, aliases: [AR]}
  dml: {name: Tomorrow - Free Movement, short: Motus Liberi, native: Domani - Motus Liberi, aliases: [D-ML]}
  psd: {name: Party of Socialists and Democrats, article: the, native: Partito dei Socialisti e dei Democratici, aliases: [PSD]}
  rf: {name: Future Republic, native: Repubblica Futura, aliases: [RF]}
  libera: {name: Libera and Socialist Party, short: Libera, native: Libera - Partito Socialista, aliases: [Libera-PS]}
  pdcs: {name: Christian Democratic Party, short: Christian Democrats, article: the, plural: true, native: Partito Democratico Cristiano Sammarinese, aliases: [PDCS]}
people:
  vincenzo_pedini: {name: Vincenzo Pedini}
  giuseppe_forcellini: {name: Giuseppe Forcellini}
  marino_della_balda: {name: Marino Della Balda, surname: Marino Della Balda}
  alvaro_casali: {name: Alvaro Casali}
  domenico_forcellini: {name: Domenico Forcellini}
  domenico_morganti: {name: Domenico Morganti}
  arnaldo_para: {name: Arnaldo Para}
  giordano_giacomini: {name: Giordano Giacomini}
  agostino_giacomini: {name: Agostino Giacomini}
  primo_bugli: {name: Primo Bugli}
  mario_nanni: {name: Mario Nanni}
  mariano_ceccoli: {name: Mariano Ceccoli}
  marino_valdes_franciosi: {name: Marino Valdes Franciosi, surname: Marino Valdes Franciosi}
  zaccaria_giovanni_savoretti: {name: Zaccaria Giovanni Savoretti, surname: Zaccaria Giovanni Savoretti}
  marino_benedetto_belluzzi: {name: Marino Benedetto Belluzzi, surname: Marino Benedetto Belluzzi}
  eugenio_reffi: {name: Eugenio Reffi}
  federico_micheloni: {name: Federico Micheloni}
  giovanni_vito_marcucci: {name: Giovanni Vito Marcucci, surname: Giovanni Vito Marcucci}
  antonio_maria_morganti: {name: Antonio Maria Morganti, surname: Antonio Maria Morganti}
  leonida_suzzi_valli: {name: Leonida Suzzi Valli, surname: Leonida Suzzi Valli}
  giovan_luigi_franciosi: {name: Giovan Luigi Franciosi, surname: Giovan Luigi Franciosi}
  giuseppe_micheloni: {name: Giuseppe Micheloni}
  ferruccio_piva: {name: Ferruccio Piva}
  francesco_valli: {name: Francesco Valli}
  vittorio_rossini: {name: Vittorio Rossini}
  pietro_giancecchi: {name: Pietro Giancecchi}
  simone_rossini: {name: Simone Rossini}
  luigi_lonfernini: {name: Luigi Lonfernini}
  federico_carattoni: {name: Federico Carattoni}
  rosolino_martelli: {name: Rosolino Martelli}
  francesco_maria_francini: {name: Francesco Maria Francini, surname: Francesco Maria Francini}
  antonio_lazzaro_volpinari: {name: Antonio Lazzaro Volpinari, surname: Antonio Lazzaro Volpinari}
  alberto_cecchetti: {name: Alberto Cecchetti}
  clelio_galassi: {name: Clelio Galassi}
  alberto_lonfernini: {name: Alberto Lonfernini}
  giordano_bruno_reffi: {name: Giordano Bruno Reffi, surname: Giordano Bruno Reffi}
  ermenegildo_gasperoni: {name: Ermenegildo Gasperoni}
  marino_bollini: {name: Marino Bollini}
  giuseppe_amici: {name: Giuseppe Amici}
  pietro_chiaruzzi: {name: Pietro Chiaruzzi}
  giancarlo_berardi: {name: Giancarlo Berardi}
  gastone_pasolini: {name: Gastone Pasolini}
  mario_rossi: {name: Mario Rossi}
  giuseppe_maiani: {name: Giuseppe Maiani}
  libero_barulli: {name: Libero Barulli}
  adriano_reffi: {name: Adriano Reffi}
  renzo_renzi: {name: Renzo Renzi}
  gloriana_ranocchini: {name: Gloriana Ranocchini}
  enzo_colombini: {name: Enzo Colombini}
  pier_paolo_gasperoni: {name: Pier Paolo Gasperoni, surname: Pier Paolo Gasperoni}
  marino_venturini: {name: Marino Venturini}
  giuseppe_arzilli: {name: Giuseppe Arzilli}
  rossano_zafferani: {name: Rossano Zafferani}
  umberto_barulli: {name: Umberto Barulli}
  luciano_cardelli: {name: Luciano Cardelli}
  mauro_fiorini: {name: Mauro Fiorini}
  adolmiro_bartolini: {name: Adolmiro Bartolini}
  cesare_antonio_gasperoni: {name: Cesare Antonio Gasperoni, surname: Cesare Antonio Gasperoni}
  domenico_bernardini: {name: Domenico Bernardini}
  edda_ceccoli: {name: Edda Ceccoli}
  germano_de_biagi: {name: Germano De Biagi, surname: Germano De Biagi}
  patrizia_busignani: {name: Patrizia Busignani}
  paride_andreoli: {name: Paride Andreoli}
  antonello_bacciocchi: {name: Antonello Bacciocchi}
  maria_domenica_michelotti: {name: Maria Domenica Michelotti, surname: Maria Domenica Michelotti}
  pier_marino_menicucci: {name: Pier Marino Menicucci, surname: Pier Marino Menicucci}
  paolo_bollini: {name: Paolo Bollini}
  fausta_simona_morganti: {name: Fausta Simona Morganti, surname: Fausta Simona Morganti}
  gian_franco_terenzi: {name: Gian Franco Terenzi, surname: Gian Franco Terenzi}
  alessandro_mancini: {name: Alessandro Mancini}
  rosa_zafferani: {name: Rosa Zafferani}
  massimo_cenci: {name: Massimo Cenci}
  francesco_mussoni: {name: Francesco Mussoni}
  marco_conti: {name: Marco Conti}
  giovanni_francesco_ugolini: {name: Giovanni Francesco Ugolini, surname: Giovanni Francesco Ugolini}
  maria_luisa_berti: {name: Maria Luisa Berti, surname: Maria Luisa Berti}
  gabriele_gatti: {name: Gabriele Gatti}
  maurizio_rattini: {name: Maurizio Rattini}
  teodoro_lonfernini: {name: Teodoro Lonfernini}
  antonella_mularoni: {name: Antonella Mularoni}
  anna_maria_muccioli: {name: Anna Maria Muccioli, surname: Anna Maria Muccioli}
  valeria_ciavatta: {name: Valeria Ciavatta}
  andrea_belluzzi: {name: Andrea Belluzzi}
  lorella_stefanelli: {name: Lorella Stefanelli}
  gian_nicola_berti: {name: Gian Nicola Berti, surname: Gian Nicola Berti}
  marino_riccardi: {name: Marino Riccardi}
  mimma_zavoli: {name: Mimma Zavoli}
  matteo_fiorini: {name: Matteo Fiorini}
  stefano_palmieri: {name: Stefano Palmieri}
  nicola_selva: {name: Nicola Selva}
  luca_boschi: {name: Luca Boschi}
  beccari: {name: Luca Beccari, pronoun: he, party: pdcs}
  captains_regent: {name: Gerardo Giovagnoli and William Casali, surname: the captains regent}
  romeo_morri: {name: Romeo Morri}
  gian_luigi_berti: {name: Gian Luigi Berti, surname: Gian Luigi Berti}
  renzo_ghiotti: {name: Renzo Ghiotti}
  pier_natalino_mularoni: {name: Pier Natalino Mularoni, surname: Pier Natalino Mularoni}
  luigi_mazza: {name: Luigi Mazza}
  pietro_berti: {name: Pietro Berti}
  giuseppe_maria_morganti: {name: Giuseppe Maria Morganti, surname: Giuseppe Maria Morganti}
  giovanni_lonfernini: {name: Giovanni Lonfernini}
  claudio_muccioli: {name: Claudio Muccioli}
  antonio_carattoni: {name: Antonio Carattoni}
  mirko_tomassoni: {name: Mirko Tomassoni, aliases: [Mirco Tomassoni]}
  ernesto_benedettini: {name: Ernesto Benedettini}
