### The forecast. $chance is text: "60%" or "over 95%"; in a sentence mostly "a 60% chance".

forecast-percent = { $number }%
forecast-edge = { $is_high ->
    [yes] over 95%
   *[no] under 5%
}
forecast-range = { $low }–{ $high }
forecast-a-chance = { $number ->
    [edge] a chance of { $chance }
    [80] an { $chance } chance
    [85] an { $chance } chance
   *[other] a { $chance } chance
}

## Who will govern. $when is none while a government is being formed, "if" in a deadlock, or "seats"
## if the talks are not on record;
## from polls it is today, or forecast-polling-day.

forecast-polling-day = { $is_set ->
    [yes] of { $date }
   *[no] due by { $date }
}
forecast-if = { $when ->
    [today] if an election were held today
   *[if] if a government is formed
}
forecast-before-talks = Before { POSSESSIVE($country) } coalition talks, which are not on record
forecast-kind = { $is_alone ->
    [yes] { $is_minority ->
        [yes] a minority cabinet of { $parties } alone
       *[no] a cabinet of { $parties } alone
    }
   *[no] { $is_minority ->
        [yes] a minority coalition of { $parties }
       *[no] a coalition of { $parties }
    }
}
forecast-favorite = { forecast-kind }, with { $chance }{ $refusing ->
    [none] .
   *[other] , although { $refusing } would have to break { $pledges ->
        [1] a pledge of { $month }.
       *[other] pledges, the latest of { $month }.
    }
}
forecast-cabinet = { $when ->
    [none] { POSSESSIVE($country) } likeliest next government is
    [if] { forecast-if }, the likeliest is
    [seats] { forecast-before-talks }, seats and past cabinets pointed to
    [today] { forecast-if }, { POSSESSIVE($country) } likeliest government would be
   *[other] { POSSESSIVE($country) } likeliest government after the election { $when } is
} { forecast-favorite }
forecast-unclear = No cabinet is a clear favourite{ $opens ->
    [yes] { " " }in { $country }
   *[no] { "" }
}
forecast-open = { forecast-unclear }.
forecast-no-favorite = { forecast-unclear }: the likeliest is { forecast-favorite }
forecast-has = { AGREE($party, one: "has", other: "have") }
forecast-leader = { $opens ->
    [no] { $party } { forecast-has } { $chance } of leading the government.
   *[yes] { $when ->
        [none] { $party } { forecast-has } { $chance } of leading { POSSESSIVE($country) } next government.
        [if] { forecast-if }, { $party } { forecast-has } { $chance } of leading it.
        [seats] { forecast-before-talks }, seats and past cabinets gave { $party } { $chance } of leading the government.
        [today] { forecast-if }, { $party } would have { $chance } of leading { POSSESSIVE($country) } government.
       *[other] { $party } { forecast-has } { $chance } of leading { POSSESSIVE($country) } government after the election { $when }.
    }
}
forecast-formateur = { $when ->
    [if] { forecast-if }, { POSSESSIVE($who) } party, { $party }, has { $chance } of leading it,
   *[none] { POSSESSIVE($who) } party, { $party }, has { $chance } of leading { POSSESSIVE($country) } next government,
} against { $rival_chance } for { $rival }.
forecast-given = If { who-start } succeeds in forming it, { $number ->
    [0] no partner has an even chance of joining.
    [1] { $partners } { AGREE($partners, one: "has", other: "have") } at least an even chance of joining.
   *[other] { $partners } each have at least an even chance of joining.
}
forecast-outsider = { $who }, who is to lead it, is on record in none of these parties.
forecast-deadlock = Most ways to a government in { $country } need a party to break a pledge.
forecast-blocked = { who-start } lacks the votes to govern{ $opens ->
    [yes] { " " }{ $country }
   *[no] { "" }
} unless a party changes its position.
forecast-record-ends = That was the outlook on { $date }, when the record ends.
forecast-barring-election = These chances hold only if no early election is called, which is not forecast.
forecast-election-decides = { POSSESSIVE($country) } next government depends on a new election{ $date ->
    [none] .
   *[other] , announced for { $date }.
}
forecast-minority = The chance of a minority government is { $chance }.
forecast-talks = { $parties }, now in talks, have { $chance } of forming the cabinet by themselves.
forecast-mandate = { $who } has been named to form a government.
forecast-called = A vote on who governs is called for { $date }.
forecast-largest = { $party } { forecast-has } { $seats } of { $members } seats; a majority is { $required }.
forecast-seats = { $when ->
    [today] { forecast-if }, { $party } would
   *[other] In the election { $when }, { $party } will
} probably win { $seats } of { POSSESSIVE($country) } { $members } seats.
forecast-majority = The government's side ({ $parties }) would have { $chance } of a majority.
forecast-ahead = { $party } { AGREE($party, one: "is", other: "are") } { $is_narrow ->
    [yes] narrowly ahead
   *[no] first
} in { $opens ->
    [yes] { POSSESSIVE($country) }
   *[no] the
} polls, at { $share }%.
forecast-threshold = { $parties } may or may not { $has_threshold ->
    [yes] pass the threshold.
   *[no] win seats.
}
forecast-unaccounted = The polls give { $rest }% to none of these parties; if that hides a large party or the undecided, all these chances are wrong.

