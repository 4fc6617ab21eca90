"""The desk reminds secretaries and recorders of meetings that are due soon or not yet recorded, and nobody else."""

import re
from datetime import date, timedelta

import pytest

from tests.actions import reopen
from tests.calendar.conftest import published, unit_named
from tests.cast import account
from tests.meetings.conftest import loaded, started
from tests.meetings.duties import bare, begin, enable, final
from xiqiao.accounts.models import Grant
from xiqiao.accounts.roles import Role
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.home import views
from xiqiao.meetings import desk
from xiqiao.meetings import duty_views as board_pages
from xiqiao.meetings.duties import Period
from xiqiao.meetings.duty_actions import urgent_duties
from xiqiao.meetings.duty_models import Waiver
from xiqiao.meetings.duty_queries import board_of
from xiqiao.meetings.kind_table import Rhythm
from xiqiao.meetings.models import Source
from xiqiao.meetings.settings import FREQUENCIES
from xiqiao.rulebook.actions import change_rule

#: Those marked so send, taken together, each statement of these desks.
both_engines = pytest.mark.both_engines


@pytest.fixture
def on(in_db, monkeypatch):
    """东一 and 东二 owe a 主题党日 each month of this year; the desk is looked at on this day."""
    with in_db:
        boss = account("lin")
        rows = [["party_day", "month", 1, "branches", "办公惯例"]]
        change_rule(FREQUENCIES, rows, date(2000, 1, 2), source="x", reason="x", drawn_from=0, by=boss, at=now())
        bare()
        enable("东一", "东二", on=date(LAST.year, 4, 1))

    def look(day: date) -> None:
        for module in (desk, views):
            monkeypatch.setattr(module, "today", lambda: day)

    return look


#: Long past, whenever the tests run.
LAST = date(today().year - 1, 6, 30)


def test_a_duty_stands_on_the_desk_in_the_last_days_of_its_month(on, visitor):
    wen = visitor("wen")
    for days, is_there in ((0, True), (10, True), (11, False)):
        on(LAST - timedelta(days=days))
        assert ("6月 待开" in wen.open("/").words) is is_there, days


def test_a_duty_of_the_quarter_is_urgent_in_its_last_twenty_days(context):
    bare()
    enable("东一", on=date(LAST.year, 4, 1))
    board = board_of([unit_named("东一").path], Period(date(LAST.year, 4, 1), 3))
    for days, is_urgent in ((20, True), (21, False)):
        rhythms = {duty.rule.rhythm for duty in urgent_duties(board, LAST - timedelta(days=days))}
        assert (Rhythm.QUARTER in rhythms) is is_urgent, days


def test_a_village_has_a_row_for_each_branch_and_others_have_none(on, visitor):
    on(LAST)
    for login in ("wen", "liang"):
        rows = visitor(login).open("/").html.partition("支部</th>")[2].partition("</table>")[0]
        assert [name in rows for name in ("东一", "东二", "西一")] == [True, True, False]
    for login in ("jie", "hebo", "zhou", "ji"):
        assert "支部</th>" not in visitor(login).open("/")


@both_engines
def test_what_was_missed_stays_in_sight_in_one_line(in_db, on, visitor, monkeypatch):
    with in_db:
        final("东一", LAST - timedelta(days=20), "party_day")
    monkeypatch.setattr(board_pages, "today", lambda: LAST + timedelta(days=5))
    on(LAST + timedelta(days=5))
    feng = visitor("feng")
    assert "以前还有 2 项没有记录" in feng.open("/")
    assert "2 项应开会议没有记录 逾期" in feng.open("/").words
    assert re.search(r"没有记录 逾期 \S*4月30日", feng.open("/").words)
    assert "4月、5月逾期" in visitor("wen").open("/")
    with in_db:
        branch = unit_named("东一").id
    assert "以前还有 2 项没有记录" in feng.open(f"/duties/{branch}")
    on(LAST + timedelta(days=40))
    page = feng.open("/").html
    assert ("逾期补录" in page, "以前还有 2 项没有记录" in page) == (True, True), "April, May and now July"
    on(LAST + timedelta(days=93))
    assert "以前还有 5 项没有记录" in feng.open("/"), "none is forgotten when a quarter is over"


YESTERDAY = today() - timedelta(days=1)


@pytest.fixture
def planned(in_db):
    """A party day of 东一 that was held yesterday: the id of its event."""
    with in_db:
        bare()
        return published("东一", YESTERDAY, title="十二月主题党日").id


def test_the_recorder_alone_is_asked_for_a_record_until_it_is_begun(visitor, planned):
    feng = visitor("feng")
    assert "请记录：十二月主题党日" in feng.open("/")
    for login in ("jie", "hebo", "zhou", "gu"):
        assert "请记录：" not in visitor(login).open("/")
    feng.fill_in(f"/calendar/events/{planned}", f"/meetings/start/{planned}")
    assert "请记录：" not in feng.open("/")


