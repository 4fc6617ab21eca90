"""Import of a file with marks that a device could not send."""

from flask import Blueprint, Response
from flask_login import current_user
from flask_wtf.file import FileField, FileRequired

from xiqiao.appraisal.judging.marks_file import import_marks
from xiqiao.core.authority import require
from xiqiao.core.clock import now
from xiqiao.core.forms import Form
from xiqiao.core.pages import render_page


class QueueForm(Form):
    file = FileField("评分文件", [FileRequired("请选择从手机或平板导出的评分文件。")], render_kw={"accept": ".json"})


bp = Blueprint("sheet_queue", __name__, url_prefix="/sheets")


@bp.route("/import", methods=["GET", "POST"])
def upload() -> Response:
    """Import a file of marks. Each mark is saved or refused separately."""
    require("list_rounds")
    form = QueueForm()
    is_imported = form.validate_and_run(lambda: import_marks(form.file.data.read(), by=current_user, at=now()))
    reports = form.action_result if is_imported else []
    return render_page("appraisal/judging/import_marks.html", form.status, form=form, reports=reports)
