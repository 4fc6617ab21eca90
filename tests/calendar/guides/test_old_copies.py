"""Migrations 0149 and 0156: copies of a 月度指引 that release 1.22.0 wrote into events."""

from datetime import date

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select, text

from tests.calendar.helpers import published
from xiqiao.audit.record import audit_log
from xiqiao.calendar.guides.models import MonthlyGuide
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.operations.schema import MIGRATIONS

MAY, JUNE = date(2031, 5, 6), date(2031, 6, 5)
COPY = "本月主题：学雷锋\n规定动作：\n1. 重温誓词\n2. 交党费\n议程：\n1. 议事"
EDITED = COPY.replace("交党费", "扫街")
OWN = "议程：\n1. 重温誓词\n2. 看望老党员"


@pytest.mark.long
@pytest.mark.both_engines
def test_upgrade_removes_the_copied_lines_from_party_days_that_are_not_held(context):
    texts = {"topic": "学雷锋", "acts": "重温誓词\n\n交党费", "headings": "议事", "changed_by_name": ""}
    guide = MonthlyGuide(year=2031, month=5, published_at=now(), **texts)
    withdrawn = MonthlyGuide(year=2031, month=6, topic="正在重写", acts="新的\n重温誓词", changed_by_name="")
    db.session.add_all([guide, withdrawn])
    cases = {
        "alone": (MAY, guide, COPY, ("", False)),
        "amid own words": (MAY, guide, f"带水\n{COPY}\n带伞", ("带水\n带伞", False)),
        "amid equal own lines": (MAY, guide, f"{OWN}\n{COPY}\n{OWN}", (f"{OWN}\n{OWN}", False)),
        "edited amid equal own lines": (MAY, guide, f"{OWN}\n{EDITED}\n议程：", (f"{OWN}\n2. 扫街\n议程：", False)),
        "without its theme": (MAY, guide, COPY.partition("\n")[2], ("", False)),
        "deleted": (MAY, guide, "", ("", False)),
        "of a withdrawn guide": (JUNE, withdrawn, COPY, ("本月主题：学雷锋\n2. 交党费\n议程：\n1. 议事", False)),
        "typed by the branch": (MAY, None, COPY, (COPY, False)),
        "edited": (MAY, guide, f"交党费\n{EDITED}", ("交党费\n2. 扫街", False)),
        "held": (MAY, guide, COPY, (COPY, True)),
        "lecture": (MAY, guide, COPY, (COPY, True)),
        "moved to another month": (JUNE, guide, COPY, ("", False)),
    }
    for title, (day, source, content, _) in cases.items():
        kind = "party_lecture" if title == "lecture" else "party_day"
        event = published("东一", day, title=title, content=content, kinds=[kind])
        if source:
            event.guide_id = source.id
            audit_log("guide.taken", by=None, about=event, guide=source.reference.title)
        event.state = EventState.HELD if title == "held" else event.state
    db.session.commit()
    db.session.close()
    downgrade(str(MIGRATIONS), "0148")
    db.session.execute(text("UPDATE monthly_guide SET taken_text = :copy WHERE topic = '正在重写'"), {"copy": COPY})
    db.session.commit()
    upgrade(str(MIGRATIONS), "head")
    rows = db.session.execute(select(Event.title, Event.content, Event.guide_id).where(Event.title.in_(cases)))
    assert {title: (content, guide_id is not None) for title, content, guide_id in rows} == {
        title: case[-1] for title, case in cases.items()
    }
    assert set(db.session.scalars(select(MonthlyGuide.is_written))) == {True}
