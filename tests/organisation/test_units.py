"""Units are founded, changed and moved from a day on; earlier days stay as they were."""

from datetime import date, timedelta

import pytest

from tests.cast import unit
from tests.organisation.conftest import BASIS, branch, change, member_of, move
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.members.affiliations import transfer_member
from xiqiao.members.roll_queries import roll
from xiqiao.organisation.models import UnitForm, UnitKind, first_level_of
from xiqiao.organisation.queries import children, find_units, states_of, unit_ids_below, village_names
from xiqiao.organisation.units import DEEPEST, create_unit

pytestmark = pytest.mark.usefixtures("office")
CO_OP = UnitKind.COOPERATIVE_BRANCH


def test_a_unit_stands_only_where_its_kind_may_stand_and_names_are_taken_once():
    for kind, parent, more, sentence in [
        (CO_OP, "西樵镇", {}, "上级应是"),
        (UnitKind.TOWN, "西樵镇", {}, "没有上级"),
        (UnitKind.PARTY_GROUP, "樵东村", {}, "只能设在党支部"),
        (UnitKind.VILLAGE, None, {}, "要有上级"),
        (CO_OP, "樵东村", {"form": UnitForm.COMMITTEE}, "组织形式应是"),
        (UnitKind.PARTY_GROUP, "东一", {"form": UnitForm.BRANCH}, "组织形式应是"),
        (CO_OP, "樵东村", {"is_functional": True}, "只有小区党支部"),
        (CO_OP, "樵东村", {"name": unit("东一").name}, "全称"),
        (CO_OP, "樵东村", {"short_name": "东一"}, "简称"),
        (CO_OP, "樵东村", {"founded_on": today() + timedelta(days=1)}, "成立日期"),
    ]:
        names = {"name": "某某", "short_name": "某", **more}
        with pytest.raises(RuleBroken, match=sentence):
            create_unit(kind, parent=unit(parent) if parent else None, **names)
    assert create_unit(CO_OP, "另一个全称", "东一", unit("樵西村"), founded_on=today()).is_branch
    assert not branch("樵园雅居", "樵园社区", UnitKind.RESIDENTIAL_BRANCH, is_functional=True).is_branch


def test_a_change_that_cannot_be_is_refused(office):
    new_branch = branch("西二", founded_on=date(2026, 1, 10))
    namesake = create_unit(CO_OP, "另一个东二", "东二", unit("樵西村"))
    for changes, sentence in [
        ({"since": date(2100, 1, 1)}, "今天以后"),
        ({"since": date(1900, 1, 1)}, "早于"),
        ({"founded_on": date(2100, 1, 1)}, "成立日期"),
        ({"form": UnitForm.COMMITTEE}, "组织形式应是"),
        ({"is_functional": True}, "只有小区"),
        ({"name": unit("樵东村").name}, "全称"),
        ({"short_name": "西一"}, "简称"),
        ({"drawn_from": 99}, "有人在您打开页面之后改过"),
    ]:
        with pytest.raises(RuleBroken, match=sentence), db.session.begin_nested():
            change(new_branch, office, **{"short_name": "改名", "basis": BASIS, **changes})
    for short, to, sentence in [
        ("樵东村", "东一", "自己的下级"),
        ("樵东村", "樵东村", "自己"),
        ("东一", "樵东村", "本来就"),
        ("第一小组", "西一", "不能移到别的支部"),
        ("东一", "西樵镇", "上级应是"),
        ("西二", "樵东村", "早于"),
    ]:
        with pytest.raises(RuleBroken, match=sentence), db.session.begin_nested():
            move(unit(short), unit(to), office, date(2026, 1, 9))
    with pytest.raises(RuleBroken, match="简称"):
        move(namesake, unit("樵东村"), office)
    with pytest.raises(RuleBroken, match="今天以后"):
        move(new_branch, unit("樵东村"), office, today() + timedelta(days=1))
    with pytest.raises(RuleBroken, match="还没有成立"):
        move(
            namesake,
            create_unit(UnitKind.VILLAGE, "新村", "新村", unit("西樵镇"), founded_on=today()),
            office,
            date(2026, 1, 9),
        )
    organ = unit("机关一支部")
    create_unit(UnitKind.PARTY_GROUP, "机关一组", "一组", organ)
    with pytest.raises(RuleBroken, match="先撤销党小组"):
        change(organ, office, form=UnitForm.GENERAL_BRANCH)
    assert (organ.may_be_below(unit("西樵镇")), organ.may_be_below(organ)) == (True, False)


