"""Page that gives the role 文书 to the 组织委员 of branches that have none."""

from flask import Blueprint, Response, url_for
from flask_login import current_user

from xiqiao.accounts.admin.local_actions import make_clerk
from xiqiao.accounts.admin.slip_views import issue_and_show_slips
from xiqiao.accounts.admin.views import MOST_SLIPS, member_choices
from xiqiao.accounts.grants.role_differences import officers_without_clerk
from xiqiao.accounts.models import Account
from xiqiao.core.authority import may, require
from xiqiao.core.clock import now
from xiqiao.core.fields import TicksField, choices, not_blank
from xiqiao.core.forms import Form
from xiqiao.core.http.before_lock import most_ticks
from xiqiao.core.pages import flash_message, redirect_to, render_page

bp = Blueprint("clerks", __name__)


class OfficersForm(Form):
    members = TicksField("给谁授权", [not_blank("请勾选给谁授权。")], coerce=int)


def _may_make_clerk(account: Account | None) -> bool:
    """Return whether the single forms would let the signed-in person open this account, or give it a role."""
    if account is None:
        return bool(may("open_account"))
    return account.is_active and account.id != current_user.id and bool(may("change_grants", account))


@bp.route("/accounts/new/clerks", methods=["GET", "POST"])
@most_ticks(MOST_SLIPS)
def give() -> Response:
    """Give the role to the ticked members. Those without an account get one, and their slips are shown."""
    require("give_local_grant")
    all_officers = officers_without_clerk()
    officers = {member.id: (member, account) for member, account in all_officers if _may_make_clerk(account)}
    form = OfficersForm()
    form.members.choices = choices(member_choices([member for member, _ in officers.values()]))

    def make_clerks() -> list[Account]:
        ticked = [officers[key] for key in dict.fromkeys(form.members.data)]
        accounts = [make_clerk(member, account, by=current_user, at=now()) for member, account in ticked]
        return [account for account, (_, earlier) in zip(accounts, ticked, strict=True) if earlier is None]

    if form.validate_and_run(make_clerks):
        for account in form.action_result:
            require("issue_slip", account)
        flash_message(f"已给 {len(form.members.data)} 名组织委员授予“支部文书”。原来就有账号的，照旧登录。")
        return issue_and_show_slips(form.action_result) if form.action_result else redirect_to("account.index")
    others = len(all_officers) - len(officers)
    others_text = f"另有 {others} 人的账号不归您开通或授权，或者已经停用，没有列出。" if others else ""
    return render_page(
        "ui/ask.html",
        form.status,
        form=form,
        heading="请组织委员当文书",
        intro=f"没有文书的支部，可以请组织委员兼任，只管本支部。没有账号的同时开通，激活条随即打印。{others_text}",
        submit="授权",
        back=(url_for("account.index"), "账号管理"),
        nothing=() if officers else ("没有可以授权的组织委员。",),
    )
