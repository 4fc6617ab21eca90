"""What the office's channels are told of the town's events: once a day, at once what cannot wait, never at night."""

import re
from datetime import timedelta

import pytest
from sqlalchemy import select

from tests.calendar.helpers import at, drawn_up, edit, hush, invited, loaded, published, put_off, run_jobs
from tests.jobs.channels import stand_in
from tests.rulebook.rules import set_rule
from tests.support.actions import cancel_event, plan_event, publish_event, restore_event
from tests.support.cast import one
from tests.support.days import soon
from tests.support.helpers import cases
from xiqiao.calendar.days.texts import event_time_text, short_day
from xiqiao.calendar.events import digest
from xiqiao.calendar.events.actions import withdraw_event
from xiqiao.calendar.events.announced_changes import recent_corrections
from xiqiao.calendar.events.digest import AT_ONCE, DIGEST, digest_text, ensure_digest
from xiqiao.calendar.models import Audience, NoticeKind
from xiqiao.calendar.settings import CHANNEL_RULES, DIGEST_HOUR
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.jobs import outbox, worker
from xiqiao.jobs.models import Job, JobState, Outbox
from xiqiao.jobs.outbox import after_quiet, send_next_message
from xiqiao.resources.models import Place


class Clock:
    """The township's clock of this test, for the worker and for what it runs."""

    def __init__(self):
        self.set(10)

    def __call__(self):
        return self.moment

    def set(self, hour, days=0):
        self.moment = at(soon(days), "0:00") + timedelta(hours=hour)
        return self.moment


@pytest.fixture
def clock(context, monkeypatch):
    new_clock = Clock()
    for module in (digest, outbox, worker):
        monkeypatch.setattr(module, "now", new_clock)
    return new_clock


@pytest.fixture
def group(clock, monkeypatch):
    """The office's group chat; the demonstration's own events are silent."""
    hush()
    return stand_in(monkeypatch, "group://")


def send_all():
    run_jobs()
    while send_next_message():
        pass


def town(day=None, **more):
    return published("西樵镇", day, place_words="樵山文化中心", **more)


def jobs(kind, state=JobState.WAITING):
    return db.session.scalars(select(Job.due_at).where(Job.kind == kind, Job.state == state)).all()


def call_off(event, moment):
    cancel_event(event, "台风", at=moment)


def bodies(group):
    return [body for _, _, body in group.sent]


# -- quiet hours


def test_message_in_quiet_hours_is_delayed_until_they_end():
    for begins, ends, time, leaves in cases("""
        21 | 7 | 20:59 | 20:59
        21 | 7 | 21:00 | 31:00
        21 | 7 | 6:59 | 7:00
        21 | 7 | 7:00 | 7:00
        12 | 14 | 11:59 | 11:59
        12 | 14 | 12:00 | 14:00
        12 | 14 | 14:30 | 14:30
        7 | 7 | 7:30 | 7:30
    """):
        assert after_quiet(at(today(), time), int(begins), int(ends)) == at(today(), leaves)


# -- at once


def test_cancellation_and_restoration_are_sent_at_once_without_a_link(group, clock):
    event = town(title="红歌会")
    call_off(event, clock())
    send_all()
    restore_event(event, "台风已过", at=clock())
    send_all()
    (_, subject, cancelled), (*_, restored) = group.sent
    assert subject == f"西樵镇活动变更 {short_day(today())}"
    assert cancelled == f"取消：红歌会（西樵镇）\n{event_time_text(event)}的活动取消。原因：台风"
    assert restored.startswith("恢复：红歌会")


@pytest.mark.parametrize(("count", "end"), [(12, "原因：台风"), (13, "另有 1 项，请看日历。")])
def test_many_changes_become_one_message_listing_the_earliest_events(group, clock, count, end):
    for number in range(count)[::-1]:
        call_off(town(soon(9 + number), title=f"活动{number}"), clock())
    send_all()
    (body,) = bodies(group)
    assert re.findall(r"取消：活动(\d+)", body) == [str(number) for number in range(12)]
    assert body.endswith(end)


