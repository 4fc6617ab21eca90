"""The upgrade suspends town-wide roles that name a village, until the security administrator decides."""

import pytest

from tests.accounts.access import give
from tests.support.cast import account, person
from xiqiao.core.roles import Role

OWN_LINE = "权限已暂停"


def upgrade(app) -> str:
    result = app.test_cli_runner().invoke(args=["upgrade"], catch_exceptions=False)
    assert result.exit_code == 0, result.output
    return result.output


@pytest.mark.parametrize(("decision", "is_back"), [("confirm", True), ("end", False)])
def test_suspended_role_waits_for_the_security_administrator(app, in_db, visitor, decision, is_back):
    path = f"/grants/{in_db(lambda: give('jie', Role.INSPECTOR, '樵东村').id)}/suspension"
    assert "区文杰的纪检监督（樵东村" in upgrade(app)
    assert in_db(lambda: person("jie").roles) == {Role.SECRETARY}
    holder, admin = visitor("jie"), visitor("aan")
    assert [words in holder.open("/") for words in (OWN_LINE, "请找安全管理员")] == [True, True]
    assert (OWN_LINE in visitor("wen").open("/"), path in admin.open("/").html) == (False, True)
    admin.fill_in(path, decision=decision)
    admin.post(path, decision="confirm", status=422)  # from a second tab
    assert "已暂停" not in upgrade(app)
    assert in_db(lambda: person("jie").holds("inspector")) is is_back
    assert (OWN_LINE in holder.open("/"), path in admin.open("/").html) == (False, False)


def test_role_is_spared_if_no_activated_account_has_it_for_the_town(app, in_db):
    with in_db:
        give("jie", Role.MANAGER, "樵东村")
        account("lin").void_password()
    assert "已暂停" not in upgrade(app)
    assert in_db(lambda: person("jie").holds("manager"))


def test_new_grant_of_the_role_ends_the_wait(app, in_db, visitor):
    in_db(lambda: give("jie", Role.INSPECTOR, "樵东村"))
    upgrade(app)
    in_db(lambda: give("jie", Role.INSPECTOR, "西樵镇"))
    assert OWN_LINE not in visitor("jie").open("/")
