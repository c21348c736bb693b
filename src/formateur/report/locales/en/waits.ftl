### How long parliaments have waited for a government since 1945.

waits-title = Waiting for a government since 1945
waits-by = { $by ->
    [decade] By decade
    [vote] By the vote a government must pass
    [parties] By the number of parties
   *[country] By country
}
waits-decade = { $decade }s
waits-vote = { $kind ->
    [vote] must win a vote
    [negative] must not lose a vote
   *[appointment] needs no vote
}
waits-parties = { $size ->
    [few] 4 or fewer
    [some] 5 or 6
   *[many] 7 or more
}
waits-end = { $outcome ->
    [government] a government
    [annulled] the election was annulled
    [abolished] parliament was abolished
    [coup] a coup
   *[another_election] a new election
}
waits-trend-title = Hung parliaments typically waited { $before } days for a government before { $year }, and { $since } since
waits-trend = In { $number } parliaments without a single-party majority, in { $countries } countries that ParlGov covers until June 2023, the median wait was { $before } days before { $year } and { $since } since.
waits-decades = By decade it lay between { $least } and { $most } days until then, and was { $recent }.
waits-in-decade = { $days } in the { $decade }
waits-slowest = The median wait is longest in { $country }, at { $days } days.
waits-longest = The record among these { $number } parliaments is { $days } days, in { $country } after the election of { $year }.
waits-note-sample = Counted are parliaments without a single-party majority, from the election to the first government in office, or to the next election if none came.
waits-note-groups = Parties count if they hold at least 3% of the seats. The vote is known where the library has the rules of that day.
waits-note-source = From ParlGov: 37 countries, until June 2023. Other elections are left out, since many are on record because the wait was long.
waits-hint = All data: formateur export --world.