## The next vote. Its first sentence is in vote.ftl.

forecast-band = { $band ->
    [very_unlikely] very unlikely
    [unlikely] unlikely
    [even] about as likely as not
    [likely] likely
    [very_likely] very likely
   *[open] open
}
forecast-vote-deciders = That depends on { $parties }, for whom no firm position is on record.
forecast-vote-later = If that ballot fails, a later one needs fewer votes.
forecast-vote-first = Whether the cabinet lasts a year is not forecast before that vote.
forecast-record-vote = Track record: of { $number } votes that were { forecast-band } on their eve{ $deadlocks ->
    [0] { "" }
   *[other] { " " }({ $deadlocks } of them in two deadlocks)
}, { SPELL($passed) } passed{ $band ->
    [open] ; on such votes the model has shown no skill.
   *[other] ; this one is assumed to be held as called.
}

## A new election

forecast-cite = { $cite ->
    [none] { "" }
   *[other] { " " }({ $cite })
}
forecast-election-rule = { $rule ->
    [follows] If no government is formed, the rules can lead to a new election{ forecast-cite }.
    [forbidden] The rules allow no early election{ forecast-cite }.
   *[unknown] The rules on record do not say when a new election would follow.
}
forecast-deadline = { $country } faces a new election unless the deadlock is broken by { $date }, the deadline for { $task }{ forecast-cite }.
forecast-stalled = No government is in sight in { $country }, { $rule ->
    [follows] where the rules can lead to a new election{ forecast-cite }.
    [forbidden] and the rules allow no early election{ forecast-cite }.
   *[unknown] and no rule on record forces an end to the wait.
}
forecast-deadlock-precedents = Of { SPELL($number) } formations on record in which an attempt failed under such rules{ $is_blocked ->
    [yes] { " " }and every majority broke a pledge
   *[no] { "" }
}, { $elections ->
    [0] not one
   *[other] { SPELL($elections) }
} ended in an election{ $own ->
    [0] .
    [1] ; the one in { $country } { $own_elections ->
        [0] did not.
       *[1] did.
    }
   *[other] ; in { $country }, { $own_elections ->
        [0] none
       *[other] { SPELL($own_elections) }
    } of { SPELL($own) } did.
}
forecast-election-precedents = Of { SPELL($number) } hung { AGREE($number, one: "parliament", other: "parliaments") } on record there, { $repeated ->
    [0] none ended in a new election without a government.
    [1] one ended in a new election without a government, in { $year }.
   *[other] { SPELL($repeated) } ended in a new election without a government, most recently in { $year }.
}

## How long talks take

