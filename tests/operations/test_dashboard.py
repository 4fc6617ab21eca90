"""Dashboard lines about the errors of the night, a restore, and messages that failed."""

import re
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from urllib.parse import unquote

import pytest
from sqlalchemy import text

from tests.meetings.ready import finalised
from tests.support.cast import unit
from tests.support.database import count_of
from tests.support.days import stop_clock
from tests.support.visitor import links_on
from xiqiao.core.clock import now
from xiqiao.core.dashboard import lines_of
from xiqiao.core.db import db
from xiqiao.files.disk import path_of
from xiqiao.files.settings import DOCX
from xiqiao.files.store import store_content, store_unlogged
from xiqiao.files.uploads import Inspected
from xiqiao.jobs.models import MessageState, Outbox
from xiqiao.meetings.documents.models import FinalDocument
from xiqiao.operations import doctor
from xiqiao.operations.errors import BackupError
from xiqiao.operations.job_status import LOST_ATTACHMENTS, RESTORED, replace_night_problems
from xiqiao.operations.nightly import nightly


@pytest.fixture
def alarm(app, person):
    """`alarm("zhou")`: title and detail of her line about the night; "" without one."""

    def read(login="zhou"):
        with app.test_request_context():
            return "".join(f"{line.title} {line.detail}" for line in lines_of(person(login)) if "夜间" in line.title)

    return read


def test_failed_backup_is_named_without_paths_until_a_good_night(app, alarm, monkeypatch, tmp_path):
    monkeypatch.setitem(app.config, "SETTINGS", replace(app.config["SETTINGS"], backup_folder=str(tmp_path / "disk")))
    with pytest.raises(BackupError):
        nightly()
    assert alarm() == (
        "夜间检查发现问题：备份失败、备份磁盘不能用或空间不足 "
        "请找系统管理员或管服务器的人。下一次夜间检查通过，这一行就消失"
    )
    assert alarm("wen") == ""
    (tmp_path / "disk").mkdir()
    nightly()
    assert alarm() == ""


def test_little_disk_space_is_named(alarm, monkeypatch):
    monkeypatch.setattr(doctor, "LEAST_FREE_BYTES", 1 << 60)
    nightly()
    assert alarm().startswith("夜间检查发现问题：磁盘空间不足 ")


def test_certificate_is_on_both_dashboards_for_21_days_but_in_the_chat_only_for_7(app, alarm, monkeypatch):
    monkeypatch.setitem(app.config, "SETTINGS", replace(app.config["SETTINGS"], certificate="/etc/ssl/town.pem"))
    for days, is_named, messages in ((21.5, False, 0), (20.5, True, 0), (6.5, True, 1)):
        monkeypatch.setattr(doctor, "certificate_expiry", lambda _path, days=days: now() + timedelta(days))
        nightly()
        assert ("证书" in alarm(), "证书" in alarm("axi"), count_of(Outbox)) == (is_named, is_named, messages), days


def test_unreadable_certificate_is_named_without_its_path_until_the_setting_goes(app, alarm, monkeypatch, tmp_path):
    (tmp_path / "town.key").write_text("no certificate")
    for path in (tmp_path / "town.pem", tmp_path / "town.key"):
        monkeypatch.setitem(app.config, "SETTINGS", replace(app.config["SETTINGS"], certificate=str(path)))
        nightly()
        assert "证书将到期、已到期或读不出" in alarm()
        assert path.name not in alarm()
    assert count_of(Outbox) == 0, "it is a warning, not an error"
    monkeypatch.setitem(app.config, "SETTINGS", replace(app.config["SETTINGS"], certificate=""))
    nightly()
    assert alarm() == ""


@pytest.mark.parametrize("is_replaced", [True, False])
def test_lost_attachment_stays_named_until_it_is_replaced_or_removed(alarm, attachment, is_replaced):
    content = path_of(attachment).read_bytes()
    path_of(attachment).unlink()
    for _ in range(3):
        nightly()
        assert "附件损坏或丢失 请重新上传或去掉丢失的附件：单位 4。" in alarm()
    if is_replaced:
        store_content(content)
    else:
        unit("东一").brand_photo_id = None
    nightly()
    assert alarm() == ""


def test_computer_that_was_off_for_the_holidays_raises_no_alarm(alarm, monkeypatch):
    nightly()
    stop_clock(monkeypatch, now() + timedelta(days=16))
    assert alarm() == ""
    nightly()
    assert alarm() == ""


RESTORE = "数据退回到了较早的备份"


