"""五个走进: asking a lecturer, who answers, and what others learn of a booking."""

import re
from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import update

from tests.actions import cancel_event, move_event, plan_event
from tests.calendar.answers import excuse, logged
from tests.calendar.conftest import (
    at,
    coming_day_off,
    drawn_up,
    events_of,
    loaded,
    published,
    soon,
    unit_named,
    week_without_holiday,
)
from tests.calendar.test_reminders import hush
from tests.cast import account, member, one
from xiqiao.accounts.grant_queries import with_grants
from xiqiao.calendar.announcements import event_text
from xiqiao.calendar.bookings import CLASHES_SHOWN
from xiqiao.calendar.date_format import long_day_text, time_text
from xiqiao.calendar.event_plan import audience_text
from xiqiao.calendar.lectures import ask_lecturer, blank_lecture, decline_lecture, has_left
from xiqiao.calendar.models import Event, Layer, Theme
from xiqiao.calendar.recurrence import Repeat, RepeatRule
from xiqiao.calendar.replies import excuse_of_lecturer
from xiqiao.calendar.working_days import Shift
from xiqiao.core.clock import now, today
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.models import Standing
from xiqiao.resources.models import Lecturer, Place

NEW, DAY = "/calendar/lectures/new", week_without_holiday(20)
TOPIC = "一名老党员的入党故事"
#: Topics as the form sends them, after the id of the lecturer.
HEBO, CHENG = f"1:{TOPIC}", "5:读懂党章"


@pytest.fixture(autouse=True)
def free_lecturers(in_db):
    """In the demonstration 何炳坤 is booked once a quarter."""
    in_db(hush)


def lecturer():
    return one(Lecturer, name="何炳坤")


def ask(person, topic=HEBO, status=303, **said):
    """Press 发给讲师 with these answers; the address of the event that was made, or the page that refused."""
    answer = person.fill_in(NEW, status=status, **{"topic": topic, "day": DAY, "starts": "15:00"} | said)
    return answer.location if status == 303 else answer


def lecture_path(event, part):
    """The address of a part of the lecture: `acceptance`, `refusal`, `edit`."""
    return f"{event.replace('events', 'lectures')}/{part}"


def behind(event):
    return loaded(int(event.rsplit("/")[-1]))


def asked(in_db, **said):
    """The same of 樵西村, by the action."""
    with in_db:
        plan = drawn_up(
            "樵西村", DAY, lecturer=lecturer(), **{"title": TOPIC, "starts": "15:00", "ends": "17:00"} | said
        )
        event = ask_lecturer(plan, drawn_from=None, by=with_grants(account("jie"), today()), at=now())
        return f"/calendar/events/{event.id}"


def test_a_clerk_names_lecturer_day_and_hour_and_the_rest_is_known(visitor, in_db):
    jie, hebo = visitor("jie"), visitor("hebo")
    ask(jie, status=200, **{"turn-to": f"{DAY:%Y-%m}"})
    event = ask(jie, contact_phone="13800000001", guest="西樵中学")
    with in_db:
        made = behind(event)
        when = f"{long_day_text(DAY)}15:00–17:00"
        assert event_text(made) == (
            f"【活动通知】{TOPIC}\n时间：{when}\n地点：樵西村党群服务中心\n参加人员：樵西村党员\n主讲人：何炳坤\n联系人：区文杰 13800000001\n樵西村"
        )
        assert (made.theme.name, made.kinds[0].name, made.place_words, made.guest) == ("听红色党课", "党课", "", "")
        assert logged(made.id) == [f"区文杰：为活动 {TOPIC}（{when}）约请了何炳坤"]
    assert f"樵西村请您讲课，{when}，樵西村党群服务中心。请答复能不能来。" in hebo.open("/calendar/bell")
    assert "请您讲课" in hebo.open("/")
    assert "能来吗？" in hebo.open(event)
    page = jie.open(event)
    assert ("换时间或讲师" in page, "不请了" in page, f"{event}/publication" in page) == (True, True, False)


def test_a_holiday_is_asked_about_once_for_each_day(visitor, in_db):
    jie, day_off = visitor("jie"), coming_day_off()
    assert "放假，还是这一天吗" in ask(jie, day=day_off, status=422)
    event = asked(in_db, starts="0:00", ends="24:00", is_whole_day=True)
    edit = lecture_path(event, "edit")
    jie.fill_in(edit, day=day_off, starts="9:00", ends="10:00", status=422)
    jie.fill_in(edit, day=day_off, starts="9:00", ends="10:00", is_off="y")
    jie.fill_in(edit, starts="8:00", place_words="听音湖广场，东侧", is_off=None)
    with in_db:
        made = behind(event)
        assert (made.day_off, time_text(made), made.place.name, made.place_words) == (
            day_off,
            "08:00–10:00",
            "听音湖广场",
            "东侧",
        )


