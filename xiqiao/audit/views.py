"""The page 审计日志 for the auditor."""

from flask import Blueprint, Response
from flask_login import current_user
from wtforms import SelectField, StringField
from wtforms.validators import Optional

from xiqiao.audit.catalogue import CATALOGUE
from xiqiao.audit.listing import filter_conditions, newest_entries, redaction_text
from xiqiao.audit.queries import head
from xiqiao.audit.record import record_access
from xiqiao.core.authority import require
from xiqiao.core.fields import DayField, choices
from xiqiao.core.filters import QueryForm, id_argument
from xiqiao.core.pages import render_page
from xiqiao.core.paging import paginate

_ACT_BY_LABEL = {act.label: key for key, act in CATALOGUE.items()}


class LogFilter(QueryForm):
    actor = StringField("人员（姓名，或 #编号）", [Optional()], default="")
    act = SelectField(
        "动作", choices=choices([("", "全部"), *((key, label) for label, key in _ACT_BY_LABEL.items())]), default=""
    )
    #: Subject of the entry. The name of the field is part of the page's URL.
    thing = StringField("对象（名称，或 党员 9）", [Optional()], default="")
    since = DayField("从", [Optional()])
    until = DayField("到", [Optional()])
    #: Number of the last entry on the previous page.
    before = id_argument()


bp = Blueprint("audit", __name__, url_prefix="/log")


@bp.get("")
def index() -> Response:
    require("read_log")
    form = LogFilter.read()
    filters = [
        f"{form[name].label.text}={value}" for name, value in form.filter_arguments().items() if name != "before"
    ]
    record_access("access.log_read", by=current_user, filters="、".join(filters) or "全部")
    conditions = filter_conditions(
        actor=form.actor.data, act=form.act.data, subject=form.thing.data, since=form.since.data, until=form.until.data
    )
    entries = paginate(newest_entries(*conditions, before_number=form.before.data))
    return render_page("audit/index.html", form=form, entries=entries, head=head(), redaction_text=redaction_text())
