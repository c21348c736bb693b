"""Save today's forecast for everything that is open, to be scored when its outcome is recorded.

Earlier lines are never changed. A forecast is saved again if its record or its chances have moved.
Each line names the program's version, so set that first.
"""

from datetime import date

from packaged_record import require_packaged

from formateur.forecasting.prediction import Prediction
from formateur.forecasting.saved import SAVED_FILE, SavedForecast, open_forecasts, save_forecasts
from formateur.history.succession import polities


def main() -> None:
    """Append the new forecasts to the library's file."""
    today = date.today()  # noqa: DTZ011 - the maintainer's day
    forecasts: list[SavedForecast] = []
    for polity in polities():
        forecasts += open_forecasts(Prediction(polity.on(today)), today)
    print(f"{save_forecasts(forecasts)} forecasts saved in {SAVED_FILE}")


if __name__ == "__main__":
    require_packaged()
    main()
