"""The steps of `docs/setup.zh-CN.md`: the town's name, its lists, accounts and cards, and a later roster."""

import re

from tests.town_year import material
from tests.town_year.material import CLERK, SECRETARY


def preview(person, name, content):
    person.attach("表格", name, content)
    person.click("预览")


def enter_town(town, elected_on="2024-6-1"):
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

    office.click("导入职务", "从这份名册读取")
    office.fill("任职日期", elected_on)
    office.click("好了", "导入")

    office.click("更多", "建档进度", "填写启用日期", "保存")

    office.click("导入站点")
    preview(office, "服务站.xlsx", material.stations())
    office.click("导入")


def read_slip(town, office, name):
    """Note the login on this person's slip, and return its code."""
    town.logins[name], code = re.search(rf"{name} .*?账号名 (\w+) (\S+)", office.text).groups()
    return code


def open_clerks_account(town, office, name):
    office.click("更多", "账号管理", "开通账号")
    office.fill("姓名", name)
    office.click("开通并打印激活条")
    return town.activate(read_slip(town, office, name))


def open_accounts(town):
    office = town.signed_in("dangjian")
    clerk = open_clerks_account(town, office, CLERK)
    clerk.click("组织", "党员名单")
    assert all(name in clerk.text for name in material.FIRST_NAMES)

    office.click("更多", "账号管理", "给书记开通", "开通并打印激活条")
    town.activate(read_slip(town, office, SECRETARY))

    office.click("更多", "建档进度")
    assert "重置密码" in office.row("系统管理员（xitong）")
    assert "xiqiao admin-slip xitong" in office.text


def open_page_of_account(office, name):
    office.click("更多", "账号管理")
    office.click_name(name)


def reset_forgotten_password(town):
    office = town.signed_in("dangjian")
    open_page_of_account(office, SECRETARY)
    office.click("更多操作", "打印激活条（重设密码）")
    secretary = town.activate(read_slip(town, office, SECRETARY))
    secretary.click("更多", "我的账号")
    assert "由党建办制发，已使用" in secretary.text


def replace_clerk(town):
    office = town.signed_in("dangjian")
    successor = open_clerks_account(town, office, material.NEWCOMER)
    open_page_of_account(office, CLERK)
    office.click("交接")
    office.select("接手的人", material.NEWCOMER)
    office.fill("依据", "支委会的分工")
    office.click("送出交接", "确认交接")
    open_page_of_account(office, CLERK)
    assert "还没有授权" in office.text
    office.click("更多操作", "停用账号")
    office.fill("原因", "不再担任文书")
    office.click_name("停用")
    assert "账号已停用" in office.text
    successor.click("工作台")
    assert f"{CLERK}交接：支部文书" in successor.text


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