def test_a_change_from_a_day_keeps_the_name_of_the_days_before_and_a_correction_does_not(office):
    new_branch = branch("西二", founded_on=date(2020, 1, 1))
    change(new_branch, office, name="中共西樵镇西二新支部委员会", since=date(2026, 3, 1), basis=BASIS)
    newest, oldest = states_of(new_branch)
    assert (newest.name, newest.since, newest.until) == ("中共西樵镇西二新支部委员会", date(2026, 3, 1), None)
    assert (oldest.name, oldest.until) == ("中共西樵镇西二支部委员会", date(2026, 2, 28))
    change(new_branch, office, name="改错了", since=date(2026, 3, 1), basis=BASIS)
    change(new_branch, office, name="中共西樵镇西贰支部")
    assert (new_branch.version, newest.basis, oldest.basis) == (4, BASIS, "设立")
    assert [state.name for state in states_of(new_branch)] == ["中共西樵镇西贰支部", "中共西樵镇西二支部委员会"]
    assert find_units("西贰") == [new_branch]
    for year in (2010, 2015):
        change(new_branch, office, founded_on=date(year, 1, 1))
        assert oldest.since == date(2010, 1, 1), "it exists from its founding on, and no day of it is lost"


def test_a_move_takes_everything_below_along_and_leaves_earlier_days(office):
    group = create_unit(UnitKind.PARTY_GROUP, "东一第三党小组", "第三小组", unit("东一"))
    old_village, new_village = unit("樵东村"), unit("樵西村")
    move(unit("东一"), new_village, office, today() - timedelta(days=10))
    assert (group.path, group.version) == (f"{new_village.path}{group.parent_id}/{group.id}/", 2)
    first_day, day_before = today() - timedelta(days=10), today() - timedelta(days=11)
    assert group.id in unit_ids_below(new_village, first_day)
    assert group.id not in unit_ids_below(new_village, day_before)
    assert group.id in unit_ids_below(old_village, day_before)
    assert unit("东一").id not in [child.id for child, _ in children(old_village)]


def test_a_branch_with_affiliations_does_not_become_functional(office):
    new_branch = branch("樵园雅居", "樵园社区", UnitKind.RESIDENTIAL_BRANCH, founded_on=date(2020, 1, 1))
    member = member_of(new_branch)
    for since in (None, today()):
        with pytest.raises(RuleBroken, match="1 名党员的组织关系在这里"), db.session.begin_nested():
            change(new_branch, office, is_functional=True, since=since, basis=BASIS)
    transfer_member(member, unit("西一"), since=today(), basis="介绍信", by=office, at=now())
    old_roll = roll(new_branch, today() - timedelta(days=1))
    change(new_branch, office, is_functional=True, since=today(), basis=BASIS)
    assert roll(new_branch, today() - timedelta(days=1)) == old_roll
    assert old_roll[0].is_expected


def test_the_tree_is_not_endless():
    top = unit("西樵镇")
    for level in range(DEEPEST):
        top = branch(f"机关{level}", top.short_name, UnitKind.ORGAN_BRANCH, form=UnitForm.GENERAL_BRANCH)
    with pytest.raises(RuleBroken, match="最多设 8 级"):
        branch("机关太深", top.short_name, UnitKind.ORGAN_BRANCH)


def test_a_unit_is_found_by_parts_of_its_name_and_by_pinyin():
    for words in ("东一", "dy", "dongyi", "樵东 经济社 东一", "ＤＹ", "东一经济社"):
        assert "东一" in [place.short_name for place in find_units(words)], words
    for words in ("", "  ", "%", "_", "没有这个", "x" * 300, "\\"):
        assert find_units(words) == [], words
    short_names = [place.short_name for place in find_units("樵")]
    assert short_names[0] == "西樵镇"
    assert short_names.index("樵东村") < short_names.index("东一")


def test_a_branch_belongs_to_its_village_and_that_of_an_organ_to_none():
    organ = branch("机关九支部", parent="西樵镇", kind=UnitKind.ORGAN_BRANCH)
    villages = [village_names().get(first_level_of(place.path)) for place in (unit("东一"), unit("樵东村"), organ)]
    assert villages == ["樵东村", "樵东村", None]
