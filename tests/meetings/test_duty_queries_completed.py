"""完成率: what other features may know of how a unit held its meetings."""

from datetime import date

import pytest

from tests.meetings.conftest import unit_named
from tests.meetings.ready import finalised
from xiqiao.appraisal.rubrics.data_sources import sources
from xiqiao.core.db import db
from xiqiao.meetings.duty_queries import PARTY_DAY, THREE_AND_ONE, completed

YEAR = date(2026, 1, 1), date(2026, 12, 31)


@pytest.fixture
def enabled(context):
    """东一 is in use since the year before; the others are not."""
    unit_named("东一").enabled_on = date(2025, 1, 1)
    db.session.commit()


def test_held_of_owed_with_a_line_for_each(enabled):
    finalised("东一", kinds=("party_day",), day=date(2026, 3, 5))
    (completion,) = completed(PARTY_DAY, [unit_named("东一")], date(2026, 1, 2), date(2026, 4, 29)).values()
    lines = "2026年2月 东一 主题党日：没有记录", "2026年3月 东一 主题党日：2026年3月5日"
    assert completion == (1, 2, lines), "only whole periods count"


def test_a_village_has_what_its_branches_have_together(enabled):
    village, *branches = (unit_named(name) for name in ("樵东村", "东一", "东二"))
    branches[1].enabled_on = date(2025, 1, 1)
    db.session.commit()
    found = completed(THREE_AND_ONE, [village, *branches], *YEAR)
    assert found[village.id][1] == sum(found[branch.id][1] for branch in branches)
    assert sorted(found[village.id][2]) == sorted(line for branch in branches for line in found[branch.id][2])


def test_the_appraisal_reads_both_as_data(enabled):
    finalised("东一", kinds=("party_day",), day=date(2026, 3, 5))
    unit = unit_named("东一")
    figures = {
        key: source.count([unit], date(2026, 1, 1), date(2026, 6, 30))[unit.id][:2]
        for key, source in sources().items()
        if key.startswith("meetings.")
    }
    assert figures["meetings.party_day"] == (1, 6)
    assert figures.keys() == {"meetings.party_day", "meetings.three_and_one"}
