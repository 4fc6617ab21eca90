"""The URL of a 订阅 is its owner's, until it is revoked; all others respond alike."""

import re

from tests.calendar.answers import member
from tests.calendar.feeds.helpers import LOGIN, NAME, read, subscribed
from tests.support.cast import account, one
from tests.support.log import logged
from xiqiao.accounts.cards.actions import card_of, issue_card
from xiqiao.calendar.feeds.actions import feed_by_code, revoke_feed
from xiqiao.calendar.feeds.models import Feed, FeedKind
from xiqiao.core.clock import now


def test_feed_url_is_stable_per_user_and_kind_until_revoked(context):
    first = subscribed(FeedKind.TOWN)
    assert subscribed(FeedKind.TOWN).code == first.code
    assert subscribed(FeedKind.TOWN, "mai").code != first.code
    assert subscribed(FeedKind.THEME, about="主题党日").code != subscribed(FeedKind.THEME, about="三会一课").code
    assert subscribed(FeedKind.PERSONAL).code != first.code
    assert subscribed(FeedKind.BRANCH, unit="东一").code != subscribed(FeedKind.BRANCH, unit="东二").code
    revoke_feed(first, by=account(LOGIN), at=now())
    assert subscribed(FeedKind.TOWN).code != first.code


def test_revoked_altered_and_invented_feed_urls_give_the_same_404(context):
    revoked, disabled = subscribed(FeedKind.TOWN), subscribed(FeedKind.TOWN, "mai")
    revoke_feed(revoked, by=account(LOGIN), at=now())
    disabled.account.disabled_at, disabled.account.disabled_reason = now(), "试验"

    good = subscribed(FeedKind.BRANCH, unit="东一").code
    altered = good[:-1] + ("0" if good[-1] != "0" else "1")
    assert read(f"/feeds/{good}.ics").status_code == 200
    codes = [revoked.code, disabled.code, altered, f"0{good}", "1-" + "0" * 30, "999999-" + "a" * 30, "x", "订阅"]
    responses = [read(f"/feeds/{code}.ics") for code in codes]
    assert {(each.status_code, each.get_data(), each.content_type) for each in responses} == {
        (404, "没有找到\n".encode(), "text/plain; charset=utf-8")
    }
    assert not [each for each in responses if "Set-Cookie" in each.headers or "ETag" in each.headers]


def test_card_and_feed_codes_are_not_interchangeable(context):
    card = issue_card(member(NAME), by=account("lin"), at=now())
    made = subscribed(FeedKind.PERSONAL)
    proof = card.code.partition("-")[2]
    assert feed_by_code(f"{made.id}-{proof}") is None
    assert card_of(f"{card.id}-{made.code.partition('-')[2]}") is None


def test_only_its_owner_can_revoke_a_feed(visitor):
    hebo = visitor("hebo")
    hebo.fill_in("/calendar/feeds", kind="personal")
    feed = one(Feed)
    feed_path, revocation = f"/feeds/{feed.code}.ics", f"/calendar/feeds/{feed.id}/revocation"
    assert feed_path in hebo.open("/calendar/feeds")
    visitor("mai").post(revocation, status=404)
    hebo.fill_in("/calendar/feeds", revocation)
    assert read(feed_path).status_code == 404
    assert logged(about=feed) == [
        "何炳坤建立了订阅 西樵党建：我的活动",
        "何炳坤作废了订阅 西樵党建：我的活动",
    ]
    for kind in ("village", "town", "branch"):
        hebo.post("/calendar/feeds", kind=kind)
    assert re.findall("<h2>西樵党建：(.+?)<", hebo.open("/calendar/feeds").html) == [
        "樵东村",
        "全镇的活动",
        "东一",
    ]


def test_unavailable_feed_kind_is_refused(visitor):
    gu = visitor("gu")
    for kind in ["", "theme", "theme-999", "theme-x", "personal", "branch"]:
        gu.post("/calendar/feeds", status=422, kind=kind)
