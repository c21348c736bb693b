### Votes between elections. $verb ("pass the budget"), $topic ("a motion of censure") and $path
### ("overruling the Senate") come from the constitution. $would is "yes" in a scenario.

decision-topic = { $kind ->
    [censure] a motion of no confidence
    [confidence] a vote of confidence
    [budget] the budget
    [bill] a bill
    [amendment] an amendment of the constitution
    [veto] the override of a veto
    [dissolution] a vote of parliament to dissolve itself
   *[impeachment] an impeachment
}
decision-government = { $is_caretaker ->
    [yes] { POSSESSIVE($head) } caretaker government
   *[no] { POSSESSIVE($head) } government
}
decision-government-unnamed = the government of { $country }
decision-opposition = { $is_short ->
    [yes] even united, the opposition
   *[no] the opposition
}
decision-margin = { $votes ->
    [0] none
   *[other] { SPELL($votes) }
} to spare in { $chamber }
decision-gap = { common-votes } short in { $chamber }
decision-requirement = { $needed } votes in { $chamber }

## What cannot be counted

decision-no-rules = The rules for { $topic } in { $country } are not on record.
decision-easier-path = By { $path }, { $needed } votes would do.
decision-other-rules = Only those for { $topics } are.
decision-no-such-vote = { $is_read ->
    [yes] There is no such vote in { $country }
   *[no] No such vote is on record for { $country }
}{ common-cite }.
decision-dissolved = { $chamber } has been dissolved, so no vote can be counted.
decision-uncounted-exit = The record does not say how many seats the government has left, so no vote can be counted.
decision-counting = Counting is not finished in { POSSESSIVE($country) } election, so no vote of the new parliament can be counted yet.
decision-no-seats = The seats in { $chamber } are not on record for that day, so no vote can be counted.
decision-no-government = { $country } { AGREE($country, one: "is", other: "are") } waiting for a new government,
    so there is none to put to the test of { $topic }.
decision-no-cabinet = The record does not say which parties back { $government }, so the votes on { $topic } cannot be counted.
decision-unknown = The seats in { $chambers } are not on record, so it is not known whether { $government } can { $verb }.

## The news

decision-has-votes = { $would ->
    [yes] { $government } would have the { $is_secured ->
        [yes] votes
       *[no] seats
    } to { $verb }, with { $margins }.
   *[no] If its whole side votes with it, { $government } can { $verb }, with { $margins }.
}
decision-other-path = { $would ->
    [yes] { $government } would be { $gaps }, but could { $verb } by { $path }.
   *[no] { $government } is { $gaps }, but can { $verb } by { $path } if its whole side votes with it.
}
decision-short = { $government } { $would ->
    [yes] would be
   *[no] is
} { common-votes } short of the { $needed } needed in { $chamber } to { $verb }.
decision-short-twice = { $would ->
    [yes] { $government } would lack the votes to { $verb }: it would be { $gaps }.
   *[no] { $government } lacks the votes to { $verb }: it is { $gaps }.
}
decision-neutral = It takes { $needed } votes in { $chamber } to { $verb }, and the governing parties { $would ->
    [yes] would hold
   *[no] hold
} { $seats }.
decision-free = It takes { $needed } of { $members } votes for { $chamber } to { $verb }, and { $seats ->
    [0] no pledge to vote for that is on record.
   *[other] { SPELL($seats) } { AGREE($seats, one: "is", other: "are") } pledged.
}
decision-survives = { $government } { $would ->
    [yes] would fall
   *[no] falls
} to { $topic } only if at least { SPELL($deserters) } of the { $side } lawmakers counted on its side{ $has_chambers ->
    [yes] {" "}in { $chamber }
   *[no] {""}
} { $would ->
    [yes] deserted
   *[no] { AGREE($deserters, one: "deserts", other: "desert") }
} it: it takes { $needed } votes.
decision-exposed = { $government } could lose { $topic }: { $needed } votes would bring it down, and { $others } lawmakers
    { $would ->
    [yes] would be
   *[no] are
} free to cast them{ $against ->
    [0] {"."}
   *[other] , of whom { $against } have declared against it.
}
decision-falls = { $government } would lose { $topic }: { $against } lawmakers have declared against it, and { $needed } are enough.

## The obstacle, or what the majority depends on

decision-suppliers = { $parties } could supply the missing { AGREE($votes, one: "vote", other: "votes") }{ $chamber ->
    [none] { "" }
   *[other] { " " }in { $chamber }
}{ $together ->
    [none] .
   *[other] ; otherwise it takes several of { $together }.
}
decision-several = It would need more than one other party{ $chamber ->
    [none] { "" }
   *[other] { " " }in { $chamber }
}, from among { $parties }.
decision-rescuers = It would survive if { $is_several ->
    [yes] enough of { $parties }
   *[no] { $parties }
} { $by_abstaining ->
    [yes] abstained.
   *[no] voted with it.
}
decision-independents = Only independents could close the gap.
decision-no-supplier = No party that is free to back it has enough seats to close the gap.
decision-shunned = The government has ruled out relying on { $parties }.
decision-defectors = The missing votes would have to come from { $parties }.
decision-depends = Losing { $parties } could defeat it.

## What follows

decision-without-vote = Under { $path } it can dispense with a vote, at the risk of a motion of no confidence.
decision-limited-path = It does have the votes for { $scope }.
decision-outgoing = The count is of the outgoing parliament; the one elected on { $election } sits from { $sitting }.

## The rules

decision-takes = It takes { $requirements } to { $verb }.
decision-takes-to-topple = It takes { $requirements } to bring down { $government }.
decision-path-title = { $path ->
    [none] The ordinary procedure
   *[other] By { $path }
}
decision-scope = This applies only to { $scope }.
decision-rule = { $rule }{ common-cite }
decision-column = { $column ->
    [vote] Vote
    [rule] Majority
    [needed] { $is_survival ->
        [yes] Needed to survive
       *[no] Needed
    }
    [seats] { $side ->
        [against] Opposition
        [free] Pledged
       *[other] Government
    }
   *[shortfall] Short by
}
decision-obstacles = What stands in the way
decision-presumption = { $side ->
    [for] The governing parties are counted on the government's side unless they have said otherwise.
    [against] The governing parties are counted as voting against unless they have said otherwise.
    [free] Only pledges are counted.
   *[undeclared] The governing parties' seats are counted; they are not presumed to want this.
}
decision-moved-by = It can be moved by { $movers }.
decision-election = If it passes, an election must follow within { $period }.
