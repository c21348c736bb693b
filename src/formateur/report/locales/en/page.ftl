### What pages say in addition to the reports.

## The hemicycle: under the number in its middle, and in its key

page-count-vote = { $kind ->
    [quorum] { $most ->
        [yes] can attend at most
       *[no] will attend
    }
    [against] against
   *[for] in favour
}
page-count-result = { $kind ->
    [quorum] attended
    [against] voted against
   *[for] voted in favour
}
page-count-government = back the government
page-count-dated = { $month ->
    [none] when last counted
   *[other] in { $month }
}
page-count-coalition = in the coalition
page-count-upper = in { $chamber }
page-count-chamber = members
page-wider-total = { $kind ->
    [against] { $seats } presumed
   *[for] { $seats } with partners
}
page-gap = { $state ->
    [short] { $seats } short
    [open] { $seats } to go
    [over] { $seats } over
    [spare] { $seats } to spare
   *[reached] just reached
}
page-side-quorum = { $side ->
    [0] will attend
    [1] undeclared
   *[2] boycott
}
page-side-for = { $side ->
    [0] for
    [1] { $partners ->
        [none] undeclared or abstaining
       *[other] partners, undeclared or abstaining
    }
   *[2] against
}
page-side-against = { $side ->
    [0] against
    [1] { $partners ->
        [none] undeclared
       *[other] presumed against, or undeclared
    }
   *[2] not against
}
page-side-government = { $side ->
    [0] government
    [1] outside support
   *[2] others
}
page-key-chamber = From the left
page-key-rest = Other seats: { $seats }
page-key-others = the rest
page-mark = { $mark ->
    [inferred] inferred
    [conditional] on conditions
    [added] added by { common-you }
    [both] assumed, or added by { common-you }
   *[assumed] not on record
}
page-source = { $publishers ->
    [none] Source: Formateur
   *[other] Source: Formateur, from { $publishers }
}
page-headline = { $basis ->
    [own] With own events: { $text }
    [file] From an own file: { $text }
    [scenario] Assumed: { $text }
   *[record] { $text }
}
page-seats-dated = Seats{ common-as-counted }.
page-caveat = { $basis ->
    [own] With { page-whose } own events, which are not on Formateur's record.
    [file] From { page-whose } own file, not from Formateur's record.
   *[scenario] An assumption, not the record.
}

## The coalition builder. The script puts numbers and names in the place of [words in brackets].

page-vote = { $kind ->
    [investiture] Investiture
    [president] Electing the president
    [censure] No confidence
    [confidence] Confidence
    [budget] Budget
    [bill] A bill
    [amendment] Amending the constitution
    [veto] Overriding a veto
    [impeachment] Impeachment
   *[dissolution] Dissolving parliament
}
page-choice = { $choice ->
    [cabinet] In the cabinet
    [for] For
    [supports] Outside support
    [abstains] Abstains
    [attends] Attends
    [undeclared] Undeclared
    [absent] Absent
   *[against] { $mode ->
        [majority] Outside
       *[other] Against
    }
}
page-verdict-passes = { $kind ->
    [majority] a majority
    [quorum] the quorum is met
    [against] too few to block it
   *[for] enough
}
page-verdict-open = { $kind ->
    [majority] [short] short of a majority
    [quorum] the quorum is within reach, if [short] of the undeclared come
    [against] the undeclared could still block it
    [groups] not enough without some of the undeclared
   *[for] [short] short
}
page-verdict-fails = { $kind ->
    [majority] [short] short of a majority
    [quorum] [gap] short of the quorum
    [against] enough to block it
    [groups] not enough in every group that must agree
   *[for] [short] short
}
page-verdict-later = too few at this ballot, and enough at a later one
page-verdict-unmet = not enough, because the rule asks for more than this number
page-label-passes = { $kind ->
    [quorum] quorum met
    [against] not blocked
   *[other] enough
}
page-label-open = { $kind ->
    [quorum] within reach
    [against] undecided
    [groups] undecided
   *[other] [short] short
}
page-label-fails = { $kind ->
    [quorum] [gap] short
    [against] blocked
    [groups] not enough
   *[other] [short] short
}
page-label-later = enough later
page-label-unmet = not enough
page-line = [line] needed
page-line-against = [blocking] against would block
page-breaks = { $number ->
    [0] { "" }
   *[other] , { $is_passing ->
        [yes] but
       *[no] and
    } this breaks { SPELL($number) } { $number ->
        [one] pledge
       *[other] pledges
    }
}
page-may-break = { $number ->
    [0] { "" }
   *[other] , { $is_passing ->
        [yes] but
       *[no] and
    } this may break { SPELL($number) } { $number ->
        [one] pledge
       *[other] pledges
    }
}
page-counted = { $kind ->
    [against] against { $who }
   *[for] for { $who }
}
page-rule = { $step } needs { $needs }.
page-rule-majority = Held against a majority of all seats{ common-as-counted }; to bring a government down can take more.
page-firmness = { $firmness ->
    [red_line] Red line.
    [inferred] Inferred, not stated.
   *[pledge] { "" }
}
page-which = See which
page-unchanged = As on record.
page-rebels = Rebels in [name]: [rebels].
page-dropped = Given up: [pledge]
page-link-older = This link was made on the record of [then]; this page has the record of [now].
page-link-count = The count was [then], and is now [now].
page-link-subject = It was about another vote, so its choices are not applied.
page-link-party = “[name]” is no longer a group of this chamber, and is left out.
page-link-choice = “[name]” is not a choice at this vote, and is left out.
page-link-rebels = [name] cannot have [rebels] rebels, so they are left out.
page-link-same = [name] is now so on the record.
page-link-pledge = A pledge that it gave up is no longer on record.
page-link-seats = Its seats add up to [then], but this chamber has [now], so they are not shown.
page-poll-seats = The seats are counted from a poll that a reader has typed in.
page-poll-title = Who would have a majority in { $chamber } if this poll came true?

