"""Rounds and tables from before the rules were asked for."""

import pytest
from flask_migrate import downgrade, upgrade

from tests.appraisal.results.helpers import closed, recomputed
from tests.appraisal.rounds.helpers import loaded
from tests.appraisal.short import THRESHOLDS
from tests.support.database import count_of
from xiqiao.appraisal.results.queries import valid_set
from xiqiao.appraisal.rubrics.models import RubricVersion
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
