"""Parts of forms that several modules of pages about members share."""

from typing import Any

from wtforms import HiddenField, SelectField, StringField
from wtforms.validators import Length, Optional

from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.fields import DayField, enum_field
from xiqiao.core.filters import QueryForm, id_argument, text_argument
from xiqiao.core.forms import Form
from xiqiao.core.pages import local_path
from xiqiao.core.text.phones import has_id_number
from xiqiao.members.models import PostKind

#: Most people or units in a select; a longer list is searched by name.
MOST_CHOICES = 60


class DecisionQuery(QueryForm):
    """Query arguments by which a link from the minutes fills in a form with the decision of the meeting."""

    name = StringField("", [Length(max=400)], default="")
    #: Officers whom a branch without a committee has elected directly.
    secretary = StringField("", [Length(max=400)], default="")
    deputy_secretary = StringField("", [Length(max=400)], default="")
    member = id_argument()
    kind = enum_field("", PostKind, SelectField)
    on = DayField("", [Optional()])
    basis = StringField("", [Length(max=200)], default="")
    #: URL of the record, to which the form leads back.
    next = StringField("", [Length(max=200)], default="")


class FormFromRecord(Form):
    """Base of forms that lead back to the minutes if a link from there opened them."""

    next = HiddenField()

    @property
    def way_back(self) -> str:
        return local_path(self.next.data) or ""


class NameSearch(QueryForm):
    words = text_argument("姓名或拼音")


class FormAboutPeople(Form):
    """Base of forms about people. It refuses ID numbers in every field."""

    def validate(self, extra_validators: Any = None) -> bool:
        is_valid = bool(super().validate(extra_validators))
        for field in self:
            if isinstance(field.data, str) and has_id_number(field.data):
                self.refuse(RuleBroken("本系统不收身份证号，请删去。", field.short_name))
                is_valid = False
        return is_valid
