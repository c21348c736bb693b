\name{read_formateur}
\alias{read_formateur}
\alias{codebook}
\title{Read an Export of Formateur}
\description{Days come as dates, numbers as numbers, and what is not known as \code{NA}.}
\details{
Language models compiled the record that ships with Formateur from the cited sources and public data sets.
No person has checked it. Entries that users or publishers add are their own.
}
\usage{
read_formateur(folder)
codebook(folder)
}
\arguments{\item{folder}{What \command{formateur export -o FOLDER} wrote.}}
\value{
\code{read_formateur}: a list of data frames, by name.

\code{codebook}: a data frame with the type and meaning of every column.
}
\examples{
\dontrun{
world <- read_formateur("world")
aggregate(duration ~ type, world$formations, median)
}
}
