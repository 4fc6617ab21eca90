"""The night's round, and what it sweeps up."""

from datetime import datetime, timedelta
from unittest.mock import Mock

import pytest
from flask import current_app
from sqlalchemy import select, text, update

from tests.jobs.helpers import killed_while, never_ends
from tests.meetings.helpers import started
from tests.operations.backups.helpers import stored_file
from tests.support.cast import unit
from tests.support.database import count_of
from xiqiao.accounts.models import ActivationSlip, FailedAttempt, Session
from xiqiao.audit.models import Entry
from xiqiao.calendar.days.holidays import KEEP_UP
from xiqiao.calendar.events import digest
from xiqiao.core.clock import SHANGHAI, now, today
from xiqiao.core.db import db
from xiqiao.files.disk import is_intact, path_of
from xiqiao.files.store import store_content
from xiqiao.jobs.models import Job, JobState, MessageState, Outbox
from xiqiao.jobs.queue import queue_job
from xiqiao.jobs.settings import MOST_ATTEMPTS
from xiqiao.jobs.time_limit import OutOfTime
from xiqiao.jobs.worker import run_next_job
from xiqiao.operations import nightly as night
from xiqiao.operations.backups.actions import create_backup, list_backups
from xiqiao.operations.doctor import DoctorFinding, examine
from xiqiao.operations.errors import BackupError
from xiqiao.operations.job_status import night_problems
from xiqiao.operations.nightly import ensure_nightly, next_night, sweep

NIGHTS = {
    "2026-03-05 01:59": "2026-03-05 02:00",
    "2026-03-05 02:00": "2026-03-06 02:00",
    "2026-12-31 12:00": "2027-01-01 02:00",
}


def local(words: str) -> datetime:
    return datetime.strptime(words, "%Y-%m-%d %H:%M").replace(tzinfo=SHANGHAI)


@pytest.mark.parametrize("at", NIGHTS)
def test_nightly_job_is_due_at_2_am_local_time(at):
    assert next_night(local(at)) == local(NIGHTS[at])


def waiting() -> list[Job]:
    rounds = select(Job).where(Job.kind == night.NIGHTLY, Job.state == JobState.WAITING)
    jobs = list(db.session.scalars(rounds.order_by(Job.due_at)))
    db.session.rollback()
    return jobs


def stored_errors() -> list[tuple[str, str]]:
    return [(error.subject, error.sentence) for error in night_problems()]


def due_now() -> None:
    db.session.execute(update(Job).values(due_at=now()))
    db.session.commit()


def test_nightly_job_backs_up_and_schedules_the_next_run(context):
    ensure_nightly()
    due_now()
    assert run_next_job()
    (job,) = waiting()
    assert job.due_at == next_night(now())
    assert [done.fault for done in db.session.scalars(select(Job).where(Job.state == JobState.DONE))] == [None]
    db.session.rollback()
    assert len(list_backups()) == 1
    assert not list(db.session.scalars(select(Outbox.body)))


def test_failed_nightly_job_is_retried_and_schedules_only_one_next_run(context, monkeypatch):
    monkeypatch.setattr(night, "create_backup", Mock(side_effect=BackupError("磁盘满了。")))
    ensure_nightly()
    for _ in range(5):
        due = waiting()[0].id
        db.session.get_one(Job, due).due_at = now() - timedelta(hours=1)  # before any other job
        db.session.commit()
        assert run_next_job()
        assert sum(job.due_at == next_night(now()) for job in waiting()) == 1
    states = list(db.session.scalars(select(Job.state).where(Job.kind == night.NIGHTLY).order_by(Job.id)))
    assert states == [JobState.FAILED, JobState.WAITING]
    assert "磁盘满了" in db.session.scalars(select(Job.fault).where(Job.state == JobState.FAILED)).one()
    assert stored_errors()[0] == ("夜间备份", "磁盘满了。")


