"""An activation slip that waits: when it becomes void, and what the pages say about it."""

from datetime import timedelta

from tests.accounts.access import FRESH, activate, end_role, sign_in
from tests.support.cast import account, person
from xiqiao.accounts.admin.actions import issue_slip
from xiqiao.accounts.sign_in.authentication import has_usable_slip
from xiqiao.core.clock import now
from xiqiao.demo.township import PASSWORD


def slip_for(login, issuer="axi"):
    return issue_slip(account(login), by=person(issuer), at=now())[0]


def test_only_a_successful_change_of_her_own_password_voids_her_slip(visitor, in_db):
    hers, his = in_db(lambda: [slip_for("feng"), slip_for("hebo")])
    feng = visitor()
    sign_in(feng)
    feng.fill_in("/me/password", status=422, current=PASSWORD, password="short", repeated="short")
    visitor().fill_in("/activate", code=hers)
    assert "制发，未使用" in feng.open("/me")

    feng.fill_in("/me/password", current=PASSWORD, password=FRESH, repeated=FRESH)
    assert "激活码不对" in activate(visitor(), hers)
    assert "制发，已作废" in feng.open("/me")
    for code in (his, in_db(lambda: slip_for("feng"))):
        visitor().fill_in("/activate", code=code)


def test_slip_is_not_called_usable_once_its_issuer_has_lost_her_role(visitor, in_db):
    mai_id = in_db(lambda: slip_for("mai", issuer="feng") and account("mai").id)
    administrator = visitor("axi")
    assert "有的激活条还能用" in administrator.post("/accounts/slips", chosen=mai_id)
    in_db(lambda: end_role("feng"))
    page = administrator.post("/accounts/slips", chosen=mai_id)
    assert ("有的激活条还能用" in page, "激活码" in page) == (False, True)


def test_expired_slip_is_not_usable(context):
    slip_for("mai")
    assert [has_usable_slip(account("mai"), now() + timedelta(days=days)) for days in (0, 30)] == [True, False]


def test_code_typed_in_full_width_is_accepted(visitor, in_db):
    code = "".join(chr(ord(character) + 0xFEE0) for character in in_db(lambda: slip_for("feng")))
    assert visitor().fill_in("/activate", code=code).location == "/activate/password"
