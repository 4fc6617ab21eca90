"""Present and former units: which ones each query returns, and in what order."""

import pytest
from sqlalchemy import select

from tests.organisation.helpers import branch, change, end, group_of, names
from tests.support.cast import unit
from tests.support.days import ago
from xiqiao.core.db import db
from xiqiao.organisation import queries
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import Unit, UnitForm, UnitKind, first_level_of


@pytest.fixture(autouse=True)
def village(context):
    """In 樵西村, 西二 was merged into 西三 and that into 西一; 西四 was dissolved, as was a group of 西五."""
    branch("西厂", kind=UnitKind.ENTERPRISE_BRANCH, form=UnitForm.JOINT_BRANCH)
    end(branch("西二"), branch("西三"), ago(5))
    end(unit("西三"), unit("西一"), ago(1))
    end(group_of(branch("西四"), "四组"), on=ago(4))
    end(unit("西四"), on=ago(3))
    end(group_of(branch("西五", founded_on=ago(2)), "老组"))
    group_of(unit("西五"), "新组")
    return unit("樵西村")


def where(condition):
    return names(db.session.scalars(select(Unit).where(condition).order_by(Unit.id)))


def test_current_unit_tree_excludes_ended_units(village):
    lower = [(place.short_name, count) for place, count in queries.children(village)]
    assert lower == [("西一", 0), ("西五", 1), ("西厂", 0)]
    assert names(queries.former_children(village)) == "西三 西四 西二"
    assert names(db.session.scalars(queries.branches())) == "东一 东二 西一 西厂 西五 机关一支部"
    full_names = dict(queries.full_names())
    assert (full_names[village.id], full_names.get(unit("西二").id)) == (village.name, None)
    assert names(queries.units_above(unit("新组"))) == "西樵镇 樵西村 西五"
    assert where(queries.is_above([unit("东二").path, village.path])) == "西樵镇 樵东村 东二 樵西村"
    assert where(queries.is_inside([unit("东二").path, unit("西五").path])) == "东二 西五 老组 新组"
    assert where(queries.is_inside([]) | queries.is_above([])) == ""


def test_the_work_of_an_ended_unit_passes_to_its_successor_or_else_to_its_parent():
    for short, merged, handed in [("西一", "西二 西三", "西二 西三"), ("樵西村", "", "西四 四组")]:
        heirs = select(Unit.id).where(Unit.short_name == short)
        assert where(Unit.id.in_(queries.merged_into(heirs))) == merged
        assert where(Unit.id.in_(queries.handed_to(heirs))) == handed
    assert names(queries.successors_of(unit("西二"))) == "西三 西一"


def test_queries_for_a_past_date_return_the_units_and_names_of_that_date(village):
    change(village, short_name="西村", since=ago(2), basis="批复")
    states = sorted(queries.states_below(village, ago(2)), key=lambda state: state.unit_id)
    assert names(states) == "西村 西一 西厂 西三 西五 老组 新组"
    assert [queries.unit_as_of(village, ago(days)).short_name for days in (3, 2)] == ["樵西村", "西村"]
    young = unit("西五")
    assert (queries.unit_as_of(young, ago(3)), queries.unit_ids_below(young, ago(3))) == (young, [young.id])


def test_unit_search_finds_current_units_by_partial_name_or_pinyin():
    for words in ("东一", "dy", "dongyi", "樵东 经济社 东一", "ＤＹ", "东一经济社", "“樵东村”，东一。"):
        assert unit("东一") in queries.find_units(words), words
    for words in ("", "  ", "%", "_", "西四", "x" * 300, "\\"):
        assert queries.find_units(words) == [], words
    place = create_unit(UnitKind.VILLAGE, "新涌村党总支", "榕树头", unit("西樵镇"))
    assert queries.find_units("榕树头") == queries.find_units("新涌") == [place]
    assert names(queries.find_units("樵", limit=4)) == "西樵镇 党建办 樵东村 樵西村"
    assert [where(queries.of_units(Unit.id, words)) for words in ("西五支部", "西四")] == ["西五 老组 新组", ""]


def test_village_name_lookup_includes_ended_villages_but_not_town_organs():
    end(branch("新涌社区", "西樵镇", UnitKind.COMMUNITY))
    places = map(unit, ("新组", "新涌社区", "机关一支部", "西樵镇"))
    villages = [queries.village_names().get(first_level_of(place.path)) for place in places]
    assert villages == ["樵西村", "新涌社区", None, None]


@pytest.mark.both_engines
def test_siblings_are_sorted_by_numeric_id_not_by_path_text(village):
    for name, ids in (("西五", "1000/"), ("西厂", "999/"), ("新组", "1000/1001/")):
        unit(name).path = village.path + ids
    listed = [row.short_name for row in db.session.scalars(queries.all_units()) if village.contains(row)]
    assert listed == ["樵西村", "西一", "西厂", "西五", "新组"]


@pytest.mark.both_engines
def test_units_inside_more_than_a_thousand_paths_are_found(village):
    paths = [unit("东一").path, unit("东二").path]
    unknown = [f"{village.path}{number}/" for number in range(9000, 10_500)]
    assert (
        where(queries.is_inside([*paths, *unknown])) == where(queries.is_inside(paths)) != where(queries.is_inside([]))
    )
