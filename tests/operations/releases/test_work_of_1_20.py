"""Work that was begun in release 1.20.0 (9477f4749, schema 0126) is finished after the upgrade.

It was left on 27 December 2026. Two moves gave the two seats of event 176 to four people. In a village's series, 东二
has no hall of its own. During the 公示 of round 2, 东一 was given four stars instead of five, and nobody has confirmed
that. The final record 1 has a 补课 of 黄国权, and none of 潘秀珍. Task 1 closed with report 1. A roster waits to be
confirmed, and a backup holds the attachment of report 2.
"""

from pathlib import Path

import pytest
from sqlalchemy import select

from tests.appraisal.results.helpers import MINUTE
from tests.appraisal.rounds import helpers as rounds
from tests.appraisal.stars.changing import STATION
from tests.matters.telling import edit, load
from tests.meetings.helpers import loaded
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.helpers import confirm_list
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.cast import member, one
from xiqiao.appraisal.sign_offs.amendments import confirm_amendment, prepare_amendment, waiting_amendment
from xiqiao.calendar.models import SignUp, SignUpState
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.matters.workflow.closing import reopen
from xiqiao.meetings.models import Task
from xiqiao.meetings.records.snapshot import is_unchanged
from xiqiao.members.models import Member

#: The words of the Word file of record 1 in the release.
RELEASED = Path(__file__).with_name("9477f4749-record.txt")


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("9477f4749", engine)) as app:
        yield app


def test_overbooked_event_seats_the_earliest_two(context):
    rows = db.session.execute(select(Member.name, SignUp.state).join(SignUp.member).where(SignUp.event_id == 176))
    assert {name for name, state in rows if state is SignUpState.CONFIRMED} == {"何炳坤", "李丽华"}


def test_branch_without_a_hall_still_meets_in_that_of_its_village(lin):
    assert "东一经济社党群服务站" in lin.open("/calendar/events/177")
    assert "樵东村党群服务中心" in lin.open("/calendar/events/179")


def test_star_changed_during_the_notice_shows_only_after_its_confirmation(visitor, in_db):
    feng = visitor("feng")
    assert "东一服务站 五星" in feng.open("/stars/list").words
    in_db(lambda: prepare_amendment(rounds.loaded(2), {STATION: "复议"}, MINUTE, today(), **rounds.office()))
    in_db(lambda: confirm_amendment(waiting_amendment(2), **rounds.office("wu")))
    assert "东一服务站 四星" in feng.open("/stars/list").words


def test_final_record_lists_its_old_and_a_new_make_up_and_stays_as_it_was(visitor, in_db):
    feng = visitor("feng")
    member_id = in_db(lambda: member("潘秀珍").id)
    feng.fill_in("/meetings/1/make-ups", members=member_id, made_up_on=today(), made_up_how="电话送学")
    page = feng.open("/meetings/1")
    assert ("上门送学" in page, "电话送学（冯月好登记）" in page) == (True, True)
    paper = words_of(feng.client.get("/meetings/1/versions/1/record.docx", buffered=True).data)
    assert paper.split() == RELEASED.read_text("utf-8").split()
    assert in_db(lambda: [is_unchanged(version) for version in loaded(1).versions]) == [True]


def test_task_that_closed_with_its_report_stays_closed_and_reopens_with_it(context):
    assert str(one(Task).closed_on) == "2026-12-27"
    reopen(load(1), "又坏了", edit(load(1)))
    assert one(Task).closed_on is None


def test_waiting_roster_can_be_confirmed(lin, in_db):
    confirm_list(lin, in_db, 1)
    assert in_db(lambda: member("卢阿银").phone) == "13900000002"


def test_backup_of_the_release_passes_the_drill(app):
    result = app.test_cli_runner().invoke(args=["backup", "drill"])
    assert result.exit_code == 0, result.output
