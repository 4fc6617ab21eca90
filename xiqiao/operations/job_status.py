"""Queries and actions for the jobs, messages and problems of the night on the page 系统状态."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from sqlalchemy import String, Text, delete, select
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import Model, db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.jobs.models import UNDELIVERED, Job, JobState, Outbox
from xiqiao.jobs.queue import failed_jobs
from xiqiao.jobs.texts import JOB_NAMES
from xiqiao.operations.settings import JOBS_LISTED, MESSAGES_LISTED

#: Subject of the `NightProblem` that names the records with lost attachments. It is for the office, and holds no paths.
LOST_ATTACHMENTS = "附件丢失"
#: Subject of the `NightProblem` that tells of a recent restore. No night can repair it, and it holds no paths.
RESTORED = "恢复备份"


def latest_jobs() -> Sequence[Job]:
    return db.session.scalars(select(Job).order_by(Job.id.desc()).limit(JOBS_LISTED)).all()


def open_failures() -> Sequence[Job]:
    """Return the failed jobs that nobody has dismissed."""
    return db.session.scalars(failed_jobs()).all()


def latest_messages() -> Sequence[Outbox]:
    return db.session.scalars(select(Outbox).order_by(Outbox.id.desc()).limit(MESSAGES_LISTED)).all()


def dead_letters() -> Sequence[Outbox]:
    """Return the messages that failed or may not have arrived, the oldest first."""
    return db.session.scalars(select(Outbox).where(Outbox.state.in_(UNDELIVERED)).order_by(Outbox.id)).all()


def find_message(message_id: int) -> Outbox:
    """Return the message. Raises RuleBroken if the nightly job has deleted it."""
    message = db.session.get(Outbox, message_id)
    if message is None:
        raise RuleBroken("这条通知已经不在了，不用处理。")
    return message


def dismiss_failure(job_id: int, *, by: Person) -> None:
    """Delete a failed job, so that the doctor no longer reports it. Raises RuleBroken."""
    job = db.session.get(Job, job_id)
    if job is None or job.state is not JobState.FAILED:
        raise RuleBroken("这个任务没有失败，或者已经处理过了。")
    audit_log("job.dismissed", by=by, kind=JOB_NAMES.get(job.kind, job.kind), fault=job.fault or "")
    db.session.delete(job)


class NightProblem(Model):
    """Problem of the last night. Its sentence may hold paths and commands of the server."""

    __tablename__ = "night_fault"

    subject: Mapped[str] = mapped_column(String(20))
    sentence: Mapped[str] = mapped_column(Text)
    found_at: Mapped[datetime]


def night_problems() -> Sequence[NightProblem]:
    """Return the problems that the administrators can repair. They get only one alarm for a lost attachment."""
    problems = select(NightProblem).where(NightProblem.subject.not_in((LOST_ATTACHMENTS, RESTORED)))
    return db.session.scalars(problems.order_by(NightProblem.id)).all()


def replace_night_problems(problems: Iterable[tuple[str, str]], *, at: datetime) -> None:
    """Replace the stored problems by these pairs of subject and sentence."""
    db.session.execute(delete(NightProblem))
    db.session.add_all(NightProblem(subject=subject, sentence=sentence, found_at=at) for subject, sentence in problems)
