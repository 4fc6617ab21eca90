"""Models of waivers and reminders. Duties are computed, so each row names its duty by unit, kind and first day."""

from datetime import date, datetime

from sqlalchemy import CheckConstraint, ForeignKey, String, UniqueConstraint
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.core.db import NO_ID_REUSE, Model
from xiqiao.meetings.duties.rules import DutyKey


class Waiver(Model):
    """免计: the decision of the office that a duty does not count."""

    __tablename__ = "duty_waiver"
    __table_args__ = (
        UniqueConstraint("unit_id", "kind_key", "period_since", "period_months"),
        CheckConstraint("length(reason) > 0", name="explained"),
        NO_ID_REUSE,
    )

    unit_id: Mapped[int] = mapped_column(ForeignKey("unit.id"))
    kind_key: Mapped[str] = mapped_column(String(32))
    period_since: Mapped[date]
    #: After a change of 会议频次, a longer period may begin on the same day. It is not waived.
    period_months: Mapped[int]
    reason: Mapped[str] = mapped_column(String(200))
    at: Mapped[datetime]
    by_name: Mapped[str] = mapped_column(String(64))


class DutyReminder(Model):
    """Last reminder of a duty."""

    __table_args__ = (UniqueConstraint("unit_id", "kind_key", "period_since"),)

    unit_id: Mapped[int] = mapped_column(ForeignKey("unit.id"))
    kind_key: Mapped[str] = mapped_column(String(32))
    period_since: Mapped[date]
    at: Mapped[datetime]
    by_name: Mapped[str] = mapped_column(String(64))

    @property
    def key(self) -> DutyKey:
        return self.unit_id, self.kind_key, self.period_since
