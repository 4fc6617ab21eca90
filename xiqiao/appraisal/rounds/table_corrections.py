"""Correct the table of an open round. After the first mark only the wording can change."""

import re
from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlalchemy import exists, or_, select

from xiqiao.appraisal.models import Inapplicable, Round, Sample, SelfMark, Station
from xiqiao.appraisal.rubrics.comparison import difference
from xiqiao.appraisal.rubrics.drafts import DraftLine, make_rubric
from xiqiao.appraisal.rubrics.models import RubricVersion, whole_rubrics
from xiqiao.appraisal.sheets.models import SharedMark
from xiqiao.appraisal.sheets.queries import apply_wording, is_marked
from xiqiao.audit.record import record
from xiqiao.core.authority import Person
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken, refuse

#: Figures in the words of a table: 0.5, and 半 of 扣半分.
FIGURES = re.compile(r"\d+(?:\.\d+)?|[半一二两三四五六七八九十]+(?=分)")


def why_not_change_figures(round_: Round) -> str | None:
    """Return why figures of the table cannot be changed; None while nobody has used it."""
    if refusal := why_not_reword(round_):
        return refusal
    stations = select(Station.id).where(Station.round_id == round_.id)
    uses = [exists().where(table.station_id.in_(stations)) for table in (SharedMark, SelfMark, Inapplicable)]
    uses.append(exists().where(Sample.round_id == round_.id))
    if is_marked(round_) or db.session.scalar(select(or_(*uses))):
        return "已经有人按这份表评分，只能改错字。"
    return None


def why_not_reword(round_: Round) -> str | None:
    """Return why the words of the table cannot be corrected any more; None until scoring ends."""
    return round_.why_not("指标表不能再改", unless=round_.switches.screens or round_.switches.scores)


def last_corrected(rubric_id: int) -> Round | None:
    """Return the last round that corrected words of this table. The next round takes them over."""
    corrected = select(Round).where(Round.rubric_id == rubric_id, Round.wording_json != "{}")
    return db.session.scalars(corrected.order_by(Round.id.desc()).limit(1)).first()


def correct_words(round_: Round, wording: Mapping[int, tuple[str, str]], *, drawn_from: int | None, by: Person) -> None:
    """Change the wording in this round alone, but no figures. `wording`: title and criteria by indicator id."""
    round_.check_version(drawn_from)
    refuse(why_not_reword(round_))
    rubric = db.session.scalars(whole_rubrics().where(RubricVersion.id == round_.rubric_id)).one()
    changes = []
    for indicator in apply_wording(round_, rubric.indicators):
        title, text = wording[indicator.id]
        for name, old_text, new_text in (("title", indicator.title, title), ("text", indicator.text, text)):
            if FIGURES.findall(old_text) != FIGURES.findall(new_text):
                raise RuleBroken("已经有人评分，这里的数字不能再改。", f"{name}_{indicator.position}")
            if old_text != new_text:
                changes.append(f"“{old_text}”改为“{new_text}”")
    if changes:
        round_.wording = {**round_.wording, **wording}
        round_.bump()
        record("round.table_reworded", by=by, about=round_.reference, what="；".join(changes))


def correct_table(
    round_: Round, lines: Sequence[DraftLine], *, drawn_from: int | None, by: Person, at: datetime
) -> None:
    """Give the round a corrected version of its table, if any line differs."""
    round_.check_version(drawn_from)
    refuse(why_not_change_figures(round_))
    old = db.session.scalars(whole_rubrics().where(RubricVersion.id == round_.rubric_id)).one()
    new = make_rubric(old.category, old.name, lines, source=old.source, by=by, at=at)
    _, _, changes = difference(old.indicators, new.indicators)
    if changes:
        round_.rubric = new
        round_.bump()
        names = "、".join(indicator.name for indicator in changes)
        record("round.table_mended", by=by, about=round_.reference, what=names)
