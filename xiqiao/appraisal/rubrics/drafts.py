"""Draft of a rubric as it was read from the office's file, and the step that turns it into a version.

The way a line is marked is usually parsed from its criteria (`wording.py`). If they are unclear, the page asks.
"""

import json
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from decimal import Decimal
from typing import Any

from sqlalchemy import Select, String, Text, select
from sqlalchemy.orm import Mapped, mapped_column

from xiqiao.appraisal.rubrics.indicators import (
    ADJUSTMENT_KINDS,
    GATHERED,
    MEASURES,
    OPTIONAL_MEASURES,
    Gathering,
    IndicatorKind,
    Scale,
    points_text,
    scale_as_plain,
    scale_from,
)
from xiqiao.appraisal.rubrics.models import (
    FULL_WEIGHT,
    Category,
    Indicator,
    RubricVersion,
    digests_of,
    whole_rubrics,
)
from xiqiao.appraisal.rubrics.wording import WordingReading, marking_text, read_wording
from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.db import Model, Reference, Versioned, db
from xiqiao.core.exceptions import refuse

#: An appraisal should not rely mainly on 系统数据 (国办函〔2026〕12号; docs/rules.md#scores).
MOST_AUTO = Decimal(30)


@dataclass(frozen=True)
class DraftLine:
    """Line of a draft, which becomes an `Indicator`."""

    number: str
    heading: str
    title: str
    #: None until the kind is known.
    kind: IndicatorKind | None
    scale: Scale
    gathering: Gathering = Gathering.PER_JUDGE
    #: None if the weight equals the full points.
    weight: Decimal | None = None
    subheading: str = ""
    text: str = ""
    way: str = ""
    is_optional: bool = False
    #: Row number in the file.
    row: int = 0

    @property
    def lacks_points(self) -> bool:
        return not self.scale.most and self.kind is not IndicatorKind.VETO

    @property
    def is_unclear(self) -> bool:
        """Return whether the kind, or a measure that it needs, is still unknown."""
        return bool(self.scale.missing_measures(self.kind))

    @property
    def marking_text(self) -> str:
        """Describe for judges how the line is marked."""
        text = "没说清" if self.is_unclear else marking_text(self.kind, self.scale)
        return f"{text}。评委不打，签字前登记" if self.kind in ADJUSTMENT_KINDS else text

    @property
    def reading(self) -> WordingReading:
        """Parse criteria, title and 考评方式, and return the first reading that raises no question."""
        texts = [text for text in (self.text, self.title, self.way) if text] or [""]
        most = self.scale.most
        readings = [read_wording(text, most, kind=self.kind, people=self.scale.people or 0) for text in texts]
        return next((reading for reading in readings if not reading.question), readings[0])

    @property
    def as_worded(self) -> "DraftLine":
        """Return the line with its missing kind and measures parsed from its text, if that is unambiguous."""
        if not self.is_unclear or (reading := self.reading).question:
            return self
        measures = {name: value for name, value in vars(self.scale).items() if value}
        return replace(self, kind=reading.kind, scale=replace(reading.scale, **measures))

    @property
    def as_stored(self) -> "DraftLine":
        """Return the line without the measures that its kind does not use."""
        names = (*MEASURES[self.kind], *OPTIONAL_MEASURES.get(self.kind, ())) if self.kind else ()
        scale = Scale(self.scale.most, **{name: getattr(self.scale, name) for name in names})
        return replace(self, scale=scale, gathering=self.gathering if self.kind in GATHERED else Gathering.PER_JUDGE)


def line_as_plain(line: DraftLine) -> dict[str, Any]:
    """Return a line as plain data, which `line_from` reads."""
    return vars(line) | {
        "scale": scale_as_plain(line.scale),
        "kind": line.kind and line.kind.value,
        "gathering": line.gathering.value,
        "weight": None if line.weight is None else points_text(line.weight),
    }


def line_from(data: Mapping[str, Any]) -> DraftLine:
    return DraftLine(
        **{
            **data,
            "scale": scale_from(data["scale"]),
            "kind": IndicatorKind(data["kind"]) if data["kind"] else None,
            "gathering": Gathering(data["gathering"] or "per_judge"),
            "weight": None if data["weight"] is None else Decimal(data["weight"]),
        }
    )


def make_rubric(
    category: Category, name: str, lines: Sequence[DraftLine], *, source: str, by: Person, at: datetime
) -> RubricVersion:
    """Make a new version, or return the one with the same content. Raises RuleBroken for a faulty table."""
    refuse("".join(table_faults(lines)))
    indicators = [indicator_of(position, line) for position, line in enumerate(lines, 1)]
    digest, structure = digests_of(category, indicators)
    if existing := db.session.scalars(whole_rubrics().where(RubricVersion.digest == digest)).first():
        return existing
    rubric = RubricVersion(
        category=category,
        name=name,
        digest=digest,
        structure=structure,
        source=source,
        made_at=at,
        made_by_name=by.name,
        indicators=indicators,
    )
    db.session.add(rubric)
    db.session.flush()
    record("rubric.made", by=by, about=rubric.reference, category=category.label, count=len(lines), source=source)
    return rubric


