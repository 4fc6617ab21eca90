"""Each way of beginning a record, with a fixed and with an open day: what is linked, what is offered, what counts."""

import re
from io import BytesIO

import pytest
from docx import Document
from flask_login import login_user
from sqlalchemy import select

from tests.calendar.helpers import open_day, published
from tests.files.samples import photograph
from tests.imports.books import book
from tests.imports.staged import taken_in
from tests.matters.deciding import consulted
from tests.matters.telling import step_url
from tests.meetings.duties.helpers import enable, final, kind_id, unit_id
from tests.meetings.editor.clerk import Clerk
from tests.meetings.editor.helpers import begun
from tests.meetings.helpers import loaded
from tests.meetings.ready import made_ready
from tests.support.actions import cancel_event, confirm
from tests.support.batches import confirmed, rolled_back
from tests.support.cast import one, person, unit
from tests.support.database import count_of
from tests.support.days import ago, soon
from tests.support.visitor import links_on
from xiqiao.calendar.models import Audience, Event
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.home.town.year_events import event_rows
from xiqiao.imports.models import Batch
from xiqiao.meetings.models import Meeting, MeetingState

TITLE = "计划里的大会"
PLANNED = {"title": TITLE, "kinds": ("members_meeting",)}
DAY = ago(1)


def typed_text(visitor, in_db):
    begun(visitor)


def other_kind(visitor, in_db):
    begun(visitor, kind="党课")


def word_file(visitor, in_db):
    document = Document()
    document.add_paragraph("商量修路。")
    document.save(content := BytesIO())
    begun(visitor, "", file=[(BytesIO(content.getvalue()), "记录.docx")])


def photographs(visitor, in_db):
    begun(visitor, "", file=[(BytesIO(photograph(colour)), "记录本.jpg") for colour in ("red", "green")])


def brief(visitor, in_db):
    facts = {"day": DAY, "kinds": kind_id(in_db, "members_meeting"), "expected": 12, "present": 10, "kept_at": "档案柜"}
    visitor("feng").fill_in(f"/meetings/briefs/new?unit={unit_id(in_db, '东一')}", **facts)


def register(visitor, in_db):
    rows = [
        ["党支部", "召开日期", "会议类型", "应到人数", "实到人数", "会议名称"],
        ["东一", f"{DAY}", "党员大会", 12, 8, TITLE],
    ]
    in_db(lambda: confirmed(taken_in(book(rows, sheet="台账"), "台账.xlsx", "meetings_workbook")).id)


def duty_link(visitor, in_db):
    in_db(lambda: enable("东一", on=ago(200)))
    links = links_on(visitor("feng").open(f"/duties/{unit_id(in_db, '东一')}?year={DAY.year}"), "/meetings/new")
    link = [link for link in links if "kind=members_meeting" in link][-1]
    Clerk(visitor("feng"), link).press("开始记录", text="商量修路。", day=f"{DAY}")


def matter_vote(visitor, in_db):
    key = in_db(lambda: consulted().id)
    visitor("wen").fill_in(f"/matters/{key}", f"{step_url(in_db, key)}/record", on=DAY)


@pytest.fixture
def head_count(app):
    """Return a function that reads the planned event's 实到 in 全镇活动."""

    def read():
        with app.test_request_context():
            login_user(person("lin"))
            (row,) = (row for row in event_rows(DAY.year) if row[2] == TITLE)
            return row[6]

    return read


#: The link is made unasked, or is offered on the pages of record and event, on the event's only, or nowhere.
LINKED, OFFERED, OFFERED_BY_EVENT, NEITHER = "linked", "offered", "offered by the event", "neither"


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("door", "is_open", "outcome", "count"),
    [
        (typed_text, False, LINKED, 9),
        (typed_text, True, OFFERED, 9),
        (word_file, False, LINKED, 9),
        (word_file, True, OFFERED, 9),
        (photographs, False, LINKED, 9),
        (photographs, True, OFFERED, 9),
        (brief, False, OFFERED_BY_EVENT, 10),
        (brief, True, OFFERED, 10),
        (register, False, OFFERED_BY_EVENT, 8),
        (register, True, OFFERED, 8),
        (duty_link, False, LINKED, 9),
        (duty_link, True, OFFERED, 9),
        (matter_vote, False, LINKED, 11),
        (matter_vote, True, OFFERED, 11),
        (other_kind, False, NEITHER, None),
        (other_kind, True, NEITHER, None),
    ],
)
def test_record_finds_its_event_by_each_door(door, is_open, outcome, count, visitor, in_db, head_count):
    holder, login = ("樵东村", "wen") if door is matter_vote else ("东一", "feng")
    with in_db:
        event_id = (open_day(holder, ago(20), soon(20), **PLANNED) if is_open else published(holder, DAY, **PLANNED)).id
    door(visitor, in_db)
    clerk, link = visitor(login), f"/meetings/1/event/{event_id}"
    pages = [clerk.open(path) for path in ("/meetings/1", f"/calendar/events/{event_id}")]
    offering = [page for page in pages if f'action="{link}"' in page]
    with in_db:
        meeting = loaded(1)
        is_linked = meeting.sitting.event_id == event_id
        if not meeting.is_settled:
            meeting.sitting.place = "祠堂"
            confirm(made_ready(meeting))
    outcomes = {LINKED: (True, []), OFFERED: (False, pages), OFFERED_BY_EVENT: (False, pages[1:]), NEITHER: (False, [])}
    assert (is_linked, offering) == outcomes[outcome]
    if offering:
        assert head_count() is None, "nothing counts before the press"
        clerk.submit(offering[0], link, status=303)
    assert head_count() == count


