"""The summary of a record that is begun from an event: its values, their sources, and the event's photographs."""

import pytest
from sqlalchemy import update

from tests.calendar.answers import excuse
from tests.calendar.helpers import loaded as loaded_event
from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.party_day import AWAY, ON_LEAVE, ONLINE, PAGE, SECRETARY, TO_SIGN, Day
from tests.meetings.helpers import loaded
from tests.support.cast import member
from xiqiao.calendar.guides.models import MonthlyGuide
from xiqiao.core.db import db


@pytest.fixture
def day(visitor, in_db):
    return Day(visitor, in_db)


def test_one_press_stores_the_plan_and_the_list_and_each_value_names_its_source(day, in_db):
    day.tick_all()
    day.begin()
    summary = day.summary()
    for words in (
        "祠堂 线上： 腾讯会议 123 活动安排的地点",
        f"{SECRETARY} 书记",
        "冯月好 录入人",
        "学雷锋；春耕 当月主题、本次主题",
        f"{AWAY}（外出务工）",
        f"{ON_LEAVE}（住院）",
        f"线上： {ONLINE} 其余 7 人到会",
        "登记的到场和回复；名册上的外出流动",
    ):
        assert words in summary
    assert day.marks(ONLINE, AWAY) == [(None, None), (None, None)]
    day.confirm()
    assert day.marks(ONLINE, AWAY) == [("线上", None), ("缺席", "外出务工")]
    facts = in_db(lambda: (loaded(1).sitting.online, loaded(1).chair_name, loaded(1).sitting.minutes.subjects))
    assert (facts, day.summary()) == (("腾讯会议 123", SECRETARY, "学雷锋；春耕"), "")


def test_pasted_text_comes_before_the_event_and_the_register(day, in_db):
    day.tick_all()
    day.begin(f"地点：村委会\n主持人：冯月好\n主题：防汛\n缺席：{AWAY}（因病）、{ONLINE}（因事）\n一、学习。")
    summary = day.summary()
    for words in ("村委会 线上： 腾讯会议 123 原文", "主持人 冯月好 原文", "防汛 原文"):
        assert words in summary
    day.confirm()
    assert day.marks(ONLINE, AWAY) == [("缺席", "因事"), ("缺席", "因病")]
    assert in_db(lambda: loaded(1).sitting.online) == "腾讯会议 123"


@pytest.mark.parametrize("head", ["应到10人，实到10人。", "应到10人，实到5人。", "缺席：潘秀珍（因病）"])
def test_attendance_is_asked_if_the_text_contradicts_the_ticks(day, head):
    day.tick_all()
    day.begin(f"地点：祠堂\n{head}\n一、学习。")
    assert ("主持人" in day.summary(), "到会" in day.summary()) == (True, False)
    assert "7 人已登记到场" in day.clerk.open(PAGE).words


def test_replies_without_ticks_propose_no_attendance(day):
    day.begin()
    assert ("主持人" in day.summary(), "到会" in day.summary()) == (True, False)
    assert Clerk(day.clerk, PAGE).ticked("online") == [f"{ONLINE} 线上"]


@pytest.mark.parametrize("query", ["", "?change=attendance"])
def test_secretary_who_was_not_ticked_is_not_proposed_as_chair(day, query):
    day.tick_all(SECRETARY)
    day.begin()
    assert ("地点" in day.summary(query), "主持人" in day.summary(query)) == (True, False)
    assert "默认：书记" not in day.clerk.open(PAGE + query).words


def test_press_is_refused_after_the_meeting_number_has_changed(day, in_db):
    day.begin()
    page = day.clerk.open(PAGE)
    in_db(lambda: setattr(loaded_event(day.id), "online", "腾讯会议 456"))
    day.confirm(page, status=409)
    assert in_db(lambda: loaded(1).sitting.place) == ""


@pytest.mark.parametrize("name", ["潘秀珍", ON_LEAVE])
def test_online_reply_after_a_tick_or_a_leave_is_proposed_instead_of_an_absence(day, in_db, name):
    day.tick_all()
    day.begin()
    key = in_db(lambda: member(name).id)
    day.clerk.fill_in(f"{day.path}/replies", chosen=key, act="online")
    assert day.marks(name) == [(None, None)]
    day.confirm()
    assert day.marks(name) == [("线上", None)]


