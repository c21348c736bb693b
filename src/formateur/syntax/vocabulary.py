"""The English that the sentence syntax needs: tokeniser, stemmer, word lists and synonyms."""

import re
from functools import lru_cache
from typing import NamedTuple

from formateur.spelling import TOKEN, fold_word


def word_set(text: str) -> frozenset[str]:
    """Return the set of the whitespace-separated words in a text."""
    return frozenset(text.split())


# Tokens that the matcher skips: they may stand anywhere, or be left out as in a headline.
FILLERS = word_set("the a an its their his her has have had 's , ; : ( ) /")
# Words that end a name, even where a headline capitalises them.
LINKING_WORDS = word_set("""
    as to of for from with by in on at and or but after amid over if unless until is are was were
    will not no any anybody anyone somebody someone nobody everybody everyone it he she they who
    government cabinet coalition parliament party court
""")
# Words that news reports put before the name of a person (TITLES) or party (PARTY_DESCRIPTORS).
TITLES = word_set("""
    president king queen emperor monarch governor general speaker prime minister premier pm
    chancellor taoiseach deputy vice secretary leader chief chair chairman chairwoman head mp
    lawmaker senator candidate nominee designate mr mrs ms dr former ex outgoing incumbent caretaker
    acting interim new next veteran billionaire cleric economist prof sir emir elect founder
    democrat army commander ally rival politician businessman longtime embattled first
    current executive judge banker chairperson
""")
PARTY_DESCRIPTORS = word_set("""
    far centre center left right wing hard ultra centrist leftist conservative liberal socialist
    nationalist populist ultranationalist orthodox separatist shiite shia sunni kurdish catalan
    basque pro european western ruling nationalists islamist separatists governing opposition main
    largest biggest second junior grand key small political party parties partner coalition
""")
# Adjectives that only add colour to a government, a vote or a party.
COLOUR_WORDS = word_set("""
    fragile shaky embattled beleaguered troubled fractious divided unpopular young fresh historic
    crucial crunch key close tight narrow knife edge surprise long awaited expected formal official
    minority majority broad way member month year old day leaning led backed
    newly elected appointed named sworn joint own final federal general parliamentary legislative
    presidential ministerial military junta eurosceptic radical extreme neo religious secular green
    communist christian democratic republican reformist progressive smaller smallest larger allied
    third fourth fifth sixth latest successive consecutive power sharing unity technocratic
""")
PORTFOLIOS = word_set("""
    deputy vice foreign internal home affairs finance interior defence defense justice health
    economy education energy transport agriculture farm culture labour labor environment trade
    industry national security public construction economic commerce tourism science information
    communications homeland social housing infrastructure migration sports development
    services cabinet chief relations resources works welfare policy protection union planning
""")
# Words that are never ignored: they may mean that the event did not happen, or not to this subject.
GUARD_WORDS = word_set("""
    may might could would should must can cannot never no not neither nor non anti against without
    nearly almost threaten urge demand ask want call plan expect consider deny refuse warn say told
    tell see saw seek hope make help possible potential likely unlikely alleged fake mock rival
    shadow regional local state provincial city municipal student youth upper some several many few
    one rebel dissident breakaway faction than that which about into out deputy vice previous last
    half most part moderate hardline more other remaining hypothetical conditional symbolic supposed
    form found join talk negotiation oust replace remove block
""")
# The status of a government whose head has one of these words in their title.
INTERIM_WORDS = {
    "acting": "acting",
    **dict.fromkeys(
        ["caretaker", "interim", "temporary", "provisional", "transitional"], "caretaker"
    ),
}
# With one of these, an agreement is not yet binding.
DRAFT_WORDS = word_set("draft tentative preliminary provisional initial outline principle")
# Common names of a parliament, besides the one in its constitution.
CHAMBER_PATTERN = (
    "parliament "
    "| [lower] house [of (parliament | representatives | commons)] "
    "| [national] [people] [legislative | parliamentary] assembly "
    "| legislature "
    "| chamber of deputies "
    "| congress | diet | Bundestag | Dáil | Knesset | Kuvendi | Lok Sabha | [Verkhovna] Rada "
    "| Saeima | Seimas | Sejm | Riksdag | Folketing | Storting | Althing "
    "| Cortes [Generales] "
    "| <members> [of parliament]"
)
NAME_PARTICLES = word_set("al el ul bint ibn van von de der den da di bin")
# Irregular forms, spellings and abbreviations, in groups that begin with the base form.
WORD_FORMS = """
    be is are was were been, come came, leave left, give gave given, go goes went gone going, win
    won, lose lost, withdraw withdrew withdrawn, choose chose chosen, find found, hold held, bring
    brought, make made, take took taken, become became, fall fell fallen, run ran, sit sat, swear
    swore sworn, strike struck, throw threw thrown, meet met, get got, do does did,
    will would, say said, keep kept, break broke broken, favour favor, government govt,
    parliament parl
"""
BASE_FORMS = {
    form: base for base, *forms in map(str.split, WORD_FORMS.split(",")) for form in forms
}
# Named sub-patterns: <name> in a pattern expands to SYNONYMS[name].
SYNONYMS = {
    "not": (
        "([do] not [to] | never [to] | refuse [to] "
        "| (rule out | exclude | reject) [possibility of])"
    ),
    "will": "[will | [be set] to | (agree | decide | announce | vote | vow | promise | pledge) to]",
    # A decision to join or leave counts as done; a vow or a reporter's "set to" does not.
    "decides to": "[will | (agree | decide | announce | vote) to]",
    "cabinet": (
        "[{:whose}] ~ "
        "(<bare cabinet> | government of national unity | (ruling | governing) alliance) "
        "[<led by> {:whose}]"
    ),
    "bare cabinet": "(cabinet | government | administration | coalition [government])",
    "led by": "(of | [to be] (led | headed | proposed | formed) by)",
    # What a party refuses is every government: one of a certain kind would be a narrower pledge.
    "any cabinet": "[any] [{:country}] [new | next | future | ruling | governing] <bare cabinet>",
    "take part in": "(join | enter | form | (take part | participate | serve | sit) in)",
    "government": "(<cabinet> | {:head} [and <cabinet> | ministry])",
    "members": "(members | lawmakers | deputies | legislators | MPs | MP)",
    "resign": (
        "((resign | (step | stand) down | quit) [[from] (post | office | position | role)] "
        "| (submit | tender | hand in | present) resignation)"
    ),
    "to resign": (
        "((offer | intend | announce [intention | plan]) to | will | [be set] to) <resign> "
        "| (offer | announce) [upcoming] resignation"
    ),
    "stays on": (
        "[but | and] [will] (stay | remain | continue) [on | in office] "
        "(as caretaker [{:office} | government] | in caretaker (role | capacity)) {stays=yes}"
    ),
    "dismiss": "(dismiss | fire | sack | remove)",
    "election": "[early | snap | new | fresh] [general | parliamentary] election",
    "movers": "({by:actors} | {by:anybodies} | [{:country}] ~ opposition [party | <members>])",
    "mandate": "~ (mandate | task | charge) [unfulfilled] [<to form>]",
    "to form": (
        "(to | with | of | for) [(try | seek) (to | and)] "
        "(form | formation of | lead | head | build | put together) <cabinet>"
    ),
    "to explore": (
        "to (sound out parties | explore [coalition] (options | coalitions) "
        "| lead exploratory talks)"
    ),
    "nominee": (
        "({candidate:person} [<as> | ~ (government | cabinet | candidacy | nomination)] "
        "| ~ (government | cabinet | candidacy | nomination) of {candidate:person})"
    ),
    "no confidence": (
        "~ ((vote | motion) of (no confidence | censure) [vote] "
        "| (no (confidence | trust) | censure) (vote | motion [vote]))"
    ),
    "confidence": (
        "~ ((vote | motion) of confidence | (confidence | trust) (vote | motion) | floor test)"
    ),
    "as": "[as | for | to be | to become] {office:office} [designate]",
    "by": "[by ({:authority} | {:head})]",
    "with cabinet": (
        "[[with | lead | head | at head of] [minority] "
        "(cabinet | coalition | [coalition] government) "
        "of {cabinet:actors}] [<supported by> {support:actors} [from outside]]"
    ),
    "draft": " | ".join(sorted(DRAFT_WORDS)),
    "interim": " | ".join(INTERIM_WORDS),
    "for now": (
        "(in | on | to (lead | head) | [at head] of) <interim> "
        "(capacity | basis | role | government | cabinet)"
    ),
    "supported by": (
        "((supported | backed | tolerated) [from outside] by "
        "| with [outside | external | parliamentary] (support | backing) (of | from))"
    ),
    "figures": (
        "[{counts:counts} "
        "| (with {with=yes} | by) {ayes:number} "
        "(votes [to {noes:number}] | to {noes:number} [votes]) "
        "| [(with | by | in) [(vote | margin) of]] {ayes:number} {:dash} {noes:number} [votes] "
        "| (with | by | in) (vote | margin) of {ayes:number} to {noes:number}]"
    ),
    "ballots": (
        "((at | in | on) {ballots:ballots} (ballot | round) "
        "| from {ballots:ballots_from} (ballot | round) [on | onwards] {onward=yes})"
    ),
    "talks": (
        "[(formal | official) {stage=formal} | (exploratory | preliminary) {stage=exploratory}] "
        "[coalition | government] (talks | negotiations) "
        "[on ~ (government | coalition) | <to form>] "
        "[with {others:actors}]"
    ),
    "disagree": (
        "(disagree | quarrel | clash | (cannot | fail to) agree "
        "| be (at odds | divided | deadlocked | in dispute))"
    ),
    "envoy": "[[{:proper_name}] [special] (envoy | ambassador | mediator)] {who:proper_name}",
    "dispute": "(dispute | quarrel | row)",
    "because": "[because {why:rest}]",
    "leader": "~ (leader | chair | chairman | chairwoman | chairperson | head | chief)",
    "conditions": (
        "[unless {unless:condition}] [(if | provided that | on condition that) {when:condition}]"
    ),
}


