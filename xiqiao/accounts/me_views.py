"""我的账号: one's own sign-ins, password and second factor."""

from flask import Blueprint, Response, url_for
from flask_login import current_user
from wtforms import PasswordField

from xiqiao.accounts import authentication
from xiqiao.accounts.grant_queries import grants_lent_by, open_grants
from xiqiao.accounts.models import Grant
from xiqiao.accounts.passwords import verify_password
from xiqiao.accounts.sessions import current_session, end_sessions, open_session, open_sessions, sessions_of
from xiqiao.accounts.sign_in_views import PASSWORD, NewPasswordForm, second_factor_page
from xiqiao.audit.record import record
from xiqiao.core.authority import require
from xiqiao.core.clock import now, today
from xiqiao.core.db import db, one_or_404
from xiqiao.core.exceptions import RuleBroken
from xiqiao.core.forms import ask
from xiqiao.core.pages import go, page, say
from xiqiao.organisation.models import Unit


class ChangePasswordForm(NewPasswordForm):
    asks_first = "current"
    current = PasswordField("现在的密码", PASSWORD, render_kw={"autocomplete": "current-password"})


me = Blueprint("me", __name__, url_prefix="/me")


@me.get("")
def show() -> Response:
    require("keep_own_account")
    return page(
        "accounts/me.html",
        unit=db.session.get(Unit, current_user.unit_id) if current_user.unit_id else None,
        to_come=open_grants(Grant.account_id == current_user.id, Grant.since > today()),
        lent=grants_lent_by(current_user.id),
        sessions=open_sessions(current_user.id, now()),
        current=current_session(),
    )


@me.post("/sessions/<int:session_id>/end")
def end_session(session_id: int) -> Response:
    require("keep_own_account")
    session = one_or_404(sessions_of(current_user.id), session_id)
    session.ended_at = session.ended_at or now()
    _record_ended(1)
    return go("me.show")


@me.post("/sessions/end-others")
def end_others() -> Response:
    require("keep_own_account")
    count = end_sessions(current_user.id, now(), except_session=current_session())
    _record_ended(count)
    say(f"已退出其他 {count} 处登录。")
    return go("me.show")


def _record_ended(count: int) -> None:
    reason = "本人在其他设备退出"
    record("account.sessions_ended", by=current_user, about=current_user.reference, count=count, reason=reason)


@me.route("/password", methods=["GET", "POST"])
def change_password() -> Response:
    require("keep_own_account")
    form = ChangePasswordForm()
    back_link = (url_for("me.show"), "我的账号")
    message = "密码已修改，其他设备上的登录都已退出。"
    return ask(form, lambda: _replace_password(form), message, back_link, heading="修改密码", submit="修改密码")


def _replace_password(form: ChangePasswordForm) -> None:
    """Check the old password, set the new one and renew the session."""
    if not verify_password(current_user.password_hash, form.current.data):
        raise RuleBroken("现在的密码不对。", "current")
    session = current_session()
    authentication.renew_password(current_user, form.password.data, at=now())
    open_session(current_user, remember=bool(session and session.is_remembered), pending=None, at=now())


@me.route("/second-factor", endpoint="second_factor", methods=["GET", "POST"])
def own_second_factor() -> Response:
    require("keep_own_account")
    if enrolment_page := second_factor_page(current_user):
        return enrolment_page
    say("动态口令已启用，下次登录时要用。")
    return go("me.show")
