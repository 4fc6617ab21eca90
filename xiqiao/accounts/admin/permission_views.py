"""Page 权限一览: every rule of authority as a sentence."""

from flask import Blueprint, Response

from xiqiao.accounts.grants.permissions import permission_lines
from xiqiao.core.authority import require
from xiqiao.core.filters import WordsForm
from xiqiao.core.pages import render_page
from xiqiao.core.roles import Role
from xiqiao.core.text.lists import grouped_rows

bp = Blueprint("permission", __name__)


@bp.get("/permissions")
def permissions() -> Response:
    require("read_permissions")
    form = WordsForm.read()
    matches = [line for line in permission_lines() if form.fits(f"{line.action} {line.sentence}")]
    features = grouped_rows((line.feature, line) for line in matches)
    return render_page("accounts/admin/permissions.html", form=form, features=features, role_count=len(Role))
