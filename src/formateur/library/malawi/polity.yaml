format: 2
polity: malawi
name: Malawi
code: MWI
aliases: [Malaui, Малави, Малаві, ملاوي, مالاوی, מלאווי, Malavi, मलावी, 马拉维, マラウイ, 말라위, Μαλάουι, มาลาวี, ملاوی, মালাউই, ማላዊ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2019-05-20
chambers: {lower: National Assembly}
term_years: 5
head_of_government: {title: President}
parties:
  independents: {name: Independents, short: independents, plural: true, independents: true}
  others: {name: Other parties, short: smaller parties, plural: true, aliases: [Others], independents: true}
  pp: {name: People's Party, article: the, aliases: [PP], colour: "#FF6400", ids: {wikidata: Q2069639}}
  aford: {name: Alliance for Democracy, article: the, aliases: [AFORD], colour: "#25D9FA", ids: {wikidata: Q4732363}}
  udf: {name: United Democratic Front, article: the, aliases: [UDF], colour: "#FFFF00", ids: {wikidata: Q775844}}
  utm: {name: United Transformation Movement, article: the, aliases: [UTM], ids: {wikidata: Q107750651}}
  mcp: {name: Malawi Congress Party, article: the, aliases: [MCP], colour: "#FF0000", ids: {wikidata: Q1037389}}
  dpp: {name: Democratic Progressive Party, article: the, aliases: [DPP], colour: "#1E90FF", ids: {wikidata: Q1185876}}
people:
  hastings_banda: {name: Hastings Banda}
  bakili_muluzi: {name: Bakili Muluzi}
  bingu_wa_mutharika: {name: Bingu wa Mutharika, surname: Bingu wa Mutharika}
  joyce_banda: {name: Joyce Banda, pronoun: she}
  chakwera: {name: Lazarus Chakwera, pronoun: he, party: mcp}
  mutharika: {name: Peter Mutharika, pronoun: he, party: dpp}
