"""The browser of a request, and whether an account signed in on it before."""

import secrets
from datetime import datetime

from flask import request
from sqlalchemy import select

from xiqiao.accounts.models import Account, KnownDevice, digest
from xiqiao.core.db import db

DEVICE_COOKIE = "xiqiao_device"


def client_ip() -> str:
    return request.remote_addr or "-"


def device_label() -> str:
    """Return the name of the browser's operating system, for the list of sessions and the log."""
    agent = request.headers.get("User-Agent", "")
    # The first match counts: Android also says Linux, and an iPhone also says Mac OS.
    systems = {
        "Android": "安卓",
        "iPhone": "苹果手机",
        "iPad": "苹果平板",
        "Windows": "Windows 电脑",
        "Mac OS": "苹果电脑",
        "Linux": "Linux 电脑",
    }
    return next((systems[keyword] for keyword in systems if keyword in agent), "未知设备")


def known_device(account: Account | None) -> str | None:
    """Return the digest of the device cookie if the account has signed in on this browser before, else None."""
    device = request.cookies.get(DEVICE_COOKIE)
    if device is None or account is None:
        return None
    return db.session.scalar(select(KnownDevice.digest).filter_by(digest=digest(device), account_id=account.id))


def new_device() -> str:
    """Return a value for the device cookie. It proves nothing until an account has signed in with it."""
    return secrets.token_urlsafe(24)


def remember_device(account: Account, at: datetime) -> str | None:
    """Remember this browser for the account. Return a new device cookie to set; None if the browser has one."""
    stored_device = request.cookies.get(DEVICE_COOKIE)
    device = stored_device or new_device()
    if known_device(account) is None:
        db.session.add(KnownDevice(digest=digest(device), account_id=account.id, known_since=at))
    return None if stored_device else device
