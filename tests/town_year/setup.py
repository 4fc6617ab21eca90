"""The steps of `docs/setup.zh-CN.md`: the town's name, its lists, accounts and cards, and a later roster."""

import re

from tests.town_year import material
from tests.town_year.material import CLERK, FIRST, SECRETARY


def preview(person, name, content):
    person.attach("表格", name, content)
    person.click("预览")


def enter_town(town):
    office = town.signed_in("dangjian")
    office.click("填写名称")
    office.fill("名称", "青石街道")
    office.click("保存")

    office.click("导入党员")
    preview(office, "党员花名册.xlsx", material.roster())
    office.click("一起设立")
    office.choose("按入党满一年算")
    office.click("好了", "导入")
    assert "导入了 15 人" in office.text

    office.click("导入职务")
    preview(office, "党员花名册.xlsx", material.roster())
    office.fill("任职日期", "2024-6-1")
    office.click("好了", "导入")

    office.click("更多", "建档进度", "填写启用日期", "保存")

    office.click("导入站点")
    preview(office, "服务站.xlsx", material.stations())
    office.click("导入")


def open_accounts(town):
    administrator = town.signed_in("xitong")
    security = town.signed_in("anquan")
    for name, role in ((CLERK, "支部文书"), (SECRETARY, "书记")):
        administrator.click("更多", "账号管理", "开通账号")
        administrator.fill("姓名", name)
        administrator.select("所属单位", FIRST)
        administrator.click("开通", "打印激活条")
        town.logins[name], code = re.search(r"账号名 (\w+) (\S+)", administrator.text).groups()

        security.click("工作台", "待授权")
        grant(security, name, role)
        town.activate(code)


def grant(security, name, role):
    security.click_name(name)
    security.click("授权")
    security.select("角色", role)
    security.fill("依据或原因", "党工委的分工")
    security.click("授权")


def print_cards(town):
    """Return the clerk, with the cards of her branch before her."""
    clerk = town.signed_in(CLERK)
    clerk.click("组织")
    clerk.click_name("第一党支部")
    clerk.click("更多操作", "打印个人卡", "打开打印页")
    return clerk


def import_later_roster(town):
    office = town.signed_in("dangjian")
    office.click("更多", "导入名单", "党员")
    preview(office, "4月党员花名册.xlsx", material.roster(is_later=True))
    office.choose("按名册日期转接", "按入党满一年算")
    office.click("好了")
    assert "新增的 1 人从2026年4月1日起在支部。转接的 1 人从2026年4月1日起在新支部。" in office.text
    office.click("导入")
