"""The forecasts' track record: scores against simple baselines, misses, and saved forecasts."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from statistics import fmean
from typing import Any

from formateur.forecasting.saved import UNCHANGED, SavedForecast, saved_forecasts
from formateur.forecasting.survival import band_of
from formateur.forecasting.track_record import track_record
from formateur.report.document.messages import (
    as_heading,
    format_short_day,
    join,
    phrase,
    say,
    say_note,
    table_evidence,
)
from formateur.report.document.reports import Report
from formateur.report.document.sections import Passage, Row, Section, Sentence, Table
from formateur.report.document.tables import table_report
from formateur.report.wording.chances import format_chance, format_percent
from formateur.storage.polities import library_polity

SAMPLES = (
    "until_2023",
    "since_2023",
    "regions",
    "between_elections",
    "during_talks",
    "before_last_days",
)
METHODS = ("model", "no_statements", "incumbents", "largest_and_nearest", "from_zero")
FEWEST_FOR_INTERVAL = 5  # formations
SCORES = (
    "error",
    "brier",
    "auc",
    "c_index",
    "log_error",
    "majority_brier",
    "threshold_brier",
    "baseline",
    "verdict",
    "base_rate",
)
SHARES = (
    "within_one",
    "first",
    "top_five",
    "leader",
    "in_80",
    "in_95",
    "forecast",
    "observed",
    "low",
    "high",
)


def track_record_report() -> Report:
    """Report how well past forecasts did, each made with weights fitted before its day.

    Examples
    --------
    >>> scores = track_record_report().table("cabinets").rows
    >>> [row["method"] for row in scores[:3]]
    ['model', 'no_statements', 'incumbents']
    """
    record = track_record()
    sample, horizon = record["cabinets"]["since_2000"], record["polls"]["horizons"][0]
    model, rule = sample["scores"]["model"], sample["scores"]["incumbents"]
    lead = (
        say(
            "track-lead",
            table_evidence(),
            number=sample["n"],
            five=format_percent(model["top_five"]),
        ),
        say(
            "track-first",
            table_evidence(),
            first=format_percent(model["first"]),
            rule=format_percent(rule["first"]),
            gap=round(100 * model["calibration_gap"]),
        ),
        say(
            "track-polls",
            table_evidence(),
            number=horizon["n"],
            model=format_percent(horizon["model"]["in_95"]),
            rule=format_percent(horizon["sampling_only"]["in_95"]),
        ),
    )
    return table_report("track_record", phrase("track-title"), lead, _sections(), _notes(record))


def _sections() -> Iterator[Section]:
    """Yield the tables of scores and calibration, and then the saved forecasts."""
    record = track_record()
    cabinets, polls, survival = record["cabinets"], record["polls"], record["survival"]
    fields: tuple[str, ...] = (
        "sample",
        "n",
        "method",
        "brier",
        "auc",
        "first",
        "top_five",
        "leader",
    )
    yield _table("cabinets", [*_cabinet_rows(cabinets)], fields)
    yield Passage("limits", phrase("track-heading", topic="limits"), tuple(_limits(record)))
    earlier = _comparison_rows("sample", record["earlier_model"], "earlier")
    yield Table("", earlier, {}, topic="earlier_model")
    yield _table("misses", [*map(_miss_row, record["misses"])], ("where", "favorite", "cabinet"))
    fields = ("days", "n", "method", "in_80", "in_95", "majority_brier", "threshold_brier")
    yield _table("polls", [*_poll_rows(polls["horizons"])], fields)
    chain = [row | {"baseline": row["incumbents_brier"]} for row in polls["chain"]]
    yield _table("chain", chain, ("days", "since", "n", "brier", "baseline", "top_five"))
    yield from _list_tables(record["lists"])
    yield from _vote_tables(record["votes"])
    rows = [
        {"method": "model", **{key: survival[key] for key in ("n", "brier", "c_index")}},
        {"method": "base_rate", "n": survival["n"], "brier": survival["base_rate_brier"]},
    ]
    yield _table("survival", rows, ("n", "method", "brier", "c_index"))
    talks = record["talks"]
    rows = [{"method": name, "n": talks["n"], **talks[name]} for name in ("model", "own_past")]
    yield _table("talks", rows, ("n", "method", "log_error", "in_80"))
    yield _comparison("month", "sample", record["month"]["samples"])
    countries = {_place(name): row for name, row in record["month"]["countries"].items()}
    yield _comparison("month_countries", "where", countries)
    posts = record["posts"]
    rows = [{"method": name, "n": posts["n"], **posts[name]} for name in ("model", "proportional")]
    yield _table("posts", rows, ("n", "method", "error", "within_one"))
    for topic, bins in calibrations().items():
        yield _table(f"calibration_{topic}", bins, ("forecast", "observed", "low", "high", "n"))
    yield Passage("exceptions", "", tuple(_exceptions()))
    yield from _saved()


def _comparison(topic: str, label: str, samples: Mapping[str, Row]) -> Table:
    """Return Brier scores beside the base rate's; the column ``label`` names each sample."""
    rows = _comparison_rows(label, samples, "base_rate")
    return _table(topic, rows, (label, "n", "forecasts", "brier", "base_rate", "ratio_range"))


