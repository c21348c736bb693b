### How a government ended, or survived. In a timeline the date stands before it, and $date is none.

crisis-when = { common-on-date }{ $other ->
    [none] {""}
   *[other] {" "}(another source has { $other })
}
crisis-the = { $opens ->
    [yes] { POSSESSIVE($country) }
   *[no] the
}
crisis-government = { $who ->
    [none] the government
   *[other] { whose-start } government
}
crisis-office = { $opens ->
    [yes] { POSSESSIVE($country) } { $office }
   *[no] { $office }
}
crisis-acting = acting { $office }
crisis-titled = { crisis-the } { $office }, { $who },
crisis-holder = { $who ->
    [none] { crisis-the } { $office }
   *[other] { $opens ->
        [yes] { crisis-titled }
       *[no] { $is_head ->
            [yes] { who-start }
           *[no] { $follows ->
                [yes] { he }
               *[no] { crisis-titled }
            }
        }
    }
}
crisis-by = { $by ->
    [none] {""}
   *[other] {" "}by { $by }
}{ crisis-when }

## Votes. $ayes are for the government, however the motion was worded.

crisis-house = { $house ->
    [lower] { crisis-the } lower house
    [upper] { crisis-the } upper house
   *[other] { $parliament }
}
crisis-tally = { $ayes ->
    [none] { $noes ->
        [none] {""}
       *[other] { $motion ->
            [censure] : the motion won { $noes } votes
           *[confidence] , with { $noes } votes against the government
        }
    }
   *[other] , with { $ayes } votes for the government{ $noes ->
        [none] {""}
       *[other] {" "}and { $noes } against
    }
}
crisis-vote = { crisis-government } { $outcome ->
    [lost] lost
   *[won] { $motion ->
        [censure] survived
       *[confidence] won
    }
} { $matter ->
    [none] { $motion ->
        [censure] a no-confidence vote
       *[confidence] a confidence vote
    }
   *[other] a vote on { $matter }
} in { crisis-house }{ crisis-when }{ $is_outvoted ->
    [yes] , by { $winners } votes to { $losers }
   *[no] { crisis-tally }
}.

## Other ends

crisis-exit = { $parties } { $do ->
    [leave] left
   *[withdraw] withdrew support from
} { crisis-the } government{ crisis-when }.
crisis-notice = { $who ->
    [none] { crisis-the } government announced its resignation{ crisis-when }
   *[other] { who-start } { $is_final ->
        [yes] announced{ crisis-when } a decision to resign as { crisis-office }
       *[no] offered{ crisis-when } to resign as { crisis-office }
    }
}.
crisis-resigned = { $who ->
    [none] { crisis-the } government resigned
   *[other] { who-start } resigned as { crisis-office }
}{ crisis-when }{ common-because }.
crisis-deposed = { crisis-holder } was ousted as party leader{ crisis-by }.
crisis-impeached = { crisis-holder } was impeached{ crisis-by }.
crisis-suspended = { crisis-holder } was suspended from office{ crisis-by }.
crisis-dismissed = { crisis-holder } was dismissed{ crisis-by }.
crisis-removed = { crisis-holder } was removed from office{ crisis-by }.
crisis-coup = { crisis-holder } was overthrown in a coup{ crisis-by }.
crisis-overthrown = { crisis-holder } was overthrown{ crisis-by }.
crisis-died = { crisis-holder } died{ crisis-when }.
crisis-killed = { crisis-holder } was killed{ crisis-by }.
crisis-ended = { crisis-government }{ $opens ->
    [yes] {" "}in { $country }
   *[no] {""}
} came to an end{ crisis-when }; the record does not say how.

## Recoveries

crisis-stays = It was settled{ crisis-when } that { crisis-holder } would stay in office.
crisis-acquitted = { crisis-holder } { $by ->
    [none] survived impeachment proceedings
   *[other] was acquitted
}{ crisis-by }.
crisis-reinstated = { crisis-holder } was reinstated{ crisis-by }.