class Token(NamedTuple):
    """A word, number or punctuation mark of a sentence.

    Attributes
    ----------
    text
        As written.
    folded
        In lower case, without accents.
    stem
        Without inflection.
    start, end
        Character offsets in the sentence.
    """

    text: str
    folded: str
    stem: str
    start: int
    end: int


def tokenize(text: str) -> tuple[Token, ...]:
    """Split a text into words, numbers and punctuation marks."""
    return tuple(
        Token(match[0], *_fold_and_stem(match[0]), *match.span()) for match in TOKEN.finditer(text)
    )


@lru_cache(maxsize=8192)
def _fold_and_stem(word: str) -> tuple[str, str]:
    """Return a word in lower case without accents, and its stem."""
    folded = fold_word(word)
    return folded, stem(folded)


def stem(word: str) -> str:
    """Strip the inflection from a lower-case word, so that all its tenses and numbers are equal.

    Examples
    --------
    >>> {stem(word) for word in ("leave", "leaves", "left", "leaving")}
    {'leav'}
    >>> stem("barred") == stem("bars")
    True
    """
    if word == "note":  # which is not "not"
        return word
    word = BASE_FORMS.get(word, word)
    word = re.sub(r"(?<=..)ie[sd]$", "y", word)
    word = re.sub(r"(?<=..[^s])s$", "", word)
    word = re.sub(r"(?<=...)(ing|ed|e)$", "", word)
    return re.sub(r"(?<=..)([a-z])\1$", r"\1", word)
