"""From a need to the bulletin of a past month, as the pages have it."""

import io
from datetime import date, timedelta
from operator import attrgetter
from urllib.parse import parse_qsl

import pytest
from docx import Document
from openpyxl import load_workbook

from tests.matters import telling
from tests.matters.telling import ago, chosen, done, enter, load, next_step, reported, step_url, unit
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.matters.models import Matter, Track
from xiqiao.matters.project_papers import COLUMNS
from xiqiao.matters.projects import sheet_now

NAME, PHONE = "佘赛花", "13988887777"
SHEET = dict(parse_qsl("theme=交通&reach=两千人&source=镇财政&leader=陈立民&partners=城管办&state=changed&is_public=y"))


def day(days):
    return (today() + timedelta(days=days)).isoformat()


def word_text(person, path):
    document = Document(io.BytesIO(person.client.get(path).data))
    cells = [cell.text for table in document.tables for row in table.rows for cell in row.cells]
    return "\n".join([*(paragraph.text for paragraph in document.paragraphs), *cells])


@pytest.fixture
def candidate(visitor, in_db):
    """The address of a need that wen has proposed, which 佘赛花 had brought."""
    need = in_db(lambda: reported(text=f"市场没有地方停车，打{PHONE}找我", name=NAME, phone=PHONE).id)
    wen, address = visitor("wen"), f"/matters/{need}/proposal"
    assert "on" not in wen.open(address).form(address)["fields"]
    wen.fill_in(address, title="市场没有地方停车", text="几个村都反映")
    return f"/matters/{in_db(lambda: db.session.query(Matter).filter_by(track=Track.PROJECT).one().id)}"


def choose_and_plan(lin, in_db, candidate, **fields):
    key = int(candidate.rsplit("/", 1)[1])
    page = lin.open(candidate)
    lin.submit(page, step_url(in_db, key), status=303, title="市场停车场", text="群众反映集中")
    said = {
        "goal": "新增 80 个车位",
        "ends_on": day(60),
        "lines": f"{day(10)} 完成设计\n{day(50)} 验收",
        "planned": "12.5万",
    }
    return lin.submit(lin.open(candidate), step_url(in_db, key), **said | fields), key


def test_from_a_need_to_the_list_and_a_milestone_in_two_taps(visitor, in_db, candidate):
    lin, wen = visitor("lin"), visitor("wen")
    with in_db:
        load(2).begun_on = date(2020, 1, 1)
    assert [f'"{candidate}#now"' in lin.open(path) for path in ("/projects", "/projects/2020")] == [True, False]
    assert "樵东村 温家兴" in lin.open(candidate)
    need = wen.open("/matters/1")
    assert "报为重点项目" in need
    assert "待筛选" in need
    assert "/proposal" not in need, "it is proposed once"
    planned, key = choose_and_plan(lin, in_db, candidate)
    assert planned.status == 303
    page = wen.open("/projects")
    assert "完成设计" in page
    assert f'href="{candidate}#now"' in page.html
    enter(wen, key)  # nothing to fill in
    assert "验收" in wen.open("/projects")
    assert ("/closing" in (page := wen.open(candidate)), "/naming" in page) == (False, False), "for the office alone"
    for act in ("closing", "naming"):
        assert "由党建办" in wen.open(f"{candidate}/{act}", status=403)
    address = f"{candidate}/progress"
    assert "日期不能在今天以后" in wen.fill_in(address, status=422, on=day(1))
    wen.fill_in(address, spent="1,000元", text="付了设计费。", problem="要补图纸。")
    assert "1000元" in wen.open(candidate)
    told = lin.open(f"/projects/{today().year}/{today().month}")
    assert "完成设计；付了设计费" in told
    assert "要补图纸" in told


def test_a_project_of_last_month_is_planned_with_its_true_days_and_nothing_unfolded(visitor, in_db):
    lin, address = visitor("lin"), "/matters/new/project"
    begun = {"unit_id": str(in_db(lambda: unit("樵东村").id)), "title": "社区食堂改造", "text": "加座位。"}
    page = lin.fill_in(address, on=day(-60), **begun).location
    key = int(page.rsplit("/", 1)[1])
    enter(lin, key, text="群众反映多", on=day(-50))
    plan = {"goal": "加 20 个座位", "ends_on": day(-10), "lines": f"{day(-20)} 完工"}
    enter(lin, key, on=day(-40), **plan)
    sheet = in_db(lambda: sheet_now(load(key)))
    assert sheet.starts_on == ago(40)


def test_what_cannot_be_is_answered_at_its_field_and_nothing_is_lost(visitor, in_db):
    key, lin = in_db(lambda: chosen().id), visitor("lin")
    for field, text, why in (
        ("lines", "改天 完成设计", "请写成"),
        ("lines", f"{day(70)} 验收", "以后，请改其中一个日期"),
        ("planned", "25", "是多少元，还是多少万元"),
    ):
        refused = enter(lin, key, status=422, goal="加车位", ends_on=day(60), **{field: text})
        assert all(words in refused for words in (why, text, "加车位")), text


