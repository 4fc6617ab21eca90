"""编入党小组: a clerk founds a group and ticks who is in it."""

from datetime import date

from tests.cast import member, unit
from tests.members.people import enrol, refused
from xiqiao.core.clock import now, today
from xiqiao.core.dates import eve
from xiqiao.members.affiliations import assign_group
from xiqiao.members.roll_queries import roll


def names_on(day, short="第一小组"):
    return {line.name for line in roll(unit(short), day) if line.is_expected}


def test_members_of_a_branch_are_put_into_a_group_at_once(visitor, app):
    feng = visitor("feng")
    with app.app_context():
        key, luo, mei = unit("第一小组").id, member("潘秀珍"), member("郭美玲")
        ticked, before = [luo.id, mei.id], names_on(today())
    page = feng.open(f"/units/{key}")
    assert "编入党员" in page
    page = feng.open(f"/units/{key}/group")
    assert "潘秀珍（1955-11生），第二小组" in page
    assert "温家兴" not in page, "who is in it already is not asked about"
    feng.submit(page, f"/units/{key}/group", people=ticked, since="今天")
    with app.app_context():
        assert names_on(today()) == before | {"潘秀珍", "郭美玲"}
        assert "潘秀珍" in names_on(eve(today()), "第二小组") - names_on(today(), "第二小组")
        assert member("潘秀珍").group_id == key


def test_at_a_branch_with_several_groups_one_is_chosen(visitor, in_db):
    feng = visitor("feng")
    branch, second, mei = in_db(lambda: (unit("东一").id, unit("第二小组").id, member("郭美玲").id))
    path = f"/units/{branch}/group"
    page = feng.open(path)
    answer = feng.submit(page, path, people=[], since="今天", status=422)
    assert ("请勾选要编入的党员。" in answer, "请选择党小组。" in answer) == (True, True)
    feng.submit(page, path, people=[mei], group_id=second, since="昨天", status=303)
    assert in_db(lambda: member("郭美玲").group_id) == second
    assert "郭美玲" in in_db(lambda: names_on(eve(today()), "第二小组"))
    feng.open("/units/5/group", status=403)
    for key in (5, 3):  # a branch without groups, and a village
        visitor("lin").open(f"/units/{key}/group", status=404)


def test_a_refusal_names_the_person_and_puts_nobody_into_the_group(context):
    late = enrol("卢阿银", short="东一", since="2026-12-01")
    refused("卢阿银：", assign_group, unit("第一小组"), [late], since=date(2026, 11, 1), by=None, at=now())
