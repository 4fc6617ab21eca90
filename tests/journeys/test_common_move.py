"""A village clerk moves the party days of all her branches to another day's morning."""

from datetime import timedelta

from tests.calendar.feeds.helpers import subscribed
from tests.calendar.helpers import card_path, loaded, published, week_without_holiday
from tests.support.cast import unit
from xiqiao.calendar.days.texts import month_day
from xiqiao.calendar.feeds.models import FeedKind
from xiqiao.core.db import db
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import UnitKind

DAY = week_without_holiday(10)
NEW_DAY = DAY + timedelta(3)


def test_seven_branches_move_in_one_form_and_card_feed_and_notice_agree(walker, house):
    with house.app.app_context():
        names = [f"东{number}" for number in "一二三四五六七"]
        for name in names[2:]:
            create_unit(UnitKind.COOPERATIVE_BRANCH, f"{name}经济社党支部", name, unit("樵东村"), by=None)
        event_ids = [published(name, DAY, title="村里的党日", wants_reply=True).id for name in names]
        card, feed, uid = card_path(), f"/feeds/{subscribed(FeedKind.PERSONAL).code}.ics", loaded(event_ids[0]).uid
        db.session.commit()
    liang = walker("liang", size="360x740").open("/calendar/manage?words=村里的党日")
    liang.page.locator("[name=chosen]").first.check()
    liang.page.get_by_label("全选").check()
    liang.press("改期")
    liang.sees("7 个支部")
    liang.page.locator(f"label[for=day-picked-{NEW_DAY}]").click()
    liang.fill("几点开始", "9:00")
    liang.step("form")
    liang.press("改期")
    liang.sees("原因：统一安排")
    liang.step("act")
    with house.app.app_context():
        assert len({loaded(event_id).hours for event_id in event_ids}) == 1
    for path in (None, f"/calendar/events/{event_ids[0]}/text", f"{card}/events/{event_ids[0]}"):
        text = (liang.open(path) if path else liang).page.locator("#main").inner_text()
        assert all(words in text for words in (month_day(NEW_DAY), "09:00–10:30", "统一安排")), text
    entry = house.app.test_client().get(feed).text.partition(f"UID:{uid}")[2].partition("END:VEVENT")[0]
    assert all(f"Shanghai:{NEW_DAY:%Y%m%d}T{clock}00" in entry for clock in ("0900", "1030")), entry
