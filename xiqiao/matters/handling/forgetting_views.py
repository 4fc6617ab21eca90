"""The page on which the office removes the name and phone of a reporter who asks for it."""

from flask import Blueprint, Response, url_for
from flask_login import current_user
from wtforms import BooleanField

from xiqiao.core.authority import require
from xiqiao.core.forms import FinalRemovalForm, form_view
from xiqiao.matters.queries import visible_matter
from xiqiao.matters.reports.forgetting import forget_reporters, reports_with_reporter

bp = Blueprint("reporter_removal", __name__)


class ReporterRemovalForm(FinalRemovalForm):
    asks_first = "is_only_own"
    is_only_own = BooleanField("只删除最先反映的这一位，合并进来的不删")


@bp.route("/matters/<int:matter_id>/reporter/removal", methods=["GET", "POST"])
def remove(matter_id: int) -> Response:
    matter = visible_matter(matter_id)
    require("forget_reporter")
    reports = reports_with_reporter(matter)
    form = ReporterRemovalForm()
    if len(reports) < 2 or matter not in reports:
        form.drop("is_only_own")
    codes = "、".join(report.code for report in reports)
    return form_view(
        form,
        lambda: forget_reporters(
            [matter] if form.data.get("is_only_own") else reports, why="本人要求", by=current_user
        ),
        "已删除反映人信息。",
        (url_for("matter_step.show", matter_id=matter.id), matter.title),
        heading="删除反映人信息",
        submit="删除反映人信息",
        danger=True,
        intro=f"删除 {codes} 的反映人姓名、电话和账号关联，以后不能再打电话回访。"
        "反映的内容、办理经过和回执不变；写在原话里的姓名和电话、已有的备份不会删除，日志里本人办的那几条不再显示。",
        nothing=() if reports else ("这件事没有反映人的姓名和电话：没有留，或者已经删除。",),
    )
