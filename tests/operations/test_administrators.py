"""Refusals of `xiqiao admin-slip` that say what to type instead."""

from tests.accounts.access import grant_of
from tests.support.cast import account
from tests.support.database import stored_rows
from tests.support.days import soon
from xiqiao.core.clock import now


def refusal(app, in_db, *arguments):
    before = in_db(stored_rows)
    result = app.test_cli_runner().invoke(args=["admin-slip", *arguments, "--reason", "忘记密码"])
    assert (result.exit_code, in_db(stored_rows)) == (1, before)
    return result.output


def test_unknown_login_gets_the_logins_of_the_present_administrators(app, in_db):
    assert "管理员的账号名：审计管理员 ashen，安全管理员 aan，系统管理员 axi。" in refusal(app, in_db, "xitong")
    with in_db:
        grant_of("ashen").since = soon()
        aan = account("aan")
        aan.disabled_at, aan.disabled_reason = now(), "调离"
    assert "管理员的账号名：系统管理员 axi。" in refusal(app, in_db, "xitong")
    in_db(lambda: grant_of("axi").end("调离", by=None, at=now()))
    assert "请加上 --role" in refusal(app, in_db, "xitong")


def test_void_password_needs_no_second_factor(app, in_db):
    result = app.test_cli_runner().invoke(args=["admin-slip", "axi", "--void-password", "--reason", "有人闯入"])
    assert "激活码" in result.output
    assert in_db(lambda: account("axi").password_hash) is None
