"""The words and numbers of pollsters: what a heading stands for, and what a cell says."""

import re
from enum import StrEnum
from functools import lru_cache
from typing import NamedTuple

from formateur.spelling import fold_text
from formateur.storage.formats.cell_values import COUNT, parse_count, parse_decimal


class ColumnRole(StrEnum):
    """What a column of a table holds, if not the figures of one list."""

    DATE = "date"
    FIELDWORK = "fieldwork"
    POLLSTER = "pollster"
    SAMPLE = "sample"
    POLITY = "polity"
    SCOPE = "scope"
    UNIT = "unit"
    CREDIT = "credit"
    PARTY = "party"  # in a table with a row for each party
    SHARE = "share"
    SEATS = "seats"
    OTHERS = "others"
    UNDECIDED = "undecided"  # and all others who name no party
    IGNORE = "ignore"


# Patterns for the whole of a heading, in lower case and without accents and punctuation.
# Where two columns have one role, the earlier pattern wins.
HEADINGS = {
    ColumnRole.DATE: (
        r"(date (of )?)?(publ(ished|ication)?|released?)( date| on| at)?",
        r"veroffentlich\w+|fecha (de )?publicacion|data (inserimento|pubblicazione|publikacji)",
        r"(poll )?date|datum|dato|data|fecha|kuupaev|paivamaara|pvm|ημερομηνια|дата|תאריך",
    ),
    ColumnRole.FIELDWORK: (
        r"((field ?work|field|poll|date|survey) )?(end|to|last date)( date)?|enddate|fecha fin",
        r"(field ?work|polling|survey)( dates?| period)?|(last )?dates?( s)? (conducted|of \w+)",
        r"dates|period[eo]?|(befragungs)?zeitraum|termin( badania)?|trabajo de campo",
        r"rilevazione|erhebung\w*|terrain|veldwerk",
    ),
    ColumnRole.POLLSTER: (
        r"(pollster|poll(ing)? ?(firm|organi[sz]ation|house|company|agency))(?! id| rat)( .*)?",
        r"(house|firm|company|agency|institut[eot]?|istituto|instituut)( name)?|maling",
        r"realizzatore|encuestadora?|empresa|sondeur|pracownia|osrodek|agentura|agencija|bureau",
        r"peil(er|ing\w*)|kusitleja|uuringufirma|tutkimuslaitos|intezet|εταιρεια|агенция|סוקר",
    ),
    ColumnRole.SAMPLE: (
        r"sample ?(size)?|n|size|respondents|befragte|stichprobe|muestra|amostra|campione",
        r"echantillon|steekproef|proba|vzorka|vzorek|valim|otos|urval|utvalg|δειγμα",
        r"(antall? )?(spurte|adspurgte|svarande|intervju\w*)|interviews|intervistati|entrevistas",
    ),
    ColumnRole.POLITY: (r"polity|country|parliament( name)?", r"parliament id"),
    ColumnRole.SCOPE: (r"scope|area|(sub)?group|region|national poll",),
    ColumnRole.UNIT: (r"unit|precision",),
    ColumnRole.CREDIT: (r"credit",),
    ColumnRole.PARTY: (
        r"party( (short ?)?name)?",
        r"partei|parti[aj]?|partido|partito|strana|erakond|puolue",
        r"answer|choice|response",
    ),
    ColumnRole.SHARE: (
        r"(vote )?share|pct|per ?cent(age)?|value|support|voting intention|result",
        r"prozent|procent|prosent|porcentaje|percentuale|poparcie|toetus|kannatus",
    ),
    ColumnRole.SEATS: (r"seats|mandat(es?|er|y|os)?|zetels|sitze|escanos",),
    ColumnRole.UNDECIDED: (
        r"(others? )?(undecided( voters)?|und|undec|(don ?t|do not) know|not sure)",
        r"unsure|uncertain|no ?party",
        r"none|no (answer|vote|preference)|refused|(would|will) not vote|won t vote|non voters",
        r"abs|abst|abstain|abstentions?|unentschlossene?|weiss nicht|nichtwahler|weet niet",
        r"indecis(i|os)?( astenuti)?|ns nc|ns nr|nsp|astenuti|nehotarati",
        r"osakra|vet ej|vet ikke|ved ikke",
        r"niezdecydowani|nie wiem|trudno powiedziec|nerozhodnuti|neviem|nevie|nevim?|neodlucni",
        r"neopredeljeni|ne vem|bizonytalan(ok)?|ei oska oelda|eelistuseta|eos|ei osaa sanoa",
        r"neizlemusi|oakve.nir|αναποφασιστοι|δξ δα|нерешили|מתלבטים",
    ),
    ColumnRole.OTHERS: (
        r"(the )?(others?|oth|rest)( part(y|ies))?( (or |and )?(none|blank))?",
        r"(ind(ependents?)? )?oth(ers?)?( ind\w*)?",
        r"sonst(ige)?|andere|overige?|ovriga|andra|.vrige|andre|autres|otros|outros|altri|altele",
        r"inn[aei]( partie)?|pozosta.e|ine|ostatn[ei]|jine|ostali|drug[ei]|egyeb|muud?|muut|teised",
        r"citi|kiti|a.rir|αλλο( κομμα)?|λοιπα|други|אחרים",
    ),
    ColumnRole.IGNORE: (
        r"|lead|turnout|participation|total|sum|(\w+ )?id|row|index|year|month|week|day",
        r"gov|govt|government|govt? sup|opp|opposition|majority|margin( of error)?|moe|error",
        r"commissioners?|client|publishers?( s)?|source|links?|url|notes?|method|mode",
    ),
}
# "<9" is not among them: such a list may win seats.
NOT_REPORTED = re.compile(
    r"(?i)[-–—−?.*]*(n/? ?a)?|[nk]\. ?[adr]\.?|nan|null|not available"
    r"|(<|under |below )(?! ?([6-9]|\d\d)).*"
)
FIGURE = re.compile(r"(\d{1,4}(?:[.,]\d+)?|\.\d+) ?(%)?\**")


