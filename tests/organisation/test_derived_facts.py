"""Kind, form, short name and parent that follow from the full name of a unit, as a table."""

from tests.cast import unit
from xiqiao.core.db import db
from xiqiao.organisation.derived_facts import (
    form_by_names,
    kind_by_name,
    likely_kind,
    short_name_of,
    unit_above,
)
from xiqiao.organisation.models import UnitForm, UnitKind
from xiqiao.organisation.queries import all_units
from xiqiao.organisation.unit_names import UnitFinder

CO_OP = "cooperative_branch"


def test_the_full_name_tells_kind_short_name_and_the_unit_above(context):
    units = UnitFinder(db.session.scalars(all_units()))
    for name, above, kind, form, short in [
        ("中共西樵镇樵东村东九经济社支部委员会", "樵东村", CO_OP, "branch", "东九"),
        ("中共西樵镇新涌村总支部委员会", "西樵镇", "village", "general_branch", "新涌村"),
        ("新涌村党委", "西樵镇", "village", "committee", "新涌村"),
        ("新涌村联合党支部", "西樵镇", "village", "branch", "新涌村"),
        ("中共西樵镇新湖社区委员会", "西樵镇", "community", "committee", "新湖社区"),
        ("中共佛山市新湖陶瓷有限公司支部委员会", "西樵镇", "enterprise_branch", "branch", "新湖陶瓷"),
        ("轻纺市场商会党支部", "西樵镇", "enterprise_branch", "branch", "轻纺市场商会"),
        ("华美市政工程有限公司党支部", "西樵镇", "enterprise_branch", "branch", "华美市政工程"),
        ("新都市酒店党支部", "西樵镇", "enterprise_branch", "branch", "新都市酒店"),
        ("新湖超市有限公司党支部", "西樵镇", "enterprise_branch", "branch", "新湖超市"),
        ("西樵镇市场监督管理所党支部", "西樵镇", "organ_branch", "branch", "市场监督管理所"),
        ("工业园社区党委", "西樵镇", "community", "committee", "工业园社区"),
        ("新湖中学党总支", "西樵镇", "organ_branch", "general_branch", "新湖中学"),
        ("湖景花园党支部", "樵乐社区", "residential_branch", "branch", "湖景花园"),
        ("第一党小组", "东一", "party_group", "group", "第一党小组"),
        ("青年突击", "东一", "party_group", "group", "青年突击"),
        ("老人党支部", "樵东村", CO_OP, "branch", "樵东村老人"),
        ("老人党支部", "樵乐社区", "residential_branch", "branch", "樵乐社区老人"),
        ("樵东村党支部", "樵东村", CO_OP, "branch", "樵东村"),
        ("中共佛山市南海区西樵镇樵东村第一支部委员会", "樵东村", CO_OP, "branch", "樵东村第一支部"),
        ("中共西樵镇两新组织委员会", "西樵镇", "enterprise_branch", "general_branch", "两新组织"),
        ("第二党支部", "樵乐社区", "residential_branch", "branch", "第二党支部"),
        ("西樵镇退役军人服务站临时党支部", "西樵镇", "organ_branch", "branch", "退役军人服务站临时"),
    ]:
        parent = unit(above)
        found_kind = kind_by_name(name, parent)
        facts = found_kind.value, form_by_names(found_kind, name).value, short_name_of(name, found_kind, parent, units)
        assert facts == (kind, form, short), name
    for name, above in [
        ("中共西樵镇樵东村东九经济社支部委员会", "樵东村"),
        ("樵乐社区湖景花园党支部", "樵乐社区"),
        ("东九", None),
        ("西樵中学党支部", None),
        ("东一第三党小组", "东一"),
        ("东一老人党支部", None),
        ("樵东小学党支部", "樵东村"),
    ]:
        parent = unit_above(name, units)
        assert (parent and parent.short_name) == above, name


def test_where_a_branch_stands_decides_what_its_type_means(context):
    """支部类型 says 农村 of a village as of the branches in it."""
    for name, word, above, kind in [
        ("东九党支部", "农村", "樵东村", CO_OP),
        ("新河村党支部", "农村", "西樵镇", "village"),
        ("湖景花园党支部", "社区", "樵乐社区", "residential_branch"),
        ("湖景花园党支部", "社区", "西樵镇", None),
        ("水务公司党支部", "国有企业", "西樵镇", None),
        ("老年党支部", "联合组建", "樵东村", CO_OP),
        ("第一党小组", "农村", "东一", "party_group"),
    ]:
        parent = unit(above)
        assert likely_kind(word, name, parent) == (kind and UnitKind(kind)), (name, word)


def test_a_branch_is_joint_only_if_its_form_is_called_so():
    names = [
        "樵东村经济联合社党支部",
        "南海联合纺织有限公司党支部",
        "轻纺城联合支部委员会",
        "两新联合第二党支部",
        "联合组建",
    ]
    forms = [form_by_names(UnitKind.ENTERPRISE_BRANCH, name) for name in names]
    assert forms == [UnitForm.BRANCH] * 2 + [UnitForm.JOINT_BRANCH] * 3
    assert form_by_names(UnitKind.ENTERPRISE_BRANCH, "两新", "轻纺城联合党支部") is UnitForm.JOINT_BRANCH
