"""The telephone numbers, times and columns of a plan that reach a notice."""

import pytest

from tests.calendar.helpers import events_of
from tests.calendar.importing.helpers import FIRST_QUARTER, YEAR, doubts, plan_of_clerk, plan_of_office, with_choices
from tests.support.batches import actions, confirmed
from tests.support.cast import one
from xiqiao.calendar.guides.actions import guide_of
from xiqiao.calendar.importing.phones import numbers_in
from xiqiao.calendar.models import Event
from xiqiao.core.clock import today
from xiqiao.imports.batches.preview import count_groups, sheet_findings
from xiqiao.imports.importers import Action

HEAD = f"{YEAR}年党日活动计划\n日期,活动主题"
MOBILE = "13800001234"


@pytest.mark.parametrize(
    ("text", "numbers"),
    [
        ("伦伟雄１３８００００１２３４", [MOBILE]),
        ("138\n0000\n1234，0757-86881234", ["138 0000 1234", "0757-86881234"]),
        ("2027-3-5 8688 1234/661234", ["8688 1234", "661234"]),
        ("2026-2027年，2027-03-05T06:30:00+00:00，100000元", []),
    ],
)
def test_numbers_are_told_from_dates_and_amounts(text, numbers):
    assert numbers_in(text) == numbers


def test_contact_with_a_number_is_not_added_to_a_published_day(repeat):
    series = repeat(**FIRST_QUARTER)
    batch = confirmed(plan_of_clerk(f"{HEAD},联系方式\n1月,暖冬,伦伟雄{MOBILE}\n2月,读书,{'伦伟雄、' * 6}{MOBILE}"))
    assert [f"{MOBILE}”不导入" in doubt and "不登录" not in doubt for doubt in doubts(batch)] == [True, True]
    assert [event.content for event in events_of(series)] == [""] * 3


def test_number_in_any_cell_is_shown_with_its_readers_or_as_not_imported(repeat):
    repeat(**FIRST_QUARTER)
    for header in ("备注", "地点", "联系人及电话", "参加对象", "联系电话"):
        for plan, day in ((plan_of_office, "1月20日"), (plan_of_office, "1月"), (plan_of_clerk, "每月20日")):
            (doubt,) = doubts(plan(f"{HEAD},{header}\n{day},暖冬,{MOBILE}"))
            is_left_out = (header, day) == ("联系电话", "1月")
            assert f"{MOBILE} {'不导入' if is_left_out else '会写'}" in doubt, (header, day)
    assert "不登录也看得到" in doubts(plan_of_clerk(f"{HEAD},备注\n1月,暖冬,{MOBILE}"))[0]


def test_long_preview_names_the_numbers_of_rows_that_it_does_not_show(context):
    rows = "".join(f"3月20日,义诊{number},\n" for number in range(50))
    batch = plan_of_office(f"{YEAR}年计划\n日期,标题,备注\n{rows}3月21日,植树,{MOBILE}")
    assert any(MOBILE in finding.sentence for finding in sheet_findings(batch))


def test_time_in_words_and_the_usual_audience_stay_out_of_the_content(repeat):
    series = repeat(**FIRST_QUARTER)
    batch = confirmed(plan_of_clerk(f"{HEAD},时间,参加对象\n1月,暖冬,19:30,全体党员\n2月,读书,,全体党员、群众代表"))
    assert "时间“19:30”不导入" in doubts(batch)[0]
    assert [event.content for event in events_of(series)] == ["", "参加范围：全体党员、群众代表", ""]


def test_new_event_has_one_time_and_that_of_an_earlier_release_still_matches(context):
    text = f"{YEAR}年计划\n日期,标题,参加对象,内容\n3月第一周周五下午,义诊,全体党员,量血压"
    assert "3月第一周周五下午" in doubts(confirmed(plan_of_clerk(text)))[0]
    event = one(Event, title="义诊")
    assert event.content == "量血压"
    event.content = "时间：3月第一周周五下午\n量血压\n参加范围：全体党员"
    assert actions(plan_of_clerk(text)) == [Action.SAME]


def test_several_columns_can_be_the_content_and_an_equal_guide_is_called_unchanged(repeat):
    repeat(**FIRST_QUARTER)
    text = f'{HEAD},规定动作,集中学习,实践活动\n1月,暖冬,"宣誓\n交党费",党章,走访'
    choices = {"集中学习": "content", "实践活动": "content"}
    confirmed(with_choices(plan_of_office(text), choices))
    assert guide_of(YEAR, 1).acts == "宣誓\n交党费\n集中学习：党章\n实践活动：走访"
    assert count_groups(with_choices(plan_of_office(text), choices)) == {"same": 1}


def test_guide_can_be_typed_a_year_ahead(visitor):
    assert f"/guides/{today().year + 1}/{today().month}/edit" in visitor("zhou").open("/calendar/guides").html
