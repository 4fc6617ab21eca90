"""撤回 offered after an act: everything is as before, for the person who did it, once."""

import pytest

from tests.appraisal.rounds import planned
from tests.cast import member, unit
from tests.database import stored_rows
from tests.meetings.ready import finalised
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.models import PostKind
from xiqiao.members.posts import take_post
from xiqiao.members.queries import eligible_members
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.units import create_unit


def link_in(page):
    """Return the address of the undo that a page offers."""
    return next(link["href"] for link in page.document.all("a") if link.get("href", "").startswith("/undo/"))


@pytest.fixture
def acts(in_db):
    """Return the person, page and answers of each act, by its name."""
    with in_db:
        meeting = finalised("东一")
        round_ = planned()
        branch, village, group = unit("东一"), unit("樵西村"), unit("第二小组")
        members = [member.id for member in db.session.scalars(eligible_members(branch)) if member.group_id != group.id]
        assert members
        return {
            "归档": ("feng", f"/meetings/{meeting.id}", f"/meetings/{meeting.id}/archive", {}),
            "移动": (
                "zhou",
                f"/units/{branch.id}/move",
                "",
                {"parent_id": village.id, "since": today(), "basis": "一号文"},
            ),
            "编组": ("zhou", f"/units/{group.id}/group", "", {"people": members[:2], "since": today()}),
            "终止": ("zhou", f"/rounds/{round_.id}/stop", "", {"reason": "点错了一轮"}),
        }


@pytest.mark.parametrize("name", ["归档", "移动", "编组", "终止"])
def test_an_act_of_ones_own_is_taken_back_whole_and_once(visitor, in_db, acts, name):
    login, path, action, answers = acts[name]
    person = visitor(login)
    page = person.open(path)
    before = in_db(stored_rows)
    next_page = person.open(person.submit(page, action or path, status=303, **answers).location)
    assert in_db(stored_rows) != before
    assert f"撤回{name}" in next_page
    address = link_in(next_page)
    visitor("lin").open(address, 404)
    assert "已撤回" in person.open(person.fill_in(address).location)
    after = in_db(stored_rows)
    assert {table: {*rows} ^ {*before[table]} for table, rows in after.items() if rows != before[table]} == {}
    person.fill_in(path, action, **answers)
    person.open(address, 404)


def test_a_move_is_not_taken_back_from_under_a_unit_that_was_founded_since(visitor, in_db, acts):
    login, path, _, answers = acts["移动"]
    zhou = visitor(login)
    address = link_in(zhou.open(zhou.fill_in(path, **answers).location))
    in_db(lambda: create_unit(UnitKind.PARTY_GROUP, "东一第三小组", "第三小组", unit("东一")).id)
    before = in_db(stored_rows)
    assert "又有变动" in zhou.fill_in(address, status=422)
    assert in_db(stored_rows) == before


def test_a_transfer_is_not_taken_back_from_under_a_post_that_was_taken_since(visitor, in_db):
    key, branch = in_db(lambda: (member("李丽华").id, unit("西一").id))
    zhou = visitor("zhou")
    answer = zhou.fill_in(f"/members/{key}/transfer", to_id=branch, since=today(), basis="介绍信")
    address = link_in(zhou.open(answer.location))
    in_db(
        lambda: (
            take_post(
                member("李丽华"), unit("西一"), PostKind.COMMITTEE_MEMBER, since=today(), basis="补选", by=None
            ).id
        )
    )
    assert "又有变动" in zhou.fill_in(address, status=422)


def test_an_act_that_others_went_on_with_is_not_taken_back(visitor, in_db, acts):
    login, path, action, _ = acts["归档"]
    feng = visitor(login)
    address = link_in(feng.open(feng.fill_in(path, action).location))
    feng.fill_in(f"{path}/void", reason="重复")
    assert "请先撤回后来办的" in feng.fill_in(address, status=422)
