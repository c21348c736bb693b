format: 2
polity: south-korea
name: South Korea
code: KOR
aliases: [Korea, Republic of Korea, Corée du Sud, Corea del Sur, Südkorea, Coreia do Sul, Corea del Sud, Zuid-Korea, Sydkorea, Sør-Korea, Etelä-Korea, Korea Południowa, Jižní Korea, Республика Корея, Південна Корея, كوريا الجنوبية, کرهٔ جنوبی, קוריאה הדרומית, Güney Kore, दक्षिण कोरिया, 韩国, 韓国, 대한민국, Korea Selatan, Coreea de Sud, Dél-Korea, Νότια Κορέα, Јужна Кореја, Южна Корея, Korea Kusini, Hàn Quốc, เกาหลีใต้, جنوبی کوریا, দক্ষিণ কোরিয়া, ደቡብ ኮሪያ]
system: presidential
as_of: 2026-11-15
leaders_only_until: 2020-04-14
chambers: {lower: National Assembly}
term_years: 4
head_of_government: {title: President}
electoral_system: {system: mixed, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
parties:
  newfuture: {name: New Future Party, article: the, native: 새로운미래, aliases: [New Future], colour: "#45BABD"}
  reform: {name: Reform Party, article: the, native: 개혁신당, aliases: [Reform], colour: "#EA5504"}
  progressive: {name: Progressive Party, article: the, native: 진보당, aliases: [Progressive], colour: "#D6001C"}
  others: {name: Smaller partners elected with the Democratic Party, short: small allied parties, plural: true, aliases: [Alliance partners], colour: "#8C9DD6", independents: true}
  rkp: {name: Rebuilding Korea Party, article: the, native: 조국혁신당, aliases: [RKP], colour: "#2773BA"}
  ppp: {name: People Power Party, article: the, native: 국민의힘, aliases: [PPP], colour: "#E61E2B"}
  dp: {name: Democratic Party, article: the, native: 더불어민주당, aliases: [DP], colour: "#152484"}
  justice: {name: Justice Party, article: the}
  independents: {name: Independents, short: independents, plural: true, independents: true}
people:
  syngman_rhee: {name: Syngman Rhee, surname: Syngman Rhee}
  heo_jeong: {name: Heo Jeong, surname: Heo Jeong}
  chang_myon: {name: Chang Myon, surname: Chang Myon}
  chang_do_yong: {name: Chang Do-yong, surname: Chang Do-yong}
  park_chung_hee: {name: Park Chung-hee, surname: Park Chung-hee}
  choi_kyu_hah: {name: Choi Kyu-hah, surname: Choi Kyu-hah}
  park_choong_hoon: {name: Park Choong-hoon, surname: Park Choong-hoon}
  chun_doo_hwan: {name: Chun Doo-hwan, surname: Chun Doo-hwan}
  roh_tae_woo: {name: Roh Tae-woo, surname: Roh Tae-woo}
  kim_young_sam: {name: Kim Young-sam, surname: Kim Young-sam}
  kim_dae_jung: {name: Kim Dae-jung, surname: Kim Dae-jung}
  roh_moo_hyun: {name: Roh Moo-hyun, surname: Roh Moo-hyun}
  lee_myung_bak: {name: Lee Myung-bak, surname: Lee Myung-bak}
  park_geun_hye: {name: Park Geun-hye, pronoun: she, surname: Park Geun-hye}
  hwang_kyo_ahn: {name: Hwang Kyo-ahn, surname: Hwang Kyo-ahn}
  yoon: {name: Yoon Suk Yeol, surname: Yoon, pronoun: he, party: ppp}
  han: {name: Han Duck-soo, surname: Han, pronoun: he}
  choi: {name: Choi Sang-mok, surname: Choi, pronoun: he}
  lee: {name: Lee Ju-ho, surname: Lee, pronoun: he}
  lee_jae_myung: {name: Lee Jae-myung, surname: Lee, pronoun: he, party: dp}
  moon: {name: Moon Jae-in, surname: Moon, pronoun: he, party: dp}
  goh_kun: {name: Goh Kun, surname: Goh}
