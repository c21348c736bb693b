format: 2
polity: senegal
name: Senegal
code: SEN
aliases: [Сенегал, السنغال, سنگال, סנגל, सेनेगल, 塞内加尔, セネガル, 세네갈, Szenegál, Σενεγάλη, Senegali, เซเนกัล, سینیگل, সেনেগাল, ሴኔጋል]
system: semi-presidential
as_of: 2026-11-26
leaders_only_until: 2022-07-30
chambers: {lower: National Assembly}
term_years: 5
head_of_government: {title: Prime Minister}
head_of_state: {title: President, leads: true}
parties:
  bby: {name: United in Hope, short: Benno Bokk Yaakaar, native: Benno Bokk Yaakaar, aliases: [BBY]}
  yaw: {name: Free the People, short: Yewwi Askan Wi, native: Yewwi Askan Wi, aliases: [YAW]}
  wallu: {name: Takku Wallu Sénégal, short: Takku Wallu, ids: {wikidata: Q131294669}}
  others: {name: Other lists, short: smaller lists, plural: true, aliases: [Others], independents: true}
  andunawle: {name: The March of the Territories / Andu Nawlé, short: Andu Nawlé, ids: {wikidata: Q136236131}}
  samm: {name: Sàmm Sa Kàddu, ids: {wikidata: Q131319041}}
  jammak: {name: Jàmm ak Njariñ, ids: {wikidata: Q131290774}}
  pastef: {name: "African Patriots of Senegal for Work, Ethics and Fraternity", short: Pastef, native: "Les Patriotes africains du Sénégal pour le travail, l'éthique et la fraternité", ids: {wikidata: Q98347378}}
  apr: {name: APR}
  wallu_2022: {name: Wallu Sénégal, aliases: [Wallu]}
people:
  leopold_sedar_senghor: {name: Léopold Sédar Senghor, surname: Léopold Sédar Senghor}
  abdou_diouf: {name: Abdou Diouf}
  mamadou_lamine_loum: {name: Mamadou Lamine Loum, surname: Mamadou Lamine Loum}
  moustapha_niasse: {name: Moustapha Niasse}
  mame_madior_boye: {name: Mame Madior Boye, surname: Mame Madior Boye}
  idrissa_seck: {name: Idrissa Seck}
  cheikh_hadjibou_soumare: {name: Cheikh Hadjibou Soumaré, surname: Cheikh Hadjibou Soumaré}
  souleymane_ndene_ndiaye: {name: Souleymane Ndéné Ndiaye, surname: Souleymane Ndéné Ndiaye}
  abdoul_mbaye: {name: Abdoul Mbaye}
  aminata_toure: {name: Aminata Touré, pronoun: she}
  mahammed_dionne: {name: Mahammed Dionne}
  abdoulaye_wade: {name: Abdoulaye Wade}
  amadou_ba: {name: Amadou Ba, pronoun: he, party: apr}
  kaba: {name: Sidiki Kaba, pronoun: he, party: apr}
  sonko: {name: Ousmane Sonko, pronoun: he, party: pastef}
  ahmadou_al_aminou_lo: {name: Ahmadou Al Aminou Lo, pronoun: he}
  faye: {name: Bassirou Diomaye Faye, pronoun: he}
  sall: {name: Macky Sall, pronoun: he}
  mamadou_dia: {name: Mamadou Dia}
