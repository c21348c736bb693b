"""What a result calls the seats that no party holds, and the rows that only add up others."""

import re

from formateur.spelling import fold_text

VACANT, NOT_CALLED = "vacant", "not_called"  # the fields of an election, in place of a party's id
UNHELD = (VACANT, NOT_CALLED)
INDEPENDENT, TOTAL = "independent", "total"
# Patterns for the whole of a name, in lower case and without accents and punctuation.
SEAT_WORDS = {
    VACANT: r"vacan(t[es]*|c(y|ies))|vakant|unfilled|(\w+ )?(postponed|countermanded)",
    NOT_CALLED: (
        r"(not( yet)?|(yet |still )?to be) (called|declared|decided|counted|determined|known)"
        r"|un(called|declared|decided|counted|determined)|(yet |still )?to (declare|come)|tb[cd]"
        r"|in doubt|too close( to call)?|(still )?counting"
        r"|(results? )?(pending|awaited|outstanding)"
    ),
    INDEPENDENT: (
        r"ind|indep|independ(ent|ant|ient)e?s?|indipendent[ei]|no party|non ?partisans?"
        r"|unaffiliated|non (inscrits?|attached)|sans etiquette|parteilose?|fraktionslose?"
        r"|unabhangige?|einzelbewerber|onafhankelijken?|niezrzeszeni|niezalezni|fuggetlen(ek)?"
        r"|bagimsiz(lar)?|partilos[ae]?|losgaengere?|(calon )?bebas|nezavisl[iya]"
        r"|無所属|무소속|независим\w+|مستقل\w*"
    ),
    TOTAL: (
        r"((grand|sub) ?)?(tota+l(s|e|es|t)?|totaux|i alt)( .*)?|sum(me|ma)?|all( parties)?"
        r"|(ins)?gesamt\w*|zusammen|razem|ogolem|celkem|spolu|osszesen|yhteensa|kokku"
        r"|toplam|ukupno|skupaj|всего|итого|общо|усього|συνολο|合計|المجموع|(for a )?majority"
    ),
}


def match_seat_word(name: str) -> str | None:
    """Return the key of `SEAT_WORDS` that a name stands for; None if it may be a party's.

    Examples
    --------
    >>> [match_seat_word(name) for name in ("Seats to be declared", "Insgesamt", "Labor")]
    ['not_called', 'total', None]
    """
    words = " ".join(re.findall(r"[^\W_]+", fold_text(name)))
    words = re.sub(r"^seats? | seats?$", "", words)
    for meaning, pattern in SEAT_WORDS.items():
        if re.fullmatch(pattern, words):
            return meaning
    return None
