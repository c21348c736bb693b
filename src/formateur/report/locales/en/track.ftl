### The forecast's track record.

track-title = The forecast's track record
track-lead = In { $number } hung parliaments since 2000, the real cabinet was among the forecast's five likeliest in { $five }.
track-first = It was the favourite in { $first }, against { $rule } for the rule that the incumbents stay. Parties governed about as often as their chances said, to within { SPELL($gap) } points on average.
track-polls = On the eve of { $number } German and Swedish elections, 95% intervals held { $model } of the results; those from sampling error alone held { $rule }.

track-heading = { $topic ->
    [cabinets] Who governs, beside simple rules
    [limits] Where it is weak
    [month] A government within 30 days, from day 63 of a wait, since 2008
    [month_countries] The same by country
    [misses] The worst misses
    [polls] From polls to seats, in Germany, its states and Sweden since 2017
    [chain] From polls to the cabinet, in German federal and Swedish elections
    [lists] From polls to seats and cabinets in other list systems, 2017 to 2024
    [countries] The same on the eve, by country
    [losses] Where the rule that the incumbents stay did better on the eve
    [votes] Whether the next vote passes
    [bands] What the words meant, on the eve of a vote
    [survival] Whether a cabinet is unchanged in a year, since 2000
    [talks] How long talks take in hung parliaments, since 2000
    [posts] Each party's posts in coalitions since 2017, given their total
    [calibration_parties] Chances that a party is in the cabinet, on polling day
    [calibration_parties_in_talks] Chances that a party is in the cabinet, during talks
    [calibration_favorites] Chances of the likeliest cabinet, during talks
    [calibration_month] Chances of a government within 30 days
    [calibration_majorities] Chances that a coalition wins a majority
    [calibration_survival] Chances that a cabinet is unchanged in a year
   *[saved] Saved before the outcome
}
track-column = { $column ->
    [sample] Cases
    [n] N
    [method] Method
    [brier] Brier
    [auc] AUC
    [c_index] C-index
    [first] Favourite
    [top_five] Top five
    [leader] Leader
    [where] Where
    [favorite] The favourite on polling day
    [cabinet] What came
    [days] Days before
    [since] Since
    [baseline] Incumbents stay
    [cabinets] Cabinets
    [wins] Beat the rule
    [verdict] The verdict alone
    [base_rate] One chance for all
    [band] To pass
    [passed] Passed
    [in_deadlocks] In two deadlocks
    [in_80] In 80%
    [in_95] In 95%
    [majority_brier] Brier, majority
    [threshold_brier] Brier, threshold
    [error] Error, posts
    [within_one] Within one
    [log_error] Error, log days
    [forecast] Forecast
    [observed] Happened
    [low] 95% from
    [high] To
    [forecasts] Days
    [ratio_range] Ratio (95% interval)
    [saved] Saved
    [version] Version
    [chances] Forecast
   *[outcome] Outcome
}
track-label = { $label ->
    [until_2023] Hung, 2000 to June 2023
    [since_2023] Hung, since June 2023
    [regions] German states
    [between_elections] Eve of a mid-term change
    [during_talks] Days of talks
    [before_last_days] Without the last three days
    [all_countries] All countries
    [tested_countries] Where cabinets are forecast
    [other_countries] Elsewhere
    [from_zero] Fitted from zero
    [eve] On the eve
    [eve_without_deadlocks] Of those, outside two deadlocks
    [eve_added] On the eve, votes not used to set the chances
    [three_days] Three days before
    [seven_days] Seven days before
    [proportional] In proportion to seats
    [no_floor] No floor
    [model] Formateur
    [no_statements] Without pledges and talks
    [incumbents] The incumbents stay
    [largest_and_nearest] Largest with neighbours
    [sampling_only] Sampling error only
    [base_rate] The same chance for all
   *[own_past] The country's own past
}

