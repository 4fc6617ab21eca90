"""Monthly guides, themes and kinds, written by the office."""

from datetime import date

from tests.actions import plan_event
from tests.calendar.answers import logged
from tests.cast import one
from xiqiao.calendar.catalogue import kinds, kinds_by_ids, themes
from xiqiao.calendar.guides import MonthlyGuide
from xiqiao.calendar.models import Kind, Theme, Whose
from xiqiao.core.db import db


def test_a_guide_is_written_published_and_taken_with_one_tap(visitor, draw_up):
    event = plan_event(draw_up("东一", date(2029, 5, 31), ends="40:00"))
    db.session.commit()
    zhou, feng, path = visitor("zhou"), visitor("feng"), "/calendar/guides/2029/5"
    assert "还没有编写" in zhou.post(f"{path}/publication")
    zhou.fill_in(f"{path}/edit", topic="五月主题", acts="重温誓词")
    feng.open(path, status=404)
    assert ["五月主题" in person.open("/calendar/guides") for person in (zhou, feng)] == [True, False]
    assert "还没有发布" in feng.post(f"/calendar/guides/events/{event.id}")
    zhou.fill_in(path, f"{path}/publication")
    assert "重温誓词" in feng.open(path)
    assert "五月主题" in feng.open("/calendar/month/2029/5")
    feng.fill_in(f"/calendar/events/{event.id}", f"/calendar/guides/events/{event.id}")
    zhou.fill_in(path, f"{path}/withdrawal")
    feng.open(path, status=404)
    assert "重温誓词" in feng.open(f"/calendar/events/{event.id}"), "who took it keeps it"
    zhou.fill_in(path, f"{path}/publication")


def test_a_stale_guide_shows_both_versions_and_one_that_never_was_is_no_fault(visitor):
    zhou, lin, path = visitor("zhou"), visitor("lin"), "/calendar/guides/2029/6/edit"
    early, late = zhou.open(path), lin.open(path)
    zhou.submit(early, path, status=303, topic="周小敏写的", version="7")
    conflict = lin.submit(late, path, status=409, topic="林素芬写的")
    assert "周小敏写的" in conflict
    assert "林素芬写的" in conflict
    lin.submit(conflict, path, status=303)
    db.session.rollback()
    assert one(MonthlyGuide, year=2029, changed_by_name="林素芬").topic == "林素芬写的"


def test_a_theme_is_added_changed_and_not_doubled(visitor, ids):
    zhou, path = visitor("zhou"), "/calendar/themes/new"
    values = {"name": "学榜样", "sign": "榜", "palette": "rose", "position": 5, "since_year": 2026}
    refusal = zhou.fill_in(path, status=422, **values | {"palette": None, "sign": "榜样"})
    assert ("请选择颜色" in refusal, "只能是一个字" in refusal) == (True, True)
    zhou.fill_in(path, **values, until_year="2026", needs_teaching="y")
    theme = themes()[0]
    assert theme == one(Theme, **values, needs_teaching=True)
    assert logged(theme.id, "theme") == ["周小敏：维护了主题 学榜样"]
    assert ["学榜样" in zhou.open(f"/calendar/year/{year}") for year in (2025, 2026, 2027)] == [False, True, False]
    zhou.fill_in(f"/calendar/themes/{theme.id}", since_year=2020, until_year="2021")
    assert "学榜样 2020年至2021年" in zhou.open("/calendar/themes").words
    assert "已有这个名称" in zhou.fill_in(path, status=422, **values)
    assert "早于开始的年份" in zhou.fill_in(path, status=422, **{**values, "name": "x", "until_year": "2025"})
    old = f"/calendar/themes/{ids['theme_id']}"
    early, late = zhou.open(old), zhou.open(old)
    zhou.fill_in(old)  # unchanged, which makes no page stale
    zhou.submit(early, old, status=303, explanation="先改的")
    conflict = zhou.submit(late, old, status=409, explanation="后改的")
    assert ("先改的" in conflict, len(logged(ids["theme_id"], "theme"))) == (True, 1)


def test_a_kind_is_added_and_taken_out_of_use(visitor):
    zhou = visitor("zhou")
    for name in ("学习沙龙", "读书会"):  # each gets a key of its own
        zhou.fill_in("/calendar/themes/kinds/new", name=name, whose="members", position=5)
    kind = one(Kind, name="学习沙龙", whose=Whose.MEMBERS, position=5)
    path = f"/calendar/themes/kinds/{kind.id}"
    page = zhou.open(path)
    zhou.fill_in(path)  # unchanged
    zhou.submit(page, path, status=303, is_active=None)
    zhou.submit(page, path, status=409, position=7)
    assert "学习沙龙" in zhou.open("/calendar/themes")
    assert (kinds()[0].name, kinds_by_ids([kind.id])) == ("读书会", [kind])
    assert logged(kind.id, "event_kind") == ["周小敏：维护了活动类别 学习沙龙"] * 2
