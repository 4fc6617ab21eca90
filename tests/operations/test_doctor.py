"""Each finding of `xiqiao doctor`, good and bad, with its exit code."""

import shutil
from dataclasses import replace
from datetime import timedelta

import pytest
from sqlalchemy import text, update

from tests.meetings.helpers import started
from tests.operations.helpers import Disk
from tests.support import engines
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.jobs import channels
from xiqiao.jobs.lock import hold_lock, release_lock
from xiqiao.jobs.models import JobState, MessageState, Outbox
from xiqiao.jobs.queue import queue_job
from xiqiao.operations import doctor, schema
from xiqiao.operations.backups import actions as backup
from xiqiao.operations.backups.actions import create_backup
from xiqiao.operations.doctor import examine, sqlite_finding
from xiqiao.operations.installation import Installation
from xiqiao.operations.nightly import ensure_nightly


@pytest.fixture
def well(app, settings, attachment, monkeypatch):
    """An installation without any finding but the missing TLS and backup disk."""
    monkeypatch.setattr(channels, "find_spec", lambda _: None)  # apprise is optional; tests have it
    settings.instance.chmod(0o700)
    key = settings.instance / "secret_key"
    key.write_text("k" * 48, "ascii")
    key.chmod(0o600)
    with app.app_context():
        create_backup()
        hold_lock("a worker", now())
    return app


def levels(subject: str) -> list[str]:
    return [finding.level for finding in examine() if finding.subject == subject]


def without_guards(*statements: str) -> None:
    guard = "DROP TRIGGER audit_entry_no_update" + ("" if db.engine.dialect.name == "sqlite" else " ON audit_entry")
    for statement in (guard, *statements):
        db.session.execute(text(statement))
    db.session.commit()


@pytest.mark.both_engines
def test_doctor_finds_no_problem_in_a_healthy_installation(run, well, in_db):
    code, output = run("doctor")
    assert code == 0, output
    assert "[问题]" not in output
    findings = in_db(lambda: [*examine()])
    assert {finding.subject for finding in findings if finding.level != "good"} <= {"加密传输", "SQLite", "备份磁盘"}
    assert {"数据库结构", "磁盘", "时钟", "备份", "审计链", "日志保护", "附件", "检索"} <= {
        finding.subject for finding in findings
    }


def readable_key(app, settings):
    (settings.instance / "secret_key").chmod(0o644)


def readable_config(app, settings):
    (settings.instance / "config.toml").write_text("", "ascii")
    (settings.instance / "config.toml").chmod(0o640)


def open_folder(app, settings):
    settings.instance.chmod(0o755)


def debugging(app, settings):
    app.config["SETTINGS"] = replace(settings, development=True)


def lost_file(app, settings):
    next(settings.files_folder.glob("??/*")).unlink()


def changed_file(app, settings):
    path = next(settings.files_folder.glob("??/*"))
    path.write_bytes(path.read_bytes()[::-1])


def orphan_file(app, settings):
    (settings.files_folder / "ab").mkdir()
    (settings.files_folder / "ab" / "ab00").write_bytes(b"x")


def broken_chain(app, settings):
    without_guards("UPDATE audit_entry SET actor_name = '别人' WHERE seq = 3")


def dropped_guard(app, settings):
    without_guards()


def clock_backwards(app, settings):
    without_guards()
    db.session.execute(update(Entry.__table__).values(at=now() + timedelta(minutes=9)))


def old_backup(app, settings):
    manifest = next(settings.backups.glob("*/manifest.json"))
    old_day = f"{now() - timedelta(days=3):%Y-%m-%d}"
    content = manifest.read_text("utf-8").replace(f"{now():%Y-%m-%d}", old_day)
    manifest.write_text(content, "utf-8")


def dead_message(app, settings):
    db.session.add(Outbox(once="a", subject="s", body="b", due_at=now(), finished_at=now(), state=MessageState.FAILED))


def channel_without_apprise(app, settings):
    app.config["CHANNEL_URLS"] = "wecombot://x mailto://x"


def no_backup(app, settings):
    shutil.rmtree(settings.backups)
    db.session.get_one(Installation, 1).created_at = now()


