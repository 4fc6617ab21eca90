"""五个走进: asking a lecturer, who answers, and what others learn of a booking."""

from datetime import timedelta

import pytest

from tests.actions import cancel_event, move_event, plan_event
from tests.calendar.answers import excuse
from tests.calendar.conftest import coming_day_off, drawn_up, events_of, loaded, published, week_without_holiday
from tests.cast import account, member, one
from xiqiao.accounts.grant_queries import with_grants
from xiqiao.calendar.bookings import CLASHES_SHOWN
from xiqiao.calendar.event_plan import audience_text
from xiqiao.calendar.lectures import ask_lecturer, decline_lecture
from xiqiao.calendar.models import EventState, Layer
from xiqiao.calendar.recurrence import Repeat, RepeatRule
from xiqiao.calendar.replies import excuse_of_lecturer
from xiqiao.calendar.series import new_series
from xiqiao.calendar.series_actions import plan_series
from xiqiao.calendar.working_days import Shift
from xiqiao.core.clock import now, today
from xiqiao.core.desk import lines_of
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.models import Standing
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Lecturer, Place

NEW, DAY = "/calendar/lectures/new", week_without_holiday(20)
HEBO, CHENG = "何炳坤：一名老党员的入党故事", "程晓岚：读懂党章"


def ask(person, topic=HEBO, status=303, **said):
    """Press 发给讲师 with these answers; the address of the event that was made, or the page that refused."""
    form, words = person.open(NEW), topic.partition("：")[2]
    value = next((each["value"] for each in form.document.all("option") if each["value"].endswith(f":{words}")), topic)
    said = {"topic": value, "day": DAY.isoformat(), "starts": "15:00", **said}
    answer = person.submit(form, NEW, **said, status=status)
    return answer.location if status == 303 else answer


def lecture_path(event, part):
    """The address of a part of the lecture: `acceptance`, `refusal`, `edit`."""
    return f"{event.replace('events', 'lectures')}/{part}"


def asked(in_db, **said):
    """The same of 樵西村, by the action."""

    def act():
        hebo = one(Lecturer, name="何炳坤")
        jie = with_grants(account("jie"), today())
        told = {"title": HEBO.partition("：")[2], "starts": "15:00", "ends": "17:00", **said}
        return ask_lecturer(drawn_up("樵西村", DAY, lecturer=hebo, **told), drawn_from=None, by=jie, at=now()).id

    return f"/calendar/events/{in_db(act)}"


def test_a_clerk_names_lecturer_day_and_hour_and_the_rest_is_known(visitor, in_db):
    jie, hebo = visitor("jie"), visitor("hebo")
    assert "放假，还是这一天吗" in ask(jie, day=coming_day_off(), status=422)
    ask(jie, status=200, **{"turn-to": f"{DAY:%Y-%m}"})
    event = ask(jie, contact_phone="13800000001")
    assert "13800000001" in hebo.open(event)
    assert "等讲师答复" in jie.open(event)

    def facts():
        made = loaded(int(event.rsplit("/")[-1]))
        return (
            made.state,
            made.place_label,
            made.ends_at - made.starts_at,
            made.theme.name,
            made.contact,
            made.kinds[0].key,
            audience_text(made),
        )

    known = (
        EventState.DRAFT,
        "樵西村党群服务中心",
        timedelta(hours=2),
        "听红色党课",
        "区文杰",
        "party_lecture",
        "樵西村党员",
    )
    assert in_db(facts) == known
    for path in ("/", "/calendar/bell", "/calendar/lectures"):
        assert "请您讲课" in hebo.open(path) or path == "/calendar/lectures", path
        assert event in {link["href"] for link in hebo.open(path).document.all("a")}, path
    assert "请答复能不能来" in hebo.open("/calendar/bell")
    assert "等讲师答复：" in visitor("lin").open("/")
    assert "能来吗？" in hebo.open(event)
    visitor("mai").open(event, status=404)


