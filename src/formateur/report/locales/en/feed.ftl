### Feeds and calendars.

feed-title = Formateur: { $places }
feed-description = Who governs, and what has changed.
feed-item = { $origin ->
    [own] { $place }, by { common-your } own entry: { $text }
    [mixed] { $place }, with { common-your } own entries: { $text }
   *[record] { $place }: { $text }
}
feed-own-note = Worked out with { common-your } own entries, not from the record alone.
feed-period = { $text } ({ $when }; no day is known)
feed-known = As known on { $date }.
