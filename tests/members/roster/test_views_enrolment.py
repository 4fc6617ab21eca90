"""Pages for enrolling a member and for correcting name, birth and phone."""

import re

from sqlalchemy import select

from tests.members.helpers import BRANCH, GROUP, HEBO, stored_member
from xiqiao.members.models import Member, Standing
from xiqiao.organisation.models import Unit

EDIT = f"/members/{HEBO}/edit"
ENROL = f"/members/enrol/{BRANCH}"
VALID = {
    "name": "陆阿金",
    "sex": "female",
    "birth": "1990.05",
    "joined": "2015-7-1",
    "confirmed": "2016-7",
    "since": "2020-1-1",
    "basis": "介绍信",
}


def enrolled(stored, name="陆阿金"):
    return stored(select(Member).where(Member.name == name))


def test_conflicting_member_edit_shows_both_versions_and_is_saved_when_resubmitted(visitor, stored):
    feng = visitor("feng")
    page = feng.open(EDIT)
    visitor("wen").fill_in(EDIT, name="何秉坤", sex="female", birth="1948-4", phone="13800009999", note="他写的")
    conflict = feng.submit(page, EDIT, note="我写的", status=409)
    assert all(value in conflict for value in ("何秉坤", "1948年4月", "13800009999", "他写的"))
    assert stored_member(stored, HEBO).sex.label == "女"
    feng.submit(conflict, EDIT, status=303)
    assert stored_member(stored, HEBO).note == "我写的"


def test_new_member_is_enrolled_and_a_duplicate_is_refused(visitor, stored):
    person = visitor("feng")
    assert ENROL in person.open("/members"), "her only branch"
    page = person.open(ENROL)
    saved = person.submit(page, ENROL, **{**VALID, "group_id": str(GROUP), "name": "陆　金"})
    assert saved.location == f"/members?unit={BRANCH}"
    list_page = person.open(saved.location)
    assert f'data-draft-key="enrol:{BRANCH}"' in list_page, "the browser need not keep it any more"
    (new_member,) = enrolled(stored, "陆金")
    assert (new_member.group_id, new_member.confirmed.iso, new_member.sex.label) == (GROUP, "2016-07", "女")
    assert "东一 2020年1月1日 今 介绍信 冯月好" in person.open(f"/members/{new_member.id}").words
    assert "（1990-05生）" in person.submit(page, ENROL, status=422, **{**VALID, "name": "陆金", "birth": "1990-5-3"})


def test_invalid_enrolment_shows_all_errors_and_saves_nothing(visitor, stored):
    person = visitor("feng")
    page = person.open(ENROL)
    for values, sentences in [
        (
            {"name": "", "basis": "", "since": "", "confirmed": ""},
            ["请填写姓名", "请写明依据", "请填写日期", "没有转正日期"],
        ),
        ({"joined": "2026-7-1", "confirmed": "2025-7-1"}, ["早于入党日期"]),
        ({"confirmed": "2100-7"}, ['id="confirmed-error"']),
        ({"joined": "2100-7"}, ['id="joined-error"']),
        ({"group_id": "999"}, []),
        ({"birth": "", "joined": "1972-5-1", "confirmed": "", "is_probationary": "y"}, ["没有预备期"]),
        ({"note": "身份证44062119900101123X"}, ["本系统不收身份证号，请删去。"]),
        ({"basis": "４４０６２１１９９００１０１１２３４"}, ["本系统不收身份证号，请删去。"]),
    ]:
        response = person.submit(page, ENROL, status=422, **{**VALID, **values})
        assert [sentence for sentence in sentences if sentence not in response] == [], values
    assert enrolled(stored) == []
    leaving = f"/members/{HEBO}/facts/new/away"
    assert "不收身份证号" in person.fill_in(leaving, since="2026-1-1", basis="440621199001011234", status=422)


def test_enrolment_asks_about_probation_if_the_confirmation_date_is_overdue(visitor, stored):
    person, values = visitor("feng"), {"sex": "male", "basis": "介绍信"}
    page = person.open(ENROL)
    for name, joined in (("陆阿金", ""), ("陆阿银", "1990-7-1")):
        response = person.submit(page, ENROL, status=422, name=name, joined=joined, **values)
        assert "预备党员请勾选" in response
        assert "不填转正日期" in person.submit(response, ENROL, status=422, is_probationary="y", confirmed="1991-7")
        person.submit(response, ENROL, status=303, is_probationary="y", arrival="moved_in")
        (new_member,) = enrolled(stored, name)
        assert new_member.standing is Standing.PROBATIONARY
        assert ("按预备党员算，没有表决权" in person.open(f"/members/{new_member.id}")) is (joined == "")
    person.submit(
        page, ENROL, status=303, name="陆阿铜", joined="2026-7-1", arrival="admitted", **values
    )  # joined lately
    person.submit(page, ENROL, status=303, name="陆阿铁", joined="1975-7-1", **values)  # had no 预备期


def test_link_from_the_minutes_prefills_the_enrolment_and_post_forms(lin):
    query = "?name=陆金&member=3&kind=secretary&on=2026-07-01&basis=决议"
    for path, values in {
        ENROL: {"name": "陆金", "joined": "2026-07-01"},
        f"/units/{BRANCH}/posts/new": {"member_id": "3", "kind": "secretary"},
    }.items():
        assert lin.open(path + query).form(path)["fields"].items() >= {
            *values.items(),
            ("since", "2026-07-01"),
            ("basis", "决议"),
        }


def test_guest_can_be_enrolled_with_incomplete_data(visitor, stored):
    person = visitor("feng")
    values = {**VALID, "confirmed": "", "phone": "13800009999", "note": "木工，周末在"}
    person.fill_in(ENROL, kind="hosted", **values)
    (guest,) = enrolled(stored)
    assert (guest.standing, guest.note, guest.phone) == (Standing.GUEST, "木工，周末在", "13800009999")
    assert str(guest.joined) == "2015年7月1日"
    assert "登记有误" not in person.open(f"/members/{guest.id}")
    (garden,) = stored(select(Unit.id).where(Unit.is_functional))
    lin, path = visitor("lin"), f"/members/enrol/{garden}"
    assert "在本支部" not in lin.open(path)
    lin.fill_in(path, name="陆阿银", sex="male", basis="双报到")
    assert "陆阿银" in lin.open(f"/members?unit={garden}&standing=guest")


def test_mistaken_enrolment_can_be_withdrawn_and_reinstated(visitor, stored):
    """Nothing is deleted: somebody may have an old page of them open."""
    person = visitor("feng")
    person.fill_in(ENROL, **VALID)
    (new_member,) = enrolled(stored)
    (withdrawal,) = re.findall(
        r'href="([^"]+)">撤回<span[^>]*>：组织关系', person.open(f"/members/{new_member.id}").html
    )
    person.fill_in(withdrawal, reason="登错了人")
    assert "陆阿金" not in person.open(f"/members?unit={BRANCH}")
    assert "陆阿金" not in person.open(f"/units/{BRANCH}/roll")
    assert "登记有误" in person.open(f"/members/{new_member.id}")
    transfer = f"/members/{new_member.id}/transfer"
    person.fill_in(transfer, to_id=str(BRANCH), since="今天", basis="核对过")
    assert "陆阿金" in person.open(f"/members?unit={BRANCH}")
