### What a statement rests on: sums, rules and models, and how a page shows them.

## Sums. $sum is such as "CDU 164 + SPD 120 = 284".

evidence-quorum = { $members } members − { $away } boycotting{ $opposed ->
    [0] {""}
   *[other] {" "}− { $opposed } against
} = { $present }; the quorum is { $quorum }.{ $promised ->
    [0] {""}
   *[other] {" "}Expected to attend: { $promised }.
}{ $backing ->
    [0] {""}
   *[other] {" "}In favour: { $backing }.
}
evidence-side = { $side ->
    [for] For
    [for_if] For, on conditions
    [abstains] Will not oppose
    [presumed] Outside the government
    [withholds] Will not vote for
    [rival] For the strongest rival
    [other_candidates] For other candidates
    [against] Against
    [against_if] Against, on conditions
    [boycotts] Boycotting
   *[undeclared] None on record
}: { $sum }.
evidence-vote = { $sides } { $rule ->
    [absolute] It takes { $needed } votes.
    [negative] It takes { $needed } votes against to defeat it{ common-lowered }.
    [relative] It takes { $needed } votes{ $lowered_by ->
        [0] {" "}if all members vote
       *[other] { common-lowered }
    }.
   *[plurality] Most votes win.
}
evidence-partners = Partners: { $sum }, which makes { $total }.
evidence-group = Among { $group }, { $backing } of { $members } are in favour and { $refusing } refuse{ $needed ->
    [none] .
   *[other] ; it takes { $needed }.
}
evidence-seats = { $sum } of { $members } seats; a majority is { $majority }.
evidence-route = { $sides }{ $threshold ->
    [none] {""}
   *[other] {" "}The threshold: { $threshold }.
}
evidence-days = From { $first } to { $last }: { common-days }.
evidence-search = A search of the combinations of parties, under the rule and the pledges.
evidence-game = Counted over the coalitions of the parties, from their seats and the rule.
evidence-scenario = The count on record, compared with the count under the assumptions.
evidence-record = Counted from the events on record.
evidence-table = Counted from the rows of this answer's tables.
evidence-deadlock = By the talks, votes and pledges on record, an attempt has failed or lacks the votes, and no other with a way to win has begun.
evidence-waits = Counted from the elections and governments on record.
evidence-polls = A weighted average of the polls. { $credits }
evidence-model = Formateur's model of { $model ->
    [vote] votes on their eve
    [survival] how long cabinets last
    [talks] how long talks last
    [month] when long waits end
    [posts] how posts are shared, after Gamson's law
    [polls] seats and cabinets from polls
   *[cabinets] which cabinets form
}. { $score }
evidence-score-talks = Track record: of { $number } waits, { $share } ended within its 80% range.

## Facts

evidence-article = { $law }{ $cite ->
    [none] .
   *[other] : { $cite }.
}
evidence-amendment = { $by ->
    [none] {""}
   *[other] { $by }:
} { $says ->
    [none] { $cite }
   *[other] { $says } ({ $cite })
}
evidence-custom = The custom on who is { $office }
evidence-header = The { $subject ->
    [seats] seats
    [holders] holders of offices
   *[government] government
} with which the record opens

evidence-title = All the evidence
evidence-line = { $text }{ $date ->
    [none] .
   *[other] {" "}({ $date }).
}

## On a page

evidence-kind = { $kind ->
    [calculation] Calculated by Formateur
    [forecast] Forecast by Formateur
   *[fact] On record
}
evidence-basis = { $basis ->
    [inferred] inferred by us
    [reported] reported
   *[stated] stated
}
evidence-mark = Evidence { $label }{ $is_doubted ->
    [yes] ? Unverified
   *[no] { "" }
}
evidence-unchecked = { $fields ->
    [none] unverified
   *[other] { $is_used ->
        [yes] unverified: { $fields }
       *[no] unverified, but not used here: { $fields }
    }
}
evidence-added = Added by { $who }
evidence-assumed = not on the library's record

## What is in doubt. $field is a key of an event, and $words that key with spaces.

evidence-field = { $field ->
    [date] the day
    [head] the head
    [head_of_state] the name
    [who] the name
    [party] the head's party
    [cabinet] the parties
    [support] the outside support
    [how] the way to office
    [since] the start of the tenure
    [vote] the vote
    [members] the chamber's size
    [seats] the seats
    [due] the date
    [title] the title
    [status] the status
    [note] the note
    [do] what was done
    [parties] the parties
    [sitting] the day of the vote
    [until] the end
    [depth] the extent
    [provisional] the standing
    [step] the stage of the procedure
    [election] the election date
    [first_sitting] the first sitting
   *[other] the detail “{ $words }”
}
# $noun is the kind of an event or of another fact; $details are its days, authors or articles.
evidence-noun = { $noun ->
    [ruling] { AGREE($number, one: "ruling", other: "rulings") }
    [position] { AGREE($number, one: "position", other: "positions") }
    [government] { AGREE($number, one: "government", other: "governments") }
    [election] { AGREE($number, one: "election", other: "elections") }
    [count] { AGREE($number, one: "count", other: "counts") } of seats
    [seats] { AGREE($number, one: "change", other: "changes") } of seats
    [talks] talks
    [agreement] { AGREE($number, one: "deal", other: "deals") }
    [ballot] { AGREE($number, one: "vote", other: "votes") }
    [dispute] { AGREE($number, one: "dispute", other: "disputes") }
   *[report] { AGREE($number, one: "report", other: "reports") }
}
evidence-subject = { $noun ->
    [rule] { $details ->
        [none] the rules
       *[other] the rules in { $details }
    }
    [cabinet] who has been behind the government since { $details }
    [scheduled] the { AGREE($number, one: "date", other: "dates") } of { $details }
    [profile] who is who
    [custom] the customs
    [header] the facts with which the record opens
   *[other] { $details ->
        [none] a report
       *[other] the { evidence-noun } of { $details }
    }
}
evidence-more = { SPELL($number) } more
evidence-doubt = { $fields ->
    [none] { evidence-subject }
   *[other] { $fields } of { evidence-subject }
}
evidence-blocking = Without { $blocking } of the members, fewer than { $needed } are left.
