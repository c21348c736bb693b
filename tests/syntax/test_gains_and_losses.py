"""A change of seats is never read as a number of seats, wherever its sign stands."""

import pytest

import formateur as fm


@pytest.mark.parametrize("sign", ["+", "\N{MINUS SIGN}", "±"])
@pytest.mark.parametrize("spacing", ["{}5", "{} 5", " {}5", " {} 5"])
@pytest.mark.parametrize(
    ("place", "party", "other"),
    [("Germany", "SPD", "AfD 150"), ("Austria", "SPÖ", "FPÖ 60"), ("Spain", "PSOE", "PP 140")],
)
def test_a_signed_figure_is_refused(
    sign: str, spacing: str, place: str, party: str, other: str
) -> None:
    with pytest.raises(fm.FormateurError, match="gains and losses"):
        fm.brief(place, date="2025-11-01", assume=f"{party}{spacing.format(sign)}, {other}")