def test_the_list_has_the_lectures_that_one_may_see_from_a_day_on(visitor, in_db):
    with in_db:
        for day, ends in ((3, "16:00"), (1, "16:00"), (1, "40:00")):
            published(day=date(2030, 3, day), ends=ends, title=f"第{day}课", lecturer=lecturer())
        published(day=date(2030, 3, 2), title="第2课")
        plan_event(drawn_up(day=date(2030, 3, 4), title="第4课", lecturer=lecturer()))
    assert re.findall(r"第(\d)课", visitor("mai").open("/calendar/lectures?day=2030-3-2").words) == ["1", "3"]
    assert "第3课" not in visitor("mai").open("/calendar/lectures?number=2")


def test_many_bookings_of_the_place_do_not_hide_that_of_the_lecturer(in_db):
    with in_db:
        hall = one(Place, name="听音湖广场")
        for _ in range(CLASHES_SHOWN):
            published("东一", DAY, place=hall)
    asked(in_db)
    with pytest.raises(RuleBroken, match="已有安排"):
        asked(in_db, place=in_db(lambda: one(Place, name="听音湖广场")))


def test_accepted_it_stands_in_the_calendar_of_both(visitor, in_db):
    jie, hebo = visitor("jie"), visitor("hebo")
    event = asked(in_db)
    assert "在等何炳坤答复" in jie.open(event)
    assert jie.post(f"{event}/publication").status == 409
    accept = lecture_path(event, "acceptance")
    hebo.fill_in(event, accept)
    for person in (jie, hebo):
        assert "一名老党员的入党故事" in person.open(f"/calendar?day={DAY}&scope=mine")
    assert "这次由您主讲" in hebo.open(event)
    assert "请您讲课" not in hebo.open("/")
    for part in ("acceptance", "refusal"):
        assert "已经答复过了" in hebo.post(lecture_path(event, part), reason="有事")
    assert "讲师已经答应了" in jie.fill_in(lecture_path(event, "edit"), status=422)


def test_a_change_keeps_an_online_place_and_makes_older_pages_stale(visitor, in_db):
    jie, hebo = visitor("jie"), visitor("hebo")
    event = asked(in_db, online="腾讯会议", place_words="祠堂")
    edit = lecture_path(event, "edit")
    old, old_form = hebo.open(event), jie.open(edit)
    jie.submit(old_form, edit, starts="9:00", status=303)
    jie.submit(old_form, edit, starts="8:00", status=409)
    for answer in ("acceptance", "refusal"):
        assert "活动改到了" in hebo.submit(old, lecture_path(event, answer), reason="有事", status=409)
    assert in_db(lambda: (behind(event).place_label, time_text(behind(event)))) == ("祠堂，线上", "09:00–11:00")


def test_asking_a_lecturer_keeps_a_branch_within_the_days_that_its_village_gave(visitor, repeat):
    weekly = RepeatRule(Repeat.WEEKLY, weekday=DAY.weekday())
    [draft] = events_of(
        repeat(
            "樵东村",
            units=["东一"],
            rhythm=weekly,
            shift=Shift.KEEP,
            since=DAY,
            until=DAY,
            on=today(),
            window_days=2,
            is_published=False,
        )
    )
    answers = {"topic": CHENG, "day": DAY + timedelta(days=7), "place_words": "祠堂", "is_off": "y"}
    path = f"/calendar/lectures/{draft.id}/edit"
    db.session.rollback()
    assert "之间的日子" in visitor("feng").fill_in(path, **answers, status=422)


def test_declined_whoever_asked_is_told_and_asks_somebody_else_with_the_same_words(visitor, in_db):
    jie, hebo = visitor("jie"), visitor("hebo")
    event = ask(jie, content="有投影", unit_id=in_db(lambda: unit_named("西一").id))
    decline = lecture_path(event, "refusal")
    assert "请写明原因。" in hebo.fill_in(event, decline, status=422)
    assert hebo.fill_in(event, decline, reason="那天住院").location == "/calendar/lectures"
    assert in_db(lambda: logged(behind(event).id))[-1] == f"何炳坤：活动 {TOPIC}：登记何炳坤不能来"
    assert "何炳坤不能来：那天住院" in jie.open(event)
    assert f'"{event}"' in jie.open("/calendar/lectures")
    hebo.open(event, status=404)
    jie.fill_in(f"{event}/edit", teaching="对照党章议一议")
    jie.fill_in(lecture_path(event, "edit"), topic=CHENG)
    assert in_db(lambda: behind(event).reason) == ""
    jie.fill_in(event, lecture_path(event, "acceptance"))
    with in_db:
        made = behind(event)
        assert (made.title, made.lecturer.name, made.starts_at) == ("读懂党章", "程晓岚", at(DAY, "15:00"))
        assert (made.unit.short_name, made.content, made.teaching) == ("西一", "有投影", "对照党章议一议")


