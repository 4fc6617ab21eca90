"""Fields name the readers whom their writer would not expect, and each of them finds the text."""

import pytest

from tests.calendar.helpers import at, card_path, loaded, published
from tests.meetings.helpers import committed, task_given
from tests.meetings.ready import made_ready
from tests.support.actions import confirm, start_record
from tests.support.cast import account, member
from tests.support.days import soon, stop_clock
from xiqiao.meetings.attendance.models import AbsenceReason, Presence
from xiqiao.meetings.records.creation import outline_of

LEAVE_HINT = "可能写进会议记录，本支部党员、承办单位和上级都看得到"


@pytest.mark.parametrize("has_account", [True, False])
def test_reason_for_a_leave_names_the_readers_of_the_record(visitor, in_db, monkeypatch, has_account):
    event_id = in_db(lambda: published(day=soon(0), wants_reply=True, kinds=("members_meeting",)).id)
    writer = visitor("hebo") if has_account else visitor()
    url = f"{'/calendar' if has_account else in_db(card_path)}/events/{event_id}"
    writer.fill_in(url, f"{url}/reply", answer="excused")
    page = writer.open(url)
    assert (LEAVE_HINT in page, "看不到" in page.words, "住院" in page) == (True, False, False)
    writer.fill_in(url, f"{url}/reply", answer="excused", reason="去顺德送货")
    assert LEAVE_HINT in visitor("feng").open(f"/calendar/events/{event_id}/replies")

    stop_clock(monkeypatch, at(soon(0), "18:00"))
    with in_db:
        event = loaded(event_id)
        meeting = committed(start_record(outline_of(event, [event.unit]), event=event)[0])
        (leave,) = (row for row in meeting.attendance if row.note)
        meeting = made_ready(committed(meeting), absent=0)
        leave.presence, leave.absence = Presence.ABSENT, AbsenceReason.ILLNESS
        meeting.sitting.place = "祠堂"
        confirm(meeting)
        key = meeting.id
    for login in ("mai", "wen", "chen", "ji"):
        assert "去顺德送货" in visitor(login).open(f"/meetings/{key}"), login
    assert "请假和原因会带入会议记录，能看记录的人都看得到" in visitor("hebo").open("/privacy")


def test_report_from_an_account_says_that_it_gives_the_name_and_phone_of_the_account(visitor, in_db):
    hebo = visitor("hebo")
    form = hebo.open("/matters/new")
    assert "办理的人和党建办看得到您的姓名和电话，不填就用账号里的" in form
    assert ("不留也能办" in form, "自己反映的" in form) == (False, False)
    assert "自己反映的，办理的人" in visitor("feng").open("/matters/new"), "she may also report for a caller"
    assert "姓名、电话不填就用账号里的" in hebo.open("/privacy")
    hebo.fill_in("/matters/new", text="垃圾桶没人清理")
    phone = in_db(lambda: account("hebo").phone)
    for login in ("wen", "lin"):
        assert f"何炳坤 {phone}" in visitor(login).post("/matters/1/reporter").words, login


def test_matter_from_a_task_says_that_its_writer_is_the_reporter(visitor, in_db):
    path = f"/tasks/{in_db(lambda: task_given('东一').id)}/matter"
    feng = visitor("feng")
    assert "反映人记为您" in feng.open(path)
    assert "反映人记为您" not in feng.open(f"{path}?track=project")
    feng.fill_in(path, text="修好路灯")
    for login in ("wen", "lin"):
        assert "冯月好" in visitor(login).post("/matters/1/reporter").words, login


def test_note_about_a_member_says_that_the_member_reads_it(visitor, in_db):
    url = f"/members/{in_db(lambda: member('何炳坤').id)}"
    feng = visitor("feng")
    assert "党员本人登录后看得到" in feng.open(f"{url}/edit")
    feng.fill_in(f"{url}/edit", note="耳背，请当面通知")
    assert "耳背，请当面通知" in visitor("hebo").open(url)
