format: 2
polity: costa-rica
name: Costa Rica
code: CRI
aliases: [Kostaryka, Kostarika, Коста-Рика, كوستاريكا, کاستاریکا, קוסטה ריקה, Kosta Rika, कोस्टारिका, 哥斯达黎加, コスタリカ, 코스타리카, Κόστα Ρίκα, Костарика, คอสตาริกา, کوسٹا ریکا, কোস্টারিকা, ኮስታሪካ]
system: presidential
as_of: 2026-11-13
leaders_only_until: 2022-02-05
chambers: {lower: Asamblea Legislativa}
term_years: 4
head_of_government: {title: President}
parties:
  cac: {name: Citizens' Agenda Coalition, article: the, native: Coalición Agenda Ciudadana, aliases: [CAC], ids: {wikidata: Q2033977}}
  pusc: {name: Social Christian Unity Party, short: Social Christians, article: the, plural: true, native: Partido Unidad Social Cristiana, aliases: [PUSC], colour: "#1F5AA6", ids: {wikidata: Q1056879}}
  fa: {name: Broad Front, article: the, native: Frente Amplio, aliases: [FA], colour: "#F2C500", ids: {wikidata: Q403054}}
  pln: {name: National Liberation Party, article: the, native: Partido Liberación Nacional, aliases: [PLN], colour: "#088A3C", ids: {wikidata: Q82591}}
  ppso: {name: Sovereign People's Party, article: the, native: Partido Pueblo Soberano, aliases: [PPSO], ids: {wikidata: Q135553930}}
  ppsd: {name: PPSD}
  nueva_republica: {name: New Republic}
  plp: {name: Progressive Liberal Party, article: the}
people:
  teodoro_picado: {name: Teodoro Picado}
  santos_leon_herrera: {name: Santos León Herrera, surname: Santos León Herrera}
  jose_figueres_ferrer: {name: José Figueres Ferrer, surname: José Figueres Ferrer}
  otilio_ulate: {name: Otilio Ulate}
  mario_echandi: {name: Mario Echandi}
  francisco_orlich: {name: Francisco Orlich}
  jose_joaquin_trejos: {name: José Joaquín Trejos, surname: José Joaquín Trejos}
  daniel_oduber: {name: Daniel Oduber}
  rodrigo_carazo: {name: Rodrigo Carazo}
  luis_alberto_monge: {name: Luis Alberto Monge, surname: Luis Alberto Monge}
  oscar_arias: {name: Óscar Arias}
  rafael_angel_calderon_fournier: {name: Rafael Ángel Calderón Fournier, surname: Rafael Ángel Calderón Fournier}
  jose_maria_figueres_olsen: {name: José María Figueres Olsen, surname: José María Figueres Olsen}
  miguel_angel_rodriguez: {name: Miguel Ángel Rodríguez, surname: Miguel Ángel Rodríguez}
  abel_pacheco: {name: Abel Pacheco}
  laura_chinchilla: {name: Laura Chinchilla, pronoun: she}
  luis_guillermo_solis: {name: Luis Guillermo Solís, surname: Luis Guillermo Solís}
  chaves: {name: Rodrigo Chaves, pronoun: he, party: ppsd}
  delgado: {name: Laura Fernández Delgado, surname: Fernández, pronoun: she, party: ppso}
  alvarado: {name: Carlos Alvarado, pronoun: he}
