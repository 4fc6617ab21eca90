"""Tables of 办事: matters, their steps, and reports with the data of the reporters, which few people may read."""

import json
import re
from datetime import date, datetime
from typing import Any

from sqlalchemy import CheckConstraint, ForeignKey, Index, String, Text, UniqueConstraint, text
from sqlalchemy.orm import Mapped, mapped_column, relationship

from xiqiao.core.db import NUMBERS_ONCE, Base, Labelled, Model, Reference, Versioned, enum_type, link_table
from xiqiao.core.ids import code_for
from xiqiao.files.models import File
from xiqiao.meetings.models import Meeting
from xiqiao.organisation.models import Unit, first_level_of

#: Deadline of matters without one: they are sorted behind all others.
NO_LIMIT = date(2200, 12, 31)
#: Purpose of the codes of receipts (core/ids.py).
RECEIPT = "matter_receipt"
#: Kinds of forms for steps, besides those for votes (`Step.entry`).
ACCEPT = "accept"
HAND = "hand"
TEXT = "text"
ANSWER = "answer"
RATING = "rating"
NOTICE = "notice"
SELECTION = "selection"
MILESTONES = "milestones"
EVALUATION = "evaluation"
NOTHING = "nothing"
LISTED = "listed"
#: Titles that `provisional_title` makes. They are stored without another mark, so their form must not change.
PROVISIONAL_TITLE = re.compile(r".+，\d\d?月\d\d?日")
IS_JOINED = text("joined_to_id IS NOT NULL")
HAS_RECORD = text("meeting_id IS NOT NULL")


class Track(Labelled):
    """Kind of a matter. The office sets the steps of each kind (`settings.TRACK_STEPS`)."""

    SMALL = "small", "微实事"
    FUNDED = "funded", "民生微实事"
    PROJECT = "project", "重点项目"
    VILLAGE = "village", "四议两公开"
    COOPERATIVE = "cooperative", "经济社重要事项"


class MatterState(Labelled):
    OPEN = "open", "在办"
    DONE = "done", "已办结"
    DROPPED = "dropped", "不再办理"
    JOINED = "joined", "已合并办理"


def provisional_title(unit: Unit, on: date) -> str:
    """Return the title of a report until somebody writes one for other readers: 东一，12月22日."""
    return f"{unit.short_name}，{on.month}月{on.day}日"


class MatterOrigin(Labelled):
    """Origin of a matter. The last three are 动议事由 of a decision, as its paper form asks for it."""

    ACCOUNT = "account", "党员反映"
    STATION = "station", "服务站扫码"
    CALL = "call", "来电来访"
    VISIT = "visit", "走访"
    TASK = "task", "会议任务"
    VILLAGERS = "villagers", "党员群众建议"
    CADRES = "cadres", "村干部提议"
    ABOVE = "above", "上级安排"


MOTIVES = (MatterOrigin.VILLAGERS, MatterOrigin.CADRES, MatterOrigin.ABOVE)


class Level(Labelled):
    """Unit that does a step, relative to the unit that the matter is about."""

    UNIT = "unit", "本单位"
    VILLAGE = "village", "村（社区）"
    TOWN = "town", "镇党建办"
    HOLDER = "holder", "承办单位"


class Skipping(Labelled):
    NO = "no", "不可跳过"
    FREELY = "freely", "可以跳过"
    EXPLAINED = "explained", "写明原因可跳过"


class Satisfaction(Labelled):
    SATISFIED = "satisfied", "满意"
    FAIRLY = "fairly", "基本满意"
    DISSATISFIED = "dissatisfied", "不满意"


matter_to_file = link_table("matter_to_file", matter_id="matter.id", file_id="file.id")


