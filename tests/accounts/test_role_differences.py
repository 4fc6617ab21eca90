"""Differences between roles and the register of posts are reported, and can be accepted."""

from datetime import timedelta

import pytest

from tests.accounts.test_essential_roles import disable, end
from tests.accounts.test_role_grants import give, grant_of
from tests.cast import account, one, unit
from tests.home.handing_over import member
from tests.members.people import enter
from xiqiao.accounts.role_differences import differences, heads_without_account
from xiqiao.accounts.role_review import ReviewQuestion, accept_difference, open_questions
from xiqiao.accounts.roles import Role
from xiqiao.core.clock import now, today
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.affiliations import transfer_member
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Member, Post, PostKind, Standing
from xiqiao.members.posts import take_post


def found_differences():
    return {key_of(difference): difference.explanation for difference in differences()}


def key_of(difference):
    return difference.account.login, difference.role, difference.unit.short_name


def elect(name, short, since=None, kind=PostKind.SECRETARY):
    return take_post(one(Member, name=name), unit(short), kind, since=since or today(), basis="批复", by=None)


DEPUTY = PostKind.DEPUTY_SECRETARY
OF_WEN, OF_JIE = ("wen", Role.SECRETARY, "樵东村"), ("jie", Role.SECRETARY, "樵西村")
#: What happens, and what is told of whom.
STORIES = {
    "换届": (lambda: elect("罗耀祥", "樵东村"), {OF_WEN: "现任书记是罗耀祥"}),
    "换届, the new one has an account": (
        lambda: elect("何炳坤", "樵东村"),
        {OF_WEN: "现任书记是何炳坤", ("hebo", Role.SECRETARY, "樵东村"): "任樵东村书记，还没有授权"},
    ),
    "换届, the new one's account is disabled": (
        lambda: (elect("何炳坤", "樵东村"), disable("hebo")), {OF_WEN: "现任书记是何炳坤"}
    ),
    "留党察看": (
        lambda: enter(member("jie"), FactKind.DISCIPLINARY_PROBATION, today().isoformat()), {OF_JIE: "受留党察看处分"}
    ),
    "去世": (lambda: enter(member("wen"), FactKind.DIED, today().isoformat()), {OF_WEN: "已去世"}),
    "an account is disabled": (lambda: disable("feng"), {("feng", Role.RECORDER, "东一"): "账号已停用"}),
    "that of somebody who is no member": (
        lambda: (setattr(account("liang"), "member_id", None), disable("liang")),
        {("liang", Role.VILLAGE_REVIEWER, "樵东村"): "账号已停用"},
    ),
    "a 书记 goes to another village": (lambda: move("wen", "西一"), {OF_WEN: "组织关系已转到西一"}),
    "a 文书 goes to another branch": (
        lambda: move("feng", "东二"), {("feng", Role.RECORDER, "东一"): "组织关系已转到东二"}
    ),
    "a 书记 goes to another branch of the village": (lambda: move("wen", "东二"), {}),
    "the 文书 of a 功能型 branch moves": (lambda: (give("mai", Role.RECORDER, "樵园花园"), move("mai", "东二")), {}),
    "a deputy needs no role": (lambda: elect("何炳坤", "东一", kind=DEPUTY), {}),
    "a deputy beside the 书记": (
        lambda: (elect("何炳坤", "东一", kind=DEPUTY), give("hebo", Role.SECRETARY, "东一")),
        {("hebo", Role.SECRETARY, "东一"): "现任书记是温家兴"},
    ),
    "a 书记 is dismissed": (lambda: served(-1, -1), {OF_WEN: "已不担任书记"}),
    "on the last day": (lambda: served(-1, 0), {}),
    "before the role was given": (lambda: served(-1, -2), {}),
    "another post ends": (lambda: served(-1, -1, PostKind.PUBLICITY_OFFICER), {}),
}  # fmt: skip


def served(role_since, post_until, kind=PostKind.SECRETARY):
    """温家兴 has the role from one day on, and had a post until another, counted from today."""
    grant_of("wen").since = today() + timedelta(days=role_since)
    elect("温家兴", "樵东村", today() - timedelta(days=9), kind).until = today() + timedelta(days=post_until)


def move(login, short):
    transfer_member(member(login), unit(short), since=today(), basis="介绍信", by=None, at=now())


@pytest.mark.parametrize("story", STORIES)
def test_authority_that_the_register_does_not_bear_out_is_told_with_the_reason(context, story):
    happens, expected = STORIES[story]
    old_differences = found_differences()
    happens()
    assert {key: why for key, why in found_differences().items() if key not in old_differences} == expected


def test_a_move_that_is_entered_after_the_role_was_given_is_told_whenever_it_was(context):
    end("feng")
    give("feng", Role.RECORDER, "东一")
    transfer_member(member("feng"), unit("东二"), since=today() - timedelta(days=7), basis="信", by=None, at=now())
    assert found_differences()["feng", Role.RECORDER, "东一"] == "组织关系已转到东二"


def test_who_stands_in_until_an_election_is_not_asked_to_stop(context):
    """Of a branch whose 书记 died; as soon as somebody is elected, the register has another."""
    enter(member("wen"), FactKind.DIED, today().isoformat())
    give("hebo", Role.SECRETARY, "东一")
    key = ("hebo", Role.SECRETARY, "东一")
    assert key not in found_differences()
    one(Post, unit_id=unit("东一").id, kind=PostKind.SECRETARY).until = today() - timedelta(days=1)
    elect("罗耀祥", "东一")
    assert found_differences()[key] == "现任书记是罗耀祥"
    with pytest.raises(RuleBroken, match="不能核对自己"):
        accept_difference(
            ReviewQuestion("", grant_of("wen"), cause="", explanation=""), reason="代办", by=account("wen")
        )


