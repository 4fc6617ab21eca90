"""权重 stand in for missing points, and a name that hints at 加分, 减分 or a veto raises a question."""

import pytest

from tests.imports.books import book
from xiqiao.appraisal.rubric_files.importer import read_rubric
from xiqiao.appraisal.rubrics.roles import is_role_doubtful


def lines_of(*rows):
    return read_rubric(book(rows), "考评表.xlsx", {}).lines


@pytest.mark.parametrize(
    ("head", "first", "second"),
    [
        (["考核内容", "权重（%）"], ["阵地", 60], ["服务", 40]),
        (["序号", "考核项目", "权重(%)"], [1, "阵地", 60], [2, "服务", 40]),
        (["考核内容", "考核要点", "权重"], ["阵地", "有场所", "60%"], ["服务", "有清单", "40%"]),
        (["考核内容", "评分标准", "权重"], ["阵地", "每缺一项扣1分", 0.6], ["服务", "有清单", 0.4]),
        (["考核内容", "分值", "权重"], ["阵地", None, "60%"], ["服务", None, "40%"]),
    ],
)
def test_weights_are_the_points_if_no_row_has_any(head, first, second):
    lines = lines_of(head, first, second)
    assert [(line.title, line.scale.most, line.weight) for line in lines] == [("阵地", 60, None), ("服务", 40, None)]


def test_weights_stay_weights_beside_points_in_the_titles():
    lines = lines_of(["考核内容", "权重"], ["阵地（10分）", "60%"], ["服务（10分）", "40%"])
    assert [(line.scale.most, line.weight) for line in lines] == [(10, 60), (10, 40)]


@pytest.mark.parametrize(
    ("heading", "title", "points", "is_asked"),
    [
        ("特色亮点（加分项）", "创新做法", 10, True),
        ("加分项目", "获奖", 5, True),  # the table adds up to 100 with it
        ("加分项目", "获奖", 10, False),
        ("加减分项", "获奖", 10, True),
        ("加减分项", "获奖", "—", True),
        ("加减分项", "获奖", "+10", False),
        ("加分项目", "被约谈（减分）", 10, True),
        ("加分项目", "一票否决情形", 10, True),
        ("减分项目", "获奖加分", 10, True),
        ("减分项目", "通报扣分", 10, False),
        ("其他", "创新加分（最高10分）", 10, True),
        ("其他", "违纪扣分", 10, True),
        ("其他", "一票否决情形核查", 10, True),
        ("日常管理（扣分制）", "值班", 5, False),
        ("其他", "不整洁的酌情扣分", 5, False),
    ],
)
def test_line_is_asked_if_its_names_hint_at_another_kind(heading, title, points, is_asked):
    head = ["一级指标", "二级指标", "评分标准", "分值"]
    lines = lines_of(head, ["实地", "阵地", "视情况给分", 95], [heading, title, "视情况", points])
    assert [is_role_doubtful(line) for line in lines] == [False, is_asked]


def test_subheading_and_single_name_are_hints_too():
    three_levels = lines_of(["一级指标", "二级指标", "三级指标", "分值"], ["实地", "亮点（加分）", "创新", 10])
    one_name = lines_of(["项目", "分值"], ["阵地", 100], ["特色亮点（加分项）", 10])
    assert [is_role_doubtful(line) for line in (*three_levels, *one_name)] == [True, False, True]
