"""Channels of the office: group chats and mailboxes.

Their URLs are written as in apprise (`wecombot://KEY`, `dingtalk://SECRET@TOKEN/MOBILE`), or as the https URL
of a robot. Messages go to robots directly (`robots`), and to all other services through apprise.
"""

import time
from importlib import import_module
from importlib.util import find_spec
from typing import Any

from flask import current_app

from xiqiao.core.text.fingerprints import text_digest
from xiqiao.jobs.robots import RESPONSE_SECONDS, NotSent, Unsure, robot_of


def has_channel() -> bool:
    return bool(channels())


def channels() -> list[str]:
    """Return the configured URLs, which contain secrets."""
    urls: str = current_app.config["CHANNEL_URLS"]
    return urls.split()


def digest_of(channel: str) -> str:
    """Return the digest under which the database refers to a channel, since its URL is secret."""
    return text_digest(channel)[:12]


def is_apprise_missing() -> bool:
    """Return whether a channel needs the optional package apprise, and it is not installed."""
    return any(robot_of(channel) is None for channel in channels()) and find_spec("apprise") is None


def send_to_each_channel(subject: str, body: str) -> dict[str, str]:
    """Send a test message at once, without the outbox. Map the name of each channel to its error, or to ""."""
    errors = {}
    for number, channel in enumerate(channels(), 1):
        name = f"渠道 {number}（{_service_label(channel)}）"
        errors[name] = ""
        try:
            send(channel, subject, body)
        except (NotSent, Unsure) as error:
            errors[name] = str(error)
    return errors


def _service_label(channel: str) -> str:
    """Return the robot's provider, or the scheme of the URL. A URL without a scheme may be a bare key."""
    if robot := robot_of(channel):
        return robot.provider.name
    scheme, colon, _ = channel.partition(":")
    return scheme if colon else "不认识的地址"


def send(channel: str, subject: str, body: str) -> None:
    """Send a message to one channel. Raises NotSent if it was refused, and Unsure if it may have arrived.

    apprise returns only a bool, so a failure that took the whole timeout is treated as unsure.
    """
    robot = robot_of(channel)
    if robot is not None:
        robot.post(subject, body)
        return
    service = _apprise_for(channel)
    began = time.monotonic()
    try:
        is_accepted = service.notify(title=subject, body=body, body_format="text")  # otherwise e-mail is HTML
    except Exception as error:  # a plugin may raise anything, even after it has sent the message
        raise Unsure(f"{type(error).__name__}: {error}") from error
    if not is_accepted and time.monotonic() - began >= RESPONSE_SECONDS:
        raise Unsure("通知渠道没有回音")
    if not is_accepted:
        raise NotSent("通知渠道没有接受这条消息")


def _apprise_for(channel: str) -> Any:
    """Return an Apprise object for one channel. Raises NotSent."""
    try:
        service = import_module("apprise").Apprise()
    except ImportError as error:
        raise NotSent("没有安装 apprise") from error
    if not service.add(channel):
        raise NotSent("channel_urls 中有不认识的地址")
    for plugin in service:
        plugin.socket_connect_timeout = plugin.socket_read_timeout = RESPONSE_SECONDS
    return service
