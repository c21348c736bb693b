### What the renderers add around a report's own sentences.

layout-sources = Sources
layout-publishers = { AGREE($number, one: "Source", other: "Sources") }:
layout-more-sources = and { SPELL($number) } more
layout-later-source = { $source } (a later account)
layout-second-hand = { $source } (at second hand)
layout-via = { $via ->
    [cited] as cited by { $name }
    [copy] copy at { $name }
   *[unknown] at second hand
}
layout-unreliable = (read only in machine-written text or a game's notes)
layout-unreliable-source = machine-written text or a game's notes
layout-assumed = { $mark } { $marks ->
    [added] Added by { $who }.
    [both] Assumed, or added by { $who }.
   *[assumed] Assumed, not on record.
}
layout-place = { $place }:
layout-cell = { $head }: { $value }
layout-flag = { $value ->
    [yes] yes
   *[no] no
}
layout-column-position = Position
layout-column-seats = Seats
layout-column-parties = Parties
layout-summarised = as summarised by { $name }
layout-run-in = { $title }.
layout-footer = { $title } · made with Formateur · page
layout-made-with = Made with { $version }.
