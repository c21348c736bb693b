format: 2
polity: dominica
name: Dominica
code: DMA
aliases: [Dominique, Dominika, Доминика, Домініка, دومينيكا, دومینیکا, דומיניקה, डोमिनिका, 多米尼克, ドミニカ国, 도미니카, Ντομίνικα, โดมินิกา, ڈومنیکا, ডোমিনিকা, ዶሚኒካ]
system: parliamentary
as_of: 2026-11-25
leaders_only_until: 2004-01-07
chambers: {lower: House of Assembly}
term_years: 5
head_of_government: {title: Prime Minister}
head_of_state: {title: President}
parties:
  appointed: {name: "Nine appointed senators, the speaker and the attorney general", short: appointed members, plural: true, aliases: [Appointed], independents: true}
  independents: {name: Independents, short: independents, plural: true, independents: true}
  dlp: {name: Dominica Labour Party, short: Labour Party, article: the, native: Dominica Labour Party, aliases: [DLP], colour: "#D2232A", ids: {wikidata: Q1287573}}
people:
  patrick_john: {name: Patrick John}
  oliver_seraphin: {name: Oliver Seraphin}
  eugenia_charles: {name: Eugenia Charles, pronoun: she}
  edison_james: {name: Edison James}
  rosie_douglas: {name: Rosie Douglas}
  pierre_charles: {name: Pierre Charles}
  skerrit: {name: Roosevelt Skerrit, pronoun: he, party: dlp}
  burton: {name: Sylvanie Burton, pronoun: she}
