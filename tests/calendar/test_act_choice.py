"""Which events an act takes in, and which stay."""

from datetime import timedelta

from sqlalchemy import select

from xiqiao.calendar.act_choice import allowed_events
from xiqiao.calendar.act_models import ActKind
from xiqiao.calendar.models import Event
from xiqiao.core.clock import today
from xiqiao.core.db import db


def test_what_has_begun_stays_unless_all_of_them_have(publish):
    day = timedelta(days=1)
    running = publish("东一", today() - day).id
    over, ahead = publish("东二", today() - 2 * day).id, publish("西一", today() + day).id

    def taken(kind, *keys):
        return set(db.session.scalars(allowed_events(select(Event).where(Event.id.in_(keys)), kind)).unique())

    for kind in (ActKind.CANCEL, ActKind.MOVE, ActKind.PLACE):
        assert {event.id for event in taken(kind, running, over, ahead)} == {ahead}, kind
        assert {event.id for event in taken(kind, running, over)} == {running, over}, f"{kind}, entered late"
    assert taken(ActKind.RESTORE, ahead) == taken(ActKind.PUBLISH, ahead) == set()
