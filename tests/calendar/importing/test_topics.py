"""The theme of a plan is read wherever its column stands, and after one choice if its header is unknown."""

from itertools import permutations

import pytest

from tests.calendar.helpers import events_of
from tests.calendar.importing.helpers import FIRST_QUARTER, YEAR, doubts, plan_of_clerk, plan_of_office, with_choices
from tests.imports.staged import staged_rows
from tests.support.batches import confirmed
from xiqiao.core.exceptions import RuleBroken

pytestmark = pytest.mark.usefixtures("context")


def guides(batch):
    return [(row.changed["本月主题"][1], row.changed["规定动作"][1]) for row in staged_rows(batch)]


def test_theme_column_is_read_in_any_position(repeat):
    repeat(**FIRST_QUARTER)
    for header in ("主题", "党日主题", "主题名称"):
        for first, second in (("永葆初心", "为群众办实事"), ("志愿服务", "组织生活会")):
            columns = (("月份", "1月", "2月"), (header, first, second), ("主要内容", "过政治生日", ""))
            for order in permutations(columns):
                table = "\n".join(map(",".join, zip(*order, strict=True)))
                batch = plan_of_office(f"{YEAR}年主题党日安排\n{table}")
                assert guides(batch) == [(first, "过政治生日"), (second, "")], table


def test_content_that_lists_meetings_stays_whole_beside_a_theme(repeat):
    series = repeat(**FIRST_QUARTER)
    confirmed(plan_of_clerk(f"{YEAR}年主题党日安排\n日期,主要内容,主题\n1月20日,集中学习、志愿服务,永葆初心"))
    event = events_of(series)[0]
    assert (event.own_topic, event.content) == ("永葆初心", "集中学习\n志愿服务")


def test_one_choice_makes_an_unknown_column_the_theme(repeat):
    repeat(**FIRST_QUARTER)
    for other in ("主要内容", "活动名称", "规定动作"):
        for key in ("theme", "title"):
            batch = plan_of_office(f"{YEAR}年主题党日安排\n月份,{other},每月一题\n1月,过政治生日,永葆初心")
            acts = "" if (other, key) == ("活动名称", "title") else "过政治生日"  # that column is then named as unread
            assert guides(with_choices(batch, {"每月一题": key})) == [("永葆初心", acts)], (other, key)


def test_choice_displaces_an_earlier_choice_but_two_at_once_are_refused():
    batch = plan_of_office(f"日期,标题,甲,乙\n{YEAR}-3-8,义诊,植树,清扫")
    with pytest.raises(RuleBroken, match="有两列都选了“标题”"):
        with_choices(batch, {"甲": "title", "乙": "title"})
    batch = with_choices(with_choices(batch, {"甲": "title"}), {"乙": "title"})
    assert [row.title for row in staged_rows(batch)] == ["清扫"]


def test_categories_do_not_become_titles():
    for header, cell in (("主题", "听红色党课"), ("活动类别", "实践")):
        batch = plan_of_office(f"{YEAR}年工作计划\n月份,工作内容,{header}\n3月,义诊,{cell}")
        assert [row.title for row in staged_rows(batch)] == ["义诊"], header
    batch = plan_of_office(f"{YEAR}年党课计划\n月份,学习内容,主题\n3月,学党章,永葆初心")
    assert [(row.title, row.changed["类别"][1]) for row in staged_rows(batch)] == [("永葆初心", "党课")]


def test_category_that_a_guide_cannot_hold_is_named(repeat):
    repeat(**FIRST_QUARTER)
    (doubt,) = doubts(plan_of_office(f"{YEAR}年主题党日安排\n月份,活动主题,活动类别\n1月,永葆初心,实践"))
    assert doubt.startswith("“实践”不写进指引")


def test_header_of_the_theme_tells_that_the_rows_are_party_days(repeat):
    series = repeat(**FIRST_QUARTER)
    confirmed(plan_of_clerk(f"{YEAR}年活动计划\n日期,党日主题,规定动作\n1月20日,书记讲党课,交党费"))
    assert [(event.own_topic, event.content) for event in events_of(series)] == [
        ("书记讲党课", "交党费"),
        ("", ""),
        ("", ""),
    ]


def test_question_about_a_guide_names_what_differs(repeat):
    repeat(**FIRST_QUARTER)
    text = f"{YEAR}年主题党日安排\n月份,主题,规定动作\n1月,永葆初心,"
    confirmed(plan_of_office(text))
    assert [*plan_of_office(f"{text}交党费").questions] == [f"{YEAR}年1月指引的规定动作是“无”，计划里是“交党费”"]