def _comparison_rows(label: str, samples: Mapping[str, Row], baseline: str) -> list[Row]:
    rows: list[Row] = []
    for name, scores in samples.items():
        ratio = f"{scores['ratio']:.2f}"
        if scores["n"] >= FEWEST_FOR_INTERVAL:
            ratio += f" ({scores['low']:.2f}\N{EN DASH}{scores['high']:.2f})"
        rows.append({label: name, **scores, baseline: scores["baseline"], "ratio_range": ratio})
    return rows


def _limits(record: Mapping[str, Any]) -> Iterator[Sentence]:
    """Say where the forecast is no better than simpler sources, and what its scores leave out."""
    scores, month = record["cabinets"]["since_2000"]["scores"], record["month"]
    yield say_note(
        "track-limit-leader",
        model=format_percent(scores["model"]["leader"]),
        rule=format_percent(scores["largest_and_nearest"]["leader"]),
    )
    yield say_note("track-limit-markets")
    yield say_note(
        "track-limit-elections",
        number=month["ended_in_election"],
        scored=record["cabinets"]["during_talks"]["formations"],
    )
    yield say_note("track-limit-month", places=join(map(_place, month["worse_in"])))


def _exceptions() -> Iterator[Sentence]:
    """Name each band in which what was said lies outside the 95% interval of what came."""
    for topic, bins in calibrations().items():
        for band in bins:
            if not band["low"] <= band["forecast"] <= band["high"]:
                shares = {key: format_percent(band[key]) for key in band.keys() & SHARES}
                heading = phrase("track-heading", topic=f"calibration_{topic}")
                yield say_note("track-exception", heading=heading, **shares)
    yield say_note("track-no-exception")


def _list_tables(record: Mapping[str, Any]) -> Iterator[Table]:
    """Yield the scores in list systems: by horizon, by country, and each election that was lost."""
    rows = []
    for scores in record["horizons"]:
        rows.append({**scores, **scores["model"], "method": "model"})
        if scores["no_floor"] != scores["model"]:
            rows.append({"days": scores["days"], **scores["no_floor"], "method": "no_floor"})
    fields = ("in_80", "in_95", "cabinets", "wins", "brier", "baseline")
    yield _table("lists", rows, ("days", "n", "method", *fields))
    rows = [{**row, **row["model"], "where": _place(row["polity"])} for row in record["countries"]]
    yield _table("countries", rows, ("where", "n", *fields))
    rows = [
        {**row, "where": f"{_place(row['polity'])} {row['election'][:4]}"}
        for row in record["losses"]
    ]
    yield _table("losses", rows, ("where", "brier", "baseline"))


def _vote_tables(record: Mapping[str, Any]) -> Iterator[Table]:
    rows = [
        {**row, "sample": name, "brier": row["model"]} for name, row in record["samples"].items()
    ]
    yield _table("votes", rows, ("sample", "n", "brier", "verdict", "base_rate"))
    rows = [
        {**row, "band": phrase("forecast-band", band=name)} for name, row in record["bands"].items()
    ]
    yield _table("bands", rows, ("band", "n", "passed", "in_deadlocks"))


def calibrations() -> dict[str, list[Row]]:
    """Return for each kind of chance its bins: the mean ``forecast``, the share ``observed``."""
    record = track_record()
    return {
        **record["calibration"],
        "month": record["month"]["calibration"],
        "majorities": record["polls"]["calibration"],
        "survival": record["survival"]["calibration"],
    }


def _table(topic: str, rows: Sequence[Row], fields: Sequence[str]) -> Table:
    shown = []
    for previous, row in zip([{}, *rows], rows, strict=False):
        cells = {name: _cell(name, row.get(name)) for name in fields}
        if "method" in row and row["method"] != "model" and previous:
            cells |= dict.fromkeys(fields[: fields.index("method")])  # as in the row above
        shown.append(cells)
    columns = {name: phrase("track-column", column=name) for name in fields}
    return Table(phrase("track-heading", topic=topic), rows, columns, shown, topic)


