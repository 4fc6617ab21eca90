"""Lists of posts, accounts, units, projects and meetings, compared with the register."""

from datetime import date

from sqlalchemy import select

from tests.imports.books import book, roster, table
from tests.imports.staged import answered, open_questions, reasons, staged_rows, tables_of
from tests.support.batches import actions, confirmed, outcomes, rolled_back
from tests.support.cast import account, member, unit
from xiqiao.accounts.models import Account
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.members.importing.elections import ADDITION, WHETHER_ELECTION
from xiqiao.members.importing.posts_importer import PostsImporter
from xiqiao.members.posts.holders import posts_held
from xiqiao.organisation.models import Unit


def test_posts_can_be_imported_from_the_post_column_of_a_roster(take_in, read_again):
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
    confirmed(take_in(book(rows, "Sheet1"), day=today()))
    batch = take_in(book(rows, "Sheet1"), "posts")
    assert open_questions(batch) == ["表里没有任职日期，都是？"]
    confirmed(read_again(batch, units={"表里没有任职日期，都是？": "2024.7-2027.7"}))
    held = {(post.member.name, post.kind.label, post.since) for post in posts_held(unit("东二").id, today())}
    assert held == {("陆阿金", "书记", date(2024, 7, 1)), ("陆阿银", "组织委员", date(2024, 7, 1))}


def test_post_titles_are_parsed_in_their_common_spellings():
    for written, posts in {
        "委员（组织）": ["organisation_officer"],
        "支委（宣传）": ["publicity_officer"],
        "书记（兼）": ["secretary"],
        "党总支委员、村委会主任": ["committee_member"],
        "副书记（兼组织委员）": ["deputy_secretary", "organisation_officer"],
    }.items():
        rows = tables_of(PostsImporter, f"支部 姓名 职务|东二 谭永福 {written}").rows
        assert [row.values["post"] for row in rows if not row.is_skipped] == posts, written


def test_row_with_two_posts_and_no_name_gives_an_error_for_each_post(take_in):
    batch = take_in(book("单位 职务 姓名|东二 书记、组织委员"), "posts")
    assert actions(batch) == [Action.ERROR, Action.ERROR]


def test_group_leader_is_imported_for_the_group_in_the_same_row(take_in):
    (row,) = staged_rows(take_in(book("党小组组长名单|党小组 组长 任职时间|东一第一小组 温家兴 2026-12-1"), "posts"))
    assert (row.action, row.changed["职务"][1]) == (Action.NEW, "东一第一小组组长")


def test_post_import_fills_vacant_posts_and_flags_occupied_ones(take_in):
    rows = table(
        "单位 姓名 职务 任职日期",
        "东二 谭永福 支部书记 2026-3-1",
        "东一 冯月好 书记 2026-3-1",
        "东一 温家兴 书记 2026-3-1",
        "东二 没有此人 组织委员 2026-3-1",
    )
    batch = answered(take_in(book(rows, "职务"), "posts"), {WHETHER_ELECTION: ADDITION})
    assert actions(batch) == [Action.NEW, Action.CONFLICT, Action.SAME, Action.CONFLICT]
    assert "温家兴在这段时间任书记" in reasons(batch)
    rolled_back(confirmed(batch))


def test_imported_secretary_replaces_the_current_secretary(take_in):
    rows = "单位 姓名 职务 任职日期 依据|东一 冯月好 书记 2026-12-1 88号|东一 郭美玲 书记 2026-12-5"
    batch = answered(take_in(book(rows, "职务"), "posts"), {WHETHER_ELECTION: ADDITION})
    assert actions(batch) == [Action.NEW, Action.CONFLICT]
    confirmed(batch)
    assert posts_held(unit("东一").id, date(2026, 12, 1))[0].member.name == "冯月好"
    rolled_back(batch)
    back = posts_held(unit("东一").id, today())[0]
    assert (back.member.name, back.left_basis) == ("温家兴", "")


def test_imported_accounts_are_inactive_and_linked_to_their_members(take_in):
    rows = table(
        "姓名 所属单位 手机 账号名",
        "谭永福 东二 13900000011 _",
        "苏雪梅 东二 _ sxm",
        "冯月好 东一 _ _",
        "某评委 樵园社区 13800001012 _",
        "谭永福 东二 _ _",
    )
    batch = take_in(book(rows, "账号"), "accounts")
    assert [action.value for _, action in outcomes(batch)] == ["new", "new", "same", "conflict", "same"]
    confirmed(batch)
    opened = account("tanyongfu")
    assert (opened.member_id, opened.is_activated) == (member("谭永福").id, False)
    rolled_back(batch)
    assert db.session.scalar(select(Account.id).where(Account.login == "sxm")) is None


