"""An election has its result, and the seats that were held later have a day of their own."""

import pytest

import formateur as fm

# The day after the election.
WON = [
    ("bangladesh", "2024-01-08", {"al": 222, "jp": 11}),
    ("belgium", "2019-05-27", {"nva": 25}),
    ("belgium", "2024-06-10", {"nva": 24}),
    ("bulgaria", "1997-04-20", {"ods": 137}),
    ("canada", "1945-06-12", {"lib": 118}),
    ("czechia", "2010-05-30", {"top": 41}),
    ("denmark", "1973-12-05", {"frp": 28}),
    ("estonia", "1995-03-06", {"kmu": 41, "reform": 19}),
    ("finland", "1958-07-08", {"sdp": 48, "tpsl": 3}),
    ("france", "1951-06-18", {"g": 107, "soc": 94, "others": 83}),
    ("france", "1958-12-01", {"g": 198, "cnip": 133, "pcf": 10}),
    ("france", "1962-11-26", {"g": 230, "soc": 64, "others": 19}),
    ("france", "1967-03-13", {"g": 191, "soc": 118, "others": 20}),
    ("france", "1968-07-01", {"g": 282, "soc": 57, "others": 17}),
    ("france", "1973-03-12", {"g": 178, "soc": 89, "others": 19}),
    ("france", "1978-03-20", {"rpr": 142, "soc": 102, "others": 17}),
    ("france", "2024-07-08", {"nfp": 180, "ens": 159, "rn": 125}),
    ("greece", "1981-10-19", {"pasok": 172}),
    ("hungary", "2002-04-22", {"fidesz_mdf": 188, "mszp": 178}),
    ("israel", "1951-07-31", {"zk": 20}),
    ("israel", "1974-01-01", {"labor": 51, "likud": 39}),
    ("japan", "1993-07-19", {"ldp": 223, "sdp": 70, "jrp": 55}),
    ("japan", "2003-11-10", {"ldp": 237, "ncp": 4}),
    ("japan", "2009-08-31", {"dpj": 308}),
    ("latvia", "2011-09-18", {"rp": 22, "jv": 20}),
    ("lithuania", "1996-11-11", {"lcs": 13, "llra": 1}),
    ("mexico", "2021-09-01", {"morena": 198, "pan": 114, "pri": 70}),  # the first sitting
    ("romania", "1996-11-04", {"cdr": 122, "psd": 91, "usd": 53}),
    ("romania", "2012-12-10", {"usl": 273}),
    ("spain", "2015-12-21", {"psoe": 90}),
    ("spain", "2016-06-27", {"psoe": 85}),
    ("spain", "2019-11-11", {"pp": 88, "pnv": 7}),
    ("sweden", "1964-09-21", {"l": 42, "c": 33, "m": 32}),
    ("sweden", "1968-09-16", {"c": 37, "l": 32}),
    ("turkey", "2007-07-23", {"chp": 112, "independents": 26}),
    ("ukraine", "2019-07-22", {"sluha": 254, "independents": 56}),
]
# Mostly the first day of the next cabinet.
HELD = [
    ("bangladesh", "2024-02-28", {"al": 272}),
    ("belgium", "2019-06-06", {"nva": 24, "dedecker": 1}),
    ("belgium", "2025-02-03", {"nva": 23, "dedecker": 1}),
    ("bulgaria", "1997-05-21", {"ods": 123, "zns": 14}),
    ("canada", "1948-11-15", {"lib": 125}),
    ("czechia", "2010-07-13", {"top": 38}),
    ("denmark", "1973-12-19", {"frp": 27}),
    ("estonia", "1995-04-17", {"ekk": 18, "em": 9}),
    ("finland", "1958-08-29", {"sdp": 38, "tpsl": 13}),
    ("france", "1951-08-11", {"g": 120, "soc": 103}),
    ("france", "1962-12-06", {"g": 233, "soc": 66}),
    ("france", "1967-04-08", {"g": 199, "soc": 121}),
    ("france", "1968-07-12", {"g": 293, "soc": 57}),
    ("france", "1973-04-05", {"g": 183, "soc": 102}),
    ("france", "1978-03-31", {"rpr": 154, "soc": 113}),
    ("france", "2024-07-18", {"rn": 126, "epr": 99, "lfi": 72}),
    ("greece", "1981-10-21", {"pasok": 171}),
    ("hungary", "2002-05-27", {"fidesz": 164, "mdf": 24}),
    ("israel", "1951-10-08", {"zk": 23}),
    ("israel", "1974-03-10", {"labor": 54}),
    ("japan", "1993-08-06", {"ldp": 227, "sdp": 74, "jrp": 60}),
    ("japan", "2003-11-19", {"ldp": 241}),
    ("japan", "2009-09-16", {"dpj": 312}),
    ("latvia", "2011-10-25", {"rp": 16, "independents": 6}),
    ("new-zealand", "2020-11-05", {"lab": 64, "nat": 35}),
    ("new-zealand", "2020-11-06", {"lab": 65, "nat": 33}),
    ("romania", "1996-12-11", {"pnt_cd": 92, "pd": 43}),
    ("romania", "2012-12-21", {"psd": 160, "pnl": 100}),
    ("spain", "2015-12-30", {"psoe": 89, "nc": 1}),
    ("spain", "2016-06-28", {"psoe": 84, "nc": 1}),
    ("spain", "2019-11-13", {"pp": 89, "pnv": 6}),
    ("turkey", "2007-08-29", {"chp": 99, "dsp": 13}),
]


@pytest.mark.parametrize(("name", "day", "seats"), WON + HELD)
def test_the_seats_are_those_of_the_day(name: str, day: str, seats: dict[str, int]) -> None:
    situation = fm.load(name).on(day)
    assert {party: situation.lower_seats_of(party) for party in seats} == seats


@pytest.mark.parametrize(
    ("name", "day", "words"),
    [
        ("bangladesh", "2024-01-08", "222 of 300 seats"),
        ("estonia", "1995-03-06", "Coalition Party and Rural Union came first with 41"),
        ("france", "1951-06-18", "came first with 107 of 627"),
        ("france", "1968-07-01", "Union of Democrats for the Republic won a majority"),
        ("france", "2024-07-08", "New Popular Front came first with 180"),
        ("hungary", "2002-04-22", "Fidesz-MDF came first with 188"),
        ("japan", "2003-11-10", "No party won a majority"),
        ("mexico", "2021-06-07", "Morena came first with 198"),
        ("romania", "2012-12-10", "Social Liberal Union won a majority"),
    ],
)
def test_the_brief_tells_the_result(name: str, day: str, words: str) -> None:
    report = fm.brief(fm.load(name).on(day), routes=False)
    assert words in " ".join(map(str, report.lead))


@pytest.mark.parametrize(
    ("place", "eve", "second_round", "party", "before", "after"),
    [
        ("hungary", "2006-04-22", "2006-04-23", "mszp", 178, 190),
        ("lithuania", "2016-10-22", "2016-10-23", "lvzs", 1, 54),
        ("lithuania", "2024-10-26", "2024-10-27", "lsdp", 13, 52),
    ],
)
def test_seats_are_not_known_before_the_second_round(
    place: str, eve: str, second_round: str, party: str, before: int, after: int
) -> None:
    polity = fm.load(place)
    assert polity.on(eve).lower_seats_of(party) == before
    assert polity.on(second_round).lower_seats_of(party) == after
    assert polity.on(eve).schedule
    assert not polity.on(second_round).schedule
