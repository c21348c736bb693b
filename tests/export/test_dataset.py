"""The record as tables: how it stood on a day without hindsight, and over time, explained column by column."""

import csv
import json
from functools import cache
from itertools import groupby
from pathlib import Path

import pandas as pd
import pytest

from formateur.errors import FormateurError, UnknownNameError
from formateur.export.dataset import KINDS, export, situation_report, tables
from formateur.record.period import Period
from formateur.report.answers.brief import brief
from formateur.report.document.codebook import columns_of, load_codebook
from formateur.report.document.sections import Row, Table
from formateur.storage.documents import build_formation
from formateur.storage.files import load_period
from helpers.samples import FORMATIONS
from helpers.small import SPANISH, load_text, self_contained


@cache
def formation(name: str = "iraq-2021") -> Period:
    return load_period(name)


@cache
def tables_of(name: str = "iraq-2021") -> dict[str, Table]:
    return tables(formation(name))


def find_row(table: str, day: str = "2022-02-06", **wanted: object) -> Row:
    rows = situation_report(formation().on(day), table).sections[0].rows
    return next(row for row in rows if all(row[key] == value for key, value in wanted.items()))


# --- a day ---------------------------------------------------------------------------------------------------------


def test_parties_have_their_seats_and_blocs() -> None:
    rows = situation_report(formation().on("2022-02-06"), "parties").sections[0].rows
    assert sum(row["seats"] for row in rows) == 329
    assert find_row("parties", party="taqaddum")["blocs"] == ["siyada"]


def test_a_bloc_has_both_its_certified_and_its_claimed_seats() -> None:
    siyada = find_row("blocs", bloc="siyada")
    assert (siyada["seats"], siyada["claims"], siyada["members"]) == (51, 67, ["taqaddum", "azm"])


def test_a_commitment_has_its_terms_and_sources() -> None:
    boycott = find_row("commitments", commitment="sadrist-boycott")
    assert [boycott[key] for key in ("actors", "kind", "seats", "sitting")] == [
        ["sadrists"], "stays_away", 72, "2022-02-07",
    ]  # fmt: skip
    assert boycott["sources"]
    assert (
        find_row("commitments", commitment="custom-president")["text"]
        == "expect a Kurd as president"
    )


@pytest.mark.parametrize(
    ("day", "seats", "amendment", "since"),
    [("2022-02-02", 165, None, None), ("2022-02-06", 220, "quorum-220", "2022-02-03")],
)
def test_a_rule_names_the_amendment_that_made_it(
    day: str, seats: int, amendment: str | None, since: str | None
) -> None:
    first = find_row("rules", day, step="president", ballot="first")
    assert (first["seats_present"], first["seats_in_favour"]) == (seats, 220)
    assert (first["amendment"], first["since"], first["article"]) == (
        amendment,
        since,
        "art. 70(1)",
    )


@pytest.mark.parametrize(("office", "state"), [("speaker", "held"), ("president", "held over")])
def test_an_office_is_held_or_only_held_over(office: str, state: str) -> None:
    assert find_row("offices", office=office)["state"] == state


def test_a_barred_candidate_is_marked() -> None:
    assert find_row("candidates", person="zebari")["barred_since"] == "2022-02-06"
    assert find_row("people", person="zebari")["stands_at"] == []


def test_people_and_relations_appear_only_once_they_are_on_record() -> None:
    names = {
        row["person"]
        for row in situation_report(formation().on("2022-02-06"), "people").sections[0].rows
    }
    assert "salih" in names
    assert "sudani" not in names
    for row in situation_report(formation().on("2022-02-06"), "patrons").sections[0].rows:
        assert min(str(formation().sources[name].date) for name in row["sources"]) <= "2022-02-06"


