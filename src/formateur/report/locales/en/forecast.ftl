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

## Who will govern. $when is none while a government is being formed, or "if" in a deadlock;
## from polls it is today, exact, or the date of the election.

forecast-if = { $when ->
    [today] if the vote were today
    [exact] if an election ended exactly as polled
   *[if] if one is formed
}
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
   *[other] , although { $refusing } would have to break a pledge.
}
forecast-cabinet = { $when ->
    [none] { POSSESSIVE($country) } likeliest next government is
    [if] { forecast-if }, the likeliest is
    [today] { forecast-if }, { POSSESSIVE($country) } likeliest government would be
    [exact] { forecast-if }, { POSSESSIVE($country) } likeliest government would be
   *[other] { POSSESSIVE($country) } likeliest government after the election of { $when } is
} { forecast-favorite }
forecast-unclear = No cabinet is a clear favourite{ $opens ->
    [yes] { " " }in { $country }
   *[no] { "" }
}
forecast-open = { forecast-unclear }.
forecast-no-favorite = { forecast-unclear }: the likeliest is { forecast-favorite }
forecast-in-brief = The forecast's favourite is { forecast-favorite }
forecast-has = { AGREE($party, one: "has", other: "have") }
forecast-leader = { $opens ->
    [no] { $party } { forecast-has } { $chance } of leading the government.
   *[yes] { $when ->
        [none] { $party } { forecast-has } { $chance } of leading { POSSESSIVE($country) } next government.
        [if] { forecast-if }, { $party } { forecast-has } { $chance } of leading it.
        [today] { forecast-if }, { $party } would have { $chance } of leading { POSSESSIVE($country) } government.
        [exact] { forecast-if }, { $party } would have { $chance } of leading { POSSESSIVE($country) } government.
       *[other] { $party } { forecast-has } { $chance } of leading { POSSESSIVE($country) } government after the election of { $when }.
    }
}
forecast-formateur = { $when ->
    [if] { forecast-if }, { POSSESSIVE($who) } party, { $party }, has { $chance } of leading it,
   *[none] { POSSESSIVE($who) } party, { $party }, has { $chance } of leading { POSSESSIVE($country) } next government,
} against { $rival_chance } for { $rival }.
forecast-given = If { who-start } succeeds in forming it, { $partners ->
    [none] no partner has an even chance of joining.
   *[other] { $partners } { AGREE($partners, one: "has", other: "each have") } at least an even chance of joining.
}
forecast-outsider = { $who }, who is to form it, is on record in none of these parties; their chances of leading ignore that.
forecast-deadlock = Most ways to a government in { $country } need a party to break a pledge, and the forecast cannot say whether a new election will come instead.
forecast-minority = The chance of a minority government is { $chance }.
forecast-talks = { $parties }, now in talks, have { $chance } of forming the cabinet by themselves.
forecast-ahead = { $party } { AGREE($party, one: "is", other: "are") } first in the polls, at { $share }%.
forecast-threshold = { $parties } may or may not pass the threshold.

## How long talks take

