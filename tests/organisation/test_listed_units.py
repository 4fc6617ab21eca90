"""The unit that a list means: by its title, sheet and file, and the words of its rows."""

from tests.organisation.helpers import names
from tests.organisation.unit_tables import is_branch, units
from tests.support.helpers import cases
from xiqiao.imports.tables.rows import Row
from xiqiao.organisation.higher_column import find_row_unit
from xiqiao.organisation.listed_units import ListedUnits

UNITS = units("""
樵西一支部 | cooperative_branch | 樵西一支部 | 樵西村
樵西二 | cooperative_branch | 樵西二经济社党支部 | 樵西村
西村东一 | cooperative_branch | 樵西村东一党支部 | 樵西村
樵东一支部 | cooperative_branch | 樵东一支部 | 樵东村
榕园 | residential_branch | 榕园小区党支部 | 樵园社区
""")
#: Title, sheet and file; the unit, or why there is none.
OWNERS = """
樵东村东二经济社党支部党员花名册（2026.10）/Sheet1/名单 | 东二
附件2：2026年东二党支部党员信息表/西一/名单 | 东二
樵东村党员名册/东二/名单 | 东二
樵西村党员名册/东一/名单 | 西村东一
樵西村党员名册/东一党支部/名单 | 西村东一
党员花名册/Sheet1/西一党支部 | 西一
西樵镇党委党员名册/西一党员名单 | 西一
东二党支部 西一党支部/Sheet1 | 东二
东二党员 党支部名称：东二/Sheet1/名单 | 东二
东二 党支部名称：西一/Sheet1/名单 | “Sheet1”是哪个单位的名单？
名册/新村/机关支部 | 没有找到单位“机关支部”，是不是“机关一支部”？
樵西村第九支部党员名册/东二 | 没有找到单位“樵西村第九支部”，请核对名称，或先导入单位。
榕树头党支部党员名册/东二 | 没有找到单位“榕树头党支部”，请核对名称，或先导入单位。
榕树头党支部党员名册/Sheet1/东二党支部 | 没有找到单位“榕树头党支部”，请核对名称，或先导入单位。
樵西村党员名册 | 没有找到单位“樵西村”，是不是“西一”、“樵西一支部”、“樵西二”？
各党支部党员名册/东二 | 东二
党员花名册/Sheet1/2026年党员名册 | “Sheet1”是哪个单位的名单？
名册 | “名册”是哪个单位的名单？
"""
#: Title, word; the unit, or why there is none.
WORDS = """
樵东村党员名册 | 东一 | 东一
樵西村党员名册 | 东一 | 西村东一
樵西村党员名册 | 一支部 | 樵西一支部
樵西村党员名册 | 东二 | 没有找到单位“东二”，是不是“东二”？
樵西村党员名册 | 樵东村东二 | 东二
樵西村党员名册 | 榕园小区党支部 | 榕园
樵园社区名册 | 东二二 | 没有找到单位“东二二”，请核对名称，或先导入单位。
樵东村党员名册 | 东二二 | 没有找到单位“东二二”，是不是“东二”？
樵园社区名册 | 东一支部 | 有 2 个单位叫“东一支部”，请写全称。
西樵镇党委名册/樵西村 | 东一 | 西村东一
党员名册 | 镇组织办公室 | 西樵镇
党员名册 | 各党支部 | 西樵镇
"""
#: Title, whose answer it is that 榕树头 and 西一 mean 东二, word; the unit.
ANSWERED = """
党员名册 | earlier_units | 榕树头 | 东二
党员名册 | earlier_units | 西一 | 西一
樵西村党员名册 | earlier_units | 榕树头 |
樵东村党员名册 | earlier_units | 榕树头 | 东二
党员名册 | answers | 西一 | 东二
"""


def row(titles, **more):
    return Row("名单", 2, {"unit": "名单"}, list_names=tuple(titles.split("/")), **more)


def result(match):
    return match.unit.short_name if match.unit else match.question or match.why_not()


def test_unit_of_an_imported_list_is_taken_from_its_title_before_its_sheet_or_file_name():
    finder = ListedUnits(UNITS.values())
    for titles, found in cases(OWNERS):
        assert result(finder.find_owner(row(titles), is_branch)) == found, titles
    assert [result(find_row_unit(row(title), finder)) for title in ("樵西村党员名册", "樵东村东二党支部名册")] == [
        "樵西村",
        "东二",
    ]


def test_imported_unit_name_is_looked_up_in_the_village_named_in_the_list_title():
    finder = ListedUnits(UNITS.values())
    for title, word, found in cases(WORDS):
        assert result(finder.find_for_row(row(title), word)) == found, title
    for word in ("镇组织办公室", "樵西村", "樵东村"):
        assert not finder.find_for_row(row("樵西村党员名册"), word, is_branch).units
    unfit = finder.find_for_row(row("名册", answers={"榕树头": "樵西村"}), "榕树头", is_branch)
    assert result(unfit).startswith("没有找到单位“榕树头”")


def test_unit_finder_uses_the_users_answer_only_for_unknown_names():
    finder = ListedUnits(UNITS.values())
    answers = dict.fromkeys(["榕树头", "西一", "“名单”是哪个单位的名单？"], "东二")
    for title, kind, word, found in cases(ANSWERED):
        assert names(finder.find_for_row(row(title, **{kind: answers}), word).units) == found, (title, word)
    for kind in ("answers", "earlier_units"):
        assert result(finder.find_owner(row("名册/名单/表1", **{kind: answers}), is_branch)) == "东二"
        village = row("名册/名单/表1", **{kind: dict.fromkeys(answers, "樵东村")})
        assert finder.find_owner(village, is_branch).units == ()
