"""A plan from above becomes drafts; what was touched since is nobody's to overwrite; a batch goes back as it came."""

import io
import re
from datetime import date, timedelta
from pathlib import Path

import pytest
from sqlalchemy import func, select

from tests.actions import cancel_event, move_event, publish_event
from tests.batches import actions, confirmed, outcomes, rolled_back
from tests.calendar.conftest import loaded
from tests.calendar.feeds import CANCELLED, at, event
from tests.cast import account, one
from tests.imports.books import book
from tests.imports.staged import reasons, staged_rows, taken_in
from xiqiao.accounts.grant_queries import with_grants
from xiqiao.calendar.act_models import ActKind
from xiqiao.calendar.acts import store_act, take_back
from xiqiao.calendar.date_format import time_text
from xiqiao.calendar.event_actions import take_back_event
from xiqiao.calendar.feeds import as_feed_event
from xiqiao.calendar.ical import render_feed
from xiqiao.calendar.importer import drafts_to_publish, lines_of_plan
from xiqiao.calendar.models import Event, EventState
from xiqiao.calendar.queries import WHOLE_EVENTS
from xiqiao.calendar.series_upkeep import provisional_corrections
from xiqiao.core.clock import now, today
from xiqiao.core.db import db
from xiqiao.core.exceptions import RuleBroken
from xiqiao.imports.exports import list_workbook
from xiqiao.imports.importers import Action, importers
from xiqiao.imports.models import Batch
from xiqiao.imports.roll_backs import traces_of
from xiqiao.imports.sentences import WHICH_YEAR
from xiqiao.imports.staging import read_batch

#: Plans typed after public ones.
PLANS = Path(__file__).parent / "plans"
HEAD = ["标题", "日期", "开始时间", "结束时间", "地点", "主题", "承办单位", "参加范围", "联系人", "内容"]
TALK = [
    "专题学习会",
    "2026-12-8",
    "9:00",
    "11:00",
    "樵山文化中心",
    "做红色达人",
    "",
    "各支部书记",
    "党建办",
    "带笔记本",
]
WALK = ["红色研学", "2026年12月12日", "", "", "西樵山北门", "游红色西樵", "樵东村", "", "", ""]


@pytest.fixture
def take_in(context):
    def make(content, name="计划.xlsx"):
        """`content`: a file, or the rows of a table."""
        content = book(content, sheet="计划") if isinstance(content, list) else content
        return taken_in(content, name, "events")

    return make


def event_called(title):
    return loaded(one(Event, title=title).id)


def test_a_table_becomes_drafts_with_what_has_no_field_of_its_own_in_the_content(take_in):
    batch = take_in([HEAD, TALK, WALK])
    assert outcomes(batch) == [("专题学习会", Action.NEW), ("红色研学", Action.NEW)]
    confirmed(batch)
    talk, walk = event_called("专题学习会"), event_called("红色研学")
    assert (talk.state, talk.day, talk.place_label, talk.theme.name) == (
        EventState.DRAFT,
        date(2026, 12, 8),
        "樵山文化中心",
        "做红色达人",
    )
    assert (talk.content, talk.contact, talk.unit.short_name) == ("带笔记本\n参加范围：各支部书记", "党建办", "西樵镇")
    assert (walk.is_whole_day, walk.unit.short_name, walk.day) == (True, "樵东村", date(2026, 12, 12))


def test_the_same_plan_again_changes_nothing_and_a_mended_one_updates_its_drafts(take_in):
    confirmed(take_in([HEAD, TALK]))
    assert outcomes(take_in([HEAD, TALK])) == [("专题学习会", Action.SAME)]
    assert actions(take_in([HEAD, [*TALK[:8], "组织办", TALK[9]]])) == [Action.UPDATE], "another contact"
    assert actions(take_in([HEAD, [*TALK[:5], "游红色西樵", *TALK[6:]]])) == [Action.UPDATE], "another theme"
    later = [*TALK[:2], "14:30", "16:00", "听音湖广场", *TALK[5:8], "长" * 21]
    batch = take_in([HEAD, later])
    (row,) = staged_rows(batch)
    assert (row.action, row.changed["时间"]) == (
        Action.UPDATE,
        ["2026年12月8日（周二）09:00–11:00", "2026年12月8日（周二）14:30–16:00"],
    )
    confirmed(batch)
    talk = event_called("专题学习会")
    assert row.changed["地点"] == ["樵山文化中心", "听音湖广场"]
    assert (talk.version, talk.place.name, talk.place_words, talk.contact) == (2, "听音湖广场", "", "党建办")
    assert talk.content.endswith("联系人：" + "长" * 21)
    assert actions(take_in([HEAD, later])) == [Action.SAME]
    rolled_back(batch)
    assert outcomes(take_in([HEAD, TALK])) == [("专题学习会", Action.SAME)]


