"""The steps of 一个人管几个支部 in `docs/calendar.zh-CN.md`: one account serves a village's eight branches."""

from tests.files.samples import picture
from tests.imports.books import book
from tests.town_year.setup import preview, read_slip

ORGANISER = "麦丽珍"
BRANCHES = ("东头", "西头", "南岸", "北岸", "上街", "下街", "新围", "旧围")
#: Members by branch. The first is its secretary.
MEMBERS = {
    branch: [surname + name for name in ("炳华", "少荣", "淑仪", "国强")]
    for branch, surname in zip(BRANCHES, "黄李冯陈梁何潘关", strict=True)
}
#: These branches keep a paper book; the others' minutes are typed.
WITH_BOOKS = BRANCHES[:3]


def full_name(branch):
    return f"荷塘村{branch}经济社党支部"


def enter_village(town):
    office = town.signed_in("dangjian")
    rows = [
        [name, "男", "1970.05", "2008.07.01", "2009.07.01", full_name(branch), "荷塘村党委"]
        for branch, names in MEMBERS.items()
        for name in names
    ]
    office.click("更多", "导入名单", "党员")
    header = ["姓名", "性别", "出生年月", "入党日期", "转正日期", "所在党支部", "上级党组织"]
    preview(office, "花名册.xlsx", book([header, *rows], "Sheet1"))
    office.click("一起设立", "导入")
    office.click("更多", "建档进度", "填写启用日期")
    office.fill("启用日期", "2026-11-1")
    office.click("保存", "日程", "管理活动", "系列活动", "安排系列活动")
    office.choose("主题党日")
    office.fill("开始", "14:30")
    office.fill("地点", "各支部党群服务站")
    office.click("预览日期", "确认日期并保存")


def open_account(town):
    office = town.signed_in("dangjian")
    office.click("更多", "账号管理", "开通账号")
    office.fill("姓名", ORGANISER)
    office.select("所属单位", "荷塘村党委")
    office.click("开通并打印激活条")
    town.activate(read_slip(town, office, ORGANISER))


def enter_halls(town):
    assert "8 次活动地点待定" in town.signed_in(ORGANISER).text
    office = town.signed_in("dangjian")
    assert "填写地点" not in office.text
    office.click("更多", "建档进度", "导入站点")
    halls = [[f"{branch}党群服务站", full_name(branch)] for branch in BRANCHES]
    preview(office, "服务站.xlsx", book([["站点名称", "所属党支部"], *halls], "Sheet1"))
    office.click("导入")


def copy_notices(organiser):
    organiser.click("通知和签到")
    for branch in BRANCHES:
        assert f"地点：{branch}党群服务站" in organiser.copy(f"复制{branch}的通知")


def enter_replies(organiser):
    organiser.click("通知和签到")
    for branch, names in MEMBERS.items():
        organiser.click("未回复", near=f"{branch}党群服务站")
        assert organiser.text.partition("回复和签到 ")[2].startswith(branch)
        organiser.fill("粘贴接龙", "\n".join(f"{number}. {name} 参加" for number, name in enumerate(names[:3], 1)))
        organiser.click("核对接龙", "登记回复")
    assert organiser.text.count("未回复 1 人") == len(BRANCHES)


def print_sheets(organiser):
    organiser.click("通知和签到", "打印全部签到表")
    assert_one_sheet_each(organiser)


def assert_one_sheet_each(organiser):
    _, *sheets = organiser.text.split("单位 荷塘村")
    everybody = [name for names in MEMBERS.values() for name in names]
    assert {sheet[:2]: [name for name in everybody if name in sheet] for sheet in sheets} == MEMBERS


def write_records(organiser):
    """Type and print five records, and photograph three books, which are signed already."""
    assert "8 次会议未记录" in organiser.text
    for number, branch in enumerate(reversed(BRANCHES)):
        if number == 0:
            organiser.click("填写记录", near=branch)
        else:
            organiser.click_name(branch, near="同一天的其他支部，开始记录")
        (photograph_book if branch in WITH_BOOKS else type_minutes)(organiser, branch)


def type_minutes(organiser, branch):
    head = f"时间：2026年11月5日14:30\n地点：{branch}党群服务站\n主持人：{MEMBERS[branch][0]}\n记录人：{MEMBERS[branch][1]}"
    organiser.fill("原文", f"主题党日记录\n{head}\n一、集中学习\n大家谈了体会。")
    organiser.click("开始记录", "都对")
    organiser.click_name("缺席 0 人")
    organiser.click("都没有", "打印送签")


def photograph_book(organiser, branch):
    organiser.attach("Word 文件", "记录本.jpg", picture(colour=(BRANCHES.index(branch) * 40, 0, 0)))
    organiser.click("开始记录")
    assert f"{branch}党群服务站" in organiser.text
    organiser.click("都对")
    organiser.click_name(MEMBERS[branch][0], near="主持人")
    organiser.click_name(ORGANISER, near="记录人")
    organiser.click_name("缺席 0 人")
    organiser.click("都没有", "登记纸质签字", "登记签字并定稿")


def register_signatures(organiser):
    organiser.click_name("5 份会议记录")
    organiser.click_name("记录待签字：")
    organiser.click("登记纸质签字", "登记签字并定稿")
    for branch in BRANCHES[3:-1]:
        organiser.click_name(branch, near="同一天的其他支部，登记纸质签字")
        assert f"登记纸质签字 {branch}" in organiser.text
        organiser.click("登记签字并定稿")
    assert "同一天的其他支部" not in organiser.text


def invite_all(organiser):
    organiser.click("通知和签到")
    organiser.click_name("东头，")
    organiser.click("更多操作", "修改")
    organiser.choose(*BRANCHES[1:], near="联合承办")
    organiser.click("保存")


def arrange_common_day(organiser):
    invite_all(organiser)
    organiser.click("都一起办")
    notice = organiser.copy("复制通知")
    assert ("参加人员：荷塘村各支部党员" in notice, any(branch in notice for branch in BRANCHES[1:])) == (True, False)
