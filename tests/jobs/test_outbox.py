"""Messages to the office's channels: after the commit, again after a refusal, never twice."""

from __future__ import annotations

import time
from datetime import timedelta
from pathlib import Path

import pytest
from sqlalchemy import select

from tests.jobs.channels import stand_in
from tests.jobs.test_worker_processes import killed_while
from xiqiao.core.clock import at_hour, now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.jobs import channels, outbox
from xiqiao.jobs.models import UNDELIVERED, MessageState, Outbox
from xiqiao.jobs.outbox import queue_message, send_next_message
from xiqiao.jobs.settings import MOST_ATTEMPTS


@pytest.fixture
def one_channel(context, monkeypatch):
    """One channel is configured."""
    return stand_in(monkeypatch, "one://")


@pytest.fixture
def two_channels(context, monkeypatch):
    return stand_in(monkeypatch, "one:// two://")


def put(once: str = "a") -> None:
    queue_message(once, subject=f"标题{once}", body="内容", due_at=now() - timedelta(seconds=1))
    db.session.commit()


def message() -> Outbox:
    row = db.session.scalars(select(Outbox), execution_options={"populate_existing": True}).one()
    db.session.rollback()
    return row


def due_again() -> None:
    db.session.scalars(select(Outbox)).one().due_at = now() - timedelta(seconds=1)
    db.session.commit()


def test_without_a_channel_a_message_is_done_and_stays_readable(context):
    put()
    assert send_next_message()
    assert not send_next_message()
    assert (message().state, message().body) == (MessageState.DONE, "内容")


def test_a_message_about_the_same_is_there_once(one_channel):
    put("a")
    put("a")
    assert send_next_message()
    put("a")  # also after it was sent
    assert not send_next_message()
    assert one_channel.sent == [("one://", "标题a", "内容")]


def test_nothing_is_sent_before_it_is_due_or_of_an_action_that_was_undone(one_channel):
    queue_message("a", subject="s", body="b", due_at=now() + timedelta(minutes=1))
    db.session.commit()
    queue_message("b", subject="s", body="b", due_at=now() - timedelta(seconds=1))
    db.session.rollback()
    assert not send_next_message()


def test_a_channel_that_refuses_is_asked_again_later_and_later_then_left(one_channel, monkeypatch):
    one_channel.answers["one://"] = lambda: False
    put()
    clock, minutes = at_hour(today() + timedelta(days=1), 9), []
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
    assert len(one_channel.sent) == MOST_ATTEMPTS


def test_what_was_refused_late_in_the_evening_is_not_tried_again_before_the_morning(one_channel, monkeypatch):
    one_channel.answers["one://"] = lambda: False
    put()
    evening = at_hour(today() + timedelta(days=1), 21) - timedelta(seconds=30)
    monkeypatch.setattr(outbox, "now", lambda: evening)
    assert send_next_message()
    assert message().due_at == at_hour(today() + timedelta(days=2), 7)


def test_of_two_channels_only_the_one_that_refused_is_asked_again(two_channels):
    two_channels.answers["two://"] = lambda: len(two_channels.sent) > 2
    put()
    assert send_next_message()
    assert message().state is MessageState.WAITING
    due_again()
    assert send_next_message()
    assert [url for url, _, _ in two_channels.sent] == ["one://", "two://", "two://"]
    assert message().state is MessageState.DONE


def test_an_answer_that_never_came_is_no_refusal(one_channel, monkeypatch):
    """apprise says False after its read timeout: the group may have the message already."""
    monkeypatch.setattr(channels, "ANSWER_SECONDS", 0.01)
    one_channel.answers["one://"] = lambda: time.sleep(0.02) or False
    put()
    assert send_next_message()
    assert (message().state, message().fault) == (MessageState.UNKNOWN, "通知渠道没有回音")
    assert not send_next_message()


