"""Work reaches those who can end it, also where a branch (东二) or a member has no account."""

import re

import pytest

from tests.calendar.helpers import published
from tests.meetings.duties.helpers import bare, enable, final, grant
from tests.meetings.helpers import loaded, started
from tests.support.actions import close_task, give_task, reopen, start_record
from tests.support.cast import account, unit
from tests.support.days import ago, soon
from xiqiao.accounts.grants.office_access import end_office_access
from xiqiao.accounts.grants.queries import units_looked_after
from xiqiao.accounts.models import ActivationSlip
from xiqiao.core.clock import now, today
from xiqiao.core.dashboard import lines_of
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.meetings import dashboard
from xiqiao.meetings.models import MeetingState, Source, Task
from xiqiao.meetings.records.creation import outline_of
from xiqiao.meetings.workflow.actions import finalise_external


@pytest.fixture
def details(as_recorder, person):
    """`details("feng", "待签字")`: the details of her dashboard's lines with these words in their title."""
    return lambda login, words: [line.detail for line in lines_of(person(login)) if words in line.title]


def never_activated(*logins):
    for staff in map(account, logins):
        staff.password_hash = staff.password_changed_at = None


def test_account_counts_as_staff_once_activated_even_if_its_password_was_ended(as_recorder, person):
    never_activated("jie")
    feng = account("feng")
    db.session.add(ActivationSlip(digest="0", account=feng, issued_at=now(), expires_at=now(), is_from_office=True))
    end_office_access(feng, by=None, at=now())
    assert not feng.is_activated
    assert unit("樵西村").id in db.session.scalars(units_looked_after(person("zhou"), today())).all()
    assert unit("东一").id not in db.session.scalars(units_looked_after(person("wen"), today())).all()


def test_reminder_reaches_the_village_or_says_that_it_reaches_nobody(in_db, visitor):
    with in_db:
        bare()
        enable("东二", "西一")
        never_activated("jie")
        grant("liang", Role.RECORDER, "东一")
        paths = [f"/duties/{unit('西樵镇').id}/below/{unit(name).id}/reminder" for name in ("东二", "西一")]
    zhou = visitor("zhou")
    reached, unreached = (zhou.open(zhou.post(path, status=303).location) for path in paths)
    assert ("已提醒东二" in reached, "已提醒西一" in unreached, "西一没有人能登录" in unreached) == (True, False, True)
    assert ("复制提醒通知" in reached.html, "西一：支部党员大会（" in unreached) == (False, True)
    dashboards = [visitor(login).open("/") for login in ("wen", "liang", "feng", "zhou")]
    assert ["周小敏已提醒东二" in dashboard for dashboard in dashboards] == [True, True, False, False]


@pytest.mark.both_engines
def test_late_tasks_of_others_are_counted_until_they_are_closed(details):
    meeting = started()
    for owner, days in (("关树根", 9), ("支委会", 1), ("何炳坤", 0), ("冯月好", 5)):
        give_task(meeting, None, Task(text="量路", owner_name=owner, due_on=today())).due_on = ago(days)
    assert [len(details(login, "2 项会议任务未办结")) for login in ("feng", "wen", "zhou")] == [1, 0, 0]
    for task in meeting.tasks[:2]:
        close_task(task, "好了")
    assert details("feng", "任务未办结") == []
    never_activated("feng")
    assert len(details("wen", "1 项会议任务未办结")) == 1
    never_activated("wen", "liang")
    grant("zhou", Role.RECORDER, "西一")
    assert details("zhou", "任务未办结") == []


def test_unconfirmed_record_returns_to_the_clerk_after_its_deadline(details):
    for days, count in ((0, 0), (30, 1)):
        final("东一", ago(days), state=MeetingState.AWAITING, chair_id=account("hebo").member_id, chair_name="何炳坤")
        assert [detail.partition("，")[2] for detail in details("feng", "记录待签字：")] == ["何炳坤还没有确认"] * count


@pytest.mark.both_engines
def test_office_is_told_of_a_late_correction_until_it_is_final(details, monkeypatch):
    meeting = loaded(final("东一", ago(90), source=Source.WORKBOOK).id)
    reopen(meeting, "抄错")
    assert details("zhou", "还没有定稿") == []
    monkeypatch.setattr(dashboard, "today", lambda: soon(30))
    assert [detail[:2] for detail in details("zhou", "还没有定稿")] == ["东一"]
    finalise_external(meeting, by=None, at=now())
    assert details("zhou", "还没有定稿") == []


def test_village_is_led_to_the_missing_record_of_a_guest_after_the_host_has_recorded(in_db, visitor):
    with in_db:
        bare()
        joint = published("东一", ago(1), audience=["东一", "东二"], co_holders=[unit("东二")])
        start_record(outline_of(joint, [unit("东一")]), event=joint)
    wen = visitor("wen")
    (path,) = re.findall(r"/meetings/new\?event=\d+", wen.open("/").html)
    assert "记录会议 东二 日历里的活动" in wen.open(path).words
    wen.fill_in(path, begin="")
    assert path not in wen.open("/")


def test_dashboard_statements_do_not_grow_with_the_number_of_branches(in_db, visitor, statements):
    with in_db:
        bare()
        enable("东一", "东二")
        never_activated("feng")
    wen, counts = visitor("wen"), []
    for name in ("东一", "东二"):
        with in_db:
            for days in (-3, 2, 40):
                published(name, ago(days))
            final(name, ago(1), "party_day")
        wen.open("/")
        with statements() as seen:
            assert "通知和签到" in wen.open("/")
        counts.append(len(seen))
    assert counts[0] == counts[1]
