"""提醒: one text to copy, by village, and a mark on the boards of those who still owe the meeting."""

from datetime import timedelta

import pytest

from tests.meetings.conftest import unit_named
from tests.meetings.duties import bare, enable, final
from xiqiao.core.clock import today
from xiqiao.meetings import duty_views as views
from xiqiao.meetings.models import MeetingState
from xiqiao.organisation.models import UnitKind
from xiqiao.organisation.units import create_unit

MONTH = f"{today().year}/{today().month}"


@pytest.fixture
def town(in_db):
    """Three branches owe since this month; nobody else does."""
    with in_db:
        bare()
        enable("东一", "东二", "西一", on=today().replace(day=1))
        return unit_named("西樵镇").id


def test_those_who_lack_a_meeting_are_named_by_village_in_one_text(visitor, town, monkeypatch):
    page = visitor("zhou").open(f"/duties/{town}/party_day/{MONTH}")
    assert "樵东村：东一、东二 樵西村：西一" in page.words
    assert "提醒这 3 个单位" in page
    assert "前完成" in page
    monkeypatch.setattr(views, "today", lambda: today() + timedelta(days=31))
    late = visitor("zhou").open(f"/duties/{town}/party_day/{MONTH}")
    assert "前完成" not in late, "that day is over"


def test_a_reminder_stands_on_the_desk_until_the_meeting_is_held(visitor, town, in_db):
    address = f"/duties/{town}/party_day/{MONTH}"
    zhou, feng = visitor("zhou"), visitor("feng")
    assert "已提醒" not in feng.open("/")
    for _ in range(2):  # the second takes the place of the first
        assert "已提醒 3 个单位" in zhou.open(zhou.fill_in(address, f"{address}/reminder").location)
    assert "周小敏已提醒" in feng.open("/")
    in_db(lambda: final("东一", today(), "party_day", state=MeetingState.DRAFT))
    for address_of_board in ("/", f"/units/{in_db(lambda: unit_named('东一').id)}"):
        board = feng.open(address_of_board).html.partition('class="board"')[2].partition("</table>")[0]
        assert "草稿<br>已提醒" in board, "the draft is opened instead of a second record"
    in_db(lambda: final("东一", today(), "party_day"))
    assert "已提醒" not in feng.open("/")
    assert "下面 3 个单位" in visitor("ashen").open("/log")


def test_a_reminder_of_a_group_stands_on_the_desk_of_its_branch(visitor, town, in_db):
    with in_db:
        founded_on = today().replace(day=1)
        create_unit(UnitKind.PARTY_GROUP, "东一党支部新小组", "东一新小组", unit_named("东一"), founded_on=founded_on)
    address = f"/duties/{town}/group_meeting/{MONTH}"
    visitor("zhou").fill_in(address, f"{address}/reminder")
    assert "周小敏已提醒" in visitor("feng").open("/")
