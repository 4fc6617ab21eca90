"""Rules for members' data: the office, the branch itself, and each member for their own."""

from operator import attrgetter

from xiqiao.core.authority import by_roles
from xiqiao.core.roles import BRANCH, LOCAL, OFFICE, TOWN_READERS, by_unit

by_roles(
    "list_members",
    "查看党员名单：党建办看全镇；书记、文书、村（社区）审核人看本单位和下级。",
    roles=(*OFFICE, *LOCAL),
    refusal="党员名单由党建办和各支部查看。",
)
by_unit(
    "read_member",
    "查看党员资料：党建办；本支部或上级的书记、文书、审核人；本人。",
    refusal="只能查看本支部的党员。",
    unit_of=attrgetter("branch"),
    is_own=True,
)
by_unit(
    "enrol_member", "登记党员：党建办；本支部或上级的书记、文书。", refusal="党员由党建办或本支部登记。", roles=BRANCH
)
by_unit(
    "keep_member",
    "修改党员资料、登记变动和转接：党建办；本支部或上级的书记、文书。",
    refusal="党员资料由党建办或本支部维护。",
    roles=BRANCH,
    unit_of=attrgetter("branch"),
)
by_roles(
    "rewrite_affiliation",
    "更正组织关系所在的支部和在原支部的起始日期（会改动别的支部以前的名册）：党建办。",
    roles=OFFICE,
    refusal="组织关系所在支部和在原支部起始日期的更正，会改动以前的名册，请党建办办理。",
)
by_unit(
    "read_phone",
    "查看党员完整手机号（每次留痕）：党建办；本支部或上级的书记、文书；本人。",
    refusal="完整手机号由党建办和本支部查看。",
    roles=BRANCH,
    unit_of=attrgetter("branch"),
    is_own=True,
)
by_unit(
    "read_roll",
    "查看某日名册（应到、表决权）：党建办；本单位或上级的书记、文书、审核人；复核人看不到缘由。",
    refusal="名册由党建办和本单位查看。",
    town=(*OFFICE, "verifier"),
)
by_unit(
    "read_figures",
    "查看基本情况（人数统计）：党建办、镇领导、复核人、纪检；本单位或上级的书记、文书、审核人。",
    refusal="基本情况由党建办、镇领导和本单位查看。",
    town=TOWN_READERS,
)
by_unit(
    "name_members",
    "查看基本情况每个数字背后的名单：党建办；本单位或上级的书记、文书、审核人。",
    refusal="名单由党建办和本单位查看。",
)
by_unit(
    "export_roster",
    "导出、打印党员名册（写明用途，留痕）：党建办；本单位或上级的书记、文书。",
    refusal="名册由党建办和本支部导出。",
    roles=BRANCH,
)
by_roles(
    "list_visits",
    "查看走访安排：党建办；书记、文书、审核人看本单位和下级。",
    roles=(*OFFICE, *LOCAL),
    refusal="走访安排由党建办和各支部查看。",
)
by_unit(
    "keep_visit",
    "安排走访、登记和查看走访情况：党建办；本支部或上级的书记、文书、审核人。",
    refusal="走访情况由党建办、本支部和所在村（社区）查看。",
    unit_of=attrgetter("branch"),
)
by_roles("import_members", "批量导入党员：党建办。", roles=OFFICE, refusal="党员由党建办导入，支部可以逐个登记。")
by_roles("import_posts", "批量导入职务：党建办。", roles=OFFICE, refusal="职务由党建办导入，支部可以逐个登记。")
