### The bar and the table of seats.

seats-chamber = { $chamber }, { $members } seats{ common-as-counted }
seats-title = { $subject ->
    [candidate] { seats-chamber }: positions on { $who }
    [government] { seats-chamber }: positions on the government
    [quorum] { seats-chamber }: expected attendance
    [result] { seats-chamber }: the vote { $who ->
        [none] of
       *[other] on { $who },
    } { $date }
    [office] { seats-chamber }: the vote for { $office }, { $date }
   *[none] { seats-chamber }
}
seats-row = { $row ->
    [for] { $is_contest ->
        [yes] For { $who }
       *[no] For
    }
    [for_if] For, on conditions
    [attends] Will attend
    [present] Present
    [absent] Absent
    [abstains] Will not oppose
    [undeclared] None on record
    [other_candidates] Other candidates
    [rival] For { $rival }
    [against_if] Against, on conditions
    [presumed] Outside the government
    [withholds] Will not vote for
    [against] Against
    [may_stay_away] Against, may stay away
    [boycotts] Boycott
    [government] Government
    [support] { $has_cabinet ->
        [yes] Outside support
       *[no] Backing it
    }
    [unknown] Side unknown
    [outside] Outside the government
    [in_talks] In talks
    [exploring] Exploratory talks
    [in_deal] In the deal
    [coalition] { $has_deal ->
        [yes] In the deal
       *[no] In talks
    }
    [leading] In the lead
    [no_party] Of no party
    [no_parties] No parties
    [announced] Boycott announced
    [expected_away] Boycott expected
    [also_absent] Also absent
    [largest_bloc] Largest bloc
    [claimant] Claims to be largest
    [rival_claimant] Rival claim
    [largest] Largest party
    [parties] Parties
   *[other_parties] Other parties
}
seats-for-government = For the government
seats-result = { $row ->
    [for] For
    [abstains] Abstained
   *[against] Against
}
seats-threshold = { $rule ->
    [quorum] quorum { $needed }
    [absolute] { $needed } needed{ common-lowered }
    [relative] { $lowered_by ->
        [0] { $needed } (fewer if some abstain)
       *[other] { $needed } needed{ common-lowered }
    }
    [plurality] majority { $needed } (most votes win)
    [negative] { $is_censure ->
        [yes] { $needed } against would topple it
       *[no] { $needed } against would block
    }{ common-lowered }
   *[majority] majority { $needed }
}
seats-title-task = { $title }: what it takes to { $task }
seats-smaller = { SPELL($number) } smaller groups
seats-inferred = * Inferred, not stated.
seats-conditional = † On conditions.
seats-title-outgoing = { $title }, until the new one sits
seats-dissolved = { $chamber } (dissolved)
seats-title-eve = { $title } before the vote
seats-old = The positions of { $parties } date from { $month } or earlier.
seats-non-voting = { $parties } ({ common-seats }) { AGREE($parties, one: "does", other: "do") } not vote.

## The large number of a chart

seats-total = { $kind ->
    [will_attend] will attend
    [can_attend] can attend
    [attended] attended
    [against] against
    [at_most_against] against, at most
    [voted_against] voted against
    [voted_for] voted in favour
    [for_motion] for the motion
    [government] back the cabinet
    [coalition] in the coalition
    [partners] with partners
   *[in_favour] in favour
}
seats-total-dated = { $month ->
    [none] when last counted
   *[other] in { $month }
}
seats-size = { $upper ->
    [none] seats
   *[other] in { $upper }
}
seats-margin = { $seats ->
    [0] just enough
   *[other] { $counts ->
        [against] { $is_short ->
            [yes] { $seats } too few
           *[no] { $seats } over
        }
       *[other] { $is_short ->
            [yes] { $seats } short
           *[no] { $seats } to spare
        }
    }
}
seats-partners = { $seats } with partners
seats-pledged = { $seats ->
    [0] none
   *[other] { $seats }
} pledged
seats-later = enough at a later ballot
seats-status = { $kind ->
    [held] Vote held on { $date }
    [lost_sitting] Sitting of { $date }, without a quorum
    [eve] Before the vote held on { $date }
    [called] Vote to come on { $date }
    [passed] Vote set for { $date }; no outcome is on record
    [due] Vote to come; no day is on record
    [election] Election of { $date }
   *[uncalled] If it came to a vote
}

## The result of an election

seats-title-election = { $chamber }, { $members } seats
seats-majority = majority { $seats }
seats-uncalled = Not yet called
seats-so-far = { $margin } so far
seats-called = of { $members } called
seats-changes = Gains and losses are against { $year ->
    [none] the seats before the election
   *[other] the election of { $year }
}{ $members ->
    [none] .
   *[other] , when the chamber had { $members } seats.
}
seats-had = { $party } (had { $seats })
seats-all-lost = Without seats now: { $parties }.