def never_a_backup(app, settings):
    shutil.rmtree(settings.backups)
    db.session.get_one(Installation, 1).created_at = now() - timedelta(days=2, minutes=1)


def no_worker(app, settings):
    release_lock("a worker")


def nobody_reads_the_import(app, settings):
    release_lock("a worker")
    queue_job("imports.read", now() - timedelta(minutes=20), batch_id=1)


def failed_job(app, settings):
    job = queue_job("nightly", now())
    job.state, job.finished_at = JobState.FAILED, now()


def proxy_not_named(app, settings):
    app.config["SETTINGS"] = replace(settings, https=True)


def forgotten_in_search(app, settings):
    started("东一")
    db.session.execute(text("DELETE FROM search_passage"))


ILLS = {
    readable_key: ("密钥", "bad"),
    readable_config: ("密钥", "bad"),
    open_folder: ("数据文件夹", "warn"),
    debugging: ("开发模式", "bad"),
    lost_file: ("附件", "bad"),
    changed_file: ("附件", "bad"),
    orphan_file: ("附件", "warn"),
    broken_chain: ("审计链", "bad"),
    dropped_guard: ("日志保护", "bad"),
    clock_backwards: ("时钟", "bad"),
    old_backup: ("备份", "bad"),
    no_backup: ("备份", "warn"),
    never_a_backup: ("备份", "bad"),
    no_worker: ("后台任务", "warn"),
    nobody_reads_the_import: ("后台任务", "bad"),
    failed_job: ("后台任务", "warn"),
    proxy_not_named: ("代理", "warn"),
    dead_message: ("待发通知", "warn"),
    channel_without_apprise: ("通知渠道", "warn"),
    forgotten_in_search: ("检索", "warn"),
}


@pytest.mark.sweep
@pytest.mark.parametrize("ill", ILLS)
def test_doctor_detects_each_kind_of_problem(run, well, settings, ill):
    is_found(run, well, settings, ill)


@pytest.mark.parametrize("engine", ["postgresql"], indirect=True)
@pytest.mark.parametrize("ill", [broken_chain, dropped_guard, forgotten_in_search])
def test_doctor_detects_audit_and_search_problems_on_postgresql(run, well, settings, ill):
    is_found(run, well, settings, ill)


def is_found(run, well, settings, ill):
    subject, level = ILLS[ill]
    with well.app_context():
        ill(well, settings)
        db.session.commit()
    code, output = run("doctor")
    assert code == (level == "bad")
    assert ("[问题]" if level == "bad" else "[注意]") + f" {subject}：" in output


def test_backups_owned_by_another_user_are_not_reported_as_missing(run, well, settings, monkeypatch):
    shutil.rmtree(settings.backups)
    settings.backups.mkdir()
    monkeypatch.setattr(backup, "owner_error", lambda folder, _: f"{folder} 属于用户 nobody")
    output = run("doctor")[1]
    assert "属于用户 nobody" in output
    assert "还没有备份" not in output


def test_demo_without_a_backup_gets_only_a_warning_although_its_story_began_long_ago(well, context, settings):
    never_a_backup(well, settings)
    db.session.get_one(Installation, 1).demo = True
    assert levels("备份") == ["warn"]


def test_doctor_warns_when_backups_share_the_disk_with_the_data(well, context, settings):
    assert levels("备份磁盘") == ["warn"]
    shutil.rmtree(settings.backups)  # as before the first night
    assert levels("备份磁盘") == ["warn"]


def test_doctor_reports_less_than_one_gigabyte_of_free_disk_space(well, context, monkeypatch):
    monkeypatch.setattr(doctor, "is_on_our_disk", lambda _: False)
    for free, level in (((1 << 30) - 1, "bad"), (1 << 30, "good")):
        monkeypatch.setattr(doctor.shutil, "disk_usage", lambda _, free=free: Disk(1 << 40, 0, free))
        assert levels("磁盘") == levels("备份磁盘") == [level]


@pytest.mark.parametrize(("version", "level"), [("3.51.2", "warn"), ("3.51.3", "good"), ("4.0", "good")])
def test_doctor_warns_of_sqlite_versions_that_may_corrupt_data(version, level):
    assert sqlite_finding(version).level == level


