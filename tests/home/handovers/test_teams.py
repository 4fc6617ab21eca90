"""A handover offers the leaver's seats in 驻点 teams."""

import pytest

from tests.calendar.helpers import events_of
from tests.outreach.telling import arranged
from tests.support.cast import account, member, one, person, unit
from tests.support.days import soon
from xiqiao.calendar.events.series import Series
from xiqiao.calendar.series.jobs import extend_series
from xiqiao.core.authority import verdict
from xiqiao.core.clock import now, today
from xiqiao.home.handovers.actions import send_handover, withdraw_handover
from xiqiao.home.handovers.leaver import Leaver
from xiqiao.home.handovers.parts import HandoverWay


def readers():
    return [bool(verdict("keep_outreach", person(login), unit("樵西村"))) for login in ("chen", "mai")]


def test_form_offers_the_team(visitor, in_db):
    in_db(lambda: arranged("樵西村"))
    assert "樵西村驻点团队" in visitor("lin").open(in_db(lambda: f"/accounts/{account('chen').id}/handover"))


@pytest.mark.parametrize(("way", "names"), [(HandoverWay.ON, ["麦小苗"]), (HandoverWay.END, [])])
def test_seat_ends_at_once_and_comes_back_with_the_withdrawal(context, way, names):
    series_id = arranged("樵西村").id
    leaver, ways = Leaver(member("陈立民"), account("chen")), {f"team-{unit('樵西村').id}": way}
    handover = send_handover(leaver, account("mai"), ways, since=today(), basis="调令", by=person("lin"), at=now())
    assert readers() == [False, bool(names)]
    coming = [event for event in events_of(one(Series, id=series_id)) if event.starts_at > now()]
    assert {tuple(guest.name for guest in event.invitees) for event in coming} == {tuple(names)}
    withdraw_handover(handover, by=person("lin"), at=now())
    assert readers() == [True, False]


def test_night_goes_on_planning_for_a_team_that_has_lost_its_last_member(context):
    series_id = arranged("樵西村").id
    leaver, ways = Leaver(member("陈立民"), account("chen")), {f"team-{unit('樵西村').id}": HandoverWay.END}
    send_handover(leaver, None, ways, since=today(), basis="调令", by=person("lin"), at=now())
    planned_until = one(Series, id=series_id).planned_until
    extend_series(one(Series, id=series_id), soon(60), now())
    assert one(Series, id=series_id).planned_until > planned_until