forecast-wait = { $as_of ->
    [none] Barring a new election, there is an even chance of a government by { $middle }, and an 80% chance that it comes
   *[other] As of { $as_of }, when the record ends, there was an even chance of a government by { $middle }, and an 80% chance of one
} between { $first } and { $last }.
forecast-own-waits = { POSSESSIVE($country) } last { SPELL($number) } comparable waits lasted { $number ->
    [2] { $least } and { $most } days
   *[other] up to { $most } days, and typically { $typical }
}{ $days ->
    [0] .
   *[other] ; this one has lasted { common-days }.
}
forecast-month = { $as_of ->
    [none] { $country } has { $chance } of getting a government within 30 days, by { $date }.
   *[other] As of { $as_of }, when the record ends, { $country } had { $chance } of getting a government by { $date }.
}
forecast-record-month = Track record: in { $number } long waits, the chance within 30 days had a Brier score of { $brier }, against { $baseline } for the same chance every time; lower is better.

forecast-base-rate = In other democracies since 1945, { SPELL($number) } hung parliaments waited at least as long, and { SPELL($governed) } of them got a government without a new election.
forecast-past-wait = { common-days } ({ $year })
forecast-past-waits = After earlier elections on record, a government took { $waits }{ $days ->
    [0] .
   *[other] ; this wait has lasted { common-days }.
}

## Whether a cabinet lasts

forecast-survival = { $who ->
    [none] { POSSESSIVE($country) } cabinet
   *[other] { POSSESSIVE($who) } cabinet in { $country }
} { $band ->
    [2] is likely to last unchanged until { $until }: the chance is { $high }% or more.
    [1] will probably last unchanged until { $until }: the chance is { $low }% to { $high }%.
   *[0] is at risk: its chance of lasting unchanged until { $until } is under { $low }%, the lowest of three bands.
}
forecast-unchanged = Unchanged means the same { $office }, the same parties and no election, so a change need not be a fall; that forecast rests on seats and on the past, not on the news.
forecast-president-due = The presidential election falls within that year, and may itself bring a new cabinet; the model does not allow for it.

## Why there is no number

forecast-untested = There are no odds on who will govern { $country }, because the coalition model has not been tested there.
forecast-withheld = There are no odds on who will govern { $country }, because { $reason ->
    [hindsight] the model learnt from later years.
    [changed_rules] the model has not been tested under assumed rules.
    [unknown_leader] no party with seats is on record for { $who }, who is to lead the cabinet.
    [second_chamber] a government also needs the confidence of { $chamber }, whose majority differs.
    [blocked] the model is unreliable when its favourite lacks the votes.
    [voted_down] the model is unreliable just after its favourite has lost a vote.
    [talks_ended] the talks on the model's favourite have ended.
   *[far_election] they have been tested only within 180 days of an election.
}
forecast-unseen = The forecast cannot tell what would follow, because its model does not see what is assumed.
forecast-unplaced = There are no odds on who will govern { $country }, because { forecast-no-position }.
forecast-unplaced-partner = Whether the cabinet lasts is not forecast: one of its parties has no left-right position on record.
forecast-members = This answer is about the Commission.
forecast-members-hint = For the governments of Europe, ask 'formateur list --region Europe --sort=-risk'.
forecast-presidential = There are no odds on who will govern { $country }: its government does not come from a coalition in parliament.
forecast-no-seats = There is no forecast for { $country } on this day, because the seats are not on record.
forecast-no-seats-hint = For a forecast, name a later day with --date.
forecast-counting = There are no odds for { $country }: the count of its election is not complete.
forecast-no-cabinet = Whether the government lasts is not forecast: the record has no cabinet of parties with full powers.
forecast-unconfirmed = { POSSESSIVE($country) } new cabinet has no vote of confidence on record yet, so whether it lasts is not forecast.
forecast-in-talks = Talks on a new government are under way in { $country }, so whether the present cabinet lasts is not forecast.
forecast-leaving = { POSSESSIVE($country) } cabinet is already on its way out, so whether it lasts is not forecast.
forecast-unsupported = Whether the cabinet lasts is not forecast: it had no majority at the last count, and its support on this day is not on record.
forecast-unsettled = The record does not show what support { POSSESSIVE($country) } government has on this day, so the forecast rests on older seats and would miss a crisis.
forecast-election-near = Whether the cabinet lasts a year is not forecast, because an election is due within 18 months.
forecast-election-passed = { POSSESSIVE($country) } election was due by { $date }, and its result is not on record.
forecast-election-passed-hint = Give the seats with --if, or import them with formateur update.
forecast-districts = There is no forecast of { POSSESSIVE($country) } next election, because a national poll does not give the seats{ $why ->
    [none] {""}
   *[other] {" "}({ $why })
}.
forecast-districts-hint = For a forecast, give seats with --if.
forecast-no-polls = There is no forecast of { POSSESSIVE($country) } next election, because no full poll is on record that is under a year old and later than the last election.
forecast-no-polls-hint = { $place ->
    [none] Import polls with formateur update { $id } --from FILE.csv
   *[other] Fetch polls with formateur update { $place } --from polls
}, or type one with --if.

