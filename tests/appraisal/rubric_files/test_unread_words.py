"""No column or row of words is left out of a rubric unasked."""

from tests.appraisal.short import file_of
from tests.imports.books import across, book
from xiqiao.appraisal.rubric_files.importer import read_rubric
from xiqiao.appraisal.rubrics.drafts import RubricDraft
from xiqiao.core.db import db


def words(rows, *merged):
    draft = read_rubric(book(rows, arrange=across(*merged)), "考评表.xlsx", {})
    return [(line.title, line.text) for line in draft.lines]


def test_columns_without_a_role_join_the_criteria():
    rows = [
        ["考核项目", "考核内容", "评分标准", "扣分标准", "分值", "具体要求", "得分"],
        ["阵 地", "门牌", "门口挂有门牌", "没有的扣5分", 60, "式样统一", "55分"],
        [None, None, None, "破损的扣2分"],
        ["服务", "值班", "工作日有人值班", "无人值班的每次扣4分", 40],
        [None, None, None, None, None, "考评人："],
    ]
    assert words(rows, "F2:F4") == [
        ("门牌", "门口挂有门牌\n没有的扣5分\n具体要求：式样统一\n破损的扣2分"),
        ("值班", "工作日有人值班\n无人值班的每次扣4分\n具体要求：式样统一"),
    ]


def test_the_first_header_counts_and_its_left_column_names_the_lines():
    rows = [
        ["考核项目", "考核内容", None, "考核办法", "标准分（100分）"],
        ["阵地", "门牌（60分）", "门口挂有门牌。", "实地查看", "60分"],
        ["考核项目", "考核内容", None, "考核办法", "标准分（100）"],
        ["服务", "值班（40分）", "缺一次扣5分。", "暗访", "40分"],
    ]
    assert words(rows, "B1:C1", "B3:C3") == [("门牌", "门口挂有门牌。"), ("值班", "缺一次扣5分。")]


def test_of_two_columns_of_words_the_left_one_is_proposed_as_the_name(lin, in_db):
    rows = (["项目", "评定标准", "分值", "评分细则"], ["阵地", "1.门口挂有统一的门牌。", 100, "没有挂的不得分。"])
    asked = lin.post("/rounds/short", status=422, file=file_of(*rows))
    lin.submit(asked, "/rounds/new", status=303)
    lines = in_db(lambda: db.session.get_one(RubricDraft, 1).lines)
    assert [(line.title, line.text) for line in lines] == [("门口挂有统一的门牌", "没有挂的不得分。")]
