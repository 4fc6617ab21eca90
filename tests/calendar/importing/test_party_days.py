"""A dated plan fills the party days that exist, and warns before it adds a second one to a month."""

from datetime import date

import pytest
from sqlalchemy import select, update
from sqlalchemy.event import listen, remove

from tests.calendar.helpers import events_of, put_off
from tests.calendar.importing.helpers import FIRST_QUARTER, YEAR, doubts, plan_of_clerk, plan_of_office
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import one
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.db import db
from xiqiao.imports.importers import Action

HEAD = f"{YEAR}年主题党日计划\n日期,活动主题"
STAY = "原有的文字仍然保留；不要的，请在活动页面删去。"

pytestmark = pytest.mark.usefixtures("context")


def contents(series_id):
    return [f"{event.own_topic}|{event.content}".removesuffix("|") for event in events_of(one(Series, id=series_id))]


def test_dated_plan_fills_each_month_once_and_can_be_withdrawn(repeat):
    key = repeat(**FIRST_QUARTER).id
    text = f"{HEAD},负责人\n1月20日,迎新春,黎广源\n2月20日,书记讲党课,\n3月20日,组织生活会,"
    batch = confirmed(plan_of_clerk(text))
    assert contents(key) == ["迎新春|联系人：黎广源", "书记讲党课", "组织生活会"]
    assert db.session.scalar(select(Event).where(Event.batch_id == batch.id)) is None
    assert actions(plan_of_clerk(text)) == [Action.SAME] * 3
    rolled_back(batch)
    assert contents(key) == [""] * 3


def test_preview_names_the_dates_hours_and_places_that_are_not_taken(repeat):
    day = events_of(repeat(**FIRST_QUARTER))[0].day
    for cells, unused in (
        (f"{day},14:30,,", ""),
        (f"{day},下午,,", ""),
        (f"{day},上午,,", "时间“上午”"),
        (f"{day},14:30,16:30,", "时间“14:30–16:30”"),
        (f"{day},14:30-15:30,,", "时间“14:30–15:30”"),
        ("1月20日,9:00,,祠堂", "日期“1月20日”、时间“09:00”、地点“祠堂”"),
        ("1月下旬,,,", "日期“1月21日至1月31日”"),
    ):
        (doubt,) = doubts(plan_of_clerk(f"{HEAD},开始时间,结束时间,地点\n{cells.replace(',', ',迎新春,', 1)}"))
        assert doubt == (unused and f"日程里已有这次活动，表里的{unused}不导入；要改的，请在活动页面改。"), cells


def test_row_on_the_usual_day_fills_the_month_and_another_is_flagged(repeat):
    repeat(**FIRST_QUARTER)
    batch = plan_of_clerk(f"{HEAD}\n1月20日,迎新春\n3月12日,植树\n3月20日,学雷锋")
    assert actions(batch) == [Action.UPDATE, Action.NEW, Action.UPDATE]
    assert "3月另有主题党日" in doubts(batch)[1]


def test_other_meeting_of_a_mixed_plan_does_not_fill_the_party_day(repeat):
    repeat(**FIRST_QUARTER)
    assert actions(plan_of_clerk(f"{YEAR}年“三会一课”和主题党日计划\n日期,活动名称\n1月20日,党课")) == [Action.NEW]


def test_second_party_day_is_flagged_for_every_unit_whose_members_have_one(repeat):
    db.session.execute(update(Series).values(until=date(YEAR - 1, 12, 31)))  # those of the cast have no end
    repeat(**FIRST_QUARTER)
    repeat("西一", since=date(YEAR, 6, 1), until=date(YEAR, 6, 30))  # not planned so far ahead yet
    for rows, are_flagged in (
        ("3月20日,植绿,\n4月20日,清明,", [True, False]),
        ("3月20日,植绿,樵东村\n3月21日,植绿,樵西村", [True, False]),
        ("4月20日,清明,\n4月21日,读书,东二\n5月20日,劳动,东二\n5月21日,劳动,西一", [False, True, False, False]),
        ("6月20日,安全,", [True]),
        ("每月20日,学习,东一\n每月20日,学习,东二", [True, False]),
    ):
        batch = plan_of_office(f"{HEAD},承办单位\n{rows}")
        assert ["另有主题党日" in doubt for doubt in doubts(batch)] == are_flagged, rows


def test_later_plan_replaces_the_theme_and_says_that_the_content_stays(repeat):
    key = repeat(**FIRST_QUARTER).id
    assert doubts(confirmed(plan_of_clerk(f"{HEAD},内容\n3月,捡垃圾,交党费"))) == [""]
    assert doubts(plan_of_clerk(f"{HEAD}\n3月,捡垃圾")) == [STAY]
    assert doubts(confirmed(plan_of_clerk(f"{HEAD}\n3月,植树"))) == [STAY]
    assert contents(key) == ["", "", "植树|交党费"]


def test_filled_draft_of_an_earlier_plan_is_not_called_untouched():
    text = f"{YEAR}年支委会计划\n月份,活动名称\n1月,研究党费\n2月,研究换届"
    confirmed(plan_of_clerk(text))
    batch = plan_of_clerk(text.replace("换届", "值班"))
    assert (actions(batch), doubts(batch)) == ([Action.SAME, Action.UPDATE], ["", STAY])


@pytest.mark.both_engines
def test_party_day_that_was_moved_into_the_next_month_keeps_the_row_of_its_own_month(repeat):
    series = repeat(**FIRST_QUARTER)
    put_off(events_of(series)[0], date(YEAR, 2, 2))
    confirmed(plan_of_clerk(f"{HEAD}\n1月,迎新春\n2月,读书"))
    assert contents(series.id) == ["迎新春", "读书", ""]


def test_held_party_day_keeps_its_content_and_the_preview_says_so(repeat):
    series = repeat(**FIRST_QUARTER)
    events_of(series)[0].state = EventState.HELD
    batch = confirmed(plan_of_clerk(f"{HEAD}\n1月20日,迎新春\n2月,读书"))
    assert doubts(batch) == ["这次活动已经举行，这一行不导入。", ""]
    assert contents(series.id) == ["", "读书", ""]


@pytest.mark.both_engines
def test_statements_do_not_grow_with_the_rows_of_a_plan(repeat):
    repeat(**FIRST_QUARTER | {"until": None})
    statements = []

    def count(*_):
        statements.append(1)

    def statements_for(days):
        rows = (f"{year}-{month}-{day},学习{day},礼堂" for year in (YEAR, YEAR + 1) for month in (3, 9) for day in days)
        statements.clear()
        plan_of_clerk("主题党日计划\n日期,活动主题,地点\n" + "\n".join(rows))
        return len(statements)

    listen(db.engine, "before_cursor_execute", count)
    try:
        _, few, many = map(statements_for, ([20], [20, 21], range(10, 28)))  # the first fills the caches
    finally:
        remove(db.engine, "before_cursor_execute", count)
    assert many == few


def test_plan_with_too_many_rows_is_refused_whole():
    batch = plan_of_office("标题,日期\n" + f"学习,{YEAR}-3-9\n" * 1501)
    assert (batch.fault, actions(batch)) == ("一次最多导入 1500 项，这张表有 1501 项，请分成几份再传。", [])
