format: 2
formation: seats-by-entity
title: The seats of the parties are not known
constitution: bosnia-1995
election: 2024-10-27
as_of: 2024-11-27
parties:
  reds: {name: Reds, article: the, plural: true, seats: {presidency: 3}}
  westerners: {name: Westerners, article: the, plural: true, seats: {fbih: 28}, independents: true}
  easterners: {name: Easterners, article: the, plural: true, seats: {rs: 14}, independents: true}
people:
  amber: {name: Ada Amber, pronoun: she, party: reds}
holders: {chair: amber}
events:
  - date: 2024-10-27
    incident: the votes are still being counted
    sources: [daily]
sources:
  daily: {title: Made up, publisher: The Daily, date: 2024-10-27, url: "https://example.org"}
