"""Which formation a report is about, and on which day it was written.

The formation follows from the names in it, and the day from its dateline. Without one, the day is
that whose events share most names and numbers with the report. Where the library follows no such
formation, the polity's elections and governments answer.
"""

import re
from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from formateur.errors import NoFormationError
from formateur.formatting import format_date, join_list
from formateur.news.dating import Certainty, DayScorer, find_dateline, find_year
from formateur.news.names import Mention, index_library, index_period
from formateur.news.topic import POLITICS, find_country, is_politics, is_sport
from formateur.record.catalog.countries import countries, country_of, sovereign_of
from formateur.record.period import Period
from formateur.storage.files import load_period, load_polity
from formateur.storage.lookup import formation_headers

FORMATION_WORDS = re.compile(
    r"\b(?:quorum|coalition talks|form(?:ing)? a (?:new )?(?:government|cabinet|coalition)|"
    r"elect (?:a|its|the) (?:new )?(?:president|speaker|prime minister)|vote of confidence|"
    r"investiture)\b",
    re.IGNORECASE,
)
ELECTED = re.compile(
    r"\belected (?:as )?(?:\w+ ){0,2}?(?:chancellor|prime minister|president|speaker|taoiseach)\b",
    re.IGNORECASE,
)
# A full name that only one country has weighs 1, a surname half of that.
MIN_NAME_WEIGHT, SURNAME_WEIGHT = 1.4, 0.5
NAME_SCORE = 2.5  # of each such name, on the scale of ``dating.WEIGHTS``
MIN_DAY_SCORE = 3.0
CLOSED_MARGIN = timedelta(days=3)  # after the last event, a report of it may still be written
OPEN_MARGIN = timedelta(days=400)  # a formation that is open, or that the user names, may go on
TIME_ZONE_MARGIN = timedelta(days=2)
HALF_A_YEAR = timedelta(days=180)
WEEK = timedelta(days=7)


@dataclass(frozen=True, slots=True)
class ArticleSubject:
    """The period and the day of a report, and how certain that day is."""

    period: Period
    day: date
    certainty: Certainty


def find_subject(
    text: str,
    language: str,
    *,
    day: date | None = None,
    period: Period | None = None,
    today: date | None = None,
) -> ArticleSubject:
    """Return the period that a report is about and the day on which it was written.

    Parameters
    ----------
    day, period
        Either or both, where they are known.
    today
        The day of a report that has no date and fits no day on record.

    Raises
    ------
    NoFormationError
        If no record covers it. The message says what the library has of its country.

    Examples
    --------
    >>> text = "BAGHDAD, Feb 7 - Iraq could not elect a president. The KDP stayed away."
    >>> subject = find_subject(text, "en")
    >>> subject.period.id, subject.day
    ('iraq-2021', datetime.date(2022, 2, 7))
    """
    finder = _SubjectFinder(text, language, day, today)
    if period:
        return finder.search_formations({period: 0.0}, is_given=True)
    if is_sport(text):
        raise NoFormationError("it is about sport")
    try:
        subject = finder.search_formations(_weigh_formations(text))
    except NoFormationError as error:
        country = country_of(error.nearest) if error.nearest else find_country(text)
        if not country:
            raise
        if is_politics(text) and (fallback := finder.search_country(country)):
            return fallback
        raise NoFormationError(error.reason, error.nearest, _describe_coverage(country)) from None
    return finder.prefer_present(subject) or subject


