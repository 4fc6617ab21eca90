"""Every event that was held is asked for its record."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from sqlalchemy import update

from tests.calendar.conftest import published
from tests.meetings.conftest import loaded, started
from tests.meetings.duties import bare, enable, final
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.meetings.event_records import is_record_of, link_event, records_to_choose, unlink_event
from xiqiao.meetings.models import Meeting, Source


def held(day, *kinds, unit=1, source=Source.BRIEF):
    """Enough of an event or a record to be matched: `06-20` of one year."""
    keys = kinds or ("party_day",)
    kinds = [SimpleNamespace(key=kind) for kind in keys]
    on = date.fromisoformat(f"2026-{day}")
    return SimpleNamespace(unit_id=unit, day=on, kinds=kinds, kind_keys=",".join(keys), source=source)


@pytest.mark.parametrize(
    ("record", "is_its"),
    [
        (held("05-28"), False),
        (held("06-12"), True),
        (held("06-13"), False),
        (held("05-29", source=Source.WORKBOOK), True),
        (held("06-05", source=Source.HERE), True),
        (held("06-06", source=Source.HERE), False),
        (held("06-05", "members_meeting"), False),
        (held("06-05", "members_meeting", "party_day"), True),
        (held("06-05", unit=2), False),
    ],
)
def test_a_record_answers_for_events_of_its_unit_kind_and_week(record, is_its):
    assert is_record_of(record, held("06-05")) is is_its


@pytest.fixture
def twice(in_db):
    """东一 planned two party days in a month that is over, and wrote down one without naming its event."""
    with in_db:
        bare()
        db.session.execute(update(Event).where(Event.published_at.is_not(None)).values(state=EventState.HELD))
        month = today().replace(day=1) - timedelta(days=60)
        enable("东一", on=month.replace(day=1))
        first, second = month.replace(day=5), month.replace(day=20)
        events = [published("东一", day, title=f"{day.day}日主题党日").id for day in (first, second)]
        return *events, final("东一", first, "party_day", title="五号的党日").id


def test_an_event_is_asked_after_though_a_record_of_another_meeting_of_its_kind_is_begun(in_db, visitor, twice):
    _, second, _ = twice
    with in_db:
        day = db.session.get_one(Event, second).day + timedelta(days=1)
        started("东一", day=day, kinds=("party_day",))
        joint = published("樵东村", day, title="全村主题党日")
        started("东一", day=day, kinds=("party_day",)).sitting.event_id = joint.id
    assert "请记录：20日主题党日" in visitor("feng").open("/")


def test_one_press_says_which_record_it_was_and_another_takes_that_back(in_db, visitor, twice):
    """A meeting that was held in the next month after all: its record answers for nothing by itself."""
    _, second, _ = twice

    def late():
        last = db.session.get_one(Event, second).day.replace(day=28) + timedelta(days=4)
        planned = published("东一", last - timedelta(days=last.day), title="月底的党日")
        final("东一", planned.day, title="别的会")
        taken = started("东一", day=planned.day, kinds=("party_day",), title="别的会")
        taken.sitting.event_id = second
        return planned.id, final("东一", last.replace(day=2), "party_day", title="二号的党日").id

    def state():
        return in_db(lambda: db.session.get(Event, planned).state)

    planned, record = in_db(late)
    feng, url = visitor("feng"), f"/calendar/events/{planned}"
    assert "请记录：月底的党日" in feng.open("/")
    choose = f"/meetings/{record}/event/{planned}"
    page = feng.open(url)
    assert ("二号的党日" in page, "别的会" in page) == (True, False)
    feng.submit(page, choose, status=303)
    assert "请记录：月底的党日" not in feng.open("/")
    assert feng.submit(page, choose, status=303).location == url, "twice is once"
    assert "另一次活动的" in feng.post(f"/meetings/{record}/event/{second}")
    chosen = feng.open(url)
    assert state() is EventState.HELD
    assert choose not in [form["action"] for form in chosen.document.forms]
    for _ in range(2):
        feng.submit(chosen, f"{choose}/withdrawal", status=303)
        assert "请记录：月底的党日" in feng.open("/")
    assert (choose in feng.open(url), state()) == (True, EventState.PUBLISHED)
    in_db(lambda: setattr(db.session.get(Meeting, record), "day", db.session.get(Event, planned).day))
    feng.post(choose)
    assert f"{choose}/withdrawal" in feng.open(url), "its title is still another"


def test_an_event_is_held_while_a_final_record_is_linked(context, person):
    event, acting = published("东一", today() - timedelta(days=3)), {"by": person("lin"), "at": now()}
    draft, done = started("东二").id, final("东一", event.day).id
    steps = (link_event, draft, False), (link_event, done, True), (unlink_event, draft, True)
    for action, key, is_held in (*steps, (link_event, draft, True), (unlink_event, done, False)):
        action(loaded(key), event, **acting)
        assert (event.state is EventState.HELD) is is_held, (action, key)
    assert records_to_choose(published("东一")) is None, "it is still to come"
    with pytest.raises(RuleBroken, match="还没有开始"):
        link_event(loaded(done), published("东一"), **acting)
