"""Signing in: one answer for every failure, no address book for strangers, no way around the steps."""

import re
from datetime import timedelta

import pyotp
import pytest
from sqlalchemy import select

from tests.accounts.test_role_grants import give
from tests.cast import account, one
from tests.visitor import Answer
from xiqiao.accounts.authentication import WRONG
from xiqiao.accounts.devices import DEVICE_COOKIE
from xiqiao.accounts.models import FailedAttempt, Session
from xiqiao.accounts.roles import Role
from xiqiao.accounts.sessions import SECRET
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.demo.township import PASSWORD


def sign_in(person, login="feng", password=PASSWORD, **more):
    return person.post("/sign-in", login=login, password=password, **more)


@pytest.mark.parametrize("login", ["feng", "FENG", "ｆｅｎｇ", " feng ", "13800001012"])
def test_an_account_signs_in_by_name_or_phone_however_it_is_spelt(visitor, login):
    assert sign_in(visitor(), login).location == "/"


def masked(html: str) -> str:
    html = re.sub(r'(value|content)="[^"]{40,}"|"X-CSRFToken": "[^"]*"|name="form_key" value="[^"]*"', "", html)
    return re.sub(r'name="login"[^>]*', "", html)


def test_every_failure_looks_the_same(in_db, visitor):
    """Unknown name, wrong password, disabled account, no password yet: the same bytes."""
    with in_db:
        disabled, waiting = (account(name) for name in ("gu", "ji"))
        disabled.disabled_at, disabled.disabled_reason = now(), "调离"
        waiting.password_hash = waiting.password_changed_at = None
    answers = [
        sign_in(visitor(address=f"10.0.0.{n}"), login, password)
        for n, (login, password) in enumerate([("nobody", "x"), ("feng", "wrong"), ("gu", PASSWORD), ("ji", PASSWORD)])
    ]
    assert {answer.status for answer in answers} == {422}
    assert all(WRONG in answer for answer in answers)
    assert len({masked(answer.html) for answer in answers}) == 1


def test_a_failure_leaves_an_entry_and_never_what_was_typed(in_db, visitor):
    sign_in(visitor(), "my secret typed in the wrong field", "x")
    sign_in(visitor(), "feng", "another secret")
    with in_db:
        entries = db.session.scalars(select(Entry).where(Entry.act == "account.sign_in_failed")).all()
        assert [entry.ref_title for entry in entries] == ["-", "冯月好"]
        assert not any("secret" in entry.details + entry.ref_title for entry in entries)
        assert db.session.query(FailedAttempt).count() == 2


def test_five_wrong_guesses_from_strangers_close_the_door_for_strangers_only(visitor):
    owner = visitor()
    assert sign_in(owner).location == "/"  # the phone is known now
    owner.fill_in("/leave", "/sign-out")
    for n, login in enumerate(("feng", "13800001012", "ＦＥＮＧ", "feng", "13800001012")):
        assert WRONG in sign_in(visitor(address=f"10.0.0.{n}"), login, "wrong")
    refused = sign_in(visitor(address="10.0.0.99"))
    assert refused.status == 429
    assert "尝试次数太多" in refused
    assert sign_in(owner).location == "/", "the owner's known phone was locked out"


def test_a_hundred_guesses_from_one_address_close_the_door_for_it(in_db, visitor):
    with in_db:
        for n in range(100):
            db.session.add(FailedAttempt(at=now(), login_digest=f"{n}", device_digest=None, address="10.1.1.1"))
    assert sign_in(visitor(address="10.1.1.1")).status == 429
    assert sign_in(visitor(address="10.1.1.2")).location == "/"


def test_old_guesses_are_forgotten(in_db, visitor):
    for _ in range(5):
        sign_in(visitor(), password="wrong")
    with in_db:
        for attempt in db.session.query(FailedAttempt):
            attempt.at -= timedelta(minutes=16)
    assert sign_in(visitor()).location == "/"


def test_a_planted_cookie_is_not_accepted_and_each_sign_in_has_a_new_secret(in_db, visitor):
    person = visitor()
    with person.client.session_transaction() as cookie:
        cookie[SECRET] = "planted"
    sign_in(person)
    with person.client.session_transaction() as cookie:
        first = cookie[SECRET]
    assert first != "planted"
    person.fill_in("/leave", "/sign-out")
    sign_in(person)
    with person.client.session_transaction() as cookie:
        assert cookie[SECRET] not in ("planted", first)
    with in_db:
        assert not db.session.query(Session).filter_by(digest=first).count(), "the secret itself is stored"


