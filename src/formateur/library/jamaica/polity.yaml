format: 2
polity: jamaica
name: Jamaica
code: JAM
aliases: [Jamaïque, Jamaika, Giamaica, Jamajka, Ямайка, جامايكا, جامائیکا, ג׳מייקה, जमैका, 牙买加, ジャマイカ, 자메이카, Τζαμάικα, Јамајка, จาเมกา, جمائیکا, জামাইকা, ጃማይካ]
system: parliamentary
as_of: 2026-11-13
leaders_only_until: 2020-09-02
chambers: {lower: House of Representatives}
term_years: 5
head_of_government: {title: Prime Minister}
head_of_state: {title: King}
electoral_system: {system: single seats, confidence: low, source: "the family of the system CIA World Factbook 2026;the rest general knowledge, not checked"}
parties:
  pnp: {name: People's National Party, article: the, native: People's National Party, aliases: [PNP], colour: "#F08A00"}
  jlp: {name: Jamaica Labour Party, short: Labour Party, article: the, native: Jamaica Labour Party, aliases: [JLP], colour: "#088A3C"}
people:
  alexander_bustamante: {name: Alexander Bustamante}
  donald_sangster: {name: Donald Sangster}
  hugh_shearer: {name: Hugh Shearer}
  michael_manley: {name: Michael Manley}
  edward_seaga: {name: Edward Seaga}
  p_j_patterson: {name: P. J. Patterson, surname: P. J. Patterson}
  portia_simpson_miller: {name: Portia Simpson Miller, pronoun: she, surname: Portia Simpson Miller}
  bruce_golding: {name: Bruce Golding}
  holness: {name: Andrew Holness, pronoun: he, party: jlp}
  charles_iii: {name: Charles III, surname: Charles III, pronoun: he}
