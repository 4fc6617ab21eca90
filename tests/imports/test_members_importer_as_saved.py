"""Rosters as branches keep them: nothing that decides who votes, or where somebody belongs, is guessed or lost."""

from datetime import date

from sqlalchemy import select

from tests.imports.books import HE, LISTS, LU, book, roster, table
from tests.imports.staged import reasons, staged_rows
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import member, unit
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.members.importing.matches import CREATE, IS_OTHER, LEAVE_OUT, WHETHER_TO_CREATE
from xiqiao.members.models import Standing
from xiqiao.organisation.models import Unit


def of_standings(rows):
    """Return a roster of people who have only these days and this standing."""
    people = [f"陆阿{sign} 女 {row}" for sign, row in zip("金银铜铁锡铝", rows, strict=False)]
    return book(table("姓名 性别 入党日期 转正日期 人员类别", *people))


def test_import_skips_non_members_and_rows_that_lack_a_required_confirmation_date(take_in):
    lacking = ["_", "2005-7-1", "_ _ 中共党员", "_ _ 正式党员"]
    batch = take_in(of_standings([*lacking, "2005-7-1 2006-7-1 入党积极分子", "2005-7-1 2006-7-1 已转出"]))
    assert (Action.NEW in actions(batch), reasons(batch).count("没有转正日期，请补上")) == (False, len(lacking))


def test_member_standing_is_derived_from_dates_or_the_standing_column(take_in, read_again):
    cases = {
        "2025-1-1": Standing.PROBATIONARY,  # on the last day of probation
        "_ _ 预备党员": Standing.PROBATIONARY,
        "2025-7-1 预备 中共预备党员": Standing.PROBATIONARY,
        "1970-7-1": Standing.FULL,  # there was no probation then
        "_ 2006-7-1": Standing.FULL,
    }
    batch = take_in(of_standings(cases))
    confirmed(read_again(batch, units=dict.fromkeys(batch.questions, "转入")))
    assert [member(f"陆阿{sign}").standing for sign in "金银铜铁锡"] == [*cases.values()]


def test_branch_column_overrides_the_sheet_name_even_where_it_is_empty(take_in):
    batch = take_in(roster([*HE, "西一"], LU, more="所在支部"))
    assert staged_rows(batch)[0].changed["支部"] == ["", "西一"]
    assert "没有写是哪个支部" in reasons(batch)


def test_roster_import_asks_for_sex_and_branch_at_once_and_ignores_invalid_rows(take_in):
    rows = table("姓名 支部 出生年月|陆阿金 东九|卢阿银 东八 不详|何炳坤 东一 不详")
    batch = take_in(book(rows))
    assert {*batch.questions} == {"表里没有性别，都是？", "东九"}


def test_empty_sex_cell_is_an_error_only_for_a_new_member(take_in):
    rows = "冯月好 _ 1985-04 2009-6-30|陆阿金 _ 1980-05 2005-7-1 2006-7-1|何炳坤 _ 1990-01 2015-7-1 2016-7-1"
    batch = take_in(book(table("姓名 性别 出生年月 入党日期 转正日期", rows)))
    assert [row.action for row in staged_rows(batch) if row.number] == [Action.SAME, Action.ERROR, Action.ERROR]


def test_new_namesake_of_a_member_still_needs_a_sex(take_in, read_again):
    batch = take_in(book(table("姓名 性别 入党日期 转正日期|谭永福 _ 2018-7-1 2019-7-1")))
    batch = read_again(batch, units=dict.fromkeys(batch.questions, IS_OTHER))
    assert (Action.NEW in actions(batch), reasons(batch)) == (False, "没有填性别。")


def test_all_spellings_of_a_branch_name_match_the_branch(take_in):
    batch = take_in((LISTS / "branch-names.xlsx").read_bytes(), day=date(2026, 12, 1))
    rows = [row for row in staged_rows(batch) if row.number]
    assert [row.changed.get("支部") for row in rows] == [["", "东一"]] * 11


def test_roster_import_creates_missing_groups_on_request(take_in, read_again):
    batch = take_in((LISTS / "unknown-party-group.xlsx").read_bytes(), day=date(2026, 12, 1))
    assert batch.questions == {WHETHER_TO_CREATE: [CREATE, LEAVE_OUT]}
    batch = read_again(batch, units={WHETHER_TO_CREATE: LEAVE_OUT})
    assert batch.questions == {}
    assert "先不编组" in staged_rows(batch)[0].changed["请核对"][1]
    batch = confirmed(read_again(batch, units={WHETHER_TO_CREATE: CREATE}))
    group = unit("第一党小组")
    assert (member("陆阿青").group_id, group.parent_id, group.kind.label) == (group.id, unit("东二").id, "党小组")
    assert group.name == "中共西樵镇樵东村东二经济社支部第一党小组"
    rolled_back(batch)
    assert db.session.scalar(select(Unit.id).where(Unit.short_name == "第一党小组")) is None
