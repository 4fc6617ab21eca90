"""A project ends with its completion, and the days of its plan look ahead from its start."""

from datetime import date

import pytest
from flask_migrate import downgrade, upgrade

from tests.matters.telling import chosen, done, enter, load, planned, snapshot_today
from tests.support.days import soon, stop_clock
from xiqiao.core.clock import at_hour, today
from xiqiao.core.dates import eve, parse_day
from xiqiao.core.db import db
from xiqiao.core.display.formatting import day
from xiqiao.matters.projects.import_cells import parse_milestones, parse_period
from xiqiao.matters.projects.parsing import parse_milestone, parse_plan
from xiqiao.matters.projects.rules import ProjectSnapshot, ProjectState
from xiqiao.operations.schema import MIGRATIONS


def open_milestones(key):
    return [(step.until, step.name) for step in snapshot_today(load(key)).open_milestones]


@pytest.mark.parametrize(
    ("start", "design", "building"),
    [
        (date(2026, 12, 27), date(2027, 3, 31), date(2027, 10, 30)),
        (date(2027, 1, 5), date(2027, 3, 31), date(2027, 10, 30)),
        (date(2027, 7, 1), date(2028, 3, 31), date(2027, 10, 30)),
        (date(2027, 10, 30), date(2028, 3, 31), date(2027, 10, 30)),
    ],
)
def test_date_without_a_year_gets_the_earliest_year_that_puts_it_after_the_start(start, design, building):
    for typed_on in (start, date(2026, 1, 1), date(2030, 1, 1)):
        days = [parse_milestone(line, typed_on, since=start)[0] for line in ("3月 设计", "10月30日 竣工")]
        assert days == [design, building]


def test_start_date_does_not_affect_explicit_years_or_relative_dates():
    typed_on, start = date(2027, 1, 5), date(2027, 3, 1)
    days = [parse_day(text, typed_on, since=start) for text in ("2026-11-30", "明天", "本月20日", "年底")]
    assert days == [date(2026, 11, 30), date(2027, 1, 6), date(2027, 1, 20), date(2027, 12, 31)]
    with pytest.raises(ValueError, match="没有这一天"):
        parse_day("2月29日", typed_on, since=date(2028, 3, 1))


def test_december_milestone_of_a_project_begun_last_year_falls_in_that_year():
    period = {"since": date(2026, 11, 1), "until": date(2027, 3, 31)}
    milestones = parse_milestones("12月 设计；2月 施工", **period, year=2027, today=date(2027, 1, 5))
    assert [on for on, _, _ in milestones] == ["2026-12-31", "2027-02-28"]


@pytest.mark.parametrize("typed_on", [date(2026, 12, 27), date(2027, 1, 5)])
def test_milestones_typed_around_new_year_fall_in_the_new_year(typed_on):
    since, until = parse_period("2027年12月31日", 2026, typed_on)
    milestones = parse_milestones("3月 设计；10月30日 竣工", since=since, until=until, year=2026, today=typed_on)
    assert [on for on, _, _ in milestones] == ["2027-03-31", "2027-10-30"]
    assert parse_period("2027年12月31日", 2026, date(2026, 7, 1))[0] == date(2026, 1, 1)


def test_milestone_needs_an_explicit_year_if_the_inferred_one_breaks_the_date_order():
    start = date(2026, 12, 27)
    period = {"since": start, "until": date(2027, 12, 31)}
    with pytest.raises(ValueError, match="2026年12月31日，比上一行还早"):
        parse_plan(["3月 设计", "12月 验收"], start, **period)
    for lines in (["3月 设计", "2026年12月 立项"], ["10月 竣工", "3月 设计"]):
        assert len(parse_plan(lines, start, **period)) == 2


def test_plan_form_infers_years_from_the_start_and_adds_a_final_milestone(visitor, in_db):
    lin, key, year = visitor("lin"), in_db(lambda: chosen().id), today().year + 1
    enter(lin, key, goal="80 个车位", starts_on=f"{year}-1-5", ends_on="11月30日", lines="6月30日 完成设计")
    assert in_db(lambda: open_milestones(key)) == [(date(year, 6, 30), "完成设计"), (date(year, 11, 30), "完成")]
    assert f"{year}年11月30日前" in lin.open(f"/matters/{key}")
    words = lin.client.get(
        f"/calendar/days/words/planned?_since={today()}&_start=starts_on&ends_on=11-30&starts_on={year}-1-5"
    )
    assert f"{year}年11月30日" in words.text
    enter(lin, key)
    assert in_db(lambda: snapshot_today(load(key)).state) is ProjectState.RUNNING
    lin.fill_in(f"/matters/{key}/plan", ends_on="12月20日", reason="雨季")
    assert in_db(lambda: open_milestones(key)) == [(date(year, 12, 20), "完成")]
    assert day(date(year, 12, 20)) in lin.open(f"/projects/{year}")


def test_replanning_asks_for_the_year_if_a_date_would_fall_in_the_past(lin, in_db):
    path, year = f"/matters/{in_db(lambda: planned().id)}/plan", today().year - 2
    page = lin.fill_in(path, status=422, starts_on=f"{year}-1-1", ends_on="11月30日", lines="3月 设计", reason="顺延")
    assert all(f"会算作{year}年{on}，已经过了" in page for on in ("11月30日", "3月31日"))


