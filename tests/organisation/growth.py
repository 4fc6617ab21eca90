"""Steps by which an office lets its town grow, through the pages and with every field as proposed."""

from sqlalchemy import select

from tests.imports.books import book
from tests.imports.staged import answered_page, confirmed_page, uploaded
from tests.support.cast import unit
from xiqiao.calendar.events.halls import local_place_text
from xiqiao.calendar.models import Event
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.calendar.themes.queries import kind_of
from xiqiao.core.db import db
from xiqiao.organisation.queries import town

TITLE = "全镇党日"


def roster(people, header="党籍状态"):
    """Make a roster from “name branch” or “name branch cell”, separated by bars. `header` is that of the cell."""
    rows = (["男", "1960.03", "1985.07", "1986.07", *person.split()] for person in people.split("|"))
    return book([["性别", "出生年月", "入党时间", "转正时间", "姓名", "所在党支部", header], *rows], "Sheet1")


def stations(rows):
    return book(f"村（社区） 站点名称|{rows}", "Sheet")


def bring(office, content, kind="members", heading="都读好了"):
    """Import a list with one answer at most, and return the URL of its batch."""
    path = uploaded(office, content, kind)
    if heading not in office.open(path):
        assert heading in answered_page(office, path)
    assert "导入了" in confirmed_page(office, path)
    return path


def plan_party_days(office, since, until, planner=None):
    with office.app.app_context():
        path, kind_id = (
            f"/calendar/series/new?unit={(unit(planner) if planner else town()).id}",
            kind_of("party_day").id,
        )
    values = {"title": TITLE, "starts": "14:30", "place_words": "各支部党群服务站", "on_day": 18}
    page = office.fill_in(path, status=200, kinds=kind_id, since=str(since), until=str(until), **values)
    return office.submit(page, path, status=303).location


def party_days(name=None):
    """Return the events of the series by day: all, or those of the unit with this short name."""
    events = select(Event).where(Event.title == TITLE).options(*WHOLE_EVENTS).order_by(Event.day)
    return [event for event in db.session.scalars(events).unique() if name in (None, event.unit.short_name)]


def places_of_party_days():
    return {event.unit.short_name: local_place_text(event) for event in party_days()}
