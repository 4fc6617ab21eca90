"""A village's 组织委员 runs one month with eight party days, and one with a common day, by the manuals alone."""

from datetime import datetime

import pytest

from tests.support.days import stop_clock
from tests.town_year import operations, village
from tests.town_year.town import YEAR, Town
from xiqiao.core.clock import SHANGHAI

pytestmark = pytest.mark.slow


@pytest.fixture
def town(tmp_path, monkeypatch):
    stop_clock(monkeypatch, datetime(YEAR, 11, 2, 8, tzinfo=SHANGHAI))
    town = Town(tmp_path, monkeypatch)
    yield town
    town.stop()


def clicks_of(town, job, *, month, day):
    """Do a job from her dashboard, and count its clicks, including those into fields."""
    with town.part(job.__name__, month=month, day=day):
        organiser = town.signed_in(village.ORGANISER)
        town.clicks = 0
        job(organiser)
    return town.clicks


def test_one_account_serves_eight_branches(town):
    operations.install(town)
    village.enter_village(town)
    village.open_account(town)
    village.enter_halls(town)
    days = {
        village.copy_notices: 2,
        village.enter_replies: 3,
        village.print_sheets: 4,
        village.write_records: 6,
        village.register_signatures: 9,
    }
    assert sum(clicks_of(town, job, month=11, day=day) for job, day in days.items()) <= 136
    dashboard = town.signed_in(village.ORGANISER).text
    assert [words for words in ("未记录", "未完成", "待签字", "通知和签到") if words in dashboard] == []

    assert clicks_of(town, village.arrange_common_day, month=12, day=1) <= 17
    organiser = town.signed_in(village.ORGANISER)
    organiser.click("通知和签到", "打印签到表")
    village.assert_one_sheet_each(organiser)
    organiser.click("日程")
    assert "主题党日" in organiser.text