def test_phone_list_import_gives_nobody_the_phone_of_another_person(take_in, read_again):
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


def test_account_import_matches_members_by_their_registered_phone(take_in):
    """Of two namesakes in one branch; and a list of two people a line has the phone of the other."""
    confirmed(take_in(roster("温小明 男 1968-5 _ 1996-7 13900003001", "温小明 女 1985-11 _ 2011-7 13900003002")))
    (row,) = staged_rows(take_in(book("姓名 支部 手机|温小明 东二 13900003002"), "accounts"))
    assert row.changed["党员"][1] == "温小明（1985-11生）"
    batch = take_in(book("姓名 支部 手机|谭永福 东二 13900003002"), "accounts")
    assert "名册里是温小明的手机" in reasons(batch)


#: A list of units, and what is new: the unit above, and the short name.
UNITS = {
    # the village stands only beside its branches, once
    "村（社区） 党支部名称 书记|新涌村 新涌村东坊党支部 甲|_ 新涌村西坊党支部 乙": "西樵镇/新涌村 新涌村/东坊 新涌村/西坊",
    # several in one cell
    "村居 党支部|新涌村 新涌东、新涌西": "西樵镇/新涌村 新涌村/新涌东 新涌村/新涌西",
    # or on lines of their own; a long name on two lines is one
    "村居 党支部|新涌村 新涌东支部\n新涌西支部|新涌村 中共西樵镇新涌村南坊\n支部委员会": "西樵镇/新涌村 新涌村/新涌东 新涌村/新涌西 新涌村/南坊",
    # branches of two villages that are called alike, or as any branch of its sort
    "党组织名称 上级党组织"
    "|中共西樵镇新涌村总支部委员会 西樵镇|中共西樵镇新涌村一队支部委员会 新涌村|中共西樵镇新涌村上坊支部委员会 新涌村"
    "|中共西樵镇新湖村总支部委员会 西樵镇|中共西樵镇新湖村一队支部委员会 新湖村|中共西樵镇新湖村老人支部委员会 新湖村": (
        "西樵镇/新涌村 新涌村/新涌村一队 新涌村/上坊 西樵镇/新湖村 新湖村/新湖村一队 新湖村/新湖村老人"
    ),
    # what belongs to no village
    "类别 党组织名称|机关 西樵镇税务所党支部": "西樵镇/税务所",
}


def test_unit_import_also_creates_the_parent_units_that_the_list_names(take_in):
    for rows, new in UNITS.items():
        batch = take_in(book(rows, "Sheet1"), "units")
        assert batch.questions == {}, rows
        confirmed(batch)
        units = {unit.id: unit for unit in db.session.scalars(select(Unit))}
        made = [units[row.trace["id"]] for row in staged_rows(batch) if row.trace]
        assert [f"{units[unit.parent_id].short_name}/{unit.short_name}" for unit in made] == new.split(), rows
        assert {*actions(take_in(book(rows, "Sheet1"), "units"))} == {Action.SAME}, rows
        rolled_back(batch)


def test_postponed_project_is_imported_and_a_cancelled_one_is_not(take_in):
    rows = "项目名称 责任单位 备注|停车场 樵东村 延期|路灯 樵东村 已取消"
    assert outcomes(take_in(book(rows), "projects")) == [("停车场", Action.NEW), ("路灯", Action.ERROR)]


def test_cancelled_or_unattended_meetings_are_not_imported(take_in):
    rows = table(
        "支部 日期 类别 议题 应到 实到 备注",
        "东二 2025-2-5 支委会 甲 3 0",
        "东二 2025-3-5 支委会 乙 3 3 因台风取消",
        "东二 2025-4-5 支委会 传达取消年终检查的通知 3 3",
    )
    assert actions(take_in(book(rows), "meetings_workbook")) == [Action.CONFLICT, Action.ERROR, Action.NEW]


def test_project_progress_is_read_from_differently_named_columns(take_in):
    for text in (
        "项目名称 责任单位 完工时间 形象进度|东头路灯 樵东村 2025.6 已完工",
        "项目名称 责任单位 一季度 二季度|_ _ 进展 进展|东头路灯 樵东村 进行中 已完工",
    ):
        batch = take_in(book(text), "projects", date(2025, 1, 1))
        assert staged_rows(batch)[0].changed["进度"] == ["已完工", "已完成"], text
