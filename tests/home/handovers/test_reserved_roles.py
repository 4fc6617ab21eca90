"""Handovers that the 党建办主任 confirms, and those that end her access to an account."""

from datetime import timedelta

import pytest

from tests.accounts.access import FRESH, end_role, give
from tests.home.handing_over import handed_over, roles_of, sent_for, withdraw
from tests.rulebook.rules import set_rule
from tests.support.cast import account, person
from tests.support.days import soon
from xiqiao.accounts.admin.actions import issue_slip
from xiqiao.accounts.settings import OFFICE_KEEPS_ACCOUNTS
from xiqiao.accounts.sign_in.authentication import activate_account, usable_slip
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now
from xiqiao.core.roles import Role
from xiqiao.home.handovers.actions import carry_out_due, confirm_handover
from xiqiao.home.handovers.reserved_roles import warnings_of


@pytest.fixture(autouse=True)
def rule_is_on(in_db):
    in_db(lambda: set_rule(OFFICE_KEEPS_ACCOUNTS, True))


def activate_with_slip(login, issuer="lin"):
    code, _ = issue_slip(account(login), by=account(issuer), at=now())
    activate_account(account(login), usable_slip(code, now()).id, FRESH, now())


def test_manager_confirms_and_withdraws_only_handovers_of_local_roles(lin, in_db):
    with in_db:
        hers, other = (f"/handovers/{sent_for(*logins).id}" for logins in (("feng", "mai"), ("wen", "gu")))
    dashboard = lin.open("/")
    assert "请确认冯月好的交接" in dashboard
    assert "请确认温家兴的交接" not in dashboard
    lin.post(f"{other}/confirmation", status=403)
    lin.fill_in(hers, f"{hers}/confirmation")
    assert in_db(lambda: (roles_of("feng"), roles_of("mai"))) == (set(), {"支部文书（东一）"})
    lin.fill_in(hers, f"{hers}/withdrawal")
    assert in_db(lambda: (roles_of("feng"), roles_of("mai"))) == ({"支部文书（东一）"}, set())


CHANGES = {
    "nothing": lambda: None,
    "the successor is a judge": lambda: give("mai", Role.JUDGE, "西樵镇"),
    "the leaver is a judge": lambda: give("feng", Role.JUDGE, "西樵镇"),
    "the rule is off": lambda: set_rule(OFFICE_KEEPS_ACCOUNTS, False),
    "she has left": lambda: end_role("lin"),
}


@pytest.mark.parametrize("change", CHANGES)
def test_handover_confirmed_by_a_manager_is_checked_again_when_it_takes_effect(context, change):
    handover = sent_for("feng", "mai", soon(7))
    confirm_handover(handover, by=person("lin"), at=now())
    CHANGES[change]()
    on_the_day = now() + timedelta(days=7)
    carry_out_due(on_the_day)
    if change != "nothing":
        assert "请安全管理员重新确认" in handover.trouble
        assert "支部文书（东一）" not in roles_of("mai", soon(7))
        confirm_handover(handover, by=person("aan"), at=on_the_day)
    assert "支部文书（东一）" in roles_of("mai", soon(7))


@pytest.mark.parametrize("has_new_password", [False, True])
def test_handover_of_a_reserved_role_voids_a_password_if_a_manager_issued_its_slip(context, has_new_password):
    activate_with_slip("mai")
    handover = sent_for("gu", "mai")
    assert "麦小苗的激活条" in warnings_of(handover)[0]
    confirm_handover(handover, by=person("aan"), at=now())
    assert not account("mai").is_activated
    if has_new_password:
        activate_with_slip("mai", "axi")
    activate_with_slip("gu")
    assert "顾明德的激活条" in warnings_of(handover)[0]
    withdraw(handover)
    assert (account("gu").is_activated, account("mai").is_activated) == (False, has_new_password)


def test_manager_cannot_withdraw_the_handover_of_a_reserved_role(context):
    handover = handed_over("gu", "jie")
    end_role("jie")
    end_role("jie")
    assert all(verdict("issue_slip", person("lin"), person(login)) for login in ("gu", "jie"))
    assert not verdict("withdraw_handover", person("lin"), handover)


def test_admin_account_reminder_appears_only_in_handovers_of_office_staff(lin, in_db):
    reminder = "的账号不随交接移交"
    assert reminder in lin.open(f"/accounts/{in_db(lambda: account('lin').id)}/handover")
    assert reminder not in lin.open(f"/accounts/{in_db(lambda: account('feng').id)}/handover")
    assert reminder in lin.open(f"/handovers/{in_db(lambda: sent_for('lin', 'zhou').id)}")


def test_office_user_can_hand_over_to_someone_in_any_unit_but_cannot_confirm_it(lin, in_db):
    with in_db:
        own_id, clerk_id, successor_id = (account(login).id for login in ("lin", "jie", "hebo"))
    assert "何炳坤" not in lin.open(f"/accounts/{clerk_id}/handover")
    assert "何炳坤（1948-03生），东一" in lin.open(f"/accounts/{own_id}/handover")
    url = lin.fill_in(f"/accounts/{own_id}/handover", heir_id=successor_id, basis="调令").location
    assert "等安全管理员确认" in lin.open(url)
    lin.post(f"{url}/confirmation", status=403)
