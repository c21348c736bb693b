"""What the headings of a table of results say, in the languages of many election commissions."""

import re
from collections.abc import Callable, Sequence
from datetime import date, timedelta

from formateur.importers.results.result_table import YEAR
from formateur.spelling import fold_text

# Patterns for a part of a heading, in lower case and without accents.
PARTY_HEADING = re.compile(
    r"part(y|ei|i|ij)|\blist|group|grup|fra[ck]ti|caucus|affiliation|stran[ak]|erakond|puolue"
    r"|komitet|nuance|candidatura|парти|κομμα|党|정당|מפלגה|حزب"
)
OTHER_PARTY_HEADING = re.compile(r"second|runner|trailing|loser|previous|former|incumbent|sitting")
WINNER_HEADING = re.compile(r"winn|first|leading|elected")
SEAT_HEADING = re.compile(
    r"seat|\bwon\b|\bmps\b|members|elected|manda[at]|sitze|zetel|siege|\belus\b|escan|seggi|eletti"
    r"|d[ei]put|eleit|paik[ak]|kohad|kohti|kresl|vekil|kursi|мандат|мест|εδρ|議席|의석|מנדט|مقاعد"
)
VOTE_HEADING = re.compile(
    r"vot[eoi]|ballot(?! ?(order|pos|n[ou]))"
    r"|stimm|stemm|voix|suffrag|rost|g.os|hlas|szavaz|aani|haal|голос|ψηφ|票|קולות"
)
NO_SEAT_HEADING = re.compile(
    r"%|\+|±|per ?cent|pro[zc]ent|share|change|diff|gain|los[st]|prev|before|\blast\b(?! count)"
    r"|vorperiode|bisher|vorher|sortant|outgoing|dissolution|contested|candidates"
    r"|\b(id|nr|no|code|rank)\b"
)
NOT_WON_HEADING = re.compile(r"lead|ahead|project|forecast|exit ?poll|prognos|estimat")
COUNT_HEADING = re.compile(  # no word for seats, but it may head tonight's
    r"result|ergebnis|uitslag|count(?![ry])|called|declared|so far|\b(now|new|neu)\b|tonight|live"
    r"|final|provisional|aktuell|(?<!\d)(19|20)\d\d(?!\d)"
)
TOTAL_HEADING = re.compile(r"total|gesamt|\ball\b|\bsum|celkem|razem")
# Patterns for a whole cell. A mark says no more than its heading does.
WON = re.compile(r"won|win|winner|elected|elue?|gewahlt|eleit[oa]|elect[oa]|elett[oa]|gekozen")
MARK = re.compile(r"y|yes|true|1|x|\*|ja|oui|si|sim|tak")
LATE_COUNT = timedelta(days=60)  # a count in January may be of last year's election


def heading_words(heading: str) -> str:
    """Return a heading as the patterns take it."""
    return fold_text(re.sub(r"(?<=[a-z])(?=[A-Z])|_", " ", heading))


def without_other_years[Part](
    parts: Sequence[Part], heading_of: Callable[[Part], str], day: date
) -> list[Part]:
    """Return the columns, rows or sheets whose headings do not name another election's year.

    If that leaves none, or one without a heading, the years decide nothing and all are returned.

    Examples
    --------
    >>> without_other_years(["Seats 2025", "Seats 2026", "Won"], str, date(2026, 1, 20))
    ['Seats 2026', 'Won']
    """
    years = [{*map(int, YEAR.findall(heading_of(part)))} for part in parts]
    wanted = day.year if any(day.year in named for named in years) else (day - LATE_COUNT).year
    kept = [part for part, named in zip(parts, years, strict=True) if not named or wanted in named]
    return kept if kept and all(map(heading_of, kept)) else [*parts]
