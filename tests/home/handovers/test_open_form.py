"""The form of a handover that stayed open while something changed."""

from sqlalchemy import select

from tests.accounts.access import give
from tests.meetings.helpers import task_given
from tests.support.cast import account
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.home.handovers.handover import Handover


def successor_ids():
    return db.session.scalars(select(Handover.heir_id)).all()


def test_second_sender_is_told_that_her_handover_was_not_stored(visitor, in_db):
    leaver_id, first_id, second_id = in_db(lambda: [account(login).id for login in ("feng", "mai", "hebo")])
    path, lin, wen = f"/accounts/{leaver_id}/handover", visitor("lin"), visitor("wen")
    page = wen.open(path)
    lin.fill_in(path, heir_id=first_id, basis="支委会决定")
    assert "您刚才填的没有保存" in wen.open(wen.submit(page, path, heir_id=second_id, basis="调令").location)
    assert "没有保存" not in wen.open(wen.client.get(path).location)
    assert in_db(successor_ids) == [first_id]


def test_role_or_task_that_the_page_did_not_show_is_shown_before_it_is_sent(visitor, in_db):
    leaver_id, successor_id = in_db(lambda: [account(login).id for login in ("feng", "mai")])
    path, lin = f"/accounts/{leaver_id}/handover", visitor("lin")
    page = lin.open(path)
    for change, shown in (
        (lambda: give("feng", Role.RECORDER, "东二"), "东二"),
        (lambda: task_given(owner="冯月好"), "把路量好"),
        (lambda: task_given(owner="冯月好"), "把路量好"),
    ):
        in_db(change)
        page = lin.submit(page, path, status=422, heir_id=successor_id, basis="支委会决定")
        assert ("要交接的事有变化" in page, shown in page, in_db(successor_ids)) == (True, True, [])
    page = lin.submit(page, path, status=422, seen=None)
    assert (page.form(path)["fields"]["basis"], in_db(successor_ids)) == ("支委会决定", [])
    lin.submit(page, path)
    assert in_db(successor_ids) == [successor_id]
