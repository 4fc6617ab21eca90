"""Criticism that was final under one branch gets no readers through a merger."""

import pytest

from tests.meetings.editor.clerk import Clerk
from tests.meetings.helpers import loaded
from tests.organisation.helpers import end
from tests.support.actions import confirm, reopen
from tests.support.cast import person, unit
from tests.support.days import ago
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now, today
from xiqiao.core.roles import Role
from xiqiao.demo.record_maker import EVENING, RecordMaker
from xiqiao.organisation.mergers import undo_ending

WORDS = "经常打麻将"


def record(name, kind="life_meeting", *, is_final=True):
    """Write a record of the unit. By default it became final five days ago."""
    maker = RecordMaker(person("feng"), unit(name), now())
    (meeting,) = maker.begin("小组的会", kinds=kind, day=ago(6), starts_minute=EVENING, headings=["发言"])
    maker.attend(meeting, absence_rate=0)
    maker.write(meeting, f"关树根同志{WORDS}。")
    return maker.finish(meeting) if is_final else meeting


def merge(days_ago):
    end(unit("东一"), unit("东二"), on=ago(days_ago))


def reads_and_finds(reader):
    return tuple("同志经常" in reader.client.get(path).text for path in ("/meetings/1", "/search?words=打麻将"))


@pytest.fixture
def receiver(visitor, in_db):
    """The 文书 of 东二."""
    with in_db:
        give_grant(
            person("gu"), Role.RECORDER, unit("东二"), since=today(), until=None, reason="分工", by=None, at=now()
        )
    return visitor("gu")


@pytest.mark.both_engines
@pytest.mark.parametrize("name", ["东一", "第一小组"])
def test_final_criticism_stays_closed_to_the_receiver_through_a_correction(receiver, lin, in_db, name):
    in_db(lambda: record(name))
    for act in (lambda: merge(2), lambda: reopen(loaded(1), "更正"), lambda: confirm(loaded(1))):
        in_db(act)
        # The page asks `is_kept_in` first, which would hide a mistake in `keepers`.
        assert not in_db(lambda: verdict("read_criticism", person("gu"), loaded(1)))
        assert reads_and_finds(receiver) == (False, False)
    assert reads_and_finds(lin) == (True, True)


@pytest.mark.parametrize(("is_final", "days_ago"), [(False, 2), (True, 5)])
def test_receiver_reads_a_groups_record_that_was_still_open_on_the_last_day(receiver, in_db, is_final, days_ago):
    in_db(lambda: record("第一小组", is_final=is_final))
    in_db(lambda: merge(days_ago))
    assert reads_and_finds(receiver) == (True, True)


def test_criticism_that_another_group_finished_stays_closed_to_the_receiver(receiver, in_db):
    in_db(lambda: record("第一小组"))
    in_db(lambda: end(unit("第一小组"), unit("第二小组"), on=ago(6)))
    in_db(lambda: merge(2))
    assert reads_and_finds(receiver) == (False, False)


def test_receivers_dashboard_does_not_lead_to_a_signature_that_she_may_not_register(receiver, lin, in_db):
    in_db(lambda: record("第一小组"))
    in_db(lambda: merge(2))
    in_db(lambda: reopen(loaded(1), "更正"))
    lin.open("/meetings/1/documents/print?to_sign=y")
    receiver.open("/meetings/1/confirmation/paper", status=403)
    assert Clerk(receiver, "/").tree.xpath("//a[contains(., '待签字')]/@href") == ["/meetings/1"]


def test_former_clerk_reads_the_criticism_again_after_an_undo(visitor, in_db):
    in_db(lambda: record("第二小组"))  # she is not on its roll
    in_db(lambda: merge(2))
    in_db(lambda: undo_ending(unit("东一"), by=person("lin"), at=now()))
    assert reads_and_finds(visitor("feng")) == (True, True)
