format: 2
polity: sri-lanka
name: Sri Lanka
code: LKA
aliases: [Ceylon, Шри-Ланка, Шрі-Ланка, سريلانكا, سری‌لانکا, סרי לנקה, श्रीलंका, 斯里兰卡, スリランカ, 스리랑카, Σρι Λάνκα, ศรีลังกา, سری لنکا, শ্রীলঙ্কা, ሲሪላንካ]
system: semi-presidential
as_of: 2026-11-13
leaders_only_until: 2020-08-04
chambers: {lower: Parliament}
term_years: 5
head_of_government: {title: President}
electoral_system: {system: districts, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
parties:
  slpp: {name: Sri Lanka People's Freedom Alliance, short: People's Freedom Alliance, article: the, native: ශ්‍රී ලංකා නිදහස් පොදුජන සන්ධානය, aliases: [SLPFA]}
  sjb: {name: Samagi Jana Balawegaya, native: සමගි ජන බලවේගය, aliases: [SJB]}
  tna: {name: Tamil National Alliance, article: the, native: தமிழ்த் தேசியக் கூட்டமைப்பு, aliases: [TNA]}
  npp: {name: National People's Power, native: ජාතික ජන බලවේගය, aliases: [NPP]}
  others: {name: Other parties, short: smaller parties, plural: true, aliases: [Others], independents: true}
  independents: {name: Independent, short: an independent, aliases: [Independents], independents: true}
  unp: {name: UNP}
people:
  d_s_senanayake: {name: D. S. Senanayake, surname: D. S. Senanayake}
  dudley_senanayake: {name: Dudley Senanayake}
  john_kotelawala: {name: John Kotelawala}
  s_w_r_d_bandaranaike: {name: S.W.R.D. Bandaranaike}
  wijayananda_dahanayake: {name: Wijayananda Dahanayake}
  sirimavo_bandaranaike: {name: Sirimavo Bandaranaike, pronoun: she}
  j_r_jayewardene: {name: J. R. Jayewardene, surname: J. R. Jayewardene}
  ranasinghe_premadasa: {name: Ranasinghe Premadasa}
  d_b_wijetunge: {name: D. B. Wijetunge, surname: D. B. Wijetunge}
  chandrika_kumaratunga: {name: Chandrika Kumaratunga, pronoun: she}
  mahinda_rajapaksa: {name: Mahinda Rajapaksa}
  maithripala_sirisena: {name: Maithripala Sirisena}
  wickremesinghe: {name: Ranil Wickremesinghe, pronoun: he, party: unp}
  dissanayake: {name: Anura Kumara Dissanayake, pronoun: he, party: npp}
  rajapaksa: {name: Gotabaya Rajapaksa, pronoun: he, party: slpp}
