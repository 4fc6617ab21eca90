"""权限一览 prints what the rules really answer."""

from xiqiao.accounts.grants.permissions import permission_lines
from xiqiao.core.roles import Role


def test_permissions_page_lists_the_roles_that_each_rule_allows(context):
    by_action = {line.action: line.roles for line in permission_lines()}
    assert by_action["开通账号"] == ["系统管理员"]
    assert by_action["查看账号名单"] == ["支部文书", "系统管理员", "安全管理员"]
    assert len(by_action["打开我的工作台"]) == len(Role)
    assert by_action["停用和恢复账号、结束其登录"] is None
    assert [line.feature for line in permission_lines() if line.action == "查看党员资料"] == ["党员和单位"]


def test_permissions_page_can_be_searched_by_keyword(visitor):
    found = visitor("hebo").open("/permissions?words=改期")
    assert "承办单位或其上级的书记、文书、审核人" in found
    assert "系统管理员、审计管理员" in visitor("hebo").open("/permissions")
    assert "打开我的工作台" not in found
