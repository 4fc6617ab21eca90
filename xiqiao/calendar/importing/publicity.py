"""Warnings about the texts of a plan that its import publishes at once, without a draft."""

from collections.abc import Iterator, Sequence

from sqlalchemy import select
from sqlalchemy.orm import selectinload

from xiqiao.calendar.importing.contents import AT_ONCE, CONTENT, is_published_to_all
from xiqiao.calendar.importing.guides import GUIDE
from xiqiao.calendar.models import Event, Whose
from xiqiao.core.db import db
from xiqiao.imports.importers import RowOutcome


def publicity_warnings(outcomes: Sequence[RowOutcome]) -> Iterator[tuple[str, str]]:
    """Yield a label and a sentence for each. A committee's subjects are quoted, since their rows may be folded away."""
    if any(GUIDE in outcome.plan for outcome in outcomes):
        yield "月度指引", "本月主题和规定动作导入后马上发布，登录的人都看得到；写到支部通知上的，拿到链接的人也看得到。"
    contents = {outcome.target_id: outcome.plan[CONTENT] for outcome in outcomes if CONTENT in outcome.plan}
    query = select(Event).where(Event.id.in_(contents)).options(selectinload(Event.kinds)).order_by(Event.starts_at)
    events = db.session.scalars(query).all()
    if published := [event for event in events if is_published_to_all(event)]:
        readers = "登录的人都看得到，拿到链接的人不登录也看得到"
        yield "主题和内容", f"写着“{AT_ONCE}”的 {len(published)} 项，本次主题和内容导入后马上写在通知上：{readers}。"
    of_committee = [event for event in published if any(kind.whose is Whose.COMMITTEE for kind in event.kinds)]
    subjects = [line for event in of_committee for line in contents[event.id].removeprefix(event.content).splitlines()]
    if quoted := "".join(f"“{line}”" for line in dict.fromkeys(subjects) if line):
        yield "支委会", f"这些议题也会马上公开：{quoted}。不宜公开的，请从表里删去再传。"
    if any(event.content not in ("", contents[event.id]) for event in events):
        yield "原有的内容", "这份计划以前导入过、后来又改了的，请先撤回上一次导入再传，否则新旧文字都留在通知上。"
