format: 2
polity: tonga
name: Tonga
code: TON
aliases: [Тонга, تونغا, تونگا, טונגה, 汤加, トンガ, 통가, Τόνγκα, ตองกา, ٹونگا, টোঙ্গা, ቶንጋ]
system: parliamentary
as_of: 2026-11-13
leaders_only_until: 2021-11-17
chambers: {lower: Legislative Assembly}
term_years: 4
head_of_government: {title: Prime Minister}
head_of_state: {title: King}
note: There are no firm parties; nobles elect nine of the 26 members.
parties:
  independents: {name: Members elected by the people, short: people's members, article: the, plural: true, aliases: [People]}
  nobles: {name: Members elected by the nobles, short: nobles, article: the, plural: true, independents: true}
people:
  fatafehi_tu_ipelehake: {name: Fatafehi Tuʻipelehake}
  baron_vaea: {name: Baron Vaea}
  ulukalala_lavaka_ata: {name: ʻUlukālala Lavaka Ata, surname: ʻUlukālala Lavaka Ata}
  feleti_sevele: {name: Feleti Sevele}
  siale_ataongo_tu_ivakano: {name: Sialeʻataongo Tuʻivakanō}
  akilisi_pohiva: {name: ʻAkilisi Pōhiva}
  semisi_sika: {name: Semisi Sika}
  pohiva_tu_i_onetoa: {name: Pōhiva Tuʻiʻonetoa}
  sovaleni: {name: Siaosi Sovaleni, pronoun: he}
  vaipulu: {name: Samiu Vaipulu, pronoun: he}
  eke: {name: Aisake Eke, pronoun: he}
  fakafanua: {name: Lord Fakafanua, pronoun: he}
  tupou_vi: {name: Tupou VI, surname: Tupou VI, pronoun: he}
