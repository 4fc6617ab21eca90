"""What is sent to the groups of an act: everybody finds whether it is meant for them."""

from datetime import date

import pytest
from sqlalchemy import select

from xiqiao.calendar.act_models import Act, ActKind, ActState
from xiqiao.calendar.act_words import MOST_NAMED, Selection, message, selection_of, title_of
from xiqiao.calendar.date_format import short_day
from xiqiao.calendar.models import Event
from xiqiao.core.clock import start_of_day
from xiqiao.organisation.models import Unit

MANY = [f"{number}社" for number in range(MOST_NAMED + 1)]
TOLD = {
    "what": "1月5日主题党日",
    "title": "主题党日",
    "day": "2027-01-05",
    "hours": "",
    "where": "",
    "wants_reply": False,
}


def sent(there, elsewhere, state=ActState.UNDONE, parent_id=None, kind=ActKind.MOVE, lacking=(), **told):
    asked = {"told": TOLD | told, "by_days": 1, "signed": "党建办", "place_id": 0, "where": "礼堂"}
    at, undone_at = (start_of_day(date(2027, 1, day)) for day in (2, 3))
    unit = Unit(short_name="樵东村", parent_id=parent_id)
    act = Act(kind=kind, state=state, reason="台风", asked=asked, at=at, undone_at=undone_at, unit=unit)
    return message(act, there, elsewhere, lacking)


def test_each_act_and_its_undoing_say_all_that_people_need():
    old, new = (f"{short_day(date(2027, 1, day))} 全天" for day in (5, 6))
    as_before, told = f"时间：{old}|地点：祠堂", {"what": "党课", "hours": "全天", "where": "祠堂", "wants_reply": True}
    for kind, done, undone in (
        (ActKind.MOVE, f"【改期】党课改期|原因：台风|改到：{new}|地点：祠堂|请重新回复能不能来。",
         f"【不改期了】主题党日照原来的时间举行|{as_before}|原来回复过的不用再回复。"),
        (ActKind.PLACE, "【换地点】党课换地点|改到：礼堂|时间不变。", f"【地点不换】党课仍在原来的地点举行|{as_before}"),
        (ActKind.CANCEL, "【取消】党课取消|原因：台风", f"【照常举行】党课照常举行|{as_before}"),
        (ActKind.RESTORE, f"【照常举行】党课照常举行|{as_before}", "【取消】党课仍然取消|原因：台风"),
        (ActKind.END, "【不再举行】主题党日从党课起不再举行|原因：台风", "【照常举行】主题党日照常举行"),
        (ActKind.PUBLISH, f"【活动通知】党课|{as_before}", ""),
    ):  # fmt: skip
        texts = [sent([], [], state, 1, kind, ["东一"], **told) for state in (ActState.DONE, ActState.UNDONE)]
        assert [text.replace("\n", "|") for text in texts] == [
            f"{done}|东一的地点或讲师另行通知。||党建办　1月2日",
            undone and f"{undone}||党建办　1月3日",
        ]


@pytest.mark.parametrize("state", [ActState.DONE, ActState.UNDONE])
def test_few_units_are_named_and_of_many_those_that_are_left_out(state):
    assert "单位：东二、西一\n" in sent(["东二", "西一"], ["东一"], state)
    assert "除外" not in sent(["东二", "西一"], ["东一"], state)
    assert "\n东一、东二除外，以本单位的通知为准。" in sent(MANY, ["东一", "东二"], state)
    assert "\n东一的部分活动除外" in sent(["东一"], ["东一"], state)
    assert "单位：1社、" in sent(MANY[1:], [], state)
    assert "单位" not in sent(MANY, [], state), "all of the town"
    assert f"单位：樵东村的 {len(MANY)} 个单位" in sent(MANY, [], state, parent_id=1)


def test_nothing_is_sent_where_nothing_came_back_or_may_still_stay():
    assert sent([], ["东一"]) == sent(["东一"], [], ActState.UNDOING) == sent([], [], is_known=False) == ""
    assert sent(["东一"], [], day=None) == "", "events on several days"


def test_a_title_names_the_reason_the_days_and_the_units():
    day = date(2027, 1, 11)
    for last, by_days, text in (
        (day, 1, " → 12日"),
        (day, 21, " → 2月1日"),
        (date(2027, 1, 12), -2, "至1月12日提前 2 天"),
        (date(2027, 1, 12), 1, "至1月12日推迟 1 天"),
    ):
        selection = Selection([], day, last, "", "", "", "东一", wants_reply=False)
        assert title_of(ActKind.MOVE, selection, "台风", by_days=by_days, new_place="") == f"台风，1月11日{text}，东一"


def test_days_of_two_years_are_told_apart():
    def when(day, last):
        return Selection([], day, last, "每月5日党课", "", "", "", wants_reply=False).subject

    assert when(date(2026, 12, 22), date(2027, 12, 21)) == "12月22日至2027年12月21日党课"
    assert when(date(2027, 1, 5), date(2027, 1, 6)) == "1月5日至1月6日党课"


def test_a_message_claims_no_hours_that_the_events_do_not_have(publish):
    assert "钟点不变" not in sent([], [], ActState.DONE, kind=ActKind.PUBLISH)
    course = publish(ends="64:00")
    assert selection_of(select(Event).where(Event.id == course.id)).hours == "14:30起，共 3 天"
