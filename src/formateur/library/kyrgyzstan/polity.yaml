format: 2
polity: kyrgyzstan
name: Kyrgyzstan
code: KGZ
aliases: [Kirghizstan, Kirguistán, Kirgisistan, Quirguistão, Kirghizistan, Kirgizië, Kirgizistan, Kirgisia, Kirgistan, Киргизия, Киргизстан, قيرغيزستان, قرقیزستان, קירגיזסטן, किर्गिज़स्तान, 吉尔吉斯斯坦, キルギス, 키르기스스탄, Kirgizstan, Kârgâzstan, Kirgizisztán, Κιργιστάν, Киргистан, Kirigizistani, คีร์กีซสถาน, کرغزستان, কিরগিজস্তান, ኪርጊስታን]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2021-10-11
chambers: {lower: Supreme Council (Jogorku Kenesh)}
head_of_government: {title: Chairman of the Cabinet of Ministers, former_titles: [{until: 2021-05-04, title: Prime Minister}]}
head_of_state: {title: President, leads: true}
note: The president decides who governs.
parties:
  atajurt: {name: Ata-Jurt, native: Ата-Журт, aliases: [Ata, Jurt]}
  ishenim: {name: Ishenim, native: Ишеним}
  yntymak: {name: Yntymak, native: Ынтымак}
  alliance: {name: Alliance, short: Alliance party, article: the, native: Альянс}
  butun: {name: Butun Kyrgyzstan, native: Бүтүн Кыргызстан, aliases: [BK]}
  yiman: {name: Yiman Nuru, native: Ыйман нуру}
  independents: {name: Deputies without a group, short: independents, plural: true, aliases: [Ungrouped], independents: true}
  adilet: {name: Adilet Kyrgyzstan, short: Adilet, native: Адилет Кыргызстан}
  alatoo: {name: Ala-Too, native: Ала-Тоо, aliases: [Ala, Too]}
  eldik: {name: Eldik, native: Элдик}
  mekenchil: {name: Mekenchil, native: Мекенчил}
  atajurt_2010: {name: Ata-Zhurt}   # kept apart from the list of 2021
  sdpk: {name: Social Democratic Party of Kyrgyzstan, short: Social Democrats, article: the, plural: true, aliases: [SDPK]}
  arnamys: {name: Ar-Namys}
  respublika: {name: Respublika}
  atameken: {name: Ata-Meken}
people:
  askar_akayev: {name: Askar Akayev}
  kurmanbek_bakiyev: {name: Kurmanbek Bakiyev}
  roza_otunbayeva: {name: Roza Otunbayeva, pronoun: she}
  almazbek_atambayev: {name: Almazbek Atambayev}
  sooronbay_jeenbekov: {name: Sooronbay Jeenbekov}
  talant_mamytov: {name: Talant Mamytov}
  ulukbek_maripov: {name: Ulukbek Maripov}
  japarov: {name: Akylbek Japarov, pronoun: he}
  kasymaliev: {name: Adylbek Kasymaliev, pronoun: he}
  sadyr_japarov: {name: Sadyr Japarov, pronoun: he, party: mekenchil}
  felix_kulov: {name: Felix Kulov}
  djoomart_otorbaev: {name: Djoomart Otorbaev}
  temir_sariyev: {name: Temir Sariyev}
  sapar_isakov: {name: Sapar Isakov}
  mukhammedkalyi_abylgaziev: {name: Mukhammedkalyi Abylgaziev}
  kubatbek_boronov: {name: Kubatbek Boronov}
