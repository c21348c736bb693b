format: 2
overlay: your-record
polity: germany
events:
  - date: 2025-03-01
    commits: {id: gruene-never-with-linke, by: [gruene], never_with: [linke]}
    sources: [example-2025-03-01]
    seen: 2026-11-15
sources:
  example-2025-03-01: {title: Report of 2025-03-01, publisher: example.org, url: 'https://example.org/a'}
