"""An activation slip lasts only as long as its issuer could issue it."""

import pytest

from tests.accounts.access import FRESH, activate, disable, end_role, give
from tests.support.cast import account
from xiqiao.accounts.admin.actions import issue_slip
from xiqiao.core.clock import now
from xiqiao.core.roles import Role

CHANGES = {
    "the holder joins the office": lambda: give("hebo", Role.CLERK, "西樵镇"),
    "the issuer's role ends": lambda: end_role("feng"),
    "the issuer is disabled": lambda: disable("feng"),
}


def slip_from(login):
    return issue_slip(account("hebo"), by=account(login), at=now())[0]


@pytest.mark.parametrize("change", CHANGES)
def test_activation_slip_becomes_invalid_when_its_issuer_loses_the_permission(visitor, in_db, change):
    code = in_db(lambda: slip_from("feng"))
    halfway = visitor()
    halfway.fill_in("/activate", code=code)
    in_db(CHANGES[change])
    assert "不能用了" in activate(visitor(), code)
    assert "不能用了" in halfway.fill_in("/activate/password", status=422, password=FRESH, repeated=FRESH)


def test_slip_from_the_administrator_stays_valid_when_the_account_gains_a_role(visitor, in_db):
    code = in_db(lambda: slip_from("axi"))
    in_db(CHANGES["the holder joins the office"])
    assert activate(visitor(), code).status == 303
