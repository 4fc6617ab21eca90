"""A later roster is of its own day: arrivals, moves and missing people."""

import re
from datetime import date

import pytest
from sqlalchemy import select

from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.support.cast import account, member, unit
from tests.support.days import soon
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.imports.tables.yes_no_columns import NOT_COME_IN, ONLY_NO
from xiqiao.members.importing.matches import IS_OTHER, MOVE, NOT_YET_MOVED
from xiqiao.members.models import Fact, Member
from xiqiao.members.register.roll_queries import roll
from xiqiao.organisation.models import Unit

HEAD = "姓名 性别 出生年月 所在支部 入党时间 转正时间"
NEWCOMER = "岑国栋 男 1968.04 {} 1995.07 1996.07"
HUANG = "黄国权 男 1990.02 {} 2014.07 2015.07"


@pytest.fixture
def lin(visitor):
    return visitor("lin")


def roster(*lines, head=HEAD):
    return book("|".join([head, *lines]), "Sheet1")


def stays(name):
    """Return the branch and the first day of each present or former stay."""
    facts = select(Fact).where(Fact.member_id == member(name).id, Fact.superseded_at.is_(None))
    facts = db.session.scalars(facts.where(Fact.kind == "affiliation").order_by(Fact.since))
    return [(fact.unit_id, fact.since) for fact in facts]


def names_on_roll(branch, on):
    return [line.name for line in roll(unit(branch), on)]


def test_imported_affiliation_starts_today_in_an_old_branch_and_on_january_1_in_a_new_one(lin, in_db):
    path = uploaded(lin, roster(NEWCOMER.format("东一"), "田启明 男 1960.03 岩门村党支部 1985.07 1986.07"))
    assert f"人从{day(today())}起在支部" in answered_page(lin, path)
    confirmed_page(lin, path)
    assert in_db(lambda: [stays(name)[0][1] for name in ("岑国栋", "田启明")]) == [today(), date(today().year, 1, 1)]


def test_start_date_of_imported_affiliations_can_be_changed_in_the_roster_preview(lin, in_db):
    path = uploaded(lin, roster(NEWCOMER.format("东一")))
    assert "不能在今天以后" in lin.fill_in(path, f"{path}/answers", status=422, day=str(soon(1)))
    assert f"从{day(soon(-9))}起在支部" in answered_page(lin, path, day=str(soon(-9)))
    confirmed_page(lin, path)
    assert in_db(lambda: stays("岑国栋")[0][1]) == soon(-9)


def test_imported_transfer_does_not_change_earlier_rolls_and_can_be_undone(lin, in_db):
    def state():
        huang = member("黄国权")
        return stays("黄国权"), huang.branch_id, huang.group_id, account("hebo").unit_id

    before = in_db(state)
    yesterday = in_db(lambda: [names_on_roll(branch, soon(-1)) for branch in ("东一", "东二")])
    birth = in_db(lambda: member("何炳坤").birth.iso)
    path = uploaded(
        lin, roster("黄国权 男 1990.02 东二", f"何炳坤 男 {birth} 东二", head="姓名 性别 出生年月 所在支部")
    )
    assert "先说明这 1 处" in lin.open(path)
    assert f"转接的 2 人从{day(today())}起在新支部" in answered_page(lin, path, unit_0=MOVE)
    confirmed_page(lin, path)
    with in_db:
        east = unit("东二").id
        assert state() == ([*before[0], (east, today())], east, None, east)
        assert [names_on_roll(branch, soon(-1)) for branch in ("东一", "东二")] == yesterday
    lin.fill_in(f"{path}/roll-back")
    assert in_db(state) == before


def test_transfer_to_a_newly_created_branch_and_group_uses_the_roster_date(lin, in_db):
    lines = (f"{line.format('樵东村东九党支部')} 第一小组" for line in (HUANG, NEWCOMER))
    path = uploaded(lin, roster(*lines, head=f"{HEAD} 党小组"))
    answered_page(lin, path)
    answered_page(lin, path, unit_0=MOVE, unit_1="设立")
    confirmed_page(lin, path)
    with in_db:
        assert stays("黄国权")[-1] == stays("岑国栋")[0] == (unit("东九").id, today())
        assert db.session.get(Unit, member("黄国权").group_id).parent_id == unit("东九").id
    lin.fill_in(f"{path}/roll-back")
    assert in_db(lambda: (member("黄国权").branch_id == unit("东一").id, unit("东九").ended_on)) == (True, today())


def test_import_asks_separately_about_a_namesake_without_a_birth_month(lin, in_db):
    content = roster("黄国权 男 东二 2014.07 2015.07", "谭永福 男 东二", head="姓名 性别 所在支部 入党时间 转正时间")
    path = uploaded(lin, content)
    page = lin.open(path)
    assert re.search(rf'href="/members/{in_db(lambda: member("苏雪梅").id)}/[^"]*">苏雪梅', page.html)
    assert f"是东一的黄国权（1990年2月14日出生），{MOVE}" in page
    assert "没有转接" in answered_page(lin, path, unit_0=NOT_YET_MOVED)
    path = uploaded(lin, content)
    answered_page(lin, path, unit_0=IS_OTHER)
    confirmed_page(lin, path)
    with in_db:
        namesakes = db.session.scalars(select(Member).where(Member.name == "黄国权").order_by(Member.id))
        assert [namesake.branch_id for namesake in namesakes] == [unit("东一").id, unit("东二").id]


