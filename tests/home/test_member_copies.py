"""A member's name is corrected once: account, lecturer and 联系人 follow, or the difference is shown."""

import pytest

from tests.accounts.access import end_role, give, grant_of
from tests.appraisal.rounds.helpers import appointed, planned
from tests.calendar.helpers import published
from tests.members.people import enrol
from tests.support.cast import account, member, one, unit
from tests.support.days import ago
from xiqiao.accounts.admin.actions import open_account
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now, today
from xiqiao.core.roles import Role
from xiqiao.resources.actions import add_resource
from xiqiao.resources.models import Lecturer, Place


@pytest.fixture
def edit(visitor, in_db):
    """Return a function with which the clerk of 东一 edits a member. It returns the next page."""
    clerk = visitor("feng")

    def send(old_name, **values):
        member_id = in_db(lambda: member(old_name).id)
        return clerk.open(clerk.fill_in(f"/members/{member_id}/edit", **values).location)

    return send


@pytest.mark.both_engines
def test_member_edits_are_copied_to_lecturer_and_account_except_the_sign_in_phone(edit, in_db):
    with in_db:
        member("麦小苗").phone = "13800001015"
        lecturer = Lecturer(name="麦小苗", unit=unit("东一"), member=member("麦小苗"), phone="13800001015", topics=())
        lecturer_id = add_resource(lecturer, by=None).id
    assert "登录用的手机号不变" in edit("麦小苗", name="麦小描", phone="13800001999")
    with in_db:
        lecturer = one(Lecturer, id=lecturer_id)
        assert (lecturer.name, lecturer.phone, "麦小描" in lecturer.search_key) == ("麦小描", "13800001999", True)
        assert (account("mai").name, account("mai").phone) == ("麦小描", "13800001015")
        assert account("hebo").name == "何炳坤"
        lecturer.phone = None
    edit("麦小描", phone="13800001998")
    assert in_db(lambda: one(Lecturer, id=lecturer_id).phone) is None


@pytest.mark.parametrize("has_only_seat", [False, True])
def test_renaming_a_member_does_not_rename_their_judge_account(edit, visitor, in_db, has_only_seat):
    with in_db:
        end_role("mai")
        give("mai", Role.JUDGE, "西樵镇")
        account_id = grant_of("mai").account_id
        if has_only_seat:
            appointed(planned(), "mai")
            end_role("mai")
    assert "姓名请系统管理员修改" in edit("麦小苗", name="麦小描")
    assert in_db(lambda: account("mai").name) == "麦小苗"
    assert "名册里是麦小描" in visitor("axi").open("/accounts")
    assert "名册里的姓名是“麦小描”" in visitor("axi").open(f"/accounts/{account_id}")
    assert "名册里的姓名" not in visitor("aan").open(f"/accounts/{account_id}")


@pytest.mark.parametrize(("has_namesake", "expected"), [(False, "郭美铃"), (True, "郭美玲")])
def test_renaming_a_member_updates_the_contact_name_of_places_and_upcoming_events(lin, in_db, has_namesake, expected):
    with in_db:
        event_ids = [published(place, contact="郭美玲").id for place in ("东一", "东一", "西一")]
        past = one(Event, id=event_ids[1])
        past.day = past.last_day = ago(1)
        one(Place, id=7).contact = "郭美玲"
        member_id = member("郭美玲").id
        if has_namesake:
            enrol("郭美玲", birth="1955-01")
    page = lin.open(lin.fill_in(f"/members/{member_id}/edit", name="郭美铃").location)
    assert ("联系人没有改" in page) is has_namesake
    with in_db:
        assert [one(Event, id=key).contact for key in event_ids] == [expected, "郭美玲", "郭美玲"]
        assert one(Place, id=7).contact == expected


def test_member_departure_warns_of_an_unlinked_account_with_the_same_name(lin, in_db):
    with in_db:
        open_account("guo", "郭美玲", unit=unit("东二"), by=None, at=now())
        open_account("pan", "潘秀珍", unit=unit("东二"), by=None, at=now())
        member_id, other_id, unit_id = member("郭美玲").id, member("潘秀珍").id, unit("西一").id
    values = {"destination": "乐从镇", "since": today(), "basis": "介绍信"}
    warning = "仍然能登录：东二的郭美玲。"
    assert warning in lin.open(lin.fill_in(f"/members/{member_id}/transfer", to_id=0, **values).location)
    assert warning in lin.open(f"/members/{member_id}")
    assert "仍然能登录" not in lin.open(lin.fill_in(f"/members/{other_id}/transfer", to_id=unit_id, **values).location)
