"""Messages to the office's channels: after the commit, again after a refusal, never twice."""

import re
from datetime import timedelta
from unittest.mock import Mock

import pytest
from sqlalchemy import select

from tests.jobs.channels import stand_in
from tests.jobs.helpers import killed_while, never_ends
from tests.support.cast import one
from tests.support.days import soon
from xiqiao.core.clock import at_hour, now
from xiqiao.core.db import db, first_then_rollback
from xiqiao.core.exceptions import RuleBroken
from xiqiao.jobs import channels, outbox
from xiqiao.jobs.models import MessageState, Outbox
from xiqiao.jobs.outbox import queue_message, send_next_message
from xiqiao.jobs.settings import MOST_ATTEMPTS


@pytest.fixture
def one_channel(context, monkeypatch):
    return stand_in(monkeypatch, "one://")


@pytest.fixture
def two_channels(context, monkeypatch):
    return stand_in(monkeypatch, "one:// two://")


def put() -> None:
    queue_message("a", subject="标题", body="内容", due_at=now())
    db.session.commit()


def message() -> Outbox:
    return first_then_rollback(select(Outbox))


def sent_now() -> tuple[MessageState, str | None]:
    """Send the message without waiting until it is due. Return its state and its error."""
    one(Outbox).due_at = now()
    db.session.commit()
    assert send_next_message()
    return message().state, message().fault


def test_a_message_with_the_same_key_is_sent_once(one_channel):
    put()
    put()
    assert send_next_message()
    put()  # also after it was sent
    assert not send_next_message()
    assert one_channel.sent == [("one://", "标题", "内容")]


def test_message_is_not_sent_before_it_is_due_or_after_a_rollback(one_channel):
    queue_message("a", subject="s", body="b", due_at=now() + timedelta(minutes=1))
    db.session.commit()
    queue_message("b", subject="s", body="b", due_at=now())
    db.session.rollback()
    assert not send_next_message()


def test_refused_message_is_retried_with_backoff_and_then_fails(one_channel, monkeypatch):
    one_channel.answers["one://"] = lambda: False
    put()
    clock, minutes = at_hour(soon(1), 9), []
    monkeypatch.setattr(outbox, "now", lambda: clock)
    for attempt in range(1, MOST_ATTEMPTS + 1):
        assert send_next_message()
        assert not send_next_message()  # not at once
        assert (message().attempts, message().fault) == (attempt, "通知渠道没有接受这条消息")
        minutes.append((message().due_at - clock) / timedelta(minutes=1))
        clock = max(clock, message().due_at)
    assert minutes[:-1] == [1, 2, 4, 8]
    assert message().state is MessageState.FAILED
    clock += timedelta(days=30)
    assert not send_next_message()


def test_message_refused_late_in_the_evening_is_retried_in_the_morning(one_channel, monkeypatch):
    one_channel.answers["one://"] = lambda: False
    put()
    evening = at_hour(soon(1), 21) - timedelta(seconds=30)
    monkeypatch.setattr(outbox, "now", lambda: evening)
    assert send_next_message()
    assert message().due_at == at_hour(soon(2), 7)


def test_message_is_retried_only_on_the_channel_that_refused_it(two_channels):
    two_channels.answers["two://"] = lambda: len(two_channels.sent) > 2
    put()
    assert sent_now() == (MessageState.WAITING, "通知渠道没有接受这条消息")
    assert sent_now() == (MessageState.DONE, None)
    assert [url for url, _, _ in two_channels.sent] == ["one://", "two://", "two://"]


def test_a_message_that_may_have_arrived_is_not_sent_again(two_channels):
    two_channels.answers.update({"one://": lambda: False, "two://": Mock(side_effect=OSError("断线"))})
    put()
    assert sent_now() == (MessageState.UNKNOWN, "OSError: 断线；通知渠道没有接受这条消息")
    assert not send_next_message()


def test_message_waits_if_the_channel_url_is_unknown_or_apprise_is_missing(context, monkeypatch):
    stand_in(monkeypatch, "nonsense")
    put()
    assert sent_now() == (MessageState.WAITING, "channel_urls 中有不认识的地址")
    monkeypatch.setattr(channels, "import_module", Mock(side_effect=ModuleNotFoundError))
    assert sent_now() == (MessageState.WAITING, "没有安装 apprise")


@pytest.mark.both_engines
def test_only_one_worker_can_claim_a_message(context):
    put()
    assert [outbox._mark_as_sending(message().id) for _ in range(2)] == [True, False]


def test_message_is_recorded_as_sent_even_if_its_worker_was_presumed_dead(one_channel):
    """Meanwhile another worker finds the message 发送中, and marks it as unknown."""
    one_channel.answers["one://"] = send_next_message
    put()
    assert sent_now() == (MessageState.DONE, None)
    assert len(one_channel.sent) == 1


@pytest.mark.both_engines
def test_message_is_not_resent_if_its_worker_was_killed_while_sending(one_channel, tmp_path):
    group = tmp_path / "group"
    one_channel.answers["one://"] = lambda: never_ends(group)
    put()
    killed_while(send_next_message, group)
    assert message().state is MessageState.SENDING
    assert sent_now() == (MessageState.UNKNOWN, outbox.INTERRUPTED)
    assert not send_next_message()
    assert one_channel.sent == []


def test_only_an_undelivered_message_can_be_resent_or_dropped():
    for state in (MessageState.WAITING, MessageState.SENDING, MessageState.DONE, MessageState.DROPPED):
        for action in (Outbox.resend, Outbox.drop):
            with pytest.raises(RuleBroken, match="不用处理"):
                action(Outbox(state=state), by=None, at=now())


def test_the_administrator_resends_or_drops_undelivered_messages(visitor, in_db):
    with in_db:
        for state in (MessageState.FAILED, MessageState.UNKNOWN):
            values = {"subject": "今天的活动取消", "body": "b", "attempts": 5, "fault": "没有接受"}
            db.session.add(Outbox(once=state.value, state=state, due_at=now(), finished_at=now(), **values))
    keeper, auditor = visitor("axi"), visitor("ashen")
    page = keeper.open("/system")
    assert "群里可能收到两遍" in page
    assert "/system/messages/1/" not in auditor.open("/system")
    keeper.submit(page, "/system/messages/1/resending", status=303)
    keeper.submit(page, "/system/messages/2/dropping", status=303)
    keeper.post("/system/messages/2/resending", status=409)
    assert "已经不在了" in keeper.post("/system/messages/999/resending")
    assert re.findall(r"（消息 (\d)）", auditor.open("/log").words) == ["2", "1"]
    with in_db:
        assert send_next_message()
        rows = db.session.execute(select(Outbox.state, Outbox.attempts, Outbox.body).order_by(Outbox.id)).all()
    assert rows == [(MessageState.DONE, 0, "b"), (MessageState.DROPPED, 5, "b")], "done, though there is no channel"
