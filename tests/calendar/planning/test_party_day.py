"""A party day from its series to its list, with every field as it is proposed."""

import re

from tests.calendar.answers import came, excuse
from tests.calendar.helpers import (
    drawn_up,
    edit,
    events_of,
    loaded,
    published,
    put_off,
    run_jobs,
    week_without_holiday,
)
from tests.support.actions import plan_event
from tests.support.cast import account, member, one, unit
from tests.support.days import ago, soon
from xiqiao.calendar.announcements.pictures import notice_picture
from xiqiao.calendar.announcements.texts import notice_facts
from xiqiao.calendar.events.announced_changes import recent_corrections
from xiqiao.calendar.events.queries import branches_below
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import Event
from xiqiao.calendar.reminders.queries import moves_and_cancellations
from xiqiao.calendar.themes.queries import kind_of
from xiqiao.calendar.viewers import viewer_of_member
from xiqiao.core.clock import now, today
from xiqiao.core.dates import eve
from xiqiao.core.db import db
from xiqiao.organisation.queries import town


def red_buttons(page):
    return re.findall(r'class="button primary"[^>]*>([^<]+)', page.html.partition('id="main"')[2])


def test_party_day_series_planned_by_the_town_includes_all_branches_by_default(visitor):
    office, path = visitor("zhou"), f"/calendar/series/new?unit={town().id}"
    values = {"kinds": kind_of("party_day").id, "starts": "14:30", "title": "党日", "until": str(soon(40))}
    page = office.fill_in(path, status=200, **values)
    assert "由下级全部党支部各自举行；请大家回复参加或请假。" in page.words
    office.submit(page, path, status=303)
    run_jobs()
    series = one(Series, title="党日")
    assert (set(series.units), series.wants_reply) == (set(branches_below(town())), True)
    page = office.fill_in(path, status=200, **values | {"kinds": kind_of("talk").id, "wants_reply": None})
    assert f"由{town().short_name}举行；不请大家回复" in page.words


def test_replies_can_be_switched_on_for_all_upcoming_events_of_a_series(visitor, repeat):
    key = repeat(since=soon(1), until=soon(70)).id
    office, path = visitor("zhou"), f"/calendar/series/{key}"
    office.fill_in(path, f"{path}/replies")
    assert {event.wants_reply for event in events_of(one(Series, id=key))} == {True}
    assert "没有请大家回复" not in office.open(path)


def test_event_page_shows_a_red_button_only_for_the_next_step(visitor):
    key, feng = published(wants_reply=True).id, visitor("feng")
    path = f"/calendar/events/{key}"
    assert red_buttons(feng.open(path)) == ["复制通知"]
    feng.fill_in(f"{path}/replies", chosen=member("李丽华").id, act="excused")
    page = feng.open(path)
    assert (red_buttons(page), "参加 0， 请假 1，" in page.words) == (["粘贴接龙"], True)
    assert red_buttons(feng.open(f"/calendar/events/{published(day=ago(1)).id}")) == ["开始记录"]


def test_reply_list_shows_the_reply_and_arrival_of_a_member_in_one_row(visitor):
    event = published(day=today(), wants_reply=True)
    excuse(event, "李丽华", "住院", is_on_behalf=True, is_copied=True)
    key, feng = event.id, visitor("feng")
    feng.fill_in(f"/calendar/events/{key}/replies", chosen=member("李丽华").id, act="arrive")
    assert came(loaded(key)) == {"李丽华"}
    assert "李丽华 请假（住院），已到" in feng.open(f"/calendar/events/{key}/replies").words


def test_changed_event_is_labelled_as_changed_on_the_dashboard_and_in_its_notice(visitor):
    event = published()
    key = event.id
    edit(event, place_words="祠堂")
    notices = moves_and_cancellations(viewer_of_member(member("李丽华").id), now())
    (notice,) = [notice for notice in notices if notice.event.id == key]
    assert (notice.heading, notice.is_pressing) == ("地点已改", True)
    assert "地点已改" in visitor("hebo").open("/")
    put_off(loaded(key), soon(9))
    assert notice_picture(loaded(key), "")["title"].startswith("【改期】")
    response = visitor("feng").fill_in(f"/calendar/events/{key}/cancellation", reason="台风")
    assert response.location == f"/calendar/events/{key}/text"


def test_event_form_refuses_invitees_and_capacity_if_the_audience_is_a_whole_unit(visitor):
    path = f"/calendar/events/new?unit={unit('东一').id}"
    values = {"kinds": kind_of("talk").id, "day": str(week_without_holiday(7)), "starts": "9:00"}
    page = visitor("feng").fill_in(path, status=422, invitees="李丽华", capacity="1", **values)
    assert ("请改成“受邀人员”" in page, "可以限名额" in page) == (True, True)


def test_dashboard_shows_the_new_place_of_an_event_even_to_the_clerk_who_changed_it(visitor):
    key, feng = published(day=soon(1)).id, visitor("feng")
    assert "地点已改" not in feng.open("/")
    edit(loaded(key), place_words="祠堂", by=account("feng"))
    assert "祠堂 地点已改" in feng.open("/").words


def test_default_theme_of_a_new_event_is_not_taken_from_drafts_or_other_branches(visitor):
    published("东二", theme="做红色达人")
    plan_event(drawn_up(theme="传红色经典"))
    db.session.commit()
    values = {"kinds": kind_of("party_day").id, "day": str(week_without_holiday(7)), "starts": "6:00", "title": "晨学"}
    visitor("feng").fill_in(f"/calendar/events/new?unit={unit('东一').id}", **values)
    assert loaded(one(Event, title="晨学").id).theme.name == "主题党日"


def test_new_village_event_asks_for_replies_by_default(visitor):
    for name, is_asked in (("樵东村", True), ("西樵镇", False)):
        path = f"/calendar/events/new?unit={unit(name).id}"
        assert ("wants_reply" in visitor("zhou").open(path).form(path)["fields"]) is is_asked


def test_a_party_day_keeps_its_theme_when_it_moves_into_another_month(repeat):
    first = today().replace(day=1)
    (event,) = events_of(repeat(since=first, until=first.replace(day=20), on=eve(first)))
    theme = notice_facts(event, recent_corrections(event, now()))[0]
    put_off(event, eve(first))
    assert (theme[0], notice_facts(event, recent_corrections(event, now()))[0]) == (f"{first.month}月主题", theme)


def test_changing_the_event_kind_updates_a_default_title_but_not_a_custom_one(visitor):
    old_kind, new_kind = kind_of("talk"), kind_of("members_meeting")
    for title, new_title in ((old_kind.name, new_kind.name), ("年终会", "年终会")):
        key = published(day=week_without_holiday(7), title=title, kinds=("talk",)).id
        visitor("feng").fill_in(f"/calendar/events/{key}/edit", kinds=new_kind.id)
        assert loaded(key).title == new_title
