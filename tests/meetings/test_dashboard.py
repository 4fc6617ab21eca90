"""The dashboard reminds secretaries and recorders of meetings that are due soon or not yet recorded, and nobody else."""

import re
from datetime import date, timedelta

import pytest

from tests.calendar.helpers import published
from tests.meetings.duties.helpers import WHOLE, bare, begin, board, enable, final, grant, rule_changed
from tests.meetings.helpers import committed, loaded, outlined, started
from tests.meetings.ready import ready
from tests.members.people import enter
from tests.support.actions import close_task, confirm, give_task, reopen
from tests.support.cast import account, member, unit
from tests.support.days import ago, soon
from xiqiao.calendar.days.holidays import known_days
from xiqiao.calendar.days.working_days import add_working_days
from xiqiao.core.clock import now, today
from xiqiao.core.dashboard import lines_of
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.home import views
from xiqiao.meetings import dashboard
from xiqiao.meetings.duties import selections
from xiqiao.meetings.duties import views as duty_views
from xiqiao.meetings.duties.models import Waiver
from xiqiao.meetings.duties.queries import urgent_duties
from xiqiao.meetings.models import MeetingState, Source, Task
from xiqiao.meetings.records.creation import start_record
from xiqiao.meetings.settings import FREQUENCIES
from xiqiao.meetings.workflow.actions import finalise_external
from xiqiao.members.facts import FactKind


@pytest.fixture
def on(in_db, monkeypatch):
    """东一 and 东二 owe a 主题党日 each month of this year; the dashboard is looked at on this day."""
    with in_db:
        rows = [["party_day", "month", 1, "branches", "办公惯例"]]
        rule_changed(FREQUENCIES, rows, date(2000, 1, 2))
        bare()
        enable("东一", "东二", on=date(LAST.year, 4, 1))

    def look(day: date) -> None:
        for module in (dashboard, selections, views, duty_views):
            monkeypatch.setattr(module, "today", lambda: day)

    return look


#: Long past, whenever the tests run.
LAST = date(today().year - 1, 6, 30)


def lines(account, action):
    """Return title, detail, URL and deadline of the lines of a dashboard that have this button."""
    return [(line.title, line.detail, line.url, line.due) for line in lines_of(account) if line.action == action]


def test_monthly_duty_appears_on_the_dashboard_ten_days_before_the_month_ends(on, visitor):
    wen = visitor("wen")
    for days, is_there in ((10, True), (11, False)):
        on(LAST - timedelta(days=days))
        assert ("6月待开" in wen.open("/").words) is is_there, days
    rows = visitor("liang").open("/").html.partition("支部</th>")[2].rpartition("</table>")[0]
    assert [name in rows for name in ("东一", "东二", "西一")] == [True, True, False]
    assert ("东一" in visitor("jie").open("/"), "支部</th>" in visitor("zhou").open("/")) == (False, False)


def test_meeting_duty_is_urgent_in_the_last_20_days_of_its_quarter_or_60_days_of_its_year(context):
    enable("东一")
    for days, months in ((20, {3, 12}), (21, {12}), (60, {12}), (61, set())):
        urgent = urgent_duties(board(), WHOLE.until - timedelta(days))
        assert {duty.period.months for duty in urgent if duty.period.until == WHOLE.until} == months, days


@pytest.mark.both_engines
def test_dashboard_shows_overdue_meetings_of_earlier_quarters_in_one_line(in_db, on, visitor):
    in_db(lambda: final("东一", LAST, "party_day"))
    on(LAST + timedelta(days=5))
    feng = visitor("feng")
    assert "2 项应开会议未记录 主题党日 2 项 已逾期 66 天" in feng.open("/").words
    assert all(words in visitor("wen").open("/") for words in ("4月、5月逾期", "5 项应开会议"))
    assert "以前还有 2 项未记录" in feng.open("/duties/4")
    on(LAST + timedelta(days=40))
    assert "以前还有 2 项未记录" in feng.open("/"), "July is late too, but has its cell in the table"
    on(LAST + timedelta(days=93))
    assert "以前还有 5 项未记录" in feng.open("/")


YESTERDAY = ago(1)


def test_missing_records_are_listed_on_the_recorder_dashboard_and_grouped_if_many(as_recorder, person):
    bare()
    for days, kind in ((1, "party_day"), (-1, "joint_meeting"), (-40, "party_day")):
        published("东一", soon(days), title="不用记的", kinds=(kind,))
    urls = []
    for title, days in zip("甲乙乙丙", (2, 1, 1, 1), strict=True):
        assert [url for _, _, url, _ in lines(person("feng"), "填写记录")] == urls
        urls.append(f"/calendar/events/{published('东一', ago(days), title=title).id}")
    (folded,) = (line for line in lines_of(person("feng")) if line.title == "4 次会议未记录")
    assert (folded.detail, folded.url, [line.url for line in folded.sub_items]) == ("甲、乙、丙", urls[0], urls)
    assert folded.due == min(line.due for line in folded.sub_items)
    assert [lines(person(login), "查看明细") for login in ("jie", "hebo", "zhou")] == [[]] * 3


