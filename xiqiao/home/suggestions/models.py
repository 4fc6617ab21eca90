"""Table of 意见建议: notes to the office, and their answers."""

from datetime import datetime

from sqlalchemy import CheckConstraint, ForeignKey, String, Text
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person
from xiqiao.core.db import Model, Reference, Versioned


class Suggestion(Model, Versioned):
    """Note to the office, with the URL of the page on which it was written."""

    __table_args__ = (
        CheckConstraint(
            "(answer IS NULL) = (answered_at IS NULL) AND (answer IS NULL) = (answered_by_name IS NULL)",
            name="answered",
        ),
    )

    text: Mapped[str] = mapped_column(Text)
    page: Mapped[str] = mapped_column(String(200))
    author_id: Mapped[int] = mapped_column(ForeignKey("account.id"), index=True)
    author_name: Mapped[str] = mapped_column(String(64))
    made_at: Mapped[datetime]
    answer: Mapped[str | None] = mapped_column(Text)
    answered_by_name: Mapped[str | None] = mapped_column(String(64))
    answered_at: Mapped[datetime | None]

    @property
    def reference(self) -> Reference:
        return Reference("suggestion", self.id, f"意见建议 {self.id}")

    def give_answer(self, answer: str, *, version: int | None, by: Person, at: datetime) -> None:
        """Store a first or corrected answer. Raises VersionConflict if somebody answered while the form was open."""
        self.check_version(version)
        self.answer = answer
        self.answered_by_name = by.name
        self.answered_at = at
        self.bump_version()
        audit_log("suggestion.answered", by=by, about=self.reference)