def indicator_of(position: int, line: DraftLine) -> Indicator:
    """Build the indicator of a line; `position` counts from 1."""
    return Indicator(
        position=position,
        number=line.number,
        heading=line.heading,
        subheading=line.subheading,
        title=line.title,
        text=line.text,
        way=line.way,
        kind=line.kind,
        gathering=line.gathering,
        most=line.scale.most,
        weight=line.scale.most if line.weight is None else line.weight,
        is_optional=line.is_optional,
        scale_json=json.dumps(scale_as_plain(line.scale), ensure_ascii=False, sort_keys=True),
    )


def table_faults(lines: Sequence[DraftLine]) -> Iterator[str]:
    """Yield a message for each fault that prevents these lines from becoming a version."""
    if not lines:
        yield "指标表是空的。"
    for number, times in Counter(line.number for line in lines).items():
        if times > 1:
            yield f"序号“{number}”出现了 {times} 次。"
    for line in lines:
        if line.lacks_points:
            yield f"第 {line.number} 项“{line.title}”还没有填分值。"
        elif line.is_unclear:
            yield f"第 {line.number} 项“{line.title}”还没有定怎么给分。"
        elif line.scale.per and line.scale.per > line.scale.most and line.kind not in ADJUSTMENT_KINDS:
            most = points_text(line.scale.most)
            yield f"第 {line.number} 项“{line.title}”满分 {most} 分，每次不能多于 {most} 分。"
    weight = weight_of(lines)
    if lines and weight != FULL_WEIGHT:
        yield f"各项分值（权重）加起来是 {points_text(weight)}，应当正好 100。"


def weight_of(lines: Sequence[DraftLine | Indicator]) -> Decimal:
    """Return the sum of the weights, without bonus, malus and veto."""
    judged = [line for line in lines if line.kind not in ADJUSTMENT_KINDS]
    return sum((line.scale.most if line.weight is None else line.weight for line in judged), Decimal(0))


def table_warnings(lines: Sequence[DraftLine]) -> Iterator[str]:
    system_weight = weight_of([line for line in lines if line.kind is IndicatorKind.AUTO])
    if system_weight > MOST_AUTO:
        yield f"系统数据占 {points_text(system_weight)} 分，超过 {points_text(MOST_AUTO)} 分。评定不应主要靠系统数据。"


class RubricDraft(Model, Versioned):
    """Rubric that was read from a file and is not a version yet.

    Ids are never reused, since open pages may still refer to a deleted draft.
    """

    __table_args__ = ({"sqlite_autoincrement": True},)

    category: Mapped[Category]
    name: Mapped[str] = mapped_column(String(60))
    source: Mapped[str] = mapped_column(String(200))
    lines_json: Mapped[str] = mapped_column(Text)
    #: Remarks of the importer, one per line.
    notes: Mapped[str] = mapped_column(Text, default="")
    made_at: Mapped[datetime]
    made_by_name: Mapped[str] = mapped_column(String(64))

    @property
    def reference(self) -> Reference:
        return Reference("rubric_draft", self.id, self.name)

    @property
    def lines(self) -> list[DraftLine]:
        return [line_from(line) for line in json.loads(self.lines_json)]

    @lines.setter
    def lines(self, lines: Sequence[DraftLine]) -> None:
        self.lines_json = json.dumps([line_as_plain(line) for line in lines], ensure_ascii=False)


def store_draft(
    draft: RubricDraft, *, category: Category, name: str, source: str, by: Person, at: datetime
) -> RubricDraft:
    """Store a draft that the importer returned, until somebody has checked it."""
    draft.category = category
    draft.name = name
    draft.source = source
    draft.made_at = at
    draft.made_by_name = by.name
    draft.version = 1
    db.session.add(draft)
    db.session.flush()
    record("rubric.received", by=by, about=draft.reference, category=category.label, count=len(draft.lines))
    return draft


def lines_of(rubric: RubricVersion) -> list[DraftLine]:
    """Return the lines of a version, from which another one can be made."""
    return [
        DraftLine(
            number=indicator.number,
            heading=indicator.heading,
            title=indicator.title,
            kind=indicator.kind,
            scale=indicator.scale,
            gathering=indicator.gathering,
            weight=None if indicator.weight == indicator.most else indicator.weight,
            subheading=indicator.subheading,
            text=indicator.text,
            way=indicator.way,
            is_optional=indicator.is_optional,
            row=indicator.position,
        )
        for indicator in rubric.indicators
    ]


def finish_draft(
    draft: RubricDraft, lines: Sequence[DraftLine], *, drawn_from: int | None, by: Person, at: datetime
) -> RubricVersion:
    """Make a version of the lines, and delete the draft. Raises Outdated, RuleBroken."""
    draft.check_version(drawn_from)
    rubric = make_rubric(draft.category, draft.name, lines, source=draft.source, by=by, at=at)
    db.session.delete(draft)
    return rubric


def discard_draft(draft: RubricDraft, *, by: Person) -> None:
    record("rubric.discarded", by=by, about=draft.reference)
    db.session.delete(draft)


def newest_drafts() -> Select[RubricDraft]:
    return select(RubricDraft).order_by(RubricDraft.id.desc())


def category_of(draft: RubricDraft) -> Category:
    """Guess the category from the last kind of place in the title: 工业园区党群服务站 is a station."""
    nouns = {Category.STATION: "站", Category.CENTRE: "中心", Category.PARK: "园"}
    return max(nouns, key=lambda category: draft.name.rfind(nouns[category]))
