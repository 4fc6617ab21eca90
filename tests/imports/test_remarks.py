"""Remarks beside members: the ordinary ones are not spoken of, any other is shown, whatever words it has."""

from sqlalchemy import select

from tests.imports.books import book
from tests.imports.conftest import outcome_of
from tests.imports.staged import staged_rows
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.imports.models import StagedRow
from xiqiao.imports.remarks import find_doubtful_remark
from xiqiao.imports.rows import FindingLevel

HEAD = ["姓名", "性别", "出生年月", "入党时间", "转正时间"]
ORDINARY = """书记 副书记 组织委员 党小组组长 村委干部 人大代表 退休 退休教师 离休干部 外出务工 长期在外 流动党员 在东莞打工 在外地读书
困难党员 低保户 行动不便 长期卧床 患病 年老体弱 光荣在党50年 老党员 优秀共产党员 2023年由桂城转入 2021年转入 退役军人 转业军人 现役
个体户 自由职业 务农 在读大学生 村医 预备党员 2024年7月转正 新发展党员 微信同号 儿子电话13900000001 独居老人 在深圳工作 西樵中学教师
档案齐全 原名陈大文 与陈明夫妻 残疾 免交党费 联系电话已更新 兼任会计 常住广州 无 13900000001 2026.7 回族 本科学历 网格员 志愿者
党费已交 腿脚不好 带孙 暂住佛山 借调镇政府 待业 女 外出务工（东莞） 退休，住官山 组长、低保 2024.5补录 曾任村主任 患高血压 五保户
老村长 樵东村人 西樵医院职工 开店 养鱼 跑运输 送货 保安 保洁员 党代会代表 扶贫对象 儿子在村委 爱人陈明 手机换号
身体较差 需送学上门 送学上门 不识字 文盲 聋哑 独生子女户 烈属 军属 归侨 港澳眷属 参加工作1980年 已缴费
党员先锋岗 新增 2024年从桂城转入东一党支部 关系已转入 组织关系2020年转来 临时党员 双重管理 党建指导员 劳模 教龄30年"""
OTHERS = """随子女去广州住了 上山了 见马克思去了 桂城 归桂城管理 去年底搬去深圳 退休后去了广州 失联 联系不上 移民加拿大 出国定居 外嫁大沥
关系未转来 组织关系未转入 2026年5月转入，待接收 转入手续未办 党员身份待核实 入党未批准 调整到第二支部 已转入桂城某支部 法院判刑 因病不治
户口迁广州 在桂城过组织生活 已报桂城街道 百年归老 不知去向 人在大沥支部 关系待转 长眠 村里说没这个人 入党积极分子 群众 低保户，上山了"""


def test_ordinary_remarks_are_told_from_all_others():
    assert [remark for remark in ORDINARY.split() if find_doubtful_remark(remark, is_remark=True)] == []
    assert [remark for remark in OTHERS.split() if not find_doubtful_remark(remark, is_remark=True)] == []
    assert find_doubtful_remark("丁一平外嫁", is_remark=True, is_name=True)
    assert [
        name for name in ("欧阳·买买提", "欧阳.买买提") if find_doubtful_remark(name, is_remark=True, is_name=True)
    ] == []


def people(remarks, header="备注"):
    rows = [
        [
            f"关{'一二三四五六七八九十'[at // 10]}{'甲乙丙丁戊己庚辛壬癸'[at % 10]}",
            "男",
            "1970-3",
            "1993-7-1",
            "1994-7-1",
            remark,
        ]
        for at, remark in enumerate(remarks)
    ]
    return book([[*HEAD, header], *rows], sheet="东二")


def test_nobody_comes_in_unmarked_beside_a_remark_that_may_say_they_left(take_in):
    gone = ["走了", "档案已转桂城", "人已不在", "随子女去广州住了，关系转走"]
    for header in ("备注", "情况说明", "去向", None):
        assert {action for _, action in outcome_of(take_in(people(gone, header)))[:4]} == {Action.ERROR}, header
        rows = staged_rows(take_in(people(["上山了", "桂城", "退休", None], header)))[:4]
        marked = [any(each.level is FindingLevel.WARNING for each in row.row_findings) for row in rows]
        assert ([row.action for row in rows], marked) == ([Action.NEW] * 4, [True, True, False, False]), header


def test_what_many_rows_remark_is_said_once(take_in):
    for count, level in ((20, FindingLevel.WARNING), (21, FindingLevel.NOTE)):
        rows = staged_rows(take_in(people(["第三队"] * count)))
        assert {each.level for row in rows for each in row.row_findings} == {level}


def test_a_column_that_is_kept_for_other_things_does_not_mark_everybody(take_in):
    """Only who may have left by a word of it is still marked."""
    rows = staged_rows(take_in(people([*(f"第{at}巷" for at in range(80)), "去了广州"])))[:81]
    assert [row.title for row in rows if any(each.level is FindingLevel.WARNING for each in row.row_findings)] == [
        "关九甲"
    ]
    assert all(row.row_findings for row in rows)


def test_who_left_is_told_by_any_column_a_heading_or_a_note_below_the_list(take_in):
    def person(name, *more):
        return [name, "男", "1970-3", "1993-7-1", "1994-7-1", *more]

    rows = [
        ["东二党支部党员名单"],
        [*HEAD, "党员状况"],
        person("关一", "不在"),
        person("关二", "在"),
        person("关三 走了"),
    ]
    rows += [person("关四（桂城）"), person("关五（组长）"), ["以下党员已走"], person("关六"), ["注：关二已走"]]
    batch = take_in(book(rows, "Sheet1"))
    found = staged_rows(batch)[:6]
    assert [row.action for row in found] == [Action.NEW] * 5 + [Action.ERROR]
    assert [bool(row.row_findings) for row in found] == [True, False, True, True, False, True]
    assert "是不是党员" in str(staged_rows(take_in(people(["发展对象"])))[0].findings)
    (row, *_) = staged_rows(take_in(book([HEAD, person("关七")], "转出党员、积极分子")))
    assert "工作表叫“转出党员、积极分子”，这一行没有读入" in str(row.findings)
    below = select(StagedRow).where(StagedRow.batch_id == batch.id, StagedRow.action.is_(None))
    (note,) = [
        each for row in db.session.scalars(below) for each in row.row_findings if each.cell_text.startswith("注")
    ]
    assert note.level is FindingLevel.WARNING