@pytest.mark.parametrize("is_open", [False, True])
def test_import_can_be_rolled_back_once_its_record_is_unlinked(is_open, visitor, in_db, head_count):
    """The imported record has the day and title of the event, and another branch's record is linked before it."""
    with in_db:
        joint = {"co_holders": [unit("东二")], **PLANNED}
        event_id = (open_day("东一", DAY, soon(20), **joint) if is_open else published("东一", DAY, **joint)).id
        final("东二", ago(1), "members_meeting", title=TITLE if is_open else "别的名称")
    register(visitor, in_db)
    lin, path = visitor("lin"), f"/calendar/events/{event_id}"
    assert re.findall(r"(东[一二]) \d+月\d+日", lin.open(path).words)[:2] == ["东二", "东一"]
    for key in (1, 2):
        lin.fill_in(path, f"/meetings/{key}/event/{event_id}")
    with in_db, pytest.raises(RuleBroken):
        rolled_back(one(Batch))
    for key in (2, 1):
        lin.fill_in(path, f"/meetings/{key}/event/{event_id}/withdrawal")
    in_db(lambda: rolled_back(one(Batch)))
    assert (in_db(lambda: count_of(Meeting)), head_count()) == (1, None)


@pytest.mark.both_engines
def test_village_open_day_is_offered_to_its_named_branches_only(visitor, in_db, head_count):
    with in_db:
        event_id = open_day("樵东村", ago(20), soon(20), audience=("东一", "东二"), **PLANNED).id
        for branch, days in (("东一", 1), ("东二", 9), ("西一", 1), ("东一", 2), ("东一", 28)):
            final(branch, ago(days), "members_meeting", present=days + 5)
        final("东二", DAY, "members_meeting", state=MeetingState.VOID)
        final("樵东村", DAY, "members_meeting")
    lin, feng, path = visitor("lin"), visitor("feng"), f"/calendar/events/{event_id}"

    def offered(reader, *paths):
        return sorted(
            re.findall(rf'action="/meetings/(\d)/event/{event_id}"', "".join(reader.open(p).html for p in paths))
        )

    records = [f"/meetings/{key}" for key in range(1, 8)]
    assert offered(lin, path) == offered(lin, *records) == ["1", "2", "4", "7"]
    assert offered(feng, path) == ["1", "4"]
    assert offered(visitor("ji"), path, records[0]) == []
    assert feng.fill_in(records[0], f"/meetings/1/event/{event_id}").location == records[0]
    assert offered(lin, path) == offered(lin, *records) == ["2", "7"]
    visitor("wen").fill_in(records[1], f"/meetings/2/event/{event_id}")
    assert (offered(lin, path), head_count()) == (["7"], 20)
    assert "取消关联记录" in feng.open(path)
    assert f"/meetings/2/event/{event_id}" not in feng.open(path)


def test_cancelled_coming_hidden_and_guests_open_days_offer_nothing(visitor, in_db):
    with in_db:
        cancel_event(open_day("东一", ago(20), soon(20), **PLANNED), "不办了")
        open_day("东一", soon(2), soon(20), **PLANNED)
        open_day("东一", ago(20), soon(20), guest="第一中学", **PLANNED)
        final("东一", DAY, "members_meeting")
        event_ids = db.session.scalars(select(Event.id).filter_by(title=TITLE)).all()
        open_day("樵东村", ago(20), soon(20), audience=("东一",), **PLANNED).audience = Audience.INVITED
    feng = visitor("feng")
    paths = ["/meetings/1", *(f"/calendar/events/{key}" for key in event_ids)]
    assert [path for path in paths if "/meetings/1/event/" in feng.open(path)] == []


def test_offer_follows_a_corrected_day_and_may_be_ignored(visitor, in_db):
    event_id = in_db(lambda: open_day("东一", ago(20), soon(20), **PLANNED).id)
    feng = begun(visitor).visitor
    for days, is_offered in ((28, False), (27, True)):
        feng.fill_in("/meetings/1/minutes", "/meetings/1/facts", day=ago(days), status=None)
        assert ("是这一次" in feng.open("/meetings/1/minutes")) is is_offered, days
    words = feng.open(f"/calendar/events/{event_id}").words
    assert [label in words for label in ("取消活动", "开始记录", "登记未举行")] == [True, True, False]


def test_past_joint_day_with_one_record_is_not_called_unheld(visitor, in_db):
    with in_db:
        event_id = published("东一", DAY, co_holders=[unit("东二")], **PLANNED).id
        final("东一", DAY, "members_meeting")
        loaded(final("东二", DAY, "members_meeting", state=MeetingState.DRAFT).id).sitting.event_id = event_id
    page = visitor("feng").open(f"/calendar/events/{event_id}")
    assert (f"/meetings/1/event/{event_id}" in page, "登记未举行" in page) == (True, False)


def test_page_of_a_record_without_open_days_reads_no_events(visitor, in_db, statements):
    in_db(lambda: (open_day("东一", ago(90), ago(60), **PLANNED).id, final("东一", DAY, "members_meeting").id))
    feng = visitor("feng")
    feng.open("/meetings/1")
    with statements() as seen:
        feng.open("/meetings/1")
    assert [statement for statement in seen if "event_unit" in statement] == []
