### The list of coalitions.

coalitions-majority = { $parties } { AGREE($parties, one: "has", other: "have") } a majority, with { $seats } of { $members } seats.
coalitions-hung = No party has a majority: { $parties } { AGREE($parties, one: "has", other: "have") } { common-most }, { $seats } of { $members }{ $is_tie ->
    [yes] {" "}each
   *[no] {""}
}{ common-independents }.
coalitions-no-parties = No party's seats are on record.
coalitions-none = No { $is_successor ->
    [yes] other combination
   *[no] combination
}{ $having ->
    [none] {""}
   *[other] {" "}with { $having }
} has the votes{ $without ->
    [none] .
   *[other] {" "}without { $without }.
}
coalitions-in-office = The government in office rests on { $parties }, with { $seats } of { $members } seats{ common-as-counted }.
coalitions-last-count = The government was last on record with { $parties }, { AGREE($parties, one: "which", other: "who") } { common-won } { $seats } of { $members } seats{ common-in-month }.
coalitions-no-cabinet = The record does not say which parties back the government in office.
coalitions-ranking = Computed rows are in the order of what the parties would give up, which is not a forecast; --if "route N" takes a row{ $is_filtered ->
    [yes] {" "}by its number in the unfiltered table.
   *[no] .
}
coalitions-more = The option --limit lists more.
coalitions-one-chamber = A government also depends on { $chamber }, whose seats are not on record and so not counted.
coalitions-on-request = An option on record has the votes. To compute others, add --limit 10, --having PARTY or --without PARTY.