@pytest.mark.parametrize("day", ["2021-12-04", "2022-02-06", "2022-06-23"])
def test_deleting_what_became_known_later_changes_nothing(day: str) -> None:
    kept = tuple(
        entry.event
        for entry in sorted(formation().entries, key=lambda entry: entry.index)
        if str(entry.known) <= day
    )
    shorter = build_formation(
        self_contained(formation()).model_copy(update={"events": kept}), formation().constitution
    )
    assert (
        situation_report(shorter.on(day)).sections == situation_report(formation().on(day)).sections
    )


def test_all_as_json_has_a_section_for_each_table() -> None:
    result = json.loads(situation_report(formation().on("2022-02-06")).render("json"))
    assert [table["topic"] for table in result["sections"]] == [*KINDS]
    with pytest.raises(UnknownNameError, match="did you mean 'parties'"):
        situation_report(formation().on("2022-02-06"), "partys")


# --- over time -----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("name", FORMATIONS)
@pytest.mark.costly
def test_every_column_is_explained_and_periods_follow_each_other(name: str) -> None:
    for kind, table in tables_of(name).items():
        assert {tuple(row) for row in table.rows} <= {tuple(table.schema)}
        last: dict[tuple[object, ...], str | None] = {}
        for row in table.rows if "from" in tuple(table.schema) else ():
            key = tuple(row[column] for column in KINDS[kind].key.split())
            assert key not in last or str(last[key]) < row["from"]
            assert row["until"] is None or row["from"] <= row["until"]
            last[key] = row["until"]


@pytest.mark.costly
def test_the_quorum_changes_on_the_day_of_the_ruling() -> None:
    rules = [
        row
        for row in tables_of()["rules"].rows
        if (row["step"], row["ballot"]) == ("president", "first")
    ]
    assert [(row["from"], row["seats_present"]) for row in rules[:2]] == [
        ("2021-10-10", 165),
        ("2022-02-03", 220),
    ]
    assert rules[0]["until"] == "2022-02-02"


@pytest.mark.costly
def test_seats_in_a_period_are_those_of_the_situation() -> None:
    for day in ("2021-10-10", "2022-02-06", "2022-06-23"):
        rows = [
            row
            for row in tables_of()["parties"].rows
            if row["from"] <= day <= (row["until"] or day)
        ]
        then = formation().on(day, known="2030-01-01")
        assert {row["party"]: row["seats"] for row in rows} == {
            party: then.seats_of(party) for party in then.parties
        }


VERSIONS = """\
  - date: 2024-03-04
    commits: {id: away, by: greens, stays_away: investiture, firmness: preference}
    sources: [gazette-2024-03-03]
  - date: 2024-03-08
    changes: {id: away, firmness: pledge}
    sources: [gazette-2024-03-03]
  - date: 2024-03-10
    lifts: {id: away}
    sources: [gazette-2024-03-03]
"""


def test_a_commitment_has_a_row_for_each_time_in_which_its_terms_stay_the_same() -> None:
    result = tables(load_text(SPANISH + VERSIONS))
    assert [(row["from"], row["until"], row["firmness"]) for row in result["commitments"].rows] == [
        ("2024-03-04", "2024-03-07", "preference"),
        ("2024-03-08", "2024-03-09", "pledge"),
    ]


def test_votes_keep_the_figures_of_other_sources() -> None:
    rashid = next(
        row for row in tables_of()["votes_by_candidate"].rows if row["candidate"] == "rashid"
    )
    assert (rashid["votes"], rashid["other_figures"]) == (157, ["156", "147"])


def test_a_table_becomes_a_data_frame() -> None:
    frame = tables_of()["parties"].to_frame()
    assert isinstance(frame, pd.DataFrame)
    assert frame[frame["from"] == "2021-10-10"]["seats"].sum() == 329


@pytest.mark.parametrize(
    ("commitment", "aimed_at"),
    [
        ("ovp-no-kickl", ["kickl"]),
        ("fpo-alone-outside", ["ovp", "spo", "neos", "gruene"]),
        ("neos-out", []),
    ],
)
def test_a_commitment_lists_its_targets(commitment: str, aimed_at: list[str]) -> None:
    rows = tables_of("austria-2024")["commitments"].rows
    assert {tuple(row["aimed_at"]) for row in rows if row["commitment"] == commitment} == {
        tuple(aimed_at)
    }


