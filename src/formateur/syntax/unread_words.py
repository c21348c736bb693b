"""The words of a sentence that may go unread, because they cannot change what it says.

"The Greens will not join a government" may be false where "… a government that needs the AfD" is
true. There is no end to the ways of restricting a sentence, so these lists have the opposite: who
said it, why, and with what result. A sentence with any other unread words is refused.

A promise is restricted more easily than a deed. "Resigns before the vote" is a resignation, but
"will not back Merz before the vote" is no refusal of him.
"""

import re

from formateur.syntax.vocabulary import PORTFOLIOS, TITLES

# These regular expressions are compiled on first use, because loading a file needs none of them.
OFFICE_WORD = "|".join(sorted(TITLES | PORTFOLIOS | {"party"}))
LINKING_WORD = "as|at|by|for|from|in|of|on|that|to|when|with"
SAYING = (
    r"(?:says?|said|tells?|told|announce[sd]?|confirm(?:s|ed)?|reports?|reported|writes?|wrote)"
)
ATTRIBUTION = (
    rf",? according to|, {SAYING}|(?::| [—–-]) (?:[\w.]+ ?){{1,3}}$|"
    r", (?:[A-Z]\S*|the|an?|its|his|her|their|that|party|he|she|it|they|officials?|sources?|"
    rf"state|local|government|media) (?:[^\s,]+ ){{0,8}}{SAYING}"
)
CAUSE = (
    r"after(?! (?:the |a )?\w+ (?:round|ballot)\b)|amid(?:st)?|over|following|because|"
    r"(?:due|owing|thanks) to|despite|citing|ahead of|under pressure|"
    r"in (?:protest|response|reaction|the wake|the aftermath)|on (?:the )?(?:grounds|charges)|"
    r"(?:just |only |less than )?(?:\w+ )?(?:minute|hour|day|week|month|year)s? (?:after|before)|"
    r"as (?:expected|planned|promised|agreed|part of|a result)|"
    # "As the coalition crumbles" is a cause, but "as foreign affairs spokesman" is an office.
    rf"as(?! (?:long|soon|far)\b| (?:the |an? )?(?:{OFFICE_WORD})\b)"
    rf"(?=(?: (?!(?:{LINKING_WORD})\b)[^\s,]+){{1,4}} [a-z]+(?:s|ed)\b(?! by))"
)
OCCASION = (
    r"(?:in|at|during) (?:an?|the|its|his|her|their) (?:[a-z-]+ ){0,2}"
    r"(?:ceremony|statement|letter|speech|address|interview|post|message|conference|congress|"
    r"rally|reshuffle|move|blow|boost|setback|surprise|reversal|U-turn)|"
    r"with immediate effect|effective$"
)
CONSEQUENCE = (
    r"to the (?:dismay|surprise|relief)|"
    r"(?:accusing|adding|arguing|averting|avoiding|beating|becoming|blaming|boosting|breaking|"
    r"bringing|calling|capping|causing|clearing|completing|costing|dashing|dealing|deepening|"
    r"defeating|defying|depriving|drawing|easing|ending|extending|forcing|fuell?ing|giving|"
    r"handing|leaving|making|marking|opening|passing over|paving|plunging|prolonging|prompting|"
    r"pushing|putting|raising|reducing|reversing|saying|sealing|securing|sending|setting|"
    r"sparking|stripping|throwing|toppling|triggering|weakening)"
)
# What may follow any sentence. A participle needs its comma: "a government raising taxes".
BESIDE_ANYTHING = rf"(?:{ATTRIBUTION}|,? (?:{CAUSE}|{OCCASION})|, (?:{CONSEQUENCE}))(?!\w)"
BESIDE_NAME = r", (?:an?|who|whose|which|better known as|aged)\b"
BESIDE_DEED = (
    rf",? (?:{CONSEQUENCE}|after|before|during|upon|earlier|succeeding|replacing|"
    r"for (?:alleged|(?:\w+ly )?\w+ing)|in (?:order to|a bid to|preparation for)|"
    r"to (?:allow|avoid|become|end|focus|make way|pave|protest|run|seek|take up)|"
    r"in (?:his|her|its) \w+ term|(?:in|by) (?:parliament|decree|acclamation|consensus)|"
    r"(?:in|by) an? (?:(?:wide|narrow|large|slim|close|secret|parliamentary) )?"
    r"(?:margin|majority|vote|ballot)$|"
    r"(?:brought|filed|moved|put forward|submitted|tabled) by|"
    r"(?:to|from|by) (?:the )?(?i:president|king|queen|prime minister)|"
    r"and (?!others|allies|independents)(?:[a-z]+(?:s|ed) \w+|(?:[A-Z]\S+ )+(?:is|was)))\b|"
    r", (?:which|who|with (?:\S+ ){1,4}\w+ing|(?:the|its|his|her) [a-z]+)\b"
)
# What limits the whole sentence, even from behind a cause.
LIMIT = (
    r"\b(?:but|until|till|except|on condition|subject to|so long as|in principle|"
    r"only (?:as|for|in|on|once|when|with)|(?:acting|interim|caretaker|temporary) "
    r"(?:capacity|basis|role))\b|"
    r", (?:assuming|barring|excluding|once|pending|providing|when|without|with [^,]+ as|"
    r"(?:in|from|at) the \w+ (?:round|ballot))\b"
)
# With such words left out, the rest may say the opposite, and so is not even offered.
CONTRARY = rf"{LIMIT}|\b(?:though|although|yet|however|from (?:the )?outside)\b"
QUALIFIED_REFUSAL = rf"(?:\b(?:not|never|refuses?|rules? out)|n['’]t)\b.*(?:{CONTRARY})"
# "Backs Merz over pensions" promises no vote. It is searched for in "kept|dropped".
OPINION_ON_ISSUE = (
    r"\b(?:back|support|oppose|reject)\w* (?!.*\b(?:as|for|from|to|motion|vote)\b.*\|).*\|,? over"
)
# "A deal over pensions" is no coalition deal, and to "leave parliament in protest" costs no seat.
INCOMPLETE_CLAUSE = (
    r"\b(?:comes?|came|deal|support|backing|(?:leaves?|left|quits?) (?:the )?parliament)\| "
    r"(?!after|amid)"
)
NEXT_TIME = r"\|,? (?:after|following) (?:the |a )?next\b"
# See `is_postponed`.
NOT_YET_DONE = r"\b(?:will|(?:agree|decide|announce|vote)\w* to)\b"
TIME_PHRASE = r",? (?:\w+ ){0,4}?(?:after|following|before|ahead of|during|upon|earlier)\b"
PAST_CAUSE = (
    r",? (?:after|following) (?:[a-z]+ing (?:an?|the|its|to)\b|.*\b[a-z]+ed (?:an?|the|its|to)\b|"
    r"(?:[\w-]+ ){0,4}(?:row|dispute|clash|quarrel|scandal|defeat|disagreement)s?\b)"
)


