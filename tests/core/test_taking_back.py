"""An act is taken back as a whole, or not at all."""

from sqlalchemy import delete, insert, select

from tests.cast import account, member, unit
from tests.database import stored_rows
from tests.organisation.conftest import branch
from xiqiao.core.clock import now
from xiqiao.core.dates import PartialDate
from xiqiao.core.db import db
from xiqiao.core.taking_back import remembered, remembered_act, take_back
from xiqiao.home.suggestions import Suggestion


def test_rows_come_back_unless_a_later_one_is_in_their_way(context):
    old_rows, note = stored_rows(), db.session.execute(select(Suggestion.__table__)).mappings().first()
    with remembered("act", now()):
        db.session.execute(delete(Suggestion))
        member("何炳坤").birth = PartialDate(1950, 1)
        branch("西二")
    act = remembered_act("act", now().replace(year=2000))
    for happens in (
        lambda: db.session.execute(insert(Suggestion).values(note)),
        lambda: setattr(account("gu"), "unit", unit("西二")),
        lambda: setattr(member("何炳坤"), "birth", None),
    ):
        with db.session.begin_nested() as attempt:
            happens()
            db.session.flush()
            later_rows = stored_rows()
            assert (take_back(act), stored_rows()) == (False, later_rows)
            attempt.rollback()
    version = member("何炳坤").version
    assert (take_back(act), stored_rows()) == (True, old_rows)
    assert member("何炳坤").version == version + 1
