"""One-time slips instead of mailed passwords."""

import re
from datetime import timedelta

import pyotp
import pytest
from sqlalchemy import update

from tests.accounts.access import CODE, FRESH, activate, disable, sign_in
from tests.members.people import enrol
from tests.support.cast import account, member, one
from tests.support.database import count_of
from xiqiao.accounts.admin.actions import issue_slip, open_account_for
from xiqiao.accounts.models import Account, ActivationSlip
from xiqiao.accounts.queries import ids_with_valid_slip
from xiqiao.core.authority import No, _rules
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.demo.township import PASSWORD

NEVER_ACTIVATED = {"password_hash": None, "password_changed_at": None}


@pytest.fixture
def slip(visitor):
    """Return the code of a slip that the recorder printed for 麦小苗."""
    return CODE.search(visitor("feng").fill_in("/accounts", "/accounts/slips", status=200, chosen="15").html)[0]


def test_creating_an_account_for_a_member_also_prints_its_activation_slip(visitor, in_db):
    axi, path = visitor("axi"), f"/accounts/new/{in_db(lambda: member('罗耀祥').id)}"
    assert 'class="slip"' in axi.fill_in(path, status=200).html
    axi.open(path, status=303)  # to the account that there is now


def test_account_is_not_created_if_the_user_may_not_issue_its_slip(visitor, in_db, monkeypatch):
    monkeypatch.setitem(_rules, "issue_slip", lambda person, account: No("不能给这个账号制发激活条。"))
    member_id = in_db(lambda: member("罗耀祥").id)
    assert not CODE.search(visitor("axi").fill_in(f"/accounts/new/{member_id}", status=403).html)
    assert in_db(lambda: count_of(Account, Account.member_id == member_id)) == 0


def test_activation_slip_can_be_used_only_once(in_db, visitor, slip):
    with in_db:
        stored_slip = one(ActivationSlip)
        assert slip.replace("-", "") not in stored_slip.digest
        assert stored_slip.expires_at - stored_slip.issued_at == timedelta(days=7)
    elsewhere, person, second_visitor = visitor("mai"), visitor(), visitor()
    assert sign_in(visitor(), "mai", PASSWORD).location == "/", "the old password works until then"
    second_visitor.fill_in("/activate", code=slip.lower())
    in_db(lambda: setattr(account("mai"), "locked_until", now() + timedelta(minutes=9)))
    assert activate(person, slip, "xiqiao2026").status == 422
    page = person.open("/activate/password")
    assert person.submit(page, "/activate/password", password=FRESH, repeated="other").status == 422
    assert person.submit(page, "/activate/password", password=FRESH, repeated=FRESH).location == "/"
    assert "密码已设好。" in person.open("/")
    second_visitor.open("/activate/password", status=404)
    elsewhere.open("/", status=303)
    assert [sign_in(visitor(), "mai", password).status for password in (PASSWORD, FRESH)] == [422, 303]
    for code in (slip, "AAAA"):
        assert "已使用" in activate(visitor(), code)
    assert in_db(lambda: one(ActivationSlip).used_at and ids_with_valid_slip()) == set()


def replace():
    issue_slip(account("mai"), by=account("axi"), at=now())


def expire():
    one(ActivationSlip).expires_at = now()


def turn_clock_back():
    one(ActivationSlip).issued_at = now() + timedelta(hours=8)


@pytest.mark.parametrize("happens", [replace, expire, turn_clock_back])
def test_invalid_activation_slip_cannot_be_used_to_set_a_password(in_db, visitor, slip, happens):
    opened = visitor()
    opened.fill_in("/activate", code=slip)
    in_db(happens)
    assert activate(visitor(), slip).status == 422
    assert "要一张新的" in opened.fill_in("/activate/password", status=422, password=FRESH, repeated=FRESH)


def test_a_disabled_account_cannot_be_activated(in_db, visitor, slip):
    in_db(lambda: disable("mai"))
    assert activate(visitor(), slip).status == 422


def test_printing_slips_in_bulk_requires_permission_for_every_account(visitor):
    visitor("axi").post("/accounts/slips", chosen=["15", "5"], status=403)
    assert re.search("麦小苗.*区文杰", visitor("axi").post("/accounts/slips", chosen=[11, 15]).words)


def test_activation_slip_does_not_bypass_the_second_factor(in_db, visitor, slip):
    secret = pyotp.random_base32()
    with in_db:
        account("mai").totp_secret = secret
    thief = visitor()
    assert activate(thief, slip).location == "/sign-in/second-factor"
    thief.open("/", status=303)
    assert thief.fill_in("/sign-in/second-factor", code=pyotp.TOTP(secret).now()).location == "/"


def test_slips_of_a_unit_are_printed_in_batches_without_voiding_earlier_ones(in_db, visitor, monkeypatch):
    with in_db:
        db.session.execute(update(Account).where(Account.login != "axi").values(NEVER_ACTIVATED))
    monkeypatch.setattr("xiqiao.accounts.admin.slip_views.MOST_SLIPS", 2)
    axi = visitor("axi")
    first = axi.post("/accounts/slips", unit=4)
    assert (first.html.count('class="slip"'), "请再按一次" in first) == (2, True)
    rest = axi.post("/accounts/slips", unit=4, valid_slips="keep")
    assert (rest.html.count('class="slip"'), "请再按一次" in rest) == (1, False)
    assert len(in_db(ids_with_valid_slip)) == 3


def test_more_accounts_than_one_print_holds_get_their_slips_page_by_page(in_db, visitor):
    with in_db:
        for number in range(101):
            open_account_for(enrol(f"欧阳{chr(0x6C60 + number)}"), by=account("axi"), at=now())
    axi = visitor("axi")
    for label, count in (("打印本页的 50 张", 50), ("打印这 51 张", 51)):
        page = axi.open("/accounts?state=without_slip")
        button = next(form for form in page.document.forms if form["action"].startswith("/accounts/slips"))
        printed = axi.post(button["action"], status=200, **button["fields"])
        assert (label in page, printed.html.count("slip-code")) == (True, count)


def test_valid_slips_are_replaced_only_after_confirmation(visitor, in_db, slip):
    with in_db:
        db.session.execute(update(Account).where(Account.unit_id == 4).values(NEVER_ACTIVATED))
    axi = visitor("axi")
    page = axi.open("/accounts?state=without_slip")
    assert "打印这 2 张激活条" in page
    assert ("何炳坤" in page, "麦小苗" in page) == (True, False)
    question = axi.post("/accounts/slips", chosen=[14, 15])
    assert ("麦小苗已有激活条" in question, "slip-code" in question) == (True, False)
    keep, replace = (form["fields"] for form in question.document.forms if "valid_slips" in form["fields"])
    assert axi.post("/accounts/slips", **keep | {"chosen": [14, 15]}).html.count("slip-code") == 1
    assert in_db(lambda: db.session.query(ActivationSlip).filter_by(is_void=True).count()) == 0
    printed = axi.post("/accounts/slips", **replace | {"chosen": [14, 15]})
    activate(visitor(), CODE.search(printed.html)[0])
    assert (printed.html.count("slip-code"), len(in_db(ids_with_valid_slip))) == (2, 1)
    assert activate(visitor(), slip).status == 422
