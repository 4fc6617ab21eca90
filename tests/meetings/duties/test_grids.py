"""The clerk of several branches has a row for each, and chooses the branch on the form."""

from datetime import date
from io import BytesIO

import pytest

from tests.files.samples import photograph
from tests.meetings.duties.helpers import final
from tests.meetings.editor.clerk import Clerk, words_of
from tests.meetings.helpers import loaded
from tests.meetings.village import BRANCHES, VILLAGE, add_branch, build_village, open_secretarys_account
from tests.support.cast import unit
from xiqiao.core.storage import cache


@pytest.fixture(autouse=True)
def village(in_db):
    in_db(build_village)


def tables(clerk):
    """Return the rows of each grid, without the words for screen readers."""
    grids = clerk.tree.xpath("//table[starts-with(@class, 'board grid')]")
    rows = [[[words_of(cell).partition("：")[0] for cell in row] for row in grid.iter("tr")] for grid in grids]
    return [["|".join(cells) for cells in table] for table in rows]


def chosen(clerk, name):
    return [box.getnext().text for box in clerk.tree.xpath(f"//input[@name='{name}'][@checked]")]


def test_dashboard_has_one_table_whose_empty_cell_opens_the_record(visitor, in_db):
    with in_db:
        final(BRANCHES[0], date(2026, 12, 5), "party_day", "party_lecture")
        final(BRANCHES[1], date(2026, 11, 5), "party_day")
        open_secretarys_account(2)
    clerk = Clerk(visitor("su"), "/")
    assert tables(clerk) == [
        [
            "支部|12月 支委会|12月 主题党日|第4季度 支部党员大会|第4季度 党课",
            "第一党支部|记录|✓ 已开 5日|记录|✓ 已开 12月5日",
            "第二党支部|记录|记录|记录|记录",
        ]
    ]
    assert BRANCHES[2] in clerk.page.words.partition("有账号的支部")[2]
    clerk.press("记录：第二党支部，12月 支委会")
    assert (chosen(clerk, "units"), chosen(clerk, "kinds")) == ([BRANCHES[1]], ["支委会"])


def test_page_of_the_village_has_the_grids_in_place_of_the_lists_but_not_for_the_office(visitor):
    clerk = Clerk(visitor("su"), "/duties")
    assert [table[0].partition("|")[0] for table in tables(clerk)] == ["支委会", "主题党日", "2026年第4季度", "2026年"]
    assert tables(clerk)[1][1] == "第一党支部|逾期补录|逾期补录|记录"
    office = Clerk(visitor("zhou"), clerk.path)
    assert (tables(office), "一起免计" in office.page, "一起免计" in clerk.page) == ([], True, False)


def test_single_branch_is_named_once_and_has_a_row_for_each_kind(visitor, in_db):
    with in_db:
        final("东二", date(2026, 11, 5), "party_day")
    clerk = Clerk(visitor("wen"), "/duties")
    (table,) = tables(clerk)
    assert table[:3] == ["东二|10月|11月|12月", "主题党日|逾期补录|✓ 已开 5日|记录", "支部党员大会|记录"]
    assert table[4] == "组织生活会 2026年|记录"
    assert chosen(clerk.press("记录：东二，党课"), "kinds") == ["党课"]


def test_quarter_before_the_branches_were_enabled_can_be_entered(visitor, in_db):
    in_db(lambda: final(BRANCHES[0], date(2026, 8, 5), "party_day"))
    clerk = Clerk(visitor("su"), "/duties").press("上一季度")
    assert "第一党支部|可补录|✓ 已开 5日|可补录" in tables(clerk)[1]
    assert "补录会议" in clerk.press("可补录：第二党支部，7月").page


def test_dashboard_sends_no_more_statements_for_more_branches(visitor, in_db, statements):
    def count(su):
        cache.results.clear()
        with statements() as sent:
            su.open("/")
        return len(sent)

    su = visitor("su")
    su.open("/")
    for_three = count(su)
    in_db(lambda: [add_branch(index) for index in (3, 4, 5)])
    assert count(su) <= for_three


def test_form_asks_for_the_branch_and_keeps_text_and_files(visitor, in_db):
    clerk = Clerk(visitor("su"), "/meetings/new")
    assert (chosen(clerk, "units"), "更换单位" in clerk.page) == ([], False)
    text = f"{BRANCHES[1]}支委会会议记录\n时间：2026年12月3日\n商量了修路。"
    clerk.paste(text).tick("支委会").press("开始记录，图片是现场照片", file=(BytesIO(photograph()), "会场.jpg"))
    assert ("请选择单位" in clerk.page, clerk.value("text"), chosen(clerk, "page")) == (True, text, ["会场.jpg"])
    assert "请核对标题" not in clerk.tick(BRANCHES[1]).press("开始记录，图片是现场照片").page
    assert in_db(lambda: (loaded(1).unit.short_name, len(loaded(1).files))) == (BRANCHES[1], 1)


def test_village_can_still_record_a_meeting_of_its_own(visitor, in_db):
    Clerk(visitor("su"), "/meetings/new").tick(VILLAGE, "主题党日").press("开始记录", text="学习。", day="昨天")
    assert in_db(lambda: loaded(1).unit_id == unit(VILLAGE).id)
