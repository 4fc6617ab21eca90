"""Themes and kinds of events, written by the office."""

import re

from tests.calendar.helpers import drawn_up, loaded, published
from tests.support.actions import plan_event
from tests.support.cast import one, unit
from tests.support.log import logged
from xiqiao.calendar.models import EventState, Kind, Theme, Whose
from xiqiao.calendar.themes.queries import kind_of, kinds, kinds_by_ids, themes
from xiqiao.core.db import db


def test_theme_can_be_added_and_edited_but_not_duplicated(visitor, ids):
    zhou, path = visitor("zhou"), "/calendar/themes/new"
    values = {"name": "学榜样", "sign": "榜", "palette": "rose", "position": 5, "since_year": 2026}
    refusal = zhou.fill_in(path, status=422, **values | {"palette": None, "sign": "学榜样"})
    assert ("请选择颜色" in refusal, "最多两个字" in refusal) == (True, True)
    zhou.fill_in(path, **values, until_year="2026", needs_teaching="y")
    theme = themes()[0]
    assert theme == one(Theme, **values, needs_teaching=True)
    assert logged(about=theme)[0].startswith("周小敏维护了主题 学榜样")
    assert [theme in themes(year) for year in (2025, 2026, 2027)] == [False, True, False]
    zhou.fill_in(f"/calendar/themes/{theme.id}", since_year=2020, until_year="2021")
    assert "学榜样（榜） 2020年至2021年" in zhou.open("/calendar/themes").words
    assert "已有这个名称" in zhou.fill_in(path, status=422, **values)
    assert "早于开始的年份" in zhou.fill_in(path, status=422, **{**values, "name": "x", "until_year": "2025"})
    old = f"/calendar/themes/{ids['theme_id']}"
    early, late = zhou.open(old), zhou.open(old)
    zhou.fill_in(old)  # unchanged, which makes no page stale
    zhou.submit(early, old, status=303, explanation="先改的")
    conflict = zhou.submit(late, old, status=409, explanation="后改的")
    assert ("先改的" in conflict, len(logged(about=one(Theme, name="主题党日")))) == (True, 1)


def test_office_can_add_and_deactivate_an_event_kind(visitor):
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
    assert logged(about=kind)[1:] == ["周小敏维护了活动类别 学习沙龙{'在用': ['是', '否']}"]


def test_activity_asks_for_its_theme_instead_of_taking_that_of_an_earlier_one(visitor):
    published(theme="传红色经典", kinds=("activity",))
    values = {"kinds": [kind_of("activity").id], "title": "迎春写春联", "starts": "9:00"}
    feng = visitor("feng")
    page = feng.open("/calendar/events/new")
    refusal = feng.submit(page, f"/calendar/events/new?unit={unit('东一').id}", status=422, **values)
    assert "请选择主题" in refusal
    assert re.search(r"<details open>\s*<summary>主题", refusal.html)


def test_draft_that_is_refused_for_its_theme_shows_the_form_that_changes_it(visitor):
    event = plan_event(drawn_up(theme="游红色西樵", kinds=("activity",), title="迎春写春联", place_words="祠堂"))
    db.session.commit()
    feng, path = visitor("feng"), f"/calendar/events/{event.id}"
    refusal = feng.fill_in(path, f"{path}/publication", status=422)
    assert "或者换一个主题" in refusal
    assert refusal.form(f"{path}/edit")["fields"]["placed"] == "0:祠堂"
    feng.submit(refusal, f"{path}/edit", status=303, theme_id=one(Theme, name="传红色经典").id)
    feng.fill_in(path, f"{path}/publication")
    event = loaded(event.id)
    assert (event.state, event.title, event.place_words) == (EventState.PUBLISHED, "迎春写春联", "祠堂")
