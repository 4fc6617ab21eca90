"""Rosters as branches keep them: nothing that decides who votes, or where somebody belongs, is guessed or lost."""

from datetime import date
from pathlib import Path

import pytest
from sqlalchemy import select

from tests.cast import unit
from tests.imports.books import HE, HEAD, LU, book, table
from tests.imports.conftest import import_all, member, undo
from tests.imports.staged import reasons, staged_rows
from xiqiao.core.db import db
from xiqiao.imports.batch_files import sheets_path
from xiqiao.imports.importers import Action
from xiqiao.imports.preview import count_groups
from xiqiao.members.import_matches import CREATE, LEAVE_OUT, WHETHER_TO_CREATE
from xiqiao.members.models import Standing
from xiqiao.organisation.models import Unit

LISTS = Path(__file__).with_name("lists")


@pytest.fixture
def take_in_list(take_in):
    return lambda name, kind="members", day=date(2026, 12, 1): take_in((LISTS / f"{name}.xlsx").read_bytes(), kind, day)


def new_ones(batch):
    return [row.title for row in staged_rows(batch) if row.action is Action.NEW]


def of_standings(rows):
    """A list of people who have nothing but this."""
    people = [f"陆阿{sign} 女 {row}" for sign, row in zip("金银铜铁锡铝", rows, strict=False)]
    return book(table("姓名 性别 入党日期 转正日期 人员类别", *people))


class TestWhatDecidesWhoVotes:
    def test_nobody_becomes_a_voter_or_loses_the_vote_by_what_is_missing(self, take_in):
        lacking = ["_", "2005-7-1", "_ _ 中共党员", "_ _ 正式党员"]
        batch = take_in(of_standings([*lacking, "2005-7-1 2006-7-1 入党积极分子", "2005-7-1 2006-7-1 已转出"]))
        assert (new_ones(batch), reasons(batch).count("没有转正日期，请补上")) == ([], len(lacking))

    def test_a_date_or_a_word_says_the_standing(self, take_in, office):
        cases = {
            "2025-1-1": Standing.PROBATIONARY,  # on the last day of probation
            "_ _ 预备党员": Standing.PROBATIONARY,
            "2025-7-1 预备 中共预备党员": Standing.PROBATIONARY,
            "1970-7-1": Standing.FULL,  # there was no probation then
            "_ 2006-7-1": Standing.FULL,
        }
        import_all(take_in(of_standings(cases)), office)
        assert [member(f"陆阿{sign}").standing for sign in "金银铜铁锡"] == [*cases.values()]


class TestWhereSomebodyBelongs:
    def test_the_branch_is_read_from_its_column_and_not_from_the_name_of_the_sheet(self, take_in_list, office):
        import_all(take_in_list("branch-column"), office)
        assert [member(name).branch.short_name for name in ("陆阿青", "陆阿紫")] == ["东二", "西一"]

    def test_an_empty_cell_below_others_is_not_the_branch_of_the_sheet(self, take_in):
        batch = take_in(book([[*HEAD, "所在支部"], [*HE, "东二"], [*LU, None]]))
        assert new_ones(batch) == ["陆阿金"]
        assert "没有写是哪个支部" in reasons(batch)

    def test_sex_and_branch_are_asked_together_unless_the_row_has_another_error(self, take_in):
        rows = table("姓名 支部 出生年月|陆阿金 东九|卢阿银 东八 不详|何炳坤 东一 不详")
        batch = take_in(book(rows))
        assert {*batch.questions} == {"表里没有性别，都是？", "东九"}

    def test_all_spellings_of_a_branch_mean_it(self, take_in_list):
        batch = take_in_list("branch-names")
        rows = [row for row in staged_rows(batch) if row.number]
        assert [row.changed.get("支部") for row in rows] == [["", "东一"]] * 11

    def test_groups_that_are_not_there_yet_are_founded_with_the_roster(self, take_in_list, read_again, office):
        batch = take_in_list("unknown-party-group")
        assert batch.questions == {WHETHER_TO_CREATE: [CREATE, LEAVE_OUT]}
        batch = read_again(batch, units={WHETHER_TO_CREATE: LEAVE_OUT})
        assert "先不编组" in staged_rows(batch)[0].changed["请核对"][1]
        assert count_groups(batch)["look"]
        batch = read_again(batch, units={WHETHER_TO_CREATE: CREATE})
        assert batch.questions == {}
        import_all(batch, office)
        group = unit("第一党小组")
        assert (member("陆阿青").group_id, group.parent_id, group.kind.label) == (group.id, unit("东二").id, "党小组")
        undo(batch)
        assert db.session.scalar(select(Unit.id).where(Unit.short_name == "第一党小组")) is None


class TestCellsAndColumns:
    def test_what_is_kept_to_be_read_again_has_no_id_numbers_and_goes_with_the_batch(self, take_in, office):
        head = [*HEAD, "身份证号", "家庭住址", "其他"]
        batch = take_in(book([head, [*HE, "440682198005011234", "东一3巷", "44068219800501123X", 440682198005011]]))
        kept = sheets_path(batch.id).read_text("utf-8")
        assert "陆阿金" in kept
        assert not [secret for secret in ("4406821980", "3巷") if secret in kept]
        import_all(batch, office)
        assert not sheets_path(batch.id).exists()

    def test_an_id_number_in_a_remark_is_never_read_and_the_other_remarks_are(self, take_in, read_again):
        batch = take_in(book([[*HEAD, "备注"], [*HE, "村民代表，身份证44068219800501123X"]]))
        for each in (batch, read_again(batch)):
            assert staged_rows(each)[0].cells["note"] == "村民代表，身份证"
