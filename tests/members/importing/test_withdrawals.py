"""A roster is rolled back although records name its people, and a corrected one brings them back."""

import pytest

from tests.calendar.helpers import published
from tests.meetings.helpers import loaded, started
from tests.meetings.ready import made_ready
from tests.organisation.growth import bring, roster
from tests.support.actions import confirm
from tests.support.cast import member, unit
from tests.support.database import count_of, stored_rows
from tests.support.visitor import links_on
from xiqiao.accounts.models import Account
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.members.models import Member, PostKind
from xiqiao.members.posts.actions import take_post
from xiqiao.members.register.roll_queries import roll
from xiqiao.organisation.models import Unit


def names_on_roll(branch):
    return {line.name for line in roll(unit(branch), today())}


def records():
    return {table: rows for table, rows in stored_rows().items() if table.startswith(("meeting", "attendance"))}


@pytest.mark.both_engines
@pytest.mark.parametrize("is_final", [False, True])
def test_undoing_an_import_deletes_its_members_unless_a_meeting_record_names_them(lin, in_db, is_final):
    old_names = in_db(lambda: names_on_roll("东一"))
    path = bring(lin, roster("龙启明 东一|甄大川 东二"))
    with in_db:
        meeting = started("东一", day=today(), starts="8:00")
        key = meeting.id
        assert "龙启明" in [row.name for row in meeting.attendance]
        if is_final:
            confirm(made_ready(meeting))
    old_records = in_db(records)
    lin.fill_in(f"{path}/roll-back")
    with in_db:
        assert (names_on_roll("东一"), records()) == (old_names, old_records)
        assert [count_of(Member, Member.name == name) for name in ("龙启明", "甄大川")] == [1, 0]
    assert "龙启明" not in lin.open("/members?standing=moved_out")
    assert "登记有误" in lin.open("/members?standing=all&words=龙启明")
    if not is_final:
        assert "重新核对名册" in lin.open(f"/meetings/{key}/minutes")


def test_undoing_an_import_keeps_a_branch_that_has_a_meeting_record(lin, in_db):
    path = bring(lin, roster("龙启明 柳塘新村党支部|卞守义 柳塘新村党支部|甄大川 枫树口村党支部"))
    key = in_db(lambda: started("柳塘新村", day=today(), starts="8:00").id)
    lin.fill_in(f"{path}/roll-back")
    with in_db:
        assert (names_on_roll("柳塘新村"), unit("柳塘新村").ended_on) == (set(), None)
        assert count_of(Unit, Unit.short_name == "枫树口村") == 0
    path = bring(lin, roster("龙启明 柳塘新村党支部|卞守义 东一"))
    with in_db:
        assert (names_on_roll("柳塘新村"), "卞守义" in names_on_roll("东一")) == ({"龙启明"}, True)
        assert {row.member_id for row in loaded(key).attendance} == {member("龙启明").id, member("卞守义").id}
    lin.fill_in(f"{path}/roll-back")
    assert in_db(lambda: (names_on_roll("柳塘新村"), member("卞守义").is_present)) == (set(), False)


def test_refusal_to_undo_an_import_lists_the_obstacles_and_links_only_to_permitted_pages(lin, in_db):
    path = bring(lin, roster("龙启明 柳塘新村党支部"))
    with in_db:
        branch = unit("柳塘新村")
        db.session.add(Account(login="wai", name="外来的人", unit_id=branch.id, opened_at=now()))
        event_id = published("柳塘新村", title="自己排的").id
    page = lin.fill_in(f"{path}/roll-back", status=422)
    assert "：有账号用到。" in page.words
    assert "：有活动用到。 查看“自己排的”" in page.words
    assert (links_on(page, "/calendar/events/"), links_on(page, "/accounts/")) == ([f"/calendar/events/{event_id}"], [])
    assert "外来的人" not in page
    assert in_db(lambda: names_on_roll("柳塘新村")) == {"龙启明"}


def test_draft_record_shows_a_warning_if_undoing_an_import_removes_all_its_members(lin, in_db):
    path = bring(lin, roster("龙启明 柳塘新村党支部"))
    key = in_db(lambda: started("柳塘新村", day=today(), starts="8:00").id)
    lin.fill_in(f"{path}/roll-back")
    page = lin.open(f"/meetings/{key}/minutes")
    assert "名册有变化：柳塘新村" in page
    assert "没有在册的人员，请先登记党员" in page


def test_import_cannot_be_undone_if_a_reimported_member_has_a_post_or_an_account(lin, in_db):
    path = bring(lin, roster("龙启明 东二"))
    in_db(lambda: started("东二", day=today(), starts="8:00").id)
    lin.fill_in(f"{path}/roll-back")
    path = bring(lin, roster("龙启明 东二"))
    with in_db:
        long = member("龙启明")
        db.session.add(
            Account(login="long", name=long.name, member_id=long.id, unit_id=long.branch_id, opened_at=now())
        )
        take_post(long, unit("东二"), PostKind.DEPUTY_SECRETARY, since=today(), basis="批复", by=None)
    page = lin.open(f"{path}/roll-back")
    assert "龙启明：现任副书记" in page
    assert "龙启明：已经开通账号" in page
