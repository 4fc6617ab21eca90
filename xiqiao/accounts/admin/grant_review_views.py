"""Pages of 授权复核: the review of all grants, and their differences from the register of posts."""

from flask import Blueprint, Response, request, url_for
from flask_login import current_user

from xiqiao.accounts.grants.office_access import access_warning
from xiqiao.accounts.grants.queries import open_grants
from xiqiao.accounts.grants.role_differences import all_differences, heads_without_account
from xiqiao.accounts.grants.role_review import accept_difference, grant_missing_roles, open_questions
from xiqiao.accounts.local_accounts import is_local_unit
from xiqiao.accounts.settings import MOST_UNFOLDED
from xiqiao.audit.queries import head
from xiqiao.audit.record import audit_log
from xiqiao.core.authority import require
from xiqiao.core.clock import now, today
from xiqiao.core.fields import TicksField, choices, not_blank, text_field
from xiqiao.core.forms import Form, form_view
from xiqiao.core.http.ids import id_of
from xiqiao.core.pages import flash_message, redirect_to, render_page

bp = Blueprint("grant_review", __name__)


@bp.route("/grants/review", methods=["GET", "POST"])
def review() -> Response:
    """Show the half-yearly review: all grants on a sheet to sign, and the differences between roles and posts."""
    require("give_grant")
    grants = open_grants()
    if request.method == "POST":
        audit_log("grant.reviewed", by=current_user, count=len(grants))
        flash_message("已记录本次授权复核。")
        return redirect_to("grant_review.review")
    differences = all_differences()
    town_heads = [line.account for line in differences if line.post and not is_local_unit(line.unit)]
    return render_page(
        "accounts/admin/review.html",
        grants=grants,
        differences=differences,
        warning=access_warning(town_heads, "授予管全镇的角色以后"),
        heads=heads_without_account(),
        most_unfolded=MOST_UNFOLDED,
        log_head=head(),
        today=today(),
    )


@bp.post("/grants/review/posts")
def give_by_posts() -> Response:
    """Give the role 书记 to the holders of the posts that the review page listed as lacking it."""
    require("give_grant")
    post_ids = [post_id for text in request.form.get("posts", "").split() if (post_id := id_of(text))]
    count = grant_missing_roles(post_ids, by=current_user, at=now())
    flash_message(f"已给 {count} 名书记授权。")
    return redirect_to("grant_review.review")


class AcceptedDifferencesForm(Form):
    keys = TicksField("不用改的", validators=[not_blank("请勾选不用改的。")])
    reason = text_field("原因", 60, "请写明原因。", hint="例如：新书记到任前继续代办")


@bp.route("/grants/review/accepted", methods=["GET", "POST"])
def accept() -> Response:
    """Accept differences between roles and posts. The choices whose key begins with `?key=` are ticked at first."""
    require("give_grant")
    questions = open_questions()
    prefix = request.args.get("key")
    form = AcceptedDifferencesForm(data={"keys": [key for key in questions if prefix and key.startswith(prefix)]})
    form.keys.choices = choices((key, question.label) for key, question in questions.items())

    def accept_ticked() -> None:
        for key in form.keys.data:
            accept_difference(questions[key], reason=form.reason.data, by=current_user)

    return form_view(
        form,
        accept_ticked,
        "已记录。任职或授权再有变动时会重新提醒。",
        (url_for("grant_review.review"), "授权复核表"),
        heading="和任职不一致、不用改的授权",
        submit="不用改",
        nothing=() if questions else ["授权和任职已经一致。"],
    )
