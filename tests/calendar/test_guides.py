"""月度指引: written and published by the office, taken into an event once."""

from datetime import date

import pytest

from tests.actions import cancel_event, plan_event
from xiqiao.calendar import desk
from xiqiao.calendar.guides import publish_guide, save_guide, take_guide, withdraw_guide
from xiqiao.calendar.month_copying import copy_month
from xiqiao.core.clock import now
from xiqiao.core.exceptions import RuleBroken

SAID = {
    "topic": "学党史、办实事",
    "acts": "重温入党誓词\n\n交纳党费",
    "readings": "上级印发的材料",
    "headings": "传达学习\n民主议事",
    "source": "镇党建办月度安排",
}
YEAR, MONTH = 2029, 5


@pytest.fixture
def write(person):
    def make(drawn_from=None, **said):
        return save_guide(YEAR, MONTH, {**SAID, **said}, drawn_from=drawn_from, by=person("zhou"))

    return make


@pytest.fixture
def guide(write, person):
    made = write()
    publish_guide(made, by=person("zhou"), at=now())
    return made


def test_the_office_is_told_in_time_of_a_month_that_has_none(visitor, monkeypatch):
    zhou, path = visitor("zhou"), f"/calendar/guides/{YEAR}/{MONTH}"
    zhou.fill_in(f"{path}/edit", **SAID)
    zhou.fill_in(path, f"{path}/publication")
    for day, said in ((date(YEAR, 5, 24), False), (date(YEAR, 5, 25), True), (date(YEAR, 6, 30), False)):
        monkeypatch.setattr(desk, "today", lambda day=day: day)
        assert ("6月指引还没有发布" in zhou.open("/")) is said, day


def test_it_is_published_once_and_may_still_be_changed(guide, write, person):
    with pytest.raises(RuleBroken, match="已经发布"):
        publish_guide(guide, by=person("zhou"), at=now())
    assert write(drawn_from=guide.version, topic="改一改").published_at is not None
    assert write(drawn_from=guide.version, topic="改一改").version == 3, "the same again changes nothing"
    withdraw_guide(guide, by=person("zhou"))
    with pytest.raises(RuleBroken, match="还没有发布"):
        withdraw_guide(guide, by=person("zhou"))


def test_taken_into_an_event_it_stands_below_what_the_event_said(guide, draw_up, person):
    event = plan_event(draw_up(content="先点名"))
    take_guide(event, guide, by=person("feng"), at=now())
    parts = "规定动作：\n1. 重温入党誓词\n2. 交纳党费\n学习内容：\n1. 上级印发的材料\n议程：\n1. 传达学习\n2. 民主议事"
    assert event.content == f"先点名\n本月主题：学党史、办实事\n{parts}"
    copies = copy_month(event.unit, event.day.replace(day=1), date(YEAR + 20, 6, 1), by=person("feng"), at=now())
    assert "先点名" in [copy.content for copy in copies], "another month has another guide"
    assert (event.guide_id, event.version) == (guide.id, 2)
    assert event.changed_at > event.created_at, "or its plan, come again, would write over it"
    with pytest.raises(RuleBroken, match="已经取用过"):
        take_guide(event, guide, by=person("feng"), at=now())


def test_what_is_cancelled_takes_no_guide(guide, publish, person):
    event = publish()
    cancel_event(event, "停办")
    with pytest.raises(RuleBroken, match="不能再改"):
        take_guide(event, guide, by=person("feng"), at=now())


def test_a_new_month_begins_with_what_the_last_guide_asked_each_month(visitor):
    zhou = visitor("zhou")

    def drawn(month):
        path = f"/calendar/guides/2029/{month}/edit"
        return zhou.open(path).form(path)["fields"]

    zhou.fill_in("/calendar/guides/2029/5/edit", **SAID)
    assert {name: drawn(12)[name] for name in SAID} == {**SAID, "topic": "", "readings": ""}
    assert drawn(4)["acts"] != SAID["acts"]
