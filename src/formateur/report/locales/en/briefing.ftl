### A briefing on several countries. Its reader is not its author, so nothing here says "you".

briefing-period = { $first } to { $last }
briefing-on = { $place }, { $date }{ $is_late ->
    [yes] {" "}({ briefing-late })
   *[no] {""}
}
briefing-correction = Correction. { $text }
briefing-as-of = { $place }, as of { $date }
briefing-quiet = { $is_checked ->
    [yes] No change is on record for this period.
   *[no] No change is on record for the days that were checked.
}
briefing-unchecked = { $places ->
    [none] { $is_all ->
        [yes] None of the { SPELL($total) } countries was checked for this period,
       *[no] { SPELL($number) } of the { SPELL($total) } countries were not checked for this period,
    }
   *[other] { $places } { AGREE($number, one: "was", other: "were") } not checked for this period,
} so silence there is no sign of calm.
briefing-unreliable = Some of the news from { $places } rests on no reliable source.
briefing-legend-seats = Seats are the cabinet's, with any support from outside it below; or a candidate's.
briefing-legend-ratings = Ratings are the author's own.
briefing-legend-unverified = { $mark } Not verified.
briefing-legend-own = { $mark } Added by the author, or worked out from that.

## The table

briefing-column = { $column ->
    [country] Country
    [governs] Who governs
    [seats] Seats
    [changed] What changed
    [next] Next date
    [rating] Rating
   *[known] Known to
}
briefing-status = { $status ->
    [majority] majority
    [supported] minority, with outside support
    [minority] minority
    [has_majority] has a majority
    [lacks_majority] lacks a majority
    [collegium] chairs a council
    [dissolved] awaits an election
    [caretaker] caretaker
    [acting] acting
    [junta] junta
    [outgoing] stays on meanwhile
    [stand_in] without full powers
    [appointed] appointed, not yet confirmed
    [head_of_state] head of state
   *[other] { "" }
}
briefing-no-leader = { $status ->
    [vacant] The office is vacant
   *[other] Not on record
}
briefing-seats-for = for { $who }
briefing-seats-outside = +{ $seats } outside
briefing-seats-all-outside = all outside support
briefing-seats-outgoing = outgoing chamber
briefing-change = { $kind ->
    [unanswered] Outcome not on record
    [unchecked] Not checked
    [quiet_so_far] No change to { $date }
   *[quiet] No change on record
}
briefing-not-since = not checked since
briefing-more-changes = { SPELL($number) } more { AGREE($number, one: "change", other: "changes") }
briefing-also-correction = a correction
briefing-due = { $is_alone ->
    [yes] { $date }
   *[no] no outcome on record: { $date }
}
briefing-no-date = None on record for the year ahead
briefing-was = was { $rating }
briefing-age = { $days ->
    [0] today
    [1] yesterday
   *[other] { $days } days ago
}

## A country's section

briefing-known = Known to { $date }
briefing-added = New in this issue, with the changes after { $date }
briefing-comment = Comment
briefing-was-due = The calendar had for { $date }: “{ $text }”.
briefing-unanswered = { $text } The outcome is not on record.
briefing-changes = What changed
briefing-late = added late
briefing-more = { SPELL($number) } lesser { AGREE($number, one: "change is", other: "changes are") } left out.
briefing-matter = the { $kind }
briefing-denied = Nothing had come of { $matters } by this day.
briefing-corrections = Corrections to earlier issues
briefing-withdrawn = Withdrawn: “{ $text }”.
briefing-corrected = { $is_same ->
    [yes] It had been dated { $date }.
   *[no] This replaces{ $date ->
        [none] { "" }
       *[other] { " " }the entry of { $date }
    }: “{ $text }”.
}
briefing-limits = Legal limits

## The end

briefing-others = { $has_focus ->
    [yes] Other countries, as last known
   *[no] The countries, as last known
}
briefing-soon = The next { $days } days
briefing-later = Further ahead
briefing-new = new
briefing-doubts = What is in doubt
