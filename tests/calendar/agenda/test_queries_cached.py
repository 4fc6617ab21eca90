"""The town's calendar is cached: it follows each change, and holds nothing that only some may read."""

from datetime import date

import pytest

from tests.calendar.helpers import events_of, invited, loaded, published
from tests.support.actions import cancel_event
from tests.support.cast import unit
from xiqiao.calendar.agenda.criteria import AgendaCriteria, Scope
from xiqiao.calendar.agenda.queries import lines
from xiqiao.calendar.models import OUTREACH
from xiqiao.calendar.themes.queries import kind_of
from xiqiao.calendar.viewers import viewer_of
from xiqiao.core.db import db
from xiqiao.core.locking.transactions import reading

pytestmark = pytest.mark.both_engines

DAY = date(2030, 3, 5)


@pytest.fixture
def cached(person):
    """`cached("mai")`: title and units of each line of the town's day, read as pages read it."""

    def read(login):
        db.session.commit()
        with reading():
            agenda = lines(AgendaCriteria(viewer_of(person(login)), Scope.TOWN, DAY, DAY))
            texts = [f"{line.title} {line.units_text}" for line in agenda]
            db.session.rollback()
        return texts

    return read


def test_cached_agenda_is_refreshed_when_a_unit_a_series_or_an_event_changes(cached, repeat):
    assert cached("mai") == []
    series = repeat("樵东村", units=["东一", "东二"], since=DAY, until=DAY, title="党日")
    assert cached("mai") == ["党日 东一、东二"]
    unit("东二").short_name = "东九"
    assert cached("mai") == ["党日 东一、东九"]
    series.title = "学习"
    assert cached("mai") == ["学习 东一、东九"]
    cancel_event(events_of(series)[0], "台风")
    assert cached("mai") == ["学习 东一、东九，其中东一已取消"]


def test_cached_agenda_hides_invitation_only_events_from_outsiders_unless_they_are_outreach(cached):
    event = published("西一", DAY, title="商量", **invited("何炳坤"))
    assert [len(cached(login)) for login in ("lin", "mai", "hebo", "mai")] == [1, 0, 1, 0]
    loaded(event.id).kinds = [kind_of(OUTREACH)]
    assert len(cached("mai")) == 1
