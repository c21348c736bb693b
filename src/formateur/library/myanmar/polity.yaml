format: 2
polity: myanmar
name: Myanmar
code: MMR
aliases: [Burma, Myanmar (Burma), Myanmar (Birmanie), Myanmar (Birmania), Mianmar (Birmânia), Myanmar (Birma), Mjanma (Birma), Myanmar (Barma), Мьянма (Бирма), Мʼянма (Бірма), ميانمار (بورما), میانمار (برمه), מיאנמר (בורמה), म्यांमार (बर्मा), 缅甸, ミャンマー (ビルマ), 미얀마, Mianmar, Μιανμάρ (Βιρμανία), Мијанмар (Бурма), Мианмар (Бирма), Myanmar (Miến Điện), เมียนมา (พม่า), میانمار (برما), মায়ানমার (বার্মা), ማይናማር(በርማ)]
system: presidential
as_of: 2026-11-23
leaders_only_until: 2020-11-07
chambers: {lower: Pyithu Hluttaw}
head_of_government: {title: President, former_titles: [{until: 2026-04-09, title: Leader of the junta}]}
parties:
  independents: {name: Independent, short: an independent, independents: true}
  others: {name: Eleven smaller parties, short: smaller parties, plural: true, aliases: [Others], independents: true}
  army: {name: Members named by the army, short: members named by the army, aliases: [Army], independents: true}
  usdp: {name: Union Solidarity and Development Party, short: USDP, article: the, native: ပြည်ထောင်စုကြံ့ခိုင်ရေးနှင့် ဖွံ့ဖြိုးရေးပါတီ}
people:
  maung_maung: {name: Maung Maung}
  u_nu: {name: U Nu, surname: U Nu}
  u_ba_swe: {name: U Ba Swe, surname: U Ba Swe}
  ne_win: {name: Ne Win, surname: Ne Win}
  sein_lwin: {name: Sein Lwin, surname: Sein Lwin}
  saw_maung: {name: Saw Maung, surname: Saw Maung}
  than_shwe: {name: Than Shwe, surname: Than Shwe}
  thein_sein: {name: Thein Sein, surname: Thein Sein}
  aung_san_suu_kyi: {name: Aung San Suu Kyi, pronoun: she, surname: Aung San Suu Kyi}
  hlaing: {name: Min Aung Hlaing, surname: Min Aung Hlaing, pronoun: he, party: usdp}
  khin_nyunt: {name: Khin Nyunt, surname: Khin Nyunt}
