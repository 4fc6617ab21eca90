"""The views of the calendar: days, weeks, months and years, in every scope, and how much they weigh."""

import re
from datetime import date

import pytest

from tests.calendar.answers import activity
from tests.calendar.helpers import assert_light, events_of, invited, published
from tests.calendar.planning.helpers import SOON
from tests.support.actions import cancel_event
from tests.support.visitor import links_on
from xiqiao.core.clock import today

VIEWS = ("", "/month", "/week", "/year")


def test_calendar_defaults_to_town_events_for_the_office_and_own_events_for_others(visitor):
    published("东二", today(), title="别的支部的会")
    assert visitor("lin").open("/calendar", status=303).location == "/calendar/month"
    assert "别的支部的会" in visitor("lin").open("/calendar/month")
    published("东一", today(), title="本支部的会")
    for view in VIEWS:
        page = visitor("feng").open(f"/calendar{view}")
        assert ("本支部的会" in page, "别的支部的会" in page) == (True, False), view


URLS = {
    "/month/2026/13": 404, "/month/2026/0": 404, "/month/0/5": 404, "/month/1999/12": 404, "/month/2000/1": 200,
    "/month/2100/12": 200, "/month/2101/1": 404, f"/month/{10**30}/1": 404, "/week/2026/2/30": 404, "/week/0/1/1": 404,
    "/week/2100/12/31": 200, "/year/0": 404, "/year/2100": 200, "/day/2026/2/30": 404, "/day/2026/11/5": 200,
    "/month/2026/13/text": 404, f"/events/{10**30}": 404, f"/series/{10**30}": 404, f"/guides/{10**30}/1": 404,
    "/guides/2026/1/edit": 200, "/guides/2026/12/edit": 200,
    "/days/1999": 404, "/guides/1999/1/edit": 404, "/series/new?choose=1": 200, "/manage/copy?choose=1": 200,
    "/guides/2026/0/edit": 404, "/guides/2026/13/edit": 404, f"/themes/{10**30}": 404, "/events/999999": 404,
}  # fmt: skip


def test_calendar_urls_with_impossible_dates_or_ids_return_404(visitor):
    lin = visitor("lin")
    for path, status in URLS.items():
        lin.open(f"/calendar{path}", status=status)


NONSENSE = (
    "scope=%00&theme=99999999999&day=2026-13-45&series=x&number=-5&unit=²",
    "theme=-1&day=2200-12-31&unit=%00",
    "day=1900-1-1&scope=village",
    "scope=town&theme=1&day=２０２６年７月１日",
)


def test_invalid_query_parameters_are_ignored(visitor):
    feng = visitor("feng")
    for path in (*VIEWS, "/day/2026/11/5", "/month/2026/11/text", "/manage", "/events/new"):
        for query in NONSENSE:
            feng.open(f"/calendar{path}?{query}")


@pytest.fixture
def spring(context):
    """Events of 东一 around March 2030, called after their first days. The first is cancelled."""
    cancel_event(published("东一", date(2030, 2, 25), title="第2.25项"), "台风")
    published("东一", date(2030, 2, 28), ends="64:00", title="第2.28项")
    for month, day in ((3, 1), (3, 31), (4, 14), (4, 15)):
        published("东一", date(2030, month, day), title=f"第{month}.{day}项")


def days_in(html):
    return " ".join(re.findall(r"第([\d.]+)项", html))


def test_month_view_lists_the_events_of_the_chosen_day_or_else_upcoming_events(visitor, spring, monkeypatch):
    hebo = visitor("hebo")
    for on, query, days in (
        ((2, 20), "", "2.28 3.1 3.31"),
        ((3, 2), "?day=2030-4-14", "2.28 3.31"),
        ((3, 31), "?day=2030-2-24", "3.31 4.14"),
        ((3, 1), "?day=2030-2-25", "2.25"),
        ((3, 1), "?day=2030-3-2", "2.28"),
        ((3, 1), "?day=2030-3-31", "3.31"),
    ):
        monkeypatch.setattr("xiqiao.calendar.views.today", lambda on=on: date(2030, *on))
        page = hebo.open(f"/calendar/month/2030/3{query}")
        assert [*map(days_in, page.html.split('<h2 id="day">'))] == ["2.25 2.28 3.1 3.31", days], (on, query)
        assert ("</span>主题党日</a>" in page, "cancelled by-signs" in page) == (True, False)
    monkeypatch.setattr("xiqiao.calendar.views.LINES_BESIDE_MONTH", 2)
    assert days_in(hebo.open("/calendar/month/2030/3").html.partition('<h2 id="day">')[2]) == "2.28 3.1"
    page = hebo.open("/calendar/month/2030/3?scope=village&theme=1")
    assert re.findall(r'"turn-to" href="/calendar/month/2030/(\d)\?scope=village&amp;theme=1', page.html) == ["2", "4"]


def test_calendar_list_is_paged_by_up_to_sixty_days_without_gaps(visitor, spring, monkeypatch):
    for most, days, next_day in ((30, "2.25 2.28 3.1 3.31", "04-01"), (2, "2.25 2.28", "03-01")):
        monkeypatch.setattr("xiqiao.calendar.views.LINES_IN_LIST", most)
        page = visitor("hebo").open("/calendar?day=2030-1-30")
        assert days_in(page.html) == days
        assert re.findall(r"day=([\d-]+)[^>]*>(?:更早|以后)", page.html) == ["2029-12-01", f"2030-{next_day}"]


