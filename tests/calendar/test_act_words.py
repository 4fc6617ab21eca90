"""What is sent to the groups of an act: everybody finds whether it is meant for them."""

from datetime import date

import pytest

from xiqiao.calendar.act_models import Act, ActKind, ActState
from xiqiao.calendar.act_words import MOST_NAMED, Selection, message, title_of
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


def sent(there, elsewhere, state=ActState.UNDONE, parent_id=None):
    return message(
        Act(
            kind=ActKind.MOVE,
            state=state,
            reason="台风",
            asked={"told": TOLD, "by_days": 1, "signed": "党建办"},
            at=start_of_day(date(2027, 1, 2)),
            unit=Unit(short_name="樵东村", parent_id=parent_id),
        ),
        there,
        elsewhere,
    )


@pytest.mark.parametrize("state", [ActState.DONE, ActState.UNDONE])
def test_few_units_are_named_and_of_many_those_that_are_left_out(state):
    assert "单位：东二、西一\n" in sent(["东二", "西一"], ["东一"], state)
    assert "除外" not in sent(["东二", "西一"], ["东一"], state)
    assert "\n东一、东二除外，以本单位的通知为准。" in sent(MANY, ["东一", "东二"], state)
    assert "\n东一的部分活动除外" in sent(["东一"], ["东一"], state)
    assert "单位" not in sent(MANY, [], state), "all of the town"
    assert f"单位：樵东村的 {len(MANY)} 个单位" in sent(MANY, [], state, parent_id=1)


def test_nothing_is_sent_where_nothing_came_back_or_may_still_stay():
    assert sent([], ["东一"]) == sent(["东一"], [], ActState.UNDOING) == ""


def test_a_title_names_the_reason_the_days_and_the_units():
    day = date(2027, 1, 11)
    for last, by_days, text in (
        (day, 1, " → 12日"),
        (day, 21, " → 2月1日"),
        (date(2027, 1, 12), -2, "至1月12日提前 2 天"),
    ):
        selection = Selection([], day, last, "", "", "", "东一", wants_reply=False)
        assert title_of(ActKind.MOVE, selection, "台风", by_days=by_days, new_place="") == f"台风，1月11日{text}，东一"


def test_days_of_two_years_are_told_apart():
    def when(day, last):
        return Selection([], day, last, "", "", "", "", wants_reply=False).days_text

    assert when(date(2026, 12, 22), date(2027, 12, 21)) == "12月22日至2027年12月21日"
    assert when(date(2027, 1, 5), date(2027, 1, 6)) == "1月5日至1月6日"
