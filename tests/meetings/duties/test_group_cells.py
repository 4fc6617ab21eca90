"""The dashboard's cell of a 党小组会, up to the record that it begins."""

from datetime import date

import pytest
from sqlalchemy import select

from tests.meetings.duties.helpers import bare, begin, enable
from tests.meetings.editor.clerk import Clerk
from xiqiao.core.clock import today
from xiqiao.core.dates import later
from xiqiao.core.db import db
from xiqiao.meetings.models import Meeting
from xiqiao.organisation.models import Unit


@pytest.mark.parametrize("months_ago", [0, 1])
def test_cell_asks_for_the_group_until_each_has_a_draft(visitor, in_db, months_ago):
    day = later(today(), months=-months_ago)
    with in_db:
        bare()
        begin(date(2026, 1, 1))
        enable("东一")
    feng = Clerk(visitor("feng"), "/")

    def press_cell():
        return feng.open(*feng.open("/").tree.xpath(f"//td/a[contains(., '：党小组会，{day.month}月')]/@href"))

    for group in ("第二小组", "第一小组"):
        assert "请选择是哪个党小组" in press_cell().press("开始记录", text="学习。", day=str(day)).page
        feng.tick(group).press("开始记录")
    holders = select(Unit.short_name).join(Meeting, Meeting.unit_id == Unit.id).order_by(Meeting.id)
    assert in_db(lambda: db.session.scalars(holders).all()) == ["第二小组", "第一小组"]
    assert press_cell().path == "/meetings/2"
