"""Pages about personal data: the notice, the auditor's paper, and the proposal to forget reporters."""

from flask import Blueprint, Response, make_response, render_template, url_for
from flask_login import current_user
from wtforms import RadioField

from xiqiao.appraisal.queries import is_any_round_scoring
from xiqiao.core.authority import may, outward, require
from xiqiao.core.clock import now, today
from xiqiao.core.fields import choices, none_if_empty, not_blank
from xiqiao.core.forms import Form, form_view
from xiqiao.core.pages import redirect_to
from xiqiao.documents.paper_pages import papers_at, papers_page
from xiqiao.operations.privacy.forgetting import decide, expired, is_undecided
from xiqiao.operations.privacy.notice import HEADINGS, privacy_notice
from xiqiao.operations.privacy.papers import TITLE, self_check_papers
from xiqiao.operations.privacy.settings import FORGETTING, MONTHS_KEPT
from xiqiao.rulebook.queries import in_force

bp = Blueprint("privacy", __name__)


@bp.get("/privacy")
@outward
def notice() -> Response:
    return make_response(render_template("home/privacy.html", headings=HEADINGS, text=privacy_notice()))


@papers_at(bp, "/system/self-check", "docx")
def self_check(form: str) -> Response:
    require("read_system")
    # While judges score, a growing log would reveal their progress. The auditor sees its head in any case.
    shows_head = bool(may("read_log")) or not is_any_round_scoring()
    return papers_page(
        form,
        TITLE,
        self_check_papers(now(), shows_head=shows_head),
        file_name=f"{TITLE} {today()}",
        labels={"docx": "下载 Word"},
        back=(url_for("system.show"), "系统状态"),
    )


class ForgettingForm(Form):
    answer = RadioField(
        "是否到期删除",
        [not_blank("请选择。")],
        filters=[none_if_empty],
        choices=choices([("on", "到期删除"), ("off", "继续长期保存")]),
    )


@bp.route("/privacy/forgetting", methods=["GET", "POST"])
def propose_forgetting() -> Response:
    """Ask the office of an older installation, once, whether to switch the rule on."""
    require("change_rule", FORGETTING)
    if not is_undecided():
        return redirect_to("rules.show", key=FORGETTING.key)
    reports, objections = expired(today())
    form = ForgettingForm()
    return form_view(
        form,
        lambda: decide(is_on=form.answer.data == "on", by=current_user, at=now()),
        "已保存。以后可以在“规则”里修改。",
        (url_for("home.dashboard"), "工作台"),
        heading=FORGETTING.label,
        intro=f"个人信息只应保存必要的最短时间。选择到期删除的，事项办结、异议答复满 {in_force(MONTHS_KEPT)} 个月后，"
        "系统在夜里删除反映人、异议人的姓名、电话和账号关联，不能恢复；事项和异议本身保留。"
        f"现在已经到期的有 {len(reports)} 件反映、{len(objections)} 件异议。",
    )
