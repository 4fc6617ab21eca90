"""Sheets and drafts on a phone whose store or server responds late. The tests delay it and move the clock."""

from datetime import timedelta
from pathlib import Path

import pytest
from playwright.sync_api import expect
from sqlalchemy import select

from tests.clock import install_page_clock
from tests.journeys.browser_user import PHONE
from tests.journeys.judging import SHORT, begin, calm, card, line, prepare, tap
from tests.support.visitor import Visitor
from xiqiao.appraisal.sheets.models import Mark, ScoreSheet
from xiqiao.appraisal.sheets.tokens import token_of
from xiqiao.core.clock import now
from xiqiao.core.db import db

TITLE = "无障碍与适老"
REASON = "坡道没有扶手"
MARKS = "**/sheets/day/marks"
UPLOADS = "**/sheets/1/marks/*"
#: The marks of all accounts, and everything in web storage.
ON_DEVICE = """xiqiao.deviceStore('xiqiao-marks', ['marks']).run('readonly', (transaction, give) => {
  transaction.objectStore('marks').getAll().onsuccess = event => give(event.target.result);
}).then(marks => JSON.stringify([marks, localStorage, sessionStorage]))"""
HAS_REASON = f"{ON_DEVICE}.then(text => text.includes('{REASON}'))"


@pytest.fixture
def judge(walker, house):
    prepare(house.app, *SHORT)
    begin(house.app)
    person = walker("gu", size=PHONE, has_touch=True, is_mobile=True)
    calm(person)
    return person


@pytest.fixture
def saved_elsewhere(judge, house):
    """Save a mark with a reason from another device."""
    with house.app.app_context():
        token = token_of(db.session.scalars(select(ScoreSheet)).one())
    other = Visitor(house.app)
    other.sign_in_as("gu")
    other.post("/sheets/1/marks/2", status=200, entry="C", reason=REASON, drawn_from=0, token=token)


def stop_timers(person):
    install_page_clock(person.page, now())
    person.page.clock.pause_at(now() + timedelta(minutes=5))


def reload_with_held_store(person):
    person.page.add_init_script(path=Path(__file__).with_name("hold_store.js"))
    person.page.reload()


def leave_unsent_mark(person, path):
    """Mark an item while uploads fail, and reload the page before the typed reason has become a queued record."""
    stop_timers(person)
    person.page.route(UPLOADS, lambda route: route.abort())
    person.open(path)
    tap(person, TITLE, "C")
    line(person, "待上传 1")
    person.page.clock.run_for(100)
    card(person, TITLE).locator("[data-why] > summary").click()
    card(person, TITLE).locator("[data-reason]").fill(REASON)
    person.comes_true(HAS_REASON)
    reload_with_held_store(person)
    person.page.unroute(UPLOADS)


def counts(person, done):
    expect(person.page.locator("[data-done]:visible")).to_have_text(str(done))


def saved_marks(person):
    line(person, "已保存")
    with person.house.app.app_context():
        return db.session.execute(select(Mark.entry, Mark.reason).where(Mark.is_current)).all()


@pytest.mark.parametrize("path", ["/sheets/day#s1", "/sheets/1"])
def test_sheet_takes_no_tap_until_the_store_is_read(judge, path):
    leave_unsent_mark(judge, path)
    judge.sees_not("正在读取评分")
    judge.page.clock.run_for(7900)
    judge.sees("正在读取评分")
    expect(judge.page.locator(".score-card:visible, .tally:visible")).to_have_count(0)
    judge.look("reading")
    judge.page.evaluate("releaseStore()")
    counts(judge, 1)
    line(judge, "已保存")
    tap(judge, TITLE, "B")
    assert saved_marks(judge) == [("B", REASON)]


def test_silent_store_frees_the_sheet_and_its_late_answer_keeps_the_reason(judge):
    leave_unsent_mark(judge, "/sheets/day#s1")
    judge.page.clock.run_for(8000)
    line(judge, "缺以前的评分")
    tap(judge, TITLE, "B")
    judge.page.evaluate("releaseStore()")
    assert saved_marks(judge) == [("B", REASON)]


def test_failed_request_for_marks_is_retried(judge, saved_elsewhere):
    stop_timers(judge)
    judge.page.route(MARKS, lambda route: route.abort(), times=1)
    judge.open("/sheets/day#s1").waits_until_idle()
    expect(card(judge, TITLE)).to_be_hidden()
    judge.page.clock.run_for(2000)
    counts(judge, 1)
    line(judge, "已保存")


def test_sheet_warns_of_missing_marks_and_adds_an_early_reason_to_its_mark(judge, saved_elsewhere):
    stop_timers(judge)
    held = []
    judge.page.route(MARKS, lambda route: held.append(route))
    counts(judge.open("/sheets/day#s2"), 0)  # a sheet without marks does not wait for the server
    judge.open("/sheets/day#s1").page.reload()
    judge.page.clock.run_for(7900)
    expect(card(judge, TITLE)).to_be_hidden()
    judge.page.clock.run_for(100)
    line(judge, "缺以前的评分")
    judge.look("missing")
    card(judge, TITLE).locator("[data-why] > summary").click()
    tap(judge, TITLE, "不规范")
    held[-1].continue_()
    counts(judge, 1)
    judge.sees_not("以前的评分")
    assert saved_marks(judge) == [("C", f"{REASON}、不规范")]


def test_dashboard_keeps_the_marks_for_offline_use_and_sign_out_leaves_none(judge, saved_elsewhere):
    judge.open("/").comes_true(HAS_REASON)
    judge.page.wait_for_load_state("networkidle")
    with judge.without_network():
        copy = judge.page.goto("/sheets/day#s1")
        counts(judge, 1)
        assert REASON not in copy.text()
        assert 7 <= int(copy.headers["cache-control"].split("max-age=")[1]) / 86400 < 8
    judge.open("/sheets/day").sees("没有网络也能评（7 天内）")
    judge.open("/leave").press("退出登录")
    judge.waits_for(judge.field("密码"))

    def traces():
        fetched = "path => fetch(path, {cache: 'force-cache'}).then(response => response.text(), () => '')"
        pages = [judge.page.evaluate(fetched, path) for path in ("/sheets/day", "/sheets/day/marks")]
        return [text for text in (*pages, judge.page.evaluate(ON_DEVICE)) if '"entry"' in text or "data-told" in text]

    with judge.without_network():
        assert traces() == []
    assert traces() == []


@pytest.mark.parametrize("is_left_early", [False, True])
def test_early_typing_keeps_the_stored_draft(walker, is_left_early):
    field = "您的意见或建议"
    feng = walker("feng").open("/suggestions/new")
    feng.fill(field, "yesterday")
    feng.sees("草稿已存在本机")
    reload_with_held_store(feng)
    feng.fill(field, "today")
    feng.comes_true("JSON.stringify(localStorage).includes('today')")
    if is_left_early:
        feng.page.reload()
    feng.page.evaluate("releaseStore()")
    feng.comes_true("xiqiao.drafts.mine().then(drafts => /today.*yesterday/.test(JSON.stringify(drafts)))")
    feng.press("恢复")
    expect(feng.field(field)).to_have_value("today" if is_left_early else "yesterday")
