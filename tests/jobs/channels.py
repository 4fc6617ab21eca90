"""A stand-in for apprise, as `jobs/channels.py` uses it. `test_channels.py` tries the library itself."""

from collections.abc import Callable, Iterator
from types import SimpleNamespace
from typing import Any

import pytest

from xiqiao.jobs import channels as sending


class Channels:
    """Stand-in for `Apprise()`, and its only plugin.

    `sent`: what the channels received. `answers`: functions that answer for a channel, which otherwise accepts.
    """

    def __init__(self) -> None:
        self.sent: list[tuple[str, str, str]] = []
        self.answers: dict[str, Callable[[], bool]] = {}

    def add(self, url: str) -> bool:
        self.url = url
        return "://" in url

    def __iter__(self) -> Iterator[Any]:
        yield self

    def notify(self, *, title: str, body: str, body_format: str) -> bool:
        self.sent.append((self.url, title, body))
        return self.answers.get(self.url, lambda: True)()


def stand_in(monkeypatch: pytest.MonkeyPatch, urls: str) -> Channels:
    """Configure these channels, in the current application."""
    channels = Channels()
    monkeypatch.setattr(sending, "import_module", lambda _: SimpleNamespace(Apprise=lambda: channels))
    monkeypatch.setitem(sending.current_app.config, "CHANNEL_URLS", urls)
    return channels
