"""搜索 as a page: hits in their surroundings, filters in the URL, nothing that ends in an error."""

import re
from datetime import date
from urllib.parse import urlencode

from tests.meetings.duties.helpers import final
from tests.meetings.helpers import started
from tests.meetings.searching import written
from tests.support.actions import give_task
from tests.support.cast import account
from xiqiao.core.clock import now
from xiqiao.meetings.models import MeetingState, Task
from xiqiao.meetings.search.results import HITS_PER_PAGE
from xiqiao.meetings.tasks.actions import note_progress


def url(**query) -> str:
    return f"/search?{urlencode(query)}"


def test_search_hit_has_an_escaped_highlighted_excerpt_and_a_link_to_the_agenda_item(visitor, in_db):
    in_db(lambda: written(started("东一"), "审议<b>党费</b>收缴情况，ＡＥＤ已到位"))
    page = visitor("feng").open(url(words="党费 aed"))
    assert "审议&lt;b&gt;<mark>党费</mark>&lt;/b&gt;收缴情况，<mark>ＡＥＤ</mark>已到位" in page
    for words in ('href="/meetings/1#said-', "议题：事项", "<p>东一，"):
        assert words in page


def test_a_search_has_at_most_sixty_characters_and_eight_words(visitor):
    for longest, more, sentence in (
        ("党" * 30 + "a" * 30, "党", "最多 60 个字"),
        ("1 2 3 4 5 6 7 8", " 9", "最多找 8 个词"),
    ):
        visitor("feng").open(url(words=longest))
        assert sentence in visitor("feng").open(url(words=longest + more), status=422)


def test_meeting_search_results_can_be_filtered_by_year_and_state(visitor, in_db):
    with in_db:
        written(final("东一", date(2025, 5, 8)), "学习")
        written(final("西一", date(2024, 5, 8), state=MeetingState.VOID), "学习")
    lin = visitor("lin")
    for filters, keys in (({}, ["1"]), ({"year": 2024}, []), ({"state": "void"}, ["2"])):
        assert re.findall(r"/meetings/(\d)#", lin.open(url(words="学习", **filters)).html) == keys, filters


def test_global_search_lists_minutes_after_title_matches(visitor, begin):
    begin(headings=["村口路灯"])
    assert re.search("反映一件事.*十一月党员大会", visitor("feng").open("/find?words=路灯").words)


def test_search_hit_in_a_progress_note_links_to_its_task(visitor, in_db):
    with in_db:
        note_progress(
            give_task(started(title="青石板"), None, Task(text="把路量好", owner_name="何某")),
            "余下二百米",
            by=account("feng"),
            at=now(),
        )
    feng = visitor("feng")
    page = feng.open(url(words="余下二百米"))
    assert 'href="/tasks/1"' in page
    assert "任务进展：把路量好" in page
    assert "<mark>余下二百米</mark>" in page
    apart = feng.open(url(words="青石板 余下二百米"))
    assert "没有一处同时写到这几个词" in apart
    (beside,) = (link["href"] for link in apart.document.all("a") if "/meetings?search=" in link.get("href", ""))
    assert 'href="/meetings/1"' in feng.open(beside)


def test_pagination_keeps_the_search_query(visitor, in_db):
    with in_db:
        written(started("东一"), *["修路"] * (HITS_PER_PAGE + 1))
    page = visitor("feng").open(url(words="修路", state="draft"))
    assert page.html.count("<mark>修路</mark>") == HITS_PER_PAGE
    (link,) = [link["href"] for link in page.document.all("a") if link.get("rel") == "next"]
    assert visitor("feng").open(link).html.count("<mark>修路</mark>") == 1
