### The timeline and the morning note. The events themselves are in news.ftl.

## What the day's events changed

timeline-trend = { $is_up ->
    [yes] up from { $then }
   *[no] down from { $then }
}
# The numbers are those of the whole day, which may include positions that are only inferred.
timeline-count-quorum = At most { $now } could attend, { timeline-trend }; the quorum is { $needed }.
timeline-count-for = { $is_fixed ->
    [yes] { SHORT($who) } ended the day with { $now } declared votes, { timeline-trend }; { $needed } are needed.
   *[no] { SHORT($who) } ended the day with { $now } declared votes, { timeline-trend }; a majority is { $needed }.
}
timeline-count-against = { SHORT($who) } ended the day facing { $now } votes against, { timeline-trend }; it takes { $needed } to block.
timeline-count-government = The government ended the day with { $now } seats, { timeline-trend }; a majority is { $needed }.

## The reports

timeline-title-since = { $place }, { $date }: news since { $since }
timeline-title-upcoming = { $place }, { $date }: dates to come
timeline-countries = { SPELL($number) } countries
timeline-news = What happened
timeline-overdue = Outcome not on record
timeline-ahead = Coming up
timeline-formed = { $number ->
    [1] A new government has taken office in { $places } since { $since }.
   *[other] New governments have taken office in { $places } since { $since }.
}
timeline-fallen = { $number ->
    [1] A government has fallen in { $places }.
   *[other] Governments have fallen in { $places }.
}
timeline-elected = { $number ->
    [1] A new parliament has been elected in { $places }.
   *[other] New parliaments have been elected in { $places }.
}
timeline-no-change = No change of government is on record since { $since }; there is other news from { $places }.
timeline-omitted = Every fall on record after that day is listed, but { SPELL($number) } lesser { AGREE($number, one: "event", other: "events") } in { SPELL($places) } { AGREE($places, one: "country", other: "countries") } { AGREE($number, one: "is", other: "are") } left out.
timeline-omitted-hint = To see them all, name a country: formateur timeline { $most } --since { $since }
timeline-quiet = Nothing new is on record since { $since }.
timeline-unrecorded = What has happened since { $since } is not on record.
timeline-passed = { $dates ->
    [1] In { $places }, a date has passed without an outcome on record.
   *[other] In { $places }, dates have passed without an outcome on record.
}
timeline-upcoming = { $number ->
    [0] No date to come is on record.
    [1] One date lies ahead: { $first }.
   *[other] The first of { SPELL($number) } dates ahead is { $first }.
}
timeline-earlier = Earlier events are left out.
timeline-earlier-hint = To see them, add --since and a year.
timeline-begins = The record of { $place } begins on { $date }.
timeline-coverage = { $number ->
    [all] The record ends
   *[other] For { SPELL($number) } of these countries the record ends
} { $is_same ->
    [yes] on { $last }.
   *[no] between { $first } and { $last }.
}
timeline-only = Where a formation is not followed day by day, little more than elections and changes of government is on record.