## A day

page-dateline = { $weekday } { $date }{ $days ->
    [none] { "" }
    [0] , election day
   *[other] , { common-days } after the election
}
page-as-of = As of { $date }, the latest day on record
page-head-of-state = { $title ->
    [none] The head of state is { $who }.
   *[other] The head of state is { $title } { $who }.
}
page-on-bill = { $title }: positions on a government bill
page-title = { $topic ->
    [steps] The steps to a government
    [dates] Later dates
    [thresholds] Votes between elections
    [events] What has happened
    [visits] Visits from outside
    [ballots] The votes so far
    [seat_changes] Seats before the election, and now
   *[governments] Governments since 1945
}
page-column = { $column ->
    [step] Step
    [note] What it takes
    [article] Article
    [vote] Vote
    [needs] Needs
    [has] Seats
    [had] Seats when last counted
    [result] Result
    [party] Party
    [before] Before
    [seats] Now
    [change] Change
    [since] From
    [head] Head of government
    [end] How it ended
    [parties] Parties in the cabinet
   *[wait] Days after the election
}

## The procedure

page-law-election = Election of parliament
page-law-term = at least every { SPELL($years) } years
page-law-deadlock = If nobody succeeds
page-law-new-election = a new election
page-law-direct = The voters choose who governs, not parliament
page-law-appointed = The government is appointed, without a vote
page-decision = { $kind ->
    [censure] no confidence
    [confidence] confidence
    [budget] the budget
    [bill] a bill
    [amendment] amending the constitution
    [veto] overriding a veto
    [dissolution] dissolution
   *[impeachment] impeachment
}
page-needs = { $needs } in { $chamber }{ $is_constructive ->
    [yes] , for a successor
   *[no] { "" }
}
page-has = { $side ->
    [government] Government { $seats }
   *[others] All others { $seats }
}

## History

page-ballot = { $who ->
    [none] { $date }: { $vote }
   *[other] { $date }: { $vote }, { $who }
}
page-result = { $outcome ->
    [passed] Passed
    [failed] Failed
    [tie] Tied
    [no_quorum] No quorum
   *[void] Void
}{ $number ->
    [none] ; the numbers are not on record
   *[other] : { $number } { $counts ->
        [present] attended
        [against] against
       *[in_favour] in favour
    }
}
page-head = { $who ->
    [none] No head on record
   *[other] { $who }
}{ $title ->
    [none] { "" }
   *[other] , { $title }
}{ $status ->
    [acting] , acting
    [caretaker] , caretaker
    [junta] , junta
   *[none] { "" }
}
page-by = by { $month }
page-end = { $cause ->
    [election] election
    [dissolution] parliament dissolved
    [partner_left] a partner left
    [gave_notice] resignation announced
    [deposed] ousted as party leader
    [impeached] impeached
    [lost_vote] lost a vote
    [resigned] resigned
    [dismissed] dismissed
    [suspended] suspended
    [removed] removed from office
    [coup] coup
    [overthrown] overthrown
    [died] died
    [killed] killed
   *[ended] cause unknown
}, { $date }
page-span = { $until ->
    [none] since { $since }
   *[other] { $since } to { $until }
}
page-whose = { KEEPER() ->
    [desk] the desk's
   *[user] the user's
}
