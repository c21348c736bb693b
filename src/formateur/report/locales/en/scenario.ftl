### Scenarios: what would change. Each change is a sentence that may also follow a condition, so it
### begins in lower case. $who and $aim are as in why.ftl; $government is a why-government.

scenario-headline = { $kind ->
    [leave] If { $parties } left the cabinet,
    [join] If { $parties } joined the cabinet,
    [support] If { $parties } supported the government from outside,
    [withdraw] If { $parties } withdrew { AGREE($parties, one: "its", other: "their") } support,
    [abstain] If { $parties } abstained,
    [route] { $parties ->
        [none] On this route,
       *[other] With { $parties } on side,
    }
   *[other] In this scenario,
} { $change }
scenario-assumed = Assumed
scenario-broken = What this breaks
scenario-suppliers = by seats alone, { $parties } could supply the { SPELL($votes) } missing { $votes ->
    [one] vote.
   *[other] votes.
}
scenario-compared = { $side ->
    [before] On the record. { $title }
   *[after] In this scenario. { $title }
}
scenario-title = { $title }: a scenario, not the record
scenario-later-win = { $who } would win { common-later-ballot }, by { $votes } votes to at most { $against }.

## Nothing changes

scenario-same = neither who governs nor the count at any vote would change.
scenario-other-routes = the votes in favour would be the same, but what is on the table would change.
scenario-dispute = a dispute over { $over ->
    [result] the result
    [procedure] the procedure
   *[other] a { $over }
} would be on record, which changes the count at no vote.
scenario-custom = { $who } could not { $aim } without breaking the custom that { $says ->
    [none] the post goes to { $whom }
   *[other] { $says }
}.
scenario-notice = nothing would change until the resignation took effect.
scenario-no-seats = nothing can be counted, because the record has no seats for { $parties }.
scenario-no-cabinet = the government's seats could not be counted, because the record does not say who is in the cabinet.
scenario-uncounted = { $reason }
scenario-no-parliament = nothing can be counted, because parliament has been dissolved.
scenario-no-vote = The vote in question could then not be counted.
scenario-no-confidence-rule = the outcome is unknown, because the rules on record do not cover a vote of confidence.

## Parliament and government

scenario-dissolved = parliament would be dissolved{ $date ->
    [none] .
   *[other] { " " }on { $day }, with an election due by { $date }.
}
scenario-election-called = an election would be held on { $date }.
scenario-deadline = { $is_past ->
    [yes] parliament would have been dissolved for lack of a government by { $date }.
   *[no] parliament would be dissolved unless a government were formed by { $date }.
}
scenario-constructive = { $government } could be voted out only by a majority that elects a successor.
scenario-seats-so-far = { $parties } would have { $seats } of { $members } seats, with { SPELL($not_called) } not yet called: a majority would be { $majority ->
    [won] won.
    [open] open.
   *[out_of_reach] out of reach.
}
scenario-largest = { $parties } would { $number ->
    [one] be the largest party, with { $seats }
   *[other] tie for first place, each with { $seats }
} of { $members } seats{ common-independents }.
scenario-coalition = a government of { $parties } would have { $seats } of { $members } seats{ $has_support ->
    [yes] { " " }with its outside support
   *[no] {""}
}{ $is_counted ->
    [yes] .
   *[no] ; { common-it-takes }.
}
scenario-new-head = { $who } would lead the government{ $before ->
    [none] .
   *[other] { " " }instead of { $before }.
}
scenario-formed = { $country } would have a government{ $who ->
    [none] .
   *[other] { " " }under { $who }.
}
scenario-interim-head = { $who } would lead the government until a new one is formed.
scenario-no-head = { $who } would no longer lead the government, and the record does not say who would.
scenario-chosen = { $who } would be chosen as { $office }, and would have yet to take office.
scenario-falls = { $government } would fall, and a new one would have to be formed.
scenario-ends = { $government } would lose its hold on office; the rules on record do not say what follows.
scenario-no-party = { $government } would have no party left.
scenario-stays = { $government } would stay in office.
scenario-support = { $government } would { $change ->
    [loses] lose its majority, falling from { $before } to { $seats }
    [gains] gain a majority, rising from { $before } to { $seats }
    [keeps] keep its majority, with { $seats } rather than { $before }
    [lacks] still lack a majority, with { $seats } rather than { $before }
   *[unknown] have { $seats }
} of { $members } seats{ $has_support ->
    [yes] , counting outside support
   *[no] {""}
}; a majority is { $majority }.
scenario-support-dissolved = { $government } would rest on parties that held { $seats } rather than { $before } of the { $members } seats in the dissolved parliament, which can no longer vote.
scenario-resized = { $government } would { $change ->
    [loses] lose its majority
    [gains] gain a majority
    [keeps] keep its majority
   *[lacks] still lack a majority
}, with { $seats } seats in a chamber of { $members }{ $has_support ->
    [yes] , counting outside support.
   *[no] .
}
scenario-cabinet = { $government } would still count on { $seats } of { $members } seats, but { $cabinet } of them would be in the cabinet rather than { $before }.
scenario-holder = { $who ->
    [none] the post of { $office } would { $is_filled ->
        [yes] change hands.
       *[no] be vacant.
    }
   *[other] { $who } would be { $office }.
}

