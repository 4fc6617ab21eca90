"""用手机拍照上传: one code, one phone, one record, half an hour; and nothing else, whoever has it."""

from __future__ import annotations

import io
import re
from datetime import timedelta

import pytest
from sqlalchemy import select, update

from tests.actions import confirm, void
from tests.cast import account
from tests.files.test_store import pdf
from tests.meetings.conftest import loaded, started, unit_named
from tests.meetings.ready import photograph, ready
from xiqiao.accounts.models import Grant
from xiqiao.accounts.roles import Role
from xiqiao.audit.models import Entry
from xiqiao.core.clock import now
from xiqiao.core.db import db
from xiqiao.meetings.models import PhoneUpload
from xiqiao.meetings.phone_uploads import open_upload, valid_upload

PHONE = {"agent": "Mozilla/5.0 (Linux; Android 8) Chrome/70 Mobile", "address": "192.168.1.20"}


@pytest.fixture
def key(in_db):
    """A record of 东一 that is begun and holds words which no phone should see."""
    return in_db(lambda: ready("东一").id)


@pytest.fixture
def code(key, in_db):
    """冯月好, who writes the record, has asked for a code; its address."""

    return f"/u/{in_db(lambda: open_upload(loaded(key), by=account('feng'), at=now()).code)}"


@pytest.fixture
def phone(visitor):
    return lambda: visitor(**PHONE)


def send(phone, code, *pages, htmx=False, status=200):
    form = phone.open(code)
    files = [(io.BytesIO(content), f"IMG_{number}.jpg") for number, content in enumerate(pages, 1)]
    return phone.submit(form, code, htmx=htmx, photo=files or None, status=status)


def names(key):
    return [each.file.name for each in loaded(key).files]


def test_the_phone_sees_what_the_record_is_called_and_nothing_of_what_it_says(phone, code):
    page = phone().open(code)
    assert "十一月党员大会" in page
    for words in ("修缮", "罗耀祥", "李丽华", "温家兴", "冯月好", "东一", "应到", "主导航", "登录", 'href="/meetings'):
        assert words not in page


def test_pages_come_in_their_order_and_the_recorder_sees_them_at_once(visitor, key, code, phone, in_db):
    feng, hand = visitor("feng"), phone()
    before = feng.open(f"/meetings/{key}/files").document.all("div")
    watch = next(div["hx-get"] for div in before if div.get("class") == "watch")
    assert feng.client.get(watch, headers=feng.headers(True)).status_code == 204
    assert "已收到 2 张" in send(hand, code, photograph("red"), photograph("blue"))
    send(hand, code, pdf(), status=422)
    assert "请先选照片" in send(hand, code, status=422)
    send(hand, code, photograph("green"))
    assert in_db(lambda: names(key)) == ["IMG_1.jpg", "IMG_2.jpg", "IMG_1.jpg"]
    fresh = feng.open(watch, htmx=True)
    assert "共 3 个附件" in fresh
    assert "<html" not in fresh


def test_the_code_is_good_on_the_phone_that_sent_the_first_page_and_on_no_other(key, code, phone, in_db):
    first, other = phone(), phone()
    form = other.open(code)
    send(first, code, photograph("red"))
    other.open(code, status=404)
    assert other.submit(form, code, photo=(io.BytesIO(photograph("blue")), "x.jpg")).status == 404
    assert other.submit(form, f"{code}/finish").status == 404
    send(first, code, photograph("green"))
    assert in_db(lambda: len(names(key))) == 2


def test_done_is_done(visitor, key, code, phone, in_db):
    hand = phone()
    form = hand.open(code)
    send(hand, code, photograph("red"))
    assert "共 1 张" in hand.submit(form, f"{code}/finish", status=200)
    hand.open(code, status=404)
    assert "生成二维码" in visitor("feng").open(f"/meetings/{key}/files")
    second = in_db(lambda: open_upload(loaded(key), by=account("feng"), at=now()).code)
    assert "已收到 1 张" in send(hand, f"/u/{second}", photograph("blue"))


def expire(key):
    db.session.execute(update(PhoneUpload).values(expires_at=now() - timedelta(seconds=1)))


def finalise(key):
    confirm(loaded(key))


def make_void(key):
    void(loaded(key), "重复")


def disable_issuer(_key):
    feng = account("feng")
    feng.disabled_at, feng.disabled_reason = now(), "调离"


def remove_role(key):
    db.session.execute(update(Grant).values(unit_id=unit_named("西一").id).filter_by(role=Role.RECORDER))


#: Against forgery: it tells the second in which the page was drawn.
TOKEN = re.compile(r"[\w-]+\.[\w-]{6}\.[\w-]{27}")


@pytest.mark.parametrize("end", [expire, finalise, make_void, disable_issuer, remove_role])
def test_a_code_that_is_over_is_not_found_and_says_nothing_of_why(key, code, phone, in_db, end):
    hand = phone()
    form = hand.open(code)
    in_db(lambda: end(key))
    gone = hand.open(code, status=404)
    never = hand.open(code[:-3] + "abc", status=404)
    assert TOKEN.sub("", gone.html).replace(code, "") == TOKEN.sub("", never.html).replace(code[:-3] + "abc", "")
    assert hand.submit(form, code, photo=(io.BytesIO(photograph()), "x.jpg")).status == 404
    assert in_db(lambda: names(key)) == []


def test_a_new_code_and_the_recorders_own_word_end_the_old_one(visitor, key, code, phone, in_db):
    feng = visitor("feng")
    feng.fill_in(f"/meetings/{key}/files", f"/meetings/{key}/phone")
    phone().open(code, status=404)
    second = f"/u/{in_db(lambda: valid_upload(loaded(key), now()).code)}"
    with in_db:
        other = open_upload(started("东二"), by=account("lin"), at=now())
        assert other.expires_at - other.issued_at == timedelta(minutes=30)
        assert valid_upload(loaded(other.meeting_id), other.expires_at) is None
    phone().open(second)
    feng.post(f"/meetings/{key}/phone/closing")
    phone().open(second, status=404)
    assert "已失效" in feng.open(f"/meetings/{key}/files")


def test_the_code_opens_no_other_page(key, code, phone):
    hand = phone()
    send(hand, code, photograph("red"))
    for address in (
        "/",
        "/meetings",
        f"/meetings/{key}",
        f"/meetings/{key}/files",
        f"/meetings/{key}/files/1",
        f"/meetings/{key}/documents/record.docx",
        "/members",
    ):
        answer = hand.client.get(address)
        assert (answer.status_code, answer.headers["Location"].startswith("/sign-in")) == (303, True), address
    for address in (
        f"/meetings/{key}/files",
        f"/meetings/{key}/files/1/removal",
        f"/meetings/{key}/phone",
        f"/meetings/{key}/confirmation",
    ):
        assert hand.post(address).status == 401, address


def test_the_code_stands_in_no_table_and_in_no_line_of_the_log(key, code, phone, in_db):
    send(phone(), code, photograph("red"))
    proof = code.rpartition("-")[2]
    assert in_db(lambda: [row.details for row in db.session.scalars(select(Entry)) if proof in row.details]) == []
    stored = in_db(lambda: [vars(row) for row in db.session.scalars(select(PhoneUpload))])
    assert proof not in str(stored)
    acts = in_db(lambda: [row.act for row in db.session.scalars(select(Entry).order_by(Entry.seq))])
    assert acts[-3:] == ["meeting.phone_opened", "file.stored", "meeting.file_added"]
