"""Whether a cabinet lasts: a discrete-time hazard model, quarter by quarter.

After King, Alt, Burns and Laver (1990), *A unified model of cabinet dissolution in parliamentary
democracies*, American Journal of Political Science 34(3).
"""

from collections.abc import Mapping
from dataclasses import dataclass

import numpy as np

from formateur.forecasting.features import needs_investiture
from formateur.forecasting.opportunity import Opportunity
from formateur.forecasting.precedents import HALF, USUAL_HABITS, USUAL_TERM_YEARS, years_between
from formateur.record.situation import Situation

QUARTER = 0.25  # years
LAST_STRETCH_YEARS = 1.5  # so near the end of its term, a cabinet is not asked to last a year
BANDS = (0.6, 0.8)  # the chances that divide the three bands


@dataclass(frozen=True, slots=True)
class SittingCabinet:
    """A cabinet in office on a day.

    Attributes
    ----------
    traits
        The features that do not change with time.
    age_years, remaining_years
        Since it took office, and until the chamber's term ends.
    """

    traits: Mapping[str, float]
    age_years: float
    remaining_years: float

    @classmethod
    def of(cls, situation: Situation) -> SittingCabinet | None:
        """Return the sitting cabinet's tenure; None for a caretaker, or without seated parties."""
        cabinet, election = situation.cabinet, situation.state.election_day
        opportunity = Opportunity.of(situation)
        inside = opportunity.mask_of(cabinet.parties)
        if cabinet.status or not (election and inside.any()):
            return None
        places = opportunity.left_right[inside & ~np.isnan(opportunity.left_right)]
        chamber, shares = situation.composition(), opportunity.shares[0]
        seats = sum(map(chamber.seats_of, situation.parties_of(cabinet.parties)))
        share = seats / chamber.whole.members
        is_minority, precedents = share < HALF, opportunity.precedents
        began = cabinet.since or situation.day
        earlier = (past for past in precedents.cabinets if past.began < began)
        motions = situation.procedure.motions.values()
        traits = {
            "constant": 1,
            "log_turnover": np.log(USUAL_TERM_YEARS * precedents.turnover()),
            "minority": is_minority,
            "minority_habit": is_minority * (precedents.habits.minority - USUAL_HABITS.minority),
            "shortfall": 5 * max(HALF - share, 0),
            "surplus": share - shares[inside].min() > HALF,
            "one_party_has_majority": shares.max() > HALF,
            "log_parties": np.log(inside.sum()),
            "range": np.ptp(places) / 3 if places.size else 0,
            "log_fragmentation": -np.log(4 * (shares**2).sum()),
            "radical_share": 3 * shares[opportunity.is_radical].sum(),
            "not_first": any(past.election == election for past in earlier),
            "constructive_censure": any(motion.constructive for motion in motions),
            "investiture": needs_investiture(situation),
        }
        return cls(
            {name: float(value) for name, value in traits.items()},
            years_between(began, situation.day),
            precedents.term_years - years_between(election, situation.day),
        )

    def aged_by(self, years: float) -> SittingCabinet:
        """Return the same cabinet some years later."""
        return SittingCabinet(self.traits, self.age_years + years, self.remaining_years - years)

    @property
    def features(self) -> dict[str, float]:
        """The features of its risk to end in the next quarter."""
        return {
            **self.traits,
            "first_quarter": float(self.age_years < QUARTER),
            "age": min(self.age_years, 2),
            "last_stretch": float(self.remaining_years < LAST_STRETCH_YEARS),
        }

    def chance_to_last(self, weights: Mapping[str, float]) -> float:
        """Return the chance that a year on it has the same head and parties, with no election."""
        chance = 1.0
        for quarter in range(4):
            features = self.aged_by(quarter * QUARTER).features
            chance /= 1 + np.exp(sum(weights[name] * value for name, value in features.items()))
        return float(chance)


def band_of(chance: float) -> int:
    """Return the band of a chance to last: 0 is the lowest, 2 the highest."""
    return sum(chance >= bound for bound in BANDS)