def test_urgent_changes_at_night_are_sent_together_in_the_morning(group, clock):
    first, second = town(title="先"), town(soon(10), title="后")
    call_off(first, clock.set(22))
    call_off(second, clock.set(23))
    put_off(town(title="不急"), soon(11), at=clock())
    send_all()
    clock.set(6.9, days=1)
    send_all()
    assert group.sent == []
    clock.set(7, days=1)
    send_all()
    (body,) = bodies(group)
    assert [line[3] for line in body.splitlines()[::2]] == ["先", "后"]


def test_each_change_is_sent_in_only_one_message(group, clock):
    first, second = town(title="先"), town(soon(10), title="后")
    call_off(first, clock())
    send_all()
    call_off(second, clock.set(9.9))  # said earlier, saved later
    clock.set(10)
    send_all()
    assert [re.findall("先|后", body) for body in bodies(group)] == [["先"], ["后"]]


def test_message_processed_in_quiet_hours_is_due_the_next_morning(group, clock):
    call_off(town(), clock())
    clock.set(22)
    run_jobs()
    assert one(Outbox).due_at == at(soon(1), "7:00")


def test_pending_message_for_a_removed_channel_is_dropped(app, group, clock, monkeypatch):
    call_off(town(), clock())
    monkeypatch.setitem(app.config, "CHANNEL_URLS", "")
    run_jobs()
    assert not db.session.scalar(select(Outbox))


@pytest.mark.parametrize(("planned", "moved_to", "is_told"), [(0, 2, True), (2, 0, True), (2, 3, False)])
def test_channels_are_notified_at_once_if_an_event_is_moved_from_or_to_today(group, clock, planned, moved_to, is_told):
    event = town(soon(planned), starts="17:00", ends="18:00")
    put_off(event, soon(moved_to), at=clock())
    send_all()
    assert len(group.sent) == is_told
    withdraw_event(event, by=None, at=now())
    publish_event(event)
    call_off(event, clock())
    send_all()
    assert "取消：" in bodies(group)[-1], "although the change has the id of a deleted one"


def test_channels_are_not_notified_of_local_or_invitation_only_events(group, clock):
    for unit, more in (("东一", {}), ("樵东村", {}), ("西樵镇", invited("何炳坤") | {"audience": ["西樵镇"]})):
        published(unit, soon(1), **more)
        call_off(published(unit, soon(9), **more), clock())
        put_off(published(unit, soon(9), **more), soon(11), at=at(soon(-1)))
    assert (jobs(AT_ONCE), digest_text(today(), clock())) == ([], "")


def test_nothing_is_sent_if_all_pending_events_are_over(group, clock):
    call_off(town(soon(1)), clock())
    clock.set(10, days=2)
    send_all()
    assert (group.sent, len(jobs(AT_ONCE, JobState.DONE))) == ([], 1)


def test_message_after_worker_downtime_omits_past_events(group, clock):
    call_off(town(soon(1), title="过去的"), clock())
    call_off(town(soon(1), title="两天的", ends="40:00"), clock())
    put_off(town(soon(2), title="提前的"), today(), at=clock())
    clock.set(10, days=2)
    send_all()
    assert re.findall(r"(..)的（", *bodies(group)) == ["提前", "两天"]


# -- once a day


def test_digest_lists_events_of_the_next_day_and_changes_of_the_previous_day(group, clock):
    town(soon(1), title="晚会", starts="19:00", ends="20:00")
    town(soon(1), title="动员大会")
    town(today(), title="今天开始的", ends="40:00")
    town(soon(1), title="哪天还没有定").is_provisional = True
    moved = town(title="党课")
    put_off(moved, soon(11), at=at(soon(-1), "15:00"))
    for title, day, moment in (
        ("零点的", 9, "0:00"),
        ("今天的", 9, "24:00"),
        ("前天的", 9, "-1:59"),
        ("开过的", -2, "9:00"),
    ):
        put_off(town(title=title), soon(day), at=at(soon(-1), moment))
    call_off(town(soon(1), title="取消的"), at(soon(-1), "15:00"))
    events, changes = digest_text(today(), clock.set(8)).split("\n\n【昨天的新活动和变更】")
    assert events.splitlines() == [
        f"【明天的活动】{short_day(soon(1))}",
        "14:30–16:00　动员大会　樵山文化中心　全镇党员",
        "19:00–20:00　晚会　樵山文化中心　全镇党员",
    ]
    assert re.findall("(.+)（西樵镇）", changes) == ["改期：零点的", "改期：党课"]