forecast-no-average = No recent poll is on record.
forecast-no-average-hint = Fetch some with formateur update { $place } --from polls.

## Tables

forecast-title = { $topic ->
    [parties] Who governs
    [cabinets] The likeliest cabinets, each with its likeliest leader first
    [majorities] Majorities
    [sums] Coalitions and their seats
    [average] The poll average
    [summary] Where it stands
   *[today] The next election
}
forecast-given-title = If { $who } succeeds
forecast-votes-title = Votes and { $members } seats, with 80% ranges
forecast-another = Another
forecast-pledge = { $is_reliance ->
    [yes] { POSSESSIVE($author) } veto on relying on others
   *[no] { $author }
} ({ $is_inferred ->
    [yes] inferred, { $month }
   *[no] { $month }
})
forecast-or-earlier = { $month } or earlier
forecast-more = { SPELL($number) } more
forecast-outvoted = most lawmakers
forecast-column = { $column ->
    [party] Party
    [seats] Seats
    [leads] Leads
    [in_cabinet] In cabinet
    [cabinet] Cabinet
    [coalition] Coalition
    [pledges] Ruled out by
    [majority] Majority
    [average] Polls, %
    [votes_range] Votes, %
    [seats_range] Seats
    [wins_seats] Gets in
   *[chance] Chance
}

## Caveats and track record

