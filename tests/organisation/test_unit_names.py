"""A unit is found by everything that people call it; two that fit, or one that is only similar, are a question."""

from tests.organisation.helpers import names
from tests.organisation.unit_tables import is_branch, units
from tests.support.helpers import cases
from xiqiao.organisation.unit_names import UnitFinder, normalised_name

MEANT = """
东一 | 东一 | 东 一 | 东\u00ad一 | 东⼀ | 樵东–东一支部 | 东一支部 | 东一党支部 | 东一经济社 | 东一经济社党支部
东一 | 樵东村东一 | 樵东东一党支部 | 樵东村东一经济社党支部 | 西樵镇樵东村东一经济社党支部 | 东1社 | “东一”支部
东一 | 中共西樵镇樵东村东一经济社支部 | 中国共产党西樵镇樵东村东一经济社支部委员会 | 东一股份社党支部
东一 | 佛山市南海区西樵镇樵东村东一村民小组党支部 | 樵东村东一股份合作经济社党支部 | 东一股份经济社
东一 | 东一联合党支部 | 东一村民小组 | 东一党组织 | 樵东村党总支东一支部
樵东村 | 樵东 | 樵东村党总支 | 樵东村委会 | 樵东村民委员会 | 中共樵东村总支部委员会 | 西樵镇樵东村 | 樵东村村委会
樵园社区 | 樵园 | 樵园社区党委 | 樵园社区居委会 | 西樵镇樵园社区居民委员会
西樵社区 | 西樵社区 | 西樵镇西樵社区 | 西樵社区党委
西樵镇 | 西樵镇 | 西樵镇党委 | 镇党委 | 镇委 | 中共西樵镇委员会 | 南海区西樵镇
党建办 | 党建办 | 镇党建办 | 西樵镇党建办
机关一支部 | 机关第一支部 | 机关第1党支部 | 机关一党支部 | 西樵镇机关第一党支部
第一小组 | 第一党小组 | 第1小组 | 东一第一党小组 | 樵东村东一党支部第一党小组
"""
#: Units whose names resemble others.
NAMESAKES = """
西村东一 | cooperative_branch | 中共西樵镇樵西村东一经济社支部委员会 | 樵西村
西一第一小组 | party_group | 西一第一小组 | 西一
樵东机关 | organ_branch | 中共西樵镇樵东支部委员会 | 西樵镇
教育 | organ_branch | 教育党总支 | 西樵镇
中学 | organ_branch | 教育中学党总支 | 教育
毕业班 | organ_branch | 教育中学高三党支部 | 中学
西村联合 | cooperative_branch | 樵西村联合党支部 | 樵西村
榕树 | cooperative_branch | 大榕树党支部 | 樵西村
榕树党支部 | enterprise_branch | 榕树公司党支部 | 西樵镇
"""
#: Word, the unit below which it is looked for; the units with this name.
CHOSEN = """
东一经济社党支部 | 西樵镇 | 东一 西村东一
樵西村东一经济社党支部 | 西樵镇 | 西村东一
樵东村东一经济社党支部 | 西樵镇 | 东一
第一党小组 | 西一 | 西一第一小组
第一党小组 | 东一 | 第一小组
第一党小组 | 东二 |
高三 | 教育 | 毕业班
樵西村党支部 | 西樵镇 | 西村联合
樵东党支部 | 西樵镇 | 樵东机关
樵东党总支 | 西樵镇 | 樵东村
榕树 | 西樵镇 | 榕树
榕树党支部 | 西樵镇 | 榕树党支部
榕树经济社 | 西樵镇 | 榕树
大榕树 | 西樵镇 | 榕树
"""
REFUSALS = """
樵东村 | 没有找到支部“樵东村”，是不是“东一”、“东二”？
樵东村党支部 | 没有找到支部“樵东村党支部”，是不是“东一”、“东二”？
西樵镇 | 没有找到支部“西樵镇”，是不是“机关一支部”、“东一”、“东二”？
樵西村东一 | 没有找到支部“樵西村东一”，是不是“东一”？
机关支部 | 没有找到支部“机关支部”，是不是“机关一支部”？
机构一支部 | 没有找到支部“机构一支部”，是不是“机关一支部”？
经济 | 没有找到支部“经济”，是不是“东一”、“东二”、“西一”？
东三党支部 | 没有找到支部“东三党支部”，请核对名称，或先导入单位。
关 | 没有找到支部“关”，请核对名称，或先导入单位。
"""


def test_unit_finder_matches_common_spellings_of_a_name():
    finder = UnitFinder(reversed(units().values()))
    for short, *words in cases(MEANT):
        for word in words:
            assert names(finder.find(word).units) == short, word


def test_unit_name_normalisation_spells_out_numbers_up_to_99():
    assert [normalised_name(name) for name in ("第12支部", "101厂", "门第")] == ["十二支部", "101厂", "门第"]


def test_similar_unit_name_is_proposed_but_never_matched():
    finder = UnitFinder(units().values())
    assert finder.find("樵东村").unit
    assert finder.find("机关").asks == {"机关": ["中共西樵镇机关第一支部委员会"]}
    for word, sentence in cases(REFUSALS):
        assert finder.find(word, is_branch).why_not("支部") == sentence


def test_unit_finder_suggests_similar_units_for_only_the_first_forty_unknown_names():
    finder = UnitFinder(units().values())
    proposals = [names(finder.find("机关" + " " * number).similar) for number in range(41)]
    assert proposals == ["机关一支部"] * 40 + [""]
    assert names(finder.find("樵东村党支部").similar) == "樵东村"


def test_unit_finder_tells_namesakes_apart_by_parent_and_suffix():
    units_by_name = units(NAMESAKES)
    finder = UnitFinder(units_by_name.values())
    for word, above, found in cases(CHOSEN):
        assert names(finder.find(word, below=units_by_name[above]).units) == found, word
    twins = finder.find("东一支部")
    assert (twins.unit, twins.why_not()) == (None, "有 2 个单位叫“东一支部”，请写全称。")
    assert twins.asks == {"东一支部": [units_by_name["东一"].name, units_by_name["西村东一"].name]}
