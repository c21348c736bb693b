### What the tools for assistants add to the reports.

assistant-page = Page: { $url }
assistant-nearest-page = Page: { $url } (the nearest: another day, or no assumptions)
assistant-no-seats = The seats are not on record, so no coalition can be counted.
assistant-events = { SPELL($number) } { AGREE($number, one: "event is", other: "events are") } on record{ $is_cut ->
    [yes] ; for the earlier ones, ask for an earlier day.
   *[no] .
}
assistant-not-daily = This record is not kept day by day; 'find' lists the formations that are.
assistant-doubt = { $is_unchecked ->
    [yes] This has not been checked against a source.
   *[no] This is uncertain.
}
assistant-in-force = { $is_cut ->
    [yes] In force (the latest; narrow them with 'about')
   *[no] In force
}
