"""Posts and accounts come in, and what contradicts the register is a conflict of its row."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.cast import unit
from tests.imports.books import book, table
from tests.imports.conftest import import_all, member, only, outcome_of, undo
from tests.imports.staged import open_questions, reasons, staged_rows
from xiqiao.accounts.models import Account
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.members.post_queries import posts_held


def test_posts_come_from_a_roster_that_has_a_column_of_them(take_in, read_again, office):
    """Whoever has none there gets none, and the day on which they joined the party is no day of an election."""
    rows = table(
        "东二党支部党员花名册|序号 姓名 性别 入党时间 转正时间 党内职务 备注|一、正式党员",
        "1 陆阿金 女 1986/07/01 1987/07/01 支部书记",
        "2 陆阿银 女 1986/07/01 1987/07/01 组织委员",
        "3 陆阿铜 女 1986/07/01 1987/07/01",
        "4 陆阿铁 女 1986/07/01 1987/07/01 无",
        "5 陆阿锡 女 1986/07/01 1987/07/01 普通党员",
        f"二、预备党员|1 卢阿银 男 {today():%Y}/01/01",
    )
    import_all(take_in(book(rows, "Sheet1"), day=today()), office)
    batch = take_in(book(rows, "Sheet1"), "posts")
    assert batch.questions == {"表里没有任职日期，都是？": []}
    assert not [heading.word for heading in batch.columns_read if heading.is_doubtful]
    import_all(read_again(batch, units={"表里没有任职日期，都是？": "2024-7-1"}), office)
    held = {(post.member.name, post.kind.label) for post in posts_held(unit("东二").id, today())}
    assert held == {("陆阿金", "书记"), ("陆阿银", "组织委员")}


def test_what_stands_in_brackets_behind_a_post_tells_which_it_is(take_in):
    head, since = ["支部", "姓名", "职务", "任职日期"], "2024-7-15"
    for written, posts in [
        ("委员（组织）", ["东二组织委员"]),
        ("支委（宣传）", ["东二宣传委员"]),
        ("书记（兼）", ["东二书记"]),
        ("副书记（兼组织委员）", ["东二副书记", "东二组织委员"]),
    ]:
        rows = staged_rows(take_in(book([head, ["东二", "谭永福", written, since]]), "posts"))
        assert [row.changed.get("职务", ["", row.row_findings])[1] for row in rows] == posts, written


def test_two_posts_without_a_name_are_an_error_of_their_row(take_in):
    batch = take_in(book(table("单位 职务 姓名|东二 书记、组织委员")), "posts")
    assert [row.action for row in staged_rows(batch)] == [Action.ERROR, Action.ERROR]


@pytest.mark.parametrize(("answer", "since"), [("2024", "2024年1月1日"), ("2024.7-2027.7", "2024年7月1日")])
def test_the_day_of_all_posts_is_answered_as_it_may_be_written_in_a_cell(take_in, read_again, answer, since):
    batch = take_in(book(table("单位 姓名 职务 任职日期|东二 谭永福 宣传委员")), "posts")
    batch = read_again(batch, units={"表里没有任职日期，都是？": answer})
    assert [row.changed["任职日期"][1] for row in staged_rows(batch)] == [since]


def test_the_title_of_a_list_of_both_committees_names_the_village(take_in):
    """And nobody is asked whether a column is the unit that no unit can stand in."""
    rows = table("姓名 性别 职务 任职日期|谭永福 男 党总支委员、村委会主任 2026-3-1")
    batch = take_in(book([["樵东村“两委”班子成员名单"], *rows], "Sheet1"), "posts")
    assert (open_questions(batch), [row.cells["unit"] for row in staged_rows(batch)]) == ([], ["樵东村"])
    assert open_questions(take_in(book(rows, "Sheet1"), "posts")) == ["“Sheet1”是哪个单位的名单？"]


def test_leaders_of_groups_stand_beside_their_group(take_in):
    batch = take_in(book(table("党小组组长名单|党小组 组长 任职时间|东一第一小组 温家兴 2026-12-1")), "posts")
    (row,) = staged_rows(batch)
    assert row.action is Action.NEW, row.changed
    assert row.changed["职务"][1] == "东一第一小组组长"


def test_posts_come_in_where_nobody_holds_them(take_in, office):
    rows = table(
        "单位 姓名 职务 任职日期",
        "东二 谭永福 支部书记 2026-3-1",
        "东一 冯月好 书记 2026-3-1",
        "东一 温家兴 书记 2026-3-1",
        "东二 没有此人 组织委员 2026-3-1",
    )
    batch = take_in(book(rows, "职务"), "posts")
    assert [action for _, action in outcome_of(batch)] == [Action.NEW, Action.CONFLICT, Action.SAME, Action.CONFLICT]
    assert "温家兴在这段时间任书记" in reasons(batch)
    import_all(batch, office)
    undo(batch)


def test_a_new_secretary_takes_over_from_the_one_in_office(take_in, office):
    rows = table("单位 姓名 职务 任职日期 依据|东一 冯月好 书记 2026-12-1 88号|东一 郭美玲 书记 2026-12-5")
    batch = take_in(book(rows, "职务"), "posts")
    assert [action for _, action in outcome_of(batch)] == [Action.NEW, Action.CONFLICT]
    import_all(batch, office)
    held = [(post.member.name, post.since) for post in posts_held(unit("东一").id, date(2026, 12, 1))]
    assert ("冯月好", date(2026, 12, 1)) in held
    assert posts_held(unit("东一").id, date(2026, 11, 30))[0].member.name == "温家兴"
    assert "温家兴" not in dict(held)
    undo(batch)
    assert posts_held(unit("东一").id, today())[0].member.name == "温家兴"
    assert posts_held(unit("东一").id, today())[0].left_basis == ""


def test_accounts_come_in_without_authority_and_tied_to_their_members(take_in, office):
    rows = table(
        "姓名 所属单位 手机 账号名",
        "谭永福 东二 13900000011 _",
        "苏雪梅 东二 _ sxm",
        "冯月好 东一 _ _",
        "某评委 樵园社区 13800001012 _",
        "谭永福 东二 _ _",
    )
    batch = take_in(book(rows, "账号"), "accounts")
    assert [action.value for _, action in outcome_of(batch)] == ["new", "new", "same", "conflict", "same"]
    import_all(batch, office)
    opened = db.session.scalars(select(Account).where(Account.login == "tanyongfu")).one()
    assert (opened.member_id, opened.is_activated) == (member("谭永福").id, False)
    undo(batch)
    assert db.session.scalar(select(Account.id).where(Account.login == "sxm")) is None


def test_of_a_list_of_telephones_nobody_gets_the_phone_of_another(take_in, read_again):
    rows = table(
        "支部 书记 电话 文书 电话",
        "东一 冯月好 13900000021 谢广才 13900000022",
        "东二 谭永福 _ 空缺",
        "西一 区文杰 13900000023 区文杰 13900000023",
    )
    batch = take_in(book(rows, "Sheet1"), "accounts")
    assert open_questions(batch) == ["书记", "文书"]
    found = [(row.title, row.cells["phone"]) for row in staged_rows(read_again(batch, {"书记": "name"}))]
    assert found == [("冯月好", "13900000021"), ("谭永福", None), ("区文杰", "13900000023")]


def test_the_phone_of_the_register_tells_whose_account_a_line_is_for(take_in, office):
    """Of two namesakes in one branch; and a list of two people a line has the phone of the other."""
    people = table("温小明 男 1968-5 1995-7-1 1996-7-1 13900003001", "温小明 女 1985-11 2010-7-1 2011-7-1 13900003002")
    import_all(take_in(only(people)), office)
    head = ["姓名", "支部", "手机"]
    (row,) = staged_rows(take_in(book([head, ["温小明", "东二", 13900003002]]), "accounts"))
    assert row.changed["党员"][1] == "温小明（1985-11生）"
    batch = take_in(book([head, ["谭永福", "东二", 13900003002]]), "accounts")
    assert "名册里是温小明的手机" in reasons(batch)
