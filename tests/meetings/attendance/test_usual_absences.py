"""同上次: the usual absentees take one press."""

import pytest

from tests.calendar.helpers import bring_home, published
from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.helpers import begun
from tests.meetings.helpers import committed, loaded, started
from tests.members.people import enrol, enter
from tests.support.cast import member
from tests.support.days import ago
from xiqiao.calendar.models import Arrival
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.attendance.models import AbsenceReason, Presence
from xiqiao.meetings.workflow.actions import void
from xiqiao.members.facts import FactKind

USUAL = {"关树根": AbsenceReason.AGE, "罗耀祥": AbsenceReason.WORK_AWAY}


@pytest.fixture(autouse=True)
def nobody_away(in_db):
    in_db(bring_home)


def last_meeting(absent, days_ago=30, branch="东一", **more):
    meeting = started(branch, day=ago(days_ago), **more)
    for line in meeting.attendance:
        line.absence = absent.get(line.name)
        line.presence = Presence.ABSENT if line.absence else Presence.PRESENT
    return committed(meeting)


def absences(key):
    return {line.name: line.absence for line in loaded(key).attendance if not line.was_there and line.is_expected}


@pytest.mark.parametrize(("states_day", "clicks"), [(True, 9), (False, 10)])
def test_recording_a_meeting_with_the_usual_absentees_takes_at_most_ten_clicks(visitor, in_db, states_day, clicks):
    names = [
        f"{family}{given}"
        for family in "赵钱孙吴郑"
        for given in ["春兰", "夏莲", "秋菊", "冬梅", "志远", "国华", "建平", "永康"]
    ]
    absent = dict.fromkeys(names[:12], AbsenceReason.WORK_AWAY)
    with in_db:
        for name in names:
            enrol(name, short="东一")
        last_meeting(absent)
    head = f"时间：{today():%Y年%m月%d日}\n" if states_day else ""
    feng = Clerk(visitor("feng"), "/").press("记录会议").paste(f"{head}地点：祠堂\n商量修路。").tick("支部党员大会")
    if not states_day:
        feng.press("", "days")
    feng.press("开始记录").press("都对").press("温家兴", "chair").press("冯月好", "recorder")
    feng.press("同上次：缺席 12 人").press("都没有").press("提交主持人确认")
    assert ("待主持人确认" in feng.page, feng.clicks) == (True, clicks)
    assert in_db(lambda: absences(2)) == absent


def test_only_long_term_absences_from_the_last_meeting_of_the_same_kind_are_offered(visitor, in_db):
    with in_db:
        last_meeting({"何炳坤": AbsenceReason.AGE}, 60)
        last_meeting(USUAL | {"潘秀珍": AbsenceReason.ILLNESS})
        last_meeting({}, 9, kinds=("committee_meeting",))
        last_meeting({}, 8, branch="东二")
        void(last_meeting({}, 7), "记重了", by=None, at=now())
    feng = begun(visitor).absent("郭美玲", "公出").press("保存", "attendance").press("同上次：缺席 3 人")
    assert "缺席 3 人" in feng.page
    assert in_db(lambda: absences(6)) == USUAL | {"郭美玲": AbsenceReason.DUTY}


def test_event_arrivals_take_precedence_over_last_meetings_absences(visitor, in_db):
    with in_db:
        last_meeting(USUAL)
        event_id = published("东一", ago(1), kinds=("members_meeting",)).id
    feng = Clerk(visitor("feng"), f"/calendar/events/{event_id}").press("开始记录")
    with in_db:
        db.session.add(Arrival(event_id=event_id, member_id=member("关树根").id, at=now(), by_name="关树根"))
    assert "名单刚刚变过" in feng.press("同上次：缺席 2 人").page
    assert feng.open("/meetings/2/minutes").offers("attendance")[0].startswith("同上次：缺席 1 人 外出务工：罗耀祥。")


def test_members_registered_as_away_are_suggested_as_absent(visitor, in_db):
    in_db(lambda: enter(member("郭美玲"), FactKind.AWAY, str(ago(40))))
    assert {"关树根 因病", "郭美玲 外出务工"} <= {*begun(visitor, "关树根因病请假。").ticked("ticked")}


def test_as_last_time_names_and_counts_a_member_who_has_gone_away_since(visitor, in_db):
    with in_db:
        last_meeting(USUAL)
        enter(member("郭美玲"), FactKind.AWAY, str(ago(10)))
    feng = begun(visitor)
    assert "郭美玲" in feng.offers("attendance")[0]
    feng.press("同上次：缺席 3 人")
    assert in_db(lambda: absences(2)) == USUAL | {"郭美玲": AbsenceReason.WORK_AWAY}
