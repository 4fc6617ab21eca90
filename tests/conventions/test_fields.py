"""No form field silently truncates its input, and each opens the right keyboard on a phone."""

import re
import sys

import pytest
from werkzeug.datastructures import MultiDict
from wtforms import DecimalField, IntegerField, StringField

from tests.conventions.sources import subclasses_of
from xiqiao.config import ROOT
from xiqiao.core.filters import QueryForm
from xiqiao.core.forms import Form
from xiqiao.rulebook.settings import NAME_ORDER
from xiqiao.rulebook.views import RuleForm

pytestmark = pytest.mark.parametrize("engine", ["sqlite"], indirect=True)
#: Templates with hand-written controls, which are not WTForms fields.
WRITTEN_BY_HAND = {
    "appraisal/_control.html",
    "appraisal/_mark_tools.html",
    "appraisal/paper_sheets/paper_entry.html",
    "errors/_sign_in.html",
}
PHONE = re.compile(r"^(?!.*或).*(电话|手机号?)$")


class Everything(MultiDict):
    """Posted form data that has the same text for every field."""

    def __init__(self, typed):
        super().__init__({"any": typed})

    def __contains__(self, name):
        return True

    def getlist(self, name, type=None):
        return super().getlist("any")


def typed_fields(base, typed):
    """Fill all forms with this text. Yield the name, the form and the field for each of their text and number fields."""
    for kind in subclasses_of(base):
        if vars(sys.modules[kind.__module__]).get(kind.__name__) is kind:
            form = kind(*((NAME_ORDER,) if issubclass(kind, RuleForm) else ()), formdata=Everything(typed))
            yield from (
                (f"{kind.__name__}.{field.name}", form, field)
                for field in form
                if isinstance(field, StringField | IntegerField | DecimalField)
            )


def keys_for(field, control):
    """Return the input modes that fit a field. Numeric keyboards have no minus sign, and on an iPhone no letters."""
    if 'type="hidden"' in control or any((getattr(check, "min", 0) or 0) < 0 for check in field.validators):
        return [""]
    if isinstance(field, IntegerField | DecimalField):
        return ["numeric" if isinstance(field, IntegerField) else "decimal"]
    if "one-time-code" in control:
        return ["numeric"]
    return ["tel"] if PHONE.search(field.label.text) else ["", "decimal", "url"]


def test_fields_have_the_right_inputmode_and_no_maxlength(app):
    wrong, count = set(), 0
    with app.test_request_context("/", method="POST"):
        for base in (Form, QueryForm):
            for name, _, field in typed_fields(base, "三"):
                control = str(field())
                said = re.search(r'inputmode="(\w+)"', control)
                if re.search("maxlength|type=.number", control) or (said[1] if said else "") not in keys_for(
                    field, control
                ):
                    wrong.add(f"{name}: {control}")
                count += 1
    assert not wrong
    assert count > 200


def test_length_errors_say_by_how_much_the_text_is_too_long(app):
    said, long = [], "字" * 20_001
    with app.test_request_context("/", method="POST"):
        for name, form, field in typed_fields(Form, "三"):
            if isinstance(field.data, str | list):  # a text or its lines; only this field gets the long value
                field.data = long if isinstance(field.data, str) else [long]
                field.validate(form)
                said += [f"{name}: {each}" for each in field.errors if "个字" in str(each)]
    assert not [each for each in said if "超出" not in each]
    assert len(said) > 200


#: The first module marks fields that are needed in the end, but may be empty in a draft. The second marks 开始, which
#: `missing_answers` requires unless the event lasts a whole day.
FLAGGED_BY_HAND = {"appraisal/practice/sample_views.py", "calendar/events/fields.py"}


def test_only_the_listed_modules_set_the_required_flag_by_hand(app):
    """Use `not_blank`, `needs` or `missing_answers`. With the flag alone, the error comes only after all others."""
    flags = re.compile(r"flags\.required = True")
    named = {
        path.relative_to(ROOT / "xiqiao").as_posix()
        for path in (ROOT / "xiqiao").rglob("*.py")
        if flags.search(path.read_text("utf-8")) and path.parent.name != "core"
    }
    assert named == FLAGGED_BY_HAND


#: Each case has a login, the form's URL, the submitted values, and all expected messages about missing values.
INCOMPLETE = [
    ("wen", "/places/new", {}, ["请填写名称。", "请选择。"]),
    ("lin", "/matters/new/project", {}, ["请选择。", "请填写事项名称。", "请写明主要内容。"]),
    ("lin", "/matters/new", {}, ["请选择。", "请写明"]),
]


def test_form_reports_all_missing_fields_at_once(visitor):
    silent = []
    for login, path, typed, sentences in INCOMPLETE:
        person = visitor(login)
        response = person.fill_in(path, status=422, **typed)
        said = "".join(response.document.texts.get("a", []))
        silent += [f"{path}: {sentence}" for sentence in sentences if f"：{sentence}" not in said]
    assert not silent, "\n".join(silent)


def test_templates_set_no_maxlength_and_only_listed_ones_set_inputmode(app):
    templates = {path: path.read_text("utf-8") for path in (ROOT / "templates").rglob("*.html")}
    named = {path.relative_to(ROOT / "templates").as_posix() for path, text in templates.items() if "inputmode" in text}
    assert named == WRITTEN_BY_HAND
    assert not [path.name for path, text in templates.items() if "maxlength" in text]