def test_doctor_reports_a_damaged_database_without_a_traceback(run, well, settings):
    with well.app_context():
        db.engine.dispose()
    content = bytearray(settings.sqlite_path.read_bytes())
    content[8192:] = b"\x5a" * (len(content) - 8192)
    settings.sqlite_path.write_bytes(content)
    code, output = run("doctor")
    assert code == 1
    assert "[问题] 数据库" in output


def test_doctor_reports_a_dangling_foreign_key(well):
    with well.app_context():
        raw = db.engine.raw_connection()
        raw.cursor().execute("PRAGMA foreign_keys=OFF")
        raw.cursor().execute("UPDATE role_grant SET unit_id = 999 WHERE id = 1")
        raw.cursor().execute("PRAGMA foreign_keys=ON")
        raw.close()
        assert "bad" in levels("数据库完整性")


def test_doctor_reports_sqlite_with_synchronous_off(well, context):
    """The test of a well kept installation covers the safe default."""
    raw = db.session.connection().connection.dbapi_connection
    for statement in ("COMMIT", "PRAGMA synchronous=OFF", "BEGIN"):
        raw.execute(statement)
    assert [finding.level for finding in doctor._check_engine() if finding.subject == "写入方式"] == ["bad"]
    db.session.rollback()
    db.engine.dispose()


@pytest.mark.both_engines
def test_quick_doctor_run_skips_the_expensive_checks(well):
    with well.app_context():
        quick = {finding.subject for finding in examine(quick=True)}
        assert {"审计链", "附件", "数据库完整性"} & quick == set()
        assert "数据库结构" in quick


#: What stands in alembic_version, and the sentence.
REVISIONS = {None: "还是空的", "0034": "来自首次发布以前", "9999": "比程序新"}


@pytest.mark.parametrize("stored_revision", REVISIONS)
def test_unknown_schema_revision_makes_doctor_upgrade_and_the_readyz_check_fail(run, app, stored_revision):
    with app.app_context():
        assert schema.why_not_served() is None  # the first state, and the control
        if stored_revision is None:
            db.session.execute(text("DELETE FROM alembic_version"))
        else:
            db.session.execute(text("UPDATE alembic_version SET version_num = :it"), {"it": stored_revision})
        db.session.commit()
        assert REVISIONS[stored_revision] in schema.why_not_served()
        db.session.rollback()
    code, output = run("doctor")
    assert code == 1
    assert "数据库结构" in output
    assert app.test_client().get("/readyz").status_code == 503
    code, output = run("upgrade")
    assert code == 1
    assert REVISIONS[stored_revision] in output


@pytest.mark.both_engines
def test_doctor_reports_an_empty_database(engine):
    with engines.running(replace(engines.empty(engine), https=True)) as app:
        done = app.test_cli_runner().invoke(args=["doctor"])
        assert done.exit_code == 1
        assert "还是空的" in done.output


@pytest.mark.parametrize(("fsync", "level"), [("on", "good"), ("off", "bad")])
def test_doctor_reports_postgresql_with_fsync_off(fsync, level):
    assert doctor.sync_finding(fsync).level == level


def test_doctor_reports_an_unreadable_attachment(run, attachment, settings):
    path = settings.files_folder / attachment[:2] / attachment
    path.unlink()
    path.mkdir()  # unlike permissions, this also stops root
    assert "1 个附件的内容变了或读不出" in run("doctor")[1]


def test_doctor_reports_a_changed_secret_key_as_a_problem_and_later_as_a_warning(app, in_db, run, monkeypatch):
    in_db(ensure_nightly)  # any worker's start remembers the key
    assert "密钥：secret_key" not in run("doctor")[1]
    app.config["SECRET_KEY"] = "n" * 48
    assert "[问题] 密钥：secret_key 不是这些数据原来用的那一把" in run("doctor")[1]
    in_db(ensure_nightly)
    assert "[注意] 密钥：secret_key 在 " in run("doctor")[1]
    next_month = now() + timedelta(days=31)
    monkeypatch.setattr(doctor, "now", lambda: next_month)
    assert "密钥：secret_key" not in run("doctor")[1]
