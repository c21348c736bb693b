CLASSES <- c(string = "character", integer = "integer", number = "numeric", boolean = "logical", date = "Date")

read_formateur <- function(folder) {
  lapply(resources(folder), function(table) {
    rows <- utils::read.csv(
      file.path(folder, table$path),
      colClasses = unname(CLASSES[field_values(table, "type")]),
      na.strings = "", # NA is the name of a party
      check.names = FALSE,
      encoding = "UTF-8"
    )
    # An apostrophe keeps spreadsheets from running a name such as +Europa.
    text <- vapply(rows, is.character, TRUE)
    rows[text] <- lapply(rows[text], sub, pattern = "^'(\\s*[-=+@])", replacement = "\\1")
    rows
  })
}

codebook <- function(folder) {
  columns <- lapply(resources(folder), function(table) {
    data.frame(
      table = table$name,
      column = field_values(table, "name"),
      type = field_values(table, "type"),
      meaning = field_values(table, "description"),
      unit = field_values(table, "unit")
    )
  })
  do.call(rbind, unname(columns))
}

resources <- function(folder) {
  file <- file.path(folder, "datapackage.json")
  if (!file.exists(file)) {
    stop("there is no export in ", folder, "; write one: formateur export --world -o ", folder, call. = FALSE)
  }
  tables <- jsonlite::read_json(file)$resources
  names(tables) <- vapply(tables, `[[`, "", "name")
  tables
}

field_values <- function(table, key) {
  vapply(table$schema$fields, function(field) if (is.null(field[[key]])) NA_character_ else field[[key]], "")
}
