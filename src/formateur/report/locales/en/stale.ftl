### What in the record is overdue or old.

stale-title = What is overdue or old on { $date }
stale-headline = { $number ->
    [0] Nothing is overdue or old.
    [1] One fact wants looking at.
   *[other] { $number } facts want looking at.
}
stale-kind = { $kind ->
    [passed] Dates that have passed without an outcome
    [open] Formations that are open
    [counts] Seats that are missing, or older than the last event
   *[unread] Not read up on for three months
}
stale-date = What came of { $event }?
stale-election = the parliamentary election
stale-vote = { $body } was called to { $task }. How did it go?
stale-mandate = { $who ->
    [none] A
   *[other] { POSSESSIVE($who) }
} mandate to form a government was due to expire. What came of it?
stale-deadline = The deadline for { $task } was up. Was it met?
stale-oath = { $who ->
    [none] A new government has won its vote. Has it
   *[other] { $who } has won the vote. Has the government
} taken office?
stale-open = A new government was still awaited. What has happened since?
stale-chamber = { $chamber ->
    [upper] the second chamber
   *[lower] the first chamber
}
stale-no-seats = The seats of { stale-chamber } are not on record.
stale-count = The seats of { stale-chamber } are older than the event of { $date }.
stale-unread = Who governs, and with whom?

## Bringing some countries up to date.

stale-attention = { $number ->
    [0] { $total ->
        [1] This country is up to date.
       *[other] All { $total } countries are up to date.
    }
    [1] { $total ->
        [1] This country needs
       *[other] 1 of { $total } countries needs
    } your attention.
   *[other] { $number } of { $total } countries need your attention.
}
stale-answer = { $label }: { $command ->
    [none] in the inbox of formateur serve
   *[other] { $command }
}
stale-later = { $number ->
    [1] One more question follows
   *[other] { $number } more questions follow
} your answer.
stale-checks = Has anything happened here? If you have read the news, say so
stale-check = { $name }, known to { $date }: { $command }

## News reports that are not in the record. No message says that there are none.

stale-reports-title = Newer reports
stale-reports = { $number ->
    [1] One report since { $date } has not been checked or entered:
   *[other] { $number } reports since { $date } have not been checked or entered. The newest:
}
stale-reports-undated = { $number ->
    [1] One report has not been checked or entered:
   *[other] { $number } reports have not been checked or entered. One of them:
}
stale-undated = undated
stale-confirmed = On { $date }, Wikidata still had { $head } in office.
stale-reports-all = { $number ->
    [1] One report has
   *[other] { $number } reports have
} not been checked or entered. Feeds miss much, so other things may have happened too.
stale-reports-marked = { $mark } Newer reports, not yet checked or entered: { $places }.

## What became of the user's events.

stale-merged-title = Your events on { $place }
stale-merged = { $number ->
    [0] You have added no event.
   *[other] { $kept } kept, { $paired } paired with one on record, { $aside } set aside.
}
stale-merged-status = { $status ->
    [kept] Kept
    [in_doubt] Kept, but is it a further vote?
    [paired] Paired: the one on record counts
    [differs] Paired, with differences: the one on record counts
    [set_aside] Set aside
    [invalid] Set aside as impossible
   *[dropped] Left out by you
}
stale-merged-event = No. { $number }, { $date }: { $text } ({ $file }, line { $line }) { $reason }
stale-overrule = To overrule one, repeat this command with --keep NUMBER or --drop NUMBER.
