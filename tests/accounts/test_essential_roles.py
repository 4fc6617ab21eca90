"""Essential roles are never empty, and people who left are shut out."""

import re
from datetime import timedelta

import pytest

from tests.accounts.test_account_admin import CODE, activate
from tests.accounts.test_role_grants import give, grant_of
from tests.accounts.test_sign_in_views import sign_in
from tests.cast import account, unit
from tests.home.handing_over import member
from tests.members.people import enrol, enter
from xiqiao.accounts.actions import disable_account
from xiqiao.accounts.essential_roles import is_shut_out, vacancies
from xiqiao.accounts.grants import end_grant
from xiqiao.accounts.roles import Role
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.demo.township import PASSWORD
from xiqiao.members.fact_changes import withdraw_fact
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact

LAST = {"axi": "aan", "aan": "axi", "ashen": "aan", "wu": "aan", "chen": "aan"}


def end(login, by="aan"):
    return end_grant(grant_of(login), "调离", by=account(by), at=now())


def disable(login, by="axi"):
    disable_account(account(login), "调离", drawn_from=account(login).version, by=account(by), at=now())


def enter_as_if_long_ago(login):
    """Ended in data from before anybody asked who follows."""
    grant = grant_of(login)
    grant.ended_at, grant.ended_reason = now(), "x"


def test_the_last_who_can_do_what_must_always_be_done_stays_until_somebody_else_can(context):
    for login, by in LAST.items():
        for act in (end, disable):
            with pytest.raises(RuleBroken, match="请先授权接任的人"):
                act(login, by=by)
    give("ji", Role.VERIFIER, "党建办")
    end("wu")
    enter(member("chen"), FactKind.DIED, today().isoformat())
    end("chen")
    account("aan").member = leaver = enrol("苏雪芳")
    enter(leaver, FactKind.LEFT_PARTY, today().isoformat())
    assert not is_shut_out(account("aan"), today())
    with pytest.raises(RuleBroken, match="请先授权接任的人"):
        disable("aan")


def left(grant):
    grant.account.member = enrol("苏雪芳")
    enter(grant.account.member, FactKind.LEFT_PARTY, today().isoformat())


NO_SUCCESSORS = {
    "disabled": lambda heir: disable(heir.account.login),
    "for a month": lambda heir: setattr(heir, "until", today() + timedelta(days=30)),
    "from next week on": lambda heir: setattr(heir, "since", today() + timedelta(days=7)),
    "left the Party": left,
    "for a village only": lambda heir: setattr(heir, "unit", unit("樵东村")),
}


@pytest.mark.parametrize("case", NO_SUCCESSORS)
def test_who_cannot_use_the_role_for_good_is_no_successor(context, case):
    end("ji")
    grant = give("ji", Role.AUDIT_ADMIN, "西樵镇")
    NO_SUCCESSORS[case](grant)
    with pytest.raises(RuleBroken, match="请先授权接任的人"):
        end("ashen")


@pytest.mark.parametrize("login", ["aan", "wu"])
def test_a_role_for_one_village_is_none_for_the_town(context, login):
    role = grant_of(login).role
    end("ji")
    give("ji", role, "樵东村", by="lin")
    with pytest.raises(RuleBroken, match="全镇"):
        end(login, by="lin")
    enter_as_if_long_ago(login)
    assert vacancies() == [role]


def test_who_left_is_signed_out_and_reads_no_feed_and_a_mistake_gives_both_back(visitor, in_db):
    wen = visitor("wen")
    wen.fill_in("/calendar/feeds", kind="town")
    feed = re.search(r"/feeds/[^\s\"]+\.ics", wen.open("/calendar/feeds").html).group(0)
    visitor().open(feed)
    died = in_db(lambda: enter(member("wen"), FactKind.DIED, today().isoformat()).id)
    assert wen.open("/", status=303).location.startswith("/sign-in")
    visitor().open(feed, status=404)
    assert sign_in(visitor(), "wen", PASSWORD).status == 422
    in_db(lambda: withdraw_fact(member("wen"), db.session.get(Fact, died), "同名", by=account("lin"), at=now()))
    wen.open("/")
    visitor().open(feed)


def test_an_empty_role_is_told_on_desks_and_by_the_doctor_and_given_back_on_the_server(app, visitor, in_db):
    assert "能登录" not in visitor("axi").open("/")
    in_db(lambda: enter_as_if_long_ago("aan"))
    assert "没有在职的安全管理员能登录" in visitor("axi").open("/")
    run = app.test_cli_runner().invoke
    assert "--role security_admin" in run(args=["doctor"]).output
    given_back = ["--role", "security_admin", "--reason", "唯一的安全管理员去世"]
    assert "请写明原因" in run(args=["admin-slip", "axi", "--reason", ""]).output
    assert "以字母开头" in run(args=["admin-slip", "13800009999", *given_back]).output
    assert "不能兼任" in run(args=["admin-slip", "zhou", *given_back]).output
    code = CODE.search(run(args=["admin-slip", "anquan2", *given_back]).output)[0]
    heir = visitor()
    assert activate(heir, code).location == "/"
    heir.open("/grants/review")
    assert "唯一的安全管理员去世" in visitor("ashen").open("/log")
    assert "没有在职的安全管理员能登录" not in visitor("axi").open("/")
