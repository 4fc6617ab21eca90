"""What all forms have in common."""

import re
import sys
from datetime import timedelta
from types import SimpleNamespace

import pytest
from werkzeug.datastructures import MultiDict
from wtforms import IntegerField, RadioField, SelectField, StringField, TextAreaField
from wtforms.validators import NumberRange, Optional

from tests.cast import account
from xiqiao.accounts.settings import IDLE_MINUTES
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.exceptions import Outdated, refusals, refuse, refuse_all, required_text
from xiqiao.core.fields import (
    ChosenField,
    ClockField,
    DayField,
    LinesField,
    YearField,
    choices,
    field_of,
    not_blank,
    number_field,
    text_field,
    whole_number,
)
from xiqiao.core.filters import QueryForm, page_number
from xiqiao.core.forms import EditForm, Form, display_text
from xiqiao.organisation.models import Unit
from xiqiao.resources.models import Place, PlaceAccess
from xiqiao.rulebook.views import RuleForm


class ListQuery(QueryForm):
    number = page_number()


@pytest.mark.parametrize(
    ("text", "number"), [("3", 3), ("", 1), (" ", 1), ("\t", 1), ("0", 1), ("x", 1), ("9" * 5000, 1)]
)
def test_nonsense_for_a_page_number_is_page_one(app, text, number):
    with app.test_request_context("/", query_string={"number": text}):
        assert ListQuery.read().number.data == number


class YearQuery(ListQuery):
    year = IntegerField("年度", [Optional(), NumberRange(1990, 2200)])
    kind = SelectField("类别", choices=choices([("", "全部")]), default="")


def test_what_was_typed_and_cannot_be_read_stays_in_its_field_and_in_every_link(app):
    for text, is_kept in (("二〇二六", True), ("26", True), (" ", False), ("2026", False)):
        with app.test_request_context("/", query_string={"year": text, "kind": "x", "number": "x"}):
            form = YearQuery.read()
            assert (form.year.data, len(form.year.errors)) == (2026 if text == "2026" else None, is_kept), text
            assert (form.filter_arguments().get("year") == text) == bool(text.strip()), text
            assert set(form.errors) <= {"year"}, "nobody types a choice or the number of a page"


def test_any_day_of_a_year_is_read_as_its_first():
    assert str(YearField().bind(None, "year", _meta=Form.Meta()).parse("2026-7-2")) == "2026-01-01"


def kinds_of(form):
    return {each for kind in form.__subclasses__() for each in (kind, *kinds_of(kind))}


def named_kinds_of(form):
    return [kind for kind in kinds_of(form) if vars(sys.modules[kind.__module__]).get(kind.__name__) is kind]


def test_a_text_that_is_missing_in_what_was_posted_is_the_same_as_an_empty_one(app):
    """In every form of every feature; so no column ever hears None where people leave a text empty."""
    forms = named_kinds_of(Form)
    with app.test_request_context("/", method="POST"):
        for kind in forms:
            needs = (IDLE_MINUTES,) if kind is RuleForm else ()
            without = kind(*needs, formdata=MultiDict({"another": "field"}))
            texts = {field.name: "" for field in without if isinstance(field, StringField)}
            empty = kind(*needs, formdata=MultiDict(texts | {"another": "field"}))
            assert [field.data for field in without if field.name in texts] == [
                field.data for field in empty if field.name in texts
            ], kind
    assert len(forms) > 100


class SlipForm(Form):
    day = DayField("日期", [not_blank("请填写日期。")])
    at = ClockField("时间", [not_blank("请填写时间。")])
    count = IntegerField("人数", [not_blank("请填写人数。"), NumberRange(0, 50, "人数应在 0 到 50 之间。")])


@pytest.mark.parametrize("text", ["", " ", "不知道", "😀"])
def test_one_fault_has_one_message(app, text):
    with app.test_request_context("/", method="POST"):
        form = SlipForm(formdata=MultiDict(dict.fromkeys(("day", "at", "count"), text)))
        form.validate()
        assert [len(form[name].errors) for name in ("day", "at", "count")] == [1, 1, 1]


def test_two_versions_of_a_time_are_compared_as_on_a_clock(app):
    with app.test_request_context("/"):
        assert display_text(870, SlipForm().at) == "14:30"
        assert display_text([True, False], SlipForm().count) == "是\n否"


def test_a_whole_number_is_read_however_it_is_typed():
    texts = "12", "１２，５００", "−3", "－3", "—3", "30人", "2026年", " 1 2 ", "+5"
    assert [*map(whole_number, texts)] == [12, 12_500, -3, -3, -3, 30, 2026, 12, 5]


@pytest.mark.parametrize(
    ("text", "sentence"),
    [("12。5", "不带小数"), ("3.0", "不带小数"), ("三十", "阿拉伯数字"), ("12,5", "不带小数"), ("3万", "阿拉伯数字"), ("5-6", "阿拉伯数字"),
     ("1e3", "阿拉伯数字"), ("9" * 5000, "阿拉伯数字")],
)  # fmt: skip
def test_what_is_no_whole_number_stays_in_its_field_with_what_is_wrong(app, text, sentence):
    with app.test_request_context("/", method="POST"):
        form = Edited(formdata=MultiDict({"count": text}))
        form.validate()
    assert form.count.data is None
    assert sentence in form.count.errors[0]
    assert f'value="{text}"' in form.count()


class Minutes(Form):
    text = TextAreaField()
    title = StringField()
    lines = LinesField("名单", longest=2, most_lines=2)


