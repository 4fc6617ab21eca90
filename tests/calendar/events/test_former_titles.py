"""The migration that takes former titles out of stored announcements."""

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select

from tests.calendar.helpers import published
from xiqiao.calendar.events.announcing import tell_change
from xiqiao.calendar.models import Change, EventChange
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.operations.schema import MIGRATIONS

TIME = "2026年12月5日（周六）14:30–16:00，"
#: Stored sentences, and what becomes of each.
SENTENCES = {
    "名称：探望冼五；送药。 → 走访；时间：甲 → 乙。原因：等车。": "名称已更新；时间：甲 → 乙。原因：等车。",
    f"{TIME}名称：慰问中风的冼五 → 慰问。": f"{TIME}名称已更新。",
    f"{TIME}名称：慰问 → 探望冼五。送药；理发。原因：名称：甲 → 乙": f"{TIME}名称已更新。原因：名称：甲 → 乙",
    f"{TIME}名称：甲 → 乙 → 丙；线上方式已更新；地点已改为祠堂。": f"{TIME}名称已更新；线上方式已更新；地点已改为祠堂。",
    "名称：甲 → 乙；时间：丙 → 丁。报过名的，要来请再报一次。": "名称已更新；时间：丙 → 丁。报过名的，要来请再报一次。",
    "时间：甲 → 乙。原因：改了，名称：丙 → 丁": "时间：甲 → 乙。原因：改了，名称：丙 → 丁",
}


@pytest.mark.long
@pytest.mark.both_engines
def test_migration_replaces_both_titles_and_keeps_the_rest(context):
    event = published()
    for sentence in SENTENCES:
        tell_change(event, Change.EDITED, sentence, by=None, at=now())
    stored = select(EventChange.sentence).filter_by(event_id=event.id, what=Change.EDITED).order_by(EventChange.id)
    for step, revision in ((downgrade, "0160"), (upgrade, "head")):
        db.session.commit()
        db.session.remove()
        step(str(MIGRATIONS), revision)
    assert db.session.scalars(stored).all() == [*SENTENCES.values()]
