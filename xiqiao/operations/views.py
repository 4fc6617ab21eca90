"""The page 系统状态; `/healthz` and `/readyz` for monitoring."""

from flask import Blueprint, Response, jsonify
from flask_login import current_user

from xiqiao.appraisal.queries import is_any_round_scoring
from xiqiao.core.authority import outward, public, require
from xiqiao.core.clock import now
from xiqiao.core.db import reading_aside
from xiqiao.core.pages import flash_message, redirect_to, render_page
from xiqiao.jobs.channels import has_channel, send_to_each_channel
from xiqiao.jobs.lock import running_worker
from xiqiao.jobs.texts import JOB_NAMES
from xiqiao.operations.backups.actions import list_backups
from xiqiao.operations.doctor import examine
from xiqiao.operations.job_status import (
    dead_letters,
    dismiss_failure,
    find_message,
    latest_jobs,
    latest_messages,
    night_problems,
    open_failures,
)
from xiqiao.operations.schema import why_not_served
from xiqiao.operations.settings import BACKUPS_LISTED
from xiqiao.organisation.town_names import town_names

bp = Blueprint("system", __name__)


@bp.get("/system")
def show() -> Response:
    require("read_system")
    return render_page(
        "home/system.html",
        findings=examine(quick=True),
        night_problems=night_problems(),
        backups=list_backups()[:BACKUPS_LISTED],
        # While judges score, growing counts would reveal their progress.
        shows_growth=not is_any_round_scoring(),
        jobs=latest_jobs(),
        messages=latest_messages(),
        dead_letters=dead_letters(),
        failed=open_failures(),
        worker=running_worker(),
        has_channel=has_channel(),
        job_names=JOB_NAMES,
    )


@bp.post("/system/messages/<int:message_id>/resending")
def resend(message_id: int) -> Response:
    require("settle_messages")
    find_message(message_id).resend(by=current_user, at=now())
    flash_message("已排队，几秒后再发。")
    return redirect_to("system.show")


@bp.post("/system/messages/<int:message_id>/dropping")
def drop(message_id: int) -> Response:
    require("settle_messages")
    find_message(message_id).drop(by=current_user, at=now())
    flash_message("不再发这条通知。")
    return redirect_to("system.show")


@bp.post("/system/messages/test")
def send_test() -> Response:
    """Send a test message directly, without the worker, and show the result of each channel."""
    require("settle_messages")
    with reading_aside():
        subject = f"{town_names().intranet}测试消息"
        errors = send_to_each_channel(subject, "收到这条消息，说明通知渠道已经接通。不用回复。")
    for name, error in errors.items():
        flash_message(
            f"{name}：{error}。" if error else f"{name}：已收下，请在群里或邮箱里核对。", "error" if error else "done"
        )
    if not errors:
        flash_message("还没有设置 channel_urls，没有可以试的通知渠道。", "warning")
    return redirect_to("system.show")


@bp.post("/system/jobs/<int:job_id>/dismissal")
def dismiss_job(job_id: int) -> Response:
    require("settle_messages")
    dismiss_failure(job_id, by=current_user)
    flash_message("已处理，不再提醒。")
    return redirect_to("system.show")


@bp.get("/healthz")
@outward
def healthz() -> Response:
    """Respond that the process is alive."""
    return jsonify(status="ok")


@bp.get("/readyz")
@public
def readyz() -> tuple[Response, int]:
    """Report whether the database fits the program. If it cannot be reached, the general error page returns 503."""
    return (jsonify(status="not ready"), 503) if why_not_served() else (jsonify(status="ok"), 200)