@pytest.mark.costly
def test_each_cabinet_has_its_own_parties() -> None:
    rows = tables_of("lebanon-2014")["cabinets"].rows
    assert [(row["started"], "future" in row["parties"], row["seats"]) for row in rows[:3]] == [
        ("2009-12-10", True, 106),
        ("2011-07-07", False, 70),
        ("2014-03-20", True, 102),
    ]


@pytest.mark.parametrize(
    ("name", "governed", "days"),
    [("iraq-2021", True, 382), ("spain-2015", False, None), ("greece-2025", True, None)],
)
@pytest.mark.costly
def test_a_formation_has_the_days_until_its_government(
    name: str, governed: bool, days: int | None
) -> None:
    (row,) = tables_of(name)["formations"].rows
    assert (row["governed"], row["days"]) == (governed, days)


# --- files ---------------------------------------------------------------------------------------------------------


@pytest.mark.costly
def test_files_have_every_row_under_the_columns_of_the_codebook(tmp_path: Path) -> None:
    written = export([formation(), formation("sweden-2018")], tmp_path / "out")
    tables = [f"{name}.csv" for name in tables_of()]
    assert [path.name for path in written] == [*tables, "codebook.md", "datapackage.json"]
    again = export([formation(), formation("sweden-2018")], tmp_path / "again")
    assert [path.read_bytes() for path in written] == [path.read_bytes() for path in again]
    for name in tables_of():
        with (tmp_path / "out" / f"{name}.csv").open(encoding="utf-8", newline="") as file:
            heads, *rows = csv.reader(file)
        assert tuple(heads) == tuple(columns_of(load_codebook("codebook"), name))
        assert len(rows) == len(tables_of()[name].rows) + len(tables_of("sweden-2018")[name].rows)


def test_a_folder_with_files_in_it_is_refused(tmp_path: Path) -> None:
    (tmp_path / "mine.txt").write_text("mine", encoding="utf-8")
    with pytest.raises(
        FormateurError, match="has other files in it, such as mine.txt; name another"
    ):
        export([formation("sweden-2018")], tmp_path)
    assert [path.name for path in tmp_path.iterdir()] == ["mine.txt"]
    with pytest.raises(FormateurError, match="is a file, not a folder"):
        export([formation("sweden-2018")], tmp_path / "mine.txt")


@pytest.mark.parametrize("name", [".DS_Store", "Thumbs.db", "desktop.ini"])
@pytest.mark.costly
def test_a_file_managers_own_file_does_not_block_an_export(name: str, tmp_path: Path) -> None:
    (tmp_path / name).touch()
    assert export([formation("sweden-2018")], tmp_path)


@pytest.mark.costly
def test_the_codebook_names_the_formations_and_explains_every_column(tmp_path: Path) -> None:
    export([formation()], tmp_path)
    text = (tmp_path / "codebook.md").read_text(encoding="utf-8")
    assert "iraq-2021 (Iraq after the election of 10 October 2021)." in text
    assert "| None |" not in text


def test_the_parties_and_the_brief_say_who_is_in_the_cabinet_and_who_supports_it() -> None:
    rows = tables(formation("romania-2024"))["parties"].rows
    spans = groupby((row for row in rows if row["party"] == "psd"), key=lambda row: row["side"])
    sides = [(next(alike)["from"], side) for side, alike in spans]
    assert sides == [("2024-12-01", "cabinet"), ("2025-05-06", None), ("2025-06-23", "cabinet")]
    assert next(row["side"] for row in rows if row["party"] == "min") == "support"
    answer = brief(formation("romania-2024").on("2025-06-23")).answer
    assert (answer.cabinet, answer.support) == (("psd", "pnl", "usr", "udmr"), ("min",))
