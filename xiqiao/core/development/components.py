"""The page /ui, which shows all components of pages in all their states; in development only."""

from flask import Blueprint, Response
from wtforms import BooleanField, PasswordField, RadioField, SelectField, StringField, TextAreaField

from xiqiao.core.authority import public
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.fields import ChosenField, DayField, ReadBy, ReadByFew, choices, not_blank
from xiqiao.core.filters import QueryForm
from xiqiao.core.forms import Conflict, Form
from xiqiao.core.pages import render_page

bp = Blueprint("components", __name__)


class SampleForm(Form):
    """Form with the usual kinds of fields and hints."""

    title = StringField("会议名称", [not_blank("请填写会议名称。")], description="例如：十一月支部党员大会")
    held_on = DayField("会议日期", [not_blank("请填写会议日期。")])
    kind = ChosenField("会议类型", choices=choices([("members", "支部党员大会"), ("committee", "支委会会议")]))
    way = RadioField(
        "召开方式",
        choices=choices([("room", "线下"), ("online", "线上（不得用于无记名投票等必须到场的事项）")]),
        default="room",
    )
    signed = BooleanField("主持人已在纸质记录上签字")
    secret = PasswordField("密码")
    line = StringField("别人看到的一句话", description=ReadBy("谁都看得到，不写姓名和家事"))
    body = TextAreaField("会议内容", [not_blank("请填写会议内容。")])
    own_words = StringField("反映人的原话", description=ReadByFew("只有承办单位和党建办看得到"))


class SampleFilter(QueryForm):
    """Filter with the usual kinds of fields."""

    words = StringField("单位")
    sort = SelectField("类别", choices=choices([("", "全部"), ("members", "支部党员大会")]))
    since = DayField("从")
    mine = BooleanField("只看我负责的")


@bp.get("/ui")
@public
def show() -> Response:
    form = SampleForm(formdata=None)
    form.validate()  # the form is empty, so its required fields show their errors
    form.conflicts = [  # as after a stale save
        Conflict(label="会议名称", mine="十一月支部党员大会", theirs="十一月份支部党员大会", field_id="title")
    ]
    next_month = later(today(), months=1)  # the day of a sample activity
    return render_page("ui/index.html", form=form, filter=SampleFilter.read(), today=today(), next_month=next_month)
