### Voting power, and coalitions by seats alone.

power-subject = { $kind ->
    [power] Voting power
   *[seats] Coalitions by seats
}
power-title = { $vote ->
    [none] { power-subject }
   *[other] { power-subject } at { $vote }
}
power-dateline = { $dateline }. { $title }
power-rule = { $cite ->
    [none] The rule: { $rule }.
   *[other] The rule: { $rule } ({ $cite }).
}
power-settled = { $passes ->
    [yes] The vote passes however members vote.
   *[no] The vote fails however members vote.
}
power-quota = It takes { $quota } of { $total } votes to be sure of winning.
power-blocking = Any { $number } can block.
power-dictator = { $who } can decide alone.
power-veto = Every winning coalition includes { $who }.
power-methods = { $kind ->
    [indices] Indices of voting power
   *[theories] Theories of coalitions
}

## Power

power-most = The { $index } index gives most power to { $players }.
power-measures = The rule as a whole
power-a-priori = These are a priori measures: every coalition counts as equally likely, and pledges and affinities are ignored. They show what the rule gives to whom, and are no forecast.
power-index = { $name } ({ $id }): { $text } ({ $cite }).
power-left-out = The index { $index } is left out: { $reason }.

## Coalitions

power-alone = { AGREE($number, one: "without partners", other: "together") }
power-first = { $goal ->
    [government] On seats alone, { $who } could form a government { power-alone }.
    [block] On seats alone, { $who } could block the vote { power-alone }.
   *[vote] On seats alone, { $who } could win the vote { power-alone }.
}
power-all-refused = Every coalition with the seats to govern would break a public refusal.
power-coalitions = { $blocking ->
    [yes] Minimal blocking coalitions, fewest parties first
   *[no] { $keeps_refusals ->
        [yes] Minimal winning coalitions that break no public refusal, fewest parties first
       *[no] Minimal winning coalitions, fewest parties first
    }
}
power-cut = The list stops after { SPELL($limit) }.
power-counts = Number of coalitions
power-kind = { $kind ->
    [winning] winning
    [blocking] blocking
    [minimal_winning] minimal winning
   *[minimal_blocking] minimal blocking
}
power-uncounted = too many to count
power-arithmetic = This counts seats only; what the parties have declared plays no part.
power-refusals = This counts seats only, and leaves out pairs of which one has refused to govern with the other or its candidate: { $pairs }.
power-theories = What theories expect
power-theory-list = For the assumptions and the source of each theory: --theory list.
power-single = { $number } single members
power-unplaced = * No position is known for { $who }, with { $seats } of the seats. They count in the chamber but in no coalition; the median lies in the range given wherever they stand.