def test_each_meeting_without_a_record_is_one_press_from_the_desk(in_db, visitor, planned):
    """Many are folded into one line."""
    feng, events = visitor("feng"), [planned]
    for title in ("第二次", "第三次", "第四次"):
        page = feng.open("/")
        assert all(f'href="/calendar/events/{event}"' in page for event in events)
        assert "次会议还没有记录" not in page
        with in_db:
            events.append(published("东一", YESTERDAY, title=title).id)
    folded = feng.open("/").html.partition("4 次会议还没有记录")[2].partition("</details>")[0]
    assert all(f'href="/calendar/events/{event}"' in folded for event in events)


def test_what_is_to_come_or_owed_by_nobody_or_long_ago_asks_for_no_record(in_db, visitor):
    with in_db:
        bare()
        for day, kind in ((1, "party_day"), (-1, "joint_meeting"), (-40, "party_day")):
            published("东一", today() + timedelta(days=day), title=f"{kind} {day}", kinds=(kind,))
    assert "请记录：" not in visitor("feng").open("/")


def test_a_branch_sees_its_own_quarter_and_begins_there_what_is_lacking(in_db, on, visitor):
    on(LAST)
    with in_db:
        first, own = final("东一", date(LAST.year, 4, 5), "party_day").id, unit_named("东一").id
    board = visitor("feng").open("/").html.split('class="board"')[1].split("</table>")[0]
    link = r"<td class=\"(\w+)\" colspan=\"1\"><a href=\"([^\"]+)\">(?:<span.*已开 </span>)?(.*?)<span class=\"visually-hidden\">(.*?)</span></a>"
    assert re.findall(link, board) == [
        ("soft", f"/meetings/{first}", "5日", "：主题党日，4月"),
        (
            "bad",
            f"/meetings/new?unit={own}&amp;kind=party_day&amp;since={LAST.year}-05-01",
            "逾期补录",
            "：主题党日，5月",
        ),
        ("info", f"/meetings/new?unit={own}&amp;kind=party_day", "30日前", "：主题党日，6月"),
    ]
    for login in ("wen", "hebo", "lin"):
        assert 'class="board"' not in visitor(login).open("/")


@both_engines
def test_the_office_sees_how_much_of_what_is_due_this_month_was_held(in_db, on, visitor):
    on(LAST)
    with in_db:
        final("东一", LAST, "party_day")
    assert "1 / 2</span>" in visitor("lin").open("/").html.split("6月应开会议")[1]


def test_a_time_that_may_still_change_is_nowhere_said_without_that(in_db, visitor):
    """One by one, gathered for the town, asked for a reply, and in the text for a group."""
    day = today() + timedelta(days=3)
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


@both_engines
def test_a_meeting_of_years_ago_is_asked_after_until_it_is_recorded(in_db, visitor):
    with in_db:
        bare()
        enable("东一", on=today() - timedelta(days=800))
        published("东一", today() - timedelta(days=500), title="去年的主题党日")
        published("第一小组", YESTERDAY, title="小组的会", kinds=("group_meeting",))
        waived = published("东一", YESTERDAY, title="免计的党日")
        key = {"unit_id": waived.unit_id, "kind_key": "party_day", "period_since": YESTERDAY.replace(day=1)}
        db.session.add(Waiver(**key, reason="防汛", at=now(), by_name="周小敏"))
    page = visitor("feng").open("/")
    assert [f"请记录：{title}" in page for title in ("去年的主题党日", "小组的会", "免计的党日")] == [True, True, False]
    in_db(lambda: begin(today()))
    assert "去年的主题党日" not in visitor("feng").open("/"), "the office did not use the system then"


def test_a_reopened_record_stands_there_with_its_reason_and_other_drafts_in_one_line(in_db, visitor):
    with in_db:
        reopen(loaded(final("东一", LAST, source=Source.WORKBOOK).id), "人数抄错", by=account("lin"))
        _, oldest = (started("东一", day=YESTERDAY - timedelta(days)).id for days in (0, 1))
    page = visitor("feng").open("/")
    assert (page.words.count("：人数抄错"), "2 份会议记录没有写完" in page) == (1, True)
    assert f"/meetings/{oldest}/minutes" in page


def test_a_recorder_who_also_works_in_the_office_sees_what_her_branch_missed(in_db, on, visitor):
    on(LAST)
    with in_db:
        given = {"since": today(), "reason": "借调", "given_by_name": "林", "given_at": now()}
        db.session.add(Grant(account_id=account("feng").id, role=Role.CLERK, unit=unit_named("西樵镇"), **given))
    page = visitor("feng").open("/")
    assert "2 项应开会议没有记录" in page
    assert "6月应开会议" in page
