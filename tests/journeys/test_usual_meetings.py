"""Measure clicks, characters and time that a record of a meeting takes on the real pages."""

import re
from datetime import timedelta

import pytest
from playwright.sync_api import expect
from sqlalchemy import select, update

from tests.calendar.conftest import published
from tests.files.samples import photograph
from tests.journeys.hands import Hands
from tests.meetings.conftest import started
from tests.members.people import enrol
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.meetings.attendance import AbsenceReason, Attendance, Presence
from xiqiao.meetings.models import Meeting, MeetingState, Task
from xiqiao.meetings.votes.models import Vote


@pytest.fixture
def feng(walker):
    return walker("feng").open("/meetings")


@pytest.fixture
def hands(feng):
    return Hands(feng.page)


@pytest.fixture
def tell(capsys):
    """Print figures into the log of the run."""

    def words(*said):
        with capsys.disabled():
            print("\n" + "; ".join(map(str, said)))

    return words


def test_forty_people_are_marked_by_keyboard_within_twenty_seconds(feng, hands, house, tell):
    """Read from the sheet they signed, which is printed in the same order: a thought where the row of names breaks."""
    with house.app.app_context():
        for number in range(30):
            enrol(f"黄示例{number}", short="东一")
        db.session.commit()
        meeting = started("东一").id
    feng.open(f"/meetings/{meeting}/attendance")
    count, apart = feng.page.locator(".person").count(), feng.page.locator(".person[data-apart]").count()
    assert count >= 40
    feng.press("其余的都到会")
    feng.sees(f"已把其余 {count - apart} 人记为到会")
    feng.press("撤销")
    expect(feng.page.locator("#counts")).to_contain_text(f"未登记 {count - apart} 人")
    feng.page.locator(".person input").first.focus()
    hands.repeat_key("1", 12)
    hands.decide_by_key("3")
    expect(feng.page.get_by_text("1 因病，2 公出，3 外出务工")).to_be_visible()
    feng.step("reason")
    hands.decide_by_key("2")
    hands.repeat_key("1", count - 13)
    expect(feng.page.locator("#sheet-answer .saved")).to_be_visible()
    hands.click(feng.page.locator("#main").get_by_role("button", name="保存", exact=True))
    feng.arrives("十一月党员大会")
    found = house.ask(select(Attendance.presence).where(Attendance.meeting_id == meeting))
    assert {mark: found.count(mark) for mark in {*found}} == {Presence.PRESENT: count - 1, Presence.ABSENT: 1}
    assert house.ask(select(Attendance.absence).where(Attendance.presence == Presence.ABSENT)) == [AbsenceReason.DUTY]
    tell(f"{count} people by keyboard", hands)
    assert hands.seconds <= 20


MINUTES = "一、学习公报，大家谈了体会。\n二、讨论麦小苗转正：优点和不足都讲了。\n" + "大家发言记录。" * 190
TASKS = (
    ("十二月二十五日前把村口的路量好，报给村委会", "冯月好", "12月25日"),
    ("通知外出的党员看录像补课，月底前交体会", "何炳坤", "月底"),
)


def records(feng, hands, main, kind):
    hands.click(main.get_by_role("link", name="记录会议", exact=True))
    hands.decide(main.get_by_text(kind, exact=True))
    hands.write_anew(feng.field("日期"), "昨天")
    hands.write_next(feng.field("开始"), "1930")
    hands.write_next(feng.field("结束"), "2100")
    hands.write(feng.field("地点"), "服务站二楼")
    feng.step("begin")
    hands.click(main.get_by_role("button", name="开始记录", exact=True))
    feng.arrives(kind)


def says_who_was_absent(feng, hands, main, reasons):
    for name, reason in reasons.items():
        hands.decide(main.get_by_text(name, exact=True))
        why = feng.page.get_by_role("group", name=f"{name}：")
        hands.decide(why.get_by_text(reason, exact=True))
    hands.click(main.get_by_role("button", name="其余的都到会"))
    feng.sees_not("没有写明到会情况")


def writes(feng, hands, main):
    text = feng.page.locator("#items textarea[name$=text]:visible")
    hands.click(text)
    hands.paste_here(text, MINUTES)
    expect(feng.page.locator("#items .saved")).to_be_visible()


def takes_the_vote(feng, hands, main):
    hands.decide(main.get_by_role("link", name="预备党员转正", exact=True))
    form = feng.page.locator("#new-vote")
    expect(form).to_contain_text("麦小苗的预备期到")
    hands.decide(form.get_by_text("会上确实表决了"))
    hands.write(feng.field("赞成"), "6")
    hands.write_next(feng.field("反对"), "1")
    expect(form).to_contain_text("，通过。")
    feng.step("vote")
    hands.click(form.get_by_role("button", name="保存表决"))
    expect(feng.page.locator("#votes")).to_contain_text("麦小苗转为正式党员")


def gives_the_tasks(feng, hands, main):
    hands.click(main.get_by_text("交办一项任务"))
    for number, (text, owner, due) in enumerate(TASKS):
        if number:
            hands.write_here(feng.field("任务"), text)
        else:
            hands.write(feng.field("任务"), text)
        hands.write_next(feng.field("责任人"), owner)
        hands.write_next(feng.field("期限"), due)
        hands.key("Enter")
        expect(feng.page.locator("#tasks li")).to_have_count(number + 1)


