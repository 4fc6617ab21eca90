"""Remarks beside members: the ordinary ones are not spoken of, any other is shown, whatever words it has."""

from tests.imports.staged import tables_of
from xiqiao.imports.tables.remarks import find_doubtful_remark
from xiqiao.imports.tables.rows import ERROR, WARNING
from xiqiao.members.importing.importer import MembersImporter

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


def test_only_unusual_remarks_in_an_imported_list_are_flagged():
    assert [remark for remark in ORDINARY.split() if find_doubtful_remark(remark, is_remark=True)] == []
    assert [remark for remark in OTHERS.split() if not find_doubtful_remark(remark, is_remark=True)] == []


def test_remark_after_a_name_in_the_same_cell_is_detected():
    names = ["王明走了", "欧阳 丽华", "丁一平外嫁", "欧阳·买买提", "欧阳.买买提", "关四（桂城）", "关五（组长）"]
    assert [find_doubtful_remark(name, is_remark=True, is_name=True) for name in names] == [
        "王明走了",
        "",
        "丁一平外嫁",
        "",
        "",
        "桂城",
        "",
    ]


def test_cell_outside_a_remark_column_is_flagged_only_if_it_suggests_that_a_member_left():
    cells = ["桂城", "去了 广州", "退休\n待接收", "走访", "没有"]
    assert [find_doubtful_remark(cell, is_remark=False) for cell in cells] == ["", "去了广州", "退休\n待接收", "", ""]
    assert find_doubtful_remark("退休\n桂城", is_remark=True)


def test_row_with_a_remark_that_suggests_leaving_is_always_flagged():
    remarks = ["走了", "档案已转桂城", "人已不在", "随子女去广州住了，关系转走", "上山了", "桂城", "退休"]
    for header in ("备注", "情况说明", "去向", "_"):
        tables = tables_of(MembersImporter, f"姓名 性别 {header}" + "".join(f"|陆金 女 {remark}" for remark in remarks))
        assert [finding.level for row in tables.rows for finding in row.findings] == [ERROR] * 4 + [WARNING] * 2, header
