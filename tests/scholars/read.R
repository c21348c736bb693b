# Run by test_r.py in a folder with two exports.
library(formateur, lib.loc = ".")
options(warn = 2)

world <- read_formateur("world")
ballots <- read_formateur("iraq")$ballots
cabinets <- world$formations
writeLines(c("party,until,short,name,native", "ITA:eu,2020-01-01,,'+EU,"), "world/names.csv")

stopifnot(
  identical(as.integer(cabinets$ended - cabinets$started), cabinets$duration),
  "Pedro S\u00e1nchez" %in% cabinets$leader,
  is.character(world$links$party),
  identical(ballots$present[ballots$recorded == "no_quorum"], c(58L, 202L, 176L)),
  is.logical(ballots$held),
  identical(read_formateur("world")$names$name, "+EU"),
  with(world$cabinets, all(abs(seat_share - 100 * seats / members) < 1e-12, na.rm = TRUE)),
  identical(subset(codebook("world"), table == "formations")$column, names(cabinets)),
  grepl("formateur export", try(read_formateur("nowhere"), silent = TRUE))
)

cat(jsonlite::toJSON(lapply(world, function(table) c(nrow(table), sum(is.na(table))))))
