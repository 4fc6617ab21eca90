"""审计日志: the auditor's page."""

import re
from collections.abc import Iterator
from datetime import timedelta

from flask import Blueprint, Response
from flask_login import current_user
from sqlalchemy import ColumnElement
from wtforms import IntegerField, SelectField, StringField
from wtforms.validators import NumberRange, Optional

from xiqiao.audit.catalogue import CATALOGUE
from xiqiao.audit.models import Entry
from xiqiao.audit.queries import head, newest_entries, why_withheld
from xiqiao.audit.record import record_access
from xiqiao.core.authority import by_roles, require
from xiqiao.core.clock import start_of_day
from xiqiao.core.fields import DayField, choices
from xiqiao.core.forms import QueryForm
from xiqiao.core.pages import page
from xiqiao.core.paging import first_rows

by_roles("read_log", "查看、导出审计日志：只有审计管理员。", ["audit_admin"], "只有审计管理员可以查看审计日志。")


class LogFilter(QueryForm):
    """Filter of the log. `before`: number of the last entry on the page before."""

    actor = StringField("人员（姓名，或 #编号）", [Optional()], default="")
    act = SelectField(
        "动作", choices=choices([("", "全部"), *((key, act.label) for key, act in CATALOGUE.items())]), default=""
    )
    thing = StringField("对象（名称，或 member 9）", [Optional()], default="")
    since = DayField("从", [Optional()])
    until = DayField("到", [Optional()])
    before = IntegerField("", [Optional(), NumberRange(min=1, max=2**62)])

    def conditions(self) -> Iterator[ColumnElement[bool]]:
        """Yield the conditions of the filter. A person is a name or `#12`, a thing part of its title or `member 9`."""
        if actor := self.actor.data:
            number = re.fullmatch(r"#(\d{1,15})", actor, re.ASCII)
            yield Entry.actor_id == int(number[1]) if number else Entry.actor_name == actor
        if self.act.data:
            yield Entry.act == self.act.data
        if reference := re.fullmatch(r"([a-z_-]+)(?:\s+(\d{1,15}))?", self.thing.data):
            yield Entry.ref_kind == reference[1]
            if reference[2]:
                yield Entry.ref_id == int(reference[2])
        elif self.thing.data:
            yield Entry.ref_title.contains(self.thing.data, autoescape=True)
        if self.since.data:
            yield Entry.at >= start_of_day(self.since.data)
        if self.until.data:
            yield Entry.at < start_of_day(self.until.data + timedelta(days=1))


bp = Blueprint("audit", __name__, url_prefix="/log")


@bp.get("")
def index() -> Response:
    require("read_log")
    form = LogFilter.read()
    filters = [
        f"{form[name].label.text}={value}" for name, value in form.filter_arguments().items() if name != "before"
    ]
    record_access("access.log_read", by=current_user, filters="、".join(filters) or "全部")
    entries = first_rows(newest_entries(*form.conditions(), before_number=form.before.data))
    return page("audit/index.html", form=form, found=entries, head=head(), withheld=why_withheld())