def has_it_signed(feng, hands, main):
    feng.sees_not("还要补齐")
    hands.click(main.get_by_role("link", name="主持人已在纸质签字"))
    feng.step("paper")
    hands.click(main.get_by_role("button", name="登记签字并定稿"))
    feng.sees("》定稿。")


def is_led_to_the_register(feng):
    feng.sees("报上级党委批准麦小苗转正")
    feng.page.get_by_role("link", name="登记转正").click()
    expect(feng.field("依据")).to_have_value(re.compile("支部党员大会"))


def test_a_members_meeting_with_two_absences_a_vote_and_two_tasks(feng, hands, house, tell):
    main = feng.page.locator("#main")
    records(feng, hands, main, "支部党员大会")
    says_who_was_absent(feng, hands, main, {"关树根": "因病", "李丽华": "外出务工"})
    writes(feng, hands, main)
    takes_the_vote(feng, hands, main)
    gives_the_tasks(feng, hands, main)
    feng.step("written")
    has_it_signed(feng, hands, main)
    is_led_to_the_register(feng)
    tell("党员大会", hands)
    assert house.ask(select(Meeting.state)) == [MeetingState.FINAL]
    assert (hands.clicks <= 25, hands.characters <= 90, hands.seconds <= 180) == (True, True, True), str(hands)


SCREEN = 800
HELD = today() - timedelta(days=1)
MEETING = """关树根年老体弱请假，潘秀珍到镇里开会请假，其余同志都到会。
一、晒谷场的改建方案
温家兴通报了改建的初步方案。黄国权说，排水要先做。
经举手表决，赞成6票，反对1票，没有弃权，方案通过。
二、要办的事
方案由冯月好张榜公布，年底前。旧电线由罗耀祥负责更换，年底前完成。
建议开春后由黄国权牵头修路，下次再议。"""
PARTY_DAY = "潘秀珍在外地打工没有来，其余党员都参加了。\n温家兴讲了一课，题目是把小事办好。会后一起清理水圳。"


@pytest.fixture
def planned(house):
    """One 党员大会 with a record to write, and a 主题党日 of the day before that with a talk."""
    with house.app.app_context():
        db.session.execute(update(Event).where(Event.day < today()).values(state=EventState.DRAFT, published_at=None))
        db.session.commit()
        days = (
            (HELD - timedelta(days=1), ("party_day", "party_lecture"), "清理水圳"),
            (HELD, ("members_meeting",), "议事"),
        )
        for on, kinds, title in days:
            published("东一", on, kinds=kinds, title=title, starts="19:30", ends="21:00")


def begins(feng, hands, title):
    hands.decide(feng.open("/").page.get_by_role("link", name=title))
    hands.click(feng.page.locator("#main").get_by_role("button", name="开始记录", exact=True))
    feng.waits_for(feng.page.locator("#items"))


def pastes(feng, hands, text, found):
    hands.paste_here(feng.page.locator("#items textarea[name$=text]:visible"), text)
    expect(feng.page.locator("#proposals > .takes > li")).to_have_count(found)


def takes(feng, hands, left):
    """Accept the next proposal after reading it."""
    hands.decide(feng.page.locator("#proposals").get_by_role("button", name="记入").first)
    expect(feng.page.locator("#proposals > .takes > li")).to_have_count(left)


def adds_photographs(feng, hands):
    with feng.page.expect_file_chooser() as chosen:
        hands.click(feng.page.get_by_text("＋加照片"))
    colours = ("red", "green", "blue")
    files = [{"name": f"{each}.jpg", "mimeType": "image/jpeg", "buffer": photograph(each)} for each in colours]
    chosen.value.set_files(files)
    hands.clicks += 1  # in the window of the system
    expect(feng.page.locator("#photographs img")).to_have_count(3)


def submits(feng, hands):
    hands.click(feng.page.get_by_role("button", name="提交主持人确认"))
    feng.sees("正在等温家兴确认")


def test_a_meeting_and_a_party_day_from_pasted_minutes(feng, house, planned, tell):
    day, meeting = Hands(feng.page), Hands(feng.page)
    begins(feng, day, "请记录：清理水圳")
    pastes(feng, day, PARTY_DAY, 1)
    takes(feng, day, 0)
    high = feng.page.evaluate("document.documentElement.scrollHeight")
    adds_photographs(feng, day)
    feng.step("party day")
    submits(feng, day)
    begins(feng, meeting, "请记录：议事")
    pastes(feng, meeting, MEETING, 4)
    feng.step("proposals")
    for left in (3, 2, 1, 0):
        takes(feng, meeting, left)
    feng.step("taken")
    submits(feng, meeting)
    tell("主题党日", day, f"{high} px", "党员大会", meeting)
    assert set(house.ask(select(Meeting.state))) == {MeetingState.AWAITING}
    assert house.ask(select(Vote.in_favour)) == [6]
    assert house.ask(select(Task.owner_name).order_by(Task.id)) == ["冯月好", "罗耀祥"]
    assert (day.clicks <= 10, meeting.clicks <= 7) == (True, True), f"{day}; {meeting}"
    assert high <= 1.85 * SCREEN