def test_error_in_the_daily_work_is_reported_and_does_not_stop_the_backup(context, monkeypatch):
    monkeypatch.setattr(night, "recompute_deadlines", lambda: 1 / 0)
    for _ in range(2):
        with pytest.raises(ZeroDivisionError):
            night.nightly()
    assert len(list_backups()) == 1
    assert stored_errors() == [("每日工作", "没有完成。")]


def test_nightly_job_is_scheduled_again_after_a_run_used_up_its_attempts(context, monkeypatch, tmp_path):
    ensure_nightly()
    due_now()
    with monkeypatch.context() as patch:
        patch.setattr(night, "create_backup", lambda: never_ends(tmp_path / "began"))
        killed_while(run_next_job, tmp_path / "began")
    db.session.execute(update(Job).where(Job.attempts == 1).values(attempts=MOST_ATTEMPTS))
    db.session.commit()
    assert run_next_job()
    assert [job.due_at for job in waiting()] == [next_night(now())]
    due_now()
    assert run_next_job()
    assert len(list_backups()) == 1


def test_night_that_runs_out_of_time_sends_its_alarm_and_is_not_retried(context, monkeypatch):
    monkeypatch.setattr(night, "create_backup", Mock(side_effect=OutOfTime))
    ensure_nightly()
    due_now()
    assert run_next_job()
    assert db.session.scalars(select(Outbox.once)).all() == [f"night:{today()}"]
    assert [job.due_at for job in waiting()] == [next_night(now())]


def errors_of_a_night() -> list[str]:
    night.nightly()
    return [subject for subject, _ in stored_errors()]


def attachment_findings() -> list[tuple[str, str]]:
    """Return what 系统状态 says about attachments."""
    return [(finding.level, finding.sentence) for finding in examine(quick=True) if finding.subject == "附件"]


def test_lost_attachment_raises_one_alarm_and_then_only_a_warning(context, attachment):
    content = path_of(attachment).read_bytes()
    path_of(attachment).unlink()
    assert [errors_of_a_night(), errors_of_a_night()] == [["附件"], []]
    ((level, sentence),) = attachment_findings()
    assert (level, "备份里也没有：单位 4。" in sentence) == ("warn", True)
    store_content(content)
    assert (attachment_findings(), errors_of_a_night()) == ([], [])
    path_of(attachment).unlink()
    assert errors_of_a_night() == ["附件"]


@pytest.mark.both_engines
def test_nightly_job_restores_damaged_attachments_but_not_removed_ones(context, attachment):
    removed = stored_file(1).digest
    create_backup()
    for name in (attachment, removed):
        path_of(name).unlink()
    path_of(attachment).write_bytes(b"damaged")
    assert errors_of_a_night() == []
    assert (is_intact(path_of(attachment)), path_of(removed).exists()) == (True, False)
    assert attachment_findings() == [("good", f"已从备份取回 1 个丢失或损坏的附件（最近在 {today()}）：单位 4。")]


def test_a_lost_attachment_that_was_removed_from_its_record_raises_no_alarm(context, attachment):
    path_of(attachment).unlink()
    unit("东一").brand_photo_id = None
    assert (errors_of_a_night(), attachment_findings(), count_of(Outbox)) == ([], [], 0)


def test_restarts_after_downtime_schedule_only_one_next_nightly_job(context):
    ensure_nightly()
    due_now()  # last week's, still waiting
    for _ in range(3):
        ensure_nightly()
    assert [job.due_at for job in waiting()][1:] == [next_night(now())]


