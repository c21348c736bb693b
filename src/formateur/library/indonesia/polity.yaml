format: 2
polity: indonesia
name: Indonesia
code: IDN
aliases: [Indonésie, Indonesien, Indonezja, Индонезия, Індонезія, إندونيسيا, اندونزی, אינדונזיה, Endonezya, इंडोनेशिया, 印度尼西亚, インドネシア, 인도네시아, Indonezia, Ινδονησία, Индонезија, อินโดนีเซีย, انڈونیشیا, ইন্দোনেশিয়া, ኢንዶኔዢያ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2019-04-16
chambers: {lower: House of Representatives (DPR)}
term_years: 5
head_of_government: {title: President}
electoral_system: {system: districts, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
parties:
  demokrat: {name: Democratic Party, short: Democrats, article: the, plural: true, native: Partai Demokrat, aliases: [Demokrat], colour: "#2643A3"}
  pan: {name: National Mandate Party, article: the, native: Partai Amanat Nasional, aliases: [PAN], colour: "#0054A3"}
  pks: {name: Prosperous Justice Party, article: the, native: Partai Keadilan Sejahtera, aliases: [PKS], colour: "#FE5000"}
  pkb: {name: National Awakening Party, article: the, native: Partai Kebangkitan Bangsa, aliases: [PKB], colour: "#00764A"}
  nasdem: {name: NasDem Party, short: NasDem, native: Partai NasDem, colour: "#193282"}
  gerindra: {name: Great Indonesia Movement Party, short: Gerindra, native: Partai Gerakan Indonesia Raya, colour: "#990001"}
  golkar: {name: Golkar, native: Partai Golongan Karya, colour: "#E8C800"}
  pdip: {name: Indonesian Democratic Party of Struggle, short: PDI-P, article: the, native: Partai Demokrasi Indonesia Perjuangan, aliases: [PDI], colour: "#DB2016"}
  ppp: {name: PPP}
people:
  sukarno: {name: Sukarno}
  suharto: {name: Suharto}
  b_j_habibie: {name: B. J. Habibie, surname: B. J. Habibie}
  abdurrahman_wahid: {name: Abdurrahman Wahid}
  megawati_sukarnoputri: {name: Megawati Sukarnoputri, pronoun: she}
  susilo_bambang_yudhoyono: {name: Susilo Bambang Yudhoyono, surname: Susilo Bambang Yudhoyono}
  widodo: {name: Joko Widodo, pronoun: he, party: pdip}
  subianto: {name: Prabowo Subianto, surname: Prabowo, pronoun: he, party: gerindra}
