"""An act is undone as a whole, or not at all."""

import pytest
from sqlalchemy import delete, insert, select

from tests.calendar.answers import excuse
from tests.calendar.helpers import published
from tests.organisation.helpers import branch
from tests.support.cast import account, member, one, unit
from tests.support.database import stored_rows
from xiqiao.accounts.models import Account
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now
from xiqiao.core.dates import ONE_DAY, PartialDate
from xiqiao.core.db import db
from xiqiao.core.storage.undo import RETENTION, RememberedAct, guard_undo, remembered, remembered_act, undo_remembered
from xiqiao.home.suggestions.models import Suggestion

LONG_AGO = now() - 2 * RETENTION


def test_undo_restores_rows_unless_a_later_change_conflicts(context):
    old_rows, note = stored_rows(), db.session.execute(select(Suggestion.__table__)).mappings().first()
    with remembered("act", now()):
        db.session.execute(insert(Suggestion).values({**note, "id": 99}))  # made and deleted within the act
        db.session.execute(delete(Suggestion))
        member("何炳坤").birth = PartialDate(1950, 1)
        branch("西二")
    act = remembered_act("act", LONG_AGO)
    for happens in (
        lambda: db.session.execute(insert(Suggestion).values(note)),
        lambda: setattr(account("gu"), "unit", unit("西二")),
        lambda: setattr(member("何炳坤"), "birth", None),
    ):
        with db.session.begin_nested() as attempt:
            happens()
            db.session.flush()
            later_rows = stored_rows()
            assert (undo_remembered(act), stored_rows()) == (False, later_rows)
            attempt.rollback()
    version = member("何炳坤").version
    assert (undo_remembered(act), stored_rows()) == (True, old_rows)
    assert member("何炳坤").version == version + 1


def test_undo_of_a_row_changed_twice_restores_its_first_values(context):
    old_rows, feng = stored_rows(), account("feng")
    with remembered("act", now()):
        feng.name, feng.birth_month = "一", "1980-01"
        db.session.flush()
        feng.name, feng.phone = "二", "123456"
        feng.bump_version()
        branch("西二").brand = "红棉"
    act = remembered_act("act", LONG_AGO)
    feng.birth_month = "1990-01"
    assert not undo_remembered(act)
    feng.birth_month = "1980-01"
    feng.bump_version()
    assert (undo_remembered(act), stored_rows(), remembered_act("act", LONG_AGO)) == (True, old_rows, None)


def test_latest_undo_record_is_found_and_expired_records_are_deleted(context):
    end = LONG_AGO + RETENTION
    for about, at in (("old", LONG_AGO - ONE_DAY), ("act", LONG_AGO), ("act", end), ("other", end)):
        with remembered(about, at):
            pass
    assert db.session.scalars(select(RememberedAct.about).order_by(RememberedAct.id)).all() == ["act", "act", "other"]
    acts = [remembered_act("act", since) for since in (LONG_AGO, end, end + ONE_DAY)]
    assert [act and (act.about, act.at) for act in acts] == [("act", end), ("act", end), None]


def test_undo_is_refused_only_if_it_would_make_the_data_inconsistent(context, monkeypatch):
    with remembered("act", now()):
        account("feng").name = "别人"
    act = remembered_act("act", LONG_AGO)
    act.contradictions = None  # as an earlier release stored it
    for name, is_undone in (("冯月好", False), ("温家兴", True)):
        monkeypatch.setattr("xiqiao.core.storage.undo._guards", {})
        guard_undo(Account, select(Account.id).filter_by(name=name))
        assert undo_remembered(act) is is_undone


@pytest.mark.both_engines
def test_undo_may_restore_an_old_inconsistency_but_not_cause_a_new_one(context, monkeypatch):
    monkeypatch.setattr("xiqiao.core.storage.undo._guards", {})
    is_feng = Account.name == "冯月好"
    guard_undo(Account, select(Account.id.label("named")).where(is_feng))
    guard_undo(Account, select(Account.id.label("with_phone")).where(is_feng, Account.phone == "123456"))
    feng = account("feng")
    with remembered("act", now()) as act:
        feng.name = "别人"
    assert act.contradictions == [["account.named", feng.id]]
    assert db.session.scalar(select(Account.name).filter_by(id=feng.id)) == "别人"
    feng.phone = "123456"
    assert not undo_remembered(act)
    feng.phone = ""
    assert undo_remembered(act)


def test_scoped_undo_guard_checks_only_the_changed_rows(context, monkeypatch):
    monkeypatch.setattr("xiqiao.core.storage.undo._guards", {})
    guard_undo(Account, select(Account.id), scope=(Account.id, Account.id))
    with remembered("act", now()) as act:
        account("feng").name = "别人"
    assert act.contradictions == [["account.id", account("feng").id]]


def test_undo_ignores_changes_that_were_rolled_back_to_a_savepoint(context):
    old_rows = stored_rows()
    with remembered("act", now()) as act:
        account("feng").name = "一"
        with db.session.begin_nested() as attempt:
            with db.session.begin_nested():
                account("gu").name = "二"
            attempt.rollback()
        with db.session.begin_nested():
            account("wen").name = "三"
    assert (undo_remembered(act), stored_rows()) == (True, old_rows)


@pytest.mark.both_engines
def test_undo_restores_rows_that_were_deleted_by_cascade(context):
    event = published(wants_reply=True)
    excuse(event, "何炳坤")
    old_rows = stored_rows()
    with remembered("act", now()) as act:
        db.session.execute(delete(Event).filter_by(id=event.id))
    assert (undo_remembered(act), stored_rows()) == (True, old_rows)


def test_undo_is_refused_if_a_changed_row_was_deleted_afterwards(context):
    with remembered("act", now()):
        one(Suggestion, id=1).text = "改了"
    db.session.execute(delete(Suggestion))
    assert not undo_remembered(remembered_act("act", LONG_AGO))
