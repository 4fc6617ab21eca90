"""Lines of the dashboard about drafts, moved events and holidays."""

from datetime import date

from sqlalchemy import update

from tests.calendar.helpers import act_begun, drawn_up, loaded, open_day, published, whole_days
from tests.calendar.notice_texts import enter_notice
from tests.support.actions import plan_event
from tests.support.cast import one, unit
from tests.support.days import soon
from xiqiao.calendar import dashboard
from xiqiao.calendar.bulk.models import ActEvent, ActEventState
from xiqiao.calendar.models import Event
from xiqiao.core.clock import today
from xiqiao.core.db import db


def test_branch_dashboard_lists_events_needing_a_time_and_place_by_urgency(todo):
    db.session.execute(update(Event).values(window_since=None, window_until=None))
    later, urgent, _ = (plan_event(drawn_up(day=soon(days), title=f"第{days}天")) for days in (3, 4, 5))
    for event, days in ((later, 9), (urgent, 8), (published(), 7)):
        event.window_since, event.window_until = today(), soon(days)
    assert todo("feng", "时间地点") == [
        ("2 项活动待支部定时间地点", "第4天、第3天", f"/calendar/events/{urgent.id}", soon(8))
    ]
    assert todo("liang", "时间地点") == todo("zhou", "时间地点") == []


def test_invitation_to_an_open_day_is_due_at_the_end_of_its_period(todo):
    joint = {"co_holders": [unit("东二")], "audience": ("东一", "东二")}
    open_day("东一", soon(-19), soon(30), title="本季", **joint)
    assert [(title, due) for title, *_, due in todo("liang", "一起办")] == [("是否一起办：本季", soon(30))]
    published("东一", soon(5), title="下周", **joint)
    assert [(detail, due) for _, detail, _, due in todo("liang", "待答复")] == [("下周、本季", soon(5))]


def test_dashboard_asks_for_a_lecturer_if_a_bulk_move_removed_the_previous_one(todo):
    act_begun()
    row = one(ActEvent)
    row.state, row.has_lost_lecturer = ActEventState.DONE, True
    assert [len(todo(login, "还缺地点或讲师：十二月主题党日")) for login in ("feng", "liang", "jie")] == [1, 1, 0]
    event = loaded(row.event_id)
    event.day = event.last_day = soon(-1)
    assert todo("feng", "还缺") == []


def test_dashboard_asks_for_the_next_holiday_notice_from_november_until_it_is_complete(without_2027, todo, monkeypatch):
    def asked(*day, login="lin"):
        monkeypatch.setattr(dashboard, "today", lambda: date(*day))
        return [" ".join(line[:3]) for line in todo(login, "放假")]

    assert asked(2026, 10, 31) == asked(2025, 12, 20) == asked(2026, 11, 1, login="zhou") == []
    assert asked(2026, 11, 1) == ["2027年放假安排未录入 把国办通知粘贴进来 /calendar/days/2027"]
    some = "元旦：1月1日放假。春节：2月5日至11日放假。清明节：4月5日放假。端午节：6月9日放假。"
    enter_notice(2027, some, is_whole=False)
    assert asked(2027, 11, 1) == [
        "2027年、2028年放假安排未录全 还缺劳动节、中秋节、国庆节，把国办通知整篇粘贴进来 /calendar/days/2027"
    ]
    enter_notice(2027, f"{some}中秋节：9月15日放假。国庆节：10月1日至3日放假。2027年5月1日上班。", is_whole=False)
    assert asked(2026, 12, 20) == [], "that a festival is worked is an answer too"


def test_dashboard_of_the_clerk_has_a_link_to_the_replies_for_todays_party_day(todo):
    event = published(day=today(), title="今日党日", **whole_days())
    for other in ({"unit": "东二"}, {"day": soon(1)}, {"kinds": ["talk"]}):
        published(title="今日别的", **{"day": today()} | whole_days() | other)
    assert todo("feng", "今日") == [("今日党日", "全天", f"/calendar/events/{event.id}/replies", today())]
    assert todo("hebo", "今日") == []


def test_draft_of_a_series_leaves_the_dashboard_a_week_after_its_window(todo):
    db.session.execute(update(Event).values(window_since=None, window_until=None))
    for days in (7, 8):
        event = plan_event(drawn_up(title=f"过了{days}天"))
        event.window_since, event.window_until = soon(-20), soon(-days)
    assert [title for title, *_ in todo("feng", "时间地点")] == ["请定时间地点：过了7天"]
