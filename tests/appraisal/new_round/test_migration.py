"""Rounds and tables from before the rules were asked for."""

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select

from tests.appraisal.results.helpers import closed, recomputed
from tests.appraisal.rounds.helpers import loaded, loaded_station, office
from tests.appraisal.short import THRESHOLDS
from tests.appraisal.stars.helpers import object_
from tests.support.database import count_of
from xiqiao.appraisal.objections.actions import ObjectionFacts, receive_objection
from xiqiao.appraisal.results.models import Objection
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.rubrics.models import RubricVersion
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.operations.schema import MIGRATIONS


@pytest.mark.long
@pytest.mark.both_engines
def test_upgraded_round_recomputes_as_before_and_its_table_asks_once(lin, in_db):
    again = "/rounds/short/rubrics/1"
    in_db(closed)
    lin.fill_in(again, act="prepare", title="升级以前")
    with in_db:
        before = (valid_set(loaded(1)).ledger, count_of(RubricVersion))
        last_table = f"/rounds/short/rubrics/{loaded(2).rubric_id}"
        db.session.remove()
        downgrade(str(MIGRATIONS), "0156")
        upgrade(str(MIGRATIONS))
        recomputed()
        db.session.commit()
    lin.fill_in(last_table, status=422, act="prepare", title="升级以后")
    lin.fill_in(last_table, act="prepare", title="升级以后", **THRESHOLDS)
    lin.fill_in(last_table, act="prepare", title="再用一次")
    assert in_db(lambda: (valid_set(loaded(1)).ledger, count_of(RubricVersion))) == before


@pytest.mark.long
@pytest.mark.both_engines
def test_table_of_1_24_keeps_its_rules_and_a_station_its_objection(notice_up, lin, visitor, in_db):
    again = "/rounds/short/rubrics/1"
    object_(visitor("feng"), 3)
    with in_db:
        facts = ObjectionFacts(station=loaded_station(1), objector_name="陈小梅", text="来电反映", received_on=today())
        receive_objection(loaded(1), facts, **office())
        db.session.commit()
        before = (valid_set(loaded(1)).ledger, loaded(1).rules_json)
        db.session.remove()
        downgrade(str(MIGRATIONS), "0159")
        upgrade(str(MIGRATIONS))
        assert db.session.scalars(select(Objection.is_by_station).order_by(Objection.id)).all() == [True, False]
        recomputed()
        assert (valid_set(loaded(1)).ledger, loaded(1).rules_json) == before
        db.session.commit()
    assert "请填写总分上限" in lin.fill_in(again, status=422, act="prepare")
    lin.fill_in(again, act="prepare", total_cap="不限")
    assert in_db(lambda: loaded(2).rules.stars == loaded(1).rules.stars)
