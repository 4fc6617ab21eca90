"""Which events an act takes in, and which stay."""

from sqlalchemy import select

from xiqiao.calendar.act_choice import allowed_events
from xiqiao.calendar.act_models import ActKind
from xiqiao.calendar.models import Event, EventState
from xiqiao.core.clock import now, today
from xiqiao.core.dates import ONE_DAY
from xiqiao.core.db import db


def test_an_act_takes_the_states_that_allow_it_and_leaves_what_has_begun_unless_all_have(publish):
    for state in EventState:
        for days in (-1, 1):
            event = publish(day=today() + days * ONE_DAY, title=f"{state.value}{days:+}", cost="试验")
            event.state, event.reason, event.published_at = state, "台风", None if state is EventState.DRAFT else now()
    events = select(Event.title).where(Event.cost == "试验").order_by(Event.id)
    for kind, among, titles in (
        (ActKind.MOVE, events, "draft+1 published+1 moved+1"),
        (ActKind.PLACE, events, "draft+1 published+1 moved+1"),
        (ActKind.CANCEL, events, "published+1 moved+1"),
        (ActKind.CANCEL, events.where(Event.day < today()), "published-1 moved-1"),
        (ActKind.RESTORE, events, "cancelled-1 cancelled+1"),
        (ActKind.PUBLISH, events, "draft-1 draft+1"),
    ):
        assert " ".join(db.session.scalars(allowed_events(among, kind))) == titles, kind