@pytest.mark.parametrize("typed_on", [date(2026, 12, 27), date(2027, 1, 5), date(2027, 7, 1)], ids=str)
def test_milestones_without_a_year_get_the_final_year_of_the_plan_whenever_typed(typed_on):
    plan = parse_plan(["3月 设计", "10月30日 竣工"], typed_on, since=typed_on, until=date(2027, 12, 31))
    assert plan == [(date(2027, 3, 31), "设计"), (date(2027, 10, 30), "竣工")]


def test_march_start_date_typed_in_july_needs_an_explicit_year(visitor, in_db, monkeypatch):
    year = today().year + 1
    stop_clock(monkeypatch, at_hour(date(year, 7, 1), 10))
    key = in_db(lambda: chosen().id)
    page = enter(visitor("lin"), key, status=422, goal="80 个车位", starts_on="3月1日", ends_on="11月30日")
    assert f"会算作{year + 1}年3月1日" in page


def test_plan_typed_in_december_asks_for_the_year_of_a_march_milestone(visitor, in_db, monkeypatch):
    year = today().year + 1
    stop_clock(monkeypatch, at_hour(date(year, 12, 27), 10))
    lin, key = visitor("lin"), in_db(lambda: chosen().id)
    plan = {"goal": "80 个车位", "lines": "3月 设计\n10月30日 竣工"}
    assert "“3月 设计”是哪一年的" in enter(lin, key, status=422, ends_on="12月31日", **plan)
    enter(lin, key, ends_on=f"{year + 1}年12月31日", **plan)
    assert in_db(lambda: open_milestones(key))[0] == (date(year + 1, 3, 31), "设计")
    assert f"{year + 1}年3月31日前" in lin.open("/matters")
    assert f"{year + 1}.3.31 设计" in lin.open(f"/projects/{year}/12")


def test_imported_milestone_before_the_start_needs_an_explicit_year():
    period = {"since": date(2026, 12, 1), "until": date(2026, 12, 31), "year": 2026, "today": date(2026, 12, 27)}
    assert parse_milestones("3月 设计", **period) == []
    assert parse_milestones("2026年3月 设计", **period) == [("2026-03-31", "设计", False)]


def test_project_appears_in_year_lists_from_its_start_year_onwards(visitor, in_db, monkeypatch):
    def named(title):
        project = chosen()
        project.title = title
        return project.id

    def titles_on(*paths):
        pages = [lin.open(f"/projects/{path}") for path in paths]
        return [" ".join(title for title in keys if title in page) for page in pages]

    year = today().year + 1
    stop_clock(monkeypatch, at_hour(date(year, 12, 27), 10))
    lin, keys = visitor("lin"), in_db(lambda: {title: named(title) for title in ("凉亭", "球场", "水渠")})
    enter(lin, keys["凉亭"], goal="建成", ends_on="12月31日")
    enter(lin, keys["球场"], goal="建成", starts_on="1月1日", ends_on=f"{year + 1}-12-31", lines="6月 设计\n12月 竣工")
    assert titles_on(year, f"{year}/list", f"{year}/12") == ["凉亭 水渠"] * 3
    assert titles_on(year + 1, f"{year + 1}/list") == ["球场"] * 2
    assert [lin.client.get(f"/projects/{path}").status_code for path in (f"{year + 1}/1", year + 2)] == [404, 404]

    stop_clock(monkeypatch, at_hour(date(year + 1, 1, 5), 10))
    lin = visitor("lin")
    enter(lin, keys["水渠"], goal="建成", ends_on="12月31日")
    lin.fill_in(f"/matters/{keys['凉亭']}/plan", starts_on=f"{year + 1}-2-1", ends_on=f"{year + 1}-6-1", reason="顺延")
    assert titles_on(year, f"{year}/12", year + 1) == ["", "凉亭 水渠", "凉亭 球场 水渠"]


def planned_by_a_release():
    """Return a project whose only milestone, 完成设计, is before its last day."""
    project = planned()
    project.steps.remove(next(step for step in project.steps if step.name == "完工验收"))
    db.session.flush()
    return project


@pytest.mark.long
@pytest.mark.both_engines
def test_upgrade_adds_a_completion_milestone_only_to_running_projects(context):
    keys = [planned_by_a_release().id, done(planned_by_a_release(), "").id, planned().id]
    db.session.commit()
    db.session.remove()
    downgrade(str(MIGRATIONS), "0091")
    upgrade(str(MIGRATIONS))
    design, last_day = (soon(30), "完成设计"), soon(90)
    assert [open_milestones(key) for key in keys] == [
        [design, (last_day, "完成")],
        [],
        [design, (last_day, "完工验收")],
    ]
    added = snapshot_today(load(keys[0])).open_milestones[-1]
    assert added not in ProjectSnapshot(load(keys[0]), on=eve(today()), late_before=today()).milestones


def test_finished_matter_shows_one_banner(visitor, in_db):
    key = in_db(lambda: done(planned()).id)
    lin = visitor("lin")
    assert "”已登记。" in lin.open(enter(lin, key).location)
    page = lin.open(enter(lin, key, text="建成了。", satisfaction="satisfied").location)
    assert ("✓ 已办结" in page, "”已登记。" in page) == (True, False)
