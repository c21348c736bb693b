"""The wordings by which English news tells of a change of government.

A fall is somebody (`RULER`, `GOVERNMENT`, `CHAMBER`) and what they do or suffer (`RESIGNS`, `DIES`,
`OUSTED`). A new synonym goes into one of those lists, and then counts in every wording. All
patterns are for text in lower case without accents.
"""

import re

from formateur.spelling import fold_text

# Who.
HEAD = (
    r"(?:prime minister|pm|premier(?! league)|chancellor|taoiseach|first minister"
    r"|head of government)"
)
LEADER = rf"\b(?:{HEAD}|president)\b"
RULER = (
    rf"(?:{LEADER}|\b(?:king|queen|emir|sultan|emperor|monarch|ruler|strongman|head of state"
    r"|(?:supreme|junta|military|interim|veteran|long-?time|\w+'s) leader)\b)"
)
GOVERNMENT = r"\b(?:government|govt|cabinet|coalition|regime|administration|interim authorities)"
PHRASE_END = (
    r"(?=[,.:;]|$| (?:after|amid|and|as|at|by|following|for|from|has|in|is|led|of|on|over|to|with"
    r"|days|weeks|months)\b)"
)
WHOLE_GOVERNMENT = GOVERNMENT + PHRASE_END  # and not "government bonds"
INTERIM = r"(?:interim|transitional|caretaker)"
INCUMBENT = rf"(?:{RULER}(?!'s)|{WHOLE_GOVERNMENT})"
CHAMBER = (
    r"(?:parliament|assembly|house|congress|legislature|chamber|bundestag|knesset|diet|sejm|dail"
    r"|rada|cortes|majlis|duma|lok sabha)"
)
SOLDIERS = (
    r"\b(?:army|armed forces|military|soldiers|troops|officers|guards?|generals?|colonels?|junta"
    r"|mutin\w+|putschists|special forces)\b"
)

# What they do, or suffer.
RESIGNS = (
    r"\b(?:resign(?:s|ed|ing)?|quit(?:s|ting)?(?! smoking| talks| summit)|abdicat\w+|bows? out"
    r"|(?:step(?:s|ped|ping)?|stand(?:s|ing)?) (?:down|aside)|leaves? office"
    r"|(?:gives? up|cedes?|relinquish(?:es)?|hands? over) power|throws in the towel"
    r"|(?:his|her|its|announces|tenders|submits|offers|hands in) (?:\S+ )?resignation)\b"
)
COLLAPSES = (
    r"(?:collapse[sd]|crumbles|implodes|(?:breaks|broke) (?:up|apart|down)"
    r"|(?:falls|fallen|fell)\b(?! short| behind| to))"
)
DIES = (
    r"(?:die[sd]|has died|passe[sd] away|succumbs|suffers fatal|loses (?:\w+ )?battle with"
    r"|(?:is |found |confirmed |declared |pronounced |among (?:\w+ )?)?(?:dead|killed)"
    rf"{PHRASE_END}|(?:is )?(?:assassinated|murdered|slain|shot dead|gunned down))"
)
OUSTS = (
    r"\b(?:dismiss(?:es)?|ousts?|sacks?|fires|axes|dumps?|removes?|replaces|suspends?|unseats?"
    r"|topples?|overthrows?|deposes?|dissolves?|brings? down|(?:force|vote|throw|kick|push)s? out"
    r"|(?:has|have) (?:deposed|ousted|overthrown|toppled|removed|dismissed)|disqualifies)"
)
OUSTED = (
    r"(?:ousted|toppled|overthrown|deposed|dismissed|sacked|fired|removed|suspended|impeached"
    r"|unseated|dumped|disqualified|brought down|(?:forced|voted|thrown|kicked|pushed) out)"
)
LEAVES = r"(?:leaves|quits|withdraws from|pulls out of)"
STAGES = r"\b(?:stag\w+|announc\w+|launch\w+|declar\w+|claim\w*|mounts?|completes?|reports of|in)"
COUP = r"(?:coup|putsch)(?: attempt| d'etat)?"
DISSOLVES = r"(?:dissolv(?:e[sd]?|ing)|dissolution of|disband(?:s|ed|ing)?)"
# Names, titles and auxiliaries between a subject and its verb; any other would begin a new clause.
BETWEEN = r"(?: (?!(?:says|after|as|not|won't|mourns|minister|aide|adviser|spokes\w+)\b)[\w-]+)"

