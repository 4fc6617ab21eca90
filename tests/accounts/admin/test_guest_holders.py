"""Accounts of outsiders, which are linked to the register only after a question."""

from tests.members.people import assert_refused, enrol, enter
from tests.members.stays import ESTATE, leave_town_as_participant, outsider, staff, stop
from tests.support.cast import account, member, unit
from xiqiao.accounts.admin.holders import NO_MEMBER, holder_of
from xiqiao.accounts.admin.local_actions import open_local_account
from xiqiao.core.clock import now
from xiqiao.core.roles import Role
from xiqiao.members.facts import FactKind


def test_form_asks_between_a_member_and_an_outsider_and_links_the_chosen_one(visitor, in_db):
    with in_db:
        townsman = enrol("张伟", birth="1972-01")
        enter(townsman, FactKind.PARTICIPATION, "2026-05-01", place=unit(ESTATE))
        guest_id, estate_id = outsider("张伟", birth="1990-01").id, unit(ESTATE).id
    axi = visitor("axi")
    page = axi.fill_in("/accounts/new", status=422, name="张伟", login="zhang", unit_id=estate_id)
    assert ("1972-01生" in page, "1990-01生" in page, page.form("/accounts/new")["fields"].get("member_id")) == (
        True,
        True,
        None,
    )
    axi.submit(page, "/accounts/new", status=303, member_id=guest_id)
    assert in_db(lambda: account("zhang").member_id) == guest_id


def test_name_alone_never_links_a_guest_nor_his_namesake_at_the_same_branch(context):
    outsider("雷永康")
    outsider("任碧云", "东二")
    outsider("谭永福", "东二")
    outsider("邓建业")
    for name, short in (("雷永康", ESTATE), ("雷永康", "樵园社区"), ("任碧云", "东二"), ("谭永福", "东二")):
        assert_refused("选好再开通", holder_of, name, unit(short), None, chosen_id=None)
        assert holder_of(name, unit(short), None, chosen_id=NO_MEMBER) is None
    assert holder_of("雷永康", unit("西樵镇"), None, chosen_id=None) is None
    assert holder_of("邓建业", unit("西一"), None, chosen_id=None).is_present


def test_administrator_links_an_older_account_which_closes_when_its_holder_stops(visitor, in_db):
    with in_db:
        guest_id, path = outsider("雷永康").id, f"/accounts/{staff('lei', ESTATE).id}/edit"
        account("lei").name = "雷永康"
    axi = visitor("axi")
    assert axi.open(path).form(path)["fields"]["member_id"] == "0"
    assert f'value="{guest_id}">雷永康' in axi.open(path)
    axi.fill_in(path, member_id=guest_id)
    visitor("lei").open(f"/members/{guest_id}")
    with in_db:
        stop(member("雷永康"))
    assert visitor("lei").client.get("/").status_code != 200


def test_role_of_a_leaver_does_not_default_to_her_former_branch(context):
    leave_town_as_participant("苏雪梅")
    values = {"unit": None, "login": None, "phone": None, "birth_month": None, "by": account("aan"), "at": now()}
    for role in (Role.RECORDER, Role.SECRETARY):
        assert_refused("组织关系在外", open_local_account, "苏雪梅", role, member_id=member("苏雪梅").id, **values)