def test_branch_dashboard_shows_its_quarter_with_links_to_start_missing_records(in_db, on, visitor):
    on(LAST)
    in_db(lambda: final("东一", date(LAST.year, 4, 5), "party_day"))
    page = visitor("feng").open("/")
    assert re.findall(r'<td class="(\w+)" colspan="1"><a href="([^"]+)">', page.html) == [
        ("soft", "/meetings/1"),
        ("bad", f"/meetings/new?unit=4&amp;kind=party_day&amp;since={LAST.year}-05-01"),
        ("info", "/meetings/new?unit=4&amp;kind=party_day"),
    ]
    assert all(words in page for words in ("逾期补录", 'href="/duties?only=pressing"'))
    assert 'class="board"' not in visitor("wen").open("/")


@pytest.mark.both_engines
def test_office_dashboard_counts_branches_that_held_all_meetings_due_this_month(in_db, on, visitor):
    on(LAST)
    in_db(lambda: final("东一", LAST, "party_day"))
    assert "1 / 2 个支部6月已开齐" in visitor("lin").open("/").words


def test_start_time_of_a_provisional_event_is_not_shown_on_any_page(in_db, visitor):
    """One by one, gathered for the town, asked for a reply, and in the text for a group."""
    day = soon(3)
    with in_db:
        for name in ("东一", "东二"):
            published(name, day, title="时间未定的党日", starts="13:07", wants_reply=True).is_provisional = True
    month = f"/calendar/month/{day.year}/{day.month}"
    week = f"/calendar/week/{day.year}/{day.month}/{day.day}"
    pages = {
        "feng": ("/", "/calendar", week, month, f"{month}/text", "/find?words=时间未定"),
        "lin": ("/", "/calendar?scope=town", f"{month}/text?scope=town"),
        "hebo": ("/",),
    }
    for login, paths in pages.items():
        for path in paths:
            html = visitor(login).open(path).html
            assert ("日子待定" in html, "13:07" in html) == (True, False), f"{login}, {path}"


@pytest.mark.both_engines
def test_dashboard_keeps_asking_for_the_record_of_an_old_meeting(in_db, visitor):
    with in_db:
        bare()
        enable("东一", on=ago(800))
        published("东一", ago(500), title="去年的主题党日")
        published("第一小组", YESTERDAY, title="小组的会", kinds=("group_meeting",))
        for title, kind in (("也是党课", "party_lecture"), ("也是支委会", "committee_meeting")):
            published("东一", YESTERDAY, title=title, kinds=("party_day", kind))
        for short, kind in (("东一", "party_day"), ("第二小组", "group_meeting")):
            waived = published(short, YESTERDAY, title="免计的会", kinds=(kind,))
            key = {"unit_id": waived.unit_id, "kind_key": kind, "period_since": YESTERDAY.replace(day=1)}
            db.session.add(Waiver(**key, period_months=1, reason="防汛", at=now(), by_name="周小敏"))
    asked = re.findall("请记录：(\\w+)", visitor("feng").open("/").html)
    assert asked == ["小组的会", "也是党课", "也是支委会", "去年的主题党日"]
    in_db(lambda: begin(today()))
    assert "去年的主题党日" not in visitor("feng").open("/"), "the office did not use the system then"


def test_dashboard_lists_a_reopened_record_separately_from_other_drafts(as_recorder, person):
    thursday, tuesday = date(2025, 3, 6), date(2025, 3, 11)
    meeting = loaded(final("东一", thursday, source=Source.WORKBOOK).id)
    reopen(meeting, "日期抄错")
    finalise_external(meeting, by=None, at=now())
    reopen(meeting, "人数抄错")
    final("东一", YESTERDAY, state=MeetingState.DRAFT)
    final("东一", thursday, state=MeetingState.DRAFT, source=Source.WORKBOOK)
    final("东一", thursday, state=MeetingState.AWAITING, chair_id=account("hebo").member_id)
    final("西一", thursday, state=MeetingState.DRAFT)
    detail = "东一 2025年3月6日 周四"
    due = add_working_days(today(), 3, known_days()).day
    assert lines(person("feng"), "修改") == [("重新打开：会议", "系统：人数抄错", "/meetings/1/minutes", due)]
    assert lines(person("feng"), "继续填写")[1:] == [("记录未完成：会议", detail, "/meetings/3/entry", tuesday)]
    assert lines(person("hebo"), "确认") == [("请确认会议记录", f"会议，{detail}", "/meetings/4/confirmation", tuesday)]
    assert lines(person("wen"), "确认") == [], "the chair can sign in"
    meeting.state, meeting.chair_id = MeetingState.AWAITING, account("hebo").member_id
    assert {line[-1] for line in lines(person("hebo"), "确认")} == {due, tuesday}, "a new correction is not late"


