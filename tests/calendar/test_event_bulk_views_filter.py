"""管理活动: what one plans, from a day on and of a theme."""

from datetime import timedelta

from sqlalchemy import select

from tests.actions import cancel_event, mark_held
from tests.calendar.conftest import loaded, published
from tests.cast import one
from xiqiao.calendar.models import Event, Theme
from xiqiao.core.clock import today
from xiqiao.core.db import db


def test_a_day_that_cannot_be_read_stays_and_nothing_is_ticked_until_it_has_correction(visitor, hold, monkeypatch):
    """A typhoon, and 12.24晚 for the day: not all that is to come may be called off."""
    monkeypatch.setattr("xiqiao.core.paging.first_rows.__defaults__", (1, 2))
    for number in range(4):
        hold("东一", title=f"第{number}项")
    feng, asked = visitor("feng"), "?day=2026-12-24&until=12.24%E6%99%9A"
    page = feng.open(f"/calendar/manage{asked}")
    assert 'value="12.24晚"' in page
    assert "请写成 2026-7-1 这样的日期" in page
    assert ('id="everything"' in page, 'value="cancel"' in page, "until=12.24%E6%99%9A" in page) == (False, False, True)
    assert "到哪天：请写成 2026-7-1 这样的日期。更正后再勾选。" in feng.post(
        f"/calendar/manage{asked}", act="cancel", everything="4"
    )
    assert 'id="everything"' in feng.open("/calendar/manage?day=2026-12-24")


def test_what_one_plans_is_found_by_day_and_theme(visitor, hold, in_db):
    soon = today() + timedelta(days=3)
    hold("东一", day=soon, title="清塘行动", theme="做红色达人")
    hold("东一", day=soon + timedelta(days=30), title="听老支书讲", theme="听红色党课")
    in_db(lambda: mark_held(published("东一", soon, title="清塘行动")))
    theme = in_db(lambda: one(Theme, name="做红色达人").id)
    feng = visitor("feng")
    for asked, seen in (
        ("", (True, True)),
        (f"?theme={theme}", (True, False)),
        (f"?day={soon + timedelta(days=9)}", (False, True)),
        ("?words=东一+清塘", (True, False)),
        (f"?words={soon}", (True, False)),
        (f"?words={soon + timedelta(days=30)}", (False, True)),
        ("?theme=999&day=x", (True, True)),
    ):
        page = feng.open(f"/calendar/manage{asked}")
        assert ("清塘行动" in page, "听老支书讲" in page) == seen, asked


def test_a_series_is_one_line_whose_tick_takes_the_units_of_its_next_day(visitor, in_db):
    with in_db:
        query = select(Event).where(Event.title == "每月5日主题党日", Event.day > today())
        events = [(each.id, each.day) for each in db.session.scalars(query.order_by(Event.day, Event.id))]
        published("东一", events[0][1])
    lin = visitor("lin")
    same_day = [key for key, day in events if day == events[0][1]]
    page = lin.open("/calendar/manage")
    assert page.html.count("每月5日主题党日</b>") == 1
    assert f'name="line" value="{same_day[0]}"' in page
    assert f"{len(same_day)} 个单位" in page
    act_url = lin.post("/calendar/manage", act="put_off", line=same_day[0]).location
    assert act_url.endswith("=" + ",".join(map(str, same_day)))
    for narrower, count in (("", len({day for _, day in events})), (f"&until={events[0][1]}", len(same_day))):
        shown_page = lin.open(
            f"/calendar/manage?series={in_db(lambda: db.session.get(Event, same_day[0]).series_id)}{narrower}"
        )
        assert shown_page.html.count("每月5日主题党日</b>") == count
    in_db(lambda: cancel_event(loaded(same_day[-1]), "停办"))
    assert lin.post("/calendar/manage", act="put_off", line=same_day[0]).location == act_url.rpartition(",")[0]
