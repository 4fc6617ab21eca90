"""The page of a plan's roll-back that published events block."""

import re

from tests.calendar.helpers import loaded
from tests.calendar.importing.helpers import YEAR, plan_of_office
from tests.support.actions import publish_event
from tests.support.batches import confirmed
from tests.support.cast import one
from tests.support.days import stop_clock
from xiqiao.calendar.models import Event
from xiqiao.calendar.settings import REVOCABLE_FOR
from xiqiao.core.clock import now


def publish(title):
    publish_event(loaded(one(Event, title=title).id))


def test_published_events_are_linked_and_offer_their_withdrawal_only_while_it_works(visitor, in_db, monkeypatch):
    with in_db:
        batch = confirmed(plan_of_office(f"标题,日期\n夜校,{YEAR}-3-8\n义诊,{YEAR}-3-9\n走访,{YEAR}-3-10"))
        path = f"/imports/batches/{batch.id}/roll-back"
        late, early = (f"/calendar/events/{one(Event, title=title).id}" for title in ("夜校", "义诊"))
        publish("义诊")
    stop_clock(monkeypatch, now() + REVOCABLE_FOR)
    in_db(lambda: publish("夜校"))
    lin = visitor("lin")
    assert re.findall(r'<li>(\w+)（.*?）：已经发布，(.*?)。<a href="(.*?)"', lin.open(path).html) == [
        ("义诊", "不能再改回草稿，请逐项取消或修改", early),
        ("夜校", "现在还可以点“撤回发布”", late),
    ]
    assert ["撤回发布" in lin.open(event) for event in (early, late)] == [False, True]
