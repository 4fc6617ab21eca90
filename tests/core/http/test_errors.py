"""Errors are designed: the right status, a Chinese sentence, as page and as notice; nothing typed is lost."""

import errno
import json
import re
from unittest.mock import Mock

import pytest
from sqlalchemy.exc import OperationalError
from sqlalchemy.exc import TimeoutError as PoolTimeout
from sqlalchemy.orm.exc import StaleDataError
from werkzeug.exceptions import LengthRequired, NotFound

from tests.support.cast import member
from xiqiao.core.authority import may, public, verdict
from xiqiao.core.db import db
from xiqiao.core.exceptions import Busy, RuleBroken, SeveralBroken, VersionConflict
from xiqiao.core.http.errors import ERROR_TEXTS, database_status, error_response, form_page, kept_texts
from xiqiao.core.pages import flash_message, offer_undo, redirect_to
from xiqiao.demo.township import PASSWORD

LONG = "今天下午支部党员大会讨论了下半年的主题党日安排，大家一共提出了三条意见，逐条记录如下，请党建办一并考虑。"


@pytest.mark.own_app
def test_each_error_status_renders_a_page_or_an_htmx_notice(app, visitor):
    app.get("/fail/<int:status>")(public(error_response))
    person = visitor()
    for status, words in ERROR_TEXTS.items():
        page = person.open(f"/fail/{status}", status=status)
        assert words.heading in page, status
        assert all(text in page for text in (words.sentence, *words.advice)), status
        assert ("Retry-After" in page.response.headers) is (status in (429, 503))
        assert (f'?next=/fail/{status}">重新登录' in page) is (status == 401)
        notice = person.open(f"/fail/{status}", status=status, htmx=True)
        assert "<html" not in notice, status
        assert words.heading in notice, status


@pytest.mark.own_app
def test_exceptions_are_mapped_to_their_http_status(app, visitor):
    raised = [
        (RuleBroken("事项已办结。"), 409),
        (Busy(), 503),
        (OperationalError("", {}, Exception("database is locked")), 503),
        (OperationalError("", {}, Exception("gone"), connection_invalidated=True), 503),
        (OperationalError("", {}, Exception("connection refused")), 503),
        (StaleDataError(), 409),
        (PoolTimeout(), 503),
        (OperationalError("", {}, Exception("database or disk is full")), 507),
        (OperationalError("", {}, Exception("disk I/O error")), 507),
        (OSError(errno.ENOSPC, "full"), 507),
        (OSError(errno.EDQUOT, "quota"), 507),
        (OSError(errno.EACCES, "secret"), 500),
        (OperationalError("", {}, Exception("secret")), 500),
        (ZeroDivisionError("secret"), 500),
    ]
    app.testing = False

    @app.get("/fails/<int:place>")
    @public
    def fails(place):
        raise raised[place][0]

    for place, (_, status) in enumerate(raised):
        response = visitor().open(f"/fails/{place}", status=status)
        assert "secret" not in response
        assert bool(re.search("编号：? ?[0-9a-f]{8}", response.words)) is (status == 500), (
            "an error of ours has a number"
        )
    app.testing = True


@pytest.mark.own_app
@pytest.mark.both_engines
def test_deletion_blocked_by_a_foreign_key_is_logged_and_returns_409_without_a_success_message(app, visitor, caplog):
    @app.post("/delete")
    @public
    def delete_member():
        db.session.delete(member("何炳坤"))  # fails at the commit
        flash_message("已删除。")
        offer_undo("撤回删除", "/undo")
        return redirect_to("home.dashboard")

    feng = visitor("feng")
    with feng.client.session_transaction() as cookie:
        cookie["_flashes"] = [("done", "先前的已保存。")]
    page = feng.post("/delete", status=409)
    assert [text in page for text in ("不能删除", "先前的已保存", "已删除", "撤回删除")] == [True, True, False, False]
    assert "refused a deletion in POST /delete" in caplog.text
    assert "IntegrityError" in caplog.text


def test_post_to_a_missing_record_says_that_it_may_have_been_deleted(visitor):
    assert "这一项可能刚刚删除或停用了" in visitor("zhou").post("/suggestions/999/answer", status=404)


def test_a_body_that_is_too_large_is_refused_with_413(app, visitor):
    app.config["MAX_CONTENT_LENGTH"] = 1000
    assert "太大" in visitor("feng").post("/suggestions/new", text="长" * 2000, status=413)


def test_expired_session_page_shows_the_submitted_long_text(visitor):
    person = visitor("feng")
    page = person.open("/suggestions/new")
    person.post("/sign-out")
    assert LONG in person.submit(page, "/suggestions/new", text=LONG, status=401)