def test_an_update_keeps_the_theme_and_kind_that_its_row_does_not_name(take_in):
    confirmed(take_in([HEAD, [*TALK[:5], "游红色西樵、党课", *TALK[6:]]]))
    confirmed(take_in([HEAD, [*TALK[:5], "", *TALK[6:8], "组织办", TALK[9]]]))
    talk = event_called("专题学习会")
    assert (talk.contact, talk.theme.name, talk.kinds[0].name) == ("组织办", "游红色西樵", "党课")
    (row,) = staged_rows(take_in([HEAD, [*TALK[:5], "支委会", *TALK[6:8], "", TALK[9]]]))
    assert row.changed == {"类别": ["党课", "支委会"]}


@pytest.mark.parametrize("action", ["publish", "move"])
def test_what_was_touched_since_is_a_conflict_and_stands_against_taking_the_batch_back(take_in, action):
    batch = take_in([HEAD, TALK])
    confirmed(batch)
    event = event_called("专题学习会")
    if action == "publish":
        publish_event(event, by=account("lin"))
    else:
        move_event(event, event.starts_at.replace(hour=2), event.ends_at, "", by=account("lin"))
    db.session.commit()
    again = take_in([HEAD, [*TALK[:2], "8:00", "9:30", *TALK[4:]]])
    assert "已经发布或改过" in reasons(again)
    with pytest.raises(RuleBroken, match="导入之后又有改动"):
        rolled_back(db.session.get(Batch, batch.id))
    if action == "publish":
        take_back_event(event, by=account("lin"), at=now())
        db.session.commit()
        corrected = take_in([HEAD, [*TALK[:2], "8:00", "9:30", *TALK[4:]]])
        assert outcomes(corrected) == [("专题学习会", Action.UPDATE)]
        rolled_back(db.session.get(Batch, batch.id))


def test_a_plan_that_was_published_is_taken_back_after_its_publication(take_in):
    batch = take_in([HEAD, TALK])
    confirmed(batch)
    events = db.session.execute(select(Event.id, Event.unit_id).where(Event.batch_id == batch.id)).all()
    act = store_act(
        ActKind.PUBLISH,
        [(key, unit_id) for key, unit_id in events],
        title="计划",
        by=account("lin"),
        at=now(),
        asked={},
    )
    (sentence,) = importers()["events"].why_not_undo(traces_of(batch))
    assert sentence == "1 项已经发布，请先在“一起办的”撤回发布。"
    take_back(act, by=account("lin"), at=now())
    rolled_back(batch)


def test_a_batch_is_taken_back_whole(take_in):
    old_values = db.session.scalar(select(func.count(Event.id)))
    batch = take_in([HEAD, TALK, WALK])
    confirmed(batch)
    rolled_back(batch)
    assert db.session.scalar(select(func.count(Event.id))) == old_values


def test_a_revised_plan_moves_what_it_puts_off_and_names_what_it_leaves_out(take_in):
    others = [[f"义诊{number}", f"2026-12-{number}"] for number in (20, 21)]
    revised = [[TALK[0], "2026-12-15", *TALK[2:]], *others]
    confirmed(take_in([HEAD, TALK, WALK, *others]))
    batch = take_in([HEAD, *revised])
    assert outcomes(batch) == [
        ("专题学习会", Action.UPDATE),
        ("义诊20", Action.SAME),
        ("义诊21", Action.SAME),
        ("红色研学", Action.ABSENT),
    ]
    confirmed(batch)
    assert event_called("专题学习会").day == date(2026, 12, 15)
    walk = event_called("红色研学")
    walk.teaching = "宣誓"
    publish_event(walk)
    cancel_event(walk, "停办")
    assert actions(take_in([HEAD, *revised])) == [Action.SAME] * 3, "nobody misses what is cancelled"
    rolled_back(batch)
    assert event_called("专题学习会").day == date(2026, 12, 8)


def test_the_nearest_row_of_a_revised_plan_takes_the_event(take_in):
    confirmed(take_in([HEAD, TALK, ["学习", "2027-5-20"]]))
    batch = take_in([HEAD, TALK, ["学习", "2027-4-1"], ["学习", "2027-5-22"]])
    assert actions(batch) == [Action.SAME, Action.NEW, Action.UPDATE]