def test_import_asks_separately_about_a_namesake_with_the_same_joining_date(lin, in_db):
    path = uploaded(lin, roster(HUANG.format("东二").replace("1990.02", "1990.03")))
    choice = f"是东一的黄国权（1990年2月14日出生），{MOVE}"
    assert choice in lin.open(path)
    answered_page(lin, path, unit_0=choice)
    confirmed_page(lin, path)
    assert in_db(lambda: member("黄国权").branch_id == unit("东二").id)


def test_remembered_row_filter_applies_even_if_all_rows_have_the_same_value(lin):
    head, comer = f"{HEAD} 是否流入党员", "田启明 男 1960.03 东二 1985.07 1986.07 是"
    path = uploaded(lin, roster(f"{NEWCOMER.format('东二')} 否", comer, head=head))
    answered_page(lin, path, unit_0=ONLY_NO)
    confirmed_page(lin, path)
    assert "是否流入党员写着“是”" in lin.open(uploaded(lin, roster(comer, head=head)))


def test_roster_transfers_nobody_if_it_is_outdated_or_lists_the_member_in_both_branches(lin):
    assert MOVE not in lin.open(uploaded(lin, roster(HUANG.format("东二"), HUANG.format("东一"))))
    path = uploaded(lin, roster(HUANG.format("东二")), day="2014-7-1")
    assert MOVE not in lin.open(path)
    assert "这一行不导入" in lin.open(path)


def test_import_asks_about_incoming_floating_members_but_not_outgoing_ones(lin):
    other = "田启明 男 1960.03 东二 1985.07 1986.07"
    for header, word, usual, heading in (
        ("是否为流动党员", "是", "否", "2 人可以导入"),
        ("是否失联", "是", "否", "2 人可以导入"),
        ("党员状态", "外出流动", "正常", "2 人都读好了"),
    ):
        content = roster(f"{NEWCOMER.format('东二')} {word}", f"{other} {usual}", head=f"{HEAD} {header}")
        assert heading in lin.open(uploaded(lin, content)), header
    path = uploaded(lin, roster(f"{NEWCOMER.format('东二')} 流入", f"{other} 是", head=f"{HEAD} 是否为流动党员"))
    assert re.search("1 人都读好了.*田启明.*1 人不导.*岑国栋", answered_page(lin, path, unit_0=NOT_COME_IN).words)


def test_roster_import_remembers_the_row_filter_of_a_column_by_its_header(lin):
    lines = f"{NEWCOMER.format('东二')} 否", "田启明 男 1960.03 东二 1985.07 1986.07 是"
    head = f"{HEAD} 是否迁走".replace("所在支部", "归属组织")
    path = uploaded(lin, roster(*lines, head=head))
    answered_page(lin, path)
    answered_page(lin, path, unit_0=ONLY_NO)
    confirmed_page(lin, path)
    path = uploaded(lin, roster(*(f"{line} 汉" for line in lines), head=f"{head} 民族"))
    assert re.search("没有要导入的.*没有读：民族。.*1 人不导", lin.open(path).words)
    assert "哪些要导入" in answered_page(lin, path, again_0="y")


def test_roster_import_can_exclude_incoming_floating_members_under_any_column_header(lin):
    lines = f"{NEWCOMER.format('东二')} 流入", "田启明 男 1960.03 东二 1985.07 1986.07 流出"
    for header in ("流动情况", "流入/流出", "管理方式", "备注"):
        path = uploaded(lin, roster(*lines, head=f"{HEAD} {header}"))
        page = answered_page(lin, path, unit_0=NOT_COME_IN)
        heading = "1 人可以导入" if header == "备注" else "1 人都读好了"  # the remark 流出 is to be checked
        assert re.search(f"{heading}.*田启明.*1 人不导.*岑国栋", page.words), header


def test_omitted_branch_is_reported_as_missing_only_if_the_roster_covers_its_village_or_town(lin):
    branches = [f"岩门村第{number}支部" for number in "一二三四五六七八九"] + ["坪上村党支部", "大湾村党支部"]
    names = [f"{surname}启明" for surname in "田龙岑卓莫甘骆邝容麦冼"]
    lines = [f"{name} 男 1960.03 {branch} 1985.07 1986.07" for name, branch in zip(names, branches, strict=True)]
    path = uploaded(lin, roster(*lines))
    answered_page(lin, path)
    confirmed_page(lin, path)
    for count, missing in {1: [], 2: [], 8: ["容启明"], 9: [], 10: ["冼启明"]}.items():
        page = lin.open(uploaded(lin, roster(*lines[:count])) + "?action=absent")
        assert [name for name in names if name in page] == missing, count


def test_transfer_question_also_names_members_moving_to_a_branch_not_yet_created(lin, in_db):
    birth = in_db(lambda: member("何炳坤").birth.iso)
    page = lin.open(uploaded(lin, roster(HUANG.format("东二"), f"何炳坤 男 {birth} 樵东村东九经济社党支部")))
    assert re.search("要一起转接吗？ *黄国权、何炳坤", page.words)


def test_roster_without_members_reports_nobody_as_missing(lin):
    head = "姓名 性别 所在支部 人员类别"
    for cell in "入党积极分子", "_":
        assert "名册里没有了" not in lin.open(uploaded(lin, roster(f"岑国栋 男 东一 {cell}", head=head)))
    assert "名册里没有了" in lin.open(uploaded(lin, roster(NEWCOMER.format("东一"))))