# Offices and elections that the record does not follow; they are blanked before any search.
LESSER = re.compile(
    rf"\b(?:deputy|vice|former|ex|late)[- ](?:\S+ ){{0,2}}?{RULER}(?: president)?|president-elect"
    r"|chancellor of the exchequer|(?:federation|club|bank|university|party|football|soccer|company"
    r"|union|association|committee|senate|court|regional) (?:president|chancellor)"
    r"|\b(?:local|regional|municipal|mayoral|gubernatorial|provincial|primary|by)[- ]elections?"
)
# Before a keyword, these make it a demand, a denial, or the background to other news.
OTHER_NEWS = re.compile(
    r"protest|demand|\bcall(?:s|ing)? (?:on|for)\b|\burg(?:e|ing)|\bden(?:y|ies)|\bthreat|sentenc"
    r"|arrest|kill|sanction|\baccus|\b(?:since|following) the $|\buntil\b|\bsince (?:\S+ )?$"
    r"|\brall(?:y|ies)\b|petition|rumou?r|anniversary|remembers|commemorat|rules out|\bfears of"
    r"|fact.check|\b(?:wife|husband|son|daughter|father|mother|brother|sister) of (?:\S+ )?$"
)
# Within a keyword's phrase, these deny it.
DENIAL = re.compile(
    r"\b(?:not|won't|never|should|must|rules out|denies|(?:refuses|calls|urged|pressure) to)\b"
)

