"""Work that was begun in release 1.18.0 (35f48684d, schema 0125) is finished after the upgrade.

It was left on 27 December 2026. Records 1 and 2 are final, and of 支委会 with 组织生活会. Record 1 has the committee on
its roll; record 2 got its 支委会 by a correction, and has the whole branch. Record 3 was final and is void; it shares
its text with the draft 4 of 东二. Record 5 gave two tasks: task 1 is open although the 微实事 that it became is
finished, and task 2 is closed. The password of 周小敏 is her mobile number.
"""

from pathlib import Path

import pytest

from tests.accounts.access import FRESH, sign_in
from tests.meetings.helpers import kinds_of, loaded, started
from tests.meetings.papers.helpers import words_of
from tests.operations.releases.instances import shift_clock, upgraded
from tests.support import engines
from tests.support.actions import reopen
from tests.support.cast import one
from xiqiao.calendar.models import Whose
from xiqiao.core.clock import now, today
from xiqiao.matters.jobs import update_open_matters
from xiqiao.meetings.models import MeetingState, MeetingVersion, Task
from xiqiao.meetings.records.snapshot import is_unchanged

#: The words of the Word file of record 1 in the release.
RELEASED = Path(__file__).with_name("35f48684d-record.txt")
PHONE = "13927745861"


@pytest.fixture
def app(engine, monkeypatch):
    shift_clock(monkeypatch)
    with engines.served(upgraded("35f48684d", engine)) as app:
        yield app


def test_life_meetings_keep_their_words_rolls_and_readers(lin, visitor, in_db):
    paper = words_of(lin.client.get("/meetings/1/versions/1/record.docx", buffered=True).data)
    assert paper.split() == RELEASED.read_text("utf-8").split()
    member = visitor("hebo")
    member.open("/meetings/1", 404)
    assert "李丽华学习抓得不紧" in member.open("/meetings/2")
    with in_db:
        circles = [(meeting.whose, len(meeting.attendance)) for meeting in map(loaded, (1, 2))]
        assert circles == [(Whose.COMMITTEE, 3), (Whose.MEMBERS, 11)]
        assert all(is_unchanged(version) for key in (1, 2, 3, 5) for version in loaded(key).versions)


def test_steps_of_the_upgrade_note_restrict_a_corrected_record_to_the_committee(visitor, in_db):
    feng = visitor("feng")
    in_db(lambda: reopen(loaded(2), "只有支委参加"))
    for keys in (("committee_meeting",), ("committee_meeting", "life_meeting")):
        kind_ids = in_db(lambda keys=keys: [str(kind.id) for kind in kinds_of(*keys)])
        feng.fill_in("/meetings/2/minutes?change=facts", "/meetings/2/facts", kinds=kind_ids)
    feng.fill_in("/meetings/2/confirmation/paper")
    assert in_db(lambda: (loaded(2).state, len(loaded(2).attendance))) == (MeetingState.FINAL, 3)
    for path in ("/meetings/2", "/meetings/2/versions/1/record.docx"):
        visitor("hebo").open(path, 404)


@pytest.mark.parametrize(
    ("text", "state"), [("听取修缮方案。", MeetingState.FINAL), ("暂不修缮。", MeetingState.DRAFT)]
)
def test_void_joint_record_returns_as_final_only_with_the_text_of_its_version(visitor, in_db, text, state):
    with in_db:
        loaded(4).sitting.items[-1].text = text
    visitor("feng").fill_in("/meetings/3", "/meetings/3/restoration")
    assert in_db(lambda: (loaded(3).state, is_unchanged(one(MeetingVersion, meeting_id=3)))) == (state, True)


def test_task_of_a_finished_matter_waits_for_its_unit_and_a_closed_one_returns(visitor, in_db):
    feng = visitor("feng")
    in_db(lambda: update_open_matters(now()))
    assert "事项已办结，任务待办结" in feng.open("/tasks")
    feng.post("/tasks/1/closing", status=303)
    assert in_db(lambda: one(Task, id=1).closed_on == today())
    next_id = in_db(lambda: started(day=today(), starts="08:00").id)
    assert "水沟已经疏通" in feng.open(f"/meetings/{next_id}/minutes")


def test_mobile_number_opens_the_account_only_to_choose_a_new_password(visitor):
    zhou = visitor()
    assert sign_in(zhou, PHONE, PHONE).location == "/sign-in/new-password"
    zhou.fill_in("/sign-in/new-password", password=FRESH, repeated=FRESH)
    assert sign_in(visitor(), PHONE, FRESH).location == "/"
