format: 2
polity: eswatini
name: Eswatini
code: SWZ
aliases: [Swaziland, Esuatini, Essuatíni, Эсватини, Есватіні, إسواتيني, اسواتینی, אסוואטיני, Esvatini, एस्वाटिनी, 斯威士兰, エスワティニ, 에스와티니, Szváziföld, Εσουατίνι, Свазиленд, Есватини, เอสวาตีนี, سواتنی, ইসওয়াতিনি, ኤስዋቲኒ]
system: monarchy
as_of: 2026-11-13
leaders_only_until: 2018-09-20
chambers: {lower: House of Assembly}
term_years: 5
head_of_government: {title: Prime Minister}
head_of_state: {title: King, leads: true}
note: The king chooses the prime minister; parties may not stand in elections.
parties:
  exofficio: {name: Speaker from outside the house, short: speaker, article: the, aliases: [Ex officio], independents: true}
  appointed: {name: Members named by the king, short: members named by the king, aliases: [Appointed], independents: true}
  women: {name: Women elected by the house for the regions, short: women elected for the regions, aliases: [Women], independents: true}
  independents: {name: Elected members, short: elected members, plural: true, aliases: [Independents], independents: true}
people:
  themba_masuku: {name: Themba Masuku}
  sobhuza_ii: {name: Sobhuza II, surname: Sobhuza II}
  dzeliwe_shongwe: {name: Dzeliwe Shongwe}
  ntfombi_tfwala: {name: Ntfombi Tfwala}
  barnabas_sibusiso_dlamini: {name: Barnabas Sibusiso Dlamini, surname: Barnabas Sibusiso Dlamini}
  ambrose_mandvulo_dlamini: {name: Ambrose Mandvulo Dlamini, surname: Ambrose Mandvulo Dlamini}
  dlamini: {name: Cleopas Dlamini, pronoun: he}
  russell_dlamini: {name: Russell Dlamini, pronoun: he}
  mswati_iii: {name: Mswati III, surname: Mswati III, pronoun: he}
