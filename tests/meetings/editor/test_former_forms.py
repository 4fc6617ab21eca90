"""The forms of earlier releases, posted with the fields that they had."""

import pytest

from tests.calendar.helpers import published
from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import kinds_of, loaded
from tests.support.cast import unit
from tests.support.days import ago

CRITICISM = "李丽华：何炳坤开展批评不够大胆。"
PAPER = "/meetings/1/confirmation/paper"


def an_event():
    return published("东一", ago(1), kinds=("members_meeting",), place_words="祠堂").id


def write(recorder, text):
    fields = {"item1-title": "会议内容", "item1-text": text, "item1-version": 1}
    recorder.post("/meetings/1/items/1", status=303, **fields)


def mark_each_present(recorder, in_db, key=1):
    marks = in_db(lambda: {f"m{line.member_id}-presence": "present" for line in loaded(key).attendance})
    recorder.post(f"/meetings/{key}/attendance", status=303, act="save", shown="", **marks)


def sign(recorder, path=PAPER):
    recorder.post(path, status=303, seen=recorder.open(path).form(path)["fields"]["seen"], signed_on="今天")


@pytest.mark.parametrize(
    ("text", "then", "state"),
    [
        ("地点：祠堂。商量修路。", "/meetings/1", "awaiting"),
        (CRITICISM, "/meetings/1", "awaiting"),
        ("关树根请假。", "/meetings/1/check", "draft"),
        ("讨论修路，赞成9票。", "/meetings/1/check", "draft"),
    ],
)
def test_values_from_the_legacy_start_form_are_treated_as_confirmed(text, then, state, visitor, in_db):
    feng = visitor("feng")
    values = in_db(lambda: {"units": unit("东一").id, "kinds": kinds_of("members_meeting")[0].id})
    feng.post("/meetings/new", status=303, **values, day="昨天", starts="19:30", ends="21:00", place="祠堂", text=text)
    feng.post("/meetings/1/absences", status=303, act="rest", shown="")
    assert feng.post("/meetings/1/confirmation/request").location == then
    with in_db:
        meeting = loaded(1)
        assert (meeting.state.value, meeting.chair_name, meeting.sitting.minutes.text) == (state, "温家兴", text)
        assert meeting.sitting.minutes.is_criticism is (text == CRITICISM)


def test_legacy_start_form_uses_the_event_place_and_makes_the_secretary_chair(visitor, in_db):
    event = in_db(an_event)
    feng = visitor("feng")
    feng.post(f"/meetings/start/{event}", status=303)
    write(feng, "修路")
    feng.post("/meetings/1/attendance", status=303, act="rest", shown="")
    assert feng.post("/meetings/1/confirmation/request").location == "/meetings/1"
    assert in_db(lambda: (loaded(1).sitting.place, loaded(1).chair_name)) == ("祠堂", "温家兴")


@pytest.mark.parametrize("text", ["商量修路。", CRITICISM])
def test_record_of_an_event_can_be_started_and_finalised_with_the_legacy_forms(text, visitor, in_db):
    feng = visitor("feng")
    feng.post(f"/meetings/start/{in_db(an_event)}", status=303)
    mark_each_present(feng, in_db)
    write(feng, text)
    sign(feng)
    with in_db:
        meeting = loaded(1)
        assert (meeting.state.value, meeting.sitting.place, meeting.chair_name) == ("final", "祠堂", "温家兴")
        assert meeting.sitting.minutes.is_criticism is (text == CRITICISM)


def test_differences_are_still_checked_after_using_the_legacy_attendance_button(visitor, in_db):
    feng = Clerk(visitor("feng"), f"/calendar/events/{in_db(an_event)}").press("开始记录").visitor
    write(feng, "何炳坤主持。商量修路。")
    feng.post("/meetings/1/attendance", status=303, act="rest", shown="")
    check = Clerk(feng, PAPER)
    assert check.differences == ["1. 主持人|何炳坤主持|温家兴"]
    check.press("改为何炳坤")
    sign(feng)
    assert in_db(lambda: (loaded(1).state.value, loaded(1).chair_name)) == ("final", "何炳坤")


def test_each_branch_of_a_joint_meeting_can_sign(visitor, in_db):
    wen = visitor("wen")
    values = in_db(lambda: {"units": [unit("东一").id, unit("东二").id], "kinds": kinds_of("party_day")[0].id})
    wen.post("/meetings/new", status=303, **values, day="昨天", starts="19:30", place="祠堂", text="商量修路。")
    wen.fill_in("/meetings/2/minutes", "/meetings/2/facts", act="save", chair_name="温家兴")  # 东二 has no 书记
    for key in (1, 2):
        mark_each_present(wen, in_db, key)
        sign(wen, f"/meetings/{key}/confirmation/paper")
    assert in_db(lambda: [loaded(key).state.value for key in (1, 2)]) == ["final", "final"]


@pytest.mark.parametrize(
    ("text", "questions"),
    [
        ("支部党员大会会议记录\n时间：{day}\n商量修路。", []),
        ("支部党员大会记录\n传达镇党委{day}的通知。", ["1. 时间"]),
        ("支部党员大会记录\n商量修路。\n上次会议时间：{day}", ["1. 时间"]),
        ("主题党日筹备会记录\n时间：{day}", ["1. 类别"]),
        ("支部党员大会记录\n时间：{day}\n地点：榕树下\n主持人：何炳坤", ["1. 地点", "2. 主持人"]),
    ],
)
def test_values_guessed_by_the_legacy_form_need_confirmation_before_finalising(text, questions, visitor, in_db):
    branch = in_db(lambda: unit("东一").id)
    feng, text = visitor("feng"), text.format(day=f"{ago(9).month}月{ago(9).day}日")
    feng.post("/meetings/new", status=303, units=branch, day="", starts="19:30", place="祠堂", text=text)
    feng.post("/meetings/1/absences", status=303, act="rest", shown="")
    assert feng.post("/meetings/1/confirmation/request").location == f"/meetings/1{'/check' if questions else ''}"
    check = Clerk(feng, PAPER)
    assert [difference.partition("|")[0] for difference in check.differences] == questions
    for _ in questions:
        check.press("记录无误")
    sign(feng)
    assert in_db(lambda: (loaded(1).state.value, loaded(1).day)) == ("final", ago(9))


def test_warning_about_a_guessed_day_disappears_once_the_day_is_corrected(visitor, in_db):
    feng, text = visitor("feng"), f"党课记录\n传达{ago(9)}的通知。"
    feng.post("/meetings/new", status=303, units=in_db(lambda: unit("东一").id), place="祠堂", text=text)
    assert "推测" in feng.open("/meetings/1/check")
    feng.fill_in("/meetings/1/minutes", "/meetings/1/facts", act="save", day="昨天")
    assert "推测" not in feng.open("/meetings/1/check")


def test_start_form_never_takes_the_day_or_kind_from_the_text_silently(visitor):
    feng = Clerk(visitor("feng"), "/meetings/new").paste(f"党课记录\n时间：{ago(9)}")
    buttons = feng.tree.get_element_by_id("main").xpath(".//*[@type='submit'] | .//button[not(@type)]")
    assert {button.get("name") for button in buttons} == {"begin", "act", "offer", "pictures_are"}
    feng.press("开始记录", day="")
    assert ("请选择或者填写日期。" in feng.page, "请选择会议类别。" in feng.page) == (True, True)
