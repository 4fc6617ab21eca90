"""Permissions for the initial setup (建档) and for display cards (展示卡).

The descriptions of the rules are in Chinese, because users read them.
"""

from operator import attrgetter

from xiqiao.core.authority import No, Person, Verdict, by_roles, rule
from xiqiao.core.roles import BRANCH, OFFICE, by_unit

by_roles(
    "read_first_week",
    "查看建档进度（缺什么、下一步）：党建办、系统管理员。",
    roles=(*OFFICE, "system_admin"),
    refusal="建档进度由党建办和系统管理员查看。",
)

by_unit(
    "keep_brand", "填写和撤下一村一品：党建办；本单位或上级的书记、文书、审核人。", refusal="一村一品由本单位填写。"
)


@rule
def may_give_pledge(person: Person) -> Verdict:
    """写自己的三亮卡：党员本人，自愿。"""
    return person.member_id is not None or No("三亮卡由党员本人写，您的账号没有对应的党员。")


by_unit(
    "enter_pledge",
    "经本人同意代写三亮卡：党建办；本支部或上级的书记、文书。",
    refusal="三亮卡由本人写，或者请本支部代写。",
    roles=BRANCH,
    unit_of=attrgetter("branch"),
)
by_unit(
    "withdraw_pledge",
    "撤下三亮卡：本人，随时；党建办；本支部或上级的书记、文书。",
    refusal="三亮卡由本人或本支部撤下。",
    roles=BRANCH,
    unit_of=attrgetter("branch"),
    is_own=True,
)
