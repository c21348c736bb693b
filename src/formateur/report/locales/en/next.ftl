### Dates to come, one that has passed, and outside pressure. In a list the date stands before the
### sentence, and $date is none.
### $has_passed: the date is after the end of the record, and before the day that was asked for.

next-event = { $title ->
    [none] { $what ->
        [election] the next { common-parliamentary } election
        [presidential_election] the presidential election
        [upper_house_election] the next election of the upper house
        [referendum] a referendum
        [first_sitting] the first sitting of the new parliament
        [budget] the vote on the budget
        [confidence_vote] a confidence vote
       *[handover] the handover of power
    }
   *[other] { $title }
}
next-when = { $is_latest ->
    [yes] due by { $date }
   *[no] { $is_day ->
        [yes] on { $date }
       *[no] due in { $date }
    }
}
next-scheduled = { $date ->
    [none] { $is_latest ->
        [yes] { $is_day ->
            [yes] Last possible day for { next-event }.
           *[no] Latest date for { next-event }.
        }
       *[no] { $title ->
            [none] { $what ->
                [election] { common-parliamentary } election.
                [presidential_election] Presidential election.
                [upper_house_election] Election of the upper house.
                [first_sitting] First sitting of the new parliament.
               *[other] { next-event } is due.
            }
           *[other] { $title }.
        }
    }
   *[other] { $title ->
        [none] { next-event } is { next-when }.
       *[other] { next-date-for-title } is { $date }.
    }
}
# A title may be a plural, such as "the provincial elections", so it is never a verb's subject.
next-date-for-title = { $is_latest ->
    [yes] The latest date for { $title }
   *[no] The date for { $title }
}
next-set = { common-date-first }{ $title ->
    [none] { next-event } was set for { $day }.
   *[other] the date for { $title } was set: { $day }.
}
next-missed-date = { $title ->
    [none] { $what ->
        [election] A { common-parliamentary } election
       *[other] { next-event }
    } was { $is_day ->
        [yes] { $is_latest ->
            [yes] due by { $date }
           *[no] set for { $date }
        }
       *[no] { next-when }
    }; its outcome is not on record.
   *[other] { next-date-for-title } was { $date }; the outcome is not on record.
}
next-missed-vote = The outcome of the vote of { $date } is not on record.
next-vote = { $purpose ->
    [confidence] A confidence vote follows on { $date }.
    [censure] A no-confidence vote follows on { $date }.
   *[other] The next attempt to { $task } is on { $date }.
}
next-sitting = { $is_open ->
    [yes] { $parliament } meets to { $task }.
   *[no] { $parliament } votes on whether to { $task }.
}
next-confidence-vote = The government faces a confidence vote.
next-further-ballot = If the vote fails, { $is_next ->
    [yes] another ballot follows, in which
   *[no] more ballots follow, and in the last
} { $needed ->
    [none] a simple majority is enough.
   *[other] { $needed } votes are enough.
}
next-more = { $has_failed ->
    [yes] {" "}more
   *[no] {""}
}
next-tries = { $tries ->
    [1] If the vote fails, a new election follows.
   *[other] { SPELL($tries) }{ next-more } defeats{ common-at-most }, counting this vote, would force a new election.
}
next-tries-at = { $tries ->
    [1] If { $vote } fails, a new election follows.
   *[other] If { $vote } fails { SPELL($tries) }{ next-more } times{ common-at-most }, a new election follows.
}
next-must-dissolve = { $parliament } has used up its attempts to { $task }, so { $actor } must dissolve it.
next-may-dissolve = { $actor ->
    [parliament] After a defeat, parliament would have to choose between trying again and its dissolution.
   *[other] A defeat would allow { $actor } to dissolve parliament.
}
next-retry = If the vote fails, parliament has { $period } to try again.
next-mandate = { $who ->
    [none] The
   *[other] { whose-start }
} mandate { $date ->
    [none] to form a government expires{ common-cite }.
   *[other] { $has_passed ->
        [yes] was due to expire on { $date }{ common-cite }; what happened then is not on record.
       *[no] expires on { $date }{ $extension ->
            [none] {""}
           *[other] {" "}and can be extended by up to { $extension }
        }{ common-cite }{ $consequence ->
            [dissolution] ; if it lapses, a new election follows.
           *[other] { next-dissolution }
        }
    }
}
next-penalty = { $extender ->
    [none] { next-consequence }
   *[other] , but { $extender } can extend it.
}
next-power = { $actor ->
    [none] parliament may be dissolved
   *[other] { $actor } may dissolve parliament
}
next-dissolution = { $consequence ->
    [dissolution] ; missing it means a new election{ common-provided }.
    [may_dissolve] ; after that { next-power }{ common-provided }.
   *[other] .
}
next-consequence = { $consequence ->
    [none] , but missing it carries no penalty.
    [act] ; after that { $actor } { $is_duty ->
        [yes] must
       *[no] may
    } act.
    [next_step] { $following ->
        [none] .
       *[other] ; if it is missed, the next step is { $following }.
    }
   *[other] { next-dissolution }
}
next-forming = forming a government
next-undated = The time limit for { $task } is { $period } from { $start }{ common-cite }{ $consequence ->
    [none] .
   *[other] { next-consequence }
}
next-late = The deadline for { $task }, { $date }, was missed by { SPELL($days) } { AGREE($days, one: "day", other: "days") }{ common-cite }.
next-deadline = { $date ->
    [none] Deadline for { $task }{ common-cite }{ $consequence ->
        [none] .
       *[other] { next-penalty }
    }
   *[other] The deadline for { $task } { $has_passed ->
        [yes] was { $date }{ common-cite }; whether it was met is not on record.
       *[no] is { $date }{ $is_latest ->
            [yes] { " " }at the latest
           *[no] { "" }
        }{ common-cite }{ next-penalty }
    }
}
next-overdue = The deadline for { $task } passed{ common-on-date }{ common-cite }{ $consequence ->
    [none] , without penalty.
    [may_dissolve] , so { next-power }{ common-provided }.
    [dissolution] , so the law calls for a new election{ common-provided }.
   *[other] .
}
next-period = { SPELL($amount) } { $unit ->
    [hour] { AGREE($amount, one: "hour", other: "hours") }
    [day] { AGREE($amount, one: "day", other: "days") }
    [working_day] { AGREE($amount, one: "working day", other: "working days") }
    [week] { AGREE($amount, one: "week", other: "weeks") }
    [month] { AGREE($amount, one: "month", other: "months") }
   *[year] { AGREE($amount, one: "year", other: "years") }
}
next-first-sitting = The new legislature first sits{ common-on-date }.
next-election-due = { $date ->
    [none] { $is_set ->
        [yes] Early { common-parliamentary } election.
       *[no] Last possible day for the early election.
    }
   *[other] { $is_set ->
        [yes] The election is on { $date }.
       *[no] The election is due by { $date }.
    }
}
next-term = The { $office }'s term ends.
next-rumour = Unconfirmed: { next-pressure }
next-pressure = { $envoy } of { $patron } { $is_reported ->
    [yes] reportedly{" "}
   *[no] {""}
}{ $hosts ->
    [none] paid a visit{ $place ->
        [none] {""}
       *[other] {" "}to { $place }
    }
   *[other] { $by_phone ->
        [yes] called
       *[no] met
    } { $hosts }{ $place ->
        [none] {""}
       *[other] {" "}in { $place }
    }
}{ common-on-date }.

## The outer legal limits of a formation. They are projected, so each says on what condition.

next-roughly = { $third ->
    [0] early { $month }
    [1] mid-{ $month }
   *[2] late { $month }
}
next-limit-extension = With the longest extension, { $who ->
    [none] the
   *[other] { POSSESSIVE($who) }
} mandate would end on { $date }.
next-limits = If no government is formed and every deadline runs out, { $dissolution ->
    [none] an election follows by about { $election }; it can come sooner.
   *[other] parliament is dissolved by about { $dissolution }{ $election ->
        [none] ; that can come sooner.
       *[other] , and an election follows by about { $election }; either can come sooner.
    }
}
next-limit-line = { $kind ->
    [extension] { $who ->
        [none] The
       *[other] { whose-start }
    } mandate expires, if it is extended in full (projected).
    [dissolution] Latest date for parliament's dissolution, if no government is formed; it can come sooner (projected).
   *[election] Latest date for a new election, if no government is formed; it can come sooner (projected).
}
next-projection = Projected to { $date }, with every period as long as the law allows. This is no date on record.
