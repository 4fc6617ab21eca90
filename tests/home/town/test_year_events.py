"""全镇活动: the office's list of the events of a year."""

from datetime import date
from io import BytesIO

import pytest
from openpyxl import load_workbook
from sqlalchemy import update

from tests.calendar.helpers import at, dissolve, drawn_up, published
from tests.meetings.helpers import started
from tests.meetings.ready import finalised
from tests.support.actions import plan_event
from tests.support.cast import member, one
from xiqiao.calendar.models import Arrival, EventState
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.meetings.models import Meeting, MeetingState, Sitting
from xiqiao.meetings.queries import sibling_records
from xiqiao.resources.models import Route

#: A year in which the cast has no events.
YEAR = today().year - 2
MAY = date(YEAR, 5, 15)
ROUTE = "初心如磐·红色岁月线"
URL = f"/town/{YEAR}/events/list.xlsx"


@pytest.fixture
def office(visitor, context):
    return visitor("zhou")


def sheet_of(reader):
    db.session.commit()
    return load_workbook(BytesIO(reader.client.get(URL).data)).active


def rows_of(reader):
    """Return the rows of the download, without its title, headers and footer."""
    return [row for row in sheet_of(reader).values if row[1] is not None][1:]


def cancelled(*args, **more):
    event = published(*args, **more)
    event.state, event.reason = EventState.CANCELLED, "台风"


def add_arrival(event, name, day):
    db.session.add(Arrival(event_id=event.id, member_id=member(name).id, at=at(day), by_name=name))


def test_list_has_the_published_events_of_the_year(office):
    tour = published("东一", MAY, title="红色研学", theme="游红色西樵", route=one(Route, name=ROUTE), teaching="村史")
    host = tour.unit.name
    other = published("东二", date(YEAR, 12, 30), ends_at=at(date(YEAR + 1, 1, 2))).unit.name
    published("东一", date(YEAR - 1, 12, 30), title="展览", ends_at=at(date(YEAR, 1, 2)))
    published("东一", date(YEAR - 1, 12, 31), title="除夕", starts="21:00", ends_at=at(date(YEAR, 1, 1), "00:30"))
    published("东一", date(YEAR + 1, 1, 1), title="明年的")
    plan_event(drawn_up("东一", MAY, title="草稿"))
    cancelled("东一", date(YEAR, 6, 1), title="诗会")
    published("东一", date(YEAR, 7, 1), title="党课", ends_at=at(date(YEAR, 7, 31))).is_provisional = True
    assert rows_of(office) == [
        (f"{YEAR - 1}-12-30至{YEAR}-01-02", host, "展览", "主题党日", None, "已结束", None, None),
        (str(MAY), host, "红色研学", "游红色西樵", ROUTE, "已结束", None, None),
        (f"{YEAR}-06-01", host, "诗会", "主题党日", None, "已取消", None, None),
        (f"{YEAR}-07-01至{YEAR}-07-31", host, "党课", "主题党日", None, "已结束，日子待定", None, None),
        (f"{YEAR}-12-30至{YEAR + 1}-01-02", other, "十二月主题党日", "主题党日", None, "已结束", None, None),
    ]


def test_list_omits_the_cancelled_events_of_a_merged_branch_as_the_calendar_does(office):
    cancelled("东二", MAY)
    dissolve("东二", date(YEAR, 5, 1))
    assert rows_of(office) == []


@pytest.mark.both_engines
def test_head_counts_add_up_final_records_and_skip_arrivals_from_before_a_move(office):
    records = [finalised("东一"), finalised("东二", chair="苏雪梅"), started("西一")]
    records[2].present = 3  # as after 重新打开更正
    event = published("西樵镇", MAY)
    published("东一", date(YEAR, 6, 1))
    for record in records:
        record.sitting.event_id = event.id
    add_arrival(event, "何炳坤", MAY)
    add_arrival(event, "麦小苗", date(YEAR, 5, 14))
    present = records[0].present + records[1].present
    assert [row[-2:] for row in rows_of(office)] == [(present, 1), (None, None)]


def test_nobody_counts_twice_in_a_joint_meeting_or_in_a_second_record(office):
    joint = started("东一", "东二", day=MAY)
    records = [joint, *sibling_records(joint), started("东一", day=MAY, starts="09:00")]
    host, _guest = (published(name, MAY, kinds=("members_meeting",)) for name in ("东一", "东二"))
    for record, present in zip(records, (9, 4, 7), strict=True):
        db.session.execute(update(Sitting).filter_by(id=record.sitting_id).values(event_id=host.id))
        final = {"state": MeetingState.FINAL, "finalised_at": now(), "present": present}
        db.session.execute(update(Meeting).filter_by(id=record.id).values(final))
    assert [row[-2] for row in rows_of(office)] == [9, 4]


def test_final_record_without_a_figure_gives_no_head_count(office):
    event_id = published("东一", MAY).id
    record = finalised("东一")
    record.sitting.event_id = event_id
    record.expected = record.present = None
    assert [row[-2] for row in rows_of(office)] == [None]


def test_title_that_looks_like_a_formula_stays_text(office):
    published("东一", MAY, title="=1+1")
    cells = [cell for row in sheet_of(office) for cell in row if "=1+1" in str(cell.value)]
    assert [cell.data_type for cell in cells] == ["s"]


def test_only_the_office_downloads_the_list(visitor):
    assert URL in visitor("zhou").open(f"/meetings/books/1?year={YEAR}").html
    assert {visitor(login).client.get(URL).status_code for login in ("feng", "liang", "chen", "hebo")} == {403}


def test_number_of_statements_does_not_grow_with_the_events(office, statements):
    counts = []
    for names in (["东一"], ["东二", "西一", "樵东村"]):
        for name in names:
            add_arrival(published(name, MAY, route=one(Route, name=ROUTE)), "何炳坤", MAY)
        rows_of(office)  # fills the caches
        with statements() as seen:
            rows = rows_of(office)
        counts.append((len(rows), len(seen)))
    assert counts == [(1, counts[0][1]), (4, counts[0][1])]
