"""手机丢了怎么办 lists the keys that an account has, to its owner and to whoever may disable it."""

import re

import pytest

from tests.accounts.access import disable, enter_today
from tests.accounts.keys import JUDGE, guest_login, issue_feed, issue_guest_slip, issue_own_slip
from tests.appraisal.short import second_round, short_round
from tests.calendar.helpers import card_path
from tests.home.handing_over import without_password
from tests.support.cast import account, person
from tests.support.database import stored_rows
from xiqiao.accounts.admin.actions import issue_slip
from xiqiao.appraisal.new_round.actions import Guest
from xiqiao.calendar.feeds.actions import feeds_of, revoke_feed
from xiqiao.core.clock import now
from xiqiao.members.facts import FactKind

HEADING = "手机丢了怎么办"
ADVICE = "照这一页最下面说的做"
OTHERS_PASSWORD = {"密码": "请本人修改，或者用新的激活条重设"}


def keys_on(page):
    """Map each listed key to the URL of its link, or else to its advice."""
    rows = re.findall(r'<dt>(.*?)</dt><dd>(?:<a[^>]* href="(.*?)"|(.*?)</dd>)', page.html.partition(HEADING)[2])
    return {name: url or advice for name, url, advice in rows}


def path_of(login):
    return f"/accounts/{account(login).id}"


@pytest.fixture
def clerk_path(in_db):
    """Give the clerk every key but a judge's slip, and return the path of her account."""
    with in_db:
        card_path("冯月好")
        issue_feed("feng")
        issue_slip(account("feng"), by=person("axi"), at=now())
        account("feng").totp_secret = "A" * 32
        return path_of("feng")


def test_owner_gets_her_own_keys_with_links_and_nothing_ends(visitor, in_db, clerk_path):
    feng = visitor("feng")
    before = in_db(stored_rows)
    keys = keys_on(feng.open("/me"))
    assert list(keys) == ["密码", "动态口令", "激活条", "日历订阅", "个人卡"]
    for name, button in (("密码", "修改密码"), ("日历订阅", "停用"), ("个人卡", "换发新卡")):
        assert button in feng.open(keys[name]).words
    assert in_db(stored_rows) == before
    assert keys_on(visitor("zhou").open("/me")) == {"密码": "/me/password"}


def test_revoked_feed_is_not_listed(visitor, in_db, clerk_path):
    with in_db:
        (feed,) = feeds_of(account("feng").id)
        revoke_feed(feed, by=person("feng"), at=now())
    assert "日历订阅" not in keys_on(visitor("feng").open("/me"))


def test_only_who_may_disable_the_account_gets_its_keys(visitor, clerk_path):
    assert keys_on(visitor("axi").open(clerk_path)) == OTHERS_PASSWORD | {
        "动态口令": "密码改了以后，请系统管理员重置",
        "激活条": "重新打印一张，旧的就失效",
        "日历订阅": "请本人停用",
        "个人卡": "请本人或党建办换发",
    }
    assert HEADING not in visitor("aan").open(clerk_path)


def test_disabled_account_keeps_only_its_card_and_a_death_ends_that_too(visitor, in_db, clerk_path):
    administrator = visitor("axi")
    in_db(lambda: disable("feng"))
    assert list(keys_on(administrator.open(clerk_path))) == ["个人卡"]
    in_db(lambda: enter_today("feng", FactKind.DIED))
    assert HEADING not in administrator.open(clerk_path)


def test_judges_slip_is_listed_while_one_of_its_rounds_is_open(app, visitor, in_db, lin, monkeypatch):
    monkeypatch.setitem(app.config, "PUBLIC_URL", "https://huodong.example")
    with in_db:
        short_round(Guest("何佩珊", None))
        second_round()
        paths = [path_of(JUDGE), path_of(guest_login())]
    administrator = visitor("axi")

    def listed():
        return [keys_on(administrator.open(path)) for path in paths]

    assert listed() == [OTHERS_PASSWORD, {}]
    in_db(lambda: [issue_own_slip(), issue_guest_slip()])
    assert listed() == [OTHERS_PASSWORD | {"评委条": "密码改了就失效"}, {"评委条": "请党建办换发"}]
    assert keys_on(visitor(JUDGE).open("/me")) == {"密码": "/me/password", "评委条": "密码改了就失效"}
    lin.fill_in("/rounds/1/stop", reason="点错了")
    assert listed() == [OTHERS_PASSWORD, {"评委条": "请党建办换发"}]


def test_ending_sessions_points_to_the_list_unless_there_is_none(visitor, in_db):
    feng, administrator = visitor("feng"), visitor("axi")
    visitor("feng")
    [one_device] = re.findall(r'action="(/me/sessions/\d+/end)"', feng.open("/me").html)
    for path in (one_device, "/me/sessions/end-others"):
        assert ADVICE in feng.open(feng.post(path).location)
    in_db(lambda: [without_password("zhou"), disable("ji")])
    for login, has_list in (("feng", True), ("zhou", False), ("ji", False)):
        path = in_db(lambda login=login: path_of(login))
        page = administrator.open(administrator.post(f"{path}/sessions/end").location)
        assert (ADVICE in page, HEADING in page) == (has_list, has_list), login
