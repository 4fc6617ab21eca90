"""Filters of lists, read from the query string."""

from flask import g
from wtforms import BooleanField, IntegerField, SelectField
from wtforms.validators import NumberRange, Optional

from xiqiao.core.fields import choices
from xiqiao.core.filters import PageNumber, WordsForm


class ListQuery(PageNumber, WordsForm):
    year = IntegerField("年度", [Optional(), NumberRange(1990, 2200, "不对。")])
    kind = SelectField("类别", choices=choices(["a甲", "b乙"]), default="a")
    mine = BooleanField()


def test_pagination_keeps_the_filters_and_treats_an_invalid_page_as_page_1(app):
    for query, number, arguments in (
        (
            "number=3&year=2026&kind=b&mine=y&words= 东\u200b一",
            3,
            {"year": "2026", "kind": "b", "mine": "True", "words": "东一"},
        ),
        ("number=0&year= &kind=x", 1, {}),
        ("number= &kind=a", 1, {}),
        ("number=" + "9" * 5000, 1, {}),
    ):
        with app.test_request_context(query_string=query):
            form = ListQuery.read()
            assert (form.number.data, form.page_arguments(7), form.errors) == (number, arguments | {"number": "7"}, {})
            assert "number" not in form.filter_arguments()


def test_invalid_filter_value_stays_in_its_field_and_in_links(app):
    for text, error in (("二〇二六", "请用阿拉伯数字填写整数。"), ("26", "不对。")):
        with app.test_request_context(query_string={"year": text}):
            form = ListQuery.read()
            assert (form.year.data, form.year.errors, form.filter_arguments()) == (None, [error], {"year": text})
            assert g.unread_condition == f"年度：{error}"


def test_keyword_filter_matches_only_texts_that_contain_every_keyword():
    assert [*map(WordsForm(words="Ａed 东一").fits, ("东一的AED", "东一"))] == [True, False]
