### What another rule would have done.

reform-title = { $country } under another rule, not what happened
reform-new-election = { $formations ->
    [1] With the parties acting as they did, { $country } would have had to vote again.
   *[other] With the parties acting as they did, { $country } would have had to vote again in { SPELL($number) } of { SPELL($formations) } formations.
}
reform-never = With the parties acting as they did, { $country } would not have been deadlocked under either rule.
reform-deadlocked = { $is_same ->
    [yes] With the parties acting as they did, { $country } would have been deadlocked for { common-days } under either rule.
   *[no] { $days ->
        [0] With the parties acting as they did, { $country } would have been spared its { $actual } { AGREE($actual, one: "day", other: "days") } of deadlock.
       *[other] With the parties acting as they did, { $country } would have been deadlocked for { common-days } instead of { $actual }.
    }
}
reform-held = In { $country }, { $vote } would have had a quorum on { $date }, which it lacked.
reform-narrow = It would have been close to deadlock for { common-days }, against { $actual } on the record.
reform-assumption = Assumed: { $rule }.
reform-votes = { SPELL($number) } of the votes on record would have gone otherwise.
reform-heading = { $topic ->
    [formations] Days of waiting, as it was → as changed
    [dissolved] Parliament would have been dissolved
    [ended] Deadlocks that vanish
    [begun] Deadlocks that appear
    [kept] Deadlocks that stay
    [votes] Votes on record, under the other rule
   *[arithmetic] The arithmetic
}
reform-dissolved = On { $date }, with { common-days } of waiting still to come.
reform-period = { $days ->
    [1] { $first }.
   *[other] { $first } to { $last }: { common-days }.
}
reform-why = For the obstacles: formateur why { $formation } --date { $date } --goal government
reform-vote = { $date }: { $vote } { $would ->
    [pass] would have passed
    [fail] would have failed
    [open] would have had a quorum
    [not_open] would have lacked a quorum
    [not_be_needed] would not have been needed
    [need_a_successor] would have needed a successor
   *[go_to_a_run-off] would have gone to a run-off
} ({ $why }).
reform-more = And { SPELL($number) } more, which the JSON has.
reform-hardest = the hardest vote on the way, that for a speaker included
reform-quota = { $is_same ->
    [yes] For { $vote }, it still takes { $after } of { $members } to be sure of winning, and { $stop } can block.
   *[no] For { $vote }, it takes { $after } of { $members } to be sure of winning, instead of { $before }; { $stop } can block, instead of { $stop_before }.
}
reform-same-quotas = The numbers that win or block a vote stay as they are.
reform-caution = Under other rules the parties would have acted otherwise. Here every pledge stands as it was given, every member attends and votes as on the day, and a deadlock that vanishes changes nothing afterwards.
reform-terms = Deadlocked: the next vote, or any government, cannot succeed if every pledge on record is kept. Nearly so: it takes more than four in five of the undeclared members.
reform-only-votes = Only the other country's votes are taken over, not its time limits, nor who names a candidate.