def test_nightly_cleanup_keeps_recent_rows_and_those_that_need_attention(context):
    at = now()
    added_rows = []

    def add(kind: type, days: int, **facts: object) -> None:
        then = at - timedelta(days=days)
        moments = {
            FailedAttempt: {"at": then, "login_digest": "a", "address": "x"},
            Session: {
                "digest": f"{days}",
                "account_id": 1,
                "began_at": then,
                "seen_at": then,
                "expires_at": then,
                "idle_seconds": 1800,
                "is_remembered": False,
                "device": "x",
                "address": "x",
            },
            ActivationSlip: {
                "digest": f"{days}",
                "account_id": 1,
                "issued_at": then,
                "expires_at": then,
                "is_void": False,
            },
            Job: {"kind": night.NIGHTLY, "due_at": then, "finished_at": then, "state": JobState.DONE},
            Outbox: {
                "once": f"{len(added_rows)}",
                "subject": "s",
                "body": "b",
                "due_at": then,
                "finished_at": then,
                "state": MessageState.DONE,
            },
        }
        added_rows.append(kind(**{**moments[kind], **facts}))
        db.session.add(added_rows[-1])
        db.session.flush()

    add(FailedAttempt, -1)  # of a clock that ran ahead
    add(Job, 400, state=JobState.FAILED)
    for kind, days in ((FailedAttempt, 7), (Session, 30), (ActivationSlip, 30), (Job, 30), (Outbox, 30)):
        add(kind, days - 1)
        add(kind, days + 1)
    add(Job, 400, state=JobState.WAITING, finished_at=None)
    add(Outbox, 400, state=MessageState.DROPPED)
    add(Outbox, 400, state=MessageState.FAILED)
    add(Outbox, 400, state=MessageState.UNKNOWN)
    db.session.commit()
    entries = count_of(Entry)
    kinds = (FailedAttempt, Session, ActivationSlip, Job, Outbox)
    former_counts = [count_of(kind) for kind in kinds]
    sweep(at)
    counts = [count_of(kind) for kind in kinds]
    assert [old - new for old, new in zip(former_counts, counts, strict=True)] == [2, 1, 1, 2, 2]
    assert count_of(Entry) == entries


def test_nightly_problems_appear_on_the_admin_dashboard_but_chat_messages_omit_the_details(in_db, visitor, monkeypatch):
    findings = [DoctorFinding(level, "磁盘", "/var/lib/xiqiao 快满了。") for level in ("bad", "warn")]
    monkeypatch.setattr(night, "examine", lambda: findings)
    for _ in range(2):
        in_db(night.nightly)
    assert in_db(lambda: db.session.scalars(select(Outbox.body)).all()) == ["请系统管理员登录，在工作台查看。"]
    assert "夜间检查发现问题" in visitor("axi").open("/")
    assert "夜间检查发现问题" not in visitor("feng").open("/")
    assert visitor("axi").open("/system").words.count("/var/lib/xiqiao 快满了。") == 1
    findings.clear()
    in_db(night.nightly)
    assert "夜间检查发现问题" not in visitor("axi").open("/")


def test_jobs_scheduled_far_ahead_by_a_wrong_clock_are_rescheduled(context, monkeypatch):
    """Neither the night's nor the digest's: what waits for a day far ahead is brought forward."""
    monkeypatch.setitem(current_app.config, "CHANNEL_URLS", "one://")
    at = now()
    for clock in (at + timedelta(days=400), at):
        for module in (night, digest):
            monkeypatch.setattr(module, "now", lambda clock=clock: clock)
        ensure_nightly()
        digest.ensure_digest()
    due = {job.kind: job.due_at for job in db.session.scalars(select(Job))}
    assert due[night.NIGHTLY] == next_night(at)
    assert timedelta(0) < due[digest.DIGEST] - at <= timedelta(days=1)
    assert len(db.session.scalars(select(Job)).all()) == 2


def test_nightly_job_reschedules_a_calendar_job_that_is_due_too_far_ahead(context):
    queue_job(KEEP_UP, now() + timedelta(days=400))
    db.session.commit()
    night.nightly()
    (job,) = db.session.scalars(select(Job).where(Job.kind == KEEP_UP))
    assert job.due_at <= now()


def test_search_index_that_another_connection_changed_is_not_called_corrupt(context, settings):
    if not settings.is_sqlite:
        pytest.skip("only SQLite has an integrity check")
    for name in ("东一", "东二", "西一"):
        started(name)
        db.session.execute(text("INSERT INTO search_text (search_text) VALUES ('optimize')"))  # as many writes would
        db.session.commit()
        assert errors_of_a_night() == []