@dataclass(frozen=True, slots=True)
class _SubjectFinder:
    text: str
    language: str
    day: date | None
    today: date | None

    def search_formations(
        self, weights: Mapping[Period, float], *, is_given: bool = False
    ) -> ArticleSubject:
        """Return the best day in any of some periods."""
        latest = date.max
        if self.today and not self.day and not find_year(self.text):
            latest = self.today + TIME_ZONE_MARGIN
        scores: dict[tuple[DayScorer, date], float] = {}
        for period, weight in weights.items():
            margin = OPEN_MARGIN if is_given or period.header.as_of else CLOSED_MARGIN
            last_day = min(period.ends + margin, latest)
            scorer = DayScorer(self.text, self.language, period, self.day, last_day)
            prior = NAME_SCORE * weight
            scores |= {(scorer, day): score + prior for day, score in scorer.scores.items()}
        if not scores:
            reason = "its dates lie outside the time that the record covers"
            raise NoFormationError(reason, next(iter(weights)).id)
        scorer, day = min(scores, key=lambda key: (-scores[key], key[1]))
        certainty = scorer.certainty(day, is_year_known=is_given)
        if certainty == "unsure" and scorer.scores[day] < MIN_DAY_SCORE and not is_given:
            reason = "it has no date of a formation, and nothing that it says is on record"
            raise NoFormationError(reason, scorer.period.id)
        return ArticleSubject(scorer.period, day, certainty)

    def search_country(self, country: str) -> ArticleSubject | None:
        """Return whichever record covers a country on the day of the report, or else today."""
        day, is_certain = self.day or self.today, bool(self.day)
        if not self.day and (dateline := find_dateline(self.text, self.language)):
            is_certain = bool(dateline.day and dateline.day[0])
            if self.today:
                day = dateline.resolve(self.today - HALF_A_YEAR)  # the last such day
            elif is_certain:
                day = dateline.resolve(date.max)
        if day is None or (not is_certain and find_year(self.text) not in (None, day.year)):
            return None
        polity = load_polity(countries()[country].slug)
        if day < polity.begins:
            return None
        return ArticleSubject(polity.period_on(day), day, "certain" if is_certain else "unsure")

    def prefer_present(self, guess: ArticleSubject) -> ArticleSubject | None:
        """Return the present instead of a guessed day, if the report fits it as well."""
        if not self.today or self.day or find_year(self.text):
            return None
        scorer = DayScorer(self.text, self.language, guess.period, guess.day, guess.day)
        if scorer.count_news(guess.day) > 1:
            return None
        present = self.search_country(country_of(guess.period.id))
        if present is None or present.day == guess.day or abs(self.today - present.day) > WEEK:
            return None
        if find_dateline(self.text, self.language):
            return present
        named, known = self._find_people(guess.period), self._find_people(present.period)
        if not present.period.is_day_by_day:  # it knows only who governs
            named = named[: (len(named) + 1) // 2]
        return present if known and guess.certainty == "unsure" and {*named} <= {*known} else None

    def _find_people(self, period: Period) -> list[int]:
        """Return the offsets at which the names of a period's people end."""
        mentions = index_period(period).find_mentions(self.text)
        return [mention.end for mention in mentions if mention.is_person]


def _describe_coverage(country: str) -> str:
    """Return sentences on what the library has of a country."""
    polity = load_polity(countries()[country].slug)
    sentences = [f"The library's record of {polity.name} begins on {format_date(polity.begins)}."]
    if followed := [days.id for days in polity.ranges if days.is_day_by_day]:
        sentences.append(f"Followed day by day: {join_list(followed)}.")
    latest = polity.on(polity.ends)
    if head := latest.government.head:
        title = polity.file.head_of_government.title
        sentences.append(f"{title} as of {format_date(latest.day)}: {latest.name(head)}.")
    return " ".join([*sentences, f"For more: formateur brief {polity.name.removeprefix('the ')}"])


def _constitution_of(formation_id: str) -> str:
    return str(formation_headers()[formation_id]["constitution"])


def _sovereign(formation_id: str) -> str:
    return sovereign_of(country_of(formation_id))


def _weigh_formations(text: str) -> dict[Period, float]:
    """Return the periods that a text may be about, with the weight of their names in it."""
    mentions = [*index_library().find_mentions(text)]
    weights = _weigh_names(mentions)
    # A country and its states share their parties; on a tie it is the country.
    best = max(
        weights,
        key=lambda name: (weights[name], _sovereign(name) == country_of(name), name),
        default="",
    )
    country = find_country(text)
    names_person = any(m.is_full_name and "person" in _kinds(m, best) for m in mentions)
    is_elsewhere = country not in (None, country_of(best)) and not names_person
    if not best or is_elsewhere or not _has_enough_names(text, mentions, weights[best], best):
        reason = "it speaks of no government"
        if POLITICS.search(text) or not text.isascii():
            reason = "too few of its names are those of a formation"
        is_near = country == country_of(best) and is_politics(text)
        raise NoFormationError(reason, best if is_near else None)
    formations = {
        load_period(name): weight
        for name, weight in weights.items()
        if _constitution_of(name) == _constitution_of(best) and weight >= weights[best] / 2
    }
    year = find_year(text)
    if year and not any(_covers_year(period, year) for period in formations):
        reason = f"it is of {year}, and the record of that country covers other years"
        raise NoFormationError(reason, best)
    return formations


def _kinds(mention: Mention, formation_id: str) -> set[str]:
    return {entity.kind for entity in mention.entities if entity.formation_id == formation_id}


def _covers_year(period: Period, year: int) -> bool:
    is_open = bool(period.header.as_of)
    return period.begins.year <= year and (is_open or year <= period.ends.year)


def _weigh_names(mentions: Sequence[Mention]) -> dict[str, float]:
    """Sum the names of each formation; a name that several countries have weighs less."""
    weights: defaultdict[str, dict[str, float]] = defaultdict(dict)
    for mention in mentions:
        countries = {_sovereign(entity.formation_id) for entity in mention.entities}
        weight = (1.0 if mention.is_full_name else SURNAME_WEIGHT) / len(countries)
        for entity in mention.entities:
            by_entity = weights[entity.formation_id]
            by_entity[entity.id] = max(by_entity.get(entity.id, 0), weight)
    return {name: sum(by_entity.values()) for name, by_entity in weights.items()}


def _has_enough_names(
    text: str, mentions: Sequence[Mention], weight: float, formation_id: str
) -> bool:
    """Return whether a text names the country and a participant, or a person and another one.

    The country alone will do beside words of government formation, and so will a person of that
    country alone who is said to be elected.
    """
    kinds = Counter(kind for mention in mentions for kind in _kinds(mention, formation_id))
    participants = kinds["actor"] + kinds["person"]
    if kinds["place"] and FORMATION_WORDS.search(text):
        return True
    if weight >= SURNAME_WEIGHT and kinds["person"] and ELECTED.search(text):
        return True
    has_two_names = (kinds["place"] and participants) or (kinds["person"] and participants > 1)
    return weight >= MIN_NAME_WEIGHT and bool(has_two_names)