def may_go_unread(kept: str, dropped: str, *, is_promise: bool = False) -> bool:
    """Return whether the words ``kept`` stay true without those ``dropped``, which follow them.

    Parameters
    ----------
    kept
        The sentence up to the cut.
    dropped
        The rest, with its leading comma or space.
    is_promise
        Whether ``kept`` says what somebody will do, rather than what was done.

    Examples
    --------
    >>> may_go_unread("The Greens back Merz", ", their leader said", is_promise=True)
    True
    >>> may_go_unread("The Greens back Merz", " while talks last", is_promise=True)
    False
    """
    follows_name = re.search(r"\b[A-ZÀ-Þ]\S*$", kept)
    is_listed = (
        re.match(BESIDE_ANYTHING, dropped)
        or (follows_name and re.match(BESIDE_NAME, dropped))
        or (not is_promise and re.match(BESIDE_DEED, dropped))
    )
    if not is_listed or re.search(LIMIT, dropped):
        return False
    misleading_cut = f"{OPINION_ON_ISSUE}|{INCOMPLETE_CLAUSE}|{NEXT_TIME}"
    return not re.search(misleading_cut, f"{kept}|{dropped}")


def is_postponed(kept: str, dropped: str) -> bool:
    """Return whether the words ``dropped`` may set a later time for a deed that is only announced.

    Examples
    --------
    >>> [is_postponed("The SPD will leave", end) for end in (" after Easter", " after a row")]
    [True, False]
    """
    if not re.search(NOT_YET_DONE, kept) or re.match(PAST_CAUSE, dropped):
        return False
    return bool(re.match(TIME_PHRASE, dropped))