class Matter(Model, Versioned):
    """办事: something that goes through steps.

    `stage`, `holder`, `since` and `due_on` follow from the next step, and are stored for lists.
    `is_direct`: 直接交镇, so that village and branch may not read it. `origin_id`: visit or task that it came from.
    `responsible`: 责任单位 of a project, which handles it from the first milestone to the last.

    Reports of villagers have two texts. `text` and `place`, in their own words, are only for the holder and the office
    (`policy.may_read_reporter`). `title` is for everybody. It is written at 受理, and a `provisional_title` until then.
    """

    __table_args__ = (
        UniqueConstraint("track", "year", "serial"),
        Index("ix_matter_due", "state", "due_on", "id"),
        Index("ix_matter_unit", "unit_id", "begun_on"),
        Index("ix_matter_holder", "holder_id", "state"),
        Index("ix_matter_origin", "origin", "origin_id"),
        Index("ix_matter_ended", "state", "ended_on"),
        # Few matters are joined. SQLite would not use an index in which nearly all values are null.
        Index("ix_matter_joined_to", "joined_to_id", sqlite_where=IS_JOINED, postgresql_where=IS_JOINED),
        CheckConstraint("(state = 'joined') = (joined_to_id IS NOT NULL)", name="joined_somewhere"),
        CheckConstraint("(state IN ('done', 'dropped')) = (ended_on IS NOT NULL)", name="ended_with_day"),
        NUMBERS_ONCE,
    )

    track: Mapped[Track]
    year: Mapped[int]
    serial: Mapped[int]
    unit_id: Mapped[int] = mapped_column(ForeignKey("unit.id"))
    title: Mapped[str] = mapped_column(String(60))
    text: Mapped[str] = mapped_column(Text)
    place: Mapped[str] = mapped_column(String(100), default="")
    theme: Mapped[str] = mapped_column(String(20), default="")
    #: 编号 of a decision in 重要事项清单.
    listed_as: Mapped[str] = mapped_column(String(8), default="")
    #: Working days for which its notices hang.
    notice_days: Mapped[int] = mapped_column(default=0)
    origin: Mapped[MatterOrigin] = mapped_column(enum_type(MatterOrigin, name="origin"))
    origin_id: Mapped[int | None]
    is_direct: Mapped[bool] = mapped_column(default=False)
    state: Mapped[MatterState] = mapped_column(default=MatterState.OPEN)
    #: Name of the next step; "" if the matter is over.
    stage: Mapped[str] = mapped_column(String(20), default="")
    holder_id: Mapped[int] = mapped_column(ForeignKey("unit.id"))
    responsible_id: Mapped[int | None] = mapped_column(ForeignKey("unit.id"))
    since: Mapped[date]
    due_on: Mapped[date] = mapped_column(default=NO_LIMIT)
    begun_on: Mapped[date]
    ended_on: Mapped[date | None]
    joined_to_id: Mapped[int | None] = mapped_column(ForeignKey("matter.id"))
    #: Its row in the full-text index.
    passage_id: Mapped[int | None] = mapped_column(ForeignKey("search_passage.id"))

    unit: Mapped[Unit] = relationship(foreign_keys=[unit_id], lazy="raise_on_sql")
    holder: Mapped[Unit] = relationship(foreign_keys=[holder_id], lazy="raise_on_sql")
    responsible: Mapped[Unit | None] = relationship(foreign_keys=[responsible_id], lazy="raise_on_sql")
    steps: Mapped[list["Step"]] = relationship(
        lazy="raise_on_sql", cascade="all, delete-orphan", order_by="(Step.position, Step.id)"
    )
    report: Mapped["Report | None"] = relationship(lazy="raise_on_sql", cascade="all, delete-orphan")
    files: Mapped[list[File]] = relationship(secondary=matter_to_file, lazy="raise_on_sql", order_by=File.id)
    joined_to: Mapped["Matter | None"] = relationship(
        remote_side="Matter.id", lazy="raise_on_sql", back_populates="joined"
    )
    joined: Mapped[list["Matter"]] = relationship(lazy="raise_on_sql", back_populates="joined_to")

    @property
    def code(self) -> str:
        """Return the number for phone calls, such as 2026-12. It gives no access."""
        return f"{self.year}-{self.serial}"

    @property
    def reference(self) -> Reference:
        """Return the reference for the log, without the words of a villager."""
        return Reference("matter", self.id, f"{self.track.label} {self.code}")

    @property
    def is_open(self) -> bool:
        return self.state is MatterState.OPEN

    @property
    def is_objected_to(self) -> bool:
        """Return whether a reporter insisted on it after it was dropped."""
        return any(step.is_objection for step in self.steps)

    @property
    def has_title(self) -> bool:
        """Return whether somebody has written a title for other readers."""
        return PROVISIONAL_TITLE.fullmatch(self.title) is None

    @property
    def is_reported(self) -> bool:
        """Return whether `text` is in the reporter's words."""
        return self.track is Track.SMALL

    def is_hidden_from(self, unit: Unit) -> bool:
        """Return whether the village of this unit may not know it, since it was reported directly to the town."""
        village = first_level_of(self.unit.path)
        return self.is_direct and bool(village) and first_level_of(unit.path) == village

    @property
    def is_decision(self) -> bool:
        return self.track in (Track.VILLAGE, Track.COOPERATIVE)


