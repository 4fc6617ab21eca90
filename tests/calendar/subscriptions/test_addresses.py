"""The address of a 订阅 is its owner's, until it is revoked; all others answer alike."""

import re

from tests.calendar.answers import logged, member
from tests.calendar.subscriptions.conftest import LOGIN, NAME, feed, read
from tests.cast import account, one
from xiqiao.accounts.cards import card_of, issue_card
from xiqiao.calendar.feeds import Feed, FeedKind, feed_by_code, revoke_feed
from xiqiao.core.clock import now


def test_the_same_person_asking_again_gets_the_same_address_and_others_another(context):
    first = feed(FeedKind.TOWN)
    assert feed(FeedKind.TOWN).code == first.code
    assert feed(FeedKind.TOWN, "mai").code != first.code
    assert feed(FeedKind.THEME, about="主题党日").code != feed(FeedKind.THEME, about="三会一课").code
    assert feed(FeedKind.PERSONAL).code != first.code
    assert feed(FeedKind.BRANCH, unit="东一").code != feed(FeedKind.BRANCH, unit="东二").code
    revoke_feed(first, by=account(LOGIN), at=now())
    assert feed(FeedKind.TOWN).code != first.code


def test_revoked_altered_and_invented_addresses_answer_with_the_same_bytes(client, in_db):
    def revoke():
        made = feed(FeedKind.TOWN)
        revoke_feed(made, by=account(LOGIN), at=now())
        return made.code

    def close():
        made = feed(FeedKind.TOWN, "mai")
        mai = account("mai")
        mai.disabled_at, mai.disabled_reason = now(), "试验"
        return made.code

    good = in_db(lambda: feed(FeedKind.BRANCH, unit="东一").code)
    altered = good[:-1] + ("0" if good[-1] != "0" else "1")
    assert read(client, f"/feeds/{good}.ics").status_code == 200
    codes = [in_db(revoke), in_db(close), altered, f"0{good}", "1-" + "0" * 30, "999999-" + "a" * 30, "x", "订阅"]
    answers = [read(client, f"/feeds/{code}.ics") for code in codes]
    assert {(each.status_code, each.get_data(), each.content_type) for each in answers} == {
        (404, "没有找到\n".encode(), "text/plain; charset=utf-8")
    }
    assert not [each for each in answers if "Set-Cookie" in each.headers or "ETag" in each.headers]


def test_a_code_of_a_card_is_no_feeds(context):
    card = issue_card(member(NAME), by=account("lin"), at=now())
    made = feed(FeedKind.PERSONAL)
    proof = card.code.partition("-")[2]
    assert feed_by_code(f"{made.id}-{proof}") is None
    assert card_of(f"{card.id}-{made.code.partition('-')[2]}") is None


def test_revoking_is_done_by_its_owner_on_the_page(visitor, in_db, client):
    hebo = visitor("hebo")
    page = hebo.open("/calendar/feeds")
    hebo.submit(page, "/calendar/feeds", status=303, kind="personal")
    key, code = in_db(lambda: (one(Feed).id, one(Feed).code))
    page = hebo.open("/calendar/feeds")
    assert f"/feeds/{code}.ics" in page
    assert visitor("mai").post(f"/calendar/feeds/{key}/revocation").status == 404
    assert read(client, f"/feeds/{code}.ics").status_code == 200
    hebo.submit(page, f"/calendar/feeds/{key}/revocation", status=303)
    assert read(client, f"/feeds/{code}.ics").status_code == 404
    assert in_db(lambda: logged(key, "feed")) == [
        "何炳坤：建立了订阅 西樵党建：我的活动",
        "何炳坤：作废了订阅 西樵党建：我的活动",
    ]
    for kind in ("village", "theme-6", "town", "branch"):
        hebo.post("/calendar/feeds", kind=kind)
    assert re.findall("<h2>西樵党建：(.+?)<", hebo.open("/calendar/feeds").html) == [
        "樵东村",
        "主题党日",
        "全镇的活动",
        "东一",
    ]


def test_what_one_cannot_subscribe_to_is_refused(visitor):
    gu = visitor("gu")
    for kind in ["", "theme", "theme-999", "theme-x", "personal", "branch"]:
        assert gu.post("/calendar/feeds", kind=kind).status == 422, kind
