"""意见建议: notes to the office, and their answers."""

from datetime import datetime

from sqlalchemy import CheckConstraint, ForeignKey, Select, String, Text, func, select
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.audit.record import audit_log
from xiqiao.core.authority import Person, holds_any
from xiqiao.core.db import Model, Reference, Versioned, db
from xiqiao.core.pages import local_path
from xiqiao.core.roles import OFFICE


class Suggestion(Model, Versioned):
    """Note to the office, with the address of the page on which it was written."""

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

    def give_answer(self, answer: str, *, drawn_from: int | None, by: Person, at: datetime) -> None:
        """Store a first or corrected answer. Raises VersionConflict if somebody answered while the form was open."""
        self.check_version(drawn_from)
        self.answer = answer
        self.answered_by_name = by.name
        self.answered_at = at
        self.bump_version()
        audit_log("suggestion.answered", by=by, about=self.reference)


def visible_suggestions(person: Person) -> Select[Suggestion]:
    """Select the suggestions that a person may read, the unanswered first: all for the office, else their own."""
    statement = select(Suggestion).order_by(Suggestion.answered_at.is_not(None), Suggestion.id.desc())
    if holds_any(person, OFFICE):
        return statement
    return statement.where(Suggestion.author_id == person.id)


def unanswered_count(person: Person) -> int:
    """Count the unanswered suggestions of other people: nobody answers their own."""
    query = select(func.count(Suggestion.id)).where(Suggestion.answered_at.is_(None), Suggestion.author_id != person.id)
    return db.session.scalar(query) or 0


def make_suggestion(text: str, page: str, *, by: Person, at: datetime) -> None:
    """Store a note. `page` comes from the browser, so anything but a path of this site is stored as "/"."""
    page = (local_path(page) or "/")[:200]
    suggestion = Suggestion(text=text, page=page, author_id=by.id, author_name=by.name, made_at=at)
    db.session.add(suggestion)
    db.session.flush()
    audit_log("suggestion.made", by=by, about=suggestion.reference)
