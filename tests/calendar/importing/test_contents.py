"""A branch's plan fills the events that it has, and its clerk imports nothing for others."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.calendar.helpers import events_of, loaded
from tests.imports.staged import read_now, reasons, taken_in
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import member, one, person, unit
from xiqiao.calendar.events.actions import publish_event
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import Event
from xiqiao.calendar.replies.own_replies import own_reply
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.batches.actions import receive
from xiqiao.imports.batches.queries import visible_batches
from xiqiao.imports.importers import Action, importers

#: A year that the demonstration has not planned.
YEAR = today().year + 3
MATRIX = f"""东一党支部{YEAR}年“三会一课”计划
月份,党员大会,党课,主题党日
1月,"1.政治学习
2.研究1月工作",/,迎新春 送温暖
2月,"1.政治学习
2.研究2月工作",书记讲：乡村振兴,开好局 起好步
"""

pytestmark = pytest.mark.usefixtures("context")


def plan_of_clerk(text):
    return read_now(receive(text.encode(), "计划.csv", importers()["events"], today(), by=person("feng"), at=now()))


def new_events(batch):
    return [loaded(key) for key in db.session.scalars(select(Event.id).where(Event.batch_id == batch.id)).all()]


def test_imported_row_with_only_a_month_adds_its_text_to_the_event_of_a_series(repeat):
    months = {"since": date(YEAR, 1, 1), "until": date(YEAR, 2, 28), "on": date(YEAR - 1, 12, 1)}
    keys = [repeat(**months).id, repeat(**months, title="党员大会", kinds=("members_meeting",)).id]

    def contents():
        return [event.own_topic or event.content for key in keys for event in events_of(one(Series, id=key))]

    batch = confirmed(plan_of_clerk(MATRIX))
    assert contents() == ["迎新春 送温暖", "开好局 起好步", "1.政治学习\n2.研究1月工作", "1.政治学习\n2.研究2月工作"]
    assert [event.title for event in new_events(batch)] == ["书记讲：乡村振兴"]
    assert set(actions(plan_of_clerk(MATRIX))) == {Action.SAME}
    rolled_back(batch)
    assert (contents(), new_events(batch)) == ([""] * 4, [])


def test_imported_row_updates_the_event_on_its_day_or_creates_a_new_one(repeat):
    (event,) = events_of(repeat(since=date(YEAR, 1, 1), until=date(YEAR, 1, 31), on=date(YEAR - 1, 12, 1)))
    batch = plan_of_clerk(f"标题,日期,内容\n主题党日,{event.day},学党章\n主题党日,{YEAR}-1-20,植树")
    assert actions(batch) == [Action.UPDATE, Action.NEW]


def test_preview_notes_that_time_and_place_of_a_matched_row_are_ignored(repeat, visitor):
    (event,) = events_of(repeat(since=date(YEAR, 1, 1), until=date(YEAR, 1, 31), on=date(YEAR - 1, 12, 1)))
    day = event.day
    for content in ("学党章", ""):
        key = plan_of_clerk(f"标题,日期,开始时间,地点,内容\n主题党日,{day},8:15,祠堂,{content}").id
        db.session.commit()
        assert "表里的时间“08:15”、地点“祠堂”不导入" in visitor("feng").open(f"/imports/batches/{key}"), content


def test_members_are_not_asked_to_reply_to_an_undated_event():
    (event,) = new_events(confirmed(plan_of_clerk(f"标题,日期\n党课,{YEAR}年6月")))
    publish_event(event, by=None, at=now())
    assert (event.unit, event.wants_reply, own_reply(event, member("李丽华"), now())) == (unit("东一"), True, None)


def test_clerk_can_import_and_see_plans_only_for_their_own_branch():
    taken_in("标题,日期\n党课,2027-6-8".encode(), "计划.csv", "events")
    own = plan_of_clerk(f"标题,日期,承办单位\n党课,2027-6-8,西一\n主题党日,2027年6月,党建办\n党课,{YEAR}-6-9,东一")
    assert actions(own) == [Action.CONFLICT, Action.CONFLICT, Action.NEW]
    assert "只能导入本支部的活动" in reasons(own)
    counts = {login: len(db.session.scalars(visible_batches(person(login))).all()) for login in ("feng", "jie", "lin")}
    assert counts == {"feng": 1, "jie": 0, "lin": 2}


def test_agenda_in_the_title_column_is_imported_as_event_content():
    plan = f"标题,日期,主题\n1.第一议题 2.研究党费,{YEAR}-3-10,支委会\n2.研究换届,{YEAR}-4-10,支委会"
    event, other = sorted(new_events(confirmed(plan_of_clerk(plan))), key=lambda event: event.day)
    assert (event.title, event.content, other.title) == ("支委会", "1.第一议题 2.研究党费", "2.研究换届")
    for title in (event.title, event.content):  # earlier releases stored the second
        event.title = title
        assert actions(plan_of_clerk(plan)) == [Action.SAME, Action.SAME]
        assert actions(plan_of_clerk(plan.replace("-3-10", "-3-12"))) == [Action.UPDATE, Action.SAME]
