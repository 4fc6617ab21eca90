"""An edited row of a download finds its record by its 系统编号."""

import io
from datetime import date

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from tests.calendar.helpers import drawn_up, published
from tests.calendar.importing.helpers import YEAR, plan_of_clerk, plan_of_office
from tests.imports.books import book
from tests.imports.staged import reasons, staged_rows, taken_in
from tests.support.actions import plan_event
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import one, person, unit
from tests.support.days import stop_clock
from xiqiao.calendar.models import Audience, Event
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.http.ids import new_nonce
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.list_workbooks import list_workbook
from xiqiao.imports.record_codes import record_code
from xiqiao.resources.models import Lecturer, Place

pytestmark = pytest.mark.usefixtures("context")
VENUE = "东一经济社党群服务站"
PLAN = f"标题,日期,地点,参加范围\n夜校,{YEAR}-3-9,{VENUE}二楼会议室,部分党员"


def download(kind, day=None):
    """Return the rows of a download, each by its headers."""
    importer = importers()[kind]
    content = list_workbook(importer, importer.current_records(day or today(), person("lin")))
    headers, *rows = load_workbook(io.BytesIO(content)).active.values
    assert headers[-1] == "系统编号"
    return [{header.strip("*"): cell for header, cell in zip(headers, row, strict=True)} for row in rows]


def upload(kind, *rows, day=None):
    return taken_in(book([[*rows[0]], *([*row.values()] for row in rows)]), "表.xlsx", kind, day)


def plan_rows():
    return download("events", date(YEAR, 1, 1))


@pytest.mark.parametrize(("kind", "model", "label"), [("places", Place, "名称"), ("lecturers", Lecturer, "姓名")])
def test_renamed_row_updates_its_record_unless_it_is_a_copy_or_the_id_was_reused(kind, model, label):
    row = download(kind)[0]
    renamed = row | {label: "新名"}
    key = one(model, name=row[label]).id
    assert actions(upload(kind, renamed, row)) == [Action.NEW, Action.SAME]
    unit_label = next(header for header in row if header.endswith("单位"))
    assert "请在它的页面修改" in reasons(upload(kind, row | {unit_label: "东二"}))
    batch = confirmed(upload(kind, renamed))
    assert (one(model, name="新名").id, actions(upload(kind, renamed))) == (key, [Action.SAME])
    rolled_back(batch)
    one(model, name=row[label]).nonce = new_nonce()  # another record, which got this id after a restore
    assert actions(upload(kind, renamed)) == [Action.NEW]


@pytest.mark.parametrize(("kind", "label"), [("lessons", "课题"), ("routes", "线路"), ("projects", "项目名称")])
def test_renamed_row_of_a_list_without_updates_says_where_to_change_it(kind, label):
    columns = importers()[kind].columns
    day = date(2025, 1, 1) if kind == "projects" else None  # the year of the example
    confirmed(upload(kind, {column.label: column.example for column in columns}, day=day))
    row = download(kind, day)[0]
    batch = upload(kind, row | {label: "新名"}, day=day)
    assert (actions(batch), row[label] in reasons(batch)) == ([Action.CONFLICT], True)
    assert actions(upload(kind, row, row | {label: "新名"}, day=day)) == [Action.SAME, Action.NEW]


def test_events_planned_by_hand_are_neither_doubled_nor_overwritten():
    published("西樵镇", date(YEAR, 5, 20), title="党务干部培训", starts="9:00")
    plan_event(drawn_up("西樵镇", date(YEAR, 5, 21), title="红色电影展映"))
    first, second = sorted(plan_rows(), key=lambda row: row["日期"])
    assert actions(upload("events", first, second)) == [Action.SAME] * 2
    batch = upload("events", first | {"开始时间": "09:30"}, second | {"日期": f"{YEAR}-05-22"})
    assert (actions(batch), reasons(batch).count("请在活动页面修改")) == ([Action.CONFLICT] * 2, 2)


@pytest.mark.both_engines
def test_imported_draft_follows_its_row_within_its_year():
    confirmed(plan_of_office(PLAN))
    event = one(Event, title="夜校")
    key = event.id
    assert (event.place_id, event.place_words) == (one(Place, name=VENUE).id, "二楼会议室")
    (row,) = plan_rows()
    assert (row["地点"], row["参加范围"]) == (f"{VENUE}，二楼会议室", "受邀人员")
    older_download = row | {"地点": VENUE, "参加范围": None, "系统编号": None}
    for batch in (plan_of_office(PLAN), upload("events", row), upload("events", older_download)):
        assert actions(batch) == [Action.SAME]
    edited = row | {"标题": "晚课", "日期": f"{YEAR}-11-09", "承办单位": "东二"}
    assert actions(upload("events", edited, row)) == [Action.NEW, Action.SAME], "a copy"
    batch = confirmed(upload("events", edited))
    assert (one(Event, title="晚课").id, plan_rows()[0]["承办单位"]) == (key, unit("东二").name)
    assert actions(upload("events", edited | {"标题": "早课"})) == [Action.UPDATE]
    rolled_back(batch)
    assert plan_rows() == [row]
    batch = confirmed(upload("events", row | {"日期": f"{YEAR + 1}-03-09"}))
    copy = db.session.scalars(select(Event).where(Event.batch_id == batch.id)).one()
    assert (copy.id != key, copy.audience, copy.place_words) == (True, Audience.INVITED, "二楼会议室")


def test_code_of_another_units_event_is_ignored_in_a_branchs_plan():
    confirmed(plan_of_office(PLAN))
    code = record_code(one(Event, title="夜校"))
    (row,) = staged_rows(plan_of_clerk(f"标题,日期,系统编号\n晚课,{YEAR}-3-9,{code}"))
    assert (row.action, row.target_id) == (Action.NEW, None)


@pytest.mark.parametrize(("kind", "model", "label"), [("places", Place, "名称"), ("lecturers", Lecturer, "姓名")])
def test_row_cannot_take_the_name_of_another_record_of_its_unit(kind, model, label):
    row = download(kind)[0]
    confirmed(upload(kind, row | {label: "新名", "系统编号": None}))
    assert "叫“新名”" in reasons(upload(kind, row | {label: "新名"}))
    assert one(model, name="新名") is not one(model, name=row[label])


def test_project_that_is_redated_for_the_next_year_is_a_new_one():
    year = date(2025, 1, 1)
    confirmed(
        upload("projects", {column.label: column.example for column in importers()["projects"].columns}, day=year)
    )
    row = download("projects", year)[0] | {"项目名称": "新名", "完成时限": "2026年1月至6月", "里程碑": None}
    assert actions(upload("projects", row)) == [Action.NEW]


def test_draft_planned_by_hand_in_the_moment_of_an_import_is_not_overwritten(monkeypatch):
    stop_clock(monkeypatch, now())
    confirmed(plan_of_office(PLAN))
    plan_event(drawn_up("西樵镇", date(YEAR, 5, 21), title="红色电影展映"))
    first, second = sorted(plan_rows(), key=lambda row: row["日期"])
    assert actions(upload("events", first, second | {"日期": f"{YEAR}-05-22"})) == [Action.SAME, Action.CONFLICT]
