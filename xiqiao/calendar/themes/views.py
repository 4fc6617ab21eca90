"""主题 and 类别 of the office: add, rename, reorder, take out of use. Nothing is deleted."""

from flask import Blueprint, Response, url_for
from flask_login import current_user
from wtforms import BooleanField, IntegerField, RadioField, StringField
from wtforms.validators import Length, NumberRange, Optional

from xiqiao.calendar.models import Kind, Palette, Theme, Whose
from xiqiao.calendar.themes.actions import save_kind, save_theme
from xiqiao.calendar.themes.queries import kinds, themes
from xiqiao.core.authority import require
from xiqiao.core.clock import today
from xiqiao.core.fields import enum_field, field_of, not_blank, number_field
from xiqiao.core.forms import EditForm, form_view
from xiqiao.core.lookups import find_or_404
from xiqiao.core.pages import render_page


class ThemeForm(EditForm):
    name = field_of(Theme.name)
    sign = StringField(
        "简称",
        [not_blank("请填写简称。"), Length(max=2, message="最多两个字。")],
        description="两个字，用在手机的月历里，例如：党日",
    )
    palette = enum_field("颜色", Palette, RadioField, validators=[not_blank("请选择颜色。")])
    position = number_field("排在第几", 1, 999, if_empty="请填写。")
    since_year = IntegerField("从哪一年起", [not_blank("请填写年份。"), NumberRange(2000, 2200, "请填写四位的年份。")])
    until_year = IntegerField(
        "到哪一年为止", [Optional(), NumberRange(2000, 2200, "请填写四位的年份。")], description="长期的不填"
    )
    needs_teaching = BooleanField("要写明教学内容（参观、研学类，不能只是休闲）")
    explanation = field_of(Theme.explanation)


class KindForm(EditForm):
    name = field_of(Kind.name)
    whose = enum_field("应参加人员", Whose, validators=[not_blank("请选择。")])
    position = number_field("排在第几", 1, 999, if_empty="请填写。")
    is_active = BooleanField("在用", default=True)


bp = Blueprint("theme", __name__, url_prefix="/calendar/themes")


@bp.get("")
def index() -> Response:
    require("keep_themes")
    return render_page("calendar/themes/themes.html", themes=themes(), kinds=kinds(with_former=True))


@bp.route("/new", methods=["GET", "POST"])
@bp.route("/<int:theme_id>", methods=["GET", "POST"])
def edit(theme_id: int | None = None) -> Response:
    require("keep_themes")
    theme = Theme() if theme_id is None else find_or_404(themes(), theme_id)
    form = ThemeForm.for_record(theme) if theme_id else ThemeForm(since_year=today().year, position=100)

    def save() -> None:
        values = {
            "name": form.name.data,
            "sign": form.sign.data,
            "palette": form.palette.data,
            "position": form.position.data,
            "since_year": form.since_year.data,
            "until_year": form.until_year.data,
            "needs_teaching": form.needs_teaching.data,
            "explanation": form.explanation.data,
        }
        save_theme(theme, values, version=form.version.data, by=current_user)

    heading = "修改主题" if theme_id else "增加主题"
    return form_view(
        form, save, "已保存。", _back_link(), record=theme, heading=heading, template="calendar/themes/theme_edit.html"
    )


@bp.route("/kinds/new", methods=["GET", "POST"])
@bp.route("/kinds/<int:kind_id>", methods=["GET", "POST"])
def edit_kind(kind_id: int | None = None) -> Response:
    require("keep_themes")
    kind = Kind() if kind_id is None else find_or_404(kinds(with_former=True), kind_id)
    form = KindForm.for_record(kind) if kind_id else KindForm(position=200, whose=Whose.ANYBODY)

    def save() -> None:
        values = {
            "name": form.name.data,
            "whose": form.whose.data,
            "position": form.position.data,
            "is_active": form.is_active.data,
        }
        save_kind(kind, values, version=form.version.data, by=current_user)

    return form_view(form, save, "已保存。", _back_link(), record=kind, heading="修改类别" if kind_id else "增加类别")


def _back_link() -> tuple[str, str]:
    return url_for("theme.index"), "主题和类别"
