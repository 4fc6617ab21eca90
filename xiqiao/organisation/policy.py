"""Rules of authority for units. The office edits the tree, and a branch edits its own groups and posts."""

from xiqiao.core.authority import Person, by_roles, holds_any
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.roles import BRANCH, OFFICE, by_unit
from xiqiao.organisation.models import BRANCH_FORMS, Unit, UnitKind, why_not_below

by_roles("read_network", "查看三级党建网络（单位、职务）：所有登录人员。")
by_unit(
    "establish_below",
    "设立下级单位：党建办；党支部下的党小组也可由本支部的书记、文书设立。",
    refusal="单位由党建办设立，党小组也可由本支部设立。",
    roles=BRANCH,
    unit_of=lambda parent: parent if parent.form in BRANCH_FORMS else None,
)
by_unit(
    "keep_unit",
    "变更、移动、撤销、合并单位：党建办；党小组也可由本支部的书记、文书办理。",
    refusal="单位由党建办变更，党小组也可由本支部办理。",
    roles=BRANCH,
    unit_of=lambda unit: unit if unit.kind is UnitKind.PARTY_GROUP else None,
)
by_unit(
    "keep_unit_phone",
    "填写单位的对外电话：党建办；本单位或上级的书记、文书、审核人。",
    refusal="对外电话由党建办或本单位填写。",
)
by_unit(
    "keep_posts",
    "登记任职、免职和换届：党建办；本单位或上级的书记、文书、审核人。",
    refusal="任职和换届由党建办或本单位登记。",
)
by_roles("import_units", "批量导入单位：党建办。", roles=OFFICE, refusal="单位由党建办导入。")


def kinds_to_establish(person: Person, parent: Unit) -> list[UnitKind]:
    """Return the kinds of units that this person may establish below the parent: a branch establishes only groups.

    Raises RuleBroken if there is none.
    """
    kinds = UnitKind if holds_any(person, OFFICE) else [UnitKind.PARTY_GROUP]
    possible_kinds = [kind for kind in kinds if why_not_below(kind, parent.kind, parent.form) is None]
    if parent.is_functional:  # a 党小组 needs a 组织关系 at its branch
        possible_kinds = [kind for kind in possible_kinds if kind is not UnitKind.PARTY_GROUP]
    if not possible_kinds:
        raise RuleBroken(f"{parent.short_name}下面不能再设单位。")
    return possible_kinds
