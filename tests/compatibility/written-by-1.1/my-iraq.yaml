# An overlay: your own events, applied on top of the library's record, which is not changed. To see both:
#   formateur brief iraq --overlay FILE
# Write an event here, or with a command: formateur add iraq "2022-12-03: A will vote against B" --source URL --overlay FILE
# All kinds of sentence: formateur list --sentences
format: 2
overlay: mine
polity: iraq
events:
  - 2022-12-03: 'Note: something that you know and the record does not have.'
    sources: [my-notes]
  - date: 2022-02-06
    commits: {id: puk-stays-away-president-3, by: [puk], stays_away: president, sitting: 2022-02-07}
    sources: [example-2022-02-06]
    seen: 2026-11-13
sources:
  my-notes: {title: My notes, date: 2022-12-03}
  example-2022-02-06: {title: Report of 2022-02-06, publisher: example.org, url: 'https://example.org/d'}