# By the kind of typed event that such news most often is; the first that matches counts.
KEYWORDS = {
    "vote": (
        r"no.confidence|confidence (?:vote|motion)|(?:vote|motion) of (?:confidence|censure)",
        r"investiture|censure (?:vote|motion)",
        rf"(?:parliament|assembly|house)\b.{{0,30}}\b(?:s?elects|approves).{{0,60}}{LEADER}",
        rf"\bimpeach(?:es)? .{{0,30}}{LEADER}|{LEADER}.{{0,50}} is impeached",
    ),
    "dissolution": (
        rf"{DISSOLVES} (?:\S+ ){{0,3}}{CHAMBER}",
        rf"{RULER}{BETWEEN}{{0,3}} (?:closes|shuts down|suspends) (?:\S+ ){{0,2}}{CHAMBER}",
        rf"{CHAMBER}\b[^,.]{{0,40}}(?:dissolved|disbanded|dissolution)",
        rf"{CHAMBER}\b[^,.]{{0,40}}(?:dissolve|disband|disperse)s?(?: itself|{PHRASE_END})",
        r"(?:calls|calling|triggers|triggering) (?:for )?(?:an? )?(?:snap|early) (?:\w+ )?election",
    ),
    "government": (
        rf"(?:sworn in|inaugurated|takes office|appoint(?:s|ed))\b[^,.]{{0,50}}{LEADER}",
        rf"(?:is named|becomes|assumes the office)\b[^,.]{{0,50}}{LEADER}",
        rf"{LEADER}.{{0,40}}(?:sworn in|takes office)",
        r"(?:forms|unveils|formation of) (?:an?|his|her) .{0,35}(?:government|cabinet)\b",
        rf"(?:\bas|to lead) .{{0,30}}{INTERIM} (?:government|leader|president)",
    ),
    "resigns": (
        rf"{RULER}(?!'s)(?:(?! minister| aide| adviser)[^,;]){{0,55}}{RESIGNS}",
        rf"{RULER}{BETWEEN}{{0,4}}, [^,;]{{1,45}}, (?:\w+ )?{RESIGNS}",
        rf"(?:{RESIGNS}|resignation) (?:as|of) (?:\S+ ){{0,2}}{RULER}",
        rf"(?:{RULER}|{GOVERNMENT})'s resignation",
        rf"{GOVERNMENT}(?: (?:of|in)(?: \S+){{1,4}})?(?: has| to)? (?:{RESIGNS}|{COLLAPSES})",
        rf"(?:resignation|collapse|fall) of (?:\S+ ){{0,2}}{WHOLE_GOVERNMENT}",
    ),
    "mandate": (
        rf"(?:nominate|designate)[sd]\b.{{0,60}}{HEAD}",
        r"(?:asks|asked|tasks|tasked|mandate)\b.{0,60}form(?:ing)? .{0,30}(?:government|cabinet)",
    ),
    "cabinet": (
        rf"{LEAVES} (?:\S+ ){{0,4}}(?:coalition|government|cabinet)",
        r"loses its majority",
    ),
    "talks": (r"coalition (?:talks|negotiations|agreement|deal)",),
    "upper_house": (r"senate election|upper house election",),
    "election": (
        r"\b(?:go|head) to the polls|\bvote to elect|\bvoters\b.{0,25} elect\b|exit polls?",
        r"\bwins? (?:\S+ ){0,4}(?:seats|majority|re-?election)|concedes defeat|declared the winner",
        rf"is (?:re-?)?elected (?:as )?(?:\S+ ){{0,2}}{LEADER}",
        r"(?:parliamentary|presidential|general) elections? (?:is|are) held",
    ),
    # Falls of other kinds, for which no form is chosen.
    "coup": (
        r"\b(?:seiz\w+|seizure of|tak(?:es?|en|ing)|grabs?|assumes?) power\b(?! plant| station)",
        rf"{STAGES} (?:an? )?(?!failed|\d)(?:\S+ )?{COUP}(?! for){PHRASE_END}",
        r"^(?:\w+ ){0,2}(?:coup|putsch)(?::| in| attempt| ousts| ends| topples)",
        r"\bcoup\b.{0,16}(?:under ?way|initiated|begins)|\bmilitary takeover",
        rf"{SOLDIERS}.{{0,50}}(?:detain|arrest|seiz|captur|hold|confin)\w* (?:\S+ ){{0,2}}{LEADER}",
        rf"{RULER}.{{0,70}}(?:detained|arrested|seized|held) by (?:\S+ ){{0,2}}{SOLDIERS}",
        rf"{SOLDIERS}.{{0,50}}control of (?:the )?(?:country|government|state){PHRASE_END}",
        rf"{SOLDIERS}.{{0,30}}take[sn]? (?:over|charge|control|the reins)(?! of){PHRASE_END}",
        rf"{SOLDIERS}.{{0,50}}(?:suspend|scrap|dissolv)\w* (?:the )?(?:constitution|institutions)",
        rf"(?:declares|proclaims) (?:him|her)self (?:\S+ ){{0,3}}(?:leader|{RULER})",
    ),
    "removal": (
        rf"{OUSTS} (?:\S+ ){{0,2}}{INCUMBENT}",
        rf"(?:announces|orders) .{{0,40}}(?:dissolution|dismissal) of .{{0,40}}{INCUMBENT}",
        rf"{INCUMBENT}{BETWEEN}{{0,5}} (?:is|has been) (?:\w+ly )?{OUSTED}",
        rf"(?:{RULER}{BETWEEN}{{0,2}}|{GOVERNMENT}) {OUSTED}{PHRASE_END}",
        rf"{OUSTED} as {RULER}|(?:is|has been) (?:overthrown|deposed)",
        rf"{RULER}[^,.]{{0,40}} (?:(?:from|out of) (?:office|power)|flees|fled the country)",
        rf"(?:strips? {RULER}|{RULER} stripped) of (?:the )?(?:office|power|presidency)",
        rf"upholds? .{{0,30}}impeachment|{RULER}'s (?:\S+ )?(?:rule|reign) (?:is over|ends)",
        # The match begins with the protests, or they would make it other news.
        rf"\bprotest\w* (?:forces?|{OUSTS}) (?:\S+ ){{0,2}}(?:{RULER}|{GOVERNMENT})",
    ),
    "death": (
        rf"{RULER}(?: of \w+)?{BETWEEN}{{0,5}}(?:, [^,]{{1,60}},|,)? {DIES}\b",
        rf"(?<!to )\b(?:kill|assassinate)s? (?:\S+ ){{0,2}}{RULER}(?!'s)",
        rf"(?:announce|confirm|mourn)s? (?:the )?death of (?:\S+ ){{0,2}}{RULER}(?!'s)",
        rf"(?:announce|confirm|mourn)s? {RULER}(?: \w+)?'s death",
    ),
}
FALLS = ("vote", "dissolution", "resigns", "coup", "removal", "death")
PATTERNS = {kind: re.compile("|".join(wordings)) for kind, wordings in KEYWORDS.items()}


def plain_text(text: str) -> str:
    """Return a ``text`` as the patterns expect it, with "official" for each lesser office."""
    return LESSER.sub("official", fold_text(text).replace("–", "-").replace("’", "'"))


def _main_clause(text: str) -> str:
    """Return a ``text`` without an opening such as "after weeks of protests,"."""
    return re.sub(r"^(?:after|amid|following)[^,]*,", "", text)


def kind_of_news(text: str) -> str | None:
    """Return the kind of typed event whose keywords a text has; None if it has none.

    Examples
    --------
    >>> kind_of_news("The prime minister resigns."), kind_of_news("A former president resigns.")
    ('resigns', None)
    """
    plain = plain_text(text)
    for kind, pattern in PATTERNS.items():
        match = pattern.search(plain)
        if match is None or DENIAL.search(match[0]):
            continue
        if not OTHER_NEWS.search(_main_clause(plain[: match.start()])):
            return kind
    return None