forecast-condition = All chances assume that this parliament gets a government, not a new election.
forecast-pledges = { $number ->
    [0] No pledges are on record for that parliament, so any that were made are ignored.
   *[other] The chances allow for { SPELL($number) } { AGREE($number, one: "pledge", other: "pledges") } on record.
}
forecast-polls = { $is_own ->
    [yes] Polls, { common-your } own among them
   *[no] Polls
}: { SPELL($number) } { AGREE($number, one: "pollster", other: "pollsters") }, the newest from { $newest }; on { $day } their mean age is { common-days }.
forecast-typed = One poll, typed by hand, with the error of an average{ $rest ->
    [0] .
   *[other] ; the other { $rest }% are taken to win no seat.
}
forecast-credit = { $credits }.
forecast-unlisted = Chances that are too small to quote are listed with --full.
forecast-no-position = { $parties } { AGREE($parties, one: "has", other: "have") } no left-right position on record
forecast-left-out = { forecast-no-position }, and so { AGREE($parties, one: "counts", other: "count") } for seats but for no cabinet.
forecast-own-positions = The chances rest on where { common-you } placed { $parties }.
forecast-supply = To get odds, give the position under parties in { common-your } own record, as the manual shows in “Supply a missing position”.
forecast-supply-hint = To get odds, save { $file } as positions.yaml, with N from 0 (left) to 10 (right), and add --overlay positions.yaml.
forecast-alliance = { $party } is counted as one list{ $threshold ->
    [0] { "" }
   *[other] , with a threshold of { $threshold }%,
} and joins a cabinet only as a whole.
forecast-law = { $text }
forecast-count = In the count, { $note }.
forecast-record-cabinets = Track record: { $sample ->
    [regions] after { $number } state elections without a majority,
    [before_last_days] in { $number } formations since 2000 that ended with a government, without their last three days,
   *[since_2000] in { $number } hung parliaments since 2000,
} the real cabinet was the favourite in { $first } and among the five likeliest in { $five }.
forecast-record-survival = Track record: of { $number } forecasts in this band since 2000, { $share } saw the cabinet unchanged.
forecast-record-polls = Track record: { common-days } before { $number } German and Swedish elections, such ranges held { $share } of the results. The step from there to a cabinet has been tested on only { SPELL($elections) } national elections, where it did { $is_better ->
    [yes] better
   *[no] no better
} than the rule that the incumbents stay.
forecast-record-lists = Track record: { common-days } before { $number } elections under list systems, such ranges held { $share } of the parties' seat totals, and the chances of office beat the rule that the incumbents stay in { $wins } of { $cabinets } cases.
forecast-record-here = { $cabinets ->
    [0] None of those cases was in this country.
   *[other] On the eve of this country's own elections, they beat it in { $wins ->
        [0] none
       *[other] { SPELL($wins) }
    } of { SPELL($cabinets) }.
}
forecast-record-today = The seats are those of an election held today, and no forecast of the next one.
forecast-weights = The model learnt only from cabinets before { $year }.
forecast-poll-hindsight = The size of polling errors was fitted on elections until { $year }, later ones among them.

## The figures on a page. A key says how to read one.

forecast-figure-title = { $topic ->
    [average] The poll average
    [trend] The polls, in per cent
    [votes] Seats for each party
    [majorities] Who could have a majority
    [parties] Each party's chance of office
   *[cabinets] The likeliest cabinets
}
forecast-figure-trend = Lines are weekly averages{ $newest ->
    [none] .
   *[other] ; no new poll since { $newest }.
}{ $has_polls ->
    [yes] {" "}Dots are the single polls on record.
   *[no] {""}
} The band is the chosen party's 80% range for a vote { $days ->
    [0] held then; it widens as polls age.
   *[other] held { common-days } later.
}
forecast-figure-choose = The party whose range is shown
forecast-figure-average = Per cent of the vote; they give no seats here.
forecast-figure-votes = 80% ranges, of { $members } seats.{ $seats ->
    [none] { "" }
   *[other] { " " }Passing the threshold brings about { $seats } or more.
}
forecast-figure-majorities = 80% ranges of seats, and the chance of reaching { $required }.
forecast-figure-sums = Each coalition's seats; { $required } are a majority.
forecast-figure-parties = To have ministers{ $has_leads ->
    [yes] , and to lead the government.
   *[no] .
}
forecast-figure-cabinets = The likeliest leader is named first{ $has_majority ->
    [yes] . “Majority” is the chance that these parties have one.
   *[no] .
}
forecast-figure-premise = { $when ->
    [today] If an election were held today.
    [none] If this parliament gets a government.
   *[other] After the election { $when }.
}
forecast-figure-threshold = { $threshold }% threshold
forecast-figure-required = Majority: { $required }
forecast-figure-ruled-out = Ruled out by { $parties }
forecast-figure-unlikely = { forecast-edge } each:
forecast-figure-source = Source: Formateur's forecast{ $basis ->
    [typed] , from a poll typed by hand
    [own_polls] , with polls of { common-your } own
    [own_events] , with events of { common-your } own
    [scenario] , under an assumption
   *[record] { "" }
}.
forecast-figure-assumption = { $basis ->
    [own_polls] With polls of { common-your } own, not on record.
    [own_events] With events of { common-your } own, not on record.
   *[scenario] An assumption, not the record.
}
forecast-figure-track-record = How past forecasts did