def test_another_plan_neither_takes_over_an_event_called_alike_nor_misses_the_others(take_in):
    others = [[f"义诊{number}", f"2026-12-{number}"] for number in (20, 21)]
    confirmed(take_in([HEAD, TALK, *others]))
    batch = take_in([HEAD, [TALK[0], "2026-12-15", *TALK[2:]], others[0], ["读书会", "2026-12-22"]])
    assert outcomes(batch) == [("专题学习会", Action.NEW), ("义诊20", Action.SAME), ("读书会", Action.NEW)]


def test_the_preview_says_when_where_and_for_whom(take_in):
    (walk,) = staged_rows(take_in([HEAD, WALK]))
    told = [walk.changed[label][1] for label in ("时间", "地点", "参加")]
    assert told == ["2026年12月12日（周六）全天", "西樵山北门", "樵东村党员"]
    rows = [["标题", "日期", "责任部门"], ["全镇党员大会", "2026-12-8", "党建办"]]
    (meeting,) = staged_rows(take_in(rows))
    assert [meeting.changed[label][1] for label in ("承办", "参加")] == ["党建办", "全镇党员"]


@pytest.mark.parametrize(
    ("change", "sentence"),
    [
        ({6: "没有这个单位"}, "没有找到承办单位"),
        ({3: "8:00"}, "结束时间不晚于开始时间"),
        ({0: "很" * 61}, "标题最多 60 个字"),
        ({0: "很" * 60, 1: "2027年1月1日至12月1日"}, "最长半年"),
    ],
)
def test_what_cannot_be_an_event_is_a_conflict_with_its_reason(take_in, change, sentence):
    row = [change.get(place, cell) for place, cell in enumerate(TALK)]
    batch = take_in([HEAD, row])
    assert sentence in reasons(batch)
    assert Action.NEW not in {action for _, action in outcomes(batch)}


def test_the_kind_is_told_by_the_title_and_the_theme_by_the_kind(take_in):
    head, year = ["标题", "日期", "承办单位", "主题"], today().year + 1
    rows = [
        ["1月主题党日", f"{year}-1-5", "东一", None],
        ["第一季度党员大会", f"{year}-1-6", "东一", None],
        ["支委会", f"{year}-1-7", "东一", None],
        ["民主生活通气会", f"{year}-1-8", "东一", "组织生活会"],
        ["义诊", f"{year}-1-9", "东一", None],
        ["端午义诊", f"{year}-1-10", "东一", "三会一课、党课"],
    ]
    batch = take_in([head, *rows])
    said = [(row.changed["类别"][1], row.changed["主题"][1]) for row in staged_rows(batch)]
    assert [kind for kind, _ in said] == ["主题党日", "支部党员大会", "支委会", "组织生活会", "群众性活动", "党课"]
    assert (said[0][1], said[5][1]) == ("主题党日", "三会一课")
    assert not [row for row in staged_rows(batch) if "请核对" in str(row.changed)]
    confirmed(batch)
    assert [kind.key for kind in event_called("第一季度党员大会").kinds] == ["members_meeting"]


def test_the_heading_of_a_list_tells_the_kind_only_if_it_names_one(take_in):
    for heading, kind in (("党课", "党课"), ("党课和主题党日", "群众性活动")):
        rows = [[f"2027年{heading}计划"], ["标题", "日期", "类别"], ["学习", "3月5日"], ["学习", "3月5日", "支委会"]]
        assert [row.changed["类别"][1] for row in staged_rows(take_in(rows))] == [kind, "支委会"]


def test_the_download_has_what_was_imported_and_the_next_step_counts_its_drafts(take_in, app):
    rows = [["研学", "2029年3月5日至7日", "听音湖广场", "东一"], ["义诊", "2029-3-9"], ["读书", "2029-3-10"]]
    batch = confirmed(take_in([["标题", "日期", "地点", "承办单位"], *rows]))
    publish_event(cancelled := event_called("读书"))
    cancel_event(cancelled, "停办")
    lines = lines_of_plan(2029, with_grants(account("lin"), today()))
    assert [(line["last_day"], line["place"]) for line in lines] == [(date(2029, 3, 7), "听音湖广场"), (None, "")]
    with app.test_request_context():
        assert [step.title for step in drafts_to_publish(batch)] == ["去发布这 2 项草稿"]