def test_the_security_administrator_puts_each_right_with_one_press(visitor, in_db):
    in_db(lambda: elect("何炳坤", "樵东村"))
    security = visitor("aan")
    assert "处授权和任职不一致" in security.open("/")
    page = security.open("/grants/review")
    assert "现任书记是何炳坤" in page.words.partition("现有授权")[2]
    (ending,) = [form["action"] for form in page.document.forms if (form["action"] or "").endswith("/end")]
    assert security.submit(page, ending, status=303).location == "/grants/review"
    hebo = in_db(lambda: account("hebo").id)
    security.submit(page, f"/accounts/{hebo}/grants/new", status=303)
    page = security.open("/grants/review")
    assert "任东一书记，还没有授权" in page, "which the role for the village had covered"
    assert "任樵东村书记" in page, "as the reason of what was given"
    assert "任樵东村书记，还没有授权" not in page
    assert "何炳坤" not in security.open("/")


def accepted(key):
    (difference,) = [difference for difference in differences() if key_of(difference) == key]
    accept_difference(open_questions()[difference.key], reason="到任前继续代办", by=account("aan"))


def elected_lately():
    elect("何炳坤", "樵东村", today() - timedelta(days=9))


def replaced(by):
    """The 书记 of 樵东村 is followed today."""
    one(Post, unit_id=unit("樵东村").id).until = today() - timedelta(days=1)
    elect(by, "樵东村")


def replaced_by_namesake():
    one(Member, name="罗耀祥").name = "何炳"
    replaced("何炳")


def given_anew(login):
    end(login)
    give(login, Role.SECRETARY, "樵东村")


OF_HEBO = ("hebo", Role.SECRETARY, "樵东村")
#: What happens after somebody said that it is right, and whether they are asked again.
LATER = {
    "nothing": (OF_WEN, lambda: None, False),
    "another is elected": (OF_WEN, lambda: replaced("罗耀祥"), True),
    "another whose name begins alike": (OF_WEN, replaced_by_namesake, True),
    "that of the new one": (OF_HEBO, lambda: replaced("何炳坤"), True),
    "the role is given anew": (OF_WEN, lambda: given_anew("wen"), True),
    "he is punished": (OF_WEN, lambda: punished("wen"), True),
}


def punished(login):
    enter(member(login), FactKind.DISCIPLINARY_PROBATION, today().isoformat())


@pytest.mark.parametrize("case", LATER)
def test_what_is_right_as_it_is_is_asked_again_only_when_role_or_post_change(context, case):
    key, happens, is_asked = LATER[case]
    elected_lately()
    accepted(key)
    assert key not in found_differences()
    happens()
    assert (key in found_differences()) is is_asked


ACCEPTED = "/grants/review/accepted"


def link_to_accept(review):
    (link,) = [a["href"] for a in review.document.all("a") if "key=grant-" in a.get("href", "")]
    return link


def test_the_security_administrator_says_once_that_it_is_right_and_the_office_is_asked_no_more(visitor, in_db):
    in_db(elected_lately)
    security, lin = visitor("aan"), visitor("lin")
    assert "温家兴的工作还没有交接" in lin.open("/")
    review = security.open("/grants/review")
    page = security.open(link_to_accept(review))
    assert "温家兴，书记（樵东村）：现任书记是何炳坤" in page
    assert "请写明原因" in security.submit(page, ACCEPTED, status=422)
    in_db(lambda: replaced("罗耀祥"))
    assert "重新选择" in security.submit(page, ACCEPTED, status=422, reason="x"), "nobody saw who it is now"
    link = link_to_accept(security.open("/grants/review"))
    assert security.fill_in(link, ACCEPTED, reason="下月到任").location == "/grants/review"
    review = security.open("/grants/review")
    assert "不用改：下月到任" in review
    assert f"/grants/{in_db(lambda: grant_of('wen').id)}/end" in review, "it can still be put right there"
    assert "核对了 温家兴" in visitor("ashen").open("/log")
    assert "温家兴" not in security.open("/")
    assert "还没有交接" not in lin.open("/")


def test_a_secretary_who_needs_no_account_is_asked_of_once(visitor, in_db):
    in_db(lambda: elect("罗耀祥", "樵东村"))
    security, line = visitor("aan"), "书记罗耀祥还不能登录"
    assert line in security.open("/")
    assert "罗耀祥" in visitor("axi").open("/accounts/new/secretaries")
    security.fill_in(f"{ACCEPTED}?key=head-", ACCEPTED, reason="由文书代办")
    assert "樵东村书记罗耀祥不用账号：由文书代办" in security.open("/grants/review")
    assert line not in security.open("/")
    assert line not in visitor("axi").open("/")
    assert "书记都有账号了" in visitor("axi").open("/accounts/new/secretaries")
    assert "罗耀祥，书记" not in security.open(ACCEPTED)


def test_only_a_secretary_who_is_in_office_and_here_needs_an_account(context):
    post = elect("罗耀祥", "樵东村", today() - timedelta(days=9))
    for days, expected in ((-1, []), (0, [post])):
        post.until = today() + timedelta(days=days)
        assert heads_without_account() == expected
    post.member.standing = Standing.DIED
    assert heads_without_account() == []