def test_lines_are_limited_in_number_and_length(app):
    with app.test_request_context("/", method="POST"):
        forms = [Minutes(formdata=MultiDict({"lines": text})) for text in ("甲\n\n乙丙\n甲", "甲\n乙\n丙", "甲乙丙")]
        assert ([form.validate() for form in forms], forms[0].lines.data) == ([True, False, False], ("甲", "乙丙"))


@pytest.mark.parametrize("end", ["\r\n", "\r", "\x0b", "\x0c", "\x85", "\u2028", "\u2029"])
def test_lines_stay_apart_however_a_program_ends_them(app, end):
    """Word's soft line break is U+000B. A title is one line, whatever was pasted into it."""
    with app.test_request_context("/", method="POST"):
        form = Minutes(formdata=MultiDict({"text": f"第一行{end}第二行", "title": f"第一行{end}第二行"}))
    assert (form.text.data, form.title.data) == ("第一行\n第二行", "第一行 第二行")


class Edited(EditForm):
    title = text_field("名称", 3, "请填写名称。")
    count = number_field("人数", least=1, most=5)


def test_a_form_comes_back_without_what_is_stored(app):
    """Else a form that lost its version would take the newest, and write over what it never showed."""
    record = SimpleNamespace(title="旧", count=1, version=4)
    with app.test_request_context("/"):
        assert (Edited.drawn(record).title.data, Edited.drawn(record).version.data) == ("旧", 4)
    with app.test_request_context("/", method="POST", data={"title": "新"}):
        assert (Edited.drawn(record).title.data, Edited.drawn(record).version.data) == ("新", None)


def test_the_field_of_a_column_has_its_words_and_its_limit(app):
    class PlaceFields(Form):
        address, access, opened_on = map(field_of, (Place.address, Place.access, Place.opened_on))

    with app.test_request_context("/", method="POST"):
        form = PlaceFields(formdata=MultiDict({"address": "长" * 201, "access": "open"}))
        assert not form.validate()
        assert form.address.errors == ["超出 1 个字，地址最多 200 个字。"]
        assert ("长" * 201 in form.address(), "maxlength" in form.address()) == (True, False), "no browser cuts it"
        assert (form.access.data, form.access.label.text, form.opened_on.data) == (PlaceAccess.OPEN, "使用方式", None)


def test_what_comes_back_without_its_version_was_not_drawn_from_what_is_stored_by_now(app):
    forms = named_kinds_of(EditForm)
    with app.test_request_context("/", method="POST"):
        for kind in forms:
            for source in ({"obj": SimpleNamespace(version=7)}, {"data": {"version": 7}}):
                form = kind(formdata=MultiDict({"another": "field"}), **source)
                assert form.version.data is None, kind
    assert len(forms) > 30


def test_enter_after_a_reason_presses_no_button_of_danger(app):
    """Browsers press the first button of a form, and none where that is disabled."""
    form = app.jinja_env.from_string("{% call form_to('/', danger=danger) %}{% endcall %}")
    with app.test_request_context():
        buttons = [
            re.findall("<(?:button|input type=.submit)[^>]*>", form.render(danger=is_danger))
            for is_danger in (False, True)
        ]
    assert ["disabled" in first for first, *_ in buttons] == [False, True]


def test_a_field_of_what_has_been_says_that_a_day_is_not_yet():
    class Past(QueryForm):
        moved = DayField("日期", is_past=True)
        founded = field_of(Unit.founded_on)

    form = Past(MultiDict({"moved": f"{today() + timedelta(days=40):%m月%d日}"}))
    assert "还没有到" in form.moved.process_errors[0]
    day = (today() - timedelta(days=220)).replace(day=1)
    assert Past(MultiDict({"founded": f"{day.month}月1日"})).founded.data == day, "though the next such day is nearer"


class ChoosingForm(Form):
    short = RadioField("结论", choices=choices([("1", "满意"), ("2", "基本满意"), ("3", "不满意")]))
    long = RadioField("结论", choices=choices([("1", "不成立"), ("2", "异议成立，请评委重看或者更正数据，再重新计算")]))


def test_words_to_choose_from_stand_in_a_row_and_sentences_below_each_other(app):
    with app.test_request_context("/"):
        form, draw = ChoosingForm(), app.jinja_env.get_template("ui/forms.html").module.field
        short, long = draw(form.short), draw(form.long)
    assert [each.count('class="field names"') for each in (short, long)] == [1, 0]
    assert [each.count('class="choice"') for each in (short, long)] == [0, 2]


def test_a_list_of_several_begins_without_a_choice(app):
    class Asking(Form):
        one = ChosenField("单位", choices=choices([("1", "东一")]))
        two = ChosenField("单位", choices=choices([("1", "东一"), ("2", "东二")]))

    with app.test_request_context("/"):
        assert ["请选择" in field() for field in Asking()] == [False, True]


def test_a_refused_action_leaves_nothing_half_done_and_each_refusal_stands_beside_its_field(app):
    def act():
        account("feng").name = "别人"
        db.session.flush()
        refuse_all(
            refusals(lambda: required_text(" ", "请写。", "title"), lambda: refuse(""), lambda: refuse("不行。"))
        )

    with app.test_request_context("/", method="POST", data={"title": "新"}):
        form = Edited()
        assert not form.accepts(act)
        assert (form.title.errors, form.form_errors, form.status) == (["请写。"], ["不行。"], 422)
        assert account("feng").name == "冯月好"
    assert required_text(" 新 ", "请写。") == "新"


def test_a_stale_form_without_its_record_shows_the_refusal_alone(app):
    with app.test_request_context(method="POST"):
        form = EditForm()
        form.show_conflict(Outdated(), None)
        assert (form.form_errors, form.status) == ([Outdated().sentence], 422)