def _cell(name: str, value: Any) -> Any:
    if value is None:
        return None
    if name in SCORES:
        return f"{value:.3f}"
    if name in SHARES:
        return format_percent(value)
    return phrase("track-label", label=value) if name in ("sample", "method") else value


def _cabinet_rows(samples: Mapping[str, Any]) -> Iterator[Row]:
    for name in SAMPLES:
        for method in METHODS:
            scores = samples[name]["scores"][method]
            yield {"sample": name, "n": samples[name]["formations"], "method": method, **scores}


def _poll_rows(horizons: Sequence[Row]) -> Iterator[Row]:
    for horizon in horizons:
        for method in ("model", "sampling_only"):
            yield {"days": horizon["days"], "n": horizon["n"], "method": method, **horizon[method]}


def _place(polity_id: str) -> str:
    return as_heading(library_polity(polity_id).name)


def _miss_row(miss: Row) -> Row:
    chance = format_chance(miss["favorite_chance"])
    return {
        **miss,
        "where": f"{_place(miss['polity'])} {date.fromisoformat(miss['day']).year}",
        "favorite": f"{', '.join(miss['favorite'])} ({chance})",
    }


def _saved() -> Iterator[Section]:
    """Yield the saved forecasts, and their score as far as outcomes are on record."""
    by_subject = defaultdict(list)
    for forecast in saved_forecasts():
        polity = library_polity(forecast.polity)
        by_subject[forecast.subject(polity)].append(_saved_row(forecast, forecast.outcome(polity)))
    rows, scores = [], []
    for same_subject in by_subject.values():
        rows += same_subject
        # However often a question was asked, it has one outcome, and so counts once.
        if errors := [row["brier"] for row in same_subject if row["brier"] is not None]:
            scores.append(fmean(errors))
    rows.sort(key=lambda row: row["question"] == "survival")
    yield _table("saved", rows, ("where", "saved", "version", "chances", "outcome"))
    summary = say(
        "track-saved",
        table_evidence(),
        number=len(rows),
        questions=len(by_subject),
        scored=len(scores),
        brier=f"{fmean(scores):.3f}" if scores else None,
    )
    yield Passage("saved", "", (summary,))


def _saved_row(forecast: SavedForecast, outcome: Mapping[str, bool] | None) -> Row:
    """Return a saved forecast with its outcome and Brier score, if that is known yet."""
    parties = library_polity(forecast.polity).file.parties

    def name(key: str) -> str:
        # The forecasts come with the program, and an installed record may lack a new party.
        return "/".join(parties[one].label if one in parties else one for one in key.split("+"))

    if forecast.question == "survival":
        chances = phrase("track-band", band=band_of(forecast.chances[UNCHANGED]))
        came = phrase("track-lasted", has_lasted=bool(outcome and outcome[UNCHANGED]))
    else:
        likeliest = sorted(forecast.chances.items(), key=lambda item: -item[1])[:4]
        listed = ", ".join(f"{name(key)} {format_chance(chance)}" for key, chance in likeliest)
        chances = phrase("track-chances", question=forecast.question, chances=listed)
        came = ", ".join(name(key) for key, is_in in (outcome or {}).items() if is_in)
    if forecast.withheld:
        chances = phrase("track-withheld")
    errors = [(forecast.chances[key] - value) ** 2 for key, value in (outcome or {}).items()]
    return {
        "where": _place(forecast.polity),
        "saved": format_short_day(forecast.saved, date.min),
        "version": forecast.version,
        "question": forecast.question,
        "chances": chances,
        "outcome": came if outcome else phrase("track-pending", is_void=outcome is not None),
        "brier": fmean(errors) if errors else None,
    }


def _notes(record: Mapping[str, Any]) -> Iterator[Sentence]:
    test, sample = record["red_lines"], record["cabinets"]["since_2000"]
    yield say_note("track-note-scores")
    yield say_note("track-note-baselines")
    yield say_note(
        "track-note-minority",
        forecast=format_percent(sample["scores"]["model"]["minority"]),
        observed=format_percent(sample["minority"]),
    )
    gain, error = (f"{test[key]:.3f}" for key in ("gain", "error"))
    yield say_note(
        "track-note-red-lines",
        number=test["n"],
        gain=gain,
        error=error,
        forecast=format_percent(test["forecast"]),
        observed=format_percent(test["observed"]),
        alike=format_percent(test["forecast_alike"]),
    )
    yield say_note("track-note-chain")
    yield say_note("track-note-lists")
    yield say_note("track-note-votes")
    yield say_note("track-note-hindsight")
    yield say_note("track-note-settings")