def test_a_lecturer_who_cannot_come_after_all_tells_those_who_asked_and_may_come_again(visitor, hold, in_db):
    jie, hebo = visitor("jie"), visitor("hebo")
    event = f"/calendar/events/{hold('樵西村', DAY, title='村里的变化', lecturer=in_db(lecturer), reply_until=now())}"
    hebo.fill_in(event, f"{event}/reply", answer="excused", reason="那天住院")
    assert "您说了不能来：那天住院。" in hebo.open(event)
    assert "讲师不能来：村里的变化" in jie.open("/")
    assert "何炳坤不能来：那天住院" in jie.open(event)
    for other, path in (("mai", event), ("feng", event), ("feng", "/")):
        assert "住院" not in visitor(other).open(path), (other, path)
    hebo.fill_in(event, f"{event}/reply", answer="attend")
    assert "不能来" not in jie.open("/")


def test_asked_twice_for_one_hour_the_other_hour_is_named_and_not_who_asked(visitor, in_db):
    wen, event = visitor("wen"), asked(in_db)
    in_db(lambda: plan_event(drawn_up("东二", DAY, ends="20:00", lecturer=lecturer())))  # binds nobody
    refusal = ask(wen, starts="16:30", place_words="东一祠堂", status=422)
    assert "15:00–17:00已有安排，请换个时间，或另请一位。" in refusal
    assert "樵西村" not in refusal
    assert "（樵西村“一名老党员的入党故事”）" in ask(visitor("zhou"), guest="西樵中学", place_words="礼堂", status=422)
    ask(wen, starts="17:00")
    ask(wen, CHENG, starts="17:00")  # the same hall is only a warning
    ask(wen, starts="13:00")
    visitor("hebo").post(lecture_path(event, "refusal"), reason="有事")
    ask(wen)


def test_a_school_without_an_account_is_a_guest_for_whom_nobody_of_ours_is_told(visitor, in_db):
    zhou = visitor("zhou")
    assert zhou.open(NEW).form(NEW)["fields"]["place_words"] == "", "the office has no hall"
    assert "请写明是哪个单位请的。" in ask(zhou, CHENG, place_words="礼堂", status=422)
    event = ask(zhou, CHENG, place_words="礼堂", guest="西樵中学")
    edit = lecture_path(event, "edit")
    assert not {"unit_id", "guest"} & set(zhou.open(edit).form(edit)["fields"]), "who listens is settled"
    zhou.fill_in(event, lecture_path(event, "acceptance"))

    assert in_db(lambda: (behind(event).layer, audience_text(behind(event)))) == (Layer.TOWN, "西樵中学")
    assert "读懂党章" not in zhou.open(f"{NEW}?lecturer=1")
    for beside in ("text", "poster", "replies", "sign-in-sheet"):
        assert "读懂党章" in zhou.open(f"{event}/{beside}"), beside
    zhou.fill_in(f"{event}/edit", title="读懂党章（初二）", audience_units=None)
    assert "读懂党章" not in visitor("mai").open(f"/calendar?day={DAY}"), "an edit makes it nobody else's"
    event = ask(zhou, unit_id=in_db(lambda: unit_named("樵西村").id), guest="西樵中学", place_words="礼堂")
    assert in_db(lambda: audience_text(behind(event))) == "樵西村党员", "a chosen unit listens, whatever the guest"
    assert "西樵中学请您讲课" in visitor("hebo").open("/calendar/bell")


def test_of_a_lecture_at_a_school_no_minutes_with_our_roll_are_begun(visitor, hold):
    for guest, begins in (("", True), ("西樵中学", False)):
        key = hold("西樵镇", today(), starts="0:00", ends="0:30", guest=guest)
        assert ("开始记录" in visitor("zhou").open(f"/calendar/events/{key}")) is begins, guest


