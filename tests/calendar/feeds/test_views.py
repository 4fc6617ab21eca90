"""The calendar file of a personal card, and which calendars ring on the evening before."""

from datetime import date

import vobject

from tests.actions import cancel_event
from tests.calendar.helpers import Apart, at, invited, published
from tests.cast import account, member, unit
from tests.days import soon
from tests.visitor import links_on
from xiqiao.accounts.cards.actions import issue_card
from xiqiao.calendar.feeds.actions import FeedKind, make_feed
from xiqiao.core.clock import now


def card_code():
    return issue_card(member("罗耀祥"), by=account("feng"), at=now()).code


def alarms_of(event, answer):
    (entry,) = (entry for entry in vobject.readOne(answer.response.text).vevent_list if entry.uid.value == event.uid)
    return [entry.dtstart.value + alarm.trigger.value for alarm in entry.contents.get("valarm", ())]


def test_a_card_gives_its_event_with_an_alarm_and_tells_wechat_how_to_go_on(visitor, app):
    event, code = published(day=date(2031, 1, 1)), card_code()
    path = f"/c/{code}/events/{event.id}"
    (link,) = links_on(visitor().open(path), f"{path}/event.ics")
    assert alarms_of(event, visitor().open(link)) == [at(date(2030, 12, 31), "19:00")]
    assert "在浏览器打开" in Apart(app, agent="Mozilla/5.0 MicroMessenger/8.0").open(link)
    assert "添加到日历" in visitor().open(f"/c/{code}")
    visitor().open(f"/c/{code}/events/{published('东二').id}/event.ics", status=404)
    visitor().open(link.replace(code, f"{code}0"), status=404)


def test_the_file_has_neither_the_code_nor_what_the_card_hides(visitor):
    code = card_code()
    for audience, shown in (({}, ["谈话", "群众反映", "主题党日"]), (invited("罗耀祥"), [])):
        event = published(title="谈话", content="群众反映", cost="党费", **audience)
        text = visitor().open(f"/c/{code}/events/{event.id}/event.ics").response.text.replace("\r\n ", "")
        assert [word for word in ("谈话", "群众反映", "主题党日", "党费", code, "http") if word in text] == shown


def test_only_the_personal_feed_rings_and_not_for_a_cancelled_event(visitor):
    event, cancelled = published(day=soon(7), starts="19:30", ends="21:00"), published()
    cancel_event(cancelled, "台风")
    for kind, owner, alarms in ((FeedKind.PERSONAL, None, [at(soon(6), "19:00")]), (FeedKind.BRANCH, unit("东一"), [])):
        code = make_feed(kind, unit=owner, theme=None, by=account("hebo"), at=now()).code
        feed = visitor().open(f"/feeds/{code}.ics")
        assert (alarms_of(event, feed), alarms_of(cancelled, feed)) == (alarms, [])