def test_many_bookings_of_the_place_do_not_hide_that_of_the_lecturer(in_db):
    with in_db:
        hall = one(Place, name="听音湖广场")
        for _ in range(CLASHES_SHOWN):
            published("东一", DAY, place=hall)
    asked(in_db)
    with pytest.raises(RuleBroken, match="已有安排"):
        asked(in_db, place=in_db(lambda: one(Place, name="听音湖广场")))


def test_while_the_lecturer_has_not_answered_there_is_nothing_to_publish(visitor, in_db):
    jie, hebo = visitor("jie"), visitor("hebo")
    event = asked(in_db)
    page = jie.open(event)
    assert ("换时间或讲师" in page, "不请了" in page, f"{event}/publication" in page) == (True, True, False)
    hebo.fill_in(event, lecture_path(event, "refusal"), reason="有事")
    jie.fill_in(event, f"{event}/removal")
    jie.open(event, status=404)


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


def test_a_lecturer_accepts_the_hour_that_the_page_showed_or_is_asked_again(visitor, in_db):
    jie, hebo = visitor("jie"), visitor("hebo")
    event = asked(in_db)
    old = hebo.open(event)
    jie.fill_in(lecture_path(event, "edit"), day=str(DAY + timedelta(days=1)))
    for answer in ("acceptance", "refusal"):
        assert "活动改到了" in hebo.submit(old, lecture_path(event, answer), reason="有事", status=409)
    hebo.fill_in(event, lecture_path(event, "acceptance"))


def test_asking_a_lecturer_keeps_a_branch_within_the_days_that_its_village_gave(visitor, in_db):
    with in_db:
        series = new_series(
            drawn_up("樵东村", DAY),
            RepeatRule(Repeat.WEEKLY, weekday=DAY.weekday()),
            shift=Shift.KEEP,
            since=DAY,
            until=DAY,
            starts_minute=900,
            ends_minute=960,
            units=[one(Unit, short_name="东一")],
            window_days=2,
            is_published=False,
        )
        [draft] = events_of(plan_series(series, by=None, at=now(), today=today()))
        path, too_late = f"/calendar/lectures/{draft.id}/edit", draft.day + timedelta(days=7)
    feng = visitor("feng")
    page = feng.open(path)
    topic = next(option["value"] for option in page.document.all("option") if option["value"].endswith(":读懂党章"))
    answers = {"topic": topic, "day": str(too_late), "place_words": "祠堂", "is_off": "y"}
    assert "之间的日子" in feng.submit(page, path, **answers, status=422)


def test_declined_whoever_asked_is_told_and_asks_somebody_else_with_the_same_words(visitor):
    jie, hebo = visitor("jie"), visitor("hebo")
    event = ask(jie, content="有投影")
    decline = lecture_path(event, "refusal")
    assert "请写明原因。" in hebo.fill_in(event, decline, status=422)
    assert hebo.fill_in(event, decline, reason="那天住院").location == "/calendar/lectures"
    assert "讲师不能来：一名老党员的入党故事" in jie.open("/")
    assert "何炳坤不能来：那天住院" in jie.open(event)
    assert f'"{event}"' in jie.open("/calendar/lectures")
    hebo.open(event, status=404)
    jie.fill_in(f"{event}/edit", teaching="对照党章议一议")
    again = lecture_path(event, "edit")
    page = jie.open(again)
    fields = page.form(again)["fields"]
    assert (fields["day"], fields["starts"], fields["content"]) == (DAY.isoformat(), "15:00", "有投影")
    assert fields["ends"] == ""
    cheng = next(each["value"] for each in page.document.all("option") if each["value"].endswith(":读懂党章"))
    jie.submit(page, again, topic=cheng, status=303)
    assert "请程晓岚讲课，打电话问好后在这里代答。" in jie.open(event)
    jie.fill_in(event, lecture_path(event, "acceptance"))
    page = visitor("mai").open(event)
    assert ("读懂党章" in page, "对照党章议一议" in page) == (True, True)


