"""Kind, form, short name and parent that follow from the full name of a unit, as tables."""

from tests.organisation.unit_tables import units
from tests.support.helpers import cases
from xiqiao.organisation.importing.derived_facts import (
    form_by_names,
    is_same_unit,
    likely_kind,
    short_name_of,
    unit_above,
)
from xiqiao.organisation.models import UnitForm, UnitKind
from xiqiao.organisation.unit_names import UnitFinder

UNITS = units("""
教育 | organ_branch | 教育党总支 | 西樵镇
商会 | enterprise_branch | 新湖总商会党总支 | 西樵镇
商会青年 | enterprise_branch | 商会青年党总支 | 商会
西村东二 | cooperative_branch | 樵西村东二党支部 | 樵西村
""")
UNITS["教育"].form = UNITS["商会"].form = UNITS["商会青年"].form = UnitForm.GENERAL_BRANCH
FINDER = UnitFinder(UNITS.values())
#: Full name, parent; kind, form, short name.
FACTS = f"""
中共西樵镇樵东村东九经济社支部委员会 | 樵东村 | 经济社党支部 党支部 东九
中共西樵镇樵东村党总支部东九支部 | 樵东村 | 经济社党支部 党支部 东九
东九股份经济合作社党支部 | 樵乐社区 | 经济社党支部 党支部 东九
中共西樵镇新涌村总支部委员会 | 西樵镇 | 村党组织 党总支 新涌村
新涌村党委 | 西樵镇 | 村党组织 党委 新涌村
新涌村民委员会 | 西樵镇 | 村党组织 党总支 新涌村
新涌村联合党支部 | 西樵镇 | 村党组织 联合党支部 新涌村
中共西樵镇新湖社区委员会 | 西樵镇 | 社区党组织 党委 新湖社区
工业园社区党委 | 西樵镇 | 社区党组织 党委 工业园社区
西樵镇党建办 | 西樵镇 | 党建办 工作机构 党建办
中共佛山市新湖陶瓷有限公司支部委员会 | 西樵镇 | 两新组织党支部 党支部 新湖陶瓷
轻纺市场商会党支部 | 西樵镇 | 两新组织党支部 党支部 轻纺市场商会
华美市政工程有限公司党支部 | 西樵镇 | 两新组织党支部 党支部 华美市政工程
恒达城市服务有限公司党支部 | 西樵镇 | 两新组织党支部 党支部 恒达城市服务
新都市酒店党支部 | 樵东村 | 两新组织党支部 党支部 新都市酒店
新湖超市有限公司党支部 | 西樵镇 | 两新组织党支部 党支部 新湖超市
中共西樵镇两新组织委员会 | 西樵镇 | 两新组织党支部 党委 两新组织
新湖总商会旅行社党支部 | 商会 | 两新组织党支部 党支部 旅行社
商会妇女党支部 | 商会 | 两新组织党支部 党支部 妇女
西樵镇市场监督管理所党支部 | 西樵镇 | 机关党支部 党支部 市场监督管理所
西樵镇退役军人服务站临时党支部 | 西樵镇 | 机关党支部 党支部 退役军人服务站临时
佛山市新湖中学党总支 | 西樵镇 | 机关党支部 党总支 佛山市新湖中学
退休党支部 | 教育 | 机关党支部 党支部 退休
湖景花园党支部 | 樵东村 | 小区党支部 党支部 湖景花园
樵东小学党支部 | 樵东村 | 机关党支部 党支部 樵东小学
第一党小组 | 樵东村 | 党小组 党小组 第一党小组
青年突击 | 东一 | 党小组 党小组 青年突击
老人党支部 | 樵东村 | 经济社党支部 党支部 樵东村老人
老人党支部 | 樵乐社区 | 小区党支部 党支部 樵乐社区老人
樵东村党支部 | 樵东村 | 经济社党支部 党支部 樵东村
中共佛山市南海区西樵镇樵东村第一支部委员会 | 樵东村 | 经济社党支部 党支部 樵东村第一支部
第二党支部 | 樵乐社区 | 小区党支部 党支部 樵乐社区第二党支部
{"长" * 41} | 东一 | 党小组 党小组 {"长" * 40}
"""
PARENTS = """
中共西樵镇樵东村东九经济社支部委员会 | 樵东村
樵乐社区湖景花园党支部 | 樵乐社区
樵东小学党支部 | 樵东村
樵东村东党支部 | 樵东村
商会青年一支部 | 商会青年
东一第三党小组 | 东一
东二第三党小组 |
樵东村第三党小组 |
东一老人党支部 |
樵东村 |
东九 |
西樵中学党支部 |
"""
#: Name, cell 支部类型, parent; kind. The cell says 农村 of a village as of the branches in it.
TYPES = """
东九党支部 | 农村 | 樵东村 | cooperative_branch
东九党支部 | 党支部 | 樵东村 | cooperative_branch
东九党支部 | 联合组建 | 樵东村 | cooperative_branch
东九党支部 | 农村 | 东一 | party_group
东九党支部 | 农村 | 西樵镇 |
新河村党支部 | 农村 | 西樵镇 | village
湖景花园党支部 | 社区 | 樵乐社区 | residential_branch
湖景花园党支部 | 社区 | 西樵镇 |
水务党支部 | 国有企业 | 西樵镇 | enterprise_branch
水务公司党支部 | 其他 | 西樵镇 | enterprise_branch
第一党小组 | 农村 | 东一 | party_group
"""
#: Cell 支部类型, name; form.
FORMS = """
两新 | 樵东村经济联合社党支部 | 党支部
两新 | 南海联合纺织有限公司党支部 | 党支部
两新 | 轻纺城联合支部委员会 | 联合党支部
两新 | 两新联合第二党支部 | 联合党支部
联合组建 | 轻纺城党支部 | 联合党支部
党总支 | 轻纺城党支部 | 党总支
党支部 | 轻纺城党委 | 党支部
"""


def test_full_name_of_a_unit_determines_its_kind_its_form_and_its_short_name():
    for name, above, facts in cases(FACTS):
        kind = likely_kind("", name, UNITS[above])
        short = short_name_of(name, kind, UNITS[above], FINDER)
        assert f"{kind.label} {form_by_names(kind, name).label} {short}" == facts, name


def test_parent_of_an_imported_unit_is_found_by_the_prefix_of_its_full_name():
    for name, above in cases(PARENTS):
        assert unit_above(name, FINDER) is UNITS.get(above), name


def test_unit_kind_is_derived_from_its_type_and_its_parent():
    for name, word, above, kind in cases(TYPES):
        assert (likely_kind(word, name, UNITS[above]) or "") == (kind and UnitKind(kind)), (name, word)


def test_organisation_form_is_derived_from_the_unit_type_rather_than_the_name():
    for word, name, form in cases(FORMS):
        assert form_by_names(UnitKind.ENTERPRISE_BRANCH, word, name).label == form, name


def test_village_is_recognised_by_the_names_of_its_party_organisation():
    same = ["新涌村党支部", "新涌党委", "新涌党总支"]
    others = ["新涌党支部", "新涌村联合党支部", "新河党委"]
    assert [name for name in same + others if is_same_unit("新涌村", name, FINDER)] == same


def test_unit_name_is_not_stripped_of_the_towns_short_name_if_that_is_generic():
    places = units()
    town = places["西樵镇"]
    town.short_name = "党委"
    assert short_name_of("镇党委办党支部", UnitKind.ORGAN_BRANCH, town, UnitFinder(places.values())) == "镇党委办"