track-chances = { $question ->
    [election] In the cabinet after the election: { $chances }
   *[formation] In the cabinet: { $chances }
}
track-band = Unchanged in a year: { $band ->
    [2] highest
    [1] middle
   *[0] lowest
} band
track-lasted = { $has_lasted ->
    [yes] unchanged
   *[no] changed
}
track-pending = { $is_void ->
    [yes] a new election
   *[no] open
}
track-saved = These { $number } forecasts are on { $questions } questions. { $brier ->
    [none] No outcome is on record yet.
   *[other] The outcome is on record for { SPELL($scored) } of them. The Brier score is { $brier }; each question counts once, with the mean score of its forecasts.
}

track-withheld = Untested, and so kept only to be scored

track-limit-leader = On polling day it names the leading party no better than the rule that the largest party leads: { $model } against { $rule }, a gap of a few cases.
track-limit-markets = Betting markets did better in a small sample: on 18 questions their prices had a Brier score of 0.22, and Formateur 0.38. The questions were no random sample.
track-limit-elections = The days of talks come from { $scored } formations that brought a cabinet; { $number } waits in those countries are left out because they ended in an election. The chance within 30 days is scored on those too.
track-limit-month = Where cabinets are not forecast, that chance did no better than one chance for all, and clearly worse in { $places }. Answers give precedents there instead; the scores include those places.
track-exception = { $heading }: where it said { $forecast }, { $observed } came (95% interval { $low } to { $high }).
track-no-exception = In every other band, what was said lies within the 95% interval of what came.

track-note-scores = The Brier score is the mean squared error of the chances: 0 is perfect, and always saying 50% gives 0.25. AUC and C-index say how often what came had a higher chance than what did not: 0.5 is a coin. Favourite and Top five count the real cabinet; Leader, its head's party.
track-note-baselines = A simple rule gives each party the chance that such a party had in 1980 to 1999. Each forecast uses weights fitted before its day.
track-note-minority = Minority cabinets are somewhat too likely: the forecast gave them { $forecast } on average, and { $observed } came.
track-note-red-lines = A red line counts more than a pledge. Cabinets that break one were given { $forecast }, and { $observed } came; with one weight for both they would have had { $alike }. That changes the log score by { $gain } in { $number } formations, with a standard error of { $error }, which is no difference.
track-note-chain = In Germany and Sweden, only the rows since 2017 are wholly forward in time, and five elections prove little; on the eve the model is no better there than the simple rule. Nor does it name the very cabinet more often than that rule before a mid-term change.
track-note-hindsight = Several things flatter these scores. A party has one position for life, often from a later survey. Pledges, named leaders and alliances were recorded afterwards, and alliances mostly where the model had missed. The features were chosen with these cases in view, as were the values from which the weights of pledges and talks start; the rows “Fitted from zero” do without those values.
track-note-lists = In list systems the ranges are those of seats, and the outcome is the first cabinet, even one that fell at once, as Poland's did in 2023. Switzerland is scored but not forecast; Israel is forecast but not scored. The polls are those of APOPOD, by Filip van Laenen and contributors.
track-note-votes = A vote that is called open is scored as 50%, and only votes that were held count. The two deadlocks are Lebanon's of 2014 and Nepal's of 2010. Only the two outer bands have proved reliable, and on the votes that were not used to set the chances it did no better than the verdict alone.
track-note-settings = The floor on polling errors outside Germany and Sweden is chosen for each year from earlier elections. The allowance for a head whose vote is pledged is left out of the scores. Still chosen with hindsight: which party each polled name stands for, which parties count as regional, and the fixed chances of the next vote, which are tested only by the votes that were not used to set them.
track-plot-forecast = The forecast said
track-plot-observed = It happened
track-plot-key = Each dot is a tenth of the scale, larger for more forecasts, and its line is the 95% interval of what happened. On the diagonal, things happened as often as was forecast.
track-plot-title = Do the chances mean what they say?
track-plot-dot = Forecast { $forecast }, came { $observed }, in { $number } cases.
