"""The summary of a record that is begun from an event: its values, their sources, and the event's photographs."""

import re
from io import BytesIO

import pytest

from tests.calendar.answers import answer, excuse
from tests.calendar.helpers import loaded as loaded_event
from tests.calendar.helpers import publish_topic, published
from tests.files.samples import photograph
from tests.meetings.helpers import loaded
from tests.support.cast import account, member
from tests.support.days import ago
from xiqiao.calendar.replies.arrivals import arrive
from xiqiao.calendar.replies.participants import expected_people
from xiqiao.core.clock import now

PAGE = "/meetings/1/minutes"
SECRETARY, AWAY, ONLINE, ON_LEAVE = "温家兴", "黄国权", "何炳坤", "李丽华"
COLOURS = ("red", "green", "blue", "teal", "navy", "olive", "purple", "orange")


class Day:
    """Yesterday's party day of 东一, and its clerk. The day has an online member, one on leave, and one who is away."""

    def __init__(self, visitor, in_db):
        self.clerk, self.in_db = visitor("feng"), in_db
        self.id = in_db(self._plan)
        self.path = f"/calendar/events/{self.id}"

    def _plan(self):
        publish_topic(ago(1), "学雷锋")
        event = published("东一", ago(1), wants_reply=True, place_words="祠堂", online="腾讯会议 123", own_topic="春耕")
        excuse(event, ON_LEAVE, "住院", is_copied=True)
        answer(event, ONLINE, is_online=True, is_on_behalf=True, is_copied=True)
        return event.id

    def tick_all(self, *missing):
        def tick():
            event = loaded_event(self.id)
            came = (each for each in expected_people(event) if each.name not in (AWAY, ONLINE, ON_LEAVE, *missing))
            arrive(event, *came, by=account("feng"), at=now())

        self.in_db(tick)

    def begin(self, text="一、学习全会公报。"):
        self.clerk.post(f"/meetings/start/{self.id}", status=303)
        self.clerk.fill_in(PAGE, "/meetings/1/items/1", **{"item1-text": text})

    def summary(self, query=""):
        page = self.clerk.open(PAGE + query)
        return page.words.partition("先填好的")[2].partition("都对")[0] if 'id="stated"' in page else ""

    def confirm(self, page=None, status=303, **values):
        page = page or self.clerk.open(PAGE)
        (action,) = (form["action"] for form in page.document.forms if form["fields"].get("question") == "stated")
        rows = re.search(r'value="([^"]+)">都对', page.html)[1]
        self.clerk.submit(page, action, status=status, value=rows, **values)

    def add_photographs(self, *colours):
        files = [(BytesIO(photograph(colour)), f"{colour}.jpg") for colour in colours]
        self.clerk.post(f"{self.path}/photographs", status=303, photograph=files)

    def marks(self, *names):
        rows = self.in_db(lambda: {line.name: (line.presence, line.absence) for line in loaded(1).attendance})
        return [tuple(value and value.label for value in rows[name]) for name in names]

    def photographs(self):
        return self.in_db(lambda: [each.file.name for each in loaded(1).files if each.is_photograph])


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
    for words in ("村委会 原文", "主持人 冯月好 原文", "防汛 原文"):
        assert words in summary
    assert "腾讯会议" not in summary
    day.confirm()
    assert day.marks(ONLINE, AWAY) == [("缺席", "因事"), ("缺席", "因病")]
    assert in_db(lambda: loaded(1).sitting.online) == ""


@pytest.mark.parametrize("head", ["应到10人，实到10人。", "应到10人，实到5人。", "缺席：潘秀珍（因病）"])
def test_attendance_is_asked_if_the_text_contradicts_the_ticks(day, head):
    day.tick_all()
    day.begin(f"地点：祠堂\n{head}\n一、学习。")
    assert ("主持人" in day.summary(), "到会" in day.summary()) == (True, False)
    assert "7 人已登记到场" in day.clerk.open(PAGE).words


def test_replies_without_ticks_propose_no_attendance(day):
    day.begin()
    assert ("主持人" in day.summary(), "到会" in day.summary()) == (True, False)
    assert f"记为线上，没有参加的请勾选：{ONLINE}" in day.clerk.open(PAGE).words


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


def test_first_six_photographs_go_into_the_record(day):
    day.add_photographs(*COLOURS)
    day.begin()
    assert "这 6 张照片" in day.summary()
    day.confirm()
    assert (day.photographs(), day.summary()) == ([f"{colour}.jpg" for colour in COLOURS[:6]], "")


def test_declined_photographs_stay_out_and_a_later_one_brings_the_row_up_again(day):
    day.add_photographs(*COLOURS[:7])
    day.begin()
    day.confirm(photographs=None)
    assert (day.photographs(), day.summary()) == ([], "")
    day.add_photographs("orange")
    assert "这 1 张照片" in day.summary()
    day.confirm()
    assert day.photographs() == ["orange.jpg"]
    assert "不收入记录" not in day.clerk.open(day.path)