def test_what_cannot_be_is_answered_beside_its_field(visitor):
    jie, past = visitor("jie"), soon(-3)
    for said in (
        {"topic": "1:没有这课", "starts": "25:00", "place_words": "", "contact_phone": "打我手机"},
        {"day": "昨天以前"},
        {"day": past},
        {"ends": "14:00"},
    ):
        refusal = ask(jie, status=422, **said)
        assert [name for name in said if f'id="{name}-error"' not in refusal] == [], said


def test_a_lecture_has_a_theme_of_its_year_and_lies_ahead(person):
    one(Theme, name="听红色党课").until_year = 2029
    start = at(date(2030, 1, 1), "7:00")
    plan = blank_lecture(None, guest="西樵中学", starts_at=start, ends_at=start + ONE_DAY)
    assert plan.theme.name == "做红色达人"
    with pytest.raises(RuleBroken, match="07:00已经过了"):
        ask_lecturer(replace(plan, title="村史", lecturer=lecturer()), drawn_from=None, by=person("lin"), at=start)


def test_a_lecturer_accepts_no_second_booking_that_was_planned_meanwhile(visitor, in_db):
    event = asked(in_db)
    with in_db:
        published("东一", DAY, starts="16:00", ends="17:00", lecturer=lecturer())
    answer = visitor("hebo").post(lecture_path(event, "acceptance"))
    assert (answer.status, "16:00–17:00已有安排（东一" in answer) == (409, True)


def test_the_desks_say_what_a_lecture_waits_for_until_its_last_day(draw_up, publish, person, todo):
    event = ask_lecturer(
        draw_up("樵西村", DAY, title="村史", lecturer=lecturer()), drawn_from=None, by=person("jie"), at=now()
    )

    def told(days=0):
        event.day, event.last_day = soon(days - 1), soon(days)
        return [f"{login} {title}" for login in ("jie", "lin", "wen") for title, *_ in todo(login, "村史")]

    assert (told(), told(-1), has_left(lecturer())) == (["lin 等讲师答复：村史"], [], False)
    cancelled = publish("樵西村", DAY, title="村史", lecturer=lecturer())
    excuse(cancelled, "何炳坤")
    cancel_event(cancelled, "停办")
    member("何炳坤").standing = Standing.DIED
    assert (told(), told(-1), has_left(lecturer())) == (["jie 讲师已不在，请另请一位：村史"], [], True)
    decline_lecture(event, "有事", by=person("lin"))
    assert (told(), told(-1), event.version) == (["jie 讲师不能来：村史"], [], 2)
    with pytest.raises(RuleBroken, match="已经答复过了"):
        decline_lecture(event, "有事", by=person("lin"))


def test_several_lectures_are_one_line_of_the_desk_that_leads_to_the_earliest(draw_up, person, todo):
    for days, title in ((9, "村史"), (8, "党章"), (7, "村史")):
        plan = draw_up("樵西村", soon(days), title=title, lecturer=one(Lecturer, name="程晓岚"))
        event = ask_lecturer(plan, drawn_from=None, by=person("jie"), at=now())
    earliest = ("村史、党章", f"/calendar/events/{event.id}", soon(7))
    assert todo("lin", "讲师") == [("3 次讲课等讲师答复", *earliest)]
    db.session.execute(update(Event).values(lecturer_id=None))
    assert todo("jie", "讲师") == [("3 次活动的讲师不能来", *earliest)]


def test_only_the_lecturers_own_leave_for_this_event_and_day_counts(publish):
    event, other = (publish("东一", DAY, lecturer=lecturer(), wants_reply=True) for _ in range(2))
    excuse(event, "罗耀祥")
    one(Lecturer, name="程晓岚").member_id = member("罗耀祥").id
    excuse(other, "何炳坤")
    assert (excuse_of_lecturer(event), excuse_of_lecturer(other).reason) == (None, "外出务工")
    move_event(other, other.ends_at, other.ends_at + timedelta(hours=1), "等他")
    assert excuse_of_lecturer(other) is None
    excuse(other, "何炳坤")
    assert excuse_of_lecturer(other)
    with pytest.raises(RuleBroken, match="没有通知谭永福"):
        excuse(event, "谭永福")


def test_each_who_keeps_the_event_answers_only_for_lecturers_without_an_account(visitor, in_db):
    jie = visitor("jie")
    event = asked(in_db)
    assert jie.post(lecture_path(event, "acceptance")).status == 403
    with in_db:
        hebo = account("hebo")
        hebo.disabled_at, hebo.disabled_reason = now(), "停用"
    jie.post(lecture_path(event, "acceptance"), status=303)
