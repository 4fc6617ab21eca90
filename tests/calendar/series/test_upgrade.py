"""Which stored series count as those of all branches after the upgrade."""

from datetime import date

import pytest
from flask_migrate import downgrade, upgrade

from tests.support.cast import one, unit
from xiqiao.calendar.events.queries import branches_below
from xiqiao.calendar.events.series import Series
from xiqiao.core.db import db
from xiqiao.operations.schema import MIGRATIONS


@pytest.mark.long
@pytest.mark.both_engines
def test_migration_marks_a_series_as_for_all_branches_only_if_it_includes_them_all(repeat):
    of_village = [branch.short_name for branch in branches_below(unit("樵东村"))]
    plans = (("樵东村", of_village), ("西樵镇", of_village), ("西樵镇", None), ("东一", None))
    keys = [repeat(planner, units=units, until=date(2026, 9, 30)).id for planner, units in plans]
    db.session.remove()
    downgrade(str(MIGRATIONS), "0101")
    upgrade(str(MIGRATIONS))
    assert [one(Series, id=key).is_for_all_branches for key in keys] == [True, False, False, False]
