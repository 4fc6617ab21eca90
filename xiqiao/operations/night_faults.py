"""Faults that the last nightly job found, for the system administrator's desk and 系统状态."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from sqlalchemy import String, Text, delete, select
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.core.db import Model, db


class NightFault(Model):
    """Fault of the last night. Its sentence may hold paths and commands of the server."""

    subject: Mapped[str] = mapped_column(String(20))
    sentence: Mapped[str] = mapped_column(Text)
    found_at: Mapped[datetime]


def night_faults() -> Sequence[NightFault]:
    return db.session.scalars(select(NightFault).order_by(NightFault.id)).all()


def replace_night_faults(faults: Iterable[tuple[str, str]], *, at: datetime) -> None:
    """Replace the stored faults by these pairs of subject and sentence."""
    db.session.execute(delete(NightFault))
    db.session.add_all(NightFault(subject=subject, sentence=sentence, found_at=at) for subject, sentence in faults)