def test_restore_is_on_two_dashboards_for_a_week_from_the_next_night(backup, run, in_db, visitor, monkeypatch):
    assert run("backup", "restore", backup.name, "--yes")[0] == 0
    first_night = now() + timedelta(days=9)  # the server was off for the holidays
    for days, is_told in ((0, True), (6, True), (7, False)):
        stop_clock(monkeypatch, first_night + timedelta(days))
        in_db(nightly)
        for login in ("zhou", "axi"):
            dashboard = visitor(login).open("/")
            assert (RESTORE in dashboard, backup.name in dashboard, "夜间检查" in dashboard.words) == (
                is_told,
                is_told,
                False,
            ), login
        assert RESTORE not in visitor("wen").open("/")
    assert in_db(lambda: count_of(Outbox)) == 0, "no chat reads that revoked cards work again"


def test_restore_has_its_own_line_and_advice_beside_an_error(visitor, in_db):
    office = visitor("zhou")
    in_db(lambda: replace_night_problems([(RESTORED, "恢复了备份。"), (LOST_ATTACHMENTS, "单位 4")], at=now()))
    dashboard = office.open("/")
    assert ("请重新上传" in dashboard, "请找系统管理员" in dashboard) == (True, False)
    path, anchor = links_on(dashboard, "/help/setup")[0].split("#")
    assert (unquote(anchor), f'id="{RESTORE}"' in office.open(path)) == (RESTORE, True)


def test_other_errors_stay_unnamed_and_lead_to_the_manual(visitor, in_db):
    in_db(lambda: replace_night_problems([("审计链", "第 3 条被改过。")], at=now()))
    office = visitor("zhou")
    dashboard = office.open("/")
    assert "项待办 夜间检查发现问题 请找" in dashboard.words
    assert "审计链" not in dashboard
    path, anchor = links_on(dashboard, "/help/setup")[0].split("#")
    assert f'id="{unquote(anchor)}"' in office.open(path)


def test_readable_configuration_raises_an_alarm_only_in_an_open_folder(alarm, settings):
    configuration = settings.instance / "config.toml"
    configuration.touch()
    configuration.chmod(0o644)
    for mode, has_alarm in ((0o755, True), (0o700, False)):
        settings.instance.chmod(mode)
        nightly()
        assert bool(alarm()) is has_alarm
    assert [finding.level for finding in doctor.examine(quick=True) if finding.subject == "密钥"] == ["bad"]
    configuration.unlink()


@pytest.mark.both_engines
def test_undelivered_messages_are_on_the_administrators_dashboard_until_each_is_settled(visitor, in_db):
    with in_db:
        for state in (MessageState.FAILED, MessageState.UNKNOWN, MessageState.WAITING, MessageState.DONE):
            values = {"fault": "超时", "due_at": now(), "finished_at": None if state is MessageState.WAITING else now()}
            db.session.add(Outbox(once=state.value, subject="活动取消", body="台风", state=state, **values))
    administrator = visitor("axi")
    assert "有通知没有发出" not in visitor("lin").open("/")
    assert administrator.open("/system").words.count("活动取消 台风 再发的是当时的原文") == 2
    for count, button in ((2, "1/dropping"), (1, "2/resending")):
        dashboard = administrator.open("/")
        assert f"有通知没有发出或不知是否送达 {count} 条" in dashboard.words
        assert 'href="/system#messages"' in dashboard.html
        administrator.fill_in("/system", f"/system/messages/{button}")
    assert "有通知没有发出" not in administrator.open("/")


def test_auditor_is_told_of_tampering_but_not_of_other_errors(app, alarm):
    with app.app_context():
        replace_night_problems([("磁盘", "快满了"), ("审计链", "第 7 条的内容被改动过")], at=now())
        db.session.commit()
    assert alarm("ashen") == "夜间检查发现问题：审计链 第 7 条的内容被改动过"
    assert [login for login in ("aan", "ji", "zhou", "feng") if "审计链" in alarm(login)] == []


def test_each_kind_of_tampering_leads_the_auditors_dashboard_after_a_night(visitor, in_db):
    with in_db:
        version_id = finalised("东一").versions[0].id
        file = store_unlogged(Inspected(b"as it was rendered", DOCX, None, None), "record.docx", by=None, at=now())
        document = FinalDocument(version_id=version_id, is_whole=True, file_id=file.id, sha256=file.digest)
        document.drawn_at = now()
        db.session.add(document)
        db.session.flush()
        for table, change in (
            ("audit_entry", "act = 'changed'"),
            ("meeting_version", "content = '{}'"),
            ("official_document", "sha256 = 'changed'"),
        ):
            db.session.execute(text(f"DROP TRIGGER {table}_no_update"))
            db.session.execute(text(f"UPDATE {table} SET {change}"))
    with suppress(BackupError):
        in_db(nightly)
    auditor = visitor("ashen")
    dashboard = auditor.open("/")
    assert set(re.findall(r"夜间检查发现问题：(\S+)", dashboard.words)) == {"日志保护", "审计链", "会议定稿", "定稿件"}
    assert "项待办 夜间检查发现问题" in dashboard.words
    assert "第 1 条的内容被改动过" in auditor.open(links_on(dashboard, "/system")[0])