def test_whatever_breaks_on_the_way_is_no_refusal(two_channels):
    def breaks() -> bool:
        raise OSError("断线")

    two_channels.answers.update({"one://": lambda: False, "two://": breaks})
    put()
    assert send_next_message()
    assert (message().state, message().fault) == (MessageState.UNKNOWN, "OSError: 断线；通知渠道没有接受这条消息")


def test_without_apprise_or_with_an_address_that_it_does_not_know_the_message_waits_with_the_reason(
    one_channel, monkeypatch
):
    one_channel.unknown.add("one://")
    put()
    assert send_next_message()
    assert (message().state, message().fault) == (MessageState.WAITING, "channel_urls 中有不认识的地址")

    def absent(_: str) -> None:
        raise ModuleNotFoundError("apprise")

    monkeypatch.setattr(channels, "import_module", absent)
    due_again()
    assert send_next_message()
    assert (message().state, message().fault) == (MessageState.WAITING, "没有安装 apprise")
    assert one_channel.sent == []


@pytest.mark.both_engines
def test_what_another_worker_is_sending_is_not_begun_again(one_channel, monkeypatch):
    """It was read as waiting, and begun by another before our turn in the queue."""
    put()
    row = outbox._next_message()
    assert outbox._mark_as_sending(row.id)
    db.session.commit()
    assert not outbox._mark_as_sending(row.id)


def test_the_worker_that_was_taken_for_dead_knows_best(one_channel):
    """Another found its message 发送中 and doubted it; then it came back with the channel's answer."""
    one_channel.answers["one://"] = lambda: send_next_message()
    put()
    assert send_next_message()
    assert (message().state, message().fault) == (MessageState.DONE, None)
    assert len(one_channel.sent) == 1


@pytest.mark.both_engines
def test_a_message_whose_worker_was_killed_between_sending_and_noting_is_not_sent_again(one_channel, tmp_path: Path):
    group = tmp_path / "group"

    def takes_it_and_says_nothing() -> bool:
        group.touch()
        time.sleep(600)
        return True

    one_channel.answers["one://"] = takes_it_and_says_nothing
    put()
    killed_while(send_next_message, group)
    assert message().state is MessageState.SENDING
    assert send_next_message()
    assert (message().state, message().fault) == (MessageState.UNKNOWN, outbox.INTERRUPTED)
    assert not send_next_message()
    assert one_channel.sent == []


def dead_letter(state: MessageState) -> Outbox:
    letter = Outbox(
        once=state.value,
        subject="今天的活动取消",
        body="b",
        due_at=now(),
        state=state,
        attempts=5,
        fault="通知渠道没有接受这条消息",
        finished_at=now(),
    )
    db.session.add(letter)
    db.session.commit()
    return letter


@pytest.mark.parametrize("state", UNDELIVERED)
def test_a_person_may_have_a_dead_letter_sent_again(one_channel, person, state):
    letter = dead_letter(state)
    letter.resend(by=person("axi"), at=now() - timedelta(seconds=1))
    db.session.commit()
    assert send_next_message()
    assert (message().state, message().attempts, len(one_channel.sent)) == (MessageState.DONE, 0, 1)


@pytest.mark.parametrize("state", [state for state in MessageState if state not in UNDELIVERED])
def test_what_is_no_dead_letter_is_left_alone(person, state):
    letter = Outbox(once="a", subject="s", body="b", due_at=now(), state=state)
    for action in (letter.resend, letter.drop):
        with pytest.raises(RuleBroken, match="不用处理"):
            action(by=person("axi"), at=now())


def test_the_system_page_offers_both_and_the_log_keeps_what_was_decided(app, visitor):
    with app.app_context():
        dead_letter(MessageState.UNKNOWN)
    keeper = visitor("axi")
    page = keeper.open("/system")
    assert "群里可能收到两遍" in page
    assert "/system/messages/1/" not in visitor("ashen").open("/system")
    keeper.submit(page, "/system/messages/1/dropping", status=303)
    assert keeper.post("/system/messages/1/resending").status == 409
    assert "已经不在了" in keeper.post("/system/messages/999/resending")
    assert "今天的活动取消" in visitor("ashen").open("/log")