## The procedure

scenario-repeated = { $vote } would have to be held again.
scenario-mandate = { $who } would get the chance to form a government.
scenario-next = the next step would be { $step }.
scenario-election-next = { $is_next ->
    [yes] parliament is dissolved, so the next step would be the election
   *[no] there would be an election in any case
}{ $date ->
    [none] .
   *[other] { $is_past ->
        [yes] , which was set for { $date }; its outcome is not on record.
       *[no] , on { $date }.
    }
}
scenario-out = { $who } would be out of the race{ $rest ->
    [none] .
   *[other] , leaving { $rest }.
}
scenario-in = { $who } would enter the race.

## A vote. $was is the verdict on the record, and $count a scenario-count.

scenario-from = { $direction ->
    [none] { "" }
    [up] { " " }(up from { $before })
   *[down] { " " }(down from { $before })
}
scenario-hedged-from = { $hedge ->
    [none] { scenario-from }
   *[other] { " " }({ $hedge }{ $direction ->
        [none] { "" }
        [up] ; up from { $before }
       *[down] ; down from { $before }
    })
}
scenario-figure = { $figure ->
    [available] at most { $seats } present{ scenario-from }
    [attending] { $seats } sure to attend{ scenario-hedged-from }
    [with_partners] { $has_partners ->
        [no] no partner left to make it { $before }
       *[yes] { $seats }{ scenario-from } counting the partners in { $has_deal ->
            [yes] the deal
           *[no] talks
        }
    }
    [abstaining] { $seats } abstaining{ scenario-hedged-from }
    [absent] { $seats } boycotting{ scenario-hedged-from }
    [against] { $seats } declared against{ scenario-hedged-from }
    [with_presumed] at most { $seats } against{ scenario-from } from the parties outside the government
   *[pledged] { $seats } { AGREE($seats, one: "vote", other: "votes") } pledged{ $is_motion ->
        [yes] { " " }to the government
       *[no] { "" }
    }{ scenario-hedged-from }
}
scenario-motion-figure = { $figure ->
    [against] { $seats } { AGREE($seats, one: "vote", other: "votes") } pledged{ scenario-hedged-from }
    [with_presumed] { $needs_undeclared ->
        [yes] { $seats } { AGREE($seats, one: "vote", other: "votes") }{ scenario-from } with all
       *[no] at most { $seats } { AGREE($seats, one: "vote", other: "votes") }{ scenario-from } from
    } the parties outside the government
    [abstaining] { $seats } { AGREE($seats, one: "abstention", other: "abstentions") }{ scenario-hedged-from }
    [pledged] { $seats } opposing it{ scenario-hedged-from }
   *[other] { scenario-figure }
}
scenario-rival = { $seats } for { $who }{ scenario-from }
scenario-count = { $figures }{ $chamber ->
    [none] { "" }
   *[other] { " " }in { $chamber }
}{ $step ->
    [none] { "" }
   *[other] { " " }at { $step }
}; { $is_motion ->
    [yes] it takes { $needed }{ common-lowered }
   *[no] { common-it-takes }
}{ scenario-from }{ $has_groups ->
    [yes] , with enough in each group
   *[no] { "" }
}
scenario-tally = { $is_motion ->
    [yes] the motion would have
   *[no] { $is_first_ballot ->
        [yes] at the earlier ballot there would be
       *[no] there would be
    }
} { $count }.
scenario-also = there would also be { $figures }.
scenario-motion = a motion of no confidence in { $who } would have { $count }.
scenario-secured = { $who } would{ scenario-still } have the votes to { $aim }{ $is_later ->
    [yes] { " " }at a later ballot
   *[no] { "" }
}{ $is_secret ->
    [yes] { " " }if the pledges held in a secret ballot
   *[no] { "" }
}, with { $count }.
scenario-blocked = { $who } { $was ->
    [same] still could not
    [none] could not
   *[other] could no longer
} { $aim } unless somebody broke a pledge, with { $count }.
scenario-possible = { $who } could { $aim }, but would need other votes than those of { $parties }, with { $count }.
scenario-quorum = { $is_met ->
    [yes] { $who } would have the quorum to { $aim }
   *[no] { $was ->
        [cannot] a boycott would no longer deny the quorum: { $who } could { $aim }
       *[other] { $who } could { $aim } if enough members came
    }
}, with { $count }.
scenario-deciders = { $deciders ->
    [none] { "" }
   *[other] , and it turns on { $deciders }, with nothing on record
}
scenario-unsure = { $who } could { $aim }, though not for certain, with { $count }{ scenario-deciders }.
scenario-more = { $missing ->
    [none] more support
   *[other] { SPELL($missing) } more { AGREE($missing, one: "vote", other: "votes") }
}
scenario-open = { $who } { $was ->
    [cannot] would no longer be blocked, but would need { scenario-more }
    [will] would no longer be sure of the votes
   *[other] would{ scenario-still } need { scenario-more }
} to { $aim }, with { $count }{ scenario-deciders }.
scenario-still = { $was ->
    [same] { " " }still
   *[other] { "" }
}
scenario-undeclared = { $seats ->
    [1] the one member
   *[other] { $are_all ->
        [yes] all
       *[no] { SPELL($missing) } of the
    } { SPELL($seats) } members
} with nothing on record ({ $parties })
scenario-joined = { $undeclared ->
    [none] { "" }
   *[other] , joined by { $undeclared }
}
scenario-survival = { $who } { $verdict ->
    [cannot] would{ scenario-still } lose
    [can] could{ scenario-still } lose
   *[will] would{ scenario-still } survive
} a vote of no confidence{ $verdict ->
    [can] { $is_constructive ->
        [yes] , but only if a majority agreed on a successor{ scenario-joined }.
       *[no] { " " }if the other parties united against it{ scenario-joined }.
    }
   *[other] { $is_constructive ->
        [yes] , which must elect a successor.
       *[no] .
    }
}

