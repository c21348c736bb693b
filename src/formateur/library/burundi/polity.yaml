format: 2
polity: burundi
name: Burundi
code: BDI
aliases: [Бурунди, Бурунді, بوروندي, بوروندی, בורונדי, बुरुंडी, 布隆迪, ブルンジ, 부룬디, Μπουρούντι, บุรุนดี, برونڈی, বুরুন্ডি, ብሩንዲ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2020-05-19
chambers: {lower: National Assembly, upper: Senate}
term_years: 5
head_of_government: {title: Prime Minister}
head_of_state: {title: President, leads: true}
note: The president decides who governs.
parties:
  twa: {name: Members for the Twa community, short: Twa members, article: the, plural: true, aliases: [Twa]}
  cndd: {name: National Council for the Defense of Democracy – Forces for the Defense of Democracy, short: CNDD-FDD, article: the, aliases: [CNDD, FDD], colour: "#CC0001", ids: {wikidata: Q2271402}}
  cnl: {name: National Congress for Liberty, short: CNL, article: the}
  uprona: {name: UPRONA}
people:
  mwambutsa_iv: {name: Mwambutsa IV, surname: Mwambutsa IV}
  ntare_v: {name: Ntare V, surname: Ntare V}
  michel_micombero: {name: Michel Micombero}
  jean_baptiste_bagaza: {name: Jean-Baptiste Bagaza}
  pierre_buyoya: {name: Pierre Buyoya}
  melchior_ndadaye: {name: Melchior Ndadaye}
  francois_ngeze: {name: François Ngeze}
  sylvie_kinigi: {name: Sylvie Kinigi, pronoun: she}
  cyprien_ntaryamira: {name: Cyprien Ntaryamira}
  sylvestre_ntibantunganya: {name: Sylvestre Ntibantunganya}
  domitien_ndayizeye: {name: Domitien Ndayizeye}
  ndirakobuca: {name: Gervais Ndirakobuca, pronoun: he, party: cndd}
  ntahontuye: {name: Nestor Ntahontuye, pronoun: he, party: cndd}
  ndayishimiye: {name: Évariste Ndayishimiye, pronoun: he, party: cndd}
  nkurunziza: {name: Pierre Nkurunziza, pronoun: he}
  alain_guillaume_bunyoni: {name: Alain-Guillaume Bunyoni}