def test_a_lecturer_who_cannot_come_after_all_tells_those_who_asked_and_may_come_again(visitor, hold, in_db):
    jie, hebo = visitor("jie"), visitor("hebo")
    lecturer = in_db(lambda: one(Lecturer, name="何炳坤"))
    event = f"/calendar/events/{hold('樵西村', DAY, title='村里的变化', lecturer=lecturer)}"
    assert "这次由您主讲。" in hebo.open(event)
    hebo.fill_in(event, f"{event}/reply", answer="excused", reason="那天住院")
    assert "您说了不能来：那天住院。" in hebo.open(event)
    assert "讲师不能来：村里的变化" in jie.open("/")
    assert "何炳坤不能来：那天住院" in jie.open(event)
    for other, path in (("mai", event), ("feng", event), ("feng", "/")):
        assert "住院" not in visitor(other).open(path), (other, path)
    hebo.fill_in(event, f"{event}/reply", answer="attend")
    assert "这次由您主讲。" in hebo.open(event)
    assert "不能来" not in jie.open("/")


def test_asked_twice_for_one_hour_the_other_hour_is_named_and_not_who_asked(visitor, in_db):
    wen, event = visitor("wen"), asked(in_db)
    in_db(
        lambda: plan_event(drawn_up("东二", DAY, ends="20:00", lecturer=one(Lecturer, name="何炳坤")))
    )  # binds nobody
    refusal = ask(wen, starts="16:30", place_words="东一祠堂", status=422)
    assert "15:00–17:00已有安排，请换个时间，或另请一位。" in refusal
    assert "樵西村" not in refusal
    fields = refusal.form(NEW)["fields"]
    assert (fields["starts"], fields["place_words"], fields["topic"][-10:]) == ("16:30", "东一祠堂", HEBO[-10:])
    assert "（樵西村“一名老党员的入党故事”）" in ask(visitor("zhou"), guest="西樵中学", place_words="礼堂", status=422)
    ask(wen, starts="17:00")
    ask(wen, CHENG, starts="17:00")  # the same hall is only a warning
    hebo = visitor("hebo")
    hebo.fill_in(event, lecture_path(event, "refusal"), reason="有事")
    ask(visitor("liang"), starts="15:00")


def test_a_school_without_an_account_is_a_guest_for_whom_nobody_of_ours_is_told(visitor, in_db):
    zhou = visitor("zhou")
    assert "请写明是哪个单位请的。" in ask(zhou, CHENG, place_words="礼堂", status=422)
    event = ask(zhou, CHENG, place_words="礼堂", guest="西樵中学")
    zhou.fill_in(event, lecture_path(event, "acceptance"))

    def facts():
        made = loaded(int(event.rsplit("/")[-1]))
        return made.layer, [part.part.value for part in made.parts]

    assert in_db(facts) == (Layer.TOWN, ["holder"])
    assert "西樵中学" in zhou.open(f"/calendar/lectures?day={DAY}")
    assert "读懂党章" not in zhou.open(f"{NEW}?lecturer={in_db(lambda: one(Lecturer, name='何炳坤').id)}")
    assert "读懂党章" in zhou.open(f"/calendar/month/{DAY.year}/{DAY.month}?day={DAY}")
    mai = visitor("mai")
    assert "读懂党章" not in mai.open(f"/calendar?day={DAY}&scope=mine")
    assert "西樵中学" in mai.open(event)
    for beside in ("text", "poster", "replies", "sign-in-sheet"):
        assert "读懂党章" in zhou.open(f"{event}/{beside}"), beside
    zhou.fill_in(f"{event}/edit", title="读懂党章（初二）", audience_units=None)
    assert "读懂党章" not in mai.open(f"/calendar?day={DAY}&scope=mine"), "an edit makes it nobody else's"
    assert "西樵中学" in mai.open(event)