forecast-wait = { $as_of ->
    [none] There is an even chance of a government by { $middle }, and an 80% chance that it comes
   *[other] As of { $as_of }, when the record ends, there was an even chance of a government by { $middle }, and an 80% chance of one
} between { $first } and { $last }.
forecast-overdue = At { common-days }, the wait is far longer than is typical there, so no date is put on its end.
forecast-own-waits = { POSSESSIVE($country) } last { SPELL($number) } comparable waits lasted { $number ->
    [2] { $least } and { $most } days.
   *[other] up to { $most } days, and typically { $typical }.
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
forecast-unchanged = Unchanged means the same { $office }, the same parties and no election, so a change need not be a fall. This rests on seats and on the past, not on the news.

## Why there is no number

forecast-untested = There is no forecast for { $country }, because the model has not been tested there.
forecast-members = This answer is about the Commission; for the governments of Europe, ask 'formateur list --region Europe --sort=-risk'.
forecast-presidential = There is no forecast for { $country }: its government does not come from a coalition in parliament.
forecast-no-seats = There is no forecast for { $country } on this day, because the seats are not on record{ $has_remedy ->
    [yes] ; name a later day with --date.
   *[no] .
}
forecast-no-cabinet = Whether the government lasts is not forecast either: the record has no cabinet of parties with full powers.
forecast-leaving = Whether the cabinet lasts is not forecast either: it is already on its way out.
forecast-election-near = Whether the cabinet lasts a year is not forecast either, because an election is due within 18 months.
forecast-election-passed = { POSSESSIVE($country) } election was due by { $date }, and its result is not on record{ $has_remedy ->
    [yes] ; give the seats with --if, or import them with formateur update.
   *[no] .
}
forecast-districts = There is no forecast of { POSSESSIVE($country) } next election, because a national poll does not give the seats{ $why ->
    [none] {""}
   *[other] {" "}({ $why })
}{ $has_remedy ->
    [yes] ; give seats with --if instead.
   *[no] .
}
forecast-no-polls = There is no forecast of { POSSESSIVE($country) } next election, because no full poll is on record that is under a year old and later than the last election{ $has_remedy ->
    [yes] ; { $source ->
        [none] import some with formateur update --from FILE.csv
       *[other] fetch some with formateur update --from { $source }
    }, or type one with --if.
   *[no] .
}

## Tables

forecast-title = { $topic ->
    [parties] Who governs
    [cabinets] The likeliest cabinets, each with its likeliest leader first
    [majorities] Majorities
    [summary] Where it stands
   *[today] The next election
}
forecast-given-title = If { $who } succeeds
forecast-votes-title = { $is_exact ->
    [yes] Votes, and { $members } seats
   *[no] Votes and { $members } seats, with 80% ranges
}
forecast-another = Another
forecast-outvoted = most lawmakers
forecast-column = { $column ->
    [party] Party
    [seats] Seats
    [leads] Leads
    [in_cabinet] In cabinet
    [cabinet] Cabinet
    [coalition] Coalition
    [ruled_out_by] Ruled out by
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
    [0] No pledges are on record for this day, so any that were made are ignored.
   *[other] The chances allow for { SPELL($number) } { AGREE($number, one: "pledge", other: "pledges") } on record.
}
forecast-polls = Polls: { SPELL($number) } { AGREE($number, one: "pollster", other: "pollsters") }, the newest from { $newest }; on { $day } their mean age is { common-days }.
forecast-typed = One poll, typed by hand{ $is_exact ->
    [yes] { "" }
   *[no] , with the error of an average that is a week old
}{ $rest ->
    [0] .
   *[other] ; the other { $rest }% are taken to win no seat.
}
forecast-credit = { $credits }.
forecast-count = In the count, { $note }.
forecast-record-cabinets = Track record: { $sample ->
    [regions] after { $number } state elections without a majority,
    [during_talks] on days of talks in { $number } formations since 2000 that ended with a government,
   *[since_2000] in { $number } hung parliaments since 2000,
} the real cabinet was the favourite in { $first } and among the five likeliest in { $five }.
forecast-record-survival = Track record: of { $number } forecasts in this band since 2000, { $share } saw the cabinet unchanged.
forecast-record-polls = Track record: { common-days } before { $number } German and Swedish elections, such ranges held { $share } of the results. The step from there to a cabinet has been tested on only { SPELL($elections) } national elections, where it did { $is_better ->
    [yes] better
   *[no] no better
} than the rule that the incumbents stay.
forecast-record-today = The figures on the election are a snapshot and have not been tested, because it has no date within 180 days.
forecast-record-exact = Polling errors were tested only in Germany and Sweden, so none is allowed for here.
forecast-weights = { $has_hindsight ->
    [yes] The model learnt from cabinets until { $year }, later ones among them, so this is no true forecast.
   *[no] The model learnt only from cabinets before { $year }.
}
forecast-poll-hindsight = The size of polling errors was fitted on elections until { $year }, later ones among them.

## The figures on a page. A key says how to read one.

forecast-figure-title = { $topic ->
    [trend] The polls, in per cent
    [votes] Seats for each party
    [majorities] Who could have a majority
    [parties] Each party's chance of office
   *[cabinets] The likeliest cabinets
}
forecast-figure-trend = Weekly averages{ $newest ->
    [none] .
   *[other] ; no new poll since { $newest }.
}{ $has_band ->
    [no] { "" }
   *[yes] { " " }A band is the 80% range for the result of a vote { $days ->
        [0] held then; it widens as polls age.
       *[other] held { common-days } later.
    }
}
forecast-figure-votes = { $is_exact ->
    [yes] Of { $members } seats, if an election ended exactly as polled.
   *[no] 80% ranges, of { $members } seats.
}{ $seats ->
    [none] { "" }
   *[other] { " " }Passing the threshold brings about { $seats } or more.
}
forecast-figure-majorities = 80% ranges of seats, and the chance of reaching { $required }.
forecast-figure-parties = To have ministers, and to lead the government.
forecast-figure-cabinets = The likeliest leader is named first{ $has_majority ->
    [yes] . “Majority” is the chance that these parties have one.
   *[no] .
}
forecast-figure-premise = { $when ->
    [today] If the vote were today.
    [exact] If an election ended exactly as polled.
    [none] If this parliament gets a government.
   *[other] After the election of { $when }.
}
forecast-figure-threshold = { $threshold }% threshold
forecast-figure-required = Majority: { $required }
forecast-figure-ruled-out = Ruled out by { $parties }
forecast-figure-unlikely = { forecast-edge } each:
forecast-figure-source = Source: Formateur's forecast{ $basis ->
    [typed] , from a poll typed by hand
    [own_polls] , with polls of your own
    [own_events] , with events of your own
    [scenario] , under an assumption
   *[record] { "" }
}.
forecast-figure-assumption = { $basis ->
    [own_polls] With polls of your own, not on record.
    [own_events] With events of your own, not on record.
   *[scenario] An assumption, not the record.
}
forecast-figure-track-record = How past forecasts did
