"""The pages on which the office keeps the network: found, change, move, dissolve, merge, elect."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.members.models import Member
from xiqiao.organisation.models import Unit, UnitKind

TOWN, EAST, BRANCH, SECOND, WEST_BRANCH = 1, 3, 4, 5, 7
NEW = {"kind": "cooperative_branch", "form": "joint_branch", "name": "中共西樵镇樵东村东九经济社支部委员会",
       "short_name": "东九", "founded_on": "2020-1-1", "enabled_on": "2026-1-1", "phone": "86880009"}  # fmt: skip


@pytest.fixture
def stored(app):
    """`stored(statement)`: what the database says now."""

    def ask(statement):
        with app.app_context():
            return list(db.session.scalars(statement))

    return ask


def unit(stored, key):
    return stored(select(Unit).where(Unit.id == key))[0]


def send(person, path, status=None, **values):
    return person.submit(person.open(path), path, status=status, **values)


def test_a_unit_is_founded_and_found(visitor, stored):
    person, path = visitor("lin"), f"/units/{EAST}/units/new"
    for values, sentence in [
        ({"name": ""}, "请填写全称。"),
        ({"short_name": "东一"}, "同一上级下已有单位使用这个简称。"),
        ({"is_functional": "y"}, "只有小区党支部可以是功能型的。"),
        ({"kind": "village"}, "不是有效的选择"),
    ]:
        assert sentence in send(person, path, status=422, **NEW | values), values
    assert send(person, path, **NEW).location == f"/units/{EAST}"
    assert "东九" in person.open("/network?words=dj")
    (founded,) = stored(select(Unit).where(Unit.short_name == "东九"))
    assert (founded.founded_on.year, founded.enabled_on.year, founded.form.value) == (2020, 2026, "joint_branch")
    assert founded.phone == "86880009"


def test_a_recorder_founds_groups_in_the_own_branch_and_nothing_else(visitor, in_db):
    person = visitor("feng")
    path = f"/units/{BRANCH}/units/new"
    page = person.open(path)
    assert "党小组" in page
    assert "经济社党支部" not in page
    group = {"name": "东一经济社党支部第三小组", "short_name": "第三小组", "form": "group", "kind": "party_group"}
    assert person.submit(page, path, **group).status == 303
    in_db(lambda: setattr(db.session.get(Unit, BRANCH), "kind", UnitKind.ORGAN_BRANCH))  # may have others below it
    assert "机关党支部" not in person.open(path)
    person.open(f"/units/{EAST}/units/new", status=403)
    person.open(f"/units/{WEST_BRANCH}/units/new", status=403)


def test_a_correction_rewrites_and_a_change_from_a_day_keeps_the_earlier_days(visitor, stored):
    person, path = visitor("lin"), f"/units/{BRANCH}/edit"
    send(
        person, path, short_name="东壹", phone="0757-86880001", founded_on="2001-1-1", enabled_on="2002-1-1", status=303
    )
    page = person.open(f"/units/{BRANCH}")
    assert "075786880001" in visitor("hebo").open(f"/units/{BRANCH}"), "for everybody"
    assert "沿革" not in page
    assert f'data-draft-key="unit:{BRANCH}"' in page, "the browser need not keep it any more"
    assert "请写明变更的依据。" in send(person, path, short_name="东头", since=today().isoformat(), status=422)
    send(person, path, short_name="东头", since=today().isoformat(), basis="批复", status=303)
    assert "沿革" in person.open(f"/units/{BRANCH}")
    edited = unit(stored, BRANCH)
    assert (edited.short_name, edited.founded_on.year, edited.enabled_on.year) == ("东头", 2001, 2002)


def test_a_branch_moves_and_is_counted_elsewhere_from_that_day(visitor, stored):
    person, path = visitor("lin"), f"/units/{BRANCH}/move"
    send(person, path, parent_id="6", since=today().isoformat(), basis="区划调整", status=303)
    assert unit(stored, BRANCH).parent_id == 6
    assert "现有党员 13 名" in person.open("/units/6")
    yesterday = (today() - timedelta(days=1)).isoformat()
    assert "何炳坤" in person.open(f"/units/{EAST}/roll?on={yesterday}")
    assert "何炳坤" not in person.open(f"/units/6/roll?on={yesterday}")
    assert "何炳坤" in person.open("/units/6/roll")


def test_a_merger_takes_the_people_along_and_is_taken_back_that_day(visitor, stored):
    person, path = visitor("lin"), f"/units/{SECOND}/end"
    send(person, path, successor_id=str(BRANCH), on=today().isoformat(), basis="撤并", status=303)
    assert set(stored(select(Member.branch_id).where(Member.name.in_(["谭永福", "苏雪梅"])))) == {BRANCH}
    page = person.open(f"/units/{SECOND}")
    assert "以前的记录都在" in page
    assert "变更" not in page.document.texts["a"]
    for action in ("edit", "move", "end"):
        assert "已经撤销或并入" in person.open(f"/units/{SECOND}/{action}", status=409)
    assert "撤回这次办理" not in visitor("feng").open(f"/units/{SECOND}")
    person.submit(person.open(f"/units/{SECOND}"), f"{path}/withdrawal", status=303)
    assert "已撤回：" in person.open(f"/units/{SECOND}")
    assert set(stored(select(Member.branch_id).where(Member.name.in_(["谭永福", "苏雪梅"])))) == {SECOND}
    assert person.post(f"{path}/withdrawal").status == 409
