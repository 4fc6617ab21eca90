"""The 组织委员 of branches without a 文书 get that role together."""

import pytest

from tests.accounts.access import CODE
from tests.home.handing_over import roles_of
from tests.meetings.duties.helpers import bare
from tests.members.people import enter
from tests.rulebook.rules import set_rule
from tests.support.cast import account, member, one, unit
from tests.support.days import ago, soon
from xiqiao.accounts.admin.actions import open_account
from xiqiao.accounts.grants.role_differences import differences
from xiqiao.accounts.settings import OFFICE_KEEPS_ACCOUNTS
from xiqiao.core.clock import now
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Post, PostKind
from xiqiao.members.posts.actions import take_post

PAGE = "/accounts/new/clerks"
OFFICERS = {"罗耀祥": "东一", "苏雪梅": "东二", "区文杰": "西一", "周小敏": "机关一支部"}


@pytest.fixture
def ids(in_db):
    with in_db:
        bare()
        set_rule(OFFICE_KEEPS_ACCOUNTS, True)
        for name, branch in OFFICERS.items():
            take_post(member(name), unit(branch), PostKind.ORGANISATION_OFFICER, since=ago(90), basis="批复", by=None)
        return {name: member(name).id for name in OFFICERS}


def test_each_grantor_is_offered_only_whom_the_single_forms_allow(ids, visitor):
    pages = {login: visitor(login).open(PAGE) for login in ("lin", "aan")}
    offered = {login: [name for name in OFFICERS if name in page.words] for login, page in pages.items()}
    assert offered == {"lin": ["苏雪梅", "区文杰"], "aan": ["区文杰", "周小敏"]}
    assert " checked" not in pages["lin"].html
    assert "区文杰，西一" in pages["lin"].words, "only namesakes show a month"
    for name in ("罗耀祥", "周小敏"):
        visitor("lin").post(PAGE, status=422, members=ids[name])


@pytest.mark.both_engines
def test_role_covers_her_branch_and_is_named_in_the_review_once_her_post_has_ended(ids, visitor, in_db):
    lin = visitor("lin")
    assert PAGE in lin.open("/accounts/new/secretaries").html
    slips = lin.fill_in(PAGE, status=200, members=[ids["苏雪梅"], ids["区文杰"]])
    assert len(set(CODE.findall(slips.html))) == 1
    assert "没有可以授权的组织委员" in lin.open(PAGE)
    with in_db:
        assert (roles_of("suxuemei"), roles_of("jie")) == ({"支部文书（东二）"}, {"支部文书（西一）", "书记（樵西村）"})
        assert differences() == []
        one(Post, member_id=ids["苏雪梅"]).until = ago(30)
    assert in_db(lambda: [line.account.name for line in differences()]) == ["苏雪梅"]
    assert "已不担任组织委员" in visitor("aan").open("/grants/review")


def test_officer_with_an_unlinked_account_gets_no_second_and_one_under_discipline_is_not_offered(ids, visitor, in_db):
    with in_db:
        open_account("su", "苏雪梅", unit=None, by=None, at=now())
        enter(member("区文杰"), FactKind.DISCIPLINARY_PROBATION, str(ago(9)), str(soon(356)))
    refused = visitor("lin").fill_in(PAGE, status=422, members=ids["苏雪梅"])
    assert ("苏雪梅已有账号" in refused, "区文杰" in refused.words) == (True, False)


def test_security_administrator_is_not_offered_to_herself(ids, visitor, in_db):
    with in_db:
        account("aan").member_id = ids["苏雪梅"]
    assert "苏雪梅" not in visitor("aan").open(PAGE).words