class PollFigure(NamedTuple):
    """A number of a poll, and whether it is marked as per cent."""

    value: float
    is_percent: bool = False


@lru_cache(maxsize=1024)
def match_role(heading: str) -> tuple[ColumnRole | None, int]:
    """Return the role that a heading names, if any, and its rank among the names of that role.

    Examples
    --------
    >>> [str(match_role(name)[0]) for name in ("SampleSize", "Nie wiem", "Övriga", "SPD")]
    ['sample', 'undecided', 'others', 'None']
    """
    spaced = re.sub(r"(?<=[a-z])(?=[A-Z])", " ", heading)
    words = " ".join(re.findall(r"[^\W_]+", fold_text(spaced)))
    for role, patterns in HEADINGS.items():
        for rank, pattern in enumerate(patterns):
            if re.fullmatch(pattern, words):
                return role, rank
    return None, 0


def parse_figure(cell: str) -> PollFigure | None:
    """Return a cell's figure; None if it reports none. Raise ``ValueError`` for anything else.

    Examples
    --------
    >>> parse_figure("9,5 %"), parse_figure("–")
    (PollFigure(value=9.5, is_percent=True), None)
    """
    if NOT_REPORTED.fullmatch(cell):
        return None
    # In brackets stands the share of a list without seats, or the seats behind a share.
    bare = cell.strip("()") if cell.startswith("(") else re.sub(r" ?\(.*\)$", "", cell)
    if not (match := FIGURE.fullmatch(bare)):
        raise ValueError(cell)
    return PollFigure(parse_decimal(match[1]), is_percent=bool(match[2]))


def parse_sample_size(cell: str) -> int | None:
    """Return the number of respondents, or the lower end of a range; None if it is not given.

    Examples
    --------
    >>> [parse_sample_size(cell) for cell in ("1.002", "3,000+", "1200.0", "?")]
    [1002, 3000, 1200, None]
    """
    match = re.match(rf"[^\d-]{{0,8}}({COUNT})(?![\d.,]*[kK]|\d)", cell)
    return parse_count(match[1]) or None if match else None