def test_after_sign_in_one_stays_on_this_site(visitor):
    """Whatever else names another site: tests/core/test_errors.py."""
    assert sign_in(visitor(), next="//evil.example").location == "/"


def test_a_stranger_is_sent_to_the_door_and_then_to_where_they_were_going(visitor):
    person = visitor()
    door = person.open("/rules?x=1", status=303)
    assert door.location == "/sign-in?next=/rules?x%3D1"
    assert person.fill_in(door.location, "/sign-in", login="feng", password=PASSWORD).location == "/rules?x=1"


def test_only_an_account_that_is_member_alone_is_remembered(in_db, visitor):
    for login, remembered in (("hebo", True), ("feng", False)):
        person = visitor()
        sign_in(person, login, remember="y")
        with in_db:
            session = db.session.scalars(select(Session).order_by(Session.id.desc())).first()
            assert session.is_remembered is remembered
            assert (session.expires_at - session.began_at) == (
                timedelta(days=90) if remembered else timedelta(hours=12)
            )


@pytest.mark.parametrize(("login", "minutes"), [("feng", 30), ("gu", 120), ("hebo", 30)])
def test_idle_time_depends_on_the_roles(in_db, visitor, login, minutes):
    person = visitor()
    sign_in(person, login)
    with in_db:
        session = db.session.scalars(select(Session).order_by(Session.id.desc())).first()
        assert session.idle_seconds == minutes * 60
        session.seen_at -= timedelta(minutes=minutes, seconds=-30)
    person.open("/me")
    with in_db:
        session = db.session.scalars(select(Session).order_by(Session.id.desc())).first()
        session.seen_at -= timedelta(minutes=minutes, seconds=1)
    person.open("/me", status=303)


def test_a_session_ends_after_twelve_hours_however_busy(in_db, visitor):
    person = visitor("feng")
    with in_db:
        session = one(Session)
        session.expires_at = now()
    person.open("/me", status=303)


def test_polling_is_no_activity(in_db, visitor):
    person = visitor("feng")
    with in_db:
        session = one(Session)
        session.seen_at = last_seen = now() - timedelta(minutes=10)
    assert person.client.get("/session/remaining").json["seconds"] in range(19 * 60, 20 * 60 + 1)
    person.client.get("/me", headers={"X-Polling": "1"})
    with in_db:
        assert one(Session).seen_at == last_seen
    person.open("/me")
    with in_db:
        assert one(Session).seen_at > last_seen
    assert person.post("/session/keep").response.json == {"seconds": 1800}
    assert person.open("/sign-in", status=303).location == "/"


def test_a_known_device_signs_in_again_without_a_cookie_of_the_refusal(app, visitor):
    """Of what a page asks at once, one may be refused so late that its cookie would end the new sign-in."""
    person, thief = visitor("feng"), visitor()
    for browser, device in ((person, "one"), (thief, "another")):
        browser.client.set_cookie(DEVICE_COOKIE, device)
    person.client.delete_cookie(app.config["SESSION_COOKIE_NAME"])  # the browser was closed
    refused = Answer(person.client.get("/me", headers=person.headers(htmx=True)))
    assert (refused.status, "Set-Cookie" in refused.response.headers) == (401, False)
    stolen = thief.submit(refused, "/sign-in/again", htmx=True, password=PASSWORD)
    assert stolen.status == 401, "the token is of one device"
    person.submit(refused, "/sign-in/again", htmx=True, password=PASSWORD, status=200)
    person.open("/me")


def test_polling_opens_no_sign_in(in_db, visitor):
    person = visitor("feng")
    with in_db:
        one(Session).expires_at = now()
    headers = person.headers(htmx=True)
    refused = person.client.get("/me", headers=headers)
    assert (refused.status_code, refused.headers["HX-Retarget"]) == (401, "#dialog")
    polled = person.client.get("/me", headers={**headers, "X-Polling": "1"})
    assert (polled.status_code, polled.headers["HX-Reswap"], polled.data) == (401, "none", b"")


def test_signing_out_ends_the_session_on_the_server(visitor):
    person = visitor("feng")
    with person.client.session_transaction() as cookie:
        secret = cookie[SECRET]
    assert person.fill_in("/leave", "/sign-out").location == "/sign-in"
    thief = visitor()
    with thief.client.session_transaction() as cookie:
        cookie[SECRET] = secret
    thief.open("/me", status=303)


