"""The telephone numbers, times and columns of a plan that reach a notice."""

import pytest

from tests.calendar.helpers import events_of
from tests.calendar.importing.helpers import FIRST_QUARTER, YEAR, doubts, plan_of_clerk, plan_of_office, with_choices
from tests.imports.staged import staged_rows
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import one
from xiqiao.calendar.guides.actions import guide_of
from xiqiao.calendar.importing.phones import numbers_in
from xiqiao.calendar.models import Audience, Event, EventState
from xiqiao.calendar.themes.queries import kind_of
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


def warnings_of(batch):
    return {finding.sheet: finding.sentence for finding in sheet_findings(batch)}


@pytest.mark.parametrize("plan", [plan_of_clerk, plan_of_office])
def test_rows_of_unknown_kind_in_a_mixed_plan_become_drafts(repeat, plan):
    series = repeat(**FIRST_QUARTER)
    batch = plan(f"{YEAR}年“三会一课”和党日活动计划\n月份,形式,主题\n1月,支委会,研究处分\n1月,主题党日,送温暖")
    assert not warnings_of(batch).keys() & {"主题和内容", "月度指引"}
    confirmed(batch)
    assert {(event.own_topic, event.content) for event in events_of(series)} == {("", "")}
    assert (one(Event, title="研究处分").state, guide_of(YEAR, 1)) == (EventState.DRAFT, None)


def test_preview_marks_and_counts_only_the_texts_that_everybody_reads_at_once(repeat):
    _, draft, invited = events_of(repeat(**FIRST_QUARTER))
    draft.state, draft.published_at = EventState.DRAFT, None
    invited.audience = Audience.INVITED
    batch = plan_of_clerk(f"{HEAD}\n1月,暖冬\n2月,读书\n3月,植树")
    marks = [row.changed["已有的活动"][1].partition("；")[2] for row in staged_rows(batch)]
    assert marks == ["导入即公开", "", "受邀人员马上看得到"]
    assert all(words in warnings_of(batch)["主题和内容"] for words in ("1 项", "不登录也看得到"))


def test_import_adds_subjects_to_a_committee_meeting_only_while_they_are_not_public(repeat):
    series = repeat(**FIRST_QUARTER)
    _, draft, invited = events = events_of(series)
    for event in events:
        event.kinds = [kind_of("committee_meeting")]
    draft.state, draft.published_at = EventState.DRAFT, None
    invited.audience = Audience.INVITED
    batch = plan_of_clerk(f"{YEAR}年计划\n月份,类别,标题\n1月,支委会,研究处分\n2月,支委会,换届\n3月,支委会,评优")
    assert ["这一行不导入" in str(row.changed) for row in staged_rows(batch)] == [True, False, False]
    confirmed(batch)
    assert [event.content for event in events_of(series)] == ["", "换届", "评优"]


@pytest.mark.both_engines
def test_revised_plan_replaces_the_lines_of_its_earlier_import_and_keeps_typed_ones(repeat):
    series = repeat(**FIRST_QUARTER, content="交党费")
    confirmed(plan_of_clerk(f"{HEAD},内容\n1月,暖冬,慰问困难党员招文"))
    events_of(series)[0].content += "\n带水杯"
    assert actions(plan_of_clerk(f"{HEAD}\n1月,暖冬")) == [Action.SAME], "a list of themes replaces no content"
    assert "会去掉" not in doubts(plan_of_office(f"{YEAR}年党日计划\n日期,支部,内容\n1月,东一,学党章"))[0]
    batch = plan_of_clerk(f"{HEAD},内容\n1月,暖冬,清洁河道")
    assert doubts(batch)[0].startswith("上一次导入添的“慰问困难党员招文”会去掉。")
    confirmed(batch)
    assert events_of(series)[0].content == "交党费\n带水杯\n清洁河道"
    rolled_back(batch)
    assert events_of(series)[0].content == "交党费\n慰问困难党员招文\n带水杯"


@pytest.mark.parametrize("words", ["晚饭后", "8:30集合，9:00出发", "下午放学后"])
def test_unreadable_time_keeps_its_words_unless_the_event_has_an_hour(repeat, words):
    series = repeat(**FIRST_QUARTER)
    text = f"{YEAR}年计划\n活动名称,日期,时间\n夜校,7月8日,{words}\n主题党日,1月20日,{words}"
    batch = confirmed(plan_of_clerk(text))
    assert ["不导入" in doubt for doubt in doubts(batch)] == [False, True]
    assert staged_rows(batch)[0].changed["内容"][1] == one(Event, title="夜校").content
    assert (one(Event, title="夜校").content.replace(",", "，"), events_of(series)[0].content) == (f"时间：{words}", "")
    assert actions(plan_of_clerk(text)) == [Action.SAME] * 2


def test_guide_names_its_readers_and_calls_time_and_place_the_towns_plan(repeat):
    repeat(**FIRST_QUARTER)
    batch = confirmed(plan_of_office(f"{HEAD},时间,地点\n1月,暖冬,上午9:00,活动室"))
    assert "登录的人和有个人卡的党员都看得到" in warnings_of(batch)["月度指引"]
    assert guide_of(YEAR, 1).acts == "镇里计划的时间：09:00\n镇里计划的地点：活动室"


def test_imported_theme_loses_the_label_of_a_party_day(repeat):
    repeat(**FIRST_QUARTER)
    confirmed(plan_of_office(f"{HEAD}\n1月,主题党日：学习全会精神\n2月,第一课：学党章"))
    assert [guide_of(YEAR, month).topic for month in (1, 2)] == ["学习全会精神", "第一课：学党章"]
