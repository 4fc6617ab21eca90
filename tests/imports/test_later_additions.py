"""A roll-back or an undo never deletes what somebody added since, and names it with a link."""

import io
import re

import pytest
from sqlalchemy import select

from tests.calendar.answers import excuse
from tests.calendar.helpers import published
from tests.files.samples import picture
from tests.imports.books import book
from tests.organisation.growth import bring, party_days, plan_party_days, roster
from tests.support.cast import one, unit
from tests.support.days import ago, soon
from tests.support.undo import undo_link
from tests.support.visitor import links_on
from xiqiao.calendar.models import Event, Reply
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.core.storage.undo import RememberedAct, undo_remembered
from xiqiao.matters.models import Matter
from xiqiao.meetings.models import Meeting
from xiqiao.resources.models import Place

pytestmark = pytest.mark.both_engines

#: A list of each kind, and the page of its record.
LISTS = {
    "events": ("日期 活动名称|2029-3-6 徒步", lambda: f"/calendar/events/{one(Event, title='徒步').id}"),
    "places": ("名称 类别 所属单位|榕树书屋 党群服务站 东一", lambda: f"/places/{one(Place, name='榕树书屋').id}"),
    "projects": (
        "项目名称 责任单位 完成时限|路灯 樵东村 2029年11月",
        lambda: f"/matters/{one(Matter, title='路灯').id}",
    ),
}
REGISTER = "党支部 召开日期 会议类型|东一 2025-5-9 党课"


def upload_path(page):
    return [form["action"] for form in page.document.all("form") if form.get("enctype")][-1]


def assert_blocked(office, path, sentence, link):
    page = office.post(f"{path}/roll-back", status=422)
    assert sentence in page
    assert link in links_on(page)


@pytest.mark.parametrize("kind", LISTS)
def test_file_on_an_imported_record_blocks_the_roll_back_until_it_is_removed(kind, lin, in_db):
    text, find_page = LISTS[kind]
    path = bring(lin, book(text), kind, heading="可以导入" if kind == "events" else "都读好了")
    page = in_db(find_page)
    lin.post(upload_path(lin.open(page)), file=(io.BytesIO(picture()), "合同.jpg"), status=303)
    assert_blocked(lin, path, "导入后加了照片、附件等", page)
    lin.fill_in(page, re.search(rf"{page}/\w+/[\w-]+/removal", lin.open(page).html)[0])
    lin.fill_in(f"{path}/roll-back", status=303)
    lin.open(page, status=404)


def test_file_on_a_reopened_record_of_a_register_is_named_as_an_obstacle(lin, in_db):
    path = bring(lin, book(REGISTER), "meetings_workbook")
    page = f"/meetings/{in_db(lambda: db.session.scalar(select(Meeting.id)))}"
    lin.fill_in(f"{page}/reopening", reason="补签到表", status=303)
    lin.post(f"{page}/files", file=(io.BytesIO(picture()), "签到表.jpg"), status=303)
    assert_blocked(lin, path, "导入后加了照片、附件等", page)


def test_link_to_an_event_blocks_the_roll_back_of_a_register(lin, in_db):
    path = bring(lin, book(REGISTER), "meetings_workbook")
    with in_db:
        event_id = published(day=ago(2)).id
        link = f"/meetings/{db.session.scalar(select(Meeting.id))}/event/{event_id}"
    lin.post(link, status=303)
    assert_blocked(lin, path, "选作了一次活动的记录", f"/calendar/events/{event_id}")
    lin.post(f"{link}/withdrawal", status=303)
    lin.fill_in(f"{path}/roll-back", status=303)


def test_brand_or_phone_of_an_established_unit_blocks_the_roll_back(lin, in_db):
    path = bring(lin, roster("万秀珍 樵东村东九经济社党支部"))
    key = in_db(lambda: unit("东九").id)
    for form, field, text, label in (
        ("brand", "brand", "榕树夜话", "党建品牌"),
        ("phone", "phone", "0757-86880001", "对外电话"),
    ):
        lin.fill_in(f"/units/{key}/{form}", status=303, **{field: text})
        assert_blocked(lin, path, f"东九：导入后填了{label}", f"/units/{key}")
        lin.fill_in(f"/units/{key}/{form}", status=303, **{field: ""})
    lin.fill_in(f"{path}/roll-back", status=303)


def moved(office, in_db):
    """Move 东一 to a village with party days for all its branches, and return the URL of the undo."""
    key, village_id = in_db(lambda: (unit("东一").id, unit("樵西村").id))
    response = office.fill_in(f"/units/{key}/move", parent_id=village_id, since=today(), basis="一号文")
    return undo_link(office.open(response.location))


def merged(office, in_db):
    key, village_id = in_db(lambda: (unit("樵东村").id, unit("樵西村").id))
    office.fill_in(f"/units/{key}/end", successor_id=village_id, on=today(), basis="批复", status=303)
    return f"/units/{key}/end/withdrawal"


@pytest.mark.parametrize(("act", "status"), [(moved, 422), (merged, 409)])
def test_reply_to_an_event_that_an_act_added_blocks_its_undo(act, status, lin, in_db):
    plan_party_days(lin, soon(1), soon(70), planner="樵西村")
    undo = act(lin, in_db)
    with in_db:
        event = party_days("东一")[-1]
        event_id = event.id
        excuse(event, "何炳坤", "住院", is_on_behalf=True)
    page = lin.post(undo, status=status)
    assert "办理以后又有变动" in page
    assert links_on(page, "/calendar/events/") == [f"/calendar/events/{event_id}"]
    with in_db:
        assert not undo_remembered(db.session.scalar(select(RememberedAct).order_by(RememberedAct.id.desc())))
        db.session.delete(one(Reply, event_id=event_id))
    lin.post(undo, status=303)
    assert in_db(lambda: party_days("东一")) == []