class Step(Model):
    """Step of a matter with its result, as its track had the step when the matter began; or another event.

    `entry`: kind of its form (`settings.ENTRIES`, `steps.MatterEvent`).
    `since`, `until`: days of a 公示, or day of planning and deadline of a milestone.
    `text`: as entered; `sentence`: what the program adds, such as the figures of a vote; for a notice its place.
    `remark`: opinions on a vote or a notice.
    """

    __tablename__ = "matter_step"
    __table_args__ = (
        Index("ix_matter_step_matter", "matter_id", "position"),
        Index("ix_matter_step_entry", "entry", "due_on"),
        Index("ix_matter_step_meeting", "meeting_id", sqlite_where=HAS_RECORD, postgresql_where=HAS_RECORD),
        CheckConstraint("(done_on IS NULL) = (entered_at IS NULL)", name="done_with_moment"),
        CheckConstraint("done_on IS NOT NULL OR NOT is_skipped", name="skipped_then"),
    )

    matter_id: Mapped[int] = mapped_column(ForeignKey("matter.id", ondelete="CASCADE"))
    position: Mapped[int]
    name: Mapped[str] = mapped_column(String(20))
    level: Mapped[Level]
    entry: Mapped[str] = mapped_column(String(64))
    skipping: Mapped[Skipping]
    #: Working days; 0: no limit of its own. `more_days`: 延期.
    days: Mapped[int] = mapped_column(default=0)
    more_days: Mapped[int] = mapped_column(default=0)
    #: Deadline at the time when it was done.
    due_on: Mapped[date | None]
    done_on: Mapped[date | None]
    entered_at: Mapped[datetime | None]
    by_name: Mapped[str] = mapped_column(String(64), default="")
    #: Name of the unit of the person.
    by_unit: Mapped[str] = mapped_column(String(40), default="")
    #: Unit that held the matter then; None if its import was undone.
    unit_id: Mapped[int | None] = mapped_column(ForeignKey("unit.id", ondelete="SET NULL"))
    is_skipped: Mapped[bool] = mapped_column(default=False)
    text: Mapped[str] = mapped_column(Text, default="")
    sentence: Mapped[str] = mapped_column(Text, default="")
    remark: Mapped[str] = mapped_column(Text, default="")
    #: Further facts as JSON (`details`), such as changes of a project's sheet.
    facts: Mapped[str] = mapped_column(Text, default="")
    satisfaction: Mapped[Satisfaction | None]
    #: 不同意不办: a reporter insists on a matter that was dropped.
    is_objection: Mapped[bool] = mapped_column(default=False)
    #: 应到, 实到 of a vote.
    expected: Mapped[int | None]
    present: Mapped[int | None]
    meeting_id: Mapped[int | None] = mapped_column(ForeignKey("meeting.id"))
    since: Mapped[date | None]
    until: Mapped[date | None]

    meeting: Mapped[Meeting | None] = relationship(lazy="raise_on_sql")

    @property
    def notice_place(self) -> str:
        """Return where a notice hangs, which is stored as its `sentence`."""
        return self.sentence if self.entry == NOTICE else ""

    @property
    def details(self) -> dict[str, Any]:
        return json.loads(self.facts) if self.facts else {}

    @property
    def is_passed_over(self) -> bool:
        """Return whether this optional step was skipped by doing a later one."""
        return self.is_skipped and self.skipping is Skipping.FREELY

    @property
    def posted_until(self) -> date | None:
        """Return the last day of a notice, or the day on which it came down early."""
        return min(self.until, self.done_on) if self.until and self.done_on else self.until

    @property
    def is_of_reporter(self) -> bool:
        """Return whether `text` is a reporter's opinion of the answer, also after the step was taken back."""
        return (self.satisfaction is not None and self.entry != EVALUATION) or bool(self.details.get("of_reporter"))

    @property
    def author(self) -> str:
        """Return the unit and name of the person who did it. Reporters have no name here."""
        if self.is_of_reporter and not self.by_unit:
            return "反映人"
        return f"{self.by_unit} {self.by_name}".strip()


class Report(Base):
    """The reporter of a 微实事. Name and phone are for its holder and the office alone (`policy.may_read_reporter`)."""

    __tablename__ = "matter_report"
    __table_args__ = (Index("ix_matter_report_account", "account_id"),)

    matter_id: Mapped[int] = mapped_column(ForeignKey("matter.id", ondelete="CASCADE"), primary_key=True)
    name: Mapped[str] = mapped_column(String(40), default="")
    phone: Mapped[str] = mapped_column(String(20), default="")
    account_id: Mapped[int | None] = mapped_column(ForeignKey("account.id"))
    #: Nonce of the receipt's code, which itself is not stored (core/ids.py).
    nonce: Mapped[str] = mapped_column(String(32))
    reported_at: Mapped[datetime]
    #: Whether everybody who reads the title may see the files. It is chosen at 受理.
    shows_files: Mapped[bool] = mapped_column(default=False)

    @property
    def receipt(self) -> str:
        return code_for(RECEIPT, self.matter_id, self.nonce)
