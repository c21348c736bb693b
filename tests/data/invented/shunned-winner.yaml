format: 2
formation: shunned-winner
title: Nobody will govern with the largest party, but not all have said so
constitution: arcadia-2000
election: 2024-10-27
as_of: 2024-11-27
parties:
  browns: {name: Browns, article: the, plural: true, seats: 45}
  reds: {name: Reds, article: the, plural: true, seats: 36}
  greens: {name: Greens, article: the, plural: true, seats: 20}
people:
  amber: {name: Ada Amber, pronoun: she, party: reds}
holders: {prime_minister: amber}
events:
  - date: 2024-10-27
    commits: {id: reds-never-with-browns, by: [reds], never_with: [browns]}
    sources: [daily]
  - date: 2024-10-27
    commits: {id: greens-never-with-browns, by: [greens], never_with: [browns], basis: inferred}
    sources: [daily]
sources:
  daily: {title: Made up, publisher: The Daily, date: 2024-10-27, url: "https://example.org"}