def test_leave_without_a_reason_reads_as_a_leave_until_a_reason_follows(day, in_db):
    in_db(lambda: excuse(loaded_event(day.id), "潘秀珍", "", is_copied=True))
    day.tick_all("潘秀珍", "罗耀祥")
    day.begin()
    assert ("潘秀珍（请假）" in day.summary(), "罗耀祥（原因待选）" in day.summary()) == (True, True)
    key = in_db(lambda: member("潘秀珍").id)
    day.clerk.fill_in(f"{day.path}/replies", f"{day.path}/leave", member_id=key, reason="陪母亲住院")
    day.confirm()
    assert (day.note("潘秀珍"), day.gaps()) == ("陪母亲住院", ["罗耀祥"])


def test_denied_leave_is_stored_as_unexcused_alone_and_pointed_out(day, in_db):
    in_db(lambda: excuse(loaded_event(day.id), "潘秀珍", "", is_copied=True))
    day.tick_all("潘秀珍")
    day.begin()
    day.confirm()
    Clerk(day.clerk, PAGE).absent("潘秀珍", "未请假").press("保存", "attendance").press("都没有")
    assert (day.marks("潘秀珍"), day.note("潘秀珍")) == ([("缺席", "未请假")], "")
    assert "潘秀珍回复过请假，记的是未请假" in day.clerk.open(TO_SIGN).words


@pytest.mark.parametrize(("is_unticked", "mark"), [(False, ("缺席", "外出务工")), (True, ("出席", None))])
def test_away_member_is_ticked_as_absent_without_ticks_at_the_door(day, is_unticked, mark):
    day.begin()
    day.confirm()
    Clerk(day.clerk, PAGE).press("1 人" if is_unticked else "缺席 2 人，线上 1 人", "attendance")
    assert day.marks(AWAY, ONLINE) == [mark, ("线上", None)]


def test_later_theme_is_offered_once_beside_the_stored_one(day, in_db):
    day.tick_all()
    day.begin()
    day.confirm()
    Clerk(day.clerk, PAGE).press("都没有")
    day.change_topic("慰问环卫工")
    assert "学雷锋；慰问环卫工 记录里现在是：学雷锋；春耕" in day.summary()
    assert "主题还没有确认" in Clerk(day.clerk, TO_SIGN).page
    day.confirm()
    assert (day.topic(), day.summary()) == ("学雷锋；慰问环卫工", "")
    assert "登记签字并定稿" in day.clerk.open(TO_SIGN)


def test_theme_that_was_cleared_at_the_event_is_offered_once(day, in_db):
    in_db(lambda: db.session.execute(update(MonthlyGuide).values(published_at=None)))
    day.tick_all()
    day.begin()
    day.confirm()
    day.change_topic("")
    assert "不写 记录里现在是：春耕" in day.summary()
    day.confirm()
    assert (day.topic(), day.summary()) == ("", "")


def test_event_without_a_theme_offers_none_to_its_new_record(day, in_db):
    in_db(lambda: db.session.execute(update(MonthlyGuide).values(published_at=None)))
    day.change_topic("")
    day.tick_all()
    day.begin()
    assert ("地点" in day.summary(), "不写" in day.summary()) == (True, False)


@pytest.mark.parametrize(("question", "value", "topic"), [("subjects", "防汛", "防汛"), ("no_subject", "subjects", "")])
def test_recorders_own_answer_on_the_theme_stays(day, question, value, topic):
    day.begin()
    day.clerk.post("/meetings/1/answers", status=303, question=question, value=value)
    day.confirm()
    assert day.topic() == topic
    day.change_topic("慰问环卫工")
    assert bool(day.summary()) == (not topic)


def test_head_count_that_includes_an_away_member_takes_one_press_that_names_him(day):
    day.begin(f"地点：祠堂\n应到10人，实到9人，{ON_LEAVE}因病请假。\n一、学习。")
    assert f"其余 8 人到会（含登记了外出流动的{AWAY}）" in day.summary()
    day.confirm()
    assert day.marks(AWAY) == [("出席", None)]


def test_register_gives_no_reason_if_the_text_suggests_another(day):
    day.begin(f"地点：祠堂\n应到10人，实到8人\n缺席：{ON_LEAVE}（因病）、{AWAY}（陪老伴去医院看病）\n一、学习。")
    assert f"{AWAY}（原因待选）" in day.summary()
