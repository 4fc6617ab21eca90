"""Replies of a member who is away (黄国权), and an edited plan, go on correctly from a restored backup."""

import io
from datetime import date

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from tests.calendar.answers import answer
from tests.calendar.helpers import card_path, hush, published
from tests.imports.books import book
from tests.imports.staged import confirmed_page, uploaded
from tests.support.cast import member, one, unit
from tests.support.days import soon
from xiqiao.calendar.models import Event, Kind
from xiqiao.core.clock import today
from xiqiao.core.db import db
from xiqiao.operations.backups.actions import create_backup

AWAY = "黄国权"
ONLINE_DAY = {"day": soon(12), "wants_reply": True, "online": "腾讯会议"}


@pytest.fixture
def restore(run):
    def restore(backup):
        code, output = run("backup", "restore", backup.name, "--yes")
        assert code == 0, output

    return restore


def press(person, path, action, **button):
    """Press the button with these values, whose form posts to `action` below the page."""
    person.post(f"{path}/{action}", status=303, **person.open(path).fields_of_button(f"{path}/{action}", **button))


@pytest.mark.parametrize(("host", "guest", "guests_clerk"), [("东一", "西一", "lin"), ("西一", "东一", "feng")])
def test_online_reply_at_a_joint_day_returns_with_a_restore(restore, in_db, visitor, host, guest, guests_clerk):
    with in_db:
        hush()
        own = published(guest, **ONLINE_DAY).id
        joint = published(host, audience=[host, guest], co_holders=[unit(guest)], **ONLINE_DAY).id
        card = card_path(AWAY)
    page, phone = f"/calendar/events/{joint}", visitor()
    silent = in_db(create_backup)
    press(phone, f"{card}/events/{joint if host == '东一' else own}", "reply", is_online="y")
    press(visitor(guests_clerk), page, "invitation", act="join")
    joined = in_db(create_backup)
    restore(silent)
    press(visitor(guests_clerk), page, "invitation", act="join")
    assert (f"{AWAY} 外出" in visitor("feng").open(f"{page}/replies").words, "✓" in phone.open(card).words) == (
        True,
        False,
    )
    restore(joined)
    assert f"{AWAY} 线上参加" in visitor("feng").open(f"{page}/replies").words
    assert phone.open(card).words.count("✓ 线上参加") == 1
    assert not any(word in visitor("hebo").open(page) for word in (AWAY, "外出", "线上参加"))
    press(visitor(guests_clerk), page, "invitation", act="decline")
    assert phone.open(card).words.count("✓ 线上参加") == 1


def test_switch_to_sign_up_and_back_keeps_the_last_word_of_each_member(restore, in_db, visitor):
    with in_db:
        hush()
        event = published(**ONLINE_DAY)
        answer(event, AWAY, is_online=True)
        for name in ("麦小苗", "何炳坤"):
            answer(event, name)
        path, waiting_id = f"/calendar/events/{event.id}", member("何炳坤").id
        away, seated = (f"{card_path(name)}/events/{event.id}" for name in (AWAY, "麦小苗"))
    visitor("feng").fill_in(f"{path}/edit", audience="open", capacity="1")
    backup = in_db(create_backup)
    press(visitor(), seated, "withdrawal")
    restore(backup)
    clerk, phone = visitor("feng"), visitor()
    assert "麦小苗 已报名 第 1 号" in clerk.open(f"{path}/replies").words
    assert "您已回复线上参加。线上参加不用报名" in phone.open(away)
    assert "已有 2 人报名" in clerk.fill_in(f"{path}/edit", audience="units", capacity="", status=422)
    press(phone, seated, "withdrawal")
    clerk.fill_in(f"{path}/replies", f"{path}/sign-ups/{waiting_id}/withdrawal")
    clerk.fill_in(f"{path}/edit", audience="units", capacity="", wants_reply="y")
    words = clerk.open(f"{path}/replies").words
    assert [state in words for state in (f"{AWAY} 线上参加", "何炳坤 参加", "麦小苗 未回复")] == [True] * 3, words


def test_guests_replies_to_a_joint_day_with_sign_up_return_with_a_restore(restore, in_db, visitor):
    with in_db:
        hush()
        own = published("东一", **ONLINE_DAY)
        answer(own, AWAY, is_online=True)
        answer(own, "麦小苗")
        joint = published("西一", audience=["西一", "东一"], co_holders=[unit("东一")], **ONLINE_DAY).id
        page, own_page = f"/calendar/events/{joint}", f"/calendar/events/{own.id}"
        away, seated = (f"{card_path(name)}/events/{joint}" for name in (AWAY, "麦小苗"))
    visitor("lin").fill_in(f"{page}/edit", audience="open", capacity="1")
    press(visitor("feng"), page, "invitation", act="join")
    backup = in_db(create_backup)
    press(visitor(), seated, "withdrawal")
    press(visitor(), away, "sign-up")
    restore(backup)
    clerk = visitor("feng")
    words = clerk.open(f"{page}/replies").words
    assert ("麦小苗 东一 已报名 第 1 号" in words, f"线上参加：{AWAY}" in words) == (True, True), words
    assert words.count(AWAY) == 1, "he has no seat"
    press(clerk, page, "invitation", act="decline")
    words = clerk.open(f"{own_page}/replies").words
    assert (f"{AWAY} 线上参加" in words, "麦小苗 参加" in words) == (True, True), words


def test_edited_download_beside_a_series_and_over_new_year_doubles_nothing(restore, in_db, visitor):
    year = today().year + 1

    def take_in(rows):
        lin = visitor("lin")
        confirmed_page(lin, uploaded(lin, book(rows), "events"))

    def single_events():
        rows = select(Event.title, Event.day).where(Event.batch_id.is_not(None)).order_by(Event.day)
        return [tuple(row) for row in in_db(lambda: db.session.execute(rows).all())]

    with in_db:
        path = f"/calendar/series/new?unit={unit('西樵镇').id}"
        kind_id, branch_id = one(Kind, key="party_day").id, unit("东二").id
    office = visitor("zhou")
    plan = {
        "title": "每月主题党日",
        "kinds": kind_id,
        "on_day": 5,
        "starts": "14:30",
        "ends": "16:00",
        "place_words": "礼堂",
    }
    office.submit(office.fill_in(path, status=200, units=branch_id, **plan), path, status=303)
    take_in([["标题", "日期"], ["夜校", f"{year}-11-5"], ["迎新晚会", f"{year}-12-30"]])
    content = visitor("lin").client.get(f"/imports/events/list?year={year}", buffered=True).data
    header, *rows = map(list, load_workbook(io.BytesIO(content)).active.values)
    school, party = sorted((row for row in rows if row[0] in ("夜校", "迎新晚会")), key=lambda row: row[1])
    assert not [row for row in rows if row[0] == "每月主题党日"]
    school[:2], party[1] = ("党员夜校", f"{year}-12-05"), f"{year + 1}-01-02"
    backup = in_db(create_backup)
    for _ in range(2):
        take_in([header, party, school])
        assert single_events() == [("党员夜校", date(year, 12, 5)), ("迎新晚会", date(year + 1, 1, 2))]
        restore(backup)
