"""Days on which an answer once claimed more than the record knows."""

import pytest

from command_line import printed


@pytest.mark.parametrize(
    ("command", "told", "untold"),
    [
        ("brief Turkey 2019-03-01", "Turkey's president", "president since 9 July 2018"),
        ("brief Syria 2025-06-01", "Syria's president", "president since 29 March"),
        ("brief Pakistan 2024-02-21", "now seated", "a minority"),  # 70 seats were unfilled
        ("brief Norway 2021-10-10", "has a deal", "bid"),
        ("brief Bulgaria 2021-04-28", "ended in failure", "asked Antoaneta"),
        ("brief Israel 2019-11-09", "Gantz", "forecast"),  # whose favourite lacks his party
        ("brief Czechia 2018-06-01", "ČSSD", "forecast"),
        ("brief Italy 2012-06-01", "Italy's prime minister", "interim"),
        ("brief Netherlands 2025-10-28", "on 29 October", "is heading for"),
        ("brief Thuringia 2020-02-04", ". Ramelow plans", "Bodo Ramelow plans"),
        ("why Britain 2022-10-21", "2022 Liz Truss announced", "2022 On the seats"),
        ("why Britain 2022-10-21", "On the seats of July 2022, Liz", "] Liz Truss's government"),
        ("why Germany 2024-11-07", "Lindner", "no reason"),
        (
            "timeline Germany --since 2024-12-10 --date 2024-12-31",
            "early election",
            "whether to dissolve",
        ),
    ],
)
def test_an_answer_keeps_to_its_evidence(command: str, told: str, untold: str) -> None:
    text = " ".join(printed(command).split())
    assert told in text
    assert untold not in text
