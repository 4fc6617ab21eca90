"""The library itself, at a listener of our own: what the stand-in of the other tests takes for granted."""

from __future__ import annotations

import json
import threading
from collections.abc import Iterator
from contextlib import nullcontext
from email import message_from_string
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from types import SimpleNamespace

import pytest

from tests.jobs.test_outbox import due_again, message, put
from xiqiao.jobs import channels as sending
from xiqiao.jobs.models import MessageState
from xiqiao.jobs.outbox import send_next_message

#: What goes through apprise; to the robots of WeCom and DingTalk we post ourselves.
ADDRESSES = ("mailto://office:secret@mail.invalid?to=all@mail.invalid", "feishu://12345678-1234-1234-1234-123456789abc")

#: One of its many channels, none of ours, still loads a module that Python 3.13 no longer has.
pytestmark = pytest.mark.filterwarnings("ignore:'imghdr' is deprecated:DeprecationWarning")


class Listener(ThreadingHTTPServer):
    """A group chat on loopback. `answers`: statuses in turn, then 200; None: it keeps silent until the test ends."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Receiver)
        self.received: list[tuple[str, str]] = []
        self.answers: list[int | None] = []
        self.is_over = threading.Event()

    @property
    def url(self) -> str:
        return f"json://127.0.0.1:{self.server_port}/group"


class Receiver(BaseHTTPRequestHandler):
    server: Listener

    def do_POST(self) -> None:
        message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.received.append((message["title"], message["message"]))
        status = self.server.answers.pop(0) if self.server.answers else 200
        if status is None:
            self.server.is_over.wait(30)
            return
        self.send_response(status)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        pass


@pytest.fixture
def group(context: None, monkeypatch: pytest.MonkeyPatch) -> Iterator[Listener]:
    """The one channel that is configured."""
    monkeypatch.setenv("NO_PROXY", "127.0.0.1")
    with Listener() as listener:
        thread = threading.Thread(target=listener.serve_forever, args=(0.02,))
        thread.start()
        monkeypatch.setitem(sending.current_app.config, "CHANNEL_URLS", listener.url)
        yield listener
        listener.is_over.set()
        listener.shutdown()
        thread.join()


def test_a_message_arrives_once_as_it_was_written(group):
    put()
    assert send_next_message()
    assert not send_next_message()
    assert group.received == [("标题a", "内容")]
    assert message().state is MessageState.DONE


def test_what_was_refused_is_sent_again_and_then_no_more(group):
    group.answers = [403]
    put()
    assert send_next_message()
    assert message().state is MessageState.WAITING
    due_again()
    assert send_next_message()
    assert message().state is MessageState.DONE
    assert len(group.received) == 2


def test_a_channel_that_keeps_silent_is_not_asked_twice(group, monkeypatch):
    monkeypatch.setattr(sending, "ANSWER_SECONDS", 0.3)
    group.answers = [None]
    put()
    assert send_next_message()
    assert not send_next_message()
    assert (message().state, len(group.received)) == (MessageState.UNKNOWN, 1)


@pytest.mark.parametrize("address", ADDRESSES)
def test_it_knows_the_channels_of_the_manual(context, address):
    (plugin,) = sending._apprise_for(address)
    assert plugin.socket_read_timeout == plugin.socket_connect_timeout == sending.ANSWER_SECONDS


def test_an_email_has_the_lines_that_were_written(context, monkeypatch):
    lines: list[str] = []
    mailbox = SimpleNamespace(sendmail=lambda _sender, _readers, mail: not lines.append(mail))
    monkeypatch.setattr("apprise.plugins.email.base.AppriseSMTPController", lambda **_: nullcontext(mailbox))
    sending.send(ADDRESSES[0], "西樵", "明天 9:00\n清扫 <街道>")
    parts = [part for part in message_from_string(lines[0]).walk() if not part.is_multipart()]
    assert [part.get_payload(decode=True).decode().strip() for part in parts] == ["明天 9:00\n清扫 <街道>"]
