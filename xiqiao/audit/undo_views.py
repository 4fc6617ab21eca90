"""The page that undoes an act of one's own."""

from flask import Blueprint, Response, abort, request, url_for

from xiqiao.audit.undo import description_of, name_of, own_act, undo_own_act
from xiqiao.core.authority import require, require_user
from xiqiao.core.forms import Form, form_view
from xiqiao.core.pages import render_page
from xiqiao.core.storage.undo import later_uses

bp = Blueprint("undo", __name__)


@bp.route("/undo/<int:act_id>", methods=["GET", "POST"])
def undo(act_id: int) -> Response:
    require("keep_own_account")
    person = require_user()
    act = own_act(act_id, person)
    if act is None:
        abort(404)
    require("undo_own_act", act)
    name = name_of(act)
    back = url_for("home.dashboard"), "工作台"
    if request.method == "POST" and (uses := later_uses(act)):
        return render_page("audit/undo_refused.html", 422, uses=uses, back=back)
    return form_view(
        Form(),
        lambda: undo_own_act(act, by=person),
        f"已撤回：{name}。",
        back,
        then=lambda next_url: next_url,
        heading=f"撤回“{name}”？",
        submit="撤回",
        intro=f"撤回：{description_of(act)}。一切和办理以前一样。",
    )
