### Routes: who would vote with whom, the count, and who would have to give up what.

routes-title = { $number ->
    [0] Routes
    [one] The route with least to give up
   *[other] Routes, least to give up first
}

routes-title-on-paper = { $number ->
    [one] A route on paper
   *[other] Routes on paper, least to give up first
}

## The coalition. $partners is a list of the roles below, and $count one of the counts.

routes-total = { $leader ->
    [none] there would be
   *[other] { $leader } would have
} { $count }
routes-with = With { $partners }, { routes-total }.
routes-alone = { $leader } alone would have { $count }.
routes-pledged = On the pledges already made, { routes-total }.
routes-boycott-ends = If { $parties } ended { AGREE($parties, one: "its", other: "their") } boycott, there would be { $count }.
routes-all-attend = Those who are not boycotting could meet the quorum of { $quorum }, with { $count }.
routes-role = { $role ->
    [outside] { $parties } giving outside support
    [abstains] { $parties } abstaining
    [absent] { $parties } staying away
    [attends] { $parties } attending
   *[for] { $parties }{ $is_alone ->
        [yes] { "" }
       *[no] { " " }in favour
    }
}
routes-votes = { $votes } { AGREE($votes, one: "vote", other: "votes") }
routes-votes-in = { routes-votes } in { $chamber }
routes-votes-to = { routes-votes } to { $against }
routes-votes-most = { routes-votes }, more than any rival
routes-votes-tied = { routes-votes }, exactly half
routes-against = at most { $against } { AGREE($against, one: "lawmaker", other: "lawmakers") } against, short of the { $required } needed to { $is_censure ->
    [yes] topple the government
   *[no] block
}
routes-if = { $count }, but only if { $who } { AGREE($who, one: "changes", other: "change") } course
routes-at-ballot = { $count } at { common-later-ballot }
routes-present = up to { $present } lawmakers present

## What it takes. A $concession is a pledge-concession.

routes-concession = { $who } would have to { $concession }.
routes-concessions = { $who } would have to { $concession }, and { $other } to { $other_concession }.
routes-many-concessions = { $who } would { $is_several ->
    [yes] each
   *[no] { "" }
} have to go back on { $is_several ->
    [yes] a pledge
   *[no] several pledges
}.
routes-rule = { $rule } would have to be set aside.
routes-custom = The custom that the post of { $office } goes to { $whom } would have to be set aside.
routes-rule-and-pledges = { $who } would have to give way, and a ruling or custom be set aside.
routes-quorum-first = { $vote } would first need its quorum.
routes-shunned = A government party has ruled out relying on { $parties }.
routes-defectors = At least { SPELL($needed) } of the { $seats } lawmakers concerned would have to do so.
routes-defectors-in = It would take { SPELL($needed) } of those { $seats } members in { $chamber }.
routes-swap = { $others } could take the place of { $replaced }.
routes-swap-breaks = { $others } could take the place of { $replaced }, but { $who } would then have to { $concession }.
routes-swap-concedes = { $others } could take the place of { $replaced }, but would have to { $concession }.

routes-doubtful = That rests on reports of low confidence.

## Why a route is ranked lower; $rule is a name from route_rules.py.

routes-demoted = Marked down: { $rule ->
    [failed_candidate] its leader has already tried and failed
    [disowned_candidate] its leader's own party has backed somebody else, or said that it stays out
    [against_custom] custom gives the post to another community
    [minor_party_leads] it is not led by one of the largest parties
    [drops_own_candidate] a party would desert its own candidate
    [splits_joint_group] it would split a joint group
    [ally_walks_out] an ally would have to withhold its votes
    [far_from_leader] it needs a party that is politically far from the leader's
    [far_from_government] it needs a party that is not known to be near the government
    [shunned_rival] the leading party has ruled out its main rival
    [junior_partner_leads] a larger party would serve under a smaller one
    [unseats_own_head] the largest party would replace its own head of government
    [just_parted] it joins parties that have just parted
    [unlikely_newcomer] it needs a new partner in mid-term that is small, not known to be near, or the main rival
    [no_crisis] it takes a broken red line or independents' votes while a government is in office
    [opposite_ends] it joins parties from opposite ends of the chamber
    [same_government] it brings in no party from outside the present government and its supporters
    [shunned_party] the government has a way without a party that it shuns
    [same_partners] an earlier route has the same partners
    [talks_collapsed] talks between these parties have collapsed
    [spans_chamber] a third of the chamber or more sits between its parties
    [skips_neighbours] it passes over parties that sit between its partners
    [main_rival] it needs the leader's main rival to go back on a pledge
    [needless_breach] it breaks a pledge, which a route that is about as easy avoids
    [part_of_talks] it wins over nobody whom the coalition in talks does not have
    [no_mandate] somebody else holds the mandate
    [outside_talks] another coalition is being negotiated
    [far_costlier] it asks far more of the parties than the first route
    [opponent_relents] it breaks a pledge, which another route avoids
    [on_paper] it asks a great deal of the parties
    [tied_vote] the vote would be tied
    [leaver_returns] it needs a party that left the government's side in the last year
   *[other] { $rule }
}.
routes-variant = It only varies an earlier route, or asks more of the parties.

## Routes to another goal than the brief's

routes-goal = { $kind ->
    [successor] replacing the government in office
   *[government] all the remaining steps to a government
}
routes-other-goal = { $is_alike ->
    [yes] These routes are for other ballots than those of “brief” and “why”, and are numbered separately.
   *[no] These routes are for { $goal }; those of “brief” and “why” are for { $usual }, and are numbered separately.
}

## If no route is taken

routes-none = { $reason ->
    [successor] No other government is within easy reach in this parliament.
    [unfinished] The search stopped before it found a route; there may be one.
   *[impossible] No route exists, whatever the parties give up.
}
routes-unknown = { $number ->
    [0] there is no route on that day
    [one] there is no such route; the only one is:
   *[other] there is no such route; they are numbered 1 to { $number }:
}
routes-unknown-more = The option --all of why and coalitions lists the others.
routes-limit = The search stopped after { SPELL($number) } { AGREE($number, one: "route", other: "routes") }; there may be more.
routes-otherwise = If no government can be formed, the last resort is a new election.

## The bar

routes-row = { $side ->
    [for] For
    [abstains] Abstaining
    [attends] Attending
   *[against] Others
}
routes-threshold = { $counts ->
    [present] quorum { $seats }
    [against] { $seats } against would block
   *[in_favour] { $seats } needed
}
routes-arithmetic = This is only arithmetic: the record has no pledge from { $parties } to take part.
