format: 2
polity: liberia
name: Liberia
code: LBR
aliases: [Libérie, Либерия, Ліберія, ليبيريا, لیبریا, ליבריה, Liberya, लाइबेरिया, 利比里亚, リベリア, 라이베리아, Λιβερία, Либерија, ไลบีเรีย, لائبیریا, লাইবেরিয়া, ላይቤሪያ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2017-10-09
chambers: {lower: House of Representatives}
term_years: 6
head_of_government: {title: President}
parties:
  independents: {name: Independents, short: independents, plural: true, independents: true}
  others: {name: Other parties, short: smaller parties, plural: true, aliases: [Others], independents: true}
  pup: {name: People's Unification Party, article: the, aliases: [PUP], ids: {wikidata: Q18712486}}
  mdr: {name: Movement for Democracy and Reconstruction, short: MDR, article: the, ids: {wikidata: Q123631082}}
  lp: {name: Liberty Party, article: the, aliases: [LP], colour: "#FFD600", ids: {wikidata: Q1142892}}
  up: {name: Unity Party, article: the, aliases: [UP], colour: "#026536", ids: {wikidata: Q550159}}
  cdc: {name: Congress for Democratic Change, article: the, aliases: [CDC], colour: "#183883", ids: {wikidata: Q1125914}}
people:
  william_tubman: {name: William Tubman}
  william_tolbert: {name: William Tolbert}
  samuel_doe: {name: Samuel Doe}
  amos_sawyer: {name: Amos Sawyer}
  david_kpormakpor: {name: David Kpormakpor}
  wilton_sankawulo: {name: Wilton Sankawulo}
  ruth_perry: {name: Ruth Perry, pronoun: she}
  charles_taylor: {name: Charles Taylor}
  moses_blah: {name: Moses Blah}
  gyude_bryant: {name: Gyude Bryant}
  weah: {name: George Weah, pronoun: he, party: cdc}
  boakai: {name: Joseph Boakai, pronoun: he, party: up}
  sirleaf: {name: Ellen Johnson Sirleaf, pronoun: she}
