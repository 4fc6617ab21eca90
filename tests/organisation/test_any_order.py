"""An empty installation ends alike, in whichever order it gets its roster, its stations and its party days."""

from itertools import permutations

import pytest
from sqlalchemy import select

from tests.organisation.growth import bring, party_days, places_of_party_days, plan_party_days, roster, stations
from tests.support import engines
from tests.support.days import soon
from xiqiao.accounts.admin.actions import open_account
from xiqiao.accounts.grants.actions import give_grant
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.roles import Role
from xiqiao.members.facts import FactKind
from xiqiao.members.models import Fact, Member
from xiqiao.operations.administrators import first_slips
from xiqiao.operations.installation import add_installation
from xiqiao.organisation.models import Unit
from xiqiao.organisation.queries import town
from xiqiao.resources.models import Place

ROSTER = "覃远航 中共西樵镇枫树口村支部委员会|滕晓峰 新街口社区|卞守义 花桥岗村第一党支部|芮小川 中心小学党支部"
STATIONS = "枫树口村 枫树口村党群服务中心|新街口社区 新街口社区党群服务中心|花桥岗村 花桥岗村党群服务中心"
STEPS = {
    "roster": lambda office: bring(office, roster(ROSTER)),
    "stations": lambda office: bring(office, stations(STATIONS), "places"),
    "series": lambda office: plan_party_days(office, soon(1), soon(65)),
}


@pytest.fixture
def app():
    with engines.served(engines.migrated()) as app:
        with app.app_context():
            add_installation(demo=False, at=now())
            first_slips(now())
            clerk = open_account("zhou", "周小敏", unit=town(), by=None, at=now())
            give_grant(clerk, Role.CLERK, town(), since=today(), until=None, reason="分工", by=None, at=now())
            db.session.commit()
            db.engine.dispose()
        yield app


def outcome():
    units = db.session.scalars(select(Unit)).all()
    names = {unit.id: unit.name for unit in units}
    stays = select(Member.name, Fact.unit_id, Fact.since).join(Fact, Fact.member_id == Member.id)
    stays = db.session.execute(stays.where(Fact.kind == FactKind.AFFILIATION))
    return {
        "units": {(unit.name, unit.short_name, unit.kind, unit.form, names.get(unit.parent_id)) for unit in units},
        "rolls": {(name, names[unit_id], since) for name, unit_id, since in stays},
        "stations": {(place.name, names[place.unit_id]) for place in db.session.scalars(select(Place)).unique()},
        "days": sorted((event.unit.name, event.starts_at, event.state.value) for event in party_days()),
        "places": places_of_party_days(),
    }


@pytest.mark.long
def test_setup_steps_give_the_same_result_in_any_order(app, visitor, in_db):
    empty = engines.keep(app.config["SETTINGS"])

    def new_office():
        with app.app_context():
            db.engine.dispose()
            engines.lay(empty, app.config["SETTINGS"])
        return visitor("zhou")

    outcomes = []
    for order in permutations(STEPS):
        office = new_office()
        for step in order:
            STEPS[step](office)
        bring(office, roster("甄大川 花桥岗村第二党支部"))
        outcomes.append(in_db(outcome))
        assert outcomes[-1] == outcomes[0], order
    result = outcomes[0]
    assert result["places"] == {
        "枫树口村": "枫树口村党群服务中心",
        "新街口社区": "新街口社区党群服务中心",
        "花桥岗村第一党支部": "花桥岗村党群服务中心",
        "花桥岗村第二党支部": "花桥岗村党群服务中心",
        "中心小学": "地点待定",
    }
    assert [len(result[key]) for key in ("units", "rolls", "stations")] == [7, 5, 3]
    assert len(result["days"]) == 5 * len({starts_at for _, starts_at, _ in result["days"]})

    office = new_office()
    STEPS["series"](office)
    STEPS["stations"](office)
    before = in_db(outcome)
    office.fill_in(f"{STEPS['roster'](office)}/roll-back")
    assert (in_db(outcome), [*before["places"]]) == (before, ["西樵镇"])
