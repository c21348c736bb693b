"""Forecasts that were saved before their outcome, and their scores once it is on record."""

import csv
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from datetime import date, timedelta
from io import StringIO
from typing import Literal

from formateur.forecasting.cabinets import CabinetForecast
from formateur.forecasting.precedents import PastCabinet, day_of_change, past_cabinets
from formateur.forecasting.prediction import PollForecast, Prediction
from formateur.forecasting.weights import FOLDER
from formateur.record.events import Election
from formateur.record.model.polls import list_members
from formateur.record.polity import Polity
from formateur.storage.formats.atomic_write import save
from formateur.version import __version__

SAVED_FILE = FOLDER / "saved.csv"
COLUMNS = ("saved", "polity", "as_of", "question", "chances", "withheld", "version")
FIRST_VERSIONS = "before 2.0"  # for a line that lacks the last column; none is ever rewritten
UNCHANGED = "unchanged"  # in the place of a party, for the chance that a cabinet lasts
YEAR = timedelta(days=365)


@dataclass(frozen=True, slots=True)
class SavedForecast:
    """A forecast as it was on the day ``saved``, from the record up to ``as_of``.

    Two are equal if they say the same from the same record, whoever saved them and when.

    Attributes
    ----------
    question
        ``formation``: who is in this chamber's next cabinet; ``election``: who is in the first
        after the next election; ``survival``: whether the cabinet is unchanged a year on.
    chances
        From 0 to 1, by party or under `UNCHANGED`. A joint group is written ``cdu+csu``.
    withheld
        Why the chances are scored but not printed; empty if they are.
    version
        That of the program which made it.
    """

    saved: date = field(compare=False)
    polity: str
    as_of: date
    question: Literal["formation", "election", "survival"]
    chances: Mapping[str, float]
    withheld: str = ""
    version: str = field(default=__version__, compare=False)

    def subject(self, polity: Polity) -> tuple[str, str, date]:
        """Return what all forecasts of one election, formation or cabinet have in common."""
        beginnings = _election_days(polity)
        if self.question != "election":
            beginnings += [cabinet.began for cabinet in past_cabinets(polity)]
        began = max((day for day in beginnings if day <= self.as_of), default=date.min)
        return self.polity, self.question, began

    def outcome(self, polity: Polity) -> dict[str, bool] | None:
        """Return what happened, under the keys of ``chances``; None while it is not known.

        It is empty, and counts neither way, if an election came where a cabinet was forecast.
        """
        cabinets = past_cabinets(polity)
        elections = [day for day in _election_days(polity) if day > self.as_of]
        if self.question == "survival":
            if self._first_change(cabinets, elections) <= self.as_of + YEAR:
                return {UNCHANGED: False}
            return {UNCHANGED: True} if polity.file.as_of >= self.as_of + YEAR else None
        first_days = [self.as_of + timedelta(days=1), *elections, date.max, date.max]
        start, end = first_days[self.question == "election" :][:2]
        for cabinet in cabinets:
            if start <= cabinet.began < end:
                return {key: not cabinet.parties.isdisjoint(key.split("+")) for key in self.chances}
        return None if end == date.max else {}

    def _first_change(self, cabinets: Sequence[PastCabinet], elections: Sequence[date]) -> date:
        sitting = [cabinet for cabinet in cabinets if cabinet.began <= self.as_of][-1]
        others = (
            cabinet.began
            for cabinet in cabinets
            if (cabinet.head, cabinet.parties) != (sitting.head, sitting.parties)
        )
        days = (day_of_change(sitting, cabinets) or date.max, *elections, *others, date.max)
        return min(day for day in days if day > self.as_of)


def _election_days(polity: Polity) -> list[date]:
    return [entry.day for entry in polity.corrected_history if isinstance(entry.what, Election)]


def open_forecasts(prediction: Prediction, today: date) -> Iterator[SavedForecast]:
    """Yield the forecasts of a prediction that can be scored later, dated ``today``."""
    situation = prediction.situation
    if prediction.unavailable:
        return
    common = today, situation.polity.id, situation.day
    if prediction.is_forming:
        if not prediction.opportunity.needs_position.any():
            chances = _party_chances(prediction.cabinets)
            yield SavedForecast(*common, "formation", chances, prediction.withheld or "")
        return
    if isinstance(prediction.survival, float):
        yield SavedForecast(*common, "survival", {UNCHANGED: round(prediction.survival, 2)})
    is_due = prediction.next_election is not None and prediction.next_election <= today + YEAR
    if is_due and isinstance(prediction.polls, PollForecast) and prediction.polls.cabinets:
        chances = _party_chances(prediction.polls.cabinets)
        yield SavedForecast(*common, "election", chances, prediction.withheld_after_election or "")


def _party_chances(forecast: CabinetForecast) -> dict[str, float]:
    situation, chances = forecast.opportunity.situation, {}
    for contender, chance in zip(forecast.opportunity.contenders, forecast.in_cabinet, strict=True):
        chances["+".join(situation.parties_of(list_members(contender.id)))] = round(
            float(chance), 2
        )
    return chances


def saved_forecasts() -> list[SavedForecast]:
    """Return the library's saved forecasts, oldest first."""
    _, *lines = SAVED_FILE.read_text("utf-8").splitlines()
    forecasts = []
    for row in csv.DictReader(lines, COLUMNS, restval=FIRST_VERSIONS):
        pairs = (pair.split("=") for pair in row["chances"].split())
        row |= {"chances": {key: float(chance) for key, chance in pairs}}
        row |= {key: date.fromisoformat(row[key]) for key in ("saved", "as_of")}
        forecasts.append(SavedForecast(**row))  # type: ignore[arg-type]
    return forecasts


def save_forecasts(forecasts: Iterable[SavedForecast]) -> int:
    """Append those that differ from the last line on their question; return how many do."""
    latest = {(earlier.polity, earlier.question): earlier for earlier in saved_forecasts()}
    _, *lines = SAVED_FILE.read_text("utf-8").splitlines(keepends=True)
    text, number = StringIO(), 0
    writer = csv.DictWriter(text, COLUMNS, lineterminator="\n")
    writer.writeheader()
    text.writelines(lines)
    for forecast in forecasts:
        if forecast == latest.get((forecast.polity, forecast.question)):
            continue
        chances = " ".join(f"{key}={chance:g}" for key, chance in forecast.chances.items())
        writer.writerow(asdict(forecast) | {"chances": chances})
        number += 1
    save(SAVED_FILE, text.getvalue())
    return number