def test_csrf_token_is_renewed_only_for_a_page_of_the_same_account(visitor):
    person = visitor("feng")
    refusal = person.client.post("/suggestions/new", data={}, headers=person.headers(htmx=True))
    assert (refusal.status_code, "请再按一次刚才的按钮" in refusal.text) == (400, True)
    assert "token-renewed" in refusal.headers["HX-Trigger"]
    foreign = person.client.post("/suggestions/new", headers=visitor("hebo").headers(htmx=True))
    assert ("页面已过期" in foreign.text, "HX-Trigger" in foreign.headers) == (True, False)


def test_schema_mismatch_returns_503_and_shows_the_submitted_text(app, visitor, monkeypatch):
    monkeypatch.setattr(app, "_is_known_schema", False)
    monkeypatch.setattr(app, "why_not_served", lambda: "请先升级。")
    assert "请先升级。" in visitor().open("/sign-in", status=503)
    assert LONG in visitor().post("/suggestions/new", text=LONG, status=503)


def test_failed_sign_in_returns_503_if_it_cannot_be_logged(visitor, monkeypatch):
    monkeypatch.setattr("xiqiao.core.app.own_transaction", Mock(side_effect=Busy))
    visitor().post("/sign-in", login="feng", password="wrong", status=503)


def test_sign_in_dialog_renews_the_csrf_token_so_that_the_form_saves(visitor):
    person = visitor("feng")
    page = person.open("/suggestions/new")
    person.post("/sign-out")
    dialog = person.submit(page, "/suggestions/new", text=LONG, htmx=True, status=401)
    assert dialog.response.headers["HX-Retarget"] == "#dialog"
    assert "冯月好" in dialog, "for the same account"
    refusal = person.submit(dialog, "/sign-in/again", htmx=True, password="wrong")
    assert (refusal.status, "请再按一次刚才的按钮。" in refusal) == (422, True)
    done = person.submit(dialog, "/sign-in/again", htmx=True, password=PASSWORD, status=200)
    renewed = json.loads(done.response.headers["HX-Trigger"])["token-renewed"]
    assert renewed["drawnFor"] == person.public_id
    person.submit(page, "/suggestions/new", text=LONG, csrf_token=renewed["token"], htmx=True)
    assert LONG[:20] in person.open("/suggestions")


def test_form_rendered_for_one_account_is_refused_for_another(visitor):
    own_visitor, other_visitor = visitor("feng"), visitor("hebo")
    page, token = own_visitor.open("/suggestions/new"), other_visitor.token()
    assert "另一个账号" in other_visitor.submit(page, "/suggestions/new", text=LONG, csrf_token=token, status=409)
    other_visitor.headers = own_visitor.headers  # a script names the account in a header alone
    assert "另一个账号" in other_visitor.post("/suggestions/new", htmx=True, text=LONG, drawn_for="")


def test_text_recovery_after_an_error_keeps_long_values_but_no_secrets(app):
    secrets = dict.fromkeys(("new_password", "current", "repeated", "code", "csrf_token", "form_key"), LONG)
    with app.test_request_context(
        "/session/keep", method="POST", data={"text": ["长" * 39, "长" * 40, "一\n二"], **secrets}
    ):
        assert kept_texts() == ["长" * 40, "一\n二"]
        assert form_page() is None, "a sign-in must not lead to a URL that cannot be opened"


def test_text_recovery_after_an_error_omits_hidden_stamps(app):
    sent = {"hours": "2031-12-05T01:00:00+00:00/2031-12-05T03:00:00+00:00", "opening_hours": LONG}
    sent |= {"shown": f"5/12/{sent['hours']}", "seen-7": "1:a " * 20, "month_warning": LONG}
    sent["address"] = "https://example.cn/" + "a" * 40
    with app.test_request_context("/session/keep", method="POST", data=sent):
        assert kept_texts() == [LONG, sent["address"]]


def test_error_page_text_matches_the_kind_of_refusal(app):
    for path, error, heading in (
        ("/rules", RuleBroken("不行。"), "没有办成"),
        ("/rules", SeveralBroken([*map(RuleBroken, "甲乙")]), "甲乙"),
        ("/rules", VersionConflict(), "情况有变化"),
        ("/rules", LengthRequired(), "请求不完整"),
        ("/rules", NotFound(), "请检查网址"),
        ("/c/1-x", NotFound(), "请联系支部换发新卡"),
    ):
        with app.test_request_context(path):
            assert heading in app.handle_user_exception(error).data.decode()


def test_permission_check_denies_anonymous_users_and_explains_a_denial(app, person):
    with app.test_request_context():
        assert not may("open_dashboard")
    assert verdict("open_account", person("hebo")).reason == "账号由系统管理员开通。"


def test_http_status_of_a_database_error_comes_from_its_root_cause():
    first, last = (OperationalError("", {}, Exception(text)) for text in ("disk is full", "no such savepoint"))
    last.__context__ = ValueError()
    last.__context__.__context__ = first
    assert database_status(last) == 507
