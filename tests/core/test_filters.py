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


def test_a_link_has_the_filters_that_are_set_and_nonsense_for_a_page_is_the_first(app):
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


def test_what_was_typed_and_cannot_be_read_stays_in_its_field_and_in_every_link(app):
    for text, error in (("二〇二六", "请用阿拉伯数字填写整数。"), ("26", "不对。")):
        with app.test_request_context(query_string={"year": text}):
            form = ListQuery.read()
            assert (form.year.data, form.year.errors, form.filter_arguments()) == (None, [error], {"year": text})
            assert g.unread_condition == f"年度：{error}"


def test_a_text_fits_if_it_has_each_word():
    assert [*map(WordsForm(words="Ａed 东一").fits, ("东一的AED", "东一"))] == [True, False]