def test_a_day_that_is_over_or_far_off_is_to_be_checked(take_in):
    days = [today() - timedelta(days=1), date(today().year + 2, 1, 1), today(), date(today().year + 1, 12, 31)]
    rows = [["党课", str(day)] for day in days]
    first, second, *others = staged_rows(take_in([["标题", "日期"], *rows]))
    assert "已经过去" in first.changed["请核对"][1]
    assert "还很远" in second.changed["请核对"][1]
    assert ["请核对" in row.changed for row in others] == [False, False]


YEARLY = [
    ["时间", "活动名称", "地点", "责任单位"],
    ["3月5日", "学雷锋", "东一大榕树", "东一"],
    ["7月1日 9:00", "重温入党誓词", "镇委党校", None],
    ["2027.9.10-2027.9.12", "研学", None, None],
    ["10月1日至3日", "值守", None, None],
    ["1月", "主题党日", None, None],
]
DAYS = ["2027年3月5日（周五）全天", "2027年7月1日（周四）09:00–11:00", "2027年9月10日（周五）至9月12日 周日，全天",
        "2027年10月1日（周五）至10月3日 周日，全天"]  # fmt: skip


def test_a_years_plan_has_its_year_in_the_title_and_days_under_the_time(take_in):
    for rows, name in (([["西樵镇2027年党建工作活动计划表"], *YEARLY], "计划.xlsx"), (YEARLY, "2027年计划.xlsx")):
        read = staged_rows(take_in(rows, name))
        assert [row.action for row in read] == [Action.NEW] * 5, name
        assert [row.changed["时间"][1] for row in read[:4]] == DAYS
        assert "只写“1月”" in read[4].row_findings[0].sentence


def test_a_plan_without_places_can_be_published(take_in):
    batch = take_in((PLANS / "no-place.xlsx").read_bytes(), "no-place.xlsx")
    confirmed(batch)
    keys = db.session.scalars(select(Event.id).where(Event.batch_id == batch.id).order_by(Event.day)).all()
    for key in keys:
        publish_event(loaded(key), by=account("lin"))
    found = [loaded(key) for key in keys]
    assert [event.day for event in found] == [date(2027, month, 20) for month in range(1, 13)]
    assert {time_text(event) for event in found} == {"15:00–16:30"}
    for each in found:
        each.place_words = "党员活动室"
    db.session.commit()
    rows = staged_rows(take_in((PLANS / "no-place-revised.xlsx").read_bytes(), "no-place-revised.xlsx"))
    (other,) = [row for row in rows if row.action is not Action.SAME]
    assert (len(rows), other.title, other.action) == (12, "春耕服务日", Action.CONFLICT)
    assert "2027年3月20日（周六）15:00–16:30 → 2027年3月19日（周五）15:00–16:30" in other.changed["原因"][1]


def test_days_beside_their_months_and_deadlines_are_read(take_in):
    rows = staged_rows(take_in((PLANS / "first-friday.xlsx").read_bytes(), "first-friday.xlsx"))
    first = [1, 5, 5, 2, 7, 4, 2, 6, 3, 1, 5, 3]
    assert [row.changed["时间"][1] for row in rows] == [
        f"2027年{month}月{day}日（周五）15:00–17:00" for month, day in enumerate(first, 1)
    ]
    batch = take_in((PLANS / "deadlines.xlsx").read_bytes(), "deadlines.xlsx")
    assert not batch.questions
    confirmed(batch)
    for title, day, last, words in (
        ("图书室编码上架", (5, 1), (5, 31), "时间：5月前完成"),
        ("迎春晚会和露天电影", (2, 1), (2, 5), "时间：2月份(春节前)"),
        ("读书月", (6, 1), (7, 31), ""),
        ("国庆文艺演出", (9, 1), (9, 30), "时间：9月文化周期间"),
    ):
        event = event_called(title)
        assert (event.day, event.last_day, event.content) == (date(2027, *day), date(2027, *last), words), title
        assert event.has_open_day, title


def test_the_year_is_asked_once_where_nothing_says_it(visitor, in_db):
    lin = visitor("lin")
    lin.fill_in("/imports/events/new", file=(io.BytesIO(book(YEARLY, sheet="计划")), "计划.xlsx"))
    with in_db:
        key = one(Batch).id
        read_batch(key)
        batch = db.session.get_one(Batch, key)
        assert actions(batch).count(Action.ERROR) == 4
    page = lin.open(f"/imports/batches/{key}")
    assert WHICH_YEAR in page
    lin.submit(page, f"/imports/batches/{key}/answers", unit_0="2027年")
    with in_db:
        read_batch(key)
        batch = db.session.get_one(Batch, key)
        assert [row.changed["时间"][1] for row in staged_rows(batch)[:4]] == DAYS