def test_own_sessions_are_listed_and_ended_elsewhere(visitor, in_db):
    visitor("feng")
    with in_db:
        one(Session).expires_at = now()
    this_browser, other_browser = visitor("feng"), visitor("feng")
    page = this_browser.open("/me")
    assert page.html.count("Windows 电脑") == 2
    this_browser.submit(page, "/me/sessions/end-others", status=303)
    other_browser.open("/me", status=303)
    assert "已退出其他 1 处登录" in this_browser.open("/me")


def test_one_session_is_ended_by_its_owner_alone(visitor, in_db):
    other_browser = visitor("feng")
    path = f"/me/sessions/{in_db(lambda: one(Session).id)}/end"
    visitor("jie").post(path, status=404)
    visitor("feng").fill_in("/me", path)
    other_browser.open("/me", status=303)


def test_another_password_needs_the_old_one_and_ends_what_is_open_elsewhere(visitor):
    this_browser, other_browser = visitor("feng"), visitor("feng")
    page, new_passwords = (
        this_browser.open("/me/password"),
        dict.fromkeys(("password", "repeated"), "osmanthus on the terrace"),
    )
    assert "现在的密码不对" in this_browser.submit(page, "/me/password", current="wrong", status=422, **new_passwords)
    this_browser.submit(page, "/me/password", current=PASSWORD, status=303, **new_passwords)
    other_browser.open("/me", status=303)
    this_browser.open("/me")


def test_guesses_of_the_present_password_are_limited_as_at_the_sign_in(visitor):
    browser = visitor("feng")
    new_passwords = dict.fromkeys(("password", "repeated"), "osmanthus on the terrace")
    for _ in range(5):
        browser.post("/me/password", current="wrong", status=422, **new_passwords)
    assert "尝试次数太多" in browser.post("/me/password", current=PASSWORD, status=422, **new_passwords)


def test_the_second_factor_is_asked_once_enrolled_and_a_code_is_good_once(in_db, visitor):
    person = visitor("feng")
    page = person.open("/me/second-factor")
    secret = page.document.text("code")
    assert person.submit(page, "/me/second-factor", code="000000", status=422)
    code = pyotp.TOTP(secret).now()
    person.submit(page, "/me/second-factor", code=code, status=303)
    assert "已经启用" in person.submit(page, "/me/second-factor", code=code, status=422)

    second_browser = visitor()
    assert sign_in(second_browser).location == "/sign-in/second-factor"
    second_browser.open("/me", status=303)  # half a sign-in opens nothing
    step = second_browser.open("/sign-in/second-factor")
    assert second_browser.submit(step, "/sign-in/second-factor", code=code).status == 422, "the enrolment's code again"

    def let_pass():
        with in_db:
            account("feng").totp_last_step -= 2

    let_pass()
    assert second_browser.submit(step, "/sign-in/second-factor", code=pyotp.TOTP(secret).now()).location == "/"
    page = second_browser.open("/suggestions/new")
    second_browser.post("/sign-out")
    dialog = second_browser.submit(page, "/suggestions/new", text="字太小", htmx=True, status=401)
    let_pass()
    for code, status in (("", 422), (pyotp.TOTP(secret).now(), 200)):
        second_browser.submit(dialog, "/sign-in/again", htmx=True, password=PASSWORD, code=code, status=status)


def test_a_guessed_second_factor_is_throttled(in_db, visitor):
    with in_db:
        account("feng").totp_secret = pyotp.random_base32()
    person = visitor()
    sign_in(person)
    step = person.open("/sign-in/second-factor")
    for _ in range(6):
        assert person.submit(step, "/sign-in/second-factor", code="123456").status == 422
    with in_db:
        assert db.session.query(FailedAttempt).count() == 5, "guesses beyond the fifth are not even looked at"


def test_a_remembered_member_who_becomes_a_recorder_signs_in_anew(in_db, visitor):
    person = visitor()
    sign_in(person, "hebo", remember="y")
    person.open("/")
    with in_db:
        give("hebo", Role.RECORDER, "东一")
    person.open("/", status=303)


def test_a_judge_who_becomes_a_recorder_has_the_shorter_idle_time(in_db, visitor):
    person = visitor()
    sign_in(person, "gu")
    with in_db:
        give("gu", Role.RECORDER, "东一")
        one(Session).seen_at -= timedelta(minutes=31)
    person.open("/", status=303)
    assert "登录" in person.open("/sign-in"), "the refused request was no activity"