def test_invitation_only_event_is_in_the_personal_plan_but_not_in_the_group_chat_text(visitor):
    published("东一", date(2030, 12, 31), title="第1项", **invited("何炳坤"))
    published("东一", date(2030, 12, 31), title="第2项")
    hebo = visitor("hebo")
    # The page of the text has each entry again, for its picture.
    for path, days in (("year/2030", "1 1 2 2"), ("year/2030?scope=town", "2 2"), ("month/2030/12/text", "2 2")):
        assert days_in(hebo.open(f"/calendar/{path}").html) == days, path
    published("樵西村", date(2030, 12, 30), title="第3项", kinds=("outreach",), **invited("罗耀祥"))
    assert days_in(hebo.open("/calendar/month/2030/12/text?scope=town").html) == "3 2 3 2", "everybody may know of 直联"
    assert (
        "【2030年11月活动安排】樵东村 没有安排活动。" in hebo.open("/calendar/month/2030/11/text?scope=village").words
    )


def test_bulk_move_started_from_a_calendar_entry_includes_only_its_events(visitor, repeat):
    """Under one theme, two branches plan alike, a third something else, three invite people, and one has a series."""
    day = date(2030, 3, 5)
    repeat("西樵镇", units=["东一"], since=day, until=day, starts="15:30")
    for name, title in (("东一", "主题党日"), ("东二", "主题党日"), ("西一", "义诊")):
        published(name, day, title=title)
        published(name, day, title="主题党日", starts="15:00", **invited("谭永福"))
    repeat("西樵镇", units=["东一", "东二"], since=day, until=day, starts="15:45", title="学习")
    zhou = visitor("zhou")
    assert "15:00" in zhou.open("/calendar/day/2030/3/5?scope=town"), "a URL without a circle has all"
    assert "15:00" not in zhou.open("/calendar/day/2030/3/5?number=2")
    lines = links_on(zhou.open(f"/calendar?scope=town&day={day}"), "/calendar/day/2030/3/5")
    acts = [zhou.open(links_on(zhou.open(line), "/calendar/acts/new/move")[0]) for line in lines]
    assert [act.document.text("h1") for act in acts] == [
        "改期：3月5日主题党日，2 个支部",
        "改期：3月5日主题党日，3 个支部",
        "改期：3月5日学习，2 个支部",
    ]


def test_cancelled_branch_event_is_struck_out_in_the_town_views(visitor):
    day, seen = date(2030, 3, 12), "/calendar/month/2030/3"  # the demonstration has nothing then
    cancel_event(published("东二", day, title="取消的清塘"), "台风")
    published("西樵镇", day)
    page = visitor("zhou").open(f"{seen}?scope=town&day={day}")
    assert re.search(r'<li class="chip \w+ cancelled">.*取消的清塘</span>.*（已取消）', page.html)
    assert re.search(r'class="ev".*取消的清塘.*<span class="badge[^>]*>已取消</span>', page.html)
    assert '<span class="sign">已取消</span>' in page


def test_dates_awaiting_a_holiday_notice_are_marked_provisional_in_every_view(visitor, repeat):
    day = date(2030, 3, 5)
    series = repeat("西樵镇", units=["东一", "东二"], since=day, until=day)
    own, feng = events_of(series, "东一")[0], visitor("feng")
    assert "放假安排公布后可能调整" in feng.open(f"/calendar/events/{own.id}")
    for path in ("?day=2030-03-05&scope=mine", "/month/2030/3?day=2030-03-05&scope=town", "/year/2030"):
        assert "（暂定）" in feng.open(f"/calendar{path}"), path


def test_waitlisted_member_sees_a_badge_in_their_personal_calendar(visitor):
    activity("麦小苗", "何炳坤", day=SOON)
    for login, waits in (("mai", False), ("hebo", True)):
        page = visitor(login).open(f"/calendar?scope=mine&day={SOON}")
        assert ('<span class="badge warn">候补</span>' in page) is waits, login


def test_no_link_leads_beyond_the_first_or_last_calendar_year(visitor):
    hebo = visitor("hebo")
    for path, beyond in (
        ("/calendar/month/2100/12", "/month/2101/"),
        ("/calendar/month/2000/1", "/month/1999/"),
        ("/calendar/week/2100/12/30", "/week/2101/"),
        ("/calendar/year/2100", "/year/2101"),
        ("/calendar/days/2100", "/days/2101"),
    ):
        assert beyond not in hebo.open(path).html


def test_calendar_page_with_thirty_events_stays_within_the_size_limit(visitor):
    for number in range(30):
        published(day=date(2030, 3, 1 + number // 2), starts=f"{8 + number % 10}:00", ends="21:00")
    hebo = visitor("hebo")
    page = hebo.open("/calendar?day=2030-3-1")
    assert page.html.count('class="ev"') == 30
    assert_light(hebo, page)


def test_busy_month_view_needs_at_most_ten_select_statements(visitor, statements):
    for number, name in enumerate(("东一", "东二", "西一", "西樵镇") * 3):
        published(name, SOON, title=f"第{number}项")
    for login, scope in (("hebo", "mine"), ("feng", "town"), ("lin", "town")):
        reader, path = visitor(login), f"/calendar/month/{SOON.year}/{SOON.month}?scope={scope}"
        reader.open(path)  # fills the cache
        with statements() as seen:
            reader.open(path)
        assert sum(statement.startswith("SELECT") for statement in seen) <= 10, seen


def test_month_view_marks_a_party_day_regardless_of_its_theme(visitor):
    published("东一", date(2030, 12, 5), theme="三会一课")
    published("东一", date(2030, 12, 6), theme="三会一课", kinds=("members_meeting",))
    html = visitor("hebo").open("/calendar/month/2030/12?scope=town").html
    assert re.findall(r'class="chip \w+ ([^"]*)">.*?<span>(..)<', html) == [
        ("mine party-day", "党日"),
        ("mine", "会议"),
    ]