def test_an_unknown_theme_is_said_and_never_taken_for_known(take_in):
    (row,) = staged_rows(take_in([HEAD, [*TALK[:5], "上级的主题", *TALK[6:]]]))
    told, instead = row.changed["主题"]
    assert told == "上级的主题"
    assert re.fullmatch("没有这个主题，先按“.+”，请核对", instead)


def test_two_sessions_of_a_day_are_two_events_in_any_order(take_in):
    head = ["标题", "日期", "开始时间"]
    early, late = (["走进企业", "2026-12-8", hour] for hour in ("9:30", "14:30"))
    confirmed(take_in([head, late]))
    batch = take_in([head, late, early, early])
    assert [action for _, action in outcomes(batch)] == [Action.SAME, Action.NEW, Action.CONFLICT]
    confirmed(batch)
    for rows in ([early, late], [late, early]):
        batch = take_in([head, *rows])
        assert [action for _, action in outcomes(batch)] == [Action.SAME, Action.SAME]
    moved = [[*each[:1], "2026-12-15", each[2]] for each in (early, late)]
    batch = take_in([head, *moved])
    targets = [row.target_id for row in staged_rows(batch) if row.target_id]
    assert len(targets) == len(set(targets))


def test_two_events_of_another_calendar_that_say_the_same_stay_two(take_in):
    twins = render_feed("别处", [event(1, title="值守"), event(2, title="值守")])
    confirmed(take_in(twins, "计划.ics"))
    assert outcomes(take_in(twins, "计划.ics")) == [("值守", Action.SAME)] * 2
    assert "已取消，没有导入" in reasons(take_in(render_feed("别处", [CANCELLED]), "计划.ics"))


def test_our_own_calendar_comes_back_as_nothing_new(take_in):
    query = (
        db.session.scalars(select(Event).options(*WHOLE_EVENTS).where(Event.state != EventState.DRAFT)).unique().all()
    )
    batch = take_in(render_feed("东一", [as_feed_event(event, "") for event in query]), "东一.ics")
    assert {action for _, action in outcomes(batch)} == {Action.SAME}
    assert len(staged_rows(batch)) == len(query)


OPEN = [
    ["2027年党建工作计划"],
    ["时间", "工作内容", "具体时间"],
    ["4月第一周", "清明祭英烈", None],
    ["国庆期间", "走访老党员", None],
    ["5月", "义诊", "14:30-16:00"],
    ["上半年", "暑期课堂", None],
]


def test_a_day_that_a_plan_leaves_open_stays_provisional_until_somebody_sets_it(take_in):
    batch = take_in(OPEN)
    rows = staged_rows(batch)
    assert [row.action for row in rows] == [Action.NEW] * 4
    assert rows[0].changed["时间"][1] == "2027年4月1日至7日（日子待定）"
    assert "只写“4月第一周”" in rows[0].row_findings[0].sentence
    assert rows[0].row_findings[0].label == "时间", "it stands below when the event is"
    assert rows[3].changed["时间"][1] == "2027年1月至6月（日子待定）"
    confirmed(batch)
    grave, doctors = event_called("清明祭英烈"), event_called("义诊")
    assert (grave.is_provisional, doctors.is_whole_day, doctors.content) == (True, True, "时间：14:30-16:00")
    over = [grave.id in provisional_corrections(date(2027, 4, day))[False] for day in (7, 8)]
    assert over == [False, True], "any day until the last may be meant"

    again = take_in(OPEN)
    assert actions(again) == [Action.SAME] * 4
    lines = lines_of_plan(2027, with_grants(account("lin"), today()))
    assert {line["title"]: line["day"] for line in lines}["清明祭英烈"] == "2027年4月1日至2027年4月7日之间"
    ours = staged_rows(take_in(list_workbook(importers()["events"], lines)))
    assert {(row.action, *row.row_findings) for row in ours} == {(Action.SAME,)}, (
        "nothing is to be done about our own plan"
    )
    move_event(grave, *(at(4, 3, hour).replace(year=2027) for hour in (9, 11)), "", by=account("lin"))
    assert not grave.is_provisional


def test_a_plan_that_sets_the_day_takes_the_provisional_one_back_and_forth(take_in):
    confirmed(take_in(OPEN[:3]))
    batch = take_in([*OPEN[:2], ["4月2日", "清明祭英烈", "9:00"]])
    assert actions(batch) == [Action.UPDATE]
    confirmed(batch)
    assert not event_called("清明祭英烈").is_provisional
    rolled_back(batch)
    assert event_called("清明祭英烈").is_provisional