## Blocs. $before is an earlier number of seats, if it differs.

scenario-instead = { $before ->
    [none] {""}
   *[other] {" "}instead of { $before }
}
scenario-allies = { $government } would { $change ->
    [loses] lose its majority
    [gains] gain a majority
    [keeps] { $is_leaving ->
        [yes] keep its majority even
       *[no] have a larger majority
    }
   *[lacks] still lack a majority
} if { $parties } also { $is_leaving ->
    [yes] left
   *[no] joined
} its side, with { $seats } rather than { $before } of { $members } seats{ $has_support ->
    [yes] , counting outside support
   *[no] {""}
}; a majority is { $majority }.
scenario-bloc = { $bloc } would have { $seats } seats{ scenario-instead }
scenario-blocs = { $others ->
    [none] { scenario-largest-bloc }.
   *[other] { $is_unmoved ->
        [yes] { $others }, and { scenario-largest-bloc }.
       *[no] { scenario-largest-bloc }; { $others }.
    }
}
scenario-largest-bloc = { $largest } would { $is_tied ->
    [yes] tie as
   *[no] { $was_largest ->
        [yes] still be
       *[no] be
    }
} the largest { $counts_blocs ->
    [yes] bloc
   *[no] list
}{ $office ->
    [none] {""}
   *[other] , which names the { $office }
}, with { $claim ->
    [none] { $seats } seats{ scenario-instead }
   *[other] { $claim }
}