def test_one_digest_is_sent_per_day_however_often_the_worker_starts(group, clock):
    for days in (2, 3):
        town(soon(days))
        ensure_digest()
    for days in (1, 1, 2, 3):  # on the last day there is nothing to tell
        clock.set(8, days=days)
        send_all()
        assert jobs(DIGEST) == [at(soon(days + 1), "8:00")]
        digest.send_digest()
    assert [subject for _, subject, _ in group.sent] == [f"西樵镇活动安排 {short_day(soon(days))}" for days in (1, 2)]


def test_no_digest_is_sent_before_its_hour_or_in_quiet_hours(group, clock):
    set_rule(DIGEST_HOUR, 11, soon(-9))
    town(soon(1))
    ensure_digest()
    assert jobs(DIGEST) == [at(today(), "11:00")]
    for hour in (10.9, 22):
        clock.set(hour)
        digest.send_digest()
    assert not db.session.scalar(select(Outbox))


@pytest.mark.parametrize("kind", CHANNEL_RULES)
def test_each_notice_kind_can_be_switched_off_for_channels(group, clock, kind):
    set_rule(CHANNEL_RULES[kind], False, soon(-9))
    moment = at(soon(-1), "15:00")
    town(soon(1), title="明天的")
    for _ in range(2):
        publish_event(plan_event(drawn_up("西樵镇", soon(9))), at=moment)
    put_off(town(title="改期的"), soon(11), at=moment)
    put_off(town(today(), title="今天的"), soon(2), at=clock())
    call_off(town(title="取消的"), clock())
    send_all()
    text = digest_text(today(), clock()) + "".join(bodies(group))
    values = {
        NoticeKind.TOMORROW: "明天的活动" in text,
        NoticeKind.PUBLISHED: "一起发布的共 2 项" in text,
        NoticeKind.CHANGED: "改期：" in text,
        NoticeKind.CANCELLED: "取消：取消的" in text,
    }
    assert values == {each: each is not kind for each in values}


def test_no_job_or_message_is_queued_without_a_channel(context, clock):
    town(soon(1))
    call_off(town(), clock())
    digest.send_digest()
    assert jobs(DIGEST) == jobs(AT_ONCE) == []
    assert not db.session.scalar(select(Outbox))


def test_digest_names_only_the_present_place_after_several_changes(group):
    event = town(title="红歌会")
    for place in ("陈伯家", "李婶家", "村史馆"):
        edit(loaded(event.id), place_words=place)
        db.session.commit()
    key = event.id
    db.session.expunge_all()  # as in the worker
    text = digest.digest_text(soon(1), now())
    assert re.findall("樵山文化中心|陈伯家|李婶家|村史馆", text) == ["村史馆"]
    assert "地点已改为村史馆" in recent_corrections(loaded(key), now())[0].sentence


def test_digest_does_not_name_a_former_listed_place(group):
    former, present = db.session.scalars(select(Place).order_by(Place.id).limit(2))
    event = published("西樵镇", place=former)
    edit(event, place=present)
    assert former.name in recent_corrections(event, now())[0].sentence
    assert re.findall(f"{former.name}|{present.name}", digest_text(soon(1), now())) == [present.name]


def test_digest_does_not_call_a_new_online_link_a_new_place(group):
    edit(town(), online="腾讯会议 8848")
    text = digest_text(soon(1), now())
    assert re.findall("线上方式已更新|地点已改|8848", text) == ["线上方式已更新"]


def test_digest_keeps_the_reason_of_a_move_that_a_new_place_follows(group):
    event = town()
    put_off(event, soon(20))
    edit(event, place_words="村史馆")
    assert re.findall("台风|樵山文化中心|村史馆", digest_text(soon(1), now())) == ["台风", "村史馆"]


def test_digest_tells_what_changed_together_with_the_place(group):
    event = town()
    event.audience = Audience.OPEN
    old_time = event_time_text(event)
    hours = {"starts_at": at(soon(20), "19:30"), "ends_at": at(soon(20), "21:00")}
    edit(event, "樵山文化中心停电", place_words="村史馆", online="腾讯会议", **hours)
    text = digest_text(soon(1), now())
    assert [part for part in (old_time, "村史馆", "线上方式已更新", "请再报一次") if part not in text] == []
    assert "樵山文化中心" not in text
