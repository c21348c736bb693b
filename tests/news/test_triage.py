"""Which items bear on a government. `benchmarks/accuracy/news_triage.py` scores real ones."""

from datetime import date

import pytest

from formateur.news.triage import polity_of_news
from formateur.record.catalog.countries import DEMONYMS, place_named
from formateur.record.catalog.library import read_data


@pytest.mark.parametrize(
    ("text", "topics", "polity"),
    [
        ("Dutch prime minister Jan Voorbeeld resigns.", (), "netherlands"),
        ("Malians vote for the 147 members of the National Assembly.", (), "mali"),  # no keyword
        ("The ruling party wins 90 seats; Germany objects.", ("2027 Syrian election",), "syria"),
        ("The South Sudanese president dissolves parliament.", (), "south-sudan"),
        ("Greenlanders go to the polls, and Denmark watches.", (), None),
        ("The opposition wins a majority in the House of Assembly.", (), None),  # not Kosovo's
        ("A former Dutch prime minister resigns from a bank's board.", (), None),
        ("Voters in Georgia go to the polls in a runoff. Queues form in Atlanta.", (), None),
        ("The opposition wins the Senate run-off election in Georgia.", (), None),
        ("The opposition wins the parliamentary election in Georgia.", (), "georgia"),
        ("Voters in New Mexico go to the polls in a general election.", (), None),
        ("Voters in Mexico go to the polls in a general election.", (), "mexico"),
        ("Voters in the Niger Delta go to the polls in a general election.", (), None),
        ("Voters in Niger go to the polls in a general election.", (), "niger"),
        ("Voters in Benin City go to the polls in a general election.", (), None),
        ("Voters in Benin go to the polls in a general election.", (), "benin"),
        ("Georgia's prime minister resigns, the U.S. State Department says.", (), "georgia"),
        ("Georgia's prime minister Irakli Kobakhidze resigns in Atlanta.", (), "georgia"),
        ("Floods kill three people in the Netherlands.", (), None),
    ],
)
def test_an_item_goes_to_its_polity_or_nowhere(
    text: str, topics: tuple[str, ...], polity: str | None
) -> None:
    assert polity_of_news(text, date(2026, 1, 1), topics) == polity


def test_every_demonym_is_of_a_known_place_and_of_only_one() -> None:
    demonyms = read_data(DEMONYMS)
    assert [name for name in demonyms if not place_named(name)] == []
    words = [word for own in demonyms.values() for word in own]
    assert len(words) == len(set(words))
