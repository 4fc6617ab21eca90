"""A plan fills, revises and gives back the 本次主题 of party days."""

import pytest
from sqlalchemy import update

from tests.calendar.helpers import edit, events_of, loaded, published
from tests.calendar.importing.helpers import FIRST_QUARTER, YEAR, plan_of_clerk
from tests.imports.staged import staged_rows
from tests.support.batches import actions, confirmed, rolled_back
from tests.support.cast import one
from tests.support.days import soon
from xiqiao.calendar.events.actions import publish_event
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.importing.contents import CONTENT, changed_contents, undo_content
from xiqiao.calendar.models import Event
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.imports.batches.roll_backs import traces_of
from xiqiao.imports.importers import Action
from xiqiao.imports.models import Batch

HEAD = f"{YEAR}年主题党日计划\n日期,活动主题,内容\n"

pytestmark = pytest.mark.usefixtures("context")


def test_revised_theme_is_previewed_and_withdrawn_unless_it_was_changed(repeat):
    key = events_of(repeat(**FIRST_QUARTER))[2].id
    first, second = (confirmed(plan_of_clerk(f"{HEAD}3月,{topic},植树")).id for topic in ("学雷锋", "春耕"))
    first, second = (one(Batch, id=batch_id) for batch_id in (first, second))
    assert staged_rows(second)[0].changed["本次主题"] == ["学雷锋", "春耕"]
    assert changed_contents(traces_of(first))[0].startswith("3月")
    rolled_back(second)
    assert loaded(key).own_topic == "学雷锋"
    rolled_back(first)
    assert (loaded(key).own_topic, loaded(key).content) == ("", "")


def test_names_and_contents_are_no_themes(repeat):
    series = repeat(**FIRST_QUARTER)
    confirmed(plan_of_clerk(f"{HEAD}1月,一月主题党日,植树\n2月,,读书\n3月,1.宣誓 2.交党费,"))
    confirmed(plan_of_clerk(f"{YEAR}年主题党日计划\n日期,活动内容\n1月,走访"))
    assert [event.own_topic for event in events_of(series)] == [""] * 3


@pytest.fixture
def imported_id():
    """Id of a published party day that a plan has created."""
    db.session.execute(update(Series).values(until=soon(400)))
    batch = confirmed(plan_of_clerk(f"{HEAD}3月20日,学雷锋,植树"))
    event = loaded(one(Event, batch_id=batch.id).id)
    publish_event(event, by=None, at=now())
    return event.id


def test_new_party_day_is_renamed_with_its_theme(imported_id):
    text = f"{HEAD}3月20日,春耕,插秧"
    batch = confirmed(plan_of_clerk(text))
    assert one(Event, title="春耕", own_topic="春耕").id == imported_id
    assert actions(plan_of_clerk(text)) == [Action.SAME]
    rolled_back(batch)
    assert one(Event, title="学雷锋", own_topic="学雷锋", content="植树").id == imported_id


def test_published_day_of_an_earlier_release_gets_its_theme_from_the_same_plan(imported_id):
    edit(loaded(imported_id), own_topic="")
    confirmed(plan_of_clerk(f"{HEAD}3月20日,学雷锋,植树"))
    assert loaded(imported_id).own_topic == "学雷锋"


def test_trace_of_an_earlier_release_leaves_a_typed_theme():
    event = published(content="植树", own_topic="春耕")
    trace = {"id": event.id, "title": event.title, CONTENT: "植树", "old": {"content": ""}, "version": 2}
    assert changed_contents([trace]) == []
    undo_content(trace, now())
    assert (event.content, event.own_topic) == ("", "春耕")