def test_the_bulletin_of_a_past_month_tells_what_stood_then(visitor, in_db, monkeypatch):
    """Planned in the month before last, late at the end of the last, reached and paid today."""
    last = today().replace(day=1) - timedelta(days=1)

    def told():
        project = telling.planned([(30, "完成设计")])
        for step in project.steps:
            step.since = step.since and last - timedelta(days=40)
            step.done_on = step.done_on and last - timedelta(days=40)
        project.begun_on = last - timedelta(days=40)
        next_step(project.steps).until = last
        return done(project, "").id

    key = in_db(told)
    zhou = visitor("zhou")
    then = word_text(zhou, f"/projects/{last.year}/{last.month}/bulletin.docx")
    assert "共有 1 个项目：滞后 1 个。" in then
    assert f"{last.month}.{last.day} 完成设计\n" in then, "not reached by then"
    now = zhou.open(f"/projects/{today().year}/{today().month}")
    assert "共有 1 个项目：已完成 1 个。" in now
    assert "群众评价" in now
    assert "早于上一步" in enter(zhou, key, status=422, text="好", satisfaction="fairly", on=last)
    enter(zhou, key, text="车位不够。", satisfaction="dissatisfied", remark="走访三十户")
    step = in_db(lambda: attrgetter("text", "remark", "done_on")(load(key).steps[-1]))
    assert step == ("车位不够。", "走访三十户", today())
    assert "不满意" in zhou.open("/projects"), "finished, and not good"
    before = (last - timedelta(days=40)).replace(day=1) - timedelta(days=1)
    assert "清单上还没有项目" in zhou.open(f"/projects/{before.year}/{before.month}")
    monkeypatch.setattr("xiqiao.matters.project_views.today", lambda: date(2026, 3, 1))
    for month, status in (("2026/3", 200), ("2026/4", 404), ("2025/13", 404), ("2027/1", 404)):
        zhou.open(f"/projects/{month}", status)


def test_the_list_has_its_columns_and_nobody_who_brought_a_need(visitor, in_db, candidate):
    lin = visitor("lin")
    choose_and_plan(lin, in_db, candidate, measures=f"打{PHONE}联系", **SHEET)
    year = today().year
    content = lin.client.get(f"/projects/{year}/list.xlsx").data
    rows = [[cell.value or "" for cell in row] for row in load_workbook(io.BytesIO(content)).active]
    assert rows[1] == list(COLUMNS)
    assert rows[2][1:3] == ["市场停车场", "交通"]
    assert rows[2][4:11] == [
        "打139****7777联系",
        "新增 80 个车位",
        "两千人",
        "12.5万元，镇财政",
        "陈立民",
        "东一",
        "城管办",
    ]
    assert (rows[2][13], rows[2][17]) == ("调整", "是")
    told = str(rows)
    told += lin.open(f"/projects/{year}/list").html + word_text(lin, f"/projects/{year}/{today().month}/bulletin.docx")
    assert NAME not in told
    assert PHONE not in told


def test_phones_in_the_place_and_in_steps_are_masked_for_other_readers(visitor, in_db):
    def with_phones():
        project = telling.begun(Track.PROJECT, listed_as="")
        project.place = f"村口，找{PHONE}"
        return done(project, by="lin", sentence=f"联系{PHONE}", remark=f"回电{PHONE}").id

    address = f"/matters/{in_db(with_phones)}"
    assert visitor("lin").open(address).html.count(PHONE) >= 3
    html = visitor("chen").open(address).html
    assert (html.count(PHONE), html.count("139****7777")) == (0, 3)


@pytest.mark.both_engines
def test_projects_are_for_the_office_the_responsible_unit_and_those_below(visitor, in_db):
    key = in_db(lambda: telling.planned().id)
    seen = {
        login: "穗丰市场停车场" in visitor(login).open("/projects") for login in ("zhou", "chen", "wen", "feng", "jie")
    }
    assert seen == {"zhou": True, "chen": True, "wen": True, "feng": True, "jie": False}
    assert "旧厂房" not in visitor("feng").open(f"/matters/{key}"), "what the need was told in"
    assert "穗丰市场停车场" not in visitor("feng").open("/matters?words=旧厂房")
    visitor("jie").open(f"/matters/{key}", status=404)
    visitor("wen").open(f"/matters/{key}/plan", status=403)
    assert "调整计划" not in visitor("wen").open(f"/matters/{key}")


def test_the_step_of_the_first_plan_is_no_way_for_the_responsible_unit_to_change_it(visitor, in_db):
    key = in_db(lambda: chosen().id)
    lin, action = visitor("lin"), step_url(in_db, key)
    plan = {"responsible": "3", "goal": "新增 80 个车位", "ends_on": day(60), "theme": ""}
    old_page = lin.open(f"/matters/{key}")
    lin.submit(old_page, action, status=303, **plan)
    assert "有人在您打开页面之后改过" in lin.submit(old_page, action, **plan)
    lin.submit(old_page, action, status=409, reason="雨季", **plan)
    version = in_db(lambda: load(key).version)
    visitor("wen").post(action, status=422, version=version, reason="来不及", state="", **plan)


def test_a_stale_form_shows_the_values_that_it_would_overwrite(visitor, in_db):
    key, lin = in_db(lambda: telling.planned().id), visitor("lin")
    for act, values in (
        ("plan", {"leader": "陈立民", "reason": "换人"}),
        ("progress", {"problem": "要补图纸"}),
        ("naming", {"title": "市场停车楼"}),
    ):
        address = f"/matters/{key}/{act}"
        old_page = lin.open(address)
        lin.submit(old_page, address, status=303, **values)
        refused = lin.submit(old_page, address, status=409, reason="雨季")
        assert next(iter(values.values())) in refused.words.partition("请对照下表")[2], act
