"""A unit is found by everything that people call it; two that fit, or one that is only similar, are a question."""

import pytest

from xiqiao.demo.township import UNITS
from xiqiao.organisation.models import FORMS, Unit, UnitForm, UnitKind
from xiqiao.organisation.unit_names import UnitFinder

GROUPS = {"第一小组": (UnitKind.PARTY_GROUP, "东一党支部第一小组", "东一"),
          "第二小组": (UnitKind.PARTY_GROUP, "东一党支部第二小组", "东一")}  # fmt: skip


def units(**further_units):
    """The units of the cast, and others: short name → kind, full name, short name of the parent."""
    units_by_name: dict[str, Unit] = {}
    for key, (short, (kind, name, parent)) in enumerate({**UNITS, **GROUPS, **further_units}.items(), 1):
        path = f"{units_by_name[parent].path if parent else '/'}{key}/"
        units_by_name[short] = Unit(
            id=key, path=path, kind=kind, form=FORMS[kind][0], name=name, short_name=short, is_functional=False
        )
    return units_by_name


def is_branch(unit):
    return unit.is_branch


MEANT = {
    "东一": [
        "东一", "东 一", "东\u00ad一", "东⼀", "樵东–东一支部", "东一支部", "东一党支部", "东一经济社", "东一经济社党支部", "樵东村东一", "樵东东一党支部",
        "樵东村东一经济社党支部", "西樵镇樵东村东一经济社党支部", "中共西樵镇樵东村东一经济社支部",
        "中国共产党西樵镇樵东村东一经济社支部委员会", "佛山市南海区西樵镇樵东村东一村民小组党支部", "东1社", "“东一”支部",
        "樵东村东一股份合作经济社党支部", "东一股份社党支部", "东一股份经济社",
    ],
    "樵东村": ["樵东", "樵东村党总支", "樵东村委会", "樵东村民委员会", "中共樵东村总支部委员会", "西樵镇樵东村"],
    "樵园社区": ["樵园", "樵园社区党委", "樵园社区居委会", "西樵镇樵园社区居民委员会"],
    "西樵社区": ["西樵社区", "西樵镇西樵社区", "西樵社区党委"],
    "西樵镇": ["西樵镇", "西樵镇党委", "镇党委", "中共西樵镇委员会"],
    "党建办": ["党建办", "镇党建办", "西樵镇党建办"],
    "机关一支部": ["机关第一支部", "机关第1党支部", "机关一党支部", "西樵镇机关第一党支部"],
    "第一小组": ["第一党小组", "第1小组", "东一第一党小组", "樵东村东一党支部第一党小组"],
}  # fmt: skip


def test_a_unit_is_found_as_people_write_it():
    finder = UnitFinder(units().values())
    for short, words in MEANT.items():
        for word in words:
            assert [unit.short_name for unit in finder.find(word).units] == [short], word


@pytest.mark.parametrize(
    ("word", "near"),
    [
        ("樵东村", ["东一", "东二"]),  # no branch itself: those below it
        ("樵东村党支部", ["东一", "东二"]),  # the village is a 党总支
        ("樵西村东一", ["东一"]),  # another village's
        ("机关支部", ["机关一支部"]),
        ("东三党支部", []),
        ("Sheet1", []),
    ],
)
def test_what_is_only_similar_is_proposed_and_never_taken(word, near):
    found = UnitFinder(units().values()).find(word, is_branch)
    assert found.unit is None
    assert [unit.short_name for unit in found.similar] == near
    assert all(f"“{short}”" in found.why_not("支部") for short in near)


def test_two_that_fit_are_a_question_unless_the_village_is_written():
    twin = {"西村东一": (UnitKind.COOPERATIVE_BRANCH, "中共西樵镇樵西村东一经济社支部委员会", "樵西村")}
    finder = UnitFinder(units(**twin).values())
    assert finder.find("东一经济社党支部").why_not("支部") == "有 2 个支部叫“东一经济社党支部”，请写全称。"
    assert finder.find("樵西村东一经济社党支部").unit.short_name == "西村东一"
    assert finder.find("樵东村东一经济社党支部").unit.short_name == "东一"


def test_a_group_is_looked_for_in_its_own_branch():
    units_by_name = units(**{"西一第一小组": (UnitKind.PARTY_GROUP, "西一第一小组", "西一")})
    finder = UnitFinder(units_by_name.values())
    assert finder.find("第一党小组", below=units_by_name["西一"]).unit is units_by_name["西一第一小组"]
    assert finder.find("第一党小组", below=units_by_name["东一"]).unit is units_by_name["第一小组"]
    assert finder.find("第一党小组", below=units_by_name["东二"]).units == ()


def test_an_ending_says_which_form_is_meant():
    units_by_name = units(**{"樵东机关": (UnitKind.ORGAN_BRANCH, "中共西樵镇樵东支部委员会", "西樵镇")})
    assert units_by_name["樵东机关"].form is UnitForm.BRANCH
    finder = UnitFinder(units_by_name.values())
    assert finder.find("樵东党支部").unit is units_by_name["樵东机关"]
    assert finder.find("樵东党总支").unit is units_by_name["樵东村"]
