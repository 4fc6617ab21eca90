"""Entries of the log."""

from sqlalchemy import select

from xiqiao.audit.models import Entry
from xiqiao.audit.record import record
from xiqiao.core.db import db


def test_changed_phones_are_masked_whatever_their_label(context):
    record("member.edited", by=None, changes={"电话": ("86881234", "打 13800138000"), "人数": ("无", "1200")})
    entry = db.session.scalars(select(Entry).order_by(Entry.seq.desc())).first()
    assert entry.facts["changes"] == {"电话": ["****", "打 138****8000"], "人数": ["无", "1200"]}
