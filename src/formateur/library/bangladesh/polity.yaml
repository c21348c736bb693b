format: 2
polity: bangladesh
name: Bangladesh
code: BGD
aliases: [Bangladés, Bangladesch, Bangladesz, Бангладеш, بنغلاديش, بنگلادش, בנגלדש, बांग्लादेश, 孟加拉国, バングラデシュ, 방글라데시, Μπανγκλαντές, Bangladeshi, บังกลาเทศ, بنگلہ دیش, বাংলাদেশ, ባንግላዲሽ]
system: parliamentary
as_of: 2026-11-13
leaders_only_until: 2018-12-29
chambers: {lower: Jatiya Sangsad}
term_years: 5
head_of_government: {title: Prime Minister}
head_of_state: {title: President}
electoral_system: {system: single seats, confidence: low, source: "general knowledge, not checked"}
parties:
  al: {name: Bangladesh Awami League, short: Awami League, article: the, native: বাংলাদেশ আওয়ামী লীগ, aliases: [AL]}
  jp: {name: Jatiya Party, article: the, native: জাতীয় পার্টি, aliases: [JP]}
  independents: {name: Independents, short: independents, plural: true, independents: true}
  others: {name: Other parties, short: smaller parties, plural: true, aliases: [Others], independents: true}
  gop: {name: Gono Odhikar Parishad, native: গণঅধিকার পরিষদ, aliases: [GOP]}
  gsa: {name: Ganosanhati Andolan, native: গণসংহতি আন্দোলন, aliases: [GSA]}
  bjp: {name: Bangladesh Jatiya Party, article: the, native: বাংলাদেশ জাতীয় পার্টি, aliases: [BJP]}
  bkm: {name: Bangladesh Khelafat Majlis, short: Khelafat Majlis, native: বাংলাদেশ খেলাফত মজলিস, aliases: [BKM]}
  ncp: {name: National Citizen Party, article: the, native: জাতীয় নাগরিক পার্টি, aliases: [NCP]}
  jamaat: {name: Bangladesh Jamaat-e-Islami, short: Jamaat-e-Islami, native: বাংলাদেশ জামায়াতে ইসলামী, aliases: [Jamaat]}
  bnp: {name: Bangladesh Nationalist Party, short: BNP, article: the, native: বাংলাদেশ জাতীয়তাবাদী দল}
people:
  syed_nazrul_islam: {name: Syed Nazrul Islam, surname: Syed Nazrul Islam}
  sheikh_mujibur_rahman: {name: Sheikh Mujibur Rahman, surname: Sheikh Mujibur Rahman}
  khondaker_mostaq_ahmad: {name: Khondaker Mostaq Ahmad, surname: Khondaker Mostaq Ahmad}
  ziaur_rahman: {name: Ziaur Rahman}
  abdus_sattar: {name: Abdus Sattar}
  hussain_muhammad_ershad: {name: Hussain Muhammad Ershad, surname: Hussain Muhammad Ershad}
  shahabuddin_ahmed: {name: Shahabuddin Ahmed}
  khaleda_zia: {name: Khaleda Zia, pronoun: she}
  mohammad_habibur_rahman: {name: Mohammad Habibur Rahman, surname: Mohammad Habibur Rahman}
  latifur_rahman: {name: Latifur Rahman}
  iajuddin_ahmed: {name: Iajuddin Ahmed}
  fakhruddin_ahmed: {name: Fakhruddin Ahmed}
  hasina: {name: Sheikh Hasina, pronoun: she, party: al}
  yunus: {name: Muhammad Yunus, pronoun: he}
  rahman: {name: Tarique Rahman, pronoun: he, party: bnp}
  alamgir: {name: Mirza Fakhrul Islam Alamgir, pronoun: he, party: bnp}
