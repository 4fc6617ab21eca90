"""Two villages each have a 第一支部: lists find them by the village column, and pages name the village."""

import pytest

from tests.imports.staged import staged_rows, taken_in
from tests.members.people import enrol
from tests.organisation.helpers import branch, change, end
from tests.support.cast import unit
from xiqiao.core.db import db
from xiqiao.imports.importers import Action
from xiqiao.organisation.actions import create_unit
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.queries import distinct_labels, unit_label

#: The other headers and cells of a row, by the kind of list.
LISTS = {
    "posts": ("支部,姓名,职务,任职日期", "陆月娥,书记,2026-3-1"),
    "accounts": ("单位,姓名,账号名", "陆月娥,luyuee"),
    "lecturers": ("单位,姓名", "陆月娥"),
    "events": ("承办单位,日期,活动名称", "2027-3-8,清洁河道"),
    "projects": ("责任单位,项目名称,完成时限", "村道改造,2026-12-31"),
}


@pytest.fixture
def twins(context):
    branches = [
        create_unit(UnitKind.COOPERATIVE_BRANCH, f"{village}第一党支部", "第一支部", unit(village))
        for village in ("樵东村", "樵西村")
    ]
    db.session.commit()
    return branches


def row_of(kind, village, name, header="所在村"):
    headers, cells = LISTS[kind]
    batch = taken_in(f"{header},{headers}\n{village},{name},{cells}".encode(), "名单.csv", kind)
    (row,) = staged_rows(batch)
    return row, batch.questions


@pytest.mark.parametrize("kind", LISTS)
def test_every_list_finds_the_branch_within_the_village_of_its_row(twins, kind):
    change(twins[1], short_name="暂名")
    enrol("陆月娥", short="暂名", since="2026-01-01")
    change(twins[1], short_name="第一支部")
    for header in ("所在村", "村"):
        row, questions = row_of(kind, "樵西村", "第一支部", header)
        assert (row.action, questions) == (Action.NEW, {}), header
        assert ("樵西村第一党支部" if kind == "lecturers" else "樵西村 / 第一支部") in str(row.changed), header


@pytest.mark.parametrize(("name", "found"), [("东一", "东一"), ("樵东村", "樵东村"), ("城建办", "西樵镇")])
def test_unit_outside_the_rows_village_is_still_found(twins, name, found):
    row, _ = row_of("projects", "樵西村", name)
    assert row.changed["责任单位"][1] == found


@pytest.mark.parametrize(
    ("village", "name"),
    [("", "第一支部"), ("", "第一支部书记"), ("樵西村", "第三支部")],
    ids=["twice", "post", "elsewhere"],
)
def test_unclear_branch_of_a_lecturer_is_asked_about(twins, village, name):
    create_unit(UnitKind.COOPERATIVE_BRANCH, "樵东村第三党支部", "第三支部", unit("樵东村"))
    row, questions = row_of("lecturers", village, name)
    assert (row.action, len(questions)) == (Action.CONFLICT, 1)


def test_label_names_the_village_only_while_the_town_has_the_name_twice(twins):
    east, west = twins
    assert [*map(unit_label, (east, west, branch("西九")))] == ["樵东村 / 第一支部", "樵西村 / 第一支部", "西九"]
    assert distinct_labels([west]) == {west.id: "樵西村 / 第一支部"}
    end(west)
    db.session.commit()
    assert [*map(unit_label, twins)] == ["第一支部", "樵西村 / 第一支部"]
