"""已录上级平台: which records are listed, in which order, and what a tick leaves behind."""

import re
from datetime import date

from tests.meetings.duties.helpers import final
from tests.meetings.helpers import loaded
from tests.support.log import logged
from xiqiao.core.paging import PAGE_SIZE
from xiqiao.meetings.models import MeetingState, Source

PAGE = "/duties/platform"
DAY = date(2025, 5, 9)


def test_upper_platform_page_shows_pending_records_oldest_first_and_others_newest_first(visitor, in_db):
    def listed(person, query=""):
        return "".join(re.findall(r'href="/meetings/(\d)"', person.open(PAGE + query).html))

    with in_db:
        for unit, day in (("东一", 9), ("第一小组", 8), ("西一", 7)):
            final(unit, DAY.replace(day=day))
        final("东一", DAY, state=MeetingState.ARCHIVED)
        final("东一", DAY, state=MeetingState.DRAFT)
        final("东一", DAY, source=Source.PLATFORM)
    feng = visitor("feng")
    assert (listed(feng), listed(visitor("lin"))) == ("214", "3214")
    assert listed(feng, "?number=2") == ""
    assert "没有勾选会议记录" in feng.post(PAGE, chosen=3)
    assert "已勾选 3 份" in feng.open(feng.fill_in(PAGE, chosen=[1, 2, 4]).location)
    assert (listed(feng), listed(feng, "?ticked=y")) == ("", "412")
    assert feng.fill_in(f"{PAGE}?ticked=y", PAGE, chosen=1, act="undo").location == f"{PAGE}?ticked=y"
    assert "已取消 1 份" in feng.open(PAGE)
    assert (listed(feng), listed(feng, "?ticked=y")) == ("1", "42")
    assert in_db(lambda: [loaded(key).on_platform_by_name for key in (1, 2)]) == ["", "冯月好"]
    assert in_db(lambda: logged("meeting.o"))[2:] == [
        "冯月好勾选会议 会议 已录上级平台",
        "冯月好取消会议 会议 已录上级平台的勾选",
    ]


def test_ticking_the_whole_list_is_refused_if_it_has_a_later_record(visitor, in_db):
    with in_db:
        for _ in range(PAGE_SIZE + 1):
            final("东一", DAY)
    feng = visitor("feng")
    old_page = feng.open(PAGE)
    in_db(lambda: final("东一", DAY))
    feng.submit(old_page, PAGE, status=303, chosen=1)  # the list is as long as before
    assert "情况有变化" in feng.submit(old_page, PAGE, status=409, everything=PAGE_SIZE + 1)
    assert len(in_db(lambda: logged("meeting.on_platform"))) == 1
    assert f"已勾选 {PAGE_SIZE + 1} 份" in feng.open(feng.fill_in(PAGE, everything=PAGE_SIZE + 1).location)
