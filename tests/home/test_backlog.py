"""Work that has piled up stands behind current work, and is never hidden."""

import pytest

from tests.calendar.helpers import published
from tests.matters.telling import accepted, reported
from tests.meetings.helpers import started
from tests.support.actions import give_task
from tests.support.cast import member, unit
from tests.support.days import ago, soon
from tests.support.visitor import links_on
from xiqiao.core.db import db
from xiqiao.matters.reports import similar
from xiqiao.meetings.models import Task
from xiqiao.members.models import Visit
from xiqiao.resources.models import Place, PlaceKind


def current_and_old(browser):
    """Return the dashboard's HTML above and below the heading of the old work."""
    current, _, old = browser.open("/").html.partition("<h3>逾期超过 30 天</h3>")
    return current, old


@pytest.mark.parametrize(
    ("ages", "current_ages", "old_ages"),
    [((200, 1), [1], [200]), ((200, 90, 20, 1), [20, 1], [200, 90]), ((2, 1), [2, 1], [])],
)
def test_late_draft_never_blocks_the_way_to_another(visitor, in_db, ages, current_ages, old_ages):
    with in_db:
        urls = {age: f"/meetings/{started(day=ago(age)).id}/minutes" for age in ages}
    parts = current_and_old(visitor("feng"))
    assert [[age for age in ages if urls[age] in part] for part in parts] == [current_ages, old_ages]


def test_old_tasks_share_a_line_and_mixed_lines_stay_among_current_work(visitor, in_db):
    with in_db:
        meeting = started(day=ago(300))
        for age in (200, 31, 30):
            give_task(meeting, None, Task(text=f"量路{age}", owner_name="冯月好", due_on=ago(age)))
            give_task(meeting, None, Task(text="修灯", owner_name="何炳坤", due_on=ago(age)))
            plan = {"purpose": "慰问", "planned_for": ago(age), "planned_by_name": "冯月好"}
            db.session.add(Visit(member=member("何炳坤"), **plan))
    current, old = current_and_old(visitor("feng"))
    texts = ["量路30", "3 项会议任务未办结", "3 次走访待进行", "您的 2 项会议任务未办结", "量路31", "量路200"]
    assert [[text for text in texts if text in part] for part in (current, old)] == [texts[:3], texts[3:]]
    assert "（其中 4 项逾期超过 30 天） 已逾期 200 天" in visitor("lin").open("/town").words


@pytest.mark.both_engines
def test_old_matters_keep_their_number_on_the_dashboards_of_village_and_office(visitor, in_db):
    with in_db:
        for age in (400, 31):
            accepted(reported(), title=f"灯{age}").due_on = ago(age)
    office = visitor("zhou")
    assert "2 件事逾期未办" in current_and_old(office)[1]
    with in_db:
        accepted(reported(), title="灯30").due_on = ago(30)
    assert "3 件事逾期未办" in current_and_old(office)[0]
    assert "灯30、灯400、灯31（其中 2 项逾期超过 30 天） 已逾期 400 天" in office.open("/").words
    current, old = current_and_old(visitor("wen"))
    assert "灯30" in current
    assert "2 件事项待您办理" in old
    assert "/matters?only=own_old" in old


def test_every_open_report_can_be_joined(person, monkeypatch):
    monkeypatch.setattr(similar, "MOST_COMPARED", 5)
    first, *others = (reported() for _ in range(22))
    assert set(similar.joinable_to(first, person("wen"))) == set(others)


def test_content_search_links_to_all_matching_matters(visitor, in_db):
    in_db(lambda: [accepted(reported(), title="路灯不亮") for _ in range(6)])
    office = visitor("zhou")
    (link,) = links_on(office.open("/search?words=路灯"), "/matters?")
    assert office.open(link).words.count("路灯不亮") == 6


def test_place_says_when_more_bookings_follow(visitor, in_db):
    with in_db:
        place = Place(name="榕树广场", kind=PlaceKind.SERVICE_CENTRE, unit=unit("西樵镇"), search_key="")
        db.session.add(place)
        db.session.flush()
        place_id = place.id
    for days, has_more in ((range(1, 21), False), ([21], True)):
        with in_db:
            for day in days:
                published(day=soon(day), title="广场宣讲", kinds=("party_lecture",)).place_id = place_id
        words = visitor("zhou").open(f"/places/{place_id}").words
        assert (words.count("广场宣讲"), "以后还有安排" in words) == (20, has_more)
