"""What the site has on each polity, so that the search offers only pages that exist."""

from datetime import date
from typing import Any

from formateur.analysis.goals.vote_menu import countable_votes
from formateur.forecasting.prediction import Prediction
from formateur.record.catalog.library import library_constitutions
from formateur.record.polity import Polity, Situation
from formateur.report.answers.forecast import forecast
from formateur.report.document.sections import Table
from formateur.report.polity.procedure_tables import step_table, threshold_table
from formateur.storage.files import load_or_library
from formateur.storage.polity_cache import cached_for_polity
from formateur.web.addresses import published_days


def place_contents(polity_id: str, today: date) -> dict[str, Any]:
    """Return the pages of a polity and their views, as ``destinations.js`` reads them.

    Returns
    -------
    dict
        The days on which the record ``begins`` and ``ends``; the ``views`` of today's page, each as
        it stands after the ``#``; the page of the ``law`` in force, or None; and `past_contents`.

    Examples
    --------
    >>> france = place_contents("france", date(2025, 11, 1))
    >>> "vote=censure" in france["views"], france["law"]
    (True, 'law-france-1958')
    """
    polity = load_or_library(polity_id)
    situation = polity.on(max(today, polity.begins))
    views = [*_vote_views(situation), "history", "sources"]
    if step_table(situation) or threshold_table(situation):
        views.append("procedure")
    if _has_forecast(situation):
        views.append("forecast")
    constitution = situation.procedure.constitution
    return {
        "begins": str(polity.begins),
        "ends": str(situation.day),
        "views": views,
        "law": f"law-{constitution}" if constitution in library_constitutions() else None,
        **past_contents(polity_id),
    }


def past_contents(polity_id: str, *, with_own: bool = True) -> dict[str, Any]:
    """Return what the pages of a polity's earlier days have, perhaps ``with_own`` events.

    Returns
    -------
    dict
        The published days of its ``formations``, by id; and its ``votes``, as pairs of a day and
        the views of the votes that can be counted from then on. Both have the oldest first.

    Examples
    --------
    >>> "2022-02-06" in past_contents("iraq")["formations"]["iraq-2021"]
    True
    """
    contents: dict[str, Any] = cached_for_polity("search", polity_id, _read_past, with_own=with_own)
    return contents


def _read_past(polity: Polity) -> dict[str, Any]:
    formations = {formation.id: published_days(formation) for formation in polity.formations()}
    changes: list[tuple[date, list[str]]] = []
    for period in polity.periods():
        # An amendment may add or abolish a vote within a period.
        at_end = _vote_views(period.on(period.ends))
        views = [view for view in _vote_views(period.on(period.begins)) if view in at_end]
        if not changes or changes[-1][1] != views:
            changes.append((period.begins, views))
    return {"formations": formations, "votes": changes}


def _vote_views(situation: Situation) -> list[str]:
    return [f"vote={kind}" for kind in countable_votes(situation)]


def _has_forecast(situation: Situation) -> bool:
    # Polls always give a table, and simulating their elections would take most of the time.
    if Prediction(situation).average:
        return True
    return bool(forecast(situation, with_context=False).find(Table))