def test_due_task_moves_to_the_dashboard_of_the_branch_when_its_owner_dies(as_recorder, person):
    meeting = started()
    for owners, days in (("何炳坤、李丽华", 7), ("何炳坤", 8), ("李丽华", 1), ("何炳坤", 0), ("何炳坤", 0), ("甲", 0)):
        give_task(meeting, None, Task(text="量路", owner_name=owners, due_on=soon(days)))
    close_task(meeting.tasks[3], "好了")
    hebo = person("hebo")
    assert [url for _, _, url, _ in lines(hebo, "查看任务")] == ["/tasks/5", "/tasks/1"]
    enter(member("何炳坤"), FactKind.DIED, str(today()))
    assert [url for _, _, url, _ in lines(person("feng"), "办理")] == ["/tasks/5/owner", "/tasks/2/owner"]
    assert lines(person("jie"), "办理") == []


def test_recorder_with_office_and_village_roles_still_sees_missed_branch_duties(in_db, on, visitor):
    on(LAST)
    with in_db:
        grant("feng", Role.CLERK, "西樵镇")
        grant("feng", Role.VILLAGE_REVIEWER, "樵东村")
    page = visitor("feng").open("/")
    assert "2 项应开会议未记录" in page
    assert 'href="/duties?only=pressing"' in page
    assert "个支部6月已开齐" in page


def test_dashboard_does_not_ask_for_the_record_of_a_party_day_already_recorded_under_a_later_date(in_db, on, visitor):
    with in_db:
        for month in (5, 6):
            published("东一", date(LAST.year, month, 5), title=f"{month}月党日")
        final("东一", date(LAST.year, 6, 10), "party_day")
    on(LAST)
    assert re.findall(r"请记录：(\d)月党日", visitor("feng").open("/").words) == ["5"]


def test_planned_event_needs_no_record_while_that_of_another_day_is_corrected(as_recorder, person):
    bare()
    enable("东一")
    published("东一", ago(2))
    assert len(lines(person("feng"), "填写记录")) == 1
    reopen(loaded(final("东一", ago(1), "party_day").id), "抄错")
    assert lines(person("feng"), "填写记录") == []


@pytest.mark.both_engines
def test_village_keeps_the_records_that_it_began_for_a_staffed_branch(in_db, visitor):
    with in_db:
        (meeting,) = start_record(outlined("东一", title="村里代记"), by=account("liang"), at=now())
        key = meeting.id
        final("东一", ago(3), state=MeetingState.DRAFT).created_by_name = account("liang").name
    liang = visitor("liang")
    assert "记录未完成：村里代记" in liang.open("/")
    with in_db:
        meeting = loaded(key)
        meeting.chair_id, meeting.state = member("何炳坤").id, MeetingState.AWAITING
    assert "记录待签字：村里代记" in liang.open("/")
    with in_db:
        loaded(key).unit = unit("西一")
    assert "村里代记" not in liang.open("/")


def test_village_leaves_the_correction_of_a_record_that_it_began_to_the_branch(in_db, visitor):
    with in_db:
        meeting = ready()
        meeting.created_by_id = account("liang").id
        confirm(meeting)
        reopen(committed(meeting), "地点记错了")
    assert ["重新打开" in visitor(login).open("/") for login in ("feng", "liang")] == [True, False]


def test_submitted_record_leaves_the_dashboard_of_a_single_branchs_clerk(in_db, visitor):
    with in_db:
        (meeting,) = start_record(outlined("东一", title="自己记的"), by=account("feng"), at=now())
        meeting.chair_id, meeting.state = member("何炳坤").id, MeetingState.AWAITING
    assert "自己记的" not in visitor("feng").open("/")


def test_village_board_names_the_last_met_period_of_cells_with_nothing_late(in_db, on, visitor):
    with in_db:
        for name, month in (("东一", 4), ("东一", 5), ("东二", 5)):
            final(name, date(LAST.year, month, 5), "party_day")
    on(LAST)
    assert "东一 5月 ✓ 6月待开" in visitor("liang").open("/").words


def test_village_board_names_the_year_of_earlier_periods(in_db, on, visitor):
    with in_db:
        for month in (4, 5, 6, 7, 8, 9, 11, 12):
            final("东一", date(LAST.year, month, 5), "party_day")
    on(date(LAST.year + 1, 1, 25))
    village = visitor("wen")
    assert f"东一 {LAST.year}年10月逾期 1月待开" in village.open("/").words
    assert "东一 10月逾期" in village.open(f"/duties/3?year={LAST.year}").words
    in_db(lambda: final("东一", date(LAST.year, 10, 5), "party_day"))
    assert f"东一 {LAST.year}年12月 ✓ 1月待开" in village.open("/").words
