"""What all forms have in common."""

import re
import sys
from types import SimpleNamespace

import pytest
from flask import get_flashed_messages
from werkzeug.datastructures import MultiDict
from wtforms import BooleanField, RadioField, StringField

from tests.conventions.sources import subclasses_of
from tests.support.cast import account
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, VersionConflict, refusals, refuse, refuse_all, required_text
from xiqiao.core.fields import (
    ClockField,
    TicksField,
    choices,
    number_field,
    of_enum,
    text_field,
)
from xiqiao.core.forms import EditForm, Form, form_view, reason_form
from xiqiao.resources.models import PlaceAccess
from xiqiao.rulebook.settings import NAME_ORDER
from xiqiao.rulebook.views import RuleForm


def named_kinds_of(form):
    return [kind for kind in subclasses_of(form) if vars(sys.modules[kind.__module__]).get(kind.__name__) is kind]


def test_every_form_treats_a_missing_text_field_as_empty(app):
    """In every form of every feature; so no column ever hears None where people leave a text empty."""
    forms = named_kinds_of(Form)
    with app.test_request_context(method="POST"):
        for kind in forms:
            needs = (NAME_ORDER,) if issubclass(kind, RuleForm) else ()
            without = kind(*needs, formdata=MultiDict({"another": "field"}))
            texts = {field.name: "" for field in without if isinstance(field, StringField)}
            empty = kind(*needs, formdata=MultiDict(texts | {"another": "field"}))
            for field, other in zip(without, empty, strict=True):
                assert field.name not in texts or field.data == other.data, kind
    assert len(forms) > 100


class Edited(EditForm):
    title = text_field("名称", 3, "请填写名称。")
    count = number_field("人数", least=1, most=5)
    at = ClockField("时间")
    is_open = BooleanField("公开")
    ways = TicksField("方式", choices=of_enum(PlaceAccess))


def test_posted_form_does_not_inherit_the_version_number_of_the_stored_row(app):
    """Else a form that lost its version would take the newest, and write over what it never showed."""
    record = SimpleNamespace(title="旧", count=1, version=4)
    for method, values in (("GET", ("旧", 1, 4)), ("POST", ("新", 1, None))):
        with app.test_request_context(method=method, data={"title": "新"}):
            form = Edited.for_record(record)
            assert (form.title.data, form.count.data, form.version.data) == values


def test_every_edit_form_leaves_an_unsent_version_number_empty(app):
    forms = named_kinds_of(EditForm)
    with app.test_request_context(method="POST"):
        for kind in forms:
            for source in ({"obj": SimpleNamespace(version=7)}, {"data": {"version": 7}}):
                form = kind(formdata=MultiDict({"another": "field"}), **source)
                assert form.version.data is None, kind
    assert len(forms) > 30


def test_enter_key_does_not_submit_a_dangerous_form(app):
    """Browsers press the first button of a form, and none where that is disabled."""
    form = app.jinja_env.from_string("{% call form_to('/', danger=danger) %}{% endcall %}")
    with app.test_request_context():
        buttons = [
            re.findall("<(?:button|input type=.submit)[^>]*>", form.render(danger=is_danger))
            for is_danger in (False, True)
        ]
    assert ["disabled" in first for first, *_ in buttons] == [False, True]


def test_refused_action_is_rolled_back_and_errors_appear_at_their_fields(app):
    def act():
        account("feng").name = "别人"
        db.session.flush()
        refuse_all(
            refusals(
                lambda: required_text(" ", "请写。", "title"),
                lambda: refuse(""),
                lambda: refuse("不行。"),
                lambda: refuse("太短。", "title"),
            )
        )

    with app.test_request_context(method="POST", data={"title": "新"}):
        form = Edited()
        assert not form.validate_and_run(act)
        assert (form.title.errors, form.form_errors, form.status) == (["请写。", "太短。"], ["不行。"], 422)
        assert account("feng").name == "冯月好"
    assert required_text(" 新 ", "请写。") == "新"


def test_several_refusals_are_joined_into_one_error_without_a_field():
    for sentences, field in (("甲", "title"), ("甲乙", None)):
        with pytest.raises(RuleBroken) as refusal:
            refuse_all(RuleBroken(sentence, "title") for sentence in sentences)
        assert (refusal.value.sentence, refusal.value.field) == (sentences, field)


def test_stale_form_shows_the_conflicting_values_and_gets_the_current_version_number(app):
    record = SimpleNamespace(title="同", count=None, at=870, is_open=True, ways=[*PlaceAccess][:2], version=4)
    with app.test_request_context(method="POST", data={"title": "同", "count": "2", "at": "9点", "version": "3"}):
        form = Edited()
        form.show_conflict(VersionConflict(), None)
        assert (form.form_errors, form.status, form.version.data) == ([VersionConflict().sentence], 422, 3)
        form.show_conflict(VersionConflict(), record)
    assert ["|".join(conflict) for conflict in form.conflicts] == [
        "人数|2||count",
        "时间|09:00|14:30|at",
        "公开|否|是|is_open",
        "方式||对外开放，不用预约\n需要预约|ways",
    ]
    assert (form.status, form.version._value()) == (409, "4")


def test_form_without_a_version_field_reports_a_version_conflict(app):
    with app.test_request_context(method="POST", data={"reason": "因故"}):
        form = reason_form()
        assert not form.validate_and_run(lambda: account("feng").check_version(0))
        assert form.form_errors == [VersionConflict().sentence]


def test_form_view_flashes_its_message_and_redirects_onward_or_back(app):
    for then, location in ((str, "/made"), ("", "/back")):
        with app.test_request_context(method="POST", data={"reason": "因故", "draft_key": "draft"}):
            assert (
                form_view(reason_form(), lambda: "/made", "已办{}".format, ("/back", "返回"), then=then).location
                == location
            )
            assert get_flashed_messages() == ["draft", "已办/made"]


def test_reason_form_uses_the_given_messages_and_length_limit(app):
    for text, error in (("", "请写。"), ("一二三", "超出 1 个字，理由最多 2 个字。")):
        with app.test_request_context(method="POST", data={"reason": text}):
            form = reason_form("理由", "请写。", "提示", longest=2)
            assert (form.validate(), form.reason.errors, form.reason.description) == (False, [error], "提示")


def test_required_field_validation_adds_at_most_one_error_per_field(app):
    class Asking(Edited):
        asks_first = "count"

        def missing_answers(self):
            return RuleBroken("还要名称。", "title"), RuleBroken("还要方式。", "ways")

    with app.test_request_context(method="POST", data={"count": "9", "at": "x"}):
        form = Asking()
        form.needs(count="要人数。", at="要时间。")
        form.validate()
    assert (
        "".join(error for field in form for error in field.errors)
        == "请填 1 到 5 之间的整数。请填写名称。读不出时间，请写成 14:30 这样。还要方式。"
    )


def test_short_radio_choices_are_inline_and_long_ones_are_stacked(app):
    class Choosing(Form):
        short = RadioField(choices=choices([("1", "满意"), ("2", "基本满意")]))
        long = RadioField(choices=choices([("1", "不成立"), ("2", "异议成立，请评委重看或者更正数据，再重新计算")]))

    with app.test_request_context():
        rendered = map(app.jinja_env.get_template("ui/forms.html").module.field, Choosing())
        assert [re.findall('class="(field names|choice)"', html) for html in rendered] == [
            ["field names"],
            ["choice"] * 2,
        ]
