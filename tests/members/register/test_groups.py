"""编入党小组: a clerk establishes a group and ticks who is in it."""

import re
from datetime import date

from tests.members.helpers import BRANCH, GROUP, HEBO, VILLAGE
from tests.members.people import assert_refused, enrol
from tests.organisation.helpers import end, group_of
from tests.support.cast import member, unit
from tests.support.days import ago
from xiqiao.core.clock import now
from xiqiao.members.register.affiliations import assign_group
from xiqiao.members.register.roll_queries import roll


def names_on(day, short):
    return {line.name for line in roll(unit(short), day) if line.is_expected}


def test_ticked_members_join_a_group_from_the_chosen_date(visitor, in_db):
    feng, path = visitor("feng"), f"/units/{GROUP}/group"
    ticked = in_db(lambda: [member("潘秀珍").id, member("郭美玲").id])
    page = feng.open(path)
    assert re.search("郭美玲.*何炳坤.*潘秀珍，第二小组", page.words), "the ungrouped first"
    assert "温家兴" not in page, "who is in it already is not asked about"
    assert "周外来" not in page, "nor is a guest"
    feng.submit(page, path, people=ticked, since="昨天")
    with in_db:
        assert names_on(ago(1), "第一小组") - names_on(ago(2), "第一小组") == {"潘秀珍", "郭美玲"}
        assert names_on(ago(2), "第二小组") - names_on(ago(1), "第二小组") == {"潘秀珍"}


def test_group_form_of_a_branch_requires_choosing_a_group(visitor, in_db):
    feng, path = visitor("feng"), f"/units/{BRANCH}/group"
    second, mei = in_db(lambda: (unit("第二小组").id, member("郭美玲").id))
    response = feng.fill_in(path, people=[], since="今天", status=422)
    assert ("请勾选要编入的党员。" in response, "请选择党小组。" in response) == (True, True)
    feng.fill_in(path, people=[mei], group_id=second, since="今天")
    assert in_db(lambda: member("郭美玲").group_id) == second
    for key in (5, VILLAGE):  # 东二 has no groups
        visitor("lin").open(f"/units/{key}/group", status=404)


def test_group_assignment_can_be_undone_by_the_link_shown_after_saving(visitor, in_db):
    feng = visitor("feng")
    response = feng.fill_in(f"/units/{GROUP}/group", people=[HEBO])
    (undo,) = re.findall('<a href="([^"]+)">撤回编组</a>', feng.open(response.location).html)
    feng.fill_in(undo)
    assert in_db(lambda: member("何炳坤").group_id) == GROUP + 1


def test_refused_group_assignment_names_the_member_who_caused_it(context):
    late = enrol("卢阿银", short="东一", since="2026-12-01")
    assert_refused("卢阿银：", assign_group, unit("第一小组"), [late], since=date(2026, 11, 1), by=None, at=now())


def test_group_assignment_form_does_not_offer_a_dissolved_group(lin, in_db):
    with in_db:
        end(group := group_of(unit("东一"), "旧小组"))
        path = f"/units/{group.id}/group"
    lin.open(path, status=404)
    assert "旧小组" not in lin.open(f"/units/{BRANCH}/group")
