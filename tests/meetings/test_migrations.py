"""Drafts of earlier releases after the upgrade."""

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select

from tests.cast import account
from tests.meetings.helpers import committed, started
from tests.meetings.ready import with_pages
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.models import MINUTES, AgendaItem
from xiqiao.meetings.records.items import write_item
from xiqiao.meetings.search.repair import meeting_differences
from xiqiao.operations.schema import MIGRATIONS

pytestmark = pytest.mark.both_engines


def upgrade_again(since="0090"):
    for step, revision in ((downgrade, since), (upgrade, "head")):
        db.session.commit()
        db.session.remove()
        step(str(MIGRATIONS), revision)


def test_unanswered_criticism_is_closed_and_keeps_its_writer(context):
    liang = account("liang")
    for text, answers in (("提出批评。", []), ("提出批评。", ["criticism"]), ("修路。", []), ("", [])):
        meeting = started("东一", headings=[MINUTES])
        item = meeting.sitting.minutes
        write_item(meeting, item, {"text": text}, drawn_from=item.version, by=liang, at=now())
        item.is_criticism = False
        meeting.answers = answers
        meeting = committed(meeting)
    with_pages(meeting, "记录本.jpg")
    writer_id = liang.id
    upgrade_again()
    items = db.session.scalars(select(AgendaItem).order_by(AgendaItem.id)).all()
    assert [item.is_criticism for item in items] == [True, False, False, True]
    assert (items[0].writer_id, list(meeting_differences())) == (writer_id, [])


def test_an_unanswered_draft_with_a_text_and_files_is_closed(context):
    for answers, caption in (([], None), (["votes"], ""), (["criticism"], ""), (None, "")):
        meeting = with_pages(started("东一", headings=[MINUTES]), "记录本.jpg")
        item = meeting.sitting.minutes
        write_item(meeting, item, {"text": "见照片。"}, drawn_from=item.version, by=account("liang"), at=now())
        meeting.answers = answers
        meeting.files[0].words = caption
        committed(meeting)
    upgrade_again("0097")
    closed = db.session.scalars(select(AgendaItem.is_criticism).order_by(AgendaItem.id)).all()
    assert (closed, list(meeting_differences())) == ([True, True, False, False], [])