def test_of_a_lecture_at_a_school_no_minutes_with_our_roll_are_begun(visitor, hold):
    for guest, begins in (("", True), ("西樵中学", False)):
        key = hold("西樵镇", today(), starts="0:00", ends="0:30", guest=guest)
        assert ("开始记录" in visitor("zhou").open(f"/calendar/events/{key}")) is begins, guest


def test_what_cannot_be_is_answered_beside_its_field(visitor):
    jie, past = visitor("jie"), (today() - timedelta(days=3)).isoformat()
    for said in (
        {"topic": "1:没有这课", "starts": "25:00", "place_words": "", "contact_phone": "打我手机"},
        {"day": "昨天以前"},
        {"day": past},
        {"ends": "14:00"},
    ):
        refusal = ask(jie, status=422, **said)
        assert [name for name in said if f'id="{name}-error"' not in refusal] == [], said


def test_a_lecturer_accepts_no_second_booking_that_was_planned_meanwhile(visitor, in_db):
    event = asked(in_db)
    with in_db:
        published("东一", DAY, starts="16:00", ends="17:00", lecturer=one(Lecturer, name="何炳坤"))
    answer = visitor("hebo").post(lecture_path(event, "acceptance"))
    assert (answer.status, "16:00–17:00已有安排（东一" in answer) == (409, True)


def test_the_desks_say_what_a_lecture_waits_for_until_its_last_day(app, draw_up, publish, person):
    lecturer = one(Lecturer, name="何炳坤")
    event = ask_lecturer(
        draw_up("樵西村", DAY, title="村史", lecturer=lecturer), drawn_from=None, by=person("jie"), at=now()
    )

    def told(days=0):
        event.day = event.last_day = today() + timedelta(days=days)
        with app.test_request_context():
            titles = [line.title for login in ("jie", "lin") for line in lines_of(person(login))]
        return [title.removesuffix("：村史") for title in titles if title.endswith("：村史")]

    assert (told(), told(-1)) == (["等讲师答复"], [])
    cancelled = publish("樵西村", DAY, title="村史", lecturer=lecturer)
    excuse(cancelled, "何炳坤")
    cancel_event(cancelled, "停办")
    member("何炳坤").standing = Standing.DIED
    assert (told(), told(-1), cancelled.is_coming(now())) == (["讲师已不在，请另请一位"], [], False)
    decline_lecture(event, "有事", by=person("lin"))
    assert (told(), told(-1), event.version) == (["讲师不能来"], [], 2)


def test_only_the_lecturers_own_leave_for_this_event_and_day_counts(publish):
    lecturer = one(Lecturer, name="何炳坤")
    event, other = (publish("东一", DAY, lecturer=lecturer, wants_reply=True) for _ in range(2))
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
    assert visitor("mai").post(lecture_path(event, "acceptance")).status == 404
    with in_db:
        hebo = account("hebo")
        hebo.disabled_at, hebo.disabled_reason = now(), "停用"
    jie.post(lecture_path(event, "acceptance"), status=303)


def test_a_chosen_unit_listens_even_if_a_guest_is_named(visitor, in_db):
    village_id = in_db(lambda: one(Unit, short_name="樵西村").id)
    event = ask(visitor("zhou"), unit_id=village_id, guest="西樵中学", place_words="礼堂")
    assert in_db(lambda: audience_text(loaded(int(event.rsplit("/")[-1])))) == "樵西村党员"


def test_changing_an_online_request_keeps_its_place(visitor, in_db):
    event = asked(in_db, online="腾讯会议", place_words="祠堂")
    visitor("jie").fill_in(lecture_path(event, "edit"), contact="区文杰")
    assert in_db(lambda: loaded(int(event.rsplit("/")[-1])).place_label) == "祠堂，线上"
