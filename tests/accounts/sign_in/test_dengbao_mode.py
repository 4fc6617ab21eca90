"""等保模式 (GB/T 22239-2019 8.1.4) as one switch: complexity, age, lock, second factor. Off is the default."""

from datetime import timedelta

import pyotp
import pytest
from sqlalchemy import update

from tests.accounts.access import sign_in
from tests.rulebook.rules import set_rule
from tests.support.cast import account, one
from xiqiao.accounts.models import FailedAttempt, Session
from xiqiao.accounts.settings import DENGBAO_MODE
from xiqiao.accounts.sign_in.authentication import WRONG, next_step
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.demo.township import PASSWORD


@pytest.fixture(autouse=True)
def dengbao(in_db):
    in_db(lambda: set_rule(DENGBAO_MODE, True))


def test_fifth_failed_sign_in_locks_the_account_even_for_a_known_device(in_db, visitor):
    with in_db:
        account("feng").totp_secret = pyotp.random_base32()
    owner = visitor()
    assert sign_in(owner).location == "/sign-in/second-factor"
    for n in range(5):
        assert in_db(lambda: account("feng").locked_until) is None
        sign_in(visitor(address=f"10.0.0.{n}"), password="wrong")
    with in_db:
        assert account("feng").locked_until > now() + timedelta(minutes=29)
        until = account("feng").locked_until = now() + timedelta(minutes=1)
        db.session.execute(update(FailedAttempt).values(at=now() - timedelta(minutes=20)))
    assert WRONG in sign_in(visitor())
    with in_db:
        assert account("feng").locked_until == until, "the owner's own attempt does not lengthen the lock"
        account("feng").locked_until = now()
    assert sign_in(visitor()).location == "/sign-in/second-factor"


def test_user_without_a_second_factor_must_enrol_at_sign_in(in_db, visitor):
    person = visitor()
    assert sign_in(person, "zhou").location == "/sign-in/enrol"
    person.open("/", status=303)
    public_id = in_db(lambda: account("zhou").public_id)
    assert visitor().post("/sign-in/again", account=public_id, password=PASSWORD).location == "/sign-in"
    page = person.open("/sign-in/enrol")
    code = pyotp.TOTP(page.document.text("code")).now()
    assert person.submit(page, "/sign-in/enrol", code=code).location == "/"
    assert in_db(lambda: one(Session, ended_at=None).pending) is None


def test_password_older_than_ninety_days_must_be_changed_at_sign_in(in_db, visitor):
    secret = pyotp.random_base32()
    with in_db:
        account("feng").totp_secret = secret
        account("feng").password_changed_at = now() - timedelta(days=90, seconds=1)
        assert next_step(account("feng"), passed_second_factor=True, at=now() - timedelta(hours=1)) is None
    person = visitor()
    sign_in(person, next="/rules")
    response = person.fill_in("/sign-in/second-factor", code=pyotp.TOTP(secret).now())
    assert response.location == "/sign-in/new-password"
    page = person.open(response.location)
    for password, sentence in (
        ("Short1!", "至少 10 位，"),
        ("osmanthus-terrace", "三类"),
        (PASSWORD, "不能和现在的一样"),
    ):
        assert sentence in person.submit(page, "/sign-in/new-password", password=password, repeated=password)
    fresh = "Osmanthus-terrace"
    assert person.submit(page, "/sign-in/new-password", password=fresh, repeated=fresh).location == "/rules"
    assert sign_in(visitor(), password=PASSWORD).status == 422


def test_only_administrators_and_the_office_must_enrol_a_second_factor(context):
    logins = ("axi", "aan", "ashen", "lin", "zhou", "chen", "wu", "ji", "wen", "feng", "gu", "hebo")
    asked = [login for login in logins if next_step(account(login), passed_second_factor=False, at=now())]
    assert asked == ["axi", "aan", "ashen", "lin", "zhou"]
    account("hebo").totp_secret = pyotp.random_base32()
    assert next_step(account("hebo"), passed_second_factor=False, at=now()) == "second-factor"
