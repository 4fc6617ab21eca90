"""系统状态: what it says of backups, and what it keeps to itself while judges score."""

from tests.appraisal.rounds.helpers import all_submitted, loaded, moved_to, scoring
from xiqiao.appraisal.rounds.stages import Stage
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.imports.models import Batch
from xiqiao.jobs.lock import hold_lock
from xiqiao.jobs.models import JobState
from xiqiao.jobs.queue import handlers, queue_job
from xiqiao.jobs.texts import JOB_NAMES
from xiqiao.operations.backups.actions import create_backup


def test_system_page_hides_the_audit_log_head_while_judges_are_scoring(visitor, in_db):
    with in_db:
        round_, stations = scoring("东一")
        all_submitted(round_, stations)
        db.session.commit()
        round_id, backup = round_.id, create_backup()
    page = visitor("axi").open("/system")
    assert backup.name in page
    assert f"{backup.manifest['head']['seq']}</span>" not in page
    assert "评分结束后显示" in page
    in_db(lambda: moved_to(loaded(round_id), Stage.DELIBERATING))
    assert f"{backup.manifest['head']['seq']}</span>" in visitor("axi").open("/system")


def test_failed_job_stays_on_the_dashboard_until_it_is_dismissed(visitor, in_db):
    with in_db:
        hold_lock("a worker", now())
        job = queue_job("nightly", now())
        job.state, job.finished_at, job.fault = JobState.FAILED, now(), "BackupError: 磁盘满了。"
    keeper = visitor("axi")
    assert "1 个后台任务失败" in keeper.open("/")
    page = keeper.open("/system")
    assert "磁盘满了" in page
    assert "/system/jobs/" not in visitor("ashen").open("/system")
    keeper.submit(page, "/system/jobs/1/dismissal", status=303)
    assert "后台任务失败" not in keeper.open("/")
    assert keeper.post("/system/jobs/1/dismissal").status == 409
    assert "磁盘满了" in visitor("ashen").open("/log")


def test_every_job_kind_has_a_display_name():
    assert handlers.keys() == JOB_NAMES.keys()


def test_admin_dashboard_and_import_page_warn_if_no_worker_is_running(visitor, in_db):
    with in_db:
        batch = Batch(
            kind="members", name="名册.xlsx", digest="x", day=today(), by_id=1, by_name="周", received_at=now()
        )
        db.session.add(batch)
        db.session.flush()
        path = f"/imports/batches/{batch.id}"
    assert "后台任务未运行" in visitor("axi").open("/")
    clerk = visitor("zhou")
    assert "后台任务未运行" not in clerk.open("/")
    assert "还不能读取" in clerk.open(path)
    in_db(lambda: hold_lock("a worker", now()))
    assert "后台任务未运行" not in visitor("axi").open("/")
    assert "还不能读取" not in clerk.open(path)
